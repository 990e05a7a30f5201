package import Detectors
package import Events

/// A bug of Nacos whose mechanism the logs show.
package struct KnownBug: Sendable, Hashable {
  package let bug: NacosBug
  /// The release that has it; without one, the bug is only possible.
  package let version: ServerVersion?

  private static let mechanisms = Set(NacosBug.all.flatMap(\.shownBy))

  /// Nil unless the release can have a bug with this mechanism.
  init?(behind mechanism: String, on version: ServerVersion?) {
    guard let bug = NacosBug.behind(mechanism, on: version) else { return nil }
    self.bug = bug
    self.version = version
  }

  /// Nil for a finding that is only a guess, or that no bug explains.
  fileprivate init?(behind finding: Facts.Finding, on version: () -> ServerVersion?) {
    let shown: [String]
    if finding.isLoggedError {
      shown = [finding.variant, finding.reason]
    } else {
      guard finding.verdict >= .likely else { return nil }
      shown = [NacosBug.mechanism(finding.rule, finding.variant)]
    }
    guard let mechanism = shown.first(where: Self.mechanisms.contains) else { return nil }
    self.init(behind: mechanism, on: version())
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(bug.issue) }
}

extension Facts.Finding {
  /// Names the known bug behind the finding, if the release has one.
  mutating func addBug(on version: @autoclosure () -> ServerVersion?) {
    bug = KnownBug(behind: self, on: version)
    if let url = bug?.bug.url, !references.contains(url) { references.append(url) }
  }
}
