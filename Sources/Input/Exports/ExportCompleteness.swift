import Primitives

/// Compares the records in the responses of a log platform with what they say about the whole result.
final class ExportCompleteness {
  private struct Total: Hashable {
    var count: Int
    var isLowerBound: Bool
  }

  /// The pages of one search.
  private struct Search {
    var pageSizes: [Int] = []
    /// The fingerprints of its hits, with repeats.
    var hits: [UInt64] = []
  }

  /// Responses with the same total are pages of one search.
  private var searches: [Total: Search] = [:]
  /// The fingerprints of the records since the last response with a total, and whether each had an id.
  private var page: (hits: [UInt64], hasIDs: Bool) = ([], true)
  private var seen: Set<UInt64> = []
  /// Whether a search timed out, or a shard failed.
  private(set) var hasFailed = false
  private(set) var hasRefusal = false
  /// Whether records follow a refusal, so that the missing ones are not the last.
  private(set) var goesOnAfterRefusal = false

  /// The number of ids that are remembered; later repeats stay in the logs, but are still not counted as hits.
  private static let maxIDs = 2_000_000
  /// More records than any response has, so that an export without responses needs no memory for them.
  private static let maxPageSize = 2_000_000

  /// Counts a record, and returns false if an earlier page had it.
  func isNew(_ record: ExportRecord) -> Bool {
    goesOnAfterRefusal = hasRefusal
    // An id is unique only in its index.
    let id = record[.id]
    let text = id + record[.collected] + record.message
    let fingerprint = Fingerprint.of(text.span)
    if page.hits.count == Self.maxPageSize { page = ([], true) }
    page.hits.append(fingerprint)
    guard !id.isEmpty else {
      page.hasIDs = false
      return true
    }
    return seen.count < Self.maxIDs
      ? seen.insert(fingerprint).inserted : !seen.contains(fingerprint)
  }

  func recordRefusal() { hasRefusal = true }

  /// Takes an object that has the last `count` records inside it.
  func observe(_ container: ExportRecord, count: Int) {
    hasFailed = hasFailed || !container[.failure].isEmpty
    guard !container[.total].isEmpty,
      let total = Int(String(decoding: container[.total], as: UTF8.self))
    else { return }
    var hits = Array(page.hits.suffix(count))
    if !page.hasIDs || hits.count < count {
      // Equal lines may be different records, so only a page that is repeated whole counts once.
      let whole = hits.reduce(0) { $0 &* 31 &+ $1 }
      hits = (0..<count).map { whole &+ UInt64($0) }
    }
    if count > 0 { page = ([], true) }
    let isLowerBound = container[.totalRelation].elementsEqual("gte".utf8)
    let key = Total(count: total, isLowerBound: isLowerBound)
    searches[key, default: Search()].pageSizes.append(count)
    searches[key]?.hits += hits
  }

  /// Nil if no total or failure says that records are missing.
  /// - Complexity: O(n log n) in the hits
  var error: InputError.Kind? {
    if hasFailed { return .searchFailed }
    for (total, search) in searches.sorted(by: { $0.key.count > $1.key.count }) {
      let hits = search.hits.sorted()
      let read = hits.count - zip(hits, hits.dropFirst()).count { $0 == $1 }
      // Only a shorter page shows the end of a search that did not count its hits.
      let mayGoOn = total.isLowerBound && search.pageSizes.min() == search.pageSizes.max()
      guard read > 0, read < total.count || mayGoOn else { continue }
      return .someHits(read, of: total.isLowerBound ? nil : total.count)
    }
    return nil
  }
}
