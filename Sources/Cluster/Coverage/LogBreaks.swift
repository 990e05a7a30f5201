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
  /// The time of the last line of each node's naming-server.log, indexed by node id.
  private var lastNamingLines: NodeTable<Instant>
  /// For the logs that lack files: those whose time has not come yet.
  private var missingFiles: [SourceID: ArraySlice<MissingFile>] = [:]

  /// A rotated file's name, and the timestamps of the lines before and after it, as written.
  package typealias MissingFile = (name: String, after: Int64, before: Int64)

  init(nodeCount: Int) {
    lastNamingLines = NodeTable(repeating: .distantFuture, nodeCount: nodeCount)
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
    guard let hole = missingDays(before: event, cluster) else { return }
    cluster.interruptions.recordHole(
      in: event.log, on: event.node, from: hole.lowerBound, until: hole.upperBound)
  }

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
    let isSleep =
      cluster.servers.contains(where: cluster.coverage.hasRegularLines)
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
    }
  }

  /// The local days without a line of naming-server.log.
  ///
  /// Each has a file of its own, so a quiet day looks like one that was not copied.
  private func missingDays(before event: Event, _ cluster: ClusterState) -> Range<Instant>? {
    guard event.log == .namingServer else { return nil }
    let previous = lastNamingLines[event.node]
    lastNamingLines[event.node] = event.at
    guard event.at - CivilCalendar.day > previous else { return nil }
    func midnight(before time: Instant) -> Instant {
      time - (time.milliseconds + cluster.clocks.ahead(event.node)) % CivilCalendar.day
    }
    let (first, last) = (midnight(before: previous) + CivilCalendar.day, midnight(before: event.at))
    return first < last ? first..<last : nil
  }

  func forget(before horizon: Instant) {
    // The last sleep before the horizon still ends what older lines showed.
    sleeps.removeFirst(max(0, sleeps.partitioningIndex { $0.upperBound >= horizon } - 1))
  }
}
