import Detectors

/// A sentence about an incident.
///
/// Every output selects from the incident's ranked list of them.
struct Statement {
  /// The purpose of a statement, in order of rank; the first four make up the summary.
  enum Role: Comparable {
    /// The affected consumers and the duration of the harm.
    case harm
    case cause
    /// Whether it is over.
    case state
    /// The one thing to do.
    case step
    case impact
    case explanation
    case action
  }

  /// The id of something that several parts of a report could say, and only the first should.
  enum Topic: Hashable {
    /// A sentence in the text of a node problem or finding; errors of one kind share their text.
    case sentence(of: String, Int)
    case missingInstances([String])
    /// The slowest link of the incident that has this main node problem.
    case slowedLink(of: String?)
    case mechanism(FailedCalls.Cause)
    case advice(Report.Text)
  }

  var role: Role
  var text: RichText
  var topic: Topic?
  /// The statements of a role that have the same number form one list item.
  var item = 0
  /// The words that open the item.
  var label = RichText()
  /// Ids of the lines that the item cites.
  var evidence: [String] = []

  init(_ role: Role, _ text: RichText, topic: Topic? = nil) {
    (self.role, self.text, self.topic) = (role, text, topic)
  }
}

/// The statements of each incident, which every later incident needs again.
final class StatementCache {
  var byIncident: [[String?]: [Statement]] = [:]
}
