import Analysis
package import Detectors
import Primitives

/// A set of localised messages generated from patterns/words.
///
/// Each message is a `MessageTemplate`; text between backticks is shown as code.
package protocol LocalizedMessage: Sendable {
  /// The message in English and Chinese.
  var text: Report.Text { get }
}

/// Formats facts as English and Chinese sentences.
///
/// The texts of rules and causes are under patterns/; this type only fills their placeholders.
package enum Wording {
  /// Fills the template's placeholders in both languages.
  package static func fill(_ template: Report.Text, _ places: [String: Report.Text]) -> Report.Text
  {
    fill(template) { places[$0] }
  }

  /// Fills the template in both languages, asking only for the values that it uses.
  static func fill(_ template: Report.Text, value: (String) -> Report.Text?) -> Report.Text {
    Report.Text(
      en: MessageTemplate.text(template.en, in: .en) { value($0)?.en },
      zh: MessageTemplate.text(template.zh, in: .zh) { value($0)?.zh })
  }

  /// The maximum number of names listed in a sentence; longer lists show only the first three.
  private static let maxListedNames = 8

  /// Joins names as `node1, node2 and node3` or `node1、node2、node3`.
  ///
  /// An empty list gives a dash, and a long one the first three names and a count.
  static func list(_ names: [String]) -> Report.Text {
    guard let last = names.last else { return Report.Text("–") }
    guard names.count <= maxListedNames else {
      let first = names.prefix(3)
      return Report.Text(
        en: "\(first.joined(separator: ", ")) and \(names.count - 3) others",
        zh: "\(first.joined(separator: "、")) 等 \(names.count) 个")
    }
    let first = names.dropLast().joined(separator: ", ")
    return Report.Text(
      en: first.isEmpty ? last : "\(first) and \(last)", zh: names.joined(separator: "、"))
  }

  /// Joins whole sentences.
  static func paragraph(_ sentences: [Report.Text]) -> Report.Text {
    Report.Text(en: sentences.map(\.en).joined(separator: " "), zh: sentences.map(\.zh).joined())
  }

  /// Prefixes the text with "Possibly:".
  static func markedAsPossible(_ text: Report.Text) -> Report.Text {
    Report.Text(en: "Possibly: " + text.en, zh: "可能：" + text.zh)
  }

  /// Removes the parenthesised `{node}` placeholder from a message whose node is unknown.
  static func withoutNode(_ text: Report.Text) -> Report.Text {
    // `replacing` compares characters, which takes many times as long as comparing bytes.
    func removing(_ part: String, from text: String) -> String {
      let (bytes, first) = (text.utf8, part.utf8.first)
      let start = bytes.indices.first { bytes[$0] == first && bytes[$0...].starts(with: part.utf8) }
      guard let start else { return text }
      return String(text[..<start] + Substring(bytes[start...].dropFirst(part.utf8.count)))
    }
    return Report.Text(
      en: removing(" ({node})", from: text.en), zh: removing("（{node}）", from: text.zh))
  }
}

// Duration formatting.
extension Wording {
  /// Formats a duration as `340 ms`, `1.42 s`, `12 s`, `4 min 07 s` or `2 h 05 min`.
  ///
  /// Logs are not precise enough for more than three significant digits.
  package static func duration(_ milliseconds: Int64) -> String {
    let sign = milliseconds < 0 ? "−" : ""
    let size = milliseconds.magnitude
    if size < 1_000 { return "\(sign)\(size) ms" }
    if size < 9_995 { return "\(sign)\(decimal(size, digits: 2)) s" }
    if size < 120_000 { return "\(sign)\((size + 500) / 1_000) s" }
    let seconds = size / 1_000
    if seconds < 7_200 { return "\(sign)\(seconds / 60) min \(String(seconds % 60, width: 2)) s" }
    let minutes = seconds % 3_600 / 60
    return "\(sign)\(seconds / 3_600) h \(String(minutes, width: 2)) min"
  }

  /// Formats a duration in whole seconds for use in sentences: `48 s`, `4 min 07 s`.
  static func roundedDuration(_ milliseconds: Int64) -> String {
    milliseconds < 120_000 ? "\((milliseconds + 500) / 1_000) s" : duration(milliseconds)
  }

  private static let chineseUnits: [Substring: String] = [
    "ms": "毫秒", "s": "秒", "min": "分钟", "h": "小时",
  ]

  /// A formatted duration with Chinese units, such as `4 分 7 秒` for `4 min 07 s`; nil for any other text.
  package static func chineseDuration(_ text: String) -> String? {
    guard text.utf8.count < 20, let last = text.utf8.last, "sn".utf8.contains(last) else {
      return nil
    }
    let parts = text.split(separator: " ")
    guard parts.count == 2 || parts.count == 4, let unit = chineseUnits[parts[1]],
      parts[0].allSatisfy({ $0.isNumber || ".−+N".contains($0) })
    else { return nil }
    guard parts.count == 4 else { return "\(parts[0]) \(unit)" }
    guard let rest = Int(parts[2]), let restUnit = chineseUnits[parts[3]] else { return nil }
    return "\(parts[0]) \(parts[1] == "min" ? "分" : unit) \(rest) \(restUnit)"
  }

  /// Seconds with one decimal and a sign: `+0.6`, `−0.1`.
  package static func signedSeconds(_ milliseconds: Int) -> String {
    // Avoid "−0.0".
    (milliseconds <= -50 ? "−" : "+") + decimal(UInt64(milliseconds.magnitude), digits: 1)
  }

  /// Seconds from milliseconds, rounded half up to one or two decimals.
  private static func decimal(_ milliseconds: UInt64, digits: Int) -> String {
    let unit: UInt64 = digits == 2 ? 10 : 100
    let rounded = (milliseconds &+ unit / 2) / unit
    let rest = rounded % (1_000 / unit)
    return "\(rounded / (1_000 / unit)).\(String(rest, width: digits))"
  }
}

extension Wording {
  /// The message templates of a node problem or unresolved issue, from patterns/words/disturbances.yml.
  ///
  /// `ReportBuilder` fills their placeholders.
  struct ProblemTexts {
    var title = Report.Text()
    var text: Report.Text
    /// The title to use when many nodes had the problem; `manyAdvice` is the matching advice.
    var many = Report.Text()
    var manyAdvice = Report.Text()
    var advice: [Report.Text] = []
  }

  /// The message templates for an unresolved issue.
  static func words(_ one: UnresolvedIssue, hasHost: Bool = true) -> ProblemTexts {
    switch one.reason {
    case .failed where one.asked == .offline && !VersionFact.isGone(one.status): .offlineFailed
    case .failed: VersionFact.isGone(one.status) ? .apiGone : .failed
    case .withoutEffect: one.asked == .offline ? .offlineWithoutEffect : .removalWithoutEffect
    case .heldTwice: .heldTwice
    case .nothingRemoved: .nothingRemoved
    case .neverArrived where one.asked == .write || one.subject.instance.isNone && !hasHost:
      one.isCertain ? .clickNotApplied : .clickNotSeen
    case .neverArrived where !one.isCertain: .changeNotSeen
    case .neverArrived: one.asked == .offline ? .offlineNotApplied : .removalNotApplied
    case .unknown where VersionFact.isGone(one.status): .apiGoneAndUnknown
    case .unknown: one.status >= 400 ? .failedAndUnknown : .unknown
    case .unnamed where one.candidates.count > 1: .clickOnOneOf
    case .unnamed where !one.candidates.isEmpty: .clickOnOne
    case .unnamed: one.subject.service.isNone ? .click : .clickOnService
    case .updated: .updated
    case .otherKind: .otherKind
    case .otherCluster: .otherCluster
    case .twin: .twin
    case .undone where one.isGuess && one.asked != .deregister: .maybeUndone
    case .undone: one.asked == .deregister ? .deregistrationUndone : .undone
    case .registeredAgain: one.asked == .delete ? .deletedAndBack : .registeredAgain
    case .takenOffline: .takenOffline
    case .deregistered: .deregistered
    case .lost: .lost
    case .vanished: .vanished
    case .moved: .moved
    }
  }
}

extension ListingReason {
  /// Explains in a chart why an instance's state on a node is unknown.
  var chartText: Report.Text {
    switch self {
    case .down: WordingDoubt.wasDown.text
    case .paused: WordingDoubt.stoodStill.text
    case .sharedAddress: WordingDoubt.sharedAddress.text
    case .beforeLogs, .neverRegistered: WordingDoubt.notNamed.text
    case .ambiguousList, .unnamedDeparture, .unidentifiedWrite: WordingDoubt.onlySizes.text
    case .heldTwice: WordingDoubt.heldTwice.text
    case .logsEnd, .notConnected, .noNamingLog, .logHole, .changeNotLogged:
      OperationEffect.Reason.noLog.text
    case .missedPush: OperationEffect.Reason.silent.text
    default: OperationEffect.Reason.noPush.text
    }
  }
}

extension Wording {
  /// Describes an operation for `trace`: its kind, its nodes, and how certainly the instance was identified.
  package static func trace(_ operation: Report.Operation) -> Report.Text {
    var en = operation.kind.rawValue
    var zh = operation.kind == .write ? "写请求" : operation.kind.text.zh
    if let via = operation.via {
      en += ", through the \(via == .grpc ? via.rawValue : via.text.en)"
      zh += "，来源：\(via == .grpc ? via.rawValue : via.text.zh)"
    }
    if let asked = operation.requestedAt?.node {
      let executed = operation.executedAt?.node ?? asked
      en +=
        asked == executed
        ? ", executed by \(executed)" : ", received by \(asked), executed by \(executed)"
      zh += asked == executed ? "，由 \(executed) 执行" : "，由 \(asked) 接收、\(executed) 执行"
    }
    if let status = operation.status, status > 0 {
      en += ", status \(status)"
      zh += "，状态码 \(status)"
    }
    if let sender = operation.by?.address {
      en += ", sent by \(sender)"
      zh += "，请求来自 \(sender)"
    }
    if operation.identified != .proved {
      en += " (the match with this instance is \(operation.identified.rawValue))"
      zh += operation.identified == .likely ? "（很可能是该实例）" : "（可能是该实例）"
    }
    return Report.Text(en: en, zh: zh)
  }

  /// The texts of a rule variant with sample values in the placeholders, for `rules show`.
  package static func example(
    _ rule: Rule, _ variant: String
  ) -> (title: Report.Text, text: Report.Text, advice: [Report.Text]) {
    let words = rule.card.words(variant)
    return (sample(words.title), sample(words.text), words.advice.map(sample))
  }

  private static let samples = [
    "subject": "X", "node": "node1", "executed": "node1", "from": "node1", "affected": "node2",
    "to": "node2", "peer": "node2", "count": "N",
  ]

  private static func sample(_ text: Bilingual) -> Report.Text {
    var names: [String: Report.Text] = [:]
    for part in (text.en + text.zh).split(separator: "{", omittingEmptySubsequences: false)
      .dropFirst()
    {
      let name = String(part.prefix { $0 != "}" && $0 != "|" })
      names[name] = Report.Text(samples[name] ?? (name.hasSuffix("Ms") ? "N s" : "…"))
    }
    names["removal"] = removal(nil)
    return fill(Report.Text(text), names)
  }

  /// The participle for a request that ended a listing, such as "taken offline".
  static func removal(_ kind: Operation.Kind?) -> Report.Text {
    (kind.flatMap { WordingRemoval(rawValue: $0.rawValue) } ?? .unknown).text
  }
}
