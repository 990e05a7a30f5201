import Detectors

/// The checklist of an incident: its open tasks, what to investigate, and how to prevent it.
struct IncidentActions {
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

  init(_ incident: Incident, _ sections: ReportSections) {
    let words = sections.words
    var tasks = Self.openTasks(incident, sections)
    let followUp = sections.items(.action, of: sections.statements(of: incident))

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
        words.gap + words(WordingAction.commandsDeferred(count: task.commands.count))
    }
    var items = tasks.prefix(shown).map(\.text)
    if shown < tasks.count {
      let note = words(WordingAction.deferred(count: tasks.count - shown))
      items.append(words(WordingAction.now) + words.gap + sections.sentence(note, during: incident))
      deferred += Self.blocks(tasks[shown...].map(\.text), tasks[shown...].flatMap(\.commands))
    }
    blocks = Self.blocks(items + followUp, commands)
  }

  private static func blocks(_ items: [RichText], _ commands: [String]) -> [DocumentBlock] {
    (items.isEmpty ? [] : [.checklist(items)])
      + (commands.isEmpty ? [] : [.command(commands.joined(separator: "\n"))])
  }

  /// One item for each group of similar tasks, with the advice of the short answer.
  private static func openTasks(_ incident: Incident, _ sections: ReportSections) -> [OpenTask] {
    guard !incident.tasks.isEmpty else { return [] }
    let (builder, covered) = (
      ShortAnswerBuilder(sections), IncidentSummary(incident, sections).selection()
    )
    // The step for an empty service does not depend on the nodes that noticed it.
    let tasks = incident.tasks.map { task -> Report.Task in
      guard case .open(var issue) = task.source, issue.kind == .empty else { return task }
      issue.nodes = []
      return Report.Task(isCertain: task.isCertain, source: .open(issue))
    }
    return tasks.grouped(by: \.isCertain).flatMap { $0.grouped(by: \.group) }.flatMap {
      alike in
      builder.entries(alike).map { entry in
        let reason = sections.words(WordingAction.reason(text: entry.gist ?? RichText()))
        let texts =
          entry.advice.isEmpty
          ? [entry.lines(sections.words)[0]]
          : [entry.advice] + (alike[0].isCovered(by: covered, in: incident) ? [] : [reason])
        return OpenTask(
          text: ([label(of: alike, sections)] + texts).joined(separator: sections.words.gap),
          commands: entry.commands)
      }
    }
  }

  /// The urgency of the tasks, with the instances or services to which their advice refers.
  private static func label(of alike: [Report.Task], _ sections: ReportSections) -> RichText {
    let subjects = alike.compactMap { task -> Report.Subject? in
      switch task.source {
      case .open(let issue): issue.subject.short
      case .finding(let finding): finding.calls == nil ? finding.subject.short : nil
      case .nodeProblem: nil
      }
    }.filter { $0.service != nil || $0.ip != nil }.distinct
    let (words, isCertain) = (sections.words, alike[0].isCertain)
    guard !subjects.isEmpty else { return words(isCertain ? WordingAction.now : .check) }
    let names = sections.abbreviatedList(
      subjects.map { sections.subject($0) }, ReportSections.maxNames + 1,
      separator: words.listComma)
    return words(isCertain ? WordingAction.nowFor(names: names) : .checkFor(names: names))
  }
}

extension Report.Task {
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
