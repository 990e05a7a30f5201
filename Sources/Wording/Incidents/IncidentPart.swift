import Primitives

/// A type that words one part of an incident's chapter.
protocol IncidentPart: WordingClient {
  var incident: Incident { get }

  init(incident: Incident, wording: Wording)
}

extension IncidentPart {
  init(_ incident: Incident, _ wording: Wording) { self.init(incident: incident, wording: wording) }
}

extension Incident {
  var findingsOnCalls: [Facts.Finding] { findings.borrowed.filter { $0.isAboutCalls } }
  var failedCalls: [Facts.FailedCalls] { findings.compactMap(\.calls) }

  /// The fatal error or wrong setting behind a node problem.
  func reason(for problem: Facts.NodeProblem) -> Facts.Finding? {
    findings.borrowed.first(where: problem.isExplained)
  }
}

extension Facts.Operation {
  /// The HTTP status, if the request was answered with an error.
  var errorStatus: Int? { if let status, status >= 400 { status } else { nil } }

  /// The node that got the request or, if no log shows that, the one that executed it.
  var entryNode: InputText? { (requestedAt ?? executedAt)?.node }
}
