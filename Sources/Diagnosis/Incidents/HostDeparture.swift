import Analysis
import Detectors
package import Primitives

/// Several instances of one host that left all nodes at once, without a request.
package struct HostDeparture {
  package struct Instance {
    package var subject: Facts.Subject
    package var leftAt: Int64
    /// When the first node had the instance again; nil if none did.
    package var returnedAt: Int64?
    package var evidence: [String]
  }

  package let host: InputText
  /// In order of departure; at least two.
  package let instances: [Instance]

  package var at: Int64 { instances[0].leftAt }

  /// The time within which departures count as simultaneous, in ms.
  package static let windowMs = 2 * NacosTiming.beatCheck

  /// The departures that the timelines show, in time order for each host.
  package static func all(in timelines: [Facts.Timeline]) -> [HostDeparture] {
    timelines.grouped(by: \.subject.ip).flatMap { ofHost -> [HostDeparture] in
      guard ofHost.count > 1, let host = ofHost[0].subject.ip else { return [] }
      return simultaneous(ofHost.flatMap(departures)).filter { $0.count > 1 }.map {
        HostDeparture(host: host, instances: $0)
      }
    }
  }

  /// The departures that are worth naming as a cause, each with the findings and issues that followed from it.
  static func consequences(of all: [HostDeparture], in facts: Facts) -> [(
    departure: HostDeparture, members: [IncidentLinks.Member]
  )] {
    guard !all.isEmpty else { return [] }
    let latest = Dictionary(all.map { ($0.host, $0.at) }, uniquingKeysWith: max)
    let (findings, issues) = (facts.findings, facts.unresolvedIssues)
    let issuesByService = Dictionary(grouping: issues.indices) { issues[$0].subject }
    let candidates = findings.borrowed.indices {
      $0.severity >= .notice
        && ($0.isEmptyService || $0.isHostLoss || $0.calls != nil || $0.matches(.instanceExpired))
    }
    let byTime = IntervalIndex(candidates) { index in
      let one = findings[index]
      return one.isEmptyService ? .init(from: one.start, to: one.start) : one.interval
    }
    return all.compactMap { departure in
      let moment = Facts.Interval(from: departure.at, to: departure.instances.last?.leftAt)
      let services = departure.instances.map(\.subject.serviceOnly).distinct
      let open = services.flatMap { issuesByService[$0] ?? [] }.filter {
        moment.isNear(issues[$0].since, within: windowMs)
      }
      guard !open.isEmpty || latest[departure.host] == departure.at else { return nil }
      let related = byTime.values(at: departure.at, within: 2 * windowMs).filter { index in
        let one = findings[index]
        let isOfService = services.contains(one.subject.serviceOnly)
        if one.isEmptyService { return isOfService && moment.isNear(one.start, within: windowMs) }
        let isOfHost =
          one.isHostLoss
          ? one.measured[.count] == Int64(departure.instances.count)
          : isOfService && one.subject.ip == departure.host
        return isOfHost && one.interval.isNear(departure.at, within: windowMs)
      }
      // Failed calls alone have a better explanation of their own.
      guard !open.isEmpty || related.contains(where: { findings[$0].calls == nil }) else {
        return nil
      }
      return (departure, open.map { .issue($0) } + related.map { .finding($0) })
    }
  }

  private static func departures(in timeline: Facts.Timeline) -> [Instance] {
    let byNode = timeline.nodes.map { node in
      zip(node.periods, node.periods.dropFirst()).compactMap { before, period -> Instance? in
        guard period.state == .gone, [.shown, .unknown].contains(before.state),
          !period.evidence.isEmpty, let at = period.from
        else { return nil }
        return Instance(
          subject: timeline.subject, leftAt: at, returnedAt: period.to, evidence: period.evidence)
      }
    }
    return simultaneous(byNode.flatMap(\.self)).compactMap { copies in
      var first = copies[0]
      first.returnedAt = copies.compactMap(\.returnedAt).min()
      let (from, to) = (first.leftAt, first.leftAt + windowMs)
      let wasRequested = timeline.removalPeriods.contains {
        $0.from ?? .min <= to && $0.to ?? .max >= from
      }
      let stayed = timeline.nodes.contains { node in
        node.periods.contains { $0.state == .shown && $0.from ?? .min < from && $0.to ?? .max > to }
      }
      return wasRequested || stayed ? nil : first
    }
  }

  private static func simultaneous(_ all: [Instance]) -> [[Instance]] {
    all.sorted { $0.leftAt < $1.leftAt }.reduce(into: []) { groups, one in
      if let start = groups.last?.first?.leftAt, one.leftAt - start <= windowMs {
        groups[groups.count - 1].append(one)
      } else {
        groups.append([one])
      }
    }
  }
}
