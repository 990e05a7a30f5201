/// A parsed YAML file with validating accessors, whose errors include the line and column.
package struct YamlFile: Sendable {
  /// The file's name as given.
  package let name: String
  package let root: YamlNode
  /// The item being read, such as a pattern id, for use in error messages.
  package var subject: String?

  /// Parses `text`, throwing at the first invalid or unsupported YAML construct.
  package init(name: String, text: String) throws(YamlFileError) {
    self.name = name
    do throws(YamlError) { root = try YamlReader.document(text) } catch {
      throw YamlFile.pasteError(name, text, at: error)
        ?? YamlFileError(file: name, line: error.line, column: error.column, words: error.reason)
    }
  }

  /// Looks for a tab, code fence, non-ASCII space or full-width colon at or just before a parse error.
  ///
  /// These come from pasting or a Chinese keyboard, and libyaml reports them later with a misleading message.
  private static func pasteError(_ name: String, _ text: String, at error: YamlError)
    -> YamlFileError?
  {
    let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for (index, line) in lines.enumerated().prefix(error.line).suffix(2) {
      // The key and the character after it.
      let key = line.prefix { $0 != ":" && $0 != "#" }
      let head = line.prefix(key.count + 2)
      let words: Bilingual
      var column = 0
      if line.hasPrefix("```") {
        words = YamlWords.fence
      } else if let place = Array(head).firstIndex(where: { $0.isWhitespace && !$0.isASCII }) {
        words = YamlWords.wideBlank
        column = place
      } else if let place = Array(key).firstIndex(of: "：") {
        words = YamlWords.wideColon
        column = place
      } else if index + 1 == error.line, line.dropFirst(max(error.column - 1, 0)).first == "\t" {
        words = YamlWords.tab
        column = error.column - 1
      } else {
        continue
      }
      return YamlFileError(file: name, line: index + 1, column: column + 1, words: words)
    }
    return nil
  }

  /// Throws unless `node` is a mapping whose keys are all in `allowed`.
  package func check(_ node: YamlNode, _ allowed: [String]) throws(YamlFileError) {
    for entry in try entries(of: node) where !allowed.contains(entry.key) {
      let unknown: Bilingual = YamlWords.unknown(what: YamlWords.key, name: entry.key)
      let nearest = SpellingSuggestion.name(to: entry.key, in: allowed)
      throw failure(
        nearest == nil
          ? YamlWords.validKeys(unknown: unknown, allowed: Language.list(allowed))
          : SpellingSuggestion.text(unknown, nearest), at: entry)
    }
  }

  /// Returns the entries of a mapping, or throws for any other node.
  package func entries(of node: YamlNode) throws(YamlFileError) -> [YamlNode.Entry] {
    guard let entries = node.entries else {
      throw failure(YamlWords.unexpected(wanted: YamlWords.mapping, found: node.kind), at: node)
    }
    return entries
  }

  /// Returns the items of a list, or throws for any other node.
  package func items(of node: YamlNode) throws(YamlFileError) -> [YamlNode] {
    guard let items = node.items else {
      throw failure(YamlWords.unexpected(wanted: YamlWords.list, found: node.kind), at: node)
    }
    return items
  }

  /// Returns the value of a required key.
  package func value(_ key: String, in node: YamlNode) throws(YamlFileError) -> YamlNode {
    guard let value = node[key] else { throw missing(key, in: node) }
    return value
  }

  /// Returns the text of a non-null scalar, or throws for any other node.
  package func text(_ node: YamlNode) throws(YamlFileError) -> String {
    guard let text = node.text, !node.isNull else {
      throw failure(YamlWords.unexpected(wanted: YamlWords.text, found: node.kind), at: node)
    }
    return text
  }

  /// Throws unless `name` is in `names`; `what` describes the kind of name in the error message.
  package func check(
    _ name: String, isOf names: [String], _ what: Bilingual, at written: some YamlPositioned
  ) throws(YamlFileError) {
    guard !names.contains(name) else { return }
    let unknown = YamlWords.unknown(what: what, name: name)
    throw failure(
      SpellingSuggestion.text(unknown, SpellingSuggestion.name(to: name, in: names)), at: written)
  }

  /// Throws unless `node` is a mapping whose keys are all in `allowed`, without listing those in the error message.
  package func check(keysOf node: YamlNode, _ allowed: [String]) throws(YamlFileError) {
    for entry in try entries(of: node) {
      try check(entry.key, isOf: allowed, YamlWords.key, at: entry)
    }
  }

  /// Returns the non-empty text value of a key, or nil if the key is absent.
  package func text(_ key: String, in node: YamlNode) throws(YamlFileError) -> String? {
    guard let value = node[key] else { return nil }
    guard let text = value.text, !value.isNull, !text.isEmpty else {
      let found = value.text == nil ? value.kind : YamlWords.nothing
      throw failure(YamlWords.notAText(key: key, found: found), at: value)
    }
    return text
  }

  /// Returns the value of a key, which must be one of `words`, or nil if the key is absent.
  package func word(
    _ key: String, of words: [String], in node: YamlNode
  ) throws(YamlFileError) -> String? {
    guard let text = try text(key, in: node), let value = node[key] else { return nil }
    guard words.contains(text) else {
      throw failure(YamlWords.notOneOf(key: key, words: Language.list(words)), at: value)
    }
    return text
  }

  /// Returns the error for a missing required key, with an optional description of the key.
  package func missing(
    _ key: String, _ says: Bilingual? = nil, in node: YamlNode
  ) -> YamlFileError {
    let missing = YamlWords.missing(key: key)
    return failure(says.map { YamlWords.explained(wrong: missing, says: $0) } ?? missing, at: node)
  }

  /// Returns an error with the given message and position.
  package func failure(_ words: Bilingual, at written: some YamlPositioned) -> YamlFileError {
    YamlFileError(
      file: name, line: written.line, column: written.column, subject: subject, words: words)
  }
}

/// An error in a YAML file, with its position.
package struct YamlFileError: Error, Equatable, CustomStringConvertible {
  /// The file's name as given.
  package let file: String
  package let line: Int
  package let column: Int
  /// The item that the error concerns, such as a pattern id.
  package var subject: String?
  /// The description of the error and how to fix it.
  package let words: Bilingual

  package init(file: String, line: Int, column: Int, subject: String? = nil, words: Bilingual) {
    (self.file, self.line, self.column) = (file, line, column)
    (self.subject, self.words) = (subject, words)
  }

  /// The full one-line message: `patterns/raft.yml:12:12: 'raft.leader-changed': missing …`.
  package var message: Bilingual {
    let head = "\(file):\(line):\(column): " + (subject.map { "'\($0)': " } ?? "")
    return Bilingual(head) + words
  }

  package var description: String { Language.en.pick(message) }
}

/// A YAML parse error with its position.
package struct YamlError: Error, YamlPositioned {
  package var reason: Bilingual
  package var place: YamlPosition
}
