import Cluster
import Events
import Primitives

/// Evaluates every candidate cause of an unexpected result of one removal or offline.
///
/// It reads only the evidence about this operation (`OperationFacts`), never other findings.
struct CauseAnalysis {
  let facts: OperationFacts
  /// Whether the executing node owns the instance as its member list says; nil when not known.
  let executedByOwner: Bool?
  /// True if a live gRPC client at the instance's address publishes the service.
  let grpcPublisher: Bool
  /// `remove instance from non-exist client` on the executing node.
  let unknownClient: Citation?
  let verifies: [Citation]
  let stuck: [Citation]
  let reads: [StaleRead]
  let largestSkew: Int64?

  struct StaleRead {
    var node: NodeID
    var same: Bool
    var citation: Citation
  }

  /// A service with the same name in another namespace or group that has the requested address, while the requested
  /// instance was never logged.
  struct SameNameService {
    /// The namespace and group of the other service.
    var location: String
    /// True if a list or a complete log proves that the requested instance does not exist.
    var isSeen: Bool
  }

  var operation: Operation { facts.operation }
  var isOffline: Bool { operation.kind == .offline }
  var returns: [Return] { facts.returns }
  /// True if several instances share the gRPC client's IP address, so that the one that returns may be a different one.
  ///
  /// The client's lines do not name a port.
  let sharesAddress: Bool
  /// The instance that may have been meant; nil where there is none.
  let twin: SameNameService?
  /// Other changes of the same service that ran at the same time.
  let parallel: [Citation]
  /// True if the reappeared instance was registered again by its own connection.
  let isPublishedByItself: Bool
  /// How certain it is that the offline record expired while the instance was registered; nil without evidence.
  let wasThere: Certainty?
  /// The cause `sync`, if a node was late or never showed the change.
  let missedChange: CandidateCause?
  var backEvidence: [Citation] { returns.flatMap(\.evidence) }

  /// True if a node listed the instance again without its having left.
  private var isShownAgain: Bool { returns.contains { !$0.isRegistration } }

  /// The last HTTP registration between the operation and the instance's reappearance.
  private var postBeforeReturn: RecentRegistrations.HTTPRegistration? {
    let first = facts.firstReturn ?? facts.end
    return facts.posts.last {
      $0.began > facts.span.from && $0.began <= first + Tolerance.listRebuild
    }
  }

  /// True if no request registered the instance until well after it was back.
  private var isWithoutRequest: Bool {
    let back = facts.firstReturn ?? facts.span.to
    return facts.posts.allSatisfy { $0.began > back + NacosTiming.beatInterval }
  }

  /// True if a heartbeat was logged in the second of the return, which can also be that of the removal.
  private var hasBeatAtReturn: Bool {
    guard let back = facts.firstReturn else { return false }
    return facts.beats.contains { $0.from <= back && back <= $0.to }
  }

  func causes() -> [CandidateCause] {
    [
      heartbeat, reregistered, forgotten, recordExpired, burst, peer, notForwarded, sync, staleRead,
      failed, missedTarget, noEffect, ownerConflict, clock,
    ]
  }

  /// A cause whose verdict follows from the failure of the request.
  private func afterFailure(_ name: CandidateCause.Name, _ verdict: Certainty) -> CandidateCause {
    CandidateCause(name, verdict, .requestFailed, number: Int64(operation.status))
  }

  /// Evaluates whether a heartbeat after the removal registered the instance again.
  var heartbeat: CandidateCause {
    let name = CandidateCause.Name.heartbeatAfterOffline
    if isOffline {
      return CandidateCause(
        name, .ruledOut, facts.isV1 ? .beatCannotEnableV1 : .beatCannotEnableV2,
        number: Int64(facts.beatsAfter.count))
    }
    if operation.via == .grpc { return CandidateCause(name, .ruledOut, .grpcHasNoBeats) }
    guard facts.hasAccess else { return CandidateCause(name, .notEvaluable, .noAccessLog) }
    if !operation.wasAccepted { return afterFailure(name, .ruledOut) }
    if let (beat, post) = facts.compensation {
      let certain =
        beat.unknown && !returns.isEmpty
        && beat.from >= facts.span.to - NacosTiming.accessLogResolution
      return CandidateCause(
        name, certain ? .proved : .likely, .beatAnsweredUnknownThenPost, node: beat.node,
        evidence: [post.citation] + backEvidence)
    }
    // The provider's own registration may be in an access log that was not read.
    if facts.isStillRunning || facts.isOvertaken && returns.isEmpty, !facts.hasAllAccess {
      return CandidateCause(name, .notEvaluable, .noAccessLog)
    }
    let hasBeaten = !facts.beatsAfter.isEmpty || hasBeatAtReturn
    if !returns.isEmpty || facts.isOvertaken, hasBeaten, isWithoutRequest {
      return CandidateCause(name, .likely, .beatAfterRemovalCreated, evidence: backEvidence)
    }
    guard !facts.beatsAfter.isEmpty else {
      return facts.hasAllAccess
        ? CandidateCause(name, .ruledOut, .noBeatAfter)
        : CandidateCause(name, .notEvaluable, .noAccessLog)
    }
    if let post = facts.posts.last, !returns.isEmpty {
      return CandidateCause(
        name, .possible, .postBrought, node: post.node, evidence: [post.citation])
    }
    if facts.isBlind { return CandidateCause(name, .notEvaluable, .noEvidenceAnywhere) }
    return CandidateCause(name, .ruledOut, .beatsButNoReturn, number: Int64(facts.beatsAfter.count))
  }

  /// Evaluates whether a new registration brought the instance back.
  var reregistered: CandidateCause {
    let name = CandidateCause.Name.reregisteredAfterOffline
    if facts.isBlind { return CandidateCause(name, .notEvaluable, .noEvidenceAnywhere) }
    guard !returns.isEmpty else { return CandidateCause(name, .ruledOut, .nobodyReturned) }
    if let (beat, post) = facts.compensation {
      // A registration proved to be triggered by a heartbeat belongs to the heartbeat cause.
      let isProved = heartbeat.verdict == .proved
      return CandidateCause(
        name, isProved ? .ruledOut : .possible, .beatAnsweredUnknownThenPost, node: beat.node,
        evidence: [post.citation])
    }
    if let post = postBeforeReturn {
      if isOffline, facts.isV1, facts.expiries.isEmpty {
        return CandidateCause(
          name, .proved, .postOverwroteEnabled, node: post.node,
          evidence: [post.citation] + backEvidence)
      }
      // After a delete this is a restart, perhaps on purpose. An offline may have ended by a request that was not read.
      let isOnlyCause = facts.requestsAreKnown || returns.allSatisfy(\.isRegistration)
      return CandidateCause(
        name, isOffline && isOnlyCause ? .likely : .possible, .postBrought, node: post.node,
        evidence: [post.citation])
    }
    if isPublishedByItself || returns.contains(where: \.isRegistration) {
      return CandidateCause(name, .possible, .newClientSameAddress, evidence: backEvidence)
    }
    return CandidateCause(name, .ruledOut, .noRegistration)
  }

  /// Evaluates whether the offline state was discarded, by design, after the instance left.
  var forgotten: CandidateCause {
    let name = CandidateCause.Name.offlineForgotten
    guard isOffline else { return CandidateCause(name, .ruledOut, .removalHasNoMemory) }
    if facts.isBlind { return CandidateCause(name, .notEvaluable, .noEvidenceAnywhere) }
    guard !returns.isEmpty else {
      return CandidateCause(name, .ruledOut, facts.isV1 ? .versionForgetsButStayed : .notReturned)
    }
    let reappeared = returns.contains(where: \.isRegistration)
    if facts.isV1 {
      guard reappeared else {
        return facts.posts.isEmpty
          ? CandidateCause(name, .ruledOut, .versionForgetsButStayed)
          : CandidateCause(name, .possible, .postOverwroteEnabled)
      }
      let evidence = facts.expiries.map(\.citation) + backEvidence
      return CandidateCause(
        name, facts.expiries.isEmpty ? .likely : .proved, .expiredAndForgotten, evidence: evidence)
    }
    let first = facts.firstReturn ?? facts.end
    if let mark = facts.forgotten.first(where: { $0.at <= first }) {
      if wasThere ?? .notEvaluable >= .likely {
        return CandidateCause(
          name, .ruledOut, .recordExpiredWhileAlive, node: mark.node, evidence: [mark.citation])
      }
      return CandidateCause(
        name, sharesAddress ? .possible : reappeared ? .proved : .likely,
        .recordExpiredBeforeReturn, node: mark.node,
        evidence: [mark.citation] + backEvidence)
    }
    // Only one node logs the record's removal (docs/contributing/nacos.md, Offline), and its log may not have been read.
    if facts.awayFor >= NacosTiming.metadataExpiry {
      return CandidateCause(
        name, sharesAddress ? .possible : .likely, .awayLongerThanKept, number: facts.awayFor,
        evidence: backEvidence)
    }
    return CandidateCause(name, reappeared ? .possible : .ruledOut, .versionRemembers)
  }

  /// Evaluates whether the offline state was deleted while the instance was still registered.
  var recordExpired: CandidateCause {
    let name = CandidateCause.Name.offlineRecordExpired
    guard isOffline else { return CandidateCause(name, .ruledOut, .removalHasNoMemory) }
    if facts.isV1 { return CandidateCause(name, .ruledOut, .versionHasNoRecord) }
    guard let mark = facts.forgotten.first else {
      // Only one node logs the expiry (docs/contributing/nacos.md, Offline).
      return facts.unreadMembers > 0
        ? CandidateCause(name, .notEvaluable, .memberUnread, number: facts.unreadMembers)
        : facts.showsExpiry
          ? CandidateCause(name, .ruledOut, .noRecordExpired)
          : CandidateCause(name, .notEvaluable, .noEvidenceAnywhere)
    }
    func cause(_ verdict: Certainty, _ because: Because) -> CandidateCause {
      CandidateCause(name, verdict, because, node: mark.node, evidence: [mark.citation])
    }
    let since = returns.filter { $0.loggedAt > mark.at }
    let certainty: Certainty = since.isEmpty ? .possible : .likely
    // No line proves that the expiry made the instance reappear.
    if let wasThere { return cause(min(wasThere, certainty), .recordExpiredWhileAlive) }
    if since.contains(where: \.isRegistration) {
      // After an absence longer than the retention time, the record expired by design, which is another cause.
      let isByDesign = facts.awayFor >= NacosTiming.metadataExpiry
      return cause(isByDesign ? .ruledOut : .possible, .recordExpiredBeforeReturn)
    }
    return cause(certainty, .recordExpiredInWindow)
  }

  var burst: CandidateCause {
    let name = CandidateCause.Name.offlineLostInBurst
    guard facts.isV1 else { return CandidateCause(name, .ruledOut, .versionKeepsInstancesApart) }
    guard isOffline, !parallel.isEmpty else { return CandidateCause(name, .ruledOut, .noBurst) }
    // Shown again without having left, and nobody asked for it: overwritten by a list that was read before.
    let overwritten = isShownAgain && facts.posts.isEmpty
    return CandidateCause(
      name, overwritten ? .likely : .possible, .burstOnSameService,
      evidence: Array(parallel.prefix(4)) + (overwritten ? backEvidence : []))
  }

  /// Evaluates whether a stale copy from another node brought the instance back.
  var peer: CandidateCause {
    let name = CandidateCause.Name.undoneByPeer
    if facts.isBlind { return CandidateCause(name, .notEvaluable, .noEvidenceAnywhere) }
    guard !returns.isEmpty, !facts.isStandalone else {
      return CandidateCause(name, .ruledOut, .noReturnByPeer)
    }
    let asked = postBeforeReturn != nil || facts.compensation != nil
    if verifies.isEmpty, isPublishedByItself {
      return CandidateCause(name, .ruledOut, .publishersOwnRegistration, evidence: backEvidence)
    }
    if sharesAddress {
      return CandidateCause(name, .possible, .anotherAtTheAddress, evidence: backEvidence)
    }
    if !facts.requestsAreKnown, verifies.isEmpty, !asked {
      return CandidateCause(name, .possible, .backWithoutRequest, evidence: backEvidence)
    }
    if isOffline, isShownAgain || !asked {
      let evidence = stuck + backEvidence
      if !facts.isV1, facts.forgotten.isEmpty, facts.awayFor < NacosTiming.metadataExpiry {
        return CandidateCause(
          name, facts.showsExpiry && facts.requestsAreKnown ? .likely : .possible,
          .shownBeforeRaftCaughtUp,
          evidence: evidence)
      }
    }
    if asked {
      // On 1.x a copy that arrives after a partition heals makes the client register again (docs/contributing/nacos.md, Sync).
      let removedByCopy =
        facts.isV1 && isOffline && facts.expiries.isEmpty && !facts.memberChanges.isEmpty
      return CandidateCause(name, removedByCopy ? .possible : .ruledOut, .postBrought)
    }
    if !verifies.isEmpty {
      return CandidateCause(name, .proved, .peerInstalledCopy, evidence: verifies + backEvidence)
    }
    if operation.via == .grpc || !isOffline {
      return CandidateCause(name, .likely, .backWithoutRequest, evidence: backEvidence)
    }
    return CandidateCause(
      name, facts.forgotten.isEmpty ? .possible : .ruledOut, .backWithoutRequest)
  }
}

// Causes without a reappearance: problems with the request, its propagation, or the read.
extension CauseAnalysis {
  /// Evaluates whether the write stayed on a node that does not own the instance.
  var notForwarded: CandidateCause {
    let name = CandidateCause.Name.writeNotForwarded
    if operation.executed != nil && operation.requested != nil || facts.isForwarded {
      return CandidateCause(name, .ruledOut, .wasForwarded)
    }
    // A failed request was not executed anywhere, as far as its line shows.
    if !operation.wasAccepted { return afterFailure(name, .ruledOut) }
    if operation.via == .grpc || operation.api < 2 {
      return CandidateCause(name, .ruledOut, .executedByOwner)
    }
    if facts.channel != .distro { return CandidateCause(name, .ruledOut, .raftSpreadsIt) }
    // No node is responsible by hash for what a gRPC client publishes.
    if grpcPublisher { return CandidateCause(name, .ruledOut, .deleteOfLiveGrpc) }
    guard let owned = executedByOwner else {
      return CandidateCause(name, .notEvaluable, .ownerUnknown)
    }
    return owned
      ? CandidateCause(name, .ruledOut, .executedByOwner)
      : CandidateCause(name, .likely, .notForwardedNonOwner, node: facts.span.node)
  }

  /// Evaluates whether the change reached a node late or never.
  var sync: CandidateCause {
    let name = CandidateCause.Name.sync
    if !operation.wasAccepted { return afterFailure(name, .notEvaluable) }
    if var missed = missedChange {
      missed.evidence += stuck
      return missed
    }
    if let maybe = facts.deliveries.first(where: {
      $0.state == .applied && ($0.delayHigh ?? 0) > facts.limit + Tolerance.listRebuild
    }) {
      return CandidateCause(
        name, .possible, .maybeLateOnNode, node: maybe.node, number: maybe.delayHigh ?? 0,
        evidence: maybe.evidence)
    }
    if facts.deliveries.allSatisfy({ $0.state == .notEvaluable }) {
      return CandidateCause(name, .notEvaluable, .noEvidenceAnywhere)
    }
    if let silent = facts.unlisted.first {
      return CandidateCause(name, .possible, .noListInTime, node: silent)
    }
    if let blind = facts.deliveries.first(where: { $0.state == .notEvaluable }) {
      return CandidateCause(name, .notEvaluable, .noEvidenceOnNodes, node: blind.node)
    }
    if facts.unreadMembers > 0 {
      return CandidateCause(name, .notEvaluable, .memberUnread, number: facts.unreadMembers)
    }
    return CandidateCause(name, .ruledOut, .inTimeEverywhere)
  }

  /// Evaluates whether a console page was read before the change became visible.
  var staleRead: CandidateCause {
    let name = CandidateCause.Name.staleRead
    guard facts.hasAccess else { return CandidateCause(name, .notEvaluable, .noAccessLog) }
    if let same = reads.first(where: \.same) {
      return CandidateCause(
        name, .likely, .staleReadSeen, node: same.node, evidence: [same.citation])
    }
    if let read = reads.first {
      return CandidateCause(
        name, .possible, .readBeforeVisible, node: read.node, evidence: [read.citation])
    }
    return facts.hasAllAccess
      ? CandidateCause(name, .ruledOut, .noReadBefore)
      : CandidateCause(name, .notEvaluable, .noAccessLog)
  }

  /// Evaluates whether the request itself failed.
  var failed: CandidateCause {
    let name = CandidateCause.Name.operationFailed
    if !operation.wasAccepted {
      return CandidateCause(
        name, .proved, .requestFailed, node: facts.span.node, number: Int64(operation.status),
        evidence: [Citation(operation.opener)])
    }
    if let size = facts.oddAnswer {
      return CandidateCause(
        name, .possible, .businessErrorPossible, node: facts.span.node, number: size,
        evidence: [Citation(operation.opener)])
    }
    return CandidateCause(name, .ruledOut, .requestOk, number: Int64(operation.status))
  }

  /// Evaluates whether the request named the wrong instance.
  var missedTarget: CandidateCause {
    let name = CandidateCause.Name.operationMissedTarget
    if let miss = operation.miss {
      let because: Because =
        switch miss {
        case .kind: .otherKind
        case .cluster: .otherCluster
        case .twin: .twin
        }
      return CandidateCause(name, .proved, because, node: facts.span.node)
    }
    if facts.isApplied { return CandidateCause(name, .ruledOut, .effectSeen) }
    if !operation.wasAccepted { return afterFailure(name, .notEvaluable) }
    if let twin {
      return CandidateCause(
        name, twin.isSeen ? .likely : .possible, .twinHeld, node: facts.span.node)
    }
    if facts.deliveries.contains(where: { $0.state == .notApplied || $0.reason == .absent }) {
      return CandidateCause(name, .possible, .targetMayDiffer)
    }
    return CandidateCause(name, .notEvaluable, .noEvidenceAnywhere)
  }

  /// Evaluates whether an HTTP DELETE had no effect because a gRPC client publishes the instance.
  var noEffect: CandidateCause {
    let name = CandidateCause.Name.deleteHadNoEffect
    guard operation.kind.isRemoval, operation.via != .grpc else {
      return CandidateCause(name, .ruledOut, .notADelete)
    }
    if facts.isApplied { return CandidateCause(name, .ruledOut, .deleteWorked) }
    if let unknownClient {
      return CandidateCause(
        name, grpcPublisher ? .likely : .possible,
        grpcPublisher ? .deleteOfLiveGrpc : .deleteUnknownClient, node: unknownClient.node,
        evidence: [unknownClient])
    }
    if grpcPublisher { return CandidateCause(name, .possible, .deleteOfLiveGrpc) }
    if !operation.wasAccepted { return afterFailure(name, .ruledOut) }
    return CandidateCause(name, .ruledOut, .nothingToDelete)
  }

  /// Evaluates whether cluster membership changed around the time of the operation.
  var ownerConflict: CandidateCause {
    let name = CandidateCause.Name.ownerConflict
    guard let change = facts.memberChanges.first else {
      return CandidateCause(name, .ruledOut, .membersStable)
    }
    return CandidateCause(
      name, .possible, .membersChangedAround, node: change.node,
      number: Int64(facts.memberChanges.count),
      evidence: facts.memberChanges.prefix(4).map(\.citation))
  }

  /// Evaluates whether clock skew between nodes explains the result.
  var clock: CandidateCause {
    let name = CandidateCause.Name.clockSkew
    guard let largestSkew else { return CandidateCause(name, .notEvaluable, .clockUnknown) }
    let because: Because =
      largestSkew >= Tolerance.sameMoment ? .clockSkewCorrected : .clocksBounded
    return CandidateCause(name, .ruledOut, because, number: largestSkew)
  }
}
