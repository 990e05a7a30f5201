package import Events
import Primitives

/// A kind of line that shows a cause, or excludes one that looks like it.
package enum DecidingLine: Sendable {
  /// A member report or a sync to one of the nodes failed.
  case inboundFailure
  /// One from them failed, so they were running.
  case outboundFailure
  case raftFailure
  /// A sync from or to one of the nodes worked meanwhile.
  case syncSuccess
  /// One between two other nodes did.
  case othersSuccess
  /// The first evidence in the node's own logs, such as the line after a stall.
  case ownEvidence
}

extension NodeCause {
  /// The lines that a reader needs: first the failure, then what excludes the nearest look-alike.
  ///
  /// A cause without any has only evidence of its own, such as the error of a full disk.
  package var decidingLines: [DecidingLine] {
    switch self {
    case .raftPort: [.raftFailure, .syncSuccess, .raftFailure]
    case .cut, .split, .allLinks: [.inboundFailure, .outboundFailure, .othersSuccess, .raftFailure]
    case .syncPort, .identity: [.inboundFailure, .outboundFailure]
    case .link, .oneWay, .lossy, .slowLink, .repeatedCuts:
      [.inboundFailure, .syncSuccess, .outboundFailure]
    case .pause, .host, .longCollection, .cpu, .heapFull: [.ownEvidence, .inboundFailure]
    case .restart, .outOfFiles, .diskFull, .lostLog, .database, .nameLookup, .clientsCut,
      .majorityLost, .outsideGroup, .changedAddress, .memberList, .oldMode:
      []
    }
  }
}

extension Links {
  /// The lines that decide the cause of a problem, as far as the logs have them, and the first direction that fails.
  package func decidingLines(of problem: NodeProblem) -> (lines: [Citation], failing: Direction?) {
    let nodes = problem.nodes
    let period = problem.began...max(problem.began, problem.repairedAt ?? problem.ended)
    var cited: [Direction] = []
    func isCited(_ link: Direction) -> Bool {
      cited.contains(link) || cited.contains(Direction(from: link.to, to: link.from))
    }
    // A failure on another link shows that the node is at fault, and not one of its links.
    func failure(in table: LinkTable, where fits: (Direction) -> Bool) -> [Citation] {
      let all = table.directions.filter { !$0.to.isNone && fits($0) && !cited.contains($0) }
        .compactMap { link in table[link].outages(in: period).first.map { (link: link, outage: $0) }
        }
      let first = all.sorted(
        on: { (isCited($0.link) ? 1 : 0, $0.outage.isInferred ? 1 : 0, $0.outage.from) }, by: <
      ).first
      guard let first else { return [] }
      cited.append(first.link)
      return [first.outage.line]
    }
    func touches(_ direction: Direction) -> Bool {
      nodes.contains(direction.from) || nodes.contains(direction.to)
    }
    var lines: [Citation] = []
    for kind in problem.cause?.decidingLines ?? [] {
      switch kind {
      case .inboundFailure: lines += failure(in: observations.distroLinks) { nodes.contains($0.to) }
      case .outboundFailure:
        lines += failure(in: observations.distroLinks) { direction in
          nodes.contains(direction.from) && !lines.contains { $0.node == direction.from }
        }
      case .raftFailure: lines += failure(in: observations.raftLinks, where: touches)
      case .syncSuccess, .othersSuccess:
        // A success at either end may lie outside the fault.
        let slack = min(Tolerance.raftNotice, (period.upperBound - period.lowerBound) / 4)
        let middle = (period.lowerBound + slack)...(period.upperBound - slack)
        let table =
          problem.cause == .raftPort ? observations.syncsWhileRaftFails : observations.distroLinks
        let links = table.directions.filter { touches($0) == (kind == .syncSuccess) }
        func firstSuccess(on links: [Direction]) -> Citation? {
          links.compactMap { table[$0].firstSuccess(in: middle) }.min { $0.at < $1.at }
        }
        // Only a success between the same nodes excludes a fault of their link.
        let found = firstSuccess(on: links.filter(isCited)) ?? firstSuccess(on: links)
        lines += [found].compactMap(\.self)
      case .ownEvidence: lines += problem.evidence.filter { nodes.contains($0.node) }.prefix(2)
      }
    }
    return (lines, cited.first)
  }
}
