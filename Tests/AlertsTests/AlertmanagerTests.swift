import Detectors
import JSON
import Testing

@testable import Alerts
@testable import Outputs

@Suite("Alerts are resent to Alertmanager while they are active")
struct AlertmanagerTests {
  private static let start: Int64 = 1_779_283_500_000

  private func alerts(_ feed: inout AlertmanagerOutbox, at now: Int64) throws -> [JSONValue]? {
    guard let body = feed.next(now: now, wall: Self.start + now, isLast: false) else { return nil }
    return try JSONValue(reading: body).elements
  }

  @Test("an alert is sent every minute, then once with its end time, and its labels never change")
  func active() throws {
    var feed = AlertmanagerOutbox(try AlertSamples.receiver(.alertmanager))
    feed.add(AlertSamples.change(1), now: 0, wall: Self.start)
    var labels: [JSONValue?] = []
    for now in [Int64(2_000), 62_000, 122_000] {
      #expect(try alerts(&feed, at: now - 1) == nil)
      let sent = try alerts(&feed, at: now) ?? []
      #expect(sent.count == 1 && sent[0]["endsAt"] == nil)
      #expect(sent[0]["startsAt"]?.string == "2026-05-20T13:24:00.000Z")
      labels.append(sent[0]["labels"])
      _ = feed.recordOutcome(.delivered, now: now)
    }
    feed.add(
      AlertSamples.change(1, .healed, isOver: true), now: 130_000, wall: Self.start + 130_000)
    let last = try alerts(&feed, at: 132_000) ?? []
    #expect(last[0]["endsAt"]?.string == "2026-05-20T13:27:10.000Z")
    labels.append(last[0]["labels"])
    #expect(labels.allSatisfy { $0 == labels[0] })
    // The resolution is retried until it is delivered.
    _ = feed.recordOutcome(.later(Message("down")), now: 132_000)
    #expect(try alerts(&feed, at: 200_000)?.count == 1)
    _ = feed.recordOutcome(.delivered, now: 200_000)
    #expect(feed.due == nil)
  }

  @Test("an alert that ended before it was sent stays active for a while")
  func changes() throws {
    var feed = AlertmanagerOutbox(try AlertSamples.receiver(.alertmanager))
    feed.add(AlertSamples.change(1), now: 0, wall: Self.start)
    feed.add(AlertSamples.change(1, .worsened, .critical), now: 0, wall: Self.start)
    feed.add(AlertSamples.change(2, isOver: true), now: 0, wall: Self.start)
    feed.add(AlertSamples.change(1, .takenBack, .critical), now: 1_000, wall: Self.start + 1_000)
    let sent = try alerts(&feed, at: 2_000) ?? []
    let summaries = sent.map {
      "\($0["labels"]?["severity"]?.string ?? "") \($0["endsAt"]?.string ?? "goes on")"
    }
    #expect(
      summaries == ["critical 2026-05-20T13:30:02.000Z", "warning 2026-05-20T13:30:02.000Z"])
    _ = feed.recordOutcome(.delivered, now: 2_000)
    #expect(feed.due == nil)
  }

  @Test("an alert ends after a long absence from the reports")
  func missing() throws {
    var feed = AlertmanagerOutbox(try AlertSamples.receiver(.alertmanager))
    feed.add(AlertSamples.change(1), now: 0, wall: Self.start)
    _ = try alerts(&feed, at: 2_000)
    _ = feed.recordOutcome(.delivered, now: 2_000)
    let open: Set = [AlertSamples.change(1).id]
    feed.reconcile(open, now: 10_000, wall: Self.start)
    feed.reconcile(open, now: 900_000, wall: Self.start)
    #expect(try alerts(&feed, at: 900_000)?.first?["endsAt"] == nil)
    _ = feed.recordOutcome(.delivered, now: 900_000)
    feed.reconcile([], now: 910_000, wall: Self.start)
    #expect(feed.waiting == 0)
    feed.reconcile([], now: 1_210_000, wall: Self.start + 1_210_000)
    #expect(
      try alerts(&feed, at: 1_212_000)?.first?["endsAt"]?.string == "2026-05-20T13:45:10.000Z")
  }

  @Test("only the most severe alerts are kept, and an extra alert counts the dropped ones")
  func bounded() throws {
    var feed = AlertmanagerOutbox(try AlertSamples.receiver(.alertmanager), maxCount: 10)
    feed.add(AlertSamples.change(0, .new, .critical), now: 0, wall: Self.start)
    for i in 1..<30 { feed.add(AlertSamples.change(i), now: 0, wall: Self.start) }
    let sent = try alerts(&feed, at: 2_000) ?? []
    #expect(sent.count == 11 && sent[0]["labels"]?["severity"]?.string == "critical")
    #expect(sent[10]["annotations"]?["summary"]?.string?.hasPrefix("20 earlier") == true)
    #expect(
      sent[10]["labels"]?.members.allSatisfy { $0.value.string?.contains("20") == false } == true)
  }
}
