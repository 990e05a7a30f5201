/// The event, field and constant names that a pattern file may use.
///
/// The `Events` layer supplies them, because it defines their meaning.
package struct PatternVocabulary: Sendable {
  /// Raw names allowed after `event:`, without `none`.
  package var events: [String]
  /// Names allowed for groups, and so for the `fields` of samples.
  package var fields: [String]
  /// Whole-number constants allowed under `set:`.
  package var constants: [String]
}
