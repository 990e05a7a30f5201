import JSON
import Primitives

// The optional key `facts` of a member in `nacoscope.registry/1`.
extension Registry.MemberFacts {
  /// Missing values keep their defaults, because files of earlier releases have none.
  init(_ json: JSONValue?) {
    self.init()
    func count(_ key: String) -> Int? {
      json?[key]?.integer.flatMap { 0...1 << 40 ~= $0 ? Int($0) : nil }
    }
    isUnlisted = json?["unlisted"]?.bool ?? false
    changedAt = json?["changedMs"]?.integer.flatMap { 0...1 << 43 ~= $0 ? $0 : nil }
    (clientCount, connectionCount) = (count("clients"), count("connections"))
    listBytes = count("listBytes") ?? 0
    switches.pushes = json?["pushEnabled"]?.bool ?? true
    switches.checksHealth = json?["healthCheckEnabled"]?.bool ?? true
    switches.usesDistro = json?["distroEnabled"]?.bool ?? true
    switches.overriddenStatus = json?["overriddenServerStatus"]?.string
    switches.writesTwice = json?["doubleWriteEnabled"]?.bool ?? false
    for one in json?["hosts"]?.elements ?? [] {
      if let ip = one["ip"]?.string {
        idleMsByHost[ip] = one["idleMs"]?.integer.flatMap { 0...1 << 43 ~= $0 ? $0 : nil }
      }
    }
    // A file of an earlier release has only the hosts.
    silentConnections =
      json?["silentConnections"]?.elements.compactMap(Self.connection)
      ?? idleMsByHost.sorted { $0.key < $1.key }.map {
        Registry.Connection(id: $0.key, host: $0.key, idleMs: $0.value)
      }.filter(\.isSilent)
    view = json?["view"].flatMap(Self.view)
  }

  private static func connection(_ json: JSONValue) -> Registry.Connection? {
    guard let id = json["id"]?.string, let host = json["ip"]?.string,
      let idleMs = json["idleMs"]?.integer, 0...1 << 43 ~= idleMs
    else { return nil }
    var connection = Registry.Connection(id: id, host: host, idleMs: idleMs)
    connection.instances = json["instances"]?.elements.compactMap(instance)
    return connection
  }

  private static func instance(_ json: JSONValue) -> ListDifferences.Instance? {
    guard let namespace = json["namespace"]?.string, let group = json["group"]?.string,
      let name = json["service"]?.string, let ip = json["ip"]?.string,
      let port = json["port"]?.integer
    else { return nil }
    return ListDifferences.Instance(
      service: Registry.Service(namespace: namespace, group: group, name: name),
      address: Registry.Address(ip: ip, port: Int(port)))
  }

  private static func view(_ json: JSONValue) -> MemberView? {
    guard let address = json["address"]?.string else { return nil }
    var view = MemberView(address: address, version: json["version"]?.string)
    view.reportsByGRPC = json["grpcReports"]?.bool ?? true
    view.hasJustStarted = json["justStarted"]?.bool ?? false
    view.awaitsUpgrade = json["awaitsUpgrade"]?.bool ?? false
    view.uncounted = json["uncounted"]?.elements.compactMap(\.string) ?? []
    let members = (json["members"]?.elements ?? []).compactMap { one in
      one["address"]?.string.map {
        ($0, one["state"]?.string.flatMap(MemberView.State.init) ?? .unknown)
      }
    }
    view.members = Dictionary(firstOf: members)
    view.groups = json["groups"].map { all in
      Dictionary(
        firstOf: all.elements.map { one in
          let group = MemberView.RaftGroup(
            leader: one["leader"]?.string, term: one["term"]?.integer,
            members: one["members"]?.elements.compactMap(\.string), error: one["error"]?.string)
          return (one["name"]?.string ?? "", group)
        })
    }
    return view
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
    objects("hosts", facts.idleMsByHost.sorted { $0.key < $1.key }) { json, one in
      json.member("ip", one.key)
      json.member("idleMs", one.value)
    }
    objects("silentConnections", facts.silentConnections) { json, one in
      json.member("id", one.id)
      json.member("ip", one.host)
      json.member("idleMs", one.idleMs)
      guard let instances = one.instances else { return }
      json.objects("instances", instances) { json, instance in
        json.member("namespace", instance.service.namespace)
        json.member("group", instance.service.group)
        json.member("service", instance.service.name)
        json.member("ip", instance.address.ip)
        json.member("port", instance.address.port)
      }
    }
    guard let view = facts.view else { return }
    object("view") { json in
      json.member("address", view.address)
      json.member("version", view.version)
      json.member("grpcReports", view.reportsByGRPC)
      json.member("justStarted", view.hasJustStarted)
      json.member("awaitsUpgrade", view.awaitsUpgrade)
      json.member("uncounted", view.uncounted)
      json.objects("members", (view.members ?? [:]).sorted { $0.key < $1.key }) { json, one in
        json.member("address", one.key)
        json.member("state", one.value.rawValue)
      }
      guard let groups = view.groups else { return }
      json.objects("groups", groups.sorted { $0.key < $1.key }) { json, one in
        json.member("name", one.key)
        json.member("leader", one.value.leader)
        json.member("term", one.value.term)
        json.member("error", one.value.error)
        if let members = one.value.members { json.member("members", members) }
      }
    }
  }
}
