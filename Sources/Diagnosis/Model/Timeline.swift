package import Cluster
import Detectors
import Events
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

    /// Why a state is unknown.
    package enum Doubt: Sendable {
      case wasDown, stoodStill, sharedAddress, notNamed, onlySizes, heldTwice, noLog, silent, noPush
      /// The consumer has logged no list yet, or has stopped.
      case noList, consumerStopped
    }

    /// The time that a change usually takes to reach all nodes.
    package static let usualDelayMs = Tolerance.usualSync

    /// A period in which an instance's visibility on a node did not change.
    package struct VisibilityPeriod: Sendable, Equatable {
      /// Nil if the period began before the logs.
      package var from: Int64?
      /// Nil if the period continues when the logs end.
      package var to: Int64?
      package var state: State
      package var reason: Doubt?
      /// Ids of the lines that prove the state; empty if it is only inferred.
      package var evidence: [String] = []

      package var wasDown: Bool { reason == .wasDown }
    }

    package struct NodeHistory: Sendable, Equatable {
      package var node: InputText
      /// Contiguous periods in time order.
      package var periods: [VisibilityPeriod]

      /// The periods, with adjacent offline and unregistered ones merged.
      package var listed: [VisibilityPeriod] {
        periods.joined { $0.state.word == $1.state.word && $0.reason == $1.reason }
      }
    }

    package struct Event: Sendable, Equatable {
      package var kind: ProviderLife.Stage.Kind
      /// Nil before the logs.
      package var at: Int64?

      init(_ stage: ProviderLife.Stage) {
        kind = stage.kind
        if stage.since != .distantPast { at = stage.since.milliseconds }
      }
    }

    package var subject = Subject()
    package var nodes: [NodeHistory] = []
    /// The consumers that listed or called the instance, the most affected first.
    package var consumers: [ConsumerHistory] = []
    /// Periods in which the instance should not be listed because it was removed or offline.
    package var removalPeriods: [Interval] = []
    /// The index of the trace filter that selected this instance, if any.
    package var trace: Int?
    /// The nodes whose logs do not show the state when it mattered, if the instance was asked about.
    package var nodesNotShown: [InputText] = []
    /// What happened to the instance, if it was asked about.
    package var events: [Event] = []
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
  package var word: String {
    switch self {
    case .offline, .gone: "hidden"
    case .shown, .unknown: rawValue
    }
  }
}

extension [Facts.Timeline.VisibilityPeriod] {
  /// Merges adjacent periods that are alike, keeping the details of the first.
  package func joined(where areAlike: (Element, Element) -> Bool) -> [Element] {
    reduce(into: []) { merged, period in
      guard let last = merged.last, areAlike(last, period) else { return merged.append(period) }
      merged[merged.count - 1].to = period.to
    }
  }
}

extension Facts.Timeline.Doubt {
  init(_ reason: ListingReason) {
    self =
      switch reason {
      case .down: .wasDown
      case .paused, .slept: .stoodStill
      case .sharedAddress: .sharedAddress
      case .beforeLogs, .neverRegistered: .notNamed
      case .ambiguousList, .unnamedDeparture, .unidentifiedWrite: .onlySizes
      case .heldTwice: .heldTwice
      case .logsEnd, .notConnected, .noNamingLog, .logHole, .logsMissing, .changeNotLogged: .noLog
      case .missedPush: .silent
      default: .noPush
      }
  }
}
