package import Events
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

  /// The release to install in order to end this bug; nil if no later one has the fix.
  ///
  /// It is on the branch of `version` if that has a fix. It is the last fix of any bug on its branch, because the first
  /// release with this fix can have other bugs: 2.3.0 ends #10975, but brings #11701 to a user of 2.0.3.
  package func upgrade(from version: ServerVersion) -> ServerVersion? {
    guard let branch = fixedVersions.filter({ $0 > version }).min()?.major else { return nil }
    return Self.all.flatMap(\.fixedVersions).filter { $0.major == branch }.max()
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

  /// The bugs of a release that an upgrade can end, and the release to install; nil if it has none.
  ///
  /// That release is on the nearest branch with a fix, so it can keep a bug that only a later branch fixes.
  package static func upgrade(from version: ServerVersion) -> (
    bugs: [NacosBug], release: ServerVersion
  )? {
    let bugs = all.filter { $0.affects(version) && $0.upgrade(from: version) != nil }
    return bugs.compactMap { $0.upgrade(from: version) }.min().map { (bugs, $0) }
  }
}
