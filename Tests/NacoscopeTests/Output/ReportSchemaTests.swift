import Foundation
import Outputs
import Testing

@Suite("Every report on a fixture validates against the schema that ships with the tool")
struct ReportSchemaTests {
  /// A Python script that prints one line for each schema violation.
  static let validator = """
    import json, sys
    from jsonschema import Draft202012Validator
    schema = json.load(open(sys.argv[1]))
    check = Draft202012Validator(schema)
    for path in sys.argv[2:]:
        for error in check.iter_errors(json.load(open(path))):
            print(path.rsplit('/', 1)[1], list(error.absolute_path), error.message[:300])
    print('checked', len(sys.argv) - 2)
    """

  /// Validates files against `schema/nacoscope.NAME-1.schema.json`.
  static func check(_ files: [String], against name: String) throws {
    let schema = Fixture.package.appendingPathComponent("schema/nacoscope.\(name)-1.schema.json")
    let answer = try ToolRunner.run("/usr/bin/python3", ["-c", validator, schema.path] + files)
    #expect(answer.out == "checked \(files.count)\n", "\(answer.err)")
  }

  @Test("reports are valid and refer only to existing evidence and findings")
  func valid() throws {
    try ScratchDirectory.with { folder in
      let files = try Fixture.all.map { fixture in
        let file = folder.appendingPathComponent("\(fixture.name).json")
        try Data(JSONReport.bytes(fixture.report)).write(to: file)
        return file.path
      }
      try Self.check(files, against: "report")
    }
    for fixture in Fixture.all {
      let report = fixture.report
      let evidence = Set(report.evidence.all.map(\.id))
      let findings = Set(report.findings.map(\.id))
      #expect(findings.count == report.findings.count, "\(fixture): an id is given twice")
      for finding in report.findings {
        #expect(evidence.isSuperset(of: finding.evidence), "\(fixture) \(finding.id)")
      }
      for incident in FindingGroup.all(in: Diagnosis(report)) {
        #expect(findings.isSuperset(of: incident.findings), "\(fixture) \(incident.id)")
      }
    }
  }
}
