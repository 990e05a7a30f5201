package import Analysis

/// `nacoscope.report/1` as a value; its schema says what every part means.
///
/// All times are milliseconds since the epoch on the reference node's clock unless said otherwise. Lists are sorted; equal runs give
/// equal values.
package struct Report: Sendable {
  package var tool = Tool()
  /// What whoever runs the cluster calls it; nil where nobody said.
  package var cluster: String?
  package var span = Interval()
  package var nodes: [Node] = []
  package var operations: [Operation] = []
  /// Operations that are counted, not listed: kind → count.
  package var uncited: [String: Int] = [:]
  package var findings: [Finding] = []
  package var incidents: [Incident] = []
  /// Whether it tells disturbances and open ends; a report that was read again may be older than they are.
  package var tellsDisturbances = true
  /// What really happened to nodes and links, in the order it began.
  package var disturbances: [Disturbance] = []
  /// When the whole cluster was shut down, in ms since the epoch; nil when it runs on.
  package var shutdown: Int64?
  /// Whether that ended starts which had not come up; not part of the JSON report.
  package var gaveUpStarting = false
  /// Nodes whose logs end before they have come up, and when that start began; not part of the JSON report.
  package var starting: [(node: String, since: Int64)] = []
  /// Of each application that tells of its starts, whether the last one worked; not part of the JSON report.
  package var lastStarts: [String: Bool] = [:]
  /// What is left to do or to be checked when the logs end, the most important first.
  package var open: [OpenEnd] = []
  /// What each node showed of what was taken away.
  package var timelines: [Timeline] = []
  package var sync: [SyncRow] = []
  package var notEvaluable: [NotEvaluable] = []
  package var harmless: [Harmless] = []
  /// What the lines mean, of an excerpt alone; not part of the JSON report.
  package var meanings: [Harmless] = []
  /// Whether somebody brought no more records than fit on a screen or two.
  package var isExcerpt: Bool { nodes.flatMap(\.logs).reduce(0) { $0 + $1.records } <= 40 }
  /// Whether access logs are all that was read: they tell what was asked, not what failed inside a node.
  var hasOnlyRequests: Bool {
    let logs = nodes.flatMap(\.logs)
    return !logs.isEmpty && logs.allSatisfy { $0.log == LogKind.access.name }
  }
  /// Whether logs of applications are all that was read.
  var hasOnlyApplications: Bool {
    nodes.allSatisfy { $0.logs.allSatisfy { $0.log == LogKind.client.name } }
  }
  /// Whether no line of any log was read.
  package var hasNoRecords: Bool { nodes.allSatisfy { $0.logs.allSatisfy { $0.records == 0 } } }
  /// Whether they are more than a few lines.
  var isHistoryOfApplications: Bool { hasOnlyApplications && !isExcerpt }
  /// Whether lines of applications with only a time of day follow those with a date.
  var endsUndated: Bool {
    hasOnlyApplications && span.to.map(Undated.holds) == false
      && nodes.flatMap(\.logs).contains { $0.span.to.map(Undated.isTimeOfDay) == true }
  }
  package var unmatched: [UnmatchedShape] = []
  package var troubles: [Trouble] = []
  /// Where every byte of the input went.
  package var coverage = Totals()
  /// Files that are there and were not read as logs, by reason and file.
  package var skipped: [Skipped] = []
  /// Records that came later than the wait, by node and file.
  package var late: [LateRow] = []
  package var evidence: Citations = []
  /// Lists that were cut by a cap: list name → how many were left out.
  package var cut: [String: Int] = [:]
  /// Applications whose logs lay beside those of the nodes and were read for what they suffered, by name.
  package var applications: [String] = []
  /// Nodes of which nothing could be read, by name.
  package var unreadNodes: [UnreadNode] = []
  /// Where the logs of each cluster lie where several were found, this one first; `troubles` tells people of them.
  package var clusters: [[String]] = []
  /// What the logs span that end long before the others begin and were left out, as written, in ms as if that were UTC; nil for none.
  package var older: Interval?
  /// Files among the logs that this tool wrote, which are left out.
  ///
  /// They lie there because of an earlier run, so that no other part of a report may depend on them.
  package var ownOutputs: [String] = []
  /// What somebody looked at, in the order of the file of `--known`.
  package var known: [Known] = []
  /// What leaves something out of it, as given on the command line.
  package var filters: [Filter] = []
  /// Set where no line lies between `--since` and `--until`: then nothing else in it is an answer.
  package var otherTime: OtherTime?
  /// Options that change the result, and the sources, as given on the command line: for "how to reproduce".
  package var arguments: [String] = []
  /// Where the logs lay, sorted: to open what is cited again.
  package var sources: [Source] = []

  package init() {}

  /// A text in both languages.
  package struct Text: Sendable, Equatable {
    package var en: String
    package var zh: String
    package init(en: String = "", zh: String = "") {
      self.en = en
      self.zh = zh
    }
    package init(_ text: Bilingual) { self.init(en: text.en, zh: text.zh) }
    /// A name or a number, which is the same in both.
    package init(_ text: String) { self.init(en: text, zh: text) }
  }

  /// From and to in ms since the epoch; nil is unbounded.
  package struct Interval: Sendable, Equatable {
    package var from: Int64?
    package var to: Int64?
    package init(from: Int64? = nil, to: Int64? = nil) {
      self.from = from
      self.to = to
    }
    /// From the first beginning that is known to the last end.
    init(around all: [Interval]) {
      self.init(from: all.compactMap(\.from).min(), to: all.compactMap(\.to).max())
    }
    package init(_ from: Instant, _ to: Instant) {
      self.init(from: from.milliseconds, to: to.milliseconds)
    }
  }

  package struct Tool: Sendable {
    package var name = "nacoscope"
    package var version = ""
    package var pcre2 = ""
    /// SHA-256 of the pattern set, hex.
    package var patterns = ""
  }

  package struct Node: Sendable {
    package var id = ""
    package var addresses: [String] = []
    /// What it ran last.
    package var version: (value: String, basis: String)?
    /// What it ran before, in order, as its own first lines say.
    package var formerVersions: [String] = []
    package var zone: [Zone] = []
    package var clock: Clock?
    package var logs: [Log] = []
    package init() {}
  }

  package struct Zone: Sendable {
    /// `+08:00`.
    package var offset: String
    /// `access-log`, `client-id`, `option`, `agreement`, `assumed`.
    package var basis: String
    package var from: Int64?
    package init(offset: String, basis: String, from: Int64?) {
      self.offset = offset
      self.basis = basis
      self.from = from
    }

    /// Minutes east of UTC of `+08:00`, `+0800`, `Z`; nil for anything else.
    package var minutes: Int? {
      if offset == "Z" || offset == "UTC" { return 0 }
      let digits = offset.filter(\.isNumber)
      guard digits.utf8.count == 4, let number = Int(digits) else { return nil }
      let minutes = number / 100 * 60 + number % 100
      return offset.hasPrefix("+") ? minutes : offset.hasPrefix("-") ? -minutes : nil
    }
  }

  package typealias Clock = (reference: String, lowMs: Int, highMs: Int, pairs: Int, appliedMs: Int)

  package struct Log: Sendable {
    package var log = ""
    package var files = 0
    package var bytes: Int64 = 0
    package var records: Int64 = 0
    /// Records a pattern with an event matched.
    package var matched: Int64 = 0
    /// Records a pattern without an event matched: understood, of no use to a rule.
    package var known: Int64 = 0
    package var unmatched: Int64 = 0
    package var span = Interval()
    package var gaps: [Interval] = []
    /// Its appender drops records under load.
    package var lossy = false
    package init() {}
  }

  package struct Subject: Sendable, Equatable, Hashable {
    package var namespace: String?
    package var group: String?
    package var service: String?
    package var cluster: String?
    package var ip: String?
    package var port: Int?
    package var ephemeral: Bool?
    package var client: String?

    /// `ip:port`, or the ip alone; nil when not even that is known.
    package var address: String? {
      guard let ip, let port else { return self.ip }
      return ip.contains(":") ? "[\(ip)]:\(port)" : "\(ip):\(port)"
    }
  }

  package typealias Verdict = Sureness

  package enum Severity: String, Sendable, CaseIterable, Comparable {
    case info, notice, warning, critical
    package static func < (a: Severity, b: Severity) -> Bool { a.rank < b.rank }
  }

  package struct Moment: Sendable {
    package var node: String
    package var interval: Interval
  }

  package struct Operation: Sendable {
    package var id = ""
    /// One of offline, online, register, deregister, delete, update, write, beat-stop, expire.
    package var kind = ""
    package var subject = Subject()
    /// How sure the subject is.
    package var identified = Verdict.proved
    package var requestedAt: Moment?
    package var executedAt: Moment?
    package var by: (address: String, agent: String)?
    /// One of console, openapi, client, grpc, server.
    package var via: String?
    package var status: Int?
    /// Of an `update` that set the weight: what it is since, and what it was, where that is known.
    package var weight: (from: Double?, to: Double)?
    package var effects: [Effect] = []
    package var differential: [Cause] = []
    /// At most eight, best first; only of a `write`.
    package var candidates: [Candidate] = []
    package var evidence: [String] = []
  }

  package struct Effect: Sendable {
    package var node = ""
    /// One of applied, not-applied, unchanged, not-evaluable.
    package var state = ""
    package var interval: Interval?
    package var delayMs: (low: Int, high: Int)?
    /// One of push-gap, datum, client-line; nil when not evaluable.
    package var basis: String?
    package var reason: Text?
    package var evidence: [String] = []
    package var lag: Lag?
  }

  /// How long a node kept listing an instance after its offline or removal, if that was longer than usual.
  package struct Lag: Sendable {
    /// A lower bound unless it is over.
    package var milliseconds: Int64
    package var isOver: Bool
    package var isCertain: Bool
    /// Id of the node problem that caused it.
    package var cause: String?
  }

  package struct Cause: Sendable {
    package var cause = ""
    package var verdict = Verdict.notEvaluable
    package var because = Text()
    package var evidence: [String] = []
  }

  package struct Candidate: Sendable {
    package var kind = ""
    package var subject = Subject()
    package var verdict = Verdict.possible
    package var evidence: [String] = []
  }

  package struct Finding: Sendable {
    package var id = ""
    package var rule = ""
    /// Which of the rule's texts it has; not part of the JSON report.
    package var variant = ""
    /// The pattern that says why an error was logged; not part of the JSON report.
    package var reason = ""
    package var severity = Severity.info
    package var verdict = Verdict.possible
    package var subject = Subject()
    package var nodes = Nodes()
    package var interval = Interval()
    package var healed: Bool?
    /// Key → number, sorted by key when written.
    package var measured: [String: Int64] = [:]
    package var title = Text()
    package var text = Text()
    package var advice: [Text] = []
    package var alternatives: [Cause] = []
    package var evidence: [String] = []
    package var references: [String] = []
    /// Whether it is a logged error that may be a bug, and its advice does not say so; not part of the JSON report.
    package var mayBeBug = false
    /// Whether the logs leave open that it is over; not part of the JSON report.
    package var mayBeOver = false
    /// `LoggedFault.isOld`; not part of the JSON report.
    package var isOld = false
    /// What an application does not reach: `LoggedFault.lost`; not part of the JSON report.
    package var lost: String?
  }

  package struct Nodes: Sendable {
    package var operated: String?
    package var executed: String?
    package var owner: String?
    package var from: String?
    package var to: String?
    package var affected: [String] = []
  }

  package struct Incident: Sendable {
    package var id = ""
    package var severity = Severity.info
    package var interval = Interval()
    package var title = Text()
    package var subjects: [Subject] = []
    package var findings: [String] = []
  }

  package struct SyncRow: Sendable {
    package var from = ""
    package var to = ""
    package var kind = "distro"
    package var count = 0
    package var p50Ms = 0
    package var p95Ms = 0
    package var p99Ms = 0
    package var maxMs = 0
    package var failed = 0
    package var unfinished = 0
    package init() {}
  }

  package struct NotEvaluable: Sendable {
    package var rule = ""
    package var node: String?
    package var reason = Text()
    package var remedy = Text()
  }

  package typealias Harmless = (pattern: String, count: Int, says: Text)

  package struct UnmatchedShape: Sendable {
    package var log = ""
    package var shape = ""
    package var count = 0
    /// Whether `count` is all there are, and not only at least so many.
    package var isExact = true
    package var example: String?
  }

  package struct Trouble: Sendable {
    package var source = ""
    package var says = Text()
    /// Whether the input was read, but nothing was concluded from it; not part of the JSON report.
    package var isRejection = false
  }

  package struct Evidence: Sendable {
    package var id = ""
    package var node = ""
    /// Path as given or found, relative to the source's parent: `node1/logs/naming-server.log`.
    package var file = ""
    package var member: String?
    package var line = 0
    package var offset: Int64 = 0
    package var length: Int64 = 0
    package var sha256 = ""
    /// Corrected time; nil when the record has none.
    package var at: Int64?
    /// The stamp exactly as written.
    package var written = ""
    /// The record's text, raw; capped.
    ///
    /// Writers redact and escape.
    package var text = ""
  }
}
