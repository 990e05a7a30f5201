import Detectors
import Foundation
import Primitives
import Testing

@testable import Arguments
@testable import nacoscope

@Suite("The reference lists the commands, options and rules of the program")
struct ReferenceTests {
  @Test("its pages are up to date", arguments: Language.allCases)
  func pages(_ language: Language) throws {
    let name = language == .zh ? "reference.zh-CN.md" : "reference.md"
    let template = Fixture.package.appending(path: "tools/generate/templates/\(name).in")
    let page = Reference(language: language).fill(try String(contentsOf: template, encoding: .utf8))
    try Golden.expect(page, is: Fixture.package.appending(path: "docs/\(name)"))

    let catalog = CatalogCommand(kind: RuleListingWords.rule, entries: PipelineEngine().rules)
    let advised = page.matches(of: /\| `--only ([a-z-]+)` \|/).map { String($0.1) }
    #expect(advised.count == 7 && advised.allSatisfy { !catalog.entries(named: $0).isEmpty })
  }
}

/// Fills a template of the reference from the tables that `help` and `rules` use.
private struct Reference {
  let language: Language
  private let table = ReportFormat.table
  private let engine = PipelineEngine()

  init(language: Language) { self.language = language }

  func fill(_ template: String) -> String {
    let parts = [
      "@COMMANDS@": commands, "@SOURCE@": source, "@OPTIONS@": options,
      "@RULES@": rows(of: engine.rules), "@LIMITS@": limits, "@NAMES@": rows(of: engine.kinds),
      "@STATUSES@": statuses,
    ]
    return parts.reduce(template) { $0.replacing($1.key, with: $1.value.joined(separator: "\n")) }
  }

  private var commands: [String] {
    table.commands.map { command in
      let usage = command.operands.isEmpty ? command.name : "\(command.name) \(command.operands)"
      let example = command.examples.first.map { "`\(table.program) \($0)`" } ?? ""
      let formats = command.formats.joined(separator: ", ")
      return row("`\(usage)`", text(command.says), formats, example)
    }
  }

  /// The last paragraph of the default command's help, which all commands that read logs share.
  private var source: [String] {
    text(table.commands[0].details).components(separatedBy: "\n\n").suffix(1)
  }

  private var options: [String] {
    OptionGroup.allCases.flatMap { group in
      [row("**\(text(group.words))**", "", "")]
        + table.options.filter { $0.group == group }.map(row(of:))
    }
  }

  private func row(of option: OptionSpec) -> String {
    var option = option
    // The formats depend on the command.
    if option.name == "format" { option.value = .text("FORMAT") }
    let spelling = HelpFormatter.spelling(option).drop { $0 == " " }
    let names = table.commandNames.filter(option.commands.contains)
    let commands = names == table.commandNames ? "" : names.joined(separator: ", ")
    return row("`\(spelling)`", text(HelpFormatter.remark(option)), commands)
  }

  private func rows(of entries: [CatalogEntry]) -> [String] {
    entries.map { row("`\($0.id)`", text($0.group), text($0.says)) }
  }

  private var limits: [String] {
    Rule.allCases.sorted { $0.rawValue < $1.rawValue }.flatMap { rule in
      rule.descriptor.limits.map { limit in
        let says = text(rule.descriptor.words(of: limit))
        return row("`\(rule.rawValue).\(limit.key)`", "\(limit.defaultValue)", says)
      }
    }
  }

  /// The severities and exit statuses, as a table under each title of the help's closing text.
  private var statuses: [String] {
    language.pick(table.epilogue).components(separatedBy: "\n\n").flatMap { section in
      let lines = section.split(separator: "\n")
      let rows = lines.dropFirst().map { line in
        let words = line.split(separator: " ")
        return row("`\(words[0])`", words.dropFirst().joined(separator: " "))
      }
      return ["", row(String(lines[0].dropLast()), ""), "|---|---|"] + rows
    }
  }

  private func text(_ words: Bilingual) -> String {
    language.pick(words).replacing(/[*<\[_]/) { "\\\($0.output)" }
  }

  private func row(_ cells: String...) -> String {
    "| " + cells.map { $0.replacing("|", with: "\\|") }.joined(separator: " | ") + " |"
  }
}
