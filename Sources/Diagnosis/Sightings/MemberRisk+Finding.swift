import Analysis
import Detectors
import Primitives

extension MemberRisk {
  func finding(during interval: Facts.Interval, isOver: Bool, name: (String) -> InputText)
    -> Facts.Finding
  {
    let nodes = members.map(name)
    let texts = ProblemTexts(.clusterRisk, variant.rawValue) { name in
      switch RulePlaceholder(rawValue: name) {
      case .affected: NameList(nodes).message
      case .detail: detail.message
      case .key:
        bugs.map { WordingBug.listed(issue: $0.number, what: $0.mechanism).message }.joined(
          separator: Bilingual("; ", "；"))
      case .fixed: fixedRelease?.text.message
      default: Measure(rawValue: name) == .count ? bugs.count.message : nil
      }
    }
    return Facts.Finding(
      id: FactsBuilder.id("f-", [Rule.clusterRisk.rawValue, key, String(interval.from ?? 0)]),
      rule: Rule.clusterRisk.rawValue, variant: variant.rawValue,
      severity: severity, verdict: verdict,
      nodes: Facts.NodeRoles(affected: nodes), interval: interval, healed: isOver,
      title: texts.title, text: texts.text,
      advice: texts.advice.map {
        ([AdviceFormatter.safe($0)] + bugs.compactMap(\.remains?.message)).paragraph
      },
      references: bugs.map(\.url),
      restsOnAnswers: true)
  }
}

extension Facts.Member {
  /// True for the versions whose reply to a subscription includes offline instances.
  var repliesWithOfflineInstances: Bool {
    guard let version = version.flatMap({ ServerVersion($0.unredacted) }) else { return false }
    return version >= ServerVersion(2, 0) && version < ServerVersion(2, 1, 1)
  }
}
