package import Primitives

/// Words the heartbeats and connections that outlasted an offline or removal.
package struct HeartbeatWording {
  typealias Row = HeartbeatsAfterOffline.Row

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
    let (requests, connectionCount) = (answer.certainRequests, answer.connections.count)
    if answer.returnCount > 0 { sentences.append(.cameBack(count: answer.returnCount)) }
    let (listed, running) = (
      answer.count(of: .stayedListed, .neverLeft), answer.count(of: .stillRunning)
    )
    if listed > 0 { sentences.append(.keptListed(count: listed)) }
    if running > 0 { sentences.append(.stillRun(count: running)) }
    if !requests.isEmpty {
      sentences.append(.followed(count: requests.count))
      let isKnown = !requests.contains { $0.effect == .unknown }
      if isKnown, answer.returnCount == 0 { sentences.append(.harmless) }
    } else if answer.returnCount == 0 {
      sentences.append(.absent)
    }
    if connectionCount > 0 { sentences.append(.connections(count: connectionCount)) }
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

  /// The notable rows, by their effect, and a count of the others; a name or `--all` asks for those too.
  package func document(senders: [String: InputText]) -> QuestionDocument {
    var document = QuestionDocument(
      .heartbeats, answer.outcome, answer.verdict, summary: summary, caveats: caveats, wording)
    let showsAll = wording.options.showsAll || wording.narrowedTo != nil
    var counts: [RichText] = []
    for rows in answer.rows.filter({ showsAll || $0.ranOn || $0.effect == .cameBack }).grouped(
      by: \.effect)
    {
      let effect = rows[0].effect
      guard showsAll || effect.isNotable else {
        let count = effect == .unknown ? WordingBeats.unknownCount : WordingBeats.normalCount
        counts.append(words(count(rows.count)))
        continue
      }
      let shown = rows.prefix(wording.questionRowLimit)
      document.append(
        words(effect), table(shown, senders: senders), of: rows.count, hasLongEnd: true, words)
    }
    if !counts.isEmpty {
      let line = counts + [words(WordingQuestion.allLists)]
      document.parts.append(.paragraph(line.joined(separator: words.gap)))
    }
    return document
  }

  /// `senders` is by the id of the operation.
  func table(_ rows: ArraySlice<Row>, senders: [String: InputText] = [:]) -> Table {
    let cells = rows.map { row -> [RichText] in
      let story = sentences(about: row, from: senders[row.operation.id]) + [asker(of: row)]
      return [
        wording.clock.second(row.at), words(row.kind), wording.instanceCell(row.subject),
        story.compactMap(\.self).joined(separator: words.gap),
      ]
    }
    return wording.questionTable([.at, .request, .instance, .story], cells)
  }

  /// The effect on the lists, and what the client did.
  func sentences(about row: Row, from sender: InputText? = nil) -> [RichText?] {
    guard row.candidates.isEmpty else { return [effect(of: row)] + candidates(of: row) }
    let signs =
      row.heartbeats.map { heartbeats($0, from: sender) } ?? row.connection.map(connection)
    let silence = row.subject.ip == nil ? WordingBeats.noCandidate : .silent
    return [effect(of: row), end(ofReturn: row), signs ?? words(silence)]
  }

  private func effect(of row: Row) -> RichText? {
    let (nodes, time) = (
      NameList(row.listed.nodes), RoundedDuration(atLeastOneSecond: row.listed.milliseconds)
    )
    let text: WordingBeats
    switch row.effect {
    case .cameBack:
      let after = RoundedDuration(atLeastOneSecond: row.backAfterMs ?? 0)
      text =
        row.heartbeats?.revival.map { .backByBeat(at: wording.clock.second($0)) }
        ?? (row.isBackAfterStop ? .backAfterStop(time: after) : .back(time: after))
    case .neverLeft: text = .neverLeft
    case .stayedListed where row.listed.milliseconds == 0: text = .notAppliedOn(nodes: nodes)
    case .stayedListed where row.listed.isOver && row.listed.isInterrupted:
      text = .listedOnAndOff(nodes: nodes, time: time)
    case .stayedListed where row.listed.isOver: text = .stayedListed(nodes: nodes, time: time)
    case .stayedListed: text = .stillListed(nodes: nodes, time: time)
    case .stillRunning, .unknown: return nil
    case .stayedOffline: text = row.kind == .offline ? .stayedOffline : .stayedRemoved
    }
    return .toned(words(text), row.effect.isHarmful ? .trouble : nil)
  }

  private func end(ofReturn row: Row) -> RichText? {
    row.backForMs.map { words(WordingBeats.backFor(time: RoundedDuration(atLeastOneSecond: $0))) }
  }

  private func heartbeats(_ beats: Facts.SignsOfLife.Heartbeats, from sender: InputText?)
    -> RichText
  {
    let text = beats.goOn ? WordingBeats.beatsSoFar : WordingBeats.beatsUntil
    var parts = [text(beats.count, wording.clock.second(beats.last))]
    if let sender { parts.append(.sender(address: sender)) }
    if beats.refusedCount > 0 { parts.append(.refused(count: beats.refusedCount)) }
    return wording.asSentence(parts.map { words($0) }.joined(separator: words.comma))
  }

  private func connection(_ connection: HeartbeatsAfterOffline.Connection) -> RichText {
    let time = RoundedDuration(atLeastOneSecond: connection.openMs)
    let text: WordingBeats =
      switch (connection.client, connection.isOpen) {
      case (nil, true): .probablyRuns
      case (nil, false): .probablyRan(time: time)
      case (_, true): .stillOpen(time: time)
      case (_, false): .stayedOpen(time: time)
      }
    return words(text)
  }

  private func candidates(of row: Row) -> [RichText?] {
    func sentence(
      _ text: (RichText) -> WordingBeats, _ isOne: (HeartbeatsAfterOffline.Candidate) -> Bool
    ) -> RichText? {
      let addresses = row.candidates.filter(isOne).compactMap(\.subject.address).distinct
      return addresses.isEmpty ? nil : words(text(wording.codes(addresses)))
    }
    return [
      words(WordingBeats.onlyService),
      sentence({ .keptBeating(names: $0) }, { $0.heartbeats != nil }),
      sentence({ .stayedConnected(names: $0) }, { $0.connection != nil }),
      sentence({ .wentSilent(names: $0) }, { $0.heartbeats == nil && $0.connection == nil }),
    ]
  }

  private func asker(of row: Row) -> RichText? {
    guard let via = row.operation.via, let address = row.operation.by?.address, !address.isEmpty
    else { return nil }
    return words(WordingBeats.sentBy(address: address, via: via))
  }
}
