package import Events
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
    /// A start of Spring that may still turn out to be a refresh of the configuration.
    var pendingStart: Citation?
    /// The last end of a naming client, while nothing shows that the process ended or replaced it.
    var closed: Citation?
    var closedCount = 0
    var failover: Citation?
  }

  /// The number of ended periods that a list keeps when it has twice as many.
  private static let endedPerList = 256

  private let names: SymbolTable
  /// The limit on lists and periods together.
  ///
  /// From half of it on, lists keep a shorter history. At the limit they stop growing and are marked as incomplete.
  var capacity = TableCapacity("consumer-lists")
  private var count = 0
  /// The number of additions to lists that were ignored at the limit.
  package var omitted: Int { capacity.refusedCount }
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

  /// The end of a naming client after which the application may have kept running.
  package func closedClient(of consumer: NodeID) -> Citation? {
    byNode[consumer].flatMap { $0.pendingStart == nil || $0.stopped == nil ? $0.closed : nil }
  }

  /// The line since which the application serves its failover files.
  package func failover(of consumer: NodeID) -> Citation? { byNode[consumer]?.failover }

  // MARK: updating

  /// Applies an event of an application's log; `findNode` returns the node at the other end of a connection.
  func observe(_ event: Event, findNode: (NamingConnections.Connection) -> NodeID?) {
    let consumer = byNode[event.node] ?? Consumer()
    byNode[event.node] = consumer
    if consumer.pendingStart != nil, showsNewProcess(event, of: consumer) {
      confirmStart(of: consumer)
    }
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
    case .nodeStopping: recordStop(event, of: consumer)
    case .springStarting:
      consumer.pendingStart = Citation(event)
      if consumer.stopped != nil, consumer.closed == nil { confirmStart(of: consumer) }
    case .springStarted: consumer.pendingStart = nil
    case .failoverSwitched:
      consumer.failover = event.b == 1 ? consumer.failover ?? Citation(event) : nil
    case .emptyListIgnored: ignoreEmptyList(event, of: consumer)
    default:
      guard event.kind.isOfConsumerList, !event.service.isNone else { return }
      apply(event, to: consumer)
      guard event.instance.isNone else { return }
    }
    consumer.naming.identifyNodes(findNode)
  }

  /// Forgets the periods that ended before `horizon`.
  func forget(before horizon: Instant) {
    for consumer in byNode.values {
      for (service, var list) in consumer.lists {
        count -= list.periods.count
        list.trim(through: horizon)
        count += list.periods.count
        consumer.lists[service] = list
      }
    }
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

  /// True if an event after a start of Spring shows a new process or a new naming client.
  private func showsNewProcess(_ event: Event, of consumer: Consumer) -> Bool {
    switch event.kind {
    case .springStarted: !event.isRefresh
    case .registering, .registered: true
    case .connected:
      !event.client.isNone && isOfNaming(event) && !consumer.naming.knowsClient(named: event.name)
        && consumer.naming.clientCount > 0
    case .consumerAdded: event.listEntryOrigin == .subscription
    default: false
    }
  }

  private func confirmStart(of consumer: Consumer) {
    guard let start = consumer.pendingStart.take() else { return }
    (consumer.stopped, consumer.closed, consumer.closedCount) = (nil, nil, 0)
    if consumer.failover.happened(before: start.at) { consumer.failover = nil }
    if !consumer.lists.isEmpty { consumer.restarted = start }
    stop(consumer, by: start)
  }

  private func recordStop(_ event: Event, of consumer: Consumer) {
    if !event.closesOneClient {
      consumer.closed = nil
    } else if consumer.stopped == nil {
      // The line may be in two files.
      if consumer.closed?.at != event.at { consumer.closedCount += 1 }
      consumer.closed = Citation(event)
      guard consumer.closedCount >= consumer.naming.clientCount else { return }
    }
    (consumer.stopped, consumer.closedCount) = (consumer.stopped ?? Citation(event), 0)
    stop(consumer, by: Citation(event))
  }

  private func ignoreEmptyList(_ event: Event, of consumer: Consumer) {
    guard !event.service.isNone else {
      return consumer.services.forEach { consumer.lists[$0]?.keepDropped(by: Citation(event)) }
    }
    addList(for: event, to: consumer)
    consumer.lists[event.service]?.ignoreEmptyList(by: Citation(event))
    consumer.stopped = nil
  }

  private func addList(for event: Event, to consumer: Consumer) {
    guard consumer.lists[event.service] == nil, capacity.admits(count: count) else { return }
    add(HeldList(first: Citation(event)), of: event.service, to: consumer)
    count += 1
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
    let canGrow = capacity.hasRoom(count: count)
    if !canGrow, event.kind == .consumerAdded { capacity.recordRefusal() }
    addList(for: event, to: consumer)
    if consumer.stopped != nil, event.kind == .consumerAdded, event.listEntryOrigin == .subscription
    {
      consumer.closed = nil
    }
    // Removed while it changes, so that its periods are not copied.
    guard var list = consumer.lists.removeValue(forKey: event.service) else { return }
    let before = list.periods.count
    list.apply(event, canGrow: canGrow, names)
    let kept = capacity.isCrowded(count: count) ? 4 : Self.endedPerList
    if list.endedCount > 2 * kept { list.trim(keeping: kept) }
    count += list.periods.count - before
    consumer.lists[event.service] = list
    consumer.stopped = nil
    consumer.naming.recordContact(event)
  }
}
