import Primitives

/// Words the harm of an incident for a message that has only a line or two for it.
struct BriefHarm: IncidentPart {
  let incident: Incident
  let wording: Wording

  /// The sentences of the short answer, then only the first with the counts of the others, and then only counts.
  var forms: [RichText] {
    let counts = incident.currentHarm
    guard let worst = counts.first else { return [] }
    let all =
      IncidentSummaryBuilder(incident: incident, wording: wording).failedCalls()
      + DropWording(wording).statements(on: incident)
      + HarmWording(wording).statements(on: incident.harm, in: incident)
    func sentence(on kind: HarmKind) -> RichText {
      let text = all.first { $0.harmKind == kind }?.text ?? RichText()
      return wording.asSentence(Sentences.split(formatted: text).first ?? text)
    }
    return [
      counts.map { sentence(on: $0.kind) }.joined(separator: words.gap),
      [sentence(on: worst.kind), summary(of: counts.dropFirst())].joined(separator: words.gap),
      summary(of: counts[...]),
    ]
  }

  /// The instance that is wrong now or, once all is over, was.
  private func name(ofOnly kind: Facts.WrongListing.Kind) -> RichText {
    let rows = incident.harm.of(kind).rows.preferring { !$0.isOver }
    return rows.first.map { wording.instanceName($0.subject) } ?? words(WordingNote.someInstance)
  }

  private func summary(of counts: ArraySlice<(kind: HarmKind, count: Int)>) -> RichText {
    let parts = counts.map { kind, count -> WordingBriefHarm in
      switch kind {
      case .stale where count == 1: .oneStale(what: name(ofOnly: .stale))
      case .missing where count == 1: .oneMissing(what: name(ofOnly: .missing))
      case .calls: .calls(count: count)
      case .empty: .empty(count: count)
      case .stale: .stale(count: count)
      case .missing: .missing(count: count)
      case .dropped: .dropped(count: count)
      }
    }
    return wording.asSentence(parts.map { words($0) }.joined(separator: words.comma))
  }
}
