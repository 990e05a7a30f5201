/// Finds the few places at which a rule of `SecretSearch` can apply, from the three bytes on either side.
///
/// Trying the rules at every separator and word took most of the time of `collect`. A place that is found in vain only
/// costs time, but one that is missed leaves a secret in the output: a new rule needs a window here.
extension SecretSearch {
  /// The first index from `start` on at which a secret may be introduced, or the end of the text.
  func nextTrigger(from start: Int) -> Int {
    let text = bytes.span
    let (endings, beginnings) = (Self.endings, Self.beginnings)
    var (before, after): (UInt64, UInt64) = (0, 0)
    var i = start - 3
    while i < text.count {
      // Line ends surround the text.
      before = endings.advance(before, by: i < 0 ? 0x0A : text[i])
      after = beginnings.advance(after, by: i &+ 3 < text.count ? text[i &+ 3] : 0x0A)
      if ByteWindows.isMatch(before | after) { return i }
      i &+= 1
    }
    return text.count
  }

  /// The windows that end at a trigger: the start of a line, the blank after a keyword, or the separator after a key.
  private static let endings: ByteWindows = {
    let separator = Array("=:>".utf8) + [0xEF]
    let ignored = Array("_-".utf8)
    let keywords = SecretNames.passwordWords + SecretNames.tokenWords + ["key", "alias"]
    let keys = SecretNames.all.map { name -> ByteWindows.Window in
      let third = name.byte(fromEnd: 2).map { [$0] + ignored }
      return [
        third, name.byte(fromEnd: 1).map { [$0] }, name.byte(fromEnd: 0).map { [$0] }, separator,
      ]
    }
    let others: [[ByteWindows.Window]] = [
      [[nil, nil, [0x0A], nil]],
      keywords.map { $0.utf8.suffix(3).map { [$0] } + [Array(" +".utf8)] },
      // What `key(endingAt:)` skips can hide the end of any name.
      [[nil, nil, Array(" \t\"'].0123456789".utf8) + ignored, separator]],
      [[nil, ignored, nil, separator]],
    ]
    return ByteWindows(others + Dictionary(grouping: keys) { $0[2] }.values)
  }()

  /// The windows that begin at a trigger.
  private static let beginnings: ByteWindows = {
    let groups: [[String]] = [
      KeyWords.stems.map(\.description).filter { $0.count > 3 }, ["key"], ["pwd"],
      ["://"], [":thin:"], ["@tcp", "@unix"], ["@("], ["-u", "-p"], ["--user"], ["-----"], ["$"],
      ["eyJ"], marks, schemes.map(\.description), ["/webhook/"] + webhookPaths,
      SecretNames.chinese.map { String(decoding: $0, as: UTF8.self) },
    ]
    return ByteWindows(groups.map { $0.map { $0.utf8.prefix(4).map { [$0] } } })
  }()
}
