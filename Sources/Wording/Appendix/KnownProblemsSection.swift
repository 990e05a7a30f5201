import Primitives

/// The section on problems acknowledged in `--known`.
package struct KnownProblemsSection: SectionBuilder {
  package let wording: Wording

  package init(wording: Wording) { self.wording = wording }

  /// Lists each kind of acknowledged finding with its reason, and the entries that expired or matched nothing.
  package func blocks() -> [DocumentBlock] {
    let whole = wording.allFacts
    guard !whole.known.isEmpty else { return [] }
    let details = Dictionary(
      firstOf: whole.findings.map { ($0.id, $0) }
        + whole.nodeProblems.map { ($0.id, $0.asFinding(among: whole.findings)) })
    let items = whole.known.flatMap { entry -> [RichText] in
      guard !entry.matches.isEmpty else {
        let name = wording.codes(
          [InputText(entry.rule), entry.about].compactMap(\.self), separator: " ")
        return [wording.asSentence(words(WordingScope(unmatched: entry, name: name)))]
      }
      let limited = entry.until.map { WordingScope.knownUntil(because: entry.because, until: $0) }
      let reason = words(limited ?? .known(because: entry.because))
      return wording.kinds(of: entry.matches.compactMap { details[$0] }).map { first, count in
        "\(wording.localized(first.title))\(wording.similarSuffix(count - 1)) · \(reason)"
      }
    }
    return wording.section(.known, [.list(items)])
  }
}

extension WordingScope {
  /// Says why an entry of `--known` hides nothing.
  package init(unmatched entry: Facts.KnownIssue, name: any MessageArgument) {
    if entry.isExpired {
      self = .knownOver(entry: name, until: entry.until ?? "")
    } else {
      self = entry.overruled.isEmpty ? .knownUnused(entry: name) : .knownOverruled(entry: name)
    }
  }
}
