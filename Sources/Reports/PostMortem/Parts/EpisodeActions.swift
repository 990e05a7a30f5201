internal import Analysis

/// The checklist of an episode: its open tasks, what to investigate, and how to prevent it.
struct EpisodeActions {
  /// The checklist, followed by the commands of its tasks.
  private(set) var blocks: [DocumentBlock] = []
  /// The tasks and commands that did not fit, for the appendix.
  private(set) var deferred: [DocumentBlock] = []

  private struct OpenTask {
    var text: RichText
    var commands: [String]
  }

  /// The number of lines that `blocks` may have in markdown.
  static let maxLines = 9
  /// The lines that commands need besides their own: a blank one and two fences.
  private static let fenceLines = 3
  /// The number of commands shown for each of several tasks.
  private static let maxCommands = 2

  init(_ episode: Episode, _ sections: ReportSections) {
    let words = sections.words
    var stated = StatedSentences()
    for earlier in sections.episodes(before: episode) {
      stated.record(EpisodeSummary(earlier, sections).account)
      _ = Self.openTasks(earlier, sections, &stated)
      for step in FollowUpSteps(earlier, sections).reusableAdvice { stated.record(step) }
    }
    stated.record(EpisodeSummary(episode, sections).account)
    var tasks = Self.openTasks(episode, sections, &stated)
    let followUp = FollowUpSteps(episode, sections).items(besides: &stated)

    var commands: [String] = []
    var lines = followUp.count
    var shown = 0
    for (index, task) in tasks.enumerated() {
      let spare = tasks.count == 1 ? Self.maxLines - lines - 1 - Self.fenceLines : 0
      let fits = task.commands.count <= max(spare, Self.maxCommands)
      let own = fits ? task.commands : []
      lines += 1 + own.count + (commands.isEmpty && !own.isEmpty ? Self.fenceLines : 0)
      // Unless this is the last task, the note on the others may need a line.
      guard lines + (index + 1 < tasks.count ? 1 : 0) <= Self.maxLines else { break }
      commands += own
      shown += 1
      guard !fits else { continue }
      deferred += Self.blocks([task.text], task.commands)
      tasks[index].text +=
        words.gap + words(WordingAction.commandsDeferred, ["count": "\(task.commands.count)"])
    }
    var items = tasks.prefix(shown).map(\.text)
    if shown < tasks.count {
      let note = words(WordingAction.deferred, ["count": "\(tasks.count - shown)"])
      items.append(words(WordingAction.now) + words.gap + sections.sentence(note, during: episode))
      deferred += Self.blocks(tasks[shown...].map(\.text), tasks[shown...].flatMap(\.commands))
    }
    blocks = Self.blocks(items + followUp, commands)
  }

  private static func blocks(_ items: [RichText], _ commands: [String]) -> [DocumentBlock] {
    (items.isEmpty ? [] : [.checklist(items)])
      + (commands.isEmpty ? [] : [.command(commands.joined(separator: "\n"))])
  }

  /// The tasks as the short answer merges and words them, so that both count the same.
  private static func openTasks(
    _ episode: Episode, _ sections: ReportSections, _ stated: inout StatedSentences
  ) -> [OpenTask] {
    guard !episode.tasks.isEmpty else { return [] }
    let (builder, words) = (ShortAnswerBuilder(sections), sections.words)
    return episode.tasks.grouped(by: \.isCertain).flatMap { tasks in
      let label = words(tasks[0].isCertain ? WordingAction.now : .check)
      return builder.entries(tasks).map { entry in
        let text = text(of: entry, besides: &stated, words)
        return OpenTask(text: label + words.gap + text, commands: entry.commands)
      }
    }
  }

  /// The task without details that were already stated.
  ///
  /// A task must be complete by itself, so its subject and advice stay: a known one is joined to its neighbour.
  private static func text(
    of entry: ShortAnswer.Entry, besides stated: inout StatedSentences, _ words: Localizer
  ) -> RichText {
    let details = Set(StatedSentences.split(entry.gist?.plainText ?? "").dropFirst())
    var sentences: [String] = []
    var hasNew = false
    for sentence in StatedSentences.split(entry.lines.first?.plainText ?? "") {
      let isNew = !stated.removingRepeats(from: RichText(sentence), gap: words.gap).isEmpty
      guard isNew || !details.contains(sentence) else { continue }
      if !isNew || !hasNew, let previous = sentences.popLast() {
        sentences.append(StatedSentences.withoutStop(previous) + " – " + sentence)
      } else {
        sentences.append(sentence)
      }
      hasNew = hasNew || isNew
    }
    return sentences.map { RichText($0) }.joined(separator: words.gap)
  }
}
