import Primitives

extension PatternSet {
  /// The format version of `compiledText`.
  private static var layout: Int { 8 }

  /// Serializes the set as tables that load much faster than the YAML files.
  ///
  ///     hash⏎ layout count⏎
  ///     for each pattern: the definition, literals and program that matching needs
  ///     for each pattern: the details that `explain` needs (only if `fileNames` is given)
  ///
  /// `hash` identifies the YAML files. A file is stored as its index in `fileNames`, so renaming it does not change the tables.
  package func compiledText(hash: String, fileNames: [String]? = nil) -> String {
    var text = PatternTableCoder()
    var (hash, layout, count) = (hash, PatternSet.layout, definitions.count)
    text.code(&hash)
    text.code(&layout)
    text.code(&count)
    for var definition in definitions {
      var tables = PatternTables(definition)
      definition.code(&tables, through: &text)
    }
    if let fileNames {
      for var definition in definitions { definition.codeDetails(fileNames, through: &text) }
    }
    return String(decoding: text.bytes, as: UTF8.self)
  }

  /// Reads the tables of the built-in patterns, or fails if their layout or hash differs.
  ///
  /// The details for `explain` are read only if `fileNames` is given.
  package convenience init?(compiledText: [UInt8], hash: String, fileNames: [String]? = nil) {
    var text = PatternTableCoder(reading: compiledText)
    var (found, layout, count) = ("", 0, 0)
    text.code(&found)
    text.code(&layout)
    text.code(&count)
    guard found == hash, layout == PatternSet.layout, count >= 0 else { return nil }
    var definitions: [PatternDefinition] = []
    var tables: [PatternTables] = []
    for _ in 0..<count {
      var (definition, own) = (PatternDefinition(), PatternTables())
      definition.code(&own, through: &text)
      guard !text.isMalformed, own.literals.isValid, own.program.isValid else { return nil }
      definition.isBuiltIn = true
      definitions.append(definition)
      tables.append(own)
    }
    if let fileNames {
      for index in definitions.indices { definitions[index].codeDetails(fileNames, through: &text) }
      guard !text.isMalformed else { return nil }
    }
    self.init(definitions, tables)
  }
}

extension PatternDefinition {
  /// Encodes or decodes the parts of the definition that matching needs.
  fileprivate mutating func code(
    _ tables: inout PatternTables, through text: inout PatternTableCoder
  ) {
    text.code(&id)
    meaning.code(through: &text)
    var event = event ?? ""
    text.code(&event)
    self.event = event.isEmpty ? nil : event
    var source = shape.source
    text.code(&source)
    // Expressions always begin with `^`; requests never do.
    let isExpression = source.hasPrefix("^")
    shape = isExpression ? .expression(source) : MatchCondition(request: source) ?? shape
    var names = tables.fields.map(\.name)
    text.code(words: &names)
    if tables.fields.isEmpty {
      tables.fields = names.map { PatternSet.NamedGroup(name: $0, group: 0) }
    }
    for index in tables.fields.indices { text.code(&tables.fields[index].group) }
    text.code(&constants, of: EventConstant(name: "", value: 0)) { text, constant in
      text.code(&constant.value)
      text.code(&constant.name)
    }
    var flags = (isHarmless ? 1 : 0) | (isErrorGroup ? 2 : 0)
    text.code(&flags)
    (isHarmless, isErrorGroup) = (flags & 1 != 0, flags & 2 != 0)
    text.code(&logs, of: .unknown) { $0.code(&$1) }
    text.code(&isReason)
    text.code(optional: &declaredError, of: ErrorDefinition()) { $1.code(through: &$0) }
    guard isExpression else { return }
    tables.literals.code(through: &text)
    tables.program.code(through: &text)
    if isReason { text.code(bytes: &tables.words) }
  }

  /// Writes or reads the pattern's location, source and sample lines.
  fileprivate mutating func codeDetails(
    _ fileNames: [String], through text: inout PatternTableCoder
  ) {
    var fileIndex = text.isReading ? -1 : fileNames.firstIndex(of: file) ?? -1
    text.code(&fileIndex)
    if fileNames.indices.contains(fileIndex) { file = fileNames[fileIndex] }
    text.code(&place.line)
    text.code(&sourceClass)
    text.code(&versions)
    text.code(&samples, of: Sample(line: "", place: YamlPosition())) { text, sample in
      text.codeMultiline(&sample.line)
    }
  }
}

extension PatternDefinition.MatchCondition {
  fileprivate var source: String {
    switch self {
    case .expression(let source): source
    case .request(let method, let path): "\(method) \(path)"
    }
  }
}
