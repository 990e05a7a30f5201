package import Primitives

/// Maps network addresses to nodes.
///
/// The first evidence wins, and an address that two nodes claim belongs to neither.
///
/// A claim is a host with the node's main port. `host`, `host:8848` and the raft port `host:7848` (main − 1000) all
/// resolve to it. Nodes on the same host are distinguished by port.
package struct NodeAddressMap: Sendable {
  private struct Address: Sendable {
    /// The interned host id, or 0 if the name has not been parsed yet.
    var host: UInt32 = 0
    /// The port, or 0 if the address has none.
    var port: Int32 = 0
  }
  private struct AddressClaim: Sendable {
    var address: Address
    var node: NodeID
    /// The time at which the node first claimed the address, in uncorrected UTC; `disputed` is the time at which
    /// another node claimed it too.
    var since: Int64
    var disputed = Int64.max
    var next: Int32
  }
  private struct Member: Sendable {
    var address: Address
    var hasCalled = false
  }

  private var hosts = Interner()
  /// Parsed addresses, indexed by name id.
  private var known: ContiguousArray<Address> = []
  private var claims: [AddressClaim] = []
  /// The index in `claims` at which each host's linked list of claimed addresses starts, by host id; -1 if there is
  /// none.
  private var firstClaim: ContiguousArray<Int32> = []
  /// Each node's configured cluster members and whether they have called it over HTTP, by node id.
  private var members: [[Member]]
  /// The uncorrected time of the event being processed.
  var now = Int64.min
  /// The uncorrected time after which lookups ignore evidence about who owns an address.
  ///
  /// Inference runs ahead of the timeline's output by an amount that depends on read sizes, and lookups must not depend
  /// on that.
  package var horizon = Int64.max - 1
  /// Counts the changes to what lookups read, apart from `horizon`, so that a copy is made only when it is outdated.
  package private(set) var revision = 0
  private let nodes: [NodeID]
  /// Nodes by name, since pods and containers use names as hosts.
  ///
  /// Purely numeric names are excluded.
  private let named: [String: NodeID]
  /// Whether each node has claimed an address, by node id.
  private var claimed: ContiguousArray<Bool>

  init(_ facts: [NodeConfiguration]) {
    nodes = facts.map(\.id).sorted()
    named = Dictionary(
      firstOf: facts.filter { !$0.name.allSatisfy(\.isNumber) }.map { ($0.name, $0.id) })
    let slots = Int(nodes.last?.rawValue ?? 0) + 1
    members = [[Member]](repeating: [], count: slots)
    claimed = ContiguousArray(repeating: false, count: slots)
    let common = facts.sorted { $0.id < $1.id }.first { !$0.members.isEmpty }?.members ?? []
    for fact in facts {
      let list = fact.members.isEmpty ? common : fact.members
      members[Int(fact.id.rawValue)] = list.map { Member(address: address($0)) }
    }
  }

  // MARK: lookups

  /// Returns the node that owns an address, or nil if no node or several nodes claimed it.
  package func node(of name: NameID) -> NodeID? { node(of: name, at: horizon) }

  /// Returns the node that owns an address, using all claims so far and ignoring `horizon`.
  func learntNode(of name: NameID) -> NodeID? { node(of: name, at: Int64.max - 1) }

  private func node(of name: NameID, at time: Int64) -> NodeID? {
    address(of: name).flatMap { node(of: $0, at: time) }
  }

  /// Returns the parsed address of a name, or nil if it has not been parsed yet.
  private func address(of name: NameID) -> Address? {
    let index = Int(name.rawValue)
    return index < known.count && known[index].host != 0 ? known[index] : nil
  }

  /// Returns the node that an address or host name refers to.
  package func node(ofText text: String) -> NodeID? { node(ofText: text, at: horizon) }

  /// Returns the node that an address or host name refers to, ignoring `horizon`.
  func learntNode(ofText text: String) -> NodeID? { node(ofText: text, at: Int64.max - 1) }

  private func node(ofText text: String, at time: Int64) -> NodeID? {
    let (name, port) = NodeAddressMap.cut(text)
    if let host = find(name), let node = node(of: Address(host: host, port: port), at: time) {
      return node
    }
    // nacos-0.nacos-headless.default.svc.cluster.local
    return named[name] ?? named[String(name.prefix { $0 != "." })]
  }

  func hasAddress(_ node: NodeID) -> Bool { claimed[Int(node.rawValue)] }

  /// Returns a node's undisputed addresses as `host:port`, in order of discovery.
  package func addresses(of node: NodeID) -> [String] {
    claims.filter { $0.node == node && $0.disputed == Int64.max }.map { text($0.address) }
  }

  private func node(of address: Address, at time: Int64) -> NodeID? {
    let (host, port) = (Int(address.host), address.port)
    guard host < firstClaim.count else { return nil }
    var only: NodeID?
    var several = false
    var next = firstClaim[host]
    while next >= 0 {
      let claim = claims[Int(next)]
      next = claim.next
      if claim.since > time { continue }
      let isDisputed = claim.disputed <= time
      let claimed = claim.address.port
      if claimed == port || (port != 0 && claimed == port + 1000) {
        return isDisputed ? nil : claim.node
      }
      if isDisputed || (only != nil && only != claim.node) { several = true }
      only = claim.node
    }
    // No claim has this port, so only a missing or default port identifies a server.
    return !several && (port == 0 || port == 8848 || port == 7848) ? only : nil
  }

  // MARK: learning

  /// Parses a name as an address and caches the result.
  @inline(__always)
  mutating func learn(_ name: NameID, _ names: SymbolTable) {
    let index = Int(name.rawValue)
    if index == 0 || index < known.count && known[index].host != 0 { return }
    read(index, names.text(name))
  }

  private mutating func read(_ index: Int, _ text: String) {
    if index >= known.count {
      known.append(contentsOf: repeatElement(Address(), count: index + 1 - known.count + 64))
    }
    known[index] = address(text)
    revision += 1
  }

  /// Records that the address `name` belongs to `node`; `raft` means that the address has the raft port.
  mutating func claim(_ node: NodeID, _ name: NameID, raft: Bool = false) {
    guard var address = address(of: name) else { return }
    if raft || address.port == 7848 { address.port = address.port == 0 ? 0 : address.port + 1000 }
    if self.node(of: address, at: Int64.max - 1) == node { return }
    claim(node, address)
  }

  private mutating func claim(_ node: NodeID, _ address: Address) {
    let (host, port) = (Int(address.host), address.port)
    revision += 1
    if host >= firstClaim.count {
      firstClaim.append(contentsOf: repeatElement(-1, count: host + 1 - firstClaim.count + 16))
    }
    var next = firstClaim[host]
    while next >= 0 {
      let known = claims[Int(next)]
      if known.address.port == port || port == 0 || known.address.port == 0 {
        if known.node == node {
          if known.address.port == 0 { claims[Int(next)].address.port = port }
        } else if known.disputed == Int64.max {
          claims[Int(next)].disputed = now
        }
        return
      }
      next = known.next
    }
    guard !NodeAddressMap.isLoopback(hosts.text(address.host)) else { return }
    claimed[Int(node.rawValue)] = true
    claims.append(AddressClaim(address: address, node: node, since: now, next: firstClaim[host]))
    firstClaim[host] = Int32(claims.count - 1)
    claimLast()
  }

  /// Records that the member at address `name` is a peer of `node`: it called the node, or missed its report.
  ///
  /// Once all members but one are peers, the remaining one must be the node itself.
  mutating func called(_ node: NodeID, by name: NameID) {
    let slot = Int(node.rawValue)
    guard slot < members.count, !claimed[slot], let host = address(of: name)?.host else { return }
    // The caller's address cannot distinguish several members on one host.
    guard let caller = members[slot].firstIndex(where: { $0.address.host == host }),
      !members[slot][caller].hasCalled, members[slot].count(where: { $0.address.host == host }) == 1
    else { return }
    members[slot][caller].hasCalled = true
    let silent = members[slot].filter { !$0.hasCalled }
    guard silent.count == 1, members[slot].count > 1 else { return }
    claim(node, silent[0].address)
  }

  /// Assigns the last unclaimed member address to the last node that has none.
  private mutating func claimLast() {
    let open = nodes.filter { !claimed[Int($0.rawValue)] }
    guard open.count == 1 else { return }
    let list = members[Int(open[0].rawValue)]
    guard list.count == nodes.count else { return }
    let free = list.filter { self.node(of: $0.address, at: Int64.max - 1) == nil }
    if free.count == 1 { claim(open[0], free[0].address) }
  }

  // MARK: text

  private mutating func address(_ text: String) -> Address {
    let (name, port) = NodeAddressMap.cut(text)
    return Address(host: hosts.intern(name), port: port)
  }

  private func find(_ host: String) -> UInt32? {
    var copy = host
    return copy.withUTF8 { unsafe hosts.find(Span(_unsafeElements: $0)) }
  }

  /// Splits `host:port`, `[v6]:port`, a bare host or a bare IPv6 address; the port is 0 if it is missing.
  private static func cut(_ text: String) -> (host: String, port: Int32) {
    // Searching by `Character` took 3 % of the time in an error storm.
    let bytes = text.utf8
    guard let colon = bytes.lastIndex(of: UInt8(ascii: ":")), colon != bytes.startIndex,
      let port = Int32(Substring(bytes[bytes.index(after: colon)...])), port > 0, port < 65_536
    else { return (text, 0) }
    let host = bytes[..<colon]
    if host.first == UInt8(ascii: "["), host.last == UInt8(ascii: "]") {
      return (String(Substring(host.dropFirst().dropLast())), port)
    }
    return bytes.firstIndex(of: UInt8(ascii: ":")) == colon
      ? (String(Substring(host)), port) : (text, 0)
  }

  private func text(_ address: Address) -> String {
    let name = hosts.text(address.host)
    let host = name.contains(":") ? "[\(name)]" : name
    return address.port == 0 ? host : "\(host):\(address.port)"
  }

  private static func isLoopback(_ host: String) -> Bool {
    host.isEmpty || host.hasPrefix("127.") || host == "localhost" || host == "::1"
      || host == "0.0.0.0" || host == "0:0:0:0:0:0:0:1" || host == "-"
  }
}

/// The configuration of a node that is known before its logs are read.
package struct NodeConfiguration: Sendable {
  package var id: NodeID
  package var name: String
  /// The time zone given with `--zone`, in minutes east of UTC; it overrides all evidence from the logs.
  package var zoneMinutes: Int16?
  /// The offset changes of the configured time zone, in time order.
  package var zoneChanges: [UTCOffsetChange] = []
  /// The time zone suggested by a log collector's timestamps, in minutes east of UTC.
  package var likelyZone: Int16?
  /// The time zone that a server had in older logs, which are not read again.
  package var formerZone: TimeZonePeriod?
  /// The offset from the reference clock given with `--clock`, in ms; it overrides the inferred offset.
  package var clockMilliseconds: Int32?
  /// The steps of the node's clock that are already removed from its timestamps, in time order.
  package var clockSteps: [ClockStep] = []
  /// The members in the node's `cluster.conf`, each `ip:port` or `ip`; empty if no file was found.
  package var members: [String]
  /// The first and last local timestamp in the node's files, used to guess the time zones of applications.
  package var loggedRange: ClosedRange<Int64>?
  package var applicationClock = ApplicationClock()

  package init(
    id: NodeID, name: String, zoneMinutes: Int16? = nil, clockMilliseconds: Int32? = nil,
    members: [String] = []
  ) {
    self.id = id
    self.name = name
    self.zoneMinutes = zoneMinutes
    self.clockMilliseconds = clockMilliseconds
    self.members = members
  }
}

extension Event {
  /// The node that sent this forwarded copy, by `Request-Source` or else by the remote address.
  ///
  /// With `triesBoth`, the remote address is also used if `Request-Source` names no known node.
  package func forwarder(triesBoth: Bool = false, _ owner: (NameID) -> NodeID?)
    -> (node: NodeID, address: NameID)?
  {
    let address = peer.isNone || triesBoth && owner(peer) == nil ? name : peer
    // An address that resolves to the receiver belongs to a host with several nodes.
    return owner(address).flatMap { $0 == node ? nil : ($0, address) }
  }
}
