import Cluster
import Events
import Primitives

@testable import Detectors
@testable import Diagnosis

// Builders that give hand-made findings, node problems and issues the origin from which they are worded.

extension Facts.Finding {
  /// The finding as its rule reports it.
  func observed(detail: InputText = "") -> Self {
    var finding = self
    finding.origin = .rule(Details(loggedSubject: subject, detail: detail))
    return finding
  }

  /// Makes the finding an error that a pattern has matched, whose texts are the same in both languages.
  mutating func setPattern(
    _ title: String, cause: String = "It broke.", remedy: String = "Mend it.",
    fields: [String: String] = [:]
  ) {
    setPattern(
      .init(title: Bilingual(title), cause: Bilingual(cause), remedy: Bilingual(remedy)),
      fields: fields)
  }

  /// Makes the finding an error that a pattern with these texts has matched.
  mutating func setPattern(
    _ words: ErrorDefinition.ErrorTexts, fields: [String: String] = [:], isRepeated: Bool = false
  ) {
    var definition = ErrorDefinition()
    definition.words = words
    var error = LoggedError(nil, definition, because: nil, fields: fields)
    error.isRepeated = isRepeated
    var details = Details(loggedSubject: subject)
    details.error = error
    origin = .rule(details)
  }

  /// Makes the finding one about these calls, which `found` explains.
  mutating func setCalls(_ calls: Facts.FailedCalls, _ found: FailedCalls? = nil, in facts: Facts) {
    let plain = FailedCalls(
      consumer: .none, count: calls.count, first: Instant(calls.first), last: Instant(calls.last))
    let details = Facts.FailedCalls.Details(
      found ?? plain, hasAddress: calls.instance != nil, clock: NodeClock(facts))
    self.calls = calls
    origin = .failedCalls(details)
    variant = details.steps[0].rawValue
  }
}

extension Facts.NodeProblem {
  /// A problem that the logs show, with the usual cause of its kind.
  init(
    id: String = "", kind: NodeProblem.Kind = .unidentified, nodes: [InputText] = [],
    interval: Facts.Interval = .init(), isOver: Bool = false, verdict: Certainty = .possible,
    isOrderly: Bool = false, isPlanned: Bool = false, findings: [String] = []
  ) {
    let (began, ended) = (interval.from ?? 0, interval.to ?? interval.from ?? 0)
    var problem = NodeProblem(
      kind: kind, nodes: [], began: Instant(began), ended: Instant(ended), isOver: isOver,
      verdict: verdict, isOrderly: isOrderly)
    problem.isPlanned = isPlanned
    self.init(
      id: id, kind: kind, nodes: nodes, interval: interval, isOver: isOver, verdict: verdict,
      origin: .observed(Details(problem: problem, nodes: nodes, durationMs: ended - began)),
      isOrderly: isOrderly, isPlanned: isPlanned, findings: findings)
  }

  /// Changes what the problem is, and so how it is worded.
  mutating func become(_ kind: NodeProblem.Kind, isOrderly: Bool = false) {
    self.kind = kind
    self.isOrderly = isOrderly
    origin =
      Self(
        kind: kind, nodes: nodes, interval: interval, isOver: isOver, verdict: verdict,
        isOrderly: isOrderly
      ).origin
  }
}

extension Facts.UnresolvedIssue {
  /// An issue that the logs show after a request to node1, with the usual step for its situation.
  init(
    _ situation: Situation, kind: UnresolvedIssue.Kind = .stillShown,
    reason: UnresolvedIssue.Reason = .unknown, isCertain: Bool = false,
    subject: Facts.Subject = .init(), nodes: [InputText] = [], since: Int64? = nil,
    operation: String? = nil, cause: String? = nil
  ) {
    let details = Details(
      situation: situation, loggedSubject: subject, node: "node1", sender: "10.0.9.9",
      request: .offline, status: 500, candidates: [], hiddenCount: 0, failedNode: nil,
      namespace: "", newNamespace: "", nodeCount: 3, isStandalone: false)
    self.init(
      kind: kind, reason: reason, isCertain: isCertain, subject: subject, nodes: nodes,
      since: since, operation: operation, cause: cause, observation: .logs(details),
      repair: .own(Remedy(step: situation.step)))
  }

  /// The issue with the request that takes its instance offline.
  var withCommand: Self {
    var issue = self
    issue.request = OfflineRequest(subject, through: ["10.77.0.2:8848"], api: .v1KeepingWeight)
      .map { .change($0) }
    return issue
  }
}

extension Facts {
  var tasks: [Diagnosis.Task] { Diagnosis(self).tasks }
}
