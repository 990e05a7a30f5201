import Primitives

/// Recognises the later parts of a split zip.
///
/// Only the first part begins with a signature.
///
/// Source: PKWARE's APPNOTE.TXT, 4.3.16 and 8.3.
enum SplitZip {
  private static let endSignature: [UInt8] = [0x50, 0x4B, 0x05, 0x06]
  /// The size of the record that ends a zip, without its comment.
  private static let endBytes = 22
  /// The bytes that are searched for that record, which allows for a short comment.
  private static let searchedBytes = 1_024
  private static let partName = LineExpression(known: #"(?s).+\.[zZ]\d{2,3}\z"#)

  /// Whether a file is named like a part other than the last.
  static func isPartName(_ path: Path) -> Bool {
    partName.match(path.lastComponent.bytes[...]) != nil
  }

  /// Whether a file ends like a zip whose members begin in earlier parts.
  static func isLastPart(_ file: OpenFile) -> Bool {
    guard let size = file.status?.size,
      let tail = file.bytes(before: size, maxCount: searchedBytes),
      tail.count >= endBytes
    else { return false }
    func number(_ i: Int) -> Int { Int(tail[i]) | Int(tail[i + 1]) << 8 }
    let start = (0...tail.count - endBytes).last { i in
      tail[i...].starts(with: endSignature) && i + endBytes + number(i + 20) == tail.count
    }
    // Zip64 may write the highest value in place of any part number.
    return start.map { (1..<Int(UInt16.max)).contains(number($0 + 4)) } ?? false
  }
}
