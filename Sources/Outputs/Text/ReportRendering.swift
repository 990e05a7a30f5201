// The full report in each format for people.

extension MarkdownReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ facts: Facts, _ options: RenderOptions = .init()) -> String {
    render(PostMortem(Wording(facts, options)).document(), isCompact: true)
  }
}

/// Renders a report as plain text.
package enum TextReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ facts: Facts, _ options: RenderOptions = .init()) -> String {
    TextWriter(options).text(PostMortem(Wording(facts, options)).document())
  }
}

extension HTMLReport {
  /// Renders the full report.
  /// - Complexity: O(size of the report)
  package static func render(_ facts: Facts, _ options: RenderOptions = .init()) -> String {
    render(PageBuilder(Wording(facts, options)).page(), options)
  }
}
