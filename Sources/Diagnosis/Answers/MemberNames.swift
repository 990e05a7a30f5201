import Events
import Primitives

/// Decides which logs belong to which member of a `Registry`.
struct MemberNames {
  private var names: [String: String] = [:]
  /// The servers whose logs belong to no member.
  private(set) var unmatched: [Facts.Node]

  init(_ members: [Registry.Member], servers: [Facts.Node]) {
    unmatched = servers
    match(members) { $0.name == $1.id.unredacted }
    match(members) { member, node in
      Self.aliases(node).contains { MemberList.urlHost($0) == member.address }
    }
    // A pod is named like the first label of its DNS name.
    match(members) { member, node in
      let host = Self.host(member.address)
      return Self.aliases(node).contains { $0 == host || host.hasPrefix($0 + ".") }
    }
    // A single server may log another of its addresses.
    if unmatched.count == 1, members.count - names.count == 1 {
      match(members) { _, node in node.addresses.isEmpty || members.count == 1 }
    }
    for member in members where names[member.address] == nil {
      guard let name = member.name, !names.values.contains(name) else { continue }
      if !servers.contains(where: { $0.id.unredacted == name }) { names[member.address] = name }
    }
  }

  /// The node name of the member with this address.
  subscript(address: String) -> InputText { InputText(names[address] ?? address) }

  /// The fewest leading labels that tell each host name from the others, by address; IP addresses stay whole.
  static func shortened(_ addresses: [String]) -> [InputText: InputText] {
    let labels = addresses.map { host($0).split(separator: ".") }
    var short: [InputText: InputText] = [:]
    for (address, own) in zip(addresses, labels) {
      guard own.count > 1, own[0].contains(where: \.isLetter), !address.hasPrefix("[") else {
        continue
      }
      let count = (1...own.count).first { count in
        labels.count { $0.starts(with: own.prefix(count)) } == 1
      }
      short[InputText(address)] = count.map { InputText(own.prefix($0).joined(separator: ".")) }
    }
    return short
  }

  /// Pairs the members and servers that fit each other and nothing else.
  private mutating func match(
    _ members: [Registry.Member], where fits: (Registry.Member, Facts.Node) -> Bool
  ) {
    let open = members.filter { names[$0.address] == nil }
    for member in open {
      let nodes = unmatched.filter { fits(member, $0) }
      guard nodes.count == 1, open.count(where: { fits($0, nodes[0]) }) == 1 else { continue }
      names[member.address] = nodes[0].id.unredacted
      unmatched.removeAll { $0.id == nodes[0].id }
    }
  }

  private static func aliases(_ node: Facts.Node) -> [String] {
    ([node.id] + node.addresses).map(\.unredacted)
  }

  static func host(_ address: String) -> Substring {
    address[..<(address.lastIndex(of: ":") ?? address.endIndex)]
  }
}
