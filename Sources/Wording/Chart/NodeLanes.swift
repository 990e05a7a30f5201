import Primitives

/// Builds the lanes of the nodes in a chart: their problems, stalls, collections and restarts.
struct NodeLanes: SectionBuilder {
  /// The number of parts into which a lane is divided; activity of one kind within a part is one bar.
  private static let maxActivityBars: Int64 = 400

  let wording: Wording

  /// The lanes that show something, and the number of omitted nodes.
  ///
  /// A small cluster keeps its node order, and with `withIdle` has a lane for each node. A large one sorts the nodes by
  /// start time, merges similar ones, and keeps the longest problems if there are still too many.
  func lanes(_ problems: [Facts.NodeProblem], in time: ClosedRange<Int64>, withIdle: Bool = false)
    -> (shown: [TimelineChart.NodeTrack], leftOut: Int)
  {
    let all = facts.nodes.map { node in
      TimelineChart.NodeTrack(
        name: words(node.id), bars: problemBars(node.id, problems, in: time),
        activity: activityBars(node, in: time))
    }
    let busy = all.filter { !$0.bars.isEmpty || !$0.activity.isEmpty }
    if all.count <= ChartBuilder.maxSeparateNodes {
      return (withIdle && !busy.isEmpty ? all : busy, 0)
    }
    let strips = ChartSelection.folded(busy, in: time)
    func length(_ place: Int) -> Int64 { strips[place].bars.reduce(0) { $0 + $1.to - $1.from } }
    let longest = strips.indices.sorted { (length($1), $0) < (length($0), $1) }
    let shown = longest.prefix(ChartBuilder.maxChartRows).sorted { a, b in
      (strips[a].bars.first?.from ?? 0, a) < (strips[b].bars.first?.from ?? 0, b)
    }
    let left = longest.dropFirst(ChartBuilder.maxChartRows)
    return (shown.map { strips[$0] }, left.reduce(0) { $0 + 1 + strips[$1].others })
  }

  private func problemBars(
    _ node: InputText, _ problems: [Facts.NodeProblem], in time: ClosedRange<Int64>
  ) -> [TimelineChart.Bar] {
    var bars: [TimelineChart.Bar] = []
    for problem in problems where problem.nodes.contains(node) {
      let from = max(problem.interval.from ?? .min, time.lowerBound, bars.last?.to ?? .min)
      let to = min(problem.faultInterval.to ?? .max, time.upperBound)
      guard to > from else { continue }
      let kind = problem.kind
      let label = kind.map { words($0) } ?? words(TimelineChart.BarStyle.disturbed)
      bars.append(
        TimelineChart.Bar(
          from: from, to: to, shade: .disturbed, label: label,
          tooltip: "\(label)\(words.comma)\(wording.interval(problem.faultInterval))"))
    }
    return bars
  }

  private func activityBars(_ node: Facts.Node, in time: ClosedRange<Int64>) -> [TimelineChart.Bar]
  {
    let gap = (time.upperBound - time.lowerBound) / Self.maxActivityBars
    let shown = node.activity.filter { $0.to >= time.lowerBound && $0.from <= time.upperBound }
    return shown.grouped(by: \.kind).flatMap { $0.runs(within: gap, by: \.from) }.map { run in
      let style: TimelineChart.BarStyle =
        switch run[0].kind {
        case .stall: .stall
        case .collection: .collection
        case .restart: .restart
        }
      let (from, to) = (run[0].from, run.map(\.to).max() ?? run[0].to)
      let length = run.count == 1 && to > from ? words(RoundedDuration(to - from)) : RichText()
      let count: RichText = run.count > 1 ? "\(run.count)×" : ""
      return TimelineChart.Bar(
        from: max(from, time.lowerBound), to: max(min(to, time.upperBound), from + 1), shade: style,
        tooltip: [words(style), clock.second(from), length, count].joined(separator: words.comma))
    }
  }
}
