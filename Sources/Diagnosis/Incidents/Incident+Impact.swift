import Detectors
import Primitives

/// A way in which an incident hurts.
package enum HarmKind: CaseIterable, Sendable {
  case calls, empty, stale, missing, dropped
}

/// The wrong listings of one kind, and usually of one service.
package struct Impact {
  package let kind: HarmKind
  package let harm: Harm

  /// An empty list counts without subscribers too, because consumers that poll leave no push in the logs.
  var gravity: Gravity {
    Gravity(
      goesOn: !harm.isOver, feltMs: kind == .empty ? harm.longestMs : harm.subscribedMs,
      longestMs: harm.longestMs)
  }
}

/// A sort key that is greatest for what goes on, and then for what consumers felt longest.
struct Gravity: Comparable {
  var goesOn = false
  var feltMs: Int64 = 0
  var longestMs: Int64 = 0

  static func < (less: Self, more: Self) -> Bool {
    guard less.goesOn == more.goesOn else { return more.goesOn }
    return (less.feltMs, less.longestMs) < (more.feltMs, more.longestMs)
  }
}

extension Harm {
  /// The parts for empty lists, stale instances and missing instances, as far as there are any.
  package var impacts: [Impact] {
    [
      Impact(kind: .empty, harm: emptiness), Impact(kind: .stale, harm: of(.stale)),
      Impact(kind: .missing, harm: of(.missing)),
    ].filter { !$0.harm.isEmpty }
  }
}

extension Incident {
  /// The order in which users felt the harm: failed calls, what goes on, and then by the time for which they had a wrong list.
  package var harmOrder: [HarmKind] {
    var gravities = Dictionary(firstOf: harm.impacts.map { ($0.kind, $0.gravity) })
    if !drops.ongoing.isEmpty { gravities[.dropped] = Gravity(goesOn: true) }
    if !drops.emptyServices.isEmpty || !harm.emptiness.isOver {
      gravities[.empty] = Gravity(goesOn: true, feltMs: .max)
    }
    return HarmKind.allCases.sorted(on: { gravities[$0] ?? Gravity() }, by: >)
      .prioritizing { $0 == .calls }
  }

  /// The numbers of calls, services and instances in that order: of what goes on or, if nothing does, of all.
  package var currentHarm: [(kind: HarmKind, count: Int)] {
    let goesOn = !harm.isOver || !drops.ongoing.isEmpty
    var counts: [HarmKind: Int] = [
      .calls: findings.callCount, .empty: drops.emptyServices.count,
      .dropped: goesOn ? drops.ongoing.count : drops.count,
    ]
    for impact in harm.impacts {
      counts[impact.kind, default: 0] += (goesOn ? impact.harm.ongoing : impact.harm).instanceCount
    }
    return harmOrder.map { (kind: $0, count: counts[$0, default: 0]) }.filter { $0.count > 0 }
  }

  /// The harm to each service by kind; services to which calls failed come first.
  package var impactsByService: [Impact] {
    let called = calledServices
    return harm.byService.flatMap(\.impacts).sorted(on: \.gravity, by: >)
      .prioritizing { !called.isEmpty && called.contains($0.harm.first?.subject.service) }
  }

  /// The services of these wrong listings, in the same order.
  package func services(of part: Harm) -> [Facts.Subject] {
    let called = calledServices
    return part.byService.compactMap { $0.first?.subject.serviceOnly }
      .prioritizing { called.contains($0.service) }
  }

  /// The services to which calls failed.
  var calledServices: Set<InputText?> {
    Set(callFindings.compactMap { $0.calls?.service }.map(Optional.some))
  }
}
