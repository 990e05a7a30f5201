import JSON
import Primitives

/// Decodes the parts of a JSON report that a command uses.
///
/// The rest is only checked for its end: parsed as a whole, a report takes twelve times its size in memory. Members
/// missing from older releases are left empty, and those added by newer ones are ignored.
package enum ReportDecoder {
  /// The reason why the input is not a valid report.
  package enum Failure: Error, Sendable, Equatable {
    /// The input is not JSON; the message gives the location and reason.
    case noJSON(String)
    /// The document declares another schema, or none (nil).
    case otherSchema(String?)
  }

  /// The command that reads the report.
  package enum Use: Sendable {
    /// Gets the sources and the cited lines.
    case verify
    /// Gets the findings, node problems and issues with their titles and advice.
    case diff
    /// Gets the state of the cluster and its tasks. Findings that cannot be tasks keep only id, rule and severity.
    case fleet

    fileprivate var keys: [StaticString] {
      let problems: [StaticString] = [
        "span", "nodes", "disturbances", "open", "known", "findings", "failedCalls",
      ]
      return switch self {
      case .verify: ["sources", "evidence"]
      case .diff: problems + ["tool"]
      case .fleet:
        problems + [
          "cluster", "troubles", "unreadNodes", "sources", "shutdown", "skipped", "responses",
          "readFrom",
        ]
      }
    }
  }

  /// Decodes a JSON report.
  /// - Complexity: O(bytes)
  package static func report(_ bytes: [UInt8], for use: Use) throws(Failure) -> StoredReport {
    let pieces = try parsed { () throws(JSONError) in
      try LazyJSONValue(bytes).presentMembers(["schema"] + use.keys)
    }
    let schema = pieces.first { $0.0 == "schema" }?.1.string
    guard schema == JSONReport.schema else { throw .otherSchema(schema) }
    return try parsed { () throws(JSONError) in
      var members: [JSONValue.Member] = []
      var evidence: [Facts.Evidence] = []
      for (key, piece) in pieces {
        if key == "evidence" {
          evidence = try citedLines(piece)
        } else {
          members.append(JSONValue.Member(key: key, value: try member(key, piece, for: use)))
        }
      }
      return StoredReport(.object(members), evidence: evidence)
    }
  }

  private static func parsed<Value>(_ read: () throws(JSONError) -> Value) throws(Failure) -> Value
  {
    do { return try read() } catch { throw .noJSON(error.description) }
  }

  /// Converts the lines one by one, because there can be hundreds of thousands.
  private static func citedLines(_ piece: LazyJSONValue) throws(JSONError) -> [Facts.Evidence] {
    let keys: [StaticString] = ["file", "line", "offset", "length", "sha256", "written", "text"]
    return try piece.entries().map { entry throws(JSONError) in
      Facts.Evidence(id: entry.key.string ?? "", stored: try entry.value.value(of: keys))
    }
  }

  /// Decodes the parts of one top-level member that the command uses.
  private static func member(_ key: String, _ piece: LazyJSONValue, for use: Use) throws(JSONError)
    -> JSONValue
  {
    let keys: [StaticString]
    switch key {
    case "schema", "cluster", "shutdown", "readFrom":
      return piece.string.map { .string($0) } ?? .null
    case "nodes": keys = ["id", "addresses", "zone", "logs"]
    case "disturbances" where use == .fleet:
      keys = ["id", "kind", "nodes", "interval", "over", "verdict", "title", "advice", "findings"]
    case "open" where use == .fleet:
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
      guard key == "findings" else { return try element.value(of: keys) }
      if use == .fleet, try !mayBeTask(element) { return try element.value(of: keys) }
      return try element.value(of: keys + more)
    }
    return .array(values)
  }

  private static func mayBeTask(_ finding: LazyJSONValue) throws(JSONError) -> Bool {
    let grade = try finding.members(["severity", "rule"]).map { $0?.string }
    return grade[0] == "warning" || grade[0] == "critical" || grade[1] == "logged-error"
  }
}
