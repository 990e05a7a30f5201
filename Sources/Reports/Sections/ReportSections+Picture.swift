internal import Analysis

/// Builds the chart of instance visibility over time.
extension ReportSections {
  /// The maximum number of instances in a chart.
  static let rowsOfPicture = 12
  /// The maximum number of nodes with a track each; above it, similar nodes share a track.
  private static let nodesApart = 5
  /// The time before a cluster shutdown that charts omit, in ms, because clients are often stopped first.
  private static let closing: Int64 = 15_000

  /// The chart section; empty if there was no removal, offline or node problem.
  func picture() -> [Block] {
    guard let picture = picture(of: report.timelines) else { return [] }
    return section(.picture, [.picture(picture)])
  }

  /// The short answer's chart: the instance of the first task, or else the first wrongly listed instance.
  ///
  /// Nil if no instance was wrongly listed, unless the report is narrowed to one subject.
  func pictureOfWorst() -> Picture? {
    let subjects = tasks.map { $0.asFinding(of: report).subject }
    let ofTask = subjects.lazy.compactMap { subject in
      report.timelines.first { $0.subject.isSame(as: subject) }
    }.first
    // With one node there is nothing to compare, unless an instance is still wrong.
    let isOfInterest =
      report.nodes.count > 1 || narrowedTo != nil || ofTask != nil
    guard isOfInterest, let time = time(of: report.timelines) else { return nil }
    let worst = Drawn(report.timelines.map { weighed($0, in: time) }, most: .max).shown.first {
      $0.wrong > 0 || narrowedTo != nil
    }
    guard let timeline = ofTask ?? worst?.timeline, var picture = picture(of: [timeline]) else {
      return nil
    }
    picture.nodes.removeAll(where: \.bars.isEmpty)
    // The answer above the chart already names these nodes.
    if picture.nodes.count > AnswerContents.named { picture.nodes = [] }
    (picture.leftOut, picture.nodesLeftOut) = (0, Phrase())
    return picture
  }

  /// The chart of these instances, or nil if there is nothing to draw.
  func picture(of timelines: [Report.Timeline]) -> Picture? {
    guard !timelines.isEmpty || !report.disturbances.isEmpty,
      let time = time(of: timelines), time.upperBound > time.lowerBound
    else { return nil }
    let drawn = Drawn(timelines.map { weighed($0, in: time) }, most: ReportSections.rowsOfPicture)
    let nodes = nodes(in: time)
    return Picture(
      from: time.lowerBound, to: time.upperBound, ticks: clock.ticks(time), nodes: nodes.shown,
      rows: drawn.shown.map { row($0.timeline, alike: $0.alike, in: time) }, words: words,
      leftOut: drawn.leftOut + (report.cut["timelines"] ?? 0),
      nodesLeftOut: nodes.leftOut > 0
        ? words(WordingPicture.nodesNotDrawn, ["count": "\(nodes.leftOut)"]) : Phrase())
  }

  // MARK: time range

  /// The end of the logs, or the last moment before the cluster was shut down.
  var lastMoment: Int64? {
    report.span.to.map { min($0, report.shutdown.map { $0 - ReportSections.closing } ?? $0) }
  }

  /// The chart's time range: from the first to the last change plus a margin, limited to the logs.
  private func time(of timelines: [Report.Timeline]) -> ClosedRange<Int64>? {
    guard let begin = report.span.from, let last = lastMoment, begin < report.span.to ?? begin
    else { return nil }
    let end = max(begin + 1, last)
    var moments = timelines.flatMap { $0.nodes.flatMap { $0.stretches.compactMap(\.from) } }
    moments += report.disturbances.flatMap { [$0.interval.from, $0.interval.to] }.compactMap { $0 }
    moments = moments.filter { $0 >= begin && $0 <= end }
    guard var first = moments.min(), var until = moments.max() else { return begin...end }
    let isOpen = timelines.contains { timeline in
      timeline.nodes.contains { wrong($0, timeline.away).contains { $0.to == .max } }
    }
    if isOpen { until = end }
    let room = max(10_000, (until - first) / 15)
    first = max(begin, first - room)
    until = min(end, until + room)
    return first...max(first + 1, until)
  }

  // MARK: ranking

  private func weighed(_ timeline: Report.Timeline, in time: ClosedRange<Int64>) -> Drawn.Weighed {
    let wrong = timeline.nodes.flatMap { self.wrong($0, timeline.away) }
    return Drawn.Weighed(
      timeline: timeline,
      wrong: wrong.reduce(0) { $0 + max(0, min($1.to, time.upperBound) - $1.from) },
      isOpen: wrong.contains { $0.to >= time.upperBound },
      since: timeline.away.compactMap(\.from).min() ?? .max)
  }

  /// The periods in which a node listed the instance although it had been removed or taken offline.
  func wrong(_ row: Report.Timeline.Row, _ away: [Report.Interval]) -> [(from: Int64, to: Int64)] {
    row.stretches.filter { $0.state == .shown }.flatMap { stretch in
      away.compactMap { interval in
        let from = max(stretch.from ?? .min, interval.from ?? .min)
        let to = min(stretch.to ?? .max, interval.to ?? .max)
        return to > from && to - max(from, 0) > Report.Timeline.usualDelayMs ? (from, to) : nil
      }
    }
  }

  // MARK: tracks

  /// The tracks that show node problems, and the number of omitted nodes.
  ///
  /// A small cluster shows every node. A large one shows nodes with problems by start time, merges similar ones, and
  /// keeps the longest problems if there are still too many.
  private func nodes(in time: ClosedRange<Int64>) -> (shown: [Picture.Strip], leftOut: Int) {
    let all = report.nodes.map { node in
      Picture.Strip(name: "\(node.id)", bars: disturbed(node.id, in: time))
    }
    if all.count <= ReportSections.nodesApart { return (all, 0) }
    let strips = Drawn.folded(all.filter { !$0.bars.isEmpty }, in: time)
    func length(_ place: Int) -> Int64 { strips[place].bars.reduce(0) { $0 + $1.to - $1.from } }
    let longest = strips.indices.sorted { (length($1), $0) < (length($0), $1) }
    let shown = longest.prefix(ReportSections.rowsOfPicture).sorted { a, b in
      (strips[a].bars.first?.from ?? 0, a) < (strips[b].bars.first?.from ?? 0, b)
    }
    let left = longest.dropFirst(ReportSections.rowsOfPicture)
    return (shown.map { strips[$0] }, left.reduce(0) { $0 + 1 + strips[$1].others })
  }

  private func disturbed(_ node: String, in time: ClosedRange<Int64>) -> [Picture.Bar] {
    var bars: [Picture.Bar] = []
    for one in report.disturbances where one.nodes.contains(node) {
      let from = max(one.interval.from ?? .min, time.lowerBound, bars.last?.to ?? .min)
      let to = min(one.interval.to ?? .max, time.upperBound)
      guard to > from else { continue }
      let kind = Disturbance.Kind(rawValue: one.kind)
      let label = kind.map { words($0) } ?? words(Picture.Shade.disturbed)
      bars.append(
        Picture.Bar(
          from: from, to: to, shade: .disturbed, label: label,
          says: "\(label)\(words.comma)\(interval(one.interval))"))
    }
    return bars
  }

  private func row(
    _ timeline: Report.Timeline, alike: Int, in time: ClosedRange<Int64>
  ) -> Picture.Row {
    let done = report.operations.indices.filter {
      report.operations[$0].subject.ip == timeline.subject.ip
        || !report.operations[$0].candidates.isEmpty
    }.map { report.operations[$0] }
    var strips = timeline.nodes.map { row in
      Picture.Strip(
        name: "\(row.node)", bars: bars(row, timeline.away, in: time),
        marks: marks(done, of: timeline.subject, on: row.node, in: time))
    }
    if strips.count > ReportSections.nodesApart { strips = Drawn.folded(strips, in: time) }
    return Picture.Row(
      address: timeline.subject.address ?? "?", service: timeline.subject.service ?? "",
      strips: strips, alike: alike)
  }

  private func bars(
    _ row: Report.Timeline.Row, _ away: [Report.Interval], in time: ClosedRange<Int64>
  ) -> [Picture.Bar] {
    let wrong = wrong(row, away)
    var bars: [Picture.Bar] = []
    func add(_ from: Int64, _ to: Int64, _ shade: Picture.Shade, _ reason: Report.Text?) {
      let (from, to) = (max(from, time.lowerBound), min(to, time.upperBound))
      guard to > from else { return }
      var begin = from
      if let last = bars.last, last.shade == shade, last.to == from {
        begin = bars.removeLast().from
      }
      let why = reason.map { " (\(say($0)))" as Phrase } ?? Phrase()
      let span: Phrase = "\(clock.second(begin)) – \(clock.second(to))"
      bars.append(
        Picture.Bar(
          from: begin, to: to, shade: shade, says: words(shade) + why + words.comma + span))
    }
    for stretch in row.stretches {
      var from = stretch.from ?? .min
      let to = stretch.to ?? .max
      switch stretch.state {
      case .gone, .offline: add(from, to, .hidden, nil)
      case .unknown: add(from, to, .unknown, stretch.reason)
      case .shown:
        for part in wrong where part.from < to && part.to > from {
          add(from, part.from, .shown, nil)
          add(max(part.from, from), part.to, .wrong, nil)
          from = part.to
        }
        add(from, to, .shown, nil)
      }
    }
    return bars
  }

  /// Chart markers for the operations on the subject that this node received.
  private func marks(
    _ operations: [Report.Operation], of subject: Report.Subject, on node: String,
    in time: ClosedRange<Int64>
  ) -> [Picture.Mark] {
    operations.compactMap { operation in
      let asked = operation.requestedAt ?? operation.executedAt
      let (kind, about, _) = operation.guess
      guard let asked, asked.node == node, about.isSame(as: subject),
        let from = asked.interval.from ?? asked.interval.to
      else { return nil }
      let at = (from + (asked.interval.to ?? from)) / 2
      let hides = ["offline", "delete", "deregister"].contains(kind)
      guard hides || kind == "online", time.contains(at) else { return nil }
      let hasFailed = operation.status ?? 200 >= 400
      return Picture.Mark(
        at: at, sign: hasFailed ? .failed : hides ? .takenAway : .broughtBack,
        says: "\(clock.second(at)) \(describe(operation))")
    }
  }
}

extension Report.Operation {
  /// The operation's kind and subject, or the best candidate if the request body was not logged.
  var guess: (kind: String, subject: Report.Subject, verdict: Report.Verdict) {
    guard kind == "write", let best = candidates.first else { return (kind, subject, identified) }
    return (best.kind, best.subject, best.verdict)
  }
}

extension Report.Subject {
  /// True if both subjects denote the same instance; an unknown port matches any port.
  func isSame(as other: Report.Subject) -> Bool {
    ofService == other.ofService && ip == other.ip
      && (port == other.port || port == nil || other.port == nil)
  }
}
