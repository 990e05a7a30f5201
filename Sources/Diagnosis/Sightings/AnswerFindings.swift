import Cluster
import Detectors
import Events
import Primitives

/// The findings about the instances on which the members answer differently.
struct AnswerFindings {
  let open: [Facts.Finding]
  fileprivate let ended: [Facts.Finding]
  fileprivate let omittedCount: Int
  /// True if a member has just restarted and the members reach each other, so that an extra instance will expire.
  fileprivate let followsRestart: Bool

  init(_ registry: Registry, names: MemberNames, facts: Facts) {
    let lasting = registry.differences.lasting
    let end = facts.span.end
    open = lasting.prefix(ListDifferences.maxCount).map { Facts.Finding($0, names, at: end) }
    ended = registry.differences.ended.map { Facts.Finding($0, names, at: end) }
    omittedCount = lasting.count - open.count
    let isWell = registry.isComplete && facts.members.allSatisfy(\.isWell)
    followsRestart = isWell && registry.restartExpiry ?? .min > registry.span.end
  }
}

extension Facts {
  /// Adds the differences as findings and wrong listings, and attributes them to the problems that the logs show.
  mutating func add(_ differences: AnswerFindings) {
    var open = differences.open
    for index in open.indices where differences.followsRestart {
      let isAboutCopies = [.main, .missing].contains { open[index].matches(.listsDiffer, $0) }
      guard isAboutCopies, case .rule(var details) = open[index].origin else { continue }
      details.extraCopy = .expires
      open[index].origin = .rule(details)
    }
    setFindings(findings + open + differences.ended)
    recordOmitted(differences.omittedCount, from: "findings")
    for finding in open + differences.ended where !finding.matches(.listsDiffer, .differing) {
      for node in finding.nodes.affected {
        var row = WrongListing(finding.subject, on: node, reportedBy: finding)
        if finding.matches(.listsDiffer, .missing) { row.kind = .missing }
        if finding.matches(.listsDiffer, .offline) { row.mechanism = .offlineNotReceived }
        add(row)
      }
    }
    for (index, problem) in nodeProblems.enumerated() where problem.kind == .outsideRaft {
      guard !problem.isOver, !problem.isFromAnswers else { continue }
      let details = ClusterMembers.Fault(.outsideRaft, problem.verdict, members: []).problem
      nodeProblems[index].findings += self.differences(explainedBy: problem, details).map(\.id)
    }
  }

  /// The differences between the lists that a problem explains, and no other has.
  func differences(explainedBy problem: NodeProblem, _ details: Cluster.NodeProblem) -> [Finding] {
    guard details.blocksChanges || details.kind == .missingCopy else { return [] }
    let explained = nodeProblems.consequenceIDs
    // Answers show a fault only once the members have dropped each other.
    let onset = problem.blockage.window(for: [.distro, .raft])?.lowerBound.milliseconds
    return findings.filter { finding in
      guard finding.isFromAnswers, !explained.contains(finding.id) else { return false }
      if finding.healed == true, let onset, finding.interval.ends(before: onset) { return false }
      if problem.isOver, problem.interval.ends(before: finding.start) { return false }
      // Offline states and weights travel through raft, and registrations do not.
      let isOfRaft = [.offline, .differing].contains(RuleVariant(rawValue: finding.variant))
      let isOnNodes = finding.nodes.affected.allSatisfy(problem.nodes.contains)
      if details.kind == .missingCopy {
        return isOnNodes && finding.matches(.listsDiffer, .missing)
      }
      if details.isRaftOnly { return isOfRaft && isOnNodes }
      return details.kind == .misconfigured || !isOfRaft || !problem.candidates.contains(.syncPort)
    }
  }
}

extension Facts.Finding {
  /// A lasting difference; one that goes on lasts until `end`.
  fileprivate init(_ difference: ListDifferences.Difference, _ names: MemberNames, at end: Int64) {
    let subject = difference.instance.subject
    let variant: RuleVariant =
      switch difference.split.kind {
      case .extra: .main
      case .missing: .missing
      case .offline: .offline
      case .attributes: .differing
      }
    let to = difference.ended ?? max(difference.began, end)
    var details = Details(loggedSubject: subject, others: difference.split.others.map { names[$0] })
    if variant == .main, difference.ended == nil, to - difference.began > Tolerance.deadConnection {
      details.extraCopy = .needsRestart
    }
    let parts = [subject.namespace, subject.group, subject.service, subject.address]
    let key = parts.compactMap { $0?.unredacted } + [String(difference.began)]
    self.init(
      id: StableID(key).text(prefix: "f-"), rule: Rule.listsDiffer.rawValue,
      variant: variant.rawValue, severity: difference.severity, verdict: difference.verdict,
      subject: subject,
      nodes: Facts.NodeRoles(affected: difference.split.affected.map { names[$0] }),
      interval: Facts.Interval(from: difference.began, to: to), healed: difference.ended != nil,
      origin: .rule(details), restsOnAnswers: true)
  }

  init(
    _ risk: MemberRisk, during interval: Facts.Interval, isOver: Bool, name: (String) -> InputText
  ) {
    let id = StableID([Rule.clusterRisk.rawValue, risk.key, String(interval.start)])
    self.init(
      id: id.text(prefix: "f-"), rule: Rule.clusterRisk.rawValue, variant: risk.variant.rawValue,
      severity: risk.severity, verdict: risk.verdict,
      nodes: Facts.NodeRoles(affected: risk.members.map(name)), interval: interval, healed: isOver,
      origin: .rule(Details(detail: InputText(risk.detail), risk: risk)),
      references: risk.bugs.map(\.url), restsOnAnswers: true)
  }

  init(
    _ malfunction: MemberMalfunction, during interval: Facts.Interval, isOver: Bool,
    name: (String) -> InputText
  ) {
    let details = Details(detail: InputText(Finding.detail(naming: malfunction.names)))
    self.init(
      id: StableID([malfunction.key, String(interval.start)]).text(prefix: "f-"),
      rule: malfunction.rule.rawValue, variant: malfunction.variant.rawValue,
      severity: malfunction.severity, verdict: malfunction.verdict,
      nodes: Facts.NodeRoles(
        to: malfunction.absentMember.map(name), affected: malfunction.members.map(name)),
      interval: interval, healed: isOver, measured: malfunction.measured, origin: .rule(details),
      restsOnAnswers: true)
    addBug(on: malfunction.version.flatMap { ServerVersion($0) })
  }
}

extension Facts.WrongListing {
  /// A stale row that lasts as long as its finding.
  init(_ subject: Facts.Subject, on node: InputText, reportedBy finding: Facts.Finding) {
    self.init(
      kind: .stale, subject: subject, node: node, from: finding.start, to: finding.end,
      isOver: finding.healed == true)
    self.finding = finding.id
  }
}
