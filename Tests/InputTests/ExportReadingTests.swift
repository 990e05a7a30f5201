import Testing

@testable import Input

@Suite("Exports are read and sorted within bounded memory")
struct ExportReadingTests {
  private static func line(_ number: Int) -> String {
    "2026-11-23 07:30:48,931 INFO line \(number)"
  }

  private static let documents: [String] = {
    let hits = (0..<40).map { #"{"_source":{"pod":"n1",\#n"message":"\#(line($0))"}}"# }
    let values = (0..<40).map { #"["1795390248931000000",\#n"\#(line($0))"]"# }
    return [
      #"{"took":1,"hits":{"total":{"value":40},"hits":[\#(hits.joined(separator: ","))]}}"#,
      "[\(hits.joined(separator: ","))]", hits.joined(),
      #"{"data":{"result":[{"stream":{"pod":"n1"},"values":[\#(values.joined(separator: ","))]}]}}"#,
    ]
  }()

  @Test(
    "records and their lines do not depend on the window", arguments: documents,
    [128, 333, 1 << 20])
  func window(_ document: String, _ size: Int) {
    var rest = Array(document.utf8)[...]
    let scanner = ExportScanner(window: size) {
      defer { rest = rest.dropFirst(7) }
      return rest.isEmpty ? nil : Array(rest.prefix(7))
    }
    var found: [String] = []
    scanner.onRecord = { record, line in
      found.append("\(line) " + String(decoding: record.writer + record.message, as: UTF8.self))
    }
    scanner.scan()
    #expect(found == (0..<40).map { "\($0 + 2) n1\(Self.line($0))" } && scanner.damagedLine == nil)
  }

  @Test("a document that is cut anywhere is damaged")
  func cut() {
    let document = Array(Self.documents[0].utf8)
    for end in stride(from: 1, to: document.count, by: 13) {
      let scanner = ExportScanner(Array(document[..<end]))
      scanner.scan()
      #expect(scanner.damagedLine != nil, "\(end)")
    }
  }

  @Test("runs on disk give the order of a stable sort", arguments: [500, 1 << 20], [false, true])
  func sorting(runBytes: Int, reversesTies: Bool) throws {
    let keys = (0..<500).map { Int64($0 * 7_919 % 37) }
    let sorter = RecordSorter(in: ["/tmp"], runBytes: runBytes)
    sorter.reversesTies = { reversesTies }
    for (index, key) in keys.enumerated() {
      try sorter.append(.init(.init(key), source: index), Array("\(index)".utf8)[...])
    }
    var sorted: [String] = []
    try sorter.drain { sorted.append("\($0.source) " + String(decoding: $1, as: UTF8.self)) }
    let indices = reversesTies ? Array(keys.indices.reversed()) : Array(keys.indices)
    #expect(sorted == indices.sorted { keys[$0] < keys[$1] }.map { "\($0) \($0)" })
  }

  @Test("no field has two roles")
  func table() {
    for (role, names) in ExportFields.tools.flatMap(\.fields) {
      for name in names { #expect(ExportFields.role(of: name.utf8) == role, "\(name)") }
    }
  }
}
