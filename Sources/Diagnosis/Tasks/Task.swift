import Analysis
package import Detectors
package import Primitives

extension Facts {
  /// One thing that is left to do, or to check, when the logs end.
  package struct Task: Sendable {
    /// The part of the report that a task is derived from.
    package enum TaskSource: Sendable {
      case open(UnresolvedIssue)
      case nodeProblem(NodeProblem)
      case finding(Finding)
    }

    /// True if action is definitely needed, false if the user only has to check.
    package internal(set) var isCertain: Bool
    package var source: TaskSource
    fileprivate var sharedGroup: Group?

    package init(isCertain: Bool, source: TaskSource) {
      (self.isCertain, self.source) = (isCertain, source)
    }

    /// The id of its source.
    package var id: String {
      switch source {
      case .open(let one): one.id
      case .nodeProblem(let one): one.id
      case .finding(let one): one.id
      }
    }

    /// A key shared by tasks that differ only in their instance or node.
    package enum Group: Hashable {
      case operation(String?)
      case issue(Detectors.UnresolvedIssue.Reason, nodes: [InputText], advice: [Message])
      case nodeProblem
      case finding(kind: String)
      /// Tasks of several kinds that began with one fault, which has a task of its own.
      case aftermath
    }

    package var kind: Group {
      switch source {
      case .open(let one) where one.isUnnamed: .operation(one.operation)
      case .open(let one): .issue(one.reason, nodes: one.nodes, advice: one.advice)
      case .nodeProblem: .nodeProblem
      case .finding(let one): .finding(kind: one.kind)
      }
    }

    /// The key of the tasks that users see as one: those of a kind, and those of other kinds with the same repair.
    package var group: Group { sharedGroup ?? kind }

    /// The same for a checklist, which has room for each repair.
    package var checklistGroup: Group { group == .aftermath ? kind : group }

    /// A shell command that fixes the problem, or nil if no single request does.
    package var command: InputText? {
      switch source {
      case .open(let one): one.command
      case .finding(let one): one.command
      case .nodeProblem(let one): one.command
      }
    }

    /// The severity of the task's finding, and at least a warning if the task is certain.
    package func severity(among findings: [Finding]) -> Severity {
      max(asFinding(among: findings).severity, isCertain ? .warning : .info)
    }

    /// The task's text, subject, time and evidence as a finding.
    package func asFinding(among findings: [Finding]) -> Finding {
      switch source {
      case .open(let one): one.asFinding
      case .nodeProblem(let one): one.asFinding(among: findings)
      case .finding(let one): one
      }
    }
  }
}

extension [Diagnosis.Task] {
  private enum Repair: Hashable {
    case repeatClicks(service: Facts.Subject)
    case step(Message, nodes: Set<InputText>)
  }

  /// The tasks with their groups, those of one group in a row.
  var joinedByRepair: Self {
    var groups: [Repair: Element.Group] = [:]
    let all = grouped(by: \.kind).flatMap { alike -> Self in
      guard let repair = alike.repair else { return alike }
      groups[repair] = groups[repair] ?? alike[0].kind
      return alike.map {
        var task = $0
        task.sharedGroup = groups[repair]
        return task
      }
    }
    return all.grouped(by: \.group).flatMap(\.self)
  }

  /// The same with the task of a fault first, and those that began with it as one group at the end.
  func ledBy(_ fault: String, since: Int64) -> Self {
    var (first, own, following): (Self, Self, Self) = ([], [], [])
    for task in self {
      let one = task.asFinding(among: [])
      let isApart =
        task.kind == .nodeProblem || one.isMalfunction || one.calls != nil
        || one.isLoggedError && one.severity == .critical
      if task.id == fault {
        first.append(task)
      } else if isApart || one.start < since {
        own.append(task)
      } else {
        following.append(task)
      }
    }
    if Set(following.map(\.kind)).count > 1 {
      for index in following.indices { following[index].sharedGroup = .aftermath }
    }
    return (first + own).joinedByRepair + following
  }

  /// The repair for these tasks of one kind; nil if that differs among them, or is only to look for a reason.
  private var repair: Repair? {
    let all = map { $0.asFinding(among: []) }
    switch self[0].kind {
    case .nodeProblem, .aftermath: return nil
    case .operation:
      let services = all.map(\.subject.serviceOnly).distinct
      return services.count == 1 && services[0].service != nil
        ? .repeatClicks(service: services[0]) : nil
    case .issue, .finding:
      let nodes = Set(all.flatMap(\.nodes.affected))
      guard let step = all[0].advice.first, !nodes.isEmpty, all[0].calls == nil,
        all[0].disposition ?? .toDo == .toDo,
        all.allSatisfy({ $0.advice.first == step })
      else { return nil }
      return .step(step, nodes: nodes)
    }
  }
}
