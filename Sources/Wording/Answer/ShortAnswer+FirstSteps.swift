// Cuts the tasks of the short answer to a length that can be read during an incident. The reports have all of it.
extension ShortAnswer {
  private static let maxStepWords = 40
  private static let maxTaskWords = 60

  /// The answer with only the first steps of each task, and as much of its explanation as fits.
  package func withFirstSteps(_ words: Localizer) -> ShortAnswer {
    var short = self
    for (index, part) in parts.enumerated() where part.hasTasks {
      short.parts[index].entries = part.entries.map { entry in
        var cut = entry
        cut.statements = Self.cut(entry, words)
        cut.omitsSteps = cut.advice != entry.advice
        return cut
      }
    }
    return short
  }

  private static func cut(_ entry: Entry, _ words: Localizer) -> [Statement] {
    let all = entry.statements.map { Sentences.split(formatted: $0.text) }
    let sizes = all.map { $0.map { wordCount($0.plainText) } }
    // The advice for a command stays whole, because it has the command's limits.
    var kept = zip(entry.statements, all).map { one, sentences in
      let isWhole =
        one.role == .proof || one.role == .step && (!entry.commands.isEmpty || entry.keepsAdvice)
      return Set(sentences.indices.prefix(isWhole ? sentences.count : one.role <= .step ? 1 : 0))
    }
    let counted = all.indices.filter { entry.statements[$0].role != .proof }
    func size(_ index: Int) -> Int { kept[index].reduce(0) { $0 + sizes[index][$1] } }
    for index in counted.sorted(by: { entry.statements[$0].role < entry.statements[$1].role }) {
      let one = entry.statements[index]
      let limit = one.role == .step ? maxStepWords : maxTaskWords
      for next in Array(one.keySentences) + all[index].indices where !kept[index].contains(next) {
        let more = sizes[index][next]
        guard size(index) + more <= limit, counted.map(size).reduce(more, +) <= maxTaskWords else {
          break
        }
        kept[index].insert(next)
      }
    }
    return entry.statements.enumerated().compactMap { index, one in
      guard kept[index].count < all[index].count else { return one }
      let text = kept[index].sorted().map { all[index][$0] }.joined(separator: words.gap)
      return text.isEmpty ? nil : Statement(one.role, text, topic: one.topic)
    }
  }

  /// Two Chinese characters count as a word.
  private static func wordCount(_ text: String) -> Int {
    let scalars = text.unicodeScalars
    return scalars.split { $0 == " " || $0.value >= 0x3000 }.count
      + scalars.count(where: \.properties.isIdeographic) / 2
  }
}
