import Primitives

/// The harm of an incident besides its `ImpactTable`: failed calls and requests, the lists of consumers, and outages.
struct IncidentImpact: IncidentPart {
  let incident: Incident
  let wording: Wording

  /// One list item each for what consumers saw, what was missing, and the fault itself.
  var statements: [Statement] {
    let ofConsumers = [failedCalls(), staleConsumers(), failedRequests()]
    let ofInstances = [
      lowerBound(), emptyNamespaces(), emptyServices(), otherEmptyServices(),
      departedInstances(), hiddenInstances(), unnamedHosts(),
    ]
    var items = [ofConsumers, ofInstances, [disconnectedClients(), [outages()]]]
      .map { $0.joined().filter { !$0.isEmpty } }.filter { !$0.isEmpty }
    if items.isEmpty, incident.harm.isEmpty { items = [[unknownImpact()]] }
    return items.enumerated().flatMap { $1.map { Statement(.impact, $0) }.asItem($0) }
  }

  private func say(_ message: WordingImpact) -> RichText { words(message) }

  private func lowerBound() -> [RichText] {
    guard incident.harm.isWidespread, facts.input.hasRecords else { return [] }
    if incident.operations.contains(where: \.isUnnamedFailure) { return [say(.atLeastRequests)] }
    return incident.harm.mayBeUndercounted ? [say(.atLeast)] : []
  }

  // MARK: consumers

  private func disconnectedClients() -> [RichText] {
    let cuts = incident.nodeProblems.filter { $0.kind == .clientsCut && $0.isOver }
    let cut = cuts.first { !$0.isFromAnswers && $0.nodes.count == facts.nodes.count }
    guard let cut else { return [] }
    return [say(.clientsCut(duration: wording.lasting([cut.end - cut.start])))]
  }

  /// The consumers whose own logs show a withdrawn instance, for the first instance that has any.
  private func staleConsumers() -> [RichText] {
    for timeline in facts.instanceHistories(of: incident) where !timeline.consumers.isEmpty {
      let withdrawn = timeline.withdrawnPeriods
      let stale = timeline.consumers.map { consumer in
        (name: consumer.name, periods: consumer.stalePeriods(withdrawn, end: wording.lastMoment))
      }.filter { $0.periods.contains { incident.overlaps(from: $0.from, to: $0.to) } }
      guard !stale.isEmpty else { continue }
      let instance = wording.instanceName(timeline.subject)
      return stale.grouped { $0.periods.last?.to == nil }.map { alike in
        let names = wording.enumeration(alike.map(\.name))
        guard alike[0].periods.last?.to != nil else {
          return say(.consumersKeep(instance: instance, names: names))
        }
        let totals = alike.map { $0.periods.map(\.span.durationMs).reduce(0, +) }
        let duration = wording.lasting(totals)
        return say(.consumersKept(duration: duration, instance: instance, names: names))
      }
    }
    return []
  }

  // MARK: failures

  private func failedCalls() -> [RichText] {
    let calls = incident.failedCalls
    guard !calls.isEmpty else {
      if incident.harm.isEmpty { return [] }
      return [say(facts.applications.isEmpty ? .callsUnknown : .noCalls)]
    }
    let totals = calls.grouped(by: \.consumer)
      .map { (name: $0[0].consumer, count: $0.map(\.count).reduce(0, +)) }
      .sorted { $0.count > $1.count }
    let count = incident.findings.callCount
    let services = wording.targets(of: calls)
    let time = span(calls.flatMap { [$0.first, $0.last] })
    guard totals.count > 1 else {
      let name = totals[0].name
      return [say(.callsOfOne(consumer: name, count: count, services: services, time: time))]
    }
    let shares = abbreviated(totals) { say(.share(consumer: $0.name, count: $0.count)) }
    return [say(.calls(count: count, services: services, shares: shares, time: time))]
  }

  private func failedRequests() -> [RichText] {
    var sentences: [RichText] = []
    let failed = incident.operations.filter(\.isRejected)
    if !failed.isEmpty {
      let nodes = wording.enumeration(failed.compactMap(\.firstSeen?.node))
      let time = span(failed.compactMap(\.began))
      sentences.append(say(.requests(count: failed.count, nodes: nodes, time: time)))
    }
    let leaderless = incident.faults(.raftNoLeader)
    let times = leaderless.compactMap { $0.measured[.leaderlessMs] }
    if times.contains(where: { $0 > Facts.Timeline.usualDelayMs }) {
      let nodes = wording.enumeration(leaderless.flatMap(\.nodes.affected))
      sentences.append(say(.noLeader(duration: wording.lasting(times), nodes: nodes)))
    }
    let pushes = incident.faults(.pushFailed).filter { $0.subscriber != nil }
    if !pushes.isEmpty {
      let hosts = wording.enumeration(pushes.compactMap(\.subscriber))
      let nodes = wording.enumeration(pushes.flatMap(\.nodes.affected))
      sentences.append(say(.notPushed(names: hosts, nodes: nodes)))
    }
    return sentences
  }

  // MARK: missing instances

  /// How the emptied services are spread, if over several namespaces.
  private func emptyNamespaces() -> [RichText] {
    let services = incident.harm.emptiness.instances.map { $0[0].subject.listedService }
    let spaces = services.compactMap(\.namespace).sorted().grouped(by: \.self)
    guard spaces.count > 1 else { return [] }
    let shares = abbreviated(spaces) { say(.inNamespace(count: $0.count, name: words.code($0[0]))) }
    return [say(.emptyNamespaces(shares: shares))]
  }

  private func emptyServices() -> [RichText] {
    incident.emptyServicesWithoutRows.grouped(by: \.healed).map { alike in
      let starts = alike.compactMap(\.lastEmptiedAt).sorted()
      var time = wording.lasting(alike.compactMap { $0.measured[.emptyMs] })
      if alike.contains(where: { $0.measured[.count] ?? 1 > 1 }) {
        time = say(.lastTime(duration: time))
      }
      let names = names(alike.map(\.subject.serviceOnly))
      return switch alike[0].healed {
      case true?: say(.wereEmpty(duration: time, names: names))
      case false?: say(.areEmpty(names: names, time: span(starts.suffix(1))))
      case nil: say(.mayBeEmpty(names: names, time: span(starts)))
      }
    }
  }

  private func otherEmptyServices() -> [RichText] {
    let issues = incident.otherEmptyServices
    guard let since = issues.compactMap(\.since).max() else { return [] }
    let names = names(issues.map(\.subject.serviceOnly))
    return [say(.areEmpty(names: names, time: span([since])))]
  }

  private func hiddenInstances() -> [RichText] {
    let hidden = incident.faults(.offlineInherited).filter { $0.isOngoing && $0.subject.isNamed }
    return hidden.isEmpty ? [] : [say(.noTraffic(names: names(hidden.map(\.subject))))]
  }

  /// The dead hosts that the table lacks.
  private func unnamedHosts() -> [RichText] {
    let dead = incident.faults(.deadConnection).flatMap(\.instances).map(\.subject)
    let hosts = dead.filter { $0.service == nil }
    return hosts.isEmpty ? [] : [say(.unnamedHosts(count: hosts.count, names: names(hosts)))]
  }

  private func departedInstances() -> [RichText] {
    guard let departure = incident.departure else { return [] }
    return departure.instances.grouped { $0.registeredAgainAt == nil }.map { alike in
      let names = names(alike.map(\.subject.serviceOnly))
      let times = alike.compactMap { instance in
        instance.registeredAgainAt.map { $0 - instance.leftAt }
      }
      guard !times.isEmpty else { return say(.hostLeft(host: departure.host, names: names)) }
      return say(
        .hostReturned(duration: wording.lasting(times), host: departure.host, names: names))
    }
  }

  // MARK: the problem itself

  private func outages() -> RichText {
    let outages = incident.nodeProblems.filter { problem in
      guard [.down, .paused, .silent].contains(problem.kind), !problem.hasLeft else { return false }
      return !problem.isOver || problem.interval.durationMs >= CivilCalendar.second
    }
    return outages.grouped(by: \.isOver).map { alike in
      let period = Facts.Interval(around: alike.map(\.interval))
      return wording.sentence(say(unavailability(alike)), during: period, isOver: alike[0].isOver)
    }.joined(separator: words.gap)
  }

  private func unavailability(_ alike: [Facts.NodeProblem]) -> WordingImpact {
    let nodes = wording.enumeration(alike.flatMap(\.nodes))
    guard alike[0].isOver else { return .isUnavailable(nodes: nodes) }
    if alike.grouped(by: \.nodes).allSatisfy({ $0.count > 1 || $0[0].isIntermittent }) {
      return .wasUnavailableAtTimes(nodes: nodes)
    }
    let duration = wording.lasting(alike.map(\.interval.durationMs))
    if alike.areInTurn {
      return .wasUnavailableInTurn(duration: duration, nodes: nodes)
    }
    return .wasUnavailable(duration: duration, nodes: nodes)
  }

  /// Silent logs do not prove that nobody was harmed, so this is no all-clear.
  private func unknownImpact() -> RichText {
    if let main = incident.mainFinding, main.isFromAnswers { return wording.localized(main.text) }
    return wording.sentence(say(.notShown), during: incident.interval, isOver: incident.isOver)
  }

  // MARK: formatting

  private func span(_ times: [Int64]) -> RichText {
    guard let from = times.min(), clock.isKnown(from) else { return words(WordingAnswer.noTime) }
    return clock.span(Facts.Interval(from: from, to: times.max()))
  }

  private func names(_ subjects: [Facts.Subject]) -> RichText {
    abbreviated(subjects.map(\.short).distinct, wording.subject)
  }

  /// Describes the first few elements and counts the rest.
  private func abbreviated<Item>(_ all: [Item], _ describe: (Item) -> RichText) -> RichText {
    wording.firstFew(all, limit: Wording.maxNames + 1, name: describe)
  }
}
