package import Primitives

/// The nodes, log streams, duplicates and read errors found in the sources.
///
/// Independent of the order of the arguments.
package struct SourceDiscovery: Sendable {
  /// The discovered nodes, sorted by name.
  package var nodes: [DiscoveredNode] = []
  /// The input errors, sorted by source.
  package var errors: [InputError] = []
  /// The duplicate files, sorted by node and path.
  package var duplicates: [DuplicateFile] = []
  /// The files found but not read, sorted by path.
  package var skipped: [SkippedFile] = []
  /// The pasted or saved responses of the instance API, sorted by path.
  package var transcripts: [HTTPTranscript] = []
  /// The files in which `collect` stored the answers of the nodes, sorted.
  package var registries: [Path] = []
  /// The files in which `collect` stored the outages of pods, sorted.
  package var podFiles: [Path] = []
  /// Whether `collect` wrote one of the sources.
  package var isCollection = false
  /// The log locations of each cluster, if there are several; only the first cluster is read.
  package var clusters: [[String]] = []

  /// Lists every source and probes up to 64 KiB of each file.
  ///
  /// `layouts` holds custom line layouts and `zones` the UTC offsets by node ("" for all nodes). `input` is probed, and
  /// spooled if necessary. Without a normaliser, archives and other input that is not a plain log are reported as
  /// errors.
  /// - Complexity: O(files found); files that may be the same are compared at both ends.
  package init(
    _ arguments: [SourceArgument], layouts: LayoutFile? = nil,
    zones: [String: Int16] = [:], input: SpooledInput? = nil,
    normalizer inputNormalizer: InputNormalizer? = nil
  ) {
    let readsInput = arguments.contains { $0.path == "-" }
    let spooled = readsInput ? input?.spool(layouts, inputNormalizer) : nil
    var builder = SourceTreeBuilder(
      layouts, zones: zones, input: spooled, normalizer: inputNormalizer)
    builder.isLast = true
    let tree = builder.build(arguments)
    errors = tree.errors + (input?.errors ?? []) + (inputNormalizer?.errors ?? [])
    duplicates = tree.duplicates
    skipped = tree.skipped
    transcripts = tree.transcripts.sorted { $0.path < $1.path }
    registries = tree.registries.sorted()
    isCollection = tree.hasManifest
    podFiles = tree.podFiles.sorted()
    for node in tree.nodes {
      let (groups, doubled) = DuplicateFileFinder.remove(node)
      duplicates += doubled
      nodes.append(
        DiscoveredNode(
          name: node.name, streams: groups.map(SourceDiscovery.stream), confFiles: node.confFiles,
          zone: node.groups.lazy.flatMap(\.files).compactMap(\.probe.zone).first,
          cluster: node.cluster))
    }
    if let name = tree.readsStandardInput { addStandardInput(name, layouts) }
    if inputNormalizer != nil, nodes.isEmpty, arguments.allSatisfy({ $0.node == nil }) {
      addApplicationNodes()
    }
    settleUndated()
    nodes.sort { $0.name < $1.name }
    duplicates.sort { $0.node != $1.node ? $0.node < $1.node : $0.path < $1.path }
  }

  /// Drops the streams split from a shared file that match the predicate, so that other programs do not become nodes.
  package mutating func skipStreams(where isStrange: (DiscoveredStream) -> Bool) {
    let strange = nodes.flatMap { node in
      let own = node.streams.filter { $0.isDemultiplexed && !$0.isClientLog && isStrange($0) }
      return Set(own.flatMap(\.files)).map {
        SkippedFile(node: node.name, file: $0, reason: .noLog)
      }
    }
    let files = Set(strange.map(\.file))
    skip(strange) { $0.files.allSatisfy(files.contains) }
  }

  /// Records `files` as skipped, and removes their streams and any nodes left empty.
  private mutating func skip(_ files: [SkippedFile], whichAreOf isGone: (DiscoveredStream) -> Bool)
  {
    guard !files.isEmpty else { return }
    nodes = nodes.compactMap { node in
      var rest = node
      rest.streams.removeAll(where: isGone)
      return rest.streams.isEmpty && !node.streams.isEmpty ? nil : rest
    }
    skipped += files
    skipped.sort { ($0.file.path, $0.node) < ($1.file.path, $1.node) }
  }

  /// Disables undated reading if any log has dates: undated lines cannot be ordered then, and are only counted.
  private mutating func settleUndated() {
    let isDated = nodes.contains { node in
      node.streams.contains { $0.files.contains { $0.firstTimestamp != nil || $0.isStandardInput } }
    }
    guard isDated else { return }
    for i in nodes.indices {
      for j in nodes[i].streams.indices {
        for k in nodes[i].streams[j].files.indices {
          nodes[i].streams[j].files[k].readOptions.isUndated = false
        }
      }
    }
  }

  /// Sets undated application logs aside for `removeApplicationStreams` if there are also dated server logs.
  package mutating func setAsideUndated(_ kind: (DiscoveredStream) -> LogKind) {
    func undated(_ stream: DiscoveredStream) -> DiscoveredStream? {
      guard stream.files.allSatisfy({ $0.probe.isUndated && !$0.readOptions.isUndated }) else {
        return nil
      }
      var own = stream
      for i in own.files.indices { own.files[i].readOptions.isUndated = true }
      return own
    }
    let streams = nodes.flatMap(\.streams)
    let files = streams.compactMap(undated).filter { kind($0) == .client }.flatMap(\.files)
    guard !files.isEmpty, streams.contains(where: { undated($0) == nil && kind($0).isServerLog })
    else { return }
    let paths = Set(files.map(\.path))
    skip(files.map { SkippedFile(node: "", file: $0, reason: .clientLog) }) {
      $0.files.contains { paths.contains($0.path) }
    }
  }

  private mutating func addStandardInput(_ name: String, _ layouts: LayoutFile?) {
    var file = DiscoveredFile.standardInput
    file.readOptions = SourceTreeBuilder.readOptions(of: file.path, layouts)
    let stream = DiscoveredStream(directory: Path("-"), name: "stdin", files: [file])
    if let i = nodes.firstIndex(where: { $0.name == name }) {
      nodes[i].streams.insert(stream, at: 0)
    } else {
      nodes.append(DiscoveredNode(name: name, streams: [stream]))
    }
  }

  static func stream(_ group: SourceTree.FileGroup) -> DiscoveredStream {
    DiscoveredStream(
      directory: group.key.directory, name: group.key.name,
      files: group.files.sorted(by: isOlder), isClientLog: group.isClientLog)
  }

  /// Whether `a` comes before `b` among the rotated files of one log.
  ///
  /// The active file is last. Others sort by first timestamp, then rotated names first, then by natural name order,
  /// with the greater `.N` first.
  static func isOlder(_ a: DiscoveredFile, _ b: DiscoveredFile) -> Bool {
    if a.name.isPlain != b.name.isPlain { return b.name.isPlain }
    let (x, y) = (a.probe.firstTimestamp ?? .min, b.probe.firstTimestamp ?? .min)
    if x != y { return x < y }
    if a.name.hasSuffix != b.name.hasSuffix { return a.name.hasSuffix }
    if a.name.isAged, b.name.isAged { return LogFileName.naturallyPrecedes(b.path, a.path) }
    return LogFileName.naturallyPrecedes(a.path, b.path)
  }
}

extension SourceDiscovery {
  /// The gap that separates unrelated periods of logs, in ms; longer than a holiday shutdown.
  private static let maxGapMs = 14 * CivilCalendar.day

  /// Finds the files that end long before the others begin, such as last year's logs among today's.
  ///
  /// This applies only if most logs continue in the latest period, so one file with a wrong date cannot trigger it.
  /// - Returns: Those files, the nodes without them, and a local time in ms between them and the others.
  /// - Complexity: O(files); reads the end of each file that may precede a gap, or all of it if encoded
  package static func longGap(in nodes: [DiscoveredNode])
    -> (older: Set<DiscoveredFile>, kept: [DiscoveredNode], middle: Int64)?
  {
    let files = nodes.flatMap(\.streams).filter { !$0.isClientLog && !$0.isDemultiplexed }
      .flatMap(\.files).filter { $0.firstTimestamp != nil }
      .sorted { ($0.firstTimestamp ?? 0, $0.path) > ($1.firstTimestamp ?? 0, $1.path) }
    guard var begin = files.first?.firstTimestamp else { return nil }
    var older: Set<DiscoveredFile> = []
    for file in files {
      guard let first = file.firstTimestamp else { continue }
      if first >= begin - SourceDiscovery.maxGapMs
        || (file.lastTimestamp() ?? first) >= begin - SourceDiscovery.maxGapMs
      {
        begin = min(begin, first)
      } else {
        older.insert(file)
      }
    }
    guard !older.isEmpty else { return nil }
    var kept = nodes
    for i in kept.indices {
      for j in kept[i].streams.indices { kept[i].streams[j].files.removeAll(where: older.contains) }
      kept[i].streams.removeAll(where: \.files.isEmpty)
    }
    let goOn = kept.reduce(0) { $0 + $1.streams.count }
    guard 2 * goOn > nodes.reduce(0, { $0 + $1.streams.count }),
      !kept.contains(where: \.streams.isEmpty)
    else { return nil }
    return (older, kept, begin - maxGapMs / 2)
  }

  /// Skips the files before a long gap.
  package mutating func skipOlderFiles() {
    guard let (older, kept, _) = Self.longGap(in: nodes) else { return }
    for node in nodes {
      for file in node.streams.flatMap(\.files) where older.contains(file) {
        skipped.append(SkippedFile(node: node.name, file: file, reason: .older))
      }
    }
    skipped.sort { ($0.file.path, $0.node) < ($1.file.path, $1.node) }
    nodes = kept
  }
}
