import Primitives
import Questions

/// Encodes a report as JSON according to `schema/nacoscope.report-1.schema.json`.
///
///     {
///       "schema": "nacoscope.report/1",
///       "findings": [
///         {"id":"f-…","rule":"sync-delay",…},      one element a line: fit for `grep` and `diff`
///
/// Every key is always present; unknown values are null. Times are RFC 3339 in UTC with milliseconds. Equal reports
/// give equal bytes.
package enum JSONReport {
  /// The schema's name, first member of every report.
  package static let schema = "nacoscope.report/1"

  /// Writes the report as one JSON document, followed by a newline.
  ///
  /// The output is passed in chunks until `write` returns false, since the JSON is several times larger than the report
  /// in memory.
  /// - Complexity: O(size of the report)
  package static func write(
    _ diagnosis: Diagnosis, _ options: RenderOptions = RenderOptions(), to write: ([UInt8]) -> Bool
  ) {
    var writer = JSONWriter(Redactor(options), openDepth: 2)
    try? writer.document(diagnosis) { bytes throws(Refused) in
      guard write(bytes) else { throw Refused() }
    }
  }
}

/// The receiver of a report wants no more of it.
private struct Refused: Error {}

extension JSONWriter {
  fileprivate typealias Receiver = ([UInt8]) throws(Refused) -> Void

  fileprivate mutating func document(_ diagnosis: Diagnosis, _ write: Receiver) throws(Refused) {
    let facts = diagnosis.facts
    beginObject()
    member("schema", JSONReport.schema)
    object("tool", facts.tool) { json, tool in
      json.member("name", tool.name)
      json.member("version", tool.version)
      json.member("pcre2", tool.pcre2)
      json.member("patterns", tool.patterns)
    }
    member("span", facts.span)
    objects("nodes", facts.nodes) { $0.node($1) }
    objects("members", facts.members) { $0.member($1) }
    let known = facts.knownReasons
    let causes = CauseReasons(isStandalone: facts.isStandalone)
    let incidents = FindingGroup.all(in: diagnosis)
    let rows = incidents.flatMap { group in
      group.incident.wrongListings.map { (row: $0, incident: group.id) }
    }.sorted(on: \.row.from, by: <)
    try stream("operations", facts.operations, to: write) { $0.operation($1, causes) }
    counts("uncited", pairs: facts.uncited.map { ($0.rawValue, $1) })
    try stream("findings", facts.findings, to: write) {
      $0.finding($1, known: known[$1.id], causes)
    }
    try stream("incidents", incidents, to: write) { $0.incident($1) }
    try stream("wrongListings", rows, to: write) { $0.wrongListing($1.row, in: $1.incident) }
    try stream("failedCalls", facts.failedCalls, to: write) { $0.failedCalls(of: $1) }
    objects("disturbances", facts.nodeProblems) { json, problem in
      json.nodeProblem(problem)
      json.member("incidentNumber", diagnosis.numbers[id: problem.id])
    }
    if let shutdown = facts.shutdown { member("shutdown", at: shutdown) }
    objects("open", facts.unresolvedIssues) { $0.unresolvedIssue($1) }
    objects("tasks", diagnosis.withoutKnown.tasks) { $0.task($1, of: facts) }
    decision(of: diagnosis)
    objects("timelines", facts.timelines) { $0.timeline($1) }
    objects("sync", facts.sync) { $0.syncRow($1) }
    objects("visibilityDelays", SyncDelays(diagnosis).allNodes) { json, delay in
      json.member("node", delay.node)
      json.member("count", delay.changeCount)
      json.member("p50Ms", delay.percentile(50)?.least)
      json.member("p99Ms", delay.percentile(99)?.least)
      json.member("maxMs", delay.slowest?.least)
      json.member("notApplied", delay.never.count)
      json.member("unknown", delay.unknownCount)
    }
    objects("notEvaluable", facts.notEvaluable) { $0.notEvaluable($1) }
    objects("harmless", facts.harmless) { $0.harmless($1) }
    objects("unmatched", facts.unmatched) { $0.unmatched($1) }
    objects("troubles", facts.inputProblems) { json, problem in
      json.member("source", problem.source)
      json.member("says", problem.message)
    }
    objects("unreadNodes", facts.unreadNodes) { json, unread in
      json.member("node", unread.node)
      json.member("reason", unread.error.message)
    }
    member("older", facts.older)
    if let time = facts.readFrom { member("readFrom", at: time) }
    if facts.isRolling { member("rolling", true) }
    if facts.input == .responses {
      object("responses", facts.responses) { json, responses in
        json.member("files", responses.files)
        json.member("lists", responses.lists)
        json.member("memberLists", responses.memberLists)
        json.member("writes", responses.writes)
      }
    }
    objects("known", facts.known) { $0.known($1) }
    objects("filters", facts.filters) { json, filter in
      json.member("option", filter.option)
      json.member("value", filter.value)
    }
    member("cluster", facts.cluster)
    if let context = facts.context { member("context", context) }
    objects("sources", facts.sources) { json, source in
      json.member("node", source.node)
      json.member("location", source.location)
    }
    object("coverage", facts.coverage) { $0.totals($1) }
    objects("skipped", facts.skipped) { $0.skipped($1) }
    objects("late", facts.late) { $0.late($1) }
    counts("cut", facts.omittedCounts)
    key("evidence")
    beginObject()
    for start in stride(from: 0, to: facts.evidence.count, by: Self.readBatchSize) {
      let end = min(start + Self.readBatchSize, facts.evidence.count)
      try inBatches(facts.evidence.read(indices: Array(start..<end)), to: write) { json, line in
        json.object(line.id, line) { $0.evidence($1) }
      }
    }
    endObject()
    endObject()
    endLine()
    try write(drain())
  }

  private mutating func decision(of diagnosis: Diagnosis) {
    guard diagnosis.facts.askedName != nil else { return }
    let wording = Wording(diagnosis, redactor.options)
    guard let decision = wording.decision else { return }
    object("decision", decision) { json, decision in
      json.member("address", decision.address)
      json.member("canStop", decision.canStop)
      let text = Bilingual {
        PlanWording(wording: wording.translated(to: $0)).text(of: decision).plainText
      }
      json.member("text", text)
      json.member("subscribers", decision.subscribers)
    }
  }

  /// The number of cited records loaded per batch; each batch decompresses files from their start.
  private static let readBatchSize = 20_000
  /// The number of list elements written per batch.
  private static let writeBatchSize = 500

  private mutating func stream<Element>(
    _ name: String, _ all: [Element], to write: Receiver, _ body: (inout Self, Element) -> Void
  ) throws(Refused) {
    key(name)
    beginArray()
    try inBatches(all, to: write) { json, element in
      json.beginObject()
      body(&json, element)
      json.endObject()
    }
    endArray()
  }

  private mutating func inBatches<Element>(
    _ all: [Element], to write: Receiver, _ body: (inout Self, Element) -> Void
  ) throws(Refused) {
    for start in stride(from: 0, to: all.count, by: Self.writeBatchSize) {
      for element in all[start...].prefix(Self.writeBatchSize) { body(&self, element) }
      try write(drain())
    }
  }
}
