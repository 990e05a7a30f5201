import Cluster
import Events
import Primitives

/// The recent failed calls of one consumer that name the same target and failed in the same way.
struct CallSeries: Sendable {
  /// The time that one bucket covers, in ms; the records of one call may take twice as long.
  private static let bucketMs = OwnDuration.seconds(1)

  struct Key: Hashable, Sendable {
    var consumer: NodeID
    /// The service and the address as logged; one may be absent.
    var name: NameID
    var address: NameID
    var failure: CallFailure
  }

  /// The calls of one second, or of a longer time early in a long series.
  struct Bucket: Sendable {
    var key: Key
    var first: Citation
    var last: Citation
    var count = 1
    var client: CallClient
    var usesRibbon: Bool

    /// Whether the host did not answer at all, as after a power loss; a stopped process refuses instead.
    var isSilent: Bool { [.connectTimeout, .readTimeout, .unreachable].contains(key.failure) }

    /// The time from the start of a call to its error with the library's default timeouts, in ms.
    var waitMs: Int64 {
      switch key.failure {
      case .refused, .reset, .noInstance: 0
      case .unreachable: ExternalTiming.hostUnreachable
      case .connectTimeout:
        client == .dubbo
          ? ExternalTiming.dubboTimeout
          : client == .feign
            ? ExternalTiming.feignConnectTimeout : ExternalTiming.nettyConnectTimeout
      case .readTimeout:
        client == .dubbo ? ExternalTiming.dubboTimeout : ExternalTiming.feignReadTimeout
      }
    }
  }

  /// Counts a call once although the load balancer, the client and the web server each log it, or several files do.
  struct RecordCounter: Sendable {
    private struct Statement: Hashable {
      var source: SourceID
      var hash: Int32
    }

    /// The longest pause between the records of one call, in ms.
    private static let maxPauseMs = OwnDuration.milliseconds(250)
    private static let maxStatements = 16

    private var records: [Statement: Int] = [:]
    private var calls = 0
    private(set) var last = Instant.distantPast

    /// Whether the record is of a further call; a burst has as many calls as its most frequent statement has records.
    mutating func isNewCall(_ event: Event) -> Bool {
      if event.at > last + Self.maxPauseMs || records.count > Self.maxStatements { self = Self() }
      last = event.at
      let statement = Statement(source: event.evidence.source, hash: event.callStatement)
      let count = records[statement, default: 0] + 1
      records[statement] = count
      defer { calls = max(calls, count) }
      return count > calls
    }
  }

  private static let maxBuckets = 256

  var buckets: [Bucket] = []
  /// The Nacos service of the target, once a list or a node has shown it.
  var service = ServiceID.none

  mutating func append(_ event: Event, key: Key, isNewCall: Bool) {
    let record = Citation(event)
    guard let index = buckets.indices.last,
      event.at - buckets[index].first.at < (isNewCall ? 1 : 2) * Self.bucketMs
    else {
      if buckets.count >= Self.maxBuckets { mergeClosestBuckets() }
      buckets.append(
        Bucket(
          key: key, first: record, last: record, count: isNewCall ? 1 : 0, client: event.callClient,
          usesRibbon: event.isRibbonCall))
      return
    }
    if buckets[index].client == .unknown { buckets[index].client = event.callClient }
    guard isNewCall else { return }
    buckets[index].count += 1
    if record.at >= buckets[index].last.at { buckets[index].last = record }
  }

  private mutating func mergeClosestBuckets() {
    func span(_ index: Int) -> Int64 { buckets[index + 1].last.at - buckets[index].first.at }
    guard let index = (0..<buckets.count / 2).min(by: { span($0) < span($1) }) else { return }
    let later = buckets.remove(at: index + 1)
    buckets[index].count += later.count
    buckets[index].last = later.last
  }
}

/// Failed calls in time order, never empty.
struct CallRun: Sendable {
  /// The shortest pause that separates two outages, in ms.
  private static let shortestPauseMs = OwnDuration.minutes(2)
  /// The least time to wait for a further failed call, in ms.
  private static let shortestWaitMs = OwnDuration.seconds(5)

  private(set) var buckets: [CallSeries.Bucket]
  private(set) var last: Citation
  private(set) var count: Int
  var first: Citation { buckets[0].first }

  /// The longest pause between rare calls of one outage, in ms.
  static let longestPauseMs = OwnDuration.minutes(9)

  init(_ bucket: CallSeries.Bucket) {
    (buckets, last, count) = ([bucket], bucket.last, bucket.count)
  }

  /// The mean time between calls in ms; nil if they are too few to show a rate.
  var intervalMs: Int64? {
    buckets.count < 3 ? nil : (last.at - first.at) / Int64(max(1, count - 1))
  }

  /// The pause after which a further call belongs to another outage, in ms.
  var maxPauseMs: Int64 {
    min(Self.longestPauseMs, intervalMs.map { max(Self.shortestPauseMs, 10 * $0) } ?? .max)
  }

  /// The time by which another call would have failed if the fault had lasted.
  var nextExpected: Instant {
    last.at + min(Tolerance.beatExpiry, intervalMs.map { max(Self.shortestWaitMs, 3 * $0) } ?? .max)
  }

  /// Groups sorted buckets into runs; `continues` decides whether a bucket at that time extends a run.
  static func split(
    _ buckets: [CallSeries.Bucket], continues: (CallRun, Instant) -> Bool
  ) -> [CallRun] {
    var runs: [CallRun] = []
    for bucket in buckets {
      guard let index = runs.indices.last, continues(runs[index], bucket.first.at) else {
        runs.append(CallRun(bucket))
        continue
      }
      runs[index].buckets.append(bucket)
      runs[index].count += bucket.count
      if bucket.last.at >= runs[index].last.at { runs[index].last = bucket.last }
    }
    return runs
  }
}
