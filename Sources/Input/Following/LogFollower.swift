import Glibc
package import Primitives

/// Reads growing log files; the live counterpart of `StreamReader`.
///
/// No data is repeated or lost when files are renamed, copied and truncated, deleted, recreated or compressed, provided
/// each file is seen once before it disappears. Unreadable data is reported as an error.
///
/// `poll` lists the sources, and each stream is then read separately. The caller handles time, threads and waiting,
/// with the help of `DirectoryWatcher`.
///
/// - Note: `@unchecked Sendable`: a value has one owner, and the readers inside are never handed out.
package struct LogFollower: ~Copyable, @unchecked Sendable {
  private let arguments: [SourceArgument]
  private var builder: SourceTreeBuilder
  private let shared = SharedDescriptors()
  private var reportedErrors: Set<InputError> = []
  private var announced = 0
  /// The followed logs, indexed by `SourceID`.
  var sets: [TailedLog] = []
  /// Maps each followed log to its index in `sets`.
  private(set) var index: [SourceTree.FileGroup.Key: Int] = [:]

  /// All source directories as of the last poll, for `DirectoryWatcher`.
  package var directories: Set<Path> { builder.tree.directories }
  /// Configuration files by node, as of the last poll.
  package var confFiles: [String: [Path]] {
    Dictionary(uniqueKeysWithValues: builder.tree.nodes.map { ($0.name, $0.confFiles) })
  }
  /// Errors for sources with no recognised log yet, which the caller reports at exit because logs may still appear.
  package private(set) var unrecognised: [InputError] = []
  /// The files that the last poll found but skipped.
  package var skipped: [SkippedFile] { builder.tree.skipped.filter { !isFollowedOutsideNodes($0) } }
  /// The original names of the nodes that the last poll split into one node per pod, container or host.
  package var demultiplexedNodes: Set<String> { builder.tree.demultiplexedNodes }
  /// Whether the last poll found several pods or hosts in a file that had been read as a single node's log.
  package private(set) var hasSplitStream = false
  /// The file identity of each source path at the last poll.
  private var identities: [FileIdentity?] = []

  /// Creates a follower that does no I/O until the first poll.
  ///
  /// `layouts` holds custom line layouts, `zones` the UTC offsets by node ("" for all nodes), and `streams` serves
  /// standard input and pipes.
  package init(
    _ arguments: [SourceArgument], layouts: LayoutFile? = nil,
    zones: [String: Int16] = [:], streams: FollowedStreams = FollowedStreams()
  ) {
    builder = SourceTreeBuilder(layouts, zones: zones)
    builder.streams = streams
    self.arguments = arguments
  }

  /// Checks all sources for changes.
  ///
  /// Events are ordered by stream number, new streams first. `isLast` marks the final poll.
  /// - Complexity: One stat(2) per file and two short reads per active file; O(new bytes) for files shared
  /// by several pods or hosts.
  package mutating func poll(isLast: Bool = false) -> [FollowEvent] {
    builder.isLast = isLast
    identities = currentIdentities()
    var tree = list()
    hasSplitStream =
      sets.contains { set in
        set.key.label.isEmpty && set.attached.keys.contains(where: tree.demultiplexedFiles.contains)
      } || hasRenamedNode(tree)
    addSets(tree)
    var relisted: Set<Int> = []
    while !update(tree, relisted: &relisted) {
      tree = list()
      addSets(tree)
    }

    var events = sets[announced...].map {
      FollowEvent.newStream($0.source, node: $0.node, $0.stream)
    }
    announced = sets.count
    unrecognised = []
    for problem in tree.errors where !problem.isAboutClientLogsOnly {
      switch problem.kind {
      case .nothingRecognised, .emptyDirectory, .layoutFitsNothing,
        .wholeNode where !problem.isUnsupportedFormat:
        unrecognised.append(problem)
      default: if reportedErrors.insert(problem).inserted { events.append(.problem(problem)) }
      }
    }
    if isLast { for i in sets.indices { sets[i].isLast = true } }
    for set in sets where set.hasWork || isLast { events.append(.grew(set.source)) }
    return events
  }

  /// Checks only the given modified files.
  ///
  /// - Returns: Nil if a full poll is needed, because a file is not being read yet or was truncated.
  /// - Complexity: O(streams) per file
  package mutating func poll(written: Set<Path>) -> [FollowEvent]? {
    var grown: Set<Int> = []
    for path in written {
      let directory = path.parent
      let near = sets.indices.filter { sets[$0].key.directory == directory }
      guard let i = near.first(where: { sets[$0].recordGrowth(of: path) }) else { return nil }
      grown.insert(i)
    }
    return grown.sorted().map { .grew(sets[$0].source) }
  }

  /// Whether a source path appeared, vanished or was replaced since the last poll, which directory watches miss.
  /// - Complexity: O(sources)
  package var haveSourcesChanged: Bool { currentIdentities() != identities }

  private func currentIdentities() -> [FileIdentity?] {
    arguments.map { $0.path == "-" ? nil : (try? SystemCalls.status(of: Path($0.path)))?.identity }
  }

  /// The next bytes of a stream, `.end` when there are none for now.
  ///
  /// A file's `endsFile` is set once it was rotated away and read to its end, in a chunk without
  /// bytes. Bytes that reach it even later come with its number, and it ends again.
  /// - Complexity: O(bytes read)
  package mutating func read(
    _ source: SourceID, into buffer: UnsafeMutableRawBufferPointer
  ) -> ReadResult {
    unsafe sets[Int(source.rawValue)].read(into: buffer)
  }

  /// Returns the stream's size at the last poll, counting only its own lines in files shared by several pods or hosts.
  package func byteCount(_ source: SourceID) -> Int64 {
    let set = sets[Int(source.rawValue)]
    if set.key.label.isEmpty { return set.stream.byteCount }
    let name = Array(set.key.label.utf8)
    return set.attached.keys.reduce(0) { $0 + builder.written(by: name, in: $1) }
  }

  /// Whether the last poll found a file of the stream; one that is shared by several pods or hosts counts for each.
  package func hasFiles(_ source: SourceID) -> Bool {
    let key = sets[Int(source.rawValue)].key
    return sets.contains {
      $0.hasFiles && $0.key.directory == key.directory && $0.key.name == key.name
    }
  }

  /// Returns the stream's latest modification time at the last poll, in epoch ms, or nil if it has no files.
  package func lastWrite(_ source: SourceID) -> Int64? { sets[Int(source.rawValue)].lastWrite }

  /// Asks the file system when the stream's newest file was modified, in epoch ms.
  ///
  /// `lastWrite` is cheaper, but a poll of only the written files does not update it.
  package func modificationTime(_ source: SourceID) -> Int64? {
    stream(source).files.last.flatMap { try? SystemCalls.status(of: $0.path) }
      .map { $0.modified / 1_000_000 }
  }

  package func stream(_ source: SourceID) -> DiscoveredStream { sets[Int(source.rawValue)].stream }

  /// Reads a stream's lines as having only a time of day; files without a date in their names begin on `day`.
  package mutating func readUndated(_ source: SourceID, from day: Int64) {
    sets[Int(source.rawValue)].undatedDay = day
  }

  /// A reader for quoting records from these streams, using the file locations of the last poll.
  /// - Complexity: O(files)
  package var readBack: RecordRereader {
    var back = RecordRereader()
    for set in sets {
      back.formerNames[set.source] = set.formerNames
      for file in set.files where !file.isOlder {
        guard let found = set.location(of: file) else { continue }
        back.add(set.source, file: file.number, found)
      }
    }
    return back
  }

  /// The copies and compressed versions of other files, as of the last poll.
  package var duplicates: [DuplicateFile] {
    sets.flatMap { set in
      set.files.flatMap { file in
        file.backingFiles.dropFirst().map {
          DuplicateFile(
            node: set.node, path: $0.path, size: $0.size, original: file.backingFiles[0].path)
        }
      }
    }
  }

  // MARK: older logs

  /// Skips the records of a log before `begin`, in local log time (ms).
  ///
  /// Call this after the first poll and before reading. A part of a file is skipped only if it has `minPrefixBytes`.
  package mutating func skipRecords(
    of source: SourceID, before begin: Int64, minPrefixBytes: Int64 = 1
  ) {
    let index = Int(source.rawValue)
    sets[index].skipFilesOlder(than: begin)
    sets[index].skipRecords(before: begin, minBytes: minPrefixBytes)
  }

  /// The files and file prefixes that `skipRecords` skipped and that still exist.
  package var older: [SkippedFile] {
    sets.flatMap { set in
      set.files.compactMap { file in
        guard file.isOlder || file.skippedPrefix.bytes > 0, let place = set.location(of: file)
        else { return nil }
        return file.isOlder
          ? SkippedFile(node: set.node, file: place, reason: .older)
          : place.skippedPart(file.skippedPrefix, of: set.node)
      }
    }
  }

  mutating func list() -> SourceTree {
    var tree = builder.build(arguments, known: Set(index.keys))
    let outside = Dictionary(
      grouping: tree.skipped.filter { isFollowedOutsideNodes($0) }, by: \.node)
    for (node, skipped) in outside.sorted(by: { $0.key < $1.key }) {
      let groups = Dictionary(grouping: skipped.map(\.file), by: \.groupKey).sorted {
        $0.key < $1.key
      }
      .map { SourceTree.FileGroup(key: $0, files: $1) }
      tree.nodes.append(SourceTree.Node(name: node, groups: groups, confFiles: []))
    }
    reassignMovedFiles(&tree)
    return tree
  }

  /// Whether a file that belongs to no server's directory is followed because an application may write it.
  private func isFollowedOutsideNodes(_ skipped: SkippedFile) -> Bool {
    // A log may begin with a banner after a restart.
    skipped.mayBeApplicationLog
      || skipped.reason == .unrecognised
        && index[skipped.file.groupKey].map { sets[$0].node.isEmpty } == true
  }

  /// Whether a log of a stream has moved to a node of its own, because a second node appeared in that stream.
  private func hasRenamedNode(_ tree: SourceTree) -> Bool {
    !tree.demultiplexedNodes.isEmpty
      && tree.nodes.contains { node in
        node.groups.compactMap { index[$0.key] }.contains {
          sets[$0].node != node.name && tree.demultiplexedNodes.contains(sets[$0].node)
        }
      }
  }

  private mutating func addSets(_ tree: SourceTree) {
    for node in tree.nodes {
      for group in node.groups where index[group.key] == nil {
        index[group.key] = sets.count
        sets.append(
          TailedLog(
            source: SourceID(UInt16(truncatingIfNeeded: sets.count)), node: node.name,
            key: group.key, shared: shared))
      }
    }
  }

  /// Updates every followed log from `tree`, and returns false if the sources must be listed again.
  ///
  /// Each log can ask for that once, which `relisted` records: logrotate takes the logs in turn, so the listing that
  /// one log asked for may catch the next in the middle of its rotation.
  mutating func update(_ tree: SourceTree, relisted: inout Set<Int>) -> Bool {
    var found: [SourceTree.FileGroup.Key: [DiscoveredFile]] = [:]
    for group in tree.nodes.flatMap(\.groups) { found[group.key, default: []] += group.files }
    let before = relisted
    for i in sets.indices
    where sets[i].update(found[sets[i].key] ?? [], isFinal: before.contains(i)) {
      relisted.insert(i)
    }
    return relisted == before
  }
}

/// A change found by polling the sources.
package enum FollowEvent: Sendable {
  /// A new stream, possibly of empty files, whose id is stable for the run and in the checkpoint.
  case newStream(SourceID, node: String, DiscoveredStream)
  /// The stream should be read, because it has new bytes or one of its files has ended.
  case grew(SourceID)
  /// An input error, reported once per run.
  case problem(InputError)
}

extension LogFollower {
  /// Reassigns files that were moved to another directory to the log they came from.
  ///
  /// Otherwise files moved to `logs/old/` would be read again. Only files with known content are reassigned; new files
  /// there form a separate log.
  /// - Complexity: O(files), and two short reads of each file named like a log that is followed elsewhere
  mutating func reassignMovedFiles(_ tree: inout SourceTree) {
    let setsOfNode = Dictionary(grouping: sets.indices) { sets[$0].node }
    // Logs outside the nodes' directories are of different applications.
    for node in tree.nodes.indices where !tree.nodes[node].name.isEmpty {
      var moved: [SourceTree.FileGroup.Key: [DiscoveredFile]] = [:]
      for group in tree.nodes[node].groups.indices {
        let key = tree.nodes[node].groups[group].key
        let others = setsOfNode[tree.nodes[node].name, default: []].filter {
          sets[$0].key.isMoved(key)
        }
        guard !others.isEmpty else { continue }
        let own = index[key].map { sets[$0] }
        tree.nodes[node].groups[group].files.removeAll { file in
          if own?.attached[file.status.identity] != nil { return false }
          guard let home = others.first(where: { sets[$0].tracksContent(file) }) else {
            return false
          }
          moved[sets[home].key, default: []].append(file)
          return true
        }
      }
      for (key, files) in moved.sorted(by: { $0.key < $1.key }) {
        if let group = tree.nodes[node].groups.firstIndex(where: { $0.key == key }) {
          tree.nodes[node].groups[group].files += files
        } else {
          tree.nodes[node].groups.append(SourceTree.FileGroup(key: key, files: files))
        }
      }
      tree.nodes[node].groups.removeAll(where: \.files.isEmpty)
    }
  }
}

extension SourceTree.FileGroup.Key {
  /// Whether `other` is the same log name in a different directory.
  fileprivate func isMoved(_ other: SourceTree.FileGroup.Key) -> Bool {
    label.isEmpty && other.label.isEmpty && name == other.name && directory != other.directory
  }
}

/// The mounted network file systems, on which inotify(7) misses writes from other machines.
///
/// Source: proc(5), `/proc/self/mountinfo`:
///
///     36 35 98:0 /mnt1 /mnt2 rw,noatime master:1 - nfs4 host:/logs rw
///           └ device ┘                             └ type
struct RemoteMounts {
  private var devices: Set<String> = []

  private static let types: Set = [
    "nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "ceph", "afs", "gfs2", "ocfs2", "lustre",
    "vboxsf", "virtiofs", "glusterfs", "beegfs",
  ]

  /// Reads the current mounts of this process.
  init() {
    let bytes = (try? SystemCalls.head(of: Path("/proc/self/mountinfo"), .max)) ?? []
    self.init(String(decoding: bytes, as: UTF8.self))
  }

  /// Parses text in the format of `/proc/self/mountinfo`.
  init(_ text: String) {
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ")
      guard words.count > 2, let type = words.drop(while: { $0 != "-" }).dropFirst().first else {
        continue
      }
      if RemoteMounts.types.contains(String(type)) || type.hasPrefix("fuse") {
        devices.insert(String(words[2]))
      }
    }
  }

  /// Whether `path` is on a network file system.
  func contains(_ path: Path) -> Bool {
    guard !devices.isEmpty, let device = try? SystemCalls.status(of: path).identity.device else {
      return false
    }
    return contains(device: device)
  }

  /// Whether `device` belongs to a network file system.
  ///
  /// Source: makedev(3), for glibc's packing of the major and minor numbers.
  func contains(device: UInt64) -> Bool {
    let major = (device >> 8) & 0xFFF | (device >> 32) & ~0xFFF
    let minor = device & 0xFF | (device >> 12) & ~0xFF
    return devices.contains("\(major):\(minor)")
  }
}
