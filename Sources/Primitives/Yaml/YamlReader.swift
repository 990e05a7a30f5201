internal import CYaml

/// Parses one YAML document into a tree of `YamlNode`.
///
/// It builds the tree from libyaml's events in order to keep positions, enforce size limits and reject aliases.
///
/// Source: libyaml's `yaml.h` (0.2).
@safe
package struct YamlReader: ~Copyable {
  /// The maximum size of a document in bytes.
  private static let maxBytes = 4 << 20
  /// The maximum nesting depth; a pattern file needs 6.
  private static let maxDepth = 32
  /// The maximum number of nodes, including keys.
  private static let maxNodes = 200_000

  /// The libyaml parser, which needs a fixed heap address because it holds a pointer to itself.
  private let parser: UnsafeMutablePointer<yaml_parser_t>
  private var nodeCount = 0

  /// A copy of the relevant fields of a libyaml event.
  private struct Event {
    var type: yaml_event_type_t
    var place: YamlPosition
    var hasAnchor = false
    var scalar = YamlNode.Content.scalar("", isPlain: true)
  }

  private init?() {
    unsafe self.parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    unsafe parser.initialize(to: yaml_parser_t())
    guard unsafe yaml_parser_initialize(parser) == 1 else {
      unsafe parser.deallocate()
      return nil
    }
  }

  deinit {
    unsafe yaml_parser_delete(parser)
    unsafe parser.deallocate()
  }

  /// Parses `text`, which must contain exactly one document.
  /// - Throws: `YamlError` for the first error found.
  package static func document(_ text: String) throws(YamlError) -> YamlNode {
    let bytes = Array(text.utf8)
    guard bytes.count <= maxBytes else {
      throw YamlError(reason: YamlWords.tooLarge(limit: maxBytes), place: YamlPosition())
    }
    return try unsafe bytes.withUnsafeBufferPointer { buffer throws(YamlError) in
      guard var reader = YamlReader() else {
        throw YamlError(reason: YamlWords.memory, place: YamlPosition())
      }
      unsafe yaml_parser_set_input_string(reader.parser, buffer.baseAddress, buffer.count)
      return try reader.wholeDocument()
    }
  }

  private mutating func wholeDocument() throws(YamlError) -> YamlNode {
    _ = try next()  // The stream begins.
    let begin = try next()
    guard begin.type == YAML_DOCUMENT_START_EVENT else {
      throw YamlError(reason: YamlWords.empty, place: begin.place)
    }
    let root = try node(from: try next(), depth: 0)
    _ = try next()  // The document ends.
    let end = try next()
    guard end.type == YAML_STREAM_END_EVENT else {
      throw YamlError(reason: YamlWords.secondDocument, place: end.place)
    }
    return root
  }

  private mutating func node(from event: Event, depth: Int) throws(YamlError) -> YamlNode {
    guard depth < YamlReader.maxDepth else {
      throw YamlError(reason: YamlWords.tooDeep(limit: YamlReader.maxDepth), place: event.place)
    }
    nodeCount += 1
    guard nodeCount <= YamlReader.maxNodes else {
      throw YamlError(reason: YamlWords.tooLarge(limit: YamlReader.maxNodes), place: event.place)
    }
    let content: YamlNode.Content
    switch event.type {
    // Aliases are rejected because they let a small file expand without limit.
    case _ where event.type == YAML_ALIAS_EVENT || event.hasAnchor:
      throw YamlError(reason: YamlWords.alias, place: event.place)
    case YAML_SCALAR_EVENT: content = event.scalar
    case YAML_SEQUENCE_START_EVENT: content = .sequence(try items(depth: depth))
    case YAML_MAPPING_START_EVENT: content = .mapping(try entries(depth: depth))
    default: throw YamlError(reason: YamlWords.empty, place: event.place)
    }
    return YamlNode(content: content, place: event.place)
  }

  private mutating func items(depth: Int) throws(YamlError) -> [YamlNode] {
    var items: [YamlNode] = []
    while true {
      let event = try next()
      if event.type == YAML_SEQUENCE_END_EVENT { return items }
      items.append(try node(from: event, depth: depth + 1))
    }
  }

  private mutating func entries(depth: Int) throws(YamlError) -> [YamlNode.Entry] {
    var entries: [YamlNode.Entry] = []
    var keys: Set<String> = []
    while true {
      let event = try next()
      if event.type == YAML_MAPPING_END_EVENT { return entries }
      let key = try node(from: event, depth: depth + 1)
      guard let name = key.text else {
        throw YamlError(reason: YamlWords.keyNotText, place: key.place)
      }
      guard keys.insert(name).inserted else {
        throw YamlError(reason: YamlWords.duplicateKey(key: name), place: key.place)
      }
      let value = try node(from: try next(), depth: depth + 1)
      entries.append(YamlNode.Entry(key: name, place: key.place, value: value))
    }
  }

  private mutating func next() throws(YamlError) -> Event {
    var event = unsafe yaml_event_t()
    guard unsafe yaml_parser_parse(parser, &event) == 1 else { throw problem() }
    defer { unsafe yaml_event_delete(&event) }
    var own = unsafe Event(type: event.type, place: YamlPosition(event.start_mark))
    switch own.type {
    case YAML_SCALAR_EVENT:
      let scalar = unsafe event.data.scalar
      let bytes = unsafe UnsafeBufferPointer(start: scalar.value, count: Int(scalar.length))
      own.scalar = unsafe .scalar(
        String(decoding: bytes, as: UTF8.self), isPlain: scalar.style == YAML_PLAIN_SCALAR_STYLE)
      own.hasAnchor = unsafe scalar.anchor != nil
    case YAML_SEQUENCE_START_EVENT: own.hasAnchor = unsafe event.data.sequence_start.anchor != nil
    case YAML_MAPPING_START_EVENT: own.hasAnchor = unsafe event.data.mapping_start.anchor != nil
    default: break
    }
    return own
  }

  private func problem() -> YamlError {
    let text = unsafe parser.pointee.problem.map { unsafe String(cString: $0) }
    let problem = text ?? "not readable as YAML"
    let words =
      YamlProblems.all.values.first { $0.translates(problem) }
      ?? YamlWords.problem(problem: problem)
    // A reader error (broken UTF-8) has an offset but no mark.
    return YamlError(
      reason: unsafe parser.pointee.error == YAML_MEMORY_ERROR ? YamlWords.memory : words,
      place: unsafe YamlPosition(parser.pointee.problem_mark))
  }
}

extension YamlPosition {
  fileprivate init(_ mark: yaml_mark_t) {
    self.init(line: Int(mark.line) + 1, column: Int(mark.column) + 1)
  }
}
