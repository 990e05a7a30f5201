import Detectors
package import Events
import Explaining
package import Input
package import Outputs
package import Primitives

/// The settings of a run, derived from the command-line options before any log is read.
package struct RunOptions: Sendable {
  package var sources: [SourceArgument] = []
  /// The configured time zones by node name, in minutes east of UTC; "" applies to all nodes.
  package var zones: [String: Int16] = [:]
  /// Offset changes (daylight saving time) of the configured time zones, by node name and in time order.
  package var zoneChanges: [String: [UTCOffsetChange]] = [:]
  /// The configured clock offsets by node name, in ms ahead of the reference clock.
  package var clocks: [String: Int32] = [:]
  /// The steps of the servers' clocks that an earlier reading of the logs found, by node name and in time order.
  var clockSteps: [String: [ClockStep]] = [:]
  /// The servers' time zones before a live run restarted without its oldest logs, by node name.
  var formerZones: [String: TimeZonePeriod] = [:]
  /// This machine's time zone in minutes east of UTC, used if a node's zone cannot be inferred.
  package var machineZone: Int16 = 0
  /// How long to wait for late records, in ms; nil uses the default.
  package var wait: Int64?
  /// Findings that ended before this time are not reported.
  package var since: TimeBound?
  /// Findings that began after this time are not reported.
  package var until: TimeBound?
  /// The instances whose present state the report includes; nil for none.
  package var status: StatusQuery?
  /// Whether the report includes the number of instances of each service.
  package var countsInstances = false
  /// Whether the facts need all registrations and connections, for `sync` and `heartbeats`.
  package var answersQuestions = false
  /// The service and the instance that the report will be narrowed to.
  package var askedNames: [String] = []
  /// Whether the caller merges the present answers of the nodes, so that stored ones are ignored.
  package var asksNodes = false
  /// The outages of the pods among the sources; they replace those stored in an archive.
  package var pods: PodHistory?
  /// Whether the analysis stops at `until`, so that the status is the one at that time.
  package var stopsAtUntil = false
  /// Whether to skip logs that end long before the others begin; ignored if a time range is given.
  package var leavesOutOlder = false
  /// For `follow`, the time up to which an earlier run has reported, or else the distant future.
  package var followsFrom: Instant?
  /// The most that `ReadingStart` reads before the period beyond its shortest lead; only tests change it.
  package var leadBytes = ReadingStart.leadBytes
  /// Where the run has begun to read; nil until it has decided.
  var readingStart: ReadingStart?
  /// The time, by this machine's clock, from which the files of remote sources were fetched, up to the fetch.
  package var fetchedPeriod: Range<Instant>?
  /// Whether a remote source has logs from before `fetchedPeriod`.
  package var hasUnfetchedLogs = false
  /// How long a live run keeps what is over, in ms.
  package var retentionMs = CivilCalendar.day
  /// How long after its end a result of a live run is final, in ms; no rule looks that far ahead.
  package var finalAfterMs = LiveRun.minRetentionMs
  /// Whether a JSON report is written, which lists the causes that were ruled out.
  package var listsAllCauses = true
  /// Whether an output counts the registrations and departures that all nodes showed in time.
  package var listsTimelyChanges = true
  /// The ids of the rules to evaluate; empty means all.
  package var only: Set<String> = []
  package var skip: Set<String> = []
  package var limits: [(rule: String, key: String, value: Int64)] = []
  /// Custom line formats for some files; nil detects the format from the content.
  package var layouts: LayoutFile?
  /// Where standard input is read from and where it is spooled.
  package var input = SpooledInput.SpoolOptions()
  /// The open streams of a live run, which all copies of these options share.
  package let streams = FollowedStreams()
  /// Whether secrets are redacted in the output.
  package var redacts = true
  /// The number of threads: one runs the rules while the others read ahead, and then all judge the services.
  package var threads = 1
  /// The size of one read in bytes.
  package var readSize = 128 * 1024
  /// The command-line arguments that reproduce the result: the sources and the options that affect it.
  package var typed: [String] = []
  /// The locations of the sources, so that they can be reopened from another directory.
  package var sourceLocations: [Facts.Source] = []
  /// Options that leave something out of the report, as typed.
  package var filters: [Facts.Filter] = []
  /// SHA-256 of the pattern files in use, hex.
  package var patternsHash = ""
  package var version = ""

  package init() {}

  /// Returns the normaliser that unpacks archives and converts other formats to plain logs, for batch input.
  func normalizer(_ patterns: ExtractionPlan) -> InputNormalizer {
    InputNormalizer(input, PatternLineRecognizer(patterns))
  }

  /// Discovers the files of the sources without analysing them; standard input counts only if it has been spooled.
  package func discovery(_ patterns: ExtractionPlan) -> SourceDiscovery {
    SourceDiscovery(
      sources.filter { $0.path != "-" || input.copy != nil }, layouts: layouts, zones: zones,
      input: SpooledInput(input), normalizer: normalizer(patterns))
  }

  /// Stores standard input and the pipes among the sources, so that they can be read more than once.
  package mutating func spoolStreams(_ patterns: ExtractionPlan) throws(InputError) {
    let normalizer = normalizer(patterns)
    for i in sources.indices where FollowedStreams.isStream(sources[i].path) {
      if sources[i].path == "-" {
        input.copy = try SpooledInput.spoolAll(input)
      } else {
        sources[i].spooled = normalizer.spool(pipe: Path(sources[i].path).normalized)
      }
    }
    if let error = normalizer.errors.first { throw error }
  }

  /// A time given to `--since` or `--until`.
  package enum TimeBound: Sendable {
    case instant(Instant)
    /// A local time as written in the logs, in ms since the epoch as if it were UTC.
    case local(Int64)
    /// A number of ms before the last record.
    case beforeEnd(Int64)
    /// A time without a date, in ms after midnight; `settleTimes` converts it to `local`.
    case timeOfDay(Int64)
  }
}

extension RunOptions {
  package var hasTimeOfDay: Bool {
    [since, until].contains { if case .timeOfDay = $0 { true } else { false } }
  }

  /// Adds a date to bounds that have only a time of day: the last day on which that time lies within the logs.
  ///
  /// An end time resolves to its first occurrence after the start time.
  /// - Returns: False if no file has a date.
  /// - Complexity: O(files found), only where there is such a time
  package mutating func settleTimes(_ patterns: ExtractionPlan) -> Bool {
    guard hasTimeOfDay else { return true }
    // A pipe can be read only once.
    var rereadable = self
    rereadable.sources.removeAll {
      $0.path != "-" && $0.spooled == nil && FollowedStreams.isStream($0.path)
    }
    let files = rereadable.discovery(patterns).nodes.flatMap(\.streams).flatMap(\.files)
    guard let first = files.compactMap(\.firstTimestamp).min(),
      let last = files.compactMap({ $0.lastTimestamp() }).max()
    else { return false }
    if case .timeOfDay(let time) = since { since = .local(RunOptions.within(first, last, time)) }
    if case .timeOfDay(let time) = until {
      if case .local(let since) = since {
        let end = since - since % CivilCalendar.day + time
        until = .local(end > since ? end : end + CivilCalendar.day)
      } else {
        until = .local(RunOptions.within(first, last, time))
      }
    }
    return true
  }

  /// Returns the last occurrence of a time of day between `first` and `last`, or else that time on the day of `last`.
  private static func within(_ first: Int64, _ last: Int64, _ time: Int64) -> Int64 {
    let onLast = last - last % CivilCalendar.day + time
    let latest = onLast <= last ? onLast : onLast - CivilCalendar.day
    return latest >= first ? latest : onLast
  }
}

extension RunOptions {
  /// Whether `--only` and `--skip` allow the findings from the answers of the nodes.
  package var reportsDifferences: Bool {
    let rule = Rule.listsDiffer.rawValue
    return (only.isEmpty || only.contains(rule)) && !skip.contains(rule)
  }

  var window: TimeWindow { TimeWindow(since: since, until: until) }

  /// Whether either time bound is relative to the end of the logs.
  var asksForEnd: Bool {
    [since, until].contains { $0?.isRelative == true }
  }
}

extension RunOptions.TimeBound {
  /// Whether the bound is relative to the end of the logs.
  package var isRelative: Bool { msBeforeEnd != nil }

  /// Nil unless the bound is relative to the end of the logs.
  var msBeforeEnd: Int64? { if case .beforeEnd(let length) = self { length } else { nil } }

  /// Converts a relative bound to an absolute one, given the end of the logs (UTC, ms).
  func settled(_ end: Int64) -> RunOptions.TimeBound {
    if case .beforeEnd(let length) = self { .instant(Instant(end - length)) } else { self }
  }
}
