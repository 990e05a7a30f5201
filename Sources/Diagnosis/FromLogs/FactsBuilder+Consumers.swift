import Cluster
import Detectors
import Events
import Primitives

// The consumers' lists and failed calls, as part of the instances' timelines.
extension FactsBuilder {
  typealias Period = Facts.Timeline.VisibilityPeriod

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
  func citeConsumerRecords(of instances: [InstanceKey], _ calls: [FailedCalls])
    -> [InstanceKey: [ConsumerRecord]]
  {
    let callsByService = Dictionary(grouping: calls.filter { !$0.instance.isNone }, by: \.service)
    var result: [InstanceKey: [ConsumerRecord]] = [:]
    for group in instances.grouped(by: \.service) {
      let service = group[0].service
      let byAddress = consumerRecords(of: service, callsByService[service, default: []])
      let byHost = Dictionary(grouping: byAddress.keys) { cluster.names.ip($0) }
      for instance in group {
        let addresses = instance.address.isNone ? byHost[instance.host] ?? [] : [instance.address]
        guard addresses.count == 1, let found = byAddress[addresses[0]] else { continue }
        let records = Array(found.values).sorted(on: { nodeName($0.consumer) }, by: <)
          .sorted(on: \.order, by: >)
        for period in records.prefix(Facts.Timeline.maxListedConsumers).flatMap(\.held) {
          evidence.cite([period.from, period.until].compactMap(\.self))
        }
        result[instance] = records
      }
    }
    return result
  }

  private func consumerRecords(of service: ServiceID, _ calls: [FailedCalls])
    -> [AddressID: [NodeID: ConsumerRecord]]
  {
    var records: [AddressID: [NodeID: ConsumerRecord]] = [:]
    for consumer in cluster.consumers.consumers(of: service) {
      let empty = ConsumerRecord(consumer: consumer)
      for period in cluster.consumers.periods(of: consumer, service) {
        let address = cluster.names.address(period.instance)
        records[address, default: [:]][consumer, default: empty].held.append(period)
      }
    }
    for outage in calls {
      let address = cluster.names.address(outage.instance)
      let empty = ConsumerRecord(consumer: outage.consumer)
      records[address, default: [:]][outage.consumer, default: empty].failedCalls += outage.times
    }
    return records
  }

  func history(_ record: ConsumerRecord, of service: ServiceID) -> Facts.Timeline.ConsumerHistory {
    var history = Facts.Timeline.ConsumerHistory(
      name: nodeName(record.consumer), periods: periods(record, of: service),
      failedCalls: Set(record.failedCalls).sorted())
    let delays = cluster.servers.map { Tolerance(isV1: isV1($0)).lag }
    if let longest = delays.max() { history.usualDelayMs = longest }
    for period in history.periods where period.state == .shown {
      // A consumer often drops an instance because it has just moved to another node.
      let end = period.to.map { Instant($0 - Facts.Timeline.usualDelayMs) } ?? consumersEnd
      let used = cluster.consumers.node(usedBy: record.consumer, at: end)
      history.nodeByPeriodStart[period.from] = used.flatMap(node)
    }
    return history
  }

  private func periods(_ record: ConsumerRecord, of service: ServiceID) -> [Period] {
    // Counting handles periods that overlap, as when an address is in two clusters.
    var count = 0
    var changes: [(line: Citation, step: Int, isStop: Bool)] = []
    if let first = cluster.consumers.firstList(of: record.consumer, service) {
      changes.append((first, 0, false))
    }
    for period in record.held where period.isHealthy {
      if period.isFromBefore { count += 1 } else { changes.append((period.from, 1, false)) }
      if let until = period.until { changes.append((until, -1, period.end == .consumerStopped)) }
    }
    var periods = [count > 0 ? Period(state: .shown) : Period(state: .unknown, reason: .noList)]
    for group in changes.sorted(by: { $0.line.at < $1.line.at }).grouped(by: \.line.at) {
      let at = group[0].line.at
      guard at <= consumersEnd else { break }
      count += group.reduce(0) { $0 + $1.step }
      var next = Period(from: at.milliseconds, state: count > 0 ? .shown : .gone)
      if next.state == .gone, group.contains(where: \.isStop) {
        next = Period(from: next.from, state: .unknown, reason: .consumerStopped)
      }
      guard next.state != periods.last?.state else { continue }
      next.evidence = evidence.ids(group.map(\.line))
      periods[periods.count - 1].to = next.from
      periods.append(next)
    }
    return periods
  }

  /// The applications that hold lists or made failed calls, sorted by name.
  func consumers(_ calls: [FailedCalls]) -> [Facts.Consumer] {
    let lists = cluster.consumers
    let callsByConsumer = Dictionary(grouping: calls, by: \.consumer)
    return cluster.applications.compactMap { id -> Facts.Consumer? in
      let services = lists.services(of: id)
      let calls = callsByConsumer[id, default: []]
      guard let name = node(id), !services.isEmpty || !calls.isEmpty else { return nil }
      var consumer = Facts.Consumer(
        name: name, host: self.name(lists.host(of: id)),
        node: lists.node(usedBy: id, at: consumersEnd).flatMap(node), serviceCount: services.count)
      consumer.disconnections = lists.disconnections(of: id).map {
        Facts.Interval(from: $0.from.at.milliseconds, to: $0.until?.at.milliseconds)
      }
      for outage in calls where outage.instance.isNone && !outage.service.isNone {
        let service = InputText(cluster.names.serviceName(outage.service))
        consumer.callsWithoutInstance[service, default: []] += outage.times
      }
      return consumer
    }.sorted { $0.name < $1.name }
  }

  /// The end of the logs, or the time after which lists change only because the whole cluster shuts down.
  private var consumersEnd: Instant {
    hasServers && cluster.shutdown != nil ? cluster.closing : cluster.latest
  }
}

extension FailedCalls {
  /// The times of the sampled calls and of the last one, in ms since the epoch.
  fileprivate var times: [Int64] { (samples.map(\.at) + [last]).map(\.milliseconds) }
}
