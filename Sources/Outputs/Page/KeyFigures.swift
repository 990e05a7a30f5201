import Primitives

/// The figures at the top of the page.
struct KeyFigures: SectionBuilder {
  let wording: Wording

  /// The time of an incident, up to the end of the logs if it is not over; nil if the logs have no times.
  func period(of incident: Incident) -> ClosedRange<Int64>? {
    guard let from = incident.period.from, clock.isKnown(from) else { return nil }
    return from...max(from, incident.period.to ?? from)
  }

  /// The failed calls, duration, services and nodes of all incidents; time in which several overlap counts once.
  func figures() -> [(value: RichText, label: RichText)] {
    let calls = facts.failedCalls.callCount
    let hasConsumers =
      calls > 0 || facts.input.logs == .applications || !facts.applications.isEmpty
    guard hasConsumers else { return figuresOfNacos + [("?", words(WordingPage.noConsumerLogs))] }
    return [("\(calls)", words(WordingPage.failedCalls))] + figuresOfNacos
  }

  private var figuresOfNacos: [(value: RichText, label: RichText)] {
    let incidents = wording.incidents
    var figures: [(value: RichText, label: RichText)] = []
    let periods: [Range<Instant>] = incidents.compactMap(period(of:))
      .map { Instant($0.lowerBound)..<Instant($0.upperBound) }
    let total: Int64 = PeriodSet(periods).ranges.reduce(0) { $0 + ($1.upperBound - $1.lowerBound) }
    if total >= 500 {
      let label: WordingPage =
        incidents.allSatisfy(\.isOver)
        ? .duration(count: incidents.count) : .durationSoFar(count: incidents.count)
      figures.append((words(RoundedDuration(total, wholeSeconds: true)), words(label)))
    }
    let faults = incidents.flatMap(\.findings).filter { $0.severity >= .warning }
    let harm = Harm(facts.wrongListings)
    var subjects = harm.rows.map(\.subject)
    if harm.isEmpty {
      subjects += incidents.flatMap(\.subjects) + faults.map(\.subject)
    } else {
      figures.append(("\(harm.instanceCount)", words(WordingPage.affectedInstances)))
      subjects += faults.filter { $0.calls != nil || $0.isEmptyService }.map(\.subject)
    }
    let services = Set(subjects.filter { $0.service != nil }.map(\.listedService))
    figures.append(("\(services.count)", words(WordingPage.affectedServices)))
    guard facts.input.logs != .applications else { return figures }
    let nodes = Set(
      incidents.flatMap { $0.nodeProblems.flatMap(\.nodes) + $0.unresolvedIssues.flatMap(\.nodes) }
        + faults.flatMap(\.nodes.affected))
    let count = facts.nodes.count { nodes.contains($0.id) }
    return figures + [("\(count)", words(WordingPage.affectedNodes(all: facts.nodes.count)))]
  }
}
