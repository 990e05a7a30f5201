import Arguments
import Console
import Input
import Outputs
import Primitives

/// The connections for one address: a host, a container, or the pods that match it now.
final class MirroredAddress {
  let remote: RemoteSource
  let givenNode: String?
  private let settings: RemoteSettings
  private let processEnvironment: ProcessEnvironment
  private(set) var connections: [MirrorConnection] = []
  /// Pods that are gone, whose copies continue if they return.
  private var departed: [MirrorConnection] = []
  /// The listed pods that do not seem to run Nacos, and until when each is tried again.
  private var otherPods: [(pod: MirrorConnection, until: Int64)] = []
  /// When each pod was last listed, in ms on the monotonic clock.
  private var lastListed: [String: Int64] = [:]
  /// Nil unless the address names pods.
  private let lookup: PodLookup?
  private var isListing = false
  /// Whether a named pod must wait for its first lookup, which finds the container.
  private(set) var awaitsContainers: Bool
  private var lastListing: Int64?
  private var lastPoll: Int64 = 0
  /// The state of the address itself, which is shown while it has no pod.
  private var withoutPods: NodeConnection
  /// The time of the last status that was recorded for each node.
  private var recordedAt: [String: Int64] = [:]
  private var hasNamedNode = false

  /// The pause between two pod lists; a third of it while a pod is missing.
  private static let listIntervalMs: Int64 = 15_000
  /// How long a new pod may need to create its log directory.
  private static let startupMs: Int64 = 180_000
  /// How long a deleted pod is expected back.
  private static let departureMs: Int64 = 60_000

  init(_ source: GivenSource, _ settings: RemoteSettings, _ processEnvironment: ProcessEnvironment)
    throws(UsageError)
  {
    (remote, givenNode) = (try source.remote(), source.node)
    (self.settings, self.processEnvironment) = (settings, processEnvironment)
    lookup =
      remote.isPod ? PodLookup(remote, settings, processEnvironment, readsConsoles: true) : nil
    awaitsContainers = remote.isPod && remote.podListCommand == nil
    withoutPods = NodeConnection(
      node: source.node ?? remote.name, address: remote.address, since: WallClock.milliseconds)
  }

  var isPattern: Bool { remote.podListCommand != nil }
  var statuses: [NodeConnection] { connections.isEmpty ? [withoutPods] : connections.map(\.status) }
  var isAwaited: Bool {
    remote.isPod && lastListing == nil || connections.contains(where: \.isAwaited)
  }
  var nextPoll: Int64 {
    awaitsContainers ? nextListing : connections.reduce(nextListing) { min($0, $1.nextPoll) }
  }

  private var nextListing: Int64 {
    guard remote.isPod else { return .max }
    guard !isListing else { return lastPoll + 50 }
    let isMissing = connections.isEmpty || connections.contains { $0.state == .lost }
    return lastListing.map { $0 + MirroredAddress.listIntervalMs / (isMissing ? 3 : 1) } ?? 0
  }

  func add(_ connection: MirrorConnection) {
    connection.lookup = lookup
    connection.requestUpdate()
    connections.append(connection)
  }

  func requestUpdate() {
    (isListing, lastListing) = (false, nil)
    for connection in connections { connection.requestUpdate() }
  }

  func disconnect() {
    isListing = false
    lookup?.restart()
    for connection in connections + otherPods.map(\.pod) { connection.disconnect() }
  }

  /// Makes a skipped pod a node if it turns out to have logs.
  func pollOtherPods(now: Int64) {
    for (pod, until) in otherPods {
      let isFinished = lookup?.statuses[pod.remote.name]?.isFinished == true
      if now < until, !isFinished { pod.poll(now: now) } else { pod.disconnect() }
      guard pod.failure == nil else { continue }
      otherPods.removeAll { $0.pod === pod }
      add(pod)
    }
  }

  /// Lists the pods when that is due, and returns those that need a connection.
  func pollPods(now: Int64) throws(UsageError) -> [RemoteSource] {
    guard let lookup, isListing || now >= nextListing else { return [] }
    if !isListing { lookup.restart() }
    (lastPoll, isListing) = (now, false)
    try lookup.poll(now: now)
    isListing = !lookup.isOver
    guard lookup.isOver else { return [] }
    recordListing(
      reason: lookup.failure?.message ?? processEnvironment.language.pick(FetchWords.noPods),
      now: now)
    let pods = lookup.pods
    for connection in connections + departed + otherPods.map(\.pod) {
      if let pod = pods.first(where: { $0.name == connection.remote.name }) {
        connection.update(pod: pod)
      }
    }
    awaitsContainers = false
    return isPattern && lookup.failure == nil ? update(pods: pods, now: now) : []
  }

  /// Adds the outages that the last lookup shows, once for each node.
  func recordOutages(in history: inout PodHistory?) {
    guard let lookup, lookup.isOver else { return }
    // A deleted pod is expected back for a while, so its outage is not over yet.
    let present = connections.filter { lookup.statuses[$0.remote.name] != nil }
    for pod in present + departed where pod.state != .connecting {
      guard let node = pod.node, recordedAt[node] != lookup.readAt else { continue }
      recordedAt[node] = lookup.readAt
      lookup.record(pod.remote, as: node, in: &history)
    }
  }

  /// Ends an attempt to list the pods; `reason` is shown if there are none.
  func recordListing(reason: String, now: Int64) {
    (lastListing, withoutPods.state, withoutPods.reason) = (now, .lost, reason)
  }

  /// Applies a pod list, and returns the new pods.
  func update(pods: [RemoteSource], now: Int64) -> [RemoteSource] {
    let names = Set(pods.map(\.name))
    otherPods.removeAll { !names.contains($0.pod.remote.name) }
    lastListed = lastListed.filter { now - $0.value < MirroredAddress.departureMs }
    for name in names { lastListed[name] = now }
    for pod in connections where pod.state == .lost && lastListed[pod.remote.name] == nil {
      remove(pod)
      departed.append(pod)
      withoutPods.since = pod.status.since
    }
    for pod in departed where names.contains(pod.remote.name) { add(pod) }
    departed.removeAll { names.contains($0.remote.name) }
    for pod in departed { pod.mirror.shrink(sharedBy: departed.count) }
    let known = Set((connections + otherPods.map(\.pod)).map(\.remote.name))
    return pods.filter { !known.contains($0.name) }
  }

  private func remove(_ connection: MirrorConnection) {
    connection.disconnect()
    connections.removeAll { $0 === connection }
  }

  /// Drops the pods that run something else, and names and returns the new nodes.
  func admitNodes(among all: @autoclosure () -> [RemoteSource]) -> [MirrorConnection] {
    let isDecided = !isPattern || !connections.contains { $0.state == .connecting }
    if isDecided { skipOtherPods() }
    let new = connections.filter {
      $0.node == nil && (isDecided || givenNode == nil && $0.mirror.hasAnswered)
    }
    for connection in new {
      let isOnly = connections.count == 1 && !hasNamedNode
      connection.node = (isOnly ? givenNode : nil) ?? connection.remote.node(among: all())
      hasNamedNode = true
    }
    return new
  }

  private func skipOtherPods() {
    for pod in connections where pod.completeUntil == nil {
      guard let failure = pod.failure,
        pod.remote.runsSomethingElse(among: connections.map { ($0.remote, $0.failure) })
      else { continue }
      remove(pod)
      otherPods.append((pod, lastPoll + MirroredAddress.startupMs))
      if settings.verbosity != .quiet {
        processEnvironment.printMessage(
          FetchWords.otherPod(pod: pod.remote.name, reason: failure.message))
      }
    }
  }
}
