internal import Analysis

/// The "what happened" part of the answer: node problems, instance faults and user operations.
extension AnswerContents {
  /// The entries about past events, in time order.
  func happened() -> [Entry] {
    let lagged = laggedOperations()
    let told = faults(besides: lagged.operations)
    let context = explaining(besides: told.operations)
    let all =
      entries(report.disturbances.filter(\.isOver)) + lagged.entries + told.entries
      + context.entries
      + ordinary(besides: told.operations.union(context.operations))
      + [stillEmpty(), lastOwnError()].compactMap(\.self)
    return all.sorted { $0.at < $1.at }
  }

  /// The answer entries for past or ongoing node problems.
  ///
  /// A rolling restart, a repeated problem of one node, and a problem of many nodes are each one entry.
  func entries(_ disturbances: [Report.Disturbance]) -> [Entry] {
    Trouble.of(disturbances).map { trouble in
      let areOver = trouble.first.isOver
      let consequences = sections.kinds(
        of: trouble.all.flatMap { sections.consequences(of: $0) }
          .filter { $0.severity >= .warning && $0.isOfInstance && !repeatsLag($0) })
      let advice = areOver ? Phrase() : advice(sections.advice(trouble))
      var lines = [sections.ended(says(trouble)) + advice]
      // Ongoing problems all report the same missing instances.
      for line in trouble.all.flatMap({ sections.lacking($0) }) where !lines.contains(line) {
        lines.append(line)
      }
      lines += consequences.prefix(AnswerContents.named).map { title($0.first, $0.count) }
      // The operator of a single server already knows about its restarts.
      let isRoutine = report.nodes.count == 1 && trouble.first.kind == "down" && lines.count == 1
      return Entry(
        at: trouble.first.interval.from ?? 0, time: clock.span(trouble.interval, isOver: areOver),
        lines: lines, gist: sections.ended(says(trouble)),
        weight: !areOver ? .fault : isRoutine ? .context : .outage,
        evidence: trouble.first.evidence)
    }
  }

  /// The title of a group of node problems, with the nodes or times if there are several.
  private func says(_ trouble: Trouble) -> Phrase {
    let title = sections.title(trouble)
    if trouble.isFolded {
      return trouble.names.count == 1 ? title : title + words.colon + sections.some(of: trouble)
    }
    guard trouble.all.count > 1 else { return title }
    // Restarts of a single node are not a rolling restart.
    let isRow = trouble.first.isRestart && trouble.names.count > 1
    let times = trouble.all.map { one in
      let time = clock.span(one.interval, isOver: one.isOver)
      return isRow ? "\(sections.list(one.nodes)) \(time)" : time
    }
    return (isRow ? words(WordingAnswer.restarts) : title) + words.colon
      + times.joined(separator: words.comma)
  }

  /// The entries for the operations in `longestLags`, and the indices of those operations.
  private func laggedOperations() -> (entries: [Entry], operations: Set<Int>) {
    let entries = longestLags.enumerated().compactMap { order, index in
      var entry = entry(report.operations[index], order == 0 ? .outage : .fault)
      // It names its cause, so it can stand in for the entry of that node problem.
      if order == 0 { entry?.rank = 1 }
      return entry
    }
    return (entries, Set(longestLags))
  }

  /// True if the sentence about the finding's operation already says the same.
  private func repeatsLag(_ finding: Report.Finding) -> Bool {
    [Rule.syncDelay, .syncMissing, .splitView].contains(Rule(rawValue: finding.rule))
      && sections.index.operation(of: finding).map(longestLags.contains) == true
  }

  /// Entries for faults that have ended, one per kind, each preceded by the operation that caused it.
  private func faults(besides described: Set<Int>) -> (entries: [Entry], operations: Set<Int>) {
    var operations = described
    let over = alone.filter { $0.severity >= .warning && !$0.goesOn && !repeatsLag($0) }
    let advised = Set(sections.tasks.map { $0.asFinding(of: report).advice.first?.en })
    let entries = over.grouped(by: \.kind).map { alike in
      let first = alike[0]
      // Node and application faults get a duration and advice for the next time.
      if !first.isOfInstance, first.healed == true {
        if report.isHistoryOfApplications { return entry(ofApplications: alike) }
        // In long logs other events matter more than this advice, so give it its own line, which is dropped first.
        let isApart = first.isLoggedError && !report.isExcerpt
        let all = interval(of: alike)
        let isKnown = isApart && isMendedByStart(alike) || advised.contains(first.advice.first?.en)
        let advice = isRecent(all) && !isKnown ? first.advice : []
        let apart = advice.prefix(1).map { sections.ended(sections.say($0)) }
        let said = title(of: alike) + (isApart ? pauses(in: alike) : Phrase())
        return Entry(
          at: first.interval.from ?? 0, time: clock.span(all, isOver: true),
          lines: isApart ? [said] + apart : [said + self.advice(advice)] + why(first),
          weight: first.severity == .critical && isRecent(all) ? .outage : .fault,
          evidence: first.evidence)
      }
      var lines = [title(of: alike) + outcome(alike)]
      var at = first.interval.from
      if let place = sections.index.operation(of: first), operations.insert(place).inserted,
        let says = sentence(report.operations[place])
      {
        lines.insert(says, at: 0)
        at = report.operations[place].began ?? at
      }
      let time = lines.count > 1 ? time(at) : time(of: alike)
      return Entry(at: at ?? 0, time: time, lines: lines, evidence: first.evidence)
    }
    return (entries, operations)
  }

  /// A note that the errors were intermittent within their time range; empty if they were continuous.
  func pauses(in errors: [Report.Finding]) -> Phrase {
    let all = interval(of: errors)
    guard let from = all.from, let to = all.to, to - from > 60_000,
      errors.contains(where: { $0.measured["episodes"] != nil })
    else { return Phrase() }
    let count = errors.reduce(0) { $0 + ($1.measured["count"] ?? 1) }
    return words.gap + words(WordingAnswer.cameAndWent, ["count": "\(count)"])
  }

  /// An entry for services that are still empty but are not tasks, the most recently emptied first.
  private func stillEmpty() -> Entry? {
    func since(_ one: Report.Finding) -> Int64 {
      (one.interval.to ?? 0) - (one.measured["emptyMs"] ?? 0)
    }
    let all = alone.filter(\.isStillEmpty).sorted { since($0) > since($1) }
    guard let last = all.first, let first = all.last else { return nil }
    let names = all.compactMap { sections.name($0.subject) }
    let some = sections.some(names, 2 * AnswerContents.named, separator: words.listComma)
    return Entry(
      at: since(first), time: span(Report.Interval(from: since(first), to: since(last))),
      lines: [words(WordingAnswer.stillEmpty, ["names": some, "count": "\(all.count)"])],
      weight: isRecent(Report.Interval(to: since(last))) ? .outage : .context,
      evidence: last.evidence)
  }

  /// A sentence on whether empty services got instances again; empty for other findings.
  private func outcome(_ alike: [Report.Finding]) -> Phrase {
    guard alike[0].isEmptyService else { return Phrase() }
    let count: Phrase = "\(alike.count)"
    guard alike.allSatisfy({ $0.healed == true }) else {
      return words.gap + words(WordingAnswer.mayBeBack, ["count": count])
    }
    return time(interval(of: alike).to).map {
      words.gap + words(WordingAnswer.cameBack, ["count": count, "time": $0])
    } ?? Phrase()
  }

  /// The interval that covers all the findings.
  func interval(of alike: [Report.Finding]) -> Report.Interval {
    Report.Interval(
      from: alike.compactMap(\.interval.from).min(), to: alike.compactMap(\.interval.to).max())
  }

  /// The findings' time range, or only the first start time if any is ongoing.
  private func time(of alike: [Report.Finding]) -> Phrase? {
    alike.contains(where: \.goesOn) ? time(alike[0].interval.from) : span(interval(of: alike))
  }

  private func span(_ interval: Report.Interval) -> Phrase? {
    time(interval.from).map { _ in clock.span(interval, isOver: true) }
  }

  /// True if the node was restarted after these errors, so that they need no advice.
  private func isMendedByStart(_ errors: [Report.Finding]) -> Bool {
    errors.allSatisfy { error in
      report.disturbances.contains {
        $0.kind == "down" && $0.isOver && $0.nodes == error.nodes.affected
          && error.interval.to ?? .max < $0.interval.to ?? .min
      }
    }
  }

  /// Entries for the first few operations on instances that have unresolved issues.
  private func explaining(besides told: Set<Int>) -> (entries: [Entry], operations: Set<Int>) {
    let ids = Set(report.open.compactMap(\.operation))
    let subjects = Set(report.open.filter { $0.operation != nil }.map(\.subject))
    guard !ids.isEmpty else { return ([], []) }
    let places = report.operations.indices.filter { place in
      let one = report.operations[place]
      return !told.contains(place) && !one.isUnnamedFailure
        && (ids.contains(one.id) || subjects.contains(one.subject))
    }
    let entries = places.prefix(2 * AnswerContents.named).compactMap {
      entry(report.operations[$0], .context)
    }
    return (entries, Set(places))
  }

  /// Entries for successful operations and for notices; many operations are summarised as counts.
  private func ordinary(besides operations: Set<Int>) -> [Entry] {
    // Mention errors that a Nacos version logs by mistake only if there is nothing else to report.
    let isQuiet =
      report.operations.isEmpty && report.disturbances.isEmpty
      && !alone.contains { $0.severity > .notice }
    let notices = alone.filter {
      $0.severity == .notice && !isOwnError($0) && !$0.isStillEmpty && !$0.isOfLogs
        && !$0.isUnsettledError
        && (isQuiet || !$0.isLoggedError || $0.isFrequent && !report.isHistoryOfApplications
          || $0.goesOn && !$0.reason.isEmpty)
    }
    // A user who pastes a few lines wants their meaning, even if they are harmless.
    let isAsked = report.isExcerpt
    let remarks = report.findings.filter {
      isAsked && $0.severity == .info && !$0.isOfLogs && !$0.isEmptyService
    }
    // Do not drop these entries if they are the whole answer.
    let weight: Entry.Weight = isAsked && isQuiet && sections.tasks.isEmpty ? .fault : .ordinary
    // Users notice frequent errors in the log, and unhealthy instances in the console.
    func isPlain(_ one: Report.Finding) -> Bool {
      !isAsked && (one.isFrequent || one.rule == Rule.healthCheckFailing.rawValue)
    }
    let ordered = notices.filter(isPlain) + notices.filter { !isPlain($0) } + remarks
    let told = ordered.grouped(by: \.kind).prefix(AnswerContents.named).map { alike in
      let (first, isSeen) = (alike[0], isPlain(alike[0]))
      // Applications log many minor errors of their own.
      let isWeighty = isSeen && !report.hasOnlyApplications
      let advice = advice(isAsked || isWeighty && first.goesOn ? first.advice : [])
      return Entry(
        at: first.interval.from ?? 0,
        time: isSeen && first.goesOn ? since(first.interval.from) : time(of: alike),
        lines: [
          title(of: alike) + outcome(alike) + (isSeen ? pauses(in: alike) : Phrase()) + advice
        ] + why(first),
        weight: isWeighty ? .fault : weight, evidence: first.evidence)
    }
    // Failed requests whose instance is unknown.
    let open = Set(report.open.compactMap(\.operation))
    let unnamed = report.operations.filter { $0.isUnnamedFailure && !open.contains($0.id) }
      .prefix(AnswerContents.named)
    let others = told + unnamed.compactMap { entry($0, .context) }
    let all = report.operations
    let asked = all.indices.filter { !operations.contains($0) && all[$0].isAsked }
    guard asked.count > AnswerContents.operations else {
      return others + asked.compactMap { entry(all[$0], .ordinary) }
    }
    let counts = asked.grouped { all[$0].kind }.map { alike in
      "\(sections.kind(all[alike[0]].kind)) \(alike.count)" as Phrase
    }
    let says = words(WordingAnswer.operations, ["counts": counts.joined(separator: words.comma)])
    let span = Report.Interval(from: all[asked[0]].began, to: all[asked[asked.count - 1]].began)
    return others + [
      Entry(
        at: span.from ?? 0, time: clock.span(span, isOver: true), lines: [says], weight: .ordinary)
    ]
  }

  /// The maximum number of ordinary operations listed individually.
  private static let operations = 4
}
