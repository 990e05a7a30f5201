/// Builds a `SourceTree` from the source arguments.
///
/// File probes are cached, so a rebuild costs one stat(2) per file.
struct SourceTreeBuilder: Sendable {
  struct SeenLabel {
    var size: Int64
    /// The number of bytes from this writer when it was probed.
    var written: Int64
    var peek: Peek
  }

  /// A node under construction.
  struct Draft {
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
  /// The non-empty files covered by each layout entry, by index; `fitting` holds the entries that matched a line.
  var meant: [Int: [Path]] = [:]
  var fitting: Set<Int> = []
  /// The user's UTC offsets by node name; "" applies to all nodes.
  let zones: [String: Int16]
  /// The spooled standard input, or nil if it is streamed.
  let input: KeptInput?
  /// Unpacks archives and normalises other input; nil in live mode.
  let mender: Mender?
  /// The writer scanner for each file with labelled lines.
  var scouts: [FileIdentity: LabelScout] = [:]
  var seenLabels: [FileIdentity: [[UInt8]: SeenLabel]] = [:]
  /// The nodes that were split by writer, which stay split even while only one writer is active.
  var parted: Set<NodeKey> = []
  /// Whether this is the final build, in which deferred probes must run.
  var isLast = false
  /// Whether only one source was given.
  private var isAlone = false
  /// Whether reading outside the current source is forbidden.
  private(set) var isConfined = false
  /// Whether the current source was fetched from a remote machine, which may host several nodes.
  private(set) var isFetched = false
  /// The UTC offset chosen for each node's epoch timestamps.
  var epochZones: [NodeKey: Int16] = [:]
  private var seen: [FileIdentity: (status: FileStatus, peek: Peek)] = [:]
  /// Cached comparisons of file pairs from different nodes: which file is the copy, if any, and their sizes then.
  var compared: [Set<FileIdentity>: (copy: FileIdentity?, sizes: [FileIdentity: Int64])] = [:]
  var drafts: [NodeKey: Draft] = [:]
  /// Archives that are taken as directories.
  var archives: Set<Path> = []
  var known: Set<SourceTree.Group.Key> = []
  var tree = SourceTree()

  /// Creates a builder with optional custom line layouts and UTC offsets by node.
  init(
    _ layouts: LayoutFile? = nil, zones: [String: Int16] = [:], input: KeptInput? = nil,
    mender: Mender? = nil
  ) {
    self.input = input
    self.mender = mender
    self.layouts = layouts
    self.zones = zones
  }

  /// Returns the read options for `path`, with its custom layout if one applies.
  ///
  /// A rotated file also matches entries for its log's base name.
  static func reading(of path: Path, _ layouts: LayoutFile?) -> Reading {
    guard let layouts, let index = entry(of: path, layouts) else { return Reading() }
    return Reading(format: layouts.entries[index].format)
  }

  private static func entry(of path: Path, _ layouts: LayoutFile) -> Int? {
    let set = LogName(path).set
    return layouts.entry(for: [path.lastComponent.text, set, "\(set).log"])
  }

  /// Lists the sources, in any order, and groups their files by log; files of `known` logs are always included.
  /// - Complexity: O(files found), and 64 KiB read of each that is new or was not recognised before.
  mutating func build(
    _ arguments: [SourceArgument], known: Set<SourceTree.Group.Key> = []
  ) -> SourceTree {
    self.known = known
    isAlone = arguments.count == 1
    drafts = [:]
    tree = SourceTree()
    meant = [:]
    fitting = []
    let inputs = Set(arguments.filter { $0.path == "-" })
    if let argument = inputs.min(by: { name($0) < name($1) }) {
      if let input { take(input, argument) } else { tree.readsStandardInput = name(argument) }
    }
    for argument in arguments where argument.path != "-" { take(argument) }
    splitByLabel()
    finish()
    if let mender {
      tree.troubles += mender.troubles
      mender.troubles = []
    }
    nameUnread(arguments)
    return tree
  }

  /// Converts the errors of named sources that yielded no logs into missing-node errors.
  private mutating func nameUnread(_ arguments: [SourceArgument]) {
    let read = tree.parted.union(tree.nodes.map(\.name))
    for argument in arguments {
      guard let node = argument.node, !read.contains(node) else { continue }
      let path = Path(argument.path).tidy.text
      for i in tree.troubles.indices where tree.troubles[i].source == path {
        if tree.troubles[i].isOfNode { continue }
        tree.troubles[i].kind = .wholeNode(node, tree.troubles[i].kind)
      }
    }
    // Report one error per node instead of one per file.
    let nodes = tree.troubles.filter(\.isOfNode)
    tree.troubles.removeAll { trouble in
      !trouble.isOfNode && nodes.contains { trouble.isAt(Path($0.source)) }
    }
  }

  private func name(_ argument: SourceArgument) -> String {
    argument.node ?? DiscoveredNode.nameless
  }

  /// Adds the spooled standard input as an ordinary file.
  private mutating func take(_ input: KeptInput, _ argument: SourceArgument) {
    guard let path = input.path, let status = try? System.status(of: path),
      var file = file(path, status, named: Path("-"))
    else { return }
    if isArchive(file.peek) {
      takeArchive(path, named: Path(KeptInput.shown), argument.node)
      return
    }
    mend(&file, isWanted: true)
    file.isGiven = true
    file.shown = KeptInput.shown
    file.name = LogName(Path("stdin"))
    file.reading = reading(of: Path("-"), file.peek)
    _ = take(
      file, told: KeptInput.shown, argument.node.map(NodeKey.named) ?? .root(Path("-")),
      Draft(name: name(argument), isNamed: argument.node != nil))
  }

  // MARK: arguments

  private mutating func take(_ argument: SourceArgument) {
    if argument.copy != nil || argument.failure != nil { return takeFetched(argument) }
    isConfined = argument.isConfined
    let path = Path(argument.path).tidy
    do throws(SystemError) {
      let status = try System.status(of: path)
      switch status.kind {
      case .directory: takeDirectory(path, argument.node)
      case .regular: takeFile(path, status, argument.node)
      case .fifo, .socket, .device, .link, .other:
        if status.kind == .fifo, let kept = mender?.kept(pipe: path),
          let own = try? System.status(of: kept)
        {
          takeFile(kept, own, argument.node)
        } else {
          tree.troubles.append(Trouble(path.text, .special(status.kind)))
        }
      }
    } catch {
      let isLink = (try? System.status(of: path, followLinks: false)) != nil
      tree.troubles.append(
        error.number == 2 && isLink
          ? Trouble(path.text, .brokenLink) : Trouble(opening: path, error))
    }
  }

  private mutating func takeFetched(_ argument: SourceArgument) {
    let (node, known) = (name(argument), tree.troubles.count)
    func count() -> Int { drafts.values.reduce(0) { $0 + $1.files.count } }
    let before = count()
    isFetched = true
    if let copy = argument.copy { takeArchive(copy, named: Path(node), node) }
    isFetched = false
    let isEmpty = count() == before
    guard isEmpty || argument.failure != nil else { return }
    // A damaged or empty archive is only a consequence of the failed fetch.
    tree.troubles.removeSubrange(known...)
    mender?.troubles.removeAll { $0.source == argument.path || $0.isAt(Path(node)) }
    let source = Path(argument.path).tidy.text
    tree.troubles.append(Trouble(source, argument.failure.map { .notFetched($0) } ?? .nothingNew))
  }

  private mutating func takeFile(_ path: Path, _ status: FileStatus, _ node: String?) {
    guard var file = file(path, status) else { return }
    if isArchive(file.peek) {
      takeArchive(path, named: path, node)
      return
    }
    mend(&file, isWanted: true)
    file.isGiven = true
    let root = path.parent.tidy
    let base = directoryName(root)
    // A lone `error.log` is often in a folder like "Downloads", which is not a node name.
    let isSaved = isAlone && mender != nil && LogKindVote.kind(named: path.text) == .unknown
    let name = file.isNamedLog && !isSaved ? base : DiscoveredNode.nameless
    let isTaken = take(
      file.shown(as: "\(base)/\(path.lastComponent.text)"), told: path.text,
      node.map(NodeKey.named) ?? .root(System.resolved(root) ?? root),
      Draft(name: node ?? name, isNamed: node != nil))
    if isTaken { tree.directories.insert(root) }
  }

  /// Adds a file that was given by name to a node, and says whether it was added.
  ///
  /// `draft` is used if the node is new. A rejected file is reported as an error under the given source name.
  private mutating func take(
    _ file: DiscoveredFile, told: String, _ key: NodeKey, _ draft: Draft
  ) -> Bool {
    switch file.peek.content {
    case .server, .empty, .undecided:
      drafts[key, default: draft].files.append(file)
      drafts[key]?.explicit.insert(file.path)
      if drafts[key]?.name == DiscoveredNode.nameless { drafts[key]?.name = draft.name }
      return true
    case .client: tree.troubles.append(Trouble(told, .clientLogsOnly))
    case .text, .binary, .noText, .report, .otherCompression, .otherEncoding:
      tree.troubles.append(Trouble(told, file.peek.content.trouble ?? .nothingRecognised))
    }
    tree.skipped.append(SkippedFile(node: draft.isNamed ? draft.name : "", file: file))
    return false
  }

  /// Returns the last path component, resolving "." and ".." first.
  func directoryName(_ path: Path) -> String {
    let last = path.lastComponent
    guard last == Path(".") || last == Path("..") else { return last.text }
    return (System.resolved(path) ?? path).lastComponent.text
  }

  /// Probes a file, or returns nil if it is gone or unreadable; the latter is recorded as an error.
  ///
  /// `name` replaces `path` when looking up a custom layout.
  mutating func file(
    _ path: Path, _ status: FileStatus, named name: Path? = nil
  ) -> DiscoveredFile? {
    let name = name ?? path
    guard let peek = look(path, status, name) else { return nil }
    if let layouts, let index = SourceTreeBuilder.entry(of: name, layouts) {
      if [.server, .client, .text].contains(peek.content) {
        meant[index, default: []].append(path)
      }
      if peek.rewritten > 0 { fitting.insert(index) }
    }
    return DiscoveredFile(
      path: path, shown: path.text, name: LogName(path), status: status, peek: peek,
      reading: reading(of: path, peek))
  }

  private func reading(of path: Path, _ peek: Peek) -> Reading {
    var reading = SourceTreeBuilder.reading(of: path, layouts)
    reading.isUndated = peek.isUndated
    return reading
  }

  private mutating func look(_ path: Path, _ status: FileStatus, _ name: Path) -> Peek? {
    if let known = seen[status.identity] {
      let isRecognised = known.peek.content == .server || known.peek.content == .client
      let isSame = known.status.size == status.size && known.status.modified == status.modified
      if isSame || isRecognised && status.size >= known.status.size { return known.peek }
    }
    do throws(SystemError) {
      var reading = SourceTreeBuilder.reading(of: name, layouts)
      reading.lines = .ofAll
      let peek = try Peek(Descriptor(path), reading)
      seen[status.identity] = (status, peek)
      return peek
    } catch {
      // Ignore a file deleted since the listing.
      if error.number != 2 { tree.troubles.append(Trouble(opening: path, error)) }
      return nil
    }
  }

  /// Assigns the zone of a node's other logs to its epoch timestamps, since later stages assume one zone per node.
  ///
  /// The choice is final, because the decoded bytes of a log must not change while it is read.
  mutating func giveZone(_ key: NodeKey, _ draft: inout Draft) {
    guard draft.files.contains(where: \.peek.needsZone) else { return }
    if epochZones[key] == nil {
      let given = zones[draft.name] ?? zones[""]
      let told = draft.files.lazy.compactMap { SourceTreeBuilder.accessZone($0.peek.head) }.first
      epochZones[key] = given ?? told ?? 0
    }
    for i in draft.files.indices { draft.files[i].reading.zone = epochZones[key] }
  }

  /// Returns the UTC offset in the first line of an access log.
  private static func accessZone(_ head: [UInt8]) -> Int16? {
    let line = head.prefix { $0 != 0x0A }
    return LineShape.isStamped(line) ? LineShape.access(line)?.zone : nil
  }
}
