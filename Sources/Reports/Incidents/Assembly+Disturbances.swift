import Analysis

// What happened to nodes and links, and what is left to do.
extension Assembly {
  /// The disturbances within the time asked for, with those of `told` that follow from each.
  ///
  /// They are told from all findings of nodes and links, whichever of them were asked for.
  func disturbances(_ standing: [Finding], _ told: [Finding]) -> [Disturbance] {
    var all = Disturbances.of(standing, at: world.now, world)
      .filter { isInSpan($0.began, $0.ended) }
    for (place, finding) in told.enumerated() {
      if let cause = Disturbances.cause(of: finding, among: all) {
        all[cause].findings.append(place)
      }
    }
    return all
  }

  /// One of them for the report; `told` are the findings by their places.
  func disturbance(_ one: Disturbance, _ told: [Report.Finding]) -> Report.Disturbance {
    // Where the other end was not read, its address stands for it.
    let names = nodes(one.nodes) + (one.kind == .portClosed ? one.peers : [])
    // While it goes on, a broken link can turn out to be a node that is cut off: it stays the same one.
    let first = one.evidence.min { ($0.at, $0.digest) < ($1.at, $1.digest) }
    let (words, places) = (Wording.words(one), places(one, names))
    let lacking = (!one.isOver && one.partsData ? world.lacks(at: world.closing) : []).map {
      Report.Lack(
        nodes: nodes($0.nodes),
        subject: subject($0.service, $0.instance, $0.client, persistent: nil))
    }
    return Report.Disturbance(
      id: id("d-", identity(first)), kind: one.kind.rawValue, nodes: names,
      interval: Report.Interval(one.began, one.ended), isOver: one.isOver, verdict: one.verdict,
      title: Wording.fill(words.title, places), text: Wording.fill(words.text, places),
      advice: words.advice.map { Advice.fill($0, places) },
      ofMany: (Wording.fill(words.many, places), words.manyAdvice),
      isRestart: one.kind == .down && one.isOver && one.isOrderly,
      evidence: evidence.ids(one.evidence), lacking: lacking,
      findings: one.findings.map { told[$0].id })
  }

  private func places(_ one: Disturbance, _ names: [String]) -> [String: Report.Text] {
    let others = nodes(world.allNodes.filter { !one.nodes.contains($0) })
    let peer =
      one.nodes.first { $0 != one.teller }.flatMap { node($0) }
      ?? one.peers.first.map { String($0.prefix { $0 != ":" }) }
    // Lines without a date may follow the last one that has one.
    let end = min(one.ended.milliseconds, report.span.to ?? .max)
    return [
      "nodes": Wording.list(names),
      "others": others.isEmpty && one.peers.isEmpty
        ? Report.Text(en: "the other nodes", zh: "其他节点")
        : Wording.list(others.isEmpty ? one.peers : others),
      "port": Report.Text(String(one.port)),
      "longest": Report.Text(Wording.duration(one.longest)),
      "time": Report.Text(Wording.duration(max(0, end - one.began.milliseconds))),
      "teller": Report.Text(node(one.teller) ?? "–"), "peer": Report.Text(peer ?? "–"),
    ]
  }

  /// An open end for the report.
  func openEnd(_ one: OpenEnd) -> Report.OpenEnd {
    var made = Report.OpenEnd(
      kind: one.kind.rawValue, reason: one.reason.rawValue, isCertain: one.isCertain,
      subject: subject(one.subject), nodes: nodes(one.nodes), since: one.since.milliseconds,
      evidence: evidence.ids(one.evidence))
    if one.operation >= 0 {
      let operation = world.operations[one.operation]
      made.operation = id(of: operation, subject(Finding.Subject(operation)))
    }
    let words = Wording.words(one)
    let isEverywhere = one.nodes.count == world.nodeCount && world.nodeCount > 1
    let places = [
      "subject": says(made.subject), "service": Report.Text(made.subject.service ?? "?"),
      "nodes": isEverywhere
        ? Report.Text(en: "all nodes", zh: "所有节点") : Wording.list(made.nodes),
      "node": Report.Text(node(one.operated) ?? "–"), "status": Report.Text(String(one.status)),
      "hidden": Report.Text(String(one.hidden)),
      "from": Report.Text(namespace(one.subject.service)), "to": Report.Text(namespace(one.twin)),
      "candidates": Report.Text(
        one.candidates.map { says(subject($0)).en }.joined(separator: ", ")),
      "who": Report.Text(one.remote.isNone ? "–" : world.names.text(one.remote)),
    ]
    made.text = Wording.fill(words.text, places)
    made.advice = words.advice.map { Advice.fill($0, places) }
    made.command = made.command(
      asked: one.asked?.rawValue, report.nodes,
      isThird: world.allNodes.contains { world.state(of: $0).hasV3 })
    return made
  }

  private func namespace(_ service: ServiceID) -> String {
    let name = service.isNone ? "" : world.names.namespace(service)
    return name.isEmpty ? "public" : name
  }
}

extension Report.OpenEnd {
  /// The request that takes the instance offline and leaves its weight and metadata as they are, for a shell.
  ///
  /// `PATCH /nacos/v1/ns/instance` (1.2 to 2.x) and `PUT /nacos/v3/admin/ns/instance/partial` (3.x) change what they name only; a plain
  /// `PUT` sets all that it does not name back to its default. 3.x wants a login for it, whatever clients need.
  /// - Parameters:
  ///   - asked: what somebody asked for.
  ///   - nodes: with addresses and versions.
  ///   - isThird: whether the nodes were asked by paths of 3.x.
  /// - Returns: nil where the instance or the address of a node is not known, or offline is not what it takes.
  func command(asked: String?, _ nodes: [Report.Node], isThird: Bool = false) -> String? {
    guard kind == OpenEnd.Kind.stillShown.rawValue, asked == "offline" || asked == "delete",
      let service = subject.service, let ip = subject.ip, let port = subject.port,
      subject.ephemeral != false,
      let (node, address) = nodes.lazy.filter({ self.nodes.contains($0.id) }).compactMap({ node in
        node.addresses.lazy.compactMap(MemberList.urlHost).first.map { (node, $0) }
      }).first
    else { return nil }
    // Where a node does not say its release, it is mostly that of the others.
    let known = ([node] + nodes).lazy.compactMap { $0.version.flatMap { ServerVersion($0.value) } }
    let isThird = known.first?.has(.operatorAPIsOff) ?? isThird
    let group = subject.group ?? "DEFAULT_GROUP"
    let fields = [
      ("namespaceId", subject.namespace ?? "public"), ("groupName", isThird ? group : ""),
      ("serviceName", isThird ? service : "\(group)@@\(service)"),
      ("clusterName", subject.cluster ?? "DEFAULT"), ("ip", ip), ("port", String(port)),
      ("enabled", "false"),
    ]
    // A request that leaves these out means the same (`InstanceController`, 1.2 to 3.x).
    let implied = [
      ("namespaceId", "public"), ("groupName", ""), ("groupName", "DEFAULT_GROUP"),
      ("clusterName", "DEFAULT"),
    ]
    let query = fields.filter { field in !implied.contains { $0 == field } }
      .map { "\($0.0)=\(Report.OpenEnd.encoded($0.1))" }.joined(separator: "&")
    let request =
      isThird ? "PUT 'http://\(address)/nacos/v3/admin" : "PATCH 'http://\(address)/nacos/v1"
    guard isThird else { return "curl -X \(request)/ns/instance?\(query)'" }
    return "curl -X \(request)/ns/instance/partial?\(query)&accessToken=***'"
      + " # *** is what POST http://\(address)/nacos/v3/auth/user/login gives"
  }

  /// The text with all but unreserved characters and `@` percent-encoded, so that neither a URL nor a shell reads anything into it
  /// (RFC 3986, 2.3 and 3.4).
  package static func encoded(_ text: String) -> String {
    text.utf8.map { byte in
      byte.isKeySign || "~@".utf8.contains(byte)
        ? String(Unicode.Scalar(byte)) : "%" + String(byte, radix: 16, width: 2).uppercased()
    }.joined()
  }
}
