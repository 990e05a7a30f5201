import Primitives

/// Sorts records within bounded memory: it writes sorted runs to a temporary file, and merges them.
final class RecordSorter {
  struct Key: BitwiseCopyable {
    var group: Int32
    var major: Int64
    var minor: Int64 = 0
    /// The position in the input, which decides ties.
    fileprivate var sequence: Int64 = 0

    init(group: Int = 0, _ major: Int64, _ minor: Int64 = 0) {
      (self.group, self.major, self.minor) = (Int32(group), major, minor)
    }
  }

  /// What is stored in front of a record's text.
  struct Header: BitwiseCopyable {
    var key: Key
    /// The place in the input, as a `LineMap` gives it.
    var source: Int
    /// Values for the caller.
    var stamp: Int64 = 0
    var tag: UInt8 = 0
    fileprivate var length: Int32 = 0

    init(_ key: Key, source: Int) { (self.key, self.source) = (key, source) }
  }

  /// Whether ties go to the later record; asked once, when the first run is sorted.
  var reversesTies: () -> Bool = { false }
  private lazy var direction: Int64 = reversesTies() ? -1 : 1
  private let directories: [String]
  private let runBytes: Int
  private var entries: [(header: Header, start: Int)] = []
  private var texts: [UInt8] = []
  private var count: Int64 = 0
  private var file: TemporaryFile?
  private var runs: [Range<Int64>] = []

  private static let headerSize = MemoryLayout<Header>.size
  private static let chunkSize = 64 * 1024

  init(in directories: [String], runBytes: Int = 32 << 20) {
    self.directories = directories
    self.runBytes = runBytes
  }

  func append(_ header: Header, _ text: ArraySlice<UInt8>) throws(SystemError) {
    var header = header
    (header.key.sequence, header.length) = (count, Int32(text.count))
    count += 1
    entries.append((header, texts.count))
    texts += text
    if texts.count + entries.count * Self.headerSize >= runBytes { try writeRun() }
  }

  /// Passes on all records in order, and frees them.
  /// - Complexity: O(n log n)
  func drain(_ body: (Header, ArraySlice<UInt8>) throws(SystemError) -> Void) throws(SystemError) {
    defer { (entries, texts, file, runs) = ([], [], nil, []) }
    guard let file else { return try forEachInMemory(body) }
    try writeRun()
    (entries, texts) = ([], [])
    let direction = direction
    // Sorted with the next record last.
    var queue: [Run] = []
    func enqueue(_ run: Run) throws(SystemError) {
      guard try run.advance(in: file) else { return }
      let place = queue.partitioningIndex {
        Self.precedes($0.header.key, run.header.key, direction)
      }
      queue.insert(run, at: place)
    }
    for range in runs { try enqueue(Run(range)) }
    while let run = queue.popLast() {
      try body(run.header, run.text)
      try enqueue(run)
    }
  }

  private static func precedes(_ a: Key, _ b: Key, _ direction: Int64) -> Bool {
    (a.group, a.major, a.minor, a.sequence * direction)
      < (b.group, b.major, b.minor, b.sequence * direction)
  }

  private func forEachInMemory(_ body: (Header, ArraySlice<UInt8>) throws(SystemError) -> Void)
    throws(SystemError)
  {
    let direction = direction
    entries.sort { Self.precedes($0.header.key, $1.header.key, direction) }
    for (header, start) in entries { try body(header, texts[start..<start + Int(header.length)]) }
  }

  private func writeRun() throws(SystemError) {
    if file == nil { file = try TemporaryFile(in: directories) }
    guard let file else { return }
    var pending: [UInt8] = []
    try forEachInMemory { header, text throws(SystemError) in
      unsafe withUnsafeBytes(of: header) { unsafe pending += $0 }
      pending += text
      try file.write(&pending, atLeast: Self.chunkSize)
    }
    try file.write(pending)
    runs.append((runs.last?.upperBound ?? 0)..<file.size)
    entries.removeAll(keepingCapacity: true)
    texts.removeAll(keepingCapacity: true)
  }

  /// The reader of one sorted run.
  private final class Run {
    private(set) var header = Header(Key(0), source: 0)
    var text: ArraySlice<UInt8> { buffer.prefix(Int(header.length)) }
    private var unread: Range<Int64>
    private var buffer: ArraySlice<UInt8> = []

    init(_ range: Range<Int64>) { unread = range }

    /// Moves to the next record, and returns false at the end.
    func advance(in file: TemporaryFile) throws(SystemError) -> Bool {
      buffer = buffer.dropFirst(Int(header.length))
      guard try load(headerSize, from: file) else { return false }
      header = unsafe buffer.withUnsafeBytes { unsafe $0.loadUnaligned(as: Header.self) }
      buffer = buffer.dropFirst(headerSize)
      return try load(Int(header.length), from: file)
    }

    private func load(_ count: Int, from file: TemporaryFile) throws(SystemError) -> Bool {
      guard buffer.count < count else { return true }
      let size = min(max(count, chunkSize), unread.count)
      let more = try SystemCalls.bytes(file.number, at: unread.lowerBound, count: size)
      (buffer, unread) = (ArraySlice(Array(buffer) + more), unread.dropFirst(size))
      return buffer.count >= count
    }
  }
}
