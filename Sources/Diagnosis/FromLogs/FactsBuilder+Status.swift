import Analysis
import Detectors
import Primitives

// The present state of the instances.
extension FactsBuilder {
  /// Builds the status; only the selected instances are converted to text.
  func status(_ query: StatusQuery, _ records: InstanceRecords) -> ClusterStatus {
    // The answer names the other services at the address.
    if query.what != nil, query.service != nil {
      return status(StatusQuery(what: query.what), records).selecting(query)
    }
    let (states, history) = (PresentStates(records), records.history)
    var status = ClusterStatus()
    status.at = facts.span.to.map { min($0, history.moment.milliseconds) }
    status.nodes = nodes(clusterState.servers)
    addMembers(to: &status)
    let wrong = Dictionary(
      grouping: facts.wrongListings.filter { !$0.isOver && $0.isCertain }, by: \.subject.ip)
    let names = clusterState.names
    for service in states.services {
      let serviceNames = subject(service, .none, .none, persistent: nil).names
      status.serviceNames.formUnion(serviceNames)
      guard query.service.map(serviceNames.contains) ?? true else { continue }
      var instances = states.instances(of: service)
      if let what = query.what, !serviceNames.contains(what), !status.nodes.contains(what) {
        instances = instances.filter { one in
          let host = names.text(one.host)
          return what.unredacted.utf8.dropFirst(what.hasPrefix("[") ? 1 : 0).starts(with: host.utf8)
            && subject(of: one).mayHave(address: what)
            || one.consumers.contains { node($0.writer) == what }
        }
      }
      for one in instances {
        let listings = one.nodes.isEmpty ? one.consumers : one.nodes
        let isWrong =
          !wrong.isEmpty
          && wrong[name(one.host)]?.contains { $0.subject.isSame(as: subject(of: one)) } == true
        if query.listsEveryMatch || one.needsAttention || isWrong {
          var made = row(one, at: history.moment)
          made.needsAttention = made.needsAttention || isWrong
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

  private func subject(of one: InstanceStatus) -> Facts.Subject {
    var made = subject(one.service, one.instance, .none, persistent: nil)
    made.ip = InputText(clusterState.names.text(one.host))
    made.fillPort(from: clusterState.ports)
    return made
  }

  /// Finds the members without logs in the member lists or, without those, among the targets of syncs.
  private func addMembers(to status: inout ClusterStatus) {
    var members = clusterState.membership.largestList
    if members.isEmpty {
      let peers = facts.sync.grouped(by: \.from).map { [$0[0].from] + $0.map(\.to) }
      members = peers.max { $0.count < $1.count }?.map(\.unredacted) ?? []
    }
    status.areMembersKnown = isStandalone || !members.isEmpty
    // Counted, because the logs may not show which address belongs to which node.
    guard !isStandalone, members.count > clusterState.nodeCount else { return }
    func host(_ member: String) -> Substring {
      member[..<(member.lastIndex(of: ":") ?? member.endIndex)]
    }
    status.membersWithoutLogs = members.filter { member in
      guard !nodeNames.contains(InputText(member)) else { return false }
      guard let node = clusterState.node(of: member) else { return true }
      // A directory that is named after a host does not stand for all members on that host.
      return members.count { host($0) == host(member) } > 1
        && !clusterState.nodeNames.addresses(of: node).contains(member)
    }.sorted().map { InputText($0) }
  }

  private func row(_ one: InstanceStatus, at moment: Instant) -> ClusterStatus.Row {
    var row = ClusterStatus.Row()
    row.subject = subject(of: one)
    row.needsAttention = one.needsAttention
    row.mayHaveOtherPorts = one.mayHaveOtherPorts
    row.secondCopyUntil = one.secondCopyUntil?.milliseconds
    row.weight = one.weight?.value
    for listing in one.nodes { row.nodes[node(listing.writer) ?? ""] = cell(listing, at: moment) }
    for listing in one.consumers {
      row.consumers[node(listing.writer) ?? ""] = cell(listing, at: moment)
    }
    row.lastChange = one.lastOperation.map { id in
      let operation = clusterState.operations[id]
      return ClusterStatus.Change(
        at: (operation.span?.from ?? operation.opener.at).milliseconds,
        kind: operation.kind,
        sender: name(operation.remote),
        via: operation.isLogged ? operation.via : nil,
        node: operation.isLogged ? node(operation.opener.node) : nil)
    }
    return row
  }

  private func cell(_ listing: InstanceListing, at moment: Instant) -> ClusterStatus.Cell {
    let since = listing.reasonSince ?? moment
    let reason = listing.reason.map {
      ClusterStatus.Reason.logged(
        $0, writer: node(listing.writer) ?? "",
        since: NodeTime(milliseconds: since.milliseconds, clock: clock),
        durationMs: max(0, moment - since))
    }
    return ClusterStatus.Cell(
      state: listing.state, since: listing.since?.milliseconds,
      isInferred: listing.certainty != .logged,
      isPresumed: listing.certainty == .presumed,
      node: listing.server.flatMap(node), reason: reason)
  }
}
