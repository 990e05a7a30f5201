package import Input

/// How up to date the local copy of a remote source is.
package struct MirrorState: Sendable {
  package let directory: Path
  /// The copy has all lines that were written before this monotonic time in ms; nil if it never was complete.
  package let completeAt: Int64?
  /// False while the connection is lost or a backlog is being copied.
  package let isConnected: Bool

  package init(directory: Path, completeAt: Int64?, isConnected: Bool) {
    self.directory = directory
    self.completeAt = completeAt
    self.isConnected = isConnected
  }
}

/// Decides how long a live run waits for the copies of remote logs.
///
/// The analysis stays behind the oldest copy, so a short interruption only delays it. After `maxHoldMs` it continues
/// without that source, which then has a gap until it is connected again.
struct MirrorProgress {
  static let maxHoldMs: Int64 = 10_000
  /// Enough to cover the time between a request to a node and its answer.
  private static let maxSamples = 256

  /// The log time (UTC, ms) from which each source with a gap is unavailable; `Int64.min` if it never was available.
  private(set) var gaps: [Path: Int64] = [:]
  private var states: [Path: MirrorState] = [:]
  /// The log time that corresponds to each copy's `completeAt`.
  private var completeUntil: [Path: Int64] = [:]
  /// The log time at recent polls, oldest first; replayed logs advance faster than this machine's clock.
  private var samples: [(now: Int64, logTime: Int64)] = []

  /// Records the states of all copies, and returns whether a gap has ended.
  mutating func update(_ all: [MirrorState], now: Int64, mayHold: Bool) -> Bool {
    for state in all where state.isConnected {
      completeUntil[state.directory] = state.completeAt.flatMap(logTime)
    }
    states = Dictionary(all.map { ($0.directory, $0) }) { $1 }
    let count = gaps.count
    gaps = gaps.filter { states[$0.key]?.isConnected == false }
    let hasGapEnded = gaps.count < count
    for state in all where !state.isConnected && gaps[state.directory] == nil {
      if mayHold, let at = state.completeAt, now - at <= Self.maxHoldMs { continue }
      gaps[state.directory] = completeUntil[state.directory] ?? .min
    }
    return hasGapEnded
  }

  mutating func record(logTime time: Int64?, now: Int64) {
    guard let time, !states.isEmpty else { return }
    if samples.count == Self.maxSamples { samples.removeFirst() }
    samples.append((now, time))
    for (directory, state) in states where completeUntil[directory] == nil {
      completeUntil[directory] = state.completeAt.flatMap(logTime)
    }
  }

  private func logTime(at moment: Int64) -> Int64? {
    (samples.last { $0.now <= moment } ?? samples.first).map { $0.logTime + moment - $0.now }
  }

  /// The log time up to which all copies without a gap are complete.
  var watermark: Int64 {
    states.keys.reduce(.max) { gaps[$1] == nil ? min($0, completeUntil[$1] ?? .max) : $0 }
  }

  /// Whether a copy may have only some of the files of a backlog, or a part of a record.
  func isIncomplete(_ directory: Path) -> Bool { states[directory]?.isConnected == false }
}
