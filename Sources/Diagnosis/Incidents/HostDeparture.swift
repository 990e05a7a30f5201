import Detectors
import Events
package import Primitives

/// Several instances of one host that left all nodes at once, without a request.
package struct HostDeparture {
  package struct Instance {
    package var subject: Facts.Subject
    package var leftAt: Int64
    /// When the first node had the instance again; nil if none did.
    package var registeredAgainAt: Int64?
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
      return simultaneous(ofHost.flatMap(departures)).filter { $0.count > 1 }
        .map { HostDeparture(host: host, instances: $0) }
    }
  }

  /// The departures that are worth naming as a cause, each with the findings and issues that followed from it.
  static func consequences(
    of all: [HostDeparture], in facts: Facts
  ) -> [(departure: HostDeparture, members: [IncidentLinks.Member])] {
    guard !all.isEmpty else { return [] }
    let latest = Dictionary(all.map { ($0.host, $0.at) }, uniquingKeysWith: max)
    let findings = facts.findings
    let issues = facts.unresolvedIssues
    let issuesByService = Dictionary(grouping: issues.indices) { issues[$0].subject }
    let candidates = findings.borrowed.indices { finding in
      guard finding.severity >= .notice else { return false }
      return finding.isOutage || finding.matches(anyOf: .hostGone, .instanceExpired)
    }
    let byTime = IntervalIndex(candidates) { index in
      findings[index].isEmptyService ? .init(at: findings[index].start) : findings[index].interval
    }
    return all.compactMap { departure in
      let services = departure.instances.map(\.subject.serviceOnly).distinct
      let open = services.compactMap { issuesByService[$0] }.joined()
        .filter { departure.coincides(with: issues[$0].since) }
      guard !open.isEmpty || latest[departure.host] == departure.at else { return nil }
      let near = byTime.values(at: departure.at, within: 2 * windowMs)
      // Not every instance has a timeline, so a finding may know more of them.
      guard !near.contains(where: { departure.isPart(of: findings[$0]) }) else { return nil }
      let related = near.filter { departure.explains(findings[$0], services: services) }
      // Failed calls alone have a better explanation of their own.
      if open.isEmpty, related.allSatisfy({ findings[$0].isAboutCalls }) { return nil }
      return (departure, open.map { .issue($0) } + related.map { .finding($0) })
    }
  }

  private func isPart(of finding: Facts.Finding) -> Bool {
    finding.lostHost == host && finding.measured[.count] ?? 0 > instances.count
      && finding.interval.isNear(at, within: Self.windowMs)
  }

  private func coincides(with time: Int64?) -> Bool {
    Facts.Interval(from: at, to: instances.last?.leftAt).isNear(time, within: Self.windowMs)
  }

  /// Whether the finding followed from this departure, whose instances are of these services.
  private func explains(_ finding: Facts.Finding, services: [Facts.Subject]) -> Bool {
    let isOfService = services.contains(finding.subject.serviceOnly)
    if finding.isEmptyService { return isOfService && coincides(with: finding.start) }
    guard finding.interval.isNear(at, within: Self.windowMs) else { return false }
    if finding.isHostLoss { return finding.measured[.count] == Int64(instances.count) }
    return isOfService && finding.subject.ip == host
  }

  private static func departures(in timeline: Facts.Timeline) -> [Instance] {
    let byNode = timeline.nodes.map { node in
      node.periods.indices.dropFirst().compactMap { index -> Instance? in
        let (before, period) = (node.periods[index - 1], node.periods[index])
        guard period.state == .gone, [.shown, .unknown].contains(before.state),
          !period.evidence.isEmpty, let at = period.from
        else { return nil }
        // A stop or a sleep of the node ends the period too.
        let back = node.periods[index...].first { [.shown, .offline].contains($0.state) }
        return Instance(
          subject: timeline.subject, leftAt: at, registeredAgainAt: back?.from,
          evidence: period.evidence)
      }
    }
    return simultaneous(byNode.flatMap(\.self)).compactMap { copies in
      var first = copies[0]
      first.registeredAgainAt = copies.compactMap(\.registeredAgainAt).min()
      let window = Facts.Interval(from: first.leftAt, to: first.leftAt + windowMs)
      if timeline.removalPeriods.contains(where: window.overlaps) { return nil }
      let stayed = timeline.nodes.lazy.flatMap(\.periods).contains { period in
        guard period.state == .shown else { return false }
        return window.begins(after: period.interval.lowerBound)
          && window.ends(before: period.interval.upperBound)
      }
      return stayed ? nil : first
    }
  }

  private static func simultaneous(_ all: [Instance]) -> [[Instance]] {
    all.sorted { $0.leftAt < $1.leftAt }.reduce(into: []) { groups, instance in
      guard let start = groups.last?.first?.leftAt, instance.leftAt - start <= windowMs else {
        return groups.append([instance])
      }
      groups[groups.count - 1].append(instance)
    }
  }
}
