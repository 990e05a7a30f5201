import Events
import Primitives

// Distinguishes a log in a foreign layout from one with unknown messages.
extension SourceProcessor {
  /// The minimum number of unknown records for a log to be reported as not understood.
  private static let minUnknownRecords = 10
  /// The minimum number of known records that show that the layout is right.
  private static let minKnownRecords = 5
  /// The maximum number of repeated messages that count once each.
  private static let maxRepeatedMessages = 3

  /// Matches a template that begins with what a layout adds to a message: a thread, logger, process id or separator.
  private static let column = LineExpression(
    known:
      #"[^\w\[\x80-\xFF]|<n>|\[(?![A-Z]\w+\])[^\]]*[a-z<]|\[\s*\]|(?:\S+ +){0,3}(?:[-:|]+ |\w+(?:\.\w+){2})"#
  )

  private var unknownCount: Int { tally.unmatched + tally.unread }
  private var knownCount: Int { tally.records - unknownCount }

  /// The number of unknown records that may hide something; the others were read, and say nothing about the registry.
  var unreadCount: Int {
    let countsAll = !kind.isServerLog || kind.isAboutRegistry || hasForeignLayout
    return countsAll ? unknownCount : unknownErrors + unknownWithoutLevel
  }

  /// Whether the records are unknown because of their layout rather than their messages.
  private var hasForeignLayout: Bool {
    if kind == .access || 2 * unknownWithoutLevel > unknownCount { return true }
    return knownCount < Self.minKnownRecords && mostUnknown(Self.beginsWithColumn)
  }

  /// Whether a layout may help, also for a part of the log; Nacos begins many of its own messages with a `[tag]`.
  var mayNeedLayout: Bool {
    hasForeignLayout || mostUnknown { Self.beginsWithColumn($0) && !$0.text.hasPrefix("[") }
  }

  private func mostUnknown(_ isSuch: (UnmatchedLineCounter.LineTemplate) -> Bool) -> Bool {
    2 * shapes.sorted().filter(isSuch).reduce(0) { $0 + $1.count } > unknownCount
  }

  /// Whether this is a server log in which most records were not read.
  ///
  /// If other records were understood, a message that is repeated counts once: its number says nothing about the rest.
  var isMostlyUnread: Bool {
    let unread = unreadCount
    func isMost(_ count: Int) -> Bool {
      count >= Self.minUnknownRecords && count > tally.records - unread
    }
    guard kind.isServerLog, isMost(unread) else { return false }
    guard kind != .access, knownCount >= Self.minKnownRecords else { return true }
    let repeats = shapes.sorted().prefix(Self.maxRepeatedMessages)
      .filter { !Self.beginsWithColumn($0) }.map { $0.count - 1 }
    return isMost(unread - repeats.reduce(0, +))
  }

  private static func beginsWithColumn(_ shape: UnmatchedLineCounter.LineTemplate) -> Bool {
    column.match(Array(shape.text.utf8)[...]) != nil
  }
}

extension LogKind {
  /// True for the logs in which any message may be about an instance or its way between the nodes.
  fileprivate var isAboutRegistry: Bool {
    [.access, .protocolDistro, .protocolRaft, .alipayJraft].contains(self)
      || name.hasPrefix("naming-")
  }
}
