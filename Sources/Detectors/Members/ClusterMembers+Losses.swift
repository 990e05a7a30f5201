import Cluster
import Primitives

// The faults that follow from which running members call which others down.
extension ClusterMembers {
  private typealias Link = (from: String, to: String)

  /// A split, or else the members at the common end of broken links.
  var missedMembers: [Fault] {
    let running = views.filter { $0.members != nil && !$0.hasJustStarted }
    var links = running.flatMap { view in
      states(of: view.address).filter { $0.state == .down }.map {
        Link(from: $0.observer, to: view.address)
      }
    }
    if let split = split(of: running, links) { return [split] }
    var faults: [Fault] = []
    func weight(_ view: MemberView) -> (Int, Int) {
      let incoming = links.count { $0.to == view.address }
      return (incoming + links.count { $0.from == view.address }, incoming)
    }
    while !links.isEmpty, let view = running.max(by: { weight($0) < weight($1) }) {
      faults.append(fault(of: view, links.filter { [$0.from, $0.to].contains(view.address) }))
      links.removeAll { [$0.from, $0.to].contains(view.address) }
    }
    return faults
  }

  /// The fault of a member that is at one end of all these broken links.
  private func fault(of view: MemberView, _ links: [Link]) -> Fault {
    let missing = links.filter { $0.to == view.address }.map(\.from)
    let missed = links.filter { $0.from == view.address }.map(\.to)
    let peers = Set(missing + missed).sorted()
    let reaching = states(of: view.address).count { $0.state == .up }
    var fault = Fault(.cutOff, .likely, members: [view.address])
    fault.observers = peers
    if peers.count == 1, reaching > 1 {
      // Several others reach both ends, so nothing shows which of them is at fault.
      fault = Fault(.link, .likely, members: [view.address] + peers)
    } else if missing.isEmpty {
      fault.problem.kind = .oneWay
      fault.problem.cause = .oneWay
    } else {
      var signs: NodeSigns = [.isMissed: true, .isAbsent: false]
      // A follower without a leader looks healthy, so the answers can show only the opposite.
      if isBehind(view) { signs[.lacksLeader] = true }
      let causes = NodeCause.remaining(given: signs).filter {
        view.reportsByGRPC || $0 != .syncPort
      }
      fault.problem.candidates = causes.count > 1 ? causes : []
      (fault.observers, fault.problem.isInboundOnly) = (missing, missed.isEmpty)
    }
    fault.problem.port = (view.reportsByGRPC ? MemberPort.sync : .main).number(of: view.address)
    return fault
  }

  /// The fault of several members that reach each other, and none of the largest group.
  private func split(of running: [MemberView], _ links: [Link]) -> Fault? {
    let broken = Set(links.map { Set([$0.from, $0.to]) })
    var groups: [[MemberView]] = []
    for view in running where !broken.isEmpty {
      func isReached(_ group: [MemberView]) -> Bool {
        group.contains { !broken.contains([$0.address, view.address]) }
      }
      groups = groups.filter { !isReached($0) } + [groups.filter(isReached).joined() + [view]]
    }
    groups.sort { $0.count > $1.count }
    guard groups.count > 1, groups[1].count > 1 else { return nil }
    let minority = groups.dropFirst().joined()
    var fault = Fault(.split, .likely, members: minority.map(\.address))
    fault.observers = groups[0].map(\.address).sorted()
    fault.problem.signs = [.isMissed: true, .isAbsent: false, .isOfGroup: true]
    if minority.contains(where: isBehind) { fault.problem.signs[.lacksLeader] = true }
    let causes = NodeCause.remaining(given: fault.problem.signs).filter {
      running[0].reportsByGRPC || $0 != .syncPort
    }
    fault.problem.candidates = causes.count > 1 ? causes : []
    fault.problem.signs[.lacksMajority] = 2 * groups[0].count <= listed.count
    fault.problem.port = MemberPort.sync.number(of: running[0].address)
    return fault
  }
}
