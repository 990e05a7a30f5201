import Primitives

/// Builds the page's cards of tasks.
struct TaskCards: SectionBuilder {
  let wording: Wording

  /// One card per task entry, listing each affected instance with its command.
  func cards(_ tasks: [Diagnosis.Task]) -> [HTMLPage.TaskCard] {
    tasks.grouped(by: \.checklistGroup).flatMap { alike in
      let items = items(alike)
      return ShortAnswerBuilder(wording).entries(alike).map { entry in
        let footnote = [entry.time, wording.links(entry.evidence, limit: 2)].compactMap(\.self)
        return HTMLPage.TaskCard(
          says: entry.paragraph(words), footnote: footnote.joined(separator: " · "),
          items: Array(items.prefix(PageBuilder.maxRows)),
          leftOut: max(0, items.count - PageBuilder.maxRows))
      }
    }
  }

  /// The card states the problem, so an item repeats it only if its name does not distinguish it.
  private func items(_ alike: [Diagnosis.Task]) -> [HTMLPage.CardItem] {
    let findings = alike.map { $0.asFinding(among: facts.findings) }
    let areNamesEnough = Set(findings.map(\.subject)).count == alike.count
    return zip(alike, findings).compactMap { task, finding in
      var name: RichText { wording.name(finding.subject) ?? wording.localized(finding.title) }
      if let command = task.command { return .init(name: name, command: words.text(command)) }
      if case .nodeProblem = task.source { return nil }
      guard alike.count > 1 else { return nil }
      return .init(name: areNamesEnough ? name : wording.localized(finding.title))
    }
  }
}
