import Analysis
package import Detectors
package import Messages
package import Primitives

extension Assessment {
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
    }

    package var group: Group {
      switch source {
      case .open(let one) where one.isUnnamed: .operation(one.operation)
      case .open(let one): .issue(one.reason, nodes: one.nodes, advice: one.advice)
      case .nodeProblem: .nodeProblem
      case .finding(let one): .finding(kind: one.kind)
      }
    }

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
