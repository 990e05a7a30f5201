import CArchive
import Glibc

/// Reads the members of an archive, or a single compressed file, sequentially.
///
/// Source: archive_read(3), libarchive 3.6. Only formats that need no external program are enabled.
@safe
final class ArchiveReader {
  enum NextMember {
    /// A regular file, with its size in bytes if the archive states it, and otherwise 0.
    case file(String, size: Int64)
    case directory(String)
    /// Another name of an earlier file of a tar.
    case hardLink(String, target: String)
    /// A symbolic link or a device.
    case other
    case end
    case corrupt
    case encrypted
    /// A regular file whose name is empty or cannot be read.
    case unnamed
    /// A regular file that is compressed with a method that libarchive lacks, such as Deflate64.
    case unsupportedMethod
  }

  private let archive: OpaquePointer
  private let descriptor: OpenFile
  /// The format of an archive, or nil for a compressed file.
  private let format: PackedFormat?
  /// The result of a read that `read` has yet to return.
  private var peeked: [UInt8]??

  /// The number of the archive that has the current member, from 1.
  ///
  /// A stream can hold several tar archives.
  private(set) var archiveNumber = 1

  static let readSize = 256 * 1024
  private static let tarBlockBytes: Int64 = 512
  /// The longest name in bytes that fits into a tar header.
  private static let tarNameBytes = 100

  /// Whether `next` finds members; otherwise `read` returns the decompressed file.
  var isArchive: Bool { format != nil }

  /// Opens an archive or a compressed file, or returns nil if it is neither or its start is corrupt.
  ///
  /// Only tar is read through a compression. The directory of zip and 7z is at their end.
  convenience init?(_ path: Path) {
    guard let raw = ArchiveReader(path, as: nil), let head = raw.read(PackedFormat.headCount) else {
      return nil
    }
    let isCompressed = unsafe archive_filter_count(raw.archive) > 1
    let format = PackedFormat(head: head[...])
    let isArchive = format == .tar || !isCompressed && (format == .zip || format == .sevenZip)
    guard isArchive || isCompressed else { return nil }
    self.init(path, as: isArchive ? format : nil)
  }

  private init?(_ path: Path, as format: PackedFormat?) {
    guard let descriptor = try? OpenFile(path), let archive = unsafe archive_read_new() else {
      return nil
    }
    self.descriptor = descriptor
    self.format = format
    unsafe self.archive = archive
    unsafe archive_read_support_filter_gzip(archive)
    unsafe archive_read_support_filter_bzip2(archive)
    unsafe archive_read_support_filter_xz(archive)
    unsafe archive_read_support_filter_zstd(archive)
    unsafe archive_read_support_filter_lz4(archive)
    switch format {
    case .tar:
      unsafe archive_read_support_format_tar(archive)
      unsafe archive_read_set_format_option(archive, "tar", "read_concatenated_archives", "1")
    case .zip: unsafe archive_read_support_format_zip(archive)
    case .sevenZip: unsafe archive_read_support_format_7zip(archive)
    default:
      unsafe archive_read_support_format_raw(archive)
      unsafe archive_read_support_format_empty(archive)
    }
    let code = unsafe archive_read_open_fd(archive, descriptor.number, ArchiveReader.readSize)
    guard code == ARCHIVE_OK else { return nil }
    if format == nil, case .end = next() { peeked = [] }
  }

  deinit { unsafe archive_read_free(archive) }

  func next() -> NextMember {
    peeked = nil
    var entry: OpaquePointer?
    let code =
      unsafe format == .sevenZip
      ? carchive_next_header_in_utf8(archive, &entry) : archive_read_next_header(archive, &entry)
    if code == ARCHIVE_EOF { return .end }
    guard code == ARCHIVE_OK || code == ARCHIVE_WARN, let entry = unsafe entry else {
      return unsafe archive_read_has_encrypted_entries(archive) > 0 ? .encrypted : .corrupt
    }
    let isDirectory = unsafe carchive_is_directory(entry) != 0
    if format == .tar, unsafe followsEndOfArchive(entry) { archiveNumber += 1 }
    let target = unsafe Self.bytes(archive_entry_hardlink(entry))
    guard unsafe isDirectory || target != nil || carchive_is_file(entry) != 0 else { return .other }
    guard unsafe archive_entry_is_encrypted(entry) == 0 else { return .encrypted }
    let offset = unsafe archive_filter_bytes(archive, 0)
    let header = format == .zip ? ZipHeader(endingAt: offset, in: descriptor) : nil
    let converted = unsafe Self.bytes(
      archive_entry_pathname(entry) ?? archive_entry_pathname_utf8(entry))
    let name = converted ?? header?.name ?? []
    // Without a UTF-8 locale, libarchive cannot convert every name of 7z.
    guard !name.isEmpty, format != .sevenZip || code == ARCHIVE_OK else {
      return isDirectory ? .other : .unnamed
    }
    let text = Self.text(ofName: name)
    if let target { return .hardLink(text, target: Self.text(ofName: target)) }
    guard !isDirectory, name.last != UInt8(ascii: "/") else { return .directory(text) }
    if header?.hasCommonMethod == false, peek() == nil { return .unsupportedMethod }
    return .file(text, size: unsafe archive_entry_size(entry))
  }

  /// Whether libarchive skipped the two zero blocks that end a tar to reach this entry.
  ///
  /// It does not say so. The entry then took at least two blocks more than its header and an extended header need.
  private func followsEndOfArchive(_ entry: OpaquePointer) -> Bool {
    let start = unsafe archive_read_header_position(archive)
    let blocks = unsafe (archive_filter_bytes(archive, 0) - start) / Self.tarBlockBytes
    guard start > 0, blocks > 1 else { return false }
    let name = unsafe Self.bytes(archive_entry_pathname(entry))
    let target = unsafe Self.bytes(archive_entry_hardlink(entry) ?? archive_entry_symlink(entry))
    let longNames = [name, target].count { ($0?.count ?? 0) > Self.tarNameBytes }
    let isPax = unsafe archive_format(archive) == ARCHIVE_FORMAT_TAR_PAX_INTERCHANGE
    let headerBlocks = 1 + 2 * (isPax ? 1 : longNames)
    return blocks >= headerBlocks + 2
  }

  private static func bytes(_ text: UnsafePointer<CChar>?) -> [UInt8]? {
    guard let text = unsafe text else { return nil }
    return unsafe Array(UnsafeRawBufferPointer(start: text, count: strlen(text)))
  }

  /// Decodes a name; Windows writes Chinese names in GBK.
  private static func text(ofName name: [UInt8]) -> String {
    String(decoding: ChineseText.asUTF8(name[...]), as: UTF8.self)
  }

  var isMemberEmpty: Bool { peek()?.isEmpty == true }

  private func peek() -> [UInt8]? {
    let bytes = read(PackedFormat.headCount)
    peeked = .some(bytes)
    return bytes
  }

  /// Reads the next bytes of the current member; returns an empty array at its end and nil if it is corrupt.
  func read(_ maxCount: Int = ArchiveReader.readSize) -> [UInt8]? {
    if let bytes = peeked.take() { return bytes }
    var bytes = [UInt8](repeating: 0, count: maxCount)
    let count = unsafe bytes.withUnsafeMutableBytes {
      unsafe archive_read_data(archive, $0.baseAddress, $0.count)
    }
    guard count >= 0 else { return nil }
    bytes.removeLast(bytes.count - count)
    return bytes
  }
}
