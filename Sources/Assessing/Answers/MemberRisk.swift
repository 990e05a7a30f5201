package import Analysis
package import Detectors

/// Something in the answers of the members that has broken nothing yet.
package struct MemberRisk: Sendable, Equatable {
  package let variant: RuleVariant
  package let members: [String]
  /// The size, status or version that the title names.
  package var detail = ""
  package var bug: KnownBug?

  /// The size from which a registry is near the 10 MiB of one gRPC message, in bytes.
  static let largeBytes = 8 << 20
  /// The bugs that keep an instance listed and are fixed in a released version, the worst first.
  private static let bugs: [KnownBug] = [.neverRemoved, .cutClientStays, .offlineLostByReconnect]

  /// A risk for each version among the views that has such a bug.
  package static func ofVersions(_ views: [MemberView]) -> [MemberRisk] {
    views.grouped(by: \.version).compactMap { same in
      guard let text = same[0].version, let version = ServerVersion(text),
        let bug = bugs.first(where: { $0.affects(version) })
      else { return nil }
      return MemberRisk(variant: .version, members: same.map(\.address), detail: text, bug: bug)
    }
  }

  package var key: String { "\(variant.rawValue) \(bug == nil ? "" : detail)" }

  package var severity: Severity { bug == nil ? .warning : .notice }
  package var verdict: Certainty { variant == .size ? .likely : .proved }
}
