package import Primitives

/// A value that can fill a placeholder, or stand alone as a message.
package protocol MessageArgument: Sendable {
  var message: Message { get }
}

/// A value that knows whether it is one or several, which `{count}` and `{name|one|more}` require.
package protocol CountedArgument: MessageArgument {}

extension Message: MessageArgument {
  package var message: Message { self }
}

extension Int: CountedArgument {
  package var message: Message { Int64(self).message }
}

extension Int64: CountedArgument {
  package var message: Message { Message(content: .number(self)) }
}

extension InputText: CountedArgument {
  package var message: Message { Message(content: .input(self)) }
}

/// A string may come from the input, so it is redacted too.
extension String: MessageArgument {
  package var message: Message { InputText(self).message }
}

extension Bilingual: MessageArgument {
  package var message: Message { Message(content: .worded(self)) }
}

extension RichText: MessageArgument {
  package var message: Message { Message(content: .rich(self)) }
}

/// A phrase and the number of things that it names.
package struct Counted: CountedArgument {
  package let message: Message

  package init(_ phrase: some MessageArgument, _ count: Int) {
    message = Message(content: .counted(phrase.message, count))
  }
}

/// Names in a sentence: `node1, node2 and node3` or `node1、node2、node3`.
///
/// An empty list gives a dash, and a long one the first three names and a count.
package struct NameList: CountedArgument {
  private static let maxCount = 8
  private let names: [InputText]

  package init(_ names: [InputText]) { self.names = names }

  package var message: Message {
    names.count == 1 ? names[0].message : Message(content: .names(names))
  }

  package func text(in language: Language) -> InputText {
    guard let last = names.last else { return "–" }
    return switch (language, names.count > Self.maxCount) {
    case (.en, true): "\(names.prefix(3).joined(separator: ", ")) and \(names.count - 3) others"
    case (.zh, true): "\(names.prefix(3).joined(separator: "、")) 等 \(names.count) 个"
    case (.en, false): "\(names.dropLast().joined(separator: ", ")) and \(last)"
    case (.zh, false): names.joined(separator: "、")
    }
  }
}
