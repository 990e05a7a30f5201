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

  /// Sorts the lines of all nodes about the wanted hosts by host; each value has one element per server.
  @inline(__always)
  static func index(of history: ServiceHistory, isWanted: (NameID) -> Bool)
    -> [NameID: [HostLines]]
  {
    let (names, count) = (history.names, history.cluster.nodeCount)
    var index: [NameID: [HostLines]] = [:]
    for replay in history.replays {
      let node = Int(replay.node.rawValue) - 1
      func add(at host: NameID, _ body: (inout HostLines) -> Void) {
        guard isWanted(host) else { return }
        body(&index[host, default: Array(repeating: HostLines(), count: count)][node])
      }
      for (instance, visibility) in replay.base.instances {
        add(at: names.ip(instance)) { $0.base.append((.instance(instance), visibility)) }
      }
      for client in replay.base.clients.keys(where: { client, _ in isWanted(names.ip(client)) }) {
        add(at: names.ip(client)) {
          $0.base.append((.client(client), replay.base.clients[client] ?? .unknown))
        }
      }
      for one in replay.transitions {
        add(at: history.host(of: one)) { $0.transitions.append(one) }
      }
      for one in replay.revisions {
        add(at: one.instance.isNone ? names.ip(one.client) : names.ip(one.instance)) {
          $0.revisions.append(one)
        }
      }
      for (var one, clients) in replay.sharedRevisions {
        for client in clients where isWanted(names.ip(client)) {
          one.client = client
          add(at: names.ip(client)) { $0.revisions.append(one) }
        }
      }
    }
    return index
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
  var member: ServiceMember { instance.isNone ? .client(client) : .instance(instance) }
}
