/// Limits on how much of the short answer is shown.
struct DisplayLimits {
  var linesPerEntry = 4
  var minWeight = ShortAnswer.Entry.Importance.ordinary
  /// Whether a line says that `--all` has further steps.
  var hasHint = true
  var hasLesserHarm = true
  var hasClosing = true
  /// Whether times with a date have a column of their own.
  var hasWideColumn = true
  var advisesMinor = true
  /// The maximum number of commands per entry; an entry with more refers to `--all` instead.
  var commands = 12
  /// The maximum number of entries per heading (`maxEntries` by default); 0 also hides the heading.
  var entries: [WordingAnswer: Int] = [:]
  /// Whether a task without its full advice keeps the first sentence of it.
  var hasShortAdvice = true
  /// The number of tasks per heading that have their full advice.
  var advised: [WordingAnswer: Int] = [:]
  /// Whether the tasks beyond `entries` are named, without advice or commands.
  var namesAllTasks = false
  var maxEntries = ShortAnswerText.maxEntries

  static var unlimited: Self { Self(linesPerEntry: .max, commands: .max, maxEntries: .max) }

  static var ofExcerpt: Self { Self(maxEntries: 8) }

  /// The entries of a part that fit: the most important ones, in their original order.
  func shown(of part: ShortAnswer.AnswerSection) -> [ShortAnswer.Entry] {
    let all = part.entries.filter { $0.weight >= minWeight }
    let count = namesAllTasks && part.hasTasks ? maxEntries : entries[part.title] ?? maxEntries
    return all.indices.sorted { (all[$0].weight, all[$0].rank) > (all[$1].weight, all[$1].rank) }
      .prefix(count).sorted().map { all[$0] }
  }

  /// True for a task beyond `entries`, which has neither advice nor commands.
  func onlyNames(at place: Int, under title: WordingAnswer) -> Bool {
    entries[title].map { place >= $0 } == true
  }

  func advises(_ entry: ShortAnswer.Entry, at place: Int, under title: WordingAnswer) -> Bool {
    if let count = advised[title], place >= count { return false }
    return advisesMinor || !entry.isMinor
  }

  /// The limits to try, from most to least detailed.
  ///
  /// Consequences are dropped before their causes, past events before commands, and tasks last. The summary always stays.
  static func all(for answer: ShortAnswer) -> [DisplayLimits] {
    var limits = DisplayLimits()
    var candidates = [limits]
    // Each cut makes a candidate, which has all earlier changes of `limits`.
    func cut(_ change: (inout DisplayLimits) -> Void) {
      change(&limits)
      candidates.append(limits)
    }
    func shorten(_ title: WordingAnswer, to minCount: Int) {
      guard let part = answer.parts.first(where: { $0.title == title }) else { return }
      let count = min(part.entries.count, ShortAnswerText.maxEntries)
      for fewer in stride(from: count - 1, through: minCount, by: -1) {
        cut { $0.entries[title] = fewer }
      }
    }
    cut { $0.hasLesserHarm = false }
    cut { $0.linesPerEntry = 3 }
    cut { $0.minWeight = .context }
    cut { $0.hasHint = false }
    cut { $0.hasWideColumn = false }
    cut { $0.advisesMinor = false }
    cut { $0.linesPerEntry = 2 }
    cut { $0.minWeight = .fault }
    let hasToDo = answer.parts.contains { $0.title == .leftToDo }
    let longest = answer.parts.flatMap(\.entries).map(\.commands.count).max() ?? 0
    // Space freed by dropping commands goes back to past events.
    for commands in [3] + [1, 0].filter({ $0 < longest }) {
      limits.linesPerEntry = 2
      limits.hasClosing = true
      limits.entries = [:]
      limits.advised = [:]
      cut { $0.commands = commands }
      cut { $0.linesPerEntry = 1 }
      shorten(.happened, to: 1)
      cut { $0.hasClosing = false }
      limits.hasClosing = true
      cut { $0.entries[.happened] = 0 }
      cut { $0.hasClosing = false }
      // Next to a summary, the commands fit only at the cost of advice on things to check.
      if hasToDo, commands > 0, longest > 0, answer.lead != nil {
        cut { $0.advised[.toCheck] = 0 }
        shorten(.toCheck, to: 0)
      }
    }
    let barest = limits.commands
    for fewer in hasToDo ? [2, 1, 0] : [2, 1] { cut { $0.advised[.toCheck] = fewer } }
    cut { $0.advised[.risks] = 0 }
    cut { $0.hasShortAdvice = false }
    shorten(.risks, to: 1)
    shorten(.toCheck, to: 1)
    guard hasToDo else {
      // An answer names at least one task, if need be with only the start of its advice.
      limits.entries[.toCheck] = nil
      limits.hasShortAdvice = true
      cut { $0.advised[.toCheck] = 0 }
      shorten(.toCheck, to: 1)
      return candidates
    }
    // If no item to check fits anyway, give the space to the commands.
    limits.entries[.toCheck] = 0
    for commands in [3, barest] { cut { $0.commands = commands } }
    limits.hasShortAdvice = true
    for fewer in [2, 1] { cut { $0.advised[.leftToDo] = fewer } }
    shorten(.leftToDo, to: 1)
    return candidates
  }
}
