import Input
import Primitives

/// A server of which no local log file is left, because its directory was deleted, moved or unmounted.
struct VanishedNode {
  let directory: Path
  let since: LiveRun.PollTime
  /// False while the analysis still waits for the files, as it does for the copy of a remote source.
  var hasGap = false
}

// Local logs that vanish are treated like those of a remote source whose connection is lost.
extension LiveRun {
  /// The servers whose logs no longer arrive although they are not remote, with this machine's time in ms of the loss.
  package var vanishedNodes: [(node: String, directory: String, since: Int64)] {
    vanished.sorted { $0.key < $1.key }.map {
      ($0, $1.directory.text, $1.since.wall ?? $1.since.now)
    }
  }

  /// The times (UTC, ms) from which the analysis goes on without a vanished node.
  var vanishedGaps: [String: Int64] {
    Dictionary(
      uniqueKeysWithValues: vanished.filter(\.value.hasGap).keys.map { ($0, logEnd(of: $0)) })
  }

  /// The time (UTC, ms) up to which the logs of all nodes that the analysis waits for are complete.
  var watermark: Int64 {
    vanished.reduce(mirrors.watermark) { $1.value.hasGap ? $0 : min($0, logEnd(of: $1.key)) }
  }

  /// Compares the servers with the files of the last listing, and returns whether a gap has ended.
  mutating func updateVanishedNodes(_ moment: PollTime) -> Bool {
    var hasGapEnded = false
    for (node, logs) in Dictionary(grouping: sources.filter { isOfServer($0) }, by: \.node) {
      let hasFiles = logs.contains {
        $0.mirror != nil || $0.pipe != nil || follow.hasFiles($0.run.id)
      }
      if hasFiles, let former = vanished.removeValue(forKey: node) {
        hasGapEnded = hasGapEnded || former.hasGap
        errors.removeAll {
          $0.kind == .notFound && (try? SystemCalls.status(of: Path($0.source))) != nil
        }
      } else if !hasFiles, vanished[node] == nil {
        let directory = logs.map { follow.stream($0.run.id).directory }.min()
        vanished[node] = directory.map { VanishedNode(directory: $0, since: moment) }
      }
    }
    return hasGapEnded
  }

  /// Goes on without the nodes that have been gone for too long, and keeps the rules from judging their silence.
  mutating func markVanishedNodes(now: Int64, isLast: Bool = false) {
    for (node, loss) in vanished where isLast || now - loss.since.now > MirrorProgress.maxHoldMs {
      vanished[node]?.hasGap = true
      let server = server(named: node, writing: .unknown)
      guard !server.isNone else { continue }
      analyzer.disconnect(server, since: max(Instant(logEnd(of: node)), .distantPast))
    }
  }

  /// The time (UTC, ms) of a server's newest line; `Int64.min` if the analysis was restarted without its files.
  private func logEnd(of node: String) -> Int64 {
    sources.indices.filter { sources[$0].node == node && isOfServer(sources[$0]) }.map { utc($0) }
      .max() ?? .min
  }
}
