import Primitives

/// Splits the lines of a terminal session into `curl` or `wget` commands and their responses.
struct HTTPTranscriptScanner {
  /// An exchange and the indices of its lines.
  typealias Section = (exchange: HTTPTranscript.Exchange, lines: [Int])

  private(set) var hasLogLines = false
  private var sections: [Section] = []
  private var current: Section = (HTTPTranscript.Exchange(), [])
  private var response = HTTPTranscript.Response()
  private var index = -1
  private var commandContinues = false
  /// The head of a loop whose command is on a later line.
  private var loop: ArraySlice<UInt8> = []
  /// The open strings and brackets of the current JSON document.
  private var nesting = JSONNesting()

  private static let command = LineExpression(
    known: #"(.{0,300}?)(?<![\w-])(?:curl|wget)(?:\.exe)?\s+(?=[-'"$\\\xE2]|\S+[:/])"#)
  private static let loopHead = LineExpression(known: #"(?:.{0,80}[$#%] )?for \w+ in "#)
  private static let heading = LineExpression(
    known: #"(?|.{0,80}[$#%>] (?:cat|type) (\S+)|[-=#*>\[ ]*+([\w./:-]*\d[\w./-]*?)[-=#*<:\] ]*)$"#)
  private static let prompt = LineExpression(known: #"(?:\[?[\w.-]+@[^$#]{1,80}[$#]|\$)(?: |$)"#)
  private static let header = LineExpression(
    known: #"(?:< )?(?:HTTP/[\d.]+ (\d{3})|[Dd]ate: (.+))"#)
  private static let jsonStart = LineExpression(known: #"\{\s*(?:"|$)|\[\s*(?:[{\]]|$)"#)
  /// A short label before a response on the same line, such as `返回：` or `node1: `.
  private static let label = LineExpression(
    known: #"[^{"]{1,40}?(?::|\xEF\xBC\x9A) *(?=\{\s*(?:"|$))"#)
  /// Nacos ends no response with a newline, so the next prompt may follow `ok` directly.
  private static let plainBody = LineExpression(
    known:
      #"ok(?=$|[%$#\[(]|[\w.-]+@)|(?:curl: \(\d+\)|caused: |<html|server is [A-Z]).*?(?=\[?[\w.-]+@[\w.-]+[ :].*[$#] |\$ |$)"#
  )

  mutating func scan(_ line: ArraySlice<UInt8>) {
    index += 1
    var rest = TranscriptLines.clean(line)
    while rest.last.map({ $0 <= 0x20 }) == true { rest.removeLast() }
    if commandContinues { return appendToCommand(rest) }
    if Self.isLogLine(rest) {
      hasLogLines = true
      return endExchange()
    }
    while case let text = rest.drop(while: { $0 <= 0x20 }), !text.isEmpty {
      rest =
        nesting.depth > 0 || Self.jsonStart.match(text) != nil ? scanJSON(text) : scanText(text)
    }
  }

  mutating func finish() -> [Section] {
    endExchange()
    return sections
  }

  private static func isLogLine(_ line: ArraySlice<UInt8>) -> Bool {
    guard let first = line.first(where: { $0 > 0x20 }), !"{}\"".utf8.contains(first),
      header.match(line) == nil
    else { return false }
    return LogLineKind(line) != .nothing
  }

  /// Consumes text outside a JSON document, and returns the rest of the line.
  private mutating func scanText(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    func string(_ range: Range<Int>) -> String { String(decoding: text[range], as: UTF8.self) }
    if let range = Self.plainBody.match(text)?[0] {
      response.body = Array(text[range])
      current.lines.append(index)
      endResponse()
      return text[range.upperBound...]
    }
    if let prompt = Self.command.match(text)?[1] {
      endExchange()
      current.exchange.prompt = Array(loop + text[prompt])
      loop = []
      appendToCommand(text[prompt.upperBound...])
    } else if let groups = Self.header.match(text) {
      if let status = groups[1] {
        if response.status ?? 0 >= 400 { endResponse() }
        response.status = Int(string(status))
      }
      response.date = groups[2].map(string)
      current.lines.append(index)
    } else if Self.loopHead.match(text) != nil {
      loop = text + ";".utf8
    } else if let label = Self.label.match(text)?[0] {
      response.heading = Self.heading.match(text[label])?[1].map(string) ?? response.heading
      return text[label.upperBound...]
    } else {
      if Self.prompt.match(text) != nil { endExchange() }
      if let name = Self.heading.match(text)?[1] { response.heading = string(name) }
    }
    return []
  }

  private mutating func appendToCommand(_ text: ArraySlice<UInt8>) {
    // The continuation marks of sh and cmd.exe.
    commandContinues = text.last.map("\\^".utf8.contains) ?? false
    current.exchange.command += text.dropLast(commandContinues ? 1 : 0)
    current.lines.append(index)
  }

  /// Consumes text up to the end of a JSON document, and returns the rest of the line.
  private mutating func scanJSON(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    if nesting.depth > 0, !"\"}]".utf8.contains(text.first ?? 0),
      let prompt = Self.command.match(text)?[1], !text[prompt].contains(UInt8(ascii: "}"))
    {
      // The document was truncated.
      endResponse()
      return text
    }
    current.lines.append(index)
    for position in text.indices {
      response.body.append(text[position])
      if nesting.scan(text[position]) {
        endResponse()
        return text[(position + 1)...]
      }
    }
    return []
  }

  private mutating func endResponse() {
    guard !response.body.isEmpty || response.status != nil else { return }
    current.exchange.responses.append(response)
    response = HTTPTranscript.Response()
    nesting = JSONNesting()
    if current.exchange.command.isEmpty { endExchange() }
  }

  private mutating func endExchange() {
    endResponse()
    guard let first = current.lines.first else { return }
    current.exchange.line = first + 1
    if !current.exchange.command.isEmpty || !current.exchange.responses.isEmpty {
      sections.append(current)
    }
    current = (HTTPTranscript.Exchange(), [])
  }
}
