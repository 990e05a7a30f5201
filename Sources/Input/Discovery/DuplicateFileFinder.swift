import Primitives

/// Finds duplicate files within a node, such as a compressed version or an earlier copy of a log.
enum DuplicateFileFinder {
  /// The number of leading bytes compared to decide whether two files are duplicates.
  private static let frontCount = 64 * 1024
  private static let backCount = 4 * 1024
  /// The minimum size in bytes for a file to count as a prefix of another.
  private static let minPrefixBytes = 256

  /// Returns the node's file groups with duplicates removed, and the duplicates.
  /// - Complexity: O(files), and some 70 KiB read of each file that begins like another one; packed files among these are
  ///   unpacked whole.
  static func remove(_ node: SourceTree.Node) -> ([SourceTree.FileGroup], [DuplicateFile]) {
    let files = node.groups.flatMap(\.files).filter { !$0.probe.head.isEmpty }
    let byHead = Dictionary(grouping: files) { $0.probe.head.prefix(minPrefixBytes) }
    var doubled: [DuplicateFile] = []
    for files in byHead.values where files.count > 1 {
      doubled += duplicates(files).map {
        DuplicateFile($0.file, node: node.name, original: $0.original.path)
      }
    }
    var node = node
    node.removeFiles(Set(doubled.map(\.path)))
    return (node.groups, doubled)
  }

  /// Returns the file that is a prefix of the other, `b` if they are equal, or nil if they differ.
  static func copy(_ a: DiscoveredFile, _ b: DiscoveredFile) -> DiscoveredFile? {
    guard let first = length(a), let second = length(b) else { return nil }
    let count = min(first, second)
    guard let bytes = signature(a, count), bytes == signature(b, count) else { return nil }
    return first < second ? a : b
  }

  private static func duplicates(
    _ files: [DiscoveredFile]
  ) -> [(file: DiscoveredFile, original: DiscoveredFile)] {
    var candidates: [(file: DiscoveredFile, length: Int64)] = files.compactMap { file in
      length(file).map { (file, $0) }
    }
    candidates.sort { a, b in
      if a.length != b.length { return a.length > b.length }
      if a.file.probe.isEncoded != b.file.probe.isEncoded { return b.file.probe.isEncoded }
      if a.file.name.isPlain != b.file.name.isPlain { return a.file.name.isPlain }
      return a.file.path < b.file.path
    }
    var kept: [(file: DiscoveredFile, length: Int64)] = []
    var doubled: [(file: DiscoveredFile, original: DiscoveredFile)] = []
    for candidate in candidates {
      let original = kept.first {
        ($0.length == candidate.length || candidate.length >= Int64(minPrefixBytes))
          && signature($0.file, candidate.length) == signature(candidate.file, candidate.length)
      }
      if let original {
        doubled.append((candidate.file, original.file))
      } else {
        kept.append(candidate)
      }
    }
    return doubled
  }

  /// Returns the decoded length, or nil if the file cannot be read to its end.
  private static func length(_ file: DiscoveredFile) -> Int64? {
    guard file.probe.isEncoded else { return file.status.size }
    guard let descriptor = try? OpenFile(file.path) else { return nil }
    let reader = FileReader(descriptor, reading: file.readOptions)
    var outcome = FileReader.ReadStatus.more
    while outcome == .more { outcome = reader.read(frontCount).outcome }
    return outcome == .end ? reader.offset : nil
  }

  /// The first 64 KiB and the last 4 KiB of the file's first `length` bytes; nil when it has fewer.
  private static func signature(_ file: DiscoveredFile, _ length: Int64) -> [UInt8]? {
    let front = Int(min(length, Int64(frontCount)))
    let back = Int(min(length, Int64(backCount)))
    guard let first = bytes(file, at: 0, count: front),
      let last = bytes(file, at: length - Int64(back), count: back)
    else { return nil }
    return first + last
  }

  private static func bytes(_ file: DiscoveredFile, at offset: Int64, count: Int) -> [UInt8]? {
    guard let descriptor = try? OpenFile(file.path) else { return nil }
    let reader = FileReader(
      descriptor, at: offset, isPlain: !file.probe.isEncoded, reading: file.readOptions)
    let bytes = reader.read(count).bytes
    return bytes.count == count ? bytes : nil
  }
}
