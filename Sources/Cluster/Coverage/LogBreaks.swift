import Events
package import Primitives

/// Finds the times for which the logs of a running server are silent or absent: sleeps, and files that were not read.
package final class LogBreaks {
  /// The periods in which no server logged anything although one should have, in time order.
  private(set) var sleeps: [Range<Instant>] = []
  /// The latest line of any server, and the time since which they have written without a pause.
  private var (lastLine, steadySince) = (Instant.distantFuture, Instant.distantFuture)
  private var lastRhythmicLine = Instant.distantPast
  /// The logs that timers or heartbeats fill.
  private static let rhythmicLogs = Coverage.connectionCheckLogs + [.config, .remote, .access]
  /// The starts of the sleeps that a server has logged as a pause.
  private var loggedPauses: Set<Instant> = []
  /// The first line of each node's access log in the latest second that has one.
  private(set) var lastAccessLines: NodeTable<Citation?>
  /// For the logs that lack files: those whose time has not come yet.
  private var missingFiles: [SourceID: ArraySlice<MissingFile>] = [:]

  /// The lines that begin the last second of naming-server.log before a missing file.
  private var beforeMissingFile: [NodeID: Citation] = [:]

  /// A rotated file's name, and the timestamps of the lines before and after it, as written.
  package typealias MissingFile = (name: String, after: Int64, before: Int64)

  init(nodeCount: Int) {
    lastAccessLines = NodeTable(repeating: nil, nodeCount: nodeCount)
  }

  /// Declares the files that are missing between those of a log, oldest first.
  package func expect(_ files: [MissingFile], in source: SourceID) {
    if !files.isEmpty { missingFiles[source] = files[...] }
  }

  /// Records the first line of a log in each second.
  func record(_ event: Event, _ cluster: ClusterState) {
    guard !SyntheticTime.holds(event.at.milliseconds), !event.flags.contains(.late) else { return }
    recordSleep(before: event.at, cluster)
    if Self.rhythmicLogs.contains(event.log) { lastRhythmicLine = event.at }
    if !missingFiles.isEmpty { recordMissingFile(after: event, cluster) }
    if event.log == .access { lastAccessLines[event.node] = Citation(event) }
    cluster.owedLines.record(event, cluster)
  }

  package func hasJustWoken(at time: Instant) -> Bool {
    sleeps.last.map { time - $0.upperBound <= Self.pauseNoticeMs } ?? false
  }

  /// Records a line in which a server says that it has just stood still.
  ///
  /// The task that notices it runs only now and then, so the line covers all sleeps since its last run.
  package func recordPause(loggedAt time: Instant) {
    var (awakeMs, next): (Int64, Instant) = (0, time)
    for sleep in sleeps.reversed() {
      awakeMs += next - sleep.upperBound
      guard awakeMs <= Self.pauseNoticeMs else { return }
      loggedPauses.insert(sleep.lowerBound)
      next = sleep.lowerBound
    }
  }

  /// Records a line that shows a pause if it directly follows a sleep: the server's own checks have found the time gone.
  func recordCheck(_ event: Event, _ cluster: ClusterState) {
    guard let sleep = sleeps.last, event.at - sleep.upperBound <= Tolerance.regularPause else {
      return
    }
    let isOverdue =
      switch event.kind {
      case .connectionsChecked: event.silentClientCount > 0
      case .raftStepDown: true
      default:
        cluster.clocks.silence(event) ?? 0
          > max(sleep.upperBound - sleep.lowerBound, Tolerance.beatExpiry)
      }
    if isOverdue { loggedPauses.insert(sleep.lowerBound) }
  }

  /// HikariCP checks the clock every 30 s.
  private static let pauseNoticeMs = OwnDuration.seconds(30) + Tolerance.regularPause

  func isLoggedPause(_ sleep: Range<Instant>) -> Bool { loggedPauses.contains(sleep.lowerBound) }

  private func recordSleep(before time: Instant, _ cluster: ClusterState) {
    defer { lastLine = time }
    guard time - lastLine > Tolerance.regularPause else {
      return steadySince = min(steadySince, time)
    }
    defer { steadySince = time }
    // If those logs did not resume after the last silence, they had just ended before the others.
    if time - lastLine > Tolerance.deadNode, let last = sleeps.last,
      lastRhythmicLine < last.upperBound
    {
      sleeps.removeLast()
    }
    guard lastLine - lastRhythmicLine <= Tolerance.deadNode else { return }
    // Without a timer, the clients may just have left; a running server logs their expiry within a minute.
    let wasSteady = lastLine - steadySince >= IdlePeriods.minDurationMs
    let hasTimer = cluster.servers.contains {
      cluster.coverage.hasRegularLines(on: $0) || cluster.coverage.logsPeerReports(on: $0)
    }
    let isSleep =
      hasTimer
      ? time - lastLine > Tolerance.deadNode
      : wasSteady && time - lastLine > IdlePeriods.minDurationMs
    // More lines may have followed within the second of the last.
    if isSleep { sleeps.append((lastLine + Tolerance.sameMoment)..<time) }
  }

  /// Records the hole with the last second before it, because rules conclude from its silence long before it ends.
  private func recordMissingFile(after event: Event, _ cluster: ClusterState) {
    let written = event.at.milliseconds + cluster.clocks.ahead(event.node)
    while let file = missingFiles[event.evidence.source]?.first,
      file.after - written < Tolerance.sameRequest
    {
      missingFiles[event.evidence.source]?.removeFirst()
      cluster.interruptions.recordHole(
        in: event.log, on: event.node, from: event.at + (file.after - written) + 1,
        until: event.at + (file.before - written), missingFile: file.name)
      if event.log == .namingServer { beforeMissingFile[event.node] = Citation(event) }
    }
  }

  /// Ends what a node is known to hold, once its last lines before a missing file have been applied.
  func advance(_ cluster: ClusterState) {
    for (node, line) in beforeMissingFile where cluster.now - line.at > Tolerance.sameRequest {
      beforeMissingFile[node] = nil
      cluster.forgetHoldings(of: node, at: line)
    }
  }

  func forget(before horizon: Instant) {
    // The last sleep before the horizon still ends what older lines showed.
    sleeps.removeFirst(max(0, sleeps.partitioningIndex { $0.upperBound >= horizon } - 1))
    loggedPauses.formIntersection(sleeps.map(\.lowerBound))
  }
}
