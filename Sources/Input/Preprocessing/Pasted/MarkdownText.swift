import Primitives

/// Finds and removes what Markdown editors and chats add to pasted log lines.
enum MarkdownText {
  /// Finds the link that an editor made of an address, in Markdown or in the notation of Slack.
  private static let link = LineExpression(
    known: #"(?s).*?(?|(\[([^\[\]\s]{1,400})\]\((?:https?://|mailto:)[^\s)]{1,800}\))"#
      + #"|(<https?://[^\s|>]{1,800}\|([^\s>]{1,400})>))"#)

  private static func mayHaveLink(_ text: ArraySlice<UInt8>) -> Bool {
    ByteSearch.find("](", in: text.span) != nil || ByteSearch.find("<http", in: text.span) != nil
  }

  /// Returns the line with each link replaced by its text: `[10.0.0.1](http://10.0.0.1):8848` becomes `10.0.0.1:8848`.
  static func withoutLinks(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    guard mayHaveLink(line) else { return line }
    var (plain, rest): ([UInt8], ArraySlice<UInt8>) = ([], line)
    while let found = link.match(rest), let whole = found[1], let text = found[2] {
      plain += rest[..<whole.lowerBound]
      plain += rest[text]
      rest = rest[whole.upperBound...]
    }
    plain += rest
    return plain[...]
  }

  /// Whether the start of an input has a link, a code fence or a line in the form of a caption.
  /// - Complexity: O(`head.count`)
  static func occurs(in head: [UInt8]) -> Bool {
    var rest = head[...]
    if mayHaveLink(rest), link.match(rest) != nil { return true }
    while !rest.isEmpty {
      let line = rest.prefix(ByteSearch.find(0x0A, in: rest.span) ?? rest.count)
      rest = rest.dropFirst(line.count + 1)
      if line.starts(with: "```".utf8) || !LogLineKind.begins(line) && Caption.hasForm(line) {
        return true
      }
    }
    return false
  }
}
