import JSON
import Primitives

@testable import Cluster
@testable import Detectors
@testable import Diagnosis
@testable import Events
@testable import Outputs

/// Reports made by hand from what servers of 2.3.2 logged: a deregistration on node1 that a
/// stale node3 undid on node2.
enum SampleReports {
  /// 2026-11-22T22:09:39.767Z: the deregistration.
  static let start: Int64 = 1_795_385_379_767

  static func subject() -> Facts.Subject {
    var subject = Facts.Subject()
    subject.namespace = "public"
    subject.group = "DEFAULT_GROUP"
    subject.service = "slow-4"
    subject.cluster = "DEFAULT"
    subject.ip = "10.0.3.5"
    subject.port = 8080
    subject.ephemeral = true
    return subject
  }

  static func full() -> Facts {
    var report = Facts()
    report.tool.version = "0.1.0"
    report.tool.pcre2 = "10.42"
    report.tool.patterns = String(repeating: "ab", count: 32)
    report.span = Facts.Interval(from: start - 60_000, to: start + 60_000)
    report.setSampleNodes(count: 3)
    report.evidence = Facts.Citations(evidence())
    report.operations = [deregistration(), offline()]
    report.uncited = [.register: 7, .beatStop: 2]
    report.findings = [undone(), syncFailed(), harmlessBeat()]
    report.sync = sync()
    report.notEvaluable = [notEvaluable()]
    report.harmless = [harmless()]
    report.unmatched = [unmatched()]
    report.inputProblems = [inputProblem()]
    report.coverage = coverage()
    report.skipped = skipped()
    report.late = [late()]
    report.omittedCounts = ["operations": 3]
    report.arguments = ["node1=/var/log/it's here/node1", "node2", "node3"]
    return report
  }

  /// The timeline of the deregistered instance: node2 lists it again, and its state on node3 is unknown.
  static func timeline() -> Facts.Timeline {
    var timeline = Facts.Timeline()
    timeline.subject = subject()
    timeline.removalPeriods = [Facts.Interval(from: start, to: nil)]
    var gone = Facts.Timeline.VisibilityPeriod(from: start, to: start + 9_000, state: .gone)
    gone.evidence = ["e1"]
    var unknown = Facts.Timeline.VisibilityPeriod(from: nil, to: nil, state: .unknown)
    unknown.reason = .noLog
    let shown = Facts.Timeline.VisibilityPeriod(from: nil, to: start, state: .shown)
    let again = Facts.Timeline.VisibilityPeriod(from: start + 9_000, to: nil, state: .shown)
    timeline.nodes = [
      Facts.Timeline.NodeHistory(node: "node2", periods: [shown, gone, again]),
      Facts.Timeline.NodeHistory(node: "node3", periods: [unknown]),
    ]
    return timeline
  }

  static func coverage() -> Facts.ByteTotals {
    var totals = Facts.ByteTotals()
    totals.files = 9
    totals.bytes = 360_730
    totals.parsed = 350_000
    totals.unparsed = 9_000
    totals.separators = 1_000
    totals.skipped = 730
    return totals
  }

  static func skipped() -> [Facts.SkippedInput] {
    Facts.SkipReason.allCases.map { reason in
      var row = Facts.SkippedInput()
      row.node = reason == .noLog ? nil : "node1"
      row.file = "node1/logs/\(reason.rawValue).log"
      row.reason = reason
      row.bytes = 120
      if reason == .unrecognised {
        row.lines = 3
        row.shape = "hello <n> from <q>"
      }
      if reason == .duplicate { row.original = "node1/logs/naming-server.log" }
      return row
    }
  }

  static func late() -> Facts.LateRecordSummary {
    var row = Facts.LateRecordSummary()
    row.node = "node2"
    row.file = "node2/logs/naming-push.log"
    row.count = 3
    row.interval = Facts.Interval(from: start - 30_000, to: start - 20_000)
    row.latestMs = 41_000
    return row
  }

  static func node(_ i: Int) -> Facts.Node {
    var node = Facts.Node()
    node.id = "node\(i)"
    node.addresses = ["10.77.0.\(i):8848"]
    node.version = (value: "2.3.2", basis: "user-agent Nacos-Server:v2.3.2")
    node.zone = [Facts.Zone(offset: "+08:00", basis: .accessLog, from: nil)]
    node.clock = Facts.ClockOffset(
      reference: "node1", lowMs: i == 3 ? -12 : 0, highMs: i == 3 ? 4 : 0, pairs: 212,
      appliedMs: i == 3 ? -4 : 0)
    var log = Facts.LogCoverage()
    log.log = "naming-server"
    log.files = 2
    log.bytes = 120_000
    log.records = 812
    log.matched = 700
    log.known = 100
    log.unmatched = 12
    log.span = Facts.Interval(from: start - 60_000, to: start + 60_000)
    log.gaps = i == 2 ? [Facts.Interval(from: start - 30_000, to: start - 20_000)] : []
    log.lossy = true
    node.logs = [log]
    return node
  }

  static func evidence() -> [Facts.Evidence] {
    let service =
      "Service{namespace='public', group='DEFAULT_GROUP', name='slow-4', ephemeral=true, revision=1}"
    return [
      line(
        1, "node1", "access_log.2026-11-23-06.log", 120, 0, "23/Nov/2026:06:09:39 +0800",
        "10.77.0.101 - - [23/Nov/2026:06:09:39 +0800] \"DELETE /nacos/v1/ns/instance?"
          + "serviceName=DEFAULT_GROUP%40%40slow-4&ip=10.0.3.5&port=8080&accessToken=secret1 HTTP/1.1\""
          + " 200 2 2 Nacos-Java-Client:v1.4.2 -"),
      line(
        2, "node1", "naming-server.log", 484, 0, "2026-11-23 06:09:39,767",
        "2026-11-23 06:09:39,767 INFO Client remove for service \(service), 10.0.3.5:8080#true"),
      line(
        3, "node1", "protocol-distro.log", 125, 1_008, "2026-11-23 06:09:40,775",
        "2026-11-23 06:09:40,775 INFO [DISTRO-END] DistroKey{resourceKey='10.0.3.5:8080#true',"
          + " resourceType='Nacos:Naming:v2:ClientData', targetServer='10.77.0.3:8848'} result: false"
      ),
      line(
        4, "node2", "naming-server.log", 85, 1_014, "2026-11-23 06:09:40,781",
        "2026-11-23 06:09:40,781 INFO Client remove for service \(service), 10.0.3.5:8080#true"),
      line(
        5, "node2", "naming-distro.log", 97, 10_410, "2026-11-23 06:09:50,177",
        "2026-11-23 06:09:50,177 INFO client 10.0.3.5:8080#true is invalid, get new client from 10.77.0.3"
      ),
      line(
        6, "node3", "naming-distro.log", 125, 10_417, "2026-11-23 06:09:50,180",
        "2026-11-23 06:09:50,180 INFO Target 10.77.0.2:8848 verify client 10.0.3.5:8080#true failed,"
          + " sync new client"),
      line(
        7, "node2", "naming-server.log", 95, 10_463, "2026-11-23 06:09:50,230",
        "2026-11-23 06:09:50,230 INFO Client change for service \(service), 10.0.3.5:8080#true\n"
          + "java.lang.Exception: ```two``` lines\n\tat com.alibaba.X"),
    ]
  }

  static func line(
    _ id: Int, _ node: InputText, _ file: String, _ line: Int, _ after: Int64, _ written: String,
    _ text: String
  ) -> Facts.Evidence {
    var evidence = Facts.Evidence()
    evidence.id = "e\(id)"
    evidence.node = node
    evidence.file = "\(node)/logs/\(file)"
    evidence.line = line
    evidence.offset = 4_096
    evidence.length = Int64(text.utf8.count)
    evidence.sha256 = String(repeating: "0f", count: 32)
    evidence.at = start + after
    evidence.written = written
    evidence.text = InputText(text)
    return evidence
  }

  static func deregistration() -> Facts.Operation {
    var operation = Facts.Operation()
    operation.id = "op-1"
    operation.kind = .deregister
    operation.subject = subject()
    let span = Facts.Interval(from: start - 2, to: start)
    operation.requestedAt = Facts.NodeInterval(node: "node1", interval: span)
    operation.executedAt = Facts.NodeInterval(node: "node1", interval: span)
    operation.by = (address: "10.77.0.101", agent: "Nacos-Java-Client:v1.4.2")
    operation.via = .client
    operation.status = 200
    operation.deliveries = [
      effect("node1", .applied, 540, 600, ["e2"]),
      effect("node2", .applied, 1_014, 1_620, ["e4"]),
      effect("node3", .notApplied, nil, nil, ["e3"]),
    ]
    operation.differential = [
      cause(.heartbeatAfterOffline, .ruledOut, .noBeatAfter),
      cause(.undoneByPeer, .proved, .peerInstalledCopy, ["e5", "e6", "e7"]),
      cause(.sync, .proved, .neverOnNode, on: "node3", ["e3"]),
      cause(.staleRead, .notEvaluable, .noReadBefore),
    ]
    operation.evidence = ["e1", "e2"]
    return operation
  }

  static func offline() -> Facts.Operation {
    var operation = Facts.Operation()
    operation.id = "op-2"
    operation.kind = .offline
    operation.subject = subject()
    operation.subject.service = "slow-1"
    operation.executedAt = Facts.NodeInterval(
      node: "node2", interval: Facts.Interval(from: start - 40_000, to: start - 39_900))
    operation.requestedAt = operation.executedAt
    operation.via = .console
    operation.status = 200
    operation.deliveries = (1...3).map { effect("node\($0)", .applied, 600, 900, []) }
    return operation
  }

  static func effect(
    _ node: InputText, _ state: Delivery.State, _ low: Int?, _ high: Int?,
    _ evidence: [String]
  ) -> Facts.Delivery {
    var effect = Facts.Delivery()
    effect.node = node
    effect.end = state == .applied ? .arrived : .unknown
    if let low, let high {
      effect.interval = Facts.Interval(from: start + Int64(low), to: start + Int64(high))
      (effect.leastMs, effect.mostMs, effect.basis) = (Int64(low), Int64(high), .clientLine)
    } else {
      effect.reason = state == .notApplied ? .silent : .noPush
    }
    effect.evidence = evidence
    return effect
  }

  static func cause(
    _ name: CandidateCause.Name, _ verdict: Certainty, _ because: Because,
    on node: InputText? = nil, _ evidence: [String] = []
  ) -> Facts.Cause {
    Facts.Cause(
      cause: name, verdict: verdict, reason: .init(because: because, node: node, number: 12),
      evidence: evidence)
  }

  static func undone() -> Facts.Finding {
    var finding = Facts.Finding()
    finding.id = "f-1"
    finding.rule = "undone-by-peer"
    finding.severity = .critical
    finding.verdict = .proved
    finding.subject = subject()
    finding.nodes.executed = "node1"
    finding.nodes.from = "node3"
    finding.nodes.affected = ["node2"]
    finding.interval = Facts.Interval(from: start, to: start + 27_000)
    finding.healed = true
    finding.measured = [.backAfterMs: 9_449, .count: 2]
    finding.origin = .rule(.init(loggedSubject: finding.subject, request: .deregister))
    finding.alternatives = [cause(.clockSkew, .ruledOut, .clocksBounded)]
    finding.evidence = ["e2", "e4", "e5", "e6", "e7"]
    finding.references = ["https://github.com/alibaba/nacos/issues/1"]
    return finding
  }

  static func syncFailed() -> Facts.Finding {
    var finding = Facts.Finding()
    finding.id = "f-2"
    finding.rule = "sync-failed"
    finding.severity = .warning
    finding.verdict = .proved
    finding.nodes.from = "node1"
    finding.nodes.to = "node3"
    finding.interval = Facts.Interval(from: start + 1_008, to: start + 19_000)
    finding.healed = true
    finding.measured = [.count: 6]
    finding.evidence = ["e3"]
    return finding.observed()
  }

  static func harmlessBeat() -> Facts.Finding {
    var finding = Facts.Finding()
    finding.id = "f-3"
    finding.rule = "heartbeat-after-offline"
    finding.severity = .info
    finding.verdict = .proved
    finding.subject = subject()
    finding.interval = Facts.Interval(from: start, to: start)
    finding.variant = RuleVariant.normal.rawValue
    finding.evidence = ["e2"]
    return finding.observed()
  }

  static func sync() -> [Facts.SyncStatistics] {
    var rows: [Facts.SyncStatistics] = []
    for (from, to) in [(1, 2), (1, 3), (2, 1), (2, 3), (3, 1), (3, 2)] {
      var row = Facts.SyncStatistics()
      row.from = "node\(from)"
      row.to = "node\(to)"
      row.count = 212
      row.p50Ms = 1_020
      row.p95Ms = 1_400
      row.p99Ms = 1_900
      row.maxMs = 2_004
      row.failed = from == 1 && to == 3 ? 6 : 0
      rows.append(row)
    }
    return rows
  }

  static func notEvaluable() -> Facts.UnevaluatedRule {
    Facts.UnevaluatedRule(.staleRead, on: "node2", .noAccessLog)
  }

  static func harmless(id: String = "naming.empty-service-cleaned") -> Facts.PatternSummary {
    var pattern = PatternDefinition()
    pattern.id = id
    pattern.meaning = Bilingual(en: "empty services are cleaned up", zh: "清理空服务")
    return Facts.PatternSummary(pattern, count: 4)
  }

  static func unmatched() -> Facts.UnmatchedLineGroup {
    var shape = Facts.UnmatchedLineGroup()
    shape.log = "naming-server"
    shape.shape = "Unknown thing <n> at <ip> | [x](y)"
    shape.count = 3
    shape.example = "e7"
    return shape
  }

  static func inputProblem() -> Facts.InputProblem {
    Facts.InputProblem(
      "node2/x.gz", .error(Bilingual(en: "ends in the middle of a block", zh: "在块中间结束")))
  }
}

extension JSONReport {
  /// The report as text.
  static func render(_ report: Facts, _ options: RenderOptions = RenderOptions()) -> String {
    String(decoding: bytes(report, options), as: UTF8.self)
  }

  /// The complete JSON report in one buffer.
  static func bytes(_ report: Facts, _ options: RenderOptions = .init()) -> [UInt8] {
    var bytes: [UInt8] = []
    write(Diagnosis(report), options) { piece in
      bytes += piece
      return true
    }
    return bytes
  }
}

extension JSONValue {
  /// The array element at the index, or nil if this is not an array or is too short.
  subscript(index: Int) -> JSONValue? { elements.indices.contains(index) ? elements[index] : nil }
}

extension Facts {
  /// Gives the report nodes without an access log.
  mutating func setSampleNodes(count: Int) {
    nodes = (1...count).map { SampleReports.node($0) }
    gaps = [Gap(kind: .log, nodes: nodes.map(\.id), log: .access)]
  }
}

extension Facts.Delivery {
  /// An offline or removal that a node still lacks.
  static func missing(on node: InputText, forMs milliseconds: Int64) -> Self {
    Self(
      node: node, end: .missing, reason: .silent, leastMs: milliseconds, isOngoing: true,
      isOverdue: true)
  }
}
