import Cluster
import Events
import Primitives

/// Finds the finding that reports a wrong listing, without a scan of all findings about its host.
struct ListingReporters {
  private typealias Place = InstanceRecords.Place

  private struct Candidate {
    let index: Int
    let severity: Severity
    let period: (began: Instant, ended: Instant)
    /// The row from which it was made.
    let own: (kind: WrongListing.Kind, key: InstanceKey)?
    let isWrongListing: Bool
    /// True if it is serious and certain enough to stand for whatever happens to its instance at the time.
    let isWeighty: Bool
  }

  /// The candidates that are about one service and host.
  private final class Nearby {
    var all: [Candidate] = []
    /// The positions of those that a request opens.
    var byOpener: [RecordRef: [Int]] = [:]
    lazy var periods = PeriodIndex(all.map { $0.period })
  }

  private static let marginMs = Tolerance(isV1: true).lag

  private let source: InstanceRecords
  private var byPlace: [Place: Nearby] = [:]
  private var malfunctions: [(index: Int, finding: Finding)] = []

  init(_ findings: [Finding], _ source: InstanceRecords) {
    self.source = source
    for index in findings.indices {
      findings.borrowed.withElement(at: index) { add($0, at: index) }
    }
  }

  private mutating func add(_ finding: Finding, at index: Int) {
    guard finding.severity >= .notice, !finding.isAboutCalls, !finding.isLoggedError,
      finding.rule != .serviceEmpty
    else { return }
    if [.deadConnection, .copyFailed].contains(finding.rule) {
      malfunctions.append((index, finding))
    }
    let place = source.place(finding.subject)
    let nearby = byPlace[place] ?? Nearby()
    byPlace[place] = nearby
    let own = finding.listing.map { (kind: $0.kind, key: $0.key) }
    if own == nil, let opener = finding.opener {
      nearby.byOpener[opener.ref, default: []].append(nearby.all.count)
    }
    nearby.all.append(
      Candidate(
        index: index, severity: finding.severity,
        period: (finding.began - Self.marginMs, finding.ended + Self.marginMs), own: own,
        isWrongListing: finding.rule == .wrongListing,
        isWeighty: finding.severity >= .warning && finding.verdict >= .likely))
  }

  /// The index of the finding: a malfunction, the row's own finding, or the most severe.
  func index(for row: WrongListing) -> Int? {
    if row.mechanism == .deadConnection || row.mechanism == .copyFailed,
      let own = malfunctions.borrowed.first(where: { $0.finding.isMalfunction(behind: row) })
    {
      return own.index
    }
    guard let nearby = byPlace[Place(service: row.key.service, host: row.key.host)] else {
      return nil
    }
    let end = row.to ?? source.history.moment
    var positions = nearby.periods.indices(begunBy: end, lastingUntil: row.from).filter {
      guard let own = nearby.all[$0].own else {
        return nearby.all[$0].isWeighty && !row.key.host.isNone
      }
      return own == (row.kind, row.key)
    }
    for id in row.operations where !nearby.byOpener.isEmpty {
      let opened = nearby.byOpener[source.history.cluster.operations[id].opener.evidence] ?? []
      positions += opened.filter { nearby.all[$0].period.began <= end }
    }
    let near = positions.sorted().map { nearby.all[$0] }
    return (near.first { $0.isWrongListing } ?? near.max { $0.severity < $1.severity })?.index
  }
}

extension Finding {
  fileprivate func isMalfunction(behind row: WrongListing) -> Bool {
    guard began - Tolerance.usualSync <= row.from, row.from <= ended else { return false }
    return rule == .deadConnection && row.mechanism == .deadConnection
      || rule == .copyFailed && row.mechanism == .copyFailed && subject.service == row.key.service
  }
}
