import Alerts
package import Arguments
import Console
import Input
import Outputs
import Primitives

/// Sends each change that `follow` prints to the `--alert` receivers.
///
/// With `--state`, undelivered alerts are saved in a separate file for the next run. Only `finish` blocks.
package final class FollowAlerts {
  private let dispatcher: AlertDispatcher
  private let processEnvironment: ProcessEnvironment
  private var file: StateFile?
  private var isOpen = false
  /// The ids of the open alerts about connections, which no report lists among its findings.
  private var lostConnections: Set<String> = []

  /// How long shutdown waits for pending deliveries, in ms.
  private static let shutdownTimeoutMs: Int64 = 5_000

  /// Sets up the `--alert` receivers; nil if there are none.
  /// - Throws: `UsageError` for an invalid receiver, without quoting its address.
  init?(_ settings: FollowSettings, _ processEnvironment: ProcessEnvironment) throws(UsageError) {
    guard !settings.alerts.isEmpty else { return nil }
    let receivers = try FollowAlerts.receivers(settings, processEnvironment)
    self.processEnvironment = processEnvironment
    dispatcher = AlertDispatcher(receivers) { processEnvironment.printMessage($0) }
    file = settings.stateDirectory.map { StateFile("nacoscope.alerts", in: $0, processEnvironment) }
  }

  /// Reloads the receivers' configuration files.
  /// - Throws: `UsageError` if one is invalid, in which case no receiver changes.
  package func reload(_ settings: FollowSettings) throws(UsageError) {
    guard dispatcher.change(try FollowAlerts.receivers(settings, processEnvironment)) else {
      throw UsageError(FollowWords.restartForAlertmanager)
    }
  }

  private static func receivers(
    _ settings: FollowSettings, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> [AlertReceiver] {
    let receivers = try settings.alerts.map { word throws(UsageError) in
      try receiver(word, settings, processEnvironment)
    }
    if receivers.contains(where: \.needsCurl), !processEnvironment.hasCurl {
      throw UsageError(FollowWords.noCurl)
    }
    return receivers
  }

  private static func receiver(
    _ word: String, _ settings: FollowSettings, _ processEnvironment: ProcessEnvironment
  ) throws(UsageError) -> AlertReceiver {
    let (language, cluster) = (processEnvironment.language, settings.clusterName)
    guard word.hasPrefix("@") else {
      do throws(WebhookURL.InvalidURLError) {
        return try AlertReceiver(word, language: language, cluster: cluster)
      } catch {
        throw UsageError(
          processEnvironment.exists(word)
            ? FollowWords.alertIsFile(reason: error.reason)
            : FollowWords.noReceiver(reason: error.reason))
      }
    }
    let path = String(word.dropFirst())
    return try SettingsFile.read(path, of: "--alert") { text throws(YamlFileError) in
      try AlertReceiver(file: path, text, language: language, cluster: cluster)
    }
  }

  /// Queues a change of a finding for commands, webhooks and Alertmanager.
  func enqueue(_ message: FindingFeed.Message, _ rendering: ChangeRenderer) {
    guard dispatcher.hasReceivers(.programs) else { return }
    open()
    var change = rendering.alert(
      message.finding, message.finding.texts, message.change, message.evidence,
      withLine: dispatcher.needsJSONLines)
    change.id = message.id
    dispatcher.enqueue(
      change, to: .programs, now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
  }

  /// Queues a message about an incident for the chats.
  func enqueue(_ message: FollowMessage, _ options: RenderOptions) {
    guard dispatcher.hasReceivers(.chats), let alert = message.alert(options) else { return }
    open()
    dispatcher.enqueue(
      AlertChange(alert, Redactor(options)), to: .chats, now: MonotonicClock.milliseconds,
      wall: WallClock.milliseconds
    )
  }

  /// Queues the loss or return of a connection for all receivers.
  func enqueue(
    connection finding: Facts.Finding, _ texts: ProblemTexts, _ rendering: ChangeRenderer
  ) {
    open()
    let change: FindingChange = finding.healed == true ? .healed : .new
    lostConnections.remove(finding.id)
    if change == .new { lostConnections.insert(finding.id) }
    dispatcher.enqueue(
      rendering.alert(finding, texts, change, [], withLine: dispatcher.needsJSONLines),
      now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
  }

  /// Ends the active alerts whose findings are no longer among the `open` ones.
  func update(open: Set<String>) {
    dispatcher.reconcile(
      open.union(lostConnections), now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
  }

  /// Sends the alerts that are due and checks the deliveries in progress.
  func poll() {
    open()
    dispatcher.poll(now: MonotonicClock.milliseconds, wall: WallClock.milliseconds)
    savePending()
  }

  /// How long the caller may sleep before alerts need attention, in ms.
  func sleepMs(atMost longest: Int64) -> Int64 {
    min(longest, dispatcher.idleTimeMs(now: MonotonicClock.milliseconds) ?? longest)
  }

  /// Saves pending alerts, which must happen before their findings are saved as reported.
  func savePending() {
    guard file != nil, dispatcher.isChanged else { return }
    dispatcher.isChanged = false
    file?.write(dispatcher.sections)
  }

  /// Tries for a few seconds to deliver the pending alerts before shutdown.
  func finish() {
    open()
    let end = MonotonicClock.milliseconds + FollowAlerts.shutdownTimeoutMs
    repeat {
      dispatcher.poll(now: MonotonicClock.milliseconds, wall: WallClock.milliseconds, isLast: true)
      if dispatcher.isIdle { break }
      Sleep.milliseconds(20)
    } while MonotonicClock.milliseconds < end
    dispatcher.close(
      now: MonotonicClock.milliseconds, isKept: file.map { $0.lastError == nil } ?? false)
    savePending()
  }

  /// Restores the previous run's pending alerts on first use, when the state directory is already locked.
  private func open() {
    guard !isOpen else { return }
    isOpen = true
    file?.read(or: FollowWords.alertsLost) {
      sections throws(CheckpointError) in try dispatcher.restore(sections)
    }
  }
}
