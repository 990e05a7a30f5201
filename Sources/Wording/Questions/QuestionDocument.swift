import Primitives

/// The answer of `sync` or `heartbeats` for people, in no particular format.
package struct QuestionDocument {
  package enum Part {
    case paragraph(RichText)
    case table(Table)
    case group(Group)
    /// Lines of fixed width, which a terminal and Markdown show.
    case chart([RichText])
  }

  /// Rows under a common title.
  package struct Group {
    package let title: RichText
    package let table: Table
    /// The count of the rows that are left out.
    package let rest: RichText?
    /// True if the first column has figures.
    package let alignsFigures: Bool
    /// True if the last column has sentences, which text puts below their row.
    package let hasLongEnd: Bool
  }

  /// The number of rows of a table without `--all`.
  static let maxRows = 10

  package let title: RichText
  package let outcome: QuestionOutcome
  package let isAllClear: Bool
  package let summary: RichText
  /// The nodes and the time that the answer covers.
  package let scope: RichText
  package let caveats: [RichText]
  package var parts: [Part] = []

  init(
    _ title: WordingQuestionHeading, _ outcome: QuestionOutcome, _ verdict: Diagnosis.Verdict,
    summary: RichText,
    caveats: [RichText], _ wording: Wording
  ) {
    self.title = wording.words(title)
    self.outcome = outcome
    isAllClear = outcome == .clear && verdict.isAllClear
    self.summary = summary
    self.caveats = caveats
    scope = wording.questionScope
  }

  /// Appends a group that has the first of `total` rows.
  mutating func append(
    _ title: RichText, _ table: Table, of total: Int, alignsFigures: Bool = false,
    hasLongEnd: Bool = false, _ words: Localizer
  ) {
    let count = total - table.rows.count
    let rest = count > 0 ? words(WordingQuestion.moreRows(count: count)) : nil
    parts.append(
      .group(
        Group(
          title: title, table: table, rest: rest, alignsFigures: alignsFigures,
          hasLongEnd: hasLongEnd)))
  }
}

extension Wording {
  var questionRowLimit: Int { options.showsAll ? .max : QuestionDocument.maxRows }

  fileprivate var questionScope: RichText {
    var parts: [RichText] = []
    if facts.input.logs != .applications, !facts.nodes.isEmpty {
      let versions = Set(facts.nodes.compactMap { $0.version?.value }).sorted()
      let nodes = words(WordingAnswer.nodes(count: facts.nodes.count))
      parts.append([nodes, list(versions)].joined(separator: " "))
    }
    let asked = facts.readFrom == nil ? facts.askedSpan.from : nil
    let from = [facts.readSpan.from, asked].compactMap(\.self).max()
    let to = [facts.span.to, facts.askedSpan.to].compactMap(\.self).min()
    if let from, let to, clock.isKnown(from) {
      parts.append([clock.minutes(from, to), clock.zone ?? ""].joined(separator: " "))
    }
    return parts.joined(separator: " · ")
  }

  /// Sentences about the filters, about what the input lacks, and about trouble that the rows do not show.
  func caveats(_ verdict: Diagnosis.Verdict, _ outcome: QuestionOutcome) -> [RichText] {
    var notes = ScopeNotes(self).sentences() + InstanceLives(self).connections
    if facts.servers.isEmpty { return notes + [words(WordingQuestion.noServerLog)] }
    notes += VerdictNotes(self).sentences(on: verdict.gaps)
    if !facts.nodes(without: .access).isEmpty {
      notes.append(words(WordingQuestion.accessLogSetting))
    }
    if facts.omitsChanges { notes.append(words(WordingQuestion.truncated)) }
    guard outcome != .found else { return notes }
    if case .tooFewLines = verdict.basis { notes.append(words(WordingScope.tooFew)) }
    return notes + ScopeNotes(self).skippedErrors()
      + [VerdictNotes(self).pointer(of: verdict)].compactMap(\.self)
  }

  func questionTable(_ headings: [WordingQuestionHeading], _ rows: [[RichText]]) -> Table {
    Table(head: headings.map { words($0) }, rows: rows)
  }

  /// The instance for a table cell: its address and service, as far as they are known.
  func instanceCell(_ subject: Facts.Subject) -> RichText {
    guard subject.ip == nil, subject.service != nil else { return self.subject(subject.short) }
    return "? (\(self.subject(subject.serviceOnly)))"
  }
}
