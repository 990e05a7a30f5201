import Foundation; import Primitives
import Outputs
import Testing

@Suite("Exports, prefixes and pastes keep their nodes and times")
struct ExportFormatTests {
  private static let line =
    "2025-03-04 09:00:01,200 INFO Client connection 10.3.0.8:9090#true connect"

  @Test(
    "each host is a node",
    arguments: [
      ("__source__,__tag__:__hostname__,content\n", #"10.0.0.1,reg-$N,"$LINE""#),
      ("__CONTENT__,__HOSTNAME__\n", #""$LINE",reg-$N"#),
      ("_source.host.name,_source.message\n", #"reg-$N,"$LINE""#),
      ("@timestamp,@message,@logStream\n", #"2025-03-04 01:00:01.300,"$LINE",reg/$N"#),
      ("timestamp,source,message\n", #"2025-03-04T01:00:01.300Z,reg-$N,"$LINE""#),
      ("", #"{"__tag__:__hostname__":"reg-$N","content":"$LINE"}"#),
      ("sep=;\nhost;message;\n", #"reg-$N;"$LINE";"#),
      ("Nacos logs\n\nhost, message\n", #"reg-$N, "$LINE""#),
      (
        "```json\n", #"{"hits":{"hits":[{"fields":{"host.name":["reg-$N"],"message":["$LINE"]}}]}}"#
      ),
      ("", #"{"preview":false,"result":{"host":"reg-$N","_raw":"$LINE"}}"#),
      ("", "reg-$N: $LINE"), ("", "infra_registry.$N.k2j4h5@reg-$N    | $LINE"),
    ])
  func hosts(header: String, row: String) throws {
    try SavedLogs.with { saved in
      let rows = ["1", "2"].map {
        row.replacing("$N", with: $0).replacing("$LINE", with: Self.line) + "\n"
      }
      try saved.write(header + rows.joined(), to: "export.txt")
      let report = Analysis().report([saved.folder.appendingPathComponent("export.txt")])
      #expect(report.nodes.map(\.id) == ["reg-1", "reg-2"] && report.inputProblems.isEmpty)
    }
  }

  @Test(
    "no-break spaces and the file names of grep do not change a paste",
    arguments: [
      line + "\n" + line.replacing("0.8", with: "0.9").replacing(" ", with: "\u{A0}"),
      "naming-server.log:7:\(line)\nnaming-server.log:9:" + line.replacing("0.8", with: "0.9"),
    ])
  func paste(text: String) throws {
    try SavedLogs.with { saved in
      try saved.write(text + "\n", to: "paste.txt")
      let report = Analysis().report([saved.folder.appendingPathComponent("paste.txt")])
      #expect(report.nodes.flatMap(\.logs).map(\.matched) == [2] && report.inputProblems.isEmpty)
    }
  }

  @Test(
    "the zone of a layout follows daylight saving time",
    arguments: [
      ("2025-03-30 01:59:00,000", "2025-03-30T00:59:00"),
      ("2025-03-30 03:01:00,000", "2025-03-30T01:01:00"),
    ])
  func daylightSaving(written: String, utc: String) throws {
    try SavedLogs.with { saved in
      try saved.write(written + Self.line.dropFirst(23) + "\n", to: "n/naming-server.log")
      try saved.write(
        "layouts: [{files: '*.log', pattern: '%d %p %m%n', zone: Europe/Berlin}]", to: "l.yml")
      let folder = saved.folder.path
      let answer = try ToolRunner.run([
        "--format", "json", "--layout", folder + "/l.yml", folder + "/n",
      ])
      #expect(answer.out.contains(utc), "\(answer.err)")
    }
  }
}
