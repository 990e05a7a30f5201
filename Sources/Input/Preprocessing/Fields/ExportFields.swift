import Primitives

/// Where log platforms keep each part of a record; to support another tool, add a row.
///
/// Names ignore case, and `a.b` also finds `{"a":{"b":…}}`. Pipelines mix tools, so every row applies to every record.
/// Of several fields with one role, the earliest in the table wins.
enum ExportFields {
  enum Role: Int, CaseIterable {
    case message, stackTrace, level
    /// The time that was logged, as far as the tool knows it.
    case time
    /// The time at which the line was read, unless the pipeline replaced it.
    case collected
    case namespace, pod, container, host, file, offset
    /// Present if the offset numbers the rows of a result, and so is no position in a file.
    case rowMark
    /// The id that a search engine has given the record.
    case id
    /// How many records matched, and whether that is only a lower bound.
    case total, totalRelation
    /// Set if the search did not finish everywhere.
    case failure
    /// Set in the response to a request that was refused, but also in the record of a logged error.
    case error
    /// An object whose fields count as those of the record.
    case envelope
  }

  static let tools: [(name: String, fields: KeyValuePairs<Role, [String]>)] = [
    (
      "Logstash and its encoder for logback",
      [
        .message: ["message", "msg"], .stackTrace: ["stack_trace"],
        .level: ["level", "loglevel", "log_level"], .collected: ["@timestamp"],
        .time: ["logtime", "log_time", "timestamp", "time", "ts", "date", "datetime"],
        .host: ["host", "hostname"], .file: ["path"],
      ]
    ),
    (
      "Filebeat and Elastic Common Schema",
      [
        .message: ["event.original", "log.original"], .stackTrace: ["error.stack_trace"],
        .level: ["log.level"], .namespace: ["kubernetes.namespace"], .pod: ["kubernetes.pod.name"],
        .container: ["container.name"],
        .host: ["host.name", "host.hostname", "agent.hostname", "beat.hostname", "agent.name"],
        .file: ["log.file.path", "source"], .offset: ["log.offset", "offset"],
      ]
    ),
    (
      "Elasticsearch, OpenSearch and Kibana",
      [
        .envelope: ["_source", "fields"], .total: ["total", "total.value"],
        .totalRelation: ["total.relation"],
        .failure: ["timed_out", "terminated_early", "_shards.failed"], .id: ["_id"],
        .error: ["error"],
      ]
    ),
    (
      "Fluentd, Fluent Bit and Vector",
      [
        .message: ["log"], .namespace: ["kubernetes.namespace_name", "kubernetes.pod_namespace"],
        .pod: ["kubernetes.pod_name"], .container: ["container_name"], .file: ["file"],
      ]
    ),
    (
      "Loki, logcli and Grafana",
      [
        .message: ["line"], .collected: ["tsNs"],
        .namespace: ["labels.namespace", "stream.namespace"], .pod: labels("pod", "pod_name"),
        .container: labels("container"), .host: labels("host", "hostname", "instance"),
        .file: labels("filename"), .error: ["errorType"],
      ]
    ),
    (
      "Loki, fed by OpenTelemetry",
      [
        .namespace: labels("k8s_namespace_name"), .pod: labels("k8s_pod_name"),
        .container: labels("k8s_container_name"), .host: labels("host_name"),
        .file: labels("log_file_path", "log_file_name"),
      ]
    ),
    (
      "OpenTelemetry",
      [
        .envelope: ["resource", "attributes"], .message: ["body", "body.stringValue", "body.text"],
        .level: ["severityText", "severity_text"], .time: ["timeUnixNano"],
        .collected: ["observedTimeUnixNano", "observed_timestamp"],
        .namespace: ["k8s.namespace.name"],
        .pod: ["k8s.pod.name"], .file: ["log.file.name"],
        .offset: ["log.file.record_offset", "log.file.record_number"],
      ]
    ),
    (
      "Alibaba's Simple Log Service",
      [
        .message: ["content"], .collected: ["_time_", "__time__"],
        .namespace: tags("_namespace_"), .pod: tags("_pod_name_"),
        .container: tags("_container_name_"), .host: ["__tag__:__hostname__", "__source__"],
        .file: ["__tag__:__path__"], .offset: tags("__file_offset__"),
        .error: ["errorCode"],
      ]
    ),
    (
      "Tencent's Cloud Log Service",
      [
        .message: ["__CONTENT__"], .collected: ["__TIMESTAMP__"], .host: ["__HOSTNAME__"],
        .namespace: ["__TAG__.namespace"], .pod: ["__TAG__.pod_name"],
        .container: ["__TAG__.container_name"],
        .file: ["__FILENAME__"], .error: ["Response.Error"],
      ]
    ),
    (
      "Splunk",
      [.envelope: ["result"], .message: ["_raw"], .collected: ["_time"], .rowMark: ["preview"]]
    ),
    (
      "Google Cloud Logging",
      [.envelope: ["jsonPayload"], .message: ["textPayload"], .level: ["severity"]]
    ),
    (
      "CloudWatch Logs",
      [.message: ["@message"], .host: ["@logStream", "logStreamName"], .error: ["__type"]]
    ),
    ("Azure Monitor", [.pod: ["PodName"], .container: ["ContainerName"]]),
    ("journald", [.collected: ["__REALTIME_TIMESTAMP"], .host: ["_HOSTNAME"]]),
    (
      "spreadsheets in Chinese",
      [
        .message: ["消息", "消息内容", "内容", "日志", "日志内容", "原始日志", "信息"],
        .level: ["级别", "日志级别"], .time: ["时间", "时间戳", "日志时间", "日期"], .collected: ["采集时间"],
        .host: ["主机", "主机名", "主机名称", "主机ip", "节点", "节点名称", "服务器", "机器"],
      ]
    ),
  ]

  /// Loki's labels are in `stream`, those of logcli in `labels`, and Grafana makes them fields.
  private static func labels(_ names: String...) -> [String] {
    names.flatMap { ["labels.\($0)", "stream.\($0)", $0] }
  }

  private static func tags(_ name: String) -> [String] { [name, "__tag__:\(name)"] }
}

extension ExportFields {
  /// The hash of a lowercased field name (FNV-1a), which can be extended without building a string.
  struct Name: Hashable {
    private var hash: UInt64 = 0xCBF2_9CE4_8422_2325

    func appending(_ bytes: some Sequence<UInt8>) -> Name {
      Name(
        hash: bytes.reduce(hash) { ($0 ^ UInt64($1.isLetter ? $1 | 0x20 : $1)) &* 0x100_0000_01B3 })
    }
  }

  struct Entry {
    var role: Role?
    var rank = 0
    /// Whether longer names begin with this one and a dot.
    var hasChildren = false
  }

  static let entries: [Name: Entry] = {
    var entries: [Name: Entry] = [:]
    let all = tools.flatMap(\.fields).flatMap { role, names in names.map { (role, $0.utf8) } }
    for (rank, (role, name)) in all.enumerated().reversed() {
      let key = Name().appending(name)
      entries[key] = Entry(role: role, rank: rank, hasChildren: entries[key]?.hasChildren ?? false)
      for dot in name.indices where name[dot] == UInt8(ascii: ".") {
        entries[Name().appending(name[..<dot]), default: Entry()].hasChildren = true
      }
    }
    return entries
  }()

  static func role(of name: some Sequence<UInt8>) -> Role? { entries[Name().appending(name)]?.role }
}
