import Analysis

/// Encodes a report as JSON according to `schema/nacoscope.report-1.schema.json`.
///
///     {
///       "schema": "nacoscope.report/1",
///       "findings": [
///         {"id":"f-…","rule":"sync-delay",…},      one element a line: fit for `grep` and `diff`
///
/// Every key is always present; unknown values are null. Times are RFC 3339 in UTC with milliseconds. Equal reports
/// give equal bytes. `Redacted` redacts and masks each text exactly once.
package enum JSONReport {
  /// The schema's name, first member of every report.
  package static let schema = "nacoscope.report/1"

  /// Writes the report as one JSON document, followed by a newline.
  ///
  /// The output is passed in chunks until `write` returns false, since the JSON is several times larger than the report
  /// in memory.
  /// - Complexity: O(size of the report)
  package static func write(
    _ report: Report, _ options: RenderOptions = RenderOptions(), to write: ([UInt8]) -> Bool
  ) {
    var writer = JsonWriter(openDepth: 2)
    writer.document(report, options, write)
  }
}

extension JsonWriter {
  /// Writes the report in chunks, and stops early when `write` returns false.
  fileprivate mutating func document(
    _ whole: Report, _ options: RenderOptions, _ write: ([UInt8]) -> Bool
  ) {
    var rest = whole
    (rest.operations, rest.findings) = ([], [])
    let report = Redacted(rest, options).value
    beginObject()
    member("schema", JSONReport.schema)
    object("tool", report.tool) { json, tool in
      json.member("name", tool.name)
      json.member("version", tool.version)
      json.member("pcre2", tool.pcre2)
      json.member("patterns", tool.patterns)
    }
    member("span", report.span)
    objects("nodes", report.nodes) { $0.node($1) }
    objects("members", report.members) { $0.member($1) }
    let reasons = report.knownReasons
    guard streamArray("operations", whole.operations, options, write, { $0.operation($1) }) else {
      return
    }
    counts("uncited", Dictionary(firstOf: report.uncited.map { ($0.rawValue, $1) }))
    guard
      streamArray(
        "findings", whole.findings, options, write, { $0.finding($1, known: reasons[$1.id]) }),
      streamArray(
        "incidents", FindingGrouping.incidents(of: whole), options, write,
        { $0.incident($1) }),
      streamArray("failedCalls", whole.failedCalls, options, write, { $0.failedCalls(of: $1) })
    else { return }
    objects("disturbances", report.nodeProblems) { $0.nodeProblem($1) }
    if let shutdown = report.shutdown { member("shutdown", at: shutdown) }
    objects("open", report.unresolvedIssues) { $0.unresolvedIssue($1) }
    objects("tasks", whole.withoutKnown.tasks) { $0.task($1, of: whole, options) }
    objects("timelines", report.timelines) { $0.timeline($1) }
    objects("sync", report.sync) { $0.syncRow($1) }
    objects("visibilityDelays", whole.visibilityDelays) { json, delay in
      json.member("node", options.clean(delay.node))
      json.member("count", delay.samples.count)
      json.member("p50Ms", delay.percentile(50)?.milliseconds)
      json.member("p99Ms", delay.percentile(99)?.milliseconds)
      json.member("maxMs", delay.percentile(100)?.milliseconds)
      json.member("notApplied", delay.notApplied)
      json.member("unknown", delay.unknown)
    }
    objects("notEvaluable", report.notEvaluable) { $0.notEvaluable($1) }
    objects("harmless", report.harmless) { $0.harmless($1) }
    objects("unmatched", report.unmatched) { $0.unmatched($1) }
    objects("troubles", report.inputProblems) { json, trouble in
      json.member("source", trouble.source)
      json.member("says", trouble.message)
    }
    objects("unreadNodes", report.unreadNodes) { json, unread in
      json.member("node", unread.node)
      json.member("reason", unread.reason)
    }
    member("older", report.older)
    if report.isRolling { member("rolling", true) }
    objects("known", report.known) { $0.known($1) }
    objects("filters", report.filters) { json, filter in
      json.member("option", filter.option)
      json.member("value", filter.value)
    }
    member("cluster", report.cluster)
    objects("sources", report.sources) { json, source in
      json.member("node", source.node)
      json.member("location", source.location)
    }
    object("coverage", report.coverage) { $0.totals($1) }
    objects("skipped", report.skipped) { $0.skipped($1) }
    objects("late", report.late) { $0.late($1) }
    counts("cut", report.omittedCounts)
    key("evidence")
    beginObject()
    for start in stride(from: 0, to: whole.evidence.count, by: JsonWriter.readBatchSize) {
      let end = min(start + JsonWriter.readBatchSize, whole.evidence.count)
      let isTaken = writeInBatches(whole.evidence.read(indices: Array(start..<end)), options, write)
      {
        json, evidence in json.object(evidence.id, evidence) { $0.evidence($1) }
      }
      guard isTaken else { return }
    }
    endObject()
    endObject()
    endLine()
    _ = write(drain())
  }

  /// The number of cited records loaded per batch; each batch decompresses files from their start.
  private static let readBatchSize = 20_000

  /// The number of list elements redacted and written per batch.
  private static let writeBatchSize = 500

  private mutating func streamArray<Element: Redactable & Sendable>(
    _ name: String, _ all: [Element], _ options: RenderOptions, _ write: ([UInt8]) -> Bool,
    _ body: (inout JsonWriter, Element) -> Void
  ) -> Bool {
    key(name)
    beginArray()
    let isWhole = writeInBatches(all, options, write) { json, element in
      json.beginObject()
      body(&json, element)
      json.endObject()
    }
    endArray()
    return isWhole
  }

  private mutating func writeInBatches<Element: Redactable & Sendable>(
    _ all: [Element], _ options: RenderOptions, _ write: ([UInt8]) -> Bool,
    _ body: (inout JsonWriter, Element) -> Void
  ) -> Bool {
    for start in stride(from: 0, to: all.count, by: JsonWriter.writeBatchSize) {
      let part = Array(all[start...].prefix(JsonWriter.writeBatchSize))
      for element in Redacted(part, options).value { body(&self, element) }
      guard write(drain()) else { return false }
    }
    return true
  }
}
