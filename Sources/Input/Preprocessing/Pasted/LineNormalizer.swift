import Primitives

/// Restores log lines altered by people, editors or terminals, preserving line numbers.
///
///     > 2026-11-23 07:30:48,931 INFO Client connection …            2026-11-23 07:30:48,931 INFO Client connection …
///     > java.lang.X: y                                        ──▶   java.lang.X: y
///     ==> naming-push.log <==                                       (blank)
///     2026-11-23 07:30:49,120 INFO [PUSH-SUCC] … ␣␣                 2026-11-23 07:30:49,120 INFO [PUSH-SUCC] …
///
/// Text is removed only if the remainder matches a pattern or starts a record.
package struct LineNormalizer: ~Copyable {
  package enum RequiredNormalization: Sendable {
    /// The lines are unaltered, or are not from a log.
    case none
    case mending
    /// The lines need normalising and have no dates.
    case mendingUndated
  }

  private let knowledge: any LineRecognizer
  private let isUndated: Bool
  private var pasted: PasteParser
  /// The number of input lines consumed.
  private var consumed = 0
  private var written = 0
  /// The line numbers, which change only where one line of JSON holds several of a log.
  private(set) var lineMap = LineMap()
  /// The buffered start of an incomplete line.
  private var pending: [UInt8] = []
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
  private var captioned = CaptionedNodes()
  /// The node for the lines above the first caption, if captions divide the lines among nodes.
  private var firstNode: String?

  /// The number of leading lines sampled; sampling stops after `hopelessLines` if none has a date.
  private static let sampleLineCount = 64
  private static let hopelessLines = 13
  /// The maximum number of undated lines to normalise, since each costs a millisecond and pastes are shorter.
  private static let longestPaste = 1_000
  /// Matches a date and time that start within the first 128 bytes of a line.
  private static let date = LineExpression(
    known: #"(?s).{0,127}?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"#)

  /// Creates a normaliser; pass `isUndated` if the lines have no dates.
  package init(_ knowledge: any LineRecognizer, isUndated: Bool) {
    self.knowledge = isUndated ? LevelPrefixRecognizer(knowledge) : knowledge
    self.isUndated = isUndated
    pasted = PasteParser(self.knowledge)
  }

  /// Reads the captions in the start of a dated paste, and returns the name of its node if they name only one.
  ///
  /// If they name several, or the rest of the input may, each output line gets the prefix `node | `.
  package mutating func findNodes(in head: [UInt8], isWhole: Bool) -> String? {
    guard !isUndated, MarkdownText.occurs(in: head) else { return nil }
    var trial = LineNormalizer(knowledge, isUndated: false)
    _ = trial.normalize(head, isLast: true)
    let names = trial.captioned.names
    guard !names.isSubset(of: [CaptionedNodes.nameless]) else { return nil }
    if names.count > 1 || !isWhole { firstNode = trial.captioned.firstDated }
    return names.count == 1 ? names.first : nil
  }

  // MARK: detection

  /// Determines the normalisation needed by a file that starts with `head`.
  ///
  /// An unterminated last line counts only if `isWhole` is true.
  /// - Complexity: O(lines sampled)
  package static func need(
    of head: [UInt8], isWhole: Bool, _ knowledge: any LineRecognizer
  ) -> RequiredNormalization {
    var lines = head.split(separator: 0x0A, omittingEmptySubsequences: false)
    if !isWhole { lines.removeLast() }
    let asked = lines.filter { $0.contains { $0 > 0x20 } }.prefix(sampleLineCount)
    func text(_ lines: ArraySlice<ArraySlice<UInt8>>) -> [UInt8] {
      Array(lines.joined(separator: [0x0A])) + [0x0A]
    }
    func normalized(_ text: [UInt8], isUndated: Bool) -> [UInt8] {
      var normalizer = LineNormalizer(knowledge, isUndated: isUndated)
      normalizer.label = nil
      return normalizer.normalize(text, isLast: true)
    }
    if lines.contains(where: LogLineKind.hasTimestamp), MarkdownText.occurs(in: head) {
      return .mending
    }
    let first = text(asked.prefix(hopelessLines))
    if normalized(first, isUndated: false).split(separator: 0x0A).contains(
      where: LogLineKind.hasTimestamp)
    {
      let all = text(asked)
      return normalized(all, isUndated: false) == all ? .none : .mending
    }
    // A few lines that describe a failure are analysed whichever program wrote them.
    let isFew = isWhole && asked.count <= hopelessLines
    if knowledge.reportsFailure(head, isFew: isFew)
      || isFew && ErrorHeuristics.reportsFailure(head[...])
    {
      return .mendingUndated
    }
    let known = LevelPrefixRecognizer(knowledge)
    let undated = normalized(first, isUndated: true)
    let isKnown =
      undated.split(separator: 0x0A).contains { known.recognizes(Array($0)) }
      || isTypeset(first[...]) && knowledge.reportsFailure(undated, isFew: isFew)
    return isKnown ? .mendingUndated : .none
  }

  // MARK: normalising

  /// Normalises the next chunk and returns the finished lines; `isLast` marks the end of the input.
  mutating func normalize(_ bytes: [UInt8], isLast: Bool) -> [UInt8] {
    var out: [UInt8] = []
    pending += bytes
    var rest = pending[...]
    while let end = rest.firstIndex(of: 0x0A) {
      append(rest[..<end], into: &out)
      rest = rest[(end + 1)...]
    }
    pending = Array(rest)
    if isLast {
      if !pending.isEmpty { append(pending[...], into: &out) }
      finish(into: &out)
    }
    return out
  }

  /// Consumes a line without its newline, and appends any finished lines to `out`.
  package mutating func append(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) {
    consumed += 1
    var content = MarkdownText.withoutLinks(line.last == 0x0D ? line.dropLast() : line)
    // Clean up first: an exception matches by class alone, so odd spaces in its message would survive.
    if isUndated {
      let own = Array(content)
      let isCurled = LineNormalizer.isTypeset(content)
      content = (isCurled ? pasted.search.untypeset(own) : pasted.search.visible(own))[...]
    } else if LineNormalizer.isTypeset(content) {
      // No-break spaces may hide the timestamp.
      content = pasted.search.visible(Array(content))[...]
    }
    guard let own = lineIfBare(content) else {
      waiting[consumed] = Array(content)
      pasted.append(content + [0x0A])
      writeReady(&out)
      return
    }
    pasted.skipLine()
    writeReady(&out)
    write(own, consumed, &out)
  }

  /// Flushes the pending lines to `out` at the end of the input.
  package mutating func finish(into out: inout [UInt8]) {
    pasted.finish()
    writeReady(&out)
  }

  /// Returns the cleaned line if it clearly has no surrounding text, or nil if it needs a full search.
  private mutating func lineIfBare(_ line: ArraySlice<UInt8>) -> [UInt8]? {
    if !line.contains(where: { $0 > 0x20 }) { return [] }
    if isUndated, consumed > LineNormalizer.longestPaste { return Array(line) }
    if !isUndated, line.first != 0x20, LogLineKind.hasTimestamp(line) {
      isBare = true
      return cleaned(Array(line))
    }
    guard isUndated ? StackTrace.continues(line) : isBare, SeparatorLine(Array(line)) == nil,
      LineNormalizer.date.match(line) == nil, !Caption.hasForm(line)
    else { return nil }
    return Array(line)
  }

  /// Whether a line has a word processor's curly quotes, grep's colour codes or a web page's no-break spaces.
  static func isTypeset(_ line: ArraySlice<UInt8>) -> Bool {
    // Fast path: few lines contain any of these lead bytes.
    (ByteSearch.find(0xE2, in: line.span) != nil || ByteSearch.find(0x1B, in: line.span) != nil
      || ByteSearch.find(0xC2, in: line.span) != nil)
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
    if LineNormalizer.isTypeset(line[...]) { return pasted.search.untypeset(line) }
    guard !knowledge.recognizes(line) else { return line }
    let text = pasted.search.visible(line)
    if text != line, knowledge.recognizes(text) { return text }
    let bare = Array(PastedLineExtractor.trimmed(text[...]))
    // For an unrecognised line, only trailing spaces are safe to remove.
    return knowledge.recognizes(bare) ? bare : Array(PastedLineExtractor.trimmed(line[...]))
  }

  private mutating func writeReady(_ out: inout [UInt8]) {
    for made in pasted.drain() {
      let own = waiting.removeValue(forKey: made.number)
      let line = made.line
      if let caption = line.caption { captioned.observe(caption) }
      if !line.file.isEmpty, !isUndated, label != nil {
        label = LineNormalizer.label(of: line.file)
      }
      if !line.file.isEmpty, line.front.firstRange(of: line.file.utf8) != nil { isSelection = true }
      // A multi-line JSON response is reduced to its message.
      let isAnswer = !line.front.isEmpty && own?.last == UInt8(ascii: "{")
      let isRecord =
        line.isKnown || knowledge.beginsRecord(line.text)
        || isAnswer && knowledge.reportsFailure(line.text, isFew: false)
      // Continuation lines of a quoted record are quoted too.
      guard isRecord && !losesFailure(line) || line.text.isEmpty || line.repeatsPrefix else {
        write(own ?? line.text, made.number, &out)
        continue
      }
      if isRecord { isBare = line.front.isEmpty }
      write(line.labelled, made.number, &out)
    }
    if waiting.count > LineNormalizer.sampleLineCount { waiting.removeAll() }
  }

  /// Returns the prefix `node1 | ` for `x/node1/logs/naming-server.log`, or nothing if no directory names a node.
  private static func label(of file: String) -> [UInt8] {
    node(of: file).map { Array("\($0) | ".utf8) } ?? []
  }

  /// Returns the directory in a log's path that names its node, if any.
  static func node(of file: String) -> String? {
    let common: Set<Substring> = [
      "logs", "log", "bin", "access", "tomcat", "nacos", "home", ".", "..",
    ]
    let name = file.split(separator: "/").dropLast().last { !common.contains($0) }
    guard let name, ExportRecord.isName(Array(name.utf8)) else { return nil }
    return String(name)
  }

  /// Whether stripping the prefix would remove the exception name, the line's only evidence of a failure.
  private func losesFailure(_ line: PastedLine) -> Bool {
    ErrorHeuristics.namesException(line.front[...]) && !knowledge.beginsRecord(line.text)
      && !knowledge.reportsFailure(line.text, isFew: false)
  }

  /// Appends a line, after enough blank lines to preserve its line number.
  private mutating func write(_ text: [UInt8], _ number: Int, _ out: inout [UInt8]) {
    let blanks = max(0, number - 1 - written)
    out += repeatElement(0x0A, count: blanks)
    for blank in number - blanks..<number { lineMap.append(source: blank) }
    let start = out.count
    if label == [], LogLineKind.hasTimestamp(text[...]) { label = nil }
    captioned.observe(line: text)
    if let firstNode, label?.isEmpty != false, !text.isEmpty {
      let node = captioned.isIntroduction ? firstNode : captioned.current
      out += PastedLine(text: text, writer: Array(node.utf8)).labelled
    } else {
      out += text.isEmpty ? text : (label ?? []) + text
    }
    out.append(0x0A)
    lineMap.append(out[start...], source: number)
    written += blanks + 1 + text.count { $0 == 0x0A }
  }
}

/// A recogniser that also accepts known messages prefixed with a log level.
private final class LevelPrefixRecognizer: LineRecognizer {
  private let knowledge: any LineRecognizer

  init(_ knowledge: any LineRecognizer) { self.knowledge = knowledge }

  var samples: [String] { knowledge.samples }

  func recognizes(_ text: [UInt8]) -> Bool {
    if knowledge.recognizes(text) { return true }
    guard let level = LevelSpellings.levels.first(where: { text.starts(with: $0.utf8) }) else {
      return false
    }
    let rest = text.dropFirst(level.utf8.count)
    return rest.first == 0x20 && knowledge.recognizes(Array(rest.drop { $0 == 0x20 }))
  }

  func log(of line: [UInt8]) -> UInt8? { knowledge.log(of: line) }

  func beginsRecord(_ line: [UInt8]) -> Bool { knowledge.beginsRecord(line) }

  func reportsFailure(_ text: [UInt8], isFew: Bool) -> Bool {
    knowledge.reportsFailure(text, isFew: isFew)
  }
}

/// Rejoins lines that a terminal, email or web page wrapped.
///
///     [PUSH-SUCC] 2ms, all delay time 512ms, SLA 514ms, Service{namespace='public', gro     ← unknown
///     up='DEFAULT_GROUP', name='orders', …                                                ← unknown
///     └─ together they are known: one line
///
/// Only unrecognised lines are joined, and only if the result matches a pattern.
enum LineFragmentJoiner {
  /// The maximum number of fragments held for joining.
  static let maxParts = 5
  /// The minimum length of a wrapped line, found by experiment.
  private static let minBytes = 20

  /// Whether `text` could be a fragment of a wrapped line.
  static func isPart(_ text: [UInt8], isKnown: Bool) -> Bool {
    // A single leading space may be the wrap point.
    let rest = text.first == 0x20 ? text.dropFirst() : text[...]
    guard !isKnown, let first = rest.first, first > 0x20, !text.contains(0x0A) else { return false }
    return !StackTrace.continues(rest)
  }

  /// Whether `text` is long enough to have been wrapped.
  static func mayContinue(_ text: [UInt8]) -> Bool { text.count >= minBytes }

  /// Joins a suffix of `parts` with `last` into a recognised line, and returns it with the suffix's start index.
  /// - Complexity: O(parts) pattern lookups
  static func joined(
    _ parts: [PastedLine], _ last: PastedLine, _ isKnown: ([UInt8]) -> Bool
  ) -> (from: Int, line: PastedLine)? {
    for from in parts.indices {
      // The space at the wrap point may have been lost.
      for gap in [[], [0x20]] as [[UInt8]] {
        let text = Array(
          (parts[from...].map { $0.text + $0.trailing } + [last.text]).joined(separator: gap))
        guard isKnown(text) else { continue }
        var line = parts[from]
        (line.text, line.trailing) = (text, [])
        (line.isKnown, line.isNormalized) = (true, true)
        return (from, line)
      }
    }
    return nil
  }
}

/// A separator line that a person or tool inserted between log lines.
///
///     ==> logs/naming-server.log <==        tail with several files
///     --                                    grep with context
///     ...   […]   <snip>                    somebody who left lines out
///     ```log                                Markdown
enum SeparatorLine: Equatable {
  /// A header that names the file of the following lines.
  case file(String)
  case mark

  init?(_ line: [UInt8]) {
    let mark = PastedLineExtractor.trimmed(line.drop { $0 <= 0x20 })
    guard !mark.isEmpty, mark.count < SeparatorLine.longest else { return nil }
    if mark.starts(with: "==> ".utf8), mark.suffix(4).elementsEqual(" <==".utf8), mark.count > 8 {
      self = .file(String(decoding: mark.dropFirst(4).dropLast(4), as: UTF8.self))
    } else if SeparatorLine.marks.match(mark) != nil {
      self = .mark
    } else {
      return nil
    }
  }

  /// The length limit of a separator line, in bytes.
  private static let longest = 1024

  /// Matches horizontal rules, code fences and omission markers.
  private static let marks = LineExpression(
    known: #"(?i)(?:([-=*_~])\1+|(?:`{3,6}|~~~) ?[a-z\d-]{0,16}|\.{3,6}|(?:…){1,2}|⋮"#
      + #"|\[(?:\.{3}|…|snip|omitted)\]|\((?:\.{3}|…|省略)\)|<(?:\.{3}|snip)>|\{\.{3}\}"#
      + #"|\{(?:code|noformat)(?::\w{1,20})?\}|</?(?:details|pre)>|省略|（省略）)$"#)
}

/// Lets preprocessing ask the later layers whether text is a known log line.
package protocol LineRecognizer: AnyObject {
  /// Sample messages exactly as Nacos writes them.
  var samples: [String] { get }

  /// Whether a text is a record or a message that some pattern matches.
  func recognizes(_ text: [UInt8]) -> Bool

  /// Returns the id of the log kind in which lines like `line` occur, or nil unless there is exactly one.
  func log(of line: [UInt8]) -> UInt8?

  /// Whether a line is the first of a record, by its own first bytes.
  func beginsRecord(_ line: [UInt8]) -> Bool

  /// Whether `text` describes a Nacos failure or a known cause of failure, from any program.
  ///
  /// `isFew` marks a complete input of a few lines, where any cause, in any letter case, or a Nacos class name is
  /// enough.
  func reportsFailure(_ text: [UInt8], isFew: Bool) -> Bool
}
