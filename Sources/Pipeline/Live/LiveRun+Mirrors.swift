import Input
import Primitives
import Outputs

// Remote sources, which are read from local copies that can fall behind.
extension LiveRun {
  /// Records how up to date the copies are, and restarts the analysis if a source that it went on without is back.
  ///
  /// After a change of `isConnected`, the next poll must check all files. `isLast` ends the waiting for lost sources.
  package mutating func updateMirrors(_ states: [MirrorState], now: Int64, isLast: Bool = false) {
    if mirrors.update(states, now: now, mayHold: !isLast) { restartAfterGap() }
    markDisconnectedNodes()
  }

  /// Reads all logs again, because a timeline cannot go back to the lines of a source that it went on without.
  mutating func restartAfterGap() {
    let former = hasCaughtUp ? clock : formerClock
    restart()
    formerClock = former
  }

  /// The earliest time (UTC, ms) from which the analysis lacks a source; `Int64.min` if it lacks all of one.
  package var gapStart: Int64? {
    (Array(mirrors.gaps.values) + vanishedGaps.values + lagging.values.map(\.logEnd)).min()
  }

  /// The errors of remote sources without logs, which are reported at once because the address is probably wrong.
  var emptyMirrors: [InputError] {
    follow.unrecognised.filter { error in
      plan.sources.contains {
        $0.mirror != nil && [$0.path, $0.mirror?.text].contains(error.source)
      }
    }
  }

  func markDisconnectedNodes() {
    for (directory, time) in mirrors.gaps {
      let named = plan.sources.filter { $0.mirror == directory }.compactMap(\.node)
      let nodes =
        sources.filter { $0.mirror == directory }.map(\.run.node)
        + named.map { server(named: $0, writing: .unknown) }
      for node in nodes where !node.isNone {
        analyzer.disconnect(node, since: max(Instant(time), .distantPast))
      }
    }
  }

  /// Whether reading a source must wait until its copy is complete again.
  func awaitsMirror(_ index: Int) -> Bool {
    guard let directory = sources[index].mirror, mirrors.isIncomplete(directory) else {
      return false
    }
    // A restarted run needs the lines from before the interruption.
    return hasCaughtUp || mirrors.gaps[directory] == .min
  }

  /// Replaces the paths of the copies with the addresses of their sources.
  func hideMirrorPaths(in report: inout Facts) {
    for source in plan.sources {
      guard let directory = source.mirror else { continue }
      func shown(_ text: String) -> String {
        if text == directory.text { return source.path }
        return Path(text).relative(to: directory).map { "\(source.node ?? "")/\($0.text)" } ?? text
      }
      for index in report.inputProblems.indices {
        report.inputProblems[index].source = report.inputProblems[index].source.transformed(shown)
      }
      for index in report.skipped.indices {
        report.skipped[index].file = report.skipped[index].file.transformed(shown)
        report.skipped[index].original = report.skipped[index].original?.transformed(shown)
      }
    }
  }
}

extension RunOptions {
  /// The directory of the remote source's copy that contains a log; nil for a local log.
  func mirror(of stream: DiscoveredStream) -> Path? {
    sources.compactMap(\.mirror).first { stream.files.first?.path.relative(to: $0) != nil }
  }
}
