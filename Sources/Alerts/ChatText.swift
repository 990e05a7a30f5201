import Detectors
package import Primitives
internal import Outputs

/// A chat summary of many changes: counts by severity, then a few examples, worst first.
///
///     prod: 2 critical, 14 warning, 1 healed
///     CRITICAL new 22:09:39: node3 was cut off from node1 and node2
///     7 instances stale. Next step: restore the network between node3 and the other nodes.
///     WARNING new 22:09:50: node3 came 11.2 s late with … (and 13 like it)
struct ChatText {
  let head: String
  /// The example lines and the counts of omitted changes, escaped for the chat service.
  let lines: [String]
  /// True if there is nothing to send, because all findings were retracted before delivery.
  let isEmpty: Bool

  private static let examples = 5
  /// The maximum number of characters in a title or piece of advice.
  private static let maxTextLength = 240
  private static let maxSummaryLength = 700

  /// Summarises the changes, using `escape` for untrusted text; `leftOut` counts earlier changes that were dropped.
  init(
    _ changes: [AlertChange], leftOut: Int, _ receiver: AlertReceiver,
    escape: (String) -> String
  ) {
    let language = receiver.language
    let settled = ChatText.latestChanges(changes.filter { !$0.isAllClear })
    // A later problem outdates an all-clear that is still in the queue.
    let allClear = changes.last { $0.isAllClear || $0.isFiring }.flatMap {
      $0.isAllClear ? $0 : nil
    }
    isEmpty = settled.isEmpty && leftOut == 0 && allClear == nil
    var head = receiver.title
    if let keyword = receiver.keyword, !head.contains(keyword) { head += " \(keyword)" }
    let counts = ChatText.counts(settled, language)
    let comma = language == .zh ? "，" : ", "
    let colon = language == .zh ? "：" : ": "
    self.head = counts.isEmpty ? head : head + colon + counts.joined(separator: comma)
    var lines: [String] = []
    var remainingBytes = AlertReceiverKind.maxTextBytes - self.head.utf8.count - 320
    var listedCount = 0
    // Each episode is summarised once, in its latest version.
    var summaries = Dictionary(changes.compactMap(\.summary).map { ($0.incidentID, $0.text) }) {
      $1
    }
    for group in ChatText.groups(settled).prefix(ChatText.examples) {
      let summary = group[0].summary.flatMap { summaries.removeValue(forKey: $0.incidentID) }
      let versions = [summary, nil].map { Self.lines(of: group, summary: $0, language, escape) }
      guard let example = versions.first(where: { Self.size($0) <= remainingBytes }) else { break }
      remainingBytes -= Self.size(example)
      listedCount += group.count
      lines += example
    }
    if listedCount < settled.count {
      lines.append(WordingAlert.rest(count: settled.count - listedCount).text(in: language))
    }
    if leftOut > 0 { lines.append(WordingAlert.leftOut(count: leftOut).text(in: language)) }
    if let allClear { lines.append("\(Self.time(of: allClear)) \(language.pick(allClear.title))") }
    self.lines = lines
  }

  private static func time(of change: AlertChange) -> String {
    change.time ?? change.at.map { TimeFormatter.second($0) } ?? ""
  }

  private static func size(_ lines: [String]) -> Int { lines.reduce(0) { $0 + $1.utf8.count + 2 } }

  /// The latest change of each finding, omitting findings that were both raised and retracted in this batch.
  private static func latestChanges(_ changes: [AlertChange]) -> [AlertChange] {
    var places: [String: Int] = [:]
    var result: [AlertChange?] = []
    for change in changes {
      guard let place = places[change.id], let before = result[place] else {
        places[change.id] = result.count
        result.append(change)
        continue
      }
      result[place] = before.kind.followed(by: change.kind).map { kind in
        var latest = change
        latest.kind = kind
        return latest
      }
      if result[place]?.advice.isEmpty == true { result[place]?.advice = before.advice }
    }
    return result.compactMap(\.self)
  }

  /// Groups similar changes: the most severe first, resolved ones last, and otherwise in arrival order.
  private static func groups(_ changes: [AlertChange]) -> [[AlertChange]] {
    func rank(_ change: AlertChange) -> Int { (change.isFiring ? 10 : 0) + change.severity.rank }
    return changes.grouped { "\($0.rule) \($0.kind) \($0.severity)" }
      .sorted { rank($0[0]) > rank($1[0]) }
  }

  private static func counts(_ changes: [AlertChange], _ language: Language) -> [String] {
    let bad = changes.filter(\.isFiring)
    var counts = Severity.allCases.reversed().compactMap { severity -> WordingAlert? in
      let count = bad.count { $0.severity == severity }
      return count == 0 ? nil : .severityCount(count: count, severity: severity)
    }
    let healed = changes.count { $0.kind == .healed }
    let takenBack = changes.count { $0.kind == .takenBack }
    if healed > 0 { counts.append(.healedCount(count: healed)) }
    if takenBack > 0 { counts.append(.takenBackCount(count: takenBack)) }
    return counts.map { $0.text(in: language) }
  }

  private static func lines(
    of group: [AlertChange], summary: Bilingual?, _ language: Language,
    _ escape: (String) -> String
  ) -> [String] {
    let change = group[0]
    let severity = change.severity.message.text(in: language).transformed { $0.uppercased() }
    let label: InputText = "\(severity) \(change.kind.message.text(in: language))"
    let isOver = change.kind == .new && change.isOver == true
    let word = isOver ? WordingAlert.over(change: label).message : label.message
    func clean(_ text: Bilingual) -> String {
      escape(language.pick(text).clipped(to: maxTextLength))
    }
    var line = WordingAlert.example(
      change: word, time: time(of: change), title: clean(change.title)
    ).text(in: language)
    if group.count > 1 {
      line += WordingAlert.alike(count: group.count - 1).text(in: language)
    }
    var lines = [line]
    let paragraph = summary.map { language.pick($0).clipped(to: maxSummaryLength) } ?? ""
    if !paragraph.isEmpty {
      lines.append(escape(paragraph))
    }
    let advice = language.pick(change.advice)
    if !advice.isEmpty, !paragraph.hasSuffix(advice) {
      lines.append(WordingAlert.advice(advice: clean(change.advice)).text(in: language))
    }
    return lines
  }
}

extension WordingAlert {
  /// The arguments are codes, counts and the texts of an `AlertChange`, which are redacted and may be escaped.
  package var text: Bilingual { Redactor.verbatim.both(message) }

  func text(in language: Language) -> String { language.pick(text) }
}
