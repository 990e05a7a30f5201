package import Arguments
package import Console
package import Outputs

/// The callbacks and settings of a `follow` run, used from one thread.
package struct FollowSession {
  /// Passes a new, worsened, healed or retracted finding to programs, with its evidence, best first.
  ///
  /// Returns false if it was not printed because the program that reads stdout is slow or gone.
  var reportChange: (FindingFeed.Message) -> Bool
  /// Prints a message for people and sends it to the chats; returns false like `reportChange`.
  var announce: (FollowMessage) -> Bool = { _ in true }
  /// Prints a line that no receiver gets, if stdout is ready.
  var printLine: (String) -> Void = { _ in }
  /// Rewrites the `-o` files with the current report.
  var publish: (Facts) -> Void
  /// Whether the run should stop, because a signal arrived or stdout was closed.
  ///
  /// Call this at least once a second.
  package var shouldStop: () -> Bool
  /// Receives a report before its changes are printed, for its time zone and summaries, and nil afterwards.
  var setReport: (Diagnosis?) -> Void = { _ in }
  /// Alerts the receivers that a connection is lost or, if the finding is healed, back.
  var alertConnection: (Facts.Finding, ProblemTexts) -> Void = { _, _ in }
  var dates: DateLines?
  /// Sends alerts; nil without `--alert`.
  package var alarm: FollowAlerts?
  /// The known issues, which reports list separately and other outputs suppress.
  package var known: [Facts.KnownIssue] = []
  package var settings = FollowSettings()
  package var processEnvironment: ProcessEnvironment
}

extension FollowSession {
  /// Connects a run to stdout and to the receivers of alerts.
  /// - Throws: `UsageError` for an invalid receiver.
  package init(
    _ settings: FollowSettings, _ processEnvironment: ProcessEnvironment,
    printingTo output: FollowOutput, as stdoutOptions: RenderOptions,
    alertingAs options: RenderOptions, publish: @escaping (Facts) -> Void
  ) throws(UsageError) {
    let alarm = try FollowAlerts(settings, processEnvironment)
    let dates = DateLines(settings, processEnvironment)
    var rendering = ChangeRenderer(options: options)
    self.init(
      reportChange: { one in
        guard !settings.writesJSONLines || output.offer(rendering.line(one)) else { return false }
        alarm?.enqueue(one, rendering)
        return true
      },
      announce: { message in
        if !settings.writesJSONLines {
          dates?.print(message.day)
          guard output.offer(message.text(stdoutOptions)) else { return false }
        }
        alarm?.enqueue(message, options)
        return true
      }, printLine: { _ = output.offer($0) }, publish: publish,
      shouldStop: { processEnvironment.signal() != 0 || output.endsRun },
      setReport: { rendering.setReport($0) },
      alertConnection: { alarm?.enqueue(connection: $0, $1, rendering) },
      dates: dates, alarm: alarm, settings: settings, processEnvironment: processEnvironment)
  }
}
