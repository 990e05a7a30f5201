/// The type of an event extracted from a log record.
///
/// Pattern files use the raw values after `event:`.
///
/// Each case lists the `Event` fields that it fills: service, instance and client are ids; peer, name and other are
/// interned strings; a to d are numbers.
public enum EventKind: String, CaseIterable, Sendable, BitwiseCopyable {
  // Access log (HTTP). All carry: status, took, flags, `name` = remote address (%h), `other` = user agent,
  // `peer` = Request-Source or `source=` of a checksum, a = response bytes (-1: "-").
  /// A request to register an instance (POST).
  ///
  /// Fields: service and instance, if in the query.
  case register
  /// A request to deregister an instance (DELETE).
  ///
  /// Fields: service, instance, b = 1 for the 3.x client API.
  case deregister
  /// A request to change an instance's enabled state, weight or metadata (PUT or PATCH).
  ///
  /// Fields: service, instance and flags.enabled or flags.disabled, if in the query; b = 1 if omitted values stay
  /// unchanged, plus twice the id of the named cluster; c = `weight`.
  case update
  /// A heartbeat, which is stored in `HeartbeatTable` and never enters the merged timeline.
  case beat
  /// A heartbeat rejected with 401, 403 or 503, or because its v1 or v2 API is gone.
  ///
  /// Unlike other heartbeats, it also enters the merged timeline. Fields: service, instance.
  case beatRefused = "beat-refused"
  /// A client's request for an instance list (GET instance/list), which is only counted.
  case listRead = "list-read"
  /// A host asked for an instance list again; given once a minute for each host.
  ///
  /// Fields: name = its IP.
  case listPolled = "list-polled"
  /// A console request for one service's instances (GET catalog/instances, or the v3 console list).
  ///
  /// Fields: service.
  case catalogRead = "catalog-read"
  /// An HTTP request between Nacos servers, for Distro, raft, status or a cluster report.
  ///
  /// Fields: b = the position of a `PeerRequestKind`. For checksums, statuses and reports, only the first per remote
  /// address and source enters the merged timeline.
  case peerRequest = "peer-request"
  /// A request to change a runtime setting of Nacos (PUT operator/switches).
  ///
  /// Fields: other = the entry named in the query, peer = its new value, b = 1 with `debug=true`.
  case switchChanged = "switch-changed"
  /// A request to change the level of a naming log (PUT operator/log).
  ///
  /// Fields: other = the log and peer = the level, if in the query.
  case logLevelChanged = "log-level-changed"
  /// The permission check for an instance update, which names the service even if the access log has no query.
  ///
  /// Logged only when authentication is on. Fields: service.
  case changeChecked = "change-checked"
  /// The start of a request's permission check, used only in pattern files to recognise a following `changeChecked`.
  case requestChecked = "request-checked"
  /// A peer's server identity was rejected (`Invalid server identity value for … from P`).
  ///
  /// Fields: peer (an IP, possibly with a port).
  case identityRefused = "identity-refused"

  // Clients and what they publish (2.x, 3.x)
  /// A client connected to the node.
  ///
  /// Fields: client.
  case clientConnect = "client-connect"
  /// A client disconnected from the node.
  ///
  /// Fields: client.
  case clientDisconnect = "client-disconnect"
  /// A client published or changed an instance of a service.
  ///
  /// Fields: service, client, a = revision.
  case clientChange = "client-change"
  /// A client's instance was removed from a service.
  ///
  /// Fields: service, client, a = revision.
  case clientRemove = "client-remove"
  /// The node received a copy of a client's data through Distro (`[Client-Add]`).
  ///
  /// Fields: client.
  case clientAdd = "client-add"
  /// The node deleted its Distro copy of a client (`[Client-Delete]`).
  ///
  /// Fields: client.
  case clientDelete = "client-delete"
  /// A gRPC client connected through a proxy or NAT, so that its id has another IP address than its own.
  ///
  /// Fields: client, name = the client's own IP address.
  case clientProxied = "client-proxied"
  /// A removal named an unknown client (`remove instance from non-exist client`).
  ///
  /// Fields: client.
  case removeUnknownClient = "remove-unknown-client"
  /// Expired instance or service metadata was removed (`ExpiredMetadataInfo`).
  ///
  /// Fields: service, instance (from the metadataId `ip:port:cluster`; none for service metadata).
  case metadataExpired = "metadata-expired"
  /// The node started removing an instance whose heartbeats stopped (`[AUTO-DELETE-IP]`).
  ///
  /// Fields: service, instance, flags.enabled if in the JSON, a = last heartbeat in epoch ms or 0.
  case autoDelete = "auto-delete"
  /// An automatic removal failed, so the instance remains (`[IP-DEAD] failed to delete ip automatically`).
  ///
  /// Fields: service, instance, b = 1 if the node's HTTP client has stopped, or 2 if the node rejected its own request.
  case autoDeleteFailed = "auto-delete-failed"
  /// An instance was marked unhealthy (`{IP-DISABLED}`).
  ///
  /// Fields: service, instance, a = last heartbeat in epoch ms or 0, b = 1 if the node probed it.
  case unhealthy
  /// An instance was marked healthy again (`{IP-ENABLED}`).
  ///
  /// Fields: service, instance.
  case healthy
  /// An empty service was removed (`services are automatically cleaned`).
  ///
  /// Fields: service.
  case serviceCleaned = "service-cleaned"

  // Distro. `peer` = target server, client = the key when it names a client, service when it names a datum key.
  /// A Distro sync to a peer started (`[DISTRO-START]`).
  ///
  /// Fields: a = 1 for change, 2 for delete, otherwise 0.
  case distroStart = "distro-start"
  /// A Distro sync to a peer ended (`[DISTRO-END]`).
  ///
  /// Fields: flags.ok.
  case distroEnd = "distro-end"
  /// The node received Distro data (`[DISTRO] Receive distro data`).
  ///
  /// Fields: a = 1 for CHANGE, 2 for DELETE, 3 for ADD, otherwise 0; peer = targetServer, the receiver itself.
  case distroReceive = "distro-receive"
  /// A Distro sync was cancelled because the target server is unhealthy.
  case distroSyncCancelled = "distro-sync-cancelled"
  /// A Distro verification was cancelled (`Cancel distro verify`).
  case distroVerifyCancelled = "distro-verify-cancelled"
  /// A Distro sync failed (`Sync data change failed`).
  case distroSyncFailed = "distro-sync-failed"
  /// A Distro task was slow (`task … takes Nms`).
  ///
  /// Fields: a = duration in ms.
  case distroTaskSlow = "distro-task-slow"
  /// A node's copy of a client's data failed Distro verification (`[DISTRO-VERIFY-FAILED]`).
  ///
  /// Fields: client.
  case verifyDiffers = "verify-differs"
  /// The node needs a new copy of a client (`client X is invalid, get new client from P`).
  ///
  /// Fields: client, peer.
  case verifyInvalid = "verify-invalid"
  /// The node resends a client after a failed verification (`Target P verify client X failed, sync new client`).
  ///
  /// Fields: client, peer.
  case verifyResent = "verify-resent"
  /// A 1.x node repairs a service's instance list after comparing checksums (`to remove keys: […], to update keys: […],
  /// source: P`).
  ///
  /// One event per key; routine lines without keys produce none. Fields: service, peer, a = 1 for update or 2 for
  /// remove.
  case checksumRepair = "checksum-repair"
  /// Two 1.x nodes claim the same service (`receive responsible key timestamp of K from P`).
  ///
  /// Fields: service, peer.
  case ownerConflict = "owner-conflict"
  /// The node rejected a forwarded request (`receive invalid redirect request from peer`).
  ///
  /// Fields: peer (an IP without a port).
  case redirectRefused = "redirect-refused"
  /// A request to another node failed (`Exception while request: URL`).
  ///
  /// Fields: peer = the URL's host:port, name = its path.
  case forwardFailed = "forward-failed"
  /// A starting node tried to load a peer's data (`[DISTRO-INIT] load snapshot … from P`).
  ///
  /// Fields: peer, flags.ok on success.
  case snapshotLoaded = "snapshot-loaded"

  // 1.x data: the differences between consecutive `datum is changed` lines with the same key and source. Fields:
  // service, instance, b = 1 for the key's first datum in this source. An unchanged datum produces `datumSame`, with
  // only the service.
  case datumAdded = "datum-added"
  case datumRemoved = "datum-removed"
  case datumEnabled = "datum-enabled"
  case datumDisabled = "datum-disabled"
  case datumHealthy = "datum-healthy"
  case datumUnhealthy = "datum-unhealthy"
  case datumSame = "datum-same"
  /// An instance's weight changed in a 1.x datum (a service's instance list).
  ///
  /// Fields: c = the new `weight`, d = the previous one.
  case datumWeight = "datum-weight"
  /// A 1.x `datum is changed` line, named only in pattern files; the extractor splits its JSON into the other datum
  /// events.
  case datum
  // List changes from naming-event.log, for when datum lines are unavailable. Fields: service, instance.
  /// An instance appeared in its service's list.
  ///
  /// Fields: b = 1 for the service's first list in this source; c = 1 if the address was just removed and stays.
  case listed
  /// An instance left its service's list.
  ///
  /// Fields: b = 1 if the line names the instance, so no earlier list is needed.
  case unlisted
  /// A full instance list, named only in pattern files; the extractor compares it with the service's previous list.
  case instanceList = "instance-list"

  // Push
  /// An instance list was pushed to a subscriber (`[PUSH-SUCC]`).
  ///
  /// Fields: service, a = ms since the list was rebuilt, b = "all delay time" in ms, c = DataSize, d = originalSize (-1
  /// if absent), flags.forSubscriber, name = target or subscriber.
  case push
  /// A push failed (`[PUSH-FAIL]`), or a UDP push was abandoned.
  ///
  /// Fields: service, name = target; for UDP, name = the subscriber's `ip,port`.
  case pushFailed = "push-failed"
  /// A subscriber acknowledged a UDP push.
  ///
  /// Fields: name = the subscriber's IP; if Nacos considered the acknowledgement late, only peer = its address.
  case pushAnswered = "push-answered"
  /// A node sends a changed list to a subscriber over UDP.
  ///
  /// Fields: service, without its namespace; name = the subscriber's IP.
  case pushScheduled = "push-scheduled"

  // Membership
  /// The node updated its list of healthy servers (`healthy server list changed`).
  ///
  /// Fields: name and other = the raw new and old lists, a and b = their sizes, flags.same if they are equal.
  case healthyListChanged = "healthy-list-changed"
  /// A status report to another member failed (`failed to report new info to target node`).
  ///
  /// Fields: peer, name = `grpc` if the report used that channel.
  case memberReportFailed = "member-report-failed"
  /// The node considers a member unhealthy (`report the metadata to the unhealthy node`).
  ///
  /// Fields: peer.
  case memberUnhealthy = "member-unhealthy"
  /// The node logged a member's state.
  ///
  /// Fields: peer, name = UP, SUSPICIOUS or DOWN.
  case memberState = "member-state"
  /// The member list changed (`[serverlist] changed/updated to`).
  ///
  /// Fields: name = the raw list.
  case memberList = "member-list"
  /// The node logged how it discovers cluster members.
  ///
  /// Fields: name = the lookup class, which is `StandaloneMemberLookup` on a standalone node.
  case memberLookup = "member-lookup"
  /// The node knows no other member and is waiting for one.
  ///
  /// Fields: b = 1 if a standalone node logs the same line.
  case membersAwaited = "members-awaited"
  /// The node could not read its cluster.conf.
  ///
  /// Fields: name = the error.
  case membersUnreadable = "members-unreadable"
  /// The node's own address is missing from its member list.
  ///
  /// Fields: peer = that address.
  case selfUnlisted = "self-unlisted"
  /// The node received a member report from a Nacos server outside its member list.
  ///
  /// Fields: peer.
  case strangerReported = "stranger-reported"
  /// Another Nacos server's gRPC port did not respond.
  ///
  /// Fields: peer = host:port.
  case portUnanswered = "port-unanswered"
  /// The gRPC client that wrote the log reconnected to a Nacos server.
  ///
  /// Fields: peer = the server, name = the RPC client, client = the connection; each if named.
  case connected
  /// An application logged that it is registering an instance.
  ///
  /// Fields: service, instance, flags.disabled, b = 1 if callers will not get it.
  case registering
  /// An application subscribed to a service; only clients from 3.3 on log its namespace.
  ///
  /// Fields: service.
  case subscribing
  /// An application received a non-empty instance list.
  ///
  /// Fields: name = the service as logged; with the instances also service, other = the subscribed clusters, c = the
  /// size, d = 1 if all instances are known.
  case listReceived = "list-received"
  /// An application received an empty instance list.
  ///
  /// Fields: as for `listReceived`.
  case listEmptied = "list-emptied"
  // Changes in an application's list, one event per instance. Fields: service, instance, b = a `ListEntryOrigin`,
  // c = `weight`, d = 1 if it is healthy and enabled.
  case consumerAdded = "consumer-added"
  case consumerChanged = "consumer-changed"
  case consumerDropped = "consumer-dropped"
  /// A client got an empty list and keeps its previous one.
  ///
  /// Fields: name = the service as logged, if any; a = a `ClientLibrary`.
  case emptyListIgnored = "empty-list-ignored"
  /// A Java client began or ceased to serve its failover files instead of the lists that it receives.
  ///
  /// Fields: b = 1 if it began.
  case failoverSwitched = "failover-switched"
  /// A client that logs only the differences between its lists was created, and has no list yet.
  case clientStarted = "client-started"
  /// A 1.x client received a UDP push.
  ///
  /// Fields: peer = the node's IP.
  case pushReceived = "push-received"
  /// A gRPC client gave up its connection, or a client could not poll a list.
  ///
  /// Fields: name = the RPC client, or client = the connection; neither for a poll.
  case connectionLost = "connection-lost"
  /// A Spring Boot application is starting.
  case springStarting = "spring-starting"
  /// A Spring Boot application has finished starting.
  ///
  /// Fields: if the line names no main class, a = the duration and b = the age of the process, in seconds.
  case springStarted = "spring-started"
  /// An application registered itself.
  ///
  /// Fields: service (without a namespace), and instance unless its address looks virtual.
  case registered
  /// An application connected to a dependency other than Nacos, such as its database.
  ///
  /// Fields: a = the pattern's index.
  case reached
  /// An application closes one of its Nacos clients.
  case clientClosed = "client-closed"
  /// An application's call to another one got no answer; one call may write several such records.
  ///
  /// Fields: name = the service as logged and peer = the `ip:port`, as far as named; `callClient` and `callFailure`.
  case callFailed = "call-failed"

  // Configurations
  /// A client fetched a configuration.
  ///
  /// Fields: peer = the client's IP, name = a `FetchedConfig`, a = the status, if logged.
  case configFetched = "config-fetched"
  /// A configuration was published or removed.
  ///
  /// Fields: name = a `FetchedConfig`, without a checksum for a removal.
  case configChanged = "config-changed"
  /// A node stored the new content of a configuration.
  ///
  /// Fields: name = its key, `dataId+group+namespace`.
  case configStored = "config-stored"

  // Raft. name = group.
  /// The node sees a leader for a raft group.
  ///
  /// Fields: peer = leader, a = term.
  case raftLeader = "raft-leader"
  /// The node became the leader of a raft group.
  ///
  /// Fields: peer = the node itself, a = term, b = group size, other = the members.
  case raftBecameLeader = "raft-became-leader"
  /// The node sees no leader for a raft group.
  ///
  /// Fields: b = 1 if the line repeats while the condition lasts.
  case raftNoLeader = "raft-no-leader"
  /// A peer refused to vote for this node (1.x).
  ///
  /// Fields: peer, a = HTTP status.
  case voteRefused = "vote-refused"
  /// The node started a raft pre-vote (`start preVote`).
  ///
  /// Fields: peer = the node itself, a = term.
  case raftPreVote = "raft-pre-vote"
  /// The node ignored a pre-vote (`ignore PreVoteRequest from P … lease is still valid`).
  ///
  /// Fields: peer = P.
  case raftPreVoteIgnored = "raft-pre-vote-ignored"
  /// A raft leader stepped down, or a follower stopped following.
  ///
  /// Fields: b = 1 if the group lost its majority.
  case raftStepDown = "raft-step-down"
  /// A raft call to a peer failed (`Fail to issue RPC to P`).
  ///
  /// Fields: peer, a = consecutive errors.
  case raftRpcFailed = "raft-rpc-failed"
  /// The node opened a connection to the raft port of a peer.
  ///
  /// Fields: peer.
  case raftConnected = "raft-connected"
  /// The node applied a list of members of a raft group; only the leader's latest one is current.
  ///
  /// Fields: other = the list. Pattern files name it `raft-leader`, with a leader of `null` and a member list.
  case raftMembers = "raft-members"
  /// The node may not vote, because the members of its raft group do not include its address.
  ///
  /// Fields: peer = the node itself, other = the members.
  case raftExcluded = "raft-excluded"
  /// The node started a raft group from its stored data.
  ///
  /// Fields: a = term.
  case raftInitialized = "raft-initialized"
  /// The node's raft log is empty, so it refused what the leader sent.
  ///
  /// Fields: a = the leader's term, c = the number of its entries.
  case raftLogEmpty = "raft-log-empty"
  /// A raft entry could not be applied, because of a critical state machine error or a failed metadata operation.
  case raftApplyFailed = "raft-apply-failed"

  // Node
  /// The node finished starting (`started successfully`).
  ///
  /// Fields: name = `stand alone`, if logged.
  case nodeStarted = "node-started"
  /// The HTTP API or the console of a 3.x node is up; they start after `nodeStarted`, in that order.
  case partStarted = "part-started"
  /// The node began to start, as shown by its banner or by raft starting.
  ///
  /// Fields: b = 1 in cluster mode with an empty member list.
  case nodeStarting = "node-starting"
  /// The node began a graceful shutdown.
  ///
  /// Fields: b = 1 if the line shows only the end of one naming client of an application.
  case nodeStopping = "node-stopping"
  /// The node was started with startup.sh on Windows, where the usual start script does not write start.out.
  case shellOnWindows = "shell-on-windows"
  /// The node logged its own address.
  ///
  /// Fields: peer.
  case selfAddress = "self-address"
  /// A line gives the Nacos version of the node or of a peer.
  ///
  /// Fields: name = the version.
  case version
  /// The node switched to the v2 core (`Upgrade to 2.0.X`).
  case upgradedToV2 = "upgraded-to-v2"
  /// The node runs in 1.x mode until all members are on 2.x and ready; logged every 5 s.
  case upgradePending = "upgrade-pending"
  /// The node could not apply the copy of a client that it has just received.
  ///
  /// Fields: b = 1 if the client had turned its registration into a batch.
  case copyFailed = "copy-failed"
  /// The node replaced the state of a raft group with a snapshot.
  ///
  /// Fields: name = the group.
  case raftSnapshotLoaded = "raft-snapshot-loaded"
  /// All members run 3.x, so the node now rejects peers that do not present its server identity.
  case identityChecked = "identity-checked"

  /// A periodic server task ran, which repeats 3 s after it ends (Nacos 2.0 and later).
  ///
  /// Fields: name = `ConnectionMetrics`, `Connection check task start` or `… end`. In the logs of the configuration module it is
  /// `groupCount` for a task that repeats after 10 s, on any release, and none for its other counters.
  case timerRan = "timer-ran"
  /// The periodic check of the gRPC connections counted the clients, or those that have fallen silent.
  ///
  /// Fields: c = the clients or -1, d = the silent ones.
  case connectionsChecked = "connections-checked"
  /// The node is still starting; in cluster mode it logs `Nacos is starting...` every second.
  case stillStarting = "still-starting"
  /// The naming module or Distro initialises, which shows a start without `nacos.log`.
  ///
  /// Fields: name = `load` for a request for the registry, which is repeated until it succeeds.
  case namingStarting = "naming-starting"

  /// A source revealed its node's time zone, or a change of it.
  ///
  /// Fields: a = minutes east of UTC; b = 1 from an explicit timestamp offset, 2 from a captured epoch value, 3 for a
  /// guess. Synthesized by the extractor, never named in a pattern file.
  case zoneSeen = "zone-seen"

  /// A record reports an error, which its pattern's `trouble:` key or a reason pattern may explain.
  ///
  /// Fields: a = the pattern's index, b = the reason's index or -1, name = the subject, other = `LoggedErrorFields`;
  /// instance, service, client and peer as captured; flags.same if the line also produces another event. Synthesized by
  /// the extractor, never named in a pattern file.
  case loggedError = "logged-error"

  /// A sign that the node is running, synthesized for the first record of each second in a source.
  case alive

  // Recognised, without anything a rule needs
  case none
}

extension EventKind {
  /// Whether the event serves only to tell the rules that a node is running, and is of no interest to users.
  package var isPulse: Bool {
    self == .alive || self == .zoneSeen || self == .timerRan || self == .stillStarting
      || self == .connectionsChecked || self == .namingStarting
  }

  /// Whether the event describes the instance list that an application holds.
  package var isOfConsumerList: Bool {
    switch self {
    case .consumerAdded, .consumerChanged, .consumerDropped, .listReceived, .listEmptied: true
    default: false
    }
  }

  /// The kind's index in `allCases`, computed so that other modules can inline it.
  @inline(__always)
  public var index: Int { Int(unsafe unsafeBitCast(self, to: UInt8.self)) }

  /// Whether two kinds are equal.
  ///
  /// Explicit and public because it runs several times per event, and `package` functions are never inlined across
  /// modules (Swift 6.3).
  @inline(__always)
  public static func == (a: EventKind, b: EventKind) -> Bool {
    unsafe unsafeBitCast(a, to: UInt8.self) == unsafeBitCast(b, to: UInt8.self)
  }
}
