package import Explaining
import Primitives

/// Encodes one object per record for `nacoscope explain --format jsonl` (schema/nacoscope.explain-1.schema.json).
package struct ExplanationJSON {
  let clean: Redactor

  /// Encodes an explanation as one line of JSON.
  /// - Complexity: O(size of the record)
  package static func bytes(
    _ made: Explanation, _ options: RenderOptions = RenderOptions()
  ) -> [UInt8] {
    JSONWriter.document("nacoscope.explain/1", Redactor(made, options), openDepth: 0) {
      ExplanationJSON(clean: $0.redactor).write(made, &$0)
    }
  }

  private func write(_ made: Explanation, _ json: inout JSONWriter) {
    json.member("line", clean(made.text))
    json.member("file", made.file.map { InputText($0) })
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
      json.member("says", near.pattern.says)
      json.member("byte", near.byte)
    }
  }

  /// Writes the members for one pattern match; they are null or empty if there is no match.
  private func write(
    _ reading: Explanation.Interpretation?, unknownError: Explanation.MatchedError? = nil,
    _ json: inout JSONWriter
  ) {
    json.list("logs", reading?.logs ?? []) { $0.string($1.name) }
    json.member("pattern", reading?.pattern.id)
    json.member("kind", reading?.events.first?.kind)
    let pattern = reading?.pattern
    json.member("says", pattern.map { $0.says })
    json.object("source", pattern) { json, pattern in
      json.member("class", pattern.sourceClass)
      json.member("versions", pattern.versions)
      json.member("file", "\(pattern.file):\(pattern.fileLine)")
    }
    json.objects("fields", reading?.fields ?? []) { json, field in
      json.member("name", InputText(field.name))
      json.member("value", clean.value(field))
    }
    json.objects("events", reading?.events ?? []) { EventJSON.members($1, &$0) }
    json.member("routine", reading?.isRoutine ?? false)
    json.member("cut", reading?.isTruncated ?? false)
    json.member("frontMissing", reading?.isFrontMissing ?? false)
    json.member("does", reading?.does)
    json.object("fault", reading?.fault ?? unknownError) { write($1, &$0) }
    json.object("reason", reading?.reason) { write($1, &$0) }
    json.member("proves", reading?.meaning?.proves)
    json.member("doesNotProve", reading?.meaning?.doesNot)
    json.list("rules", reading?.meaning?.rules ?? []) { $0.string($1.rawValue) }
  }

  /// Writes the severity, title, cause and remedy of an error or of its reason.
  private func write(_ match: Explanation.MatchedError, _ json: inout JSONWriter) {
    let fault = match.fault
    json.member("severity", "\(fault.severity)")
    for (name, text) in [("title", fault.title), ("cause", fault.cause), ("remedy", fault.remedy)] {
      let message = match.message(text, clean, isAdvice: name == "remedy")
      json.member(name, Redactor.verbatim.both(message))
    }
    json.member("fixed", fault.fixed.isEmpty ? nil : fault.fixed)
  }
}

extension Explanation.MatchedError {
  /// One of the error's texts, with the redacted fields of the line in its placeholders.
  func message(_ text: Bilingual, _ redactor: Redactor, isAdvice: Bool = false) -> Message {
    Message(text) { name in
      guard let field = fields.last(where: { $0.name == name }) else {
        return name == "node" ? WordingExplanation.thisNode.message : nil
      }
      let value = redactor.value(field)
      return RichText(isAdvice ? AdviceFormatter.field(name, value) : value).message
    }
  }
}
