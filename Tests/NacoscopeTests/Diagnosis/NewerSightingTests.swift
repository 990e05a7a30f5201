import Foundation
import Outputs
import Primitives
import Testing

@Suite("A task and its summary name the same nodes after a newer look at one of them")
struct NewerSightingTests {
  /// The logs end with 10.0.1.21 online on all three nodes.
  private static let fixture = Fixture("offline-forgotten")
  private static let afterLogs: Int64 = 1_795_387_169_000

  private static let listOfNode2 = """
    $ curl 'http://10.77.0.2:8848/nacos/v1/ns/instance/list?serviceName=orders'
    {"name": "DEFAULT_GROUP@@orders", "hosts": [], "lastRefTime": \(afterLogs)}

    """

  private static let members = (1...3).map {
    #"{"address": "10.77.0.\#($0):8848", "name": "node\#($0)", "version": "1.4.1"}"#
  }

  private static let answers = """
    {
      "schema": "nacoscope.registry/1",
      "fromMs": \(afterLogs), "toMs": \(afterLogs), "zoneMinutes": 480, "namespaces": ["public"],
      "members": [\(members.joined(separator: ","))], "failures": [], "differences": [],
      "instances": [
        {"namespace": "public", "group": "DEFAULT_GROUP", "service": "orders", "ip": "10.0.1.21", "port": 8080,
         "states": ["online", "gone", "online"], "weights": [1.0, null, 1.0]}
      ]
    }
    """

  @Test(
    "node2 no longer has the instance, by a saved list or by stored answers",
    arguments: [("node2.txt", listOfNode2), ("registry.json", answers)])
  func oneNodeLacksIt(name: String, content: String) throws {
    let report = try ScratchDirectory.with { folder in
      try Data(content.utf8).write(to: folder.appendingPathComponent(name))
      return Analysis().report(words: [Self.fixture.directory.path, folder.path])
    }
    #expect(Self.fixture.report.unresolvedIssues.map(\.nodes.count) == [3])
    #expect(report.inputProblems.isEmpty)
    #expect(report.unresolvedIssues.map(\.nodes) == [["node1", "node3"]])
    let text = ShortAnswerText.render(Diagnosis(report)).split(whereSeparator: \.isWhitespace)
      .joined(separator: " ")
    #expect(text.contains("It is still online on node1 and node3."), "\(text)")
    #expect(text.contains("but is online again on node1 and node3. Its client"), "\(text)")
    #expect(!text.contains("on all nodes"), "\(text)")
  }
}
