package import Primitives

extension Facts {
  /// The signs that the process behind an instance ran on after its offline or removal.
  package struct SignsOfLife: Sendable {
    package struct Heartbeats: Sendable {
      package let count: Int
      /// Those that were answered with an error.
      package let refusedCount: Int
      package let first: Int64
      package let last: Int64
      /// The one that brought the instance back.
      package let revival: Int64?
      /// True if more were to be expected when the logs end.
      package let goOn: Bool
      /// The first and the last, as far as the facts cite them.
      package let evidence: [String]
    }

    /// The gRPC connection that kept publishing the instance.
    package struct Connection: Sendable {
      /// Nil if it is older than the logs, and no line shows its end.
      package let client: InputText?
      /// The time of its end or of the next request about the instance; nil if neither came.
      package let until: Int64?
    }

    package var heartbeats: Heartbeats?
    package var connection: Connection?
  }
}
