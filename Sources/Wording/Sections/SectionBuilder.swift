/// A type that words or draws one part of a report.
protocol SectionBuilder {
  var wording: Wording { get }

  init(wording: Wording)
}

extension SectionBuilder {
  init(_ wording: Wording) { self.init(wording: wording) }

  var facts: Facts { wording.facts }
  var words: Localizer { wording.words }
  var clock: NodeTimeFormatter { wording.clock }
}
