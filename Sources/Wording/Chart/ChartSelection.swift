import Primitives

/// Selects the instances and nodes to draw, putting the most important first and merging similar ones.
struct ChartSelection {
  typealias Track = TimelineChart.NodeTrack

  /// An instance's timeline with the values by which it is ranked.
  struct Candidate {
    var timeline: Facts.Timeline
    /// True if the instance was wrongly listed in the time of the chart.
    var wasWrong: Bool
    /// True if the instance is still wrongly listed at the end of the chart.
    var isOpen: Bool
    /// The time at which the instance was first removed or taken offline.
    var since: Int64
    var hasFailedCalls: Bool
    /// The number of similar instances that are not drawn because this one represents them.
    var alike = 0

    var isAffected: Bool { wasWrong || hasFailedCalls }
  }

  private(set) var shown: [Candidate]
  /// The number of instances that are neither drawn nor merged into a drawn one.
  private(set) var leftOut = 0

  init(_ all: [Candidate], maxCount: Int) {
    shown = all.sorted { left, right in
      if left.isOpen != right.isOpen { return left.isOpen }
      if left.hasFailedCalls != right.hasFailedCalls { return left.hasFailedCalls }
      if left.wasWrong != right.wasWrong { return left.wasWrong }
      return left.since < right.since
    }
    guard shown.count > maxCount else { return }
    let kinds = shown.grouped(by: Self.kind)
    leftOut = kinds.dropFirst(maxCount).joined().count
    shown = kinds.prefix(maxCount).map { alike in
      var first = alike[0]
      first.alike = alike.count - 1
      return first
    }
  }

  /// The key for merging similar instances: their service and the sequence of states on each node.
  private static func kind(_ candidate: Candidate) -> [InputText?] {
    let states = candidate.timeline.nodes.map { $0.listed.map(\.state.word).joined(separator: ",") }
    let subject = candidate.timeline.subject
    return [
      subject.namespace ?? "", subject.group, subject.service, "\(states.joined(separator: ";"))",
      "\(candidate.isOpen) \(candidate.isOpen || candidate.wasWrong) \(candidate.hasFailedCalls)",
    ]
  }

  /// Merges tracks that have the same states at nearly the same times, except those with an operation marker.
  static func folded(_ strips: [Track], in time: ClosedRange<Int64>) -> [Track] {
    strips.enumerated().grouped { place, strip in
      strip.marks.isEmpty ? fingerprint(strip, in: time) : "\(place)"
    }.map { alike in
      var first = alike[0].element
      first.others = alike.reduce(0) { $0 + $1.element.memberCount } - 1
      return first
    }
  }

  /// A coarse fingerprint of a track: its main state in each of 40 time slots, and every fault, however short.
  static func fingerprint(_ strip: Track, in time: ClosedRange<Int64>) -> String {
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

extension TimelineChart.NodeTrack {
  /// The number of nodes or consumers that the track stands for.
  var memberCount: Int { 1 + others }
}
