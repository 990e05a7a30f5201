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
    let requests = wording.heartbeatsAfterOffline.certainRequests
    guard let worst = requests.first(where: \.candidates.isEmpty), let beats = worst.heartbeats
    else { return nil }
    let (instance, until) = (wording.instanceName(worst.subject), clock.second(beats.last))
    let text: WordingFlag =
      switch (worst.effect, beats.revival) {
      case (.cameBack, let revival?):
        .revived(at: clock.second(revival), instance: instance, kind: worst.kind, until: until)
      case (.cameBack, nil): .cameBack(instance: instance, kind: worst.kind, until: until)
      case (.stayedListed, _), (.neverLeft, _):
        .beatsWhileListed(
          beats: beats.count, instance: instance, kind: worst.kind,
          nodes: NameList(worst.listed.nodes))
      case (.stillRunning, _): .stillBeats(instance: instance, kind: worst.kind)
      case (.unknown, _): .beats(beats: beats.count, instance: instance, kind: worst.kind)
      case (.stayedOffline, _):
        .harmlessBeats(beats: beats.count, instance: instance, kind: worst.kind)
      }
    return words(
      requests.count > 1 ? WordingFlag.manyBeats(count: requests.count, worst: words(text)) : text)
  }

  /// A table of the incident's worst late changes, and one of the heartbeats that had an effect.
  func blocks(of incident: Incident) -> [DocumentBlock] {
    var blocks: [DocumentBlock] = []
    let changes = DelayGroups.changes(of: wording.syncDelays.delays(in: incident))
    if !changes.isEmpty {
      let table = DelayGroups(wording).table(changes.prefix(Self.maxRows))
      blocks += [.paragraph(words(WordingFlag.lateRows(count: changes.count))), .table(table)]
    }
    let answer = wording.heartbeatsAfterOffline
    let requests = answer.requests(in: incident)
    guard !requests.isEmpty else { return blocks }
    blocks.append(.paragraph(words(WordingFlag.beatRows(count: requests.count))))
    let harmful = requests.filter(\.effect.isHarmful).prefix(Self.maxRows)
    return blocks
      + (harmful.isEmpty ? [] : [.table(HeartbeatWording(answer, wording).table(harmful))])
  }
}
