import Arguments
import Console
import Input
import NacosAPI
import Outputs
import Primitives
import Remote

/// The `--cluster` file, which lists a cluster's nodes and their log sources.
///
///     name: pay-eu
///     zone: Asia/Shanghai               # of all nodes; optional
///     sources: [nacos://10.0.0.1]       # of the whole cluster; with these, nodes are optional
///     nodes:
///       - name: node1
///         sources: [node1/logs]         # as on the command line; from the directory of this file on
///         addresses: [10.0.0.1:8848]    # optional
///         zone: +08:00                  # optional
struct ClusterFile: Sendable {
  let name: String
  /// The sources that belong to no single node.
  let sources: [String]
  /// The nodes, in file order.
  private(set) var nodes: [Node] = []
  /// The default time zone of the nodes; nil to infer it from the logs.
  let zone: String?

  struct Node: Sendable {
    var name: String
    /// Directories and files, as the command line takes them.
    var sources: [String]
    var addresses: [String]
    var zone: String?
  }

  /// Reads the file.
  /// - Throws: `UsageError` if the file is unreadable, or with the location of its first error.
  init(_ path: String) throws(UsageError) {
    self = try SettingsFile.read(path, of: "--cluster") { text throws(YamlFileError) in
      try ClusterFile(YamlFile(name: path, text: text))
    }
  }

  private init(_ file: YamlFile) throws(YamlFileError) {
    try file.check(file.root, ["name", "zone", "sources", "nodes"])
    guard let name = try file.text("name", in: file.root) else {
      throw file.missing("name", SettingWords.clusterName, in: file.root)
    }
    self.name = name
    zone = try file.text("zone", in: file.root)
    let parent = Path(file.name).parent
    sources = try ClusterFile.texts("sources", of: file.root, in: file)
      .map { ClusterFile.resolve($0, in: parent) }
    if !sources.isEmpty, file.root["nodes"] == nil { return }
    guard let items = file.root["nodes"]?.items, !items.isEmpty else {
      throw file.failure(SettingWords.noNodes, at: file.root["nodes"] ?? file.root)
    }
    for item in items {
      try file.check(item, ["name", "sources", "addresses", "zone"])
      guard let name = try file.text("name", in: item) else {
        throw file.missing("name", SettingWords.nodeName, in: item)
      }
      if nodes.contains(where: { $0.name == name }) {
        throw file.failure(SettingWords.sameName(name: name), at: item)
      }
      let sources = try ClusterFile.texts("sources", of: item, in: file)
      guard !sources.isEmpty || self.sources.contains(where: NacosAddress.hasScheme) else {
        throw file.missing("sources", SettingWords.sources, in: item)
      }
      nodes.append(
        Node(
          name: name, sources: sources.map { ClusterFile.resolve($0, in: parent) },
          addresses: try ClusterFile.texts("addresses", of: item, in: file),
          zone: try file.text("zone", in: item)))
    }
  }

  /// Reads a key whose value is a string or a list of strings; empty if the key is missing.
  private static func texts(
    _ key: String, of node: YamlNode, in file: YamlFile
  ) throws(YamlFileError) -> [String] {
    guard let items = node[key]?.items else {
      return try file.text(key, in: node).map { [$0] } ?? []
    }
    return try items.map { item throws(YamlFileError) in
      guard let text = item.text, !text.isEmpty, !item.isNull else {
        throw file.failure(SettingWords.noStrings(key: key), at: item)
      }
      return text
    }
  }

  private static func resolve(_ source: String, in directory: Path) -> String {
    source == "-" || source.hasPrefix("/") || RemoteSource.isAddress(source)
      || NacosAddress.hasScheme(source) || directory.text == "."
      ? source : directory.appending(Path(source)).text
  }

  /// Adds the cluster's name to a report, and the node addresses that the logs do not contain.
  func complete(_ report: inout Facts) {
    report.cluster = InputText(name)
    for place in report.nodes.indices where report.nodes[place].addresses.isEmpty {
      let node = nodes.first { InputText($0.name) == report.nodes[place].id }
      report.nodes[place].addresses = node?.addresses.map { InputText($0) } ?? []
    }
  }
}

extension Options {
  /// Adds the sources and time zones of the `--cluster` file; zones on the command line take precedence.
  /// - Throws: `UsageError` if the file is invalid or an output would overwrite one of its sources.
  mutating func readCluster(_ path: String?, _ processEnvironment: ProcessEnvironment)
    throws(UsageError)
  {
    guard let path else { return }
    let file = try ClusterFile(path)
    cluster = file
    sources += file.sources.map { GivenSource(node: nil, location: $0, typed: "") }
    for node in file.nodes {
      sources += node.sources.map { GivenSource(node: node.name, location: $0, typed: "") }
    }
    let zones = [(node: nil, name: file.zone)] + file.nodes.map { (node: $0.name, name: $0.zone) }
    for (node, name) in zones {
      guard let name, !self.zones.contains(where: { $0.node == node }) else { continue }
      do throws(UsageError) { try addZone(name, of: node, processEnvironment) } catch {
        throw UsageError(ConsoleWords.at(place: path, reason: error.message))
      }
    }
    try Options.checkTargets(files, sources)
  }
}

/// Reads the `--known` file, which lists issues that the user has already reviewed.
///
///     - rule: sync-delay                # as 'rules list' names it, or the kind of a node problem: paused
///       about: 10.0.0.9:8080            # an ip, ip:port, service or node; optional
///       until: 2026-12-31               # the last day on which it counts; optional
///       because: 'node3 is moved, ticket 4711'
enum KnownIssuesFile {
  /// Reads the file's entries; empty if `path` is nil.
  /// - Throws: `UsageError` if the file is unreadable, or with the location of its first error.
  static func entries(
    _ path: String?, rules: @autoclosure () -> [String]
  ) throws(UsageError) -> [Facts.KnownIssue] {
    guard let path else { return [] }
    return try SettingsFile.read(path, of: "--known") { text throws(YamlFileError) in
      let file = try YamlFile(name: path, text: text)
      guard let items = file.root.items else {
        throw file.failure(SettingWords.noEntries, at: file.root)
      }
      let names = rules() + NodeProblem.Kind.allCases.map(\.rawValue)
      return try items.map { item throws(YamlFileError) in try entry(item, file, names) }
    }
  }

  private static func entry(
    _ node: YamlNode, _ file: YamlFile, _ rules: [String]
  ) throws(YamlFileError) -> Facts.KnownIssue {
    try file.check(node, ["rule", "about", "until", "because"])
    guard let rule = try file.text("rule", in: node), let place = node["rule"] else {
      throw file.missing("rule", in: node)
    }
    guard rules.contains(rule) else {
      throw file.failure(
        SpellingSuggestion.text(
          SettingWords.noRule(rule: rule), SpellingSuggestion.name(to: rule, in: rules)), at: place)
    }
    guard let because = try file.text("because", in: node) else {
      throw file.missing("because", SettingWords.because, in: node)
    }
    let until = try file.text("until", in: node)
    if let until, !isDay(until) {
      throw file.failure(SettingWords.noDay, at: node["until"] ?? node)
    }
    return Facts.KnownIssue(
      rule: rule, about: try file.text("about", in: node).map { InputText($0) }, until: until,
      because: InputText(because),
      line: node.line)
  }

  private static func isDay(_ text: String) -> Bool {
    let parts = text.split(separator: "-", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { part in
      part.utf8.allSatisfy { 48...57 ~= $0 } ? Int(part) : nil
    }
    guard parts.map(\.utf8.count) == [4, 2, 2], numbers.count == 3, 1...12 ~= numbers[1] else {
      return false
    }
    return 1...CivilCalendar.daysIn(month: numbers[1], year: numbers[0]) ~= numbers[2]
  }
}

/// Warns once on stderr about each `--known` entry that has expired or matches nothing.
struct KnownIssueWarnings {
  let options: Options
  private(set) var printed: Set<InputText> = []

  /// Warns about expired entries, and for the final report (`isLast`) also about unused ones.
  mutating func warn(_ report: Facts, isLast: Bool, _ processEnvironment: ProcessEnvironment) {
    guard options.verbosity != .quiet else { return }
    for entry in report.known where entry.isExpired || isLast && entry.matches.isEmpty {
      let what = [InputText(entry.rule), entry.about].compactMap(\.self).joined(separator: " ")
      let name: InputText = "'\(what)'"
      let says = WordingScope(unmatched: entry, name: name)
      let line = says.message.text(in: processEnvironment.language)
      let remark: InputText = "\(options.knownFile ?? ""):\(entry.line): \(line)"
      if printed.insert(remark).inserted { processEnvironment.printMessage(remark) }
    }
  }
}

enum LayoutLoader {
  /// Loads the `--layout` file; nil if the option was not given.
  /// - Throws: `UsageError` if the file is unreadable, or with the location of its first error.
  static func load(
    _ options: Options, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> LayoutFile? {
    guard let path = options.layoutFile else { return nil }
    let directory = processEnvironment.zoneDirectory
    return try SettingsFile.read(path, of: "--layout") { text throws(YamlFileError) in
      try LayoutFile(
        name: path, text: text, zoneOf: { ZoneArgument.layoutZone($0, in: directory) },
        zones: { ZoneArgument.names(in: directory) })
    }
  }
}
