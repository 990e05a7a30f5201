import Primitives

/// Words the late changes: one row for each, under the reason that they share.
struct DelayGroups: SectionBuilder {
  /// One change on each node that it reached late or never, the longest first.
  typealias LateChange = [SyncDelays.Delay]

  /// The number of groups without `--all`; they share `QuestionDocument.maxRows`.
  private static let maxGroups = 5

  let wording: Wording
  private var delayWording: DelayWording { DelayWording(wording) }

  /// The changes of these delays, the longest first.
  static func changes(of delays: [SyncDelays.Delay]) -> [LateChange] {
    delays.sorted(on: { (-$0.milliseconds, $0.at, $0.node) }, by: <).grouped(by: \.changeIndex)
  }

  /// Appends a group for each incident, the one with the longest delay first.
  func append(_ delays: SyncDelays, to document: inout QuestionDocument) {
    let groups = Self.changes(of: delays.never + delays.late).grouped {
      delayWording.incident(of: $0[0])
    }
    let showsAll = wording.options.showsAll
    let shown = groups.prefix(showsAll ? .max : Self.maxGroups)
    for changes in shown {
      let rows = changes.prefix(showsAll ? .max : QuestionDocument.maxRows / shown.count)
      document.append(
        reason(of: changes), table(rows), of: changes.count, alignsFigures: true, words)
    }
    let rest = groups.dropFirst(shown.count)
    guard !rest.isEmpty else { return }
    let more = WordingDelay.moreIncidents(changes: rest.joined().count, count: rest.count)
    let line = [words(more), words(WordingQuestion.allLists)]
    document.parts.append(.paragraph(line.joined(separator: words.gap)))
  }

  func table(_ changes: ArraySlice<LateChange>) -> Table {
    let rows = changes.map { change -> [RichText] in
      let worst = change[0]
      return [
        delayWording.figure(worst.bounds), clock.second(worst.at), words(worst.change),
        wording.instanceCell(worst.subject), nodes(of: change),
      ]
    }
    return wording.questionTable([.delay, .at, .change, .instance, .lateOn], rows)
  }

  /// The late nodes, such as "node1, still missing; node2, node3 (40 s)", with the time of those that were much quicker.
  private func nodes(of change: LateChange) -> RichText {
    func isMuchQuicker(_ delay: SyncDelays.Delay) -> Bool {
      2 * delay.milliseconds < change[0].milliseconds
    }
    let alike = change.grouped(by: isMuchQuicker).flatMap {
      $0.grouped { $0.hasArrived ? nil : $0.delivery.end }
    }
    return alike.map { delays -> RichText in
      var names = wording.list(delays.map(\.node).sorted())
      if isMuchQuicker(delays[0]) {
        let time = delayWording.figure(delays[0].bounds)
        names = words(WordingDelay.withTime(nodes: names, time: time))
      }
      guard !delays[0].hasArrived else { return names }
      let text = delays[0].delivery.end == .missing ? WordingDelay.stillMissing : WordingDelay.never
      return .toned(words(text(names)), .trouble)
    }.joined(separator: words.itemSemicolon)
  }

  /// A title such as "Incident 5: port 7848 of node2 was closed, so offlines did not reach node2".
  private func reason(of changes: [LateChange]) -> RichText {
    let delays = Array(changes.joined())
    let mechanisms = delays.grouped { WordingDelayMechanism($0.delivery.mechanism) }
    let effects = mechanisms.prefix(2).map { words(effect(of: $0)) }
    var text = effects.joined(separator: words.itemSemicolon)
    if let cause = delayWording.problem(of: delays[0]) {
      text = words(WordingDelay.because(cause: cause, effect: text))
    }
    let lead = delayWording.incident(of: delays[0]).map { WordingDelay.incident(number: $0) }
    return wording.asSentence(words(lead ?? .noIncident) + words.colon + text)
  }

  private func effect(of delays: [SyncDelays.Delay]) -> WordingDelay {
    let nodes = wording.enumeration(delays.map(\.node))
    if let mechanism = WordingDelayMechanism(delays[0].delivery.mechanism) {
      return .mechanismOn(nodes: nodes, what: mechanism)
    }
    let kinds = delays.map(\.change).distinct
    let what = kinds.count == 1 ? WordingChanges(kinds[0]) : .several
    let text =
      delays.contains(where: \.hasArrived) ? WordingDelay.cameLate : WordingDelay.didNotCome
    return text(nodes, what)
  }
}

extension WordingDelayMechanism {
  /// Nil if the change simply did not get through.
  fileprivate init?(_ mechanism: Facts.WrongListing.Mechanism?) {
    switch mechanism {
    case .oldConnection: self = .oldConnection
    case .oldStore: self = .oldStore
    case .copyFailed: self = .copyFailed
    default: return nil
    }
  }
}

extension WordingChanges {
  fileprivate init(_ kind: Change.Kind) {
    self =
      switch kind {
      case .registration: .registrations
      case .offline: .offlines
      case .online: .onlines
      case .removal: .removals
      }
  }
}
