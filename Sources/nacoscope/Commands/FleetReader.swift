import Glibc
import Input
import Primitives
import Outputs

/// Reads the reports of many clusters, holding only one in memory at a time.
struct FleetReader {
  private(set) var fleet = FleetSummary()
  /// Standard input, if it is packed.
  private(set) var inputCopy: TemporaryFile?
  let input: SpooledInput.SpoolOptions
  /// Makes a path absolute.
  let whole: (String) -> String
  /// Lists the files of an archive.
  let unpack: (Path) -> SourceDiscovery?
  /// Analyses the logs at the given paths.
  let analyze: ([String]) -> Facts?

  /// Reads a report file, `-` (stdin) or a directory or archive of reports.
  ///
  /// If that has no reports, its logs are analysed.
  /// - Complexity: O(bytes), with memory bounded by the largest report
  mutating func read(_ path: String) {
    if path == "-" { return readStream() }
    let path = Path(path)
    let isDirectory = FleetReader.kind(of: path) == .directory
    guard isDirectory || path.archive != nil else { return read(path, isNamed: true) }
    let count = fleet.clusters.count + fleet.unread.count
    if isDirectory { readDirectory(path, depth: 0) } else { readArchive(path) }
    guard fleet.clusters.count + fleet.unread.count == count else { return }
    guard var first = analyze([path.text]), !first.nodes.isEmpty else {
      return fleet.add(unread: InputText(shown(path.text)), because: Message(RunWords.noReports))
    }
    // Analyse each cluster separately, so that its report does not mention the others.
    let clusters = first.clusters.map { $0.map(\.unredacted) }
    for paths in clusters.isEmpty ? [[path.text]] : clusters {
      if !clusters.isEmpty { first = analyze(paths) ?? Facts() }
      let name =
        paths.count == 1 && shown(paths[0]) == paths[0]
        ? first.commonDirectoryName : Path(shown(paths[0])).lastComponent.text
      fleet.add(
        StoredReport(first), name: InputText(PackedFormat.stem(of: name ?? paths[0])),
        source: InputText(shown(paths.joined(separator: " "))))
    }
  }

  /// The maximum depth of nested directories to search.
  private static let maxDepth = 16

  /// Reads the `.json` files below a directory, skipping links to directories to avoid cycles.
  private mutating func readDirectory(_ directory: Path, depth: Int) {
    guard let names = SmallFile.names(in: directory) else {
      return fleet.add(unread: InputText(directory.text), because: Message(RunWords.unlisted))
    }
    for name in names where !name.isHidden {
      let path = directory.appending(name)
      switch FleetReader.kind(of: path, followsLinks: false) {
      case .directory where depth < FleetReader.maxDepth: readDirectory(path, depth: depth + 1)
      case .regular, .link:
        let isReport = name.text.hasSuffix(".json") && FleetReader.kind(of: path) == .regular
        if isReport { read(path, isNamed: false) }
      default: continue
      }
    }
  }

  private mutating func readArchive(_ archive: Path) {
    guard let found = unpack(archive) else { return }
    let count = fleet.clusters.count
    for file in found.skipped.map(\.file) where file.path.text.hasSuffix(".json") {
      read(file.path, isNamed: false)
    }
    // Without reports, the analysis of the logs names the damage.
    for error in found.errors where error.hidesContent && fleet.clusters.count > count {
      fleet.add(unread: InputText(shown(error.source)), because: Message(error.words))
    }
  }

  /// Reads one report, skipping other kinds of nacoscope output unless the user named the file.
  private mutating func read(_ path: Path, isNamed: Bool) {
    do throws(SystemError) {
      let bytes = try TextFileReader.bytes(of: path, ReportFile.maxBytes)
      add(bytes, source: shown(path.text), isNamed: isNamed, name: name(of: Path(shown(path.text))))
    } catch {
      let message = SystemCalls.message(error.number)
      fleet.add(
        unread: InputText(shown(path.text)), because: Message(RunWords.unread(message: message)))
    }
  }

  /// Parses a report and adds its cluster to the fleet.
  ///
  /// The cluster's name comes from the report, else from `name`, else from its log directory.
  private mutating func add(
    _ bytes: [UInt8], source: String, isNamed: Bool = true, name: String? = nil
  ) {
    do throws(ReportDecoder.Failure) {
      let report = try ReportDecoder.report(bytes, for: .fleet)
      fleet.add(
        report,
        name: report.facts.cluster ?? InputText(name ?? report.facts.commonDirectoryName ?? source),
        source: InputText(source)
      )
    } catch {
      if !isNamed, case .otherSchema(let schema?) = error, schema.hasPrefix("nacoscope."),
        !schema.hasPrefix("nacoscope.report/")
      {
        return
      }
      fleet.add(unread: InputText(source), because: Message(ReportFile.failureReason(error, bytes)))
    }
  }

  /// The default cluster name: the file name without `.json`, or the directory name for a `report.json`.
  private func name(of path: Path) -> String {
    let name = path.lastComponent.text
    if name == "report.json" {
      let directory = Path(whole(path.text)).parent.lastComponent.text
      if !directory.isEmpty { return directory }
    }
    return name.hasSuffix(".json") ? String(name.dropLast(5)) : name
  }

  private mutating func readStream() {
    var bytes = nextInput()
    if PackedFormat(head: bytes[...]) != nil { return readPackedStream(bytes) }
    var stream = ReportStreamSplitter()
    var number = 0
    func addReport(_ bytes: [UInt8], _ reading: inout FleetReader) {
      number += 1
      reading.add(bytes, source: "stdin:\(number)")
    }
    while !bytes.isEmpty {
      stream.push(bytes[...]) { addReport($0, &self) }
      bytes = nextInput()
    }
    stream.finish { addReport($0, &self) }
  }

  /// Reads enough of standard input to show its format, or all that is left.
  private func nextInput() -> [UInt8] {
    var (bytes, buffer) = ([UInt8](), [UInt8](repeating: 0, count: 1 << 16))
    while bytes.count < PackedFormat.headCount {
      let count = unsafe Glibc.read(input.descriptor, &buffer, buffer.count)
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { break }
      bytes += buffer[..<count]
    }
    return bytes
  }

  private mutating func readPackedStream(_ head: [UInt8]) {
    do throws(InputError) {
      inputCopy = try SpooledInput.spoolAll(input, after: head)
      if let inputCopy { read(inputCopy.path.text) }
    } catch {
      fleet.add(unread: "stdin", because: Message(error.words))
    }
  }

  /// Returns a path as the user knows it.
  private func shown(_ path: String) -> String {
    inputCopy.map { path.replacing($0.path.text, with: "stdin") } ?? path
  }

  static func kind(of path: Path, followsLinks: Bool = true) -> FileStatus.Kind? {
    (try? SystemCalls.status(of: path, followLinks: followsLinks))?.kind
  }
}

extension Facts {
  /// The last path component that all sources share, which is often the name of the cluster.
  fileprivate var commonDirectoryName: String? {
    let paths = sources.map { $0.location.unredacted.split(separator: "/") }
    guard var common = paths.first else { return nil }
    for place in paths.dropFirst() {
      common = zip(common, place).prefix { $0.0 == $0.1 }.map(\.0)
    }
    guard let name = common.last, name != "-", name != "." else { return nil }
    return String(name)
  }
}
