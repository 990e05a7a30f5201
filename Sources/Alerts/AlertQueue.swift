import Detectors
import Input
import Outputs

/// A bounded queue of changes for a chat, command or webhook; when full, it drops and counts the least severe.
struct AlertQueue: AlertOutbox {
  var receiver: AlertReceiver {
    didSet { pacing = AlertRateLimiter(receiver) }
  }
  private var changes: [AlertChange] = []
  private var bytes = 0
  private var leftOut = 0
  private var pacing: AlertRateLimiter
  /// The incidents that were sent as critical in the current storm, and have not ended since.
  private var criticalIDs: [String] = []
  /// The time at which the oldest waiting change was queued.
  private var since: Int64 = 0
  /// How many changes of findings the message being sent contains, and how many dropped ones it reports; nil if none is
  /// being sent.
  private var sending: (changes: Int, leftOut: Int)?

  private let capacityBytes: Int
  /// How long changes are batched before sending, in ms; findings with one cause appear within a few seconds.
  static let batchDelayMs: Int64 = 2_000
  /// The maximum number of attempts to deliver the same changes to a command.
  private static let maxAttempts = 8
  /// With more critical incidents than this, another one is part of a storm and waits its turn.
  private static let maxCriticalIDs = 10
  /// A storm is over when nothing has been due for this long, in ms.
  private static let quietMs: Int64 = 120_000

  init(_ receiver: AlertReceiver, capacityBytes room: Int = 2 << 20) {
    self.receiver = receiver
    self.capacityBytes = room
    pacing = AlertRateLimiter(receiver)
  }

  var waiting: Int { changes.count }

  var due: Int64? {
    guard !changes.isEmpty, sending == nil else { return nil }
    return max(since + AlertQueue.batchDelayMs, isUrgent ? pacing.nextIfUrgent : pacing.next)
  }

  /// Whether an incident waits that has got a cause or become critical since the last message about it.
  private var isUrgent: Bool {
    guard criticalIDs.count < Self.maxCriticalIDs else { return false }
    return changes.contains { $0.namesCause || $0.isCritical && !criticalIDs.contains($0.id) }
  }

  mutating func add(_ change: AlertChange, now: Int64, wall: Int64) {
    // An incident that merges into another gets no end of its own, and would stay in the list for ever.
    if changes.isEmpty, now - Self.quietMs >= pacing.next { criticalIDs = [] }
    if changes.count == sending?.changes ?? 0 { since = now }
    changes.append(change)
    bytes += change.size
    if bytes > capacityBytes { dropLeastSevere() }
  }

  /// Drops queued changes, least severe and oldest first, until a tenth of the capacity is free.
  ///
  /// Changes that are being sent are kept.
  private mutating func dropLeastSevere() {
    let fixed = sending?.changes ?? 0
    for severity in Severity.allCases where bytes > capacityBytes / 10 * 9 {
      var kept = Array(changes[..<fixed])
      for change in changes[fixed...] {
        guard change.severity == severity, bytes > capacityBytes / 10 * 9 else {
          kept.append(change)
          continue
        }
        bytes -= change.size
        leftOut += 1
      }
      changes = kept
    }
  }

  mutating func next(now: Int64, wall: Int64, isLast: Bool) -> [UInt8]? {
    guard let due, isLast || now >= due, pacing.isOpen(now, isLast: isLast, isUrgent: isUrgent)
    else { return nil }
    let message = AlertMessage(changes[...], leftOut: leftOut, to: receiver, wall: wall)
    sending = (message.count, leftOut)
    guard !message.body.isEmpty else {
      // All findings were retracted before they were sent.
      drop()
      return nil
    }
    pacing.begin(now, since: since)
    return message.body
  }

  mutating func recordOutcome(_ outcome: DeliveryOutcome, now: Int64) -> Int {
    guard let sent = sending else { return 0 }
    switch outcome {
    case .delivered:
      leftOut -= sent.leftOut
      pacing.succeed()
      drop()
      return 0
    case .later(_, let least):
      pacing.fail(now, minDelayMs: least)
      if receiver.needsCurl || pacing.attempts < AlertQueue.maxAttempts {
        sending = nil
        return 0
      }
    case .refused: break
    }
    leftOut += sent.changes
    pacing.succeed()
    drop()
    return sent.changes
  }

  private mutating func drop() {
    let count = sending?.changes ?? 0
    for change in changes[..<count] {
      bytes -= change.size
      criticalIDs.removeAll { $0 == change.id }
      if change.isCritical, criticalIDs.count < Self.maxCriticalIDs {
        criticalIDs.append(change.id)
      }
    }
    changes.removeFirst(count)
    sending = nil
  }

  func encode(_ writer: inout StateWriter) {
    writer.write(UInt64(leftOut))
    writer.write(list: changes) { $1.encode(&$0) }
    for change in changes { change.encodeSummary(&writer) }
  }

  mutating func decode(_ reader: inout StateReader) throws(CheckpointError) {
    leftOut = Int(truncatingIfNeeded: try reader.read(UInt64.self) & 0xFFFF_FFFF)
    changes = try reader.readList { reader throws(CheckpointError) in
      try AlertChange(decoding: &reader)
    }
    for index in changes.indices { try changes[index].decodeSummary(&reader) }
    bytes = changes.reduce(0) { $0 + $1.size }
  }
}
