import Testing

@testable import Alerts
@testable import Outputs

@Suite("Chats get incidents and the all-clear")
struct AllClearTests {
  private let allClear = AlertSamples.change(
    0, .healed, rule: FollowMessage.Alert.allClearRule, title: "All clear.", isOver: true)

  private func summary(_ changes: [AlertChange]) throws -> ChatText {
    ChatText(changes, leftOut: 0, try AlertSamples.receiver(.slack)) { $0 }
  }

  @Test("the all-clear is the last line, and is not counted as a problem") func lastLine() throws {
    let message = try summary([AlertSamples.change(1, .healed), allClear])
    #expect(message.head.hasSuffix(": 1 healed") && message.lines.last == "13:24:00Z All clear.")
    #expect(try !summary([allClear]).isEmpty)
  }

  @Test("a later problem cancels an all-clear that is still queued") func outdated() throws {
    #expect(try !summary([allClear, AlertSamples.change(1)]).lines.joined().contains("All clear"))
  }

  @Test("a change reaches only its audience", arguments: [AlertReceiverKind.slack, .json])
  func audience(_ kind: AlertReceiverKind) throws {
    let dispatcher = AlertDispatcher([try AlertSamples.receiver(kind)]) { _ in }
    dispatcher.enqueue(
      AlertSamples.change(1), to: kind.isChat ? .programs : .chats, now: 0, wall: 0)
    #expect(dispatcher.idleTimeMs(now: 0) == nil)
    dispatcher.enqueue(
      AlertSamples.change(1), to: kind.isChat ? .chats : .programs, now: 0, wall: 0)
    #expect(dispatcher.idleTimeMs(now: 0) != nil)
  }
}
