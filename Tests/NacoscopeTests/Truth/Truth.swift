import Foundation
import Outputs

/// What really happened in a fixture's cluster, as recorded from outside it in `truth.jsonl`.
///
/// All times are ms since the epoch on the recorder's clock.
struct Truth {
  /// A request to register, remove, hide or show an instance.
  struct Change: CustomStringConvertible {
    var kind: String
    var service: String
    var instance: String
    /// The node that got the request and its HTTP status; nil if a client library sent it.
    var http: (node: String, status: Int)?
    /// The gRPC client that sent it.
    var client: String?
    var isFromConsole: Bool
    var began: Int64
    var ended: Int64

    var hides: Bool { kind != "register" && kind != "online" }
    var succeeded: Bool { (http?.status ?? 200) == 200 }
    var description: String { "\(kind) \(instance)" }
  }

  /// A new list of a service on a node, which appeared between `since` and `seen`.
  struct List {
    var node: String
    var service: String
    var since: Int64
    var seen: Int64
    /// Whether each listed instance is healthy.
    var hosts: [String: Bool]
  }

  /// What a node's list did after a change.
  enum Effect {
    /// `mayHaveExpired` is true if the instance was unhealthy when it vanished.
    case applied(from: Int64, to: Int64, mayHaveExpired: Bool)
    /// The old state stayed until the next change of the instance, or until the logs end.
    case notApplied(until: Int64)
  }

  /// The nodes whose logs are in the fixture.
  let nodes: [String]
  let isV1: Bool
  /// The end of the logs.
  ///
  /// The rows are cut at the same time.
  let end: Int64
  let faults: [InjectedFault]
  /// How far the clock of a node is ahead, in ms.
  let clockOffsets: [String: Int64]
  var changes: [Change]
  var lists: [List]
  /// The zones that differ from +08:00.
  var zones: [String: String] = [:]
  var nodesWithoutAccessLog: Set<String> = []
  /// True if all instances leave at the very end, which `lists` does not show.
  var clientsExitAtEnd = false

  /// A delay that no healthy cluster reaches.
  ///
  /// It is deliberately not taken from the program, whose limit these tests check.
  var lateMs: Int64 { isV1 ? 6_500 : 4_500 }

  init(_ fixture: Fixture) throws {
    let decoder = JSONDecoder()
    let scenario = try decoder.decode(
      Scenario.self, from: Data(contentsOf: fixture.directory.appending(path: "scenario.json")))
    let rows = try Data(contentsOf: fixture.directory.appending(path: "truth.jsonl"))
      .split(separator: 0x0A).map { try decoder.decode(Row.self, from: $0) }
    nodes = fixture.nodes
    isV1 = scenario.version.hasPrefix("1.")
    end = max(rows.last?.t ?? 0, fixture.report.span.to ?? 0)
    faults = InjectedFault.all(in: rows, end: end)
    clockOffsets = (scenario.clockOffsetSeconds ?? [:]).reduce(into: [:]) {
      $0[Self.node($1.key)] = $1.value * 1_000
    }
    changes = rows.compactMap(Change.init)
    lists = rows.compactMap(List.init)
    applyEdits(of: fixture)
  }

  /// Converts the recorder's `n1` to the directory name `node1`.
  static func node(_ name: String) -> String { "node" + name.dropFirst() }

  /// The node's list of a service at a time; nil if none had been recorded by then.
  func hosts(of service: String, on node: String, at time: Int64) -> [String: Bool]? {
    lists.last { $0.node == node && $0.service == service && $0.seen <= time }?.hosts
  }

  func isListedAtEnd(_ change: Change, on node: String) -> Bool {
    !clientsExitAtEnd && hosts(of: change.service, on: node, at: end)?[change.instance] != nil
  }

  /// The next request that overrides this one.
  func successor(of change: Change) -> Change? {
    changes.first { next in
      guard next.service == change.service, next.ended > change.ended else { return false }
      guard next.kind == "register" else { return next.instance == change.instance }
      // A gRPC client has one instance of each service.
      if change.kind == "register", change.client != nil, next.client == change.client {
        return true
      }
      return next.instance == change.instance && change.kind != "offline"
    }
  }

  /// The lists that a node showed from the request until its successor.
  private func lists(after change: Change, on node: String) -> [List] {
    let until = successor(of: change)?.began ?? end
    return lists.filter {
      $0.node == node && $0.service == change.service && $0.seen > change.began && $0.since <= until
    }
  }

  /// Returns nil unless the node was seen with the old state.
  func effect(of change: Change, on node: String) -> Effect? {
    let later = lists(after: change, on: node)
    guard
      var previous = hosts(of: change.service, on: node, at: change.began) ?? later.first?.hosts,
      (previous[change.instance] != nil) == change.hides
    else { return nil }
    for list in later {
      if (list.hosts[change.instance] == nil) == change.hides {
        return .applied(
          from: max(list.since, change.began), to: list.seen,
          mayHaveExpired: previous[change.instance] == false)
      }
      previous = list.hosts
    }
    return .notApplied(until: successor(of: change)?.began ?? end)
  }

  /// The nodes that certainly kept the old state for longer than `lateMs` after a successful request.
  func lateNodes(of change: Change) -> [String] {
    guard change.succeeded else { return [] }
    return nodes.filter { node in
      switch effect(of: change, on: node) {
      case .applied(let until, _, _), .notApplied(let until): until - change.ended > lateMs
      case nil: false
      }
    }
  }

  /// The nodes that dropped the instance after a successful request, and then listed it again.
  func undoingNodes(of change: Change) -> [String] {
    guard change.hides, change.succeeded else { return [] }
    let until = successor(of: change)?.began ?? end
    return nodes.filter { node in
      lists(after: change, on: node).drop { $0.hosts[change.instance] != nil }
        .contains { $0.hosts[change.instance] != nil && $0.seen <= until }
    }
  }

  /// Whether anything happened that deserves a warning.
  var hasTrouble: Bool {
    !faults.isEmpty || !clockOffsets.isEmpty
      || changes.contains {
        !$0.succeeded || !lateNodes(of: $0).isEmpty || !undoingNodes(of: $0).isEmpty
      }
  }
}

extension Truth {
  /// A line of `truth.jsonl`: an action (`op`), a node's new list (`view`), or whether a node answers (`poll`).
  struct Row: Decodable {
    var t: Int64
    var op: String?
    var view: String?
    var poll: String?
    var node: String?
    var service: String?
    var instance: String?
    var via: String?
    var client: String?
    var status: Int?
    var began: Int64?
    var since: Int64?
    var hosts: [String: Bool]?
    var src: String?
    var dst: String?
    var ports: [Int]?
    var delayMs: Int?

    private enum CodingKeys: String, CodingKey {
      case t, op, view, poll, node, service, instance, via, status, began, since, hosts, src, dst
      case client, ports
      case delayMs = "delay_ms"
    }
  }

  private struct Scenario: Decodable {
    var version: String
    var clockOffsetSeconds: [String: Int64]?

    private enum CodingKeys: String, CodingKey {
      case version
      case clockOffsetSeconds = "clock_offset_s"
    }
  }
}

extension Truth.Change {
  fileprivate init?(_ row: Truth.Row) {
    // An application deregisters when it stops.
    guard let kind = row.op == "app-stop" ? "deregister" : row.op,
      ["register", "deregister", "delete", "offline", "online"].contains(kind),
      let service = row.service, let instance = row.instance
    else { return nil }
    self.init(
      kind: kind, service: service, instance: instance, client: row.client,
      isFromConsole: row.via == "console",
      began: row.began ?? row.t, ended: row.t)
    if let node = row.node, let status = row.status { http = (Truth.node(node), status) }
  }
}

extension Truth.List {
  fileprivate init?(_ row: Truth.Row) {
    guard let view = row.view, let service = row.service, let hosts = row.hosts else { return nil }
    self.init(
      node: Truth.node(view), service: service, since: row.since ?? 0, seen: row.t, hosts: hosts)
  }
}
