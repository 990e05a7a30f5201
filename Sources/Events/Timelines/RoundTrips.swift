package import Primitives

/// How long Distro sends took, from START to END, while some are delayed or fail.
///
/// Both lines come from the sender, so no other clock or log is needed.
package struct RoundTrips: Sendable {
  package struct Send: Sendable {
    package var from: NodeID
    package var to: NameID
    /// In ms since the epoch, on the sender's clock.
    package var began: Int64
    package var tookMs: Int64
    package var hasFailed = false
  }

  private static let maxCount = 1 << 16

  /// The sends that the cluster state has not taken yet.
  var pending: [Send] = []
  private var lastTrouble = Int64.min

  /// Records a failed send, and passes it on if it hung.
  mutating func recordFailure(_ send: Send) {
    lastTrouble = send.began + send.tookMs
    if send.tookMs > Tolerance(isV1: true).late, pending.count < Self.maxCount {
      pending.append(send)
    }
  }

  @inline(__always)
  mutating func record(_ send: Send) {
    if send.tookMs >= ExternalTiming.retransmission { lastTrouble = send.began + send.tookMs }
    if send.began - Tolerance.retryGap <= lastTrouble, pending.count < Self.maxCount {
      pending.append(send)
    }
  }
}
