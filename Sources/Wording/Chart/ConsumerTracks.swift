import Primitives

/// Builds the consumers' tracks in a chart.
struct ConsumerTracks: TrackBuilder {
  /// The maximum number of consumers with a track each; above it, similar consumers share a track.
  private static let maxSeparateConsumers = 4
  /// The maximum number of consumer tracks per instance.
  private static let maxConsumerTracks = 6
  /// The number of slots on the time axis; a track marks one failed call per slot.
  private static let markerSlots: Int64 = 148

  let wording: Wording
  let time: ClosedRange<Int64>

  /// Adds a track for each consumer that listed or called the instance.
  func addConsumers(of timeline: Facts.Timeline, to row: inout Row) {
    guard !timeline.consumers.isEmpty else { return }
    let instances = InstanceTracks(wording: wording, time: time)
    let withdrawn = timeline.withdrawnPeriods
    let tracks = timeline.consumers.map { consumer in
      let marks = consumer.failedCalls.filter(time.contains).map { at in
        let state = consumer.periods.last { !$0.interval.begins(after: at) }?.state
        return marker(state == .gone ? .failedCallAfterDrop : .failedCall, at: at)
      }
      let stale = consumer.stalePeriods(withdrawn, end: wording.lastMoment)
      let bars = instances.bars(consumer.periods, wrong: stale.map { ($0.span, .wrong) })
      return Track(name: words(consumer.name), bars: bars, marks: marks)
    }
    add(tracks, to: &row)
  }

  /// A row for each service of these instances that had failed calls to no known instance.
  func rowsWithoutInstance(_ timelines: [Facts.Timeline]) -> [Row] {
    Set(timelines.compactMap(\.subject.service)).sorted().compactMap { service in
      let tracks = facts.consumers.map { consumer in
        let calls = consumer.callsWithoutInstance[service, default: []].filter(time.contains)
        let marks = calls.map { marker(.failedCall, at: $0) }
        return Track(name: words(consumer.name), bars: [], marks: marks)
      }.filter { !$0.marks.isEmpty }
      guard !tracks.isEmpty else { return nil }
      var row = Row(
        address: words.text(WordingConsumer.noAddress), service: words.text(service), strips: [])
      add(tracks, to: &row)
      return row
    }
  }

  /// Tracks for the lost connections to Nacos during which a consumer still listed or called one of these instances.
  func disconnectionTracks(_ timelines: [Facts.Timeline]) -> [Track] {
    var stale: [InputText: [Facts.Interval]] = [:]
    for timeline in timelines where !timeline.consumers.isEmpty {
      let withdrawn = timeline.withdrawnPeriods
      for consumer in timeline.consumers {
        stale[consumer.name, default: []] +=
          consumer.stalePeriods(withdrawn, end: wording.lastMoment).map(\.span)
          + consumer.failedCalls.map { Facts.Interval(at: $0) }
      }
    }
    let label = words(WordingConsumer.disconnected)
    let tracks = facts.consumers.map { consumer in
      let bars = consumer.disconnections.compactMap { period -> Bar? in
        guard let part = period.part(in: time), part.durationMs > Facts.Timeline.usualDelayMs,
          stale[consumer.name, default: []].contains(where: { $0.reaches(into: part) })
        else { return nil }
        return faultBar(label, part: part, of: period)
      }
      return Track(name: words(consumer.name), bars: bars, isConsumer: true)
    }.filter { !$0.bars.isEmpty }
    return Array(ChartSelection.folded(tracks, in: time).prefix(Self.maxConsumerTracks))
  }

  private func marker(_ sign: TimelineChart.MarkerSymbol, at: Int64) -> Marker {
    .init(at: at, sign: sign, tooltip: "\(clock.second(at)) \(words(sign))")
  }

  /// Appends the tracks, merging similar ones if there are many; a consumer that was asked about keeps its own.
  private func add(_ tracks: [Track], to row: inout Row) {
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
