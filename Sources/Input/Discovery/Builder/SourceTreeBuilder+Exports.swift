import Primitives

/// Replaces the exports of log platforms with the logs that are in them.
extension SourceTreeBuilder {
  /// Marks `file` if it is an export, or returns nil after reporting one that cannot be read.
  mutating func recognizingExport(_ file: DiscoveredFile, isWanted: Bool) -> DiscoveredFile? {
    let isPlainLog = !file.probe.isWrapped && file.probe.head.first?.isDigit == true
    guard file.probe.content.isLog || file.probe.content == .text, !isPlainLog,
      let head = try? TextFileReader.bytes(of: file.path, FileProbe.byteCount)
    else { return file }
    let isNamedLog = file.isNamedLog && file.probe.order != .newestFirst
    var export = file
    switch ExportProbe(head, isNamedLog: isNamedLog, layout: file.readOptions.format) {
    case .export(let isOfOneNode): export.isOfOneNode = isOfOneNode
    case .undated where isWanted: break
    case .lacksMessage where isWanted:
      tree.errors.append(InputError(file.sourceName, .exportLacks(.message)))
      return nil
    case .undated, .lacksMessage, .other: return file
    }
    export.isExport = true
    if !file.probe.content.isLog { export.probe.content = .server }
    return export
  }

  /// Splits the exports of each source together, since they may be pages of one search.
  /// - Complexity: O(n log n) in their records
  mutating func splitExports() {
    for (key, draft) in drafts {
      var identities: Set<FileIdentity> = []
      let exports = draft.files.filter { $0.isExport && identities.insert($0.identity).inserted }
      guard !exports.isEmpty else { continue }
      for file in draft.files where !file.isExport && file.probe.content == .text {
        guard let head = try? TextFileReader.bytes(of: file.path, FileProbe.byteCount),
          let line = ExportProbe.lineOfRefusal(in: head)
        else { continue }
        tree.errors.append(InputError(file.sourceName, .refusedPage(line: line)))
      }
      var sorted = exports.sorted { LogFileName.naturallyPrecedes($0.path, $1.path) }
      if sorted.count == 1 { sorted[0].isOfOneNode = false }
      let groups = [sorted.filter { !$0.isOfOneNode }] + sorted.filter(\.isOfOneNode).map { [$0] }
      let logs = groups.flatMap { self.logs(in: $0) }
      drafts[key]?.files = draft.files.filter { !$0.isExport } + logs
      if Set(logs.map(\.export?.node)).subtracting([""]).count > 1 {
        demultiplexedNodes.insert(key)
      }
    }
  }

  /// Moves the restored logs of a source with several nodes to those nodes.
  mutating func addExportedLogs(of key: NodeKey, _ draft: CollectedNodeFiles) {
    for var file in draft.files {
      guard let name = file.export?.node, !name.isEmpty else { continue }
      let node = draft.isNamed ? "\(draft.name)-\(name)" : name
      file.export?.isSplit = true
      drafts[key]?.files.removeAll { $0.path == file.path }
      add(file, toNode: node, of: draft)
    }
  }

  private mutating func logs(in exports: [DiscoveredFile]) -> [DiscoveredFile] {
    guard let normalizer, let first = exports.first else { return [] }
    let splitter = ExportSplitter(in: normalizer.spoolOptions.directories)
    let completeness = ExportCompleteness()
    var logs: [ExportSplitter.Log]
    func report(_ kind: InputError.Kind) { tree.errors.append(InputError(first.sourceName, kind)) }
    do throws(SystemError) {
      for (index, export) in exports.enumerated() {
        try normalizer.read(export, number: index, into: splitter, completeness)
      }
      logs = try splitter.finish(zones: zones)
    } catch {
      report(.placeIsFull(errno: error.number, offset: 0))
      return []
    }
    if let field = splitter.missingField {
      report(.exportLacks(field))
      return []
    }
    let shortfall = completeness.error
    if let shortfall { report(shortfall) }
    if splitter.hasTooManyLogs { report(.tooManyLogs(most: ExportSplitter.maxLogs)) }
    let nodes = Set(logs.map(\.node)).subtracting([""]).sorted()
    if nodes.count > Self.maxNodes { report(.tooManyNodes(nodes.count, most: Self.maxNodes)) }
    if nodes.count > 1, logs.contains(where: \.node.isEmpty) { report(.exportLacks(.node)) }
    if nodes.count > 1 { logs.removeAll { !nodes.prefix(Self.maxNodes).contains($0.node) } }
    // The first hits of a sorted search are a whole period.
    let isSorted = min(splitter.steps.forward, splitter.steps.back) == 0
    let hasHoles =
      completeness.hasFailed || completeness.goesOnAfterRefusal
      || (shortfall != nil || completeness.hasRefusal) && !isSorted
    let sources = exports.map {
      ExportPart.Source(path: $0.path, shown: $0.shown, lineNumbers: $0.lineNumbers)
    }
    let files = logs.compactMap { log in
      let node = nodes.count == 1 ? nodes[0] : log.node
      return file(
        log,
        ExportPart(sources: sources, node: node, hasHoles: hasHoles, collectedAt: log.collectedAt),
        of: exports)
    }
    if !files.contains(where: \.probe.content.isLog) {
      tree.errors.append(InputError(first.sourceName, .nothingRecognised))
    }
    return files
  }

  /// The path of a restored log: that of the export, followed by the node and the log's own path.
  ///
  /// Beside other exports, the name of one node's export becomes a part of the log's, where it tells nodes apart as in `n1-nacos.log`.
  private static func path(of log: ExportSplitter.Log, in export: DiscoveredFile) -> Path {
    var name = export.shown == SpooledInput.displayName ? Path("stdin") : export.path.lastComponent
    if export.isNamedClientLog || LogKind.of(fileName: name.text) != .unknown {
      name = Path(Array(ExportPart.namePrefix.utf8) + name.bytes)
    }
    if log.node.isEmpty, export.isOfOneNode {
      let stem = name.bytes.prefix { $0 != UInt8(ascii: ".") } + "-".utf8
      return export.path.parent.appending(
        log.path.bytes.isEmpty ? name : Path(Array(stem) + log.path.lastComponent.bytes))
    }
    let names = [Path(log.node)] + (log.path.bytes.isEmpty ? [name] : log.path.components)
    return names.filter { !$0.bytes.isEmpty }.reduce(export.path) { $0.appending($1) }
  }

  /// Probes a restored log like any file.
  private mutating func file(
    _ log: ExportSplitter.Log, _ part: ExportPart, of exports: [DiscoveredFile]
  ) -> DiscoveredFile? {
    let export = exports[0]
    let path = Path(Self.path(of: log, in: export), temporaryFile: log.file)
    let hasLayout = Self.readOptions(of: path, layouts).format != nil
    guard let status = try? SystemCalls.status(of: path),
      var file = file(path, status, named: hasLayout ? path : export.path)
    else { return nil }
    file.lineNumbers = LineNumbers(ofCopies: [log.lineMap])
    if !file.isCollectorLog { file = reversed(repaired(file, isWanted: false)) }
    (file.export, file.shown, file.isExplicit) = (part, export.shown, export.isExplicit)
    file.probe.zone = log.zone ?? file.probe.zone
    file.probe.unpackedBytes = exports.reduce(0) { $0 + max($1.size, $1.probe.unpackedBytes) }
    return file
  }
}

extension InputNormalizer {
  /// Passes the records of one export to `splitter`, and records any damage as an error.
  fileprivate func read(
    _ export: DiscoveredFile, number: Int, into splitter: ExportSplitter,
    _ completeness: ExportCompleteness
  ) throws(SystemError) {
    let reader = FileReader(try OpenFile(export.path), isPlain: true)
    var (isLast, failure, refusedLine) = (false, SystemError?.none, Int?.none)
    let scanner = ExportScanner {
      isLast || failure != nil ? nil : self.read(export.path, reader, isLast: &isLast)
    }
    scanner.onContainer = completeness.observe
    scanner.onRefusal = { line in
      refusedLine = refusedLine ?? line
      completeness.recordRefusal()
    }
    scanner.onRecord = { record, line in
      guard completeness.isNew(record) else { return }
      let source = ExportPart.source(export: number, line: line)
      do throws(SystemError) {
        try splitter.append(record, source: source, layout: export.readOptions.format)
      } catch { failure = error }
    }
    scanner.scan()
    if let failure { throw failure }
    if let line = refusedLine {
      errors.append(InputError(export.sourceName, .refusedPage(line: export.originalLine(line))))
    }
    if let line = scanner.damagedLine {
      errors.append(InputError(export.sourceName, .damagedExport(line: export.originalLine(line))))
    }
  }
}
