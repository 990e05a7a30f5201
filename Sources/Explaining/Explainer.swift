package import Events
package import Input
package import Primitives

/// Explains pasted text or the contents of a file, one record at a time.
///
///     bytes → PastedLines → RecordFramer → Record → patterns of every log → Explanation
///
/// Memory use is bounded by the longest record, regardless of the input size.
package struct Explainer: ~Copyable {
  private let reading: RecordInterpreter
  private var pasted: PasteParser
  private var framer: RecordFramer
  /// The number of lines passed to the `RecordFramer`, used to map its line numbers back to those of the input.
  private var fedLines = 0
  private var fedBytes: Int64 = 0
  /// The input line numbers and cleanup details of the lines that the framer still holds, oldest first.
  private var lineOrigins: [LineOrigin] = []
  private let file: String?
  private let log: LogKind
  private let hint: LogKind

  private struct LineOrigin {
    var fed: Int
    var input: Int
    var line: PastedLine
    var log: LogKind
  }

  /// The framer's read size in bytes; it is fed one line at a time.
  private static let readSize = 4 * 1024
  /// The maximum record length in bytes; longer records are truncated.
  private static let longest = 1024 * 1024

  /// Creates an explainer for lines from `log`; with `unknown`, it tries `hint` first and then all logs.
  ///
  /// Lines from a `file` are assumed to be complete. Pasted lines are read in the first of `formats` that yields a
  /// known line.
  package init(
    _ plan: ExtractionPlan, log: LogKind = .unknown, hint: LogKind = .unknown, file: String? = nil,
    formats: [LineFormat] = []
  ) {
    reading = RecordInterpreter(plan)
    pasted = PasteParser(
      PatternLineRecognizer(reading, log), formats: formats, isWhole: file != nil,
      hasDividers: log != .startOut)
    framer = Explainer.newFramer()
    self.log = log
    self.hint = hint
    self.file = file
  }

  /// Consumes more input and calls `body` with the explanation of each completed record.
  /// - Complexity: O(bytes)
  package mutating func consume(_ bytes: [UInt8], _ body: (Explanation) -> Void) {
    pasted.append(bytes)
    feedReadyLines(body)
  }

  /// Ends the input and explains the remaining records.
  ///
  /// The explainer can then be reused; line numbers restart at 1.
  package mutating func finish(_ body: (Explanation) -> Void) {
    pasted.finish()
    feedReadyLines(body)
    framer.finish()
    explain(body)
    framer = Explainer.newFramer()
    (fedLines, fedBytes) = (0, 0)
    lineOrigins.removeAll()
  }

  private static func newFramer() -> RecordFramer {
    RecordFramer(source: SourceID(0), readSize: readSize, longest: longest)
  }

  private mutating func feedReadyLines(_ body: (Explanation) -> Void) {
    for made in pasted.drain() { feedLine(made.line, made.number, body) }
  }

  /// Passes a cleaned line, which may have been split into several, to the framer.
  private mutating func feedLine(_ line: PastedLine, _ number: Int, _ body: (Explanation) -> Void) {
    let log = LogKind.of(fileName: line.file)
    let parts = line.text.split(separator: 0x0A, omittingEmptySubsequences: false)
    for (index, part) in parts.enumerated() {
      // Each line that was split off may have its own prefix and suffix to remove.
      let text = index > 0 ? pasted.find(Array(part)).text : Array(part)
      fedLines += 1
      if line.isChanged || log != .unknown || fedLines != number {
        lineOrigins.append(LineOrigin(fed: fedLines, input: number, line: line, log: log))
      }
      feed(text + [0x0A], body)
    }
  }

  private mutating func feed(_ bytes: [UInt8], _ body: (Explanation) -> Void) {
    var from = 0
    while from < bytes.count {
      let count = framer.load(bytes[from...])
      framer.cut(file: 0, offset: fedBytes, endsFile: false)
      from += count
      fedBytes += Int64(count)
      explain(body)
    }
  }

  private mutating func explain(_ body: (Explanation) -> Void) {
    for record in framer.batch.records {
      let first = Int(record.ref.line)
      for piece in RecordInterpreter.pieces(of: record, in: framer.batch.buffer) {
        let line = first + piece.line
        let own = lineOrigins.filter { $0.fed >= line && $0.fed < line + piece.lineCount }
        let hint = own.first { $0.log != .unknown }?.log ?? self.hint
        var made = reading.explain(piece, log: log, hint: hint)
        made.file = file
        made.line = own.first { $0.fed == line }?.input ?? line
        // The lines of a record are usually decorated alike, so show only the first one's changes.
        if let first = own.first?.line {
          (made.removedPrefix, made.removedSuffix, made.isRepaired) = (
            first.front, first.trailing, first.isNormalized
          )
        }
        body(made)
      }
      let end = first + Int(record.lineCount)
      lineOrigins.removeAll { $0.fed < end }
    }
  }
}

/// Lets the paste cleaner ask whether a line matches a pattern.
package final class PatternLineRecognizer: LineRecognizer {
  private lazy var reading = make()
  private let make: () -> RecordInterpreter
  private let log: LogKind

  /// Creates a lookup in the patterns of `log`, or of all logs for `unknown`.
  init(_ reading: RecordInterpreter, _ log: LogKind) {
    make = { reading }
    self.log = log
  }

  /// Creates a lookup in the patterns of all logs, deferring its setup until first use.
  package init(_ plan: ExtractionPlan) {
    make = { RecordInterpreter(plan) }
    log = .unknown
  }

  package var samples: [String] { reading.samples }

  package func recognizes(_ text: [UInt8]) -> Bool { reading.knows(text, log) }

  package func log(of line: [UInt8]) -> UInt8? { reading.onlyLog(of: line)?.rawValue }

  package func reportsFailure(_ text: [UInt8], isFew: Bool) -> Bool {
    reading.reportsFailure(text, isFew: isFew)
  }

  package func beginsRecord(_ line: [UInt8]) -> Bool { LogLineLayout(ofLine: line.span) != .plain }
}

/// Matches a pasted line whose beginning is missing, as often happens when text is selected by hand.
///
///     sample    [DISTRO] Receive distro data type: Nacos:Naming:v2:ClientData, key: DistroKey{…}
///     pasted                      ve distro data type: Nacos:Naming:v2:ClientData, key: DistroKey{…}
///                                    └─ found in the sample: the sample supplies the missing beginning
///
/// A permissive pattern would then match any text, so the text must contain words that the pattern requires. Each word
/// is masked in turn, and counts as required if the pattern no longer matches.
struct TruncatedLineMatcher {
  /// The minimum total bytes of required words; in trials on the shipped samples, fewer bytes fitted many patterns.
  private static let minRequiredBytes = 10
  /// The maximum number of leading words to skip, since they may be truncated or differ from the sample's values.
  private static let maxSkippedWords = 4
  private static let longest = 4096

  /// Whether `text` is the end of a match of `pattern`, which is at `index`.
  /// - Complexity: O(samples × words) matches
  static func fits(
    _ text: [UInt8], _ pattern: PatternDefinition, _ index: PatternIndex,
    _ matcher: inout PatternMatcher
  ) -> Bool {
    guard text.count <= longest else { return false }
    let words = text.split(separator: 0x20)
    for word in words.prefix(maxSkippedWords + 1) where word.count > 2 {
      for sample in pattern.samples {
        let line = Array(sample.line.utf8)
        let same = line.split(separator: 0x20).first { $0 == word }
        guard let at = same?.startIndex else { continue }
        let whole = Array(line[..<at]) + text[word.startIndex...]
        guard matches(whole, index, &matcher) else { continue }
        if requiredBytes(whole, from: at, index, &matcher) >= minRequiredBytes { return true }
      }
    }
    return false
  }

  /// Returns the total length of the words after `start` that the pattern needs in order to match.
  private static func requiredBytes(
    _ line: [UInt8], from start: Int, _ index: PatternIndex, _ matcher: inout PatternMatcher
  ) -> Int {
    var count = 0
    for word in line[start...].split(separator: 0x20) {
      var blotted = line
      for i in word.indices { blotted[i] = 0x01 }
      if !matches(blotted, index, &matcher) { count += word.count }
    }
    return count
  }

  private static func matches(
    _ line: [UInt8], _ index: PatternIndex, _ matcher: inout PatternMatcher
  ) -> Bool {
    matcher.matches(index, record: ByteRange(0, line.count), in: line.span)
  }
}
