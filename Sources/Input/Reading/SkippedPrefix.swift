import Primitives

/// The first records of a file, which are older than the time from which it is read.
package struct SkippedPrefix: Hashable, Sendable {
  /// The length in the decoded content.
  package private(set) var bytes: Int64 = 0
  private(set) var lines: UInt32 = 0

  private static let blockBytes = 128 * 1024
  /// The search ends at a longer line, to bound memory.
  private static let maxLineBytes = 16 << 20
  /// The end of summer time goes back this far; a file that goes back further was joined in another order.
  private static let maxStepBackMs: Int64 = 3_600_000

  init() {}

  /// Finds the first record at or after `begin`, in local log time (ms); nothing is skipped in a file that is out of order.
  ///
  /// A binary search would save little, because the lines must be counted to keep later line numbers correct.
  /// - Complexity: O(bytes skipped), with one timestamp parsed per block
  init(of file: DiscoveredFile, before begin: Int64) {
    guard var newest = file.firstTimestamp, newest < begin,
      let descriptor = try? StreamReader.open(file)
    else { return }
    let reader = FileReader(descriptor, isPlain: !file.isEncoded, reading: file.readOptions)
    var buffer = [UInt8](repeating: 0, count: 2 * Self.blockBytes)
    var carried = 0
    while true {
      if buffer.count < carried + Self.blockBytes { buffer += repeatElement(0, count: carried) }
      let (count, outcome) = unsafe buffer.withUnsafeMutableBytes {
        unsafe reader.read(into: .init(rebasing: $0[carried..<carried + Self.blockBytes]))
      }
      let filled = carried + count
      let end = buffer[..<filled].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
      if let last = Self.lastTimestamp(in: buffer[..<end]) {
        guard last >= newest - Self.maxStepBackMs else {
          self = SkippedPrefix()
          return
        }
        newest = max(newest, last)
      }
      guard newest < begin else {
        extend(by: buffer[..<Self.firstRecord(from: begin, in: buffer[..<end])])
        return
      }
      extend(by: buffer[..<end])
      guard outcome == .more, filled - end < Self.maxLineBytes else { return }
      buffer.replaceSubrange(..<(filled - end), with: Array(buffer[end..<filled]))
      carried = filled - end
    }
  }

  private mutating func extend(by block: ArraySlice<UInt8>) {
    bytes += Int64(block.count)
    let count = unsafe block.withUnsafeBytes { unsafe ByteSearch.count(0x0A, in: $0) }
    lines = UInt32(clamping: Int(lines) + count)
  }

  private static func lastTimestamp(in block: ArraySlice<UInt8>) -> Int64? {
    var rest = block
    while !rest.isEmpty {
      let start = rest.dropLast().lastIndex(of: 0x0A).map { $0 + 1 } ?? rest.startIndex
      if let stamp = LogLineKind(rest[start...]).timestamp { return stamp }
      rest = rest[..<start]
    }
    return nil
  }

  private static func firstRecord(from begin: Int64, in block: ArraySlice<UInt8>) -> Int {
    block.split(separator: 0x0A).first { LogLineKind($0).timestamp ?? .min >= begin }?.startIndex
      ?? block.endIndex
  }
}

extension DiscoveredFile {
  /// Whether a rotated file ends before `begin`, in local log time (ms), given the first timestamp of the next.
  ///
  /// The end of an encoded file is not read.
  func ends(before begin: Int64, nextBegins next: Int64?) -> Bool {
    if let first = firstTimestamp, !isEncoded, let last = lastTimestamp() {
      return first <= last && last < begin
    }
    return next ?? .max < begin
  }

  /// The entry that accounts for the part of this file which is not read.
  func skippedPart(_ prefix: SkippedPrefix, of node: String) -> SkippedFile {
    var part = self
    (part.status.size, part.skippedPrefix) = (prefix.bytes, prefix)
    return SkippedFile(node: node, file: part, reason: .older)
  }

  /// The offset from UTC in the first line of an access log, in minutes.
  package var writtenZone: Int16? { LogLineKind.access(probe.head[...])?.zone }
}

extension DiscoveredStream {
  /// Leaves out the records before `begin`, in local log time (ms).
  ///
  /// - Returns: The rotated files that were removed and the part of the next one that is skipped.
  package mutating func skipRecords(before begin: Int64, of node: String) -> [SkippedFile] {
    let older = zip(files, files.dropFirst()).prefix {
      $0.size == 0 || $0.ends(before: begin, nextBegins: $1.firstTimestamp)
    }
    var skipped = older.filter { $0.0.size > 0 }.map {
      SkippedFile(node: node, file: $0.0, reason: .older)
    }
    files.removeFirst(older.count)
    guard let first = files.first else { return skipped }
    let prefix = SkippedPrefix(of: first, before: begin)
    files[0].skippedPrefix = prefix
    if prefix.bytes > 0 { skipped.append(first.skippedPart(prefix, of: node)) }
    return skipped
  }
}
