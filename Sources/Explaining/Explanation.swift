package import Detectors
package import Events
package import Primitives

/// The result of explaining one record: the matching patterns and their meaning, or the closest patterns if none
/// matches.
package struct Explanation: Sendable {
  /// The name and value of a captured group or a request part.
  package struct Field: Sendable, Equatable {
    package var name: String
    package var value: [UInt8]
  }

  package struct Interpretation: Sendable {
    /// The logs in which the record matches this pattern.
    package var logs: [LogKind]
    package var pattern: PatternDefinition
    /// The error that the record reports; `reason` holds the underlying cause if one of its lines names it.
    package var fault: MatchedError?
    package var reason: MatchedError?
    /// The captured fields, in the order of the pattern's groups or the request's parts.
    package var fields: [Field] = []
    /// The events that the record produces; empty if no rule needs it.
    package var events: [ResolvedEvent] = []
    /// Whether the record is routine traffic, which is counted and stored for the rules but not added to the merged
    /// timeline.
    package var isRoutine = false
    /// The conclusions that the record's events or request allow; nil if it has neither.
    package var meaning: EventMeaning?
    /// Whether the record is a truncated match (usually missing its end), and so has no fields or events.
    package var isTruncated = false
    /// Whether the truncated record lacks its beginning rather than its end.
    package var isFrontMissing = false
    /// A description of how a node handles the request; nil for other records, or if the pattern's description is
    /// enough.
    package var does: Bilingual?
  }

  /// An error definition with the captured fields that fill its placeholders.
  package struct MatchedError: Sendable {
    package var fault: ErrorDefinition
    package var fields: [Field]
  }

  package struct NearMatch: Sendable {
    package var pattern: PatternDefinition
    /// The byte offset in the message at which the pattern stopped matching.
    package var byte: Int
  }

  /// The name of the file that contains the record, if any; `line` is its 1-based line number in the input.
  package var file: String?
  package var line: Int
  package var lineCount = 1
  /// The record's text after cleanup, with newlines between its lines.
  package var text: [UInt8]
  package var message: ByteRange
  /// The text removed before the pasted record; `removedSuffix` is the text removed after it.
  package var removedPrefix: [UInt8] = []
  package var removedSuffix: [UInt8] = []
  /// Whether the pasted text had to be repaired (see `PastedLine.isNormalized`).
  package var isRepaired = false
  package var layout = LogLineLayout.plain
  /// Whether the text is a bare request rather than an access log line, so it does not show what the server did.
  package var isRequest = false
  package var level = Record.Level.none
  /// The record's timestamp (see `Record.timestamp`).
  package var timestamp = Record.noTimestamp
  /// The record's UTC offset in minutes (see `Record.zoneMinutes`).
  package var zoneMinutes = Record.noZone
  /// The logs whose patterns were tried; empty means all logs.
  package var logs: [LogKind] = []
  /// The interpretations of the record, best first; empty if no pattern matches.
  package var interpretations: [Interpretation] = []
  /// The most similar patterns, best first; filled only if no pattern matches.
  package var nearest: [NearMatch] = []
  /// The description of an error that no pattern matches, with the failing method and a first step.
  package var unknownError: MatchedError?

  package var isKnown: Bool { !interpretations.isEmpty }
}

/// Describes what an event kind proves, what it does not prove, and which rules use it.
///
/// The texts are in texts/events.yml, based on the comments of `EventKind` and on docs/contributing/nacos.md.
package struct EventMeaning: Sendable {
  /// The facts that such a log line establishes.
  package var proves: Bilingual
  /// Common conclusions that such a log line does not justify.
  package var doesNot: Bilingual
  /// The rules that use the event, with instance rules first.
  package private(set) var rules: [Rule] = []

  init(_ proves: Bilingual, not doesNot: Bilingual) {
    self.proves = proves
    self.doesNot = doesNot
  }

  /// Returns a copy that lists the rules that use events of `kind`.
  func of(_ kind: EventKind) -> EventMeaning {
    var made = self
    made.rules = Rule.allCases.filter { $0.descriptor.events.contains(kind) }
      .sorted {
        ($0.descriptor.topic.rawValue, $0.rawValue) < ($1.descriptor.topic.rawValue, $1.rawValue)
      }
    return made
  }

  /// Looks up the meaning of an event kind; nil for kinds that the extractor synthesizes.
  package init?(_ kind: EventKind) {
    guard let found = EventMeaning.words(of: kind) else { return nil }
    self = found.of(kind)
  }
}

/// Describes how Nacos handles a request, and what a bare or failed request proves.
enum RequestMeaning {
  /// Describes how a node handles a request in the given API version (0 for an unversioned path).
  ///
  /// Returns nil if the pattern's description is enough.
  static func does(_ kind: EventKind, version: UInt8) -> Bilingual? {
    switch kind {
    case .register where version == 1: RequestWords.registerV1
    case .register: RequestWords.register
    case .deregister where version == 1: RequestWords.deregisterV1
    case .deregister: RequestWords.deregister
    case .update where version == 1: RequestWords.updateV1
    case .update: RequestWords.update
    case .beat where version == 3: RequestWords.beatV3
    case .beat: RequestWords.beat
    case .listRead: RequestWords.listRead
    case .catalogRead: RequestWords.catalogRead
    case .peerRequest: RequestWords.peerRequest
    case .switchChanged: RequestWords.switchChanged
    default: nil
    }
  }

  /// Returns the meaning of an access log line with an error status.
  static func failed(_ status: UInt16) -> EventMeaning {
    switch status {
    case 401, 403: EventMeaning(RequestWords.denied(status: status), not: RequestWords.deniedNot)
    case 400..<500:
      EventMeaning(RequestWords.rejected(status: status), not: RequestWords.rejectedNot)
    default: EventMeaning(RequestWords.failed(status: status), not: RequestWords.failedNot)
    }
  }

  /// Returns the meaning of a bare request; `isAnswered` means that a status follows it.
  static func meaning(of kind: EventKind, isAnswered: Bool) -> EventMeaning {
    guard isAnswered else {
      return EventMeaning(RequestWords.asked, not: RequestWords.askedNot).of(kind)
    }
    return EventMeaning(RequestWords.answered, not: RequestWords.answeredNot).of(kind)
  }
}
