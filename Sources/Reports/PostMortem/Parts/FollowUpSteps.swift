internal import Analysis

/// The actions after an episode's open tasks: what to investigate, and how to prevent a repetition.
struct FollowUpSteps {
  private let episode: Episode
  private let sections: ReportSections
  private var words: Localizer { sections.words }

  private static let maxPreventions = 3

  init(_ episode: Episode, _ sections: ReportSections) {
    self.episode = episode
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
    let timed = check.isEmpty ? [] : [sections.sentence(RichText(check), during: episode)]
    return [item(.next, timed + advice), item(.prevent, preventions)].filter { !$0.isEmpty }
  }

  /// The checks that can find the reason for the trigger, which lies outside the logs.
  private var investigations: [RichText] {
    if let host = episode.host { return [words(WordingAction.checkHost, ["host": "\(host)"])] }
    return NodeProblemGroup.of(episode.nodeProblems.filter(\.isOver)).compactMap { group in
      group.first.kind == "port-closed"
        ? words(WordingAction.checkPort, ["nodes": sections.abbreviatedNames(of: group)])
        : sections.advice(group).first.map(sections.localized)
    }.prefix(2).map(\.self)
  }

  /// The advice of the main finding, unless a node problem or a task says better what to do.
  private var findingAdvice: [RichText] {
    let reason = episode.findings.first { finding in
      episode.nodeProblems.first?.isExplained(by: finding) ?? (episode.host == nil)
    }
    guard let main = reason, main.calls == nil, !main.isEmptyService,
      !main.isAboutInstance || episode.tasks.isEmpty && main.measured["backAfterMs"] == nil
    else { return [] }
    // Later steps can be drastic, and are only for a problem that persists.
    return main.advice.prefix(main.isOngoing ? .max : 1).map(sections.localized)
  }

  /// The changes that would have avoided the harm, the most specific first.
  var prevention: [RichText] {
    let hasLag = episode.operations.contains(where: \.hasLag)
    let lostState = episode.faults(.offlineForgotten, .offlineRecordExpired)
    let habits: [(step: WordingAction, applies: Bool)] = [
      (.confirmOffline, hasLag),
      (.offlineNotDelete, !episode.faults(.heartbeatAfterOffline, .deleteHadNoEffect).isEmpty),
      (.recheckOffline, !lostState.isEmpty),
      (.onlineAfterStart, episode.faults(.offlineInherited).contains(where: \.isOngoing)),
      (.spreadInstances, episode.host != nil && !episode.faults(.serviceEmpty).isEmpty),
    ]
    var steps = habits.filter(\.applies).map { words($0.step) }
    if let calls = episode.callFindings.first {
      let isCovered = hasLag && calls.variant == WordingCallAdvice.fixNode.rawValue
      steps += calls.advice.dropFirst(isCovered ? 1 : 0).map(sections.localized)
    }
    if steps.isEmpty, episode.nodeProblems.contains(where: { !$0.advice.isEmpty }) {
      steps = [words(WordingAction.alertOnNodes)]
    }
    return Array(steps.prefix(Self.maxPreventions))
  }
}
