import Events
import Primitives

/// Turns the lines of write requests into operations.
struct RequestReader: ClusterPart {
  let cluster: ClusterState

  /// The longest time from a gRPC deregistration to its line, in ms.
  private static let removalLineMs = OwnDuration.milliseconds(20)

  /// Records a DELETE, PUT or PATCH of an instance as an operation.
  func record(_ event: Event) {
    // 1.x removes an expired instance by a DELETE to itself (`ClientBeatCheckTask`), which is not a user's operation.
    if event.flags.contains(.loopback), event.flags.contains(.forwarded) { return }
    let isCopy = event.flags.contains(.forwarded)
    let agent = names.text(event.other)
    let kind = operationKind(event, agent: agent)
    guard kind != .update || event.weight != nil else { return }
    let slack = clocks.uncertainty(event.node)
    let span = Operation.ProcessingPeriod(
      node: event.node, from: event.at - Int64(event.took) - slack.before,
      to: event.at + NacosTiming.accessLogResolution + slack.after, evidence: Citation(event),
      status: event.status,
      forwarder: isCopy ? event.forwarder { cluster.node(of: $0) }?.node : nil)
    var operation = Operation(
      id: operations.nextID, kind: kind, via: via(event, agent: agent), service: event.service,
      instance: event.instance, client: .none, persistent: event.flags.contains(.persistent),
      requested: isCopy ? nil : span, executed: isCopy ? span : nil,
      remote: isCopy ? .none : event.name, agent: event.other,
      api: event.flags.contains(.v3) ? 3 : event.flags.contains(.v2) ? 2 : 1,
      status: event.status, opener: event, evidence: [Citation(event)])
    operation.members = cluster.membership.list(of: event.node)
    if kind == .update { operation.weight = event.weight }
    operation.miss = miss(of: event, kind)
    // Scripts and the console send `enabled=true` with a weight, also for an instance that is online.
    if kind == .online, operation.isSwitch, event.weight?.value == 0,
      !isOffline(event.instance, asked: event)
    {
      operation.weight = event.weight
    }
    if kind == .offline, operation.miss == nil {
      cluster.partialLists.recordOffline(of: event.service)
    }
    // Unlike a plain PUT, a partial update is refused for an instance that does not exist.
    if event.kind == .update, event.isPartial, event.status == 200 {
      cluster.prior.addStandIn(for: event.instance, isProved: true, cluster)
    }
    let silence = isCopy ? nodes[event.node].silence(before: event.at) : nil
    operations.add(operation, isCopy: isCopy, afterPause: silence)
  }

  private func operationKind(_ event: Event, agent: String) -> Operation.Kind {
    if event.kind == .deregister {
      // The provider deregisters itself: through the client API, a client library, or from the instance's own address.
      if event.usesClientAPI { return .deregister }
      if agent.hasPrefix("Nacos-"), !agent.hasPrefix("Nacos-Server") { return .deregister }
      if !event.instance.isNone, names.ip(event.instance) == event.name {
        return .deregister
      }
      return .delete
    }
    if event.flags.contains(.disabled) { return .offline }
    if event.flags.contains(.enabled) { return .online }
    if event.flags.contains(.bodyHidden) { return .write }
    return !event.isPartial && isOffline(event.instance, asked: event) ? .online : .update
  }

  /// True if an instance is offline when an update arrives.
  ///
  /// Uses the last offline or online request or, without one, the nodes' lists.
  private func isOffline(_ instance: InstanceID, asked event: Event) -> Bool {
    guard !instance.isNone else { return false }
    let service = names.service(instance)
    let last = operations.of(service).last {
      $0.instance == instance && $0.isSwitch
    }
    if let last {
      // The same request on another node: it was offline until then.
      let wasOffline =
        last.isImplicitOnline || last.opener.weight?.value == 0 && last.weight == nil
      let isTwin =
        wasOffline && last.opener.node != event.node
        && abs(last.opener.at - event.at) <= OperationStore.joinWindowMs
      return last.kind == .offline || isTwin
    }
    if cluster.disabledRegistrations.time(of: InstanceKey(instance, names), names) != nil {
      return true
    }
    let target = Operation.Target(instance: instance, client: .none, isFromConnection: false)
    return cluster.services.replays(service).contains { replay in
      replay.state.instances[instance] == .hidden
        || replay.state.clients.keys(of: .hidden).contains { target.isPublished(by: $0, names) }
    }
  }

  private func via(_ event: Event, agent: String) -> Operation.RequestChannel {
    if event.flags.contains(.console) { return .console }
    if event.flags.contains(.forwarded) { return .server }
    if agent.hasPrefix("Nacos-") { return .client }
    return .openapi
  }

  /// Records a gRPC deregistration: a `Client remove` for a local connection that stays open.
  ///
  /// The node with the connection logs it at once, the others when the sync reaches them (docs/contributing/nacos.md, Delays).
  func recordGRPCRemoval(_ event: Event) {
    let slack = clocks.uncertainty(event.node)
    let span = Operation.ProcessingPeriod(
      node: event.node, from: event.at - slack.before - Self.removalLineMs,
      to: event.at + slack.after,
      evidence: Citation(event), status: 200)
    let operation = Operation(
      id: operations.nextID, kind: .deregister, via: .grpc, service: event.service,
      instance: .none, client: event.client, persistent: false, requested: span, executed: nil,
      remote: names.ip(event.client), agent: .none, api: 0, status: 200, opener: event,
      evidence: [Citation(event)])
    operations.open(operation)
  }
}
