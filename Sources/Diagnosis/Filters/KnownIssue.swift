import Detectors
package import Primitives

extension Facts {
  /// An acknowledged problem from the `--known` file.
  ///
  /// Matching findings are listed separately and raise no alarm.
  package struct KnownIssue: Sendable, Equatable {
    /// The rule id or kind of node problem to match.
    package var rule: String
    /// The IP, ip:port, service or node to match; nil matches every finding of the rule.
    package var about: InputText?
    /// The last day on which the entry applies, such as `2026-12-31`, in the nodes' time zone; nil if it never expires.
    package var until: String?
    package var because: InputText
    /// The 1-based line at which the entry begins in its file.
    package var line: Int
    /// True if the entry expired before the logs end; it then matches nothing.
    package var isExpired = false
    /// Ids of the findings and node problems that the entry matches.
    package var matches: [String] = []
    /// Ids of the findings that it would match, if their instances were not still wrong.
    package var overruled: [String] = []

    package init(
      rule: String, about: InputText? = nil, until: String? = nil, because: InputText, line: Int = 0
    ) {
      self.rule = rule
      self.about = about
      self.until = until
      self.because = because
      self.line = line
    }
  }

  /// Records which findings and node problems each `--known` entry matches.
  ///
  /// The consequences of a matched node problem match too, except for unresolved findings about an instance. No entry
  /// matches a finding whose instance is still wrong, or one in `exempt`.
  /// - Complexity: O(findings × entries)
  package mutating func match(_ entries: [KnownIssue], exempt: Set<String> = []) {
    known = entries
    guard !entries.isEmpty else { return }
    let today = lastDay
    for place in known.indices { known[place].isExpired = known[place].until ?? today < today }
    func place(_ rule: String, _ names: @autoclosure () -> [InputText]) -> Int? {
      known.firstIndex { entry in
        entry.rule == rule && !entry.isExpired && (entry.about.map(names().contains) ?? true)
      }
    }
    var places: [String: Int] = [:]
    var causes: [String: Int] = [:]
    for problem in nodeProblems {
      places[problem.id] = place(problem.kind?.rawValue ?? "", problem.nodes)
      for finding in problem.findings where causes[finding] == nil {
        causes[finding] = places[problem.id]
      }
    }
    for finding in findings {
      let isLeft = finding.isAboutInstance && finding.healed == false
      places[finding.id] = place(finding.rule, finding.names) ?? (isLeft ? nil : causes[finding.id])
    }
    let overruled = exempt.union(findingsAboutWrongInstances)
    for id in nodeProblems.map(\.id) + findings.map(\.id) {
      guard let place = places[id] else { continue }
      if overruled.contains(id) {
        known[place].overruled.append(id)
      } else {
        known[place].matches.append(id)
      }
    }
  }

  /// The ids of the findings about instances that some node or consumer lists wrongly when the logs end.
  private var findingsAboutWrongInstances: [String] {
    let rows = wrongListings.filter { !$0.isOver }
    let subjects = rows.map(\.subject) + unresolvedIssues.map(\.subject)
    let wrong = Dictionary(grouping: subjects.filter { $0.ip != nil }, by: \.address)
    func hasWrongInstance(_ finding: Finding) -> Bool {
      if finding.healed == false, finding.isAboutLists { return true }
      guard finding.healed != true else { return false }
      return wrong[finding.subject.address]?.contains(where: finding.subject.coversService) == true
    }
    return rows.compactMap(\.finding) + findings.filter(hasWrongInstance).map(\.id)
  }

  /// The date of the last record in the nodes' time zone, or empty if there is none.
  private var lastDay: String {
    guard let end = span.to, !SyntheticTime.holds(end) else { return "" }
    let minutes = nodes.lazy.compactMap(\.zone.last).first?.minutes ?? 0
    return String(RFC3339.text(end + Int64(minutes) * 60_000).prefix(10))
  }

  /// The user's reason for each acknowledged finding and node problem, by id.
  package var knownReasons: [String: InputText] {
    Dictionary(firstOf: known.flatMap { entry in entry.matches.map { ($0, entry.because) } })
  }

  fileprivate var hasKnownProblems: Bool { known.contains { !$0.matches.isEmpty } }

  /// The facts without the problems acknowledged in `--known`; answers and alerts are based on it.
  ///
  /// The tasks about instances and the wrong listings that go on remain, whatever their cause.
  /// - Complexity: O(findings); O(1) where nothing is known
  package var withoutKnown: Facts {
    guard hasKnownProblems else { return self }
    let ids = Set(known.flatMap(\.matches))
    var copy = without(ids)
    copy.wrongListings = wrongListings.filter { !$0.isOver || !$0.isCovered(by: ids) }
    // Otherwise the answer would say that all nodes were healthy.
    if copy.nodeProblems.count < nodeProblems.count { copy.includesNodeProblems = false }
    return copy
  }

  /// The facts without the findings and node problems with these ids.
  package func without(_ ids: Set<String>) -> Facts {
    guard !ids.isEmpty else { return self }
    var copy = self
    copy.nodeProblems.removeAll { ids.contains($0.id) }
    copy.removeConsequences(where: ids.contains)
    copy.findings.removeAll { ids.contains($0.id) }
    copy.wrongListings.removeAll { $0.isCovered(by: ids) }
    return copy
  }

  /// Removes ids from the findings that the node problems caused.
  mutating func removeConsequences(where isRemoved: (String) -> Bool) {
    for index in nodeProblems.indices { nodeProblems[index].findings.removeAll(where: isRemoved) }
  }
}

extension Facts.WrongListing {
  /// True if its cause or its finding has one of these ids; a cause does not cover a request that is still contradicted.
  fileprivate func isCovered(by ids: Set<String>) -> Bool {
    if let cause, ids.contains(cause) { return isOver || operations.isEmpty }
    return finding.map(ids.contains) == true
  }
}

extension Facts.Finding {
  /// True if it says that nodes or consumers have different states of an instance.
  fileprivate var isAboutLists: Bool {
    subject.ip != nil && [.syncMissing, .splitView, .listsDiffer].contains(Rule(rawValue: rule))
  }

  /// All node and subject names by which a user can select this finding.
  var names: [InputText] {
    let named = [nodes.operated, nodes.executed, nodes.owner, nodes.from, nodes.to]
    return nodes.affected + named.compactMap(\.self) + subject.names
  }
}

extension Diagnosis {
  /// The diagnosis without the problems acknowledged in `--known`; the other incidents keep their numbers.
  package var withoutKnown: Diagnosis {
    guard facts.hasKnownProblems else { return self }
    var rest = facts.withoutKnown
    rest.whole = whole
    rest.whole?.hasAllCauses = false
    return Diagnosis(rest)
  }
}
