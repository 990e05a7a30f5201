import Events
import Primitives

// Distinguishes a log in a foreign layout from one that a few unknown messages flood.
extension SourceProcessor {
  /// The minimum number of unknown records for a log to be reported as not understood.
  private static let minUnknownRecords = 10
  /// The minimum number of known records that show that the layout is right.
  private static let minKnownRecords = 5
  /// The maximum number of repeated messages that count once each.
  private static let maxRepeatedMessages = 3

  /// Matches a template that begins with what a layout adds to a message: a thread, logger, process id or separator.
  private static let column = LineExpression(
    known: #"[^\w\[\x80-\xFF]|<n>|\[[^\]]*[a-z<]|\[\s*\]|(?:\S+ +){0,3}(?:[-:|]+ |\w+(?:\.\w+){2})"#
  )

  /// Whether this is a server log in which most records are unknown.
  ///
  /// If other records were understood, a message that is repeated counts once: its number says nothing about the layout.
  var isMostlyUnknown: Bool {
    let unknown = tally.unmatched + tally.unread
    let known = tally.records - unknown
    func isMost(_ count: Int) -> Bool { count >= Self.minUnknownRecords && count > known }
    guard kind.isServerLog, isMost(unknown) else { return false }
    guard kind != .access, known >= Self.minKnownRecords else { return true }
    let repeats = shapes.sorted().prefix(Self.maxRepeatedMessages)
      .filter { Self.column.match(Array($0.text.utf8)[...]) == nil }.map { $0.count - 1 }
    return isMost(unknown - repeats.reduce(0, +))
  }
}
