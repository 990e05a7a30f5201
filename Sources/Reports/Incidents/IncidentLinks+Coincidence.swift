import Detectors
import Analysis
import Primitives

// The weakest links, which rest on time alone. Only the start of a finding counts, so one that lasts long cannot chain
// separate faults.
extension IncidentLinks {
  /// Links the faults that begin while a node problem blocks what they need, or in its wake, to the latest one.
  mutating func linkConsequences() {
    guard report.nodes.count > 1, !problemGroups.isEmpty else { return }
    for index in unexplainedFaults() where report.findings[index].mayFollowNodeProblem {
      let one = report.findings[index]
      let latest = problems(blocking: report.needs(of: one), at: one.interval.from).first {
        !$0.problem.isMild && !$0.problem.isLongUnderWay(at: one.start)
      }
      join(.finding(index), latest.map { .problems($0.group) })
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
  /// Whether the time lies in the middle of a long problem, where a new symptom is probably another fault.
  fileprivate func isLongUnderWay(at time: Int64) -> Bool {
    time - (interval.from ?? time) > Tolerance.offlineStateExpiry
      && !(isOver && time >= (interval.to ?? time) - Tolerance.recovery)
  }
}
