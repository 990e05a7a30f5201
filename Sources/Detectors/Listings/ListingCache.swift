import Cluster
import Events
import Primitives

/// Keeps the verdicts on quiet services from one report of a live run to the next.
///
/// Trouble brings a report every few seconds, and most services have no line in between.
package final class ListingCache {
  private struct Verdict {
    let listings: ServiceListings
    let fingerprint: Int
    let moment: Instant
  }

  /// How long a service must have been quiet for its verdict to be kept, and for how long it is kept, in ms.
  ///
  /// By then Nacos has spread each change, and a provider that was cut off has had time to come back. The second limit is for
  /// proofs that no line of the service brings, such as that a log had no gap.
  private static let quietMs = OwnDuration.minutes(1)

  private var verdicts: [ServiceID: Verdict] = [:]

  package init() {}

  /// The listings of each selection; `judge` is called only for those that may have changed.
  func listings(
    of selections: [InstanceSelection], in history: ClusterHistory,
    judge: (InstanceSelection) -> ServiceListings
  ) -> [ServiceListings] {
    let fingerprints = ServiceFingerprints(history, quietMs: Self.quietMs)
    let recent = verdicts.filter { history.moment - $0.value.moment <= Self.quietMs }
    verdicts = [:]
    return selections.map { selection in
      guard let lines = fingerprints[selection.service] else { return judge(selection) }
      let fingerprint = lines &* 31 &+ selection.fingerprint
      if let known = recent[selection.service], known.fingerprint == fingerprint {
        verdicts[selection.service] = known
        return known.listings
      }
      let listings = judge(selection)
      if !listings.hasOpen {
        verdicts[selection.service] = Verdict(
          listings: listings, fingerprint: fingerprint, moment: history.moment)
      }
      return listings
    }
  }
}
