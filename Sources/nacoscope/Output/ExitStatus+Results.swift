import Console
import Outputs

extension ExitStatus {
  /// The status of a finished run; `incomplete` takes precedence over `findings`.
  init(of diagnosis: Diagnosis, _ options: Options) {
    self.init(reading: diagnosis.facts)
    guard self == .finished, let failOn = options.failOn else { return }
    let (all, open) = diagnosis.withoutKnown.severities
    if let worst = options.ignoresHealed ? open : all, worst >= failOn { self = .findings }
  }

  /// The status of a run whose findings do not count.
  init(reading report: Facts) {
    // A logged error counts as recognised even if no line pattern matched.
    let recognised =
      report.findings.contains(where: \.isStatedByLog)
      || report.responses.lists + report.responses.writes + report.responses.memberLists > 0
      || report.input == .answers
      || report.nodes.contains { $0.logs.contains { $0.matched > 0 || $0.known > 0 } }
    self = recognised && report.inputProblems.isEmpty ? .finished : .incomplete
  }
}
