import Console
import Primitives

/// Prints the date on stderr before the first message of each day, because messages have only the time.
final class DateLines {
  private let processEnvironment: ProcessEnvironment
  private var last: String?

  /// Nil unless stderr is the log of a service.
  init?(_ settings: FollowSettings, _ processEnvironment: ProcessEnvironment) {
    guard settings.runsAsService(processEnvironment), settings.verbosity != .quiet else {
      return nil
    }
    self.processEnvironment = processEnvironment
  }

  func print(_ date: String?) {
    guard let date, date != last else { return }
    last = date
    processEnvironment.printMessage(FollowWords.date(date: date))
  }
}
