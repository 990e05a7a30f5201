extension ConfigRules {
  /// Detects applications that restart at regular intervals, such as a container that crashes before it registers.
  ///
  /// Spring Cloud asks for the bare name of the application at each start, and at once for that name with an extension.
  struct Starts: Sendable {
    private struct Application: Hashable {
      var node: NodeID
      var client: NameID
      var name: String
    }
    private struct Series: Sendable {
      var client: String
      /// Time between the last two starts, in ms; 0 after the first.
      var pause: Int64 = 0
    }
    /// Recent requests for a configuration name without an extension.
    private var asked: [Application: Instant] = [:]
    private var series = Episodes<Application, Series>()

    /// Longest gap between the requests without and with an extension, in ms.
    private static let asking: Int64 = 2_000
    /// Longest interval between starts of a crashing container, in ms: up to 5 min of back-off plus the time to fail.
    private static let longestPause: Int64 = 420_000
    /// Minimum number of evenly spaced starts, high enough to rule out manual restarts.
    private static let least: Int64 = 10

    mutating func observe(_ event: Event, _ config: FetchedConfig, _ world: World) {
      let application = Application(node: event.node, client: event.peer, name: config.stem)
      guard config.name.count > application.name.count else {
        if asked.count < ConfigRules.most { asked[application] = event.at }
        return
      }
      guard let at = asked.removeValue(forKey: application), event.at - at <= Self.asking else {
        return
      }
      if let (_, episode, before) = series.open[application] {
        let pause = event.at - episode.last
        if before.pause == 0 || abs(pause - before.pause) <= before.pause / 3 {
          series.open[application]?.episode.append(Citation(event))
          series.open[application]?.note.pause = pause
          return
        }
        series.close(application, least: Self.least)
      }
      guard series.open.count < ConfigRules.most else { return }
      series.begin(application, Citation(event), Series(client: world.names.text(event.peer)))
    }

    mutating func advance(to second: Instant) {
      asked = asked.filter { second - $0.value <= Self.asking }
      series.closeSilent(at: second, apart: Self.longestPause, least: Self.least)
    }

    func findings(at now: Instant) -> [Finding] {
      series.all(least: Self.least).map { application, episode, series in
        var finding = Finding(
          .configFetchedRepeatedly, .warning, .likely, episode, at: episode.last,
          affected: [application.node], measured: ["pauseMs": series.pause], key: application.name,
          detail: series.client, variant: .starting)
        finding.healed = now - episode.last > 2 * series.pause
        return finding
      }
    }
  }
}
