package import Primitives

/// Detects the kind of a log from its first records.
///
/// The file name gives a provisional kind, which wins unless another kind scores more than twice as many points.
///
/// Only *distinct* matching patterns score, because one frequent line may occur in several logs. A pattern shared by k
/// logs scores 1/k for each. Access and client logs are recognised by their layout.
package struct LogKindDetector: Sendable {
  /// The log kind suggested by the file name, or `unknown`.
  package let provisional: LogKind
  /// Whether the user explicitly asked about these lines, so they are analysed whichever program wrote them.
  private let isUserExcerpt: Bool
  /// The number of records examined so far.
  package private(set) var records = 0

  /// The score for a pattern unique to one log; divisible by the log count of every shipped pattern.
  private static let uniquePatternScore = 12
  /// The score (three unique patterns) at which a kind wins immediately, if it also has twice the runner-up's score.
  private static let decisiveScore = 36
  /// The maximum number of records to examine; in trials, captured logs were decided within 40.
  private static let maxRecords = 400
  /// The maximum number of records to examine when most of them agree with the file name, since more rarely change the
  /// result.
  private static let maxRecordsWhenNamed = 64

  /// The log kinds recognised by their patterns rather than by their layout.
  private static let patternBasedKinds = LogKind.allCases.filter { $0 != .access && $0 != .unknown }

  private var points = [Int](repeating: 0, count: 256)
  private var seen: Set<UInt64> = []
  private var access = 0
  private var client = 0
  /// Whether any record mentions Nacos or a known error, in which case a log that is not a server's counts as an
  /// application log.
  private var isRelevant = false
  /// Whether any record comes from Spring Cloud Alibaba or another library that servers do not contain.
  private var isFromApplication = false
  /// Whether any record comes from server-only code.
  ///
  /// Client code proves nothing, because servers also use it to reach each other.
  private var isFromServer = false
  /// Whether any record names a logger outside Nacos.
  private var hasOtherLoggers = false
  /// Whether a record that the user asked about looks unlike a Nacos server's.
  ///
  /// Such a record has a logger outside Nacos, and either lacks a date (Nacos always logs one) or names an application
  /// bean.
  private var isUnlikeServer = false
  /// Whether any matched record has a layout, logger or event specific to a Nacos server.
  private var hasServerLine = false

  /// Starts detection for a source whose first file is `fileName`; leading directories are ignored.
  package init(fileName: String, isUserExcerpt: Bool = false) {
    provisional = LogKind.of(fileName: fileName)
    self.isUserExcerpt = isUserExcerpt
  }

  /// Examines the records of a batch until the log kind is decided.
  /// - Complexity: O(records × kinds), for at most 400 Nacos records in total
  package mutating func observe(_ batch: borrowing RecordBatch, matcher: inout PatternMatcher) {
    for record in batch.records {
      if decision != nil { return }
      examine(record: record, in: batch.buffer.span, matcher: &matcher)
    }
  }

  private mutating func examine(
    record: Record, in buffer: Span<UInt8>, matcher: inout PatternMatcher
  ) {
    records += 1
    // A custom date format can have a zone too, but only an access line's message spans the whole record.
    if record.zoneMinutes != Record.noZone, record.message.start == record.bytes.start {
      access += 1
      return
    }
    let columns = record.columns
    // Servers write Spring Boot's layout only to a console.
    let isOpen = isUserExcerpt || ByteSearch.find(" --- [", in: buffer, range: columns) != nil
    let program = isOpen ? LogKindDetector.program(of: record, buffer) : .any
    if LogKindDetector.isFromSpringCloud(record, buffer) || program == .application {
      isFromApplication = true
      return
    }
    if program == .server {
      (isFromServer, client, points[Int(LogKind.client.rawValue)]) = (true, 0, 0)
      points[Int(LogKind.nacos.rawValue)] += 1
    }
    if !isFromServer, LogKindDetector.isClientLine(record, buffer) {
      client += 1
      return
    }
    let mayBeFault = record.level.rawValue >= Record.Level.warn.rawValue || record.level == .none
    isRelevant =
      isRelevant || record.contains("nacos", in: buffer)
      || record.contains("[HostReactor] ", in: buffer)
      || mayBeFault && isUserExcerpt
      || (mayBeFault || isUserExcerpt) && matcher.reason(in: record.bytes, of: buffer) != nil
    // Spring and Tomcat log the same messages in servers and applications.
    if LogKindDetector.namesForeignLogger(buffer.extracting(Int(columns.start)..<Int(columns.end)))
    {
      hasOtherLoggers = true
      if isUserExcerpt,
        SyntheticTime.isTimeOfDay(record.timestamp) || Self.namesOwnBean(record, buffer)
      {
        isUnlikeServer = true
      }
      return
    }
    // Try the leading kind first. A pattern that was already counted adds nothing, so few lines are tried against every
    // kind.
    let leader = leaders.best
    let likely = leader.points > 0 ? leader.kind : provisional
    if vote(for: likely, record, buffer, &matcher) { return }
    for kind in LogKindDetector.patternBasedKinds
    where kind != likely && !(isFromServer && kind == .client) {
      _ = vote(for: kind, record, buffer, &matcher)
    }
  }

  /// Whether Spring failed to create an application bean; for a server bean the message names the Nacos jar or package.
  private static func namesOwnBean(_ record: Record, _ buffer: Span<UInt8>) -> Bool {
    record.contains("Error creating bean", in: buffer) && !record.contains("/nacos", in: buffer)
      && !record.contains("Nacos Server", in: buffer)
  }

  /// Scores the pattern of `kind` that matches the record, and returns true if that pattern had already been counted.
  private mutating func vote(
    for kind: LogKind, _ record: Record, _ buffer: Span<UInt8>, _ matcher: inout PatternMatcher
  ) -> Bool {
    guard let hit = matcher.match(record: record.message, in: buffer, kind: kind) else {
      return false
    }
    let key = UInt64(kind.rawValue) << 32 | UInt64(UInt32(bitPattern: hit.rawValue))
    guard seen.insert(key).inserted else { return true }
    points[Int(kind.rawValue)] +=
      LogKindDetector.uniquePatternScore / max(1, matcher.set[hit].logs.count)
    if !hasServerLine, !matcher.set[hit].logs.contains(.client),
      record.timestamp != Record.noTimestamp
    {
      let columns = (Int(record.columns.start)..<Int(record.columns.end)).map { buffer[$0] }
      hasServerLine =
        matcher.set[hit].event != nil || LogKindDetector.serverPrefix.match(columns[...]) != nil
    }
    return false
  }

  /// Matches a Nacos server's line prefix: only a date and a level, or a server-only logger.
  private static let serverPrefix = LineExpression(
    known: #"\d{4}-.{18}[ |]?\w* *$"#
      + #"|.*?\b(?:c\.a|com\.alibaba)\.n(?:acos)?\.(?:n|naming|core|config\.server|console)\."#)

  /// Whether the records, or a file name that only Nacos servers use, show that a server wrote the log.
  package var showsServer: Bool {
    !isFromApplication
      && (isFromServer || hasServerLine || access > 0
        || provisional.isServerLog && ![.nacos, .config, .remote].contains(provisional))
  }

  /// Returns the kind of program that wrote a record.
  ///
  /// The first line takes precedence, because users paste an application's stack trace after a server's line.
  private static func program(of record: Record, _ buffer: Span<UInt8>)
    -> ErrorHeuristics.ProgramKind
  {
    let range = (Int(record.bytes.start)..<Int(record.bytes.end)).prefix(
      ErrorHeuristics.longestTrace)
    let text = range.map { buffer[$0] }
    // Only servers use the raft port.
    let programs = [text.prefix { $0 != 10 }, text[...]].map { part in
      let program = ErrorHeuristics.program(of: part)
      return program == .any && part.holds(":7848") && !isClientLine(record, buffer)
        ? .server : program
    }
    return programs.first { $0 != .any } ?? .any
  }

  /// Returns true if a record's logger or stack trace indicates a Nacos server, false for an application, and nil if
  /// inconclusive.
  package static func isFromServer(_ record: Record, _ buffer: Span<UInt8>) -> Bool? {
    if isFromSpringCloud(record, buffer) { return false }
    let program = program(of: record, buffer)
    return program == .any ? nil : program == .server
  }

  private static func isFromSpringCloud(_ record: Record, _ buffer: Span<UInt8>) -> Bool {
    // Some layouts put logger and message on a second line.
    let end = Int(record.columns.end) + (record.message.isEmpty ? 60 : 0)
    let columns = ByteRange(Int(record.columns.start), min(end, Int(record.bytes.end)))
    return ByteSearch.find("c.a.c.n.", in: buffer, range: columns) != nil
      || ByteSearch.find("c.a.cloud.", in: buffer, range: columns) != nil
      || ByteSearch.find("com.alibaba.cloud.", in: buffer, range: columns) != nil
  }

  /// Whether a record has the Nacos client's layout, which names thread and logger: `… INFO [main :c.a.n.c.naming]
  /// text`.
  package static func isClientLine(_ record: Record, _ buffer: Span<UInt8>) -> Bool {
    let end = min(Int(record.bytes.end), Int(record.bytes.start) + 160)
    let head = buffer.extracting(Int(record.bytes.start)..<end)
    // A column for the logger, which servers do not write: `c.a.n.c.r.client`, `com.alibaba.nacos.client.naming`.
    let columns = buffer.extracting(Int(record.columns.start)..<Int(record.columns.end))
    if ByteSearch.find("a.n.c", in: columns) != nil
      || ByteSearch.find("alibaba.nacos.c", in: columns) != nil,
      ByteSearch.find("lient", in: columns) != nil
    {
      return true
    }
    return ByteSearch.find(":c.a.n.c.", in: head) != nil
      || ByteSearch.find("com.alibaba.nacos.client.", in: head) == 24
  }

  /// Whether the columns before a message name a logger outside Nacos.
  private static func namesForeignLogger(_ columns: Span<UInt8>) -> Bool {
    // Skip the timestamp, which may contain a dot.
    let stamp = 24
    guard columns.count > stamp,
      ByteSearch.find(0x2E, in: columns, from: stamp) != nil
    else { return false }
    return ByteSearch.find("a.n.", in: columns) == nil
      && ByteSearch.find("alibaba.nacos", in: columns) == nil
  }

  /// The detected log kind, or nil while more records are needed.
  package var decision: LogKind? {
    if isFromApplication { return .client }
    if access >= 3, access * 2 > records { return .access }
    if client >= 3, client * 2 > records { return .client }
    let (best, second) = leaders
    if best.points >= Self.decisiveScore, best.points >= 2 * second {
      return isFromOtherProgram ? .client : best.kind
    }
    // An application may log many lines before it mentions Nacos.
    if hasOtherLoggers, !isRelevant, seen.isEmpty, provisional == .unknown { return nil }
    let isNamed = best.kind == provisional && best.points > 2 * second
    return records >= (isNamed ? Self.maxRecordsWhenNamed : Self.maxRecords) ? conclusion : nil
  }

  /// Whether the log belongs to an application, although its Spring, Tomcat and client messages also occur in servers.
  private var isFromOtherProgram: Bool {
    hasOtherLoggers && isRelevant && !showsServer && (isUnlikeServer || !isUserExcerpt)
      && (provisional == .unknown || client > 0)
  }

  /// Whether the kind rests on the file name alone, because records were seen but none relates to Nacos.
  package var isByName: Bool { records > 0 && access == 0 && seen.isEmpty && !isRelevant }

  /// The most likely log kind, given the records seen so far.
  package var conclusion: LogKind {
    if isFromApplication || isFromOtherProgram { return .client }
    if access > 0, access * 2 >= records { return .access }
    if client > 0, client * 2 >= records { return .client }
    let best = leaders.best
    if best.points == 0 { return provisional == .unknown && isRelevant ? .client : provisional }
    // Stack traces appear in any program's console output.
    if provisional == .unknown, best.kind == .startOut, hasOtherLoggers, !isFromServer, isRelevant,
      best.points <= Self.uniquePatternScore
    {
      return .client
    }
    // The file name doubles its kind's score, because a rare log has few unique patterns.
    return points[Int(provisional.rawValue)] * 2 >= best.points ? provisional : best.kind
  }

  /// The highest-scoring kind (the first on a tie) and the runner-up's score.
  private var leaders: (best: (kind: LogKind, points: Int), second: Int) {
    var best: (kind: LogKind, points: Int) = (.unknown, 0)
    var second = 0
    for kind in LogKind.allCases {
      let own = points[Int(kind.rawValue)]
      if own > best.points {
        second = best.points
        best = (kind, own)
      } else if own > second {
        second = own
      }
    }
    return (best, second)
  }
}

extension Record {
  /// The range of the columns before the message, such as timestamp, level and logger.
  fileprivate var columns: ByteRange {
    ByteRange(Int(bytes.start), Int(max(bytes.start, message.start)))
  }
}
