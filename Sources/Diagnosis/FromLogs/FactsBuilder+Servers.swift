import Cluster
import Detectors
import Events
import Primitives

// The servers: their version and platform, which decide commands and advice, their stalls, and their membership.
extension FactsBuilder {
  func addPlatformAndStarts() {
    facts.api = api
    facts.isStandalone = isStandalone
    facts.shutdown = cluster.shutdown?.milliseconds
    facts.gaveUpStarting = cluster.gaveUpStarting
    facts.keptFailingToStart = cluster.keptFailingToStart
    facts.starting = cluster.primaryNodes.compactMap { node in
      cluster.nodes[node].unfinishedStart.map { (nodeName(node), $0.milliseconds) }
    }
    for node in cluster.primaryNodes {
      facts.lastStarts[nodeName(node)] = cluster.nodes[node].hasLastStartWorked
    }
  }

  var api: NodeAPI {
    let settings = cluster.requestSettings
    return NodeAPI(
      isV3: !cluster.servers.isEmpty && cluster.servers.allSatisfy { api(of: $0) == .v3 },
      contextPath: InputText(settings.contextPath), needsLogin: settings.needsLogin)
  }

  /// True if the servers were read from pods, or have the host names of a Kubernetes service.
  var isInPod: Bool {
    guard pods == nil else { return true }
    return facts.nodes.lazy.flatMap(\.addresses).contains { address in
      address.unredacted.split(whereSeparator: ".:".contains).contains("svc")
    }
  }

  var hasServers: Bool { cluster.nodeCount > 0 }

  /// True if servers were read, and all of them run standalone.
  var isStandalone: Bool { hasServers && cluster.isStandalone }

  private var hasV3: Bool { cluster.servers.contains { cluster.nodes[$0].hasV3 } }

  /// The version and platform for advice about a node; for an application, those of the servers.
  func adviceScope(of node: NodeID) -> AdviceScope {
    if let known = adviceScopes[node] { return known }
    let possible = VersionRange(since: hasV3 ? VersionFact.operatorAPIsOff.since : nil)
    let scope = AdviceScope(
      versions: serverVersion(of: node).map(VersionRange.init(only:)) ?? possible,
      isInPod: isInPod, isStandalone: isStandalone)
    adviceScopes[node] = scope
    return scope
  }

  /// The node's release, or that of another node if its own logs do not name one.
  func version(of id: NodeID) -> ServerVersion? {
    (facts.nodes.filter { $0.id == node(id) } + facts.nodes).lazy
      .compactMap(\.serverVersion).first
  }

  /// Nil if only applications were read.
  func serverVersion(of node: NodeID) -> ServerVersion? { hasServers ? version(of: node) : nil }

  func isV1(_ node: NodeID) -> Bool { cluster.nodes[node].isV1(at: cluster.now) }

  func api(of node: NodeID) -> OfflineRequest.API {
    let version = version(of: node)
    if version?.has(.operatorAPIsOff) ?? hasV3 { return .v3 }
    return version?.has(.instancesApart) == false || isV1(node) ? .v1KeepingWeight : .v1
  }

  /// How far back a stall counts as recent, in ms.
  private static let recentMs = OwnDuration.minutes(15)

  /// Fills `activity` and `longestRecentStallMs` of each node.
  func addActivity(_ assessment: LogAssessment) {
    guard facts.nodes.count == cluster.nodeCount else { return }
    facts.nodes = zip(facts.nodes, cluster.servers).map { node, id in
      var node = node
      let absences = assessment.problems.filter { $0.isUnresponsive && $0.nodes == [id] }
      let stalls = cluster.interruptions.stalls(on: id).filter { stall in
        !absences.contains { $0.kind == .down && overlap($0, stall) }
      }
      let collections = assessment.collections[id, default: []]
        .filter { $0.pause.isFull || $0.pause.durationMs >= Tolerance.sameMoment }
        .map { $0.from...$0.until }
      // The bar of a pause already shows its stall.
      let unexplained = stalls.filter { stall in !absences.contains { overlap($0, stall) } }
      node.activity =
        activity(.stall, unexplained) + activity(.collection, collections)
        + activity(.restart, cluster.nodes[id].restarts.map { $0.at...$0.at })
      let silences = absences.filter { $0.kind == .silent }.map(\.period)
      node.longestRecentStallMs = longestRecent(stalls + collections + silences, on: id)
      return node
    }
  }

  private func overlap(_ problem: NodeProblem, _ period: ClosedRange<Instant>) -> Bool {
    problem.began < period.upperBound && period.lowerBound < problem.ended
  }

  private func activity(_ kind: Facts.Node.Activity.Kind, _ periods: [ClosedRange<Instant>])
    -> [Facts.Node.Activity]
  {
    periods.filter { $0.upperBound >= retention.horizon }.map { period in
      .init(kind: kind, from: period.lowerBound.milliseconds, to: period.upperBound.milliseconds)
    }
  }

  /// Nil if no stall is known, and the node's logs would not show a short one.
  private func longestRecent(_ stalls: [ClosedRange<Instant>], on node: NodeID) -> Int64? {
    let since = cluster.now - Self.recentMs
    let longest = stalls.filter { $0.upperBound >= since }.map { $0.upperBound - $0.lowerBound }
      .filter { $0 >= Tolerance.sameMoment }.max()
    guard longest == nil, cluster.coverage.hasConnectionChecks(on: node),
      cluster.history(of: node).isRunning(at: cluster.now)
    else { return longest }
    return 0
  }

  /// The members' views when the logs end; logs show which peers miss a node only by the failures that still go on.
  private func finalViews(_ findings: [Finding]) -> [MemberView] {
    let losses = findings.borrowed.filter { $0.rule == .memberFlapping && $0.healed == false }
    var views = memberViews
    let addresses = Dictionary(firstOf: zip(cluster.servers, views.map(\.address)))
    for loss in losses where views.servers.contains(loss.from) {
      let peer = addresses[loss.to] ?? loss.key
      guard views[loss.from].members?[peer] != nil else { continue }
      views[loss.from].members?[peer] = .down
    }
    for index in views.indices where index < facts.nodes.count {
      views[index].version = facts.nodes[index].version?.value.unredacted
    }
    return views
  }

  func addMembers(findings: [Finding], history: ClusterHistory) {
    let views = finalViews(findings)
    let names = Dictionary(firstOf: zip(views.map(\.address), nodeNames.dropFirst()))
    let members = ClusterMembers(views)
    var rows = Facts.Member.all(in: members) { names[$0] ?? InputText($0) }
    let group = RaftGroup(rawValue: members.mainGroup)
    let end = history.moment
    for own in history.nodes {
      guard let index = rows.firstIndex(where: { $0.node == node(own.node) }),
        rows[index].role != .outside
      else { continue }
      if !own.isRunning(at: end) {
        rows[index].role = nil
        rows[index].term = nil
      } else if let group, own.raftOutage(in: group, at: end, asOf: end) != nil {
        rows[index].role = .noLeader
      }
    }
    // Logs need not show which of the listed addresses is whose, and a node must not get two rows.
    if rows.contains(where: { $0.address == nil }) {
      rows.removeAll { $0.isWell && !nodeNames.contains($0.node) }
    }
    facts.members = rows
  }
}
