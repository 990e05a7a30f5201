import Primitives

/// Words the timeline of a few lines: an entry for each series, then what follows from them together.
struct ExcerptWording: WordingClient {
  let wording: Wording
  let timeline: ExcerptTimeline

  var entries: [ShortAnswer.Entry] {
    var said: [RichText] = []
    let rows = timeline.rows.enumerated().map { index, series in
      let all =
        (timeline.explained.contains(index) ? consequence(of: series) : [])
        + (timeline.explainsLines ? states(of: series) : [])
      let notes = all.filter { !said.contains($0) }
      said += notes
      let explanation =
        notes.isEmpty ? [] : [Statement(.explanation, notes.joined(separator: words.gap))]
      return ShortAnswer.Entry(
        at: series.times.first ?? 0, time: clock.secondIfKnown(series.times.first),
        statements: [Statement(.harm, row(series))] + explanation,
        weight: series.effect == .routine ? .ordinary : .context)
    }
    return rows
      + timeline.relations.map { address, relation in
        let text = words(sentence(relation, about: InputText(address)))
        return ShortAnswer.Entry(at: .max, statements: [Statement(.harm, text)])
      }
  }

  /// What the lines say, their values, and how often they came.
  private func row(_ series: LineSeries) -> RichText {
    var text = wording.localized(series.pattern.says.message)
    let reason = series.values[.exception].isEmpty ? series.reason : nil
    let values =
      values(of: series).map { words($0) }
      + [reason].compactMap { $0.map { wording.localized($0.message) } }
    if !values.isEmpty {
      text = words(
        WordingExcerpt.withValues(says: text, values: values.joined(separator: words.semicolon)))
    }
    let remarks = [rhythm(of: series), series.pattern.isHarmless ? .harmless : nil].compactMap(
      \.self)
    if !remarks.isEmpty {
      let list = remarks.map { words($0) }.joined(separator: words.semicolon)
      text = words(WordingExcerpt.withRemarks(remarks: list, text: text))
    }
    return wording.asSentence(text)
  }

  private func values(of series: LineSeries) -> [WordingExcerpt] {
    let named = LineValues.Role.allCases.compactMap { role -> WordingExcerpt? in
      let texts = series.values[role]
      guard !texts.isEmpty, role != .outcome || !series.isOperation else { return nil }
      let names = NameList(texts.map { InputText($0) })
      return switch role {
      case .address, .outcome, .exception: .plain(names: names)
      case .service: .service(names: names)
      case .namespace: .namespace(names: names)
      case .group: .group(names: names)
      case .cluster: .cluster(names: names)
      case .size: texts == ["0"] ? .empty : .size(names: names)
      case .node: .node(names: names)
      case .subscriber: .subscriber(names: names)
      case .sender: .sender(names: names)
      }
    }
    return named
      + (facts.nodes.count > 1 && !series.nodes.isEmpty
        ? [.loggedBy(names: NameList(series.nodes))] : [])
  }

  private func rhythm(of series: LineSeries) -> WordingExcerpt? {
    let count = series.times.count
    return switch series.rhythm {
    case .untimed, .once: series.lineCount > 1 ? .lines(count: series.lineCount) : nil
    case .regular(let ms): .regular(count: count, interval: RoundedDuration(atLeastOneSecond: ms))
    case .irregular(let ms):
      .irregular(count: count, longest: RoundedDuration(atLeastOneSecond: ms))
    }
  }

  /// A failure that has not gone on yet also gets what it would mean if it did.
  private func consequence(of series: LineSeries) -> [RichText] {
    guard let consequence = series.consequence else { return [] }
    let repeats = wording.localized(consequence.repeats.message)
    var sentences = [series.goesOn ? repeats : wording.localized(consequence.once.message)]
    if series.hasTimedOut { sentences.insert(words(WordingExcerpt.timedOut), at: 0) }
    if !series.goesOn, series.effect == .failure {
      sentences.append(words(WordingExcerpt.ifItGoesOn(meaning: repeats)))
    }
    if let timeout = series.shortTimeoutMs {
      return [
        words(WordingExcerpt.shortTimeout(timeout: RoundedDuration(atLeastOneSecond: timeout)))
      ]
    }
    if let age = series.oldBeatAgeMs, series.effect == .expiry {
      return sentences + [words(WordingExcerpt.oldBeat(age: RoundedDuration(age)))]
    }
    return sentences + [wording.localized(consequence.decides.message)]
  }

  /// Whatever in the lines would explain missing calls.
  private func states(of series: LineSeries) -> [RichText] {
    guard series.showsStates, !series.isOperation else { return [] }
    var sentences = LineValues.State.allCases.compactMap { state in
      series.values.states[state].flatMap {
        ListReading.sentence(on: .init(state), of: $0.map { InputText($0) })
      }
    }.map { words($0) }
    if series.values[.size] == ["0"] { sentences.append(words(WordingExcerpt.emptyList)) }
    if series.isRequestOutsideDefaults { sentences.append(words(WordingExcerpt.otherScope)) }
    return sentences
  }

  private func sentence(_ relation: ExcerptTimeline.Relation, about address: InputText)
    -> WordingExcerpt
  {
    switch relation {
    case .expiredDespiteHeartbeat(let ms):
      .contradiction(address: address, gap: RoundedDuration(atLeastOneSecond: ms))
    case .heartbeatAfterRemoval(let ms):
      .beatsOn(address: address, gap: RoundedDuration(atLeastOneSecond: ms))
    case .returned(let ms): .returned(address: address, gap: RoundedDuration(atLeastOneSecond: ms))
    }
  }
}
