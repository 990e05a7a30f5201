extension SourceTreeBuilder {
  /// The number of cached file comparisons at which the cache is cleared.
  private static let maxCachedComparisons = 10_000

  /// Removes files duplicated across nodes, and merges nodes that share most of their logs.
  ///
  /// The node with the shorter name wins, since copies have names like `node1-copy` or `node1.bak`. An unpacked
  /// directory wins over its archive.
  /// - Complexity: O(files), and some 70 KiB read of each file that begins like one of another node, once
  mutating func joinCopies() {
    let order = tree.nodes.indices.sorted {
      let (a, b) = (tree.nodes[$0], tree.nodes[$1])
      if a.isDrawn != b.isDrawn { return b.isDrawn }
      return (a.name.utf8.count, a.name) < (b.name.utf8.count, b.name)
    }
    var byHead: [[UInt8]: [(node: Int, file: DiscoveredFile)]] = [:]
    var short: [[UInt8]: [(node: Int, file: DiscoveredFile)]] = [:]
    var home = Array(tree.nodes.indices)
    var doubled: Set<Path> = []
    for index in order {
      let node = tree.nodes[index]
      let files = node.groups.flatMap(\.files).filter(\.isLongEnough)
      var shared: [Int: Int] = [:]
      var isDistinct: [Int: Bool] = [:]
      for file in files {
        for (other, original) in byHead[file.probe.head] ?? [] {
          if !file.isPrecise {
            isDistinct[other] =
              isDistinct[other]
              ?? (node.differs(from: tree.nodes[other]) && tree.nodes[other].differs(from: node))
            if isDistinct[other] == true { continue }
          }
          guard let copy = copy(original, file) else { continue }
          shared[other, default: 0] += 1
          doubled.insert(copy.path)
          let isOwn = copy.path == file.path
          tree.duplicates.append(
            DuplicateFile(
              copy, node: tree.nodes[isOwn ? index : other].name,
              original: isOwn ? original.path : file.path))
          break
        }
      }
      for file in files { byHead[file.probe.head, default: []].append((index, file)) }
      let little = node.groups.flatMap(\.files).filter(\.isShort)
      if files.isEmpty { shared = sharedByShort(little, with: short) }
      // Once two nodes share a real copy, identical short files are copies too.
      for file in little {
        if let first = short[file.probe.head]?.first(where: { shared[$0.node] != nil }) {
          doubled.insert(file.path)
          tree.duplicates.append(DuplicateFile(file, node: node.name, original: first.file.path))
        }
        short[file.probe.head, default: []].append((index, file))
      }
      if let (other, count) = shared.max(by: { ($0.value, $1.key) < ($1.value, $0.key) }),
        2 * count >= files.count
      {
        home[index] = home[other]
      }
    }
    for i in tree.nodes.indices { tree.nodes[i].removeFiles(doubled) }
    for index in order where home[index] != index {
      tree.nodes[home[index]].groups += tree.nodes[index].groups
      tree.nodes[home[index]].confFiles += tree.nodes[index].confFiles
      tree.nodes[index].groups = []
    }
    tree.nodes.removeAll(where: \.groups.isEmpty)
  }

  /// Counts the short files shared with each other node, ignoring single matches as coincidence.
  private func sharedByShort(
    _ files: [DiscoveredFile], with others: [[UInt8]: [(node: Int, file: DiscoveredFile)]]
  ) -> [Int: Int] {
    var shared: [Int: Int] = [:]
    var precise: Set<Int> = []
    for file in files {
      for node in Set((others[file.probe.head] ?? []).map(\.node)) {
        shared[node, default: 0] += 1
        if file.isPrecise { precise.insert(node) }
      }
    }
    return shared.filter { $0.value > 1 && 2 * $0.value >= files.count && precise.contains($0.key) }
  }

  /// Returns the file that equals or is a prefix of the other, or nil if they differ.
  ///
  /// Results are cached because encoded files must be decoded in full. A copy stays a copy while its size is unchanged,
  /// and files that differ once always differ.
  private mutating func copy(_ original: DiscoveredFile, _ file: DiscoveredFile) -> DiscoveredFile?
  {
    let both = [file, original]
    let pair = Set(both.map(\.status.identity))
    if let known = compared[pair] {
      if let copy = both.first(where: { $0.status.identity == known.copy }) {
        if copy.status.size == known.sizes[copy.status.identity] { return copy }
      } else if both.allSatisfy({ $0.isLater(than: known.sizes) }) {
        return nil
      }
    }
    let copy = DuplicateFileFinder.copy(original, file)
    if compared.count >= SourceTreeBuilder.maxCachedComparisons { compared.removeAll() }
    // The inode of a file deleted during listing may be reused by the next file.
    let sizes = Dictionary(both.map { ($0.identity, $0.size) }) { first, _ in first }
    compared[pair] = (copy?.identity, sizes)
    return copy
  }
}

extension DiscoveredFile {
  /// Whether the file has not shrunk since `sizes` was recorded; an encoded file must have the same size.
  fileprivate func isLater(than sizes: [FileIdentity: Int64]) -> Bool {
    guard let size = sizes[status.identity] else { return false }
    return probe.isEncoded ? status.size == size : status.size >= size
  }

  /// Whether the file is long enough that an identical start cannot be a coincidence.
  ///
  /// Two nodes may log the same request in one second, or one identical line in the same millisecond, but not two.
  fileprivate var isLongEnough: Bool {
    guard probe.content == .server, readOptions.label == nil else { return false }
    return probe.head.count == FileProbe.headCount
      || isPrecise && probe.head.split(separator: 0x0A).count { LogLineKind.hasTimestamp($0) } > 1
  }

  /// Whether the file's timestamps have milliseconds, which access logs lack.
  fileprivate var isPrecise: Bool { (probe.firstTimestamp ?? 0) % 1_000 != 0 }

  /// Whether this is a server log too short to prove by itself that it is a copy.
  fileprivate var isShort: Bool {
    probe.content == .server && readOptions.label == nil && !isLongEnough && !probe.head.isEmpty
  }
}

extension SourceTree.Node {
  /// Whether all the node's files are archive members.
  fileprivate var isDrawn: Bool {
    groups.allSatisfy { $0.files.allSatisfy { $0.archive != nil } }
  }

  /// Whether the node shares no log with milliseconds with `other`, and has both such a log and an access log of its own.
  ///
  /// If two nodes differ so, an access log that they have in common is no copy: between two rotations, both got only
  /// the same health checks.
  fileprivate func differs(from other: Self) -> Bool {
    let heads = Set(other.groups.flatMap(\.files).map(\.probe.head))
    let files = groups.flatMap(\.files).filter { $0.probe.content == .server }
    let own = files.filter { !heads.contains($0.probe.head) }
    return own.contains(where: \.isPrecise) && own.contains { !$0.isPrecise }
      && !files.contains { $0.isPrecise && $0.isLongEnough && heads.contains($0.probe.head) }
  }

  mutating func removeFiles(_ paths: Set<Path>) {
    guard !paths.isEmpty else { return }
    for i in groups.indices { groups[i].files.removeAll { paths.contains($0.path) } }
    groups.removeAll(where: \.files.isEmpty)
  }
}
