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

  func finding(during interval: Report.Interval, isOver: Bool, name: (String) -> String)
    -> Report.Finding
  {
    let (words, nodes) = (Rule.clusterRisk.card.words(variant.rawValue), members.map(name))
    let places = [
      "affected": Wording.list(nodes), "detail": Report.Text(detail),
      "key": Report.Text(String(bug?.rawValue ?? 0)), "fixed": Report.Text(bug?.fixed ?? ""),
    ]
    return Report.Finding(
      id: ReportBuilder.id("f-", [Rule.clusterRisk.rawValue, key, String(interval.from ?? 0)]),
      rule: Rule.clusterRisk.rawValue, variant: variant.rawValue,
      severity: bug == nil ? .warning : .notice, verdict: variant == .size ? .likely : .proved,
      nodes: Report.NodeRoles(affected: nodes), interval: interval, healed: isOver,
      title: Wording.fill(Report.Text(words.title), places),
      text: Wording.fill(Report.Text(words.text), places),
      advice: words.advice.map { AdviceFormatter.fill(Report.Text($0), places) },
      references: bug.map { ["https://github.com/alibaba/nacos/issues/\($0.rawValue)"] } ?? [],
      restsOnAnswers: true)
  }
}
