package import Analysis
package import Primitives

/// Implements one rule, or a few that share state, by observing events in time order.
///
/// A detector never prints, reads a clock or uses another detector. It must ignore event kinds that it does not need.
protocol Detector: Sendable {
  /// Whether the detector also receives the events of applications, and the seconds outside the servers' logs.
  static var observesApplications: Bool { get }
  init()
  /// Allocates per-server state before the first event.
  mutating func prepare(nodeCount: Int)
  /// Processes one event, after the cluster state has applied it.
  mutating func observe(_ event: Event, _ clusterState: ClusterState)
  /// Called at every whole second of event time, before that second's events, to detect timeouts.
  mutating func advance(to second: Instant, _ clusterState: ClusterState)
  /// Called at the end of the input.
  mutating func finish(_ clusterState: ClusterState)
  /// Drops what a long live run no longer needs; state that cannot grow with the logs may stay.
  mutating func forget(_ retention: Retention)
  /// Calls `body` with the capacity of each bounded table, so that the report can declare what they refused.
  mutating func forEachTable(_ body: (inout TableCapacity) -> Void)
  /// The findings so far, including ongoing ones (`healed: false`, ending at `now`).
  func findings(at now: Instant) -> [Finding]
}

extension Detector {
  static var observesApplications: Bool { false }
  mutating func prepare(nodeCount: Int) {}
  mutating func advance(to second: Instant, _ clusterState: ClusterState) {}
  mutating func finish(_ clusterState: ClusterState) {}
  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {}
}

/// All detectors of a run: one instance of each type named by the rule descriptors.
package struct DetectorSet {
  package private(set) var operations: OperationRules
  /// The log gap detector, which also feeds the report's table of logs.
  package private(set) var gaps: LogGapRules
  /// The node detector, stored as its concrete type for speed because it sees every event.
  package private(set) var nodes: NodeRules
  private var others: [any Detector]
  /// For each event kind, the indices in `others` of the detectors that receive it.
  private var subscribers: [[Int]]
  /// The indices in `others` of the detectors that observe applications.
  private let applicationObservers: [Int]
  private let asksGaps: EventKindSet
  /// The first start of each node whose logs begin with it, which may be recognised only by its last line.
  private var firstStarts: [NodeID: ClosedRange<Instant>] = [:]
  /// The rules whose symptoms every start has.
  private static let startSymptoms: Set<Rule> = [
    .raftNoLeader, .raftGroupStuck, .raftElections, .memberFlapping, .syncFailed,
  ]
  /// The detectors that come first, so that a node problem lists sync failures before its other findings.
  private static let first: [any Detector.Type] = [
    SyncRules.self, ClientCopyRules.self, PushRules.self, EmptyListRules.self, LogLossRules.self,
    GhostRules.self,
  ]

  /// Creates the detectors for a run, with the user's limit overrides and the patterns that events refer to.
  package init(
    nodeCount: Int, limits: [(rule: String, key: String, value: Int64)] = [],
    patterns: PatternSet? = nil
  ) {
    let descriptors = Rule.allCases.map(\.descriptor)
    var made: [any Detector] = []
    for type in DetectorSet.first + descriptors.compactMap(\.detector)
    where !made.contains(where: { Swift.type(of: $0) == type }) {
      var one = type.init()
      one.prepare(nodeCount: nodeCount)
      made.append(one)
    }
    for (rule, key, value) in limits {
      guard let limit = Rule(rawValue: rule)?.descriptor.limits.first(where: { $0.key == key })
      else {
        continue
      }
      for position in made.indices { limit.set(&made[position], value) }
    }
    func extract<One: Detector>() -> One {
      made.firstIndex { $0 is One }.flatMap { made.remove(at: $0) as? One } ?? One()
    }
    operations = extract()
    gaps = extract()
    nodes = extract()
    var errors: LoggedErrorRules = extract()
    errors.patterns = patterns
    made.append(errors)
    others = made
    applicationObservers = made.indices.filter { type(of: made[$0]).observesApplications }
    subscribers = Array(repeating: [], count: EventKind.allCases.count)
    var asksGaps = EventKindSet()
    for descriptor in descriptors {
      guard let detector = descriptor.detector else { continue }
      if detector == LogGapRules.self { descriptor.events.forEach { asksGaps.insert($0) } }
      guard let position = others.firstIndex(where: { type(of: $0) == detector }) else { continue }
      for kind in descriptor.events where !subscribers[kind.index].contains(position) {
        subscribers[kind.index].append(position)
      }
    }
    self.asksGaps = asksGaps
  }

  package mutating func observe(_ event: Event, _ clusterState: ClusterState) {
    nodes.observe(event, clusterState)
    if event.kind == .nodeStarted {
      firstStarts[event.node] = clusterState.state(of: event.node).firstStart
    }
    if asksGaps.contains(event.kind) { gaps.observe(event, clusterState) }
    for position in subscribers[event.kind.index] { others[position].observe(event, clusterState) }
  }

  package mutating func observeApplication(_ event: Event, _ clusterState: ClusterState) {
    for position in subscribers[event.kind.index] where applicationObservers.contains(position) {
      others[position].observe(event, clusterState)
    }
  }

  /// Advances only the detectors that observe applications, to a second before or after the servers' logs.
  package mutating func advanceApplications(to second: Instant, _ clusterState: ClusterState) {
    for position in applicationObservers { others[position].advance(to: second, clusterState) }
  }

  /// Advances all detectors to the given second.
  ///
  /// Call before the cluster state advances, so that operations are evaluated before their observations are dropped.
  package mutating func advance(to second: Instant, _ clusterState: ClusterState) {
    operations.advance(to: second, clusterState)
    gaps.advance(to: second, clusterState)
    nodes.advance(to: second, clusterState)
    for position in others.indices { others[position].advance(to: second, clusterState) }
  }

  package mutating func finish(_ clusterState: ClusterState) {
    operations.finish(clusterState)
    gaps.finish(clusterState)
    nodes.finish(clusterState)
    for position in others.indices { others[position].finish(clusterState) }
  }

  package mutating func forget(_ retention: Retention) {
    operations.forget(retention)
    gaps.forget(retention)
    nodes.forget(retention)
    for position in others.indices { others[position].forget(retention) }
  }

  /// Calls `body` with the capacity of each bounded table of the detectors and the cluster state, and with the rules
  /// that depend on it.
  package mutating func forEachTable(
    with clusterState: ClusterState, _ body: (inout TableCapacity, [Rule]) -> Void
  ) {
    func visit<One: Detector>(_ detector: inout One) {
      detector.forEachTable { body(&$0, Self.rules[ObjectIdentifier(One.self)] ?? []) }
    }
    visit(&operations)
    visit(&gaps)
    visit(&nodes)
    for position in others.indices { visit(&others[position]) }
    let readers = Self.instanceReaders.flatMap { Self.rules[ObjectIdentifier($0)] ?? [] }
    clusterState.forEachTable { body(&$0, readers) }
  }

  /// Each server's view of the cluster, in node order; `names` has the node names by number.
  package func memberViews(_ clusterState: ClusterState, names: [String]) -> [MemberView] {
    others.lazy.compactMap { $0 as? RaftMemberRules }.first?.views(clusterState, names: names) ?? []
  }

  /// The rules of each type of detector.
  private static let rules = Dictionary(grouping: Rule.allCases) { rule in
    rule.descriptor.detector.map { ObjectIdentifier($0) }
  }
  /// The detectors that read what the cluster state's tables hold about instances and consumers.
  private static let instanceReaders: [any Detector.Type] = [
    OperationRules.self, ServiceRules.self, FailedCallRules.self, IgnoredListRules.self,
  ]

  /// The current findings that do not belong to an operation.
  ///
  /// `now` is the end of the servers' logs, and `latest` that of all logs.
  package func standing(at now: Instant, latest: Instant = .distantPast) -> [Finding] {
    let all = ([gaps, nodes] + others).flatMap {
      $0.findings(at: type(of: $0).observesApplications ? max(now, latest) : now)
    }
    let strangers = all.filter { $0.rule == .clusterMisconfigured && $0.variant == .stranger }
    return all.filter { finding in
      // A peer that keeps reporting was not lost, but removed from the list.
      if finding.rule == .memberFlapping, finding.variant == .list, finding.to.isNone,
        strangers.contains(where: {
          $0.detail == finding.detail && $0.ended >= finding.began && $0.began <= finding.ended
        })
      {
        return false
      }
      guard Self.startSymptoms.contains(finding.rule),
        let start = firstStarts[finding.opener?.node ?? .none]
      else { return true }
      return finding.ended > start.upperBound
    }
  }
}

/// A bit set of event kinds.
struct EventKindSet: Sendable {
  private var bits: UInt128 = 0

  func contains(_ kind: EventKind) -> Bool {
    bits & (1 &<< UInt128(truncatingIfNeeded: kind.index)) != 0
  }

  mutating func insert(_ kind: EventKind) {
    bits |= 1 &<< UInt128(truncatingIfNeeded: kind.index)
  }
}
