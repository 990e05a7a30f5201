import Foundation
import Testing

@Suite("The ways around redaction and localisation stay where they are needed")
struct InputTextTests {
  private static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent().appendingPathComponent("Sources")

  /// The handwritten files that use a member, other than those whose path has one of the allowed parts.
  private func users(of member: String, besides allowed: String) throws -> [String] {
    let expression = try NSRegularExpression(pattern: #"\."# + member + #"\b"#)
    let users = try FileManager.default.subpathsOfDirectory(atPath: Self.root.path).filter { path in
      guard path.hasSuffix(".swift"), !path.contains("+Generated") else { return false }
      let text = try String(contentsOf: Self.root.appendingPathComponent(path), encoding: .utf8)
      return expression.firstMatch(in: text, range: NSRange(text.startIndex..., in: text)) != nil
    }
    try #require(!users.isEmpty)
    let parts = allowed.split(whereSeparator: \.isWhitespace)
    return users.filter { path in !parts.contains { path.contains($0) } }
  }

  @Test("Only code that parses, hashes or opens files reads unredacted text")
  func unredacted() throws {
    let allowed = """
      /InputText. /Redactor. /AdviceFormatter. /FailedCallsWording. Documents/Messages/
      Diagnosis/Model/ Diagnosis/FromLogs/ Diagnosis/Lists/ Diagnosis/Answers/ Diagnosis/Sightings/ /NameFilter.
      /HeartbeatsAfterOffline. Pipeline/ /LiveSession. /FollowLoop. /PreviousRun. /OpenTasks+State.
      /FleetReader. /ReviewCommands.
      """
    #expect(try users(of: "unredacted", besides: allowed) == [])
  }

  @Test("Only stored answers, samples and text that is already redacted skip redaction")
  func verbatim() throws {
    let allowed = "Alerts/ /Registry+JSON. /RuleCatalogEntries. /ExplanationJSON."
    #expect(try users(of: "verbatim", besides: allowed) == [])
  }

  @Test("No logic reads English")
  func english() throws {
    let localisation = "/Bilingual. /Language. GeneratePatterns/ Documents/Messages/"
    let defaults = "/RenderOptions. /ProcessEnvironment. /AlertReceiver. /Completion."
    let writers =
      "/JSONWriter. /EventDatabase. /AlertChange. /CatalogCommand. /YamlFile. /LineFormat."
    #expect(
      try users(of: "en", besides: "\(localisation) \(defaults) \(writers)") == [])
  }
}
