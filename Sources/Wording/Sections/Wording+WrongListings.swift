import Primitives

extension Wording {
  /// The certain wrong listings of an instance, in time order.
  func rows(of subject: Facts.Subject) -> [Facts.WrongListing] {
    (index.wrongListingsByIP[subject.ip] ?? []).filter { $0.subject.isSame(as: subject) }
  }

  /// The nodes that certainly listed the instance while this offline or removal was in force.
  func wrongListings(after operation: Facts.Operation) -> [ListedTime] {
    (index.wrongListingsByOperation[operation.id] ?? []).byNode
  }

  /// The longest of these times, marked as such if the others differ from it.
  func duration(of listings: [ListedTime]) -> RichText { longest(of: listings.map(\.milliseconds)) }

  func longest(of milliseconds: [Int64]) -> RichText {
    let (shortest, longest) = (milliseconds.min() ?? 0, milliseconds.max() ?? 0)
    let text = words(RoundedDuration(longest, wholeSeconds: true))
    return longest - shortest > Facts.Timeline.usualDelayMs
      ? words(WordingImpact.upTo(duration: text)) : text
  }

  /// The nodes that logged nothing about an offline, but whose state is inferred from the nodes that they were in sync with.
  func inferredNodes(of operation: Facts.Operation) -> [InputText] {
    let silent = operation.effects.filter { $0.state == .notEvaluable && $0.lag == nil }
    let applied = operation.effects.filter { $0.state == .applied && $0.lag == nil }
    guard !silent.isEmpty, let moment = applied.compactMap(\.interval?.to).max(),
      let timeline = facts.timelines.borrowed.first(where: {
        $0.subject.isSame(as: operation.subject)
      })
    else { return [] }
    return timeline.nodes.filter { history in
      silent.contains { $0.node == history.node }
        && history.periods.last { $0.from ?? .min <= moment }?.state == .offline
    }.map(\.node)
  }
}
