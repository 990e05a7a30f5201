package import Analysis
import Detectors
package import Primitives

// What the answers of the members and pasted lists change about the conclusions from the logs.
extension Facts {
  /// Removes the issues that complete answers refute, and names the instance of a lag that their differences confirm.
  package mutating func settleIssues(
    by answers: Registry, differences: [Finding], name: (String) -> InputText
  ) {
    guard answers.isComplete else {
      // An instance that each lagging node has dropped needs no answer from the others.
      return unresolvedIssues.removeAll { $0.isLag && answers.showsRemoval(of: $0, name: name) }
    }
    unresolvedIssues = unresolvedIssues.compactMap { logged in
      guard !answers.refutes(logged) else { return nil }
      let service = Registry.Service(logged.subject)
      let same = differences.first {
        $0.nodes.affected.sorted() == logged.nodes.sorted() && $0.severity == .critical
          && !$0.matches(.listsDiffer, .missing)
          && [nil, Registry.Service($0.subject)].contains(service)
          && [nil, $0.subject.ip].contains(logged.subject.ip)
          && [nil, $0.subject.port].contains(logged.subject.port)
      }
      guard logged.isLag, let same, !logged.isCertain || logged.subject.port == nil else {
        return logged
      }
      var issue = logged
      (issue.subject, issue.text, issue.isCertain) = (same.subject, same.title, true)
      if !logged.isCertain, logged.cause == nil { issue.advice = same.advice }
      return issue
    }
  }

  /// Adds an issue from pasted lists, or uses it to name the instance of a lag that the logs already show.
  package mutating func add(fromLists issue: UnresolvedIssue) {
    if issue.isCertain, issue.kind == .stillShown, let since = issue.since {
      for node in issue.nodes {
        add(
          WrongListing(
            .stale, issue.subject, on: node, from: since, to: max(since, lastMoment ?? since),
            isOver: false))
      }
    }
    let same = unresolvedIssues.firstIndex {
      $0.isLag && $0.nodes == issue.nodes && $0.subject.port == nil
        && [nil, issue.subject.ip].contains($0.subject.ip)
        && $0.subject.listedService == issue.subject.listedService
    }
    guard let same, issue.isCertain else { return unresolvedIssues.append(issue) }
    unresolvedIssues[same].subject = issue.subject
    unresolvedIssues[same].text = issue.text
    unresolvedIssues[same].isCertain = true
  }

  /// Adds the faults that answers show, unless the logs show a problem of the same node: they have more signs.
  package mutating func add(
    fromAnswers faults: [(problem: NodeProblem, details: Analysis.NodeProblem)]
  ) {
    let logged = nodeProblems.filter {
      !$0.isOver && !$0.isMild && $0.blockage.window(for: [.distro, .raft]) != nil
    }
    for (problem, details) in faults {
      if problem.kind == .down { extendLoggedOutage(by: problem) }
      let isLogged =
        switch problem.kind {
        case .majorityLost, .clientsCut:
          nodeProblems.contains { $0.kind == problem.kind && $0.accounts(for: problem) }
        case .down:
          nodeProblems.contains {
            !$0.isFromAnswers && $0.nodes == problem.nodes && !$0.isMinor
              && $0.accounts(for: problem)
          }
        default: logged.contains { $0.nodes.contains(where: problem.nodes.contains) }
        }
      guard !isLogged else { continue }
      var added = problem
      added.findings = differences(explainedBy: problem, details).map(\.id)
      nodeProblems.append(added)
    }
    nodeProblems = nodeProblems.sorted(on: { $0.interval.from ?? .max }, by: <)
  }

  /// Reopens the outage of a node whose logs say that it is up, while it still refuses connections.
  private mutating func extendLoggedOutage(by refusal: NodeProblem) {
    guard !refusal.isOver,
      let index = nodeProblems.lastIndex(where: {
        $0.kind == .down && !$0.isFromAnswers && !$0.hasLeft && $0.nodes == refusal.nodes
          && $0.isOver && $0.end >= refusal.start
      })
    else { return }
    let logged = nodeProblems[index]
    nodeProblems[index].isOver = false
    nodeProblems[index].interval.to = max(logged.end, refusal.end)
    (nodeProblems[index].title, nodeProblems[index].text) = (refusal.title, refusal.text)
    (nodeProblems[index].advice, nodeProblems[index].wording) = (refusal.advice, refusal.wording)
    nodeProblems[index].isPlanned = logged.isPlanned && refusal.isPlanned
    nodeProblems[index].minSeverity = max(logged.minSeverity, refusal.minSeverity)
  }

  /// Attributes the differences between the lists to the problems that the logs show.
  package mutating func explainDifferences() {
    for (index, problem) in nodeProblems.enumerated()
    where !problem.isOver && !problem.isFromAnswers && problem.kind == .outsideRaft {
      let details = ClusterMembers.Fault(.outsideRaft, problem.verdict, members: []).problem
      nodeProblems[index].findings += differences(explainedBy: problem, details).map(\.id)
    }
  }

  /// The differences between the lists that a problem explains, and no other has.
  private func differences(explainedBy problem: NodeProblem, _ details: Analysis.NodeProblem)
    -> [Finding]
  {
    guard details.blocksChanges || details.kind == .missingCopy else { return [] }
    let explained = nodeProblems.consequenceIDs
    // Answers show a fault only once the members have dropped each other.
    let onset = problem.blockage.window(for: [.distro, .raft])?.lowerBound.milliseconds
    return findings.filter { one in
      guard one.isFromAnswers, !explained.contains(one.id),
        one.healed != true || one.interval.to ?? .max >= onset ?? .min,
        !problem.isOver || one.start <= problem.interval.to ?? .max
      else { return false }
      // Offline states and weights travel through raft, and registrations do not.
      let isOfRaft = one.matches(.listsDiffer, .offline) || one.matches(.listsDiffer, .differing)
      let isOnNodes = one.nodes.affected.allSatisfy(problem.nodes.contains)
      if details.kind == .missingCopy { return isOnNodes && one.matches(.listsDiffer, .missing) }
      if details.isRaftOnly { return isOfRaft && isOnNodes }
      return details.kind == .misconfigured || !isOfRaft || !problem.candidates.contains(.syncPort)
    }
  }
}

extension Facts.NodeProblem {
  /// True if this problem from the logs is the one that answers show; it cannot have ended while they still do.
  fileprivate func accounts(for other: Self) -> Bool {
    (!isOver || other.isOver && end >= other.start - Tolerance.recovery)
      && (!other.isOver || other.end >= start)
  }
}

extension Facts.UnresolvedIssue {
  /// Lists that were taken further apart than this may differ because the instance changed in between, in ms.
  private static let maxSpreadMs = OwnDuration.minutes(1)

  /// An instance about which pasted lists differ, without its texts.
  ///
  /// It is certain if a list shows each side, rather than a log, and the lists were taken at about the same time.
  package static func listsDiffer(
    about subject: Facts.Subject, listedBy nodes: [InputText], notBy others: [InputText],
    askedAt times: [InputText: Int64?]
  ) -> Self {
    let known = times.values.compactMap(\.self)
    let isCertain =
      [nodes, others].allSatisfy { $0.contains(where: times.keys.contains) }
      && (known.max() ?? 0) - (known.min() ?? 0) <= maxSpreadMs
    return Self(kind: .listsDiffer, isCertain: isCertain, subject: subject, nodes: nodes)
  }

  /// A service whose lists say that its protection threshold is reached, without its texts.
  package static func protected(_ service: Facts.Subject, on nodes: [InputText]) -> Self {
    Self(kind: .protected, isCertain: true, subject: service, nodes: nodes)
  }
}

extension Registry {
  /// Whether all nodes of an issue have answered, and none of them lists its instance.
  fileprivate func showsRemoval(of issue: Facts.UnresolvedIssue, name: (String) -> InputText)
    -> Bool
  {
    let asked = answering.filter { issue.nodes.contains(name($0.address)) }
    return !asked.isEmpty && asked.count == issue.nodes.count
      && asked.allSatisfy { lists(issue.subject, on: $0) == false }
  }

  /// Whether complete answers show that an issue from the logs is over.
  fileprivate func refutes(_ issue: Facts.UnresolvedIssue) -> Bool {
    guard let service = Service(issue.subject) else {
      return issue.isLag && differences.open.isEmpty
    }
    guard namespaces[service.namespace] != nil else { return false }
    let lists = members.map { $0.lists[service] ?? [:] }
    if issue.kind == .empty {
      return lists.allSatisfy { $0.values.contains { $0.state == .online } }
    }
    guard let address = issue.subject.listedAddress else {
      return issue.isLag && !differences.services.contains(service)
    }
    return lists.allSatisfy { $0[address]?.state.isListed != true }
  }
}
