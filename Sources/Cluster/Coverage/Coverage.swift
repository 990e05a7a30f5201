import Events
package import Primitives

/// Answers "would this log of this node have shown it, in this period?".
///
/// A missing line means something only if the answer is yes, so every conclusion from silence asks here.
package struct Coverage: ClusterPart {
  /// Yes, or the first reason why not, in this order.
  package enum Answer: Equatable, Sendable {
    case yes
    /// No line of the log was read, or only those that a search found.
    case missing
    case beginsLater
    case endsEarlier
    /// The connection over which the node's logs are followed was lost.
    case disconnected
    /// An operator had raised the level of the log.
    case muted
    /// The log has no lines for a time in which the node ran.
    case hole
    /// The log dropped lines under load.
    case droppedLines
    /// The node did not run for a part of the period.
    case stoodStill

    package var isYes: Bool { self == .yes }

    /// True if the log has all that the node did.
    ///
    /// That proves that the node did nothing, but only `isYes` proves that it had no reason to.
    package var isComplete: Bool { self == .yes || self == .stoodStill }
  }

  /// The lines that must enclose the period.
  ///
  /// A log without them may be cut short, or may just have had nothing to say.
  package struct Proof: OptionSet, Sendable {
    package let rawValue: UInt8
    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// The log has a line at or before the start of the period.
    package static var start: Proof { Proof(rawValue: 1) }
    /// The log has a line at or after its end.
    package static var end: Proof { Proof(rawValue: 2) }
    /// Some log of the node has a line at or after its end.
    ///
    /// That must do for a log that is silent while all is well.
    package static var nodeEnd: Proof { Proof(rawValue: 4) }
    // Array literals would go through the unspecialised `SetAlgebra` on every call.
    package static var both: Proof { Proof(rawValue: 3) }
    package static var none: Proof { Proof(rawValue: 0) }
  }

  let cluster: ClusterState

  /// Whether `log` of `node` would have a line for what happened from `from` to `to`.
  package func shows(
    _ log: LogKind, on node: NodeID, from: Instant, to: Instant, proof: Proof = .both
  ) -> Answer {
    let extent = extent(of: log, on: node)
    if extent.isEmpty {
      guard log == .alipayJraft, isRaftQuiet(on: node) else { return .missing }
    } else if proof.contains(.start), extent.first > from {
      guard log == .alipayJraft, isRaftQuiet(on: node) else { return .beginsLater }
    }
    if proof.contains(.end) && extent.last < to
      || proof.contains(.nodeEnd) && !nodes[node].lastSeen.happened(since: to)
    {
      return coverage.isDisconnected(node, at: to) ? .disconnected : .endsEarlier
    }
    guard !cluster.interruptions.isEmpty || !cluster.mutedLogs.periods.isEmpty else { return .yes }
    let isMuted = mutedPeriods(on: node).contains {
      $0.silences(log) && $0.from < to && !$0.until.happened(by: from)
    }
    return isMuted
      ? .muted : cluster.interruptions.last(in: log, on: node, from: from, to: to)?.reason ?? .yes
  }

  package func shows(_ log: LogKind, on node: NodeID, at moment: Instant, proof: Proof) -> Answer {
    shows(log, on: node, from: moment, to: moment, proof: proof)
  }

  /// The end of the hole, loss or stall for which `shows` does not answer yes; the distant future while it lasts.
  func resumption(of log: LogKind, on node: NodeID, from: Instant, to: Instant) -> Instant? {
    cluster.interruptions.last(in: log, on: node, from: from, to: to)?.until
  }

  /// The periods in which a log of the node was muted, or may have been by a request whose parameters are unknown.
  func mutedPeriods(on node: NodeID) -> [MutedLogs.Period] {
    (cluster.mutedLogs.periods[node] ?? []).filter {
      $0.log != nil || extent(of: .namingServer, on: node).last <= $0.from + Tolerance.sameMoment
    }
  }

  /// Whether any line of the log was read.
  @inline(__always)
  package func has(_ log: LogKind, on node: NodeID) -> Bool { !extent(of: log, on: node).isEmpty }

  /// Whether `log` gets a line every few seconds, whatever happens.
  package func isRegular(_ log: LogKind, on node: NodeID) -> Bool {
    extent(of: log, on: node).isRegular
  }

  /// Whether a log of `node` ends more than `margin` ms before the same log of another node.
  package func endsBeforePeers(_ log: LogKind, on node: NodeID, by margin: Int64) -> Bool {
    let end = extent(of: log, on: node).last
    return servers.contains { extent(of: log, on: $0).last - margin > end }
  }

  @inline(__always)
  private func extent(of log: LogKind, on node: NodeID) -> LogExtent {
    let bit: UInt32 = 1 &<< UInt32(log.rawValue)
    if cluster.askedLogs & bit == 0 { cluster.askedLogs |= bit }
    return cluster.hasRoutineLines ? nodes[node].extent(of: log) : LogExtent()
  }

  /// True if a node has no Raft log before its shutdown because nothing happened.
  ///
  /// Raft writes nothing while it works, but it does write at a start, and all nodes write when one has trouble.
  private func isRaftQuiet(on node: NodeID) -> Bool {
    func hasLines(_ log: LogKind, on server: NodeID) -> Bool {
      let lines = extent(of: log, on: server)
      return !lines.isEmpty && !cluster.shutdown.happened(by: lines.first + Tolerance.sameMoment)
    }
    return nodes[node].processStart == .distantPast && hasConnectionChecks(on: node)
      && !servers.contains { hasLines(.alipayJraft, on: $0) || hasLines(.protocolRaft, on: $0) }
  }
}
