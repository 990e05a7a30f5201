import Primitives
import Testing

@testable import Events

@Suite("Repeated pushes are skipped")
struct PushRepeatsTests {
  private static let start = Instant(1_795_385_000_000)

  private func event(_ kind: EventKind, at ms: Int64) -> Event {
    let source = SourceID(kind == .push ? 0 : 1)
    var event = Event(
      written: Self.start + ms, node: NodeID(1), log: kind == .push ? .namingPush : .namingServer,
      kind: kind,
      evidence: RecordRef(source: source, file: 0, offset: ms, length: 1, line: 1))
    (event.service, event.c, event.d) = (ServiceID(1), 3, 3)
    return event
  }

  private func pushes(_ times: ClosedRange<Int64>) -> [Event] { times.map { event(.push, at: $0) } }

  /// Returns the times of the delivered events.
  private func deliver(
    _ pushes: [Event], others: [Event] = [], budget: Int = .max, wanted: NameID? = nil
  ) -> [Int64] {
    var timeline = Timeline(nodes: [NodeConfiguration(id: NodeID(1), name: "node1", members: [])])
    timeline.addSource(SourceID(0), node: NodeID(1), log: .namingPush)
    timeline.addSource(SourceID(1), node: NodeID(1), log: .namingServer)
    for (source, events) in [(SourceID(0), pushes), (SourceID(1), others)] {
      timeline.add(
        EventBatch(events), source: source, newest: Record.noTimestamp, names: SymbolTable())
    }
    timeline.finish()
    var times: [Int64] = []
    var event = Event.placeholder
    while let step = timeline.next(&event) {
      guard case .event = step else { continue }
      times.append(event.evidence.offset)
      guard event.kind == .push else { continue }
      var repeats = PushRepeats(rebuilt: (event.at - 100)...(event.at + 100))
      repeats.delayLimitMs = 10_000
      _ = timeline.skip(repeats, of: &event, budget: budget) { $0 != wanted }
    }
    return times
  }

  @Test func deliversTheFirstAndTheLast() {
    #expect(deliver(pushes(1...9)) == [1, 9])
    #expect(deliver(pushes(1...9), budget: 4) == [1, 5, 9])
  }

  @Test func deliversThePushToAWantedReceiver() {
    var all = pushes(1...9)
    all[3].name = NameID(7)
    #expect(deliver(all, wanted: NameID(7)) == [1, 4, 9])
  }

  @Test func stopsAtOtherSourcesAndSeconds() {
    let others = [event(.clientChange, at: 5)]
    #expect(deliver(pushes(1...4) + pushes(6...9), others: others) == [1, 4, 5, 6, 9])
    #expect(deliver(pushes(996...1_004)) == [996, 999, 1_000, 1_004])
  }

  @Test func deliversAPushThatDiffers() {
    let changes: [(inout Event) -> Void] = [
      { $0.a = 500 }, { $0.b = 10_000 }, { $0.c = 2 }, { $0.d = 4 }, { $0.service = ServiceID(2) },
      { $0.flags = .forSubscriber },
    ]
    for change in changes {
      var events = pushes(1...9)
      change(&events[4])
      #expect(deliver(events).prefix(3) == [1, 4, 5])
    }
  }
}
