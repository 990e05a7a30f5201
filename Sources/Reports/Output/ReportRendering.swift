// The full report in each format for people.

extension MarkdownReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ report: Report, _ options: RenderOptions = .init()) -> String {
    render(PostMortem(ReportSections(report, options)).document(), isCompact: true)
  }
}

/// Renders a report as plain text.
package enum TextReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ report: Report, _ options: RenderOptions = .init()) -> String {
    TextWriter(options).text(PostMortem(ReportSections(report, options)).document())
  }
}

extension HTMLReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ report: Report, _ options: RenderOptions = .init()) -> String {
    render(ReportSections(report, options).page(), options)
  }
}
