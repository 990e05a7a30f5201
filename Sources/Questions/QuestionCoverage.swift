import Analysis
import Diagnosis
package import Primitives

/// What the answer of `sync` or `heartbeats` amounts to.
package enum QuestionOutcome: String, Sendable {
  case clear
  /// A change was late, or an instance came back.
  case found
  /// Nothing was found, but logs are missing that could have shown something.
  case incomplete
  /// The input cannot answer the question at all.
  case unknown
}

/// What the input lacks for a complete answer of `sync` or `heartbeats`.
package struct QuestionCoverage {
  /// The servers of which some log was read.
  package let servers: [InputText]
  /// Requests and heartbeats that these servers received cannot be seen.
  package let nodesWithoutAccessLog: [InputText]
  /// True if the facts have only a part of the requests or wrong listings.
  package let isTruncated: Bool
  package let isComplete: Bool

  package var hasAccessLog: Bool { nodesWithoutAccessLog.count < servers.count }

  init(_ facts: Facts) {
    let nodes = facts.input.logs == .applications ? [] : facts.nodes.filter { !$0.logs.isEmpty }
    servers = nodes.map(\.id)
    nodesWithoutAccessLog = nodes.filter { node in
      !node.logs.contains { $0.log == LogKind.access.name && $0.bytes > 0 }
    }.map(\.id)
    isTruncated = ["operations", "wrongListings"].contains { facts.omittedCounts[$0] != nil }
    let hasAllFiles = facts.inputProblems.isEmpty && facts.unreadMemberCount == 0
    isComplete =
      hasAllFiles && nodesWithoutAccessLog.isEmpty && facts.input.logs == .servers && !isTruncated
      && facts.connectionsWithoutListing.isEmpty
  }
}
