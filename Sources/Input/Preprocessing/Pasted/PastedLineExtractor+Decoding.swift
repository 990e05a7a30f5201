import Primitives

/// Undoes the character changes that terminals, web pages, programs and editors make to a line.
///
///     colours, marks without width   ESC[32mINFO ESC[0m       INFO
///     markup                         &lt;b&gt;  <br>          <b>, a line end
///     strings of programs            \"x\"\n\tat a.B          "x", a line end, a tab
///     editors and keyboards          07：30：48，931  “x”     07:30:48,931 "x"
///     blanks                         two where one was, one where the log writes two
extension PastedLineExtractor {
  /// Returns the visible text of the line, followed by progressively more decoded variants.
  ///
  /// A variant that splits into several lines comes first, so that they are not mistaken for one.
  mutating func spellings(_ line: [UInt8]) -> [[UInt8]] {
    let seen = visible(line)
    var texts = [seen]
    var last = seen
    func add(_ spelling: [UInt8]) {
      let text = PastedLineExtractor.withoutOuterEnds(spelling)
      let isSeveral = text.contains(0x0A) && !last.contains(0x0A)
      if text != last { texts.insert(text, at: isSeveral ? 0 : texts.count) }
      last = text
    }
    add(withoutMarkup(last))
    add(replaced(last, PastedLineExtractor.escape) { PastedLineExtractor.unescaped($0) })
    add(replaced(last, PastedLineExtractor.odd) { PastedLineExtractor.exchanged($0) })
    add(replaced(last, PastedLineExtractor.blanks) { _ in [0x20] })
    add(spacingRestorer.restored(last) ?? last)
    if !line.contains(0x20) {
      var decoded: [UInt8] = []
      PercentDecoding.decode(line.span, into: &decoded)
      add(decoded)
    }
    if let dated = dated(last) { add(dated) }
    return texts
  }

  /// Returns `text` without leading and trailing newlines.
  private static func withoutOuterEnds(_ text: [UInt8]) -> [UInt8] {
    let rest = text.drop { $0 == 0x0A }
    return Array(rest[..<((rest.lastIndex { $0 != 0x0A } ?? rest.startIndex - 1) + 1)])
  }

  /// Removes colours and zero-width characters, and replaces Unicode spaces with ASCII spaces.
  mutating func visible(_ line: [UInt8]) -> [UInt8] {
    guard line.contains(where: { $0 == 0x1B || $0 >= 0x80 }) else { return line }
    let plain = replaced(
      InvisibleCharacters.withoutColours(line[...]), PastedLineExtractor.oddBlank
    ) { _ in [0x20] }
    return replaced(plain, PastedLineExtractor.widthless) { _ in [] }
  }

  /// Removes colours and replaces curly quotes with straight ones.
  mutating func untypeset(_ line: [UInt8]) -> [UInt8] {
    replaced(visible(line), PastedLineExtractor.curled) { PastedLineExtractor.exchanged($0) }
  }

  private static let curled = compiled(#"(?s).*?(\xE2\x80[\x98\x99\x9C\x9D])"#)
  private static let oddBlank = compiled(
    #"(?s).*?(\xC2\xA0|\xE2\x80[\x80-\x8A\xAF]|\xE2\x81\x9F|\xE3\x80\x80)"#)
  private static let widthless = compiled(
    #"(?s).*?(\xC2\xAD|\xEF\xBB\xBF|\xE2\x80[\x8B-\x8F\xAA-\xAE]|\xE2\x81[\xA0-\xA9])"#)

  /// Replaces each match of `expression` with the result of `text`.
  private mutating func replaced(
    _ line: [UInt8], _ expression: LineExpression, by text: (ArraySlice<UInt8>) -> [UInt8]
  ) -> [UInt8] {
    var result: [UInt8] = []
    var at = 0
    while let found = match(expression, line, from: at) {
      result += line[at..<Int(found.start)]
      result += text(line[Int(found.start)..<Int(found.end)])
      at = Int(found.end)
    }
    return result + line[at...]
  }

  // MARK: markup

  /// Finds HTML entities and common formatting tags; other tags may be part of the log text.
  private static let markup = compiled(
    #"(?s).*?(&(?:nbsp|lt|gt|quot|amp|apos|#\d{1,7}|#[xX][\da-fA-F]{1,6});|@/?kibana-highlighted-field@"#
      + #"|</?(?i:a|b|br|code|div|em|font|i|kbd|li|mark|p|pre|s|samp|small|span|strong|table|tbody|td|th|tr|tt"#
      + #"|u|ul|ol|blockquote|html|body)(?:[ /][^<>]{0,200})?>"#
      + #"|\{/?(?:code|noformat|quote)(?::\w{1,20})?\}|\[/?(?:code|quote)\])"#)

  private static let entities = [
    "nbsp": " ", "lt": "<", "gt": ">", "quot": "\"", "amp": "&", "apos": "'",
  ]

  /// The maximum number of unescaping passes, since text can be HTML-escaped repeatedly.
  private static let maxMarkupLayers = 3

  private mutating func withoutMarkup(_ line: [UInt8]) -> [UInt8] {
    var text = line
    for _ in 0..<PastedLineExtractor.maxMarkupLayers
    where text.contains(where: { "&<@{[".utf8.contains($0) }) {
      text = replaced(text, PastedLineExtractor.markup) {
        PastedLineExtractor.meaning(ofMarkup: $0)
      }
    }
    return text
  }

  private static func meaning(ofMarkup mark: ArraySlice<UInt8>) -> [UInt8] {
    let text = String(decoding: mark, as: UTF8.self)
    guard text.first == "&" else {
      let name = text.lowercased().filter { $0 == "/" || $0.isLetter }
      return name.hasPrefix("br") || ["/p", "/div", "/tr", "/li"].contains(name) ? [0x0A] : []
    }
    let name = text.dropFirst().dropLast()
    if let sign = entities[String(name)] { return Array(sign.utf8) }
    let digits = name.dropFirst()
    let isHex = digits.first == "x" || digits.first == "X"
    let value = isHex ? UInt32(digits.dropFirst(), radix: 16) : UInt32(digits)
    let scalar = value.flatMap(Unicode.Scalar.init) ?? " "
    return scalar.value < 0x20 || scalar.value == 0xA0
      ? [0x20] : Array(String(Character(scalar)).utf8)
  }

  // MARK: string escapes

  /// Finds string escapes; `\n` counts only before a plausible log line, which leaves `C:\nacos` intact.
  private static let escape = compiled(
    #"(?s).*?((?<!\\)\\++(?:["'/]|r(?=\\++n)|n(?=\\++[rnt]|\s|\\*["']|$|\d{4}-\d\d-|[\w.$]{1,200}(?:Exception|Error)"#
      + #"|Caused by|at )|t(?=at |\.\.\. ))|"")"#)

  private static func unescaped(_ mark: ArraySlice<UInt8>) -> [UInt8] {
    switch mark.last {
    case UInt8(ascii: "n"): [0x0A]
    case UInt8(ascii: "t"): [0x09]
    case UInt8(ascii: "r"): []
    default: Array(mark.suffix(1))
    }
  }

  // MARK: editors and keyboards

  /// Finds full-width characters, typographic punctuation, Chinese date units, tabs and colour codes without ESC.
  private static let odd = compiled(
    #"(?s).*?(\xEF(?:\xBC[\x81-\xBF]|\xBD[\x80-\x9E])|\xE2(?:\x80[\x90-\x95\x98\x99\x9C\x9D]|\x88\x92)"#
      + #"|\xE3\x80[\x8C-\x8F\x90\x91]|\xE5\xB9\xB4|\xE6\x9C\x88|\xE6\x97\xA5 ?|\xE6\x97\xB6|\xE5\x88\x86|\xE7\xA7\x92|\t|\\t"#
      + #"|(?:\^\[|\\033|\\e|\\x1b|\\u001b|\xE2\x90\x9B)?\[\d{0,3}(?:;\d{1,3}){0,5}m)"#)

  private static let exchanges = [
    "\u{201C}": "\"", "\u{201D}": "\"", "\u{2018}": "'", "\u{2019}": "'", "\u{300C}": "\"",
    "\u{300D}": "\"", "\u{300E}": "\"", "\u{300F}": "\"", "\u{3010}": "[", "\u{3011}": "]",
    "\u{5E74}": "-", "\u{6708}": "-", "\u{65E5} ": " ", "\u{65E5}": " ", "\u{65F6}": ":",
    "\u{5206}": ":", "\u{79D2}": "", "\t": " ", "\\t": " ",
  ]

  private static func exchanged(_ mark: ArraySlice<UInt8>) -> [UInt8] {
    let text = String(decoding: mark, as: UTF8.self)
    if let sign = exchanges[text] { return Array(sign.utf8) }
    guard text.last != "m", let scalar = text.unicodeScalars.first else { return [] }
    // Full-width characters are in ASCII order; the remaining matches are dashes.
    return [scalar.value > 0xFF00 ? UInt8(truncatingIfNeeded: scalar.value - 0xFEE0) : 0x2D]
  }

  private static let blanks = compiled("(?s).*?(  ++)")

  // MARK: dates

  private static let time = compiled(
    #"(?s).*?(?<!\d)((\d{4})(?:[-/.]|年)(\d\d?)(?:[-/.]|月)(\d\d?)(?:日)?[ T,]{0,3}(\d\d?)(:\d\d:\d\d)(?:[.,](\d{1,3}))?)"#
  )
  private static let level = compiled(
    #"(?s).*?(?<![A-Za-z])((?i:TRACE|DEBUG|INFO|WARN|ERROR|FATAL))(?:ING|ing)?(?![A-Za-z])"#)

  /// Builds a header like `2026-11-23 07:30:48,931 INFO ` from a message's prefix, or nothing if it has no date.
  mutating func header(_ front: ArraySlice<UInt8>) -> [UInt8] {
    let front = Array(front)
    guard match(PastedLineExtractor.time, front) != nil else { return [] }
    let parts = (2...7).map { String(decoding: group($0, in: front), as: UTF8.self) }
    let two = { (digits: String) -> String in digits.utf8.count < 2 ? "0" + digits : digits }
    let date = "\(parts[0])-\(two(parts[1]))-\(two(parts[2]))"
    var header = "\(date) \(two(parts[3]))\(parts[4]),\((parts[5] + "000").prefix(3)) "
    if let level = match(PastedLineExtractor.level, front) {
      let word = String(decoding: front[Int(level.start)..<Int(level.end)], as: UTF8.self)
      header += "\(word.uppercased()) "
    }
    return Array(header.utf8)
  }

  /// Converts a line with an unusual date format to the Nacos layout.
  private mutating func dated(_ line: [UInt8]) -> [UInt8]? {
    let start = match(PastedLineExtractor.marks, line).map { Int($0.end) } ?? 0
    var text: [UInt8] = []
    guard let format = LineFormat.inferred(from: line[start...]),
      !format.isAmbiguous(line[start...]),
      format.rewrite(line[start...], into: &text)
    else { return nil }
    return text
  }
}

extension InvisibleCharacters {
  /// Whether a file's lines start with an escape sequence or byte order mark, or nil if more bytes are needed.
  ///
  /// The first recognisable line decides. Such characters later in a line may be part of a service name.
  static func beginsLines(of bytes: [UInt8], isWhole: Bool) -> Bool? {
    if bytes.starts(with: byteOrderMark) { return true }
    return LeadingLineClassifier.classify(bytes[...], isWhole: isWhole, else: false) { line in
      line.first == 0x1B ? true : CollectorFormat.detect(line) == .unclear ? nil : false
    }
  }
}
