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
      if !isFew, stale.count > 1 {
        if wording.options.showsAll || !stale.allSatisfy(isDescribed) {
          entries.append(entry(ofStale: stale))
        }
      } else {
        for rows in stale where !isDescribed(rows) {
          let operation = operations.first { rows[0].operations.contains($0.id) }
          entries.append(operation.flatMap { entry($0, .outage) } ?? entry(ofStale: [rows]))
        }
      }
      let missing = incident.harm.of(.missing)
      if !missing.instances.allSatisfy(isDescribed) {
        entries.append(entry(HarmWording(wording).sentence(on: missing), missing.rows))
      }
    }
    let others = selection.remaining(operations).filter {
      wording.wrongListings(after: $0).isEmpty
    }
    // They name their cause, so they can stand in for the entry of that node problem.
    return entries.map {
      var entry = $0
      (entry.rank, entry.isWrongListing) = (1, true)
      return entry
    } + others.prefix(max(0, Self.maxNames - entries.count)).compactMap { entry($0, .fault) }
  }

  /// The wrong listings of the main incident that neither its summary nor a task describes, in a sentence for each kind.
  func wrongListings() -> RichText {
    guard let main = wording.incidents.first else { return RichText() }
    let open = Set(facts.unresolvedIssues.compactMap(\.operation))
    let stale = staleInstances(of: main).filter {
      !isDescribed($0) && open.isDisjoint(with: $0[0].operations)
    }
    // Harm that is over must not push the command of a task off the screen.
    let hasCommand = wording.tasks.contains { $0.command != nil }
    let missing = main.wrongListings.borrowed.filter {
      $0.kind == .missing && !isDescribed([$0]) && !($0.isOver && hasCommand)
    }
    let first =
      stale.isEmpty
      ? RichText() : entry(ofStale: stale).paragraph(words)
    return [first, HarmWording(wording).sentence(on: Harm(missing))].joined(separator: words.gap)
  }

  /// A request that failed or was undone has the entry of its finding instead.
  private func staleInstances(of incident: Incident) -> [[Facts.WrongListing]] {
    incident.harm.of(.stale).instances.filter { rows in
      rows.contains {
        $0.operations.isEmpty || ![.cameBack, .requestFailed].contains($0.mechanism)
      }
    }
  }

  private func isDescribed(_ rows: [Facts.WrongListing]) -> Bool {
    (rows[0].operations + [rows[0].finding].compactMap(\.self)).contains {
      selection.has(.item($0))
    }
  }

  /// One entry for the rows of several instances, the longest first.
  private func entry(ofStale instances: [[Facts.WrongListing]]) -> Entry {
    let services = instances.grouped { $0[0].subject.serviceOnly }.enumerated().map {
      order, alike in
      let subject = alike[0][0].subject
      let name = wording.subject(instances.count == 1 ? subject.short : subject.serviceOnly)
      guard order < Self.maxTimedServices else { return name }
      let time = RoundedDuration(alike[0].longestMs, wholeSeconds: true)
      return words(
        alike[0].allSatisfy(\.isOver)
          ? WordingAnswer.keptFor(time: time, what: name) : .keptSoFar(time: time, what: name))
    }
    let rows = instances.flatMap(\.self)
    let says = WordingAnswer.keptMany(
      count: instances.count,
      listings: wording.abbreviatedList(services, Self.maxServices, separator: words.listComma),
      nodes: wording.enumeration(rows.map(\.node)))
    return entry(words(says), rows)
  }

  private func entry(_ says: RichText, _ rows: [Facts.WrongListing]) -> Entry {
    Entry(
      at: rows.interval.from ?? 0,
      time: wording.period(rows.interval, isOver: rows.allSatisfy(\.isOver)),
      statements: [Statement(.harm, says)], weight: .outage, evidence: rows[0].evidence)
  }
}
