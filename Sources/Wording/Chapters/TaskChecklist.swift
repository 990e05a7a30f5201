import Primitives

/// The open tasks as a checklist, followed by their commands.
struct TaskChecklist: SectionBuilder {
  /// The number of commands that a report without `--appendix` shows.
  private static let maxCommands = 12

  let wording: Wording

  /// Empty without tasks.
  func blocks(of tasks: [Diagnosis.Task]) -> [DocumentBlock] {
    let builder = ShortAnswerBuilder(wording)
    let byUrgency = tasks.map(\.withoutNodesIfEmpty).grouped(by: \.isCertain)
    var items: [RichText] = []
    var commands: [String] = []
    for alike in byUrgency.flatMap({ $0.grouped(by: \.checklistGroup) }) {
      let label = words(alike[0].isCertain ? WordingScreen.toDo : .toCheck)
      for entry in builder.entries(alike) {
        var item = entry.listItem(wording, label: label)
        if wording.options.hasAppendix || commands.count + entry.commands.count <= Self.maxCommands
        {
          commands += entry.commands
        } else {
          item += words.gap + words(WordingAction.commandsDeferred(count: entry.commands.count))
        }
        items.append(item)
      }
    }
    guard !items.isEmpty else { return [] }
    return [.checklist(items)]
      + (commands.isEmpty ? [] : [.command(commands.joined(separator: "\n"))])
  }
}

extension Diagnosis.Task {
  /// The step for an empty service does not depend on the nodes that noticed it.
  fileprivate var withoutNodesIfEmpty: Self {
    guard case .open(var issue) = source, issue.kind == .empty else { return self }
    issue.nodes = []
    return Self(isCertain: isCertain, source: .open(issue))
  }
}
