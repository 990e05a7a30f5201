import Events
import Primitives
import TestSupport
import Testing

@Suite("Error definitions in pattern files are parsed, validated and matched")
struct ErrorDefinitionTests {
  /// Returns a file with one error pattern and one reason pattern, optionally with a line replaced.
  static func file(_ replace: String = "", by with: String = "") -> String {
    let lines = [
      "log: naming-server", "patterns:", "  - id: t.lost", "    says: {en: x, zh: y}",
      "    match: '^lost (?<peer>\\S+)$'", "    trouble:", "      severity: warning",
      "      after: {count: 3, seconds: 30}", "      about: peer", "      unless: [starting]",
      "      title: {en: '{peer} is lost to {node}', zh: '{peer}'}",
      "      cause: {en: c, zh: c}", "      remedy: {en: r, zh: r}",
      "      mistaken: {versions: [1.2.3], title: {en: m, zh: m}, cause: {en: m, zh: m}, remedy: {en: m, zh: m}}",
      "      fixed: 1.2.4", "    source: {class: C, versions: all}", "    samples:",
      "      - line: 'lost 10.0.0.1'", "        fields: {peer: '10.0.0.1'}", "  - id: t.full",
      "    says: {en: x, zh: y}", "    reason: '^.*disk of (?<peer>\\S++) full'",
      "    trouble: {severity: critical, title: {en: full, zh: f}, cause: {en: c, zh: c}, remedy: {en: r, zh: r}}",
      "    source: {class: C, versions: all}", "    samples:",
      "      - line: 'java.io.IOException: disk of a full'", "        fields: {peer: a}",
    ]
    return lines.map { $0.contains(replace) && !replace.isEmpty ? with : $0 }
      .joined(separator: "\n") + "\n"
  }

  @Test("A remedy is worded for the writer of the error")
  func advicePlaceholders() {
    let remedy = Bilingual("Test {this-host}. {server-only}Stop.", "检查{this-host}。{server-only}停止。")
    let expected: [WriterRole?: Bilingual] = [
      nil: Bilingual("Test this host. Stop.", "检查本机。停止。"),
      .server: Bilingual("Test the host of {node}. Stop.", "检查 {node} 所在主机。停止。"),
      .application: Bilingual("Test the host of {node}.", "检查 {node} 所在主机。"),
    ]
    for (writer, text) in expected { #expect(AdvicePlaceholder.fill(remedy, for: writer) == text) }
    for key in ["remedy", "cause"] {
      let file = Self.file("  \(key):", by: "      \(key): {en: '{this-host}', zh: r}")
      #expect(SampleCheckErrors.of(file).isEmpty == (key == "remedy"))
    }
  }

  @Test("The keys of an error definition are parsed")
  func good() throws {
    #expect(SampleCheckErrors.of(Self.file()) == [])
    let file = try PatternFile(
      name: "t.yml", text: Self.file(), vocabulary: PatternFileTests.vocabulary)
    let trouble = try #require(file.patterns.first?.declaredError)
    #expect(trouble.severity == .warning && trouble.count == 3 && trouble.seconds == 30)
    #expect(
      trouble.about == "peer" && trouble.suppressionConditions == [.starting]
        && trouble.fixed == "1.2.4")
    #expect(trouble.hasPlaceholder("peer") && trouble.hasPlaceholder("node"))
    for version in ["1.2.3", "v1.2.3", "1.2.3-OEM"] {
      let there = trouble.adjusted(forVersion: version)
      #expect(there.severity == .notice && there.title.en == "m")
    }
    for version in ["", "1.2.30", "1.2.4"] {
      #expect(trouble.adjusted(forVersion: version) == trouble)
    }
  }

  @Test(
    "An invalid error definition gets a clear message",
    arguments: [
      (
        "severity: warning", "      severity: waning",
        "t.yml:7:17: 't.lost': unknown severity 'waning'; did you mean 'warning'?"
      ),
      (
        "about:", "      about: per",
        "t.yml:9:14: 't.lost': unknown field 'per'; did you mean 'peer'?"
      ),
      (
        "unless:", "      unless: [startin]",
        "t.yml:10:16: 't.lost': unknown condition 'startin'; did you mean 'starting'?"
      ),
      (
        "title: {en: '{peer}", "      title: {en: '{pear}', zh: x}",
        "t.yml:11:14: 't.lost': unknown field 'pear'; did you mean 'peer'?"
      ),
      (
        "after:", "      after: {count: often}",
        "t.yml:8:22: 't.lost': 'often' is not a whole number"
      ),
      (
        "remedy: {en: r, zh: r}}", "    level: ERROR",
        "t.yml:20:5: 't.full': the key 'trouble' is missing"
      ),
    ])
  func wrong(replace: String, with: String, message: String) {
    #expect(PatternFileTests.message(Self.file(replace, by: with)) == message)
  }

  @Test("A reason is found in any line of a record except stack frames")
  func reason() throws {
    let file = try PatternFile(
      name: "t.yml", text: Self.file(), vocabulary: PatternFileTests.vocabulary)
    let set = try PatternSet([file])
    var matcher = PatternMatcher(set)
    func found(_ text: String) -> String? {
      let bytes = Array(text.utf8)
      return matcher.reason(in: ByteRange(0, bytes.count), of: bytes.span).map { set[$0].id }
    }
    #expect(
      found("lost b\n\njava.io.IOException: disk of a full\r\n\tat a.B(C.java:1)") == "t.full")
    #expect(found("disk of a full") == "t.full")
    #expect(found("lost b\n\tat disk of a full") == nil)
    #expect(found("") == nil)
  }

  @Test("Among several reasons the earliest pattern wins, with its fields")
  func surestReason() throws {
    let set = try ParsedPatterns.set.get()
    var matcher = PatternMatcher(set)
    let text = Array(
      """
      org.springframework.jdbc.CannotGetJdbcConnectionException: Failed to obtain JDBC Connection
          at com.example.Orders.load(Orders.java:7)
      Caused by: java.sql.SQLSyntaxErrorException: Unknown column 'c_schema' in 'field list'
      Caused by: java.net.ConnectException: Connection refused
      """.utf8)
    let found = matcher.reason(in: ByteRange(0, text.count), of: text.span)
    let reason = try #require(found)
    #expect(set[reason].id == "reasons.column-missing")
    let name = matcher.group(1)
    #expect(String(decoding: text[Int(name.start)..<Int(name.end)], as: UTF8.self) == "c_schema")
  }

  @Test("A warning outranks a notice, and echoed shell commands are ignored")
  func reasonOfSeveral() throws {
    let set = try ParsedPatterns.set.get()
    var matcher = PatternMatcher(set)
    func reason(_ text: String) -> String? {
      let bytes = Array(text.utf8)
      return matcher.reason(in: ByteRange(0, bytes.count), of: bytes.span).map { set[$0].id }
    }
    let notice = "nacos-0   0/1     CrashLoopBackOff   12         40m"
    let login = "java.sql.SQLException: Access denied for user 'nacos'@'a'"
    #expect(reason(notice) == "reasons-operating.container-ends")
    #expect(reason("\(notice)\n\(login)") == "reasons.database-login")
    #expect(reason("+ echo '\(login)'") == nil)
  }

  @Test("Redaction does not alter any error text")
  func noSecrets() throws {
    let set = try ParsedPatterns.set.get()
    for definition in set.definitions {
      guard let trouble = definition.declaredError else { continue }
      for text in [trouble.title, trouble.cause, trouble.remedy].flatMap({ [$0.en, $0.zh] }) {
        #expect(Redaction.apply(text) == text, "\(definition.id)")
      }
    }
  }

  @Test("The keyword search finds the same reason as trying every expression")
  func reasonSearch() throws {
    let set = try ParsedPatterns.set.get()
    var matcher = PatternMatcher(set)
    let byFrames = Dictionary(grouping: set.reasons) { reason in
      guard case .expression(let source) = set[reason].shape else { return false }
      return source.hasPrefix(#"^.*\bat "#)
    }
    for definition in Sweep.cases(set.definitions.filter(\.isReason), every: 10) {
      for line in definition.samples.map(\.line) + definition.refuses.map(\.line) {
        let bytes = Array(line.utf8)
        let whole = ByteRange(0, bytes.count)
        // Notices rank below warnings, and wrappers rank last.
        func yields(_ reason: PatternIndex) -> Int {
          guard let trouble = set[reason].declaredError else { return 2 }
          return trouble.isWrapper ? 2 : trouble.severity > .notice ? 0 : 1
        }
        let tried = byFrames[line.drop(while: \.isWhitespace).hasPrefix("at ")] ?? []
        let all = tried.filter { matcher.matches($0, record: whole, in: bytes.span) }
        // Within a line, the first reason that is neither a wrapper nor informational ends the search.
        let last = all.firstIndex {
          set[$0].declaredError.map { !$0.isWrapper && $0.severity != .info } ?? false
        }
        let first = all.prefix((last ?? all.count) + 1).min {
          (yields($0), $0.rawValue) < (yields($1), $1.rawValue)
        }
        let found = matcher.reason(in: whole, of: bytes.span)
        #expect(found == first, "\(line)")
      }
    }
  }
}
