package import Events
internal import CPatterns
package import Primitives

/// The built-in patterns, embedded in the executable both as YAML and as compiled tables.
///
/// `Events` must not depend on this module, or every pattern edit would recompile it.
package enum ShippedPatterns {
  /// The SHA-256 of the YAML files, which is the first line of the tables.
  package static var hash: String {
    String(decoding: unsafe bytes(of: embedded_pattern_tables(), limit: 64), as: UTF8.self)
  }

  /// Parses the YAML files, which takes about ten times as long as reading the tables.
  /// - Throws: The first error in a file.
  package static func load(vocabulary: PatternVocabulary) throws(YamlFileError) -> [PatternFile] {
    var files: [PatternFile] = []
    for (index, name) in fileNames.enumerated() {
      let text = String(decoding: unsafe bytes(of: embedded_pattern_file(index)), as: UTF8.self)
      files.append(try PatternFile(name: name, text: text, vocabulary: vocabulary, isBuiltIn: true))
    }
    return files
  }

  /// Reads the patterns from the tables, or from the YAML files if the tables have an outdated layout.
  ///
  /// `withDetails` adds the source, location and sample lines of each pattern, which `explain` needs.
  /// - Throws: The first error in a YAML file.
  package static func set(
    vocabulary: PatternVocabulary, withDetails: Bool = false
  ) throws(YamlFileError) -> PatternSet {
    let tables = unsafe bytes(of: embedded_pattern_tables())
    let names = withDetails ? fileNames : nil
    if let set = PatternSet(compiledText: tables, hash: hash, fileNames: names) { return set }
    return try PatternSet(try load(vocabulary: vocabulary))
  }

  private static var fileNames: [String] {
    (0..<embedded_pattern_file_count()).map {
      unsafe String(cString: embedded_pattern_file($0).name)
    }
  }

  private static func bytes(of file: embedded_file, limit: Int = .max) -> [UInt8] {
    unsafe Array(UnsafeBufferPointer(start: file.bytes, count: min(file.size, limit)))
  }
}

extension ExtractionPlan {
  /// Returns the extraction plan for the built-in patterns; `withDetails` prepares it for `explain`.
  /// - Throws: The first error in a built-in pattern file.
  package static func shipped(withDetails: Bool = false) throws(YamlFileError) -> ExtractionPlan {
    ExtractionPlan(try ShippedPatterns.set(vocabulary: .events, withDetails: withDetails))
  }
}
