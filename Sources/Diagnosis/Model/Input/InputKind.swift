import Primitives

/// The kind of input that a report rests on, which limits what it can conclude.
package enum InputKind: Sendable, Equatable {
  package enum Logs: Sendable {
    case servers
    /// Only access logs, which show requests but no failures inside a node.
    case requests
    /// No log of a server.
    case applications
  }

  /// No record, answer or response.
  case nothing(Logs)
  /// Answers of the members, and no record.
  case answers
  /// Pasted or saved HTTP responses, and no record.
  case responses
  /// Records that fit on a screen or two.
  case excerpt(Logs)
  case history(Logs)

  init(_ facts: Facts) {
    let all = facts.nodes.flatMap(\.logs)
    func areAll(_ kind: LogKind) -> Bool { all.allSatisfy { $0.log == kind.name } }
    let logs: Logs =
      if areAll(.client) { .applications } else if areAll(.access) { .requests } else { .servers }
    self =
      switch all.reduce(0, { $0 + $1.records }) {
      case 0 where facts.registry != nil: .answers
      case 0 where facts.responses.files > 0: .responses
      case 0: .nothing(logs)
      case let count where Excerpt.fitsOnScreen(records: count): .excerpt(logs)
      default: .history(logs)
      }
  }

  /// Nil if the members were asked in place of reading logs.
  package var logs: Logs? {
    switch self {
    case .answers: nil
    case .responses: .applications
    case .nothing(let logs), .excerpt(let logs), .history(let logs): logs
    }
  }

  package var isHistory: Bool { if case .history = self { true } else { false } }
  package var hasRecords: Bool { if case .excerpt = self { true } else { isHistory } }
}

extension Facts {
  /// True if there is no record, answer or response, nor the status of a pod.
  package var hasReadNothing: Bool {
    switch input {
    case .nothing: nodeProblems.isEmpty && findings.isEmpty
    case .answers: nodes.isEmpty
    case .responses, .excerpt, .history: false
    }
  }
}
