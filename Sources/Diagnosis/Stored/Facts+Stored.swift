import Analysis
import Detectors
package import JSON
import Primitives

extension Facts {
  /// Reads a JSON report as far as `verify`, `diff` and `fleet` need it.
  ///
  /// Members missing from older releases are left empty, and those added by newer ones are ignored. `storeTexts` gets
  /// each finding, node problem and issue, and keeps its sentences.
  package init(stored document: JSONValue, storeTexts: (JSONValue) -> StoredText) {
    self = withoutActuallyEscaping(storeTexts) { FactsDecoder(storeTexts: $0).facts(document) }
  }
}

private struct FactsDecoder {
  let storeTexts: (JSONValue) -> StoredText

  func facts(_ document: JSONValue) -> Facts {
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
      Facts.InputProblem($0.input(at: "source"), .error($0["says"].quoted))
    }
    // Only the skipped files with errors affect a verdict.
    facts.skipped = document["skipped"].list.compactMap { item in
      guard let errorLines = item["errorLines"]?.integer, errorLines > 0 else { return nil }
      var skipped = Facts.SkippedInput()
      (skipped.file, skipped.errorLines) = (item.input(at: "file"), errorLines)
      return skipped
    }
    facts.unreadNodes = document["unreadNodes"].list.map {
      Facts.UnreadNode(node: $0.input(at: "node"), error: $0["reason"].quoted)
    }
    facts.sources = document["sources"].list.compactMap(source)
    facts.evidence = Facts.Citations(
      (document["evidence"]?.members ?? []).map { evidence($0.key, $0.value) })
    return facts
  }

  private func node(_ value: JSONValue) -> Facts.Node {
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

  private func responses(_ value: JSONValue) -> Facts.Responses {
    func count(_ key: String) -> Int { Int(value[key]?.integer ?? 0) }
    return Facts.Responses(
      files: count("files"), lists: count("lists"), writes: count("writes"),
      memberLists: count("memberLists"))
  }

  private func known(_ value: JSONValue) -> Facts.KnownIssue {
    var known = Facts.KnownIssue(
      rule: value.string(at: "rule"), about: value["about"]?.inputText,
      until: value["until"]?.string, because: value.input(at: "because"))
    known.isExpired = value["over"]?.bool ?? false
    known.matches = value["matches"].strings
    return known
  }

  private func source(_ value: JSONValue) -> Facts.Source? {
    value["location"]?.inputText.map { Facts.Source(node: value["node"]?.inputText, location: $0) }
  }

  private func finding(_ value: JSONValue) -> Facts.Finding {
    var finding = Facts.Finding(
      id: value.string(at: "id"), rule: value.string(at: "rule"),
      severity: value.word(at: "severity") ?? .info,
      verdict: value.verdict, subject: value["subject"].subject, nodes: value["nodes"].roles,
      interval: value["interval"].interval, healed: value["healed"]?.bool,
      origin: .stored(storeTexts(value)),
      evidence: value["evidence"].strings)
    finding.restoreDisposition()
    return finding
  }

  private func failedCalls(_ value: JSONValue) -> Facts.FailedCalls {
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

  private func nodeProblem(_ value: JSONValue) -> Facts.NodeProblem {
    Facts.NodeProblem(
      id: value.string(at: "id"), kind: value.word(at: "kind"), nodes: value["nodes"].names,
      interval: value["interval"].interval, isOver: value["over"]?.bool ?? false,
      verdict: value.verdict, origin: .stored(storeTexts(value)),
      evidence: value["evidence"].strings,
      findings: value["findings"].strings, cause: value.word(at: "cause"))
  }

  private func unresolvedIssue(_ value: JSONValue) -> Facts.UnresolvedIssue {
    let texts = storeTexts(value)
    return Facts.UnresolvedIssue(
      kind: value.word(at: "kind") ?? .unconfirmed, reason: value.word(at: "reason") ?? .unknown,
      isCertain: value["certain"]?.bool ?? false, verdict: value.word(at: "verdict") ?? .proved,
      subject: value["subject"].subject,
      nodes: value["nodes"].names, since: value["since"].time,
      operation: value["operation"]?.string, cause: value["cause"]?.string,
      observation: .stored(texts), repair: .stored(texts),
      evidence: value["evidence"].strings)
  }

  private func evidence(_ id: String, _ value: JSONValue) -> Facts.Evidence {
    Facts.Evidence(
      id: id, node: value.input(at: "node"), file: value.input(at: "file"),
      member: value["member"]?.inputText, line: Int(value["line"]?.integer ?? 0),
      offset: value["offset"]?.integer ?? 0, length: value["length"]?.integer ?? 0,
      sha256: value.string(at: "sha256"), at: value["at"].time,
      written: value.string(at: "written"), text: value.input(at: "text"))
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
  fileprivate var quoted: Bilingual {
    Bilingual(en: self?["en"]?.string ?? "", zh: self?["zh"]?.string ?? "")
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
