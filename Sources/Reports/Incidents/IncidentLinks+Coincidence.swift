import Detectors
import Analysis
import Primitives

// The weakest links, which rest on time alone. Only the start of a finding counts, so one that lasts long cannot chain
// separate faults.
extension IncidentLinks {

  /// Links the faults that begin during a node problem, or in its wake, to the latest one.
  mutating func linkConsequences() {
    guard report.nodes.count > 1, !problemGroups.isEmpty else { return }
    let disruptions = problemGroups.enumerated().flatMap { group, problems in
      problems.filter { ![.logHole, .slow, .misconfigured].contains($0.kind) }
        .map { (problem: $0, group: group) }
    }
    let byStart = IntervalIndex(disruptions) { Report.Interval(from: $0.problem.interval.from) }
    let detectionMs = Tolerance(memberCount: report.nodes.count).detection
    let keepsDeadCopies = report.keepsDeadCopies
    for index in unexplainedFaults() where report.findings[index].mayFollowNodeProblem {
      let one = report.findings[index]
      guard let latest = byStart.last(at: one.interval.from, within: detectionMs) else {
        continue
      }
      var wakeMs = Tolerance.recovery
      if one.matches(.offlineRecordExpired) {
        wakeMs = Self.recordExpiryMs
      } else if one.isStaleListing, latest.problem.kind == .down, keepsDeadCopies {
        wakeMs = Tolerance.deadConnection
      }
      if latest.problem.coincides(with: one.start, wakeMs: wakeMs) {
        join(.finding(index), .problems(latest.group))
      }
    }
  }

  /// Links the faults without a known cause that begin close together, and are alike or show on the same node.
  mutating func linkSimultaneousFaults() {
    var latest: [InputText: Int] = [:]
    for index in unexplainedFaults() {
      let one = report.findings[index]
      guard one.isAboutInstance, !one.isEmptyService else { continue }
      // One broken link makes instances extra on one side and missing on the other.
      let kind = one.isFromAnswers ? one.rule : one.kind
      let gapMs = one.isFromAnswers ? Self.sameFaultGapMs : Self.maxGapMs
      for key in [InputText(kind)] + (one.mayHaveReason ? one.nodes.affected : []) {
        if let last = latest.updateValue(index, forKey: key),
          one.start - report.findings[last].start <= gapMs
        {
          join(.finding(index), .finding(last))
        }
      }
    }
  }

  /// The faults that are linked to no cause and no failed calls, in order of start.
  private mutating func unexplainedFaults() -> [Int] {
    let explained = Set(findings { $0.hasOwnCause || $0.calls != nil }.map { root(.finding($0)) })
    // This notice is about the dead connection of a node that failed, which can then be listed again.
    let faults = findings {
      $0.severity >= .warning || $0.matches(.offlineRecordExpired, .reconnect)
    }
    return faults.filter { index in
      let set = root(.finding(index))
      return !set.isCause && !explained.contains(set)
    }
  }
}

extension Report.NodeProblem {
  /// Whether the time lies in the first minutes of the problem, or within `wakeMs` of its end.
  fileprivate func coincides(with time: Int64, wakeMs: Int64) -> Bool {
    let isEarly = time - (interval.from ?? time) <= IncidentLinks.recordExpiryMs
    guard isOver, let end = interval.to else { return isEarly }
    return time <= end + wakeMs && (isEarly || time >= end - wakeMs)
  }
}
