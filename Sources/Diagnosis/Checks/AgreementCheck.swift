import Cluster
import Detectors
package import Primitives

/// Decides `status` without an expectation: whether nodes and consumers agree.
package struct AgreementCheck {
  /// The most important thing that the check found.
  package enum Conclusion {
    case nodesDisagree(count: Int)
    case consumersDisagree(count: Int)
    case listedWrongly(count: Int)
    case memberProblem(Facts.NodeProblem)
    case malfunction(Facts.Finding)
    case missingAnswers, mayDisagree, notComparable, unreadInput
    case noMatch(filters: [InputText])
    case noInstances
    case someUnknown(count: Int)
    /// The nodes that were read agree, but some input is missing.
    case noDisagreement
    case agree, agreedUntilShutdown
  }

  /// The changes that some nodes have not applied, and that no disputed row shows.
  package let lags: [Facts.UnresolvedIssue]
  /// The ongoing wrong listings that no disputed row shows, by instance.
  package let wrongListings: [[Facts.WrongListing]]
  package private(set) var conclusion = Conclusion.agree
  private let disputed: [ClusterStatus.Row]
  private let disagreementCount: Int
  private let facts: Facts

  package init(_ facts: Facts, _ query: StatusQuery) {
    let status = facts.knownStatus
    let disputed = status.instances.filter(\.hasDisagreement)
    let unacknowledged = facts.withoutKnown
    self.facts = facts
    self.disputed = disputed
    lags = Self.lags(facts, besides: disputed).filter { query.concerns($0.subject, in: status) }
    // The instance at an address that was asked for need not be the one that no line names.
    disagreementCount =
      disputed.count + lags.count { $0.isCertain && query.selects($0.subject, on: status.nodes) }
    // All nodes can be wrong in the same way. A request that failed or was undone has its own task.
    wrongListings =
      unacknowledged.wrongListings.filter { row in
        guard !row.isOver, row.isCertain, row.operations.isEmpty || row.mechanism == .oldConnection,
          query.selects(row.subject, on: status.nodes)
        else { return false }
        return !disputed.contains { $0.subject.isSame(as: row.subject) }
      }.byInstance
    let filters = [query.what, query.service].compactMap(\.self)
    conclusion = fault(in: unacknowledged, filters: filters) ?? agreement(status, filters: filters)
  }

  /// True if nodes or consumers disagree about an instance, which may be one without a row.
  package var hasDisagreement: Bool { disagreementCount > 0 }

  package var outcome: StatusOutcome {
    guard facts.inputProblems.isEmpty else { return .unknown }
    if facts.gaps(limiting: .present).contains(where: \.isSearch) { return .unknown }
    return switch conclusion {
    case .nodesDisagree, .consumersDisagree, .listedWrongly, .memberProblem, .malfunction: .no
    case .missingAnswers, .notComparable, .unreadInput, .noMatch: .unknown
    case .noInstances where !facts.hasLogsOrAnswers: .unknown
    case .noInstances, .mayDisagree, .someUnknown, .noDisagreement, .agree, .agreedUntilShutdown:
      .yes
    }
  }

  private func fault(in unacknowledged: Facts, filters: [InputText]) -> Conclusion? {
    if hasDisagreement {
      let isAmongNodes = disputed.allSatisfy { row in
        row.comparison != nil || Set(row.nodes.values.compactMap(\.state.isListed)).count > 1
      }
      return isAmongNodes
        ? .nodesDisagree(count: disagreementCount) : .consumersDisagree(count: disagreementCount)
    }
    if !wrongListings.isEmpty { return .listedWrongly(count: wrongListings.count) }
    guard filters.isEmpty else { return nil }
    if let problem = unacknowledged.memberProblems.first { return .memberProblem(problem) }
    return unacknowledged.malfunctions.first.map(Conclusion.malfunction)
  }

  /// How far the input shows an agreement, given that it shows no fault.
  private func agreement(_ status: ClusterStatus, filters: [InputText]) -> Conclusion {
    if facts.lacksAnswers { return .missingAnswers }
    if !lags.isEmpty { return .mayDisagree }
    let unknownCount =
      status.unknownCount + status.instances.count { !$0.names { $0 == .unknown }.isEmpty }
    if status.instances.isEmpty {
      let hasNoInstances = status.otherCount + unknownCount == 0
      if facts.input == .responses, !facts.responses.areComparable { return .notComparable }
      if hasNoInstances, !facts.inputProblems.isEmpty { return .unreadInput }
      if !filters.isEmpty { return .noMatch(filters: filters) }
      if hasNoInstances { return .noInstances }
    }
    if unknownCount > 0 { return .someUnknown(count: unknownCount) }
    guard status.nodes.count > 1, status.membersWithoutLogs.isEmpty, facts.inputProblems.isEmpty
    else { return .noDisagreement }
    return facts.shutdown == nil ? .agree : .agreedUntilShutdown
  }

  /// The tasks about a change that some nodes have not applied, and that no disputed row shows.
  ///
  /// An instance that no line names has no row. Answers of the members name every instance, and are newer than the logs.
  private static func lags(_ facts: Facts, besides disputed: [ClusterStatus.Row])
    -> [Facts.UnresolvedIssue]
  {
    guard facts.registry == nil || facts.lacksAnswers else { return [] }
    let hosts = Dictionary(grouping: disputed, by: \.subject.listedService)
      .mapValues { Set($0.map(\.subject.ip)) }
    return facts.unresolvedIssues.filter { issue in
      guard issue.isLag else { return false }
      guard let shown = hosts[issue.subject.listedService] else { return true }
      return issue.subject.ip != nil && !shown.contains(issue.subject.ip)
    }
  }
}

extension StatusQuery {
  /// True if the query asks for the subject, by its address, its service or one of these nodes and consumers.
  func selects(_ subject: Facts.Subject, on writers: [InputText]) -> Bool {
    if let service, !subject.serviceOnly.names.contains(service) { return false }
    guard let what else { return true }
    return subject.mayHave(address: what) || subject.names.contains(what) || writers.contains(what)
  }

  /// True if the query selects the subject, or an instance that it may be.
  fileprivate func concerns(_ subject: Facts.Subject, in status: ClusterStatus) -> Bool {
    if selects(subject, on: status.nodes) { return true }
    guard subject.ip == nil else { return false }
    return status.instances.contains { $0.subject.listedService == subject.listedService }
  }
}

extension Facts {
  package var hasLogsOrAnswers: Bool { input.hasRecords || registry != nil }

  /// True if members were asked, and none or not all of them answered.
  var lacksAnswers: Bool {
    guard let registry else { return false }
    return registry.members.isEmpty || !registry.silentNodes.isEmpty
  }

  package var areMembersWell: Bool {
    members.allSatisfy(\.isWell) && nodeProblems.allSatisfy { $0.isOver || $0.kind == .logHole }
  }
}
