extension PatternSet {
  /// The format version of `compiledText`.
  private static var layout: Int { 7 }

  /// Serializes the set as tables that load much faster than the YAML files.
  ///
  ///     hash⏎ layout count⏎
  ///     for each pattern: the definition, literals and program that matching needs
  ///     for each pattern: the details that `explain` needs (only if `fileNames` is given)
  ///
  /// `hash` identifies the YAML files. A file is stored as its index in `fileNames`, so renaming it does not change the tables.
  package func compiledText(hash: String, fileNames: [String]? = nil) -> String {
    var text = CompiledText()
    var (hash, layout, count) = (hash, PatternSet.layout, definitions.count)
    text.pass(&hash)
    text.pass(&layout)
    text.pass(&count)
    for var definition in definitions {
      var tables = PatternTables(definition)
      definition.pass(&tables, through: &text)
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
      definition.isBuiltIn = true
      definitions.append(definition)
      tables.append(own)
    }
    if let fileNames {
      for index in definitions.indices { definitions[index].codeDetails(fileNames, through: &text) }
      guard !text.isBroken else { return nil }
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

  /// Writes or reads the pattern's location, source and sample lines.
  fileprivate mutating func codeDetails(_ fileNames: [String], through text: inout CompiledText) {
    var fileIndex = text.isReading ? -1 : fileNames.firstIndex(of: file) ?? -1
    text.pass(&fileIndex)
    if fileNames.indices.contains(fileIndex) { file = fileNames[fileIndex] }
    text.pass(&place.line)
    text.pass(&sourceClass)
    text.pass(&versions)
    text.pass(&samples, of: Sample(line: "", place: YamlPlace())) { text, sample in
      text.codeMultiline(&sample.line)
    }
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
