import Analysis
import Detectors
import Primitives

extension MemberRisk {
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
      severity: severity, verdict: verdict,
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
