package import Primitives

/// The instance lists that applications hold, and the nodes from which they get them, according to their own logs.
package final class ConsumerLists {
  private final class Consumer {
    var lists: [ServiceID: HeldList] = [:]
    var services: [ServiceID] = []
    var naming = NamingConnections()
    var host = NameID.none
    var stopped: Citation?
    var restarted: Citation?
  }

  /// The number of ended periods that a list keeps when it has twice as many.
  private static let endedPerList = 256

  private let names: SymbolTable
  /// The limit on lists and periods together.
  ///
  /// From half of it on, lists keep a shorter history. At the limit they stop growing and are marked as incomplete.
  private let capacity = 500_000
  private var count = 0
  /// The number of additions to lists that were ignored at the limit.
  package private(set) var omitted = 0
  private var byNode: [NodeID: Consumer] = [:]
  private var byService: [ServiceID: [NodeID]] = [:]
  var now = Instant.distantPast

  init(names: SymbolTable) {
    self.names = names
  }

  // MARK: lists

  /// The services of which an application logged a list, in order of appearance.
  package func services(of consumer: NodeID) -> [ServiceID] { byNode[consumer]?.services ?? [] }

  /// The services of which any application logged a list, in order of their ids.
  package var allServices: [ServiceID] { byService.keys.sorted { $0.rawValue < $1.rawValue } }

  /// The applications that logged a list of a service, in node order.
  package func consumers(of service: ServiceID) -> [NodeID] { byService[service] ?? [] }

  package func list(of consumer: NodeID, _ service: ServiceID) -> HeldList? {
    byNode[consumer]?.lists[service]
  }

  package func periods(of consumer: NodeID, _ service: ServiceID) -> [HeldPeriod] {
    list(of: consumer, service)?.periods ?? []
  }

  package func firstList(of consumer: NodeID, _ service: ServiceID) -> Citation? {
    list(of: consumer, service)?.first
  }

  // MARK: connections

  /// The node of the application's newest naming connection at `moment`, even if that connection was broken.
  ///
  /// A 1.x client polls all nodes, so this is the node that pushed to it last.
  package func node(usedBy consumer: NodeID, at moment: Instant) -> NodeID? {
    byNode[consumer]?.naming.connections.last { $0.from <= moment && moment < $0.until }?.node
  }

  /// The periods in which a naming client of the application knew that it had no connection.
  ///
  /// A client needs several seconds to notice a silent loss, and up to 3 s after reconnecting to subscribe again.
  package func disconnections(of consumer: NodeID) -> [(from: Citation, until: Citation?)] {
    byNode[consumer]?.naming.disconnections(now: now) ?? []
  }

  /// The IP address from which the application connects, or else the one that it registered; none if unknown.
  package func host(of consumer: NodeID) -> NameID { byNode[consumer]?.host ?? .none }

  /// The record of the application's shutdown, unless it has started or subscribed again since.
  package func stopped(_ consumer: NodeID) -> Citation? { byNode[consumer]?.stopped }

  /// The application's most recent start that discarded earlier lists.
  package func restarted(_ consumer: NodeID) -> Citation? { byNode[consumer]?.restarted }

  // MARK: updating

  /// Applies an event of an application's log; `findNode` returns the node at the other end of a connection.
  func observe(_ event: Event, findNode: (NamingConnections.Connection) -> NodeID?) {
    let consumer = byNode[event.node] ?? Consumer()
    byNode[event.node] = consumer
    switch event.kind {
    case .connected:
      guard !event.client.isNone || !event.name.isNone else { return }
      if !names.ip(event.client).isNone { consumer.host = names.ip(event.client) }
      if isOfNaming(event) { consumer.naming.connect(event) }
    case .pushReceived: consumer.naming.connect(event)
    case .connectionLost:
      if isOfNaming(event), consumer.stopped == nil { consumer.naming.disconnect(event) }
    case .registering, .registered:
      if consumer.host.isNone { consumer.host = names.ip(event.instance) }
    case .nodeStopping:
      consumer.stopped = consumer.stopped ?? Citation(event)
      stop(consumer, by: Citation(event))
    case .springStarting:
      consumer.stopped = nil
      if !consumer.lists.isEmpty { consumer.restarted = Citation(event) }
      stop(consumer, by: Citation(event))
    default:
      guard event.kind.isOfConsumerList, !event.service.isNone else { return }
      apply(event, to: consumer)
      guard event.instance.isNone else { return }
    }
    consumer.naming.identifyNodes(findNode)
  }

  /// Files a list under another service, after its namespace has become known.
  func moveList(of node: NodeID, from old: ServiceID, to new: ServiceID) {
    guard let consumer = byNode[node], consumer.lists[new] == nil,
      var list = consumer.lists.removeValue(forKey: old)
    else { return }
    consumer.services.removeAll { $0 == old }
    byService[old]?.removeAll { $0 == node }
    list.move(to: new, names)
    add(list, of: new, to: consumer)
  }

  /// Whether a connection's line is from a naming client; `ClientWorker` puts `config-N` into the names of its own.
  private func isOfNaming(_ event: Event) -> Bool {
    event.name.isNone || !names.text(event.name).contains("config-")
  }

  private func stop(_ consumer: Consumer, by citation: Citation) {
    for service in consumer.services { consumer.lists[service]?.stop(by: citation) }
    consumer.naming.stop(by: citation)
  }

  private func add(_ list: HeldList, of service: ServiceID, to consumer: Consumer) {
    consumer.lists[service] = list
    consumer.services.append(service)
    let index = consumers(of: service).partitioningIndex { $0 > list.first.node }
    byService[service, default: []].insert(list.first.node, at: index)
  }

  private func apply(_ event: Event, to consumer: Consumer) {
    let canGrow = count < capacity
    if !canGrow, event.kind == .consumerAdded { omitted += 1 }
    if consumer.lists[event.service] == nil, canGrow {
      add(HeldList(first: Citation(event)), of: event.service, to: consumer)
      count += 1
    }
    // Removed while it changes, so that its periods are not copied.
    guard var list = consumer.lists.removeValue(forKey: event.service) else { return }
    let before = list.periods.count
    list.apply(event, canGrow: canGrow, names)
    let kept = count < capacity / 2 ? Self.endedPerList : 4
    if list.endedCount > 2 * kept { list.trim(keeping: kept) }
    count += list.periods.count - before
    consumer.lists[event.service] = list
    consumer.stopped = nil
    consumer.naming.recordContact(event)
  }
}
