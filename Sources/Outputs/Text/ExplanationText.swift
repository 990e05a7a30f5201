package import Explaining
import Primitives

/// Renders the text output of `nacoscope explain`: the record, then one fact about it per line.
///
///     naming-server.log:12
///     [PUSH-SUCC] 13ms, all deley time 541ms
///                           ^ gave up at byte 22
package struct ExplanationText {
  private let record: Explanation
  private let words: Localizer
  private let writer: TextWriter
  private var clean: Redactor { words.redactor }

  /// The maximum displayed width of the record's first line.
  private static let width = 160
  /// The number of characters shown before and after the mismatch marker.
  private static let context = (before: 56, after: 40)

  /// Renders one explanation, followed by an empty line.
  /// - Complexity: O(size of the record)
  package static func render(_ record: Explanation, _ options: RenderOptions = .init()) -> String {
    let words = Localizer(Redactor(record, options))
    let writer = TextWriter(options)
    let lines = Self(record: record, words: words, writer: writer).lines
    return lines.map { writer.line($0) + "\n" }.joined() + "\n"
  }

  private var lines: [RichText] {
    var lines = locationLines()
    // Show the meaning first.
    if let first = record.interpretations.first { lines += meaning(first) }
    if let error = record.unknownError { lines += errorLines([error]) }
    lines += head()
    guard let first = record.interpretations.first else { return lines + nearestPatterns() }
    lines += details(first)
    for other in record.interpretations.dropFirst() {
      lines.append("  \(words(WordingExplanation.also))")
      lines += meaning(other) + details(other)
    }
    return lines
  }

  /// Formats one line of output as a label followed by text; wrapped lines do not repeat the label.
  private func row(_ label: WordingExplanation, _ text: RichText) -> RichText {
    let lines = writer.wrapped(text, prefix: "  " + TextColumns.padded(words(label).plainText, 10))
    return RichText(own: lines.joined(separator: "\n"))
  }

  private func row(_ label: WordingExplanation, saying text: WordingExplanation) -> RichText {
    row(label, words(text))
  }

  // MARK: the record

  private func locationLines() -> [RichText] {
    var lines: [RichText] = []
    if let file = record.file { lines.append(.toned("\(words(file)):\(record.line)", .faint)) }
    let first = clean(record.text).prefix { !$0.isNewline }
    lines.append(.strong("\(String(first).clippedInside(to: Self.width))"))
    guard record.lineCount > 1 else { return lines }
    return lines + [.toned("  \(words(WordingExplanation.lines(count: record.lineCount)))", .faint)]
  }

  private func head() -> [RichText] {
    let ends = [(WordingExplanation.front, record.removedPrefix), (.behind, record.removedSuffix)]
    var lines = ends.filter { _, text in text.contains { $0 > 0x20 } }
      .map { label, text in row(label, "\(clean(text).clipped(to: 60))") }
    if record.isRepaired { lines.append(row(.mended, saying: .putBack)) }
    let layout = record.isRequest ? words(WordingExplanation.request) : words(record.layout)
    lines.append(row(.layout, layout))
    if record.timestamp != Record.noTimestamp { lines.append(row(.at, timestamp())) }
    if record.level != .none { lines.append(row(.level, "\("\(record.level)".uppercased())")) }
    return lines
  }

  private func timestamp() -> RichText {
    var text = TimeFormatter.dateAndTime(record.timestamp)
    if record.zoneMinutes != Record.noZone {
      text += " " + RFC3339.offset(minutes: Int(record.zoneMinutes))
    }
    return RichText(own: text)
  }

  // MARK: matched records

  /// The output lines that give the record's meaning and, for an error, its cause and remedy.
  private func meaning(_ reading: Explanation.Interpretation) -> [RichText] {
    [row(.says, words(reading.pattern.says))]
      + errorLines([reading.fault, reading.reason].compactMap(\.self))
  }

  /// The titles, causes and remedy of an error and its reason.
  private func errorLines(_ all: [Explanation.MatchedError]) -> [RichText] {
    var lines = all.map { row(.fault, words($0.message($0.fault.title, clean))) }
    lines += all.map { row(.cause, words($0.message($0.fault.cause, clean))) }
    // The remedy for a specific reason replaces the general one.
    if let known = all.last(where: { $0.fault.severity > .info }) ?? all.last {
      lines.append(row(.remedy, words(known.message(known.fault.remedy, clean, isAdvice: true))))
    }
    for match in all where !match.fault.fixed.isEmpty {
      lines.append(row(.remedy, saying: .fixed(version: match.fault.fixed)))
    }
    return lines
  }

  private func details(_ reading: Explanation.Interpretation) -> [RichText] {
    let pattern = reading.pattern
    var lines = [
      row(.log, list(reading.logs.map(\.name))),
      row(.pattern, "\(words(pattern.id))  (\(words(pattern.file)):\(pattern.fileLine))"),
    ]
    if !pattern.sourceClass.isEmpty {
      lines.append(row(.source, words("\(pattern.sourceClass), \(pattern.versions)")))
    }
    lines += reading.fields.map { row(.field, "\(words($0.name)) = \(clean.value($0))") }
    if let does = reading.does { lines.append(row(.does, "\(words.language.pick(does))")) }
    if reading.isTruncated {
      return lines + [row(.event, saying: reading.isFrontMissing ? .frontMissing : .cutOff)]
    }
    guard let meaning = reading.meaning else { return lines + [row(.event, saying: .noEvent)] }
    lines += reading.events.map { row(.event, "\(describe($0))") }
    if reading.events.isEmpty {
      lines.append(row(.event, saying: record.isRequest ? .onlyAsked : .noEvent))
    }
    if reading.isRoutine { lines.append(row(.event, saying: .routine)) }
    lines.append(row(.proves, "\(words.language.pick(meaning.proves))"))
    lines.append(row(.doesNot, "\(words.language.pick(meaning.doesNot))"))
    if !meaning.rules.isEmpty { lines.append(row(.rules, list(meaning.rules.map(\.rawValue)))) }
    return lines
  }

  private func list(_ names: [String]) -> RichText {
    names.map { "\($0)" }.joined(separator: words.listComma)
  }

  private func describe(_ event: ResolvedEvent) -> String {
    var parts = [event.kind]
    let names = [
      ("instance", event.instance), ("cluster", event.cluster), ("service", event.service),
      ("group", event.group), ("namespace", event.namespace), ("client", event.client),
    ]
    for case (let name, let value?) in names { parts.append("\(name) \(clean(value))") }
    parts += event.flags
    for part in event.parts {
      switch part.value {
      case .text(let text): parts.append("\(part.name) \(clean(text))")
      case .number(let number): parts.append("\(part.name) \(number)")
      case .truth(let truth): parts.append(truth ? part.name : "not \(part.name)")
      }
    }
    return parts.joined(separator: "; ")
  }

  // MARK: unmatched records

  private func nearestPatterns() -> [RichText] {
    let tried =
      record.logs.isEmpty ? words(WordingExplanation.everyLog) : list(record.logs.map(\.name))
    var lines = [row(.log, tried), row(.pattern, saying: .none)]
    for near in record.nearest {
      lines.append(row(.nearest, "\(words(near.pattern.id)): \(words(near.pattern.says))"))
      lines += mark(near.byte)
    }
    return lines
  }

  /// The message with a caret under the byte at which a pattern stopped matching.
  private func mark(_ byte: Int) -> [RichText] {
    let message = record.text[Int(record.message.start)..<Int(record.message.end)]
    let cut = min(byte, message.count)
    // Redacted as a whole: the cut must not split a secret's name from its value.
    let whole = clean(message)
    let front = clean(message.prefix(cut))
    let common = zip(whole.unicodeScalars, front.unicodeScalars).prefix { $0 == $1 }.count
    let scalars = Array(whole.unicodeScalars)
    let from = max(0, common - Self.context.before)
    let to = min(scalars.count, common + Self.context.after)
    var head = String(String.UnicodeScalarView(scalars[from..<common]))
    var tail = String(String.UnicodeScalarView(scalars[common..<to]))
    if from > 0 { head = "…" + head }
    if to < scalars.count { tail += "…" }
    let note = words(cut == message.count ? WordingExplanation.cutOff : .gaveUp(byte: byte))
    // Measure the width after escaping.
    let indent = TextColumns.padded("", 12 + TextColumns.width(Escaping.terminal(head)))
    return [
      "            \(head + tail)",
      "\(RichText(own: indent))\(RichText.toned("^", .warning)) \(note)",
    ]
  }
}
