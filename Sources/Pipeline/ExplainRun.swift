package import Events
package import Explaining
package import Input
package import Primitives

/// Runs `Explainer` on a text, standard input, a file, or one line of a file.
package struct ExplainRun {
  private let plan: ExtractionPlan
  private let log: LogKind
  private let layouts: LayoutFile?
  private let spool: SpooledInput.SpoolOptions

  /// Creates a run with patterns that must have been loaded with their samples.
  ///
  /// `log` is the log kind of the lines; `unknown` tries all kinds. `layouts` gives custom line formats by file; all of
  /// them are tried for lines that do not come from a file.
  package init(
    _ plan: ExtractionPlan, log: LogKind, layouts: LayoutFile?, spool: SpooledInput.SpoolOptions
  ) {
    self.spool = spool
    self.plan = plan
    self.log = log
    self.layouts = layouts
  }

  package func explain(_ text: [UInt8], _ body: (Explanation) -> Void) {
    var explainer = Explainer(plan, log: log, formats: layouts?.formats ?? [])
    explainer.consume(text, body)
    explainer.finish(body)
  }

  /// Explains standard input until it ends or `body` returns false.
  ///
  /// `body` may still be called for records that were already read.
  package func explainStandardInput(_ body: (Explanation) -> Bool) throws(InputError) {
    let input = SpooledInput(spool)
    let source = DecodedSource(input, normalizer: normalizer)
    for file in source.files {
      // The explainer describes the collector's wrapping of each line, so the wrapping must be kept.
      try explain(
        StreamReader(DiscoveredStream(file), source: SourceID(0), peels: false, input: input),
        Explainer(plan, log: log, formats: layouts?.formats ?? []), body)
    }
    if let error = source.errors.first { throw error }
  }

  /// Explains every record of a file, or of the files in an archive, until `body` returns false.
  package func explain(file: String, _ body: (Explanation) -> Bool) throws(InputError) {
    let source = DecodedSource(Path(file), layouts: layouts, normalizer: normalizer)
    var probe = LogKindProbe(plan.patterns)
    for file in source.files {
      let stream = DiscoveredStream(file)
      try explain(
        StreamReader(stream, source: SourceID(0)),
        Explainer(plan, log: log, hint: probe.kind(of: stream), file: file.shown), body)
    }
    if let error = source.errors.first { throw error }
  }

  private var normalizer: InputNormalizer { InputNormalizer(spool, PatternLineRecognizer(plan)) }

  private func explain(
    _ reader: consuming StreamReader, _ explainer: consuming Explainer,
    _ body: (Explanation) -> Bool
  ) throws(InputError) {
    let file = reader.files[0]
    func emit(_ made: Explanation) -> Bool {
      var numbered = made
      numbered.line = file.originalLine(made.line)
      return body(numbered)
    }
    var goesOn = true
    var buffer = [UInt8](repeating: 0, count: 64 * 1024)
    while goesOn {
      switch unsafe buffer.withUnsafeMutableBytes({ unsafe reader.read(into: $0) }) {
      case .chunk(let chunk): explainer.consume(Array(buffer[..<chunk.count])) { goesOn = emit($0) }
      case .failed(let error): throw error
      case .end: return explainer.finish { _ = emit($0) }
      }
    }
  }

  /// Explains the record that contains a line of a file, or returns nil if the line is missing or blank.
  /// - Complexity: O(bytes of the file up to the line)
  package func explain(file: String, line: Int) throws(InputError) -> Explanation? {
    let source = DecodedSource(Path(file), layouts: layouts, normalizer: normalizer)
    guard source.files.count == 1, case let stream = DiscoveredStream(source.files[0]),
      let (first, wanted, bytes) = try record(stream, line)
    else {
      if let error = source.errors.first { throw error }
      return nil
    }
    var probe = LogKindProbe(plan.patterns)
    var explainer = Explainer(plan, log: log, hint: probe.kind(of: stream), file: file)
    var answer: Explanation?
    let choose = { (made: Explanation) in
      let itsFirst = made.line + first - 1
      guard wanted >= itsFirst, wanted < itsFirst + made.lineCount else { return }
      answer = made
      answer?.line = source.files[0].originalLine(itsFirst)
    }
    explainer.consume(bytes, choose)
    explainer.finish(choose)
    return answer
  }

  /// Returns the record that contains `line` of the user's file, with the numbers of its first and that line as read.
  private func record(
    _ stream: DiscoveredStream, _ line: Int
  ) throws(InputError) -> (first: Int, wanted: Int, bytes: [UInt8])? {
    var failure: InputError?
    var found: (first: Int, wanted: Int, bytes: [UInt8])?
    let fails = { (error: InputError) in
      failure = error
      return false
    }
    RawRecordReader.read(stream, readSize: 64 * 1024, onError: fails) { batch in
      for record in batch.records {
        let first = Int(record.ref.line)
        let lines = first..<first + Int(record.lineCount)
        guard found == nil,
          let wanted = lines.first(where: { stream.files[0].originalLine($0) == line })
        else { continue }
        found = (first, wanted, Array(batch.buffer[record.bytes.indices]))
      }
      return found == nil
    }
    if let failure { throw failure }
    return found
  }
}
