package import Primitives

/// A diagnosis in one language, with the indexes and formatting helpers that all its outputs share.
///
/// It is a class so that the many builders that hold it do not each copy the facts.
package final class Wording {
  /// The facts including the problems acknowledged in `--known`.
  package let allFacts: Facts
  /// The diagnosis without those problems, and its facts.
  let diagnosis: Diagnosis
  package let facts: Facts
  let index: ReportIndex
  package let words: Localizer
  package let clock: NodeTimeFormatter
  package let options: RenderOptions
  /// The summaries of the incidents by `Incident.rank`, which several parts of a report need.
  var summaries: [Int: IncidentSummary] = [:]
  private(set) lazy var standaloneFindings = facts.standaloneFindings
  private(set) lazy var verdict = diagnosis.verdict(on: .history)
  package private(set) lazy var decision = StopDecision(diagnosis)
  private(set) lazy var syncDelays = SyncDelays(diagnosis)
  private(set) lazy var heartbeatsAfterOffline = HeartbeatsAfterOffline(diagnosis)

  package var tasks: [Diagnosis.Task] { diagnosis.tasks }
  package var incidents: [Incident] { diagnosis.incidents }
  var numbers: IncidentNumbers { diagnosis.numbers }
  var standingRisks: StandingRisks { diagnosis.standingRisks }

  /// The maximum number of names or consequences listed before the rest is only counted.
  package static let maxNames = 3

  package convenience init(_ whole: Diagnosis, _ options: RenderOptions) {
    let diagnosis = whole.withoutKnown
    self.init(diagnosis, of: whole.facts, ReportIndex(diagnosis.facts), options)
  }

  private init(
    _ diagnosis: Diagnosis, of allFacts: Facts, _ index: ReportIndex, _ options: RenderOptions
  ) {
    self.allFacts = allFacts
    self.diagnosis = diagnosis
    self.index = index
    self.options = options
    facts = diagnosis.facts
    clock = NodeTimeFormatter(allFacts)
    words = Localizer(
      Redactor(options), shortNames: allFacts.namesInSentences,
      variants: allFacts.templateVariants)
  }

  package func translated(to language: Language) -> Wording {
    var options = options
    options.language = language
    return Wording(diagnosis, of: allFacts, index, options)
  }

  /// The end of the logs, or the last moment before the cluster was shut down.
  package var lastMoment: Int64? { facts.lastMoment }

  /// The service, instance or node that the report is narrowed to.
  var narrowedTo: InputText? { facts.filters.first { $0.option == "--about" }?.value }

  /// The certain wrong listings of an instance, in time order.
  package func rows(of subject: Facts.Subject) -> [Facts.WrongListing] {
    index.wrongListingsByIP[subject.ip, default: []].map { facts.wrongListings[$0] }
      .filter { $0.subject.isSame(as: subject) }
  }

  /// The nodes that certainly listed the instance while this offline or removal was in force.
  func wrongListings(after operation: Facts.Operation) -> [ListedTime] {
    index.wrongListingsByOperation[operation.id, default: []].map { facts.wrongListings[$0] }.byNode
  }

  /// The findings caused by a node problem, worst first.
  func consequences(of problem: Facts.NodeProblem) -> [Facts.Finding] {
    problem.findings.compactMap { index.consequences[$0] }.map { facts.findings[$0] }.worstFirst
  }

  /// The first finding of each kind, with the number of findings of that kind.
  package func kinds(of findings: [Facts.Finding]) -> [(first: Facts.Finding, count: Int)] {
    let kinds = findings.borrowed.map { $0.kind }
    return kinds.indices.grouped { kinds[$0] }.map { (findings[$0[0]], $0.count) }
  }

  /// A suffix such as " (and 2 similar)"; empty if the count is 0.
  package func similarSuffix(_ count: Int) -> RichText {
    count > 0 ? "\(words.gap)\(words(WordingNote.alike(count: count)))" : RichText()
  }

  /// The blocks preceded by a heading; empty if there are no blocks.
  func section(_ heading: WordingHeading, level: Int = 2, _ blocks: [DocumentBlock])
    -> [DocumentBlock]
  {
    blocks.isEmpty ? [] : [.heading(words(heading), level: level)] + blocks
  }

  /// A table with these column headings; empty if there are no rows.
  func table(_ headings: [WordingHeading], _ rows: [[RichText]]) -> [DocumentBlock] {
    rows.isEmpty ? [] : [.table(Table(head: headings.map { words($0) }, rows: rows))]
  }

  /// A table with a row for each of the first `limit` items, and a note that counts the others.
  func table<Item>(
    _ headings: [WordingHeading], of items: [Item], limit: Int = .max, row: (Item) -> [RichText]
  ) -> [DocumentBlock] {
    table(headings, items.prefix(limit).map(row)) + leftOut(items.count - limit)
  }

  /// A list block; empty if there are no items.
  func bulleted(_ items: [RichText]) -> [DocumentBlock] { items.isEmpty ? [] : [.list(items)] }

  /// A note that `count` elements were omitted; empty if none were.
  ///
  /// With a subject, the note includes the `trace` command for it.
  package func leftOut(_ count: Int, like subject: Facts.Subject? = nil) -> [DocumentBlock] {
    guard count > 0 else { return [] }
    var text = words(WordingPage.capped(count: count))
    if let name = subject.flatMap({ $0.address ?? $0.service ?? $0.client }) {
      let trace = [facts.tool.name, "trace", words.text(name)].map { Escaping.shell($0) }
      let command = RichText.code(trace.joined(separator: " "))
      text += words.gap + words(WordingNote.seeRest(command: command))
    }
    return [.paragraph(text)]
  }

  /// A line for each of the first `limit` items, and one that counts the others.
  func lines<Item, Note: MessageArgument>(
    for items: [Item], limit: Int = maxNames, more: (Int) -> Note, line: (Item) -> RichText
  ) -> [RichText] {
    let shown = items.prefix(limit).map(line)
    return items.count > limit ? shown + [words(more(items.count - limit))] : shown
  }

  /// Joins the first `limit` items and appends the number of remaining ones.
  func abbreviatedList(_ phrases: [RichText], _ limit: Int, separator: RichText) -> RichText {
    counting(phrases.count, after: Array(phrases.prefix(limit)), separator: separator)
  }

  /// Names the first few items, with commas, and appends the number of remaining ones.
  func firstFew<Item>(_ items: [Item], limit: Int = maxNames, name: (Item) -> RichText) -> RichText
  {
    counting(items.count, after: items.prefix(limit).map(name), separator: words.listComma)
  }

  /// The same for a sentence, with words for the remaining ones.
  func firstFew(
    _ subjects: [Facts.Subject], limit: Int = maxNames,
    more: (_ all: Int, _ names: RichText, _ rest: Int) -> WordingNote = WordingNote.andMore
  ) -> RichText {
    let names = subjects.prefix(limit).map { subject($0.short) }.joined(separator: words.listComma)
    guard subjects.count > limit else { return names }
    return words(more(subjects.count, names, subjects.count - limit))
  }

  private func counting(_ count: Int, after shown: [RichText], separator: RichText) -> RichText {
    let names = shown.joined(separator: separator)
    guard count > shown.count else { return names }
    return words(WordingNote.andRest(all: count, names: names, rest: count - shown.count))
  }

  /// Joins the first `limit` names and appends the number of remaining ones.
  package func abbreviatedList(_ names: [InputText], _ limit: Int) -> RichText {
    abbreviatedList(names.map { words($0) }, limit, separator: words.listComma)
  }
}
