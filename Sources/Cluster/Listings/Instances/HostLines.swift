import Events
import Primitives

/// An entry of a service on a node: an instance on 1.x, a client on later versions.
enum ServiceMember: DenseID {
  case instance(InstanceID)
  case client(ClientID)

  init(_ rawValue: UInt32) {
    self =
      rawValue & 1 == 0 ? .instance(InstanceID(rawValue >> 1)) : .client(ClientID(rawValue >> 1))
  }

  var rawValue: UInt32 {
    switch self {
    case .instance(let instance): instance.rawValue << 1
    case .client(let client): client.rawValue << 1 | 1
    }
  }
}

/// The base state, transitions and revisions of a service's members on one host, from one node's replay.
struct HostLines {
  /// The members before the retained lines.
  var base: [(member: ServiceMember, visibility: ServiceView.Visibility)] = []
  var transitions: [VisibilityTransition] = []
  var revisions: [ServiceReplay.Revision] = []

  /// The lines of each server about a host.
  static func at(_ host: NameID, _ history: ServiceHistory) -> [HostLines] {
    let names = history.names
    var lines = Array(repeating: HostLines(), count: history.cluster.nodeCount)
    for replay in history.replays {
      let node = replay.node
      for (instance, visibility) in replay.base.instances where names.ip(instance) == host {
        lines[node].base.append((.instance(instance), visibility))
      }
      for one in replay.transitions where history.host(of: one) == host {
        lines[node].transitions.append(one)
      }
      for one in replay.revisions where one.host(names) == host {
        lines[node].revisions.append(one)
      }
    }
    return addingClients(at: host, to: lines, history)
  }

  /// Sorts the 1.x instances, transitions and single revisions of all nodes by host; `addingClients` completes a value.
  static func index(of history: ServiceHistory) -> [NameID: [HostLines]] {
    let (names, count) = (history.names, history.cluster.nodeCount)
    var index: [NameID: [HostLines]] = [:]
    for replay in history.replays {
      let node = replay.node
      func add(at host: NameID, _ body: (inout HostLines) -> Void) {
        body(&index[host, default: Array(repeating: HostLines(), count: count)][node])
      }
      for (instance, visibility) in replay.base.instances {
        add(at: names.ip(instance)) { $0.base.append((.instance(instance), visibility)) }
      }
      for one in replay.transitions {
        add(at: history.host(of: one)) { $0.transitions.append(one) }
      }
      for one in replay.revisions { add(at: one.host(names)) { $0.revisions.append(one) } }
    }
    return index
  }

  /// Adds the clients of the base states and of shared revisions, which can be looked up by host.
  static func addingClients(
    at host: NameID, to lines: consuming [HostLines], _ history: ServiceHistory
  ) -> [HostLines] {
    for replay in history.replays {
      let node = replay.node
      for client in replay.base.clients.keys(at: host, history.names) {
        lines[node].base.append((.client(client), replay.base.clients[client] ?? .unknown))
      }
      for (var one, clients) in replay.sharedRevisions {
        for client in clients.all(at: host, history.names) {
          one.client = client
          lines[node].revisions.append(one)
        }
      }
    }
    return lines
  }

  /// The distinct members that any node's lines name.
  static func members(of lines: [HostLines]) -> [ServiceMember] {
    var all = IDMap<ServiceMember, Bool>()
    for own in lines {
      for one in own.base { all[one.member] = true }
      for one in own.transitions { all[one.member] = true }
      for one in own.revisions { all[one.member] = true }
    }
    return all.keys
  }
}

extension VisibilityTransition {
  var member: ServiceMember { instance.isNone ? .client(client) : .instance(instance) }
}

extension ServiceReplay.Revision {
  fileprivate func host(_ names: SymbolTable) -> NameID {
    instance.isNone ? names.ip(client) : names.ip(instance)
  }

  var member: ServiceMember { instance.isNone ? .client(client) : .instance(instance) }
}
