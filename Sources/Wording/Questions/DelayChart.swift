import Primitives

/// A line of bars for each node, which shows the longest delay in each part of the time.
struct DelayChart {
  private static let bars = Array("▁▂▃▄▅▆▇█")
  private static let maxColumns = 60
  private static let minColumns = 20

  private let delays: SyncDelays
  private let wording: Wording
  private let span: ClosedRange<Int64>
  /// The delay of a full bar; at least the threshold, so that usual delays look small.
  private let topMs: Int64
  private let nameWidth: Int
  private let columnCount: Int

  /// Nil if all changes have the same time, or the terminal is too narrow.
  init?(_ delays: SyncDelays, _ wording: Wording) {
    let arrived = delays.nodes.flatMap(\.arrived)
    let times = (arrived + delays.never).map(\.at)
    let names = delays.nodes.map { TextColumns.width(wording.words.text($0.node)) }
    guard let first = times.min(), let last = times.max(), first < last, let widest = names.max()
    else { return nil }
    self.delays = delays
    self.wording = wording
    span = first...last
    topMs = arrived.map(\.milliseconds).reduce(max(1, delays.thresholdMs), max)
    nameWidth = widest + 2
    columnCount = min(Self.maxColumns, wording.options.width - nameWidth)
    if columnCount < Self.minColumns { return nil }
  }

  var lines: [RichText] {
    let words = wording.words
    var legend = [words(WordingDelay.chart(time: DelayWording(wording).figure(topMs)))]
    if !delays.never.isEmpty { legend.append(words(WordingDelay.chartNever)) }
    return [.toned(legend.joined(separator: words.comma), .faint)] + delays.nodes.map(line)
      + [.toned(axis, .faint)]
  }

  private func line(_ node: SyncDelays.NodeSummary) -> RichText {
    var cells = [RichText](repeating: .toned("·", .faint), count: columnCount)
    // The longest of each column remains.
    for delay in node.arrived.sorted(on: \.milliseconds, by: <) {
      cells[column(of: delay)] = bar(delay.milliseconds)
    }
    for delay in node.never {
      cells[column(of: delay)] = .toned("×", .trouble)
    }
    let name = wording.words(node.node)
    return name + spaces(nameWidth - TextColumns.width(name.plainText))
      + cells.joined(separator: "")
  }

  private func column(of delay: SyncDelays.Delay) -> Int {
    Int((delay.at - span.lowerBound) * Int64(columnCount - 1) / (span.upperBound - span.lowerBound))
  }

  /// A late change never gets the lowest bar, so that it stands out without colours too.
  private func bar(_ milliseconds: Int64) -> RichText {
    let height = Int(milliseconds * Int64(Self.bars.count - 1) / topMs)
    guard milliseconds > delays.thresholdMs else { return RichText(own: String(Self.bars[height])) }
    return .toned(RichText(own: String(Self.bars[max(1, height)])), .trouble)
  }

  private var axis: RichText {
    let first = wording.clock.second(span.lowerBound)
    let last = wording.clock.second(span.upperBound)
    let gap = columnCount - TextColumns.width((first + last).plainText)
    return spaces(nameWidth) + first + spaces(gap) + last
  }

  private func spaces(_ count: Int) -> RichText {
    RichText(own: String(repeating: " ", count: max(1, count)))
  }
}
