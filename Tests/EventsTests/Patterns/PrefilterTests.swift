import Primitives
import Testing

@testable import Events

@Suite("Prefilters and caches do not change what matches")
struct PrefilterTests {
  /// Sixty evenly spaced sample lines of the patterns, each followed by a copy with a changed byte and a truncated copy.
  private func variants(of definitions: [PatternDefinition]) -> [[UInt8]] {
    let samples = definitions.flatMap(\.samples)
    return (0..<60).map { samples[$0 * samples.count / 60] }.flatMap { sample -> [[UInt8]] in
      let line = Array(sample.line.utf8)
      guard !line.isEmpty else { return [] }
      // The stable hash picks the same position in every run.
      let index = Int(Fingerprint.of(line.span) % UInt64(line.count))
      var changed = line
      changed[index] ^= index.isMultiple(of: 2) ? 0x20 : 0x01
      return [line, changed, Array(line[..<index])]
    }
  }

  /// The pattern's id and its captured texts; empty without a match.
  private func outcome(
    _ pattern: PatternIndex?, _ matcher: borrowing PatternMatcher, in bytes: [UInt8]
  ) -> [String?] {
    guard let pattern else { return [] }
    var result: [String?] = [matcher.set[pattern].id]
    for number in 0...PatternMatcher.maxGroups {
      let range = matcher.group(number)
      result.append(
        range.exists
          ? String(decoding: bytes[Int(range.start)..<Int(range.end)], as: UTF8.self) : nil)
    }
    return result
  }

  private func match(_ line: [UInt8], _ matcher: inout PatternMatcher) -> [String?] {
    let found = matcher.match(record: ByteRange(0, line.count), in: line.span, kind: .client)
    return outcome(found, matcher, in: line)
  }

  private func reason(_ record: [UInt8], at offset: Int = 0, _ matcher: inout PatternMatcher)
    -> [String?]
  {
    let bytes = [UInt8](repeating: 10, count: offset) + record
    let found = matcher.reason(in: ByteRange(offset, bytes.count), of: bytes.span, isTyped: true)
    return outcome(found, matcher, in: bytes)
  }

  @Test("Application messages match the same pattern with and without the keyword index")
  func applicationMessages() throws {
    let set = try ParsedPatterns.set.get()
    var fast = PatternMatcher(set, prefilterThreshold: 0)
    var slow = PatternMatcher(set, prefilterThreshold: .max)
    let lines = variants(of: set.definitions.filter { $0.logs.contains(.client) })
    for line in lines {
      let (actual, expected) = (match(line, &fast), match(line, &slow))
      #expect(actual == expected)
    }
  }

  @Test("An application's own line is compared with few patterns")
  func ownLine() throws {
    let set = try ParsedPatterns.set.get()
    let line = Array("invoice 4711 sent to the printer".utf8)
    let candidates = set.applicationSearch.candidates(in: ByteRange(0, line.count), of: line.span)
    #expect(candidates.count * 20 < set.dispatch.logs[LogKind.client.index].count)
  }

  @Test(
    "A user's pattern matches whatever its literals",
    arguments: [
      #"^\d+ parcels"#, #"^\d+ p"#, #"^.*s\tleft$"#, "^(?i).*PARCELS", "^.*(?:letters|parcels)",
      #"^(?:1|2)* parcels"#,
    ])
  func userPattern(expression: String) throws {
    var matcher = PatternMatcher(
      try MatcherTests.set([expression], log: "client"), prefilterThreshold: 0)
    let found = match(Array("12 parcels\tleft".utf8), &matcher)
    #expect(found.first == "p0")
  }

  @Test("A reason and its captures are the same when filtered, cached or moved")
  func reasons() throws {
    let set = try ParsedPatterns.set.get()
    var fast = PatternMatcher(set, prefilterThreshold: 0)
    var slow = PatternMatcher(set, prefilterThreshold: .max)
    let lines = variants(of: set.definitions.filter(\.isReason))
    for line in lines {
      slow.reasons = RecordCache()
      slow.lineReasons = RecordCache()
      slow.reasonCandidates = RecordCache()
      let expected = reason(line, &slow)
      let actual = [
        reason(line, &fast), reason(line, at: 7, &fast),
        reason(Array("x\r\n".utf8) + line, at: 3, &fast),
      ]
      #expect(actual == [expected, expected, expected])
    }
  }

  @Test("A line with other digits gets its own reason and captures, not those of an earlier line")
  func otherDigits() throws {
    let set = try ParsedPatterns.set.get()
    var fast = PatternMatcher(set, prefilterThreshold: 0)
    var slow = PatternMatcher(set, prefilterThreshold: .max)
    let samples = set.definitions.filter(\.isReason).flatMap(\.samples).map { Array($0.line.utf8) }
    var changedCount = 0
    for sample in samples.filter({ $0.contains(where: \.isDigit) }).prefix(150) {
      // The changed line comes first, so that it fills the cache for the sample.
      let lines = [sample.map { $0.isDigit ? UInt8(ascii: "7") : $0 }, sample]
      let expected = lines.map { line in
        (slow.reasons, slow.lineReasons) = (RecordCache(), RecordCache())
        slow.reasonCandidates = RecordCache()
        return reason(line, &slow)
      }
      #expect(lines.map { reason($0, &fast) } == expected)
      if expected[0].first != expected[1].first { changedCount += 1 }
    }
    #expect(changedCount > 0)
  }

  @Test("The filter of every built-in reason passes its samples")
  func builtInFilters() throws {
    for definition in try ParsedPatterns.set.get().definitions where definition.isReason {
      guard case .expression(let source) = definition.shape else { continue }
      let filter = TrigramFilter(source)
      for sample in definition.samples {
        let bytes = Array(sample.line.utf8)
        let trigrams = TrigramSet(bytes.span)
        #expect(filter.passes(trigrams), "\(definition.id)")
      }
    }
  }

  @Test("An exception is searched once, although its messages differ")
  func repeatedException() throws {
    var matcher = PatternMatcher(try ParsedPatterns.set.get())
    for job in 0..<20 {
      let found = reason(
        Array("job \(job)\njava.lang.OutOfMemoryError: Java heap space".utf8), &matcher)
      #expect(!found.isEmpty)
    }
    let searched = matcher.searchedLineCount
    #expect(searched == 21)
  }

  @Test(
    "A trigram filter rejects only lines that lack a required literal",
    arguments: [
      ("^.*disk (?:full|gone)", "a disk gone", true),
      ("^.*disk (?:full|gone)", "a disk fine", false),
      ("^(?i:lost) key", "LOST key", true), ("^(?i:lost) key", "last key", false),
      ("^no (?:such )?file", "no file", true), ("^no (?:such |)file", "no file", true),
      ("^ab+cd", "abbbcd", true), ("^ab(?!sent)le", "able", true), (#"^\x41bcd"#, "Abcd", true),
    ])
  func trigrams(expression: String, line: String, passes: Bool) {
    let bytes = Array(line.utf8)
    let trigrams = TrigramSet(bytes.span)
    #expect(TrigramFilter(expression).passes(trigrams) == passes)
  }
}
