import Primitives

/// The actions after an incident's open tasks: what to investigate, and how to prevent a repetition.
struct FollowUpSteps {
  private let incident: Incident
  private let wording: Wording
  private var words: Localizer { wording.words }

  private static let maxPreventions = 3

  init(_ incident: Incident, _ wording: Wording) {
    self.incident = incident
    self.wording = wording
  }

  /// The statements of at most one checklist item for each of the two.
  var statements: [Statement] {
    // Whoever searches the records of a network or host needs the time.
    let period =
      incident.departure.map { Facts.Interval(from: $0.at) }
      ?? incident.nodeProblems.filter(\.isOver).faultInterval
    let check = RichText(
      Sentences.withoutStop(investigations.joined(separator: words.gap).plainText))
    let checks = check.isEmpty ? [] : [Statement(.action, timed(check, period))]
    // The checklist begins with the advice of the tasks.
    let given = Set(
      incident.tasks.compactMap { $0.asFinding(among: wording.facts.findings).advice.first })
    func statements(_ advice: [Message]) -> [Statement] {
      advice.filter { !given.contains($0) }.map {
        Statement(.action, wording.localized($0), topic: .advice($0))
      }
    }
    return (checks + statements(findingAdvice) + consumerCheck).asItem(0, words(WordingAction.next))
      + statements(prevention).asItem(1, words(WordingAction.prevent))
  }

  /// A step that ends in parentheses gets its time as a sentence.
  private func timed(_ step: RichText, _ period: Facts.Interval) -> RichText {
    guard let last = step.plainText.last, ")）".contains(last),
      period.from.map(wording.clock.isKnown) == true
    else { return wording.dated(step, period) }
    return step + words.stop + words.gap
      + words(WordingAction.timeOfFault(time: wording.clock.span(period)))
  }

  /// Only the logs of consumers show whether an empty list made calls fail.
  private var consumerCheck: [Statement] {
    guard !incident.harm.emptiness.isEmpty, wording.facts.applications.isEmpty else { return [] }
    let time = wording.period(incident.harm.interval, isOver: incident.harm.isOver)
    return [Statement(.action, words(WordingAction.checkConsumers(time: time)))]
  }

  /// The checks that can find the reason for the trigger, which lies outside the logs.
  private var investigations: [RichText] {
    if let host = incident.host { return [words(WordingAction.checkHost(host: host))] }
    return NodeProblemGroup.of(incident.nodeProblems.filter { $0.isOver && $0.kind != .oldMode })
      .compactMap { group in
        group.first.kind == .portClosed
          ? words(
            WordingAction.checkPort(
              nodes: ProblemGroupWording(wording).abbreviatedNames(of: group)))
          : (group.first.checkOfClientPort ?? ProblemGroupWording(wording).advice(group).first)
            .map(wording.localized)
      }.prefix(Wording.maxNames).map(\.self)
  }

  /// The advice of the main finding, unless a node problem or a task says better what to do.
  private var findingAdvice: [Message] {
    if let calls = incident.mainCalls, incident.nodeProblems.isEmpty {
      return Array(calls.advice.prefix(Self.beginsWithCheck(calls) ? 1 : 0))
    }
    let reason = incident.mainProblem.map {
      incident.findings.borrowed.first(where: $0.isExplained)
    }
    guard incident.host == nil, let main = reason ?? incident.mainFinding, main.calls == nil,
      !main.isEmptyService,
      !incident.harm.isWidespread || !main.isAboutInstance || incident.preventions.isEmpty,
      !main.isAboutInstance || incident.tasks.isEmpty && main.measured[.backAfterMs] == nil
    else { return [] }
    // Later steps can be drastic, and are only for a problem that persists.
    return main.isOngoing ? main.advice : [main.repair].compactMap(\.self)
  }

  /// Whether the first advice on failed calls looks for a fault instead of preventing one.
  private static func beginsWithCheck(_ calls: Facts.Finding) -> Bool {
    [
      .fixNode, .checkWayToNacos, .checkNetwork, .checkProvider, .checkBoth, .checkReach,
      .checkCrash, .upgrade,
    ]
    .contains(Facts.FailedCalls.Step(rawValue: calls.variant))
  }

  /// The changes that would have avoided the harm, the most specific first.
  private var prevention: [Message] {
    let hasLag = incident.harm.isEmpty && incident.operations.contains(where: \.hasLag)
    let lostState = incident.faults(
      .offlineForgotten, .offlineRecordExpired, .reregisteredAfterOffline)
    let habits: [(step: WordingAction, applies: Bool)] = [
      (.confirmOffline, hasLag),
      (.offlineNotDelete, !incident.faults(.heartbeatAfterOffline, .deleteHadNoEffect).isEmpty),
      (
        .recheckOffline,
        !lostState.isEmpty
          && (!incident.harm.isWidespread
            || incident.harm.has(.cameBack))
      ),
      (.onlineAfterStart, incident.faults(.offlineInherited).contains(where: \.isOngoing)),
      (.spreadInstances, incident.host != nil && !incident.faults(.serviceEmpty).isEmpty),
    ]
    var steps =
      [incident.bug?.prevention].compactMap(\.self) + incident.preventions
      + habits.filter(\.applies).map(\.step.message)
    if let calls = incident.mainCalls {
      steps += calls.advice.dropFirst(Self.beginsWithCheck(calls) ? 1 : 0)
    }
    if incident.drops.count > 0, incident.nodeProblems.contains(where: \.hasLeft) {
      steps = ([WordingAction.allAddresses.message] + steps).distinct
    }
    if steps.isEmpty, incident.nodeProblems.contains(where: { !$0.advice.isEmpty && !$0.isPlanned })
    {
      steps = [WordingAction.alertOnNodes.message]
    }
    return Array(steps.prefix(Self.maxPreventions))
  }
}
