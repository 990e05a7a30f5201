package import Primitives

package typealias PatternFileError = YamlFileError

/// One pattern file, read and checked as far as that is possible without compiling an expression.
///
///     log: naming-server                    one name, or a list
///     patterns:
///       - id: naming-server.client-connect
///         says: {en: …, zh: …}
///         level: INFO                       optional
///         log: [nacos, remote-digest]       optional, instead of the file's
///         match: '^Client connection …$'    or, for access logs, request: 'PUT /v1/ns/instance/beat'
///         event: client-connect             optional; without it the record is recognised but no rule uses it
///         set: {a: 1}                       optional constants of the event
///         source: {class: …, versions: …}
///         samples: [{line: …, fields: {…}}]
///         refuses: […]                      optional
///         harmless: true                    optional: a warning or an error that means no harm
///         trouble: {severity: …, …}         optional: the cause and remedy of an error (`ErrorDefinition`)
///         override: true                    optional; replaces a pattern of that id from an earlier file
///
/// A pattern with `reason: '^.*…'` instead of `match` is searched for in every line of an error record.
package struct PatternFile: Sendable {
  /// The file's name as given.
  package let name: String
  package let patterns: [PatternDefinition]
  let isBuiltIn: Bool

  /// Parses and validates the text of a pattern file.
  /// - Throws: `YamlFileError` for the first mistake in the file.
  package init(
    name: String, text: String, vocabulary: PatternVocabulary, isBuiltIn: Bool = false
  ) throws(YamlFileError) {
    self.isBuiltIn = isBuiltIn
    self.name = name
    var reader = PatternFileReader(
      file: try YamlFile(name: name, text: text), vocabulary: vocabulary, isBuiltIn: isBuiltIn)
    patterns = try reader.patterns()
  }
}
