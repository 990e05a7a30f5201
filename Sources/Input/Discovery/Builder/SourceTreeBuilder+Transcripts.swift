import Primitives

extension SourceTreeBuilder {
  /// Records the responses of the instance API in `file`, and returns the part that is still to be read as a log.
  ///
  /// The logs of Nacos are never searched: anybody who can send a request can get text into them.
  mutating func extractingTranscript(_ file: DiscoveredFile, node: String?) -> DiscoveredFile? {
    if file.probe.content == .report,
      let head = try? TextFileReader.bytes(of: file.path, ToolOutputKind.headCount)
    {
      switch ToolOutputKind(head: head[...]) {
      case .pods: tree.podFiles.insert(file.path)
      case .registry: tree.registries.insert(file.path)
      case .manifest:
        tree.hasManifest = true
        tree.errors += LogArchiveWriter.collectionErrors(inManifest: file.path)
        return file
      default: return file
      }
      return nil
    }
    switch file.probe.content {
    case .text, .otherEncoding: break
    case .server, .client: guard file.isExplicit || !file.isNamedLog else { return file }
    case .empty, .report, .binary, .packed, .noText, .undecided: return file
    }
    guard let normalizer, LogKind.of(fileName: file.path.text) == .unknown,
      let head = try? TextFileReader.bytes(of: file.path, FileProbe.byteCount),
      HTTPTranscript.isCandidate(head)
    else { return file }
    guard file.size < HTTPTranscript.maxBytes,
      let text = try? TextFileReader.bytes(of: file.path, HTTPTranscript.maxBytes),
      text.count < HTTPTranscript.maxBytes
    else {
      guard let start = HTTPTranscript(head), start.remainder == nil else { return file }
      tree.errors.append(
        InputError(file.path.text, .listTooLarge(most: HTTPTranscript.maxBytes)))
      return nil
    }
    guard var transcript = HTTPTranscript(text, acceptsErrors: !file.isExplicit || node != nil)
    else {
      return file
    }
    (transcript.path, transcript.node) = (Path(file.path.text), node)
    if !tree.transcripts.contains(where: { $0.path == transcript.path }) {
      tree.transcripts.append(transcript)
    }
    guard let remainder = transcript.remainder else { return nil }
    let copy = normalizer.copy(of: file.path) { copy throws(SystemError) in
      try copy.write(remainder)
      return []
    }
    return copy.map { replacing(file, by: $0) } ?? file
  }

  /// The error for a live run, which reads no saved instance lists, if one of `files` is such a list.
  func listError(_ files: [DiscoveredFile]) -> InputError.Kind? {
    let hasList =
      normalizer == nil && files.contains { $0.probe.content == .text && $0.resemblesInstanceList }
    return hasList ? .listNotFollowed : nil
  }

  func hasTranscript(below directory: Path) -> Bool {
    (tree.transcripts.map(\.path) + tree.registries.union(tree.podFiles)).contains {
      $0.relative(to: directory) != nil
    }
  }
}
