import Events
import Primitives

/// Which lines prove that another log has one (docs/contributing/nacos.md, Logs).
///
/// | A log has a line | if |
/// |---|---|
/// | naming-server.log | the node starts, executes a registration, or sends or receives a sync that changes something; the size of its list changes; on 1.x, naming-event.log has a new list |
/// | naming-distro.log | protocol-distro.log has a sync that a peer has sent |
/// | protocol-distro.log | naming-distro.log has a received sync |
/// | naming-push.log | a service changes that has a subscriber on the node |
/// | the access log | a peer logs the other half of a forwarded write or heartbeat; on 1.x, peers report to the node |
/// | alipay-jraft.log | a peer keeps ignoring pre-votes of the node |
struct LineProofs: ClusterPart {
  let cluster: ClusterState

  /// The most instances whose heartbeats are looked at when an access log falls silent.
  private static let maxSampleCount = 64
  /// The halves of a forwarded request are logged at most this far apart, in ms.
  private static let forwardMs = NacosTiming.forwardTimeout + NacosTiming.accessLogResolution

  /// Expects the lines that an event proves; call it before the event is applied.
  func record(_ event: inout Event) {
    guard !event.flags.contains(.late), !SyntheticTime.holds(event.at.milliseconds) else { return }
    switch event.kind {
    case .clientAdd, .clientDelete: recordReceipt(&event)
    case .distroEnd where event.flags.contains(.ok): recordSync(&event)
    case .clientChange, .clientRemove: expectPush(of: event.service, &event)
    case .listed, .unlisted: expect(.namingServer, on: event.node, &event)
    case .register, .deregister, .update: recordWrite(&event)
    case .raftPreVoteIgnored: recordPreVote(&event)
    case .nodeStarted where event.log == .nacos:
      expect(
        .namingServer, on: event.node, before: Tolerance.longestStart, after: Tolerance.afterStart,
        &event)
    default: break
    }
  }

  /// Expects a line from `before` ms before an event until `after` ms after it.
  private func expect(
    _ log: LogKind, on node: NodeID, before: Int64 = 0, after: Int64 = 0,
    service: ServiceID = .none, _ event: inout Event
  ) {
    guard isSilent(log, on: node, since: event.at - before), clocks.isOrdered(node, event.node)
    else { return }
    let slackMs = Tolerance.sameMoment + uncertainty(between: node, and: event.node)
    var debt = OwedLines.Debt(
      log, on: node, in: (event.at - before - slackMs)...(event.at + after + slackMs),
      by: Citation(event))
    debt.service = service
    cluster.owedLines.expect(debt, cluster)
  }

  @inline(__always)
  private func isSilent(_ log: LogKind, on node: NodeID, since time: Instant) -> Bool {
    nodes[node].extent(of: log).last < time - Tolerance.sameRequest
  }

  private func uncertainty(between one: NodeID, and other: NodeID) -> Int64 {
    guard one != other else { return 0 }
    let (first, second) = (clocks.uncertainty(one), clocks.uncertainty(other))
    return first.before + first.after + second.before + second.after
  }

  /// False if a request may have waited for its receiver, so that its sender logged it much earlier.
  private func wasReceivedAtOnce(_ event: inout Event) -> Bool {
    let from = event.at - Tolerance.retryGap
    return nodes[event.node].silence(before: event.at) == nil
      && coverage.shows(event.log, on: event.node, from: from, to: event.at, proof: .none).isYes
      && !cluster.connectivity.hasLostNode(in: (from - Tolerance.retryGap)...event.at)
      && cluster.connectivity.networkOutage(of: event.node, at: from, asOf: now) == nil
  }

  // MARK: syncs

  private func recordReceipt(_ event: inout Event) {
    let node = event.node
    // The registry that a starting node loads does not come as syncs.
    if isSilent(.protocolDistro, on: node, since: event.at),
      cluster.runsNormally(node, at: event.at)
    {
      expect(.protocolDistro, on: node, &event)
    }
    if event.kind == .clientDelete {
      expect(.namingServer, on: node, &event)
    } else if !event.client.isNone {
      cluster.owedLines.copies.append((event.client, node, Citation(event)))
    }
  }

  private func recordSync(_ event: inout Event) {
    guard !event.client.isNone, let receiver = cluster.node(of: event.peer), receiver != event.node
    else { return }
    // A node can report success without applying anything, so one of its own logs must show the receipt.
    let isReceived = !isSilent(.protocolDistro, on: receiver, since: event.at)
    if isReceived { expect(.namingDistro, on: receiver, before: Tolerance().split, &event) }
    for node in isReceived ? [event.node, receiver] : [event.node]
    where isSilent(.namingServer, on: node, since: event.at) {
      guard let change = registrations.last(of: .init(event.client, names)),
        change.time(on: node) == nil, event.at - change.first.at <= Tolerance.usualSync,
        registrations.origin(of: change) != nil
      else { continue }
      let isOwed =
        switch change.kind {
        case .disconnected: true
        case .added:
          change.previous == 0 && isNew(event.client, on: change.first.node, at: change.first.at)
        case .removed:
          node == receiver && cluster.clients.publishes(event.client, change.service, on: node)
        default: false
        }
      if isOwed { expect(.namingServer, on: node, before: Tolerance.usualSync, &event) }
    }
  }

  /// True if a client that a node first logs at that time did not exist before the logs.
  private func isNew(_ client: ClientID, on node: NodeID, at time: Instant) -> Bool {
    guard cluster.runsNormally(node, at: time) else { return false }
    if names.isConnection(client) { return !cluster.clients.predatesLogs(client) }
    return registrations.connectedAddresses.contains(names.address(client))
      && !registrations.copiedAddresses.contains(names.address(client))
  }

  /// Finds the received copies that must have added an instance, but have no line about it; call it every second.
  ///
  /// That also shows a few lost lines among many, as when the appender drops them in a burst.
  func recordUnloggedCopies() {
    let dueCount = cluster.owedLines.copies.prefix { now - $0.line.at > Tolerance.sameRequest }
      .count
    for (client, node, line) in cluster.owedLines.copies[..<dueCount]
    where lacksRegistration(of: client, on: node, copiedAt: line.at) {
      let period = (line.at - Tolerance.sameMoment)...(line.at + Tolerance.sameMoment)
      if isSilent(.namingServer, on: node, since: line.at) {
        cluster.owedLines.expect(.init(.namingServer, on: node, in: period, by: line), cluster)
      } else if coverage.shows(.namingServer, on: node, at: line.at, proof: .start).isYes {
        cluster.interruptions.recordDrop(
          in: .namingServer, on: node, from: period.lowerBound, until: period.upperBound)
      }
    }
    cluster.owedLines.copies.removeFirst(dueCount)
  }

  private func lacksRegistration(of client: ClientID, on node: NodeID, copiedAt time: Instant)
    -> Bool
  {
    guard !nodes[node].connected.contains(client) else { return false }
    let holder = RegistrationLog.Holder(client, names)
    let restart = registrations.restarts[node]?.last ?? .distantPast
    guard let last = registrations.last(of: holder), !last.time(on: node).happened(after: restart),
      restart < time, cluster.hasRoutineLines, !nodes[node].isV1(at: time)
    else { return false }
    let lines = registrations.lines(of: holder, on: servers, until: now)
    // A copy that the node has already, or that has lost its instance, leaves no line.
    guard let first = lines.first, first.kind == .added, first.at <= time,
      !lines.contains(where: { $0.kind.isDeparture || $0.node == node && $0.at >= restart })
    else { return false }
    return coverage.isLoggedSinceStart(node, at: time)
      || isNew(client, on: first.node, at: first.at)
        && coverage.lastBegin(of: .namingServer, on: node) < first.at
  }

  // MARK: Raft

  /// Pre-votes that a broken link has held back arrive together, so only one that follows another in time is a proof.
  private func recordPreVote(_ event: inout Event) {
    guard let sender = cluster.node(of: event.peer) else { return }
    let direction = Direction(from: sender, to: event.node)
    guard let before = cluster.owedLines.lastPreVotes.updateValue(event.at, forKey: direction),
      (NacosTiming.electionTimeout - Tolerance.sameMoment...Tolerance.preVoteGap).contains(
        event.at - before),
      wasReceivedAtOnce(&event)
    else { return }
    expect(.alipayJraft, on: sender, before: Tolerance.preVoteGap, &event)
  }

  // MARK: lists

  func expectPush(of service: ServiceID, _ event: inout Event) {
    guard !service.isNone, isSilent(.namingPush, on: event.node, since: event.at),
      !event.flags.contains(.late), cluster.hasSubscriber(of: service, on: event.node)
    else { return }
    // A push is logged when it is answered or has timed out.
    let after = Tolerance.listRebuild + NacosTiming.pushTimeout
    expect(.namingPush, on: event.node, after: after, service: service, &event)
  }

  /// Expects a line about a client since the last list of a service, if the next has another number of instances.
  func recordList(_ push: inout Event, after last: ServiceViews.ViewSummary) {
    guard last.published >= 0, push.publishedSize >= 0, last.published != push.publishedSize,
      !last.hasChanged, isSilent(.namingServer, on: push.node, since: push.at),
      !push.flags.contains(.late),
      let before = cluster.pushLog.rounds(of: push.service, on: push.node, around: push.at).before
    else { return }
    expect(.namingServer, on: push.node, before: push.at - before.at + Tolerance.listRebuild, &push)
  }

  // MARK: requests

  private func recordWrite(_ event: inout Event) {
    let isCopy = event.flags.contains(.forwarded)
    let tookMs = Int64(event.took) + NacosTiming.accessLogResolution
    // The later APIs can report an error with status 200.
    if event.kind == .register, event.status == 200, isCopy || cluster.isStandalone,
      event.flags.isDisjoint(with: [.v2, .v3])
    {
      expect(.namingServer, on: event.node, before: tookMs, after: Tolerance.usualSync, &event)
    }
    guard isCopy, !event.peer.isNone, let sender = cluster.node(of: event.peer),
      sender != event.node, isSilent(.access, on: sender, since: event.at),
      wasReceivedAtOnce(&event)
    else { return }
    expect(.access, on: sender, before: tookMs + Tolerance().split, after: Self.forwardMs, &event)
  }

  /// Looks for the requests that an access log lacks since it fell silent; call it every few seconds.
  func recordSilentAccessLogs() {
    for node in servers {
      let last = nodes[node].extent(of: .access).last
      guard last > now - ClusterState.beatMemory, now - last > 2 * Self.forwardMs,
        !cluster.membership.hasChanged(from: last - NacosTiming.beatExpiry, to: now),
        cluster.connectivity.networkOutage(of: node, at: now, asOf: now) == nil,
        let proof = forwardedBeat(missingOn: node, since: last)
          ?? report(missingOn: node, since: last)
      else { continue }
      let period = (proof.at - Tolerance.sameMoment)...(proof.at + Self.forwardMs)
      cluster.owedLines.expect(.init(.access, on: node, in: period, by: proof), cluster)
    }
  }

  /// The latest heartbeat on a peer that lacks its other half, which the node had logged of that instance before.
  private func forwardedBeat(missingOn node: NodeID, since last: Instant) -> Citation? {
    let peers = servers.filter { $0 != node }
    let (from, to) = (last + Self.forwardMs + 1, now - Self.forwardMs)
    let arePeersRead = peers.allSatisfy {
      clocks.isOrdered($0, node)
        && coverage.shows(.access, on: $0, from: last, to: now, proof: .none).isYes
    }
    guard from <= to, arePeersRead, coverage.unreadMemberCount(at: now) == 0 else { return nil }
    let earlier = cluster.heartbeats.beats(
      on: node, since: last - NacosTiming.beatTimeout, until: last)
    var proof: Citation?
    for own in earlier.suffix(Self.maxSampleCount) where own.status == 200 {
      let isCopy = own.flags.contains(.forwarded)
      var (halves, others): ([Instant], [Citation]) = ([], [])
      var wasForwarded = isCopy
      let begin = last - NacosTiming.beatTimeout - Self.forwardMs
      cluster.heartbeats.eachBeat(of: own.instance, from: begin, to: now) { peer, beat, at in
        if beat.flags.contains(.forwarded) == isCopy {
          halves.append(at)
        } else if at <= last {
          wasForwarded = true
        } else if (from...to).contains(at), beat.status == 200,
          beat.durationMs < NacosTiming.forwardTimeout
        {
          others.append(Citation(beat, of: peer, at: at))
        }
      }
      for other in others where wasForwarded && !proof.happened(since: other.at) {
        if !halves.contains(where: { abs($0 - other.at) <= Self.forwardMs }) { proof = other }
      }
    }
    return proof
  }

  /// A line of a running peer, if the node has logged none of the reports that such a peer sends it every few seconds.
  private func report(missingOn node: NodeID, since last: Instant) -> Citation? {
    guard now - last > Tolerance.deadNode, coverage.logsPeerReports(on: node),
      coverage.isRegular(.access, on: node)
    else { return nil }
    let recent = now - Tolerance.regularPause
    let peer = servers.first {
      $0 != node && coverage.logsPeerReports(on: $0) && clocks.isOrdered($0, node)
        && nodes[$0].extent(of: .access).last > recent && cluster.runsNormally($0, at: recent)
    }
    return peer.flatMap { cluster.logBreaks.lastAccessLines[$0] }
  }
}
