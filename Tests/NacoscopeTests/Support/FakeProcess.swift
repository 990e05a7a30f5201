import Arguments
import Export
import Input
import Outputs
import Primitives
import Synchronization

@testable import Console
@testable import Explaining
@testable import Following
@testable import nacoscope

/// Swift Testing has a type of the same name.
typealias Status = Console.ExitStatus

/// Provides a fake `ProcessEnvironment` and records its stdout and stderr.
final class FakeProcess: Sendable {
  private let text = Mutex((out: "", err: ""))
  let interrupted = Atomic<Int32>(0)
  let closed = Atomic<Bool>(false)

  var out: String { text.withLock { $0.out } }
  var err: String { text.withLock { $0.err } }

  func processEnvironment(
    _ words: [String], environment: [String: String] = [:], terminal: Bool = false, cores: Int = 1
  ) -> ProcessEnvironment {
    var around = ProcessEnvironment(
      words: words, environment: { environment[$0] },
      out: { bytes in
        if self.closed.load(ordering: .relaxed) { return false }
        self.text.withLock { $0.out += String(decoding: bytes, as: UTF8.self) }
        return true
      },
      err: { bytes in self.text.withLock { $0.err += String(decoding: bytes, as: UTF8.self) } })
    around.exists = { $0 == "logs" || $0 == "a=b.log" }
    (around.now, around.machineZoneMinutes, around.cores) = (1_779_283_440, 60, cores)
    (around.outIsTerminal, around.errIsTerminal) = (terminal, terminal)
    around.signal = { self.interrupted.load(ordering: .relaxed) }
    return around
  }

  /// Parses and validates arguments as the program does.
  func options(
    _ words: [String], environment: [String: String] = [:], terminal: Bool = false, cores: Int = 1
  ) throws(UsageError) -> Options {
    let around = processEnvironment(
      words, environment: environment, terminal: terminal, cores: cores)
    let parsed = try ReportFormat.table.parse(words, exists: around.exists)
    return try Options(parsed, around, rules: FakeEngine().rules.map(\.id))
  }
}

/// An engine that reads nothing: it answers with the report it was given.
struct FakeEngine: AnalysisEngine {
  var report = FakeEngine.recognised()
  var failures: [Bilingual] = []
  var refusal: UsageError?
  /// Called by `follow` with its session before it returns.
  var following: @Sendable (FollowSession) -> Void = { _ in }

  var rules: [CatalogEntry] {
    [
      CatalogEntry(
        id: "sync-delay", group: Bilingual("warning", "警告"), says: Bilingual("late", "迟到"),
        text: { $0.pick(Bilingual("sync-delay: late\n", "sync-delay：迟到\n")) }),
      CatalogEntry(
        id: "log-gap", group: Bilingual("notice", "提示"),
        says: Bilingual("a file ends early", "文件提前结束"),
        text: { $0.pick(Bilingual("log-gap: early\n", "log-gap：提前\n")) }),
    ]
  }
  var pcre2Version: String { "10.42" }

  /// A report in which one line was understood.
  static func recognised() -> Facts {
    var report = Facts()
    var node = Facts.Node()
    var log = Facts.LogCoverage()
    (log.records, log.matched) = (1, 1)
    node.logs = [log]
    report.nodes = [node]
    return report
  }

  func mask(_ options: inout Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> AddressMask
  {
    AddressMask()
  }
  var kinds: [CatalogEntry] { [] }
  func registry(_ options: Options, _ processEnvironment: ProcessEnvironment) -> Registry? { nil }
  func files(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> SourceDiscovery
  {
    SourceDiscovery([])
  }
  func analyze(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> Facts
  {
    if let refusal { throw refusal }
    return report
  }
  func follow(_ options: Options, _ session: FollowSession) throws(UsageError) -> Facts? {
    following(session)
    return report
  }
  func wait(
    _ options: Options, _ processEnvironment: ProcessEnvironment, timeoutMs: Int64,
    until isMet: (Facts) -> Bool, onWait: (Facts) -> Void
  ) throws(UsageError) -> Facts {
    try analyze(options, processEnvironment)
  }

  func watch(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError) {
    if let refusal { throw refusal }
  }

  func trace(_ options: Options, _ processEnvironment: ProcessEnvironment) throws(UsageError)
    -> TraceResult
  {
    var row = TraceRow()
    row.node = "n1"
    row.says = Bilingual(en: "DELETE of 10.0.1.21", zh: "删除 10.0.1.21").message
    row.mark = .operation
    return TraceResult(rows: [row], report: report)
  }
  func events(
    _ options: Options, _ processEnvironment: ProcessEnvironment,
    _ body: @escaping (EventRow) -> Bool
  ) throws(UsageError) -> EventExportResult {
    EventExportResult(report: report, routine: (2, 3, 4))
  }
  func explain(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ body: (Explanation) -> Bool
  ) throws(UsageError) -> [Facts.InputProblem] {
    let made = Explanation(
      line: 1, text: Array(options.explainOperands.joined(separator: "|").utf8), message: .none)
    _ = body(made)
    return []
  }
  func verify(
    _ report: Facts, _ options: Options, _ processEnvironment: ProcessEnvironment,
    in directories: [String]
  ) throws(UsageError) -> EvidenceVerification {
    EvidenceVerification(
      rows: report.evidence.all.map { EvidenceVerification.CheckedLine($0, .holds) },
      places: directories.map { InputText($0) })
  }
  func patterns(_ options: Options) throws(UsageError) -> [CatalogEntry] {
    [
      CatalogEntry(
        id: "raft.leader", group: Bilingual("alipay-jraft", "alipay-jraft"),
        says: Bilingual("a leader", "主节点"),
        text: { _ in "raft.leader\n" })
    ]
  }
  func checkPatterns(_ files: [String], _ options: Options) throws(UsageError) -> PatternCheckResult
  {
    PatternCheckResult(patterns: 1, samples: 2, failures: failures)
  }
}
