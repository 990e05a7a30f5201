package import Primitives

/// The Nacos version and platform for which advice is written.
///
/// It selects the parts of an `AdviceTemplate` that apply.
package struct AdviceScope: Hashable, Sendable {
  /// The versions that the servers may have.
  package var versions: VersionRange
  /// True if the servers are known to run in Kubernetes.
  package var isInPod: Bool
  /// True if the servers are known to run standalone, so that there is no other node to speak of.
  package var isStandalone: Bool
  /// True if a Nacos server is known to have written the line.
  package var isForServer = false

  package init(
    versions: VersionRange = VersionRange(), isInPod: Bool = false, isStandalone: Bool = false
  ) {
    (self.versions, self.isInPod, self.isStandalone) = (versions, isInPod, isStandalone)
  }

  /// Whether a server may be older than this version.
  package func mayPrecede(_ version: ServerVersion) -> Bool {
    versions.intersection(VersionRange(before: version)) != nil
  }

  /// The text without what does not apply.
  ///
  /// The names of other possible versions follow their clause.
  package func advice(_ text: Bilingual) -> Bilingual { resolved(text, namesOthers: true) }

  /// The same for a text that only explains, and so needs one name for each thing.
  package func explanation(_ text: Bilingual) -> Bilingual { resolved(text, namesOthers: false) }

  private func resolved(_ text: Bilingual, namesOthers: Bool) -> Bilingual {
    guard text.contains(where: AdviceTemplate.hasDirective) else { return text }
    return Bilingual { language in
      // The text was checked when its file was read.
      guard let template = try? AdviceTemplate(language.pick(text)) else {
        return language.pick(text)
      }
      var writer = AdviceWriter(language: language, namesOthers: namesOthers)
      write(template, to: &writer)
      return writer.finish()
    }
  }

  private func write(_ template: AdviceTemplate, to writer: inout AdviceWriter) {
    // For each open condition, the versions that it leaves; nil if it does not apply.
    var ranges: [VersionRange?] = [versions]
    for piece in template.pieces {
      let current = ranges[ranges.count - 1]
      switch piece {
      case .close: ranges.removeLast()
      case .open(.pod(let isWanted)): ranges.append(isWanted == isInPod ? current : nil)
      case .open(.standalone(let isWanted)): ranges.append(isWanted == isStandalone ? current : nil)
      case .open(.application): ranges.append(isForServer ? nil : current)
      case .open(.versions(let range, let isLabelled)):
        let common = current?.intersection(range)
        if isLabelled, common != nil, common != current { writer.append(labelOf: range) }
        ranges.append(common)
      case .text(let text): if current != nil { writer.append(text) }
      case .term(let term, _, let namesAll):
        if let current { writer.append(term, for: current, namesAll: namesAll) }
      }
    }
  }
}

/// Writes advice in one language, and puts the other names of its terms at the end of their clause, outside commands.
private struct AdviceWriter {
  enum Remark: Equatable {
    case before(ServerVersion)
    case since(ServerVersion)
    case alias
  }

  let language: Language
  let namesOthers: Bool
  var text = ""
  var remarks: [(kind: Remark, names: [String])] = []

  mutating func append(labelOf range: VersionRange) {
    let label =
      range.since.map { AdviceWords.since(version: $0.short) }
      ?? AdviceWords.before(version: range.before?.short ?? "")
    append(language.pick(label)[...])
  }

  mutating func append(_ words: Substring) {
    // What was left out may have had a space on either side.
    let words = text.isEmpty || text.last == " " ? words.drop { $0 == " " } : words
    guard !remarks.isEmpty, let end = placeOfRemarks(in: words) else { return text += words }
    text += words[..<end]
    writeRemarks()
    text += text.last == "）" ? words[end...].drop { $0 == " " } : words[end...]
  }

  mutating func append(_ term: NacosTerm, for versions: VersionRange, namesAll: Bool) {
    let all = term.spellings
    let possible = all.indices.filter { all[$0].versions.intersection(versions) != nil }
    let chosen = possible.contains(term.usual) ? term.usual : possible.first ?? term.usual
    text += all[chosen].name
    guard namesOthers else { return }
    for index in possible {
      if index < chosen, namesAll, let end = all[index].versions.before {
        remark(.before(end), all[index].name)
      } else if index > chosen, term.namesLater, let start = all[index].versions.since {
        remark(.since(start), all[index].name)
      }
    }
    if term.hasAlias, chosen == all.count - 1 { remark(.alias, all[chosen - 1].name) }
  }

  mutating func finish() -> String {
    while text.last == " " { text.removeLast() }
    writeRemarks()
    return text
  }

  private mutating func remark(_ kind: Remark, _ name: String) {
    guard let index = remarks.firstIndex(where: { $0.kind == kind }) else {
      return remarks.append((kind, [name]))
    }
    if !remarks[index].names.contains(name) { remarks[index].names.append(name) }
  }

  private mutating func writeRemarks() {
    guard !remarks.isEmpty else { return }
    let parts = remarks.map { kind, all -> Bilingual in
      let names = all.joined(separator: language.pick(Bilingual(", ", "、")))
      return switch kind {
      case .alias: AdviceWords.formerName(names: names)
      case .before(let version): AdviceWords.earlierName(version: version.short, names: names)
      case .since(let version) where version.minor == 0:
        AdviceWords.nameInMajor(major: version.major, names: names)
      case .since(let version): AdviceWords.laterName(version: version.short, names: names)
      }
    }
    let joined = parts.map(language.pick).joined(separator: language.pick(Bilingual("; ", "；")))
    text += language.pick(Bilingual(" (\(joined))", "（\(joined)）"))
    remarks = []
  }

  /// The end of the clause or, for the earlier name of a file or setting, of the word.
  private func placeOfRemarks(in words: Substring) -> Substring.Index? {
    let followsWord = remarks.contains { if case .before = $0.kind { true } else { false } }
    return words.indices.first { index in
      let (sign, next) = (words[index], words[index...].dropFirst().first ?? " ")
      return "，；。".contains(sign) || ",;.".contains(sign) && next == " "
        || followsWord && sign == " "
    }
  }
}
