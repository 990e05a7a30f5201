import Cluster
package import Detectors
import Primitives

extension Diagnosis {
  /// One thing that is left to do, or to check, when the logs end.
  package struct Task: Sendable {
    /// The fact that a task is derived from.
    package enum TaskSource: Sendable {
      case open(Facts.UnresolvedIssue)
      case nodeProblem(Facts.NodeProblem)
      case finding(Facts.Finding)
    }

    /// A key that the tasks of one group share.
    package struct Group: Hashable, Sendable {
      fileprivate enum Key: Hashable {
        case operation(String?)
        case issue(UnresolvedIssue.Reason, nodes: [InputText], AdviceKey?)
        case nodeProblem
        case finding(kind: String)
        case aftermath
      }

      fileprivate let key: Key

      package static let nodeProblem = Self(key: .nodeProblem)
      /// Tasks of several kinds that began with one fault, which has a task of its own.
      package static let aftermath = Self(key: .aftermath)

      /// True for the failed clicks of one request, whose instance no line names.
      package var isOfClicks: Bool { if case .operation = key { true } else { false } }

      package static func findings(like finding: Facts.Finding) -> Self {
        Self(key: .finding(kind: finding.kind))
      }
    }

    /// True if action is definitely needed, false if the user only has to check.
    package let isCertain: Bool
    package let source: TaskSource
    /// The tasks that differ only in their instance or node.
    package let kind: Group
    /// The tasks that users see as one: those of a kind, and those of other kinds with the same repair.
    package fileprivate(set) var group: Group

    package init(isCertain: Bool, source: TaskSource) {
      self.isCertain = isCertain
      self.source = source
      let key: Group.Key =
        switch source {
        case .open(let issue) where issue.isUnnamed: .operation(issue.operation)
        case .open(let issue): .issue(issue.reason, nodes: issue.nodes, issue.adviceKey)
        case .nodeProblem: .nodeProblem
        case .finding(let finding): .finding(kind: finding.kind)
        }
      kind = Group(key: key)
      group = kind
    }

    package var id: String {
      switch source {
      case .open(let issue): issue.id
      case .nodeProblem(let problem): problem.id
      case .finding(let finding): finding.id
      }
    }

    /// The group for a checklist, which has room for each repair.
    package var checklistGroup: Group { group == .aftermath ? kind : group }

    /// The severity of the task's finding, and at least a warning if the task is certain.
    package func severity(among findings: [Facts.Finding]) -> Severity {
      max(asFinding(among: findings).severity, isCertain ? .warning : .info)
    }

    /// The task's subject, time and evidence as a finding.
    package func asFinding(among findings: [Facts.Finding]) -> Facts.Finding {
      switch source {
      case .open(let issue): issue.asFinding
      case .nodeProblem(let problem): problem.asFinding(among: findings)
      case .finding(let finding): finding
      }
    }

    /// True if the repair of another fault would not end it.
    fileprivate var needsOwnRepair: Bool {
      switch source {
      case .open: false
      case .nodeProblem: true
      case .finding(let finding) where finding.isLoggedError: finding.severity == .critical
      case .finding(let finding): finding.isMalfunction || finding.isAboutCalls
      }
    }
  }
}

extension [Diagnosis.Task] {
  private enum Repair: Hashable {
    case repeatClicks(service: Facts.Subject)
    case step(AdviceKey, nodes: Set<InputText>)
  }

  /// The tasks with their groups, those of one group in a row.
  var joinedByRepair: Self {
    var groups: [Repair: Element.Group] = [:]
    var all: Self = []
    for var alike in grouped(by: \.kind) {
      if let repair = alike.repair {
        let group = groups[repair, default: alike[0].kind]
        groups[repair] = group
        alike.join(group)
      }
      all += alike
    }
    return all.grouped(by: \.group).flatMap(\.self)
  }

  /// The same with the task of a fault first, and those that began with it as one group at the end.
  func ledBy(_ fault: String, since: Int64) -> Self {
    func isAftermath(_ task: Element) -> Bool {
      !task.needsOwnRepair && task.asFinding(among: []).start >= since
    }
    let others = filter { $0.id != fault }
    var aftermath = others.filter(isAftermath)
    if Set(aftermath.map(\.kind)).count > 1 { aftermath.join(.aftermath) }
    return (filter { $0.id == fault } + others.filter { !isAftermath($0) }).joinedByRepair
      + aftermath
  }

  private mutating func join(_ group: Element.Group) {
    for index in indices { self[index].group = group }
  }

  /// The repair for these tasks of one kind; nil if that differs among them, or is only to look for a reason.
  private var repair: Repair? {
    switch self[0].kind.key {
    case .nodeProblem, .aftermath: return nil
    case .operation:
      let services = map { $0.asFinding(among: []).subject.serviceOnly }.distinct
      guard services.count == 1, services[0].service != nil else { return nil }
      return .repeatClicks(service: services[0])
    case .issue, .finding:
      let all = map { $0.asFinding(among: []) }
      let nodes = Set(all.flatMap(\.nodes.affected))
      guard !nodes.isEmpty, [nil, .toDo].contains(all[0].disposition), let step = all[0].adviceKey,
        all.dropFirst().allSatisfy({ $0.adviceKey == step })
      else { return nil }
      return .step(step, nodes: nodes)
    }
  }
}
