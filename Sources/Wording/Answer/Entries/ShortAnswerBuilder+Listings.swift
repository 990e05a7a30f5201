import Primitives

// The wrong listings in "what happened".
extension ShortAnswerBuilder {
  /// The most services that one entry names with a duration; the names of the others follow.
  private static let maxTimedServices = 4
  static let maxServices = 16

  /// One entry for each stale instance or, if there are many, for those of each incident; and one for its missing instances.
  func wrongListingEntries() -> [Entry] {
    let operations = lags.map { facts.operations[$0] }
    let isFew = wording.incidents.reduce(0) { $0 + staleInstances(of: $1).count } <= Self.maxNames
    var entries: [Entry] = []
    for incident in wording.incidents {
      let stale = staleInstances(of: incident)
      if isFew || stale.count < 2 {
        for rows in stale where !isDescribed(rows) {
          let operation = operations.first { rows[0].operations.contains($0.id) }
          entries.append(operation.flatMap { entry($0, .outage) } ?? entry(ofStale: [rows]))
        }
      } else if wording.options.showsAll || !stale.allSatisfy(isDescribed) {
        entries.append(entry(ofStale: stale))
      }
      let missing = incident.harm.of(.missing)
      if !missing.instances.allSatisfy(isDescribed) {
        entries.append(entry(HarmWording(wording).text(onMissing: missing), missing.rows))
      }
    }
    for index in entries.indices {
      // They name their cause, so they can stand in for the entry of that node problem.
      entries[index].rank = 1
      entries[index].isWrongListing = true
    }
    let others = selection.remaining(operations).filter { wording.wrongListings(after: $0).isEmpty }
    let room = max(0, Self.maxNames - entries.count)
    return entries + others.prefix(room).compactMap { entry($0, .fault) }
  }

  /// The wrong listings of the main incident that neither its summary nor a task describes, in a sentence for each kind.
  func wrongListings() -> RichText {
    guard let main = wording.incidents.first else { return RichText() }
    let open = unresolvedOperations
    let stale = staleInstances(of: main)
      .filter { !isDescribed($0) && open.isDisjoint(with: $0[0].operations) }
    // Harm that is over must not push the command of a task off the screen.
    let hasCommand = wording.tasks.contains { $0.command != nil }
    let missing = main.wrongListings.borrowed.filter {
      $0.kind == .missing && !isDescribed([$0]) && !($0.isOver && hasCommand)
    }
    let kept = stale.isEmpty ? nil : text(onStale: stale)
    return paragraph(kept, HarmWording(wording).text(onMissing: Harm(missing)))
  }

  /// A request that failed or was undone has the entry of its finding instead.
  private func staleInstances(of incident: Incident) -> [[Facts.WrongListing]] {
    incident.harm.of(.stale).instances.filter { rows in
      rows.contains { $0.operations.isEmpty || !$0.isDueToRequest }
    }
  }

  private func isDescribed(_ rows: [Facts.WrongListing]) -> Bool {
    let ids = rows[0].operations + [rows[0].finding].compactMap(\.self)
    return ids.contains { selection.has(.item($0)) }
  }

  /// One entry for the rows of several instances, the longest first.
  private func entry(ofStale instances: [[Facts.WrongListing]]) -> Entry {
    entry(text(onStale: instances), instances.flatMap(\.self))
  }

  private func text(onStale instances: [[Facts.WrongListing]]) -> RichText {
    let services = instances.grouped { $0[0].subject.serviceOnly }
    let listings = services.enumerated().map { order, alike in
      let subject = alike[0][0].subject
      let name = wording.subject(instances.count == 1 ? subject.short : subject.serviceOnly)
      guard order < Self.maxTimedServices else { return name }
      let time = RoundedDuration(alike[0].longestMs, wholeSeconds: true)
      return words(
        alike[0].allSatisfy(\.isOver)
          ? WordingAnswer.keptFor(time: time, what: name) : .keptSoFar(time: time, what: name))
    }
    let message = WordingAnswer.keptMany(
      count: instances.count,
      listings: wording.abbreviatedList(listings, Self.maxServices, separator: words.listComma),
      nodes: wording.enumeration(instances.joined().map(\.node)))
    return words(message)
  }

  private func entry(_ text: @autoclosure @escaping () -> RichText, _ rows: [Facts.WrongListing])
    -> Entry
  {
    let period = rows.interval
    let time = wording.period(period, isOver: rows.allSatisfy(\.isOver))
    return event(text(), at: period.from, label: time, weight: .outage, evidence: rows[0].evidence)
  }
}
