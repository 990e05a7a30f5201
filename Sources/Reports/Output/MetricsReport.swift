/// Renders a report as metrics for node_exporter's textfile collector: findings, read progress and late records.
///
/// Source: prometheus.io/docs/instrumenting/exposition_formats, "Text-based format"; the collector takes no timestamps.
package enum MetricsReport {
  /// Renders the complete metrics file.
  /// - Complexity: O(findings, logs)
  package static func render(_ report: Report, _ options: RenderOptions = .init()) -> String {
    let whole = Redacted(report, options).value
    let report = whole.withoutKnown
    var text = "# \(JSONReport.schema)\n"
    func metric(_ name: String, _ help: String, _ rows: [(labels: [(String, String)], Int64)]) {
      text += "# HELP nacoscope_\(name) \(help)\n# TYPE nacoscope_\(name) gauge\n"
      for (labels, value) in rows {
        // Clusters on one machine write separate files, which must not contain the same series.
        let inside = (labels + (report.cluster.map { [("cluster", $0)] } ?? [])).map {
          "\($0.0)=\"\(escaped($0.1))\""
        }.joined(separator: ",")
        text += "nacoscope_\(name)\(inside.isEmpty ? "" : "{\(inside)}") \(value)\n"
      }
    }
    metric(
      "findings", "Findings in the report, by rule, severity, nodes and whether they are over.",
      findings(report))
    metric(
      "known", "Findings and disturbances that somebody knows; they are in no other number.",
      [([], Int64(whole.known.reduce(0) { $0 + $1.matches.count }))])
    metric("open", "What is left to do.", [([], Int64(report.unresolvedIssues.count))])
    let logs = report.nodes.flatMap { node in
      node.logs.map { (labels: [("node", node.id), ("log", $0.log)], log: $0) }
    }
    metric("log_records", "Records read.", logs.map { ($0.labels, $0.log.records) })
    metric(
      "log_newest_seconds", "Newest stamp read, since the epoch.",
      logs.compactMap { row in row.log.span.to.map { (row.labels, $0 / 1_000) } })
    metric(
      "late_records", "Records that came later than findings wait for.",
      report.late.map { ([("node", $0.node), ("file", $0.file)], Int64($0.count)) })
    metric(
      "late_milliseconds", "How far behind the worst of them came.",
      report.late.map { ([("node", $0.node), ("file", $0.file)], $0.latestMs) })
    metric("troubles", "Inputs that could not be read.", [([], Int64(report.inputProblems.count))])
    return text
  }

  private static func findings(_ report: Report) -> [(labels: [(String, String)], Int64)] {
    var counts: [[String]: Int64] = [:]
    for finding in report.findings {
      let nodes = finding.nodes.affected.joined(separator: ",")
      let healed = finding.healed.map { $0 ? "true" : "false" } ?? ""
      counts[[finding.rule, finding.severity.rawValue, nodes, healed], default: 0] += 1
    }
    return counts.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { key, count in
      (Array(zip(["rule", "severity", "nodes", "healed"], key)), count)
    }
  }

  /// Escapes quotes, backslashes and control characters in a label value.
  private static func escaped(_ text: String) -> String {
    // Compare scalars: the collector still sees a quote if a combining accent follows it.
    Escaping.visible(text).unicodeScalars
      .reduce(into: "") { $0 += $1 == "\\" || $1 == "\"" ? "\\\($1)" : "\($1)" }
  }
}
