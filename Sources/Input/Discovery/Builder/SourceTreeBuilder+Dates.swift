import Primitives

/// Settles whether `01/02/2027` is in January or in February, from the other dates of the input.
extension SourceTreeBuilder {
  /// Matches an ISO date, or epoch milliseconds as in the id of a connection.
  private static let otherDate = LineExpression(
    known: #"(?s).*?(?<!\d)(20\d\d-\d\d-\d\d[ T]\d\d:\d\d:\d\d|1\d{12}(?!\d))"#)

  /// Gives each file with such dates their order, and reports those for which nothing shows it.
  /// - Complexity: O(bytes) of each such file without a day above 12
  mutating func settleDates() {
    let all =
      drafts.values.flatMap(\.files) + tree.skipped.filter { $0.reason == .clientLog }.map(\.file)
    let unclear = all.filter { $0.probe.dateOrder != nil }
    guard !unclear.isEmpty else { return }
    for file in unclear where dateOrders[file.identity] == nil {
      dateOrders[file.identity] = ownOrder(of: file)
    }
    func agreed(_ orders: [DateOrder]) -> DateOrder? { Set(orders).count == 1 ? orders[0] : nil }
    let proved = agreed(unclear.compactMap { dateOrders[$0.identity] }.filter { $0 != .either })
    let periods = all.flatMap(knownPeriods)
    let fitting = unclear.map { order(of: $0, near: periods) }
    for (file, own) in zip(unclear, fitting) where dateOrders[file.identity] == nil {
      dateOrders[file.identity] = proved ?? own ?? agreed(fitting.compactMap(\.self))
    }
    for (key, draft) in drafts {
      let files = draft.files.compactMap { settled($0) }
      drafts[key]?.files = files
    }
    tree.skipped = tree.skipped.compactMap { skipped in
      guard skipped.reason == .clientLog else { return skipped }
      return settled(skipped.file).map {
        SkippedFile(node: skipped.node, file: $0, reason: .clientLog)
      }
    }
  }

  private mutating func settled(_ file: DiscoveredFile) -> DiscoveredFile? {
    guard file.probe.dateOrder != nil else { return file }
    guard let order = dateOrders[file.identity] else {
      tree.errors.append(InputError(file.sourceName, .ambiguousDate))
      return nil
    }
    var result = file
    result.readOptions.dateOrder = order
    result.probe.firstTimestamp = firstTimestamp(of: file, order)
    // The dates of a growing log may differ tomorrow.
    if order == .either { dateOrders[file.identity] = nil }
    return result
  }

  /// The order in which more lines have a valid date; a live run looks only at the start.
  private func ownOrder(of file: DiscoveredFile) -> DateOrder? {
    let readers = [DateOrder.dayFirst, .monthFirst].compactMap { order in
      (try? OpenFile(file.path)).map { FileReader($0, reading: file.readOptions.with(order)) }
    }
    guard readers.count == 2 else { return nil }
    var (isSame, hasMore) = (true, true)
    while hasMore {
      let chunks = readers.map { $0.read(FileProbe.byteCount) }
      let counts = readers.map { $0.decoder?.rewritten ?? 0 }
      if counts[0] != counts[1] { return counts[0] > counts[1] ? .dayFirst : .monthFirst }
      isSame = isSame && chunks[0].bytes == chunks[1].bytes
      hasMore = chunks[0].outcome == .more && normalizer != nil
    }
    return isSame && normalizer != nil ? .either : nil
  }

  /// The only order that puts the file's first line within a day of a known period.
  private func order(of file: DiscoveredFile, near periods: [ClosedRange<Int64>]) -> DateOrder? {
    let fitting = [DateOrder.dayFirst, .monthFirst].filter { order in
      guard let time = firstTimestamp(of: file, order) else { return false }
      return periods.contains { $0.overlaps(time - CivilCalendar.day...time + CivilCalendar.day) }
    }
    return fitting.count == 1 ? fitting[0] : nil
  }

  private func firstTimestamp(of file: DiscoveredFile, _ order: DateOrder) -> Int64? {
    try? FileProbe(OpenFile(file.path), file.readOptions.with(order)).firstTimestamp
  }

  /// The times that a file shows beyond doubt, in its name, its lines or the fields of its export.
  private func knownPeriods(of file: DiscoveredFile) -> [ClosedRange<Int64>] {
    var times = [LogFileName.day(of: file.path), file.export?.collectedAt].compactMap(\.self)
    if file.probe.dateOrder == nil, let first = file.firstTimestamp {
      return times.map { $0...$0 } + [
        first...max(first, file.isEncoded ? first : file.lastTimestamp() ?? first)
      ]
    }
    guard file.probe.dateOrder != nil else { return times.map { $0...$0 } }
    let head = (try? TextFileReader.bytes(of: file.path, FileProbe.byteCount)) ?? []
    if let date = Self.otherDate.match(head[...])?[1], let time = ExportTime(Array(head[date])) {
      times.append(time.milliseconds)
    }
    // A followed log is being written.
    if normalizer == nil { times.append(file.status.modified / 1_000_000) }
    return times.map { $0...$0 }
  }
}

extension ReadOptions {
  fileprivate func with(_ order: DateOrder) -> ReadOptions {
    var options = self
    options.dateOrder = order
    return options
  }
}
