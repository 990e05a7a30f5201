import Primitives

/// The account of the input: coverage, clocks, skipped files and checks, and how to reproduce the report.
struct InputAppendix: SectionBuilder {
  /// The maximum number of log gaps listed per node.
  private static let maxGaps = 3
  /// The maximum number of skipped files named per reason; the JSON report has them all.
  private static let filesPerReason = 12
  /// The maximum number of rows in a table of files.
  private static let fileRows = 200
  /// The number of most frequent harmless patterns to list.
  private static let harmlessKinds = 5

  let wording: Wording

  /// The log coverage section, with one row per node.
  func coverage() -> [DocumentBlock] {
    let nodes = facts.nodes.filter { !$0.logs.isEmpty }
    guard !nodes.isEmpty else { return [] }
    var blocks = wording.table([.node, .when, .records, .gaps], of: nodes) { node in
      let gaps = node.logs.flatMap { log in
        log.gaps.map { "\(log.log) \(wording.interval($0))" as RichText }
      }
      return [
        words(node.id), wording.interval(Facts.Interval(around: node.logs.map(\.span))),
        node.logs.map(records).joined(separator: words.comma),
        wording.abbreviatedList(gaps, Self.maxGaps, separator: words.comma),
      ]
    }
    blocks += byteTotals()
    let lossy = Set(nodes.flatMap(\.logs).filter(\.lossy).map(\.log)).sorted()
    if !lossy.isEmpty {
      let logs = wording.list(lossy.map { InputText($0) })
      blocks.append(.paragraph(words(WordingCoverage.lossy(logs: logs))))
    }
    return wording.section(.coverage, level: 4, blocks)
  }

  /// A log's name and record count, such as "naming-server 123", with the number of unmatched records.
  private func records(of log: Facts.LogCoverage) -> RichText {
    let all: RichText = "\(log.log) \(log.records)"
    guard log.unmatched > 0 else { return all }
    return "\(all) (\(words(WordingCoverage.unknown(count: log.unmatched))))"
  }

  func clocks() -> [DocumentBlock] {
    guard facts.input != .answers else { return [] }
    let headings: [WordingHeading] = [.node, .addresses, .version, .zone, .clock, .pairs, .applied]
    let table = wording.table(headings, of: facts.nodes) { node in
      let version: RichText = node.version.map { "\(words($0.value)) (\(words($0.basis)))" } ?? "?"
      let zones = node.zone.map(zone).joined(separator: words.comma)
      return [words(node.id), wording.codes(node.addresses, separator: " "), version, zones]
        + clockCells(of: node)
    }
    return wording.section(.clocks, level: 4, table)
  }

  /// The offset of the node's clock, the number of record pairs that show it, and the applied correction.
  private func clockCells(of node: Facts.Node) -> [RichText] {
    guard let clock = node.clock else { return [words(WordingNote.noClock), "", ""] }
    let ahead = WordingNote.ahead(high: signed(clock.highMs), low: signed(clock.lowMs))
    let applied = WordingSync.milliseconds(number: signed(-clock.appliedMs))
    let offset = clock.reference == node.id ? .reference : ahead
    return [words(offset), "\(clock.pairs)", words(applied)]
  }

  private func signed(_ number: Int) -> RichText {
    number < 0 ? "−\(number.magnitude)" : number == 0 ? "0" : "+\(number)"
  }

  private func zone(_ zone: Facts.Zone) -> RichText {
    let basis = words(zone.basis)
    guard let from = zone.from else { return "\(zone.offset) (\(basis))" }
    return words(
      WordingNote.zoneFrom(basis: basis, from: wording.moment(from), offset: zone.offset))
  }

  private func byteTotals() -> [DocumentBlock] {
    let all = facts.coverage
    guard all.bytes > 0 else { return [] }
    var parts = [WordingCoverage.parsed(bytes: all.parsed)]
    if all.unparsed > 0 { parts.append(.unparsed(bytes: all.unparsed)) }
    if all.separators > 0 { parts.append(.separators(bytes: all.separators)) }
    if all.cut > 0 { parts.append(.cut(bytes: all.cut)) }
    if all.skipped > 0 { parts.append(.skipped(bytes: all.skipped)) }
    if all.unreadable > 0 { parts.append(.unreadable(bytes: all.unreadable)) }
    let shares = parts.map { words($0) }.joined(separator: words.comma)
    let total = words(WordingCoverage.total(bytes: all.bytes, files: all.files))
    return [.paragraph(total + words.colon + shares + words.stop)]
  }

  /// The section on skipped files: a table of unrecognised files, and one line for each other reason.
  func skipped() -> [DocumentBlock] {
    let unknown = facts.skipped.filter { $0.reason == .unrecognised }
    let others = Facts.SkipReason.allCases.filter { $0 != .unrecognised }.compactMap { reason in
      skipped(facts.skipped.filter { $0.reason == reason })
    }
    return wording.section(.skipped, level: 4, unrecognised(unknown) + wording.bulleted(others))
  }

  private func unrecognised(_ files: [Facts.SkippedInput]) -> [DocumentBlock] {
    guard !files.isEmpty else { return [] }
    let headings: [WordingHeading] = [.file, .node, .bytes, .lines, .firstLine]
    let table = wording.table(headings, of: files, limit: Self.fileRows) { file in
      [
        words.code(file.file), words(file.node ?? ""), "\(file.bytes)",
        file.lines.map { "\($0)" } ?? "?",
        file.shape.map { .code(words.text($0).clipped(to: 120)) } ?? RichText(),
      ]
    }
    return [.paragraph(words(summary(of: files)))] + table
  }

  /// The common reason for skipping these files.
  private func summary(of files: [Facts.SkippedInput]) -> Message {
    files[0].reason.message(bytes: files.map(\.bytes).reduce(0, +), files: files.count)
  }

  /// A line about the files skipped for one reason, or nil if there are none.
  private func skipped(_ files: [Facts.SkippedInput]) -> RichText? {
    guard !files.isEmpty else { return nil }
    let names = files.map { file in
      let name = words.code(file.file)
      return file.original.map { "\(name) = \(words.code($0))" } ?? name
    }
    let named = wording.abbreviatedList(names, Self.filesPerReason, separator: words.comma)
    return words(summary(of: files)) + words.colon + named
  }

  func late() -> [DocumentBlock] {
    guard !facts.late.isEmpty else { return [] }
    let headings: [WordingHeading] = [.node, .file, .records, .first, .last, .latest]
    let table = wording.table(headings, of: facts.late, limit: Self.fileRows) { item in
      [
        words(item.node), words.code(item.file), "\(item.count)",
        wording.moment(item.interval.from), wording.moment(item.interval.to),
        words(RoundedDuration(item.latestMs)),
      ]
    }
    return wording.section(.late, level: 4, [.paragraph(words(WordingCoverage.late))] + table)
  }

  func notEvaluable() -> [DocumentBlock] {
    let table = wording.table([.rule, .node, .reason, .remedy], of: facts.notEvaluable) { item in
      [.code(item.rule), words(item.node ?? "")]
        + [item.reason, item.remedy].map(wording.localized)
    }
    return wording.section(.notEvaluable, level: 4, table)
  }

  func unmatched() -> [DocumentBlock] {
    let table = wording.table([.log, .shape, .count, .example], of: facts.unmatched) { shape in
      [
        "\(shape.log)", .code(words.text(shape.shape).clipped(to: 200)),
        shape.isExact ? "\(shape.count)" : "≥ \(shape.count)",
        shape.example.map { wording.link($0) } ?? RichText(),
      ]
    }
    return wording.section(.unmatched, level: 4, table)
  }

  func harmless() -> [DocumentBlock] {
    guard !facts.harmless.isEmpty else { return [] }
    let byCount = facts.harmless.sorted { $0.count > $1.count }
    let headings: [WordingHeading] = [.pattern, .count, .meaning]
    let table = wording.table(headings, of: byCount, limit: Self.harmlessKinds) { item in
      [.code(item.pattern), "\(item.count)", wording.localized(item.definition.says.message)]
    }
    let lead = DocumentBlock.paragraph(words(WordingReport.whyHarmless))
    return wording.section(.harmless, level: 4, [lead] + table)
  }

  func inputProblems() -> [DocumentBlock] {
    let items = facts.inputProblems.map { problem in
      words.code(problem.source) + words.colon + wording.localized(problem.message)
    }
    return wording.section(.troubles, level: 4, wording.bulleted(items))
  }

  func reproduce() -> [DocumentBlock] {
    let tool = facts.tool
    let versions = words(
      WordingNote.toolNote(
        name: tool.name, patterns: RichText.code(String(tool.patterns.prefix(16))),
        pcre2: RichText(tool.pcre2), version: RichText(tool.version)))
    var run: [DocumentBlock] = [.paragraph(versions)]
    if !facts.ownOutputs.isEmpty {
      let files = wording.codes(facts.ownOutputs)
      run.append(.paragraph(words(WordingScope.ownOutputs(files: files))))
    }
    let command = ([tool.name] + facts.arguments.map { words.text($0) }).map { Escaping.shell($0) }
    run.append(.command(command.joined(separator: " ")))
    return [.ofRun(run)]
  }
}
