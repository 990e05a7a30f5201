import Primitives

extension Report.Subject {
  /// The subject without its client id if the IP address is known.
  var short: Report.Subject {
    var copy = self
    if ip != nil { copy.client = nil }
    return copy
  }

  /// The subject reduced to its namespace, group and service.
  var serviceOnly: Report.Subject {
    Report.Subject(namespace: namespace, group: group, service: service)
  }

  /// The subject reduced to its service and address, which every source of a subject agrees on.
  var instanceOnly: Report.Subject {
    Report.Subject(namespace: namespace, group: group, service: service, ip: ip, port: port)
  }

  /// True if both subjects denote the same instance; an unknown port matches any port.
  func isSame(as other: Report.Subject) -> Bool {
    ip == other.ip && service == other.service && group == other.group
      && namespace == other.namespace
      && (port == other.port || port == nil || other.port == nil)
  }

  /// The namespace, group and service, with the defaults filled in.
  var listedService: Self {
    Self(namespace: namespace ?? "public", group: group ?? "DEFAULT_GROUP", service: service)
  }

  /// True if `text` is the subject's ip or ip:port; one whose port is not logged may have any.
  func mayHave(address text: InputText) -> Bool {
    var completed = self
    completed.port = port ?? text.port
    return ip == text || completed.address == text
  }

  /// The key that sorts by service and address; comparing lengths first puts 10.0.0.9 before 10.0.0.10.
  var order: (InputText, InputText, InputText, Int, InputText, Int) {
    let ip = self.ip ?? ""
    return (
      service ?? "", group ?? "", namespace ?? "", ip.byteCount, ip,
      port ?? 0
    )
  }
}

extension InputText {
  /// The number after the last colon.
  var port: Int? { unredacted.split(separator: ":").last.flatMap { Int($0) } }
}
