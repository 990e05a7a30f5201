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
    guard findings.allSatisfy({ $0.isEmptyService && $0.healed == true }) else { return nil }
    return clock.secondIfKnown(findings.compactMap(\.interval.to).max())
  }

  /// The statements on the services that are empty, and on the instances that are dropped or did not come back.
  func statements(on incident: Incident) -> [Statement] {
    let drops = incident.drops
    func counted(_ subjects: [Facts.Subject]) -> Counted {
      Counted(words(drops.number(subjects.count)), subjects.count)
    }
    var statements: [Statement] = []
    func add(_ kind: HarmKind, _ message: WordingDrops) {
      statements.append(Statement(on: kind, words(message).capitalized))
    }
    let services = wording.firstFew(drops.emptyServices)
    if drops.emptyServices.count == 1, !drops.isUndercounted {
      let finding = incident.emptyServices.first {
        $0.subject.serviceOnly == drops.emptyServices[0]
      }
      let since = clock.secondIfKnown(finding?.lastEmptiedAt)
      add(.empty, since.map { .isEmptySince(name: services, time: $0) } ?? .isEmpty(name: services))
    } else if !drops.emptyServices.isEmpty {
      add(.empty, .areEmpty(count: counted(drops.emptyServices), names: services))
    }
    if !drops.ongoing.isEmpty {
      add(.dropped, .areDropped(count: counted(drops.ongoing), names: names(of: drops.ongoing)))
    }
    if !drops.lost.isEmpty {
      add(.dropped, .lost(count: drops.lost.count, names: names(of: drops.lost)))
    }
    return statements
  }

  /// A few instances by their addresses, and more by their services.
  private func names(of instances: [Facts.Subject]) -> RichText {
    guard instances.count > Wording.maxNames else { return wording.firstFew(instances) }
    return wording.firstFew(
      instances.map(\.serviceOnly).distinct, more: WordingNote.andMoreServices)
  }
}

extension Drops {
  /// A count of instances or services, marked as a minimum if it is one.
  func number(_ count: Int) -> WordingDrops {
    isUndercounted ? .atLeast(count: count) : .exactly(count: count)
  }
}
