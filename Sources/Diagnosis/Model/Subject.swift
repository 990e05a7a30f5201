package import Primitives

extension Facts {
  package struct Subject: Sendable, Hashable, NeedsRedaction {
    package var namespace: InputText?
    package var group: InputText?
    package var service: InputText?
    package var cluster: InputText?
    package var ip: InputText?
    package var port: Int?
    package var ephemeral: Bool?
    package var client: InputText?

    /// Hashes only the parts that usually tell two subjects apart.
    package func hash(into hasher: inout Hasher) {
      hasher.combine(service?.unredacted ?? "")
      hasher.combine((ip ?? client ?? namespace)?.unredacted ?? "")
    }

    /// `ip:port`, or only the IP if the port is unknown; nil if the IP is unknown.
    package var address: InputText? {
      guard let ip, let port else { return self.ip }
      return ip.unredacted.contains(":") ? "[\(ip)]:\(port)" : "\(ip):\(port)"
    }
  }
}

extension Facts.Subject {
  /// The subject of what is about no instance or service.
  package static let unnamed = Self()

  /// The subject without its client id if the IP address is known.
  package var short: Self {
    var copy = self
    if ip != nil { copy.client = nil }
    return copy
  }

  /// The subject reduced to its namespace, group and service.
  package var serviceOnly: Self { Self(namespace: namespace, group: group, service: service) }

  /// The subject reduced to its service and address, which every source of a subject agrees on.
  package var instanceOnly: Self {
    Self(namespace: namespace, group: group, service: service, ip: ip, port: port)
  }

  /// True if both subjects denote the same instance; an unknown port matches any port.
  package func isSame(as other: Self) -> Bool {
    ip == other.ip && isOfSameService(as: other) && mayBeEqual(port, other.port)
  }

  /// False for a subject that has at most a client id, by which no user knows it.
  package var isNamed: Bool { service != nil || ip != nil }

  private func isOfSameService(as other: Self) -> Bool {
    (service, group, namespace) == (other.service, other.group, other.namespace)
  }

  /// The namespace, group and service, with the defaults filled in.
  package var listedService: Self {
    Self(namespace: namespace ?? "public", group: group ?? "DEFAULT_GROUP", service: service)
  }

  // Names and commands leave the defaults out (`InstanceController`, 1.2 to 3.x).
  package var ownNamespace: InputText? { namespace == "public" ? nil : namespace }
  package var ownGroup: InputText? { group == "DEFAULT_GROUP" ? nil : group }
  package var ownCluster: InputText? { cluster == "DEFAULT" ? nil : cluster }

  /// True if `text` is the subject's ip or ip:port; one whose port is not logged may have any.
  package func mayHave(address text: InputText) -> Bool {
    ip == text || Self(ip: ip, port: port ?? text.port).address == text
  }

  /// The key that sorts by service and address; comparing lengths first puts 10.0.0.9 before 10.0.0.10.
  package var order: (InputText, InputText, InputText, Int, InputText, Int) {
    let ip = self.ip ?? ""
    return (service ?? "", group ?? "", namespace ?? "", ip.byteCount, ip, port ?? 0)
  }

  /// Whether `other` is of this subject's service; a subject without one, such as a whole client, covers all.
  package func coversService(of other: Self) -> Bool {
    guard let service else { return true }
    return service == other.service && mayBeEqual(group, other.group)
      && mayBeEqual(namespace, other.namespace)
  }

  /// The names by which a user can select this subject: service, IP, ip:port or client.
  package var names: [InputText] {
    let whole: InputText? = service.flatMap { name in group.map { "\($0)@@\(name)" } }
    return [ip, service, client, address, whole].compactMap(\.self)
  }
}

/// A part of a subject that is not logged may have any value.
private func mayBeEqual<Part: Equatable>(_ first: Part?, _ second: Part?) -> Bool {
  if let first, let second { first == second } else { true }
}

extension InputText {
  /// The number after the last colon.
  package var port: Int? { unredacted.split(separator: ":").last.flatMap { Int($0) } }
}
