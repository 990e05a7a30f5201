import Events
import Primitives

/// The periods in which an operator had raised the level of a log that shows changes to instances.
///
/// Source: `Loggers.setLogLevel`. The level applies to one node until its restart.
struct MutedLogs {
  struct Period {
    /// Nil if the parameters of the request were not logged.
    var log: LogKind?
    var from: Instant
    var until: Instant?

    func silences(_ other: LogKind) -> Bool {
      log.map { $0 == other } ?? (other == .namingServer || other == .namingPush)
    }
  }

  private static let quietLevels: Set = ["WARN", "ERROR", "OFF"]

  /// The last period of each log.
  private(set) var periods: [NodeID: [Period]] = [:]

  /// Applies a `logLevelChanged` event.
  mutating func record(_ event: Event, _ names: SymbolTable) {
    let log = LogKind(name: names.text(event.other))
    guard event.wasAccepted, event.other.isNone || log == .namingServer || log == .namingPush
    else { return }
    var own = periods[event.node] ?? []
    let open = own.firstIndex { $0.log == log && $0.until == nil }
    if log == nil || Self.quietLevels.contains(names.text(event.peer).uppercased()) {
      guard open == nil || log == nil else { return }
      own.removeAll { $0.log == log }
      own.append(Period(log: log, from: event.at))
    } else if let open {
      own[open].until = event.at
    }
    periods[event.node] = own
  }

  mutating func endAll(on node: NodeID, at moment: Instant) {
    periods[node] = periods[node]?.map {
      Period(log: $0.log, from: $0.from, until: $0.until ?? moment)
    }
  }
}
