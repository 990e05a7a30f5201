package import Console
package import NacosAPI
package import Outputs
package import Remote

/// The settings of `follow`, `status --timeout` and `status --watch`, beyond those of the analysis.
package struct FollowSettings {
  /// The growing copies of the remote sources; nil without any.
  package var mirrors: RemoteMirrors?
  /// Nil without a `nacos://` source.
  package var api: APISettings?
  /// Whether any source has logs, and whether reports are written to files.
  package var (hasLogs, hasFiles) = (true, false)
  package var (followsFromNow, writesJSONLines) = (false, false)
  package var stateDirectory, clusterName: String?
  /// The receivers as typed, whose addresses must be treated as secrets.
  package var alerts: [String] = []
  /// The delay from which a change is reported as late, and the idle time after which the run ends.
  package var overMs, untilIdleMilliseconds: Int64?
  package var verbosity = Verbosity.normal
  /// Each is called once, when the nodes or their first report are known, to warn of options without effect.
  package var checkNodeNames: ([String]) -> Void = { _ in }
  package var checkLimits: (Facts) -> Void = { _ in }

  package init() {}

  /// False on a terminal, and with `--until-idle`, where cron would mail every line.
  func runsAsService(_ processEnvironment: ProcessEnvironment) -> Bool {
    !processEnvironment.errIsTerminal && untilIdleMilliseconds == nil
  }
}
