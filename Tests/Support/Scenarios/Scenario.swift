package import Events
package import Primitives

/// Synthetic events of one cluster, added in any order and replayed in time order.
///
/// Times are seconds since the start of the scenario, on the reference clock. Nodes are numbered from 1 and have the
/// addresses `10.77.0.1:8848`, `10.77.0.2:8848`, …
package struct Scenario {
  /// The moment of second 0.
  package static let start = Instant(1_795_384_800_000)

  /// The symbol table for the ids in the events.
  package let names = SymbolTable()
  /// Events as written so far; `play` puts them in order.
  package private(set) var events: [Event] = []
  /// The heartbeats of each node, indexed by node number.
  package private(set) var beats: [[Heartbeat]]
  /// How many nodes there are.
  package let nodeCount: Int
  /// The clock skew of each node, indexed by node id; nil if unknown.
  package var clocks: [ClockOffsetBounds?]
  /// The members that every node's `cluster.conf` names; empty where none was found.
  package var members: [String]
  /// Whether every node started three minutes before the scenario and logs something every 3 s.
  package var isTicking = true
  /// Whether the periodic lines also go to every node's access log.
  package var hasAccessLogs = false
  /// Known time zones in minutes east of UTC, by node number.
  package var zones: [Int: Int] = [:]
  /// The steps of the clocks, by node number; the events already have corrected times.
  package var clockSteps: [Int: [ClockStep]] = [:]
  /// The periods in which a node writes no periodic lines.
  package var pauses: [(node: Int, from: Double, to: Double)] = []
  private var line: UInt32 = 0
  private(set) var applicationCount = 0

  /// Creates a cluster whose clocks agree within 5 ms.
  package init(nodes: Int = 3) {
    nodeCount = nodes
    beats = Array(repeating: [], count: nodes + 1)
    clocks = Array(
      repeating: ClockOffsetBounds(low: -5, high: 5, applied: 0, pairs: 50), count: nodes + 1)
    members = (1...nodes).map { "10.77.0.\($0):8848" }
  }

  /// Adds an application and returns its number, which follows those of the nodes.
  package mutating func addApplication() -> Int {
    applicationCount += 1
    return nodeCount + applicationCount
  }

  // MARK: times and names

  /// Converts seconds since the start of the scenario to an instant.
  package static func at(_ seconds: Double) -> Instant {
    start + Int64((seconds * 1_000).rounded())
  }

  /// Converts an instant to seconds since the start of the scenario.
  package static func seconds(_ moment: Instant) -> Double { Double(moment - start) / 1_000 }

  /// The id of a service, in the public namespace unless the name has a prefix as in `dev/orders`.
  package mutating func service(_ name: String, group: String = "DEFAULT_GROUP") -> ServiceID {
    let parts = name.split(separator: "/").map(String.init)
    return names.service(
      namespace: parts.count > 1 ? parts[0] : "", group: group, name: parts.last ?? name)
  }

  /// The instance at `address` of a service.
  package mutating func instance(_ service: String, _ address: String) -> InstanceID {
    names.instance(self.service(service), names.address(address))
  }

  /// Interns a client id as it appears in the logs.
  package mutating func client(_ id: String) -> ClientID { names.client(id) }

  /// The address of a node.
  package static func address(_ node: Int) -> String { "10.77.0.\(node):8848" }

  // MARK: events

  /// Adds the connection check that a server logs every 3 s.
  package mutating func check(_ node: Int, at seconds: Double) {
    add(node, .alive, .pluginControlConnection, at: seconds)
    add(node, .timerRan, .pluginControlConnection, at: seconds)
  }

  /// Appends an event of `node` and returns its index.
  @discardableResult
  package mutating func add(
    _ node: Int, _ kind: EventKind, _ log: LogKind, at seconds: Double,
    _ change: (inout Event, SymbolTable) -> Void = { _, _ in }
  ) -> Int {
    line += 1
    var event = Event(
      written: Scenario.at(seconds), node: NodeID(UInt16(node)), log: log, kind: kind,
      evidence: RecordRef(
        source: SourceID(UInt16(node)), file: 0, offset: Int64(line) * 100, length: 99, line: line)
    )
    event.digest = UInt64(line)
    change(&event, names)
    events.append(event)
    return events.count - 1
  }

  /// Changes an event that was appended.
  package mutating func change(_ index: Int, _ body: (inout Event) -> Void) {
    body(&events[index])
  }

  /// Appends one heartbeat that ended at `seconds` on `node`.
  package mutating func beat(
    _ node: Int, _ service: String, _ address: String, at seconds: Double, took: UInt32 = 3,
    unknown: Bool = false, status: UInt16 = 200, forwarded: Bool = false
  ) {
    line += 1
    var flags: EventFlags = forwarded ? .forwarded : []
    if unknown { flags.insert(.unknownInstance) }
    let written = Instant(Scenario.at(seconds).milliseconds / 1_000 * 1_000)
    beats[node].append(
      Heartbeat(
        written: written, took: took, instance: instance(service, address),
        size: unknown ? 40 : 64, status: status, flags: flags,
        evidence: RecordRef(
          source: SourceID(UInt16(node)), file: 0, offset: Int64(line) * 100, length: 99,
          line: line)))
  }

  /// Heartbeats every 5 s on `node`, from one second up to another.
  package mutating func beats(
    _ node: Int, _ service: String, _ address: String, from: Double, to: Double
  ) {
    for second in stride(from: from, to: to, by: 5) { beat(node, service, address, at: second) }
  }
}
