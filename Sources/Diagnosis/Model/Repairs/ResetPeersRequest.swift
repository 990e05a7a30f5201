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
    let path = NacosPath.raft.path(isV3: api.isV3)
    let needsLogin = api.needsLogin || api.isV3
    let login = NacosPath.login.path(isV3: api.isV3)
    let comment: InputText = needsLogin ? " # *** is what POST \(context)\(login) gives" : ""
    // 3.x answers "success" whatever happened (`CoreOpsControllerV3`), and an election takes some time.
    let source = api.source(addresses: members.map { InputText($0) })
    let check: InputText = api.isV3 ? "; sleep 40; nacoscope status '\(source)'" : ""
    return """
      for node in \(members.map { Escaping.shell($0) }.joined(separator: " ")); do \
      curl -X POST "http://$node\(context)\(path)\(needsLogin ? "?accessToken=***" : "")" \
      -H 'Content-Type: application/json' -d '{"command":"resetPeers","value":"\(peers)"}'; done\(check)\(comment)
      """
  }
}
