internal import Analysis

/// The operations section: notable operations in full, and the others in a table.
extension ReportSections {
  private static let inFull = 20
  private static let inTable = 60

  func operations() -> [DocumentBlock] {
    guard !report.operations.isEmpty || !report.uncited.isEmpty else { return [] }
    let weights = report.operations.indices.map(weight)
    var shown = weights.indices.filter { weights[$0] > 0 }.sorted { weights[$0] > weights[$1] }
    if shown.count > ReportSections.inFull {
      shown = shown.grouped(by: similarityKey).flatMap {
        $0.prefix(ReportSections.operationsOfKind)
      }
      shown.removeLast(max(0, shown.count - ReportSections.inFull))
    }
    var blocks = shown.map { operation(report.operations[$0]) }
    let described = Set(shown)
    let others = report.operations.indices.filter { !described.contains($0) }
    let table = others.count <= ReportSections.inTable ? compactTable(others) : kindTable(others)
    blocks += section(.otherOperations, level: 3, table)
    if !report.uncited.isEmpty {
      let counts = report.uncited.sorted { $0.key < $1.key }.map {
        "\(kind($0.key)) \($0.value)" as RichText
      }
      let all = counts.joined(separator: words.comma)
      blocks.append(.paragraph(words(WordingNote.uncited, ["counts": all])))
    }
    for (list, count) in report.omittedCounts.sorted(by: { $0.key < $1.key }) {
      let note = words(WordingNote.cutList, ["list": "\(list)", "count": "\(count)"])
      blocks.append(.paragraph(note))
    }
    return section(.operations, blocks)
  }

  /// How notable the operation at this index is; 0 if it is identified, applied everywhere and has no finding above
  /// `info`.
  private func weight(_ place: Int) -> Int {
    let operation = report.operations[place]
    if let cited = index.worst(of: place), cited.severity >= .notice {
      return 10 + cited.severity.rank
    }
    if operation.effects.contains(where: { $0.state == "not-applied" }) { return 3 }
    if operation.identified != .proved { return 2 }
    return operation.effects.contains { $0.state == "not-evaluable" } ? 1 : 0
  }

  private func operation(_ operation: Report.Operation) -> DocumentBlock {
    var parts = [
      (operation.executedAt ?? operation.requestedAt).map { interval($0.interval) } ?? RichText()
    ]
    if let by = operation.by {
      let who = codes([by.address, by.agent].filter { !$0.isEmpty }, separator: " ")
      parts.append(words(WordingNote.by, ["who": who]))
    }
    if let status = operation.status {
      parts.append(words(WordingNote.statusWas, ["status": "\(status)"]))
    }
    if operation.identified != .proved {
      parts.append(words(WordingNote.decodedSubject, ["verdict": words(operation.identified)]))
    }
    parts.append(links(operation.evidence, limit: 4))
    var blocks: [DocumentBlock] = [.paragraph(parts.joined(separator: " · "))]
    // The effect on each node, such as "node1 (received, executed): took effect within 0.6 s [e4]".
    let effects = groups(of: operation).map { group in
      [group.says, links(group.lines, limit: 2)].joined(separator: " ")
    }
    let items = effects + causes(operation.differential)
    if !items.isEmpty { blocks.append(.list(items)) }
    blocks += candidates(operation)
    return .part(describe(operation), level: 3, blocks)
  }

  /// Describes the operation's effects, grouping nodes with the same result.
  ///
  /// A large group names only a few nodes, first those that received or executed the request.
  private func groups(of operation: Report.Operation) -> [(says: RichText, lines: [String])] {
    let effects = operation.effects.map { (node: $0.node, shown: shown($0), lines: $0.evidence) }
    return effects.grouped(by: \.shown.plainText).map { group in
      var nodes = group.map { one in
        (name: one.node, roles: roles(of: one.node, in: operation).joined(separator: words.comma))
      }
      let isMany = nodes.count > NodeProblemGroup.manyNodes
      if isMany { nodes = nodes.filter { !$0.roles.isEmpty } + nodes.filter(\.roles.isEmpty) }
      let names = nodes.map { name, roles in
        roles.isEmpty ? "\(name)" : "\(name) (\(roles))" as RichText
      }
      let some = abbreviatedList(
        names, isMany ? ShortAnswerBuilder.maxNames : names.count, separator: words.listComma)
      return (some + words.colon + group[0].shown, group.flatMap(\.lines))
    }
  }

  /// The node's roles in the operation: received, executed, or both.
  func roles(of node: String, in operation: Report.Operation) -> [RichText] {
    (node == operation.requestedAt?.node ? [words(WordingTerm.asked)] : [])
      + (node == operation.executedAt?.node ? [words(WordingTerm.executed)] : [])
  }

  /// Describes an operation's effect on one node: applied with its delay, not applied, unchanged or unknown.
  private func shown(_ effect: Report.NodeEffect) -> RichText {
    let reason = effect.reason.map { localized($0) } ?? RichText()
    switch effect.state {
    case "applied":
      let says = words(WordingNote.inEffect, ["time": duration(effect)])
      return [says, reason].joined(separator: words.comma)
    case "not-applied":
      return [.strong(words(WordingTerm.notApplied)), reason].joined(separator: words.colon)
    // The reason is enough: the state was already set, or the instance was absent.
    case "unchanged": return reason.isEmpty ? words(WordingTerm.unchanged) : reason
    default: return [words(Report.Verdict.notEvaluable), reason].joined(separator: words.colon)
    }
  }

  private func candidates(_ operation: Report.Operation) -> [DocumentBlock] {
    guard !operation.candidates.isEmpty else { return [] }
    let items = operation.candidates.map { candidate in
      let verdict = words(candidate.verdict)
      let what = words(
        WordingNote.operationUnplaced,
        ["kind": kind(candidate.kind), "what": subject(candidate.subject)])
      return "\(verdict)\(words.colon)\(what) \(links(candidate.evidence, limit: 4))" as RichText
    }
    return [.paragraph(words(WordingHeading.candidates) + words.closingColon), .list(items)]
  }

  /// A grouping key for similar operations: kind, status, effects on the nodes, and worst finding.
  private func similarityKey(_ place: Int) -> String {
    let operation = report.operations[place]
    let worst = index.worst(of: place).map { "\($0.severity.rawValue) \($0.kind)" }
    let states = operation.effects.map(\.state).sorted().joined(separator: " ")
    return "\(operation.kind) \(operation.status ?? 0) \(states) \(worst ?? "")"
  }

  /// The number of examples shown in full per kind if there are more than `inFull` notable operations.
  private static let operationsOfKind = 2

  private func compactTable(_ places: [Int]) -> [DocumentBlock] {
    let rows = places.map { report.operations[$0] }.map { operation in
      [
        moment(operation.began), kind(operation.kind), subject(operation.subject),
        status(operation), weight(of: operation) ?? shownEach(operation),
        links(operation.evidence, limit: 3),
      ]
    }
    return table([.time, .operation, .subject, .status, .shown, .evidence], rows)
  }

  /// A table with one row per kind of operation, using the first as the example.
  private func kindTable(_ places: [Int]) -> [DocumentBlock] {
    let kinds = places.grouped(by: similarityKey).sorted { $0.count > $1.count }
    let described = kinds.prefix(ReportSections.inTable)
    let cells = described.map { one in
      let operation = report.operations[one[0]]
      return [
        kind(operation.kind), status(operation), "\(one.count)", moment(operation.began),
        moment(report.operations[one[one.count - 1]].began), subject(operation.subject),
        shownEach(operation), links(operation.evidence, limit: 3),
      ]
    }
    let headings: [WordingHeading] = [
      .operation, .status, .count, .first, .last, .example, .shown, .evidence,
    ]
    let last = places.last.map { report.operations[$0].subject }
    return table(headings, cells) + leftOut(places.count - described.count, like: last)
  }

  private func status(_ operation: Report.Operation) -> RichText {
    operation.status.map { "\($0)" } ?? RichText()
  }

  private func shownEach(_ operation: Report.Operation) -> RichText {
    guard operation.effects.count <= NodeProblemGroup.manyNodes else {
      return abbreviatedList(
        groups(of: operation).map(\.says), ShortAnswerBuilder.maxNames, separator: words.semicolon)
    }
    return operation.effects.map { "\($0.node)\(words.colon)\(shown($0))" }
      .joined(separator: words.comma)
  }
}

/// The timeline section, built from the log lines that findings and operations cite.
extension ReportSections {
  private static let steps = 60

  func timeline() -> [DocumentBlock] {
    let (chosen, labels) = labels()
    let steps = records(chosen).filter { $0.at != nil }.sorted { $0.at ?? 0 < $1.at ?? 0 }
    let rows = steps.map {
      [moment($0.at), cell($0, labels[$0.id] ?? .code($0.message.clippedInside(to: 100)))]
    }
    return section(.timeline, table([.time, .what], rows))
  }

  /// Selects the timeline's log lines, and labels those that belong to an operation.
  ///
  /// Lines of findings from `notice` severity up are chosen first, worst first, then lines of their operations.
  private func labels() -> (chosen: Set<String>, labels: [String: RichText]) {
    var chosen = findingLines()
    var labels: [String: RichText] = [:]
    func add(_ id: String, _ label: @autoclosure () -> RichText) {
      guard labels[id] == nil, report.evidence[id] != nil else { return }
      if chosen.count < ReportSections.steps { chosen.insert(id) }
      if chosen.contains(id) { labels[id] = label() }
    }
    for (place, operation) in report.operations.enumerated() {
      guard let worst = index.worst(of: place), worst.severity >= .notice else { continue }
      func what() -> RichText { "\(kind(operation.kind)) \(subject(operation.subject))" }
      var described: Set<String> = []
      for id in operation.evidence {
        guard let node = report.evidence[id]?.node, described.insert(node).inserted else {
          continue
        }
        let roles = roles(of: options.clean(node), in: operation).joined(separator: words.comma)
        add(id, roles.isEmpty ? what() : "\(roles)\(words.colon)\(what())")
      }
      for effect in operation.effects where effect.state == "applied" {
        for id in effect.evidence {
          add(id, "\(words(WordingTerm.applied))\(words.colon)\(what())")
        }
      }
    }
    return (chosen, labels)
  }

  /// The id of the first cited line of each finding from `notice` severity up.
  ///
  /// This covers the first incident of each kind, then the findings outside incidents.
  private func findingLines() -> Set<String> {
    var lines: Set<String> = []
    for finding in index.incidentGroups.flatMap({ index.findings(of: $0[0]) })
      + index.ungroupedFindings
    where finding.severity >= .notice && lines.count < ReportSections.steps {
      if let id = finding.evidence.first, report.evidence[id] != nil { lines.insert(id) }
    }
    return lines
  }

  /// A timeline cell of the form "node1: label", with the original timestamp if the node's clock was corrected.
  private func cell(_ step: Report.Evidence, _ label: RichText) -> RichText {
    let node = report.nodes.first { $0.id == step.node }
    let described: RichText = "\(step.node)\(words.colon)\(label) \(link(step.id))"
    guard node?.isCorrected == true, !step.written.isEmpty else { return described }
    return "\(described) (\(words(WordingHeading.written)) \(RichText.code(step.written)))"
  }
}

extension Report.Node {
  /// True if the node's clock correction is large enough for a reader to notice.
  var isCorrected: Bool { (clock?.appliedMs ?? 0).magnitude >= 100 }
}

extension Report.Evidence {
  /// The record's location as `file:line`, or `archive!member:line`.
  var location: String { (member.map { "\(file)!\($0)" } ?? file) + ":\(line)" }

  /// The first line without timestamp and level; for an access log line, the part from the request on.
  var message: String {
    let first = text.prefix { $0 != "\n" && $0 != "\r\n" }
    if !written.isEmpty, first.hasPrefix(written) {
      let rest = first.dropFirst(written.count).drop { $0 == " " || $0 == "|" }
      let level = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"].first { rest.hasPrefix($0 + " ") }
      return String(rest.dropFirst(level?.count ?? 0).drop { $0 == " " })
    }
    guard let request = first.firstRange(of: "] \"") else { return String(first) }
    return String(first[first.index(request.lowerBound, offsetBy: 2)...])
  }
}
