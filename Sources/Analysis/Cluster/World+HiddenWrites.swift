/// Writes whose body was not logged (a console form on the node that executes it itself; every console write of 3.x).
extension World {
  /// How many instances are told that a write may have been about.
  private static let mostCandidates = 8

  /// Looks for what each hidden write was: a datum line in its span (1.x), or the only list that changed its size without
  /// anything else that explains it right behind it (2.x, 3.x).
  ///
  /// What cannot be told keeps candidates.
  func resolveHiddenWrites() {
    guard now >= nextResolve else { return }
    nextResolve = now + 2_000
    resolve(operations.hidden.takeDue(at: now))
  }

  /// Everything was read: what the last writes were is told by what is there.
  package func finish() {
    resolve(operations.hidden.takeLast())
  }

  private func resolve(_ due: [Int]) {
    nameWrites()
    var known = KnownReplays()
    for id in due {
      place(id)
      let operation = operations[id]
      guard let span = operation.requested else { continue }
      if operation.status >= 400 {
        promoteByPage(operation, span)
      } else if !promoteByDatum(operation, span) {
        promoteByList(operation, span, &known)
      }
      guard operations[id].kind != .write else { continue }
      if operations[id].kind == .offline { switched.insert(operations[id].service) }
      // It explains from now on what was not explained.
      known.forget(operations[id].service)
    }
  }

  /// Gives the writes of which only the client's address is known the instance that a line named there.
  private func nameWrites() {
    guard !namedLately.isEmpty else { return }
    for id in operations.unnamed where namedLately.contains(operations[id].service) {
      let operation = operations[id]
      guard let only = onlyNamed(operation.service, at: names.ip(operation.client)) else {
        continue
      }
      let mark = recent.forgotten.first { $0.instance == only }
      operations.name(id, only, evidence: mark.map { [$0.citation] } ?? [])
    }
    namedLately.removeAll(keepingCapacity: true)
  }

  private func promoteByDatum(_ operation: Operation, _ span: Operation.Span) -> Bool {
    let first = recent.flips.partitioningIndex { $0.at >= span.from - 50 }
    let flips = recent.flips[first...].prefix { $0.at <= span.to + 50 }
      .filter { $0.node == span.node }
    guard let only = flips.first, flips.allSatisfy({ $0.instance == only.instance }) else {
      return flips.isEmpty && promoteByWeight(operation, span)
    }
    operations.promote(
      operation.id, kind: only.disabled ? .offline : .online, service: only.service,
      instance: only.instance, client: .none, identified: .likely,
      evidence: [only.citation])
    return true
  }

  private func promoteByWeight(_ operation: Operation, _ span: Operation.Span) -> Bool {
    let marks = recent.weights.filter {
      $0.node == span.node && $0.at >= span.from - 50 && $0.at <= span.to + 50
    }
    guard let only = marks.first, marks.allSatisfy({ $0.instance == only.instance }) else {
      return false
    }
    operations.promote(
      operation.id, kind: .update, service: names.service(only.instance), instance: only.instance,
      client: .none, identified: .likely, evidence: [only.citation])
    operations[operation.id].weight = only.weight
    operations[operation.id].formerWeight = only.formerWeight
    return true
  }

  /// What a request made of an instance's weight, where a datum line tells; nil where none does.
  package func weightChange(by operation: Operation) -> Recent.WeightMark? {
    guard let span = operation.span, !operation.instance.isNone else { return nil }
    return recent.weights.first {
      $0.instance == operation.instance && $0.at >= span.from - 50
        && $0.at <= span.to + World.settling(true)
    }
  }

  private func promoteByList(
    _ operation: Operation, _ span: Operation.Span, _ known: inout KnownReplays
  ) {
    var found: Found?
    var hasRivals = false
    if operation.service.isNone {
      let changed = changes(behind: operation, span, &known)
      // What explains a list is not forgotten: the others need no second look.
      operations[operation.id].suspects = changed.map(\.service)
      found = only(changed, operation, span)
      let to = span.to + HiddenWrites.latestList
      hasRivals = operations.hidden.mayExplain(
        listsIn: span.from...to, of: found?.service ?? .none, except: operation.id)
    } else {
      found = changeByLists(operation, span, known.of(operation.service, self))
    }
    guard var found else {
      let candidates = pageCandidates(operation, pageBefore(operation, span), span)
      if !candidates.isEmpty { operations[operation.id].candidates = candidates }
      return
    }
    let kind: Operation.Kind = found.change < 0 ? .offline : .online
    if kind == .offline, !operation.service.isNone, found.clients.count > 1,
      let left = leftHidden(operation, span, found, known.of(found.service, self))
    {
      found.clients = [left.client]
      found.evidence += left.evidence
    }
    let all = candidates(operation, kind, found.service, found.clients, found.evidence)
    if all.count == 1, !hasRivals, !found.hasStrangers {
      operations.promote(
        operation.id, kind: kind, service: found.service, instance: all[0].instance,
        client: all[0].client, identified: .likely, evidence: found.evidence)
      // Its instance may have been named long before.
      namedLately.insert(found.service)
      return
    }
    if !all.isEmpty {
      operations[operation.id].candidates = Array(all.prefix(World.mostCandidates))
    }
    // Which service it was is as sure as that another one is out of the question.
    guard operation.service.isNone, !hasRivals else { return }
    operations.place(operation.id, found.service)
    _ = changeByLists(operations[operation.id], span, known.of(found.service, self))
  }

  /// The services whose lists changed without anything else that explains it right behind a write.
  private func changes(
    behind operation: Operation, _ span: Operation.Span, _ known: inout KnownReplays
  ) -> [Found] {
    let due = HiddenWrites.lists(behind: span)
    // Of those that it may have asked for, where that is known.
    let checked = checked(operation).map(\.service)
    var services: [ServiceID] = []
    for row in recent.oddLists where due.contains(row.at) {
      if !services.contains(row.service), checked.isEmpty || checked.contains(row.service),
        operation.suspects?.contains(row.service) ?? true
      {
        services.append(row.service)
      }
    }
    return services.compactMap { changed($0, by: known.unexplained($0, in: due, self)) }
  }

  /// Of several the one of the page that the caller had open; nil where that leaves more than one, or none.
  private func only(_ changed: [Found], _ operation: Operation, _ span: Operation.Span) -> Found? {
    guard changed.count > 1, let read = pageBefore(operation, span) else {
      return changed.count == 1 ? changed.first : nil
    }
    let found = changed.filter { $0.service == read.service }
    return found.count == 1 ? found.first : nil
  }

  /// How a service changed by those of its lists that nothing explains; nil without one.
  private func changed(_ service: ServiceID, by odd: [Replay.Unexplained]) -> Found? {
    guard let first = odd.first else { return nil }
    var found = Found(service, first)
    for list in odd.dropFirst() where (list.change < 0) == (first.change < 0) { found.add(list) }
    return found
  }

  /// A service whose list changed its size in time, and who of it may be the one.
  struct Found {
    var service: ServiceID
    var change: Int
    var clients: Set<ClientID>
    var hasStrangers: Bool
    var evidence: [Citation]

    init(_ service: ServiceID, _ list: Replay.Unexplained) {
      self.service = service
      change = list.change
      clients = Set(list.clients)
      hasStrangers = list.hasStrangers
      evidence = [list.event]
    }

    /// Takes another list that changed the same way.
    mutating func add(_ list: Replay.Unexplained) {
      clients.formIntersection(list.clients)
      hasStrangers = hasStrangers || list.hasStrangers
      evidence.append(list.event)
    }
  }

  /// The page the same caller read last before the write: an operator clicks what he sees.
  private func pageBefore(_ operation: Operation, _ span: Operation.Span) -> Recent.Read? {
    let limit = span.from - 300_000
    for number in recent.reads.indices.reversed() {
      let read = recent.reads[number]
      if read.ended < limit { break }
      if read.remote == operation.remote, read.ended <= span.to { return read }
    }
    return nil
  }

  /// Looks for what a write was that changed nothing: the instance of the page that the same browser had open, where it has one.
  private func promoteByPage(_ operation: Operation, _ span: Operation.Span) {
    let read = pageBefore(operation, span)
    let all = pageCandidates(operation, read, span)
    // A browser sends its clicks to the node that it has the page from.
    guard all.count == 1, let only = all.first, let read, read.node == span.node else {
      operations[operation.id].candidates = all
      return
    }
    operations.promote(
      operation.id, kind: only.kind, service: read.service, instance: only.instance,
      client: only.client, identified: .likely, evidence: [read.citation])
  }

  /// The instances that the page had when the click began: a click on a hidden one puts it online.
  private func pageCandidates(
    _ operation: Operation, _ read: Recent.Read?, _ span: Operation.Span
  ) -> [Operation.Candidate] {
    guard let service = operation.service.isNone ? read?.service : operation.service else {
      return operation.candidates
    }
    let evidence = read.map { $0.service == service ? [$0.citation] : [] } ?? []
    let before = replays(service, until: span.from)
    // The page came from the node asked, so its lines count where it has any.
    let own = before.filter { $0.node == span.node && !$0.isBlind }
    var clients: [Operation.Kind: Set<ClientID>] = [:]
    var instances: [InstanceID: Operation.Kind] = [:]
    for replay in own.isEmpty ? before : own {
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
      candidates(operation, $0, service, clients[$0] ?? [], evidence)
    }
    for (instance, kind) in instances.sorted(by: {
      names.text(names.address($0.key)) < names.text(names.address($1.key))
    }) where isOwn(instance, operation) && !all.contains(where: { $0.instance == instance }) {
      all.append(
        Operation.Candidate(
          kind: kind, service: service, instance: instance, client: .none, evidence: evidence))
    }
    return Array(all.prefix(World.mostCandidates))
  }

  /// The instances that `clients` stand for, those only that the node asked owns: it would have forwarded the others
  /// (v1 path on 2.x and later: `DistroFilter`, tag `ip:port`).
  private func candidates(
    _ operation: Operation, _ kind: Operation.Kind, _ service: ServiceID, _ clients: Set<ClientID>,
    _ evidence: [Citation]
  ) -> [Operation.Candidate] {
    var all: [Operation.Candidate] = []
    let inOrder = clients.map { (text: names.text($0), client: $0) }.sorted { $0.text < $1.text }
    for client in inOrder.lazy.map(\.client) {
      // More are of no use to anybody.
      guard all.count <= World.mostCandidates else { break }
      var instances: [InstanceID] = []
      if names.isConnection(client) {
        instances = named(service, at: names.ip(client))
      } else if let known = names.knownInstance(service, names.address(client)) {
        instances = [known]
      }
      instances = instances.filter { isOwn($0, operation) }
      if instances.isEmpty, names.isConnection(client) { instances = [.none] }
      all += instances.map {
        Operation.Candidate(
          kind: kind, service: service, instance: $0, client: client, evidence: evidence)
      }
    }
    return all
  }

  /// Whether the node that executed a write, or was to, is the one that owns `instance`; true also where that is not known.
  private func isOwn(_ instance: InstanceID, _ operation: Operation) -> Bool {
    guard operation.api == 1, let span = operation.span,
      let address = ownerAddress(of: instance, for: operation)
    else { return true }
    let owner = node(of: address)
    // To a member of which no log was read it may have been forwarded.
    if operation.status < 400 { return owner == nil || owner == span.node }
    // What was refused did not come as far as that.
    if operation.status < 500 { return true }
    if let target = lostTarget(of: span) {
      return target == address || owner != nil && owner == node(of: target)
    }
    guard isRefusedByRaft(span) else { return true }
    return owner.map { $0 == span.node } ?? nodeNames.addresses(of: span.node).isEmpty
  }

  /// Whether the node asked tried to carry out a request itself and raft did not take it: only who owns an instance does that.
  private func isRefusedByRaft(_ span: Operation.Span) -> Bool {
    recent.refusedByRaft.contains {
      $0.node == span.node && $0.at >= span.from && $0.at <= span.to + 50
    }
  }

  /// The address that a failed request was forwarded to without an answer; nil where none was.
  private func lostTarget(of span: Operation.Span) -> String? {
    recent.lostForwards.first {
      $0.node == span.node && $0.at >= span.from && $0.at <= span.to
        && names.text($0.path).hasSuffix("/ns/instance")
    }.map { names.text($0.peer) }
  }

  /// Whether the node that executed `operation` owned its instance by the members it knew then; nil when that is not known.
  package func isExecutedByOwner(_ operation: Operation) -> Bool? {
    let owner = ownerAddress(of: operation.instance, for: operation).flatMap { node(of: $0) }
    return owner.map { $0 == operation.span?.node }
  }

  /// The node to which `node` now forwards requests for `instance`; nil if that is not known.
  package func owner(of instance: InstanceID, seenBy node: NodeID) -> NodeID? {
    guard !instance.isNone else { return nil }
    let tag = ownerTag(names.service(instance), instance, isV1: state(of: node).isV1(at: now))
    return Membership.owner(of: tag, among: membership.list(of: node)).flatMap(self.node(of:))
  }

  /// Who owned `instance` by the members that the node asked for `operation` knew then, as that node writes it; nil when that is
  /// not known.
  private func ownerAddress(of instance: InstanceID, for operation: Operation) -> String? {
    guard !instance.isNone, let span = operation.span else { return nil }
    let isV1 = nodes[Int(span.node.rawValue)].isV1(at: span.from)
    let tag = ownerTag(names.service(instance), instance, isV1: isV1)
    return Membership.owner(of: tag, among: operation.members)
  }

  /// 1.x: the service has the owner, later each address (`DistroMapper`; docs/nacos.md, Responsible node).
  func ownerTag(_ service: ServiceID, _ instance: InstanceID, isV1: Bool) -> String {
    isV1
      ? "\(names.group(service))@@\(names.serviceName(service))"
      : names.text(names.address(instance))
  }
}
