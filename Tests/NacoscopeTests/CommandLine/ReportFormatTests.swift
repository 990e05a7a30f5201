import Detectors
import Input
import Primitives
import Testing

@testable import Diagnosis
@testable import Outputs
@testable import nacoscope

@Suite("Every report format is safe to display and is recognised as nacoscope output")
struct ReportFormatTests {
  /// A report with one finding whose title and text quote `text` as a subscriber and as a node name.
  private static func report(_ text: String) -> Facts {
    var finding = Facts.Finding()
    finding.severity = .warning
    finding.rule = Rule.pushFailed.rawValue
    finding.origin = .rule(.init(detail: InputText(text)))
    finding.nodes.affected = [InputText(text)]
    var report = Facts()
    report.findings = [finding]
    return report
  }

  private static func written(_ format: ReportFormat, _ report: Facts, _ language: Language)
    -> [UInt8]
  {
    var options = RenderOptions()
    options.language = language
    var bytes: [UInt8] = []
    format.render(Diagnosis(report), options) { piece in
      bytes += piece
      return true
    }
    return bytes
  }

  @Test("no control byte of a log gets through", arguments: ReportFormat.allCases)
  func safe(_ format: ReportFormat) {
    let hostile = "a\u{1B}[2J\u{7}\u{0}\r\u{9B}\u{202E}b"
    let text = String(decoding: Self.written(format, Self.report(hostile), .en), as: UTF8.self)
    #expect(text.contains("[2J"))
    #expect(!text.unicodeScalars.contains { $0 != "\n" && ($0.value < 0x20 || $0.value == 0x9B) })
  }

  @Test("written reports are recognised in both languages", arguments: ReportFormat.allCases)
  func recognised(_ format: ReportFormat) {
    for report in [Facts(), Self.report("node1 was cut off")] {
      for language in Language.allCases {
        let head = Self.written(format, report, language).prefix(ToolOutputKind.headCount)
        #expect(ToolOutputKind(head: head) == OutputDestination(path: nil, format: format).kind)
      }
    }
  }
}
