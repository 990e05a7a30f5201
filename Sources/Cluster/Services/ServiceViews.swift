package import Events
package import Primitives

/// Stores the observations of all services, with one view per node and service.
///
/// The latest 75 s are queued in arrival order: a large cluster produces thousands of observations per second over a
/// thousand lists, and sequential writes avoid a cache miss for each. Older observations are folded into the base state
/// of their view, or retained separately until the service's open operations are evaluated.
///
///     rows:  … │ folded │ of any view, each naming the one before it of its view │ newest
///
/// The views are split into ten partitions with one queue each. One partition is folded per second, because folding all
/// at once would stall processing for several milliseconds.
package struct ServiceViews {
  /// How far beyond the fold limit the queued observations are scanned for lists that were pushed late, in ms.
  private static let latePushMarginMs = OwnDuration.seconds(5)

  package private(set) var views: [ServiceView] = []
  private let nodeCount: Int
  /// Index in `views`, by `key`; -1 when there is none.
  private var slots: [Int32] = []
  private(set) var byService: [ServiceID: [Int32]] = [:]
  private static let parts = 10
  /// One queue of observations per partition; a view uses its index modulo `parts`.
  private(set) var rows = ContiguousArray(repeating: Queue<9, PackedObservation>(), count: parts)
  /// The time at which each partition's old observations were last merged into the base states.
  private var foldedAt = ContiguousArray(repeating: Instant.distantPast, count: parts)
  /// A summary of each view's latest observations.
  private var newest: ContiguousArray<ViewSummary> = []
  /// The views with observations since `takeChangedServices` was last called.
  private var changedViews: [Int] = []
  /// Older observations of views whose service has open operations, by view, oldest first.
  private(set) var held: [[ServiceObservation]] = []
  /// The time before which none of a view's held observations can be folded; the distant future if it has none.
  private var heldUntil: ContiguousArray<Instant> = []
  private var spare = ObservationsByServiceView()
  /// The replay through which all base states are updated.
  private let folder = ServiceReplay()
  /// The observations that are being folded; reused to avoid allocations.
  private var folding: [ServiceObservation] = []
  let cache = ReplayCache()

  package init(nodeCount: Int) { self.nodeCount = nodeCount }

  @inline(__always) private func key(_ service: ServiceID, on node: NodeID) -> Int {
    Int(service.rawValue) * (nodeCount + 1) + Int(node.rawValue)
  }

  /// The index of a server's view of a service, which is added if it is new.
  package mutating func slot(_ service: ServiceID, _ node: NodeID) -> Int {
    let key = key(service, on: node)
    if key >= slots.count { slots += repeatElement(-1, count: key + 1 - slots.count + 64) }
    if slots[key] >= 0 { return Int(slots[key]) }
    slots[key] = Int32(views.count)
    byService[service, default: []].append(slots[key])
    views.append(ServiceView(service: service, node: node))
    newest.append(ViewSummary())
    held.append([])
    heldUntil.append(.distantFuture)
    return views.count - 1
  }

  @inline(__always)
  func knownSlot(_ service: ServiceID, _ node: NodeID) -> Int? {
    let key = key(service, on: node)
    guard Int(node.rawValue) <= nodeCount, key < slots.count, slots[key] >= 0 else { return nil }
    return Int(slots[key])
  }

  /// Prefetches the summary that `append` reads; does nothing if there is no such view.
  @inline(__always) mutating func prefetch(_ service: ServiceID, on node: NodeID) {
    let key = key(service, on: node)
    guard key < slots.count else { return }
    let view = Int(slots[key])
    unsafe newest.withUnsafeBufferPointer { unsafe Prefetch.read(view, of: $0) }
  }

  mutating func takeChangedServices() -> Set<ServiceID> {
    defer { changedViews.removeAll(keepingCapacity: true) }
    for view in changedViews { newest[view].isInChangedViews = false }
    return Set(changedViews.map { views[$0].service })
  }

  /// Appends an observation to `view` for a change that happened `lag` ms before the event.
  ///
  /// `inout` only to avoid a copy, as in `ClusterState.observe`.
  ///
  /// - Returns: True for a pushed list whose sizes additions and removals alone do not explain.
  @discardableResult
  package mutating func append(
    _ event: inout Event, _ kind: ServiceObservation.Kind, lag: Int64 = 0,
    marks: ObservationFlags = [], view: Int
  ) -> Bool {
    let part = view % ServiceViews.parts
    if kind == .push, isRedundantPush(event, at: event.at - lag, marks, view) { return false }
    let number = rows[part].end
    let before = newest[view].row
    let back = before == 0 ? 0 : UInt32(clamping: number - (before - 1))
    rows[part].append(
      PackedObservation(&event, kind, lag: lag, marks: marks, view: view, back: back))
    newest[view].row = number + 1
    if !newest[view].isInChangedViews {
      newest[view].isInChangedViews = true
      changedViews.append(view)
    }
    newest[view].endsInList = kind == .push
    switch kind {
    case .push:
      newest[view].rebuilt = UInt32(truncatingIfNeeded: (event.at - lag).milliseconds)
      newest[view].marks = marks.rawValue
      return newest[view].list(published: event.publishedSize, delivered: event.listSize)
    case .add, .datumAdded, .datumEnabled: newest[view].grow(by: 1)
    case .remove, .datumRemoved, .datumDisabled: newest[view].grow(by: -1)
    // A new process holds nothing.
    case .restart: newest[view].growth = -max(0, newest[view].delivered)
    }
    return false
  }

  /// True if a push is redundant: of the lists sent to each subscriber for one change, only the longest is stored.
  ///
  /// A subscriber with a shorter list asked for only some clusters (docs/contributing/nacos.md, Pushes). Shorter lists that were
  /// already stored are discarded.
  private mutating func isRedundantPush(
    _ event: Event, at moment: Instant, _ marks: ObservationFlags, _ view: Int
  ) -> Bool {
    guard newest[view].isOfSameChange(event, at: moment, marks) else { return false }
    if newest[view].delivered >= event.listSize { return true }
    let part = view % ServiceViews.parts
    while newest[view].row > rows[part].first {
      let number = newest[view].row - 1
      let last = rows[part][number]
      guard last.kind == .push, !last.isFolded, abs(moment - last.at) <= Tolerance.oneChange,
        Int32(bitPattern: last.subject) == event.publishedSize,
        last.marks & 3 == marks.rawValue, last.delivered < event.listSize
      else { return false }
      rows[part].change(number..<number + 1) { _, row in
        row.marks |= 128
        return true
      }
      newest[view].row = last.back == 0 ? 0 : number - Int(last.back) + 1
    }
    return false
  }

  /// True if a push sends the subscriber fewer instances than the view's last list although nothing was added or
  /// removed.
  func isShorter(_ event: Event, than view: Int) -> Bool {
    let last = newest[view]
    return event.publishedSize >= 0 && !last.hasChanged && last.published == event.publishedSize
      && event.listSize < last.delivered
  }

  func summary(of view: Int) -> ViewSummary { newest[view] }

  /// Changes the state before the retained observations, when a later line shows what the node held then.
  mutating func changeBase(of view: Int, _ body: (inout ServiceView.State) -> Void) {
    cache.remove(view)
    body(&views[view].base)
  }

  /// Adds or exchanges clients at `host` that registered before the logs.
  ///
  /// The stored replay gets the same change and continues, unless one of its lines could then read differently.
  mutating func changeBase(
    of view: Int, at host: NameID, _ names: SymbolTable, _ body: (inout ServiceView.State) -> Void
  ) {
    var stored = cache.remove(view)
    body(&views[view].base)
    guard isKnownUniquelyReferenced(&stored), let stored,
      stored.isIndependent(of: host, newBase: views[view].base, observations(of: view), names)
    else { return }
    body(&stored.state)
    (stored.base, stored.holdsHostless) = (views[view].base, nil)
    cache.store(stored, of: view)
  }

  /// True if the observations leave the view without instances.
  ///
  /// This may be wrong if the log begins mid-run.
  func isEmptied(_ view: Int) -> Bool {
    let last = newest[view]
    return max(0, last.delivered) + last.growth <= 0
  }

  /// The one-based queue position of a service view's newest observation; 0 if it has none.
  func newestRow(_ view: Int) -> Int { newest[view].row }

  /// Size of the last list pushed of a view; -1 before the first.
  package func lastDelivered(_ view: Int) -> Int32 { newest[view].delivered }

  /// The most instances that any of these views showed at a time.
  func peakInstanceCount(of views: [Int32]) -> Int {
    views.reduce(0) { max($0, Int(newest[Int($1)].peakCount)) }
  }

  /// True if the latest observations leave all these views without instances.
  ///
  /// False if no view ever named a publisher.
  func areEmpty(_ views: [Int32]) -> Bool {
    var isNamed = false
    for view in views {
      let last = newest[Int(view)]
      guard last.namesClients else { continue }
      isNamed = true
      guard last.delivered < 0 ? last.growth <= 0 : last.delivered == 0 || last.growth < 0 else {
        return false
      }
    }
    return isNamed
  }

  /// True if the last list of `view` before `moment` had an instance and no client has left since.
  ///
  /// Also false if only a replay could decide.
  /// - Complexity: O(observations kept of that view)
  func showedAny(_ view: Int, at moment: Instant) -> Bool {
    guard held[view].isEmpty else { return false }
    let rows = rows[view % ServiceViews.parts]
    var number = newest[view].row - 1
    while number >= rows.first, !rows[number].isFolded {
      let row = rows[number]
      if row.at <= moment {
        if row.kind == .push { return row.delivered > 0 }
        guard row.kind == .add else { return false }
      }
      guard row.back > 0 else { break }
      number -= Int(row.back)
    }
    return views[view].base.delivered > 0
  }

  /// Folds observations older than `ServiceView.retentionMs` into the base states, preserving the changes of closed
  /// operations.
  ///
  /// For a service with open operations, age is measured from the oldest of them. Called every second; each call folds
  /// one partition, plus any that missed their turn.
  /// - Complexity: O(observations of the last round)
  package mutating func fold(at now: Instant, operations: OperationStore, names: SymbolTable) {
    let turn = Int(now.milliseconds / 1000 % Int64(ServiceViews.parts))
    for part in 0..<ServiceViews.parts
    where part == turn || now - foldedAt[part] >= ServiceViews.round {
      foldedAt[part] = now
      fold(part: part, at: now, operations, names)
    }
  }

  /// Interval at which a view's old observations are merged into its base state, in ms.
  private static let round = Int64(parts) * 1000

  /// The time of the last `fold` for the partition that has waited longest for its next one.
  var foldedAtLeast: Instant { foldedAt.min() ?? .distantPast }

  private mutating func fold(
    part: Int, at now: Instant, _ operations: OperationStore, _ names: SymbolTable
  ) {
    let limit = now - ServiceView.retentionMs
    for view in stride(from: part, to: held.count, by: ServiceViews.parts)
    where heldUntil[view] <= now {
      release(view, at: now, operations, names)
    }
    let oldest = rows[part].first
    guard oldest < rows[part].end, rows[part][oldest].cited < limit + ServiceViews.latePushMarginMs
    else {
      return
    }
    // The buffer is reused for the next partition.
    var due = ObservationsByServiceView()
    swap(&due, &spare)
    defer { swap(&due, &spare) }
    due.removeAll(viewCount: views.count / ServiceViews.parts + 1)
    // All rows before this position are folded.
    var leading = oldest
    rows[part].change(rows[part].indices) { number, row in
      guard row.cited < limit + ServiceViews.latePushMarginMs else { return false }
      if !row.isFolded, row.at < limit {
        due.append(number, at: row.at, of: Int(row.view) / ServiceViews.parts)
        row.marks |= 128
      }
      if leading == number, row.isFolded { leading += 1 }
      return true
    }
    due.order()
    for group in 0..<due.groups {
      let view = due.viewIndex(group) * ServiceViews.parts + part
      fold(view, due, due.range(group), operations, names, at: now)
    }
    rows[part].drop(before: leading)
  }

  /// Merges those observations of a view that are old enough into its base state.
  private mutating func fold(
    _ view: Int, _ due: borrowing ObservationsByServiceView, _ range: Range<Int>,
    _ operations: OperationStore, _ names: SymbolTable, at now: Instant
  ) {
    let limit =
      held[view].isEmpty ? operations.foldLimit(views[view].service, at: now) : .distantPast
    let rows = rows[view % ServiceViews.parts]
    for index in range {
      let observation = ServiceViews.unpack(rows[due[index].number])
      if observation.at < limit {
        folding.append(observation)
      } else {
        let previous = held[view].lastIndex { $0.at <= observation.at } ?? -1
        held[view].insert(observation, at: previous + 1)
        if previous < 0 { heldUntil[view] = now }
      }
    }
    if !folding.isEmpty { mergeFolding(into: view, operations, names) }
  }

  /// Moves `folding` into the base state of a view, and out of its stored replay.
  private mutating func mergeFolding(
    into view: Int, _ operations: OperationStore, _ names: SymbolTable
  ) {
    defer { folding.removeAll(keepingCapacity: true) }
    let open = operations.switches(of: views[view].service)
    var stored = cache.remove(view)
    views[view].fold(folding, open, through: folder, names)
    guard isKnownUniquelyReferenced(&stored), let stored, folding.count < stored.applied.count,
      stored.agrees(with: folding), stored.adopt(open, names)
    else { return }
    stored.dropFirst(folding.count, foldedInto: views[view].base)
    cache.store(stored, of: view)
  }

  /// Merges the retained observations of a view into its base state once no operation needs them.
  private mutating func release(
    _ view: Int, at now: Instant, _ operations: OperationStore,
    _ names: SymbolTable
  ) {
    let limit = operations.foldLimit(views[view].service, at: now)
    // The operation that sets the limit stays open for its whole window.
    let oldest = limit + ServiceView.retentionMs
    heldUntil[view] = oldest < now - ServiceView.retentionMs ? oldest + OperationStore.window : now
    guard held[view][0].at < limit else { return }
    folding += held[view].prefix { $0.at < limit }
    held[view].removeFirst(folding.count)
    if held[view].isEmpty { (held[view], heldUntil[view]) = ([], .distantFuture) }
    mergeFolding(into: view, operations, names)
  }

  /// The retained observations of a view up to `moment`, oldest first.
  /// - Complexity: O(n log n)
  package func observations(of view: Int, until moment: Instant = .distantFuture)
    -> [ServiceObservation]
  {
    let end = held[view].lastIndex { $0.at <= moment } ?? -1
    return observations(of: view, after: held[view][..<(end + 1)], until: moment)
  }

  /// The retained observations of a view, without some that precede its last two lists.
  func latestObservations(of view: Int) -> [ServiceObservation] {
    let last = held[view].lastIndex { $0.kind == .push } ?? 0
    let start = held[view][..<last].lastIndex { $0.kind == .push } ?? 0
    return observations(of: view, after: held[view][start...], until: .distantFuture)
  }

  private func observations(
    of view: Int, after older: ArraySlice<ServiceObservation>, until moment: Instant
  ) -> [ServiceObservation] {
    var found: [ServiceObservation] = []
    found.reserveCapacity(older.count + ServiceViews.usualQueuedCount)
    found += older
    let heldCount = found.count
    let rows = rows[view % ServiceViews.parts]
    var number = newest[view].row - 1
    while number >= rows.first {
      let row = rows[number]
      if !row.isFolded, row.at <= moment { found.append(ServiceViews.unpack(row)) }
      guard row.back > 0 else { break }
      number -= Int(row.back)
    }
    for offset in 0..<(found.count - heldCount) / 2 {
      found.swapAt(heldCount + offset, found.count - 1 - offset)
    }
    let unchecked = found.indices.dropFirst(max(1, heldCount))
    if unchecked.allSatisfy({ found[$0 - 1].at <= found[$0].at }) { return found }
    let order = found.indices.sorted { (found[$0].at, $0) < (found[$1].at, $1) }
    return order.map { found[$0] }
  }

  /// Enough for the queued observations of most views.
  private static let usualQueuedCount = 8

  /// Replays a view up to `moment`, attributing its changes to `operations`.
  ///
  /// Continues the view's last replay if possible. A replay never changes while a caller holds it.
  package func replay(
    _ view: Int, _ operations: [ServiceReplay.OpenOperation] = [],
    until moment: Instant = .distantFuture,
    names: SymbolTable
  ) -> ServiceReplay {
    let observations = observations(of: view, until: moment)
    var stored = cache.remove(view)
    let appliedCount = stored?.applied.count ?? 0
    let canExtend = appliedCount < observations.count && isKnownUniquelyReferenced(&stored)
    if let stored, canExtend || appliedCount == observations.count,
      stored.agrees(with: observations), stored.adopt(operations, names)
    {
      if canExtend { stored.extend(to: observations, names) }
      cache.store(stored, of: view)
      return stored
    }
    let replay = ServiceReplay(views[view], operations: operations, names)
    replay.extend(to: observations, names)
    // A query about the past does not replace the replay of the present.
    cache.store(appliedCount > observations.count ? stored ?? replay : replay, of: view)
    return replay
  }

  /// Replays every view of a service, in node order.
  func replays(
    of service: ServiceID, _ operations: [ServiceReplay.OpenOperation], until moment: Instant,
    names: SymbolTable
  ) -> [ServiceReplay] {
    var all: [ServiceReplay] = []
    all.reserveCapacity(nodeCount)
    for node in 0...nodeCount {
      guard let view = knownSlot(service, NodeID(UInt16(node))) else { continue }
      all.append(replay(view, operations, until: moment, names: names))
    }
    return all
  }

  /// Forgets that a host was offline when it left.
  mutating func forget(host: NameID, in view: Int) {
    changeBase(of: view) { $0.remembered[host] = nil }
  }
}
