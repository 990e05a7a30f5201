import Arguments
import Foundation
import Input
import Outputs
import Primitives
import Testing

@testable import Console
@testable import Remote
@testable import nacoscope

@Suite("Chinese command-line output")
struct ChineseTests {
  private static func isChinese(_ text: some StringProtocol) -> Bool {
    text.unicodeScalars.contains { 0x4E00...0x9FFF ~= $0.value }
  }

  private func run(_ words: [String], _ engine: FakeEngine = FakeEngine()) -> FakeProcess {
    let desk = FakeProcess()
    let around = desk.processEnvironment(words, environment: ["LANG": "zh_CN.UTF-8"])
    _ = Nacoscope.run(around, engine)
    return desk
  }

  @Test(
    "the language is selected before the arguments are parsed",
    arguments: [
      (["--lang", "zh"], [:], Language.zh), (["--lang=zh_CN.UTF-8", "--nonsense"], [:], .zh),
      (["--lang", "en"], ["LANG": "zh_CN"], .en), (["--lang", "de"], ["LC_ALL": "zh_CN"], .zh),
      (["--lang"], ["LANG": "zh_CN"], .zh), (["explain", "--", "--lang", "zh"], [:], .en),
      (["--lang", "de"], [:], .en), ([], ["LC_ALL": "C", "LANG": "zh_CN"], .en),
    ] as [([String], [String: String], Language)])
  func chosen(_ words: [String], _ environment: [String: String], _ expected: Language) {
    #expect(Language(words) { environment[$0] } == expected)
  }

  @Test("help and the hint for an empty command line are translated") func help() {
    #expect(run(["--help"]).out.hasPrefix("nacoscope 读取 Nacos 集群的日志"))
    #expect(run(["help", "diff"]).out.contains("\n比较两份 JSON 报告"))
    #expect(run([]).err.contains("每个子目录是一个节点"))
    #expect(run(["--help", "--lang", "en"]).out.hasPrefix("nacoscope reads Nacos logs"))
  }

  @Test("list columns count a Chinese character as two cells") func list() throws {
    #expect(run(["rules", "list"]).out == "sync-delay  警告  迟到\nlog-gap     提示  文件提前结束\n")
    let rules = PipelineEngine().rules
    for rule in rules { #expect(Self.isChinese(rule.says.zh) && Self.isChinese(rule.group.zh)) }
    let desk = FakeProcess()
    let shown = CatalogCommand(kind: Bilingual("rule", "规则"), entries: rules)
    let around = desk.processEnvironment(["rules", "list"], environment: ["LANG": "zh_CN"])
    _ = try shown.run(ReportFormat.table.parse(around.words, exists: around.exists), around)
    let starts = zip(desk.out.split(separator: "\n"), rules).map { line, rule in
      TextColumns.width(String(line.dropLast(rule.says.zh.count)))
    }
    #expect(starts.count == rules.count && Set(starts).count == 1)
  }

  @Test("rule descriptions are fully translated, except for names") func cards() {
    for rule in PipelineEngine().rules {
      let paragraphs = rule.text(.zh).components(separatedBy: "\n\n").dropFirst()
      let others = paragraphs.filter { !Self.isChinese($0) && !$0.hasPrefix("  https://") }
      #expect(paragraphs.count > 3 && others.isEmpty, "\(rule.id): \(others)")
      #expect(!Self.isChinese(rule.text(.en)), "\(rule.id)")
      #expect(rule.text(.en).contains("known false positives"))
    }
  }

  @Test(
    "usage errors and their suggestions are translated",
    arguments: [
      ("--formt json logs", "未知选项 '--formt'；是否想写 '--format'？"),
      ("-node2", "未知选项 '-node2'；若是文件或目录，请写 './-node2'"),
      ("rules list --state d", "选项 '--state' 只适用于 'follow'"),
      ("logs -o", "选项 '-o' 缺少值：-o FILE"),
      ("logs --quiet=yes", "选项 '--quiet' 不带值，却给出了 'yes'"),
      (
        "logs --fail-on nver",
        "选项 '--fail-on'：'nver' 无效，应为 info、notice、warning、critical、never 之一；是否想写 'never'？"
      ),
      ("logs --threads 0", "选项 '--threads'：'0' 无效，应为 1 到 64 之间的整数"),
      ("logs --wait soon", "选项 '--wait'：'soon' 无效，应为时长，例如 3、0.5、250ms、15m"),
      ("logs --clock 1.5s", "选项 '--clock'：'1.5s' 无效，应为 NODE=OFFSET 的形式"),
      ("logs --only log-gup", "选项 '--only'：'log-gup' 不是规则（见 'rules list'）；是否想写 'log-gap'？"),
      ("logs --zone jst", "选项 '--zone'：'jst' 是 Asia/Tokyo（+09:00）的简称：请写全名"),
      ("logs --lang zh --lang zh", "选项 '--lang' 给出了两次，但只能有一个值"),
      ("folow logs", "'folow' 既不是命令，也不是文件或目录；是否想写 'follow'？"),
      ("patterns chekc", "没有 'patterns chekc'，只有 'list'、'show'、'check'；是否想写 'check'？"),
      ("trace 10.0.0.1", "缺少参数；用法：nacoscope trace WHAT SOURCE…"),
      ("rules list all", "'rules list' 不接受参数 'all'"),
      ("logs -q -v", "'-q' 与 '-v' 不能同时使用：一个要少提示，一个要多提示"),
      ("rules show log-gup", "没有名为 'log-gup' 的规则；是否想写 'log-gap'？"),
      ("help folow", "没有名为 'folow' 的命令；是否想写 'follow'？"),
    ])
  func wrong(_ line: String, _ message: String) {
    let desk = run(line.split(separator: " ").map(String.init))
    #expect(desk.err == "错误：\(message)\n" && desk.out.isEmpty)
  }

  @Test("the error for a time range without logs is translated") func otherTime() {
    var report = FakeEngine.recognised()
    report.actualLogRange = Facts.LogTimeRange(from: 0, to: 60_000, zoneMinutes: 480, offset: 0)
    let desk = run(["logs", "--since", "2026-05-20"], FakeEngine(report: report))
    #expect(desk.err.hasPrefix("错误：--since '2026-05-20'：这段时间内没有任何日志；现有日志从 '1970-01-01 "))
    #expect(desk.err.hasSuffix("（时区 +08:00）\n"))
  }

  @Test("the error for overwriting an input is translated") func ownSource() {
    let file = #filePath
    let error = #expect(throws: UsageError.self) {
      try Options.checkTargets(
        [OutputFile(file, .report)], [GivenSource(file, exists: { _ in true })])
    }
    let reason = Bilingual("is one of the inputs; choose another name", "是本次读取的日志：请换一个名称")
    #expect(error?.message == UsageError.refused("-o", file, reason).message)
  }

  @Test("the warning about an ineffective option is translated") func ineffective() {
    #expect(run(["rules", "list", "-v"]).err == "'-v' 不起作用：'rules' 没有更多可说明的内容\n")
  }

  @Test("failures of patterns check are translated") func patterns() {
    let engine = FakeEngine(failures: [Bilingual("a.yml:9:7: no sample", "a.yml:9:7: 没有样例")])
    let desk = run(["patterns", "check"], engine)
    #expect(desk.out == "a.yml:9:7: 没有样例\n" && desk.err == "2 个中有 1 个不成立\n")
  }
}
