internal import Analysis

/// Incidents in the order of their importance, each with its findings.
extension ReportSections {
  func incidents() -> [DocumentBlock] {
    section(.incidents, index.incidentGroups.enumerated().map { incidentBlock($1, $0 + 1) })
  }

  private func incidentBlock(_ story: [Report.Incident], _ number: Int) -> DocumentBlock {
    let incident = story[0]
    let findings = index.findingsInOrder(of: incident)
    let alike = findings.first.map { index.alike($0, in: incident) } ?? []
    // The main finding of each other incident, with its similar findings.
    let others = story.dropFirst().flatMap { other in
      index.lead(of: other).map { [$0] + index.alike($0, in: other) } ?? []
    }
    let count = alike.count + others.count
    let severity = chip(incident.severity)
    var blocks = span(of: story, 1 + count)
    if let first = findings.first, findings.count == 1 + alike.count {
      blocks += finding(first) + brief(alike + others)
    } else {
      blocks += [about(incident)] + findingBlocks(findings, of: incident) + brief(others)
    }
    return .part(
      "\(number). \(severity)\(words.colon)\(localized(incident.title))\(self.similarSuffix(count))",
      level: 3,
      blocks)
  }

  /// A paragraph with the incident's time range and subjects.
  private func about(_ incident: Report.Incident) -> DocumentBlock {
    var subjects: [RichText] = []
    for one in incident.subjects.map({ subject($0) }) where !subjects.contains(one) {
      subjects.append(one)
    }
    let names = abbreviatedList(subjects, 6, separator: words.comma)
    return .paragraph([interval(incident.interval), names].joined(separator: " · "))
  }

  /// A paragraph with the count and overall time range of a recurring incident.
  private func span(of story: [Report.Incident], _ count: Int) -> [DocumentBlock] {
    let all = story.map(\.interval)
    guard story.count > 1, let from = all.compactMap(\.from).min(),
      let to = all.compactMap({ $0.to ?? $0.from }).max()
    else { return [] }
    let places: [String: RichText] = ["count": "\(count)", "from": moment(from), "to": moment(to)]
    return [.paragraph(words(WordingNote.ofKind, places))]
  }

  /// An incident's findings: the first of each kind in full, then similar ones briefly.
  ///
  /// Notices that accompany a fault are only context, so they get one line each.
  private func findingBlocks(_ findings: [Report.Finding], of incident: Report.Incident)
    -> [DocumentBlock]
  {
    var blocks: [DocumentBlock] = []
    var seen: Set<String> = []
    var full = 0
    var left = 0
    let minSeverity = min(incident.severity, .warning)
    // Resolved consequences of a node problem are already listed with that problem.
    let inFull = findings.enumerated().filter { place, item in
      item.severity >= minSeverity
        && (place == 0 || item.healed == false || !index.consequenceIDs.contains(item.id))
    }.map(\.element)
    for item in inFull where seen.insert(item.id).inserted {
      let alike = index.alike(item, in: incident).filter { !seen.contains($0.id) }
      seen.formUnion(alike.map(\.id))
      full += 1
      guard full <= ReportSections.findingsPerIncident else {
        left += 1 + alike.count
        continue
      }
      let details = finding(item)
      blocks +=
        item.title == incident.title ? details : [.part(localized(item.title), level: 4, details)]
      blocks += brief(alike)
    }
    return blocks + brief(findings.filter { !seen.contains($0.id) }) + leftOut(left)
  }

  /// Lists similar findings, one per line: all of a few, or examples of many.
  private func brief(_ alike: [Report.Finding]) -> [DocumentBlock] {
    guard !alike.isEmpty else { return [] }
    let shown =
      alike.count > ReportSections.maxSimilarFindings ? ReportSections.examples : alike.count
    let items = alike.prefix(shown).map { item in
      [
        localized(item.title), words(item.verdict) + healed(item), interval(item.interval),
        measured(item.measured), links(item.evidence, limit: 1),
      ].joined(separator: " · ")
    }
    return [.list(items)]
      + leftOut(alike.count - shown, like: alike.dropFirst(shown).first?.subject)
  }

  /// The maximum number of similar findings listed completely; longer lists are cut to `examples`.
  static let maxSimilarFindings = 20
  static let examples = 5

  /// The maximum number of findings shown in full per incident; the JSON report has them all.
  private static let findingsPerIncident = 40
  private static let looseInFull = 20

  /// The section for findings outside incidents: in full from `notice` severity up, and the rest in a table.
  func looseFindings() -> [DocumentBlock] {
    let full = index.ungroupedFindings.filter { $0.severity >= .notice }
    let blocks = full.prefix(ReportSections.looseInFull).map { item in
      DocumentBlock.part(localized(item.title), level: 3, finding(item))
    }
    let rest =
      full.dropFirst(ReportSections.looseInFull)
      + index.ungroupedFindings.filter { $0.severity < .notice }
    return section(.otherFindings, blocks + examples(of: Array(rest)))
  }

  /// A table with a few findings of each kind, followed by the counts of the omitted ones.
  private func examples(of findings: [Report.Finding]) -> [DocumentBlock] {
    let isMany = findings.count > ReportSections.maxSimilarFindings
    let kinds = findings.grouped {
      isMany ? "\($0.severity.rawValue) \($0.kind)" : ""
    }
    let maxPerKind = isMany ? ReportSections.examples : findings.count
    let rows = kinds.flatMap { $0.prefix(maxPerKind) }.map { item in
      [
        chip(item.severity), localized(item.title), words(item.verdict), interval(item.interval),
        links(item.evidence, limit: 3),
      ]
    }
    let left = kinds.filter { $0.count > maxPerKind }.map {
      localized($0[0].title) + similarSuffix($0.count - 1)
    }
    return table([.severity, .title, .verdict, .when, .evidence], rows)
      + (left.isEmpty ? [] : [.list(left)])
      + leftOut(findings.count - rows.count, like: findings.last?.subject)
  }
}

/// The details of one finding: certainty, nodes, time, advice and alternative causes.
extension ReportSections {
  /// The blocks below a finding's title.
  func finding(_ finding: Report.Finding) -> [DocumentBlock] {
    let what: [RichText] = [
      .strong(words(finding.verdict)), words(finding.severity), .code(finding.rule),
    ]
    let facts = [
      what.joined(separator: words.comma) + healed(finding), roles(finding.nodes),
      interval(finding.interval), measured(finding.measured),
      links(finding.evidence, limit: ReportSections.linesOfFinding),
    ]
    let pages = finding.references.map {
      $0.hasPrefix("https://") ? RichText(.link($0)) : .code($0)
    }
    .joined(separator: " ")
    let see = pages.isEmpty ? pages : words(WordingHeading.reference) + words.colon + pages
    let says = [asSentence(localized(finding.text)), see].joined(separator: " ")
    return [.paragraph(facts.joined(separator: " · "))] + (says.isEmpty ? [] : [.paragraph(says)])
      + steps(finding.advice.map { localized($0) }) + alternatives(finding)
  }

  /// The maximum number of evidence links per finding; the JSON report has them all.
  private static let linesOfFinding = 3

  /// Formats advice: one step as a sentence, several as a numbered list.
  private func steps(_ steps: [RichText]) -> [DocumentBlock] {
    let title = words(WordingHeading.advice)
    guard steps.count > 1 else {
      return steps.map { .paragraph("\(RichText.strong(title + words.closingColon)) \($0)") }
    }
    return [.paragraph(.strong(title)), .list(steps, isNumbered: true)]
  }

  /// A suffix that says whether the finding was resolved; empty if that does not apply.
  func healed(_ finding: Report.Finding) -> RichText {
    guard let healed = finding.healed else { return RichText() }
    return words.comma + words(healed ? WordingTerm.healed : .notHealed)
  }

  /// The finding's alternative causes; empty if the section of its operation lists them.
  private func alternatives(_ finding: Report.Finding) -> [DocumentBlock] {
    guard index.operation(of: finding) == nil else { return [] }
    let causes = causes(finding.alternatives)
    return causes.isEmpty
      ? [] : [.paragraph(.strong(words(WordingHeading.excluded))), .list(causes)]
  }

  /// Describes the causes that are at least possible, and one commonly suspected cause that is ruled out.
  func causes(_ causes: [Report.Cause]) -> [RichText] {
    let open = causes.filter { $0.verdict >= .possible }.sorted { $0.verdict > $1.verdict }
    guard !open.isEmpty else { return [] }
    let refuted = ReportSections.suspects.compactMap { suspect in
      causes.first { $0.cause == suspect.rawValue && $0.verdict == .ruledOut }
    }.prefix(1).map(describeCause)
    // If there are more certain causes, only name the merely possible ones.
    let maybe = open.filter { $0.verdict == .possible }
    guard maybe.count > 1, maybe.count < open.count else {
      return open.map(describeCause) + refuted
    }
    let possible =
      words(Report.Verdict.possible) + words.colon
      + maybe.map { causeName($0.cause) }.joined(separator: words.semicolon)
    return open.filter { $0.verdict != .possible }.map(describeCause) + [possible] + refuted
  }

  /// The causes that users suspect most, in order; the first one that is ruled out is reported.
  private static let suspects: [CandidateCause.Name] = [
    .heartbeatAfterOffline, .sync, .staleRead, .offlineForgotten,
  ]

  /// Describes a cause: its certainty, name and explanation.
  private func describeCause(_ cause: Report.Cause) -> RichText {
    let says = [causeName(cause.cause), localized(cause.because)].joined(separator: words.comma)
    return [words(cause.verdict) + words.colon + says, links(cause.evidence, limit: 1)]
      .joined(separator: " ")
  }

  /// A cause's translated name with its identifier, or only the identifier if it has no translation.
  func causeName(_ cause: String) -> RichText {
    let code = RichText.code(cause)
    return CandidateCause.Name(rawValue: cause).map { "\(words($0)) (\(code))" } ?? code
  }

  /// Lists the nodes by role, such as "received/executed node1, affected node2, node3".
  private func roles(_ nodes: Report.NodeRoles) -> RichText {
    let named: [(WordingTerm, String?)] = [
      (.asked, nodes.operated), (.executed, nodes.executed), (.owner, nodes.owner),
      (.from, nodes.from), (.to, nodes.to),
    ]
    // One node in several roles in a row is named once: "asked/executed/owner node1".
    var parts: [RichText] = []
    var roles: [RichText] = []
    for (place, (term, node)) in named.enumerated() {
      guard let node else { continue }
      roles.append(words(term))
      let next = named.dropFirst(place + 1).first { $0.1 != nil }
      guard next?.1 != node || next?.0 == .from || next?.0 == .to else { continue }
      parts.append("\(roles.joined(separator: "/")) \(node)")
      roles = []
    }
    if !nodes.affected.isEmpty {
      parts.append("\(words(WordingTerm.affected)) \(list(nodes.affected))")
    }
    return parts.joined(separator: words.comma)
  }
}

/// The section on problems acknowledged in `--known`.
extension ReportSections {
  /// Lists each kind of acknowledged finding with its reason, and the entries that expired or matched nothing.
  func known(_ whole: Report) -> [DocumentBlock] {
    guard !whole.known.isEmpty else { return [] }
    let details = Dictionary(
      firstOf: whole.findings.map { ($0.id, $0) }
        + whole.nodeProblems.map { ($0.id, $0.asFinding(of: whole)) })
    let items = whole.known.flatMap { entry -> [RichText] in
      let places: [String: RichText] = [
        "because": "\(entry.because)", "until": "\(entry.until ?? "")",
        "entry": codes([entry.rule, entry.about].compactMap(\.self), separator: " "),
      ]
      guard !entry.matches.isEmpty else {
        return [asSentence(words(entry.isExpired ? WordingScope.knownOver : .knownUnused, places))]
      }
      let reason = words(entry.until == nil ? WordingScope.known : .knownUntil, places)
      return kinds(of: entry.matches.compactMap { details[$0] }).map { first, count in
        "\(localized(first.title))\(similarSuffix(count - 1)) · \(reason)"
      }
    }
    return section(.known, [.list(items)])
  }
}
