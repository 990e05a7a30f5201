package import Events
package import Primitives

/// Stores the write operations of a run and joins each request with its forwarded copy.
///
/// The executing node logs the copy and names the forwarder (`Request-Source`, or the remote address). The copy's time
/// lies within the request's, unless the forwarder timed out first (2 s; docs/contributing/nacos.md, Responsible node) or the
/// executor froze.
package final class OperationStore {
  /// How long an operation stays open unless another one on the same instance ends it, in ms.
  package static let window = OwnDuration.minutes(10)
  /// How long a request and its forwarded copy wait to be joined, in ms.
  static let joinWindowMs = NacosTiming.accessLogFlush + OwnDuration.seconds(5)

  /// The operations in id order, without those that `forget(before:)` has dropped.
  package private(set) var all: [Operation] = []
  private var droppedCount = 0
  /// The id from which no operation has been dropped.
  private var firstOfComplete = 0
  /// The processing period of each operation, stored separately because it is read very often.
  private var times: [(from: Instant, to: Instant)?] = []
  /// Sorted ids of the operations that are still needed, indexed by service id.
  private(set) var byService: [[Int]] = []
  /// The services that have entries in `byService`.
  private var services: Set<ServiceID> = []
  /// Unidentified requests whose body was not logged.
  package internal(set) var hidden = UnidentifiedWrites()
  /// Ids of recent requests and forwarded copies that have not been joined yet.
  private(set) var unjoined: [Int] = []
  /// Ids of the removals of each instance that no request has registered since.
  private var removals: [InstanceID: [Int]] = [:]

  package init() {}

  package subscript(_ id: Int) -> Operation {
    // Yields in place, so that reading one field does not copy the operation.
    _read { yield all[position(id)] }
    _modify { yield &all[position(id)] }
  }

  /// The index of an operation in `all` and `times`.
  @inline(__always)
  private func position(_ id: Int) -> Int {
    id >= firstOfComplete ? id &- droppedCount : positionOfOld(id)
  }

  @inline(never)
  private func positionOfOld(_ id: Int) -> Int {
    let position = min(all.partitioningIndex { $0.id >= id }, all.count - 1)
    assert(all[position].id == id, "operation \(id) was dropped")
    return position
  }

  /// The fields needed to collect an operation's heartbeats, without copying it; nil if no rule needs them.
  ///
  /// For an accepted click that names no instance, these are the ones that it may have taken offline.
  package func watched(_ id: Int) -> (instances: [InstanceID], from: Instant, closedAt: Instant?)? {
    guard self[id].kind != .register, let span = times[position(id)] else { return nil }
    guard self[id].instance.isNone else {
      return ([self[id].instance], span.from, self[id].closedAt)
    }
    guard self[id].kind == .write, self[id].wasAccepted else { return nil }
    let named = self[id].candidates.filter { $0.kind == .offline && !$0.instance.isNone }
    return named.isEmpty ? nil : (named.map(\.instance).distinct, span.from, nil)
  }

  /// Ids of the operations on `service` that are still needed.
  func ids(of service: ServiceID) -> [Int] {
    Int(service.rawValue) < byService.count ? byService[Int(service.rawValue)] : []
  }

  /// The time at which the processing of an operation began.
  package func start(of id: Int) -> Instant { times[position(id)]?.from ?? .distantFuture }

  // A computed property of `self[id]` would copy the whole operation (Swift 6.3), so these read its stored ones.

  package func span(of id: Int) -> Operation.ProcessingPeriod? {
    self[id].executed ?? self[id].requested
  }

  package func target(of id: Int) -> Operation.Target {
    Operation.Target(
      instance: self[id].instance, client: self[id].client, isFromConnection: self[id].via == .grpc)
  }

  package func isSwitch(_ id: Int) -> Bool {
    (self[id].kind == .offline || self[id].kind == .online) && self[id].wasAccepted
      && self[id].miss == nil
  }

  /// Every operation on `service`, oldest first.
  package func of(_ service: ServiceID) -> [Operation] { ids(of: service).map { self[$0] } }

  /// Every offline and online on `service`, oldest first.
  package func switches(of service: ServiceID) -> [ServiceReplay.OpenOperation] {
    var found: [ServiceReplay.OpenOperation] = []
    let ids = ids(of: service)
    for id in ids {
      guard self[id].kind == .offline || self[id].kind == .online, self[id].miss == nil,
        let span = times[position(id)]
      else { continue }
      if found.isEmpty { found.reserveCapacity(ids.count) }
      found.append(
        ServiceReplay.OpenOperation(
          id: id, target: target(of: id), hides: self[id].kind == .offline, from: span.from,
          to: span.to,
          closedAt: self[id].closedAt ?? .distantFuture, hasFailed: !self[id].wasAccepted))
    }
    return found
  }

  /// Start of the oldest operation on `service` that was open at `moment`, or nil.
  ///
  /// The service's views must retain their observations from then on.
  func keepFrom(_ service: ServiceID, at moment: Instant) -> Instant? {
    let earliest = min(
      earliestStart(of: ids(of: service), openAt: moment),
      earliestStart(of: hidden.ids(knownToBeOf: service), openAt: moment))
    return earliest < .distantFuture ? earliest : nil
  }

  @inline(__always)
  private func earliestStart(of ids: [Int], openAt moment: Instant) -> Instant {
    var earliest = Instant.distantFuture
    for id in ids {
      guard let span = times[position(id)], moment - span.to <= OperationStore.window else {
        continue
      }
      earliest = min(earliest, span.from)
    }
    return earliest
  }

  /// The time up to which a service's observations may be merged into its `ServiceView.base` and discarded.
  ///
  /// An operation needs those of the `ServiceView.retentionMs` before it.
  func foldLimit(_ service: ServiceID, at moment: Instant) -> Instant {
    min(moment, keepFrom(service, at: moment) ?? moment) - ServiceView.retentionMs
  }

  /// Drops closed operations that can no longer explain any retained observation.
  ///
  /// An operation's effect is seen within a minute. `moment` is the oldest fold time of any view: operations that were
  /// open then are still needed by some views.
  func forget(foldedAt moment: Instant) {
    for service in services {
      let hasClosed = ids(of: service).contains { id in
        times[position(id)].map { moment - $0.to > OperationStore.window } ?? true
      }
      guard hasClosed else { continue }
      let limit = foldLimit(service, at: moment)
      func isDone(_ id: Int) -> Bool {
        guard let span = times[position(id)] else { return true }
        return moment - span.to > OperationStore.window
          && span.to + UnidentifiedWrites.lastCheckMs < limit
      }
      byService[Int(service.rawValue)].removeAll(where: isDone)
      if ids(of: service).isEmpty { services.remove(service) }
    }
  }

  /// Drops the operations that ended before `horizon`, except those in `kept` and those that are still indexed.
  func forget(before horizon: Instant, except kept: Set<Int>) {
    let kept = kept.union(byService.joined()).union(unjoined + unnamed)
    let isDropped = all.map { $0.span?.to ?? $0.opener.at < horizon && !kept.contains($0.id) }
    guard let last = isDropped.lastIndex(of: true) else { return }
    firstOfComplete = max(firstOfComplete, all[last].id + 1)
    droppedCount += isDropped.count { $0 }
    for (operation, isDropped) in zip(all, isDropped) where isDropped && operation.kind.isRemoval {
      removals[operation.instance]?.removeAll { $0 == operation.id }
      if removals[operation.instance]?.isEmpty == true { removals[operation.instance] = nil }
    }
    times = zip(times, isDropped).filter { !$1 }.map(\.0)
    all = zip(all, isDropped).filter { !$1 }.map(\.0)
  }

  // MARK: add

  /// Adds an HTTP operation, joining it with the matching request or forwarded copy if there is one.
  ///
  /// `pause` is the pause from which the executing node has just resumed, if any.
  func add(_ operation: Operation, isCopy: Bool, afterPause pause: ClosedRange<Instant>? = nil) {
    let span = isCopy ? operation.executed : operation.requested
    guard let span else { return }
    var best = -1
    var bestGap = Int64.max
    for id in unjoined where (self[id].requested == nil) != isCopy {
      guard fits(operation, self[id], isCopy: isCopy) else { continue }
      let theirs = isCopy ? self[id].requested : self[id].executed
      guard let theirs, theirs.node != span.node else { continue }
      // The copy must have begun within the request, which may have given up before the copy ended.
      let (outer, inner) = isCopy ? (theirs, span) : (span, theirs)
      guard inner.forwarder == nil || inner.forwarder == outer.node else { continue }
      // A frozen node executes the requests queued on its connections when it resumes, however late.
      let waited = outer.isServerError && pause?.overlaps(outer.from...outer.to) == true
      guard inner.from <= outer.to || waited, inner.to >= outer.from else { continue }
      let gap =
        abs(outer.from - inner.from) + (outer.status == inner.status ? 0 : Tolerance.sameRequest)
      if gap < bestGap {
        bestGap = gap
        best = id
      }
    }
    if best >= 0 {
      join(best, operation, isCopy: isCopy)
    } else {
      open(operation)
      unjoined.append(operation.id)
    }
  }

  /// Adds a new operation without trying to join it.
  func open(_ operation: Operation) {
    var operation = operation
    operation.id = nextID
    all.append(operation)
    times.append(operation.span.map { ($0.from, $0.to) })
    index(operation)
    updateWindows(operation.id)
  }

  package var nextID: Int { all.count + droppedCount }

  private func index(_ operation: Operation) {
    if operation.service.isNone {
      hidden.append(operation)
    } else {
      index(operation.id, of: operation.service)
    }
  }

  /// Inserts an operation into its service's index in id order, since it may have been identified late.
  private func index(_ id: Int, of service: ServiceID) {
    if ids(of: service).isEmpty { services.insert(service) }
    let number = Int(service.rawValue)
    byService += repeatElement([], count: max(0, number + 1 - byService.count))
    byService[number].insert(id, at: byService[number].partitioningIndex { $0 > id })
  }

  private func fits(_ one: borrowing Operation, _ other: borrowing Operation, isCopy: Bool) -> Bool
  {
    guard one.instance.isNone || other.instance.isNone || one.instance == other.instance else {
      return false
    }
    let (parent, copy) = isCopy ? (other.kind, one.kind) : (one.kind, other.kind)
    guard parent == .write else { return parent == copy || parent.isRemoval && copy.isRemoval }
    return (copy == .offline || copy == .online || copy == .update)
      && ((isCopy ? other.service : one.service).isNone || one.service == other.service)
  }

  private func join(_ id: Int, _ operation: Operation, isCopy: Bool) {
    unjoined.removeAll { $0 == id }
    var merged = self[id]
    if isCopy {
      merged.executed = operation.executed
      // The two lines have no order within their second, and the executing node decides who is responsible.
      if !operation.members.isEmpty { merged.members = operation.members }
      if merged.instance.isNone { merged.instance = operation.instance }
      if merged.kind == .write {
        merged.kind = operation.kind
        merged.service = operation.service
        hidden.remove(id)
        index(id, of: operation.service)
      }
      merged.persistent = merged.persistent || operation.persistent
      merged.weight = merged.weight ?? operation.weight
    } else {
      merged.requested = operation.requested
      merged.remote = operation.remote
      merged.agent = operation.agent
      merged.via = operation.via
      merged.status = operation.status
      merged.opener = operation.opener
      if operation.kind.isRemoval { merged.kind = operation.kind }
    }
    merged.miss = merged.miss ?? operation.miss
    merged.evidence += operation.evidence
    merged.identified = .proved
    self[id] = merged
    times[position(id)] = merged.span.map { ($0.from, $0.to) }
    updateWindows(id)
  }

  /// Ids of identified writes for which only the client's IP address is known so far.
  package private(set) var unnamed: [Int] = []

  /// Sets the instance of an operation after a later line has named it.
  package func name(_ id: Int, _ instance: InstanceID, evidence: [Citation]) {
    unnamed.removeAll { $0 == id }
    self[id].instance = instance
    self[id].evidence += evidence
    updateWindows(id)
  }

  /// Sets the service and processing period of an unidentified write from a permission check.
  func setService(
    _ id: Int, _ mark: RecentEvents.LoggedNodeEvent, in span: Operation.ProcessingPeriod
  ) {
    self[id].service = mark.service
    self[id].requested = span
    times[position(id)] = self[id].span.map { ($0.from, $0.to) }
    self[id].evidence.append(mark.citation)
    hidden.setService(id, mark.service, in: span)
  }

  /// Sets the service of an unidentified write when a changed list is the only evidence.
  func setService(_ id: Int, _ service: ServiceID) {
    guard let span = self[id].requested else { return }
    self[id].service = service
    self[id].identified = .likely
    hidden.setService(id, service, in: span)
  }

  /// Sets the kind and target of a previously unidentified write.
  package func identify(
    _ id: Int, kind: Operation.Kind, service: ServiceID, instance: InstanceID, client: ClientID,
    identified: Certainty, evidence: [Citation]
  ) {
    guard self[id].kind == .write else { return }
    self[id].kind = kind
    self[id].service = service
    self[id].instance = instance
    if instance.isNone {
      self[id].client = client
      unnamed.append(id)
    }
    self[id].identified = identified
    self[id].evidence += evidence
    hidden.remove(id)
    index(id, of: service)
    updateWindows(id)
  }

  /// Marks each operation on the same instance as superseded by the next, which ends the tracking of its returns.
  ///
  /// This also works for an operation that was identified late.
  private func updateWindows(_ id: Int) {
    guard !self[id].instance.isNone else { return }
    (self[id].closedAt, self[id].closedBy) = (nil, nil)
    if self[id].kind.isRemoval, self[id].postedAgainAt == nil,
      removals[self[id].instance]?.contains(id) != true
    {
      removals[self[id].instance, default: []].append(id)
    }
    for other in ids(of: self[id].service) where self[other].instance == self[id].instance {
      close(other, by: id)
      close(id, by: other)
    }
  }

  /// Records a successful registration for the removals that it follows.
  ///
  /// Within one second, only the lines of the same access log have an order.
  func recordRegistration(_ post: Event) {
    guard let ids = removals.removeValue(forKey: post.instance) else { return }
    for id in ids {
      let second = span(of: id)?.evidence.at ?? post.at
      let isSameLog = self[id].requested?.node == post.node || self[id].executed?.node == post.node
      if isSameLog || post.at - Int64(post.took) > second {
        self[id].postedAgainAt = post.at
      } else {
        removals[post.instance, default: []].append(id)
      }
    }
  }

  /// Marks an operation as superseded by another, unless that came first or changed nothing.
  func close(_ id: Int, by later: Int) {
    guard self[later].wasAccepted, self[later].kind != .update, self[later].miss != .cluster,
      let own = times[position(id)]?.from,
      let next = times[position(later)]?.from, own < next,
      !self[id].closedAt.happened(by: next)
    else { return }
    (self[id].closedAt, self[id].closedBy) = (next, self[later].kind)
  }

  func advance(to now: Instant) {
    unjoined.removeAll { id in
      guard let span = span(of: id) else { return true }
      // A request that got no answer may wait at a frozen node.
      let mayWait = self[id].executed == nil && span.isServerError
      return now - span.to
        > (mayWait
          ? OperationStore.window - OperationStore.joinWindowMs : OperationStore.joinWindowMs)
    }
    unnamed.removeAll { id in
      guard let span = times[position(id)] else { return true }
      return now - span.to > OperationStore.window
    }
    hidden.expire(before: now - OperationStore.window)
  }
}

extension Operation.Kind {
  /// True for an explicitly requested removal.
  package var isRemoval: Bool { self == .deregister || self == .delete }
}

/// A citation packed into 41 bytes, for large tables.
struct PackedCitation: BitwiseCopyable, Sendable {
  /// The record's time on the reference clock.
  let at: Instant
  private let digest: UInt64
  private let extent: RecordExtent
  private let line: UInt32
  /// How many ms the clock of its node is ahead of the reference clock.
  private let ahead: Int32
  private let source: SourceID
  private let file: UInt16
  let node: NodeID
  private let ordinal: UInt16
  private let log: LogKind

  /// Packs the citation of an event; `inout` only avoids a copy, as in `ClusterState.observe`.
  @inline(__always)
  init(_ event: inout Event) {
    at = event.at
    digest = event.digest
    extent = RecordExtent(event.evidence)
    line = event.evidence.line
    ahead = Int32(clamping: event.written - event.at)
    source = event.evidence.source
    file = event.evidence.file
    node = event.node
    ordinal = event.ordinal
    log = event.log
  }

  var citation: Citation {
    Citation(
      ref: RecordRef(
        source: source, file: file, offset: extent.offset, length: extent.length, line: line),
      digest: digest, at: at, written: at + Int64(ahead), node: node, log: log, ordinal: ordinal)
  }
}
