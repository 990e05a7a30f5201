import Events
import Input
import Primitives

/// Determines the log kind and the node of each source before the analysis starts.
///
///     Discovery ──▶ kinds ──▶ one stream for each log ──▶ nodes, by log content ──▶ one cluster ──▶ ordered logs
enum SourceClassifier {
  /// Regroups the streams of `discovery` and returns the logs of each node: first the servers, then the applications.
  ///
  /// Streamed standard input has the kind `unknown`. Nodes in `given` were named by the user and are not regrouped.
  /// - Complexity: O(files); O(bytes) for files that mix several logs or are out of order
  static func sort(
    _ discovery: inout SourceDiscovery, given: Set<String>, _ firstPass: FirstPassResult,
    _ probe: inout LogKindProbe, _ patterns: PatternSet
  ) -> [[ClassifiedLog]] {
    var sorter = MixedLogSplitter(patterns)
    var nodes: [ClassifiedNode] = []
    var strangers: Set<String> = []
    for found in discovery.nodes {
      var node = ClassifiedNode(found: found, isGiven: given.contains(found.name))
      if found.streams.contains(where: \.isDemultiplexed) { node.isGiven = true }
      var isStranger = !node.isGiven
      for stream in found.streams {
        let verdict =
          stream.files.contains(where: \.isStandardInput) ? nil : probe.verdict(on: stream)
        if verdict?.isByName != true { isStranger = false }
        for var log in sorter.parts(of: stream, verdict?.kind ?? .unknown) {
          log.showsServer = verdict?.writer == .server
          node.logs.append(log)
        }
      }
      if isStranger { strangers.insert(found.name) }
      nodes += node.split()
    }
    // Another program's log may have a Nacos log name.
    if strangers.count < discovery.nodes.count {
      for node in nodes where strangers.contains(node.found.name) {
        discovery.skip(node.logs.flatMap(\.stream.files), of: node.found.name, .unrecognised)
      }
      nodes.removeAll { strangers.contains($0.found.name) }
    }
    let applications = separateApplications(&nodes, &discovery, given: given, &probe)
    if nodes.count > 1 {
      nodes = ClassifiedNode.joiningStrayFolders(nodes)
      for i in nodes.indices { nodes[i].address = ClassifiedNode.address(in: nodes[i].logs) }
      nodes = ClassifiedNode.joined(nodes) { one, other in
        // `prod` and `test` may have the same addresses; `day1` and `day2` are one cluster.
        let places = [one, other].map { $0.found.cluster?.text.filter { !$0.isNumber } }
        if let address = one.address, other.address != nil {
          return address == other.address
            && (places[0] == places[1] || one.sharesLines(with: other))
        }
        // Lines are compared only where the names suggest it, since that may read far.
        return other.found.name.hasPrefix(one.found.name) && one.sharesLines(with: other)
      }
      LargestClusterSelector.leaveOutOthers(&nodes, &discovery)
    }
    nodes = (nodes + applications).flatMap { mergingSegments($0, firstPass, &discovery) }
    // Append a number to duplicate node names.
    var names: Set<String> = []
    for i in nodes.indices {
      var number = 2
      let name = nodes[i].found.name
      while !names.insert(nodes[i].found.name).inserted {
        nodes[i].found.name = "\(name)-\(number)"
        number += 1
      }
      nodes[i].found.streams = nodes[i].logs.map(\.stream)
    }
    nodes.sort { $0.found.name < $1.found.name }
    nodes = nodes.filter { $0.found.role == .server } + nodes.filter { $0.found.role != .server }
    discovery.nodes = nodes.map(\.found)
    return nodes.map(\.logs)
  }

  /// Moves the application logs out of `nodes` and out of the skipped files, and returns their applications.
  ///
  /// If there is no server, the nodes themselves become applications.
  private static func separateApplications(
    _ nodes: inout [ClassifiedNode], _ discovery: inout SourceDiscovery, given: Set<String>,
    _ probe: inout LogKindProbe
  ) -> [ClassifiedNode] {
    let all = nodes.flatMap(\.logs)
    let written = all.filter { $0.stream.files.contains { $0.size > 0 || $0.isStandardInput } }
    let hasServers =
      (written.isEmpty ? all : written).contains {
        $0.kind.isServerLog || $0.kind == .unknown
      } || all.allSatisfy { $0.kind == .jvm } && !all.isEmpty
    var found = discovery.removeApplicationStreams { probe.verdict(on: $0).writer }
    for i in nodes.indices {
      guard hasServers else {
        nodes[i].found.role = .application
        continue
      }
      let (name, logs) = (nodes[i].found.name, nodes[i].logs)
      nodes[i].logs = []
      if !written.isEmpty, WriterAssignment.areBlank(logs) {
        discovery.skip(logs.flatMap(\.stream.files), of: name, .noLog)
        continue
      }
      for (log, role) in zip(logs, WriterAssignment.roles(of: logs)) {
        if role == .server {
          nodes[i].logs.append(log)
        } else if log.kind == .jvm {
          discovery.skip(log.stream.files, of: name, .unrecognised)
        } else {
          found.append((name, log.stream))
        }
      }
    }
    nodes.removeAll { $0.logs.isEmpty && !$0.found.streams.isEmpty }
    let names = WriterAssignment.applicationNames(
      of: found, given: given, servers: Set(nodes.map(\.found.name)))
    var streams: [String: [DiscoveredStream]] = [:]
    for (name, log) in zip(names, found) { streams[name, default: []].append(log.stream) }
    var applications = streams.map { DiscoveredNode($0, role: .application, streams: $1) }.sorted {
      $0.name < $1.name
    }
    LogDateInference.find(of: &applications)
    return applications.map {
      ClassifiedNode(found: $0, logs: $0.streams.map { ClassifiedLog(stream: $0, kind: .client) })
    }
  }

  /// Returns the node with its logs ordered and deduplicated, followed by any other nodes found in its only log.
  private static func mergingSegments(
    _ given: ClassifiedNode, _ firstPass: FirstPassResult, _ discovery: inout SourceDiscovery
  ) -> [ClassifiedNode] {
    var node = given
    let merger = SegmentMerger(
      node.logs, tangled: firstPass.unorderedFiles,
      known: firstPass.clockChanges[node.found.name] ?? [])
    discovery.skip(merger.repeats, of: node.found.name, .repeated)
    node.logs = merger.logs
    // With several logs, it is unknown which segments belong to the same node.
    guard given.logs.count > 1 else {
      return [node] + merger.others.map { ClassifiedNode(found: node.found, logs: $0) }
    }
    let files = merger.others.joined().flatMap(\.stream.files)
    discovery.skip(files, of: node.found.name, .besideNodes)
    discovery.errors += Set(files.map(\.sourceName)).map { InputError($0, .severalNodes) }
    return [node]
  }
}

extension SourceDiscovery {
  mutating func skip(_ files: [DiscoveredFile], of node: String, _ reason: SkippedFile.SkipReason) {
    skipped += files.map { SkippedFile(node: node, file: $0, reason: reason) }
  }
}
