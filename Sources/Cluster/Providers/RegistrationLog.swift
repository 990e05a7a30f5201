import Events
import Primitives

/// Every change that a node logged to the instances that it holds.
///
/// A change that several nodes log in time is one entry, so an ordinary pod costs two or three.
final class RegistrationLog {
  enum Kind: UInt8, BitwiseCopyable {
    case added
    /// An instance in the first 1.x list of a log that begins mid-run.
    case found
    /// A peer's copy replaced an HTTP instance that the node held.
    case updated
    case removed
    /// The client is gone with all its services.
    case disconnected
    case unhealthy, healthy
    /// The offline state of 1.x; later versions log none.
    case disabled, enabled

    var isDeparture: Bool { self == .removed || self == .disconnected }
    var isOfHealth: Bool { self == .healthy || self == .unhealthy }
  }

  /// What Nacos stores an instance under.
  enum Holder: Hashable, BitwiseCopyable {
    case connection(ClientID)
    case address(AddressID)
  }

  /// One node's line about a holder.
  struct Line {
    var at: Instant
    var node: NodeID
    var kind: Kind
    /// `.none` for a disconnect.
    var service: ServiceID
    /// The first line of any node about this change.
    var citation: Citation

    /// True if `citation` is this node's own line.
    var isOwn: Bool { citation.node == node }
  }

  struct Entry: BitwiseCopyable {
    let first: PackedCitation
    let kind: Kind
    let holder: Holder
    let service: ServiceID
    /// The one-based position of the holder's previous entry; 0 for its first.
    var previous: UInt32 = 0
    /// For each of the first eight nodes, one more than the ticks from `first` to its own line; 0 without a line.
    var delays = InlineArray<8, UInt8>(repeating: 0)

    /// The time from `first` to the last line of a peer; nil if no peer has one.
    var longestDelayMs: Int64? {
      var ticks: UInt8 = 0
      for index in delays.indices { ticks = max(ticks, delays[index]) }
      return ticks == 0 ? nil : Int64(ticks - 1) * RegistrationLog.tickMs
    }

    func time(on node: NodeID) -> Instant? {
      if node == first.node { return first.at }
      let index = Int(node.rawValue) - 1
      guard index < delays.count, delays[index] > 0 else { return nil }
      return first.at + Int64(delays[index] - 1) * RegistrationLog.tickMs
    }
  }

  /// Lets `Tolerance.usualSync` fit into a byte.
  private static let tickMs = OwnDuration.milliseconds(12)

  private(set) var entries: [Entry] = []
  /// The one-based position of each holder's last entry, by `slot`.
  private var latest: [UInt32] = []
  /// The addresses for which a node has created a client, which one from before the logs does not need.
  private(set) var connectedAddresses = IDSet<AddressID>()
  /// When each node loaded the registry from a peer, as it does at its start.
  private(set) var loads: [NodeID: [Instant]] = [:]
  /// The times at which Nacos deleted the offline state of each instance.
  private(set) var offlineExpiries: [InstanceID: [Instant]] = [:]
  /// When each node began a process that has lost what the last one held.
  var restarts: [NodeID: [Instant]] = [:]
  var heartbeats = HeartbeatWatch()
  /// The addresses whose first line is about a copy, so that another node may have had them since before its logs.
  private(set) var copiedAddresses = IDSet<AddressID>()
  /// When an instance first appeared in a 1.x list that was itself the node's first of the service, as after a start.
  private(set) var firstLists: [InstanceID: Instant] = [:]
  /// The services whose lists lost an instance when a connection from before the logs ended.
  var inferredServices: [Holder: [ServiceID]] = [:]
  private var unloggedDrops: [AddressID: (node: NodeID, at: Instant)] = [:]

  private func slot(_ holder: Holder) -> Int {
    switch holder {
    case .connection(let client): 2 * Int(client.rawValue)
    case .address(let address): 2 * Int(address.rawValue) + 1
    }
  }

  private func lastPosition(of holder: Holder) -> Int {
    slot(holder) < latest.count ? Int(latest[slot(holder)]) : 0
  }

  func last(of holder: Holder) -> Entry? {
    has(holder) ? entries[lastPosition(of: holder) - 1] : nil
  }

  func has(_ holder: Holder) -> Bool { lastPosition(of: holder) > 0 }

  /// True if all these nodes logged a change in time.
  ///
  /// A peer may log only the disconnect that follows a deregistration.
  func isShared(_ entry: Entry, by nodes: some Sequence<NodeID>) -> Bool {
    if entry.kind == .removed, let last = last(of: entry.holder), last.kind == .disconnected,
      last.first.at - entry.first.at <= Tolerance.usualSync
    {
      return true
    }
    return nodes.allSatisfy { entry.time(on: $0) != nil }
  }

  /// The line that made an entry's change; nil if the entry has only late or repeated copies of an earlier one.
  ///
  /// Distro sends what a node logs twice within its delay only once, so the copies of the first line are here.
  func origin(of entry: Entry) -> PackedCitation? {
    var position = entry.previous
    while position > 0, case let earlier = entries[Int(position) - 1] {
      let isRelated =
        earlier.service == entry.service || earlier.service.isNone || entry.service.isNone
      if isRelated, earlier.kind == .added || earlier.kind.isDeparture {
        let isSame =
          entry.kind == .disconnected
          ? earlier.kind == .disconnected : earlier.kind.isDeparture == entry.kind.isDeparture
        guard isSame else { break }
        let isUnsent =
          earlier.longestDelayMs == nil && earlier.first.node == entry.first.node
          && entry.first.at - earlier.first.at <= Tolerance.usualSync
        return isUnsent ? origin(of: earlier) : nil
      }
      position = earlier.previous
    }
    return entry.first
  }

  func recordConnect(of address: AddressID, _ event: Event) {
    if let drop = unloggedDrops.removeValue(forKey: address), drop.node == event.node,
      event.at - drop.at <= Tolerance().split
    {
      copiedAddresses.insert(address)
    }
    connectedAddresses.insert(address)
  }

  /// Records that a node got a client from a peer; its own lines about that come just before or after.
  func recordCopy(of address: AddressID, _ event: Event) {
    guard !address.isNone else { return }
    let isFirst = last(of: .address(address)).map {
      $0.previous == 0 && $0.first.node == event.node
        && event.at - $0.first.at <= Tolerance.oneChange
    }
    if isFirst ?? true { copiedAddresses.insert(address) }
  }

  func recordFirstList(with instance: InstanceID, at moment: Instant) {
    if firstLists[instance] == nil { firstLists[instance] = moment }
  }

  /// The time of a node's first line about any instance.
  func firstLine(on node: NodeID) -> Instant? {
    entries.lazy.compactMap { $0.time(on: node) }.first
  }

  func recordDrop(ofUnlogged address: AddressID, _ event: Event) {
    if !connectedAddresses.contains(address) { unloggedDrops[address] = (event.node, event.at) }
  }

  func recordLoad(_ event: Event) { loads[event.node, default: []].append(event.at) }

  func recordOfflineExpiry(_ event: Event) {
    if !event.instance.isNone { offlineExpiries[event.instance, default: []].append(event.at) }
  }

  func record(_ kind: Kind, of holder: Holder, _ event: inout Event) {
    let service = kind == .disconnected ? .none : event.service
    let node = Int(event.node.rawValue) - 1
    var position = lastPosition(of: holder)
    while position > 0, node < entries[position - 1].delays.count {
      let entry = entries[position - 1]
      let delay = event.at - entry.first.at
      guard (0...Tolerance.usualSync).contains(delay) else { break }
      // The lines of one node must keep their order.
      let isRelated = entry.service == service || entry.service.isNone || service.isNone
      if isRelated, entry.time(on: event.node) != nil { break }
      if entry.kind == kind, entry.service == service {
        entries[position - 1].delays[node] = UInt8(delay / Self.tickMs + 1)
        return
      }
      position = Int(entry.previous)
    }
    append(Entry(first: PackedCitation(&event), kind: kind, holder: holder, service: service))
  }

  private func append(_ entry: Entry) {
    var entry = entry
    let slot = slot(entry.holder)
    if slot >= latest.count { latest += repeatElement(0, count: slot + 256 - latest.count) }
    entry.previous = latest[slot]
    entries.append(entry)
    latest[slot] = UInt32(entries.count)
  }

  /// The services that the entries of a holder name up to `moment`, with repetitions.
  func services(of holder: Holder, until moment: Instant) -> [ServiceID] {
    var services: [ServiceID] = []
    var position = lastPosition(of: holder)
    while position > 0 {
      let entry = entries[position - 1]
      if entry.first.at <= moment, !entry.service.isNone { services.append(entry.service) }
      position = Int(entry.previous)
    }
    return services.isEmpty ? inferredServices[holder] ?? [] : services
  }

  /// The lines about a holder up to `moment`; those of each node are in the order of its log.
  func lines(of holder: Holder, on nodes: [NodeID], until moment: Instant) -> [Line] {
    var lines: [Line] = []
    var position = lastPosition(of: holder)
    while position > 0 {
      let entry = entries[position - 1]
      func addLine(of node: NodeID) {
        guard let at = entry.time(on: node), at <= moment else { return }
        lines.append(
          Line(
            at: at, node: node, kind: entry.kind, service: entry.service,
            citation: entry.first.citation))
      }
      for node in nodes where node != entry.first.node { addLine(of: node) }
      addLine(of: entry.first.node)
      position = Int(entry.previous)
    }
    return lines.reversed()
  }

  /// Drops the entries of each holder that are older than its `begin`.
  func forget(before horizon: Instant, _ names: SymbolTable, begin: (Holder) -> Instant) {
    var begins: [Holder: Instant] = [:]
    for entry in entries where entry.first.at < horizon && begins[entry.holder] == nil {
      begins[entry.holder] = min(begin(entry.holder), horizon)
    }
    let kept = entries.filter { $0.first.at >= begins[$0.holder, default: .distantPast] }
    (entries, latest) = ([], [])
    kept.forEach(append)
    offlineExpiries = offlineExpiries.filter { $0.value.last ?? horizon >= horizon }
    inferredServices = inferredServices.filter { has($0.key) }
    firstLists = firstLists.filter { has(.address(names.address($0.key))) }
    heartbeats.forget { instance in
      let holder = Holder.address(names.address(instance))
      return has(holder) ? begins[holder] ?? .distantPast : .distantFuture
    }
  }

  /// The time from which a holder's entries are enough to tell what each of the `nodes` held at `horizon`.
  func beginOfState(of holder: Holder, at horizon: Instant, on nodes: [NodeID]) -> Instant {
    func lastRestart(_ node: NodeID) -> Instant {
      restarts[node]?.last { $0 < horizon } ?? .distantPast
    }
    if case .connection = holder {
      guard let last = last(of: holder), last.first.at < horizon else { return .distantPast }
      // A restarted node logs each connection that it gets back.
      let isClosed =
        last.kind == .disconnected
        || nodes.contains { last.time(on: $0) != nil && lastRestart($0) > last.first.at }
      return isClosed ? horizon : .distantPast
    }
    let decisive = lines(of: holder, on: nodes, until: horizon).filter {
      $0.kind == .added || $0.kind == .found || $0.kind.isDeparture
    }
    var begin: Instant?
    for service in Set(decisive.map(\.service)) where !service.isNone {
      for node in nodes {
        let line = decisive.last { $0.node == node && ($0.service == service || $0.service.isNone) }
        let settled = max(line?.citation.at ?? .distantPast, lastRestart(node))
        begin = min(begin ?? settled, settled)
      }
    }
    return begin ?? .distantPast
  }
}

extension RegistrationLog.Holder {
  init(_ client: ClientID, _ names: SymbolTable) {
    self = names.isConnection(client) ? .connection(client) : .address(names.address(client))
  }

  /// `.none` for a connection through a proxy whose own address no line shows.
  func host(_ names: SymbolTable) -> NameID {
    switch self {
    case .connection(let client): names.ip(client)
    case .address(let address): names.ip(address)
    }
  }
}
