import Cluster
import Detectors
package import JSON
import Primitives

extension Facts {
  /// Reads a JSON report as far as `verify`, `diff` and `fleet` need it, except for the cited lines.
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
    facts.tool.version = document["tool"]["version"].text
    facts.tool.patterns = document["tool"]["patterns"].text
    facts.cluster = document["cluster"].inputText
    facts.includesNodeProblems = document["disturbances"] != nil && document["open"] != nil
    facts.span = document["span"].interval
    facts.readFrom = document["readFrom"].time
    facts.shutdown = document["shutdown"].time
    facts.nodes = document["nodes"].list.map(node)
    if let counts = document["responses"] {
      facts.responses = Facts.Responses(
        files: counts["files"].count, lists: counts["lists"].count, writes: counts["writes"].count,
        memberLists: counts["memberLists"].count)
    }
    facts.findings = document["findings"].list.map(finding)
    let calls = Dictionary(
      firstOf: document["failedCalls"].list.map { ($0["finding"].text, failedCalls($0)) })
    for i in facts.findings.indices { facts.findings[i].calls = calls[facts.findings[i].id] }
    facts.nodeProblems = document["disturbances"].list.map(nodeProblem)
    facts.unresolvedIssues = document["open"].list.map(unresolvedIssue)
    facts.known = document["known"].list.map(known)
    facts.inputProblems = document["troubles"].list.map {
      Facts.InputProblem($0["source"].input, .error($0["says"].quoted))
    }
    // Only the skipped files with errors affect a verdict.
    facts.skipped = document["skipped"].list.compactMap { item in
      guard let errorLines = item["errorLines"]?.integer, errorLines > 0 else { return nil }
      var skipped = Facts.SkippedInput()
      skipped.file = item["file"].input
      skipped.errorLines = errorLines
      return skipped
    }
    facts.unreadNodes = document["unreadNodes"].list.map {
      Facts.UnreadNode(node: $0["node"].input, error: $0["reason"].quoted)
    }
    facts.sources = document["sources"].list.compactMap { item in
      item["location"].inputText.map { Facts.Source(node: item["node"].inputText, location: $0) }
    }
    return facts
  }

  private func node(_ value: JSONValue) -> Facts.Node {
    var node = Facts.Node()
    node.id = value["id"].input
    node.addresses = value["addresses"].names
    node.zone = value["zone"].list.map {
      Facts.Zone(
        offset: $0["offset"].text, basis: $0["basis"].word() ?? .assumed, from: $0["from"].time)
    }
    node.logs = value["logs"].list.map { value in
      var log = Facts.LogCoverage()
      log.log = value["log"].text
      // The limit keeps sums from overflowing.
      log.records = min(max(0, value["records"].integerOrZero), 1 << 36)
      return log
    }
    return node
  }

  private func known(_ value: JSONValue) -> Facts.KnownIssue {
    var known = Facts.KnownIssue(
      rule: value["rule"].text, about: value["about"].inputText,
      until: value["until"]?.string, because: value["because"].input)
    known.isExpired = value["over"].isTrue
    known.matches = value["matches"].strings
    return known
  }

  private func finding(_ value: JSONValue) -> Facts.Finding {
    var finding = Facts.Finding(
      id: value["id"].text, rule: value["rule"].text, severity: value["severity"].word() ?? .info,
      verdict: value["verdict"].verdict, subject: value["subject"].subject,
      nodes: value["nodes"].roles, interval: value["interval"].interval,
      healed: value["healed"]?.bool, origin: .stored(storeTexts(value)),
      evidence: value["evidence"].strings)
    finding.restoreDisposition()
    return finding
  }

  private func failedCalls(_ value: JSONValue) -> Facts.FailedCalls {
    Facts.FailedCalls(
      consumer: value["consumer"].input, service: value["service"].inputText,
      instance: value["instance"].inputText, isInferred: value["inferred"].isTrue,
      count: value["count"].count, first: value["first"].time ?? 0,
      last: value["last"].time ?? 0, client: value["client"].text,
      failure: value["failure"].text, stoppedAt: value["stoppedAt"].time,
      nodesDroppedAt: value["nodesDroppedAt"].time, node: value["node"].inputText,
      nodeDroppedAt: value["nodeDroppedAt"].time, droppedAt: value["droppedAt"].time,
      stages: value["stages"].list.compactMap { stage in
        stage["cause"].word().map { .init(cause: $0, milliseconds: stage["ms"].integerOrZero) }
      })
  }

  private func nodeProblem(_ value: JSONValue) -> Facts.NodeProblem {
    Facts.NodeProblem(
      id: value["id"].text, kind: value["kind"].word(), nodes: value["nodes"].names,
      interval: value["interval"].interval, isOver: value["over"].isTrue,
      verdict: value["verdict"].verdict, origin: .stored(storeTexts(value)),
      evidence: value["evidence"].strings,
      findings: value["findings"].strings, cause: value["cause"].word())
  }

  private func unresolvedIssue(_ value: JSONValue) -> Facts.UnresolvedIssue {
    let texts = storeTexts(value)
    return Facts.UnresolvedIssue(
      kind: value["kind"].word() ?? .unconfirmed, reason: value["reason"].word() ?? .unknown,
      isCertain: value["certain"].isTrue, verdict: value["verdict"].word() ?? .proved,
      subject: value["subject"].subject, nodes: value["nodes"].names, since: value["since"].time,
      operation: value["operation"]?.string, cause: value["cause"]?.string,
      observation: .stored(texts), repair: .stored(texts), evidence: value["evidence"].strings)
  }
}

extension Facts.Evidence {
  /// Reads a cited line of a JSON report, as far as `verify` needs it.
  package init(id: String, stored value: JSONValue) {
    self.init(
      id: id, file: value["file"].input, line: value["line"].count,
      offset: value["offset"].integerOrZero, length: value["length"].integerOrZero,
      sha256: value["sha256"].text, written: value["written"].text, text: value["text"].input)
  }
}

extension JSONValue? {
  fileprivate var inputText: InputText? { self?.string.map { InputText($0) } }
  fileprivate var input: InputText { InputText(text) }
  fileprivate var count: Int { Int(integerOrZero) }
  fileprivate var verdict: Certainty { word() ?? .possible }
  fileprivate var strings: [String] { list.compactMap(\.string) }
  fileprivate var names: [InputText] { strings.map { InputText($0) } }
  fileprivate var quoted: Bilingual { Bilingual(en: self["en"].text, zh: self["zh"].text) }

  fileprivate var interval: Facts.Interval {
    Facts.Interval(from: self["from"].time, to: self["to"].time)
  }

  fileprivate var roles: Facts.NodeRoles {
    Facts.NodeRoles(
      operated: self["operated"].inputText, executed: self["executed"].inputText,
      owner: self["owner"].inputText, from: self["from"].inputText, to: self["to"].inputText,
      affected: self["affected"].names)
  }

  fileprivate var subject: Facts.Subject {
    Facts.Subject(
      namespace: self["namespace"].inputText, group: self["group"].inputText,
      service: self["service"].inputText, cluster: self["cluster"].inputText,
      ip: self["ip"].inputText, port: self["port"]?.integer.map { Int($0) },
      ephemeral: self["ephemeral"]?.bool, client: self["client"].inputText)
  }

  /// Parses a time such as `2026-11-22T23:12:18.000Z` to ms since the epoch; nil for anything else.
  fileprivate var time: Int64? {
    let numbers = text.split { !$0.isNumber }.map { Int($0) ?? -1 }
    guard numbers.count == 7, 1...9_999 ~= numbers[0], 0...999 ~= numbers[6] else { return nil }
    return CivilCalendar.milliseconds(numbers)
  }
}
