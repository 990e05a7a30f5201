package import Primitives

/// The screen of `status --watch`: the verdict, nodes, instances, open tasks and latest operations.
///
/// Creating it does the work that depends on the report alone, so that drawing it every second is cheap.
package struct StatusScreen {
  /// The facts about a running watch that no report has.
  package struct Context: Sendable {
    /// This machine's time in ms since the epoch.
    package var now: Int64
    /// The connections by node name; nodes with local logs have none.
    package var connections: [InputText: Connection] = [:]
    /// A message to show in the last line.
    package var message: InputText?
    /// Whether the analysis is still working through existing lines.
    package var isReading = false
    /// Whether all sources are streams that have ended.
    package var hasEnded = false
    package var position = Position()

    private static let maxAgeMs = OwnDuration.minutes(1)

    package init(now: Int64) { self.now = now }

    /// Whether a line of this time is too old to stand for the present.
    func isOutdated(_ time: Int64) -> Bool { now - time > Self.maxAgeMs }
  }

  package enum Connection: Sendable, Equatable {
    case connecting, catchingUp, connected
    case lost(since: Int64)
  }

  private static let maxOperations = 10
  private static let maxCaveats = 2

  let document: StatusDocument
  let delays: [InputText: SyncDelay.Current]
  let tasks: [ScreenTask]
  /// The text that selected `instances` and `operations`; it never affects the verdict or the tasks.
  private(set) var filter = ""
  private(set) var instances: [ClusterStatus.Row]
  private(set) var operations: [OperationProgress]
  private let searchableInstances: [ClusterStatus.Row]
  private let searchableOperations: [OperationProgress]

  var wording: Wording { document.wording }
  var facts: Facts { wording.facts }
  var words: Localizer { wording.words }
  var emptyText: WordingScreen { filter.isEmpty ? .empty : .noMatch }

  /// Prepares a report whose status `query` selected; a filter searches `allInstances`, or else the rows of that status.
  package init(
    _ facts: Facts, _ query: StatusQuery, _ options: RenderOptions,
    allInstances: [ClusterStatus.Row]? = nil
  ) {
    document = StatusDocument(facts, StatusVerdict(facts, query, expecting: nil), options)
    instances = document.status.instances
    searchableInstances = allInstances ?? facts.status?.instances ?? []
    delays = SyncDelay(document.wording).currentByNode
    tasks = ScreenTask.all(document.wording)
    let names = [query.what, query.service].compactMap(\.self)
    searchableOperations = Self.operations(in: document.wording.facts, about: names)
    operations = Self.latest(searchableOperations)
  }

  /// Selects the instances and operations that match the filter of `position`.
  package mutating func applyFilter(of position: Position) {
    guard position.filter != filter else { return }
    filter = position.filter
    var matcher = ScreenFilter(filter, words)
    instances =
      filter.isEmpty
      ? document.status.instances
      : searchableInstances.filter { matcher.matches($0.subject) }.ranked
    operations = Self.latest(searchableOperations.filter { matcher.matches($0.operation.subject) })
  }

  /// Returns exactly `rows` lines of at most `columns` cells.
  package func lines(columns: Int, rows: Int, _ context: Context) -> [String] {
    let writer = textWriter(width: columns)
    var lines: [String]
    var keys = words(filter.isEmpty ? WordingScreen.keys : .filterKeys)
    if let (page, offset) = context.position.opened {
      let all = details(of: page, columns: columns)
      let first = max(0, min(offset, all.count - (rows - 1)))
      lines = Array(all.dropFirst(first).prefix(max(0, rows - 1)))
      keys = words(WordingScreen.taskKeys)
      if lines.count < all.count {
        keys += "  " + range(first..<first + lines.count, of: all.count)
      }
    } else {
      let layout = layout(columns: columns, rows: rows, context)
      let selected = selection(context)?.list
      lines = layout.head
      for section in layout.sections where section.height > 0 {
        if layout.hasGaps { lines.append("") }
        lines += section.lines(isSelected: section.list == selected) {
          writer.line(.toned(range($0, of: section.count), .faint))
        }
      }
    }
    lines += repeatElement("", count: max(0, rows - lines.count - 1))
    lines.append(writer.line(footer(keys: keys, context)))
    return lines.prefix(rows).map { TextColumns.clipped($0, to: columns) }
  }

  private func footer(keys: RichText, _ context: Context) -> RichText {
    let typed: RichText = "/\(words(InputText(filter)))"
    if context.position.isTyping {
      return .strong(typed + "_") + .toned("  " + words(WordingScreen.typingKeys), .faint)
    }
    var parts: [RichText] = [.toned(words(WordingScreen.quit), .faint)]
    if !filter.isEmpty, context.position.opened == nil { parts.append(.toned(typed, .warning)) }
    parts.append(context.message.map { words($0) } ?? .toned(keys, .faint))
    return parts.joined(separator: "  ")
  }

  private func textWriter(width: Int) -> TextWriter { .init(wording.options, wrappingAt: width) }

  /// The first lines, and the lists with their heights.
  func layout(columns: Int, rows: Int, _ context: Context) -> (
    head: [String], sections: [ScreenSection], hasGaps: Bool
  ) {
    let wide = textWriter(width: columns)
    let (headline, notes) = head(context)
    var head = rows < 20 ? [wide.line(headline)] : Array(wide.wrapped(headline).prefix(2))
    head += (notes + caveats).map { wide.line($0) }
    let writer = textWriter(width: columns - ScreenSection.marginWidth)
    let selection = selection(context)
    var sections = [nodeSection(context, writer)].filter { $0.count > 0 }
    // Until a line has been analysed, empty lists would look like a healthy cluster.
    if document.status.at != nil {
      let focus = if case (.instances, let index)? = selection { index } else { 0 }
      sections.append(instanceSection(around: focus, maxRows: rows, writer))
      sections += [taskSection(writer), operationSection(writer)]
    }
    var favoured = [List.instances]
    if let selection, let place = sections.firstIndex(where: { $0.list == selection.list }) {
      sections[place].focus = selection.index
      if context.position.selection != nil { favoured.insert(selection.list, at: 0) }
    }
    let hasGaps = ScreenSection.share(rows - head.count - 1, among: &sections, favoured: favoured)
    return (head, sections, hasGaps)
  }

  /// The lines of the help or of an opened task.
  func details(of page: Page, columns: Int) -> [String] {
    let writer = textWriter(width: columns)
    guard case .task(let id) = page else { return help(writer) }
    return tasks.first { $0.id == id }?.details(wording, writer)
      ?? writer.wrapped(words(WordingScreen.taskEnded))
  }

  private func range(_ shown: Range<Int>, of count: Int) -> RichText {
    words(WordingScreen.range(all: count, first: shown.lowerBound + 1, last: shown.upperBound))
  }

  // MARK: first lines

  private func head(_ context: Context) -> (headline: RichText, notes: [RichText]) {
    guard let at = document.status.at else {
      return (.toned("● " + words(obstacle(context) ?? .waiting), .warning), [])
    }
    var sentences: [RichText] = []
    if let obstacle = obstacle(context) { sentences.append(words(obstacle)) }
    if !tasks.isEmpty { sentences.append(words(WordingScreen.taskCount(count: tasks.count))) }
    let isClear = sentences.isEmpty && document.isClear
    let isHarmed = document.verdict.hasDisagreement || document.verdict.hasDrops
    let verdict = wording.localized(document.verdict.headline)
    sentences.insert(verdict, at: isHarmed ? 0 : sentences.count)
    let text = sentences.joined(separator: words.gap)
    let time = [document.asOf, age(of: at, context)].joined(separator: words.comma)
    let scope = RichText.toned([time, document.cluster].joined(separator: " · "), .faint)
    if isClear { return (.toned(.strong("✓ " + text), .shown), [scope]) }
    let isCritical = isHarmed || wording.tasks.contains(where: \.isCertain)
    return (.toned(.strong("● " + text), isCritical ? .critical : .warning), [scope])
  }

  private var caveats: [RichText] {
    let risks = (facts.malfunctions + facts.risks).filter { $0.severity >= .warning }
      .prefix(Self.maxCaveats)
    let titles = risks.map { wording.asSentence(wording.localized($0.title)) }
    return (document.caveats + titles).prefix(Self.maxCaveats).map { .toned($0, .warning) }
  }

  /// The reason why the screen may not show the present state of the whole cluster.
  private func obstacle(_ context: Context) -> WordingScreen? {
    let lost = context.connections.values.count { $0 != .connected && $0 != .catchingUp }
    if lost > 0 { return .lostCount(count: lost) }
    if context.hasEnded { return .ended }
    if context.isReading || context.connections.values.contains(.catchingUp) { return .reading }
    guard let at = document.status.at, context.isOutdated(at) else { return nil }
    return .outdated
  }

  /// The time of day, with the date only if it is a day or more before the end of the logs.
  func shortTime(_ time: Int64) -> RichText {
    if let end = facts.span.to, end - time >= CivilCalendar.day {
      return wording.clock.second(time)
    }
    return RichText(own: String(wording.clock.time(time).prefix(8)))
  }

  /// Words such as `13 s ago`; empty for a time that cannot be compared with this machine's clock.
  func age(of time: Int64, _ context: Context) -> RichText {
    let seconds = (context.now - time) / 1_000
    guard !SyntheticTime.holds(time), seconds >= 0 else { return RichText() }
    return words(WordingScreen.ago(time: RoundedDuration(seconds * 1_000, wholeSeconds: true)))
  }

  // MARK: tasks and operations

  /// A list under a title, which `ifEmpty` follows if there are no entries.
  func section(
    _ list: List, _ title: WordingScreen, _ entries: [RichText], ifEmpty: WordingScreen?,
    _ writer: TextWriter
  ) -> ScreenSection {
    var heading = RichText.strong(words(title))
    if entries.isEmpty, let ifEmpty { heading += "  " + words(ifEmpty) }
    return ScreenSection(
      list: list, heading: writer.line(heading), count: entries.count,
      entry: { entryLines(entries[$0], writer) }, hasTitle: true)
  }

  private func entryLines(_ entry: RichText, _ writer: TextWriter) -> [String] {
    // The last cell of a line is kept for the ellipsis.
    textWriter(width: writer.width - 1).wrapped(entry, indent: 2)
  }

  private func taskSection(_ writer: TextWriter) -> ScreenSection {
    var section = section(.tasks, .tasks, tasks.map(\.line), ifEmpty: .empty, writer)
    section.entry = { [tasks, wrapped = section.entry] index in
      tasks[index].endsWithNames ? [writer.line(tasks[index].line)] : wrapped(index)
    }
    return section
  }

  private func operationSection(_ writer: TextWriter) -> ScreenSection {
    let lines = operations.map { line($0, writer) }
    var section = section(.operations, .operations, lines, ifEmpty: emptyText, writer)
    section.baseHeight = 3
    section.focus = operations.firstIndex(where: \.isWaiting) ?? 0
    return section
  }

  /// The operations on subjects that have all these names.
  private static func operations(in facts: Facts, about names: [InputText]) -> [OperationProgress] {
    let names = names.filter { !(facts.nodes.map(\.id) + facts.applications).contains($0) }
    return facts.operations.compactMap { OperationProgress($0, now: facts.span.to) }
      .filter { names.allSatisfy($0.operation.subject.names.contains) }
  }

  /// The newest operations, in that order; none that a node waits for gives way to a newer one.
  private static func latest(_ operations: [OperationProgress]) -> [OperationProgress] {
    func start(_ progress: OperationProgress) -> Int64 { progress.operation.began ?? .min }
    let kept = operations.sorted(on: start, by: >).prioritizing(\.isWaiting).prefix(maxOperations)
    return kept.sorted { start($0) > start($1) }
  }

  /// The line of an operation; if its end may be cut off, the nodes that lag come first.
  private func line(_ progress: OperationProgress, _ writer: TextWriter) -> RichText {
    let start = RichText.toned(progress.operation.began.map(shortTime) ?? "–", .faint) + " "
    let full = start + OperationProgressLine(wording).line(progress)
    guard entryLines(full, writer).count > 1 else { return full }
    func text(with deliveries: [Facts.Delivery]) -> RichText {
      var operation = progress.operation
      operation.deliveries = deliveries
      let changed = OperationProgress(operation, now: facts.span.to) ?? progress
      return OperationProgressLine(wording).line(changed)
    }
    let deliveries = zip(progress.operation.deliveries, progress.states)
    let lacking = deliveries.filter { $1.isLacking }
    let others = deliveries.filter { !$1.isLacking }.map(\.0).prioritizing { $0.isOverdue }
    let upToOthers = start + text(with: lacking.map(\.0))
    guard !lacking.isEmpty, entryLines(upToOthers, writer).count > 1 else {
      return start + text(with: lacking.map(\.0) + others)
    }
    // The name of the instance leaves no room for them on the first line.
    let marks = lacking.map { delivery, state -> RichText in
      let mark: RichText =
        state == .waiting ? .toned(words(WordingFollow.waiting), .warning) : .toned("✗", .trouble)
      return "\(words(delivery.node)) \(mark)"
    }
    return start + marks.joined(separator: " ") + " · " + text(with: lacking.map(\.0) + others)
  }
}

extension OperationProgress.NodeState {
  fileprivate var isLacking: Bool { self == .waiting || self == .missed }
}
