import Events
package import Primitives

// What came after a removal. Distro sends only the latest state (`DistroDelayTask.merge`), so a peer never gets a change
// that the executing node has replaced in the meantime.
extension Requests {
  /// When a later change replaced this one on the executing node; from then on no node owes it.
  ///
  /// Once the change is due on the peers, only a request counts: a line may be an old copy that came back.
  func replacement(of id: Int) -> Instant? {
    guard let span = operations.span(of: id), operations[id].wasAccepted else { return nil }
    let isV1 = nodes[span.node].isV1(at: span.from)
    let due = span.to + Tolerance(isV1: isV1).lag
    switch operations[id].kind {
    case .deregister, .delete:
      let logged = loggedRegistrations(after: id, span).first {
        $0 <= due || operations[id].via == .grpc
      }
      return [logged, operations[id].postedAgainAt].compactMap(\.self).min()
    // On 1.x a registration overwrites the offline state.
    case .offline where isV1:
      return changes(after: id, span).lazy.drop { $0.kind != .disabled }
        .first { $0.kind == .enabled }?.time(on: span.node).flatMap { $0 <= due ? $0 : nil }
    default: return nil
    }
  }

  /// The times at which an instance was registered after this removal, whatever made it do so, oldest first.
  ///
  /// Of the requests only the first is known.
  /// - Complexity: O(changes of the instance since the removal)
  package func registrationTimes(after id: Int) -> [Instant] {
    guard operations[id].kind.isRemoval, let span = operations.span(of: id) else { return [] }
    let logged = loggedRegistrations(after: id, span)
    return operations[id].postedAgainAt.map { (logged + [$0]).sorted() } ?? logged
  }

  private func loggedRegistrations(after id: Int, _ span: Operation.ProcessingPeriod) -> [Instant] {
    let isOfConnection = operations[id].via == .grpc
    // A node restores a persistent instance at each start, so its line is no sign of the provider.
    let isRestored = operations[id].persistent || operations[id].miss != nil
    let isOwn = operations[id].kind == .deregister
    var (isRemoved, isUnhealthy) = (false, false)
    var times: [Instant] = []
    for entry in changes(after: id, span) {
      let (first, own) = (entry.first.at, entry.time(on: span.node))
      switch entry.kind {
      case .disconnected where isOfConnection && own != nil: return times
      case .removed, .disconnected: isRemoved = isRemoved || own != nil
      case .added where isOfConnection:
        // A connection does not outlive its node's process, so a later line is a peer's copy.
        guard isRemoved, let own, !hasRestarted(span.node, in: span.from...own) else { continue }
        times.append(own)
      case .added:
        if isRemoved, let own {
          times.append(own)
          isRemoved = false
        } else if !isRestored, first > span.to, isNewOnAllNodes(entry) {
          times.append(first)
        }
      case .found where !isRestored && first - span.to > OperationStore.window: times.append(first)
      case .unhealthy: isUnhealthy = true
      // The probe of a persistent instance that stayed shows that its provider runs again.
      case .healthy where isRestored && isOwn && isUnhealthy:
        times.append(first)
        isUnhealthy = false
      default: break
      }
    }
    return times
  }

  /// The changes of an operation's target since it began, oldest first.
  private func changes(after id: Int, _ span: Operation.ProcessingPeriod) -> [RegistrationLog.Entry]
  {
    let (instance, service) = (operations[id].instance, operations[id].service)
    guard operations[id].via == .grpc || !instance.isNone else { return [] }
    var next = registrations.last(
      of: instance.isNone ? .connection(operations[id].client) : .address(names.address(instance)))
    var found: [RegistrationLog.Entry] = []
    // With uncertain clocks, a peer's line can be the first of an entry.
    while let entry = next, entry.first.at >= span.from - Tolerance.usualSync {
      if entry.service == service || entry.service.isNone,
        entry.time(on: span.node) ?? entry.first.at >= span.from
      {
        found.append(entry)
      }
      next = entry.previous > 0 ? registrations.entries[Int(entry.previous) - 1] : nil
    }
    return found.reversed()
  }

  private func hasRestarted(_ node: NodeID, in period: ClosedRange<Instant>) -> Bool {
    registrations.restarts[node]?.contains(where: period.contains) == true
  }

  /// True if no node held the instance before this change, so that none can have passed on an old copy.
  private func isNewOnAllNodes(_ entry: RegistrationLog.Entry) -> Bool {
    servers.allSatisfy { entry.time(on: $0) != nil || !coverage.has(.namingServer, on: $0) }
  }
}
