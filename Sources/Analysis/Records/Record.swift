/// One log entry, represented as ranges of its batch's buffer.
///
///     2026-11-23 07:30:48,931 INFO Client connection 10.0.1.21:8080#true connect\n\n
///     └──── 23 bytes ───────┘ └level└─ message: first line ───────────────────┘
///     └─ record: to the next record's start, trailing line ends excluded ──────┘
///
///     10.77.0.3 - - [23/Nov/2026:07:30:48 +0800] "PUT /nacos/… HTTP/1.1" 200 2 191 Nacos-Server:2.3.2-OEM 10.77.0.3:8848
///     └─ message: the whole line ──────────────────────────────────────────────────────────────────────────────────────┘
public struct Record: Sendable {
  /// The record in the buffer, its continuation lines included, the final line end excluded.
  package var bytes: ByteRange
  /// The range of the first line after its timestamp, level and other columns.
  ///
  /// For an access line or a record without a timestamp, this is the whole first line.
  package var message: ByteRange
  /// The logged timestamp read as UTC, in epoch milliseconds; `Record.noTimestamp` if there is none.
  package var timestamp: Int64
  /// The timestamp's explicit offset in minutes east of UTC, as in access logs; otherwise `Record.noZone`.
  package var zoneMinutes: Int16
  package var level: Level
  /// The length of an access line's host field if ` - - [` is known to follow it; otherwise 0.
  package var hostCount: UInt8 = 0
  package var lineCount: UInt32
  package var ref: RecordRef

  /// The sentinel for a record without a timestamp.
  @inlinable public static var noTimestamp: Int64 { .min }
  /// The sentinel for a record without an explicit time zone.
  @inlinable public static var noZone: Int16 { .max }

  package enum Level: UInt8, Sendable { case none, trace, debug, info, warn, error, fatal }
}

/// The records from one read of a source, with the buffer that their ranges point into.
///
/// Owned and reused by the source's `RecordFramer`; valid until that is filled again.
package struct RecordBatch: Sendable {
  package var buffer: [UInt8] = []
  /// The complete records, in file order.
  package var records: [Record] = []
  package init() {}
}

/// The record being framed, whose end has not been seen yet.
struct PendingRecord {
  /// Whether a record is pending; if false, the other properties are undefined.
  var exists = false
  /// The parsed prefix of the record's first line.
  var start = LogLinePrefix()
  /// The buffer index of the record's first byte.
  var at = 0
  /// The file offset of the record's first byte.
  var offset: Int64 = 0
  /// The line number of the record's first line.
  var line: UInt32 = 0
  /// The number of lines so far; `filledLines` excludes trailing blank lines.
  var lines: UInt32 = 0
  var filledLines: UInt32 = 0
  /// The file offset of the end of the first line, excluding the line ending.
  var firstLineEnd: Int64 = 0
  /// The file offset of the end of the last non-blank line, excluding the line ending.
  var contentEnd: Int64 = 0
}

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
  /// The log of an application or its Nacos client, which does not indicate a server node.
  case client
  /// The JVM's garbage collection log (`nacos_gc.log`), which is recognised but does not indicate a server node.
  case jvm

  /// Whether a Nacos server writes this log about its own work; only such logs join the servers' merged timeline.
  package var isServerLog: Bool { self != .unknown && self != .client && self != .jvm }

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
