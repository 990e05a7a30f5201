package import Primitives

extension Facts.InputProblem {
  /// A notice for a file that was given as a log, or is named like one, but has no recognised line.
  package static func unrecognised(_ row: Facts.SkippedInput) -> Facts.InputProblem {
    let first = row.shape.map { WordingNotice.firstLine(shape: $0).message } ?? Message()
    let notice: WordingNotice =
      row.reason == .binary
      ? .binary(bytes: row.bytes)
      : .unrecognised(bytes: row.bytes, first: first, lines: row.lines ?? 0)
    return Facts.InputProblem(row.file, notice)
  }

  package init(_ source: InputText, _ says: some MessageArgument) {
    self.init(source: source, message: says.message)
  }
}

extension Facts.UnevaluatedRule {
  /// Describes why a rule cannot be evaluated for a node, and how to get the missing log lines.
  package init(_ rule: Rule, _ node: InputText, _ reason: WordingNotice, _ remedy: WordingNotice) {
    self.init(rule: rule.rawValue, node: node, reason: reason.message, remedy: remedy.message)
  }
}

extension Facts.Finding {
  /// The title for messages that show no text; for failed calls it also says where the time went.
  package var headline: Message {
    guard calls != nil, !text.isEmpty else { return title }
    return [WordingCalls.withStop(what: title).message, text].paragraph
  }
}

extension Facts {
  /// Declares that a table refused entries: its rules could not be evaluated in full, and the answer is incomplete.
  package mutating func declareFullTable(_ capacity: TableCapacity, of rules: [Rule]) {
    let reason = WordingNotice.tableFull(
      count: capacity.refusedCount, most: capacity.maxCount, table: capacity.name
    ).message
    let remedy = WordingNotice.shorterLogs.message
    notEvaluable += rules.map { UnevaluatedRule(rule: $0.rawValue, reason: reason, remedy: remedy) }
    inputProblems.append(InputProblem(source: "nacoscope", message: reason, isFullTable: true))
  }

  /// Why the answers to a `nacos://` source do not cover every member.
  var missingAnswers: Message? {
    guard let answers = registry else { return nil }
    if answers.members.isEmpty { return WordingRegistry.noMembers.message }
    let silent = answers.silentNodes
    return silent.isEmpty
      ? nil : WordingRegistry.noAnswer(names: NameList(silent)).message
  }
}

extension SemanticColor {
  /// The tone of a severity; nil where it needs none.
  init?(_ severity: Severity) {
    switch severity {
    case .critical: self = .critical
    case .warning: self = .warning
    case .notice: self = .notice
    case .info: return nil
    }
  }
}

extension Localizer {
  /// The place of a cited record, with a remark if its node now has another file of that name.
  func location(_ place: RichText, of record: Facts.Evidence) -> RichText {
    record.replacedFile == nil ? place : self(WordingPod.earlierFile(location: place))
  }
}
