import Cluster
import Detectors
import Primitives
import Testing

import struct Scenarios.Random

@testable import Diagnosis
@testable import Samples

@Suite("The plan is safe for the whole cluster")
struct PlanTests {
  @Test("following it loses no majority, and stops no provider whose removal would not arrive")
  func isSafe() {
    var (nodeStops, providerStops) = (0, 0)
    for seed in UInt64(0)..<3_000 {
      let cluster = DrawnCluster(seed: seed)
      let plan = Plan(cluster.facts)
      if case .stopNodes(let nodes) = plan.step {
        nodeStops += 1
        #expect(cluster.hasMajority(without: nodes), "\(cluster)")
        #expect(nodes.count <= cluster.faults.count, "\(cluster)")
        #expect((plan.bugOfStoppedMember != nil) == cluster.suffersFromStoppedMember, "\(cluster)")
      }
      if plan.step == .stopProviders {
        #expect(cluster.removalArrives(isEphemeral: true), "\(cluster)")
      }
      for (subject, isEphemeral) in cluster.instances where plan.allowsStop(of: subject) {
        providerStops += 1
        #expect(cluster.removalArrives(isEphemeral: isEphemeral), "\(cluster)")
      }
    }
    #expect(nodeStops > 100 && providerStops > 20)
  }
}

/// A random cluster with faults, and a model of what works in it that is independent of the plan's.
private struct DrawnCluster {
  struct Fault {
    let cause: NodeCause
    let nodes: [InputText]
  }

  let release: String
  let members: [InputText]
  let faults: [Fault]
  /// The instance that each fault has left listed.
  let instances: [(subject: Facts.Subject, isEphemeral: Bool)]
  private let showsKinds: Bool

  init(seed: UInt64) {
    var random = Random(state: seed)
    func one<Item>(of items: [Item]) -> Item { items[random.below(items.count)] }
    let release = one(of: ["1.4.7", "2.0.3", "2.2.3", "2.5.1", "3.0.3"])
    let members: [InputText] = (1...one(of: [3, 5])).map { "node\($0)" }
    // 1.x has one port for everything that an offline needs.
    let causes: [NodeCause] =
      [.restart, .pause, .cut, .link, .oneWay, .identity]
      + (release.hasPrefix("1.") ? [] : [.raftPort, .raftPort, .raftPort, .syncPort, .diskFull])
    faults = (0..<one(of: [1, 2, 3])).map { _ in
      let (cause, node) = (one(of: causes), one(of: members))
      let peer = one(of: members.filter { $0 != node })
      return Fault(cause: cause, nodes: cause == .link ? [node, peer].sorted() : [node])
    }
    instances = faults.indices.map {
      (Facts.Subject(service: "service\($0)", ip: "10.0.0.\($0)", port: 80), random.below(3) > 0)
    }
    showsKinds = random.below(5) > 0
    (self.release, self.members) = (release, members)
  }

  // MARK: what works

  var suffersFromStoppedMember: Bool { release == "2.0.3" }

  private func has(_ causes: Set<NodeCause>, on node: InputText) -> Bool {
    faults.contains { causes.contains($0.cause) && $0.nodes == [node] }
  }

  private var running: [InputText] { members.filter { !has([.restart, .pause], on: $0) } }

  private func reaches(_ node: InputText, _ peer: InputText, unless own: Set<NodeCause>) -> Bool {
    let isolating = own.union([.cut, .oneWay, .identity])
    let isBroken = faults.contains { $0.cause == .link && Set($0.nodes) == [node, peer] }
    return node == peer || !isBroken && !has(isolating, on: node) && !has(isolating, on: peer)
  }

  private func followers(of leader: InputText, among nodes: [InputText]) -> Int {
    nodes.count { reaches(leader, $0, unless: [.raftPort, .diskFull]) }
  }

  func hasMajority(without stopped: [InputText]) -> Bool {
    let nodes = running.filter { !stopped.contains($0) }
    return nodes.contains { 2 * followers(of: $0, among: nodes) > members.count }
  }

  func removalArrives(isEphemeral: Bool) -> Bool {
    guard isEphemeral else {
      return hasMajority(without: [])
        && running.allSatisfy { followers(of: $0, among: running) == running.count }
    }
    if suffersFromStoppedMember, running != members { return false }
    return running.allSatisfy { node in
      running.allSatisfy { reaches(node, $0, unless: [.syncPort]) }
    }
  }

  // MARK: what the logs show

  var facts: Facts {
    var facts = Facts.sample(rows: [])
    facts.nodes = members.indices.map { SampleReports.node($0 + 1) }
    for index in members.indices { facts.nodes[index].version = (InputText(release), "banner") }
    for (index, fault) in faults.enumerated() {
      let (subject, isEphemeral) = instances[index]
      facts.nodeProblems.append(problem(of: fault, id: "d\(index)"))
      facts.wrongListings += [Facts.WrongListing].wrong(
        .stale, "service\(index)", hosts: index...index, during: 10..<100, isOver: false,
        by: .offlineNotReceived
      ).map {
        var row = $0
        row.cause = "d\(index)"
        return row
      }
      if showsKinds { facts.isEphemeral[subject.serviceOnly] = isEphemeral }
    }
    return facts
  }

  private func problem(of fault: Fault, id: String) -> Facts.NodeProblem {
    let (kind, start) = (fault.cause.definition.kind, Instant(SampleReports.start))
    var observed = NodeProblem(
      kind: kind, nodes: [], began: start, ended: start + 100_000, isOver: false, verdict: .proved)
    observed.cause = fault.cause
    var problem = Facts.NodeProblem(
      id: id, kind: kind, nodes: fault.nodes, interval: .init(from: SampleReports.start, to: nil),
      verdict: .proved)
    problem.origin = .observed(.init(problem: observed, nodes: fault.nodes, durationMs: 100_000))
    problem.memberCount = members.count
    return problem
  }
}
