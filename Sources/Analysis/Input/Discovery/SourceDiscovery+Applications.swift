/// Discovery of application logs, in which the Nacos client records registration details that servers do not log.
extension SourceDiscovery {
  /// The kind of program that wrote a log.
  package enum LogOrigin: Sendable {
    case server, application
  }

  /// Regroups the files into one node per application if none of the logs is from a server.
  ///
  /// A log that does not mention Nacos is read if its application has one that does, or if such a log elsewhere has the
  /// same name.
  /// - Complexity: O(files); `writer` is called until the first server log is found
  package mutating func groupByApplication(_ writer: (DiscoveredStream) -> LogOrigin?) {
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

  /// Replaces the server nodes with one node per application whose client logs were skipped.
  ///
  /// Logs given together are assumed to cover the same period. An application without a known time zone therefore gets
  /// the first of `zones` (minutes east of UTC) that puts its first line within `span` (epoch ms).
  package mutating func readClientsAlone(in zones: [Int16], during span: ClosedRange<Int64>) {
    nodes = []
    errors = []
    duplicates = []
    skipped.removeAll { $0.reason != .clientLog }
    addApplicationNodes()
    for i in nodes.indices where nodes[i].zone == nil {
      let first = nodes[i].streams.flatMap(\.files).compactMap(\.firstTimestamp).min()
      nodes[i].zone =
        zones.first { zone in first.map { span.contains($0 - Int64(zone) * 60_000) } ?? false }
        ?? zones.first
    }
  }

  /// Groups files into application nodes, sorted by name; `areKnown` marks all of them as client logs.
  ///
  /// An application is named after its file, or after its directory if the file name is generic or occurs in several
  /// directories.
  private static func applications(
    _ files: [DiscoveredFile], areKnown: Bool = false
  ) -> [DiscoveredNode] {
    let named = Dictionary(grouping: files, by: applicationName).flatMap { name, files in
      let folders = files.map { folder($0.path) }
      let isByFolder = name == nil || Set(folders).count > 1
      return zip(files, folders).map { file, folder in
        (
          file: file,
          name: (isByFolder ? folder : nil) ?? name ?? DiscoveredNode.namelessApplication
        )
      }
    }
    return Dictionary(grouping: named, by: \.name).sorted { $0.key < $1.key }.map { name, own in
      let files = own.map(\.file).sorted { $0.path < $1.path }
      let streams = Dictionary(grouping: files, by: \.groupKey).sorted { $0.key < $1.key }.map {
        var stream = stream(SourceTree.FileGroup(key: $0.key, files: $0.value))
        if areKnown { stream.isClientLog = true }
        return stream
      }
      return DiscoveredNode(
        name: name, streams: streams, zone: files.lazy.compactMap(\.probe.zone).first)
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
    let name = Array(file.name.baseName.utf8)
    return fileName.match(name[...])?[1].map { String(decoding: name[$0], as: UTF8.self) }
  }

  /// Matches generic directory names, such as `logs` or `backup`, that do not identify an application.
  private static let commonFolder = LineExpression(
    known:
      #"(?is)(?:logs?|nacos|tmp|history|archived?|backup|info|warn|error|debug|\.|20\d\d[-\d]*|.*\.log\b.*)$"#
  )

  /// Returns the name of the nearest ancestor directory that is not generic.
  private static func folder(_ path: Path) -> String? {
    var directory = SystemCalls.resolved(path.parent) ?? path.parent
    while commonFolder.match(directory.lastComponent.bytes[...]) != nil {
      guard directory.parent != directory else { return nil }
      directory = directory.parent
    }
    let name = directory.lastComponent.text
    return name.isEmpty ? nil : name
  }
}
