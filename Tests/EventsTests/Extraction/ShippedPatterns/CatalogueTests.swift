import Events
import Foundation
import Primitives
import Testing

@Suite("Every message that Nacos is known to write has its pattern")
struct CatalogueTests {
  /// A line of Tests/Inputs/catalogue-ids.txt.
  struct Message {
    var id: String
    var pattern: String
    var log: LogKind
    var line: [UInt8]
  }

  static func messages() throws -> [Message] {
    let file = ExtractionHarness.root.appending(path: "Tests/Inputs/catalogue-ids.txt")
    var messages: [Message] = []
    for line in try String(contentsOf: file, encoding: .utf8).split(separator: "\n") {
      if line.hasPrefix("#") { continue }
      let columns = line.split(separator: "\t", omittingEmptySubsequences: false)
      try #require(columns.count == 4, "\(line)")
      let log = try #require(LogKind(name: String(columns[2])), "\(line)")
      messages.append(
        Message(
          id: String(columns[0]), pattern: String(columns[1]), log: log,
          line: Array(columns[3].utf8)))
    }
    return messages
  }

  @Test("No message has been removed from the catalogue")
  func complete() throws {
    #expect(Set(try Self.messages().map(\.id)).count >= 1_041)
  }

  @Test("Each catalogued line matches its listed pattern")
  func found() throws {
    let set = ExtractionHarness.plan.patterns
    var matcher = PatternMatcher(set)
    let messages = try Self.messages()
    #expect(messages.count > 1_000)
    for message in messages {
      let hit = matcher.match(
        record: ByteRange(0, message.line.count), in: message.line.span, kind: message.log)
      let found = hit.map { set[$0].id } ?? "no pattern"
      #expect(found == message.pattern, "\(message.id)")
    }
  }
}
