/// Detects that a stream is still delivering old lines.
///
/// `tail` prints its files one after the other, and `kubectl logs` its pods. Judged in between, the logs that are still
/// to come would look silent. Old lines show in timestamps that advance faster than real time.
struct BacklogDetector {
  private struct Progress {
    /// The newest timestamp at the last update, and the monotonic time at which it arrived.
    var known: (timestamp: Int64, at: Int64)?
    /// The first and the newest timestamp since the last update.
    var arrived: (first: Int64, newest: Int64)?
  }

  /// How long after the last old line a backlog counts as complete, in ms.
  private static let pauseMs: Int64 = 2_000
  /// How long a stream may need for its first line, as for a login, in ms.
  private static let startMs: Int64 = 5_000
  /// How far a current line may be behind the newest one, in ms; an access log is flushed every ten seconds.
  private static let maxLagMs: Int64 = 30_000
  /// After this many ms, logs that advance together at a moderate speed count as a replay, which is judged as it runs.
  private static let replayAfterMs: Int64 = 10_000
  private static let maxReplaySpeed: Int64 = 50

  private(set) var isActive = true
  /// Whether the newest timestamp last advanced no faster than real time, as that of a running server does.
  private(set) var keepsPace = false
  private var advancedAt: Int64 = 0
  private var logs: [StreamSplitter.Part: Progress] = [:]
  private var newest: Int64?
  /// The monotonic start and expected end of the latest backlog.
  private var period: (start: Int64, end: Int64)?

  mutating func observe(_ piece: StreamSplitter.Piece) {
    guard let timestamp = piece.timestamp else { return }
    let log = StreamSplitter.Part(writer: piece.writer, file: piece.part.file)
    guard logs.count < StreamSpool.maxParts || logs[log] != nil else { return }
    let first = logs[log]?.arrived?.first ?? timestamp
    logs[log, default: Progress()].arrived = (first, timestamp)
  }

  /// Updates `isActive` from the pieces observed since the last call.
  mutating func update(now: Int64) {
    var period = period ?? (now, now + Self.startMs)
    let before = newest
    for (log, progress) in logs {
      guard let arrived = progress.arrived else { continue }
      let isBehind = before.map { arrived.first < $0 - Self.maxLagMs } ?? true
      var isOld = isBehind || isActive
      if let known = progress.known {
        let speed = isBehind || now - period.start < Self.replayAfterMs ? 2 : Self.maxReplaySpeed
        isOld = isActive && arrived.newest - known.timestamp > 1_000 + speed * (now - known.at)
      }
      if isOld { period = (isActive ? period.start : now, now + Self.pauseMs) }
      logs[log] = Progress(known: (arrived.newest, now))
      newest = max(newest ?? .min, arrived.newest)
    }
    if let newest, newest != before {
      keepsPace = !isActive && before.map { newest - $0 <= 1_000 + 2 * (now - advancedAt) } == true
      advancedAt = now
    }
    self.period = period
    isActive = now < period.end
  }
}
