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
    func order(_ alike: [Diagnosis.Task]) -> (Int, Int64, String) {
      let starts = alike.compactMap { $0.asFinding(among: wording.facts.findings).interval.from }
      return (alike[0].isCertain ? 0 : 1, starts.min() ?? .min, id(of: alike[0]))
    }
    return wording.tasks.grouped(by: id(of:)).sorted(on: order, by: <).map {
      ScreenTask($0, wording)
    }
  }

  private static func id(of task: Diagnosis.Task) -> String {
    switch task.source {
    case .open(let one): "\(task.isCertain) \(one.kind) \(one.isUnnamed)"
    case .nodeProblem(let one): "\(task.isCertain) \(one.kind?.rawValue ?? "")"
    case .finding(let one): "\(task.isCertain) \(one.kind)"
    }
  }

  private init(_ alike: [Diagnosis.Task], _ wording: Wording) {
    let (words, isCertain) = (wording.words, alike[0].isCertain)
    let findings = alike.map { $0.asFinding(among: wording.facts.findings) }
    let services = findings.compactMap(\.subject.service).distinct
    let nodes = Set(findings.flatMap(\.nodes.affected)).sorted()
    let (count, nodeList) = (alike.count, wording.abbreviatedList(nodes, Wording.maxNames))
    let names =
      count == 1
      ? wording.subject(findings[0].subject.short)
      : services.isEmpty ? nodeList : wording.abbreviatedList(services, Wording.maxNames)
    var point: RichText?
    switch alike[0].source {
    case .open(let one) where one.kind == .stillShown && !one.isUnnamed && !nodes.isEmpty:
      point = words(
        isCertain
          ? WordingScreen.stillOnline(count: count, names: names, nodes: nodeList)
          : .mayBeOnline(count: count, names: names, nodes: nodeList))
    case .open(let one) where one.kind == .empty && !services.isEmpty:
      point = words(WordingScreen.emptyServices(count: count, names: names))
    case .finding(let one) where alike.count > 1 && !one.isLoggedError:
      let what = wording.localized(one.knownRule?.descriptor.texts.summary.message ?? one.title)
      point = words(WordingScreen.alike(count: count, names: names, what: what))
    default: break
    }
    let title: RichText =
      (alike.count > 1 ? "\(alike.count)× " : "") + wording.localized(findings[0].title)
    let label = words(isCertain ? WordingScreen.toDo : .toCheck)
    line = .toned(label, isCertain ? .trouble : .warning) + words.colon + (point ?? title)
    (id, endsWithNames, tasks) = (Self.id(of: alike[0]), point != nil, alike)
  }

  /// The task in full: what is wrong, what to do, and each instance with its command.
  func details(_ wording: Wording, _ writer: TextWriter) -> [String] {
    var lines = writer.wrapped(.strong(line))
    for entry in ShortAnswerBuilder(wording).entries(tasks) {
      lines +=
        [""]
        + ([entry.time.map { .toned($0, .faint) }].compactMap(\.self) + entry.lines(wording.words))
        .flatMap { writer.wrapped($0) }
    }
    if tasks.count > 1 || tasks[0].command != nil { lines.append("") }
    for task in tasks where tasks.count > 1 || task.command != nil {
      let one = task.asFinding(among: wording.facts.findings)
      let name = wording.name(one.subject.short).map {
        [$0, wording.list(one.nodes.affected)].joined(separator: " · ")
      }
      lines += writer.wrapped(name ?? wording.localized(one.title), prefix: "- ")
      for command in task.command.map(wording.words.text)?.split(separator: "\n") ?? [] {
        lines += Self.continued(Escaping.terminal(String(command)), width: writer.width)
      }
    }
    return lines
  }

  /// Breaks a command into lines that a shell joins again, so that it can be copied from the screen.
  static func continued(_ command: String, width: Int) -> [String] {
    var (lines, isQuoted, isEscaped) = ([""], false, false)
    for character in command {
      if !isEscaped, TextColumns.width(lines[lines.count - 1]) >= max(2, width - 4) {
        // A backslash does not continue a line between single quotes.
        lines[lines.count - 1] += isQuoted ? "'\\" : "\\"
        lines.append(isQuoted ? "'" : "")
      }
      lines[lines.count - 1].append(character)
      if character == "'", !isEscaped { isQuoted.toggle() }
      isEscaped = character == "\\" && !isQuoted && !isEscaped
    }
    return lines
  }
}
