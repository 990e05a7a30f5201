import Events
package import Primitives

/// Something that a node needs to work, and that a fault can block.
package enum NodeChannel: CaseIterable, IntegerKey, Sendable {
  /// Member reports, forwarded requests and the copies of registrations.
  case distro
  case raft
  /// The connections, heartbeats and pushes of clients.
  case clients
  case database
  /// The lookup of host names.
  case names
  case files
  case disk
  /// The node's own threads running on time.
  case timers
  /// Lines reaching the log files.
  case logs
  /// The peers' copies of a node's clients being current; they outlive the node.
  case copies
  /// Offline states staying with their instances; they expire minutes after a client has moved.
  case offlineStates

  package var bits: UInt64 { UInt64(unsafe unsafeBitCast(self, to: UInt8.self)) }

  /// True for an effect that comes so late that it is only a hint at its cause.
  package var isLingering: Bool { self == .copies || self == .offlineStates }

  /// The channels that are not lingering.
  package static let immediate = allCases.filter { !$0.isLingering }
}

/// The channels that a fault blocked, and when.
///
/// It decides whether something can have happened because of a fault, as far as time can show that.
package struct Blockage: Sendable {
  private let recoveryMs: [NodeChannel: Int64]
  private let began: Instant
  /// Nil while the fault lasts.
  private let ended: Instant?
  private let tolerance: Tolerance
  private let runsLate: Bool

  /// How long after its start a fault can have a first effect, in ms.
  package static let longestOnsetMs = Tolerance.offlineStateExpiry

  package init(
    _ definition: NodeCause.Definition, began: Instant, ended: Instant?, memberCount: Int,
    runsLate: Bool = false
  ) {
    (recoveryMs, self.began, self.ended) = (definition.blocks, began, ended)
    (tolerance, self.runsLate) = (Tolerance(memberCount: memberCount), runsLate)
  }

  /// The period in which something that needs any of these channels can fail; nil if the fault blocks none of them.
  ///
  /// It begins before the fault was noticed, and ends when the slowest of the channels has recovered.
  package func window(for needs: [NodeChannel]) -> ClosedRange<Instant>? {
    guard let longest = needs.lazy.compactMap({ recoveryMs[$0] }).max() else { return nil }
    return
      (began - tolerance.detection)...(ended.map { max($0, began) + longest } ?? .distantFuture)
  }

  package func explains(_ needs: [NodeChannel], at moment: Instant) -> Bool {
    window(for: needs)?.contains(moment) == true
  }

  /// True if the fault is over, and only a channel that recovers slowly can still be blocked.
  package func isFading(at moment: Instant) -> Bool {
    ended.map { moment > $0 + Tolerance.recovery } ?? false
  }

  /// True in the middle of a long fault, where a new symptom is probably another fault.
  package func isLongUnderWay(at moment: Instant) -> Bool {
    moment - began > Self.longestOnsetMs && !ended.happened(by: moment + Tolerance.recovery)
  }

  /// True if the fault itself, and not its recovery, can have held up a change that was missing from `from` to `to`.
  package func holdsUp(from: Instant, to: Instant) -> Bool {
    // A node that runs late shows that only with its next timer.
    !ended.happened(before: from - (runsLate ? NacosTiming.connectionCheck : 0))
      && began <= to + tolerance.firstFailure
  }
}
