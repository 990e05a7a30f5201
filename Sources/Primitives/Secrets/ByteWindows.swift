/// Matches windows of four bytes with one table lookup for each byte of a text (the shift-and algorithm).
///
/// A state has four lanes of 16 bits. Bit g of lane n says that the last n + 1 bytes begin a window of group g. The
/// windows of a group share their bit, so mixtures of them match too, as do those of groups that are 16 apart.
struct ByteWindows {
  /// The bytes that each position accepts, in either case; nil or a missing position accepts all.
  typealias Window = [[UInt8]?]

  private var masks = [UInt64](repeating: 0, count: 256)

  init(_ groups: [[Window]]) {
    for (group, windows) in groups.enumerated() {
      for lane in 0..<4 {
        let bit: UInt64 = 1 << (16 * lane + group % 16)
        for window in windows {
          let accepted = lane < window.count ? window[lane] : nil
          for byte in accepted ?? Array(0...255) {
            masks[Int(byte)] |= bit
            if byte.isLetter { masks[Int(byte ^ 0x20)] |= bit }
          }
        }
      }
    }
  }

  @inline(__always)
  func advance(_ state: UInt64, by byte: UInt8) -> UInt64 {
    (state << 16 | 0xFFFF) & masks[Int(byte)]
  }

  @inline(__always)
  static func isMatch(_ state: UInt64) -> Bool { state >> 48 != 0 }
}
