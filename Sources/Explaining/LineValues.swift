import Primitives

/// The instances, services and nodes that a line names, and the states that it gives them.
///
/// They come from the fields of its pattern, and from the forms in which Nacos prints such values in any message.
package struct LineValues: Sendable {
  /// In the order in which they are shown.
  package enum Role: CaseIterable, Sendable {
    /// An instance, or the host of a client.
    case address
    case service, namespace, group, cluster
    /// The number of instances in a list.
    case size
    case node, subscriber, sender
    /// A field such as `result=false`.
    case outcome
    /// The innermost exception below the line.
    case exception

    /// True if lines that differ in this value are about different things.
    package var identifies: Bool { ![.node, .subscriber, .sender].contains(self) }
  }

  /// A state that keeps calls away from an instance, or keeps a dead one listed.
  package enum State: CaseIterable, Sendable {
    case zeroWeight, offline, unhealthy, persistent
  }

  private static let maxExceptionLength = 120

  /// The distinct values of each role; default namespaces, groups and clusters are left out.
  package private(set) var values: [Role: [String]] = [:]
  /// The addresses in each state.
  package private(set) var states: [State: [String]] = [:]
  /// The time of the last heartbeat, in ms since the epoch.
  package private(set) var lastBeat: Int64?

  /// The time for which the instance may be without heartbeats, in ms.
  package private(set) var timeoutMs: Int64?
  /// The id of the client or connection that the line is about.
  package private(set) var client: String?

  package init() {}

  package init(_ explanation: Explanation) {
    guard let line = explanation.interpretations.first else { return }
    if line.logs.contains(.access) {
      addRequest(line)
    } else {
      addFields(line)
      let message = explanation.text[Int(explanation.message.start)...]
      let first = message.prefix { $0 != UInt8(ascii: "\n") }
      addPrinted(first)
      addException(in: message[first.endIndex...])
    }
  }

  package subscript(role: Role) -> [String] { values[role, default: []] }

  package mutating func merge(_ other: LineValues) {
    for (role, texts) in other.values { values[role] = (self[role] + texts).distinct }
    timeoutMs = other.timeoutMs ?? timeoutMs
    states.merge(other.states) { ($0 + $1).distinct }
  }

  package mutating func add(_ role: Role, _ text: String?) {
    guard let text, !text.isEmpty, !self[role].contains(text) else { return }
    let isDefault =
      switch role {
      case .namespace: text == "public"
      case .group: text.hasSuffix("DEFAULT_GROUP")
      case .cluster: text == "DEFAULT"
      default: false
      }
    if !isDefault { values[role, default: []].append(text) }
  }

  /// Adds an address, unless it is known already, perhaps in another role or with its port.
  private mutating func addOnce(_ role: Role, _ address: String) {
    let known = [Role.address, .node, .subscriber, .sender].flatMap { self[$0] }
    if known.contains(where: { $0 == address || $0.hasPrefix(address + ":") }) { return }
    for (role, texts) in values {
      guard let index = texts.firstIndex(where: { address.hasPrefix($0 + ":") }),
        [.address, .node, .subscriber].contains(role)
      else { continue }
      values[role]?[index] = address
      return
    }
    add(role, address)
  }

  private mutating func add(_ state: State, of address: String?) {
    guard let address else { return }
    states[state] = (states[state, default: []] + [address]).distinct
  }

  private mutating func addService(_ name: String?) {
    let parts = name?.split(separator: "@@").map(String.init) ?? []
    // A client names a list `group@@service@@clusters`.
    add(.service, parts.prefix(2).last)
    add(.group, parts.count > 1 ? parts[0] : nil)
    add(.cluster, parts.dropFirst(2).first)
  }

  private mutating func addRequest(_ line: Explanation.Interpretation) {
    let address = line["ip"].map { [$0, line["port"]].compactMap(\.self).joined(separator: ":") }
    add(.address, address)
    addService(line["serviceName"] ?? line["dom"])
    add(.namespace, line["namespaceId"])
    add(.group, line["groupName"])
    add(.cluster, line["clusterName"] ?? line["clusters"])
    let isFromNode = line["agent"]?.hasPrefix("Nacos-Server") == true
    add(isFromNode ? .node : .sender, line["remote"])
    if let status = line["status"], status != "200" { add(.outcome, "HTTP \(status)") }
    if line["weight"].flatMap({ Double($0) }) == 0 { add(.zeroWeight, of: address) }
    if (line["enabled"] ?? line["enable"]) == "false" { add(.offline, of: address) }
    if line["healthy"] == "false" { add(.unhealthy, of: address) }
    if line["ephemeral"] == "false" { add(.persistent, of: address) }
    addOutcomes(["entry", "value", "logName", "logLevel"], of: line)
    for field in line.fields where !["ip", "agent", "metadata"].contains(field.name) {
      addPrinted(field.value[...], as: field.name == "source" ? .node : .address)
    }
  }

  private mutating func addFields(_ line: Explanation.Interpretation) {
    client = line["client"]
    add(.address, line["address"])
    addService(line["service"])
    add(.namespace, line["namespace"])
    add(.group, line["group"])
    add(.cluster, line["cluster"])
    for name in ["peer", "target"] where line[name] != "null" { add(.node, line[name]) }
    if line.logs.contains(.namingPush) {
      add(.subscriber, line["subscriber"] ?? line["name"])
      add(.size, line["size"])
    }
    if line["operation"]?.uppercased().contains("DELETE") == true { add(.outcome, "DELETE") }
    addOutcomes(["result", "state", "status"], of: line)
  }

  private mutating func addException(in trace: ArraySlice<UInt8>) {
    guard let start = ErrorHeuristics.lastException(in: trace) else { return }
    let line = trace[start...].prefix { $0 != UInt8(ascii: "\n") }
    add(.exception, String(decoding: line, as: UTF8.self).clipped(to: Self.maxExceptionLength))
  }

  private mutating func addOutcomes(_ names: [String], of line: Explanation.Interpretation) {
    for name in names { add(.outcome, line[name].map { "\(name)=\($0)" }) }
  }

  private mutating func addPrinted(_ text: ArraySlice<UInt8>, as role: Role = .address) {
    for found in PrintedForm.all(in: text) {
      switch found {
      case .service(let namespace, let group, let name):
        add(.namespace, namespace)
        add(.group, group)
        add(.service, name)
      case .node(let address): addOnce(.node, address)
      case .address(let address, let states):
        addOnce(role, address)
        for state in states { add(state, of: address) }
      case .emptyList: add(.size, "0")
      case .timeout(let ms):
        add(.outcome, "timeout=\(ms)")
        timeoutMs = Int64(ms)
      case .lastBeat(let time): lastBeat = time
      }
    }
  }
}
