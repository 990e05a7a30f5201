import Foundation
import TestSupport
import Testing

/// Runs the commands of the manual.
///
/// tools/check/check-manual checks its printed outputs, translations and links.
@Suite("The commands of the manual work")
struct ManualTests {
  /// The pages whose commands run against example files.
  private static let runnable = [
    "README", "docs/symptoms", "docs/collecting", "docs/answer", "docs/following", "docs/reports",
    "docs/custom", "docs/status", "docs/many-clusters", "docs/events", "docs/contributing/tasks",
  ].map { "\($0).md" }

  private static func text(_ page: String) throws -> String {
    try String(contentsOf: Fixture.package.appendingPathComponent(page), encoding: .utf8)
  }

  /// The contents of a page's fenced code blocks in the language `kind`.
  static func blocks(_ kind: String, of page: String) throws -> [String] {
    try text(page).components(separatedBy: "```\(kind)\n").dropFirst().compactMap {
      $0.components(separatedBy: "```").first
    }
  }

  /// Creates a directory in which the manual's commands can run, with logs, reports and stubs of other programs.
  private func withExampleFiles(_ body: (URL) throws -> Void) throws {
    try ScratchDirectory.with { place in
      let files = FileManager.default
      func folder(_ name: String) throws -> URL {
        let url = place.appendingPathComponent(name)
        try files.createDirectory(at: url, withIntermediateDirectories: true)
        return url
      }
      let fixture = Fixture("offline-one-node-behind")
      for name in ["incident", "incident-today", "backup/incident"] {
        for node in fixture.nodes {
          try files.createSymbolicLink(
            at: try folder(name).appendingPathComponent(node),
            withDestinationURL: fixture.directory.appendingPathComponent(node))
        }
      }
      for (name, node) in zip(["a", "b", "c"], fixture.nodes) {
        try files.createSymbolicLink(
          at: try folder("logs").appendingPathComponent(name),
          withDestinationURL: fixture.directory.appendingPathComponent(node))
      }
      for name in ["var/lib/nacoscope", "var/lib/node_exporter", "reports"] { _ = try folder(name) }
      let report = place.appendingPathComponent("report.json")
      let made = try ToolRunner.run([
        "-q", "--fail-on", "never", "-o", report.path,
        place.appendingPathComponent("incident").path,
      ])
      #expect(made.status == 0, "\(made.err)")
      for name in ["before.json", "after.json", "reports/shop.json"] {
        try files.copyItem(at: report, to: place.appendingPathComponent(name))
      }
      let examples = try ManualTests.blocks("yaml", of: "docs/custom.md")
      for (name, text) in zip(["layouts.yml", "patterns.yml"], examples) {
        try text.write(to: place.appendingPathComponent(name), atomically: true, encoding: .utf8)
      }
      let archive = "exec tar cz -C '\(place.path)/incident/node1/' ."
      let logs = "'\(place.path)/incident/node1'/*.log"
      let programs = [
        "nacoscope": """
        [ "$1" = follow ] && exec '\(ToolRunner.path)' "$@" --until-idle 1
        exec '\(ToolRunner.path)' "$@"
        """,
        "kubectl": """
        [ "$1" = config ] && exit 1
        [ "$1" = get ] && exec echo pod/nacos-0
        [ "$1" = logs ] && exec sed 's|^|[pod/nacos-0/nacos] |' \(logs)
        \(archive)
        """,
        "ssh": "case $2 in tail*) exec tail -n +1 \(logs) ;; esac; " + archive,
        "docker": archive,
      ]
      for (name, script) in programs {
        try ShellScript.write(script, to: folder("bin").appendingPathComponent(name).path)
      }
      try body(place)
    }
  }

  /// The commands on a page, except those that would send alerts or need a cluster file or a terminal.
  ///
  /// A command with a printed output has its own input, on which check-manual runs it.
  private func commands(of page: String) throws -> [String] {
    let begins = /^    (?:(?:kubectl|ls) .*\| *(?:xargs .*)?)?nacoscope\s/
    return try ManualTests.text(page).replacing(/\n {4}nacoscope .*\n\n<!-- output/, with: "\n")
      .split(separator: "\n")
      .filter { $0.firstMatch(of: begins) != nil && !$0.contains("--alert") }
      .map { $0.trimmingCharacters(in: .whitespaces) }
      .filter { !$0.contains("--cluster") && !$0.contains("--watch") }
  }

  @Test("every command on a page works", arguments: Sweep.cases(runnable, keeping: ["README.md"]))
  func commands(page: String) throws {
    let commands = try commands(of: page)
    #expect(!commands.isEmpty)
    try withExampleFiles { place in
      for command in commands {
        let here = ["incident", "logs", "backup", "var"].reduce(command) { command, name in
          command.replacing("/\(name)", with: "\(place.path)/\(name)")
            .replacing("\(place.path)/backup\(place.path)/", with: "\(place.path)/backup/")
        }
        .replacing(/--timeout \S+/, with: "--timeout 2s")
        .replacing(/--settle \S+/, with: "--settle 1s")
        let answer = try ToolRunner.run(
          "/usr/bin/env",
          [
            "PATH=\(place.path)/bin:/usr/bin:/bin", "/bin/bash", "-c",
            "set -o pipefail; cd '\(place.path)'; \(here)",
          ])
        // The stand-ins hold no connection open, so these commands can only get as far as connecting.
        if command.contains(/(ssh|k8s|docker):\/\//), command.contains(/follow|--timeout/) {
          #expect(
            answer.status == 2 && (answer.out + answer.err).contains("not connected"),
            "\(command): \(answer)")
          continue
        }
        // 1: there are findings. 2: the logs have another layout than the one of the page.
        #expect(
          answer.status <= (command.contains("--layout") ? 2 : 1),
          "\(command): \(answer.status)\n\(answer.err)")
        // The shell also exits with 1, for example after a failed redirection.
        #expect(!answer.err.contains("bash: "), "\(command): \(answer.err)")
        let mayBeSilent = command.contains(/\s(-o|-q|>|--layout|--state|mcp)\s/)
        #expect(mayBeSilent || !answer.out.isEmpty, "\(command) printed nothing: \(answer.err)")
      }
    }
  }
}
