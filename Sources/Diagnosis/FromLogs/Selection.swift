import Analysis
import Detectors
package import Primitives

/// The findings and the time range that the options of a run select.
package struct Selection {
  let since: Instant?
  let until: Instant?
  private let only: Set<String>
  private let skip: Set<String>

  package init(
    since: Instant? = nil, until: Instant? = nil, only: Set<String> = [], skip: Set<String> = []
  ) {
    self.since = since
    self.until = until
    self.only = only
    self.skip = skip
  }

  var hasTimeRange: Bool { since != nil || until != nil }
  var hasAllRules: Bool { only.isEmpty && skip.isEmpty }

  /// True if something that begins then, and may last for ever, reaches into the time range.
  func includes(beginning began: Instant) -> Bool { began <= until ?? .distantFuture }

  func includes(from began: Instant, to ended: Instant) -> Bool {
    ended >= since ?? .distantPast && includes(beginning: began)
  }

  func includes(_ finding: Finding) -> Bool {
    let rule = finding.rule.rawValue
    guard only.isEmpty || only.contains(rule), !skip.contains(rule) else { return false }
    return includes(from: finding.began, to: finding.ended)
  }

  func includes(_ operation: Operation, under retention: Retention) -> Bool {
    guard retention.shows(operation), let span = operation.span else { return false }
    return includes(from: span.from, to: span.to)
  }
}
