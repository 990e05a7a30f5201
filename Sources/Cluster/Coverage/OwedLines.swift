import Events
import Primitives

/// Finds the holes of a log from the lines that it must have had.
///
/// In `production/2.5.1/healthy`, node2 gets the end of a connection from a peer, and logs that twice:
///
///     naming-distro.log  [Client-Delete] Received distro client sync data …_10.78.19.62_41230
///     naming-server.log  Client connection …_10.78.19.62_41230 disconnect, …
///
/// The first line proves the second. If naming-server.log has no line at all around that time, it
/// has a hole from its previous line to its next. A log that owes nothing is only quiet, however
/// long it is silent. `LineProofs` has the lines that prove others.
final class OwedLines {
  /// A line that a log must have within a period.
  struct Debt {
    var log: LogKind
    var node: NodeID
    var period: ClosedRange<Instant>
    /// The line that proves it.
    var proof: Citation
    /// For a push, the service; it is owed only as long as that has a subscriber.
    var service = ServiceID.none
    /// The time of the log's last line before it.
    fileprivate var previous = Instant.distantPast

    init(_ log: LogKind, on node: NodeID, in period: ClosedRange<Instant>, by proof: Citation) {
      (self.log, self.node, self.period, self.proof) = (log, node, period, proof)
    }
  }

  private struct Hole {
    var log: LogKind
    var node: NodeID
    /// Nil if the log has had no line.
    var previous: Instant?
    /// The times of the first and the last line that prove it.
    var proofs: ClosedRange<Instant>

    /// False while only one sync lacks its second line, which says nothing about any instance.
    var matters: Bool {
      log != .protocolDistro && log != .namingDistro || proofs.lowerBound < proofs.upperBound
    }
  }

  private static let maxDebtCount = 256

  /// The copies of clients that were just received, until their lines are due.
  var copies: [(client: ClientID, node: NodeID, line: Citation)] = []
  /// When each node last ignored a pre-vote of each peer.
  var lastPreVotes: [Direction: Instant] = [:]

  private var debts: [Debt] = []
  /// The holes that no line has ended yet.
  private var holes: [Hole] = []

  /// Expects a line, unless the log has had one in that period.
  func expect(_ debt: Debt, _ cluster: ClusterState) {
    var debt = debt
    debt.previous = cluster.nodes[debt.node].extent(of: debt.log).last
    // Only the first line of each second is sure to give an event.
    guard debt.previous < debt.period.lowerBound - Tolerance.sameMoment, cluster.hasRoutineLines,
      debts.count < Self.maxDebtCount,
      !debts.contains(where: {
        ($0.log, $0.node, $0.service) == (debt.log, debt.node, debt.service)
      })
    else { return }
    debts.append(debt)
  }

  /// Records the first line of a log in each second, which pays its debts or ends its hole.
  func record(_ line: Event, _ cluster: ClusterState) {
    guard !debts.isEmpty || !holes.isEmpty else { return }
    func isOfLine(_ log: LogKind, _ node: NodeID) -> Bool { log == line.log && node == line.node }
    for debt in debts where isOfLine(debt.log, debt.node) && debt.period.upperBound < line.at {
      recordUnpaid(debt, cluster)
    }
    debts.removeAll { isOfLine($0.log, $0.node) }
    guard let index = holes.firstIndex(where: { isOfLine($0.log, $0.node) }) else { return }
    store(holes.remove(at: index), until: line.at, cluster)
  }

  /// Opens a hole for each debt that is overdue while its node goes on writing.
  func advance(_ cluster: ClusterState) {
    guard !debts.isEmpty else { return }
    func isPaid(_ debt: Debt) -> Bool {
      cluster.nodes[debt.node].extent(of: debt.log).last > debt.previous
    }
    func isOverdue(_ debt: Debt) -> Bool {
      cluster.nodes[debt.node].lastSeen.happened(after: debt.period.upperBound)
    }
    for debt in debts where isOverdue(debt) && !isPaid(debt) { recordUnpaid(debt, cluster) }
    debts.removeAll { isPaid($0) || isOverdue($0) }
  }

  /// The logs of a node that owe lines and have none at all.
  func emptyLogs(on node: NodeID, in period: Range<Instant>) -> [LogGap] {
    holes.filter { $0.node == node && $0.previous == nil && $0.matters }.map {
      LogGap(log: $0.log, period: period, reason: .noLines, proofs: $0.proofs)
    }
  }

  private func recordUnpaid(_ debt: Debt, _ cluster: ClusterState) {
    let proved = debt.proof.at
    if let index = holes.firstIndex(where: { $0.log == debt.log && $0.node == debt.node }) {
      holes[index].proofs =
        holes[index].proofs.lowerBound...max(proved, holes[index].proofs.upperBound)
      return store(holes[index], until: nil, cluster)
    }
    guard !isExcused(debt, cluster) else { return }
    let hasLines = cluster.nodes[debt.node].extent(of: debt.log).seconds > 0
    let previous = hasLines && debt.previous > .distantPast ? debt.previous : nil
    let hole = Hole(log: debt.log, node: debt.node, previous: previous, proofs: proved...proved)
    holes.append(hole)
    if previous != nil, debt.log == .namingServer {
      cluster.forgetHoldings(of: debt.node, at: debt.proof)
    }
    store(hole, until: nil, cluster)
  }

  /// True if the node could not write the line, or the lack of it is already on record.
  private func isExcused(_ debt: Debt, _ cluster: ClusterState) -> Bool {
    let (state, node) = (cluster.nodes[debt.node], debt.node)
    let (from, to) = (debt.period.lowerBound, debt.period.upperBound)
    let isOwnProof = debt.proof.node == node
    // A process that ends takes its unwritten lines with it.
    let hasEnded =
      state.stopping.last.happened(since: debt.proof.at - Tolerance.longestStop)
      && !state.started.last.happened(after: state.stopping.last?.at ?? to)
      || state.processStarts.last.happened(after: debt.proof.at)
    let stoodStill = isOwnProof && state.silence(before: cluster.now)?.overlaps(debt.period) == true
    if hasEnded || stoodStill || cluster.coverage.isDisconnected(node, at: to) { return true }
    if !debt.service.isNone, !cluster.hasSubscriber(of: debt.service, on: node) { return true }
    switch cluster.coverage.shows(debt.log, on: node, from: from, to: to, proof: .none) {
    case .muted, .stoodStill: return true
    default: return cluster.interruptions.isInMissingFile(debt.proof.at, of: debt.log, on: node)
    }
  }

  /// A log without any line may not be among the input, so its hole is stored only with its first line.
  private func store(_ hole: Hole, until end: Instant?, _ cluster: ClusterState) {
    guard hole.matters, hole.previous != nil || end != nil else { return }
    let from = hole.previous.map { $0 + 1 } ?? cluster.coverage.firstLine(of: hole.node)
    cluster.interruptions.recordHole(
      in: hole.log, on: hole.node, from: from, until: end, proofs: hole.proofs)
  }
}
