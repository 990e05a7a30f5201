import Cluster
import Detectors
import Events
import Primitives

// The subjects and the stable ids of results.
extension FactsBuilder {
  /// Stands for the subject in the id of an operation if no line names one; users have stored such ids.
  private static let unnamedInstance: InputText = "an instance not named in any line"

  func subject(_ ids: Finding.Subject) -> Facts.Subject {
    subject(
      service: ids.service, instance: ids.instance, client: ids.client, isPersistent: ids.persistent
    )
  }

  func subject(
    service: ServiceID, instance: InstanceID = .none, client: ClientID = .none,
    isPersistent: Bool? = nil
  ) -> Facts.Subject {
    var subject = Facts.Subject()
    let names = cluster.names
    let service = service.isNone && !instance.isNone ? names.service(instance) : service
    if !service.isNone {
      subject.namespace = InputText(names.namespace(service))
      subject.group = InputText(names.group(service))
      subject.service = InputText(names.serviceName(service))
      subject.ephemeral = isPersistent.map { !$0 }
    }
    if !instance.isNone {
      let address = names.address(instance)
      subject.ip = InputText(names.text(names.ip(address)))
      subject.port = names.port(address)
      subject.cluster = InputText(names.cluster(instance))
    }
    if !client.isNone {
      if !names.isStandIn(client) { subject.client = InputText(names.text(client)) }
      if instance.isNone {
        let ip = InputText(names.text(names.ip(client)))
        if !ip.isEmpty { subject.ip = ip }
      }
    }
    return subject
  }

  func subject(of candidate: Operation.WriteCandidate) -> Facts.Subject {
    subject(
      service: candidate.service, instance: candidate.instance,
      client: candidate.instance.isNone ? candidate.client : .none,
      isPersistent: cluster.storage.isPersistent(candidate.instance))
  }

  /// The stable id of something that begins with a record.
  func id(prefix: String, parts: [String], opener: Citation?) -> String {
    var id = StableID(parts)
    if let opener { append(opener, to: &id) }
    return id.text(prefix: prefix)
  }

  func id(of operation: Operation) -> String {
    let subject = subject(Finding.Subject(operation))
    // Released ids have an IPv6 address without brackets.
    let address = subject.ip.map { ip in subject.port.map { "\(ip):\($0)" } ?? ip }
    let text = subject.label(address: address) ?? Self.unnamedInstance
    var id = StableID(["operation"])
    append(Citation(operation.opener), to: &id)
    id.append(text.unredacted)
    return id.text(prefix: "op-")
  }

  /// Adds what identifies a record, wherever its file lies.
  private func append(_ citation: Citation, to id: inout StableID) {
    id.append(nodeName(citation.node).unredacted)
    id.append(citation.log.name)
    id.append(String(citation.written.milliseconds))
    id.append(hexadecimal: citation.digest)
    id.append(String(citation.ordinal))
  }
}
