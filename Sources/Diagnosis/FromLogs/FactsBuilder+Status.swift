import Cluster
import Detectors
import Events
import Primitives

// The present state of the instances, and their numbers for the metrics.
extension FactsBuilder {
  /// Builds the status; only the selected instances are converted to text.
  func status(_ query: StatusQuery, _ records: InstanceRecords) -> ClusterStatus {
    // The answer names the other services at the address.
    if query.what != nil, query.service != nil {
      return status(StatusQuery(what: query.what), records).selecting(query)
    }
    let states = PresentStates(records)
    let moment = records.history.moment
    var status = ClusterStatus()
    status.at = facts.span.to.map { min($0, moment.milliseconds) }
    status.nodes = nodes(cluster.servers)
    let members = listedMembers
    status.areMembersKnown = isStandalone || !members.isEmpty
    status.membersWithoutLogs = withoutLogs(members, readCount: cluster.nodeCount)
    let wrong = Dictionary(
      grouping: facts.wrongListings.filter { !$0.isOver && $0.isCertain }, by: \.subject.ip)
    func isListedWrongly(_ instance: InstanceStatus) -> Bool {
      guard !wrong.isEmpty, let rows = wrong[name(instance.host)] else { return false }
      return rows.contains { $0.subject.isSame(as: subject(of: instance)) }
    }
    for service in states.services {
      let serviceNames = subject(service: service).names
      status.serviceNames.formUnion(serviceNames)
      if let asked = query.service, !serviceNames.contains(asked) { continue }
      var instances = states.instances(of: service)
      if let what = query.what, !serviceNames.contains(what), !status.nodes.contains(what) {
        instances.removeAll { !isAddressOrConsumer(what, of: $0) }
      }
      for instance in instances {
        let listings = instance.nodes.isEmpty ? instance.consumers : instance.nodes
        let isWrong = isListedWrongly(instance)
        if query.listsEveryMatch || instance.needsAttention || isWrong {
          var made = row(instance, at: moment)
          if isWrong { made.needsAttention = true }
          status.instances.append(made)
        } else if listings.contains(where: { $0.state == .unknown }) {
          status.unknownCount += 1
        } else if listings.contains(where: { $0.state == .online }) {
          status.otherCount += 1
        }
      }
    }
    status.instances = status.instances.sorted(on: \.subject.order, by: <)
    return status
  }

  private func isAddressOrConsumer(_ word: InputText, of instance: InstanceStatus) -> Bool {
    // Comparing the host first avoids making a subject for each instance.
    let address = word.unredacted.utf8.dropFirst(word.hasPrefix("[") ? 1 : 0)
    let isOfHost = address.starts(with: cluster.names.text(instance.host).utf8)
    if isOfHost, subject(of: instance).mayHave(address: word) { return true }
    return instance.consumers.contains { node($0.writer) == word }
  }

  private func subject(of instance: InstanceStatus) -> Facts.Subject {
    var made = subject(service: instance.service, instance: instance.instance)
    made.ip = InputText(cluster.names.text(instance.host))
    made.fillPort(from: cluster.ports)
    return made
  }

  private func row(_ instance: InstanceStatus, at moment: Instant) -> ClusterStatus.Row {
    var row = ClusterStatus.Row()
    row.subject = subject(of: instance)
    row.needsAttention = instance.needsAttention
    row.mayHaveOtherPorts = instance.mayHaveOtherPorts
    row.secondCopyUntil = instance.secondCopyUntil?.milliseconds
    row.weight = instance.weight?.value
    for listing in instance.nodes {
      row.nodes[nodeName(listing.writer)] = cell(listing, at: moment)
    }
    for listing in instance.consumers {
      row.consumers[nodeName(listing.writer)] = cell(listing, at: moment)
    }
    row.lastChange = instance.lastOperation.map { id in
      let operation = cluster.operations[id]
      return ClusterStatus.Change(
        at: (operation.span?.from ?? operation.opener.at).milliseconds, kind: operation.kind,
        sender: name(operation.remote), via: operation.isLogged ? operation.via : nil,
        node: operation.isLogged ? node(operation.opener.node) : nil)
    }
    return row
  }

  private func cell(_ listing: InstanceListing, at moment: Instant) -> ClusterStatus.Cell {
    let since = listing.reasonSince ?? moment
    let reason = listing.reason.map {
      ClusterStatus.Reason.logged(
        $0, writer: nodeName(listing.writer),
        since: NodeTime(milliseconds: since.milliseconds, clock: clock),
        durationMs: max(0, moment - since))
    }
    return ClusterStatus.Cell(
      state: listing.state, since: listing.since?.milliseconds,
      isInferred: listing.certainty != .logged, isPresumed: listing.certainty == .presumed,
      node: listing.server.flatMap(node), reason: reason)
  }

  // MARK: metrics

  /// How long nodes must differ before that counts, in ms.
  private static let minDisputeMs = Tolerance().split

  /// Counts the last states of the records that `status` shows.
  /// - Complexity: One replay per service and node
  func instanceCounts(_ records: InstanceRecords) -> InstanceCounts {
    let moment = records.history.moment
    let settled = moment - Self.minDisputeMs
    let servers = cluster.servers.enumerated().filter { isServing($0.element) }
    // Without access logs a lag shows only in the sizes of lists, and its instance has no history of its own.
    let lagging = facts.unresolvedIssues.filter { issue in
      guard issue.isLag, issue.isCertain, let since = issue.since else { return false }
      return issue.nodes.count < cluster.nodeCount && since <= settled.milliseconds
    }
    let lags = Dictionary(lagging.map { ($0.subject.listedService, 1) }, uniquingKeysWith: +)
    var counts = InstanceCounts()
    for id in PresentStates(records).services {
      let service = records.service(id)
      let instances = records.records(of: id)
      var row = InstanceCounts.Service(subject: subject(service: id).listedService)
      let disputed = instances.count { Self.isDisputed($0.tracks, since: settled) }
      row.disputed = max(disputed, lags[row.subject, default: 0])
      row.listed = servers.compactMap { index, server in
        let steps = instances.map { $0.tracks[index].last }
        return service.listedCount(on: server, steps, at: moment).map { (nodeName(server), $0) }
      }
      counts.services.append(row)
    }
    return counts
  }

  /// True for a member that is running, and whose logs still arrive.
  private func isServing(_ server: NodeID) -> Bool {
    guard cluster.disconnectedSince[server] == nil, cluster.membership.departure(of: server) == nil,
      let name = node(server)
    else { return false }
    return !facts.nodeProblems.contains {
      $0.kind == .down && !$0.isOver && $0.nodes.contains(name)
    }
  }

  private static func isDisputed(_ tracks: [ListingTrack], since time: Instant) -> Bool {
    let settled = tracks.filter { !$0.since.happened(after: time) }
    return Set(settled.compactMap(\.last.state.isListed)).count > 1
  }
}
