/// A setting, file or API path of Nacos, with its name in each range of versions.
package struct NacosTerm: Sendable {
  struct Spelling: Sendable {
    let name: String
    var versions: VersionRange
  }

  /// Oldest first, without gaps.
  private(set) var spellings: [Spelling]
  /// The index of the name to give if the version is unknown.
  private(set) var usual = 0
  /// True if advice for an unknown version gives the later names too, because the usual one would fail there.
  private(set) var namesLater = false
  /// True if the last name has an earlier one that still works, unless both are set.
  private(set) var hasAlias = false

  init(_ name: String, versions: VersionRange = VersionRange()) {
    spellings = [Spelling(name: name, versions: versions)]
  }

  package var names: [String] { spellings.map(\.name) }

  /// The versions that have the term under any name.
  var versions: VersionRange {
    VersionRange(since: spellings[0].versions.since, before: spellings.last?.versions.before)
  }

  /// The term with the name that it had before `version`.
  func formerly(_ name: String, before version: ServerVersion) -> NacosTerm {
    var term = self
    term.spellings[0].versions.since = version
    term.spellings.insert(Spelling(name: name, versions: VersionRange(before: version)), at: 0)
    term.usual += 1
    return term
  }

  /// The term with the name that it has from `version` on.
  func renamed(
    _ name: String, since version: ServerVersion, keepsAlias: Bool, breaksAdvice: Bool
  ) -> NacosTerm {
    var term = self
    term.spellings[spellings.count - 1].versions.before = version
    term.spellings.append(Spelling(name: name, versions: VersionRange(since: version)))
    (term.hasAlias, term.namesLater) = (keepsAlias, breaksAdvice)
    return term
  }
}
