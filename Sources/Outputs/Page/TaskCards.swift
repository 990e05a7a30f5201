import Primitives

/// Builds the page's cards of tasks.
struct TaskCards: SectionBuilder {
  let wording: Wording

  /// One card per task entry, listing each affected instance with its command.
  func cards(_ tasks: [Diagnosis.Task]) -> [HTMLPage.TaskCard] {
    tasks.grouped(by: \.checklistGroup).flatMap { alike in
      let subjects = alike.map { $0.asFinding(among: facts.findings).subject }
      // The card states the problem, so an item repeats it only if its name does not distinguish it.
      let areNamesEnough = Set(subjects).count == alike.count
      let items = alike.compactMap { task -> HTMLPage.CardItem? in
        if case .nodeProblem = task.source, task.command == nil { return nil }
        guard alike.count > 1 || task.command != nil else { return nil }
        let finding = task.asFinding(among: facts.findings)
        let name = task.command != nil || areNamesEnough ? wording.name(finding.subject) : nil
        return HTMLPage.CardItem(
          name: name ?? wording.localized(finding.title),
          command: task.command.map { words.text($0) })
      }
      return ShortAnswerBuilder(wording).entries(alike).map { entry in
        HTMLPage.TaskCard(
          says: entry.paragraph(words),
          footnote: [entry.time ?? RichText(), wording.links(entry.evidence, limit: 2)].joined(
            separator: " · "),
          items: Array(items.prefix(PageBuilder.maxRows)),
          leftOut: max(0, items.count - PageBuilder.maxRows))
      }
    }
  }
}
