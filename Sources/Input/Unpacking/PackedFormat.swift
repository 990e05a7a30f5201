/// A format of archives or of compression.
///
/// `FileReader` removes one layer of gzip in place, so a probe sees that format only inside another.
package enum PackedFormat: String, Sendable {
  case tar, zip, rar
  case sevenZip = "7z"
  /// Any part of a zip that was split into `logs.z01`, `logs.z02`, … and `logs.zip`.
  case splitZip = "split zip"
  case gzip, zstd, xz, bzip2, lz4, lzip, lzop, compress

  /// Sources: RFC 8878 (zstd), the formats' own documentation, file(1)'s magic(5).
  private static let signatures: [([UInt8], PackedFormat)] = [
    ([0x28, 0xB5, 0x2F, 0xFD], .zstd), ([0xFD, 0x37, 0x7A, 0x58, 0x5A], .xz),
    ([0x42, 0x5A, 0x68], .bzip2), ([0x50, 0x4B, 0x03, 0x04], .zip),
    ([0x04, 0x22, 0x4D, 0x18], .lz4), ([0x37, 0x7A, 0xBC, 0xAF, 0x27, 0x1C], .sevenZip),
    ([0x52, 0x61, 0x72, 0x21, 0x1A, 0x07], .rar), ([0x4C, 0x5A, 0x49, 0x50], .lzip),
    ([0x89, 0x4C, 0x5A, 0x4F, 0x00], .lzop), ([0x1F, 0x9D], .compress), ([0x1F, 0x8B], .gzip),
    ([0x50, 0x4B, 0x07, 0x08], .splitZip),
    // pzstd begins with a skippable frame.
    ([0x50, 0x2A, 0x4D, 0x18], .zstd),
  ]

  /// The number of leading bytes that show the format.
  package static let headCount = 512

  package init?(head: ArraySlice<UInt8>) {
    if let known = Self.signatures.first(where: { head.starts(with: $0.0) }) {
      self = known.1
    } else if head.dropFirst(257).starts(with: "ustar".utf8) {
      self = .tar
    } else {
      return nil
    }
  }

  var isArchive: Bool { [.tar, .zip, .splitZip, .sevenZip, .rar].contains(self) }
  var isSupported: Bool { ![.splitZip, .rar, .lzip, .lzop, .compress].contains(self) }

  private static let extensions: Set<Substring> = [
    "gz", "tgz", "tar", "zip", "xz", "txz", "zst", "tzst", "bz2", "tbz2", "tbz", "7z", "rar", "lz4",
    "lz", "lzo", "Z",
  ]

  /// Returns `name` without the extensions of archives and compression.
  package static func stem(of name: String) -> String {
    var stem = name[...]
    while let dot = stem.utf8.lastIndex(of: UInt8(ascii: ".")),
      extensions.contains(stem[dot...].dropFirst())
    { stem = stem[..<dot] }
    return String(stem)
  }
}
