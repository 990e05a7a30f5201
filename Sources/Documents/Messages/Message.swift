package import Primitives

// A report holds no finished sentence. A `Message` is a template with typed arguments, made by a function that is
// generated from `texts/`. Whatever comes from the input is an `InputText`, which no output accepts and no
// `String` interpolates. An output's `Redactor` turns both into text, and its writer escapes that. `InputTextTests`
// limits `unredacted` to code that parses or hashes, and `ReportFieldTests` fails on a new `String` field. The texts
// of rules and patterns are filled by name, and checked when their file is read.

/// Something to say, as a template and its arguments.
///
/// An output turns it into text, in its language and redacted.
///
/// `make patterns` generates a function for each template of texts/. Equal messages give equal texts.
package struct Message: Sendable, Hashable, NeedsRedaction {
  package struct Argument: Sendable, Hashable {
    package var name: String
    package var value: Message
  }

  package enum Content: Sendable, Hashable {
    case input(InputText)
    case number(Int64)
    case duration(RoundedDuration)
    case names([InputText])
    /// A part that an output has already worded.
    case rich(RichText)
    indirect case template(Bilingual, [Argument])
    /// A sentence from an earlier module or a stored report, which may quote input.
    indirect case worded(Bilingual)
    indirect case joined([Message], separator: Bilingual)
    indirect case counted(Message, Int)
  }

  package let content: Content

  package init(content: Content) { self.content = content }

  /// Creates a message that says nothing.
  package init() { content = .input("") }

  package init(_ value: some MessageArgument) { self = value.message }

  /// For generated code, which passes exactly the placeholders of the template.
  package init(generated template: Bilingual, _ values: KeyValuePairs<String, Message> = [:]) {
    content = .template(template, values.map { Argument(name: $0, value: $1) })
  }

  /// Creates a message from the text of a rule or pattern, whose placeholders are checked when its file is read.
  ///
  /// `placeholders` are those of the template, if the caller has them already.
  package init(_ template: Bilingual, _ placeholders: [String]? = nil, value: (String) -> Message?)
  {
    let arguments = (placeholders ?? template.placeholders).compactMap { name in
      value(name).map { Argument(name: name, value: $0) }
    }
    content = .template(template, arguments)
  }

  package var isEmpty: Bool {
    switch content {
    case .input(let text): text.isEmpty
    case .rich(let text): text.isEmpty
    case .template(let text, _), .worded(let text): text.isEmpty
    case .joined(let parts, _): parts.isEmpty
    case .counted(let message, _): message.isEmpty
    case .number, .duration, .names: false
    }
  }

  package func hasPlaceholder(_ name: String) -> Bool {
    guard case .template(_, let arguments) = content else { return false }
    return arguments.contains { $0.name == name }
  }

  /// Whether `{name|one|more}` takes its second form for this value.
  var isPlural: Bool {
    switch content {
    case .number(let number): number != 1
    case .counted(_, let count): count != 1
    case .names(let names): names.count > 1
    case .duration(let duration): duration.milliseconds < 0
    case .input, .rich, .template, .worded, .joined: false
    }
  }

  /// The arguments that fill these placeholders and are single names.
  package func names(for placeholders: [String]) -> [String: InputText] {
    guard case .template(_, let arguments) = content else { return [:] }
    return arguments.filter { placeholders.contains($0.name) }.reduce(into: [:]) {
      if case .input(let text) = $1.value.content { $0[$1.name] = text }
    }
  }

  /// The message with other names; a name that is only a part of a value, as in a command, stays.
  package func renaming(_ names: [InputText: InputText]) -> Message {
    switch content {
    case .input(let name): Message(content: .input(names[name] ?? name))
    case .names(let all): Message(content: .names(all.map { names[$0] ?? $0 }))
    default: mapParts { $0.renaming(names) }
    }
  }

  /// The message with other templates, each of which may only use the placeholders of the one that it replaces.
  package func replacing(templates: [Bilingual: Bilingual]) -> Message {
    if templates.isEmpty { return self }
    let message = mapParts { $0.replacing(templates: templates) }
    guard case .template(let template, let arguments) = message.content else { return message }
    return Message(content: .template(templates[template] ?? template, arguments))
  }

  /// Transforms the messages that this one directly contains.
  private func mapParts(_ transform: (Message) -> Message) -> Message {
    switch content {
    case .template(let template, let arguments):
      let inner = arguments.map { Argument(name: $0.name, value: transform($0.value)) }
      return Message(content: .template(template, inner))
    case .joined(let parts, let separator):
      return Message(content: .joined(parts.map(transform), separator: separator))
    case .counted(let message, let count):
      return Message(content: .counted(transform(message), count))
    case .input, .names, .number, .duration, .rich, .worded: return self
    }
  }

  /// The plain text in one language.
  package func text(in language: Language) -> InputText {
    var text = ""
    append(to: &text, in: language)
    return InputText(text)
  }

  /// Puts messages into alphabetical order, the same in every language.
  package var sortKey: InputText { text(in: .en) }

  private func append(to text: inout String, in language: Language) {
    switch content {
    case .input(let input): text += input.unredacted
    case .number(let number): text += String(number)
    case .duration(let duration): text += duration.text(in: language)
    case .names(let names): text += NameList(names).text(in: language).unredacted
    case .rich(let rich): text += rich.plainText
    case .worded(let worded): text += language.pick(worded)
    case .counted(let message, _): message.append(to: &text, in: language)
    case .joined(let parts, let separator):
      for (index, part) in parts.enumerated() {
        if index > 0 { text += language.pick(separator) }
        part.append(to: &text, in: language)
      }
    case .template(let template, let arguments):
      MessageTemplate.scan(template, arguments, in: language) { words, value in
        text.append(contentsOf: words)
        value?.append(to: &text, in: language)
      }
    }
  }
}

extension [Message] {
  /// The sentences as one paragraph.
  package var paragraph: Message { joined(separator: Bilingual(" ", "")) }

  package func joined(separator: Bilingual) -> Message {
    count == 1 ? self[0] : Message(content: .joined(self, separator: separator))
  }
}
