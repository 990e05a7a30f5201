import Primitives
internal import Reports

/// A chat summary of many changes: counts by severity, then a few examples, worst first.
///
///     prod: 2 critical, 14 warning, 1 healed
///     CRITICAL new 22:09:39: node3 was cut off from node1 and node2
///     Summary: 10.0.4.1:8080 was taken offline through node1 … Look at the network between them.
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
      lines.append(WordingAlert.rest(language, ["count": String(settled.count - listedCount)]))
    }
    if leftOut > 0 { lines.append(WordingAlert.leftOut(language, ["count": String(leftOut)])) }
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
      if result[place]?.advice.en.isEmpty == true { result[place]?.advice = before.advice }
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
    var counts = Report.Severity.allCases.reversed().compactMap { severity -> String? in
      let count = bad.count { $0.severity == severity }
      let word = language.pick(severity.text)
      return count == 0
        ? nil : WordingAlert.severityCount(language, ["count": String(count), "severity": word])
    }
    for (kind, words) in [
      (FindingChange.healed, WordingAlert.healedCount), (.takenBack, .takenBackCount),
    ] {
      let count = changes.count { $0.kind == kind }
      if count > 0 { counts.append(words(language, ["count": String(count)])) }
    }
    return counts
  }

  private static func lines(
    of group: [AlertChange], summary: Report.Text?, _ language: Language,
    _ escape: (String) -> String
  ) -> [String] {
    let change = group[0]
    let severity = language.pick(change.severity.text).uppercased()
    var word = "\(severity) \(language.pick(change.kind.text))"
    if change.kind == .new, change.isOver == true {
      word += language == .zh ? "（已恢复）" : " (over)"
    }
    func clean(_ text: Report.Text) -> String {
      escape(language.pick(text).clipped(to: maxTextLength))
    }
    var line = WordingAlert.example(
      language, ["change": word, "time": time(of: change), "title": clean(change.title)])
    if group.count > 1 {
      line += WordingAlert.alike(language, ["count": String(group.count - 1)])
    }
    var lines = [line]
    let paragraph = summary.map { language.pick($0).clipped(to: maxSummaryLength) } ?? ""
    if !paragraph.isEmpty {
      lines.append(WordingAlert.summary(language, ["summary": escape(paragraph)]))
    }
    let advice = language.pick(change.advice)
    if !advice.isEmpty, !paragraph.hasSuffix(advice) {
      lines.append(WordingAlert.advice(language, ["advice": clean(change.advice)]))
    }
    return lines
  }
}

extension WordingAlert {
  func callAsFunction(_ language: Language, _ places: [String: String] = [:]) -> String {
    MessageTemplate.text(language.pick(text), places)
  }

  func filled(_ places: [String: String]) -> Report.Text {
    Wording.fill(text, places.mapValues { Report.Text($0) })
  }
}
