import Primitives

/// The parsed prefix of a log line: its layout, timestamp, level and message offset.
struct LogLinePrefix {
  /// The line's layout; `plain` if the layout alone does not start a record.
  var layout = LogLineLayout.plain
  /// Whether the line starts a record despite having no date, like a logback status line.
  var isStatus = false
  var timestamp = Record.noTimestamp
  var zoneMinutes = Record.noZone
  var level = Record.Level.none
  /// The length of an access line's host field (see `Record.hostCount`).
  var hostCount: UInt8 = 0
  /// The byte offset of the message within the line.
  var messageOffset = 0

  /// Whether the line starts a new record regardless of the preceding lines.
  var startsRecord: Bool { layout != .plain || isStatus }
}

extension UnsafeRawPointer {
  /// Returns the byte at the given offset.
  @inline(__always)
  func byte(_ at: Int) -> UInt8 { unsafe load(fromByteOffset: at, as: UInt8.self) }

  /// Whether the byte at the given offset is this ASCII character.
  @inline(__always)
  func has(_ character: Unicode.Scalar, at: Int) -> Bool {
    unsafe byte(at) == UInt8(ascii: character)
  }
}

/// Parses the prefix of a log line to find its layout, timestamp, level and message.
///
///     2026-11-23 07:30:48,931 INFO message                                  logback
///     2026-11-23 07:30:48.931 [main] WARN  c.a.n.Naming - message           columns
///     2026-11-23 07:30:48.931  INFO 4711 --- [main] c.a.n.Naming : message  columns (Spring Boot's own)
///     2026-11-23 07:30:48,931|message                                       pipe
///     10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "PUT /nacos/… HTTP/1.1" …  access
///     07:30:48,931 |-INFO in ch.qos.logback…                                plain, status
///
/// Customised layouts are handled in `LinePrefixParser+Configured.swift`, only if these do not match.
struct LinePrefixParser {
  /// The maximum number of leading bytes examined to classify a line.
  static let lookahead = 512

  private var stamps = TimestampParser()
  /// The cached bytes (at most eight) between timestamp and message in the last default-layout line, such as ` INFO `.
  private var head: UInt64 = 0
  /// The mask of the valid bits in `head`; 0 until a line has been cached.
  private var headMask: UInt64 = 0
  private var headCount = 0
  private var headLevel = Record.Level.none

  /// The minimum line length in bytes for the fast paths `readWithCachedLevel` and `plainAccess`.
  static let minFastPathLength = TimestampParser.datedCount + 16

  /// A fast path of `read` for a dated line with the same level and default layout as the previous one; nil for other
  /// lines.
  ///
  /// Requires at least `minFastPathLength` bytes before `to`. The level is `cachedLevel`.
  @inline(__always)
  mutating func readWithCachedLevel(
    _ base: UnsafeRawPointer, at: Int, to: Int
  ) -> (stamp: Int64, messageOffset: Int)? {
    guard let stamp = unsafe stamps.dated(base, at: at), unsafe hasCachedLevel(base, at: at, to: to)
    else { return nil }
    return (stamp, TimestampParser.datedCount &+ headCount)
  }

  /// The log level of the lines that `readWithCachedLevel` accepts.
  var cachedLevel: Record.Level { headLevel }

  /// A fast path of `read` for an access line with ` - - ` after its host; nil for other lines.
  ///
  /// The line must not look dated, and needs at least `minFastPathLength` bytes before `to`.
  @inline(__always)
  mutating func plainAccess(
    _ base: UnsafeRawPointer, at: Int, to: Int
  ) -> (stamp: Int64, zone: Int16, hostCount: UInt8)? {
    guard unsafe !base.has("\t", at: at) else { return nil }
    let host = unsafe ByteSearch.near(UInt8(ascii: " "), in: base, from: at, to: to)
    let count = host &- at
    guard count > 0, count < 256, to &- host >= 5 &+ TimestampParser.accessCount,
      unsafe LinePrefixParser.hasDashes(base, at: host),
      let (stamp, zone) = unsafe stamps.access(base, at: host &+ 5)
    else { return nil }
    return (stamp, zone, UInt8(truncatingIfNeeded: count))
  }

  /// Whether ` - - [` occurs at `at`; eight bytes must be readable there.
  @inline(__always)
  static func hasDashes(_ base: UnsafeRawPointer, at: Int) -> Bool {
    unsafe PackedBytes.whole(base, at: at) & 0x0000_FFFF_FFFF_FFFF == 0x0000_5B20_2D20_2D20
  }

  /// Parses the prefix of the line at `at`, reading no further than `to`.
  mutating func read(_ base: UnsafeRawPointer, at: Int, to: Int) -> LogLinePrefix {
    var start = LogLinePrefix()
    guard to &- at >= 15 else { return start }
    if to &- at >= TimestampParser.datedCount, unsafe TimestampParser.looksDated(base, at: at),
      let stamp = unsafe stamps.dated(base, at: at)
    {
      if unsafe hasCachedLevel(base, at: at, to: to) {
        start.layout = .logback
        start.timestamp = stamp
        start.level = headLevel
        start.messageOffset = TimestampParser.datedCount &+ headCount
        return start
      }
      unsafe readHeader(base, at: at, to: to, stamp: stamp, into: &start)
      if start.layout == .logback { unsafe cacheLevel(base, at: at, to: to, start) }
      return start
    }
    let first = unsafe base.byte(at)
    // Stack trace lines begin with a tab, wrapped text with a blank.
    if first == UInt8(ascii: "\t") || first == UInt8(ascii: " ") { return start }
    if unsafe readAccess(base, at: at, to: to, into: &start) { return start }
    unsafe readStatus(base, at: at, to: to, into: &start)
    if !start.isStatus { unsafe readTimed(base, at: at, to: to, into: &start) }
    return start
  }

  /// Whether a line has the cached level text followed directly by a message, with no other columns, as most server
  /// lines do.
  @inline(__always)
  private func hasCachedLevel(_ base: UnsafeRawPointer, at: Int, to: Int) -> Bool {
    let i = at &+ TimestampParser.datedCount
    guard i &+ 16 <= to, headMask != 0,
      unsafe (PackedBytes.whole(base, at: i) ^ head) & headMask == 0
    else { return false }
    var message = i &+ headCount
    var first = unsafe base.byte(message)
    if first == UInt8(ascii: "[") {
      // The brackets hold a message tag or a thread name; a thread would be followed by a logger or another column.
      message = unsafe LinePrefixParser.skipBracket(base, from: message, to: to)
      guard message < to else { return false }
      first = unsafe base.byte(message)
      return first &- UInt8(ascii: "A") < 26 || first &- UInt8(ascii: "0") < 10
    }
    return unsafe first &- UInt8(ascii: "A") < 26 || startsWithPlainWord(base, at: at, to: to)
  }

  /// Whether a server's line has only its level and then a lowercase word, which cannot be a logger without a dot.
  @inline(never)
  private func startsWithPlainWord(_ base: UnsafeRawPointer, at: Int, to: Int) -> Bool {
    let message = at &+ TimestampParser.datedCount &+ headCount
    // Seven bytes with a blank at each end leave no space for a zone.
    guard headCount <= 7, unsafe base.has(",", at: at &+ 19),
      unsafe base.has(" ", at: at &+ TimestampParser.datedCount),
      unsafe base.has(" ", at: message &- 1)
    else { return false }
    var i = message
    while i < to, unsafe base.byte(i) &- UInt8(ascii: "a") < 26 { i &+= 1 }
    return unsafe i > message && i < to && base.has(" ", at: i)
  }

  /// Caches the text between timestamp and message for the fast path.
  private mutating func cacheLevel(
    _ base: UnsafeRawPointer, at: Int, to: Int, _ start: LogLinePrefix
  ) {
    let count = start.messageOffset &- TimestampParser.datedCount
    guard start.level != .none, 1...8 ~= count, at &+ start.messageOffset < to else { return }
    // Do not cache application lines (with a dot before the milliseconds): the next one may have columns.
    guard unsafe base.has(",", at: at &+ 19) else { return }
    let i = at &+ TimestampParser.datedCount
    headMask = PackedBytes.mask(count)
    head = unsafe PackedBytes.word(base, at: i, count: count, limit: to)
    headCount = count
    headLevel = start.level
  }

  /// Whether a line is an undated crash message from the JVM itself, which belongs to no surrounding record.
  static func isJVMCrashLine(_ base: UnsafeRawPointer, at: Int, to: Int) -> Bool {
    let heads: [StaticString] = [
      "java.lang.OutOfMemoryError", "Exception in thread \"", "Exception: java.lang.",
      "# A fatal error has been detected by the Java",
      "# There is insufficient memory for the Java",
    ]
    return heads.contains { unsafe ByteSearch.has($0, in: base, at: at, to: to) }
  }

  // MARK: access

  private mutating func readAccess(
    _ base: UnsafeRawPointer, at: Int, to: Int, into start: inout LogLinePrefix
  ) -> Bool {
    let host = unsafe ByteSearch.near(UInt8(ascii: " "), in: base, from: at, to: to)
    // The line must be long enough for a host, ` - - ` and a timestamp.
    guard host > at, to &- host >= 5 &+ TimestampParser.accessCount else { return false }
    guard let bracket = unsafe AccessLogLine.bracket(base, after: host, to: to),
      to &- bracket >= TimestampParser.accessCount,
      let (stamp, zone) = unsafe stamps.access(base, at: bracket)
    else { return false }
    start.layout = .access
    start.hostCount = bracket == host &+ 5 ? UInt8(exactly: host &- at) ?? 0 : 0
    start.timestamp = stamp
    start.zoneMinutes = zone
    return true
  }

  // MARK: status

  private func readStatus(
    _ base: UnsafeRawPointer, at: Int, to: Int, into start: inout LogLinePrefix
  ) {
    guard unsafe ByteSearch.has(" |-", in: base, at: at &+ 12, to: to),
      unsafe LinePrefixParser.timeOfDay(base, at: at) != nil
    else { return }
    start.isStatus = true
    start.level = unsafe LinePrefixParser.level(base, at: at &+ 15, to: to).level
  }

  // MARK: logback

  /// Parses the prefix after a timestamp's milliseconds: up to six more digits, an optional time zone, and the columns.
  private func readHeader(
    _ base: UnsafeRawPointer, at: Int, to: Int, stamp: Int64, into start: inout LogLinePrefix
  ) {
    var i = at &+ TimestampParser.datedCount
    let longest = min(to, i &+ 6)
    while i < longest, unsafe base.byte(i).isDigit { i &+= 1 }
    let zone = unsafe LinePrefixParser.zone(base, at: i, to: to)
    if let zone { i = zone.end }
    switch i < to ? unsafe base.byte(i) : UInt8(ascii: " ") {
    case UInt8(ascii: "|"):
      start.layout = .pipe
      start.messageOffset = i &+ 1 &- at
      if unsafe base.has(".", at: at &+ 19),
        let found = unsafe LinePrefixParser.findLevel(base, from: i, to: to)
      {
        (start.layout, start.level) = (.columns, found.level)
        start.messageOffset = found.message &- at
      }
    case UInt8(ascii: " "), UInt8(ascii: "\r"):
      start.layout = .logback
      unsafe readColumns(base, at: at, from: i, to: to, into: &start)
    case UInt8(ascii: "\t"):
      guard unsafe readTabbed(base, at: at, from: i &+ 1, to: to, into: &start) else { return }
    case UInt8(ascii: "-"), UInt8(ascii: "["):
      guard let found = unsafe LinePrefixParser.findLevel(base, from: i, to: to) else { return }
      (start.layout, start.level) = (.columns, found.level)
      start.messageOffset = found.message &- at
    default: return
    }
    start.timestamp = stamp
    if let zone { start.zoneMinutes = zone.minutes }
  }

  /// Parses the tab-separated level and optional `caller.go:123` that Go programs log; returns whether they are
  /// present.
  private func readTabbed(
    _ base: UnsafeRawPointer, at: Int, from: Int, to: Int, into start: inout LogLinePrefix
  ) -> Bool {
    let end = unsafe ByteSearch.near(UInt8(ascii: "\t"), in: base, from: from, to: to)
    // Some programs colour the level even when writing to a file.
    let column = (from..<min(end, from &+ 24)).map { unsafe base.byte($0) }
    let word = InvisibleCharacters.withoutColours(column[...]).map { $0 & 0xDF }
    let level = unsafe word.withUnsafeBytes { (bytes) -> Record.Level in
      guard let first = bytes.baseAddress else { return .none }
      return unsafe LinePrefixParser.level(first, at: 0, to: bytes.count).level
    }
    guard level != .none, word.count <= 5, end < to else { return false }
    let next = unsafe ByteSearch.near(UInt8(ascii: "\t"), in: base, from: end &+ 1, to: to)
    let colon = unsafe ByteSearch.near(UInt8(ascii: ":"), in: base, from: end &+ 1, to: next)
    let isCaller = unsafe next < to && Digits.run(base, from: colon &+ 1, to: next)?.end == next
    start.layout = .columns
    start.level = level
    start.messageOffset = (isCaller ? next : end) &+ 1 &- at
    return true
  }

  /// Parses the columns between the timestamp and the message.
  @inline(__always)
  func readColumns(
    _ base: UnsafeRawPointer, at: Int, from: Int, to: Int, into start: inout LogLinePrefix
  ) {
    var i = unsafe LinePrefixParser.skipBlanks(base, from: from, to: to)
    var message = i
    var hasThread = false
    if i < to, unsafe base.has("[", at: i) {
      i = unsafe LinePrefixParser.skipBracket(base, from: i, to: to)
      hasThread = true
    }
    let word = unsafe LinePrefixParser.level(base, at: i, to: to)
    if word.level != .none {
      start.level = word.level
      message = unsafe LinePrefixParser.skipBlanks(base, from: word.end, to: to)
      // A server writes a comma in front of the milliseconds, and no thread.
      let isOwn =
        unsafe !hasThread && from &- at == TimestampParser.datedCount && base.has(",", at: at &+ 19)
      if let column = unsafe LinePrefixParser.skipColumns(base, from: message, to: to, isOwn: isOwn)
      {
        message = column
        start.layout = .columns
      } else if hasThread {
        start.layout = .columns
      }
    } else if let found = unsafe LinePrefixParser.findLevel(base, from: message, to: to) {
      start.level = found.level
      start.layout = .columns
      message = found.message
    }
    start.messageOffset = message &- at
  }

  /// Parses the log level at `at` and returns it with its end offset; `none` if the word is not a level.
  static func level(_ base: UnsafeRawPointer, at: Int, to: Int) -> (level: Record.Level, end: Int) {
    guard to &- at >= 4 else { return (.none, at) }
    var end = at &+ 4
    let level: Record.Level
    switch unsafe UInt32(littleEndian: base.loadUnaligned(fromByteOffset: at, as: UInt32.self)) {
    case 0x4F46_4E49: level = .info
    case 0x4E52_4157: level = .warn
    case 0x4F52_5245: level = unsafe has("R", base, &end, to) ? .error : .none
    case 0x5542_4544: level = unsafe has("G", base, &end, to) ? .debug : .none
    case 0x4341_5254: level = unsafe has("E", base, &end, to) ? .trace : .none
    case 0x4154_4146: level = unsafe has("L", base, &end, to) ? .fatal : .none
    default: level = .none
    }
    guard level != .none else { return (.none, at) }
    if end == to { return (level, end) }
    let next = unsafe base.byte(end)
    let ends = next == UInt8(ascii: " ") || next == UInt8(ascii: "\r")
    return ends ? (level, end) : (.none, at)
  }

  private static func has(
    _ letter: Unicode.Scalar, _ base: UnsafeRawPointer, _ end: inout Int, _ to: Int
  ) -> Bool {
    guard end < to, unsafe base.has(letter, at: end) else { return false }
    end &+= 1
    return true
  }

  static func skipBlanks(_ base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    var i = from
    while i < to, unsafe base.has(" ", at: i) { i &+= 1 }
    return i
  }

  /// Returns the offset after the next `]` and any spaces that follow it.
  @inline(__always)
  static func skipBracket(_ base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    let close = unsafe ByteSearch.near(UInt8(ascii: "]"), in: base, from: from, to: to)
    return unsafe skipBlanks(base, from: min(close &+ 1, to), to: to)
  }

  /// Skips the thread and logger columns and returns the message's offset, or nil if there is no logger.
  ///
  /// Handles `[thread] logger - ` and `pid --- [thread] logger : `, each with or without the thread, and `[thread
  /// :logger] `. If the line starts like a server's (`isOwn`), rarer layouts are tried only when a logger is present.
  static func skipColumns(_ base: UnsafeRawPointer, from: Int, to: Int, isOwn: Bool) -> Int? {
    func rarer() -> Int? { unsafe skipRareColumns(base, from: from, to: to, isOwn: isOwn) }
    var i = unsafe skipTrace(base, from: from, to: to)
    if let pid = unsafe Digits.run(base, from: i, to: to) {
      if unsafe ByteSearch.has(" [", in: base, at: pid.end, to: to) {
        return unsafe skipRareColumns(base, from: from, to: to, isOwn: false)
      }
      if unsafe ByteSearch.has(" --- ", in: base, at: pid.end, to: to) { i = pid.end &+ 5 }
    }
    guard i < to else { return nil }
    let first = unsafe base.byte(i)
    // Most messages of a server begin with a capital letter.
    if first &- UInt8(ascii: "A") < 26 { return isOwn ? nil : rarer() }
    if first == UInt8(ascii: "(") { return rarer() }
    if first == UInt8(ascii: "[") {
      let close = unsafe ByteSearch.near(UInt8(ascii: "]"), in: base, from: i, to: to)
      let isClients = unsafe endsInLogger(base, from: i &+ 1, to: close)
      i = unsafe skipBracket(base, from: close, to: to)
      if isClients { return i }
      // A process id, then a thread; or a thread, then the logger.
      if i < to, unsafe base.has("[", at: i) {
        i = unsafe skipBracket(base, from: i, to: to)
        if unsafe ByteSearch.has("- ", in: base, at: i, to: to) { return i &+ 2 }
      }
    }
    let logger = i
    while i < to, unsafe isNamePart(base.byte(i)) { i &+= 1 }
    guard unsafe isLogger(base, from: logger, to: i) else { return isOwn ? nil : rarer() }
    // A line number may follow the logger: `com.shop.Order:57 - `.
    if unsafe ByteSearch.has(":", in: base, at: i, to: to),
      let line = unsafe Digits.run(base, from: i &+ 1, to: to)
    {
      i = line.end
    }
    let mark = unsafe skipBlanks(base, from: i, to: to)
    guard mark > i,
      unsafe ByteSearch.has("- ", in: base, at: mark, to: to)
        || ByteSearch.has(": ", in: base, at: mark, to: to)
    else { return rarer() }
    return unsafe skipCaller(base, from: mark &+ 2, to: to)
  }

  /// Skips Spring's `[application,trace,span] ` before a process id, or `[pid] --- `; returns `from` if neither is
  /// present.
  private static func skipTrace(_ base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    guard unsafe ByteSearch.has("[", in: base, at: from, to: to) else { return from }
    let behind = unsafe skipBracket(base, from: from, to: to)
    if unsafe ByteSearch.has("--- ", in: base, at: behind, to: to) { return behind &+ 4 }
    let hasID = unsafe Digits.run(base, from: behind, to: to).map {
      unsafe ByteSearch.has(" --- ", in: base, at: $0.end, to: to)
    }
    return hasID == true ? behind : from
  }

  /// Skips the `[method,line] - ` or `[method:line] - ` column of RuoYi-based applications; returns `from` if it is
  /// absent.
  private static func skipCaller(_ base: UnsafeRawPointer, from: Int, to: Int) -> Int {
    guard unsafe ByteSearch.has("[", in: base, at: from, to: to) else { return from }
    let close = unsafe ByteSearch.near(UInt8(ascii: "]"), in: base, from: from, to: to)
    let colon = unsafe ByteSearch.near(UInt8(ascii: ":"), in: base, from: from, to: close)
    let comma = unsafe ByteSearch.near(UInt8(ascii: ","), in: base, from: from, to: colon)
    guard unsafe ByteSearch.has("] - ", in: base, at: close, to: to), comma > from &+ 1,
      let line = unsafe Digits.run(base, from: comma &+ 1, to: close), line.end == close
    else { return from }
    return close &+ 4
  }

  /// Whether the range holds a thread and a logger, as in the Nacos client's `main :c.a.n.c.r.client`.
  private static func endsInLogger(_ base: UnsafeRawPointer, from: Int, to: Int) -> Bool {
    var i = to
    while i > from, unsafe isNamePart(base.byte(i &- 1)) { i &-= 1 }
    return unsafe i > from && base.has(":", at: i &- 1) && isLogger(base, from: i, to: to)
  }

  /// Whether a name looks like a logger: it starts with a lowercase letter and contains a dot.
  private static func isLogger(_ base: UnsafeRawPointer, from: Int, to: Int) -> Bool {
    unsafe from < to && base.byte(from) &- UInt8(ascii: "a") < 26
      && ByteSearch.near(UInt8(ascii: "."), in: base, from: from, to: to) < to
  }

  private static func isNamePart(_ byte: UInt8) -> Bool {
    byte.isLetter || byte.isDigit || byte == UInt8(ascii: ".") || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: "$")
  }
}
