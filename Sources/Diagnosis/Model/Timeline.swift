import Detectors
package import Analysis
package import Primitives

extension Facts {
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
    package static let usualDelayMs = Tolerance.usualSync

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

      package init(
        from: Int64? = nil, to: Int64? = nil, state: State, reason: Message? = nil,
        wasDown: Bool = false, evidence: [String] = []
      ) {
        (self.from, self.to, self.state) = (from, to, state)
        (self.reason, self.wasDown, self.evidence) = (reason, wasDown, evidence)
      }
    }

    package struct NodeHistory: Sendable, Equatable {
      package var node: InputText
      /// Contiguous periods in time order.
      package var periods: [VisibilityPeriod]
      /// How long the node's version of Nacos may take to show a change; not part of the JSON report.
      package var usualDelayMs = Timeline.usualDelayMs

      package init(
        node: InputText, periods: [VisibilityPeriod], usualDelayMs: Int64 = Timeline.usualDelayMs
      ) {
        (self.node, self.periods, self.usualDelayMs) = (node, periods, usualDelayMs)
      }

      /// The periods, with adjacent offline and unregistered ones merged.
      package var listed: [VisibilityPeriod] {
        periods.joined { $0.state.word == $1.state.word && $0.reason == $1.reason }
      }
    }

    package struct Event: Sendable, Equatable {
      package var kind: ProviderLife.Stage.Kind
      /// Nil before the logs.
      package var at: Int64?

      package init(_ stage: ProviderLife.Stage) {
        (kind, at) = (stage.kind, stage.since == .distantPast ? nil : stage.since.milliseconds)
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
    /// The nodes whose logs do not show the state when it mattered, if the instance was asked about; not part of the JSON report.
    package var nodesNotShown: [InputText] = []
    /// What happened to the instance, if it was asked about; not part of the JSON report.
    package var events: [Event] = []

    package init(
      subject: Subject = Subject(), nodes: [NodeHistory] = [], consumers: [ConsumerHistory] = [],
      removalPeriods: [Interval] = [], trace: Int? = nil
    ) {
      (self.subject, self.nodes, self.consumers) = (subject, nodes, consumers)
      (self.removalPeriods, self.trace) = (removalPeriods, trace)
    }
  }
}

extension Facts.Timeline.State {
  package init(_ state: ListingState) {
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

extension [Facts.Timeline.VisibilityPeriod] {
  /// Merges adjacent periods that are alike, keeping the details of the first.
  package func joined(where areAlike: (Element, Element) -> Bool) -> [Element] {
    reduce(into: []) { made, one in
      if let last = made.last, areAlike(last, one) {
        made[made.count - 1].to = one.to
      } else {
        made.append(one)
      }
    }
  }
}
