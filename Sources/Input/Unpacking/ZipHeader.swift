/// The local header of a member of a ZIP archive.
///
/// libarchive converts names to the encoding of the locale, and returns none if that fails. A UTF-8 locale is not installed
/// everywhere, so such a name is read from the header.
///
/// Source: PKWARE's APPNOTE.TXT, 4.3.7.
struct ZipHeader {
  let name: [UInt8]
  /// Whether the member is stored or deflated, which every build of libarchive can read.
  let hasCommonMethod: Bool

  private static let signature: [UInt8] = [0x50, 0x4B, 0x03, 0x04]
  /// Bytes before the name and the extra field.
  private static let fixedBytes = 30

  /// Finds the header that ends at `offset`, where the data of its member begins.
  init?(endingAt offset: Int64, in file: OpenFile) {
    let count = min(Int(offset), ZipHeader.fixedBytes + 2 * Int(UInt16.max))
    guard count >= ZipHeader.fixedBytes,
      let bytes = file.bytes(at: offset - Int64(count), count: count), bytes.count == count
    else { return nil }
    func number(_ i: Int) -> Int { Int(bytes[i]) | Int(bytes[i + 1]) << 8 }
    let start = (0...count - ZipHeader.fixedBytes).last { i in
      bytes[i...].starts(with: ZipHeader.signature)
        && i + ZipHeader.fixedBytes + number(i + 26) + number(i + 28) == count
    }
    guard let start else { return nil }
    name = Array(bytes[(start + ZipHeader.fixedBytes)...].prefix(number(start + 26)))
    hasCommonMethod = [0, 8].contains(number(start + 8))
  }
}
