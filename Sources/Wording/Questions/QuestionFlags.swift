import Primitives

/// Names late changes and heartbeats after an offline in the short answer and in chapters.
struct QuestionFlags: SectionBuilder {
  private static let maxRows = 3

  let wording: Wording

  /// The number of late changes and the worst; nil if none was late.
  var lateSync: RichText? {
    let delays = wording.syncDelays
    guard let worst = delays.worst else { return nil }
    let (count, never) = (delays.lateChangeCount, delays.neverChangeCount)
    if never == count {
      let time = DelayWording(wording).figure(worst.milliseconds)
      return words(WordingFlag.onlyNever(count: count, node: worst.node, time: time))
    }
    let time = DelayWording(wording).figure(worst.bounds)
    if never == 0 { return words(WordingFlag.late(count: count, node: worst.node, time: time)) }
    return words(WordingFlag.never(count: count, never: never, node: worst.node, time: time))
  }

  /// The number of requests that heartbeats followed, and the worst; nil if there was none.
  var heartbeats: RichText? {
    let answer = wording.heartbeatsAfterOffline
    guard let worst = answer.requests.first else { return nil }
    let line = words(
      WordingFlag.beats(
        beats: worst.heartbeats.count, effect: HeartbeatWording(answer, wording).effect(of: worst),
        instance: wording.instanceName(worst.operation.subject), kind: worst.operation.kind))
    guard answer.requests.count > 1 else { return line }
    return words(WordingFlag.manyBeats(count: answer.requests.count, worst: line))
  }

  /// A table of the incident's worst late changes, and one of its heartbeats.
  func blocks(of incident: Incident) -> [DocumentBlock] {
    let delays = wording.syncDelays.delays(in: incident)
    let answer = wording.heartbeatsAfterOffline
    let requests = answer.requests(in: incident)
    let delayTable = DelayWording(wording).table(Array(delays.prefix(Self.maxRows)))
    let beatTable = HeartbeatWording(answer, wording).table(requests.prefix(Self.maxRows))
    // The chapter itself says why, and the senders would have to be read from the logs.
    return blocks(.lateRows(count: delays.count), delayTable, without: .why)
      + blocks(.beatRows(count: requests.count), beatTable, without: .sender)
  }

  private func blocks(_ lead: WordingFlag, _ table: Table, without column: WordingQuestionHeading)
    -> [DocumentBlock]
  {
    guard !table.rows.isEmpty else { return [] }
    let kept = table.head.indices.filter { table.head[$0] != words(column) }
    let narrowed = Table(
      head: kept.map { table.head[$0] }, rows: table.rows.map { row in kept.map { row[$0] } })
    return [.paragraph(words(lead)), .table(narrowed)]
  }
}
