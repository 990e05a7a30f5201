import Events
import Primitives

/// Finds out whether an instance that a node dropped was still sending heartbeats, to any node.
///
/// Heartbeats are kept for only a minute, so the periods without them are stored here.
struct HeartbeatWatch {
  struct Silence {
    /// The last heartbeat; nil if the logs show none.
    var lastBeat: Instant?
    /// The first line that dropped the instance.
    var droppedAt: Instant
    /// When the provider was back.
    var until = Instant.distantFuture
    /// True if a heartbeat came before the provider was registered again, so that its process had kept running.
    var isEndedByHeartbeat = false
  }

  private struct Watch {
    var silence: Silence
    /// The node that dropped it last.
    var node: NodeID
    /// The first line since the last drop that has the instance again.
    var returnedAt: Instant?
    /// The first such line of `node`; without heartbeats, that of a peer may be only an older copy.
    var restoredAt: Instant?
  }

  private var silences: [InstanceID: [Silence]] = [:]
  /// The periods from each drop to the last heartbeat that was seen after it.
  private var beating: [InstanceID: [Range<Instant>]] = [:]
  private var watches: [InstanceID: Watch] = [:]
  /// The silent instances that a node has added again, which may be only an old copy.
  private var returns: [InstanceID: Instant] = [:]

  private func isSilent(_ instance: InstanceID) -> Bool {
    silences[instance]?.last?.until == .distantFuture
  }

  mutating func recordDrop(of instance: InstanceID, on node: NodeID, at moment: Instant) {
    guard !isSilent(instance) || returns[instance] != nil else { return }
    watches[instance] = Watch(
      silence: watches[instance]?.silence ?? Silence(droppedAt: moment), node: node)
  }

  mutating func recordReturn(of instance: InstanceID, on node: NodeID, at moment: Instant) {
    if watches[instance]?.node == node, watches[instance]?.restoredAt == nil {
      watches[instance]?.restoredAt = moment
    }
    if watches[instance]?.returnedAt == nil { watches[instance]?.returnedAt = moment }
    if isSilent(instance), returns[instance] == nil { returns[instance] = moment }
  }

  /// `lastBeat` gives the last heartbeat of an instance up to a time.
  mutating func poll(at now: Instant, lastBeat: (InstanceID, Instant) -> Instant?) {
    for (instance, returnedAt) in returns {
      guard let last = silences[instance]?.indices.last else { continue }
      func hasBeat(until end: Instant) -> Bool {
        lastBeat(instance, end).happened(since: returnedAt - NacosTiming.beatInterval)
      }
      let hasBeaten = hasBeat(until: now)
      let isBack = hasBeaten || silences[instance]?[last].lastBeat == nil
      if isBack {
        silences[instance]?[last].until = returnedAt
        silences[instance]?[last].isEndedByHeartbeat = hasBeat(
          until: returnedAt + Tolerance.sameRequest)
      }
      if isBack || now - returnedAt > NacosTiming.beatTimeout { returns[instance] = nil }
    }
    for (instance, var watch) in watches {
      watch.silence.lastBeat = lastBeat(instance, now)
      if let beat = watch.silence.lastBeat { recordBeat(of: instance, at: beat, in: watch) }
      if let beat = watch.silence.lastBeat, now - beat <= NacosTiming.beatTimeout {
        // The node that has the instance again will log its next drop.
        watches[instance] = watch.returnedAt.happened(before: beat) ? nil : watch
        continue
      }
      watches[instance] = nil
      if watch.silence.lastBeat == nil {
        watch.silence.until = watch.restoredAt ?? .distantFuture
      } else {
        returns[instance] = watch.returnedAt
      }
      if !isSilent(instance) { silences[instance, default: []].append(watch.silence) }
    }
  }

  private mutating func recordBeat(of instance: InstanceID, at beat: Instant, in watch: Watch) {
    // An instance whose heartbeats are this recent is healthy for Nacos too.
    let (from, to) = (watch.silence.droppedAt, beat + NacosTiming.beatTimeout)
    guard from < to else { return }
    if beating[instance]?.last?.lowerBound == from { beating[instance]?.removeLast() }
    beating[instance, default: []].append(from..<to)
  }

  /// The periods in which an instance kept sending heartbeats after a node had dropped it.
  func beatingPeriods(of instance: InstanceID) -> [Range<Instant>] { beating[instance] ?? [] }

  /// In time order; an instance that has sent no heartbeat since it was last dropped counts as silent.
  func silences(of instance: InstanceID) -> [Silence] {
    var all = silences[instance] ?? []
    if let watch = watches[instance],
      !watch.silence.lastBeat.happened(since: watch.silence.droppedAt), !isSilent(instance)
    {
      all.append(watch.silence)
    }
    return all
  }

  /// Drops the silences of each instance that have ended by `time`; `distantFuture` drops all.
  mutating func forget(until time: (InstanceID) -> Instant) {
    for (instance, all) in silences {
      let limit = time(instance)
      let kept = all.filter { $0.until > limit }
      silences[instance] = kept.isEmpty ? nil : kept
    }
    for (instance, all) in beating {
      let kept = all.filter { [limit = time(instance)] in $0.upperBound > limit }
      beating[instance] = kept.isEmpty ? nil : kept
    }
    returns = returns.filter { time($0.key) < .distantFuture }
  }
}
