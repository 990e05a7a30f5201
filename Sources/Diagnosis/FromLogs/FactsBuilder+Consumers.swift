import Analysis
import Detectors
import Primitives

// The consumers' lists and failed calls, as part of the instances' timelines.
extension FactsBuilder {
  /// One consumer's dealings with one instance, before evidence is numbered.
  struct ConsumerRecord {
    var consumer: NodeID
    var held: [HeldPeriod] = []
    var failedCalls: [Int64] = []

    /// Sorts the most affected consumer first: by last failed call, then by the time of the drop.
    fileprivate var order: (Int64, Int64) {
      (failedCalls.max() ?? .min, held.map { $0.until?.at.milliseconds ?? .max }.max() ?? .min)
    }
  }

  /// The consumers of each instance, the most affected first; cites the list changes of those that the JSON lists.
  /// - Complexity: O(n log n) in the periods of the instances' services
  func consumerRecords(
    of instances: [InstanceKey], _ calls: [FailedCalls]
  ) -> [InstanceKey: [ConsumerRecord]] {
    let names = clusterState.names
    let callsByService = Dictionary(grouping: calls.filter { !$0.instance.isNone }, by: \.service)
    var result: [InstanceKey: [ConsumerRecord]] = [:]
    for group in instances.grouped(by: \.service) {
      let service = group[0].service
      var byAddress: [AddressID: [NodeID: ConsumerRecord]] = [:]
      for consumer in clusterState.consumers.consumers(of: service) {
        for period in clusterState.consumers.periods(of: consumer, service) {
          let (address, empty) = (
            names.address(period.instance), ConsumerRecord(consumer: consumer)
          )
          byAddress[address, default: [:]][consumer, default: empty].held.append(period)
        }
      }
      for outage in callsByService[service] ?? [] {
        let address = names.address(outage.instance)
        let empty = ConsumerRecord(consumer: outage.consumer)
        byAddress[address, default: [:]][outage.consumer, default: empty].failedCalls +=
          outage.times
      }
      let byHost = Dictionary(grouping: byAddress.keys) { names.ip($0) }
      for instance in group {
        let addresses = instance.address.isNone ? byHost[instance.host] ?? [] : [instance.address]
        guard addresses.count == 1, let found = byAddress[addresses[0]] else { continue }
        let records = Array(found.values).sorted(on: { node($0.consumer) ?? "" }, by: <)
          .sorted(on: \.order, by: >)
        for period in records.prefix(Facts.Timeline.maxListedConsumers).flatMap(\.held) {
          evidence.cite([period.from, period.until].compactMap(\.self))
        }
        result[instance] = records
      }
    }
    return result
  }

  func history(_ record: ConsumerRecord, of service: ServiceID) -> Facts.Timeline.ConsumerHistory {
    let lists = clusterState.consumers
    var history = Facts.Timeline.ConsumerHistory(
      name: node(record.consumer) ?? "", periods: periods(record, of: service),
      failedCalls: Set(record.failedCalls).sorted())
    history.usualDelayMs = clusterState.servers.map(usualDelayMs(on:)).max() ?? history.usualDelayMs
    for period in history.periods where period.state == .shown {
      // A consumer often drops an instance because it has just moved to another node.
      let end = period.to.map { Instant($0 - Facts.Timeline.usualDelayMs) } ?? consumersEnd
      let used = lists.node(usedBy: record.consumer, at: end)
      history.nodeByPeriodStart[period.from] = used.flatMap(node)
    }
    return history
  }

  private func periods(_ record: ConsumerRecord, of service: ServiceID) -> [Facts.Timeline
    .VisibilityPeriod]
  {
    // Counting handles periods that overlap, as when an address is in two clusters.
    var count = 0
    var changes: [(line: Citation, step: Int, isStop: Bool)] = []
    if let first = clusterState.consumers.firstList(of: record.consumer, service) {
      changes.append((first, 0, false))
    }
    for period in record.held where period.isHealthy {
      if period.isFromBefore { count += 1 } else { changes.append((period.from, 1, false)) }
      if let until = period.until { changes.append((until, -1, period.end == .consumerStopped)) }
    }
    var periods: [Facts.Timeline.VisibilityPeriod] = [
      count > 0
        ? .init(state: .shown) : .init(state: .unknown, reason: .noList)
    ]
    for group in changes.sorted(by: { $0.line.at < $1.line.at }).grouped(by: \.line.at) {
      let at = group[0].line.at
      guard at <= consumersEnd else { break }
      count += group.reduce(0) { $0 + $1.step }
      let state: Facts.Timeline.State =
        count > 0 ? .shown : group.contains(where: \.isStop) ? .unknown : .gone
      guard state != periods.last?.state else { continue }
      periods[periods.count - 1].to = at.milliseconds
      periods.append(
        .init(
          from: at.milliseconds, state: state,
          reason: state == .unknown ? .consumerStopped : nil,
          evidence: evidence.ids(group.map(\.line))))
    }
    return periods
  }

  /// The applications that hold lists or made failed calls, sorted by name.
  func consumers(_ calls: [FailedCalls]) -> [Facts.Consumer] {
    let (lists, names) = (clusterState.consumers, clusterState.names)
    let callsByConsumer = Dictionary(grouping: calls, by: \.consumer)
    return clusterState.applications.compactMap { id -> Facts.Consumer? in
      let (services, host) = (lists.services(of: id), lists.host(of: id))
      guard let name = node(id), !services.isEmpty || callsByConsumer[id] != nil else { return nil }
      var consumer = Facts.Consumer(
        name: name, host: self.name(host),
        node: lists.node(usedBy: id, at: consumersEnd).flatMap(node), serviceCount: services.count)
      consumer.disconnections = lists.disconnections(of: id).map {
        Facts.Interval(from: $0.from.at.milliseconds, to: $0.until?.at.milliseconds)
      }
      for outage in callsByConsumer[id] ?? [] where outage.instance.isNone && !outage.service.isNone
      {
        consumer.callsWithoutInstance[InputText(names.serviceName(outage.service)), default: []] +=
          outage.times
      }
      return consumer
    }.sorted { $0.name < $1.name }
  }

  /// The end of the logs, or the time after which lists change only because the whole cluster shuts down.
  private var consumersEnd: Instant {
    facts.shutdown == nil || clusterState.nodeCount == 0
      ? clusterState.latest : clusterState.closing
  }
}

extension FailedCalls {
  /// The times of the sampled calls and of the last one, in ms since the epoch.
  fileprivate var times: [Int64] { (samples.map(\.at) + [last]).map(\.milliseconds) }
}
