import Primitives

// The list of incidents in the short answer.
extension ShortAnswerText {
  /// The heading, a line for each incident, and how to get the rest; empty without incidents.
  static func incidentList(_ rows: [IncidentLine], _ wording: Wording, _ writer: TextWriter)
    -> [String]
  {
    guard !rows.isEmpty else { return [] }
    let words = wording.words
    func column(_ cells: [RichText]) -> [String] {
      let texts = cells.map { writer.line($0) }
      let width = texts.map { TextColumns.width($0) }.max() ?? 0
      return texts.map { TextColumns.padded($0, width + 2) }
    }
    let tones: [Severity: SemanticColor] = [.critical: .trouble, .warning: .warning]
    let numbers = column(rows.map { $0.incident.number.map { "\($0)" } ?? "–" })
    let times = column(rows.map { .toned($0.time, .faint) })
    let severities = column(rows.map { .toned(words($0.severity), tones[$0.severity]) })
    var lines = [writer.line(.strong(words(WordingAnswer.incidents)))]
    for (index, row) in rows.enumerated() {
      let prefix = "  " + numbers[index] + times[index] + severities[index]
      lines += writer.wrapped(row.text, prefix: prefix, indent: writer.width >= narrow ? nil : 4)
      if !row.detail.isEmpty { lines += writer.wrapped(row.detail, prefix: "    ") }
    }
    let omitted = wording.incidents.count - rows.count
    guard omitted == 0, !wording.options.showsAll else {
      return lines + omissionNote(omitted, wording, writer)
    }
    let hint = words(
      WordingAnswer.incidentDetails(
        one: RichText.code((wording.options.all == nil ? "analyze " : "") + "--incident N"),
        option: allOption(wording)))
    return lines + writer.wrapped(hint, prefix: "  ")
  }
}
