import Events
import Primitives

// The short path for the operations of an ordinary deployment, which are nearly all operations of a day.
extension Deliveries {
  /// The same as `all(of:)`, without a replay or a history; nil unless the operation is routine.
  ///
  /// That is an offline or a gRPC deregistration that every node showed in time while it was well, and after which the
  /// instance left for good. No rule finds anything in the replays of such an operation.
  package func routine(of operation: Operation) -> [Delivery]? {
    let isOffline = operation.kind == .offline
    guard isOffline || operation.kind == .deregister && operation.via == .grpc,
      operation.wasAccepted, operation.miss == nil, !operation.service.isNone,
      let span = operation.span, case let host = operation.target.host(names), !host.isNone
    else { return nil }
    let switches = operations.switches(of: operation.service)
    let end = cluster.requests.windowEnd(operation)
    var deliveries: [Delivery] = []
    deliveries.reserveCapacity(cluster.nodeCount)
    var client = isOffline ? ClientID.none : operation.client
    var leftAt = Instant.distantPast
    for node in servers {
      guard wasWell(node, during: span),
        let view = cluster.views.knownSlot(operation.service, node),
        let departure = RoutineDeparture(
          at: host, cluster.views.observations(of: view), base: cluster.views.views[view].base,
          switches: switches, names), client.isNone || client == departure.client,
        names.isConnection(departure.client), !names.isStandIn(departure.client),
        let delivery = isOffline
          ? delivery(ofOffline: operation.id, span, end: end, departure, on: node)
          : delivery(ofRemoval: span, end: end, departure, on: node),
        delivery.delayLow ?? 0 <= Tolerance.usualSync
      else { return nil }
      (client, leftAt) = (departure.client, max(leftAt, departure.removal.at))
      deliveries.append(delivery)
    }
    guard !deliveries.isEmpty, !cluster.clients.isReconnect(client) else { return nil }
    let hasExpiredEarly =
      isOffline
      && cluster.recent.metadataExpiries.contains {
        $0.instance == operation.instance && $0.at < leftAt
      }
    return hasExpiredEarly ? nil : deliveries
  }

  /// True if a node of 2.x or later was serving and running, and wrote both logs that show the change.
  private func wasWell(_ node: NodeID, during span: Operation.ProcessingPeriod) -> Bool {
    let (state, due) = (nodes[node], span.to + Tolerance().lag)
    return !state.isV1(at: span.from) && !coverage.isDisconnected(node, at: span.from)
      && cluster.history(of: node).downtime(from: due, asOf: now)?.contains(due) != true
      && coverage.shows(.namingServer, on: node, at: span.from, proof: .both).isYes
      && coverage.shows(.namingPush, on: node, at: span.from, proof: .both).isYes
  }

  private func delivery(
    ofOffline id: Int, _ span: Operation.ProcessingPeriod, end: Instant,
    _ departure: RoutineDeparture, on node: NodeID
  ) -> Delivery? {
    guard let (list, offline, previousAt) = departure.hiding, offline == id, list.at <= end,
      previousAt < span.from - clocks.uncertainty(node).before
    else { return nil }
    return Delivery(on: node, listAt: list.at, of: span, [list.event], clocks)
  }

  private func delivery(
    ofRemoval span: Operation.ProcessingPeriod, end: Instant, _ departure: RoutineDeparture,
    on node: NodeID
  ) -> Delivery? {
    let (start, removal) = (span.from - clocks.uncertainty(node).before, departure.removal)
    guard departure.settledAt < start, start <= removal.at,
      removal.at <= min(end, span.to + Tolerance.usualSync)
    else { return nil }
    if departure.wasHidden { return Delivery(node, .needless, .already) }
    let list = departure.lastList
    return Delivery(on: node, listAt: list.at, of: span, [removal.event, list.event], clocks)
  }
}
