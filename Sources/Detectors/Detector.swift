import Cluster
import Events
import Primitives

/// Implements one rule, or a few that share state, by observing events in time order.
///
/// A detector never prints, reads a clock or uses another detector. It must ignore event kinds that it does not need.
protocol Detector: Sendable {
  /// Whether the detector also receives the events of applications, and the seconds outside the servers' logs.
  static var observesApplications: Bool { get }
  /// Whether the detector needs `observe`, rather than only what its events leave in the cluster state.
  static var observesEvents: Bool { get }
  /// Whether the detector needs `advance`.
  static var observesTime: Bool { get }
  /// The logs that it asks `Coverage` about, directly or through a history. Its other lines come as its rules' events.
  static var logs: [LogKind] { get }
  init()
  /// Allocates per-server state before the first event.
  mutating func prepare(nodeCount: Int)
  /// Processes one event, after the cluster state has applied it.
  mutating func observe(_ event: Event, _ cluster: ClusterState)
  /// Narrows the repeats of an observed push to those that the detector can do without; false if it needs them all.
  mutating func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool
  /// Called at every whole second of event time, before that second's events, to detect timeouts.
  mutating func advance(to second: Instant, _ cluster: ClusterState)
  /// Whether further calls of `advance` would change nothing before the next `observe`, so that they can be skipped.
  ///
  /// It is read after `advance`. The getter is mutating only so that generic code does not copy the detector.
  var isIdle: Bool { mutating get }
  /// Called at the end of the input.
  mutating func finish(_ cluster: ClusterState)
  /// Drops what a long live run no longer needs; state that cannot grow with the logs may stay.
  mutating func forget(_ retention: Retention)
  /// Calls `body` with the capacity of each bounded table, so that the report can declare what they refused.
  mutating func forEachTable(_ body: (inout TableCapacity) -> Void)
  /// The findings so far, including ongoing ones (`healed: false`, ending at `now`).
  func findings(at now: Instant) -> [Finding]
}

extension Detector {
  static var observesApplications: Bool { false }
  static var observesEvents: Bool { true }
  static var observesTime: Bool { true }
  static var logs: [LogKind] { [] }
  mutating func prepare(nodeCount: Int) {}
  mutating func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool { false }
  var isIdle: Bool { false }
  mutating func finish(_ cluster: ClusterState) {}
  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) {}
  func boxed() -> any AnyDetectorBox { DetectorBox(self) }
}

/// A detector without timeouts, whose state changes only with events.
protocol UntimedDetector: Detector {}

extension UntimedDetector {
  static var observesTime: Bool { false }
  mutating func advance(to second: Instant, _ cluster: ClusterState) {}
}

/// A detector whose only table is one `EpisodeTracker`.
protocol EpisodeDetector: Detector {
  associatedtype Key: Hashable & Sendable
  associatedtype Note: Sendable
  var episodes: EpisodeTracker<Key, Note> { get set }
}

extension EpisodeDetector {
  var isIdle: Bool { episodes.open.isEmpty }

  mutating func forEachTable(_ body: (inout TableCapacity) -> Void) { body(&episodes.capacity) }
  mutating func forget(_ retention: Retention) { episodes.forget(retention) }
}

/// A reference to a detector of any type, which avoids the uniqueness checks of each change to an `any Detector`.
protocol AnyDetectorBox: AnyObject {
  var detector: any Detector { get }
  func observe(_ event: Event, _ cluster: ClusterState)
  func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool
  /// Advances the detector, and returns whether it is idle afterwards.
  func advance(to second: Instant, _ cluster: ClusterState) -> Bool
  func finish(_ cluster: ClusterState)
  func forget(_ retention: Retention)
  func forEachTable(_ body: (inout TableCapacity) -> Void)
}

private final class DetectorBox<Wrapped: Detector>: AnyDetectorBox {
  private var wrapped: Wrapped

  init(_ wrapped: Wrapped) { self.wrapped = wrapped }

  var detector: any Detector { wrapped }

  func observe(_ event: Event, _ cluster: ClusterState) { wrapped.observe(event, cluster) }

  func restrict(_ repeats: inout PushRepeats, after push: Event) -> Bool {
    wrapped.restrict(&repeats, after: push)
  }

  func advance(to second: Instant, _ cluster: ClusterState) -> Bool {
    wrapped.advance(to: second, cluster)
    return wrapped.isIdle
  }

  func finish(_ cluster: ClusterState) { wrapped.finish(cluster) }
  func forget(_ retention: Retention) { wrapped.forget(retention) }
  func forEachTable(_ body: (inout TableCapacity) -> Void) { wrapped.forEachTable(body) }
}
