package import Primitives

/// The definition of a known error: its reporting threshold, cause and remedy.
///
/// Read from the `trouble` key of a pattern (see docs/contributing/patterns.md).
package struct ErrorDefinition: Equatable, Sendable {
  package enum Severity: Int, CaseIterable, Comparable, Sendable {
    /// Only explains another error, and is never reported by itself.
    case info
    case notice, warning, critical
    package static func < (a: Severity, b: Severity) -> Bool { a.rawValue < b.rawValue }
  }

  /// A condition that makes an error harmless or resolved, checked against the logs before the error is reported.
  package enum SuppressionCondition: String, CaseIterable, Sendable {
    /// This node was starting up or shutting down.
    case starting
    /// The error is a consequence of a node that was down, paused or cut off, or of a broken link.
    case disturbed
    /// The error is resolved once the application has reconnected to a Nacos server.
    case reconnected
    /// The error is resolved once the application receives instances of the named service, or the node receives its
    /// full snapshot.
    case filled
    /// The error is resolved once the application registers the named service successfully.
    case registered
    /// The error is resolved once the node stores the named configuration.
    case stored
    /// The error is resolved only when an instance of the named service registers, not when it merely stops being
    /// logged.
    case offered
    /// The error is resolved once the node executes an offline, an online or another update of an instance.
    case updated
    /// The error was logged by an application outside its Nacos client, so advice about servers does not apply.
    case application
    /// Any program can log this error, and there is no evidence that Nacos did.
    case unattributed
    /// The text looks like a generically worded Nacos reply, but another program threw or logged it.
    case thrown
    /// The error is about one of the records that Nacos keeps for itself among the configurations.
    case `internal`
  }

  /// What a process lacks when it logs an error.
  package enum Resource: String, CaseIterable, Sendable {
    case memory, files, disk, lookup, database
    /// The process noticed that it had not run for a while.
    case stall
  }

  package struct ErrorTexts: Equatable, Sendable {
    package var title: Bilingual
    package var cause: Bilingual
    package var remedy: Bilingual
    /// Replaces `remedy` when the logs show a cluster.
    var clusterRemedy: Bilingual?
    var lastResort: LastResortRemedy?

    package init(
      title: Bilingual = Bilingual(""), cause: Bilingual = Bilingual(""),
      remedy: Bilingual = Bilingual("")
    ) {
      (self.title, self.cause, self.remedy) = (title, cause, remedy)
    }
  }

  /// The Nacos versions that log an error although nothing is wrong, and the texts of the notice shown for them.
  package struct SpuriousVersions: Equatable, Sendable {
    var versions: [String]
    var words: ErrorTexts
  }

  package var severity = Severity.notice
  package var words = ErrorTexts()
  package var title: Bilingual { words.title }
  package var cause: Bilingual { AdviceScope().explanation(words.cause) }
  /// The advice for a line of which neither the writer nor the version is known.
  package var remedy: Bilingual {
    AdvicePlaceholder.fill(AdviceAddress().fill(AdviceScope().advice(remedy(inCluster: false))))
  }
  /// The minimum number of occurrences before the error is reported.
  package var count = 1
  /// The minimum time in seconds from first to last occurrence before the error is reported.
  package var seconds = 0
  /// The name of the captured field that identifies the error's subject; empty if the subject is the node itself.
  package var about = ""
  package var suppressionConditions: [SuppressionCondition] = []
  /// Whether only a restart resolves the error; other errors count as resolved when they are no longer logged.
  package var needsRestart = false
  /// Whether the error merely wraps an underlying cause, and is omitted when that cause is reported.
  package var isWrapper = false
  /// Whether the error is about Nacos or an instance, rather than an application's own work.
  package var isAboutNacos = false
  /// Whether the error is about reaching the address in its `peer` field.
  package var isAboutPeer = false
  /// Whether its `name` field is a host, which `--mask addresses` must hide.
  package var namesHost = false
  /// Whether the error ends a graceful shutdown early, so that the shutdown does not excuse it.
  package var harmsShutdown = false
  /// Whether the error is about a caller's request, which anybody can send to a server.
  package var isAboutRequest = false
  package var resource: Resource?
  /// A name shared by patterns for the same error, whose lines form one finding; empty if there is none.
  package var group = ""
  /// Whether the texts were replaced by those of a notice.
  package private(set) var isDowngraded = false
  /// The ids of the patterns whose errors cause this one and are reported instead of it.
  package var follows: [String] = []
  /// Ids of the patterns (with the event `reached`) whose lines resolve this error.
  package var until: [String] = []
  package var mistaken: SpuriousVersions?
  /// The first version that no longer logs the error spuriously; empty if unknown or not applicable.
  package var fixed = ""
  /// URL of a public issue; "" without one.
  package var reference = ""

  package init() {}

  /// Returns a generic definition for an error line whose pattern has a description but no `trouble` key.
  ///
  /// The placeholder `{text}` stands for the record's message.
  package static func unexplained(_ says: Bilingual) -> ErrorDefinition {
    logged(because: ErrorWords.unexplained(says: says))
  }

  /// The generic definition for an error that matches no pattern.
  package static let unknown = logged(because: ErrorWords.unknown)

  private static func logged(because cause: Bilingual) -> ErrorDefinition {
    var fault = ErrorDefinition()
    fault.words = ErrorTexts(
      title: ErrorWords.title(node: "{node}", text: "{text}"),
      cause: cause, remedy: ErrorHeuristics.Family.other.words)
    fault.suppressionConditions = [.starting, .disturbed]
    return fault
  }

  /// Returns the safe remedy followed by the last resort; `inCluster` omits advice that is only for a standalone server.
  ///
  /// It is still an `AdviceTemplate`.
  package func remedy(inCluster: Bool, isStandalone: Bool = false) -> Bilingual {
    let steps = (inCluster ? words.clusterRemedy : nil) ?? words.remedy
    guard var last = words.lastResort, !(inCluster && last.risk == .raftStandalone) else {
      return steps
    }
    // A standalone server has one way to repair raft, whatever a cluster would do.
    if isStandalone, [.raftNode, .raftAll, .raftPeers].contains(last.risk) {
      last.risk = .raftStandalone
    }
    return Bilingual(sentences: [steps, last.words])
  }

  /// Returns this definition, downgraded to a notice if `version` logs the error spuriously.
  ///
  /// Pass an empty string if the version is unknown.
  package func adjusted(forVersion version: String) -> ErrorDefinition {
    let version = version.hasPrefix("v") ? String(version.dropFirst()) : version
    guard let mistaken,
      mistaken.versions.contains(where: { version == $0 || version.hasPrefix($0 + "-") })
    else { return self }
    return downgraded(to: mistaken.words)
  }

  /// This definition as the versions see it that log the error spuriously; nil if there are none.
  package var asMistaken: ErrorDefinition? { mistaken.map { downgraded(to: $0.words) } }

  /// Returns this definition as a notice with other texts.
  package func downgraded(to words: ErrorTexts) -> ErrorDefinition {
    var made = self
    (made.severity, made.words) = (.notice, words)
    (made.isDowngraded, made.isAboutPeer) = (true, false)
    return made
  }

  /// Returns this definition with `id` as its group, unless it has one.
  package func inGroup(orElse id: String) -> ErrorDefinition {
    var made = self
    if group.isEmpty { made.group = id }
    return made
  }

  /// Whether any text contains the placeholder `name`; fast enough to call for each record.
  package func hasPlaceholder(_ name: String) -> Bool {
    let place = [Array("\(name)}".utf8)]
    func isIn(_ text: String) -> Bool { AdviceTemplate.hasBrace(in: text, followedBy: place) }
    // Most placeholders are in the title, which can be searched without copying the other texts.
    return words.title.contains(where: isIn)
      || (words.texts.dropFirst() + (mistaken?.words.texts ?? [])).contains {
        $0.contains(where: isIn)
      }
  }
}

extension ErrorDefinition.ErrorTexts {
  fileprivate var texts: [Bilingual] {
    [title, cause, remedy, clusterRemedy ?? Bilingual(""), lastResort?.text ?? Bilingual("")]
  }

  fileprivate mutating func code(through text: inout PatternTableCoder) {
    text.code(optional: &clusterRemedy, of: Bilingual("")) { $1.code(through: &$0) }
    text.code(optional: &lastResort, of: LastResortRemedy(risk: .data, text: Bilingual(""))) {
      $1.code(through: &$0)
    }
    title.code(through: &text)
    cause.code(through: &text)
    remedy.code(through: &text)
  }
}

extension Bilingual {
  mutating func code(through text: inout PatternTableCoder) {
    text.code(&en)
    text.code(&zh)
  }
}

extension ErrorDefinition {
  /// Encodes or decodes the definition: first its numbers, then one line per text.
  mutating func code(through text: inout PatternTableCoder) {
    text.code(&severity)
    text.code(&count)
    text.code(&seconds)
    text.code(&needsRestart)
    var flags = (isWrapper ? 1 : 0) | (isAboutNacos ? 2 : 0)
    flags |= (harmsShutdown ? 16 : 0) | (namesHost ? 32 : 0) | (isAboutRequest ? 64 : 0)
    flags |= (isAboutPeer ? 4 : 0) | (group.isEmpty ? 0 : 8)
    let resources = [nil] + Resource.allCases.map(Optional.some)
    flags |= (resources.firstIndex(of: resource) ?? 0) << 7
    text.code(&flags)
    resource = resources.dropFirst(max(0, flags >> 7)).first ?? nil
    (isWrapper, isAboutNacos, isAboutPeer) = (flags & 1 != 0, flags & 2 != 0, flags & 4 != 0)
    (harmsShutdown, namesHost, isAboutRequest) = (flags & 16 != 0, flags & 32 != 0, flags & 64 != 0)
    text.code(&suppressionConditions, of: .starting) { text, excuse in
      let all = SuppressionCondition.allCases
      var place = all.firstIndex(of: excuse) ?? 0
      text.code(&place)
      excuse = all.indices.contains(place) ? all[place] : .starting
    }
    words.code(through: &text)
    text.code(&about)
    if flags & 8 != 0 { text.code(&group) }
    text.code(words: &follows)
    text.code(words: &until)
    text.code(&fixed)
    text.code(&reference)
    var versions = mistaken?.versions ?? []
    text.code(words: &versions)
    guard !versions.isEmpty else { return }
    var mistake = mistaken ?? SpuriousVersions(versions: versions, words: ErrorTexts())
    mistake.words.code(through: &text)
    mistaken = mistake
  }
}
