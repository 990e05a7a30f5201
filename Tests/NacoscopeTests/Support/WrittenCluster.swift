/// The logs of three nodes that run until second 450, to which a test adds a fault.
struct WrittenCluster {
  /// The seconds in which a node writes nothing.
  var pauses: [Int: Range<Int>] = [:]
  /// The second at which each stopped node was shut down.
  private var stops: [Int: Int] = [:]
  private var lines: [String: [(Int, String)]] = [:]
  private var files: [String: String] = [:]

  /// Adds a line to a log of a node at each of these seconds.
  mutating func add(_ text: String, to log: String, of node: Int, at seconds: some Sequence<Int>) {
    lines["10.0.0.\(node)/\(log).log", default: []] += seconds.map { ($0, text) }
  }

  /// Shuts a node down in good order.
  mutating func stop(_ node: Int, at second: Int) {
    stops[node] = second
    add("WARN [NotifyCenter] Start destroying Publisher", to: "nacos", of: node, at: [second])
  }

  /// Makes the member reports from one node to another fail.
  mutating func fail(_ from: Int, _ to: Int, _ seconds: ClosedRange<Int>) {
    add(
      "ERROR failed to report new info to target node : 10.0.0.\(to):8848, error : caused: timeout;",
      to: "nacos-cluster", of: from,
      at: stride(from: seconds.lowerBound, through: seconds.upperBound, by: 4))
  }

  /// Adds a sync that begins at each of these seconds, and takes `duration` seconds.
  mutating func sync(
    _ from: Int, _ to: Int, at seconds: some Sequence<Int>, duration: Int = 0, succeeds: Bool = true
  ) {
    for second in seconds {
      let task =
        "DistroSyncChangeTask for DistroKey{resourceKey='10.1.0.\(second % 200):8080#true', "
        + "resourceType='Nacos:Naming:v2:ClientData', targetServer='10.0.0.\(to):8848'}"
      add("INFO [DISTRO-START] \(task)", to: "protocol-distro", of: from, at: [second])
      add(
        "INFO [DISTRO-END] \(task) result: \(succeeds)", to: "protocol-distro", of: from,
        at: [second + duration])
    }
  }

  /// Adds a file with one full collection, which ends at `time`.
  mutating func collect(
    on node: Int, in file: String, until time: String, seconds: Int, cpuSeconds: Int, leavingMB: Int
  ) {
    let head = "[2024-05-01T\(time).000+0000]"
    files["10.0.0.\(node)/\(file)"] = """
      \(head)[gc    ] GC(7) Pause Full (G1 Compaction Pause) 1000M->\(leavingMB)M(1024M) \(seconds)000.000ms
      \(head)[gc,cpu] GC(7) User=\(cpuSeconds).00s Sys=0.00s Real=\(seconds).00s

      """
  }

  var recording: Recording {
    var all = self
    for node in 1...3 {
      all.add(
        "INFO The server IP list of Nacos is [10.0.0.1:8848, 10.0.0.2:8848, 10.0.0.3:8848]",
        to: "nacos", of: node, at: [node])
      let ticks = stride(from: node, through: stops[node] ?? 450, by: 3).filter {
        pauses[node]?.contains($0) != true
      }
      for edge in ["start", "end"] {
        all.add("INFO Connection check task \(edge)", to: "remote-digest", of: node, at: ticks)
      }
    }
    let logs = all.lines.mapValues { StandaloneServerLogs.log($0.sorted { $0.0 < $1.0 }) }
    return .written(logs.merging(files) { $1 })
  }
}
