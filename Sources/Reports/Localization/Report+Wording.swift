package import Detectors
package import Primitives

extension Report.InputProblem {
  /// Creates a notice about a file, filling its placeholders with numbers.
  package init(_ source: String, _ notice: WordingNotice, _ numbers: [String: some BinaryInteger]) {
    self.init(source, Wording.fill(notice.text, numbers.mapValues { Report.Text(String($0)) }))
  }

  /// A notice for a file that was given as a log, or is named like one, but has no recognised line.
  package static func unrecognised(_ row: Report.SkippedInput) -> Report.InputProblem {
    let first = row.shape.map { shape in
      Wording.fill(WordingNotice.firstLine.text, ["shape": Report.Text(shape)])
    }
    let places = [
      "bytes": Report.Text("\(row.bytes)"), "lines": Report.Text("\(row.lines ?? 0)"),
      "first": first ?? Report.Text(),
    ]
    let words: WordingNotice = row.reason == .binary ? .binary : .unrecognised
    return Report.InputProblem(row.file, Wording.fill(words.text, places))
  }

  package init(_ source: String, _ says: Report.Text) { self.init(source: source, message: says) }
}

extension Report.UnevaluatedRule {
  /// Describes why a rule cannot be evaluated for a node, and how to get the missing log lines.
  package init(_ rule: Rule, _ node: String, _ reason: WordingNotice, _ remedy: WordingNotice) {
    self.init(rule: rule.rawValue, node: node, reason: reason.text, remedy: remedy.text)
  }
}

extension Report.Finding {
  /// The title for messages that show no text; for failed calls it also says where the time went.
  package var headline: Report.Text {
    guard calls != nil, text != Report.Text() else { return title }
    return Wording.paragraph([Wording.fill(WordingCalls.withStop.text, ["what": title]), text])
  }
}

extension Report {
  /// Declares that a table refused entries: its rules could not be evaluated in full, and the answer is incomplete.
  package mutating func declareFullTable(_ capacity: TableCapacity, of rules: [Rule]) {
    let places = [
      "table": capacity.name, "most": "\(capacity.maxCount)", "count": "\(capacity.refusedCount)",
    ].mapValues { Text($0) }
    let (reason, remedy) = (
      Wording.fill(WordingNotice.tableFull.text, places), WordingNotice.shorterLogs.text
    )
    notEvaluable += rules.map { UnevaluatedRule(rule: $0.rawValue, reason: reason, remedy: remedy) }
    inputProblems.append(InputProblem(source: "nacoscope", message: reason, isFullTable: true))
  }

  /// Why the answers to a `nacos://` source do not cover every member.
  var missingAnswers: Text? {
    guard let answers = registry else { return nil }
    if answers.members.isEmpty { return WordingRegistry.noMembers.text }
    let silent = answers.silentNodes
    return silent.isEmpty
      ? nil : Wording.fill(WordingRegistry.noAnswer.text, ["names": Wording.list(silent)])
  }
}
