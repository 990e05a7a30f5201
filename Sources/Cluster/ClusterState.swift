package import Events
package import Primitives

/// The state of the cluster at one point of the merged timeline, queried by the detectors.
///
/// It is built only from events, in time order, and never looks ahead. It owns the parts and passes the events on to them;
/// questions go to the part that knows the answer.
package final class ClusterState {
  package let names: SymbolTable
  /// The number of servers.
  package let nodeCount: Int
  package let servers: [NodeID]
  /// One heartbeat table per source, filled before the sources are merged.
  package var routines: [HeartbeatTable] = []
  package let membership: Membership
  package let operations = OperationStore()
  package let consumers: ConsumerLists
  package var consumerNamespaces = ConsumerNamespaces()
  package internal(set) var nodes: NodeTable<NodeState>
  package let clocks = NodeClocks()
  /// Which node an address belongs to, as learned so far; its name ids must be those of `names`.
  package var nodeNames: NodeAddressMap
  /// The time that the logs of `primaryNodes` have reached.
  package internal(set) var now = Instant.distantPast
  /// The time of the latest event of an application.
  var applicationsNow = Instant.distantPast
  /// The periods in which no node logged anything.
  package internal(set) var idlePeriods = IdlePeriods()
  /// In a live run, the time from which the logs of each remote writer without a connection are unavailable.
  package var disconnectedSince: [NodeID: Instant] = [:]

  /// How long a heartbeat is retained, in ms.
  ///
  /// Covers `HeartbeatCollector.settling` plus its polling interval, and the 30–35 s that an expiry looks back.
  package static let beatMemory = OwnDuration.minutes(1)

  var views: ServiceViews
  /// For each service, the indices in `views` of every node's view of it.
  package var viewsOfService: [ServiceID: [Int32]] { views.byService }
  var servicesByClient: NodeTable<ServicesByClient>
  /// Recent HTTP registrations.
  package internal(set) var posts = RecentRegistrations()
  var nextSweep = Instant.distantPast
  /// Number of calls to `advance`, used to spread heartbeat expiry over several seconds.
  var round = 0
  /// Recent events that rules look back at.
  package internal(set) var recent = RecentEvents()
  package internal(set) var connectivity = Connectivity()
  package internal(set) var marks = InstanceMarks()
  package internal(set) var leaders = LeaderHistory()
  let registrations = RegistrationLog()
  package var listings = ListingStore()
  /// The time before which a live run no longer has the lines to tell whether a listing was wrong.
  var historyBegin = Instant.distantPast
  let silentConnections = SilentConnections()
  package let oldStores = OldStores()
  package let failedChanges: FailedChanges
  package let pushLog = PushLog()
  let prior: PriorRegistrations
  let listSizes: ListSizeEvidence
  let writeIdentifier: WriteIdentifier
  package let storage: InstanceStorage
  var leadingClients = LeadingClients()
  var partialLists = PartialLists()
  var loadedClients = LoadedClients()
  package let quietDrops = QuietDrops()
  var disabledRegistrations = DisabledRegistrations()
  var mutedLogs = MutedLogs()
  package let interruptions: Interruptions
  package let logBreaks: LogBreaks
  let owedLines = OwedLines()
  /// False if the logs are the results of a search, whose silence shows nothing.
  package var hasRoutineLines = true
  /// Whether the logs are the results of a search, which may have kept routine lines and dropped warnings.
  package var isSearchResult = false
  package let observations: NodeObservations
  /// One bit for each log that `coverage` was asked about.
  ///
  /// Only a test clears them, to compare them with what each rule declares. So threads that ask never write.
  var askedLogs = UInt32.max
  package internal(set) var requestSettings = RequestSettings()
  /// Instances whose `ip:port` was logged, by service.
  ///
  /// Needed because a gRPC client's id lacks the instance's port.
  package internal(set) var named = NamedInstances()
  /// The Nacos version of each node, if logged.
  var versions: NodeTable<ServerVersion?>
  package internal(set) var ports = InstancePorts()

  // The parts that answer from several tables.
  package var coverage: Coverage { Coverage(cluster: self) }
  package var links: Links { Links(cluster: self) }
  package var garbageCollections: GarbageCollections { GarbageCollections(cluster: self) }
  package var clients: Clients { Clients(cluster: self) }
  package var heartbeats: Heartbeats { Heartbeats(cluster: self) }
  package var services: Services { Services(cluster: self) }
  package var requests: Requests { Requests(cluster: self) }
  package var deliveries: Deliveries { Deliveries(cluster: self) }
  var lineProofs: LineProofs { LineProofs(cluster: self) }
  var requestReader: RequestReader { RequestReader(cluster: self) }

  package init(nodeCount: Int, nodeNames: NodeAddressMap, names: SymbolTable = SymbolTable()) {
    self.names = names
    consumers = ConsumerLists(names: names)
    self.nodeCount = nodeCount
    servers = (0..<nodeCount).map { NodeID(UInt16($0 + 1)) }
    self.nodeNames = nodeNames
    membership = Membership(nodeCount: nodeCount)
    nodes = NodeTable(([.none] + servers).map(NodeState.init))
    for _ in 0..<nodeCount { clocks.addWriter() }
    views = ServiceViews(nodeCount: nodeCount)
    interruptions = Interruptions(nodeCount: nodeCount)
    logBreaks = LogBreaks(nodeCount: nodeCount)
    observations = NodeObservations(nodeCount: nodeCount)
    failedChanges = FailedChanges(nodeCount: nodeCount)
    prior = PriorRegistrations(names: names)
    listSizes = ListSizeEvidence(prior: prior, operations: operations, names: names)
    writeIdentifier = WriteIdentifier(operations: operations)
    storage = InstanceStorage(names: names)
    servicesByClient = NodeTable(repeating: ServicesByClient(), nodeCount: nodeCount)
    versions = NodeTable(repeating: nil, nodeCount: nodeCount)
  }

  /// Adds an application, which is possible at any time, and returns its id.
  package func addApplication() -> NodeID {
    let node = nodes.endIndex
    nodes.append(NodeState(node: node))
    clocks.addWriter()
    versions.append(nil)
    return node
  }

  /// The history of a node by its own lines so far.
  package func history(of node: NodeID) -> NodeHistory { NodeHistory(node, self) }

  /// The node that an address text (`ip`, `ip:8848`, `ip:7848`) belongs to, as learned so far.
  package func node(of address: String) -> NodeID? { nodeNames.node(ofText: address) }

  /// The node that an interned address belongs to; the timeline has already parsed those of peers.
  package func node(of address: NameID) -> NodeID? {
    nodeNames.node(of: address) ?? node(of: names.text(address))
  }

  /// The Nacos version of a node, as logged by itself or a peer.
  ///
  /// Falls back to the lowest version of the other nodes.
  package func version(of node: NodeID) -> ServerVersion? {
    versions[node] ?? servers.lazy.compactMap { self.versions[$0] }.min()
  }
}
