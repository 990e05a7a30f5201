import Primitives

/// Words the instances that a fault cut off, and whether they came back.
struct DropWording: SectionBuilder {
  let wording: Wording

  /// A sentence on whether the dropped instances or empty services of similar findings came back; may be empty.
  func recovery(from alike: [Facts.Finding]) -> RichText {
    if let time = refillTime(of: alike) {
      return words(WordingAnswer.cameBack(count: alike.count, time: time))
    }
    guard !alike.isEmpty, alike.allSatisfy(\.isDroppedInstance) else { return RichText() }
    let dropped = DroppedInstances(alike, in: facts, isKnown: clock.isKnown)
    return switch dropped.outcome {
    case .allBack(let time):
      words(WordingAnswer.allBack(count: dropped.count, time: clock.second(time)))
    case .someBack(let count): words(WordingAnswer.someBack(all: dropped.count, count: count))
    case .noneBack: words(WordingAnswer.noneBack)
    // The report has the histories of only some instances. One whose heartbeats stopped is not expected back,
    // and without `--all` the hint would push out facts.
    case .unknown where !wording.options.showsAll || alike[0].matches(.instanceExpired): RichText()
    case .unknown: words(WordingAnswer.askIfBack(count: dropped.count))
    }
  }

  /// When the last of these empty services had an instance again; nil unless all did.
  func refillTime(of findings: [Facts.Finding]) -> RichText? {
    guard findings.allSatisfy({ $0.isEmptyService && $0.healed == true }),
      let last = findings.compactMap(\.interval.to).max(), clock.isKnown(last)
    else { return nil }
    return clock.second(last)
  }

  /// A sentence each on the services that are empty and the instances that are dropped, as far as there are any.
  func ongoing(_ drops: Drops) -> [RichText] {
    func counted(_ subjects: [Facts.Subject]) -> Counted {
      Counted(words(drops.number(subjects.count)), subjects.count)
    }
    let services = drops.emptyServices
    let instances = drops.ongoing
    var sentences: [RichText] = []
    if services.count == 1, !drops.isUndercounted {
      sentences.append(words(WordingDrops.isEmpty(name: names(of: services))))
    } else if !services.isEmpty {
      let says = WordingDrops.areEmpty(count: counted(services), names: names(of: services))
      sentences.append(words(says).capitalized)
    }
    if !instances.isEmpty {
      let says = WordingDrops.areDropped(count: counted(instances), names: names(of: instances))
      sentences.append(words(says))
    }
    return sentences
  }

  /// A sentence on the instances that did not come back; empty if there are none.
  func lost(_ drops: Drops) -> RichText {
    guard !drops.lost.isEmpty else { return RichText() }
    return words(WordingDrops.lost(count: drops.lost.count, names: names(of: drops.lost)))
  }

  private func names(of subjects: [Facts.Subject]) -> RichText {
    wording.firstFew(subjects) { wording.subject($0.short) }
  }
}

extension Drops {
  /// A count of instances or services, marked as a minimum if it is one.
  func number(_ count: Int) -> WordingDrops {
    isUndercounted ? .atLeast(count: count) : .exactly(count: count)
  }
}
