import Cluster
import Detectors
import Primitives
import Testing

@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("The title of a failed request")
struct FailedRequestWordingTests {
  @Test(
    "it names the action, and guesses none if the body was not logged",
    arguments: [
      (Facts.Operation.Kind.offline, "take pay offline"), (.online, "put pay online"),
      (.write, "change pay"),
    ])
  func namesAction(kind: Facts.Operation.Kind, action: String) {
    let title = FailedRequestWording.title(
      of: kind, on: Message("pay"), node: Message("a"), status: 500,
      variant: RuleVariant.raftTimedOut.rawValue)
    #expect(title?.text(in: .en).unredacted == "The request to \(action) failed on a (500)")
  }
}
