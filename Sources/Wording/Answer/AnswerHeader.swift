import Primitives

/// Words the summary of the input, such as `3 nodes of Nacos 2.1.1 · 2026-11-23 07:11 – 07:15 (+08:00)`.
struct AnswerHeader: SectionBuilder {
  let wording: Wording

  var text: RichText {
    let context = facts.context.map { words(WordingPod.context(name: $0)) }
    return (parts + [context]).compactMap(\.self).joined(separator: " · ")
  }

  private var parts: [RichText?] {
    let cluster = facts.cluster.map { RichText.strong(words($0)) }
    switch facts.input {
    case .answers where facts.nodes.isEmpty: return [words(WordingRegistry.nothingRead)]
    case .answers:
      let nodes = withVersions(.nodes(count: facts.nodes.count))
      let time = clock.secondIfKnown(facts.span.to)
      return [words(WordingRegistry.header(nodes: nodes)), cluster, time]
    case .responses where facts.responses.lists > 0:
      return [words(WordingList.header(count: facts.responses.lists))]
    case .responses where facts.responses.memberLists > 0:
      return [words(WordingList.membersHeader(count: facts.responses.memberLists))]
    case .responses, .nothing:
      let zone = facts.nodeProblems.contains { $0.pod != nil } ? clock.zone : nil
      return [words(WordingVerdict.filesRead(count: facts.coverage.files)), zone]
    case .excerpt, .history: return [writersAndApplications, cluster, timeRange, shutdown]
    }
  }

  private var writersAndApplications: RichText {
    let text = withVersions(writers)
    let reportedNodes = Set(facts.findings.flatMap(\.nodes.affected))
    if reportedNodes.isDisjoint(with: facts.applications) { return text }
    return text + words.gap + words(WordingAnswer.applications(count: facts.applications.count))
  }

  private var writers: WordingAnswer {
    if isPasted { return .pasted }
    if facts.input.logs == .applications { return .applicationsAlone(count: facts.nodes.count) }
    return .nodes(count: facts.nodes.count)
  }

  /// True for an exception or console output that may come from a server or an application.
  private var isPasted: Bool {
    if clock.isKnown(facts.span.from ?? .max) { return false }
    guard facts.nodes.allSatisfy({ $0.version == nil }) else { return false }
    guard case .history(let logs) = facts.input, logs != .applications else { return true }
    return facts.nodes.flatMap(\.logs).allSatisfy { $0.log == LogKind.startOut.name }
  }

  /// Appends the known Nacos versions, such as `1.4.7 → 2.1.0` after an upgrade.
  private func withVersions(_ nodes: WordingAnswer) -> RichText {
    let last = Set(facts.nodes.compactMap { $0.version?.value }).sorted()
    guard !last.isEmpty else { return words(nodes) }
    let former = Set(facts.nodes.flatMap(\.formerVersions)).subtracting(last).sorted()
    let versions = [wording.list(former), wording.list(last)].joined(separator: " → ")
    return [words(nodes), versions].joined(separator: " ")
  }

  private var timeRange: RichText? {
    guard let from = facts.readSpan.from, let to = facts.span.to, clock.isKnown(from)
    else { return nil }
    let range = clock.appendingZone(to: clock.minutes(from, to))
    return facts.endsUndated ? range + words(WordingAnswer.laterDay) : range
  }

  private var shutdown: RichText? {
    guard let time = facts.shutdown.map(clock.second), !facts.endsUndated else { return nil }
    if facts.keptFailingToStart, let end = facts.span.to {
      return words(WordingAnswer.startFailed(time: clock.second(end)))
    }
    let hasFailed = facts.gaveUpStarting && facts.standaloneFindings.hasErrorLeftToDo
    return words(hasFailed ? WordingAnswer.startFailed(time: time) : .shutDown(time: time))
  }
}

extension NodeTimeFormatter {
  /// The text with the time zone in parentheses, if that is known.
  package func appendingZone(to text: RichText) -> RichText {
    if let zone { "\(text) (\(zone))" } else { text }
  }
}
