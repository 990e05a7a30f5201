import Primitives

/// The actions after an incident's open tasks: what to investigate, and how to prevent a repetition.
struct FollowUpSteps: IncidentPart {
  let incident: Incident
  let wording: Wording

  private static let maxPreventions = 3

  /// A statement for each checklist item.
  var statements: [Statement] {
    // The report lists the open tasks before its chapters.
    let given = Set(incident.tasks.compactMap { $0.asFinding(among: facts.findings).advice.first })
    func statements(_ advice: [Message]) -> [Statement] {
      advice.filter { !given.contains($0) }.map {
        Statement(.action, wording.localized($0), topic: .advice($0))
      }
    }
    let all = investigations + statements(findingAdvice) + consumerCheck + statements(prevention)
    return all.enumerated().flatMap { [$1].asItem($0) }
  }

  /// The check with its time, which whoever searches the records of a network or host needs.
  private func timed(_ advice: Message, _ period: Facts.Interval) -> Statement {
    let check = RichText(Sentences.withoutStop(words.text(advice)))
    // A step of several sentences, or one that ends in parentheses, gets its time as a sentence.
    let takesParentheses =
      Sentences.split(check.plainText).count == 1 && !")）".contains(check.plainText.last ?? ")")
    guard !takesParentheses, let from = period.from, clock.isKnown(from)
    else { return Statement(.action, wording.dated(check, period), topic: .advice(advice)) }
    let time = words(WordingAction.timeOfFault(time: clock.span(period)))
    return Statement(.action, check + words.stop + words.gap + time, topic: .advice(advice))
  }

  /// Only the logs of consumers show whether an empty list made calls fail.
  private var consumerCheck: [Statement] {
    guard !incident.harm.emptiness.isEmpty, facts.applications.isEmpty else { return [] }
    let time = wording.period(incident.harm.interval, isOver: incident.harm.isOver)
    let check = WordingAction.checkAllConsumers.message
    return [
      Statement(.action, words(WordingAction.checkConsumers(time: time)), topic: .advice(check))
    ]
  }

  /// The checks that can find the reason for the trigger, which lies outside the logs; one for all nodes of a kind.
  private var investigations: [Statement] {
    if let departure = incident.departure {
      let check = WordingAction.checkHost(host: departure.host).message
      return [timed(check, Facts.Interval(from: departure.at))]
    }
    let ended = incident.nodeProblems.filter { $0.isOver && !$0.advice.isEmpty }
    // A lost majority stands for the outages that it consists of.
    let hasLostMajority = ended.contains { $0.kind == .majorityLost }
    let kinds = ended.filter { !hasLostMajority || $0.kind != .down }.grouped(by: \.kind)
    return kinds.prefix(Wording.maxNames).compactMap { alike in
      alike[0].advice(for: alike.flatMap(\.nodes).distinct).map { timed($0, alike.faultInterval) }
    }
  }

  /// The advice of the main finding, unless a node problem or a task says better what to do.
  private var findingAdvice: [Message] {
    if let calls = incident.mainCalls, incident.nodeProblems.isEmpty {
      return Array(calls.advice.prefix(Self.checkCount(of: calls)))
    }
    // For a node problem, only the error that explains it can have advice to add.
    let main: Facts.Finding? = incident.mainProblem.map(incident.reason) ?? incident.mainFinding
    guard let main, incident.host == nil else { return [] }
    if main.isAboutCalls || main.isEmptyService || main.needsNoRepair { return [] }
    if main.isAboutInstance {
      guard incident.tasks.isEmpty, main.measured[.backAfterMs] == nil else { return [] }
      if incident.harm.isWidespread, !incident.preventions.isEmpty { return [] }
    }
    // Later steps can be drastic, and are only for a problem that persists.
    return main.isOngoing ? main.advice : [main.repair].compactMap(\.self)
  }

  /// How many of the first steps against failed calls look for a fault instead of preventing one.
  private static func checkCount(of calls: Facts.Finding) -> Int {
    switch Facts.FailedCalls.Step(rawValue: calls.variant) {
    case .fixNode, .checkWayToNacos, .checkNetwork, .checkProvider, .checkBoth, .checkReach,
      .checkCrash, .upgrade:
      1
    default: 0
    }
  }

  /// The changes that would have avoided the harm, the most specific first.
  var prevention: [Message] {
    var steps = [incident.bug?.prevention].compactMap(\.self) + incident.preventions + habits
    if let calls = incident.mainCalls {
      steps += calls.advice.dropFirst(Self.checkCount(of: calls))
    }
    if incident.drops.count > 0, incident.nodeProblems.contains(where: \.hasLeft) {
      steps = ([WordingAction.allAddresses.message] + steps).distinct
    }
    guard steps.isEmpty else { return Array(steps.prefix(Self.maxPreventions)) }
    let hadFault = incident.nodeProblems.contains { !$0.isPlanned && !$0.advice.isEmpty }
    return hadFault ? [WordingAction.alertOnNodes.message] : []
  }

  /// What to do differently in deploys.
  private var habits: [Message] {
    let harm = incident.harm
    var habits: [WordingAction] = []
    if harm.isEmpty, incident.operations.contains(where: \.isOverdue) {
      habits.append(.confirmOffline)
    }
    if !incident.faults(.heartbeatAfterOffline, .deleteHadNoEffect).isEmpty {
      habits.append(.offlineNotDelete)
    }
    let lost = incident.faults(.offlineForgotten, .offlineRecordExpired, .reregisteredAfterOffline)
    if !lost.isEmpty, !harm.isWidespread || harm.has(.cameBack) { habits.append(.recheckOffline) }
    if incident.faults(.offlineInherited).contains(where: \.isOngoing) {
      habits.append(.onlineAfterStart)
    }
    if incident.host != nil, !incident.faults(.serviceEmpty).isEmpty {
      habits.append(.spreadInstances)
    }
    return habits.map(\.message)
  }
}
