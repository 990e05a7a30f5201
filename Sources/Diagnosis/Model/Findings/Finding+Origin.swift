package import Cluster
package import Detectors
package import Events
package import Primitives

extension Facts.Finding {
  /// Where a finding comes from, with the facts that only its description needs.
  package indirect enum Origin: Sendable {
    case none
    /// A rule about the logs, or about the answers of the members.
    case rule(Details)
    case failedCalls(Facts.FailedCalls.Details)
    case nodeProblem(Facts.NodeProblem)
    case issue(Facts.UnresolvedIssue)
    case stored(StoredText)
  }

  /// What a rule has observed besides the subject, the nodes and the measurements.
  package struct Details: Sendable {
    /// The subject as the server logs name it, without a port that another source has added.
    package internal(set) var loggedSubject = Facts.Subject()
    package internal(set) var detail: InputText = ""
    package internal(set) var key: InputText = ""
    /// The kind of the request with which the finding begins.
    package internal(set) var request: Operation.Kind?
    var releases: [Release] = []
    /// The members that disagree with the affected ones.
    var others: [InputText] = []
    /// The version and platform for which to advise.
    package internal(set) var scope = AdviceScope()
    @Boxed package internal(set) var error: LoggedError?
    @Boxed package internal(set) var risk: MemberRisk?
    package internal(set) var extraCopy: ExtraCopy?
  }

  /// A version of Nacos, and the nodes that run it.
  package struct Release: Sendable, Hashable {
    package let version: String
    package let nodes: [InputText]
  }

  /// How an instance that only a minority of the members lists will go away.
  package enum ExtraCopy: Sendable {
    /// A member has just restarted, so it is probably the copy of a dead connection.
    case expires
    /// It has outlasted any dead connection.
    case needsRestart
  }

  /// The value for a placeholder in the texts of a rule or pattern.
  package enum Value: Hashable {
    case name(InputText)
    case names([InputText])
    case subject(Facts.Subject)
    case number(Int64)
    case duration(ms: Int64)
    /// A measurement that the logs do not show.
    case unknown
    case removal(Operation.Kind?)
    case releases([Release])
    case bugs(issues: [Int])
  }

  /// Nil unless the finding, or the problem or issue that it stands for, comes from a stored report.
  package var storedText: StoredText? {
    switch origin {
    case .stored(let text): text
    case .nodeProblem(let problem): if case .stored(let text) = problem.origin { text } else { nil }
    case .issue(let issue): if case .stored(let text) = issue.observation { text } else { nil }
    case .none, .rule, .failedCalls: nil
    }
  }

  /// The kind of request that the finding reports as failed.
  package var failedRequest: Operation.Kind? {
    guard matches(.operationFailed), case .rule(let details) = origin else { return nil }
    return details.request
  }

  /// The value for a placeholder; nil if the finding has none, as for braces in a quoted command.
  package func value(of name: String, _ details: Details) -> Value? {
    let own =
      if let placeholder = RulePlaceholder(rawValue: name) {
        value(of: placeholder, details)
      } else {
        Measure(rawValue: name).flatMap { value(of: $0, details) }
      }
    return own ?? details.error?.placeholders[name].map { .name(InputText($0)) }
  }

  private func value(of measure: Measure, _ details: Details) -> Value? {
    switch (measure, measured[measure]) {
    case (_, let amount?): measure.isDuration ? .duration(ms: amount) : .number(amount)
    case (.backAfterMs, nil), (.lastBeatBeforeMs, nil): .unknown
    case (.count, nil): details.risk.map { .number(Int64($0.bugs.count)) }
    default: nil
    }
  }

  private func value(of placeholder: RulePlaceholder, _ details: Details) -> Value? {
    let offset = measured[.offMs]
    return switch placeholder {
    case .subject: .subject(details.loggedSubject)
    case .node: firstKnown(nodes.operated, nodes.executed)
    case .affected: firstKnown()
    case .executed: firstKnown(nodes.executed, nodes.operated)
    case .from: firstKnown(nodes.from, nodes.operated, nodes.executed)
    case .to: firstKnown(nodes.to)
    case .others: restsOnAnswers ? .names(details.others) : nil
    case .member: .name(nodes.to ?? details.key)
    case .ended: .number(healed == true ? 1 : 0)
    case .peer: peer(at: details.detail)
    case .detail: .name(details.detail.isEmpty ? "–" : details.detail)
    case .key where details.error != nil: nil
    case .key: details.risk.map { .bugs(issues: $0.bugs.map(\.issue)) } ?? .name(details.key)
    case .fixed: details.risk?.fixedRelease.map { .name(InputText($0.text)) }
    case .removal: .removal(details.request)
    case .releases: .releases(details.releases)
    case .ahead: offset.map { .duration(ms: $0) }
    case .apart: offset.map { .duration(ms: abs($0)) }
    case .low: (measured[.lowMs] ?? offset).map(Value.number)
    case .high: (measured[.highMs] ?? offset).map(Value.number)
    }
  }

  /// The first of these nodes that is known, or else the affected ones.
  private func firstKnown(_ candidates: InputText?...) -> Value {
    guard let node = candidates.compactMap(\.self).first else { return .names(nodes.affected) }
    return .names([node])
  }

  private func peer(at address: InputText) -> Value {
    if address.isEmpty { return firstKnown(nodes.to) }
    guard let node = nodes.to, node != address else { return .name(address) }
    return .name("\(node) (\(address))")
  }
}

/// Refers to the texts of an item in a stored report, which has no facts from which to word it again.
package struct StoredText: Sendable {
  package let index: Int
  /// A number for each step of its advice, which equal steps share.
  let steps: [Int]

  package init(index: Int, steps: [Int]) {
    self.index = index
    self.steps = steps
  }
}

extension Facts.Subject {
  /// The subject as `address (service)`, or as much of that as is known.
  ///
  /// Operation ids hash this text, so changing its form changes ids that users have stored.
  package func label(address: InputText?) -> InputText? {
    guard let service else { return address ?? client }
    return address.map { "\($0) (\(service))" } ?? service
  }
}
