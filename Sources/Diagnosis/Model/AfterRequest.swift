package import Primitives

extension Facts.Operation {
  /// The heartbeats after an offline or removal, until the instance was put online or registered again.
  package struct Heartbeats: Sendable {
    package let count: Int
    package let first: Int64
    package let last: Int64
    /// How long after the request the instance was back, in ms.
    package let backAfterMs: Int64?
    /// True if more were to be expected when the logs end.
    package let goOn: Bool
    /// The first and the last, as far as the facts cite them.
    package let evidence: [String]
  }

  /// The gRPC connection that kept publishing an instance after its offline or removal.
  package struct OpenConnection: Sendable {
    package let client: InputText
    /// The time of its end or of the next request about the instance; nil if neither came.
    package let until: Int64?
  }
}
