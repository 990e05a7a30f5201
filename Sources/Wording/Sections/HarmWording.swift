import Primitives

/// Words wrong listings, in sentences that are true of each instance that they count.
struct HarmWording: SectionBuilder {
  /// The most nodes that "or" joins.
  private static let maxAlternatives = NodeProblemGroup.manyNodes

  let wording: Wording

  /// A statement for each kind of wrong listing, with the services in the order of their harm to the incident.
  func statements(on harm: Harm, in incident: Incident? = nil) -> [Statement] {
    harm.impacts.map { statement(on: $0, in: incident) }
  }

  func text(on harm: Harm) -> RichText { wording.paragraph(statements(on: harm)) }

  func text(onMissing harm: Harm) -> RichText {
    wording.paragraph(statements(on: harm).filter { $0.harmKind == .missing })
  }

  private func statement(on impact: Impact, in incident: Incident?) -> Statement {
    guard let fates = Fates(impact.harm) else { return Statement(on: impact.kind, RichText()) }
    let nameLimit = fates.longest == nil ? Wording.maxNames : Wording.maxNames - 1
    let main = sentence(on: fates.main, impact.kind, in: incident, nameLimit: nameLimit)
    let others = fates.others.map { others in
      let count = others.harm.instanceCount
      let noun = impact.kind == .empty ? WordingFate.moreServices : WordingFate.moreInstances
      let more = Counted(noun(count), count)
      let likewise = impact.kind == .missing ? WordingFate.othersMissing : WordingFate.others
      return say(
        impact.harm.isOver ? likewise(more, place(others), time(others)) : .earlier(more: more))
    }
    var record: RichText?
    if let longest = fates.longest, let first = longest.harm.first {
      let name = wording.subject(first.subject.serviceOnly)
      record = say(
        .longest(name: name, nodes: place(longest), time: self.longest(of: longest.harm)))
    }
    func paragraph(_ sentences: RichText?...) -> RichText {
      sentences.compactMap(\.self).map(wording.asSentence).joined(separator: words.gap)
    }
    var statement = Statement(on: impact.kind, paragraph(main, others, record))
    if let others = fates.others,
      !impact.harm.isOver || others.harm.instanceCount < fates.main.harm.instanceCount
    {
      statement.brief = paragraph(main, record)
    }
    return statement
  }

  private func sentence(on fate: Fate, _ kind: HarmKind, in incident: Incident?, nameLimit: Int)
    -> RichText
  {
    let harm = fate.harm
    guard let first = harm.first else { return RichText() }
    let services =
      incident?.services(of: harm) ?? harm.byService.compactMap { $0.first?.subject.serviceOnly }
    var who = subject(of: harm, kind, like: first)
    // Two instances are named by their addresses, and more by their services.
    var names = services
    var more = kind == .empty ? WordingNote.andMore : WordingNote.andMoreServices
    if harm.instanceCount == 1 {
      names = []
    } else if !harm.isWidespread, kind != .empty, first.subject.ip != nil {
      names = harm.instances.map { $0[0].subject }
      more = WordingNote.andMore
    } else if services.count == 1 {
      who = say(.ofService(name: wording.subject(services[0]), who: who))
      names = []
    }
    let text = say(predicate(on: fate, kind, who: who)).capitalized
    guard !names.isEmpty else { return text }
    // One more name is shorter than "and 1 more service".
    let most = names.count == nameLimit + 1 ? names.count : nameLimit
    let forms = (1...most).reversed().map { limit in
      text + words.colon + wording.firstFew(names, limit: limit, more: more)
    }
    return wording.firstShort(forms + [text])
  }

  /// The name of the only instance or service, or else their number.
  private func subject(of harm: Harm, _ kind: HarmKind, like first: Facts.WrongListing) -> RichText
  {
    let count = harm.instanceCount
    switch kind {
    case .empty where count == 1: return wording.subject(first.subject.serviceOnly)
    case .empty: return say(.services(count: count))
    case _ where count == 1: return wording.instanceName(first.subject)
    case .missing: return say(.running(count: count))
    default:
      if harm.hasOnly(.requestFailed) { return say(.notWithdrawn(count: count)) }
      if harm.hasOnly(.offlineNotReceived) { return say(.offline(count: count)) }
      if harm.hasOnly(.oldConnection, .deadConnection) { return say(.stopped(count: count)) }
      return say(.withdrawn(count: count))
    }
  }

  private func predicate(on fate: Fate, _ kind: HarmKind, who: RichText) -> WordingFate {
    let count = fate.harm.instanceCount
    let nodes = place(fate)
    let time = time(fate)
    return switch (kind, count == 1, fate.harm.isOver) {
    case (.empty, _, true): .wereEmpty(nodes: nodes, time: time, who: who)
    case (.empty, _, false): .areEmpty(nodes: nodes, time: time, who: Counted(who, count))
    case (.missing, true, true): .wasMissing(nodes: nodes, time: time, who: who)
    case (.missing, true, false): .isMissing(nodes: nodes, time: time, who: who)
    case (.missing, false, true): .wereMissing(nodes: nodes, time: time, who: who)
    case (.missing, false, false): .areMissing(nodes: nodes, time: time, who: who)
    case (.stale, true, let isOver) where fate.harm.hasOnly(.requestFailed):
      // While it lasts, its task has the status.
      (isOver ? WordingFate.stayedAfterFailure : WordingFate.staysAfterFailure)(
        failure(behind: fate.harm.rows, hasStatus: isOver), nodes, time, who)
    case (_, true, true): .wasStale(nodes: nodes, time: time, who: who)
    case (_, true, false): .isStale(nodes: nodes, time: time, who: who)
    case (_, false, true): .wereStale(nodes: nodes, time: time, who: who)
    case (_, false, false): .areStale(nodes: nodes, time: time, who: who)
    }
  }

  /// The request that got an error, and so left these rows of one instance.
  func rejectedRequest(behind rows: [Facts.WrongListing]) -> Facts.Operation? {
    guard let row = rows.first, row.mechanism == .requestFailed else { return nil }
    return facts.operations.borrowed.first { $0.isRejected && row.operations.contains($0.id) }
  }

  /// A clause such as "its offline failed (500)".
  func failure(behind rows: [Facts.WrongListing], hasStatus: Bool = true) -> RichText {
    guard let request = rejectedRequest(behind: rows), let status = request.status else {
      return words(Facts.WrongListing.Mechanism.requestFailed)
    }
    let failure = say(request.guess.kind == .offline ? .offlineFailed : .removalFailed)
    return hasStatus ? say(.withStatus(failure: failure, status: status)) : failure
  }

  /// The longest time, marked as a minimum if the logs do not show its end.
  func longest(of harm: Harm) -> RichText {
    let time = RoundedDuration(atLeastOneSecond: harm.longestMs)
    return harm.isLongestCutShort ? words(WordingSync.atLeast(time: time)) : words(time)
  }

  /// For how long, or since when; empty if that differs among the instances.
  private func time(_ fate: Fate) -> RichText {
    guard fate.harm.isOver else {
      return clock.secondIfKnown(fate.since).map { say(.since(time: $0)) } ?? RichText()
    }
    guard let durations = fate.durationsMs else { return RichText() }
    guard fate.isIntermittent else { return say(.lasting(time: wording.lasting(durations))) }
    return say(.lasting(time: WordingSummary.onAndOff(time: wording.duration(of: durations))))
  }

  private func place(_ fate: Fate) -> RichText {
    switch fate.place {
    case .each(let nodes): return place(nodes, isOnEach: true)
    case .some(let nodes): return place(nodes, isOnEach: false)
    case .sides(let sides):
      let parts = sides.map { say(.side(count: $0.count, nodes: place($0.nodes, isOnEach: true))) }
      return say(.sides(parts: parts.joined(separator: words.comma)))
    }
  }

  /// "on node1 and node2" if each was wrong about each instance, or else "on node1 or node2".
  func place(_ nodes: [InputText], isOnEach: Bool) -> RichText {
    if isOnEach, areAll(nodes) { return words(WordingHarm.onAllNodes) }
    guard let names = names(nodes, isOnEach: isOnEach) else {
      return words(WordingHarm.onSomeNodes)
    }
    return words(WordingHarm.onNodes(nodes: names))
  }

  func areAll(_ nodes: [InputText]) -> Bool {
    nodes.count > 2 && nodes.count == facts.nodes.count && facts.hasAllMembers
  }

  /// The nodes joined by "and" or by "or"; nil for too many alternatives.
  func names(_ nodes: [InputText], isOnEach: Bool) -> RichText? {
    guard !isOnEach, nodes.count > 1, let last = nodes.last else { return words(NameList(nodes)) }
    guard nodes.count <= Self.maxAlternatives else { return nil }
    return words(WordingNote.either(last: last, names: wording.list(nodes.dropLast())))
  }

  private func say(_ message: WordingFate) -> RichText { words(message) }
}
