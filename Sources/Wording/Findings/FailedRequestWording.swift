import Primitives

/// Words the title of a failed request so that it says what was asked for.
enum FailedRequestWording {
  /// The title; nil for an operation that nobody requests.
  static func title(
    of kind: Operation.Kind, on subject: Message, node: Message, status: Int, variant: String
  ) -> Message? {
    guard let action = action(kind, on: subject) else { return nil }
    let title: WordingFailedRequest =
      switch RuleVariant(rawValue: variant) {
      case .main: .refused(action: action, node: node, status: status)
      case .gone, .legacy: .apiGone(action: action, node: node, status: status)
      case .hidden: .mayHaveFailed(action: action)
      case .done: .applied(action: action, node: node, status: status)
      default: .failed(action: action, node: node, status: status)
      }
    return title.message
  }

  private static func action(_ kind: Operation.Kind, on subject: Message) -> WordingFailedRequest? {
    switch kind {
    case .offline: .offline(what: subject)
    case .online: .online(what: subject)
    case .register: .register(what: subject)
    case .deregister: .deregister(what: subject)
    case .delete: .delete(what: subject)
    case .update, .write: .change(what: subject)
    case .beatStop, .expire: nil
    }
  }
}
