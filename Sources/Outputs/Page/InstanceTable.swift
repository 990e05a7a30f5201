import Primitives

/// The page's table of instances.
struct InstanceTable: SectionBuilder {
  let wording: Wording

  /// A table of the instances that have a timeline, with their final state and last request.
  func build() -> [HTMLPage.Section] {
    guard !facts.timelines.isEmpty, facts.input.logs != .applications,
      let end = wording.lastMoment
    else {
      return []
    }
    let all = facts.timelines.map { (timeline: $0, state: state(of: $0, at: end)) }
    let ordered = all.filter(\.state.isWrong) + all.filter { !$0.state.isWrong }
    let rows = ordered.prefix(PageBuilder.maxRows).map { timeline, state -> [RichText] in
      let requests = facts.operations.filter {
        $0.by != nil && $0.guess.subject.isSame(as: timeline.subject)
      }
      let request = requests.max { $0.began ?? .min < $1.began ?? .min }
      return [
        words.code(timeline.subject.address ?? "?"), wording.subject(timeline.subject.serviceOnly),
        state.says,
        lastChange(of: timeline, before: end).map(clock.second) ?? RichText(),
        request.map(requestSummary) ?? RichText(), words(request?.by?.address ?? ""),
      ]
    }
    let head: [WordingPage] = [.instance, .service, .atEnd, .lastChange, .lastRequest, .by]
    let table = Table(head: head.map { words($0) }, rows: rows)
    let left = all.count - rows.count + (facts.omittedCounts["timelines"] ?? 0)
    return [
      HTMLPage.Section(
        title: words(WordingPage.instances),
        content: .blocks([.table(table)] + wording.leftOut(left)),
        isOpen: rows.count <= ChartBuilder.maxChartRows)
    ]
  }

  /// The time of the instance's last state change on any node, ignoring periods of unknown state.
  private func lastChange(of timeline: Facts.Timeline, before end: Int64) -> Int64? {
    timeline.nodes.compactMap { row in
      let known = row.periods.filter { $0.state != .unknown && $0.from ?? .min <= end }
      return known.reversed().prefix { $0.state == known.last?.state }.last?.from
    }.max()
  }

  /// The request's kind, such as "offline", with its certainty if unproved and its status if it failed.
  private func requestSummary(_ request: Facts.Operation) -> RichText {
    let guess = request.guess
    let doubt = guess.verdict == .proved ? RichText() : words(guess.verdict)
    let failure = request.status.flatMap { status in
      status < 400 ? nil : words(WordingNote.statusWas(status: status))
    }
    let says = [words(guess.kind), doubt, failure ?? RichText()].joined(separator: words.comma)
    return "\(says) \(wording.links(request.evidence, limit: 1))"
  }

  /// The instance's state per node ("offline: node1, node2 · online: node3"), and whether any node lists it wrongly.
  private func state(of timeline: Facts.Timeline, at end: Int64) -> (says: RichText, isWrong: Bool)
  {
    let states = timeline.nodes.map { row in
      let state = row.periods.last { $0.from ?? .min <= end }?.state ?? .unknown
      let isWrong = wording.rows(of: timeline.subject).contains {
        $0.node == row.node && $0.from <= end && end < $0.period.to ?? .max
      }
      let says = isWrong && state == .shown ? words(WordingPage.stillOnline) : words(state)
      return (node: row.node, says: says, isWrong: isWrong)
    }
    let groups = states.grouped(by: \.says.plainText)
    let says = groups.map { group in
      let nodes =
        groups.count == 1
        ? words(WordingPage.allNodes)
        : wording.abbreviatedList(group.map(\.node), Wording.maxNames)
      return "\(RichText.toned(group[0].says, group[0].isWrong ? .trouble : .faint)) \(nodes)"
        as RichText
    }
    return (says.joined(separator: " "), states.contains(where: \.isWrong))
  }
}
