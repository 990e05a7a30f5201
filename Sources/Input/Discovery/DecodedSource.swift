/// The files of one source, unpacked and decoded, with their lines unrepaired and in their own order.
package struct DecodedSource {
  package private(set) var files: [DiscoveredFile] = []
  package private(set) var errors: [InputError] = []

  /// Opens a file with any content, a directory, an archive or a path inside one.
  package init(_ path: Path, layouts: LayoutFile?, normalizer: InputNormalizer) {
    var builder = SourceTreeBuilder(layouts, normalizer: normalizer)
    switch builder.open(path.temporaryFile == nil ? path.normalized : path) {
    case .file(var file):
      (file.isExplicit, file.shown) = (true, path.text)
      files = [file]
    case .directory(let walk):
      errors = walk.errors
      files = walk.files.compactMap { builder.file($0.path, $0.status) }
    case nil: break
    }
    files = files.map { found in
      var file = builder.decoded(found)
      (file.readOptions.lines, file.readOptions.isUndated) = (.ofAll, false)
      return file
    }
    errors += builder.tree.errors + normalizer.errors
  }

  /// Opens standard input, which may never end; pass `input` also to the reader of the files.
  package init(_ input: SpooledInput, normalizer: InputNormalizer) {
    if let path = input.spool(nil, normalizer, streamsText: true) {
      self.init(path, layouts: nil, normalizer: normalizer)
    } else {
      self.init(files: [.standardInput])
    }
    errors += input.errors
  }

  private init(files: [DiscoveredFile]) { self.files = files }
}
