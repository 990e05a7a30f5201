/// A type that has the facts, the words and the clock of a `Wording` at hand.
package protocol WordingClient {
  var wording: Wording { get }
}

extension WordingClient {
  package var facts: Facts { wording.facts }
  package var words: Localizer { wording.words }
  package var clock: NodeTimeFormatter { wording.clock }
}

/// A type that words or draws one part of a report.
package protocol SectionBuilder: WordingClient {
  init(wording: Wording)
}

extension SectionBuilder {
  package init(_ wording: Wording) { self.init(wording: wording) }
}
