import Primitives

/// The allowed names of a pattern's capturing groups, each of which fills a part of an `Event`.
package enum EventField: String, CaseIterable, Sendable {
  // Services and instances
  /// Namespace id of the service; "" is `public`.
  case namespace
  /// Group of the service.
  case group
  /// Name of the service, bare or `group@@name`.
  case service
  /// The instance's ephemeral setting; `false` sets `flags.persistent`.
  case ephemeral
  /// The instance's enabled setting; `false` sets `flags.disabled`.
  case enabled
  /// Cluster of the instance.
  case cluster
  /// `ip:port` of the instance.
  case address
  /// The IP address of the instance, or of the cluster member in membership events.
  case ip
  /// Port that belongs to `ip`.
  case port
  /// `ip:port:cluster` of the instance; `null` for metadata of the service.
  case metadataId
  /// JSON with the instance or the list of instances.
  case json
  /// Instances separated by commas, each beginning with `ip:port`.
  case instances

  // Clients and keys
  /// Client id.
  case client
  /// The epoch milliseconds in the id of a new connection, used to infer the time zone.
  case madeAt
  /// The epoch milliseconds in the id of a possibly older connection, used to infer the time zone once two such ids
  /// agree.
  case knownSince
  /// A client id, or a datum key `com.alibaba.nacos.naming.iplist.[ephemeral.]<ns>##<group@@name>`.
  case key
  /// Comma-separated ids of 1.x instance lists (datum keys), each of which produces an event.
  case keys
  /// Comma-separated ids of the 1.x instance lists to remove, each of which produces an event.
  case removed
  /// Comma-separated ids of the 1.x instance lists to update, each of which produces an event.
  case updated

  // Nodes
  /// The address of another node, stored in `Event.peer`.
  case peer
  /// The destination Nacos server, stored in `Event.peer`.
  case target
  /// The raft leader, stored in `Event.peer`; `null` or an empty value turns `raft-leader` into `raft-no-leader`.
  case leader

  // Texts
  /// Any text, stored in `Event.name`.
  case name
  /// A push subscriber, stored in `Event.name`; also sets `flags.forSubscriber`.
  case subscriber
  /// A member state (UP, SUSPICIOUS or DOWN), stored in `Event.name`.
  case state
  /// A member list, stored in `Event.name` with its size in `Event.a`.
  case members
  /// The previous member list, stored in `Event.other` with its size in `Event.b`.
  case oldMembers
  /// A raft group name, stored in `Event.name`.
  case raftGroup
  /// A Nacos version, stored in `Event.name`.
  case version

  // Numbers
  /// A Distro operation, stored in `Event.a` as 1 for change, 2 for delete, 3 for add, otherwise 0.
  case operation
  /// A raft term, stored in `Event.a`.
  case term
  /// A service revision, stored in `Event.a` for `client-change` and `client-remove` and ignored otherwise.
  case revision
  /// A duration in milliseconds, stored in `Event.a`.
  case ms
  /// A count of consecutive errors, stored in `Event.a`.
  case errors
  /// An HTTP status, stored in `Event.a`.
  case status
  /// The time of the last heartbeat in epoch milliseconds, stored in `Event.a`.
  case lastBeat
  /// A total duration in milliseconds, stored in `Event.b`.
  case totalMs
  /// The number of instances pushed, stored in `Event.c`.
  case size
  /// The number of instances before filtering, stored in `Event.d`.
  case originalSize
  /// The number of gRPC clients, stored in `Event.c`.
  case clients
  /// The number of gRPC clients that have fallen silent, stored in `Event.d`.
  case silentClients
  /// An operation's result; `true` sets `flags.ok`.
  case result
}

extension PatternVocabulary {
  /// The names that the extractor understands.
  package static var events: PatternVocabulary {
    PatternVocabulary(
      events: EventKind.allCases.filter {
        ![.none, .zoneSeen, .loggedError, .callFailed].contains($0)
      }
      .map(\.rawValue),
      fields: EventField.allCases.map(\.rawValue), constants: ["a", "b", "c", "d"])
  }
}
