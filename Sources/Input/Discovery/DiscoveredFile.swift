import Glibc
package import Primitives

/// A file found in the sources, with the result of probing its first bytes.
package struct DiscoveredFile: Hashable, Sendable {
  /// The path to open, or "-" for standard input.
  package var path: Path
  /// The name in reports, such as `node1/logs/naming-server.log`, or the full path if that would be ambiguous.
  package var shown: String
  var name: LogFileName
  var status: FileStatus
  var probe: FileProbe
  package var readOptions = ReadOptions()
  /// Whether the user named this file explicitly or pasted it.
  package internal(set) var isExplicit = false
  /// Whether its lines begin with the names of files, as grep prints them.
  package internal(set) var isFromGrep = false
  /// The name that the captions of a paste give its only node.
  var captionedNode: String?
  /// The outermost archive that contains the file.
  var archive: Path?
  /// The file's own bytes, if `path` is a converted copy.
  var originalPath: Path?
  /// The copy in UTF-8 from before any repair, if the file needed one.
  var decodedPath: Path?
  var lineNumbers = LineNumbers()
  /// The records at the start of the file that `StreamReader` skips.
  package internal(set) var skippedPrefix = SkippedPrefix()
  /// Whether the file is the export of a log platform, which is still to be split.
  var isExport = false
  /// Whether such an export is read without the others in its directory.
  var isOfOneNode = false
  /// Set for a log that was restored from exports.
  var export: ExportPart?
  /// Whether the file is a log of which an incomplete export has only scattered records.
  package var hasHoles: Bool { export?.hasHoles == true }
  /// The pod, container or host that a collector names as the writer.
  package var writerName: String? { export?.node ?? readOptions.label?.shortText }
  /// The file once for each name under which its lines are cited.
  package var underEachName: [DiscoveredFile] {
    (export?.sources.map(\.shown) ?? [shown]).map { name in
      var file = self
      file.shown = name
      return file
    }
  }
  /// The user's files that this one shares with other logs.
  package var sharedFiles: [Path] {
    export?.sources.map(\.path) ?? (readOptions.isDemultiplexed ? [path] : [])
  }
  /// Whether the user named or pasted this file and it is short.
  var isUserExcerpt: Bool {
    Excerpt.isHandPicked(isNamedByUser: isExplicit, bytes: max(size, probe.unpackedBytes))
  }

  package var identity: FileIdentity { status.identity }
  /// The date for undated lines, as midnight UTC in ms, if the file name or other files provide one.
  package var day: Int64? { readOptions.day ?? LogFileName.day(of: Path(shown)) }
  /// Bytes on disk when it was found.
  package var size: Int64 { status.size }
  /// Whether the bytes on disk need decoding: decompressing, unwrapping, layout conversion or line filtering.
  package var isEncoded: Bool { probe.isEncoded || readOptions.share != nil }
  /// The first timestamp within the first 64 KiB, read as UTC, in epoch ms.
  package var firstTimestamp: Int64? { probe.firstTimestamp }
  /// Whether each of the file's first records appears twice.
  package var isDoubled: Bool { probe.order == .doubled }

  /// Returns the user's file that has a line which has been read, and the number that it has there.
  package func place(of line: some BinaryInteger) -> (shown: String, line: Int) {
    let source = lineNumbers.original(of: Int(line))
    return export?.place(of: source) ?? (shown, source)
  }

  package func originalLine(_ line: some BinaryInteger) -> Int { place(of: line).line }

  package static var standardInput: DiscoveredFile {
    DiscoveredFile(
      path: Path("-"), shown: "-", name: LogFileName(Path("-")), status: FileStatus(stat()),
      probe: FileProbe(bytes: []))
  }

  /// Whether this is standard input that is streamed rather than spooled.
  package var isStandardInput: Bool { path.temporaryFile == nil && path == Path("-") }

  /// The name in error messages: the path, or "-" for standard input.
  package var sourceName: String {
    shown == SpooledInput.displayName ? shown : (export?.sources.first?.path ?? path).text
  }

  private static let endCount = 64 * 1024

  /// Returns the last 64 KiB, or nil for an encoded file, which would have to be read in full.
  package func lastBytes() -> [UInt8]? {
    guard !isEncoded, let descriptor = try? OpenFile(path) else { return nil }
    return descriptor.bytes(
      at: max(0, size - Int64(DiscoveredFile.endCount)), count: DiscoveredFile.endCount)
  }

  /// Returns the last timestamp within the last 64 KiB, read as UTC, in epoch ms.
  /// - Complexity: O(1), or O(size) for an encoded file
  package func lastTimestamp() -> Int64? {
    guard let descriptor = try? OpenFile(path) else { return nil }
    let start = isEncoded ? 0 : max(0, size - Int64(DiscoveredFile.endCount))
    let reader = FileReader(descriptor, at: start, isPlain: !isEncoded, reading: readOptions)
    var last: Int64?
    while true {
      let (bytes, outcome) = reader.read(DiscoveredFile.endCount)
      for line in bytes.split(separator: 0x0A).reversed() {
        guard let stamp = LogLineKind(line).timestamp else { continue }
        last = stamp
        break
      }
      guard outcome == .more, isEncoded else { return last }
    }
  }
}

/// One log and its rotated files in one directory, read in sequence.
package struct DiscoveredStream: Sendable {
  /// The directory of the files, or "-" for standard input.
  package var directory: Path
  /// The files' common name without `.log`, dates and numbers: `naming-server`, `access_log`, `start.out`.
  ///
  /// This is only a hint; the content determines the kind of log.
  package var name: String
  /// The log's files, oldest first.
  package var files: [DiscoveredFile]
  /// Whether an application's Nacos client wrote this log, rather than a Nacos server.
  package var isClientLog: Bool
  /// Whether all files are short excerpts that the user named or pasted.
  package var isUserExcerpt: Bool { files.allSatisfy(\.isUserExcerpt) }

  package init(directory: Path, name: String, files: [DiscoveredFile], isClientLog: Bool = false) {
    self.directory = directory
    self.name = name
    self.files = files
    self.isClientLog = isClientLog
  }

  /// The name split from the number that a browser adds to a second download: `nacos` and ` (1)`.
  package var nameAndNumber: (name: String, number: String) {
    let (rest, number) = LogFileName.splitNumber(Array(name.utf8))
    return (String(decoding: rest, as: UTF8.self), number)
  }

  /// The name of the user's export, if `name` is that of a log that was restored from it under another.
  package static func exportName(in name: String) -> String? {
    name.hasPrefix(ExportPart.namePrefix) ? String(name.trimmingPrefix(ExportPart.namePrefix)) : nil
  }

  /// Whether the name shows that the stream has only one log.
  ///
  /// A collector's file is called `nacos` after the program, whichever of its logs are in it.
  package var isNamedAfterOneLog: Bool {
    let kind = LogKind.of(fileName: name + ".log")
    let isFromCollector = files.contains { $0.probe.isWrapped && $0.probe.rewritten == 0 }
    return kind != .unknown && !(kind == .nacos && isFromCollector)
  }

  /// Whether the stream reads only the lines of one pod, host or log from shared files.
  package var isDemultiplexed: Bool {
    files.contains { $0.readOptions.isDemultiplexed || $0.export?.isSplit == true }
  }

  /// The rotated files that are missing between two others, each with the timestamps around it.
  package var missingFiles: [(name: String, after: Int64, before: Int64)] {
    zip(files, files.dropFirst()).compactMap { earlier, later in
      guard
        let name = LogFileName.missingFile(between: Path(earlier.shown), and: Path(later.shown)),
        let after = earlier.lastTimestamp(), let before = later.firstTimestamp
      else { return nil }
      return (name, after, before)
    }
  }

  /// The total size of the files on disk.
  package var byteCount: Int64 { files.reduce(0) { $0 + $1.size } }
}

/// One node and where its logs are.
package struct DiscoveredNode: Sendable {
  /// The unique node name, given by the user or derived from the directory.
  package var name: String
  /// The node's logs, sorted by directory and name.
  package var streams: [DiscoveredStream] = []
  /// Every `cluster.conf` found, sorted.
  package var confFiles: [Path] = []
  /// The node's offset in minutes east of UTC, if it can be inferred from a collector's timestamps.
  package var zone: Int16?
  /// The directory of the node's cluster, if the source contains several clusters.
  package var cluster: Path?
  package var role = WriterRole.server

  /// The first and last local timestamp in the node's files; the ends of encoded files are not read.
  package var loggedRange: ClosedRange<Int64>? {
    let ends = streams.compactMap(\.files.last).filter { !$0.isEncoded }.compactMap {
      $0.lastTimestamp()
    }
    let stamps = streams.flatMap(\.files).compactMap(\.firstTimestamp) + ends
    guard let first = stamps.min(), let last = stamps.max() else { return nil }
    return first...last
  }

  /// The default name of a server known only from pasted lines.
  package static let nameless = "nacos"
  package static let namelessApplication = "application"
}

extension DiscoveredNode {
  package init(
    _ name: String, role: WriterRole, streams: [DiscoveredStream], confFiles: [Path] = []
  ) {
    self.init(
      name: name, streams: streams, confFiles: confFiles,
      zone: streams.lazy.flatMap(\.files).compactMap(\.probe.zone).first, role: role)
  }
}

/// A file that is counted but not read, because it duplicates another.
package struct DuplicateFile: Hashable, Sendable {
  package var node: String
  package var path: Path
  /// Bytes on disk.
  package var size: Int64
  /// The file that is read in its place.
  package var original: Path
}

extension DuplicateFile {
  /// Describes `file` as a duplicate; a file shared by several pods or hosts counts its size only for the first.
  init(_ file: DiscoveredFile, node: String, original: Path) {
    let counts = file.readOptions.label?.isFirst ?? true
    self.init(node: node, path: file.path, size: counts ? file.status.size : 0, original: original)
  }
}

/// A file that was found but not read, recorded so that nothing is skipped silently.
package struct SkippedFile: Hashable, Sendable {
  package enum SkipReason: Hashable, Sendable {
    /// Text in a file named like a log, without a line that looks like one of Nacos.
    case unrecognised
    case clientLog
    /// Neither the name nor the content looks like a log, as with a README or a configuration file.
    case noLog
    /// The start of the file contains NUL bytes.
    case binary
    case otherCompression(String)
    case otherEncoding(String)
    /// A note, excerpt or copy with log lines, outside the node directories.
    case besideNodes
    /// A file, or its first part, from before the time at which reading begins.
    case older
    /// The lines also appear elsewhere in the input.
    case repeated
    /// The file is output of this tool.
    case ownOutput
  }

  /// The node that the file belongs to, or "" for none.
  package var node: String
  package var file: DiscoveredFile
  package var reason: SkipReason

  /// Creates an entry, deriving the reason from the file's content and name if none is given.
  package init(node: String, file: DiscoveredFile, reason: SkipReason? = nil) {
    self.node = node
    self.file = file
    self.reason = reason ?? SkippedFile.reason(file)
  }

  private static func reason(_ file: DiscoveredFile) -> SkipReason {
    switch file.probe.content {
    case .client: .clientLog
    case .binary, .noText: .binary
    case .packed(let format): .otherCompression(format.rawValue)
    case .otherEncoding(let name): .otherEncoding(name)
    case .report: .ownOutput
    case .server, .undecided, .empty, .text:
      file.isNamedLog ? .unrecognised : .noLog
    }
  }
}

extension DiscoveredFile {
  var groupKey: SourceTree.FileGroup.Key {
    SourceTree.FileGroup.Key(
      directory: path.parent, name: name.baseName, label: readOptions.label?.text ?? "")
  }

  /// Returns a copy with the display name `text`; archive members are shown as `archive/member` instead.
  func shown(as text: String) -> DiscoveredFile {
    var file = self
    file.shown =
      archive.flatMap { path.relative(to: $0).map($0.lastComponent.appending) }?.text ?? text
    return file
  }

  /// Whether the file begins like a saved instance list.
  package var resemblesInstanceList: Bool { HTTPTranscript.mentionsList(probe.head) }

  /// Whether the file has the name of the log in which a Nacos client writes its lists.
  package var isNamedClientLog: Bool {
    name.baseName == "naming" || LogKind.of(fileName: path.text) == .client
  }

  package var isNamedLog: Bool { DiscoveredFile.isNamedLog(path) }

  /// Whether the file has only white space, as a log has that was emptied with `echo >`.
  package var isBlank: Bool {
    size == Int64(probe.head.count) && probe.head.allSatisfy(" \t\r\n".utf8.contains)
  }

  /// Beside other logs, a GC log under another name may be that of an application.
  var isNamedCollectorLog: Bool { LogKind.of(fileName: path.text) == .jvm && isCollectorLog }

  /// Whether this is a JVM's log of garbage collections with dates.
  ///
  /// Under another name it must have nothing else, because a console has such lines among others.
  package var isCollectorLog: Bool {
    guard [.text, .server].contains(probe.content) else { return false }
    let kind = LogKind.of(fileName: path.text)
    guard kind == .unknown else {
      return kind == .jvm && Self.collectorHead.match(probe.head[...]) != nil
    }
    return Self.collections.match(probe.head[...]) != nil
      && Self.otherRecord.match((lastBytes() ?? [])[...]) == nil
  }

  private static let otherRecord = LineExpression(
    known: #"(?s).*?(?:Error|Exception|\n\d{4}-\d\d-\d\d )"#)
  private static let collections = LineExpression(
    known:
      #"\s*\[?\d{4}-\d\d-\d\dT[\d:.,]+[+-]\d{4}"#
      + #"(?:: (?:[\d.,]+: )?\[(?:Full )?GC |\](?:\[[^\]\n]*\])* GC\()"#)

  /// Java 8 begins each file with its version, and later releases begin each line with the date and the tags.
  private static let collectorHead = LineExpression(
    known: #"(?s)(?:.*?\n)??(?:\[\d{4}-\d\d-\d\dT[\d:.,]+[+-]\d{4}\](?:\[| GC\()"#
      + #"|\d{4}-\d\d-\d\dT[\d:.,]+[+-]\d{4}: |Memory: \d+k page, )"#)

  var isNamedServerLog: Bool {
    probe.content == .server && LogKind.of(fileName: path.text).isServerLog
  }

  /// Whether `path` is named like a log file.
  static func isNamedLog(_ path: Path) -> Bool {
    let name = path.lastComponent.text
    return name.contains(".log") || name.hasPrefix("start.out") || name.hasPrefix("catalina.out")
  }
}
