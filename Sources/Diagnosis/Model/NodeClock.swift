import Primitives

/// The time zone in which a run shows times: that of the nodes, so that they can be found in the logs, or else UTC.
package struct NodeClock: Sendable, Hashable {
  private struct Offset: Hashable {
    let from: Int64
    let minutes: Int
  }

  /// The UTC offsets that the nodes had, such as `+08:00`; empty if the nodes share no zone.
  package let zoneNames: [String]
  /// True if no log shows a zone, so that times are shown as logged.
  package let isAssumed: Bool
  /// True if the facts cover a single day, so that times need no date.
  package private(set) var isOneDay = false
  private let offsets: [Offset]

  package init(_ facts: Facts) {
    let zones = facts.nodes.map(\.zone).filter { !$0.isEmpty }
    let isShared = Set(zones.map { $0.map(\.offset) }).count == 1
    let shared = isShared ? zones[0] : []
    zoneNames = shared.map(\.offset).distinct
    isAssumed = zones.joined().allSatisfy { $0.basis == .assumed }
    offsets = shared.map { Offset(from: $0.from ?? .min, minutes: $0.minutes ?? 0) }
    guard let from = facts.span.from, let to = facts.span.to, !facts.endsUndated else { return }
    // The status of a pod can show an outage from before the logs.
    let outages = facts.nodeProblems.filter { $0.pod != nil }.compactMap(\.interval.from)
    isOneDay = ([to] + outages).allSatisfy { isSameDay(from, $0) }
  }

  /// The offset at that time, in minutes east of UTC.
  package func offset(at time: Int64) -> Int {
    (offsets.last { $0.from <= time } ?? offsets.first)?.minutes ?? 0
  }

  /// True if both times fall on the same day, by the offset at the first.
  package func isSameDay(_ time: Int64, _ other: Int64) -> Bool {
    let ahead = Int64(offset(at: time)) * 60_000
    guard [time + ahead, other + ahead].allSatisfy(RFC3339.years.contains) else { return false }
    return RFC3339.text(time + ahead).prefix(10) == RFC3339.text(other + ahead).prefix(10)
  }
}
