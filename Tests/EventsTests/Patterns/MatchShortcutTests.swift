import Testing

@testable import Events
@testable import Primitives

@Suite("Shortcuts for error storms do not change what matches")
struct MatchShortcutTests {
  private func match(
    _ line: String, in kind: LogKind, at offset: Int, _ matcher: inout PatternMatcher
  ) -> (pattern: PatternIndex?, groups: [ByteRange]) {
    let bytes = [UInt8](repeating: 10, count: offset) + line.utf8
    let found = matcher.match(record: ByteRange(offset, bytes.count), in: bytes.span, kind: kind)
    return (found, found == nil ? [] : (0..<12).map { matcher.group($0) })
  }

  @Test("A repeated message has the same groups at another position, and depends on its log")
  func cachedMessages() throws {
    let set = try ParsedPatterns.set.get()
    var cached = PatternMatcher(set, prefilterThreshold: 0)
    var plain = PatternMatcher(set, prefilterThreshold: .max)
    let logs = [LogKind.alipayJraft, .namingDistro]
    let samples = set.definitions.filter { $0.logs.contains(where: logs.contains) }.flatMap(
      \.samples)
    for offset in [5, 40_000] {
      for sample in samples {
        for log in logs {
          let actual = match(sample.line, in: log, at: offset, &cached)
          let expected = match(sample.line, in: log, at: offset, &plain)
          #expect(actual == expected, "\(sample.line)")
        }
      }
    }
    let savedTries = plain.tries - cached.tries
    #expect(savedTries > 0)
  }

  @Test("A full cache starts again")
  func cacheLimit() {
    var cache = RecordCache<Int>()
    let limit = RecordCache<Int>.maxCount
    for key in 0..<limit { cache[UInt64(key)] = key }
    #expect((0..<limit).allSatisfy { cache[UInt64($0)] == $0 })
    cache[UInt64(limit)] = limit
    #expect((0...limit).compactMap { cache[UInt64($0)] } == [limit])
  }

  @Test("The search for a reason agrees with its anchored expression")
  func unanchoredReasons() throws {
    let set = try ParsedPatterns.set.get()
    var matcher = PatternMatcher(set)
    for reason in set.reasons {
      for text in set[reason].samples.map(\.line) + set[reason].refuses.map(\.line) {
        // The prefix exposes `^.*A|B`, in which the search would no longer anchor `B`.
        let bytes = Array("x \(text)".utf8)
        let end = ByteSearch.find(10, in: bytes.span) ?? bytes.count
        for line in [ByteRange(0, end), ByteRange(end / 3, end), ByteRange(2, max(2, end / 2))] {
          let expected = matcher.matches(reason, record: line, in: bytes.span)
          let actual = matcher.matches(reason: reason, line: line, in: bytes.span, anyCase: false)
          #expect(actual == expected, "\(text)")
        }
      }
    }
  }

  @Test("A keyword is found at every offset, but only within the line")
  func keywordOffsets() {
    let index = KeywordIndex(["disk", "quota exceeded"].map { [ArraySlice($0.utf8)] })
    for offset in 0..<140 {
      let bytes = [UInt8](repeating: 0x2E, count: offset) + "Quota exceeded".utf8
      let found = [(0, bytes.count), (0, bytes.count - 1), (offset + 1, bytes.count)].map {
        index.candidates(in: ByteRange($0, $1), of: bytes.span)
      }
      #expect(found == [[1], [], []])
    }
  }
}
