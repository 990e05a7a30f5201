/// Secrets that follow a keyword in prose: `with password summerrain failed`, `token [x] is invalid`, `Basic x`.
extension SecretSearch {
  /// The maximum number of words examined after a keyword such as "token".
  private static let maxWords = 4
  /// The maximum length of a prose word, in bytes.
  private static let longestWord = 40

  /// Returns the secret after the space at `i`, if the preceding word is a keyword such as "password".
  func secretInProse(_ i: Int) -> Range<Int>? {
    // Fast path: check for the last two letters of a keyword such as "password", "token" or "secret key".
    guard i > 2, SecretSearch.endsKeyword(bytes[i - 2] | 0x20, bytes[i - 1] | 0x20) else {
      return nil
    }
    var first = i
    while first > 0, i - first < SecretSearch.longestWord, bytes[first - 1].isKeyCharacter {
      first -= 1
    }
    guard
      var promise = SecretNames.keywordKind(SecretSearch.lowercase(bytes[first..<i]))
        ?? twoWordKeyword(first, i)
    else { return nil }
    // "unexpected token 'x'" is what parsers say.
    guard !bytes[..<first].suffix(8).elementsEqual("xpected ".utf8) else { return nil }
    var start = end(i) { $0 == bytes[i] }
    for _ in 0..<SecretSearch.maxWords {
      guard start < bytes.count else { return nil }
      if let quoted = quotedWord(start) { return quoted }
      let word = word(start, gap: bytes[i])
      let said = SecretSearch.lowercase(bytes[word])
      if word.isEmpty || SecretNames.stopWords.contains(said) { return nil }
      if !SecretNames.isProseWord(said) {
        let isSecret = promise == .password || SecretSearch.looksRandom(bytes[word])
        return isSecret && !beginsPair(word) ? word : nil
      }
      // No password follows "password is wrong", but a token may follow "token invalid!".
      if said != "is", said != "was" { promise = .token }
      start = end(word.upperBound) { $0 != bytes[i] && $0 != 0x0A }
      start = end(start) { $0 == bytes[i] }
    }
    return nil
  }

  private static func endsKeyword(_ last: UInt8, _ end: UInt8) -> Bool {
    switch end {
    case UInt8(ascii: "d"): last == UInt8(ascii: "r") || last == UInt8(ascii: "w")
    case UInt8(ascii: "e"): last == UInt8(ascii: "s") || last == UInt8(ascii: "d")
    case UInt8(ascii: "n"), UInt8(ascii: "t"), UInt8(ascii: "y"): last == UInt8(ascii: "e")
    case UInt8(ascii: "l"): last == UInt8(ascii: "a")
    case UInt8(ascii: "s"): last == UInt8(ascii: "l")
    default: false
    }
  }

  /// Recognises two-word keywords such as `secret key` and `access key`.
  private func twoWordKeyword(_ first: Int, _ end: Int) -> SecretNames.KeywordKind? {
    guard has("key", first), end - first == 3, first > 0, bytes[first - 1].isGap else {
      return nil
    }
    let isKeyword = (["secret", "access", "private", "api"] as [StaticString]).contains { word in
      first > word.utf8CodeUnitCount && has(word, first - 1 - word.utf8CodeUnitCount)
    }
    return isKeyword ? .token : nil
  }

  /// Returns the word at `start` without trailing punctuation.
  private func word(_ start: Int, gap: UInt8) -> Range<Int> {
    var end = end(start) { $0 > 0x20 && $0 != gap && $0 != UInt8(ascii: "<") && $0 != 0x22 }
    while end > start, ",.;:!?)]}'".utf8.contains(bytes[end - 1]) { end -= 1 }
    // Ignore a lone dash or a table border.
    return end == start + 1 && bytes[start] < 0x30 || bytes[start] == UInt8(ascii: "|")
      ? start..<start : start..<end
  }

  /// Whether the word starts with `key=` or `key:`, which is checked separately.
  private func beginsPair(_ word: Range<Int>) -> Bool {
    let end = end(word.lowerBound) { $0.isKeyCharacter }
    return end > word.lowerBound && end + 1 < word.upperBound
      && (bytes[end] == UInt8(ascii: "=") || bytes[end] == UInt8(ascii: ":"))
  }

  /// Returns the text inside the quotes or brackets at `start`: `'x y'`, `[x]`.
  private func quotedWord(_ start: Int) -> Range<Int>? {
    let closing: UInt8
    switch bytes[start] {
    case UInt8(ascii: "'"), UInt8(ascii: "\""): closing = bytes[start]
    case UInt8(ascii: "["): closing = UInt8(ascii: "]")
    default: return nil
    }
    let end = end(start + 1) { $0 != closing && $0 != 0x0A }
    let said = SecretSearch.lowercase(bytes[start + 1..<end])
    return end > start + 1 && end < bytes.count && !SecretNames.isProseWord(said)
      ? start + 1..<end : nil
  }

  /// Returns the secret after a Chinese keyword such as 密码 (password), with an optional separator or verb.
  func secretInChineseProse(_ i: Int) -> Range<Int>? {
    guard let name = SecretNames.chinese.first(where: { bytes[i...].starts(with: $0) }) else {
      return nil
    }
    var start = end(i + name.count) { $0 == 0x20 }
    let between = ["：", "＝", ":", "=", "为", "是", "“", "「"]
    var hasSeparator = false
    while let sign = between.first(where: { bytes[start...].starts(with: $0.utf8) }) {
      hasSeparator = hasSeparator || sign != "为" && sign != "是"
      start = end(start + sign.utf8.count) { $0 == 0x20 }
    }
    guard start < bytes.count, bytes[start] > 0x20, hasSeparator || bytes[start] < 0x80 else {
      return nil
    }
    if let quoted = quotedWord(start) { return quoted }
    var word = word(start, gap: 0x20)
    // Chinese punctuation ends the secret: `密码：summerrain，请重试`.
    for j in word
    where ["，", "。", "；", "、", "”", "」", "）"].contains(where: {
      bytes[j] == 0xE3 || bytes[j] == 0xEF || bytes[j] == 0xE2
        ? bytes[j...].starts(with: $0.utf8) : false
    }) {
      word = word.lowerBound..<j
      break
    }
    return word.isEmpty ? nil : word
  }

  /// Returns the credentials after an authentication scheme such as `Basic` or `Bearer` at `i`.
  ///
  /// Access logs with `%{Authorization}i` contain these without the header name.
  func scheme(_ i: Int) -> Range<Int>? {
    guard let scheme = SecretSearch.schemes.first(where: { has($0, i) }) else { return nil }
    let gap = i + scheme.utf8CodeUnitCount
    let start = end(gap) { $0.isGap }
    guard start > gap else { return nil }
    if let end = parametersEnd(i) { return start..<end }
    let end = end(start) { $0.isTokenCharacter }
    let value = bytes[start..<end]
    guard value.count >= 8, !SecretNames.isProseWord(SecretSearch.lowercase(value)) else {
      return nil
    }
    let isCoded = value.contains { $0.isDigit || $0 == UInt8(ascii: "=") }
    return isCoded || has("bearer", i) || SecretSearch.looksRandom(value) ? start..<end : nil
  }

  static let schemes: [StaticString] = ["basic", "bearer", "digest", "negotiate", "ntlm"]

  /// Returns the end of an authentication parameter list such as `Digest username="nacos", response="x"`.
  ///
  /// Source: RFC 7616 §3.4, RFC 9421 and the older `Signature` scheme, AWS signature version 4.
  func parametersEnd(_ i: Int) -> Int? {
    var at = end(i) { $0.isKeyCharacter }
    let gap = at
    at = end(at) { $0.isGap }
    guard at > gap, gap > i else { return nil }
    var last: Int?
    while true {
      let name = end(at, maxCount: 20) { $0.isKeyCharacter }
      guard name > at, name + 1 < bytes.count, bytes[name] == UInt8(ascii: "="),
        SecretSearch.parameters.contains(SecretSearch.lowercase(bytes[at..<name]))
      else { return last }
      let value = name + 1
      let end =
        bytes[value] == UInt8(ascii: "\"")
        ? min(quotedEnd(value) + 1, bytes.count)
        : self.end(value) { $0 > 0x20 && $0 != UInt8(ascii: ",") && $0 != UInt8(ascii: "\"") }
      last = end
      at = self.end(end) { $0 == UInt8(ascii: ",") || $0.isGap }
      if at == end { return last }
    }
  }

  private static let parameters: Set<String> = [
    "algorithm", "cnonce", "created", "credential", "headers", "keyid", "nc", "nonce", "opaque",
    "qop", "realm", "response", "signature", "signedheaders", "uri", "userhash", "username",
  ]

  static func lowercase(_ bytes: ArraySlice<UInt8>) -> String {
    bytes.count > longestWord ? "" : String(decoding: bytes, as: UTF8.self).lowercased()
  }

  /// Whether a word looks randomly generated, switching between digits and letter cases too often for a name.
  ///
  ///     ZqabcxWpKdQ  7f3e9a1c     UsernameNotFoundException  orders-v2-blue  10.0.1.21:8080
  static func looksRandom(_ word: ArraySlice<UInt8>) -> Bool {
    guard word.count >= 8 else { return false }
    var changes = 0
    var run = 0
    var before: UInt8 = 0
    for byte in word {
      let isDigit = byte.isDigit
      let isGreat = byte.isUppercase
      let wasDigit = before.isDigit
      if isDigit && before.isLetter || wasDigit && byte.isLetter {
        changes += 1
      } else if isGreat, before &- 0x61 < 26, run < 3 {
        // A camel case segment of only two letters.
        changes += 1
      }
      run = isGreat ? 1 : run + 1
      before = byte
    }
    return changes >= 2
  }
}
