import Primitives

/// The parts of the answer for application logs that are longer than an excerpt.
extension ShortAnswerBuilder {
  /// An error this close to the end of an application's log may have ended it, in ms.
  private static let lastLinesMs = OwnDuration.seconds(10)

  /// Sentences on whether each application's latest start succeeded; empty if no start was logged.
  func lastStarts() -> [RichText] {
    guard facts.input == .history(.applications) else { return [] }
    // A critical error at the end of a log may come from a start that failed before logging its first line.
    let criticalErrors = standaloneFindings.filter { $0.isOngoing && $0.severity == .critical }
    let failing = facts.nodes.filter { node in
      let end = node.logs.compactMap(\.span.to).max() ?? 0
      return criticalErrors.contains {
        $0.nodes.affected == [node.id] && end - ($0.interval.to ?? end) < Self.lastLinesMs
      }
    }.map(\.id)
    let failed = facts.lastStarts.filter { !$1 }.keys.sorted()
    let worked = facts.lastStarts.filter { $1 && !failing.contains($0) }.keys.sorted()
    let parts = [(failed, WordingAnswer.lastStartOpen), (worked, WordingAnswer.lastStartWorked)]
    let sentences = parts.filter { !$0.0.isEmpty }.map { names, says in
      let isAll = names.count == facts.nodes.count && names.count > 1 && failed.isEmpty
      return words(
        says(isAll ? WordingAnswer.everyApplication : wording.abbreviatedList(names, 2)))
    }
    return sentences.isEmpty ? [] : [sentences.joined(separator: words.gap)]
  }

  /// Connection failures that begin within this many ms of each other may share a cause.
  private static let maxGapMs = OwnDuration.minutes(2)

  /// A hint at a common cause if applications lost several remote hosts or services within `maxGapMs`; otherwise empty.
  func commonCause() -> [RichText] {
    guard facts.input == .history(.applications) else { return [] }
    let lost = wording.tasks.map { $0.asFinding(among: facts.findings) }.filter {
      $0.lost != nil && !$0.isOld
    }
    let isShared = lost.contains { one in
      lost.contains {
        $0.lost != one.lost
          && abs(($0.interval.from ?? 0) - (one.interval.from ?? 0)) <= Self.maxGapMs
      }
    }
    return isShared ? [words(WordingAnswer.commonCause)] : []
  }

  /// A sentence with the error's count and the location of its last line.
  func proof(of error: Facts.Finding) -> [Statement] {
    guard facts.input == .history(.applications), error.isLoggedError,
      let last = error.evidence.map(Facts.Evidence.number).max(),
      let line = facts.evidence.read([Facts.Evidence.id(last)]).first, let time = time(line.at)
    else { return [] }
    let count = error.measured[.count] ?? 1
    let place = words.code("\(line.file):\(line.line)")
    let says: WordingAnswer =
      count > 1 ? .lastLine(count: count, place: place, time: time) : .onlyLine(place: place)
    return [Statement(.proof, words(says))]
  }

  /// One entry for similar application errors that have ended, described by the latest.
  ///
  /// Most come from the application's own code, and recent ones matter most.
  func entry(ofApplications errors: [Facts.Finding]) -> Entry {
    let alike = errors.sorted { $0.interval.to ?? 0 > $1.interval.to ?? 0 }
    let all = interval(of: alike)
    let isAboutNacos = alike[0].isAboutNacos
    let isSevere = isAboutNacos || alike.contains { $0.severity == .critical }
    let isTask = wording.tasks.contains { $0.kind == .findings(like: alike[0]) }
    // Without a later start, only silence suggests that the error has ended.
    let advice = isRecent(all) && facts.lastStarts.isEmpty && !isTask ? alike[0].advice : []
    return Entry(
      at: all.from ?? 0, time: clock.span(all),
      statements: [
        Statement(
          .harm, title(of: alike, then: SimilarFindingsWording(wording).pauses(in: errors)))
      ]
        + first(.action, of: advice),
      weight: isSevere && isRecent(all) ? .outage : isSevere || isRecent(all) ? .fault : .context,
      // Rank Nacos errors above other errors of the same day.
      rank: (all.to ?? 0) + (isAboutNacos ? CivilCalendar.day : 0), evidence: alike[0].evidence)
  }

  /// True for a minor application error that has ended and that no pattern explains.
  func isOwnError(_ one: Facts.Finding) -> Bool {
    facts.input == .history(.applications) && one.isLoggedError && one.severity == .notice
      && !one.isOngoing
      && one.variant == LoggedError.unknown && one.reason.isEmpty
  }

  /// An entry for the latest unexplained application error, which users notice first, with a count of earlier ones.
  func lastOwnError() -> Entry? {
    let all = standaloneFindings.filter(isOwnError)
    guard let last = all.max(by: { $0.interval.to ?? 0 < $1.interval.to ?? 0 }) else { return nil }
    var entry = entry(ofApplications: [last])
    if all.count > 1 {
      entry.statements[0].text +=
        words.gap + words(WordingAnswer.earlierErrors(count: all.count - 1))
    }
    return entry
  }
}
