package import Primitives

/// One pattern, as declared in a pattern file.
package struct PatternDefinition: Sendable {
  /// The condition that a record must meet to match the pattern.
  package enum MatchCondition: Equatable, Sendable {
    /// The message matches this regular expression (PCRE2, anchored).
    case expression(String)
    /// The record is an access-log line with this request. `method` is `*` for any; `path` begins at `/v1`, `/v2`, `/v3`, or
    /// at the root, without context path; a last segment `*` stands for any rest.
    case request(method: String, path: String)

    /// Parses a request in pattern-file syntax, such as `PUT /v1/ns/instance/beat`; nil if malformed.
    init?(request: String) {
      let words = request.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
      // Tomcat logs these targets for an invalid request or an unreadable target.
      let isUnread = words.count == 2 && ["-", "null"].contains(words[1])
      guard words.count == 2, !words[0].isEmpty, isUnread || words[1].first == "/" else {
        return nil
      }
      self = .request(method: words[0], path: words[1])
    }
  }

  /// An example line and the fields that the pattern must capture from it.
  package struct Sample: Sendable {
    /// The message (the whole line for an access log).
    package var line: String
    /// The exact set of fields that must be captured, with their text.
    package var fields: [ExpectedField] = []
    var place: YamlPosition
  }

  package struct ExpectedField: Equatable, Sendable {
    package var name: String
    package var text: String
  }

  /// A fixed value that the pattern assigns to a field of its event.
  package struct EventConstant: Equatable, Sendable {
    package var name: String
    package var value: Int64
  }

  /// A line that must not match.
  package struct NegativeSample: Sendable {
    package var line: String
    var place: YamlPosition
  }

  /// The stable id, which is unique in the set and independent of the file.
  package var id = ""
  /// The former ids of this pattern and of patterns that were merged into it.
  package var aliases: [String] = []
  /// The ids of the reasons that must be tried after this one.
  package var before: [String] = []
  /// The position of the `before` list in the file.
  var beforePlace = YamlPosition()
  /// The `priority` of the pattern's file; higher values are tried first.
  var priority: Int64 = 0
  /// Whether the pattern ships with nacoscope rather than coming from a user's file.
  package var isBuiltIn = false
  /// The logs in which the pattern occurs; empty only for a reason pattern, which applies to all logs.
  package var logs: [LogKind] = []
  var meaning = Bilingual("")
  /// Whether the pattern covers the warnings and errors among a group of messages.
  var isErrorGroup = false
  /// The description of a matching line.
  package var says: Bilingual { isErrorGroup ? ErrorWords.errorGroup(says: meaning) : meaning }
  /// The usual log level of the line, for documentation only; empty if not declared.
  package var level = ""
  package var shape = MatchCondition.expression("^")
  /// The raw name of the event that a match produces, or nil if no rule needs the line.
  package var event: String?
  /// Whether a matching line is harmless even when logged as a warning or error.
  ///
  /// Declared explicitly, because a pattern without an event may also be a real error that no rule reads.
  package var isHarmless = false
  /// The severity, cause and remedy declared for a line that reports an error.
  package var declaredError: ErrorDefinition?
  /// The declared or generic error definition for a matching error record.
  ///
  /// Nil if none is declared and the line is harmless or produces an event.
  package var effectiveError: ErrorDefinition? {
    guard canReportError else { return nil }
    return declaredError ?? .unexplained(meaning)
  }
  /// Whether `effectiveError` is non-nil, without the cost of building it.
  ///
  /// Lines with an event are left to its rule, but no rule reports `connection-lost`.
  package var canReportError: Bool {
    declaredError != nil
      || !isHarmless && (event == nil || event == "connection-lost" || event == "copy-failed")
  }
  /// Whether the pattern identifies the cause of an error, and is searched for in every line of an error record and its
  /// stack trace.
  package var isReason = false
  package var constants: [EventConstant] = []
  /// The Java class that logs the line; `versions` lists the releases that do.
  package var sourceClass = ""
  package var versions = ""
  /// The origin of the samples (`log`, `source`, `thread` or `unverified`), or "" if the file gives none.
  package var basis = ""
  /// Example lines that must match; a pattern file must give at least one.
  package var samples: [Sample] = []
  /// Similar lines that must not match.
  package var refuses: [NegativeSample] = []
  /// Whether the pattern deliberately replaces an earlier one with the same id.
  package var overrides = false
  /// The name of the file that declares the pattern.
  package var file = ""
  /// The location of the pattern's `id` in its file.
  var place = YamlPosition()
  /// The location of the pattern's `match`, `request` or `reason` in its file.
  var conditionLocation = YamlPosition()

  /// The 1-based line number of the pattern's `id`.
  package var fileLine: Int { place.line }

  /// Creates an error about this pattern at the given location in its file.
  func failure(_ words: Bilingual, at place: YamlPosition) -> YamlFileError {
    YamlFileError(file: file, line: place.line, column: place.column, subject: id, words: words)
  }
}
