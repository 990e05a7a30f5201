import Cluster
import Detectors
import Events
import Primitives

/// The members and channels that still work when the logs end, which decide whether a step is safe.
struct ClusterCondition: Sendable {
  /// The members that do not run, or whose logs no longer show that they do.
  private var away: Set<InputText> = []
  /// The running members that do not get every change, apart from the ends of `brokenLinks`.
  private var faulty: Set<InputText> = []
  private var brokenLinks: Set<Set<InputText>> = []
  /// The members whose logs were read; the others may be down, and so count for no majority.
  private let members: Set<InputText>
  private let memberCount: Int
  private var lacksLeader = false
  /// A node that is stopped meanwhile would not start again.
  private var lacksDatabase = false
  private var blocksRaft = false
  private let isV1: Bool
  private let isEphemeralByService: [Facts.Subject: Bool]

  /// True if some running node does not get the registrations and removals of ephemeral instances.
  private(set) var blocksDistro = false
  /// True if the removal of an ephemeral provider that stops now takes it off every list.
  private(set) var carriesRemovals = false
  /// The bug of the release through which a stopped member hurts the others, until it leaves their cluster.conf.
  let bugOfStoppedMember: NacosBug?
  /// The bug of the release that deletes offline states when clients move to another node.
  let bugOfMovedClients: NacosBug?

  init(_ facts: Facts) {
    let ongoing = facts.nodeProblems.filter { !$0.isOver }
    let left = facts.nodeProblems.filter(\.hasLeft).flatMap(\.nodes)
    members = Set(facts.nodes.map(\.id)).subtracting(left)
    memberCount = ongoing.map(\.memberCount).reduce(members.count, max)
    isV1 = facts.scope.writers.contains(where: \.isV1)
    isEphemeralByService = facts.isEphemeral
    bugOfStoppedMember =
      facts.bug(behind: .syncBehind, .retries) ?? facts.bug(behind: .ownerUnreachable)
    bugOfMovedClients = facts.bug(behind: .offlineRecordExpired)
    away.formUnion(facts.disconnectedNodes + facts.starting.map(\.node))
    away.formUnion(facts.members.filter(\.isSilent).map(\.node))
    for problem in ongoing { add(problem) }
    carriesRemovals =
      !blocksDistro && facts.hasAllMembers && (away.isEmpty || bugOfStoppedMember == nil)
      && !facts.malfunctions.contains(where: \.breaksChanges) && !facts.mayHoldOldCopies
      && !facts.wrongListings.borrowed.contains {
        $0.isKeptAfterStop && isEphemeral($0.subject) != false
      }
  }

  private mutating func add(_ problem: Facts.NodeProblem) {
    guard let observed = problem.observed else { return faulty.formUnion(problem.nodes) }
    if observed.kind == .database { lacksDatabase = true }
    guard observed.blocksChanges else { return }
    if observed.isUnresponsive { return away.formUnion(problem.nodes) }
    if observed.blocks(.distro) { blocksDistro = true }
    if observed.blocks(.raft) { blocksRaft = true }
    if observed.signs[.lacksMajority] == true || observed.kind == .leaderless {
      lacksLeader = true
    } else if problem.isBrokenLink {
      brokenLinks.insert(Set(problem.nodes))
    } else {
      faulty.formUnion(problem.nodes)
    }
  }

  /// Whether an instance is ephemeral; nil if no line shows that.
  func isEphemeral(_ subject: Facts.Subject) -> Bool? {
    subject.ephemeral == false ? false : isEphemeralByService[subject.serviceOnly]
  }

  /// True if an offline hides an instance on every running node.
  var carriesOfflines: Bool { isV1 ? !blocksDistro : !blocksRaft && hasMajority(without: []) }

  /// True if an offline reaches every running node through Raft, and so hides an instance whichever connection holds it.
  var hidesOldConnections: Bool { !isV1 && carriesOfflines }

  /// True if a problem keeps offlines from a node, but no removal of an ephemeral instance.
  var blocksOnlyOfflines: Bool { blocksRaft && !blocksDistro && !isV1 }

  /// The members that are out, besides these.
  func out(besides nodes: [InputText]) -> [InputText] {
    away.union(faulty).subtracting(nodes).sorted(by: ListedTime.precedes)
  }

  /// The fewest running nodes without which these problems do no harm; nil if stopping them is not safe.
  func nodesToStop(for problems: [Facts.NodeProblem]) -> [InputText]? {
    guard !lacksLeader, !lacksDatabase else { return nil }
    let required = Set(problems.filter { !$0.isBrokenLink }.flatMap(\.nodes))
    // One end of a link is enough.
    var choices = [required.subtracting(away)]
    for link in problems.filter(\.isBrokenLink).map(\.nodes) where away.isDisjoint(with: link) {
      choices =
        choices.flatMap { chosen in
          chosen.isDisjoint(with: link) ? link.reversed().map { chosen.union([$0]) } : [chosen]
        }.distinct
    }
    return choices.filter { !$0.isEmpty && hasMajority(without: $0) }
      .min { $0.count < $1.count }?.sorted(by: ListedTime.precedes)
  }

  private func hasMajority(without stopped: Set<InputText>) -> Bool {
    let sound = members.subtracting(away).subtracting(faulty).subtracting(stopped)
    let links = brokenLinks.filter { $0.isSubset(of: sound) }
    return Quorum(memberCount: memberCount, runningCount: sound.count, brokenLinks: links)
      .hasMajority
  }
}

extension Facts {
  /// The bug behind a rule that the release of some node has, or may have.
  fileprivate func bug(behind rule: Rule, _ variant: RuleVariant = .main) -> NacosBug? {
    let mechanism = NacosBug.mechanism(rule.rawValue, variant.rawValue)
    let versions = nodes.compactMap(\.serverVersion)
    let possible: [ServerVersion?] =
      versions.isEmpty ? [api.isV3 ? ServerVersion(3, 0) : nil] : versions
    return possible.lazy.compactMap { NacosBug.behind(mechanism, on: $0) }.first
  }

  /// True if providers have reconnected so recently that the copies of their old connections can outlive them.
  fileprivate var mayHoldOldCopies: Bool {
    let (scope, now) = (scope, lastMoment ?? .min)
    return nodeProblems.borrowed.contains { problem in
      guard problem.observed?.blocks(.clients) == true, !problem.isMild else { return false }
      return now
        < (problem.isOver
          ? scope.recovery(from: problem) : problem.start + Tolerance.deadConnection)
    }
  }
}

extension Facts.NodeProblem {
  fileprivate var isBrokenLink: Bool { nodes.count == 2 && (kind == .link || kind == .lossy) }
}

extension Facts.WrongListing {
  /// True if a node still lists a provider that has stopped.
  fileprivate var isKeptAfterStop: Bool {
    !isOver && isCertain && [.removalNotReceived, .oldConnection].contains(mechanism)
  }
}
