/// What is known of one node as a process: its life, its version's marks.
package struct NodeState: Sendable {
  package let node: NodeID
  /// It holds clients (2.x, 3.x): datum lines are then only the copy kept for an upgrade.
  package private(set) var hasV2Core = false
  /// It writes 1.x data.
  package private(set) var hasDatum = false
  /// HTTP requests of API version 3, or `/v3/console`, were seen.
  package private(set) var hasV3 = false
  private var upgraded: Instant?
  /// When its first 1.x datum was told.
  private var datumSince: Instant?
  /// It ran 1.x when its logs began and a later version since then, which goes on with 1.x data until it logs `Upgrade to 2.0.X`:
  /// its other lines tell of a copy of them.
  package private(set) var isBeingUpgraded = false
  /// The lines that say that it is up; where their log was not read, the last line of a start behind which it worked.
  package private(set) var started: [Citation] = []
  /// Whether the last of them says so itself.
  private var wasSaid = false
  /// One of them for each start behind the one that its logs begin with.
  package private(set) var restarts: [Citation] = []
  /// The last line of a start of which nothing has shown yet that it came up or gave up.
  package private(set) var starting: Citation?
  /// When it last logged that its start is not finished.
  private var lastStillStarting = Instant.distantPast
  /// Since when it writes without a break that is longer than a start.
  private var writesSince = Instant.distantPast
  package private(set) var stopping: [Citation] = []
  /// Those of them that end a start which failed: another process of the node may have run on.
  package private(set) var givingUp: Set<Citation> = []
  /// The first line of the shutdown behind which it did not come up again; nil while it runs.
  package private(set) var lastStop: Citation?
  /// Whether its last start failed while no other process of it ran: the timers of such a process may write on for days.
  private var lingers = false
  /// When its process last began, as far as its lines tell.
  package private(set) var born = Instant.distantPast
  /// The first line of that process.
  private var firstOfProcess = Instant.distantFuture
  /// When a process last named its version, which each does once.
  private var introduced = Instant.distantFuture
  package private(set) var firstSeen: Instant?
  package private(set) var lastSeen: Instant?
  /// When it last wrote on a day that is known.
  private(set) var lastDated: Instant?
  /// The last stretch in which it wrote nothing for longer than the rhythm of a server.
  private var lastSilence: ClosedRange<Instant>?
  private static let rhythm: Int64 = 4_000
  /// The line by which it began to check the identity of its peers: 3.x does so once all members run 3.x.
  package private(set) var checksIdentity: Citation?
  /// The line by which it said that it runs standalone; nil for a member of a cluster, and where no line tells.
  var standalone: Citation?
  /// Whether its start.out is of startup.sh on Windows: later starts with startup.cmd leave that file as it is.
  private(set) var triedShellOnWindows = false
  /// The last client of its own whose copy a peer sent back.
  private var sentBack: (client: ClientID, at: Instant)?
  /// First and last record of each of its logs, by `LogKind`; the distant future and past where there is none.
  private var logs = InlineArray<32, Extent>(
    repeating: Extent(first: .distantFuture, last: .distantPast))
  private struct Extent: Sendable {
    var first: Instant
    var last: Instant
    /// Seconds in which something was written.
    var seconds: Int64 = 0
  }
  /// When a client that may have been a subscriber last left this node.
  private(set) var lastDisconnect = Instant.distantPast
  private(set) var launches = Launches()
  /// Its access log was read.
  package private(set) var hasAccess = false
  package private(set) var hasPushes = false
  /// Pushes say how many instances are published beside how many are delivered (2.1.1 and later).
  package private(set) var pushesSizes = false

  /// Connections made to this node itself: `connect` without a sync before it.
  private var native = IDSet<ClientID>()
  private var synced = IDSet<ClientID>()

  /// The connections of the last moments: a copy is told by two lines, of which either may come first.
  private var newest: [(client: ClientID, at: Instant)] = []
  private static let together: Int64 = 500

  init(node: NodeID) { self.node = node }

  /// Whether the process that began last came up.
  var hasComeUp: Bool { started.last.map { $0.at >= born } ?? false }

  /// Whether `client` is connected to this node, not copied from a peer.
  ///
  /// Copies are told in naming-distro.log: where that is not read, nobody knows.
  @inline(__always)
  package func isNative(_ client: ClientID) -> Bool {
    native.contains(client) && begin(of: .namingDistro) < .distantFuture
  }

  private func isNew(_ client: ClientID, at moment: Instant) -> Bool {
    newest.contains { $0.client == client && moment - $0.at <= NodeState.together }
  }

  /// Whether a peer's copy of `client`, which is connected to this node, replaced the original just before `moment`.
  func isOverwritten(_ client: ClientID, at moment: Instant) -> Bool {
    sentBack.map { $0.client == client && moment - $0.at <= NodeState.together } ?? false
  }

  /// The silence that ended just before `moment`; nil where it was writing then.
  func silence(before moment: Instant) -> ClosedRange<Instant>? {
    lastSilence.flatMap { moment - $0.upperBound <= NodeState.rhythm ? $0 : nil }
  }

  /// Whether a line said that `client` connected to this node, or that its copy came, and none that it left.
  package func isTold(_ client: ClientID) -> Bool {
    native.contains(client) || synced.contains(client)
  }

  /// Whether one process of it ran from `from` to `to`, as far as its lines tell: it neither stopped nor began anew.
  package func lives(from: Instant, to: Instant) -> Bool {
    if born >= from, born <= to { return false }
    return !stopping.contains { $0.at >= from && $0.at <= to }
      && !started.contains { $0.at >= from && $0.at <= to }
  }

  /// Whether `event` says that the process begins anew: what it held before is gone.
  ///
  /// A start is told by several lines within its first two minutes.
  mutating func begins(_ event: Event) -> Bool {
    guard NodeState.mayBegin(event) else { return false }
    let isNew = isOfNewProcess(event)
    if isNew { firstOfProcess = event.at }
    if event.kind == .version { introduced = event.at }
    born = max(born, event.at)
    return isNew
  }

  private func isOfNewProcess(_ event: Event) -> Bool {
    if event.at - born > NodeState.longestStart { return true }
    // It was up, fell silent, and starts: it died soon after its last start.
    guard let gap = lastSilence, let up = started.last?.at else { return false }
    return event.kind != .nodeStarted && born <= gap.lowerBound && up <= gap.lowerBound
      && gap.upperBound - gap.lowerBound > 2 * NodeState.rhythm
  }

  /// Whether `moment` lies in its last start, and that came up.
  func isOfLastStart(_ moment: Instant) -> Bool {
    guard let up = started.first(where: { $0.at >= firstOfProcess })?.at else { return false }
    return firstOfProcess <= moment && moment < up
      && !stopping.contains { $0.at >= moment && $0.at <= up }
  }

  /// When its last start began, if nacos.log or the console shows that start but not its end.
  package var unfinishedStart: Instant? {
    // Who serves is up, and a nacos.log that ends long before the other logs was cut.
    let ends = [started.last?.at, stopping.last?.at] + [.namingEvent, .access].map(end(of:))
    let lastEvidence = max(end(of: .nacos), lastStillStarting)
    guard ends.allSatisfy({ $0 ?? .distantPast < firstOfProcess }),
      lastEvidence >= firstOfProcess,
      let lastSeen, lastSeen - lastEvidence <= NodeState.oneStart
    else { return nil }
    return firstOfProcess
  }

  /// When its last process, which began before `moment`, gave up its start behind it; nil where a process of the node runs on.
  func gaveUp(behind moment: Instant) -> Instant? {
    guard let lastStop, firstOfProcess <= moment else { return nil }
    return givingUp.map(\.at).filter { $0 >= max(moment, lastStop.at) }.min()
  }

  /// Whether a process stopped behind `moment`, and a later one began and gave up.
  func failedAgain(behind moment: Instant) -> Bool {
    stopping.contains { moment < $0.at && $0.at < born } && givingUp.contains { $0.at > born }
  }

  /// Whether an event tells of a start; the version that a node gives itself stands in its first lines.
  @inline(__always)
  static func mayBegin(_ event: Event) -> Bool {
    event.kind == .nodeStarting || event.kind == .nodeStarted
      || (event.kind == .version && event.peer.isNone)
  }

  /// Whether its lines were read from the beginning of the process on that runs at `at`: what none of them names is not
  /// there.
  package func isWhole(at moment: Instant) -> Bool { born > .distantPast && born <= moment }

  mutating func observe(_ event: inout Event, isConnection: Bool) {
    if firstSeen == nil { firstSeen = event.at }
    let seen = lastSeen ?? event.at
    let latest = seen.moved(to: event.at)
    if latest - seen > NodeState.rhythm {
      lastSilence = seen...latest
      if latest - seen > NodeState.longestStart { writesSince = latest }
    }
    lastSeen = latest
    // Nearly every event is the latest of its log: then one place is written.
    let log = event.log.index
    if event.at > logs[log].last { logs[log].last = event.at }
    if event.at < logs[log].first { logs[log].first = event.at }
    if event.log == .access {
      hasAccess = true
      if event.flags.contains(.v3) { hasV3 = true }
    }
    if let starting, shows(event, thatItCameUpBehind: starting.at) {
      comeUp(starting, isSaid: false)
    }
    switch event.kind {
    case .clientAdd where isConnection:
      // Peers that start send back what they were given.
      guard !native.contains(event.client) || isNew(event.client, at: event.at) else {
        sentBack = (event.client, event.at)
        break
      }
      synced.insert(event.client)
      native.remove(event.client)
    case .clientConnect where isConnection:
      guard !synced.contains(event.client) else { break }
      native.insert(event.client)
      newest.removeAll { event.at - $0.at > NodeState.together }
      newest.append((event.client, event.at))
    case .clientDisconnect where !isConnection: lastDisconnect = event.at
    case .clientDisconnect:
      if !synced.contains(event.client) { lastDisconnect = event.at }
      native.remove(event.client)
      synced.remove(event.client)
    case .alive:
      logs[log].seconds += 1
      if !Undated.holds(event.at.milliseconds) { lastDated = max(lastDated ?? event.at, event.at) }
      if let lastStop, event.at > end(ofStop: lastStop.at), !isLeftOver(event) {
        (self.lastStop, lingers) = (nil, false)
      }
    case .nodeStarting: starting = Citation(event)
    case .stillStarting: lastStillStarting = event.at
    case .nodeStarted:
      comeUp(Citation(event), isSaid: true)
      // Up to 1.2 no other line says so.
      if !event.name.isNone { standalone = standalone ?? Citation(event) }
    case .springStarting:
      launches.began.append(event.at)
      lastStop = nil
    case .springStarted: launches.worked.append(event.at)
    case .shellOnWindows: triedShellOnWindows = true
    case .nodeStopping:
      starting = nil
      stopping.append(Citation(event))
      if !hasComeUp, event.at - born <= NodeState.longestStart {
        givingUp.insert(Citation(event))
        if event.log == .nacos, beganAlone { lingers = true }
      }
      // A process that gave up its start may wait long for somebody to end it, and only then writes its last lines.
      let waited = silence(before: event.at).flatMap { silence in
        stopping.first {
          givingUp.contains($0) && $0.at >= firstOfProcess
            && silence.lowerBound - $0.at <= NodeState.longestStop
        }
      }
      lastStop = lastStop ?? waited ?? Citation(event)
    case .identityChecked: checksIdentity = Citation(event)
    case .upgradedToV2:
      upgraded = upgraded ?? event.at
      isBeingUpgraded = false
    case .datumAdded, .datumSame:
      if !hasDatum { datumSince = event.at }
      hasDatum = true
    case .clientChange:
      guard !hasV2Core else { break }
      hasV2Core = true
      // The copy is some seconds behind.
      isBeingUpgraded = datumSince.map { event.at - $0 > 15_000 } ?? false
    case .push:
      hasPushes = true
      if event.publishedSize >= 0 { pushesSizes = true }
    default: break
    }
  }

  /// Whether an event stands for the line of nacos.log that ends a start: the node serves, or outlives a start that fails.
  private func shows(_ event: Event, thatItCameUpBehind start: Instant) -> Bool {
    guard !covers(.nacos, from: start, to: start - NodeState.longestStart) else { return false }
    // A line without a date says nothing of how long it ran.
    guard !Undated.isOrder(event.at.milliseconds) else { return false }
    return (event.log == .access || event.kind == .push) && event.at > start
      || event.at - max(start, writesSince, lastStillStarting) > NodeState.longestStart
  }

  private mutating func comeUp(_ line: Citation, isSaid: Bool) {
    defer { wasSaid = isSaid }
    // This process did not give up: the one before it ended while it started.
    if isSaid, let up = started.last, up.at < introduced,
      line.at - NodeState.longestStart < introduced
    {
      givingUp = givingUp.filter { $0.at < introduced }
    }
    let isAgain =
      if let before = started.last {
        line.at - before.at > (isSaid && wasSaid ? NodeState.shortestStart : NodeState.oneStart)
          || stopping.last?.at ?? before.at > before.at
      } else {
        min(introduced, line.at) - (firstSeen ?? line.at) > NodeState.longestStart
          || !givingUp.isEmpty
      }
    if isAgain { restarts.append(line) }
    started.append(line)
    (starting, lastStop, lingers) = (nil, nil, false)
  }

  /// Whether no process of it ran when the last one began: it had been stopped, or had written nothing before.
  private var beganAlone: Bool {
    if let lastStop, lastStop.at < born, !givingUp.contains(lastStop) { return true }
    let since = max(writesSince, firstSeen ?? born)
    let isFirst = since == firstSeen && started.isEmpty
    // A server that runs is silent too, unless it has a log that is written all the time.
    let wasOff =
      Self.ofChecks.contains { begin(of: $0) < since && $0 != .nacos }
      && started.last?.at ?? .distantPast < since
    return born - since <= NodeState.oneStart && (isFirst || wasOff)
  }

  /// Whether a line may be of the process that gave up its start: no other has begun, and it serves nobody.
  private func isLeftOver(_ event: Event) -> Bool {
    lingers && born <= stopping.last?.at ?? born
      && ![.access, .namingEvent, .namingPush].contains(event.log)
  }

  /// Who writes later than this is up, whether or not the lines of its start were read: those of a start that fails end sooner.
  private func end(ofStop stop: Instant) -> Instant {
    born > stop ? born + NodeState.longestStart : stop + NodeState.longestStop
  }

  /// Whether it served 1.x data at `moment`: always, or until its upgrade.
  ///
  /// 2.0.x serves them until it logs `Upgrade to 2.0.X`, 25–60 s after its start (docs/nacos.md, Storage), and writes both before.
  package func isV1(at moment: Instant) -> Bool {
    guard hasDatum else { return false }
    // Before that line both kinds of lines are written.
    if let upgraded { return moment < upgraded }
    return !hasV2Core || isBeingUpgraded
  }

  /// When the first record of `log` was written, the distant future where none was.
  package func begin(of log: LogKind) -> Instant { logs[log.index].first }

  /// When the last record of `log` was written, the distant past where none was.
  package func end(of log: LogKind) -> Instant { logs[log.index].last }

  /// Whether a log in which every start writes was read, and does not end before the last start.
  func isRead(_ log: LogKind) -> Bool {
    begin(of: log) < .distantFuture && end(of: log) + NodeState.longestStart >= born
  }

  /// Whether naming-server.log was read up to `moment`: its datum lines come just before the lists of naming-event.log, and say more.
  func tellsData(at moment: Instant) -> Bool { end(of: .namingServer) + NodeState.rhythm >= moment }

  /// Whether its last process was up for long enough before `end` that running clients have registered again, and their lines were read.
  func wouldTellOfReturns(until end: Instant) -> Bool {
    guard let up = started.last?.at, hasComeUp, end - up > NodeState.oneStart else { return false }
    return hasV2Core
      ? self.end(of: .namingEvent) >= born
      : isRead(.namingServer) && tellsData(at: self.end(of: .namingEvent))
  }

  /// Logs in which a server notes of its connections every 3 s: up to 2.1, in 2.2, and from 2.3 on.
  package static let ofChecks: [LogKind] = [.remoteDigest, .nacos, .pluginControlConnection]

  /// Whether something is written into `log` every few seconds, whatever happens.
  package func isSteady(_ log: LogKind) -> Bool {
    let extent = logs[log.index]
    return extent.seconds >= 20 && extent.last - extent.first <= extent.seconds * 8_000
  }

  /// Whether such a log was read from `from` or earlier up to `to` or later.
  func writesSteadily(from: Instant, to: Instant) -> Bool {
    NodeState.ofChecks.contains { isSteady($0) && covers($0, from: from, to: to) }
  }

  /// Whether a log was read from `moment` or earlier in which the node goes on writing when it reaches no peer.
  ///
  /// A log that begins later may have been cut: what it lacks proves nothing.
  package func wouldTellOfCut(at moment: Instant) -> Bool {
    ([.nacosCluster, .alipayJraft, .remote] + NodeState.ofChecks.filter(isSteady)).contains {
      begin(of: $0) <= moment
    } || hasDatum && begin(of: .namingServer) <= moment
  }

  /// Whether a log that tells of starts was read from `moment` or earlier.
  func wouldTellOfStart(at moment: Instant) -> Bool {
    [.nacos, .startOut, .remote, .protocolRaft, .namingServer].contains { begin(of: $0) <= moment }
  }

  /// Whether `log` was read from `from` or earlier up to `to` or later.
  package func covers(_ log: LogKind, from: Instant, to: Instant) -> Bool {
    begin(of: log) <= from && end(of: log) >= to
  }

  /// What a start takes at most on a busy host, in ms.
  package static let longestStart: Int64 = 180_000

  /// Lines that say within this that it is up are of one start, in ms: nacos.log and start.out both tell it.
  private static let shortestStart: Int64 = 15_000

  /// Lines within this are of one start where one of them only shows that it came up, in ms.
  private static let oneStart: Int64 = 60_000

  /// The last line of a process comes within this of the first one of its shutdown, in ms.
  private static let longestStop: Int64 = 30_000

  /// Whether `at` lies in its starting up (30 s behind the start line) or its shutting down, whose lines are noise
  /// (docs/nacos.md, Logs).
  package func isStartingOrStopping(_ at: Instant) -> Bool {
    if let first = firstSeen {
      if at < first + 30_000, started.isEmpty { return true }
      // Its log begins with the start.
      if let up = started.first, at <= up.at + 30_000, up.at - first < NodeState.longestStart {
        return true
      }
    }
    if isComingUp(at) { return true }
    // Only the nearest line of each kind counts, and that is nearly always the last one.
    return started.last { $0.at <= at + 30_000 }.map { at <= $0.at + 30_000 } == true
      || stopping.last { $0.at <= at + 1_000 }.map { at <= $0.at + 15_000 } == true
  }

  /// Whether its process had begun at `at` and no line had said yet that it was up.
  private func isComingUp(_ at: Instant) -> Bool {
    guard born > .distantPast, at >= born - 1_000, at <= born + NodeState.longestStart else {
      return false
    }
    return (started.last?.at ?? .distantPast) < born - NodeState.longestStart
  }
}
