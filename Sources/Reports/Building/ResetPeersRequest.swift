import Analysis
import Primitives

/// The shell command that gives the raft groups of every node a new list of members.
///
/// It was tried on 2.2.3, 2.5.1 and 3.0.3 (docs/members.md).
struct ResetPeersRequest {
  /// The main addresses of all members.
  let members: [String]
  let api: InstanceListCommand

  /// Nil if an address is not safe in a command.
  var command: InputText? {
    guard members.count > 1, members.allSatisfy({ MemberList.urlHost($0) == $0 }) else {
      return nil
    }
    let peers = members.map(MemberPort.raft.address).joined(separator: ",")
    let context = NacosURL.escaped(api.contextPath)
    let path = api.isV3 ? "/v3/admin/core/ops/raft" : "/v1/core/ops/raft"
    let needsLogin = api.needsLogin || api.isV3
    let login = api.isV3 ? "/v3/auth/user/login" : "/v1/auth/login"
    let comment: InputText = needsLogin ? " # *** is what POST \(context)\(login) gives" : ""
    return """
      for node in \(members.map { Escaping.shell($0) }.joined(separator: " ")); do \
      curl -X POST "http://$node\(context)\(path)\(needsLogin ? "?accessToken=***" : "")" \
      -H 'Content-Type: application/json' -d '{"command":"resetPeers","value":"\(peers)"}'; done\(comment)
      """
  }
}
