import Primitives

// The answer to a question about one instance or service: its life, and each wrong listing.
extension ShortAnswerBuilder {
  /// The events of one instance, and its lines about wrong listings, that are shown without `--all`.
  private static let maxEvents = 8

  /// The histories of the instances that the user asked about.
  var askedTimelines: [Facts.Timeline] {
    guard let name = facts.askedName, facts.input.isHistory else { return [] }
    let named = facts.subjects(named: name)
    return facts.timelines.filter { named.contains($0.subject) && !$0.nodes.isEmpty }
  }

  func lives() -> [RichText] {
    guard let name = facts.askedName else { return [] }
    let own = askedTimelines
    let isService = own.contains { $0.subject.serviceOnly.names.contains(name) }
    let ranked = own.sorted(on: { wording.rows(of: $0.subject).longestMs }, by: >)
    let wanted =
      isService && own.count > Self.maxNames
      ? ranked.filter { !wording.rows(of: $0.subject).isEmpty } : ranked
    let shown = wanted.prefix(wording.options.showsAll ? .max : Self.maxNames)
    var lines = isService ? own.grouped(by: \.subject.serviceOnly).flatMap(overview) : []
    lines += shown.flatMap { [events(of: $0)] + wrongListings(of: $0) + [unknownNodes(of: $0)] }
    lines += deadHosts()
    if wanted.count > shown.count {
      lines.append(words(WordingHarm.moreInstances(count: wanted.count - shown.count)))
    }
    return lines.filter { !$0.isEmpty }
  }

  /// The life of a dead host whose instances no line names.
  private func deadHosts() -> [RichText] {
    let all = facts.findings.filter { $0.matches(.deadConnection) }.flatMap(\.instances)
    return all.filter { $0.subject.service == nil && $0.subject.ip == facts.askedName }.map {
      let period = wording.period($0.period, isOver: $0.period.to != nil)
      return words(WordingHarm.deadHost(host: wording.subject($0.subject), period: period))
    }
  }

  private func events(of timeline: Facts.Timeline) -> RichText {
    let shown = timeline.events.suffix(wording.options.showsAll ? .max : Self.maxEvents)
    let clauses = shown.compactMap { event in
      WordingStage(rawValue: event.kind.rawValue).map {
        words($0.message(time: time(event.at) ?? "–"))
      }
    }
    let text =
      clauses.isEmpty
      ? words(WordingHarm.noEvents)
      : ((shown.count < timeline.events.count ? ["…"] : []) + clauses).joined(
        separator: words.comma)
    return wording.subject(timeline.subject.short) + words.colon + text + words.stop
  }

  private func wrongListings(of timeline: Facts.Timeline) -> [RichText] {
    let groups = wording.rows(of: timeline.subject).grouped {
      "\($0.kind) \($0.mechanism) \($0.isOver) \($0.isCutShort)"
    }
    .flatMap { simultaneous($0) { Facts.Interval(from: $0.from, to: $0.to) } }.sorted(
      on: { $0[0].from }, by: <)
    let shown = groups.suffix(wording.options.showsAll ? .max : Self.maxEvents)
    let lines = shown.map { rows -> RichText in
      let (first, nodes) = (rows[0], wording.enumeration(rows.map(\.node)))
      let period = wording.period(rows.interval, isOver: first.isOver)
      let (time, why) = (
        wording.lasting(rows.byNode.map(\.milliseconds)), WordingMechanism(first.mechanism)
      )
      let says: WordingHarm =
        first.kind == .stale
        ? .stale(nodes: nodes, period: period, time: time, why: why)
        : .missing(nodes: nodes, period: period, time: time, why: why)
      return [words(says), first.isCutShort ? words(WordingHarm.cutShort) : RichText()].joined(
        separator: words.gap)
    }
    return
      (shown.count < groups.count
      ? [words(WordingHarm.earlierListings(count: groups.count - shown.count))] : []) + lines
  }

  private func unknownNodes(of timeline: Facts.Timeline) -> RichText {
    let nodes = timeline.nodesNotShown
    return nodes.isEmpty
      ? RichText() : words(WordingHarm.notShown(nodes: wording.enumeration(nodes)))
  }

  /// How many of a service's instances were listed wrongly, and when nodes listed none of them.
  private func overview(of timelines: [Facts.Timeline]) -> [RichText] {
    let service = timelines[0].subject.serviceOnly
    let rows = facts.wrongListings.filter { $0.isCertain && $0.subject.serviceOnly == service }
    let name = wording.subject(service)
    var empty = Harm(rows).emptiness.rows.map { (node: $0.node, period: $0.period) }
    // A service is also empty, without any wrong listing, when all its providers have stopped.
    for finding in facts.findings
    where finding.isEmptyService && finding.subject.serviceOnly == service {
      let period = Facts.Interval(
        from: finding.lastEmptiedAt, to: finding.isOngoing ? nil : finding.interval.to)
      if !empty.contains(where: {
        $0.period.from ?? .min < period.to ?? .max && period.from ?? .min < $0.period.to ?? .max
      }) {
        empty += finding.nodes.affected.map { ($0, period) }
      }
    }
    let lines = simultaneous(empty, \.period).sorted(on: { $0[0].period.from ?? 0 }, by: <).map {
      alike in
      let period =
        wording.period(
          Facts.Interval(around: alike.map(\.period)), isOver: alike[0].period.to != nil)
      return words(
        WordingHarm.empty(nodes: wording.enumeration(alike.map(\.node)), period: period))
    }
    return [
      words(WordingHarm.service(count: timelines.count, name: name, wrong: rows.byInstance.count))
    ] + lines
  }

  /// Groups what began and ended on several nodes within the usual time of a sync.
  private func simultaneous<Element>(_ all: [Element], _ period: (Element) -> Facts.Interval)
    -> [[Element]]
  {
    all.reduce(into: []) { groups, next in
      let index = groups.firstIndex { group in
        let (first, other) = (period(group[0]), period(next))
        return [(first.from, other.from), (first.to, other.to)].allSatisfy {
          abs(($0 ?? 0) - ($1 ?? 0)) <= Facts.Timeline.usualDelayMs
        }
      }
      if let index { groups[index].append(next) } else { groups.append([next]) }
    }
  }
}

extension WordingMechanism {
  init(_ mechanism: Facts.WrongListing.Mechanism) {
    self =
      switch mechanism {
      case .oldConnection: .oldConnection
      case .offlineNotReceived: .offlineNotReceived
      case .removalNotReceived: .removalNotReceived
      case .registrationNotReceived: .registrationNotReceived
      case .cameBack: .cameBack
      case .requestFailed: .requestFailed
      case .droppedWhileAlive: .droppedWhileAlive
      case .notLoaded: .notLoaded
      case .deadConnection: .deadConnection
      case .copyFailed: .copyFailed
      case .registrationFailed: .registrationFailed
      case .oldStore: .oldStore
      case .unknown: .unknown
      }
  }
}
