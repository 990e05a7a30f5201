import CArchive
import Primitives

/// Packs the logs that were found into one `.tar.gz`, each below the name of its node.
///
/// Source: archive_write(3), libarchive 3.6.
@safe
package final class LogArchiveWriter {
  /// The name, size and SHA-256 of each log in the archive.
  package private(set) var members: [(name: String, bytes: Int64, sha256: String)] = []
  /// Files that are not logs, or not text: the archive is meant to be sent to other people.
  package private(set) var excluded: [String] = []
  package private(set) var errors: [InputError]
  private let packed: GzipCompressor
  private let archive: OpaquePointer?
  private let spoolOptions: SpooledInput.SpoolOptions
  private let now: Int

  private static let manifest = "manifest.json"
  private static let maxManifestBytes = 16 << 20
  /// The name of the file with the answers of the nodes.
  package static let registry = "registry.json"
  package static let pods = "pods.json"

  /// Packs the logs, decompressed, with or without their secrets; `now` is in seconds since the epoch.
  /// - Complexity: O(bytes)
  package init(
    _ found: SourceDiscovery, redacts: Bool, place: SpooledInput.SpoolOptions, now: Int64
  ) throws(SystemError) {
    errors = found.errors.filter { !$0.isAboutClientLogsOnly }
    (self.spoolOptions, self.now) = (place, Int(now))
    packed = try GzipCompressor(to: TemporaryFile(in: place.directories))
    unsafe archive = archive_write_new()
    unsafe archive_write_set_format_gnutar(archive)
    // Without blocks, libarchive passes the bytes on without copying them.
    unsafe archive_write_set_bytes_per_block(archive, 0)
    let context = unsafe Unmanaged.passUnretained(packed).toOpaque()
    try check(unsafe archive_write_open(archive, context, nil, compress, nil))
    var taken: Set<Path> = []
    let logs = found.nodes.flatMap { node in node.streams.flatMap(\.files).map { (node.name, $0) } }
    let read = Set(logs.map(\.1.path))
    for (node, file) in logs + found.skipped.map({ ($0.node, $0.file) })
    where taken.insert(file.path).inserted {
      let parts = (file.export == nil ? file.shown : file.path.lastComponent.text).split(
        separator: "/")
      // Outside the nodes, the first directory is the name of the application.
      let isRenamed = parts.count > 1 && !node.isEmpty
      let name = ([node[...]] + parts.dropFirst(isRenamed ? 1 : 0).drop { $0 == node })
        .joined(separator: "/")
      if LogArchiveWriter.isLog(file, isRead: read.contains(file.path)) {
        try add(Self.content(of: file, redacts: redacts), as: PackedFormat.stem(of: name), redacts)
      } else {
        excluded.append(ArchiveIndex.sanitizedName(name) ?? name)
      }
    }
    for node in found.nodes where !members.isEmpty {
      guard let conf = node.confFiles.first else { continue }
      try add(conf, as: "\(node.name)/conf/cluster.conf", redacts)
    }
    for path in found.registries { try add(path, as: LogArchiveWriter.registry, redacts) }
    for path in found.podFiles { try add(path, as: LogArchiveWriter.pods, false) }
  }

  // An archive that is still open writes its end here, so the compressor must outlive it.
  deinit { withExtendedLifetime(packed) { _ = unsafe archive_write_free(archive) } }

  /// Adds a file with these bytes.
  package func add(_ bytes: [UInt8], as wanted: String) throws(SystemError) {
    let name = unusedName(wanted)
    members.append((name, Int64(bytes.count), SHA256.hexadecimal(bytes.span)))
    try pack(bytes, as: name)
  }

  /// Adds the manifest and returns the finished archive.
  package func finish(manifest: [UInt8]) throws(SystemError) -> TemporaryFile {
    try pack(manifest, as: LogArchiveWriter.manifest)
    try check(unsafe archive_write_close(archive))
    try packed.finish()
    return packed.file
  }

  /// Whether a file is a log by its content, its directory or its name; `isRead` says that an analysis would read it.
  private static func isLog(_ file: DiscoveredFile, isRead: Bool) -> Bool {
    let directories = file.shown.split(separator: "/").dropLast()
    // A stored configuration can have any name, group and content.
    let stores: Set<Substring> = ["config-data", "tenant-config-data"]
    guard stores.isDisjoint(with: file.path.text.split(separator: "/")) else { return false }
    switch file.probe.content {
    case .server, .client: return true
    case .text, .undecided, .empty:
      if isRead || directories.last == "logs" { return true }
      return file.isNamedLog
        && (directories.contains("logs") || LogKind.of(fileName: file.shown) != .unknown)
    default: return false
    }
  }

  /// The file's own bytes, or else a copy in which no encoding or broken line hides a secret.
  private static func content(of file: DiscoveredFile, redacts: Bool) -> Path {
    let original = file.originalPath ?? file.path
    guard redacts else { return original }
    // The repair of lines in an unknown layout removes their timestamps.
    return file.probe.isUndated ? file.decodedPath ?? original : file.path
  }

  private func unusedName(_ wanted: String) -> String {
    var name = ArchiveIndex.sanitizedName(wanted) ?? "log"
    while members.contains(where: { $0.name == name }) { name += ".1" }
    return name
  }

  private func add(_ path: Path, as wanted: String, _ redacts: Bool) throws(SystemError) {
    let name = unusedName(wanted)
    let (text, reader) = (
      try TemporaryFile(in: spoolOptions.directories), FileReader(try OpenFile(path), isPlain: true)
    )
    var (hash, redactor, outcome) = (SHA256(), LogRedactor(), FileReader.ReadStatus.more)
    while outcome == .more {
      var bytes: [UInt8]
      (bytes, outcome) = reader.read(256 * 1024)
      if redacts { bytes = redactor.redact(bytes, isLast: outcome != .more) }
      hash.update(bytes.span)
      try text.write(bytes)
    }
    if let reason = outcome.errorKind(at: text.size) {
      errors.append(InputError(path.text, reason))
    }
    members.append((name, text.size, SHA256.hexadecimal(digest: hash.finish())))
    try pack(text, as: name)
  }

  private func pack(_ bytes: [UInt8], as name: String) throws(SystemError) {
    let file = try TemporaryFile(in: spoolOptions.directories)
    try file.write(bytes)
    try pack(file, as: name)
  }

  private func pack(_ file: TemporaryFile, as name: String) throws(SystemError) {
    let entry = unsafe archive_entry_new()
    defer { unsafe archive_entry_free(entry) }
    unsafe archive_entry_set_pathname(entry, name)
    unsafe archive_entry_set_mode(entry, 0o100644)
    unsafe archive_entry_set_size(entry, file.size)
    unsafe archive_entry_set_mtime(entry, now, 0)
    try check(unsafe archive_write_header(archive, entry))
    try check(
      try file.forEachChunk { unsafe archive_write_data(archive, $0, $0.count) >= 0 } ? 0 : -1)
  }

  private func check(_ code: Int32) throws(SystemError) {
    if code < 0 { throw SystemError(unsafe archive_errno(archive)) }
  }

  /// Returns the collection errors recorded in the manifest at `path`.
  static func collectionErrors(inManifest path: Path) -> [InputError] {
    guard let bytes = try? TextFileReader.bytes(of: path, maxManifestBytes),
      let file = try? YamlFile(name: manifest, text: SmallFile.text(bytes))
    else { return [] }
    return (file.root["unread"]?.items ?? []).map { one in
      let kind = InputError.Kind.notCollected(one["reason"]?.text ?? "")
      let node = one["node"].flatMap { $0.isNull ? nil : $0.text }
      return InputError(one["source"]?.text ?? "", node.map { .wholeNode($0, kind) } ?? kind)
    }
  }
}

/// The write callback of libarchive, whose context is a `GzipCompressor`.
private func compress(
  _ archive: OpaquePointer?, _ context: UnsafeMutableRawPointer?, _ bytes: UnsafeRawPointer?,
  _ count: Int
) -> Int {
  guard let context = unsafe context else { return -1 }
  let compressor = unsafe Unmanaged<GzipCompressor>.fromOpaque(context).takeUnretainedValue()
  do throws(SystemError) {
    try unsafe compressor.write(UnsafeRawBufferPointer(start: bytes, count: count))
    return count
  } catch {
    unsafe carchive_set_errno(archive, error.number)
    return -1
  }
}
