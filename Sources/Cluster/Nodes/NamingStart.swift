import Events
import Primitives

/// The lines that one node's naming module and Distro write during a start.
///
/// They show a start if `nacos.log` was not read. Some are repeated for as long as the node lacks its peers or its
/// naming module (`DistroLoadDataTask`), so only the first of a series can begin a process.
struct NamingStart {
  /// The last line before the node could serve; retries do not count.
  private(set) var lastLine: Citation?
  /// True if a peer has listed the node as healthy again since that line.
  var isReached = false
  /// The last lines of any kind, and of a request for the registry.
  private var (lastSeen, lastLoad) = (Instant.distantPast, Instant.distantPast)
  private var hasLoadFailed = false
  /// The first line in naming-server.log that the module writes before it holds any instance.
  private(set) var firstInitialisation: Instant?

  /// Whether a `namingStarting` event is the first of its series, in a log that begins at `logBegin`.
  func isFirst(_ event: Event, logBegin: Instant) -> Bool {
    guard !event.name.isNone else { return event.at - lastSeen > Tolerance.regularPause }
    // The log may begin between two retries.
    return !hasLoadFailed && event.at - max(lastSeen, logBegin) > Tolerance.retryGap
  }

  mutating func record(_ event: Event, ofProcessSince start: Instant) {
    if lastLoad < start, event.at - start <= Tolerance.longestStart {
      (lastLine, isReached) = (Citation(event), false)
    }
    lastSeen = event.at
    if event.log == .namingServer, firstInitialisation == nil { firstInitialisation = event.at }
    if !event.name.isNone { lastLoad = event.at }
  }

  mutating func recordLoad(_ result: Event) { hasLoadFailed = !result.flags.contains(.ok) }
}
