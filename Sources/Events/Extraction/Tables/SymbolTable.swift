package import Primitives

/// The symbol table that maps strings, services, addresses, instances and clients to the ids used in events.
///
/// All sources share one table, and its entries live for the whole run.
package final class SymbolTable {
  private var texts = Interner()
  private var services = Interner()
  private var serviceParts: [ServiceParts] = [ServiceParts()]
  private var addresses = Interner()
  private var addressParts: [AddressParts] = [AddressParts()]
  private var instances = IDHashTable()
  /// A cache from the raw text of a service name to its id.
  var serviceIDCache = ServiceIDCache()
  /// A cache from the text of a heartbeat request to its instance.
  var beats = HeartbeatCache()
  private var instanceParts: [InstanceParts] = [InstanceParts()]
  private var clients = Interner()
  private var clientParts: [ClientParts] = [ClientParts()]
  /// A compact copy of each client's `ClientParts.isConnection`, which is read for nearly every event.
  var connections: [Bool] = [false]
  private struct ServiceParts {
    var namespace = "", group = "", name = ""
  }
  private struct AddressParts {
    var ip = NameID.none
    var port: Int32 = -1
  }
  private struct InstanceParts {
    var service = ServiceID.none
    var address = AddressID.none
    var cluster = NameID.none
    /// False if only a write request names the cluster, which may be wrong.
    var isClusterKnown = false
  }
  private struct ClientParts {
    var address = AddressID.none
    var ip = NameID.none
    var epochMilliseconds: Int64 = 0
    var isConnection = false
    var isPersistent = false
    var isStandIn = false
    var isSecondConnection = false
    /// True if the id begins with an epoch of 13 digits; such ids sort like their epochs.
    var sortsByEpoch = false
    /// The previous client that was first seen at the same host.
    var previousAtHost = ClientID.none
  }

  /// The last client that was first seen at each host, indexed by name id.
  private var lastClientAtHost: [ClientID] = []
  /// The clients whose host was corrected, by each later host.
  private var movedClients: [NameID: [ClientID]] = [:]
  /// Counts the corrections of known clients, each of which can change the result of a replay.
  package private(set) var clientRevision = 0

  /// The IP addresses in connection ids that belong to a proxy, and those that turned out to have instances.
  private var proxies: Set<NameID> = []
  private var trustedHosts = IDSet<NameID>()
  /// The canonical form of each IPv6 host as logged.
  private var ipv6Hosts: [NameID: NameID] = [:]
  /// The first logged form of each IPv6 address's host, and whether no line has another.
  private var spellings: [AddressID: (host: NameID, isOnly: Bool)] = [:]
  /// The Nacos cluster of each service's instances; `.none` if they are in several.
  private var serviceClusters: [ServiceID: NameID] = [:]

  package init() {}

  // MARK: text

  package func name(_ bytes: Span<UInt8>) -> NameID { NameID(texts.intern(bytes)) }
  /// Interns a name, given the precomputed `Interner.hash` of its bytes.
  func name(_ bytes: Span<UInt8>, hash: UInt64) -> NameID {
    NameID(texts.intern(bytes, hash: hash))
  }
  /// Prefetches the hash table entry for the name with this `Interner.hash`.
  @inline(__always)
  func prefetch(name hash: UInt64) { texts.prefetch(hash) }
  package func name(_ text: String) -> NameID { NameID(texts.intern(text)) }
  package func text(_ id: NameID) -> String { texts.text(id.rawValue) }
  /// Whether a name has the given suffix, checked without creating a string.
  package func ends(_ id: NameID, with end: StaticString) -> Bool {
    texts.withBytes(id.rawValue) {
      ByteSearch.hasPrefix(end, in: $0, from: max(0, $0.count - end.utf8CodeUnitCount))
    }
  }

  // MARK: services

  /// Interns a service; an empty namespace means `public` and an empty group `DEFAULT_GROUP`.
  ///
  /// A name of the form `group@@name` overrides `group`.
  package func service(namespace: String, group: String, name: String) -> ServiceID {
    var group = group
    var bare = name
    // Search the bytes: `firstRange` takes eight thousand instructions.
    if let cut = ByteSearch.find("@@", in: name.utf8.span) {
      let mark = name.utf8.index(name.startIndex, offsetBy: cut)
      group = String(name[..<mark])
      bare = String(name[name.utf8.index(mark, offsetBy: 2)...])
    }
    if group.isEmpty { group = "DEFAULT_GROUP" }
    let space = namespace.isEmpty ? "public" : namespace
    let id = services.intern("\(space)##\(group)@@\(bare)")
    if Int(id) == serviceParts.count {
      serviceParts.append(ServiceParts(namespace: space, group: group, name: bare))
    }
    return ServiceID(id)
  }

  package func namespace(_ id: ServiceID) -> String { serviceParts[Int(id.rawValue)].namespace }
  package func group(_ id: ServiceID) -> String { serviceParts[Int(id.rawValue)].group }
  package func serviceName(_ id: ServiceID) -> String { serviceParts[Int(id.rawValue)].name }
  package var serviceCount: Int { serviceParts.count - 1 }
  package var namespaces: Set<String> { Set(serviceParts.dropFirst().map(\.namespace)) }

  // MARK: addresses

  /// Interns an `ip:port` address, split at the last colon; returns `none` without a valid port.
  package func address(_ bytes: Span<UInt8>) -> AddressID {
    var colon = bytes.count - 1
    while colon > 0, bytes[colon] != UInt8(ascii: ":") { colon -= 1 }
    guard colon > 0, colon < bytes.count - 1 else { return .none }
    var port: Int32 = 0
    for i in (colon + 1)..<bytes.count {
      let digit = bytes[i] &- UInt8(ascii: "0")
      guard digit < 10, port < 100_000 else { return .none }
      port = port * 10 + Int32(digit)
    }
    if let host = ipv6Host(bytes.extracting(0..<colon)) {
      return address(ipv6: host, spelled: name(bytes.extracting(0..<colon)), port: port)
    }
    let id = addresses.intern(bytes)
    if Int(id) == addressParts.count {
      addressParts.append(AddressParts(ip: name(bytes.extracting(0..<colon)), port: port))
    }
    return AddressID(id)
  }

  /// The canonical form of a host if it is an IPv6 address.
  @inline(__always)
  private func ipv6Host(_ bytes: Span<UInt8>) -> NameID? {
    // The first group has at most four digits, after an optional bracket.
    for index in 0..<min(6, bytes.count) {
      if bytes[index] == UInt8(ascii: ".") { break }
      if bytes[index] == UInt8(ascii: ":") { return ipv6Host(name(bytes)) }
    }
    return nil
  }

  @inline(never)
  private func ipv6Host(_ spelled: NameID) -> NameID? {
    if let known = ipv6Hosts[spelled] { return known }
    let host: NameID? = IPAddress.canonical(host: text(spelled)).map { name($0) }
    ipv6Hosts[spelled] = host
    return host
  }

  @inline(never)
  private func address(ipv6 host: NameID, spelled: NameID, port: Int32) -> AddressID {
    let id = AddressID(addresses.intern("[\(text(host))]:\(port)"))
    if Int(id.rawValue) == addressParts.count {
      addressParts.append(AddressParts(ip: host, port: port))
      spellings[id] = (spelled, true)
    }
    if spellings[id]?.host != spelled { spellings[id]?.isOnly = false }
    return id
  }

  /// The host of an address as it was first logged; Nacos compares hosts as text.
  package func loggedHost(_ id: AddressID) -> String { text(spellings[id]?.host ?? ip(id)) }

  /// True if lines write the host of an IPv6 address in more than one way.
  package func hasSeveralSpellings(_ id: AddressID) -> Bool { spellings[id]?.isOnly == false }

  package func address(_ text: String) -> AddressID { address(text.utf8.span) }

  package func text(_ id: AddressID) -> String { addresses.text(id.rawValue) }
  package func ip(_ id: AddressID) -> NameID { addressParts[Int(id.rawValue)].ip }
  package func ip(_ id: InstanceID) -> NameID { ip(address(id)) }
  package func port(_ id: AddressID) -> Int { Int(addressParts[Int(id.rawValue)].port) }

  // MARK: instances

  /// Interns the instance of `service` at `address`.
  ///
  /// The cluster is not part of its identity; the most recently logged one is kept.
  package func instance(_ service: ServiceID, _ address: AddressID) -> InstanceID {
    guard !service.isNone, !address.isNone else { return .none }
    let key = service.key(with: address)
    let known = instances.find(key)
    if known != 0 { return InstanceID(known) }
    let id = InstanceID(UInt32(instanceParts.count))
    instances.set(key, id.rawValue)
    instanceParts.append(InstanceParts(service: service, address: address, cluster: .none))
    return id
  }

  /// Prefetches an instance's entry into the CPU cache.
  @inline(__always)
  func prefetch(_ id: InstanceID) {
    Prefetch.read(Int(id.rawValue), of: &instanceParts)
  }

  /// Records the cluster that a registration, a heartbeat or a list names.
  package func setCluster(_ id: InstanceID, _ cluster: NameID) {
    guard !id.isNone, !cluster.isNone, knownCluster(id) != cluster else { return }
    instanceParts[Int(id.rawValue)].cluster = cluster
    instanceParts[Int(id.rawValue)].isClusterKnown = true
    serviceClusters[service(id)] =
      serviceClusters[service(id)] ?? cluster == cluster ? cluster : NameID.none
  }

  /// Records the cluster that a write request names, unless the instance's own is known.
  func suggestCluster(_ id: InstanceID, _ cluster: NameID) {
    guard !id.isNone, !cluster.isNone, knownCluster(id).isNone else { return }
    instanceParts[Int(id.rawValue)].cluster = cluster
  }

  /// The cluster in which an instance is registered; `.none` if no line shows it.
  @inline(__always)
  package func knownCluster(_ id: InstanceID) -> NameID {
    instanceParts[Int(id.rawValue)].isClusterKnown ? instanceParts[Int(id.rawValue)].cluster : .none
  }

  package func hasSeveralClusters(_ id: ServiceID) -> Bool { serviceClusters[id]?.isNone ?? false }

  package var allInstances: [InstanceID] {
    (1..<instanceParts.count).map { InstanceID(UInt32($0)) }
  }
  package func service(_ id: InstanceID) -> ServiceID { instanceParts[Int(id.rawValue)].service }
  package func address(_ id: InstanceID) -> AddressID { instanceParts[Int(id.rawValue)].address }
  package func cluster(_ id: InstanceID) -> String {
    let cluster = instanceParts[Int(id.rawValue)].cluster
    return cluster.isNone ? "DEFAULT" : text(cluster)
  }
  /// Returns the instance of `service` at `address`, or nil if it has never been seen.
  package func knownInstance(_ service: ServiceID, _ address: AddressID) -> InstanceID? {
    let known = instances.find(service.key(with: address))
    return known == 0 ? nil : InstanceID(known)
  }

  // MARK: clients

  /// Interns a client id of the form `<epochMs>_<ip>_<port>` (gRPC) or `ip:port#true|false` (HTTP or persistent).
  package func client(_ bytes: Span<UInt8>) -> ClientID {
    client(bytes, hash: Interner.hash(bytes))
  }

  /// Interns a client id, given the precomputed `Interner.hash` of its bytes.
  func client(_ bytes: Span<UInt8>, hash: UInt64) -> ClientID {
    let id = clients.intern(bytes, hash: hash)
    if Int(id) == clientParts.count { append(parse(client: bytes), as: ClientID(id)) }
    return ClientID(id)
  }

  private func append(_ parts: ClientParts, as id: ClientID) {
    let host = Int(parts.ip.rawValue)
    while lastClientAtHost.count <= host { lastClientAtHost.append(.none) }
    clientParts.append(parts)
    clientParts[Int(id.rawValue)].previousAtHost = lastClientAtHost[host]
    lastClientAtHost[host] = id
    connections.append(parts.isConnection)
  }

  /// Prefetches the hash table entry for the client id with this `Interner.hash`.
  @inline(__always)
  func prefetch(client hash: UInt64) { clients.prefetch(hash) }

  package func client(_ text: String) -> ClientID { client(text.utf8.span) }

  package func text(_ id: ClientID) -> String { clients.text(id.rawValue) }
  /// Orders clients by their logged ids, because numeric ids depend on the reading order.
  package func precedes(_ one: ClientID, _ other: ClientID) -> Bool {
    let (first, second) = (clientParts[Int(one.rawValue)], clientParts[Int(other.rawValue)])
    if first.sortsByEpoch, second.sortsByEpoch, first.epochMilliseconds != second.epochMilliseconds
    {
      return first.epochMilliseconds < second.epochMilliseconds
    }
    return clients.precedes(one.rawValue, other.rawValue)
  }
  /// The `ip:port` of an HTTP client; none for a connection.
  package func address(_ id: ClientID) -> AddressID { clientParts[Int(id.rawValue)].address }
  /// The IP address of a client's host; none for a connection through a proxy until a line shows it.
  package func ip(_ id: ClientID) -> NameID { clientParts[Int(id.rawValue)].ip }
  /// The clients at `host` that satisfy `isWanted`; nil if the host has had more than `limit`.
  @inline(__always) package func clients(
    at host: NameID, limit: Int, where isWanted: (ClientID) -> Bool
  ) -> [ClientID]? {
    let moved = movedClients.isEmpty ? [] : movedClients[host] ?? []
    var remaining = limit - moved.count
    var found: [ClientID] = []
    var next =
      Int(host.rawValue) < lastClientAtHost.count ? lastClientAtHost[Int(host.rawValue)] : .none
    while !next.isNone, remaining >= 0 {
      if ip(next) == host, isWanted(next) { found.append(next) }
      next = clientParts[Int(next.rawValue)].previousAtHost
      remaining -= 1
    }
    guard remaining >= 0 else { return nil }
    for client in moved where ip(client) == host && isWanted(client) && !found.contains(client) {
      found.append(client)
    }
    return found
  }
  /// Whether a client is a connection (gRPC), not an HTTP client.
  @inline(__always)
  package func isConnection(_ id: ClientID) -> Bool { connections[Int(id.rawValue)] }
  /// Prefetches a client's entries into the CPU cache.
  @inline(__always)
  package func prefetch(_ id: ClientID) {
    Prefetch.read(Int(id.rawValue), of: &connections)
    Prefetch.read(Int(id.rawValue), of: &clientParts)
  }
  package func isPersistent(_ id: ClientID) -> Bool { clientParts[Int(id.rawValue)].isPersistent }
  /// The time at which a gRPC client connected, by the Nacos server's clock; 0 for an HTTP client.
  package func epochMilliseconds(_ id: ClientID) -> Int64 {
    clientParts[Int(id.rawValue)].epochMilliseconds
  }

  /// A client that stands for an instance whose real client no line has named; `address` may be none.
  package func standIn(address: AddressID, host: NameID) -> ClientID {
    let id = client(
      address.isNone ? "0_\(text(host))_0" : "\(loggedHost(address)):\(port(address))#unlogged")
    clientParts[Int(id.rawValue)].isStandIn = true
    return id
  }

  package func isStandIn(_ id: ClientID) -> Bool { clientParts[Int(id.rawValue)].isStandIn }

  /// True if a connection came from another address than its client has.
  ///
  /// It interns nothing, because several threads ask.
  package func isProxied(_ id: ClientID) -> Bool { text(ip(id)) != hostInID(of: id) ?? "" }

  /// True if another client publishes the same instances: this one is a stand-in, or its provider reconnected.
  package func isSecondConnection(_ id: ClientID) -> Bool {
    clientParts[Int(id.rawValue)].isSecondConnection || isStandIn(id)
  }

  package func markAsSecondConnection(_ id: ClientID) {
    if !isSecondConnection(id) { clientRevision += 1 }
    clientParts[Int(id.rawValue)].isSecondConnection = true
  }

  package func setHost(of id: ClientID, to host: NameID) {
    guard ip(id) != host else { return }
    clientParts[Int(id.rawValue)].ip = host
    movedClients[host, default: []].append(id)
    clientRevision += 1
  }

  /// Records that a connection comes from `host`, and so that the address in its id is that of a proxy.
  ///
  /// - Complexity: O(clients) for a new proxy
  package func recordProxied(_ id: ClientID, from host: NameID) {
    let proxy = addressInID(of: id)
    guard !proxy.isNone, proxy != host, !trustedHosts.contains(proxy) else { return }
    if proxies.insert(proxy).inserted {
      for index in clientParts.indices
      where clientParts[index].isConnection && clientParts[index].ip == proxy {
        setHost(of: ClientID(UInt32(index)), to: .none)
      }
    }
    setHost(of: id, to: host)
  }

  /// Records that an instance is registered at `host`, so that its connections are its own even if NAT changed their address.
  package func trust(host: NameID) {
    trustedHosts.insert(host)
    guard !proxies.isEmpty, proxies.remove(host) != nil else { return }
    for index in clientParts.indices
    where clientParts[index].isConnection && addressInID(of: ClientID(UInt32(index))) == host {
      setHost(of: ClientID(UInt32(index)), to: host)
    }
  }

  private func addressInID(of id: ClientID) -> NameID { hostInID(of: id).map { name($0) } ?? .none }

  private func hostInID(of id: ClientID) -> String? {
    let parts = text(id).split(separator: "_")
    return parts.count == 3 ? String(parts[1]) : nil
  }

  private func parse(client bytes: Span<UInt8>) -> ClientParts {
    var parts = ClientParts()
    var hash = -1
    var first = -1
    var last = -1
    unsafe bytes.withUnsafeBytes { raw in
      for i in 0..<raw.count {
        let byte = unsafe raw[i]
        if byte == UInt8(ascii: "#") { hash = i }
        if byte == UInt8(ascii: "_") {
          if first < 0 { first = i }
          last = i
        }
      }
    }
    if hash > 0 {
      parts.address = address(bytes.extracting(0..<hash))
      parts.ip = ip(parts.address)
      parts.isPersistent = hash + 1 < bytes.count && bytes[hash + 1] == UInt8(ascii: "f")
    } else if first > 0, last > first {
      var epoch: Int64 = 0
      for i in 0..<first {
        let digit = bytes[i] &- UInt8(ascii: "0")
        guard digit < 10, epoch < 1 << 50 else { return parts }
        epoch = epoch * 10 + Int64(digit)
      }
      parts.epochMilliseconds = epoch
      parts.sortsByEpoch = first == 13
      let host = bytes.extracting((first + 1)..<last)
      parts.ip = ipv6Host(host) ?? name(host)
      parts.isConnection = true
      if !proxies.isEmpty, proxies.contains(parts.ip) { parts.ip = .none }
    }
    return parts
  }
}
