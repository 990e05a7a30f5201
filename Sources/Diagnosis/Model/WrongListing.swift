package import Detectors
import Events
package import Primitives

extension Facts {
  /// A row of the table from which every output takes who listed what wrongly, and for how long.
  package struct WrongListing: Sendable, Equatable {
    package typealias Kind = Detectors.WrongListing.Kind
    package typealias Mechanism = Detectors.WrongListing.Mechanism
    package typealias Drop = Detectors.WrongListing.Drop

    package var kind: Kind
    package var subject: Subject
    package var node: InputText
    package var from: Int64
    /// The end so far, if it is not over.
    package var to: Int64
    package var isOver = true
    /// True if it ends only because the node stopped, or its logs no longer show the instance.
    package var isCutShort = false
    package internal(set) var isCertain = true
    package var mechanism = Mechanism.unknown
    package var drop: Drop?
    /// The ids of the requests that the list contradicts, oldest first.
    package var operations: [String] = []
    /// The ids of the finding that reports it, and of the node problem that explains it.
    package var finding: String?
    package var cause: String?
    package var evidence: [String] = []
    /// The hosts that held the wrong list, as far as the node's push log shows them.
    package var subscribers: [InputText] = []
    var roster: ServiceRoster?
    var emptyRange: Range<Instant>?

    /// The part of the row in which the node listed no healthy instance of the service.
    package var whileEmpty: Self? {
      guard let emptyRange, emptyRange.lowerBound.milliseconds < to else { return nil }
      var part = self
      part.from = emptyRange.lowerBound.milliseconds
      part.to = min(to, emptyRange.upperBound.milliseconds)
      part.isOver = isOver || part.to < to
      return part
    }

    /// The same in all rows of an instance; one without an address is known by its connection or its request.
    var instance: Subject {
      var instance = subject.instanceOnly
      if instance.ip == nil {
        instance.client = subject.client ?? operations.first.map { InputText($0) }
      }
      return instance
    }

    package var milliseconds: Int64 { to - from }
    /// Without an end if it is not over.
    package var period: Interval { Interval(from: from, to: isOver ? to : nil) }
  }

  /// The end of the logs, or the last moment before the cluster was shut down.
  package var lastMoment: Int64? {
    guard let end = span.to, let shutdown else { return span.to }
    return min(end, shutdown - Tolerance.clientsLeave)
  }
}

extension Facts.WrongListing {
  /// Names a row of the analysis; one that goes on lasts until `now`.
  init(_ row: Detectors.WrongListing, _ subject: Facts.Subject, on node: InputText, at now: Instant)
  {
    self.init(
      kind: row.kind, subject: subject, node: node, from: row.from.milliseconds,
      to: (row.to ?? now).milliseconds, isOver: row.to != nil, isCutShort: row.isCutShort,
      isCertain: row.isCertain, mechanism: row.mechanism, drop: row.drop, roster: row.roster,
      emptyRange: row.emptyPeriod)
  }
}

/// The sum of one node's wrong listings of one instance.
package struct ListedTime {
  /// In time order, and never empty.
  package let rows: [Facts.WrongListing]

  package var node: InputText { rows[0].node }
  package var periods: [Facts.Interval] { rows.map(\.period) }
  package var milliseconds: Int64 { rows.reduce(0) { $0 + $1.milliseconds } }
  package var isOver: Bool { rows.allSatisfy(\.isOver) }

  /// The order of the names of nodes, in which `node10` follows `node9`.
  static func precedes(_ name: InputText, _ other: InputText) -> Bool {
    (name.byteCount, name) < (other.byteCount, other)
  }
}

extension [Facts.WrongListing] {
  /// The rows of each instance, the longest first.
  package var byInstance: [Self] { grouped(by: \.instance).sorted(on: \.longestMs, by: >) }

  /// For the rows of one instance, in the order of the nodes' names.
  package var byNode: [ListedTime] {
    grouped(by: \.node).map(ListedTime.init).sorted(on: \.node, by: ListedTime.precedes)
  }

  /// For the rows of one instance, the time for which the worst node was wrong.
  package var longestMs: Int64 {
    Dictionary(borrowed.map { ($0.node, $0.milliseconds) }, uniquingKeysWith: +).values.max() ?? 0
  }

  /// One row for each unbroken period that these rows cover, in time order.
  package var mergingOverlaps: Self {
    sorted(on: \.from, by: <).reduce(into: []) { merged, row in
      guard let last = merged.indices.last, row.from <= merged[last].to else {
        return merged.append(row)
      }
      merged[last].to = Swift.max(merged[last].to, row.to)
      merged[last].isOver = merged[last].isOver && row.isOver
    }
  }

  package var interval: Facts.Interval {
    Facts.Interval(from: borrowed.map { $0.from }.min(), to: borrowed.map { $0.to }.max())
  }
}
