import Detectors
import Diagnosis
import Events
package import Primitives

extension SyncDelays {
  /// The changes that may or may not be late, depending on a clock whose offset is unknown, vague or may have changed.
  package var decidedByClocks: (changeCount: Int, nodes: [InputText]) {
    let vague = facts.nodes.filter { node in
      node.clock.map { $0.highMs - $0.lowMs > Tolerance.sameMoment } == true
    }.map(\.id)
    let movedMs = correctionsMs
    var (count, nodes) = (0, Set<InputText>())
    eachChange { deliveries, makeDelay in
      let deciding = deliveries.filter { isSelected($0.node) }.flatMap { one -> [InputText] in
        guard one.reason != .clockUnknown else { return [one.node] }
        guard isMeasured(one), one.cause == nil, one.mostMs ?? .max > thresholdMs,
          let origin = makeDelay(one).origin
        else { return [] }
        let excessMs = one.milliseconds - thresholdMs
        return [origin, one.node].filter { node in
          excessMs > 0 ? excessMs <= movedMs[node] ?? 0 : vague.contains(node)
        }
      }
      count += deciding.isEmpty ? 0 : 1
      nodes.formUnion(deciding)
    }
    return (count, nodes.sorted())
  }

  /// How far the times of each node were moved.
  ///
  /// A clock that drifts looks like one with an offset, or with steps.
  private var correctionsMs: [InputText: Int64] {
    var all: [InputText: Int64] = [:]
    for node in facts.nodes { all[node.id] = node.clock.map { Int64(abs($0.appliedMs)) } }
    for step in facts.findings where step.knownRule == .clockStep {
      for node in step.nodes.affected { all[node, default: 0] += abs(step.measured[.offMs] ?? 0) }
    }
    return all
  }
}
