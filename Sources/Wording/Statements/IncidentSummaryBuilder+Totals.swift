import Primitives

// The summary of an incident that hurt more instances than one story can stand for.
extension IncidentSummaryBuilder {
  /// The delay between the end of a node problem and the end of its effect from which the summary mentions it.
  private static let lateRecoveryMs = OwnDuration.seconds(10)

  /// Answers of the members show a moment, and so no durations.
  var hasTotals: Bool { incident.harm.isWidespread && facts.input.hasRecords }

  func totals() -> Draft {
    var draft = incident.mainProblem.map(nodeProblem) ?? totalsWithoutProblem()
    draft.add(.state, endOfHarm)
    // The wrong listings account for their operations and findings.
    let ids = incident.harm.rows.borrowed.map { $0.operations + [$0.finding].compactMap(\.self) }
    draft.covers += ids.joined().distinct
    return draft
  }

  private func totalsWithoutProblem() -> Draft {
    var draft = story()
    let main = incident.mainFinding
    if incident.kind == .other, main?.matches(.wrongListing) == true {
      draft.title = words(WordingHarm.title)
      draft.statements = []
      draft.add(.cause, incident.harm.byMechanism.lazy.compactMap(harmWording.explanation).first)
    } else if incident.kind == .other, main?.isStanding == true {
      return draft
    } else if incident.kind == .operation, let first = draft.statements.first {
      draft.statements[0].text = words(WordingHarm.example(what: first.text))
      draft.statements.removeAll { $0.role == .state }
    }
    let totals = harmWording.totals(of: incident.harm).map { Statement(.harm, $0) }
    draft.statements = totals + draft.statements
    return draft
  }

  private var endOfHarm: RichText? {
    let open = incident.harm.ongoing.instances.map { $0[0].subject }
    let statedCount = incident.nodeProblems.isEmpty ? 0 : failedRequests.count
    guard open.count <= statedCount else {
      return words(WordingHarm.stillWrong(count: open.count, names: names(open)))
    }
    guard !incident.unresolvedIssues.contains(where: { $0.isCertain && $0.kind == .stillShown }),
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
