/// How long nacoscope waits before it concludes something, in ms: Nacos's timers plus our own slack for busy hosts and
/// uncertain clocks.
///
/// Static members hold for every cluster; the others depend on the version or on the number of members.
package struct Tolerance: Sendable {
  private let timing: NacosTiming

  /// Clusters below three members get the tolerances of three, so that a short round leaves the same slack.
  package init(isV1: Bool = false, memberCount: Int = 3) {
    timing = NacosTiming(isV1: isV1, memberCount: max(3, memberCount))
  }

  // MARK: times of lines

  /// Lines about one moment can be this far apart, in different logs or on different nodes.
  package static let sameMoment: Int64 = 1_000
  /// Lines about one change can be this far apart if one of them is an access line.
  package static let sameRequest = NacosTiming.accessLogResolution + sameMoment
  /// A line that a request writes can lie this far outside the request's own period.
  package static let requestLine: Int64 = 50
  /// The longest time until a request is in the access log.
  package static let accessLogDelay = NacosTiming.accessLogFlush + sameRequest
  /// A running server from 2.0 on is never silent for longer.
  package static let logPause = NacosTiming.connectionCheck + sameMoment
  /// A log that is written regularly has no longer pauses, even on an idle 1.x node.
  package static let regularPause: Int64 = 8_000
  /// A node whose regular lines stop for this long has died, or its logs were copied too early.
  package static let deadNode: Int64 = 20_000

  // MARK: lists

  /// A list was rebuilt at most this long before the time that its line gives, and at most `listAfter` after it.
  package static let listBefore: Int64 = 60
  package static let listAfter: Int64 = 20
  /// The longest gap between the lists that a node rebuilds for one change; the next change is pushed much later.
  package static let oneChange: Int64 = 100
  /// A node rebuilds its list within this range after it logged a change.
  package static let listWindow = (NacosTiming.pushDelay - 100)...(NacosTiming.pushDelay + 250)
  /// The longest time from a client's line to the list that shows it, also on a busy host.
  package static let listRebuild = NacosTiming.pushDelay + sameMoment
  /// The longest time from a write to a rebuilt list on a node that receives it through Raft.
  package static let listAfterWrite = listRebuild + sameMoment

  // MARK: changes

  /// A list that a healthy node rebuilds this long after a request includes its change, on any version.
  package static let usualSync = Tolerance().late
  /// A change that a node shows later than this is late (docs/contributing/nacos.md, Delays).
  package var late: Int64 { timing.distroDelay + (timing.isV1 ? 3_000 : 2_000) }
  /// A node that has not shown a change after this time is lagging; a line that is missing needs a margin.
  package var lag: Int64 { late + Self.sameMoment }
  /// Nodes that differ for longer have missed a retry and a verification.
  package var split: Int64 { timing.distroRetry + NacosTiming.distroVerify + 2_000 }
  /// A removal for missing heartbeats comes at most this long after the last one.
  package static let beatExpiry = NacosTiming.beatExpiry + NacosTiming.beatCheck
  /// The lines about one expiry lie within this time, on all nodes.
  package static let oneExpiry = 3 * NacosTiming.beatCheck
  /// An offline state is deleted within this range after a node logged that its instance left.
  package static let metadataExpiry = (NacosTiming.metadataExpiry - usualSync)...lastMetadataExpiry
  private static let lastMetadataExpiry =
    NacosTiming.metadataExpiry + NacosTiming.metadataCheck + usualSync
  /// Failures that Nacos retries belong to one episode up to this gap; its slowest retry is that of a registry load.
  package static let retryGap = 2 * NacosTiming.distroLoadRetry

  // MARK: Raft

  /// A follower that hears nothing from its leader logs `start preVote` within this time.
  package static let preVote = 2 * NacosTiming.electionTimeout + NacosTiming.electionJitter
  /// The longest gap between the pre-votes of a node that still has no leader.
  package static let preVoteGap = 2 * (NacosTiming.electionTimeout + NacosTiming.electionJitter)
  /// Any node that lost its leader has logged that after this time: two election timeouts and a failed connect.
  package static let raftNotice = 2 * NacosTiming.electionTimeout + NacosTiming.raftRequestTimeout
  /// Elections settle within this time.
  package static let elections = 2 * raftNotice
  /// The longest gap between a leader's errors about a lost follower; `Replicator` logs only every tenth.
  package static let raftErrorGap = 8 * NacosTiming.raftRequestTimeout
  /// How long Raft may stay broken after the network works again, because its connections back off.
  package static let raftRecovery =
    ExternalTiming.grpcBackoff + NacosTiming.electionTimeout + sameMoment

  // MARK: members

  /// The longest time until the first report to a lost node fails.
  package var firstFailure: Int64 { timing.reportRound + NacosTiming.reportTimeout }
  /// One peer may notice a short pause this long after another saw it end.
  package var nextReporter: Int64 { timing.reportRound - NacosTiming.reportInterval }
  /// The longest gap between failed reports to a node that stays lost.
  package var reportGap: Int64 { 3 * timing.reportRound }
  /// The longest time until a node has dropped a lost peer.
  package var detection: Int64 { timing.memberDrop + NacosTiming.reportTimeout + Self.sameMoment }
  /// Losses that begin this close together belong to one fault, since each node notices it on its own schedule.
  package var oneFault: Int64 { detection + 5_000 }
  /// By how much `detection` exceeds that of three members, for which the limits of rules are given.
  package var extraDetection: Int64 { detection - Tolerance().detection }
  /// How long peers may still fail to reach a node that is back; a starting node answers slowly on a busy host.
  package static let recovery: Int64 = 45_000
  /// How long a node may run on after it was removed from the members; until then it is only leaving.
  package static let leaving: Int64 = 60_000
  /// A change of the members this close to a request may have moved its responsible node.
  package static let ownerChange = NacosTiming.beatExpiry

  // MARK: connections

  /// A node has dropped a silent connection after this time: it doubts it with a check, and waits for one answer.
  package static let silentConnection =
    NacosTiming.idleConnection + NacosTiming.connectionCheck + NacosTiming.pushTimeout + sameRequest

  /// How long the peers of a failed node keep its connections, including the rounds of their checks.
  package static let deadConnection = NacosTiming.clientExpiry + 20_000
  /// Clients notice a crash up to this long before the peers do.
  package static let reconnectBeforeLoss: Int64 = 15_000
  /// Clients notice a host that went silent up to this long after the peers do.
  package static let reconnectAfterLoss: Int64 = 90_000
  /// How long after a fault Nacos may delete an offline state: the client moves, its old copy expires, then its state.
  package static let offlineStateExpiry =
    reconnectAfterLoss + NacosTiming.clientExpiry + NacosTiming.metadataExpiry
  /// A client that lost its connection has made a new one, or failed again, within this time.
  package static let reconnect = 3 * NacosTiming.clientReconnect
  /// The time in a connection id comes from another clock, and may be off by this much.
  package static let connectionClock: Int64 = 60_000

  // MARK: starts and stops

  /// The longest start on a busy host.
  package static let longestStart: Int64 = 180_000
  /// A node of 2.0 has left 1.x mode within this time after all members are up.
  package static let oldMode = 12 * NacosTiming.upgradeCheck
  /// A node that serves an empty list from its old store does harm at once, so the next check only has to confirm the mode.
  package static let harmfulOldMode = NacosTiming.upgradeCheck
  /// The longest gap between two lines of one start when one only implies success.
  package static let oneStart: Int64 = 60_000
  /// A node logs harmless errors for this long after it is up (docs/contributing/nacos.md, Logs).
  package static let afterStart: Int64 = 30_000
  /// A node logs harmless errors for this long after its shutdown began.
  package static let afterStop: Int64 = 15_000
  /// The longest time from the first line of a shutdown to the last line of the process.
  package static let longestStop: Int64 = 30_000
  /// The longest gap between two runs of a container that keeps crashing: its back-off, and a minute to start.
  package static let crashLoop = ExternalTiming.containerBackoff + 60_000
  /// Clients are often stopped this long before their servers.
  package static let clientsLeave: Int64 = 15_000
}
