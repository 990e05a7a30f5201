import Primitives

extension ShortAnswerBuilder {
  /// Entries for failed calls that have ended, one for each kind.
  ///
  /// When space is short, the recent one with the most calls stays longest and keeps its advice.
  func pastFailedCalls() -> [Entry] {
    let kinds = remainingFindings.borrowed.filter { $0.calls != nil && !$0.isOngoing }.grouped(
      by: \.kind
    ).flatMap(byIncident)
    var entries = kinds.compactMap(entry(ofFailedCalls:)).sorted {
      ($0.weight, $0.rank) > ($1.weight, $1.rank)
    }
    if entries.first?.weight == .fault {
      entries[0].weight = .outage
      entries[0].statements = [Statement(.harm, entries[0].paragraph(words))]
    }
    return entries
  }

  /// One entry for similar failed calls: their total, then the text and advice of the largest case.
  func entry(ofFailedCalls alike: [Facts.Finding]) -> Entry? {
    func size(_ one: Facts.Finding) -> (Int, Int) {
      (one.calls?.instance == nil ? 0 : 1, one.calls?.count ?? 0)
    }
    guard let main = alike.max(by: { size($0) < size($1) }) else { return nil }
    let calls = alike.compactMap(\.calls)
    let title = wording.asSentence(wording.localized(FailedCallsWording.title(of: calls)))
    let history = [
      wording.localized(main.text),
      SimilarFindingsWording(wording).otherInstances(in: calls, than: main),
    ]
    // The summary opens with the total of its incident.
    let isCounted =
      lead?.incident.findings.count { $0.calls != nil } == alike.count
      && lead?.incident.findings.borrowed.contains { $0.id == main.id } == true
    let says = ((isCounted && !main.isOngoing ? [] : [title]) + history).joined(
      separator: words.gap)
    let all = interval(of: alike)
    if main.isOngoing {
      return Entry(
        time: since(all.from), statements: task(says, of: main.id, main.advice),
        evidence: main.evidence)
    }
    return Entry(
      at: all.from ?? 0, time: time(all.from).map { _ in clock.span(all) },
      statements: [Statement(.harm, says)] + first(.action, of: isRecent(all) ? main.advice : []),
      weight: isRecent(all) ? .fault : .context,
      rank: Int64(alike.callCount), evidence: main.evidence)
  }
}
