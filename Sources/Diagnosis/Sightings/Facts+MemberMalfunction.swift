import Analysis
import Detectors
import Primitives

extension Facts {
  /// Adds a malfunction that answers show, with a finding unless the logs have one.
  mutating func add(
    _ malfunction: MemberMalfunction, during interval: Interval, isOver: Bool,
    name: (String) -> InputText
  ) {
    var made = malfunction.finding(during: interval, isOver: isOver, name: name)
    if let logged = findings.first(where: {
      $0.matches(malfunction.rule)
        && ($0.isOngoing || isOver && $0.interval.to ?? .max >= made.start)
    }) {
      made.id = logged.id
    } else {
      setFindings(findings + [made])
    }
    assessment.addWrongListings(of: malfunction, made, name: name)
  }
}

extension MemberMalfunction {
  fileprivate func finding(
    during interval: Facts.Interval, isOver: Bool, name: (String) -> InputText
  ) -> Facts.Finding {
    let roles = Facts.NodeRoles(to: absentMember.map(name), affected: members.map(name))
    let texts = ProblemTexts(rule, variant.rawValue) { placeholder in
      switch RulePlaceholder(rawValue: placeholder) {
      case .affected: NameList(roles.affected).message
      case .member: roles.to?.message
      case .detail: InputText(Finding.detail(naming: names)).message
      default: Measure(rawValue: placeholder).flatMap { measured[$0].map($0.message) }
      }
    }
    var made = Facts.Finding(
      id: FactsBuilder.id("f-", [key, String(interval.from ?? 0)]), rule: rule.rawValue,
      variant: variant.rawValue,
      severity: severity, verdict: verdict, nodes: roles, interval: interval, healed: isOver,
      measured: measured,
      title: texts.title, text: texts.text, advice: texts.advice.map { AdviceFormatter.safe($0) },
      restsOnAnswers: true)
    made.addBug(on: version.flatMap { ServerVersion($0) })
    return made
  }
}
