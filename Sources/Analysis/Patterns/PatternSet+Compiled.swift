extension PatternSet {
  /// The format version of `compiledText`.
  private static var layout: Int { 6 }

  /// Serializes the data needed for matching to text that loads twenty times faster than the pattern files.
  ///
  /// Source classes, versions, samples and file locations are omitted.
  ///
  ///     hash⏎ layout count⏎
  ///     for each pattern: its definition, the literals it is tried for, its program; all on lines of its own
  ///
  /// Offsets are relative to each pattern, so editing a pattern changes only its own lines. `hash` identifies the
  /// source files.
  package func compiledText(hash: String) -> String {
    var text = CompiledText()
    var (hash, layout, count) = (hash, PatternSet.layout, definitions.count)
    text.pass(&hash)
    text.pass(&layout)
    text.pass(&count)
    for var definition in definitions {
      var tables = PatternTables(definition)
      definition.pass(&tables, through: &text)
    }
    return String(decoding: text.bytes, as: UTF8.self)
  }

  /// Decodes the output of `compiledText`; nil if it is malformed or its format version or hash differs.
  package convenience init?(compiledText: [UInt8], hash: String) {
    var text = CompiledText(reading: compiledText)
    var (found, layout, count) = ("", 0, 0)
    text.pass(&found)
    text.pass(&layout)
    text.pass(&count)
    guard found == hash, layout == PatternSet.layout, count >= 0 else { return nil }
    var definitions: [PatternDefinition] = []
    var tables: [PatternTables] = []
    for _ in 0..<count {
      var (definition, own) = (PatternDefinition(), PatternTables())
      definition.pass(&own, through: &text)
      guard !text.isBroken, own.literals.isSound, own.program.isSound else { return nil }
      definitions.append(definition)
      tables.append(own)
    }
    self.init(definitions, tables)
  }
}

extension PatternDefinition {
  /// Encodes or decodes the parts of the definition that matching needs.
  fileprivate mutating func pass(_ tables: inout PatternTables, through text: inout CompiledText) {
    text.pass(&id)
    text.pass(&english)
    text.pass(&chinese)
    text.pass(&file)
    var event = event ?? ""
    text.pass(&event)
    self.event = event.isEmpty ? nil : event
    var source = shape.source
    text.pass(&source)
    // Expressions always begin with `^`; requests never do.
    let isExpression = source.hasPrefix("^")
    shape = isExpression ? .expression(source) : Shape(request: source) ?? shape
    var names = tables.fields.map(\.name)
    text.pass(words: &names)
    if tables.fields.isEmpty {
      tables.fields = names.map { PatternSet.Field(name: $0, group: 0) }
    }
    for index in tables.fields.indices { text.pass(&tables.fields[index].group) }
    text.pass(&constants, of: Constant(name: "", value: 0)) { text, constant in
      text.pass(&constant.value)
      text.pass(&constant.name)
    }
    text.pass(&isHarmless)
    text.pass(&logs, of: .unknown) { $0.pass(&$1) }
    text.pass(&isReason)
    var hasTrouble = trouble != nil
    text.pass(&hasTrouble)
    if hasTrouble {
      var fault = trouble ?? Fault()
      fault.pass(through: &text)
      trouble = fault
    }
    guard isExpression else { return }
    tables.literals.pass(through: &text)
    tables.program.pass(through: &text)
    if isReason { text.pass(bytes: &tables.words) }
  }
}

extension PatternDefinition.Shape {
  fileprivate var source: String {
    switch self {
    case .expression(let source): source
    case .request(let method, let path): "\(method) \(path)"
    }
  }
}
