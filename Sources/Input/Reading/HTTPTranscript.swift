import Primitives

/// Requests to Nacos for instances or members, and their responses, as pasted from a terminal or saved in a file.
///
///     [ops@node1 ~]$ curl -i 'http://localhost:8848/nacos/v1/ns/instance/list?serviceName=orders'
///     HTTP/1.1 200
///
///     {"name":"DEFAULT_GROUP@@orders","hosts":[…]}[ops@node1 ~]$ curl …
///
/// This type only finds where commands and responses begin and end; `Diagnosis` interprets them.
package struct HTTPTranscript: Sendable {
  /// A command and its output.
  package struct Exchange: Sendable {
    package var line = 0
    /// The text before `curl`: a prompt, `ssh HOST` or the head of a loop.
    package var prompt: [UInt8] = []
    /// The command on one line; empty for a response that was saved without it.
    package var command: [UInt8] = []
    /// The responses; a loop has several.
    package var responses: [Response] = []
  }

  package struct Response: Sendable {
    /// The name in a heading above the response, such as `== node1 ==`.
    package var heading: String?
    package var status: Int?
    /// The value of the `Date` header.
    package var date: String?
    /// A JSON document without its line breaks, possibly truncated, or one line of other text.
    package var body: [UInt8] = []
  }

  package var path = Path(SpooledInput.displayName)
  /// The node that the user named for this source.
  package var node: String?
  package private(set) var exchanges: [Exchange] = []
  package let byteCount: Int
  /// The text with the exchanges blanked out, if it also has log lines or errors.
  package private(set) var remainder: [UInt8]?

  /// The largest file that is read as a transcript: about 150,000 instances.
  static let maxBytes = 64 << 20

  private static let instancePath = LineExpression(
    known: #"(?s).*?/v\d/(?:\w+/)?ns/(?:instance(?:/list|/partial)?|catalog/instances)(?![\w/])"#)
  private static let listStart = LineExpression(
    known:
      #"(?s)(?=.*?"(?:hosts|list|data|pageItems)"\s*:\s*\[)(?=.*?"(?:cacheMillis|instanceId)")"#
      + #"|(?=.*?"clusterName")(?=.*?"healthy")(?=.*?"ip")"#)
  private static let emptyList = LineExpression(
    known:
      #"\{\s*(?:"list":\s*\[\s*\],\s*"count"|"code":\s*0,\s*"message":\s*"success",\s*"data":\s*\[\s*\])"#
  )

  /// Whether a text that begins with `head` is worth parsing.
  static func isCandidate(_ head: [UInt8]) -> Bool {
    head.first == UInt8(ascii: "{") && head.count < FileProbe.byteCount
      || head.starts(with: "HTTP/".utf8) || head[...].holds("curl") || head[...].holds("wget")
      || mentionsList(head) || mentionsMembers(head[...])
  }

  /// Whether a text has keys that only the list of a cluster's members has.
  package static func mentionsMembers(_ text: ArraySlice<UInt8>) -> Bool {
    text.holds("\"extendInfo\"") && text.holds("\"state\"")
  }

  /// Whether a text has a key of an instance list, in straight or curly quotes.
  static func mentionsList(_ text: [UInt8]) -> Bool {
    let marks: [StaticString] = ["cacheMillis\"", "clusterName\"", "cacheMillis”", "clusterName”"]
    return marks.contains { text[...].holds($0) }
  }

  /// Finds the exchanges in a text; nil if it has no response of the instance API, and is not just write commands.
  ///
  /// An error response without its command counts only if `acceptsErrors` is set. Otherwise it is left to the patterns.
  /// - Complexity: O(`text.count`)
  package init?(_ text: [UInt8], acceptsErrors: Bool = false) {
    byteCount = text.count
    var lines = TranscriptLines.split(text)
    var scanner = HTTPTranscriptScanner()
    for line in lines { scanner.scan(line) }
    // Applications log lists too, so among log lines a list needs its command.
    let found = scanner.finish().filter { !scanner.hasLogLines || !$0.exchange.command.isEmpty }
    let hasList = found.contains { $0.exchange.responses.contains(where: Self.isList) }
    // Any other text might be the answer to a write.
    let isBareWrite =
      found.allSatisfy { $0.exchange.responses.isEmpty && Self.isWrite($0.exchange) }
      && found.reduce(0) { $0 + $1.lines.count } == lines.count { $0.contains { $0 > 0x20 } }
    for (exchange, indices) in found
    where isBareWrite
      || Self.isRelevant(exchange, acceptsErrors: acceptsErrors, besideList: hasList)
    {
      exchanges.append(exchange)
      for index in indices { lines[index] = [] }
    }
    guard exchanges.contains(where: { isBareWrite || !$0.responses.isEmpty }) else { return nil }
    if scanner.hasLogLines || lines.contains(where: { Self.errorMarks.contains(where: $0.holds) }) {
      remainder = Array(lines.joined(separator: [0x0A]))
    }
  }

  private static let writeOption = LineExpression(
    known:
      #"(?i)(?!.*\s(?-i:-\w*G|--get)\b).*?\s(?:(?:-\w*X|--request|--method)[\s='"]*(?:P|DEL)|(?-i:-d)\b|--data)"#
  )
  /// Matches an error response or the start of a list, but not a log record in JSON.
  private static let failure = LineExpression(
    known: #"(?!\{)|\{\s*"(?:code|name|list|hosts)"|.*"status":\s*\d+,\s*"error""#)
  private static let errorMarks: [StaticString] = [
    "Exception", "ERROR", "WARN", "caused: ", "\"error\"",
  ]
  private static let success = LineExpression(known: #"ok$|\{.*"data":\s*"ok""#)

  private static func isRelevant(_ exchange: Exchange, acceptsErrors: Bool, besideList: Bool)
    -> Bool
  {
    if exchange.responses.contains(where: isList) { return true }
    let bodies = exchange.responses.map { $0.body.prefix(4096) }
    if exchange.command.isEmpty {
      return besideList && bodies.allSatisfy { failure.match($0) != nil }
        || acceptsErrors
          && bodies.contains { $0.holds("\"error\"") && instancePath.match($0) != nil }
    }
    guard instancePath.match(exchange.command[...]) != nil else { return false }
    // The patterns know the reasons why a write fails.
    return writeOption.match(exchange.command[...]) == nil
      || !bodies.isEmpty && bodies.allSatisfy { success.match($0) != nil }
  }

  private static func isWrite(_ exchange: Exchange) -> Bool {
    instancePath.match(exchange.command[...]) != nil
      && writeOption.match(exchange.command[...]) != nil
  }

  private static func isList(_ response: Response) -> Bool {
    let head = response.body.prefix(8192)
    return listStart.match(head) != nil || emptyList.match(head) != nil
      || mentionsMembers(head) && head.holds("\"ip\"")
  }
}
