// Cuts the tasks of the short answer to a length that can be read during an incident. The reports have all of it.
extension ShortAnswer.Entry {
  private static let maxStepWords = 40
  private static let maxTaskWords = 60

  /// The task with only its first steps, and as much of its explanation as fits.
  func withFirstSteps(_ words: Localizer) -> Self {
    var short = self
    short.statements = Self.cut(self, words)
    short.omitsSteps = short.advice != advice
    return short
  }

  private static func cut(_ entry: Self, _ words: Localizer) -> [Statement] {
    let statements = entry.statements
    let sentences = statements.map { Sentences.split(formatted: $0.text) }
    let sizes = sentences.map { $0.map { Sentences.wordCount($0.plainText) } }
    // The advice for a command stays whole, because it has the command's limits.
    let isAdviceWhole = entry.keepsAdvice || !entry.commands.isEmpty
    var kept = zip(statements, sentences).map { statement, sentences -> Set<Int> in
      switch statement.role {
      case .step where isAdviceWhole, .proof: Set(sentences.indices)
      case .cause, .harm, .detail, .state, .step: Set(sentences.indices.prefix(1))
      case .impact, .explanation, .action: []
      }
    }
    let counted = statements.indices.filter { statements[$0].role != .proof }
    func size(_ index: Int) -> Int { kept[index].reduce(0) { $0 + sizes[index][$1] } }
    for index in counted.sorted(by: { statements[$0].role < statements[$1].role }) {
      let limit = statements[index].role == .step ? maxStepWords : maxTaskWords
      let order = Array(statements[index].keySentences) + sentences[index].indices
      for next in order where !kept[index].contains(next) {
        let more = sizes[index][next]
        guard size(index) + more <= limit, counted.map(size).reduce(more, +) <= maxTaskWords
        else { break }
        kept[index].insert(next)
      }
    }
    return statements.enumerated().compactMap { index, statement in
      guard kept[index].count < sentences[index].count else { return statement }
      let text = kept[index].sorted().map { sentences[index][$0] }.joined(separator: words.gap)
      return text.isEmpty ? nil : Statement(statement.role, text, topic: statement.topic)
    }
  }
}
