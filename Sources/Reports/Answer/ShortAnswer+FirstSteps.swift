// Cuts the tasks of the short answer to a length that can be read during an incident. The reports have all of it.
extension ShortAnswer {
  private static let maxStepWords = 40
  private static let maxTaskWords = 60

  /// The answer with only the first steps of each task, and as much of its explanation as fits.
  func withFirstSteps(_ words: Localizer) -> ShortAnswer {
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
    let all = entry.statements.map { Sentences.split($0.text.plainText) }
    let sizes = all.map { $0.map(wordCount) }
    // The advice for a command stays whole, because it has the command's limits.
    var counts = zip(entry.statements, all).map { one, sentences in
      one.role == .proof || one.role == .step && (!entry.commands.isEmpty || entry.keepsAdvice)
        ? sentences.count : one.role <= .step ? min(1, sentences.count) : 0
    }
    let counted = all.indices.filter { entry.statements[$0].role != .proof }
    func size(_ index: Int) -> Int { sizes[index].prefix(counts[index]).reduce(0, +) }
    for index in counted.sorted(by: { entry.statements[$0].role < entry.statements[$1].role }) {
      let limit = entry.statements[index].role == .step ? maxStepWords : maxTaskWords
      for next in sizes[index].dropFirst(counts[index]) {
        guard size(index) + next <= limit, counted.map(size).reduce(next, +) <= maxTaskWords else {
          break
        }
        counts[index] += 1
      }
    }
    return entry.statements.enumerated().compactMap { index, one in
      guard counts[index] < all[index].count else { return one }
      let kept = all[index].prefix(counts[index]).map { RichText($0) }
      return kept.isEmpty
        ? nil : Statement(one.role, kept.joined(separator: words.gap), topic: one.topic)
    }
  }

  /// Two Chinese characters count as a word.
  private static func wordCount(_ text: String) -> Int {
    let scalars = text.unicodeScalars
    return scalars.split { $0 == " " || $0.value >= 0x3000 }.count
      + scalars.count(where: \.properties.isIdeographic) / 2
  }
}
