/// The content of an HTML page: a coloured band, followed by collapsible sections.
///
/// Like a `DocumentBlock`, it has no markup and nothing in it is escaped.
struct HTMLPage: Sendable {
  /// A titled, collapsible part of the page.
  struct Section: Sendable {
    var title: RichText
    var content: SectionContent
    var isOpen = true
  }

  enum SectionContent: Sendable {
    case blocks([DocumentBlock])
    case cards([TaskCard], SemanticColor)
    /// The chart shares the time axis.
    case activity(Activity, TimelineChart?)
  }

  /// A box on the page that shows one task, or the tasks of one cluster.
  struct TaskCard: Sendable {
    var says: RichText
    /// The task's start time and evidence links.
    var footnote = RichText()
    var items: [CardItem] = []
    /// The number of items omitted from the card.
    var leftOut = 0
  }

  /// One instance or finding of a card, with its own command.
  struct CardItem: Sendable {
    var name: RichText
    var command: String?
  }

  /// The incidents and a histogram of the changes, on one time axis.
  struct Activity: Sendable {
    /// The number of equal time slots in the histogram.
    static let slots: Int64 = 60

    var time: ClosedRange<Int64>
    var ticks: [AxisTick]
    /// The labelled tracks, each with the spans of its incidents.
    var incidents: [(label: RichText, spans: [TimelineChart.Bar])]
    var changesTitle: RichText
    /// The non-empty slots, with their zero-based index, count and tooltip.
    var changes: [(slot: Int64, count: Int, says: RichText)]
    var harm: HarmChart?
  }

  /// The small line above the headline.
  var title: RichText
  var headline: RichText
  /// The key figures below the band.
  var figures: [(value: RichText, label: RichText)] = []
  /// The band's colour, or nil if it is neutral.
  var tone: SemanticColor?
  /// The blocks below the headline.
  var notes: [DocumentBlock]
  /// The placeholder text of the search field.
  var filter = WordingPicture.filter.message
  var sections: [Section]
}

extension HTMLPage {
  /// The page of a document whose first paragraph is its verdict.
  init(_ title: RichText, _ blocks: [DocumentBlock]) {
    let lead = blocks.prefix { $0.sectionTitle == nil }
    self.init(
      title: title, headline: lead.first?.phrases.first ?? RichText(),
      notes: Array(lead.dropFirst()), sections: Self.sections(blocks))
  }

  /// A section for each heading of level 2, with the blocks that follow it.
  static func sections(_ blocks: [DocumentBlock], areOpen: Bool = true) -> [Section] {
    blocks.indices.compactMap { place in
      blocks[place].sectionTitle.map { title in
        let own = blocks[(place + 1)...].prefix { $0.sectionTitle == nil }
        return Section(title: title, content: .blocks(Array(own)), isOpen: areOpen)
      }
    }
  }

  /// Every block of the page, in order; a card counts as a paragraph.
  var blocks: [DocumentBlock] {
    sections.reduce(into: notes) { all, section in
      switch section.content {
      case .blocks(let blocks): all += blocks
      case .cards(let cards, _): all += cards.map { .paragraph($0.says + $0.footnote) }
      case .activity: break
      }
    }
  }
}

extension DocumentBlock {
  fileprivate var sectionTitle: RichText? {
    if case .heading(let title, 2) = self { title } else { nil }
  }
}
