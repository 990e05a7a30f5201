package import Explaining
import Primitives

/// Renders the text output of `nacoscope explain`: the record, then one fact about it per line.
///
///     naming-server.log:12
///     [PUSH-SUCC] 13ms, all deley time 541ms
///                           ^ gave up at byte 22
package struct ExplanationText {
  let words: Localizer
  let writer: TextWriter
  private var clean: Redactor { words.redactor }

  /// The maximum displayed width of the record's first line.
  private static let width = 160
  /// The number of characters shown before and after the mismatch marker.
  private static let (contextBefore, contextAfter) = (56, 40)

  /// Renders one explanation, followed by an empty line.
  /// - Complexity: O(size of the record)
  package static func render(
    _ explanation: Explanation, _ options: RenderOptions = RenderOptions()
  ) -> String {
    let renderer = ExplanationText(
      words: Localizer(Redactor(explanation, options)),
      writer: TextWriter(options))
    var lines = renderer.locationLines(explanation)
    // Show the meaning first.
    if let first = explanation.interpretations.first { lines += renderer.meaning(first) }
    if let error = explanation.unknownError { lines += renderer.errorLines([error]) }
    lines += renderer.head(explanation)
    if explanation.interpretations.isEmpty { lines += renderer.unknown(explanation) }
    for (number, reading) in explanation.interpretations.enumerated() {
      if number > 0 {
        lines.append("  \(renderer.words(WordingExplanation.also))")
        lines += renderer.meaning(reading)
      }
      lines += renderer.reading(reading, explanation)
    }
    return lines.map { renderer.writer.line($0) + "\n" }.joined() + "\n"
  }

  /// Formats one line of output as a label followed by text; wrapped lines do not repeat the label.
  func row(_ label: WordingExplanation, _ text: RichText) -> RichText {
    let lines = writer.wrapped(text, prefix: "  " + TextColumns.padded(words(label).plainText, 10))
    return RichText(own: lines.joined(separator: "\n"))
  }

  // MARK: the record

  func locationLines(_ made: Explanation) -> [RichText] {
    var lines: [RichText] = []
    if let file = made.file { lines.append(.toned("\(words(file)):\(made.line)", .faint)) }
    let first = clean(made.text).prefix { !$0.isNewline }
    lines.append(.strong("\(String(first).clippedInside(to: ExplanationText.width))"))
    if made.lineCount > 1 {
      let count = words(WordingExplanation.lines(count: made.lineCount))
      lines.append(.toned("  \(count)", .faint))
    }
    return lines
  }

  func head(_ made: Explanation) -> [RichText] {
    var lines: [RichText] = []
    for (label, text) in [
      (WordingExplanation.front, made.removedPrefix), (.behind, made.removedSuffix),
    ]
    where text.contains(where: { $0 > 0x20 }) {
      lines.append(row(label, "\(clean(text).clipped(to: 60))"))
    }
    if made.isRepaired { lines.append(row(.mended, words(WordingExplanation.putBack))) }
    let layout = made.isRequest ? words(WordingExplanation.request) : words(made.layout)
    lines.append(row(.layout, layout))
    if made.timestamp != Record.noTimestamp { lines.append(row(.at, timestamp(made))) }
    if made.level != .none { lines.append(row(.level, "\("\(made.level)".uppercased())")) }
    return lines
  }

  private func timestamp(_ made: Explanation) -> RichText {
    let zone =
      made.zoneMinutes == Record.noZone
      ? "" : " " + RFC3339.offset(minutes: Int(made.zoneMinutes))
    return RichText(own: TimeFormatter.dateAndTime(made.timestamp) + zone)
  }

  // MARK: matched records

  /// The output lines that give the record's meaning and, for an error, its cause and remedy.
  func meaning(_ reading: Explanation.Interpretation) -> [RichText] {
    let pattern = reading.pattern
    return [row(.says, words(pattern.says))]
      + errorLines([reading.fault, reading.reason].compactMap { $0 })
  }

  /// The titles, causes and remedy of an error and its reason.
  private func errorLines(_ all: [Explanation.MatchedError]) -> [RichText] {
    var lines: [RichText] = []
    for match in all { lines.append(row(.fault, words(match.message(match.fault.title, clean)))) }
    for match in all { lines.append(row(.cause, words(match.message(match.fault.cause, clean)))) }
    // The remedy for a specific reason replaces the general one.
    let known = all.last { $0.fault.severity > .info } ?? all.last
    if let known {
      lines.append(row(.remedy, words(known.message(known.fault.remedy, clean, isAdvice: true))))
    }
    for match in all where !match.fault.fixed.isEmpty {
      lines.append(
        row(.remedy, words(WordingExplanation.fixed(version: match.fault.fixed))))
    }
    return lines
  }

  func reading(_ reading: Explanation.Interpretation, _ made: Explanation) -> [RichText] {
    let pattern = reading.pattern
    var lines = [
      row(.log, list(reading.logs.map(\.name))),
      row(.pattern, "\(words(pattern.id))  (\(words(pattern.file)):\(pattern.fileLine))"),
      row(.source, words("\(pattern.sourceClass), \(pattern.versions)")),
    ]
    for field in reading.fields {
      lines.append(row(.field, "\(words(field.name)) = \(clean.value(field))"))
    }
    if let does = reading.does { lines.append(row(.does, "\(words.language.pick(does))")) }
    if reading.isTruncated {
      let what = reading.isFrontMissing ? WordingExplanation.frontMissing : .cutOff
      return lines + [row(.event, words(what))]
    }
    guard let meaning = reading.meaning else {
      return lines + [row(.event, words(WordingExplanation.noEvent))]
    }
    let none = made.isRequest ? WordingExplanation.onlyAsked : .noEvent
    for event in reading.events { lines.append(row(.event, "\(describe(event))")) }
    if reading.events.isEmpty { lines.append(row(.event, words(none))) }
    if reading.isRoutine { lines.append(row(.event, words(WordingExplanation.routine))) }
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

  func unknown(_ made: Explanation) -> [RichText] {
    let tried =
      made.logs.isEmpty ? words(WordingExplanation.everyLog) : list(made.logs.map(\.name))
    var lines = [row(.log, tried), row(.pattern, words(WordingExplanation.none))]
    for near in made.nearest {
      lines.append(row(.nearest, "\(words(near.pattern.id)): \(words(near.pattern.says))"))
      lines += mark(near.byte, in: made)
    }
    return lines
  }

  /// The message with a caret under the byte at which a pattern stopped matching.
  private func mark(_ byte: Int, in made: Explanation) -> [RichText] {
    let message = made.text[Int(made.message.start)..<Int(made.message.end)]
    let cut = min(byte, message.count)
    // Redacted as a whole: the cut must not split a secret's name from its value.
    let whole = clean(message)
    let front = clean(message.prefix(cut))
    let common = zip(whole.unicodeScalars, front.unicodeScalars).prefix { $0 == $1 }.count
    let scalars = Array(whole.unicodeScalars)
    let from = max(0, common - ExplanationText.contextBefore)
    let to = min(scalars.count, common + ExplanationText.contextAfter)
    let head = (from > 0 ? "…" : "") + text(scalars[from..<common])
    let tail = text(scalars[common..<to]) + (to < scalars.count ? "…" : "")
    let said =
      cut == message.count
      ? words(WordingExplanation.cutOff)
      : words(WordingExplanation.gaveUp(byte: byte))
    // Measure the width after escaping.
    let indent = TextColumns.padded("", 12 + TextColumns.width(Escaping.terminal(head)))
    return [
      "            \(head + tail)",
      "\(RichText(own: indent))\(RichText.toned("^", .warning)) \(said)",
    ]
  }

  private func text(_ scalars: ArraySlice<Unicode.Scalar>) -> String {
    String(String.UnicodeScalarView(scalars))
  }
}
