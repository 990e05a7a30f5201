/// One input that could not be read, or not whole.
package struct Trouble: Error, Hashable, Sendable {
  /// The path as given or found; "-" for standard input.
  package var source: String
  package var kind: Kind

  /// What is wrong; `words` says it.
  ///
  /// Numbers of system errors are errno values. Offsets count uncompressed bytes: what lies before them was read.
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
    /// An archive or a compressed file, of which so many members were read.
    case corruptArchive(members: Int)
    case unnamedMembers(Int)
    case unsupportedMethod(members: Int)
    case tooManyMembers(most: Int)
    case tooDeep(most: Int)
    case archiveExpandsTooFar
    case otherCompression(String)
    case otherEncoding(String)
    /// Logs without a byte, or a node's directory without a file.
    case emptyLogs
    case emptyDirectory
    indirect case wholeNode(String, Kind)
    case nothingRecognised
    case clientLogsOnly
    /// Nodes of another cluster than these, and where its logs lie.
    case otherCluster(than: [String], places: [String])
    /// So many directories with logs.
    case tooManyNodes(Int, most: Int)
    /// One file with the logs of several nodes, one after the other.
    case severalNodes
    /// The newest record stands first in a file of more than so many bytes.
    case newestFirst(most: Int)
    /// Lines that grep picked from logs.
    case selection
    case encrypted
    /// An address, and why not all came from there.
    case notFetched(String)
    /// An address from which no file came.
    case nothingNew
    /// What a manifest says was wrong when the logs were collected.
    case notCollected(String)
    /// A picture or a document, by what people call it.
    case noText(String)
    case vanished
    case lostTail(offset: Int64, size: Int64)
    /// Lines of several writers are in one file, of whom some were left out.
    case unread(UnreadLines)
    /// Standard input cannot be kept while it is read; errno of making the place for it.
    case noPlace(errno: Int32)
    /// Standard input was kept and read up to this byte; errno of keeping more.
    case placeIsFull(errno: Int32, offset: Int64)
    /// Standard input is longer than what is kept of it at most; it was read up to this byte.
    case inputTooLong(most: Int64, offset: Int64)
    /// A layout that fits no line at the beginning of the files it is for: this one, and so many others.
    case layoutFitsNothing(file: String, others: Int)
    case noSuchLine(Int)
  }

  package init(_ source: String, _ kind: Kind) {
    self.source = source
    self.kind = kind
  }

  /// A trouble from the errno that opening or listing `path` gave.
  init(opening path: Path, _ error: SystemError) {
    switch error.number {
    case 2 where path.text.isEmpty: self.init("''", .emptyName)
    case 2: self.init(path.text, .notFound)
    case 40: self.init(path.text, .linkLoop)
    default: self.init(path.text, .unreadable(errno: error.number))
    }
  }

  /// What is wrong and what it means for the result; one line, behind the source.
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
