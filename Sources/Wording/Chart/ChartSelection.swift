import Primitives

/// Selects the instances and nodes to draw, putting the most important first and merging similar ones.
struct ChartSelection {
  /// An instance's timeline with the values by which it is ranked.
  struct RankedTimeline {
    var timeline: Facts.Timeline
    /// How long the instance was listed after its removal or offline, summed over nodes, in ms.
    var wrong: Int64
    /// True if the instance is still wrongly listed at the end of the chart.
    var isOpen: Bool
    /// The time at which the instance was first removed or taken offline.
    var since: Int64
    var hasFailedCalls = false
    /// The number of similar instances that are not drawn because this one represents them.
    var alike = 0
  }

  private(set) var shown: [RankedTimeline]
  /// The number of instances that are neither drawn nor merged into a drawn one.
  private(set) var leftOut = 0

  init(_ all: [RankedTimeline], maxCount most: Int) {
    shown = all.sorted { one, other in
      if one.isOpen != other.isOpen { return one.isOpen }
      if one.hasFailedCalls != other.hasFailedCalls { return one.hasFailedCalls }
      if (one.wrong > 0) != (other.wrong > 0) { return one.wrong > 0 }
      return one.since < other.since
    }
    guard shown.count > most else { return }
    let folded = shown.grouped(by: ChartSelection.kind).map { alike in
      var first = alike[0]
      first.alike = alike.count - 1
      return first
    }
    leftOut = folded.dropFirst(most).reduce(0) { $0 + 1 + $1.alike }
    shown = Array(folded.prefix(most))
  }

  /// The key for merging similar instances: their service and the sequence of states on each node.
  private static func kind(_ one: RankedTimeline) -> [InputText?] {
    let rows = one.timeline.nodes.map { row in row.listed.map(\.state.word).joined(separator: ",") }
    let subject = one.timeline.subject
    return [
      subject.namespace ?? "", subject.group, subject.service,
      one.isOpen ? "open" : one.wrong > 0 ? "wrong" : "",
      "\(rows.joined(separator: ";")) \(one.hasFailedCalls)",
    ]
  }

  /// Merges tracks that have the same states at nearly the same times, except those with an operation marker.
  static func folded(_ strips: [TimelineChart.NodeTrack], in time: ClosedRange<Int64>)
    -> [TimelineChart.NodeTrack]
  {
    strips.enumerated().grouped { place, strip in
      strip.marks.isEmpty ? fingerprint(strip, in: time) : "\(place)"
    }.map { alike in
      var first = alike[0].element
      first.others = alike.reduce(-1) { $0 + 1 + $1.element.others }
      return first
    }
  }

  /// A coarse fingerprint of a track: its main state in each of 40 time slots, and every fault, however short.
  static func fingerprint(_ strip: TimelineChart.NodeTrack, in time: ClosedRange<Int64>)
    -> String
  {
    let step = max(CivilCalendar.second, (time.upperBound - time.lowerBound) / 40)
    let parts = stride(from: time.lowerBound, to: time.upperBound, by: Int64.Stride(step)).map {
      "\(TimelineChart.shade($0, $0 + step, strip.bars))"
    }
    let faults = strip.bars.filter { $0.shade.isFault }.map { bar in
      "\(bar.label.plainText) \((bar.from + step / 2) / step) \((bar.to + step / 2) / step)"
    }
    let activity = strip.activity.map { "\($0.shade) \(($0.from + step / 2) / step)" }
    return (parts + faults + activity).joined(separator: " ")
  }
}
