import Primitives

/// Builds an instance's row in a chart, with a track for each node.
struct InstanceTracks: TrackBuilder {
  let wording: Wording
  let time: ClosedRange<Int64>

  func row(_ timeline: Facts.Timeline, alike: Int) -> Row {
    let subject = timeline.subject
    let operations = facts.operations.borrowed.filter { operation in
      operation.subject.ip == subject.ip || !operation.candidates.isEmpty
    }
    let listings = wording.rows(of: subject)
    var strips = timeline.nodes.map { history in
      let wrong = listings.filter { $0.node == history.node }
      return Track(
        name: words(history.node),
        bars: bars(history.periods, wrong: wrong.map { ($0.period, .init($0.kind)) }),
        marks: marks(operations, of: subject, on: history.node))
    }
    if strips.count > ChartBuilder.maxSeparateNodes {
      strips = ChartSelection.folded(strips, in: time)
    }
    var row = Row(
      address: words.redactor(subject.address ?? "?"),
      service: words.redactor(subject.service ?? ""), strips: strips, alike: alike)
    ConsumerTracks(wording: wording, time: time).addConsumers(of: timeline, to: &row)
    return row
  }

  func bars(
    _ periods: [Facts.Timeline.VisibilityPeriod],
    wrong: [(period: Facts.Interval, shade: TimelineChart.BarStyle)]
  ) -> [Bar] {
    var bars: [Bar] = []
    func add(from: Int64, to: Int64, _ shade: TimelineChart.BarStyle, note: RichText = "") {
      guard var part = Facts.Interval(from: from, to: to).part(in: time) else { return }
      if let last = bars.last, last.shade == shade, last.to == part.from {
        part.from = bars.removeLast().from
      }
      let span: RichText = "\(clock.second(part.start)) – \(clock.second(part.end))"
      let tooltip = words(shade) + note + words.comma + span
      bars.append(Bar(from: part.start, to: part.end, shade: shade, tooltip: tooltip))
    }
    for stretch in periods {
      var rest = stretch.interval
      let doubt = stretch.reason.map { " (\(wording.localized($0)))" as RichText } ?? RichText()
      let shade: TimelineChart.BarStyle =
        switch stretch.state {
        case .gone, .offline: .hidden
        case .unknown: .unknown
        case .shown: .shown
        }
      for (period, wrongShade) in wrong where period.reaches(into: rest) {
        let begin = max(period.lowerBound, rest.lowerBound)
        let end = min(period.upperBound, rest.upperBound)
        add(from: rest.lowerBound, to: begin, shade, note: doubt)
        add(from: begin, to: end, wrongShade)
        rest.from = end
      }
      add(from: rest.lowerBound, to: rest.upperBound, shade, note: doubt)
    }
    return bars
  }

  /// Chart markers for the operations on the subject that this node received.
  private func marks(_ operations: [Facts.Operation], of subject: Facts.Subject, on node: InputText)
    -> [Marker]
  {
    operations.compactMap { operation in
      guard let entry = operation.firstSeen, entry.node == node,
        operation.guess.subject.isSame(as: subject), let sign = sign(of: operation),
        let from = entry.interval.from ?? entry.interval.to
      else { return nil }
      let at = (from + (entry.interval.to ?? from)) / 2
      guard time.contains(at) else { return nil }
      return Marker(
        at: at, sign: operation.isRejected ? .failed : sign,
        tooltip: "\(clock.second(at)) \(OperationWording(wording).describe(operation))")
    }
  }

  /// Nil for an operation that changes no visibility.
  private func sign(of operation: Facts.Operation) -> TimelineChart.MarkerSymbol? {
    switch operation.guess.kind {
    case .offline, .delete, .deregister: .takenAway
    case .online: .broughtBack
    default: nil
    }
  }
}
