package import Primitives

/// `nacoscope trace WHAT`: everything about one thing on all nodes, as a plain-text table in time order.
///
///     Everything about 10.0.1.21:8080
///
///     ● 1 thing left to do.  …                       the short answer about it, then its chart
///
///     What each node showed (+08:00):
///     node1  10.0.1.21:8080 (orders)  online 06:01:03 – 06:09:39, gone since 06:09:39
///
///     2026-11-23
///     Time (+08:00)  written       Node   Log              What
///     06:09:39.767   06:09:39.767  node1  access         ! DELETE 10.0.1.21:8080, status 200  (node1/…/access_log:81)
///     06:09:40.781   06:09:40.781  node2  naming-server  - gone
package struct TraceReport {
  /// The width from which a terminal shows all columns.
  private static let wideWidth = 160
  /// The maximum number of lines for a record's text on a terminal.
  private static let maxLines = 3
  /// The maximum number of summary lines above the table; `maxSteps` limits the state changes per line.
  private static let maxStates = 24
  private static let maxSteps = 6

  private let facts: Facts
  private let words: Localizer
  private let clock: NodeTimeFormatter
  private let writer: TextWriter
  private var isNarrow: Bool { writer.wraps && writer.width < Self.wideWidth }

  /// Renders the trace, with the rows in the given order (the caller sorts by time, node and log).
  ///
  /// `facts` supplies the nodes' time zone. `answer` is the diagnosis narrowed to the traced subject, or nil if it does
  /// not mention that.
  /// - Complexity: O(rows)
  package static func render(
    _ rows: [TraceRow], _ timelines: [Facts.Timeline] = [], of facts: Facts = Facts(),
    answer: Diagnosis? = nil, what: InputText, _ options: RenderOptions = RenderOptions()
  ) -> String {
    let words = Localizer(Redactor(options), variants: facts.templateVariants)
    let writer = TextWriter(options)
    // The answer has these caveats itself.
    let gaps = answer == nil ? facts.gaps(limiting: .history) : []
    let notes =
      gaps.isEmpty ? [] : VerdictNotes(Wording(Diagnosis(facts), options)).sentences(on: gaps)
    let caveats = notes.flatMap { writer.wrapped($0) }.map { $0 + "\n" }.joined()
    if rows.isEmpty {
      let empty = writer.line(words(WordingNote.traceEmpty(what: what))) + "\n" + caveats
      // A task goes on without lines.
      guard let answer, !answer.tasks.isEmpty else { return empty }
      return empty + "\n" + ShortAnswerText.text(Wording(answer, options), options)
    }
    let trace = Self(facts: facts, words: words, clock: NodeTimeFormatter(facts), writer: writer)
    var timelines = timelines
    var parts = [writer.line(words(WordingNote.traceOf(what: what))) + "\n" + caveats]
    if let answer {
      parts.append(ShortAnswerText.text(Wording(answer, options), options))
      // A consumer has no timeline of its own.
      if !answer.facts.askedConsumers.isEmpty { timelines = answer.facts.timelines }
    }
    if let chart = trace.chart(timelines, options) { parts.append(writer.text([.picture(chart)])) }
    let states = (trace.nodeStates(timelines) + trace.consumerStates(timelines))
      .flatMap { writer.wrapped($0, indent: 4) }
    if !states.isEmpty { parts.append(states.map { $0 + "\n" }.joined()) }
    return (parts + [trace.legend]).joined(separator: "\n") + trace.table(rows)
  }

  // MARK: the table

  private var legend: String {
    var notes: [WordingVerdict] = isNarrow ? [] : [.traceTimes]
    if writer.wraps { notes.append(.traceCut) }
    return writer.text([.paragraph(notes.map { words($0) }.joined(separator: words.gap))])
      + writer.text([.paragraph(words(WordingVerdict.traceMarks))])
  }

  /// The rows under their dates, with the titles of the columns above the first.
  private func table(_ rows: [TraceRow]) -> String {
    let time = clock.appendingZone(to: words(WordingHeading.time))
    let head = [time] + [WordingHeading.written, .node, .log].map { words($0) } + [" "]
    let cells = ([head] + rows.map(leadingCells)).map { all in
      // The original timestamp and the log's name follow from the location.
      (isNarrow ? [all[0], all[2], all[4]] : all).map { writer.line($0) }
    }
    let widths = TextColumns.columnWidths(cells)
    func front(_ index: Int) -> String {
      zip(cells[index], widths).map(TextColumns.padded).joined(separator: "  ") + " "
    }
    var text = ""
    var day = ""
    var minute: Int64?
    let indent = TextColumns.width(front(0))
    let lineBreak = "\n" + String(repeating: " ", count: indent)
    for (index, row) in rows.enumerated() {
      var date = day
      if let at = row.at, at / CivilCalendar.minute != minute {
        (date, minute) = (String(clock.dateAndTime(at).prefix(10)), at / CivilCalendar.minute)
      }
      if index == 0 || date != day { text += date.isEmpty ? "\n" : "\n\(date)\n" }
      if index == 0 { text += front(0) + writer.line(words(WordingHeading.what)) + "\n" }
      day = date
      let lines = lines(of: row, width: max(20, writer.width - indent)).map { writer.line($0) }
      text += front(index + 1) + lines.joined(separator: lineBreak) + "\n"
    }
    return text
  }

  private func leadingCells(of row: TraceRow) -> [RichText] {
    var node = words.text(row.node)
    if writer.wraps { node = node.clippedInside(to: max(8, writer.width / 5)) }
    return [
      RichText(own: row.at.map(clock.time) ?? ""), "\(shortTimestamp(words.text(row.written)))",
      "\(node)", words(row.log), RichText(own: row.mark.rawValue),
    ]
  }

  /// A row's text and location: on one line, or within `width` for a terminal.
  private func lines(of row: TraceRow, width: Int) -> [RichText] {
    let text = Escaping.terminal(words.text(row.says))
    let lines = writer.wraps ? broken(text, width: width) : [text]
    var marked = lines.map { self.marked(RichText(own: $0), row.mark) }
    guard let evidence = row.evidence else { return marked }
    let place = Escaping.terminal("(\(words.text(evidence)))")
    if writer.wraps, TextColumns.width(lines[lines.count - 1] + "  " + place) > width {
      let clipped = TextColumns.clipped(place.clippedInside(to: width), to: width)
      return marked + [.toned(RichText(own: clipped), .faint)]
    }
    marked[marked.count - 1] += "  " + .toned(RichText(own: place), .faint)
    return marked
  }

  /// Breaks the text even within words, since log lines have few spaces.
  private func broken(_ text: String, width: Int) -> [String] {
    var rest = text[...]
    // Spring's process, thread and logger would fill the first two lines.
    if let dashes = rest.firstRange(of: " --- ["),
      let colon = rest[dashes.upperBound...].firstRange(of: " : ")
    {
      rest = rest.prefix { $0 != " " } + " " + rest[colon.upperBound...]
    }
    var lines: [String] = []
    while lines.count < Self.maxLines - 1, TextColumns.width(String(rest)) > width {
      var cells = 0
      var line = rest.prefix { character in
        cells += TextColumns.width(String(character))
        return cells <= width
      }
      if let space = line.suffix(15).lastIndex(of: " ") { line = line[..<space] }
      lines.append(String(line))
      rest = rest[line.endIndex...].drop { $0 == " " }
    }
    return lines + [TextColumns.clipped(String(rest), to: width)]
  }

  private func marked(_ text: RichText, _ mark: TraceRow.RowMarker) -> RichText {
    switch mark {
    case .plain: text
    case .operation: .strong(text)
    case .shown: .toned(text, .shown)
    case .hidden, .gone: .toned(text, .gone)
    case .trouble: .toned(text, .trouble)
    }
  }

  /// Removes the leading date from a timestamp; all Nacos logs but the access log have one.
  private func shortTimestamp(_ written: String) -> String {
    let bytes = Array(written.utf8)
    let hasDate = bytes.count > 11 && bytes[4] == UInt8(ascii: "-") && " T".utf8.contains(bytes[10])
    return hasDate ? String(decoding: bytes[11...], as: UTF8.self) : written
  }

  // MARK: above the table

  private func chart(_ timelines: [Facts.Timeline], _ options: RenderOptions) -> TimelineChart? {
    guard !timelines.isEmpty else { return nil }
    var drawn = facts
    drawn.timelines = timelines
    // Skip grouping the parts that are not drawn.
    drawn.evidence = []
    drawn.findings = []
    drawn.omittedCounts = [:]
    let wording = Wording(Diagnosis(drawn), options)
    return ChartBuilder(wording).chart(of: wording.facts.timelines)
  }

  /// One line per node that ever had the instance, with its online, offline and gone periods.
  private func nodeStates(_ timelines: [Facts.Timeline]) -> [RichText] {
    var lines: [RichText] = []
    for timeline in timelines {
      for row in timeline.nodes
      where row.periods.contains(where: { $0.state == .shown || $0.state == .offline }) {
        // Skip the period before the first registration.
        let periods = row.periods.dropFirst(row.periods[0].state == .gone ? 1 : 0)
        let steps = periods.map { step(words($0.state), during: $0.interval) }
        lines.append(line(row.node, on: timeline.subject, abridged(steps)))
      }
    }
    return titled(words(WordingNote.traceStates), lines)
  }

  /// One line per consumer and instance: when it listed and dropped the instance, and its failed calls.
  private func consumerStates(_ timelines: [Facts.Timeline]) -> [RichText] {
    let calls = facts.failedCalls.compactMap(\.calls)
    let outages = Dictionary(grouping: calls) { [$0.consumer, $0.service, $0.instance] }
    let lines = timelines.flatMap { timeline in
      let subject = timeline.subject
      return timeline.consumers.map { consumer -> RichText in
        let periods = consumer.periods.drop { $0.state != .shown }.filter { $0.state != .unknown }
        let steps = periods.map {
          step(words($0.state == .shown ? WordingConsumer.listed : .dropped), during: $0.interval)
        }
        let failures = (outages[[consumer.name, subject.service, subject.address]] ?? []).map {
          let time = clock.span(Facts.Interval(from: $0.first, to: $0.last))
          return words(WordingConsumer.failedCalls(count: $0.count, time: time))
        }
        return line(consumer.name, on: subject, abridged(steps) + abridged(failures))
      }
    }
    return titled(words(WordingConsumer.traceStates), lines)
  }

  private func line(_ name: InputText, on subject: Facts.Subject, _ steps: [RichText]) -> RichText {
    "\(words(name))  \(words(subject.address ?? "")) (\(words(subject.service ?? "")))  "
      + steps.joined(separator: words.comma)
  }

  /// Keeps the first and the last of many changes.
  private func abridged(_ steps: [RichText]) -> [RichText] {
    guard steps.count > Self.maxSteps else { return steps }
    return Array(steps.prefix(Self.maxSteps - 2)) + ["…"] + steps.suffix(2)
  }

  private func titled(_ title: RichText, _ lines: [RichText]) -> [RichText] {
    guard !lines.isEmpty else { return [] }
    var all = [clock.appendingZone(to: title) + words.closingColon] + lines.prefix(Self.maxStates)
    if lines.count > Self.maxStates { all.append("… +\(lines.count - Self.maxStates)") }
    return all
  }

  private func step(_ state: RichText, during period: Facts.Interval) -> RichText {
    switch (period.from.map(clock.second), period.to.map(clock.second)) {
    case (let from?, let until?): "\(state) \(from) – \(until)"
    case (let from?, nil): "\(state) \(words(WordingNote.opened(time: from)))"
    case (nil, let until?): "\(state) \(words(WordingNote.closed(time: until)))"
    case (nil, nil): state
    }
  }
}
