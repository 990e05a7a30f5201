# Help, and messages about the command line.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` select one language of a bilingual argument.

# The general help and the manual page.
HelpWords:
  says: {en: 'reads Nacos logs and explains what happened to an instance, and why', zh: '读取 Nacos 集群的日志，说明某个实例发生了什么，以及为什么'}
  summary:
    en: |2-
        nacoscope analyze DIR             what happened, why, and what is left to do
        nacoscope sync DIR                which changes reached which node late
        nacoscope heartbeats DIR          heartbeats after an offline or removal
        nacoscope status DIR              which node lists which instance now
        nacoscope follow DIR              watch the logs and send alerts
        nacoscope trace 10.0.4.1 DIR      show its log lines from all nodes

      DIR has one subdirectory per node. It can also be an archive, ssh://HOST/PATH, k8s://NAMESPACE/POD or, without logs, nacos://HOST. 'analyze' is the default:

        nacoscope DIR orders              only one service, instance, IP or node
        nacoscope DIR --since 15m         only a period; also --until 21:24
        nacoscope DIR --all               every task and incident, without evidence
        nacoscope DIR -o report.md        write the report (or .html .json)
        nacoscope DIR --brief --lang zh   the answer into a pipe; in Chinese
        cat nacos.log | nacoscope         read a pipe
    zh: |2-
        nacoscope analyze DIR             发生了什么、为什么、还有什么待处理
        nacoscope sync DIR                哪些变更延迟到达了哪个节点
        nacoscope heartbeats DIR          下线或注销之后的心跳
        nacoscope status DIR              各节点当前列出了哪些实例
        nacoscope follow DIR              持续跟踪日志并发送告警
        nacoscope trace 10.0.4.1 DIR      列出它在所有节点上的日志

      DIR 的每个子目录是一个节点；也可以换成归档、ssh://HOST/PATH、k8s://NAMESPACE/POD，没有日志时用 nacos://HOST。'analyze' 可以省略：

        nacoscope DIR orders              只看某个服务、实例、IP 或节点
        nacoscope DIR --since 15m         只看一段时间；另有 --until 21:24
        nacoscope DIR --all               全部待处理事项和故障，不含证据
        nacoscope DIR -o report.md        生成报告（或 .html .json）
        nacoscope DIR --brief --lang en   管道中也输出结论；使用英文
        cat nacos.log | nacoscope         读取管道
  moreThanShort:
    en: 'More: nacoscope --help, nacoscope help COMMAND, man nacoscope'
    zh: '更多：nacoscope --help、nacoscope help COMMAND、man nacoscope'
  moreThanOverview:
    en: |-
      The options and examples of one command: nacoscope help COMMAND (help analyze)
      All commands and options: nacoscope help all, or the manual page: man nacoscope
    zh: |-
      某个命令的选项和示例：nacoscope help COMMAND（如 help analyze）
      全部命令和选项：nacoscope help all，或手册页：man nacoscope
  otherCommands: {en: 'Other commands', zh: '其他命令'}
  epilogue:
    en: |-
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
    zh: |-
      级别：
        critical  严重：实例列表有误或 Nacos 的部分功能失效；可能已经恢复
        warning   警告：服务受到了或可能受到影响
        notice    提示：通常无害，但可能解释你看到的现象
        info      信息：背景信息

      退出状态：
        0    没有达到或高于 --fail-on 级别的问题
        1    有待处理事项，或有达到或高于 --fail-on 级别的发现
        2    结果不完整：部分输入无法读取或识别，或找不到所给名称
        64   用法错误
        70   nacoscope 自身的缺陷
        130  被中断
  seeFormats: {en: '{says.en}; ''help COMMAND'' lists the formats', zh: '{says.zh}；可用的格式见 ''help COMMAND'''}
  repeats: {en: '{says.en}; may be repeated', zh: '{says.zh}；可重复'}
  more: {en: 'More: ', zh: '更多：'}
  usage: {en: 'Usage', zh: '用法'}
  commands: {en: 'Commands', zh: '命令'}
  examples: {en: 'Examples', zh: '示例'}
  manName: {en: 'NAME', zh: '名称'}
  manSynopsis: {en: 'SYNOPSIS', zh: '概要'}
  manDescription: {en: 'DESCRIPTION', zh: '描述'}
  manCommands: {en: 'COMMANDS', zh: '命令'}
  formats: {en: 'Formats: {formats.en}.', zh: '格式：{formats.zh}。'}
  manOptions: {en: 'OPTIONS', zh: '选项'}
  userCommands: {en: 'User Commands', zh: '用户命令'}

# Errors in the command line.
UsageWords:
  optionOrFile:
    en: 'unknown option ''{name}''; for a file or directory with that name, write ''./{name}'''
    zh: '未知选项 ''{name}''；若是文件或目录，请写 ''./{name}'''
  unknownOption: {en: 'unknown option ''{name}''', zh: '未知选项 ''{name}'''}
  foreignOption: {en: 'option ''{name}'' works only with {commands.en}', zh: '选项 ''{name}'' 只适用于 {commands.zh}'}
  missingValue:
    en: 'option ''{option}'' needs a value: {option} {placeholder}'
    zh: '选项 ''{option}'' 缺少值：{option} {placeholder}'
  unexpectedValue:
    en: 'option ''{option}'' takes no value, but ''{value}'' was given'
    zh: '选项 ''{option}'' 不带值，却给出了 ''{value}'''
  badValue: {en: 'option ''{option}'': ''{value}'' is not {expected.en}', zh: '选项 ''{option}''：''{value}'' 无效，应为{expected.zh}'}
  refusedValue: {en: 'option ''{option}'': ''{value}'' {reason.en}', zh: '选项 ''{option}''：''{value}'' {reason.zh}'}
  repeated: {en: 'option ''{option}'' was given twice; it takes one value', zh: '选项 ''{option}'' 给出了两次，但只能有一个值'}
  unknownCommand: {en: '''{word}'' is neither a command nor a file or directory', zh: '''{word}'' 既不是命令，也不是文件或目录'}
  unknownVerb:
    en: '''{command} {verb}'' does not exist; the choices are {verbs.en}'
    zh: '没有 ''{command} {verb}''，只有 {verbs.zh}'
  missingOperand: {en: 'missing argument; usage: nacoscope {command} {operands}', zh: '缺少参数；用法：nacoscope {command} {operands}'}
  emptyOperand:
    en: '''{command}'' got an empty argument, perhaps from an unset variable; usage: nacoscope {command} {operands}'
    zh: '''{command}'' 的参数是空字符串，可能是变量未设置：{command} {operands}'
  extraOperand: {en: '''{command}'' does not take ''{operand}''', zh: '''{command}'' 不接受参数 ''{operand}'''}
  conflict:
    en: '''{first}'' and ''{second}'' cannot be used together: {reason.en}'
    zh: '''{first}'' 与 ''{second}'' 不能同时使用：{reason.zh}'
  flag: {en: 'expected', zh: '空'}
  text: {en: 'a text', zh: '文本'}
  oneOf: {en: 'one of {words.en}', zh: ' {words.zh} 之一'}
  numberFrom: {en: 'a whole number from {least}', zh: '不小于 {least} 的整数'}
  numberBetween: {en: 'a whole number from {least} to {most}', zh: ' {least} 到 {most} 之间的整数'}
  duration: {en: 'a duration such as 3, 0.5, 250ms, 15m', zh: '时长，例如 3、0.5、250ms、15m'}
  time: {en: 'a time such as ''2026-05-20 21:24'', 21:24, 15m, yesterday', zh: '时间，例如 ''2026-05-20 21:24''、21:24、15m、yesterday'}
  pair: {en: 'of the form {shape}', zh: ' {shape} 的形式'}

# The titles under which help lists options.
extension OptionGroup:
  output: {en: 'Output', zh: '输出'}
  input: {en: 'Input', zh: '输入'}
  filters: {en: 'Filters', zh: '筛选'}
  following: {en: 'Following', zh: '持续跟踪'}
  messages: {en: 'Messages', zh: '提示'}
  setup: {en: 'Setup', zh: '安装'}
  advanced: {en: 'Advanced', zh: '高级'}
