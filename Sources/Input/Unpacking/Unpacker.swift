import Primitives

/// Decompresses and unpacks a file, and whatever is packed inside it, into temporary files.
///
///     naming-server.log.xz ──▶ a file, listed under the same path
///     logs.tar.xz          ──▶ a directory, with files such as logs.tar.xz/node1/logs/naming-server.log
///
/// A member's name is a label only: nothing is ever written under it.
struct Unpacker {
  /// The maximum number of members that are stored, each with a descriptor: a month of daily logs of seven nodes.
  static let maxMembers = 5_000
  /// The number of empty members that are listed; further ones have no lines to lose.
  private static let maxEmptyMembers = 1_000
  /// The maximum number of entries of any kind, whose names are held in memory.
  private static let maxEntries = 500_000
  /// The maximum nesting depth of archives.
  private static let maxDepth = 3

  private(set) var listing = DirectoryWalk()
  private let directories: [String]
  private var bytesLeft: Int64
  private var counts = (members: 0, empty: 0, entries: 0)
  /// Whether a limit or a full disk has ended the work.
  private var isStopped = false

  /// Unpacks the file at `path` into the first writable one of `directories`.
  /// - Complexity: O(bytes)
  init(_ path: Path, in directories: [String]) {
    self.directories = directories
    bytesLeft = ReadLimits().allowed(for: (try? SystemCalls.status(of: path).size) ?? 0)
    unpack(path, depth: 0)
    listing.finish()
  }

  /// Lists a file as it is, or else what is packed in it.
  private mutating func add(_ path: Path, depth: Int) {
    if FileProbe.form(ofFile: path)?.isPacked == true { return unpack(path, depth: depth) }
    guard let status = try? SystemCalls.status(of: path) else { return }
    listing.add(DirectoryWalk.FileEntry(path: path, status: status))
  }

  private mutating func unpack(_ path: Path, depth: Int) {
    guard !isStopped else { return }
    guard let reader = ArchiveReader(path) else { return report(path, .corruptArchive(members: 0)) }
    guard reader.isArchive else {
      if let file = store(reader, as: path, from: path) { add(file, depth: depth) }
      return
    }
    guard depth < Self.maxDepth else { return report(path, .tooDeep(most: Self.maxDepth)) }
    let (files, folders) = extractListed(reader, path)
    if files.count == 1, let content = files[0].temporaryFile, Self.isNamed(path, after: files[0]) {
      return add(Path(path, temporaryFile: content), depth: depth + 1)
    }
    listing.addArchive(Path(path.bytes), directories: folders)
    for file in files { add(file, depth: depth + 1) }
  }

  /// Whether an archive only compresses its member, as logback's `naming-server.log.2026-11-22.0.zip` does.
  private static func isNamed(_ archive: Path, after member: Path) -> Bool {
    let stem = Path(PackedFormat.stem(of: archive.lastComponent.text))
    let isLog = DiscoveredFile.isNamedLog(stem) || LogKind.of(fileName: stem.text) != .unknown
    return stem == member.lastComponent
      || isLog && member.parent == archive
        && LogFileName(stem).baseName == LogFileName(member).baseName
  }

  /// Stores the members that the listing of a directory would have, and returns them with their directories.
  ///
  /// Whether a member is ignored can depend on later ones. Doubtful members are therefore passed over, and the archive
  /// is read again in the rare case that one of them is needed. The same goes for hard links, which have no content, and
  /// for a stream whose archives turn out to need a directory each.
  private mutating func extractListed(
    _ reader: ArchiveReader, _ archive: Path, separatesArchives: Bool = false
  ) -> (files: [Path], directories: [Path]) {
    let before = (bytesLeft, counts, listing.errors)
    let empty = ArchiveIndex(separatesArchives: separatesArchives)
    var (files, index) = extract(reader, archive, into: empty) {
      empty.paths(of: $0).filter { !ArchiveIndex.mayIgnore($0) }
    }
    if index.repeatsNames, let again = ArchiveReader(archive) {
      (files, isStopped, (bytesLeft, counts, listing.errors)) = ([], false, before)
      return extractListed(again, archive, separatesArchives: true)
    }
    let (complete, listed) = (index, index.listedFiles)
    if !isStopped,
      listed.contains(where: ArchiveIndex.mayIgnore) || !listed.isDisjoint(with: index.linkNames),
      let again = ArchiveReader(archive)
    {
      (files, (bytesLeft, counts, listing.errors)) = ([], before)
      (files, index) = extract(again, archive, into: empty) {
        complete.paths(of: $0).filter(listed.contains)
      }
    }
    return (files, index.listedDirectories.map(archive.appending))
  }

  /// Stores each file under the names that `wantedNames` returns for it.
  private mutating func extract(
    _ reader: ArchiveReader, _ archive: Path, into empty: ArchiveIndex,
    wantedNames: (ArchiveIndex.Member) -> [Path]
  ) -> ([Path], ArchiveIndex) {
    var files: [Path] = []
    var index = empty
    var (unnamed, unsupported) = (0, 0)
    entries: while !isStopped {
      switch reader.next() {
      case .end: break entries
      case .corrupt:
        report(archive, .corruptArchive(members: files.count))
        break entries
      case .encrypted:
        report(archive, .encrypted)
        break entries
      case .unnamed: unnamed += 1
      case .unsupportedMethod: unsupported += 1
      case .other: break
      case .directory(let name): index.addDirectory(.init(name, in: reader.archiveNumber))
      case .hardLink(let name, let target):
        index.addLink(.init(name, in: reader.archiveNumber), to: target)
      case .file(let written, let size):
        let member = ArchiveIndex.Member(written, in: reader.archiveNumber)
        index.addFile(member)
        let names = wantedNames(member)
        guard let name = names.first else {
          // Passing over a member of a compressed archive takes as long as reading it.
          spend(size, on: archive)
          break
        }
        guard let content = storeMember(reader, name, of: archive)?.temporaryFile else { break }
        files += names.prefix(Self.maxMembers).map {
          Path(archive.appending($0), temporaryFile: content)
        }
        counts.members += names.count - 1
        if !isStopped, counts.members > Self.maxMembers {
          stop(archive, .tooManyMembers(most: Self.maxMembers))
        }
      }
      counts.entries += 1
      if counts.entries > Self.maxEntries { stop(archive, .tooManyMembers(most: Self.maxEntries)) }
    }
    if unnamed > 0 { report(archive, .unnamedMembers(unnamed)) }
    if unsupported > 0 {
      report(archive, .unsupportedMethod(members: unsupported))
      // Empty files are stored without compression. Alone, they would look like nodes that logged nothing.
      files.removeAll { $0.temporaryFile?.size == 0 }
      if !files.contains(where: DiscoveredFile.isNamedLog) { files = [] }
    }
    return (files, index)
  }

  private mutating func storeMember(_ reader: ArchiveReader, _ name: Path, of archive: Path)
    -> Path?
  {
    if reader.isMemberEmpty {
      counts.empty += 1
      guard counts.empty <= Self.maxEmptyMembers else { return nil }
    } else {
      counts.members += 1
      if counts.members > Self.maxMembers { stop(archive, .tooManyMembers(most: Self.maxMembers)) }
    }
    return isStopped ? nil : store(reader, as: archive.appending(name), from: archive)
  }

  /// Returns `path` backed by the current member, or nil if the work had to stop.
  private mutating func store(_ reader: ArchiveReader, as path: Path, from source: Path) -> Path? {
    do throws(SystemError) {
      let file = try TemporaryFile(in: directories)
      while let bytes = reader.read() {
        if bytes.isEmpty { return Path(path, temporaryFile: file) }
        spend(Int64(bytes.count), on: source)
        guard !isStopped else { return nil }
        try file.write(bytes)
      }
      report(path, .corruptArchive(members: 0))
      return file.size > 0 ? Path(path, temporaryFile: file) : nil
    } catch {
      stop(source, .placeIsFull(errno: error.number, offset: 0))
      return nil
    }
  }

  private mutating func spend(_ bytes: Int64, on source: Path) {
    if bytes > bytesLeft { stop(source, .archiveExpandsTooFar) } else { bytesLeft -= max(0, bytes) }
  }

  private mutating func stop(_ source: Path, _ reason: InputError.Kind) {
    isStopped = true
    report(source, reason)
  }

  private mutating func report(_ source: Path, _ reason: InputError.Kind) {
    listing.errors.append(InputError(source.text, reason))
  }
}

extension Path {
  /// The archive that this path is or leads into, as `logs.tgz/node1` does.
  package var archive: Path? {
    guard let status = try? SystemCalls.status(of: self) else {
      return parent == self ? nil : parent.archive
    }
    return status.kind == .regular && ArchiveReader(self)?.isArchive == true ? self : nil
  }
}
