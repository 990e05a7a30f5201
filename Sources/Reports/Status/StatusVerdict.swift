import Analysis
import Primitives

/// The state that a deploy script expects of an instance.
package struct StatusExpectation: Sendable, Equatable {
  package enum Goal: String, Sendable {
    case offline, online
  }

  package var goal: Goal
  /// An ip:port, or an IP, which stands for all of its instances.
  package var address: String
  /// How long the state must have held, in ms of log time.
  package var settleMs: Int64

  package init(_ goal: Goal, of address: String, settleMs: Int64 = 0) {
    self.goal = goal
    self.address = address
    self.settleMs = settleMs
  }

  fileprivate func names(_ subject: Report.Subject) -> Bool {
    subject.address == address || subject.ip == address
  }

  /// Whether the subject is the expected instance, or could be because its port is not logged.
  fileprivate func mayName(_ subject: Report.Subject) -> Bool {
    var completed = subject
    completed.port = subject.port ?? address.split(separator: ":").last.flatMap { Int($0) }
    return names(completed)
  }

  fileprivate func isContradicted(by state: ClusterStatus.State) -> Bool {
    goal == .offline ? state.isListed == true : state != .online && state != .unknown
  }
}

/// The answer of `status`: whether an expectation holds or, without one, whether nodes and consumers agree.
package struct StatusVerdict: Sendable {
  package enum Outcome: String, Sendable {
    case yes, no, unknown
  }

  /// How long a load balancer may keep an address that the Nacos client has dropped.
  ///
  /// Source: Spring Cloud LoadBalancer, the default of `spring.cloud.loadbalancer.cache.ttl`.
  private static let balancerCacheMs: Int64 = 35_000
  private static let maxNames = 8

  package private(set) var outcome = Outcome.unknown
  private(set) var expectation: StatusExpectation?
  package private(set) var headline = Report.Text()
  /// Sentences about what is missing for an answer.
  private(set) var doubts: [Report.Text] = []
  /// The nodes and consumers that contradict the expectation.
  private(set) var waitingFor: [String] = []
  /// The time since which the expected state has held everywhere.
  private(set) var heldSince: Int64?

  /// The time until which load balancers may still call an instance that nobody lists.
  var callsUntil: Int64? {
    expectation?.goal == .offline ? heldSince.map { $0 + Self.balancerCacheMs } : nil
  }

  /// Judges `report.status`, which `query` selected.
  package init(_ report: Report, _ query: StatusQuery, expecting expectation: StatusExpectation?) {
    self.expectation = expectation
    let status = report.status ?? ClusterStatus()
    if !status.membersWithoutLogs.isEmpty {
      doubts.append(Self.text(.missingMembers, ["names": Self.list(status.membersWithoutLogs)]))
    }
    if let shutdown = report.shutdown {
      let time = NodeTimeFormatter(report).second(shutdown).plainText
      doubts.append(Self.text(.shutDown, ["time": Report.Text(time)]))
    }
    if let expectation {
      judge(expectation, status, report)
    } else {
      judgeAgreement(query, status, report)
    }
  }

  private mutating func judgeAgreement(
    _ query: StatusQuery, _ status: ClusterStatus, _ report: Report
  ) {
    let rows = status.instances
    let disputed = rows.filter(\.hasDisagreement)
    let unknown = status.unknownCount + rows.count { !$0.names { $0 == .unknown }.isEmpty }
    let filters = [query.what, query.service].compactMap(\.self)
    if !disputed.isEmpty {
      let amongNodes = disputed.allSatisfy {
        Set($0.nodes.values.compactMap(\.state.isListed)).count > 1
      }
      conclude(
        .no, amongNodes ? .nodesDisagree : .consumersDisagree,
        ["count": Report.Text("\(disputed.count)")])
    } else if rows.isEmpty, report.hasOnlyResponses, !report.responses.areComparable {
      headline = WordingList.notComparable.text
    } else if rows.isEmpty, !filters.isEmpty {
      conclude(.unknown, .noMatch, ["names": Self.list(filters)])
    } else if rows.isEmpty, status.otherCount + unknown == 0 {
      conclude(report.hasNoRecords ? .unknown : .yes, .noInstances)
    } else if unknown > 0 {
      conclude(.yes, .someUnknown, ["count": Report.Text("\(unknown)")])
    } else {
      let isComplete =
        status.nodes.count > 1 && status.membersWithoutLogs.isEmpty && report.inputProblems.isEmpty
      conclude(.yes, isComplete ? .agree : .noDisagreement)
    }
    if !report.inputProblems.isEmpty { outcome = .unknown }
  }

  private mutating func judge(
    _ expectation: StatusExpectation, _ status: ClusterStatus, _ report: Report
  ) {
    // The query also matches the IP of a node or consumer, and then selects other instances.
    let rows = status.instances.filter { expectation.mayName($0.subject) }.map(
      Self.withoutPresumptions)
    let isOffline = expectation.goal == .offline
    var places = ["address": Report.Text(expectation.address)]
    if !rows.contains(where: { expectation.names($0.subject) || hasLeft($0, report) }) {
      doubts.append(Self.text(rows.isEmpty ? .neverNamed : .portNotLogged, places))
    }
    if status.nodes.isEmpty || report.hasOnlyApplications {
      doubts.append(Self.text(.noServers))
    } else if !status.areMembersKnown {
      doubts.append(Self.text(.membersUnknown))
    }
    if !report.inputProblems.isEmpty { doubts.append(Self.text(.unreadInput)) }
    let unknown = Self.names(in: rows) { $0 == .unknown }
    if !unknown.isEmpty { doubts.append(Self.text(.unknownOn, ["names": Self.list(unknown)])) }

    waitingFor = Self.names(in: rows, where: expectation.isContradicted)
    guard waitingFor.isEmpty else {
      places["names"] = Self.list(waitingFor)
      places["count"] = Report.Text("\(waitingFor.count)")
      return conclude(.no, isOffline ? .stillListed : .notOnline, places)
    }
    let since = Self.latestChange(in: rows)
    let heldMs = since.flatMap { since in status.at.map { max(0, $0 - since) } }
    if doubts.isEmpty, expectation.settleMs > 0, heldMs == nil {
      doubts.append(Self.text(.sinceUnknown))
    }
    guard doubts.isEmpty else {
      return conclude(.unknown, isOffline ? .maybeOffline : .maybeOnline, places)
    }
    heldSince = since
    if let heldMs, heldMs < expectation.settleMs {
      places["held"] = Report.Text(Wording.duration(heldMs))
      places["settle"] = Report.Text(Wording.duration(expectation.settleMs))
      return conclude(.no, .notSettled, places)
    }
    conclude(.yes, isOffline ? .isOffline : .isOnline, places)
  }

  /// True if an offline is expected and the provider on that IP has deregistered, so that its port does not matter.
  ///
  /// An offline of the service that no line names and some node lacks may be that of another port.
  private func hasLeft(_ row: ClusterStatus.Row, _ report: Report) -> Bool {
    expectation?.goal == .offline && row.lastChange?.kind == Operation.Kind.deregister.rawValue
      && !report.unresolvedIssues.contains {
        $0.isLag && $0.subject.ip == nil && $0.subject.serviceOnly == row.subject.serviceOnly
      }
  }

  /// The caution that a script needs beyond that of the table: a state that is only presumed counts as unknown.
  private static func withoutPresumptions(_ row: ClusterStatus.Row) -> ClusterStatus.Row {
    var row = row
    for (name, cell) in row.nodes where cell.isPresumed { row.nodes[name]?.state = .unknown }
    return row
  }

  /// The time at which the last state began; nil if that is not known for a node.
  private static func latestChange(in rows: [ClusterStatus.Row]) -> Int64? {
    let nodes = rows.flatMap { row in row.nodes.values.map { $0.since ?? row.lastChange?.at } }
    // A consumer that never listed the instance has no time.
    let consumers = rows.flatMap { $0.consumers.values.map(\.since) }
    return nodes.contains(nil) ? nil : (nodes + consumers).compactMap(\.self).max()
  }

  private mutating func conclude(
    _ outcome: Outcome, _ message: WordingStatusVerdict, _ places: [String: Report.Text] = [:]
  ) {
    self.outcome = outcome
    headline = Self.text(message, places)
  }

  private static func text(_ message: WordingStatusVerdict, _ places: [String: Report.Text] = [:])
    -> Report.Text
  {
    Wording.fill(message.text, places)
  }

  private static func list(_ names: [String]) -> Report.Text {
    Report.Text(Language.list(names.prefix(maxNames) + (names.count > maxNames ? ["…"] : [])))
  }

  private static func names(
    in rows: [ClusterStatus.Row], where matches: (ClusterStatus.State) -> Bool
  ) -> [String] {
    rows.flatMap { $0.names(where: matches) }.grouped { $0 }.map { $0[0] }
  }
}

extension StatusVerdict: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    mapTexts(change, of: \.headline, \.doubts, \.waitingFor)
    expectation?.address.mapTexts(change)
  }
}

extension ClusterStatus.Row {
  /// The cells of the nodes, then those of the consumers, each sorted by name.
  var cells: [(name: String, cell: ClusterStatus.Cell)] {
    [nodes, consumers].flatMap { $0.sorted { $0.key < $1.key }.map { ($0.key, $0.value) } }
  }

  /// The nodes and consumers whose state matches.
  func names(where matches: (ClusterStatus.State) -> Bool) -> [String] {
    cells.filter { matches($0.cell.state) }.map(\.name)
  }
}
