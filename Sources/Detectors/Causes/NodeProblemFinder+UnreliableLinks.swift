import Cluster
import Events
import Primitives

// The times in which some requests between nodes failed, and others succeeded.
extension NodeProblemFinder {
  /// Adds one problem for losses on a link that was slow or worked in between, and returns whether they are such.
  mutating func addUnsteadyLinks(_ losses: [Finding]) -> Bool {
    let involved = Set(losses.flatMap(\.pair))
    var one = makeProblem(of: losses.commonNode.map { [$0] } ?? Array(involved), losses)
    let directions = Set(
      losses.flatMap { [Direction(from: $0.from, to: $0.to), Direction(from: $0.to, to: $0.from)] })
    let period = (one.began - Tolerance.retryGap)...one.period.upperBound
    let times = LinkTimes(
      directions.map { cluster.links.syncTimes($0, in: period) }, during: one.period)
    let isUnsteady = directions.contains { cluster.links.worksSometimes($0, in: one.period) }
    guard isUnsteady || times.sign == .isAlwaysDelayed else { return false }
    // The next failure may be some time in coming.
    if isUnsteady, now - one.ended <= Tolerance.recovery { (one.isOver, one.ended) = (false, now) }
    var signs = ownSigns(in: one)
    (signs[.isMissed], signs[.worksSometimes]) = (true, true)
    if let sign = times.sign { signs[sign] = true }
    if involved.count == 2 { signs[.isOfPair] = true }
    one.longest = times.longestMs
    let hidden = losses.commonNode.map(hiddenSigns) ?? []
    let likeliest = NodeCause.remaining(given: signs).first
    append(concluded(one, from: signs, hidden: hidden, likeliest: likeliest))
    return true
  }
}

/// The syncs over some links before and during their failures.
private struct LinkTimes {
  /// How often something must be seen to be more than chance.
  private static let minCount = 2

  /// In time order.
  private var prompt: [ClosedRange<Instant>] = []
  private var delayed: [ClosedRange<Instant>] = []
  /// The times in which any of the links failed.
  private var spells: [ClosedRange<Instant>] = []
  private let fault: ClosedRange<Instant>

  init(_ links: [SyncTimes], during fault: ClosedRange<Instant>) {
    self.fault = fault
    for send in links.flatMap(\.sends).sorted(by: { $0.upperBound < $1.upperBound }) {
      if send.lengthMs < ExternalTiming.retransmission {
        prompt.append(send)
      } else if delayed.last?.overlaps(send) != true {
        // Syncs that wait together may all wait for the end of one cut or stall.
        delayed.append(send)
      }
    }
    for outage in links.flatMap(\.outages).sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if let last = spells.last, outage.lowerBound - last.upperBound <= NacosTiming.distroVerify {
        spells[spells.count - 1] = last.lowerBound...max(last.upperBound, outage.upperBound)
      } else {
        spells.append(outage)
      }
    }
  }

  var longestMs: Int64 { delayed.map(\.lengthMs).max() ?? 0 }

  /// The sign that the times give; nil if they are too few, or fit several.
  var sign: NodeSign? {
    // The members are back only some seconds after the network is.
    let end = fault.upperBound - Tolerance().firstFailure
    let lastPrompt = prompt.last { $0.upperBound < fault.lowerBound }?.upperBound ?? .distantPast
    let slow = delayed.filter { $0.lowerBound > lastPrompt && $0.upperBound < end }
    // A round trip that makes some reports time out is usually not far below their timeout.
    if slow.count >= Self.minCount,
      promptCount(from: lastPrompt, to: slow[slow.count - 1].lowerBound) == 0,
      3 * slow.map(\.lengthMs).sorted()[(slow.count - 1) / 2] >= NacosTiming.reportTimeout
    {
      return .isAlwaysDelayed
    }
    // A sync that ends with a cut has only waited for that.
    let resent = delayed.filter { send in
      !spells.contains { abs($0.upperBound - send.upperBound) <= Tolerance.sameRequest }
    }
    if resent.count >= Self.minCount,
      promptCount(from: resent[0].lowerBound, to: resent[resent.count - 1].lowerBound)
        >= Self.minCount
    {
      return .isSometimesDelayed
    }
    let cleanCount = zip(spells, spells.dropFirst()).count {
      promptCount(from: $0.upperBound, to: $1.lowerBound) >= Self.minCount
    }
    return resent.isEmpty && cleanCount >= Self.minCount ? .failsInSpells : nil
  }

  private func promptCount(from: Instant, to: Instant) -> Int {
    prompt.count { from < $0.lowerBound && $0.upperBound < to }
  }
}
