import Primitives
import Analysis
import Detectors
import Input

extension Facts {
  /// Adds the faults and risks that answers show, unless the logs already do; `name` gives the node name of an address.
  mutating func add(
    _ periods: [MemberConditions.Period], of members: ClusterMembers, name: (String) -> InputText
  ) {
    let hasLoggedSwitch = findings.contains { $0.matches(.switchChanged) && $0.isOngoing }
    var risks: [Finding] = []
    var faults: [(problem: NodeProblem, details: Analysis.NodeProblem)] = []
    for period in periods {
      let end = period.began.map { period.ended ?? max($0, span.to ?? 0) }
      let interval = Interval(from: period.began, to: end)
      switch period.condition {
      case .risk(let risk):
        guard !hasLoggedSwitch || ![.pushEnabled, .check, .distro].contains(risk.variant) else {
          continue
        }
        risks.append(risk.finding(during: interval, isOver: period.ended != nil, name: name))
      case .malfunction(let one):
        add(one, during: interval, isOver: period.ended != nil, name: name)
      case .fault(var fault):
        let nodes = fault.members.map(name)
        fault.problem.isOver = period.ended != nil
        let others =
          fault.observers.isEmpty
          ? members.listed.subtracting(fault.members).sorted() : fault.observers
        var problem = NodeProblemWording(
          problem: fault.problem, nodes: nodes, others: others.map(name),
          raftPort: MemberPort.raft.number(of: fault.members.first),
          detail: InputText(fault.details.joined(separator: ", ")), isFromAnswers: true,
          isSingleServer: members.listed.count == 1,
          durationMs: (end ?? 0) - (period.began ?? 0)
        ).worded
        problem.id = FactsBuilder.id("d-", [period.condition.key, String(period.began ?? 0)])
        problem.interval = interval
        faults.append((problem, fault.problem))
      }
    }
    assessment.add(fromAnswers: faults)
    if !risks.isEmpty { setFindings(findings + risks) }
  }

  /// Adds the member lists among the responses of transcripts, and returns their number.
  mutating func addMemberLists(_ transcripts: [HTTPTranscript], _ naming: InstanceListNodes) -> Int
  {
    var views: [MemberView] = []
    var reported: [MemberView] = []
    for transcript in transcripts {
      let owner = transcript.exchanges.count == 1 ? naming.owner(of: transcript) : nil
      for exchange in transcript.exchanges {
        for (index, response) in exchange.responses.enumerated() {
          guard let answer = MemberListAnswer(response) else { continue }
          let host = InstanceRequest(exchange.command)?.host
          let node = naming.name(ofResponse: index, in: exchange, host: host, owner: owner)
          let addresses = nodes.first { $0.id.unredacted == node }?.addresses ?? []
          let candidates = addresses.map(\.unredacted) + [node, host].compactMap(\.self)
          let own = candidates.compactMap(MemberList.urlHost).first { address in
            answer.entries.contains { $0.view.address == address }
          }
          let view = answer.view(of: own ?? node ?? "list \(views.count + 1)")
          views.removeAll { $0.address == view.address }
          views.append(view)
          reported += answer.entries.filter { $0.state == .up && !view.hasJustStarted }.map(\.view)
        }
      }
    }
    let count = views.count
    guard count > 0 else { return 0 }
    // A member that was not asked has reported its groups to the one that was.
    for view in reported where !views.contains(where: { $0.address == view.address }) {
      views.append(view)
    }
    let members = ClusterMembers(views)
    let names = Dictionary(firstOf: nodes.flatMap { node in node.addresses.map { ($0, node.id) } })
    func name(_ address: String) -> InputText { names[InputText(address)] ?? InputText(address) }
    self.members = Member.all(in: members, name: name)
    let conditions =
      (members.faults + members.unheardFaults).map(MemberConditions.Condition.fault)
      + MemberRisk.ofVersions(views).map(MemberConditions.Condition.risk)
    add(conditions.map { MemberConditions.Period(condition: $0) }, of: members, name: name)
    return count
  }
}

extension MemberListAnswer {
  /// Nil unless the response is a whole member list.
  init?(_ response: HTTPTranscript.Response) {
    guard HTTPTranscript.mentionsMembers(response.body[...]),
      let document = try? JSONValue(reading: String(decoding: response.body, as: UTF8.self))
    else { return nil }
    self.init(document)
  }
}
