import Detectors
package import Primitives

/// The differences between the problems of an old and a new report.
///
///     old:  a b c        b, c ─ matched by id, else by rule and subject ─▶ worse · goes on · healed · as before
///     new:    b c d      a ─▶ gone      d ─▶ new
package struct ReportComparison: Sendable {
  /// How a finding changed between the reports, the most urgent case first.
  package enum Change: String, Sendable, CaseIterable {
    /// The finding is only in the new report.
    case new
    /// The finding is more severe, or returned after it was resolved.
    case worse
    /// The finding is ongoing in both reports.
    case goesOn = "goes-on"
    /// The finding has been resolved since the old report.
    case healed
    /// The finding is only in the old report.
    case gone
    /// The finding had already ended, or describes a one-off event.
    case same
  }

  /// The list of the report that a compared item comes from.
  package enum ItemKind: String, Sendable, CaseIterable {
    case open
    case nodeProblem = "disturbance"
    case finding
  }

  /// A finding, node problem or unresolved issue from one or both reports.
  package struct ComparedItem: Sendable {
    package var change = Change.new
    package var kind: ItemKind
    /// True if the item is a consequence of a node problem and is reported with it.
    package var isConsequence = false
    /// The finding from the new report, or from the old one if it is gone.
    package var finding: Facts.Finding
    /// The finding from the old report, or nil if it is new.
    package var before: Facts.Finding?
    /// True if the new report marks the item as acknowledged, so that it does not count as a problem.
    package var isKnown = false
  }

  /// The overall result of a comparison: whether the old problems have ended.
  package enum ComparisonVerdict: String, Sendable, CaseIterable {
    case over
    /// The old problems are no longer reported, but the new logs do not reach back to their start.
    case seemsOver = "seems-over"
    case notOver = "not-over"
    /// No old problem continues, but there is a new one.
    case other = "something-new"
    /// Neither report has an ongoing or new problem.
    case quiet
  }

  /// The compared items, sorted by kind of change and then by descending severity.
  package private(set) var items: [ComparedItem] = []
  package private(set) var answer = ComparisonVerdict.quiet
  /// The number of ongoing problems in the old report.
  package private(set) var previouslyOngoingCount = 0
  /// Nodes of the old report that the new one does not have.
  package private(set) var missingNodes: [InputText]
  /// Whether the new logs end before the old ones.
  package private(set) var isBackwards: Bool
  /// True if both reports were made by the same release with the same patterns.
  package let isSameRelease: Bool
  /// The earliest start of a problem that is no longer reported but began before the new logs, if any.
  package private(set) var unseenSince: Int64?
  /// The number of ongoing problems or, if there are none, of new ones.
  package private(set) var problemCount = 0
  /// The time range of the old report, shown with `new` so that readers know what was compared.
  package let old: Facts.Interval
  package let new: Facts.Interval

  /// Compares two reports; findings of at least severity `level` count as problems.
  /// - Complexity: O(findings)
  package init(_ old: Facts, _ new: Facts, level: Severity = .warning) {
    self.old = old.span
    self.new = new.span
    let names = Set(new.nodes.map(\.id))
    missingNodes = old.nodes.map(\.id).filter { !names.contains($0) }
    isBackwards = old.span.to.map(new.span.ends(before:)) == true
    isSameRelease = old.tool.version == new.tool.version && old.tool.patterns == new.tool.patterns
    let isWhole = old.includesNodeProblems && new.includesNodeProblems
    match(old.compared(isWhole), new.compared(isWhole))
    let known = Set(new.known.flatMap(\.matches))
    for place in items.indices { items[place].isKnown = known.contains(items[place].finding.id) }
    func key(_ item: ComparedItem) -> (Int, Int, Int64, String) {
      (
        item.change.rank, -item.finding.severity.rank, item.finding.interval.lowerBound,
        item.finding.id
      )
    }
    items.sort { key($0) < key($1) }
    judge(level)
  }

  /// The number of items with the given change.
  package func count(_ change: Change) -> Int { items.count { $0.change == change } }

  /// True if a finding of at least this severity is new, has worsened or has returned.
  package func hasNew(from level: Severity) -> Bool {
    items.contains { $0.isNew(from: level) }
  }

  private mutating func match(_ old: [ComparedItem], _ new: [ComparedItem]) {
    func item(_ compared: ComparedItem) -> Matching.Item {
      Matching.Item(ids: [compared.finding.id], group: MatchKey(compared.finding))
    }
    let matching = Matching(old: old.map(item), new: new.map(item))
    for (var item, earlier) in zip(new, matching.earlier) {
      if let index = earlier.first {
        item.before = old[index].finding
        item.change = item.finding.change(since: old[index].finding)
      }
      items.append(item)
    }
    for var item in matching.missing.map({ old[$0] }) {
      item.before = item.finding
      item.change = .gone
      items.append(item)
    }
  }

  /// The key that matches findings across reports when their ids differ.
  private struct MatchKey: Hashable {
    var rule: String
    var subject: Facts.Subject
    /// The nodes involved; used only for findings without a subject.
    var nodes: [InputText?]
    var consumer: InputText?

    init(_ finding: Facts.Finding) {
      consumer = finding.calls?.consumer
      rule = finding.rule
      subject = finding.subject
      // One report may not know this flag, but the instance is the same.
      subject.ephemeral = nil
      let nodes = finding.nodes
      let names = [nodes.from, nodes.to] + nodes.affected.sorted().map { Optional($0) }
      self.nodes = finding.subject == Facts.Subject() ? names : []
    }
  }

  private mutating func judge(_ level: Severity) {
    let before = items.filter { $0.before?.isProblem(from: level) == true }
    previouslyOngoingCount = before.count { !$0.isConsequence }
    unseenSince = before.filter { $0.change == .gone }.compactMap(\.finding.interval.from)
      .filter { new.begins(after: $0) }.min()
    let goOn = items.filter { item in
      guard ![.gone, .new].contains(item.change), !item.isKnown else { return false }
      return item.finding.isProblem(from: level)
    }
    let fresh = items.filter { $0.isNew(from: level) }
    if !goOn.isEmpty {
      answer = .notOver
    } else if !fresh.isEmpty {
      answer = .other
    } else if before.isEmpty {
      answer = .quiet
    } else {
      answer = unseenSince == nil ? .over : .seemsOver
    }
    let counted = goOn.isEmpty ? fresh : goOn
    let alone = counted.count { !$0.isConsequence }
    problemCount = alone > 0 ? alone : counted.count
  }
}

extension ReportComparison.ComparedItem {
  /// True if the item is new or worse, not acknowledged, and of at least this severity.
  fileprivate func isNew(from level: Severity) -> Bool {
    [.new, .worse].contains(change) && !isKnown && finding.severity >= level
  }
}

extension Facts.Finding {
  fileprivate func isProblem(from level: Severity) -> Bool { isOngoing && severity >= level }

  fileprivate func change(since before: Self) -> ReportComparison.Change {
    let hasReturned = before.healed == true && healed == false
    if severity > before.severity || hasReturned { return .worse }
    if isOngoing { return .goesOn }
    return before.isOngoing ? .healed : .same
  }
}

extension Facts {
  /// The report's items to compare; only findings if `isWhole` is false because one report lacks the other lists.
  fileprivate func compared(_ isWhole: Bool) -> [ReportComparison.ComparedItem] {
    typealias Item = ReportComparison.ComparedItem
    let caused = isWhole ? consequenceIDs : []
    let items = findings.map {
      Item(kind: .finding, isConsequence: caused.contains($0.id), finding: $0)
    }
    guard isWhole else { return items }
    return unresolvedIssues.map { Item(kind: .open, finding: $0.asFinding) }
      + nodeProblems.map { Item(kind: .nodeProblem, finding: $0.asFinding(among: findings)) }
      + items
  }
}
