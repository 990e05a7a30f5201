import Primitives

// The summary of an incident that hurt more instances than one story can stand for.
extension IncidentSummaryBuilder {
  /// The delay between the end of a node problem and the end of its effect from which the summary mentions it.
  private static let lateRecoveryMs = OwnDuration.seconds(10)

  /// Answers of the members show a moment, and so no durations.
  var isWidespread: Bool { incident.harm.isWidespread && facts.input.hasRecords }

  func summaryOfAllInstances() -> Draft {
    var draft = incident.mainProblem.map(nodeProblem) ?? totalsWithoutProblem()
    draft.add(.state, endOfHarm)
    // The wrong listings account for their operations and findings.
    let ids = incident.harm.rows.borrowed.map { $0.operations + [$0.finding].compactMap(\.self) }
    draft.covers += ids.joined().distinct
    return draft
  }

  /// The cause from the story of the main instance, and the totals in place of the rest of it.
  private func totalsWithoutProblem() -> Draft {
    var draft = summaryOfMainEvent()
    if incident.kind == .other, incident.mainFinding?.matches(.wrongListing) == true {
      draft.title = words(WordingHarm.title)
    }
    draft.statements.removeAll { $0.role != .cause }
    if draft.statements.isEmpty {
      draft.add(.cause, incident.mainFinding.map { cause($0) } ?? causeOfListings)
    }
    // The chapter explains this finding, and need not name it again.
    if let main = incident.mainFinding, main.isStanding, !draft.statements.isEmpty {
      draft.statements[0].topic = .sentence(of: main.title, 0)
    }
    draft.statements += harmWording.statements(on: incident.harm, in: incident)
    return draft
  }

  private var endOfHarm: RichText? {
    guard incident.harm.isOver,
      !incident.unresolvedIssues.contains(where: { $0.isCertain && $0.kind == .stillShown }),
      let end = incident.harm.interval.to, let time = time(end)
    else { return nil }
    return withDelayAfterFault(words(WordingHarm.lastEnded(time: time)), end: end)
  }

  /// Adds how long after the fault something ended, if that is long.
  func withDelayAfterFault(_ text: RichText, end: Int64?) -> RichText {
    guard incident.nodeProblems.allSatisfy(\.isOver), let end,
      let repair = incident.nodeProblems.faultInterval.to,
      end - repair >= Self.lateRecoveryMs, incident.maintenance == nil
    else { return text }
    // The difference of the two times as they are printed.
    return say(.afterRecovery(time: duration((end / 1_000 - repair / 1_000) * 1_000), what: text))
  }
}
