import Primitives

// The wrong listings in "what happened": every instance that a node kept after its offline or removal.
extension ShortAnswerBuilder {
  /// The most services that one entry names with a duration; the names of the others follow.
  private static let maxTimedServices = 4
  static let maxServices = 16

  /// One entry for each operation that a node lagged behind or, if there are many, for each set of lagging nodes.
  func wrongListingEntries() -> [Entry] {
    let operations = lags.map { report.operations[$0] }
    let certain = operations.filter { !laggingNodes(of: $0).isEmpty }
    let groups =
      certain.count > Self.maxNames ? certain.grouped(by: laggingNodes) : certain.map { [$0] }
    let possible = selection.remaining(operations).filter { laggingNodes(of: $0).isEmpty }
    let entries = groups.compactMap { alike -> Entry? in
      guard alike.count == 1 else { return entry(ofLags: alike) }
      return selection.remaining(alike).first.flatMap { entry($0, .outage) }
    }
    // They name their cause, so they can stand in for the entry of that node problem.
    return entries.map {
      var entry = $0
      (entry.rank, entry.isWrongListing) = (1, true)
      return entry
    } + possible.prefix(max(0, Self.maxNames - entries.count)).compactMap { entry($0, .fault) }
  }

  /// The wrong listings that neither the summary nor a task describes, in one sentence.
  func wrongListings() -> RichText {
    let open = Set(report.unresolvedIssues.compactMap(\.operation))
    let operations = selection.remaining(lags.map { report.operations[$0] }).filter {
      !laggingNodes(of: $0).isEmpty && !open.contains($0.id)
    }
    return operations.isEmpty ? RichText() : entry(ofLags: operations).paragraph(words)
  }

  private func laggingNodes(of operation: Report.Operation) -> [InputText] {
    operation.effects.filter { $0.lag?.isCertain == true }.map(\.node)
  }

  /// One entry for several operations that nodes lagged behind, the longest lag first.
  private func entry(ofLags operations: [Report.Operation]) -> Entry {
    func longest(_ operation: Report.Operation) -> Report.PropagationLag? {
      operation.effects.compactMap(\.lag).filter(\.isCertain).max {
        $0.milliseconds < $1.milliseconds
      }
    }
    let services = operations.grouped(by: \.subject.serviceOnly).enumerated().map { order, alike in
      let name = sections.subject(alike[0].subject.serviceOnly)
      guard order < Self.maxTimedServices, let lag = longest(alike[0]) else { return name }
      let time = RoundedDuration(lag.milliseconds, wholeSeconds: true)
      return words(
        lag.isOver
          ? WordingAnswer.keptFor(time: time, what: name) : .keptSoFar(time: time, what: name))
    }
    // An offline and the deregistration after it concern one instance.
    let named = operations.map(\.subject.instanceOnly).filter { $0.ip != nil }
    let says = words(
      WordingAnswer.keptMany(
        count: operations.count - named.count + Set(named).count,
        listings: sections.abbreviatedList(services, Self.maxServices, separator: words.listComma),
        nodes: sections.enumeration(operations.flatMap(laggingNodes))))
    let ends = operations.map { one in one.began.map { $0 + (longest(one)?.milliseconds ?? 0) } }
    let period = Report.Interval(
      from: operations.compactMap(\.began).min(), to: ends.compactMap(\.self).max())
    let isOver = operations.allSatisfy { longest($0)?.isOver == true }
    return Entry(
      at: period.from ?? 0, time: sections.period(period, isOver: isOver),
      statements: [Statement(.harm, says)],
      weight: .outage,
      evidence: operations[0].evidence)
  }
}
