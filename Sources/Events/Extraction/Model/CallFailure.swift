package import Primitives

/// The library through which a consumer calls its providers.
package enum CallClient: String, CaseIterable, Sendable {
  /// The line does not show the library, such as a warning of the load balancer.
  case unknown
  case feign, gateway, dubbo
  case restTemplate = "rest-template"
  case webClient = "web-client"
}

/// The way in which a call failed without an answer from a provider.
package enum CallFailure: String, CaseIterable, Sendable {
  case refused
  case connectTimeout = "connect-timeout"
  case readTimeout = "read-timeout"
  /// There was no route to the host.
  case unreachable
  /// The connection was reset or closed before the answer.
  case reset
  /// The load balancer had no address to call.
  case noInstance = "no-instance"
}

extension Event {
  /// The library that logged a `callFailed` event.
  package var callClient: CallClient {
    get { CallClient.allCases.dropFirst(Int(max(0, a))).first ?? .unknown }
    set { a = Int64(CallClient.allCases.firstIndex(of: newValue) ?? 0) }
  }

  /// The failure that a `callFailed` event reports.
  package var callFailure: CallFailure {
    get { CallFailure.allCases.dropFirst(Int(max(0, b))).first ?? .refused }
    set { b = Int64(CallFailure.allCases.firstIndex(of: newValue) ?? 0) }
  }

  /// A hash of the log statement of a `callFailed` event, which differs between the records of one call.
  package var callStatement: Int32 {
    get { c }
    set { c = newValue }
  }

  /// Whether the stack trace of a `callFailed` event passes through Ribbon.
  package var isRibbonCall: Bool {
    get { d == 1 }
    set { d = newValue ? 1 : 0 }
  }

  /// The address, or else the service, that a `callFailed` event or a `loggedError` about a call names.
  package var callTarget: NameID {
    kind == .loggedError ? NameID(UInt32(bitPattern: d)) : peer.isNone ? name : peer
  }
}
