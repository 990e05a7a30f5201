import Primitives

/// Decodes the parts of a JSON report that `verify` and `diff` need.
///
/// Members missing from older releases are left empty, and those added by newer ones are ignored.
package enum ReportDecoder {
  /// The reason why the input is not a valid report.
  package enum Failure: Error, Sendable, Equatable {
    /// The input is not JSON; the message gives the location and reason.
    case noJSON(String)
    /// The document declares another schema, or none (nil).
    case otherSchema(String?)
  }

  /// Decodes a JSON report.
  /// - Complexity: O(bytes)
  package static func report(_ bytes: [UInt8]) throws(Failure) -> Facts {
    let document = try parsed { () throws(JSONError) in try JSONValue(reading: bytes) }
    let schema = document["schema"]?.string
    guard schema == JSONReport.schema else { throw .otherSchema(schema) }
    return facts(document)
  }

  private static func parsed<Value>(_ read: () throws(JSONError) -> Value) throws(Failure) -> Value
  {
    do { return try read() } catch { throw .noJSON(error.description) }
  }

  private static func report(_ document: JSONValue) -> Facts {
    var facts = Facts()
    facts.tool.version = document["tool"]?["version"]?.string ?? ""
    facts.tool.patterns = document["tool"]?["patterns"]?.string ?? ""
    facts.cluster = document["cluster"]?.inputText
    facts.context = document["context"]?.inputText
    facts.includesNodeProblems = document["disturbances"] != nil && document["open"] != nil
    facts.span = document["span"].interval
    facts.isRolling = document["rolling"]?.bool == true
    facts.shutdown = document["shutdown"].time
    facts.nodes = document["nodes"].list.map(node)
    if let counts = document["responses"] { facts.responses = responses(counts) }
    facts.findings = document["findings"].list.map(finding)
    let calls = Dictionary(
      firstOf: document["failedCalls"].list.map { ($0.string(at: "finding"), failedCalls($0)) })
    for i in facts.findings.indices { facts.findings[i].calls = calls[facts.findings[i].id] }
    facts.nodeProblems = document["disturbances"].list.map(nodeProblem)
    facts.unresolvedIssues = document["open"].list.map(unresolvedIssue)
    facts.known = document["known"].list.map(known)
    facts.inputProblems = document["troubles"].list.map {
      Facts.InputProblem($0.input(at: "source"), $0["says"].text)
    }
    // Only the skipped files with errors affect a verdict.
    facts.skipped = document["skipped"].list.compactMap { item in
      guard let errorLines = item["errorLines"]?.integer, errorLines > 0 else { return nil }
      var skipped = Facts.SkippedInput()
      (skipped.file, skipped.errorLines) = (item.input(at: "file"), errorLines)
      return skipped
    }
    facts.unreadNodes = document["unreadNodes"].list.map {
      Facts.UnreadNode(node: $0.input(at: "node"), reason: $0["reason"].text)
    }
    facts.sources = document["sources"].list.compactMap(source)
    facts.evidence = Facts.Citations(
      (document["evidence"]?.members ?? []).map { evidence($0.key, $0.value) })
    return facts
  }

  private static func node(_ value: JSONValue) -> Facts.Node {
    var node = Facts.Node()
    node.id = value.input(at: "id")
    node.addresses = value["addresses"].list.compactMap(\.inputText)
    node.zone = value["zone"].list.map {
      Facts.Zone(
        offset: $0.string(at: "offset"), basis: $0.word(at: "basis") ?? .assumed,
        from: $0["from"].time)
    }
    node.logs = value["logs"].list.map { value in
      var log = Facts.LogCoverage()
      log.log = value.string(at: "log")
      // The limit keeps sums from overflowing.
      log.records = min(max(0, value["records"]?.integer ?? 0), 1 << 36)
      return log
    }
    return node
  }

  private static func responses(_ value: JSONValue) -> Facts.Responses {
    func count(_ key: String) -> Int { Int(value[key]?.integer ?? 0) }
    return Facts.Responses(
      files: count("files"), lists: count("lists"), writes: count("writes"),
      memberLists: count("memberLists"))
  }

  private static func known(_ value: JSONValue) -> Facts.KnownIssue {
    var known = Facts.KnownIssue(
      rule: value.string(at: "rule"), about: value["about"]?.inputText,
      until: value["until"]?.string, because: value.input(at: "because"))
    known.isExpired = value["over"]?.bool ?? false
    known.matches = value["matches"].strings
    return known
  }

  private static func source(_ value: JSONValue) -> Facts.Source? {
    value["location"]?.inputText.map { Facts.Source(node: value["node"]?.inputText, location: $0) }
  }

  private static func finding(_ value: JSONValue) -> Facts.Finding {
    var finding = Facts.Finding(
      id: value.string(at: "id"), rule: value.string(at: "rule"),
      severity: value.word(at: "severity") ?? .info,
      verdict: value.verdict, subject: value["subject"].subject, nodes: value["nodes"].roles,
      interval: value["interval"].interval, healed: value["healed"]?.bool,
      title: value["title"].text, text: value["text"].text, advice: value["advice"].texts,
      evidence: value["evidence"].strings)
    finding.restoreDisposition()
    return finding
  }

  private static func failedCalls(_ value: JSONValue) -> Facts.FailedCalls {
    Facts.FailedCalls(
      consumer: value.input(at: "consumer"), service: value["service"]?.inputText,
      instance: value["instance"]?.inputText, isInferred: value["inferred"]?.bool ?? false,
      count: Int(value["count"]?.integer ?? 0), first: value["first"].time ?? 0,
      last: value["last"].time ?? 0, client: value.string(at: "client"),
      failure: value.string(at: "failure"), stoppedAt: value["stoppedAt"].time,
      nodesDroppedAt: value["nodesDroppedAt"].time, node: value["node"]?.inputText,
      nodeDroppedAt: value["nodeDroppedAt"].time, droppedAt: value["droppedAt"].time,
      stages: value["stages"].list.compactMap { stage in
        stage.word(at: "cause").map { .init(cause: $0, milliseconds: stage["ms"]?.integer ?? 0) }
      })
  }

  private static func nodeProblem(_ value: JSONValue) -> Facts.NodeProblem {
    Facts.NodeProblem(
      id: value.string(at: "id"), kind: value.word(at: "kind"), nodes: value["nodes"].names,
      interval: value["interval"].interval, isOver: value["over"]?.bool ?? false,
      verdict: value.verdict, title: value["title"].text, text: value["text"].text,
      advice: value["advice"].texts, evidence: value["evidence"].strings,
      findings: value["findings"].strings, cause: value.word(at: "cause"))
  }

  private static func unresolvedIssue(_ value: JSONValue) -> Facts.UnresolvedIssue {
    Facts.UnresolvedIssue(
      kind: value.word(at: "kind") ?? .unconfirmed, reason: value.word(at: "reason") ?? .unknown,
      isCertain: value["certain"]?.bool ?? false, verdict: value.word(at: "verdict") ?? .proved,
      subject: value["subject"].subject,
      nodes: value["nodes"].names, since: value["since"].time,
      operation: value["operation"]?.string, cause: value["cause"]?.string,
      text: value["text"].text,
      advice: value["advice"].texts, command: value["command"]?.inputText,
      evidence: value["evidence"].strings)
  }

  private static func evidence(_ id: String, _ value: JSONValue) -> Facts.Evidence {
    Facts.Evidence(
      id: id, node: value.input(at: "node"), file: value.input(at: "file"),
      member: value["member"]?.inputText, line: Int(value["line"]?.integer ?? 0),
      offset: value["offset"]?.integer ?? 0, length: value["length"]?.integer ?? 0,
      sha256: value.string(at: "sha256"), at: value["at"].time,
      written: value.string(at: "written"), text: value.input(at: "text"))
  }
}

// Partial decoding for the summary of many clusters.
extension ReportDecoder {
  /// Decodes only the parts of a report that the summary of many clusters needs.
  ///
  /// Operations, timelines, evidence and the texts of findings are skipped. Findings that cannot be tasks keep only id,
  /// rule and severity.
  /// - Complexity: O(bytes), with few allocations
  package static func outline(_ bytes: [UInt8]) throws(Failure) -> Facts {
    let keys: [StaticString] = [
      "schema", "cluster", "span", "nodes", "disturbances", "open", "known", "troubles",
      "unreadNodes", "sources", "findings", "shutdown", "failedCalls", "skipped", "responses",
    ]
    let pieces = try parsed { () throws(JSONError) in try LazyJSONValue(bytes).members(keys) }
    let schema = pieces[0]?.string
    guard schema == JSONReport.schema else { throw .otherSchema(schema) }
    var members: [JSONValue.Member] = []
    for case (let key, let piece?) in zip(keys.map(\.description), pieces) {
      let value = try parsed { () throws(JSONError) in try outline(key, piece) }
      members.append(JSONValue.Member(key: key, value: value))
    }
    return facts(.object(members))
  }

  /// Decodes the parts of one top-level member that the summary of many clusters needs.
  private static func outline(_ key: String, _ piece: LazyJSONValue) throws(JSONError) -> JSONValue
  {
    let keys: [StaticString]
    switch key {
    case "schema", "cluster", "shutdown": return piece.string.map { .string($0) } ?? .null
    case "nodes": keys = ["id", "addresses", "zone", "logs"]
    case "disturbances":
      keys = ["id", "kind", "nodes", "interval", "over", "verdict", "title", "advice", "findings"]
    case "open":
      keys = [
        "kind", "reason", "certain", "subject", "since", "cause", "text", "advice", "command",
      ]
    case "skipped": keys = ["file", "errorLines"]
    case "findings": keys = ["id", "rule", "severity"]
    default: return try piece.value()
    }
    let more: [StaticString] = [
      "verdict", "subject", "nodes", "interval", "healed", "title", "advice",
    ]
    var values: [JSONValue] = []
    for element in try piece.elements() {
      let needsDetails = key == "findings" ? try mayBeTask(element) : false
      values.append(try outline(element, needsDetails ? keys + more : keys))
    }
    return .array(values)
  }

  private static func mayBeTask(_ finding: LazyJSONValue) throws(JSONError) -> Bool {
    let grade = try finding.members(["severity", "rule"]).map { $0?.string }
    return grade[0] == "warning" || grade[0] == "critical" || grade[1] == "logged-error"
  }

  /// Decodes only the given members of an object.
  private static func outline(
    _ piece: LazyJSONValue, _ keys: [StaticString]
  ) throws(JSONError) -> JSONValue {
    var members: [JSONValue.Member] = []
    for (key, member) in zip(keys, try piece.members(keys)) {
      guard let member else { continue }
      let text = member.string
      let value = if let text { JSONValue.string(text) } else { try member.value() }
      members.append(JSONValue.Member(key: key.description, value: value))
    }
    return .object(members)
  }
}

extension JSONValue {
  /// The string value of a member, or empty if it is missing.
  fileprivate func string(at key: String) -> String { self[key]?.string ?? "" }

  fileprivate var inputText: InputText? { string.map { InputText($0) } }
  fileprivate func input(at key: String) -> InputText { InputText(string(at: key)) }

  fileprivate var verdict: Certainty {
    word(at: "verdict") ?? .possible
  }

  /// The case that a member names; nil if this release does not know it.
  fileprivate func word<Word: RawRepresentable<String>>(at key: String) -> Word? {
    Word(rawValue: string(at: key))
  }
}

// Lenient accessors: a missing or wrongly typed value gives an empty result.
extension JSONValue? {
  fileprivate var list: [JSONValue] { self?.elements ?? [] }
  fileprivate var strings: [String] { list.compactMap(\.string) }
  fileprivate var names: [InputText] { list.compactMap(\.inputText) }
  fileprivate var text: Message {
    Bilingual(en: self?["en"]?.string ?? "", zh: self?["zh"]?.string ?? "").message
  }
  fileprivate var texts: [Message] {
    let (en, zh) = ((self?["en"]).strings, (self?["zh"]).strings)
    return (0..<max(en.count, zh.count)).map { place in
      Bilingual(
        en: en.indices.contains(place) ? en[place] : "",
        zh: zh.indices.contains(place) ? zh[place] : ""
      ).message
    }
  }
  fileprivate var interval: Facts.Interval {
    Facts.Interval(from: (self?["from"]).time, to: (self?["to"]).time)
  }

  fileprivate var roles: Facts.NodeRoles {
    Facts.NodeRoles(
      operated: self?["operated"]?.inputText, executed: self?["executed"]?.inputText,
      owner: self?["owner"]?.inputText, from: self?["from"]?.inputText, to: self?["to"]?.inputText,
      affected: (self?["affected"]).names)
  }

  fileprivate var subject: Facts.Subject {
    Facts.Subject(
      namespace: self?["namespace"]?.inputText, group: self?["group"]?.inputText,
      service: self?["service"]?.inputText, cluster: self?["cluster"]?.inputText,
      ip: self?["ip"]?.inputText,
      port: self?["port"]?.integer.map { Int($0) }, ephemeral: self?["ephemeral"]?.bool,
      client: self?["client"]?.inputText)
  }

  /// Parses a time such as `2026-11-22T23:12:18.000Z` to ms since the epoch; nil for anything else.
  fileprivate var time: Int64? {
    guard let text = self?.string else { return nil }
    let numbers = text.split { !$0.isNumber }.map { Int($0) ?? -1 }
    guard numbers.count == 7, 1...9_999 ~= numbers[0], 0...999 ~= numbers[6] else { return nil }
    return CivilCalendar.milliseconds(numbers)
  }
}

/// Splits a byte stream into JSON reports.
///
/// A report is one line, or runs from a line `{` to a line `}` as `--format json` writes it. A truncated report ends
/// where the next begins, so it does not corrupt the others.
package struct ReportStreamSplitter: Sendable {
  /// The bytes of the current, incomplete report.
  private var document: [UInt8] = []
  /// The offset of the current line in `document`.
  private var line = 0
  /// True while inside a multi-line report.
  private var isOpen = false

  package init() {}

  /// Calls `body` for each report that these bytes complete.
  /// - Complexity: O(`bytes.count`)
  package mutating func push(_ bytes: ArraySlice<UInt8>, _ body: ([UInt8]) -> Void) {
    var rest = bytes
    while let end = rest.firstIndex(of: 0x0A) {
      document += rest[..<end]
      endLine(body)
      rest = rest[(end + 1)...]
    }
    document += rest
  }

  /// Passes the last report, which may be truncated, to `body`.
  package mutating func finish(_ body: ([UInt8]) -> Void) {
    endLine(body)
    if !document.isEmpty { body(document) }
    self = ReportStreamSplitter()
  }

  private mutating func endLine(_ body: ([UInt8]) -> Void) {
    if document.count > line, document.last == 0x0D { document.removeLast() }
    let text = document[line...]
    if isOpen {
      if text.elementsEqual([0x7D]) { return complete(document.count, body) }
      if text.elementsEqual([0x7B]) { complete(line, body) }
    } else if !text.elementsEqual([0x7B]) {
      return complete(document.count, body)
    }
    if document.isEmpty { document = [0x7B] }
    isOpen = true
    document.append(0x0A)
    line = document.count
  }

  /// Passes the first `count` buffered bytes to `body` unless they are blank, and clears the buffer.
  private mutating func complete(_ count: Int, _ body: ([UInt8]) -> Void) {
    if document[..<count].contains(where: { $0 > 0x20 }) { body(Array(document[..<count])) }
    document.removeAll(keepingCapacity: true)
    line = 0
    isOpen = false
  }
}
