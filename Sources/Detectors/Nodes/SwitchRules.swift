import Cluster
import Events
import Primitives

/// Detects `switch-changed`: an operator disabled synchronisation, health checks or pushes.
///
/// `PUT …/operator/switches?entry=…&value=…` (`OperatorController`, `SwitchManager`) reaches all nodes through raft and
/// appears only in the access log. Tuning entries (intervals, limits) are not reported, nor are unknown ones, which
/// Nacos answers with `ok` and ignores.
struct SwitchRules: UntimedDetector {
  private struct SwitchChange: Sendable {
    var entry: RuleVariant
    var began: Instant
    var opener: Citation
    /// True if the change applies only to the node that received the request.
    var isLocal: Bool
    var healer: Citation?
  }
  private var open: [RuleVariant: SwitchChange] = [:]
  private var closed: [SwitchChange] = []

  mutating func observe(_ event: Event, _ cluster: ClusterState) {
    guard event.kind == .switchChanged, event.status == 200, !event.other.isNone,
      !event.peer.isNone
    else { return }
    // 3.3 accepts a second name for the heartbeat check.
    let name = cluster.names.text(event.other)
    guard let entry = name == "healthCheckEnabled" ? .check : RuleVariant(rawValue: name),
      RuleDescriptor.switchChanged.variants.contains(entry.rawValue)
    else { return }
    // Any value other than "true" means false (`Boolean.parseBoolean`).
    guard cluster.names.text(event.peer).lowercased() == "true" else {
      if open[entry] == nil {
        open[entry] = SwitchChange(
          entry: entry, began: event.at - Int64(event.took), opener: Citation(event),
          isLocal: event.appliesToOneNode)
      }
      return
    }
    guard !event.flags.contains(.late), var change = open.removeValue(forKey: entry) else { return }
    change.healer = Citation(event)
    closed.append(change)
  }

  mutating func forget(_ retention: Retention) {
    closed.removeAll { retention.drops(from: $0.opener, to: $0.healer ?? $0.opener) }
  }

  func findings(at now: Instant) -> [Finding] {
    (closed + open.values).map { change in
      Finding(
        rule: .switchChanged, severity: .warning, verdict: .proved, began: change.began,
        ended: max(change.healer?.at ?? now, change.began), healed: change.healer != nil,
        affected: [change.opener.node],
        evidence: [change.opener] + (change.healer.map { [$0] } ?? []), opener: change.opener,
        key: change.entry.rawValue, detail: change.entry.rawValue,
        variant: change.isLocal ? .oneNode : change.entry)
    }.sorted { ($0.began, $0.key) < ($1.began, $1.key) }
  }
}

extension RuleDescriptor {
  static let switchChanged = RuleDescriptor(
    .switchChanged, about: .nodes, severities: [.warning], detector: SwitchRules.self,
    events: [.switchChanged])
}
