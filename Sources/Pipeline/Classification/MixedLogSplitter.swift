import Events
import Input
import Primitives

/// Splits a file that contains several logs, such as concatenated logs or a container's console output.
///
/// A record belongs to the log whose pattern matches it, or else to the log of the previous record. Server and
/// application lines that were pasted together are distinguished by layout and logger.
struct MixedLogSplitter: ~Copyable {
  private var matcher: PatternMatcher
  private static let kinds = LogKind.allCases.filter { $0.isServerLog && $0 != .access }

  init(_ patterns: PatternSet) { matcher = PatternMatcher(patterns) }

  /// Returns one stream for each log in a stream that was classified as `kind`.
  ///
  /// A file with a standard Nacos log name is never split.
  /// - Complexity: O(1) for a stream of one log, else O(bytes)
  mutating func parts(of stream: DiscoveredStream, _ kind: LogKind) -> [ClassifiedLog] {
    let whole = [ClassifiedLog(stream: stream, kind: kind)]
    guard !stream.isNamedAfterOneLog, !stream.files.contains(where: \.isStandardInput)
    else { return whole }
    let hasBoth = stream.isUserExcerpt && hasBothSides(stream)
    guard hasBoth || kind.isServerLog && isMixed(stream, kind) else { return whole }
    let (shares, logs) = sort(stream, kind, hasBothSides: hasBoth)
    return LogKind.allCases.filter(logs.contains).map { log in
      var part = stream
      part.isClientLog = false
      for i in part.files.indices {
        part.files[i].readOptions.share = LogLineFilter(shares[i], log: log.rawValue)
      }
      return ClassifiedLog(stream: part, kind: log)
    }
  }

  /// Whether the stream contains both application lines and server lines.
  ///
  /// Servers also use the client library, so a client logger indicates an application only next to lines in the
  /// server's own layout.
  private mutating func hasBothSides(_ stream: DiscoveredStream) -> Bool {
    var sides: Set<Bool> = []
    var (hasClient, hasOwnLayout) = (false, false)
    RawRecordReader.read(stream) { batch in
      let buffer = batch.buffer.span
      for record in batch.records where record.timestamp != Record.noTimestamp {
        if MixedLogSplitter.hasColumns(record, in: buffer) {
          if let isOfServer = LogKindDetector.isFromServer(record, buffer) {
            sides.insert(isOfServer)
          }
          hasClient = hasClient || LogKindDetector.isClientLine(record, buffer)
        } else {
          hasOwnLayout = hasOwnLayout || log(of: record, in: buffer, among: .client).isServerLog
        }
      }
      return true
    }
    return sides.count == 2 || hasOwnLayout && (hasClient || sides.contains(false))
  }

  /// Whether a thread or logger name precedes the record's message.
  static func hasColumns(_ record: Record, in buffer: Span<UInt8>) -> Bool {
    LogLineLayout(ofLine: buffer.extracting(Int(record.bytes.start)..<Int(record.message.end)))
      == .columns
  }

  /// The number of bytes sampled at the start of a stream.
  private static let reach = 256 * 1024

  /// Whether lines at the start or end of a stream belong to a log other than `kind`.
  private mutating func isMixed(_ stream: DiscoveredStream, _ kind: LogKind) -> Bool {
    var isMixed = false
    var read = 0
    RawRecordReader.read(stream, readSize: 64 * 1024) { batch in
      for record in batch.records {
        let log = log(of: record, in: batch.buffer.span, among: kind)
        if log != .unknown, log != kind { isMixed = true }
        read += Int(record.ref.length)
      }
      return !isMixed && read < MixedLogSplitter.reach
    }
    if isMixed || read < MixedLogSplitter.reach { return isMixed }
    guard let end = stream.files.last?.lastBytes() else { return false }
    var framer = RecordFramer(source: SourceID(0), readSize: end.count)
    framer.load(end[...])
    framer.cut(file: 0, offset: 0, endsFile: true)
    // Skip the first record, which may be truncated.
    for record in framer.batch.records.dropFirst() {
      let log = log(of: record, in: framer.batch.buffer.span, among: kind)
      if log != .unknown, log != kind { return true }
    }
    return false
  }

  /// Returns the log kind whose patterns match a record, preferring `kind`, or `unknown` if none match.
  mutating func log(
    of record: Record, in buffer: Span<UInt8>, among kind: LogKind
  ) -> LogKind {
    if record.zoneMinutes != Record.noZone, record.message.start == record.bytes.start {
      return .access
    }
    // `tail` cuts a stack trace in two.
    if record.timestamp == Record.noTimestamp,
      ByteSearch.find("\tat ", in: buffer, range: record.bytes) != nil
    {
      return .unknown
    }
    if kind != .access, kind != .unknown,
      matcher.match(record: record.message, in: buffer, kind: kind) != nil
    {
      return kind
    }
    for other in MixedLogSplitter.kinds where other != kind {
      if matcher.match(record: record.message, in: buffer, kind: other) != nil { return other }
    }
    return .unknown
  }

  /// Assigns the lines of each file to logs, and returns the assignments and the log kinds found.
  private mutating func sort(
    _ stream: DiscoveredStream, _ kind: LogKind, hasBothSides: Bool
  ) -> (shares: [LineToLogMap], logs: Set<LogKind>) {
    var runs = [[(log: UInt8, line: UInt32)]](repeating: [], count: stream.files.count)
    var logs: Set<LogKind> = []
    // An unmatched record belongs to the log of the last server message, never to the access log.
    var last = kind == .access || kind == .client ? LogKind.unknown : kind
    // Whether the last line with a logger came from a server.
    var isOfServer = false
    RawRecordReader.read(stream) { batch in
      for record in batch.records {
        var log = log(of: record, in: batch.buffer.span, among: last)
        if log == .unknown { log = last == .unknown ? .namingServer : last }
        if hasBothSides, MixedLogSplitter.hasColumns(record, in: batch.buffer.span) {
          isOfServer =
            LogKindDetector.isFromServer(record, batch.buffer.span)
            ?? (isOfServer && !LogKindDetector.isClientLine(record, batch.buffer.span))
          if !isOfServer { log = .client }
        }
        if log != .access, log != .client { last = log }
        logs.insert(log)
        let file = Int(record.ref.file)
        if runs[file].last?.log != log.rawValue {
          runs[file].append((log.rawValue, record.ref.line))
        }
      }
      return true
    }
    return (runs.map { LineToLogMap($0) }, logs)
  }
}
