import Events
import Input
import Outputs
import Primitives

// Assigns the followed logs to servers and applications. The servers are fixed when a run begins; applications are
// added as their logs appear.
extension LiveRun {
  /// Returns the servers among the places with `logs`; those in `named` count unless an application logs there.
  static func servers(
    in logs: [String: [ClassifiedLog]], named: Set<String>, confFiles: [String: [Path]]
  ) -> [DiscoveredNode] {
    let isAnyKnown = logs.values.joined().contains { $0.kind != .unknown }
    return named.union(logs.keys).subtracting([""]).sorted().compactMap { name in
      let all = logs[name] ?? []
      let own = zip(all, WriterAssignment.roles(of: all)).filter { $1 == .server }.map(\.0)
      guard all.isEmpty || !own.isEmpty,
        named.contains(name)
          || own.contains(where: {
            $0.kind.isServerLog || !isAnyKnown && !$0.stream.isDemultiplexed
          })
      else { return nil }
      return DiscoveredNode(
        name, role: .server, streams: own.map(\.stream), confFiles: confFiles[name] ?? [])
    }
  }

  /// For a deploy check, an error for each named source that is still empty: it may be a node's or a consumer's.
  var blankSources: [InputError] {
    guard plan.status?.scrutiny == .everything else { return [] }
    return plan.sources.filter { given in
      let own = sources.filter { $0.node == given.node }
      return !own.isEmpty
        && own.allSatisfy { $0.run.node.isNone && follow.byteCount($0.run.id) == 0 }
    }.map { InputError($0.path, .emptyLogs) }
  }

  /// Returns the server to which a log found under `name` belongs, or none.
  func server(named name: String, writing kind: LogKind) -> NodeID {
    let server = analyzer.clusterState.servers.first { nodeNames[$0] == name }
    return kind == .client ? .none : server ?? .none
  }

  func isOfServer(_ source: Source) -> Bool {
    !source.run.node.isNone && analyzer.clusterState.role(of: source.run.node) == .server
  }

  func isAnalysed(_ source: Source) -> Bool {
    isOfServer(source) ? source.run.kind.isServerLog : source.run.kind == .client
  }

  /// Starts reading the logs that have turned out to be of applications.
  ///
  /// - Returns: True if the set of servers has changed, which requires a restart of the analysis.
  mutating func assignWriters(isLast: Bool) -> Bool {
    var found: [Int] = []
    var haveServersChanged = false
    let places = Dictionary(grouping: sources.indices) { sources[$0].node }
    for (place, indices) in places where indices.contains(where: { sources[$0].run.node.isNone }) {
      let logs = indices.map {
        ClassifiedLog(
          stream: follow.stream(sources[$0].run.id), kind: sources[$0].run.kind,
          showsServer: sources[$0].showsServer)
      }
      let roles = WriterAssignment.roles(of: logs)
      if !roles.contains(.server), !server(named: place, writing: .unknown).isNone {
        haveServersChanged = true
      }
      for (index, (log, role)) in zip(indices, zip(logs, roles))
      where sources[index].run.node.isNone && log.stream.byteCount > 0 && log.kind != .jvm {
        if place.isEmpty ? log.kind == .client : role == .application {
          found.append(index)
        } else if !place.isEmpty, log.kind.isServerLog,
          // The first lines of an application's console resemble those of a server.
          isLast || sources[index].isDecided || log.stream.isDemultiplexed
            || WriterAssignment.showsServer(log)
        {
          haveServersChanged = true
        }
      }
    }
    if !found.isEmpty { startApplicationLogs(found.sorted()) }
    return haveServersChanged
  }

  private mutating func startApplicationLogs(_ new: [Int]) {
    let all = sources.indices.filter { sources[$0].isRead && !isOfServer(sources[$0]) } + new
    let names = WriterAssignment.applicationNames(
      of: all.map { (sources[$0].node, follow.stream(sources[$0].run.id)) },
      given: Set(plan.sources.compactMap(\.node)),
      servers: Set(nodeNames.prefix(analyzer.clusterState.nodeCount + 1)))
    let groups = Dictionary(zip(names, all.map { [$0] }), uniquingKeysWith: +)
    for (name, indices) in groups.sorted(by: { $0.key < $1.key }) {
      let unread = indices.filter { !sources[$0].isRead }
      let ranges = unread.compactMap { dateIfUndated($0) }
      // An application keeps its first name, even if a further log would give it another.
      var node = sources[indices[0]].run.node
      if node.isNone {
        node = nodeNames.endIndex
        let streams = indices.map { follow.stream(sources[$0].run.id) }
        var application = TimelineSetup.configuration(
          of: DiscoveredNode(name, role: .application, streams: streams), id: node, plan)
        application.loggedRange =
          application.loggedRange ?? ranges.max { $0.upperBound < $1.upperBound }
        if application.applicationClock.sampleCount == 0 { withoutClock.insert(node) }
        analyzer.addApplication(application)
      }
      for index in unread {
        sources[index].run = processor(sources[index].run.id, node: node, kind: .client)
        sources[index].isDecided = true
        start(index)
      }
    }
  }

  /// Looks again for the evidence of an application's clock, after its first contact with a server.
  mutating func probeClock(of application: NodeID) {
    withoutClock.remove(application)
    let streams = sources.filter { $0.run.node == application }.map { follow.stream($0.run.id) }
    analyzer.timeline.setClock(ApplicationClock(probing: streams), of: application)
  }

  // MARK: logs without dates

  /// Dates the existing lines of a log that has only times of day, and returns their range in local time.
  private mutating func dateIfUndated(_ index: Int) -> ClosedRange<Int64>? {
    let id = sources[index].run.id
    guard let file = follow.stream(id).files.last, file.readOptions.isUndated,
      let end = arrival(of: index), let range = LogDateInference.range(of: file, endingNear: end)
    else { return nil }
    follow.readUndated(id, from: range.lowerBound - range.lowerBound % CivilCalendar.day)
    sources[index].isUndated = true
    return range
  }

  /// Returns the approximate local time at which a source's newest lines were written.
  func arrival(of index: Int) -> Int64? {
    let run = sources[index].run
    let zone = (analyzer.ahead(run.node) ?? analyzer.ahead(NodeID(1)))?.zone
    // Without servers, the log time may itself come from this log.
    let logTime = analyzer.clusterState.nodeCount > 0 ? clock.time(now: lastPoll.now) : nil
    return (logTime ?? follow.lastWrite(run.id)).map {
      $0 + (zone ?? Int64(plan.machineZone) * 60_000)
    }
  }
}
