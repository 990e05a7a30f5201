package import Events
package import Primitives

/// One write to the service registry: the original request, its forwarded copy on the executing node, and its target.
package struct Operation: HTTPOutcome, Sendable {
  package enum Kind: String, Sendable {
    case offline, online, register, deregister, delete, update, write
    case beatStop = "beat-stop"
    case expire
    /// True if the operation removes an instance from the lists that consumers get.
    package var hides: Bool { self == .offline || self == .deregister || self == .delete }
  }

  /// The channel through which the request arrived.
  package enum RequestChannel: String, Sendable {
    case console, openapi, client, grpc, server
    /// No line shows the request; lists became shorter.
    case unlogged
  }

  /// The reason why a request that Nacos accepted left the address as it was.
  package enum Miss: Sendable {
    /// It removed an ephemeral instance but the registered one is persistent, or vice versa.
    case kind
    /// It named another Nacos cluster than the instance's.
    case cluster
    /// The address had a persistent and an ephemeral instance, and the other one is still listed.
    case twin
  }

  /// The period in which a node processed a request, on the reference clock, including the node's clock uncertainty.
  package struct ProcessingPeriod: HTTPOutcome, Sendable {
    package var node: NodeID
    package var from: Instant
    package var to: Instant
    package var evidence: Citation
    package var status: UInt16
    /// The node that sent a forwarded copy; nil for an original request or an unknown address.
    var forwarder: NodeID?
  }

  package var id: Int
  package var kind: Kind
  package var via: RequestChannel
  package var service: ServiceID
  package var instance: InstanceID
  package var client: ClientID
  package var persistent: Bool
  package var requested: ProcessingPeriod?
  package var executed: ProcessingPeriod?
  /// Remote address and user agent of the original request.
  package var remote: NameID
  package var agent: NameID
  /// The API's version: 1, 2, 3.
  package var api: Int
  /// The HTTP status that the caller got.
  ///
  /// Falls back to the forwarded copy's status if the original line is missing; 200 for gRPC.
  package var status: UInt16
  /// The member list of the executing node, or without a forwarded copy of the receiving one; empty if unknown.
  package var members: [String] = []
  /// The event that created the operation.
  package var opener: Event
  /// The log lines that show the operation.
  package var evidence: [Citation]
  /// How certain the identification of the target is.
  package var identified: Certainty = .proved
  package var miss: Miss?
  /// True if a request to hide a known instance got an error, or missed it; the instance may then stay listed.
  package var hasFailedToHide: Bool {
    kind.hides && !instance.isNone && (!wasAccepted || miss != nil)
  }
  /// The instance's weight after and before an `update`, if logged.
  ///
  /// An `online` has a weight if all it did was to set the weight to 0.
  package var weight: InstanceWeight?
  package var formerWeight: InstanceWeight?
  /// Possible interpretations of an unidentified `write`, best first.
  package var candidates: [WriteCandidate] = []
  /// True for a `write` after which the lists of its service left out one more instance, of several that no line names.
  var hidesOne = false
  /// The services whose lists a `write` with an unknown service may have changed; nil until checked.
  var suspects: [ServiceID]?
  /// The deliveries inferred from the service's lists alone, for a request whose body was not logged.
  package internal(set) var listed: [Delivery] = []
  /// The time at which the next operation on the same instance superseded this one; nil until then.
  package var closedAt: Instant?
  /// The kind of the operation that superseded this one.
  package var closedBy: Kind?
  /// For a removal over HTTP, the second in which the next request registered the instance, however much later.
  package internal(set) var postedAgainAt: Instant?

  package struct WriteCandidate: Sendable {
    package var kind: Kind
    package var service: ServiceID
    package var instance: InstanceID
    /// The publishing client, which for gRPC gives an IP address but no port.
    package var client: ClientID
    package let certainty = Certainty.possible
    package var evidence: [Citation]
  }

  /// The instance or client that an operation affects.
  package struct Target: BitwiseCopyable, Equatable, Sendable {
    package let instance: InstanceID
    let client: ClientID
    let isFromConnection: Bool

    package func host(_ names: SymbolTable) -> NameID {
      instance.isNone ? names.ip(client) : names.ip(instance)
    }

    /// True if `client` publishes this target.
    func isPublished(by client: ClientID, _ names: SymbolTable) -> Bool {
      guard !instance.isNone else {
        guard !self.client.isNone else { return false }
        // A write attributed to a gRPC client identifies only an IP address, which later connections share.
        return self.client == client
          || (!isFromConnection && names.isConnection(client)
            && names.ip(client) == names.ip(self.client))
      }
      let address = names.address(instance)
      if names.isConnection(client) { return names.ip(client) == names.ip(address) }
      return names.address(client) == address
    }
  }

  package var target: Target {
    Target(instance: instance, client: client, isFromConnection: via == .grpc)
  }

  /// True if `client` publishes the operation's target.
  package func isAbout(_ client: ClientID, _ names: SymbolTable) -> Bool {
    target.isPublished(by: client, names)
  }

  package func isAbout(_ transition: VisibilityTransition, _ names: SymbolTable) -> Bool {
    transition.instance.isNone ? isAbout(transition.client, names) : transition.instance == instance
  }

  /// True if the request put the instance online implicitly, by omitting `enabled` from an update.
  ///
  /// The parameter defaults to true (docs/contributing/nacos.md, Offline).
  package var isImplicitOnline: Bool {
    kind == .online && opener.flags.intersection([.enabled, .bodyHidden]).isEmpty
  }

  /// False if only lists show the operation, and no line its request.
  package var isLogged: Bool { via != .unlogged }

  /// True for a successful offline or online.
  var isSwitch: Bool { wasAccepted && miss == nil && (kind == .offline || kind == .online) }

  /// True for a write whose body was not logged and that took one of several instances offline.
  package var isUnnamedOffline: Bool {
    kind == .write && !service.isNone && wasAccepted
      && (hidesOne
        || candidates.first?.kind == .offline && listed.contains { $0.state == .applied })
  }

  /// The period in which the executing node processed the change.
  package var span: ProcessingPeriod? { executed ?? requested }
}

/// How certain a conclusion is.
package enum Certainty: String, Sendable, Comparable {
  case ruledOut = "ruled-out"
  case notEvaluable = "not-evaluable"
  case possible, likely, proved
  private var rank: Int {
    switch self {
    case .ruledOut: 0
    case .notEvaluable: 1
    case .possible: 2
    case .likely: 3
    case .proved: 4
    }
  }
  package static func < (a: Certainty, b: Certainty) -> Bool { a.rank < b.rank }
}

/// One fact that a node logged about a service: a change to its instances, or a rebuilt instance list.
package struct ServiceObservation: Sendable {
  package enum Kind: UInt8, BitwiseCopyable, Sendable {
    /// A client began to publish (2.x, 3.x `Client change`), or changed.
    case add
    /// A client stopped publishing (`Client remove`, or its disconnect).
    case remove
    /// The node restarted and lost all instances.
    case restart
    /// The list was rebuilt and pushed, with its sizes.
    case push
    /// A change to one instance in a 1.x datum.
    case datumAdded, datumRemoved, datumEnabled, datumDisabled
  }

  /// Time of the observation on the reference clock.
  ///
  /// For a push, this is when the list was rebuilt: the timestamp minus the line's first number (docs/contributing/nacos.md,
  /// Pushes).
  package var at: Instant
  package var kind: Kind
  /// True if a disconnect caused the change, rather than a removal request.
  package var byDisconnect = false
  /// True if the instance was added before the node's log begins, so that its earlier visibility is unknown.
  package var isFromBefore = false
  package var client: ClientID = .none
  package var instance: InstanceID = .none
  /// Number of instances registered (`published`, -1 if the Nacos version does not log it) and sent to the subscriber
  /// (`delivered`) in a push.
  package var published: Int32 = 0
  package var delivered: Int32 = 0
  package var event: Citation
  /// True if the list went only to a new subscriber, rather than to all subscribers after a change.
  var isForSubscriber = false
}

/// A change in the visibility of one instance on one node, inferred from the node's logs.
package struct VisibilityTransition: BitwiseCopyable, Sendable {
  package enum Kind: BitwiseCopyable, Sendable {
    /// The instance was registered and is listed.
    case appeared
    /// The instance was registered but hidden from the start (`originalSize=1, DataSize=0`).
    case bornHidden
    /// The instance is still registered but no longer listed.
    case hidden
    /// The instance was hidden and is listed again.
    case shownAgain
    /// The instance is no longer registered.
    case gone

    /// True if the instance was newly registered on the node.
    package var isArrival: Bool { self == .appeared || self == .bornHidden }
  }
  package enum EvidenceKind: String, BitwiseCopyable, Sendable {
    case pushGap = "push-gap"
    case clientLine = "client-line"
    case datum
  }

  package var kind: Kind
  /// The client, or on 1.x the instance.
  package var client: ClientID
  package var instance: InstanceID
  /// Earliest and latest time of the change on the reference clock, excluding the node's clock uncertainty.
  package var from: Instant
  package var to: Instant
  package var basis: EvidenceKind
  /// The line that logged the change or, without one, the pushed list that shows it.
  package var cause: Citation
  /// The pushed list that confirms the logged change.
  package var list: Citation?
  /// Id of the operation that caused the change, or -1.
  package var operation = -1
  /// Whether the instance was shown before.
  package var wasShown = true
  /// Whether the removal was a lost connection.
  package var byDisconnect = false
  /// True if the instance vanished only because the node restarted.
  package var byRestart = false
  /// True if the list went only to a new subscriber, so that the change may be older.
  package var isFirstSight = false
  /// The time at which the change was logged, which is earlier than the list that shows it.
  package var changedAt: Instant

  /// The lines that prove the transition.
  ///
  /// Computed on demand because most transitions are never cited.
  package var evidence: [Citation] { list.map { [cause, $0] } ?? [cause] }
}
