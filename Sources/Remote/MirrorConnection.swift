import Console
import Input
import Outputs
import Primitives

/// Runs the remote shell of one `LogMirror`, schedules its updates, and reconnects.
///
/// Times are in ms on the monotonic clock, except those that `NodeConnection` shows.
final class MirrorConnection {
  private(set) var remote: RemoteSource
  let mirror: LogMirror
  /// The name of the node; nil for a pod that is not known to be one.
  var node: String?
  private(set) var state = NodeConnection.State.connecting
  private var lastFailure: RemoteFailure?
  /// Has the status of a pod; nil for other sources.
  var lookup: PodLookup?
  /// The number of containers that have lacked the logs in this attempt, and the failure of the first.
  private var search: (count: Int, first: RemoteFailure)?
  private var since = WallClock.milliseconds
  private(set) var completeUntil: Int64?
  /// The updates or failures that must still happen before `requestUpdate` is fulfilled.
  private var awaitedUpdates = 0

  private let processEnvironment: ProcessEnvironment
  private let isVerbose: Bool
  private let minutes: Int64
  /// Returns the command to run; tests replace it.
  var command: (RemoteSource, _ mayAsk: Bool) -> [String] = { $0.mirrorCommand(mayAsk: $1) }
  private var child: ChildProcess?
  private var program = ""
  private var mayAsk = false
  /// When to connect, or to start the next update.
  private var due: Int64 = 0
  private var lastActivity: Int64 = 0
  private var lastChange: Int64 = 0
  private var lastPoll: Int64 = 0
  private var updateStart: Int64 = 0
  private var retryDelayMs = MirrorConnection.retryDelaysMs.lowerBound

  /// The pause between updates, which doubles when nothing was written for `idleAfterMs`.
  private static let intervalMs: Int64 = 500
  private static let idleAfterMs: Int64 = 5_000
  private static let replyTimeoutMs: Int64 = 10_000
  private static let retryDelaysMs: ClosedRange<Int64> = 250...15_000
  /// Refused logins are repeated rarely, because hosts ban addresses that fail often.
  private static let loginRetryDelayMs: Int64 = 180_000
  /// Keeps a backlog from holding up the other nodes.
  private static let maxReadsPerPoll = 128

  init(
    _ remote: RemoteSource, _ mirror: LogMirror, _ settings: RemoteSettings,
    _ processEnvironment: ProcessEnvironment
  ) {
    (self.remote, self.mirror, self.processEnvironment) = (remote, mirror, processEnvironment)
    isVerbose = settings.verbosity == .verbose
    minutes = settings.maxAgeMinutes
  }

  var failure: RemoteFailure? { lastFailure.map { lookup?.explained($0, at: remote) ?? $0 } }

  /// Takes the context and the containers from a new lookup, but stays with a container that has had the logs.
  func update(pod: RemoteSource) {
    remote.context = pod.context
    if !pod.containers.isEmpty, Set(pod.containers) != Set(remote.containers) {
      (remote.containers, search) = (pod.containers, nil)
    }
  }

  var status: NodeConnection {
    NodeConnection(
      node: node ?? remote.name, address: remote.address, state: state, since: since,
      reason: failure?.message, completeUntil: completeUntil,
      lacksPath: completeUntil == nil && failure?.lacksPath == true)
  }

  var descriptor: Int32? { child?.replyDescriptor }
  var isAwaited: Bool { awaitedUpdates > 0 }
  /// Whether `ssh` may be showing a prompt.
  var isAsking: Bool { mayAsk && !(child != nil && mirror.hasAnswered) }

  var nextPoll: Int64 {
    guard child != nil else { return due }
    // The exit status follows soon after the end of the output.
    if descriptor == nil { return lastPoll + 20 }
    return mirror.isUpdating ? lastPoll + MirrorConnection.intervalMs : due
  }

  /// Asks for an update that starts from now on; `isAwaited` is true until it ends or the node cannot be reached.
  func requestUpdate() {
    awaitedUpdates = child != nil && mirror.isUpdating ? 2 : 1
    due = 0
  }

  /// Lets the next attempt ask for a password.
  func requestLogin() {
    (child, mayAsk) = (nil, true)
    requestUpdate()
  }

  func disconnect() { (child, mayAsk, awaitedUpdates) = (nil, false, 0) }

  func poll(now: Int64) {
    lastPoll = now
    do throws(RemoteFailure) {
      if child == nil, now >= due { try connect() }
      guard let child else { return }
      let status = child.pollStatus()
      try receive(from: child, now: now)
      if let status {
        throw RemoteFailure(
          program: program, status: status, errors: child.capturedOutput,
          output: { mirror.unparsedOutput }, processEnvironment.language)
          ?? failure(FetchWords.closed(program: program))
      }
      if !mirror.isUpdating, now >= due { startUpdate(now: now) }
      child.send(mirror.requests())
      let timeoutMs =
        mirror.hasAnswered
        ? MirrorConnection.replyTimeoutMs : RemoteCommand.timeoutMs(mayAsk: mayAsk)
      if mirror.isUpdating, now - lastActivity > timeoutMs {
        throw failure(FetchWords.silent(program: program, seconds: timeoutMs / 1_000))
      }
    } catch { handle(error, now: now) }
  }

  private func connect() throws(RemoteFailure) {
    let words = command(remote, mayAsk)
    program = words[0]
    mirror.connect { WallClock.milliseconds / 1_000 }
    child = try RemoteCommand.start(
      words, .dialogue(mayPrompt: mayAsk), isVerbose: isVerbose && state != .lost,
      processEnvironment)
  }

  private func startUpdate(now: Int64) {
    (updateStart, lastActivity) = (WallClock.milliseconds, now)
    // Include the files that were last written while the node was not connected.
    let gapMs = updateStart - (completeUntil ?? processEnvironment.now * 1_000)
    mirror.update(minutes: minutes + max(0, gapMs) / 60_000 + 1)
  }

  private func receive(from child: ChildProcess, now: Int64) throws(RemoteFailure) {
    let (before, wasUpdating) = (mirror.statistics, mirror.isUpdating)
    for _ in 0..<MirrorConnection.maxReadsPerPoll {
      guard let bytes = child.receive() else { break }
      lastActivity = now
      do throws(MirrorError) { try mirror.receive(bytes) } catch { throw failure(error) }
    }
    if mirror.statistics != before {
      lastChange = now
      if state != .connected { enter(.catchingUp) }
    }
    guard wasUpdating, !mirror.isUpdating else { return }
    // A connection that breaks right after its first update keeps backing off.
    if state == .connected { retryDelayMs = MirrorConnection.retryDelaysMs.lowerBound }
    enter(.connected)
    completeUntil = updateStart
    awaitedUpdates = max(0, awaitedUpdates - 1)
    let isIdle = now - lastChange > MirrorConnection.idleAfterMs
    let interval = MirrorConnection.intervalMs * (isIdle ? 2 : 1)
    // All nodes are asked at the same moments, which saves wake-ups.
    due = isAwaited ? now : (now / interval + 1) * interval
  }

  private func enter(_ new: NodeConnection.State) {
    if state != new {
      (state, since, lastFailure, search) = (new, WallClock.milliseconds, nil, nil)
    }
  }

  private func handle(_ failure: RemoteFailure, now: Int64) {
    (child, mayAsk, due) = (nil, false, now)
    if failure.hasRemoteCommand, !remote.overridesRemoteCommand {
      remote.overridesRemoteCommand = true
      return
    }
    var failure = failure
    if failure.lacksInstallation, remote.containers.count > 1 {
      remote.containers.append(remote.containers.removeFirst())
      let tried = (count: (search?.count ?? 0) + 1, first: search?.first ?? failure)
      search = tried
      if tried.count < remote.containers.count { return }
      failure = tried.first
    }
    search = nil
    // A connection that broke is no proof yet that the node cannot be reached.
    awaitedUpdates = isAwaited && state == .connected ? 1 : 0
    (state, since, lastFailure) = (.lost, completeUntil ?? since, failure)
    if isAwaited { return }
    due += failure.needsLogin ? MirrorConnection.loginRetryDelayMs : retryDelayMs
    retryDelayMs = min(2 * retryDelayMs, MirrorConnection.retryDelaysMs.upperBound)
  }

  private func failure(_ words: Bilingual) -> RemoteFailure {
    RemoteFailure(words, processEnvironment.language)
  }

  private func failure(_ error: MirrorError) -> RemoteFailure {
    switch error {
    case .invalidReply: failure(FetchWords.invalidReply(program: program))
    case .notListed(let message): RemoteFailure(message: message.clipped(to: 400))
    case .notWritten(let error):
      failure(FetchWords.notCopied(reason: SystemCalls.message(error.number)))
    }
  }
}
