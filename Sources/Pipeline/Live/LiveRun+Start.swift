import Events
import Input
import Primitives

// Decides how much of the existing logs is read.
extension LiveRun {
  /// The local time in ms from which each node's logs are read, or nil to read everything.
  static func begins(of servers: [DiscoveredNode], ends: [String: Int64], _ plan: RunOptions)
    -> [String: Int64]?
  {
    if let since = plan.since { return ReadingStart(since, of: servers, plan).times }
    guard let lookback = plan.lookback else { return plan.resumed }
    // Applications have no saved position, because their lists are logged only when they change.
    return ends.mapValues { $0 - lookback }.merging(plan.resumed ?? [:]) { $1 }
  }
}

extension LogFollower {
  /// The smallest part of a file that a run skips when it resumes, in bytes; shorter ones are faster to read.
  private static let minResumedPrefixBytes: Int64 = 4 << 20

  /// Skips what is older than `begins` in the logs of the first poll.
  ///
  /// Without `--since` or a saved position, only whole files are skipped.
  mutating func skipOlderRecords(
    than begins: [String: Int64], of events: [FollowEvent], _ plan: RunOptions,
    _ probe: inout LogKindProbe
  ) {
    let isAsked = plan.since != nil
    let minPrefixBytes = plan.resumed != nil ? Self.minResumedPrefixBytes : isAsked ? 1 : .max
    for case .newStream(let id, let node, let stream) in events {
      let isOfApplication = isAsked && probe.verdict(on: stream).kind == .client
      guard let begin = isOfApplication ? ReadingStart(times: begins).ofApplications : begins[node]
      else { continue }
      skipRecords(of: id, before: begin, minPrefixBytes: minPrefixBytes)
    }
  }
}
