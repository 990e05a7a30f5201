import Primitives
import Testing

@testable import Arguments

@Suite("The manual page is generated from the command table")
struct ManualPageTests {
  private let page = CommandTable.sample.manualPage(version: "1.2.3", in: .en)
  private let chinese = CommandTable.sample.manualPage(version: "1.2.3", in: .zh)

  @Test("every command and option is listed") func whole() {
    for command in CommandTable.sample.commands {
      #expect(chinese.contains(".TP\n\\fB\(command.name)\\fR"), "\(command.name)")
      #expect(page.contains(".TP\n\\fB\(command.name)\\fR"), "\(command.name)")
    }
    for option in CommandTable.sample.options {
      let name = Roff.text((option.negatable ? "no-" : "") + option.name)
      #expect(page.contains("\\fB\\-\\-\(name)\\fR"), "\(option.name)")
      #expect(chinese.contains("\\fB\\-\\-\(name)\\fR"), "\(option.name)")
    }
    #expect(page.contains(".SH EXIT STATUS\n.nf\n0 "))
    #expect(page.contains("\"nacoscope 1.2.3\""))
    #expect(chinese.contains(".SH 退出状态\n.nf\n0 ") && chinese.contains("\n.SH 名称\nnacoscope \\- "))
  }

  @Test("text shared by several commands appears once") func shared() {
    #expect(page.split(separator: "SOURCE is [NODE=]LOCATION").count == 2)
  }

  @Test("lines break between Chinese characters, but not before closing punctuation") func broken()
  {
    #expect(Roff.filled("读取 a.log，写（新）\n行") == "读\\:取 a.log，\\:写\\:（新）\n行")
  }

  @Test("troff control characters are escaped") func escaped() {
    #expect(
      Roff.text(".TH 'x'\n.so /etc/passwd \\n") == "\\&.TH \\(aqx\\(aq\n\\&.so /etc/passwd \\en")
    #expect(Roff.text("a-b … 中") == "a\\-b \\[u2026] 中")
  }
}
