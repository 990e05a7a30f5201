import Cluster
import Events
import Primitives

extension PushRules {
  /// Hosts that do not answer pushes over UDP (`PushService`).
  ///
  /// A failed push names its subscriber by IP and port, an answer only by IP. Every exiting subscriber leaves some
  /// pushes unanswered, and its successor has another port, so only a port that keeps failing indicates a live
  /// subscriber that gets nothing.
  struct UDPPushTracker: Sendable {
    private struct SubscriberHost: Sendable {
      var text: String
      /// The time of the first failed push to each of the host's recent subscribers.
      var subscribers: [(name: NameID, since: Instant)] = []
      var isAlive = false
      /// True if the host has answered the current server process, which proves that it is reachable.
      var hasAnswered: Bool
    }
    private var hosts = EpisodeTracker<PushTarget, SubscriberHost>("udp-failures")
    private var answers = BoundedTable<PushTarget, Instant>("udp-answers")
    /// The time at which Nacos last rejected an answer from each port as late.
    ///
    /// It also does so if the answer comes from another address, as with NAT, and then logs a delivered push as failed.
    private var latePorts: [UInt16: Instant] = [:]

    /// Maximum number of subscribers tracked per host.
    private static let subscribers = 32
    /// A failure this close to the end of the logs counts as ongoing, in ms.
    ///
    /// The time is long because only changes are pushed.
    private static let lately = OwnDuration.hours(1)

    mutating func failed(
      _ event: Event, maxGapMs apart: Int64, lasting: Int64, _ cluster: ClusterState
    ) {
      let address = cluster.names.text(event.name).split(separator: ",")
      let answer = address.dropFirst().first.flatMap { UInt16($0) }.flatMap { latePorts[$0] }
      if let answer, event.at - answer <= lasting { return }
      let text = String(address.first ?? "")
      let target = PushTarget(node: event.node, name: cluster.names.name(text))
      let hasAnswered = answers[target].map { $0 >= cluster.nodes[event.node].processStart } == true
      hosts.extend(
        target, Citation(event), maxGapMs: apart,
        or: SubscriberHost(text: text, hasAnswered: hasAnswered))
      guard var host = hosts.open[target]?.note else { return }
      if let known = host.subscribers.first(where: { $0.name == event.name }) {
        host.isAlive =
          host.isAlive || cluster.idlePeriods.awake(from: known.since, to: event.at) >= lasting
      } else {
        host.subscribers = host.subscribers.suffix(Self.subscribers - 1) + [(event.name, event.at)]
      }
      hosts.open[target]?.note = host
    }

    mutating func answered(_ event: Event, _ cluster: ClusterState) {
      guard !event.name.isNone else {
        let port =
          event.peer.isNone ? nil : cluster.names.text(event.peer).split(separator: ":").last
        if let port = port.flatMap({ UInt16($0) }) { latePorts[port] = event.at }
        return
      }
      let target = PushTarget(node: event.node, name: event.name)
      answers[target] = event.at
      guard let host = hosts.open[target]?.note else { return }
      hosts.heal(target, by: Citation(event), minCount: host.isAlive ? 1 : .max)
    }

    var hasFailures: Bool { !hosts.open.isEmpty }

    /// Treats a successful push as an answer, since 2.x does not log answers.
    mutating func succeeded(_ event: Event, _ cluster: ClusterState) {
      guard !hosts.open.isEmpty, hosts.open[PushTarget(node: event.node, name: event.name)] != nil
      else { return }
      answered(event, cluster)
    }

    mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
      body(&hosts.capacity)
      body(&answers.capacity)
    }

    mutating func forget(_ retention: Retention) {
      hosts.forget(retention)
      answers.forget { $0 < retention.limit }
    }

    func findings(at now: Instant, minCount least: Int64) -> [Finding] {
      hosts.all().filter { $0.note.isAlive && $0.episode.count >= least }.map {
        target, episode, host in
        let goesOn =
          episode.healedAt == nil && !host.hasAnswered && now - episode.last <= Self.lately
        // The subscribers ask for their lists every 10 s all the same.
        var finding = Finding(
          .pushFailed, .warning, goesOn ? .likely : .proved, episode, at: episode.last,
          affected: [target.node], key: host.text, detail: host.text,
          variant: host.text.hasPrefix("127.") ? .loopback : .udp)
        if episode.healedAt == nil, !goesOn { finding.healed = nil }
        return finding
      }
    }
  }
}
