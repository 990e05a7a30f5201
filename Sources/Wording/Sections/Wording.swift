import Primitives

/// A report with the indexes and formatting helpers that all its outputs share.
struct Wording {
  /// The report including the problems acknowledged in `--known`.
  let allFacts: Facts
  /// The report without the problems acknowledged in `--known`.
  let facts: Facts
  let assessment: Facts
  let tasks: [Diagnosis.Task]
  /// The incidents as users see them, the main one first.
  let incidents: [Incident]
  let numbers: IncidentNumbers
  let standingRisks: StandingRisks
  let index: ReportIndex
  private(set) var words: Localizer
  let clock: NodeTimeFormatter
  private(set) var options: RenderOptions
  private(set) var statementCache = StatementCache()
  private let consequenceIndices: [String: Int]

  /// The maximum number of names or consequences listed before the rest is only counted.
  static let maxNames = 3

  init(_ whole: Facts, _ options: RenderOptions) {
    allFacts = whole
    var facts = whole.withoutKnown
    if whole.known.contains(where: { !$0.matches.isEmpty }) {
      facts.unfilteredNumbers = whole.incidentNumbers
    }
    self.facts = facts
    assessment = facts.assessment
    tasks = assessment.tasks
    let grouping = IncidentGrouping(assessment, tasks: tasks)
    (incidents, standingRisks) = (grouping.incidents, grouping.standingRisks)
    numbers = grouping.numbers
    index = ReportIndex(facts, rated: facts.independentFindings)
    words = Localizer(
      Redactor(options), shortNames: whole.registry?.shortNames ?? [:],
      isStandalone: whole.isStandalone)
    clock = NodeTimeFormatter(allFacts)
    self.options = options
    consequenceIndices = assessment.consequenceIndices
  }

  func translated(to language: Language) -> Self {
    var options = options
    options.language = language
    return with(options)
  }

  /// The same report for another output.
  func with(_ options: RenderOptions) -> Self {
    var copy = self
    (copy.options, copy.statementCache) = (options, StatementCache())
    copy.words = Localizer(
      Redactor(options), shortNames: words.shortNames, isStandalone: words.isStandalone)
    return copy
  }

  /// A note naming the reference clock, if any node's times were corrected.
  func clockNote() -> RichText {
    guard facts.nodes.contains(where: \.isCorrected),
      let node = facts.nodes.compactMap(\.clock?.reference).first(where: { !$0.isEmpty })
    else { return RichText() }
    return " · " + words(WordingNote.timesNote(node: node))
  }

  /// Notes on the logs that are missing for a check, and on input that could not be read.
  func limits() -> [RichText] {
    // A node without subscribers has a push log without pushes; no input is missing there.
    let withPushLog = Set(
      facts.nodes.filter { $0.logs.contains { $0.log == LogKind.namingPush.name } }.map(\.id))
    let nodes = facts.notEvaluable.filter {
      $0.rule != Rule.syncMissing.rawValue || !withPushLog.contains($0.node ?? "")
    }.compactMap(\.node)
    let unread = facts.inputProblems.count
    return (nodes.isEmpty ? [] : [words(WordingNote.limits(nodes: enumeration(nodes)))])
      + (unread == 0 ? [] : [words(WordingNote.troublesNote(count: unread))])
  }

  /// The findings caused by a node problem, worst first.
  func consequences(of one: Facts.NodeProblem) -> [Facts.Finding] {
    one.findings.compactMap { consequenceIndices[$0] }.map { facts.findings[$0] }.worstFirst
  }

  /// The first finding of each kind, with the number of findings of that kind.
  func kinds(of findings: [Facts.Finding]) -> [(first: Facts.Finding, count: Int)] {
    let kinds = findings.borrowed.map { $0.kind }
    return kinds.indices.grouped { kinds[$0] }.map { (findings[$0[0]], $0.count) }
  }

  /// A suffix for similar findings: " (also orders, node2)" if a name tells them from the first, else their count.
  func similarSuffix(_ first: Facts.Finding, in findings: [Facts.Finding]) -> RichText {
    func roles(_ one: Facts.Finding) -> [InputText] {
      ([one.nodes.operated].compactMap(\.self) + one.nodes.affected).distinct
    }
    let others = findings.borrowed.filter { $0.isSameKind(as: first) && $0.id != first.id }
    let names = others.compactMap { other -> RichText? in
      if let peer = other.subscriber, peer != first.subscriber { return words(peer) }
      let values = other.titleFields.filter { first.titleFields[$0] != $1 }.map {
        words.text($0.value)
      }
      // A number or a whole message is not a name.
      if values.count == 1, !values[0].isEmpty, Double(values[0]) == nil, !values[0].contains(" ") {
        return "\(values[0])"
      }
      if other.subject.short != first.subject.short { return name(other.subject.short) }
      let nodes = roles(other).filter { !roles(first).contains($0) }
      return nodes.isEmpty ? nil : list(nodes)
    }.grouped(by: \.plainText).map { $0[0] }
    guard !names.isEmpty, others.allSatisfy({ $0.failedRequest == first.failedRequest }) else {
      return similarSuffix(others.count)
    }
    let shown = abbreviatedList(
      names, first.subject.ip == nil ? Self.maxNames : 2, separator: words.listComma)
    return words.gap + words(WordingNote.alsoOf(names: shown))
  }

  /// A suffix such as " (and 2 similar)"; empty if the count is 0.
  func similarSuffix(_ count: Int) -> RichText {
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

  /// A note that `count` elements were omitted; empty if none were.
  ///
  /// With a subject, the note includes the `trace` command for it.
  func leftOut(_ count: Int, like subject: Facts.Subject? = nil) -> [DocumentBlock] {
    guard count > 0 else { return [] }
    var text = words(WordingNote.capped(count: count))
    if let name = subject.flatMap({ $0.address ?? $0.service ?? $0.client }) {
      let trace = [facts.tool.name, "trace", words.text(name)].map { Escaping.shell($0) }
      let command = RichText.code(trace.joined(separator: " "))
      text += words.gap + words(WordingNote.seeRest(command: command))
    }
    return [.paragraph(text)]
  }

  /// Joins the first `limit` items and appends the number of remaining ones.
  func abbreviatedList(_ phrases: [RichText], _ limit: Int, separator: RichText) -> RichText {
    let shown = phrases.prefix(limit).joined(separator: separator)
    let rest = phrases.count - limit
    return rest > 0 ? "\(shown) \(words(WordingNote.moreEvidence(count: rest)))" : shown
  }

  /// Joins the first `limit` names and appends the number of remaining ones.
  func abbreviatedList(_ names: [InputText], _ limit: Int) -> RichText {
    abbreviatedList(names.map { words($0) }, limit, separator: words.listComma)
  }
}
