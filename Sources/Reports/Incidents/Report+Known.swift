internal import Analysis

extension Report {
  /// Something that somebody looked at, as an entry of `--known` says it: what matches is told apart, and alarms nobody.
  package struct Known: Sendable, Equatable {
    /// A rule, or the kind of a disturbance.
    package var rule: String
    /// An ip, ip:port, service or node; nil for whatever the rule finds.
    package var about: String?
    /// The last day on which it counts, as the nodes write days: `2026-12-31`; nil for ever.
    package var until: String?
    package var because: String
    /// 1-based line of the file on which it begins.
    package var line: Int
    /// Whether the logs end after its last day: then it matches nothing.
    package var isOver = false
    /// Ids of findings and disturbances.
    package var matches: [String] = []

    package init(
      rule: String, about: String? = nil, until: String? = nil, because: String, line: Int = 0
    ) {
      self.rule = rule
      self.about = about
      self.until = until
      self.because = because
      self.line = line
    }
  }

  /// Finds out what these entries know of; what follows from a disturbance that is known is known with it, but for an instance
  /// that it left behind.
  /// - Complexity: O(findings × entries)
  package mutating func match(_ entries: [Known]) {
    known = entries
    guard !entries.isEmpty else { return }
    let today = lastDay
    for place in known.indices { known[place].isOver = known[place].until ?? today < today }
    func place(_ rule: String, _ names: @autoclosure () -> [String]) -> Int? {
      known.firstIndex { entry in
        entry.rule == rule && !entry.isOver && (entry.about.map(names().contains) ?? true)
      }
    }
    var places: [String: Int] = [:]
    var causes: [String: Int] = [:]
    for one in disturbances {
      places[one.id] = place(one.kind, one.nodes)
      for finding in one.findings where causes[finding] == nil { causes[finding] = places[one.id] }
    }
    for finding in findings {
      let isLeft = finding.isOfInstance && finding.healed == false
      places[finding.id] = place(finding.rule, finding.names) ?? (isLeft ? nil : causes[finding.id])
    }
    for id in disturbances.map(\.id) + findings.map(\.id) {
      if let place = places[id] { known[place].matches.append(id) }
    }
  }

  /// The day of the last record as its node writes it; empty where there is none.
  private var lastDay: String {
    guard let end = span.to, !Undated.holds(end) else { return "" }
    let minutes = nodes.lazy.compactMap(\.zone.last).first?.minutes ?? 0
    return String(RFC3339.text(end + Int64(minutes) * 60_000).prefix(10))
  }

  /// Ids of the findings and disturbances that somebody knows, and why.
  package var reasons: [String: String] {
    Dictionary(firstOf: known.flatMap { entry in entry.matches.map { ($0, entry.because) } })
  }

  /// The report without what somebody knows: what is told and alarms.
  /// - Complexity: O(findings); O(1) where nothing is known
  package var withoutKnown: Report {
    guard known.contains(where: { !$0.matches.isEmpty }) else { return self }
    func target(_ one: Subject) -> Subject { Subject(ip: one.ip, port: one.port) }
    let ids = Set(known.flatMap(\.matches))
    let targets = Set(
      findings.filter { ids.contains($0.id) && $0.subject.ip != nil }.map { target($0.subject) })
    var copy = without(ids)
    copy.open.removeAll { targets.contains(target($0.subject)) }
    return copy
  }

  /// The report without these findings and disturbances.
  package func without(_ ids: Set<String>) -> Report {
    guard !ids.isEmpty else { return self }
    var copy = without(findings: ids)
    copy.disturbances.removeAll { ids.contains($0.id) }
    for place in copy.disturbances.indices {
      copy.disturbances[place].findings.removeAll { ids.contains($0) }
    }
    return copy
  }

  /// The report without these findings, also in its incidents.
  package func without(findings ids: Set<String>) -> Report {
    var copy = self
    copy.findings.removeAll { ids.contains($0.id) }
    let left = Dictionary(firstOf: copy.findings.map { ($0.id, $0) })
    copy.incidents = incidents.compactMap { incident in
      let findings = incident.findings.compactMap { left[$0] }
      guard let first = findings.first else { return nil }
      var incident = incident
      incident.findings = findings.map(\.id)
      incident.severity = findings.map(\.severity).max() ?? .info
      incident.title = first.title
      return incident
    }
    return copy
  }
}

extension Report.Finding {
  /// What the thing that it is about may be called.
  var names: [String] {
    let named = [nodes.operated, nodes.executed, nodes.owner, nodes.from, nodes.to]
    return nodes.affected + named.compactMap(\.self) + subject.names
  }
}

extension Report.Subject {
  /// What it may be called: by its service, ip, ip:port or client.
  var names: [String] {
    let whole = service.flatMap { name in group.map { "\($0)@@\(name)" } }
    return [ip, service, client, address, whole].compactMap(\.self)
  }
}
