import Input
import Primitives
import Remote

/// Finds the pod behind the address of a member, among the pods that the user's addresses match.
///
/// A wrong match would let one node answer for another, so only the pod's IP and its own DNS name count.
struct MemberPods {
  struct Pod {
    let namespace, name: String
    let ips: [String]
    /// The labels of its DNS name before the cluster's domain: `nacos-0.nacos-hs.prod.svc`.
    let labels: [String]
    /// The address of this pod alone.
    let entry: NacosAddress
  }

  var pods: [Pod] = []
  /// The addresses of all members that are known so far.
  var members: Set<String> = []

  /// The pod with this `HOST:PORT`; nil if there is none, or if that is ambiguous.
  subscript(address: String) -> Pod? {
    if let pod = pods.first(where: { $0.entry.host == address }) { return pod }
    let ip = IPAddress.canonical(Self.host(of: address).filter { !"[]".contains($0) })
    let labels = Self.labels(of: address)
    let matching = pods.filter { pod in
      pod.ips.contains(ip) || !labels.isEmpty && pod.labels.starts(with: labels.prefix(4))
    }
    // A Nacos cluster can span Kubernetes clusters, whose pods differ only in the domain.
    let hasNamesake = members.map(Self.labels).contains {
      min($0.count, labels.count) > 4 && $0 != labels && $0.prefix(4) == labels.prefix(4)
    }
    return matching.count == 1 && !hasNamesake ? matching[0] : nil
  }

  /// Whether one of `addresses` leads to the pod of this entry.
  func isPod(of entry: NacosAddress, among addresses: some Sequence<String>) -> Bool {
    addresses.contains { self[$0]?.entry.host == entry.host }
  }

  /// Whether the pod's name differs only in digits from that of a member's pod.
  func isNamedLikeMember(_ entry: NacosAddress) -> Bool {
    func stem(_ address: String) -> String? {
      self[address].map { RemoteSource.stem(ofPod: $0.name) }
    }
    return members.contains { stem($0) == stem(entry.host) }
  }

  /// The path at which the API server passes requests on to this address.
  func proxyPath(of address: String) -> String? {
    let port = address.dropFirst(Self.host(of: address).count)
    return self[address].map { "/api/v1/namespaces/\($0.namespace)/pods/\($0.name)\(port)/proxy" }
  }

  private static func host(of address: String) -> String {
    String(address[..<(address.lastIndex(of: ":") ?? address.endIndex)])
  }

  private static func labels(of address: String) -> [String] {
    host(of: address).lowercased().split(separator: ".").map(String.init)
  }
}
