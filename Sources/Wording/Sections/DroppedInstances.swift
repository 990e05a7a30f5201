import Primitives

/// Instances that nodes dropped without a request, and whether those nodes got them back.
struct DroppedInstances {
  enum Outcome {
    case allBack(by: Int64)
    case someBack(count: Int)
    case noneBack
    case unknown
  }

  let count: Int
  let outcome: Outcome

  /// - Complexity: O(drops + timelines)
  init(_ drops: [Facts.Finding], _ wording: Wording) {
    let timelines = Dictionary(
      firstOf: wording.facts.timelines.map { ($0.subject.instanceOnly, $0) })
    func history(_ drop: Facts.Finding) -> Facts.Timeline.NodeHistory? {
      timelines[drop.subject.instanceOnly]?.nodes.first { drop.nodes.affected.contains($0.node) }
    }
    func returnTime(_ drop: Facts.Finding) -> Int64? {
      history(drop)?.periods.first {
        [.shown, .offline].contains($0.state) && $0.from ?? .min > drop.interval.to ?? .max
      }?.from
    }
    let instances = drops.grouped(by: \.subject.instanceOnly)
    let returns = instances.compactMap { ofInstance -> Int64? in
      let times = ofInstance.compactMap(returnTime)
      return times.count == ofInstance.count ? times.max() : nil
    }
    count = instances.count
    if let last = returns.max(), wording.clock.isKnown(last) {
      outcome = returns.count == count ? .allBack(by: last) : .someBack(count: returns.count)
    } else {
      let areGone = drops.allSatisfy { history($0)?.periods.last?.state == .gone }
      outcome = areGone && returns.isEmpty ? .noneBack : .unknown
    }
  }
}

extension Wording {
  /// A sentence on whether the dropped instances or empty services of similar findings came back; may be empty.
  func recovery(from alike: [Facts.Finding]) -> RichText {
    if let time = refillTime(of: alike) {
      return words(WordingAnswer.cameBack(count: alike.count, time: time))
    }
    guard !alike.isEmpty, alike.allSatisfy(\.isDroppedInstance) else { return RichText() }
    let dropped = DroppedInstances(alike, self)
    return switch dropped.outcome {
    case .allBack(let time):
      words(WordingAnswer.allBack(count: dropped.count, time: clock.second(time)))
    case .someBack(let count): words(WordingAnswer.someBack(all: dropped.count, count: count))
    case .noneBack: words(WordingAnswer.noneBack)
    // The report has the histories of only some instances. One whose heartbeats stopped is not expected back,
    // and without `--all` the hint would push out facts.
    case .unknown:
      !options.showsAll || alike[0].matches(.instanceExpired)
        ? RichText() : words(WordingAnswer.askIfBack(count: dropped.count))
    }
  }

  /// When the last of these empty services had an instance again; nil unless all did.
  func refillTime(of findings: [Facts.Finding]) -> RichText? {
    guard findings.allSatisfy({ $0.isEmptyService && $0.healed == true }),
      let last = findings.compactMap(\.interval.to).max(), clock.isKnown(last)
    else { return nil }
    return clock.second(last)
  }
}

extension Facts.Finding {
  fileprivate var isDroppedInstance: Bool {
    subject.ip != nil && matches(.instanceExpired) && !matches(.instanceExpired, .stays)
      || matches(.expiredWhileBeating) || matches(.lostInRestart)
  }
}
