package import Analysis
import Detectors
package import Explaining
import Primitives

/// Encodes one object per record for `nacoscope explain --format jsonl` (schema/nacoscope.explain-1.schema.json).
package struct ExplanationJSON {
  let clean: RecordRedactor

  /// Encodes an explanation as one line of JSON.
  /// - Complexity: O(size of the record)
  package static func bytes(
    _ made: Explanation, _ options: RenderOptions = RenderOptions()
  ) -> [UInt8] {
    JsonWriter.document("nacoscope.explain/1", openDepth: 0) {
      ExplanationJSON(clean: RecordRedactor(made, options)).write(made, &$0)
    }
  }

  private func write(_ made: Explanation, _ json: inout JsonWriter) {
    json.member("line", clean(made.text))
    json.member("file", made.file.map { clean($0) })
    json.member("number", made.line)
    json.member("lines", made.lineCount)
    var stripped: [(what: String, text: [UInt8])] = []
    let around = made.removedPrefix + made.removedSuffix
    if !around.isEmpty { stripped.append(("around", around)) }
    if made.isRepaired { stripped.append(("retyped", [])) }
    json.objects("stripped", stripped) { json, part in
      json.member("what", part.what)
      json.member("text", clean(part.text))
    }
    json.member("layout", made.isRequest ? "request" : "\(made.layout)")
    json.member("level", made.level == .none ? nil : "\(made.level)".uppercased())
    let first = made.interpretations.first
    json.member("log", first?.logs.first?.name)
    write(first, unknownError: made.unknownError, &json)
    json.objects("others", Array(made.interpretations.dropFirst())) { json, reading in
      json.member("log", reading.logs.first?.name)
      write(reading, &json)
    }
    json.objects("nearest", made.nearest) { json, near in
      json.member("pattern", near.pattern.id)
      json.member("says", Report.Text(en: near.pattern.english, zh: near.pattern.chinese))
      json.member("byte", near.byte)
    }
  }

  /// Writes the members for one pattern match; they are null or empty if there is no match.
  private func write(
    _ reading: Explanation.Interpretation?, unknownError: Explanation.MatchedError? = nil,
    _ json: inout JsonWriter
  ) {
    json.list("logs", reading?.logs ?? []) { $0.string($1.name) }
    json.member("pattern", reading?.pattern.id)
    json.member("kind", reading?.events.first?.kind)
    let pattern = reading?.pattern
    json.member("says", pattern.map { Report.Text(en: $0.english, zh: $0.chinese) })
    json.object("source", pattern) { json, pattern in
      json.member("class", pattern.sourceClass)
      json.member("versions", pattern.versions)
      json.member("file", "\(pattern.file):\(pattern.fileLine)")
    }
    json.objects("fields", reading?.fields ?? []) { json, field in
      json.member("name", clean(field.name))
      json.member("value", clean.value(field))
    }
    json.objects("events", reading?.events ?? []) { json, event in
      EventJSON.members(Redacted(event, clean.options, of: clean.secrets), &json)
    }
    json.member("routine", reading?.isRoutine ?? false)
    json.member("cut", reading?.isTruncated ?? false)
    json.member("frontMissing", reading?.isFrontMissing ?? false)
    json.member("does", reading?.does.map { Report.Text($0) })
    json.object("fault", reading?.fault ?? unknownError) { write($1, &$0) }
    json.object("reason", reading?.reason) { write($1, &$0) }
    json.member("proves", reading?.meaning.map { Report.Text($0.proves) })
    json.member("doesNotProve", reading?.meaning.map { Report.Text($0.doesNot) })
    json.list("rules", reading?.meaning?.rules ?? []) { $0.string($1.rawValue) }
  }

  /// Writes the severity, title, cause and remedy of an error or of its reason.
  private func write(_ match: Explanation.MatchedError, _ json: inout JsonWriter) {
    let fault = match.fault
    json.member("severity", "\(fault.severity)")
    var places = ["node": WordingExplanation.thisNode.text]
    let fields = Dictionary(match.fields.map { ($0.name, clean.value($0)) }) { $1 }
    let remedy = AdviceFormatter.fill(
      Report.Text(en: fault.remedy.en, zh: fault.remedy.zh), places, fields: fields)
    for (name, value) in fields { places[name] = Report.Text(value) }
    for (name, text) in [("title", fault.title), ("cause", fault.cause)] {
      json.member(name, Wording.fill(Report.Text(en: text.en, zh: text.zh), places))
    }
    json.member("remedy", remedy)
    json.member("fixed", fault.fixed.isEmpty ? nil : fault.fixed)
  }
}

/// Encodes an event as JSON members, for both `events` and `explain`.
package enum EventJSON {
  /// Writes `kind`, the subject, `flags` and `fields` into the open object.
  package static func members(_ outgoing: Redacted<ResolvedEvent>, _ json: inout JsonWriter) {
    let event = outgoing.value
    json.member("kind", event.kind)
    json.member("namespace", event.namespace)
    json.member("group", event.group)
    json.member("service", event.service)
    json.member("cluster", event.cluster)
    json.member("instance", event.instance)
    json.member("client", event.client)
    json.member("flags", event.flags)
    json.key("fields")
    fields(outgoing, &json)
  }

  /// Writes the parts of an event as one object.
  package static func fields(_ event: Redacted<ResolvedEvent>, _ json: inout JsonWriter) {
    json.beginObject()
    for part in event.value.parts {
      switch part.value {
      case .text(let text): json.member(part.name, text)
      case .number(let number): json.member(part.name, number)
      case .truth(let truth): json.member(part.name, truth)
      }
    }
    json.endObject()
  }
}

/// Encodes one object per change for `nacoscope follow --format jsonl` (schema/nacoscope.change-1.schema.json).
package enum FindingChangeJSON {
  /// Encodes a change of a finding as one line of JSON, ending with a newline.
  /// - Parameters:
  ///   - finding: the finding to report.
  ///   - change: how the finding changed.
  ///   - evidence: the records it cites, best first.
  ///   - summary: the summary of the finding's incident, if it has one.
  ///   - options: redaction and mask; the output always has both languages.
  /// - Returns: a JSON object.
  /// - Complexity: O(size of the texts)
  package static func line(
    _ finding: Report.Finding, _ change: FindingChange, _ evidence: [Report.Evidence],
    summary: AlertSummary?, _ options: RenderOptions = RenderOptions()
  ) -> String {
    let finding = Redacted(finding, options).value
    let bytes = JsonWriter.document("nacoscope.change/1", openDepth: 0) { json in
      json.member("change", change)
      json.member("at", at: finding.interval.from ?? finding.interval.to)
      json.head(of: finding)
      json.member("title", finding.title)
      json.member("text", finding.text)
      json.member("summary", summary?.text)
      json.member(advice: finding.advice)
      json.object("failedCalls", finding.calls) { $0.summary(of: $1) }
      json.objects("evidence", evidence) { $0.evidence(Redacted($1, options).value) }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
