import Events
import Primitives

/// An HTTP request outside an access log line, as written in documentation, a shell command or a message.
///
///     PUT /nacos/v1/ns/instance?serviceName=orders&enabled=false
///     curl -X PUT 'http://10.0.0.1:8848/nacos/v1/ns/instance' -d 'serviceName=orders'
///     http://10.0.0.1:8848/nacos/v1/ns/instance/list?serviceName=orders       no method: each is tried
///     … "GET /nacos/v1/ns/instance/list?serviceName=orders HTTP/1.1" 200 2     what is left of an access line
package struct PastedRequest {
  /// The request as `METHOD target`, with form parameters appended to the query.
  private(set) var bytes: [UInt8]
  /// The parts of the request as ranges of `bytes`; the status is 0 if the text has no response.
  private(set) var line = AccessLogLine()
  /// The host and port in the URL of a command; empty for other requests.
  package private(set) var host = ""

  /// The method, the path and the first value of each parameter, decoded.
  package var parts: (method: String, path: String, parameters: [String: String]) {
    let fields = RequestFields.of(line, bytes).map {
      ($0.name, String(decoding: $0.value, as: UTF8.self))
    }
    let values = Dictionary(fields) { first, _ in first }
    return (values["method"] ?? "", values["path"] ?? "", values)
  }

  /// Creates a request whose `target` is a path and query, without scheme and host.
  private init(method: String, target: [UInt8], status: UInt16 = 0) {
    bytes = Array(method.utf8) + [0x20] + target
    let from = method.utf8.count + 1
    let mark = bytes[from...].firstIndex(of: UInt8(ascii: "?")) ?? bytes.count
    line.method = ByteRange(0, from - 1)
    line.path = ByteRange(from, mark)
    if mark < bytes.count { line.query = ByteRange(mark + 1, bytes.count) }
    line.status = status
  }

  private static let methods = ["GET", "POST", "PUT", "DELETE", "PATCH", "HEAD", "OPTIONS"]
  /// The methods to try for a URL without one; GET is first because a browser would use it.
  private static let guesses = ["GET", "POST", "PUT", "DELETE"]

  /// Returns the requests that `message` could describe: none, one, or several if it names no method.
  ///
  /// Set `isWhole` if the text is expected to be just a request; the method may then follow other words.
  /// - Complexity: O(`message.count`)
  static func all(in message: ArraySlice<UInt8>, isWhole: Bool) -> [PastedRequest] {
    if let command = command(message) { return [command] }
    if let line = requestLine(message, isWhole: isWhole) { return [line] }
    guard isWhole, !message.contains(0x20), let target = target(message), isNacos(target) else {
      return []
    }
    return guesses.map { PastedRequest(method: $0, target: target) }
  }

  // MARK: request lines

  /// Finds `METHOD target` at the start of the text, after a double quote or, if `isWhole`, after any word.
  private static func requestLine(_ text: ArraySlice<UInt8>, isWhole: Bool) -> PastedRequest? {
    for at in text.indices {
      let before = at == text.startIndex ? 0 : text[at - 1]
      let mayBegin = before == 0 || before == UInt8(ascii: "\"") || (isWhole && !before.isLetter)
      if mayBegin, let found = request(text[at...]) { return found }
    }
    return nil
  }

  private static func request(_ text: ArraySlice<UInt8>) -> PastedRequest? {
    guard let method = methods.first(where: { text.starts(with: $0.utf8) }) else { return nil }
    let afterMethod = text.dropFirst(method.utf8.count)
    let rest = afterMethod.drop { [0x20, 0x09, 0x22, 0x27, 0x60, UInt8(ascii: ":")].contains($0) }
    guard rest.startIndex > afterMethod.startIndex else { return nil }
    let end = rest.firstIndex { $0 <= 0x20 || [0x22, 0x27, 0x60, 0x3C, 0x3E].contains($0) }
    guard let target = target(rest[..<(end ?? rest.endIndex)]), isNacos(target) else { return nil }
    return PastedRequest(
      method: method, target: target, status: status(rest[(end ?? rest.endIndex)...]))
  }

  /// Parses the HTTP status after the closing quote of a request line; 0 if there is none.
  private static func status(_ rest: ArraySlice<UInt8>) -> UInt16 {
    var rest = rest.drop { $0 == 0x20 }
    if rest.starts(with: "HTTP/".utf8) { rest = rest.drop { $0 != 0x22 && $0 != 0x20 } }
    guard rest.first == 0x22 else { return 0 }
    let digits = rest.dropFirst().drop { $0 == 0x20 }.prefix { $0 >= 0x30 && $0 < 0x3A }
    guard digits.count == 3 else { return 0 }
    return digits.reduce(0) { $0 * 10 + UInt16($1 - 0x30) }
  }

  // MARK: targets

  /// Returns the path and query of a URL, of `host:port/path` or of a path; nil for any other text.
  private static func target(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    var rest = text
    for scheme in ["http://", "https://"] where rest.starts(with: scheme.utf8) {
      rest = rest.dropFirst(scheme.utf8.count)
    }
    guard let slash = rest.firstIndex(of: UInt8(ascii: "/")) else { return nil }
    // Only a host may precede the path.
    guard rest[..<slash].allSatisfy(isHost) else { return nil }
    let path = rest[slash...].prefix { $0 != UInt8(ascii: "#") }
    // Nacos treats a double slash as a single one.
    return Array(path.starts(with: "//".utf8) ? path.dropFirst() : path)
  }

  private static func isHost(_ byte: UInt8) -> Bool {
    byte.isLetter || byte.isDigit || ".:-_[]{}$@".utf8.contains(byte)
  }

  /// Whether a target's path contains an API version segment or `/nacos/`.
  private static func isNacos(_ target: [UInt8]) -> Bool {
    let path = target.prefix { $0 != UInt8(ascii: "?") }
    return ["/v1/", "/v2/", "/v3/", "/nacos/"].contains { mark in
      path.indices.contains { path[$0...].starts(with: mark.utf8) }
    }
  }

  // MARK: commands

  /// The curl and wget options that take an argument.
  private static let optionsWithArgument: Set<String> = [
    "-X", "--request", "-d", "--data", "--data-raw", "--data-binary", "--data-ascii",
    "--data-urlencode", "--json", "-H", "--header", "-u", "--user", "-o", "--output", "-A",
    "--user-agent", "-b", "--cookie", "-c", "-e", "--referer", "-F", "--form", "-m", "--max-time",
    "--connect-timeout", "-w", "--write-out", "-x", "--proxy", "--retry", "--url", "-T", "-O",
  ]

  /// Parses a curl or wget command; nil for any other text or a URL that is not a Nacos API.
  package static func command(_ text: ArraySlice<UInt8>) -> PastedRequest? {
    let words = ShellTokenizer.split(text)
    guard let first = words.first else { return nil }
    let name = first.split(separator: "/").last.map(String.init) ?? first
    let isCurl = ["curl", "curl.exe", "-X", "--request"].contains(name) || name.hasPrefix("-X")
    guard isCurl || name == "wget" else { return nil }
    var call = CurlArguments()
    var rest = words.dropFirst(first.hasPrefix("-") ? 0 : 1)
    while let word = rest.popFirst() {
      let (option, value) = PastedRequest.option(word, isCurl: isCurl)
      guard option.hasPrefix("-") else {
        call.apply(url: word)
        continue
      }
      let takesNext = optionsWithArgument.contains(option) && !(isCurl && option == "-O")
      call.apply(option, value ?? (takesNext ? rest.popFirst() : nil) ?? "", isCurl: isCurl)
    }
    return call.request
  }

  /// Splits an option from its attached value, as in `--name=value` or `-XPUT`; a cluster such as `-sX` yields its last
  /// option.
  private static func option(_ word: String, isCurl: Bool) -> (name: String, value: String?) {
    if word.hasPrefix("--") {
      let parts = word.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      return (String(parts[0]), parts.count > 1 ? String(parts[1]) : nil)
    }
    guard word.hasPrefix("-"), word.utf8.count > 2, isCurl else { return (word, nil) }
    let letters = word.dropFirst()
    guard
      let at = letters.firstIndex(where: { optionsWithArgument.contains("-\($0)") && $0 != "O" })
    else {
      let flag = letters.first { $0 == "G" || $0 == "I" }
      return (flag.map { "-\($0)" } ?? word, nil)
    }
    let value = letters[letters.index(after: at)...]
    return ("-\(letters[at])", value.isEmpty ? nil : String(value))
  }

  /// The request described by the curl or wget arguments parsed so far.
  private struct CurlArguments {
    var method: String?
    var target: [UInt8]?
    var host = ""
    var form: [String] = []
    var hasBody = false
    var formIsQuery = false

    mutating func apply(url: String) {
      guard target == nil else { return }
      target = PastedRequest.target(Array(url.utf8)[...])
      let authority = url.trimmingPrefix("http://").trimmingPrefix("https://").prefix { $0 != "/" }
      host = String(authority.split(separator: "@").last ?? "")
    }

    mutating func apply(_ option: String, _ value: String, isCurl: Bool) {
      switch option {
      case "-X", "--request", "--method": method = value
      case "-G", "--get": formIsQuery = true
      case "-I", "--head": method = method ?? "HEAD"
      case "-T", "--upload-file":
        if isCurl { method = method ?? "PUT" }
      case "--url": apply(url: value)
      case "-d", "--data", "--data-raw", "--data-binary", "--data-ascii", "--data-urlencode",
        "--json", "-F", "--form", "--post-data", "--body-data":
        if option == "-d", !isCurl { return }
        hasBody = true
        // A file or a JSON body has no form parameters to show.
        if !value.hasPrefix("@"), !value.hasPrefix("{"), !value.hasPrefix("[") {
          form.append(value)
        }
      default: break
      }
    }

    var request: PastedRequest? {
      guard var target, PastedRequest.isNacos(target) else { return nil }
      for part in form where !part.isEmpty {
        target.append(UInt8(ascii: target.contains(UInt8(ascii: "?")) ? "&" : "?"))
        target += part.utf8
      }
      let implied = hasBody && !formIsQuery ? "POST" : "GET"
      var request = PastedRequest(method: (method ?? implied).uppercased(), target: target)
      request.host = host
      return request
    }
  }
}

/// Splits a command into words like a shell, but tolerates an unquoted `&` in a URL and typographic quotes.
///
///     curl -X PUT 'http://h:8848/nacos/v1/ns/instance?a=1&b=2' -d "c=3" | jq .
///     └─┘  └┘ └─┘  └─ without its quotes ────────────────────┘ └┘  └─┘   └ ends the command
enum ShellTokenizer {
  /// The maximum number of words to read, more than any real command has.
  private static let maxWords = 256

  private static let quotes: [(open: [UInt8], close: [UInt8])] = [
    ("\"", "\""), ("'", "'"), ("\u{201C}", "\u{201D}"), ("\u{2018}", "\u{2019}"),
  ].map { (Array($0.0.utf8), Array($0.1.utf8)) }

  private static let ends: Set<String> = ["|", "||", "&&", ";", "&", ">", ">>", "2>", "2>&1"]

  /// The words of the first command in `text`.
  /// - Complexity: O(`text.count`)
  static func split(_ text: ArraySlice<UInt8>) -> [String] {
    var words: [String] = []
    var rest = text
    while words.count < maxWords, let at = rest.firstIndex(where: { $0 > 0x20 }) {
      let (word, next) = self.word(text[at...])
      if ends.contains(String(decoding: text[at..<next], as: UTF8.self)) { break }
      words.append(String(decoding: word, as: UTF8.self))
      if next < text.endIndex, text[next] > 0x20 { break }
      rest = text[next...]
    }
    return words
  }

  /// The word at the beginning of `text`, and where it ends.
  private static func word(_ text: ArraySlice<UInt8>) -> (bytes: [UInt8], end: Int) {
    var word: [UInt8] = []
    var at = text.startIndex
    while at < text.endIndex, text[at] > 0x20 {
      // A pipe or a final semicolon ends the command even without a space before it.
      let isLast = at + 1 == text.endIndex || text[at + 1] <= 0x20
      let endsCommand = text[at] == UInt8(ascii: "|") || isLast && text[at] == UInt8(ascii: ";")
      if endsCommand, word.contains(where: \.isLetter) { break }
      if let quote = quotes.first(where: { text[at...].starts(with: $0.open) }) {
        at += quote.open.count
        while at < text.endIndex, !text[at...].starts(with: quote.close) {
          if text[at] == 0x5C, quote.open == [0x22], at + 1 < text.endIndex { at += 1 }
          word.append(text[at])
          at += 1
        }
        at = min(text.endIndex, at + quote.close.count)
      } else {
        if text[at] == 0x5C, at + 1 < text.endIndex { at += 1 }
        word.append(text[at])
        at += 1
      }
    }
    return (word, at)
  }
}

/// Lists the parts of a request and its decoded query parameters as named fields.
enum RequestFields {
  /// The maximum number of parameters to show, more than any Nacos request has.
  private static let maxParameters = 64

  static func of(_ line: AccessLogLine, _ bytes: [UInt8]) -> [Explanation.Field] {
    var fields: [Explanation.Field] = []
    func add(_ name: String, _ range: ByteRange) {
      guard range.exists else { return }
      fields.append(
        Explanation.Field(name: name, value: Array(bytes[Int(range.start)..<Int(range.end)])))
    }
    func add(_ name: String, _ number: Int64) {
      fields.append(Explanation.Field(name: name, value: Array(String(number).utf8)))
    }
    add("remote", line.remote)
    add("method", line.method)
    add("path", line.path)
    if line.query.exists {
      let query = bytes[Int(line.query.start)..<Int(line.query.end)]
      fields += parameters(query).prefix(maxParameters)
    }
    if line.status > 0 { add("status", Int64(line.status)) }
    if line.bytes >= 0 { add("bytes", line.bytes) }
    if line.duration >= 0 { add("duration", line.duration) }
    add("agent", line.agent)
    add("source", line.requestSource)
    return fields
  }

  /// Decodes `name=value` pairs, ignoring the second `?` that servers put before parameters they append.
  private static func parameters(_ query: ArraySlice<UInt8>) -> [Explanation.Field] {
    query.split(separator: UInt8(ascii: "&")).compactMap { segment in
      let pair = segment.drop { $0 == UInt8(ascii: "?") }
      guard let equals = pair.firstIndex(of: UInt8(ascii: "=")), equals > pair.startIndex else {
        return nil
      }
      var value: [UInt8] = []
      PercentDecoding.decode(Array(pair[(equals + 1)...]).span, into: &value)
      let name = String(decoding: pair[..<equals], as: UTF8.self)
      return Explanation.Field(name: name, value: value)
    }
  }
}
