import Primitives

/// Builds a `SourceTree` from the source arguments.
///
/// File probes are cached, so a rebuild costs one stat(2) per file.
struct SourceTreeBuilder: Sendable {
  struct CachedPodOrHostProbe {
    var size: Int64
    /// The number of bytes that the pod or host had written to the shared file at the time of the probe.
    var written: Int64
    var probe: FileProbe
  }

  /// The name and files collected so far for one node, before the files are grouped by log.
  struct CollectedNodeFiles {
    var name: String
    var isNamed: Bool
    var files: [DiscoveredFile] = []
    var explicit: Set<Path> = []
    var confFiles: Set<Path> = []
    var cluster: Path?
  }

  enum NodeKey: Hashable {
    case named(String)
    case root(Path)
  }

  let layouts: LayoutFile?
  /// The first bytes of the files covered by each layout entry, by index; `fitting` holds the entries that matched a line.
  var filesByLayout: [Int: [Path: [UInt8]]] = [:]
  var fitting: Set<Int> = []
  /// The user's UTC offsets by node name; "" applies to all nodes.
  let zones: [String: Int16]
  /// The spooled standard input, or nil if it is streamed.
  let input: Path?
  /// Standard input and the pipes of a live run.
  var streams = FollowedStreams()
  /// Unpacks archives and normalises other input; nil in live mode.
  let normalizer: InputNormalizer?
  /// For each file with labelled lines, the scanner that finds the pods or hosts that wrote them.
  var writerScanners: [FileIdentity: PodOrHostScanner] = [:]
  var seenLabels: [FileIdentity: [[UInt8]: CachedPodOrHostProbe]] = [:]
  /// The nodes that were split by pod or host, which stay split even while only one pod or host is active.
  var demultiplexedNodes: Set<NodeKey> = []
  /// Whether this is the final build, in which deferred probes must run.
  var isLast = false
  /// Whether only one source was given.
  private(set) var isAlone = false
  /// Whether reading outside the current source is forbidden.
  private(set) var isConfined = false
  /// Whether the current source was fetched from a remote machine, which may host several nodes.
  private(set) var isFetched = false
  /// The UTC offset chosen for each node's epoch timestamps.
  var epochZones: [NodeKey: Int16] = [:]
  /// The order of day and month in each file for which it has been settled.
  var dateOrders: [FileIdentity: DateOrder] = [:]
  /// The cached probes; a live run adds whether a file that it cannot read may hold logs.
  var seen: [FileIdentity: (status: FileStatus, peek: FileProbe, holdsLogs: Bool?)] = [:]
  /// The files of `seen` that the current build has found.
  private var present: Set<FileIdentity> = []
  /// Cached comparisons of file pairs from different nodes: which file is the copy, if any, and their sizes then.
  var compared: [Set<FileIdentity>: (copy: FileIdentity?, sizes: [FileIdentity: Int64])] = [:]
  var drafts: [NodeKey: CollectedNodeFiles] = [:]
  /// Archives that are taken as directories.
  var archives: Set<Path> = []
  /// Every `cluster.conf` in them, also outside the path that the user named.
  var archivedConfFiles: [Path] = []
  var known: Set<SourceTree.FileGroup.Key> = []
  var tree = SourceTree()

  /// Creates a builder with optional custom line layouts and UTC offsets by node.
  init(
    _ layouts: LayoutFile? = nil, zones: [String: Int16] = [:], input: Path? = nil,
    normalizer inputNormalizer: InputNormalizer? = nil
  ) {
    self.input = input
    self.normalizer = inputNormalizer
    self.layouts = layouts
    self.zones = zones
  }

  /// Returns the read options for `path`, with its custom layout if one applies.
  ///
  /// A rotated file also matches entries for its log's base name.
  static func readOptions(of path: Path, _ layouts: LayoutFile?) -> ReadOptions {
    guard let layouts, let index = entry(of: path, layouts) else { return ReadOptions() }
    return ReadOptions(format: layouts.entries[index].format)
  }

  private static func entry(of path: Path, _ layouts: LayoutFile) -> Int? {
    let set = LogFileName(path).baseName
    return layouts.entry(for: [path.lastComponent.text, set, "\(set).log"])
  }

  /// Lists the sources, in any order, and groups their files by log; files of `known` logs are always included.
  /// - Complexity: O(files found), and 64 KiB read of each that is new or was not recognised before.
  mutating func build(
    _ arguments: [SourceArgument], known: Set<SourceTree.FileGroup.Key> = []
  ) -> SourceTree {
    self.known = known
    isAlone = arguments.count == 1
    drafts = [:]
    tree = SourceTree()
    filesByLayout = [:]
    fitting = []
    seen = seen.filter { [present] in present.contains($0.key) }
    present = []
    for stream in streams.all { add(stream) }
    let others = arguments.filter { !streams.contains($0) }
    let inputs = Set(others.filter { $0.path == "-" })
    if let argument = inputs.min(by: { name($0) < name($1) }) {
      if let input {
        add(input, argument.node)
      } else {
        tree.readsStandardInput = name(argument)
      }
    }
    for argument in others where argument.path != "-" { addSource(argument) }
    // All logs are open at once, and again to quote them; 200 applications exceed the usual limit of 1024.
    SystemCalls.allowOpenFiles(3 * seen.count)
    splitExports()
    splitByLabel()
    settleDates()
    finish()
    if let normalizer {
      tree.errors += normalizer.errors
      normalizer.errors = []
    }
    reportMissingNodes(arguments)
    return tree
  }

  /// Converts the errors of named sources that yielded no logs into missing-node errors.
  private mutating func reportMissingNodes(_ arguments: [SourceArgument]) {
    let read = tree.demultiplexedNodes.union(tree.nodes.map(\.name))
    for argument in arguments {
      guard let node = argument.node, !read.contains(node) else { continue }
      let path = Path(argument.path).normalized.text
      for i in tree.errors.indices where tree.errors[i].source == path {
        if tree.errors[i].isMissingNode { continue }
        tree.errors[i].kind = .wholeNode(node, tree.errors[i].kind)
      }
    }
    // Report one error per node instead of one per file.
    let nodes = tree.errors.filter(\.isMissingNode)
    tree.errors.removeAll { problem in
      !problem.isMissingNode && nodes.contains { problem.isAt(Path($0.source)) }
    }
  }

  private func name(_ argument: SourceArgument) -> String {
    argument.node ?? DiscoveredNode.nameless
  }

  // MARK: arguments

  private mutating func addSource(_ argument: SourceArgument) {
    if let mirror = argument.mirror { return addMirror(mirror, of: name(argument)) }
    if argument.copy != nil || argument.failure != nil { return addFetched(argument) }
    isConfined = argument.isConfined
    add(argument.spooled ?? Path(argument.path).normalized, argument.node)
  }

  private mutating func add(_ path: Path, _ node: String?) {
    switch open(path) {
    case .directory(let walk): addDirectory(Path(path.bytes), node, walk)
    case .file(let file): addFile(file, node)
    case nil: break
    }
  }

  private mutating func addFetched(_ argument: SourceArgument) {
    let (node, known) = (name(argument), tree.errors.count)
    func count() -> Int { drafts.values.reduce(0) { $0 + $1.files.count } }
    let before = count()
    isFetched = true
    if let copy = argument.copy?.temporaryFile,
      case .directory(let walk) = open(Path(Path(node), temporaryFile: copy))
    {
      addDirectory(Path(node), node, walk)
    }
    isFetched = false
    let isEmpty = count() == before
    guard isEmpty || argument.failure != nil else { return }
    // A damaged or empty archive is only a consequence of the failed fetch.
    tree.errors.removeSubrange(known...)
    normalizer?.errors.removeAll { $0.source == argument.path || $0.isAt(Path(node)) }
    let source = Path(argument.path).normalized.text
    tree.errors.append(InputError(source, argument.failure.map { .notFetched($0) } ?? .nothingNew))
  }

  /// Adds the growing copy of a remote source, whose files are named like those of a fetched archive.
  private mutating func addMirror(_ directory: Path, of node: String) {
    isFetched = true
    add(directory, node)
    isFetched = false
    func renamed(_ file: DiscoveredFile) -> DiscoveredFile {
      file.path.relative(to: directory).map { file.shown(as: "\(node)/\($0.text)") } ?? file
    }
    for (key, draft) in drafts { drafts[key]?.files = draft.files.map(renamed) }
    for i in tree.skipped.indices { tree.skipped[i].file = renamed(tree.skipped[i].file) }
  }

  private mutating func addFile(_ found: DiscoveredFile, _ node: String?) {
    var named = found
    named.isExplicit = true
    guard var file = prepare([named], node: node).first else { return }
    let path = file.path
    let isStandardInput = path == input
    if isStandardInput { file.name = LogFileName(Path("stdin")) }
    let root = isStandardInput ? Path(path.bytes) : path.parent.normalized
    let base = directoryName(root)
    // A lone `error.log` is often in a folder like "Downloads", which is not a node name.
    let isSaved = isAlone && normalizer != nil && LogKind.of(fileName: path.text) == .unknown
    let name = file.isNamedLog && !isSaved ? nodeName(root) : DiscoveredNode.nameless
    let resolved = SystemCalls.resolved(root) ?? root
    // The access logs in a folder of their own belong to the node above it.
    let nodeDirectory = base == "access" ? resolved.parent : resolved
    let isTaken = addExplicitFile(
      isStandardInput ? file : file.shown(as: "\(base)/\(path.lastComponent.text)"),
      sourceName: path.text,
      node.map(NodeKey.named) ?? .root(nodeDirectory),
      CollectedNodeFiles(name: node ?? file.captionedNode ?? name, isNamed: node != nil))
    if isTaken { tree.directories.insert(root) }
  }

  /// Adds a file that was given by name to a node, and says whether it was added.
  ///
  /// `draft` is used if the node is new. A rejected file is reported as an error under the given source name.
  mutating func addExplicitFile(
    _ file: DiscoveredFile, sourceName told: String, _ key: NodeKey, _ draft: CollectedNodeFiles
  ) -> Bool {
    switch file.isCollectorLog ? .server : file.probe.content {
    case .server, .empty, .undecided:
      drafts[key, default: draft].files.append(file)
      drafts[key]?.explicit.insert(file.path)
      if drafts[key]?.name == DiscoveredNode.nameless { drafts[key]?.name = draft.name }
      return true
    case .client: tree.errors.append(InputError(told, .clientLogsOnly))
    case .text, .binary, .noText, .report, .packed, .otherEncoding:
      tree.errors.append(
        InputError(told, listError([file]) ?? file.probe.content.errorKind ?? .nothingRecognised))
    }
    tree.skipped.append(SkippedFile(node: draft.isNamed ? draft.name : "", file: file))
    return false
  }

  /// Returns the last path component, resolving "." and ".." first.
  func directoryName(_ path: Path) -> String {
    let last = path.lastComponent
    guard last == Path(".") || last == Path("..") else { return last.text }
    return (SystemCalls.resolved(path) ?? path).lastComponent.text
  }

  /// Probes a file, or returns nil if it is gone or unreadable; the latter is recorded as an error.
  ///
  /// `name` replaces `path` when looking up a custom layout.
  mutating func file(
    _ path: Path, _ status: FileStatus, named name: Path? = nil
  ) -> DiscoveredFile? {
    let name = name ?? path
    guard var peek = cachedProbe(path, status, name) else { return nil }
    if peek.content == .binary, SplitZip.isPartName(path) { peek.content = .packed(.splitZip) }
    if let layouts, let index = SourceTreeBuilder.entry(of: name, layouts) {
      if [.server, .client, .text].contains(peek.content) {
        filesByLayout[index, default: [:]][path] = peek.head
      }
      if peek.rewritten > 0 { fitting.insert(index) }
    }
    var reading = SourceTreeBuilder.readOptions(of: name, layouts)
    reading.isUndated = peek.isUndated
    return DiscoveredFile(
      path: path, shown: path.text, name: LogFileName(path), status: status, probe: peek,
      readOptions: reading, archive: archive(around: path))
  }

  private func archive(around path: Path) -> Path? {
    guard path.temporaryFile != nil, !archives.isEmpty else { return nil }
    return Self.ancestors(path).last(where: archives.contains)
  }

  mutating func cachedProbe(_ path: Path, _ status: FileStatus, _ name: Path) -> FileProbe? {
    present.insert(status.identity)
    // In a batch run, a temporary file may have the inode of one that was deleted.
    let isTemporary = normalizer != nil && path.temporaryFile != nil
    if !isTemporary, let known = seen[status.identity] {
      let isSame = known.status.size == status.size && known.status.modified == status.modified
      if isSame || known.peek.content.isLog && status.size >= known.status.size {
        return known.peek
      }
    }
    do throws(SystemError) {
      var reading = SourceTreeBuilder.readOptions(of: name, layouts)
      reading.lines = .ofAll
      let peek = try FileProbe(OpenFile(path), reading)
      seen[status.identity] = (status, peek, nil)
      return peek
    } catch {
      // Ignore a file deleted since the listing.
      if error.number != 2 { tree.errors.append(InputError(opening: path, error)) }
      return nil
    }
  }

  /// Assigns the time zone of a node's other logs to its epoch timestamps, since later stages assume one zone per node.
  ///
  /// The choice is final, because the decoded bytes of a log must not change while it is read.
  mutating func assignZone(_ key: NodeKey, _ draft: inout CollectedNodeFiles) {
    guard draft.files.contains(where: \.probe.needsZone) else { return }
    if epochZones[key] == nil {
      let given = zones[draft.name] ?? zones[""]
      let told = draft.files.lazy.compactMap { SourceTreeBuilder.accessZone($0.probe.head) }.first
      epochZones[key] = given ?? told ?? 0
    }
    for i in draft.files.indices { draft.files[i].readOptions.zone = epochZones[key] }
  }

  /// Returns the UTC offset in the first line of an access log.
  private static func accessZone(_ head: [UInt8]) -> Int16? {
    let line = head.prefix { $0 != 0x0A }
    return LogLineKind.hasTimestamp(line) ? LogLineKind.access(line)?.zone : nil
  }
}
