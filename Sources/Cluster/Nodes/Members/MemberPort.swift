/// The ports over which the members of a cluster talk to each other, as offsets from the main port.
package enum MemberPort: Int, Sendable {
  case main = 0
  /// Source: `MemberUtil.calculateRaftPort`.
  case raft = -1_000
  /// Source: `GrpcSdkServer`.
  case clients = 1_000
  /// Carries registrations from 2.0 on, and member reports where they use gRPC (`GrpcClusterServer`).
  case sync = 1_001

  /// This port of the member with the address `host:port`, or `host` with the default port.
  package func number(of member: String?) -> Int {
    (member.flatMap { Self.split($0).port } ?? 8_848) + rawValue
  }

  /// The `host:port` of this port of a member.
  package func address(of member: String) -> String {
    "\(Self.split(member).host):\(number(of: member))"
  }

  /// The address of the member whose port of this kind is at `address`.
  package func member(at address: String) -> String {
    let (host, port) = Self.split(address)
    return "\(host):\(port.map { $0 - rawValue } ?? 8_848)"
  }

  package static func split(_ address: String) -> (host: Substring, port: Int?) {
    guard let colon = address.lastIndex(of: ":"),
      let port = UInt16(address[address.index(after: colon)...])
    else { return (address[...], nil) }
    return (address[..<colon], Int(port))
  }
}
