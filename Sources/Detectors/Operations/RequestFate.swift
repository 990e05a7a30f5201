package import Cluster
import Events
package import Primitives

/// Why an offline or removal was undone or had no effect; its `Return`s say whether the instance came back.
///
/// It outlives the heartbeats and lines from which it was concluded.
package struct RequestFate: Sendable {
  /// How certain it is that the instance came back, or will, against the request; nil if nothing suggests that.
  package private(set) var verdict: Certainty?
  /// True unless the return is only possible, or is that of a new pod at the same address.
  package private(set) var isHarmful = false
  /// When Nacos deleted the state that the offline had set, while the instance ran.
  package private(set) var lostStateAt: Instant?
  private(set) var hadNoEffect = false
  /// True if the old copy of a peer is known to have undone it.
  private(set) var isUndoneByPeer = false

  var isUndone: Bool { verdict != nil }

  init() {}

  init(undoing: CandidateCause?, expiry: OfflineExpiry?, hadNoEffect: Bool, isV1: Bool) {
    self.hadNoEffect = hadNoEffect
    let cause = undoing?.name == .offlineRecordExpired ? nil : undoing
    verdict = [cause?.verdict, expiry?.verdict].compactMap(\.self).max()
    lostStateAt = expiry?.isOfRunningInstance == true ? expiry?.line.at : nil
    isUndoneByPeer = cause?.name == .undoneByPeer && cause?.verdict ?? .possible >= .likely
    let isByDesign = cause?.name == .offlineForgotten && !isV1
    isHarmful = lostStateAt != nil || cause?.verdict ?? .possible >= .likely && !isByDesign
  }
}

/// Nacos deleted the state of an offline while nodes held its instance.
struct OfflineExpiry {
  var line: Citation
  var holders: [NodeID]
  var verdict: Certainty
  /// True if the nodes held only the earlier connection of a provider that had stopped.
  var hasStopped: Bool

  var isOfRunningInstance: Bool { verdict >= .likely && !hasStopped }
}

extension CauseAnalysis {
  private static let returnCauses: [CandidateCause.Name] = [
    .heartbeatAfterOffline, .undoneByPeer, .offlineForgotten, .offlineRecordExpired,
    .reregisteredAfterOffline, .offlineLostInBurst,
  ]

  /// The likeliest of the `causes` of a return; nil if the instance stayed away.
  func undoing(among causes: [CandidateCause]) -> CandidateCause? {
    guard operation.kind.hides, operation.wasAccepted,
      !returns.isEmpty || facts.compensation != nil || facts.isOvertaken
    else { return nil }
    var best: CandidateCause?
    for name in Self.returnCauses {
      guard let cause = causes.first(where: { $0.name == name }), cause.verdict >= .possible,
        // This cause does not describe the return.
        cause.because != .recordExpiredWhileAlive,
        // A running provider belongs in the lists, whatever else may have brought it back.
        name == .heartbeatAfterOffline || !facts.isStillRunning
      else { continue }
      if let held = best, held.verdict >= cause.verdict {
        // Among merely possible causes, prefer the registration that was actually logged.
        let wasSeen = name == .reregisteredAfterOffline && isPublishedByItself
        guard wasSeen, held.verdict == cause.verdict, sharesAddress else { continue }
      }
      best = cause
    }
    return best
  }

  /// The cause of an HTTP DELETE that changed nothing; nil for any other request.
  func lackOfEffect(among causes: [CandidateCause]) -> CandidateCause? {
    guard let cause = causes.first(where: { $0.name == .deleteHadNoEffect }),
      cause.verdict >= .possible, operation.wasAccepted
    else { return nil }
    let isShown = facts.deliveries.contains { $0.state == .notApplied }
    let isUnlogged = operation.kind == .delete && facts.mayPredateLogs
    return isShown || isUnlogged || cause.because == .deleteOfLiveGrpc ? cause : nil
  }
}
