import Primitives

/// The checklist of an incident: its open tasks, what to investigate, and how to prevent it.
struct IncidentActions {
  /// The checklist, followed by the commands of its tasks.
  let blocks: [DocumentBlock]

  private struct OpenTask {
    var text: RichText
    var commands: [String]
  }

  /// The number of commands of an incident that a report without `--appendix` shows.
  private static let maxCommands = 12

  init(_ incident: Incident, followUp: [RichText], _ wording: Wording) {
    var (items, commands): ([RichText], [String]) = ([], [])
    for task in Self.openTasks(incident, wording) {
      if wording.options.hasAppendix || commands.count + task.commands.count <= Self.maxCommands {
        items.append(task.text)
        commands += task.commands
      } else {
        items.append(
          task.text + wording.words.gap
            + wording.words(WordingAction.commandsDeferred(count: task.commands.count)))
      }
    }
    items += followUp
    blocks =
      (items.isEmpty ? [] : [.checklist(items)])
      + (commands.isEmpty ? [] : [.command(commands.joined(separator: "\n"))])
  }

  /// One item for each group of similar tasks, with the advice of the short answer.
  private static func openTasks(_ incident: Incident, _ wording: Wording) -> [OpenTask] {
    guard !incident.tasks.isEmpty else { return [] }
    let (builder, covered) = (
      ShortAnswerBuilder(wording), IncidentSummary(incident, wording).selection()
    )
    // The step for an empty service does not depend on the nodes that noticed it.
    let tasks = incident.tasks.map { task -> Diagnosis.Task in
      guard case .open(var issue) = task.source, issue.kind == .empty else { return task }
      issue.nodes = []
      return Diagnosis.Task(isCertain: task.isCertain, source: .open(issue))
    }
    return tasks.grouped(by: \.isCertain).flatMap { $0.grouped(by: \.checklistGroup) }.flatMap {
      alike in
      builder.entries(alike).map { entry in
        let reason = wording.words(WordingAction.reason(text: entry.gist ?? RichText()))
        let texts =
          entry.advice.isEmpty
          ? [entry.lines(wording.words)[0]]
          : [entry.advice]
            + (alike[0].isCovered(by: covered, in: incident) && !incident.harm.isWidespread
              ? [] : [reason])
        return OpenTask(
          text: ([label(of: alike, wording)] + texts).joined(separator: wording.words.gap),
          commands: entry.commands)
      }
    }
  }

  /// The urgency of the tasks, with the instances or services to which their advice refers.
  private static func label(of alike: [Diagnosis.Task], _ wording: Wording) -> RichText {
    let subjects = alike.compactMap { task -> Facts.Subject? in
      switch task.source {
      case .open(let issue): issue.subject.short
      case .finding(let finding): finding.calls == nil ? finding.subject.short : nil
      case .nodeProblem: nil
      }
    }.filter { $0.service != nil || $0.ip != nil }.distinct
    let (words, isCertain) = (wording.words, alike[0].isCertain)
    guard !subjects.isEmpty else { return words(isCertain ? WordingAction.now : .check) }
    let names = wording.abbreviatedList(
      subjects.map { wording.subject($0) }, Wording.maxNames + 1,
      separator: words.listComma)
    return words(isCertain ? WordingAction.nowFor(names: names) : .checkFor(names: names))
  }
}

extension Diagnosis.Task {
  /// Whether the summary already describes the problem.
  fileprivate func isCovered(by summary: StatementSelection, in incident: Incident) -> Bool {
    switch source {
    case .open(let issue):
      summary.has(.item(issue.id))
        || issue.operation.map { summary.has(.item($0)) } ?? (incident.host != nil)
    case .finding(let finding):
      summary.has(.item(finding.id))
        && !(finding.isLoggedError && finding.id != incident.mainFinding?.id)
    case .nodeProblem(let problem): summary.has(.item(problem.id))
    }
  }
}
