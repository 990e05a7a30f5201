import Primitives

extension ShortAnswerBuilder {
  /// Entries for failed calls that have ended, one for each kind.
  ///
  /// When space is short, the recent one with the most calls stays longest and keeps its advice.
  func pastFailedCalls() -> [Entry] {
    let past = remainingFindings.borrowed.filter { $0.isAboutCalls && !$0.isOngoing }
    var entries = past.grouped(by: \.kind).flatMap(byIncident).compactMap(entry(ofFailedCalls:))
    entries.sort { ($0.weight, $0.rank) > ($1.weight, $1.rank) }
    if entries.first?.weight == .fault {
      entries[0].weight = .outage
      entries[0].statements = [Statement(.harm, entries[0].paragraph(words))]
    }
    return entries
  }

  /// One entry for similar failed calls: their total, then the text and advice of the largest case.
  func entry(ofFailedCalls alike: [Facts.Finding]) -> Entry? {
    // A case whose instance is known says more than a larger one.
    let candidates = alike.preferring { $0.calls?.instance != nil }
    guard let main = candidates.withMostCalls else { return nil }
    let calls = alike.compactMap(\.calls)
    let text = paragraph(
      isTotalInSummary(of: alike, main: main) ? nil : sentence(FailedCallsWording.title(of: calls)),
      wording.localized(main.text),
      SimilarFindingsWording(wording).otherInstances(in: calls, than: main))
    let period = alike.wholeInterval
    if main.isOngoing {
      return Entry(
        time: since(period.from), statements: task(text, of: main.id, advice: main.advice),
        evidence: main.evidence)
    }
    var entry = event(text, at: period.from, label: span(period), evidence: main.evidence)
    entry.rank = Int64(alike.callCount)
    entry.weight = isRecent(period) ? .fault : .context
    if isRecent(period) { entry.statements += first(.action, of: main.advice) }
    return entry
  }

  /// The summary opens with the total of its incident.
  private func isTotalInSummary(of alike: [Facts.Finding], main: Facts.Finding) -> Bool {
    guard let findings = lead?.incident.findings, !main.isOngoing else { return false }
    return findings.count(where: \.isAboutCalls) == alike.count
      && findings.borrowed.contains { $0.id == main.id }
  }
}
