/// The Nacos versions from `since` up to, but not including, `before`; nil is unbounded.
package struct VersionRange: Hashable, Sendable {
  package var since: ServerVersion?
  package var before: ServerVersion?

  package init(since: ServerVersion? = nil, before: ServerVersion? = nil) {
    (self.since, self.before) = (since, before)
  }

  package init(only version: ServerVersion) {
    self.init(
      since: version, before: ServerVersion(version.major, version.minor, version.patch + 1))
  }

  /// Parses `<3`, `>=2.1` or `>=2 <2.2`.
  init?(_ text: Substring) {
    for bound in text.split(separator: " ") {
      let number = bound.drop { !$0.isNumber }
      let parts = number.split(separator: ".", omittingEmptySubsequences: false).map { Int($0) }
      guard parts.count <= 3, !parts.contains(nil), let version = ServerVersion(number + ".0")
      else { return nil }
      switch bound.dropLast(number.count) {
      case ">=" where since == nil: since = version
      case "<" where before == nil: before = version
      default: return nil
      }
    }
    if since == nil, before == nil { return nil }
  }

  /// Nil if the ranges have no version in common.
  func intersection(_ other: VersionRange) -> VersionRange? {
    let common = VersionRange(
      since: [since, other.since].compactMap(\.self).max(),
      before: [before, other.before].compactMap(\.self).min())
    guard let first = common.since, let end = common.before else { return common }
    return first < end ? common : nil
  }

  func contains(_ other: VersionRange) -> Bool { intersection(other) == other }
}
