import Events
import Primitives

// What is left of the rules' results if the logs are search results, whose silence shows nothing.
extension Finding {
  /// The rules that find a line missing, or a list without its change.
  private static let rulesOfSilence: Set<Rule> = [
    .nodeSilent, .logGap, .logLoss, .syncMissing, .splitView, .wrongListing, .ghostInstance,
    .operationMissedTarget, .deleteHadNoEffect, .providersVanished,
  ]

  package var restsOnSilence: Bool { Self.rulesOfSilence.contains(rule) }

  /// True if the routine lines of a start, a shutdown, a recovery or a client's disconnect could have excused it.
  package var mayBeExcused: Bool {
    guard let logged else { return rule.descriptor.topic == .nodes || rule == .pushFailed }
    return !logged.suppressionConditions.isEmpty && ended - began <= Tolerance.longestStart
  }
}

extension OperationResult {
  /// The result without the findings that rest on a missing line.
  package var withoutSilence: OperationResult {
    with(findings: findings.filter { !$0.restsOnSilence })
  }
}
