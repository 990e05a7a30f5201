import Detectors
import Input
import Primitives
import Testing

@testable import Alerts
@testable import Diagnosis
@testable import Outputs

@Suite("Alert queues are rate-limited, bounded and persistent")
struct QueueTests {
  @Test("changes are batched, and messages slow down during a storm until it ends")
  func pace() throws {
    var queue = AlertQueue(try AlertSamples.receiver(.slack))
    var sent: [Int64] = []
    for second in Int64(0)..<600 {
      let now = second * 1_000
      if second < 300 {
        queue.add(AlertSamples.change(Int(second), rule: "r\(second)"), now: now, wall: 0)
      }
      guard queue.text(at: now) != nil else { continue }
      sent.append(second)
      #expect(queue.recordOutcome(.delivered, now: now) == 0)
    }
    #expect(sent.first == 2)
    #expect(sent.count <= 10 && sent.count >= 5, "\(sent)")
    #expect(queue.waiting == 0 && queue.due == nil)
    queue.add(AlertSamples.change(1), now: 700_000, wall: 0)
    #expect(queue.due == 702_000)
  }

  /// A queue of ten messages a minute that a storm has slowed down to one, and the time of its last message.
  private func slowedQueue() throws -> (AlertQueue, Int64) {
    var queue = AlertQueue(try AlertSamples.receiver(.dingtalk))
    var now: Int64 = 0
    for change in (0...5).map({ AlertSamples.change($0) }) {
      queue.add(change, now: now, wall: 0)
      now = try send(&queue)
    }
    return (queue, now)
  }

  /// Delivers the next message as soon as it is due, and returns that time.
  private func send(_ queue: inout AlertQueue) throws -> Int64 {
    let due = try #require(queue.due)
    #expect(queue.text(at: due - 1) == nil)
    #expect(queue.text(at: due) != nil)
    #expect(queue.recordOutcome(.delivered, now: due) == 0)
    return due
  }

  @Test("a rise to critical waits only for the receiver's rate, and other changes keep their pace")
  func rise() throws {
    var (queue, last) = try slowedQueue()
    queue.add(AlertSamples.change(20), now: last, wall: 0)
    #expect(queue.due == last + 60_000)
    queue.add(AlertSamples.change(1, .worsened, .critical), now: last + 1_000, wall: 0)
    #expect(try send(&queue) == last + 6_000)
    last += 6_000
    queue.add(AlertSamples.change(1, .worsened, .critical), now: last, wall: 0)
    queue.add(AlertSamples.change(21, .healed, .critical, isOver: true), now: last, wall: 0)
    queue.add(AlertSamples.change(22, .new, .critical, isOver: true), now: last, wall: 0)
    #expect(queue.due == last + 60_000)
  }

  @Test("the cause of a critical incident waits only for the receiver's rate") func cause() throws {
    var (queue, last) = try slowedQueue()
    var change = AlertSamples.change(1, .worsened, .critical)
    queue.add(change, now: last, wall: 0)
    last = try send(&queue)
    change.namesCause = true
    queue.add(change, now: last, wall: 0)
    #expect(queue.due == last + 6_000)
  }

  @Test("a rise to critical does not shorten the pause after a failure") func riseAfterFailure()
    throws
  {
    var (queue, last) = try slowedQueue()
    queue.add(AlertSamples.change(1, .worsened, .critical), now: last, wall: 0)
    last += 6_000
    #expect(queue.text(at: last) != nil)
    _ = queue.recordOutcome(.later(Message("down"), 600_000), now: last)
    #expect(queue.due == last + 600_000)
  }

  @Test("a storm of critical incidents slows down, but does not delay a rise on another day")
  func criticalStorm() throws {
    var (queue, last) = try slowedQueue()
    var gaps: [Int64] = []
    for id in 100..<112 {
      queue.add(AlertSamples.change(id, .new, .critical), now: last, wall: 0)
      let sent = try send(&queue)
      gaps.append(sent - last)
      last = sent
    }
    #expect(gaps == Array(repeating: 6_000, count: 10) + [60_000, 60_000])
    // An incident that merges into another never gets an end of its own.
    last += 86_400_000
    for id in 1...6 {
      queue.add(AlertSamples.change(id), now: last, wall: 0)
      last = try send(&queue)
    }
    queue.add(AlertSamples.change(1, .worsened, .critical), now: last, wall: 0)
    #expect(queue.due == last + 6_000)
  }

  @Test("retry delays grow to ten minutes, and the backlog is then sent as one message")
  func retries() throws {
    var queue = AlertQueue(try AlertSamples.receiver(.dingtalk))
    queue.add(AlertSamples.change(1), now: 0, wall: 0)
    var now: Int64 = 2_000
    var pauses: [Int64] = []
    for i in 0..<12 {
      #expect(queue.text(at: now) != nil)
      #expect(queue.recordOutcome(.later(Message("down")), now: now) == 0)
      queue.add(AlertSamples.change(10 + i), now: now, wall: 0)
      let due = try #require(queue.due)
      #expect(queue.text(at: due - 1) == nil)
      pauses.append(due - now)
      now = due
    }
    #expect(pauses.prefix(3) == [6_000, 10_000, 20_000] && pauses.last == 600_000, "\(pauses)")
    let text = queue.text(at: now) ?? ""
    #expect(text.contains("13 warning"), "\(text)")
    #expect(queue.recordOutcome(.delivered, now: now) == 0 && queue.waiting == 0)
  }

  @Test("rejected changes are not retried, and the next message counts them")
  func refused() throws {
    var queue = AlertQueue(try AlertSamples.receiver(.slack))
    for i in 0..<3 { queue.add(AlertSamples.change(i), now: 0, wall: 0) }
    #expect(queue.text(at: 2_000) != nil)
    queue.add(AlertSamples.change(9), now: 2_500, wall: 0)
    #expect(queue.recordOutcome(.refused(Message("gone")), now: 3_000) == 3)
    #expect(queue.waiting == 1)
    #expect(queue.text(at: 60_000)?.contains("3 earlier changes could not be delivered.") == true)
    _ = queue.recordOutcome(.delivered, now: 60_000)
    queue.add(AlertSamples.change(10), now: 200_000, wall: 0)
    #expect(queue.text(at: 300_000)?.contains("earlier") == false)
  }

  @Test("a full queue drops the least severe and says how many")
  func full() throws {
    var queue = AlertQueue(try AlertSamples.receiver(.slack), capacityBytes: 20_000)
    queue.add(AlertSamples.change(0, .new, .critical, title: "node1 was down"), now: 0, wall: 0)
    for i in 1..<1_000 { queue.add(AlertSamples.change(i), now: 0, wall: 0) }
    let kept = queue.waiting
    #expect((50..<100).contains(kept))
    let text = queue.text(at: 2_000) ?? ""
    #expect(text.contains("1 critical, \(kept - 1) warning"), "\(text)")
    #expect(text.contains("\(1_000 - kept) earlier changes"), "\(text)")
  }

  @Test("a failing command is retried a limited number of times")
  func command() throws {
    var queue = AlertQueue(try AlertReceiver("exec:/bin/page --all", language: .en))
    queue.add(AlertSamples.change(1), now: 0, wall: 0)
    var tries = 0
    while let due = queue.due, tries < 100 {
      #expect(queue.text(at: due) != nil)
      _ = queue.recordOutcome(DeliveryOutcome(command: 1), now: due)
      tries += 1
    }
    #expect(tries == 8)
  }

  @Test("a receiver that got an alert also gets its resolution, even below its severity threshold")
  func ends() throws {
    let desk = AlertDispatcher([try AlertSamples.receiver(.slack) { $0.minSeverity = .critical }]) {
      _ in
    }
    let size = { desk.sections.values.reduce(0) { $0 + $1.count } }
    let empty = size()
    desk.enqueue(AlertSamples.change(1, .healed, isOver: true), now: 0, wall: 0)
    #expect(size() == empty)
    desk.enqueue(AlertSamples.change(1, .new, .critical), now: 0, wall: 0)
    let one = size()
    desk.enqueue(AlertSamples.change(1, .healed, isOver: true), now: 0, wall: 0)
    #expect(one > empty && size() > one)
  }

  @Test("queues survive a restart, and damaged state is an error")
  func restart() throws {
    for preset in [AlertReceiverKind.slack, .alertmanager] {
      let receiver = try AlertSamples.receiver(preset)
      let desk = AlertDispatcher([receiver]) { _ in }
      for i in 0..<3 { desk.enqueue(AlertSamples.change(i), now: 0, wall: 1_779_283_500_000) }
      let sections = desk.sections
      #expect(!sections.description.contains("SECRETKEY"))
      let next = AlertDispatcher([receiver]) { _ in }
      try next.restore(sections)
      #expect(next.sections == sections)
      let cut = sections.mapValues { Array($0.dropLast(3)) }
      #expect(throws: CheckpointError.self) { try next.restore(cut) }
    }
  }

  @Test(
    "responses are classified as delivered, retryable or rejected, including errors with status 200"
  )
  func answers() {
    func outcome(_ preset: AlertReceiverKind, _ answer: String, curl: Int32 = 0) -> String {
      switch DeliveryOutcome(curl: curl, Array(answer.utf8), preset) {
      case .delivered: "delivered"
      case .later(let words, let least): "later \(least / 60_000) \(words.text(in: .en).unredacted)"
      case .refused(let words): "refused \(words.text(in: .en).unredacted)"
      }
    }
    for preset in [AlertReceiverKind.dingtalk, .wecom] {
      #expect(outcome(preset, "{\"errcode\":0,\"errmsg\":\"ok\"}\n200") == "delivered")
      #expect(outcome(preset, "<html>\n200").hasPrefix("refused"))
    }
    #expect(outcome(.feishu, "{\"code\":0,\"msg\":\"success\"}\n200") == "delivered")
    #expect(outcome(.slack, "ok\n200") == "delivered" && outcome(.json, "\n204") == "delivered")
    #expect(outcome(.dingtalk, "{\"errcode\":130101}\n200").hasPrefix("later 10 "))
    #expect(outcome(.dingtalk, "{\"errcode\":410100}\n200").hasPrefix("later 10 "))
    #expect(outcome(.feishu, "{\"code\":99991400}\n400").hasPrefix("later 1 "))
    #expect(outcome(.json, "{\"code\":19021}\n200").hasPrefix("refused"))
    #expect(outcome(.json, "{\"errcode\":310000}\n200").hasPrefix("refused"))
    #expect(outcome(.json, "{\"code\":20000}\n200") == "delivered")
    #expect(outcome(.dingtalk, "{\"errcode\":310000}\n200").contains("secret or keyword"))
    #expect(outcome(.feishu, "{\"code\":11232}\n200").hasPrefix("later 1 "))
    #expect(outcome(.feishu, "{\"code\":19024}\n200").contains("'keyword'"))
    #expect(outcome(.slack, "invalid_token\n403").hasPrefix("refused"))
    #expect(outcome(.json, "\n302").contains("redirect"))
    #expect(outcome(.json, "\n429").hasPrefix("later 1 "))
    #expect(outcome(.json, "\n500").hasPrefix("later 0 "))
    #expect(outcome(.json, "\n000", curl: 7) == "later 0 cannot connect")
  }
}
