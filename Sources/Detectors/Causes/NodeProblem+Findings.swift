package import Cluster
import Events
import Primitives

// Relates node problems to findings.
extension NodeProblem {
  /// True if the problem and the finding overlap in time.
  func overlaps(_ finding: Finding) -> Bool { began <= finding.ended && finding.began <= ended }

  /// True if a finding that needs one of these channels ended together with the problem.
  ///
  /// A healed finding gets more time, because the line that heals it may come well after the recovery.
  func mayEnd(_ finding: Finding, _ needs: [NodeChannel]) -> Bool {
    guard let window = blockage.window(for: needs) else { return false }
    // A fault that is logged again and again is seen only up to its last line.
    let isSeen = finding.healed == false && finding.rule.descriptor.isRepeated
    let last = (isSeen ? finding.evidence.map(\.at).max() : nil) ?? finding.ended
    return finding.ended >= began - tolerance.firstFailure
      && last - (finding.healed == true ? Tolerance.recovery : 0) <= window.upperBound
  }

  /// True if an address of no known node was lost just when this node was shut down; logs need not state their own.
  func isShutdown(noticedAs loss: Finding) -> Bool {
    isOrderly && loss.rule == .memberFlapping && loss.to.isNone && !nodes.contains(loss.from)
      && (began - Tolerance.sameRequest...began + tolerance.detection).contains(loss.began)
      && mayEnd(loss, [.distro])
  }

  /// True if this node's absence explains why another node follows no leader.
  ///
  /// With a majority left, the others only need an election. `all` has the problems that may take away further nodes.
  func stopsGroup(_ finding: Finding, among all: [NodeProblem]) -> Bool {
    guard definition.place == .process || isUnresponsive, !isMild else { return false }
    if finding.ended - max(began, finding.began) <= Tolerance.elections { return true }
    let stopped = all.borrowed.filter {
      $0.blocks(.raft) && !$0.isMild && ($0.nodes.count == 1 || $0.cause == .host)
        && $0.overlaps(finding)
    }
    return 2 * Set(stopped.flatMap(\.nodes)).subtracting(finding.affected).count >= memberCount
  }
}

extension NodeProblemFinder {
  /// The index of the node problem that kept a change from reaching a node; nil if none fits.
  package static func cause(
    of delivery: Delivery, of change: Change, among problems: NodeProblemIndex
  ) -> Int? {
    let (all, node, made) = (problems.all, delivery.node, change.made.upperBound)
    let (channel, end) = (change.channel, delivery.from ?? made)
    if let reconnectedAt = delivery.reconnectedAt {
      func last(begunBy time: Instant) -> Int? {
        all.indices.last { all[$0].began <= time && all[$0].blocksChanges }
      }
      return last(begunBy: min(made, reconnectedAt + Tolerance.reconnectBeforeLoss))
        ?? last(begunBy: made)
    }
    let fitting = problems.blocking([.distro, .raft], at: made).filter {
      all[$0].canDelay(channel) && all[$0].blockage.holdsUp(from: made, to: end)
    }
    return fitting.first { all[$0].nodes.contains(node) }
      ?? fitting.first { all[$0].nodes.contains(change.origin) && all[$0].blocksSync }
      ?? fitting.first { all[$0].involves(anyOf: [node]) }
  }

  /// The index of the node problem that caused a finding, or nil.
  ///
  /// The problem must involve one of the finding's nodes, and block a channel that it needs when it begins and ends;
  /// effects on an instance may outlast it. Among several, the one closest to the finding's start wins.
  package static func cause(of finding: Finding, among problems: NodeProblemIndex) -> Int? {
    let all = problems.all
    // A wrong listing that outlasts its cause is a task of its own.
    if let row = finding.listing {
      return row.cause(among: problems).flatMap {
        finding.healed == true || !all[$0].isOver ? $0 : nil
      }
    }
    if finding.rule == .upgradeUnfinished, finding.variant == .main {
      return all.lastIndex {
        $0.kind == .oldMode && !$0.isOver && $0.involves(anyOf: finding.affected)
      }
    }
    // A malfunction that outlasts its trigger is a task of its own too.
    if finding.rule.descriptor.role == .malfunction {
      return all.indices.first {
        all[$0].nodes == [finding.to] && all[$0].blocks(.distro) && all[$0].overlaps(finding)
          && (finding.healed == true || !all[$0].isOver)
      }
    }
    if finding.logged?.isFromApplication == true {
      return finding.disposition == .explained
        ? cause(ofApplicationError: finding, among: all) : nil
    }
    if let index = problems.shortage(shownBy: finding) { return index }
    // While the heap is full, the restart that it needs is one task.
    if finding.logged?.resource == .memory,
      let index = all.lastIndex(where: {
        $0.kind == .heapFull && !$0.isOver && $0.nodes == finding.affected && $0.overlaps(finding)
      })
    {
      return index
    }
    let needs = finding.needs.filter { !$0.isLingering }
    // Errors are triaged without the pods, so the peers' errors about a pod without logs are left.
    if finding.logged?.suppressionConditions.contains(.disturbed) == true,
      finding.severity < .critical,
      let index = all.lastIndex(where: {
        $0.pod != nil && abs(finding.began - $0.began) <= $0.tolerance.detection
          && $0.mayEnd(finding, needs)
      })
    {
      return index
    }
    guard finding.rule.descriptor.consequence != .none else { return nil }
    let near = problems.blocking(needs, at: finding.began)
    guard !near.isEmpty else { return nil }
    // A restart does not explain why a service stays away.
    guard finding.lastTime != .starting else { return nil }
    let nodes = finding.affected + [finding.from, finding.to, finding.operated, finding.executed]
    let isOfCluster = finding.rule.descriptor.consequence == .ofCluster
    let possible = near.filter { position in
      let one = all[position]
      if one.isRestartOfSingleServer, finding.severity > .notice { return false }
      // Clients that know only that node are lost to all.
      let isLost = finding.variant == .silent && finding.rule == .serviceEmpty
      let isOfGroup =
        isLost && one.kind == .down
        || finding.rule == .raftGroupStuck && one.stopsGroup(finding, among: all)
      let isOfPod = one.pod?.isAt(finding.key) == true
      return one.involves(anyOf: nodes) || isOfPod || one.isShutdown(noticedAs: finding)
        || isOfCluster || isOfGroup
    }
    guard
      finding.rule.descriptor.topic != .nodes
        || near.contains(where: { all[$0].mayEnd(finding, needs) })
        || all.borrowed.contains(where: { $0.mayEnd(finding, needs) })
    else { return nil }
    func distance(_ position: Int) -> Int64 {
      max(0, all[position].began - finding.began, finding.began - all[position].ended)
    }
    return possible.reversed().min { distance($0) < distance($1) }
  }
}

extension NodeProblemIndex {
  /// The index of the problem whose own evidence is a logged error about a resource; nil for any other finding.
  func shortage(shownBy error: Finding) -> Int? {
    guard let (sign, channel) = error.logged?.resource?.observation else { return nil }
    return blocking([channel], at: error.ended).first {
      all[$0].signs[sign] == true && all[$0].involves(anyOf: error.affected)
    }
  }
}

extension Finding {
  /// The channels whose blockage can cause this finding.
  package var needs: [NodeChannel] {
    if let logged {
      if logged.resource == .stall { return [.timers] }
      if let channel = logged.resource?.observation?.channel { return [channel] }
      if opener?.log == .alipayJraft || opener?.log == .protocolRaft { return [.raft] }
    }
    return rule.descriptor.needs.filter { channel != .distro || $0 != .raft }
  }
}
