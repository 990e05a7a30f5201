import Primitives

/// Builds the lanes of the nodes in a chart: their problems, stalls, collections and restarts.
struct NodeLanes: TrackBuilder {
  /// The number of parts into which a lane is divided; activity of one kind within a part is one bar.
  private static let maxActivityBars: Int64 = 400

  let wording: Wording
  let time: ClosedRange<Int64>

  /// The lanes that show something, and the number of omitted nodes.
  ///
  /// A small cluster keeps its node order, and with `withIdle` has a lane for each node. A large one sorts the nodes by
  /// start time, merges similar ones, and keeps the longest problems if there are still too many.
  func lanes(_ problems: [Facts.NodeProblem], withIdle: Bool) -> (shown: [Track], leftOut: Int) {
    let all = facts.nodes.map { node in
      Track(
        name: words(node.id), bars: bars(of: problems, on: node.id), activity: activity(of: node))
    }
    let busy = all.filter { !$0.bars.isEmpty || !$0.activity.isEmpty }
    if all.count <= ChartBuilder.maxSeparateNodes {
      return (withIdle && !busy.isEmpty ? all : busy, 0)
    }
    let strips = ChartSelection.folded(busy, in: time)
    func length(_ place: Int) -> Int64 { strips[place].bars.reduce(0) { $0 + $1.to - $1.from } }
    let longest = strips.indices.sorted { (length($1), $0) < (length($0), $1) }
    func start(_ place: Int) -> Int64 { strips[place].bars.first?.from ?? 0 }
    let kept = longest.prefix(ChartBuilder.maxChartRows)
    let shown = kept.sorted { (start($0), $0) < (start($1), $1) }
    let left = longest.dropFirst(kept.count)
    return (shown.map { strips[$0] }, left.reduce(0) { $0 + strips[$1].memberCount })
  }

  private func bars(of problems: [Facts.NodeProblem], on node: InputText) -> [Bar] {
    var bars: [Bar] = []
    for problem in problems where problem.nodes.contains(node) {
      let from = max(problem.interval.lowerBound, bars.last?.to ?? .min)
      guard let part = Facts.Interval(from: from, to: problem.faultInterval.to).part(in: time)
      else { continue }
      let label = problem.kind.map { words($0) } ?? words(TimelineChart.BarStyle.disturbed)
      bars.append(faultBar(label, part: part, of: problem.faultInterval))
    }
    return bars
  }

  private func activity(of node: Facts.Node) -> [Bar] {
    let gap = (time.upperBound - time.lowerBound) / Self.maxActivityBars
    let shown = node.activity.filter { $0.to >= time.lowerBound && $0.from <= time.upperBound }
    return shown.grouped(by: \.kind).flatMap { $0.runs(within: gap, by: \.from) }.map { run in
      let style: TimelineChart.BarStyle =
        switch run[0].kind {
        case .stall: .stall
        case .collection: .collection
        case .restart: .restart
        }
      let from = run[0].from
      let to = run.reduce(run[0].to) { max($0, $1.to) }
      var tooltip = [words(style), clock.second(from)]
      if run.count > 1 {
        tooltip.append("\(run.count)×")
      } else if to > from {
        tooltip.append(words(RoundedDuration(to - from)))
      }
      return Bar(
        from: max(from, time.lowerBound), to: max(min(to, time.upperBound), from + 1), shade: style,
        tooltip: tooltip.joined(separator: words.comma))
    }
  }
}
