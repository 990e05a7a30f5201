import Primitives

/// The properties of a file detected from its first bytes.
struct FileProbe: Hashable, Sendable {
  enum ContentKind: Hashable, Sendable {
    /// The file is empty so far.
    case empty
    case server
    case client
    /// Text in which no line looks like a log line.
    case text
    /// Output of this tool, which quotes log lines but is not a log.
    case report
    case binary
    case packed(PackedFormat)
    case otherEncoding(String)
    /// An image or document of the named format.
    case noText(String)
    /// A gzip file that yields no data yet, because it is incomplete or corrupt.
    case undecided

    /// Whether the lines are those of a Nacos server or client.
    var isLog: Bool { self == .server || self == .client }

    /// Whether `Unpacker` can open the file.
    var isPacked: Bool { if case .packed(let format) = self { format.isSupported } else { false } }
  }

  var content: ContentKind
  /// Whether the file needs decoding: it is compressed, wrapped by a collector or in another layout.
  var isEncoded = false
  /// Whether the lines are wrapped by a collector or in another layout.
  let isWrapped: Bool
  /// The number of bytes that the probe decompressed.
  var unpackedBytes: Int64 = 0
  /// The conversion that the lines need, if any.
  var encoding: TextEncoding?
  /// The number of probed lines that were converted from another layout.
  var rewritten = 0
  /// The pods, containers or hosts named in the probed lines.
  var labels: [ReadOptions.PodOrHostLabel] = []
  /// Whether the file uses epoch timestamps, which have no time zone.
  var needsZone = false
  /// Set if the day and the month of its dates could be the other way round.
  var dateOrder: DateOrder?
  /// The log's UTC offset in minutes, if it can be inferred from a collector's timestamps.
  var zone: Int16?
  /// Whether the lines have no date, though some have a time of day.
  var isUndated = false
  /// Whether an editor, a terminal or a person may have altered the lines.
  var looksAltered = false
  var order = LineOrder.asWritten
  /// The first timestamp, read as UTC, in epoch ms.
  var firstTimestamp: Int64?
  /// The first `headCount` decoded bytes, which identify the file after a rename or copy.
  var head: [UInt8]

  /// The number of leading bytes that identify a log file.
  ///
  /// In start.out, the process id follows some 700 bytes of constant banner.
  static let headCount = 1024
  /// The number of decoded bytes to probe.
  static let byteCount = 64 * 1024
  /// The difference between the counts of Nacos server lines and client lines at which probing stops early.
  private static let lead = 64

  /// Probes the first 64 KiB of a file.
  /// - Throws: the error of reading; a broken gzip file is no error here.
  init(_ descriptor: OpenFile, _ reading: ReadOptions = ReadOptions()) throws(SystemError) {
    let reader = FileReader(descriptor, reading: reading)
    var (bytes, outcome) = reader.read(FileProbe.byteCount)
    // A writer that starts late in a shared file is preceded by many blank placeholder lines.
    while reading.label != nil, outcome == .more, bytes.allSatisfy({ $0 == 0x0A }) {
      (bytes, outcome) = reader.read(FileProbe.byteCount)
    }
    if case .failed(let error) = outcome { throw error }
    let own = reading.label == nil ? bytes[...] : bytes.drop { $0 == 0x0A }
    self.init(bytes: own, isWrapped: reader.decoder != nil)
    isEncoded = reader.isEncoded ?? false
    if isEncoded, outcome == .more { _ = reader.read(1) }
    unpackedBytes = reader.unpackedCount
    if let collectorDecoder = reader.decoder {
      labels = collectorDecoder.writers.map(\.label)
      rewritten = collectorDecoder.rewritten
      needsZone = collectorDecoder.needsZone
      dateOrder = collectorDecoder.dateOrder
      zone = collectorDecoder.zone
    }
    if !isEncoded, content.isLog, let size = descriptor.status?.size,
      let end = descriptor.bytes(at: max(0, size - 32), count: 32),
      TextEncoding.endsInUTF16(end[...])
    {
      looksAltered = true
    }
    if [.binary, .text, .packed(.zip)].contains(content), SplitZip.isLastPart(descriptor) {
      content = .packed(.splitZip)
    }
    if isEncoded, bytes.isEmpty, outcome != .end { content = .undecided }
    if isEncoded, reading.label == nil {
      // The still wrapped bytes may reveal another format.
      let whole = FileReader(descriptor, isPlain: true).read(FileProbe.formCount).bytes
      content = FileProbe.form(of: whole[...]) ?? content
      if isWrapped, TextEncoding(whole[...]) != nil { looksAltered = true }
    }
  }

  init(bytes: ArraySlice<UInt8>, isWrapped: Bool = false) {
    self.isWrapped = isWrapped
    head = Array(bytes.prefix(FileProbe.headCount))
    if bytes.isEmpty {
      content = .empty
      return
    }
    // This tool's output is often saved next to the logs and is full of their lines.
    if let form = FileProbe.form(of: bytes) {
      content = form
      return
    }
    var servers = 0
    var clients = 0
    var timed = 0
    var start = bytes.startIndex
    // Stop once one kind leads by so much that the rest is unlikely to change the result.
    while start < bytes.endIndex, firstTimestamp == nil || abs(servers - clients) < FileProbe.lead {
      let end = bytes[start...].firstIndex(of: 0x0A) ?? bytes.endIndex
      let line = bytes[start..<end]
      start = end + 1
      guard !line.isEmpty else { continue }
      switch LogLineKind(line) {
      case .server(let stamp):
        servers += 1
        firstTimestamp = firstTimestamp ?? stamp
      case .client(let stamp):
        clients += 1
        firstTimestamp = firstTimestamp ?? stamp
      case .startUp: servers += 1
      case .timed: timed += 1
      case .nothing: break
      }
    }
    isUndated = timed > 0 && servers + clients == 0
    servers += timed
    // The console of a server may have the layout of an application.
    let isFromApplication = clients > servers && ErrorHeuristics.program(of: bytes) != .server
    content =
      isFromApplication
      ? .client : clients + servers > 0 ? .server : bytes.contains(0) ? .binary : .text
    if firstTimestamp != nil { order = LineOrder(bytes) }
    guard content != .binary else { return }
    encoding = TextEncoding(bytes)
    looksAltered =
      encoding != nil || order == .newestFirst
      || FileProbe.looksAltered(bytes, isWrapped: isWrapped)
  }

  /// Whether the text shows signs of editing, such as colours, trailing spaces or file headers.
  ///
  /// Trailing spaces in collector output do not count, because Nacos wrote them.
  private static func looksAltered(_ bytes: ArraySlice<UInt8>, isWrapped: Bool) -> Bool {
    var (stamped, trailing) = (0, 0)
    let isStrange = LeadingLineClassifier.classify(bytes, isWhole: true, else: false) { line in
      if ByteSearch.find(0x1B, in: line.span) != nil || line.starts(with: "==> ".utf8)
        || LineNormalizer.isTypeset(line)
      {
        return true
      }
      if LogLineKind.hasTimestamp(line) {
        // Log lines start with a timestamp or a host, never a space.
        if line.first == 0x20 { return true }
        stamped += 1
        let last = line.last == 0x0D ? line.dropLast().last : line.last
        if last == 0x20 || last == 0x09 { trailing += 1 }
      } else if LogLineKind.access(line) != nil || afterFileName.match(line) != nil {
        // Text before the host or the date means that the line was quoted.
        return true
      }
      return nil
    }
    return isStrange == true || !isWrapped && trailing > 0 && 2 * trailing >= stamped
  }

  /// Matches a date after the name of a log file and possibly a line number, as grep prints them.
  private static let afterFileName = LineExpression(
    known: #"\S+\.log[\w.-]*?[:-](?:\d+[:-])?\d{4}-\d\d-\d\d "#)

  /// Signatures of images and documents that users send instead of logs.
  ///
  /// Office files are ZIP archives, recognised by the name of their first member.
  private static let documents: [(expression: LineExpression, name: String)] = [
    (#"(?s)\s*<!DOCTYPE html.{0,200}<title>Logback Log Messages"#, "Logback HTML"),
    (#"\x89PNG"#, "PNG"), (#"\xFF\xD8\xFF"#, "JPEG"), ("GIF8[79]a", "GIF"),
    ("(?s)RIFF.{4}WEBP", "WebP"),
    ("%PDF-", "PDF"), (#"\{\\rtf"#, "RTF"),
    (
      #"(?s)\xD0\xCF\x11\xE0|PK\x03\x04.{26}(?:\[Content_Types\]|_rels/|docProps/|mimetype)"#,
      "Word or Excel"
    ),
  ].map { (LineExpression(known: $0), $1) }

  /// The number of uncompressed bytes needed to detect a format; the tar magic is at offset 257.
  static let formCount = ToolOutputKind.headCount

  static func form(ofFile path: Path) -> ContentKind? {
    (try? OpenFile(path)).flatMap {
      form(of: FileReader($0, isPlain: true).read(formCount).bytes[...])
    }
  }

  /// Detects documents, archives, other encodings and this tool's own output; returns nil for anything else.
  static func form(of bytes: ArraySlice<UInt8>) -> ContentKind? {
    let head = bytes.prefix(formCount)
    if head.first?.isDigit == false,
      let document = documents.first(where: { $0.expression.match(head) != nil })
    {
      return .noText(document.name)
    }
    if let format = PackedFormat(head: head) { return .packed(format) }
    // Check this after archives: a report as the first member says nothing about the other members.
    if ToolOutputKind(head: head) != nil { return .report }
    if JournaldDecoder.form(of: head) != nil { return .otherEncoding("journald") }
    if CSVDecoder.form(of: head) != nil { return .otherEncoding("CSV") }
    return TextEncoding.isWide(head) == nil ? nil : .otherEncoding("UTF-16")
  }
}
