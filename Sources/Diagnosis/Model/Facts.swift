import Cluster
import Detectors
package import Events
package import Primitives

/// What the input of a run shows, with names instead of ids and without a sentence.
///
/// Times are milliseconds since the epoch on the reference node's clock unless noted. Lists are sorted, so equal runs
/// give equal values.
package struct Facts: Sendable {
  package var tool = ToolInfo()
  /// The cluster name given by the user.
  package var cluster: InputText?
  /// The context of `kubectl` through which the pods were read.
  package var context: InputText?
  package var span = Interval()
  package var nodes: [Node] = [] { didSet { input = InputKind(self) } }
  /// The members of the cluster when the logs end, or as they answered.
  package var members: [Member] = []
  /// What was not read of the members' logs; `Verdict` selects those that limit an answer.
  package var gaps: [Gap] = []
  var unprovedRepairs: [UnprovedRepair] = []
  package var operations: [Operation] = []
  /// Counts of the routine operations, such as registrations, that `operations` omits because no finding cites them.
  package var uncited: [Operation.Kind: Int] = [:]
  /// In time order.
  ///
  /// Those that all nodes showed in time are left out unless an output counts them.
  package var providerChanges: [ProviderChange] = []
  package var findings: [Finding] = []
  /// False for a stored report of a release that had neither node problems nor unresolved issues.
  package var includesNodeProblems = true
  /// Problems of nodes and network links, ordered by start time.
  package var nodeProblems: [NodeProblem] = []
  /// The time at which the whole cluster was shut down; nil if it is still running.
  package var shutdown: Int64?
  /// True if the shutdown ended nodes that were still starting.
  package var gaveUpStarting = false
  /// True if the starts before had failed too.
  package var keptFailingToStart = false
  /// True if the logs show that the servers run standalone.
  package var isStandalone = false
  /// Nodes still starting when their logs end, with the time the start began.
  package var starting: [(node: InputText, since: Int64)] = []
  /// Whether the latest logged start succeeded, by application name.
  package var lastStarts: [InputText: Bool] = [:]
  /// Issues that are unresolved when the logs end, the most important first.
  package var unresolvedIssues: [UnresolvedIssue] = []
  /// The failed clicks that were probably repeated; `about` makes them issues of the instances that are still online.
  var retriedClicks: [UnresolvedIssue] = []
  /// The visibility history on each node of instances that were removed or taken offline.
  package var timelines: [Timeline] = []
  /// In order of start time.
  package var wrongListings: [WrongListing] = []
  /// Whether the instances of a service are ephemeral, for the services with an issue, a wrong listing or a timeline.
  ///
  /// A service is absent if no line shows its kind.
  var isEphemeral: [Subject: Bool] = [:]
  /// The applications that hold lists or made failed calls.
  package var consumers: [Consumer] = []
  /// The present state of the instances, if it was asked for.
  package var status: ClusterStatus?
  /// The numbers of instances, if metrics are written.
  package var instanceCounts: InstanceCounts?
  /// The connections from the address that was asked about, oldest first.
  package var connections: [HostConnection] = []
  /// The name that `about` narrowed the facts to.
  package var askedName: InputText?
  package var sync: [SyncStatistics] = []
  package var notEvaluable: [UnevaluatedRule] = []
  /// The delay after which a change is late, if the user has set it.
  package var lateLimitMs: Int64?
  package var harmless: [PatternSummary] = []
  /// The reason why each logged error is or is not a task, for `-v`.
  package var errorDecisions: [ErrorDecision] = []
  /// The recognised lines, if the input is a short excerpt.
  package var excerpt: [LineSeries] = []
  package private(set) var input = InputKind.nothing(.applications)
  /// True if dated application lines are followed by lines that have only a time of day.
  package var endsUndated: Bool {
    guard input.logs == .applications, let end = span.to else { return false }
    return !SyntheticTime.holds(end)
      && nodes.flatMap(\.logs).compactMap(\.span.to).contains(where: SyntheticTime.isTimeOfDay)
  }
  package var unmatched: [UnmatchedLineGroup] = []
  package var responses = Responses() { didSet { input = InputKind(self) } }
  /// What saved lists show about the services that have no task for it.
  package internal(set) var listReadings: [ListReading] = []
  /// Set if the members were asked.
  package var registry: RegistrySummary? { didSet { input = InputKind(self) } }
  package internal(set) var api = NodeAPI()
  package var inputProblems: [InputProblem] = []
  package var coverage = ByteTotals()
  /// Files that were found but not read as logs, sorted by reason and name.
  package var skipped: [SkippedInput] = []
  /// Records that were read too late to be sorted into the merged timeline, by node and file.
  package var late: [LateRecordSummary] = []
  package var evidence: Citations = []
  /// The number of elements omitted from each truncated list, by list name.
  package var omittedCounts: [String: Int] = [:]
  /// Names of the applications whose logs were analysed together with the server logs.
  package var applications: [InputText] = []
  /// Nodes whose logs could not be read at all, sorted by name.
  package var unreadNodes: [UnreadNode] = []
  /// The nodes of a live run whose logs no longer arrive.
  package var disconnectedNodes: [InputText] = []
  /// The log locations of each cluster if several were found, the analysed one first.
  ///
  /// Users learn of the other clusters through `inputProblems`.
  package var clusters: [[InputText]] = []
  /// The time from which all logs were read, if older ones were left unread for any reason.
  ///
  /// A task from before it may still be open, so it rules out every all-clear, but changes no exit status.
  package var readFrom: Int64?
  /// The time range of the local logs that were skipped for their age.
  ///
  /// Times are the logged ones read as UTC, in ms.
  package var older: Interval?
  /// True if a live run has dropped what was over before `span`, so that only open problems are older.
  package var isRolling = false
  /// Set if the facts lack the finished results of a live run, which were over before this time.
  package var recentSince: Int64?
  /// Earlier nacoscope outputs that were found among the logs and skipped.
  ///
  /// No other fact may depend on them, or a second run would give a different result.
  package var ownOutputs: [InputText] = []
  /// Acknowledged problems, in the order of the `--known` file.
  package var known: [KnownIssue] = []
  package var filters: [Filter] = []
  /// The time that `--since` and `--until` select.
  package var askedSpan = Interval()
  /// That time, with the problems that reach beyond it.
  package var selectedSpan = Interval()
  /// The time given with `--until`, if the logs go on after it.
  var until: Int64?
  /// The number of open tasks, as the answer counts them, that the filters leave out.
  package internal(set) var hiddenTaskCount = 0
  /// The diagnosis before the first filter; nil without a filter.
  var whole: WholeDiagnosis?
  /// True if trouble that the facts were narrowed away from may have hit the asked name unseen.
  package internal(set) var mayHideHarm = false
  /// Set if no line lies between `--since` and `--until`, in which case the other facts mean nothing.
  package var actualLogRange: LogTimeRange?
  /// The sources and result-changing options from the command line, for the "how to reproduce" section.
  package var arguments: [InputText] = []
  /// Sorted locations of the logs, used to reopen cited files.
  package var sources: [Source] = []

  package init() {}

  package struct ToolInfo: Sendable {
    package var name = "nacoscope"
    package var version = ""
    package var pcre2 = ""
    /// SHA-256 of the pattern set, hex.
    package var patterns = ""
  }

  package struct Node: Sendable {
    package var id: InputText = ""
    package var addresses: [InputText] = []
    /// The Nacos version that the node ran last, and how it was determined.
    package var version: (value: InputText, basis: InputText)?
    /// Earlier Nacos versions of the node, oldest first, according to its startup lines.
    package var formerVersions: [InputText] = []
    package var zone: [Zone] = []
    package var clock: ClockOffset?
    package var logs: [LogCoverage] = []
    /// The time of the newest line, on the node's own clock.
    package var newest: Int64?
    /// What the node's lane in a chart shows, by kind and then by time.
    package var activity: [Activity] = []
    /// The longest stall of a second or more in the last 15 minutes, or 0; nil if the logs would not show one.
    package var longestRecentStallMs: Int64?
    package init() {}

    package struct Activity: Sendable {
      package enum Kind: Sendable { case stall, collection, restart }

      package var kind: Kind
      package var from: Int64
      package var to: Int64
    }
  }

  package struct Zone: Sendable {
    /// The UTC offset, such as `+08:00`.
    package var offset: String
    package var basis: TimeZoneBasis
    package var from: Int64?
    package init(offset: String, basis: TimeZoneBasis, from: Int64?) {
      self.offset = offset
      self.basis = basis
      self.from = from
    }

    /// The offset in minutes east of UTC; nil unless it has the form `+08:00`, `+0800` or `Z`.
    package var minutes: Int? {
      if offset == "Z" || offset == "UTC" { return 0 }
      let digits = offset.filter(\.isNumber)
      guard digits.utf8.count == 4, let number = Int(digits) else { return nil }
      let minutes = number / 100 * 60 + number % 100
      if offset.hasPrefix("-") { return -minutes }
      return offset.hasPrefix("+") ? minutes : nil
    }
  }

  package typealias ClockOffset = (
    reference: InputText, lowMs: Int, highMs: Int, pairs: Int, appliedMs: Int
  )

  package struct LogCoverage: Sendable {
    package var log = ""
    package var files = 0
    package var bytes: Int64 = 0
    package var records: Int64 = 0
    /// Number of records matched by a pattern that emits an event.
    package var matched: Int64 = 0
    /// Number of records matched by a pattern that emits no event, so that no rule uses them.
    package var known: Int64 = 0
    package var unmatched: Int64 = 0
    /// Number of the unmatched records that were read, and are neither errors nor in a log about the registry.
    package var unimportant: Int64 = 0
    package var span = Interval()
    package var gaps: [Interval] = []
    /// True if the log's appender drops records under load.
    package var lossy = false
    package init() {}
  }

  package struct SyncStatistics: Sendable {
    package var from: InputText = ""
    package var to: InputText = ""
    package var kind = "distro"
    package var count = 0
    package var p50Ms = 0
    package var p95Ms = 0
    package var p99Ms = 0
    package var maxMs = 0
    package var failed = 0
    package var unfinished = 0
    /// The median delay of the sends that were not slow.
    package var usualMs = 0
    /// The periods of slow or failed sends.
    package var degradations: [SyncDegradation] = []
    package init() {}
  }

  package struct UnmatchedLineGroup: Sendable {
    package var log = ""
    package var shape: InputText = ""
    package var count = 0
    /// False if there may be more such lines than were counted.
    package var isExact = true
    package var example: String?
  }

  package struct Evidence: Sendable {
    package var id = ""
    package var node: InputText = ""
    /// Path as given or found, relative to the source's parent: `node1/logs/naming-server.log`.
    package var file: InputText = ""
    package var member: InputText?
    package var line = 0
    package var offset: Int64 = 0
    package var length: Int64 = 0
    package var sha256 = ""
    /// The record's time on the reference clock; nil if it has no timestamp.
    package var at: Int64?
    /// The timestamp exactly as logged.
    package var written = ""
    /// The record's raw text, limited in length.
    package var text: InputText = ""
  }
}
