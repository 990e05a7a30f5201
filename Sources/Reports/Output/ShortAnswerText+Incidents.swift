import Detectors
import Primitives

// The list of incidents in the short answer.
extension ShortAnswerText {
  /// The heading and a line for each of the main incidents, in time order.
  ///
  /// With `--all` every incident is listed, and has its summary unless that opens the answer.
  static func incidentList(_ sections: ReportSections, hasLead: Bool, _ writer: TextWriter)
    -> [String]
  {
    let (words, showsAll) = (sections.words, sections.options.showsAll)
    let incidents = Array(sections.incidents.prefix(showsAll ? .max : maxEntries))
      .sorted(on: { $0.interval.from ?? .max }, by: <)
    let rows = incidents.map { IncidentLine($0, sections) }
    func column(_ cells: [RichText]) -> [String] {
      let texts = cells.map { writer.line($0) }
      let width = texts.map { TextColumns.width($0) }.max() ?? 0
      return texts.map { TextColumns.padded($0, width + 2) }
    }
    let tones: [Report.Severity: SemanticColor] = [.critical: .trouble, .warning: .warning]
    let times = column(rows.map { .toned($0.time, .faint) })
    let severities = column(rows.map { .toned(words($0.severity), tones[$0.severity]) })
    var lines = [writer.line(.strong(words(WordingAnswer.incidents)))]
    for (index, incident) in incidents.enumerated() {
      let prefix = "  " + times[index] + severities[index]
      lines += writer.wrapped(
        rows[index].text, prefix: prefix, indent: writer.width >= narrow ? nil : 4)
      if showsAll, !hasLead || incident.identity != sections.incidents.first?.identity {
        let summary = IncidentSummary(incident, sections)
        lines += writer.wrapped(incident.isOver ? summary.text : summary.account, prefix: "    ")
      }
    }
    return lines + omissionNote(sections.incidents.count - incidents.count, sections, writer)
  }
}
