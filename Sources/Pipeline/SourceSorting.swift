import Analysis

/// Decides which log each source is and whose it is, before anything is read in earnest.
///
///     Discovery ──▶ kinds ──▶ one stream for each log ──▶ nodes, by what their lines say ──▶ one cluster ──▶ untangled logs
enum SourceSorting {
  /// Sorts the streams of `discovery`; the logs of each of its nodes, of kind `unknown` for standard input that is read as it comes.
  ///
  /// Nodes in `given` were named by somebody, and stay as they are.
  /// - Complexity: O(files); O(bytes) of files with lines of several logs, and of tangled ones
  static func sort(
    _ discovery: inout Discovery, given: Set<String>, _ hindsight: Hindsight,
    _ probe: inout KindProbe, _ patterns: PatternSet
  ) -> [[SortedLog]] {
    var sorter = LogSorter(patterns)
    var nodes: [SortedNode] = []
    var strangers: Set<String> = []
    for found in discovery.nodes {
      var node = SortedNode(found: found, isGiven: given.contains(found.name))
      if found.streams.contains(where: \.isParted) { node.isGiven = true }
      var isStranger = !node.isGiven
      for stream in found.streams {
        let verdict =
          stream.files.contains(where: \.isStandardInput) ? nil : probe.verdict(on: stream)
        if verdict?.isByName != true { isStranger = false }
        node.logs += sorter.parts(of: stream, verdict?.kind ?? .unknown)
      }
      if isStranger { strangers.insert(found.name) }
      nodes += node.parted()
    }
    // Another program may call its log as Nacos does.
    if strangers.count < discovery.nodes.count {
      for node in nodes where strangers.contains(node.found.name) {
        discovery.skip(node.logs.flatMap(\.stream.files), of: node.found.name, .unrecognised)
      }
      nodes.removeAll { strangers.contains($0.found.name) }
    }
    if nodes.count > 1 {
      for i in nodes.indices { nodes[i].address = SortedNode.address(in: nodes[i].logs) }
      nodes = SortedNode.joined(nodes) { one, other in
        // `prod` and `test` may have the same addresses; `day1` and `day2` are one cluster.
        let places = [one, other].map { $0.found.cluster?.text.filter { !$0.isNumber } }
        if let address = one.address, other.address != nil {
          return address == other.address
            && (places[0] == places[1] || one.sharesLines(with: other))
        }
        // Lines are compared only where the names suggest it, since that may read far.
        return other.found.name.hasPrefix(one.found.name) && one.sharesLines(with: other)
      }
      ClusterParting.leaveOutOthers(&nodes, &discovery)
    }
    nodes = nodes.flatMap { untangled($0, hindsight, &discovery) }
    // A name that another node has already gets a number.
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
    discovery.nodes = nodes.map(\.found)
    return nodes.map(\.logs)
  }

  /// The node with its logs untangled, and the nodes that wrote into its only file after it.
  private static func untangled(
    _ given: SortedNode, _ hindsight: Hindsight, _ discovery: inout Discovery
  ) -> [SortedNode] {
    var node = given
    let untangling = Untangling(
      node.logs, tangled: hindsight.tangled, known: hindsight.setForward[node.found.name] ?? [])
    discovery.skip(untangling.repeats, of: node.found.name, .repeated)
    node.logs = untangling.logs
    // Of several logs nobody knows which parts belong together.
    guard given.logs.count > 1 else {
      return [node] + untangling.others.map { SortedNode(found: node.found, logs: $0) }
    }
    let files = untangling.others.joined().flatMap(\.stream.files)
    discovery.skip(files, of: node.found.name, .besideNodes)
    discovery.troubles += Set(files.map(\.told)).map { Trouble($0, .severalNodes) }
    return [node]
  }
}

extension Discovery {
  mutating func skip(_ files: [DiscoveredFile], of node: String, _ reason: SkippedFile.Reason) {
    skipped += files.map { SkippedFile(node: node, file: $0, reason: reason) }
  }
}

/// A node is what its lines say: it writes one log of a kind at a time, and it has one address.
struct SortedNode {
  var found: DiscoveredNode
  var logs: [SortedLog] = []
  /// Whether somebody named it, or a collector did.
  var isGiven = false
  /// What it calls itself, as `host:port`; nil where no line says it, or nobody asked.
  var address: String?

  // MARK: its address

  /// Bytes at the beginning of a log in which a node's own address is looked for.
  private static let reach = 32 * 1024
  /// The groups are the host, the raft port and the main port.
  private static let own = LineExpression(
    known: #"(?|Node <[^/>]+/([^>]+):(\d+)>|Initializes the Raft .*"selfMember":"([^"]+):(\d+)""#
      + #"|\[DISTRO\] Receive distro data .*targetServer='([^']+):()(\d+)')"#)

  /// The address by which the first lines of these logs call their node.
  static func address(in logs: [SortedLog]) -> String? {
    var address: String?
    for log in logs
    where address == nil && [.alipayJraft, .protocolRaft, .protocolDistro].contains(log.kind) {
      log.readMessages(within: reach) { line in
        let parts = own.match(line)?.map { $0.map { String(decoding: line[$0], as: UTF8.self) } }
        guard let parts, let host = parts[1],
          let port = parts[2].flatMap({ UInt16($0) }).map({ "\(Int($0) + 1000)" }) ?? parts[3]
        else { return true }
        address = "\(host):\(port)"
        return false
      }
    }
    return address?.hasPrefix("127.") == true ? nil : address
  }

  // MARK: one of several

  /// Makes one node of those that `isSame` says so of, unless they wrote different lines into one log at one time.
  ///
  /// The first keeps its name, unless it has few of the logs.
  static func joined(
    _ nodes: [SortedNode], where isSame: (SortedNode, SortedNode) -> Bool
  ) -> [SortedNode] {
    var all: [SortedNode] = []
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

  // MARK: several of one

  /// The nodes whose logs lie in the directory of this one: they are told apart by the names of their files, or by directories.
  func parted() -> [SortedNode] {
    guard !isGiven else { return [self] }
    let all = partedByDirectory().flatMap { $0.partedByLabel() }
    guard all.count > 1 else { return [self] }
    return SortedNode.joined(all) { $0.sharesLines(with: $1) }
  }

  func sharesLines(with other: SortedNode) -> Bool {
    logs.contains { log in other.logs.contains(where: log.sharesLines) }
  }

  /// The keys whose logs are not of one node with those of some other key.
  private func apart<Key: Hashable>(_ keys: [Key]) -> Set<Key> {
    let groups = Dictionary(grouping: logs.indices) { keys[$0] }.mapValues { $0.map { logs[$0] } }
    guard groups.count > 1 else { return [] }
    let addresses = groups.compactMapValues(SortedNode.address)
    var apart = Set(addresses.values).count > 1 ? Set(addresses.keys) : []
    for i in logs.indices {
      for j in logs.indices[..<i]
      where keys[i] != keys[j] && !apart.isSuperset(of: [keys[i], keys[j]])
        && logs[i].contradicts(logs[j])
      {
        apart.formUnion([keys[i], keys[j]])
      }
    }
    return apart
  }

  /// One node for each name, with the logs that have it.
  private func parted(by names: [String]) -> [SortedNode] {
    Set(names).sorted().map { name in
      var node = self
      node.logs = logs.indices.filter { names[$0] == name }.map { logs[$0] }
      if !name.isEmpty { node.found.name = name }
      return node
    }
  }

  private func partedByDirectory() -> [SortedNode] {
    // An access log lies below the logs of its node.
    let homes = Set(logs.filter { $0.kind != .access }.map(\.stream.directory))
    func nearest(_ log: SortedLog, _ homes: Set<Path>) -> Path? {
      let own = log.stream.directory
      return homes.filter { $0 == own || own.relative(to: $0) != nil }.max()
    }
    let apart = apart(logs.map { nearest($0, homes) ?? $0.stream.directory })
    return parted(
      by: logs.map { log in
        guard let home = nearest(log, apart), home != apart.min() else { return "" }
        let name = home.lastComponent.text
        return name == "logs" || name == "log" ? "\(found.name)-\(name)" : name
      })
  }

  private func partedByLabel() -> [SortedNode] {
    let labels = logs.map(SortedNode.label)
    let apart = apart(labels)
    return parted(by: labels.map { apart.contains($0) ? $0 : "" })
  }

  /// What a file's name says beside the log's own: `n1` of `n1-naming-server.log`; empty where it says no more.
  private static func label(of log: SortedLog) -> String {
    let (name, number) = log.stream.nameAndNumber
    return String((label(of: log, named: name) + number).drop { $0 == " " })
  }

  private static func label(of log: SortedLog, named name: String) -> String {
    let known = LogKindVote.kind(named: name + ".log")
    // These are of many files, of which each has its own name.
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
        && LogKindVote.kind(named: name[$0...].dropFirst() + ".log") != .unknown
    }
    // A text that somebody saved is called by what he called it.
    return end.map { trimmed(name[..<$0]) }
      ?? (name.hasSuffix(".txt") ? String(name.dropLast(4)) : name)
  }
}

/// One log of a node as it is going to be read.
struct SortedLog {
  var stream: DiscoveredStream
  var kind: LogKind
  var steps: [SteadyClock.Step] = []

  /// So many first records of a log are looked for in another one.
  private static let askedRecords = 8

  /// Whether it is called as Nacos calls a log.
  var isNamed: Bool { LogKindVote.kind(named: stream.name + ".log") != .unknown }

  /// From its first stamp to its last, as written; nil where it has none.
  /// - Complexity: O(files); O(bytes) of packed ones
  private var span: ClosedRange<Int64>? {
    let stamps = stream.files.flatMap { [$0.firstStamp, $0.lastStamp()] }.compactMap(\.self)
    guard let first = stamps.min(), let last = stamps.max() else { return nil }
    return first...last
  }

  /// Whether both are the same log at the same time.
  func overlaps(_ other: SortedLog) -> Bool {
    guard kind == other.kind, kind.isOfServer else { return false }
    // These are of many files, of which each has its own name.
    if [.config, .sideModules, .pluginControl, .startOut].contains(kind),
      stream.name != other.stream.name, isNamed, other.isNamed
    {
      return false
    }
    guard let own = span, let others = other.span else { return false }
    return own.overlaps(others)
  }

  /// Whether no node can have written both.
  func contradicts(_ other: SortedLog) -> Bool { overlaps(other) && !sharesLines(with: other) }

  /// Whether one of them begins with lines of the other.
  /// - Complexity: O(bytes up to the later beginning)
  func sharesLines(with other: SortedLog) -> Bool {
    kind == other.kind && (begins(in: other) || other.begins(in: self))
  }

  private func begins(in other: SortedLog) -> Bool {
    var wanted: [UInt64: Int64] = [:]
    read { record, hash in
      wanted[hash] = record.stamp
      return wanted.count < SortedLog.askedRecords
    }
    guard let last = wanted.values.max() else { return false }
    let count = wanted.count
    var reached = Int64.min
    other.read { record, hash in
      wanted[hash] = nil
      reached = max(reached, record.stamp)
      return !wanted.isEmpty && reached <= last + RecordScanner.disorder
    }
    // The other one may end among them.
    return wanted.count < count && wanted.values.allSatisfy { $0 >= reached }
  }

  /// Hands over each stamped record with a hash of its stamp and its message, until `body` has enough.
  func read(_ body: (Record, UInt64) -> Bool) {
    BareRecords.read(stream, readSize: 32 * 1024) { batch in
      for record in batch.records where record.stamp != Record.noStamp {
        let text = Int(record.message.start)..<Int(record.message.end)
        let hash = Words.hash(batch.buffer.span.extracting(text)) ^ record.stamp.magnitude
        guard body(record, hash) else { return false }
      }
      return true
    }
  }

  /// Hands over the messages of about so many first bytes, until `body` has enough.
  func readMessages(within reach: Int, _ body: (ArraySlice<UInt8>) -> Bool) {
    var read = 0
    BareRecords.read(stream, readSize: 32 * 1024) { batch in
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
