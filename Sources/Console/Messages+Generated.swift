// Made by `make patterns` of texts/console.yml. Do not edit.
// swift-format-ignore-file

import Input
package import Primitives

package enum ConsoleWords {
  package static func `similarNames`(names: Bilingual) -> Bilingual { Bilingual("Similar names: \(names.en)", "相近的名称：\(names.zh)") }
  package static func `at`(place: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("\(place): \(reason.en)", "\(place)：\(reason.zh)") }
  package static func `error`(message: Bilingual) -> Bilingual { Bilingual("error: \(message.en)", "错误：\(message.zh)") }
  package static func `wrote`(name: some CustomStringConvertible, size: some CustomStringConvertible) -> Bilingual { Bilingual("wrote \(name) (\(size))\n", "已写入 \(name)（\(size)）\n") }
  package static func `unreadable`(path: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("'\(path)' cannot be read: \(reason)", "'\(path)' 无法读取：\(reason)") }
}

package enum OutputWords {
  package static var `directory`: Bilingual { Bilingual("is a directory", "是目录") }
  package static var `noFile`: Bilingual { Bilingual("exists and is not a file; choose another name", "已存在，但不是文件：请换一个名称") }
  package static var `unreadable`: Bilingual { Bilingual("exists and cannot be read; choose another name", "已存在，但无法读取：请换一个名称") }
  package static func `log`(other: Bilingual) -> Bilingual { Bilingual("contains \(other.en)", "是\(other.zh)") }
  package static var `contains`: Bilingual { Bilingual("exists and is a Nacos log; choose another name", "已存在，内容是 Nacos 日志：请换一个名称") }
  package static func `isNot`(kind: Bilingual) -> Bilingual { Bilingual("is not \(kind.en)", "不是\(kind.zh)") }
  package static func `occupied`(content: Bilingual) -> Bilingual { Bilingual("exists and \(content.en); choose another name, or add --force", "已存在，内容\(content.zh)：请换一个名称，或加上 --force") }
  package static func `unwritable`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("cannot be written: \(reason)", "无法写入：\(reason)") }
  package static func `notWritten`(path: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("'\(path)' cannot be written: \(reason.en)", "'\(path)' 无法写入：\(reason.zh)") }
}

extension ToolOutputKind {
  package var words: Bilingual {
    switch self {
    case .report: Bilingual("a report", "报告")
    case .reportData: Bilingual("a JSON report", "JSON 格式的报告")
    case .trace: Bilingual("a trace", "trace 的结果")
    case .status: Bilingual("a result of status", "status 的结果")
    case .sync: Bilingual("a result of sync", "sync 的结果")
    case .heartbeats: Bilingual("a result of heartbeats", "heartbeats 的结果")
    case .events: Bilingual("a JSON export of events", "JSON 格式的事件")
    case .eventTable: Bilingual("a CSV export of events", "CSV 格式的事件")
    case .eventDatabase: Bilingual("a database of events", "事件数据库")
    case .explanation: Bilingual("a result of explain", "explain 的结果")
    case .review: Bilingual("a result of verify, diff or fleet", "verify、diff 或 fleet 的结果")
    case .archive: Bilingual("empty", "空的")
    case .manifest: Bilingual("the manifest of collected logs", "所收集日志的清单")
    case .pods: Bilingual("the stored status of the pods", "保存的 Pod 状态")
    case .registry: Bilingual("the stored answers of the nodes", "保存的节点应答")
    case .explanationData: Bilingual("a result of explain", "explain 的结果")
    case .reviewData: Bilingual("a result of verify, diff or fleet", "verify、diff 或 fleet 的结果")
    }
  }
}
