import Primitives
import Testing

@testable import Arguments

@Suite("Help is generated from the command table")
struct HelpTests {
  @Test("the exact text of 'help all'") func general() {
    #expect(
      CommandTable.sample.help(in: .en) == """
        nacoscope reads Nacos logs and explains what happened to an instance, and why

        Usage:
          nacoscope [analyze] [OPTION…] SOURCE…
          nacoscope sync [OPTION…] SOURCE… [WHAT]
          nacoscope heartbeats [OPTION…] SOURCE… [WHAT]
          nacoscope status [OPTION…] SOURCE… [WHAT]
          nacoscope follow [OPTION…] SOURCE…
          nacoscope trace [OPTION…] WHAT SOURCE…
          nacoscope events [OPTION…] SOURCE…
          nacoscope collect [OPTION…] SOURCE…
          nacoscope explain [OPTION…] LINE|FILE:LINE|-
          nacoscope verify [OPTION…] REPORT
          nacoscope diff [OPTION…] OLD NEW
          nacoscope fleet [OPTION…] REPORT…
          nacoscope mcp [OPTION…] DIR…
          nacoscope patterns list [OPTION…]
          nacoscope patterns show [OPTION…] ID
          nacoscope patterns check [OPTION…] [FILE…]
          nacoscope rules list [OPTION…]
          nacoscope rules show [OPTION…] ID
          nacoscope help [OPTION…] [COMMAND]

        Commands:
          analyze                     read the logs and report what happened (the default command)
          sync                        show which changes reached which node late, worst first
          heartbeats                  show the heartbeats that followed an offline or removal, and their
                                      effect
          status                      show which nodes and consumers list which instances now
          follow                      watch the logs and report new findings
          trace                       show the log lines of all nodes about one instance, service, client or
                                      minute
          events                      export the parsed events as JSON lines, CSV or SQLite
          collect                     keep the logs of all nodes in one archive
          explain                     explain what a log line means and what to do
          verify                      check that the log lines cited in a report still exist
          diff                        compare two JSON reports: is the problem over?
          fleet                       show which of many clusters need attention, worst first
          mcp                         answer an AI assistant about the logs in these directories
          patterns list               list the known log patterns
          patterns show               show one pattern: its expression, meaning, source and samples
          patterns check              test the built-in patterns and your own against their samples
          rules list                  list the rules and the other kinds of problem
          rules show                  explain a rule and its limits, or any name in [brackets]
          help                        show help

        Output:
          -o, --output FILE           write to FILE instead of stdout; its extension selects the format; may
                                      be repeated
              --force                 let -o overwrite any file except a log (default: only an earlier
                                      result of the same kind)
              --format FORMAT         the format of stdout, and of files without a known extension; 'help
                                      COMMAND' lists the formats
              --appendix              add all findings, operations and sync times to the report
              --brief                 write the answer instead of the report; with --format json, for
                                      programs
              --lang en|zh            the language of reports, help and messages (default: from LC_ALL,
                                      LC_MESSAGES or LANG)
              --fail-on info|notice|warning|critical|never
                                      exit with 1 if a task or a finding is at least this severe (default:
                                      warning)
              --ignore-healed         do not exit with 1 for problems that are over
              --expect offline|online
                                      exit with 0 only if the instance has this state everywhere
              --settle SECONDS        the state of --expect must have held this long
              --mask addresses        replace addresses and host names with consistent pseudonyms
              --no-redact             keep tokens, passwords and secrets in cited lines and collected logs

        Input:
              --cluster FILE          read the name and the nodes of the cluster from a YAML file, instead
                                      of SOURCE
              --context NAME          the context of kubectl (default: the current one)
              --container NAME        the container with the logs (default: nacos, then the others)
              --zone [NODE=]ZONE      the time zone of the logs of one node, or of all: Asia/Shanghai, UTC,
                                      +08:00; may be repeated
              --namespace ID          with nacos://, also ask for this namespace, which was never created in
                                      the console; may be repeated
              --only-namespace ID     with nacos://, ask only for this namespace; may be repeated
              --member HOST:PORT      with nacos://, ask this member even if the cluster does not name it;
                                      may be repeated
              --exclude-member HOST:PORT
                                      with nacos://, do not ask this member, which is retired; may be
                                      repeated
              --root DIR              look for the logs in this directory

        Filters:
              --about WHAT            only one service, IP, ip:port, application or client id; for analyze,
                                      sync and heartbeats also a node, for events also a minute
              --service NAME          only the instances of this service: NAME or GROUP@@NAME
              --incident N            only the incident with this number
              --all                   all tasks and incidents, without evidence; for status, sync and
                                      heartbeats, all rows
              --over DURATION         list each change that takes longer to reach a node: 1s, 500ms (default
                                      of sync: what is normal for the version)
              --since TIME            start at TIME: '2026-05-20 21:24' or 21:24 (in the time of the logs),
                                      2026-05-20T21:24:00+08:00, 15m (before the logs end), today, yesterday
              --until TIME            stop at TIME
              --node NODE             only the events of this node; may be repeated
              --only RULE             show only the findings of this rule, of any severity; may be repeated
              --skip RULE             skip this rule; may be repeated
              --known FILE            known issues, which are listed separately and raise no alerts: a YAML
                                      list with the keys rule, about, until, because

        Following:
              --state DIR             remember reported findings in DIR, so that a restart does not repeat
                                      them
              --from start|now        now: report only new findings (default: start, which also sums up the
                                      existing logs)
              --alert WHERE           send alerts to exec:COMMAND, https://…, or @FILE (YAML with the keys
                                      preset, address, secret); may be repeated
              --retention DURATION    forget problems that are over and instances that are gone after this
                                      long (default: 24h, at least 1h)
              --until-idle SECONDS    exit after SECONDS without new lines
              --interval SECONDS      with nacos://, follow and --watch read the registry this often
                                      (default: 15s)
              --watch                 show nodes, instances, tasks and operations on a live screen; q quits
              --timeout SECONDS       wait until --expect holds, at most this long

        Messages:
              --progress auto|always|never
                                      show progress on stderr (default: auto, on a terminal)
              --color auto|always|never
                                      use colours (default: auto, on a terminal unless NO_COLOR is set)
          -q, --quiet                 write only errors to stderr
          -v, --verbose               list on stderr commands run, logs read and how errors were judged
          -V, --version               show the versions of nacoscope and PCRE2
          -h, --help                  show help: -h on one screen, --help with more

        Setup:
              --man                   print the manual page
              --completions bash|zsh|fish
                                      print the completion script: source <(nacoscope help --completions
                                      bash)

        Advanced:
              --layout FILE           custom log formats, if they are not detected: a YAML file with logback
                                      or Tomcat patterns
              --patterns PATH         load your own patterns from a file, or from all files of a directory;
                                      a pattern with 'override: true' replaces an earlier one; may be
                                      repeated
              --limit RULE.KEY=VALUE  change a limit of a rule; 'rules show RULE' lists them; may be
                                      repeated
              --clock NODE=OFFSET     how far the clock of a node is ahead: node2=+1.5s, node3=-200ms; may
                                      be repeated
              --wait SECONDS          wait for late log lines (default: 12 s for access logs, 3 s for
                                      others)
              --log LOG               the log that the lines come from, such as naming-server or access; see
                                      'patterns list'
              --kind KIND             only events of this kind, such as register, push or raft-leader; may
                                      be repeated
              --routine               also export heartbeats, list reads and routine requests between nodes
              --threads N             the number of threads; it does not change the result (default: 2, or 1
                                      on one core)
              --complete              list the completions of the last word after --; the completion scripts
                                      use this

        Severities:
          critical  lists were wrong or part of Nacos failed; it may be over by now
          warning   services were affected, or can be
          notice    usually harmless, but it may explain what you saw
          info      background information

        Exit status:
          0    nothing at or above --fail-on
          1    something is left to do, or a finding is at or above --fail-on
          2    incomplete: some input was not read or recognised, or a name is unknown
          64   wrong usage
          70   a bug in nacoscope
          130  interrupted

        Examples:
          nacoscope incident/
          nacoscope incident/ orders
          nacoscope incident/ --since 15m -o report.html
          nacoscope node1=/logs/a node2=/logs/b node3=/logs/c

        """)
  }

  @Test("the exact help text of a simple command") func follow() {
    #expect(
      CommandTable.sample.help(of: ["follow"], in: .en) == """
        Usage:
          nacoscope follow [OPTION…] SOURCE…

        Watch the logs and report new findings.

        Examples:
          nacoscope follow /logs
          nacoscope follow /logs --state state/ --alert @chat.yml

        Reads the existing logs, then waits for new lines. It prints each operation and each incident, and
        says when an incident gets worse or heals. It keeps the files of -o up to date. It stops on Ctrl-C,
        or when all sources are pipes and have ended. Remote logs are copied to TMPDIR, up to
        NACOSCOPE_MIRROR_MIB per node (default: 2048).

        SOURCE is [NODE=]LOCATION. LOCATION is a directory, a log file (plain or compressed), an archive
        (.tar.gz, .zip), or - for stdin. It can also be an address: ssh://HOST/PATH,
        k8s://NAMESPACE/POD[/PATH] or docker://CONTAINER[/PATH]. POD can end in *, or be a label or
        sts/NAME. nacos://HOST[:PORT][/CONTEXT] (or nacos+https://) asks every node what it lists, with the
        login in NACOS_USERNAME and NACOS_PASSWORD; trace and events do not take it.
        nacos+k8s://NAMESPACE/POD[:PORT][/CONTEXT] does the same through kubectl. Without a SOURCE,
        nacoscope reads what is piped in. In a directory, each subdirectory with the logs of a Nacos server
        is one node. File names do not matter, and rotated files count as one log. If kubectl, compose,
        stern or journald put the name of a pod or host before each line, each name is one node.

        Output:
          -o, --output FILE           write to FILE instead of stdout; its extension selects the format; may
                                      be repeated
              --force                 let -o overwrite any file except a log (default: only an earlier
                                      result of the same kind)
              --format json|md|markdown|txt|brief|jsonl
                                      the format of stdout, and of files without a known extension
              --appendix              add all findings, operations and sync times to the report
              --brief                 write the answer instead of the report; with --format json, for
                                      programs
              --lang en|zh            the language of reports, help and messages (default: from LC_ALL,
                                      LC_MESSAGES or LANG)
              --fail-on info|notice|warning|critical|never
                                      exit with 1 if a task or a finding is at least this severe (default:
                                      warning)
              --ignore-healed         do not exit with 1 for problems that are over
              --mask addresses        replace addresses and host names with consistent pseudonyms
              --no-redact             keep tokens, passwords and secrets in cited lines and collected logs

        Input:
              --cluster FILE          read the name and the nodes of the cluster from a YAML file, instead
                                      of SOURCE
              --context NAME          the context of kubectl (default: the current one)
              --container NAME        the container with the logs (default: nacos, then the others)
              --zone [NODE=]ZONE      the time zone of the logs of one node, or of all: Asia/Shanghai, UTC,
                                      +08:00; may be repeated
              --namespace ID          with nacos://, also ask for this namespace, which was never created in
                                      the console; may be repeated
              --only-namespace ID     with nacos://, ask only for this namespace; may be repeated
              --member HOST:PORT      with nacos://, ask this member even if the cluster does not name it;
                                      may be repeated
              --exclude-member HOST:PORT
                                      with nacos://, do not ask this member, which is retired; may be
                                      repeated

        Filters:
              --over DURATION         list each change that takes longer to reach a node: 1s, 500ms (default
                                      of sync: what is normal for the version)
              --since TIME            start at TIME: '2026-05-20 21:24' or 21:24 (in the time of the logs),
                                      2026-05-20T21:24:00+08:00, 15m (before the logs end), today, yesterday
              --until TIME            stop at TIME
              --only RULE             show only the findings of this rule, of any severity; may be repeated
              --skip RULE             skip this rule; may be repeated
              --known FILE            known issues, which are listed separately and raise no alerts: a YAML
                                      list with the keys rule, about, until, because

        Following:
              --state DIR             remember reported findings in DIR, so that a restart does not repeat
                                      them
              --from start|now        now: report only new findings (default: start, which also sums up the
                                      existing logs)
              --alert WHERE           send alerts to exec:COMMAND, https://…, or @FILE (YAML with the keys
                                      preset, address, secret); may be repeated
              --retention DURATION    forget problems that are over and instances that are gone after this
                                      long (default: 24h, at least 1h)
              --until-idle SECONDS    exit after SECONDS without new lines
              --interval SECONDS      with nacos://, follow and --watch read the registry this often
                                      (default: 15s)

        Messages:
              --progress auto|always|never
                                      show progress on stderr (default: auto, on a terminal)
              --color auto|always|never
                                      use colours (default: auto, on a terminal unless NO_COLOR is set)
          -q, --quiet                 write only errors to stderr
          -v, --verbose               list on stderr commands run, logs read and how errors were judged
          -V, --version               show the versions of nacoscope and PCRE2
          -h, --help                  show help: -h on one screen, --help with more

        Advanced:
              --layout FILE           custom log formats, if they are not detected: a YAML file with logback
                                      or Tomcat patterns
              --patterns PATH         load your own patterns from a file, or from all files of a directory;
                                      a pattern with 'override: true' replaces an earlier one; may be
                                      repeated
              --limit RULE.KEY=VALUE  change a limit of a rule; 'rules show RULE' lists them; may be
                                      repeated
              --clock NODE=OFFSET     how far the clock of a node is ahead: node2=+1.5s, node3=-200ms; may
                                      be repeated
              --wait SECONDS          wait for late log lines (default: 12 s for access logs, 3 s for
                                      others)

        """)
  }

  @Test("the exact help text of a command with subcommands") func rules() {
    #expect(
      CommandTable.sample.help(of: ["rules"], in: .en) == """
        Usage:
          nacoscope rules list [OPTION…]
          nacoscope rules show [OPTION…] ID

        Commands:
          rules list                  list the rules and the other kinds of problem
          rules show                  explain a rule and its limits, or any name in [brackets]

        Examples:
          nacoscope rules
          nacoscope rules show sync-delay
          nacoscope rules show port-closed

        Output:
              --lang en|zh            the language of reports, help and messages (default: from LC_ALL,
                                      LC_MESSAGES or LANG)

        Messages:
              --color auto|always|never
                                      use colours (default: auto, on a terminal unless NO_COLOR is set)
          -q, --quiet                 write only errors to stderr
          -v, --verbose               list on stderr commands run, logs read and how errors were judged
          -V, --version               show the versions of nacoscope and PCRE2
          -h, --help                  show help: -h on one screen, --help with more

        """)
  }

  @Test("an unknown command has no help") func none() {
    #expect(CommandTable.sample.help(of: ["explode"], in: .en) == nil)
    #expect(CommandTable.sample.help(of: [], in: .en) == nil)
  }

  @Test("no line is wider than the terminal", arguments: Language.allCases, [60, 80, 100])
  func width(_ language: Language, _ width: Int) {
    let table = CommandTable.sample
    let general = [
      table.overview(in: language, width: width),
      table.help(in: language, width: width), table.shortHelp(in: language, width: width),
    ]
    for text in table.commands.map({ table.help(of: $0.words, in: language, width: width) ?? "" })
      + general
    {
      let wide = text.split(separator: "\n").filter { TextColumns.width(String($0)) > width }
      #expect(!text.isEmpty && wide.isEmpty, "\(wide)")
    }
  }

  @Test(
    "--help fits 50 lines, begins with daily work and leads to the rest",
    arguments: Language.allCases
  )
  func overview(_ language: Language) {
    let table = CommandTable.sample
    let text = table.overview(in: language, width: 80)
    #expect(text.count { $0 == "\n" } <= 50, "\(text)")
    let leading = text.split(separator: "\n")[1...6].map { $0.split(separator: " ")[1] }
    #expect(leading == ["analyze", "sync", "heartbeats", "status", "follow", "trace"])
    for name in table.commands.map(\.name) + ["help COMMAND", "help all", "man nacoscope"] {
      #expect(text.contains(name), "\(name)")
    }
  }

  @Test("--help omits only the commands that have an example", arguments: Language.allCases)
  func commandsInSummary(_ language: Language) {
    let table = CommandTable.sample
    let named = table.commands.map(\.name).filter {
      language.pick(table.summary).contains("nacoscope \($0) ")
    }
    #expect(table.commandsInSummary == Set(named + [table.defaultCommand]))
  }

  @Test("-h fits on one screen", arguments: Language.allCases)
  func short(_ language: Language) {
    let table = CommandTable.sample
    let ofCommands = table.commandNames.map {
      table.help(of: [$0], isShort: true, in: language, width: 80) ?? ""
    }
    for text in ofCommands + [table.shortHelp(in: language)] {
      #expect((5...22).contains(text.count { $0 == "\n" }), "\(text)")
    }
  }

  @Test("every command has an example that is accepted") func examples() throws {
    let table = CommandTable.sample
    for command in table.commands {
      #expect(!command.examples.isEmpty, "\(command.name)")
      for example in command.examples {
        let words = example.prefix { $0 != "|" }.split(separator: " ").map(String.init)
        #expect(try table.parse(words) { _ in false }.command.name == command.name)
      }
    }
  }

  @Test("the second column begins at the same cell in both languages", arguments: Language.allCases)
  func columns(_ language: Language) throws {
    let table = CommandTable.sample
    let lines = table.help(in: language).split(separator: "\n").map(String.init)
    var rows = table.commands.map { (name: "  " + $0.name, says: $0.says) }
    rows += table.options.map { option in
      (
        option.name == "format" ? "      --format FORMAT" : "  " + HelpFormatter.spelling(option),
        HelpFormatter.remark(option)
      )
    }
    for (name, says) in rows {
      let place = try #require(
        lines.firstIndex { $0 == name || $0.hasPrefix(name + "  ") }, "\(name)")
      let line = lines[place] == name ? lines[place + 1] : lines[place]
      #expect(TextColumns.width(String(line.prefix(30))) == 30)
      #expect(line.dropFirst(30).hasPrefix(language.pick(says).prefix(4)), "\(line)")
    }
  }

  @Test("every text is there in both languages") func languages() {
    let table = CommandTable.sample
    var texts = table.commands.map(\.says) + table.options.map(\.says)
    texts += table.options.map(\.group.words) + [table.says, table.summary, table.epilogue]
    texts += table.commands.map(\.details).filter { !$0.en.isEmpty || !$0.zh.isEmpty }
    for (english, chinese) in texts.map({ ($0.en, $0.zh) }) {
      #expect(!english.isEmpty && !english.unicodeScalars.contains { $0.value >= 0x2E80 })
      #expect(chinese.unicodeScalars.contains { $0.value >= 0x4E00 }, "\(english)")
    }
  }

  @Test("removing an option from the table removes it from help and parsing") func removal() throws
  {
    var table = CommandTable.sample
    table.options.removeAll { $0.name == "mask" }
    #expect(!table.help(in: .en).contains("--mask"))
    #expect(throws: UsageError.unknownOption("--mask", nearest: nil)) {
      try table.parse(["logs", "--mask", "addresses"]) { _ in true }
    }
  }
}
