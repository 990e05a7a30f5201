import Analysis
import Primitives

/// The `curl` command that takes an instance offline, or puts it online again, and keeps its metadata.
///
/// `PATCH /v1/ns/instance` (1.2 to 2.x) and `PUT /v3/admin/ns/instance/partial` (3.x) keep the metadata, which a plain `PUT` drops.
/// From 2.0 on they can still reset the weight to 1, so the command names it (docs/contributing/nacos.md, Offline).
struct OfflineRequest {
  enum API {
    /// The API of Nacos 1.x, where a PATCH request keeps the instance's weight.
    case v1KeepingWeight
    case v1
    /// The 3.x admin API, which needs a login even if clients do not.
    case v3
  }

  var subject: Facts.Subject
  /// Addresses of the node to ask, as logs and `cluster.conf` write them.
  var addresses: [InputText]
  var api: API
  var contextPath: InputText = "/nacos"
  var needsLogin = false
  /// The instance's weight, if the logs show it.
  var weight: String?
  /// True if a request whose parameters were not logged may have changed `weight`.
  var isWeightInDoubt = false
  var putsOnline = false

  /// The weight that the command names; 1 is the default of Nacos.
  var sentWeight: InputText { InputText(weight ?? "1") }

  /// True if the command sets a weight although the instance may have another one.
  var mayChangeWeight: Bool { api != .v1KeepingWeight && (weight == nil || isWeightInDoubt) }

  /// The shell command, or nil if the instance or a valid node address is unknown.
  var command: InputText? {
    guard let service = subject.service, let ip = subject.ip, let port = subject.port,
      subject.ephemeral != false, let host = addresses.urlHost
    else { return nil }
    let group = subject.group ?? "DEFAULT_GROUP"
    // Defaults are left out (`InstanceController`, 1.2 to 3.x).
    let fields: [(String, InputText?)] = [
      ("namespaceId", subject.namespace == "public" ? nil : subject.namespace),
      ("groupName", api == .v3 && group != "DEFAULT_GROUP" ? group : nil),
      ("serviceName", api == .v3 ? service : "\(group)@@\(service)"),
      ("clusterName", subject.cluster == "DEFAULT" ? nil : subject.cluster),
      ("ip", ip), ("port", "\(port)"), ("enabled", "\(putsOnline)"),
      ("weight", api == .v1KeepingWeight ? nil : sentWeight),
    ]
    let url = NacosURL(
      host: host, contextPath: contextPath, isV3: api == .v3, needsLogin: needsLogin || api == .v3)
    return "curl -X \(api == .v3 ? "PUT" : "PATCH") \(url.argument(.instanceUpdate, fields))"
  }
}
