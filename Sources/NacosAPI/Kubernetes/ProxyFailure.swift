import JSON
import Primitives
import Outputs

/// The reason why a request through the pod proxy did not reach Nacos.
struct ProxyFailure: Error {
  enum Kind {
    /// The API server does not accept the credentials of `kubectl`.
    case unauthorized
    /// Nothing listens at the pod's port.
    case closedPort
    /// The pod does not exist or does not answer.
    case unreachable
    case other
  }

  let kind: Kind
  let reason: Bilingual
}

extension ProxyFailure {
  /// Nil if the response comes from Nacos, which uses the same statuses as Kubernetes.
  init?(_ response: APIRequest.Response, hiding login: APILogin) {
    guard response.status >= 400 else { return nil }
    let text = String(decoding: response.body.prefix(4_096), as: UTF8.self)
    let isStatus = (try? JSONValue(reading: text))?["kind"]?.string == "Status"
    // The API server adds these to all that it passes on. The errors of `kubectl` itself lack them.
    let isPassedOn = response.headers.contains {
      $0.hasPrefix("audit-id:") || $0 == "cache-control: no-cache, private"
    }
    guard isStatus || !isPassedOn else { return nil }
    let said = login.withoutSecrets(APIAnswer.reason(response)).clipped(to: 300)
    let detail = "HTTP \(response.status)" + (said.isEmpty ? "" : ": \(said)")
    switch response.status {
    case 401: self.init(kind: .unauthorized, reason: ProxyWords.unauthorized)
    case 403: self.init(kind: .other, reason: ProxyWords.forbidden(detail: detail))
    case 404 where isStatus, 503 where said.hasPrefix("error trying to reach"):
      self.init(
        kind: said.contains("connection refused") ? .closedPort : .unreachable,
        reason: ProxyWords.unreachablePod(detail: detail))
    default: self.init(kind: .other, reason: ProxyWords.failed(detail: detail))
    }
  }
}
