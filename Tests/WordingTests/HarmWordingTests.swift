import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import Samples
@testable import Wording

@Suite("A sentence on wrong listings is true of each instance that it counts")
struct HarmWordingTests {
  typealias Rows = [Facts.WrongListing]

  struct Example: CustomTestStringConvertible {
    let testDescription: String
    let rows: Rows
    let en: String
    let zh: String

    init(_ name: String, _ parts: Rows..., en: String, zh: String) {
      testDescription = name
      rows = parts.flatMap(\.self)
      self.en = en
      self.zh = zh
    }
  }

  private static func oneEach(of services: [InputText], empties: Bool = false) -> Rows {
    services.flatMap { Rows.wrong(.missing, $0, hosts: 1...1, during: 0..<40, empties: empties) }
  }

  static let examples: [Example] = [
    Example(
      "one shared fate",
      .wrong(.stale, "pay", hosts: 1...4, on: [1, 2], during: 0..<40, by: .offlineNotReceived),
      en: "4 offline instances of pay stayed listed on node1 and node2 for 40 s.",
      zh: "pay 的 4 个已下线的实例曾残留在 node1、node2 上，持续 40 秒。"),
    Example(
      "times that differ by seconds",
      .wrong(.stale, "pay", hosts: 1...2, on: [1, 2, 3], during: 0..<40, by: .oldConnection),
      .wrong(.stale, "cart", hosts: 3...3, on: [1, 2, 3], during: 0..<32, by: .oldConnection),
      en: "3 stopped instances stayed listed on all nodes for 32 to 40 s: pay, cart.",
      zh: "3 个已停止的实例曾残留在所有节点上，持续 32 至 40 秒：pay、cart。"),
    Example(
      "a long exception beside many brief ones",
      .wrong(.stale, "cart", hosts: 1...20, on: [2], during: 0..<5),
      .wrong(.stale, "pay", hosts: 21...21, during: 0..<183),
      en: """
        10.0.0.21:80 (pay) stayed listed on node1 for 3 min 03 s after its offline or stop. \
        So did 20 more instances on node2 for 5 s.
        """,
      zh: "10.0.0.21:80 (pay) 下线或停止后曾残留在 node1 上，持续 3 分 3 秒。另有 20 个实例在 node2 上也是如此，持续 5 秒。"),
    Example(
      "long times that differ",
      .wrong(.missing, "cart", hosts: 1...4, during: 0..<30),
      .wrong(.missing, "pay", hosts: 5...5, during: 0..<183),
      en:
        "5 running instances were missing on node1: pay, cart. Longest: 3 min 03 s (pay on node1).",
      zh: "5 个运行中的实例在 node1 上缺失：pay、cart。最长 3 分 3 秒（pay，在 node1 上）。"),
    Example(
      "two sides of a cut",
      .wrong(.missing, "pay", hosts: 1...2, on: [1, 2], during: 0..<60),
      .wrong(.missing, "pay", hosts: 3...7, on: [3], during: 0..<60),
      en: "7 running instances of pay were missing (5 on node3, 2 on node1 and node2) for 60 s.",
      zh: "pay 的 7 个运行中的实例（5 个在 node3 上，2 个在 node1、node2 上）缺失，持续 60 秒。"),
    Example(
      "no node in common",
      .wrong(.missing, "pay", hosts: 1...1, on: [1], during: 0..<60),
      .wrong(.missing, "pay", hosts: 2...2, on: [2], during: 0..<60),
      .wrong(.missing, "pay", hosts: 3...3, on: [3], during: 0..<60),
      en: "3 running instances of pay were missing on node1, node2 or node3 for 60 s.",
      zh: "pay 的 3 个运行中的实例在 node1、node2 或 node3 上缺失，持续 60 秒。"),
    Example(
      "ongoing beside earlier and longer",
      .wrong(.stale, "cart", hosts: 1...5, on: [2], during: 0..<300),
      .wrong(.stale, "pay", hosts: 6...8, during: 500..<540, isOver: false),
      en: """
        3 stopped or offline instances of pay are still listed on node1 (since 06:17:59). \
        5 more instances were affected earlier.
        """,
      zh: "pay 的 3 个已停止或下线的实例目前仍残留在 node1 上（自 06:17:59 起）。另有 5 个实例此前受影响，现已恢复。"),
    Example(
      "ongoing since different times",
      .wrong(.missing, "pay", hosts: 1...2, during: 0..<540, isOver: false),
      .wrong(.missing, "pay", hosts: 3...3, during: 500..<540, isOver: false),
      en: "3 running instances of pay are missing on node1.",
      zh: "pay 的 3 个运行中的实例目前在 node1 上缺失。"),
    Example(
      "on and off",
      .wrong(.missing, "pay", hosts: 1...3, during: 0..<20),
      .wrong(.missing, "pay", hosts: 1...3, during: 100..<122),
      en: "3 running instances of pay were missing on node1 on and off for 42 s.",
      zh: "pay 的 3 个运行中的实例在 node1 上缺失，断断续续持续 42 秒。"),
    Example(
      "one service more than the usual names", oneEach(of: ["a", "b", "c", "d"]),
      en: "4 running instances were missing on node1 for 40 s: a, b, c, d.",
      zh: "4 个运行中的实例在 node1 上缺失，持续 40 秒：a、b、c、d。"),
    Example(
      "many empty services", oneEach(of: ["a", "b", "c", "d", "e"], empties: true),
      en: """
        5 services had no healthy instance on node1 for 40 s: a, b, c and 2 more. \
        5 running instances were missing on node1 for 40 s: a, b, c and 2 more services.
        """,
      zh: """
        5 个服务一度在 node1 上无可用实例，持续 40 秒：a、b、c 等 5 个。\
        5 个运行中的实例在 node1 上缺失，持续 40 秒：a、b、c 等 5 个服务。
        """),
  ]

  private func text(_ rows: Rows, in language: Language) -> String {
    var options = RenderOptions()
    options.language = language
    return HarmWording(Wording(Diagnosis(Facts.sample(rows: rows)), options)).text(on: Harm(rows))
      .plainText
  }

  @Test("instances that shared a fate share a sentence", arguments: examples)
  func sentences(_ example: Example) {
    #expect(text(example.rows, in: .en) == example.en)
    #expect(text(example.rows, in: .zh) == example.zh)
  }

  @Test(
    "the count of all has a time only if theirs are within 10 s of each other",
    arguments: [5, 13, 14, 60, 172, 173, 183] as [Int64])
  func envelope(seconds: Int64) {
    let rows: Rows =
      .wrong(.stale, "cart", hosts: 1...30, during: 0..<seconds)
      + .wrong(.stale, "pay", hosts: 31...31, during: 0..<183)
    let longest = Sentences.split(text(rows, in: .en)).filter { $0.contains("3 min 03 s") }
    #expect(longest.map { $0.hasPrefix("31 ") } == [seconds >= 173])
  }

  @Test(
    "brief listings are set apart only beside one that lasted over twice as long",
    arguments: [(13, 27, [1, 4]), (13, 26, [5]), (14, 27, [5])] as [(Int64, Int64, [Int])])
  func groups(brief: Int64, long: Int64, counts: [Int]) throws {
    let rows: Rows =
      .wrong(.stale, "cart", hosts: 1...4, during: 0..<brief)
      + .wrong(.stale, "pay", hosts: 5...5, during: 0..<long)
    let fates = try #require(Fates(Harm(rows)))
    #expect([fates.main, fates.others].compactMap { $0?.harm.instanceCount } == counts)
  }

  @Test("a Chinese report says that a service had no usable instance, not that it was emptied")
  func chineseReport() {
    var options = RenderOptions()
    options.language = .zh
    var facts = Facts.sample(rows: Self.oneEach(of: ["a", "b", "c", "d", "e"], empties: true))
    let period = facts.wrongListings.interval
    facts.nodeProblems = [
      .init(id: "d-1", kind: .cutOff, nodes: ["node1"], interval: period, isOver: true)
    ]
    for index in facts.wrongListings.indices { facts.wrongListings[index].cause = "d-1" }
    let report = MarkdownReport.render(Diagnosis(facts), options)
    #expect(report.prefix { $0 != "\n" }.hasSuffix("5 个服务无可用实例"))
    #expect(!report.contains("被清空"))
  }
}
