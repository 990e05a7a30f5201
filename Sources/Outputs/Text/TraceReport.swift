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
package enum TraceReport {
  /// Renders the trace, with the rows in the given order (the caller sorts by time, node and log).
  ///
  /// `report` supplies the nodes' time zone. `answer` is the report narrowed to the traced subject, or nil if the
  /// report does not mention it.
  /// - Complexity: O(rows)
  package static func render(
    _ rows: [TraceRow], _ timelines: [Facts.Timeline] = [], of facts: Facts = Facts(),
    answer: Diagnosis? = nil, what: InputText, _ options: RenderOptions = RenderOptions()
  ) -> String {
    let words = Localizer(Redactor(options), variants: facts.templateVariants)
    let writer = TextWriter(options)
    guard !rows.isEmpty else {
      return writer.line(words(WordingNote.traceEmpty(what: what))) + "\n"
    }
    // A consumer has no timeline of its own.
    let isConsumer = answer?.facts.askedConsumers.isEmpty == false
    let timelines = isConsumer ? answer?.facts.timelines ?? timelines : timelines
    let clock = NodeTimeFormatter(facts)
    let time = words(WordingHeading.time) + (clock.zone.map { " (\($0))" } ?? RichText())
    // The original timestamp and the log's name follow from the location.
    let isNarrow = writer.wraps && writer.width < wideWidth
    let head = [time] + [WordingHeading.written, .node, .log].map { words($0) } + [" "]
    let cells: [[RichText]] =
      [head]
      + rows.map { row -> [RichText] in
        let node = words.text(row.node)
        return [
          RichText(own: row.at.map { clock.time($0) } ?? ""),
          "\(shortTimestamp(words.text(row.written)))",
          "\(writer.wraps ? node.clippedInside(to: max(8, writer.width / 5)) : node)",
          words(row.log), RichText(own: row.mark.rawValue),
        ]
      }
    // The bar preserves the last column's padding.
    let fronts = TextColumns.table(
      cells.map { (isNarrow ? [$0[0], $0[2], $0[4]] : $0).map { writer.line($0) } + ["|"] }
    ).map { String($0.dropLast(2)) }
    var text = writer.line(words(WordingNote.traceOf(what: what))) + "\n"
    if let answer {
      text += "\n" + ShortAnswerText.text(Wording(answer, options), options)
    }
    let consumers = consumerSummary(timelines, facts, clock, words)
    let descriptions = (summary(timelines, clock, words) + consumers).flatMap {
      writer.wrapped($0, indent: 4)
    }
    if let picture = chart(timelines, facts, options) {
      text += "\n" + writer.text([.picture(picture)])
    }
    if !descriptions.isEmpty { text += "\n" + descriptions.map { $0 + "\n" }.joined() }
    let intro = [isNarrow ? nil : WordingVerdict.traceTimes, writer.wraps ? .traceCut : nil]
    let sentences = intro.compactMap(\.self).map { words($0) }.joined(separator: words.gap)
    text += "\n" + writer.text([.paragraph(sentences)])
    text += writer.text([.paragraph(words(WordingVerdict.traceMarks))])
    var day = ""
    for (index, row) in rows.enumerated() {
      let date = row.at.map { String(clock.dateAndTime($0).prefix(10)) } ?? day
      if index == 0 || date != day { text += "\n" + (date.isEmpty ? "" : date + "\n") }
      if index == 0 { text += fronts[0] + writer.line(words(WordingHeading.what)) + "\n" }
      day = date
      let indent = TextColumns.width(fronts[index + 1])
      let lines = Self.lines(of: row, width: max(20, writer.width - indent), words).map {
        writer.line($0)
      }
      text +=
        fronts[index + 1] + lines.joined(separator: "\n" + String(repeating: " ", count: indent))
        + "\n"
    }
    return text
  }

  /// The width from which a terminal shows all columns.
  private static let wideWidth = 160
  /// The maximum number of lines for a record's text on a terminal.
  private static let maxLines = 3

  /// A row's text and location: whole, or for a terminal broken even within words, since log lines have few spaces.
  private static func lines(of row: TraceRow, width: Int, _ words: Localizer)
    -> [RichText]
  {
    let wraps = words.redactor.options.wraps
    let place = row.evidence.map { Escaping.terminal("(\(words.text($0)))") }
    var lines = [Escaping.terminal(words.text(row.says))]
    if wraps {
      var rest = lines.removeLast()[...]
      // Spring's process, thread and logger would fill the first two lines.
      if let dashes = rest.firstRange(of: " --- ["),
        let colon = rest[dashes.upperBound...].firstRange(of: " : ")
      {
        rest = rest.prefix { $0 != " " } + " " + rest[colon.upperBound...]
      }
      while lines.count < maxLines - 1, TextColumns.width(String(rest)) > width {
        var cells = 0
        var line = rest.prefix {
          cells += TextColumns.width(String($0))
          return cells <= width
        }
        if let space = line.suffix(15).lastIndex(of: " ") { line = line[..<space] }
        lines.append(String(line))
        rest = rest[line.endIndex...].drop { $0 == " " }
      }
      lines.append(TextColumns.clipped(String(rest), to: width))
    }
    var marked = lines.map { Self.marked(RichText(own: $0), row.mark) }
    guard let place else { return marked }
    if wraps, TextColumns.width(lines[lines.count - 1] + "  " + place) > width {
      return marked + [
        .toned(
          RichText(own: TextColumns.clipped(place.clippedInside(to: width), to: width)), .faint)
      ]
    }
    marked[marked.count - 1] += "  " + .toned(RichText(own: place), .faint)
    return marked
  }

  private static func chart(
    _ timelines: [Facts.Timeline], _ facts: Facts, _ options: RenderOptions
  ) -> TimelineChart? {
    guard !timelines.isEmpty else { return nil }
    var drawn = facts
    drawn.timelines = timelines
    // Skip grouping the parts that are not drawn.
    (drawn.evidence, drawn.findings, drawn.omittedCounts) = ([], [], [:])
    let wording = Wording(Diagnosis(drawn), options)
    return ChartBuilder(wording).chart(of: wording.facts.timelines)
  }

  /// The maximum number of summary lines above the table; `maxSteps` limits the state changes per line.
  private static let maxStates = 24
  private static let maxSteps = 6

  /// One line per node that ever had the instance, with its online, offline and gone periods.
  private static func summary(
    _ timelines: [Facts.Timeline], _ clock: NodeTimeFormatter, _ words: Localizer
  ) -> [RichText] {
    var lines: [RichText] = []
    for timeline in timelines {
      let subject = timeline.subject
      for row in timeline.nodes
      where row.periods.contains(where: { $0.state == .shown || $0.state == .offline }) {
        let descriptions = row.periods.enumerated()
          // Skip the period before the first registration.
          .filter { $0.offset > 0 || $0.element.state != .gone }
          .map { step(words($0.element.state), $0.element, clock, words) }
        lines.append(
          "\(words(row.node))  \(words(subject.address ?? "")) (\(words(subject.service ?? "")))  "
            + abridged(descriptions).joined(separator: words.comma))
      }
    }
    return titled(words(WordingNote.traceStates), lines, clock, words)
  }

  /// One line per consumer and instance: when it listed and dropped the instance, and its failed calls.
  private static func consumerSummary(
    _ timelines: [Facts.Timeline], _ facts: Facts, _ clock: NodeTimeFormatter,
    _ words: Localizer
  ) -> [RichText] {
    let calls = facts.failedCalls.compactMap(\.calls)
    let outages = Dictionary(grouping: calls) { [$0.consumer, $0.service, $0.instance] }
    let lines = timelines.flatMap { timeline in
      let subject = timeline.subject
      return timeline.consumers.map { consumer -> RichText in
        let steps = consumer.periods.drop { $0.state != .shown }.filter { $0.state != .unknown }.map
        {
          step(words($0.state == .shown ? WordingConsumer.listed : .dropped), $0, clock, words)
        }
        let failures = (outages[[consumer.name, subject.service, subject.address]] ?? []).map {
          let time = clock.span(Facts.Interval(from: $0.first, to: $0.last))
          return words(WordingConsumer.failedCalls(count: $0.count, time: time))
        }
        return
          "\(words(consumer.name))  \(words(subject.address ?? "")) (\(words(subject.service ?? "")))  "
          + (abridged(steps) + abridged(failures)).joined(separator: words.comma)
      }
    }
    return titled(words(WordingConsumer.traceStates), lines, clock, words)
  }

  /// Keeps the first and the last of many changes.
  private static func abridged(_ steps: [RichText]) -> [RichText] {
    var steps = steps
    if steps.count > maxSteps { steps[maxSteps - 2..<steps.count - 2] = ["…"] }
    return steps
  }

  private static func titled(
    _ title: RichText, _ lines: [RichText], _ clock: NodeTimeFormatter, _ words: Localizer
  ) -> [RichText] {
    guard !lines.isEmpty else { return [] }
    let rest = lines.count - maxStates
    let zone = clock.zone.map { " (\($0))" as RichText } ?? RichText()
    return [title + zone + words.closingColon] + lines.prefix(maxStates)
      + (rest > 0 ? ["… +\(rest)"] : [])
  }

  private static func step(
    _ state: RichText, _ one: Facts.Timeline.VisibilityPeriod, _ clock: NodeTimeFormatter,
    _ words: Localizer
  ) -> RichText {
    let time: RichText =
      switch (one.from, one.to) {
      case (let from?, let until?): "\(clock.second(from)) – \(clock.second(until))"
      case (let from?, nil): words(WordingNote.opened(time: clock.second(from)))
      case (nil, let until?): words(WordingNote.closed(time: clock.second(until)))
      case (nil, nil): RichText()
      }
    return [state, time].joined(separator: " ")
  }

  private static func marked(_ says: RichText, _ mark: TraceRow.RowMarker) -> RichText {
    switch mark {
    case .plain: says
    case .operation: .strong(says)
    case .shown: .toned(says, .shown)
    case .hidden, .gone: .toned(says, .gone)
    case .trouble: .toned(says, .trouble)
    }
  }

  /// Removes the leading date from a timestamp; all Nacos logs but the access log have one.
  private static func shortTimestamp(_ written: String) -> String {
    let bytes = Array(written.utf8)
    guard bytes.count > 11, bytes[4] == UInt8(ascii: "-"), " T".utf8.contains(bytes[10]) else {
      return written
    }
    return String(decoding: bytes[11...], as: UTF8.self)
  }
}
