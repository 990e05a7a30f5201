package import Primitives

/// An input that could not be read, or was read only in part.
package struct InputError: Error, Hashable, Sendable {
  /// The path as given or found; "-" for standard input.
  package var source: String
  package var kind: Kind

  /// The cause of an input error.
  ///
  /// System errors are errno values. Offsets count the uncompressed bytes read before the error.
  package enum Kind: Hashable, Sendable {
    case notFound
    case emptyName
    case unreadable(errno: Int32)
    case brokenLink
    case linkLoop
    /// Neither a file nor a directory.
    case special(FileStatus.Kind)
    case readFailed(errno: Int32, offset: Int64)
    case truncatedGzip(offset: Int64)
    case corruptGzip(offset: Int64)
    case expandsTooFar(offset: Int64)
    /// An archive or compressed file is corrupt after `members` readable members.
    case corruptArchive(members: Int)
    case unnamedMembers(Int)
    case unsupportedMethod(members: Int)
    case tooManyMembers(most: Int)
    case tooDeep(most: Int)
    case archiveExpandsTooFar
    /// A format that is not supported, or that a live run cannot read.
    case otherCompression(PackedFormat)
    /// An encoding that a live run cannot read.
    case otherEncoding(String)
    case newestFirstNotFollowed
    /// All logs are empty, or a node's directory has no files.
    case emptyLogs
    case emptyDirectory
    indirect case wholeNode(String, Kind)
    case nothingRecognised
    case clientLogsOnly
    /// The logs at `places` belong to a different cluster from the nodes in `than`.
    case otherCluster(than: [String], places: [String])
    /// The number of node directories exceeds the limit.
    case tooManyNodes(Int, most: Int)
    /// One file with the logs of several nodes, one after the other.
    case severalNodes
    case exportLacks(ExportField)
    /// The JSON of an export is invalid or cut off, first in this line.
    case damagedExport(line: Int)
    /// The responses of a search engine have only some of the hits; the total is nil if it did not count them.
    case someHits(Int, of: Int?)
    /// A search timed out, or failed on some shards.
    case searchFailed
    /// An export has an error in place of a response, first in this line.
    case refusedPage(line: Int)
    case tooManyLogs(most: Int)
    /// Nothing shows whether the day or the month comes first in a log's dates.
    case ambiguousDate
    /// A saved instance list exceeds the byte limit.
    case listTooLarge(most: Int)
    /// A live run was given a saved instance list.
    case listNotFollowed
    case encrypted
    /// Fetching a remote source failed for the given reason.
    case notFetched(String)
    /// A remote source returned no files.
    case nothingNew
    /// A collection error recorded in an archive's manifest.
    case notCollected(String)
    /// The file is an image or document of the named format.
    case noText(String)
    case vanished
    case lostTail(offset: Int64, size: Int64)
    /// A file mixes the lines of several pods or hosts, and some were skipped.
    case unread(UnreadLines)
    /// No temporary file could be created for standard input.
    case noPlace(errno: Int32)
    /// Writing a temporary file failed after `offset` bytes.
    case placeIsFull(errno: Int32, offset: Int64)
    /// Standard input exceeds the spool limit and was read only up to `offset`.
    case inputTooLong(most: Int64, offset: Int64)
    /// A followed stream has lines of more files than the limit.
    case tooManyFiles(most: Int)
    /// A custom layout matches no leading line of `file`, nor of `others` more files.
    case layoutFitsNothing(file: String, others: Int, line: String, column: Int)
    case noSuchLine(Int)
  }

  /// A field without which the records of an export cannot be read.
  package enum ExportField: Hashable, Sendable { case message, time, level, node }

  package init(_ source: String, _ kind: Kind) {
    self.source = source
    self.kind = kind
  }

  /// Creates the error for a failure to open or list `path`.
  init(opening path: Path, _ error: SystemError) {
    switch error.number {
    case 2 where path.text.isEmpty: self.init("''", .emptyName)
    case 2: self.init(path.text, .notFound)
    case 40: self.init(path.text, .linkLoop)
    default: self.init(path.text, .unreadable(errno: error.number))
    }
  }

  /// Whether the content is unknown, because the file could not be opened or unpacked.
  package var hidesContent: Bool {
    switch kind {
    case .unreadable, .corruptArchive, .encrypted, .unnamedMembers, .unsupportedMethod,
      .tooManyMembers, .tooDeep, .archiveExpandsTooFar, .placeIsFull:
      true
    default: false
    }
  }

  /// Whether the file has a format that this run cannot read, however long it waits.
  package var isUnsupportedFormat: Bool {
    switch kind {
    case .otherCompression, .otherEncoding, .newestFirstNotFollowed: true
    case .wholeNode(_, let reason): InputError(source, reason).isUnsupportedFormat
    default: false
    }
  }

  /// A one-line description of the error and its effect, shown after the source name.
  package var words: Bilingual {
    switch kind {
    case .notFound: InputErrorWords.notFound
    case .emptyName: InputErrorWords.emptyName
    case .unreadable(let errno): InputErrorWords.unreadable(reason: text(errno))
    case .brokenLink: InputErrorWords.brokenLink
    case .linkLoop: InputErrorWords.linkLoop
    case .special(let special): InputErrorWords.special(special: special.words)
    case .readFailed(let errno, let offset):
      InputErrorWords.readFailed(offset: offset, reason: text(errno))
    case .truncatedGzip(let offset): InputErrorWords.truncatedGzip(offset: offset)
    case .corruptGzip(let offset): InputErrorWords.corruptGzip(offset: offset)
    case .expandsTooFar(let offset): InputErrorWords.expandsTooFar(offset: offset)
    case .corruptArchive(let members): InputErrorWords.corruptArchive(members: members)
    case .unnamedMembers(let count): InputErrorWords.unnamedMembers(count: count)
    case .unsupportedMethod(let count): InputErrorWords.unsupportedMethod(count: count)
    case .tooManyMembers(let most): InputErrorWords.tooManyMembers(most: most)
    case .tooDeep(let most): InputErrorWords.tooDeep(most: most)
    case .archiveExpandsTooFar: InputErrorWords.archiveExpandsTooFar
    case .otherCompression(.splitZip): InputErrorWords.splitZip
    case .otherCompression(let format) where format.isSupported:
      InputErrorWords.notFollowed(name: format.rawValue)
    case .otherCompression(let format):
      format.isArchive
        ? InputErrorWords.otherArchive(format: format.rawValue)
        : InputErrorWords.otherCompression(format: format.rawValue)
    case .otherEncoding(let name): InputErrorWords.notFollowed(name: name)
    case .newestFirstNotFollowed: InputErrorWords.newestFirstNotFollowed
    case .emptyLogs: InputErrorWords.emptyLogs
    case .emptyDirectory: InputErrorWords.emptyDirectory
    case .wholeNode(let name, let reason):
      InputErrorWords.wholeNode(name: name, reason: InputError(source, reason).words)
    case .nothingRecognised: InputErrorWords.nothingRecognised
    case .clientLogsOnly: InputErrorWords.clientLogsOnly
    case .otherCluster(let kept, let places):
      InputErrorWords.otherCluster(
        kept: Language.list(kept), sources: places.joined(separator: " "))
    case .tooManyNodes(let count, let most): InputErrorWords.tooManyNodes(count: count, most: most)
    case .severalNodes: InputErrorWords.severalNodes
    case .exportLacks(.message): InputErrorWords.lacksMessage
    case .exportLacks(.time): InputErrorWords.lacksTime
    case .exportLacks(.level): InputErrorWords.lacksLevel
    case .exportLacks(.node): InputErrorWords.lacksNode
    case .damagedExport(let line): InputErrorWords.damagedExport(line: line)
    case .someHits(let count, let total?): InputErrorWords.someHits(count: count, total: total)
    case .someHits(let count, nil): InputErrorWords.firstHits(count: count)
    case .searchFailed: InputErrorWords.searchFailed
    case .refusedPage(let line): InputErrorWords.refusedPage(line: line)
    case .tooManyLogs(let most): InputErrorWords.tooManyLogs(most: most)
    case .ambiguousDate: InputErrorWords.ambiguousDate
    case .listTooLarge(let most): InputErrorWords.listTooLarge(megabytes: most >> 20)
    case .listNotFollowed: InputErrorWords.listNotFollowed
    case .encrypted: InputErrorWords.encrypted
    case .notFetched(let reason): InputErrorWords.notFetched(reason: reason)
    case .notCollected(let reason): Bilingual(reason)
    case .nothingNew: InputErrorWords.nothingNew
    case .noText(let name): InputErrorWords.noText(name: name)
    case .vanished: InputErrorWords.vanished
    case .lostTail(let offset, let size): InputErrorWords.lostTail(offset: offset, size: size)
    case .unread(.mixed(let kept, let others, let count)):
      InputErrorWords.mixedWriters(others: Language.list(others), kept: kept, count: count)
    case .unread(.ofTooMany(let most, let lines)):
      InputErrorWords.tooManyWriters(most: most, lines: lines)
    case .tooManyFiles(let most): InputErrorWords.tooManyFiles(most: most)
    case .noPlace(let errno): InputErrorWords.noPlace(reason: text(errno))
    case .placeIsFull(let errno, let offset):
      InputErrorWords.placeIsFull(offset: offset, reason: text(errno))
    case .inputTooLong(let most, let offset):
      InputErrorWords.inputTooLong(most: most, offset: offset)
    case .layoutFitsNothing(let file, 0, let line, let column):
      InputErrorWords.layoutMissesFile(file: file, column: column, text: line)
    case .layoutFitsNothing(let file, let others, let line, let column):
      InputErrorWords.layoutMissesFiles(
        file: file, others: others, column: column, text: line, all: others + 1)
    case .noSuchLine(let line): InputErrorWords.noSuchLine(line: line)
    }
  }

  private func text(_ errno: Int32) -> String { SystemCalls.message(errno) }
}
