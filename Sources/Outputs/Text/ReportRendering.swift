// The full report in each format for people.

extension MarkdownReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ diagnosis: Diagnosis, _ options: RenderOptions = .init()) -> String {
    render(Wording(diagnosis, options).report, isCompact: true)
  }
}

/// Renders a report as plain text.
package enum TextReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ diagnosis: Diagnosis, _ options: RenderOptions = .init()) -> String {
    TextWriter(options).text(Wording(diagnosis, options).report)
  }
}

extension HTMLReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ diagnosis: Diagnosis, _ options: RenderOptions = .init()) -> String {
    render(PageBuilder(Wording(diagnosis, options)).page(), options)
  }
}
