import Detectors; import Primitives
import Foundation
import Testing

@testable import Diagnosis
@testable import Outputs

@Suite("An offline that one node did not apply, on real servers")
struct LaggingNodeTests {
  private func answer(_ report: Facts) -> String {
    ShortAnswerText.render(Diagnosis(report)).split(whereSeparator: \.isWhitespace).joined(
      separator: " ")
  }

  @Test("The answer says which node kept the instance, for how long, and why")
  func afterDeregistration() {
    let text = answer(Fixture("clicked-node-behind").report)
    for part in [
      "node1 applied the change", "very likely node2", "node3 kept listing it",
      "Probable cause: port 7848",
      "48 s",
    ] {
      #expect(text.contains(part), "\(text)")
    }
  }

  @Test(
    "While a node lags, an instance query names the node problem first and offers no request",
    arguments: [("1.4.7", "cut-off"), ("3.0.3", "port-closed")])
  func whileItLags(version: String, problem: String) {
    let whole = Fixture("clicked-node-behind-\(version)").report
    #expect(whole.mentions("10.77.0.112:8080") && !whole.mentions("10.77.0.99:8080"))
    let report = whole.about("10.77.0.112:8080")
    let tasks = report.tasks.filter(\.isCertain).map { $0.asFinding(among: report.findings) }
    #expect(tasks.map(\.rule) == [problem, "still-shown"], "\(answer(report))")
    #expect(tasks.allSatisfy { $0.nodes.affected == ["node3"] })
    #expect(report.tasks.allSatisfy { $0.command == nil } && !answer(whole).contains("paused"))
  }

  @Test("A failed click on an unknown instance stays in a narrowed answer")
  func failedClick() {
    let report = Fixture("offline-one-node-behind").report.about("10.0.4.1:8080")
    #expect(report.unresolvedIssues.map(\.reason) == [.unnamed])
    #expect(report.unresolvedIssues.allSatisfy { $0.command == nil })
  }

  @Test(
    "The request takes weight, login and context path from the access log",
    arguments: ["", "/disco"])
  func request(contextPath: String) throws {
    let report = try ScratchDirectory.with { folder in
      let instance =
        "\(contextPath)/v1/ns/instance?serviceName=pay&ip=10.9.0.4&port=81&accessToken=abc"
      let files = [
        "access_log.2026-03-02.log": """
        10.9.0.4 - - [02/Mar/2026:10:00:01 +0800] "POST \(instance)&weight=0.25 HTTP/1.1" 200 2 3 curl/8.0.0 -
        10.9.0.9 - - [02/Mar/2026:10:02:00 +0800] "PUT \(instance)&enabled=false HTTP/1.1" 500 2 3 curl/8.0.0 -

        """,
        "alipay-jraft.log":
          "2026-03-02 09:58:00,000 INFO Node <naming_service_metadata/10.9.0.1:7848> term 1 start preVote.\n",
        "naming-server.log": """
        2026-03-02 10:00:01,100 INFO Client change for service Service{namespace='public', group='DEFAULT_GROUP', name='pay', \
        ephemeral=true, revision=0}, 10.9.0.4:81#true

        """,
      ]
      for (name, text) in files {
        try Data(text.utf8).write(to: folder.appendingPathComponent(name))
      }
      return Analysis().report(words: [folder.path])
    }
    let command = try #require(report.unresolvedIssues.first?.command)
    #expect(command.hasPrefix("curl -X PATCH 'http://10.9.0.1:8848\(contextPath)/v1/ns/instance?"))
    #expect(command.contains("&weight=0.25&accessToken=***'"))
  }

  @Test("fleet agrees with each cluster's own answer", arguments: Fixture.all)
  func fleet(fixture: Fixture) throws {
    var fleet = FleetSummary()
    fleet.add(
      try ReportDecoder.report(JSONReport.bytes(fixture.report), for: .fleet), name: "a",
      source: "a")
    let own = fixture.report.tasks.first.map {
      $0.isCertain ? FleetSummary.ClusterHealth.leftToDo : .toCheck
    }
    #expect(fleet.clusters.map(\.state) == [own ?? .well])
  }
}
