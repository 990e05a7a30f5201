import Input
import Primitives
import Outputs

/// Searches for a report's cited lines and tracks which have been found.
struct CitedLineLocator {
  let evidence: [Facts.Evidence]
  let streams: [DiscoveredStream]
  private(set) var found: [Int: (file: String, line: Int, isMoved: Bool)] = [:]
  /// The cited files that still exist, keyed by their names in the report.
  private(set) var present: [String: DiscoveredFile] = [:]

  /// The file names of the cited lines that have not been found.
  var lost: [String] { missing.map { evidence[$0].file.unredacted } }

  private var missing: [Int] {
    evidence.indices.filter { found[$0] == nil && isCheckable(evidence[$0]) }
  }

  private func isCheckable(_ one: Facts.Evidence) -> Bool {
    !one.sha256.isEmpty && !VerificationRun.isStream(one.file.unredacted)
  }

  /// Checks the cited offsets in files with the cited names, including compressed copies.
  mutating func checkOriginalOffsets() {
    let byName = Dictionary(grouping: streams.flatMap(\.files).flatMap(\.underEachName)) {
      CitedLineLocator.bareName($0.shown)
    }
    for (name, places) in Dictionary(grouping: missing, by: { evidence[$0].file.unredacted }) {
      let alike = (byName[CitedLineLocator.bareName(name)] ?? [])
        .map { (file: $0, common: CitedLineLocator.commonTail($0.shown, name)) }
        .sorted { ($0.common, $1.file.shown) > ($1.common, $0.file.shown) }
      // Accept a file in the same directory, or the only file with that name.
      if let best = alike.first, best.common > 1 || alike.count == 1 || !name.contains("/") {
        present[name] = best.file
      }
      var remaining = places
      for (file, _) in alike where !remaining.isEmpty { read(file, &remaining, name) }
    }
  }

  private mutating func read(_ file: DiscoveredFile, _ places: inout [Int], _ name: String) {
    var readBack = RecordRereader()
    readBack.add(SourceID(0), files: [file])
    let refs = places.map { index in
      RecordRef(
        source: SourceID(0), file: 0, offset: evidence[index].offset,
        length: UInt32(clamping: evidence[index].length), line: 0)
    }
    let texts = readBack.read(refs, cap: CitedRecordSearch.longest)
    let isSame = Path(file.shown).lastComponent == Path(name).lastComponent
    places = zip(places, texts).compactMap { index, text in
      guard let text, SHA256.hexadecimal(text.span) == evidence[index].sha256 else { return index }
      found[index] = (file.shown, evidence[index].line, !isSame)
      return nil
    }
  }

  /// Searches the rotated files of the same log for missing lines, then all other logs for lines whose file is gone.
  mutating func searchOtherFiles(among others: [DiscoveredStream]) {
    let all = streams + others
    let sets = Set(lost.map { DiscoveredStream.name(of: $0) })
    scan(missing, all.filter { sets.contains($0.name) })
    scan(
      missing.filter { present[evidence[$0].file.unredacted] == nil },
      all.filter { !sets.contains($0.name) })
  }

  private mutating func scan(_ places: [Int], _ streams: [DiscoveredStream]) {
    guard !places.isEmpty else { return }
    var search = CitedRecordSearch(places, of: evidence)
    for file in streams.flatMap(\.files) where search.missing > 0 { search.scan(in: file) }
    for (index, there) in search.found { found[index] = there }
  }

  func rows() -> [EvidenceVerification.CheckedLine] {
    evidence.enumerated().map { index, one in
      var row = EvidenceVerification.CheckedLine(
        one, isCheckable(one) ? lostState(one) : .unchecked)
      if let there = found[index] {
        row.state = there.isMoved ? .moved : .holds
        row.foundIn = InputText(there.file)
        row.foundLine = there.line
      }
      return row
    }
  }

  /// Classifies a line that was not found: gone if its file is missing or now starts later, otherwise changed.
  private func lostState(_ one: Facts.Evidence) -> EvidenceVerification.LineStatus {
    guard let file = present[one.file.unredacted] else { return .gone }
    guard let first = file.firstTimestamp, let written = CitedLineLocator.timestamp(one.written)
    else {
      return .changed
    }
    return first > written ? .gone : .changed
  }

  /// Parses a timestamp such as `2026-11-23 07:12:20,427` into ms, as if it were UTC.
  private static func timestamp(_ written: String) -> Int64? {
    let numbers = written.split { !$0.isNumber }.compactMap { Int($0) }
    guard numbers.count >= 6, written.hasPrefix("2") else { return nil }
    return CivilCalendar.milliseconds(numbers)
  }

  /// Returns a file name without its directory and compression suffix.
  private static func bareName(_ file: String) -> String {
    PackedFormat.stem(of: Path(file).lastComponent.text)
  }

  /// Returns the number of trailing components that two paths share; the file name always counts.
  private static func commonTail(_ one: String, _ other: String) -> Int {
    let parts = zip(one.split(separator: "/").reversed(), other.split(separator: "/").reversed())
    return 1 + parts.dropFirst().prefix { $0 == $1 }.count
  }
}
