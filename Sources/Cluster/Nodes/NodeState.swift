package import Events
package import Primitives

/// The process state of one node: its starts and stops, the extent of its logs, and version features.
package final class NodeState {
  /// A log that begins at most this long before a start line begins with that start, in ms.
  private static let bannerMs = OwnDuration.seconds(5)
  /// The longest that the 2.x lines of a node that started as 2.0 follow its 1.x lines, in ms.
  private static let upgradeCopyMs = OwnDuration.seconds(15)

  package let node: NodeID
  /// True if the node uses the client model of 2.x and 3.x.
  ///
  /// Datum lines then describe only the copy kept for an upgrade.
  package private(set) var hasV2Core = false
  /// True if the node logs 1.x datum lines.
  package private(set) var hasDatum = false
  /// HTTP requests of API version 3, or `/v3/console`, were seen.
  package private(set) var hasV3 = false
  private var upgraded: Instant?
  /// The times of the first 2.x line about a client, and of the first line that shows 1.x mode.
  private var (v2CoreSince, oldModeSince) = (Instant.distantFuture, Instant.distantFuture)
  /// The time at which the node logged its first 1.x datum.
  private var datumSince: Instant?
  /// True if the node was upgraded from 1.x within its logs but has not yet logged `Upgrade to 2.0.X`.
  ///
  /// Until then it serves 1.x data, and its 2.x lines describe only a copy.
  package private(set) var isBeingUpgraded = false
  /// The lines that report a finished start.
  ///
  /// If their log was not read, the last line of a start after which the node worked is used.
  package private(set) var started: [Citation] = []
  /// True if the last entry of `started` reports the start explicitly rather than by inference.
  private var wasStartExplicit = false
  /// One entry of `started` per restart, excluding the start at the beginning of the logs.
  package private(set) var restarts: [Citation] = []
  /// The latest line of a start that has neither succeeded nor failed yet.
  package private(set) var starting: Citation?
  /// The time at which the node last logged that it was still starting.
  private(set) var lastStillStarting = Instant.distantPast
  /// The time at which the node resumed logging after its last silence longer than `longestStart`.
  private var writesSince = Instant.distantPast
  /// The times at which the HTTP API or the console came up, which 3.x starts last.
  private(set) var partStarts: [Instant] = []
  /// For each start, the time from the end of the previous process to the line in `started`.
  private(set) var downtimes: [ClosedRange<Instant>] = []
  /// The time of the first line after `lastStop` that cannot be of the stopped process.
  private var resumedAfterStop: Instant?
  package private(set) var stopping: [Citation] = []
  /// The shutdown lines that end a failed start.
  ///
  /// Another process of the node may have kept running.
  package private(set) var failedStartStops: Set<Citation> = []
  /// The first line of the node's final shutdown; nil while it runs.
  package private(set) var lastStop: Citation?
  /// True if the node tried and failed to start after its last shutdown.
  package var failedToStart: Bool { lastStop.map { processStart > $0.at } ?? false }
  /// True if the last start failed while no other process of the node ran.
  ///
  /// The timers of such a process may keep logging for days.
  private var lingers = false
  /// The time at which the node's latest process started, according to its logs.
  package private(set) var processStart = Instant.distantPast
  /// The first start line of each process, whether it came up or not.
  package private(set) var processStarts: [Instant] = []
  /// The time at which the node last began a raft group; without that line, of its first pre-vote in term 0.
  package private(set) var raftStart: Instant?
  /// The time at which it first knew a leader after `raftStart`.
  package private(set) var firstLeader: Instant?
  /// Time of the first line of the latest process.
  private var firstOfProcess = Instant.distantFuture
  /// The time at which the node last logged its version, which each process does once.
  private var versionLoggedAt = Instant.distantFuture
  package private(set) var firstSeen: Instant?
  package private(set) var lastSeen: Instant?
  /// Time of the node's last record with a known date.
  package private(set) var lastDated: Instant?
  /// The latest period in which the node was silent for longer than a running server normally is.
  private var lastSilence: ClosedRange<Instant>?
  /// The latest such period before the latest process; a slow start has silences of its own.
  private var silenceBeforeProcess: ClosedRange<Instant>?
  private var silenceBeforeLast: ClosedRange<Instant>?
  /// The latest long periods without any line, if the node has a log that is otherwise written regularly.
  package private(set) var silences: [(from: Instant, until: Citation)] = []
  private static let maxSilenceCount = 1_024
  /// The logs that only a node with clients writes.
  private static let servingLogs: [LogKind] = [.access, .namingEvent, .namingPush]
  var namingStart = NamingStart()
  /// The line at which the node began to check its peers' identity, as 3.x does once all members run 3.x.
  package private(set) var checksIdentity: Citation?
  /// The line that shows that the node runs standalone; nil for a cluster member or if unknown.
  package var standalone: Citation?
  /// True if start.out comes from running startup.sh on Windows.
  ///
  /// Later starts with startup.cmd leave that file unchanged.
  package private(set) var triedShellOnWindows = false
  /// The latest locally connected client for which a peer sent a copy back.
  private var sentBack: (client: ClientID, at: Instant)?
  /// Indexed by `LogKind`.
  private var logs = InlineArray<32, LogExtent>(repeating: LogExtent())
  /// The time at which a client that may have been a subscriber last left this node.
  private(set) var lastDisconnect = Instant.distantPast
  package private(set) var launches = ApplicationStarts()
  package private(set) var hasPushes = false
  /// True if the node has received the copy of a gRPC connection.
  private(set) var hasClientSyncs = false
  /// True if the access log has a report of another member.
  private(set) var hasPeerReports = false
  /// True if a subscriber answered a push over UDP.
  package private(set) var hasPushAnswers = false

  /// The clients connected directly to this node, recognised by a `connect` line with no sync from a peer before it.
  private var native = IDSet<ClientID>()
  private var synced = IDSet<ClientID>()
  /// The clients for which the latest process has logged `connect`, and no disconnect.
  private(set) var connected = IDSet<ClientID>()

  /// Very recent connections, which may still turn out to be copies from a peer.
  ///
  /// A copy is logged as two lines, in either order.
  private var newest: [(client: ClientID, at: Instant)] = []
  private static let maxCopyGapMs = OwnDuration.milliseconds(500)

  init(node: NodeID) { self.node = node }

  /// True if the latest process finished starting.
  package var hasComeUp: Bool { started.last.map { $0.at >= processStart } ?? false }

  /// True if the latest process has neither come up nor given up at `now`, and may still be starting.
  package func isStarting(at now: Instant) -> Bool {
    !hasComeUp && !stopping.last.happened(since: processStart)
      && (now - processStart <= Tolerance.longestStart || unfinishedStart != nil)
  }

  /// Whether the node logged a connection of `client`, and no copy of it from a peer.
  @inline(__always)
  func hasUncopied(_ client: ClientID) -> Bool { native.contains(client) }

  /// Whether the node got `client` from a peer.
  @inline(__always)
  func hasCopy(_ client: ClientID) -> Bool { synced.contains(client) }

  private func isNew(_ client: ClientID, at moment: Instant) -> Bool {
    newest.contains { $0.client == client && moment - $0.at <= NodeState.maxCopyGapMs }
  }

  /// Whether a peer's copy of `client`, which is connected to this node, replaced the original just before `moment`.
  func isOverwritten(_ client: ClientID, at moment: Instant) -> Bool {
    sentBack.map { $0.client == client && moment - $0.at <= NodeState.maxCopyGapMs } ?? false
  }

  /// The period without records that ended just before `moment`, if any.
  func silence(before moment: Instant) -> ClosedRange<Instant>? {
    lastSilence.flatMap { moment - $0.upperBound <= Tolerance.logPause ? $0 : nil }
  }

  /// The end of the node's last silence, if a start that began then may still be under way at `moment`.
  func resumption(before moment: Instant) -> Instant? {
    guard let end = lastSilence?.upperBound, moment - end <= Tolerance.longestStart else {
      return nil
    }
    return end
  }

  /// True if the node logged a connection or a synced copy of `client`, and no disconnect.
  package func knowsClient(_ client: ClientID) -> Bool {
    native.contains(client) || synced.contains(client)
  }

  /// True if the node logged neither a stop nor a start between `from` and `to`.
  package func runsContinuously(from: Instant, to: Instant) -> Bool {
    if processStart >= from, processStart <= to { return false }
    return !stopping.contains { $0.at >= from && $0.at <= to }
      && !started.contains { $0.at >= from && $0.at <= to }
  }

  /// Records a start line and returns true if it belongs to a new process, which has lost the earlier state.
  ///
  /// One start produces several such lines within its first two minutes.
  func begins(_ event: Event) -> Bool {
    guard NodeState.mayBegin(event) else { return false }
    let isNew = isOfNewProcess(event)
    if isNew {
      (firstOfProcess, silenceBeforeProcess) = (event.at, silence(beforeStart: event))
      processStarts.append(event.at)
      connected = IDSet()
    }
    if event.kind == .version { versionLoggedAt = event.at }
    processStart = max(processStart, event.at)
    return isNew
  }

  /// The naming module starts late, and the one line about its members may have ended the silence long before.
  private func silence(beforeStart start: Event) -> ClosedRange<Instant>? {
    guard start.isOfNamingModule, let last = lastSilence,
      let earlier = silenceBeforeLast, start.at - earlier.upperBound <= Tolerance.oneStart,
      last.lowerBound - earlier.upperBound <= Tolerance.sameMoment,
      extent(of: .access).last < earlier.upperBound
    else { return lastSilence }
    return earlier.lowerBound...last.upperBound
  }

  /// True if a `namingStarting` event is the first sign of a new process.
  func impliesStart(_ event: Event) -> Bool {
    guard namingStart.isFirst(event, logBegin: min(extent(of: event.log).first, event.at)),
      !isStillStarting(at: event.at)
    else { return false }
    return event.at - processStart > Tolerance.longestStart
      || lastStop.happened(after: processStart)
      || hasComeUp && !wasStartExplicit && event.name.isNone
  }

  /// True if the latest process has just said that it has not finished starting, however long that takes.
  private func isStillStarting(at moment: Instant) -> Bool {
    !hasComeUp && lastStillStarting > processStart && !stopping.last.happened(since: processStart)
      && moment - lastStillStarting <= Tolerance.regularPause
  }

  /// True if some part of the server is starting, or has just done so, which keeps its other threads waiting.
  func isWarmingUp(at moment: Instant) -> Bool {
    let last = max(lastStillStarting, partStarts.last ?? .distantPast)
    return abs(moment - last) <= Tolerance.afterStart
      || !hasComeUp && processStart <= moment && moment - processStart <= Tolerance.longestStart
  }

  private func isOfNewProcess(_ event: Event) -> Bool {
    if event.kind != .version, event.kind == .nodeStarted || event.log != .nacos,
      isStillStarting(at: event.at)
    {
      return false
    }
    if event.at - processStart > Tolerance.longestStart { return true }
    // The node was up, fell silent and is starting again: it died soon after its last start.
    guard let gap = lastSilence, let up = started.last?.at else { return false }
    return event.kind != .nodeStarted && processStart <= gap.lowerBound && up <= gap.lowerBound
      && gap.upperBound - gap.lowerBound > 2 * Tolerance.logPause
  }

  /// True if `moment` lies within the node's last start and that start succeeded.
  package func isOfLastStart(_ moment: Instant) -> Bool {
    guard let up = started.first(where: { $0.at >= firstOfProcess })?.at else { return false }
    return firstOfProcess <= moment && moment < up
      && !stopping.contains { $0.at >= moment && $0.at <= up }
  }

  /// The time at which the last start began, if nacos.log or the console shows that start but not its end.
  package var unfinishedStart: Instant? {
    // A node that serves requests is up. A nacos.log that ends long before the other logs was truncated.
    let ends =
      [started.last?.at, stopping.last?.at] + [.namingEvent, .access].map { extent(of: $0).last }
    let lastEvidence = max(extent(of: .nacos).last, lastStillStarting)
    guard ends.allSatisfy({ !$0.happened(since: firstOfProcess) }), lastEvidence >= firstOfProcess,
      let lastSeen, lastSeen - lastEvidence <= Tolerance.oneStart
    else { return nil }
    return firstOfProcess
  }

  /// The time at which the process that was starting at `moment` aborted its start; nil if the node still has a running
  /// process.
  package func gaveUp(after moment: Instant) -> Instant? {
    guard let lastStop, firstOfProcess <= moment else { return nil }
    return failedStartStops.map(\.at).filter { $0 >= max(moment, lastStop.at) }.min()
  }

  /// True if a process stopped after `moment` and a later one failed to start.
  package func failedAgain(after moment: Instant) -> Bool {
    stopping.contains { moment < $0.at && $0.at < processStart }
      && failedStartStops.contains { $0.at > processStart }
  }

  /// True if the event indicates a start.
  ///
  /// A node logs its own version in its first lines.
  @inline(__always)
  static func mayBegin(_ event: Event) -> Bool {
    event.kind == .nodeStarting || event.kind == .nodeStarted
      || (event.kind == .version && event.peer.isNone)
  }

  /// True if a stop before a silence, or a start after it, shows that the node did not run.
  func wasOff(during silence: Range<Instant>) -> Bool {
    let (from, until) = (silence.lowerBound, silence.upperBound)
    if downtimes.contains(where: { $0.lowerBound <= from && until <= $0.upperBound }) {
      return true
    }
    let nextStart = processStarts.first { $0 >= from }
    if nextStart.happened(by: until + Tolerance.oneStart) { return true }
    guard let stop = stopping.last(where: { $0.at <= from }) else { return false }
    return !started.contains { stop.at < $0.at && $0.at <= from }
      && (lastStop != nil || nextStart != nil)
  }

  /// Forgets the connections, after lines about them were lost.
  func forgetConnections() { (native, synced) = (IDSet(), IDSet()) }

  func observe(_ event: inout Event, isConnection: Bool) {
    if firstSeen == nil { firstSeen = event.at }
    let seen = lastSeen ?? event.at
    let latest = seen.moved(to: event.at)
    if latest - seen > Tolerance.logPause {
      (silenceBeforeLast, lastSilence) = (lastSilence, seen...latest)
      if latest - seen > Tolerance.regularPause { recordSilence(from: seen, until: event) }
      if latest - seen > Tolerance.longestStart { writesSince = latest }
    }
    lastSeen = latest
    // Nearly every event is the latest of its log, so usually only one field is written.
    let log = event.log.index
    if event.at > logs[log].last { logs[log].last = event.at }
    if event.at < logs[log].first { logs[log].first = event.at }
    if event.log == .access, event.flags.contains(.v3) { hasV3 = true }
    if let starting, let line = end(ofStart: starting, shownBy: event) {
      comeUp(line, isSaid: false)
    }
    if event.kind == .clientConnect { connected.insert(event.client) }
    if event.kind == .clientDisconnect { connected.remove(event.client) }
    switch event.kind {
    case .clientAdd where isConnection:
      hasClientSyncs = true
      // Starting peers send back the data that they received.
      guard !native.contains(event.client) || isNew(event.client, at: event.at) else {
        sentBack = (event.client, event.at)
        break
      }
      synced.insert(event.client)
      native.remove(event.client)
    case .clientConnect where isConnection:
      guard !synced.contains(event.client) else { break }
      native.insert(event.client)
      newest.removeAll { event.at - $0.at > NodeState.maxCopyGapMs }
      newest.append((event.client, event.at))
    case .clientDisconnect where !isConnection: lastDisconnect = event.at
    case .clientDisconnect:
      if !synced.contains(event.client) { lastDisconnect = event.at }
      native.remove(event.client)
      synced.remove(event.client)
    case .alive:
      logs[log].seconds += 1
      if !SyntheticTime.holds(event.at.milliseconds) {
        lastDated = max(lastDated ?? event.at, event.at)
      }
      if let lastStop, event.at > end(ofStop: lastStop.at), !isLeftOver(event),
        !mayPrecedeStart(event, after: lastStop.at)
      {
        (self.lastStop, resumedAfterStop, lingers) = (nil, nil, false)
      }
    case .raftInitialized: (raftStart, firstLeader) = (event.at, nil)
    case .raftPreVote where raftStart == nil && event.a == 0:
      (raftStart, firstLeader) = (event.at, nil)
    case .raftLeader, .raftBecameLeader: firstLeader = firstLeader ?? event.at
    case .partStarted: partStarts.append(event.at)
    case .nodeStarting: starting = Citation(event)
    case .stillStarting: lastStillStarting = event.at
    case .namingStarting: namingStart.record(event, ofProcessSince: min(firstOfProcess, event.at))
    case .snapshotLoaded: namingStart.recordLoad(event)
    case .nodeStarted:
      comeUp(Citation(event), isSaid: true)
      // Up to 1.2 no other line shows standalone mode.
      if !event.name.isNone { standalone = standalone ?? Citation(event) }
    case .springStarting:
      launches.began.append(event.at)
      lastStop = nil
    case .springStarted where event.isRefresh:
      if launches.isUnderWay(at: event.at) { launches.began.removeLast() }
    case .springStarted: launches.succeeded.append(event.at)
    case .shellOnWindows: triedShellOnWindows = true
    case .nodeStopping:
      starting = nil
      stopping.append(Citation(event))
      let saidItStarts =
        started.last?.at ?? .distantPast < lastStillStarting
        && event.at - lastStillStarting <= Tolerance.longestStop
      if saidItStarts || !hasComeUp && event.at - processStart <= Tolerance.longestStart {
        failedStartStops.insert(Citation(event))
        if event.log == .nacos, beganAlone { lingers = true }
      }
      // A process whose start failed may wait a long time to be killed, and only then write its last lines.
      let waited = silence(before: event.at).flatMap { silence in
        stopping.first {
          failedStartStops.contains($0) && $0.at >= firstOfProcess
            && silence.lowerBound - $0.at <= Tolerance.longestStop
        }
      }
      lastStop = lastStop ?? waited ?? Citation(event)
    case .identityChecked: checksIdentity = Citation(event)
    case .upgradePending: oldModeSince = min(oldModeSince, event.at)
    case .upgradedToV2:
      // The end of double writing is logged too by a node that has long left 1.x mode.
      if isBeingUpgraded || v2CoreSince > min(oldModeSince, event.at) - Tolerance.oldMode {
        upgraded = upgraded ?? event.at
      }
      isBeingUpgraded = false
    case .datumAdded, .datumSame:
      if !hasDatum { datumSince = event.at }
      hasDatum = true
    case .clientChange:
      guard !hasV2Core else { break }
      (hasV2Core, v2CoreSince) = (true, event.at)
      // On a node that started as 2.0.x, the copy lags by only a few seconds.
      isBeingUpgraded = datumSince.map { event.at - $0 > Self.upgradeCopyMs } ?? false
    case .push:
      hasPushes = true
    case .peerRequest where [.clusterReport, .checksumPut].contains(event.peerRequest):
      hasPeerReports = true
    case .pushAnswered: hasPushAnswers = true
    default: break
    }
  }

  private func recordSilence(from: Instant, until event: Event) {
    guard ([.access] + Coverage.connectionCheckLogs).contains(where: { extent(of: $0).isRegular })
    else { return }
    if silences.count == Self.maxSilenceCount { silences.removeFirst() }
    silences.append((from, Citation(event)))
  }

  /// The line that stands for the end of a start, if nacos.log is missing and the event proves its success.
  ///
  /// The node must serve requests or be reached by a peer, or run longer than a failing start would.
  private func end(ofStart start: Citation, shownBy event: Event) -> Citation? {
    let own = extent(of: .nacos)
    guard own.first > start.at || own.last < start.at - Tolerance.longestStart else { return nil }
    // A line without a date says nothing of how long it ran.
    guard !SyntheticTime.isOrder(event.at.milliseconds) else { return nil }
    let serves = (event.log == .access || event.kind == .push) && event.at > start.at
    let hasRun = event.at - max(start.at, writesSince, lastStillStarting) > Tolerance.longestStart
    guard let last = namingStart.lastLine, last.at >= firstOfProcess else {
      return serves || hasRun ? start : nil
    }
    guard serves || hasRun || namingStart.isReached else { return nil }
    // A quiet node may have been up long before its next line.
    return event.at - last.at <= Tolerance.oneStart
      ? Citation(event) : last.at > start.at ? last : start
  }

  private func comeUp(_ line: Citation, isSaid: Bool) {
    defer { wasStartExplicit = isSaid }
    // This start did not fail: the shutdown lines came from the previous process.
    if isSaid, let up = started.last, up.at < versionLoggedAt,
      line.at - Tolerance.longestStart < versionLoggedAt
    {
      failedStartStops = failedStartStops.filter { $0.at < versionLoggedAt }
    }
    let isAgain =
      if let before = started.last {
        line.at - before.at
          > (isSaid && wasStartExplicit ? NodeState.shortestStart : Tolerance.oneStart)
          || stopping.last?.at ?? before.at > before.at
      } else {
        min(versionLoggedAt, line.at) - (firstSeen ?? line.at) > Tolerance.longestStart
          || !failedStartStops.isEmpty || hadEarlierProcess
          || stopping.first.happened(before: min(firstOfProcess, line.at))
      }
    if isAgain { restarts.append(line) }
    if isAgain || started.isEmpty, let since = downSince {
      downtimes.append(min(since, line.at)...line.at)
    }
    started.append(line)
    (starting, lastStop, resumedAfterStop, lingers) = (nil, nil, nil, false)
  }

  /// True if the logs begin with a process that was already running: it stopped, or it served clients and fell silent.
  private var hadEarlierProcess: Bool {
    let served = min(
      extent(of: .access).first, extent(of: .namingPush).first, extent(of: .protocolDistro).first)
    guard served < firstOfProcess else { return false }
    return stopping.contains { served < $0.at && $0.at < firstOfProcess }
      || silenceBeforeProcess.map { served <= $0.lowerBound } == true
  }

  /// True if a line of a start follows those of an earlier process.
  func followsEarlierProcess(_ start: Event) -> Bool {
    extent(of: start.log).first < start.at - Self.bannerMs || hadEarlierProcess
  }

  /// True if no other process of the node was running when the latest one started.
  ///
  /// The node had either been stopped or been silent.
  private var beganAlone: Bool {
    if let lastStop, lastStop.at < processStart, !failedStartStops.contains(lastStop) {
      return true
    }
    let since = max(writesSince, firstSeen ?? processStart)
    let isFirst = since == firstSeen && started.isEmpty
    // A running server can be silent too, unless it has a log that is written continuously.
    let wasOff =
      Coverage.connectionCheckLogs.contains { extent(of: $0).first < since && $0 != .nacos }
      && !started.last.happened(since: since)
    return processStart - since <= Tolerance.oneStart && (isFirst || wasOff)
  }

  /// True if a line may come from the process whose start failed: no newer process exists and the line shows no client
  /// traffic.
  private func isLeftOver(_ event: Event) -> Bool {
    lingers && processStart <= stopping.last?.at ?? processStart
      && !Self.servingLogs.contains(event.log)
  }

  /// True for one of the first lines of a new process, such as those of its GC log, if a log will show its start.
  private func mayPrecedeStart(_ event: Event, after stop: Instant) -> Bool {
    guard processStart <= stop,
      [.nacos, .namingServer, .protocolDistro].contains(where: {
        extent(of: $0).last >= stop - Tolerance.sameMoment
      }),
      !Self.servingLogs.contains(event.log)
    else { return false }
    resumedAfterStop = resumedAfterStop ?? event.at
    return event.at - (resumedAfterStop ?? event.at) <= Tolerance.longestStart
  }

  /// The time since which no process has served clients, if the node has stopped or a new process is starting.
  ///
  /// It is the distant past if the logs begin with that start.
  var downSince: Instant? {
    if let lastStop, !failedStartStops.contains(lastStop) { return lastStop.at }
    guard firstOfProcess < .distantFuture, !started.last.happened(since: firstOfProcess) else {
      return nil
    }
    if firstOfProcess - (firstSeen ?? firstOfProcess) <= Tolerance.longestStart, started.isEmpty,
      !hadEarlierProcess
    {
      return .distantPast
    }
    return silenceBeforeProcess.flatMap {
      firstOfProcess - $0.upperBound <= Tolerance.longestStart ? $0.lowerBound : nil
    }
  }

  /// The time after which any record proves that the node is up again, even without start lines.
  ///
  /// The lines of a failed start end sooner.
  private func end(ofStop stop: Instant) -> Instant {
    processStart > stop ? processStart + Tolerance.longestStart : stop + Tolerance.longestStop
  }

  /// True if the node served 1.x data at `moment`.
  ///
  /// 2.0.x serves 1.x data until it logs `Upgrade to 2.0.X`, 25–60 s after its start (docs/contributing/nacos.md, Storage).
  package func isV1(at moment: Instant) -> Bool {
    guard hasDatum else { return false }
    // Before that line both kinds of lines are written.
    if let upgraded { return moment < upgraded }
    return !hasV2Core || isBeingUpgraded
  }

  /// Only `Coverage` may conclude something from this.
  func extent(of log: LogKind) -> LogExtent { logs[log.index] }

  /// "Started" lines this close together belong to one start, in ms.
  ///
  /// Both nacos.log and start.out report it.
  private static let shortestStart = OwnDuration.seconds(15)

  /// The period from the node's first line until 30 s after it was up; nil unless its logs begin with a start.
  package var firstStart: ClosedRange<Instant>? {
    guard let first = firstSeen, let up = started.first, up.at - first < Tolerance.longestStart,
      restarts.first != up
    else { return nil }
    return min(first, up.at)...(up.at + Tolerance.afterStart)
  }

  /// True if the node is starting (until 30 s after the start line) or shutting down at `at`.
  ///
  /// Lines from these periods are noise (docs/contributing/nacos.md, Logs).
  func isStartingOrStopping(_ at: Instant) -> Bool {
    if let firstStart, at <= firstStart.upperBound { return true }
    if isComingUp(at) { return true }
    // Only the nearest line of each kind counts, and that is nearly always the last one.
    return started.last { $0.at <= at + Tolerance.afterStart }.map {
      at <= $0.at + Tolerance.afterStart
    } == true
      || stopping.last { $0.at <= at + Tolerance.sameMoment }.map {
        at <= $0.at + Tolerance.afterStop
      } == true
  }

  /// True if the process had begun at `at` but had not yet logged that it was up.
  private func isComingUp(_ at: Instant) -> Bool {
    guard processStart > .distantPast, at >= processStart - Tolerance.sameMoment,
      at <= processStart + Tolerance.longestStart
    else {
      return false
    }
    return !started.last.happened(since: processStart - Tolerance.longestStart)
  }
}

extension Event {
  /// True for a line of the module that starts last, so that the process began earlier.
  var isOfNamingModule: Bool { log == .namingServer || log == .protocolDistro }
}
