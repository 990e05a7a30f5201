import Arguments
import Console
import Detectors
import Glibc
import Input
import Outputs
import Primitives

/// `nacoscope verify REPORT`: checks that the log lines cited in a report are unchanged.
enum VerifyCommand {
  static func run(
    _ options: Options, _ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine
  ) throws(UsageError) -> ExitStatus {
    guard let path = options.reports.first,
      let report = ReportFile.read(path, for: .verify, processEnvironment)
    else { return .incomplete }
    if let root = options.root, !processEnvironment.exists(root) {
      throw UsageError(RunWords.noRoot(root: root))
    }
    let beside = Path(path).parent.text
    let verification = try engine.verify(
      report.facts, options, processEnvironment, in: beside == "." ? ["."] : [".", beside])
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
    let reports = options.reports.compactMap { ReportFile.read($0, for: .diff, processEnvironment) }
    guard reports.count == 2 else { return .incomplete }
    let comparison = ReportComparison(
      reports[0].facts, reports[1].facts, level: options.failOn ?? .warning)
    var writing = ReportWriter(options, processEnvironment)
    let names = (old: InputText(options.reports[0]), new: InputText(options.reports[1]))
    let complete = writing.write {
      ReviewDocument(comparison, of: names, old: reports[0], new: reports[1], $0)
    }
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
  static func read(
    _ path: String, for use: ReportDecoder.Use, _ processEnvironment: ProcessEnvironment
  ) -> StoredReport? {
    let file = path == "-" ? "/dev/stdin" : path
    do throws(SystemError) {
      let bytes = try TextFileReader.bytes(of: Path(file), maxBytes)
      do throws(ReportDecoder.Failure) {
        return try ReportDecoder.report(bytes, for: use)
      } catch {
        let reason = failureReason(error, bytes)
        processEnvironment.printError(RunWords.ofFile(path: path, reason: reason))
      }
    } catch {
      processEnvironment.printError(
        ConsoleWords.unreadable(path: file, reason: SystemCalls.message(error.number)))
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
      input: processEnvironment.spoolLocation,
      whole: processEnvironment.absolutePath,
      unpack: { try? engine.files(options.reading([$0.text]), processEnvironment) },
      analyze: { try? engine.analyze(options.reading($0), processEnvironment) })
    for path in options.reports { reading.read(path) }
    var fleet = reading.fleet
    fleet.finish()
    if options.verbosity != .quiet {
      for one in fleet.unread {
        processEnvironment.printMessage(
          "'\(one.source)' \(one.message.text(in: processEnvironment.language))" as InputText)
      }
    }
    var writing = ReportWriter(options, processEnvironment)
    let page = options.outputs.first { $0.format == .html }
    let complete = writing.write { [fleet] rendering in
      ReviewDocument(fleet, rendering) { source in
        page.flatMap {
          relativePath(from: $0.path ?? "page", toPageOf: source.unredacted, processEnvironment)
        }
      }
    }
    guard complete, fleet.unread.isEmpty, fleet.unreadClusterCount == 0 else { return .incomplete }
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
