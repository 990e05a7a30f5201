import Events
import Primitives

// Servers log only the size of a list that they push, but its consumers log which instance left or came back.
extension HiddenWrite {
  /// Identifies a write by the only unexplained change in consumers' lists just after it; false if there is none.
  ///
  /// `pushed` is the change that the nodes' pushes show, if they show one.
  func identifyByConsumers(pushed: ListSizeChange?) -> Bool {
    guard !cluster.applications.isEmpty else { return false }
    let service = pushed?.service ?? operation.service
    var window = UnidentifiedWrites.listWindow(after: span)
    if let times = pushed?.evidence.map(\.at), let first = times.min(), let last = times.max() {
      window = (first - Tolerance.sameMoment)...(last + Tolerance.sameMoment)
    }
    // Without the nodes' lines about a service, an offline looks like a deregistration.
    let changes = (service.isNone ? Array(cluster.consumers.allServices) : [service])
      .filter { cluster.viewsOfService[$0] != nil }.flatMap {
        unexplainedChanges(of: $0, in: window)
      }
    guard let only = changes.first,
      changes.allSatisfy({ $0.instance == only.instance && $0.kind == only.kind }),
      pushed.map({ agrees(only, with: $0) })
        ?? !operations.hidden.mayExplain(listsIn: window, of: only.service, except: operation.id)
    else { return false }
    operations.identify(
      operation.id, kind: only.kind, service: only.service, instance: only.instance, client: .none,
      identified: .likely, evidence: (pushed?.evidence ?? []) + only.evidence)
    return true
  }

  private func agrees(_ change: Operation.WriteCandidate, with pushed: ListSizeChange) -> Bool {
    pushed.change == (change.kind == .offline ? -1 : 1)
      && (pushed.hasUnloggedClients
        || pushed.clients.contains { names.ip($0) == names.ip(change.instance) })
  }

  /// Whether no node's lines show that an instance was removed or newly registered in a period.
  private func staysRegistered(_ instance: InstanceID, from: Instant, to: Instant) -> Bool {
    func publishes(_ client: ClientID) -> Bool {
      names.isConnection(client)
        ? names.ip(client) == names.ip(instance) : names.address(client) == names.address(instance)
    }
    return cluster.services.replays(names.service(instance), until: to + Tolerance.sameMoment)
      .allSatisfy { replay in
        let hasChanged = replay.transitions.contains {
          ($0.kind == .gone || $0.kind.isArrival) && $0.changedAt > from + Tolerance.sameMoment
            && ($0.instance == instance || publishes($0.client))
        }
        // Transitions are not kept for long. A log that begins late may never name the instance.
        let mayHold =
          replay.state.instances[instance] != nil
          || replay.state.clients.keys.contains(where: publishes)
          || !coverage.isLoggedSinceStart(replay.node, at: to)
        return !hasChanged && mayHold
      }
  }

  /// The instances that left or returned to a consumer's list without a removal or a known request.
  private func unexplainedChanges(of service: ServiceID, in window: ClosedRange<Instant>)
    -> [Operation.WriteCandidate]
  {
    var found: [Operation.WriteCandidate] = []
    // Many consumers log the same change.
    var checked: Set<[Int]> = []
    func add(_ kind: Operation.Kind, _ instance: InstanceID, _ line: Citation, since: Instant) {
      guard checked.insert([Int(instance.rawValue), kind == .offline ? 0 : 1]).inserted,
        staysRegistered(instance, from: since, to: line.at)
      else { return }
      let request = operations.of(service).last {
        $0.instance == instance && $0.wasAccepted && $0.kind != .update
          && ($0.span?.from).happened(by: line.at)
      }
      guard request?.kind != kind || request?.span?.to ?? since < since else { return }
      found.append(
        Operation.WriteCandidate(
          kind: kind, service: service, instance: instance, client: .none, evidence: [line]))
    }
    for consumer in cluster.consumers.consumers(of: service) {
      guard let list = cluster.consumers.list(of: consumer, service),
        list.last.at >= window.lowerBound
      else { continue }
      var dropped: [InstanceID: Instant] = [:]
      for period in list.periods {
        if let left = dropped.removeValue(forKey: period.instance), window.contains(period.from.at)
        {
          add(.online, period.instance, period.from, since: left)
        }
        guard period.end == .dropped, let until = period.until else { continue }
        dropped[period.instance] = until.at
        guard window.contains(until.at) else { continue }
        let since = period.isFromBefore ? .distantPast : period.from.at
        add(.offline, period.instance, until, since: since)
      }
    }
    return found
  }
}
