import Primitives
import Analysis
import Detectors

/// Something in the answers of the members that has broken nothing yet.
package struct MemberRisk: Sendable, Equatable {
  let variant: RuleVariant
  let members: [String]
  /// The size, status or version that the title names.
  var detail = ""
  var bug: KnownBug?

  /// The size from which a registry is near the 10 MiB of one gRPC message, in bytes.
  static let largeBytes = 8 << 20
  /// The bugs that keep an instance listed and are fixed in a released version, the worst first.
  private static let bugs: [KnownBug] = [.neverRemoved, .cutClientStays, .offlineLostByReconnect]

  /// A risk for each version among the views that has such a bug.
  static func ofVersions(_ views: [MemberView]) -> [MemberRisk] {
    views.grouped(by: \.version).compactMap { same in
      guard let text = same[0].version, let version = ServerVersion(text),
        let bug = bugs.first(where: { $0.affects(version) })
      else { return nil }
      return MemberRisk(variant: .version, members: same.map(\.address), detail: text, bug: bug)
    }
  }

  var key: String { "\(variant.rawValue) \(bug == nil ? "" : detail)" }

  func finding(during interval: Report.Interval, isOver: Bool, name: (String) -> InputText)
    -> Report.Finding
  {
    let nodes = members.map(name)
    let texts = ProblemTexts(.clusterRisk, variant.rawValue) { name in
      switch RulePlaceholder(rawValue: name) {
      case .affected: NameList(nodes).message
      case .detail: detail.message
      case .key: String(bug?.rawValue ?? 0).message
      case .fixed: bug?.fixed.message
      default: nil
      }
    }
    return Report.Finding(
      id: ReportBuilder.id("f-", [Rule.clusterRisk.rawValue, key, String(interval.from ?? 0)]),
      rule: Rule.clusterRisk.rawValue, variant: variant.rawValue,
      severity: bug == nil ? .warning : .notice, verdict: variant == .size ? .likely : .proved,
      nodes: Report.NodeRoles(affected: nodes), interval: interval, healed: isOver,
      title: texts.title, text: texts.text, advice: texts.advice.map { AdviceFormatter.safe($0) },
      references: bug.map { ["https://github.com/alibaba/nacos/issues/\($0.rawValue)"] } ?? [],
      restsOnAnswers: true)
  }
}

extension Report.Member {
  /// True for the versions whose reply to a subscription includes offline instances.
  var repliesWithOfflineInstances: Bool {
    guard let version = version.flatMap({ ServerVersion($0.unredacted) }) else { return false }
    return version >= ServerVersion(2, 0) && version < ServerVersion(2, 1, 1)
  }
}
