import Primitives

extension Facts {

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
  package init?(_ severity: Severity) {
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
