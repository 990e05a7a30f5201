import Primitives

/// Tracks one growing log and its rotated files, distinguishing new content from renamed files and copies.
///
/// The caller supplies the directory listings.
///
/// Each file holds known content (`TailedFile`), holds new content, or cannot be classified yet (it is empty, or a gzip
/// file without output). Content is identified by its first bytes and the bytes before the read offset, so that
/// - a renamed file is resumed at the same offset;
/// - a truncated file (logrotate's copytruncate) is new content, and the unread old content comes from the copy;
/// - a copy or a compressed version of content already read is not read again.
struct TailedLog {
  var source: SourceID
  let node: String
  let key: SourceTree.FileGroup.Key
  /// Open files shared with other followed logs.
  let shared: SharedDescriptors
  /// The tracked file contents, in reading order.
  var files: [TailedFile] = []
  /// Maps each file on disk to the index of its content in `files`.
  var attached: [FileIdentity: Int] = [:]
  /// The last display name of each file that is gone, by the file number of a `RecordRef`, for citing its records.
  var formerNames: [UInt16: String] = [:]
  /// The latest modification time in the last listing, in epoch ms.
  ///
  /// Computing it on each read took a third of the time of following logs with 500 rotated files.
  var lastWrite: Int64?
  /// Whether the last listing had a file of this log, even an empty one.
  var hasFiles = false
  /// The date of lines that have only a time of day, as midnight in ms; nil if such lines are not read.
  var undatedDay: Int64?
  var nextNumber = 0
  /// Whether the final poll has happened, so unterminated lines must be flushed.
  var isLast = false
  /// Errors to report before the next chunk.
  var errors: [InputError] = []

  /// How many deleted files are remembered, in case their compressed versions appear later.
  static let rememberedCount = 16

  /// The log's current files on disk, in reading order.
  var stream: DiscoveredStream {
    let group = SourceTree.FileGroup(key: key, files: files.compactMap { location(of: $0) })
    return DiscoveredStream(
      directory: key.directory, name: key.name, files: group.files, isClientLog: group.isClientLog)
  }

  /// Returns the best file on disk for rereading `file`, or nil if none is left.
  func location(of file: TailedFile) -> DiscoveredFile? {
    let sources = file.backingFiles.filter { $0.role == .source }
    guard var found = (sources.first { !$0.isEncoded } ?? sources.first)?.file else { return nil }
    found.probe.firstTimestamp = file.firstTimestamp
    found.lineNumbers = file.lineNumbers
    return found
  }

  /// Whether a read would return a chunk or an error.
  var hasWork: Bool {
    if !errors.isEmpty { return true }
    guard let i = files.firstIndex(where: { !$0.isFinished }) else { return false }
    let file = files[i]
    if i < files.count - 1 { return true }
    if let reader = file.reader {
      let size = reader.descriptor.status?.size ?? 0
      if size > (reader.isEncoded == true ? reader.rawOffset : file.offset) { return true }
      // A longer copy may have taken the place of the one that is open.
      return file.sources.contains {
        $0.identity != file.readerIdentity && !$0.isEncoded && $0.size > file.offset
      }
    }
    return file.hasMore()
  }

  /// Skips rotated files that end before `begin`, in local log time (ms).
  mutating func skipFilesOlder(than begin: Int64) {
    for i in files.indices.dropLast() where files[i].offset == 0 {
      guard let next = files[i + 1].firstTimestamp,
        let carrier = files[i].longest ?? files[i].backingFiles.first,
        carrier.file.ends(before: begin, nextBegins: next)
      else { return }
      files[i].markSkipped(carrier)
    }
  }

  /// Skips the records older than `begin` in the first unfinished file, if they have `minBytes`.
  mutating func skipRecords(before begin: Int64, minBytes: Int64) {
    guard key.label.isEmpty, let first = files.firstIndex(where: { !$0.isFinished }) else { return }
    files[first].skipRecords(before: begin, minBytes: minBytes)
  }

  /// Updates the size of a modified file without checking the other files.
  ///
  /// - Returns: False if a full poll is needed, because the file is not the one being read or has shrunk.
  mutating func recordGrowth(of path: Path) -> Bool {
    guard key.label.isEmpty, let i = files.firstIndex(where: { !$0.isFinished }),
      let reader = files[i].reader, reader.isEncoded == false,
      let place = files[i].backingFiles.firstIndex(where: { $0.path == path }),
      files[i].backingFiles[place].identity == files[i].readerIdentity,
      let status = reader.descriptor.status, status.size >= files[i].offset, status.links > 0
    else { return false }
    files[i].backingFiles[place].file.status.size = status.size
    files[i].size = max(files[i].size, status.size)
    return true
  }

  /// A file on disk and the index of its content in `files`.
  struct ContentMatch {
    var index: Int
    var carrier: BackingFile
  }

  /// Updates the tracked files from a new directory listing.
  ///
  /// Returns true, with nothing changed, when content that is still being read lost its file and
  /// `isFinal` is false: a rotation may be under way, and listing again will show where it went.
  /// - Complexity: O(files), and two short reads of each file that is being read or was touched
  mutating func update(_ found: [DiscoveredFile], isFinal: Bool) -> Bool {
    hasFiles = !found.isEmpty
    var matches: [ContentMatch] = []
    var unknown: [DiscoveredFile] = []
    for file in found where file.status.size > 0 {
      if let match = existingMatch(file) { matches.append(match) } else { unknown.append(file) }
    }
    let kept = Set(matches.map(\.carrier.identity))
    if !isFinal,
      attached.contains(where: { !kept.contains($0.key) && !files[$0.value].isFinished })
    {
      return true
    }
    // Handle unrotated names first, so that rotated files are recognised as their copies.
    unknown.sort {
      $0.name.hasSuffix != $1.name.hasSuffix ? $1.name.hasSuffix : $0.path < $1.path
    }
    var fresh: [DiscoveredFile] = []
    let firstFresh = files.count
    for file in unknown {
      guard let (file, descriptor) = reprobe(file) else { continue }
      if let match = match(file, descriptor, matches) {
        matches.append(match)
        continue
      }
      matches.append(
        ContentMatch(index: files.count, carrier: BackingFile(file: file, role: .source)))
      files.append(TailedFile(number: -1, head: file.probe.head))
      fresh.append(file)
    }
    order(fresh, from: firstFresh, &matches)
    attach(matches, present: Set(found.map(\.status.identity)))
    pruneDeleted()
    return false
  }

  /// Opens `file`, or returns nil if it was deleted or replaced since the directory was listed.
  private func open(_ file: DiscoveredFile) -> OpenFile? {
    if let i = attached[file.status.identity], files[i].readerIdentity == file.status.identity,
      let reader = files[i].reader
    {
      return reader.descriptor
    }
    return OpenFile(file.path, file.status.identity)
  }

  /// Opens `file` and refreshes its probe, or returns nil if it is empty or gone.
  private func reprobe(_ file: DiscoveredFile) -> (DiscoveredFile, OpenFile)? {
    guard let descriptor = open(file), let peek = try? FileProbe(descriptor, file.readOptions),
      !peek.head.isEmpty
    else { return nil }
    var file = file
    file.probe = peek
    return (file, descriptor)
  }

  /// Returns the match from the last poll if `file` still holds the same content.
  private func existingMatch(_ file: DiscoveredFile) -> ContentMatch? {
    let identity = file.status.identity
    guard let i = attached[identity],
      let carrier = files[i].backingFiles.first(where: { $0.identity == identity })
    else { return nil }
    var match = ContentMatch(index: i, carrier: BackingFile(file: file, role: carrier.role))
    match.carrier.file.probe = carrier.file.probe
    let isIdle =
      files[i].isFinished || carrier.isEncoded || carrier.role == .copy
      || carrier.size < files[i].offset
    if isIdle, carrier.file.status == file.status { return match }
    guard carrier.role == .source else { return nil }
    if carrier.isEncoded { return file.status.size >= carrier.size ? match : nil }
    guard file.status.size >= files[i].offset, let descriptor = open(file),
      files[i].matchesReadPosition(descriptor)
    else { return nil }
    return match
  }

  /// Whether a file in another directory holds content that this log already tracks.
  func tracksContent(_ file: DiscoveredFile) -> Bool {
    if attached[file.status.identity] != nil { return existingMatch(file) != nil }
    guard files.contains(where: { $0.head.starts(with: file.probe.head.prefix($0.head.count)) }),
      let (file, descriptor) = reprobe(file)
    else { return false }
    return match(file, descriptor, []) != nil
  }

  // MARK: new content

  /// Assigns file numbers to newly found files, oldest first, which is the order in which they are read.
  private mutating func order(
    _ fresh: [DiscoveredFile], from first: Int, _ matches: inout [ContentMatch]
  ) {
    let sorted = fresh.indices.sorted { SourceDiscovery.isOlder(fresh[$0], fresh[$1]) }
    var place = [Int](repeating: 0, count: fresh.count)
    let contents = Array(files[first...])
    for (new, old) in sorted.enumerated() {
      place[old] = first + new
      files[first + new] = contents[old]
      files[first + new].number = nextNumber
      nextNumber += 1
    }
    for i in matches.indices where matches[i].index >= first {
      matches[i].index = place[matches[i].index - first]
    }
  }

  // MARK: files on disk

  /// Records each file's content, closes readers of replaced files, and opens unread files before they can vanish.
  private mutating func attach(_ matches: [ContentMatch], present: Set<FileIdentity>) {
    attached = [:]
    lastWrite = matches.map { $0.carrier.file.status.modified / 1_000_000 }.max()
    let held = Set(matches.filter { $0.carrier.role == .source }.map(\.index))
    let plain = Set(
      matches.filter { $0.carrier.role == .source && !$0.carrier.isEncoded }.map(\.index))
    for i in files.indices {
      if !held.contains(i), let name = location(of: files[i])?.shown {
        formerNames[UInt16(truncatingIfNeeded: files[i].number)] = name
      }
      // The file may have grown before it was copied, truncated and compressed.
      if !files[i].isFinished, !plain.contains(i), files[i].longest != nil {
        files[i].plainEnded = false
      }
      files[i].backingFiles = []
    }
    for match in matches {
      attached[match.carrier.identity] = match.index
      files[match.index].backingFiles.append(match.carrier)
    }
    for i in files.indices {
      if let identity = files[i].readerIdentity, present.contains(identity),
        attached[identity] != i
      {
        files[i].reader = nil
      }
      for carrier in files[i].backingFiles where carrier.role == .source && !carrier.isEncoded {
        files[i].size = max(files[i].size, carrier.size)
        // A process may still be writing to a rotated file.
        if carrier.size > files[i].offset {
          files[i].isFinished = false
          files[i].plainEnded = false
        }
      }
      // Switch from a copy that stopped growing to the active file.
      if let next = files[i].longest, next.identity != files[i].readerIdentity,
        let present = files[i].backingFiles.first(where: { $0.identity == files[i].readerIdentity }
        ),
        present.size < next.size
          || (present.file.name.hasSuffix && !next.file.name.hasSuffix)
      {
        files[i].reader = nil
      }
      if !files[i].isFinished, files[i].reader == nil, !OpenFile.areScarce {
        openReader(i, plainOnly: true)
      }
    }
  }

  /// Forgets the oldest finished contents that no longer exist on disk.
  private mutating func pruneDeleted() {
    let gone = files.indices.filter { files[$0].isFinished && files[$0].backingFiles.isEmpty }
    guard gone.count > 2 * TailedLog.rememberedCount else { return }
    let drop = Set(gone.dropLast(TailedLog.rememberedCount))
    let kept = files.indices.filter { !drop.contains($0) }
    files = kept.map { files[$0] }
    attached = attached.compactMapValues { kept.firstIndex(of: $0) }
  }

  /// The common prefix length, in bytes, that proves two files hold the same content even under an unrotated name.
  ///
  /// Two different logs differ in their first timestamps.
  private static let decisiveCount = 256

  /// Matches a new or changed file to known content, or returns nil if its content is new.
  func match(_ file: DiscoveredFile, _ descriptor: OpenFile, _ matches: [ContentMatch])
    -> ContentMatch?
  {
    var copy: ContentMatch?
    for i in files.indices.reversed() {
      let role =
        file.isEncoded
        ? roleOfEncoded(file, descriptor, i, matches) : role(file, descriptor, i, matches)
      guard let role else { continue }
      let match = ContentMatch(index: i, carrier: BackingFile(file: file, role: role))
      if role == .source { return match }
      copy = copy ?? match
    }
    return copy
  }

  private func commonPrefixLength(_ file: DiscoveredFile, _ i: Int) -> Int? {
    let (head, known) = (file.probe.head, files[i].head)
    let count = min(head.count, known.count)
    return count > 0 && head[..<count] == known[..<count] ? count : nil
  }

  /// Classifies a plain file as a source or partial copy of content `i`, or returns nil if it is unrelated.
  private func role(
    _ file: DiscoveredFile, _ descriptor: OpenFile, _ i: Int, _ matches: [ContentMatch]
  ) -> BackingFile.ContentRole? {
    guard let common = commonPrefixLength(file, i) else { return nil }
    let content = files[i]
    // Copies get other names, so a file with the unrotated name is new unless the evidence is strong.
    let hasOwnName = !file.name.hasSuffix
    if hasOwnName, common < TailedLog.decisiveCount, matches.contains(where: { $0.index == i }) {
      return nil
    }
    guard overlaps(descriptor, file.status.size, i, matches) != false else { return nil }
    if file.status.size < max(content.offset, Int64(content.head.count)) {
      return hasOwnName ? nil : .copy
    }
    return content.matchesReadPosition(descriptor) ? .source : nil
  }

  /// Whether a plain file and the file holding content `i` agree at the end of the shorter one.
  ///
  /// Returns nil if no plain file holds that content.
  private func overlaps(
    _ descriptor: OpenFile, _ size: Int64, _ i: Int, _ matches: [ContentMatch]
  ) -> Bool? {
    guard let (other, otherSize) = openPlainFile(i, matches) else { return nil }
    let end = min(size, otherSize)
    return descriptor.bytes(before: end, maxCount: TailedLog.decisiveCount)
      == other.bytes(before: end, maxCount: TailedLog.decisiveCount)
  }

  /// Opens a plain file that holds content `i` and returns it with its size.
  private func openPlainFile(_ i: Int, _ matches: [ContentMatch]) -> (OpenFile, Int64)? {
    let own = matches.first {
      $0.index == i && !$0.carrier.isEncoded && $0.carrier.role == .source
    }
    if let own, let descriptor = OpenFile(own.carrier.path, own.carrier.identity),
      let status = descriptor.status
    {
      return (descriptor, status.size)
    }
    // A deleted file stays readable through an open descriptor, unless it was truncated first.
    guard let reader = files[i].reader, reader.isEncoded != true,
      files[i].matchesReadPosition(reader.descriptor), let status = reader.descriptor.status
    else { return nil }
    return (reader.descriptor, status.size)
  }

  /// Classifies an encoded file as a source or partial copy of content `i`, or returns nil if it is unrelated.
  /// - Complexity: Decodes the file up to the read offset.
  private func roleOfEncoded(
    _ file: DiscoveredFile, _ descriptor: OpenFile, _ i: Int, _ matches: [ContentMatch]
  ) -> BackingFile.ContentRole? {
    guard commonPrefixLength(file, i) != nil else { return nil }
    let content = files[i]
    var end = content.offset
    var wanted = content.marker
    if wanted.isEmpty {
      guard let (other, size) = openPlainFile(i, matches) else { return .source }
      end = size
      wanted = other.bytes(before: size, maxCount: TailedFile.markerCount) ?? []
    }
    let reader = FileReader(descriptor, at: end - Int64(wanted.count), reading: file.readOptions)
    let bytes = reader.read(wanted.count).bytes
    if bytes.count < wanted.count { return .copy }
    return bytes == wanted ? .source : nil
  }
}
