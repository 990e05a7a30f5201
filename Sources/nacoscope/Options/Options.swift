import Arguments
import Console
import Detectors
import Glibc
import Input
import NacosAPI
import Outputs
import Pipeline
import Primitives
import Remote

/// The validated command-line options.
///
/// The engine turns them into the pipeline's `RunOptions`. Times are in milliseconds.
struct Options {
  /// The operands that are sources, as typed: `[NODE=]LOCATION`.
  var sources: [GivenSource] = []
  /// The `nacos://` sources, which are not among `sources`; nil if there are none.
  var api: APISettings?
  /// Whether the command follows its sources as they change.
  var follows = false
  /// The growing copies of the remote sources; nil unless a command follows some.
  var mirrors: RemoteMirrors?
  /// The values of `--context` and `--container`.
  var kubeContext, container: String?
  /// The outages of the fetched pods.
  var pods: PodHistory?
  var readsStandardInput: Bool { sources.contains { $0.location == "-" } }
  /// The options that affect the result, as arguments for reproducing it.
  var rerunArguments: [String] = []
  /// Options that leave something out of a report.
  var filters: [Facts.Filter] = []
  /// The subject that the report is limited to; nil for a full report.
  var about: String?
  /// The service that `analyze` is narrowed to, in addition to `about`.
  var service: String?
  /// The subject of `trace`; nil for other commands.
  var subject: String?
  /// The operands of `explain`; empty for other commands.
  var explainOperands: [String] = []
  /// The reports that `verify`, `diff` and `fleet` read, as typed; empty for other commands.
  var reports: [String] = []
  /// The `--root` directory, in which `verify` looks for a report's logs.
  var root: String?
  /// The kind of log given with `--log`; `unknown` if there is none.
  var log = LogKind.unknown
  /// The options of `events`; nil for other commands.
  var events: EventOptions?
  /// The options of `status`; nil for other commands.
  var status: StatusOptions?
  /// The options of `sync` and `heartbeats`; nil for other commands.
  var question: QuestionOptions?
  /// The value of `--over`.
  var overMs: Int64?
  /// Whether `explain` or `follow` writes JSON lines.
  var writesJSONLines = false
  /// The destinations of the report, which include stdout only without `-o` or with `-o -`.
  var outputs: [OutputDestination] = []
  var outputsAreNamed = false
  /// Whether `analyze`, `sync` or `heartbeats` has `--all`; nil for other commands.
  var showsAll: Bool?
  var hasAppendix = false
  /// The number of the only incident to report.
  var incident: Int?
  /// The minimum severity that causes exit status 1; nil for never.
  var failOn: Severity? = .warning
  /// Whether only tasks count for the exit status.
  var ignoresHealed = false
  /// Whether the files of `-o` may replace any file but a log.
  var forces = false
  /// Replaces addresses by pseudonyms; nil to show them.
  var mask: AddressMask?
  /// Standard input, if it has already been read.
  var inputCopy: TemporaryFile?
  var redacts = true
  var since: TimeArgument?
  var until: TimeArgument?
  /// The `--zone` values in order; a nil node means all nodes, and `data` is nil for a fixed offset.
  var zones: [(node: String?, minutesEast: Int16, data: ZoneFile?)] = []
  /// The machine's time zone in minutes east of UTC.
  var machineZoneMinutes: Int16 = 0
  /// The `--clock` values in the order given: how far each named node's clock is ahead.
  var clocks: [(node: String, aheadMilliseconds: Int64)] = []
  /// How long to wait for late records; nil for the default.
  var waitMilliseconds: Int64?
  /// The rules to run; empty for all.
  var only: [String] = []
  var skip: [String] = []
  var limits: [(rule: String, key: String, value: String)] = []
  /// The path of the `--layout` file, which describes custom log formats.
  var layoutFile: String?
  /// The contents of the `--cluster` file, if given.
  var cluster: ClusterFile?
  /// The path of the `--known` file, which lists known issues.
  var knownFile: String?
  var patternPaths: [String] = []
  var stateDirectory: String?
  /// Whether `follow` suppresses the findings that are already in the logs at startup.
  var followsFromNow = false
  /// The `--alert` values, whose addresses must be treated as secrets.
  var alerts: [String] = []
  /// The idle time after which `follow` exits; nil for never.
  var untilIdleMilliseconds: Int64?
  var retentionMs: Int64?
  /// The number of threads for reading and analysis.
  var threads = 1
  /// The default thread limit: a second read-ahead thread would be idle, since reading is less than half of the work.
  static let worthwhileThreads = 2
  var showsProgress = false
  var colours = false
  var verbosity = Verbosity.normal

  /// Derives the address mask from the logs and resolves pseudonyms in the arguments.
  ///
  /// This lets users query the names that they see in masked output.
  mutating func readMask(
    _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) {
    // A followed stream cannot be read to its end first, so keep the random key.
    if follows, sources.contains(where: { FollowedStreams.isStream($0.location) }) { return }
    let mask = try engine.mask(&self, processEnvironment)
    self.mask = mask
    subject = subject.map(mask.reveal)
    about = about.map(mask.reveal)
    status?.reveal(mask)
    if let expectation = status?.expectation { api?.check?.expectation = expectation }
    if var asked = events {
      asked.about = asked.about.map(mask.reveal)
      asked.filter.nodes = Set(asked.filter.nodes.map(mask.reveal))
      events = asked
    }
  }
}

/// Records the options that a report lists: those needed to reproduce it, and its filters.
extension Options {
  /// Options that affect the presentation, destination or speed of a result, but not its content.
  private static let presentationOptions: Set = [
    "output", "format", "brief", "state", "until-idle", "from", "threads", "progress", "color",
    "quiet", "verbose", "alert", "force", "interval", "retention", "appendix",
  ]
  private static let filtering: Set = [
    "since", "until", "only", "skip", "limit", "known", "about", "incident",
  ]

  mutating func readScope(_ parsed: ParsedArguments) {
    for spec in ReportFormat.table.options where !Options.presentationOptions.contains(spec.name) {
      for value in parsed.all(spec.name) {
        guard spec.value != .flag else {
          rerunArguments.append(parsed.isOff(spec.name) ? "--no-\(spec.name)" : "--\(spec.name)")
          break
        }
        rerunArguments += ["--\(spec.name)", value]
        if Options.filtering.contains(spec.name) {
          filters.append(Facts.Filter(option: "--\(spec.name)", value: InputText(value)))
        }
      }
    }
  }
}

extension UsageError {
  /// Rejects a time range without any log lines, whose report would look like an all-clear.
  static func check(_ report: Facts, _ options: Options) throws(UsageError) {
    guard let other = report.actualLogRange else { return }
    func written(_ at: Int64) -> String {
      let text = RFC3339.text(at + other.offset).dropLast()
      return "'\(text.replacing("T", with: " "))'"
    }
    let asked = options.filters.filter { ["--since", "--until"].contains($0.option) }
      .map { "\($0.option) '\(Redactor(RenderOptions())($0.value))'" }.joined(separator: " ")
    let offset = other.zoneMinutes.map { RFC3339.offset(minutes: $0) }
    let zone: Bilingual = offset.map { RefusalWords.inZone(offset: $0) } ?? RefusalWords.asWritten
    throw UsageError(
      RefusalWords.noLinesThen(
        asked: asked, from: written(other.from), to: written(other.to), zone: zone))
  }
}
