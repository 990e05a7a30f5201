import Cluster
import Events
import Primitives

extension OperationRules {
  /// A request that fails sooner has waited for nothing, in ms.
  private static let atOnceMs = OwnDuration.seconds(1)
  /// The shortest duration of a request that waited for the responsible node in vain, in ms.
  private static let forwardTimedOutMs = NacosTiming.forwardTimeout - OwnDuration.milliseconds(100)
  /// The shortest duration of a request that waited for the Raft leader in vain, in ms.
  private static let raftTimedOutMs = NacosTiming.raftRequestTimeout - OwnDuration.milliseconds(100)

  /// All findings for one operation.
  func findings(
    _ facts: OperationFacts, _ causes: [CandidateCause], _ about: CauseAnalysis,
    expired: OfflineExpiry?, undoing: CandidateCause?, _ cluster: ClusterState
  ) -> [Finding] {
    let operation = facts.operation
    var found: [Finding] = []
    func add(_ finding: Finding?) { if let finding { found.append(finding) } }
    if !operation.wasAccepted { add(failed(facts, cluster)) }
    add(businessError(facts))
    add(missedTarget(facts, about, cluster.names))
    if operation.kind.hides {
      let back = undoing.flatMap { comeBack(facts, by: $0, about, now: cluster.now) }
      // If the record expired while the instance was registered, do not also report it as forgotten by design.
      if expired == nil || back?.rule != .offlineForgotten { add(back) }
      add(about.lackOfEffect(among: causes).map { noEffect(facts, $0) })
      add(expired.map { recordExpired(facts, $0) })
      add(inherited(facts, cluster))
      add(beats(facts))
    }

    found += stale(facts, about.reads)
    if !facts.isStandalone { add(notForwarded(facts, about)) }
    add(ownerMoved(facts, cluster))
    return found
  }

  /// The finding for a request that returned an error status.
  private func failed(_ facts: OperationFacts, _ cluster: ClusterState) -> Finding {
    var finding = facts.finding(
      .operationFailed, .warning, .proved, measured: [.status: Int64(facts.operation.status)])
    // The span is wider than the request, because access logs have whole seconds. Some layouts log no duration.
    let took = Int64(facts.operation.opener.took)
    if took > 0 { finding.measured[.tookMs] = took }
    // Where the copy worked, only the node that was asked failed.
    let asked = facts.span.wasAccepted ? facts.operation.requested?.node : nil
    finding.affected = [asked ?? facts.span.node]
    switch facts.operation.status {
    case VersionFact.firstAPIGone where facts.operation.api < 3,
      VersionFact.legacyAPIsGone.status where isLegacyAPIGone(facts, cluster):
      finding.variant = .legacy
    case VersionFact.operatorAPIsOff.status: finding.variant = .gone
    case 500...:
      let done = facts.deliveries.filter { $0.state == .applied }
      finding.variant =
        switch took {
        case _ where !done.isEmpty: .done
        case 1..<Self.atOnceMs: .failedAtOnce
        case Self.forwardTimedOutMs..<Self.raftTimedOutMs where !cluster.isStandalone:
          .forwardTimedOut
        case Self.raftTimedOutMs..<(NacosTiming.raftWriteTimeout + Tolerance.sameMoment):
          .raftTimedOut
        default: .unfinished
        }
      finding.evidence = done.flatMap(\.evidence)
      if let first = done.compactMap(\.from).min() {
        finding.measured[.delayMs] = max(0, first - facts.span.from)
      }
    default: finding.variant = .main
    }
    return finding
  }

  /// True if a v1 or v2 request went to a Nacos version without those APIs.
  ///
  /// If the version is unknown, v3 requests on the node are taken as evidence.
  private func isLegacyAPIGone(_ facts: OperationFacts, _ cluster: ClusterState) -> Bool {
    guard facts.operation.api < 3 else { return false }
    let node = facts.operation.requested?.node ?? facts.span.node
    return cluster.version(of: node)?.has(.legacyAPIsGone) ?? cluster.nodes[node].hasV3
  }

  /// The finding for a possible error inside a 200 response, since v2 and v3 bodies have their own result code.
  private func businessError(_ facts: OperationFacts) -> Finding? {
    guard let size = facts.oddAnswer else { return nil }
    return facts.finding(
      .operationFailed, .notice, .possible, affected: [facts.span.node], measured: [.bytes: size],
      variant: .hidden)
  }

  /// The finding for a request that named the wrong namespace, group or persistence type.
  private func missedTarget(_ facts: OperationFacts, _ about: CauseAnalysis, _ names: SymbolTable)
    -> Finding?
  {
    if let miss = facts.operation.miss {
      let variant: RuleVariant =
        switch miss {
        case .kind: facts.operation.persistent ? .ephemeral : .persistent
        case .cluster: .cluster
        case .twin: .twin
        }
      var finding = facts.finding(
        .operationMissedTarget, .warning, .proved, healed: false, affected: [facts.span.node],
        variant: variant)
      if miss == .cluster { finding.detail = names.cluster(facts.operation.instance) }
      return finding
    }
    guard let twin = about.twin else { return nil }
    var finding = facts.finding(
      .operationMissedTarget, twin.isSeen ? .warning : .notice, twin.isSeen ? .likely : .possible,
      healed: false, affected: [facts.span.node])
    finding.detail = twin.location
    return finding
  }

  /// The finding for an instance that reappeared after its offline or removal.
  private func comeBack(
    _ facts: OperationFacts, by cause: CandidateCause, _ about: CauseAnalysis, now: Instant
  ) -> Finding? {
    // The record's expiry has a finding of its own, with the line that proves it.
    guard let rule = Rule(rawValue: cause.name.rawValue), rule != .offlineRecordExpired else {
      return nil
    }
    let listed = facts.returns.filter(\.isListed)
    let last = listed.map(\.from).max() ?? facts.compensation?.post.ended ?? facts.span.to
    var severity: Severity
    switch rule {
    case .heartbeatAfterOffline:
      severity = healsAsRace(facts) || facts.isStillRunning ? .warning : .critical
    case .undoneByPeer, .offlineLostInBurst: severity = .critical
    case .offlineForgotten: severity = facts.isV1 ? .critical : .notice
    default: severity = .warning
    }
    if cause.verdict == .possible { severity = min(severity, .notice) }
    var finding = facts.finding(
      rule, severity, cause.verdict, until: last, affected: listed.map(\.node),
      evidence: cause.evidence + listed.flatMap(\.evidence))
    let ends = listed.compactMap(\.until)
    finding.healed = healsAsRace(facts) || !listed.isEmpty && ends.count == listed.count
    if finding.healed == true, let last = ends.max() {
      finding.ended = max(finding.ended, last)
      finding.evidence += listed.flatMap(\.endEvidence)
    }
    finding.measured[.backAfterMs] = facts.returns.afterMs
    if rule == .heartbeatAfterOffline {
      finding.measured[.beats] = facts.tally.map { Int64($0.count) }
      if facts.isStillRunning {
        (finding.variant, finding.healed) = (.address, true)
      } else if listed.isEmpty {
        describeUnlistedReturn(in: &finding, facts, now: now)
      }
    }
    if cause.because == .shownBeforeRaftCaughtUp { finding.variant = .raft }
    if rule == .reregisteredAfterOffline, about.sharesAddress {
      finding.variant = .address
    }
    if rule == .offlineForgotten { finding.variant = facts.isV1 ? .v1 : .record }
    return finding
  }

  /// Completes the finding for a registration by a heartbeat that no list shows, or none yet.
  ///
  /// The access log has whole seconds, so a live run sees the registration before the lists that follow from it.
  private func describeUnlistedReturn(
    in finding: inout Finding, _ facts: OperationFacts, now: Instant
  ) {
    guard let post = facts.compensation?.post ?? facts.posts.first, !facts.returns.isEmpty,
      facts.isApplied || now - post.ended <= facts.limit
    else {
      finding.variant = .unseen
      return
    }
    finding.affected = [post.node]
  }

  /// True if a single in-flight heartbeat brought the instance back, so that it will expire again.
  private func healsAsRace(_ facts: OperationFacts) -> Bool {
    guard let compensation = facts.compensation else { return false }
    let end = compensation.post.ended + NacosTiming.beatInterval
    return facts.operation.kind == .deregister
      && facts.beats.filter { $0.beat.flags.contains(.forwarded) == false && $0.from > end }.isEmpty
  }

  /// The finding for an HTTP DELETE that changed nothing.
  private func noEffect(_ facts: OperationFacts, _ cause: CandidateCause) -> Finding {
    let isUnlogged = facts.operation.kind == .delete && facts.mayPredateLogs
    return facts.finding(
      .deleteHadNoEffect, .warning, cause.verdict, healed: false,
      affected: facts.deliveries.filter { $0.state == .notApplied }.map(\.node),
      evidence: cause.evidence,
      variant: isUnlogged && cause.because == .deleteUnknownClient ? .unseen : .main)
  }

  /// The finding for an offline record that expired while its instance was registered, so that it can go online unexpectedly.
  private func recordExpired(_ facts: OperationFacts, _ expiry: OfflineExpiry) -> Finding {
    var finding = facts.finding(
      .offlineRecordExpired, expiry.isOfRunningInstance ? .critical : .notice, expiry.verdict,
      until: expiry.line.at, healed: expiry.hasStopped ? nil : false, affected: expiry.holders,
      measured: [.offlineForMs: expiry.line.at - facts.span.to], evidence: [expiry.line],
      variant: expiry.hasStopped ? .reconnect : .main)
    finding.began = expiry.line.at - 1
    return finding
  }

  func offlineExpiry(_ facts: OperationFacts, _ cluster: ClusterState) -> OfflineExpiry? {
    guard facts.operation.kind == .offline, !facts.isV1, facts.operation.wasAccepted else {
      return nil
    }
    func isMine(_ one: VisibilityTransition) -> Bool { facts.operation.isAbout(one, cluster.names) }
    func publishers(on replay: ServiceReplay) -> [ClientID] {
      replay.state.clients.publishers(of: facts.operation.target, cluster.names)
    }
    for mark in facts.forgotten {
      var holders = facts.replays.filter { replay in
        guard cluster.membership.wasMember(replay.node, at: mark.at) else { return false }
        // Held when the record went: held now without having been added since, or removed since.
        let next = replay.transitions.first { $0.changedAt > mark.at && isMine($0) }
        if let next { return !next.kind.isArrival }
        // An arrival has no transition until the next list, which a live report need not wait for.
        return publishers(on: replay).contains { client in
          let last = replay.transitions.last { $0.client == client }
          let isNewer =
            cluster.names.isConnection(client)
            && cluster.names.epochMilliseconds(client) > mark.at.milliseconds
          return !isNewer && last?.kind != .gone
        }
      }
      // If other nodes have removed it, a node's own line about that may not have been read.
      if holders.count < facts.replays.count {
        holders = holders.filter {
          cluster.coverage.shows(
            .namingServer, on: $0.node, from: facts.span.from, to: mark.at, proof: .nodeEnd
          ).isComplete
        }
      }
      guard !holders.isEmpty else { continue }
      // A node that was cut off still holds a provider that has deregistered.
      let deregistered = deregistrations(facts, before: mark.at, cluster)
      let held = holders.flatMap { replay in
        publishers(on: replay)
          + replay.transitions.filter { $0.changedAt > mark.at && $0.kind == .gone && isMine($0) }
          .map(\.client)
      }
      let haveLeft = held.allSatisfy { client in
        deregistered.contains { $0.client == client }
          || cluster.clients.mayHaveLeftUnseen(
            client, of: facts.operation.service, from: facts.span.from, to: mark.at)
      }
      if !held.isEmpty, haveLeft { continue }
      // After a node has failed, its peers hold the provider's earlier connection for three minutes.
      let hasStopped =
        !held.isEmpty
        && held.allSatisfy { old in
          deregistered.contains { $0.replaces(old, expiredAt: mark.at, cluster) }
        }
      // A gRPC client's port is not in its lines: with several instances at the address it may have been another's.
      let address = cluster.names.address(facts.operation.instance)
      let neighbours = cluster.named.of(facts.operation.service, at: cluster.names.ip(address))
      let byAddress = holders.flatMap(publishers).allSatisfy {
        cluster.names.isConnection($0) || cluster.names.isStandIn($0)
      }
      let unsure = byAddress && neighbours.count > 1
      return OfflineExpiry(
        line: mark.citation, holders: holders.map(\.node),
        verdict: unsure ? .possible : byAddress ? .likely : .proved, hasStopped: hasStopped)
    }
    return nil
  }

  /// A gRPC provider's own removal of its instance.
  private struct Deregistration {
    var client: ClientID
    var at: Instant

    /// True if `old` is this connection, or one that its provider had before.
    func replaces(_ old: ClientID, expiredAt expiry: Instant, _ cluster: ClusterState) -> Bool {
      let names = cluster.names
      if old == client || names.isStandIn(old)
        || cluster.clients.isReconnect(client, replacing: old)
      {
        return true
      }
      // The removal that made the record expire was one of this instance.
      return names.isConnection(old)
        && names.epochMilliseconds(old) < names.epochMilliseconds(client)
        && Tolerance.metadataExpiry.contains(expiry - at)
    }
  }

  /// The deregistrations from the host of an operation's instance before `moment`.
  private func deregistrations(
    _ facts: OperationFacts, before moment: Instant, _ cluster: ClusterState
  ) -> [Deregistration] {
    let names = cluster.names
    let removed = facts.replays.flatMap(\.transitions)
      .filter { $0.kind == .gone && !$0.byDisconnect }
      .map { Deregistration(client: $0.client, at: $0.changedAt) }
    // A connection that registers and deregisters between two lists leaves no transition.
    let asked = cluster.operations.of(facts.operation.service).filter { $0.via == .grpc }
      .map { Deregistration(client: $0.client, at: $0.opener.at) }
    return (removed + asked).filter {
      $0.at < moment && names.isConnection($0.client) && facts.operation.isAbout($0.client, names)
    }
  }

  /// The finding for a new instance that inherited the offline state of its address.
  private func inherited(_ facts: OperationFacts, _ cluster: ClusterState) -> Finding? {
    guard facts.operation.kind == .offline else { return nil }
    var end = facts.end
    // A deregistration ends the window of an offline, not the offline: it holds until the next offline or online.
    if facts.operation.closedBy?.isRemoval == true {
      let next = cluster.operations.switches(of: facts.operation.service).first {
        $0.target.instance == facts.operation.instance && $0.from > facts.span.from
      }
      guard next?.hides ?? true else { return nil }
      end = min(next?.from ?? cluster.now, facts.span.to + OperationStore.window)
    }
    var births: [(NodeID, VisibilityTransition)] = []
    var graceful = false
    var reconnected = false
    for replay in facts.replays {
      let mine = replay.transitions.filter {
        $0.changedAt > facts.span.from && $0.changedAt < end
          && facts.operation.isAbout($0, cluster.names)
      }
      guard let birth = mine.first(where: { $0.kind == .bornHidden }) else { continue }
      // A node that gets a copy of a connection from before the offline has seen no new registration.
      let (names, client) = (cluster.names, birth.client)
      let isCopy =
        !client.isNone && names.isConnection(client)
        && Instant(names.epochMilliseconds(client)) < facts.span.from
        && !mine.contains { $0.kind == .gone && $0.client == client && !$0.byDisconnect }
      if isCopy, mine.contains(where: { $0.kind == .gone && $0.changedAt < birth.changedAt }) {
        continue
      }
      births.append((replay.node, birth))
      let before = mine.last { $0.kind == .gone && $0.changedAt < birth.changedAt }
      // The same process on a new connection (redo), its old copy still held or just dropped.
      if before.map({
        $0.byDisconnect && birth.changedAt - $0.changedAt < 2 * NacosTiming.clientReconnect
      }) ?? true {
        reconnected = true
      }
      if before?.byDisconnect == false, !facts.expiries.contains(where: { $0.at < birth.changedAt })
      {
        graceful = true
      }
    }
    guard let first = births.map(\.1.changedAt).min() else { return nil }
    // Offline, stop, start is a normal deployment: a cleanly restarted instance waits for its online. After a crash,
    // the offline was meant for the previous process.
    let online = facts.operation.closedBy == .online
    var finding = facts.finding(
      .offlineInherited, graceful || online || reconnected ? .notice : .warning, .proved,
      until: births.map(\.1.to).max(),
      // An offline that stays in force across a reconnect has nothing to heal.
      healed: reconnected && !online ? nil : online, affected: births.map(\.0),
      evidence: births.flatMap(\.1.evidence),
      variant: reconnected ? .reconnect : graceful || online ? .deploy : .main)
    finding.began = first - 1
    return finding
  }

  /// The finding for harmless heartbeats after an offline or removal, reported so that users do not suspect them.
  private func beats(_ facts: OperationFacts) -> Finding? {
    guard let tally = facts.tally else { return nil }
    let end = tally.last.at + NacosTiming.accessLogResolution
    if facts.operation.kind == .offline {
      return facts.finding(
        .heartbeatAfterOffline, .info, .proved, until: end,
        measured: [
          .beats: Int64(tally.count), .firstAfterMs: max(0, tally.first.at - facts.span.to),
        ],
        evidence: tally.evidence, variant: .normal)
    }
    guard facts.compensation == nil, facts.returns.isEmpty, facts.providerReturn == nil,
      !facts.isOvertaken
    else { return nil }
    return facts.finding(
      .heartbeatAfterOffline, .notice, .proved, until: end,
      measured: [.beats: Int64(tally.count)], evidence: tally.evidence, variant: .noReturn)
  }

  private func notForwarded(_ facts: OperationFacts, _ about: CauseAnalysis) -> Finding? {
    guard facts.operation.kind.isRemoval, facts.channel == .distro, facts.operation.api >= 2,
      facts.operation.executed == nil, about.executedByOwner == false, !facts.isForwarded,
      facts.operation.miss == nil, facts.operation.wasAccepted,
      // Such a request removed nothing, and would not have done so on any node.
      !about.grpcPublisher, about.unknownClient == nil
    else { return nil }
    return facts.finding(
      .writeNotForwarded, .warning, .likely, affected: [facts.span.node], variant: .delete)
  }

  func stale(_ facts: OperationFacts, _ reads: [CauseAnalysis.StaleRead]) -> [Finding] {
    reads.prefix(3).map { read in
      facts.finding(
        .staleRead, .notice, read.same ? .likely : .possible,
        until: read.citation.at + NacosTiming.accessLogResolution,
        affected: [read.node], evidence: [read.citation], variant: read.same ? .same : .main)
    }
  }
}
