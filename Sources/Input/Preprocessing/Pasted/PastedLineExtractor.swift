import Primitives

/// A log record or message extracted from pasted text.
package struct PastedLine: Sendable, Equatable {
  /// The original log text, without a newline.
  package var text: [UInt8]
  /// The removed prefix; for a JSON object, its first key.
  package var front: [UInt8] = []
  package var trailing: [UInt8] = []
  /// Whether characters, spaces or line breaks were restored.
  package var isNormalized = false
  /// The source file named by a prefix or header line, or empty if unknown.
  package var file = ""
  /// The pod, container or host named in the enclosing JSON, or empty if unknown.
  var writer: [UInt8] = []
  /// Whether the text matches a pattern.
  package var isKnown = false
  /// Whether the line had the same prefix as the previous record.
  var repeatsPrefix = false
  /// The caption that the line was; its text is then empty.
  var caption: Caption?

  /// Whether the extracted text differs from the pasted line.
  package var isChanged: Bool { isNormalized || !front.isEmpty || !trailing.isEmpty }

  /// The text with the pod or host name in front of each line, in the format of `docker compose logs`.
  var labelled: [UInt8] {
    guard !writer.isEmpty else { return text }
    return Array(
      text.split(separator: 0x0A, omittingEmptySubsequences: false)
        .map { writer + Array(" | ".utf8) + $0 }.joined(separator: [0x0A]))
  }
}

/// Extracts the log record or message from a pasted line with arbitrary surrounding text.
///
///     Li Wei 10:42: "2026-11-23 07:30:48,931 INFO Client connection …#true connect"  ?
///     └─ front ────┘ └─ a record begins at its timestamp ────────────────────────┘└ suffix
///
///     [INFO ] 2026-11-23 07:30:48 [main] c.a.n.Naming - Client connection …#true connect
///     └─ prefix tokens; the message may start after any one of these ┘ └─ matches a pattern
///
/// A line that already matches a pattern is left unchanged.
struct PastedLineExtractor: ~Copyable {
  let knowledge: any LineRecognizer
  private let formats: [LineFormat]
  /// Restores collapsed spaces; built lazily from the pattern samples because few lines need it.
  lazy var spacingRestorer = SpacingRestorer(knowledge.samples)
  private var scratch = MatchScratch(matchLimit: 1_000_000)
  /// The number of pattern lookups made for the current line.
  private var lookups = 0

  /// The maximum number of pattern lookups per line, which bounds the search time.
  private static let maxLookups = 400
  /// The maximum length of a searched line, in bytes.
  private static let longest = 16 * 1024
  /// The maximum length of the prefix before a message, in bytes.
  private static let longestFront = 320
  private static let maxWords = 24
  /// The maximum number of timestamps tried per line; collectors add only a few.
  private static let maxTimestamps = 4
  private static let maxEnds = 8
  /// The minimum number of letters in a candidate, since some patterns match blank or punctuation-only lines.
  private static let minLetters = 6

  /// Creates an extractor that tries the custom `formats` first.
  init(_ knowledge: any LineRecognizer, _ formats: [LineFormat] = []) {
    self.knowledge = knowledge
    self.formats = formats
  }

  /// Extracts the log text from `line`, given the prefix of the previous record.
  /// - Complexity: O(`line.count`), and at most `maxLookups` pattern lookups
  mutating func find(_ line: [UInt8], previousPrefix front: [UInt8] = []) -> PastedLine {
    let line = line.last == 0x0D ? Array(line.dropLast()) : line
    guard let end = PastedLineExtractor.end(of: front, in: line) else { return find(line) }
    var made = find(Array(line[end...]))
    made.front = line[..<end] + made.front
    made.repeatsPrefix = true
    made.file = file(of: line)
    return made
  }

  private mutating func find(_ line: [UInt8]) -> PastedLine {
    lookups = 0
    let whole = PastedLine(text: line, isKnown: isKnown(line[...]))
    // A part of a record may be known alone: its request, or its message.
    let beginsRecord =
      line.first != UInt8(ascii: "\"") && knowledge.beginsRecord(line)
      && (LogLineKind.access(line[...]) == nil || LogLineKind.begins(line[...]))
    let isPlain = beginsRecord || match(PastedLineExtractor.stamp, line) == nil
    // Indentation before a date comes from an editor, not a stack trace.
    if isPlain, whole.isKnown || StackTrace.continues(line[...]) { return whole }
    if line.isEmpty { return whole }
    if let made = laidOut(line) { return made }
    let (front, text) = collected(line)
    var made = text.count > PastedLineExtractor.longest ? PastedLine(text: text) : search(text)
    made.front = front + made.front
    made.file = file(of: line)
    return made
  }

  /// The file that grep names in front of a line; empty where it names none.
  private mutating func file(of line: [UInt8]) -> String {
    guard let name = match(PastedLineExtractor.fileInFront, line) else { return "" }
    return String(decoding: line[Int(name.start)..<Int(name.end)], as: UTF8.self)
  }

  private mutating func search(_ line: [UInt8]) -> PastedLine {
    let texts = spellings(line)
    for text in texts {
      for start in timestampStarts(text) where knowledge.beginsRecord(Array(text[start...])) {
        if let made = known(text, from: start, line) { return made }
      }
    }
    for text in texts {
      for start in [0] + prefixEnds(text) + levels(text) {
        if let made = known(text, from: start, line) { return made }
      }
    }
    // An unrecognised record still starts at its timestamp.
    for text in texts {
      for start in [0] + prefixEnds(text) + timestampStarts(text)
      where knowledge.beginsRecord(Array(text[start...])) {
        let end = PastedLineExtractor.end(of: text[..<ends(text, from: start)[0]])
        return cut(text, start, end, of: line)
      }
    }
    let text = texts[0]
    let marks = match(PastedLineExtractor.marks, text).map { Int($0.end) } ?? 0
    let end = PastedLineExtractor.end(of: text[...])
    return marks < end ? cut(text, marks, end, of: line) : PastedLine(text: text)
  }

  /// Returns the recognised text at `start`, if any, with the time and level from its prefix.
  private mutating func known(_ text: [UInt8], from start: Int, _ line: [UInt8]) -> PastedLine? {
    let header = knowledge.beginsRecord(Array(text[start...])) ? [] : header(text[..<start])
    for end in ends(text, from: start)
    where text[start..<end].count(where: \.isLetter) >= PastedLineExtractor.minLetters
      && isKnown(header + text[start..<end])
    {
      var made = cut(text, start, end, of: line)
      made.text = header + made.text
      made.isKnown = true
      return made
    }
    return nil
  }

  private func cut(_ text: [UInt8], _ start: Int, _ end: Int, of line: [UInt8]) -> PastedLine {
    PastedLine(
      text: Array(text[start..<end]), front: Array(text[..<start]), trailing: Array(text[end...]),
      isNormalized: text != line)
  }

  private mutating func isKnown(_ text: ArraySlice<UInt8>) -> Bool {
    lookups += 1
    return lookups <= PastedLineExtractor.maxLookups && !text.isEmpty
      && knowledge.recognizes(Array(text))
  }

  // MARK: layouts and wrappers

  /// Converts the line from a custom layout, preferring a layout whose result matches a pattern.
  private mutating func laidOut(_ line: [UInt8]) -> PastedLine? {
    guard !formats.isEmpty else { return nil }
    var first: PastedLine?
    for start in [0] + prefixEnds(line) {
      for format in formats {
        var text: [UInt8] = []
        guard format.rewrite(line[start...], into: &text), text != line else { continue }
        var made = PastedLine(text: text, front: Array(line[..<start]), isNormalized: true)
        made.isKnown = isKnown(text[...])
        if made.isKnown { return made }
        first = first ?? made
      }
    }
    return first
  }

  /// Splits the line into its collector wrappers and the log text, as file readers do.
  private func collected(_ line: [UInt8]) -> (front: [UInt8], text: [UInt8]) {
    var (front, text): ([UInt8], [UInt8]) = ([], line)
    for _ in 0..<CollectorFormat.maxLayers {
      let wrapper = CollectorFormat(around: text[...])
      if wrapper != .docker, let object = ExportRecord(text[...]), !object.message.isEmpty {
        front += PastedLineExtractor.front(ofObject: text)
        text = self.text(of: object)
      } else if let wrapper, let inner = wrapper.text(of: text) {
        front +=
          wrapper.isObject ? PastedLineExtractor.front(ofObject: text) : text.dropLast(inner.count)
        text = inner
        while text.last == 0x0A || text.last == 0x0D { text.removeLast() }
      } else {
        break
      }
    }
    return (front, text)
  }

  /// Returns the log text of a JSON object, omitting the date if only the bare message matches a pattern.
  func text(of object: ExportRecord) -> [UInt8] {
    let isBare = !knowledge.recognizes(object.text) && knowledge.recognizes(object.bare)
    return isBare ? object.bare : object.text
  }

  /// Returns a JSON object's text up to its first key, to display as the removed prefix.
  static func front(ofObject text: [UInt8]) -> [UInt8] {
    text.prefix { $0 != UInt8(ascii: ":") } + [UInt8(ascii: ":")]
  }

  /// Returns the end of the prefix `front` in `line`, allowing different numbers, or nil if it does not match.
  private static func end(of front: [UInt8], in line: [UInt8]) -> Int? {
    guard !front.isEmpty, front.first != UInt8(ascii: "{") else { return nil }
    var (wanted, rest) = (front[...], line[...])
    // Line numbers are right-aligned.
    if wanted.first == 0x20 {
      (wanted, rest) = (wanted.drop { $0 == 0x20 }, rest.drop { $0 == 0x20 })
    }
    while let sign = wanted.first, let byte = rest.first {
      if sign.isDigit, byte.isDigit {
        (wanted, rest) = (wanted.drop(while: \.isDigit), rest.drop(while: \.isDigit))
      } else if sign == byte || (sign == UInt8(ascii: ":") && byte == UInt8(ascii: "-")) {
        // grep writes `12-` in front of the lines around a match.
        (wanted, rest) = (wanted.dropFirst(), rest.dropFirst())
      } else {
        return nil
      }
    }
    return wanted.allSatisfy { $0 == 0x20 } ? rest.startIndex : nil
  }

  // MARK: candidate positions

  /// Returns the start index of each timestamp or access log host.
  private mutating func timestampStarts(_ text: [UInt8]) -> [Int] {
    matchRanges(PastedLineExtractor.begin, text, maxCount: PastedLineExtractor.maxTimestamps).map {
      Int($0.start)
    }
  }

  /// Returns candidate message starts: the index after each leading token that is not prose.
  private mutating func prefixEnds(_ text: [UInt8]) -> [Int] {
    matchRanges(
      PastedLineExtractor.word, text, maxCount: PastedLineExtractor.maxWords,
      within: PastedLineExtractor.longestFront
    ).map { Int($0.end) }.filter { $0 < text.count }
  }

  /// Returns candidate message starts: the index after each ERROR, WARN or FATAL.
  private mutating func levels(_ text: [UInt8]) -> [Int] {
    matchRanges(PastedLineExtractor.fault, text, maxCount: PastedLineExtractor.maxTimestamps).map {
      Int($0.end)
    }
    .filter { $0 < text.count }
  }

  /// Returns the ranges of successive matches, searching from the first `within` bytes.
  private mutating func matchRanges(
    _ expression: LineExpression, _ text: [UInt8], maxCount most: Int,
    within: Int = PastedLineExtractor.longest
  ) -> [ByteRange] {
    var found: [ByteRange] = []
    var at = 0
    while found.count < most, at < within, let place = match(expression, text, from: at) {
      found.append(place)
      at = Int(place.end)
    }
    return found
  }

  /// Maps an opening quote, bracket or column separator to its closing character.
  private static let closing: [UInt8: UInt8] = Dictionary(
    uniqueKeysWithValues: zip("\"'`|*_,;\t([{".utf8, "\"'`|*_,;\t)]}".utf8))

  /// Returns candidate ends for the text at `start`, most likely first.
  ///
  /// They are the closing delimiter, the end of the line, and the starts of trailing punctuation and of a comment.
  private mutating func ends(_ text: [UInt8], from start: Int) -> [Int] {
    let front = text[..<start].reversed().drop { $0 == 0x20 }
    let closing = front.first.flatMap { PastedLineExtractor.closing[$0] }
    var open = front.prefix { $0 == front.first }.count
    var ends = [text.count]
    var end = PastedLineExtractor.trimmed(text[...]).endIndex
    if end < text.count { ends.append(end) }
    while end > start + 1, ends.count < PastedLineExtractor.maxEnds, !text[end - 1].isLetter,
      !text[end - 1].isDigit
    {
      end -= 1
      while end > start + 1, text[end] & 0xC0 == 0x80 { end -= 1 }
      let isClosing = text[end] == closing && open > 0
      end = PastedLineExtractor.trimmed(text[..<end]).endIndex
      ends.insert(end, at: isClosing ? 0 : ends.count)
      if isClosing { open -= 1 }
    }
    if let closing {
      ends += text.indices.dropFirst(start).lazy.filter { text[$0] == closing }
        .prefix(PastedLineExtractor.maxEnds).map {
          PastedLineExtractor.trimmed(text[..<$0]).endIndex
        }
    }
    if let remark = match(PastedLineExtractor.remark, text, from: start) {
      ends.append(Int(remark.start))
    }
    return ends.filter { $0 > start } + (ends.allSatisfy { $0 <= start } ? [text.count] : [])
  }

  /// Returns `text` without trailing whitespace.
  static func trimmed(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    text[..<(text.lastIndex { $0 > 0x20 }.map { $0 + 1 } ?? text.startIndex)]
  }

  /// Returns the end of `text`, excluding trailing whitespace and a truncation marker.
  private static func end(of text: ArraySlice<UInt8>) -> Int {
    let rest = trimmed(text)
    let mark = ["\u{2026}", "...", "[truncated]"].first {
      rest.suffix($0.utf8.count).elementsEqual($0.utf8)
    }
    return rest.endIndex - (mark?.utf8.count ?? 0)
  }

  // MARK: expressions

  /// Matches `expression` at `from` and returns the range of its first group.
  mutating func match(_ expression: LineExpression, _ text: [UInt8], from: Int = 0) -> ByteRange? {
    guard from <= text.count,
      case .matched = scratch.match(expression.pattern, in: text.span, from: from, to: text.count)
    else { return nil }
    return scratch.group(1)
  }

  /// Returns the text of a capture group in the last match, or an empty slice if the group did not match.
  func group(_ number: Int, in text: [UInt8]) -> ArraySlice<UInt8> {
    let range = scratch.group(number)
    return range.exists ? text[Int(range.start)..<Int(range.end)] : []
  }

  static func compiled(_ source: String) -> LineExpression { LineExpression(known: source) }

  private static let date = #"\d{4}[-/]\d\d[-/]\d\d[ T]\d\d:\d\d:\d\d"#
  private static let host =
    #"(?:\d{1,3}(?:\.\d{1,3}){3}|[\da-f]{0,4}:[\da-f:.]{1,40}) \S{1,80} \S{1,80} \[\d\d/[A-Z]\w\w/"#
  private static let stamp = compiled("(?s).*?(?<!\\d)(\(date)|\(host))")
  /// Finds a timestamp or access log host, except in CSV rows with doubled quotes.
  private static let begin = compiled("(?s).*?(?<!\\d)(\(date)|\(host)" + #"[^\]]{1,30}\] "(?!"))"#)

  /// Matches a log file name in grep output.
  private static let file =
    #"[^\s:"'\[\]{}]{0,200}?(?:\.log|\.out|access_log)(?:[._]\d{4}-\d\d-\d\d(?:[-.]\d+)*)?"#
    + #"(?:\.log)?(?:\.\d+)*(?:\.gz)?"#
  /// Captures grep's file name prefix, but not the file name in a shell error, which a space follows.
  private static let fileInFront = compiled(
    #"[^\w./]{0,8}("# + file + #")[:-](?! [A-Z][a-z]| [\x80-\xFF])"#)

  /// Matches one prefix token that is not prose: a date, level, thread, logger, name, number or punctuation.
  private static let word = compiled(
    "((?:"
      + [
        #"[\s|]+"#, file + #"(?:[:-]\d+)?[:-]"#, #"[^\w\s\[({<\x80-\xFF]+"#,
        #"\[[^\]]{0,160}\]"#, #"\([^)]{0,160}\)"#, "<[^>]{0,160}>", #"\{[^}]{0,160}\}"#,
        #"[\w.@$/\\-]{1,80}["']?\s*[:=]+"#,
        #"(?:[A-Z]{2,}|trace|debug|info|warn|error|main|nacos|Mon|Tue|Wed|Thu|Fri|Sat|Sun"#
          + #"|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)(?![\w.])"#,
        #"\w*[a-z][A-Z]\w*(?!\w)"#, #"[\w:,.@$/\\~#*+-]*[\d.@$/\\-][\w:,.@$/\\~#*+-]*"#,
        #"[\x80-\xFF]+"#,
      ].joined(separator: "|") + #")[\s|]*)"#)

  /// Finds ERROR, WARN or FATAL as a separate word.
  private static let fault = compiled(#"(?s).*?(?<![A-Za-z])((?:ERROR|WARN|FATAL)[\]:\s]+)"#)

  /// Matches prefixes that are never part of a message: quote marks, bullets, prompts and file names.
  static let marks = compiled(
    #"((?:(?:> ?)+|(?:[-*+]|\xE2\x80\xA2|\d{1,3}[.)])\s+|"# + file + #"(?:[:-]\d+)?[:-]"#
      + #"|(?:\[?[\w.-]+@[\w.-]+[^$#%>]{0,80}[$#%>]|[$#%]|\xE2\x9D\xAF)\s+|["'`]+(?=\S))+)"#)

  /// Finds a comment that the user appended to a line.
  private static let remark = compiled(#"(?s).*?(\s+(?:#|//|<-|[\x80-\xFF]))"#)
}
