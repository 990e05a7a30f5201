import Arguments
import Console
import Input
import Primitives
import Remote

extension Options {
  /// These options with other sources.
  func reading(_ paths: [String]) -> Options {
    var options = self
    options.sources = paths.map { GivenSource(node: nil, location: $0, typed: $0) }
    return options
  }

  /// Refuses to overwrite a file that an analysis would read as logs, however it is packed, encoded or wrapped.
  ///
  /// Only `collect` may replace logs: those in an archive that it wrote.
  func checkForcedTargets(_ processEnvironment: ProcessEnvironment, _ engine: some AnalysisEngine)
    throws(UsageError)
  {
    guard forces else { return }
    for file in files + [events?.file].compactMap(\.self) where file.hasContent {
      let found = try engine.files(reading([file.target]), processEnvironment)
      if file.kind == .archive, found.isCollection { continue }
      guard found.nodes.isEmpty else { throw .refused("-o", file.path, OutputWords.contains) }
      if found.errors.contains(where: \.hidesContent) {
        throw .refused("-o", file.path, OutputWords.unreadable)
      }
    }
  }
}
