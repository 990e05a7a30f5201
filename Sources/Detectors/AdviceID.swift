import Primitives

/// Identifies a step of advice in the catalogue of rules and patterns, without giving away its words.
///
/// Variants and patterns that share a step have the same id.
package struct AdviceID: Sendable, Hashable {
  private let template: Bilingual

  /// The id of the first step; nil if there is no advice.
  package init?(firstStepOf words: RuleWords) {
    guard let first = words.advice.first else { return nil }
    template = first
  }

  /// The names of the values that the step needs.
  package var placeholders: [String] { template.placeholders }
}
