import Arguments
import Console
import Following
import Outputs
import Pipeline
import Remote

/// Selects the settings of the modules that fetch and follow logs.
extension Options {
  func followSettings(_ processEnvironment: ProcessEnvironment) -> FollowSettings {
    var settings = FollowSettings()
    (settings.mirrors, settings.api, settings.alerts) = (mirrors, api, alerts)
    (settings.hasLogs, settings.hasFiles) = (!sources.isEmpty, !files.isEmpty)
    (settings.followsFromNow, settings.writesJSONLines) = (followsFromNow, writesJSONLines)
    (settings.stateDirectory, settings.clusterName) = (stateDirectory, cluster?.name)
    (settings.overMs, settings.untilIdleMilliseconds) = (overMs, untilIdleMilliseconds)
    settings.verbosity = verbosity
    settings.checkNodeNames = {
      IneffectiveOptionWarnings.warn(self, nodes: $0, processEnvironment)
    }
    settings.checkLimits = {
      IneffectiveOptionWarnings.warn(self, limitsOn: $0, processEnvironment)
    }
    return settings
  }

  func remoteSettings(_ processEnvironment: ProcessEnvironment) -> RemoteSettings {
    var settings = RemoteSettings()
    (settings.kubeContext, settings.container, settings.follows) = (kubeContext, container, follows)
    (settings.showsProgress, settings.verbosity) = (showsProgress, verbosity)
    settings.maxAgeMinutes = remoteMinutes(now: processEnvironment.now * 1_000)
    return settings
  }

  /// The maximum age of files to fetch, in minutes: the shortest lead before `--since`, or six hours by default.
  private func remoteMinutes(now: Int64) -> Int64 {
    // The logs may be written in any zone, unless one is given for all.
    let isGiven = zones.contains { $0.node == nil }
    let east = Int64(isGiven ? zones.map(\.minutesEast).max() ?? 0 : 14 * 60) * 60_000
    let back: Int64 =
      switch since ?? until {
      case .instant(let moment): now - moment
      case .local(let written): now - written + east
      case .before(let length): length
      case .timeOfDay: 86_400_000
      case nil: 0
      }
    let leadMs = ReadingStart.minLeadMs(forFollow: follows && status == nil)
    return max(0, back) / 60_000 + (since == nil ? 360 : leadMs / 60_000 + 1)
  }
}
