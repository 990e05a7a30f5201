/// Writes the lines of a file that people, editors and terminals changed as the log wrote them, each in the place it had.
///
///     > 2026-11-23 07:30:48,931 INFO Client connection …            2026-11-23 07:30:48,931 INFO Client connection …
///     > java.lang.X: y                                        ──▶   java.lang.X: y
///     ==> naming-push.log <==                                       (blank)
///     2026-11-23 07:30:49,120 INFO [PUSH-SUCC] … ␣␣                 2026-11-23 07:30:49,120 INFO [PUSH-SUCC] …
///
/// Only what is known without it, or begins a record then, loses anything.
package struct Mending: ~Copyable {
  package enum Need: Sendable {
    /// They are as the log wrote them, or no log's.
    case none
    case mending
    /// The same, and none of them bears a date.
    case mendingUndated
  }

  private let knowledge: any LineKnowledge
  private let isUndated: Bool
  private var pasted: PastedLines
  /// Lines taken, and lines written.
  private var taken = 0
  private var written = 0
  /// The beginning of a line whose end has not come.
  private var open: [UInt8] = []
  /// Lines as they came that wait for what becomes of them, by number.
  private var waiting: [Int: [UInt8]] = [:]
  /// Whether the last line that begins a record stood there bare.
  private var isBare = false
  /// The node whose file the lines are said to be from, as a collector puts it in front of them; nil where the first
  /// record had none, by which readers tell whether lines have one.
  private var label: [UInt8]? = []
  /// Whether lines bear the name of their file, as those that grep found do.
  private(set) var isSelection = false

  /// How many first lines are asked, and after how many without a date no more.
  private static let askedLines = 64
  private static let hopelessLines = 13
  /// A text without dates that has more lines than this is no paste, and the rest stays as it is: a search takes a millisecond a line.
  private static let longestPaste = 1_000
  /// A date among the first bytes of a line.
  private static let date = LineExpression(
    known: #"(?s).{0,127}?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d"#)

  /// `isUndated` says that the file's lines bear no date.
  package init(_ knowledge: any LineKnowledge, isUndated: Bool) {
    self.knowledge = isUndated ? KnownBehindLevels(knowledge) : knowledge
    self.isUndated = isUndated
    pasted = PastedLines(self.knowledge)
  }

  // MARK: what is needed

  /// What a file that begins with `head` needs; a last line without an end counts where `isWhole` says that nothing follows.
  /// - Complexity: O(lines asked)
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
    // Whoever brings a few lines that say that something failed asks about them, whichever program wrote them.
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

  // MARK: mending

  /// What is ready once the next bytes have come; `isLast` says that none follow.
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

  /// Takes the next line, without its line feed, and adds what is ready to `out`.
  package mutating func take(_ line: ArraySlice<UInt8>, into out: inout [UInt8]) {
    taken += 1
    var content = line.last == 0x0D ? line.dropLast() : line
    // An exception is known by its class alone, whatever blanks a page put into its message.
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

  /// Adds what waits: no more lines come.
  package mutating func finish(into out: inout [UInt8]) {
    pasted.finish()
    handReady(&out)
  }

  /// The line as the log wrote it, where nothing stands around it; nil where that is to be found out.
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
    // Nearly no line has the first byte of any of these.
    (Scan.find(0xE2, in: line.span) != nil || Scan.find(0x1B, in: line.span) != nil
      || Scan.find(0xC2, in: line.span) != nil)
      && typeset.match(line) != nil
  }

  private static let typeset = LineExpression(
    known: #"(?s).{0,30}?\xC2\xA0|.*?(?: \xC2\xA0|\xC2\xA0(?: |\xC2\xA0))"#
      + #"|.*?(?:(?:[={:]|\] )\xE2\x80[\x98\x99\x9C\x9D]| \xE2\x80\x98|\e\[m\e\[K)"#)

  /// The line without signs that are not seen and without blanks behind it, unless it is known with them.
  private mutating func cleaned(_ line: [UInt8]) -> [UInt8] {
    let isOdd =
      line.last == 0x20 || line.last == 0x09
      || line.contains { $0 == 0x1B || $0 == 0xC2 || $0 == 0xE2 }
    guard isOdd else { return line }
    // Patterns take these signs for a part of a name.
    if Mending.isTypeset(line[...]) { return pasted.search.untypeset(line) }
    guard !knowledge.knows(line) else { return line }
    let text = pasted.search.visible(line)
    if text != line, knowledge.knows(text) { return text }
    let bare = Array(PasteSearch.trimmed(text[...]))
    // Of what nobody knows only the blanks are certainly nothing.
    return knowledge.knows(bare) ? bare : Array(PasteSearch.trimmed(line[...]))
  }

  private mutating func handReady(_ out: inout [UInt8]) {
    for made in pasted.handOver() {
      let own = waiting.removeValue(forKey: made.number)
      let line = made.line
      if !line.file.isEmpty, !isUndated, label != nil { label = Mending.label(of: line.file) }
      if !line.file.isEmpty, line.front.firstRange(of: line.file.utf8) != nil { isSelection = true }
      // An answer in JSON over several lines is its message.
      let isAnswer = !line.front.isEmpty && own?.last == UInt8(ascii: "{")
      let isRecord =
        line.isKnown || knowledge.beginsRecord(line.text)
        || isAnswer && knowledge.tellsFailure(line.text, isFew: false)
      // What goes on behind a line that was quoted is quoted too.
      guard isRecord && !losesFailure(line) || line.text.isEmpty || line.goesOn else {
        write(own ?? line.text, made.number, &out)
        continue
      }
      if isRecord { isBare = line.front.isEmpty }
      write(line.labelled, made.number, &out)
    }
    if waiting.count > Mending.askedLines { waiting.removeAll() }
  }

  /// `node1 | ` for `x/node1/logs/naming-server.log`; nothing where no directory names a node.
  private static func label(of file: String) -> [UInt8] {
    let common: Set<Substring> = [
      "logs", "log", "bin", "access", "tomcat", "nacos", "home", ".", "..",
    ]
    let name = file.split(separator: "/").dropLast().last { !common.contains($0) }
    guard let name, CollectedLine.isName(Array(name.utf8)) else { return [] }
    return Array("\(name) | ".utf8)
  }

  /// Whether what was taken from the front of a line is what told of a failure: the rest only looks like a message.
  private func losesFailure(_ line: PastedLine) -> Bool {
    FailureText.namesException(line.front[...]) && !knowledge.beginsRecord(line.text)
      && !knowledge.tellsFailure(line.text, isFew: false)
  }

  /// Adds a line, behind as many blank ones as it takes to stand where it stood.
  private mutating func write(_ text: [UInt8], _ number: Int, _ out: inout [UInt8]) {
    let blanks = max(0, number - 1 - written)
    out += repeatElement(0x0A, count: blanks)
    if label == [], LineShape.isStamped(text[...]) { label = nil }
    out += text.isEmpty ? text : (label ?? []) + text
    out.append(0x0A)
    written += blanks + 1 + text.count { $0 == 0x0A }
  }
}

/// Knows also what it would know without a level in front.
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

/// Lines that a terminal, a mail or a page broke in two or more.
///
///     [PUSH-SUCC] 2ms, all delay time 512ms, SLA 514ms, Service{namespace='public', gro     ← unknown
///     up='DEFAULT_GROUP', name='orders', …                                                ← unknown
///     └─ together they are known: one line
///
/// Only what nothing knows is ever put together, and only where a pattern knows the whole.
enum BrokenLine {
  /// Parts that wait for the next one.
  static let mostParts = 5
  /// Fewer bytes are no line of a terminal; found by trial.
  private static let fewestBytes = 20

  /// Whether a line may be a part of one.
  static func isPart(_ text: [UInt8], isKnown: Bool) -> Bool {
    // One blank in front may be that at which it was broken.
    let rest = text.first == 0x20 ? text.dropFirst() : text[...]
    guard !isKnown, let first = rest.first, first > 0x20, !text.contains(0x0A) else { return false }
    return !StackTrace.continues(rest)
  }

  /// Whether what was broken there may go on in the next line.
  static func mayGoOn(_ text: [UInt8]) -> Bool { text.count >= fewestBytes }

  /// The parts, from which one on, that are a known line with the next part.
  /// - Complexity: O(parts) questions
  static func joined(
    _ parts: [PastedLine], _ last: PastedLine, _ isKnown: ([UInt8]) -> Bool
  ) -> (from: Int, line: PastedLine)? {
    for from in parts.indices {
      // The blank at which it was broken may be lost.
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

/// Lines behind the first one of a record with an exception in it.
package enum StackTrace {
  /// Whether a line belongs to the one before it: indented, or a part of a Java stack trace.
  package static func continues(_ line: ArraySlice<UInt8>) -> Bool {
    line.first == 0x09
      || ["at ", "Caused by: ", "Suppressed: ", "... "].contains { line.starts(with: $0.utf8) }
  }
}

/// A line that stands between the lines of logs: it is of whoever put them together.
///
///     ==> logs/naming-server.log <==        tail with several files
///     --                                    grep with context
///     ...   […]   <snip>                    somebody who left lines out
///     ```log                                Markdown
enum Divider: Equatable {
  /// What follows is from that file.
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

  /// Longer names of files are not looked at.
  private static let longest = 1024

  /// A row of one sign, three back-ticks or tildes with the name of a language, signs and words for what was left out.
  private static let marks = LineExpression(
    known: #"(?i)(?:([-=*_~])\1+|(?:```|~~~)[a-z\d]{0,12}|\.{3,6}|(?:…){1,2}|⋮"#
      + #"|\[(?:\.{3}|…|snip|omitted)\]|\((?:\.{3}|…|省略)\)|<(?:\.{3}|snip)>|\{\.{3}\}"#
      + #"|省略|（省略）)$"#)
}

/// What the rooms behind this one know of lines; asked where a line alone does not tell what is its own.
package protocol LineKnowledge: AnyObject {
  /// Messages as Nacos writes them.
  var samples: [String] { get }

  /// Whether a text is a record or a message that some pattern matches.
  func knows(_ text: [UInt8]) -> Bool

  /// A number for the one log that has such lines; nil where none has, or several have.
  func log(of line: [UInt8]) -> UInt8?

  /// Whether a line is the first of a record, by its own first bytes.
  func beginsRecord(_ line: [UInt8]) -> Bool

  /// Whether a text tells why something failed, or that something of Nacos did, whoever wrote it.
  ///
  /// `isFew` says that it is a whole file of a few lines: then any reason, in any case, or a class of Nacos is enough.
  func tellsFailure(_ text: [UInt8], isFew: Bool) -> Bool
}
