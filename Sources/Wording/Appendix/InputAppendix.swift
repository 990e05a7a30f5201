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
    let rows = nodes.map { node in
      let gaps = node.logs.flatMap { log in
        log.gaps.map { "\(log.log) \(wording.interval($0))" as RichText }
      }
      return [
        words(node.id), wording.interval(Facts.Interval(around: node.logs.map(\.span))),
        node.logs.map { records(of: $0) }.joined(separator: words.comma),
        wording.abbreviatedList(gaps, Self.maxGaps, separator: words.comma),
      ]
    }
    let lossy = Set(nodes.flatMap(\.logs).filter(\.lossy).map(\.log)).sorted()
    let note = words(WordingCoverage.lossy(logs: wording.list(lossy.map { InputText($0) })))
    return wording.section(
      .coverage, level: 4,
      wording.table([.node, .when, .records, .gaps], rows) + byteTotals()
        + (lossy.isEmpty ? [] : [.paragraph(note)]))
  }

  /// A log's name and record count, such as "naming-server 123", with the number of unmatched records.
  private func records(of log: Facts.LogCoverage) -> RichText {
    let all: RichText = "\(log.log) \(log.records)"
    guard log.unmatched > 0 else { return all }
    return "\(all) (\(words(WordingCoverage.unknown(count: log.unmatched))))"
  }

  func clocks() -> [DocumentBlock] {
    guard facts.input != .answers else { return [] }
    let rows: [[RichText]] = facts.nodes.map { node in
      [
        words(node.id), wording.codes(node.addresses, separator: " "),
        node.version.map { "\(words($0.value)) (\(words($0.basis)))" } ?? "?",
        node.zone.map { zone($0) }.joined(separator: words.comma), clock(of: node),
        node.clock.map { "\($0.pairs)" } ?? RichText(),
        node.clock.map { words(WordingSync.milliseconds(number: signed(-$0.appliedMs))) }
          ?? RichText(),
      ]
    }
    return wording.section(
      .clocks, level: 4,
      wording.table([.node, .addresses, .version, .zone, .clock, .pairs, .applied], rows))
  }

  private func clock(of node: Facts.Node) -> RichText {
    guard let clock = node.clock else { return words(WordingNote.noClock) }
    if clock.reference == node.id { return words(WordingNote.reference) }
    return words(WordingNote.ahead(high: signed(clock.highMs), low: signed(clock.lowMs)))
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

  func byteTotals() -> [DocumentBlock] {
    let all = facts.coverage
    guard all.bytes > 0 else { return [] }
    func part(_ wording: (Int64) -> WordingCoverage, _ bytes: Int64) -> RichText {
      bytes > 0 ? words(wording(bytes)) : RichText()
    }
    let parts = [
      words(WordingCoverage.parsed(bytes: all.parsed)),
      part(WordingCoverage.unparsed, all.unparsed),
      part(WordingCoverage.separators, all.separators), part(WordingCoverage.cut, all.cut),
      part(WordingCoverage.skipped, all.skipped), part(WordingCoverage.unreadable, all.unreadable),
    ]
    let total = words(WordingCoverage.total(bytes: all.bytes, files: all.files))
    return [.paragraph(total + words.colon + parts.joined(separator: words.comma) + words.stop)]
  }

  /// The section on skipped files: a table of unrecognised files, and one line for each other reason.
  func skipped() -> [DocumentBlock] {
    let unknown = facts.skipped.filter { $0.reason == .unrecognised }
    let others = Facts.SkipReason.allCases.filter { $0 != .unrecognised }.compactMap { reason in
      skipped(facts.skipped.filter { $0.reason == reason })
    }
    return wording.section(
      .skipped, level: 4, unrecognised(unknown) + (others.isEmpty ? [] : [.list(others)]))
  }

  private func unrecognised(_ files: [Facts.SkippedInput]) -> [DocumentBlock] {
    guard !files.isEmpty else { return [] }
    let rows: [[RichText]] = files.prefix(Self.fileRows).map { file in
      [
        words.code(file.file), words(file.node ?? ""), "\(file.bytes)",
        file.lines.map { "\($0)" } ?? "?",
        file.shape.map { .code(words.text($0).clipped(to: 120)) } ?? RichText(),
      ]
    }
    return [.paragraph(words(summary(of: files)))]
      + wording.table([.file, .node, .bytes, .lines, .firstLine], rows)
      + wording.leftOut(files.count - Self.fileRows)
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
    let rows: [[RichText]] = facts.late.prefix(Self.fileRows).map { item in
      [
        words(item.node), words.code(item.file), "\(item.count)",
        wording.moment(item.interval.from),
        wording.moment(item.interval.to), words(RoundedDuration(item.latestMs)),
      ]
    }
    return wording.section(
      .late, level: 4,
      [.paragraph(words(WordingCoverage.late))]
        + wording.table([.node, .file, .records, .first, .last, .latest], rows)
        + wording.leftOut(facts.late.count - Self.fileRows))
  }

  func notEvaluable() -> [DocumentBlock] {
    let rows: [[RichText]] = facts.notEvaluable.map { item in
      [
        .code(item.rule), words(item.node ?? ""), wording.localized(item.reason),
        wording.localized(item.remedy),
      ]
    }
    return wording.section(
      .notEvaluable, level: 4, wording.table([.rule, .node, .reason, .remedy], rows))
  }

  func unmatched() -> [DocumentBlock] {
    let rows: [[RichText]] = facts.unmatched.map { shape in
      [
        "\(shape.log)", .code(words.text(shape.shape).clipped(to: 200)),
        shape.isExact ? "\(shape.count)" : "≥ \(shape.count)",
        shape.example.map { wording.link($0) } ?? RichText(),
      ]
    }
    return wording.section(
      .unmatched, level: 4, wording.table([.log, .shape, .count, .example], rows))
  }

  func harmless() -> [DocumentBlock] {
    guard !facts.harmless.isEmpty else { return [] }
    let mostFrequent = facts.harmless.sorted { $0.count > $1.count }.prefix(
      Self.harmlessKinds)
    let rows: [[RichText]] = mostFrequent.map { item in
      [.code(item.pattern), "\(item.count)", wording.localized(item.says)]
    }
    return wording.section(
      .harmless, level: 4,
      [.paragraph(words(WordingReport.whyHarmless))]
        + wording.table([.pattern, .count, .meaning], rows)
        + wording.leftOut(facts.harmless.count - rows.count))
  }

  func inputProblems() -> [DocumentBlock] {
    guard !facts.inputProblems.isEmpty else { return [] }
    let items = facts.inputProblems.map {
      words.code($0.source) + words.colon + wording.localized($0.message)
    }
    return wording.section(.troubles, level: 4, [.list(items)])
  }

  func reproduce() -> [DocumentBlock] {
    let tool = facts.tool
    let versions = words(
      WordingNote.toolNote(
        name: tool.name, patterns: RichText.code(String(tool.patterns.prefix(16))),
        pcre2: RichText(tool.pcre2), version: RichText(tool.version)))
    var run: [DocumentBlock] = [.paragraph(versions)]
    if !facts.ownOutputs.isEmpty {
      let files = wording.codes(facts.ownOutputs, separator: words.listComma)
      run.append(.paragraph(words(WordingScope.ownOutputs(files: files))))
    }
    let command = ([tool.name] + facts.arguments.map { words.text($0) }).map { Escaping.shell($0) }
    run.append(.command(command.joined(separator: " ")))
    return [.ofRun(run)]
  }
}
