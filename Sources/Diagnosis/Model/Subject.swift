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

    package init(
      namespace: InputText? = nil, group: InputText? = nil, service: InputText? = nil,
      cluster: InputText? = nil, ip: InputText? = nil, port: Int? = nil, ephemeral: Bool? = nil,
      client: InputText? = nil
    ) {
      (self.namespace, self.group, self.service) = (namespace, group, service)
      (self.cluster, self.ip, self.port) = (cluster, ip, port)
      (self.ephemeral, self.client) = (ephemeral, client)
    }

    /// `ip:port`, or only the IP if the port is unknown; nil if the IP is unknown.
    package var address: InputText? {
      guard let ip, let port else { return self.ip }
      return ip.unredacted.contains(":") ? "[\(ip)]:\(port)" : "\(ip):\(port)"
    }
  }
}

extension Facts.Subject {
  /// The subject without its client id if the IP address is known.
  package var short: Facts.Subject {
    var copy = self
    if ip != nil { copy.client = nil }
    return copy
  }

  /// The subject reduced to its namespace, group and service.
  package var serviceOnly: Facts.Subject {
    Facts.Subject(namespace: namespace, group: group, service: service)
  }

  /// The subject reduced to its service and address, which every source of a subject agrees on.
  package var instanceOnly: Facts.Subject {
    Facts.Subject(namespace: namespace, group: group, service: service, ip: ip, port: port)
  }

  /// True if both subjects denote the same instance; an unknown port matches any port.
  package func isSame(as other: Facts.Subject) -> Bool {
    ip == other.ip && service == other.service && group == other.group
      && namespace == other.namespace
      && (port == other.port || port == nil || other.port == nil)
  }

  /// The namespace, group and service, with the defaults filled in.
  package var listedService: Self {
    Self(namespace: namespace ?? "public", group: group ?? "DEFAULT_GROUP", service: service)
  }

  /// True if `text` is the subject's ip or ip:port; one whose port is not logged may have any.
  package func mayHave(address text: InputText) -> Bool {
    var completed = self
    completed.port = port ?? text.port
    return ip == text || completed.address == text
  }

  /// The key that sorts by service and address; comparing lengths first puts 10.0.0.9 before 10.0.0.10.
  package var order: (InputText, InputText, InputText, Int, InputText, Int) {
    let ip = self.ip ?? ""
    return (
      service ?? "", group ?? "", namespace ?? "", ip.byteCount, ip,
      port ?? 0
    )
  }
}

extension InputText {
  /// The number after the last colon.
  package var port: Int? { unredacted.split(separator: ":").last.flatMap { Int($0) } }
}

extension Facts.Subject {
  /// Whether `other` is of this subject's service; a subject without one, such as a whole client, covers all.
  package func coversService(of other: Self) -> Bool {
    func agree(_ one: InputText?, _ two: InputText?) -> Bool {
      one == nil || two == nil || one == two
    }
    return service == nil
      || service == other.service && agree(group, other.group) && agree(namespace, other.namespace)
  }

  /// The names by which a user can select this subject: service, IP, ip:port or client.
  package var names: [InputText] {
    let whole: InputText? = service.flatMap { name in group.map { "\($0)@@\(name)" } }
    return [ip, service, client, address, whole].compactMap(\.self)
  }
}
