package import Primitives

extension ReviewDocument {
  /// Creates the summary of many clusters: those that need attention, shared problems, and the healthy count.
  ///
  /// `pageOf` maps a report's source to its HTML page, as path components relative to the page being written.
  /// - Complexity: O(clusters)
  package init(
    _ fleet: FleetSummary, _ options: RenderOptions = RenderOptions(),
    pageOf: (InputText) -> [String]? = { _ in nil }
  ) {
    var frame = Facts()
    frame.span = fleet.span
    frame.nodes = fleet.zones.map { zone in
      var node = Facts.Node()
      node.zone = zone
      return node
    }
    let formatter = FleetFormatter(fleet: fleet, wording: Wording(Diagnosis(frame), options))
    // A link would give away what was masked.
    let pages = fleet.clusters.map { pageOf($0.source) }.map { path in
      path?.allSatisfy { formatter.words.text($0) == $0 } == true ? path : nil
    }
    self.init(WordingFleet.title, formatter.blocks(), json: formatter.json(), options)
    formatter.arrange(&layout, pages: pages)
  }
}

/// Formats the summary of many clusters as document blocks, a page and JSON.
private struct FleetFormatter {
  let fleet: FleetSummary
  let wording: Wording
  var words: Localizer { wording.words }

  /// The maximum number of entries per list.
  private static let maxItems = 20
  /// The maximum number of cluster names listed before the rest is only counted.
  private static let names = 5
  /// The minimum number of clusters with the same tasks that are merged into one entry.
  private static let minGroupSize = 4

  func blocks() -> [DocumentBlock] {
    let span =
      if let from = fleet.span.from, let to = fleet.span.to {
        "\(wording.clock.minutes(from, to)) \(wording.clock.zone ?? "")" as RichText
      } else {
        "–" as RichText
      }
    let compared = words(WordingFleet.compared(all: fleet.clusters.count, span: span))
    return [.paragraph(.strong(words(answer))), .paragraph(compared)]
      + list(.leftToDo, leftToDo()) + sharedProblems() + list(.others, others()) + unread()
  }

  /// Lays out the HTML page, with tasks as cards and a table of all clusters.
  func arrange(_ page: inout HTMLPage, pages: [[String]?]) {
    let cards = fleet.clusters.filter { $0.state == .leftToDo }.prefix(FleetFormatter.maxItems).map
    {
      one in
      HTMLPage.TaskCard(
        says: .strong(words(one.name)),
        items: one.tasks.filter(\.isUrgent).map {
          HTMLPage.CardItem(name: describe($0), command: $0.command.map { words.text($0) })
        },
        leftOut: one.taskCount - one.tasks.count)
    }
    let rows = fleet.clusters.map { one -> [RichText] in
      let task = one.tasks.first
      return [
        words(one.name), .toned(words(one.state.appearance.word), one.state.appearance.tone),
        task.flatMap(since) ?? RichText(),
        wording.localized(task?.text ?? one.missing?.first ?? .init()),
      ]
    }
    let head: [WordingPage] = [.cluster, .state, .since, .problem]
    var table = Table(head: head.map { words($0) }, rows: rows)
    for (row, path) in pages.enumerated() { table.pages[row] = path }
    page.tone = fleet.clusters.first?.state.appearance.tone
    if page.tone == .shown, !fleet.unread.isEmpty { page.tone = nil }
    page.filter = WordingPage.filterClusters.message
    let all = fleet.count(.leftToDo)
    let share: RichText = all > cards.count ? " (\(cards.count) / \(all))" : ""
    page.sections = [
      HTMLPage.Section(
        title: words(WordingFleet.leftToDo) + share, content: .cards(cards, .critical)),
      HTMLPage.Section(
        title: words(WordingPage.clusters), content: .blocks(rows.isEmpty ? [] : [.table(table)])),
    ]
    page.sections.insert(contentsOf: HTMLPage.sections(sharedProblems()), at: 1)
    page.sections += HTMLPage.sections(unread())
  }

  private func sharedProblems() -> [DocumentBlock] {
    list(.together, fleet.events.map { describe($0) })
  }

  private func unread() -> [DocumentBlock] {
    list(.missing, fleet.clusters.compactMap { missing($0) })
      + list(
        .unread,
        fleet.unread.map { "\(words.code($0.source)) \(wording.localized($0.message))" })
  }

  private func list(_ title: WordingFleet, _ items: [RichText]) -> [DocumentBlock] {
    words.list(words(title), items, FleetFormatter.maxItems)
  }

  private var answer: WordingFleet {
    let (all, count) = (fleet.clusters.count, fleet.count(.leftToDo))
    if count == 0, case let unread = fleet.unreadClusterCount, unread > 0 {
      return .nothingRead(all: all, count: unread)
    }
    return all == 0 ? .noReport : count > 0 ? .needed(all: all, count: count) : .notNeeded(all: all)
  }

  /// One entry per cluster with tasks; many clusters with the same tasks and no commands share an entry.
  private func leftToDo() -> [RichText] {
    let clusters = fleet.clusters.filter { $0.state == .leftToDo }
    let groups = Dictionary(grouping: clusters) { $0.sameToDo ?? "" }
    var met: Set<String> = []
    return clusters.compactMap { cluster in
      guard let same = cluster.sameToDo, let group = groups[same],
        group.count >= FleetFormatter.minGroupSize
      else {
        let tone = cluster.tasks.first.flatMap { SemanticColor($0.severity) }
        return "\(RichText.toned(.strong(words(cluster.name)), tone)) \(describe(cluster))"
      }
      guard met.insert(same).inserted else { return nil }
      return words(
        WordingFleet.alike(
          count: group.count, name: cluster.name, names: names(group.map(\.name)),
          says: describe(cluster)))
    }
  }

  private func describe(_ cluster: FleetSummary.ClusterSummary) -> RichText {
    let tasks = cluster.tasks.filter(\.isUrgent).map { task in
      [describe(task), task.command.map(words.code) ?? RichText()].joined(separator: " ")
    }
    let all = tasks.joined(separator: " · ")
    let rest = cluster.taskCount - cluster.tasks.count
    return rest > 0 ? "\(all) \(words(WordingAnswer.more(count: rest)))" : all
  }

  /// Describes a task: its start time, the problem and the advice.
  private func describe(_ task: FleetSummary.ClusterTask) -> RichText {
    let title = wording.asSentence(
      wording.localized(task.text) + wording.similarSuffix(task.count - 1))
    let says = [title, wording.asSentence(wording.localized(task.advice))].joined(
      separator: words.gap)
    guard let time = since(task) else { return says }
    return words(WordingNote.opened(time: time)) + words.colon + says
  }

  private func since(_ task: FleetSummary.ClusterTask) -> RichText? {
    ShortAnswerBuilder(wording).time(task.since)
  }

  private func describe(_ event: SharedProblems.Event) -> RichText {
    let kinds = event.kinds.map { kind in
      let name = WordingEvent(rawValue: kind.kind).map { words($0) } ?? .code(kind.kind)
      return event.kinds.count > 1 ? "\(name) (\(kind.count))" as RichText : name
    }
    let says = words(
      WordingFleet.event(
        count: event.clusters.count, kinds: kinds.joined(separator: words.comma),
        names: names(event.clusters)))
    let isOfNetwork = event.kinds.contains {
      NodeProblem.Kind(rawValue: $0.kind)?.isOfNetwork == true
    }
    let time = RichText.strong(wording.clock.span(event.interval))
    return "\(time) \(says)\(words.gap)\(words(isOfNetwork ? WordingFleet.network : .shared))"
  }

  private func others() -> [RichText] {
    let unread = fleet.clusters.filter { $0.isUnread && $0.state != .leftToDo }.map(\.name)
    let unknown = words(WordingFleet.unknown(count: unread.count, names: names(unread)))
    return (unread.isEmpty ? [] : [unknown]) + readClusters()
  }

  private func readClusters() -> [RichText] {
    FleetSummary.ClusterHealth.allCases.compactMap { state in
      let all = fleet.clusters.filter { $0.state == state && !$0.isUnread }.map(\.name)
      guard !all.isEmpty else { return nil }
      return switch state {
      case .leftToDo: nil
      case .toCheck: words(WordingFleet.toCheck(count: all.count, names: names(all)))
      case .inputMissing: words(WordingFleet.incomplete(count: all.count, names: names(all)))
      case .well: words(WordingFleet.well(count: all.count, names: names(all)))
      }
    }
  }

  private func missing(_ cluster: FleetSummary.ClusterSummary) -> RichText? {
    guard let missing = cluster.missing else { return nil }
    let name = RichText.strong(words(cluster.name))
    let says = name + words.colon + wording.asSentence(wording.localized(missing.first))
    guard missing.count > 1 else { return says }
    return "\(says) \(words(WordingAnswer.more(count: missing.count - 1)))"
  }

  private func names(_ names: [InputText]) -> RichText {
    wording.abbreviatedList(names, FleetFormatter.names)
  }

  /// Encodes the summary as `nacoscope.fleet/1`.
  func json() -> [UInt8] {
    JSONWriter.document("nacoscope.fleet/1", words.redactor) { json in
      json.member("says", answer.message)
      json.member("span", fleet.span)
      let states = FleetSummary.ClusterHealth.allCases.map { ($0.rawValue, fleet.count($0)) }
      json.counts("counts", pairs: states)
      json.objects("events", fleet.events) { json, event in
        json.member("interval", event.interval)
        json.objects("kinds", event.kinds) { json, kind in
          json.member("kind", kind.kind)
          json.member("clusters", kind.count)
        }
        json.member("clusters", event.clusters)
      }
      json.objects("clusters", fleet.clusters) { $0.cluster($1) }
      json.objects("unread", fleet.unread) { json, one in
        json.member("source", one.source)
        json.member("reason", one.message)
      }
    }
  }
}

extension FleetSummary.ClusterHealth {
  fileprivate var appearance: (word: WordingPage, tone: SemanticColor) {
    switch self {
    case .leftToDo: (.needsAttention, .critical)
    case .toCheck: (.toCheck, .warning)
    case .inputMissing: (.logsMissing, .notice)
    case .well: (.healthy, .shown)
    }
  }
}

extension FleetSummary.ClusterSummary {
  /// A grouping key for clusters with the same tasks, or nil if a task has a cluster-specific command.
  fileprivate var sameToDo: String? {
    guard tasks.allSatisfy({ $0.command == nil }) else { return nil }
    return tasks.filter(\.isUrgent).map(\.kind).joined(separator: " ")
  }
}

extension JSONWriter {
  fileprivate mutating func cluster(_ cluster: FleetSummary.ClusterSummary) {
    member("name", cluster.name)
    member("state", cluster.state)
    member("severity", cluster.severity)
    member("source", cluster.source)
    member("span", cluster.span)
    objects("tasks", cluster.tasks) { json, task in
      json.member("kind", task.kind)
      json.member("severity", task.severity)
      json.member("urgent", task.isUrgent)
      json.member("count", task.count)
      json.member("since", at: task.since)
      json.member("text", task.text)
      json.member("advice", task.advice)
      json.member("command", task.command)
    }
    member("taskCount", cluster.taskCount)
    member("missing", cluster.missing?.first)
    member("missingCount", cluster.missing?.count ?? 0)
  }
}
