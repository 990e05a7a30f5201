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
  var failedCalls: [Facts.FailedCalls] { findings.compactMap(\.calls) }
}
