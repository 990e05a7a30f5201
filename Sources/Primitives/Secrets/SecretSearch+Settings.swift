/// Secrets in the settings that applications quote in their errors, where no separator need follow the key.
extension SecretSearch {
  /// The value of the setting whose name has a word for a secret at `i`.
  func setting(around i: Int) -> Range<Int>? {
    let nameEnd = end(i, maxCount: SecretSearch.longestKey, \.isKeyCharacter)
    let closed = end(nameEnd, maxCount: 2) { $0.isQuote || $0 == UInt8(ascii: "]") }
    let next = end(closed, maxCount: SecretSearch.longestGap, \.isBlank)
    guard next < bytes.count else { return nil }
    if bytes[next] == 0xEF || "=:>".utf8.contains(bytes[next]) {
      let value = secretAfterKey(next)
      if value != nil || bytes[next] != UInt8(ascii: ">") { return value }
    }
    guard let key = key(endingAt: closed), namesSecret(key) else { return nil }
    if let value = valueField(after: closed) { return value }
    if isTag(key), next > closed {
      let tagEnd = end(next, maxCount: 200) { $0 != UInt8(ascii: ">") && $0 != 0x0A }
      return has(">", tagEnd) && !has("/", tagEnd - 1) ? elementText(tagEnd + 1) : nil
    }
    // A properties file may have only a blank after the key, as a sentence about it has.
    guard key.isDotted, !key.isQuoted, next > closed, !beginsKey(next) else { return nil }
    let word = next..<end(next) { $0 > 0x20 }
    return SecretSearch.looksRandom(bytes[word].prefix(SecretSearch.longestKey)) ? word : nil
  }

  /// The content of the `value` that follows a name: `<name>token</name> <value>x</value>`, or `value: x` on the next line.
  private func valueField(after nameEnd: Int) -> Range<Int>? {
    func skippingMarks(_ i: Int) -> Int {
      end(i, maxCount: SecretSearch.longestGap) { $0 <= 0x20 || "\"',<>".utf8.contains($0) }
    }
    var i = skippingMarks(nameEnd)
    if has("</", i - 1) { i = skippingMarks(end(i + 1, maxCount: 20, \.isKeyCharacter)) }
    guard has("value", i) else { return nil }
    let sign = end(i + 5, maxCount: 3) { $0.isQuote || $0 == 0x20 }
    guard has("=", sign) || has(":", sign) || has(">", sign), let key = key(endingAt: sign)
    else { return nil }
    let range = value(valueStart(sign, 1, key), text.level(sign), key)
    return range?.isEmpty == false ? range : nil
  }

  /// Whether the name of a secret follows the quoted value at `start`: `value="x" name="password"`.
  func precedesSecretName(_ start: Int) -> Bool {
    guard start < bytes.count, bytes[start].isQuote else { return false }
    let field = end(quotedEnd(start), maxCount: SecretSearch.longestGap) {
      $0 <= 0x20 || $0.isQuote || $0 == UInt8(ascii: ",")
    }
    guard has("name", field) || has("key", field) else { return false }
    let name = end(end(field, maxCount: 4, \.isLetter), maxCount: 6) { " \"'=:".utf8.contains($0) }
    let nameEnd = end(name, maxCount: SecretSearch.longestKey, \.isKeyCharacter)
    return nameEnd > name && key(endingAt: nameEnd).map(namesSecret) == true
  }

  /// Whether `key` is the `Value:` after `Property: db.password`, in Spring Boot's report of a failed binding.
  func isBoundSecret(_ key: ParsedKey) -> Bool {
    guard key.name.isLast("value") else { return false }
    var i = key.start
    while i > 0, bytes[i - 1] <= 0x20 { i -= 1 }
    guard let property = self.key(endingAt: i),
      namesSecret(property) || property.name.isLast(.auth)
    else { return false }
    return bytes[..<property.start].suffix(200).split(separator: 0x20).suffix(2).contains {
      $0.suffix(9).elementsEqual("Property:".utf8)
    }
  }

  /// Whether the quoted name of a secret precedes `start`: `"name":"password","value":"x"`, `name="password" value="x"`.
  func followsSecretName(_ start: Int) -> Bool {
    var i = start
    while i > 0, bytes[i - 1] == UInt8(ascii: ",") || bytes[i - 1] == 0x20 { i -= 1 }
    guard i < start, i > 0, bytes[i - 1].isQuote else { return false }
    return key(endingAt: i).map(namesSecret) ?? false
  }

  /// Whether `key` is one of the values in `ConfigChangeItem{key='db.password', oldValue='x', newValue='y'}`, in either order.
  func isChangedSecret(_ key: ParsedKey) -> Bool {
    guard key.name.isLast(.oldValue) || key.name.isLast(.newValue) else { return false }
    if followsSecretName(key.start) { return true }
    // The other value may be as long as a private key.
    for i in (max(0, key.start - 8_192)..<key.start).reversed() where "=:".utf8.contains(bytes[i]) {
      guard let other = self.key(endingAt: i) else { continue }
      if other.name.isLast("key") { return false }
      if other.name.isLast(.oldValue) || other.name.isLast(.newValue) {
        return followsSecretName(other.start)
      }
    }
    return false
  }

  /// Whether `key` is the `auth` of Redis, with a password at `start`; `auth` is also a word of messages and a name of services.
  func isRedisPassword(_ key: ParsedKey, _ start: Int) -> Bool {
    guard key.name.isLast(.auth), start < bytes.count,
      key.start == 0 || " \t\n{,=".utf8.contains(bytes[key.start - 1])
    else { return false }
    let end = end(start, maxCount: 200) { $0 > 0x20 }
    let word = bytes[start..<end]
    guard !SecretNames.isProseWord(SecretSearch.lowercase(word)) else { return false }
    if bytes[start].isQuote { return true }
    let endsLine = end == bytes.count || bytes[end] != 0x20
    let before = max(0, key.start - 200)
    if endsLine, (before..<start).contains(where: { has("redis", $0) }) { return true }
    // `auth:8080` is an address.
    guard bytes[start - 1] == 0x20 else { return false }
    let startsLine = bytes[before..<key.start].last { $0 != 0x20 } ?? 0x0A == 0x0A
    return startsLine && endsLine
      || word.contains(where: \.isDigit) && word.contains(where: \.isLetter)
  }

  /// The name after the blank at `i` in SnakeYAML's `found undefined alias x`: an unquoted password that begins with `*`.
  func undefinedAlias(_ i: Int) -> Range<Int>? {
    guard i >= 21, bytes[i - 1] == UInt8(ascii: "s"), has("found undefined alias", i - 21) else {
      return nil
    }
    let end = end(i + 1) { $0 > 0x20 && $0 != UInt8(ascii: "\"") }
    return end > i + 1 ? i + 1..<end : nil
  }

  /// The password before the `@` at `i` in Go's `user:password@tcp(host)/db`; the previous secret ends at `last`.
  func dataSourcePassword(_ i: Int, after last: Int) -> Range<Int>? {
    guard has("@tcp(", i) || has("@tcp6(", i) || has("@unix(", i) || has("@(", i) else {
      return nil
    }
    var start = i
    while start > max(last, i - 200), bytes[start - 1] > 0x20, bytes[start - 1] != 0x22 {
      start -= 1
    }
    guard let colon = bytes[start..<i].firstIndex(of: UInt8(ascii: ":")), colon + 1 < i else {
      return nil
    }
    return colon + 1..<i
  }
}
