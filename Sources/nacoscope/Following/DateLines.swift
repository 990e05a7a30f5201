import Primitives

/// Prints the date on stderr before the first message of each day, because messages have only the time.
final class DateLines {
  private let processEnvironment: ProcessEnvironment
  private var last: String?

  /// Nil unless stderr is the log of a service.
  init?(_ options: Options, _ processEnvironment: ProcessEnvironment) {
    guard options.runsAsService(processEnvironment), options.verbosity != .quiet else { return nil }
    self.processEnvironment = processEnvironment
  }

  func print(_ date: String?) {
    guard let date, date != last else { return }
    last = date
    processEnvironment.printMessage(RunWords.date(date: date))
  }
}

extension Options {
  /// False on a terminal, and with `--until-idle`, where cron would mail every line.
  func runsAsService(_ processEnvironment: ProcessEnvironment) -> Bool {
    !processEnvironment.errIsTerminal && untilIdleMilliseconds == nil
  }
}
