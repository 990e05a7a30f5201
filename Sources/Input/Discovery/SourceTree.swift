import Primitives

/// The source files grouped by node and log, before ordering and deduplication by `SourceDiscovery` or `LogFollower`.
struct SourceTree: Sendable {
  struct FileGroup: Sendable {
    var key: Key
    var files: [DiscoveredFile]

    struct Key: Hashable, Comparable, Sendable {
      var directory: Path
      var name: String
      /// The pod, container or host whose lines are read, or "" if the files are not split that way.
      var label = ""
      static func < (a: Key, b: Key) -> Bool {
        (a.directory, a.name, a.label) < (b.directory, b.name, b.label)
      }
    }

    /// Whether the group has a client log file and no server log file.
    var isClientLog: Bool {
      !files.contains { $0.probe.content == .server }
        && files.contains { $0.probe.content == .client }
    }
  }

  struct Node: Sendable {
    var name: String
    var groups: [FileGroup]
    var confFiles: [Path]
    var cluster: Path?
  }

  /// The nodes, sorted by name.
  var nodes: [Node] = []
  /// The node name for streamed standard input, or nil if there is none.
  var readsStandardInput: String?
  /// The original names of the nodes that were split into one node per pod, container or host.
  var demultiplexedNodes: Set<String> = []
  /// The files that are split into one stream per pod, container or host.
  var demultiplexedFiles: Set<FileIdentity> = []
  /// All listed directories, to be watched for changes.
  var directories: Set<Path> = []
  var duplicates: [DuplicateFile] = []
  var transcripts: [HTTPTranscript] = []
  var registries: Set<Path> = []
  var podFiles: Set<Path> = []
  var hasManifest = false
  /// The files found but not read, sorted by path.
  var skipped: [SkippedFile] = []
  /// The input errors, sorted by source.
  var errors: [InputError] = []
}

// MARK: nodes of which nothing can be read

extension InputError {
  /// Whether the error means that a whole node is missing.
  var isMissingNode: Bool { if case .wholeNode = kind { true } else { false } }

  /// Whether the error concerns `path` or a file under it.
  func isAt(_ path: Path) -> Bool {
    let source = Path(source)
    return source == path || source.relative(to: path) != nil
  }
}

extension FileProbe.ContentKind {
  /// The error to report for this content, or nil for readable logs and this tool's own output.
  var errorKind: InputError.Kind? {
    switch self {
    case .server, .client, .report: nil
    case .empty: .emptyLogs
    case .packed(let format): .otherCompression(format)
    case .otherEncoding(let name): .otherEncoding(name)
    case .noText(let name): .noText(name)
    case .text, .binary, .undecided: .nothingRecognised
    }
  }
}
