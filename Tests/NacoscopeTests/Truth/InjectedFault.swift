import Cluster

/// A fault that the recorder caused in a cluster.
struct InjectedFault {
  /// The node problems that describe it correctly; empty if only a client was affected.
  var kinds: [NodeProblem.Kind]
  var nodes: Set<String>
  var from: Int64
  var to: Int64
  /// False if it was too short or too mild to be sure to show in the logs.
  var mustBeReported: Bool

  static func all(in rows: [Truth.Row], end: Int64) -> [InjectedFault] {
    var faults: [InjectedFault] = []
    var lastLink: Int64 = 0
    for row in rows {
      func next(where ends: (Truth.Row) -> Bool) -> Int64 {
        rows.first { $0.t > row.t && ends($0) }?.t ?? end
      }
      let nodes = Set(row.node.map { [Truth.node($0)] } ?? [])
      switch row.op {
      case "node-pause":
        let to = next { $0.op == "node-resume" && $0.node == row.node }
        faults.append(
          InjectedFault(
            kinds: [.paused], nodes: nodes, from: row.t, to: to, mustBeReported: to - row.t > 6_000)
        )
      case "node-kill":
        let to = next { $0.poll == row.node && $0.status == 200 }
        faults.append(
          InjectedFault(kinds: [.down], nodes: nodes, from: row.t, to: to, mustBeReported: true))
      case "link" where row.t - lastLink > 1_000:
        // The links that are changed within a second are one fault.
        lastLink = row.t
        let links = rows.filter { $0.op == "link" && (row.t...row.t + 1_000).contains($0.t) }
        faults.append(InjectedFault(row, links: links, to: next { $0.op == "heal" }))
      default: break
      }
    }
    return faults
  }
}

extension InjectedFault {
  private init(_ first: Truth.Row, links: [Truth.Row], to: Int64) {
    self.init(kinds: [], nodes: [], from: first.t, to: to, mustBeReported: false)
    let pairs: [Set<String>] = links.map { Set([$0.src, $0.dst].compactMap { $0 }) }
    guard pairs.joined().allSatisfy({ $0.hasPrefix("n") }) else { return }
    // Both ends of a single link, or the node that all links have in common.
    nodes = Set(pairs.reduce(pairs[0]) { $0.intersection($1) }.map(Truth.node))
    // Without its main port, a node is cut off.
    let closesOnePort = first.ports.map { !$0.contains(8848) } ?? false
    kinds = closesOnePort ? [.portClosed] : nodes.count == 1 ? [.cutOff, .unreachable] : [.link]
    if first.delayMs != nil { kinds += [.slow, .lossy] }
    mustBeReported = to - from >= 15_000 && first.delayMs ?? .max >= 1_500
  }
}
