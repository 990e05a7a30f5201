import Primitives

extension SourceTreeBuilder {
  /// Names the nodes and groups their files by log.
  mutating func finish() {
    var ordered = drafts.map { (key: $0.key, draft: $0.value) }
    ordered.sort {
      let (a, b) = ($0.draft, $1.draft)
      if a.isNamed != b.isNamed { return a.isNamed }
      if a.name != b.name { return a.name < b.name }
      return root($0.key) < root($1.key)
    }
    let clear = disambiguatedNames()
    var names: Set<String> = []
    var owners: [FileAndLabelKey: Path] = [:]
    for (key, found) in ordered {
      var draft = found
      draft.name = clear[key] ?? found.name
      assignZone(key, &draft)
      let groups = group(draft, &owners)
      guard groups.contains(where: { !$0.isClientLog }) else {
        tree.skipped += groups.flatMap(\.files).map { SkippedFile(node: draft.name, file: $0) }
        continue
      }
      var name = draft.name
      var number = 2
      while !names.insert(name).inserted {
        name = "\(draft.name)-\(number)"
        number += 1
      }
      tree.nodes.append(
        SourceTree.Node(
          name: name, groups: groups, confFiles: draft.confFiles.sorted(), cluster: draft.cluster))
    }
    joinCopies()
    tree.nodes.sort { $0.name < $1.name }
    var seen: Set<FileAndLabelKey> = []
    tree.skipped.sort { $0.file.path < $1.file.path }
    tree.skipped.removeAll { owners[FileAndLabelKey($0.file)] != nil && $0.reason != .clientLog }
    tree.skipped.removeAll { !seen.insert(FileAndLabelKey($0.file)).inserted }
    reportUnmatchedLayouts()
    tree.errors = Set(tree.errors).sorted {
      $0.source != $1.source ? $0.source < $1.source : "\($0.kind)" < "\($1.kind)"
    }
    disambiguateDisplayNames()
  }

  /// Returns distinct names for unnamed nodes that would collide: `a/logs` and `b/logs` become a and b.
  ///
  /// The names come from the nearest directory level at which all paths differ.
  private func disambiguatedNames() -> [NodeKey: String] {
    var alike: [String: [(key: NodeKey, path: [Path])]] = [:]
    for case (.root(let path), let draft) in drafts where !draft.isNamed {
      alike[draft.name, default: []].append((.root(path), SourceTreeBuilder.ancestors(path)))
    }
    var names: [NodeKey: String] = [:]
    for nodes in alike.values where nodes.count > 1 {
      let depth = nodes.map(\.path.count).min() ?? 0
      for level in 1..<max(depth, 1) {
        let found = nodes.map { PackedFormat.stem(of: $0.path[level].lastComponent.text) }
        guard Set(found).count == nodes.count, !found.contains("") else { continue }
        for (node, name) in zip(nodes, found) { names[node.key] = name }
        break
      }
    }
    return names
  }

  /// A directory and those above it, the nearest first.
  static func ancestors(_ path: Path) -> [Path] {
    var all = [path]
    while let last = all.last, last.parent != last, last.bytes.contains(UInt8(ascii: "/")) {
      all.append(last.parent)
    }
    return all
  }

  /// Reports each layout entry that matches no line of its files, a mistake that would otherwise go unnoticed.
  private mutating func reportUnmatchedLayouts() {
    guard let layouts else { return }
    for (index, entry) in layouts.entries.enumerated() where !fitting.contains(index) {
      guard let files = filesByLayout[index], let first = files.min(by: { $0.key < $1.key }) else {
        continue
      }
      // A file may begin with a banner, or with the rest of a stack trace.
      let lines = first.value.split { $0 == 0x0A || $0 == 0x0D }.map {
        ($0, entry.format.reach(in: $0))
      }
      guard let (line, reach) = lines.max(by: { $0.1 < $1.1 }) else { continue }
      let column = String(decoding: line.prefix(reach), as: UTF8.self).count + 1
      let shown = Redaction.apply(String(decoding: line, as: UTF8.self))
      tree.errors.append(
        InputError(
          "\(layouts.name):\(entry.line)",
          .layoutFitsNothing(
            file: first.key.text, others: files.count - 1, line: shown, column: column)))
    }
  }

  /// Identifies a file on disk, or the lines of one pod or host within it.
  struct FileAndLabelKey: Hashable {
    private let identity: FileIdentity
    private let label: ReadOptions.PodOrHostLabel?

    init(_ file: DiscoveredFile) { (identity, label) = (file.identity, file.readOptions.label) }
  }

  private func root(_ key: NodeKey) -> Path {
    switch key {
    case .named(let name): Path(name)
    case .root(let path): path
    }
  }

  /// Groups a node's files by log, dropping repeated files and files that are not logs.
  private mutating func group(_ draft: CollectedNodeFiles, _ owners: inout [FileAndLabelKey: Path])
    -> [SourceTree.FileGroup]
  {
    let files = draft.files.sorted { $0.path < $1.path }
    let groups = Dictionary(grouping: files, by: \.groupKey)
    let hasServer = files.contains { $0.probe.content == .server }
    var result: [SourceTree.FileGroup] = []
    for key in groups.keys.sorted() {
      let all = groups[key] ?? []
      let isFollowed = known.contains(key)
      let isKnown =
        isFollowed
        || all.contains { [.server, .client, .undecided].contains($0.probe.content) }
        || hasServer && all.contains(where: \.isNamedCollectorLog)
      var kept: [DiscoveredFile] = []
      for file in all {
        guard isFollowed || isLog(file, isKnown, draft.explicit) else {
          if file.probe.content != .empty {
            tree.skipped.append(SkippedFile(node: draft.name, file: file))
          }
          continue
        }
        let owned = FileAndLabelKey(file)
        if let original = owners[owned] {
          tree.duplicates.append(DuplicateFile(file, node: draft.name, original: original))
        } else {
          owners[owned] = file.path
          kept.append(file)
        }
      }
      if !kept.isEmpty { result.append(SourceTree.FileGroup(key: key, files: kept)) }
    }
    return result
  }

  private mutating func isLog(
    _ file: DiscoveredFile, _ isKnown: Bool, _ explicit: Set<Path>
  ) -> Bool {
    let isNamedLog = file.isNamedLog
    switch file.probe.content {
    case .server, .client: return true
    case .undecided: return isNamedLog || explicit.contains(file.path)
    case .empty: return isKnown || isNamedLog || explicit.contains(file.path)
    case .text: return isKnown
    case .binary, .noText, .report: return false
    case .packed, .otherEncoding:
      if isNamedLog, let reason = file.probe.content.errorKind {
        tree.errors.append(InputError(file.path.text, reason))
      }
      return false
    }
  }

  /// Uses full paths for files whose display names collide.
  private mutating func disambiguateDisplayNames() {
    var paths: [String: Set<Path>] = [:]
    forEachFile { paths[$0.shown, default: []].insert($0.export?.sources.first?.path ?? $0.path) }
    forEachFile { file in
      if file.shown != SpooledInput.displayName, paths[file.shown, default: []].count > 1 {
        file.shown = file.sourceName
        for i in 0..<(file.export?.sources.count ?? 0) {
          let path = file.export?.sources[i].path
          file.export?.sources[i].shown = path?.text ?? ""
        }
      }
    }
  }

  private mutating func forEachFile(_ body: (inout DiscoveredFile) -> Void) {
    for i in tree.skipped.indices where tree.skipped[i].mayBeApplicationLog {
      body(&tree.skipped[i].file)
    }
    for node in tree.nodes.indices {
      for group in tree.nodes[node].groups.indices {
        for file in tree.nodes[node].groups[group].files.indices {
          body(&tree.nodes[node].groups[group].files[file])
        }
      }
    }
  }
}
