import Foundation

/// One of the forms in which `docs/collecting.md` says that logs can be saved.
struct Collector: Sendable {
  typealias Record = SavedLogs.Record
  typealias Log = (path: String, records: [Record])

  let name: String
  /// Returns the texts of the saved files, by path.
  let save: @Sendable ([Log]) -> [String: String]

  private static let stamp = "2026-12-01T00:07:00.123456789Z"

  private static func json(_ text: some StringProtocol) -> String {
    let escapes: [Character: String] = ["\\": #"\\"#, "\"": #"\""#, "\n": #"\n"#, "\t": #"\t"#]
    return "\"\(text.map { escapes[$0] ?? String($0) }.joined())\""
  }

  /// A form that names no node, so that each log stays a file.
  private static func files(_ name: String, _ wrap: @escaping @Sendable (Substring) -> String)
    -> Self
  {
    Self(name: name) { logs in
      Dictionary(uniqueKeysWithValues: logs).mapValues {
        $0.flatMap(\.lines).map { wrap($0) + "\n" }.joined()
      }
    }
  }

  /// One file with the records of all nodes.
  private static func export(
    _ name: String, heading: String = "", isNewestFirst: Bool = false,
    _ wrap: @escaping @Sendable (Record) -> String
  ) -> Self {
    Self(name: name) { logs in
      let rows = logs.flatMap(\.records).map { ($0.time, wrap($0) + "\n") }.sorted { $0.0 < $1.0 }
        .map(\.1)
      return ["export.txt": heading + (isNewestFirst ? rows.reversed() : rows).joined()]
    }
  }

  private static func prefix(_ name: String, _ template: String) -> Self {
    export(name) { record in
      record.lines.map { template.replacingOccurrences(of: "NODE", with: record.node) + $0 }.joined(
        separator: "\n")
    }
  }

  /// Entries that hold a whole record, as `JSON` or as the `CELL` of a table.
  private static func entries(
    _ name: String, heading: String? = nil, isNewestFirst: Bool = false, _ template: String
  ) -> Self {
    export(name, heading: heading.map { $0 + "\n" } ?? "", isNewestFirst: isNewestFirst) { record in
      let row = template.replacingOccurrences(of: "NODE", with: record.node)
      return heading == nil
        ? row.replacingOccurrences(of: "JSON", with: json(record.text))
        : row.replacingOccurrences(of: "CELL", with: cell(record.text))
    }
  }

  private static func cell(_ text: some StringProtocol) -> String {
    "\"\(text.replacingOccurrences(of: "\"", with: "\"\""))\""
  }

  static let plain = files("plain") { String($0) }

  static let all: [Self] = [
    plain,
    files("Docker") { #"{"log":\#(json($0 + "\n")),"stream":"stdout","time":"\#(stamp)"}"# },
    files("CRI") { "\(stamp) stdout P \($0.prefix(90))\n\(stamp) stdout F \($0.dropFirst(90))" },
    files("spreadsheets") { cell($0) },
    files("mail") { "> " + $0 },
    prefix("compose", "NODE  | "), prefix("kubectl", "[pod/NODE/nacos] "),
    prefix("stern", "NODE nacos "),
    prefix("syslog", "<134>1 \(stamp) NODE nacos 4711 - - "), prefix("pdsh", "NODE: "),
    prefix("journalctl", "Dec  1 00:07:00 NODE nacos[4711]: "),
    prefix(
      "journalctl -o verbose",
      "Tue 2026-12-01 00:07:00.123456 UTC [s=1]\n    _HOSTNAME=NODE\n    MESSAGE="),
    export("journalctl -o export") { record in
      record.lines.map { "__CURSOR=s=1\n_HOSTNAME=\(record.node)\nMESSAGE=\($0)\n" }.joined(
        separator: "\n")
    },
    entries("journalctl -o json", #"{"__CURSOR":"s=1","_HOSTNAME":"NODE","MESSAGE":JSON}"#),
    entries(
      "journalctl -o json-pretty",
      "{\n\t\"__CURSOR\" : \"s=1\",\n\t\"_HOSTNAME\" : \"NODE\",\n\t\"MESSAGE\" : JSON\n}"),
    entries("Filebeat", #"{"@timestamp":"\#(stamp)","host":{"name":"NODE"},"message":JSON}"#),
    entries("Fluentd", #"{"log":JSON,"kubernetes":{"pod_name":"NODE"}}"#),
    entries("Loki", #"{"labels":{"pod":"NODE"},"line":JSON}"#),
    entries("Elasticsearch", isNewestFirst: true, #"{"_source":{"host":"NODE","message":JSON}}"#),
    entries(
      "Kibana", heading: "@timestamp,host.name,message", isNewestFirst: true, "\(stamp),NODE,CELL"),
    entries("Grafana", heading: "Time,pod,Line", "\(stamp),NODE,CELL"),
    entries("Graylog", heading: "timestamp,source,message", "\(stamp),NODE,CELL"),
    entries("CloudWatch", heading: "@timestamp,@message,@logStream", "\(stamp),CELL,NODE"),
    entries("Aliyun SLS", heading: "__tag__:__hostname__,content", "NODE,CELL"),
    entries("Tencent CLS", heading: "__CONTENT__,__HOSTNAME__", "CELL,NODE"),
    entries("Chinese headings", heading: "时间,主机,消息", "2026-12-01 00:07:00,NODE,CELL"),
    Self(name: "cat") { logs in
      Dictionary(grouping: logs.flatMap(\.records)) { $0.node + "/all.log" }.mapValues {
        $0.map(\.text).joined()
      }
    },
    Self(name: "tail") { logs in
      ["all.log": logs.map { "==> \($0.path) <==\n" + $0.records.map(\.text).joined() }.joined()]
    },
    Self(name: "grep") { logs in
      [
        "found.txt": logs.flatMap { log in
          log.records.flatMap(\.lines).map { "\(log.path):\($0)\n" }
        }.joined()
      ]
    },
    Self(name: "tickets") { logs in
      [
        "ticket.txt": logs.map {
          "\($0.path.prefix(5)):\n```\n" + $0.records.map(\.text).joined() + "```\n"
        }.joined()
      ]
    },
  ]
}
