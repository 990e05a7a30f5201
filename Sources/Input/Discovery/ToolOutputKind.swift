import Primitives

/// A kind of file that this tool writes, recognised by its first bytes.
///
/// Results are often saved among the logs that they quote and must not be read as logs. A result may overwrite only an
/// earlier result of the same kind.
package enum ToolOutputKind: CaseIterable, Sendable {
  /// A full or brief report in Markdown or plain text.
  case report
  /// JSON with the schema `nacoscope.report/1`.
  case reportData
  case trace
  /// The output of `status` in any format.
  case status
  /// The outputs of these commands in any format.
  case sync, heartbeats
  /// JSON lines with the schema `nacoscope.event/1`.
  case events
  case eventTable
  case eventDatabase
  case explanation
  /// JSON with the schema `nacoscope.explain/1`.
  case explanationData
  /// The text output of `verify`, `diff` and `fleet`.
  case review
  /// JSON with the schema `nacoscope.verify/1`, `nacoscope.diff/1` or `nacoscope.fleet/1`.
  case reviewData
  /// The archive from `collect`, which has no recognisable prefix, and its `nacoscope.collection/1` manifest.
  case archive, manifest
  /// The answers of the nodes in that archive, with the schema `nacoscope.registry/1`.
  case registry
  /// The outages of the pods in that archive, with the schema `nacoscope.pods/1`.
  case pods

  /// The number of leading bytes needed to recognise any kind of output.
  package static let headCount = 4096

  /// The output that begins with these bytes; nil when none does.
  package init?(head: ArraySlice<UInt8>) {
    if head.starts(with: ToolOutputKind.database.utf8), head.dropFirst(68).starts(with: "nevt".utf8)
    {
      self = .eventDatabase
      return
    }
    let lines = head.split(separator: 0x0A, maxSplits: 8, omittingEmptySubsequences: false)
    let second = lines.dropFirst().first { !$0.isEmpty }
    let found = ToolOutputKind.beginnings.first { beginning in
      beginning.first.contains { head.starts(with: $0.utf8) }
        && (beginning.second.isEmpty
          || beginning.second.contains { second?.starts(with: $0.utf8) ?? false })
    }
    if let found {
      self = found.output
    } else if ToolOutputKind.isAnswer(lines) || ToolOutputKind.isIncidentReport(lines) {
      self = .report
    } else if lines.prefix(2).contains(where: { $0.holds("nacoscope.report/") }) {
      // Formats that support comments name the schema in one.
      self = .report
    } else if lines.dropFirst().prefix(7).contains(where: ToolOutputKind.isLayoutRow) {
      self = .explanation
    } else {
      return nil
    }
  }

  /// The magic string of an SQLite file, whose application id is in bytes 68 to 71.
  ///
  /// Source: "Database File Format", sqlite.org/fileformat.html, 1.3.
  private static let database = "SQLite format 3\0"

  /// The possible prefixes of an output's first line, and of its second if the first is not distinctive.
  private typealias OutputSignature = (output: ToolOutputKind, first: [String], second: [String])

  /// The prefixes of all outputs: report texts in both languages, JSON schemas and CSV headers.
  private static let beginnings: [OutputSignature] = [
    (.report, ["# Nacos cluster report\n", "# Nacos 集群诊断报告\n"], []),
    (.report, ["Nacos cluster report\n", "Nacos 集群诊断报告\n"], ["====="]),
    (.report, ["Nacos cluster: ", "Nacos 集群："], []),
    (
      .report,
      [
        "**critical:** ", "**warning:** ", "**notice:** ", "**严重：** ", "**警告：** ", "**提示：** ",
      ], ["- **"]
    ),
    (
      .report,
      [
        "Nothing went wrong in ", "就现有日志而言，未发现异常。", "就已读取的日志而言，未发现异常。",
        "No problems are left to report", "Nothing that went wrong is left to tell", "没有可报告的异常；",
        "The result is not certain: ", "Whether anything went wrong cannot be told: ", "无法判断是否有异常：",
        "No Nacos server log was recognised ", "输入中没有识别到 Nacos 服务端日志",
      ], []
    ),
    (.reportData, ["{\n"], ["  \"schema\": \"nacoscope.report/"]),
    (
      .trace, ["Everything about ", "关于 "],
      [
        "Times are UTC, corrected; “written” ", "时间为修正后的 UTC；“原始时间”", "What each node showed",
        "各节点显示的状态",
        // The verdict, the time axis of the chart, or a Markdown code block.
        "● ", "✓ ", "    ", "Log lines. ", "相关日志。",
      ]
    ),
    (.trace, ["Nothing in these logs ", "日志中没有提到 "], []),
    (
      .review, [""],
      ["nacoscope compared ", "nacoscope 对比：", "nacoscope opened ", "nacoscope found none "]
    ),
    (.review, [""], ["nacoscope 核对位置：", "nacoscope 未找到任何"]),
    (.reviewData, ["{\n"], ["verify", "diff", "fleet"].map { "  \"schema\": \"nacoscope.\($0)/" }),
    (.status, ["● ", "✓ "], ["Instance status", "实例状态"]),
    (.status, ["# Instance status\n", "# 实例状态\n"], ["**"]),
    (.status, ["{\n"], ["  \"schema\": \"nacoscope.status/"]),
    (.sync, ["● ", "✓ "], ["Sync delays", "同步延迟"]),
    (.sync, ["# Sync delays\n", "# 同步延迟\n"], ["**"]),
    (.sync, ["{\n"], ["  \"schema\": \"nacoscope.sync/"]),
    (.sync, ["arrived,delay_ms,at_most_ms,at,"], []),
    (.heartbeats, ["● ", "✓ "], ["Heartbeats after an offline", "下线后的心跳"]),
    (.heartbeats, ["# Heartbeats after an offline\n", "# 下线后的心跳\n"], ["**"]),
    (.heartbeats, ["{\n"], ["  \"schema\": \"nacoscope.heartbeats/"]),
    (.heartbeats, ["effect,back_after_ms,at,request,"], []),
    (.manifest, ["{\n"], ["  \"schema\": \"nacoscope.collection/"]),
    (.pods, ["{\n"], ["  \"schema\": \"nacoscope.pods/"]),
    (.registry, ["{\n"], ["  \"schema\": \"nacoscope.registry/"]),
    (.report, ["{\"schema\":\"nacoscope.answer/"], []),
    (.events, ["{\"schema\":\"nacoscope.event/"], []),
    (.eventTable, ["at,at_ms,low_ms,high_ms,written,node,"], []),
    (.explanationData, ["{\"schema\":\"nacoscope.explain/"], []),
  ]

  /// Whether the lines start like the short answer: `● 1 thing to check.  3 nodes of Nacos 2.3.2 · …`.
  ///
  /// `systemctl status` starts with the same symbol.
  private static func isAnswer(_ lines: [ArraySlice<UInt8>]) -> Bool {
    guard let first = lines.first else { return false }
    let nodes = [" node of Nacos", " nodes of Nacos", " 个节点，Nacos"]
    let others = [
      " with a Nacos client", " 个 Nacos 客户端应用", "Lines without a time", "未带时间的日志", " file read",
      " files read", " 个文件", ", no logs", "，无日志",
    ]
    return ["● ", "✓ "].contains { first.starts(with: $0.utf8) }
      && lines.prefix(8).contains { line in
        (nodes + others).contains { line.firstRange(of: $0.utf8) != nil }
      }
  }

  /// Whether a Markdown or underlined title is followed by the line that names the logs of an incident report.
  private static func isIncidentReport(_ lines: [ArraySlice<UInt8>]) -> Bool {
    let lines = lines.filter { !$0.isEmpty }
    guard lines.count > 2 else { return false }
    let isUnderlined = lines[1].starts(with: "=====".utf8)
    guard isUnderlined || lines[0].starts(with: "# ".utf8) else { return false }
    return ["Read by nacoscope: ", "nacoscope 已读取："].contains {
      lines[isUnderlined ? 2 : 1].firstRange(of: $0.utf8) != nil
    }
  }

  /// Whether `line` is the "layout" row that appears near the top of `explain` output.
  private static func isLayoutRow(_ line: ArraySlice<UInt8>) -> Bool {
    line.starts(with: "  layout    ".utf8) || line.starts(with: "  格式      ".utf8)
  }
}

extension ToolOutputKind {
  /// The kind of file that already exists at an output path.
  package enum ExistingFileKind: Equatable, Sendable {
    case output(ToolOutputKind)
    /// A log of a Nacos server or client.
    case log
    case other

    /// Classifies a file by its first bytes, which must not be empty.
    package init(head: [UInt8]) {
      if let output = ToolOutputKind(head: head[...]) {
        self = .output(output)
      } else {
        self = FileProbe(bytes: head[...]).content.isLog ? .log : .other
      }
    }
  }
}
