import Primitives

/// Words several findings of one kind as one.
struct SimilarFindingsWording: SectionBuilder {
  let wording: Wording

  /// A sentence that names the other called addresses; empty if there are none.
  func otherInstances(in calls: [Facts.FailedCalls], than main: Facts.Finding) -> RichText {
    let names = calls.filter { $0.instance != main.calls?.instance }.grouped(by: \.instance)
      .compactMap { same in (same.first { !$0.isInferred } ?? same[0]).instanceLabel }
    guard !names.isEmpty else { return RichText() }
    return words(
      WordingCalls.otherInstances(names: wording.firstFew(names, name: wording.localized)))
  }

  /// A note that the errors were intermittent within their time range; empty if they were continuous.
  func pauses(in errors: [Facts.Finding]) -> RichText {
    let all = errors.wholeInterval
    guard all.durationMs > CivilCalendar.minute,
      errors.contains(where: { $0.measured[.episodes] != nil })
    else { return RichText() }
    let count = errors.reduce(0) { $0 + $1.measured[.count, default: 1] }
    return words(WordingAnswer.cameAndWent(count: count))
  }

  /// The title of the first finding with the subjects of the others.
  func title(ofSimilar alike: [Facts.Finding]) -> RichText {
    let title = wording.localized(alike[0].title)
    let says = title + similarSuffix(alike[0], in: alike)
    // With several applications, name those that logged the error.
    guard facts.input.logs == .applications, facts.nodes.count > 1,
      case let names = alike.flatMap(\.nodes.affected).distinct, !names.isEmpty,
      alike[0].isLoggedError, alike[0].titleFields["node"] == nil
    else { return says }
    let isAlike = alike.allSatisfy { $0.title == alike[0].title }
    return wording.abbreviatedList(names, Wording.maxNames) + words.colon + (isAlike ? title : says)
  }

  /// A suffix for similar findings: " (also orders, node2)" if a name tells them from the first, else their count.
  func similarSuffix(_ first: Facts.Finding, in findings: [Facts.Finding]) -> RichText {
    let others = findings.borrowed.filter { $0.isSameKind(as: first) && $0.id != first.id }
    let fields = others.isEmpty ? [:] : first.titleFields
    let names = others.borrowed.map { name(telling: $0, from: first, fields) }.compactMap(\.self)
      .grouped(by: \.plainText).map { $0[0] }
    guard !names.isEmpty, others.allSatisfy({ $0.failedRequest == first.failedRequest }) else {
      return wording.similarSuffix(others.count)
    }
    let shown = wording.abbreviatedList(
      names, first.subject.ip == nil ? Wording.maxNames : 2, separator: words.listComma)
    return words.gap + words(WordingNote.alsoOf(names: shown))
  }

  private func name(
    telling other: Facts.Finding, from first: Facts.Finding, _ fields: [String: InputText]
  ) -> RichText? {
    if let peer = other.subscriber, peer != first.subscriber { return words(peer) }
    let values = other.titleFields.filter { fields[$0] != $1 }.map { words.text($0.value) }
    // A number or a whole message is not a name.
    if values.count == 1, !values[0].isEmpty, Double(values[0]) == nil, !values[0].contains(" ") {
      return "\(values[0])"
    }
    if other.subject.short != first.subject.short { return wording.name(other.subject.short) }
    func roles(_ finding: Facts.Finding) -> [InputText] {
      ([finding.nodes.operated].compactMap(\.self) + finding.nodes.affected).distinct
    }
    let nodes = roles(other).filter { !roles(first).contains($0) }
    return nodes.isEmpty ? nil : wording.list(nodes)
  }
}
