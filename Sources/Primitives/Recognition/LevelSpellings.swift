/// The spellings of log levels that a `%level` conversion can produce.
package enum LevelSpellings {
  /// The levels as Nacos writes them.
  package static let levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"]

  /// Returns each level's spelling under the given `%level` options, longest first.
  ///
  /// Spellings over the maximum length lose their end if `cutsEnd` is true, and their start otherwise.
  ///
  /// Source: log4j2's `LevelPatternConverter`: `{lowerCase=true}`, `{length=1}`, `{WARN=Warning, DEBUG=Debug}`.
  package static func spellings(
    _ options: [String], maxLength most: Int?, cutsEnd: Bool
  ) -> [(word: String, level: String)] {
    let pairs = options.flatMap { $0.split(separator: ",") }.compactMap { option in
      let sides = option.split(separator: "=", maxSplits: 1).map { side in
        String(side.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
      }
      return sides.count == 2 ? (sides[0], sides[1]) : nil
    }
    let settings = Dictionary(pairs) { _, last in last }
    let length = settings["length"].flatMap { UInt16($0) }.map { Int($0) }
    let words = levels.map { level in
      var word = settings[level] ?? level
      if settings["lowerCase"] == "true" { word = word.lowercased() }
      word = String(word.prefix(length ?? word.count))
      if let most { word = String(cutsEnd ? word.prefix(most) : word.suffix(most)) }
      return (word: word, level: level)
    }
    return words.filter { !$0.word.isEmpty }.sorted { $0.word.utf8.count > $1.word.utf8.count }
  }
}
