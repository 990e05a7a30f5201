import Events
import Primitives

/// One attempt to find the kind and target of a write whose body was not logged.
///
/// In `fixtures/healthy-2.3.2`, a click in the console names neither service nor instance:
///
///     node2 06:20:56,490  Client change for service … name='orders' … 10.0.1.21:8080#true
///     node2 06:21:00,482  [PUSH-SUCC] … name='orders' … originalSize=1, DataSize=1
///     node2 06:21:22      "PUT /nacos/v1/ns/instance?&accessToken= HTTP/1.1" 200 … Mozilla/5.0 …
///     node2 06:21:23,164  [PUSH-SUCC] … name='orders' … originalSize=1, DataSize=0
///
/// Just after the write, the list of `orders` shrinks, and no removal or other request explains
/// that. So the write was an offline, and its target was 10.0.1.21:8080, the only instance that the
/// list had. This is `likely` rather than `proved`, because only the timing links the two lines. If
/// several instances fit, they are recorded as candidates. On 1.x the changed datum names the
/// instance, and for a failed write the only clue is the page that the browser had open.
struct HiddenWrite: ClusterPart {
  /// How long before a click its console page may have been read, in ms.
  private static let pageAgeMs = OwnDuration.minutes(5)
  /// Maximum number of candidate instances reported for an unidentified write.
  private static let maxCandidates = 8

  let cluster: ClusterState
  /// The write as it was before the attempt; results go to `operations`.
  let operation: Operation
  /// The period in which the receiving node processed it.
  let span: Operation.ProcessingPeriod

  init?(_ id: Int, _ cluster: ClusterState) {
    guard let span = cluster.operations[id].requested else { return nil }
    (self.cluster, operation, self.span) = (cluster, cluster.operations[id], span)
  }

  func identify(_ known: inout HistoryCache) {
    guard operation.wasAccepted else { return identifyByPage() }
    if !identifyByDatum() { identifyByList(&known) }
  }

  private func identifyByDatum() -> Bool {
    let first = cluster.recent.flips.partitioningIndex {
      $0.at >= span.from - Tolerance.requestLine
    }
    let flips = cluster.recent.flips[first...].prefix { $0.at <= span.to + Tolerance.requestLine }
      .filter { $0.node == span.node }
    guard !flips.isEmpty else { return identifyByWeight() }
    // Several writes of one second take the datums in their order.
    let isAlone = flips.allSatisfy { $0.instance == flips[0].instance }
    let free = flips.filter { flip in
      isAlone || !operations.of(flip.service).contains { $0.evidence.contains(flip.citation) }
    }
    guard let only = free.first,
      isAlone
        || free.count
          == competitorCount({ $0.node == span.node && ($0.from...$0.to).contains(only.at) })
    else { return false }
    operations.identify(
      operation.id, kind: only.disabled ? .offline : .online, service: only.service,
      instance: only.instance, client: .none, identified: .likely,
      evidence: [only.citation])
    return true
  }

  /// The number of the writes without a service, this one included, whose period fits.
  private func competitorCount(_ fits: (Operation.ProcessingPeriod) -> Bool) -> Int {
    operations.hidden.ids(of: .none, around: span.from...span.to).count {
      operations[$0].requested.map(fits) == true
    }
  }

  /// Gives a write the first of several services whose lists changed after it, if each competing write has one too.
  func pairWithService() {
    guard operation.wasAccepted else { return }
    let window = UnidentifiedWrites.listWindow(after: span)
    let changed = changes(in: window)
    guard changed.count > 1, only(changed) == nil else { return }
    // A change that some node showed before the write only reached the others after it.
    let earlier = changes(in: (window.lowerBound - Tolerance.listRebuild)...window.lowerBound).map(
      \.service)
    let free = changed.filter { change in
      !earlier.contains(change.service)
        && !operations.hidden.ids(knownToBeOf: change.service).compactMap(operations.span(of:))
          .contains {
            UnidentifiedWrites.listWindow(after: $0).contains(change.at)
          }
    }
    guard let first = free.min(by: { $0.at < $1.at }), abs(first.change) == 1,
      first.at <= span.to + Tolerance.listWindow.upperBound,
      competitorCount({ UnidentifiedWrites.listWindow(after: $0).contains(first.at) }) <= free.count
    else { return }
    let writeCount = competitorCount { span in
      free.contains { UnidentifiedWrites.listWindow(after: span).contains($0.at) }
    }
    if writeCount >= free.count { operations.setService(operation.id, first.service) }
  }

  private func identifyByWeight() -> Bool {
    let marks = cluster.recent.weights.filter {
      $0.node == span.node && $0.at >= span.from - Tolerance.requestLine
        && $0.at <= span.to + Tolerance.requestLine
    }
    guard let only = marks.first, marks.allSatisfy({ $0.instance == only.instance }) else {
      return false
    }
    operations.identify(
      operation.id, kind: .update, service: names.service(only.instance), instance: only.instance,
      client: .none, identified: .likely, evidence: [only.citation])
    operations[operation.id].weight = only.weight
    operations[operation.id].formerWeight = only.formerWeight
    return true
  }

  private func identifyByList(_ known: inout HistoryCache) {
    var found: ListSizeChange?
    var hasRivals = false
    if operation.service.isNone {
      // The lists from before the next write could have had an effect are those of this one.
      let window = UnidentifiedWrites.listWindow(after: span)
      let next = nextWrite(in: window)
      let early = next.map { changes(in: window.lowerBound...max(window.lowerBound, $0)) } ?? []
      let changed = early.isEmpty ? changes(in: window) : early
      // Explained lists stay explained, so other services need no second check.
      operations[operation.id].suspects = changed.map(\.service)
      found = only(changed)
      let to = early.isEmpty ? window.upperBound : next ?? window.upperBound
      hasRivals = operations.hidden.mayExplain(
        listsIn: span.from...to, of: found?.service ?? .none, except: operation.id)
    } else {
      found = changeByLists(known.of(operation.service, cluster).replays)
    }
    if !hasRivals, identifyByConsumers(pushed: found) { return }
    guard var found else {
      let candidates = pageCandidates(pageBefore())
      if !candidates.isEmpty { operations[operation.id].candidates = candidates }
      return
    }
    let kind: Operation.Kind = found.change < 0 ? .offline : .online
    let all: [Operation.WriteCandidate]
    if kind == .offline, !operation.service.isNone,
      let left = leftHidden(found, known.of(found.service, cluster).replays),
      hasClient(found, besides: left.client)
    {
      found.evidence += left.evidence
      all = candidates(kind, found.service, [left.client], found.evidence)
    } else {
      all = candidates(kind, found)
    }
    let isOnlyCandidate = all.count == 1 && !hasRivals && !found.hasUnloggedClients
    if isOnlyCandidate, kind == .offline || operation.isLogged {
      operations.identify(
        operation.id, kind: kind, service: found.service, instance: all[0].instance,
        client: all[0].client, identified: .likely, evidence: found.evidence)
      if all[0].instance.isNone { closeEarlierSwitches(of: all[0].client, in: found.service) }
      // Its instance may have been named long before.
      cluster.writeIdentifier.retryNaming(of: found.service)
      return
    }
    if !all.isEmpty {
      operations[operation.id].candidates = all.prefix(Self.maxCandidates).map(\.self)
    }
    let mayLackName = found.hasUnloggedClients || !operation.isLogged
    if kind == .offline, !hasRivals, mayLackName, !operation.hidesOne {
      cluster.listSizes.recordUnnamedOffline(operation.id, of: found.service)
    }
    // The service is known only if no competing write could have changed the list.
    guard operation.service.isNone, !hasRivals else { return }
    operations.setService(operation.id, found.service)
    _ = HiddenWrite(operation.id, cluster)?.changeByLists(known.of(found.service, cluster).replays)
  }

  /// Supersedes the offlines and onlines of a provider whose port no line names, also those before it restarted.
  private func closeEarlierSwitches(of client: ClientID, in service: ServiceID) {
    for id in operations.unnamed where operations[id].service == service {
      let earlier = operations[id].client
      let isPredecessor =
        names.ip(earlier) == names.ip(client) && !names.ip(client).isNone
        && !cluster.clients.publishes(earlier, service, on: span.node)
      if earlier == client || isPredecessor { operations.close(id, by: operation.id) }
    }
  }

  /// The last moment before another write began, if that was after this one had ended and within `window`.
  private func nextWrite(in window: ClosedRange<Instant>) -> Instant? {
    operations.hidden.ids(of: .none, around: window).compactMap { operations[$0].requested?.from }
      .filter { $0 > span.to && window.contains($0) }.min().map { $0 - 1 }
  }

  /// The services with an unexplained list change in a period just after a write.
  private func changes(in due: ClosedRange<Instant>) -> [ListSizeChange] {
    // Consider only services with a matching permission check, if there are any.
    let checked = permissionChecks().map(\.service)
    let lists = cluster.recent.unexplainedLists.filter { due.contains($0.at) }
    let services = lists.map(\.service).distinct.filter { service in
      (checked.isEmpty || checked.contains(service))
        && (operation.suspects?.contains(service) ?? true)
    }
    return services.compactMap { service in
      changed(
        service,
        by: cluster.services.replays(service).flatMap { replay in
          replay.unexplained.filter { due.contains($0.at) && isReliable(replay.node, until: $0.at) }
        })
    }
  }

  /// Picks the only changed service, or the one whose console page the caller had open; nil if ambiguous.
  private func only(_ changed: [ListSizeChange]) -> ListSizeChange? {
    guard changed.count > 1, let read = pageBefore() else {
      return changed.count == 1 ? changed.first : nil
    }
    let found = changed.filter { $0.service == read.service }
    return found.count == 1 ? found.first : nil
  }

  /// Combines the unexplained lists of a service into one change; nil if there are none.
  func changed(_ service: ServiceID, by odd: [ServiceReplay.UnexplainedListChange])
    -> ListSizeChange?
  {
    // A node whose log has lost registrations would rule out the clients that it does not name.
    let complete = odd.filter {
      !cluster.interruptions.hasProvedLoss(
        in: .namingServer, on: $0.event.node, during: .distantPast..<$0.at)
    }
    let lists = complete.isEmpty ? odd : complete
    guard let first = lists.first else { return nil }
    var found = ListSizeChange(service, first)
    for list in lists.dropFirst() where (list.change < 0) == (first.change < 0) { found.add(list) }
    return found
  }

  /// An unexplained change in a service's list size, with the clients that may have caused it.
  struct ListSizeChange {
    var service: ServiceID
    var change: Int
    /// The time of the first list.
    var at: Instant
    /// The clients that each list leaves in question; the cause is in all of them.
    private var selections: [ClientSelection]
    var hasUnloggedClients: Bool
    var evidence: [Citation]

    init(_ service: ServiceID, _ list: ServiceReplay.UnexplainedListChange) {
      self.service = service
      (change, at) = (list.change, list.at)
      selections = [list.clients]
      hasUnloggedClients = list.hasUnloggedClients
      evidence = [list.event]
    }

    /// The clients that may have caused the change, in no particular order.
    /// - Complexity: O(clients of the service)
    var clients: [ClientID] {
      var clients = selections[0].all
      for other in selections.dropFirst() { clients.removeAll { !other.contains($0) } }
      return clients
    }

    var maxClientCount: Int { selections.reduce(.max) { min($0, $1.count) } }

    func contains(_ client: ClientID) -> Bool { selections.allSatisfy { $0.contains(client) } }

    /// Merges another list that changed in the same direction.
    mutating func add(_ list: ServiceReplay.UnexplainedListChange) {
      at = min(at, list.at)
      selections.append(list.clients)
      hasUnloggedClients = hasUnloggedClients || list.hasUnloggedClients
      evidence.append(list.event)
    }
  }

  /// The last console page that the same caller read before the write, and so probably clicked on.
  private func pageBefore() -> RecentEvents.ConsolePageRead? {
    guard operation.via == .console else { return nil }
    let limit = span.from - Self.pageAgeMs
    for number in cluster.recent.reads.indices.reversed() {
      let read = cluster.recent.reads[number]
      if read.ended < limit { break }
      if read.remote == operation.remote, read.ended <= span.to { return read }
    }
    return nil
  }

  /// Identifies a failed write from the console page that the browser had open, if that page has a single instance.
  private func identifyByPage() {
    let read = pageBefore()
    let all = pageCandidates(read)
    // The real target may be among the instances that no line names.
    if let service = all.first?.service, !namesPage(of: service) {
      if operation.service.isNone { operations.setService(operation.id, service) }
      operations[operation.id].candidates = []
      return
    }
    // A browser sends its clicks to the node that served the page.
    guard all.count == 1, let only = all.first, let read, read.node == span.node else {
      operations[operation.id].candidates = all
      return
    }
    operations.identify(
      operation.id, kind: only.kind, service: read.service, instance: only.instance,
      client: only.client, identified: .likely, evidence: [read.citation])
  }

  /// The replays that show a service's console page when a write began.
  private func pageReplays(of service: ServiceID) -> [ServiceReplay] {
    let all = cluster.services.replays(service, until: span.from)
    // The receiving node served the page, so prefer its lines.
    let own = all.filter { $0.node == span.node && !$0.namesNoPublisher }
    return own.isEmpty ? all : own
  }

  /// True if lines name every instance on a service's console page, including those from before the logs.
  private func namesPage(of service: ServiceID) -> Bool {
    pageReplays(of: service).contains { replay in
      guard !replay.holdsUnloggedClients, !replay.holdsHostlessClients(names) else { return false }
      return replay.isV1 || replay.state.published >= 0
        || coverage.showsAllRegistrations(on: replay.node, at: span.from)
        || (0...replay.state.clients.count).contains(Int(replay.state.delivered))
    }
  }

  /// The possible targets of a click: the instances on the console page at that time.
  ///
  /// A click on a hidden instance puts it online.
  private func pageCandidates(_ read: RecentEvents.ConsolePageRead?) -> [Operation.WriteCandidate] {
    guard let service = operation.service.isNone ? read?.service : operation.service else {
      return operation.candidates
    }
    let evidence = read.map { $0.service == service ? [$0.citation] : [] } ?? []
    var clients: [Operation.Kind: Set<ClientID>] = [:]
    var instances: [InstanceID: Operation.Kind] = [:]
    for replay in pageReplays(of: service) {
      for (client, shown) in replay.state.clients {
        clients[shown == .hidden ? .online : .offline, default: []].insert(client)
      }
      for (instance, shown) in replay.state.instances {
        instances[instance] = shown == .hidden ? .online : .offline
      }
    }
    let hidden = clients[.online] ?? []
    clients[.offline]?.subtract(hidden)
    var all = [Operation.Kind.offline, .online].flatMap {
      candidates($0, service, Array(clients[$0] ?? []), evidence)
    }
    for (instance, kind) in instances.sorted(by: {
      names.text(names.address($0.key)) < names.text(names.address($1.key))
    }) where isOwn(instance) && !all.contains(where: { $0.instance == instance }) {
      all.append(
        Operation.WriteCandidate(
          kind: kind, service: service, instance: instance, client: .none, evidence: evidence))
    }
    return Array(all.prefix(Self.maxCandidates))
  }

  private func hasClient(_ found: ListSizeChange, besides client: ClientID) -> Bool {
    cluster.leadingClients.of(found.service).contains { $0 != client && found.contains($0) }
      || found.clients.contains { $0 != client }
  }

  /// The candidates for a change, taken from the first clients of its service if these give enough.
  private func candidates(_ kind: Operation.Kind, _ found: ListSizeChange) -> [Operation
    .WriteCandidate]
  {
    let service = found.service
    if found.maxClientCount > LeadingClients.maxCount / 2 {
      let leading = cluster.leadingClients.of(service).lazy.filter { found.contains($0) }
      let first = candidates(kind, service, sorted: leading, found.evidence)
      if first.count > Self.maxCandidates { return first }
      let held = (cluster.viewsOfService[service] ?? []).map(Int.init).flatMap {
        cluster.views.views[$0].base.clients.keys + cluster.views.observations(of: $0).map(\.client)
      }
      cluster.leadingClients.reset(service, to: held, names)
    }
    return candidates(kind, service, found.clients, found.evidence)
  }

  /// The instances of `clients` that the receiving node owns, as candidate targets of a write.
  ///
  /// Requests for other instances would have been forwarded (v1 path on 2.x and later: `DistroFilter`, tag `ip:port`).
  private func candidates(
    _ kind: Operation.Kind, _ service: ServiceID, _ clients: [ClientID], _ evidence: [Citation]
  ) -> [Operation.WriteCandidate] {
    // Each connection gives a candidate, so only the first few are needed.
    let first = LeadingClients.first(
      Self.maxCandidates + 1, of: clients.lazy.filter { names.isConnection($0) }, names)
    let sorted = (first + clients.filter { !names.isConnection($0) }).sorted(by: names.precedes)
    return candidates(kind, service, sorted: sorted, evidence)
  }

  private func candidates(
    _ kind: Operation.Kind, _ service: ServiceID, sorted clients: some Sequence<ClientID>,
    _ evidence: [Citation]
  ) -> [Operation.WriteCandidate] {
    var all: [Operation.WriteCandidate] = []
    all.reserveCapacity(Self.maxCandidates + 1)
    for client in clients {
      guard all.count <= Self.maxCandidates else { break }
      func add(_ instance: InstanceID) {
        all.append(
          Operation.WriteCandidate(
            kind: kind, service: service, instance: instance, client: client, evidence: evidence))
      }
      if names.isConnection(client) {
        let count = all.count
        for instance in cluster.named.of(service, at: names.ip(client)) where isOwn(instance) {
          add(instance)
        }
        if all.count == count { add(.none) }
      } else if let known = names.knownInstance(service, names.address(client)), isOwn(known) {
        add(known)
      }
    }
    return all
  }

  /// True if the node that was to execute a write owns `instance`, or if the owner is unknown.
  private func isOwn(_ instance: InstanceID) -> Bool {
    guard operation.api == 1, let span = operation.span,
      let address = cluster.requests.ownerAddress(of: instance, for: operation)
    else { return true }
    let owner = cluster.node(of: address)
    // The request may have been forwarded to a member whose logs were not read.
    if operation.wasAccepted { return owner == nil || owner == span.node }
    // A rejected request never reached the forwarding step.
    if !operation.isServerError { return true }
    if let target = lostTarget(of: span) {
      return target == address || owner != nil && owner == cluster.node(of: target)
    }
    guard isRefusedByRaft(span) else { return true }
    return owner.map { $0 == span.node } ?? cluster.nodeNames.addresses(of: span.node).isEmpty
  }

  /// True if the receiving node executed the request itself and raft rejected it.
  ///
  /// Only an instance's owner gets that far.
  private func isRefusedByRaft(_ span: Operation.ProcessingPeriod) -> Bool {
    cluster.recent.refusedByRaft.contains {
      $0.node == span.node && $0.at >= span.from && $0.at <= span.to + Tolerance.requestLine
    }
  }

  /// Address of the peer that did not answer when a failed request was forwarded to it; nil if there is none.
  private func lostTarget(of span: Operation.ProcessingPeriod) -> String? {
    cluster.recent.lostForwards.first {
      $0.node == span.node && $0.at >= span.from && $0.at <= span.to
        && names.text($0.path).hasSuffix("/ns/instance")
    }.map { names.text($0.peer) }
  }
}
