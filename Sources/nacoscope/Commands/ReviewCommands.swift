import Analysis
import Arguments
import Glibc
import Reports

/// `nacoscope verify REPORT`: checks that the log lines cited in a report are unchanged.
enum VerifyCommand {
  static func run(
    _ options: Options, _ surroundings: Surroundings, _ engine: some Engine
  ) throws(UsageError) -> ExitStatus {
    guard let path = options.reports.first,
      let report = ReportFile.read(path, options, surroundings)
    else { return .incomplete }
    if let root = options.root, !surroundings.exists(root) {
      throw UsageError(RunWords.noRoot(root: root))
    }
    let beside = Path(path).parent.text
    let verification = try engine.verify(
      report, options, surroundings, in: beside == "." ? ["."] : [".", beside])
    var writing = ReportWriting(options, surroundings)
    let complete = writing.write { Review(verification, $0) }
    guard complete, verification.count(.gone) + verification.count(.unchecked) == 0 else {
      return .incomplete
    }
    return verification.count(.changed) > 0 ? .findings : .finished
  }
}

/// `nacoscope diff OLD NEW`: compares two reports to show which problems are new or resolved.
enum DiffCommand {
  static func run(_ options: Options, _ surroundings: Surroundings) -> ExitStatus {
    let reports = options.reports.compactMap { ReportFile.read($0, options, surroundings) }
    guard reports.count == 2 else { return .incomplete }
    let comparison = Comparison(reports[0], reports[1], level: options.failOn ?? .warning)
    var writing = ReportWriting(options, surroundings)
    let names = (old: options.reports[0], new: options.reports[1])
    let complete = writing.write { Review(comparison, of: names, reports[1], $0) }
    guard complete else { return .incomplete }
    guard let level = options.failOn else { return .finished }
    return comparison.hasNew(from: level) ? .findings : .finished
  }
}

/// Loads a saved JSON report.
enum ReportFile {
  /// The maximum size of a report file, in bytes.
  static let longest = 1 << 30

  /// Reads a report from a file or `-` (stdin); prints an error and returns nil on failure.
  /// - Complexity: O(bytes)
  static func read(_ path: String, _ options: Options, _ surroundings: Surroundings) -> Report? {
    let file = path == "-" ? "/dev/stdin" : path
    do throws(SystemError) {
      let bytes = try SavedText.bytes(of: Path(file), longest)
      do throws(ReportReading.Failure) {
        return try ReportReading.report(bytes)
      } catch {
        let reason = because(error, bytes)
        surroundings.complain(RunWords.ofFile(path: path, reason: reason))
      }
    } catch {
      surroundings.complain(RunWords.unreadable(path: file, reason: System.message(error.number)))
    }
    return nil
  }

  /// Explains why a file is not a valid report, as a clause to print after the file name.
  static func because(_ failure: ReportReading.Failure, _ bytes: [UInt8]) -> Bilingual {
    switch failure {
    case .noJSON(let reason):
      if let other = OwnOutput(head: bytes.prefix(OwnOutput.headCount)), other != .reportData {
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
    _ options: Options, _ surroundings: Surroundings, _ engine: some Engine
  ) -> ExitStatus {
    var reading = FleetReading(descriptor: options.inputDescriptor, whole: surroundings.whole) {
      places in
      var options = options
      options.sources = places.map { Options.Source(node: nil, location: $0, typed: $0) }
      return try? engine.analyze(options, surroundings)
    }
    for path in options.reports { reading.read(path) }
    var fleet = reading.fleet
    fleet.finish()
    if options.talk != .quiet {
      for one in fleet.unread {
        surroundings.remark("'\(one.source)' \(surroundings.language.pick(one.says))")
      }
    }
    var writing = ReportWriting(options, surroundings)
    let page = options.outputs.first { $0.format == .html }
    let complete = writing.write { [fleet] rendering in
      Review(fleet, rendering) { source in
        page.flatMap { way(from: $0.path ?? "page", toPageOf: source, surroundings) }
      }
    }
    guard complete, fleet.unread.isEmpty else { return .incomplete }
    let fails = options.failOn.map { fleet.has(from: $0, ignoringHealed: options.ignoresHealed) }
    return fails == true ? .findings : .finished
  }

  /// The relative path components from the file `start` to `NAME.html`, if that exists next to the report `NAME.json`.
  private static func way(
    from start: String, toPageOf report: String, _ surroundings: Surroundings
  ) -> [String]? {
    let page = report.dropLast(4) + "html"
    guard report.hasSuffix(".json"), FleetReading.kind(of: Path(String(page))) == .regular
    else { return nil }
    let from = surroundings.whole(start).split(separator: "/").dropLast()
    let to = surroundings.whole(String(page)).split(separator: "/")
    let common = zip(from, to).prefix { $0 == $1 }.count
    return Array(repeating: "..", count: from.count - common)
      + to.dropFirst(common).map(String.init)
  }
}

/// Reads the reports of many clusters, holding only one in memory at a time.
struct FleetReading {
  private(set) var fleet = Fleet()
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
    guard FleetReading.kind(of: path) == .directory else { return read(path, isNamed: true) }
    let count = fleet.clusters.count + fleet.unread.count
    readDirectory(path, depth: 0)
    guard fleet.clusters.count + fleet.unread.count == count else { return }
    guard var first = analyze([path.text]), !first.nodes.isEmpty else {
      return fleet.add(unread: path.text, because: Report.Text(RunWords.noReports))
    }
    // Analyse each cluster separately, so that its report does not mention the others.
    let clusters = first.clusters
    for places in clusters.isEmpty ? [[path.text]] : clusters {
      if !clusters.isEmpty { first = analyze(places) ?? Report() }
      let name = places.count == 1 ? first.place : Path(places[0]).lastComponent.text
      fleet.add(first, name: name ?? places[0], source: places.joined(separator: " "))
    }
  }

  /// The maximum depth of nested directories to search.
  private static let mostDepth = 16

  /// Reads the `.json` files below a directory, skipping links to directories to avoid cycles.
  private mutating func readDirectory(_ directory: Path, depth: Int) {
    guard let names = SmallFile.names(in: directory) else {
      return fleet.add(unread: directory.text, because: Report.Text(RunWords.unlisted))
    }
    for name in names where !name.isHidden {
      let path = directory.appending(name)
      switch FleetReading.kind(of: path, followsLinks: false) {
      case .directory where depth < FleetReading.mostDepth: readDirectory(path, depth: depth + 1)
      case .regular, .link:
        let isReport = name.text.hasSuffix(".json") && FleetReading.kind(of: path) == .regular
        if isReport { read(path, isNamed: false) }
      default: continue
      }
    }
  }

  /// Reads one report, skipping other kinds of nacoscope output unless the user named the file.
  private mutating func read(_ path: Path, isNamed: Bool) {
    do throws(SystemError) {
      let bytes = try SavedText.bytes(of: path, ReportFile.longest)
      add(bytes, source: path.text, isNamed: isNamed, name: name(of: path))
    } catch {
      let message = System.message(error.number)
      fleet.add(unread: path.text, because: Report.Text(RunWords.unread(message: message)))
    }
  }

  /// Parses a report and adds its cluster to the fleet.
  ///
  /// The cluster's name comes from the report, else from `name`, else from its log directory.
  private mutating func add(
    _ bytes: [UInt8], source: String, isNamed: Bool = true, name: String? = nil
  ) {
    do throws(ReportReading.Failure) {
      let report = try ReportReading.outline(bytes)
      fleet.add(report, name: report.cluster ?? name ?? report.place ?? source, source: source)
    } catch {
      if !isNamed, case .otherSchema(let schema?) = error, schema.hasPrefix("nacoscope."),
        !schema.hasPrefix("nacoscope.report/")
      {
        return
      }
      fleet.add(unread: source, because: Report.Text(ReportFile.because(error, bytes)))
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
    var stream = ReportStream()
    var number = 0
    func take(_ bytes: [UInt8], _ reading: inout FleetReading) {
      number += 1
      reading.add(bytes, source: "stdin:\(number)")
    }
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = unsafe Glibc.read(descriptor, &buffer, buffer.count)
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { break }
      stream.push(buffer[..<count]) { take($0, &self) }
    }
    stream.finish { take($0, &self) }
  }

  static func kind(of path: Path, followsLinks: Bool = true) -> FileStatus.Kind? {
    (try? System.status(of: path, followLinks: followsLinks))?.kind
  }
}

extension Report {
  /// The last path component that all sources share, which is often the name of the cluster.
  fileprivate var place: String? {
    let places = sources.map { $0.location.split(separator: "/") }
    guard var common = places.first else { return nil }
    for place in places.dropFirst() {
      common = zip(common, place).prefix { $0.0 == $0.1 }.map(\.0)
    }
    guard let name = common.last, name != "-", name != "." else { return nil }
    return String(name)
  }
}
