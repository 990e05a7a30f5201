import Detectors
import Primitives
import Testing

@testable import Diagnosis
@testable import Samples

@Suite("Tasks are joined by what they ask for first")
struct TaskGroupTests {
  /// An error of its own kind, whose first step names a logged directory.
  private func error(
    _ kind: String, on node: InputText = "node1", directory: String = "/data",
    step: String = "Free space in {directory}."
  ) -> Facts.Finding {
    var error = Facts.Finding(
      id: "f-\(kind)", rule: Rule.loggedError.rawValue, variant: kind, disposition: .toDo,
      severity: .warning, verdict: .proved, nodes: .init(affected: [node]), healed: false)
    error.setPattern(
      "A write of the \(kind) failed", remedy: step, fields: ["directory": directory, "file": kind])
    return error
  }

  private func groupCount(_ findings: [Facts.Finding] = [], issues: [Facts.UnresolvedIssue] = [])
    -> Int
  {
    var facts = Facts()
    facts.findings = findings
    facts.unresolvedIssues = issues
    #expect(Set(facts.tasks.map(\.kind)).count == 2)
    return Set(facts.tasks.map(\.group)).count
  }

  @Test("two kinds with the same first step on the same nodes are one group")
  func sameStep() {
    #expect(groupCount([error("log"), error("snapshot")]) == 1)
  }

  @Test("another value in the step, another step or another node keeps them apart")
  func apart() {
    #expect(groupCount([error("log"), error("snapshot", directory: "/raft")]) == 2)
    #expect(groupCount([error("log"), error("snapshot", step: "Remove {directory}.")]) == 2)
    #expect(groupCount([error("log"), error("snapshot", on: "node2")]) == 2)
  }

  @Test("issues are joined only if their remedies name the same", arguments: ["node2", "node3"])
  func remedies(through node: InputText) {
    var issues = [UnresolvedIssue.Reason.failed, .withoutEffect].map {
      Facts.UnresolvedIssue(.offlineFailed, reason: $0, isCertain: true, nodes: ["node1"])
    }
    issues[0].repair = .own(Remedy(step: .retryElsewhere, names: ["node2"]))
    issues[1].repair = .own(Remedy(step: .retryElsewhere, names: [node]))
    #expect(groupCount(issues: issues) == (node == "node2" ? 1 : 2))
  }
}
