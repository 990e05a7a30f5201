package import Cluster
package import Primitives

/// Selects the rows of a `ClusterStatus`.
package struct StatusQuery: Sendable, Equatable {
  /// An ip, ip:port, service, node or application.
  package var what: InputText?
  /// A service name, optionally with its group as `group@@name`.
  package var service: InputText?
  /// Whether to include instances that are online everywhere or gone.
  package var all = false

  package var scrutiny = Scrutiny.none

  /// How much of the input has to be understood.
  package enum Scrutiny: Sendable {
    case none
    /// The files that the user named, and saved instance lists.
    case namedFiles
    /// Every file and line that could show a listing, as a deploy check needs.
    case everything
  }

  package init(what: InputText? = nil, service: InputText? = nil, all: Bool = false) {
    self.what = what
    self.service = service
    self.all = all
  }

  /// The query that gives a row for every instance, so that lists can be merged before this one selects.
  package var widened: StatusQuery {
    var query = StatusQuery(all: true)
    query.scrutiny = scrutiny
    return query
  }

  /// True if every match gets a row, not only those that need attention.
  package var listsEveryMatch: Bool { all || what != nil || service != nil }
}

/// The state of each instance on each node and in each consumer's list at one time.
///
/// Times are milliseconds since the epoch on the reference node's clock.
package struct ClusterStatus: Sendable {
  /// The end of the logs, the time of `--until`, or the time just before the whole cluster shut down.
  package var at: Int64?
  /// The servers whose logs were read, in the order of the report.
  package var nodes: [InputText] = []
  /// The addresses of cluster members whose logs were not given.
  package var membersWithoutLogs: [InputText] = []
  /// False if nothing shows which members the cluster has, or that the server runs standalone.
  package var areMembersKnown = true
  /// The selected instances, sorted by service and address.
  package var instances: [Row] = []
  /// The number of instances that have no row because they are online everywhere.
  package var otherCount = 0
  /// The number of instances without a row whose state is unknown on some node, with no sign of a change.
  package var unknownCount = 0
  /// The number of instances without a row that only a member with an incomplete copy lacks.
  package var lackingCount = 0

  /// The other services that list the address, or may, if the query names both an address and a service.
  package var otherServices: [InputText] = []
  /// The names of all services, including those that the query left out.
  var serviceNames: Set<InputText> = []
  /// The node that has just restarted, according to the answers of the members.
  package var restartedNode: InputText?
  /// True if the cluster has 1.x clients, which poll for the changes that no push brought them.
  package var hasPollingClients = false
  /// The logs with lines that were not understood.
  package var damagedLogs: [DamagedLog] = []

  package init() {}

  /// A log with lines that were not understood.
  ///
  /// `place` is the file and number of the last such line. `application` is the application that wrote the log, or nil
  /// for a node. `until` is the time of the next intact record, or nil if there is none.
  package typealias DamagedLog = (place: InputText, application: InputText?, until: Int64?)

  package typealias State = ListingState

  /// One instance.
  package struct Row: Sendable {
    /// The service and address; the port is nil for a gRPC instance whose port no log names.
    package var subject = Facts.Subject()
    package var weight: Double?
    /// A cell for each of `ClusterStatus.nodes`.
    package var nodes: [InputText: Cell] = [:]
    /// A cell for each running application that subscribes to the service.
    package var consumers: [InputText: Cell] = [:]
    package var lastChange: Change?
    /// True if the row is shown without a filter.
    var needsAttention = false
    /// True if a list has instances that no line names, which may be other ports of this provider.
    var mayHaveOtherPorts = false
    /// The time until which a dead connection of the provider holds a second copy of the instance, or may; `.max`
    /// if no end is known.
    var secondCopyUntil: Int64?
    /// True if the members answer that the service has no instance left to call.
    var wasLastInstance = false
    /// What repeated answers of the members say about a difference; nil if they show none or were not asked.
    package var comparison: Comparison?

    package enum Comparison {
      /// The difference is too recent to count.
      case changing
      /// The members differ for good, if only in health or weight.
      case differs
      /// Only a member lacks it that lacks many.
      case lacking
    }

    /// True if one node or consumer lists the instance and another does not.
    package var hasDisagreement: Bool {
      if let comparison { return comparison != .changing }
      return Set((Array(nodes.values) + consumers.values).compactMap(\.state.isListed)).count > 1
    }

    /// Sets `needsAttention` after lists have changed the cells.
    mutating func updateAttention(nodes names: [InputText], hasZeroWeight: Bool) {
      let states = Set(names.map { nodes[$0]?.state ?? .unknown })
      var notable: Set<State> = [.offline, .unhealthy, .unknown]
      if hasZeroWeight { notable.insert(.online) }
      needsAttention = hasDisagreement || !states.isDisjoint(with: notable)
    }
  }

  /// The state of an instance on one node or in one consumer's list.
  package struct Cell: Sendable, Equatable {
    package var state: State
    /// The time at which the state began; nil if the logs do not show it.
    package var since: Int64?
    /// The time from which `--settle` counts, on the clock of the members' answers; nil without those.
    var provenSince: Int64?
    /// The time until which the node may lack the instance only because its lists are incomplete.
    var doubtfulUntil: Int64?
    /// True if the node logged nothing about the last change and is assumed to have applied it.
    package var isInferred = false
    /// True if the state is only the likely one: an exception would have left no line.
    package var isPresumed = false
    /// The node that a consumer is connected to.
    package var node: InputText?
    /// Why the state is unknown, or why it lags.
    package var reason: Reason?

    package static let unknown = Cell(state: .unknown)
  }

  package enum Reason: Sendable, Equatable {
    /// What the logs of a node or application show or lack, since when and for how long.
    case logged(ListingReason, writer: InputText, since: NodeTime, durationMs: Int64)
    /// The members were not asked about this namespace.
    case notAsked(namespace: InputText)
    /// No list of the node was given.
    case noList(node: InputText)
    /// The node's list at `source`, a file and line, does not settle the state or contradicts the logs.
    case list(ListDoubt, node: InputText, source: InputText)
  }

  package enum ListDoubt: Sendable {
    case onlyDefault, partial, undated, tooEarly, newerThanLogs
  }

  /// The last successful write to an instance.
  package struct Change: Sendable, Equatable {
    package var at: Int64
    package var kind: Facts.Operation.Kind
    /// The address from which the request came.
    package var sender: InputText?
    package var via: Facts.Operation.Channel?
    /// The node that received the request.
    package var node: InputText?
  }
}
