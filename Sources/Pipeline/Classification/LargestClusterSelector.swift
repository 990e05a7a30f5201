import Events
import Input
import Primitives

/// Groups nodes into clusters.
///
/// Clusters are distinct if they never had a member in common, or if they use the same addresses in sibling directories.
/// A run analyses one cluster, since the same service may be registered in several. The others are reported so that the
/// user can analyse them separately.
enum LargestClusterSelector {
  /// The minimum number of nodes that count as a separate cluster.
  ///
  /// One is not enough, because an isolated node also has a member list of its own.
  private static let minNodes = 2
  /// The number of bytes searched for a member list, which a server logs at startup and on every change.
  private static let reach = 256 * 1024

  /// Keeps only the nodes of the largest cluster; ties go to the first by name.
  /// - Complexity: O(nodes)
  static func leaveOutOthers(_ nodes: inout [ClassifiedNode], _ discovery: inout SourceDiscovery) {
    guard nodes.count >= 2 * minNodes else { return }
    let clusters = byDirectory(nodes) ?? byMembers(nodes)
    guard clusters.count(where: { $0.count >= minNodes }) > 1 else { return }
    let order = clusters.map { $0.sorted() }.sorted { (-$0.count, $0[0]) < (-$1.count, $1[0]) }
      .map { $0.map { nodes[$0] } }
    discovery.clusters = order.map(paths)
    for (other, places) in zip(order, discovery.clusters).dropFirst() {
      let names = other.map(\.found.name).joined(separator: ", ")
      discovery.errors.append(
        InputError(names, .otherCluster(than: order[0].map(\.found.name).sorted(), places: places)))
    }
    nodes = order[0]
  }

  /// Groups node indices by directory if nodes in different directories share an address, otherwise returns nil.
  private static func byDirectory(_ nodes: [ClassifiedNode]) -> [[Int]]? {
    let alike = Dictionary(grouping: nodes.filter { $0.address != nil }, by: \.address)
    guard alike.values.contains(where: { Set($0.map(\.found.cluster)).count > 1 }) else {
      return nil
    }
    return Array(Dictionary(grouping: nodes.indices) { nodes[$0].found.cluster }.values)
  }

  private static func byMembers(_ nodes: [ClassifiedNode]) -> [[Int]] {
    var clusters: [(nodes: [Int], members: Set<String>)] = []
    for (index, node) in nodes.enumerated() {
      var members = members(of: node)
      // A node without a member list could belong to any cluster, unless it shares a directory with others.
      let beside = nodes.filter {
        $0.found.cluster != nil && $0.found.cluster == node.found.cluster
      }
      if members.count < minNodes { members.formUnion(beside.compactMap(\.address)) }
      guard members.count >= minNodes else { return [] }
      let known = clusters.indices.filter { !clusters[$0].members.isDisjoint(with: members) }
      var joined = (nodes: [index], members: members)
      for i in known.reversed() {
        let other = clusters.remove(at: i)
        joined = (other.nodes + joined.nodes, joined.members.union(other.members))
      }
      clusters.append(joined)
    }
    return clusters.map(\.nodes)
  }

  /// Returns the paths to pass on the command line to analyse only these nodes.
  private static func paths(of nodes: [ClassifiedNode]) -> [String] {
    let clusters = Set(nodes.map(\.found.cluster))
    if clusters.count == 1, case let cluster?? = clusters.first { return [cluster.text] }
    return nodes.map { node in
      let directories = node.logs.map(\.stream.directory)
      var common = directories.min() ?? Path(".")
      while common.parent != common,
        directories.contains(where: { $0 != common && $0.relative(to: common) == nil })
      { common = common.parent }
      return common.text
    }
  }

  /// The members that a node has had, as `host:port`: those of the first list in each log, and of its `cluster.conf`.
  private static func members(of node: ClassifiedNode) -> Set<String> {
    var members: Set<String> = []
    for log in node.logs where [.namingServer, .nacos, .nacosCluster].contains(log.kind) {
      var listed: Set<String> = []
      log.readMessages(within: reach) { line in
        if holdsList(line) { listed.formUnion(addresses(in: line)) }
        return listed.count < minNodes
      }
      members.formUnion(listed)
    }
    let configured = Set(TimelineSetup.members(node.found.confFiles))
    guard members.count >= minNodes else { return configured }
    // A file without any of the logged members is not the one that the node used.
    return members.isDisjoint(with: configured) ? members : members.union(configured)
  }

  private static func holdsList(_ line: ArraySlice<UInt8>) -> Bool {
    ["server list", "server IP list", "serverlist"].contains {
      ByteSearch.find($0, in: line.span) != nil
    }
  }

  /// Returns the members in a line, as `host:port`.
  private static func addresses(in line: ArraySlice<UInt8>) -> [String] {
    // This form gives host and port apart. Its `host:port` words are the raft addresses in each member's metadata.
    if ByteSearch.find("Member{ip='", in: line.span) != nil {
      return MemberList.addresses(String(decoding: line, as: UTF8.self))
    }
    let words = line.split { byte in
      !(byte.isDigit || (byte | 0x20).isLetter || ".:-".utf8.contains(byte))
    }
    return words.filter { word in
      guard let colon = word.lastIndex(of: UInt8(ascii: ":")) else { return false }
      let port = word[(colon + 1)...]
      return 4...5 ~= port.count && port.allSatisfy(\.isDigit) && colon > word.startIndex + 2
    }.map { String(decoding: $0, as: UTF8.self) }
  }
}
