import Analysis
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
    guard LogKind.of(fileName: stream.name + ".log") == .unknown,
      !stream.files.contains(where: \.isStandardInput)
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
    _ = unsafe framer.fill { (free) -> Int in
      unsafe free.copyBytes(from: end)
      return end.count
    }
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

/// Groups nodes into clusters.
///
/// Clusters are distinct if their member lists are disjoint, or if they use the same addresses in sibling directories.
/// A run analyses one cluster, since the same service may be registered in several. The others are reported so that the
/// user can analyse them separately.
enum LargestClusterSelector {
  /// The minimum number of nodes that count as a separate cluster.
  ///
  /// One is not enough, because an isolated node also has a member list of its own.
  private static let minNodes = 2
  /// The number of bytes searched for a member list, which a server logs at startup and on every change.
  private static let reach = 256 * 1024

  /// Keeps only the nodes of the largest cluster; ties go to the first by name.
  /// - Complexity: O(nodes)
  static func leaveOutOthers(_ nodes: inout [ClassifiedNode], _ discovery: inout SourceDiscovery) {
    guard nodes.count >= 2 * minNodes else { return }
    let clusters = byDirectory(nodes) ?? byMembers(nodes)
    guard clusters.count(where: { $0.count >= minNodes }) > 1 else { return }
    let order = clusters.map { $0.sorted() }.sorted { (-$0.count, $0[0]) < (-$1.count, $1[0]) }
      .map { $0.map { nodes[$0] } }
    discovery.clusters = order.map(paths)
    for (other, places) in zip(order, discovery.clusters).dropFirst() {
      let names = other.map(\.found.name).joined(separator: ", ")
      discovery.errors.append(
        InputError(names, .otherCluster(than: order[0].map(\.found.name).sorted(), places: places)))
    }
    nodes = order[0]
  }

  /// Groups node indices by directory if nodes in different directories share an address, otherwise returns nil.
  private static func byDirectory(_ nodes: [ClassifiedNode]) -> [[Int]]? {
    let alike = Dictionary(grouping: nodes.filter { $0.address != nil }, by: \.address)
    guard alike.values.contains(where: { Set($0.map(\.found.cluster)).count > 1 }) else {
      return nil
    }
    return Array(Dictionary(grouping: nodes.indices) { nodes[$0].found.cluster }.values)
  }

  private static func byMembers(_ nodes: [ClassifiedNode]) -> [[Int]] {
    var clusters: [(nodes: [Int], members: Set<String>)] = []
    for (index, node) in nodes.enumerated() {
      var members = members(of: node)
      // A node without a member list could belong to any cluster, unless it shares a directory with others.
      let beside = nodes.filter {
        $0.found.cluster != nil && $0.found.cluster == node.found.cluster
      }
      if members.count < minNodes { members.formUnion(beside.compactMap(\.address)) }
      guard members.count >= minNodes else { return [] }
      let known = clusters.indices.filter { !clusters[$0].members.isDisjoint(with: members) }
      var joined = (nodes: [index], members: members)
      for i in known.reversed() {
        let other = clusters.remove(at: i)
        joined = (other.nodes + joined.nodes, joined.members.union(other.members))
      }
      clusters.append(joined)
    }
    return clusters.map(\.nodes)
  }

  /// Returns the paths to pass on the command line to analyse only these nodes.
  private static func paths(of nodes: [ClassifiedNode]) -> [String] {
    let clusters = Set(nodes.map(\.found.cluster))
    if clusters.count == 1, case let cluster?? = clusters.first { return [cluster.text] }
    return nodes.map { node in
      let directories = node.logs.map(\.stream.directory)
      var common = directories.min() ?? Path(".")
      while common.parent != common,
        directories.contains(where: { $0 != common && $0.relative(to: common) == nil })
      { common = common.parent }
      return common.text
    }
  }

  /// The members that a node lists, as `host:port`.
  private static func members(of node: ClassifiedNode) -> Set<String> {
    var members: Set<String> = []
    for log in node.logs
    where members.count < minNodes && [.namingServer, .nacos, .nacosCluster].contains(log.kind) {
      log.readMessages(within: reach) { line in
        if holdsList(line) { members.formUnion(addresses(in: line)) }
        return members.count < minNodes
      }
    }
    return members.count < minNodes ? Set(TimelineSetup.members(node.found.confFiles)) : members
  }

  private static func holdsList(_ line: ArraySlice<UInt8>) -> Bool {
    ["server list", "server IP list", "serverlist"].contains {
      ByteSearch.find($0, in: line.span) != nil
    }
  }

  /// Returns the `host:port` addresses in a line.
  private static func addresses(in line: ArraySlice<UInt8>) -> [String] {
    let words = line.split { byte in
      !(byte.isDigit || (byte | 0x20).isLetter || ".:-".utf8.contains(byte))
    }
    return words.filter { word in
      guard let colon = word.lastIndex(of: UInt8(ascii: ":")) else { return false }
      let port = word[(colon + 1)...]
      return 4...5 ~= port.count && port.allSatisfy(\.isDigit) && colon > word.startIndex + 2
    }.map { String(decoding: $0, as: UTF8.self) }
  }
}
