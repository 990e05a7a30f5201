import Primitives

/// Alike tasks as one entry of the screen.
struct ScreenTask {
  /// Stays the same while tasks join and leave the entry.
  let id: String
  let line: RichText
  /// True if the line begins with the point, so that its end may be cut off.
  let endsWithNames: Bool
  private let tasks: [Diagnosis.Task]

  /// Those to do before those to check, each in the order in which they began, so that new ones do not move the others.
  static func all(_ wording: Wording) -> [ScreenTask] {
    func order(_ alike: [Diagnosis.Task]) -> (Int64, String) {
      let intervals = alike.map { $0.asFinding(among: wording.facts.findings).interval }
      return (Facts.Interval(around: intervals).lowerBound, id(of: alike[0]))
    }
    return wording.tasks.grouped(by: id(of:)).sorted(on: order, by: <)
      .prioritizing { $0[0].isCertain }.map { ScreenTask($0, wording) }
  }

  private static func id(of task: Diagnosis.Task) -> String {
    switch task.source {
    case .open(let issue): "\(task.isCertain) \(issue.kind) \(issue.isUnnamed)"
    case .nodeProblem(let problem): "\(task.isCertain) \(problem.kind?.rawValue ?? "")"
    case .finding(let finding): "\(task.isCertain) \(finding.kind)"
    }
  }

  private init(_ alike: [Diagnosis.Task], _ wording: Wording) {
    let words = wording.words
    let findings = alike.map { $0.asFinding(among: wording.facts.findings) }
    let (label, tone): (WordingScreen, SemanticColor) =
      alike[0].isCertain ? (.toDo, .trouble) : (.toCheck, .warning)
    var line = .toned(words(label), tone) + words.colon
    let point = Self.point(of: alike[0], findings, wording)
    if point == nil, alike.count > 1 { line += "\(alike.count)× " }
    self.line = line + (point.map { words($0) } ?? wording.localized(findings[0].title))
    id = Self.id(of: alike[0])
    endsWithNames = point != nil
    tasks = alike
  }

  /// A sentence about the findings of tasks like this one that ends with their names; nil if there is none.
  private static func point(
    of task: Diagnosis.Task, _ findings: [Facts.Finding], _ wording: Wording
  )
    -> WordingScreen?
  {
    let count = findings.count
    let services = findings.compactMap(\.subject.service).distinct
    let affected = Set(findings.flatMap(\.nodes.affected)).sorted()
    let nodes = wording.abbreviatedList(affected, Wording.maxNames)
    var names: RichText {
      guard count > 1 else { return wording.subject(findings[0].subject.short) }
      return services.isEmpty ? nodes : wording.abbreviatedList(services, Wording.maxNames)
    }
    switch task.source {
    case .open(let issue) where issue.kind == .stillShown && !issue.isUnnamed && !affected.isEmpty:
      return task.isCertain
        ? .stillOnline(count: count, names: names, nodes: nodes)
        : .mayBeOnline(count: count, names: names, nodes: nodes)
    case .open(let issue) where issue.kind == .empty && !services.isEmpty:
      return .emptyServices(count: count, names: names)
    case .finding(let finding) where count > 1 && !finding.isLoggedError:
      let what = finding.knownRule?.descriptor.texts.summary.message ?? finding.title
      return .alike(count: count, names: names, what: wording.localized(what))
    default: return nil
    }
  }

  /// The task in full: what is wrong, what to do, and each instance with its command.
  func details(_ wording: Wording, _ writer: TextWriter) -> [String] {
    var lines = writer.wrapped(.strong(line))
    for entry in ShortAnswerBuilder(wording).entries(tasks) {
      lines.append("")
      if let time = entry.time { lines += writer.wrapped(.toned(time, .faint)) }
      lines += entry.lines(wording.words).flatMap { writer.wrapped($0) }
    }
    guard tasks.count > 1 || tasks[0].command != nil else { return lines }
    lines.append("")
    for task in tasks {
      let finding = task.asFinding(among: wording.facts.findings)
      let name = wording.name(finding.subject.short).map {
        [$0, wording.list(finding.nodes.affected)].joined(separator: " · ")
      }
      lines += writer.wrapped(name ?? wording.localized(finding.title), prefix: "- ")
      guard let commands = task.command else { continue }
      for command in wording.words.text(commands).split(separator: "\n") {
        lines += Self.continued(Escaping.terminal(String(command)), width: writer.width)
      }
    }
    return lines
  }

  /// Breaks a command into lines that a shell joins again, so that it can be copied from the screen.
  static func continued(_ command: String, width: Int) -> [String] {
    var lines: [String] = []
    var line = ""
    var isQuoted = false
    var isEscaped = false
    for character in command {
      if !isEscaped, TextColumns.width(line) >= max(2, width - 4) {
        // A backslash does not continue a line between single quotes.
        let quote = isQuoted ? "'" : ""
        lines.append(line + quote + "\\")
        line = quote
      }
      line.append(character)
      if character == "'", !isEscaped { isQuoted.toggle() }
      isEscaped = character == "\\" && !isQuoted && !isEscaped
    }
    return lines + [line]
  }
}
