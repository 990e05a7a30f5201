/// Encodes an event as JSON members, for both `events` and `explain`.
package enum EventJSON {
  /// Writes `kind`, the subject, `flags` and `fields` into the open object.
  package static func members(_ event: ResolvedEvent, _ json: inout JSONWriter) {
    json.member("kind", event.kind)
    json.member("namespace", event.namespace)
    json.member("group", event.group)
    json.member("service", event.service)
    json.member("cluster", event.cluster)
    json.member("instance", event.instance)
    json.member("client", event.client)
    json.member("flags", event.flags)
    json.key("fields")
    fields(event, &json)
  }

  /// Writes the parts of an event as one object.
  package static func fields(_ event: ResolvedEvent, _ json: inout JSONWriter) {
    json.beginObject()
    for part in event.parts {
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
  ///
  /// `evidence` is best first, and `summary` is that of the incident. The output always has both languages.
  /// - Complexity: O(size of the texts)
  package static func line(
    _ finding: Facts.Finding, _ texts: ProblemTexts, _ change: FindingChange,
    _ evidence: [Facts.Evidence], summary: AlertSummary?, _ options: RenderOptions = RenderOptions()
  ) -> String {
    let bytes = JSONWriter.document("nacoscope.change/1", Redactor(options), openDepth: 0) { json in
      json.member("change", change)
      json.member("at", at: finding.interval.from ?? finding.interval.to)
      json.head(of: finding)
      json.member("title", texts.title)
      json.member("text", texts.text)
      json.member("summary", summary?.text)
      json.member(advice: texts.advice)
      json.object("failedCalls", finding.calls) { $0.summary(of: $1) }
      json.objects("evidence", evidence) { $0.evidence($1) }
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
