# Messages of the commands.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Remarks and errors of the commands.
RunWords:
  unknownIncident: {en: 'there is no incident {number}: this input has {count}', zh: '没有第 {number} 起故障：这些输入中共有 {count} 起'}
  hiddenIncident: {en: 'the other filters leave nothing of incident {number}', zh: '第 {number} 起故障已被其他筛选条件排除'}
  unknownSubject:
    en: 'nothing is named ''{about}'': no file or directory, and no instance, finding or operation in the selected input'
    zh: '找不到 ''{about}''：没有该文件或目录，所选输入中也没有与它有关的实例、发现或操作'
  maybeServer: {en: 'To ask a running server, write nacos://HOST', zh: '如需询问运行中的服务端，请写 nacos://HOST'}
  findSubject:
    en: 'No report was written. ''nacoscope status SOURCE --all'' lists the instances; ''nacoscope trace SOURCE WHAT'' searches all log lines.'
    zh: '未写出报告。''nacoscope status SOURCE --all'' 列出所有实例；''nacoscope trace SOURCE WHAT'' 在所有日志行中查找。'
  fullReport: {en: "\nFull report: add -o report.html or --format txt", zh: "\n完整报告：加上 -o report.html 或 --format txt"}
  leftUnchanged: {en: 'nothing was read, so {file} was left unchanged', zh: '未读取到任何内容，{file} 保持不变'}
  logRead:
    en: '{node} {log}: {files} files, {bytes} bytes, {records} records, {matched} matched, {known} known, {unmatched} unmatched'
    zh: '{node} {log}：{files} 个文件，{bytes} 字节，{records} 条记录，{matched} 条匹配，{known} 条已知，{unmatched} 条未识别'
  errorDecision:
    en: '{node} error {pattern} ×{records}: {disposition}, by rule {rule}'
    zh: '{node} 错误 {pattern} ×{records}：{disposition}，依据规则 {rule}'
  notRead: {en: 'not read: {file}, {code}, {bytes} bytes', zh: '未读取：{file}：{reason}'}
  stoppedEarly: {en: 'stopped before all logs were read, so no report was written', zh: '在读完已有日志之前被停止：未写出报告'}
  noEvent: {en: 'no event matches ''{words}''', zh: '没有符合 ''{words}'' 的事件'}
  routine:
    en: 'not exported: {beats} heartbeats, {reads} list reads, {requests} routine requests between nodes; add --routine to export them'
    zh: '未写出：{beats} 次心跳、{reads} 次列表读取、{requests} 次服务端之间的例行请求；--routine 会一并写出'
  noReports: {en: 'contains no JSON report and no logs', zh: '没有 JSON 报告，也没有日志'}
  unlisted: {en: 'cannot be listed', zh: '无法列出'}
  unread: {en: 'cannot be read: {message}', zh: '无法读取：{message}'}
  noCommand: {en: 'there is no command ''{name}''', zh: '没有名为 ''{name}'' 的命令'}
  samplesPassed:
    en: "{patterns} patterns, {samples} samples and counterexamples: all passed\n"
    zh: "{patterns} 个模式，{samples} 个样例和反例：全部成立\n"
  samplesFailed: {en: '{failed} of {all} failed', zh: '{all} 个中有 {failed} 个不成立'}
  noRoot: {en: '--root: ''{root}'' does not exist', zh: '--root：''{root}'' 不存在'}
  otherOutput:
    en: 'is not a JSON report; make one with -o report.json or --format json'
    zh: '不是 JSON 格式的报告；请用 -o report.json 生成报告'
  noJSON:
    en: 'is not a JSON report ({reason}); make one with -o report.json or --format json'
    zh: '不是 JSON 报告（{reason}）；请用 -o report.json 生成报告'
  newerReport: {en: 'was written by a newer release ({schema}); use that release to read it', zh: '由更新的版本生成（{schema}）：请用该版本读取'}
  noReport: {en: 'is not a report{what}; make one with -o report.json or --format json', zh: '不是报告{what}；请用 -o report.json 生成报告'}
  ofFile: {en: '''{path}'' {reason.en}', zh: '''{path}'' {reason.zh}'}
  shortRetention: {en: '--retention must be at least 1h', zh: '--retention 至少为 1h'}
  both: {en: '{first.en}; {second.en}', zh: '{first.zh}；{second.zh}'}
  patternsReloaded: {en: 'the patterns were read again', zh: '已重新读取模式文件'}
  oldPatterns: {en: 'the old patterns stay in use', zh: '继续使用原来的模式'}
  reloaded: {en: '{file} was read again', zh: '已重新读取 {file}'}
  oldKnownIssues: {en: 'the old known issues stay in use', zh: '继续使用原来的已知问题'}
  oldAlerts: {en: 'alerts keep their old settings', zh: '告警仍按原设置发送'}
  noSubject:
    en: 'trace: name an IP, ip:port, service, client id or minute (nacoscope trace --help)'
    zh: 'trace：请写明 ip、ip:port、服务、客户端 id 或某一分钟（nacoscope trace --help）'
  noDates:
    en: 'the logs have no dates, so the time needs one: write ''2026-05-20 21:24'''
    zh: '日志中没有日期，时间需要写明日期：''2026-05-20 21:24'''
  bytesRead: {en: '{size} read', zh: '已读 {size}'}
  share: {en: ', {percent} %', zh: '，{percent} %'}
  secondsLeft: {en: ', about {count} s left', zh: '，约剩 {count} 秒'}
  minutesLeft: {en: ', about {count} min left', zh: '，约剩 {count} 分钟'}
  cannotRead: {en: 'cannot be read', zh: '无法读取'}
  podsCollected:
    en: '{file} has the restarts of the pods and the last output of crashed containers'
    zh: '{file} 中有各 Pod 的重启情况和崩溃容器最后的输出'
  noArchive: {en: 'collect needs one -o FILE whose name ends in .tar.gz', zh: 'collect 需要一个 -o FILE，文件名以 .tar.gz 结尾'}
  collected:
    en: 'files packed (logs and cluster.conf): {packed}; other files left out: {others}; manifest.json lists both'
    zh: '已收入 {packed} 个文件（日志和 cluster.conf），另有 {others} 个文件未收入；详见 manifest.json'
  nothingCollected: {en: 'no log was found, so no file was written', zh: '没有找到日志，未写出文件'}
  secrets: {en: 'the logs may contain passwords and tokens; leave out --no-redact to remove them', zh: '日志中可能含有密码和令牌；去掉 --no-redact 可将其去除'}
  mixedAddresses: {en: 'all nacos:// addresses must have the same scheme and context path', zh: '所有 nacos:// 地址的协议和上下文路径必须相同'}
  onlyLogs: {en: '{command} reads only logs; use nacos:// with status, analyze, follow or collect', zh: '{command} 只读取日志；nacos:// 可用于 status、analyze、follow 或 collect'}
  onlyPresent: {en: 'the nodes know only their present state', zh: '节点只知道当前的状态'}
  needsAddress: {en: '--{option} needs a nacos:// source', zh: '--{option} 需要 nacos:// 来源'}
  shortInterval: {en: 'is shorter than 1s', zh: '短于 1 秒'}
  noNamespace: {en: 'is not the id of a namespace', zh: '不是命名空间的 ID'}
  noCurl: {en: 'nacos:// needs curl, which is not in PATH; install it', zh: 'nacos:// 需要 curl，而 PATH 中没有：请先安装'}
  answersCollected: {en: 'the answers of the nodes are in {file}', zh: '各节点的应答保存在 {file} 中'}
  badToken:
    en: 'NACOS_ACCESS_TOKEN has a space or a character that no token has'
    zh: 'NACOS_ACCESS_TOKEN 含有空格或令牌中不会出现的字符'
  noMemberAddress: {en: 'is not HOST[:PORT]', zh: '不是 HOST[:PORT]'}

# Remarks and errors of `status`.
StatusWords:
  needsExpect: {en: '--{option} needs --expect offline or --expect online', zh: '--{option} 需要与 --expect offline 或 --expect online 同用'}
  onlyScreen: {en: '--watch only shows the present state on the terminal', zh: '--watch 只在终端上显示当前状态'}
  needsPipe: {en: '--watch cannot read logs from the keyboard; pipe them in, or name a directory', zh: '--watch 无法从键盘读取日志；请通过管道传入，或指定目录'}
  needsAddress:
    en: '--expect needs existing logs and one instance: nacoscope status DIR IP:PORT --expect offline'
    zh: '--expect 需要已存在的日志和一个实例：nacoscope status DIR IP:PORT --expect offline'
  relativeUntil: {en: '--until: for stdin, give a date and time such as ''2026-05-20 21:24''', zh: '--until：读取标准输入时请写明日期和时间，例如 ''2026-05-20 21:24'''}
  pastIsFixed: {en: '--timeout waits for new lines, which --until leaves out', zh: '--timeout 等待新的日志，而 --until 会将其排除'}
  notFollowed:
    en: '--timeout follows only directories, plain log files, pipes and addresses, not ''{source}''; repeat the command without --timeout until it exits with 0'
    zh: '--timeout 只能跟踪目录、未压缩的日志文件、管道和远程地址，无法跟踪 ''{source}''；请去掉 --timeout 并重复运行，直到退出状态为 0'
  noFormat: {en: 'is not a format of status; use txt, md or json', zh: '无效：status 的格式为 txt、md 或 json'}
  waiting: {en: '{reason} Waiting up to {seconds} s.', zh: '{reason}最多等待 {seconds} 秒。'}
  oldLogs: {en: 'the logs end at {time}; the state may have changed since then', zh: '日志止于 {time}；此后状态可能已经改变'}

# Errors of `sync` and `heartbeats`.
QuestionWords:
  noFormat: {en: 'is not a format of {command}; use txt, md, csv or json', zh: '无效：{command} 的格式为 txt、md、csv 或 json'}

# What the server of the Model Context Protocol says to an assistant.
AssistantWords:
  analyze:
    en: 'Start here. Reads the logs of a Nacos cluster and returns the verdict, a summary of the main incident, the tasks with their commands, what happened, the log lines that prove it, and what could not be read.'
    zh: '首先调用。读取 Nacos 集群的日志，返回结论、主要故障的摘要、待处理事项及其命令、事件经过、作为证据的日志，以及未能读取的内容。'
  trace:
    en: 'Lists what all nodes logged about one instance, service, client or minute, in the order of time.'
    zh: '按时间顺序列出所有节点上与某个实例、服务、客户端或某一分钟有关的日志。'
  explain:
    en: 'Explains a log line or a stack trace of Nacos or of its clients: what it means, its usual cause, and what to do.'
    zh: '解释 Nacos 或其客户端的一行日志或一段堆栈：含义、常见原因和处理办法。'
  status:
    en: 'Shows which nodes and consumers list which instances at the end of the logs, and who changed them last. Without a filter it lists only those that are offline, unhealthy or disputed.'
    zh: '显示日志结束时哪些节点和消费者列出了哪些实例，以及最近由谁变更。不加筛选时只列出已下线、不健康或状态不一致的实例。'
  sync:
    en: 'Lists the registrations, offlines, onlines and removals that reached a node late or never, worst first, with the delays of each node.'
    zh: '列出延迟到达或始终未到达某个节点的注册、下线、上线和注销，最严重的在前，并给出各节点的延迟。'
  heartbeats:
    en: 'Lists the offlines and removals after which the client kept sending heartbeats or kept its connection, and whether the instance came back.'
    zh: '列出之后客户端仍在发送心跳或保持连接的下线和注销，以及实例是否因此重新出现。'
  over: {en: 'A change is late after this time, such as 1s or 500ms. Default: what is normal for the version.', zh: '超过该时长即为延迟，如 1s 或 500ms。默认为该版本的正常时长。'}
  service: {en: 'Only the instances of this service.', zh: '只看该服务的实例。'}
  expect:
    en: 'offline or online: check that the IP or ip:port in about has this state everywhere.'
    zh: 'offline 或 online：检查 about 给出的 IP 或 ip:port 是否处处都是该状态。'
  path:
    en: 'A directory with one subdirectory per node, a log file or an archive, in {roots}. Default: the first of these.'
    zh: '位于 {roots} 之内的目录（每个子目录是一个节点）、日志文件或归档。默认为其中第一个。'
  address:
    en: 'Also ask the running nodes what they list, through one of these addresses: {addresses}. Without path, no logs are read.'
    zh: '同时通过以下地址之一询问运行中的节点列出了什么：{addresses}。不给 path 则不读取日志。'
  otherAddress: {en: 'only these addresses may be asked: {addresses}', zh: '只允许询问这些地址：{addresses}'}
  about: {en: 'Only this service, IP, ip:port, node or consumer.', zh: '只看该服务、IP、ip:port、节点或消费者。'}
  what: {en: 'An IP, ip:port, service, client id, or a minute such as 21:24.', zh: 'IP、ip:port、服务、客户端 id，或某一分钟（如 21:24）。'}
  since: {en: 'Start at this time of the logs: 2026-05-20 21:24, 21:24, or 15m before they end.', zh: '从日志中的此时间开始：2026-05-20 21:24、21:24，或 15m（结束前 15 分钟）。'}
  until: {en: 'Stop at this time.', zh: '到此时间为止。'}
  line: {en: 'The text of the line or the stack trace.', zh: '日志行或堆栈的文本。'}
  outside: {en: '''{path}'' does not exist in the directories that may be read: {roots}', zh: '允许读取的目录（{roots}）中不存在 ''{path}'''}
  arguments: {en: 'this tool takes the strings {names}; it needs {needed}', zh: '该工具接受字符串参数 {names}；必需：{needed}'}
  unknown: {en: 'no finding or operation is about ''{about}''; check the name, or call trace to search all log lines', zh: '没有与 ''{about}'' 有关的发现或操作；请核对名称，或调用 trace 搜索全部日志'}
  noDirectory: {en: '''{path}'' is not a directory', zh: '''{path}'' 不是目录'}
  cut: {en: '… {count} lines are left out; use the other arguments to ask for less …', zh: '……省略 {count} 行；请用其他参数缩小范围……'}

# Why an option is refused; most follow the option and its value.
RefusalWords:
  oneEventFile: {en: 'events go to one file only', zh: '事件只写到一个文件'}
  noExtension: {en: 'has no known extension ({endings}); add --format', zh: '的扩展名不能表明格式（{endings}）：请指定 --format'}
  noEventFormat: {en: 'is not a format of events; use jsonl, csv or sqlite', zh: '无效：events 的格式为 jsonl、csv 或 sqlite'}
  otherExtension: {en: 'the extension selects another format', zh: '扩展名表示另一种格式'}
  noKind: {en: 'is not a kind of event', zh: '不是事件的类型'}
  oneFormat: {en: 'a report has one format', zh: '报告只有一种格式'}
  linesOnly:
    en: 'works only with ''events'', ''explain'' and ''follow'''
    zh: '不是报告的格式，只用于 ''events''、''explain'' 和 ''follow'''
  eventsOnly: {en: 'works only with ''events''', zh: '不是报告的格式，只用于 ''events'''}
  stdoutTaken: {en: 'stdout already gets the findings, one per line', zh: '标准输出用于写发现，每行一个'}
  noExplainFormat: {en: 'is not a format of explain; use txt or jsonl', zh: '无效：explain 的格式为 txt 或 jsonl'}
  noLog: {en: 'is not a Nacos log', zh: '不是 Nacos 的日志'}
  eventFile: {en: 'is a file type of ''events''; a report needs one of {endings}', zh: '是事件文件，由 ''events'' 写出；报告的扩展名为 {endings}'}
  noReviewFormat: {en: 'is not a format of this command; use txt, md, html or json', zh: '无效：这里的格式为 txt、md、html 或 json'}
  noTraceFormat:
    en: 'is not a .txt or .md file, which trace writes; for a report use ''{instead}'''
    zh: '不是 .txt 或 .md 文件，trace 只写这两种；如需报告，请用 ''{instead}'''
  noTime: {en: 'there is no time between them', zh: '两者之间没有时间'}
  noOffset: {en: 'is not an offset such as +1.5s or -200ms', zh: '不是偏移量，例如 +1.5s 或 -200ms'}
  runAndSkipped: {en: 'a rule cannot be both run and skipped', zh: '同一规则不能既判断又排除'}
  noLimitName: {en: 'is not RULE.KEY', zh: '不是 RULE.KEY 的形式'}
  quietAndVerbose: {en: '-q asks for fewer messages, -v for more', zh: '一个要少提示，一个要多提示'}
  input: {en: 'is one of the inputs; choose another name', zh: '是本次读取的日志：请换一个名称'}
  sameFile: {en: 'they are the same file', zh: '是同一个文件'}
  noRule: {en: 'is not a rule (see ''rules list'')', zh: '不是规则（见 ''rules list''）'}
  inZone: {en: 'in the zone {offset}', zh: '时区 {offset}'}
  asWritten: {en: 'in the time of the logs', zh: '与日志中的写法相同'}
  noLinesThen:
    en: '{asked}: there are no log lines in that time; the logs go from {from} to {to}, {zone.en}'
    zh: '{asked}：这段时间内没有任何日志；现有日志从 {from} 到 {to}（{zone.zh}）'
  noLimits: {en: '--limit: {rule} has no limits', zh: '--limit：{rule} 没有阈值'}
  noSuchLimit:
    en: '--limit: {rule} has no limit ''{key}''; its limits are {keys.en}'
    zh: '--limit：{rule} 没有 ''{key}''，只有 {keys.zh}'
  noNumber:
    en: '--limit {rule}.{key}: ''{value}'' is not a number or a duration'
    zh: '--limit {rule}.{key}：''{value}'' 既不是数字，也不是时长'
  mask: {en: '--mask: {source}: {reason.en}', zh: '--mask：{source}：{reason.zh}'}
  patterns: {en: '--patterns: ''{path}'' {reason.en}', zh: '--patterns：''{path}'' {reason.zh}'}

# Options that change nothing on this run.
IneffectiveWords:
  emptySource: {en: '''{source}'' is empty', zh: '''{source}'' 存在，但没有内容'}
  noEffect: {en: '''{option}'' has no effect: {reason.en}', zh: '''{option}'' 不起作用：{reason.zh}'}
  formatOfFollow: {en: 'follow prints findings as text; use -o FILE or -o - for a report', zh: '发现以文本输出；用 -o FILE 或 -o - 写出报告'}
  excluded: {en: '{option} excludes the rule', zh: '{option} 排除了该规则'}
  belowMinimum: {en: 'the rule uses at least {minimum}', zh: '该规则的下限为 {minimum}'}
  onlyV1: {en: 'it applies only to Nacos 1.x', zh: '它只适用于 Nacos 1.x'}
  notV1: {en: 'it does not apply to Nacos 1.x', zh: '它不适用于 Nacos 1.x'}
  notEvaluable: {en: 'the rule cannot be checked on these logs', zh: '无法根据这些日志检查该规则'}
  onlyFindings: {en: 'JSON Lines have only findings', zh: 'JSON Lines 只包含发现'}
  twiceForAll:
    en: '''{option}'' is given more than once for every node; the last one is used'
    zh: '''{option}'' 对所有节点多次给出：以最后一个为准'
  twice: {en: '''{option}'' is given more than once for {name}; the last one is used', zh: '''{option}'' 对 {name} 多次给出：以最后一个为准'}
  noColours: {en: 'this output has no colours', zh: '输出的内容没有颜色'}
  noProgress: {en: 'follow shows no progress', zh: '持续增长的日志没有进度可言'}
  noDetails: {en: '''{command}'' has no more details', zh: '''{command}'' 没有更多可说明的内容'}
  noPatternFiles: {en: 'it has no .yml or .yaml files', zh: '其中没有 .yml 或 .yaml 文件'}
  someNodes: {en: '; the nodes are {list.en} and {others} more', zh: '；现有 {list.zh} 等 {count} 个'}
  nodes: {en: '; the nodes are {list.en}', zh: '；现有 {list.zh}'}
  findsNothing: {en: 'finds nothing', zh: '找不到任何内容'}
  hasNoEffect: {en: 'has no effect', zh: '不起作用'}
  noSuchNode:
    en: '''{option}'' {effect.en}: no node is called ''{name}''{there.en}'
    zh: '''{option}'' {effect.zh}：没有名为 ''{name}'' 的节点{there.zh}'

# What is wrong in the files of --cluster and --known.
SettingWords:
  clusterName: {en: 'the name of the cluster', zh: '集群的名称'}
  noNodes: {en: 'the key ''nodes'' must be a list of nodes, each ''- name: …''', zh: '键 ''nodes'' 应为节点列表，每项写作 ''- name: …'''}
  nodeName: {en: 'the name of the node', zh: '节点的名称'}
  sameName: {en: 'two nodes have the name ''{name}''', zh: '有两个节点都叫 ''{name}'''}
  sources: {en: 'where the node''s logs are', zh: '节点日志所在的位置'}
  noStrings: {en: '''{key}'' must be a list of strings', zh: '''{key}'' 应为文本列表'}
  noEntries: {en: 'expected a list of entries, each ''- rule: …''', zh: '应为列表，每项写作 ''- rule: …'''}
  noRule: {en: '''{rule}'' is not a rule (see ''rules list'')', zh: '''{rule}'' 不是规则（见 ''rules list''）'}
  because: {en: 'say why it is known', zh: '请写明为什么是已知问题'}
  noDay: {en: '''until'' must be a date such as 2026-12-31', zh: '''until'' 应为日期，例如 2026-12-31'}

# Why a word is no zone.
ZoneWords:
  unknown: {en: 'is not a zone such as Asia/Shanghai or +08:00', zh: '不是时区，例如 Asia/Shanghai 或 +08:00'}
  noData:
    en: 'needs the zone data of the system, which are not in {directory}; write an offset such as -03:00, or set TZDIR to a directory that has them'
    zh: '需要系统的时区数据，而 {directory} 中没有：请写偏移量，例如 -03:00，或用 TZDIR 指定有时区数据的目录'

# Short names that people use for zones, and that the zone data lacks or gives another sense; in capitals.
# Source: tz database, theory.html, "Time zone abbreviations", and the comments of its data.
ShortZones:
  CST:
    en: 'has several meanings; write Asia/Shanghai (China, +08:00), America/Chicago (United States, -06:00) or America/Havana (Cuba, -05:00)'
    zh: '有多种含义：请写 Asia/Shanghai（中国，+08:00）、America/Chicago（美国，-06:00）、America/Havana（古巴，-05:00）之一'
  IST:
    en: 'has several meanings; write Asia/Kolkata (India, +05:30), Asia/Jerusalem (Israel, +02:00) or Europe/Dublin (Ireland, +01:00)'
    zh: '有多种含义：请写 Asia/Kolkata（印度，+05:30）、Asia/Jerusalem（以色列，+02:00）、Europe/Dublin（爱尔兰，+01:00）之一'
  BST:
    en: 'has several meanings; write Europe/London (Britain, +01:00) or Asia/Dhaka (Bangladesh, +06:00)'
    zh: '有多种含义：请写 Europe/London（英国，+01:00）、Asia/Dhaka（孟加拉国，+06:00）之一'
  PST:
    en: 'has several meanings; write America/Los_Angeles (United States, -08:00) or Asia/Manila (Philippines, +08:00)'
    zh: '有多种含义：请写 America/Los_Angeles（美国，-08:00）、Asia/Manila（菲律宾，+08:00）之一'
  AST:
    en: 'has several meanings; write America/Halifax (Atlantic, -04:00) or Asia/Riyadh (Arabia, +03:00)'
    zh: '有多种含义：请写 America/Halifax（大西洋，-04:00）、Asia/Riyadh（阿拉伯，+03:00）之一'
  BEIJING: {en: 'is short for Asia/Shanghai (+08:00); use that name', zh: '是 Asia/Shanghai（+08:00）的简称：请写全名'}
  ASIA/BEIJING: {en: 'is short for Asia/Shanghai (+08:00); use that name', zh: '是 Asia/Shanghai（+08:00）的简称：请写全名'}
  SHANGHAI: {en: 'is short for Asia/Shanghai (+08:00); use that name', zh: '是 Asia/Shanghai（+08:00）的简称：请写全名'}
  CCT: {en: 'is short for Asia/Shanghai (+08:00); use that name', zh: '是 Asia/Shanghai（+08:00）的简称：请写全名'}
  HKT: {en: 'is short for Asia/Hong_Kong (+08:00); use that name', zh: '是 Asia/Hong_Kong（+08:00）的简称：请写全名'}
  SGT: {en: 'is short for Asia/Singapore (+08:00); use that name', zh: '是 Asia/Singapore（+08:00）的简称：请写全名'}
  JST: {en: 'is short for Asia/Tokyo (+09:00); use that name', zh: '是 Asia/Tokyo（+09:00）的简称：请写全名'}
  KST: {en: 'is short for Asia/Seoul (+09:00); use that name', zh: '是 Asia/Seoul（+09:00）的简称：请写全名'}
  CDT: {en: 'is short for America/Chicago (-05:00); use that name', zh: '是 America/Chicago（-05:00）的简称：请写全名'}
  EDT: {en: 'is short for America/New_York (-04:00); use that name', zh: '是 America/New_York（-04:00）的简称：请写全名'}
  PDT: {en: 'is short for America/Los_Angeles (-07:00); use that name', zh: '是 America/Los_Angeles（-07:00）的简称：请写全名'}
  MDT: {en: 'is short for America/Denver (-06:00); use that name', zh: '是 America/Denver（-06:00）的简称：请写全名'}
  CEST: {en: 'is short for Europe/Berlin (+02:00); use that name', zh: '是 Europe/Berlin（+02:00）的简称：请写全名'}
  MSK: {en: 'is short for Europe/Moscow (+03:00); use that name', zh: '是 Europe/Moscow（+03:00）的简称：请写全名'}
  AEST: {en: 'is short for Australia/Sydney (+10:00); use that name', zh: '是 Australia/Sydney（+10:00）的简称：请写全名'}

# Labels of `patterns show` and `rules show`.
RuleListingWords:
  rule: {en: 'rule', zh: '规则'}
  seeExplain: {en: 'Its cause and remedy: nacoscope explain ''LOG LINE''', zh: '原因和处理办法：nacoscope explain ''一行日志'''}
  nodeProblem: {en: 'node problem', zh: '节点故障'}
  task: {en: 'task', zh: '待处理事项'}
  alert: {en: 'alert', zh: '告警'}
  certainty: {en: 'certainty', zh: '确定程度'}
  log: {en: 'log', zh: '日志'}
  noEvent: {en: 'none: the line is known, but no rule needs it', zh: '无：可识别，但规则用不到'}
  event: {en: 'event', zh: '事件'}
  match: {en: 'match', zh: '表达式'}
  request: {en: 'request', zh: '请求'}
  set: {en: 'set', zh: '设定'}
  level: {en: 'level', zh: '级别'}
  source: {en: 'source', zh: '出处'}
  versions: {en: ', versions ', zh: '，版本 '}
  basis: {en: 'basis', zh: '依据'}
  alias: {en: 'alias', zh: '别名'}
  before: {en: 'before', zh: '优先于'}
  file: {en: 'file', zh: '文件'}
  sample: {en: 'sample', zh: '样例'}
  refuses: {en: 'refuses', zh: '反例'}
  unknown: {en: 'there is no {kind.en} ''{id}''', zh: '没有名为 ''{id}'' 的{kind.zh}'}
  pattern: {en: 'pattern', zh: '模式'}
  example: {en: 'example', zh: '示例'}
  otherTitles: {en: 'other titles', zh: '其他说法'}
  falsePositives: {en: 'known false positives', zh: '已知误报'}
  silentLogs: {en: 'logs in which a missing line counts: {names}', zh: '根据其中缺少的记录作判断的日志：{names}'}
  limits: {en: 'limits ({option})', zh: '阈值（{option}）'}
  limit: {en: '{key}: {says.en} ({standard})', zh: '{key}：{says.zh}（{standard}）'}
  severities: {en: '  ({names.en})', zh: '（{names.zh}）'}

# The names in brackets that are no rules, for `rules show`. Each has three lines: summary, meaning, advice.
KindWords:
  cut-off:
    en: |-
      A node kept running, but lost contact with all other nodes
      Registrations and offline states do not cross the cut, so consumers of this node get other lists than the rest.
      Test its ports from another node (nc -vz), and check its network and firewall.
    zh: |-
      节点仍在运行，但与其他所有节点失去联系
      注册和下线状态无法在两侧之间同步，该节点的消费者拿到的列表与其他消费者不同。
      从另一个节点测试它的端口（nc -vz），并检查它的网络和防火墙。
  link:
    en: |-
      Two nodes could not reach each other
      Requests between them failed or timed out, so each can miss changes of the other. If only one reports it, the other may have been paused.
      Check the network between them, and whether one was overloaded.
    zh: |-
      两个节点互相不可达
      两者之间的请求失败或超时，可能收不到对方的变更。若只有一方报告，另一方也可能是发生了停顿。
      检查两者之间的网络，以及是否有一方过载。
  port-closed:
    en: |-
      One port between the nodes was closed, while the others worked
      From Nacos 2.0 on, the Raft port (usually 7848) carries offline states, weights and metadata: without it a node looks healthy, but keeps listing offline instances. The data port (usually 9849) carries registrations.
      Test the port in both directions (nc -vz), and open it between all nodes. Raft can need two minutes to catch up.
    zh: |-
      节点之间的某个端口不通，其他端口正常
      从 Nacos 2.0 起，Raft 端口（通常为 7848）传递下线状态、权重和元数据：它不通时节点看似健康，却继续列出已下线的实例。数据端口（通常为 9849）传递注册信息。
      双向测试该端口（nc -vz），并在所有节点之间放通。Raft 可能需要两分钟才能追上。
  paused:
    en: |-
      A node stood still, and continued without a restart
      Its JVM (GC), container or host was paused. Meanwhile it wrote no logs, applied no changes and answered nobody.
      Check its GC log, CPU limit and host.
    zh: |-
      节点停顿后继续运行，没有重启
      它的 JVM（GC）、容器或主机发生了停顿，期间不写日志、不应用变更，也不应答。
      检查它的 GC 日志、CPU 限额和主机。
  silent:
    en: |-
      The logs of a node stopped, and the other nodes could not reach it
      Only its later lines can show whether it was paused or down.
      Check its process and its host.
    zh: |-
      节点的日志中断，其他节点也无法访问它
      只有它之后的日志才能说明是停顿还是宕机。
      检查它的进程和主机。
  down:
    en: |-
      A node was shut down, was killed or crashed
      Its clients move to other nodes. From Nacos 2.0 on, these can hold its old connections for about three minutes, and so keep listing an instance that deregisters.
      Start it if it is still down. Unless the stop was planned, see its nacos.log and start.out, dmesg, or kubectl describe pod.
    zh: |-
      节点被关闭、被杀死或崩溃
      它的客户端会转到其他节点。从 Nacos 2.0 起，其他节点可能将它的旧连接保留约三分钟，从而继续列出期间注销的实例。
      若仍未运行，请启动它。若不是计划内的停止，请查看它的 nacos.log 和 start.out、dmesg 或 kubectl describe pod。
  slow:
    en: |-
      A node probably got too little CPU, and answered late
      Requests wait for it, and its peers and clients may lose it. Swapping looks the same.
      Check its CPU limit, GC log and host.
    zh: |-
      节点很可能得不到足够的 CPU，应答迟缓
      请求需要等待，其他节点和客户端可能与它失联。内存换页（swap）的表现与此相同。
      检查它的 CPU 限额、GC 日志和主机。
  log-hole:
    en: |-
      A node ran, but did not write all its logs
      A busy log has no lines for a while: the disk was full, or a file was lost. Problems in that time can go unnoticed.
      Check the free space on its log disk (df -h), and that you have all rotated files.
    zh: |-
      节点在运行，但日志没有写全
      某个繁忙的日志有一段时间没有内容：磁盘已满或文件丢失。这段时间内的问题可能不会被发现。
      检查日志磁盘的剩余空间（df -h），并确认滚动文件齐全。
  misconfigured:
    en: |-
      The address, member list or identity of a node does not match the cluster
      The nodes refuse some requests of each other, and some changes never arrive.
      Give all nodes the same cluster.conf and nacos.core.auth.server.identity settings, and make each use its address from that file.
    zh: |-
      节点的地址、成员列表或身份标识与集群不一致
      节点之间的部分请求被拒绝，部分变更始终无法送达。
      让所有节点使用相同的 cluster.conf 和 nacos.core.auth.server.identity 配置，并让每个节点使用该文件中自己的地址。
  unreachable:
    en: |-
      A node could not reach several nodes whose logs were not read
      They were down or overloaded, their port was closed, or this node was cut off.
      Check that they run, and add their logs, which show which side is at fault.
    zh: |-
      节点无法访问多个节点，而这些节点的日志未被读取
      可能是它们宕机、过载或端口不通，也可能是该节点被隔离。
      确认它们在运行，并加上它们的日志，以判断问题在哪一侧。
  outside-raft:
    en: |-
      A node is a member of the cluster, but takes no part in a Raft group
      It gets no changes of that group, so it can keep listing offline instances. This happens after a node was dropped from cluster.conf and put back.
      Fix any error in its alipay-jraft.log, then restart it: it joins the groups only when it starts. Do not deploy in the next three minutes.
    zh: |-
      节点是集群成员，但没有参与某个 Raft 组
      它收不到该组的变更，可能继续列出已下线的实例。节点从 cluster.conf 中删除后又加回时就会如此。
      先排除它的 alipay-jraft.log 中的错误，再重启它：节点只在启动时加入 Raft 组。之后三分钟内不要发布。
  address-changed:
    en: |-
      The Raft groups consist of addresses that the nodes no longer have
      No leader can be elected. From Nacos 2.0 on, an offline, an online and a change of weight fail; ephemeral instances can still register.
      Follow the task in the answer: the repair depends on the version. Then give each node an address or host name that survives a restart.
    zh: |-
      Raft 组里仍是节点已不再使用的旧地址
      无法选出 leader。从 Nacos 2.0 起，下线、上线和修改权重都会失败；临时实例仍可注册。
      请按结论中的待处理事项操作：修复方法取决于版本。之后为每个节点配置重启后不变的地址或主机名。
  leaderless:
    en: |-
      No node knows a Raft leader, and nothing shows why
      From Nacos 2.0 on, an offline, an online and a change of weight fail. The addresses have changed, the Raft port is closed, or the nodes have only just started.
      Look for "not in conf" in alipay-jraft.log. With that line see address-changed; without it, test the Raft port (usually 7848).
    zh: |-
      所有节点都没有 Raft leader，原因不明
      从 Nacos 2.0 起，下线、上线和修改权重都会失败。可能是地址变了、Raft 端口不通，或节点刚刚启动。
      在 alipay-jraft.log 中查找“not in conf”。有这行日志请参见 address-changed；没有则测试 Raft 端口（通常为 7848）。
  missing-copy:
    en: |-
      A node lacks many instances that all other nodes list
      Its consumers do not call them. It has just started, or could not load its copy of the registry.
      If it has just started, wait a minute. Otherwise look for "load snapshot" in its protocol-distro.log.
    zh: |-
      节点缺少许多其他节点都列出的实例
      它的消费者不会调用这些实例。它刚刚启动，或未能加载注册表副本。
      若刚启动，请等一分钟；否则在它的 protocol-distro.log 中查找“load snapshot”。
  split:
    en: |-
      Several nodes reach each other, but none of the rest
      The groups get no changes of each other. An offline works only in a group with more than half of all members.
      Check the network between the groups, such as the link between their zones.
    zh: |-
      几个节点彼此可达，但与其余节点互不可达
      各组收不到对方的变更。只有拥有半数以上成员的一组才能完成下线。
      检查两组节点之间的网络，例如可用区之间的链路。
  one-way:
    en: |-
      Only the connections to a node fail, or only those from it
      The node keeps running, but changes travel in one direction only.
      Check its firewall, security group or network policy.
    zh: |-
      只有通往某节点的连接失败，或只有它发出的连接失败
      该节点仍在运行，但变更只能单向传递。
      检查它的防火墙、安全组或网络策略。
  lossy:
    en: |-
      Requests between nodes fail again and again, while others succeed
      Changes arrive late, and Raft elects new leaders.
      Measure the packet loss (mtr), and check the interface and the connection tracking table.
    zh: |-
      节点之间的请求时而失败、时而成功
      变更会迟到，Raft 会反复选举。
      测量丢包率（mtr），并检查网卡和连接跟踪表。
  majority-lost:
    en: |-
      So many nodes are away that Raft has no leader
      From Nacos 2.0 on, an offline, an online and a change of weight fail; ephemeral instances can still register.
      Bring back more than half of the members, then repeat the offlines that failed.
    zh: |-
      不可用的节点过多，Raft 没有 leader
      从 Nacos 2.0 起，下线、上线和修改权重都会失败；临时实例仍可注册。
      恢复半数以上的成员，再重做失败的下线操作。
  heap-full:
    en: |-
      The heap of a node was full
      Full collections freed almost nothing, or it ran out of memory. It stands still for seconds, and its peers and clients lose it.
      Restart it with more heap. If that fills up again, a heap dump shows what grows.
    zh: |-
      节点的堆已占满
      Full GC 几乎释放不了内存，或内存已耗尽。它会停顿数秒，其他节点和客户端会与它失联。
      加大堆并重启。若再次占满，可从堆转储中查看是什么在增长。
  out-of-files:
    en: |-
      A node was at its limit of open files
      Each connection counts as a file, so new ones fail.
      Raise the limit (ulimit -n, LimitNOFILE), or find the client that holds the connections.
    zh: |-
      节点打开的文件数达到上限
      每个连接都占用一个文件句柄，因此新连接会失败。
      提高上限（ulimit -n、LimitNOFILE），或找出占用连接的客户端。
  database:
    en: |-
      Running nodes could not reach their database
      Configurations and users need it; instances do not. A node does not start without it.
      Check that the database runs, and test its address from the nodes.
    zh: |-
      运行中的节点无法访问数据库
      配置和用户依赖数据库，实例不依赖。没有数据库，节点无法启动。
      确认数据库在运行，并在节点上测试其地址。
  clients-cut:
    en: |-
      Most gRPC clients of some or all nodes fell silent together
      The nodes drop them with their instances. The way to the nodes was blocked, or the hosts of the clients were gone.
      Test the port for clients (usually 9848) from the host of a client.
    zh: |-
      部分或全部节点的多数 gRPC 客户端同时失去消息
      节点会将它们连同实例一起移除。通往节点的网络不通，或客户端的主机已不在。
      在客户端所在主机上测试客户端端口（通常为 9848）。
  disk-full:
    en: |-
      A node could not write to its disk
      Raft stores each offline there, and its logs may lack lines.
      Free some space (du -sh logs/* data/*), then restart the node.
    zh: |-
      节点无法写入磁盘
      Raft 会把每次下线写到磁盘上，它的日志也可能缺少内容。
      腾出空间（du -sh logs/* data/*），再重启该节点。
  old-mode:
    en: |-
      A node of 2.0 or 2.1 stays in 1.x mode beside peers that have left it
      It lists from its old store, which they no longer update.
      Set the switch doubleWriteEnabled to false. That cannot be undone.
    zh: |-
      其他节点已退出 1.x 模式，而某个 2.0 或 2.1 节点仍停留在该模式
      它按旧存储应答，而其他节点已不再更新这份存储。
      请把开关 doubleWriteEnabled 设为 false，此操作不可撤销。
  name-lookup:
    en: |-
      A node could not resolve the names of running peers
      It can send them no changes, although they reach it.
      Look up a name from cluster.conf on that node, and check its DNS server.
    zh: |-
      节点无法解析正在运行的其他节点的主机名
      其他节点能访问它，但它无法向它们发送变更。
      在该节点上解析 cluster.conf 中的主机名，并检查它的 DNS 服务器。
  unidentified:
    en: |-
      Nodes had trouble that no known cause explains
      The text says what was observed, and what that rules out. Nothing at the same time counts as proved.
      Make the checks that the answer names.
    zh: |-
      节点出现异常，但已知的原因都无法解释
      正文说明观察到了什么、排除了什么。同一时间的其他结论都不算已证实。
      请按结论中列出的项目检查。
  still-shown:
    en: |-
      An instance is, or may be, still listed after an offline or a removal
      The request failed, had no effect, did not reach every node, or was undone. Consumers can still call the instance.
      Do not stop the instance yet. Follow its task, then confirm with 'nacoscope status SOURCE IP:PORT --expect offline'.
    zh: |-
      实例在下线或移除后仍被列出，或可能仍被列出
      请求失败、没有生效、未到达所有节点，或被撤销。消费者仍可能调用该实例。
      先不要停止该实例。完成对应的待处理事项，再用 'nacoscope status SOURCE IP:PORT --expect offline' 确认。
  empty:
    en: |-
      A service has no listed instance when the logs end
      Its instances were taken offline, deregistered, lost their connections, or moved to another namespace.
      Unless the service was retired, start a provider or put an instance online. 'nacoscope status SOURCE SERVICE' has the state of each.
    zh: |-
      日志结束时，某个服务没有任何被列出的实例
      它的实例被下线、已注销、连接中断，或迁到了另一个命名空间。
      除非该服务已停用，请启动一个提供者或上线一个实例。'nacoscope status SOURCE SERVICE' 会给出各实例的状态。
  lists-differ:
    en: |-
      The saved instance lists of the nodes differ
      A node has missed a change, or the lists were saved at different moments.
      Ask all nodes at once with 'nacoscope status nacos://HOST'. Add their logs to find the cause.
    zh: |-
      所保存的各节点实例列表不一致
      某个节点漏掉了变更，或这些列表不是同一时刻保存的。
      用 'nacoscope status nacos://HOST' 同时询问所有节点；加上日志可以查明原因。
  unconfirmed:
    en: |-
      No instance list confirms the result of a pasted request
      Nacos can answer "ok" to a request that changes nothing.
      Check the instance with 'nacoscope status nacos://HOST IP:PORT'.
    zh: |-
      没有实例列表能证实所粘贴请求的结果
      即使请求没有改变任何内容，Nacos 也可能返回“ok”。
      用 'nacoscope status nacos://HOST IP:PORT' 检查该实例。
  protected:
    en: |-
      A service has reached its protection threshold
      So few instances are healthy that Nacos lists the unhealthy ones too, and consumers call them.
      Repair or remove the unhealthy instances, or lower the protectThreshold of the service.
    zh: |-
      服务已达到保护阈值
      健康实例过少，Nacos 会把不健康的实例也列出，消费者会调用它们。
      修复或移除不健康的实例，或调低该服务的 protectThreshold。
  not-connected:
    en: |-
      nacoscope has lost its connection to a source
      The node itself may be healthy, but its problems can go unnoticed. nacoscope keeps trying to connect.
      Check that the address can be reached from this machine, and that the login is still valid.
    zh: |-
      nacoscope 与某个来源的连接已中断
      节点本身可能正常，但它的问题可能不会被发现。nacoscope 会不断重试连接。
      确认本机能访问该地址，且登录仍然有效。
  all-clear:
    en: |-
      The problems that follow reported are over
      This alert follows the end of the last open problem.
      Before you stop an instance, still check it with status --expect offline.
    zh: |-
      follow 报告过的问题都已结束
      最后一个未结束的问题结束后，会发出这条告警。
      停止实例之前，仍请用 status --expect offline 检查。
  proved:
    en: |-
      A cited line shows every step
      Clock differences cannot change their order, and no other cause is likely.
      The full report (--format txt) has the lines.
    zh: |-
      每一步都有引用的日志为证
      时钟偏差不会改变它们的先后顺序，也没有其他很可能的原因。
      完整报告（--format txt）中有这些日志。
  likely:
    en: |-
      One step is inferred, and nothing contradicts it
      The logs show the effects, but not every step that led to them.
      Read the evidence in the full report (--format txt) before a risky repair.
    zh: |-
      有一步是推断的，且没有反证
      日志显示了结果，但没有显示导致结果的每一步。
      进行有风险的修复之前，请先查看完整报告（--format txt）中的证据。
  possible:
    en: |-
      It fits the logs, but so do other causes
      The input is not enough to decide between them.
      Add the logs of all nodes, or the source nacos://HOST.
    zh: |-
      与日志相符，但其他原因也相符
      现有输入不足以判断是哪一个。
      请加上所有节点的日志，或加上来源 nacos://HOST。
  ruled-out:
    en: |-
      This was not the cause
      A log line contradicts it, or this version of Nacos cannot do it.
      See the other causes in the full report (--format txt).
    zh: |-
      这不是原因
      有日志与之矛盾，或该版本的 Nacos 不会如此。
      请查看完整报告（--format txt）中的其他原因。
  not-evaluable:
    en: |-
      The input cannot show whether it happened
      Usually the log that would show it is missing. This is no all-clear.
      Add the logs that the full report (--format txt) names as missing.
    zh: |-
      无法根据输入判断是否发生
      通常是缺少能说明问题的日志。这并不表示没有问题。
      请加上完整报告（--format txt）指出缺少的日志。
