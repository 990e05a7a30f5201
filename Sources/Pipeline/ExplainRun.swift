package import Analysis
package import Explaining
package import Input
package import Primitives

/// Runs `Explainer` on a text, standard input, a file, or one line of a file.
package struct ExplainRun {
  private let plan: ExtractionPlan
  private let log: LogKind
  private let layouts: LayoutFile?

  /// Creates a run with patterns that must have been loaded with their samples.
  ///
  /// `log` is the log kind of the lines; `unknown` tries all kinds. `layouts` gives custom line formats by file; all of
  /// them are tried for lines that do not come from a file.
  package init(_ plan: ExtractionPlan, log: LogKind, layouts: LayoutFile? = nil) {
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
    let stream = DiscoveredStream(
      directory: Path("-"), name: "stdin", files: [DiscoveredFile.standardInput])
    // The explainer describes the collector's wrapping of each line, so the wrapping must be kept.
    try explain(
      StreamReader(stream, source: SourceID(0), peels: false),
      Explainer(plan, log: log, formats: layouts?.formats ?? []), body)
  }

  /// Explains every record of a plain or `.gz` file until `body` returns false.
  package func explain(file: String, _ body: (Explanation) -> Bool) throws(InputError) {
    let stream = try stream(file)
    var probe = LogKindProbe(plan.patterns)
    try explain(
      StreamReader(stream, source: SourceID(0)),
      Explainer(plan, log: log, hint: probe.kind(of: stream), file: file), body)
  }

  private func stream(_ file: String) throws(InputError) -> DiscoveredStream {
    let path = Path(file)
    return DiscoveredStream(
      directory: path.parent, name: path.lastComponent.text,
      files: [try DiscoveredFile(named: path, layouts: layouts)])
  }

  private func explain(
    _ reader: consuming StreamReader, _ explainer: consuming Explainer,
    _ body: (Explanation) -> Bool
  ) throws(InputError) {
    var goesOn = true
    var buffer = [UInt8](repeating: 0, count: 64 * 1024)
    while goesOn {
      switch unsafe buffer.withUnsafeMutableBytes({ unsafe reader.read(into: $0) }) {
      case .chunk(let chunk): explainer.consume(Array(buffer[..<chunk.count])) { goesOn = body($0) }
      case .failed(let error): throw error
      case .end: return explainer.finish { _ = body($0) }
      }
    }
  }

  /// Explains the record that contains a line of a plain or `.gz` file, or returns nil if the line is missing or blank.
  /// - Complexity: O(bytes of the file up to the line)
  package func explain(file: String, line: Int) throws(InputError) -> Explanation? {
    let stream = try stream(file)
    guard let (first, bytes) = try record(stream, line) else { return nil }
    var probe = LogKindProbe(plan.patterns)
    var explainer = Explainer(plan, log: log, hint: probe.kind(of: stream), file: file)
    var answer: Explanation?
    let choose = { (made: Explanation) in
      let itsFirst = made.line + first - 1
      guard line >= itsFirst, line < itsFirst + made.lineCount else { return }
      answer = made
      answer?.line = itsFirst
    }
    explainer.consume(bytes, choose)
    explainer.finish(choose)
    return answer
  }

  /// Returns the first line number and the bytes of the record that contains `line`.
  private func record(
    _ stream: DiscoveredStream, _ line: Int
  ) throws(InputError) -> (first: Int, bytes: [UInt8])? {
    var failure: InputError?
    var found: (first: Int, bytes: [UInt8])?
    let fails = { (error: InputError) in
      failure = error
      return false
    }
    RawRecordReader.read(stream, readSize: 64 * 1024, onError: fails) { batch in
      for record in batch.records {
        let first = Int(record.ref.line)
        guard line >= first, line < first + Int(record.lineCount) else { continue }
        found = (first, Array(batch.buffer[Int(record.bytes.start)..<Int(record.bytes.end)]))
      }
      return found == nil
    }
    if let failure { throw failure }
    return found
  }
}
