// Made by `make patterns` of texts/commands.yml. Do not edit.
// swift-format-ignore-file

import Primitives

enum RunWords {
  static func `unknownIncident`(number: some CustomStringConvertible, count: some CustomStringConvertible) -> Bilingual { Bilingual("there is no incident \(number): this input has \(count)", "没有第 \(number) 起故障：这些输入中共有 \(count) 起") }
  static func `hiddenIncident`(number: some CustomStringConvertible) -> Bilingual { Bilingual("the other filters leave nothing of incident \(number)", "第 \(number) 起故障已被其他筛选条件排除") }
  static func `unknownSubject`(about: some CustomStringConvertible) -> Bilingual { Bilingual("nothing is named '\(about)': no file or directory, and no instance, finding or operation in the selected input", "找不到 '\(about)'：没有该文件或目录，所选输入中也没有与它有关的实例、发现或操作") }
  static var `maybeServer`: Bilingual { Bilingual("To ask a running server, write nacos://HOST", "如需询问运行中的服务端，请写 nacos://HOST") }
  static var `findSubject`: Bilingual { Bilingual("No report was written. 'nacoscope status SOURCE --all' lists the instances; 'nacoscope trace SOURCE WHAT' searches all log lines.", "未写出报告。'nacoscope status SOURCE --all' 列出所有实例；'nacoscope trace SOURCE WHAT' 在所有日志行中查找。") }
  static var `fullReport`: Bilingual { Bilingual("\nFull report: add -o report.html or --format txt", "\n完整报告：加上 -o report.html 或 --format txt") }
  static func `leftUnchanged`(file: some CustomStringConvertible) -> Bilingual { Bilingual("nothing was read, so \(file) was left unchanged", "未读取到任何内容，\(file) 保持不变") }
  static func `logRead`(node: some CustomStringConvertible, log: some CustomStringConvertible, files: some CustomStringConvertible, bytes: some CustomStringConvertible, records: some CustomStringConvertible, matched: some CustomStringConvertible, known: some CustomStringConvertible, unmatched: some CustomStringConvertible) -> Bilingual { Bilingual("\(node) \(log): \(files) files, \(bytes) bytes, \(records) records, \(matched) matched, \(known) known, \(unmatched) unmatched", "\(node) \(log)：\(files) 个文件，\(bytes) 字节，\(records) 条记录，\(matched) 条匹配，\(known) 条已知，\(unmatched) 条未识别") }
  static func `errorDecision`(node: some CustomStringConvertible, pattern: some CustomStringConvertible, records: some CustomStringConvertible, disposition: some CustomStringConvertible, rule: some CustomStringConvertible) -> Bilingual { Bilingual("\(node) error \(pattern) ×\(records): \(disposition), by rule \(rule)", "\(node) 错误 \(pattern) ×\(records)：\(disposition)，依据规则 \(rule)") }
  static func `notRead`(file: some CustomStringConvertible, code: some CustomStringConvertible, bytes: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("not read: \(file), \(code), \(bytes) bytes", "未读取：\(file)：\(reason)") }
  static var `stoppedEarly`: Bilingual { Bilingual("stopped before all logs were read, so no report was written", "在读完已有日志之前被停止：未写出报告") }
  static func `noEvent`(words: some CustomStringConvertible) -> Bilingual { Bilingual("no event matches '\(words)'", "没有符合 '\(words)' 的事件") }
  static func `routine`(beats: some CustomStringConvertible, reads: some CustomStringConvertible, requests: some CustomStringConvertible) -> Bilingual { Bilingual("not exported: \(beats) heartbeats, \(reads) list reads, \(requests) routine requests between nodes; add --routine to export them", "未写出：\(beats) 次心跳、\(reads) 次列表读取、\(requests) 次服务端之间的例行请求；--routine 会一并写出") }
  static var `noReports`: Bilingual { Bilingual("contains no JSON report and no logs", "没有 JSON 报告，也没有日志") }
  static var `unlisted`: Bilingual { Bilingual("cannot be listed", "无法列出") }
  static func `unread`(message: some CustomStringConvertible) -> Bilingual { Bilingual("cannot be read: \(message)", "无法读取：\(message)") }
  static func `noCommand`(name: some CustomStringConvertible) -> Bilingual { Bilingual("there is no command '\(name)'", "没有名为 '\(name)' 的命令") }
  static func `samplesPassed`(patterns: some CustomStringConvertible, samples: some CustomStringConvertible) -> Bilingual { Bilingual("\(patterns) patterns, \(samples) samples and counterexamples: all passed\n", "\(patterns) 个模式，\(samples) 个样例和反例：全部成立\n") }
  static func `samplesFailed`(failed: some CustomStringConvertible, all: some CustomStringConvertible) -> Bilingual { Bilingual("\(failed) of \(all) failed", "\(all) 个中有 \(failed) 个不成立") }
  static func `noRoot`(root: some CustomStringConvertible) -> Bilingual { Bilingual("--root: '\(root)' does not exist", "--root：'\(root)' 不存在") }
  static var `otherOutput`: Bilingual { Bilingual("is not a JSON report; make one with -o report.json or --format json", "不是 JSON 格式的报告；请用 -o report.json 生成报告") }
  static func `noJSON`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("is not a JSON report (\(reason)); make one with -o report.json or --format json", "不是 JSON 报告（\(reason)）；请用 -o report.json 生成报告") }
  static func `newerReport`(schema: some CustomStringConvertible) -> Bilingual { Bilingual("was written by a newer release (\(schema)); use that release to read it", "由更新的版本生成（\(schema)）：请用该版本读取") }
  static func `noReport`(what: some CustomStringConvertible) -> Bilingual { Bilingual("is not a report\(what); make one with -o report.json or --format json", "不是报告\(what)；请用 -o report.json 生成报告") }
  static func `ofFile`(path: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("'\(path)' \(reason.en)", "'\(path)' \(reason.zh)") }
  static var `shortRetention`: Bilingual { Bilingual("--retention must be at least 1h", "--retention 至少为 1h") }
  static func `both`(first: Bilingual, second: Bilingual) -> Bilingual { Bilingual("\(first.en); \(second.en)", "\(first.zh)；\(second.zh)") }
  static var `patternsReloaded`: Bilingual { Bilingual("the patterns were read again", "已重新读取模式文件") }
  static var `oldPatterns`: Bilingual { Bilingual("the old patterns stay in use", "继续使用原来的模式") }
  static func `reloaded`(file: some CustomStringConvertible) -> Bilingual { Bilingual("\(file) was read again", "已重新读取 \(file)") }
  static var `oldKnownIssues`: Bilingual { Bilingual("the old known issues stay in use", "继续使用原来的已知问题") }
  static var `oldAlerts`: Bilingual { Bilingual("alerts keep their old settings", "告警仍按原设置发送") }
  static var `noSubject`: Bilingual { Bilingual("trace: name an IP, ip:port, service, client id or minute (nacoscope trace --help)", "trace：请写明 ip、ip:port、服务、客户端 id 或某一分钟（nacoscope trace --help）") }
  static var `noDates`: Bilingual { Bilingual("the logs have no dates, so the time needs one: write '2026-05-20 21:24'", "日志中没有日期，时间需要写明日期：'2026-05-20 21:24'") }
  static func `bytesRead`(size: some CustomStringConvertible) -> Bilingual { Bilingual("\(size) read", "已读 \(size)") }
  static func `share`(percent: some CustomStringConvertible) -> Bilingual { Bilingual(", \(percent) %", "，\(percent) %") }
  static func `secondsLeft`(count: some CustomStringConvertible) -> Bilingual { Bilingual(", about \(count) s left", "，约剩 \(count) 秒") }
  static func `minutesLeft`(count: some CustomStringConvertible) -> Bilingual { Bilingual(", about \(count) min left", "，约剩 \(count) 分钟") }
  static var `cannotRead`: Bilingual { Bilingual("cannot be read", "无法读取") }
  static func `podsCollected`(file: some CustomStringConvertible) -> Bilingual { Bilingual("\(file) has the restarts of the pods and the last output of crashed containers", "\(file) 中有各 Pod 的重启情况和崩溃容器最后的输出") }
  static var `noArchive`: Bilingual { Bilingual("collect needs one -o FILE whose name ends in .tar.gz", "collect 需要一个 -o FILE，文件名以 .tar.gz 结尾") }
  static func `collected`(packed: some CustomStringConvertible, others: some CustomStringConvertible) -> Bilingual { Bilingual("files packed (logs and cluster.conf): \(packed); other files left out: \(others); manifest.json lists both", "已收入 \(packed) 个文件（日志和 cluster.conf），另有 \(others) 个文件未收入；详见 manifest.json") }
  static var `nothingCollected`: Bilingual { Bilingual("no log was found, so no file was written", "没有找到日志，未写出文件") }
  static var `secrets`: Bilingual { Bilingual("the logs may contain passwords and tokens; leave out --no-redact to remove them", "日志中可能含有密码和令牌；去掉 --no-redact 可将其去除") }
  static var `mixedAddresses`: Bilingual { Bilingual("all nacos:// addresses must have the same scheme and context path", "所有 nacos:// 地址的协议和上下文路径必须相同") }
  static func `onlyLogs`(command: some CustomStringConvertible) -> Bilingual { Bilingual("\(command) reads only logs; use nacos:// with status, analyze, follow or collect", "\(command) 只读取日志；nacos:// 可用于 status、analyze、follow 或 collect") }
  static var `onlyPresent`: Bilingual { Bilingual("the nodes know only their present state", "节点只知道当前的状态") }
  static func `needsAddress`(option: some CustomStringConvertible) -> Bilingual { Bilingual("--\(option) needs a nacos:// source", "--\(option) 需要 nacos:// 来源") }
  static var `shortInterval`: Bilingual { Bilingual("is shorter than 1s", "短于 1 秒") }
  static var `noNamespace`: Bilingual { Bilingual("is not the id of a namespace", "不是命名空间的 ID") }
  static var `noCurl`: Bilingual { Bilingual("nacos:// needs curl, which is not in PATH; install it", "nacos:// 需要 curl，而 PATH 中没有：请先安装") }
  static func `answersCollected`(file: some CustomStringConvertible) -> Bilingual { Bilingual("the answers of the nodes are in \(file)", "各节点的应答保存在 \(file) 中") }
  static var `badToken`: Bilingual { Bilingual("NACOS_ACCESS_TOKEN has a space or a character that no token has", "NACOS_ACCESS_TOKEN 含有空格或令牌中不会出现的字符") }
  static var `noMemberAddress`: Bilingual { Bilingual("is not HOST[:PORT]", "不是 HOST[:PORT]") }
}

enum StatusWords {
  static func `needsExpect`(option: some CustomStringConvertible) -> Bilingual { Bilingual("--\(option) needs --expect offline or --expect online", "--\(option) 需要与 --expect offline 或 --expect online 同用") }
  static var `onlyScreen`: Bilingual { Bilingual("--watch only shows the present state on the terminal", "--watch 只在终端上显示当前状态") }
  static var `needsPipe`: Bilingual { Bilingual("--watch cannot read logs from the keyboard; pipe them in, or name a directory", "--watch 无法从键盘读取日志；请通过管道传入，或指定目录") }
  static var `needsAddress`: Bilingual { Bilingual("--expect needs existing logs and one instance: nacoscope status DIR IP:PORT --expect offline", "--expect 需要已存在的日志和一个实例：nacoscope status DIR IP:PORT --expect offline") }
  static var `relativeUntil`: Bilingual { Bilingual("--until: for stdin, give a date and time such as '2026-05-20 21:24'", "--until：读取标准输入时请写明日期和时间，例如 '2026-05-20 21:24'") }
  static var `pastIsFixed`: Bilingual { Bilingual("--timeout waits for new lines, which --until leaves out", "--timeout 等待新的日志，而 --until 会将其排除") }
  static func `notFollowed`(source: some CustomStringConvertible) -> Bilingual { Bilingual("--timeout follows only directories, plain log files, pipes and addresses, not '\(source)'; repeat the command without --timeout until it exits with 0", "--timeout 只能跟踪目录、未压缩的日志文件、管道和远程地址，无法跟踪 '\(source)'；请去掉 --timeout 并重复运行，直到退出状态为 0") }
  static var `noFormat`: Bilingual { Bilingual("is not a format of status; use txt, md or json", "无效：status 的格式为 txt、md 或 json") }
  static func `waiting`(reason: some CustomStringConvertible, seconds: some CustomStringConvertible) -> Bilingual { Bilingual("\(reason) Waiting up to \(seconds) s.", "\(reason)最多等待 \(seconds) 秒。") }
  static func `oldLogs`(time: some CustomStringConvertible) -> Bilingual { Bilingual("the logs end at \(time); the state may have changed since then", "日志止于 \(time)；此后状态可能已经改变") }
}

enum QuestionWords {
  static func `noFormat`(command: some CustomStringConvertible) -> Bilingual { Bilingual("is not a format of \(command); use txt, md, csv or json", "无效：\(command) 的格式为 txt、md、csv 或 json") }
}

enum AssistantWords {
  static var `analyze`: Bilingual { Bilingual("Start here. Reads the logs of a Nacos cluster and returns the verdict, a summary of the main incident, the tasks with their commands, what happened, the log lines that prove it, and what could not be read.", "首先调用。读取 Nacos 集群的日志，返回结论、主要故障的摘要、待处理事项及其命令、事件经过、作为证据的日志，以及未能读取的内容。") }
  static var `trace`: Bilingual { Bilingual("Lists what all nodes logged about one instance, service, client or minute, in the order of time.", "按时间顺序列出所有节点上与某个实例、服务、客户端或某一分钟有关的日志。") }
  static var `explain`: Bilingual { Bilingual("Explains a log line or a stack trace of Nacos or of its clients: what it means, its usual cause, and what to do.", "解释 Nacos 或其客户端的一行日志或一段堆栈：含义、常见原因和处理办法。") }
  static var `status`: Bilingual { Bilingual("Shows which nodes and consumers list which instances at the end of the logs, and who changed them last. Without a filter it lists only those that are offline, unhealthy or disputed.", "显示日志结束时哪些节点和消费者列出了哪些实例，以及最近由谁变更。不加筛选时只列出已下线、不健康或状态不一致的实例。") }
  static var `sync`: Bilingual { Bilingual("Lists the registrations, offlines, onlines and removals that reached a node late or never, worst first, with the delays of each node.", "列出延迟到达或始终未到达某个节点的注册、下线、上线和注销，最严重的在前，并给出各节点的延迟。") }
  static var `heartbeats`: Bilingual { Bilingual("Lists the offlines and removals after which the client kept sending heartbeats or kept its connection, and whether the instance came back.", "列出之后客户端仍在发送心跳或保持连接的下线和注销，以及实例是否因此重新出现。") }
  static var `over`: Bilingual { Bilingual("A change is late after this time, such as 1s or 500ms. Default: what is normal for the version.", "超过该时长即为延迟，如 1s 或 500ms。默认为该版本的正常时长。") }
  static var `service`: Bilingual { Bilingual("Only the instances of this service.", "只看该服务的实例。") }
  static var `expect`: Bilingual { Bilingual("offline or online: check that the IP or ip:port in about has this state everywhere.", "offline 或 online：检查 about 给出的 IP 或 ip:port 是否处处都是该状态。") }
  static func `path`(roots: some CustomStringConvertible) -> Bilingual { Bilingual("A directory with one subdirectory per node, a log file or an archive, in \(roots). Default: the first of these.", "位于 \(roots) 之内的目录（每个子目录是一个节点）、日志文件或归档。默认为其中第一个。") }
  static func `address`(addresses: some CustomStringConvertible) -> Bilingual { Bilingual("Also ask the running nodes what they list, through one of these addresses: \(addresses). Without path, no logs are read.", "同时通过以下地址之一询问运行中的节点列出了什么：\(addresses)。不给 path 则不读取日志。") }
  static func `otherAddress`(addresses: some CustomStringConvertible) -> Bilingual { Bilingual("only these addresses may be asked: \(addresses)", "只允许询问这些地址：\(addresses)") }
  static var `about`: Bilingual { Bilingual("Only this service, IP, ip:port, node or consumer.", "只看该服务、IP、ip:port、节点或消费者。") }
  static var `what`: Bilingual { Bilingual("An IP, ip:port, service, client id, or a minute such as 21:24.", "IP、ip:port、服务、客户端 id，或某一分钟（如 21:24）。") }
  static var `since`: Bilingual { Bilingual("Start at this time of the logs: 2026-05-20 21:24, 21:24, or 15m before they end.", "从日志中的此时间开始：2026-05-20 21:24、21:24，或 15m（结束前 15 分钟）。") }
  static var `until`: Bilingual { Bilingual("Stop at this time.", "到此时间为止。") }
  static var `line`: Bilingual { Bilingual("The text of the line or the stack trace.", "日志行或堆栈的文本。") }
  static func `outside`(path: some CustomStringConvertible, roots: some CustomStringConvertible) -> Bilingual { Bilingual("'\(path)' does not exist in the directories that may be read: \(roots)", "允许读取的目录（\(roots)）中不存在 '\(path)'") }
  static func `arguments`(names: some CustomStringConvertible, needed: some CustomStringConvertible) -> Bilingual { Bilingual("this tool takes the strings \(names); it needs \(needed)", "该工具接受字符串参数 \(names)；必需：\(needed)") }
  static func `unknown`(about: some CustomStringConvertible) -> Bilingual { Bilingual("no finding or operation is about '\(about)'; check the name, or call trace to search all log lines", "没有与 '\(about)' 有关的发现或操作；请核对名称，或调用 trace 搜索全部日志") }
  static func `noDirectory`(path: some CustomStringConvertible) -> Bilingual { Bilingual("'\(path)' is not a directory", "'\(path)' 不是目录") }
  static func `cut`(count: some CustomStringConvertible) -> Bilingual { Bilingual("… \(count) lines are left out; use the other arguments to ask for less …", "……省略 \(count) 行；请用其他参数缩小范围……") }
}

enum RefusalWords {
  static var `oneEventFile`: Bilingual { Bilingual("events go to one file only", "事件只写到一个文件") }
  static func `noExtension`(endings: some CustomStringConvertible) -> Bilingual { Bilingual("has no known extension (\(endings)); add --format", "的扩展名不能表明格式（\(endings)）：请指定 --format") }
  static var `noEventFormat`: Bilingual { Bilingual("is not a format of events; use jsonl, csv or sqlite", "无效：events 的格式为 jsonl、csv 或 sqlite") }
  static var `otherExtension`: Bilingual { Bilingual("the extension selects another format", "扩展名表示另一种格式") }
  static var `noKind`: Bilingual { Bilingual("is not a kind of event", "不是事件的类型") }
  static var `oneFormat`: Bilingual { Bilingual("a report has one format", "报告只有一种格式") }
  static var `linesOnly`: Bilingual { Bilingual("works only with 'events', 'explain' and 'follow'", "不是报告的格式，只用于 'events'、'explain' 和 'follow'") }
  static var `eventsOnly`: Bilingual { Bilingual("works only with 'events'", "不是报告的格式，只用于 'events'") }
  static var `stdoutTaken`: Bilingual { Bilingual("stdout already gets the findings, one per line", "标准输出用于写发现，每行一个") }
  static var `noExplainFormat`: Bilingual { Bilingual("is not a format of explain; use txt or jsonl", "无效：explain 的格式为 txt 或 jsonl") }
  static var `noLog`: Bilingual { Bilingual("is not a Nacos log", "不是 Nacos 的日志") }
  static func `eventFile`(endings: some CustomStringConvertible) -> Bilingual { Bilingual("is a file type of 'events'; a report needs one of \(endings)", "是事件文件，由 'events' 写出；报告的扩展名为 \(endings)") }
  static var `noReviewFormat`: Bilingual { Bilingual("is not a format of this command; use txt, md, html or json", "无效：这里的格式为 txt、md、html 或 json") }
  static func `noTraceFormat`(instead: some CustomStringConvertible) -> Bilingual { Bilingual("is not a .txt or .md file, which trace writes; for a report use '\(instead)'", "不是 .txt 或 .md 文件，trace 只写这两种；如需报告，请用 '\(instead)'") }
  static var `noTime`: Bilingual { Bilingual("there is no time between them", "两者之间没有时间") }
  static var `noOffset`: Bilingual { Bilingual("is not an offset such as +1.5s or -200ms", "不是偏移量，例如 +1.5s 或 -200ms") }
  static var `runAndSkipped`: Bilingual { Bilingual("a rule cannot be both run and skipped", "同一规则不能既判断又排除") }
  static var `noLimitName`: Bilingual { Bilingual("is not RULE.KEY", "不是 RULE.KEY 的形式") }
  static var `quietAndVerbose`: Bilingual { Bilingual("-q asks for fewer messages, -v for more", "一个要少提示，一个要多提示") }
  static var `input`: Bilingual { Bilingual("is one of the inputs; choose another name", "是本次读取的日志：请换一个名称") }
  static var `sameFile`: Bilingual { Bilingual("they are the same file", "是同一个文件") }
  static var `noRule`: Bilingual { Bilingual("is not a rule (see 'rules list')", "不是规则（见 'rules list'）") }
  static func `inZone`(offset: some CustomStringConvertible) -> Bilingual { Bilingual("in the zone \(offset)", "时区 \(offset)") }
  static var `asWritten`: Bilingual { Bilingual("in the time of the logs", "与日志中的写法相同") }
  static func `noLinesThen`(asked: some CustomStringConvertible, from: some CustomStringConvertible, to: some CustomStringConvertible, zone: Bilingual) -> Bilingual { Bilingual("\(asked): there are no log lines in that time; the logs go from \(from) to \(to), \(zone.en)", "\(asked)：这段时间内没有任何日志；现有日志从 \(from) 到 \(to)（\(zone.zh)）") }
  static func `noLimits`(rule: some CustomStringConvertible) -> Bilingual { Bilingual("--limit: \(rule) has no limits", "--limit：\(rule) 没有阈值") }
  static func `noSuchLimit`(rule: some CustomStringConvertible, key: some CustomStringConvertible, keys: Bilingual) -> Bilingual { Bilingual("--limit: \(rule) has no limit '\(key)'; its limits are \(keys.en)", "--limit：\(rule) 没有 '\(key)'，只有 \(keys.zh)") }
  static func `noNumber`(rule: some CustomStringConvertible, key: some CustomStringConvertible, value: some CustomStringConvertible) -> Bilingual { Bilingual("--limit \(rule).\(key): '\(value)' is not a number or a duration", "--limit \(rule).\(key)：'\(value)' 既不是数字，也不是时长") }
  static func `mask`(source: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("--mask: \(source): \(reason.en)", "--mask：\(source)：\(reason.zh)") }
  static func `patterns`(path: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("--patterns: '\(path)' \(reason.en)", "--patterns：'\(path)' \(reason.zh)") }
}

enum IneffectiveWords {
  static func `emptySource`(source: some CustomStringConvertible) -> Bilingual { Bilingual("'\(source)' is empty", "'\(source)' 存在，但没有内容") }
  static func `noEffect`(option: some CustomStringConvertible, reason: Bilingual) -> Bilingual { Bilingual("'\(option)' has no effect: \(reason.en)", "'\(option)' 不起作用：\(reason.zh)") }
  static var `formatOfFollow`: Bilingual { Bilingual("follow prints findings as text; use -o FILE or -o - for a report", "发现以文本输出；用 -o FILE 或 -o - 写出报告") }
  static func `excluded`(option: some CustomStringConvertible) -> Bilingual { Bilingual("\(option) excludes the rule", "\(option) 排除了该规则") }
  static func `belowMinimum`(minimum: some CustomStringConvertible) -> Bilingual { Bilingual("the rule uses at least \(minimum)", "该规则的下限为 \(minimum)") }
  static var `onlyV1`: Bilingual { Bilingual("it applies only to Nacos 1.x", "它只适用于 Nacos 1.x") }
  static var `notV1`: Bilingual { Bilingual("it does not apply to Nacos 1.x", "它不适用于 Nacos 1.x") }
  static var `notEvaluable`: Bilingual { Bilingual("the rule cannot be checked on these logs", "无法根据这些日志检查该规则") }
  static var `onlyFindings`: Bilingual { Bilingual("JSON Lines have only findings", "JSON Lines 只包含发现") }
  static func `twiceForAll`(option: some CustomStringConvertible) -> Bilingual { Bilingual("'\(option)' is given more than once for every node; the last one is used", "'\(option)' 对所有节点多次给出：以最后一个为准") }
  static func `twice`(option: some CustomStringConvertible, name: some CustomStringConvertible) -> Bilingual { Bilingual("'\(option)' is given more than once for \(name); the last one is used", "'\(option)' 对 \(name) 多次给出：以最后一个为准") }
  static var `noColours`: Bilingual { Bilingual("this output has no colours", "输出的内容没有颜色") }
  static var `noProgress`: Bilingual { Bilingual("follow shows no progress", "持续增长的日志没有进度可言") }
  static func `noDetails`(command: some CustomStringConvertible) -> Bilingual { Bilingual("'\(command)' has no more details", "'\(command)' 没有更多可说明的内容") }
  static var `noPatternFiles`: Bilingual { Bilingual("it has no .yml or .yaml files", "其中没有 .yml 或 .yaml 文件") }
  static func `someNodes`(list: Bilingual, others: some CustomStringConvertible, count: some CustomStringConvertible) -> Bilingual { Bilingual("; the nodes are \(list.en) and \(others) more", "；现有 \(list.zh) 等 \(count) 个") }
  static func `nodes`(list: Bilingual) -> Bilingual { Bilingual("; the nodes are \(list.en)", "；现有 \(list.zh)") }
  static var `findsNothing`: Bilingual { Bilingual("finds nothing", "找不到任何内容") }
  static var `hasNoEffect`: Bilingual { Bilingual("has no effect", "不起作用") }
  static func `noSuchNode`(option: some CustomStringConvertible, effect: Bilingual, name: some CustomStringConvertible, there: Bilingual) -> Bilingual { Bilingual("'\(option)' \(effect.en): no node is called '\(name)'\(there.en)", "'\(option)' \(effect.zh)：没有名为 '\(name)' 的节点\(there.zh)") }
}

enum SettingWords {
  static var `clusterName`: Bilingual { Bilingual("the name of the cluster", "集群的名称") }
  static var `noNodes`: Bilingual { Bilingual("the key 'nodes' must be a list of nodes, each '- name: …'", "键 'nodes' 应为节点列表，每项写作 '- name: …'") }
  static var `nodeName`: Bilingual { Bilingual("the name of the node", "节点的名称") }
  static func `sameName`(name: some CustomStringConvertible) -> Bilingual { Bilingual("two nodes have the name '\(name)'", "有两个节点都叫 '\(name)'") }
  static var `sources`: Bilingual { Bilingual("where the node's logs are", "节点日志所在的位置") }
  static func `noStrings`(key: some CustomStringConvertible) -> Bilingual { Bilingual("'\(key)' must be a list of strings", "'\(key)' 应为文本列表") }
  static var `noEntries`: Bilingual { Bilingual("expected a list of entries, each '- rule: …'", "应为列表，每项写作 '- rule: …'") }
  static func `noRule`(rule: some CustomStringConvertible) -> Bilingual { Bilingual("'\(rule)' is not a rule (see 'rules list')", "'\(rule)' 不是规则（见 'rules list'）") }
  static var `because`: Bilingual { Bilingual("say why it is known", "请写明为什么是已知问题") }
  static var `noDay`: Bilingual { Bilingual("'until' must be a date such as 2026-12-31", "'until' 应为日期，例如 2026-12-31") }
}

enum ZoneWords {
  static var `unknown`: Bilingual { Bilingual("is not a zone such as Asia/Shanghai or +08:00", "不是时区，例如 Asia/Shanghai 或 +08:00") }
  static func `noData`(directory: some CustomStringConvertible) -> Bilingual { Bilingual("needs the zone data of the system, which are not in \(directory); write an offset such as -03:00, or set TZDIR to a directory that has them", "需要系统的时区数据，而 \(directory) 中没有：请写偏移量，例如 -03:00，或用 TZDIR 指定有时区数据的目录") }
}

enum ShortZones {
  static var `CST`: Bilingual { Bilingual("has several meanings; write Asia/Shanghai (China, +08:00), America/Chicago (United States, -06:00) or America/Havana (Cuba, -05:00)", "有多种含义：请写 Asia/Shanghai（中国，+08:00）、America/Chicago（美国，-06:00）、America/Havana（古巴，-05:00）之一") }
  static var `IST`: Bilingual { Bilingual("has several meanings; write Asia/Kolkata (India, +05:30), Asia/Jerusalem (Israel, +02:00) or Europe/Dublin (Ireland, +01:00)", "有多种含义：请写 Asia/Kolkata（印度，+05:30）、Asia/Jerusalem（以色列，+02:00）、Europe/Dublin（爱尔兰，+01:00）之一") }
  static var `BST`: Bilingual { Bilingual("has several meanings; write Europe/London (Britain, +01:00) or Asia/Dhaka (Bangladesh, +06:00)", "有多种含义：请写 Europe/London（英国，+01:00）、Asia/Dhaka（孟加拉国，+06:00）之一") }
  static var `PST`: Bilingual { Bilingual("has several meanings; write America/Los_Angeles (United States, -08:00) or Asia/Manila (Philippines, +08:00)", "有多种含义：请写 America/Los_Angeles（美国，-08:00）、Asia/Manila（菲律宾，+08:00）之一") }
  static var `AST`: Bilingual { Bilingual("has several meanings; write America/Halifax (Atlantic, -04:00) or Asia/Riyadh (Arabia, +03:00)", "有多种含义：请写 America/Halifax（大西洋，-04:00）、Asia/Riyadh（阿拉伯，+03:00）之一") }
  static var `BEIJING`: Bilingual { Bilingual("is short for Asia/Shanghai (+08:00); use that name", "是 Asia/Shanghai（+08:00）的简称：请写全名") }
  static var `ASIA/BEIJING`: Bilingual { Bilingual("is short for Asia/Shanghai (+08:00); use that name", "是 Asia/Shanghai（+08:00）的简称：请写全名") }
  static var `SHANGHAI`: Bilingual { Bilingual("is short for Asia/Shanghai (+08:00); use that name", "是 Asia/Shanghai（+08:00）的简称：请写全名") }
  static var `CCT`: Bilingual { Bilingual("is short for Asia/Shanghai (+08:00); use that name", "是 Asia/Shanghai（+08:00）的简称：请写全名") }
  static var `HKT`: Bilingual { Bilingual("is short for Asia/Hong_Kong (+08:00); use that name", "是 Asia/Hong_Kong（+08:00）的简称：请写全名") }
  static var `SGT`: Bilingual { Bilingual("is short for Asia/Singapore (+08:00); use that name", "是 Asia/Singapore（+08:00）的简称：请写全名") }
  static var `JST`: Bilingual { Bilingual("is short for Asia/Tokyo (+09:00); use that name", "是 Asia/Tokyo（+09:00）的简称：请写全名") }
  static var `KST`: Bilingual { Bilingual("is short for Asia/Seoul (+09:00); use that name", "是 Asia/Seoul（+09:00）的简称：请写全名") }
  static var `CDT`: Bilingual { Bilingual("is short for America/Chicago (-05:00); use that name", "是 America/Chicago（-05:00）的简称：请写全名") }
  static var `EDT`: Bilingual { Bilingual("is short for America/New_York (-04:00); use that name", "是 America/New_York（-04:00）的简称：请写全名") }
  static var `PDT`: Bilingual { Bilingual("is short for America/Los_Angeles (-07:00); use that name", "是 America/Los_Angeles（-07:00）的简称：请写全名") }
  static var `MDT`: Bilingual { Bilingual("is short for America/Denver (-06:00); use that name", "是 America/Denver（-06:00）的简称：请写全名") }
  static var `CEST`: Bilingual { Bilingual("is short for Europe/Berlin (+02:00); use that name", "是 Europe/Berlin（+02:00）的简称：请写全名") }
  static var `MSK`: Bilingual { Bilingual("is short for Europe/Moscow (+03:00); use that name", "是 Europe/Moscow（+03:00）的简称：请写全名") }
  static var `AEST`: Bilingual { Bilingual("is short for Australia/Sydney (+10:00); use that name", "是 Australia/Sydney（+10:00）的简称：请写全名") }
  static var all: [String: Bilingual] { [
"CST": Self.`CST`,
"IST": Self.`IST`,
"BST": Self.`BST`,
"PST": Self.`PST`,
"AST": Self.`AST`,
"BEIJING": Self.`BEIJING`,
"ASIA/BEIJING": Self.`ASIA/BEIJING`,
"SHANGHAI": Self.`SHANGHAI`,
"CCT": Self.`CCT`,
"HKT": Self.`HKT`,
"SGT": Self.`SGT`,
"JST": Self.`JST`,
"KST": Self.`KST`,
"CDT": Self.`CDT`,
"EDT": Self.`EDT`,
"PDT": Self.`PDT`,
"MDT": Self.`MDT`,
"CEST": Self.`CEST`,
"MSK": Self.`MSK`,
"AEST": Self.`AEST`,] }
}

enum RuleListingWords {
  static var `rule`: Bilingual { Bilingual("rule", "规则") }
  static var `seeExplain`: Bilingual { Bilingual("Its cause and remedy: nacoscope explain 'LOG LINE'", "原因和处理办法：nacoscope explain '一行日志'") }
  static var `nodeProblem`: Bilingual { Bilingual("node problem", "节点故障") }
  static var `task`: Bilingual { Bilingual("task", "待处理事项") }
  static var `alert`: Bilingual { Bilingual("alert", "告警") }
  static var `certainty`: Bilingual { Bilingual("certainty", "确定程度") }
  static var `log`: Bilingual { Bilingual("log", "日志") }
  static var `noEvent`: Bilingual { Bilingual("none: the line is known, but no rule needs it", "无：可识别，但规则用不到") }
  static var `event`: Bilingual { Bilingual("event", "事件") }
  static var `match`: Bilingual { Bilingual("match", "表达式") }
  static var `request`: Bilingual { Bilingual("request", "请求") }
  static var `set`: Bilingual { Bilingual("set", "设定") }
  static var `level`: Bilingual { Bilingual("level", "级别") }
  static var `source`: Bilingual { Bilingual("source", "出处") }
  static var `versions`: Bilingual { Bilingual(", versions ", "，版本 ") }
  static var `basis`: Bilingual { Bilingual("basis", "依据") }
  static var `alias`: Bilingual { Bilingual("alias", "别名") }
  static var `before`: Bilingual { Bilingual("before", "优先于") }
  static var `file`: Bilingual { Bilingual("file", "文件") }
  static var `sample`: Bilingual { Bilingual("sample", "样例") }
  static var `refuses`: Bilingual { Bilingual("refuses", "反例") }
  static func `unknown`(kind: Bilingual, id: some CustomStringConvertible) -> Bilingual { Bilingual("there is no \(kind.en) '\(id)'", "没有名为 '\(id)' 的\(kind.zh)") }
  static var `pattern`: Bilingual { Bilingual("pattern", "模式") }
  static var `example`: Bilingual { Bilingual("example", "示例") }
  static var `otherTitles`: Bilingual { Bilingual("other titles", "其他说法") }
  static var `falsePositives`: Bilingual { Bilingual("known false positives", "已知误报") }
  static func `silentLogs`(names: some CustomStringConvertible) -> Bilingual { Bilingual("logs in which a missing line counts: \(names)", "根据其中缺少的记录作判断的日志：\(names)") }
  static func `limits`(option: some CustomStringConvertible) -> Bilingual { Bilingual("limits (\(option))", "阈值（\(option)）") }
  static func `limit`(key: some CustomStringConvertible, says: Bilingual, standard: some CustomStringConvertible) -> Bilingual { Bilingual("\(key): \(says.en) (\(standard))", "\(key)：\(says.zh)（\(standard)）") }
  static func `severities`(names: Bilingual) -> Bilingual { Bilingual("  (\(names.en))", "（\(names.zh)）") }
}

enum KindWords {
  static var `cut-off`: Bilingual { Bilingual("A node kept running, but lost contact with all other nodes\nRegistrations and offline states do not cross the cut, so consumers of this node get other lists than the rest.\nTest its ports from another node (nc -vz), and check its network and firewall.", "节点仍在运行，但与其他所有节点失去联系\n注册和下线状态无法在两侧之间同步，该节点的消费者拿到的列表与其他消费者不同。\n从另一个节点测试它的端口（nc -vz），并检查它的网络和防火墙。") }
  static var `link`: Bilingual { Bilingual("Two nodes could not reach each other\nRequests between them failed or timed out, so each can miss changes of the other. If only one reports it, the other may have been paused.\nCheck the network between them, and whether one was overloaded.", "两个节点互相不可达\n两者之间的请求失败或超时，可能收不到对方的变更。若只有一方报告，另一方也可能是发生了停顿。\n检查两者之间的网络，以及是否有一方过载。") }
  static var `port-closed`: Bilingual { Bilingual("One port between the nodes was closed, while the others worked\nFrom Nacos 2.0 on, the Raft port (usually 7848) carries offline states, weights and metadata: without it a node looks healthy, but keeps listing offline instances. The data port (usually 9849) carries registrations.\nTest the port in both directions (nc -vz), and open it between all nodes. Raft can need two minutes to catch up.", "节点之间的某个端口不通，其他端口正常\n从 Nacos 2.0 起，Raft 端口（通常为 7848）传递下线状态、权重和元数据：它不通时节点看似健康，却继续列出已下线的实例。数据端口（通常为 9849）传递注册信息。\n双向测试该端口（nc -vz），并在所有节点之间放通。Raft 可能需要两分钟才能追上。") }
  static var `paused`: Bilingual { Bilingual("A node stood still, and continued without a restart\nIts JVM (GC), container or host was paused. Meanwhile it wrote no logs, applied no changes and answered nobody.\nCheck its GC log, CPU limit and host.", "节点停顿后继续运行，没有重启\n它的 JVM（GC）、容器或主机发生了停顿，期间不写日志、不应用变更，也不应答。\n检查它的 GC 日志、CPU 限额和主机。") }
  static var `silent`: Bilingual { Bilingual("The logs of a node stopped, and the other nodes could not reach it\nOnly its later lines can show whether it was paused or down.\nCheck its process and its host.", "节点的日志中断，其他节点也无法访问它\n只有它之后的日志才能说明是停顿还是宕机。\n检查它的进程和主机。") }
  static var `down`: Bilingual { Bilingual("A node was shut down, was killed or crashed\nIts clients move to other nodes. From Nacos 2.0 on, these can hold its old connections for about three minutes, and so keep listing an instance that deregisters.\nStart it if it is still down. Unless the stop was planned, see its nacos.log and start.out, dmesg, or kubectl describe pod.", "节点被关闭、被杀死或崩溃\n它的客户端会转到其他节点。从 Nacos 2.0 起，其他节点可能将它的旧连接保留约三分钟，从而继续列出期间注销的实例。\n若仍未运行，请启动它。若不是计划内的停止，请查看它的 nacos.log 和 start.out、dmesg 或 kubectl describe pod。") }
  static var `slow`: Bilingual { Bilingual("A node probably got too little CPU, and answered late\nRequests wait for it, and its peers and clients may lose it. Swapping looks the same.\nCheck its CPU limit, GC log and host.", "节点很可能得不到足够的 CPU，应答迟缓\n请求需要等待，其他节点和客户端可能与它失联。内存换页（swap）的表现与此相同。\n检查它的 CPU 限额、GC 日志和主机。") }
  static var `log-hole`: Bilingual { Bilingual("A node ran, but did not write all its logs\nA busy log has no lines for a while: the disk was full, or a file was lost. Problems in that time can go unnoticed.\nCheck the free space on its log disk (df -h), and that you have all rotated files.", "节点在运行，但日志没有写全\n某个繁忙的日志有一段时间没有内容：磁盘已满或文件丢失。这段时间内的问题可能不会被发现。\n检查日志磁盘的剩余空间（df -h），并确认滚动文件齐全。") }
  static var `misconfigured`: Bilingual { Bilingual("The address, member list or identity of a node does not match the cluster\nThe nodes refuse some requests of each other, and some changes never arrive.\nGive all nodes the same cluster.conf and nacos.core.auth.server.identity settings, and make each use its address from that file.", "节点的地址、成员列表或身份标识与集群不一致\n节点之间的部分请求被拒绝，部分变更始终无法送达。\n让所有节点使用相同的 cluster.conf 和 nacos.core.auth.server.identity 配置，并让每个节点使用该文件中自己的地址。") }
  static var `unreachable`: Bilingual { Bilingual("A node could not reach several nodes whose logs were not read\nThey were down or overloaded, their port was closed, or this node was cut off.\nCheck that they run, and add their logs, which show which side is at fault.", "节点无法访问多个节点，而这些节点的日志未被读取\n可能是它们宕机、过载或端口不通，也可能是该节点被隔离。\n确认它们在运行，并加上它们的日志，以判断问题在哪一侧。") }
  static var `outside-raft`: Bilingual { Bilingual("A node is a member of the cluster, but takes no part in a Raft group\nIt gets no changes of that group, so it can keep listing offline instances. This happens after a node was dropped from cluster.conf and put back.\nFix any error in its alipay-jraft.log, then restart it: it joins the groups only when it starts. Do not deploy in the next three minutes.", "节点是集群成员，但没有参与某个 Raft 组\n它收不到该组的变更，可能继续列出已下线的实例。节点从 cluster.conf 中删除后又加回时就会如此。\n先排除它的 alipay-jraft.log 中的错误，再重启它：节点只在启动时加入 Raft 组。之后三分钟内不要发布。") }
  static var `address-changed`: Bilingual { Bilingual("The Raft groups consist of addresses that the nodes no longer have\nNo leader can be elected. From Nacos 2.0 on, an offline, an online and a change of weight fail; ephemeral instances can still register.\nFollow the task in the answer: the repair depends on the version. Then give each node an address or host name that survives a restart.", "Raft 组里仍是节点已不再使用的旧地址\n无法选出 leader。从 Nacos 2.0 起，下线、上线和修改权重都会失败；临时实例仍可注册。\n请按结论中的待处理事项操作：修复方法取决于版本。之后为每个节点配置重启后不变的地址或主机名。") }
  static var `leaderless`: Bilingual { Bilingual("No node knows a Raft leader, and nothing shows why\nFrom Nacos 2.0 on, an offline, an online and a change of weight fail. The addresses have changed, the Raft port is closed, or the nodes have only just started.\nLook for \"not in conf\" in alipay-jraft.log. With that line see address-changed; without it, test the Raft port (usually 7848).", "所有节点都没有 Raft leader，原因不明\n从 Nacos 2.0 起，下线、上线和修改权重都会失败。可能是地址变了、Raft 端口不通，或节点刚刚启动。\n在 alipay-jraft.log 中查找“not in conf”。有这行日志请参见 address-changed；没有则测试 Raft 端口（通常为 7848）。") }
  static var `missing-copy`: Bilingual { Bilingual("A node lacks many instances that all other nodes list\nIts consumers do not call them. It has just started, or could not load its copy of the registry.\nIf it has just started, wait a minute. Otherwise look for \"load snapshot\" in its protocol-distro.log.", "节点缺少许多其他节点都列出的实例\n它的消费者不会调用这些实例。它刚刚启动，或未能加载注册表副本。\n若刚启动，请等一分钟；否则在它的 protocol-distro.log 中查找“load snapshot”。") }
  static var `split`: Bilingual { Bilingual("Several nodes reach each other, but none of the rest\nThe groups get no changes of each other. An offline works only in a group with more than half of all members.\nCheck the network between the groups, such as the link between their zones.", "几个节点彼此可达，但与其余节点互不可达\n各组收不到对方的变更。只有拥有半数以上成员的一组才能完成下线。\n检查两组节点之间的网络，例如可用区之间的链路。") }
  static var `one-way`: Bilingual { Bilingual("Only the connections to a node fail, or only those from it\nThe node keeps running, but changes travel in one direction only.\nCheck its firewall, security group or network policy.", "只有通往某节点的连接失败，或只有它发出的连接失败\n该节点仍在运行，但变更只能单向传递。\n检查它的防火墙、安全组或网络策略。") }
  static var `lossy`: Bilingual { Bilingual("Requests between nodes fail again and again, while others succeed\nChanges arrive late, and Raft elects new leaders.\nMeasure the packet loss (mtr), and check the interface and the connection tracking table.", "节点之间的请求时而失败、时而成功\n变更会迟到，Raft 会反复选举。\n测量丢包率（mtr），并检查网卡和连接跟踪表。") }
  static var `majority-lost`: Bilingual { Bilingual("So many nodes are away that Raft has no leader\nFrom Nacos 2.0 on, an offline, an online and a change of weight fail; ephemeral instances can still register.\nBring back more than half of the members, then repeat the offlines that failed.", "不可用的节点过多，Raft 没有 leader\n从 Nacos 2.0 起，下线、上线和修改权重都会失败；临时实例仍可注册。\n恢复半数以上的成员，再重做失败的下线操作。") }
  static var `heap-full`: Bilingual { Bilingual("The heap of a node was full\nFull collections freed almost nothing, or it ran out of memory. It stands still for seconds, and its peers and clients lose it.\nRestart it with more heap. If that fills up again, a heap dump shows what grows.", "节点的堆已占满\nFull GC 几乎释放不了内存，或内存已耗尽。它会停顿数秒，其他节点和客户端会与它失联。\n加大堆并重启。若再次占满，可从堆转储中查看是什么在增长。") }
  static var `out-of-files`: Bilingual { Bilingual("A node was at its limit of open files\nEach connection counts as a file, so new ones fail.\nRaise the limit (ulimit -n, LimitNOFILE), or find the client that holds the connections.", "节点打开的文件数达到上限\n每个连接都占用一个文件句柄，因此新连接会失败。\n提高上限（ulimit -n、LimitNOFILE），或找出占用连接的客户端。") }
  static var `database`: Bilingual { Bilingual("Running nodes could not reach their database\nConfigurations and users need it; instances do not. A node does not start without it.\nCheck that the database runs, and test its address from the nodes.", "运行中的节点无法访问数据库\n配置和用户依赖数据库，实例不依赖。没有数据库，节点无法启动。\n确认数据库在运行，并在节点上测试其地址。") }
  static var `clients-cut`: Bilingual { Bilingual("Most gRPC clients of some or all nodes fell silent together\nThe nodes drop them with their instances. The way to the nodes was blocked, or the hosts of the clients were gone.\nTest the port for clients (usually 9848) from the host of a client.", "部分或全部节点的多数 gRPC 客户端同时失去消息\n节点会将它们连同实例一起移除。通往节点的网络不通，或客户端的主机已不在。\n在客户端所在主机上测试客户端端口（通常为 9848）。") }
  static var `disk-full`: Bilingual { Bilingual("A node could not write to its disk\nRaft stores each offline there, and its logs may lack lines.\nFree some space (du -sh logs/* data/*), then restart the node.", "节点无法写入磁盘\nRaft 会把每次下线写到磁盘上，它的日志也可能缺少内容。\n腾出空间（du -sh logs/* data/*），再重启该节点。") }
  static var `old-mode`: Bilingual { Bilingual("A node of 2.0 or 2.1 stays in 1.x mode beside peers that have left it\nIt lists from its old store, which they no longer update.\nSet the switch doubleWriteEnabled to false. That cannot be undone.", "其他节点已退出 1.x 模式，而某个 2.0 或 2.1 节点仍停留在该模式\n它按旧存储应答，而其他节点已不再更新这份存储。\n请把开关 doubleWriteEnabled 设为 false，此操作不可撤销。") }
  static var `name-lookup`: Bilingual { Bilingual("A node could not resolve the names of running peers\nIt can send them no changes, although they reach it.\nLook up a name from cluster.conf on that node, and check its DNS server.", "节点无法解析正在运行的其他节点的主机名\n其他节点能访问它，但它无法向它们发送变更。\n在该节点上解析 cluster.conf 中的主机名，并检查它的 DNS 服务器。") }
  static var `unidentified`: Bilingual { Bilingual("Nodes had trouble that no known cause explains\nThe text says what was observed, and what that rules out. Nothing at the same time counts as proved.\nMake the checks that the answer names.", "节点出现异常，但已知的原因都无法解释\n正文说明观察到了什么、排除了什么。同一时间的其他结论都不算已证实。\n请按结论中列出的项目检查。") }
  static var `still-shown`: Bilingual { Bilingual("An instance is, or may be, still listed after an offline or a removal\nThe request failed, had no effect, did not reach every node, or was undone. Consumers can still call the instance.\nDo not stop the instance yet. Follow its task, then confirm with 'nacoscope status SOURCE IP:PORT --expect offline'.", "实例在下线或移除后仍被列出，或可能仍被列出\n请求失败、没有生效、未到达所有节点，或被撤销。消费者仍可能调用该实例。\n先不要停止该实例。完成对应的待处理事项，再用 'nacoscope status SOURCE IP:PORT --expect offline' 确认。") }
  static var `empty`: Bilingual { Bilingual("A service has no listed instance when the logs end\nIts instances were taken offline, deregistered, lost their connections, or moved to another namespace.\nUnless the service was retired, start a provider or put an instance online. 'nacoscope status SOURCE SERVICE' has the state of each.", "日志结束时，某个服务没有任何被列出的实例\n它的实例被下线、已注销、连接中断，或迁到了另一个命名空间。\n除非该服务已停用，请启动一个提供者或上线一个实例。'nacoscope status SOURCE SERVICE' 会给出各实例的状态。") }
  static var `lists-differ`: Bilingual { Bilingual("The saved instance lists of the nodes differ\nA node has missed a change, or the lists were saved at different moments.\nAsk all nodes at once with 'nacoscope status nacos://HOST'. Add their logs to find the cause.", "所保存的各节点实例列表不一致\n某个节点漏掉了变更，或这些列表不是同一时刻保存的。\n用 'nacoscope status nacos://HOST' 同时询问所有节点；加上日志可以查明原因。") }
  static var `unconfirmed`: Bilingual { Bilingual("No instance list confirms the result of a pasted request\nNacos can answer \"ok\" to a request that changes nothing.\nCheck the instance with 'nacoscope status nacos://HOST IP:PORT'.", "没有实例列表能证实所粘贴请求的结果\n即使请求没有改变任何内容，Nacos 也可能返回“ok”。\n用 'nacoscope status nacos://HOST IP:PORT' 检查该实例。") }
  static var `protected`: Bilingual { Bilingual("A service has reached its protection threshold\nSo few instances are healthy that Nacos lists the unhealthy ones too, and consumers call them.\nRepair or remove the unhealthy instances, or lower the protectThreshold of the service.", "服务已达到保护阈值\n健康实例过少，Nacos 会把不健康的实例也列出，消费者会调用它们。\n修复或移除不健康的实例，或调低该服务的 protectThreshold。") }
  static var `not-connected`: Bilingual { Bilingual("nacoscope has lost its connection to a source\nThe node itself may be healthy, but its problems can go unnoticed. nacoscope keeps trying to connect.\nCheck that the address can be reached from this machine, and that the login is still valid.", "nacoscope 与某个来源的连接已中断\n节点本身可能正常，但它的问题可能不会被发现。nacoscope 会不断重试连接。\n确认本机能访问该地址，且登录仍然有效。") }
  static var `all-clear`: Bilingual { Bilingual("The problems that follow reported are over\nThis alert follows the end of the last open problem.\nBefore you stop an instance, still check it with status --expect offline.", "follow 报告过的问题都已结束\n最后一个未结束的问题结束后，会发出这条告警。\n停止实例之前，仍请用 status --expect offline 检查。") }
  static var `proved`: Bilingual { Bilingual("A cited line shows every step\nClock differences cannot change their order, and no other cause is likely.\nThe full report (--format txt) has the lines.", "每一步都有引用的日志为证\n时钟偏差不会改变它们的先后顺序，也没有其他很可能的原因。\n完整报告（--format txt）中有这些日志。") }
  static var `likely`: Bilingual { Bilingual("One step is inferred, and nothing contradicts it\nThe logs show the effects, but not every step that led to them.\nRead the evidence in the full report (--format txt) before a risky repair.", "有一步是推断的，且没有反证\n日志显示了结果，但没有显示导致结果的每一步。\n进行有风险的修复之前，请先查看完整报告（--format txt）中的证据。") }
  static var `possible`: Bilingual { Bilingual("It fits the logs, but so do other causes\nThe input is not enough to decide between them.\nAdd the logs of all nodes, or the source nacos://HOST.", "与日志相符，但其他原因也相符\n现有输入不足以判断是哪一个。\n请加上所有节点的日志，或加上来源 nacos://HOST。") }
  static var `ruled-out`: Bilingual { Bilingual("This was not the cause\nA log line contradicts it, or this version of Nacos cannot do it.\nSee the other causes in the full report (--format txt).", "这不是原因\n有日志与之矛盾，或该版本的 Nacos 不会如此。\n请查看完整报告（--format txt）中的其他原因。") }
  static var `not-evaluable`: Bilingual { Bilingual("The input cannot show whether it happened\nUsually the log that would show it is missing. This is no all-clear.\nAdd the logs that the full report (--format txt) names as missing.", "无法根据输入判断是否发生\n通常是缺少能说明问题的日志。这并不表示没有问题。\n请加上完整报告（--format txt）指出缺少的日志。") }
  static var all: [String: Bilingual] { [
"cut-off": Self.`cut-off`,
"link": Self.`link`,
"port-closed": Self.`port-closed`,
"paused": Self.`paused`,
"silent": Self.`silent`,
"down": Self.`down`,
"slow": Self.`slow`,
"log-hole": Self.`log-hole`,
"misconfigured": Self.`misconfigured`,
"unreachable": Self.`unreachable`,
"outside-raft": Self.`outside-raft`,
"address-changed": Self.`address-changed`,
"leaderless": Self.`leaderless`,
"missing-copy": Self.`missing-copy`,
"split": Self.`split`,
"one-way": Self.`one-way`,
"lossy": Self.`lossy`,
"majority-lost": Self.`majority-lost`,
"heap-full": Self.`heap-full`,
"out-of-files": Self.`out-of-files`,
"database": Self.`database`,
"clients-cut": Self.`clients-cut`,
"disk-full": Self.`disk-full`,
"old-mode": Self.`old-mode`,
"name-lookup": Self.`name-lookup`,
"unidentified": Self.`unidentified`,
"still-shown": Self.`still-shown`,
"empty": Self.`empty`,
"lists-differ": Self.`lists-differ`,
"unconfirmed": Self.`unconfirmed`,
"protected": Self.`protected`,
"not-connected": Self.`not-connected`,
"all-clear": Self.`all-clear`,
"proved": Self.`proved`,
"likely": Self.`likely`,
"possible": Self.`possible`,
"ruled-out": Self.`ruled-out`,
"not-evaluable": Self.`not-evaluable`,] }
}
