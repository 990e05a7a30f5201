import Glibc

/// One file as it was found, and what its beginning says.
package struct DiscoveredFile: Hashable, Sendable {
  /// To open it; "-" for standard input.
  package var path: Path
  /// For reports: below the name of the source it was found in (`node1/logs/naming-server.log`), whatever stands before
  /// that; the whole path where two files would be shown alike.
  package var shown: String
  var name: LogName
  var status: FileStatus
  var peek: Peek
  package var reading = Reading()
  /// Whether somebody gave this file by name, or pasted it.
  var isGiven = false
  /// Whether somebody asks what these very lines mean: they are given, and few.
  var isAsked: Bool { isGiven && size <= 64 * 1024 }

  package var identity: FileIdentity { status.identity }
  /// Midnight, as if in UTC, of the day of lines without a date; nil where neither its name nor other files tell.
  package var day: Int64? { reading.day ?? LogName.day(of: Path(shown)) }
  /// Bytes on disk when it was found.
  package var size: Int64 { status.size }
  /// Whether the log's bytes are others than those on disk: compressed, wrapped by a collector, in another layout, or some of its
  /// lines.
  package var isPacked: Bool { peek.isPacked || reading.share != nil }
  /// Of its first stamped line within 64 KiB, in ms since the epoch as if written in UTC.
  package var firstStamp: Int64? { peek.firstStamp }
  /// Whether each of its first records stands twice.
  package var isDoubled: Bool { peek.order == .doubled }

  package static let standardInput = DiscoveredFile(
    path: Path("-"), shown: "-", name: LogName(Path("-")), status: FileStatus(stat()),
    peek: Peek(bytes: []))

  /// Whether it is standard input, read as it comes.
  package var isStandardInput: Bool { path == Path("-") }

  /// How a trouble names it: by its path; what was kept of standard input has none.
  package var told: String { shown == KeptInput.shown ? shown : path.text }

  private static let endCount = 64 * 1024

  /// Its last 64 KiB; nil for a packed file, which would have to be read whole.
  package func lastBytes() -> [UInt8]? {
    guard !isPacked, let descriptor = try? Descriptor(path) else { return nil }
    return descriptor.bytes(
      at: max(0, size - Int64(DiscoveredFile.endCount)), count: DiscoveredFile.endCount)
  }

  /// Of the last stamped line within its last 64 KiB, as `firstStamp`.
  /// - Complexity: O(1); O(size) of a packed file
  package func lastStamp() -> Int64? {
    guard let descriptor = try? Descriptor(path) else { return nil }
    let start = isPacked ? 0 : max(0, size - Int64(DiscoveredFile.endCount))
    let reader = FileReader(descriptor, at: start, isPlain: !isPacked, reading: reading)
    var last: Int64?
    while true {
      let (bytes, outcome) = reader.read(DiscoveredFile.endCount)
      for line in bytes.split(separator: 0x0A).reversed() {
        guard case .server(let stamp) = LineShape(line) else { continue }
        last = stamp
        break
      }
      guard outcome == .more, isPacked else { return last }
    }
  }
}

extension DiscoveredFile {
  /// One file that a person named, whatever is in it.
  ///
  /// `layouts` says how the lines of some files are written.
  /// - Throws: `Trouble` when it cannot be opened.
  package init(named path: Path, layouts: LayoutFile? = nil) throws(Trouble) {
    var reading = SourceTreeBuilder.reading(of: path, layouts)
    reading.lines = .ofAll
    do throws(SystemError) {
      let descriptor = try Descriptor(path)
      guard let status = descriptor.status else { throw SystemError.last }
      self.init(
        path: path, shown: path.text, name: LogName(path), status: status,
        peek: try Peek(descriptor, reading), reading: reading)
    } catch {
      throw Trouble(opening: path, error)
    }
  }
}

/// One rotated set of one log in one directory: files to be read one after the other.
package struct DiscoveredStream: Sendable {
  /// Where it lies; "-" for standard input.
  package var directory: Path
  /// The files' common name without `.log`, dates and numbers: `naming-server`, `access_log`, `start.out`.
  ///
  /// It is a hint only: which log it is, its content says.
  package var name: String
  /// Oldest first.
  package var files: [DiscoveredFile]
  /// Written by a client, not by a server: to be skipped.
  package var isClientLog: Bool
  /// Whether somebody asks what these very lines mean, whoever wrote them.
  package var isAsked: Bool { files.allSatisfy(\.isAsked) }

  package init(directory: Path, name: String, files: [DiscoveredFile], isClientLog: Bool = false) {
    self.directory = directory
    self.name = name
    self.files = files
    self.isClientLog = isClientLog
  }

  /// Its name apart from the number that a browser adds to a second download: `nacos` and ` (1)`.
  package var nameAndNumber: (name: String, number: String) {
    let (rest, number) = LogName.splitNumber(Array(name.utf8))
    return (String(decoding: rest, as: UTF8.self), number)
  }

  /// Whether it is what one of several wrote into its files.
  package var isParted: Bool { files.contains(where: \.reading.isParted) }

  /// Bytes of all files as they lie on disk.
  package var byteCount: Int64 { files.reduce(0) { $0 + $1.size } }
}

/// One node and where its logs are.
package struct DiscoveredNode: Sendable {
  /// As given, or taken from the directory's name; unique.
  package var name: String
  /// Sorted by directory and name.
  package var streams: [DiscoveredStream] = []
  /// Every `cluster.conf` found, sorted.
  package var confFiles: [Path] = []
  /// The zone of its stamps in minutes east of UTC, as a collector's stamps beside them tell it; nil where none does.
  package var zone: Int16?
  /// The directory that holds it and its peers, where several such lie side by side.
  package var cluster: Path?

  /// What a server is called of which only pasted lines are there, and an application.
  package static let nameless = "nacos"
  package static let namelessApplication = "application"
}

/// A file whose bytes are read elsewhere already: counted, not read.
package struct DuplicateFile: Hashable, Sendable {
  package var node: String
  package var path: Path
  /// Bytes on disk.
  package var size: Int64
  /// The file that is read in its place.
  package var original: Path
}

extension DuplicateFile {
  /// A file whose bytes another one holds; the bytes of a file that is listed for several writers count for the first.
  init(_ file: DiscoveredFile, node: String, original: Path) {
    let counts = file.reading.label?.isFirst ?? true
    self.init(node: node, path: file.path, size: counts ? file.status.size : 0, original: original)
  }
}

/// A file that was found and is not read as a log: named, so that nothing is left out silently.
package struct SkippedFile: Hashable, Sendable {
  package enum Reason: Hashable, Sendable {
    /// Text in a file named like a log, without a line that looks like one of Nacos.
    case unrecognised
    case clientLog
    /// Its name is no log's and no line in it is: a README, a truth file, a configuration.
    case noLog
    /// Zero bytes among its first.
    case binary
    case otherCompression(String)
    case otherEncoding(String)
    /// Lines of a log beside the directories of the nodes: a note, an excerpt, a copy.
    case besideNodes
    /// A log that ends long before the others begin.
    case older
    /// Lines that stand in another place, too.
    case repeated
    /// What this tool wrote is output, not input.
    case ownOutput
  }

  /// The node it was found at; "" for none.
  package var node: String
  package var file: DiscoveredFile
  package var reason: Reason

  /// Without a `reason` it is what a look into the file and its name come to, which is no log of a server.
  package init(node: String, file: DiscoveredFile, reason: Reason? = nil) {
    self.node = node
    self.file = file
    self.reason = reason ?? SkippedFile.reason(file)
  }

  private static func reason(_ file: DiscoveredFile) -> Reason {
    switch file.peek.content {
    case .client: .clientLog
    case .binary, .noText: .binary
    case .otherCompression(let format): .otherCompression(format)
    case .otherEncoding(let name): .otherEncoding(name)
    case .report: .ownOutput
    case .server, .undecided, .empty, .text:
      file.isNamedLog ? .unrecognised : .noLog
    }
  }
}

extension DiscoveredFile {
  var groupKey: SourceTree.Group.Key {
    SourceTree.Group.Key(directory: path.parent, name: name.set, label: reading.label?.text ?? "")
  }

  /// The same file, as reports show it; what lies in an archive is shown by that and its name in it.
  func shown(as text: String) -> DiscoveredFile {
    var file = self
    file.shown = path.kept?.member.map { "\($0.archive.lastComponent.text)/\($0.name)" } ?? text
    return file
  }

  var isNamedLog: Bool { DiscoveredFile.isNamedLog(path) }

  /// Whether the name of that path is one that a log has.
  static func isNamedLog(_ path: Path) -> Bool {
    let name = path.lastComponent.text
    return name.contains(".log") || name.hasPrefix("start.out") || name.hasPrefix("catalina.out")
  }
}
