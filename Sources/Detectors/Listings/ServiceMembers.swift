import Cluster
import Events
import Primitives

/// The instances of one service, indexed by the time in which each server listed them.
struct ServiceMembers {
  /// The sorted ends of periods, which count the periods that contain a moment.
  private struct Edges {
    var starts: [Instant] = []
    var ends: [Instant] = []

    func count(at moment: Instant) -> Int {
      starts.partitioningIndex { $0 > moment } - ends.partitioningIndex { $0 > moment }
    }
  }

  /// For each instance, the periods in which it ran or a node held it.
  let presences: [[Range<Instant>]]
  /// For each server, the times at which a pushed list may have had each instance.
  private let pushed: [Edges]
  /// For each server, the time in which it listed a healthy instance or may have.
  private let served: [PeriodSet]

  /// `tracks` shows when the instances that have a record were offline.
  init(_ lives: [ProviderLife], tracks: [InstanceKey: [ListingTrack]], serverCount: Int) {
    var presences: [[Range<Instant>]] = []
    var pushed = Array(repeating: Edges(), count: serverCount)
    var healthy = Array(repeating: [Range<Instant>](), count: serverCount)
    for life in lives {
      var presence = life.stages.ranges { $0.kind.shouldBeListed == true }
      let own = tracks[life.key]
      for (node, holdings) in zip(life.holdings.servers, life.holdings) {
        presence += holdings.ranges { $0.state == .held }
        let offline = PeriodSet(own?[node].ranges { $0.state == .offline } ?? [])
        func listed(onlyHealthy: Bool) -> [Range<Instant>] {
          holdings.ranges {
            $0.state != .absent && $0.isEnabled != false && ($0.isHealthy || !onlyHealthy)
          }.flatMap(offline.gaps)
        }
        healthy[node] += listed(onlyHealthy: true)
        let pushTimes = listed(onlyHealthy: false).map {
          ($0.lowerBound - Tolerance.listRebuild + 1)..<($0.upperBound + NacosTiming.pushDelay)
        }
        for range in PeriodSet(pushTimes).ranges {
          pushed[node].starts.append(range.lowerBound)
          pushed[node].ends.append(range.upperBound)
        }
      }
      presences.append(PeriodSet(presence).ranges)
    }
    self.presences = presences
    self.pushed = pushed.map { Edges(starts: $0.starts.sorted(), ends: $0.ends.sorted()) }
    served = healthy.map { PeriodSet($0) }
  }

  /// The number of instances that may have been in a list that a server pushed.
  func count(inListOn node: NodeID, at time: Instant) -> Int { pushed[node].count(at: time) }

  /// The longest part of a period in which a server listed no healthy instance; nil if none is longer than a usual lag.
  func longestEmptiness(on node: NodeID, in period: Range<Instant>) -> Range<Instant>? {
    func length(_ range: Range<Instant>) -> Int64 { range.upperBound - range.lowerBound }
    return served[node].gaps(in: period).filter { length($0) > Tolerance().lag }.max {
      length($0) < length($1)
    }
  }
}
