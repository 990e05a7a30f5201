import Arguments
import Console
import Detectors
import Input
import NacosAPI
import Outputs
import Pipeline
import Primitives
import Remote

extension Options {
  /// Validates the parsed command line.
  ///
  /// `rules` lists the valid names for `--only`, `--skip` and `--limit`, and is evaluated only if one of them is given.
  /// - Throws: `UsageError` for the first invalid option.
  init(
    _ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment,
    rules: @autoclosure () -> [String]
  ) throws(UsageError) {
    self.init()
    readOperands(parsed, processEnvironment)
    readScope(parsed)
    try readResult(parsed, processEnvironment)
    try readTime(parsed, processEnvironment)
    try readRules(parsed, rules)
    try readVerbosity(parsed, processEnvironment)
    log = try Options.log(parsed.text("log"))
    patternPaths = parsed.all("patterns")
    knownFile = parsed.text("known")
    layoutFile = parsed.text("layout")
    root = parsed.text("root")
    (kubeContext, container) = (parsed.text("context"), parsed.text("container"))
    stateDirectory = parsed.text("state")
    untilIdleMilliseconds = parsed.milliseconds("until-idle")
    retentionMs = parsed.milliseconds("retention")
    if retentionMs ?? .max < LiveRun.minRetentionMs { throw UsageError(RunWords.shortRetention) }
    alerts = parsed.all("alert")
    followsFromNow = parsed.text("from") == "now"
    follows = parsed.command.name == "follow" || status?.follows == true
  }

  private mutating func readOperands(
    _ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment
  ) {
    var operands = parsed.operands[...]
    if ["analyze", "status", "sync", "heartbeats", "follow", "collect"].contains(
      parsed.command.words.first)
    {
      operands = Options.withNacosAddresses(parsed, exists: processEnvironment.exists)[...]
    }
    switch parsed.command.words.first {
    case "analyze", "status", "sync", "heartbeats":
      about = parsed.text("about").map { IPAddress.canonical($0) }
      if parsed.command.words.first == "analyze", let name = parsed.text("service") {
        service = name
        filters.append(Facts.Filter(option: "--service", value: InputText(name)))
      }
      // `nacoscope logs orders`: an operand that is not a file may be the subject of the report.
      let words = operands.filter { word in
        !word.isEmpty && !word.contains { "=/".contains($0) } && word != "-"
          && !processEnvironment.exists(word)
      }
      let hasSource = operands.count > 1 || parsed.text("cluster") != nil
      guard about == nil, words.count == 1, hasSource else { break }
      about = IPAddress.canonical(words[0])
      operands.removeAll { $0 == words[0] }
      filters.append(Facts.Filter(option: "--about", value: InputText(words[0])))
      rerunArguments += ["--about", words[0]]
    case "follow", "events", "collect": break
    case "trace":
      let isSource = operands.map { Options.isSource($0, exists: processEnvironment.exists) }
      // An assistant's WHAT is any text, and must never be read as a source.
      let isSubjectLast =
        isSource.first == true && isSource.last == false && !processEnvironment.isConfined
      subject = isSubjectLast ? operands.popLast() : operands.popFirst()
    case "explain":
      explainOperands = Array(operands)
      return
    case "verify", "diff", "fleet":
      reports = Array(operands)
      return
    default: return
    }
    sources = operands.map { GivenSource($0, exists: processEnvironment.exists) }
  }

  /// Whether an operand is standard input, an existing path or a remote address.
  private static func isSource(_ word: String, exists: (String) -> Bool) -> Bool {
    let location = GivenSource(word, exists: exists).location
    return location == "-" || exists(location) || location.contains("://")
  }

  /// The operands, with other spellings of a server's address as `nacos://`.
  ///
  /// Without another source, `HOST:PORT` is a server if it is the only operand or has the usual port.
  private static func withNacosAddresses(_ parsed: ParsedArguments, exists: (String) -> Bool)
    -> [String]
  {
    let hasSource =
      parsed.text("cluster") != nil
      || parsed.operands.contains { $0 == "-" || $0.contains { "=/".contains($0) } || exists($0) }
    return parsed.operands.map { word in
      let isServer = !hasSource && (parsed.operands.count == 1 || word.hasSuffix(":8848"))
      return exists(word) ? word : NacosAddress.source(spelled: word, isServer: isServer) ?? word
    }
  }

  private mutating func readResult(
    _ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) {
    let paths = parsed.all("output")
    let areJSON = !paths.isEmpty && paths.allSatisfy { ReportFormat(extensionOf: $0) == .json }
    let briefFormat = areJSON ? "json" : "brief"
    let given = parsed.text("format") ?? (parsed.isOn("brief") ? briefFormat : nil)
    let isBriefJSON = parsed.isOn("brief") && given == "json" && parsed.command.name == "analyze"
    if parsed.isOn("brief"), let given, given != "brief", !isBriefJSON {
      let other = parsed.text("format").map { "--format \($0)" } ?? "-o \(paths[0])"
      throw .conflict("--brief", other, RefusalWords.oneFormat)
    }
    forces = parsed.isOn("force")
    ignoresHealed = parsed.isOn("ignore-healed")
    writesJSONLines = try Options.followWritesJSONLines(given, parsed)
    if parsed.command.name == "analyze" { showsAll = parsed.isOn("all") }
    (hasAppendix, incident) = (parsed.isOn("appendix"), parsed.integer("incident"))
    if hasAppendix, showsAll == true {
      throw .conflict("--all", "--appendix", RefusalWords.oneFormat)
    }
    var word = writesJSONLines ? nil : given
    if showsAll == true {
      try Options.requireShortAnswer(parsed)
      word = "brief"
    }
    let format = isBriefJSON ? .briefJSON : word.flatMap { ReportFormat(word: $0) }
    if parsed.command.words.first == "events" {
      events = try EventOptions(parsed, sources: sources)
    } else if parsed.command.name == "collect" {
      try readArchive(paths)
    } else if parsed.command.name == "status" {
      status = try StatusOptions(parsed, about: about)
      try readStatusOutputs(paths, word)
    } else if let asked = try QuestionOptions(parsed) {
      question = asked
      (showsAll, outputsAreNamed) = (parsed.isOn("all"), !paths.isEmpty)
      outputs = try asked.outputs(paths)
    } else if !reports.isEmpty {
      try readReviewOutputs(paths, word)
      // As with `grep -q`, the exit status is the answer.
      if parsed.command.name == "diff", parsed.isOn("quiet"), word == nil, !outputsAreNamed {
        outputs = []
      }
    } else if !explainOperands.isEmpty {
      writesJSONLines = try Options.isJSONLines(word)
    } else if let word, format == nil {
      throw .refused(
        "--format", word, word == "jsonl" ? RefusalWords.linesOnly : RefusalWords.eventsOnly)
    } else if subject == nil {
      let isShort = format == nil && processEnvironment.outIsTerminal && !hasAppendix
      try readOutputs(paths, format, onTerminal: isShort ? .brief : .markdown)
    } else {
      try readTableOutputs(paths)
    }
    try Options.checkTargets(
      files, sources + reports.map { GivenSource($0, exists: { _ in true }) })
    if let word = parsed.text("fail-on") { failOn = Severity(rawValue: word) }
    if parsed.text("mask") == "addresses" { mask = AddressMask() }
    redacts = !parsed.isOff("redact")
  }

  /// Refuses `--all` if no output can be the short answer as text.
  private static func requireShortAnswer(_ parsed: ParsedArguments) throws(UsageError) {
    if let word = parsed.text("format"), word != "brief" {
      throw .conflict("--all", "--format \(word)", RefusalWords.oneFormat)
    }
    let paths = parsed.all("output")
    let hasText = paths.contains {
      [nil, .markdown, .text].contains(ReportFormat(extensionOf: $0))
    }
    if let path = paths.first, !hasText {
      throw .conflict("--all", "-o \(path)", RefusalWords.oneFormat)
    }
  }

  /// Whether the `--format` value makes `follow` print findings as JSON lines; `-o` files have their own formats.
  private static func followWritesJSONLines(_ word: String?, _ parsed: ParsedArguments)
    throws(UsageError) -> Bool
  {
    let outputs = parsed.all("output")
    guard parsed.command.words.first == "follow",
      word == "jsonl" || word == "json" && outputs.isEmpty
    else { return false }
    if outputs.contains("-") { throw .conflict("--format jsonl", "-o -", RefusalWords.stdoutTaken) }
    return true
  }

  /// Whether the `--format` value makes `explain` print JSON lines.
  private static func isJSONLines(_ word: String?) throws(UsageError) -> Bool {
    switch word {
    case nil, "txt": return false
    case "json", "jsonl": return true
    case .some(let other): throw .refused("--format", other, RefusalWords.noExplainFormat)
    }
  }

  private static func log(_ word: String?) throws(UsageError) -> LogKind {
    guard let word else { return .unknown }
    guard let kind = LogKind(name: word), kind != .unknown else {
      throw .refused(
        "--log", word, RefusalWords.noLog,
        nearest: SpellingSuggestion.name(to: word, in: LogKind.allCases.map(\.name)))
    }
    return kind
  }

  /// Determines the destination and format of each output; stdout defaults to `onTerminal`.
  ///
  /// A known file extension selects the format. `--format` applies to the other outputs, and `brief` also to Markdown
  /// and text files. A `--format` that applies to no output is an error.
  private mutating func readOutputs(
    _ paths: [String], _ format: ReportFormat?, onTerminal: ReportFormat
  ) throws(UsageError) {
    let onStandardOutput = format ?? onTerminal
    if paths.isEmpty {
      outputs = [OutputDestination(path: nil, format: onStandardOutput)]
      return
    }
    outputsAreNamed = true
    var used = format == nil
    for path in paths {
      let inferred = path == "-" ? nil : ReportFormat(extensionOf: path)
      let refined =
        format == .brief && [.markdown, .text].contains(inferred)
        || format == .briefJSON && inferred == .json
      if inferred == nil || inferred == format || refined { used = true }
      if inferred == nil, path != "-", format == nil {
        let isEventFile = EventOptions.Format(extensionOf: path) != nil
        let endings = ReportFormat.endings.joined(separator: " ")
        throw .refused(
          "-o", path,
          isEventFile
            ? RefusalWords.eventFile(endings: endings) : RefusalWords.noExtension(endings: endings))
      }
      let ofFile = (refined ? format : inferred ?? format) ?? .markdown
      outputs.append(
        path == "-"
          ? OutputDestination(path: nil, format: onStandardOutput)
          : OutputDestination(path: path, format: ofFile))
    }
    if !used, let format, let first = paths.first {
      throw .conflict("--format \(format.rawValue)", "-o \(first)", RefusalWords.otherExtension)
    }
    if !reports.isEmpty { outputs = outputs.map(\.forReview) }
    if status != nil { outputs = outputs.map(\.forStatus) }
  }

  /// Determines the outputs of `verify`, `diff` and `fleet`, which support all report formats except brief and metrics.
  private mutating func readReviewOutputs(_ paths: [String], _ word: String?) throws(UsageError) {
    let format = word.flatMap { ReportFormat(word: $0) }
    if let word, format == nil || format == .brief || format == .metrics {
      throw .refused("--format", word, RefusalWords.noReviewFormat)
    }
    // Metrics are computed from logs, not from saved reports.
    if let path = paths.first(where: { ReportFormat(extensionOf: $0) == .metrics }) {
      throw .refused("-o", path, RefusalWords.noReviewFormat)
    }
    try readOutputs(paths, format, onTerminal: .text)
  }

  private mutating func readStatusOutputs(_ paths: [String], _ word: String?) throws(UsageError) {
    let supported: [ReportFormat?] = [.text, .markdown, .json]
    let format = word.flatMap { ReportFormat(word: $0) }
    if let word, !supported.contains(format) {
      throw .refused("--format", word, StatusWords.noFormat)
    }
    for path in paths
    where path != "-" && !supported.contains(ReportFormat(extensionOf: path) ?? format) {
      throw .refused("-o", path, StatusWords.noFormat)
    }
    try readOutputs(paths, format, onTerminal: .text)
  }

  private mutating func readArchive(_ paths: [String]) throws(UsageError) {
    guard paths.count == 1, [".tar.gz", ".tgz"].contains(where: paths[0].hasSuffix) else {
      throw UsageError(RunWords.noArchive)
    }
    outputs = [OutputDestination(path: paths[0], format: .text, kind: .archive)]
  }

  /// Determines the outputs of `trace`: plain text, or a code block in a Markdown file.
  private mutating func readTableOutputs(_ paths: [String]) throws(UsageError) {
    outputsAreNamed = !paths.isEmpty
    outputs = try (paths.isEmpty ? ["-"] : paths).map { path throws(UsageError) in
      let format = ReportFormat(extensionOf: path) ?? .text
      guard format == .text || format == .markdown else {
        let instead = "nacoscope SOURCE WHAT -o \(path)"
        throw .refused("-o", path, RefusalWords.noTraceFormat(instead: instead))
      }
      return OutputDestination(path: path == "-" ? nil : path, format: format, kind: .trace)
    }
  }

  private mutating func readTime(
    _ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) {
    waitMilliseconds = parsed.milliseconds("wait")
    threads = parsed.integer("threads") ?? min(processEnvironment.cores, Options.worthwhileThreads)
    machineZoneMinutes = processEnvironment.machineZoneMinutes
    for word in parsed.all("zone") {
      let parts = Options.split(word)
      try addZone(parts?.rest ?? word, of: parts?.node, processEnvironment)
    }
    let now = (processEnvironment.now + Int64(machineZoneMinutes) * 60) * 1_000
    since = parsed.time("since", now: now)
    until = parsed.time("until", now: now)
    if let since, let until, Options.isEmpty(since, until) {
      throw .conflict(
        "--since \(parsed.text("since") ?? "")", "--until \(parsed.text("until") ?? "")",
        RefusalWords.noTime)
    }
    for (node, offset) in parsed.pairs("clock") {
      guard let ahead = DurationArgument.milliseconds(offset, signed: true) else {
        throw .refused("--clock", offset, RefusalWords.noOffset)
      }
      clocks.append((node, ahead))
    }
  }

  mutating func addZone(
    _ name: String, of node: String?, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) {
    let directory = processEnvironment.zoneDirectory
    guard let minutes = ZoneArgument.minutes(name, at: processEnvironment.now, in: directory) else {
      if let meaning = ShortZones.all[name.uppercased()]
        ?? ZoneArgument.missingDataMessage(of: name, in: directory)
      {
        throw .refused("--zone", name, meaning)
      }
      throw .refused(
        "--zone", name, ZoneWords.unknown,
        nearest: SpellingSuggestion.name(to: name, in: ZoneArgument.names(in: directory)))
    }
    zones.append((node, minutes, ZoneArgument.zone(name, in: directory)))
  }

  private mutating func readRules(_ parsed: ParsedArguments, _ known: () -> [String])
    throws(UsageError)
  {
    overMs = parsed.milliseconds("over")
    only = parsed.all("only")
    skip = parsed.all("skip")
    let limited = parsed.pairs("limit")
    guard !only.isEmpty || !skip.isEmpty || !limited.isEmpty else { return }
    let rules = known()
    for name in only { try Options.check(name, "--only", rules) }
    for name in skip { try Options.check(name, "--skip", rules) }
    if let both = only.first(where: skip.contains) {
      throw .conflict("--only \(both)", "--skip \(both)", RefusalWords.runAndSkipped)
    }
    for (path, value) in limited {
      guard let dot = path.lastIndex(of: "."), dot != path.startIndex,
        path.index(after: dot) != path.endIndex
      else {
        throw .refused("--limit", path, RefusalWords.noLimitName)
      }
      let rule = String(path[..<dot])
      try Options.check(rule, "--limit", rules)
      limits.append((rule, String(path[path.index(after: dot)...]), value))
    }
  }

  private mutating func readVerbosity(
    _ parsed: ParsedArguments, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) {
    if parsed.isOn("quiet"), parsed.isOn("verbose") {
      throw .conflict("-q", "-v", RefusalWords.quietAndVerbose)
    }
    if parsed.isOn("quiet") { verbosity = .quiet }
    if parsed.isOn("verbose") { verbosity = .verbose }
    let progress = parsed.text("progress") ?? "auto"
    let automatic = processEnvironment.errIsTerminal && verbosity != .quiet
    showsProgress =
      parsed.command.name != "follow" && status?.isWatching != true
      && (progress == "always" || progress == "auto" && automatic)
    switch parsed.text("color") ?? "auto" {
    case "always": colours = true
    case "never": colours = false
    default:
      // Source: no-color.org, "when present and not an empty string".
      let refused = processEnvironment.environment("NO_COLOR").map { !$0.isEmpty } ?? false
      let dumb = processEnvironment.environment("TERM") == "dumb"
      colours = processEnvironment.outIsTerminal && !refused && !dumb
    }
  }

  /// The files of `-o`.
  var files: [OutputFile] { outputs.compactMap { $0.file(forces: forces) } }

  /// Checks before any work that the output files are writable, distinct and not among the inputs.
  static func checkTargets(_ files: [OutputFile], _ sources: [GivenSource]) throws(UsageError) {
    for (index, file) in files.enumerated() {
      if sources.contains(where: {
        $0.location != "-" && !file.isSpecial && file.isSame(as: $0.location)
      }) {
        throw .refused("-o", file.path, RefusalWords.input)
      }
      if let obstacle = file.obstacle {
        throw .refused("-o", file.path, obstacle)
      }
      if !file.isSpecial, let twin = files[..<index].first(where: { file.isSame(as: $0.path) }) {
        throw .conflict("-o \(twin.path)", "-o \(file.path)", RefusalWords.sameFile)
      }
    }
  }

  private static func check(
    _ name: String, _ option: String, _ rules: [String]
  ) throws(UsageError) {
    if rules.contains(name) { return }
    throw .refused(
      option, name, RefusalWords.noRule, nearest: SpellingSuggestion.name(to: name, in: rules))
  }

  /// Whether the time range is certainly empty.
  ///
  /// Before the logs are read, only bounds of the same form can be compared.
  private static func isEmpty(_ since: TimeArgument, _ until: TimeArgument) -> Bool {
    switch (since, until) {
    case (.instant(let from), .instant(let to)), (.local(let from), .local(let to)): from >= to
    case (.before(let from), .before(let to)): from <= to
    default: false
    }
  }

  /// `NODE=REST` with both sides non-empty and no `/` before the `=`; nil if it has another form.
  fileprivate static func split(_ word: String) -> (node: String, rest: String)? {
    guard let (node, rest) = ParsedArguments.pair(word), !node.contains("/") else { return nil }
    return (node, rest)
  }
}

extension GivenSource {
  /// Parses a `[NODE=]LOCATION` operand.
  ///
  /// An existing path is never split, even if it contains `=`.
  init(_ typed: String, exists: (String) -> Bool) {
    let parts = exists(typed) ? nil : Options.split(typed)
    self.init(node: parts?.node, location: parts?.rest ?? typed, typed: typed)
  }
}
