import CArchive
import Glibc

/// Reads the members of an archive, or a single compressed file, sequentially.
///
/// Source: archive_read(3), libarchive 3.6. Only formats that need no external program are enabled.
@safe
final class ArchiveReader {
  enum NextMember {
    /// A regular file of that name.
    case file(String)
    /// A directory, a link, a device.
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
  /// The first bytes of the member, if `next` has read them to test its method.
  private var firstBytes: [UInt8]?

  private static let readSize = 256 * 1024

  /// Opens the archive at `path`, or returns nil if it is unreadable or its format is unknown.
  init?(_ path: Path) {
    guard let descriptor = try? OpenFile(path), let archive = unsafe archive_read_new() else {
      return nil
    }
    self.descriptor = descriptor
    unsafe self.archive = archive
    unsafe archive_read_support_filter_gzip(archive)
    unsafe archive_read_support_filter_bzip2(archive)
    unsafe archive_read_support_filter_xz(archive)
    unsafe archive_read_support_filter_zstd(archive)
    unsafe archive_read_support_filter_lz4(archive)
    unsafe archive_read_support_format_tar(archive)
    unsafe archive_read_support_format_zip(archive)
    unsafe archive_read_support_format_raw(archive)
    let code = unsafe archive_read_open_fd(archive, descriptor.number, ArchiveReader.readSize)
    guard code == ARCHIVE_OK else { return nil }
  }

  deinit { unsafe archive_read_free(archive) }

  func next() -> NextMember {
    firstBytes = nil
    var entry: OpaquePointer?
    let code = unsafe archive_read_next_header(archive, &entry)
    if code == ARCHIVE_EOF { return .end }
    guard code == ARCHIVE_OK || code == ARCHIVE_WARN, let entry = unsafe entry else {
      return .corrupt
    }
    guard unsafe carchive_is_file(entry) != 0 else { return .other }
    guard unsafe archive_entry_is_encrypted(entry) == 0 else { return .encrypted }
    let isZip = unsafe archive_format(archive) == ARCHIVE_FORMAT_ZIP
    let offset = unsafe archive_filter_bytes(archive, 0)
    let header = isZip ? ZipHeader(endingAt: offset, in: descriptor) : nil
    var name = header?.name ?? []
    if let text = unsafe archive_entry_pathname(entry) ?? archive_entry_pathname_utf8(entry) {
      name = unsafe Array(UnsafeRawBufferPointer(start: text, count: strlen(text)))
    }
    guard !name.isEmpty else { return .unnamed }
    guard name.last != UInt8(ascii: "/") else { return .other }
    if header?.hasCommonMethod == false {
      firstBytes = read()
      if firstBytes == nil { return .unsupportedMethod }
    }
    // Windows writes Chinese names in GBK.
    return .file(String(decoding: ChineseText.asUTF8(name[...]), as: UTF8.self))
  }

  /// Reads up to 256 KiB of the current member; returns an empty array at its end and nil if it is corrupt.
  func read() -> [UInt8]? {
    if let bytes = firstBytes.take() { return bytes }
    var bytes = [UInt8](repeating: 0, count: ArchiveReader.readSize)
    let count = unsafe bytes.withUnsafeMutableBytes {
      unsafe archive_read_data(archive, $0.baseAddress, $0.count)
    }
    guard count >= 0 else { return nil }
    bytes.removeLast(bytes.count - count)
    return bytes
  }
}

/// Archives are read in place, as if they were the directory that was packed.
///
///     logs.tar.gz ── node1/logs/naming-server.log ──▶ a temporary file, listed as logs.tar.gz/node1/logs/naming-server.log
///
/// A member's name is a label only: nothing is ever written under it.
extension InputNormalizer {
  /// The maximum number of members extracted per archive, since each needs a descriptor.
  static let maxMembers = 2_000
  /// The maximum nesting depth of archives.
  static let maxDepth = 3
  /// The maximum length of a member name in bytes; longer names are truncated.
  private static let longestName = 1_024

  /// The supported archive formats, as `FileProbe.form` names them; others need an external program.
  static let archives: Set<String> = ["tar", "zip"]
  static let compressions: Set<String> = ["zstd", "xz", "bzip2", "lz4"]

  /// Extracts an archive's members to temporary files with paths under `name`, recording any errors.
  /// - Complexity: O(bytes)
  func members(of path: Path, named name: Path) -> [DirectoryWalk.FileEntry] {
    SystemCalls.allowOpenFiles(2 * InputNormalizer.maxMembers)
    var budget = budget(of: path)
    return members(of: path, below: name, prefix: "", archive: name, depth: 1, &budget)
  }

  /// Decompresses a single file to a temporary file, or returns nil if its start is corrupt.
  func unpacked(_ path: Path) -> Path? {
    guard let reader = ArchiveReader(path), case .file = reader.next() else {
      errors.append(InputError(path.text, .corruptArchive(members: 0)))
      return nil
    }
    var budget = budget(of: path)
    return extract(reader, as: path, source: path, member: nil, &budget)
  }

  /// The remaining bytes and members that may be extracted from an archive.
  struct ExtractionBudget {
    var bytes: Int64
    var members = InputNormalizer.maxMembers
  }

  private func budget(of path: Path) -> ExtractionBudget {
    ExtractionBudget(bytes: limits.allowed(for: (try? SystemCalls.status(of: path).size) ?? 0))
  }

  private func members(
    of path: Path, below root: Path, prefix: String, archive: Path, depth: Int,
    _ budget: inout ExtractionBudget
  ) -> [DirectoryWalk.FileEntry] {
    guard let reader = ArchiveReader(path) else {
      errors.append(InputError(root.text, .corruptArchive(members: 0)))
      return []
    }
    var found: [DirectoryWalk.FileEntry] = []
    var (unnamed, unsupported) = (0, 0)
    while true {
      switch reader.next() {
      case .end:
        if unnamed > 0 { errors.append(InputError(root.text, .unnamedMembers(unnamed))) }
        guard unsupported > 0 else { return found }
        errors.append(InputError(root.text, .unsupportedMethod(members: unsupported)))
        // Empty files are stored without compression. Alone, they would look like nodes that logged nothing.
        found.removeAll { $0.status.size == 0 }
        return found.contains { DiscoveredFile.isNamedLog($0.path) } ? found : []
      case .unnamed: unnamed += 1
      case .unsupportedMethod: unsupported += 1
      case .other: continue
      case .corrupt:
        errors.append(InputError(root.text, .corruptArchive(members: found.count)))
        return found
      case .encrypted:
        errors.append(InputError(root.text, .encrypted))
        return found
      case .file(let written):
        guard let name = InputNormalizer.sanitizedName(written) else { continue }
        guard budget.members > 0 else {
          errors.append(InputError(root.text, .tooManyMembers(most: InputNormalizer.maxMembers)))
          return found
        }
        budget.members -= 1
        let member = (archive: archive, name: prefix + name)
        guard
          let own = extract(
            reader, as: root.appending(Path(name)), source: root, member: member, &budget)
        else { return found }
        found += entries(own, member.name, archive, depth, &budget)
      }
    }
  }

  /// Returns the entry for a member, or the entries inside it if it is a nested archive.
  private func entries(
    _ own: Path, _ name: String, _ archive: Path, _ depth: Int, _ budget: inout ExtractionBudget
  ) -> [DirectoryWalk.FileEntry] {
    guard let status = try? SystemCalls.status(of: own), let descriptor = try? OpenFile(own) else {
      return []
    }
    if case .otherCompression(let format)? = try? FileProbe(descriptor).content,
      InputNormalizer.archives.contains(format)
    {
      guard depth < InputNormalizer.maxDepth else {
        errors.append(InputError(own.text, .tooDeep(most: InputNormalizer.maxDepth)))
        return []
      }
      return members(
        of: own, below: own, prefix: name + "/", archive: archive, depth: depth + 1, &budget)
    }
    return [DirectoryWalk.FileEntry(path: own, status: status)]
  }

  /// Extracts the current member to a temporary file; records an error and returns nil if a limit is reached.
  private func extract(
    _ reader: ArchiveReader, as path: Path, source told: Path,
    member: (archive: Path, name: String)?,
    _ budget: inout ExtractionBudget
  ) -> Path? {
    do throws(SystemError) {
      let kept = try TemporaryFile(in: spoolOptions.directories, member: member)
      while let bytes = reader.read() {
        if bytes.isEmpty { return Path(path, temporaryFile: kept) }
        budget.bytes -= Int64(bytes.count)
        guard budget.bytes >= 0 else {
          errors.append(InputError(told.text, .archiveExpandsTooFar))
          return nil
        }
        try kept.write(bytes)
      }
      errors.append(InputError(path.text, .corruptArchive(members: 0)))
      return Path(path, temporaryFile: kept)
    } catch {
      errors.append(InputError(told.text, .placeIsFull(errno: error.number, offset: 0)))
      return nil
    }
  }

  /// Sanitises a member name into a safe relative path, or returns nil for hidden files and macOS metadata.
  static func sanitizedName(_ name: String) -> String? {
    let parts = name.utf8.prefix(longestName).split {
      $0 == UInt8(ascii: "/") || $0 == UInt8(ascii: "\\")
    }
    .map { String(decoding: $0, as: UTF8.self) }.filter { $0 != "." && $0 != ".." }
    guard let last = parts.last, !last.hasPrefix("."), parts.first != "__MACOSX" else { return nil }
    return parts.joined(separator: "/")
  }
}
