package import Primitives

extension Facts {
  /// What the input covers, which limits the conclusions.
  package struct Scope: Sendable {
    /// A server or, if there is none, an application.
    package struct Writer: Sendable {
      package let name: InputText
      let logs: [String]
      /// The time of its first line.
      package let begin: Int64?
      package let isV1: Bool
    }

    package let writers: [Writer]
    let applications: [InputText]
    package private(set) var span: Interval
    /// The time at which the whole cluster was shut down.
    let shutdown: Int64?
    /// The end of the time range that the user has selected.
    let until: Int64?
    /// True if a live run has dropped what was over before `span`.
    package let isRolling: Bool
    /// True for logs of applications alone that are more than an excerpt.
    let isApplicationHistory: Bool
    /// True for access logs alone, which show requests but not their effects.
    let hasOnlyRequests: Bool
    /// False if the list of findings was truncated.
    package let hasAllFindings: Bool
    /// The problems that the user has acknowledged, whose past consequences are no incident.
    private let knownIDs: Set<String>
    /// Set once a filter has removed something.
    let whole: WholeDiagnosis?

    fileprivate init(_ facts: Facts) {
      writers = facts.nodes.map { node in
        Writer(
          name: node.id, logs: node.logs.map(\.log), begin: node.logs.compactMap(\.span.from).min(),
          isV1: node.version?.value.hasPrefix("1.") == true)
      }
      applications = facts.input.logs == .applications ? facts.nodes.map(\.id) : facts.applications
      span = facts.span
      if let begin = facts.recentSince { span.from = begin }
      shutdown = facts.shutdown
      until = facts.until
      isRolling = facts.isRolling || facts.recentSince != nil
      isApplicationHistory = facts.input == .history(.applications)
      hasOnlyRequests = facts.input.logs == .requests
      hasAllFindings = facts.omittedCounts["findings"] == nil
      knownIDs = Set(facts.known.flatMap(\.matches))
      whole = facts.whole
    }

    /// Whether nodes copy each other's clients, as they do from 2.0 on.
    var keepsDeadCopies: Bool { hasSeveralWriters && !writers.contains(where: \.isV1) }
    var hasSeveralWriters: Bool { writers.count > 1 }

    /// An acknowledged problem is no longer in the facts, but is still the cause of its lags.
    func hasAcknowledged(causeOf delivery: Delivery) -> Bool {
      delivery.cause.map(knownIDs.contains) == true
    }
  }

  /// Computed on each access, so read it once before a loop.
  /// - Complexity: O(logs + acknowledged problems)
  package var scope: Scope { Scope(self) }

  /// The part of `span` for which no log was left unread; a fetched file can begin earlier.
  package var readSpan: Interval {
    Interval(from: [span.from, readFrom].compactMap(\.self).max(), to: span.to)
  }

  package var consequenceIDs: Set<String> { nodeProblems.consequenceIDs }

  /// The index in `findings` of each finding that a node problem caused.
  /// - Complexity: O(findings)
  package var consequenceIndices: [String: Int] {
    let ids = consequenceIDs
    let indices = findings.indices.filter { ids.contains(findings[$0].id) }
    return Dictionary(firstOf: indices.map { (findings[$0].id, $0) })
  }
}

extension Facts {
  /// True if the last release of some node has the behaviour.
  package func hasNode(with fact: VersionFact) -> Bool {
    nodes.contains { $0.serverVersion?.has(fact) == true }
  }
}

extension Facts.Node {
  var serverVersion: ServerVersion? { version.flatMap { ServerVersion($0.value.unredacted) } }
}
