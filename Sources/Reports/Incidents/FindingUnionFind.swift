import Analysis
import Detectors
import Primitives

/// A union-find structure that groups related findings in one pass in time order.
///
/// Each finding is stored under some keys and looks up others. All findings found under one key become one group, so
/// only the one that ends last stays stored. Each finding is therefore visited once per key.
///
/// - Complexity: O(n) for n findings with few keys each
struct FindingUnionFind {
  /// The maximum gap between findings of one incident, in ms.
  static let incidentGapMs = OwnDuration.seconds(30)

  /// Something that two findings can have in common, such as an instance or a node, and that puts them into one
  /// incident.
  enum FindingRelation: Hashable {
    case instance(ip: InputText, port: Int?, service: InputText?)
    /// A finding that affects this node and is about no instance or service.
    case node(InputText)
    /// A restart of this node.
    case restart(InputText)
    /// A node-level finding of at least `warning` severity that affects this node.
    case nodeFault(InputText)
    /// Any finding of at least `warning` severity that affects this node.
    case fault(InputText)
    /// One node lost contact with another.
    case loss(from: InputText, to: InputText)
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
        borne.append(.fault(node))
        sought.append(isNodeLevel ? .fault(node) : .nodeFault(node))
        if isNodeLevel { borne.append(.nodeFault(node)) }
      }
      guard isNodeLevel else { continue }
      // Group a node's restart with its silence.
      let isRestart = finding.matches(.nodeRestarted)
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
