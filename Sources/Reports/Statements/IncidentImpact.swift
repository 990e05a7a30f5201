import Analysis
import Detectors
import Primitives

/// The harm of an incident in the user's terms: wrong lists, failed calls and requests, and missing instances.
struct IncidentImpact {
  private let incident: Incident
  private let sections: ReportSections
  private var words: Localizer { sections.words }

  /// An instance with the nodes that listed it wrongly; `nodes` is never empty.
  private struct ListedInstance {
    var subject: Report.Subject
    var timeline: Report.Timeline?
    var nodes: [ListedTime]
  }

  init(_ incident: Incident, _ sections: ReportSections) {
    self.incident = incident
    self.sections = sections
  }

  /// The statements of at most four list items.
  var statements: [Statement] {
    let timelines = sections.instanceHistories(of: incident)
    let listed = listedInstances(timelines)
    let kept = staleConsumers(timelines)
    let topics: [[RichText]] = [
      failedCalls(),
      listed.prefix(1).map { describe($0, withSubscribers: kept.isEmpty) } + kept
        + otherInstances(listed.dropFirst()),
      emptyServices() + otherEmptyServices() + failedRequests(),
      missingInstances(),
    ]
    var items = topics.map { $0.filter { !$0.isEmpty }.map { Statement(.impact, $0) } }
    items[items.count - 1] += incompleteLists()
    items.removeAll(where: \.isEmpty)
    let outage = outage()
    if items.count < topics.count {
      items.append([Statement(.impact, items.isEmpty && outage.isEmpty ? unknownImpact() : outage)])
    }
    return items.enumerated().flatMap { $1.asItem($0) }
  }

  // MARK: wrong lists

  /// The instance of the main operation first, then the longest.
  private func listedInstances(_ timelines: [Report.Timeline]) -> [ListedInstance] {
    let main = incident.operations.first?.id ?? ""
    return incident.wrongListings.filter { $0.kind == .stale && $0.isCertain }.byInstance.sorted(
      on: { $0[0].operations.contains(main) ? 0 : 1 }, by: <
    ).map { rows in
      ListedInstance(
        subject: rows[0].subject,
        timeline: timelines.first { $0.subject.isSame(as: rows[0].subject) }, nodes: rows.byNode)
    }
  }

  private func describe(_ instance: ListedInstance, withSubscribers: Bool) -> RichText {
    let sorted = instance.nodes.sorted(on: { ($0.isOver ? 0 : 1, $0.milliseconds) }, by: >)
    let worst = sorted.prefix {
      $0.isOver == sorted[0].isOver
        && sorted[0].milliseconds - $0.milliseconds <= Report.Timeline.usualDelayMs
    }
    let request = incident.operations.first { $0.id == sorted[0].rows[0].operations.first }
    let isOffline = request.map { [.offline, .write].contains($0.guess.kind) } ?? false
    let state: WordingImpact = isOffline ? .offline : .gone
    let name = sections.instanceName(instance.subject)
    func clause(_ nodes: ArraySlice<ListedTime>, _ wording: (RichText, NameList) -> WordingImpact)
      -> RichText
    {
      guard let first = nodes.first else { return RichText() }
      var time = duration(nodes.map(\.milliseconds))
      if first.isOver, first.periods.count > 1 { time = words(WordingImpact.inAll(duration: time)) }
      return words(wording(time, sections.enumeration(nodes.map(\.node))))
    }
    let listed = clause(worst) {
      sorted[0].isOver || incident.isOver
        ? .listed(duration: $0, instance: name, nodes: $1, state: state)
        : .stillListed(duration: $0, instance: name, nodes: $1, state: state)
    }
    let clauses = [
      listed, clause(sorted.dropFirst(worst.count), WordingImpact.alsoListed),
      withSubscribers ? subscribers(of: instance) : RichText(),
    ]
    return clauses.joined(separator: words.semicolon) + words.stop
  }

  /// A clause on the consumers to which the nodes pushed the wrong list.
  ///
  /// The analysis does not keep the receiver of every push, so this reads it from the few that are cited.
  private func subscribers(of instance: ListedInstance) -> RichText {
    let cited = instance.nodes.flatMap { wrong in
      let periods = instance.timeline?.nodes.first { $0.node == wrong.node }?.periods ?? []
      return periods.filter { period in
        period.state == .shown
          && wrong.periods.contains {
            $0.from ?? .min < period.to ?? .max && $0.to ?? .max > period.from ?? .min
          }
      }.suffix(ReportSections.maxNames).flatMap(\.evidence)
    }
    let hosts = sections.report.evidence.read(cited).map(\.pushTarget).filter { !$0.isEmpty }
    return words(
      hosts.isEmpty
        ? WordingImpact.consumersUnknown : .subscribers(names: sections.enumeration(hosts)))
  }

  /// The consumers whose own logs show a withdrawn instance, for the first instance that has any.
  private func staleConsumers(_ timelines: [Report.Timeline]) -> [RichText] {
    for timeline in timelines where !timeline.consumers.isEmpty {
      let withdrawn = timeline.withdrawnPeriods
      let stale = timeline.consumers.map { consumer in
        let periods = consumer.stalePeriods(withdrawn, end: sections.lastMoment)
        return (name: consumer.name, periods: periods)
      }.filter { $0.periods.contains { incident.overlaps(from: $0.from, to: $0.to) } }
      guard !stale.isEmpty else { continue }
      return stale.grouped { $0.periods.last?.to == nil }.map { alike in
        let totals = alike.map { $0.periods.map { ($0.to ?? $0.from) - $0.from }.reduce(0, +) }
        let names = sections.enumeration(alike.map(\.name))
        let instance = sections.instanceName(timeline.subject)
        return words(
          alike[0].periods.last?.to == nil
            ? WordingImpact.consumersKeep(instance: instance, names: names)
            : .consumersKept(duration: duration(totals), instance: instance, names: names))
      }
    }
    return []
  }

  private func otherInstances(_ all: ArraySlice<ListedInstance>) -> [RichText] {
    guard !all.isEmpty else { return [] }
    let names = abbreviated(Array(all), separator: words.semicolon) { one in
      words(
        WordingImpact.otherListed(
          duration: duration(one.nodes.map(\.milliseconds)),
          instance: sections.instanceName(one.subject),
          nodes: sections.enumeration(one.nodes.map(\.node))))
    }
    return [words(WordingImpact.othersListed(names: names))]
  }

  // MARK: failures

  private func failedCalls() -> [RichText] {
    let calls = incident.findings.compactMap(\.calls)
    guard !calls.isEmpty else { return [] }
    let totals = calls.grouped(by: \.consumer)
      .map { (name: $0[0].consumer, count: $0.map(\.count).reduce(0, +)) }
      .sorted { $0.count > $1.count }
    let shares = abbreviated(totals, separator: words.listComma) {
      words(WordingImpact.share(consumer: $0.name, count: $0.count))
    }
    let (count, services) = (incident.findings.callCount, sections.targets(of: calls))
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
      let nodes = sections.enumeration(
        failed.compactMap { ($0.requestedAt ?? $0.executedAt)?.node })
      let time = span(failed.compactMap(\.began))
      sentences.append(
        words(WordingImpact.requests(count: failed.count, nodes: nodes, time: time)))
    }
    let leaderless = incident.faults(.raftNoLeader).compactMap { $0.measured[.leaderlessMs] }
    if leaderless.contains(where: { $0 > Report.Timeline.usualDelayMs }) {
      sentences.append(
        words(
          WordingImpact.noLeader(
            duration: duration(leaderless), nodes: nodes(of: incident.faults(.raftNoLeader)))))
    }
    let pushes = incident.faults(.pushFailed).filter { $0.subscriber != nil }
    if !pushes.isEmpty {
      let hosts = sections.enumeration(pushes.compactMap(\.subscriber))
      sentences.append(
        words(WordingImpact.notPushed(names: hosts, nodes: nodes(of: pushes))))
    }
    return sentences
  }

  // MARK: missing instances

  private func emptyServices() -> [RichText] {
    incident.emptyServices.grouped(by: \.healed).map { alike in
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

  private func missingInstances() -> [RichText] {

    let hidden = incident.faults(.offlineInherited).filter(\.isOngoing)

    func sentence(_ findings: [Report.Finding], _ wording: (RichText) -> WordingImpact) -> RichText
    {
      let names = names(findings.map(\.subject).filter { $0.service != nil || $0.ip != nil })
      return names.isEmpty ? names : words(wording(names))
    }
    // `incompleteLists` names those that a lasting problem keeps away.
    let isLasting = incident.nodeProblems.contains { !$0.missingInstances.isEmpty }
    let alive = sections.missingSentence(incident.wrongListings.filter { $0.isOver || !isLasting })
    return departedInstances() + [alive, sentence(hidden, WordingImpact.noTraffic)]
  }

  private func incompleteLists() -> [Statement] {
    guard let problem = incident.nodeProblems.first(where: { !$0.missingInstances.isEmpty }) else {
      return []
    }
    let nodes = sections.enumeration(problem.missingInstances.flatMap(\.nodes))
    return [Statement(.impact, words(WordingImpact.incompleteLists(nodes: nodes)))]
      + sections.missingInstances(.impact, during: problem)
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
    func length(_ one: Report.NodeProblem) -> Int64 {
      one.interval.from.map { (one.interval.to ?? $0) - $0 } ?? 0
    }
    let outages = incident.nodeProblems.filter {
      [.down, .paused, .silent].contains($0.kind) && !$0.hasLeft
        && (!$0.isOver || length($0) >= CivilCalendar.second)
    }
    return outages.grouped(by: \.isOver).map { alike in
      let nodes = sections.enumeration(alike.flatMap(\.nodes))
      let isOver = alike[0].isOver
      let isRepeated = alike.grouped(by: \.nodes).allSatisfy {
        $0.count > 1 || $0[0].isIntermittent
      }
      let past: WordingImpact =
        isRepeated
        ? .wasUnavailableAtTimes(nodes: nodes)
        : .wasUnavailable(duration: duration(alike.map(length)), nodes: nodes)
      return sections.sentence(
        words(isOver ? past : .isUnavailable(nodes: nodes)),
        during: Report.Interval(around: alike.map(\.interval)), isOver: isOver)
    }.joined(separator: words.gap)
  }

  /// Silent logs do not prove that nobody was harmed, so this is no all-clear.
  private func unknownImpact() -> RichText {
    if let main = incident.mainFinding, main.isFromAnswers { return sections.localized(main.text) }
    return sections.sentence(words(WordingImpact.notShown), during: incident)
  }

  // MARK: formatting

  private func duration(_ milliseconds: [Int64]) -> RichText { sections.longest(of: milliseconds) }

  private func span(_ times: [Int64]) -> RichText {
    guard let from = times.min(), sections.clock.isKnown(from) else {
      return words(WordingAnswer.noTime)
    }
    return sections.clock.span(Report.Interval(from: from, to: times.max()))
  }

  private func nodes(of findings: [Report.Finding]) -> NameList {
    sections.enumeration(findings.flatMap(\.nodes.affected))
  }

  private func names(_ subjects: [Report.Subject]) -> RichText {
    abbreviated(subjects.grouped(by: \.short), separator: words.listComma) {
      sections.subject($0[0].short)
    }
  }

  /// Describes the first few elements and counts the rest.
  private func abbreviated<Element>(
    _ all: [Element], separator: RichText, _ describe: (Element) -> RichText
  ) -> RichText {
    let limit = ReportSections.maxNames + 1
    let texts = all.enumerated().map { $0 < limit ? describe($1) : RichText() }
    return sections.abbreviatedList(texts, limit, separator: separator)
  }
}

extension Report.Evidence {
  /// The receiver of a successful push, as `PushExecuteTask` logs it from 2.0 on; empty for other records.
  fileprivate var pushTarget: InputText {
    text.transformed { text in
      guard text.contains("[PUSH-SUCC]"),
        let label = text.firstRange(of: ", target=") ?? text.firstRange(of: " for subscriber ")
      else { return "" }
      let host = text[label.upperBound...].prefix { !$0.isWhitespace && !",\"\\".contains($0) }
      return String(host)
    }
  }
}
