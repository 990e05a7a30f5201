package import Primitives

/// The summary of an incident as alerts carry it: plain text that is already redacted and masked.
package struct AlertSummary: Sendable, Equatable {
  /// The id of the incident's first node problem or finding, by which a message shows each incident once.
  package var incidentID: String
  package var text: Bilingual

  package init(incidentID: String, text: Bilingual) {
    self.incidentID = incidentID
    self.text = text
  }
}

/// Finds the summary of the incident that a finding or node problem belongs to.
///
/// Most reports of a live run bring no change, so nothing is computed before the first lookup.
package final class AlertSummaries {
  private let diagnosis: Diagnosis
  private let options: RenderOptions
  private lazy var wording = Wording(diagnosis, options)
  private lazy var incidentIndices = Dictionary(
    firstOf: wording.incidents.enumerated().flatMap { index, incident in
      Self.ids(in: incident).map { ($0, index) }
    })
  private var cache: [Int: AlertSummary] = [:]

  package init(_ diagnosis: Diagnosis, _ options: RenderOptions) {
    self.diagnosis = diagnosis
    self.options = options
  }

  /// The summary for the finding or node problem with this id; nil if it is part of no incident.
  /// - Complexity: O(size of the report) for the first call
  package func summary(for id: String) -> AlertSummary? {
    guard let index = incidentIndices[id] else { return nil }
    if let cached = cache[index] { return cached }
    let incident = wording.incidents[index]
    let text = Bilingual { IncidentSummary(incident, wording.translated(to: $0)).text.plainText }
    cache[index] = AlertSummary(incidentID: Self.ids(in: incident).first ?? id, text: text)
    return cache[index]
  }

  private static func ids(in incident: Incident) -> [String] {
    incident.nodeProblems.map(\.id) + incident.findings.map(\.id)
  }
}
