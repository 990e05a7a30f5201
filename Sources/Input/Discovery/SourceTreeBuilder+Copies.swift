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
      if a.isArchived != b.isArchived { return b.isArchived }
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
  fileprivate var isArchived: Bool {
    groups.allSatisfy { $0.files.allSatisfy { $0.path.temporaryFile?.member != nil } }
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

extension SourceTreeBuilder {
  /// The maximum number of attempts to list a directory that keeps changing.
  private static let attempts = 5
  /// The maximum number of nodes per directory: far more than a real cluster, limited because each pair costs memory.
  private static let maxNodes = 256

  /// Lists a directory recursively, retrying if it changes during the listing.
  private static func stableListing(_ root: Path, followsLinks: Bool) -> DirectoryWalk {
    var walk = DirectoryWalk(root, followsLinks: followsLinks)
    for _ in 1..<attempts where walk.isUnsettled {
      walk = DirectoryWalk(root, followsLinks: followsLinks)
    }
    return walk
  }

  /// Adds a directory as the named node, or as the nodes detected in it.
  ///
  /// `given` is an existing listing, if any. The name of `cluster` prefixes the node names.
  mutating func addDirectory(
    _ root: Path, _ node: String?, _ given: DirectoryWalk? = nil, cluster: Path? = nil
  ) {
    let walk = given ?? SourceTreeBuilder.stableListing(root, followsLinks: !isConfined)
    tree.directories.formUnion(walk.directories)
    tree.directories.formUnion(walk.linked)
    let known = tree.errors.count
    tree.errors += walk.errors
    var files = walk.files.compactMap { file($0.path, $0.status) }
    open(&files)
    files = files.compactMap {
      extractingTranscript($0, node: isFetched ? nil : node, isExplicit: false)
    }
    let isAlone = !files.contains {
      [.server, .client, .undecided].contains($0.probe.content) && !$0.probe.looksAltered
    }
    for i in files.indices where isAlone || !files[i].isCollectorLog {
      normalize(&files[i], isWanted: isAlone || files[i].isNamedLog)
    }
    var parts: [Path]?
    let node = isFetched && NodeDirectories(root, files).holdsNodes(files) ? nil : node
    if node == nil {
      let found = NodeDirectories(root, files)
      parts = found.paths
      // Descend through wrapper directories, such as those from unpacking an archive.
      if let (only, inner) = found.only(files), NodeDirectories(only, inner).holdsNodes(inner) {
        addDirectory(only, nil, walk.below(only, inner), cluster: cluster)
        skip(files, outside: [only], of: root)
        return
      }
      let sides = found.nodesAndApplications(files)
      let groups = sides.isEmpty ? found.clusters(files) : sides
      if !groups.isEmpty {
        for (directory, inner) in groups {
          addDirectory(
            directory, nil, walk.below(directory, inner),
            cluster: sides.isEmpty ? directory : cluster)
        }
        skip(files, outside: groups.map(\.directory), of: root)
        return
      }
      tree.errors += found.unread(
        files, directories: walk.directories.filter { !hasTranscript(below: $0) },
        Array(tree.errors[known...]))
    }
    let filesByPart = SourceTreeBuilder.files(files, below: parts ?? [root])
    if let all = parts, all.count > SourceTreeBuilder.maxNodes {
      // Directories with a server's file names come first: applications are also found outside the nodes.
      let (servers, limit) = (
        all.filter { filesByPart[$0, default: []].contains(where: \.isNamedServerLog) },
        SourceTreeBuilder.maxNodes
      )
      parts = (servers + Set(all).subtracting(servers).sorted()).prefix(limit).sorted()
      if servers.isEmpty || servers.count > limit {
        tree.errors.append(InputError(root.text, .tooManyNodes(all.count, most: limit)))
      }
    }
    skip(files, outside: parts ?? [root], of: root)
    for directory in parts ?? [root] {
      let key = node.map(NodeKey.named) ?? .root(SystemCalls.resolved(directory) ?? directory)
      let base = directoryName(directory)
      let names = [cluster == directory ? nil : cluster, directory].compactMap { $0.map(nodeName) }
      let name = node ?? names.joined(separator: "-")
      var draft =
        drafts[key] ?? CollectedNodeFiles(name: name, isNamed: node != nil, cluster: cluster)
      for file in filesByPart[directory] ?? [] {
        guard let relative = file.path.relative(to: directory) else { continue }
        draft.files.append(file.shown(as: "\(base)/\(relative.text)"))
      }
      draft.confFiles.formUnion(walk.confFiles.filter { $0.relative(to: directory) != nil })
      draft.confFiles.formUnion(confBeside(directory))
      drafts[key] = draft
    }
    if parts == nil { reportIfUnreadable(root, node, files) }
  }

  /// Groups the files by the one of `directories` that contains them.
  private static func files(_ files: [DiscoveredFile], below directories: [Path]) -> [Path:
    [DiscoveredFile]]
  {
    var groups: [Path: [DiscoveredFile]] = [:]
    let known = Set(directories)
    for file in files {
      let home =
        known.contains(file.path.parent)
        ? file.path.parent : directories.first { file.path.relative(to: $0) != nil }
      if let home { groups[home, default: []].append(file) }
    }
    return groups
  }

  /// Records the files outside the node directories as skipped.
  private mutating func skip(_ files: [DiscoveredFile], outside nodes: [Path], of root: Path) {
    let base = directoryName(root)
    let inside = Set(SourceTreeBuilder.files(files, below: nodes).values.joined().map(\.path))
    for file in files where file.probe.content != .empty {
      guard !inside.contains(file.path), let relative = file.path.relative(to: root)
      else { continue }
      let reason = file.probe.content == .server ? SkippedFile.SkipReason.besideNodes : nil
      // An application's directory is shown like that of a node.
      let isInOwnDirectory = file.probe.content == .client && relative != file.path.lastComponent
      let shown = file.shown(as: isInOwnDirectory ? relative.text : "\(base)/\(relative.text)")
      tree.skipped.append(SkippedFile(node: "", file: shown, reason: reason))
    }
  }

  /// Records an error if a directory has no readable server log.
  ///
  /// The error is a missing node if the user named the node or the directory has files named like logs.
  private mutating func reportIfUnreadable(_ root: Path, _ node: String?, _ files: [DiscoveredFile])
  {
    let contents = files.map(\.probe.content)
    if contents.contains(.server) || contents.contains(.undecided) { return }
    if contents.contains(.client) {
      tree.errors.append(InputError(root.text, .clientLogsOnly))
      return
    }
    let logs = files.filter(\.isNamedLog)
    if logs.isEmpty, hasTranscript(below: root) { return }
    // Nothing can be said about the content of what could not be opened.
    let unopened = tree.errors.filter {
      if case .unreadable = $0.kind { $0.isAt(root) } else { false }
    }
    if unopened.contains(where: { $0.source == root.text }) { return }
    guard node != nil || !logs.isEmpty else {
      guard unopened.isEmpty else { return }
      let sent = contents.first { if case .noText = $0 { true } else { false } }
      let isEmpty = SmallFile.names(in: root)?.isEmpty == true
      let other: InputError.Kind = isEmpty ? .emptyDirectory : .nothingRecognised
      tree.errors.append(InputError(root.text, listError(files) ?? sent?.errorKind ?? other))
      return
    }
    let reason =
      unopened.first?.kind ?? listError(files)
      ?? NodeDirectories.reason(logs.isEmpty ? files : logs, []) ?? .nothingRecognised
    tree.errors.append(InputError(root.text, .wholeNode(node ?? nodeName(root), reason)))
  }

  /// Returns `../conf/cluster.conf`, if it exists and `directory` is the `logs` directory of an installation.
  private func confBeside(_ directory: Path) -> [Path] {
    guard directoryName(directory) == "logs", !isConfined else { return [] }
    return [directory.appending(Path("../conf/cluster.conf"))]
      .filter { (try? SystemCalls.status(of: $0).kind) == .regular }
  }
}

/// Handling of archives, other compression formats, other encodings and edited text.
extension SourceTreeBuilder {
  /// Whether the probed file is an archive that can be unpacked.
  func isArchive(_ peek: FileProbe) -> Bool {
    guard normalizer != nil, case .otherCompression(let format) = peek.content else { return false }
    return InputNormalizer.archives.contains(format)
  }

  /// Adds an archive as if it were a directory called `name`.
  mutating func addArchive(_ path: Path, named name: Path, _ node: String?) {
    guard let normalizer else { return }
    archives.insert(name)
    let members = normalizer.members(of: path, named: name)
    tree.errors += members.flatMap { LogArchiveWriter.collectionErrors(inManifest: $0.path) }
    // Any read errors have already been recorded.
    if !members.isEmpty { addDirectory(name, node, DirectoryWalk(members: members)) }
  }

  /// Replaces archives and compressed files in `files` with their contents.
  mutating func open(_ files: inout [DiscoveredFile]) {
    guard let normalizer else { return }
    var all: [DiscoveredFile] = []
    for file in files {
      var found: [DiscoveredFile] = []
      if isArchive(file.probe) {
        archives.insert(file.path)
        let members = normalizer.members(of: file.path, named: file.path)
        found = DirectoryWalk(members: members).files.compactMap { self.file($0.path, $0.status) }
      } else if let unpacked = unpacked(file) {
        found = [unpacked]
      }
      // Keep the original if it cannot be unpacked.
      all += found.isEmpty ? [file] : found
    }
    files = all
  }

  /// Returns a decompressed copy of `file`, or nil if it is not compressed or cannot be read.
  private mutating func unpacked(_ file: DiscoveredFile) -> DiscoveredFile? {
    guard let normalizer, case .otherCompression(let format) = file.probe.content,
      InputNormalizer.compressions.contains(format), let path = normalizer.unpacked(file.path),
      let status = try? SystemCalls.status(of: path)
    else { return nil }
    return self.file(path, status)
  }

  /// Replaces `file` with a normalised copy if it is not a plain log.
  ///
  /// `isWanted` forces the attempt even if no line looks like a log, for files given explicitly or named like logs.
  mutating func normalize(_ file: inout DiscoveredFile, isWanted: Bool) {
    let path = file.path
    guard let normalizer, layouts?.entry(for: [path.lastComponent.text]) == nil else { return }
    switch file.probe.content {
    // Lines labelled by a collector are otherwise unchanged.
    case .server, .client:
      guard file.probe.looksAltered || hasMarkdown(file),
        file.probe.labels.isEmpty || file.probe.order == .newestFirst
      else {
        return
      }
    case .text: guard isWanted else { return }
    case .otherEncoding: break
    case .otherCompression:
      guard let unpacked = unpacked(file) else { return }
      let isSame = unpacked.probe.content == file.probe.content
      file = unpacked
      if !isSame { normalize(&file, isWanted: isWanted) }
      return
    case .binary: guard isWanted, file.probe.head.first == 0 else { return }
    case .empty, .report, .noText, .undecided: return
    }
    let reading = SourceTreeBuilder.readOptions(of: path, layouts)
    if file.probe.labels.isEmpty || file.probe.order != .newestFirst,
      let normalized = normalizer.normalizedCopy(path, reading)
    {
      replace(&file, by: normalized.path)
      file.captionedNode = normalized.node
      if normalized.isUndated {
        file.probe.content = .server
        (file.probe.isUndated, file.readOptions.isUndated) = (true, true)
      }
    }
    if file.probe.order == .newestFirst, let turned = normalizer.reversedCopy(file.path, reading) {
      replace(&file, by: turned)
    }
  }

  /// The size above which a file is taken for a log that nobody edited, because normalising it would be slow.
  private static let maxPasteBytes: Int64 = 4 << 20

  /// Whether a file that may be a paste has captions, fences or links; the logs in a directory are not searched.
  private func hasMarkdown(_ file: DiscoveredFile) -> Bool {
    guard file.isExplicit || !file.isNamedLog, !file.isEncoded, file.size <= Self.maxPasteBytes,
      let head = try? TextFileReader.bytes(of: file.path, FileProbe.byteCount)
    else { return false }
    return MarkdownText.occurs(in: head)
  }

  private mutating func replace(_ file: inout DiscoveredFile, by path: Path) {
    guard let status = try? SystemCalls.status(of: path), status.size > 0 else { return }
    file = self.file(path, status) ?? file
  }

  /// Returns the node name derived from a directory or archive path.
  ///
  /// A directory called `logs` is named after its parent. An archive's parent is only where it was saved.
  func nodeName(_ directory: Path) -> String {
    if directory == Path(SpooledInput.displayName) { return DiscoveredNode.nameless }
    let own = directoryName(directory)
    if archives.contains(directory) {
      let name = NodeDirectories.unpacked(own)
      return NodeDirectories.isForLogs(name) ? DiscoveredNode.nameless : name
    }
    guard NodeDirectories.isForLogs(own) else { return own }
    let isDots = own != directory.lastComponent.text
    var above = (isDots ? SystemCalls.resolved(directory) ?? directory : directory).parent
    // Tomcat writes its access log to `bin/logs` if the server was started in `bin`.
    if directoryName(above) == "bin" { above = (SystemCalls.resolved(above) ?? above).parent }
    let name = nodeName(above)
    return name.isEmpty ? DiscoveredNode.nameless : name
  }
}
