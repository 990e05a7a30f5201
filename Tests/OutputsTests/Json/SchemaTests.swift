import Cluster
import Detectors
import Events
import Foundation
import Primitives
import TestSupport
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples

@Suite("Every JSON report validates against the schema that ships with it")
struct SchemaTests {
  /// A Python script that validates report files against the schema and prints one line per violation.
  static let validator = """
    import json, sys
    from jsonschema import Draft202012Validator
    schema = json.load(open(sys.argv[1]))
    Draft202012Validator.check_schema(schema)
    check = Draft202012Validator(schema)
    for path in sys.argv[2:]:
        for error in check.iter_errors(json.load(open(path))):
            print(path.rsplit('/', 1)[1], list(error.absolute_path), error.message[:300])
    print('checked', len(sys.argv) - 2)
    """

  @Test("empty, full, masked and hostile reports are valid, and broken ones are not")
  func valid() throws {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent(
      "nacoscope-schema-\(ProcessInfo.processInfo.processIdentifier)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    var masked = RenderOptions()
    masked.mask = AddressMask()
    var reports = [
      "empty": JSONReport.render(Facts()), "full": JSONReport.render(SampleReports.full()),
      "masked": JSONReport.render(SampleReports.full(), masked),
      "extreme": JSONReport.render(extreme()),
    ]
    for (i, hostile) in HostileTexts.all.enumerated() where i % 4 == 0 || i > 250 {
      reports["hostile\(i)"] = JSONReport.render(HostileTexts.texts(hostile))
    }
    let clean = try check(reports, folder)
    #expect(clean == "checked \(reports.count)\n")
    let full = JSONReport.render(SampleReports.full())
    for (i, broken) in [
      full.replacing("\"severity\":\"critical\"", with: "\"severity\":\"fatal\""),
      full.replacing("\"rule\":\"sync-failed\"", with: "\"rule\":\"no-such-rule\""),
      full.replacing("\"state\":\"applied\"", with: "\"state\":\"maybe\""),
      full.replacing(".767Z", with: "Z"), full.replacing("\"healed\":true,", with: ""),
      full.replacing("\"cause\":\"sync\"", with: "\"cause\":\"moon\""),
    ].enumerated() {
      #expect(broken != full)
      #expect(try check(["broken\(i)": broken], folder) != "checked 1\n")
    }
  }

  /// A report with times outside the RFC 3339 range and every enumerated value.
  private func extreme() -> Facts {
    var report = SampleReports.full()
    report.span = Facts.Interval(from: Int64.min / 4, to: Int64.max / 4)
    report.findings = Severity.allCases.flatMap { severity in
      [Certainty.proved, .likely, .possible, .ruledOut, .notEvaluable].map { verdict in
        var finding = SampleReports.undone()
        finding.severity = severity
        finding.verdict = verdict
        finding.interval = Facts.Interval()
        finding.healed = nil
        finding.calls = Facts.FailedCalls(
          stages: FailedCalls.Cause.allCases.map { .init(cause: $0, milliseconds: 9_000) })
        return finding
      }
    }
    report.operations = [
      .offline, .online, .register, .deregister, .delete, .update, .write, .beatStop, .expire,
    ].map { (kind: Facts.Operation.Kind) in
      var operation = SampleReports.deregistration()
      operation.kind = kind
      operation.via = nil
      operation.by = nil
      operation.status = nil
      operation.requestedAt = nil
      operation.differential = CandidateCause.Name.allCases.map {
        SampleReports.cause($0, .possible, .noBeatAfter, ["e1"])
      }
      return operation
    }
    report.timelines = [SampleReports.timeline(), Facts.Timeline()]
    report.nodes[0].version = nil
    report.nodes[0].clock = nil
    return report
  }

  private func check(_ reports: [String: String], _ folder: URL) throws -> String {
    var arguments = ["-W", "ignore", "-c", SchemaTests.validator, schemaPath()]
    for (name, text) in reports.sorted(by: { $0.key < $1.key }) {
      let file = folder.appendingPathComponent(name + ".json")
      try text.write(to: file, atomically: true, encoding: .utf8)
      arguments.append(file.path)
    }
    let process = Process()
    process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
    process.arguments = ["python3"] + arguments
    let output = Pipe()
    process.standardOutput = output
    try process.runWithDeadline()
    let text = String(decoding: output.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self)
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    return text
  }

  private func schemaPath(_ here: String = #filePath) -> String {
    URL(fileURLWithPath: here).deletingLastPathComponent().deletingLastPathComponent()
      .deletingLastPathComponent().deletingLastPathComponent()
      .appendingPathComponent("schema/nacoscope.report-1.schema.json")
      .path
  }
}
