import Cluster
import Events
import Primitives

/// Detects `verify-loop`: the verification of one client fails repeatedly on one node.
///
/// Owners verify their clients every 5 s. A client fails once before its first sync (docs/contributing/nacos.md, Sync), and once if
/// a change races with a verification; failing in every round means that it is never repaired. Consumers are
/// unaffected, so this is a notice. Other rules report wrongly listed instances.
struct VerifyRules: EpisodeDetector {
  /// Longest gap between consecutive failures, in ms: two rounds plus delays on a busy host.
  var maxGapMs = 2 * NacosTiming.distroVerify + OwnDuration.seconds(3)
  /// Minimum number of failed rounds to report; six take half a minute.
  var minCount: Int64 = 6

  struct ClientOnNode: Hashable {
    var node: NodeID
    var client: ClientID
  }
  /// Episodes of failed verifications, each with the logged client id.
  var episodes = EpisodeTracker<ClientOnNode, String>("failed-verifications")

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    // `[DISTRO-VERIFY-FAILED]` is the first line of every failure; the next one names the peer.
    guard event.kind == .verifyDiffers, !event.client.isNone,
      cluster.runsNormally(event.node, at: event.at)
    else { return }
    let key = ClientOnNode(node: event.node, client: event.client)
    if let last = episodes.open[key]?.episode.last, event.at - last <= maxGapMs {
      // Two lines of one round are one failure.
      if event.at - last > Tolerance.sameMoment {
        episodes.open[key]?.episode.append(Citation(event))
      }
    } else {
      episodes.begin(key, Citation(event), cluster.names.text(event.client))
    }
  }

  mutating func advance(to second: Instant, _ cluster: ClusterState) {
    episodes.closeSilent(at: second, maxGapMs: maxGapMs, minCount: minCount, isHealthy: true)
  }

  func findings(at now: Instant) -> [Finding] {
    episodes.all(minCount: minCount).map { key, episode, client in
      Finding(
        .verifyLoop, .notice, .proved, episode, at: now,
        subject: Finding.Subject(client: key.client), affected: [key.node], key: client,
        detail: client)
    }.inOrder()
  }
}

extension RuleDescriptor {
  static let verifyLoop = RuleDescriptor(
    .verifyLoop, about: .nodes, severities: [.notice], detector: VerifyRules.self,
    events: [.verifyDiffers, .verifyInvalid, .verifyResent], consequence: .ofNodes,
    needs: [.distro],
    limits: [RuleLimit("least", \VerifyRules.minCount)])
}
