import Events
import Input
import Outputs
import Primitives

/// Finds out, before the analysis, whether the servers' logs are the results of a search.
///
/// Whole logs of several kinds have no address, name or word in every line, and most of their lines are routine ones.
/// The first lines of each log are enough to see either.
enum SearchCheck {
  private static let sampleBytes = 16 * 1024
  /// The logs that have lines about every client or service; the others can be about one failing peer alone.
  private static let busyLogs: Set<LogKind> = [
    .access, .namingServer, .namingPush, .namingEvent, .namingDistro, .protocolDistro,
  ]
  /// No search for an address, a service, a level or a message finds lines in all of these, without a term in common.
  private static let mainLogs: Set<LogKind> = [.access, .namingServer, .namingPush]
  /// The words that all routine lines of two whole logs can share.
  private static let routineWords: Set<String> = [
    "info", "debug", "nacos", "naming", "com", "alibaba", "client", "data", "distro", "raft",
    "service", "namespace", "public", "group", "default_group", "name", "ephemeral", "true",
    "false", "revision", "instance", "127.0.0.1",
  ]
  private static let term = LineExpression(
    known: #"(?s).*?((?:\d{1,3}\.){3}\d{1,3}|[A-Za-z][\w-]{2,})"#)

  /// Nil if the logs look whole.
  static func search(in all: [ClassifiedLog]) -> Facts.Search? {
    let logs = all.filter { $0.kind.isServerLog && $0.stream.byteCount > 0 }
    if logs.contains(where: { $0.stream.files.contains(where: \.hasHoles) }) {
      return Facts.Search()
    }
    let kinds = Set(logs.map(\.kind))
    let isFromGrep = logs.contains { $0.stream.files.contains(where: \.isFromGrep) }
    var sample = Sample()
    let canCompare = kinds.count > 1 && !kinds.isDisjoint(with: busyLogs)
    // Access logs come last, because they encode the names of services.
    for log in logs.sorted(on: { $0.kind == .access ? 1 : 0 }, by: <)
    where canCompare && sample.looksFiltered {
      sample.read(log)
    }
    if canCompare, sample.looksFiltered, isFromGrep || !isPaste(logs) {
      return Facts.Search(term: sample.terms?.first.map { InputText($0) })
    }
    guard isFromGrep, !isPaste(logs) else { return nil }
    return Facts.Search(hasRoutineLines: kinds.isSuperset(of: mainLogs))
  }

  /// Nil also for a few lines, since followed logs may only just have begun.
  static func search(inFollowed logs: [ClassifiedLog]) -> Facts.Search? {
    search(in: logs).flatMap { fitOnScreen(logs) ? nil : $0 }
  }

  /// True for a few lines, which somebody has picked as all that matter.
  private static func isPaste(_ logs: [ClassifiedLog]) -> Bool {
    logs.allSatisfy(\.stream.isUserExcerpt) && fitOnScreen(logs)
  }

  private static func fitOnScreen(_ logs: [ClassifiedLog]) -> Bool {
    var count: Int64 = 0
    for log in logs {
      log.read { _, _ in
        count += 1
        return Excerpt.fitsOnScreen(records: count)
      }
    }
    return Excerpt.fitsOnScreen(records: count)
  }

  private struct Sample {
    /// The terms of the first line that all others have too; nil before the first line.
    private(set) var terms: [String]?
    private var hasRoutineLevel = false

    var looksFiltered: Bool { terms?.isEmpty != true || !hasRoutineLevel }

    mutating func read(_ log: ClassifiedLog) {
      RawRecordReader.read(log.stream, readSize: sampleBytes) { batch in
        for record in batch.records where record.timestamp != Record.noTimestamp && looksFiltered {
          if ![.warn, .error, .fatal].contains(record.level) { hasRoutineLevel = true }
          let line = batch.buffer[Int(record.bytes.start)..<Int(record.message.end)]
          // Log platforms ignore the case.
          let text = line.lowercased
          terms = (terms ?? Self.terms(in: line)).filter { term in
            text.contains(ArraySlice(term.utf8).lowercased)
          }
        }
        return batch.records.isEmpty
      }
    }

    /// The addresses and words of a line, the longest first.
    private static func terms(in line: ArraySlice<UInt8>) -> [String] {
      var rest = line
      var found: [String] = []
      while let range = term.match(rest)?[1] {
        let word = String(decoding: rest[range], as: UTF8.self)
        found.append(word)
        // A search for 10.0.0.2 also finds 10.0.0.21.
        if let dot = word.lastIndex(of: ".") {
          found += word[dot...].indices.dropFirst(2).map { String(word[..<$0]) }
        }
        rest = rest[range.upperBound...]
      }
      return found.filter { !routineWords.contains($0.lowercased()) }.sorted(on: \.count, by: >)
    }
  }
}
