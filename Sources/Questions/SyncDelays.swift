import Cluster
package import Diagnosis
import Events
package import Primitives

/// Applies a threshold to the deliveries of all changes: registrations, offlines, onlines and removals.
///
/// The short answer needs only the late ones, so the statistics are computed when they are read.
package final class SyncDelays {
  /// One change on one node.
  package struct Delay: Sendable {
    package let change: Change.Kind
    package let subject: Facts.Subject
    /// Its position among all changes, which its delays on other nodes share.
    package let changeIndex: Int
    package let at: Int64
    fileprivate let madeOn: InputText?
    /// The id of its request or finding, by which `IncidentNumbers` knows its incident.
    package let source: String?
    package let delivery: Facts.Delivery
    /// False for a change that is still missing, or was replaced before it arrived.
    package var hasArrived: Bool { delivery.end == .arrived || delivery.end == .unknown }
    package var node: InputText { delivery.node }
    /// The node that made the change; nil if no line shows that, or if that node's own list is the late one.
    package var origin: InputText? { madeOn == node ? nil : madeOn }
    /// The least that the delay can have been; for a change that never arrived, the time for which the node lacked it.
    package var milliseconds: Int64 { delivery.milliseconds }
    package var bounds: Bounds { Bounds(least: milliseconds, most: delivery.mostMs) }
    /// When the change arrived, or was last seen to be missing.
    package var end: Int64 { at + delivery.downMs + milliseconds }
  }

  /// What the logs show of a delay, in ms.
  package struct Bounds: Sendable {
    package let least: Int64
    /// Nil if the logs give no upper bound.
    package let most: Int64?

    /// True if the bounds are too far apart to name one time.
    package var areApart: Bool { most.map { $0 - least > Tolerance.sameRequest } ?? true }
  }

  /// The delays of all changes on one node.
  package struct NodeSummary {
    package let node: InputText
    /// In time order.
    package let arrived: [Delay]
    /// The longest first.
    package let never: [Delay]
    /// The requests of which the node's logs do not show when it applied them.
    package let unknownCount: Int
    fileprivate let ranks: Ranks

    package var changeCount: Int { arrived.count + never.count }

    /// Of the changes that arrived; nil if none did.
    package func percentile(_ percent: Int) -> Bounds? { ranks.percentile(percent) }

    /// A change that never arrived counts as a lower bound.
    package var slowest: Bounds? {
      guard let worst = never.first else { return percentile(100) }
      return Bounds(least: max(worst.milliseconds, percentile(100)?.least ?? 0), most: nil)
    }

    /// The oldest change that the node has yet to show.
    package var pending: Delay? { never.first { $0.delivery.isOngoing } }

    /// The last change that could be measured.
    package var latest: Delay? { (arrived.suffix(1) + never).max { $0.at < $1.at } }
  }

  /// The sorted bounds of delays.
  ///
  /// A percentile lies between the same rank of each.
  fileprivate struct Ranks {
    private let least: [Int64]
    private let most: [Int64]

    init(_ delays: [Delay]) {
      least = delays.borrowed.map { $0.milliseconds }.sorted()
      most = delays.borrowed.map { $0.delivery.mostMs ?? .max }.sorted()
    }

    func percentile(_ percent: Int) -> Bounds? {
      guard !least.isEmpty else { return nil }
      let rank = max(1, (least.count * percent + 99) / 100) - 1
      return Bounds(least: least[rank], most: most[rank] == .max ? nil : max(0, most[rank]))
    }
  }

  package let thresholdMs: Int64
  /// The changes that a node never showed, and those that it showed late; the longest first.
  package private(set) var never: [Delay] = []
  package private(set) var late: [Delay] = []
  /// The changes that could be measured on some node; without a request, timely ones count only if the facts have them.
  package private(set) var changeCount = 0
  /// The changes that reached some node late or never, and never.
  package private(set) var lateChangeCount = 0
  package private(set) var neverChangeCount = 0
  /// The requests of which the logs of some node do not show when it applied them.
  package private(set) var unmeasuredCount = 0
  /// The changes that are not known to be late, and whose bounds allow a delay above a lowered threshold.
  package private(set) var undecidedCount = 0
  /// True if the bounds of such a change are further apart than the threshold, so that the logs cannot answer.
  private var isTooCoarse = false
  private let diagnosis: Diagnosis
  private let receiver: InputText?
  private var unknownCounts: [InputText: Int] = [:]
  var facts: Facts { diagnosis.facts }

  package private(set) lazy var verdict = diagnosis.verdict(on: .changes)

  /// In time order.
  private lazy var arrived: [Delay] = {
    var all: [Delay] = []
    eachChange { deliveries, delay in
      for one in deliveries where hasArrived(one) { all.append(delay(one)) }
    }
    return all.sorted(on: \.at, by: <)
  }()

  /// In node order, without the nodes to which no change was due.
  package private(set) lazy var allNodes = facts.nodes.map(\.id).map { node in
    let own = arrived.borrowed.filter { $0.node == node }
    return NodeSummary(
      node: node, arrived: own, never: never.filter { $0.node == node },
      unknownCount: unknownCounts[node] ?? 0, ranks: Ranks(own))
  }.filter { changeCount > 0 && $0.changeCount + $0.unknownCount > 0 }

  /// Those on which a change could be measured.
  package var nodes: [NodeSummary] { allNodes.filter { $0.changeCount > 0 } }

  /// The median of all delays; nil if no change arrived.
  package private(set) lazy var usual = Ranks(arrived).percentile(50)

  /// The servers that should have got a change, and on which none could be measured.
  package var unmeasuredNodes: [InputText] {
    let measured = nodes.map(\.node)
    return facts.servers.filter { node in
      isSelected(node) && !measured.contains(node)
        && (arrived.contains { $0.madeOn != node } || never.contains { $0.madeOn != node })
    }
  }

  /// The longest delay; of one that never arrived if every late change is missing somewhere.
  package var worst: Delay? {
    let candidates = never.prefix(1) + late.prefix(neverChangeCount < lateChangeCount ? 1 : 0)
    return candidates.max { $0.milliseconds < $1.milliseconds }
  }

  /// Those of `never` and `late` that an incident has caused or consists of.
  package func delays(in incident: Incident) -> [Delay] {
    let ids = Set(
      incident.nodeProblems.map(\.id) + incident.findings.borrowed.map { $0.id }
        + incident.operations.borrowed.map { $0.id })
    return ids.flatMap { positionsByOrigin[$0] ?? [] }.sorted().map {
      $0 < never.count ? never[$0] : late[$0 - never.count]
    }
  }

  /// The positions in `never + late`, by the id of the cause or the source.
  private lazy var positionsByOrigin: [String?: [Int]] = {
    let origins = [never, late].flatMap { $0.borrowed.map { $0.delivery.cause ?? $0.source } }
    return Dictionary(grouping: origins.indices) { origins[$0] }
  }()

  package var outcome: QuestionOutcome {
    guard changeCount > 0 else { return .unknown }
    guard never.isEmpty, late.isEmpty else { return .found }
    return verdict.isFullyRead && unmeasuredNodes.isEmpty && !isTooCoarse
      ? .clear : .incomplete
  }

  /// Reads the delays on all nodes, or only those on `receiver`.
  ///
  /// `Diagnosis.about` cannot select these, because it keeps only the node's own requests.
  package init(_ diagnosis: Diagnosis, overMs: Int64? = nil, on receiver: InputText? = nil) {
    (self.diagnosis, self.receiver) = (diagnosis, receiver)
    thresholdMs =
      overMs ?? diagnosis.facts.lateMs
    eachChange { deliveries, delay in
      let before = (never: never.count, late: late.count, unknown: unmeasuredCount)
      var (isMeasured, mayBeLate) = (false, false)
      deliveries.borrowed.visit { one in
        if isNever(one) {
          never.append(delay(one))
        } else if hasArrived(one) {
          isMeasured = true
          if let most = one.mostMs, most > thresholdMs, thresholdMs < facts.lateMs {
            mayBeLate = true
            if most - one.milliseconds > thresholdMs { isTooCoarse = true }
          }
          if one.end.isLate(after: one.milliseconds, over: thresholdMs) { late.append(delay(one)) }
        } else if isSelected(one.node), one.end == .unknown || !one.isCertain {
          unknownCounts[one.node, default: 0] += 1
          unmeasuredCount = before.unknown + 1
        }
      }
      if isMeasured || never.count > before.never { changeCount += 1 }
      if never.count > before.never { neverChangeCount += 1 }
      if never.count > before.never || late.count > before.late {
        lateChangeCount += 1
      } else if mayBeLate {
        undecidedCount += 1
      }
    }
    never = never.sorted(on: { (-$0.milliseconds, $0.at, $0.node) }, by: <)
    late = late.sorted(on: { (-$0.milliseconds, $0.at, $0.node) }, by: <)
  }

  func isSelected(_ node: InputText) -> Bool { receiver == nil || node == receiver }

  func isMeasured(_ one: Facts.Delivery) -> Bool {
    one.leastMs != nil && one.isCertain && isSelected(one.node)
  }

  private func isNever(_ one: Facts.Delivery) -> Bool {
    one.end.isNever(after: one.milliseconds, over: thresholdMs) && isMeasured(one)
  }

  /// Also true if the node lacked the change for a known time, and its logs do not show what came then.
  private func hasArrived(_ one: Facts.Delivery) -> Bool {
    (one.end == .arrived || one.end == .unknown) && isMeasured(one)
  }

  /// Calls `body` with the deliveries of each change, and a function that makes the row for one.
  func eachChange(_ body: ([Facts.Delivery], (Facts.Delivery) -> Delay) -> Void) {
    var index = 0
    let since = facts.askedSpan.lowerBound
    facts.operations.borrowed.visit { operation in
      guard operation.isAsked || operation.isOverdue, let kind = Change.Kind(operation.kind),
        let at = operation.began
      else { return }
      // An older request can be in the facts only because its client runs on.
      let done = operation.executedAt?.interval.to ?? at
      guard operation.deliveries.reduce(done, { max($0, done + $1.milliseconds) }) >= since else {
        return
      }
      index += 1
      body(operation.deliveries) { delivery in
        Delay(
          change: kind, subject: operation.subject, changeIndex: index, at: at,
          madeOn: (operation.executedAt ?? operation.requestedAt)?.node, source: operation.id,
          delivery: delivery)
      }
    }
    facts.providerChanges.borrowed.visit { change in
      index += 1
      body(change.deliveries) { delivery in
        Delay(
          change: change.kind, subject: change.subject, changeIndex: index, at: change.at,
          madeOn: change.origin, source: delivery.finding, delivery: delivery)
      }
    }
  }
}
