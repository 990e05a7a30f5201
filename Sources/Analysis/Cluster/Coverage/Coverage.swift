package import Primitives

/// Answers "would this log of this node have shown it, in this period?".
///
/// A missing line means something only if the answer is yes, so every conclusion from silence asks here.
package struct Coverage {
  /// Yes, or the first reason why not, in this order.
  package enum Answer: Equatable, Sendable {
    case yes
    /// No line of the log was read.
    case missing
    case beginsLater
    case endsEarlier

    package var isYes: Bool { self == .yes }

    /// True if the log has all that the node did.
    package var isComplete: Bool { self == .yes }
  }

  /// The lines that must enclose the period. A log without them may be cut short, or may just have had nothing to say.
  package struct Proof: OptionSet, Sendable {
    package let rawValue: UInt8
    package init(rawValue: UInt8) { self.rawValue = rawValue }

    /// The log has a line at or before the start of the period.
    package static var start: Proof { Proof(rawValue: 1) }
    /// The log has a line at or after its end.
    package static var end: Proof { Proof(rawValue: 2) }
    /// Some log of the node has a line at or after its end. That must do for a log that is silent while all is well.
    package static var nodeEnd: Proof { Proof(rawValue: 4) }
  }

  let cluster: ClusterState

  /// Whether `log` of `node` would have a line for what happened from `from` to `to`.
  package func shows(
    _ log: LogKind, on node: NodeID, from: Instant, to: Instant, proof: Proof = [.start, .end]
  ) -> Answer {
    let extent = extent(of: log, on: node)
    if extent.isEmpty {
      guard log == .alipayJraft, isRaftQuiet(on: node) else { return .missing }
    } else if proof.contains(.start), extent.first > from {
      return .beginsLater
    }
    if proof.contains(.end), extent.last < to { return .endsEarlier }
    if proof.contains(.nodeEnd), cluster.state(of: node).lastSeen ?? .distantPast < to {
      return .endsEarlier
    }
    return .yes
  }

  package func shows(_ log: LogKind, on node: NodeID, at moment: Instant, proof: Proof) -> Answer {
    shows(log, on: node, from: moment, to: moment, proof: proof)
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
    return cluster.servers.contains { extent(of: log, on: $0).last - margin > end }
  }

  @inline(__always)
  private func extent(of log: LogKind, on node: NodeID) -> LogExtent {
    cluster.state(of: node).extent(of: log)
  }

  /// True if a node has no Raft log because nothing happened.
  ///
  /// Raft writes nothing while it works, but it does write at a start, and all nodes write when one has trouble.
  private func isRaftQuiet(on node: NodeID) -> Bool {
    cluster.state(of: node).processStart == .distantPast && hasConnectionChecks(on: node)
      && !cluster.servers.contains { has(.alipayJraft, on: $0) || has(.protocolRaft, on: $0) }
  }
}

extension ClusterState {
  package var coverage: Coverage { Coverage(cluster: self) }
}
