/// What the beginning of a file says about it.
struct Peek: Hashable, Sendable {
  enum Content: Hashable, Sendable {
    /// No byte yet.
    case empty
    case server
    case client
    /// Text without a known line.
    case text
    /// What this tool wrote: it quotes log lines, and is no log.
    case report
    case binary
    case otherCompression(String)
    case otherEncoding(String)
    /// A picture or a document, by what people call it.
    case noText(String)
    /// A gzip file that does not give a byte yet: being written, or broken.
    case undecided
  }

  var content: Content
  /// Whether the bytes looked at are others than those on disk: compressed, wrapped by a collector, in another layout.
  var isPacked: Bool
  /// How many of its lines were written anew, as their layout has them.
  var rewritten = 0
  /// Who writes into it, as far as was looked.
  var labels: [Reading.Label] = []
  /// Whether its stamps are counted since the epoch, which says no zone.
  var needsZone = false
  /// The zone of its stamps by those of a collector; nil where none told it.
  var zone: Int16?
  /// Whether its lines bear no date, and some of them a time of day.
  var isUndated = false
  /// Whether an editor, a terminal or people may have changed its lines.
  var isOdd = false
  var order = LineOrder.asWritten
  /// Of the first stamped line, in ms as if written in UTC.
  var firstStamp: Int64?
  /// Its first bytes, at most `headCount`, uncompressed and peeled: what it is recognised by wherever it goes.
  var head: [UInt8]

  /// How many first bytes tell one log file from another: start.out prints the process id some 700 bytes behind a banner
  /// that never changes.
  static let headCount = 1024
  /// How much of a file is looked at, uncompressed and peeled.
  static let byteCount = 64 * 1024
  /// Lines of one kind beyond those of the other that are enough.
  private static let lead = 64

  /// Looks at the first 64 KiB.
  /// - Throws: the error of reading; a broken gzip file is no error here.
  init(_ descriptor: Descriptor, _ reading: Reading = Reading()) throws(SystemError) {
    let reader = FileReader(descriptor, reading: reading)
    var (bytes, outcome) = reader.read(Peek.byteCount)
    // Who speaks late in a file of several comes behind many lines of others, which are blank here.
    while reading.label != nil, outcome == .more, bytes.allSatisfy({ $0 == 0x0A }) {
      (bytes, outcome) = reader.read(Peek.byteCount)
    }
    if case .failed(let error) = outcome { throw error }
    let own = reading.label == nil ? bytes[...] : bytes.drop { $0 == 0x0A }
    self.init(bytes: own, isPacked: reader.isPacked ?? false)
    if let peeler = reader.peeler {
      labels = peeler.writers.map(\.label)
      rewritten = peeler.rewritten
      needsZone = peeler.needsZone
      zone = peeler.zone
    }
    if !isPacked, content == .server || content == .client, let size = descriptor.status?.size,
      let end = descriptor.bytes(at: max(0, size - 32), count: 32), TextForm.endsWide(end[...])
    {
      isOdd = true
    }
    if isPacked, bytes.isEmpty, outcome != .end { content = .undecided }
    if isPacked, reading.label == nil {
      // What stands around the lines may tell more.
      let whole = FileReader(descriptor, isPlain: true).read(Peek.formCount).bytes
      content = Peek.form(of: whole[...]) ?? content
    }
  }

  init(bytes: ArraySlice<UInt8>, isPacked: Bool = false) {
    self.isPacked = isPacked
    head = Array(bytes.prefix(Peek.headCount))
    if bytes.isEmpty {
      content = .empty
      return
    }
    // What this tool wrote lies where it was asked for, often beside the logs, and is full of their lines.
    if let form = Peek.form(of: bytes) {
      content = form
      return
    }
    var servers = 0
    var clients = 0
    var timed = 0
    var start = bytes.startIndex
    // One kind leads by so much that the rest of the bytes could not turn it, or nearly not.
    while start < bytes.endIndex, firstStamp == nil || abs(servers - clients) < Peek.lead {
      let end = bytes[start...].firstIndex(of: 0x0A) ?? bytes.endIndex
      let line = bytes[start..<end]
      start = end + 1
      guard !line.isEmpty else { continue }
      switch LineShape(line) {
      case .server(let stamp):
        servers += 1
        firstStamp = firstStamp ?? stamp
      case .client(let stamp):
        clients += 1
        firstStamp = firstStamp ?? stamp
      case .startUp: servers += 1
      case .timed: timed += 1
      case .nothing: break
      }
    }
    isUndated = timed > 0 && servers + clients == 0
    servers += timed
    // The console of a server may have the layout of an application.
    let isOfClient = clients > servers && FailureText.program(of: bytes) != .server
    content =
      isOfClient ? .client : clients + servers > 0 ? .server : bytes.contains(0) ? .binary : .text
    if firstStamp != nil { order = LineOrder(bytes) }
    isOdd = content != .binary && (order == .newestFirst || Peek.isOdd(bytes, isPacked: isPacked))
  }

  /// Whether the text is in another form, or its first lines hold what a log does not write: colours, blanks behind most of them, names
  /// of files between them.
  ///
  /// What a collector took over has the blanks that Nacos wrote.
  private static func isOdd(_ bytes: ArraySlice<UInt8>, isPacked: Bool) -> Bool {
    if TextForm(bytes) != nil { return true }
    var (stamped, trailing) = (0, 0)
    let isStrange = FirstLines.ask(bytes, isWhole: true, else: false) { line in
      if Scan.find(0x1B, in: line.span) != nil || line.starts(with: "==> ".utf8)
        || Mending.isTypeset(line)
      {
        return true
      }
      if LineShape.isStamped(line) {
        // A log begins its lines with a stamp or a host.
        if line.first == 0x20 { return true }
        stamped += 1
        let last = line.last == 0x0D ? line.dropLast().last : line.last
        if last == 0x20 || last == 0x09 { trailing += 1 }
      } else if LineShape.access(line) != nil {
        // Something stands in front of the host: somebody quoted it.
        return true
      }
      return nil
    }
    return isStrange == true || !isPacked && trailing > 0 && 2 * trailing >= stamped
  }

  /// First bytes by which packed files are known.
  ///
  /// Sources: RFC 8878 (zstd), the formats' own documentation, file(1)'s magic(5).
  private static let packed: [([UInt8], String)] = [
    ([0x28, 0xB5, 0x2F, 0xFD], "zstd"), ([0xFD, 0x37, 0x7A, 0x58, 0x5A], "xz"),
    ([0x42, 0x5A, 0x68], "bzip2"), ([0x50, 0x4B, 0x03, 0x04], "zip"),
    ([0x04, 0x22, 0x4D, 0x18], "lz4"), ([0x37, 0x7A, 0xBC, 0xAF, 0x27, 0x1C], "7z"),
    ([0x52, 0x61, 0x72, 0x21, 0x1A, 0x07], "rar"), ([0x4C, 0x5A, 0x49, 0x50], "lzip"),
    ([0x89, 0x4C, 0x5A, 0x4F, 0x00], "lzop"), ([0x1F, 0x9D], "compress"),
  ]

  /// The same of what people send instead of a log; files of Office are zip archives that begin with a member of these names.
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

  /// Uncompressed bytes that tell a form; the magic of a tar archive stands behind 257 others.
  static let formCount = OwnOutput.headCount

  /// What the first bytes say of a file that is no text in lines, or is this tool's own output, which quotes lines; nil for all else.
  static func form(of bytes: ArraySlice<UInt8>) -> Content? {
    let head = bytes.prefix(formCount)
    if head.first?.isDigit == false,
      let document = documents.first(where: { $0.expression.match(head) != nil })
    {
      return .noText(document.name)
    }
    if let format = packed.first(where: { head.starts(with: $0.0) }) {
      return .otherCompression(format.1)
    }
    if head.dropFirst(257).starts(with: "ustar".utf8) { return .otherCompression("tar") }
    // Behind what packs it: the first file of an archive may be a report, which says nothing of the others.
    if OwnOutput(head: head) != nil { return .report }
    if JournalEntries.form(of: head) != nil { return .otherEncoding("journald") }
    if TableRows.form(of: head) != nil { return .otherEncoding("CSV") }
    return TextForm.isWide(head) == nil ? nil : .otherEncoding("UTF-16")
  }
}

/// What a log file's name says about its rotated set.
///
///     naming-server.log.2026-11-22.0      access_log.2026-11-23-06.log      naming-server.log.7.r
///     └── set ────┘    └ suffix ────┘     └─ set ──┘└─ date ─────┘          └── set ────┘    └ suffix
///
/// Sources: logback's `%d{yyyy-MM-dd}.%i` behind the name, as Nacos configures it, Tomcat's
/// AccessLogValve (`prefix.date.suffix`), logrotate's `.N` and `-yyyymmdd` with `.gz`.
struct LogName: Hashable, Sendable {
  /// The name without `.log`, date, number and compression.
  var set: String
  /// Whether this is the set's one undated name: the file being written, except where every file bears a date.
  var isPlain: Bool
  /// Whether something stands behind `.log`, as only rotation or a person puts it there.
  var hasSuffix: Bool
  /// Whether only a count stands behind `.log`, as logrotate and log4j's fixed window put it there: the greater, the older;
  /// logback's count behind a date goes the other way.
  var isAged: Bool

  /// The groups are the set with its date and number, a count behind `.log` (of more than five digits it would be a date or a
  /// process), and what else stands there.
  private static let parts = LineExpression(
    known: #"(?s)(?|(.+?)\.log(?![A-Za-z_])(\.\d{1,5}(?:\.gz)?$)?|(start\.out|catalina\.out)"#
      + #"|(.*)(?=\.(?:gz|r|old|bak)$)|(.*))(.*)"#)
  /// Year, month and day, with or without a sign between them.
  private static let day = #"(20\d\d)[._-]?([01]\d)[._-]? ?([0-3]\d)(?:\d\d){0,3}(?!\d)"#
  /// The set in front of its date or of its number.
  private static let dated = LineExpression(known: #"(?s)(?|(.+?)[._-]\#(day)|(.+)\.\d+$)"#)

  /// What browsers and Windows add to the name of a second file: it is of another node, or a copy.
  private static let counted = LineExpression(known: #"(?s).+?( ?\(\d+\))(?=\.|$)"#)

  /// Splits `nacos (1).log` into `nacos.log` and ` (1)`; the number is empty where there is none.
  static func splitNumber(_ name: [UInt8]) -> (name: [UInt8], number: String) {
    guard let range = counted.match(name[...])?[1] else { return (name, "") }
    var rest = name
    rest.removeSubrange(range)
    return (rest, String(decoding: name[range], as: UTF8.self))
  }

  private static let date = LineExpression(known: #"(?s)(?:.*?[._-])??\#(day)"#)

  /// Midnight of the day that rotation wrote into the name of a file, as if in UTC; nil where it has none.
  static func day(of path: Path) -> Int64? {
    let bytes = path.lastComponent.bytes[...]
    let numbers = (date.match(bytes) ?? []).dropFirst().compactMap { place in
      place.flatMap { Int(String(decoding: bytes[$0], as: UTF8.self)) }
    }
    guard numbers.count == 3 else { return nil }
    return Civil.milliseconds(
      year: numbers[0], month: numbers[1], day: numbers[2], hour: 0, minute: 0, second: 0)
  }

  /// What the last component of a path says.
  init(_ path: Path) {
    let (name, number) = LogName.splitNumber(path.lastComponent.bytes)
    let bytes = name[...]
    let parts = LogName.parts.match(bytes) ?? [nil, nil, nil, nil]
    let stem = parts[1].map { bytes[$0] } ?? bytes
    isAged = parts[2] != nil
    hasSuffix = isAged || parts[3]?.isEmpty == false
    let cut = LogName.dated.match(stem)?[1]
    isPlain = cut == nil && !hasSuffix
    set = String(decoding: cut.map { bytes[$0] } ?? stem, as: UTF8.self) + number
  }

  /// Whether `a` stands before `b` when runs of digits count by their value.
  static func naturallyPrecedes(_ a: Path, _ b: Path) -> Bool {
    let (x, y) = (a.bytes, b.bytes)
    var (i, j) = (0, 0)
    while i < x.count, j < y.count {
      if x[i].isDigit, y[j].isDigit {
        let left = x[i...].prefix(while: \.isDigit)
        let right = y[j...].prefix(while: \.isDigit)
        let (l, r) = (left.drop { $0 == 0x30 }, right.drop { $0 == 0x30 })
        if l.count != r.count { return l.count < r.count }
        if !l.elementsEqual(r) { return l.lexicographicallyPrecedes(r) }
        (i, j) = (left.endIndex, right.endIndex)
      } else {
        if x[i] != y[j] { return x[i] < y[j] }
        (i, j) = (i + 1, j + 1)
      }
    }
    if (x.count - i) != (y.count - j) { return x.count - i < y.count - j }
    return a < b
  }
}
