// Made by `make patterns` of texts/usage.yml. Do not edit.
// swift-format-ignore-file

import Primitives

enum HelpWords {
  static var `says`: Bilingual { Bilingual("reads Nacos logs and explains what happened to an instance, and why", "读取 Nacos 集群的日志，说明某个实例发生了什么，以及为什么") }
  static var `summary`: Bilingual { Bilingual("  nacoscope analyze DIR             what happened, why, and what is left to do\n  nacoscope sync DIR                which changes reached which node late\n  nacoscope heartbeats DIR          heartbeats after an offline or removal\n  nacoscope status DIR              which node lists which instance now\n  nacoscope follow DIR              watch the logs and send alerts\n  nacoscope trace 10.0.4.1 DIR      show its log lines from all nodes\n\nDIR has one subdirectory per node. It can also be an archive, ssh://HOST/PATH, k8s://NAMESPACE/POD or, without logs, nacos://HOST. 'analyze' is the default:\n\n  nacoscope DIR orders              only one service, instance, IP or node\n  nacoscope DIR --since 15m         only a period; also --until 21:24\n  nacoscope DIR --all               every task and incident, without evidence\n  nacoscope DIR -o report.md        write the report (or .html .json)\n  nacoscope DIR --brief --lang zh   the answer into a pipe; in Chinese\n  cat nacos.log | nacoscope         read a pipe", "  nacoscope analyze DIR             发生了什么、为什么、还有什么待处理\n  nacoscope sync DIR                哪些变更延迟到达了哪个节点\n  nacoscope heartbeats DIR          下线或注销之后的心跳\n  nacoscope status DIR              各节点当前列出了哪些实例\n  nacoscope follow DIR              持续跟踪日志并发送告警\n  nacoscope trace 10.0.4.1 DIR      列出它在所有节点上的日志\n\nDIR 的每个子目录是一个节点；也可以换成归档、ssh://HOST/PATH、k8s://NAMESPACE/POD，没有日志时用 nacos://HOST。'analyze' 可以省略：\n\n  nacoscope DIR orders              只看某个服务、实例、IP 或节点\n  nacoscope DIR --since 15m         只看一段时间；另有 --until 21:24\n  nacoscope DIR --all               全部待处理事项和故障，不含证据\n  nacoscope DIR -o report.md        生成报告（或 .html .json）\n  nacoscope DIR --brief --lang en   管道中也输出结论；使用英文\n  cat nacos.log | nacoscope         读取管道") }
  static var `moreThanShort`: Bilingual { Bilingual("More: nacoscope --help, nacoscope help COMMAND, man nacoscope", "更多：nacoscope --help、nacoscope help COMMAND、man nacoscope") }
  static var `moreThanOverview`: Bilingual { Bilingual("The options and examples of one command: nacoscope help COMMAND (help analyze)\nAll commands and options: nacoscope help all, or the manual page: man nacoscope", "某个命令的选项和示例：nacoscope help COMMAND（如 help analyze）\n全部命令和选项：nacoscope help all，或手册页：man nacoscope") }
  static var `otherCommands`: Bilingual { Bilingual("Other commands", "其他命令") }
  static var `epilogue`: Bilingual { Bilingual("Severities:\n  critical  lists were wrong or part of Nacos failed; it may be over by now\n  warning   services were affected, or can be\n  notice    usually harmless, but it may explain what you saw\n  info      background information\n\nExit status:\n  0    nothing at or above --fail-on\n  1    something is left to do, or a finding is at or above --fail-on\n  2    incomplete: some input was not read or recognised, or a name is unknown\n  64   wrong usage\n  70   a bug in nacoscope\n  130  interrupted", "级别：\n  critical  严重：实例列表有误或 Nacos 的部分功能失效；可能已经恢复\n  warning   警告：服务受到了或可能受到影响\n  notice    提示：通常无害，但可能解释你看到的现象\n  info      信息：背景信息\n\n退出状态：\n  0    没有达到或高于 --fail-on 级别的问题\n  1    有待处理事项，或有达到或高于 --fail-on 级别的发现\n  2    结果不完整：部分输入无法读取或识别，或找不到所给名称\n  64   用法错误\n  70   nacoscope 自身的缺陷\n  130  被中断") }
  static func `seeFormats`(says: Bilingual) -> Bilingual { Bilingual("\(says.en); 'help COMMAND' lists the formats", "\(says.zh)；可用的格式见 'help COMMAND'") }
  static func `repeats`(says: Bilingual) -> Bilingual { Bilingual("\(says.en); may be repeated", "\(says.zh)；可重复") }
  static var `more`: Bilingual { Bilingual("More: ", "更多：") }
  static var `usage`: Bilingual { Bilingual("Usage", "用法") }
  static var `commands`: Bilingual { Bilingual("Commands", "命令") }
  static var `examples`: Bilingual { Bilingual("Examples", "示例") }
  static var `manName`: Bilingual { Bilingual("NAME", "名称") }
  static var `manSynopsis`: Bilingual { Bilingual("SYNOPSIS", "概要") }
  static var `manDescription`: Bilingual { Bilingual("DESCRIPTION", "描述") }
  static var `manCommands`: Bilingual { Bilingual("COMMANDS", "命令") }
  static func `formats`(formats: Bilingual) -> Bilingual { Bilingual("Formats: \(formats.en).", "格式：\(formats.zh)。") }
  static var `manOptions`: Bilingual { Bilingual("OPTIONS", "选项") }
  static var `userCommands`: Bilingual { Bilingual("User Commands", "用户命令") }
}

enum UsageWords {
  static func `optionOrFile`(name: some CustomStringConvertible) -> Bilingual { Bilingual("unknown option '\(name)'; for a file or directory with that name, write './\(name)'", "未知选项 '\(name)'；若是文件或目录，请写 './\(name)'") }
  static func `unknownOption`(name: some CustomStringConvertible) -> Bilingual { Bilingual("unknown option '\(name)'", "未知选项 '\(name)'") }
  static func `foreignOption`(name: some CustomStringConvertible, commands: Bilingual) -> Bilingual { Bilingual("option '\(name)' works only with \(commands.en)", "选项 '\(name)' 只适用于 \(commands.zh)") }
  static func `missingValue`(option: some CustomStringConvertible, placeholder: some CustomStringConvertible) -> Bilingual { Bilingual("option '\(option)' needs a value: \(option) \(placeholder)", "选项 '\(option)' 缺少值：\(option) \(placeholder)") }
  static func `unexpectedValue`(option: some CustomStringConvertible, value: some CustomStringConvertible) -> Bilingual { Bilingual("option '\(option)' takes no value, but '\(value)' was given", "选项 '\(option)' 不带值，却给出了 '\(value)'") }
  static func `badValue`(option: some CustomStringConvertible, value: some CustomStringConvertible, expected: Bilingual) -> Bilingual { Bilingual("option '\(option)': '\(value)' is not \(expected.en)", "选项 '\(option)'：'\(value)' 无效，应为\(expected.zh)") }
  static func `refusedValue`(option: some CustomStringConvertible, value: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("option '\(option)': '\(value)' \(reason.en)", "选项 '\(option)'：'\(value)' \(reason.zh)") }
  static func `repeated`(option: some CustomStringConvertible) -> Bilingual { Bilingual("option '\(option)' was given twice; it takes one value", "选项 '\(option)' 给出了两次，但只能有一个值") }
  static func `unknownCommand`(word: some CustomStringConvertible) -> Bilingual { Bilingual("'\(word)' is neither a command nor a file or directory", "'\(word)' 既不是命令，也不是文件或目录") }
  static func `unknownVerb`(command: some CustomStringConvertible, verb: some CustomStringConvertible, verbs: Bilingual) -> Bilingual { Bilingual("'\(command) \(verb)' does not exist; the choices are \(verbs.en)", "没有 '\(command) \(verb)'，只有 \(verbs.zh)") }
  static func `missingOperand`(command: some CustomStringConvertible, operands: some CustomStringConvertible) -> Bilingual { Bilingual("missing argument; usage: nacoscope \(command) \(operands)", "缺少参数；用法：nacoscope \(command) \(operands)") }
  static func `emptyOperand`(command: some CustomStringConvertible, operands: some CustomStringConvertible) -> Bilingual { Bilingual("'\(command)' got an empty argument, perhaps from an unset variable; usage: nacoscope \(command) \(operands)", "'\(command)' 的参数是空字符串，可能是变量未设置：\(command) \(operands)") }
  static func `extraOperand`(command: some CustomStringConvertible, operand: some CustomStringConvertible) -> Bilingual { Bilingual("'\(command)' does not take '\(operand)'", "'\(command)' 不接受参数 '\(operand)'") }
  static func `conflict`(first: some CustomStringConvertible, second: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("'\(first)' and '\(second)' cannot be used together: \(reason.en)", "'\(first)' 与 '\(second)' 不能同时使用：\(reason.zh)") }
  static var `flag`: Bilingual { Bilingual("expected", "空") }
  static var `text`: Bilingual { Bilingual("a text", "文本") }
  static func `oneOf`(words: Bilingual) -> Bilingual { Bilingual("one of \(words.en)", " \(words.zh) 之一") }
  static func `numberFrom`(least: some CustomStringConvertible) -> Bilingual { Bilingual("a whole number from \(least)", "不小于 \(least) 的整数") }
  static func `numberBetween`(least: some CustomStringConvertible, most: some CustomStringConvertible) -> Bilingual { Bilingual("a whole number from \(least) to \(most)", " \(least) 到 \(most) 之间的整数") }
  static var `duration`: Bilingual { Bilingual("a duration such as 3, 0.5, 250ms, 15m", "时长，例如 3、0.5、250ms、15m") }
  static var `time`: Bilingual { Bilingual("a time such as '2026-05-20 21:24', 21:24, 15m, yesterday", "时间，例如 '2026-05-20 21:24'、21:24、15m、yesterday") }
  static func `pair`(shape: some CustomStringConvertible) -> Bilingual { Bilingual("of the form \(shape)", " \(shape) 的形式") }
}

extension OptionGroup {
  var words: Bilingual {
    switch self {
    case .output: Bilingual("Output", "输出")
    case .input: Bilingual("Input", "输入")
    case .filters: Bilingual("Filters", "筛选")
    case .following: Bilingual("Following", "持续跟踪")
    case .messages: Bilingual("Messages", "提示")
    case .setup: Bilingual("Setup", "安装")
    case .advanced: Bilingual("Advanced", "高级")
    }
  }
}
