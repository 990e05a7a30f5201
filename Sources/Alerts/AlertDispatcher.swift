package import Input
package import Outputs

/// Delivers alerts: queues changes per receiver, starts the delivery processes and checks their results.
///
/// No method blocks, and one thread polls it frequently. `now` is monotonic time and `wall` is wall-clock time, both in
/// ms.
package final class AlertDispatcher {
  private let receiverStates: [ReceiverState]
  /// Reports a delivery problem to the operator.
  private let remark: (Message) -> Void
  /// True if the persistent state has changed since the caller last reset this flag.
  package var isChanged = false

  /// How long the process that sends an alert may run before it is terminated, in ms; curl has limits of its own.
  private static let commandTimeoutMs: Int64 = 60_000

  /// The maximum number of ongoing findings tracked per receiver.
  private static let maxOpenFindings = 10_000

  private final class ReceiverState {
    var receiver: AlertReceiver { feed.receiver }
    var feed: any AlertOutbox
    var child: ChildProcess?
    var started: Int64 = 0
    /// Ids of the ongoing findings sent to this receiver; their resolution is sent regardless of severity.
    var open: Set<String> = []
    /// The last delivery error, stored so that it is reported only once.
    var lastError: Message?

    init(_ receiver: AlertReceiver) {
      feed = receiver.resendsActiveAlerts ? AlertmanagerOutbox(receiver) : AlertQueue(receiver)
    }
  }

  package init(_ receivers: [AlertReceiver], remark: @escaping (Message) -> Void) {
    self.remark = remark
    receiverStates = receivers.map { ReceiverState($0) }
  }

  /// Applies reloaded settings to the existing receivers, keeping their queues.
  /// - Returns: False if the number of receivers or their kind of queue changed, which requires a new dispatcher.
  package func change(_ receivers: [AlertReceiver]) -> Bool {
    guard receivers.map(\.resendsActiveAlerts) == receiverStates.map(\.receiver.resendsActiveAlerts)
    else {
      return false
    }
    for (state, receiver) in zip(receiverStates, receivers) {
      state.feed.receiver = receiver
      state.lastError = nil
    }
    return true
  }

  /// True if any receiver needs the JSON lines of `--format jsonl`.
  package var needsJSONLines: Bool { receiverStates.contains { $0.receiver.acceptsJSONLines } }

  /// Chats get a change per incident, and all other receivers one per finding.
  package enum Audience {
    case all, chats, programs

    fileprivate func includes(_ receiver: AlertReceiver) -> Bool {
      self == .all || receiver.preset.isChat == (self == .chats)
    }
  }

  package func hasReceivers(_ audience: Audience) -> Bool {
    receiverStates.contains { audience.includes($0.receiver) }
  }

  /// Queues a change for every receiver of the audience whose severity threshold it meets.
  package func enqueue(_ change: AlertChange, to audience: Audience = .all, now: Int64, wall: Int64)
  {
    for state in receiverStates where audience.includes(state.receiver) {
      let wasSent = state.open.contains(change.id)
      guard change.severity >= state.receiver.minSeverity || wasSent && !change.isFiring else {
        continue
      }
      if change.isFiring, change.isOver == false, state.open.count < AlertDispatcher.maxOpenFindings
      {
        state.open.insert(change.id)
      } else {
        state.open.remove(change.id)
      }
      var change = change
      if !state.receiver.acceptsJSONLines { change.line = [] }
      state.feed.add(change, now: now, wall: wall)
      isChanged = true
    }
  }

  /// Tells the receivers that keep alerts active which ids are still open.
  package func reconcile(_ open: Set<String>, now: Int64, wall: Int64) {
    for state in receiverStates { state.feed.reconcile(open, now: now, wall: wall) }
  }

  /// Checks running deliveries and starts those that are due; `isLast` skips the batching delay before exit.
  package func poll(now: Int64, wall: Int64, isLast: Bool = false) {
    for state in receiverStates {
      if state.child != nil { pollDelivery(state, now) }
      guard state.child == nil,
        let body = state.feed.next(now: now, wall: wall, isLast: isLast)
      else { continue }
      start(state, body, now, wall)
    }
  }

  /// The time until the next poll is needed, in ms, or nil if nothing is pending.
  package func idleTimeMs(now: Int64) -> Int64? {
    receiverStates.compactMap { state in
      state.child != nil ? AlertDispatcher.pollIntervalMs : state.feed.due.map { max(0, $0 - now) }
    }.min()
  }

  /// The interval for polling a running delivery process, in ms.
  private static let pollIntervalMs: Int64 = 100

  package var isIdle: Bool { receiverStates.allSatisfy { $0.child == nil } }

  /// Stops running deliveries and reports undelivered changes, unless `isKept` says they are saved for the next run.
  package func close(now: Int64, isKept: Bool) {
    for state in receiverStates {
      if let child = state.child {
        // A command that has received all its input may keep running.
        let isLeft = !state.receiver.needsCurl && child.detach()
        child.terminate()
        state.child = nil
        _ = state.feed.recordOutcome(
          isLeft ? .delivered : .later(WordingAlert.noAnswer.message), now: now)
      }
      let waiting = state.feed.waiting
      guard waiting > 0, !isKept else { continue }
      remark(WordingAlert.droppedAtEnd(count: waiting, name: state.receiver.name).message)
    }
  }

  private func start(_ state: ReceiverState, _ body: [UInt8], _ now: Int64, _ wall: Int64) {
    let receiver = state.receiver
    state.started = now
    do throws(SystemError) {
      switch receiver.transport {
      case .command(let command):
        let words = ["/bin/sh", "-c", command]
        state.child = try ChildProcess(words, input: body, .shown)
      case .web(let address):
        let request = CurlRequest(body, to: receiver, at: address, wall: wall)
        state.child = try ChildProcess(
          Curl.commandLine, input: request.configuration, .answer)
      }
    } catch {
      recordOutcome(state, .later(WordingAlert.noStart.message), now)
    }
  }

  private func pollDelivery(_ state: ReceiverState, _ now: Int64) {
    guard let child = state.child else { return }
    let receiver = state.receiver
    if let status = child.pollStatus() {
      state.child = nil
      recordOutcome(
        state,
        receiver.needsCurl
          ? DeliveryOutcome(curl: status, child.capturedOutput, receiver.preset)
          : DeliveryOutcome(command: status), now)
    } else if now - state.started > AlertDispatcher.commandTimeoutMs {
      child.terminate()
      state.child = nil
      recordOutcome(state, .later(WordingAlert.noAnswer.message), now)
    }
  }

  private func recordOutcome(_ state: ReceiverState, _ outcome: DeliveryOutcome, _ now: Int64) {
    let dropped = state.feed.recordOutcome(outcome, now: now)
    isChanged = true
    let reason: Message
    switch outcome {
    case .delivered:
      state.lastError = nil
      return
    case .later(let words, _), .refused(let words): reason = words
    }
    guard state.lastError != reason else { return }
    state.lastError = reason
    let name = state.receiver.name
    let wording: WordingAlert =
      dropped > 0
      ? .refused(count: dropped, name: name, reason: reason)
      : .notDelivered(name: name, reason: reason)
    remark(wording.message)
  }

  /// The state to persist across restarts, as one state file section per receiver.
  package var sections: [String: [UInt8]] {
    var sections: [String: [UInt8]] = [:]
    for state in receiverStates where !state.receiver.key.isEmpty {
      var writer = StateWriter()
      writer.write(list: state.open.sorted()) { $0.write($1) }
      state.feed.encode(&writer)
      sections[AlertDispatcher.section(state.receiver)] = writer.bytes
    }
    return sections
  }

  /// Restores the state saved by an earlier run, ignoring receivers that are no longer configured.
  /// - Throws: `CheckpointError` for a damaged section; the remaining queues stay empty.
  package func restore(_ sections: [String: [UInt8]]) throws(CheckpointError) {
    for state in receiverStates {
      guard let bytes = sections[AlertDispatcher.section(state.receiver)] else { continue }
      var reader = StateReader(bytes)
      let open = try reader.readList { reader throws(CheckpointError) in try reader.readText() }
      var feed = state.feed
      try feed.decode(&reader)
      state.open = Set(open)
      state.feed = feed
    }
  }

  private static func section(_ receiver: AlertReceiver) -> String {
    "\(receiver.resendsActiveAlerts ? "active" : "queue")/1/\(receiver.key)"
  }
}
