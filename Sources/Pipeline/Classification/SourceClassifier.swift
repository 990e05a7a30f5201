import Analysis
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
    let hasServers = (written.isEmpty ? all : written).contains {
      $0.kind.isServerLog || $0.kind == .unknown
    }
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
      known: firstPass.setForward[node.found.name] ?? [])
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

/// A node as identified from log content: it has one address and writes one log of each kind at a time.
struct ClassifiedNode {
  var found: DiscoveredNode
  var logs: [ClassifiedLog] = []
  /// Whether the user or a log collector named the node.
  var isGiven = false
  /// The node's own `host:port` according to its logs; nil if it was not found or not looked up.
  var address: String?

  // MARK: address

  /// The number of bytes at the start of a log that are searched for the node's own address.
  private static let reach = 32 * 1024
  /// Matches a node's own address, capturing the host, the raft port and the main port.
  private static let own = LineExpression(
    known: #"(?|Node <[^/>]+/([^>]+):(\d+)>|Initializes the Raft .*"selfMember":"([^"]+):(\d+)""#
      + #"|\[DISTRO\] Receive distro data .*targetServer='([^']+):()(\d+)')"#)

  /// Returns the node's own address from the first lines of its logs.
  static func address(in logs: [ClassifiedLog]) -> String? {
    var address: String?
    for log in logs
    where address == nil && [.alipayJraft, .protocolRaft, .protocolDistro].contains(log.kind) {
      log.readMessages(within: reach) { line in
        guard let parts = own.groups(of: line), let host = parts[1],
          let port = parts[2].flatMap({ UInt16($0) }).map({ "\(Int($0) + 1000)" }) ?? parts[3]
        else { return true }
        address = "\(host):\(port)"
        return false
      }
    }
    return address?.hasPrefix("127.") == true ? nil : address
  }

  // MARK: merging nodes

  /// Merges the nodes for which `isSame` is true, unless they wrote different lines to the same log at the same time.
  ///
  /// The merged node keeps the first name, unless the other node has more than twice as many logs.
  static func joined(
    _ nodes: [ClassifiedNode], where isSame: (ClassifiedNode, ClassifiedNode) -> Bool
  ) -> [ClassifiedNode] {
    var all: [ClassifiedNode] = []
    for node in nodes {
      let home = all.firstIndex { other in
        !node.isGiven && !other.isGiven && isSame(other, node)
          && !other.logs.contains { log in node.logs.contains(where: log.contradicts) }
      }
      guard let home else {
        all.append(node)
        continue
      }
      if node.logs.count > 2 * all[home].logs.count { all[home].found.name = node.found.name }
      all[home].address = all[home].address ?? node.address
      all[home].logs += node.logs
      all[home].found.confFiles += node.found.confFiles
    }
    return all
  }

  // MARK: splitting a node

  /// Splits this node by subdirectory or file name if its directory holds the logs of several nodes.
  func split() -> [ClassifiedNode] {
    guard !isGiven else { return [self] }
    let all = splitByDirectory().flatMap { $0.splitByLabel() }
    guard all.count > 1 else { return [self] }
    return ClassifiedNode.joined(all) { $0.sharesLines(with: $1) }
  }

  func sharesLines(with other: ClassifiedNode) -> Bool {
    logs.contains { log in other.logs.contains(where: log.sharesLines) }
  }

  /// Groups the logs by `keys` (one directory or label per log) and returns the groups that must be different nodes.
  private func conflictingKeys<Key: Hashable>(_ keys: [Key]) -> Set<Key> {
    let groups = Dictionary(grouping: logs.indices) { keys[$0] }.mapValues { $0.map { logs[$0] } }
    guard groups.count > 1 else { return [] }
    let addresses = groups.compactMapValues(ClassifiedNode.address)
    var conflicting = Set(addresses.values).count > 1 ? Set(addresses.keys) : []
    for i in logs.indices {
      for j in logs.indices[..<i]
      where keys[i] != keys[j] && !conflicting.isSuperset(of: [keys[i], keys[j]])
        && logs[i].contradicts(logs[j])
      {
        conflicting.formUnion([keys[i], keys[j]])
      }
    }
    return conflicting
  }

  /// Given one node name per log, returns one node for each distinct name.
  private func split(by names: [String]) -> [ClassifiedNode] {
    Set(names).sorted().map { name in
      var node = self
      node.logs = logs.indices.filter { names[$0] == name }.map { logs[$0] }
      if !name.isEmpty { node.found.name = name }
      return node
    }
  }

  private func splitByDirectory() -> [ClassifiedNode] {
    // An access log may be in a subdirectory of its node's log directory.
    let homes = Set(logs.filter { $0.kind != .access }.map(\.stream.directory))
    func nearest(_ log: ClassifiedLog, _ homes: Set<Path>) -> Path? {
      let own = log.stream.directory
      return homes.filter { $0 == own || own.relative(to: $0) != nil }.max()
    }
    let conflicting = conflictingKeys(logs.map { nearest($0, homes) ?? $0.stream.directory })
    return split(
      by: logs.map { log in
        guard let home = nearest(log, conflicting), home != conflicting.min() else { return "" }
        let name = home.lastComponent.text
        return name == "logs" || name == "log" ? "\(found.name)-\(name)" : name
      })
  }

  private func splitByLabel() -> [ClassifiedNode] {
    let labels = logs.map(ClassifiedNode.label)
    let conflicting = conflictingKeys(labels)
    return split(by: labels.map { conflicting.contains($0) ? $0 : "" })
  }

  /// Returns the extra part of a log's file name, such as `n1` in `n1-naming-server.log`, or an empty string.
  private static func label(of log: ClassifiedLog) -> String {
    let (name, number) = log.stream.nameAndNumber
    return String((label(of: log, named: name) + number).drop { $0 == " " })
  }

  private static func label(of log: ClassifiedLog, named name: String) -> String {
    let known = LogKind.of(fileName: name + ".log")
    // These log kinds cover many files with different names.
    if [.config, .sideModules, .startOut].contains(known) || name == "stdin" { return "" }
    let marks: Set<Character> = ["-", "_", ".", " "]
    func trimmed(_ part: Substring) -> String {
      String(part.drop(while: marks.contains).reversed().drop(while: marks.contains).reversed())
    }
    let own =
      log.kind == .access ? ["localhost_access_log", "access_log", "access"] : [log.kind.name]
    if ![.config, .nacos].contains(log.kind) || known != .unknown,
      let range = own.lazy.compactMap({ name.firstRange(of: $0) }).first
    {
      return [name[..<range.lowerBound], name[range.upperBound...]].map(trimmed)
        .filter { !$0.isEmpty }.joined(separator: "-")
    }
    guard known == .unknown else { return "" }
    let end = name.indices.last {
      marks.contains(name[$0])
        && LogKind.of(fileName: name[$0...].dropFirst() + ".log") != .unknown
    }
    // For a file with no standard log name, the whole name is the label.
    return end.map { trimmed(name[..<$0]) }
      ?? (name.hasSuffix(".txt") ? String(name.dropLast(4)) : name)
  }
}

/// One log of a node, classified and ready to be read.
struct ClassifiedLog {
  var stream: DiscoveredStream
  var kind: LogKind
  var steps: [ClockChangeCorrector.CorrectionStep] = []
  /// Whether the content, not only the file name, shows that a server wrote the log.
  var showsServer = false

  /// The number of leading records that are searched for in another log to detect a copy.
  private static let sampleRecords = 8

  /// Whether the log has a standard Nacos file name.
  var isNamed: Bool { LogKind.of(fileName: stream.name + ".log") != .unknown }

  /// The range from the log's first timestamp to its last, as written; nil if it has none.
  /// - Complexity: O(files); O(bytes) for compressed files
  private var span: ClosedRange<Int64>? {
    let stamps = stream.files.flatMap { [$0.firstTimestamp, $0.lastTimestamp()] }.compactMap(\.self)
    guard let first = stamps.min(), let last = stamps.max() else { return nil }
    return first...last
  }

  /// Whether both logs are of the same kind and overlap in time.
  func overlaps(_ other: ClassifiedLog) -> Bool {
    guard kind == other.kind, kind.isServerLog else { return false }
    // These log kinds cover many files with different names.
    if [.config, .sideModules, .pluginControl, .startOut].contains(kind),
      stream.name != other.stream.name, isNamed, other.isNamed
    {
      return false
    }
    guard let own = span, let others = other.span else { return false }
    return own.overlaps(others)
  }

  /// Whether the two logs must come from different nodes.
  func contradicts(_ other: ClassifiedLog) -> Bool { overlaps(other) && !sharesLines(with: other) }

  /// Whether the first lines of either log also occur in the other.
  /// - Complexity: O(bytes up to the later beginning)
  func sharesLines(with other: ClassifiedLog) -> Bool {
    kind == other.kind && (begins(in: other) || other.begins(in: self))
  }

  private func begins(in other: ClassifiedLog) -> Bool {
    var wanted: [UInt64: Int64] = [:]
    read { record, hash in
      wanted[hash] = record.timestamp
      return wanted.count < ClassifiedLog.sampleRecords
    }
    guard let last = wanted.values.max() else { return false }
    let count = wanted.count
    var reached = Int64.min
    other.read { record, hash in
      wanted[hash] = nil
      reached = max(reached, record.timestamp)
      return !wanted.isEmpty && reached <= last + RecordScanner.maxDisorderMs
    }
    // The other log may end in the middle of these records.
    return wanted.count < count && wanted.values.allSatisfy { $0 >= reached }
  }

  /// Calls `body` with each timestamped record and a hash of its timestamp and message, until `body` returns false.
  func read(_ body: (Record, UInt64) -> Bool) {
    RawRecordReader.read(stream, readSize: 32 * 1024) { batch in
      for record in batch.records where record.timestamp != Record.noTimestamp {
        let text = Int(record.message.start)..<Int(record.message.end)
        let hash = PackedBytes.hash(batch.buffer.span.extracting(text)) ^ record.timestamp.magnitude
        guard body(record, hash) else { return false }
      }
      return true
    }
  }

  /// Calls `body` with each message up to roughly the given number of bytes, until `body` returns false.
  func readMessages(within reach: Int, _ body: (ArraySlice<UInt8>) -> Bool) {
    var read = 0
    RawRecordReader.read(stream, readSize: 32 * 1024) { batch in
      for record in batch.records {
        guard body(batch.buffer[Int(record.message.start)..<Int(record.message.end)]) else {
          return false
        }
        read += Int(record.ref.length)
      }
      return read < reach
    }
  }
}
