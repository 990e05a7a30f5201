// Servers log only the size of a list that they push, but its consumers log which instance left or came back.
extension ClusterState {
  /// The largest difference between a node's and a consumer's record of one push, in ms.
  private static let pushSlackMs: Int64 = 1_000
  /// The longest time from a change on a node to a connected consumer's line, in ms; 1.x clients poll every 10 s.
  private static let pollDelayMs: Int64 = 15_000

  /// Identifies a write by the only unexplained change in consumers' lists just after it; false if there is none.
  ///
  /// `pushed` is the change that the nodes' pushes show, if they show one.
  func identifyByConsumers(
    _ operation: Operation, _ span: Operation.ProcessingPeriod, pushed: ListSizeChange?
  ) -> Bool {
    guard !applications.isEmpty else { return false }
    let service = pushed?.service ?? operation.service
    var window = UnidentifiedWrites.listWindow(after: span)
    if let times = pushed?.evidence.map(\.at), let first = times.min(), let last = times.max() {
      window = (first - Self.pushSlackMs)...(last + Self.pushSlackMs)
    }
    // Without the nodes' lines about a service, an offline looks like a deregistration.
    let changes = (service.isNone ? Array(consumers.allServices) : [service])
      .filter { viewsOfService[$0] != nil }.flatMap { unexplainedChanges(of: $0, in: window) }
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

  /// The instances that left or returned to a consumer's list without a removal or a known request.
  private func unexplainedChanges(of service: ServiceID, in window: ClosedRange<Instant>)
    -> [Operation.WriteCandidate]
  {
    var found: [Operation.WriteCandidate] = []
    func add(_ kind: Operation.Kind, _ instance: InstanceID, _ line: Citation, since: Instant) {
      let hasLeft = recent.departures.contains {
        $0.service == service && since <= $0.at && $0.at <= line.at + Self.pushSlackMs
          && ($0.instance.isNone ? $0.host == names.ip(instance) : $0.instance == instance)
      }
      let request = operations.of(service).last {
        $0.instance == instance && $0.status < 400 && $0.kind != .update
          && $0.span?.from ?? .distantFuture <= line.at
      }
      guard !hasLeft, request?.kind != kind || request?.span?.to ?? since < since else { return }
      found.append(
        Operation.WriteCandidate(
          kind: kind, service: service, instance: instance, client: .none, evidence: [line]))
    }
    for consumer in consumers.consumers(of: service) {
      guard let list = consumers.list(of: consumer, service), list.last.at >= window.lowerBound
      else { continue }
      var dropped: [InstanceID: Instant] = [:]
      for period in list.periods {
        if let left = dropped.removeValue(forKey: period.instance), window.contains(period.from.at)
        {
          add(.online, period.instance, period.from, since: left - Self.pollDelayMs)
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
