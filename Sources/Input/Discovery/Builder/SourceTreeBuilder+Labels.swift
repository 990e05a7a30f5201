extension SourceTreeBuilder {
  /// Splits nodes whose files mix the lines of several pods, containers or hosts (the writers) into one node for each.
  ///
  /// A shared file is listed once per writer. Each node is named after its writer, prefixed with the user's node name
  /// if there is one. Other labelled files of the same source are reassigned too, even with a single writer.
  /// - Complexity: O(bytes) of each file with labelled lines
  mutating func splitByLabel() {
    var present: Set<FileIdentity> = []
    var labels: [NodeKey: [Path: [ReadOptions.PodOrHostLabel]]] = [:]
    let ordered = drafts.sorted { $0.value.name < $1.value.name }
    for (key, draft) in ordered {
      for file in draft.files where labels[key]?[file.path] == nil {
        // An empty file may have been truncated, so remember its writers.
        if file.probe.content == .empty { present.insert(file.status.identity) }
        guard !file.probe.labels.isEmpty else { continue }
        labels[key, default: [:]][file.path] = self.labels(of: file)
        present.insert(file.status.identity)
      }
      if labels[key]?.values.contains(where: { $0.count > 1 }) == true {
        demultiplexedNodes.insert(key)
      }
    }
    markDemultiplexedFiles(ordered, labels)
    for (key, draft) in ordered where demultiplexedNodes.contains(key) {
      let labels = labels[key] ?? [:]
      tree.demultiplexedNodes.insert(draft.name)
      // The writer of an empty file is unknown until it has lines.
      drafts[key]?.files.removeAll {
        labels[$0.path]?.isEmpty == false || $0.probe.content == .empty
      }
      for file in draft.files {
        let all = labels[file.path] ?? []
        for label in all {
          add(file, label, named: Self.nodeName(of: label, among: all), of: draft)
        }
      }
      addExportedLogs(of: key, draft)
    }
    writerScanners = writerScanners.filter { present.contains($0.key) }
    seenLabels = seenLabels.filter { present.contains($0.key) }
  }

  /// Returns the name of a pod or host, with its namespace if another one has the same name.
  static func nodeName(
    of label: ReadOptions.PodOrHostLabel, among all: [ReadOptions.PodOrHostLabel]
  ) -> String {
    let isUnique = all.count { $0.shortText == label.shortText } == 1
    return isUnique ? label.shortText : label.text.replacing(" ", with: "-")
  }

  /// Marks the files that are split by pod or host, and every node that lists one, so that no file is read twice.
  private mutating func markDemultiplexedFiles(
    _ ordered: [(key: NodeKey, value: CollectedNodeFiles)],
    _ labels: [NodeKey: [Path: [ReadOptions.PodOrHostLabel]]]
  ) {
    var count = -1
    while count != demultiplexedNodes.count {
      count = demultiplexedNodes.count
      for (key, draft) in ordered {
        let labelled = draft.files.filter { labels[key]?[$0.path]?.isEmpty == false }
          .map(\.status.identity)
        if labelled.contains(where: tree.demultiplexedFiles.contains) {
          demultiplexedNodes.insert(key)
        }
        if demultiplexedNodes.contains(key) { tree.demultiplexedFiles.formUnion(labelled) }
      }
    }
  }

  /// Scans the whole file and returns the pods, containers or hosts that wrote its lines.
  private mutating func labels(of file: DiscoveredFile) -> [ReadOptions.PodOrHostLabel] {
    let identity = file.status.identity
    let scout = writerScanners[identity] ?? PodOrHostScanner(file.readOptions)
    writerScanners[identity] = scout
    scout.scan(file.path, file.status, isLast: isLast)
    return scout.labels
  }

  /// Adds `file` to the node of the pod or host `label`, or skips it if the lines with that label are not a Nacos log.
  private mutating func add(
    _ file: DiscoveredFile, _ label: ReadOptions.PodOrHostLabel, named name: String,
    of draft: CollectedNodeFiles
  ) {
    let node = draft.isNamed ? "\(draft.name)-\(name)" : name
    var own = file
    own.readOptions.lines = .of(label)
    guard let peek = probe(own, label) else { return }
    own.probe = peek
    own.lineNumbers = LineNumbers(ofCopies: file.lineNumbers.ofCopies)
    guard peek.content.isLog || known.contains(own.groupKey) else {
      tree.skipped.append(SkippedFile(node: node, file: own, reason: .noLog))
      return
    }
    add(own, toNode: node, of: draft)
  }

  /// Adds a part of a shared file to its own node, which takes the settings of the source.
  mutating func add(_ file: DiscoveredFile, toNode node: String, of draft: CollectedNodeFiles) {
    let key = NodeKey.named(node)
    var listed = drafts[key] ?? CollectedNodeFiles(name: node, isNamed: true)
    listed.files.append(file)
    if draft.explicit.contains(file.path) { listed.explicit.insert(file.path) }
    listed.confFiles.formUnion(draft.confFiles)
    drafts[key] = listed
  }

  /// Probes the first lines of one pod or host in a shared file.
  ///
  /// Unrecognised output is probed again when its size has doubled, because the first log line may come much later.
  private mutating func probe(_ file: DiscoveredFile, _ label: ReadOptions.PodOrHostLabel)
    -> FileProbe?
  {
    let identity = file.status.identity
    let written = written(by: label.name, in: identity)
    if let known = seenLabels[identity]?[label.name], file.status.size >= known.size {
      let isDue =
        isLast
        ? file.status.size > known.size : written > known.written && written / 2 >= known.written
      if known.probe.content.isLog || !isDue { return known.probe }
    }
    guard let descriptor = try? OpenFile(file.path),
      let peek = try? FileProbe(descriptor, file.readOptions)
    else { return nil }
    seenLabels[identity, default: [:]][label.name] = CachedPodOrHostProbe(
      size: file.status.size, written: written, probe: peek)
    return peek
  }

  /// Returns the number of bytes scanned so far that pod or host `name` contributed to `file`.
  func written(by name: [UInt8], in file: FileIdentity) -> Int64 {
    writerScanners[file]?.written[name] ?? 0
  }
}

/// Scans a file ahead of the main reader to find the pods, containers or hosts that write to it.
///
/// - Note: `@unchecked Sendable`: it has one owner, and the reader inside is never handed out.
final class PodOrHostScanner: @unchecked Sendable {
  /// The pods or hosts found so far, in order of first appearance.
  private(set) var labels: [ReadOptions.PodOrHostLabel] = []
  /// The number of bytes from each pod or host, by name.
  private(set) var written: [[UInt8]: Int64] = [:]
  private let reading: ReadOptions
  private var reader: FileReader?
  private var size: Int64 = -1

  private static let readSize = 256 * 1024

  /// Creates a scanner that uses the given read options but includes the lines of all pods or hosts.
  init(_ reading: ReadOptions) {
    var all = reading
    all.lines = .ofAll
    self.reading = all
  }

  /// Scans to the current end of the file, restarting if it was truncated.
  ///
  /// Writers are never forgotten. `isLast` flushes an unterminated last line.
  /// - Complexity: O(bytes added since the last scan)
  func scan(_ path: Path, _ status: FileStatus, isLast: Bool) {
    guard status.size != size || isLast else { return }
    if status.size < size { reader = nil }
    size = status.size
    if reader == nil, let descriptor = OpenFile(path, status.identity) {
      reader = FileReader(descriptor, grows: true, reading: reading)
    }
    guard let reader else { return }
    if isLast { reader.grows = false }
    while reader.read(PodOrHostScanner.readSize).outcome == .more {}
    record(reader.decoder?.writers ?? [])
    // When descriptors are scarce, close the file and rescan it if it grows.
    if OpenFile.areScarce { self.reader = nil }
  }

  private func record(_ found: [(label: ReadOptions.PodOrHostLabel, bytes: Int64)]) {
    guard let layer = found.first?.label.layer else { return }
    // The layer that distinguishes writers is known only after a second writer appears.
    if labels.first.map({ $0.layer != layer }) ?? true { labels = found.map(\.label) }
    for (label, bytes) in found {
      written[label.name] = bytes
      guard !labels.contains(where: { $0.name == label.name }) else { continue }
      var later = label
      later.isFirst = false
      labels.append(later)
    }
  }
}
