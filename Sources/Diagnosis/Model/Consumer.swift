import Detectors
import Events
package import Primitives

extension Facts {
  /// An application that holds instance lists or made failed calls.
  package struct Consumer: Sendable, Equatable {
    package var name: InputText
    /// The application's IP, if its logs show it.
    package var host: InputText?
    /// The node from which it last got its lists.
    package var node: InputText?
    package var serviceCount = 0
    /// The periods in which it had no connection to Nacos, in time order.
    package var disconnections: [Interval] = []
    /// The times of failed calls whose instance is unknown, by service name.
    package var callsWithoutInstance: [InputText: [Int64]] = [:]
  }

  /// How long before a client logs a lost connection, and after it reconnects, requests may time out, in ms.
  private static let disconnectionMarginMs = Tolerance.reconnect
  private static let pushTimeout = "reasons-core-naming.push-timeout"

  /// Ids of the findings that only repeat a disconnection which made calls fail.
  package func disconnectionSymptoms(among findings: [Finding]) -> Set<String> {
    let calls = Dictionary(
      grouping: findings.compactMap(\.calls).filter { $0.has(.consumerDisconnected) },
      by: \.consumer)
    // The described disconnections, by consumer name and by IP.
    var periods: [InputText: [Facts.Interval]] = [:]
    for consumer in consumers {
      let described = consumer.disconnections.filter { period in
        calls[consumer.name, default: []].contains {
          period.overlaps(Interval(from: $0.first, to: $0.last))
        }
      }
      for key in [consumer.name, consumer.host].compactMap(\.self) {
        periods[key, default: []] += described
      }
    }
    func lies(_ finding: Finding, within periods: [Interval]?) -> Bool {
      guard let periods, let from = finding.interval.from, let to = finding.interval.to else {
        return false
      }
      let margin = Self.disconnectionMarginMs
      return periods.contains { !$0.begins(after: from + margin) && !$0.ends(before: to - margin) }
    }
    let pushes = findings.filter { lies($0, within: $0.subscriber.flatMap { periods[$0] }) }
    let pushPeriods = Dictionary(grouping: pushes, by: \.nodes.affected)
      .mapValues { $0.map(\.interval) }
    let errors = findings.filter { error in
      if [error.variant, error.reason].contains(Self.pushTimeout) {
        return lies(error, within: pushPeriods[error.nodes.affected])
      }
      guard error.isAboutNacos, error.lost != nil else { return false }
      return error.nodes.affected.allSatisfy { lies(error, within: periods[$0]) }
    }
    return Set((pushes + errors).map(\.id))
  }
}

extension [Facts.Consumer] {
  /// The consumers that have this name or IP.
  package func named(_ word: InputText) -> Self { filter { $0.name == word || $0.host == word } }
}

extension Facts.Timeline {
  /// When one consumer listed the instance as usable, and when its calls to it failed.
  package struct ConsumerHistory: Sendable, Equatable {
    package var name: InputText
    /// Contiguous periods in time order.
    package var periods: [VisibilityPeriod]
    /// The node that the consumer used at the end of each period in which it listed the instance, by start of the period.
    package var nodeByPeriodStart: [Int64?: InputText] = [:]
    /// The times of failed calls in order: about one per second, and fewer in a long outage.
    package var failedCalls: [Int64] = []
    /// That of the slowest node.
    package var usualDelayMs = Facts.Timeline.usualDelayMs
  }

  /// A period in which a consumer listed an instance that it should have dropped.
  package struct StalePeriod {
    package var from: Int64
    /// When the consumer dropped the instance, or the instance came back; nil if neither happened.
    package var to: Int64?
    package var node: InputText?
  }

  /// The maximum number of consumers per instance that the JSON report lists and cites.
  package static let maxListedConsumers = 20

  /// The periods in which no consumer should list the instance, in order and without overlap.
  ///
  /// It was taken offline or removed, or no node listed it any more. One node that lost it is not enough, because that
  /// node may have been cut off.
  package var withdrawnPeriods: [Facts.Interval] {
    var all = removalPeriods
    let changes = Set(nodes.flatMap { $0.periods.compactMap(\.from) }).sorted()
    var wasShown = nodes.contains { $0.periods.first?.state == .shown }
    for (index, at) in changes.enumerated() {
      let states = nodes.compactMap { $0.periods.last { !$0.interval.begins(after: at) }?.state }
      if states.contains(.shown) {
        wasShown = true
      } else if wasShown, states.contains(where: { $0 != .unknown }) {
        all.append(Facts.Interval(from: at, to: changes.dropFirst(index + 1).first))
      }
    }
    return all.sorted(on: \.lowerBound, by: <).reduce(into: []) { merged, next in
      guard let last = merged.last, !next.begins(after: last.upperBound) else {
        return merged.append(next)
      }
      if last.ends(before: next.upperBound) { merged[merged.count - 1].to = next.to }
    }
  }
}

extension Facts.Timeline.ConsumerHistory {
  /// The parts of `withdrawn` in which the consumer listed the instance for longer than a change usually takes.
  ///
  /// The servers' logs say nothing about the time after `end`.
  package func stalePeriods(
    _ withdrawn: [Facts.Interval], end: Int64?
  ) -> [Facts.Timeline.StalePeriod] {
    periods.filter { $0.state == .shown }.flatMap { period in
      withdrawn.compactMap { interval in
        let from = max(period.interval.start, interval.start)
        let to = [period.to, interval.to].compactMap(\.self).min()
        if let end, from > end { return nil }
        guard let last = to ?? end, last > from + usualDelayMs else { return nil }
        return .init(from: from, to: to, node: nodeByPeriodStart[period.from])
      }
    }
  }

  /// The periods that begin when the consumer dropped the instance.
  package var drops: [Facts.Timeline.VisibilityPeriod] {
    zip(periods, periods.dropFirst()).filter { $0.state == .shown && $1.state != .unknown }.map(\.1)
  }
}
