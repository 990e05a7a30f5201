import EmbeddedPatterns
import Events

/// The built-in patterns with their samples, parsed once because that takes seconds in a debug build.
enum ParsedPatterns {
  static let set = Result { try PatternSet(ShippedPatterns.load(vocabulary: .events)) }
}
