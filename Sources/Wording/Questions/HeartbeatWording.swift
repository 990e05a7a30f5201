package import Primitives

/// Words the heartbeats and connections that outlasted an offline or removal.
package struct HeartbeatWording {
  private let answer: HeartbeatsAfterOffline
  private let wording: Wording
  private var words: Localizer { wording.words }

  package init(_ answer: HeartbeatsAfterOffline, _ wording: Wording) {
    self.answer = answer
    self.wording = wording
  }

  /// "Heartbeats followed 2 offlines or removals. They brought no instance back."
  package var summary: RichText {
    guard answer.outcome != .unknown else { return words(WordingBeats.unseen) }
    var sentences: [WordingBeats] = []
    if answer.outcome == .incomplete { sentences.append(.incomplete) }
    let others = answer.requests.count - answer.effectCount
    if answer.effectCount > 0 {
      sentences.append(.cameBack(count: answer.effectCount))
      if others > 0 { sentences.append(.followedToo(count: others)) }
    } else if others > 0 {
      sentences.append(.followed(count: others))
      if !answer.requests.contains(where: { $0.effect == .unknown }) { sentences.append(.harmless) }
    } else {
      sentences.append(answer.examinedCount + answer.unidentifiedCount == 0 ? .noRequest : .absent)
    }
    if !answer.connections.isEmpty {
      sentences.append(.connections(count: answer.connections.count))
    }
    return sentences.map { words($0) }.joined(separator: words.gap)
  }

  /// Sentences about the filters, and about what cannot be seen.
  package var caveats: [RichText] {
    var notes = wording.caveats(answer.verdict, answer.outcome)
    if answer.unidentifiedCount > 0 {
      notes.append(words(WordingBeats.unidentified(count: answer.unidentifiedCount)))
    }
    return notes
  }

  /// A row for each request; `senders` is by the id of the operation.
  func table(
    _ requests: ArraySlice<HeartbeatsAfterOffline.Request>, senders: [String: InputText] = [:]
  ) -> Table {
    let rows = requests.map { request -> [RichText] in
      let beats = request.heartbeats
      return cells(of: request.operation) + [
        "\(beats.count)", effect(of: request),
        wording.clock.span(Facts.Interval(from: beats.first, to: beats.last)),
        senders[request.operation.id].map { words($0) } ?? RichText(),
        sender(of: request.operation),
      ]
    }
    return wording.questionTable(
      [.at, .request, .instance, .beats, .effect, .period, .sender, .by], rows)
  }

  /// At most `limit` rows, the longest first.
  package func connectionRows(limit: Int) -> Table {
    let rows = answer.connections.prefix(limit).map { connection -> [RichText] in
      let time = RoundedDuration(atLeastOneSecond: connection.openMs)
      return cells(of: connection.operation) + [
        connection.isOpen ? words(WordingBeats.stillOpen(time: time)) : words(time),
        words.code(connection.client), sender(of: connection.operation),
      ]
    }
    return wording.questionTable([.at, .request, .instance, .openFor, .connection, .by], rows)
  }

  package func document(senders: [String: InputText]) -> QuestionDocument {
    let limit = wording.questionRowLimit
    var document = QuestionDocument(
      .heartbeats, answer.outcome, answer.verdict, summary: summary, caveats: caveats, wording)
    document.append(
      table(answer.requests.prefix(limit), senders: senders), of: answer.requests.count, words)
    if !answer.connections.isEmpty { document.parts.append(.paragraph(words(WordingBeats.grpc))) }
    document.append(connectionRows(limit: limit), of: answer.connections.count, words)
    return document
  }

  private func cells(of operation: Facts.Operation) -> [RichText] {
    [
      operation.began.map(wording.clock.second) ?? "–", words(operation.kind),
      wording.instanceCell(operation.subject),
    ]
  }

  private func sender(of operation: Facts.Operation) -> RichText {
    guard let via = operation.via else { return RichText() }
    guard let address = operation.by?.address, !address.isEmpty else { return words(via) }
    return words(WordingBeats.sentBy(address: address, via: via))
  }

  func effect(of request: HeartbeatsAfterOffline.Request) -> RichText {
    switch request.effect {
    case .cameBack(let afterMs):
      .toned(
        words(WordingBeats.backAfter(time: RoundedDuration(atLeastOneSecond: afterMs))), .trouble)
    case .neverLeft: words(WordingBeats.neverLeft)
    case .stillArriving: words(WordingBeats.stillArriving)
    case .unknown: words(WordingBeats.unknownEffect)
    case .stayedOffline where request.operation.kind == .offline: words(WordingBeats.stayedOffline)
    case .stayedOffline: words(WordingBeats.stayedRemoved)
    }
  }
}
