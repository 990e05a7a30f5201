/// A position in a YAML text; lines and columns count from 1, columns in characters.
package struct YamlPosition: Equatable, Sendable, YamlPositioned {
  package var line: Int
  package var column: Int

  package init(line: Int = 1, column: Int = 1) { (self.line, self.column) = (line, column) }

  package var place: YamlPosition { self }
}

/// A value that has a position in a YAML text.
package protocol YamlPositioned: Sendable {
  var place: YamlPosition { get }
}

extension YamlPositioned {
  package var line: Int { place.line }
  package var column: Int { place.column }
}

/// One value of a YAML document.
package struct YamlNode: YamlPositioned {
  package enum Content: Sendable {
    /// A text; `isPlain` when it was written without quotes.
    case scalar(String, isPlain: Bool)
    case sequence([YamlNode])
    /// Keys and values, in their order; keys are distinct.
    case mapping([Entry])
  }

  /// One entry of a mapping, with the position of its key.
  package struct Entry: YamlPositioned {
    package var key: String
    package var place: YamlPosition
    package var value: YamlNode
  }

  package var content: Content
  package var place: YamlPosition

  package var text: String? {
    if case .scalar(let text, _) = content { text } else { nil }
  }

  /// Whether the node is an unquoted null: an empty value, `~` or `null`.
  package var isNull: Bool {
    guard case .scalar(let text, true) = content else { return false }
    return text.isEmpty || text == "~" || text == "null"
  }

  package var items: [YamlNode]? {
    if case .sequence(let items) = content { items } else { nil }
  }

  package var entries: [Entry]? {
    if case .mapping(let entries) = content { entries } else { nil }
  }

  /// The value of `key` in a mapping, nil when there is none.
  package subscript(key: String) -> YamlNode? {
    entries?.first { $0.key == key }?.value
  }

  /// A short description of the node's type, for error messages.
  var kind: Bilingual {
    switch content {
    case .scalar: isNull ? YamlWords.nothing : YamlWords.text
    case .sequence: YamlWords.list
    case .mapping: YamlWords.mapping
    }
  }
}
