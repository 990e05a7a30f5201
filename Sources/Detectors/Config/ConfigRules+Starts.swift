import Cluster
import Events
import Primitives

extension ConfigRules {
  /// Detects applications that restart at regular intervals, such as a container that crashes before it registers.
  ///
  /// Spring Cloud asks for the bare name of the application at each start, and at once for that name with an extension.
  struct CrashLoopTracker: Sendable {
    private struct Application: Hashable {
      var node: NodeID
      var client: NameID
      var name: String
    }
    private struct StartSeries: Sendable {
      var client: String
      /// Time between the last two starts, in ms; 0 after the first.
      var pause: Int64 = 0
    }
    /// Recent requests for a configuration name without an extension.
    private var asked = BoundedTable<Application, Instant>("bare-config-requests")
    private var series = EpisodeTracker<Application, StartSeries>("application-starts")

    /// Longest gap between the requests without and with an extension, in ms.
    private static let requestWindowMs = OwnDuration.seconds(2)
    /// Longest interval between starts of a crashing container, including the time to fail, in ms.
    private static let longestPause = ExternalTiming.containerBackoff + OwnDuration.minutes(2)
    /// Minimum number of evenly spaced starts, high enough to rule out manual restarts.
    private static let minCount: Int64 = 10

    mutating func observe(_ event: Event, _ config: FetchedConfig, _ cluster: ClusterState) {
      let application = Application(node: event.node, client: event.peer, name: config.stem)
      guard config.name.count > application.name.count else {
        asked[application] = event.at
        return
      }
      guard let at = asked.removeValue(forKey: application), event.at - at <= Self.requestWindowMs
      else {
        return
      }
      if let (_, episode, before) = series.open[application] {
        let pause = event.at - episode.last
        if before.pause == 0 || abs(pause - before.pause) <= before.pause / 3 {
          series.open[application]?.episode.append(Citation(event))
          series.open[application]?.note.pause = pause
          return
        }
        series.close(application, minCount: Self.minCount)
      }
      series.begin(
        application, Citation(event), StartSeries(client: cluster.names.text(event.peer)))
    }

    var isIdle: Bool { asked.isEmpty && series.open.isEmpty }

    mutating func advance(to second: Instant) {
      asked.forget { second - $0 > Self.requestWindowMs }
      series.closeSilent(at: second, maxGapMs: Self.longestPause, minCount: Self.minCount)
    }

    mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {
      body(&asked.capacity)
      body(&series.capacity)
    }

    mutating func forget(_ retention: Retention) { series.forget(retention) }

    func findings(at now: Instant) -> [Finding] {
      series.all(minCount: Self.minCount).map { application, episode, series in
        var finding = Finding(
          .configFetchedRepeatedly, .warning, .likely, episode, at: episode.last,
          affected: [application.node], measured: [.pauseMs: series.pause], key: application.name,
          detail: series.client, variant: .starting)
        finding.healed = now - episode.last > 2 * series.pause
        return finding
      }
    }
  }
}
