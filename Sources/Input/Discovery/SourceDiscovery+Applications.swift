package import Primitives

/// Discovery of application logs, in which the Nacos client records registration details that servers do not log.
extension SourceDiscovery {
  /// Regroups the files into one node per application if none of the logs is from a server.
  ///
  /// A log that does not mention Nacos is read if its application has one that does, or if such a log elsewhere has the
  /// same name.
  /// - Complexity: O(files); `writer` is called until the first server log is found
  package mutating func groupByApplication(_ writer: (DiscoveredStream) -> WriterRole?) {
    let streams = nodes.flatMap(\.streams)
    guard !streams.allSatisfy(\.isUserExcerpt),
      !streams.contains(where: { $0.isDemultiplexed || $0.files.contains(where: \.isStandardInput) }
      ),
      !streams.sorted(by: { $0.byteCount > $1.byteCount }).contains(where: { writer($0) == .server }
      )
    else { return }
    let aside = skipped.filter { [.clientLog, .besideNodes].contains($0.reason) }.map(\.file)
    var files = streams.flatMap(\.files) + aside
    for i in files.indices { files[i].readOptions.isUndated = files[i].probe.isUndated }
    let all = SourceDiscovery.applications(files)
    let writers = all.flatMap(\.streams).map { (stream: $0, writer: writer($0)) }
    let own = writers.filter { $0.writer == .application }.map(\.stream)
    guard !own.isEmpty, !writers.contains(where: { $0.writer == .server }) else { return }
    let names = Set(own.map(\.name))
    skipped.removeAll { [.clientLog, .besideNodes].contains($0.reason) }
    errors.removeAll { $0.kind == .clientLogsOnly }
    nodes = []
    for var node in all {
      guard node.streams.contains(where: { names.contains($0.name) }) else {
        skipped += node.streams.flatMap(\.files).filter { $0.size > 0 }.map {
          SkippedFile(node: node.name, file: $0, reason: .unrecognised)
        }
        continue
      }
      for i in node.streams.indices { node.streams[i].isClientLog = true }
      nodes.append(node)
    }
  }

  /// Creates one node per application from the skipped client logs, for input without server logs.
  mutating func addApplicationNodes() {
    let logs = skipped.filter { $0.reason == .clientLog }.map(\.file)
    guard !logs.isEmpty else { return }
    nodes = SourceDiscovery.applications(logs, areKnown: true)
    skipped.removeAll { $0.reason == .clientLog }
    errors.removeAll { $0.kind == .clientLogsOnly }
  }

  /// Removes the application logs from the skipped files and returns them, each with the node it was found in, if any.
  package mutating func removeApplicationStreams(
    _ writer: (DiscoveredStream) -> WriterRole?
  ) -> [(node: String, stream: DiscoveredStream)] {
    let groups = Dictionary(grouping: skipped.filter(\.mayBeApplicationLog), by: \.file.groupKey)
    let found = groups.sorted { $0.key < $1.key }.compactMap { key, own in
      var stream = Self.stream(SourceTree.FileGroup(key: key, files: own.map(\.file)))
      stream.isClientLog =
        own.contains { $0.reason == .clientLog } || writer(stream) == .application
      return stream.isClientLog ? (node: own[0].node, stream: stream) : nil
    }
    let files = Set(found.flatMap(\.stream.files))
    skipped.removeAll { files.contains($0.file) }
    errors.removeAll(where: \.isAboutClientLogsOnly)
    return found
  }

  /// Returns the name of the application that wrote each file.
  ///
  /// An application is named after its file, or after its directory if the file name is generic or occurs in several
  /// directories. The Nacos client's own logs belong to the only application of their directory.
  package static func applicationNames(of files: [DiscoveredFile]) -> [String] {
    let (names, folders) = (files.map(applicationName), files.map { folder($0.path) })
    let foldersOfName = Dictionary(zip(names, folders.map { Set([$0]) })) { $0.union($1) }
    let namesInFolder = Dictionary(grouping: files.indices) { folders[$0] }
      .mapValues { Set($0.compactMap { names[$0] }) }
    let withClientLogs = Set(
      files.indices.filter { files[$0].name.baseName == "naming" }.map { folders[$0] })
    return zip(names, folders).map { own, folder in
      let isShared = withClientLogs.contains(folder) && namesInFolder[folder]?.count == 1
      let name = isShared ? namesInFolder[folder]?.first : own
      let isByFolder = name == nil || foldersOfName[name, default: []].count > 1
      return (isByFolder ? folder : nil) ?? name ?? DiscoveredNode.namelessApplication
    }
  }

  /// Groups files into application nodes, sorted by name; `areKnown` marks all of them as client logs.
  private static func applications(
    _ files: [DiscoveredFile], areKnown: Bool = false
  ) -> [DiscoveredNode] {
    let named = zip(files, applicationNames(of: files)).map { (file: $0, name: $1) }
    return Dictionary(grouping: named, by: \.name).sorted { $0.key < $1.key }.map { name, own in
      let files = own.map(\.file).sorted { $0.path < $1.path }
      let streams = Dictionary(grouping: files, by: \.groupKey).sorted { $0.key < $1.key }.map {
        var stream = stream(SourceTree.FileGroup(key: $0.key, files: $0.value))
        if areKnown { stream.isClientLog = true }
        return stream
      }
      return DiscoveredNode(name, role: .application, streams: streams)
    }
  }

  /// Captures the application name in a log's name, without a level suffix; captures nothing for generic names.
  private static let fileName: LineExpression = {
    let levels = "all|trace|debug|info|warn|error|err"
    let common =
      "nacos|naming|remote|config|sdk|client|spring|app|application|logs?|sys|web|console|stdout"
    return LineExpression(
      known: #"(?is)(?:(?:(?:\#(levels)|\#(common))(?:[._-]|$))+$|sys-user$"#
        + #"|(.+?)(?:[._-](?:\#(levels)))?$)"#)
  }()

  /// Returns the application name in the file's name, or nil if the name is generic.
  private static func applicationName(_ file: DiscoveredFile) -> String? {
    fileName.groups(of: file.name.baseName)?[1]
  }

  /// Matches generic directory names, such as `logs` or `backup`, that do not identify an application.
  private static let commonFolder = LineExpression(
    known:
      #"(?is)(?:logs?|nacos|tmp|history|archived?|backup|info|warn|error|debug|\.|20\d\d[-\d]*|.*\.log\b.*)$"#
  )

  /// Returns the name of the nearest ancestor directory that is not generic.
  private static func folder(_ path: Path) -> String? {
    var directory = SystemCalls.resolved(path.parent) ?? path.parent
    while commonFolder.groups(of: PackedFormat.stem(of: directory.lastComponent.text)) != nil {
      guard directory.parent != directory else { return nil }
      directory = directory.parent
    }
    let name = PackedFormat.stem(of: directory.lastComponent.text)
    return name.isEmpty ? nil : name
  }
}

extension SkippedFile {
  /// Whether the file is a client's log, or a log outside the nodes' directories.
  var mayBeApplicationLog: Bool {
    reason == .clientLog
      || reason == .besideNodes && file.isNamedLog
        && LogKind.of(fileName: file.path.text) == .unknown
  }
}

extension InputError {
  /// Whether the error only says that a source has application logs instead of server logs.
  var isAboutClientLogsOnly: Bool {
    if case .wholeNode(_, let reason) = kind {
      reason == .clientLogsOnly
    } else {
      kind == .clientLogsOnly
    }
  }
}
