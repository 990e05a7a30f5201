import Detectors
import Input
import Primitives
internal import Outputs

/// The alerts to send to Alertmanager.
///
/// Alertmanager expires alerts that are not repeated within minutes. Ongoing alerts are therefore resent every minute,
/// and resolved ones once more with their end time.
///
/// Labels identify an alert, so they never change and contain no count or duration.
///
/// Source: Prometheus, "Sending alerts" (alerts_api, clients).
struct AlertmanagerOutbox: AlertOutbox {
  var receiver: AlertReceiver {
    didSet { pacing = AlertRateLimiter(receiver) }
  }
  private var alerts: [Alert] = []
  private var leftOut = 0
  private var pacing: AlertRateLimiter
  private var lastRound: Int64 = .min / 2
  private var since: Int64 = 0
  /// The revision numbers of the alerts being sent, and how many dropped alerts that request reports; nil if no request
  /// is in flight.
  private var sending: (numbers: [Int], leftOut: Int)?
  private var number = 0

  /// The maximum number of alerts; beyond it, the least severe are dropped and counted.
  private let maxCount: Int
  /// The interval at which all alerts are resent, in ms.
  static let resendIntervalMs: Int64 = 60_000
  /// How long an alert stays active if it ended before it was sent or vanished from the reports, in ms.
  ///
  /// Alertmanager notifies nobody of an alert that is already resolved.
  static let gracePeriodMs: Int64 = 300_000

  private enum AlertEnd: Equatable {
    case none
    /// The alert ended at this time, in ms since the epoch.
    case at(Int64)
    case shortly
  }

  private struct Alert {
    var change: AlertChange
    var start: Int64
    var end = AlertEnd.none
    var isSent = false
    /// True if Alertmanager has accepted the alert at least once.
    var wasDelivered = false
    /// A revision number that changes with every update, so that an alert updated during a request is sent again.
    var number: Int
    /// The time at which the finding disappeared from the reports, or nil while it is present.
    var missing: Int64?
  }

  init(_ receiver: AlertReceiver, maxCount most: Int = 500) {
    self.receiver = receiver
    self.maxCount = most
    pacing = AlertRateLimiter(receiver)
  }

  var waiting: Int { alerts.count { !$0.isSent } }

  var due: Int64? {
    guard !alerts.isEmpty, sending == nil else { return nil }
    let isNews = alerts.contains { !$0.isSent }
    return max(
      isNews ? since + AlertQueue.batchDelayMs : lastRound + AlertmanagerOutbox.resendIntervalMs,
      pacing.next)
  }

  mutating func add(_ change: AlertChange, now: Int64, wall: Int64) {
    if waiting == 0 { since = now }
    let isFormer = { (alert: Alert) in
      alert.end == .none && alert.change.id == change.id
    }
    if change.isFiring {
      // Replace an alert with the same labels, and an earlier version that was never delivered.
      alerts.removeAll {
        $0.change.id == change.id && $0.change.severity == change.severity
          || !$0.wasDelivered && isFormer($0)
      }
    }
    // Severity is a label, so a new severity is a new alert.
    for index in alerts.indices where isFormer(alerts[index]) {
      // The resolution must not say that the problem continues.
      alerts[index].change.summary = change.summary
      end(index, wall)
    }
    guard change.isFiring else { return }
    number += 1
    alerts.append(
      Alert(
        change: change, start: min(change.at ?? wall, wall),
        end: change.isOver == false ? .none : .shortly, number: number))
    if alerts.count > maxCount { dropLeastSevere() }
  }

  /// Ends alerts that have been absent from the reports for long, because their logs are gone or they were
  /// acknowledged.
  mutating func reconcile(_ present: Set<String>, now: Int64, wall: Int64) {
    for index in alerts.indices where alerts[index].end == .none {
      guard !present.contains(alerts[index].change.id) else {
        alerts[index].missing = nil
        continue
      }
      let since = alerts[index].missing ?? now
      alerts[index].missing = since
      guard now - since >= AlertmanagerOutbox.gracePeriodMs else { continue }
      if waiting == 0 { self.since = now }
      end(index, wall)
    }
  }

  /// Resolves an alert; one that was never delivered stays active briefly, so that users still see it.
  private mutating func end(_ index: Int, _ wall: Int64) {
    alerts[index].end = alerts[index].wasDelivered ? .at(wall) : .shortly
    number += 1
    alerts[index].number = number
    alerts[index].isSent = false
  }

  private mutating func dropLeastSevere() {
    let least = alerts.indices.min { alerts[$0].change.severity < alerts[$1].change.severity }
    if let least { alerts.remove(at: least) }
    leftOut += 1
  }

  mutating func next(now: Int64, wall: Int64, isLast: Bool) -> [UInt8]? {
    guard let due, now >= due || isLast && waiting > 0, pacing.isOpen(now, isLast: isLast) else {
      return nil
    }
    if now - lastRound >= AlertmanagerOutbox.resendIntervalMs {
      lastRound = now
      for index in alerts.indices { alerts[index].isSent = false }
    }
    var writer = JSONWriter(.verbatim)
    var numbers: [Int] = []
    writer.beginArray()
    for alert in alerts where !alert.isSent {
      guard writer.byteCount < AlertMessage.maxBodyBytes else { break }
      write(alert, wall, to: &writer)
      numbers.append(alert.number)
    }
    if leftOut > 0 { write(leftOut: leftOut, wall, to: &writer) }
    writer.endArray()
    sending = (numbers, leftOut)
    pacing.begin(now, since: since)
    return writer.bytes
  }

  mutating func recordOutcome(_ outcome: DeliveryOutcome, now: Int64) -> Int {
    guard let sent = sending else { return 0 }
    sending = nil
    if case .later(_, let least) = outcome {
      pacing.fail(now, minDelayMs: least)
      return 0
    }
    pacing.succeed()
    let numbers = Set(sent.numbers)
    let isRefused = outcome != .delivered
    if !isRefused { leftOut -= sent.leftOut }
    // Do not retry rejected alerts. Those updated in the meantime have a new number and stay.
    alerts.removeAll { numbers.contains($0.number) && (isRefused || $0.end != .none) }
    for index in alerts.indices where numbers.contains(alerts[index].number) {
      alerts[index].isSent = true
      alerts[index].wasDelivered = true
    }
    return isRefused ? numbers.count : 0
  }

  private func write(_ alert: Alert, _ wall: Int64, to writer: inout JSONWriter) {
    let change = alert.change
    writer.beginObject()
    writer.object("labels") {
      $0.member("alertname", "nacos-\(change.rule)")
      $0.member("id", change.id)
      $0.member("rule", change.rule)
      $0.member("severity", change.severity.rawValue)
      if !change.node.isEmpty { $0.member("node", Escaping.visible(change.node)) }
      $0.member("cluster", receiver.title)
    }
    writer.object("annotations") {
      $0.member("summary", Escaping.visible(receiver.language.pick(change.title)))
      if let summary = change.summary {
        $0.member("description", Escaping.visible(receiver.language.pick(summary.text)))
      }
      let advice = Escaping.visible(receiver.language.pick(change.advice))
      if !advice.isEmpty { $0.member("advice", advice) }
    }
    writer.member("startsAt", RFC3339.text(alert.start))
    switch alert.end {
    case .none: break
    case .at(let end): writer.member("endsAt", RFC3339.text(max(end, alert.start + 1)))
    case .shortly: writer.member("endsAt", RFC3339.text(wall + AlertmanagerOutbox.gracePeriodMs))
    }
    writer.endObject()
  }

  private func write(leftOut: Int, _ wall: Int64, to writer: inout JSONWriter) {
    writer.beginObject()
    writer.object("labels") {
      $0.member("alertname", "nacos-left-out")
      $0.member("severity", Severity.warning.rawValue)
      $0.member("cluster", receiver.title)
    }
    writer.object("annotations") {
      $0.member("summary", WordingAlert.leftOut(count: leftOut).text(in: receiver.language))
    }
    writer.member("startsAt", RFC3339.text(wall))
    writer.member("endsAt", RFC3339.text(wall + AlertmanagerOutbox.gracePeriodMs))
    writer.endObject()
  }

  func encode(_ writer: inout StateWriter) {
    writer.write(UInt64(leftOut))
    writer.write(list: alerts) { writer, alert in
      alert.change.encode(&writer)
      writer.write(alert.start)
      switch alert.end {
      case .none: writer.write(Int64.min)
      case .shortly: writer.write(Int64.max)
      case .at(let end): writer.write(end)
      }
    }
    for alert in alerts { alert.change.encodeSummary(&writer) }
  }

  mutating func decode(_ reader: inout StateReader) throws(CheckpointError) {
    leftOut = Int(truncatingIfNeeded: try reader.read(UInt64.self) & 0xFFFF_FFFF)
    number = 0
    alerts = try reader.readList { reader throws(CheckpointError) in
      let change = try AlertChange(decoding: &reader)
      let start: Int64 = try reader.read()
      let end: Int64 = try reader.read()
      number += 1
      return Alert(
        change: change, start: start, end: end == .min ? .none : end == .max ? .shortly : .at(end),
        number: number)
    }
    for index in alerts.indices { try alerts[index].change.decodeSummary(&reader) }
  }
}
