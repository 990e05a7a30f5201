/// A Nacos version, as major, minor and patch numbers.
package struct ServerVersion: Comparable, Sendable, Hashable {
  package let major: Int
  package let minor: Int
  package let patch: Int

  package init(_ major: Int, _ minor: Int, _ patch: Int = 0) {
    self.major = major
    self.minor = minor
    self.patch = patch
  }

  /// Parses a version such as `2.3.2` or `v3.1.0-bugfix`; nil unless it starts with at least two numbers.
  package init?(_ text: Span<UInt8>) {
    var numbers = [0, 0, 0]
    var place = 0
    var digits = 0
    var at = text.count > 0 && text[0] == UInt8(ascii: "v") ? 1 : 0
    while at < text.count {
      let digit = text[at] &- UInt8(ascii: "0")
      if digit < 10, digits < 4 {
        numbers[place] = numbers[place] * 10 + Int(digit)
        digits += 1
      } else if text[at] == UInt8(ascii: "."), digits > 0, place < 2 {
        place += 1
        digits = 0
      } else {
        break
      }
      at += 1
    }
    guard place > 1 || place == 1 && digits > 0 else { return nil }
    self.init(numbers[0], numbers[1], numbers[2])
  }

  /// Parses a version string such as `2.3.2`; nil unless it starts with at least two numbers.
  package init?(_ text: String) { self.init(text.utf8.span) }

  /// The version with all three numbers, such as `3.2.0`.
  package var text: String { "\(major).\(minor).\(patch)" }

  package static func < (a: ServerVersion, b: ServerVersion) -> Bool {
    (a.major, a.minor, a.patch) < (b.major, b.minor, b.patch)
  }
}

/// A Nacos behaviour that was introduced in a specific release and affects the analysis.
///
/// Rules and texts take all such facts from here, and bugs from `NacosBug`. A test checks that docs/contributing/nacos.md has the
/// same table.
package enum VersionFact: CaseIterable, Sendable {
  case patchForwarded
  case instancesApart
  case offlineOutlives
  case upgradeOptional
  case publishedSize
  case servesWithoutLeader
  case microseconds
  case operatorAPIsOff
  case newRuntime
  case lockGroup
  case legacyAPIsGone
  case pluginGroup
  case writesForwarded
  case listHasAllClusters
  case raftChecksIdentity
  case loginRequired
  case snapshotLacksConnections

  /// The first release with this behaviour.
  package var since: ServerVersion {
    switch self {
    case .patchForwarded: ServerVersion(1, 4, 1)
    case .instancesApart: ServerVersion(2, 0, 0)
    case .offlineOutlives, .upgradeOptional: ServerVersion(2, 1, 0)
    case .publishedSize: ServerVersion(2, 1, 1)
    case .servesWithoutLeader: ServerVersion(2, 4, 2)
    case .microseconds, .operatorAPIsOff, .newRuntime, .lockGroup: ServerVersion(3, 0, 0)
    case .legacyAPIsGone, .pluginGroup: ServerVersion(3, 2, 0)
    case .writesForwarded, .listHasAllClusters: ServerVersion(3, 2, 2)
    case .raftChecksIdentity: ServerVersion(3, 2, 4)
    case .loginRequired, .snapshotLacksConnections: ServerVersion(3, 3, 0)
    }
  }

  /// The release of an earlier major version that has the behaviour too.
  package var backport: ServerVersion? {
    self == .snapshotLacksConnections ? ServerVersion(2, 5, 5) : nil
  }

  /// The name of the raft group that the release adds.
  package var raftGroup: String? {
    switch self {
    case .lockGroup: "lock_acquire_service_v2"
    case .pluginGroup: "plugin_state"
    default: nil
    }
  }

  /// The HTTP status of a request rejected because of this behaviour, or nil if it rejects none.
  package var status: UInt16? {
    switch self {
    case .operatorAPIsOff: 410
    case .legacyAPIsGone: 404
    default: nil
    }
  }

  /// The HTTP status for removed v1 paths, returned by a filter that finds no handler method.
  package static let firstAPIGone: UInt16 = 501

  /// Whether an HTTP status may indicate a disabled or removed API.
  package static func isGone(_ status: UInt16) -> Bool {
    [firstAPIGone, legacyAPIsGone.status, operatorAPIsOff.status].contains(status)
  }
}

extension ServerVersion {
  /// Whether this release has the given behaviour.
  package func has(_ fact: VersionFact) -> Bool {
    self >= fact.since || fact.backport.map { $0.major == major && self >= $0 } == true
  }

  /// The version without a zero patch number: `3.2` for 3.2.0, but `3.2.2` in full.
  package var short: String { patch == 0 ? "\(major).\(minor)" : text }
}
