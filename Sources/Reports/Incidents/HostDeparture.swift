import Analysis
import Primitives

/// Several instances of one host that left all nodes at once, without a request.
struct HostDeparture {
  struct Instance {
    var subject: Report.Subject
    var leftAt: Int64
    /// When the first node had the instance again; nil if none did.
    var returnedAt: Int64?
    var evidence: [String]
  }

  let host: InputText
  /// In order of departure; at least two.
  let instances: [Instance]

  var at: Int64 { instances[0].leftAt }

  /// The time within which departures count as simultaneous, in ms.
  static let windowMs = 2 * NacosTiming.beatCheck

  /// The departures that the timelines show, in time order for each host.
  static func all(in timelines: [Report.Timeline]) -> [HostDeparture] {
    timelines.grouped(by: \.subject.ip).flatMap { ofHost -> [HostDeparture] in
      guard ofHost.count > 1, let host = ofHost[0].subject.ip else { return [] }
      return simultaneous(ofHost.flatMap(departures)).filter { $0.count > 1 }.map {
        HostDeparture(host: host, instances: $0)
      }
    }
  }

  private static func departures(in timeline: Report.Timeline) -> [Instance] {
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
