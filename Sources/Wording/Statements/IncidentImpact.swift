import Primitives

/// The harm of an incident besides its `ImpactTable`: failed calls and requests, the lists of consumers, and outages.
struct IncidentImpact {
  private let incident: Incident
  private let wording: Wording
  private var words: Localizer { wording.words }

  init(_ incident: Incident, _ wording: Wording) {
    self.incident = incident
    self.wording = wording
  }

  var statements: [Statement] {
    let topics: [[RichText]] = [
      [lowerBound()] + failedCalls()
        + staleConsumers(wording.facts.instanceHistories(of: incident))
        + failedRequests(),
      DropWording(wording).ongoing(incident.drops) + emptyNamespaces() + emptyServices()
        + otherEmptyServices()
        + departedInstances() + [
          hiddenInstances(), DropWording(wording).lost(incident.drops), unnamedHosts(),
        ],
      disconnectedClients() + [outage()],
    ]
    var items = topics.map { $0.filter { !$0.isEmpty } }.filter { !$0.isEmpty }
    if items.isEmpty, incident.harm.isEmpty { items = [[unknownImpact()]] }
    return items.enumerated().flatMap { $1.map { Statement(.impact, $0) }.asItem($0) }
  }

  private func lowerBound() -> RichText {
    guard incident.harm.isWidespread, wording.facts.input.hasRecords else { return RichText() }
    if incident.operations.contains(where: \.isUnnamedFailure) {
      return words(WordingImpact.atLeastRequests)
    }
    return incident.harm.mayBeUndercounted ? words(WordingImpact.atLeast) : RichText()
  }

  // MARK: consumers

  private func disconnectedClients() -> [RichText] {
    incident.nodeProblems.filter {
      $0.kind == .clientsCut && $0.isOver && !$0.isFromAnswers
        && $0.nodes.count == wording.facts.nodes.count
    }
    .prefix(1).map { words(WordingImpact.clientsCut(duration: duration([$0.end - $0.start]))) }
  }

  /// The consumers whose own logs show a withdrawn instance, for the first instance that has any.
  private func staleConsumers(_ timelines: [Facts.Timeline]) -> [RichText] {
    for timeline in timelines where !timeline.consumers.isEmpty {
      let withdrawn = timeline.withdrawnPeriods
      let stale = timeline.consumers.map { consumer in
        let periods = consumer.stalePeriods(withdrawn, end: wording.lastMoment)
        return (name: consumer.name, periods: periods)
      }.filter { $0.periods.contains { incident.overlaps(from: $0.from, to: $0.to) } }
      guard !stale.isEmpty else { continue }
      return stale.grouped { $0.periods.last?.to == nil }.map { alike in
        let totals = alike.map { $0.periods.map { ($0.to ?? $0.from) - $0.from }.reduce(0, +) }
        let names = wording.enumeration(alike.map(\.name))
        let instance = wording.instanceName(timeline.subject)
        return words(
          alike[0].periods.last?.to == nil
            ? WordingImpact.consumersKeep(instance: instance, names: names)
            : .consumersKept(duration: duration(totals), instance: instance, names: names))
      }
    }
    return []
  }

  // MARK: failures

  private func failedCalls() -> [RichText] {
    let calls = incident.findings.compactMap(\.calls)
    guard !calls.isEmpty else {
      return incident.harm.isEmpty
        ? [] : [words(wording.facts.applications.isEmpty ? WordingImpact.callsUnknown : .noCalls)]
    }
    let totals = calls.grouped(by: \.consumer)
      .map { (name: $0[0].consumer, count: $0.map(\.count).reduce(0, +)) }
      .sorted { $0.count > $1.count }
    let shares = abbreviated(totals, separator: words.listComma) {
      words(WordingImpact.share(consumer: $0.name, count: $0.count))
    }
    let (count, services) = (incident.findings.callCount, wording.targets(of: calls))
    let time = span(calls.flatMap { [$0.first, $0.last] })
    let text: WordingImpact =
      totals.count == 1
      ? .callsOfOne(consumer: totals[0].name, count: count, services: services, time: time)
      : .calls(count: count, services: services, shares: shares, time: time)
    return [words(text)]
  }

  private func failedRequests() -> [RichText] {
    var sentences: [RichText] = []
    let failed = incident.operations.filter { $0.status ?? 200 >= 400 }
    if !failed.isEmpty {
      let nodes = wording.enumeration(
        failed.compactMap { ($0.requestedAt ?? $0.executedAt)?.node })
      let time = span(failed.compactMap(\.began))
      sentences.append(
        words(WordingImpact.requests(count: failed.count, nodes: nodes, time: time)))
    }
    let leaderless = incident.faults(.raftNoLeader).compactMap { $0.measured[.leaderlessMs] }
    if leaderless.contains(where: { $0 > Facts.Timeline.usualDelayMs }) {
      sentences.append(
        words(
          WordingImpact.noLeader(
            duration: duration(leaderless), nodes: nodes(of: incident.faults(.raftNoLeader)))))
    }
    let pushes = incident.faults(.pushFailed).filter { $0.subscriber != nil }
    if !pushes.isEmpty {
      let hosts = wording.enumeration(pushes.compactMap(\.subscriber))
      sentences.append(
        words(WordingImpact.notPushed(names: hosts, nodes: nodes(of: pushes))))
    }
    return sentences
  }

  // MARK: missing instances

  /// How the emptied services are spread, if over several namespaces.
  private func emptyNamespaces() -> [RichText] {
    let spaces = incident.harm.emptiness.instances.compactMap {
      $0[0].subject.listedService.namespace
    }.sorted().grouped(by: \.self)
    guard spaces.count > 1 else { return [] }
    let shares = abbreviated(spaces, separator: words.listComma) {
      words(WordingImpact.inNamespace(count: $0.count, name: words.code($0[0])))
    }
    return [words(WordingImpact.emptyNamespaces(shares: shares))]
  }

  private func emptyServices() -> [RichText] {
    incident.emptyServicesWithoutRows.grouped(by: \.healed).map { alike in
      let starts = alike.compactMap(\.lastEmptiedAt).sorted()
      var time = duration(alike.compactMap { $0.measured[.emptyMs] })
      if alike.contains(where: { $0.measured[.count] ?? 1 > 1 }) {
        time = words(WordingImpact.lastTime(duration: time))
      }
      let names = names(alike.map(\.subject.serviceOnly))
      return switch alike[0].healed {
      case true?: words(WordingImpact.wereEmpty(duration: time, names: names))
      case false?: words(WordingImpact.areEmpty(names: names, time: span(starts.suffix(1))))
      case nil: words(WordingImpact.mayBeEmpty(names: names, time: span(starts)))
      }
    }
  }

  private func otherEmptyServices() -> [RichText] {
    let issues = incident.otherEmptyServices
    guard let since = issues.compactMap(\.since).max() else { return [] }
    let names = names(issues.map(\.subject.serviceOnly))
    return [words(WordingImpact.areEmpty(names: names, time: span([since])))]
  }

  private func hiddenInstances() -> RichText {
    let subjects = incident.faults(.offlineInherited).filter(\.isOngoing).map(\.subject).filter {
      $0.service != nil || $0.ip != nil
    }
    return subjects.isEmpty ? RichText() : words(WordingImpact.noTraffic(names: names(subjects)))
  }

  /// The dead hosts that the table lacks.
  private func unnamedHosts() -> RichText {
    let hosts = incident.faults(.deadConnection).flatMap(\.instances).map(\.subject).filter {
      $0.service == nil
    }
    return hosts.isEmpty
      ? RichText() : words(WordingImpact.unnamedHosts(count: hosts.count, names: names(hosts)))
  }

  private func departedInstances() -> [RichText] {
    guard let departure = incident.departure else { return [] }
    return departure.instances.grouped { $0.returnedAt == nil }.map { alike in
      let names = names(alike.map(\.subject.serviceOnly))
      let time = duration(alike.map { ($0.returnedAt ?? $0.leftAt) - $0.leftAt })
      return words(
        alike[0].returnedAt == nil
          ? WordingImpact.hostLeft(host: departure.host, names: names)
          : .hostReturned(duration: time, host: departure.host, names: names))
    }
  }

  // MARK: the problem itself

  private func outage() -> RichText {
    func length(_ one: Facts.NodeProblem) -> Int64 {
      one.interval.from.map { (one.interval.to ?? $0) - $0 } ?? 0
    }
    let outages = incident.nodeProblems.filter {
      [.down, .paused, .silent].contains($0.kind) && !$0.hasLeft
        && (!$0.isOver || length($0) >= CivilCalendar.second)
    }
    return outages.grouped(by: \.isOver).map { alike in
      let nodes = wording.enumeration(alike.flatMap(\.nodes))
      let isOver = alike[0].isOver
      let isRepeated = alike.grouped(by: \.nodes).allSatisfy {
        $0.count > 1 || $0[0].isIntermittent
      }
      let past: WordingImpact =
        isRepeated
        ? .wasUnavailableAtTimes(nodes: nodes)
        : alike.count > 1 && zip(alike, alike.dropFirst()).allSatisfy { $0.end <= $1.start }
          ? .wasUnavailableInTurn(duration: duration(alike.map(length)), nodes: nodes)
          : .wasUnavailable(duration: duration(alike.map(length)), nodes: nodes)
      return wording.sentence(
        words(isOver ? past : .isUnavailable(nodes: nodes)),
        during: Facts.Interval(around: alike.map(\.interval)), isOver: isOver)
    }.joined(separator: words.gap)
  }

  /// Silent logs do not prove that nobody was harmed, so this is no all-clear.
  private func unknownImpact() -> RichText {
    if let main = incident.mainFinding, main.isFromAnswers { return wording.localized(main.text) }
    return wording.sentence(words(WordingImpact.notShown), during: incident)
  }

  // MARK: formatting

  private func duration(_ milliseconds: [Int64]) -> RichText { wording.lasting(milliseconds) }

  private func span(_ times: [Int64]) -> RichText {
    guard let from = times.min(), wording.clock.isKnown(from) else {
      return words(WordingAnswer.noTime)
    }
    return wording.clock.span(Facts.Interval(from: from, to: times.max()))
  }

  private func nodes(of findings: [Facts.Finding]) -> NameList {
    wording.enumeration(findings.flatMap(\.nodes.affected))
  }

  private func names(_ subjects: [Facts.Subject]) -> RichText {
    abbreviated(subjects.grouped(by: \.short), separator: words.listComma) {
      wording.subject($0[0].short)
    }
  }

  /// Describes the first few elements and counts the rest.
  private func abbreviated<Element>(
    _ all: [Element], separator: RichText, _ describe: (Element) -> RichText
  ) -> RichText {
    let limit = Wording.maxNames + 1
    let texts = all.enumerated().map { $0 < limit ? describe($1) : RichText() }
    return wording.abbreviatedList(texts, limit, separator: separator)
  }
}
