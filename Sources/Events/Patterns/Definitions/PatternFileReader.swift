import Primitives

/// Converts the YAML tree of a pattern file to definitions, validating every key and reporting errors with their
/// location.
struct PatternFileReader {
  var file: YamlFile
  let vocabulary: PatternVocabulary
  let isBuiltIn: Bool

  private static let patternKeys = [
    "id", "says", "level", "log", "match", "request", "event", "set", "source", "samples",
    "refuses", "override", "harmless", "reason", "trouble", "aliases", "before",
  ]
  private static let levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"]
  private static let bases = ["log", "source", "thread", "unverified"]

  mutating func patterns() throws(YamlFileError) -> [PatternDefinition] {
    try file.check(keysOf: file.root, ["log", "priority", "patterns"])
    let priority = try file.root["priority"].map { node throws(YamlFileError) in try number(node) }
    let logs = try file.root["log"].map { node throws(YamlFileError) in try logKinds(node) }
    var result: [PatternDefinition] = []
    for item in try file.items(of: file.value("patterns", in: file.root)) {
      file.subject = nil
      var definition = try pattern(item, logs: logs)
      definition.priority = priority ?? 0
      definition.isBuiltIn = isBuiltIn
      result.append(definition)
    }
    return result
  }

  private mutating func pattern(
    _ node: YamlNode, logs: [LogKind]?
  ) throws(YamlFileError) -> PatternDefinition {
    try file.check(keysOf: node, Self.patternKeys)
    let idNode = try file.value("id", in: node)
    let id = try patternID(idNode)
    file.subject = id
    var ownLogs = node["reason"] == nil ? logs : []
    if let log = node["log"] { ownLogs = try logKinds(log) }
    guard let ownLogs else { throw file.missing("log", in: node) }
    var pattern = PatternDefinition()
    pattern.id = id
    pattern.logs = ownLogs
    pattern.file = file.name
    pattern.place = idNode.place
    let says = try file.value("says", in: node)
    pattern.meaning = try text(inBothLanguages: says, otherKeys: ["errors"])
    if let errors = says["errors"] { pattern.isErrorGroup = try boolean(errors) }
    (pattern.shape, pattern.conditionLocation) = try shape(node, logs: ownLogs)
    if let level = node["level"] {
      pattern.level = try name(level, of: Self.levels, PatternWords.level)
    }
    if let event = node["event"] {
      let name = try name(event, of: vocabulary.events + ["none"], PatternWords.event)
      pattern.event = name == "none" ? nil : name
    }
    if let set = node["set"] { pattern.constants = try constants(set) }
    if isBuiltIn || node["source"] != nil {
      let source = try file.value("source", in: node)
      try file.check(keysOf: source, ["class", "versions", "basis"])
      pattern.basis = try file.word("basis", of: Self.bases, in: source) ?? ""
      pattern.sourceClass = try file.text(file.value("class", in: source))
      pattern.versions = try file.text(file.value("versions", in: source))
    }
    pattern.samples = try samples(file.value("samples", in: node))
    guard !pattern.samples.isEmpty else { throw file.failure(PatternWords.noSample, at: node) }
    if let refuses = node["refuses"] {
      pattern.refuses = try file.items(of: refuses).map { item throws(YamlFileError) in
        PatternDefinition.NegativeSample(line: try file.text(item), place: item.place)
      }
    }
    if let harmless = node["harmless"] { pattern.isHarmless = try boolean(harmless) }
    if let override = node["override"] { pattern.overrides = try boolean(override) }
    pattern.isReason = node["reason"] != nil
    if let aliases = node["aliases"] { pattern.aliases = try patternIDs(aliases) }
    if let before = node["before"] {
      guard pattern.isReason else { throw file.failure(PatternWords.misplacedBefore, at: before) }
      pattern.before = try patternIDs(before)
      pattern.beforePlace = before.place
    }
    if let trouble = node["trouble"] {
      guard case .expression(let source) = pattern.shape, pattern.isReason || !pattern.isHarmless
      else {
        throw file.failure(PatternWords.misplacedTrouble, at: trouble)
      }
      pattern.declaredError = try errorDefinition(
        trouble, fields: ParsedRegex(source).groups.map(\.name))
    } else if pattern.isReason {
      throw file.missing("trouble", in: node)
    }
    return pattern
  }

  private func shape(
    _ node: YamlNode, logs: [LogKind]
  ) throws(YamlFileError) -> (PatternDefinition.MatchCondition, YamlPosition) {
    if let request = node["request"] {
      guard logs == [.access], node["match"] == nil else {
        throw file.failure(PatternWords.misplacedRequest, at: request)
      }
      let text = try file.text(request)
      guard let shape = PatternDefinition.MatchCondition(request: text) else {
        throw file.failure(PatternWords.notARequest(text: text), at: request)
      }
      return (shape, request.place)
    }
    if node["reason"] != nil, let other = node["match"] ?? node["log"] {
      throw file.failure(PatternWords.misplacedReason, at: other)
    }
    let match = try file.value(node["reason"] == nil ? "match" : "reason", in: node)
    guard !logs.contains(.access) else { throw file.failure(PatternWords.matchOfAccess, at: match) }
    let expression = try file.text(match)
    let read = ParsedRegex(expression)
    if let refusal = read.refusal { throw file.failure(refusal, at: match) }
    for group in read.groups { try check(field: group.name, at: match) }
    return (.expression(expression), match.place)
  }

  private func constants(_ node: YamlNode) throws(YamlFileError) -> [PatternDefinition
    .EventConstant]
  {
    try file.entries(of: node).map { entry throws(YamlFileError) in
      try file.check(entry.key, isOf: vocabulary.constants, PatternWords.constant, at: entry)
      return PatternDefinition.EventConstant(name: entry.key, value: try number(entry.value))
    }
  }

  private func samples(_ node: YamlNode) throws(YamlFileError) -> [PatternDefinition.Sample] {
    try file.items(of: node).map { item throws(YamlFileError) in
      try file.check(keysOf: item, ["line", "fields"])
      let line = try file.value("line", in: item)
      var sample = PatternDefinition.Sample(line: try file.text(line), place: line.place)
      if let fields = item["fields"] {
        for entry in try file.entries(of: fields) {
          try check(field: entry.key, at: entry)
          sample.fields.append(.init(name: entry.key, text: try file.text(entry.value)))
        }
      }
      return sample
    }
  }
}

// Values and names.
extension PatternFileReader {
  /// Whether a text may be an id: letters, digits, `.` and `-`, with no dot at either end.
  private static func isID(_ text: String) -> Bool {
    !text.isEmpty && text.first != "." && text.last != "."
      && text.utf8.allSatisfy { $0.isKeyCharacter && $0 != UInt8(ascii: "_") }
  }

  private func patternID(_ node: YamlNode) throws(YamlFileError) -> String {
    let id = try file.text(node)
    guard Self.isID(id) else { throw file.failure(PatternWords.notAnID(id: id), at: node) }
    return id
  }

  private func patternIDs(_ node: YamlNode) throws(YamlFileError) -> [String] {
    try file.items(of: node).map { item throws(YamlFileError) in try patternID(item) }
  }

  /// Reads a text; in a user's file, one language stands in for the other.
  func text(inBothLanguages node: YamlNode, otherKeys: [String] = []) throws(YamlFileError)
    -> Bilingual
  {
    try file.check(keysOf: node, ["en", "zh"] + otherKeys)
    if !isBuiltIn, node["en"] == nil || node["zh"] == nil, let only = node["en"] ?? node["zh"] {
      return Bilingual(try file.text(only))
    }
    return Bilingual(
      en: try file.text(file.value("en", in: node)), zh: try file.text(file.value("zh", in: node)))
  }

  func boolean(_ node: YamlNode) throws(YamlFileError) -> Bool {
    switch try file.text(node) {
    case "true": return true
    case "false": return false
    case let other: throw file.failure(YamlWords.noTruth(word: other), at: node)
    }
  }

  func number(
    _ node: YamlNode, in range: ClosedRange<Int64> = .min ... .max
  ) throws(YamlFileError) -> Int64 {
    let text = try file.text(node)
    guard let number = Int64(text), range ~= number else {
      throw file.failure(PatternWords.notANumber(text: text), at: node)
    }
    return number
  }

  /// Throws unless `name` is one of `fields`, which defaults to the vocabulary's fields.
  func check(
    field name: String, of fields: [String]? = nil, at written: some YamlPositioned
  ) throws(YamlFileError) {
    try file.check(name, isOf: fields ?? vocabulary.fields, PatternWords.field, at: written)
  }

  /// Reads a string that must be one of `names`.
  func name(
    _ node: YamlNode, of names: [String], _ what: Bilingual
  ) throws(YamlFileError) -> String {
    let name = try file.text(node)
    try file.check(name, isOf: names, what, at: node)
    return name
  }

  /// The log kinds of `log: name` or `log: [name, …]`.
  private func logKinds(_ node: YamlNode) throws(YamlFileError) -> [LogKind] {
    var result: [LogKind] = []
    let names = LogKind.allCases.filter { $0 != .unknown }.map(\.name)
    for item in node.items ?? [node] {
      let name = try name(item, of: names, PatternWords.logKind)
      if let kind = LogKind(name: name), !result.contains(kind) { result.append(kind) }
    }
    guard !result.isEmpty else { throw file.failure(YamlWords.noName, at: node) }
    return result
  }
}

// Parsing of the `trouble:` key, which defines an error.
extension PatternFileReader {
  private static let troubleKeys = [
    "severity", "after", "about", "unless", "lasting", "wraps", "title", "cause", "remedy",
    "follows", "until", "mistaken", "fixed", "see", "in-cluster", "last-resort", "topics", "group",
  ]

  /// Parses the `trouble` key of a pattern that captures `fields`.
  func errorDefinition(_ node: YamlNode, fields: [String]) throws(YamlFileError) -> ErrorDefinition
  {
    try file.check(keysOf: node, Self.troubleKeys)
    let severities = ErrorDefinition.Severity.allCases.map { "\($0)" }
    let severity = try name(file.value("severity", in: node), of: severities, PatternWords.severity)
    var fault = ErrorDefinition()
    fault.severity = ErrorDefinition.Severity.allCases.first { "\($0)" == severity } ?? .warning
    fault.words = try words(node, naming: fields)
    if node["in-cluster"] != nil {
      fault.words.clusterRemedy = try text("in-cluster", in: node, naming: fields)
    }
    if let last = node["last-resort"] {
      let text = try text("last-resort", in: node, naming: fields, otherKeys: ["risk"])
      let risks = LastResortRemedy.Risk.allCases.map(\.rawValue)
      let risk = try name(file.value("risk", in: last), of: risks, PatternWords.risk)
      fault.words.lastResort = LastResortRemedy(risk: .init(rawValue: risk) ?? .data, text: text)
    }
    if let after = node["after"] {
      try file.check(keysOf: after, ["count", "seconds"])
      if let count = after["count"] { fault.count = try nonNegativeInt(count) }
      if let seconds = after["seconds"] { fault.seconds = try nonNegativeInt(seconds) }
    }
    if let about = node["about"] {
      fault.about = try file.text(about)
      try check(field: fault.about, of: fields, at: about)
    }
    if let unless = node["unless"] {
      let names = ErrorDefinition.SuppressionCondition.allCases.map(\.rawValue)
      for item in try file.items(of: unless) {
        let name = try name(item, of: names, PatternWords.condition)
        if let excuse = ErrorDefinition.SuppressionCondition(rawValue: name) {
          fault.suppressionConditions.append(excuse)
        }
      }
    }
    if let lasting = node["lasting"] { fault.needsRestart = try boolean(lasting) }
    if let wraps = node["wraps"] { fault.isWrapper = try boolean(wraps) }
    if let topics = node["topics"] {
      let known =
        ["nacos", "peer", "shutdown", "host", "request"]
        + ErrorDefinition.Resource.allCases.map(\.rawValue)
      let names = try file.items(of: topics).map { item throws(YamlFileError) in
        try name(item, of: known, PatternWords.topic)
      }
      (fault.isAboutNacos, fault.isAboutPeer) = (names.contains("nacos"), names.contains("peer"))
      (fault.harmsShutdown, fault.namesHost) = (names.contains("shutdown"), names.contains("host"))
      fault.isAboutRequest = names.contains("request")
      fault.resource = names.lazy.compactMap(ErrorDefinition.Resource.init).first
    }
    if let group = node["group"] {
      fault.group = try file.text(group).split(whereSeparator: \.isWhitespace).joined(
        separator: " ")
    }
    for (key, ids) in [("follows", \ErrorDefinition.follows), ("until", \.until)] {
      guard let list = node[key] else { continue }
      for item in try file.items(of: list) { fault[keyPath: ids].append(try file.text(item)) }
    }
    if let mistaken = node["mistaken"] {
      try file.check(keysOf: mistaken, ["versions", "title", "cause", "remedy"])
      let versions = try file.items(of: file.value("versions", in: mistaken))
      fault.mistaken = ErrorDefinition.SpuriousVersions(
        versions: try versions.map { item throws(YamlFileError) in try file.text(item) },
        words: try words(mistaken, naming: fields))
    }
    if let fixed = node["fixed"] { fault.fixed = try file.text(fixed) }
    if let see = node["see"] { fault.reference = try file.text(see) }
    return fault
  }

  private func words(
    _ node: YamlNode, naming fields: [String]
  ) throws(YamlFileError) -> ErrorDefinition.ErrorTexts {
    ErrorDefinition.ErrorTexts(
      title: try text("title", in: node, naming: fields),
      cause: try text("cause", in: node, naming: fields),
      remedy: try text("remedy", in: node, naming: fields))
  }

  /// Reads a bilingual text whose placeholders must be `node`, one of `fields`, or in advice an `AdvicePlaceholder`.
  private func text(
    _ key: String, in node: YamlNode, naming fields: [String], otherKeys: [String] = []
  ) throws(YamlFileError) -> Bilingual {
    let value = try file.value(key, in: node)
    let text = try text(inBothLanguages: value, otherKeys: otherKeys)
    let advice = ["title", "cause"].contains(key) ? [] : AdvicePlaceholder.allCases.map(\.rawValue)
    let known = fields + ["node"] + advice
    for place in text.placeholders where key == "title" || !AdviceTemplate.isDirective(place) {
      try check(field: place, of: known, at: value)
    }
    try AdviceTemplate.check(text, in: file, at: value)
    return text
  }

  private func nonNegativeInt(_ node: YamlNode) throws(YamlFileError) -> Int {
    Int(try number(node, in: 0...Int64(Int32.max)))
  }
}
