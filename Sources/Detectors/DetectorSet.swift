package import Cluster
package import Events
package import Primitives

/// All detectors of a run: one instance of each type named by the rule descriptors.
///
/// Copies share most of their detectors, so a set must have a single owner.
package struct DetectorSet {
  package private(set) var operations: OperationRules
  /// The log gap detector, which also feeds the report's table of logs.
  private var gaps: LogGapRules
  /// The node detector, stored as its concrete type for speed because it sees every event.
  package private(set) var nodes: NodeRules
  private let others: [any AnyDetectorBox]
  /// For each event kind, the indices in `others` of the detectors that receive it.
  private var subscribers: [DetectorIndices]
  /// The indices in `others` of the detectors that observe applications.
  private var applicationObservers = DetectorIndices()
  /// The indices in `others` of the detectors that need `advance`.
  private var timed = DetectorIndices()
  /// The indices in `others` of the detectors that have not been found idle since their last event.
  private var active = DetectorIndices()
  private let asksGaps: EventKindSet
  /// The first start of each node whose logs begin with it, which may be recognised only by its last line.
  package private(set) var firstStarts: [NodeID: ClosedRange<Instant>] = [:]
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
    others = made.map { $0.boxed() }
    for (position, one) in made.enumerated() {
      if type(of: one).observesApplications { applicationObservers.insert(position) }
      if type(of: one).observesTime { timed.insert(position) }
    }
    active = timed
    subscribers = Array(repeating: DetectorIndices(), count: EventKind.allCases.count)
    var asksGaps = EventKindSet()
    for descriptor in descriptors {
      guard let detector = descriptor.detector, detector.observesEvents else { continue }
      if detector == LogGapRules.self { descriptor.events.forEach { asksGaps.insert($0) } }
      guard let position = made.firstIndex(where: { type(of: $0) == detector }) else { continue }
      for kind in descriptor.events { subscribers[kind.index].insert(position) }
    }
    self.asksGaps = asksGaps
  }

  package mutating func observe(_ event: Event, _ cluster: ClusterState) {
    nodes.observe(event, cluster)
    if event.kind == .nodeStarted {
      firstStarts[event.node] = cluster.nodes[event.node].firstStart
    }
    if asksGaps.contains(event.kind) { gaps.observe(event, cluster) }
    deliver(event, to: subscribers[event.kind.index], cluster)
  }

  /// Narrows the repeats of an observed push to those that no detector needs; false if none may be skipped.
  package mutating func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool {
    for position in subscribers[EventKind.push.index]
    where !others[position].restrict(&repeats, after: push) { return false }
    return nodes.restrict(&repeats, after: push)
  }

  package mutating func observeApplication(_ event: Event, _ cluster: ClusterState) {
    deliver(event, to: subscribers[event.kind.index].intersection(applicationObservers), cluster)
  }

  @inline(__always)
  private mutating func deliver(
    _ event: Event, to receivers: DetectorIndices, _ cluster: ClusterState
  ) {
    active.formUnion(receivers)
    for position in receivers { others[position].observe(event, cluster) }
  }

  /// Advances only the detectors that observe applications, to a second before or after the servers' logs.
  package mutating func advanceApplications(to second: Instant, _ cluster: ClusterState) {
    advance(timed.intersection(applicationObservers), to: second, cluster)
  }

  /// Advances all detectors to the given second.
  ///
  /// Call before the cluster state advances, so that operations are evaluated before their observations are dropped.
  package mutating func advance(to second: Instant, _ cluster: ClusterState) {
    operations.advance(to: second, cluster)
    gaps.advance(to: second, cluster)
    nodes.advance(to: second, cluster)
    advance(timed, to: second, cluster)
  }

  private mutating func advance(
    _ detectors: DetectorIndices, to second: Instant, _ cluster: ClusterState
  ) {
    for position in active.intersection(detectors) {
      let isIdle = others[position].advance(to: second, cluster)
      if isIdle { active.remove(position) }
    }
  }

  package mutating func finish(_ cluster: ClusterState) {
    operations.finish(cluster)
    gaps.finish(cluster)
    nodes.finish(cluster)
    for other in others { other.finish(cluster) }
  }

  package mutating func forget(_ retention: Retention) {
    operations.forget(retention)
    gaps.forget(retention)
    nodes.forget(retention)
    for other in others { other.forget(retention) }
  }

  /// Calls `body` with the capacity of each bounded table of the detectors and the cluster state, and with the rules
  /// that depend on it.
  package mutating func forEachTable(
    with cluster: ClusterState, _ body: (inout TableCapacity, [Rule]) -> Void
  ) {
    func visit<One: Detector>(_ detector: inout One) {
      detector.forEachTable { body(&$0, Self.rules[ObjectIdentifier(One.self)] ?? []) }
    }
    visit(&operations)
    visit(&gaps)
    visit(&nodes)
    for other in others {
      let rules = Self.rules[ObjectIdentifier(type(of: other.detector))] ?? []
      other.forEachTable { body(&$0, rules) }
    }
    let readers = Self.instanceReaders.flatMap { Self.rules[ObjectIdentifier($0)] ?? [] }
    cluster.forEachTable { body(&$0, readers) }
  }

  /// Each server's view of the cluster, in node order; `names` has the node names by number.
  package func memberViews(_ cluster: ClusterState, names: NodeTable<String>) -> [MemberView] {
    others.lazy.compactMap { $0.detector as? RaftMemberRules }.first?.views(
      cluster, names: names) ?? []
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
  /// `now` is the end of the servers' logs, and `latest` that of all logs. Errors that were last logged before `errorsSince` are left out.
  package func standing(
    at now: Instant, latest: Instant = .distantPast, errorsSince: Instant = .distantPast
  ) -> [Finding] {
    ([gaps, nodes] + others.map { $0.detector }).flatMap { (detector: any Detector) in
      if let errors = detector as? LoggedErrorRules { return errors.findings(since: errorsSince) }
      let observesApplications = type(of: detector).observesApplications
      return detector.findings(at: observesApplications ? max(now, latest) : now)
    }
  }
}

/// A bit set of indices of detectors, iterated in ascending order.
private struct DetectorIndices: Sequence, IteratorProtocol {
  private var bits: UInt64 = 0

  mutating func insert(_ index: Int) {
    precondition(index < bits.bitWidth, "too many types of detectors")
    bits |= 1 &<< index
  }

  mutating func remove(_ index: Int) { bits &= ~(1 &<< index) }
  mutating func formUnion(_ other: Self) { bits |= other.bits }

  func intersection(_ other: Self) -> Self {
    var common = self
    common.bits &= other.bits
    return common
  }

  mutating func next() -> Int? {
    guard bits != 0 else { return nil }
    defer { bits &= bits &- 1 }
    return bits.trailingZeroBitCount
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
