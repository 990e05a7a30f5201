/// Finds the nodes and clusters in a directory or an archive.
extension SourceTreeBuilder {
  /// The maximum number of nodes per directory: far more than a real cluster, limited because each pair costs memory.
  static let maxNodes = 256

  /// Adds a directory as the named node, or as the nodes detected in it.
  mutating func addDirectory(_ root: Path, _ node: String?, _ walk: DirectoryWalk) {
    tree.directories.formUnion(walk.directories)
    tree.directories.formUnion(walk.linked)
    tree.errors += walk.errors
    let files = prepare(
      walk.files.compactMap { file($0.path, $0.status) }, node: isFetched ? nil : node)
    addNodes(in: root, node, files, walk, cluster: nil)
  }

  /// Assigns the files under `root` to nodes; the name of `cluster` prefixes their names.
  private mutating func addNodes(
    in root: Path, _ node: String?, _ files: [DiscoveredFile], _ walk: DirectoryWalk, cluster: Path?
  ) {
    var parts: [Path]?
    let node = isFetched && NodeDirectories(root, files).holdsNodes(files) ? nil : node
    if node == nil {
      let found = NodeDirectories(root, files)
      parts = found.paths
      // Descend through wrapper directories, such as those from unpacking an archive.
      if let (only, inner) = found.only(files), NodeDirectories(only, inner).holdsNodes(inner) {
        addNodes(in: only, nil, inner, walk, cluster: cluster)
        skip(files, outside: [only], of: root)
        return
      }
      let sides = found.nodesAndApplications(files)
      let groups = sides.isEmpty ? found.clusters(files) : sides
      if !groups.isEmpty {
        for (directory, inner) in groups {
          addNodes(
            in: directory, nil, inner, walk,
            cluster: sides.isEmpty ? directory : cluster)
        }
        skip(files, outside: groups.map(\.directory), of: root)
        return
      }
      tree.errors += found.unread(
        files, directories: walk.directories.filter { !hasTranscript(below: $0) },
        tree.errors.filter { $0.isAt(root) })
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
    let unopened = tree.errors.filter { $0.hidesContent && $0.isAt(root) }
    if unopened.contains(where: { $0.source == root.text }) { return }
    guard node != nil || !logs.isEmpty else {
      let isReported = files.contains { file in tree.errors.contains { $0.source == file.path.text }
      }
      guard unopened.isEmpty, !isReported else { return }
      let sent =
        contents.first { $0 == .packed(.splitZip) }
        ?? contents.first { if case .noText = $0 { true } else { false } }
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
      + archivedConfFiles.filter { $0.parent == directory.parent.appending(Path("conf")) }
  }

  /// Returns the node name derived from a directory or archive path.
  ///
  /// A directory called `logs` or `access` is named after its parent. An archive's parent is only where it was saved.
  func nodeName(_ directory: Path) -> String {
    if directory == Path(SpooledInput.displayName) { return DiscoveredNode.nameless }
    let own = directoryName(directory)
    if archives.contains(directory) {
      let name = PackedFormat.stem(of: own)
      return NodeDirectories.isForLogs(name) ? DiscoveredNode.nameless : name
    }
    guard NodeDirectories.isForLogs(own) || own == "access" else { return own }
    let isDots = own != directory.lastComponent.text
    var above = (isDots ? SystemCalls.resolved(directory) ?? directory : directory).parent
    // Tomcat writes its access log to `bin/logs` if the server was started in `bin`.
    if directoryName(above) == "bin" { above = (SystemCalls.resolved(above) ?? above).parent }
    let name = nodeName(above)
    return name.isEmpty ? DiscoveredNode.nameless : name
  }
}
