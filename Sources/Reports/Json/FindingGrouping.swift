import Primitives

/// Groups findings that are close in time and share a subject or node; the JSON report calls the groups `incidents`.
package enum FindingGrouping {
  private static let maxGapMs = FindingUnionFind.incidentGapMs

  /// Groups the findings into incidents, the most important first.
  ///
  /// A finding below `notice` is included only if it is related to a more severe one.
  package static func incidents(of findings: [Report.Finding]) -> [Report.FindingGroup] {
    // Findings are large, so groups hold their indices.
    let order = Array(findings.indices).sorted(
      on: { (findings[$0].interval.from ?? 0, findings[$0].id) }, by: <)
    var ties = FindingUnionFind(near: maxGapMs)
    for index in order { ties.add(findings[index]) }
    let groups = zip(order, ties.groups()).grouped(by: \.1).map { $0.map(\.0) }
      .filter { $0.contains { findings[$0].severity >= .notice } }
    return mergeSimilar(groups, of: findings).map { group in
      let (main, made) = incident(group.map { findings[$0] })
      let key = (importance(main), -made.severity.rank, made.interval.from ?? 0, made.id)
      return (key: key, made)
    }.sorted { $0.key < $1.key }.map(\.1)
  }

  /// The sort rank of an incident, given its main finding; lower is more important.
  ///
  /// 0 is a critical result of an operation, 1 any other critical finding, 2 any other result of an operation, and 3
  /// the rest. A permanent limitation of the Nacos version does not count as the result of an operation.
  package static func importance(_ main: Report.Finding) -> Int {
    let isAsked = (main.nodes.operated != nil || main.nodes.executed != nil) && !main.isStanding
    if main.severity == .critical { return isAsked ? 0 : 1 }
    return isAsked ? 2 : 3
  }

  /// Merges nearby groups whose findings differ only in their subject.
  ///
  /// Groups arrive by start time and have only short internal gaps, so only the latest group of a kind can be near the
  /// next.
  private static func mergeSimilar(_ groups: [[Int]], of findings: [Report.Finding]) -> [[Int]] {
    var made: [[Int]] = []
    var last: [SimilarityKey: (place: Int, end: Int64)] = [:]
    for group in groups {
      guard let kind = kind(group, of: findings) else {
        made.append(group)
        continue
      }
      let began = group.map { findings[$0].interval.from ?? 0 }.min() ?? 0
      let end = group.map { findings[$0].interval.to ?? 0 }.max() ?? 0
      // A permanent limitation of the Nacos version is one incident, whenever it shows.
      if let held = last[kind], began - held.end <= maxGapMs || findings[group[0]].isStanding {
        made[held.place] += group
        last[kind] = (held.place, max(held.end, end))
      } else {
        last[kind] = (made.count, end)
        made.append(group)
      }
    }
    return made
  }

  /// The grouping key of findings that differ only in their subject.
  private struct SimilarityKey: Hashable {
    var rule: String
    var variant: String
    var severity: Report.Severity
  }

  /// The kind shared by all findings of at least `notice` severity, or nil if they differ.
  private static func kind(_ group: [Int], of findings: [Report.Finding]) -> SimilarityKey? {
    let kinds = group.map {
      SimilarityKey(
        rule: findings[$0].rule, variant: findings[$0].variant, severity: findings[$0].severity)
    }.filter { $0.severity >= .notice }
    return kinds.allSatisfy { $0 == kinds[0] } ? kinds.first : nil
  }

  /// Builds the incident for a group and returns it with its main finding.
  private static func incident(
    _ findings: [Report.Finding]
  ) -> (main: Report.Finding, Report.FindingGroup) {
    func key(_ one: Report.Finding) -> (Int, Int, Int64, String, String) {
      (-one.severity.rank, one.topic, one.interval.from ?? 0, name(one.subject), one.id)
    }
    let sorted = findings.sorted(on: key, by: <)
    let ids = sorted.map(\.id)
    let text = Array(ids.sorted().joined(separator: ",").utf8)
    let made = Report.FindingGroup(
      id: "i-" + String(SHA256.hexadecimal(text.span).prefix(16)), severity: sorted[0].severity,
      interval: Report.Interval(around: findings.map(\.interval)), title: sorted[0].title,
      subjects: subjects(sorted), findings: ids)
    return (sorted[0], made)
  }

  /// The distinct subjects of the findings; of those that differ only in `ephemeral`, the first is kept.
  private static func subjects(_ findings: [Report.Finding]) -> [Report.Subject] {
    var seen: Set<Report.Subject> = []
    return findings.map(\.subject).filter { subject in
      var bare = subject
      bare.ephemeral = nil
      return subject != Report.Subject() && seen.insert(bare).inserted
    }
  }

  /// A sort key that orders otherwise equal findings by instance, since ids mean nothing to a reader.
  private static func name(_ subject: Report.Subject) -> String {
    "\(subject.service ?? "") \(subject.ip ?? "") \(subject.port ?? 0)"
  }
}

extension Report {
  package struct FindingGroup: Sendable {
    package var id = ""
    package var severity = Severity.info
    package var interval = Interval()
    package var title = Text()
    package var subjects: [Subject] = []
    package var findings: [String] = []
  }
}

extension Report.FindingGroup: Redactable {
  package mutating func mapTexts(_ change: (String) -> String) {
    title.mapTexts(change)
    subjects.mapTexts(change)
  }
}
