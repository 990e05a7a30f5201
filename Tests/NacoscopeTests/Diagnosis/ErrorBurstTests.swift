import Foundation
import Testing

@testable import Diagnosis
@testable import Outputs

@Suite("A burst of unknown errors on all nodes of a healthy cluster")
struct ErrorBurstTests {
  private static let logs = ["config-server", "core-auth"]
  private static let things = [
    "shelf", "ladder", "kettle", "lantern", "saddle", "anchor", "barrel",
  ]

  /// The time of the capture's nodes, in seconds after 07:21:00.
  private static func time(_ second: Int) -> String {
    String(format: "2026-11-23 07:%02d:%02d", 21 + second / 60, second % 60)
  }

  /// Writes two to five kinds of error on each node, some only once, and returns the second of the last line.
  private func writeBurst(to root: URL, _ random: inout SeededRandomGenerator) throws -> Int {
    let (length, kinds) = (
      Int.random(in: 10...120, using: &random), Int.random(in: 2...5, using: &random)
    )
    let things = Self.things.shuffled(using: &random).prefix(kinds)
    var end = 0
    for node in 1...3 {
      var lines: [String: [(second: Int, text: String)]] = [:]
      for (index, thing) in things.enumerated() {
        let first = Int.random(in: 0...length / 2, using: &random)
        let step = Bool.random(using: &random) ? length + 1 : Int.random(in: 1...50, using: &random)
        lines[Self.logs[index % 2], default: []] += stride(from: first, through: length, by: step)
          .map { ($0, "ERROR The \(thing) is stuck") }
      }
      for (log, all) in lines {
        end = all.map(\.second).reduce(end, max)
        try all.sorted { $0.second < $1.second }.map {
          "\(Self.time($0.second)),500 \($0.text)\n\n"
        }
        .joined().write(
          to: root.appendingPathComponent("node\(node)/\(log).log"), atomically: true,
          encoding: .utf8)
      }
    }
    return end
  }

  @Test("is one incident, and leaves no task three minutes after its end")
  func burst() throws {
    try ScratchDirectory.with { folder in
      let root = try Recording.capture("captures", "2.3.2", "healthy-load").write(to: folder)
      for seed in 1...2 as ClosedRange<UInt64> {
        var random = SeededRandomGenerator(seed)
        let end = try writeBurst(to: root, &random)
        let during = Recording.report(of: root, until: Self.time(end + 1))
        #expect(!during.tasks.isEmpty, "seed \(seed)")
        let after = Recording.report(of: root, until: Self.time(end + 180))
        #expect(after.tasks.isEmpty, "seed \(seed)")
        for report in [during, after] {
          let all = Diagnosis(report).occurrences
          let errors = all.map { $0.findings.count { $0.variant.hasSuffix("unknown") } }
          #expect(errors.count { $0 > 0 } == 1 && errors.max() ?? 0 >= 6, "seed \(seed): \(errors)")
        }
      }
    }
  }
}
