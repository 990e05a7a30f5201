/// Decides which log a source is, by what its first records are; its name gives a provisional answer, which holds unless
/// another has more than twice its points.
///
/// A log is known by *distinct* patterns that hit, since one frequent line may occur in several logs: a pattern that belongs
/// to k logs counts 1/k for each. Access and client logs are known by their layout.
package struct LogKindVote: Sendable {
  /// What the file's name says; `unknown` when it says nothing.
  package let provisional: LogKind
  /// Whether somebody asks about these very lines, whoever wrote them.
  private let isAsked: Bool
  /// Records looked at.
  package private(set) var records = 0

  /// Points of a pattern that belongs to one log alone; divisible by the number of logs of any shipped pattern.
  private static let whole = 12
  /// A kind that has this many points and twice those of the next is taken at once: three patterns of its own.
  private static let sure = 36
  /// No more records are looked at; found by trial: the captures' files are decided within 40.
  private static let enough = 400
  /// Nor beyond these, where the name says what most of them do: the rest could hardly turn that.
  private static let enoughWhenNamed = 64

  /// The logs known by their patterns; the others are known by their layout.
  private static let asked = LogKind.allCases.filter { $0 != .access && $0 != .unknown }

  private var points = [Int](repeating: 0, count: 256)
  private var seen: Set<UInt64> = []
  private var access = 0
  private var client = 0
  /// Whether a record names Nacos, or a failure that is known: then an application wrote it, if no server did.
  private var isOfUse = false
  /// Whether a record is of Spring Cloud Alibaba or another library that no server contains.
  private var isOfApplication = false
  /// Whether a record is of a part that only servers contain: they use the code of the client too, to reach each other.
  private var isOfServer = false
  /// Whether a record names a logger that is none of Nacos.
  private var hasOtherLoggers = false
  /// Whether such a record that somebody asks about has only a time of day, as no server writes it, or names a bean of an application.
  private var isUnlikeServer = false
  /// Whether a record that a pattern knows has the layout of a server, one of its loggers, or an event that only servers have.
  private var hasServerLine = false

  /// A vote on a source whose first file is called `fileName` (any directories in front are ignored).
  package init(fileName: String, isAsked: Bool = false) {
    provisional = LogKindVote.kind(named: fileName)
    self.isAsked = isAsked
  }

  /// Looks at the records of a batch, as far as more are needed.
  /// - Complexity: O(records × kinds); at most 400 records in all are of Nacos
  package mutating func observe(_ batch: borrowing RecordBatch, matcher: inout Matcher) {
    for record in batch.records {
      if decision != nil { return }
      look(at: record, in: batch.buffer.span, matcher: &matcher)
    }
  }

  private mutating func look(at record: Record, in buffer: Span<UInt8>, matcher: inout Matcher) {
    records += 1
    // A configured date may have a zone too; what stands before its message is cut off, of an access line nothing is.
    if record.zoneMinutes != Record.noZone, record.message.start == record.bytes.start {
      access += 1
      return
    }
    let columns = record.columns
    // Servers write Spring Boot's layout only to a console.
    let isOpen = isAsked || Scan.find(" --- [", in: buffer, range: columns) != nil
    let program = isOpen ? LogKindVote.program(of: record, buffer) : .any
    if LogKindVote.isOfSpringCloud(record, buffer) || program == .application {
      isOfApplication = true
      return
    }
    if program == .server {
      (isOfServer, client, points[Int(LogKind.client.rawValue)]) = (true, 0, 0)
      points[Int(LogKind.nacos.rawValue)] += 1
    }
    if !isOfServer, LogKindVote.isClientLine(record, buffer) {
      client += 1
      return
    }
    let mayBeFault = record.level.rawValue >= Record.Level.warn.rawValue || record.level == .none
    isOfUse =
      isOfUse || Scan.find("nacos", in: buffer, range: record.bytes) != nil
      || mayBeFault && isAsked
      || (mayBeFault || isAsked) && matcher.reason(in: record.bytes, of: buffer) != nil
    // What Spring and Tomcat say is the same in servers and applications.
    if LogKindVote.isOfOthers(buffer.extracting(Int(columns.start)..<Int(columns.end))) {
      hasOtherLoggers = true
      if isAsked, Undated.isTimeOfDay(record.stamp) || Self.namesOwnBean(record, buffer) {
        isUnlikeServer = true
      }
      return
    }
    // A message of a pattern that has been counted tells nothing new: few lines are asked of every log.
    let leader = leaders.best
    let likely = leader.points > 0 ? leader.kind : provisional
    if vote(for: likely, record, buffer, &matcher) { return }
    for kind in LogKindVote.asked where kind != likely && !(isOfServer && kind == .client) {
      _ = vote(for: kind, record, buffer, &matcher)
    }
  }

  /// Whether Spring could not create a bean that is none of a server: of those it names the jar or the package.
  private static func namesOwnBean(_ record: Record, _ buffer: Span<UInt8>) -> Bool {
    func holds(_ text: StaticString) -> Bool {
      Scan.find(text, in: buffer, range: record.bytes) != nil
    }
    return holds("Error creating bean") && !holds("/nacos") && !holds("Nacos Server")
  }

  /// Counts the pattern of `kind` that the message is; whether it was counted before.
  private mutating func vote(
    for kind: LogKind, _ record: Record, _ buffer: Span<UInt8>, _ matcher: inout Matcher
  ) -> Bool {
    guard let hit = matcher.match(record: record.message, in: buffer, kind: kind) else {
      return false
    }
    let key = UInt64(kind.rawValue) << 32 | UInt64(UInt32(bitPattern: hit.rawValue))
    guard seen.insert(key).inserted else { return true }
    points[Int(kind.rawValue)] += LogKindVote.whole / max(1, matcher.set[hit].logs.count)
    if !hasServerLine, !matcher.set[hit].logs.contains(.client), record.stamp != Record.noStamp {
      let columns = (Int(record.columns.start)..<Int(record.columns.end)).map { buffer[$0] }
      hasServerLine =
        matcher.set[hit].event != nil || LogKindVote.ofServer.match(columns[...]) != nil
    }
    return false
  }

  /// A date and a level alone, or a logger of a part that only servers contain.
  private static let ofServer = LineExpression(
    known: #"\d{4}-.{18}[ |]?\w* *$"#
      + #"|.*?\b(?:c\.a|com\.alibaba)\.n(?:acos)?\.(?:n|naming|core|config\.server|console)\."#)

  /// Whether a server wrote it, by its lines or by a name that no application gives its log.
  package var showsServer: Bool {
    !isOfApplication
      && (isOfServer || hasServerLine || access > 0
        || provisional.isOfServer && ![.nacos, .config, .remote].contains(provisional))
  }

  /// Which kind of program wrote a record.
  ///
  /// Its own line counts before what stands behind it: people paste the trace of an application behind the line of a server.
  private static func program(of record: Record, _ buffer: Span<UInt8>) -> FailureText.Program {
    let told = (Int(record.bytes.start)..<Int(record.bytes.end)).prefix(FailureText.longestTrace)
    let text = told.map { buffer[$0] }
    // Only servers use the raft port.
    let programs = [text.prefix { $0 != 10 }, text[...]].map { part in
      let program = FailureText.program(of: part)
      return program == .any && part.holds(":7848") && !isClientLine(record, buffer)
        ? .server : program
    }
    return programs.first { $0 != .any } ?? .any
  }

  /// Whether a server wrote a record or an application, by its logger and its stack trace; nil where they do not tell.
  package static func isOfServer(_ record: Record, _ buffer: Span<UInt8>) -> Bool? {
    if isOfSpringCloud(record, buffer) { return false }
    let program = program(of: record, buffer)
    return program == .any ? nil : program == .server
  }

  private static func isOfSpringCloud(_ record: Record, _ buffer: Span<UInt8>) -> Bool {
    // Some layouts put logger and message on a second line.
    let end = Int(record.columns.end) + (record.message.isEmpty ? 60 : 0)
    let columns = ByteRange(Int(record.columns.start), min(end, Int(record.bytes.end)))
    return Scan.find("c.a.c.n.", in: buffer, range: columns) != nil
      || Scan.find("c.a.cloud.", in: buffer, range: columns) != nil
      || Scan.find("com.alibaba.cloud.", in: buffer, range: columns) != nil
  }

  /// The client's layout names thread and logger: `… INFO [main :c.a.n.c.naming] text`.
  package static func isClientLine(_ record: Record, _ buffer: Span<UInt8>) -> Bool {
    let end = min(Int(record.bytes.end), Int(record.bytes.start) + 160)
    let head = buffer.extracting(Int(record.bytes.start)..<end)
    // A column for the logger, which servers do not write: `c.a.n.c.r.client`, `com.alibaba.nacos.client.naming`.
    let columns = buffer.extracting(Int(record.columns.start)..<Int(record.columns.end))
    if Scan.find("a.n.c", in: columns) != nil || Scan.find("alibaba.nacos.c", in: columns) != nil,
      Scan.find("lient", in: columns) != nil
    {
      return true
    }
    return Scan.find(":c.a.n.c.", in: head) != nil
      || Scan.find("com.alibaba.nacos.client.", in: head) == 24
  }

  /// Whether the columns in front of a message name a logger, and none of Nacos.
  private static func isOfOthers(_ columns: Span<UInt8>) -> Bool {
    // The stamp may have a point of its own.
    let stamp = 24
    guard columns.count > stamp,
      Scan.find(0x2E, in: columns, from: stamp) != nil
    else { return false }
    return Scan.find("a.n.", in: columns) == nil && Scan.find("alibaba.nacos", in: columns) == nil
  }

  /// The kind, once it is sure; nil while more records should be looked at.
  package var decision: LogKind? {
    if isOfApplication { return .client }
    if access >= 3, access * 2 > records { return .access }
    if client >= 3, client * 2 > records { return .client }
    let (best, second) = leaders
    if best.points >= Self.sure, best.points >= 2 * second {
      return isOfOtherProgram ? .client : best.kind
    }
    // An application may say much before it says anything of Nacos.
    if hasOtherLoggers, !isOfUse, seen.isEmpty, provisional == .unknown { return nil }
    let isNamed = best.kind == provisional && best.points > 2 * second
    return records >= (isNamed ? Self.enoughWhenNamed : Self.enough) ? conclusion : nil
  }

  /// Whether it is an application that says in its own layout what Spring, Tomcat and the client say in a server too.
  private var isOfOtherProgram: Bool {
    hasOtherLoggers && isOfUse && !showsServer && (isUnlikeServer || !isAsked)
      && (provisional == .unknown || client > 0)
  }

  /// Whether there are records, and none of them says anything of Nacos.
  package var isByName: Bool { records > 0 && access == 0 && seen.isEmpty && !isOfUse }

  /// The best answer with what was seen.
  package var conclusion: LogKind {
    if isOfApplication || isOfOtherProgram { return .client }
    if access > 0, access * 2 >= records { return .access }
    if client > 0, client * 2 >= records { return .client }
    let best = leaders.best
    if best.points == 0 { return provisional == .unknown && isOfUse ? .client : provisional }
    // Any console has stack traces.
    if provisional == .unknown, best.kind == .startOut, hasOtherLoggers, !isOfServer, isOfUse,
      best.points <= Self.whole
    {
      return .client
    }
    // The name counts as much as what the best answer is ahead by: few patterns of a rare log are its own.
    return points[Int(provisional.rawValue)] * 2 >= best.points ? provisional : best.kind
  }

  /// The kind with most points (the first of equal ones), and the points of the next.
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

extension LogKindVote {
  /// Names that are not the log's own name: Tomcat's, and the scripts'.
  private static let others: [(name: String, kind: LogKind)] = [
    ("access_log", .access), ("localhost_access_log", .access), ("start.out", .startOut),
    ("startup.log", .startOut), ("config-", .config), ("tps-control", .pluginControl),
    ("istio-main", .sideModules), ("k8s-sync-main", .sideModules), ("cmdb-main", .sideModules),
    ("nacos-address", .sideModules), ("nacos_gc", .jvm), ("nacos-client", .client),
    ("nacos-sdk", .client),
  ]

  /// The kind a file name says: `naming-server.log`, `naming-server.log.2026-11-23.0`, `access_log.2026-11-23.log`.
  ///
  /// `unknown` when it says none.
  package static func kind(named fileName: String) -> LogKind {
    let base = fileName.split(separator: "/").last.map(String.init) ?? fileName
    for other in others where base.hasPrefix(other.name) { return other.kind }
    return LogKind.allCases.filter { kind in
      let behind = base.utf8.dropFirst(kind.name.utf8.count).first
      return kind.isOfServer && base.hasPrefix(kind.name)
        && behind.map { $0.isDigit || "._".utf8.contains($0) } ?? true
    }.max { $0.name.utf8.count < $1.name.utf8.count } ?? .unknown
  }
}

extension Record {
  /// What stands in front of the message.
  fileprivate var columns: ByteRange {
    ByteRange(Int(bytes.start), Int(max(bytes.start, message.start)))
  }
}
