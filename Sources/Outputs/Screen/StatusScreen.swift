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

    package init(now: Int64) { self.now = now }
  }

  package enum Connection: Sendable, Equatable {
    case connecting, catchingUp, connected
    case lost(since: Int64)
  }

  /// The age from which logs no longer stand for the present, in ms.
  static let maxAgeMs = OwnDuration.minutes(1)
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
  var words: Localizer { wording.words }
  var emptyText: WordingScreen { filter.isEmpty ? .empty : .noMatch }
  /// False until a line has been analysed; empty lists would then look like a healthy cluster.
  private var hasState: Bool { document.status.at != nil }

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
    searchableOperations = Self.operations(document.wording, about: names)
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
      let (head, parts, hasGaps) = layout(columns: columns, rows: rows, context)
      let selected = selection(context)?.list
      lines = head
      for (list, section, height) in parts where height > 0 {
        if hasGaps { lines.append("") }
        lines += section.lines(height: height, isSelected: list == selected) {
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

  private func textWriter(width: Int) -> TextWriter {
    TextWriter(wording.options, wrappingAt: width)
  }

  /// The first lines, and the lists with their heights.
  func layout(columns: Int, rows: Int, _ context: Context) -> (
    head: [String], parts: [(list: List, section: ScreenSection, height: Int)], hasGaps: Bool
  ) {
    let (wide, sentences) = (textWriter(width: columns), head(context))
    let head =
      (rows < 20 ? [wide.line(sentences[0])] : Array(wide.wrapped(sentences[0]).prefix(2)))
      + sentences.dropFirst().map { wide.line($0) }
    let writer = textWriter(width: columns - ScreenSection.marginWidth)
    let selection = selection(context)
    var lists: [(List, ScreenSection)] = [(.nodes, nodeSection(context, writer))].filter {
      $0.1.count > 0
    }
    if hasState {
      let focus = selection?.list == .instances ? selection?.index : nil
      // The last cell of a line is kept for the ellipsis.
      let narrow = textWriter(width: writer.width - 1)
      var latest = list(
        .operations, operations.map { line($0, width: writer.width) }, ifEmpty: emptyText, narrow)
      latest.baseHeight = 3
      latest.focus = operations.firstIndex(where: \.isWaiting) ?? 0
      var open = list(.tasks, tasks.map(\.line), ifEmpty: .empty, narrow)
      open.entry = { [tasks, wrapped = open.entry] in
        tasks[$0].endsWithNames ? [writer.line(tasks[$0].line)] : wrapped($0)
      }
      lists += [
        (.instances, instanceSection(around: focus ?? 0, maxRows: rows, writer)),
        (.tasks, open), (.operations, latest),
      ]
    }
    let place = lists.firstIndex { $0.0 == selection?.list }
    if let selection, let place { lists[place].1.focus = selection.index }
    let favoured = [
      context.position.selection == nil ? nil : place, lists.firstIndex { $0.0 == .instances },
    ]
    let heights = ScreenSection.heights(
      of: lists.map(\.1), in: rows - head.count - 1,
      favoured: favoured.compactMap(\.self))
    return (head, zip(lists, heights.each).map { ($0.0, $0.1, $1) }, heights.hasGaps)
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

  private func head(_ context: Context) -> [RichText] {
    guard hasState else {
      return [.toned("● " + (obstacle(context) ?? RichText()), .warning)] + caveats
    }
    var sentences = [obstacle(context)].compactMap(\.self)
    if !tasks.isEmpty {
      sentences.append(words(WordingScreen.taskCount(count: tasks.count)))
    }
    let isClear = sentences.isEmpty && document.isClear
    let isDisputed = document.verdict.hasDisagreement
    sentences.insert(
      wording.localized(document.verdict.headline), at: isDisputed ? 0 : sentences.count)
    let isCritical = isDisputed || wording.tasks.contains(where: \.isCertain)
    let headline: RichText = (isClear ? "✓ " : "● ") + sentences.joined(separator: words.gap)
    let age = document.status.at.map { self.age(of: $0, context) } ?? RichText()
    let scope = [[document.asOf, age].joined(separator: words.comma), document.cluster]
    return [
      .toned(.strong(headline), isClear ? .shown : isCritical ? .critical : .warning),
      .toned(scope.joined(separator: " · "), .faint),
    ] + caveats
  }

  private var caveats: [RichText] {
    let risks = (wording.facts.malfunctions + wording.facts.risks).filter {
      $0.severity >= .warning
    }.map {
      wording.asSentence(wording.localized($0.title))
    }
    return (document.caveats + risks).prefix(Self.maxCaveats).map { .toned($0, .warning) }
  }

  /// The reason why the screen may not show the present state of the whole cluster.
  private func obstacle(_ context: Context) -> RichText? {
    let lost = context.connections.values.count { $0 != .connected && $0 != .catchingUp }
    if lost > 0 { return words(WordingScreen.lostCount(count: lost)) }
    if context.hasEnded { return words(WordingScreen.ended) }
    if context.isReading || context.connections.values.contains(.catchingUp) {
      return words(WordingScreen.reading)
    }
    guard let at = document.status.at else { return words(WordingScreen.waiting) }
    return context.now - at > Self.maxAgeMs ? words(WordingScreen.outdated) : nil
  }

  /// The time of day, with the date only if it is a day or more before the end of the logs.
  func shortTime(_ time: Int64) -> RichText {
    let isOld = (wording.facts.span.to ?? time) - time >= CivilCalendar.day
    return isOld
      ? wording.clock.second(time) : RichText(own: String(wording.clock.time(time).prefix(8)))
  }

  /// Words such as `13 s ago`; empty for a time that cannot be compared with this machine's clock.
  func age(of time: Int64, _ context: Context) -> RichText {
    let seconds = (context.now - time) / 1_000
    guard !SyntheticTime.holds(time), seconds >= 0 else { return RichText() }
    return words(WordingScreen.ago(time: RoundedDuration(seconds * 1_000, wholeSeconds: true)))
  }

  // MARK: tasks and operations

  private func list(
    _ title: WordingScreen, _ entries: [RichText], ifEmpty: WordingScreen, _ writer: TextWriter
  )
    -> ScreenSection
  {
    let suffix: RichText = entries.isEmpty ? "  " + words(ifEmpty) : RichText()
    return ScreenSection(
      heading: writer.line(.strong(words(title)) + suffix), count: entries.count,
      entry: { writer.wrapped(entries[$0], indent: 2) }, hasTitle: true)
  }

  /// The operations on subjects that have all these names.
  private static func operations(_ wording: Wording, about names: [InputText])
    -> [OperationProgress]
  {
    let facts = wording.facts
    let names = names.filter { !(facts.nodes.map(\.id) + facts.applications).contains($0) }
    return facts.operations.compactMap { OperationProgress($0, now: facts.span.to) }
      .filter { names.allSatisfy($0.operation.subject.names.contains) }
  }

  /// The newest operations, in that order; none that a node waits for gives way to a newer one.
  private static func latest(_ operations: [OperationProgress]) -> [OperationProgress] {
    let all = operations.sorted(on: { ($0.isWaiting ? 1 : 0, $0.operation.began ?? .min) }, by: >)
    return Array(all.prefix(maxOperations)).sorted(on: { $0.operation.began ?? .min }, by: >)
  }

  /// The line of an operation; if its end may be cut off, the nodes that lag come first.
  private func line(_ progress: OperationProgress, width: Int) -> RichText {
    var operation = progress.operation
    let start = RichText.toned(operation.began.map(shortTime) ?? "–", .faint) + " "
    let line = start + OperationProgressLine(wording).line(progress)
    guard TextColumns.width(line.plainText) > width else { return line }
    let ranked = zip(operation.effects, progress.states).map { effect, state in
      (effect: effect, rank: state == .waiting || state == .missed ? 0 : effect.lag != nil ? 1 : 2)
    }
    operation.effects = ranked.sorted { $0.rank < $1.rank }.map(\.effect)
    return start
      + OperationProgressLine(wording).line(
        OperationProgress(operation, now: wording.facts.span.to) ?? progress)
  }
}
