import Primitives

/// A line that a person wrote above pasted log lines to say what they are.
///
///     ### Log of the node that has the error       **Startup log**
///     node2:      节点2日志：      --- nacos-1 ---      On the other server:
///
/// Programs write similar lines, so a line is no caption if it reads like a message or names a known failure.
struct Caption: Sendable, Equatable {
  /// The node that wrote the lines below a caption.
  enum Writer: Sendable, Equatable {
    /// The caption says nothing about a node, so the lines are from the same one as before.
    case same
    case named(String)
    /// A different node than before, without a name.
    case another
    /// The caption names nodes, but does not say which one wrote the lines.
    case unclear
  }

  let writer: Writer

  /// The length limit of a caption, in bytes.
  private static let longest = 200

  /// Reads a line that is no record and matches no pattern.
  init?(_ line: ArraySlice<UInt8>, _ knowledge: any LineRecognizer) {
    guard let text = Caption.text(of: line) else { return nil }
    // The name of Nacos next to a word like "error" counts as a failure, and many captions have both.
    let neutral = Array(text).replacing("acos".utf8, with: "ac0s".utf8)
    guard !knowledge.reportsFailure(neutral, isFew: false) else { return nil }
    // In "After restarting node2:", the name says what happened and not who wrote the lines.
    let front = Caption.event.match(text)?[1].map { text[..<$0.lowerBound] } ?? text
    let own = Caption.writer(in: front)
    writer = own == .same && Caption.writer(in: text) != .same ? .unclear : own
  }

  /// Whether a line has the form of a caption, which is much cheaper to find out than whether it is one.
  static func hasForm(_ line: ArraySlice<UInt8>) -> Bool { text(of: line) != nil }

  // MARK: form

  /// Returns the words of a line that has the form of a caption.
  private static func text(of line: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    guard line.count <= longest, let first = line.first, first > 0x20 else { return nil }
    let line = PastedLineExtractor.trimmed(line)
    func words(_ form: LineExpression) -> ArraySlice<UInt8>? {
      guard let text = form.match(line)?[1].map({ line[$0] }), message.match(text) == nil else {
        return nil
      }
      return text
    }
    if let text = words(heading) { return text }
    if let text = words(emphasised) {
      return topic.match(text) != nil || !ErrorHeuristics.reportsFailure(text) ? text : nil
    }
    if let text = words(introduction) {
      return topic.match(text) != nil || writer(in: text) != .same ? text : nil
    }
    guard let text = words(bare), let name = subject(of: text),
      node.match(name)?[1] == name.indices || numbered.match(name)?[0] == name.indices
    else { return nil }
    return text
  }

  private static let colon = "(?::|：)"
  private static let quoted = "(?:> ?)*+"

  /// Matches a heading of Markdown, Jira or HTML; a single `#` also begins the lines of a JVM crash report.
  private static let heading = LineExpression(
    known: quoted + #"(?|#{2,6} ?+(?!#)(.*?\w.*?|.*?[\x80-\xFF].*?)[ #]*|h[1-6]\. (.+)"#
      + #"|(?:<details>)?<(?:summary|h\d)>(.+)</(?:summary|h\d)>)$"#)

  /// Matches text that is bold, between rules or in Chinese brackets, or follows a single `#`.
  private static let emphasised = LineExpression(
    known: quoted
      + #"(?:(?:[-*]|\d{1,2}\.) )?(?=.*[A-Za-z\x80-\xFF])(?|#(?: |(?=[\x80-\xFF]))(\S.*)"#
      + #"|(?!==> )[-=*_~]{2,}+ *+(\S.*?) *[-=*_~]{2,}\#(colon)?|[-=]{3,}+ *+(\S.*)|【(.+)】\#(colon)?)$"#
  )

  private static let introduction = LineExpression(known: quoted + #"(\S.*?) ?\#(colon)$"#)
  private static let bare = LineExpression(known: quoted + #"(?|\[(.{1,40})\]|(.{1,40}))$"#)

  /// Matches the wording of a log message, including the `###` lines of MyBatis.
  private static let message = LineExpression(
    known:
      #"(?:ERROR|WARN|WARNING|FATAL|INFO)\b(?! ?(?i:logs?\b|日志|$))|Error: |Caused by|Cause:|SQL:"#
      + #"|(?i:fail(?:ed)? to|cannot|can't|could not|unable to) |The error (?:may|occurred while) "#
      + #"|Error (?:querying|updating|building|opening|committing|rolling|flushing|parsing|getting) "#
      + #"|.*?(?:\d\d:\d\d:\d\d|[a-z]\.[A-Z]\w*(?:Exception|Error)\b|\b(?:curl|wget) )"#)

  /// Matches text that announces log lines.
  private static let topic = LineExpression(
    known:
      #"(?i).*?(?:\b(?:logs?|output|start\.out|below|as follows)\b|日志|输出|如下|(?:报错|错误|异常)(?:信息|内容))"#
      + #"|(?:the |full )?(?:errors?|exceptions?|报错|错误|异常)(?: messages?| details)?\#(colon)?$"#)

  // MARK: nodes

  /// Finds a name such as `node2`, `nacos-1` or `prod-nacos-b`, but no version such as `nacos-2.4.3`.
  private static let node = LineExpression(
    known:
      #"(?i).*?(?<![\w.-])((?=[\w-]*?(?:nacos|node|server|host))[a-z][\w-]*+(?<=\d|[-_][a-z]))(?!\.[\dx])"#
  )

  /// Finds a node that is given by a number, a letter or an ordinal.
  private static let numbered = LineExpression(
    known: #".*?(?|\b(?i:node|server|host|machine|pod) ?#?(\d{1,2}|[A-Z])\b(?!\.\d)"#
      + #"|(?:节点|机器|服务器|主机) ?(\d{1,3}|[A-Za-z]|一|二|三|四|五)(?![\w.])"#
      + #"|(?<![\w.])(\d{1,2}(?=号)|[A-Z])(?:号)?(?:节点|机器|服务器)|第(\d|一|二|三|四|五)(?:个节点|台(?:机器|服务器)?)"#
      + #"|\b((?i:first|second|third|fourth|fifth)) (?i:node|server|host|machine|pod)\b)"#)

  private static let numbers = [
    "一": "1", "二": "2", "三": "3", "四": "4", "五": "5",
    "first": "1", "second": "2", "third": "3", "fourth": "4", "fifth": "5",
  ]

  /// Matches words that say nothing about which node is meant.
  private static let filler =
    #"(?:\b(?:logs?|output|errors?|of|on|from|the|node|server|host|nacos|here|is|are)(?![\w.-])|[\w-]+\.(?:log|out)\b"#
    + #"|'s|[ :*`()\[\]]|：|（|）|的|上|日志|输出|报错|错误|如下|节点|机器|服务器)"#

  /// Captures what remains of a caption without the filler around it.
  private static let core = LineExpression(known: #"(?i)\#(filler)*+(.+?)\#(filler)*+$"#)
  private static let withoutTopic = LineExpression(known: #"(?i)(.+?)(?: logs?|(?:的)?日志)?$"#)

  /// Matches an address, a role or a numbered host name, which name a node only if the caption says nothing else.
  private static let host = LineExpression(
    known: #"(?i)(?|(\d{1,3}(?:\.\d{1,3}){3})(?::8848|:(\d{2,5}))?|(leader|follower[-_]?\d?)"#
      + #"|(?!(?:step|case|try|attempt|part|example|error|log|jdk|java|run|v|day)[-_]?\d)"#
      + #"([a-z][\w-]*+(?<=\d|-[a-z])))$"#)

  private static let another = LineExpression(
    known:
      #"(?i).*?(?:\b(?:(?:an)?other (?:nacos )?(?:node|server|host|machine|pod|member|one)\b|neighbou?r\b|(?:its|the) peer\b)"#
      + #"|另(?:外)?一(?:台|个节点)|(?:其他|其它|对端)节点)"#)

  /// Finds a word after which a caption describes an event.
  private static let event = LineExpression(
    known:
      #"(?i).*?(\b(?:after|before|when|while|about|to|restart|stop|kill)(?:ed|ing|ped|ping)?\b"#
      + #"|重启|停止|停掉|关闭|连接|访问)"#)

  /// Returns a line without a trailing word for "log".
  private static func subject(of text: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    withoutTopic.match(text)?[1].map { text[$0] }
  }

  private static func writer(in text: ArraySlice<UInt8>) -> Writer {
    let numberedNames = all(numbered, in: text).map { number -> String in
      let id = numbers[number.lowercased()] ?? number.lowercased()
      return id.utf8.allSatisfy(\.isDigit) ? "node\(id)" : "node-\(id)"
    }
    let written = all(node, in: text)
    let names = written.isEmpty ? numberedNames : written
    if let name = names.first {
      let distinct = Set(names.map { $0.lowercased() })
      return distinct.count == 1 ? .named(name.lowercased()) : .unclear
    }
    if let rest = core.match(text)?[1].map({ text[$0] }), host.match(rest) != nil {
      return .named(host.captures(in: rest).joined(separator: "-").lowercased())
    }
    return another.match(text) == nil ? .same : .another
  }

  /// Returns the first group of each successive match.
  private static func all(_ expression: LineExpression, in text: ArraySlice<UInt8>) -> [String] {
    var (found, rest): ([String], ArraySlice<UInt8>) = ([], text)
    while let range = expression.match(rest)?[1] {
      found.append(String(decoding: rest[range], as: UTF8.self))
      rest = rest[range.upperBound...]
    }
    return found
  }
}

/// Follows the captions of a paste to say which node wrote each line.
struct CaptionedNodes {
  /// The node of the current line.
  private(set) var current = CaptionedNodes.nameless
  /// The nodes that have a dated record.
  private var dated: Set<String> = []
  /// The nodes that have a line that reports a failure.
  private var failing: Set<String> = []
  /// The node of the first dated record.
  private(set) var firstDated: String?
  private var others = 0
  private var isUnclear = false
  /// Whether no text has followed the latest caption that names a node.
  private var isAfterName = false

  /// The name of the node above the first caption that names one.
  static let nameless = "nacos"

  /// The nodes of the paste, or none if its lines cannot be divided among nodes.
  ///
  /// A node without a dated record would not be read, and its errors would be lost.
  var names: Set<String> { isUnclear || !failing.isSubset(of: dated) ? [] : dated }

  mutating func observe(_ caption: Caption) {
    switch caption.writer {
    case .same: break
    case .named(let name):
      // Names without lines between them are a list, such as cluster.conf.
      if isAfterName, name != current { isUnclear = true }
      (current, isAfterName) = (name, true)
    case .unclear: isUnclear = true
    case .another:
      guard !dated.isEmpty else { return }
      others += 1
      current = others == 1 ? "other-node" : "other-node-\(others)"
    }
  }

  mutating func observe(line: [UInt8]) {
    guard !line.isEmpty else { return }
    isAfterName = false
    guard !dated.contains(current) else { return }
    if LogLineKind.hasTimestamp(line[...]) {
      dated.insert(current)
      firstDated = firstDated ?? current
    } else if !isIntroduction, ErrorHeuristics.reportsFailure(line[...]) {
      failing.insert(current)
    }
  }

  /// Whether the current line precedes all dated records and all captions that name a node.
  var isIntroduction: Bool { dated.isEmpty && current == CaptionedNodes.nameless }
}
