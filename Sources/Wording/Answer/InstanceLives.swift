import Primitives

/// Words the answer to a question about one instance or service: its life, each wrong listing, and its present state.
struct InstanceLives: SectionBuilder {
  /// The events of one instance, and its lines about wrong listings, that are shown without `--all`.
  private static let maxEvents = 8

  let wording: Wording
  private var maxNames: Int { Wording.maxNames }

  var lines: [RichText] {
    guard let name = facts.askedName else { return [] }
    return lives(named: name).filter { !$0.isEmpty } + presentStates(named: name) + connections
  }

  /// When and where an address was connected that occurs only in the ids of connections.
  var connections: [RichText] {
    let all = facts.connectionsWithoutListing
    guard let ip = all.first?.ip else { return [] }
    let lines = all.suffix(limit(maxNames)).map { connection -> RichText in
      let node = connection.node.map { words($0) } ?? words(WordingConnection.someNode)
      let last = clock.secondIfKnown(connection.lastSeen) ?? "–"
      let end: WordingConnection =
        connection.isClosed ? .until(time: last) : .atLeastUntil(time: last)
      guard let start = clock.secondIfKnown(connection.madeAt) else {
        return words(WordingConnection.connected(end: end, host: ip, node: node))
      }
      return words(WordingConnection.connectedSince(end: end, host: ip, node: node, start: start))
    }
    let earlier = all.count - lines.count
    return (earlier > 0 ? [words(WordingConnection.earlier(count: earlier))] : []) + lines
      + [words(WordingConnection.unknownListing)]
  }

  /// The histories of the instances that the user asked about.
  var askedTimelines: [Facts.Timeline] {
    guard let name = facts.askedName, facts.input.isHistory else { return [] }
    let named = facts.subjects(named: name)
    return facts.timelines.filter { named.contains($0.subject) && !$0.nodes.isEmpty }
  }

  private func limit(_ count: Int) -> Int { wording.options.showsAll ? .max : count }

  private func lives(named name: InputText) -> [RichText] {
    let timelines = askedTimelines
    var wanted = timelines.sorted(on: { wording.rows(of: $0.subject).longestMs }, by: >)
    var lines: [RichText] = []
    if timelines.contains(where: { $0.subject.serviceOnly.names.contains(name) }) {
      lines = timelines.grouped(by: \.subject.serviceOnly).flatMap(overview)
      if wanted.count > maxNames { wanted.removeAll { wording.rows(of: $0.subject).isEmpty } }
    }
    let shown = wanted.prefix(limit(maxNames))
    for timeline in shown {
      lines += [events(of: timeline)] + wrongListings(of: timeline)
      if case let nodes = timeline.nodesNotShown, !nodes.isEmpty {
        lines.append(words(WordingHarm.notShown(nodes: wording.enumeration(nodes))))
      }
    }
    lines += deadHosts(at: name)
    let rest = wanted.count - shown.count
    if rest > 0 { lines.append(words(WordingHarm.moreInstances(count: rest))) }
    return lines
  }

  /// The life of a dead host whose instances no line names.
  private func deadHosts(at ip: InputText) -> [RichText] {
    let all = facts.findings.filter { $0.matches(.deadConnection) }.flatMap(\.instances)
    return all.filter { $0.subject.service == nil && $0.subject.ip == ip }.map { host in
      let period = wording.period(host.period, isOver: host.period.to != nil)
      return words(WordingHarm.deadHost(host: wording.subject(host.subject), period: period))
    }
  }

  private func events(of timeline: Facts.Timeline) -> RichText {
    let shown = timeline.events.suffix(limit(Self.maxEvents))
    var clauses = shown.compactMap { event in
      let time = clock.secondIfKnown(event.at) ?? "–"
      return WordingStage(rawValue: event.kind.rawValue).map { words($0.message(time: time)) }
    }
    if clauses.isEmpty { return line(on: timeline.subject, words(WordingHarm.noEvents)) }
    if shown.count < timeline.events.count { clauses.insert("…", at: 0) }
    return line(on: timeline.subject, clauses.joined(separator: words.comma))
  }

  private func line(on subject: Facts.Subject, _ text: RichText) -> RichText {
    wording.subject(subject.short) + words.colon + text + words.stop
  }

  private func wrongListings(of timeline: Facts.Timeline) -> [RichText] {
    let groups = wording.rows(of: timeline.subject)
      .grouped { "\($0.kind) \($0.mechanism) \($0.isOver) \($0.isCutShort)" }
      .flatMap { simultaneous($0) { Facts.Interval(from: $0.from, to: $0.to) } }
      .sorted(on: { $0[0].from }, by: <)
    let lines = groups.suffix(limit(Self.maxEvents)).map(describe)
    guard lines.count < groups.count else { return lines }
    return [words(WordingHarm.earlierListings(count: groups.count - lines.count))] + lines
  }

  private func describe(_ rows: [Facts.WrongListing]) -> RichText {
    let nodes = wording.enumeration(rows.map(\.node))
    let period = wording.period(rows.interval, isOver: rows[0].isOver)
    let time = wording.lasting(rows.byNode.map(\.milliseconds))
    let harm = HarmWording(wording)
    let why =
      rows[0].mechanism == .requestFailed ? harm.failure(behind: rows) : words(rows[0].mechanism)
    var text = words(
      rows[0].kind == .stale
        ? WordingHarm.stale(nodes: nodes, period: period, time: time, why: why)
        : .missing(nodes: nodes, period: period, time: time, why: why))
    if let request = harm.rejectedRequest(behind: rows),
      let line = facts.evidence.read(Array(request.evidence.prefix(1))).first
    {
      let place = words.code("\(line.file):\(line.line)")
      text +=
        words.gap
        + words(
          WordingHarm.failedRequest(place: place, time: clock.secondIfKnown(request.began) ?? "–"))
    }
    return rows[0].isCutShort ? text + words.gap + words(WordingHarm.cutShort) : text
  }

  /// How many of a service's instances were listed wrongly, and when nodes listed none of them.
  private func overview(of timelines: [Facts.Timeline]) -> [RichText] {
    let service = timelines[0].subject.serviceOnly
    let rows = facts.wrongListings.filter { $0.isCertain && $0.subject.serviceOnly == service }
    var empty = Harm(rows).emptiness.rows.map { (node: $0.node, period: $0.period) }
    // A service is also empty, without any wrong listing, when all its providers have stopped.
    for finding in facts.findings
    where finding.isEmptyService && finding.subject.serviceOnly == service {
      let period = Facts.Interval(
        from: finding.lastEmptiedAt, to: finding.isOngoing ? nil : finding.interval.to)
      let isKnown = empty.contains { $0.period.reaches(into: period) }
      if !isKnown { empty += finding.nodes.affected.map { ($0, period) } }
    }
    let total = WordingHarm.service(
      count: timelines.count, name: wording.subject(service), wrong: rows.byInstance.count)
    let groups = simultaneous(empty, \.period).sorted(on: { $0[0].period.start }, by: <)
    return [words(total)]
      + groups.map { alike in
        let nodes = wording.enumeration(alike.map(\.node))
        let whole = Facts.Interval(around: alike.map(\.period))
        let period = wording.period(whole, isOver: alike[0].period.to != nil)
        return words(WordingHarm.empty(nodes: nodes, period: period))
      }
  }

  /// Groups what began and ended on several nodes within the usual time of a sync.
  private func simultaneous<Item>(_ all: [Item], _ period: (Item) -> Facts.Interval) -> [[Item]] {
    all.reduce(into: []) { groups, next in
      let own = period(next)
      let index = groups.map { period($0[0]) }.firstIndex {
        max(abs(own.start - $0.start), abs(own.end - $0.end)) <= Facts.Timeline.usualDelayMs
      }
      if let index { groups[index].append(next) } else { groups.append([next]) }
    }
  }

  /// The present state of the instances, if nothing else is said about them.
  private func presentStates(named name: InputText) -> [RichText] {
    guard let status = facts.status, facts.operations.isEmpty else { return [] }
    let named = facts.subjects(named: name)
    let rows = status.instances.filter { !$0.nodes.isEmpty && named.contains($0.subject) }
    return wording.lines(for: rows, more: WordingStatusTable.moreInstances) {
      presentState(of: $0, in: status)
    }
  }

  /// A sentence such as "10.0.1.21:8080 (orders): online on all nodes since 07:44:18".
  private func presentState(of row: ClusterStatus.Row, in status: ClusterStatus) -> RichText {
    let groups = row.nodes.sorted { $0.key < $1.key }.grouped(by: \.value.state)
    let isEverywhere = groups.count == 1 && row.nodes.count > 1 && status.membersWithoutLogs.isEmpty
    let clauses = groups.map { group -> RichText in
      let state = group[0].value.state
      let nodes = isEverywhere ? words(WordingTask.allNodes) : wording.list(group.map(\.key))
      guard let time = clock.secondIfKnown(group.compactMap(\.value.since).max()) else {
        return words(WordingStatusTable.stateOn(nodes: nodes, state: state))
      }
      return words(WordingStatusTable.stateOnSince(nodes: nodes, state: state, time: time))
    }
    return line(on: row.subject, clauses.joined(separator: words.semicolon))
  }
}
