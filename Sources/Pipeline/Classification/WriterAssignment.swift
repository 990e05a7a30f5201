import Input
import Primitives

// Applications share the run and the timeline with the servers. `WriterAssignment` gives each log a `WriterRole` and
// a writer. Servers have the first node ids, which are fixed for a run; applications follow, and can join a live run
// without a restart. Their events reach only `ClusterState.observeApplication` and the detectors that set
// `observesApplications`. They never affect the servers' zones, clocks or members, the period in which servers are
// judged, or the live watermark. `ApplicationClock` holds the zone and clock that an application's logs share.

/// Decides for batch and live runs which logs are of applications, and of which.
enum WriterAssignment {
  /// Returns the role of each log in one directory, pod or named source.
  ///
  /// Without any sign of a server, the other logs next to an application's log are the application's too.
  static func roles(of logs: [ClassifiedLog]) -> [WriterRole] {
    let isApplication = logs.contains { $0.kind == .client } && !logs.contains(where: showsServer)
    return logs.map { isApplication || $0.kind == .client ? .application : .server }
  }

  /// Whether there are logs, but all are empty and have no server's file name, so that nothing shows who writes them.
  static func areBlank(_ logs: [ClassifiedLog]) -> Bool {
    !logs.isEmpty
      && logs.allSatisfy { log in
        log.kind == .unknown && log.stream.files.allSatisfy { $0.size == 0 && !$0.isStandardInput }
      }
  }

  static func showsServer(_ log: ClassifiedLog) -> Bool {
    // An empty file, such as remote.log, does not show who will write it.
    log.stream.files.contains(where: \.isStandardInput)
      || log.kind.isServerLog && log.stream.byteCount > 0
        && (log.isNamed || log.showsServer || log.kind == .access || log.stream.isUserExcerpt)
  }

  /// Returns the name of the application that wrote each log; it differs from the names of the `servers`.
  ///
  /// `node` is the name of the place where a log was found. It is used if the user (`given`) or a collector chose it.
  static func applicationNames(
    of logs: [(node: String, stream: DiscoveredStream)], given: Set<String>, servers: Set<String>
  ) -> [String] {
    let derived = SourceDiscovery.applicationNames(
      of: logs.map { $0.stream.files.last ?? .standardInput })
    return zip(logs, derived).map { log, derived in
      let isChosen = given.contains(log.node) || log.stream.isDemultiplexed && !log.node.isEmpty
      var name = isChosen && !servers.contains(log.node) ? log.node : derived
      if log.node == DiscoveredNode.nameless && servers.contains(log.node) {
        name = DiscoveredNode.namelessApplication
      }
      while servers.contains(name) { name += "-app" }
      return name
    }
  }
}

extension LogKind {
  /// Whether a log of this kind is analysed if a writer with this role has it.
  func isRead(for role: WriterRole) -> Bool {
    role == .server ? isServerLog || self == .jvm : self == .client
  }
}
