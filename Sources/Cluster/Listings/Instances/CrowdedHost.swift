import Events
import Primitives

/// The lines about a host of which the nodes hold many connections, as they do if disconnects were lost.
///
/// Each of them has a history, so reading all lines for each would take time in the square of their number.
struct CrowdedHost {
  /// The number of earlier connections among which those are looked for that a connection has replaced.
  private static let maxEarlierCount = 16

  private let lines: [HostLines]
  /// Oldest first.
  private let connections: [ClientID]
  private let others: [ServiceMember]
  /// The base states and revisions of each member.
  private var linesByMember: [UInt32: [HostLines]] = [:]

  /// Nil if the host has few connections.
  init?(_ lines: [HostLines], _ names: SymbolTable) {
    guard lines.contains(where: { $0.base.count > 2 * Self.maxEarlierCount }) else { return nil }
    var (connections, others) = ([ClientID](), [ServiceMember]())
    for member in HostLines.members(of: lines) {
      if case .client(let client) = member, names.isConnection(client), !names.isStandIn(client) {
        connections.append(client)
      } else {
        others.append(member)
      }
    }
    (self.lines, self.others) = (lines, others)
    self.connections = connections.sorted(by: names.precedes)
    let none = Array(repeating: HostLines(), count: lines.count)
    for (node, own) in zip(lines.servers, lines) {
      for one in own.base {
        linesByMember[one.member.rawValue, default: none][node].base.append(one)
      }
      for one in own.revisions {
        linesByMember[one.member.rawValue, default: none][node].revisions.append(one)
      }
    }
  }

  /// The lines about a connection, the last ones before it, and all members that are no connections.
  func lines(near client: ClientID, _ names: SymbolTable) -> [HostLines] {
    let end = connections.partitioningIndex { names.precedes(client, $0) }
    let members =
      others + connections[..<end].suffix(Self.maxEarlierCount + 1).map(ServiceMember.client)
    var near = lines.map { own in
      HostLines(transitions: own.transitions.filter { members.contains($0.member) })
    }
    for case let own? in members.map({ linesByMember[$0.rawValue] }) {
      for node in near.servers {
        near[node].base += own[node].base
        near[node].revisions += own[node].revisions
      }
    }
    return near
  }
}
