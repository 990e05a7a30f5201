import Detectors
import Primitives

/// Groups findings that are close in time and share a subject or node into incidents.
package enum IncidentGrouping {
  /// The maximum gap between findings of one incident, in ms.
  static let maxGapMs: Int64 = 30_000

  /// Groups the findings into incidents, the most important first.
  ///
  /// A finding below `notice` is included only if it is related to a more severe one.
  package static func incidents(of findings: [Report.Finding]) -> [Report.Incident] {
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
  ) -> (main: Report.Finding, Report.Incident) {
    func key(_ one: Report.Finding) -> (Int, Int, Int64, String, String) {
      (-one.severity.rank, one.topic, one.interval.from ?? 0, name(one.subject), one.id)
    }
    let sorted = findings.sorted(on: key, by: <)
    let ids = sorted.map(\.id)
    let text = Array(ids.sorted().joined(separator: ",").utf8)
    let made = Report.Incident(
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

/// A union-find structure that groups related findings in one pass in time order.
///
/// Each finding is stored under some keys and looks up others. All findings found under one key become one group, so
/// only the one that ends last stays stored. Each finding is therefore visited once per key.
///
/// - Complexity: O(n) for n findings with few keys each
struct FindingUnionFind {
  /// Something that two findings can have in common, such as an instance or a node, and that puts them into one
  /// incident.
  enum FindingRelation: Hashable {
    case instance(ip: String, port: Int?, service: String?)
    /// A finding that affects this node and is about no instance or service.
    case node(String)
    /// A restart of this node.
    case restart(String)
    /// A node-level finding of at least `warning` severity that affects this node.
    case trouble(String)
    /// Any finding of at least `warning` severity that affects this node.
    case grave(String)
    /// One node lost contact with another.
    case loss(from: String, to: String)
  }

  /// The maximum gap between related findings, in ms.
  private let near: Int64
  private var waiting: [FindingRelation: [Int]] = [:]
  /// The end time of each finding, in ms.
  private var ends: [Int64] = []
  /// The union-find parent of each finding; the first finding of a group is its own parent.
  private var parents: [Int] = []
  /// Number of findings visited so far, so that tests can check that the work is linear.
  private(set) var steps = 0

  init(near: Int64) { self.near = near }

  /// Adds a finding; findings must be added in order of start time.
  mutating func add(_ finding: Report.Finding) {
    let place = parents.count
    parents.append(place)
    ends.append(finding.interval.to ?? 0)
    let (borne, sought) = FindingUnionFind.keys(finding)
    let limit = (finding.interval.from ?? 0) - near
    for tie in sought {
      guard let others = waiting[tie] else { continue }
      steps += others.count
      var furthest: Int?
      for other in others where ends[other] >= limit {
        join(other, place)
        if furthest.map({ ends[$0] < ends[other] }) ?? true { furthest = other }
      }
      // A finding that ended too early for this one is also too early for all later ones.
      waiting[tie] = furthest.map { [$0] }
    }
    for tie in borne { waiting[tie, default: []].append(place) }
  }

  /// For each finding, the index of the first finding in its group.
  mutating func groups() -> [Int] { parents.indices.map { root($0) } }

  private mutating func join(_ one: Int, _ other: Int) {
    let (one, other) = (root(one), root(other))
    parents[max(one, other)] = min(one, other)
  }

  private mutating func root(_ place: Int) -> Int {
    var place = place
    while parents[place] != place {
      parents[place] = parents[parents[place]]
      place = parents[place]
    }
    return place
  }

  /// The relations (same instance, same node and so on) by which later findings can find this one, and those by which
  /// it finds earlier ones.
  private static func keys(_ finding: Report.Finding) -> (
    borne: [FindingRelation], sought: [FindingRelation]
  ) {
    let (subject, nodes) = (finding.subject, finding.nodes)
    let isNodeLevel = subject.ip == nil && subject.service == nil
    let isSevere = finding.severity >= .warning
    var (borne, sought): ([FindingRelation], [FindingRelation]) = ([], [])
    if let ip = subject.ip {
      borne.append(.instance(ip: ip, port: subject.port, service: subject.service))
      sought = borne
    }
    for node in Set(nodes.affected) {
      // Group a node's faults with delays and losses on that node, but not with normal behaviour.
      if isSevere {
        borne.append(.grave(node))
        sought.append(isNodeLevel ? .grave(node) : .trouble(node))
        if isNodeLevel { borne.append(.trouble(node)) }
      }
      guard isNodeLevel else { continue }
      // Group a node's restart with its silence.
      let isRestart = finding.rule == Rule.nodeRestarted.rawValue
      borne.append(.node(node))
      sought.append(isRestart ? .node(node) : .restart(node))
      if isRestart { borne.append(.restart(node)) }
    }
    // Two nodes that lost contact with each other are one network partition.
    if isNodeLevel, isSevere, let from = nodes.from, let to = nodes.to {
      borne.append(.loss(from: from, to: to))
      sought.append(.loss(from: to, to: from))
    }
    return (borne, sought)
  }
}

// General collection helpers.

extension Array {
  /// Sorts by a key that is computed once per element; large elements are moved only once.
  func sorted<Key>(on key: (Element) -> Key, by isBefore: (Key, Key) -> Bool) -> [Element] {
    guard count > 1 else { return self }
    let keys = map(key)
    return indices.sorted { isBefore(keys[$0], keys[$1]) }.map { self[$0] }
  }
}

extension Sequence {
  /// Groups the elements by key, in order of first appearance.
  /// - Complexity: O(n)
  package func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
    var places: [Key: Int] = [:]
    var groups: [[Element]] = []
    for element in self {
      let key = key(element)
      if let place = places[key] {
        groups[place].append(element)
      } else {
        places[key] = groups.count
        groups.append([element])
      }
    }
    return groups
  }
}

extension Dictionary {
  /// Creates a dictionary that keeps the first value of each duplicate key.
  /// - Complexity: O(n)
  package init(firstOf pairs: some Sequence<(Key, Value)>) {
    self.init(pairs, uniquingKeysWith: { first, _ in first })
  }
}

extension CaseIterable where Self: Equatable {
  /// The zero-based index of this case in `allCases`.
  package var rank: Int { Self.allCases.prefix { $0 != self }.count }
}
