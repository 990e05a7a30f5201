package import Primitives

/// The request that takes an instance offline, or puts it online again, and keeps its metadata.
///
/// `PATCH /v1/ns/instance` (1.2 to 2.x) and `PUT /v3/admin/ns/instance/partial` (3.x) keep the metadata, which a plain `PUT` drops.
/// From 2.0 on they can still reset the weight to 1, so the request names it (docs/contributing/nacos.md, Offline).
package struct OfflineRequest: Sendable {
  package enum API: Sendable {
    /// The API of Nacos 1.x, where a PATCH request keeps the instance's weight.
    case v1KeepingWeight
    case v1
    /// The 3.x admin API, which needs a login even if clients do not.
    case v3
  }

  /// A way in which the request may do less or more than it should.
  package enum Caveat: Sendable, Hashable {
    /// It sets this weight, although the instance may have another one.
    case setsWeight(InputText)
    /// The release does not forward it to the node that is responsible for the instance.
    case notForwarded
  }

  /// An ephemeral instance whose service and address are known.
  package let subject: Facts.Subject
  /// The host and port of the node to ask.
  package let host: InputText
  package let api: API
  package internal(set) var contextPath: InputText = "/nacos"
  package internal(set) var needsLogin = false
  /// 1 is the default of Nacos.
  package internal(set) var weight: InputText = "1"
  package internal(set) var putsOnline = false
  package internal(set) var caveat: Caveat?

  /// Nil if the instance or a valid address of the node is unknown, or if the instance is persistent.
  init?(_ subject: Facts.Subject, through addresses: [InputText], api: API) {
    guard subject.service != nil, subject.listedAddress != nil, subject.ephemeral != false,
      let host = addresses.urlHost
    else { return nil }
    self.subject = subject
    self.host = host
    self.api = api
  }
}
