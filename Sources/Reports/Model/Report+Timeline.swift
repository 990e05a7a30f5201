import Analysis
package import Primitives

extension Report {
  /// The visibility of one instance on each node over time.
  package struct Timeline: Sendable, Equatable {
    package enum State: String, Sendable {
      case shown
      /// Registered, and offline.
      case offline
      /// Not registered, as far as the node knows.
      case gone
      case unknown
    }

    /// The time that a change usually takes to reach all nodes.
    static let usualDelayMs = Tolerance.usualSync

    /// A period in which an instance's visibility on a node did not change.
    package struct VisibilityPeriod: Sendable, Equatable {
      /// The start in ms since the epoch, or nil if the period began before the logs.
      package var from: Int64?
      /// The end in ms since the epoch, or nil if the period continues when the logs end.
      package var to: Int64?
      package var state: State
      /// The explanation for an unknown state.
      package var reason: Message?
      /// True if the state is unknown because the node was down; not part of the JSON report.
      package var wasDown = false
      /// Ids of the lines that prove the state; empty if it is only inferred.
      package var evidence: [String] = []
    }

    package struct NodeHistory: Sendable, Equatable {
      package var node: InputText
      /// Contiguous periods in time order.
      package var periods: [VisibilityPeriod]
      /// How long the node's version of Nacos may take to show a change; not part of the JSON report.
      var usualDelayMs = Timeline.usualDelayMs

      /// The periods, with adjacent offline and unregistered ones merged.
      package var listed: [VisibilityPeriod] {
        periods.joined { $0.state.word == $1.state.word && $0.reason == $1.reason }
      }
    }

    package var subject = Subject()
    /// The instance's visibility over time, with one element per node.
    package var nodes: [NodeHistory] = []
    /// The consumers that listed or called the instance, the most affected first.
    package var consumers: [ConsumerHistory] = []
    /// Periods in which the instance should not be listed because it was removed or offline; not part of the JSON
    /// report.
    package var removalPeriods: [Interval] = []
    /// The index of the trace filter that selected this instance, if any; not part of the JSON report.
    package var trace: Int?
  }
}

extension Report.Timeline.State {
  init(_ state: ListingState) {
    self =
      switch state {
      case .online, .unhealthy: .shown
      case .offline, .hidden: .offline
      case .gone: .gone
      case .unknown: .unknown
      }
  }

  /// The state's name in the JSON report, where both offline and gone are "hidden".
  package var word: String { self == .offline || self == .gone ? "hidden" : rawValue }
}

extension [Report.Timeline.VisibilityPeriod] {
  /// Merges adjacent periods that are alike, keeping the details of the first.
  func joined(where areAlike: (Element, Element) -> Bool) -> [Element] {
    reduce(into: []) { made, one in
      if let last = made.last, areAlike(last, one) {
        made[made.count - 1].to = one.to
      } else {
        made.append(one)
      }
    }
  }
}

extension Report {
  /// One row of `nacoscope trace`: a log record or a derived fact about the traced subject.
  package struct TraceRow: Sendable {
    /// The time on the reference clock, in ms since the epoch; nil if the record has none, in which case it is shown
    /// after the preceding one.
    package var at: Int64?
    /// The timestamp exactly as logged, or "" if there is none.
    package var written: InputText = ""
    package var node: InputText = ""
    /// The log's name, such as `naming-server`, or "" for a fact that was inferred rather than logged.
    package var log: InputText = ""
    package var says = Message()
    /// The record's location as `file:line` or an evidence id; nil for a fact that was inferred rather than logged.
    package var evidence: InputText?
    package var mark = RowMarker.plain
    package init() {}

    /// The kind of a line in the table that `trace` prints; the raw value is its symbol there.
    package enum RowMarker: String, Sendable {
      /// An ordinary record.
      case plain = " "
      /// A write request.
      case operation = "!"
      /// The instance became visible on the node.
      case shown = "+"
      /// The instance was hidden (offline) on the node.
      case hidden = "~"
      /// The instance was gone on the node.
      case gone = "-"
      /// Something failed.
      case trouble = "x"
    }
  }
}
