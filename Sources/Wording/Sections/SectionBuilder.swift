/// A type that words or draws one part of a report.
package protocol SectionBuilder {
  var wording: Wording { get }

  init(wording: Wording)
}

extension SectionBuilder {
  package init(_ wording: Wording) { self.init(wording: wording) }

  package var facts: Facts { wording.facts }
  package var words: Localizer { wording.words }
  package var clock: NodeTimeFormatter { wording.clock }
}
