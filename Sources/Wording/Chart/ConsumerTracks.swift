import Primitives

/// Builds the consumers' tracks in a chart.
struct ConsumerTracks: SectionBuilder {
  /// The maximum number of consumers with a track each; above it, similar consumers share a track.
  private static let maxSeparateConsumers = 4
  /// The maximum number of consumer tracks per instance.
  private static let maxConsumerTracks = 6
  /// The number of slots on the time axis; a track marks one failed call per slot.
  private static let markerSlots: Int64 = 148

  let wording: Wording

  /// Adds a track for each consumer that listed or called the instance.
  func addConsumers(
    of timeline: Facts.Timeline, to row: inout TimelineChart.InstanceRow,
    in time: ClosedRange<Int64>
  ) {
    guard !timeline.consumers.isEmpty else { return }
    let withdrawn = timeline.withdrawnPeriods
    let tracks = timeline.consumers.map { consumer in
      let marks = consumer.failedCalls.filter(time.contains).map { at in
        let state = consumer.periods.last { $0.from ?? .min <= at }?.state
        return marker(state == .gone ? .failedCallAfterDrop : .failedCall, at: at)
      }

      return TimelineChart.NodeTrack(
        name: words(consumer.name),
        bars: InstanceTracks(wording).bars(
          consumer.periods,
          wrong: consumer.stalePeriods(withdrawn, end: wording.lastMoment).map {
            (Facts.Interval(from: $0.from, to: $0.to), .wrong)
          }, in: time), marks: marks)
    }
    add(tracks, to: &row, in: time)
  }

  /// A row for each service of these instances that had failed calls to no known instance.
  func rowsWithoutInstance(_ timelines: [Facts.Timeline], in time: ClosedRange<Int64>)
    -> [TimelineChart.InstanceRow]
  {
    Set(timelines.compactMap(\.subject.service)).sorted().compactMap { service in
      let tracks = facts.consumers.compactMap { consumer -> TimelineChart.NodeTrack? in
        let calls = consumer.callsWithoutInstance[service]?.filter(time.contains) ?? []
        let marks = calls.map { marker(.failedCall, at: $0) }
        return marks.isEmpty ? nil : .init(name: words(consumer.name), bars: [], marks: marks)
      }
      var row = TimelineChart.InstanceRow(
        address: words.text(WordingConsumer.noAddress), service: words.text(service), strips: [])
      add(tracks, to: &row, in: time)
      return tracks.isEmpty ? nil : row
    }
  }

  /// Tracks for the lost connections to Nacos during which a consumer still listed or called one of these instances.
  func disconnectionTracks(_ timelines: [Facts.Timeline], in time: ClosedRange<Int64>)
    -> [TimelineChart.NodeTrack]
  {
    var stale: [InputText: [Facts.Timeline.StalePeriod]] = [:]
    for timeline in timelines where !timeline.consumers.isEmpty {
      let withdrawn = timeline.withdrawnPeriods
      for consumer in timeline.consumers {
        stale[consumer.name, default: []] +=
          consumer.stalePeriods(withdrawn, end: wording.lastMoment)
          + consumer.failedCalls.map { Facts.Timeline.StalePeriod(from: $0, to: $0) }
      }
    }
    let label = words(WordingConsumer.disconnected)
    let tracks = facts.consumers.compactMap { consumer -> TimelineChart.NodeTrack? in
      let bars = consumer.disconnections.compactMap { period -> TimelineChart.Bar? in
        let from = max(period.from ?? .min, time.lowerBound)
        let to = min(period.to ?? .max, time.upperBound)
        guard to - from > Facts.Timeline.usualDelayMs,
          stale[consumer.name]?.contains(where: { $0.from < to && $0.to ?? .max > from }) == true
        else { return nil }
        return TimelineChart.Bar(
          from: from, to: to, shade: .disturbed, label: label,
          tooltip: "\(label)\(words.comma)\(wording.interval(period))")
      }
      return bars.isEmpty ? nil : .init(name: words(consumer.name), bars: bars, isConsumer: true)
    }
    return Array(ChartSelection.folded(tracks, in: time).prefix(Self.maxConsumerTracks))
  }

  private func marker(_ sign: TimelineChart.MarkerSymbol, at: Int64)
    -> TimelineChart.OperationMarker
  {
    .init(at: at, sign: sign, tooltip: "\(clock.second(at)) \(words(sign))")
  }

  /// Appends the tracks, merging similar ones if there are many; a consumer that was asked about keeps its own.
  private func add(
    _ tracks: [TimelineChart.NodeTrack], to row: inout TimelineChart.InstanceRow,
    in time: ClosedRange<Int64>
  ) {
    let asked = facts.askedConsumers.map { words.text($0) }
    let groups = tracks.grouped { track -> [String] in
      let name = track.name.plainText
      if tracks.count <= Self.maxSeparateConsumers || asked.contains(name) { return [name] }
      return [ChartSelection.fingerprint(track, in: time), "\(track.marks.isEmpty)"]
    }
    let length = max(1, time.upperBound - time.lowerBound)
    row.strips += groups.prefix(Self.maxConsumerTracks).map { alike in
      var track = alike[0]
      track.others = alike.count - 1
      track.isConsumer = true
      track.marks = alike.flatMap(\.marks).sorted { $0.at < $1.at }
        .grouped { ($0.at - time.lowerBound) * Self.markerSlots / length }.map { $0[0] }
      return track
    }
    let omitted = groups.dropFirst(Self.maxConsumerTracks).joined().count
    if omitted > 0 { row.note = words(WordingConsumer.notDrawn(count: omitted)) }
  }
}
