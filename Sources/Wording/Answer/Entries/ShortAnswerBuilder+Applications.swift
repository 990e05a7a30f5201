import Primitives

// The parts of the answer for application logs that are longer than an excerpt.
extension ShortAnswerBuilder {
  /// An error this close to the end of an application's log may have ended it, in ms.
  private static let lastLinesMs = OwnDuration.seconds(10)
  /// Connection failures that begin within this many ms of each other may share a cause.
  private static let maxGapMs = OwnDuration.minutes(2)

  /// Whether each application's latest start succeeded, and a hint at a common cause of their errors.
  func applicationNotes() -> [RichText] {
    guard isApplicationHistory else { return [] }
    var notes = [lastStarts()].filter { !$0.isEmpty }
    if hasLostSeveralAtOnce { notes.append(words(WordingAnswer.commonCause)) }
    return notes
  }

  private func lastStarts() -> RichText {
    // A critical error at the end of a log may come from a start that failed before logging its first line.
    let criticalErrors = standaloneFindings.filter { $0.isOngoing && $0.severity == .critical }
    let failing = facts.nodes.filter { node in
      let lastLines = Facts.Interval(around: node.logs.map(\.span)).end - Self.lastLinesMs
      return criticalErrors.contains {
        $0.nodes.affected == [node.id] && $0.interval.upperBound > lastLines
      }
    }.map(\.id)
    let failed = facts.lastStarts.filter { !$1 }.keys.sorted()
    let worked = facts.lastStarts.filter { $1 && !failing.contains($0) }.keys.sorted()
    if failed.isEmpty, worked.count > 1, worked.count == facts.nodes.count {
      return words(WordingAnswer.lastStartWorked(names: WordingAnswer.everyApplication))
    }
    return [(failed, WordingAnswer.lastStartOpen), (worked, WordingAnswer.lastStartWorked)]
      .filter { names, _ in !names.isEmpty }
      .map { names, message in words(message(wording.abbreviatedList(names, 2))) }
      .joined(separator: words.gap)
  }

  /// True if applications lost several remote hosts or services within `maxGapMs`.
  private var hasLostSeveralAtOnce: Bool {
    let losses = wording.tasks.map { $0.asFinding(among: facts.findings) }
      .filter { $0.lost != nil && !$0.isOld }
    return losses.contains { loss in
      losses.contains {
        $0.lost != loss.lost && abs($0.interval.start - loss.interval.start) <= Self.maxGapMs
      }
    }
  }

  /// A sentence with the error's count and the location of its last line.
  func proof(of error: Facts.Finding) -> [Statement] {
    guard isApplicationHistory, error.isLoggedError,
      let last = error.evidence.map(Facts.Evidence.number).max(),
      let line = facts.evidence.read([Facts.Evidence.id(last)]).first, let time = time(line.at)
    else { return [] }
    let place = words.code("\(line.file):\(line.line)")
    let count = error.measured[.count] ?? 1
    let message: WordingAnswer =
      count > 1 ? .lastLine(count: count, place: place, time: time) : .onlyLine(place: place)
    return [Statement(.proof, words(message))]
  }

  /// One entry for similar application errors that have ended, described by the latest.
  ///
  /// Most come from the application's own code, and recent ones matter most.
  func entry(ofApplications errors: [Facts.Finding]) -> Entry {
    let alike = errors.sorted(on: \.interval.end, by: >)
    let latest = alike[0]
    let period = alike.wholeInterval
    let isSevere = latest.isAboutNacos || alike.contains { $0.severity == .critical }
    var entry = event(
      title(of: alike, then: SimilarFindingsWording(wording).pauses(in: errors)),
      at: period.from, label: clock.span(period), evidence: latest.evidence)
    if isSevere, isRecent(period) { entry.weight = .outage }
    if !isSevere, !isRecent(period) { entry.weight = .context }
    // Rank Nacos errors above other errors of the same day.
    entry.rank = period.end + (latest.isAboutNacos ? CivilCalendar.day : 0)
    // Without a later start, only silence suggests that the error has ended.
    if isRecent(period), facts.lastStarts.isEmpty, !hasTask(like: latest) {
      entry.statements += first(.action, of: latest.advice)
    }
    return entry
  }

  /// True for a minor application error that has ended and that no pattern explains.
  func isOwnError(_ finding: Facts.Finding) -> Bool {
    isApplicationHistory && finding.isLoggedError && finding.severity == .notice
      && !finding.isOngoing && finding.variant == LoggedError.unknown && finding.reason.isEmpty
  }

  /// An entry for the latest unexplained application error, which users notice first, with a count of earlier ones.
  func lastOwnError() -> Entry? {
    let all = standaloneFindings.filter(isOwnError)
    guard let last = all.max(by: { $0.interval.end < $1.interval.end }) else { return nil }
    var entry = entry(ofApplications: [last])
    guard all.count > 1 else { return entry }
    entry.statements[0].text += words.gap + words(WordingAnswer.earlierErrors(count: all.count - 1))
    return entry
  }
}
