package import Events
package import Primitives

/// The clients that a node holds of one service, and whether each is shown.
///
/// A list can change the visibility of all clients. Such a change visits none: it begins a new generation, and applies
/// to the entries of earlier generations when they are read.
package struct ClientVisibilityMap: Sendable {
  /// A client's visibility and registration time, packed into one word, and the generation that set the visibility.
  ///
  ///     seconds since 2015 (30 bits; 0: not known) │ shown (2 bits)
  private struct PackedClientState: BitwiseCopyable, Sendable {
    private var bits: UInt32
    var generation: UInt32

    private static let first: Int64 = 1_420_070_400

    init(_ shown: ServiceView.Visibility, since: Instant?, generation: UInt32) {
      self.generation = generation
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

  private var map = SharedIDMap<ClientID, PackedClientState>()
  private var hidden = 0
  private var unknown = 0
  private var generation: UInt32 = 0
  /// The generations that the last `doubt` of each visibility and the last `setAll` began.
  private var shownDoubted: UInt32 = 0
  private var hiddenDoubted: UInt32 = 0
  private var allSet = (generation: UInt32(0), shown: ServiceView.Visibility.shown)

  @inline(__always)
  private func visibility(_ entry: PackedClientState) -> ServiceView.Visibility {
    let (generation, shown) =
      entry.generation < allSet.generation ? allSet : (entry.generation, entry.shown)
    return generation < (shown == .shown ? shownDoubted : hiddenDoubted) ? .unknown : shown
  }

  /// Creates an empty collection.
  package init() {}

  package var count: Int { map.count }
  package var isEmpty: Bool { map.isEmpty }
  /// The client ids, in no particular order.
  package var keys: [ClientID] { map.keys { _, _ in true } }

  /// The clients that satisfy `body`.
  @inline(__always)
  func keys(where body: (ClientID, ServiceView.Visibility) -> Bool) -> [ClientID] {
    map.keys { body($0, visibility($1)) }
  }

  func keys(of shown: ServiceView.Visibility) -> [ClientID] {
    count(of: shown) == 0 ? [] : keys { $1 == shown }
  }

  @inline(never)
  func keys(at host: NameID, _ names: SymbolTable) -> [ClientID] {
    names.clients(at: host, limit: count / 4) { map[$0] != nil }
      ?? map.keys { client, _ in names.ip(client) == host }
  }

  /// The clients that publish the target of an operation.
  package func publishers(of target: Operation.Target, _ names: SymbolTable) -> [ClientID] {
    var clients = keys(at: target.host(names), names)
    clients.removeAll { !target.isPublished(by: $0, names) }
    return clients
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
    get { map[client].map(visibility) }
    set {
      guard let newValue else {
        remove(client)
        return
      }
      var held = map[client] ?? PackedClientState(newValue, since: nil, generation: generation)
      (held.shown, held.generation) = (newValue, generation)
      if let before = map.replace(client, with: held) { adjustCount(visibility(before), -1) }
      adjustCount(newValue, 1)
    }
  }

  /// The time at which a client was registered, to the second; nil if it is absent or the time was not logged.
  func since(_ client: ClientID) -> Instant? { map[client]?.since }

  /// Adds a client; false when it is held already.
  mutating func add(
    _ client: ClientID, _ shown: ServiceView.Visibility, at moment: Instant? = nil
  ) -> Bool {
    guard map[client] == nil else { return false }
    map[client] = PackedClientState(shown, since: moment, generation: generation)
    adjustCount(shown, 1)
    return true
  }

  /// Removes a client and returns its previous visibility.
  @discardableResult
  mutating func remove(_ client: ClientID) -> ServiceView.Visibility? {
    guard let before = map.replace(client, with: nil) else { return nil }
    let shown = visibility(before)
    adjustCount(shown, -1)
    return shown
  }

  /// Sets the visibility of all clients.
  mutating func setAll(_ shown: ServiceView.Visibility) {
    guard count(of: shown) < map.count else { return }
    generation += 1
    allSet = (generation, shown)
    hidden = shown == .hidden ? map.count : 0
    unknown = shown == .unknown ? map.count : 0
  }

  /// Changes all clients with the given visibility to `.unknown`.
  mutating func doubt(_ shown: ServiceView.Visibility) {
    let changed = count(of: shown)
    guard changed > 0, shown != .unknown else { return }
    generation += 1
    if shown == .shown { shownDoubted = generation } else { hiddenDoubted = generation }
    adjustCount(shown, -changed)
    unknown += changed
  }
}

extension ClientVisibilityMap: Sequence {
  /// Iterates over clients and their visibility, in no particular order.
  package func makeIterator() -> IndexingIterator<[(key: ClientID, value: ServiceView.Visibility)]>
  {
    keys.map { (key: $0, value: self[$0] ?? .unknown) }.makeIterator()
  }
}
