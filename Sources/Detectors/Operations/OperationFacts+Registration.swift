import Cluster
import Events
import Primitives

// Tells a provider that registers again by itself, which ends a removal, from one that a heartbeat brings back.
extension OperationFacts {
  /// The longest time from a removal to the registration that the next heartbeat causes, in ms.
  private static let promptMs = NacosTiming.beatInterval + HeartbeatTally.Post.promptMs

  /// The `posts` that came after the removal.
  ///
  /// Two nodes can each execute a request in the same second. The registration was the later one if the instance is back at once.
  func postsAfterRemoval(_ cluster: ClusterState) -> [RecentRegistrations.HTTPRegistration] {
    guard !posts.isEmpty else { return [] }
    let back = cluster.requests.registrationTimes(after: operation.id).first ?? .distantFuture
    let isUnordered = operation.executed == nil && back <= span.to + Tolerance.usualSync
    return posts.filter {
      operation.postedAgainAt.happened(by: $0.ended)
        || isUnordered && $0.node != span.node && $0.ended == operation.opener.at
    }
  }

  /// Finds a heartbeat that was answered "unknown instance", and the registration that followed at once.
  ///
  /// Only the first registration can undo a removal.
  func promptedRegistration(_ cluster: ClusterState) -> Compensation? {
    guard let first = posts.first else { return nil }
    let candidates = posts.prefix {
      !operation.kind.isRemoval || $0.ended <= first.ended + NacosTiming.accessLogResolution
    }
    for beat in beats where wasRefused(beat, cluster) {
      let period =
        (beat.from - NacosTiming.accessLogResolution)...(beat.to + HeartbeatTally.Post.promptMs)
      if let post = candidates.first(where: { period.contains($0.ended) }) { return (beat, post) }
    }
    return nil
  }

  /// Whether a beat was answered "unknown instance".
  ///
  /// On 1.x and 3.x the response size shows this. 2.x uses one size for both answers (seen 2.0.3–2.3.2: 64 relayed, 75
  /// local), so there a heartbeat counts if it continues the client's regular interval across a removal by someone
  /// else, or waited for a node that stood still.
  private func wasRefused(_ beat: HeartbeatCollector.ObservedHeartbeat, _ cluster: ClusterState)
    -> Bool
  {
    if beat.unknown { return true }
    guard operation.kind == .delete, operation.requested != nil, !isV1, operation.api == 1 else {
      return false
    }
    return heard.contains { earlier in
      let precedesRemoval = earlier.from < span.to || !earlier.wasAccepted
      guard precedesRemoval, earlier.to < beat.from else { return false }
      return beat.isNext(after: earlier)
        || cluster.coverage.shows(
          .access, on: beat.node, from: earlier.to, to: beat.to, proof: .none) == .stoodStill
    }
  }

  /// When the provider registered again after a removal, without a heartbeat that made it do so.
  func deliberateRegistration(_ cluster: ClusterState) -> Instant? {
    guard operation.via != .grpc else {
      return cluster.requests.registrationTimes(after: operation.id).first { $0 <= end }
    }
    let isOwn = operation.kind == .deregister && compensation == nil
    return posts.first { isOwn || isUnprompted($0) }.map { max($0.began, span.from) }
  }

  private func isUnprompted(_ post: RecentRegistrations.HTTPRegistration) -> Bool {
    // A forwarded registration has a line on each of two nodes.
    let isCompensation = compensation.map {
      abs($0.post.ended - post.ended) <= NacosTiming.accessLogResolution
    }
    guard isCompensation != true else { return false }
    let before = beats.filter {
      $0.to > post.began - Self.promptMs && $0.from <= post.ended + NacosTiming.accessLogResolution
    }
    guard post.began - span.to > Self.promptMs else { return hasAllAccess && before.isEmpty }
    // Clients before 1.2 send their first heartbeat in the second of their registration.
    return !before.contains { $0.unknown || $0.to <= post.ended }
  }

  /// When an instance was back whose heartbeats go on although a client library deregistered it.
  ///
  /// The library stops its own heartbeats, so these are from a running process, such as a successor on the same port.
  func returnOfRunningProvider(_ cluster: ClusterState) -> Instant? {
    let isByLibrary = operation.via == .client || operation.opener.usesClientAPI
    guard operation.kind == .deregister, isByLibrary, operation.miss == nil else { return nil }
    let registered = cluster.requests.registrationTimes(after: operation.id).first
    // If no node shows the removal in time, it failed, or a registration in an unread log replaced it.
    let isShown = deliveries.contains {
      $0.state == .unchanged || $0.state == .applied && $0.delayLow ?? 0 <= limit
    }
    guard let back = isShown ? registered : min(registered ?? span.to, span.to) else { return nil }
    // One heartbeat may have been on its way.
    return beats.contains { !$0.unknown && $0.from > back + Tolerance.sameRequest } ? back : nil
  }
}
