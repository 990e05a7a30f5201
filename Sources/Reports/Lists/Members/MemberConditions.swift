import Analysis
import Detectors
import Primitives

/// Tracks the faults and risks that successive answers of the members show.
///
/// A restart or an election looks like a fault for a moment, so a fault counts only once it has lasted.
struct MemberConditions: Sendable {
  enum Condition: Sendable {
    case fault(ClusterMembers.Fault)
    case risk(MemberRisk)

    /// How long it must last to count, in ms.
    func waitMs(_ patience: Registry.Patience) -> Int64 {
      switch self {
      // A missing copy consists of differences, which have lasted already.
      case .fault(let fault): fault.problem.kind == .missingCopy ? 0 : patience.faultMs
      case .risk(let risk): risk.variant == .unhealthy ? patience.healthMs : 0
      }
    }

    /// Stays the same while the condition lasts.
    var key: String {
      switch self {
      case .fault(let fault): ([fault.problem.kind.rawValue] + fault.members).joined(separator: " ")
      case .risk(let risk): risk.key
      }
    }
  }

  struct Period: Sendable {
    var condition: Condition
    /// The end of the read that first showed it; nil for a pasted list.
    var began: Int64?
    var ended: Int64?
    var isLasting = true
  }

  private var open: [String: Period] = [:]
  /// The lasting conditions that ended in the last day.
  private var ended: [Period] = []
  /// The start of each condition that an earlier run found lasting, by key.
  var resumed: [String: Int64] = [:]

  /// The lasting conditions, the open ones first.
  var lasting: [Period] { open.sorted { $0.key < $1.key }.map(\.value).filter(\.isLasting) + ended }
  var hasUnconfirmed: Bool { open.values.contains { !$0.isLasting } }

  /// The lasting faults that continue.
  var faults: [ClusterMembers.Fault] {
    lasting.compactMap {
      if case .fault(let fault) = $0.condition, $0.ended == nil { fault } else { nil }
    }
  }

  /// The start of each lasting condition that continues, by key.
  var starts: [String: Int64] { open.filter(\.value.isLasting).compactMapValues(\.began) }
  /// `starts`, with those of an earlier run that no complete read has checked yet.
  var storedStarts: [String: Int64] { starts.merging(resumed, uniquingKeysWith: min) }

  /// Records what a read shows; without `isComplete`, a condition may only be hidden by a member's silence.
  mutating func update(
    _ present: [Condition], during read: ClosedRange<Int64>, isComplete: Bool,
    lastingMs: (Condition) -> Int64
  ) {
    let keys = Set(present.map(\.key))
    for (key, period) in open where !keys.contains(key) && (isComplete || !period.isLasting) {
      open[key] = nil
      var over = period
      over.ended = max(period.began ?? 0, read.lowerBound)
      if period.isLasting { ended.append(over) }
    }
    ended.removeAll { read.lowerBound - ($0.ended ?? 0) >= CivilCalendar.day }
    for condition in present {
      let before = resumed.removeValue(forKey: condition.key)
      var period =
        open[condition.key]
        ?? Period(condition: condition, began: before ?? read.upperBound, isLasting: before != nil)
      period.condition = condition
      period.isLasting =
        period.isLasting || max(0, read.lowerBound - (period.began ?? 0)) >= lastingMs(condition)
      open[condition.key] = period
    }
    if isComplete { resumed = [:] }
  }
}
