import Detectors
import Events
import Primitives

extension Diagnosis {
  /// Whether an output may say that all is well, and why not; every command takes its symbol and its caveats from it.
  ///
  /// An all-clear means that every member's logs cover the whole period, and that nothing was wrong with the subject.
  package struct Verdict {
    /// The kind of statement that an output makes, which decides the gaps that matter.
    package enum Claim {
      /// The events of the selected period; if the members were asked, their answers replace the naming logs.
      case history
      /// How each change of the period spread, which only logs show.
      case changes
      /// The state when the logs end.
      case present
    }

    /// The gaps that limit the claim.
    package let gaps: [Facts.Gap]
    /// Whether the kind and amount of input are enough for an all-clear.
    package let basis: AllClearCheck
    /// True if no gap, unreadable file or full table can hide anything, and the logs show the subject.
    package let isFullyRead: Bool
    /// True if older logs were left unread that may contradict the claim; exit statuses ignore it.
    package let lacksOlderLogs: Bool
    /// The incidents that may not be over, although nothing is left of them.
    package let unprovedEnds: [Incident]
    /// True if the answer has an incident, a task or a serious risk about the subject.
    package let hasTrouble: Bool
    /// True if it has none, but some outside the subject may have reached it unseen.
    package let mayHaveTrouble: Bool
    private let hasLateChange: Bool

    package var isAllClear: Bool {
      let isWhole = isFullyRead && !lacksOlderLogs && basis.showsAllIsWell
      return isWhole && !hasTrouble && !mayHaveTrouble && !hasLateChange
    }

    fileprivate init(_ diagnosis: Diagnosis, _ claim: Claim) {
      let facts = diagnosis.facts
      gaps = facts.gaps(limiting: claim)
      basis = AllClearCheck(facts, gaps: gaps)
      let isTruncated = claim == .changes && facts.omitsChanges
      isFullyRead =
        gaps.isEmpty && facts.inputProblems.isEmpty && !isTruncated
        && facts.connectionsWithoutListing.isEmpty
      lacksOlderLogs = facts.readFrom != nil && (claim != .present || facts.registry == nil)
      unprovedEnds = diagnosis.incidents.filter { !$0.unprovedRepairs.isEmpty }
      let isPastRelevant = claim != .present
      hasTrouble =
        facts.hasSeriousRisk
        || isPastRelevant && !(diagnosis.incidents.isEmpty && diagnosis.tasks.isEmpty)
      mayHaveTrouble = isPastRelevant && (facts.hiddenTaskCount > 0 || facts.mayHideHarm)
      hasLateChange = isPastRelevant && facts.hasLateChange
    }
  }

  /// - Complexity: O(findings)
  package func verdict(on claim: Verdict.Claim) -> Verdict { Verdict(self, claim) }
}

extension Facts {
  /// The gaps that can hide something of what is claimed.
  package func gaps(limiting claim: Diagnosis.Verdict.Claim) -> [Gap] {
    switch claim {
    case .history where registry != nil:
      return lacksAccessLogs ? gaps.filter { $0.kind == .log && $0.log == .access } : []
    case .history, .changes:
      return gaps.filter { $0.period.overlaps(selectedSpan) }
    case .present:
      guard registry == nil, responses.lists == 0 else { return [] }
      return gaps.filter { $0.period.isNear(lastMoment, within: Tolerance.deadNode) }
    }
  }

  /// True if the facts have only a part of the requests or wrong listings.
  package var omitsChanges: Bool {
    ["operations", "wrongListings"].contains { omittedCounts[$0] != nil }
  }
}
