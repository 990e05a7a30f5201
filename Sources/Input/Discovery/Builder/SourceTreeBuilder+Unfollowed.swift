import Primitives

/// Finds the logs that a live run cannot read, because they would need a temporary copy.
extension SourceTreeBuilder {
  /// The number of entries of an archive that are searched for the name of a log.
  private static let maxSearchedEntries = 10_000

  mutating func reportIfNotFollowed(_ file: DiscoveredFile) {
    if let reason = obstacle(to: file) { tree.errors.append(InputError(file.sourceName, reason)) }
  }

  private mutating func obstacle(to file: DiscoveredFile) -> InputError.Kind? {
    switch file.probe.content {
    case .server, .client:
      // The first few lines of a new log may be out of order by chance.
      if file.probe.order == .newestFirst, file.probe.head.count == FileProbe.headCount {
        return .newestFirstNotFollowed
      }
      return file.probe.encoding?.liveObstacle
    case .packed, .otherEncoding: return mayHoldLogs(file) ? file.probe.content.errorKind : nil
    case .text: return file.probe.encoding?.liveObstacle.flatMap { mayHoldLogs(file) ? $0 : nil }
    case .binary, .empty, .report, .noText, .undecided: return nil
    }
  }

  private mutating func mayHoldLogs(_ file: DiscoveredFile) -> Bool {
    let holdsLogs = seen[file.identity]?.holdsLogs ?? Self.searchForLogs(in: file)
    seen[file.identity]?.holdsLogs = holdsLogs
    return holdsLogs
  }

  /// Distinguishes packed or encoded logs from programs and notes.
  private static func searchForLogs(in file: DiscoveredFile) -> Bool {
    guard let reader = ArchiveReader(file.path) else {
      return mayBeLog((try? SystemCalls.head(of: file.path, FileProbe.byteCount)) ?? [])
    }
    guard reader.isArchive else { return mayBeLog(reader.read() ?? []) }
    for _ in 0..<maxSearchedEntries {
      switch reader.next() {
      case .file(let name, _):
        if name.hasSuffix(".log") || PackedFormat.stem(of: name) != name
          || mayBeLog(reader.read(4_096) ?? [])
        {
          return true
        }
      case .directory, .hardLink, .other: continue
      case .end: return false
      case .corrupt, .encrypted, .unnamed, .unsupportedMethod: return true
      }
    }
    return false
  }

  /// Matches the timestamp of a server's log or of an access log, inside any wrapper.
  private static let timestamp = LineExpression(
    known: #"(?s).*?(?:\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d{3}|/\d{4}:\d\d:\d\d:\d\d )"#)

  private static func mayBeLog(_ head: [UInt8]) -> Bool {
    let isWide = TextEncoding.isWide(head[...]) != nil
    return timestamp.match((isWide ? head.filter { $0 != 0 } : head)[...]) != nil
  }
}

extension TextEncoding {
  /// The error for an encoding in which a file still looks like text or a log, but would be misread.
  fileprivate var liveObstacle: InputError.Kind? {
    switch self {
    case .chinese: .otherEncoding("GBK")
    case .returns: .otherEncoding("Macintosh (CR)")
    case .wide, .littered, .journal, .table, .folded: nil
    }
  }
}
