import JSON
import Primitives

// The optional key `facts` of a member in `nacoscope.registry/1`.
extension Registry.MemberFacts {
  /// Missing values keep their defaults, because files of earlier releases have none.
  init(_ json: JSONValue?) {
    self.init()
    guard let json else { return }
    func count(_ key: String) -> Int? { json[key]?.integer(in: 0...1 << 40).map(Int.init) }
    json.read("unlisted", into: &isUnlisted)
    changedAt = json["changedMs"]?.milliseconds
    clientCount = count("clients")
    connectionCount = count("connections")
    listBytes = count("listBytes") ?? 0
    json.read("pushEnabled", into: &switches.pushes)
    json.read("healthCheckEnabled", into: &switches.checksHealth)
    json.read("distroEnabled", into: &switches.usesDistro)
    json.read("doubleWriteEnabled", into: &switches.writesTwice)
    switches.overriddenStatus = json["overriddenServerStatus"]?.string
    for host in json.list("hosts") {
      if let ip = host["ip"]?.string { idleMsByHost[ip] = host["idleMs"]?.milliseconds }
    }
    // A file of an earlier release has only the hosts.
    silentConnections =
      json["silentConnections"]?.elements.compactMap(Self.connection)
      ?? idleMsByHost.sorted { $0.key < $1.key }.map {
        Registry.Connection(id: $0.key, host: $0.key, idleMs: $0.value)
      }.filter(\.isSilent)
    view = json["view"].flatMap(Self.view)
  }

  private static func connection(_ json: JSONValue) -> Registry.Connection? {
    guard let id = json["id"]?.string, let host = json["ip"]?.string,
      let idleMs = json["idleMs"]?.milliseconds
    else { return nil }
    var connection = Registry.Connection(id: id, host: host, idleMs: idleMs)
    connection.instances = json["instances"]?.elements.compactMap(\.instance)
    return connection
  }

  private static func view(_ json: JSONValue) -> MemberView? {
    guard let address = json["address"]?.string else { return nil }
    var view = MemberView(address: address, version: json["version"]?.string)
    json.read("grpcReports", into: &view.reportsByGRPC)
    json.read("justStarted", into: &view.hasJustStarted)
    json.read("awaitsUpgrade", into: &view.awaitsUpgrade)
    view.uncounted = json.list("uncounted").compactMap(\.string)
    let members = json.list("members").compactMap { member in
      let state = member["state"]?.string.flatMap(MemberView.State.init) ?? .unknown
      return member["address"]?.string.map { ($0, state) }
    }
    view.members = Dictionary(firstOf: members)
    view.groups = json["groups"].map { Dictionary(firstOf: $0.elements.map(group)) }
    return view
  }

  private static func group(_ json: JSONValue) -> (String, MemberView.RaftGroup) {
    let group = MemberView.RaftGroup(
      leader: json["leader"]?.string, term: json["term"]?.integer,
      members: json["members"]?.elements.compactMap(\.string), error: json["error"]?.string)
    return (json["name"]?.string ?? "", group)
  }
}

extension JSONWriter {
  mutating func facts(_ facts: Registry.MemberFacts) {
    member("unlisted", facts.isUnlisted)
    member("changedMs", facts.changedAt)
    member("clients", facts.clientCount)
    member("connections", facts.connectionCount)
    member("listBytes", facts.listBytes)
    member("pushEnabled", facts.switches.pushes)
    member("healthCheckEnabled", facts.switches.checksHealth)
    member("distroEnabled", facts.switches.usesDistro)
    member("overriddenServerStatus", facts.switches.overriddenStatus)
    member("doubleWriteEnabled", facts.switches.writesTwice)
    objects("hosts", byKey: facts.idleMsByHost) { json, host, idleMs in
      json.member("ip", host)
      json.member("idleMs", idleMs)
    }
    objects("silentConnections", facts.silentConnections) { json, connection in
      json.member("id", connection.id)
      json.member("ip", connection.host)
      json.member("idleMs", connection.idleMs)
      if let all = connection.instances { json.objects("instances", all) { $0.instance($1) } }
    }
    guard let view = facts.view else { return }
    object("view") { json in
      json.member("address", view.address)
      json.member("version", view.version)
      json.member("grpcReports", view.reportsByGRPC)
      json.member("justStarted", view.hasJustStarted)
      json.member("awaitsUpgrade", view.awaitsUpgrade)
      json.member("uncounted", view.uncounted)
      json.objects("members", byKey: view.members ?? [:]) { json, address, state in
        json.member("address", address)
        json.member("state", state.rawValue)
      }
      guard let groups = view.groups else { return }
      json.objects("groups", byKey: groups) { json, name, group in
        json.member("name", name)
        json.member("leader", group.leader)
        json.member("term", group.term)
        json.member("error", group.error)
        if let members = group.members { json.member("members", members) }
      }
    }
  }
}
