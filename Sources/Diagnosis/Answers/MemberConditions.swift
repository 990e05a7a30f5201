import Cluster
package import Detectors
import Primitives

/// Tracks the faults and risks that successive answers of the members show.
///
/// A restart or an election looks like a fault for a moment, so a fault counts only once it has lasted.
package struct MemberConditions: Sendable {
  package enum Condition: Sendable {
    case fault(ClusterMembers.Fault)
    case risk(MemberRisk)
    case malfunction(MemberMalfunction)

    /// How long it must last to count, in ms.
    package func waitMs(_ patience: Registry.Patience) -> Int64 {
      switch self {
      // A missing copy consists of differences, which have lasted already.
      case .fault(let fault) where fault.problem.kind == .missingCopy: 0
      // No restart takes away a majority, unless it is a fault too.
      case .fault(let fault) where [.majorityLost, .down].contains(fault.problem.kind):
        patience.differenceMs
      case .fault: patience.faultMs
      // A silent connection and the differences of a late sync have lasted already.
      case .malfunction(let found): found.rule == .ownerUnreachable ? patience.faultMs : 0
      case .risk(let risk): risk.variant == .unhealthy ? patience.healthMs : 0
      }
    }

    /// Stays the same while the condition lasts.
    package var key: String {
      switch self {
      case .fault(let fault) where fault.problem.kind == .majorityLost: fault.problem.kind.rawValue
      // The state file gets the former size of the registry with the key.
      case .fault(let fault) where fault.problem.kind == .clientsCut:
        ([fault.problem.kind.rawValue] + fault.details).joined(separator: " ")
      case .fault(let fault): ([fault.problem.kind.rawValue] + fault.members).joined(separator: " ")
      case .risk(let risk): risk.key
      case .malfunction(let found): found.key
      }
    }
  }

  package struct Period: Sendable {
    package var condition: Condition
    /// The end of the read that first showed it; nil for a pasted list.
    package var began: Int64?
    package var ended: Int64?
    package var isLasting = true
    fileprivate var start: Int64 { began ?? 0 }
    var isOver: Bool { ended != nil }
  }

  private var open: [String: Period] = [:]
  /// The lasting conditions that ended in the last day.
  private var ended: [Period] = []
  /// The start of each condition that an earlier run found lasting, by key.
  package var resumed: [String: Int64] = [:]

  /// The lasting conditions, the open ones first.
  package var lasting: [Period] {
    open.sorted { $0.key < $1.key }.map(\.value).filter(\.isLasting) + ended
  }
  var hasUnconfirmed: Bool { open.values.contains { !$0.isLasting } }

  /// When a condition that is still open was first seen, in this run or an earlier one.
  func start(of condition: Condition) -> Int64? {
    open[condition.key]?.began ?? resumed[condition.key]
  }

  /// The lasting faults that continue.
  package var faults: [ClusterMembers.Fault] {
    lasting.compactMap {
      if case .fault(let fault) = $0.condition, !$0.isOver { fault } else { nil }
    }
  }

  /// The start of each lasting condition that continues, by key.
  package var starts: [String: Int64] { open.filter(\.value.isLasting).compactMapValues(\.began) }
  /// `starts`, with those of an earlier run that no complete read has checked yet.
  package var storedStarts: [String: Int64] { starts.merging(resumed, uniquingKeysWith: min) }

  /// The size of the registry before a loss that an earlier run found, and the start of that loss.
  var resumedLoss: (before: Int, since: Int64)? {
    let prefix = NodeProblem.Kind.clientsCut.rawValue + " "
    return resumed.lazy.compactMap { key, since in
      key.hasPrefix(prefix) ? Int(key.dropFirst(prefix.count)).map { ($0, since) } : nil
    }.first
  }

  /// Records what a read shows; a condition that is absent may only be hidden by the silence of a member.
  package mutating func update(
    _ present: [Condition], during read: ClosedRange<Int64>, isComplete: Bool,
    isHidden: (Condition) -> Bool, lastingMs: (Condition) -> Int64
  ) {
    let keys = Set(present.map(\.key))
    for (key, period) in open where !keys.contains(key) {
      if !isComplete, period.isLasting, isHidden(period.condition) { continue }
      open[key] = nil
      var over = period
      over.ended = max(period.start, read.lowerBound)
      if period.isLasting { ended.append(over) }
    }
    ended.removeAll { read.lowerBound - ($0.ended ?? 0) >= CivilCalendar.day }
    for condition in present {
      let before = resumed.removeValue(forKey: condition.key)
      var period =
        open[condition.key]
        ?? Period(condition: condition, began: before ?? read.upperBound, isLasting: before != nil)
      period.condition = condition
      if max(0, read.lowerBound - period.start) >= lastingMs(condition) { period.isLasting = true }
      open[condition.key] = period
    }
    if isComplete { resumed = [:] }
  }
}
