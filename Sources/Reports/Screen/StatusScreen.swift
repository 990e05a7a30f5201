import Primitives

/// The screen of `status --watch`: the verdict, nodes, instances, open tasks and latest operations.
///
/// Creating it does the work that depends on the report alone, so that drawing it every second is cheap.
package struct StatusScreen {
  /// The facts about a running watch that no report has.
  package struct Context: Sendable {
    /// This machine's time in ms since the epoch.
    package var now: Int64
    /// The connections by node name; nodes with local logs have none.
    package var connections: [String: Connection] = [:]
    /// A message to show in the last line.
    package var message: String?
    /// Whether the analysis is still working through existing lines.
    package var isReading = false
    /// Whether all sources are streams that have ended.
    package var hasEnded = false

    package init(now: Int64) { self.now = now }
  }

  package enum Connection: Sendable, Equatable {
    case connecting, catchingUp, connected
    case lost(since: Int64)
  }

  /// The age from which logs no longer stand for the present, in ms.
  static let maxAgeMs: Int64 = 60_000
  private static let maxOperations = 10
  private static let maxCaveats = 2

  let document: StatusDocument
  /// The instances, the disputed ones first.
  let instances: [ClusterStatus.Row]
  let delays: [String: SyncDelay.Current]
  private let tasks: [RichText]
  private let operations: [OperationProgress]

  var sections: ReportSections { document.sections }
  var words: Localizer { sections.words }
  /// False until a line has been analysed; empty lists would then look like a healthy cluster.
  private var hasState: Bool { document.status.at != nil }

  /// Redacts and masks a report whose status `query` selected.
  package init(_ report: Report, _ query: StatusQuery, _ options: RenderOptions) {
    document = StatusDocument(report, StatusVerdict(report, query, expecting: nil), options)
    instances = Self.mostUrgentFirst(document.status.instances)
    delays = SyncDelay(document.sections).currentByNode
    tasks = Self.tasks(document.sections)
    let names = [query.what, query.service].compactMap { $0.map { options.clean($0) } }
    operations = Self.operations(document.sections, about: names)
  }

  /// Returns exactly `rows` lines of at most `columns` cells.
  package func lines(columns: Int, rows: Int, _ context: Context) -> [String] {
    let writer = TextWriter(hasColours: sections.options.colors, wraps: true, width: columns)
    var lines = head(context).map { writer.line($0) }
    var parts = [nodeSection(context, writer)].filter { !$0.entries.isEmpty }
    if hasState {
      let operations = operations.map { line($0, width: columns) }
      parts += [
        instanceSection(maxRows: rows, writer), list(.tasks, tasks, maxRows: rows, writer),
        list(.operations, operations, maxRows: rows, writer),
      ]
    }
    lines += ScreenSection.stack(parts, height: rows - lines.count - 1) {
      writer.line(.toned(words(WordingScreen.more, ["count": "\($0)"]), .faint))
    }
    lines += repeatElement("", count: max(0, rows - lines.count - 1))
    lines.append(writer.line(footer(context)))
    return lines.prefix(rows).map { TextColumns.clipped($0, to: columns) }
  }

  // MARK: first and last lines

  private func head(_ context: Context) -> [RichText] {
    guard hasState else {
      return [.toned("● " + (obstacle(context) ?? RichText()), .warning)] + caveats
    }
    var sentences = [obstacle(context)].compactMap(\.self)
    if !tasks.isEmpty {
      sentences.append(words(WordingScreen.taskCount, ["count": "\(tasks.count)"]))
    }
    let isClear = sentences.isEmpty && document.isClear
    let isDisputed = instances.first?.hasDisagreement == true
    sentences.insert(
      sections.localized(document.verdict.headline), at: isDisputed ? 0 : sentences.count)
    let isCritical = isDisputed || sections.tasks.contains(where: \.isCertain)
    let headline: RichText = (isClear ? "✓ " : "● ") + sentences.joined(separator: words.gap)
    let age = document.status.at.map { self.age(of: $0, context) } ?? RichText()
    let scope = [[document.asOf, age].joined(separator: words.comma), document.cluster]
    return [
      .toned(.strong(headline), isClear ? .shown : isCritical ? .critical : .warning),
      .toned(scope.joined(separator: " · "), .faint),
    ] + caveats
  }

  private var caveats: [RichText] {
    document.caveats.prefix(Self.maxCaveats).map { .toned($0, .warning) }
  }

  /// The reason why the screen may not show the present state of the whole cluster.
  private func obstacle(_ context: Context) -> RichText? {
    let lost = context.connections.values.count { $0 != .connected && $0 != .catchingUp }
    if lost > 0 { return words(WordingScreen.lostCount, ["count": "\(lost)"]) }
    if context.hasEnded { return words(WordingScreen.ended) }
    if context.isReading || context.connections.values.contains(.catchingUp) {
      return words(WordingScreen.reading)
    }
    guard let at = document.status.at else { return words(WordingScreen.waiting) }
    return context.now - at > Self.maxAgeMs ? words(WordingScreen.outdated) : nil
  }

  /// The time of day, with the date only if it is a day or more before the end of the logs.
  func shortTime(_ time: Int64) -> RichText {
    let isOld = (sections.report.span.to ?? time) - time >= CivilCalendar.day
    return isOld
      ? sections.clock.second(time) : RichText(own: String(sections.clock.time(time).prefix(8)))
  }

  /// Words such as `13 s ago`; empty for a time that cannot be compared with this machine's clock.
  func age(of time: Int64, _ context: Context) -> RichText {
    let seconds = (context.now - time) / 1_000
    guard !SyntheticTime.holds(time), seconds >= 0 else { return RichText() }
    let text = seconds < 100 ? "\(seconds) s" : Wording.roundedDuration(seconds * 1_000)
    return words(WordingScreen.ago, ["time": RichText(own: text)])
  }

  private func footer(_ context: Context) -> RichText {
    let keys = RichText.toned(words(WordingScreen.keys), .faint)
    return context.message.map { "\(keys)  \(sections.options.clean($0))" } ?? keys
  }

  // MARK: tasks and operations

  private func list(
    _ title: WordingScreen, _ entries: [RichText], maxRows: Int, _ writer: TextWriter
  ) -> ScreenSection {
    let suffix: RichText = entries.isEmpty ? "  " + words(WordingScreen.empty) : RichText()
    return ScreenSection(
      heading: writer.line(.strong(words(title)) + suffix),
      entries: entries.prefix(maxRows).map { writer.wrapped($0, indent: 2) },
      omittedCount: max(0, entries.count - maxRows))
  }

  /// The tasks with their advice, but without commands, which would be dangerous to copy once they are cut.
  private static func tasks(_ sections: ReportSections) -> [RichText] {
    let builder = ShortAnswerBuilder(sections)
    return [true, false].flatMap { isCertain in
      let label = RichText.toned(
        sections.words(isCertain ? WordingScreen.toDo : .toCheck), isCertain ? .trouble : .warning)
      return builder.entries(sections.tasks.filter { $0.isCertain == isCertain }).map {
        label + sections.words.colon + $0.lines.joined(separator: sections.words.gap)
      }
    }
  }

  /// The newest operations on subjects that have all these names; those that a node still waits for come first.
  private static func operations(_ sections: ReportSections, about names: [String])
    -> [OperationProgress]
  {
    let report = sections.report
    let names = names.filter { !(report.nodes.map(\.id) + report.applications).contains($0) }
    let all = report.operations.compactMap { OperationProgress($0, now: report.span.to) }
      .filter { names.allSatisfy($0.operation.subject.names.contains) }
      .sorted(on: { ($0.isWaiting ? 1 : 0, $0.operation.began ?? .min) }, by: >)
    return Array(all.prefix(maxOperations))
  }

  /// The line of an operation; if its end may be cut off, the nodes that lag come first.
  private func line(_ progress: OperationProgress, width: Int) -> RichText {
    var operation = progress.operation
    let start = RichText.toned(operation.began.map(shortTime) ?? "–", .faint) + " "
    let line = start + sections.line(progress)
    guard TextColumns.width(line.plainText) > width else { return line }
    let ranked = zip(operation.effects, progress.states).map { effect, state in
      (effect: effect, rank: state == .waiting || state == .missed ? 0 : effect.lag != nil ? 1 : 2)
    }
    operation.effects = ranked.sorted { $0.rank < $1.rank }.map(\.effect)
    return start
      + sections.line(OperationProgress(operation, now: sections.report.span.to) ?? progress)
  }
}
