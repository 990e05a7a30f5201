import Primitives

/// Decides from the start of a file whether it is the export of a log platform.
enum ExportProbe: Equatable {
  /// An export that can be read; one that neither names its nodes nor is a page of a search is taken for one node's.
  case export(isOfOneNode: Bool)
  /// Many records, of which the first have no time or no level.
  case undated
  case lacksMessage
  /// A log that was written as JSON, a paste, or other text.
  case other

  /// Whether text begins like a JSON document or a line of JSON.
  static func isCandidate(_ head: [UInt8]) -> Bool {
    let lines = head.trimmingPrefix(InvisibleCharacters.byteOrderMark).prefix(4_096).split(
      separator: 0x0A)
    let first = lines.first { $0.contains { $0 > 0x20 } && !ExportScanner.isRemark($0) } ?? []
    return PastedJSONBuffer.begins(Array(ExportRecord.withoutFraming(first)))
  }

  /// The line of the error in a file that was to be a page of an export; nil if it has none.
  static func lineOfRefusal(in head: [UInt8]) -> Int? {
    guard isCandidate(head) else { return nil }
    var first: Int?
    let scanner = ExportScanner(head)
    scanner.onRefusal = { first = first ?? $0 }
    scanner.scan()
    return first
  }

  /// Examines `head`; `isNamedLog` says that the file has the name of a log.
  init(_ head: [UInt8], isNamedLog: Bool, layout: LineFormat?) {
    guard Self.isCandidate(head) else {
      let roles = CSVDecoder.titles(in: head[...])?.roles ?? []
      let isDated = roles.contains(.time) || roles.contains(.collected)
      self = isDated && !roles.contains(.message) ? .lacksMessage : .other
      return
    }
    var (records, empty) = ([ExportRecord](), [ExportRecord]())
    let scanner = ExportScanner(head)
    scanner.onRecord = { record, _ in
      if record.message.isEmpty { empty.append(record) } else { records.append(record) }
    }
    var isPage = false
    scanner.onContainer = { record, count in
      if count == 0 { empty.append(record) } else if !record[.total].isEmpty { isPage = true }
    }
    scanner.scan()
    let origins = Set(records.map(ExportOrigin.init))
    // A few records may be a paste, which is useful without times, and may have other text around it.
    let isShort = Excerpt.fitsOnScreen(records: Int64(records.count))
    let isDated = records.contains {
      $0.holdsLine(layout) || $0.knownLevel != nil && ExportTime($0.date) != nil
    }
    guard isDated else {
      let lacksMessage =
        records.isEmpty && empty.contains { !ExportOrigin($0).isEmpty && !$0.date.isEmpty }
      self = isNamedLog ? .other : lacksMessage ? .lacksMessage : isShort ? .other : .undated
      return
    }
    // Reading such a log in place keeps its order across a change of the clock, and needs no copy.
    let isDocker = CollectorFormat(around: head.prefix { $0 != 0x0A }) == .docker
    let isOneLog = origins.count == 1 && origins.allSatisfy(\.file.isEmpty)
    let isWrittenLog = isDocker ? origins.allSatisfy(\.isEmpty) : isNamedLog && isOneLog
    let isPaste =
      isShort && scanner.damagedLine != nil && !scanner.hasLines && head.count < FileProbe.byteCount
    let isOfOneNode = !isPage && records.allSatisfy(\.writer.isEmpty)
    self = scanner.hasLines && isWrittenLog || isPaste ? .other : .export(isOfOneNode: isOfOneNode)
  }
}

extension ExportRecord {
  /// Whether the message is a line with its own time, also in another layout or inside another collector's wrapper.
  func holdsLine(_ layout: LineFormat?) -> Bool {
    if isWhole { return true }
    let line = message.prefix { $0 != 0x0A }
    return layout?.fits(line) == true || Self.collectionTime.match(line) != nil
      || CollectorFormat(around: line) != nil || LineFormat.inferred(from: line) != nil
  }

  /// Matches the date at the start of a line of a GC log.
  private static let collectionTime = LineExpression(known: #"\[?\d{4}-\d\d-\d\dT\d\d:"#)
}
