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
  }
  private struct ClientParts {
    var address = AddressID.none
    var ip = NameID.none
    var epochMilliseconds: Int64 = 0
    var isConnection = false
    var isPersistent = false
    var isStandIn = false
    var isSecondConnection = false
  }

  /// The IP addresses in connection ids that belong to a proxy, and those that turned out to have instances.
  private var proxies: Set<NameID> = []
  private var trustedHosts = IDSet<NameID>()

  package init() {}

  // MARK: text

  package func name(_ bytes: Span<UInt8>) -> NameID { NameID(texts.intern(bytes)) }
  /// Interns a name, given the precomputed `Interner.hash` of its bytes.
  func name(_ bytes: Span<UInt8>, hash: UInt64) -> NameID {
    NameID(texts.intern(bytes, hash: hash))
  }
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
    let id = addresses.intern(bytes)
    if Int(id) == addressParts.count {
      addressParts.append(AddressParts(ip: name(bytes.extracting(0..<colon)), port: port))
    }
    return AddressID(id)
  }

  package func address(_ text: String) -> AddressID {
    var copy = text
    return copy.withUTF8 { unsafe address(Span(_unsafeElements: $0)) }
  }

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
    let key = UInt64(service.rawValue) << 32 | UInt64(address.rawValue)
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

  package func setCluster(_ id: InstanceID, _ cluster: NameID) {
    guard !id.isNone, !cluster.isNone else { return }
    if instanceParts[Int(id.rawValue)].cluster != cluster {
      instanceParts[Int(id.rawValue)].cluster = cluster
    }
  }

  var allInstances: [InstanceID] { (1..<instanceParts.count).map { InstanceID(UInt32($0)) } }
  package func service(_ id: InstanceID) -> ServiceID { instanceParts[Int(id.rawValue)].service }
  package func address(_ id: InstanceID) -> AddressID { instanceParts[Int(id.rawValue)].address }
  package func cluster(_ id: InstanceID) -> String {
    let cluster = instanceParts[Int(id.rawValue)].cluster
    return cluster.isNone ? "DEFAULT" : text(cluster)
  }
  /// Returns the instance of `service` at `address`, or nil if it has never been seen.
  package func knownInstance(_ service: ServiceID, _ address: AddressID) -> InstanceID? {
    let known = instances.find(UInt64(service.rawValue) << 32 | UInt64(address.rawValue))
    return known == 0 ? nil : InstanceID(known)
  }

  // MARK: clients

  /// Interns a client id of the form `<epochMs>_<ip>_<port>` (gRPC) or `ip:port#true|false` (HTTP or persistent).
  package func client(_ bytes: Span<UInt8>) -> ClientID {
    client(bytes, hash: Interner.hash(bytes))
  }

  /// Interns a client id, given the precomputed `Interner.hash` of its bytes.
  func client(_ bytes: Span<UInt8>, hash: UInt64) -> ClientID {
    let id = clients.intern(rare: bytes, hash: hash)
    if Int(id) == clientParts.count {
      clientParts.append(parse(client: bytes))
      connections.append(clientParts[Int(id)].isConnection)
    }
    return ClientID(id)
  }

  /// Prefetches the hash table entry for the client id with this `Interner.hash`.
  @inline(__always)
  func prefetch(client hash: UInt64) { clients.prefetch(hash) }

  package func client(_ text: String) -> ClientID {
    var copy = text
    return copy.withUTF8 { unsafe client(Span(_unsafeElements: $0)) }
  }

  package func text(_ id: ClientID) -> String { clients.text(id.rawValue) }
  /// The `ip:port` of an HTTP client; none for a connection.
  package func address(_ id: ClientID) -> AddressID { clientParts[Int(id.rawValue)].address }
  /// The IP address of a client's host; none for a connection through a proxy until a line shows it.
  package func ip(_ id: ClientID) -> NameID { clientParts[Int(id.rawValue)].ip }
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
  func standIn(address: AddressID, host: NameID) -> ClientID {
    let id = client(address.isNone ? "0_\(text(host))_0" : "\(text(address))#unlogged")
    clientParts[Int(id.rawValue)].isStandIn = true
    return id
  }

  package func isStandIn(_ id: ClientID) -> Bool { clientParts[Int(id.rawValue)].isStandIn }

  /// True if another client publishes the same instances: this one is a stand-in, or its provider reconnected.
  func isSecondConnection(_ id: ClientID) -> Bool {
    clientParts[Int(id.rawValue)].isSecondConnection || isStandIn(id)
  }

  func markAsSecondConnection(_ id: ClientID) {
    clientParts[Int(id.rawValue)].isSecondConnection = true
  }

  func setHost(of id: ClientID, to host: NameID) { clientParts[Int(id.rawValue)].ip = host }

  /// Records that a connection comes from `host`, and so that the address in its id is that of a proxy.
  ///
  /// - Complexity: O(clients) for a new proxy
  func recordProxied(_ id: ClientID, from host: NameID) {
    let proxy = addressInID(of: id)
    guard !proxy.isNone, proxy != host, !trustedHosts.contains(proxy) else { return }
    if proxies.insert(proxy).inserted {
      for index in clientParts.indices
      where clientParts[index].isConnection && clientParts[index].ip == proxy {
        clientParts[index].ip = .none
      }
    }
    setHost(of: id, to: host)
  }

  /// Records that an instance is registered at `host`, so that its connections are its own even if NAT changed their address.
  func trust(host: NameID) {
    trustedHosts.insert(host)
    guard !proxies.isEmpty, proxies.remove(host) != nil else { return }
    for index in clientParts.indices
    where clientParts[index].isConnection && addressInID(of: ClientID(UInt32(index))) == host {
      clientParts[index].ip = host
    }
  }

  private func addressInID(of id: ClientID) -> NameID {
    let parts = text(id).split(separator: "_")
    return parts.count == 3 ? name(String(parts[1])) : .none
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
      parts.ip = name(bytes.extracting((first + 1)..<last))
      parts.isConnection = true
      if !proxies.isEmpty, proxies.contains(parts.ip) { parts.ip = .none }
    }
    return parts
  }
}

/// A cache from a service's raw namespace, group and name to its id, looked up without copying.
///
/// The text itself is not stored; its hash (`PackedBytes.secretHash`) identifies it.
/// Without this cache, analysing a busy cluster took 65 % longer.
struct ServiceIDCache: Sendable {
  /// The buffer ranges of a service's namespace, group and name; a missing part counts as empty.
  struct NameRanges: BitwiseCopyable, Sendable {
    var namespace: ByteRange
    var group: ByteRange
    var name: ByteRange
    /// Whether the parts are percent-encoded, in which case the same bytes can mean a different name.
    var isEscaped: Bool

    /// One range that spans namespace, group and name, so that they can be hashed at once.
    ///
    /// Nil unless the three are close together and in that order.
    ///
    /// Servers log them that way: `Service{namespace='…', group='…', name='…'`.
    fileprivate var whole: ByteRange? {
      guard namespace.start >= 0, group.start &- namespace.end < 32, group.start >= namespace.end,
        name.start &- group.end < 32, name.start >= group.end, !isEscaped
      else { return nil }
      return ByteRange(Int(namespace.start), Int(name.end))
    }

    /// Whether all three ranges lie within a buffer of `count` bytes.
    fileprivate func fit(_ count: Int) -> Bool {
      Int(namespace.end) <= count && Int(group.end) <= count && Int(name.end) <= count
    }
  }

  /// The size above which the cache is cleared, so that hostile input cannot grow it without bound.
  private static let maxCount = 1 << 18

  private var services = IDHashTable()

  /// Returns the cache key for a service, or 0 if its name is empty or a range is out of bounds.
  /// - Complexity: O(bytes of the parts)
  static func hash(_ parts: NameRanges, in buffer: Span<UInt8>) -> UInt64 {
    guard parts.fit(buffer.count), parts.name.exists, !parts.name.isEmpty else { return 0 }
    return unsafe buffer.withUnsafeBytes { raw in
      guard let base = raw.baseAddress else { return 0 }
      return unsafe max(1, hash(parts, parts.whole, base))
    }
  }

  @inline(__always)
  private static func hash(
    _ parts: NameRanges, _ whole: ByteRange?, _ base: UnsafeRawPointer
  ) -> UInt64 {
    if let whole {
      let text = unsafe PackedBytes.secretHash(base + Int(whole.start), count: whole.count)
      // Mix in the boundaries, because a part may itself contain the separator text (under 32 bytes).
      let between =
        (parts.group.start &- parts.namespace.end) &<< 5 | (parts.name.start &- parts.group.end)
      let counts = parts.namespace.count &<< 37 ^ parts.group.count &<< 10
      // The top bit distinguishes this key from those of separately hashed parts.
      return PackedBytes.mix(text, UInt64(truncatingIfNeeded: counts ^ Int(between)) | 1 << 63)
    }
    let name = unsafe hash(parts.name, base)
    let namespace = unsafe hash(parts.namespace, base)
    let group = unsafe hash(parts.group, base)
    let rest = namespace &* 3 &+ group &+ (parts.isEscaped ? 1 : 0)
    return PackedBytes.mix(name, rest & ~(1 << 63))
  }

  /// Hashes one part of a service name; returns 0 for a missing part without reading its offset.
  @inline(__always)
  private static func hash(_ part: ByteRange, _ base: UnsafeRawPointer) -> UInt64 {
    part.isEmpty ? 0 : unsafe PackedBytes.secretHash(base + Int(part.start), count: part.count)
  }

  /// Prefetches the memory that `find` will read for this hash.
  @inline(__always)
  mutating func prefetch(_ hash: UInt64) { services.prefetch(hash) }

  /// Returns the cached service for a hash, or `none` on a miss.
  @inline(__always)
  func find(_ hash: UInt64) -> ServiceID { ServiceID(services.find(hash)) }

  /// Caches a service after `find` missed its hash.
  mutating func add(_ hash: UInt64, _ service: ServiceID) {
    if services.count > ServiceIDCache.maxCount { services = IDHashTable() }
    services.set(hash, service.rawValue)
  }
}
