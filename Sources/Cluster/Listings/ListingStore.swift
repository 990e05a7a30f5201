package import Events
package import Primitives

/// Selects instances to draw in addition to those that were taken offline or removed.
package protocol TraceFilter {
  /// Index of the first filter that matches the instance, or the client if the instance is unknown; nil if none
  /// matches.
  mutating func first(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ names: SymbolTable
  ) -> Int?
}

/// Keeps the tracks of instances after the lines from which they were read have expired.
///
/// When the window of a request ends, its target's tracks are sealed if they are unusual: the request failed, a node was
/// behind, or the instance came back. Of an ordinary offline only the time for which each node hid the instance is kept,
/// and the registration log has all else. A limited number of instances is also sealed so that reports can draw them:
/// those that were taken offline or removed, that consumers lost or failed to call, or that are being traced.
package struct ListingStore: Sendable {
  /// The time between two searches for tracks to seal, in ms.
  private static let pollMs = OwnDuration.seconds(5)

  package struct Entry: Sendable {
    /// One track per server, in node order; empty until they are first sealed.
    fileprivate var tracks: [ListingTrack] = []
    /// The time up to which the tracks are final.
    fileprivate var sealedUntil = Instant.distantPast
    /// The last time at which the instance was selected.
    fileprivate var selectedAt = Instant.distantPast
    fileprivate var isUnusual = false
    fileprivate var isGone: Bool { !tracks.isEmpty && tracks.allSatisfy { $0.last.state == .gone } }
    package fileprivate(set) var isDrawn = false
    /// Index of the first matching trace filter, or nil; a matching instance is always drawn.
    package fileprivate(set) var filterIndex: Int?
  }

  /// The time for which a server hid an instance after an ordinary offline.
  private struct Hiding {
    var period: Range<Instant>
    var address: AddressID
    var index: Int32
  }

  /// Maximum number of drawn instances.
  package static let maxCount = 400
  /// How long to wait for late evidence that explains a list, in ms.
  private static let settling = OwnDuration.seconds(30)
  /// Safety margin for sealing tracks before the cluster state drops their lines, in ms.
  private static let ahead = OwnDuration.seconds(10)

  package private(set) var entries: [InstanceKey: Entry] = [:]
  /// The tracks of the unusual offlines whose instance no line names, by operation id.
  private var unnamed: [Int: Entry] = [:]
  /// By the key without its address.
  private var hidings: [InstanceKey: [Hiding]] = [:]
  private var drawn: [ServiceID: [InstanceKey]] = [:]
  private var drawnCount = 0
  /// The drawn instances that may make way for an unusual one, oldest first.
  private var replaceable: ArraySlice<InstanceKey> = []
  /// Number of instances that are not drawn because the limit was reached.
  package private(set) var leftOut = 0
  /// The id of the first operation whose window has not ended.
  private var nextOperation = 0
  /// The traced services, each with the time up to which its tracks are sealed.
  private var followed: [ServiceID: Instant] = [:]
  /// The services that consumers list, each with the time up to which it was searched for instances that left.
  private var consumed: [ServiceID: Instant] = [:]
  private var nextPoll = Instant.distantPast
  /// The time of the last `advance`.
  private var now = Instant.distantPast

  package init() {}

  // MARK: choosing what is drawn

  /// Also draws the instances of `service` that match the trace filter.
  package mutating func follow(_ service: ServiceID) {
    guard !service.isNone, followed.count < 256, followed[service] == nil else { return }
    followed[service] = .distantPast
  }

  /// The instance that an operation tried to take offline or remove; nil if unknown.
  private func key(of operation: Operation, _ cluster: ClusterState) -> InstanceKey? {
    if operation.kind.hides {
      return key(operation.service, operation.instance, operation.client, cluster)
    }
    // If the request's body was not logged, use the most likely candidate.
    guard operation.kind == .write, !operation.hidesOne, let best = operation.candidates.first,
      best.kind.hides
    else { return nil }
    return key(best.service, best.instance, best.client, cluster)
  }

  /// The key of an instance or client; nil if no line shows its host.
  private func key(
    _ service: ServiceID, _ instance: InstanceID, _ client: ClientID, _ cluster: ClusterState
  ) -> InstanceKey? {
    guard !service.isNone else { return nil }
    guard instance.isNone else { return InstanceKey(instance, cluster.names) }
    let key = InstanceKey(service, client: client, cluster.names)
    return key.host.isNone ? nil : withPort(key, cluster)
  }

  /// Adds the port to a key if lines name only one at its host.
  private func withPort(_ key: InstanceKey, _ cluster: ClusterState) -> InstanceKey {
    guard key.address.isNone else { return key }
    let named = cluster.named.of(key.service, at: key.host).map { InstanceKey($0, cluster.names) }
    // A failed call names a port too.
    let known =
      named.isEmpty
      ? (drawn[key.service] ?? []).filter {
        $0.host == key.host && !$0.address.isNone
      } : named
    return known.count == 1 ? known[0] : key
  }

  /// Starts drawing an instance; returns false if the limit prevents it.
  @discardableResult
  private mutating func draw(_ key: InstanceKey, isUnusual: Bool, filterIndex: Int? = nil) -> Bool {
    let isNew = entries[key]?.isDrawn != true
    if isNew, drawnCount >= Self.maxCount {
      leftOut += 1
      guard isUnusual || filterIndex != nil, makeRoom() else { return false }
    }
    if isNew {
      drawn[key.service, default: []].append(key)
      drawnCount += 1
      if !isUnusual { replaceable.append(key) }
    }
    var entry = entries.removeValue(forKey: key) ?? Entry()
    (entry.isDrawn, entry.selectedAt, entry.isUnusual) = (true, now, entry.isUnusual || isUnusual)
    entry.filterIndex = [entry.filterIndex, filterIndex].compactMap(\.self).min()
    entries[key] = entry
    return true
  }

  /// Drops the oldest drawn instance that is neither unusual nor traced; false if there is none.
  private mutating func makeRoom() -> Bool {
    while let key = replaceable.popFirst() {
      guard let entry = entries[key], !entry.isUnusual, entry.filterIndex == nil else { continue }
      entries[key] = nil
      drawn[key.service]?.removeAll { $0 == key }
      drawnCount -= 1
      return true
    }
    return false
  }

  /// Adds the instances that calls failed to reach and, without server logs, the traced ones that consumers listed.
  private mutating func chooseCalled(
    _ calls: [(consumer: NodeID, service: ServiceID, instance: InstanceID)],
    _ cluster: ClusterState, _ traceFilter: inout some TraceFilter
  ) {
    let (lists, names) = (cluster.consumers, cluster.names)
    let hasServers = cluster.nodeCount > 0
    // An error alone shows no history.
    let called = calls.filter { hasServers || lists.firstList(of: $0.consumer, $0.service) != nil }
      .map(\.instance)
    let listed =
      hasServers
      ? []
      : lists.allServices.filter { followed[$0] != nil }.flatMap { service in
        lists.consumers(of: service).flatMap { lists.periods(of: $0, service).map(\.instance) }
      }
    let failed = Set(called)
    var seen: Set<InstanceID> = [.none]
    for instance in called + listed where seen.insert(instance).inserted {
      let filterIndex = traceFilter.first(names.service(instance), instance, .none, names)
      guard failed.contains(instance) || filterIndex != nil else { continue }
      draw(
        InstanceKey(instance, names), isUnusual: failed.contains(instance), filterIndex: filterIndex
      )
    }
  }

  /// Adds the instances of a consumed service that left a node since the last search, with or without a request.
  ///
  /// Waiting for a consumer to drop them would be too late: it may do so after the nodes' lines have expired.
  private mutating func chooseDeparted(
    _ service: ServiceID, _ replays: [ServiceReplay], until limit: Instant, _ cluster: ClusterState
  ) {
    let since = consumed.updateValue(limit, forKey: service) ?? .distantPast
    var seen: Set<InstanceKey> = []
    for change in replays.flatMap(\.transitions)
    where change.kind == .gone && change.from > since && change.from <= limit {
      guard let key = key(service, change.instance, change.client, cluster),
        seen.insert(key).inserted
      else { continue }
      // The other half is reserved for the instances of operations and failed calls.
      if drawnCount < Self.maxCount / 2 || entries[key]?.isDrawn == true {
        draw(key, isUnusual: false)
      } else {
        leftOut += 1
      }
    }
  }

  private mutating func chooseTraced(
    _ replays: [ServiceReplay], _ cluster: ClusterState, _ traceFilter: inout some TraceFilter
  ) {
    // Every node names the same instances, so only the first has many to sort.
    var seen: Set<UInt64> = []
    func isNew(_ instance: InstanceID, _ client: ClientID) -> Bool {
      seen.insert(instance.key(with: client)).inserted
    }
    for replay in replays {
      var named = replay.transitions.map { ($0.instance, $0.client) }.filter(isNew)
      let instances = replay.state.instances.keys.filter { isNew($0, .none) }
      let clients = replay.state.clients.keys.filter { isNew(.none, $0) }
      named += instances.sorted { $0.rawValue < $1.rawValue }.map { ($0, .none) }
      named += clients.sorted { $0.rawValue < $1.rawValue }.map { (.none, $0) }
      for (instance, client) in named {
        guard let index = traceFilter.first(replay.service, instance, client, cluster.names),
          let key = key(replay.service, instance, client, cluster)
        else { continue }
        draw(key, isUnusual: false, filterIndex: index)
      }
    }
  }

  // MARK: sealing

  /// Seals the target of a request whose window ends.
  ///
  /// A routine request has no histories, only the time at which each server showed it.
  package mutating func seal(
    _ operation: Operation, _ target: InstanceHistory?, in service: ServiceHistory?,
    routine shownAt: [Instant?]?, _ cluster: ClusterState
  ) {
    guard let span = operation.span else { return }
    let (tracks, limit) = (target?.tracks ?? [], cluster.now - Self.settling)
    let window = span.from..<max(span.from, cluster.requests.windowEnd(operation))
    let isUnusual =
      operation.hasFailedToHide
      || tracks.contains { $0.isUnusual(during: window, hides: operation.kind.hides) }
    let hiddenAt =
      shownAt
      ?? tracks.map { track in
        track.steps.first { $0.state == .offline && $0.from >= span.from - Tolerance.sameRequest }
          .flatMap { $0.certainty == .logged ? $0.from : nil }
      }
    if let key = select(operation, isUnusual: isUnusual, hiddenAt: hiddenAt, cluster) {
      let history = service?.service == key.service ? service : nil
      sealDrawn(history ?? ServiceHistory(key.service, cluster), until: limit)
    }
    guard isUnusual, let target, let service else { return }
    guard operation.kind != .write else {
      unnamed[operation.id] = Entry(tracks: tracks, sealedUntil: limit, selectedAt: now)
      return
    }
    // A deregistration names its connection, which needs tracks of its own if it is one of several from the host.
    let atHost = key(operation.service, operation.instance, operation.client, cluster)
    let isShared = tracks.servers.allSatisfy { service.connectionCount(of: target.key, on: $0) > 0 }
    for key in [atHost, atHost == nil || isShared ? target.key : nil] {
      guard let key, entries[key]?.sealedUntil != limit else { continue }
      seal(key, key == target.key ? target : service.history(of: key), until: limit, cluster)
      entries[key]?.isUnusual = true
      entries[key]?.selectedAt = now
    }
  }

  /// Packs an offline, and returns the key of the operation's target if that is drawn.
  private mutating func select(
    _ operation: Operation, isUnusual: Bool, hiddenAt times: [Instant?], _ cluster: ClusterState
  ) -> InstanceKey? {
    (nextOperation, now) = (operation.id + 1, max(now, cluster.now))
    if operation.kind == .offline {
      var place = InstanceKey(operation, cluster.names)
      let (address, end) = (place.address, cluster.requests.windowEnd(operation))
      place.address = .none
      hidings[place, default: []] += times.indices.compactMap { index in
        times[index].map {
          Hiding(period: $0..<max($0, end), address: address, index: Int32(index))
        }
      }
    }
    return key(of: operation, cluster).flatMap { draw($0, isUnusual: isUnusual) ? $0 : nil }
  }

  /// Seals the tracks of traced and consumed services before the cluster state drops their lines.
  package mutating func advance(
    to second: Instant, _ cluster: ClusterState, _ traceFilter: inout some TraceFilter
  ) {
    now = second
    guard second >= nextPoll else { return }
    nextPoll = second + Self.pollMs
    let limit = second - Self.settling
    func isDue(_ service: ServiceID, since: Instant?) -> Bool {
      !since.happened(after: cluster.operations.foldLimit(service, at: second + Self.ahead))
    }
    for service in cluster.consumers.allServices where isDue(service, since: consumed[service]) {
      let views = cluster.viewsOfService[service] ?? []
      let hasLines = views.contains { !cluster.views.observations(of: Int($0)).isEmpty }
      let history = hasLines ? ServiceHistory(service, cluster) : nil
      chooseDeparted(service, history?.replays ?? [], until: limit, cluster)
      if let history { sealDrawn(history, until: limit) }
    }
    for (service, stored) in followed.sorted(by: { $0.key.rawValue < $1.key.rawValue })
    where isDue(service, since: stored) {
      let history = ServiceHistory(service, cluster)
      chooseTraced(history.replays, cluster, &traceFilter)
      followed[service] = limit
      sealDrawn(history, until: limit)
    }
  }

  private mutating func sealDrawn(_ history: ServiceHistory, until limit: Instant) {
    // An old entry without new lines catches up when it is read.
    let (hosts, recent) = (history.changedHosts, limit - OperationStore.window)
    for key in drawn[history.service] ?? [] {
      guard let entry = entries[key], entry.sealedUntil < limit else { continue }
      let (isCurrent, isTraced) = (
        entry.selectedAt >= recent || hosts[key.host] != nil, entry.filterIndex != nil
      )
      if isCurrent || isTraced && !entry.isGone {
        let latest = history.history(of: withPort(key, history.cluster))
        seal(key, latest, until: limit, history.cluster)
      } else if isTraced {
        entries[key]?.sealedUntil = limit
      }
    }
  }

  private mutating func seal(
    _ key: InstanceKey, _ latest: InstanceHistory, until limit: Instant, _ cluster: ClusterState
  ) {
    var entry = entries[key] ?? Entry()
    entry.tracks = tracks(of: entry, continuedBy: latest, cluster)
    entry.sealedUntil = max(entry.sealedUntil, limit)
    entries[key] = entry
  }

  /// Drops the tracks from before `horizon`, except those of the instances of the `kept` operations.
  package mutating func forget(
    before horizon: Instant, except kept: Set<Int>, _ cluster: ClusterState
  ) {
    let operations = kept.map { cluster.operations[$0] }
    let targets = operations.map { InstanceKey($0, cluster.names) }
    let keys = Set(operations.compactMap { key(of: $0, cluster) } + targets)
    for (key, var entry) in entries
    where !keys.contains(withPort(key, cluster)) && !keys.contains(key) {
      for index in entry.tracks.indices { entry.tracks[index].forget(before: horizon) }
      entries[key] = entry.selectedAt < horizon ? nil : entry
    }
    unnamed = unnamed.filter { kept.contains($0.key) || $0.value.selectedAt >= horizon }
    let hosts = Set(targets.map(\.host))
    hidings = hidings.filter { place, all in
      hosts.contains(place.host) || all.contains { $0.period.upperBound >= horizon }
    }
    drawn = drawn.mapValues { $0.filter { entries[$0] != nil } }
    drawnCount = drawn.values.reduce(0) { $0 + $1.count }
    replaceable.removeAll { [entries] in entries[$0] == nil }
  }

  // MARK: reading

  /// Adds the instances that only the end of the input shows to be of interest, and the ports that later lines named.
  package mutating func finish(
    calls: [(consumer: NodeID, service: ServiceID, instance: InstanceID)], _ cluster: ClusterState,
    _ traceFilter: inout some TraceFilter
  ) {
    let operations = cluster.operations.all
    for operation in operations[operations.partitioningIndex { $0.id >= nextOperation }...] {
      if let key = key(of: operation, cluster) { draw(key, isUnusual: false) }
    }
    chooseCalled(calls, cluster, &traceFilter)
    for service in followed.keys.sorted(by: { $0.rawValue < $1.rawValue }) {
      chooseTraced(cluster.services.replays(service), cluster, &traceFilter)
    }
    for service in cluster.consumers.allServices {
      // Instances that leave because the whole cluster shuts down are of no interest.
      chooseDeparted(service, cluster.services.replays(service), until: cluster.closing, cluster)
    }
    for (key, entry) in entries where key.client.isNone {
      let named = withPort(key, cluster)
      guard named != key else { continue }
      let other = entries[named] ?? entry
      var merged = other.sealedUntil >= entry.sealedUntil ? other : entry
      merged.isDrawn = entry.isDrawn || other.isDrawn
      merged.filterIndex = [entry.filterIndex, other.filterIndex].compactMap(\.self).min()
      (entries[key], entries[named]) = (nil, merged)
    }
  }

  /// The drawn instances, sorted by name; ids depend on the reading order.
  package func drawnKeys(_ names: SymbolTable) -> [InstanceKey] {
    func title(of key: InstanceKey) -> [String] {
      [names.text(key.host), names.text(key.address), names.text(key.client)]
    }
    return entries.filter(\.value.isDrawn).map(\.key).sorted(
      on: title, by: { $0.lexicographicallyPrecedes($1) })
  }

  /// The whole tracks of an instance, or of the unnamed target of a `request`: the sealed part, and then `recent`.
  package func tracks(
    continuedBy recent: InstanceHistory, request: Int? = nil, _ cluster: ClusterState
  ) -> [ListingTrack] {
    let entry = request.flatMap { unnamed[$0] } ?? entries[recent.key]
    return tracks(of: entry ?? Entry(), continuedBy: recent, cluster)
  }

  private func tracks(of entry: Entry, continuedBy recent: InstanceHistory, _ cluster: ClusterState)
    -> [ListingTrack]
  {
    let key = recent.key
    let retained = min(cluster.operations.foldLimit(key.service, at: cluster.now), cluster.closing)
    guard !entry.tracks.isEmpty else {
      return entry.isDrawn ? recent.tracks : unpacked(before: retained, recent)
    }
    return zip(entry.tracks, recent.tracks).map { sealed, newer in
      var track = sealed
      track.replace(after: entry.sealedUntil, with: newer)
      // The lines of a change between the two histories are no longer retained.
      if sealed.step(at: entry.sealedUntil).state != newer.step(at: entry.sealedUntil).state {
        track.change(from: entry.sealedUntil, to: retained) {
          $0.assume(.unknown, because: .beforeLogs)
        }
      }
      return track
    }
  }

  /// The recent tracks, with only the packed offlines in the time whose lines have expired.
  private func unpacked(before retained: Instant, _ recent: InstanceHistory) -> [ListingTrack] {
    var place = recent.key
    place.address = .none
    let own = (hidings[place] ?? []).filter {
      $0.address == recent.key.address || $0.address.isNone || recent.key.address.isNone
    }
    return recent.tracks.enumerated().map { index, recent in
      // Only a replay knows of an offline that no request names, so it keeps that from its beginning.
      let step = recent.step(at: retained)
      let seam = step.state == .offline || step.state == .hidden ? step.from : retained
      var track = recent
      track.change(from: .distantPast, to: seam) { $0.assume(.unknown, because: .beforeLogs) }
      for hiding in own where hiding.index == index {
        track.change(from: hiding.period.lowerBound, to: min(seam, hiding.period.upperBound)) {
          $0.assume(.offline)
        }
      }
      return track
    }
  }
}

extension ListingTrack {
  /// True if the node was behind in the window of a request, or listed an instance again that the request had hidden.
  fileprivate func isUnusual(during window: Range<Instant>, hides: Bool) -> Bool {
    let own = steps[index(at: window.lowerBound)...index(at: window.upperBound)]
    if own.contains(where: { $0.isBehind || $0.reason == .nodeProblem }) { return true }
    return hides && own.drop { $0.state.isListed != false }.contains { $0.state.isListed == true }
  }
}
