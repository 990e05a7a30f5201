import Primitives

extension Wording {

  /// The histories of the instances that the incident's operations and findings are about, the main one first.
  func instanceHistories(of incident: Incident) -> [Facts.Timeline] {
    let all = facts.timelines
    var remaining = Dictionary(grouping: all.indices) { all[$0].subject.ip }
    let subjects = incident.operations.map(\.guess.subject) + incident.subjects
    return (subjects + incident.findings.map(\.subject)).compactMap { subject in
      let matches =
        remaining[subject.ip]?.filter {
          all[$0].subject.service == subject.service && all[$0].subject.isSame(as: subject)
        } ?? []
      // A history without a port is a second view of the same instance.
      guard let best = matches.first(where: { all[$0].subject.port != nil }) ?? matches.first else {
        return nil
      }
      remaining[subject.ip]?.removeAll {
        all[$0].subject.service == subject.service && all[$0].subject.isSame(as: all[best].subject)
      }
      return all[best]
    }
  }

  /// The title of the first finding with the subjects of the others.
  func title(ofSimilar alike: [Facts.Finding]) -> RichText {
    let title = localized(alike[0].title)
    let says = title + similarSuffix(alike[0], in: alike)
    // With several applications, name those that logged the error.
    let names = alike.flatMap(\.nodes.affected).distinct
    guard facts.input.logs == .applications, facts.nodes.count > 1, !names.isEmpty,
      alike[0].isLoggedError, alike[0].titleFields["node"] == nil
    else { return says }
    let isAlike = alike.allSatisfy { $0.title == alike[0].title }
    return abbreviatedList(names, Self.maxNames) + words.colon + (isAlike ? title : says)
  }

  /// The distinct names in order, as in "node1, node2 and node3".
  func enumeration(_ names: [InputText]) -> NameList { NameList(Set(names).sorted()) }

  /// Names an instance, or says as much of it as is known.
  func instanceName(_ subject: Facts.Subject) -> RichText {
    if subject.ip != nil { return self.subject(subject.short) }
    guard subject.service != nil else { return words(WordingMilestone.someInstance) }
    return words(WordingImpact.oneOf(service: self.subject(subject.serviceOnly)))
  }

  /// The services, or else the addresses, that these calls went to.
  func targets(of calls: [Facts.FailedCalls]) -> RichText {
    let names = calls.compactMap { $0.service ?? $0.instance }
    return names.isEmpty ? words(WordingCalls.someService) : words(enumeration(names))
  }

  /// Ends a clause with the time of the incident, if the logs have one, and a full stop.
  func sentence(_ clause: RichText, during incident: Incident) -> RichText {
    sentence(clause, during: incident.interval, isOver: incident.isOver)
  }

  func sentence(_ clause: RichText, during interval: Facts.Interval, isOver: Bool) -> RichText {
    asSentence(dated(clause, interval, isOver: isOver))
  }

  /// The clause with its period in parentheses, if the logs have times.
  func dated(_ clause: RichText, _ interval: Facts.Interval, isOver: Bool = true) -> RichText {
    guard let from = interval.from, clock.isKnown(from) else { return clause }
    return words(WordingSummary.during(time: period(interval, isOver: isOver), what: clause))
  }

  /// Joins a statement and its cause, with a word of doubt unless the cause is proved.
  func because(_ what: RichText, _ cause: RichText, _ verdict: Certainty) -> RichText {
    words(
      verdict == .proved
        ? WordingSummary.because(cause: cause, what: what)
        : verdict == .likely
          ? .probablyBecause(cause: cause, what: what) : .possiblyBecause(cause: cause, what: what))
  }

  /// A range of times, or "since" and its start if it has no end yet.
  func period(_ interval: Facts.Interval, isOver: Bool) -> RichText {
    guard !isOver, let from = interval.from else { return clock.span(interval) }
    return words(WordingNote.opened(time: clock.second(from)))
  }
}
