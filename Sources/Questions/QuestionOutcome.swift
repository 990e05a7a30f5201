/// What the answer of `sync` or `heartbeats` amounts to.
package enum QuestionOutcome: String, Sendable {
  case clear
  /// A change was late, or an instance came back.
  case found
  /// Nothing was found, but logs are missing that could have shown something.
  case incomplete
  /// The input cannot answer the question at all.
  case unknown
}
