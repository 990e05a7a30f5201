import Events
import Input
import Primitives

/// Decides which node gave each response of a transcript.
struct InstanceListNodes {
  let nodes: [Facts.Node]
  let membersWithoutLogs: [InputText]
  let paths: [Path]

  private static let loop = LineExpression(known: #".*?\bfor (\w+) in ([^;]+);"#)
  /// Captures the machine in `ssh HOST`, `kubectl exec POD` or `docker exec NAME`, or else in a prompt.
  private static let machine = LineExpression(
    known:
      #"(?|.*\b(?:ssh|exec)(?: -[npcl] \S+| -\S+)* (?:\S+@)?([\w$][\w.{}$-]*)|.*?\w@([\w.-]+))"#)

  /// The node that gave a response, or nil if only the file can identify it.
  ///
  /// `owner` is the node to which the whole file belongs, if any.
  func name(
    ofResponse index: Int, in exchange: HTTPTranscript.Exchange, host typed: String?, owner: String?
  ) -> String? {
    let host = typed.flatMap { Self.expand($0, forResponse: index, in: exchange) }
    if let host, !Self.isLoopback(host) { return knownNode(host) ?? owner ?? host }
    if let known = host.flatMap(knownNode) ?? owner { return known }
    if let heading = exchange.responses.dropFirst(index).first?.heading { return resolved(heading) }
    // Several nodes on one machine, or forwarded ports.
    let port = host.flatMap(MemberList.urlHost)?.split(separator: ":").last ?? "8848"
    let machine = Self.machine.captures(in: exchange.prompt[...]).first
      .flatMap { Self.expand($0, forResponse: index, in: exchange) }
    guard let typed, Self.isLoopback(typed), let machine, !Self.isLoopback(machine) else {
      return port == "8848" ? nil : host
    }
    return resolved(port == "8848" ? machine : "\(machine):\(port)")
  }

  /// The node that the user named for the file, or after which the file or one of its directories is named.
  func owner(of transcript: HTTPTranscript) -> String? {
    if let node = transcript.node { return resolved(node) }
    let directories = transcript.path.parent.text.split(separator: "/").map(String.init)
    return ([Self.stem(transcript.path)] + directories.reversed()).lazy.compactMap(knownNode).first
  }

  /// A name for the node of a file: its directory if that distinguishes the files, otherwise the file name.
  func fallbackName(of path: Path) -> String {
    let parents = Set(paths.map(\.parent))
    guard parents.count > 1 else { return Self.stem(path) }
    let isDistinct = Set(parents.map(\.lastComponent)).count == parents.count
    return (isDistinct ? path.parent.lastComponent : path.parent).text
  }

  /// The node of this name or address, or else the name as that of a node without logs.
  private func resolved(_ name: String) -> String { knownNode(name) ?? name }

  private func knownNode(_ name: String) -> String? {
    if nodes.contains(where: { $0.id == InputText(name) }) { return name }
    guard let address = MemberList.urlHost(name) else { return nil }
    func matches(_ other: InputText) -> Bool { MemberList.urlHost(other.unredacted) == address }
    let node = nodes.first { matches($0.id) || $0.addresses.contains(where: matches) }
    return (membersWithoutLogs.first(where: matches) ?? node?.id)?.unredacted
  }

  private static func stem(_ path: Path) -> String {
    let name = path.lastComponent.text
    guard let suffix = [".json", ".txt", ".out"].first(where: name.hasSuffix) else { return name }
    return String(name.dropLast(suffix.count))
  }

  private static func isLoopback(_ host: String) -> Bool {
    ["localhost", "127.0.0.1", "0.0.0.0", "[::1]"].contains { (host + ":").hasPrefix($0 + ":") }
  }

  /// Substitutes the variable of a `for` loop; nil if the result is no host or may belong to another response.
  private static func expand(
    _ host: String, forResponse index: Int, in exchange: HTTPTranscript.Exchange
  ) -> String? {
    var result = host
    let loop = loop.captures(in: exchange.prompt[...])
    if let variable = loop.first, let values = loop.last?.split(separator: " "),
      values.count == exchange.responses.count, index < values.count
    {
      result = host.replacing("${\(variable)}", with: values[index])
        .replacing("$\(variable)", with: values[index])
    }
    if exchange.responses.count > 1, result == host { return nil }
    return MemberList.urlHost(result) == nil ? nil : result
  }
}
