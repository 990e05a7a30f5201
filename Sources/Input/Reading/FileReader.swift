/// Reads one file sequentially, decompressing gzip, stripping collector wrappers and converting to the Nacos layout.
///
/// Gzip is detected from the first two bytes, wrappers and layouts from the first lines. Offsets refer to the decoded
/// bytes. A growing file can be read again after its end was reached.
final class FileReader {
  enum ReadStatus: Equatable, Sendable {
    /// More data may follow.
    case more
    /// The current end of the file was reached.
    case end
    /// A gzip file that ends inside a member; more may come when it grows.
    case starved
    case corrupt
    /// The limit on expanded bytes was reached.
    case capped
    case failed(SystemError)
  }

  let descriptor: OpenFile
  let limits: ReadLimits
  /// The offset of the next byte in the decoded content.
  private(set) var offset: Int64
  /// Whether the file is compressed or wrapped, or nil until its format is detected.
  var isEncoded: Bool? { isCompressed == true ? true : isBegun ? decoder != nil : nil }
  /// The number of placeholder newlines returned so far for lines that belong to other streams.
  private(set) var fillers = 0
  /// Whether the file starts with the gzip magic number; nil until two bytes were read.
  private var isCompressed: Bool?
  /// Whether the compressed data read so far ends in the middle of a gzip member.
  var isInsideMember: Bool { inflater?.insideMember ?? false }
  private var inflater: GzipDecompressor?
  /// The offset of the next byte to read in the file on disk, before any decoding.
  private(set) var rawOffset: Int64 = 0
  private(set) var unpackedCount: Int64 = 0
  /// What `unread` gave back: a part of a file, and the bytes after it.
  private var replay: (file: TemporaryFile, part: Range<Int64>, rest: ArraySlice<UInt8>)?
  /// The number of decoded bytes to discard to reach the start offset.
  private var toSkip: Int64 = 0
  /// Bytes read ahead and not yet returned.
  private var ahead: [UInt8] = []
  private var aheadAt = 0
  private var isBegun = false
  /// Whether a stream reached EOF; a terminal signals EOF once and would block on another read.
  private var hasEnded = false
  private let isPlain: Bool
  private let options: ReadOptions
  /// Whether the file may grow, so an unterminated wrapped line is held until its newline arrives.
  var grows: Bool
  /// The decoder for collector wrappers, or nil if none has been detected.
  private(set) var decoder: CollectorDecoder?
  /// The final outcome of reading a wrapped file.
  private var finalOutcome: ReadStatus?

  /// The number of leading bytes examined to detect wrappers; a Docker line can be 16 KiB.
  private static let probeCount = 64 * 1024

  /// Creates a reader that starts at `offset` in the decoded content.
  ///
  /// `isPlain` disables wrapper detection. With `grows`, an unterminated wrapped line waits for its newline.
  init(
    _ descriptor: OpenFile, at offset: Int64 = 0, limits: ReadLimits = ReadLimits(),
    isPlain: Bool = false, grows: Bool = false, reading: ReadOptions = ReadOptions()
  ) {
    self.descriptor = descriptor
    self.limits = limits
    self.offset = offset
    self.isPlain = isPlain
    self.grows = grows
    self.options = reading
  }

  /// Fills `buffer` as far as the file goes; a full buffer may be followed by `.end` with no byte.
  /// - Complexity: O(bytes read)
  func read(into buffer: UnsafeMutableRawBufferPointer) -> (count: Int, outcome: ReadStatus) {
    if !isBegun, let outcome = detectFormat() { return (0, outcome) }
    var filled = 0
    while filled < buffer.count {
      let rest = unsafe UnsafeMutableRawBufferPointer(rebasing: buffer[filled...])
      if toSkip > 0 {
        let piece = Int(min(toSkip, Int64(rest.count)))
        let (count, outcome) = unsafe next(UnsafeMutableRawBufferPointer(rebasing: rest[..<piece]))
        toSkip -= Int64(count)
        if outcome != .more { return (filled, outcome) }
        continue
      }
      let (count, outcome) = unsafe next(rest)
      filled += count
      offset += Int64(count)
      if outcome != .more { return (filled, outcome) }
    }
    return (filled, .more)
  }

  /// Reads `count` bytes, or fewer if the file ends or fails.
  /// - Complexity: O(`count`)
  func read(_ count: Int) -> (bytes: [UInt8], outcome: ReadStatus) {
    unsafe FileReader.array(count) { unsafe read(into: $0) }
  }

  /// Reads decompressed bytes with their collector wrappers intact, for copying; use instead of `read`.
  /// - Complexity: O(`count`)
  func readWrapped(_ count: Int) -> (bytes: [UInt8], outcome: ReadStatus) {
    if !isBegun, let outcome = detectFormat() { return ([], outcome) }
    return unsafe FileReader.array(count) {
      unsafe aheadAt == ahead.count ? unpack($0) : drainLookahead($0)
    }
  }

  /// Gives back all that `readWrapped` has returned, of which the first `count` bytes are in `file`.
  func unread(_ file: TemporaryFile, count: Int64, followedBy rest: [UInt8]) {
    replay = (file, 0..<count, rest + ahead[aheadAt...])
    (ahead, aheadAt) = ([], 0)
  }

  private static func array(
    _ count: Int, _ fill: (UnsafeMutableRawBufferPointer) -> (Int, ReadStatus)
  ) -> (bytes: [UInt8], outcome: ReadStatus) {
    var bytes = [UInt8](repeating: 0, count: count)
    let (got, outcome) = unsafe bytes.withUnsafeMutableBytes { unsafe fill($0) }
    bytes.removeLast(count - got)
    return (bytes, outcome)
  }

  // MARK: format detection

  /// Up to 64 KiB from the start of a stream, decompressed but still wrapped, without consuming them.
  ///
  /// Blocks until they arrive: a terminal delivers one line at a time.
  var firstBytes: (bytes: [UInt8], isWhole: Bool) {
    if !isBegun, detectFormat() != nil { return (ahead, true) }
    while ahead.count < FileReader.probeCount, extendLookahead() == .more {}
    return (ahead, ahead.count < FileReader.probeCount)
  }

  /// Whether the file's wrappers name the pod or host that wrote each line; blocks until the first lines arrive.
  var hasLabels: Bool {
    if !isBegun { _ = detectFormat() }
    return decoder?.hasLabels ?? false
  }

  /// Detects compression and wrappers, returning nil on success or the outcome that prevented detection.
  private func detectFormat() -> ReadStatus? {
    if isCompressed == nil, let outcome = detectCompression() { return outcome }
    var isWhole = false
    while true {
      let found = isPlain ? [] : DecodingLayer.layers(of: ahead, isWhole: isWhole, reading: options)
      if let layers = found {
        isBegun = true
        if !layers.isEmpty { decoder = CollectorDecoder(layers, options.lines) }
        if layers.isEmpty, isCompressed == false, descriptor.isSeekable {
          (ahead, rawOffset) = ([], offset)
        } else {
          toSkip = offset
        }
        return nil
      }
      let outcome = extendLookahead()
      if outcome != .more, ahead.isEmpty { return outcome }
      isWhole = outcome != .more || ahead.count == FileReader.probeCount
    }
  }

  /// Reads more bytes into the lookahead buffer.
  private func extendLookahead() -> ReadStatus {
    let (more, outcome) = unsafe FileReader.array(FileReader.probeCount - ahead.count) {
      unsafe unpack($0)
    }
    ahead += more
    return outcome
  }

  /// Detects gzip, returning nil on success or the outcome that prevented detection.
  private func detectCompression() -> ReadStatus? {
    while ahead.count < 2 {
      do throws(SystemError) {
        let position: Int64? = descriptor.isSeekable ? Int64(ahead.count) : nil
        let more = try SystemCalls.readOnce(descriptor.number, at: position, count: 2 - ahead.count)
        if more.isEmpty { break }
        ahead += more
      } catch {
        return .failed(error)
      }
    }
    if ahead.count < 2, descriptor.isSeekable {
      let single = ahead
      ahead = []
      // A single byte is text, unless it could be the start of the gzip magic number.
      if single.isEmpty || single[0] == 0x1F { return .end }
    }
    isCompressed = ahead == [0x1F, 0x8B]
    if isCompressed == true {
      let inflater = GzipDecompressor()
      if !descriptor.isSeekable { inflater.prime(ahead) }
      self.inflater = inflater
    }
    if isCompressed == true || descriptor.isSeekable { ahead = [] }
    rawOffset = 0
    return nil
  }

  // MARK: the steps, innermost last

  /// Reads the next fully decoded bytes into `out`.
  private func next(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus) {
    if decoder != nil { return unsafe unwrap(out) }
    return unsafe aheadAt == ahead.count ? unpack(out) : drainLookahead(out)
  }

  private func drainLookahead(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus) {
    let count = min(ahead.count - aheadAt, out.count)
    unsafe out.copyBytes(from: ahead[aheadAt..<(aheadAt + count)])
    aheadAt += count
    if aheadAt == ahead.count {
      ahead = []
      aheadAt = 0
    }
    return (count, .more)
  }

  private func unwrap(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus) {
    while true {
      if decoder?.isEmpty == false {
        let (count, passed) = unsafe decoder?.drain(out) ?? (0, 0)
        if toSkip == 0 { fillers += passed }
        return (count, .more)
      }
      if let finalOutcome { return (0, finalOutcome) }
      var outcome = ReadStatus.more
      if ahead.isEmpty {
        (ahead, outcome) = unsafe FileReader.array(FileReader.probeCount) { unsafe unpack($0) }
      }
      decoder?.append(ahead[...])
      if outcome != .more, ahead.isEmpty {
        if grows, outcome == .end || outcome == .starved { return (0, outcome) }
        decoder?.finish()
        finalOutcome = outcome
      }
      ahead = []
    }
  }

  private func unpack(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus) {
    if let result = unsafe drainReplay(out) { return result }
    let (count, outcome) = unsafe isCompressed == true ? inflate(out) : plain(out)
    unpackedCount += Int64(count)
    return (count, outcome)
  }

  private func drainReplay(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus)? {
    guard let (file, part, rest) = replay.take(), !part.isEmpty || !rest.isEmpty else { return nil }
    do throws(SystemError) {
      let stored = try SystemCalls.bytes(
        file.number, at: part.lowerBound, count: min(out.count, part.count))
      let bytes = stored + rest.prefix(out.count - stored.count)
      unsafe out.copyBytes(from: bytes)
      replay = (file, part.dropFirst(stored.count), rest.dropFirst(bytes.count - stored.count))
      return (bytes.count, .more)
    } catch {
      return (0, .failed(error))
    }
  }

  private func plain(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus) {
    if hasEnded { return (0, .end) }
    do throws(SystemError) {
      let got = try unsafe SystemCalls.read(
        descriptor.number, at: descriptor.isSeekable ? rawOffset : nil, into: out)
      rawOffset += Int64(got)
      hasEnded = unsafe got == 0 && !out.isEmpty && !descriptor.isSeekable && !grows
      return (got, got == 0 ? .end : .more)
    } catch {
      return (0, .failed(error))
    }
  }

  private func inflate(_ out: UnsafeMutableRawBufferPointer) -> (Int, ReadStatus) {
    guard let inflater else { return (0, .corrupt) }
    let allowed = limits.allowed(for: rawOffset)
    guard unpackedCount < allowed else { return (0, .capped) }
    let capacity = Int(min(Int64(out.count), allowed - unpackedCount))
    return unsafe inflater.read(
      UnsafeMutableRawBufferPointer(rebasing: out[..<capacity]), from: descriptor, at: &rawOffset)
  }
}
