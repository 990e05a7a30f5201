import Primitives

// Which message describes an issue, an unknown state or an operation.
extension WordingIssue {
  static func of(_ one: UnresolvedIssue, hasHost: Bool = true) -> Self {
    switch one.reason {
    case .failed where one.asked == .offline && !VersionFact.isGone(one.status): .offlineFailed
    case .failed: VersionFact.isGone(one.status) ? .apiGone : .failed
    case .withoutEffect: one.asked == .offline ? .offlineWithoutEffect : .removalWithoutEffect
    case .heldTwice: .heldTwice
    case .nothingRemoved: .nothingRemoved
    case .neverArrived where one.asked == .write || one.subject.instance.isNone && !hasHost:
      one.isCertain ? .clickNotApplied : .clickNotSeen
    case .neverArrived where !one.isCertain: .changeNotSeen
    case .neverArrived: one.asked == .offline ? .offlineNotApplied : .removalNotApplied
    case .unknown where VersionFact.isGone(one.status): .apiGoneAndUnknown
    case .unknown: one.status >= 400 ? .failedAndUnknown : .unknown
    case .unnamed where one.isRetried: .clickRetried
    case .unnamed where one.candidates.count > 1: .clickOnOneOf
    case .unnamed where !one.candidates.isEmpty: .clickOnOne
    case .unnamed: one.subject.service.isNone ? .click : .clickOnService
    case .updated: .updated
    case .otherKind: .otherKind
    case .otherCluster: .otherCluster
    case .twin: .twin
    case .undone where one.isGuess && one.asked != .deregister: .maybeUndone
    case .undone: one.asked == .deregister ? .deregistrationUndone : .undone
    case .registeredAgain: one.asked == .delete ? .deletedAndBack : .registeredAgain
    case .takenOffline: .takenOffline
    case .deregistered: .deregistered
    case .lost: .lost
    case .vanished: .vanished
    case .moved: .moved
    }
  }
}

extension ListingReason {
  /// Explains in a chart why an instance's state on a node is unknown.
  var chartText: Message {
    switch self {
    case .down: WordingDoubt.wasDown.message
    case .paused, .slept: WordingDoubt.stoodStill.message
    case .sharedAddress: WordingDoubt.sharedAddress.message
    case .beforeLogs, .neverRegistered: WordingDoubt.notNamed.message
    case .ambiguousList, .unnamedDeparture, .unidentifiedWrite: WordingDoubt.onlySizes.message
    case .heldTwice: WordingDoubt.heldTwice.message
    case .logsEnd, .notConnected, .noNamingLog, .logHole, .logsMissing, .changeNotLogged:
      OperationEffect.Reason.noLog.message
    case .missedPush: OperationEffect.Reason.silent.message
    default: OperationEffect.Reason.noPush.message
    }
  }
}

extension WordingRemoval {
  /// The participle for a request that ended a listing, such as "taken offline".
  init(_ kind: Operation.Kind?) { self = kind.flatMap { Self(rawValue: $0.rawValue) } ?? .unknown }
}

extension Facts.Operation {
  /// The operation's row in `trace`: its kind, its nodes, and how certainly the instance was identified.
  package var traceText: Message {
    var parts: [WordingTrace] = []
    if let via { parts.append(via == .grpc ? .via(way: via.rawValue) : .via(way: via)) }
    if let asked = requestedAt?.node {
      let node = executedAt?.node ?? asked
      parts.append(asked == node ? .executed(node: node) : .forwarded(asked: asked, node: node))
    }
    if let status, status > 0 { parts.append(.status(status: status)) }
    if let sender = by?.address { parts.append(.sender(address: sender)) }
    if identified != .proved {
      parts.append(identified == .likely ? .likely : .possible(verdict: identified.rawValue))
    }
    let name: WordingTrace = kind == .write ? .write : .kind(id: kind.rawValue, name: kind)
    return ([name] + parts).map(\.message).joined(separator: Bilingual(""))
  }
}
