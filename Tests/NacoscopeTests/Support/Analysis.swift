import Events
import Foundation
import Input
import JSON
import Outputs

@testable import Pipeline

/// Runs `nacoscope SOURCE…` in the test process, as `PipelineEngine` does.
struct Analysis {
  var readSize = RunOptions().readSize
  var threads = 1
  /// The arguments to show in the report, free of machine-specific paths.
  var typed: [String] = []

  /// Custom log layouts, as given by `--layout`.
  var layouts: LayoutFile?

  /// Patterns to use instead of the shipped ones.
  var plan: ExtractionPlan?
  /// Whether all caches are cleared after each read.
  var clearsCaches = false

  /// Whether to list every cause considered, as the JSON report does.
  var listsAllCauses = true

  /// The shipped patterns, loaded once.
  static let patterns: ExtractionPlan = {
    do { return try PatternLoading.load(paths: []).plan } catch { fatalError("\(error)") }
  }()

  /// The report on directories or files, each `[NODE=]PATH`.
  func report(words: [String]) -> Facts {
    var plan = RunOptions()
    plan.sources = words.map { SourceArgument($0) }
    plan.typed = typed
    plan.readSize = readSize
    plan.threads = threads
    plan.layouts = layouts
    plan.listsAllCauses = listsAllCauses
    var run = BatchRun(plan, self.plan ?? Self.patterns)
    var report = clearsCaches ? run.runWithoutCaches() : run.run()
    // Keep values that change with each release out of the goldens.
    report.tool.version = "test"
    report.tool.pcre2 = "test"
    report.tool.patterns = String(repeating: "0", count: 64)
    // Ignore the golden files stored next to the logs.
    report.ownOutputs = []
    return report
  }

  /// Analyses whole directories and returns the report.
  func report(_ directories: [URL]) -> Facts {
    var analysis = self
    if typed.isEmpty { analysis.typed = directories.map { "fixtures/\($0.lastPathComponent)" } }
    return analysis.report(words: directories.map(\.path))
  }
}

extension SourceArgument {
  /// Parses `NODE=LOCATION` or `LOCATION`, where a node name is non-empty and has no slash.
  init(_ text: String) {
    if let cut = text.firstIndex(of: "="), cut != text.startIndex, !text[..<cut].contains("/") {
      self.init(node: String(text[..<cut]), path: String(text[text.index(after: cut)...]))
    } else {
      self.init(path: text)
    }
  }
}

extension JSONReport {
  /// Renders the whole JSON report into one buffer.
  static func bytes(_ report: Facts, _ options: RenderOptions = .init()) -> [UInt8] {
    var bytes: [UInt8] = []
    write(Diagnosis(report), options) { piece in
      bytes += piece
      return true
    }
    return bytes
  }
}

extension Facts.ByteTotals {
  /// Whether the byte counts of all categories add up to the total.
  var isBalanced: Bool { bytes == parsed + unparsed + separators + cut + skipped + unreadable }
}

extension JSONValue {
  /// The element at `index`; nil if this is not an array or the index is out of range.
  subscript(index: Int) -> JSONValue? { elements.indices.contains(index) ? elements[index] : nil }
}
