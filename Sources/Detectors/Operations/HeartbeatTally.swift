import Cluster
package import Events
package import Primitives

/// The heartbeats that a process sent after its instance was taken offline or removed.
///
/// In `fixtures/heartbeat-after-offline`, 10.0.1.21 is deleted while its client keeps running:
///
///     node2 06:34:27  "DELETE …/instance?…" 200 2 … curl/7.88.1
///     node1 06:34:27  "PUT …/instance/beat?…" 200 75     same second: not counted
///     node1 06:34:32  "PUT …/instance/beat?…" 200 51     the size of "unknown instance"
///     node1 06:34:32  "POST …/instance?…" 200 2          the client registers again
///     node1 06:34:52  "PUT …/instance/beat?…" 200 75     the last of four more
///
/// The count is 5, and the heartbeat at 06:34:32 is the `revival`. Access logs have whole seconds,
/// so one in the second of the request may have preceded it, and counts only if it is the revival.
/// The POST was prompted by a heartbeat, so it comes from the same process; any other registration,
/// or the next request about the instance, would end the count. Forwarded copies count only if the
/// logs have none of the originals.
package struct HeartbeatTally: Sendable {
  typealias Beat = HeartbeatCollector.ObservedHeartbeat
  typealias Post = RecentRegistrations.HTTPRegistration

  package let instance: InstanceID
  package private(set) var count = 0
  /// Those that were answered with an error.
  package private(set) var refusedCount = 0
  package let first: Citation
  package private(set) var last: Citation
  /// The heartbeat that brought the instance back.
  package let revival: Citation?
  /// False once another request or another process has ended the count.
  package private(set) var isOpen = true
  private let countsCopies: Bool
  /// True if the client removed its instance itself, so that a registration is that of a new process.
  private let isOwnRemoval: Bool
  /// The time up to which heartbeats have been counted.
  private var until: Instant

  /// Nil if no heartbeat followed the request.
  ///
  /// `heard` begins just before the request. `revival` undid it and may lie in its second; `repost` is the
  /// registration that this heartbeat caused.
  init?(
    of instance: InstanceID, after operation: Operation, heard: [Beat], posts: [Post],
    nextRequest: Instant?, revival: Beat? = nil, repost: Post? = nil
  ) {
    guard let span = operation.span else { return nil }
    let isOwnRemoval = operation.kind == .deregister
    // A heartbeat may have been on its way when the client deregistered.
    let start = isOwnRemoval ? span.to : max(span.evidence.at, operation.opener.at)
    let restart = posts.first {
      !(repost?.ended).happened(since: $0.ended)
        && !$0.isPrompted(by: heard, byRhythm: !isOwnRemoval)
    }
    var beats = heard.filter { $0.from > start && $0.precedes(nextRequest, restart) }
    let undoing = revival.flatMap { $0.precedes(nil, restart) ? $0 : nil }
    if let undoing, undoing.from <= start || beats.isEmpty { beats.insert(undoing, at: 0) }
    // Without the log of the node that the client talks to, only the copies show its heartbeats.
    countsCopies = beats.allSatisfy(\.isCopy)
    guard let earliest = beats.first else { return nil }
    (self.instance, self.isOwnRemoval) = (instance, isOwnRemoval)
    (first, last, until) = (earliest.citation, earliest.citation, earliest.citation.at)
    self.revival = undoing?.citation
    add(beats, isEnded: nextRequest != nil || restart != nil)
  }

  /// True if more heartbeats are to be expected, because the client has not missed enough for its instance to expire.
  package func goesOn(at now: Instant) -> Bool { isOpen && now - last.at <= NacosTiming.beatExpiry }

  /// Counts on up to `limit`.
  mutating func extend(to limit: Instant, nextRequest: Instant?, _ cluster: ClusterState) {
    guard isOpen else { return }
    var collector = HeartbeatCollector(from: until - HeartbeatCollector.before)
    collector.collect(instance, to: limit, cluster)
    let restart = cluster.posts.of(instance, from: until, to: limit + Tolerance.sameRequest)
      .first { $0.status == 200 && !$0.isPrompted(by: collector.beats, byRhythm: !isOwnRemoval) }
    let beats = collector.beats.filter {
      $0.citation.at >= until && $0.precedes(nextRequest, restart)
    }
    add(beats, isEnded: restart != nil || nextRequest.happened(before: limit))
  }

  private mutating func add(_ beats: [Beat], isEnded: Bool) {
    for beat in beats where beat.isCopy == countsCopies {
      count += 1
      if !beat.wasAccepted { refusedCount += 1 }
      (last, until) = (beat.citation, beat.citation.at + 1)
    }
    isOpen = !isEnded
  }

  /// The lines of the first and the last heartbeat.
  package var evidence: [Citation] { first.ref == last.ref ? [first] : [first, last] }
}

extension HeartbeatTally {
  /// The tally of a request whose instance is known; `undoing` is the cause of its return.
  init?(_ facts: OperationFacts, undoing: CandidateCause?) {
    let operation = facts.operation
    guard operation.kind.hides, operation.wasAccepted else { return nil }
    let posts = facts.posts.filter { operation.kind.isRemoval || $0.ended > facts.span.evidence.at }
    var revival = facts.compensation?.beat
    // A heartbeat that carries the instance registers it again without a request of its own.
    if revival == nil, undoing?.name == .heartbeatAfterOffline, let back = facts.firstReturn {
      let before = facts.beats.filter { $0.from <= back }
      revival = before.last { !$0.isCopy } ?? before.last
    }
    self.init(
      of: operation.instance, after: operation, heard: facts.heard, posts: posts,
      nextRequest: operation.closedAt, revival: revival, repost: facts.compensation?.post)
  }
}

extension HeartbeatTally.Post {
  /// The longest time from a refused heartbeat to the registration that it causes, in ms.
  static let promptMs = OwnDuration.seconds(3)

  /// True if a running process registers again because its heartbeat was answered "unknown instance".
  ///
  /// On 2.x the size of the answer does not show that, but a heartbeat in the usual rhythm is not that of a new process.
  fileprivate func isPrompted(by beats: [HeartbeatTally.Beat], byRhythm: Bool) -> Bool {
    beats.contains { beat in
      guard beat.wasAccepted, beat.from <= ended + NacosTiming.accessLogResolution else {
        return false
      }
      guard !beat.unknown else { return began <= beat.to + Self.promptMs }
      return byRhythm && began <= beat.to && beats.contains(where: beat.isNext)
    }
  }
}

extension HeartbeatTally.Beat {
  fileprivate var isCopy: Bool { beat.flags.contains(.forwarded) }
  fileprivate var citation: Citation {
    Citation(beat, of: node, at: to - NacosTiming.accessLogResolution)
  }

  /// Clients before 1.2 send their first heartbeat along with their registration, and it may be logged first.
  fileprivate func precedes(_ request: Instant?, _ restart: HeartbeatTally.Post?) -> Bool {
    !request.happened(by: citation.at + Tolerance.oneChange)
      && !(restart?.began).happened(by: to + Tolerance.oneChange)
  }
}

extension OperationResult {
  /// The result with other tallies, also in the findings that count the heartbeats.
  func updated(_ tallies: [HeartbeatTally]) -> OperationResult {
    var findings = findings
    for index in findings.indices where findings[index].rule == .heartbeatAfterOffline {
      guard let tally = tallies.first else { continue }
      findings[index].measured[.beats] = Int64(tally.count)
      guard findings[index].variant == .normal else { continue }
      findings[index].ended = tally.last.at + NacosTiming.accessLogResolution
      findings[index].evidence = [Citation(operation.opener)] + tally.evidence
    }
    return with(findings: findings, heartbeats: tallies)
  }
}
