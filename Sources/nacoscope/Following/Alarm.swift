import Alerts
import Analysis
import Arguments
import Glibc
import Reports

/// Sends each change that `follow` prints to the `--alert` receivers.
///
/// With `--state`, undelivered alerts are saved in a separate file for the next run. Only `finish` blocks.
final class Alarm {
  private let desk: AlertDesk
  private let surroundings: Surroundings
  private var file: StateFile?
  private var isOpen = false

  /// How long shutdown waits for pending deliveries, in ms.
  private static let patience: Int64 = 5_000

  /// Sets up the `--alert` receivers; nil if there are none.
  /// - Throws: `UsageError` for an invalid receiver, without quoting its address.
  init?(_ options: Options, _ surroundings: Surroundings) throws(UsageError) {
    guard !options.alerts.isEmpty else { return nil }
    let receivers = try Alarm.receivers(options, surroundings)
    self.surroundings = surroundings
    let language = surroundings.language
    desk = AlertDesk(receivers) { surroundings.remark(language.pick($0)) }
    file = options.stateDirectory.map { StateFile("nacoscope.alerts", in: $0, surroundings) }
  }

  /// Reloads the receivers' configuration files.
  /// - Throws: `UsageError` if one is invalid, in which case no receiver changes.
  func reload(_ options: Options) throws(UsageError) {
    guard desk.change(try Alarm.receivers(options, surroundings)) else {
      throw UsageError(RunWords.restartForAlertmanager)
    }
  }

  private static func receivers(
    _ options: Options, _ surroundings: Surroundings
  ) throws(UsageError) -> [AlertReceiver] {
    let receivers = try options.alerts.map { word throws(UsageError) in
      try receiver(word, options, surroundings)
    }
    if receivers.contains(where: \.needsCurl), !Alarm.hasCurl(surroundings) {
      throw UsageError(RunWords.noCurl)
    }
    return receivers
  }

  private static func receiver(
    _ word: String, _ options: Options, _ surroundings: Surroundings
  ) throws(UsageError) -> AlertReceiver {
    let (language, cluster) = (surroundings.language, options.cluster?.name)
    guard word.hasPrefix("@") else {
      do throws(WebAddress.Refusal) {
        return try AlertReceiver(word, language: language, cluster: cluster)
      } catch {
        throw UsageError(
          surroundings.exists(word)
            ? RunWords.alertIsFile(reason: error.reason) : RunWords.noReceiver(reason: error.reason)
        )
      }
    }
    let path = String(word.dropFirst())
    return try SettingsFile.read(path, of: "--alert") { text throws(YamlFileError) in
      try AlertReceiver(file: path, text, language: language, cluster: cluster)
    }
  }

  private static func hasCurl(_ surroundings: Surroundings) -> Bool {
    (surroundings.environment("PATH") ?? "/bin:/usr/bin").split(separator: ":").contains {
      unsafe access("\($0)/curl", X_OK) == 0
    }
  }

  func take(
    _ finding: Report.Finding, _ change: TerminalLine.Change, _ evidence: [Report.Evidence],
    _ rendering: Rendering
  ) {
    open()
    desk.take(
      rendering.alert(finding, change, evidence, withLine: desk.takesLines),
      now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
  }

  /// Passes the latest report, without known issues, to the alert dispatcher.
  func see(_ report: Report) {
    desk.see(report.withoutKnown, now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
  }

  /// Sends the alerts that are due and checks the deliveries in progress.
  func turn() {
    open()
    desk.turn(now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
    keep()
  }

  /// How long the caller may sleep before alerts need attention, in ms.
  func rest(atMost longest: Int64) -> Int64 {
    min(longest, desk.rest(now: MonotonicClock.milliseconds) ?? longest)
  }

  /// Saves pending alerts, which must happen before their findings are saved as reported.
  func keep() {
    guard file != nil, desk.isChanged else { return }
    desk.isChanged = false
    file?.write(desk.sections)
  }

  /// Tries for a few seconds to deliver the pending alerts before shutdown.
  func finish() {
    open()
    let end = MonotonicClock.milliseconds + Alarm.patience
    repeat {
      desk.turn(now: MonotonicClock.milliseconds, wall: WallClock.milliseconds, isLast: true)
      if desk.isIdle { break }
      Pause.milliseconds(20)
    } while MonotonicClock.milliseconds < end
    desk.close(now: MonotonicClock.milliseconds, isKept: file.map { $0.trouble == nil } ?? false)
    keep()
  }

  /// Restores the previous run's pending alerts on first use, when the state directory is already locked.
  private func open() {
    guard !isOpen else { return }
    isOpen = true
    file?.read(or: RunWords.alertsLost) {
      sections throws(CheckpointError) in try desk.restore(sections)
    }
  }
}
