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

private typealias Cluster = FleetSummary.ClusterSummary

/// Formats the summary of many clusters as document blocks, a page and JSON.
private struct FleetFormatter {
  let fleet: FleetSummary
  let wording: Wording
  var words: Localizer { wording.words }

  /// The maximum number of entries per list.
  private static let maxItems = 20
  /// The maximum number of cluster names listed before the rest is only counted.
  private static let maxNames = 5
  /// The minimum number of clusters with the same tasks that are merged into one entry.
  private static let minGroupSize = 4

  func blocks() -> [DocumentBlock] {
    var span: RichText = "–"
    if let from = fleet.span.from, let to = fleet.span.to {
      span = "\(wording.clock.minutes(from, to)) \(wording.clock.zone ?? "")"
    }
    let compared = words(WordingFleet.compared(all: fleet.clusters.count, span: span))
    return [.paragraph(.strong(words(answer))), .paragraph(compared)]
      + list(.leftToDo, leftToDo()) + sharedProblems() + list(.others, others()) + unread()
  }

  /// Lays out the HTML page, with tasks as cards and a table of all clusters.
  func arrange(_ page: inout HTMLPage, pages: [[String]?]) {
    let cards = urgentClusters.prefix(Self.maxItems).map { cluster in
      let items = cluster.urgentTasks.map { task in
        HTMLPage.CardItem(name: describe(task), command: task.command.map { words.text($0) })
      }
      return HTMLPage.TaskCard(
        says: .strong(words(cluster.name)), items: items, leftOut: cluster.omittedTaskCount)
    }
    let rows = fleet.clusters.map { cluster -> [RichText] in
      let task = cluster.tasks.first
      let (word, tone) = cluster.state.appearance
      return [
        words(cluster.name), .toned(words(word), tone), task.flatMap(since) ?? RichText(),
        wording.localized(task?.text ?? cluster.missing?.first ?? .init()),
      ]
    }
    let head: [WordingPage] = [.cluster, .state, .since, .problem]
    var table = Table(head: head.map { words($0) }, rows: rows)
    for (row, path) in pages.enumerated() { table.pages[row] = path }
    page.tone = fleet.clusters.first?.state.appearance.tone
    if page.tone == .shown, !fleet.unread.isEmpty { page.tone = nil }
    page.filter = WordingPage.filterClusters.message
    var title = words(WordingFleet.leftToDo)
    if urgentClusters.count > cards.count { title += " (\(cards.count) / \(urgentClusters.count))" }
    page.sections = [.init(title: title, content: .cards(cards, .critical))]
    page.sections += HTMLPage.sections(sharedProblems())
    if !rows.isEmpty {
      page.sections.append(
        .init(title: words(WordingPage.clusters), content: .blocks([.table(table)])))
    }
    page.sections += HTMLPage.sections(unread())
  }

  private var urgentClusters: [Cluster] { fleet.clusters.filter { $0.state == .leftToDo } }

  private func sharedProblems() -> [DocumentBlock] { list(.together, fleet.events.map(describe)) }

  private func unread() -> [DocumentBlock] {
    let reports = fleet.unread.map { words.code($0.source) + " " + wording.localized($0.message) }
    return list(.missing, fleet.clusters.compactMap(missing)) + list(.unread, reports)
  }

  private func list(_ title: WordingFleet, _ items: [RichText]) -> [DocumentBlock] {
    words.list(words(title), items, Self.maxItems)
  }

  private var answer: WordingFleet {
    let all = fleet.clusters.count
    guard all > 0 else { return .noReport }
    if !urgentClusters.isEmpty { return .needed(all: all, count: urgentClusters.count) }
    let unread = fleet.unreadClusterCount
    return unread > 0 ? .nothingRead(all: all, count: unread) : .notNeeded(all: all)
  }

  /// One entry per cluster with tasks; many clusters with the same tasks and no commands share an entry.
  private func leftToDo() -> [RichText] {
    let groups = Dictionary(grouping: urgentClusters, by: \.sameToDo)
    var met: Set<String> = []
    return urgentClusters.compactMap { cluster in
      guard let same = cluster.sameToDo, let group = groups[same], group.count >= Self.minGroupSize
      else {
        let tone = cluster.tasks.first.flatMap { SemanticColor($0.severity) }
        return .toned(.strong(words(cluster.name)), tone) + " " + describe(cluster)
      }
      guard met.insert(same).inserted else { return nil }
      return words(
        WordingFleet.alike(
          count: group.count, name: cluster.name, names: names(group.map(\.name)),
          says: describe(cluster)))
    }
  }

  private func describe(_ cluster: Cluster) -> RichText {
    let tasks = cluster.urgentTasks.map { task in
      [describe(task), task.command.map(words.code)].compactMap(\.self).joined(separator: " ")
    }
    return tasks.joined(separator: " · ") + more(cluster.omittedTaskCount)
  }

  private func more(_ count: Int) -> RichText {
    count > 0 ? " " + words(WordingAnswer.more(count: count)) : ""
  }

  /// Describes a task: its start time, the problem and the advice.
  private func describe(_ task: FleetSummary.ClusterTask) -> RichText {
    let title = wording.localized(task.text) + wording.similarSuffix(task.count - 1)
    let sentences = [title, wording.localized(task.advice)].map { wording.asSentence($0) }
    let says = sentences.joined(separator: words.gap)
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
    func line(_ entry: (Int, RichText) -> WordingFleet, isListed: (Cluster) -> Bool) -> RichText? {
      let all = fleet.clusters.filter(isListed).map(\.name)
      return all.isEmpty ? nil : words(entry(all.count, names(all)))
    }
    return [
      line(WordingFleet.unknown) { $0.isUnread && $0.state != .leftToDo },
      line(WordingFleet.toCheck) { !$0.isUnread && $0.state == .toCheck },
      line(WordingFleet.incomplete) { !$0.isUnread && $0.state == .inputMissing },
      line(WordingFleet.well) { !$0.isUnread && $0.state == .well },
    ].compactMap(\.self)
  }

  private func missing(_ cluster: Cluster) -> RichText? {
    guard let missing = cluster.missing else { return nil }
    let says = wording.asSentence(wording.localized(missing.first))
    return .strong(words(cluster.name)) + words.colon + says + more(missing.count - 1)
  }

  private func names(_ names: [InputText]) -> RichText {
    wording.abbreviatedList(names, Self.maxNames)
  }

  /// Encodes the summary as `nacoscope.fleet/1`.
  func json() -> [UInt8] {
    JSONWriter.document("nacoscope.fleet/1", words.redactor) { json in
      json.member("says", answer.message)
      json.member("span", fleet.span)
      json.counts(fleet.count)
      json.objects("events", fleet.events) { json, event in
        json.member("interval", event.interval)
        json.objects("kinds", event.kinds) { json, kind in
          json.member("kind", kind.kind)
          json.member("clusters", kind.count)
        }
        json.member("clusters", event.clusters)
      }
      json.objects("clusters", fleet.clusters) { $0.cluster($1) }
      json.objects("unread", fleet.unread) { json, report in
        json.member("source", report.source)
        json.member("reason", report.message)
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
  fileprivate var urgentTasks: [FleetSummary.ClusterTask] { tasks.filter(\.isUrgent) }
  fileprivate var omittedTaskCount: Int { taskCount - tasks.count }

  /// A grouping key for clusters with the same tasks, or nil if a task has a cluster-specific command.
  fileprivate var sameToDo: String? {
    guard tasks.allSatisfy({ $0.command == nil }) else { return nil }
    return urgentTasks.map(\.kind).joined(separator: " ")
  }
}

extension JSONWriter {
  fileprivate mutating func cluster(_ cluster: Cluster) {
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
