import Primitives

/// Parsing of the columns that applications put between timestamp and message, in any order and with any separators.
///
///     orders [trace=] [main] WARN com.shop.Order#pay(L:57) -> message
///     WARN 7 --- [orders] [main] [        ] com.shop.Order : message
///     -[host][sys]--ERROR 7 --- [main] com.shop.Order : message
///     [main] ERRORcom.shop.Order - message
///     | WARN | main | com.shop.Order | message
///     - shop.order - WARNING - message
extension LinePrefixParser {
  /// Matches a log level (group 2 or 3) after threads, process ids and time zones, or after arbitrary words (group 1).
  private static let levelColumn: LineExpression = {
    let level = "(\(LevelSpellings.levels.joined(separator: "|")))(?:ING)?"
    return LineExpression(
      known: #"(?:(?:(?:\[[^\]]*+\]|Z|[+-]\d\d:?\d\d|\d{1,18})(?: +|(?<=\]) ?- ?(?=\[))){0,4}?"#
        + #"|((?:\[[^\]]*+\] *+|[^\s\[|]{1,60}+(?: ++|(?=[|\[]))|\| *+){0,10}?-{0,3}))"#
        + #"(?:\#(level)(?=[ |\r]|$|[a-z]\w*+\.[\w.]++ )|\[ *\#(level) *\])"#)
  }()

  /// Matches the columns between level and message; group 1 participates if they could also be the start of a Nacos
  /// server's message.
  private static let loggerColumn: LineExpression = {
    let others = #"(?:(?:\[[^\]]*+\]|\d{1,10}(?= )|---|(?i:trace[_-]?id)[:=]\S*+) *+)"#
    let place = #"(?:[#:/][\w$<>]++|-[\w$<>]++(?=[-:#(\]]| ++[-:|\[]))*+(?:\([^)]{0,80}+\))?"#
    let logger =
      #"(?:[a-z_][\w$]*+(?:[.:]:?[\w$<>]++)++\#(place)|[A-Z][\w$]*+(?::\d++|\[\d++\])|\([\w.]++:\d++\))"#
    // Without a separator after it, only a class name or a Nacos package counts as a logger.
    let sure =
      #"(?:(?:[a-z_][\w$]*+\.)++[A-Z][\w$]*+(?<!Exception|Error)|c(?:om)?\.a\w*+\.n[a-z.]++)\#(place)"#
    let caller =
      #"(?: *(?:\[[^\]]{0,60}+\]|Line:\d++|\w++\.java:\d++|\(line: *\d++\)|\w++ \d++|\d++(?: \w++)?))"#
    let forms = [
      // Spring Boot truncates logger names anywhere, and Tomcat's contain brackets.
      #"(?:\[[^\]]*+\] )?\d{1,10} --- (?:\[[^\]]*+\] ++){1,3}\S++ ++: "#,
      #"\|(?:[^|]{0,80}+\|){0,4}? *+\#(logger) *+\| *+"#,
      #"(?:[-|] *+)?\#(others){0,6}?(?:\#(logger)|\[ *+\#(logger) *+\])\#(caller){0,3}?"#
        + #"(?: ++(?:-++[>|]?+|=*+>++|[:|])|(?<=\]):|(?<=\))-) *+"#,
      // Server messages never have a class name next to a thread name.
      #"(?:\#(others){1,6}?\#(sure)(?:: | \[\w++\.java ?: ?\d++\] )|\#(sure) \[[\w-]++\] |\[\#(sure)\] \([^)]*+\) )"#,
      #"(?:\#(others){0,3}?(?:main|[a-z][\w.-]*-\d++) (?:- |\#(sure) (?:[-:] )?))"#,
      #"(?:\#(sure)(?:: |-)|\#(others){0,3}?(?:\[[A-Z]\w++\]|(?:[A-Z][a-z]++){2,}+) - )()"#,
      #"(?:\#(others){0,6}?\[\#(sure)\]|\#(others){1,6}?\#(sure)|\w++(?:::\w++)++\])"#
        + #"(?: \[\w++\.java ?: ?\d++\])?( ++)"#,
    ]
    return LineExpression(known: "(?|\(forms.joined(separator: "|")))(?=.)")
  }()

  /// Finds a log level after other columns and returns it with the message's offset; nil if the text does not look like
  /// columns.
  static func findLevel(
    _ base: UnsafeRawPointer, from: Int, to: Int
  ) -> (level: Record.Level, message: Int)? {
    let text = unsafe Array(UnsafeRawBufferPointer(start: base + from, count: to - from))
    guard let found = levelColumn.match(text[...]), let all = found[0],
      let word = found[2] ?? found[3]
    else { return nil }
    let level = unsafe level(base, at: from + word.lowerBound, to: from + word.upperBound).level
    let rest = unsafe skipBlanks(base, from: from + all.upperBound, to: to)
    if let message = unsafe skipColumns(base, from: rest, to: to, isOwn: false) {
      return (level, message)
    }
    let hasSeparator =
      unsafe ByteSearch.has("- ", in: base, at: rest, to: to)
      || ByteSearch.has("|", in: base, at: rest, to: to)
    if hasSeparator { return unsafe (level, skipBlanks(base, from: rest + 1, to: to)) }
    // Between ordinary words, a level name is just part of a sentence.
    return found[1]?.isEmpty == false ? nil : (level, rest)
  }

  /// Skips an uncommon column layout after the level and returns the message's offset; nil if no column is a logger.
  @inline(never)
  static func skipRareColumns(_ base: UnsafeRawPointer, from: Int, to: Int, isOwn: Bool) -> Int? {
    let text = unsafe Array(UnsafeRawBufferPointer(start: base + from, count: to - from))
    guard let found = loggerColumn.match(text[...]), let all = found[0], !isOwn || found[1] == nil
    else { return nil }
    return from + all.upperBound
  }
}
