import Primitives

/// Says which consumer kept an instance too long, in an answer that is narrowed to one subject.
extension ShortAnswerBuilder {
  private struct KeptInstance {
    var timeline: Facts.Timeline
    var consumer: Facts.Timeline.ConsumerHistory
    var period: Facts.Timeline.StalePeriod
  }

  /// The instances that consumers kept too long: those still listed first, then the longest.
  private func keptInstances() -> [KeptInstance] {
    guard let word = facts.askedName else { return [] }
    let asked = facts.askedConsumers
    let end = wording.lastMoment
    let all = facts.timelines.flatMap { timeline in
      let withdrawn = timeline.withdrawnPeriods
      let isNamed = timeline.subject.names.contains(word)
      return timeline.consumers.flatMap { consumer in
        consumer.stalePeriods(withdrawn, end: end)
          .filter { isNamed || asked.contains(consumer.name) || $0.node == word }
          .map { KeptInstance(timeline: timeline, consumer: consumer, period: $0) }
      }
    }
    return all.sorted(on: { kept in kept.period.to.map { kept.period.from - $0 } ?? .min }, by: <)
  }

  /// The verdict that replaces an all-clear while a consumer's last list has a withdrawn instance.
  func staleListVerdict() -> ShortAnswer.Verdict? {
    guard let kept = keptInstances().first, kept.period.to == nil else { return nil }
    let says = WordingConsumer.staleList(
      consumer: kept.consumer.name, instance: wording.subject(kept.timeline.subject))
    return .init(state: .unknown, headline: words(says))
  }

  /// The answer about a consumer, placed above the summary and the tasks, which could otherwise use up the screen.
  func leadingConsumerLines() -> [RichText] {
    guard let word = facts.askedName, !facts.consumers(named: word).isEmpty,
      !wording.tasks.isEmpty || lead != nil
    else { return [] }
    return keptInstances().first.map { entry($0).lines(words) } ?? []
  }

  /// Entries for the instances that were kept longest, and for consumers that were asked about and kept none.
  func consumerEntries() -> [Entry] {
    guard let word = facts.askedName else { return [] }
    let asked = facts.consumers(named: word)
    let kept = keptInstances()
    var entries = kept.prefix(Self.maxNames).map(entry)
    if kept.count > entries.count {
      let more = words(WordingConsumer.moreKept(count: kept.count - entries.count))
      entries[entries.count - 1].statements.append(Statement(.impact, more))
    }
    let late = Set(kept.map(\.consumer.name))
    entries += asked.filter { !late.contains($0.name) && $0.serviceCount > 0 }
      .prefix(Self.maxNames).map(entry)
    guard leadingConsumerLines().isEmpty else { return Array(entries.dropFirst()) }
    // This entry answers the question, so it is the last to be dropped.
    if !asked.isEmpty, !entries.isEmpty { (entries[0].weight, entries[0].rank) = (.outage, .max) }
    return entries
  }

  private func entry(_ kept: KeptInstance) -> Entry {
    let period = kept.period
    let (name, instance) = (kept.consumer.name, wording.subject(kept.timeline.subject))
    let message: WordingConsumer =
      switch (period.node, period.to.map(clock.second)) {
      case (nil, nil): .stillLists(consumer: name, instance: instance)
      case (nil, let time?): .kept(consumer: name, instance: instance, time: time)
      case (let node?, nil): .stillListsFromNode(consumer: name, instance: instance, node: node)
      case (let node?, let time?):
        .keptFromNode(consumer: name, instance: instance, node: node, time: time)
      }
    // A drop may be logged before the request that caused it is answered.
    let since = period.from - Facts.Timeline.usualDelayMs
    let until = (period.to ?? .max) - Facts.Timeline.usualDelayMs
    let earlier = kept.timeline.consumers.filter { $0.name != kept.consumer.name }.compactMap {
      other in
      other.drops.compactMap(\.from).first { $0 >= since && $0 < until }.map { (other.name, $0) }
    }
    var clauses = [words(message)]
    if let last = earlier.map(\.1).max() {
      let names = wording.abbreviatedList(earlier.map(\.0).sorted(), Self.maxNames)
      clauses.append(
        words(WordingConsumer.othersDropped(names: names, time: clock.second(last))))
    }
    let interval = Facts.Interval(from: period.from, to: period.to)
    return Entry(
      at: period.from, time: wording.period(interval, isOver: period.to != nil),
      statements: [Statement(.harm, clauses.joined(separator: words.semicolon) + words.stop)],
      weight: .context,
      evidence: kept.consumer.drops.first { $0.from == period.to }?.evidence ?? [])
  }

  /// Where a consumer gets its lists, and the instance that it dropped last.
  private func entry(_ consumer: Facts.Consumer) -> Entry {
    let (name, count) = (consumer.name, consumer.serviceCount)
    var text = words(
      consumer.node.map { WordingConsumer.holdsFromNode(consumer: name, count: count, node: $0) }
        ?? .holds(consumer: name, count: count))
    let drops = facts.timelines.compactMap { timeline in
      let drop = timeline.consumers.first { $0.name == consumer.name }?.drops.last
      return drop.map { (subject: timeline.subject, at: $0.from ?? 0, evidence: $0.evidence) }
    }
    let last = drops.max { $0.at < $1.at }
    if let last {
      text +=
        words.gap + words(WordingConsumer.lastDrop(instance: wording.subject(last.subject)))
    }
    return Entry(
      at: last?.at ?? 0, time: time(last?.at), statements: [Statement(.harm, text)],
      weight: .ordinary,
      evidence: last?.evidence ?? [])
  }
}
