import Cluster
import Detectors
import Events
import Input
import JSON
import Primitives

extension Facts {
  /// Adds the faults and risks that answers show, unless the logs already do; `name` gives the node name of an address.
  mutating func add(
    _ periods: [MemberConditions.Period], of members: ClusterMembers, name: (String) -> InputText
  ) {
    let hasLoggedSwitch = findings.contains { $0.matches(.switchChanged) && $0.isOngoing }
    var risks: [Finding] = []
    var faults: [(problem: NodeProblem, signs: Cluster.NodeProblem)] = []
    for period in periods {
      let end = period.began.map { period.ended ?? max($0, span.end) }
      let interval = Interval(from: period.began, to: end)
      switch period.condition {
      case .risk(let risk):
        if hasLoggedSwitch, [.pushEnabled, .check, .distro].contains(risk.variant) { continue }
        risks.append(Finding(risk, during: interval, isOver: period.isOver, name: name))
      case .malfunction(let malfunction):
        add(malfunction, during: interval, isOver: period.isOver, name: name)
      case .fault(var fault):
        fault.problem.isOver = period.isOver
        let others =
          fault.observers.isEmpty
          ? members.listed.subtracting(fault.members).sorted() : fault.observers
        let details = NodeProblem.Details(
          problem: fault.problem, nodes: fault.members.map(name), others: others.map(name),
          raftPort: MemberPort.raft.number(of: fault.members.first),
          detail: InputText(fault.details.joined(separator: ", ")), isFromAnswers: true,
          isSingleServer: members.listed.count == 1, durationMs: interval.durationMs)
        var problem = NodeProblem(details)
        problem.id = StableID([period.condition.key, String(interval.start)]).text(prefix: "d-")
        problem.interval = interval
        faults.append((problem, fault.problem))
      }
    }
    add(fromAnswers: faults)
    if !risks.isEmpty { setFindings(findings + risks) }
  }

  /// Adds a malfunction that answers show, with a finding unless the logs have one.
  private mutating func add(
    _ malfunction: MemberMalfunction, during interval: Interval, isOver: Bool,
    name: (String) -> InputText
  ) {
    var made = Finding(malfunction, during: interval, isOver: isOver, name: name)
    let logged = findings.first { finding in
      guard finding.matches(malfunction.rule) else { return false }
      return finding.isOngoing || isOver && finding.interval.upperBound >= made.start
    }
    if let logged { made.id = logged.id } else { setFindings(findings + [made]) }
    for (instance, member) in malfunction.deadInstances {
      var row = WrongListing(instance.subject, on: name(member), reportedBy: made)
      row.mechanism = .deadConnection
      add(row)
    }
  }

  /// Adds the faults that answers show, unless the logs show a problem of the same node: they have more signs.
  private mutating func add(
    fromAnswers faults: [(problem: NodeProblem, signs: Cluster.NodeProblem)]
  ) {
    let logged = nodeProblems.filter {
      !$0.isOver && !$0.isMild && $0.blockage.window(for: [.distro, .raft]) != nil
    }
    for (problem, signs) in faults {
      if problem.kind == .down { extendLoggedOutage(by: problem) }
      let isLogged =
        switch problem.kind {
        case .majorityLost, .clientsCut:
          nodeProblems.contains { $0.kind == problem.kind && $0.accounts(for: problem) }
        case .down:
          nodeProblems.contains {
            $0.isLogged(on: problem.nodes) && !$0.isMinor && $0.accounts(for: problem)
          }
        default: logged.contains { $0.nodes.contains(where: problem.nodes.contains) }
        }
      guard !isLogged else { continue }
      var added = problem
      added.findings = differences(explainedBy: problem, signs).map(\.id)
      nodeProblems.append(added)
    }
    nodeProblems = nodeProblems.sorted(on: { $0.interval.from ?? .max }, by: <)
  }

  /// Reopens the outage of a node whose logs say that it is up, while it still refuses connections.
  private mutating func extendLoggedOutage(by refusal: NodeProblem) {
    let index = nodeProblems.lastIndex { outage in
      guard outage.kind == .down, outage.isLogged(on: refusal.nodes), !outage.hasLeft else {
        return false
      }
      return outage.isOver && outage.end >= refusal.start
    }
    guard !refusal.isOver, let index else { return }
    let logged = nodeProblems[index]
    nodeProblems[index].isOver = false
    nodeProblems[index].interval.to = max(logged.end, refusal.end)
    nodeProblems[index].origin = refusal.origin
    nodeProblems[index].isPlanned = logged.isPlanned && refusal.isPlanned
    nodeProblems[index].minSeverity = max(logged.minSeverity, refusal.minSeverity)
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
    // Every node lists itself, so one that was asked under another name already has a row.
    let listed = Set(members.listed.map { InputText($0) })
    self.members = Member.all(in: members, name: name).filter {
      $0.address.map(listed.contains) == true
    }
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

extension Facts.NodeProblem {
  /// True if this problem from the logs is the one that answers show; it cannot have ended while they still do.
  fileprivate func accounts(for other: Self) -> Bool {
    if other.isOver, other.end < start { return false }
    guard isOver else { return true }
    return other.isOver && end >= other.start - Tolerance.recovery
  }

  fileprivate func isLogged(on nodes: [InputText]) -> Bool { !isFromAnswers && self.nodes == nodes }
}
