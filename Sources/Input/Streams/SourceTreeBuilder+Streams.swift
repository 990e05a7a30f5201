extension SourceTreeBuilder {
  /// Adds the temporary files of a followed stream as ordinary files.
  mutating func add(_ stream: FollowedStream) {
    tree.errors += stream.errors
    let (given, source) = (stream.source.node, Path(stream.source.path).normalized)
    let isPipe = stream.source.path != "-"
    let key = given.map(NodeKey.named) ?? .root(isPipe ? source.parent : source)
    let fallback =
      DiscoveredFile.isNamedLog(source) ? nodeName(source.parent) : DiscoveredNode.nameless
    let whole = CollectedNodeFiles(name: given ?? fallback, isNamed: given != nil)

    let parts = stream.spool.parts.map {
      (file: $0.file, node: Self.node(of: $0, among: stream.splitter.writers), files: $1.segments)
    }
    let isSplit = stream.splitter.writers.count > 1 || Set(parts.compactMap(\.node)).count > 1
    if isSplit {
      demultiplexedNodes.insert(key)
      tree.demultiplexedNodes.insert(whole.name)
    }
    func fileName(of part: String) -> Path {
      guard part.isEmpty else { return Path(part) }
      return isPipe ? source.lastComponent : Path("stdin")
    }
    for part in parts {
      let name = fileName(of: part.file)
      let directory = part.node.map { source.appending(Path($0)) } ?? source
      let hasLayout = Self.readOptions(of: name, layouts).format != nil
      for segment in part.files {
        let suffix = segment.number > 1 ? "#\(segment.number)" : ""
        let path = Path(directory.appending(Path(name.text + suffix)), temporaryFile: segment.file)
        guard let status = try? SystemCalls.status(of: path),
          var file = file(path, status, named: hasLayout ? name : source)
        else { continue }
        file.name = LogFileName(name)
        file.shown =
          (part.file.isEmpty ? source : directory.appending(name.lastComponent)).text + suffix
        file.isExplicit = part.file.isEmpty
        reportIfNotFollowed(file)
        // Text before the first header, such as a login banner, is no reason to reject the stream.
        if part.file.isEmpty, parts.count == 1, !known.contains(file.groupKey) {
          _ = addExplicitFile(file, sourceName: source.text, key, whole)
        } else if isSplit, let label = part.node {
          let node = given.map { "\($0)-\(label)" } ?? label
          drafts[.named(node), default: CollectedNodeFiles(name: node, isNamed: true)].files
            .append(file)
        } else {
          drafts[key, default: whole].files.append(file)
        }
      }
    }
  }

  /// Returns the pod or host of a part, or else the directory in its header that names a node.
  private static func node(of part: StreamSplitter.Part, among writers: Set<[UInt8]>) -> String? {
    guard !part.writer.isEmpty else { return LineNormalizer.node(of: part.file) }
    func label(_ name: [UInt8]) -> ReadOptions.PodOrHostLabel {
      ReadOptions.PodOrHostLabel(layer: 0, name: name, isFirst: false)
    }
    return nodeName(of: label(part.writer), among: writers.map(label))
  }
}
