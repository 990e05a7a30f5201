/// An input that could not be read, or was read only in part.
package struct Trouble: Error, Hashable, Sendable {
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
    case otherCompression(String)
    case otherEncoding(String)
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
    /// A newest-first file exceeds the byte limit for reversing it.
    case newestFirst(most: Int)
    /// Lines that grep picked from logs.
    case selection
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
    /// A file mixes the lines of several writers, and some were skipped.
    case unread(UnreadLines)
    /// No temporary file could be created for standard input.
    case noPlace(errno: Int32)
    /// Writing a temporary file failed after `offset` bytes.
    case placeIsFull(errno: Int32, offset: Int64)
    /// Standard input exceeds the spool limit and was read only up to `offset`.
    case inputTooLong(most: Int64, offset: Int64)
    /// A custom layout matches no leading line of `file`, nor of `others` more files.
    case layoutFitsNothing(file: String, others: Int)
    case noSuchLine(Int)
  }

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

  /// A one-line description of the error and its effect, shown after the source name.
  package var words: Bilingual {
    switch kind {
    case .notFound: TroubleWords.notFound
    case .emptyName: TroubleWords.emptyName
    case .unreadable(let errno): TroubleWords.unreadable(reason: text(errno))
    case .brokenLink: TroubleWords.brokenLink
    case .linkLoop: TroubleWords.linkLoop
    case .special(let special): TroubleWords.special(special: special.words)
    case .readFailed(let errno, let offset):
      TroubleWords.readFailed(offset: offset, reason: text(errno))
    case .truncatedGzip(let offset): TroubleWords.truncatedGzip(offset: offset)
    case .corruptGzip(let offset): TroubleWords.corruptGzip(offset: offset)
    case .expandsTooFar(let offset): TroubleWords.expandsTooFar(offset: offset)
    case .corruptArchive(let members): TroubleWords.corruptArchive(members: members)
    case .unnamedMembers(let count): TroubleWords.unnamedMembers(count: count)
    case .unsupportedMethod(let count): TroubleWords.unsupportedMethod(count: count)
    case .tooManyMembers(let most): TroubleWords.tooManyMembers(most: most)
    case .tooDeep(let most): TroubleWords.tooDeep(most: most)
    case .archiveExpandsTooFar: TroubleWords.archiveExpandsTooFar
    case .otherCompression(let format):
      ["tar", "zip", "7z", "rar"].contains(format)
        ? TroubleWords.otherArchive(format: format) : TroubleWords.otherCompression(format: format)
    case .otherEncoding(let name) where name != "UTF-16": TroubleWords.notFollowed(name: name)
    case .otherEncoding(let name): TroubleWords.otherEncoding(name: name)
    case .emptyLogs: TroubleWords.emptyLogs
    case .emptyDirectory: TroubleWords.emptyDirectory
    case .wholeNode(let name, let reason):
      TroubleWords.wholeNode(name: name, reason: Trouble(source, reason).words)
    case .nothingRecognised: TroubleWords.nothingRecognised
    case .clientLogsOnly: TroubleWords.clientLogsOnly
    case .otherCluster(let kept, let places):
      TroubleWords.otherCluster(kept: Language.list(kept), sources: places.joined(separator: " "))
    case .tooManyNodes(let count, let most): TroubleWords.tooManyNodes(count: count, most: most)
    case .severalNodes: TroubleWords.severalNodes
    case .newestFirst(let most): TroubleWords.newestFirst(megabytes: most >> 20)
    case .selection: TroubleWords.selection
    case .encrypted: TroubleWords.encrypted
    case .notFetched(let reason): TroubleWords.notFetched(reason: reason)
    case .notCollected(let reason): (reason, reason)
    case .nothingNew: TroubleWords.nothingNew
    case .noText(let name): TroubleWords.noText(name: name)
    case .vanished: TroubleWords.vanished
    case .lostTail(let offset, let size): TroubleWords.lostTail(offset: offset, size: size)
    case .unread(.mixed(let kept, let others, let count)):
      TroubleWords.mixedWriters(others: Language.list(others), kept: kept, count: count)
    case .unread(.ofTooMany(let most, let lines)):
      TroubleWords.tooManyWriters(most: most, lines: lines)
    case .noPlace(let errno): TroubleWords.noPlace(reason: text(errno))
    case .placeIsFull(let errno, let offset):
      TroubleWords.placeIsFull(offset: offset, reason: text(errno))
    case .inputTooLong(let most, let offset): TroubleWords.inputTooLong(most: most, offset: offset)
    case .layoutFitsNothing(let file, 0): TroubleWords.layoutMissesFile(file: file)
    case .layoutFitsNothing(let file, let others):
      TroubleWords.layoutMissesFiles(file: file, others: others, all: others + 1)
    case .noSuchLine(let line): TroubleWords.noSuchLine(line: line)
    }
  }

  private func text(_ errno: Int32) -> String { System.message(errno) }
}
