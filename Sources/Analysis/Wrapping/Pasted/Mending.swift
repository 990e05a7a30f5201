/// Restores log lines altered by people, editors or terminals, preserving line numbers.
///
///     > 2026-11-23 07:30:48,931 INFO Client connection …            2026-11-23 07:30:48,931 INFO Client connection …
///     > java.lang.X: y                                        ──▶   java.lang.X: y
///     ==> naming-push.log <==                                       (blank)
///     2026-11-23 07:30:49,120 INFO [PUSH-SUCC] … ␣␣                 2026-11-23 07:30:49,120 INFO [PUSH-SUCC] …
///
/// Text is removed only if the remainder matches a pattern or starts a record.
package struct Mending: ~Copyable {
  package enum Need: Sendable {
    /// The lines are unaltered, or are not from a log.
    case none
    case mending
    /// The lines need normalising and have no dates.
    case mendingUndated
  }

  private let knowledge: any LineKnowledge
  private let isUndated: Bool
  private var pasted: PastedLines
  /// The number of input lines consumed.
  private var taken = 0
  private var written = 0
  /// The buffered start of an incomplete line.
  private var open: [UInt8] = []
  /// The original text of lines still being processed, by line number.
  private var waiting: [Int: [UInt8]] = [:]
  /// Whether the latest record had no extra prefix.
  private var isBare = false
  /// The `node | ` prefix to add to output lines, derived from their file name.
  ///
  /// Nil if the first record had none, because readers detect labels from the first record.
  private var label: [UInt8]? = []
  /// Whether lines are prefixed with a file name, as in grep output.
  private(set) var isSelection = false

  /// The number of leading lines sampled; sampling stops after `hopelessLines` if none has a date.
  private static let askedLines = 64
  private static let hopelessLines = 13
  /// The maximum number of undated lines to normalise, since each costs a millisecond and pastes are shorter.
  private static let longestPaste = 1_000
  /// A date among the first bytes of a line.
  private static let date = LineExpression(
    known: #"(?s).{0,127}?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"#)

  /// Creates a normaliser; pass `isUndated` if the lines have no dates.
  package init(_ knowledge: any LineKnowledge, isUndated: Bool) {
    self.knowledge = isUndated ? KnownBehindLevels(knowledge) : knowledge
    self.isUndated = isUndated
    pasted = PastedLines(self.knowledge)
  }

  // MARK: detection

  /// Determines the normalisation needed by a file that starts with `head`.
  ///
  /// An unterminated last line counts only if `isWhole` is true.
  /// - Complexity: O(lines sampled)
  package static func need(
    of head: [UInt8], isWhole: Bool, _ knowledge: any LineKnowledge
  ) -> Need {
    var lines = head.split(separator: 0x0A, omittingEmptySubsequences: false)
    if !isWhole { lines.removeLast() }
    let asked = lines.filter { $0.contains { $0 > 0x20 } }.prefix(askedLines)
    func text(_ lines: ArraySlice<ArraySlice<UInt8>>) -> [UInt8] {
      Array(lines.joined(separator: [0x0A])) + [0x0A]
    }
    func mended(_ text: [UInt8], isUndated: Bool) -> [UInt8] {
      var mending = Mending(knowledge, isUndated: isUndated)
      mending.label = nil
      return mending.mended(text, isLast: true)
    }
    let first = text(asked.prefix(hopelessLines))
    if mended(first, isUndated: false).split(separator: 0x0A).contains(where: LineShape.isStamped) {
      let all = text(asked)
      return mended(all, isUndated: false) == all ? .none : .mending
    }
    // A few lines that describe a failure are analysed whichever program wrote them.
    let isFew = isWhole && asked.count <= hopelessLines
    if knowledge.tellsFailure(head, isFew: isFew) || isFew && FailureText.tellsFailure(head[...]) {
      return .mendingUndated
    }
    let known = KnownBehindLevels(knowledge)
    let undated = mended(first, isUndated: true)
    let isKnown =
      undated.split(separator: 0x0A).contains { known.knows(Array($0)) }
      || isTypeset(first[...]) && knowledge.tellsFailure(undated, isFew: isFew)
    return isKnown ? .mendingUndated : .none
  }

  // MARK: normalising

  /// Normalises the next chunk and returns the finished lines; `isLast` marks the end of the input.
  mutating func mended(_ bytes: [UInt8], isLast: Bool) -> [UInt8] {
    var out: [UInt8] = []
    open += bytes
    var rest = open[...]
    while let end = rest.firstIndex(of: 0x0A) {
      take(rest[..<end], into: &out)
      rest = rest[(end + 1)...]
    }
    open = Array(rest)
    if isLast {
      if !open.isEmpty { take(open[...], into: &out) }
      finish(into: &out)
    }
    return out
  }

  /// Consumes a line without its newline, and appends any finished lines to `out`.
  package mutating func take(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) {
    taken += 1
    var content = line.last == 0x0D ? line.dropLast() : line
    // Clean up first: an exception matches by class alone, so odd spaces in its message would survive.
    if isUndated {
      let own = Array(content)
      let isCurled = Mending.isTypeset(content)
      content = (isCurled ? pasted.search.untypeset(own) : pasted.search.visible(own))[...]
    } else if Mending.isTypeset(content) {
      // No-break spaces may hide the timestamp.
      content = pasted.search.visible(Array(content))[...]
    }
    guard let own = standing(content) else {
      waiting[taken] = Array(content)
      pasted.take(content + [0x0A])
      handReady(&out)
      return
    }
    pasted.pass()
    handReady(&out)
    write(own, taken, &out)
  }

  /// Flushes the pending lines to `out` at the end of the input.
  package mutating func finish(into out: inout [UInt8]) {
    pasted.finish()
    handReady(&out)
  }

  /// Returns the cleaned line if it clearly has no surrounding text, or nil if it needs a full search.
  private mutating func standing(_ line: ArraySlice<UInt8>) -> [UInt8]? {
    if !line.contains(where: { $0 > 0x20 }) { return [] }
    if isUndated, taken > Mending.longestPaste { return Array(line) }
    if !isUndated, line.first != 0x20, LineShape.isStamped(line) {
      isBare = true
      return cleaned(Array(line))
    }
    guard isUndated ? StackTrace.continues(line) : isBare, Divider(Array(line)) == nil,
      Mending.date.match(line) == nil
    else { return nil }
    return Array(line)
  }

  /// Whether a word processor curled the quotes of a line, grep coloured what it found in it, or a web page put no-break
  /// spaces between its columns.
  static func isTypeset(_ line: ArraySlice<UInt8>) -> Bool {
    // Fast path: few lines contain any of these lead bytes.
    (Scan.find(0xE2, in: line.span) != nil || Scan.find(0x1B, in: line.span) != nil
      || Scan.find(0xC2, in: line.span) != nil)
      && typeset.match(line) != nil
  }

  private static let typeset = LineExpression(
    known: #"(?s).{0,30}?\xC2\xA0|.*?(?: \xC2\xA0|\xC2\xA0(?: |\xC2\xA0))"#
      + #"|.*?(?:(?:[={:]|\] )\xE2\x80[\x98\x99\x9C\x9D]| \xE2\x80\x98|\e\[m\e\[K)"#)

  /// Removes invisible characters and trailing spaces, unless the line already matches a pattern.
  private mutating func cleaned(_ line: [UInt8]) -> [UInt8] {
    let isOdd =
      line.last == 0x20 || line.last == 0x09
      || line.contains { $0 == 0x1B || $0 == 0xC2 || $0 == 0xE2 }
    guard isOdd else { return line }
    // Patterns would capture these characters as part of a name.
    if Mending.isTypeset(line[...]) { return pasted.search.untypeset(line) }
    guard !knowledge.knows(line) else { return line }
    let text = pasted.search.visible(line)
    if text != line, knowledge.knows(text) { return text }
    let bare = Array(PasteSearch.trimmed(text[...]))
    // For an unrecognised line, only trailing spaces are safe to remove.
    return knowledge.knows(bare) ? bare : Array(PasteSearch.trimmed(line[...]))
  }

  private mutating func handReady(_ out: inout [UInt8]) {
    for made in pasted.handOver() {
      let own = waiting.removeValue(forKey: made.number)
      let line = made.line
      if !line.file.isEmpty, !isUndated, label != nil { label = Mending.label(of: line.file) }
      if !line.file.isEmpty, line.front.firstRange(of: line.file.utf8) != nil { isSelection = true }
      // A multi-line JSON response is reduced to its message.
      let isAnswer = !line.front.isEmpty && own?.last == UInt8(ascii: "{")
      let isRecord =
        line.isKnown || knowledge.beginsRecord(line.text)
        || isAnswer && knowledge.tellsFailure(line.text, isFew: false)
      // Continuation lines of a quoted record are quoted too.
      guard isRecord && !losesFailure(line) || line.text.isEmpty || line.goesOn else {
        write(own ?? line.text, made.number, &out)
        continue
      }
      if isRecord { isBare = line.front.isEmpty }
      write(line.labelled, made.number, &out)
    }
    if waiting.count > Mending.askedLines { waiting.removeAll() }
  }

  /// Returns the prefix `node1 | ` for `x/node1/logs/naming-server.log`, or nothing if no directory names a node.
  private static func label(of file: String) -> [UInt8] {
    let common: Set<Substring> = [
      "logs", "log", "bin", "access", "tomcat", "nacos", "home", ".", "..",
    ]
    let name = file.split(separator: "/").dropLast().last { !common.contains($0) }
    guard let name, CollectedLine.isName(Array(name.utf8)) else { return [] }
    return Array("\(name) | ".utf8)
  }

  /// Whether stripping the prefix would remove the exception name, the line's only evidence of a failure.
  private func losesFailure(_ line: PastedLine) -> Bool {
    FailureText.namesException(line.front[...]) && !knowledge.beginsRecord(line.text)
      && !knowledge.tellsFailure(line.text, isFew: false)
  }

  /// Appends a line, after enough blank lines to preserve its line number.
  private mutating func write(_ text: [UInt8], _ number: Int, _ out: inout [UInt8]) {
    let blanks = max(0, number - 1 - written)
    out += repeatElement(0x0A, count: blanks)
    if label == [], LineShape.isStamped(text[...]) { label = nil }
    out += text.isEmpty ? text : (label ?? []) + text
    out.append(0x0A)
    written += blanks + 1 + text.count { $0 == 0x0A }
  }
}

/// A recogniser that also accepts known messages prefixed with a log level.
private final class KnownBehindLevels: LineKnowledge {
  private let knowledge: any LineKnowledge

  init(_ knowledge: any LineKnowledge) { self.knowledge = knowledge }

  var samples: [String] { knowledge.samples }

  func knows(_ text: [UInt8]) -> Bool {
    if knowledge.knows(text) { return true }
    guard let level = LevelWords.levels.first(where: { text.starts(with: $0.utf8) }) else {
      return false
    }
    let rest = text.dropFirst(level.utf8.count)
    return rest.first == 0x20 && knowledge.knows(Array(rest.drop { $0 == 0x20 }))
  }

  func log(of line: [UInt8]) -> UInt8? { knowledge.log(of: line) }

  func beginsRecord(_ line: [UInt8]) -> Bool { knowledge.beginsRecord(line) }

  func tellsFailure(_ text: [UInt8], isFew: Bool) -> Bool {
    knowledge.tellsFailure(text, isFew: isFew)
  }
}

/// Rejoins lines that a terminal, email or web page wrapped.
///
///     [PUSH-SUCC] 2ms, all delay time 512ms, SLA 514ms, Service{namespace='public', gro     ← unknown
///     up='DEFAULT_GROUP', name='orders', …                                                ← unknown
///     └─ together they are known: one line
///
/// Only unrecognised lines are joined, and only if the result matches a pattern.
enum BrokenLine {
  /// The maximum number of fragments held for joining.
  static let mostParts = 5
  /// The minimum length of a wrapped line, found by experiment.
  private static let fewestBytes = 20

  /// Whether `text` could be a fragment of a wrapped line.
  static func isPart(_ text: [UInt8], isKnown: Bool) -> Bool {
    // A single leading space may be the wrap point.
    let rest = text.first == 0x20 ? text.dropFirst() : text[...]
    guard !isKnown, let first = rest.first, first > 0x20, !text.contains(0x0A) else { return false }
    return !StackTrace.continues(rest)
  }

  /// Whether `text` is long enough to have been wrapped.
  static func mayGoOn(_ text: [UInt8]) -> Bool { text.count >= fewestBytes }

  /// Joins a suffix of `parts` with `last` into a recognised line, and returns it with the suffix's start index.
  /// - Complexity: O(parts) pattern lookups
  static func joined(
    _ parts: [PastedLine], _ last: PastedLine, _ isKnown: ([UInt8]) -> Bool
  ) -> (from: Int, line: PastedLine)? {
    for from in parts.indices {
      // The space at the wrap point may have been lost.
      for gap in [[], [0x20]] as [[UInt8]] {
        let text = Array(
          (parts[from...].map { $0.text + $0.behind } + [last.text]).joined(separator: gap))
        guard isKnown(text) else { continue }
        var line = parts[from]
        (line.text, line.behind) = (text, [])
        (line.isKnown, line.isMended) = (true, true)
        return (from, line)
      }
    }
    return nil
  }
}

/// Recognises the lines of a Java stack trace.
package enum StackTrace {
  /// Whether a line belongs to the one before it: indented, or a part of a Java stack trace.
  package static func continues(_ line: ArraySlice<UInt8>) -> Bool {
    line.first == 0x09
      || ["at ", "Caused by: ", "Suppressed: ", "... "].contains { line.starts(with: $0.utf8) }
  }
}

/// A separator line that a person or tool inserted between log lines.
///
///     ==> logs/naming-server.log <==        tail with several files
///     --                                    grep with context
///     ...   […]   <snip>                    somebody who left lines out
///     ```log                                Markdown
enum Divider: Equatable {
  /// A header that names the file of the following lines.
  case file(String)
  case mark

  init?(_ line: [UInt8]) {
    let mark = PasteSearch.trimmed(line.drop { $0 <= 0x20 })
    guard !mark.isEmpty, mark.count < Divider.longest else { return nil }
    if mark.starts(with: "==> ".utf8), mark.suffix(4).elementsEqual(" <==".utf8), mark.count > 8 {
      self = .file(String(decoding: mark.dropFirst(4).dropLast(4), as: UTF8.self))
    } else if Divider.marks.match(mark) != nil {
      self = .mark
    } else {
      return nil
    }
  }

  /// The length limit of a separator line, in bytes.
  private static let longest = 1024

  /// Matches horizontal rules, code fences and omission markers.
  private static let marks = LineExpression(
    known: #"(?i)(?:([-=*_~])\1+|(?:```|~~~)[a-z\d]{0,12}|\.{3,6}|(?:…){1,2}|⋮"#
      + #"|\[(?:\.{3}|…|snip|omitted)\]|\((?:\.{3}|…|省略)\)|<(?:\.{3}|snip)>|\{\.{3}\}"#
      + #"|省略|（省略）)$"#)
}

/// Lets preprocessing ask the later layers whether text is a known log line.
package protocol LineKnowledge: AnyObject {
  /// Sample messages exactly as Nacos writes them.
  var samples: [String] { get }

  /// Whether a text is a record or a message that some pattern matches.
  func knows(_ text: [UInt8]) -> Bool

  /// Returns the id of the log kind that contains such lines, or nil unless exactly one does.
  func log(of line: [UInt8]) -> UInt8?

  /// Whether a line is the first of a record, by its own first bytes.
  func beginsRecord(_ line: [UInt8]) -> Bool

  /// Whether `text` describes a Nacos failure or a known cause of failure, from any program.
  ///
  /// `isFew` marks a complete input of a few lines, where any cause, in any letter case, or a Nacos class name is
  /// enough.
  func tellsFailure(_ text: [UInt8], isFew: Bool) -> Bool
}
