import Primitives

/// Builds an instance's row in a chart, with a track for each node.
struct InstanceTracks: SectionBuilder {
  let wording: Wording

  func row(
    _ timeline: Facts.Timeline, alike: Int, in time: ClosedRange<Int64>
  ) -> TimelineChart.InstanceRow {
    let done = facts.operations.indices.filter {
      facts.operations[$0].subject.ip == timeline.subject.ip
        || !facts.operations[$0].candidates.isEmpty
    }.map { facts.operations[$0] }
    var strips = timeline.nodes.map { row in
      TimelineChart.NodeTrack(
        name: words(row.node),
        bars: bars(
          row.periods,
          wrong: wording.rows(of: timeline.subject).filter { $0.node == row.node }.map {
            ($0.period, .init($0.kind))
          }, in: time),
        marks: marks(done, of: timeline.subject, on: row.node, in: time))
    }
    if strips.count > ChartBuilder.maxSeparateNodes {
      strips = ChartSelection.folded(strips, in: time)
    }
    var row = TimelineChart.InstanceRow(
      address: words.redactor(timeline.subject.address ?? "?"),
      service: words.redactor(timeline.subject.service ?? ""),
      strips: strips, alike: alike)
    ConsumerTracks(wording).addConsumers(of: timeline, to: &row, in: time)
    return row
  }

  func bars(
    _ periods: [Facts.Timeline.VisibilityPeriod],
    wrong: [(period: Facts.Interval, shade: TimelineChart.BarStyle)], in time: ClosedRange<Int64>
  ) -> [TimelineChart.Bar] {
    var bars: [TimelineChart.Bar] = []
    func add(
      _ from: Int64, _ to: Int64, _ shade: TimelineChart.BarStyle, _ reason: Facts.Timeline.Doubt?
    ) {
      let (from, to) = (max(from, time.lowerBound), min(to, time.upperBound))
      guard to > from else { return }
      var begin = from
      if let last = bars.last, last.shade == shade, last.to == from {
        begin = bars.removeLast().from
      }
      let why = reason.map { " (\(wording.localized($0)))" as RichText } ?? RichText()
      let span: RichText = "\(clock.second(begin)) – \(clock.second(to))"
      bars.append(
        TimelineChart.Bar(
          from: begin, to: to, shade: shade, tooltip: words(shade) + why + words.comma + span))
    }
    for stretch in periods {
      var from = stretch.from ?? .min
      let to = stretch.to ?? .max
      let shade: TimelineChart.BarStyle =
        switch stretch.state {
        case .gone, .offline: .hidden
        case .unknown: .unknown
        case .shown: .shown
        }
      for part in wrong where part.period.from ?? .min < to && part.period.to ?? .max > from {
        let (begin, end) = (max(part.period.from ?? from, from), min(part.period.to ?? to, to))
        add(from, begin, shade, stretch.reason)
        add(begin, end, part.shade, nil)
        from = end
      }
      add(from, to, shade, stretch.reason)
    }
    return bars
  }

  /// Chart markers for the operations on the subject that this node received.
  private func marks(
    _ operations: [Facts.Operation], of subject: Facts.Subject, on node: InputText,
    in time: ClosedRange<Int64>
  ) -> [TimelineChart.OperationMarker] {
    operations.compactMap { operation in
      let asked = operation.requestedAt ?? operation.executedAt
      let (kind, about, _) = operation.guess
      guard let asked, asked.node == node, about.isSame(as: subject),
        let from = asked.interval.from ?? asked.interval.to
      else { return nil }
      let at = (from + (asked.interval.to ?? from)) / 2
      let hides = [.offline, .delete, .deregister].contains(kind)
      guard hides || kind == .online, time.contains(at) else { return nil }
      let hasFailed = operation.status ?? 200 >= 400
      return TimelineChart.OperationMarker(
        at: at, sign: hasFailed ? .failed : hides ? .takenAway : .broughtBack,
        tooltip: "\(clock.second(at)) \(OperationWording(wording).describe(operation))")
    }
  }
}
