import Detectors
import Primitives

/// Instances that nodes dropped without a request, and whether those nodes got them back.
package struct DroppedInstances {
  package enum Outcome {
    case allBack(by: Int64)
    case someBack(count: Int)
    case noneBack
    case unknown
  }

  package let count: Int
  package let outcome: Outcome

  /// - Complexity: O(drops + timelines)
  package init(_ drops: [Facts.Finding], in facts: Facts, isKnown: (_ time: Int64) -> Bool) {
    let timelines = Dictionary(firstOf: facts.timelines.map { ($0.subject.instanceOnly, $0) })
    func history(_ drop: Facts.Finding) -> Facts.Timeline.NodeHistory? {
      timelines[drop.subject.instanceOnly]?.nodes.first { drop.nodes.affected.contains($0.node) }
    }
    func returnTime(_ drop: Facts.Finding) -> Int64? {
      history(drop)?.periods.first {
        [.shown, .offline].contains($0.state) && $0.interval.begins(after: drop.interval.upperBound)
      }?.from
    }
    let instances = drops.grouped(by: \.subject.instanceOnly)
    let returns = instances.compactMap { ofInstance -> Int64? in
      let times = ofInstance.compactMap(returnTime)
      return times.count == ofInstance.count ? times.max() : nil
    }
    count = instances.count
    if let last = returns.max(), isKnown(last) {
      outcome = returns.count == count ? .allBack(by: last) : .someBack(count: returns.count)
    } else {
      let areGone = drops.allSatisfy { history($0)?.periods.last?.state == .gone }
      outcome = areGone && returns.isEmpty ? .noneBack : .unknown
    }
  }
}

extension Facts.Finding {
  package var isDroppedInstance: Bool {
    guard matches(.instanceExpired) else {
      return matches(anyOf: .expiredWhileBeating, .lostInRestart)
    }
    return subject.ip != nil && !matches(.instanceExpired, .stays)
  }
}
