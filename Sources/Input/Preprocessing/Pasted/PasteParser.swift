import Primitives

/// Recovers log lines from pasted text by stripping prefixes, joining wrapped lines and unpacking JSON.
///
///     bytes → lines → PastedJSONBuffer → PastedLineExtractor → LineFragmentJoiner → ready
///
/// Memory is bounded by the longest line and JSON document, regardless of the size of the input.
package struct PasteParser: ~Copyable {
  /// A recovered line and the number of the input line on which it starts.
  package struct NumberedLine: Sendable {
    package var number: Int
    package var line: PastedLine
  }

  /// Finished lines that the caller has not collected yet, in order.
  private var ready: [NumberedLine] = []

  private let knowledge: any LineRecognizer
  var search: PastedLineExtractor
  /// The prefix of the previous record.
  private var front: [UInt8] = []
  private var open: [UInt8] = []
  /// The line number at which the current multi-line shell command started.
  private var commandLine: Int?
  /// The incomplete JSON document being collected.
  private var document = PastedJSONBuffer()
  /// Unrecognised lines that may be joined with the next line.
  private var waiting: [NumberedLine] = []
  /// The file named by the latest header line.
  private var section = ""
  /// The number of input lines consumed so far.
  private var count = 0
  private let isWhole: Bool
  private let hasDividers: Bool

  /// The maximum length of a shell command joined from several lines, in bytes.
  private static let longestCommand = 16 * 1024
  /// Matches a curl or wget command that ends in a continuation backslash.
  private static let continued = LineExpression(
    known: #"(?s)(?=.{0,63}(?:curl|wget) ).*(\\)[\r ]*$"#)
  /// The length at which lines are truncated, the same as in the record framer.
  private static let longest = 1024 * 1024

  /// Creates a parser that tries the custom `formats` as well as inferred layouts.
  ///
  /// `isWhole` disables joining wrapped lines. `hasDividers` enables dropping separator lines, which a startup banner
  /// can resemble.
  package init(
    _ knowledge: any LineRecognizer, formats: [LineFormat] = [], isWhole: Bool = false,
    hasDividers: Bool = true
  ) {
    self.knowledge = knowledge
    search = PastedLineExtractor(knowledge, formats)
    self.isWhole = isWhole
    self.hasDividers = hasDividers
  }

  // MARK: input

  /// Consumes the next chunk of input.
  /// - Complexity: O(bytes), plus the pattern lookups for each line
  package mutating func append(_ bytes: [UInt8]) {
    var rest = bytes[...]
    while let end = rest.firstIndex(of: 0x0A) {
      open += rest[..<end]
      rest = rest[(end + 1)...]
      endLine()
    }
    open += rest
    if open.count > PasteParser.longest { open.removeLast(open.count - PasteParser.longest) }
  }

  /// Flushes pending lines and counts one line that the caller handled itself.
  package mutating func skipLine() {
    flush()
    count += 1
  }

  /// Flushes pending lines at the end of an input.
  ///
  /// Another input may follow, with line numbers starting at 1 again.
  package mutating func finish() {
    if !open.isEmpty { endLine(isLast: true) }
    flush()
    commandLine = nil
    section = ""
    front = []
    count = 0
  }

  package mutating func drain() -> [NumberedLine] {
    defer { ready = [] }
    return ready
  }

  /// Extracts the log text from a single line.
  package mutating func find(_ line: [UInt8]) -> PastedLine { search.find(line) }

  // MARK: lines

  private mutating func endLine(isLast: Bool = false) {
    count += 1
    if !isLast, bufferIfContinued() { return }
    let first = commandLine ?? count
    commandLine = nil
    let line = open
    open.removeAll(keepingCapacity: true)
    guard document.isOpen || PastedJSONBuffer.begins(line) else {
      read(line, first)
      return
    }
    let knowledge = knowledge
    switch document.append(line, number: first, { knowledge.beginsRecord($0) }) {
    case .open: break
    case .none: giveUpDocument()
    case .answer(let text):
      let number = document.lines.first?.number ?? first
      document.clear()
      read(text, number)
    case .whole(let found):
      // Single-line JSON is unwrapped like any other line.
      guard document.lines.count > 1 || found.count > 1, !hidesFailure(found) else {
        giveUpDocument()
        return
      }
      let number = document.lines.first?.number ?? first
      let front = PastedLineExtractor.front(ofObject: document.text)
      document.clear()
      emitWaiting()
      for object in found {
        var made = find(search.text(of: object))
        made.front = front + made.front
        made.writer = object.writer
        emit(made, number)
      }
    }
  }

  /// Whether the document is a response with a harmless `message` and a failure in another field.
  private func hidesFailure(_ found: [ExportRecord]) -> Bool {
    found.allSatisfy {
      $0.level.isEmpty && !$0.isWhole && !knowledge.recognizes($0.text)
        && !ErrorHeuristics.reportsFailure($0.message[...])
        && !knowledge.reportsFailure($0.message, isFew: false)
    } && knowledge.reportsFailure(document.text, isFew: false)
  }

  /// Abandons the buffered JSON document and processes its lines individually.
  private mutating func giveUpDocument() {
    let lines = document.lines
    document.clear()
    for line in lines { read(line.text, line.number) }
  }

  /// Processes a line that is not part of a JSON document.
  private mutating func read(_ pasted: [UInt8], _ number: Int) {
    let line = isWhole ? pasted : Array(MarkdownText.withoutLinks(pasted[...]))
    // Any line may have quote marks in front.
    let bare = Array(line.drop { $0 == UInt8(ascii: ">") || $0 == 0x20 })
    if hasDividers, let divider = SeparatorLine(line) ?? SeparatorLine(bare) {
      emitWaiting()
      if case .file(let name) = divider { section = name }
      // A separator ends the previous record.
      emit(PastedLine(text: []), number)
      return
    }
    var made = search.find(line, previousPrefix: front)
    if line != pasted { made.isNormalized = true }
    if hasDividers, !isWhole, !made.isKnown, let caption = Caption(line[...], knowledge) {
      emitWaiting()
      emit(PastedLine(text: [], caption: caption), number)
      return
    }
    if knowledge.beginsRecord(made.text) { front = made.front }
    guard !isWhole, LineFragmentJoiner.isPart(made.text, isKnown: made.isKnown) else {
      emitWaiting()
      emit(made, number)
      return
    }
    // The start of a record never continues an earlier line.
    if knowledge.beginsRecord(made.text) { emitWaiting() }
    let knowledge = knowledge
    if let (from, joined) = LineFragmentJoiner.joined(
      waiting.map(\.line), made, { knowledge.recognizes($0) })
    {
      for other in waiting[..<from] { emit(other.line, other.number) }
      let number = waiting[from].number
      waiting.removeAll()
      emit(joined, number)
    } else if LineFragmentJoiner.mayContinue(made.text) {
      waiting.append(NumberedLine(number: number, line: made))
      if waiting.count > LineFragmentJoiner.maxParts {
        let oldest = waiting.removeFirst()
        emit(oldest.line, oldest.number)
      }
    } else {
      emitWaiting()
      emit(made, number)
    }
  }

  private mutating func flush() {
    giveUpDocument()
    emitWaiting()
  }

  private mutating func emitWaiting() {
    for other in waiting { emit(other.line, other.number) }
    waiting.removeAll()
  }

  private mutating func emit(_ line: PastedLine, _ number: Int) {
    var line = line
    if line.file.isEmpty { line.file = section }
    ready.append(NumberedLine(number: number, line: line))
  }

  /// Buffers the current line and returns true if it is a shell command that continues on the next line.
  private mutating func bufferIfContinued() -> Bool {
    guard open.count < PasteParser.longestCommand,
      let backslash = PasteParser.continued.match(open[...])?[1]
    else { return false }
    open.removeSubrange(backslash.lowerBound...)
    commandLine = commandLine ?? count
    return true
  }
}
