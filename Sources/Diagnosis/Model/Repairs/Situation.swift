import Detectors
import Events
import Primitives

extension Facts.UnresolvedIssue {
  /// What happened to a request or a service, in as much detail as its description and its remedy need.
  package enum Situation: String, Sendable, CaseIterable {
    case apiGone, failed, offlineFailed, apiGoneAndUnknown, failedAndUnknown, unknown
    case click, clickOnService, clickOnOne, clickOnOneOf, clickRetried
    case offlineWithoutEffect, removalWithoutEffect, heldTwice, nothingRemoved
    case offlineNotApplied, removalNotApplied, changeNotSeen, clickNotApplied, clickNotSeen
    case updated, otherCluster, twin, otherKind
    case deregistrationUndone, undone, maybeUndone, deletedAndBack, registeredAgain
    case takenOffline, deregistered, lost, moved, vanished
  }
}

extension Facts.UnresolvedIssue.Situation {
  /// `hasHost` is false if no line names the IP of the instance.
  init(_ issue: UnresolvedIssue, hasHost: Bool) {
    let isAPIGone = VersionFact.isGone(issue.status)
    let isOffline = issue.asked == .offline
    let isClick = issue.asked == .write || isOffline && issue.subject.instance.isNone && !hasHost
    self =
      switch issue.reason {
      case .failed where isAPIGone: .apiGone
      case .failed: isOffline ? .offlineFailed : .failed
      case .withoutEffect: isOffline ? .offlineWithoutEffect : .removalWithoutEffect
      case .heldTwice: .heldTwice
      case .nothingRemoved: .nothingRemoved
      case .neverArrived where !issue.isCertain: isClick ? .clickNotSeen : .changeNotSeen
      case .neverArrived where isClick: .clickNotApplied
      case .neverArrived: isOffline ? .offlineNotApplied : .removalNotApplied
      case .unknown where isAPIGone: .apiGoneAndUnknown
      case .unknown where issue.status >= 400: .failedAndUnknown
      case .unknown: .unknown
      case .unnamed where issue.isRetried: .clickRetried
      case .unnamed where issue.candidates.count > 1: .clickOnOneOf
      case .unnamed where !issue.candidates.isEmpty: .clickOnOne
      case .unnamed: issue.subject.service.isNone ? .click : .clickOnService
      case .updated: .updated
      case .otherKind: .otherKind
      case .otherCluster: .otherCluster
      case .twin: .twin
      case .undone where issue.asked == .deregister: .deregistrationUndone
      case .undone: issue.isGuess ? .maybeUndone : .undone
      case .registeredAgain: issue.asked == .delete ? .deletedAndBack : .registeredAgain
      case .takenOffline: .takenOffline
      case .deregistered: .deregistered
      case .lost: .lost
      case .vanished: .vanished
      case .moved: .moved
      }
  }

  /// The step to take while all nodes work.
  var step: Remedy.Step {
    switch self {
    case .apiGone, .apiGoneAndUnknown: .retryWithV3
    case .failed, .offlineFailed: .retry
    case .failedAndUnknown: .checkThenRetry
    case .unknown: .checkConsole
    case .click, .clickOnService: .askSender
    case .clickOnOne, .clickRetried: .retryIfMeant
    case .clickOnOneOf: .retryIfOneWasMeant
    case .offlineWithoutEffect, .undone: .offlineAgain
    case .removalWithoutEffect: .offlineOrStop
    case .offlineNotApplied, .removalNotApplied, .clickNotApplied: .keepRunningAndRetry
    case .heldTwice: .offlineOldCopy
    case .nothingRemoved: .checkThenOffline
    case .changeNotSeen, .clickNotSeen: .checkBeforeStop
    case .updated, .registeredAgain: .offlineAgainIfUnwanted
    case .otherCluster: .retryWithCluster
    case .twin: .retryOtherKind
    case .otherKind: .removeOwnKind
    case .deregistrationUndone: .deregisterAgain
    case .maybeUndone: .checkEachList
    case .deletedAndBack: .offlineInstead
    case .takenOffline: .putOnline
    case .deregistered, .lost, .vanished: .start
    case .moved: .alignNamespace
    }
  }
}
