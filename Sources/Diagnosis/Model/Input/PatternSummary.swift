package import Events

extension Facts {
  /// The lines that one pattern matched.
  package struct PatternSummary: Sendable {
    package let definition: PatternDefinition
    package let count: Int

    package init(_ definition: PatternDefinition, count: Int) {
      self.definition = definition
      self.count = count
    }

    package var pattern: String { definition.id }
  }
}
