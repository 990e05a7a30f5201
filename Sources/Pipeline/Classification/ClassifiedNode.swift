import Input
import Primitives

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
    let folders = Self.joiningStrayFolders(splitByDirectory())
    let all = (folders.count > 1 ? folders : [self]).flatMap { $0.splitByLabel() }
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
    let name = DiscoveredStream.exportName(in: name) ?? name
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
