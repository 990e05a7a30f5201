# The commands and options, in the order of the help. The parser, help, manual page and completions are generated from them.

# Shared texts, which the others include as {name}.
parts:
  source:
    en: 'SOURCE is [NODE=]LOCATION. LOCATION is a directory, a log file (plain or compressed), an archive (.tar.gz, .zip), or - for stdin. It can also be an address: ssh://HOST/PATH, k8s://NAMESPACE/POD[/PATH] or docker://CONTAINER[/PATH]. POD can end in *, or be a label or sts/NAME. nacos://HOST[:PORT][/CONTEXT] (or nacos+https://) asks every node what it lists, with the login in NACOS_USERNAME and NACOS_PASSWORD; trace and events do not take it. nacos+k8s://NAMESPACE/POD[:PORT][/CONTEXT] does the same through kubectl. Without a SOURCE, nacoscope reads what is piped in. In a directory, each subdirectory with the logs of a Nacos server is one node. File names do not matter, and rotated files count as one log. If kubectl, compose, stern or journald put the name of a pod or host before each line, each name is one node.'
    zh: 'SOURCE 的写法是 [NODE=]LOCATION。LOCATION 可以是目录、日志文件（无论是否压缩）、归档（.tar.gz、.zip），或 -，即标准输入。也可以是地址：ssh://HOST/PATH、k8s://NAMESPACE/POD[/PATH] 或 docker://CONTAINER[/PATH]；POD 可以以 * 结尾，也可以是标签或 sts/NAME。nacos://HOST[:PORT][/CONTEXT]（或 nacos+https://）会询问每个节点列出了什么，登录信息取自 NACOS_USERNAME 和 NACOS_PASSWORD；trace 和 events 不支持它。nacos+k8s://NAMESPACE/POD[:PORT][/CONTEXT] 通过 kubectl 做同样的事。没有 SOURCE 时读取管道传入的内容。目录中每个存放 Nacos 服务端日志的子目录是一个节点。文件名无关紧要，轮转出的多个文件视为一个日志。kubectl、compose、stern 或 journald 在行首写有 pod 或主机的名称时，每个名称是一个节点。'

# `says` is one line without a full stop; `details` appears below the usage line of the command's own help. `least` and `most` count
# operands; without `most` there may be any number. `formats` is what `--format` takes; the program adds the formats of reports.
commands:
  analyze:
    operands: 'SOURCE…'
    least: 1
    examples: ['incident/', 'incident/ orders', 'incident/ --since 15m -o report.html', 'node1=/logs/a node2=/logs/b node3=/logs/c']
    says: {en: 'read the logs and report what happened (the default command)', zh: '读取日志并报告发生了什么（默认命令）'}
    details:
      en: |-
        Reads the logs of all nodes and reports what is left to do, what happened, and why. A terminal gets the answer, which is short; a file or a pipe gets the full report. Add the name of a service, an IP, an ip:port or a node to see only that.

        {source}
      zh: |-
        读取所有节点的日志，报告还有什么待处理、发生了什么以及原因。在终端上显示简短的结论；写入文件或管道时输出完整报告。加上服务名、IP、ip:port 或节点名，则只显示与之相关的内容。

        {source}
  sync:
    operands: 'SOURCE… [WHAT]'
    least: 1
    formats: [txt, md, csv, json]
    examples: ['sync incident/', 'sync incident/ orders --over 1s', 'sync incident/ -o delays.csv']
    says: {en: 'show which changes reached which node late, worst first', zh: '列出哪些变更延迟到达了哪个节点，最严重的在前'}
    details:
      en: |-
        Measures how long each registration, offline, online and removal took to reach each node. Late changes are grouped by incident, the longest first. WHAT is a service, an IP, an ip:port or a node. Text and Markdown have the worst rows unless you add --all; CSV and JSON have all.

        Exit status: 1 if a change was late or never arrived, 2 if logs are missing or unreadable or nothing could be measured, else 0.

        {source}
      zh: |-
        测量每次注册、下线、上线和注销到达各节点的耗时。延迟的变更按故障分组，最久的在前。WHAT 是服务、IP、ip:port 或节点。文本和 Markdown 只列出最严重的几行，加上 --all 则全部列出；CSV 和 JSON 总是包含全部。

        退出状态：有变更延迟或始终未到达时为 1，日志缺失、无法读取或没有可测量的变更时为 2，否则为 0。

        {source}
  heartbeats:
    operands: 'SOURCE… [WHAT]'
    least: 1
    formats: [txt, md, csv, json]
    examples: ['heartbeats incident/', 'heartbeats incident/ 10.0.4.1:8080 --since 1h']
    says: {en: 'show the heartbeats that followed an offline or removal, and their effect', zh: '列出下线或注销之后的心跳及其影响'}
    details:
      en: |-
        Lists the offlines and removals after which the instance came back, stayed listed or still runs, and counts the others. Heartbeats count until the next request about the instance or its next process; they are in the access logs. A gRPC client sends none, so its row says how long its connection stayed open. WHAT is a service, an IP, an ip:port or the node that got the request. With WHAT or --all, text and Markdown list every offline; CSV and JSON have all.

        Exit status: 1 if an instance came back, 2 if logs are missing or unreadable, else 0.

        {source}
      zh: |-
        列出之后实例重新出现、仍留在列表中或仍在运行的下线和注销，其余的只计数。心跳记录在访问日志中，统计到针对该实例的下一个请求或下一个进程为止。gRPC 客户端不发送心跳，因此显示其连接保持了多久。WHAT 是服务、IP、ip:port 或收到请求的节点。指定 WHAT 或加上 --all 时，文本和 Markdown 列出每一次下线；CSV 和 JSON 总是包含全部。

        退出状态：有实例重新出现时为 1，日志缺失或无法读取时为 2，否则为 0。

        {source}
  status:
    operands: 'SOURCE… [WHAT]'
    least: 1
    formats: [txt, md, json]
    examples: ['status nacos://nacos.example', 'status /logs --service orders --watch', 'status /logs 10.0.4.1 --expect offline']
    says: {en: 'show which nodes and consumers list which instances now', zh: '显示各节点和消费者当前列出了哪些实例'}
    details:
      en: |-
        Shows the state at the end of the logs or at --until, or with nacos:// what the nodes answer now. It lists the instances that are offline, unhealthy, of weight 0 or disputed. With WHAT (a service, an IP or an ip:port), --service or --all it lists every match. It also reads saved or pasted responses of 'curl …/instance/list'.

        Exit status: 1 if nodes or consumers disagree, 2 if some input cannot be read or nothing matches, else 0. With --expect: 0 if the instance has that state everywhere, 1 if not yet, 2 if the logs or the nodes cannot show it.

        {source}
      zh: |-
        显示日志结束时（或 --until 时）的状态，或使用 nacos:// 时各节点当前的应答，列出已下线、不健康、权重为 0 或状态不一致的实例。给出 WHAT（服务、IP 或 ip:port）、--service 或 --all 时列出所有匹配的实例。也可读取保存或粘贴的 'curl …/instance/list' 响应。

        退出状态：节点或消费者不一致时为 1，部分输入无法读取或没有匹配的实例时为 2，否则为 0。指定 --expect 时：实例处处都是该状态为 0，尚未达到为 1，无法判断为 2。

        {source}
  follow:
    operands: 'SOURCE…'
    least: 1
    examples: ['follow /logs', 'follow /logs --state state/ --alert @chat.yml']
    says: {en: 'watch the logs and report new findings', zh: '持续跟踪日志，报告新的发现'}
    details:
      en: |-
        Reads the existing logs, then waits for new lines. It prints each operation and each incident, and says when an incident gets worse or heals. It keeps the files of -o up to date. It stops on Ctrl-C, or when all sources are pipes and have ended. Remote logs are copied to TMPDIR, up to NACOSCOPE_MIRROR_MIB per node (default: 2048).

        {source}
      zh: |-
        读完已有日志后继续等待新的日志：输出每次操作和每起故障，故障加重或恢复时再次输出。-o 指定的文件保持更新。按 Ctrl-C 结束；若所有来源都是管道，则随其结束。远程日志会复制到 TMPDIR，每个节点的上限为 NACOSCOPE_MIRROR_MIB（默认 2048）。

        {source}
  trace:
    operands: 'WHAT SOURCE…'
    least: 2
    examples: ['trace 10.0.4.1:8080 incident/', 'trace incident/ orders', 'trace 07:12 incident/']
    says: {en: 'show the log lines of all nodes about one instance, service, client or minute', zh: '列出某个实例、服务、客户端或某一分钟在所有节点上的日志'}
    details:
      en: |-
        WHAT is an IP (of an instance, a client, a node or a caller), an ip:port, a service, a group, a client id, the name of a node or a minute. Write a minute in the time of the logs: '2026-05-20 21:24', or 21:24 for every day. WHAT can also come last. If no event matches WHAT, trace searches the text of all lines. The result is plain text.

        {source}
      zh: |-
        WHAT 是 IP（实例、客户端、节点或请求方）、ip:port、服务、分组、客户端 id、节点名，或某一分钟，写法与日志相同：'2026-05-20 21:24'，或每天的 21:24。WHAT 也可以写在最后。没有相关事件时，在所有日志行中查找。结果为纯文本。

        {source}
  events:
    operands: 'SOURCE…'
    least: 1
    formats: [jsonl, csv, sqlite]
    examples: ['events incident/ -o events.db', 'events incident/ --about 10.0.4.1:8080']
    says: {en: 'export the parsed events as JSON lines, CSV or SQLite', zh: '把解析后的事件导出为 JSON 行、CSV 或 SQLite'}
    details:
      en: |-
        Exports the events of all nodes, sorted by corrected time. Heartbeats, list reads and routine requests between nodes are only counted; add --routine to export them too. SQLite needs a file: -o events.db.

        {source}
      zh: |-
        按修正后的时间顺序导出所有节点的事件。心跳、列表读取和节点之间的例行请求只计数；加上 --routine 则一并导出。SQLite 需要指定文件：-o events.db。

        {source}
  collect:
    operands: 'SOURCE…'
    least: 1
    examples: ['collect ''k8s://prod/nacos-*'' -o logs.tar.gz', 'collect incident/ -o logs.tar.gz']
    says: {en: 'keep the logs of all nodes in one archive', zh: '把所有节点的日志保存为一个归档'}
    details:
      en: |-
        Writes the logs into the .tar.gz file of -o, with one directory per node, the answers of a nacos:// source, and a manifest. 'nacoscope FILE.tar.gz' reads it. Known forms of passwords and tokens are removed unless you add --no-redact, and only you can read the file.

        {source}
      zh: |-
        把日志写入 -o 指定的 .tar.gz 文件，每个节点一个目录，并附 nacos:// 来源的应答和清单。可用 'nacoscope FILE.tar.gz' 读取。已知形式的密码和令牌会被去除（加上 --no-redact 则保留），且该文件仅你本人可读。

        {source}
  explain:
    operands: 'LINE|FILE:LINE|-'
    least: 1
    formats: [txt, jsonl]
    examples: ['explain ''no available server''', 'explain node1/naming-server.log:812']
    says: {en: 'explain what a log line means and what to do', zh: '解释某行日志的含义，并给出建议'}
    details:
      en: 'Give a pasted line, FILE:LINE, a whole FILE, or - for stdin. Explain removes what grep, kubectl, docker, journald, a prompt or quotes added to the line, and says what it removed. A stack trace belongs to the line above it. Several words that are not file names count as one line.'
      zh: '可以给出粘贴的一行、FILE:LINE、整个文件，或 -，即标准输入。grep、kubectl、docker、journald、提示符或引号加在行上的内容会被去掉并指明。堆栈属于它上方的日志行。不是文件名的多个词视为一行。'
  verify:
    operands: 'REPORT'
    least: 1
    most: 1
    formats: [txt, md, html, json]
    examples: ['verify report.json --root /backup/incident']
    says: {en: 'check that the log lines cited in a report still exist', zh: '核对报告引用的日志行是否仍然存在'}
    details:
      en: |-
        REPORT is a JSON report (-o report.json) of any release, or - for stdin. Verify looks for the logs in their original place, then below the current directory and the directory of the report. It also finds lines in rotated, renamed and compressed files.

        Exit status: 0 if all lines are unchanged, 1 if some changed, 2 if some are missing or cannot be checked.
      zh: |-
        REPORT 是任一版本生成的 JSON 报告（-o report.json），或 -，即标准输入。先在原来的位置查找日志文件，再到当前目录和报告所在目录中查找。文件已轮转、改名或压缩也能找到。

        退出状态：0 全部一致，1 部分已改变，2 部分已不存在或无法核对。
  diff:
    operands: 'OLD NEW'
    least: 2
    most: 2
    formats: [txt, md, html, json]
    examples: ['diff before.json after.json']
    says: {en: 'compare two JSON reports: is the problem over?', zh: '比较两份 JSON 报告：问题是否已恢复'}
    details:
      en: |-
        OLD and NEW are JSON reports (-o report.json); one of them may be - for stdin. The first line says whether the problem is over. Then come the findings that are new, worse, healed or no longer reported. The logs of NEW should begin before the problem did, or it may be missed.

        Exit status: 1 if a finding at or above --fail-on is new, worse or back, else 0. With -q, diff prints nothing unless you give --format or -o.
      zh: |-
        OLD 和 NEW 是 JSON 报告（-o report.json），其中一个可以是 -，即标准输入。第一行说明是否已恢复，随后列出新出现、加重、恢复和不再出现的发现。新报告的日志应包含问题开始之前的内容，否则可能漏掉它。

        退出状态：有达到或高于 --fail-on 级别的发现新出现、加重或再次出现时为 1，否则为 0。指定 -q 且没有 --format 和 -o 时，不输出任何内容。
  fleet:
    operands: 'REPORT…'
    least: 1
    formats: [txt, md, html, json]
    examples: ['fleet reports/ -o fleet.html']
    says: {en: 'show which of many clusters need attention, worst first', zh: '列出多个集群中哪些需要处理，最严重的在前'}
    details:
      en: |-
        REPORT is the JSON report of one cluster (-o report.json), a directory of such reports, or - for several reports on stdin. The name of a cluster comes from its report, else from the file name. For report.json it comes from the directory name. If a directory has no reports, fleet analyses the logs in it, each cluster separately.

        Exit status: 1 if a cluster has a task or a finding at or above --fail-on, 2 if a report could not be read, else 0.
      zh: |-
        REPORT 是某个集群的 JSON 报告（-o report.json）、存放这类报告的目录，或 -，即标准输入中的多份报告。集群名称取自报告，否则取自文件名；文件名为 report.json 时取自目录名。目录中没有报告时，逐个分析其中各集群的日志。

        退出状态：有集群存在达到或高于 --fail-on 级别的待处理事项或发现时为 1，有报告无法读取时为 2，否则为 0。
  mcp:
    operands: 'DIR…'
    least: 1
    examples: ['mcp /incident']
    says: {en: 'answer an AI assistant about the logs in these directories', zh: '供 AI 助手查询这些目录中的日志'}
    details:
      en: 'Runs a server of the Model Context Protocol on stdin and stdout, with the tools analyze, trace, status, sync, heartbeats and explain. It opens no port and changes nothing. It reads only these directories, and follows no links in them. A DIR can also be a nacos:// address, which analyze and status may then ask.'
      zh: '在标准输入输出上运行 Model Context Protocol 服务，提供 analyze、trace、status、sync、heartbeats 和 explain 六个工具。不监听端口，不做任何修改；只读取这些目录，且不跟随其中的链接。DIR 也可以是 nacos:// 地址，analyze 和 status 便可向它询问。'
  patterns list:
    least: 0
    most: 0
    examples: ['patterns']
    says: {en: 'list the known log patterns', zh: '列出已知的日志模式'}
  patterns show:
    operands: 'ID'
    least: 1
    most: 1
    examples: ['patterns show access.v1.raft-ops']
    says: {en: 'show one pattern: its expression, meaning, source and samples', zh: '显示一个模式：表达式、含义、在 Nacos 中的出处和样例'}
  patterns check:
    operands: '[FILE…]'
    least: 0
    examples: ['patterns check mine.yml']
    says: {en: 'test the built-in patterns and your own against their samples', zh: '用样例验证内置模式和自定义模式'}
  rules list:
    least: 0
    most: 0
    examples: ['rules']
    says: {en: 'list the rules and the other kinds of problem', zh: '列出所有规则和其他问题类型'}
  rules show:
    operands: 'ID'
    least: 1
    most: 1
    examples: ['rules show sync-delay', 'rules show port-closed']
    says: {en: 'explain a rule and its limits, or any name in [brackets]', zh: '解释一条规则及其阈值，或任何 [方括号] 中的名称'}
  help:
    operands: '[COMMAND]'
    least: 0
    examples: ['help follow', 'help all', 'help --man | man -l -']
    says: {en: 'show help', zh: '显示帮助'}

# By their group in help. `takes` is a `OptionValueKind` with its placeholder or its words; without it the option is a flag. Without
# `commands` every command knows it. `says` is one sentence without a full stop.
options:
  output:
    output:
      short: o
      takes: {text: 'FILE'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect, verify, diff, fleet]
      says: {en: 'write to FILE instead of stdout; its extension selects the format', zh: '写入该文件而不是标准输出；格式由扩展名决定'}
    force:
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect, verify, diff, fleet]
      says:
        en: 'let -o overwrite any file except a log (default: only an earlier result of the same kind)'
        zh: '允许 -o 覆盖日志以外的任何文件（默认只覆盖此前写出的同类结果）'
    format:
      takes: {choice: [jsonl, csv, sqlite]}
      commands: [analyze, status, sync, heartbeats, follow, events, explain, verify, diff, fleet]
      says: {en: 'the format of stdout, and of files without a known extension', zh: '标准输出的格式，也用于扩展名不表明格式的文件'}
    appendix:
      commands: [analyze, follow]
      says: {en: 'add all findings, operations and sync times to the report', zh: '在报告中附上全部发现、操作和同步耗时'}
    brief:
      commands: [analyze, follow]
      says: {en: 'write the answer instead of the report; with --format json, for programs', zh: '输出结论而不是报告；与 --format json 同用时供程序读取'}
    lang:
      takes: {language: [en, zh]}
      says:
        en: 'the language of reports, help and messages (default: from LC_ALL, LC_MESSAGES or LANG)'
        zh: '报告、帮助和提示的语言（默认取自 LC_ALL、LC_MESSAGES 或 LANG）'
    fail-on:
      takes: {choice: [info, notice, warning, critical, never]}
      commands: [analyze, follow, diff, fleet]
      says:
        en: 'exit with 1 if a task or a finding is at least this severe (default: warning)'
        zh: '有待处理事项或发现达到该级别时，退出状态为 1（默认 warning）'
    ignore-healed:
      commands: [analyze, follow, fleet]
      says: {en: 'do not exit with 1 for problems that are over', zh: '已恢复的问题不使退出状态为 1'}
    expect:
      takes: {choice: [offline, online]}
      commands: [status]
      says: {en: 'exit with 0 only if the instance has this state everywhere', zh: '仅当实例处处都是该状态时，退出状态才为 0'}
    settle:
      takes: {duration: 'SECONDS'}
      commands: [status]
      says: {en: 'the state of --expect must have held this long', zh: '--expect 的状态必须已持续这么久'}
    mask:
      takes: {choice: [addresses]}
      commands: [analyze, status, sync, heartbeats, follow, trace, events, explain]
      says: {en: 'replace addresses and host names with consistent pseudonyms', zh: '用代号代替地址和主机名，代号处处一致'}
    redact:
      negatable: true
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect, explain]
      says:
        en: 'keep tokens, passwords and secrets in cited lines and collected logs'
        zh: '在引用和收集的日志中保留令牌、密码和密钥'
  input:
    cluster:
      takes: {text: 'FILE'}
      commands: [analyze, status, sync, heartbeats, follow, collect]
      says:
        en: 'read the name and the nodes of the cluster from a YAML file, instead of SOURCE'
        zh: '用 YAML 文件代替 SOURCE，写明集群名称和节点'
    context:
      takes: {text: 'NAME'}
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect]
      says: {en: 'the context of kubectl (default: the current one)', zh: 'kubectl 的上下文（默认为当前上下文）'}
    container:
      takes: {text: 'NAME'}
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect]
      says: {en: 'the container with the logs (default: nacos, then the others)', zh: '日志所在的容器（默认先试 nacos，再试其他容器）'}
    zone:
      takes: {text: '[NODE=]ZONE'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, trace, events]
      says:
        en: 'the time zone of the logs of one node, or of all: Asia/Shanghai, UTC, +08:00'
        zh: '某个节点或所有节点的日志所用的时区：Asia/Shanghai、UTC、+08:00'
    namespace:
      takes: {text: 'ID'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, collect]
      says:
        en: 'with nacos://, also ask for this namespace, which was never created in the console'
        zh: '使用 nacos:// 时，另外查询这个未在控制台创建的命名空间'
    only-namespace:
      takes: {text: 'ID'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, collect]
      says: {en: 'with nacos://, ask only for this namespace', zh: '使用 nacos:// 时，只查询这个命名空间'}
    member:
      takes: {text: 'HOST:PORT'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, collect]
      says: {en: 'with nacos://, ask this member even if the cluster does not name it', zh: '使用 nacos:// 时，即使集群没有给出该成员也询问它'}
    exclude-member:
      takes: {text: 'HOST:PORT'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, collect]
      says: {en: 'with nacos://, do not ask this member, which is retired', zh: '使用 nacos:// 时，不询问这个已退役的成员'}
    root:
      takes: {text: 'DIR'}
      commands: [verify]
      says: {en: 'look for the logs in this directory', zh: '在此目录中查找日志'}
  filters:
    about:
      takes: {text: 'WHAT'}
      commands: [analyze, status, sync, heartbeats, events]
      says:
        en: 'only one service, IP, ip:port, application or client id; for analyze, sync and heartbeats also a node, for events also a minute'
        zh: '只看某个服务、IP、ip:port、应用或客户端 id；analyze、sync 和 heartbeats 也可写节点，events 也可写某一分钟'
    service:
      takes: {text: 'NAME'}
      commands: [analyze, status]
      says: {en: 'only the instances of this service: NAME or GROUP@@NAME', zh: '只看该服务的实例：NAME 或 GROUP@@NAME'}
    incident:
      takes: {integer: 'N', least: 1, most: 1000000}
      commands: [analyze]
      says: {en: 'only the incident with this number', zh: '只看该序号的故障'}
    all:
      commands: [analyze, status, sync, heartbeats]
      says: {en: 'all tasks and incidents, without evidence; for status, sync and heartbeats, all rows', zh: '列出全部事项和故障，不含证据；status、sync 和 heartbeats 则列出所有行'}
    over:
      takes: {duration: 'DURATION'}
      commands: [sync, follow]
      says:
        en: 'list each change that takes longer to reach a node: 1s, 500ms (default of sync: what is normal for the version)'
        zh: '列出到达某个节点的耗时超过该时长的变更：1s、500ms（sync 默认为该版本的正常时长）'
    since:
      takes: {time: 'TIME'}
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect]
      says:
        en: 'start at TIME: ''2026-05-20 21:24'' or 21:24 (in the time of the logs), 2026-05-20T21:24:00+08:00, 15m (before the logs end), today, yesterday'
        zh: '从此时间开始：''2026-05-20 21:24'' 或 21:24（与日志中的写法相同）、2026-05-20T21:24:00+08:00、15m（日志结束前 15 分钟）、today、yesterday'
    until:
      takes: {time: 'TIME'}
      commands: [analyze, status, sync, heartbeats, follow, trace, events]
      says: {en: 'stop at TIME', zh: '到此时间为止'}
    node:
      takes: {text: 'NODE'}
      repeats: true
      commands: [events]
      says: {en: 'only the events of this node', zh: '只导出该节点的事件'}
    only:
      takes: {text: 'RULE'}
      repeats: true
      commands: [analyze, follow]
      says: {en: 'show only the findings of this rule, of any severity', zh: '只显示这条规则的发现，不论严重程度'}
    skip:
      takes: {text: 'RULE'}
      repeats: true
      commands: [analyze, follow]
      says: {en: 'skip this rule', zh: '跳过这条规则'}
    known:
      takes: {text: 'FILE'}
      commands: [analyze, follow]
      says:
        en: 'known issues, which are listed separately and raise no alerts: a YAML list with the keys rule, about, until, because'
        zh: '已知问题，单独列出且不再告警：YAML 列表，每项有 rule、about、until、because'
  following:
    state:
      takes: {text: 'DIR'}
      commands: [follow]
      says: {en: 'remember reported findings in DIR, so that a restart does not repeat them', zh: '在此目录记录已报告的发现，重启后不再重复报告'}
    from:
      takes: {choice: [start, now]}
      commands: [follow]
      says:
        en: 'now: report only new findings (default: start, which also sums up the existing logs)'
        zh: 'now：只报告新的发现（默认 start：也简要报告日志中已有的内容）'
    alert:
      takes: {text: 'WHERE'}
      repeats: true
      commands: [follow]
      says:
        en: 'send alerts to exec:COMMAND, https://…, or @FILE (YAML with the keys preset, address, secret)'
        zh: '把告警发送到 exec:COMMAND、https://…，或 @FILE（YAML，写明 preset、address、secret）'
    retention:
      takes: {duration: 'DURATION'}
      commands: [follow]
      says:
        en: 'forget problems that are over and instances that are gone after this long (default: 24h, at least 1h)'
        zh: '已结束的问题和已消失的实例在这么久之后被丢弃（默认 24h，至少 1h）'
    until-idle:
      takes: {duration: 'SECONDS'}
      commands: [follow]
      says: {en: 'exit after SECONDS without new lines', zh: '这么久没有新日志后退出'}
    interval:
      takes: {duration: 'SECONDS'}
      commands: [status, follow]
      says: {en: 'with nacos://, follow and --watch read the registry this often (default: 15s)', zh: '使用 nacos:// 时，follow 和 --watch 每隔这么久读取一次注册表（默认 15s）'}
    watch:
      commands: [status]
      says: {en: 'show nodes, instances, tasks and operations on a live screen; q quits', zh: '全屏实时显示节点、实例、待办事项和操作；按 q 退出'}
    timeout:
      takes: {duration: 'SECONDS'}
      commands: [status]
      says: {en: 'wait until --expect holds, at most this long', zh: '等待直到满足 --expect，最多等待这么久'}
  messages:
    progress:
      takes: {choice: [auto, always, never]}
      commands: [analyze, status, sync, heartbeats, follow, trace, events, collect]
      says: {en: 'show progress on stderr (default: auto, on a terminal)', zh: '在标准错误输出上显示进度（默认 auto：仅在终端上）'}
    color:
      takes: {choice: [auto, always, never]}
      says: {en: 'use colours (default: auto, on a terminal unless NO_COLOR is set)', zh: '使用颜色（默认 auto：仅在终端上，且未设置 NO_COLOR）'}
    quiet:
      short: q
      says: {en: 'write only errors to stderr', zh: '标准错误输出上只写错误'}
    verbose:
      short: v
      says: {en: 'list on stderr commands run, logs read and how errors were judged', zh: '在标准错误输出上列出运行了哪些命令、读取了哪些日志、错误如何判定'}
    version:
      short: V
      says: {en: 'show the versions of nacoscope and PCRE2', zh: '显示 nacoscope 和 PCRE2 的版本'}
    help:
      short: h
      says: {en: 'show help: -h on one screen, --help with more', zh: '显示帮助：-h 为一屏的简要帮助，--help 更详细'}
  setup:
    man:
      commands: [help]
      says: {en: 'print the manual page', zh: '输出手册页'}
    completions:
      takes: {choice: [bash, zsh, fish]}
      commands: [help]
      says:
        en: 'print the completion script: source <(nacoscope help --completions bash)'
        zh: '输出命令补全脚本：source <(nacoscope help --completions bash)'
  advanced:
    layout:
      takes: {text: 'FILE'}
      commands: [analyze, status, sync, heartbeats, follow, trace, events, explain, verify]
      says:
        en: 'custom log formats, if they are not detected: a YAML file with logback or Tomcat patterns'
        zh: '自定义日志格式，仅在无法自动识别时需要：YAML 文件，列出 logback 或 Tomcat 的格式串'
    patterns:
      takes: {text: 'PATH'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, trace, events, explain, patterns]
      says:
        en: 'load your own patterns from a file, or from all files of a directory; a pattern with ''override: true'' replaces an earlier one'
        zh: '从一个文件或一个目录的所有文件中加载自定义模式；写有 ''override: true'' 的模式会替换先加载的同名模式'
    limit:
      takes: {pair: 'RULE.KEY=VALUE'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow]
      says: {en: 'change a limit of a rule; ''rules show RULE'' lists them', zh: '修改规则的阈值；可用 ''rules show RULE'' 查看'}
    clock:
      takes: {pair: 'NODE=OFFSET'}
      repeats: true
      commands: [analyze, status, sync, heartbeats, follow, trace, events]
      says: {en: 'how far the clock of a node is ahead: node2=+1.5s, node3=-200ms', zh: '该节点的时钟快了多少：node2=+1.5s、node3=-200ms'}
    wait:
      takes: {duration: 'SECONDS'}
      commands: [analyze, status, sync, heartbeats, follow, trace, events]
      says: {en: 'wait for late log lines (default: 12 s for access logs, 3 s for others)', zh: '等待迟到日志行的时长（默认访问日志 12 秒，其他日志 3 秒）'}
    log:
      takes: {text: 'LOG'}
      commands: [events, explain]
      says:
        en: 'the log that the lines come from, such as naming-server or access; see ''patterns list'''
        zh: '日志行来自哪个日志，例如 naming-server、access；名称见 ''patterns list'''
    kind:
      takes: {text: 'KIND'}
      repeats: true
      commands: [events]
      says: {en: 'only events of this kind, such as register, push or raft-leader', zh: '只导出这一类事件，例如 register、push、raft-leader'}
    routine:
      commands: [events]
      says: {en: 'also export heartbeats, list reads and routine requests between nodes', zh: '也导出心跳、列表读取和节点之间的例行请求'}
    threads:
      takes: {integer: 'N', least: 1, most: 64}
      commands: [analyze, status, sync, heartbeats, trace, events]
      says:
        en: 'the number of threads; it does not change the result (default: 2, or 1 on one core)'
        zh: '线程数，不影响结果（默认 2，只有一个核时为 1）'
    complete:
      commands: [help]
      says: {en: 'list the completions of the last word after --; the completion scripts use this', zh: '列出 -- 之后最后一个词的补全候选；供补全脚本使用'}

# Our commands and options, each with the names that other programs use for it.
synonyms:
  follow: [tail, watch, monitor, '-f', '--follow', '--watch']
  analyze: [report, check, run, scan]
  trace: [grep, search, find]
  sync: [delays, lag]
  heartbeats: [beats]
  events: [export]
  diff: [compare]
  explain: [why]
  '--version': [version]
  'help --man': [man]
  'help --completions bash': [completion]
  '--about': ['--service', '--instance', '--ip', '--node', '--filter', '--grep']
  '--since': ['--after', '--last', '--start']
  '--until': ['--before', '--to', '--end']
  '--zone': ['--timezone', '--tz']
  '--lang': ['--language']
  '--color never': ['--no-color']
  '--format txt': ['--full']
  '--brief': ['--short', '--summary']
  '--quiet': ['--silent']
