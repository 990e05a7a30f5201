import Primitives

/// Determines which subdirectories are nodes, based on the server logs they contain.
///
///     incident/node1/naming-server.log     a node
///     incident/node2/naming-server.log.xz  a node of which nothing can be read
///     incident/node3.zip                   an archived node that cannot be read
///     incident/notes.txt                   beside the nodes
///
/// An installation is one node, with `logs/`, `bin/`, `access/` below it, and so is a directory that holds the logs itself and
/// older ones below.
struct NodeDirectories {
  /// Standard subdirectories of an installation, which are never separate nodes.
  private static let installation: Set<String> = ["logs", "log", "bin", "access", "conf"]

  /// Whether a name says only that a directory holds logs, and not whose they are.
  static func isForLogs(_ name: String) -> Bool {
    ["logs", "log", "nacos-logs", "nacos_logs", "nacos-log", "nacos_log", "日志"].contains(
      name.lowercased())
  }

  let root: Path
  /// The nodes' names in the directory; none when the directory itself is the node.
  private(set) var names: Set<String> = []
  /// The log names found in each immediate subdirectory of the root.
  private var sets: [String: Set<String>] = [:]

  /// Looks for nodes immediately below `root`.
  /// - Complexity: O(files)
  init(_ root: Path, _ files: [DiscoveredFile]) {
    self.root = root
    let logs = Dictionary(grouping: files.filter { $0.probe.content == .server }) {
      name(above: $0.path)
    }
    for case let (name?, files) in logs { sets[name] = Set(files.map(\.name.baseName)) }
    let loose = logs[nil] ?? []
    guard NodeDirectories.installation.isDisjoint(with: sets.keys), !isNode(loose, files) else {
      return
    }
    names = Set(sets.keys)
  }

  /// The nodes' directories, sorted; nil when the directory itself is the node.
  var paths: [Path]? {
    names.isEmpty ? nil : names.map { root.appending(Path($0)) }.sorted()
  }

  /// Returns the only subdirectory with logs and its files, or nil unless there is exactly one.
  func only(_ files: [DiscoveredFile]) -> (directory: Path, files: [DiscoveredFile])? {
    names.count == 1 ? filesByNode(files).first : nil
  }

  /// Returns each subdirectory as a cluster if at least two contain several nodes, and none otherwise.
  func clusters(_ files: [DiscoveredFile]) -> [(directory: Path, files: [DiscoveredFile])] {
    let all = filesByNode(files)
    let clusters = all.count { NodeDirectories($0.directory, $0.files).holdsNodes($0.files) }
    return clusters > 1 ? all : []
  }

  /// Returns all subdirectories if one contains the nodes and the others only applications, as `nacos/` and `apps/` do.
  func nodesAndApplications(_ files: [DiscoveredFile]) -> [(
    directory: Path, files: [DiscoveredFile]
  )] {
    let all = filesByNode(files)
    let ofServers = all.filter { $0.files.contains(where: \.isNamedServerLog) }
    guard ofServers.count == 1,
      NodeDirectories(ofServers[0].directory, ofServers[0].files).holdsNodes(ofServers[0].files),
      // Without client logs, a second directory of nodes may be a cluster whose files have other names.
      files.contains(where: { $0.probe.content == .client }) || clusters(files).isEmpty
    else { return [] }
    return all
  }

  /// Groups `files` by node directory, sorted by path.
  private func filesByNode(_ files: [DiscoveredFile]) -> [(
    directory: Path, files: [DiscoveredFile]
  )] {
    let inside = Dictionary(grouping: files) { name(above: $0.path) }
    return (paths ?? []).map { ($0, inside[$0.lastComponent.text] ?? []) }
  }

  /// Whether the root contains several nodes, possibly inside wrapper directories.
  func holdsNodes(_ files: [DiscoveredFile]) -> Bool {
    if names.count > 1 { return true }
    guard let (only, inner) = only(files) else { return false }
    return NodeDirectories(only, inner).holdsNodes(inner)
  }

  /// Returns the immediate subdirectory that contains `path`, or nil for a file directly in the root.
  private func name(above path: Path) -> String? {
    guard let relative = path.relative(to: root),
      let slash = relative.bytes.firstIndex(of: UInt8(ascii: "/"))
    else { return nil }
    return Path(Array(relative.bytes[..<slash])).text
  }

  /// The log names that occur in more than one subdirectory.
  private var shared: Set<String> {
    var counts: [String: Int] = [:]
    for set in sets.values.joined() { counts[set, default: 0] += 1 }
    return Set(counts.filter { $0.value > 1 }.keys)
  }

  /// Whether logs that lie in the root itself make it a node.
  ///
  /// A stray note or copy does not count: the root must have most of the logs that its subdirectories share.
  private func isNode(_ loose: [DiscoveredFile], _ files: [DiscoveredFile]) -> Bool {
    let logs = loose.filter(\.isNamedLog)
    guard !logs.isEmpty else { return sets.isEmpty }
    let shared = shared
    // If the root has many logs, subdirectories with only a few belong to applications.
    let maxLogCount = sets.values.map(\.count).max() ?? 0
    guard !shared.isEmpty, Set(logs.map(\.name.baseName)).count <= 2 * maxLogCount + 2 else {
      return true
    }
    let own = logs.filter { shared.contains($0.name.baseName) }
    if own.count == 1, shared.count == 1 {
      // With one log per directory, only the content can identify a copy.
      return !files.contains { $0.path != own[0].path && $0.probe.head == own[0].probe.head }
    }
    return 2 * Set(own.map(\.name.baseName)).count >= shared.count
  }
}

extension NodeDirectories {
  /// Returns an error for each directory or archive that looks like another node but has no readable logs.
  func unread(_ files: [DiscoveredFile], directories: [Path], _ problems: [InputError])
    -> [InputError]
  {
    guard !names.isEmpty else { return [] }
    var found: [InputError] = []
    var beside: [String: [DiscoveredFile]] = [:]
    for file in files {
      if let name = name(above: file.path) {
        if !names.contains(name) { beside[name, default: []].append(file) }
      } else if case .packed = file.probe.content {
        let name = PackedFormat.stem(of: file.path.lastComponent.text)
        if !names.contains(name), isAlike(name), let reason = file.probe.content.errorKind {
          found.append(InputError(file.path.text, .wholeNode(name, reason)))
        }
      }
    }
    // Empty or unreadable directories can be judged only by name.
    let named = directories.filter { $0.parent == root } + problems.map { Path($0.source) }
    for path in named {
      let name = name(above: path) ?? path.lastComponent.text
      if !names.contains(name), path != root { beside[name, default: []] += [] }
    }
    for (name, files) in beside
    where !NodeDirectories.installation.contains(name)
      && !names.contains(PackedFormat.stem(of: name))
    {
      let path = root.appending(Path(name))
      let own = problems.filter { $0.isAt(path) }
      let logs = files.map(\.path) + own.map { Path($0.source) }
      guard !files.contains(where: { $0.probe.content == .client }), isNode(name, logs),
        let reason = NodeDirectories.reason(files, own)
      else { continue }
      found.append(InputError(path.text, .wholeNode(PackedFormat.stem(of: name), reason)))
    }
    return found
  }

  /// Whether the name of a directory, or those of the files in it, say that it is a node like the others.
  private func isNode(_ name: String, _ files: [Path]) -> Bool {
    if isAlike(name) { return true }
    let sets = self.sets.values.reduce(into: Set<String>()) { $0.formUnion($1) }
    return files.contains {
      DiscoveredFile.isNamedLog($0) && sets.contains(LogFileName($0).baseName)
    }
  }

  /// Returns the most common reason why the files cannot be read.
  static func reason(_ files: [DiscoveredFile], _ problems: [InputError]) -> InputError.Kind? {
    var counts: [InputError.Kind: Int] = [:]
    for problem in problems { counts[problem.kind, default: 0] += 1 }
    for case let reason? in files.map(\.probe.content.errorKind) { counts[reason, default: 0] += 1 }
    // A directory with only this tool's output is not a node.
    if counts.isEmpty { return files.isEmpty ? .emptyLogs : nil }
    return counts.max { ($0.value, "\($1.key)") < ($1.value, "\($0.key)") }?.key
  }

  /// Whether `name` resembles the names of the known node directories.
  ///
  /// It does if it differs only in its numbers, or if it has the same length and matches wherever all of them agree.
  private func isAlike(_ name: String) -> Bool {
    func folded(_ name: String) -> [UInt8] {
      var bytes: [UInt8] = []
      for byte in name.utf8 where !byte.isDigit || bytes.last != UInt8(ascii: "0") {
        bytes.append(byte.isDigit ? UInt8(ascii: "0") : byte)
      }
      return bytes
    }
    let (name, names) = (PackedFormat.stem(of: name), names.map(PackedFormat.stem))
    let own = folded(name)
    if own.contains(UInt8(ascii: "0")), names.contains(where: { folded($0) == own }) { return true }
    let others = names.map { Array($0.utf8) }
    let bytes = Array(name.utf8)
    guard others.count > 1, others.allSatisfy({ $0.count == bytes.count }) else { return false }
    let agreeing = bytes.indices.filter { i in others.allSatisfy { $0[i] == others[0][i] } }
    return !agreeing.isEmpty && agreeing.allSatisfy { bytes[$0] == others[0][$0] }
  }
}
