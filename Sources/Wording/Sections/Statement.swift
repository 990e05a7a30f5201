import Primitives

/// A sentence about an incident or a task.
///
/// Every output chooses among them with a `StatementSelection`.
package struct Statement {
  /// The most words of a sentence in a summary.
  static let maxWords = 25

  /// The purpose of a statement, in order of rank; the first five make up the summary.
  package enum Role: Comparable {
    /// The one sentence that opens a summary.
    case cause
    /// The affected consumers and the duration of the harm.
    case harm
    /// More on the cause, in the story of one or two instances.
    case detail
    /// Whether it is over.
    case state
    /// The one thing to do.
    case step
    case impact
    case explanation
    case action
    /// The place of the last log line, for outputs that cannot link to it.
    case proof
  }

  /// The id of something that several parts of a report could say, and only the first should.
  enum Topic: Hashable {
    /// That the finding, node problem, issue or operation with this id happened.
    case item(String)
    /// All that is wrong with it, so that its task needs only the step.
    case problem(of: String)
    /// Its next step.
    case step(for: String)
    /// A sentence in the text of a node problem or finding; errors of one kind share their text.
    case sentence(of: Message, Int)
    case missingInstances([InputText])
    /// The slowest link of the incident that has this main node problem.
    case slowedLink(of: String?)
    case mechanism(Facts.FailedCalls.Cause)
    case advice(Message)
  }

  private enum Content {
    case ready(RichText)
    case deferred(Deferred<RichText>)
  }

  var role: Role
  private var content: Content
  var topic: Topic?
  /// Set if it belongs in the line on that kind of harm.
  var harmKind: HarmKind?
  /// The statements of a role that have the same number form one list item.
  var item = 0
  /// The words that open the item.
  var label = RichText()
  /// Ids of the lines that the item cites.
  var evidence: [String] = []
  /// How many of them it links to.
  var maxLinks = 2
  /// True if it quotes a task to introduce the step, so that an output with the tasks omits it.
  var quotesTask = false
  /// The indices of the sentences that a shortened text keeps before all others.
  var keySentences = 0..<0
  /// The text without the lesser harm, for an answer that is long.
  var brief: RichText?

  init(on kind: HarmKind, _ text: RichText, topic: Topic? = nil) {
    self.init(.harm, text, topic: topic)
    harmKind = kind
  }

  init(_ role: Role, _ text: RichText, topic: Topic? = nil) {
    self.role = role
    content = .ready(text)
    self.topic = topic
  }

  /// A statement that is worded only if an output shows it; its text must not be empty.
  init(_ role: Role, topic: Topic? = nil, deferring text: @escaping () -> RichText) {
    self.init(role, RichText(), topic: topic)
    content = .deferred(Deferred(text))
  }

  var text: RichText {
    get {
      switch content {
      case .ready(let text): text
      case .deferred(let text): text.value
      }
    }
    set { content = .ready(newValue) }
  }

  var isEmpty: Bool { if case .ready(let text) = content { text.isEmpty } else { false } }
}
