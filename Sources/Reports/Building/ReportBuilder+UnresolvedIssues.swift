import Analysis

// Tasks about instances and services: their texts, their causes, and the requests that fix them.
extension ReportBuilder {
  /// Converts an unresolved issue for the report.
  ///
  /// `problems` are the sources of `report.nodeProblems`, in the same order.
  func unresolvedIssue(_ one: UnresolvedIssue, _ problems: [NodeProblem]) -> Report.UnresolvedIssue
  {
    var made = Report.UnresolvedIssue(
      kind: one.kind.rawValue, reason: one.reason.rawValue, isCertain: one.isCertain,
      subject: subject(one.subject), nodes: nodes(one.nodes), since: one.since.milliseconds,
      evidence: evidence.ids(one.evidence))
    var words = Wording.words(one)
    var places = placeholders(of: one, made)
    if one.operation >= 0 {
      let operation = clusterState.operations[one.operation]
      made.operation = id(of: operation, subject(Finding.Subject(operation)))
      let blocked = clusterState.servers.filter { isBlocked($0, problems) }
      let lagging = one.reason == .neverArrived ? one.nodes : []
      // A repeated request cannot reach a blocked node either.
      let waiting = lagging.filter(blocked.contains)
      let target = waiting.isEmpty ? target(for: one, avoiding: blocked + lagging) : nil
      if let target {
        places["through"] = Report.Text(node(target) ?? "–")
        if one.reason == .failed, one.status >= 500, blocked.contains(one.operated) {
          words.advice = [WordingTask.retryElsewhere.text]
        }
        addCommand(to: &made, &words, for: one, through: target)
      } else if !blocked.isEmpty {
        let toFix = waiting.isEmpty ? blocked : waiting
        let cause = problems.lastIndex {
          !$0.isOver && $0.blocksChanges && $0.nodes.contains(where: toFix.contains)
        }
        made.cause = cause.map { report.nodeProblems[$0].id }
        places["blocked"] = Wording.list(nodes(toFix))
        if waiting.isEmpty {
          words.advice = words.advice.map { WordingTask.fixFirst.text.followed(by: $0) }
        } else {
          words.advice = [(cause == nil ? WordingTask.awaitRaft : .awaitNode).text]
        }
      }
    }
    made.text = Wording.fill(words.text, places)
    made.advice = words.advice.map { AdviceFormatter.fill($0, places) }
    return made
  }

  private func placeholders(of one: UnresolvedIssue, _ made: Report.UnresolvedIssue) -> [String:
    Report.Text]
  {
    let isEverywhere = one.nodes.count == clusterState.nodeCount && clusterState.nodeCount > 1
    let candidates = one.candidates.map { describe(subject($0)).en }
    return [
      "subject": describe(made.subject), "service": Report.Text(made.subject.service ?? "?"),
      "nodes": isEverywhere ? WordingTask.allNodes.text : Wording.list(made.nodes),
      "node": Report.Text(node(one.operated) ?? "–"), "status": Report.Text(String(one.status)),
      "removal": Wording.removal(
        one.operation < 0 ? nil : clusterState.operations[one.operation].kind),
      "hidden": Report.Text(String(one.hidden)),
      "from": Report.Text(namespace(one.subject.service)), "to": Report.Text(namespace(one.twin)),
      "candidates": Report.Text(candidates.joined(separator: ", ")),
      "who": Report.Text(one.remote.isNone ? "–" : clusterState.names.text(one.remote)),
    ]
  }

  private func namespace(_ service: ServiceID) -> String {
    let name = service.isNone ? "" : clusterState.names.namespace(service)
    return name.isEmpty ? "public" : name
  }

  /// True if, when the logs end, a node can neither make changes nor receive them.
  private func isBlocked(_ node: NodeID, _ problems: [NodeProblem]) -> Bool {
    let end = clusterState.closing
    return problems.contains { !$0.isOver && $0.blocksChanges && $0.nodes.contains(node) }
      || clusterState.connectivity.raftOutage(of: node, at: end, asOf: end) != nil
  }

  /// A node that can execute a request for the instance, preferably one that lists it.
  private func target(for one: UnresolvedIssue, avoiding blocked: [NodeID]) -> NodeID? {
    let usable = (one.nodes + clusterState.servers).filter { node in
      guard !blocked.contains(node) else { return false }
      // Up to 2.x the node forwards the request to the one that is responsible for the instance.
      guard api(of: node) != .v3,
        let owner = clusterState.owner(of: one.subject.instance, seenBy: node)
      else { return true }
      return !blocked.contains(owner)
    }
    return usable.first { addresses(of: $0).contains { MemberList.urlHost($0) != nil } }
      ?? usable.first
  }

  private func addCommand(
    to made: inout Report.UnresolvedIssue, _ words: inout Wording.ProblemTexts,
    for one: UnresolvedIssue,
    through target: NodeID
  ) {
    guard one.asked == .offline || one.asked == .delete else { return }
    let settings = clusterState.requestSettings
    let weight = settings.weight(of: one.subject.instance)
    let request = OfflineRequest(
      subject: made.subject, addresses: addresses(of: target), api: api(of: target),
      contextPath: settings.contextPath, needsLogin: settings.needsLogin,
      weight: weight?.value.text, isWeightInDoubt: weight?.isCertain == false)
    made.command = request.command
    guard made.command != nil, let advice = words.advice.first else { return }
    if request.mayChangeWeight {
      words.advice[0] = advice.followed(by: WordingTask.weightUnknown.text)
    } else if version(of: target)?.has(.patchForwarded) == false, !clusterState.isStandalone {
      words.advice[0] = advice.followed(by: WordingTask.tryEachNode.text)
    }
  }

  var listCommand: InstanceListCommand {
    let settings = clusterState.requestSettings
    return InstanceListCommand(
      isV3: !clusterState.servers.isEmpty && clusterState.servers.allSatisfy { api(of: $0) == .v3 },
      contextPath: settings.contextPath, needsLogin: settings.needsLogin)
  }

  private func addresses(of id: NodeID) -> [String] {
    report.nodes.first { $0.id == node(id) }?.addresses ?? []
  }

  /// The node's release, or that of another node if its own logs do not name one.
  private func version(of id: NodeID) -> ServerVersion? {
    (report.nodes.filter { $0.id == node(id) } + report.nodes).lazy
      .compactMap { $0.version.flatMap { ServerVersion($0.value) } }.first
  }

  private func api(of node: NodeID) -> OfflineRequest.API {
    let version = version(of: node)
    if version?.has(.operatorAPIsOff)
      ?? clusterState.servers.contains(where: { clusterState.state(of: $0).hasV3 })
    {
      return .v3
    }
    let isV1 =
      version?.has(.instancesApart) == false
      || clusterState.state(of: node).isV1(at: clusterState.now)
    return isV1 ? .v1KeepingWeight : .v1
  }
}

extension Report.Text {
  /// Appends a sentence in both languages.
  fileprivate func followed(by next: Self) -> Self {
    Self(en: en + " " + next.en, zh: zh + next.zh)
  }
}
