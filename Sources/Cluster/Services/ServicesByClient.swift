import Primitives

/// Which services each client publishes on one node.
///
/// Nearly every client publishes one: that one is kept in a flat array by client id; the others in a dictionary.
struct ServicesByClient: Sendable {
  /// A client's first service and a seen flag, packed into one word for fast random access.
  private struct PackedFirstService: Sendable {
    private var bits: UInt32 = 0
    private static let known: UInt32 = 1 << 31

    /// One service that the client publishes, or `.none`.
    var service: ServiceID {
      get { ServiceID(bits & ~PackedFirstService.known) }
      set { bits = bits & PackedFirstService.known | newValue.rawValue }
    }

    /// True if the client was added at least once.
    var isKnown: Bool { bits & PackedFirstService.known != 0 }

    mutating func markKnown() { bits |= PackedFirstService.known }
  }

  /// The first service of each client, indexed by client id.
  private var first: [PackedFirstService] = []
  private var more: [ClientID: [ServiceID]] = [:]

  /// Records that `client` publishes `service`; returns false if that was already known.
  mutating func add(_ client: ClientID, _ service: ServiceID) -> Bool {
    let index = Int(client.rawValue)
    if index >= first.count {
      first.append(
        contentsOf: repeatElement(PackedFirstService(), count: index + 1 - first.count + 64))
    }
    let before = first[index].service
    first[index].markKnown()
    if before == service { return false }
    if !more.isEmpty, more[client]?.contains(service) ?? false { return false }
    if before.isNone {
      first[index].service = service
    } else {
      more[client, default: []].append(service)
    }
    return true
  }

  /// Prefetches a client's entry into the CPU cache.
  @inline(__always)
  mutating func prefetch(_ client: ClientID) {
    unsafe first.withUnsafeBufferPointer { unsafe Prefetch.read(Int(client.rawValue), of: $0) }
  }

  /// True if no line has shown the client publishing yet.
  ///
  /// It may have published before the log began.
  func isNew(_ client: ClientID) -> Bool {
    let index = Int(client.rawValue)
    return index >= first.count || !first[index].isKnown
  }

  func contains(_ client: ClientID, _ service: ServiceID) -> Bool {
    !isNew(client)
      && (first[Int(client.rawValue)].service == service || more[client]?.contains(service) == true)
  }

  /// Removes all services, after the node's process has ended.
  mutating func clear() {
    for index in first.indices { first[index].service = .none }
    more = [:]
  }

  /// Removes a service from a client; returns false if the client did not publish it.
  mutating func remove(_ client: ClientID, _ service: ServiceID) -> Bool {
    let index = Int(client.rawValue)
    guard index < first.count else { return false }
    if first[index].service == service {
      first[index].service = .none
      return true
    }
    guard var rest = more[client], let at = rest.firstIndex(of: service) else { return false }
    rest.remove(at: at)
    more[client] = rest.isEmpty ? nil : rest
    return true
  }

  /// Removes and returns all services of a client.
  mutating func removeAll(_ client: ClientID) -> [ServiceID] {
    let index = Int(client.rawValue)
    var all = more.isEmpty ? [] : more.removeValue(forKey: client) ?? []
    if index < first.count, !first[index].service.isNone {
      all.insert(first[index].service, at: 0)
      first[index].service = .none
    }
    return all
  }
}
