package import Analysis
package import Primitives

/// A row of patterns/bugs.yml, which explains the fields.
///
/// Rules observe a broken mechanism on any version. Only the report looks up whether it is a known bug.
package struct NacosBug: Sendable, Equatable {
  package let issue: Int
  package let first: String?
  package let last: String
  package let fixes: [String]
  package let shownBy: [String]
  package let mechanism: Bilingual
  package let workaround: Bilingual
  package let remains: Bilingual?

  /// The first version that is known only as a development branch, so that nobody can be advised to install it.
  private static let unreleased = ServerVersion(3, 3)

  package init(
    issue: Int, first: String?, last: String, fixes: [String], shownBy: [String],
    mechanism: Bilingual, workaround: Bilingual, remains: Bilingual?
  ) {
    (self.issue, self.first, self.last, self.fixes) = (issue, first, last, fixes)
    (self.shownBy, self.mechanism, self.workaround, self.remains) = (
      shownBy, mechanism, workaround, remains
    )
  }

  package static func == (a: Self, b: Self) -> Bool { a.issue == b.issue }

  package var url: String { "https://github.com/alibaba/nacos/issues/\(issue)" }

  /// The affected releases, such as `2.0 to 2.2.4`.
  package var releases: Bilingual {
    guard let first else { return Bilingual("up to \(last)", "截至 \(last)") }
    return first == last ? Bilingual(last) : Bilingual("\(first) to \(last)", "\(first) 至 \(last)")
  }

  private var fixedVersions: [ServerVersion] { fixes.compactMap { ServerVersion($0) } }

  /// The release from which every later one has the fix; nil if there is none to install yet.
  package var releasedFix: ServerVersion? {
    fixedVersions.max().flatMap { $0 < Self.unreleased ? $0 : nil }
  }

  package func affects(_ version: ServerVersion) -> Bool {
    version >= first.flatMap { ServerVersion($0) } ?? version
      && version <= ServerVersion(last) ?? version
      && !fixedVersions.contains { $0.major == version.major && $0 <= version }
  }

  /// The bug behind a mechanism on this release; without a release, the one that it may be.
  package static func behind(_ mechanism: String, on version: ServerVersion?) -> NacosBug? {
    all.first { $0.shownBy.contains(mechanism) && version.map($0.affects) != false }
  }

  /// True if the release is known to break the mechanism that a rule observes.
  package static func causes(
    _ rule: Rule, _ variant: RuleVariant = .main, on version: ServerVersion?
  ) -> Bool {
    version != nil && behind(mechanism(rule.rawValue, variant.rawValue), on: version) != nil
  }

  /// The name of a rule's variant in `shownBy`.
  package static func mechanism(_ rule: String, _ variant: String) -> String {
    variant.isEmpty ? rule : "\(rule)/\(variant)"
  }

  /// The bugs of a release that an upgrade can end, and the first release that fixes all of them; nil if it has none.
  package static func upgrade(from version: ServerVersion) -> (
    bugs: [NacosBug], release: ServerVersion
  )? {
    let bugs = all.filter {
      $0.affects(version) && $0.releasedFix != nil
    }
    return bugs.compactMap(\.releasedFix).max().map { (bugs, $0) }
  }
}
