import Outputs

/// Separates known issues (`--known`) from the findings to report.
///
/// Suppressed findings are remembered, so that a later run reports them once their entry is removed.
struct KnownIssueFilter {
  var entries: [Facts.KnownIssue]
  /// The ids of the findings suppressed in the latest report.
  private(set) var present: Set<String> = []
  /// The ids that the previous run suppressed, kept until its findings are marked as reported.
  private var former: Set<String> = []
  /// The findings that were reported because their instance was wrong; they stay visible, so that their end is reported too.
  private var exempt: Set<String> = []

  static let section = "known-findings/1"

  /// Restores the suppressed ids from a previous run's `encoded` bytes, if any.
  init(_ entries: [Facts.KnownIssue], decoding bytes: [UInt8]?) {
    self.entries = entries
    let ids = String(decoding: bytes ?? [], as: UTF8.self).split(separator: "\n")
    former = Set(ids.map(String.init))
  }

  /// The suppressed ids, one per line; nil if there are none.
  var encoded: [UInt8]? {
    let ids = present.union(former)
    return ids.isEmpty ? nil : Array(ids.sorted().joined(separator: "\n").utf8)
  }

  /// The report with the findings that each entry matches.
  func matched(_ report: Facts) -> Facts {
    var whole = report
    whole.match(entries, exempt: exempt)
    return whole
  }

  mutating func partition(_ report: Facts) -> (whole: Diagnosis, reported: Diagnosis) {
    let whole = Diagnosis(matched(report))
    present = Set(whole.facts.known.flatMap(\.matches))
    exempt = Set(whole.facts.known.flatMap(\.overruled))
    return (whole, whole.withoutKnown)
  }

  /// Returns the previous run's findings without those that it suppressed.
  mutating func previouslyReported(of conclusions: Facts) -> Facts {
    defer { former = [] }
    return conclusions.without(former)
  }
}
