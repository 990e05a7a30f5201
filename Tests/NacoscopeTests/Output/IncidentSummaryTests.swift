import Primitives
import Testing

@testable import Outputs
@testable import Wording

@Suite("The summaries of the fixtures")
struct IncidentSummaryTests {
  @Test("no task is lost, and every incident has a complete summary", arguments: Fixture.all)
  func complete(fixture: Fixture) {
    for language in [Language.en, .zh] {
      var options = RenderOptions()
      options.language = language
      let sections = Wording(Diagnosis(fixture.report), options)
      let grouped = sections.incidents.flatMap(\.tasks) + sections.standingRisks.tasks
      let counts = [grouped, sections.tasks].map {
        Dictionary(grouping: $0, by: \.group).mapValues(\.count)
      }
      #expect(counts[0] == counts[1])
      for incident in sections.incidents {
        let summary = IncidentSummary(incident, sections)
        #expect(!summary.title.isEmpty && summary.account.isSentence)
        #expect(!(summary.title + summary.text).plainText.contains("{"))
        #expect(incident.tasks.isEmpty || summary.statements.last?.role == .step)
      }
    }
  }

  @Test("the first line does not contradict what follows it", arguments: Fixture.all)
  func firstLine(fixture: Fixture) throws {
    let sections = Wording(Diagnosis(fixture.report), RenderOptions())
    var options = RenderOptions()
    options.width = 10_000
    let lines = ShortAnswerText.text(sections, options).split(separator: "\n")
    let (first, rest) = (try #require(lines.first), lines.dropFirst().joined(separator: "\n"))
    #expect(first.contains("left to do") == rest.contains("LEFT TO DO"))
    #expect(first.contains("to check") == (rest.contains("TO CHECK") || rest.contains("to check,")))
    if first.hasPrefix("✓") { #expect(sections.incidents.isEmpty && sections.tasks.isEmpty) }
    if first.contains("Nothing to do") { #expect(!rest.contains("Next step")) }
    guard sections.facts.input.isHistory else { return }
    #expect(first.contains(/\d incident/) == !sections.incidents.isEmpty)
    let isOver = first.contains(/\d incidents?, over/)
    #expect(isOver == (!sections.incidents.isEmpty && sections.incidents.allSatisfy(\.isOver)))
    if isOver { #expect(!rest.contains("still listed it") && !rest.contains("is still online")) }
  }

  @Test(
    "the main summary has the victim, the cause and the next step",
    arguments: [
      (
        "offline-one-node-behind",
        [
          "10.0.4.1:8080", "Probable cause: node3 was cut off", "ended at 07:14:36",
          "its remote-digest.log would show which", "on and off", "after the fault had ended",
        ]
      ),
      (
        "clicked-node-behind",
        [
          "offline through node3", "Probable cause: port 7848",
          "between all nodes", "that port (Raft)",
        ]
      ),
      (
        "heartbeat-after-offline",
        [
          "10.0.1.21:8080", "Cause: the client of 10.0.1.21:8080 (orders) kept sending heartbeats",
          "offline instead of deleting",
        ]
      ),
      (
        "delete-had-no-effect",
        [
          "10.77.0.102:8080", "Probable cause: an HTTP DELETE cannot",
          "offline instead of deleting",
        ]
      ),
      (
        "failed-calls",
        [
          "to orders failed", "Cause: app-web had lost its connection",
          "because a load balancer used an outdated list", "Follow-up: check the network",
        ]
      ),
    ])
  func mainSummary(name: String, phrases: [String]) throws {
    let sections = Wording(Diagnosis(Fixture(name).report), RenderOptions())
    let text = IncidentSummary(try #require(sections.incidents.first), sections).text.plainText
    for phrase in phrases { #expect(text.contains(phrase)) }
  }
}
