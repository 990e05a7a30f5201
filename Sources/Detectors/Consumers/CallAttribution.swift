import Events
import Primitives

/// The failed calls of one consumer that have a common origin.
struct Outage: Sendable {
  var calls: CallRun
  /// The listings that fit the calls: one if the instance is known, and none if no drop explains them.
  ///
  /// For an empty list, this is its last instance.
  var listings: [Listing]

  var isOfEmptyList: Bool { calls.buckets[0].key.failure == .noInstance }
}

/// Decides which instance each failed call of one consumer to one service went to.
struct CallAttribution {
  /// The longest interval of calls that are frequent enough to date an outage, in ms.
  private static let frequentCallsMs = OwnDuration.seconds(10)

  /// A time in which the errors of any consumer named an instance.
  struct NamedFailure {
    var isSilent: Bool
    var span: ClosedRange<Instant>
  }

  private struct Origin: Hashable {
    var listings: [Int]
    /// Keeps the calls that found no instance apart from those that went to the last one.
    var isEmptyList = false
  }

  var listings: [Listing]
  /// The instance at each address that the errors name.
  var instances: [NameID: InstanceID]
  var named: [InstanceID: [NamedFailure]]
  var hasLists: Bool

  /// Groups sorted buckets into outages, leaving out calls that say nothing about the registry.
  func outages(of buckets: [CallSeries.Bucket]) -> [Outage] {
    var groups: [Origin: [CallSeries.Bucket]] = [:]
    var unnamed: [Bool: [CallSeries.Bucket]] = [:]
    for bucket in buckets {
      if bucket.key.failure == .noInstance {
        if let origin = emptyList(at: bucket.first.at) {
          groups[origin, default: []].append(bucket)
        }
      } else if let instance = instances[bucket.key.address] {
        let own = listings.indices.filter { listings[$0].instance == instance }
        let index = own.last { listings[$0].from <= bucket.first.at - bucket.waitMs } ?? own.first
        groups[Origin(listings: index.map { [$0] } ?? []), default: []].append(bucket)
      } else {
        unnamed[bucket.isSilent, default: []].append(bucket)
      }
    }
    for alike in unnamed.values {
      for run in CallRun.split(alike, continues: { $1 <= $0.nextExpected + Self.frequentCallsMs }) {
        for (bucket, fitting) in zip(run.buckets, infer(run)) {
          groups[Origin(listings: fitting), default: []].append(bucket)
        }
      }
    }
    return groups.flatMap { origin, buckets in
      CallRun.split(buckets.inOrder()) { $1 - $0.last.at <= $0.maxPauseMs }.map { run in
        Outage(
          calls: run, listings: origin.listings.map { relevantPart(of: listings[$0], to: run) })
      }
    }.filter { $0.calls.count > 0 && !isSlowProvider($0) }
  }

  /// The origin of a call that found no instance; nil if the list had one, or never had any.
  ///
  /// Those are mistakes in the settings, for which the logged error has the advice.
  private func emptyList(at moment: Instant) -> Origin? {
    let isOffered = listings.contains {
      $0.offers(at: moment - Listing.cacheMs) && $0.offers(at: moment + Listing.spreadMs)
    }
    guard hasLists, !listings.isEmpty, !isOffered else { return nil }
    let drops = listings.indices.compactMap { index in
      listings[index].dropped.map { ($0.at, index) }
    }
    let last = drops.filter { $0.0 <= moment + Listing.spreadMs }.max { $0 < $1 }
    return Origin(listings: last.map { [$0.1] } ?? [], isEmptyList: true)
  }

  /// The listing without its end if the calls had stopped failing before, so that the end has another cause.
  private func relevantPart(of listing: Listing, to run: CallRun) -> Listing {
    let limit = max(run.last.at + (run.intervalMs ?? 0), run.first.at + Tolerance.beatExpiry)
    guard let drop = listing.firstDrop, drop > limit else { return listing }
    return Listing(instance: listing.instance, from: listing.from)
  }

  /// Whether registered providers accepted the calls and only answered late or broke off.
  ///
  /// Dubbo keeps its connections, so a dead host looks the same, but fails every call while other instances fail none.
  private func isSlowProvider(_ outage: Outage) -> Bool {
    guard outage.calls.buckets.allSatisfy({ [.readTimeout, .reset].contains($0.key.failure) }),
      outage.listings.allSatisfy({ $0.firstDrop == nil })
    else { return false }
    let isSingledOut =
      outage.listings.contains { named[$0.instance] != nil }
      && listings.contains { $0.offers(at: outage.calls.first.at) && named[$0.instance] == nil }
    return !isSingledOut || outage.calls.intervalMs ?? .max > Self.frequentCallsMs
  }

  // MARK: errors without an address

  /// The indices of the listings that fit each bucket of an uninterrupted run.
  private func infer(_ run: CallRun) -> [[Int]] {
    var fitting = run.buckets.map(candidates)
    let beginsUnexplained = fitting[0].isEmpty
    // Failures before and after a drop have a cause that the drop did not end.
    if beginsUnexplained, fitting.last == [],
      nextDropped(after: run.buckets.count - 1, in: run).isEmpty
    {
      return run.buckets.map(onlyInstance)
    }
    var upcoming: [Int]?
    for index in fitting.indices.reversed() {
      guard fitting[index].isEmpty else {
        upcoming = nil
        continue
      }
      let next = upcoming ?? nextDropped(after: index, in: run)
      upcoming = next
      fitting[index] = next.filter { listings[$0].from <= run.buckets[index].first.at }
    }
    if fitting[0].isEmpty { return run.buckets.map(onlyInstance) }
    // Failures that began with a drop and outlast the default cache time show a longer setting.
    for index in fitting.indices.dropFirst() where fitting[index].isEmpty {
      fitting[index] = fitting[index - 1].filter {
        run.buckets[index].first.at < listings[$0].supersededAt
      }
    }
    return fitting
  }

  /// The listings whose provider had gone while the load balancer may still have had its address.
  private func candidates(for bucket: CallSeries.Bucket) -> [Int] {
    let (ended, began) = (bucket.first.at, bucket.first.at - bucket.waitMs)
    func isNamed(_ listing: Listing) -> Bool {
      let margin = bucket.isSilent ? Tolerance.beatExpiry : Listing.spreadMs
      return named[listing.instance]?.contains {
        $0.isSilent == bucket.isSilent && $0.span.overlaps((ended - margin)...(ended + margin))
      } == true
    }
    func hasGone(_ listing: Listing) -> Bool {
      let isUnnoticed = bucket.isSilent && listing.deregistration == nil
      return listing.firstDrop.map {
        ended >= $0 - (isUnnoticed ? Tolerance.beatExpiry : Listing.spreadMs)
      } == true
    }
    let all = listings.indices.filter { index in
      let listing = listings[index]
      return listing.from <= ended && began < listing.supersededAt
        && !listing.dropped.happened(before: began - Listing.cacheMs)
        && (isNamed(listing) || hasLists && hasGone(listing))
    }
    guard all.count > 1 else { return all }
    let isAnyNamed = all.contains { isNamed(listings[$0]) }
    let likely = all.filter { index in
      let listing = listings[index]
      if isNamed(listing) { return true }
      // A later drop alone is weaker evidence than an error that names another instance.
      if isAnyNamed, bucket.isSilent, named[listing.instance] == nil,
        listing.firstDrop ?? began > began
      {
        return false
      }
      // The provider was offline but still running, or it failed other consumers in another way.
      let wasRunning = listing.deregistration.map { ended < $0.at - Listing.spreadMs } == true
      return !wasRunning
        && named[listing.instance]?.contains { $0.isSilent == bucket.isSilent } != false
    }
    return likely.isEmpty ? all : likely
  }

  /// The listings that were dropped next, if the calls went on failing until then.
  private func nextDropped(after index: Int, in run: CallRun) -> [Int] {
    let bucket = run.buckets[index]
    let limit =
      index + 1 < run.buckets.count
      ? run.buckets[index + 1].first.at
        + (bucket.isSilent ? Tolerance.beatExpiry : Listing.spreadMs)
      : run.nextExpected
    return listings.indices.filter {
      // A provider that could deregister had not been silent.
      guard hasLists, let drop = listings[$0].firstDrop,
        !bucket.isSilent || listings[$0].deregistration == nil
      else { return false }
      // Calls to a silent host still time out after its drop; a long run that ends before is a coincidence.
      if bucket.isSilent, run.last.at < drop, drop - run.first.at > Tolerance.beatExpiry {
        return false
      }
      return bucket.first.at < drop && drop <= limit
    }
  }

  private func onlyInstance(for bucket: CallSeries.Bucket) -> [Int] {
    let moment = bucket.first.at
    let offered = listings.indices.filter {
      listings[$0].offers(at: moment)
        || listings[$0].offers(at: moment - Listing.cacheMs - bucket.waitMs)
    }
    return hasLists && offered.count == 1 ? offered : []
  }
}

extension [CallSeries.Bucket] {
  /// The buckets sorted by their first records.
  func inOrder() -> Self {
    sorted { ($0.first.at, $0.first.ref.offset) < ($1.first.at, $1.first.ref.offset) }
  }
}
