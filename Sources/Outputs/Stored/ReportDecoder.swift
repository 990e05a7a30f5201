import JSON
import Primitives

/// Decodes the parts of a JSON report that `verify` and `diff` need.
///
/// Members missing from older releases are left empty, and those added by newer ones are ignored.
package enum ReportDecoder {
  /// The reason why the input is not a valid report.
  package enum Failure: Error, Sendable, Equatable {
    /// The input is not JSON; the message gives the location and reason.
    case noJSON(String)
    /// The document declares another schema, or none (nil).
    case otherSchema(String?)
  }

  /// Decodes a JSON report.
  /// - Complexity: O(bytes)
  package static func report(_ bytes: [UInt8]) throws(Failure) -> StoredReport {
    let document = try parsed { () throws(JSONError) in try JSONValue(reading: bytes) }
    let schema = document["schema"]?.string
    guard schema == JSONReport.schema else { throw .otherSchema(schema) }
    return StoredReport(document)
  }

  private static func parsed<Value>(_ read: () throws(JSONError) -> Value) throws(Failure) -> Value
  {
    do { return try read() } catch { throw .noJSON(error.description) }
  }

  /// Decodes only the parts of a report that the summary of many clusters needs.
  ///
  /// Operations, timelines, evidence and the texts of findings are skipped. Findings that cannot be tasks keep only id,
  /// rule and severity.
  /// - Complexity: O(bytes), with few allocations
  package static func outline(_ bytes: [UInt8]) throws(Failure) -> StoredReport {
    let keys: [StaticString] = [
      "schema", "cluster", "span", "nodes", "disturbances", "open", "known", "troubles",
      "unreadNodes", "sources", "findings", "shutdown", "failedCalls", "skipped", "responses",
    ]
    let pieces = try parsed { () throws(JSONError) in try LazyJSONValue(bytes).presentMembers(keys)
    }
    let schema = pieces.first { $0.0 == "schema" }?.1.string
    guard schema == JSONReport.schema else { throw .otherSchema(schema) }
    var members: [JSONValue.Member] = []
    for (key, piece) in pieces {
      let value = try parsed { () throws(JSONError) in try outline(key, piece) }
      members.append(JSONValue.Member(key: key, value: value))
    }
    return StoredReport(.object(members))
  }

  /// Decodes the parts of one top-level member that the summary of many clusters needs.
  private static func outline(_ key: String, _ piece: LazyJSONValue) throws(JSONError) -> JSONValue
  {
    let keys: [StaticString]
    switch key {
    case "schema", "cluster", "shutdown": return piece.string.map { .string($0) } ?? .null
    case "nodes": keys = ["id", "addresses", "zone", "logs"]
    case "disturbances":
      keys = ["id", "kind", "nodes", "interval", "over", "verdict", "title", "advice", "findings"]
    case "open":
      keys = [
        "kind", "reason", "certain", "subject", "since", "cause", "text", "advice", "command",
      ]
    case "skipped": keys = ["file", "errorLines"]
    case "findings": keys = ["id", "rule", "severity"]
    default: return try piece.value()
    }
    let more: [StaticString] = [
      "verdict", "subject", "nodes", "interval", "healed", "title", "advice",
    ]
    let values = try piece.elements().map { element throws(JSONError) in
      guard key == "findings", try mayBeTask(element) else { return try element.value(of: keys) }
      return try element.value(of: keys + more)
    }
    return .array(values)
  }

  private static func mayBeTask(_ finding: LazyJSONValue) throws(JSONError) -> Bool {
    let grade = try finding.members(["severity", "rule"]).map { $0?.string }
    return grade[0] == "warning" || grade[0] == "critical" || grade[1] == "logged-error"
  }
}
