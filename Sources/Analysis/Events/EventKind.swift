/// What a record tells.
///
/// The raw names are what pattern files write after `event:`.
///
/// Beside each kind stand the fields it fills, in the words of `Event`. "service", "instance", "client" are the id
/// fields; `name` an interned text; `a`, `b`, `c` numbers.
public enum EventKind: String, CaseIterable, Sendable, BitwiseCopyable {
  // Access log (HTTP). All carry: status, took, flags, `name` = remote address (%h), `other` = user agent,
  // `peer` = Request-Source or `source=` of a checksum, a = response bytes (-1: "-").
  /// POST instance: register. service, instance when the query says them.
  case register
  /// DELETE instance. service, instance; b = 1 through the interface of clients (3.x).
  case deregister
  /// PUT or PATCH instance: enabled, weight, metadata. flags.enabled… when the query says so; service, instance
  /// when it does; b = 1 where what is not said stays as it is; c = its `weight`.
  case update
  /// A heartbeat. Absorbed into `RoutineTable`; never in the merge.
  case beat
  /// A heartbeat that was answered 401 or 403, or whose v1 or v2 API is gone: of these each is in the merge, too. service, instance.
  case beatRefused = "beat-refused"
  /// GET instance/list by a client. Absorbed: counted only.
  case listRead = "list-read"
  /// A console page of one service: GET catalog/instances, v3 console instance list. service.
  case catalogRead = "catalog-read"
  /// Server to server over HTTP (distro, raft, status, cluster report); `b` = the number of a `PeerRequest`.
  /// Of checksums, statuses and reports only the first of each remote address per source reaches the merge.
  case peerRequest = "peer-request"
  /// PUT operator/switches with its entry in the query. `other` = the entry, `peer` = its new value, b = 1 with `debug=true`.
  case switchChanged = "switch-changed"
  /// The service that a request to change an instance is about, as the node says that looks up whether its sender may do so: with
  /// logins that is known also where the access log has no query. service.
  case changeChecked = "change-checked"
  /// Only in pattern files: the request whose permission is looked up next, which tells whether that is one of those above.
  case requestChecked = "request-checked"
  /// `Invalid server identity value for … from P`. peer (an ip, perhaps with a port).
  case identityRefused = "identity-refused"

  // Clients and what they publish (2.x, 3.x)
  /// client.
  case clientConnect = "client-connect"
  /// client.
  case clientDisconnect = "client-disconnect"
  /// service, client, a = revision.
  case clientChange = "client-change"
  /// service, client, a = revision.
  case clientRemove = "client-remove"
  /// [Client-Add] Received distro client sync data. client.
  case clientAdd = "client-add"
  /// [Client-Delete]. client.
  case clientDelete = "client-delete"
  /// `remove instance from non-exist client`. client.
  case removeUnknownClient = "remove-unknown-client"
  /// Remove expired metadata ExpiredMetadataInfo. service, instance (from metadataId `ip:port:cluster`; instance is
  /// none for service metadata).
  case metadataExpired = "metadata-expired"
  /// [AUTO-DELETE-IP]. service, instance; flags.enabled as the JSON says when it says so; a = last beat in epoch ms or 0.
  case autoDelete = "auto-delete"
  /// `[IP-DEAD] failed to delete ip automatically`: it is still there. service, instance, b = 1 because the node's own HTTP
  /// client has stopped, 2 because it refused its own request.
  case autoDeleteFailed = "auto-delete-failed"
  /// {IP-DISABLED}: unhealthy. service, instance; a = last beat in epoch ms or 0, b = 1 where the node probed it.
  case unhealthy
  /// {IP-ENABLED}: healthy again. service, instance.
  case healthy
  /// services are automatically cleaned. service.
  case serviceCleaned = "service-cleaned"

  // Distro. `peer` = target server, client = the key when it names a client, service when it names a datum key.
  /// [DISTRO-START]. a = 1 change, 2 delete, 0 other.
  case distroStart = "distro-start"
  /// [DISTRO-END]. flags.ok.
  case distroEnd = "distro-end"
  /// [DISTRO] Receive distro data. a = 1 CHANGE, 2 DELETE, 3 ADD, 0 other; `peer` = targetServer (the receiver itself).
  case distroReceive = "distro-receive"
  /// Cancel distro sync caused by target server unhealthy.
  case distroSyncCancelled = "distro-sync-cancelled"
  /// Cancel distro verify.
  case distroVerifyCancelled = "distro-verify-cancelled"
  /// Sync data change failed.
  case distroSyncFailed = "distro-sync-failed"
  /// `distro task … takes Nms` / `task … takes Nms`. a = ms.
  case distroTaskSlow = "distro-task-slow"
  /// [DISTRO-VERIFY-FAILED]. client.
  case verifyDiffers = "verify-differs"
  /// `client X is invalid, get new client from P`. client, peer.
  case verifyInvalid = "verify-invalid"
  /// `Target P verify client X failed, sync new client`. client, peer.
  case verifyResent = "verify-resent"
  /// 1.x `to remove keys: […], to update keys: […], source: P`, one event per key; lines with no key at all give
  /// none (routine). service, a = 1 update, 2 remove, peer.
  case checksumRepair = "checksum-repair"
  /// 1.x `receive responsible key timestamp of K from P`. service, peer.
  case ownerConflict = "owner-conflict"
  /// `receive invalid redirect request from peer`. peer (an ip without port).
  case redirectRefused = "redirect-refused"
  /// `Exception while request: URL`. peer = host:port of the URL, name = its path.
  case forwardFailed = "forward-failed"
  /// `[DISTRO-INIT] load snapshot … from P`: a node that starts took over P's data (flags.ok), or could not. peer.
  case snapshotLoaded = "snapshot-loaded"

  // 1.x data: the difference of one `datum is changed` line to the one before it of the same key in the same source.
  // service, instance; b = 1 when it is the first datum of that key in this source. An unchanged datum gives
  // `datumSame` with the service only.
  case datumAdded = "datum-added"
  case datumRemoved = "datum-removed"
  case datumEnabled = "datum-enabled"
  case datumDisabled = "datum-disabled"
  case datumHealthy = "datum-healthy"
  case datumUnhealthy = "datum-unhealthy"
  case datumSame = "datum-same"
  /// c = the `weight` it has now, d = the one before.
  case datumWeight = "datum-weight"
  /// Only in pattern files: the record whose JSON is split into the seven above.
  case datum
  // The same from naming-event.log, where the datum lines are not at hand: service, instance.
  /// It is in the list. b = 1 when that is the first of its service in this source.
  case listed
  /// It left the list. b = 1 when the line names the instance, and no list before it has to tell that it was there.
  case unlisted
  /// Only in pattern files: the list that is compared with the one before of its service.
  case instanceList = "instance-list"

  // Push
  /// [PUSH-SUCC]. service, a = first number (ms from rebuild to here), b = "all delay time" ms, c = DataSize,
  /// d = originalSize (-1 when not written), flags.forSubscriber, name = target or subscriber.
  case push
  /// [PUSH-FAIL]: service, name = target; a push over UDP that was given up: name = the subscriber's `ip,port`.
  case pushFailed = "push-failed"
  /// A push over UDP was answered: name = the subscriber's ip; of an answer that Nacos took for late only peer = its address.
  case pushAnswered = "push-answered"

  // Membership
  /// `healthy server list changed`. name = the raw new list, other = the raw old list; flags.same when equal;
  /// a = number of members in the new list, b = in the old.
  case healthyListChanged = "healthy-list-changed"
  /// `failed to report new info to target node`. peer.
  case memberReportFailed = "member-report-failed"
  /// `report the metadata to the unhealthy node`. peer.
  case memberUnhealthy = "member-unhealthy"
  /// A member's state as a line names it: peer, name = UP, SUSPICIOUS, DOWN.
  case memberState = "member-state"
  /// `[serverlist] changed/updated to`. name = raw.
  case memberList = "member-list"
  /// Where a node gets its members from. name = `StandaloneMemberLookup` for one that has none, else another class.
  case memberLookup = "member-lookup"
  /// It knows no member but itself, and waits for one; b = 1 where a standalone node writes the same.
  case membersAwaited = "members-awaited"
  /// Its cluster.conf could not be read. name = why.
  case membersUnreadable = "members-unreadable"
  /// Its own address is not among its members. peer = that address.
  case selfUnlisted = "self-unlisted"
  /// A node that is not among its members reports as one. peer.
  case strangerReported = "stranger-reported"
  /// A gRPC port of another server did not answer. peer = host:port.
  case portUnanswered = "port-unanswered"
  /// The gRPC client that wrote the log has a connection to a server again. peer (the server), where the line names it.
  case connected
  /// An application registers an instance, as its own log says. service, instance.
  case registering
  /// An application got a list with instances; `name` is the service as it writes it.
  case listReceived = "list-received"
  /// Spring Boot begins to start an application.
  case springStarting = "spring-starting"
  /// Spring Boot says that its program has started.
  case springStarted = "spring-started"
  /// An application has registered itself, or was told of a new instance. service (in no namespace); instance, unless
  /// its address looks virtual.
  case registered
  /// An application has a connection to something else that it needs, such as its database. a = the number of the pattern.
  case reached

  // Configurations
  /// A client fetched one. peer = its ip, name = a `FetchedConfig`, a = the status where the line has one.
  case configFetched = "config-fetched"
  /// Somebody published or removed one. name = a `FetchedConfig`, without a checksum where it was removed.
  case configChanged = "config-changed"

  // Raft. name = group.
  /// A group has a leader as this node sees it. peer = leader, a = term.
  case raftLeader = "raft-leader"
  /// This node became leader of the group. peer = itself, a = term, b = how many members the group has.
  case raftBecameLeader = "raft-became-leader"
  /// A group has no leader as this node sees it; b = 1 where that is said again and again for as long as it is so.
  case raftNoLeader = "raft-no-leader"
  /// A peer refused to vote for this node (1.x). peer, a = HTTP status.
  case voteRefused = "vote-refused"
  /// `start preVote`. peer = itself, a = term.
  case raftPreVote = "raft-pre-vote"
  /// `ignore PreVoteRequest from P … lease is still valid`. peer = P.
  case raftPreVoteIgnored = "raft-pre-vote-ignored"
  /// A leader steps down (b = 1: because its group lost its majority), or a follower stops following.
  case raftStepDown = "raft-step-down"
  /// `Fail to issue RPC to P`. peer, a = consecutive errors.
  case raftRpcFailed = "raft-rpc-failed"
  /// Applying failed: critical errors of the state machine, metadata operation failed.
  case raftApplyFailed = "raft-apply-failed"

  // Node
  /// Its server is up: `started successfully`. name = `stand alone` where it says so.
  case nodeStarted = "node-started"
  /// It begins to start (banner, raft starting). b = 1 in cluster mode with an empty member list.
  case nodeStarting = "node-starting"
  /// It shuts down by itself.
  case nodeStopping = "node-stopping"
  /// Somebody ran startup.sh on Windows, where the usual start does not write start.out.
  case shellOnWindows = "shell-on-windows"
  /// It names its own address: peer.
  case selfAddress = "self-address"
  /// It names its version: name.
  case version
  /// `Upgrade to 2.0.X`: from here on it runs the v2 core.
  case upgradedToV2 = "upgraded-to-v2"
  /// It waits until all members are of 2.x and ready, and works as 1.x does: said every 5 s.
  case upgradePending = "upgrade-pending"
  /// All members run 3.x: from here on it refuses peers that do not show its server identity.
  case identityChecked = "identity-checked"

  /// A task of the server ran that it begins anew 3 s after its end, from 2.0 on. name = the task as written: `ConnectionMetrics`,
  /// `Connection check task start` or `… end`.
  case timerRan = "timer-ran"
  /// `Nacos is starting...`, written every second in cluster mode until the start ends.
  case stillStarting = "still-starting"

  /// A source tells its node's zone, first or anew: a = minutes east of UTC, b = 1 from a stamp that names it, 2 from an
  /// epoch inside a record. Made by the extractor, never named in a pattern file.
  case zoneSeen = "zone-seen"

  /// A line told of a fault that its pattern explains (`trouble:`), or of one of which a reason is known. a = the pattern's
  /// number, b = that of the reason, -1 without one; name = what it is about, other = `LoggedFields`; instance, service, client and
  /// peer as captured; flags.same when the line gives another event too.
  /// Made by the extractor, never named in a pattern file.
  case loggedError = "logged-error"

  /// The first record of a source in a new second, whatever it says: the node is alive. Made by the extractor.
  case alive

  // Recognised, without anything a rule needs
  case none
}

extension EventKind {
  /// Whether it tells only rules something, that a node lives: no reader asks for these.
  package var isPulse: Bool {
    self == .alive || self == .zoneSeen || self == .timerRan || self == .stillStarting
  }

  /// Its place in `allCases`, read without a call from other rooms (`==` says why).
  @inline(__always)
  public var index: Int { Int(unsafe unsafeBitCast(self, to: UInt8.self)) }

  /// Whether both are the same.
  ///
  /// Written out and public: what is `package` is never inlined into another room (Swift 6.3), and this is asked several times an
  /// event.
  @inline(__always)
  public static func == (a: EventKind, b: EventKind) -> Bool {
    unsafe unsafeBitCast(a, to: UInt8.self) == unsafeBitCast(b, to: UInt8.self)
  }
}
