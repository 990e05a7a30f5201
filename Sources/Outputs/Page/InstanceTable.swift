import Primitives

/// The page's table of instances.
struct InstanceTable: SectionBuilder {
  let wording: Wording

  /// A table of the instances that have a timeline, with their final state and last request.
  func build() -> [HTMLPage.Section] {
    guard !facts.timelines.isEmpty, facts.input.logs != .applications,
      let end = wording.lastMoment
    else { return [] }
    let all = facts.timelines.map { (timeline: $0, state: state(of: $0, at: end)) }
    let ordered = all.prioritizing(\.state.isWrong)
    let requests = Dictionary(
      grouping: facts.operations.filter { $0.by != nil }, by: \.guess.subject.ip)
    let rows = ordered.prefix(PageBuilder.maxRows).map { timeline, state -> [RichText] in
      let subject = timeline.subject
      let names = [words.code(subject.address ?? "?"), wording.subject(subject.serviceOnly)]
      let changed = lastChange(of: timeline, before: end).map(clock.second) ?? RichText()
      return names + [state.says, changed]
        + lastRequest(on: subject, among: requests[subject.ip] ?? [])
    }
    let head: [WordingPage] = [.instance, .service, .atEnd, .lastChange, .lastRequest, .by]
    let table = Table(head: head.map { words($0) }, rows: rows)
    let left = all.count - rows.count + (facts.omittedCounts["timelines"] ?? 0)
    let content = HTMLPage.SectionContent.blocks([.table(table)] + wording.leftOut(left))
    let isOpen = rows.count <= ChartBuilder.maxChartRows
    return [.init(title: words(WordingPage.instances), content: content, isOpen: isOpen)]
  }

  /// The time of the instance's last state change on any node, ignoring periods of unknown state.
  private func lastChange(of timeline: Facts.Timeline, before end: Int64) -> Int64? {
    timeline.nodes.compactMap { row in
      let known = row.periods.filter { $0.state != .unknown && !$0.interval.begins(after: end) }
      return known.reversed().prefix { $0.state == known.last?.state }.last?.from
    }.max()
  }

  /// The cells of the last request: its kind with its certainty if unproved and its status if it failed, and its sender.
  private func lastRequest(on subject: Facts.Subject, among candidates: [Facts.Operation])
    -> [RichText]
  {
    let requests = candidates.filter { $0.guess.subject.isSame(as: subject) }
    guard let request = requests.max(by: { $0.began ?? .min < $1.began ?? .min }) else {
      return ["", ""]
    }
    var says = [words(request.guess.kind)]
    if request.guess.verdict != .proved { says.append(words(request.guess.verdict)) }
    if let status = request.status, status >= 400 {
      says.append(words(WordingNote.statusWas(status: status)))
    }
    let links = wording.links(request.evidence, limit: 1)
    return ["\(says.joined(separator: words.comma)) \(links)", words(request.by?.address ?? "")]
  }

  /// The instance's state per node ("offline: node1, node2 · online: node3"), and whether any node lists it wrongly.
  private func state(of timeline: Facts.Timeline, at end: Int64) -> (says: RichText, isWrong: Bool)
  {
    let rows = wording.rows(of: timeline.subject)
    let states = timeline.nodes.map { row in
      let state = row.periods.last { !$0.interval.begins(after: end) }?.state ?? .unknown
      let isWrong = rows.contains {
        $0.node == row.node && $0.from <= end && end < $0.period.upperBound
      }
      let says = isWrong && state == .shown ? words(WordingPage.stillOnline) : words(state)
      return (node: row.node, says: says, isWrong: isWrong)
    }
    let groups = states.grouped(by: \.says.plainText)
    let says = groups.map { group in
      let nodes =
        groups.count == 1 && facts.hasAllMembers
        ? words(WordingPage.allNodes)
        : wording.abbreviatedList(group.map(\.node), Wording.maxNames)
      return RichText.toned(group[0].says, group[0].isWrong ? .trouble : .faint) + " " + nodes
    }
    return (says.joined(separator: " "), states.contains(where: \.isWrong))
  }
}
