import Primitives

/// The steps from a source to files that `FileReader` can read. Each looks at what the step before gave.
///
///     open ──▶ decompress, unpack ──▶ decode ──▶ split exports ──▶ repair ──▶ reverse ──▶ FileReader: split by collector, apply the layout
///
/// A live run has no normaliser, and reports the files that need one.
extension SourceTreeBuilder {
  /// What a source is, once it is unpacked.
  enum Content {
    case file(DiscoveredFile)
    case directory(DirectoryWalk)
  }

  /// The maximum number of attempts to list a directory that keeps changing.
  private static let attempts = 5
  /// The size above which a file is taken for a log that nobody edited, because normalising it would be slow.
  private static let maxPasteBytes: Int64 = 4 << 20

  // MARK: opening and unpacking

  /// Opens a file, a pipe, a directory, an archive or a path inside one; returns nil after recording an error.
  mutating func open(_ path: Path) -> Content? {
    guard let found = list(path) else { return nil }
    let all = unpacked(found)
    archivedConfFiles += all.confFiles.filter { $0.temporaryFile != nil }
    let walk = all.below(path)
    let entry = walk.files.first { $0.path == path }
    let isUnreadable = all.archives.contains(path) && walk.files.isEmpty && !walk.errors.isEmpty
    let isDirectory = walk.directories.contains(path) && !isUnreadable
    // Damage anywhere in an archive may have cost files below the path.
    tree.errors += all.errors.filter { !isDirectory || !$0.isAt(path) }
    if isDirectory { return .directory(walk) }
    if entry == nil, all.errors.isEmpty {
      let exists = (try? SystemCalls.status(of: path)) != nil
      tree.errors.append(InputError(path.text, exists ? .nothingRecognised : .notFound))
    }
    return entry.flatMap { file($0.path, $0.status) }.map(Content.file)
  }

  private mutating func list(_ path: Path) -> DirectoryWalk? {
    do throws(SystemError) {
      let status = try SystemCalls.status(of: path)
      switch status.kind {
      case .regular: return DirectoryWalk(file: .init(path: path, status: status))
      case .directory:
        var walk = DirectoryWalk(path, followsLinks: !isConfined)
        for _ in 1..<Self.attempts where walk.isUnsettled {
          walk = DirectoryWalk(path, followsLinks: !isConfined)
        }
        return walk
      case .fifo, .socket, .device, .link, .other:
        if status.kind == .fifo, let copy = normalizer?.spool(pipe: path) { return list(copy) }
        tree.errors.append(InputError(path.text, .special(status.kind)))
      }
    } catch {
      if normalizer != nil, let archive = path.archive { return list(archive) }
      let isLink = (try? SystemCalls.status(of: path, followLinks: false)) != nil
      tree.errors.append(
        error.number == 2 && isLink
          ? InputError(path.text, .brokenLink) : InputError(opening: path, error))
    }
    return nil
  }

  /// Replaces the archives and compressed files of a listing with their contents.
  private mutating func unpacked(_ listed: DirectoryWalk) -> DirectoryWalk {
    guard let normalizer else { return listed }
    var packed = listed.confFiles.filter { FileProbe.form(ofFile: $0)?.isPacked == true }
    for entry in listed.files
    where cachedProbe(entry.path, entry.status, entry.path)?.content.isPacked == true {
      packed.append(entry.path)
    }
    guard !packed.isEmpty else { return listed }
    var walk = listed
    walk.replace(packed, by: packed.map(normalizer.unpack))
    archives.formUnion(walk.archives)
    return walk
  }

  // MARK: text

  /// Returns the logs among the files of one source as plain text, and records the saved answers among them.
  mutating func prepare(_ found: [DiscoveredFile], node: String?) -> [DiscoveredFile] {
    guard normalizer != nil else {
      for file in found { reportIfNotFollowed(file) }
      return found
    }
    let files = found.compactMap { extractingTranscript(decoded($0), node: node) }
    let hasLogs = files.contains {
      [.server, .client, .undecided].contains($0.probe.content) && !$0.probe.looksAltered
    }
    return files.compactMap { found in
      guard let file = recognizingExport(found, isWanted: found.isExplicit || !hasLogs) else {
        return nil
      }
      if file.isExport { return file }
      if file.isCollectorLog, file.isExplicit || !hasLogs || file.isNamedCollectorLog {
        var log = file
        // Without other logs, it is what makes its directory a node.
        if !hasLogs { log.probe.content = .server }
        return log
      }
      return reversed(repaired(file, isWanted: file.isExplicit || file.isNamedLog || !hasLogs))
    }
  }

  /// Converts other encodings to UTF-8, and the rows of a table or the entries of a journal to lines.
  mutating func decoded(_ file: DiscoveredFile) -> DiscoveredFile {
    switch file.probe.content {
    case .server, .client, .text: guard file.probe.looksAltered else { return file }
    case .binary:
      guard file.isExplicit || file.isNamedLog, file.probe.head.first == 0 else { return file }
    case .otherEncoding: break
    case .empty, .report, .noText, .undecided, .packed: return file
    }
    guard let copy = normalizer?.decodedCopy(file.path) else { return file }
    var result = replacing(file, by: copy)
    result.decodedPath = result.path
    return result
  }

  /// Restores lines that were pasted or edited; `isWanted` tries that even if no line looks like that of a log.
  mutating func repaired(_ file: DiscoveredFile, isWanted: Bool) -> DiscoveredFile {
    // A repair would fix the order of day and month before it is known.
    guard file.readOptions.format == nil, file.probe.dateOrder == nil else { return file }
    switch file.probe.content {
    case .server, .client:
      guard file.probe.labels.isEmpty, file.probe.looksAltered || hasMarkdown(file) else {
        return file
      }
    case .text: guard isWanted else { return file }
    case .binary: guard isWanted, file.probe.head.first == 0 else { return file }
    case .otherEncoding: break
    case .empty, .report, .noText, .undecided, .packed: return file
    }
    guard let repair = normalizer?.repairedCopy(file.path) else { return file }
    var result = replacing(file, by: repair.copy)
    result.captionedNode = repair.node
    result.isFromGrep = repair.isFromGrep
    if repair.isUndated {
      guard result.probe.isUndated || !hasUnreadTimes(file) else { return file }
      result.probe.content = .server
      (result.probe.isUndated, result.readOptions.isUndated) = (true, true)
    }
    return result
  }

  /// Whether a server's log has times in an unknown layout, which a repair would drop as if they were a prefix.
  ///
  /// Such lines can still be explained, but must not be compared with those of other logs.
  private func hasUnreadTimes(_ file: DiscoveredFile) -> Bool {
    let kind = LogKind.of(fileName: file.path.text)
    return kind.isServerLog && kind != .startOut && !(isAlone && file.isUserExcerpt)
      && Self.timeBesideLevel.match(file.probe.head[...]) != nil
  }

  /// Matches a line that has a time of day or since the epoch, and a level, among its first columns.
  private static let timeBesideLevel = LineExpression(
    known:
      #"(?s:.*?\n)??(?=[^\n]{0,120}?(?:\d\d:\d\d:\d\d|\b1\d{9}))[^\n]{0,160}?\b(?:INFO|WARN|ERROR)\b"#
  )

  mutating func reversed(_ file: DiscoveredFile) -> DiscoveredFile {
    guard file.probe.order == .newestFirst,
      let copy = normalizer?.reversedCopy(file.path, file.readOptions)
    else { return file }
    return replacing(file, by: copy)
  }

  /// Whether a file that may be a paste has captions, fences or links; the logs in a directory are not searched.
  private func hasMarkdown(_ file: DiscoveredFile) -> Bool {
    guard file.isExplicit || !file.isNamedLog, !file.probe.isWrapped,
      file.size <= Self.maxPasteBytes,
      let head = try? TextFileReader.bytes(of: file.path, FileProbe.byteCount)
    else { return false }
    return MarkdownText.occurs(in: head)
  }

  /// Returns `file` with the content of `copy`, unless that is empty.
  mutating func replacing(_ file: DiscoveredFile, by copy: InputNormalizer.Copy) -> DiscoveredFile {
    guard let status = try? SystemCalls.status(of: copy.path), status.size > 0,
      var result = self.file(copy.path, status)
    else { return file }
    (result.isExplicit, result.captionedNode) = (file.isExplicit, file.captionedNode)
    result.originalPath = file.originalPath ?? file.path
    result.decodedPath = file.decodedPath
    result.lineNumbers = LineNumbers(ofCopies: file.lineNumbers.ofCopies + copy.lineMaps)
    return result
  }
}
