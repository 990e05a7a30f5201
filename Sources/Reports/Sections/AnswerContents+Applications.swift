internal import Analysis

/// What the answer says of applications whose logs are more than a few lines.
extension AnswerContents {
  /// How the last starts of applications went; nothing where no line tells.
  func lastStarts() -> [Phrase] {
    guard report.isHistoryOfApplications else { return [] }
    // A log that ends with a grave error may end with a start that failed before it said that it began.
    let grave = alone.filter { $0.goesOn && $0.severity == .critical }
    let failing = report.nodes.filter { node in
      let end = node.logs.compactMap(\.span.to).max() ?? 0
      return grave.contains {
        $0.nodes.affected == [node.id] && end - ($0.interval.to ?? end) < 10_000
      }
    }.map(\.id)
    let failed = report.lastStarts.filter { !$1 }.keys.sorted()
    let worked = report.lastStarts.filter { $1 && !failing.contains($0) }.keys.sorted()
    let parts = [(failed, WordingAnswer.lastStartOpen), (worked, .lastStartWorked)]
    let sentences = parts.filter { !$0.0.isEmpty }.map { names, says in
      let isAll = names.count == report.nodes.count && names.count > 1 && failed.isEmpty
      return words(
        says, ["names": isAll ? words(WordingAnswer.everyApplication) : sections.some(names, 2)])
    }
    return sentences.isEmpty ? [] : [sentences.joined(separator: words.gap)]
  }

  /// Connections that fail within this of each other may have one cause, in ms.
  private static let together: Int64 = 120_000

  /// That several servers are out of reach at once, which are tasks of their own; nothing where that is not so.
  func commonCause() -> [Phrase] {
    guard report.isHistoryOfApplications else { return [] }
    let lost = sections.tasks.map { $0.asFinding(of: report) }.filter {
      $0.lost != nil && !$0.isOld
    }
    let isShared = lost.contains { one in
      lost.contains {
        $0.lost != one.lost
          && abs(($0.interval.from ?? 0) - (one.interval.from ?? 0)) <= Self.together
      }
    }
    return isShared ? [words(WordingAnswer.commonCause)] : []
  }

  /// How often an error was logged, and where its last line stands.
  func proof(of error: Report.Finding) -> [Phrase] {
    guard report.isHistoryOfApplications, error.isLoggedError,
      let last = error.evidence.map(Report.Evidence.number).max(),
      let line = sections.records([Report.Evidence.id(last)]).first, let time = time(line.at)
    else { return [] }
    let count = error.measured["count"] ?? 1
    let places: [String: Phrase] = [
      "count": "\(count)", "time": time, "place": .code("\(line.file):\(line.line)"),
    ]
    return [words(count > 1 ? WordingAnswer.lastLine : .onlyLine, places)]
  }

  /// Alike errors of applications that are over, as they were last: most are of their own code, and the latest are missed most.
  func entry(ofApplications errors: [Report.Finding]) -> Entry {
    let alike = errors.sorted { $0.interval.to ?? 0 > $1.interval.to ?? 0 }
    let all = interval(of: alike)
    let isOfNacos = ["Nacos", "instance", "9848"].contains { alike[0].title.en.contains($0) }
    let isGrave = isOfNacos || alike.contains { $0.severity == .critical }
    let isTask = sections.tasks.contains { $0.group == alike[0].kind }
    // Where no later start is known, only silence may say that it is over.
    let advice = alike[0].advice.prefix(
      isRecent(all) && report.lastStarts.isEmpty && !isTask ? 1 : 0)
    return Entry(
      at: all.from ?? 0, time: clock.span(all, isOver: true),
      lines: [title(of: alike) + pauses(in: errors)]
        + advice.map { sections.ended(sections.say($0)) },
      weight: isGrave && isRecent(all) ? .outage : isGrave || isRecent(all) ? .fault : .context,
      // Trouble with Nacos goes before the others of its day.
      rank: (all.to ?? 0) + (isOfNacos ? Civil.day : 0), evidence: alike[0].evidence)
  }

  /// Whether it is over, and no pattern says more of it than its line does.
  func isOwnError(_ one: Report.Finding) -> Bool {
    report.isHistoryOfApplications && one.isLoggedError && one.severity == .notice && !one.goesOn
      && one.variant == LoggedFault.unknown && one.reason.isEmpty
  }

  /// The latest of these, with the others as a count: whoever opens the log sees it first.
  func lastOwnError() -> Entry? {
    let all = alone.filter(isOwnError)
    guard let last = all.max(by: { $0.interval.to ?? 0 < $1.interval.to ?? 0 }) else { return nil }
    var entry = entry(ofApplications: [last])
    if all.count > 1 {
      entry.lines[0] +=
        words.gap + words(WordingAnswer.earlierErrors, ["count": "\(all.count - 1)"])
    }
    return entry
  }
}
