import Analysis
import Detectors

/// The actions after an incident's open tasks: what to investigate, and how to prevent a repetition.
struct FollowUpSteps {
  private let incident: Incident
  private let sections: ReportSections
  private var words: Localizer { sections.words }

  private static let maxPreventions = 3

  init(_ incident: Incident, _ sections: ReportSections) {
    self.incident = incident
    self.sections = sections
  }

  /// At most one checklist item for each of the two, without advice that was already given.
  func items(besides stated: inout StatedSentences) -> [RichText] {
    func item(_ label: WordingAction, _ steps: [RichText]) -> RichText {
      let text = steps.joined(separator: words.gap)
      return text.isEmpty ? text : words(label) + words.gap + text
    }
    let (checks, advice, preventions) = (
      investigations.map { stated.removingRepeats(from: $0, gap: words.gap) },
      findingAdvice.map { stated.removingRepeats(from: $0, gap: words.gap) },
      prevention.map { stated.removingRepeats(from: $0, gap: words.gap) }
    )
    // Whoever searches the records of a network or host needs the time.
    let check = StatedSentences.withoutStop(checks.joined(separator: words.gap).plainText)
    let period =
      incident.departure.map { Report.Interval(from: $0.at) }
      ?? Report.Interval(around: incident.nodeProblems.filter(\.isOver).map(\.interval))
    let timed =
      check.isEmpty ? [] : [sections.sentence(RichText(check), during: period, isOver: true)]
    return [item(.next, timed + advice), item(.prevent, preventions)].filter { !$0.isEmpty }
  }

  /// The advice that also holds for later incidents, which therefore omit it.
  var reusableAdvice: [RichText] { findingAdvice + prevention }

  /// The checks that can find the reason for the trigger, which lies outside the logs.
  private var investigations: [RichText] {
    if let host = incident.host { return [words(WordingAction.checkHost, ["host": "\(host)"])] }
    return NodeProblemGroup.of(incident.nodeProblems.filter(\.isOver)).compactMap { group in
      group.first.kind == .portClosed
        ? words(WordingAction.checkPort, ["nodes": sections.abbreviatedNames(of: group)])
        : sections.advice(group).first.map(sections.localized)
    }.prefix(2).map(\.self)
  }

  /// The advice of the main finding, unless a node problem or a task says better what to do.
  private var findingAdvice: [RichText] {
    if let calls = incident.mainCalls, incident.nodeProblems.isEmpty {
      return calls.advice.prefix(Self.beginsWithCheck(calls) ? 1 : 0).map(sections.localized)
    }
    let reason = incident.mainProblem.map { incident.findings.first(where: $0.isExplained) }
    guard incident.host == nil, let main = reason ?? incident.mainFinding, main.calls == nil,
      !main.isEmptyService,
      !main.isAboutInstance || incident.tasks.isEmpty && main.measured["backAfterMs"] == nil
    else { return [] }
    // Later steps can be drastic, and are only for a problem that persists.
    return main.advice.prefix(main.isOngoing ? .max : 1).map(sections.localized)
  }

  /// Whether the first advice on failed calls looks for a fault instead of preventing one.
  private static func beginsWithCheck(_ calls: Report.Finding) -> Bool {
    [.fixNode, .checkWayToNacos, .checkNetwork, .checkProvider, .checkBoth, .upgrade]
      .contains(WordingCallAdvice(rawValue: calls.variant))
  }

  /// The changes that would have avoided the harm, the most specific first.
  private var prevention: [RichText] {
    let hasLag = incident.operations.contains(where: \.hasLag)
    let lostState = incident.faults(
      .offlineForgotten, .offlineRecordExpired, .reregisteredAfterOffline)
    let habits: [(step: WordingAction, applies: Bool)] = [
      (.confirmOffline, hasLag),
      (.offlineNotDelete, !incident.faults(.heartbeatAfterOffline, .deleteHadNoEffect).isEmpty),
      (.recheckOffline, !lostState.isEmpty),
      (.onlineAfterStart, incident.faults(.offlineInherited).contains(where: \.isOngoing)),
      (.spreadInstances, incident.host != nil && !incident.faults(.serviceEmpty).isEmpty),
    ]
    var steps = habits.filter(\.applies).map { words($0.step) }
    if let calls = incident.mainCalls {
      steps += calls.advice.dropFirst(Self.beginsWithCheck(calls) ? 1 : 0).map(sections.localized)
    }
    if incident.mainProblem?.isRestart == true, sections.report.nodes.count > 1,
      !incident.subjects.isEmpty
    {
      steps.append(words(WordingAction.allAddresses))
    }
    if steps.isEmpty, incident.nodeProblems.contains(where: { !$0.advice.isEmpty }) {
      steps = [words(WordingAction.alertOnNodes)]
    }
    return Array(steps.prefix(Self.maxPreventions))
  }
}
