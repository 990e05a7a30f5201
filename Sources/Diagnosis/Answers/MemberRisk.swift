package import Cluster
package import Detectors
package import Events
import Primitives

/// Something in the answers of the members that has broken nothing yet.
package struct MemberRisk: Sendable, Equatable {
  package let variant: RuleVariant
  package let members: [String]
  /// The size, status or version that the title names.
  package var detail = ""
  /// The bugs of the version, and the release to install.
  package var bugs: [NacosBug] = []
  package var fixedRelease: ServerVersion?

  /// The size from which a registry is near the 10 MiB of one gRPC message, in bytes.
  static let largeBytes = 8 << 20

  /// A risk for each version among the views that has bugs which an upgrade ends.
  package static func ofVersions(_ views: [MemberView]) -> [MemberRisk] {
    views.grouped(by: \.version).compactMap { same in
      guard let text = same[0].version, let version = ServerVersion(text),
        let (bugs, release) = NacosBug.upgrade(from: version)
      else { return nil }
      return MemberRisk(
        variant: .version, members: same.map(\.address), detail: text, bugs: bugs,
        fixedRelease: release)
    }
  }

  package var key: String { "\(variant.rawValue) \(bugs.isEmpty ? "" : detail)" }
  package var severity: Severity { bugs.isEmpty ? .warning : .notice }
  package var verdict: Certainty { variant == .size ? .likely : .proved }
}
