import Primitives

// The instances that a fault cut off, in words.
extension Wording {
  /// A sentence each on the services that are empty and the instances that are dropped, as far as there are any.
  func ongoing(_ drops: Drops) -> [RichText] {
    func counted(_ subjects: [Facts.Subject]) -> Counted {
      Counted(words(drops.number(subjects.count)), subjects.count)
    }
    let (services, instances) = (drops.emptyServices, drops.ongoing)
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
    drops.lost.isEmpty
      ? RichText() : words(WordingDrops.lost(count: drops.lost.count, names: names(of: drops.lost)))
  }

  private func names(of subjects: [Facts.Subject]) -> RichText {
    let names = subjects.enumerated().map { $0 < Self.maxNames ? subject($1.short) : RichText() }
    return abbreviatedList(names, Self.maxNames, separator: words.listComma)
  }
}

extension Drops {
  /// A count of instances or services, marked as a minimum if it is one.
  func number(_ count: Int) -> WordingDrops {
    isUndercounted ? .atLeast(count: count) : .exactly(count: count)
  }
}
