package import Detectors
import Events

extension Registry {
  package struct Member: Sendable {
    /// The host and port, as the cluster names the member.
    package let address: String
    package var version: String?
    /// The node name that the user gave.
    package var name: String?
    /// The time of the first answer since the last failure; nil while `lists` is not current.
    package var answersSince: Int64?
    package var facts = MemberFacts()
    package var lists: Lists = [:]
    /// True if the member failed to answer earlier in the run.
    var wasSilent = false
    package internal(set) var hasAnswered = false
    /// True if the member has refused a connection since its last answer, as one does whose process has ended.
    var hasRefused = false
    /// Since when the member may have had incomplete lists: it had just started, or lacked most services.
    var doubtfulSince: Int64?
    var lacksMost = false

    package init(address: String, version: String?) {
      self.address = address
      self.version = version
    }

    package var isAnswering: Bool { answersSince != nil }
    /// Both are false while the version is unknown.
    package var isV1: Bool { version?.hasPrefix("1.") == true }
    package var isV2: Bool { version?.hasPrefix("2.") == true }
    var mayHaveJustStarted: Bool { wasSilent || facts.view?.hasJustStarted == true }

    func list(of service: Service) -> [Address: Listing] { lists[service] ?? [:] }

    package func hasOnlineInstance(of service: Service) -> Bool {
      list(of: service).values.contains { $0.state == .online }
    }

    package var instanceCount: Int {
      lists.values.reduce(0) { $0 + $1.values.count { $0.state != .gone } }
    }
  }

  /// A member's own state in the last full read; a field is nil if the member did not return it.
  package struct MemberFacts: Sendable {
    package var view: MemberView?
    /// True if raft groups name the node and no member list does.
    package var isUnlisted = false
    /// When the node's own entry in its member list last changed, on this machine's clock.
    package var changedAt: Int64?
    /// The clients whose instances it holds.
    package var clientCount: Int?
    /// The clients that it is responsible for.
    package var connectionCount: Int?
    /// The size of its answers with all instances.
    package var listBytes = 0
    /// For each host of a gRPC client, the time since its last message; only releases that keep dead ones are asked.
    package var idleMsByHost: [String: Int64] = [:]
    package var silentConnections: [Connection] = []
    package var switches = Switches()

    package init() {}
  }

  /// The gRPC connection of a naming client.
  package struct Connection: Sendable {
    package let id: String
    /// The address that the client reports, which need not be that of its instances.
    package let host: String
    /// The time since its last message.
    package let idleMs: Int64
    /// The instances that only silent connections have registered; nil if the member did not say.
    package var instances: [ListDifferences.Instance]?

    package init(id: String, host: String, idleMs: Int64) {
      self.id = id
      self.host = host
      self.idleMs = idleMs
    }

    /// True if Nacos should have dropped it.
    package var isSilent: Bool { idleMs > Tolerance.silentConnection }
  }

  /// The switches of the naming module that can keep an instance listed.
  package struct Switches: Sendable {
    package var pushes = true
    package var checksHealth = true
    package var usesDistro = true
    /// True while 2.0 or 2.1 keeps its second store for 1.x.
    package var writesTwice = false
    package var overriddenStatus: String?

    package init() {}
  }
}
