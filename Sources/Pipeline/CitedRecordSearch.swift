import Input
import Primitives
import Outputs

/// Scans files for cited records, identifying them by timestamp and hash.
struct CitedRecordSearch {
  /// Indices into `evidence` of the records to find, keyed by the fingerprint of their first line.
  private var wanted: [UInt64: [Int]] = [:]
  private let evidence: [Facts.Evidence]
  private(set) var found: [Int: (file: String, line: Int, isMoved: Bool)] = [:]
  /// The number of records that have not been found at their cited place.
  private(set) var missing: Int

  /// The maximum number of bytes of a record that its hash covers.
  static let longest = 64 * 1024
  private static let readSize = 1 << 20

  init(_ places: [Int], of evidence: [Facts.Evidence]) {
    self.evidence = evidence
    missing = places.count
    for index in places {
      let one = evidence[index]
      let written = Array((one.written.isEmpty ? one.text.unredacted : one.written).utf8)
      let key =
        one.written.isEmpty
        ? CitedRecordSearch.fingerprint(written[...]) : Fingerprint.of(written.span)
      wanted[key, default: []].append(index)
    }
  }

  /// Scans a file from the start until all records are found or the file ends.
  /// - Complexity: O(bytes)
  mutating func scan(in file: DiscoveredFile) {
    var reader = StreamReader(DiscoveredStream(file), source: SourceID(0))
    var bytes: [UInt8] = []
    var line = 1
    var isOver = false
    while !isOver, missing > 0 {
      let known = bytes.count
      bytes += [UInt8](repeating: 0, count: CitedRecordSearch.readSize)
      let result = unsafe bytes.withUnsafeMutableBytes { buffer in
        unsafe reader.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer[known...]))
      }
      let chunk: FileChunk? = if case .chunk(let chunk) = result { chunk } else { nil }
      isOver = chunk?.endsFile ?? true
      bytes.removeLast(bytes.count - known - (chunk?.count ?? 0))
      let seen = scanLines(bytes, file, line: &line, isLast: isOver)
      bytes.removeFirst(seen)
    }
  }

  /// Checks each line that is followed by enough bytes for a whole record, and returns the number of bytes consumed.
  private mutating func scanLines(
    _ bytes: [UInt8], _ file: DiscoveredFile, line: inout Int, isLast: Bool
  ) -> Int {
    var start = 0
    while start < bytes.count, isLast || start + CitedRecordSearch.longest <= bytes.count {
      let end = ByteSearch.find(0x0A, in: bytes.span, from: start) ?? bytes.count
      if end == bytes.count, !isLast { break }
      compare(bytes, start, end, file, line)
      start = end + 1
      line += 1
    }
    return min(start, bytes.count)
  }

  private mutating func compare(
    _ bytes: [UInt8], _ start: Int, _ end: Int, _ file: DiscoveredFile, _ line: Int
  ) {
    let key = CitedRecordSearch.fingerprint(bytes[start..<end])
    guard let places = wanted[key] else { return }
    for index in places where found[index]?.isMoved != false {
      let length = min(Int(evidence[index].length), CitedRecordSearch.longest)
      guard start + length <= bytes.count,
        SHA256.hexadecimal(Array(bytes[start..<start + length]).span) == evidence[index].sha256
      else { continue }
      // Offsets count only the lines of one log, so in a file with several, a record is found in place only here.
      let (name, number) = file.place(of: line)
      let isMoved =
        number != evidence[index].line
        || Path(name).lastComponent != Path(evidence[index].file.unredacted).lastComponent
      if found[index] == nil || !isMoved { found[index] = (name, number, isMoved) }
      if !isMoved { missing -= 1 }
    }
  }

  /// Returns a hash of the line's timestamp, or of its first bytes if it has none.
  private static func fingerprint(_ line: ArraySlice<UInt8>) -> UInt64 {
    var part = line.prefix(16).prefix { $0 != 0x0A }
    if line.count >= 23, line.first?.isDigit == true, line.dropFirst(4).first == UInt8(ascii: "-") {
      part = line.prefix(23)
    } else if let open = line.firstIndex(of: UInt8(ascii: "[")),
      let close = line[open...].prefix(42).firstIndex(of: UInt8(ascii: "]")),
      line[open...].dropFirst().first?.isDigit == true
    {
      part = line[(open + 1)..<close]
    }
    return Fingerprint.of(part.span)
  }
}
