import Events
import Primitives
import TestSupport
import Testing

@Suite("Unmatched lines are grouped by template and counted")
struct UnmatchedLineCounterTests {
  private func fold(_ line: String) -> String {
    let bytes = Array(line.utf8)
    var out: [UInt8] = []
    LineTemplateBuilder.fold(bytes.span, into: &out)
    return String(decoding: out, as: UTF8.self)
  }

  private func ref(_ line: UInt32) -> RecordRef {
    RecordRef(source: SourceID(0), file: 0, offset: 0, length: 0, line: line)
  }

  @Test(
    "Variable parts become placeholders",
    arguments: [
      ("Unknown thing 17 at 10.77.0.3:8848", "Unknown thing <n> at <ip>"),
      (
        "Service{namespace='public', name='orders', revision=12}",
        "Service{namespace=<q>, name=<q>, revision=<n>}"
      ),
      ("id 64f8718e-848b-44f8-b68c-7eaeca1a6d7f done", "id <id> done"),
      ("hash 7eaeca1a6d7f", "hash <id>"), ("takes 68550ms", "takes <n>ms"), ("at 0x1fA0", "at <n>"),
      ("load-17 and load-18", "load-<n> and load-<n>"), ("it didn't", "it didn't"),
      ("didn't see 'a'", "didn't see <q>"), ("open ' quote 3", "open ' quote <n>"),
      ("conn 1795389340448_10.77.0.104_53986", "conn <n>_<ip>_<n>"),
      ("rate 3.5, -2", "rate <n>, -<n>"),
      ("facade decade", "facade decade"), ("{\"ip\":\"10.0.0.1\"}", "{<q>:<q>}"),
      ("a\tb\u{1B}", "a?b?"),
      ("at 2026-11-23 07:30:48", "at <n> <n>"), ("", ""),
    ])
  func folded(line: String, shape: String) {
    #expect(fold(line) == shape)
  }

  private func add(_ lines: some Sequence<String>, to shapes: inout UnmatchedLineCounter) {
    for (i, line) in lines.enumerated() {
      let bytes = Array(line.utf8)
      shapes.add(kind: .namingServer, line: bytes.span, ref: ref(UInt32(i)))
    }
  }

  @Test("Templates are counted and sorted, and the rarest are evicted at capacity")
  func counted() {
    var shapes = UnmatchedLineCounter(capacity: 3)
    #expect(shapes.isEmpty)
    add(["a 1", "b 1", "a 2", "c", "d", "b 7", "a 9", "d"], to: &shapes)
    let sorted = shapes.sorted()
    #expect(sorted.map(\.text) == ["a <n>", "d", "b <n>"])
    #expect(sorted.map(\.count) == [3, 2, 1])
    #expect(sorted.map(\.isExact) == [true, false, false])
    #expect(sorted.map(\.example.line) == [0, 4, 5])
    #expect(shapes.total == 8)
  }

  @Test(
    "A frequent line is found however late it starts, with its count within the error bound",
    arguments: Sweep.cases([0, 5_000, 20_000, 39_000], keeping: [20_000]))
  func frequent(begins: Int) {
    var shapes = UnmatchedLineCounter(capacity: 64)
    // All lines are unique, except that from `begins` on every eighth is the frequent one.
    let lines = (0..<48_000).map { i in
      i >= begins && i % 8 == 0 ? "disk is full" : "plugin \(letters(i)) refused"
    }
    add(lines, to: &shapes)
    let wanted = lines.count { $0 == "disk is full" }
    let found = shapes.sorted().first
    #expect(found?.text == "disk is full")
    #expect((found?.count ?? 0) <= wanted)
    #expect((found?.count ?? 0) >= wanted - lines.count / 32)
    #expect(shapes.total == lines.count)
  }

  /// Encodes a number as letters, so that it is not replaced by a placeholder.
  private func letters(_ number: Int) -> String {
    String(String(number).map { Character(UnicodeScalar($0.asciiValue.map { $0 + 49 } ?? 97)) })
  }

  @Test("Secrets are redacted before folding, unless redaction is off")
  func secrets() {
    let line = "connect jdbc:mysql://10.0.0.5/nacos?password=Made7Up9&x=1"
    for (redacts, text) in [
      (true, "connect jdbc:mysql://<ip>/nacos?password=***&x=<n>"),
      (false, "connect jdbc:mysql://<ip>/nacos?password=Made<n>Up<n>&x=<n>"),
    ] {
      var shapes = UnmatchedLineCounter(redacts: redacts)
      add([line], to: &shapes)
      #expect(shapes.sorted().map(\.text) == [text])
    }
  }

  @Test("Templates are kept per log and use only the first bytes of a line")
  func kinds() {
    var shapes = UnmatchedLineCounter()
    let text = String(repeating: "x", count: UnmatchedLineCounter.lineBytes)
    for tail in ["", "y", " 17"] {
      let bytes = Array((text + tail).utf8)
      shapes.add(kind: .nacos, line: bytes.span, ref: ref(0))
      shapes.add(kind: .access, line: bytes.span, ref: ref(0))
    }
    #expect(shapes.sorted().map(\.kind) == [.access, .nacos])
    #expect(shapes.sorted().map(\.count) == [3, 3])
  }

  @Test(
    "Merged counts equal joint counts, and never overcount after evictions"
  )
  func merged() {
    let lines = (0..<40).map { "\(letters($0 % 7)) x" }
    for capacity in [8, 5] {
      var whole = UnmatchedLineCounter(capacity: capacity)
      var early = UnmatchedLineCounter(capacity: capacity)
      var late = UnmatchedLineCounter(capacity: capacity)
      add(lines, to: &whole)
      add(lines[..<20], to: &early)
      add(lines[20...], to: &late)
      early.merge(late)
      #expect(early.total == 40)
      if capacity == 8 {
        #expect(early.sorted().map(\.text) == whole.sorted().map(\.text))
        #expect(early.sorted().map(\.count) == whole.sorted().map(\.count))
        #expect(early.sorted().allSatisfy { $0.isExact })
      } else {
        #expect(early.sorted().allSatisfy { $0.count <= 6 && !$0.isExact })
      }
    }
  }

  @Test("An excerpt is truncated at a character boundary")
  func excerpt() {
    let bytes = Array("ab中文".utf8)
    for (limit, text) in [
      (8, "ab中文"), (7, "ab中"), (6, "ab中"), (5, "ab中"), (4, "ab"), (2, "ab"), (0, ""), (-1, ""),
    ] {
      let found = RecordExcerpt.text(bytes.span, limit: limit)
      #expect(found.text == text)
      #expect(found.cutBytes == bytes.count - text.utf8.count)
    }
    let broken: [UInt8] = [97, 0xFF, 0x80, 0x80, 0x80, 0x80, 98]
    #expect(RecordExcerpt.text(broken.span).text == "a\u{FFFD}\u{FFFD}\u{FFFD}\u{FFFD}\u{FFFD}b")
    #expect(RecordExcerpt.text(broken.span, limit: 5).cutBytes <= 5)
  }

  @Test("An excerpt never ends inside a secret that only later text identifies")
  func excerptOfSecret() {
    let bytes = Array("redis://:madeupword@host:6379 and password=madeupword x".utf8)
    for limit in 9..<20 {
      #expect(RecordExcerpt.text(bytes.span, limit: limit).text == "redis://:", "\(limit)")
    }
    #expect(RecordExcerpt.text(bytes.span, limit: 20).text == "redis://:madeupword@")
    // This secret is recognisable by its prefix, so it may be cut.
    #expect(RecordExcerpt.text(bytes.span, limit: 48).text.hasSuffix("password=madeu"))
  }
}
