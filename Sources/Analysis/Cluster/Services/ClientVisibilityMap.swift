package import Primitives

/// The clients that a node holds of one service, and whether each is shown.
///
/// Counts per state avoid visiting the clients in the usual case that a list shows all of them.
package struct ClientVisibilityMap: Sendable {
  /// A client's visibility and registration time, packed into one word for fast scans.
  ///
  ///     seconds since 2015 (30 bits; 0: not known) │ shown (2 bits)
  fileprivate struct PackedClientState: BitwiseCopyable, Sendable {
    private var bits: UInt32

    private static let first: Int64 = 1_420_070_400

    init(_ shown: ServiceView.Visibility, since: Instant?) {
      let seconds = since.map { $0.milliseconds / 1_000 - PackedClientState.first } ?? 0
      bits = seconds > 0 && seconds < 1 << 30 ? UInt32(seconds) << 2 : 0
      self.shown = shown
    }

    var shown: ServiceView.Visibility {
      get { bits & 3 == 0 ? .shown : bits & 3 == 1 ? .hidden : .unknown }
      set { bits = bits & ~3 | (newValue == .shown ? 0 : newValue == .hidden ? 1 : 2) }
    }

    var since: Instant? {
      bits < 4 ? nil : Instant((Int64(bits >> 2) + PackedClientState.first) * 1_000)
    }
  }

  private var map = IDMap<ClientID, PackedClientState>()
  private var hidden = 0
  private var unknown = 0

  /// Creates an empty collection.
  package init() {}

  package var count: Int { map.count }
  package var isEmpty: Bool { map.isEmpty }
  /// The client ids, in no particular order.
  package var keys: [ClientID] { map.keys }

  /// The clients that satisfy `body`.
  @inline(__always)
  func keys(where body: (ClientID, ServiceView.Visibility) -> Bool) -> [ClientID] {
    map.keys { body($0, $1.shown) }
  }

  @inline(never)
  func keys(at host: NameID, _ names: SymbolTable) -> [ClientID] {
    names.clients(in: map, at: host)
  }

  /// The clients that publish the target of an operation.
  package func publishers(of target: Operation.Target, _ names: SymbolTable) -> [ClientID] {
    keys(at: target.host(names), names).filter { target.isPublished(by: $0, names) }
  }

  /// Number of clients with the given visibility.
  package func count(of shown: ServiceView.Visibility) -> Int {
    switch shown {
    case .shown: map.count - hidden - unknown
    case .hidden: hidden
    case .unknown: unknown
    }
  }

  private mutating func adjustCount(_ shown: ServiceView.Visibility, _ step: Int) {
    switch shown {
    case .shown: break
    case .hidden: hidden += step
    case .unknown: unknown += step
    }
  }

  /// Whether a client is shown; nil when it is not held.
  ///
  /// Assigning nil removes the client.
  package subscript(_ client: ClientID) -> ServiceView.Visibility? {
    get { map[client]?.shown }
    set {
      guard let newValue else {
        remove(client)
        return
      }
      var held = map[client] ?? PackedClientState(newValue, since: nil)
      held.shown = newValue
      if let before = map.updateValue(held, forKey: client) { adjustCount(before.shown, -1) }
      adjustCount(newValue, 1)
    }
  }

  /// The time at which a client was registered, to the second; nil if it is absent or the time was not logged.
  func since(_ client: ClientID) -> Instant? { map[client]?.since }

  /// Adds a client; false when it is held already.
  mutating func add(
    _ client: ClientID, _ shown: ServiceView.Visibility, at moment: Instant? = nil
  ) -> Bool {
    guard map.insert(PackedClientState(shown, since: moment), forKey: client) else { return false }
    adjustCount(shown, 1)
    return true
  }

  /// Removes a client and returns its previous visibility.
  @discardableResult
  mutating func remove(_ client: ClientID) -> ServiceView.Visibility? {
    guard let before = map.removeValue(forKey: client) else { return nil }
    adjustCount(before.shown, -1)
    return before.shown
  }

  /// Sets the visibility of all clients.
  /// - Complexity: O(1) if nothing changes
  mutating func setAll(_ shown: ServiceView.Visibility) {
    guard count(of: shown) < map.count else { return }
    map.update { $1.shown = shown }
    hidden = shown == .hidden ? map.count : 0
    unknown = shown == .unknown ? map.count : 0
  }

  /// Changes all clients with the given visibility to `.unknown`.
  /// - Complexity: O(1) when there are none
  mutating func doubt(_ shown: ServiceView.Visibility) {
    let changed = count(of: shown)
    guard changed > 0, shown != .unknown else { return }
    map.update { if $1.shown == shown { $1.shown = .unknown } }
    adjustCount(shown, -changed)
    unknown += changed
  }
}

extension ClientVisibilityMap: Sequence {
  /// Iterates over clients and their visibility, in no particular order.
  package struct Iterator: IteratorProtocol {
    fileprivate var held: IDMap<ClientID, PackedClientState>.Iterator

    package mutating func next() -> (key: ClientID, value: ServiceView.Visibility)? {
      held.next().map { ($0.key, $0.value.shown) }
    }
  }

  package func makeIterator() -> Iterator { Iterator(held: map.makeIterator()) }
}
