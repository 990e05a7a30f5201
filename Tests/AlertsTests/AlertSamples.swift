import Detectors
import Primitives

@testable import Alerts
@testable import Diagnosis
@testable import Outputs

/// Sample changes and receivers for tests.
enum AlertSamples {
  static func change(
    _ id: Int, _ kind: FindingChange = .new, _ severity: Severity = .warning,
    rule: String = "sync-delay", title: String = "node3 came late", isOver: Bool? = false
  ) -> AlertChange {
    var change = AlertChange()
    change.id = "f-\(id)"
    change.kind = kind
    change.rule = rule
    change.severity = severity
    change.at = 1_779_283_440_000
    change.isOver = isOver
    change.node = "node3"
    change.title = Bilingual(title)
    change.line = Array("{\"id\":\"f-\(id)\"}\n".utf8)
    return change
  }

  static func receiver(
    _ preset: AlertReceiverKind, _ edit: (inout AlertReceiver) -> Void = { _ in }
  ) throws -> AlertReceiver {
    var receiver = try AlertReceiver("https://example.com/hook?key=SECRETKEY", language: .en)
    receiver.preset = preset
    receiver.perMinute = preset.perMinute
    edit(&receiver)
    return receiver
  }
}

extension AlertOutbox {
  /// The message that is due at the given time, as a string.
  mutating func text(at now: Int64, isLast: Bool = false) -> String? {
    next(now: now, wall: 1_779_283_500_000 + now, isLast: isLast)
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
