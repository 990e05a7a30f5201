import Primitives

/// Writes sorted records to a temporary file, and the source of each line to another.
final class SortedCopyWriter {
  private let file: TemporaryFile
  private let sources: TemporaryFile
  private let firstSource: Int64
  private var pending: (text: [UInt8], sources: [UInt8]) = ([], [])

  /// Creates a writer that appends to `sources`, which several copies can use in turn.
  init(_ file: TemporaryFile, sources: TemporaryFile) {
    (self.file, self.sources, firstSource) = (file, sources, sources.size)
  }

  func append(_ text: ArraySlice<UInt8>, source: Int) throws(SystemError) {
    pending.text += text
    pending.text.append(0x0A)
    let breaks = unsafe text.withUnsafeBytes { unsafe ByteSearch.count(0x0A, in: $0) }
    for _ in 0...breaks { unsafe withUnsafeBytes(of: source) { unsafe pending.sources += $0 } }
    try file.write(&pending.text, atLeast: 256 * 1024)
    try sources.write(&pending.sources, atLeast: 256 * 1024)
  }

  func finish() throws(SystemError) -> (file: TemporaryFile, lineMap: LineMap) {
    try file.write(pending.text)
    try sources.write(pending.sources)
    let size = MemoryLayout<Int>.size
    let lineMap = LineMap { [sources, firstSource] line in
      let place = firstSource + Int64(max(0, line - 1) * size)
      guard let bytes = try? SystemCalls.bytes(sources.number, at: place, count: size),
        bytes.count == size
      else { return line }
      return unsafe bytes.withUnsafeBytes { unsafe $0.loadUnaligned(as: Int.self) }
    }
    return (file, lineMap)
  }
}

extension TemporaryFile {
  /// Writes and empties `buffer` once it has `count` bytes.
  func write(_ buffer: inout [UInt8], atLeast count: Int) throws(SystemError) {
    guard buffer.count >= count else { return }
    try write(buffer)
    buffer.removeAll(keepingCapacity: true)
  }
}
