import Alerts
import Outputs
import Primitives

/// Renders the changes of findings as JSON lines and alerts.
struct ChangeRenderer {
  let options: RenderOptions
  /// A report that contains only the nodes, from which `follow` takes the time zone for printing times.
  var zones = Facts()
  /// The summaries of the report whose changes `follow` is printing.
  var summaries: AlertSummaries?

  /// Sets the report whose changes follow; nil releases it.
  mutating func setReport(_ diagnosis: Diagnosis?) {
    if let diagnosis { zones.nodes = diagnosis.facts.nodes }
    summaries = diagnosis.map { AlertSummaries($0, options) }
  }

  /// One change of a finding as a JSON line.
  func line(_ message: FindingFeed.Message) -> String {
    let finding = message.finding
    return FindingChangeJSON.line(
      finding, finding.texts, message.change, message.evidence,
      summary: summaries?.summary(for: finding.id), options)
  }

  /// Converts a change of a finding to an alert.
  func alert(
    _ finding: Facts.Finding, _ texts: ProblemTexts, _ change: FindingChange,
    _ evidence: [Facts.Evidence],
    withLine: Bool
  ) -> AlertChange {
    let summary = summaries?.summary(for: finding.id)
    let line =
      withLine
      ? FindingChangeJSON.line(finding, texts, change, evidence, summary: summary, options) : ""
    var alert = AlertChange(finding, texts, change, line: Array(line.utf8), Redactor(options))
    alert.time = alert.at.map { TimeFormatter.second($0, of: zones) }
    alert.summary = summary
    return alert
  }
}
