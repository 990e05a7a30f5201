import Foundation
import Testing

@Suite("Errors in settings files are localised and include their location")
struct ChineseSettingsErrorTests {
  private static let logs = Fixture("offline-one-node-behind").directory.path

  @Test(
    "errors are reported in Chinese",
    arguments: [
      (
        ["--known"], "- rule: cutoff\n  because: x\n",
        "1:9: 'cutoff' 不是规则（见 'rules list'）；是否想写 'cut-off'？"
      ),
      (["--known"], "- rule: cut-off\n", "1:3: 缺少键 'because'：请写明为什么是已知问题"),
      (["--cluster"], "name: [a]\n", "1:7: 'name' 应为文本，实际是列表"),
      (["--cluster"], "name: x\nnods: []\n", "2:1: 未知的键 'nods'；是否想写 'nodes'？"),
      (["--cluster"], "name: x: y\n", "1:8: 此处不能有 ': '；含冒号的值请加引号"),
      (["--layout"], "layouts: x\n", "1:10: 应为列表，实际是文本"),
      (
        ["--layout"], "layouts:\n  - files: a\n    pattern: '%d %lvel %m'\n",
        "3:14: 未知的转换符 '%lvel'；级别请写作 '%level'（模式的第 4 个字节）"
      ),
      (["follow", "--alert"], "preset: slack\n", "1:1: 缺少键 'address'"),
      (
        ["patterns", "check"], "log: naming-sever\n",
        "1:6: 未知的日志种类 'naming-sever'；是否想写 'naming-server'？"
      ),
    ])
  func reportsError(_ words: [String], _ text: String, _ says: String) throws {
    try ScratchDirectory.with { folder in
      let file = folder.appendingPathComponent("a.yml")
      try Data(text.utf8).write(to: file)
      let isAlert = words.last == "--alert"
      var all = words + [(isAlert ? "@" : "") + file.path, "--lang", "zh"]
      if words.first != "patterns" { all.append(Self.logs) }
      // `--cluster` replaces SOURCE.
      if words == ["--cluster"] { all.removeLast() }
      let answer = try ToolRunner.run(all)
      #expect(answer.status == 64 && answer.out.isEmpty)
      #expect(answer.err == "错误：\(file.path):\(says)\n")
    }
  }
}
