import Cluster
import Detectors
import Events
import Primitives

/// A finding, an operation or an unresolved issue, reduced to what decides its incident.
package struct Trouble {
  /// Something that troubles can have in common.
  enum Key: Hashable {
    case instance(Facts.Subject)
    case service(InputText)
    case application(InputText)
    /// The same thing happens to several subjects.
    case kind(String)
    /// Everything that a fault of any node can bring about.
    case cluster
  }

  /// Relates the trouble to those of the same key that begin by `until`.
  struct Relation {
    var key: Key
    var until: Int64
    /// False if it only joins a trouble that leads.
    var leads = true
  }

  let member: IncidentLinks.Member
  let start: Int64
  /// The last line of a fault of a node; nil for an effect on an instance, which may outlast its cause.
  private(set) var lastLine: Int64?
  /// The channels whose blockage can bring it about; empty if it has nothing to do with the health of the cluster.
  private(set) var needs: [NodeChannel] = []
  private(set) var isSevere = true
  /// The kind of mistake that explains it without any fault of the cluster.
  private(set) var ownCause: String?
  /// False if it is only worth mentioning as part of something else.
  private(set) var standsAlone = true
  /// Its instance, service and application.
  private(set) var subjects: [Relation] = []
  /// The weaker relations, which count only where no cause is known.
  private(set) var circumstances: [Relation] = []

  /// The longest gap between troubles that count as simultaneous, in ms.
  package static let gapMs = OwnDuration.minutes(1)

  var findingIndex: Int? { if case .finding(let index) = member { index } else { nil } }

  /// The troubles in order of start time.
  static func all(in facts: Facts, scope: Facts.Scope) -> [Trouble] {
    let surroundings = Surroundings(scope, consumers: facts.consumers)
    let findings = facts.findings.borrowed
    let operations = facts.operations.borrowed
    // A risk that has hurt an instance is an incident.
    let reporters = Set(facts.wrongListings.compactMap(\.finding))
    var all = findings.indices { finding in
      finding.severity >= .notice && (!finding.isStandingRisk || reporters.contains(finding.id))
    }.map { index in
      findings.withElement(at: index) { Trouble($0, at: index, surroundings) }
    }
    all += operations.indices { $0.isOverdue || $0.hasServerErrorStatus }.map { index in
      operations.withElement(at: index) { Trouble($0, at: index, surroundings) }
    }
    all += facts.unresolvedIssues.enumerated().map { Trouble($1, at: $0, surroundings) }
    return all.sorted(on: \.start, by: <)
  }

  private init(_ finding: Facts.Finding, at index: Int, _ surroundings: Surroundings) {
    member = .finding(index)
    start = finding.latestStart
    let end = max(start, finding.interval.to ?? start)
    isSevere = finding.severity >= .warning || finding.disposition?.isTask == true
    if finding.hasOwnCause || finding.isUnrelatedError { ownCause = finding.rule }
    if !finding.isAboutInstance { lastLine = end }
    let application = finding.nodes.affected.first(where: surroundings.applications.contains)
    if finding.dependsOnCluster, application == nil {
      needs = surroundings.possible(finding.needs.isEmpty ? NodeChannel.immediate : finding.needs)
    }
    // An offline state expires minutes after the finding that led to it.
    let reachMs = finding.needs.contains(.offlineStates) ? Blockage.longestOnsetMs : Self.gapMs
    relate(to: finding.subject, until: end + reachMs, leadsService: finding.isOutage)
    let until = end + Self.gapMs
    if let calls = finding.calls {
      subjects.append(Relation(key: .application(calls.consumer), until: until))
      if let service = calls.service {
        subjects.append(Relation(key: .service(service), until: until))
      }
    } else if let host = finding.subscriber {
      subjects += surroundings.applications(at: host)
        .map { Relation(key: .application($0), until: until) }
    } else if let application, finding.isAboutNacos || !finding.isOngoing {
      subjects.append(Relation(key: .application(application), until: reach(of: end), leads: false))
    }
    if !finding.isAboutCalls {
      circumstances.append(Relation(key: .kind(finding.kind), until: start + Self.gapMs))
    }
    if isSevere || finding.isLoggedError { relateToCluster(until: end, leads: isSevere) }
  }

  private init(_ operation: Facts.Operation, at index: Int, _ surroundings: Surroundings) {
    member = .operation(index)
    start = operation.began ?? 0
    standsAlone = operation.isOverdue
    isSevere = operation.isOverdue
    guard !operation.overdue.contains(where: surroundings.scope.hasAcknowledged) else { return }
    needs = surroundings.possible([.distro, .raft])
    if operation.isOverdue { relateToCluster(until: start, leads: true) }
  }

  private init(_ issue: Facts.UnresolvedIssue, at index: Int, _ surroundings: Surroundings) {
    member = .issue(index)
    start = issue.since ?? 0
    switch issue.reason {
    case .neverArrived, .heldTwice: needs = surroundings.possible([.distro, .raft, .copies])
    case .failed, .unnamed: needs = surroundings.possible([.distro, .raft])
    case .lost, .vanished: needs = surroundings.possible([.clients, .distro])
    default: break
    }
    isSevere = issue.isCertain || issue.isLag
    relate(to: issue.subject, until: start + Self.gapMs, leadsService: issue.kind == .empty)
    relateToCluster(until: start, leads: isSevere)
  }

  private mutating func relate(to subject: Facts.Subject, until: Int64, leadsService: Bool) {
    if subject.ip != nil {
      subjects.append(Relation(key: .instance(subject.instanceOnly), until: until))
    }
    guard let service = subject.service else { return }
    let until = leadsService ? until : min(until, start + Blockage.longestOnsetMs)
    subjects.append(Relation(key: .service(service), until: until, leads: leadsService))
  }

  private mutating func relateToCluster(until end: Int64, leads: Bool) {
    guard !needs.isEmpty else { return }
    circumstances.append(Relation(key: .cluster, until: reach(of: end), leads: leads))
  }

  /// The time until which a weak relation holds: a trouble that lasts long must not chain separate faults.
  private func reach(of end: Int64) -> Int64 {
    min(end, start + Blockage.longestOnsetMs) + Self.gapMs
  }

  /// What all troubles share.
  private struct Surroundings {
    let scope: Facts.Scope
    let applications: Set<InputText>
    private let keepsDeadCopies: Bool
    private let byHost: [InputText?: [InputText]]

    init(_ scope: Facts.Scope, consumers: [Facts.Consumer]) {
      self.scope = scope
      applications = Set(scope.applications)
      keepsDeadCopies = scope.keepsDeadCopies
      let hosts = Dictionary(firstOf: consumers.map { ($0.name, $0.host) }).compactMapValues(\.self)
      let names = (scope.applications + consumers.map(\.name)).distinct
      byHost = Dictionary(grouping: names) { hosts[$0] }
    }

    /// Those of the channels that this cluster has.
    func possible(_ channels: [NodeChannel]) -> [NodeChannel] {
      keepsDeadCopies ? channels : channels.filter { $0 != .copies }
    }

    /// The applications at an IP or, if none is known to be there, those whose host is unknown.
    func applications(at host: InputText) -> [InputText] { byHost[host] ?? byHost[nil] ?? [] }
  }
}
