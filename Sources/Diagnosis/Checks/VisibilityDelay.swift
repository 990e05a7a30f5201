import Analysis
import Detectors
package import Primitives

/// How long one node took to show offlines, onlines and removals.
package struct VisibilityDelay {
  package struct Sample {
    package var milliseconds: Int64
    /// True if the node had not applied the change when the instance left or the logs ended.
    package var isLowerBound = false

    package var isSlow: Bool { isLowerBound || milliseconds >= Tolerance(isV1: true).late }
  }

  package var node: InputText
  /// Shortest first.
  package var samples: [Sample] = []
  /// The sample of the last change that has one.
  package var latest: Sample?
  /// The sample of the oldest change that the node has yet to show.
  package var pending: Sample?
  /// The number of changes whose delay the node's logs do not show.
  package var unknown = 0

  package var notApplied: Int { samples.count(where: \.isLowerBound) }

  /// Adds the next change; its sample is nil if the delay is unknown.
  fileprivate mutating func append(_ sample: Sample?, isPending: Bool) {
    guard let sample else { return unknown += 1 }
    samples.append(sample)
    latest = sample
    if isPending, pending == nil { pending = sample }
  }

  /// The percentile by nearest rank, or nil if there is no sample.
  package func percentile(_ percent: Int) -> Sample? {
    samples.isEmpty ? nil : samples[max(1, (samples.count * percent + 99) / 100) - 1]
  }
}

extension Facts {
  /// The delays of the successful operations, in node order; empty if none was measured.
  package var visibilityDelays: [VisibilityDelay] {
    var delays: [VisibilityDelay] = []
    let rows = Dictionary(grouping: wrongListings, by: \.operations.first)
    operations.borrowed.visit { operation in
      guard operation.isAsked || operation.hasLag else { return }
      let listings = operation.hasLag ? rows[operation.id, default: []].byNode : []
      operation.effects.borrowed.visit { effect in
        let sample = sample(effect, listings.first { $0.node == effect.node })
        guard sample != nil || [.notEvaluable, .applied].contains(effect.state) else { return }
        let index = delays.firstIndex { $0.node == effect.node } ?? delays.count
        if index == delays.count { delays.append(VisibilityDelay(node: effect.node)) }
        delays[index].append(sample, isPending: effect.lag?.isOver == false)
      }
    }
    guard delays.contains(where: { !$0.samples.isEmpty }) else { return [] }
    return nodes.compactMap { node in
      var delay = delays.first { $0.node == node.id }
      delay?.samples.sort { $0.milliseconds < $1.milliseconds }
      return delay
    }
  }

  /// The nodes that logged nothing about an offline, but whose state is inferred from the nodes that they were in sync with.
  package func inferredNodes(of operation: Operation) -> [InputText] {
    let timely = operation.effects.filter { $0.lag == nil }
    let silent = timely.filter { $0.state == .notEvaluable }
    let applied = timely.filter { $0.state == .applied }
    guard !silent.isEmpty, let moment = applied.compactMap(\.interval?.to).max(),
      let timeline = timelines.borrowed.first(where: { $0.subject.isSame(as: operation.subject) })
    else { return [] }
    return timeline.nodes.filter { history in
      silent.contains { $0.node == history.node }
        && history.periods.last { !$0.interval.begins(after: moment) }?.state == .offline
    }.map(\.node)
  }

  private func sample(_ effect: NodeEffect, _ listing: ListedTime?) -> VisibilityDelay.Sample? {
    guard let lag = effect.lag, lag.isCertain else {
      guard effect.state == .applied, let delay = effect.delayMs else { return nil }
      return .init(milliseconds: Int64(max(0, delay.low) + max(0, delay.high)) / 2)
    }
    let isOpen = effect.state == .notApplied || !lag.isOver
    return .init(milliseconds: listing?.milliseconds ?? lag.milliseconds, isLowerBound: isOpen)
  }
}

extension Facts.Operation {

  /// True for a successful update to weight 0, which operators use instead of an offline.
  package var setsZeroWeight: Bool { kind == .update && weight?.to == 0 && !isRejected }
}
