import Arguments
import Glibc
import Input
import Primitives
import Reports

/// `nacoscope verify REPORT`: checks that the log lines cited in a report are unchanged.
enum VerifyCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    guard let path = options.reports.first,
      let report = ReportFile.read(path, options, processEnvironment)
    else { return .incomplete }
    if let root = options.root, !processEnvironment.exists(root) {
      throw UsageError(RunWords.noRoot(root: root))
    }
    let beside = Path(path).parent.text
    let verification = try engine.verify(
      report, options, processEnvironment, in: beside == "." ? ["."] : [".", beside])
    var writing = ReportWriter(options, processEnvironment)
    let complete = writing.write { ReviewDocument(verification, $0) }
    guard complete, verification.count(.gone) + verification.count(.unchecked) == 0 else {
      return .incomplete
    }
    return verification.count(.changed) > 0 ? .findings : .finished
  }
}

/// `nacoscope diff OLD NEW`: compares two reports to show which problems are new or resolved.
enum DiffCommand {
  static func run(_ options: Options, _ processEnvironment: ProcessEnvironment) -> ExitStatus {
    let reports = options.reports.compactMap { ReportFile.read($0, options, processEnvironment) }
    guard reports.count == 2 else { return .incomplete }
    let comparison = ReportComparison(reports[0], reports[1], level: options.failOn ?? .warning)
    var writing = ReportWriter(options, processEnvironment)
    let names = (old: options.reports[0], new: options.reports[1])
    let complete = writing.write { ReviewDocument(comparison, of: names, reports[1], $0) }
    guard complete else { return .incomplete }
    guard let level = options.failOn else { return .finished }
    return comparison.hasNew(from: level) ? .findings : .finished
  }
}

/// Loads a saved JSON report.
enum ReportFile {
  /// The maximum size of a report file, in bytes.
  static let maxBytes = 1 << 30

  /// Reads a report from a file or `-` (stdin); prints an error and returns nil on failure.
  /// - Complexity: O(bytes)
  static func read(_ path: String, _ options: Options, _ processEnvironment: ProcessEnvironment)
    -> Report?
  {
    let file = path == "-" ? "/dev/stdin" : path
    do throws(SystemError) {
      let bytes = try TextFileReader.bytes(of: Path(file), maxBytes)
      do throws(ReportDecoder.Failure) {
        return try ReportDecoder.report(bytes)
      } catch {
        let reason = failureReason(error, bytes)
        processEnvironment.printError(RunWords.ofFile(path: path, reason: reason))
      }
    } catch {
      processEnvironment.printError(
        RunWords.unreadable(path: file, reason: SystemCalls.message(error.number)))
    }
    return nil
  }

  /// Explains why a file is not a valid report, as a clause to print after the file name.
  static func failureReason(_ failure: ReportDecoder.Failure, _ bytes: [UInt8]) -> Bilingual {
    switch failure {
    case .noJSON(let reason):
      if let other = ToolOutputKind(head: bytes.prefix(ToolOutputKind.headCount)),
        other != .reportData
      {
        return RunWords.otherOutput
      }
      return RunWords.noJSON(reason: reason)
    case .otherSchema(let schema?) where schema.hasPrefix("nacoscope.report/"):
      return RunWords.newerReport(schema: schema)
    case .otherSchema(let schema):
      let what = schema.map { " (\($0.clipped(to: 80)))" } ?? ""
      return RunWords.noReport(what: what)
    }
  }
}

/// `nacoscope fleet REPORT…`: shows which of many clusters need attention.
enum FleetCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) -> ExitStatus {
    var reading = FleetReader(
      descriptor: options.inputDescriptor, whole: processEnvironment.absolutePath
    ) {
      paths in
      var options = options
      options.sources = paths.map { Options.Source(node: nil, location: $0, typed: $0) }
      return try? engine.analyze(options, processEnvironment)
    }
    for path in options.reports { reading.read(path) }
    var fleet = reading.fleet
    fleet.finish()
    if options.verbosity != .quiet {
      for one in fleet.unread {
        processEnvironment.printMessage(
          "'\(one.source)' \(processEnvironment.language.pick(one.message))")
      }
    }
    var writing = ReportWriter(options, processEnvironment)
    let page = options.outputs.first { $0.format == .html }
    let complete = writing.write { [fleet] rendering in
      ReviewDocument(fleet, rendering) { source in
        page.flatMap { relativePath(from: $0.path ?? "page", toPageOf: source, processEnvironment) }
      }
    }
    guard complete, fleet.unread.isEmpty else { return .incomplete }
    let fails = options.failOn.map { fleet.has(from: $0, ignoringHealed: options.ignoresHealed) }
    return fails == true ? .findings : .finished
  }

  /// The relative path components from the file `start` to `NAME.html`, if that exists next to the report `NAME.json`.
  private static func relativePath(
    from start: String, toPageOf report: String, _ processEnvironment: ProcessEnvironment
  ) -> [String]? {
    let page = report.dropLast(4) + "html"
    guard report.hasSuffix(".json"), FleetReader.kind(of: Path(String(page))) == .regular
    else { return nil }
    let from = processEnvironment.absolutePath(start).split(separator: "/").dropLast()
    let to = processEnvironment.absolutePath(String(page)).split(separator: "/")
    let common = zip(from, to).prefix { $0 == $1 }.count
    return Array(repeating: "..", count: from.count - common)
      + to.dropFirst(common).map(String.init)
  }
}

/// Reads the reports of many clusters, holding only one in memory at a time.
struct FleetReader {
  private(set) var fleet = FleetSummary()
  let descriptor: Int32
  /// Makes a path absolute.
  let whole: (String) -> String
  /// Analyses the logs at the given paths.
  let analyze: ([String]) -> Report?

  /// Reads a report file, `-` (stdin) or a directory of reports.
  ///
  /// If a directory has no reports, its logs are analysed.
  /// - Complexity: O(bytes), with memory bounded by the largest report
  mutating func read(_ path: String) {
    if path == "-" { return readStream() }
    let path = Path(path)
    guard FleetReader.kind(of: path) == .directory else { return read(path, isNamed: true) }
    let count = fleet.clusters.count + fleet.unread.count
    readDirectory(path, depth: 0)
    guard fleet.clusters.count + fleet.unread.count == count else { return }
    guard var first = analyze([path.text]), !first.nodes.isEmpty else {
      return fleet.add(unread: path.text, because: Report.Text(RunWords.noReports))
    }
    // Analyse each cluster separately, so that its report does not mention the others.
    let clusters = first.clusters
    for paths in clusters.isEmpty ? [[path.text]] : clusters {
      if !clusters.isEmpty { first = analyze(paths) ?? Report() }
      let name = paths.count == 1 ? first.commonDirectoryName : Path(paths[0]).lastComponent.text
      fleet.add(first, name: name ?? paths[0], source: paths.joined(separator: " "))
    }
  }

  /// The maximum depth of nested directories to search.
  private static let maxDepth = 16

  /// Reads the `.json` files below a directory, skipping links to directories to avoid cycles.
  private mutating func readDirectory(_ directory: Path, depth: Int) {
    guard let names = SmallFile.names(in: directory) else {
      return fleet.add(unread: directory.text, because: Report.Text(RunWords.unlisted))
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

  /// Reads one report, skipping other kinds of nacoscope output unless the user named the file.
  private mutating func read(_ path: Path, isNamed: Bool) {
    do throws(SystemError) {
      let bytes = try TextFileReader.bytes(of: path, ReportFile.maxBytes)
      add(bytes, source: path.text, isNamed: isNamed, name: name(of: path))
    } catch {
      let message = SystemCalls.message(error.number)
      fleet.add(unread: path.text, because: Report.Text(RunWords.unread(message: message)))
    }
  }

  /// Parses a report and adds its cluster to the fleet.
  ///
  /// The cluster's name comes from the report, else from `name`, else from its log directory.
  private mutating func add(
    _ bytes: [UInt8], source: String, isNamed: Bool = true, name: String? = nil
  ) {
    do throws(ReportDecoder.Failure) {
      let report = try ReportDecoder.outline(bytes)
      fleet.add(
        report, name: report.cluster ?? name ?? report.commonDirectoryName ?? source, source: source
      )
    } catch {
      if !isNamed, case .otherSchema(let schema?) = error, schema.hasPrefix("nacoscope."),
        !schema.hasPrefix("nacoscope.report/")
      {
        return
      }
      fleet.add(unread: source, because: Report.Text(ReportFile.failureReason(error, bytes)))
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
    var stream = ReportStreamSplitter()
    var number = 0
    func addReport(_ bytes: [UInt8], _ reading: inout FleetReader) {
      number += 1
      reading.add(bytes, source: "stdin:\(number)")
    }
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = unsafe Glibc.read(descriptor, &buffer, buffer.count)
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { break }
      stream.push(buffer[..<count]) { addReport($0, &self) }
    }
    stream.finish { addReport($0, &self) }
  }

  static func kind(of path: Path, followsLinks: Bool = true) -> FileStatus.Kind? {
    (try? SystemCalls.status(of: path, followLinks: followsLinks))?.kind
  }
}

extension Report {
  /// The last path component that all sources share, which is often the name of the cluster.
  fileprivate var commonDirectoryName: String? {
    let paths = sources.map { $0.location.split(separator: "/") }
    guard var common = paths.first else { return nil }
    for place in paths.dropFirst() {
      common = zip(common, place).prefix { $0.0 == $0.1 }.map(\.0)
    }
    guard let name = common.last, name != "-", name != "." else { return nil }
    return String(name)
  }
}
