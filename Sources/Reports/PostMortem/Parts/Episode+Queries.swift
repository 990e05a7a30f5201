import Analysis
import Detectors

extension Episode {
  /// The findings of these rules that are more than a remark or a guess, worst first.
  func faults(_ rules: Rule...) -> [Report.Finding] {
    let ids = rules.map(\.rawValue)
    return findings.filter { $0.severity > .info && $0.verdict >= .likely && ids.contains($0.rule) }
  }

  /// The finding on failed calls that the summary describes, or else the one with the most calls.
  var mainCalls: Report.Finding? {
    if kind == .failedCalls { return mainFinding }
    return findings.filter { $0.calls != nil }.max { $0.calls?.count ?? 0 < $1.calls?.count ?? 0 }
  }

  /// The findings on empty services, except where a request removed a single instance and nothing came of it.
  var emptyServices: [Report.Finding] {
    let missed = Set(
      unresolvedIssues.filter { $0.operation == nil }.map(\.subject.service)
        + findings.map(\.calls?.service))
    return faults(.serviceEmpty).filter {
      kind == .emptyService || $0.nodes.operated == nil || $0.severity >= .warning
        || missed.contains($0.subject.service)
    }
  }

  /// The services that are empty at the end of the logs and have no finding that says so.
  var otherEmptyServices: [Report.UnresolvedIssue] {
    let known = Set(emptyServices.map(\.subject.serviceOnly))
    return unresolvedIssues.filter { $0.kind == "empty" && !known.contains($0.subject.serviceOnly) }
  }

  /// The worst finding that says why this instance was listed again after its offline or removal.
  func reappearance(of subject: Report.Subject) -> Report.Finding? {
    faults(
      .heartbeatAfterOffline, .reregisteredAfterOffline, .offlineForgotten, .offlineRecordExpired,
      .offlineLostInBurst, .undoneByPeer
    ).first { $0.subject.isSame(as: subject) && $0.measured["backAfterMs"] != nil }
  }

  /// Whether the period shares some time with the episode.
  func overlaps(from: Int64?, to: Int64?) -> Bool {
    to ?? .max >= interval.from ?? .min && (!isOver || from ?? .min <= interval.to ?? .max)
  }

  fileprivate var identity: [String?] {
    [
      nodeProblems.first?.id, findings.first?.id, operations.first?.id,
      unresolvedIssues.first?.text.en, host,
    ]
  }
}

extension Report.Finding {
  /// The start of the last period in which a service had no instance.
  var lastEmptiedAt: Int64? { interval.to.map { $0 - (measured["emptyMs"] ?? 0) } }
}

extension ReportSections {
  /// The episodes that the report describes before this one.
  func episodes(before episode: Episode) -> [Episode] {
    Array(episodes.prefix { $0.identity != episode.identity })
  }

  /// The histories of the instances that the episode's operations and findings are about, the main one first.
  func instanceHistories(of episode: Episode) -> [Report.Timeline] {
    var remaining = Dictionary(grouping: report.timelines) { [$0.subject.service, $0.subject.ip] }
    let subjects = episode.operations.map(\.guess.subject) + episode.subjects
    return (subjects + episode.findings.map(\.subject)).compactMap { subject in
      let key = [subject.service, subject.ip]
      let matches = remaining[key]?.filter { $0.subject.isSame(as: subject) } ?? []
      // A history without a port is a second view of the same instance.
      guard let best = matches.first(where: { $0.subject.port != nil }) ?? matches.first else {
        return nil
      }
      remaining[key]?.removeAll { $0.subject.isSame(as: best.subject) }
      return best
    }
  }

  /// The distinct names in order, as in "node1, node2 and node3".
  func enumeration(_ names: [String]) -> RichText {
    localized(Wording.list(Set(names).sorted()))
  }

  /// Names an instance, or says as much of it as is known.
  func instanceName(_ subject: Report.Subject) -> RichText {
    if subject.ip != nil { return self.subject(subject.short) }
    guard subject.service != nil else { return words(WordingMilestone.someInstance) }
    return words(WordingImpact.oneOf, ["service": self.subject(subject.serviceOnly)])
  }

  /// The services, or else the addresses, that these calls went to.
  func targets(of calls: [Report.FailedCalls]) -> RichText {
    let names = calls.compactMap { $0.service ?? $0.instance }
    return names.isEmpty ? words(WordingCalls.someService) : enumeration(names)
  }

  /// Ends a clause with the time of the episode, if the logs have one, and a full stop.
  func sentence(_ clause: RichText, during episode: Episode) -> RichText {
    sentence(clause, during: episode.interval, isOver: episode.isOver)
  }

  func sentence(_ clause: RichText, during interval: Report.Interval, isOver: Bool) -> RichText {
    guard let from = interval.from, clock.isKnown(from) else { return asSentence(clause) }
    let time =
      isOver
      ? clock.span(interval, isOver: true) : words(WordingNote.opened, ["time": clock.second(from)])
    return words(WordingImpact.during, ["what": clause, "time": time]) + words.stop
  }
}
