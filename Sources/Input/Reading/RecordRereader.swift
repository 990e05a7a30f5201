package import Primitives

/// Rereads records from their files so that reports can quote them.
///
/// A record whose file was deleted or replaced yields nil.
package struct RecordRereader: Sendable {
  private var files: [SourceID: [Int: DiscoveredFile]] = [:]
  private var descriptors: [SourceID: [Int: OpenFile]] = [:]
  /// The last display names of files that no longer exist, by file number.
  var formerNames: [SourceID: [UInt16: String]] = [:]

  package init() {}

  /// Registers a source's files, in file number order, and any descriptors that are still open.
  package mutating func add(
    _ source: SourceID, files: [DiscoveredFile], descriptors: [Int: OpenFile] = [:]
  ) {
    for (i, file) in files.enumerated() { add(source, file: i, file) }
    self.descriptors[source] = descriptors
  }

  /// Registers one file of a source under its file number.
  package mutating func add(_ source: SourceID, file number: Int, _ file: DiscoveredFile) {
    files[source, default: [:]][number] = file
  }

  /// Returns the display name of the file that contains the record, or nil if unknown.
  package func displayName(_ ref: RecordRef) -> String? {
    files[ref.source]?[Int(ref.file)]?.place(of: ref.line).shown
      ?? formerNames[ref.source]?[ref.file]
  }

  /// The number of a record's first line in the user's file.
  package func line(_ ref: RecordRef) -> Int {
    files[ref.source]?[Int(ref.file)]?.originalLine(ref.line) ?? Int(ref.line)
  }

  /// The files of a source that still exist, by file number.
  package func numberedFiles(of source: SourceID) -> [Int: DiscoveredFile] { files[source] ?? [:] }

  /// The files of a source, oldest first.
  package func files(of source: SourceID) -> [DiscoveredFile] {
    (files[source] ?? [:]).sorted { $0.key < $1.key }.map(\.value)
  }

  /// The texts of records, in the order of `refs`, at most `cap` bytes each.
  /// - Complexity: One pass over each encoded file, and one read per record in plain files.
  package func read(_ refs: [RecordRef], cap: Int = 64 * 1024) -> [[UInt8]?] {
    var texts = [[UInt8]?](repeating: nil, count: refs.count)
    let order = refs.indices.sorted { refs[$0].offset < refs[$1].offset }
    let byFile = Dictionary(grouping: order) { [refs[$0].source.rawValue, refs[$0].file] }
    for order in byFile.values { readFile(refs, order, cap, &texts) }
    return texts
  }

  /// Reads the records at the indices in `order`, which are in one file and sorted by offset.
  private func readFile(
    _ refs: [RecordRef], _ order: [Int], _ cap: Int, _ texts: inout [[UInt8]?]
  ) {
    let first = refs[order[0]]
    guard let file = files[first.source]?[Int(first.file)], !file.isStandardInput,
      let descriptor = descriptors[first.source]?[Int(first.file)]
        ?? (try? StreamReader.open(file))
    else { return }
    if !file.isEncoded {
      for i in order {
        let count = min(Int(refs[i].length), cap)
        let bytes = descriptor.bytes(at: refs[i].offset, count: count)
        texts[i] = bytes?.count == count ? bytes : nil
      }
      return
    }
    var reader = FileReader(descriptor, reading: file.readOptions)
    for i in order {
      let count = min(Int(refs[i].length), cap)
      // An overlapping reference needs a new reader; records never overlap.
      if refs[i].offset < reader.offset {
        reader = FileReader(descriptor, at: refs[i].offset, reading: file.readOptions)
      }
      guard RecordRereader.skip(reader, to: refs[i].offset) else { break }
      let bytes = reader.read(count).bytes
      if bytes.count == count { texts[i] = bytes }
    }
  }

  private static func skip(_ reader: FileReader, to offset: Int64) -> Bool {
    while reader.offset < offset {
      let (bytes, outcome) = reader.read(Int(min(offset - reader.offset, 64 * 1024)))
      if bytes.isEmpty, outcome != .more { return false }
    }
    return reader.offset == offset
  }
}
