/// The type of log that a record belongs to, detected from the content (`LogKindDetector`) rather than the file name.
public enum LogKind: UInt8, CaseIterable, Sendable, BitwiseCopyable {
  case unknown = 0
  case access
  case namingServer, namingDistro, namingEvent, namingPush, namingRaft, namingPerformance, namingRt
  case protocolDistro, protocolRaft, alipayJraft, nacosCluster, coreAuth
  case remote, remoteDigest, remotePush, remoteCore
  case pluginControl, pluginControlConnection, nacos, persistence, startOut, config
  /// The logs of auxiliary modules: `istio-main.log`, `k8s-sync-main.log`, `cmdb-main.log` and `nacos-address.log`.
  case sideModules
  /// The log of an application or its Nacos client; it is no evidence of a Nacos server.
  case client
  /// The JVM's garbage collection log (`nacos_gc.log`), which is recognised but is no evidence of a Nacos server.
  case jvm

  /// Whether a Nacos server writes this log about its own work; only such logs join the servers' merged timeline.
  package var isServerLog: Bool { self != .unknown && self != .client && self != .jvm }

  /// Whether Nacos discards lines of this log during a burst, so that a missing line proves less.
  ///
  /// These have asynchronous appenders with a queue of 1024 (docs/contributing/nacos.md).
  package var dropsLinesUnderLoad: Bool {
    self == .namingServer || self == .namingDistro || self == .namingRaft || self == .namingEvent
  }

  /// The raw value as an array index, computed so that other modules can inline it.
  @inline(__always)
  public var index: Int { Int(unsafe unsafeBitCast(self, to: UInt8.self)) }

  /// Whether two log kinds are equal.
  @inline(__always)
  public static func == (a: LogKind, b: LogKind) -> Bool {
    unsafe unsafeBitCast(a, to: UInt8.self) == unsafeBitCast(b, to: UInt8.self)
  }

  /// The name used in pattern files and reports: the log file's own name without `.log`.
  package var name: String {
    switch self {
    case .unknown: "unknown"
    case .access: "access"
    case .namingServer: "naming-server"
    case .namingDistro: "naming-distro"
    case .namingEvent: "naming-event"
    case .namingPush: "naming-push"
    case .namingRaft: "naming-raft"
    case .namingPerformance: "naming-performance"
    case .namingRt: "naming-rt"
    case .protocolDistro: "protocol-distro"
    case .protocolRaft: "protocol-raft"
    case .alipayJraft: "alipay-jraft"
    case .nacosCluster: "nacos-cluster"
    case .coreAuth: "core-auth"
    case .remote: "remote"
    case .remoteDigest: "remote-digest"
    case .remotePush: "remote-push"
    case .remoteCore: "remote-core"
    case .pluginControl: "plugin-control"
    case .pluginControlConnection: "plugin-control-connection"
    case .nacos: "nacos"
    case .persistence: "nacos-persistence"
    case .startOut: "start-out"
    case .config: "config"
    case .sideModules: "side-modules"
    case .client: "client"
    case .jvm: "jvm"
    }
  }

  /// Looks up a log kind by its `name`; nil if there is none.
  package init?(name: String) {
    guard let kind = LogKind.allCases.first(where: { $0.name == name }) else { return nil }
    self = kind
  }
}

extension LogKind {
  /// File name prefixes that differ from the log kind's name, such as those used by Tomcat and the start scripts.
  private static let fileNameAliases: [(name: String, kind: LogKind)] = [
    ("access_log", .access), ("localhost_access_log", .access), ("start.out", .startOut),
    ("startup.log", .startOut), ("config-", .config), ("tps-control", .pluginControl),
    ("istio-main", .sideModules), ("k8s-sync-main", .sideModules), ("cmdb-main", .sideModules),
    ("nacos-address", .sideModules), ("nacos_gc", .jvm), ("nacos-client", .client),
    ("nacos-sdk", .client),
  ]

  /// Returns the log kind that a file name indicates, or `unknown`.
  ///
  /// Examples: `naming-server.log`, `naming-server.log.2026-11-23.0`, `access_log.2026-11-23.log`.
  package static func of(fileName: String) -> LogKind {
    let base = fileName.split(separator: "/").last.map(String.init) ?? fileName
    for other in fileNameAliases where base.hasPrefix(other.name) { return other.kind }
    return LogKind.allCases.filter { kind in
      let nextByte = base.utf8.dropFirst(kind.name.utf8.count).first
      return kind.isServerLog && base.hasPrefix(kind.name)
        && nextByte.map { $0.isDigit || "._".utf8.contains($0) } ?? true
    }.max { $0.name.utf8.count < $1.name.utf8.count } ?? .unknown
  }
}
