package import Primitives

/// The output of `status`: the verdict, the table of instances, and notes on lagging and unknown cells.
package struct StatusDocument: WordingClient {
  package typealias Cell = ClusterStatus.Cell
  package typealias Column = (title: RichText, cell: (ClusterStatus.Row) -> RichText)

  package let wording: Wording
  /// The status as the table shows it; JSON has every row.
  package let status: ClusterStatus
  package let verdict: StatusVerdict
  private let present: Diagnosis.Verdict
  private var isDeployCheck: Bool { verdict.expectation != nil }

  /// The maximum number of notes of one kind below the table; JSON has all of them.
  private static let maxNotes = 12

  package init(_ facts: Facts, _ verdict: StatusVerdict, _ options: RenderOptions) {
    wording = Wording(Diagnosis(facts), options)
    status = wording.allFacts.status?.tabulated(for: verdict.query) ?? ClusterStatus()
    self.verdict = verdict
    present = wording.diagnosis.verdict(on: .present)
  }

  package var text: String {
    var writer = TextWriter(wording.options)
    if !writer.wraps { writer.width = .max }
    let parts = [
      ([markedHeadline, .toned(header, .faint)] + caveats + gapNotes).flatMap {
        writer.wrapped($0)
      },
      memberLines(writer), tableLines(writer),
      notes.flatMap { writer.wrapped($0) },
    ]
    let texts = parts.map { $0.map { $0 + "\n" }.joined() } + [writer.text(commandBlocks)]
    return texts.filter { !$0.isEmpty }.joined(separator: "\n")
  }

  package var markdown: String {
    var blocks: [DocumentBlock] = [.heading(words(WordingStatusTable.title), level: 1)]
    blocks += ([headline, header] + caveats + gapNotes).map { .paragraph($0) }
    if let table = memberTable {
      blocks.append(facts.areMembersWell ? .paragraph(MemberTable(wording).line) : .table(table))
    }
    blocks += warnings.map { .paragraph($0) } + repairs.map { .command($0) }
    if !status.instances.isEmpty { blocks.append(.table(table)) }
    if case let notes = notes, !notes.isEmpty { blocks.append(.list(notes)) }
    return MarkdownReport.render(blocks + commandBlocks)
  }

  // MARK: above the table

  /// Whether the answer is yes, with no doubt and no unknown state; the live screen reports its own gaps.
  package var isClear: Bool {
    guard verdict.outcome == .yes, verdict.doubts.isEmpty, status.unknownCount == 0,
      status.instances.allSatisfy({ row in row.names { $0 == .unknown }.isEmpty })
    else { return false }
    if isDeployCheck { return true }
    return facts.areMembersWell && facts.malfunctions.isEmpty && !present.hasTrouble
      && !present.lacksOlderLogs
  }

  private var headline: RichText { .strong(wording.localized(verdict.headline)) }

  private var markedHeadline: RichText {
    .verdict(
      wording.localized(verdict.headline), isAllClear: isClear && present.isFullyRead,
      tone: verdict.outcome == .no ? .critical : .warning)
  }

  /// The verdict already names the members without logs, of which saved lists can stand in for some.
  package var gapNotes: [RichText] {
    VerdictNotes(wording).sentences(on: present.gaps.filter { !$0.isOfMembers })
  }

  private var header: RichText {
    [words(WordingStatusTable.title), cluster, readPeriod ?? asOf].joined(separator: " · ")
  }

  /// Nil unless older logs were left unread.
  private var readPeriod: RichText? {
    guard present.lacksOlderLogs, let from = facts.readSpan.from, let at = status.at else {
      return nil
    }
    return clock.appendingZone(to: clock.minutes(from, at))
  }

  /// The name, size and version of the cluster, as far as they are known.
  package var cluster: RichText {
    var parts: [RichText] = []
    if let cluster = facts.cluster { parts.append(words(cluster)) }
    if let name = facts.context { parts.append(words(WordingPod.context(name: name))) }
    if !status.nodes.isEmpty {
      let versions = Set(facts.nodes.compactMap { $0.version?.value }).sorted()
      let nodes = words(WordingAnswer.nodes(count: status.nodes.count))
      parts.append([nodes, wording.list(versions)].joined(separator: " "))
    }
    return parts.joined(separator: " · ")
  }

  package var asOf: RichText {
    guard let at = status.at, clock.isKnown(at) else { return RichText() }
    let time = RichText(own: String(clock.dateAndTime(at).dropLast(".000".count)))
    return words(WordingStatusTable.asOf(time: clock.appendingZone(to: time)))
  }

  /// Sentences about what the verdict lacks, and about calls that may still arrive.
  package var caveats: [RichText] {
    var caveats = verdict.doubts.map(wording.localized)
    caveats += facts.inputProblems.prefix(Self.maxNotes).map {
      wording.asSentence(words.code($0.source) + words.colon + wording.localized($0.message))
    }
    if present.lacksOlderLogs, !isDeployCheck || verdict.outcome != .yes {
      caveats += ScopeNotes(wording).olderLogs()
    }
    if let until = verdict.callsUntil, clock.isKnown(until) {
      caveats.append(words(noteOnCalls(until: until)))
    }
    if verdict.heldSince != nil, status.instances.allSatisfy(\.consumers.isEmpty) {
      caveats.append(words(WordingStatusTable.noConsumers))
    }
    if verdict.outcome == .yes { caveats += ScopeNotes(wording).skippedErrors() }
    return caveats
  }

  private func noteOnCalls(until: Int64) -> WordingStatusTable {
    let roundedUp = clock.roundedUp(until)
    if let now = status.at, until <= now { return .callsEnded(time: roundedUp) }
    return verdict.isPolled ? .pollsUntil(time: roundedUp) : .callsUntil(time: roundedUp)
  }

  // MARK: members

  /// A deploy check that passes is about one instance, so it shows the members only if something is wrong with them.
  private var memberTable: Table? {
    isDeployCheck && facts.areMembersWell ? nil : MemberTable(wording).table
  }

  private var ongoingProblems: [Facts.NodeProblem] {
    facts.nodeProblems.filter { !$0.isOver && $0.kind != .logHole }
  }

  /// The node problems and malfunctions that continue and the risks, each with what to do.
  package var warnings: [RichText] {
    let problems = ongoingProblems
    // In logs, the advice for a node that is down has its malfunction already.
    let advised = Set(problems.flatMap(\.findings))
    let malfunctions = facts.malfunctions.filter { $0.restsOnAnswers || !advised.contains($0.id) }
    return limited(
      problems.map { warning(title: $0.title, advice: $0.advice) } + emptyServiceNotes
        + (malfunctions + facts.risks).map { warning(title: $0.title, advice: $0.advice) })
  }

  /// Sentences that name the services that a fault has emptied.
  private var emptyServiceNotes: [RichText] {
    guard verdict.hasDrops else { return [] }
    return wording.incidents.flatMap(DropWording(wording: wording).statements)
      .filter { $0.harmKind == .empty }.map { wording.paragraph([$0]) }
  }

  /// The title and the first advice of a risk or a node problem.
  private func warning(title: Message, advice: [Message]) -> RichText {
    ([title] + advice.prefix(1)).map(wording.localizedSentence).joined(separator: words.gap)
  }

  private var repairs: [String] { ongoingProblems.compactMap(\.command).map(words.text) }

  private func memberLines(_ writer: TextWriter) -> [String] {
    let members = memberTable.map { table in
      facts.areMembersWell
        ? writer.wrapped(MemberTable(wording).line) : TextColumns.table(cells(of: table, writer))
    }
    return (members ?? []) + warnings.flatMap { writer.wrapped($0) }
      + repairs.map { "  " + writer.line("\($0)") }
  }

  private func cells(of table: Table, _ writer: TextWriter) -> [[String]] {
    ([table.head] + table.rows).map { row in row.map { writer.line($0) } }
  }

  // MARK: the table

  /// The service, the instance, each node and, if any row has them, the consumers and the last change.
  package func columns(for rows: [ClusterStatus.Row]) -> [Column] {
    var columns: [Column] = [
      (words(WordingStatusTable.service), { wording.subject($0.subject.serviceOnly) }),
      (words(WordingStatusTable.instance), instance),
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
    let rows = status.instances.map { row in columns.map { $0.cell(row) } }
    return Table(head: columns.map(\.title), rows: rows)
  }

  /// The table as text; on a narrow terminal the last change moves below its row.
  private func tableLines(_ writer: TextWriter) -> [String] {
    guard !status.instances.isEmpty else { return [] }
    let table = table
    let cells = cells(of: table, writer)
    let wide = TextColumns.table(cells)
    guard writer.wraps, wide.contains(where: { TextColumns.width($0) > writer.width }),
      status.instances.contains(where: { $0.lastChange != nil })
    else { return wide }
    let narrow = TextColumns.table(cells.map { $0.dropLast() })
    return zip(narrow, [nil] + table.rows.map(\.last)).flatMap { line, change -> [String] in
      guard let change, !change.isEmpty else { return [line] }
      return [line] + writer.wrapped(.toned(change, .faint), prefix: "  ")
    }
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
    let isDisputed = cell.state.isListed == true && row.hasDisagreement
    if isDisputed { return .toned("\(name.uppercased())\(mark)", .critical) }
    return .toned("\(name)\(mark)", cell.state == .unknown ? .warning : nil)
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
    var origin: [WordingStatusTable] = []
    if let sender = change.sender { origin.append(.by(who: sender)) }
    if let node = change.node {
      origin.append(change.via == .console ? .inConsole(node: node) : .onNode(node: node))
    }
    let what: RichText = "\(clock.second(change.at)) \(words(change.kind))"
    return [what, origin.map { words($0) }.joined(separator: " ")].joined(separator: words.comma)
  }

  // MARK: below the table

  /// The reasons for the states; among several instances, each follows those that it applies to.
  private var reasons: [RichText] {
    let all = status.instances.flatMap { row in
      row.cells.compactMap(\.cell.reason?.message).map { (reason: $0, subject: row.subject.short) }
    }
    return all.grouped(by: \.reason).map { alike in
      let text = wording.localized(alike[0].reason)
      let subjects = alike.map(\.subject).distinct
      guard subjects.count < status.instances.count else { return text }
      return wording.abbreviatedList(subjects.map(wording.subject), 2, separator: words.listComma)
        + words.colon + text
    }
  }

  private var notes: [RichText] {
    var notes = limited(reasons) + limited(status.instances.compactMap(disagreeingConsumers))
    let changing = status.instances.filter { $0.comparison == .changing }.map(\.subject.short)
    notes += limited(changing.map { words(WordingRegistry.changing(what: wording.subject($0))) })
    if status.instances.flatMap(\.cells).contains(where: \.cell.isInferred) {
      notes.append("\("*") " + words(WordingStatusTable.inferred))
    }
    if status.instances.contains(where: { $0.nodes.values.contains { $0.state == .hidden } }) {
      notes.append(words(WordingStatusTable.hidden))
    }
    let changes = status.instances.compactMap(\.lastChange)
    if changes.contains(where: { $0.kind == .offline && $0.sender != nil }) {
      notes.append(words(WordingStatusTable.noAccount))
    }
    notes += countNotes
    let hasDisagreement = status.instances.contains(where: \.hasDisagreement)
    if facts.input == .answers, !isDeployCheck, hasDisagreement {
      return notes + [words(WordingRegistry.addLogs)]
    }
    if facts.registry == nil, facts.shutdown == nil, facts.input.hasRecords, needsAnswers {
      let source = facts.api.source(addresses: facts.nodes.flatMap(\.addresses))
      notes.append(words(WordingRegistry.suggestion(source: words.code(source))))
    }
    if !isDeployCheck, facts.leavesRaftUnproved {
      notes.append(words(WordingRegistry.raftUnproved))
    }
    return notes
  }

  /// True if the logs leave a state or an address unknown, so that the user should ask the nodes.
  private var needsAnswers: Bool {
    if verdict.outcome == .unknown, status.instances.isEmpty { return true }
    return status.unknownCount > 0 || !commands(for: status.instances).isEmpty
  }

  /// Sentences that count the instances without a row.
  package var countNotes: [RichText] {
    let online = status.otherCount
    let lacking = status.lackingCount
    let unknown = status.unknownCount
    var notes: [RichText] = []
    // A count is about all instances only if no row or note comes before it.
    func count(all: WordingStatusTable, others: WordingStatusTable) {
      notes.append(words(status.instances.isEmpty && notes.isEmpty ? all : others))
    }
    if online > 0 { count(all: .allOnline(count: online), others: .othersOnline(count: online)) }
    if lacking > 0 { notes.append(words(WordingMembers.lacking(count: lacking))) }
    if unknown > 0 {
      count(all: .allUnknown(count: unknown), others: .othersUnknown(count: unknown))
    }
    return notes
  }

  private func limited(_ notes: [RichText]) -> [RichText] {
    wording.lines(for: notes, limit: Self.maxNotes, more: WordingStatusTable.moreNotes) { $0 }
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
  package func byShownName(_ all: [InputText: Cell]) -> [(String, Cell)] {
    all.map { (words.text($0.key), $0.value) }.sorted { $0.0 < $1.0 }
  }

  /// The requests whose answers would settle the unknown cells.
  package func commands(for rows: [ClusterStatus.Row]) -> [InputText] {
    guard facts.registry == nil else { return [] }
    return rows.flatMap(facts.listRequests).map(\.command).distinct
  }

  private var commandBlocks: [DocumentBlock] {
    let lines = commands(for: status.instances).prefix(Self.maxNotes).map(words.text)
    guard !lines.isEmpty else { return [] }
    return [
      .paragraph(words(WordingStatusTable.askNodes)), .command(lines.joined(separator: "\n")),
    ]
  }
}
