import Events
import Primitives

@testable import Cluster
@testable import Detectors

/// Runs each detector by itself, and records the logs that it asks `Coverage` about.
struct LogAudit {
  private struct Entry {
    var detector: any Detector
    var events: Set<EventKind>
    var asked: Set<LogKind> = []
    var isIdle = false
  }

  private var entries: [Entry] = []
  private var receivers: [EventKind: [Int]] = [:]

  init(nodeCount: Int) {
    for descriptor in Rule.allCases.map(\.descriptor) {
      guard let kind = descriptor.detector else { continue }
      if let known = entries.firstIndex(where: { type(of: $0.detector) == kind }) {
        entries[known].events.formUnion(descriptor.events)
        continue
      }
      var detector = kind.init()
      detector.prepare(nodeCount: nodeCount)
      // It gets every event, as in a `DetectorSet`.
      let events = kind == NodeRules.self ? EventKind.allCases : descriptor.events
      entries.append(Entry(detector: detector, events: Set(events)))
    }
    for (index, entry) in entries.enumerated() {
      for kind in entry.events { receivers[kind, default: []].append(index) }
    }
  }

  mutating func observe(_ event: Event, _ state: ClusterState) {
    let isServer = state.role(of: event.node) == .server
    for index in receivers[event.kind] ?? []
    where isServer || type(of: entries[index].detector).observesApplications {
      record(index, state) { $0.observe(event, state) }
      entries[index].isIdle = false
    }
  }

  mutating func advance(to second: Instant, _ state: ClusterState) {
    for index in entries.indices where !entries[index].isIdle {
      record(index, state) { $0.advance(to: second, state) }
      entries[index].isIdle =
        !type(of: entries[index].detector).observesTime || entries[index].detector.isIdle
    }
  }

  mutating func finish(_ state: ClusterState) {
    for index in entries.indices { record(index, state) { $0.finish(state) } }
  }

  private mutating func record(
    _ index: Int, _ state: ClusterState, _ body: (inout any Detector) -> Void
  ) {
    _ = state.coverage.takeAskedLogs()
    body(&entries[index].detector)
    let asked = state.coverage.takeAskedLogs()
    if !asked.isEmpty { entries[index].asked.formUnion(asked) }
  }

  /// As `Detector: log`.
  var asked: Set<String> { pairs { $0.asked } }
  var declared: Set<String> { pairs { Set(type(of: $0.detector).logs) } }
  var undeclared: Set<String> { asked.subtracting(declared) }

  private func pairs(_ logs: (Entry) -> Set<LogKind>) -> Set<String> {
    Set(entries.flatMap { entry in logs(entry).map { "\(type(of: entry.detector)): \($0.name)" } })
  }
}

extension Coverage {
  /// The logs that were asked about since the last call.
  fileprivate func takeAskedLogs() -> [LogKind] {
    defer { cluster.askedLogs = 0 }
    return cluster.askedLogs == 0
      ? [] : LogKind.allCases.filter { cluster.askedLogs >> $0.rawValue & 1 == 1 }
  }
}
