import Primitives

/// What a report of several incidents says about all of them: a paragraph at its start, and the actions at its end.
struct ReportSummary: SectionBuilder {
  let wording: Wording

  private var incidents: [Incident] { wording.incidents }

  /// The period, the time of wrong lists, the services, the worst incident, and a cause that repeats.
  var paragraph: RichText {
    let period = Facts.Interval(around: incidents.map(\.period))
    let count = words(WordingOverall.incidents(count: incidents.count))
    let isDated = period.from.map(clock.isKnown) == true
    let opening = wording.asSentence(
      isDated ? wording.dated(count, period, isOver: incidents.allSatisfy(\.isOver)) : count)
    return ([opening] + harm + [worst, repeatedCause].compactMap(\.self)).joined(
      separator: words.gap)
  }

  /// The time in which some list of these rows was wrong.
  static func wrongTime(_ rows: [Facts.WrongListing]) -> RoundedDuration {
    RoundedDuration(atLeastOneSecond: rows.mergingOverlaps.reduce(0) { $0 + $1.milliseconds })
  }

  private var harm: [RichText] {
    let rows = incidents.flatMap(\.harm.rows)
    guard !rows.isEmpty else { return [] }
    let services = rows.filter { $0.subject.service != nil }.grouped(by: \.subject.listedService)
      .sorted(on: { $0.reduce(0) { $0 + $1.milliseconds } }, by: >).map(\.[0].subject.serviceOnly)
    let time = words(WordingOverall.wrongTime(time: Self.wrongTime(rows)))
    guard !services.isEmpty else { return [time] }
    return [
      time,
      words(WordingOverall.services(count: services.count, names: wording.firstFew(services))),
    ]
  }

  private var worst: RichText? {
    guard let first = incidents.first, let number = first.number else { return nil }
    return words(WordingOverall.worst(number: number, title: IncidentSummary(first, wording).title))
  }

  private var repeatedCause: RichText? {
    let alike = incidents.filter {
      $0.mainProblem?.kind != nil && $0.mainProblem?.kind != .unidentified
    }
    .grouped(by: \.mainProblem?.kind).max { $0.count < $1.count }
    guard let alike, alike.count > 1, let kind = alike[0].mainProblem?.kind else { return nil }
    return words(WordingOverall.repeated(kind: kind, numbers: numbers(of: alike)))
  }

  /// The actions of these chapters, each once, with the incidents that call for it.
  func actions(of chapters: [IncidentChapter]) -> [DocumentBlock] {
    let builder = StatementBuilder(wording)
    let all = chapters.flatMap { chapter in
      builder.statements(of: chapter.incident).filter { $0.role == .action }.map {
        (incident: chapter.incident, statement: $0)
      }
    }
    let items = all.grouped { $0.statement.topic ?? .item($0.statement.text.plainText) }.map {
      alike in
      var text = wording.paragraph([alike[0].statement])
      // The time of one incident is not that of the others.
      if alike.count > 1, case .advice(let advice) = alike[0].statement.topic {
        text = wording.localized(advice)
      }
      let incidents = alike.map(\.incident).filter { $0.number != nil }
      guard !incidents.isEmpty else { return text }
      return text + words.gap
        + words(
          WordingOverall.ofIncidents(
            count: Set(incidents.map(\.number)).count, numbers: numbers(of: incidents)))
    }
    return items.isEmpty ? [] : [.checklist(items)]
  }

  private func numbers(of incidents: [Incident]) -> RichText {
    words(NameList(Set(incidents.compactMap(\.number)).sorted().map { InputText(String($0)) }))
  }
}
