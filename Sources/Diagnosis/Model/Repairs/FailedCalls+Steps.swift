package import Detectors
package import Events

extension Facts.FailedCalls {
  /// A step that finds the reason for failed calls, or avoids them next time.
  package enum Step: String, Sendable, CaseIterable {
    case deregisterFirst, keepOneUp, waitForCache, waitForRibbon, waitForDubbo
    case checkCrash, fixNode, checkWayToNacos, checkNetwork, checkProvider, checkBoth, checkReach
    case upgrade, addProviderLog
    case retryBalancer, retryWebClient, retryGateway, retryRibbon, retryDubbo
  }

  /// What the logs show about the calls besides their times.
  package struct Details: Sendable {
    package let failure: CallFailure
    /// True if the consumer had no instance to call.
    package let hasEmptyList: Bool
    package let missingLogs: [FailedCalls.MissingLog]
    /// Whether the calls of other consumers failed too; nil if the logs cannot show that.
    package let othersFailed: Bool?
    /// Begins with the step for the longest stage; never empty.
    package let steps: [Step]
    package let clock: NodeClock

    init(_ calls: FailedCalls, hasAddress: Bool, clock: NodeClock) {
      failure = calls.failure
      hasEmptyList = calls.hasEmptyList
      missingLogs = calls.missingLogs
      othersFailed = calls.othersFailed
      steps = calls.steps(hasAddress: hasAddress)
      self.clock = clock
    }
  }
}

extension FailedCalls {
  fileprivate typealias Step = Facts.FailedCalls.Step

  fileprivate var hasEmptyList: Bool {
    failure == .noInstance || stages.contains { $0.cause == .noInstance }
  }

  private var hasLoggedStop: Bool { isStopLogged && stoppedAt != nil }

  fileprivate func steps(hasAddress: Bool) -> [Step] {
    var steps = stages.sorted { $0.milliseconds > $1.milliseconds }.map(\.cause).flatMap(self.steps)
    if steps.isEmpty { steps = [stepWithoutSlowStage] }
    guard !hasEmptyList else { return steps }
    if !hasAddress {
      steps = steps.map { [.checkBoth, .checkNetwork].contains($0) ? .checkReach : $0 }
    }
    steps.append(retry)
    if missingLogs.contains(.provider) { steps.append(.addProviderLog) }
    return steps
  }

  private var stepWithoutSlowStage: Step {
    if hasEmptyList { return .keepOneUp }
    let wasDropped = droppedAt != nil || nodesDroppedAt != nil
    return wasDropped ? .deregisterFirst : .checkBoth
  }

  private func steps(for cause: Cause) -> [Step] {
    switch cause {
    // A provider that neither logged its stop nor left its host to refuse connections had no time to deregister.
    case .notNoticed where hasLoggedStop || failure == .refused: [.deregisterFirst]
    case .notNoticed: [.checkCrash]
    case .nodeBehind: [.fixNode]
    case .consumerDisconnected: [.checkWayToNacos]
    case .balancerCache where client == .dubbo: [.waitForDubbo]
    case .balancerCache where usesRibbon: [.waitForRibbon]
    case .balancerCache: [.waitForCache]
    case .noInstance: [.keepOneUp]
    case .stillRegistered: stepsForRegisteredInstance
    }
  }

  private var stepsForRegisteredInstance: [Step] {
    // A host that refuses connections is up, and would have closed a dead provider's connection to Nacos.
    let mayBeSilent = serversDoNotProbe && failure != .refused
    switch (hasLoggedStop, othersFailed) {
    case (true, _), (_, true?): return [mayBeSilent ? .upgrade : .checkProvider]
    case (false, false?): return [.checkNetwork]
    case (false, nil): return mayBeSilent ? [.checkBoth, .upgrade] : [.checkBoth]
    }
  }

  private var retry: Step {
    switch client {
    case .dubbo: .retryDubbo
    case .gateway: .retryGateway
    case _ where usesRibbon: .retryRibbon
    case .webClient: .retryWebClient
    case .feign, .restTemplate, .unknown: .retryBalancer
    }
  }
}
