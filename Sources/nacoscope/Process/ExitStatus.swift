import Outputs

/// The exit status of the process.
enum ExitStatus: Int32, Sendable {
  /// Nothing at or above `--fail-on`.
  case finished = 0
  /// Tasks or findings at or above `--fail-on`, or a failing sample in `patterns check`.
  case findings = 1
  /// Some input could not be read, or nothing in it was recognised, or a result could not be written.
  case incomplete = 2
  /// The arguments or a pattern file are invalid; nothing was done.
  case usage = 64
  case defect = 70
  case interrupted = 130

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
