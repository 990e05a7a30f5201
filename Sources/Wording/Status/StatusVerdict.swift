import Primitives

/// The answer of `status`: whether an expectation holds or, without one, whether nodes and consumers agree.
package struct StatusVerdict: Sendable {
  package enum Outcome: String, Sendable {
    case yes, no, unknown
  }

  private static let maxNames = 8

  let query: StatusQuery
  package private(set) var outcome = Outcome.unknown
  private(set) var expectation: StatusExpectation?
  package private(set) var headline = Message()
  /// True if nodes or consumers disagree about an instance, which may be one without a row.
  private(set) var hasDisagreement = false
  /// Sentences about what is missing for an answer, or from the table.
  private(set) var doubts: [Message] = []
  /// The nodes and consumers that contradict the expectation.
  private(set) var waitingFor: [InputText] = []
  /// The time since which the expected state has held everywhere.
  private(set) var heldSince: Int64?
  /// True if `heldSince` is the time on the nodes, and some clients poll.
  private(set) var isPolled = false

  /// The time until which load balancers may still call an instance that nobody lists.
  var callsUntil: Int64? {
    expectation?.goal == .offline
      ? heldSince.map {
        $0 + ExternalTiming.balancerCache + (isPolled ? NacosTiming.clientPoll : 0)
      } : nil
  }

  /// Judges `report.status`, which `query` selected.
  package init(_ facts: Facts, _ query: StatusQuery, expecting expectation: StatusExpectation?) {
    (self.query, self.expectation) = (query, expectation)
    let status = facts.status ?? ClusterStatus()
    if let expectation {
      judge(DeployCheck(expectation, facts, service: query.service))
    } else {
      doubts = [Self.missingMembers(status), Self.shutdown(facts)].compactMap(\.self)
      judgeAgreement(query, status, facts)
    }
    doubts += facts.registry?.notes ?? []
  }

  private mutating func judgeAgreement(
    _ query: StatusQuery, _ status: ClusterStatus, _ facts: Facts
  ) {
    let rows = status.instances
    let disputed = rows.filter(\.hasDisagreement)
    let unknown = status.unknownCount + rows.count { !$0.names { $0 == .unknown }.isEmpty }
    let filters = [query.what, query.service].compactMap(\.self)
    let lags = Self.lags(facts, besides: disputed).filter {
      query.concerns($0.subject, in: status)
    }
    doubts += lags.prefix(Self.maxNames).map(\.text)
    // The instance at an address that was asked for need not be the one that no line names.
    let provedCount = lags.count { $0.isCertain && query.selects($0.subject, in: status) }
    hasDisagreement = disputed.count + provedCount > 0
    // All nodes can be wrong in the same way. A request that failed or was undone has its own task.
    let wrong = facts.withoutKnown.wrongListings.filter { row in
      guard !row.isOver, row.isCertain, row.operations.isEmpty || row.mechanism == .oldConnection
      else { return false }
      return query.selects(row.subject, in: status)
        && !disputed.contains { $0.subject.isSame(as: row.subject) }
    }.byInstance
    doubts += wrong.prefix(Self.maxNames).map { rows in
      let (name, nodes) = (
        rows[0].subject.address ?? rows[0].subject.service ?? "?", NameList(rows.byNode.map(\.node))
      )
      if rows[0].mechanism == .deadConnection {
        return WordingHarm.isProbablyDead(name: name, nodes: nodes).message
      }
      let time = RoundedDuration(rows.longestMs, wholeSeconds: true)
      let says: WordingHarm =
        rows[0].kind == .stale
        ? .isStale(name: name, nodes: nodes, time: time)
        : .isMissing(name: name, nodes: nodes, time: time)
      return says.message
    }
    if hasDisagreement {
      let amongNodes = disputed.allSatisfy {
        $0.comparison != nil || Set($0.nodes.values.compactMap(\.state.isListed)).count > 1
      }
      let count = disputed.count + provedCount
      conclude(.no, amongNodes ? .nodesDisagree(count: count) : .consumersDisagree(count: count))
    } else if !wrong.isEmpty {
      (outcome, headline) = (.no, WordingHarm.listedWrongly(count: wrong.count).message)
    } else if filters.isEmpty, let problem = facts.withoutKnown.memberProblems.first {
      (outcome, headline) = (.no, WordingCalls.withStop(what: problem.title).message)
    } else if filters.isEmpty, let malfunction = facts.withoutKnown.malfunctions.first {
      (outcome, headline) = (.no, WordingCalls.withStop(what: malfunction.title).message)
    } else if let text = facts.missingAnswers {
      headline = text
    } else if !lags.isEmpty {
      conclude(.yes, .mayDisagree)
    } else if rows.isEmpty, facts.input == .responses,
      !facts.responses.areComparable
    {
      headline = WordingList.notComparable.message
    } else if rows.isEmpty, status.otherCount + unknown == 0, !facts.inputProblems.isEmpty {
      conclude(.unknown, .unreadInput)
    } else if rows.isEmpty, !filters.isEmpty {
      conclude(.unknown, .noMatch(names: Self.list(filters)))
    } else if rows.isEmpty, status.otherCount + unknown == 0 {
      conclude(!facts.input.hasRecords && facts.registry == nil ? .unknown : .yes, .noInstances)
    } else if unknown > 0 {
      conclude(.yes, .someUnknown(count: unknown))
    } else {
      let isComplete =
        status.nodes.count > 1 && status.membersWithoutLogs.isEmpty && facts.inputProblems.isEmpty
      conclude(.yes, !isComplete ? .noDisagreement : facts.shutdown == nil ? .agree : .agreed)
    }
    if !facts.inputProblems.isEmpty { outcome = .unknown }
  }

  /// The tasks about a change that some nodes have not applied, and that no disputed row shows.
  ///
  /// An instance that no line names has no row. Answers of the members name every instance, and are newer than the logs.
  private static func lags(_ facts: Facts, besides disputed: [ClusterStatus.Row])
    -> [Facts.UnresolvedIssue]
  {
    guard facts.registry == nil || facts.missingAnswers != nil else { return [] }
    let hosts = Dictionary(grouping: disputed, by: \.subject.listedService)
      .mapValues { Set($0.map(\.subject.ip)) }
    return facts.unresolvedIssues.filter { issue in
      guard issue.isLag else { return false }
      guard let shown = hosts[issue.subject.listedService] else { return true }
      return issue.subject.ip != nil && !shown.contains(issue.subject.ip)
    }
  }

  private mutating func judge(_ check: DeployCheck) {
    let result = check.evaluate()
    (outcome, headline, doubts) = (result.outcome, result.headline, result.doubts)
    (waitingFor, heldSince) = (check.waitingFor, result.heldSince)
    isPolled = check.status.hasPollingClients && check.rows.allSatisfy(\.consumers.isEmpty)
    if check.expectation.goal == .offline, !check.status.otherServices.isEmpty {
      let names = Self.list(check.status.otherServices)
      doubts.append(
        WordingStatusVerdict.otherServices(address: check.expectation.address, names: names).message
      )
    }
    doubts += check.caveats
  }

  private mutating func conclude(_ outcome: Outcome, _ wording: WordingStatusVerdict) {
    (self.outcome, headline) = (outcome, wording.message)
  }

  static func missingMembers(_ status: ClusterStatus) -> Message? {
    status.membersWithoutLogs.isEmpty
      ? nil : WordingStatusVerdict.missingMembers(names: list(status.membersWithoutLogs)).message
  }

  static func shutdown(_ facts: Facts) -> Message? {
    facts.shutdown.map {
      WordingStatusVerdict.shutDown(time: NodeTimeFormatter(facts).second($0)).message
    }
  }

  /// The first names, and an ellipsis if there are more.
  package static func abbreviated<Name: ExpressibleByStringLiteral>(_ names: [Name]) -> [Name] {
    names.count > maxNames ? Array(names.prefix(maxNames)) + ["…"] : names
  }

  static func list(_ names: [InputText]) -> Message {
    abbreviated(names).map(\.message).joined(separator: Bilingual(", ", "、"))
  }
}

extension StatusQuery {
  /// True if the query asks for the subject, by its address, its service or a node.
  fileprivate func selects(_ subject: Facts.Subject, in status: ClusterStatus) -> Bool {
    guard service.map(subject.serviceOnly.names.contains) ?? true else { return false }
    guard let what else { return true }
    return subject.mayHave(address: what) || subject.names.contains(what)
      || status.nodes.contains(what)
  }

  /// True if the query selects the subject, or an instance that it may be.
  fileprivate func concerns(_ subject: Facts.Subject, in status: ClusterStatus) -> Bool {
    selects(subject, in: status)
      || subject.ip == nil
        && status.instances.contains { $0.subject.listedService == subject.listedService }
  }
}

extension ClusterStatus.Row {
  /// The cells of the nodes, then those of the consumers, each sorted by name.
  var cells: [(name: InputText, cell: ClusterStatus.Cell)] {
    [nodes, consumers].flatMap { $0.sorted { $0.key < $1.key }.map { ($0.key, $0.value) } }
  }

  /// The nodes and consumers whose state matches.
  func names(where matches: (ClusterStatus.State) -> Bool) -> [InputText] {
    cells.filter { matches($0.cell.state) }.map(\.name)
  }
}
