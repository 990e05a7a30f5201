import Cluster
import Detectors
import Foundation
import Primitives
import Testing

@testable import Outputs
@testable import nacoscope

@Suite("Printed names can be looked up, and mistyped ones get suggestions")
struct NameLookupTests {
  private static let logs = Fixture("offline-one-node-behind").directory.path

  @Test("every name in brackets has a summary, a meaning and advice", arguments: Language.allCases)
  func everyName(_ language: Language) throws {
    let engine = PipelineEngine()
    let catalog = CatalogCommand(kind: RuleListingWords.rule, entries: engine.rules + engine.kinds)
    for rule in Rule.allCases { #expect(!catalog.entries(named: rule.rawValue).isEmpty) }
    for cause in CandidateCause.Name.allCases.map(\.rawValue) + ["balancer-cache"] {
      #expect(!catalog.entries(named: cause).isEmpty, "\(cause)")
    }
    let certainties: [Certainty] = [.proved, .likely, .possible, .ruledOut, .notEvaluable]
    var names = NodeProblem.Kind.allCases.map(\.rawValue)
    names += UnresolvedIssue.Kind.allCases.map(\.rawValue)
    names += [FollowMessage.Alert.allClearRule, "not-connected"]
    names += certainties.map { language.pick(Redactor.verbatim.both($0.message)) }
    for name in names {
      let text = try #require(catalog.entries(named: name).last, "\(name)").text(language)
      #expect(text.components(separatedBy: "\n\n").count == 4 && text.contains("→"), "\(text)")
    }
    #expect(Set(KindWords.all.keys) == Set(engine.kinds.map(\.id)))
  }

  @Test("rules knows the kinds, also with their brackets, and pattern ids") func show() throws {
    #expect(try ToolRunner.run(["rules", "list"]).out.contains("\ncut-off "))
    #expect(try ToolRunner.run(["rules", "show", "[port-closed, likely]"]).out.contains("7848"))
    let pattern = try ToolRunner.run(["rules", "show", "access.v1.register"])
    #expect(pattern.status == 0 && pattern.out.hasPrefix("access.v1.register\n"))
  }

  @Test("trace takes its subject first or last") func traceOrder() throws {
    let last = try ToolRunner.run(["trace", Self.logs, "10.0.4.1"])
    #expect(last.status == 0)
    #expect(try last.out == ToolRunner.run(["trace", "10.0.4.1", Self.logs]).out)
  }

  @Test(
    "a mistyped service gets a suggestion",
    arguments: ["analyze", "status", "sync", "heartbeats", "trace"])
  func mistyped(_ command: String) throws {
    let result = try ToolRunner.run([command, Self.logs, "Ctu-0"])
    #expect(result.err.contains("Similar names: cut-0"), "\(result.err)")
    #expect(result.status == (command == "trace" ? 0 : 2))
    #expect(result.out.isEmpty == !["status", "trace"].contains(command))
  }

  @Test("a host without a port gets the spelling of its address") func host() throws {
    let result = try ToolRunner.run(["status", "no-such-host"])
    #expect(result.status == 2 && result.err.contains("nacos://HOST"))
  }
}
