import Foundation
import TestSupport
import Testing

@Suite(
  "Any stack of collector, encoding, compression and archive gives the answer of the plain logs")
struct FormatStackTests {
  /// Filters from UTF-8.
  private static let encodings = [
    "cat", #"sed 's/$/\r/'"#, #"tr '\n' '\r'"#, "iconv -t GBK", #"sed 's/$/\r/' | iconv -t UTF-16"#,
    #"sed '1s/^/\xEF\xBB\xBF/' | iconv -t UTF-16BE"#, #"sed '1s/^/\xEF\xBB\xBF/'"#,
  ]
  private static let compressions = [
    ("", "cat"), (".gz", "gzip"), (".zst", "zstd"), (".xz", "xz -0"), (".bz2", "bzip2"),
    (".lz4", "lz4"),
  ]
  private static let archives = [
    (".tar", "tar cf"), (".tgz", "tar czf"), (".zip", "zip -r"), (".7z", "7z a -mx1"),
  ]

  /// The logs of a fixture with a Chinese service, and their report.
  private static let originals = ["heartbeat-after-offline", "delete-had-no-effect"].map { name in
    Result {
      let logs = SavedLogs.records(of: Fixture(name)).map { log in
        let records = log.records.map {
          Collector.Record(
            node: $0.node, text: $0.text.replacingOccurrences(of: "orders", with: "订单"))
        }
        return (path: log.path, records: records)
      }
      return try ScratchDirectory.with { folder in
        try write(Collector.plain.save(logs), to: folder)
        return (logs: logs, report: try CommandReport(folder))
      }
    }
  }

  private static func write(_ files: [String: String], to folder: URL) throws {
    for (path, text) in files { try SavedLogs(folder: folder, logs: []).write(text, to: path) }
  }

  /// Draws without replacement, so that consecutive seeds use every choice.
  private static func draw<Choice>(_ choices: [Choice], _ seed: Int, salt: Int) -> Choice {
    var random = SeededRandomGenerator(UInt64(salt << 32 + seed / choices.count))
    return choices.shuffled(using: &random)[seed % choices.count]
  }

  private enum Way: CaseIterable { case named, inDirectory, inArchive, piped }

  @Test(arguments: Sweep.cases(0..<4 * Collector.all.count, keeping: Array(Collector.all.indices)))
  func same(seed: Int) throws {
    let (logs, plain) = try Self.draw(Self.originals, seed, salt: 0).get()
    let collector = Self.draw(Collector.all, seed, salt: 1)
    let encode = Self.draw(Self.encodings, seed, salt: 2)
    let (inner, outer) = (
      Self.draw(Self.compressions, seed, salt: 3), Self.draw(Self.compressions, seed, salt: 4)
    )
    let archive = Self.draw(Self.archives, seed, salt: 5)
    let files = collector.save(logs)
    let packed = "packed/logs" + archive.0 + outer.0
    let script = """
      for f in $(find saved -type f); do cat $f | \(encode) | \(inner.1) >next; rm $f; mv next $f\(inner.0); done
      mkdir packed; \(archive.1) logs\(archive.0) saved; \(outer.1) <logs\(archive.0) >\(packed)
      """
    let single = files.count == 1 ? "saved/" + files.keys.joined() + inner.0 : packed
    try ScratchDirectory.with { folder in
      try Self.write(files, to: folder.appending(path: "saved"))
      try ShellCase.run(script, in: folder)
      for way in Sweep.cases(Way.allCases, keeping: [Self.draw(Way.allCases, seed, salt: 6)]) {
        let source = way == .inDirectory ? "saved" : way == .inArchive ? "packed" : single
        let report = try CommandReport(of: source, in: folder, isPiped: way == .piped)
        let stack: Comment = "\(collector.name), \(way): \(script)"
        #expect(report.nodes == plain.nodes && report.records == plain.records, stack)
        #expect(report.findings == plain.findings && !plain.findings.isEmpty, stack)
        #expect(report.inputProblems.isEmpty, stack)
        #expect(Self.wrongCitations(of: report, in: files) == [], stack)
      }
    }
  }

  /// The cited places at which the saved file lacks the timestamp of the record.
  private static func wrongCitations(of report: CommandReport, in files: [String: String])
    -> [String]
  {
    let lines = files.mapValues { $0.components(separatedBy: "\n") }
    return report.citations.filter { cited in
      let own = lines.first { lines.count == 1 || cited.file.contains($0.key) }?.value
      return own?.dropFirst(cited.line - 1).first?.contains(cited.written) != true
    }.map { "\($0.file):\($0.line)" }
  }
}
