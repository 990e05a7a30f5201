import Primitives

/// The checklist of an incident: its open tasks, what to investigate, and how to prevent it.
struct IncidentActions {
  /// The checklist, followed by the commands of its tasks.
  let blocks: [DocumentBlock]

  private typealias OpenTask = (text: RichText, commands: [String])

  /// The number of commands of an incident that a report without `--appendix` shows.
  private static let maxCommands = 12

  init(_ incident: Incident, followUp: [RichText], _ wording: Wording) {
    var items: [RichText] = []
    var commands: [String] = []
    for task in Self.openTasks(incident, wording) {
      if wording.options.hasAppendix || commands.count + task.commands.count <= Self.maxCommands {
        items.append(task.text)
        commands += task.commands
      } else {
        let note = wording.words(WordingAction.commandsDeferred(count: task.commands.count))
        items.append(task.text + wording.words.gap + note)
      }
    }
    items += followUp
    blocks = items.isEmpty ? [] : [.checklist(items)] + Self.blocks(ofCommands: commands)
  }

  /// One block with a line for each command; empty if there are none.
  static func blocks(ofCommands commands: [String]) -> [DocumentBlock] {
    commands.isEmpty ? [] : [.command(commands.joined(separator: "\n"))]
  }

  /// One item for each group of similar tasks, with the advice of the short answer.
  private static func openTasks(_ incident: Incident, _ wording: Wording) -> [OpenTask] {
    guard !incident.tasks.isEmpty else { return [] }
    let words = wording.words
    let summary = IncidentSummary(incident, wording).selection()
    // The step for an empty service does not depend on the nodes that noticed it.
    let tasks = incident.tasks.map { task -> Diagnosis.Task in
      guard case .open(var issue) = task.source, issue.kind == .empty else { return task }
      issue.nodes = []
      return Diagnosis.Task(isCertain: task.isCertain, source: .open(issue))
    }
    let groups = tasks.grouped(by: \.isCertain).flatMap { $0.grouped(by: \.checklistGroup) }
    return groups.flatMap { alike in
      let needsReason = incident.harm.isWidespread || !alike[0].isCovered(by: summary, in: incident)
      return ShortAnswerBuilder(wording).entries(alike).map { entry in
        var texts = [label(of: alike, wording), entry.advice]
        if entry.advice.isEmpty {
          texts.append(entry.lines(words)[0])
        } else if needsReason {
          texts.append(words(WordingAction.reason(text: entry.gist ?? RichText())))
        }
        return (text: texts.joined(separator: words.gap), commands: entry.commands)
      }
    }
  }

  /// The urgency of the tasks, with the instances or services to which their advice refers.
  private static func label(of alike: [Diagnosis.Task], _ wording: Wording) -> RichText {
    let subjects = alike.compactMap { task -> Facts.Subject? in
      switch task.source {
      case .open(let issue): issue.subject.short
      case .finding(let finding) where !finding.isAboutCalls: finding.subject.short
      case .finding, .nodeProblem: nil
      }
    }.filter(\.isNamed).distinct
    let words = wording.words
    guard !subjects.isEmpty else { return words(alike[0].isCertain ? WordingAction.now : .check) }
    let names = wording.abbreviatedList(
      subjects.map(wording.subject), Wording.maxNames + 1, separator: words.listComma)
    return words(alike[0].isCertain ? WordingAction.nowFor(names: names) : .checkFor(names: names))
  }
}

extension Diagnosis.Task {
  /// Whether the summary already describes the problem.
  fileprivate func isCovered(by summary: StatementSelection, in incident: Incident) -> Bool {
    switch source {
    case .open(let issue) where summary.has(.item(issue.id)): true
    case .open(let issue): issue.operation.map { summary.has(.item($0)) } ?? (incident.host != nil)
    case .finding(let error) where error.isLoggedError:
      error.id == incident.mainFinding?.id && summary.has(.item(error.id))
    case .finding(let finding): summary.has(.item(finding.id))
    case .nodeProblem(let problem): summary.has(.item(problem.id))
    }
  }
}
