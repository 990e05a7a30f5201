package import Primitives

/// The output of `status`: the verdict, the table of instances, and notes on lagging and unknown cells.
package struct StatusDocument {
  package let wording: Wording
  /// The status as the table shows it; JSON has every row of the report.
  package let status: ClusterStatus
  package let verdict: StatusVerdict
  package var words: Localizer { wording.words }

  /// The maximum number of notes of one kind below the table; JSON has all of them.
  private static let maxNotes = 12

  package init(_ facts: Facts, _ verdict: StatusVerdict, _ options: RenderOptions) {
    wording = Wording(Diagnosis(facts), options)
    status = wording.allFacts.status?.tabulated(for: verdict.query) ?? ClusterStatus()
    self.verdict = verdict
  }

  package var text: String {
    var writer = TextWriter(wording.options)
    if !writer.wraps { writer.width = .max }
    let tone: SemanticColor = isClear ? .shown : verdict.outcome == .no ? .critical : .warning
    let head: [RichText] = [
      .toned((isClear ? "✓ " : "● ") + headline, tone), .toned(header, .faint),
    ]
    let parts = [
      (head + caveats).flatMap { writer.wrapped($0) }, memberLines(writer), tableLines(writer),
      notes.flatMap { writer.wrapped($0) },
    ]
    let texts = parts.map { $0.map { $0 + "\n" }.joined() } + [writer.text(commandBlocks)]
    return texts.filter { !$0.isEmpty }.joined(separator: "\n")
  }

  package var markdown: String {
    var blocks: [DocumentBlock] = [.heading(words(WordingStatusTable.title), level: 1)]
    blocks += ([headline, header] + caveats).map { .paragraph($0) }
    if let table = memberTable {
      blocks.append(
        wording.facts.areMembersWell ? .paragraph(MemberTable(wording).line) : .table(table))
    }
    blocks += warnings.map { .paragraph($0) } + repairs.map { .command($0) }
    if !status.instances.isEmpty { blocks.append(.table(table)) }
    if case let notes = notes, !notes.isEmpty { blocks.append(.list(notes)) }
    return MarkdownReport.render(blocks + commandBlocks)
  }

  // MARK: above the table

  /// Whether the answer is yes, with no doubt and no unknown state.
  package var isClear: Bool {
    verdict.outcome == .yes && verdict.doubts.isEmpty && status.unknownCount == 0
      && (verdict.expectation != nil
        || wording.facts.areMembersWell && wording.facts.malfunctions.isEmpty
          && wording.facts.risks.allSatisfy { $0.severity < .warning })
      && status.instances.allSatisfy { $0.names { $0 == .unknown }.isEmpty }
  }

  private var headline: RichText { .strong(wording.localized(verdict.headline)) }

  private var header: RichText {
    [words(WordingStatusTable.title), cluster, asOf].joined(separator: " · ")
  }

  /// The name, size and version of the cluster, as far as they are known.
  package var cluster: RichText {
    var parts: [RichText] = []
    if let cluster = wording.facts.cluster { parts.append(words(cluster)) }
    if let name = wording.facts.context { parts.append(words(WordingPod.context(name: name))) }
    if !status.nodes.isEmpty {
      let versions = Set(wording.facts.nodes.compactMap { $0.version?.value }).sorted()
      let nodes = words(WordingAnswer.nodes(count: status.nodes.count))
      parts.append([nodes, wording.list(versions)].joined(separator: " "))
    }
    return parts.joined(separator: " · ")
  }

  package var asOf: RichText {
    guard let at = status.at, wording.clock.isKnown(at) else { return RichText() }
    let time = RichText(own: String(wording.clock.dateAndTime(at).dropLast(".000".count)))
    let zone: RichText = wording.clock.zone.map { " (\($0))" } ?? RichText()
    return words(WordingStatusTable.asOf(time: time + zone))
  }

  /// Sentences about what the verdict lacks, and about calls that may still arrive.
  package var caveats: [RichText] {
    var caveats = verdict.doubts.map(wording.localized)
    caveats += wording.facts.inputProblems.prefix(Self.maxNotes).map {
      wording.asSentence(words.code($0.source) + words.colon + wording.localized($0.message))
    }
    if let until = verdict.callsUntil, wording.clock.isKnown(until) {
      let isOver = until <= status.at ?? .min
      let roundedUp = wording.clock.second(until + 999)
      let message: WordingStatusTable =
        isOver
        ? .callsEnded(time: roundedUp)
        : verdict.isPolled ? .pollsUntil(time: roundedUp) : .callsUntil(time: roundedUp)
      caveats.append(words(message))
    }
    if verdict.heldSince != nil, !hasConsumers {
      caveats.append(words(WordingStatusTable.noConsumers))
    }
    return caveats + (verdict.outcome == .yes ? ScopeNotes(wording).skippedErrors() : [])
  }

  // MARK: members

  /// A deploy check that passes is about one instance, so it shows the members only if something is wrong with them.
  private var memberTable: Table? {
    verdict.expectation != nil && wording.facts.areMembersWell ? nil : MemberTable(wording).table
  }

  private var ongoingProblems: [Facts.NodeProblem] {
    wording.facts.nodeProblems.filter { !$0.isOver && $0.kind != .logHole }
  }

  /// The node problems and malfunctions that continue and the risks, each with what to do.
  package var warnings: [RichText] {
    let problems = ongoingProblems.map { warning(title: $0.title, advice: $0.advice) }
    // In logs, the advice for a node that is down has its malfunction already.
    let malfunctions = wording.facts.malfunctions.filter { one in
      one.restsOnAnswers
        || !ongoingProblems.contains { $0.findings.contains(one.id) }
    }
    return limited(
      problems
        + (malfunctions + wording.facts.risks).map { warning(title: $0.title, advice: $0.advice) }
    )
  }

  /// The title and the first advice of a risk or a node problem.
  private func warning(title: Message, advice: [Message]) -> RichText {
    ([title] + advice.prefix(1)).map { wording.asSentence(wording.localized($0)) }
      .joined(separator: words.gap)
  }

  private var repairs: [String] { ongoingProblems.compactMap(\.command).map(words.text) }

  private func memberLines(_ writer: TextWriter) -> [String] {
    let table = memberTable.map { table in
      wording.facts.areMembersWell
        ? writer.wrapped(MemberTable(wording).line)
        : TextColumns.table(([table.head] + table.rows).map { $0.map { writer.line($0) } })
    }
    return (table ?? []) + warnings.flatMap { writer.wrapped($0) }
      + repairs.map { "  " + writer.line("\($0)") }
  }

  // MARK: the table

  private var hasConsumers: Bool { status.instances.contains { !$0.consumers.isEmpty } }
  private var hasChanges: Bool { status.instances.contains { $0.lastChange != nil } }

  /// The service, the instance, each node and, if any row has them, the consumers and the last change.
  package func columns(for rows: [ClusterStatus.Row]) -> [(
    title: RichText, cell: (ClusterStatus.Row) -> RichText
  )] {
    var columns: [(title: RichText, cell: (ClusterStatus.Row) -> RichText)] = [
      (words(WordingStatusTable.service), service), (words(WordingStatusTable.instance), instance),
    ]
    for node in status.nodes { columns.append((words(node), { state(of: $0, on: node) })) }
    if rows.contains(where: { !$0.consumers.isEmpty }) {
      columns.append((words(WordingStatusTable.consumers), consumers))
    }
    if rows.contains(where: { $0.lastChange != nil }) {
      columns.append((words(WordingStatusTable.lastChange), lastChange))
    }
    return columns
  }

  private var table: Table {
    let columns = columns(for: status.instances)
    return Table(
      head: columns.map(\.title), rows: status.instances.map { row in columns.map { $0.cell(row) } }
    )
  }

  /// The table as text; on a narrow terminal the last change moves below its row.
  private func tableLines(_ writer: TextWriter) -> [String] {
    guard !status.instances.isEmpty else { return [] }
    let table = table
    let cells = ([table.head] + table.rows).map { $0.map { writer.line($0) } }
    let wide = TextColumns.table(cells)
    if !writer.wraps || !hasChanges || wide.allSatisfy({ TextColumns.width($0) <= writer.width }) {
      return wide
    }
    let narrow = TextColumns.table(cells.map { $0.dropLast() })
    return zip(narrow, [nil] + table.rows.map(\.last)).flatMap { line, change -> [String] in
      guard let change, !change.isEmpty else { return [line] }
      return [line] + writer.wrapped(.toned(change, .faint), prefix: "  ")
    }
  }

  private func service(_ row: ClusterStatus.Row) -> RichText {
    wording.subject(row.subject.serviceOnly)
  }

  private func instance(_ row: ClusterStatus.Row) -> RichText {
    let address = words.code(row.subject.address ?? "?")
    return row.weight == 0 ? address + words.gap + words(WordingStatusTable.noWeight) : address
  }

  package func state(of row: ClusterStatus.Row, on node: InputText) -> RichText {
    let cell = row.nodes[node] ?? .unknown
    // Untrusted text, so that Markdown escapes the asterisk.
    let mark = cell.isInferred ? "*" : ""
    let name = words.text(cell.state)
    guard cell.state.isListed == true, row.hasDisagreement else {
      return .toned("\(name)\(mark)", cell.state == .unknown ? .warning : nil)
    }
    return .toned("\(name.uppercased())\(mark)", .critical)
  }

  private func consumers(_ row: ClusterStatus.Row) -> RichText {
    guard !row.consumers.isEmpty else { return "–" }
    let listing = row.consumers.values.count { $0.state.isListed == true }
    let unknown = row.consumers.values.count { $0.state == .unknown }
    let text = words(WordingStatusTable.listedBy(all: row.consumers.count, count: listing))
    guard unknown > 0 else { return text }
    return text + words.comma + words(WordingStatusTable.unknownCount(count: unknown))
  }

  private func lastChange(_ row: ClusterStatus.Row) -> RichText {
    guard let change = row.lastChange else { return RichText() }
    var origin: [RichText] = []
    if let sender = change.sender {
      origin.append(words(WordingStatusTable.by(who: sender)))
    }
    if let node = change.node {
      let place: WordingStatusTable =
        change.via == .console ? .inConsole(node: node) : .onNode(node: node)
      origin.append(words(place))
    }
    let what: RichText = "\(wording.clock.second(change.at)) \(words(change.kind))"
    return [what, origin.joined(separator: " ")].joined(separator: words.comma)
  }

  // MARK: below the table

  /// The reasons for the states; among several instances, each follows those that it applies to.
  private var reasons: [RichText] {
    let all = status.instances.flatMap { row in
      row.cells.compactMap(\.cell.reason?.message).map { (reason: $0, subject: row.subject.short) }
    }
    let named = all.grouped(by: \.reason).map {
      (text: wording.localized($0[0].reason), subjects: $0.map(\.subject).distinct)
    }
    return named.map { text, subjects in
      guard subjects.count < status.instances.count else { return text }
      return wording.abbreviatedList(subjects.map(wording.subject), 2, separator: words.listComma)
        + words.colon + text
    }
  }

  private var notes: [RichText] {
    let cells = status.instances.flatMap(\.cells).map(\.cell)

    var notes = limited(reasons) + limited(status.instances.compactMap(disagreeingConsumers))
    notes += limited(
      status.instances.filter { $0.comparison == .changing }.map {
        words(WordingRegistry.changing(what: wording.subject($0.subject.short)))
      })
    if cells.contains(where: \.isInferred) {
      notes.append("\("*") " + words(WordingStatusTable.inferred))
    }
    if status.instances.contains(where: { $0.nodes.values.contains { $0.state == .hidden } }) {
      notes.append(words(WordingStatusTable.hidden))
    }
    let changes = status.instances.compactMap(\.lastChange)
    if changes.contains(where: { $0.kind == .offline && $0.sender != nil }) {
      notes.append(words(WordingStatusTable.noAccount))
    }
    if wording.facts.input == .answers, verdict.expectation == nil,
      status.instances.contains(where: \.hasDisagreement)
    {
      return notes + countNotes + [words(WordingRegistry.addLogs)]
    }
    let isRaftUnproved = verdict.expectation == nil && wording.facts.leavesRaftUnproved
    return notes + countNotes + suggestion
      + (isRaftUnproved ? [words(WordingRegistry.raftUnproved)] : [])
  }

  /// The advice to ask the nodes, if the logs leave a state or an address unknown.
  private var suggestion: [RichText] {
    let isOpen =
      status.unknownCount > 0 || !commands.isEmpty
      || verdict.outcome == .unknown && status.instances.isEmpty
    guard isOpen, wording.facts.registry == nil, wording.facts.shutdown == nil,
      wording.facts.input.hasRecords
    else { return [] }
    let addresses = wording.facts.nodes.flatMap(\.addresses)
    let source = wording.facts.api.source(addresses: addresses)
    return [words(WordingRegistry.suggestion(source: words.code(source)))]
  }

  /// Sentences that count the instances without a row.
  package var countNotes: [RichText] {
    var notes: [RichText] = []
    if status.otherCount > 0 {
      let message: WordingStatusTable =
        status.instances.isEmpty
        ? .allOnline(count: status.otherCount) : .othersOnline(count: status.otherCount)
      notes.append(words(message))
    }
    if status.lackingCount > 0 {
      notes.append(words(WordingMembers.lacking(count: status.lackingCount)))
    }
    if status.unknownCount > 0 {
      let message: WordingStatusTable =
        status.instances.isEmpty && notes.isEmpty
        ? .allUnknown(count: status.unknownCount) : .othersUnknown(count: status.unknownCount)
      notes.append(words(message))
    }
    return notes
  }

  private func limited(_ notes: [RichText]) -> [RichText] {
    let rest = notes.count - Self.maxNotes
    guard rest > 0 else { return notes }
    return notes.prefix(Self.maxNotes) + [words(WordingStatusTable.moreNotes(count: rest))]
  }

  /// Names the consumers that list a disputed instance or, if every node lists it, those that do not.
  private func disagreeingConsumers(_ row: ClusterStatus.Row) -> RichText? {
    guard row.hasDisagreement else { return nil }
    let isWithdrawn = row.nodes.isEmpty || row.nodes.values.contains { $0.state.isListed == false }
    let all = byShownName(row.consumers.filter { $0.value.state.isListed == isWithdrawn })
      .map { name, cell -> RichText in cell.node.map { "\(name) (\(words($0)))" } ?? "\(name)" }
    guard !all.isEmpty else { return nil }
    let what = wording.subject(row.subject.short)
    let names = wording.abbreviatedList(all, Self.maxNotes, separator: words.listComma)
    return words(
      isWithdrawn
        ? WordingStatusTable.keptBy(names: names, what: what) : .missedBy(names: names, what: what))
  }

  /// The cells under their redacted names, sorted by those.
  package func byShownName(_ cells: [InputText: ClusterStatus.Cell]) -> [(
    String, ClusterStatus.Cell
  )] {
    cells.map { (words.text($0.key), $0.value) }.sorted { $0.0 < $1.0 }
  }

  /// The requests whose answers would settle the unknown cells.
  package func commands(for rows: [ClusterStatus.Row]) -> [InputText] {
    wording.facts.registry != nil
      ? [] : rows.flatMap(wording.facts.listRequests).map(\.command).distinct
  }

  private var commands: [InputText] { commands(for: status.instances) }

  private var commandBlocks: [DocumentBlock] {
    let commands = commands.prefix(Self.maxNotes).map(words.text).joined(separator: "\n")
    return commands.isEmpty
      ? [] : [.paragraph(words(WordingStatusTable.askNodes)), .command(commands)]
  }
}
