package import Primitives

/// The answer of `status`: whether an expectation holds or, without one, whether nodes and consumers agree.
package struct StatusVerdict: Sendable {
  private static let maxNames = 8

  let query: StatusQuery
  package let expectation: StatusExpectation?
  package let outcome: StatusOutcome
  package let headline: Message
  /// True if nodes or consumers disagree about an instance, which may be one without a row.
  package private(set) var hasDisagreement = false
  /// True if instances that a fault cut off are still dropped, on which the nodes may well agree.
  package private(set) var hasDrops = false
  /// Sentences about what is missing for an answer, or from the table.
  private(set) var doubts: [Message] = []
  /// The nodes and consumers that contradict the expectation.
  package private(set) var waitingFor: [InputText] = []
  /// The time since which the expected state has held everywhere.
  package private(set) var heldSince: Int64?
  /// True if `heldSince` is the time on the nodes, and some clients poll.
  private(set) var isPolled = false
  /// The time until which load balancers may still call an instance that nobody lists.
  package private(set) var callsUntil: Int64?

  /// Checks `facts.status`, which `query` selected, and words the result.
  package init(_ facts: Facts, _ query: StatusQuery, expecting expectation: StatusExpectation?) {
    self.query = query
    self.expectation = expectation
    if let expectation {
      let check = DeployCheck(expectation, facts)
      let wording = DeployCheckWording(check: check, facts: facts, service: query.service)
      outcome = check.outcome
      headline = wording.headline
      doubts = wording.doubts
      waitingFor = check.waitingFor
      heldSince = check.heldSince
      isPolled = check.isPolled
      callsUntil = check.callsUntil
    } else {
      let check = AgreementCheck(facts, query)
      let drops = Self.sentencesOnDrops(in: facts.withoutKnown, query)
      outcome = check.outcome == .yes && !drops.isEmpty ? .no : check.outcome
      hasDisagreement = check.hasDisagreement
      hasDrops = !drops.isEmpty
      let ofCheck = Self.headline(of: check, in: facts)
      let sentences = hasDrops && Self.yieldsToDrops(check) ? drops : [ofCheck] + drops
      headline = sentences[0]
      doubts = Array(sentences.dropFirst()) + Self.gaps(in: facts)
      doubts += check.lags.prefix(Self.maxNames).map(\.text)
      doubts += check.wrongListings.prefix(Self.maxNames).map { Self.sentence(on: $0).message }
    }
    if let registry = facts.registry { doubts += registry.notes.map(\.message) }
  }

  private static func headline(of check: AgreementCheck, in facts: Facts) -> Message {
    func text(_ wording: WordingStatusVerdict) -> Message { wording.message }
    return switch check.conclusion {
    case .nodesDisagree(let count): text(.nodesDisagree(count: count))
    case .consumersDisagree(let count): text(.consumersDisagree(count: count))
    case .listedWrongly(let count): WordingHarm.listedWrongly(count: count).message
    case .memberProblem(let problem): WordingCalls.withStop(what: problem.title).message
    case .malfunction(let finding): WordingCalls.withStop(what: finding.title).message
    case .missingAnswers: facts.missingAnswers ?? Message()
    case .mayDisagree: text(.mayDisagree)
    case .notComparable: WordingList.notComparable.message
    case .unreadInput: text(.unreadInput)
    case .noMatch(let filters): text(.noMatch(names: list(filters)))
    case .noInstances: text(.noInstances)
    case .someUnknown(let count): text(.someUnknown(count: count))
    case .noDisagreement: text(.noDisagreement)
    case .agree: text(.agree)
    case .agreedUntilShutdown: text(.agreed)
    }
  }

  /// True if the conclusion sounds calm, or names a fault without its harm.
  private static func yieldsToDrops(_ check: AgreementCheck) -> Bool {
    if case .memberProblem = check.conclusion { return true }
    return check.outcome == .yes
  }

  /// For each fault that keeps selected instances dropped: its title, and the numbers of instances and empty services.
  private static func sentencesOnDrops(in facts: Facts, _ query: StatusQuery) -> [Message] {
    let names = [query.what, query.service].compactMap(\.self)
      .filter { !facts.nodes.map(\.id).contains($0) }
    func isSelected(_ subject: Facts.Subject) -> Bool {
      subject.service != nil && names.allSatisfy(subject.names.contains)
    }
    return facts.findings.filter(\.isOngoingDrop).compactMap { finding in
      let dropped = finding.instances.count { isSelected($0.subject) }
      let empty = finding.emptyServices.count(where: isSelected)
      guard dropped + empty > 0 else { return nil }
      let fault = facts.nodeProblems.first { $0.findings.contains(finding.id) }
      var text = fault?.title ?? finding.title
      if dropped > 0 {
        let number = finding.hasUnnamedInstances ? WordingDrops.atLeast : WordingDrops.exactly
        text = WordingDrops.title(count: Counted(number(dropped), dropped), what: text).message
      }
      if empty > 0 { text = WordingDrops.andEmpty(count: empty, what: text).message }
      return WordingCalls.withStop(what: text).message
    }
  }

  /// Sentences on members without logs, and on a shutdown of the cluster.
  private static func gaps(in facts: Facts) -> [Message] {
    var gaps: [Message] = []
    if let members = facts.status?.membersWithoutLogs, !members.isEmpty {
      gaps.append(WordingGap(members: members, in: facts).message)
    }
    if let end = facts.shutdown {
      gaps.append(WordingStatusVerdict.shutDown(time: NodeTimeFormatter(facts).second(end)).message)
    }
    return gaps
  }

  /// The sentence on the wrong listings of one instance.
  private static func sentence(on rows: [Facts.WrongListing]) -> WordingHarm {
    let name = rows[0].subject.address ?? rows[0].subject.service ?? "?"
    let nodes = NameList(rows.byNode.map(\.node))
    if rows[0].mechanism == .deadConnection { return .isProbablyDead(name: name, nodes: nodes) }
    let time = RoundedDuration(rows.longestMs, wholeSeconds: true)
    return rows[0].kind == .stale
      ? .isStale(name: name, nodes: nodes, time: time)
      : .isMissing(name: name, nodes: nodes, time: time)
  }

  /// The first names, and an ellipsis if there are more.
  package static func abbreviated<Name: ExpressibleByStringLiteral>(_ names: [Name]) -> [Name] {
    names.count > maxNames ? Array(names.prefix(maxNames)) + ["…"] : names
  }

  static func list(_ names: [InputText]) -> Message {
    abbreviated(names).map(\.message).joined(separator: Bilingual(", ", "、"))
  }
}
