package import Primitives

// Applications are merged with the servers, but are no evidence for the servers' zones, clocks or addresses.
extension Timeline {
  /// Adds an application with the next free node id, which is possible at any time.
  package mutating func addApplication(_ application: NodeConfiguration) {
    applications.append(application)
    var zone = TimeZoneInference(option: application.zoneMinutes)
    zone.likely = application.likelyZone
    zones.append(zone)
    isSettled.append(true)
    corrections.addNode(configured: application.clockMilliseconds)
    setClock(application.applicationClock, of: application.id)
  }

  /// Replaces the evidence for an application's clock; a time zone that is already decided stays.
  package mutating func setClock(_ clock: ApplicationClock, of application: NodeID) {
    let node = Int(application.rawValue)
    applications[node - serverSlots].applicationClock = clock
    if zones[node].current == nil, let zone = clock.zone { setInitialZone(zone, of: node) }
    if let bound = bounds(of: applications[node - serverSlots], servers: []) {
      corrections.patch(node, from: .min, bound: bound)
    }
    isStale = true
  }

  @inline(__always)
  func isApplication(_ node: NodeID) -> Bool { Int(node.rawValue) >= serverSlots }

  /// Converts a bound of a live run to a source's clock if that is an application's.
  ///
  /// Otherwise a fast clock would hold back the servers, and a slow one would make all its records late.
  func onClock(ofSource index: Int, _ time: Int64, sign: Int64 = 1) -> Int64 {
    guard options.isLive, isApplication(queues[index].node), time > SourceEventQueue.nothing,
      time < Timeline.never
    else { return time }
    return time + sign * corrections.applied(Int(queues[index].node.rawValue), given: nil)
  }

  /// Whether `second` is later than the servers' logs, all of which have ended.
  package func isAfterServerLogs(_ second: Instant) -> Bool {
    second.milliseconds > serversEnd && !nodes.isEmpty
  }

  /// Bounds an application's clock, using the given bounds of the servers or else their latest corrections.
  func bounds(
    of application: NodeConfiguration, servers: ContiguousArray<ClockOffsetBounds?>
  ) -> ClockOffsetBounds? {
    guard !nodes.isEmpty, let zone = zones[Int(application.id.rawValue)].intervals.first else {
      return nil
    }
    return application.applicationClock.bounds(zoneMinutes: zone.minutes) { address in
      guard let server = names.learntNode(ofText: address).map({ Int($0.rawValue) }) else {
        return 0
      }
      let bound = server < servers.count ? servers[server] : nil
      return corrections.applied(server, given: bound)
    }
  }

  /// Makes the current clock corrections final once no server's record can change them, so that later events of
  /// applications are delivered.
  mutating func closeCorrectionsAfterServers() {
    guard areServersOver, !applications.isEmpty else { return }
    if let nextPiece {
      if nextPiece > lastWritten { corrections.extend(until: Timeline.never) }
    } else if queues.allSatisfy({ isApplication($0.node) || $0.events.end == 0 }) {
      close(until: Timeline.never, bounds: ContiguousArray(repeating: nil, count: serverSlots))
    }
    serversEnd = spanEnd { !isApplication($0) }
  }

  // MARK: time zones

  /// Logs that end within this many ms of each other were collected together.
  private static let sameEndMs: Int64 = 300_000
  /// The largest gap in ms between an application's logs and the servers' at which they cover the same period.
  private static let samePeriodMs: Int64 = 3_600_000

  /// Guesses the time zones of the applications whose logs show none, as soon as the servers' zone is known.
  mutating func decideApplicationZones() {
    let open = applications.filter { zones[Int($0.id.rawValue)].current == nil }
    guard !open.isEmpty else { return }
    let writing = nodes.filter {
      $0.loggedRange != nil || zones[Int($0.id.rawValue)].firstRaw != nil
    }
    let server = writing.first { $0.loggedRange != nil } ?? writing.first
    let known = server.flatMap { zones[Int($0.id.rawValue)].intervals.first?.minutes }
    guard known != nil || areServersOver else { return }
    let serverZone = known ?? options.machineZoneMinutes
    let offset = Int64(serverZone) * 60_000
    let first = server?.loggedRange.map { $0.lowerBound - offset } ?? limit
    let last = [server?.loggedRange.map { $0.upperBound - offset }, limit].compactMap(\.self).max()
    // Containers often log in UTC even when their hosts do not.
    let others = Set(applications.compactMap(\.applicationClock.zone?.minutes) + [0]).sorted()
    for application in open {
      var minutes = application.likelyZone
      if minutes == nil, let own = application.loggedRange, let first, let last {
        minutes = Timeline.zone(among: [serverZone] + others, placing: own, in: first...last)
      }
      setInitialZone(
        TimeZonePeriod(
          minutes: minutes ?? serverZone, basis: minutes == nil ? .assumed : .agreement, from: nil),
        of: Int(application.id.rawValue))
    }
  }

  /// Returns the first zone in which the local times `own` end with the UTC `period`, or else come near it.
  private static func zone(
    among candidates: [Int16], placing own: ClosedRange<Int64>, in period: ClosedRange<Int64>
  ) -> Int16? {
    candidates.first { abs(own.upperBound - Int64($0) * 60_000 - period.upperBound) <= sameEndMs }
      ?? candidates.first {
        let offset = Int64($0) * 60_000
        return period.overlaps(own.lowerBound - offset...own.upperBound - offset + samePeriodMs)
      }
  }

  private mutating func setInitialZone(_ zone: TimeZonePeriod, of node: Int) {
    zones[node].begin(with: zone)
    apply(zone.minutes, to: node)
  }
}
