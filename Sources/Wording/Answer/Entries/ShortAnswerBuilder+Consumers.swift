import Primitives

// Says which consumer kept an instance too long, in an answer that is narrowed to one subject.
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
    let end = facts.lastMoment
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
    let message = WordingConsumer.staleList(
      consumer: kept.consumer.name, instance: wording.subject(kept.timeline.subject))
    return verdict(.unknown, message)
  }

  /// The answer about a consumer, placed above the summary and the tasks, which could otherwise use up the screen.
  func leadingConsumerLines() -> [RichText] {
    guard let word = facts.askedName, !facts.consumers(named: word).isEmpty,
      !wording.tasks.isEmpty || lead != nil, let kept = keptInstances().first
    else { return [] }
    return entry(kept).lines(words)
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
    if !asked.isEmpty, !entries.isEmpty {
      entries[0].weight = .outage
      entries[0].rank = .max
    }
    return entries
  }

  private func entry(_ kept: KeptInstance) -> Entry {
    let period = kept.period
    let name = kept.consumer.name
    let instance = wording.subject(kept.timeline.subject)
    let message: WordingConsumer =
      switch (period.node, period.to.map(clock.second)) {
      case (nil, nil): .stillLists(consumer: name, instance: instance)
      case (nil, let time?): .kept(consumer: name, instance: instance, time: time)
      case (let node?, nil): .stillListsFromNode(consumer: name, instance: instance, node: node)
      case (let node?, let time?):
        .keptFromNode(consumer: name, instance: instance, node: node, time: time)
      }
    let interval = Facts.Interval(from: period.from, to: period.to)
    let clauses = [words(message), earlierDrops(than: kept, during: interval)].compactMap(\.self)
    return event(
      clauses.joined(separator: words.semicolon) + words.stop, at: period.from,
      label: wording.period(interval, isOver: period.to != nil), weight: .context,
      evidence: kept.consumer.drops.first { $0.from == period.to }?.evidence ?? [])
  }

  /// The other consumers that dropped the instance in the meantime, if any did.
  private func earlierDrops(than kept: KeptInstance, during period: Facts.Interval) -> RichText? {
    // A drop may be logged before the request that caused it is answered.
    let since = period.start - Facts.Timeline.usualDelayMs
    let until = period.upperBound - Facts.Timeline.usualDelayMs
    let others = kept.timeline.consumers.filter { $0.name != kept.consumer.name }
    let drops = others.compactMap { other in
      other.drops.compactMap(\.from).first { $0 >= since && $0 < until }.map { (other.name, $0) }
    }
    guard let last = drops.map(\.1).max() else { return nil }
    let names = wording.abbreviatedList(drops.map(\.0).sorted(), Self.maxNames)
    return words(WordingConsumer.othersDropped(names: names, time: clock.second(last)))
  }

  /// Where a consumer gets its lists, and the instance that it dropped last.
  private func entry(_ consumer: Facts.Consumer) -> Entry {
    let name = consumer.name
    let count = consumer.serviceCount
    let text = words(
      consumer.node.map { WordingConsumer.holdsFromNode(consumer: name, count: count, node: $0) }
        ?? .holds(consumer: name, count: count))
    let drops = facts.timelines.compactMap { timeline in
      let drop = timeline.consumers.first { $0.name == name }?.drops.last
      return drop.map { (subject: timeline.subject, at: $0.interval.start, evidence: $0.evidence) }
    }
    let last = drops.max { $0.at < $1.at }
    let drop = last.map { words(WordingConsumer.lastDrop(instance: wording.subject($0.subject))) }
    return event(
      paragraph(text, drop), at: last?.at, weight: .ordinary, evidence: last?.evidence ?? [])
  }
}
