// Made by `make patterns` of texts/patterns.yml. Do not edit.
// swift-format-ignore-file

package import Primitives

package enum PatternWords {
  package static var `severity`: Bilingual { Bilingual("severity", "严重程度") }
  package static var `condition`: Bilingual { Bilingual("condition", "条件") }
  package static var `topic`: Bilingual { Bilingual("topic", "主题") }
  package static var `risk`: Bilingual { Bilingual("risk", "风险") }
  package static func `usedID`(id: some CustomStringConvertible, place: some CustomStringConvertible) -> Bilingual { Bilingual("the id '\(id)' is already used at \(place); choose another, or add 'override: true'", "id '\(id)' 已在 \(place) 使用；请换一个，或加上 'override: true'") }
  package static func `notAnID`(id: some CustomStringConvertible) -> Bilingual { Bilingual("'\(id)' is not an id; write letters, digits, '.' and '-', such as 'raft.leader-changed'", "'\(id)' 不能作为 id；只能用字母、数字、'.' 和 '-'，例如 'raft.leader-changed'") }
  package static var `level`: Bilingual { Bilingual("level", "日志级别") }
  package static var `event`: Bilingual { Bilingual("event", "事件") }
  package static var `noSample`: Bilingual { Bilingual("there is no sample; add at least one line that it matches", "没有样例；请至少加上一行它能匹配的日志") }
  package static var `misplacedTrouble`: Bilingual { Bilingual("'trouble' is for 'reason', and for 'match' without 'harmless'", "'trouble' 只能与 'match' 或 'reason' 一起使用，且与 'match' 一起时不能有 'harmless'") }
  package static var `misplacedRequest`: Bilingual { Bilingual("'request' is only for 'log: access', without 'match'", "'request' 只用于 'log: access'，且不能有 'match'") }
  package static func `notARequest`(text: some CustomStringConvertible) -> Bilingual { Bilingual("'\(text)' is not a request; write a method and a path, such as 'PUT /v1/ns/instance/beat'", "'\(text)' 不是请求；请写方法和路径，例如 'PUT /v1/ns/instance/beat'") }
  package static var `misplacedReason`: Bilingual { Bilingual("a 'reason' has neither 'match' nor 'log'", "有 'reason' 时不能有 'match' 或 'log'") }
  package static var `misplacedBefore`: Bilingual { Bilingual("'before' is only for a 'reason'", "'before' 只能与 'reason' 一起使用") }
  package static func `unknownBefore`(id: some CustomStringConvertible) -> Bilingual { Bilingual("'before' names '\(id)', but no reason has that id", "'before' 中的 '\(id)' 不是任何 'reason' 的 id") }
  package static func `unknownFollows`(id: some CustomStringConvertible) -> Bilingual { Bilingual("'follows' names '\(id)', but no pattern has that id", "'follows' 中的 '\(id)' 不是任何模式的 id") }
  package static func `beforeCycle`(ids: some CustomStringConvertible) -> Bilingual { Bilingual("'before' forms a cycle: \(ids); remove one of these entries", "'before' 形成了循环：\(ids)；请删去其中一项") }
  package static var `unusedOverride`: Bilingual { Bilingual("'override' replaces nothing: no earlier pattern has this id, so this one is added; see 'patterns list'", "'override' 没有替换任何模式：此前没有这个 id，因此作为新模式加入；见 'patterns list'") }
  package static func `lostSample`(other: some CustomStringConvertible) -> Bilingual { Bilingual("the reason '\(other)' wins on this sample; add 'before: [\(other)]', or make that reason stricter", "这个样例被 '\(other)' 抢先匹配；请加上 'before: [\(other)]'，或把它写得更严格") }
  package static func `yieldedSample`(other: some CustomStringConvertible) -> Bilingual { Bilingual("the reason '\(other)' wins on this sample, and 'before' cannot help a reason with 'wraps' or 'severity: info'; choose another sample", "这个样例最终匹配 '\(other)'，而 'before' 对带有 'wraps' 或 'severity: info' 的模式无效；请换一个样例") }
  package static var `skippedSample`: Bilingual { Bilingual("the search for reasons skips this sample; use a single line that is neither a stack frame nor a shell trace", "查找原因时会跳过这个样例；请使用单独的一行，且不能是堆栈帧或 shell 跟踪输出") }
  package static var `matchOfAccess`: Bilingual { Bilingual("access logs are matched by 'request', not by 'match'", "访问日志用 'request' 匹配，不用 'match'") }
  package static var `constant`: Bilingual { Bilingual("constant", "常量") }
  package static func `notANumber`(text: some CustomStringConvertible) -> Bilingual { Bilingual("'\(text)' is not a whole number", "'\(text)' 不是整数") }
  package static var `field`: Bilingual { Bilingual("field", "字段") }
  package static var `logKind`: Bilingual { Bilingual("log kind", "日志种类") }
  package static var `unanchored`: Bilingual { Bilingual("a pattern has to begin with '^', outside of any alternative", "模式必须以 '^' 开头，且 '^' 不能在任何分支之内") }
  package static func `refused`(reason: Bilingual) -> Bilingual { Bilingual("refused: \(reason.en)", "不接受：\(reason.zh)") }
  package static func `unpaired`(byte: some CustomStringConvertible) -> Bilingual { Bilingual("a bracket is not paired at byte \(byte) of the pattern", "模式的第 \(byte) 个字节处括号不配对") }
  package static var `verb`: Bilingual { Bilingual("'(*…)' options and verbs are not allowed", "不允许使用 '(*…)'") }
  package static var `callout`: Bilingual { Bilingual("callouts '(?C…)' are not allowed", "不允许使用 '(?C…)'") }
  package static var `branchReset`: Bilingual { Bilingual("'(?|…)' is not allowed; give each group a name of its own", "不允许使用 '(?|…)'；请给每个分组取不同的名称") }
  package static var `singleByte`: Bilingual { Bilingual("'\\C' is not allowed; use '.'", "不允许使用 '\\C'，请用 '.'") }
  package static var `notRefused`: Bilingual { Bilingual("the pattern matches this line, but it must not", "这一行不应匹配，模式却匹配了它") }
  package static func `uncovered`(part: some CustomStringConvertible) -> Bilingual { Bilingual("no sample needs '\(part)' of the pattern; add one that does, or take it out", "没有样例用到模式中的 '\(part)'；请加上这样的样例，或删去这一部分") }
  package static var `noLiteral`: Bilingual { Bilingual("the pattern has no fixed text of three bytes or more; write more of the text that is always there", "没有任何三个字节以上的固定文本出现在每次匹配中；请多写一些总会出现的文本") }
  package static func `tooManySteps`(line: some CustomStringConvertible) -> Bilingual { Bilingual("a line that begins with '\(line)' takes too many steps; make runs stop at a byte, such as [^,]*+", "以 '\(line)' 开头的行需要太多匹配步骤；请让重复部分止于某个字符，例如 [^,]*+") }
  package static var `groupsMisread`: Bilingual { Bilingual("refused: its groups are numbered in a way that is not understood", "不接受：无法理解分组的编号方式") }
  package static func `notCompiled`(reason: Bilingual, byte: some CustomStringConvertible) -> Bilingual { Bilingual("\(reason.en) at byte \(byte) of the pattern", "\(reason.zh)（模式的第 \(byte) 个字节）") }
  package static var `unmatched`: Bilingual { Bilingual("this sample is not matched by its own pattern", "这个样例与它自己的模式不匹配") }
  package static func `ambiguous`(other: some CustomStringConvertible, log: some CustomStringConvertible) -> Bilingual { Bilingual("this sample is also matched by '\(other)' in \(log); make one of them stricter", "在 \(log) 中，这个样例也与 '\(other)' 匹配；请把其中一个写得更严格") }
  package static func `otherField`(name: some CustomStringConvertible, captured: some CustomStringConvertible, said: some CustomStringConvertible) -> Bilingual { Bilingual("field '\(name)' of this sample is '\(captured)', not '\(said)'", "这个样例的字段 '\(name)' 是 '\(captured)'，不是 '\(said)'") }
  package static func `fieldNotCaptured`(name: some CustomStringConvertible, said: some CustomStringConvertible) -> Bilingual { Bilingual("field '\(name)' is not captured from this sample, which says '\(said)'", "从这个样例中取不到字段 '\(name)'，而它写明是 '\(said)'") }
  package static func `fieldNotNamed`(name: some CustomStringConvertible, captured: some CustomStringConvertible) -> Bilingual { Bilingual("field '\(name)' is captured as '\(captured)' and missing under 'fields'", "取到了字段 '\(name)'，值为 '\(captured)'，但 'fields' 中没有写") }
}

package enum AdviceWords {
  package static func `before`(version: some CustomStringConvertible) -> Bilingual { Bilingual("Before \(version): ", "\(version) 之前：") }
  package static func `since`(version: some CustomStringConvertible) -> Bilingual { Bilingual("From \(version) on: ", "\(version) 起：") }
  package static func `earlierName`(version: some CustomStringConvertible, names: some CustomStringConvertible) -> Bilingual { Bilingual("before \(version): \(names)", "\(version) 之前为 \(names)") }
  package static func `laterName`(version: some CustomStringConvertible, names: some CustomStringConvertible) -> Bilingual { Bilingual("from \(version): \(names)", "\(version) 起为 \(names)") }
  package static func `nameInMajor`(major: some CustomStringConvertible, names: some CustomStringConvertible) -> Bilingual { Bilingual("\(major).x: \(names)", "\(major).x 为 \(names)") }
  package static func `formerName`(names: some CustomStringConvertible) -> Bilingual { Bilingual("formerly \(names)", "原名 \(names)") }
  package static func `badCondition`(text: some CustomStringConvertible) -> Bilingual { Bilingual("'\(text)' is not a condition; write pod, !pod, cluster, standalone, application, or a range of versions such as <3, >=2.1 or >=2 <2.2", "'\(text)' 不是条件；请写 pod、!pod、cluster、standalone、application 或版本范围，如 <3、>=2.1、>=2 <2.2") }
  package static func `badLabel`(text: some CustomStringConvertible) -> Bilingual { Bilingual("'on \(text)' needs a range with one bound, such as <3; use 'if' for others", "'on \(text)' 需要只有一个边界的范围，如 <3；其他条件请用 'if'") }
  package static func `neverApplies`(text: some CustomStringConvertible) -> Bilingual { Bilingual("'\(text)' excludes every version here", "'\(text)' 在此处排除了所有版本") }
  package static var `unbalanced`: Bilingual { Bilingual("each condition needs one end, which is a slash in braces", "每个条件都需要一个结束标记，即花括号中的斜杠") }
  package static func `unknownTerm`(text: some CustomStringConvertible) -> Bilingual { Bilingual("there is no '\(text)'", "没有 '\(text)'") }
  package static func `needsRange`(text: some CustomStringConvertible) -> Bilingual { Bilingual("some versions have no '\(text)'; put it under a condition that excludes them", "部分版本没有 '\(text)'；请将它放在排除这些版本的条件中") }
}

package enum ErrorWords {
  package static func `title`(node: some CustomStringConvertible, text: some CustomStringConvertible) -> Bilingual { Bilingual("\(node) logged an error: \(text)", "\(node) 记录了错误：\(text)") }
  package static func `pasted`(text: some CustomStringConvertible) -> Bilingual { Bilingual("An error was logged: \(text)", "日志中有错误：\(text)") }
  package static var `unknown`: Bilingual { Bilingual("No pattern knows this error, so the advice is general.", "没有匹配该错误的规则，以上为通用建议。") }
  package static func `unexplained`(says: Bilingual) -> Bilingual { Bilingual("Kind of line: \(says.en). Nothing else in the logs explains it.", "该行类别：\(says.zh)。读取到的其他内容都不能解释它。") }
  package static func `usualCause`(cause: Bilingual) -> Bilingual { Bilingual("Usual cause: \(cause.en)", "常见原因：\(cause.zh)") }
  package static func `innermost`(exception: some CustomStringConvertible) -> Bilingual { Bilingual("The innermost exception is \(exception).", "最内层的异常是 \(exception)。") }
  package static var `connectionRefused`: Bilingual { Bilingual("Nothing listens there: it is not running, or the address is wrong.", "该地址没有监听：数据库未运行，或地址有误。") }
  package static func `withTimeout`(says: Bilingual) -> Bilingual { Bilingual("\(says.en) (timeout)", "\(says.zh)（超时）") }
  package static var `ownContainer`: Bilingual { Bilingual("In a container 127.0.0.1 is the container itself.", "容器内的 127.0.0.1 指容器自身。") }
  package static var `connectionTimedOut`: Bilingual { Bilingual("It timed out: a firewall, or a wrong or dead host.", "连接超时：有防火墙，或主机有误、已宕机。") }
  package static func `repeated`(count: some CustomStringConvertible) -> Bilingual { Bilingual("It was logged \(count) times.", "共记录 \(count) 次。") }
  package static func `fixed`(version: some CustomStringConvertible) -> Bilingual { Bilingual("It is fixed in Nacos \(version).", "Nacos \(version) 已修复。") }
  package static var `knownOnOlder`: Bilingual { Bilingual("This error is known only from older versions. {if cluster}Check that all nodes run the same version, and search{/}{if standalone}Search{/} github.com/alibaba/nacos/issues for it.", "该错误只见于更早的版本。请{if cluster}确认所有节点版本一致，并{/}在 github.com/alibaba/nacos/issues 搜索该错误。") }
  package static func `failedIn`(place: some CustomStringConvertible) -> Bilingual { Bilingual("It failed in \(place).", "失败于 \(place)。") }
  package static var `insideNacos`: Bilingual { Bilingual("Unless the message names a setting or value of yours, suspect a bug in this version: upgrade, and search github.com/alibaba/nacos/issues for that method. Plugins have to be built for the same version.", "若报错与你的配置或传入的值无关，可能是该版本的缺陷：请升级，并在 github.com/alibaba/nacos/issues 搜索该方法名。插件须与该版本匹配。") }
  package static func `otherPorts`(port: some CustomStringConvertible) -> Bilingual { Bilingual("Your line has \(port), so shift these default ports to match yours:", "日志中的端口是 \(port)，请据此推算以下默认端口：") }
  package static var `unwitnessed`: Bilingual { Bilingual("The raft log of the last start was not read, so this may be over: see whether logs/alipay-jraft.log still has such lines. If so:", "未读到最后一次启动后的 Raft 日志，问题可能已经消失：请查看 logs/alipay-jraft.log 中是否仍有此类日志。若有：") }
  package static func `itself`(says: Bilingual) -> Bilingual { Bilingual("\(says.en), which is this standalone server itself", "\(says.zh)（即这台单机服务端自己）") }
  package static func `flappingTitle`(name: some CustomStringConvertible) -> Bilingual { Bilingual("the application's list of \(name) keeps becoming empty", "应用中 \(name) 的实例列表反复变空") }
  package static var `flappingCause`: Bilingual { Bilingual("Nacos removes the last instance, which then registers again: the provider restarts, or is too busy to keep its heartbeats or connection. Calls fail while the list is empty.", "Nacos 移除了最后一个实例，随后它又重新注册：提供者在反复重启，或因过载而无法维持心跳或连接。列表为空期间调用会失败。") }
  package static var `flappingRemedy`: Bilingual { Bilingual("Check the provider for restarts, CPU load and GC pauses at these times, and run a second instance. The logs of the Nacos servers show why it was removed.", "检查提供者在这些时刻是否重启、CPU 过载或 GC 停顿，并再部署一个实例。Nacos 服务端日志可说明它被移除的原因。") }
  package static func `outsiderTitle`(node: some CustomStringConvertible, peer: some CustomStringConvertible) -> Bilingual { Bilingual("\(node) got requests from \(peer), which is not a member of its cluster", "\(node) 收到 \(peer) 的请求，该地址不是其集群成员") }
  package static var `outsiderCause`: Bilingual { Bilingual("A client has no server identity. The node logs that, and then checks the login as usual.", "客户端没有服务端身份。节点记录这一点后，照常校验其登录信息。") }
  package static func `outsiderRemedy`(peer: some CustomStringConvertible) -> Bilingual { Bilingual("Nothing to do if \(peer) is one of your clients; do not give it the server identity. If you do not know the address, find out who uses it.", "若 \(peer) 是你的客户端则无需处理，不要把服务端身份交给它。若不认识该地址，请查明其使用者。") }
  package static var `missesItself`: Bilingual { Bilingual("It calls itself at the address that it had when it started, and meanwhile its clients miss changes of configurations. If the machine has another address now, restart Nacos, and set a fixed one with nacos.inetutils.ip-address. Otherwise look for a proxy, a firewall or a VPN on this machine.", "它按启动时的地址访问自己，失败期间客户端收不到配置变更。若机器地址已变，请重启 Nacos，并用 nacos.inetutils.ip-address 固定地址；否则请检查本机的代理、防火墙或 VPN。") }
  package static var `leadsItself`: Bilingual { Bilingual("A standalone server is its own leader, at the address that its raft data names. If the machine or container has another address now, give it the old one back (nacos.inetutils.ip-address). Otherwise see that it reaches its own port 7848.", "单机服务端以其 Raft 数据中记录的地址担任自己的 Leader。若机器或容器的地址已变，请恢复原地址（nacos.inetutils.ip-address）。否则请确认它能访问自己的 7848 端口。") }
  package static var `addressGone`: Bilingual { Bilingual("If the old address is gone", "若无法恢复原地址") }
  package static func `notStarted`(exception: some CustomStringConvertible) -> Bilingual { Bilingual("The program did not start: \(exception)", "程序启动失败：\(exception)") }
  package static var `dayUnknown`: Bilingual { Bilingual("Its last line has no date, so this may be over: see when its file was last written. If not:", "该行没有日期，问题可能已经消失：请查看其文件的最后修改时间。否则：") }
  package static var `untried`: Bilingual { Bilingual("No line shows whether it was fixed. If it still fails:", "日志没有显示它是否已经修复。若仍然失败：") }
  package static var `momentary`: Bilingual { Bilingual("It was logged for less than a minute, so the connection may be back. If not:", "该错误出现不足一分钟，连接可能已经恢复。否则：") }
  package static var `endedStart`: Bilingual { Bilingual("That is the innermost exception; the \"at\" lines below it show whose code threw it. If a value is missing or null, check that its setting is there, and that the configuration came from Nacos.", "这是最内层的异常，其下的 at 行指出了抛出它的代码。若某个值缺失或为 null，请确认相应配置项存在，且已从 Nacos 读到配置。") }
  package static var `probe`: Bilingual { Bilingual("nc -vz against that address", "nc -vz 测试该地址") }
  package static func `probePort`(port: some CustomStringConvertible) -> Bilingual { Bilingual("nc -vz against port \(port)", "nc -vz 测试 \(port) 端口") }
  package static func `errorGroup`(says: Bilingual) -> Bilingual { Bilingual("\(says.en) (a warning or an error)", "\(says.zh)（告警或错误）") }
  package static var `thisHost`: Bilingual { Bilingual("this host", "本机") }
  package static func `hostOf`(node: some CustomStringConvertible) -> Bilingual { Bilingual("the host of \(node)", "\(node) 所在主机") }
  package static func `likelyMistaken`(says: Bilingual) -> Bilingual { Bilingual("Probably a false alarm: \(says.en)", "很可能是误报：\(says.zh)") }
  package static var `mistakenPattern`: Bilingual { Bilingual("The logs name no version, but every node logs this all the time, and no related error.", "日志未注明版本，但每个节点都持续输出这条日志，且没有相关错误。") }
  package static func `notAboutNacos`(says: Bilingual) -> Bilingual { Bilingual("Not about Nacos: \(says.en)", "与 Nacos 无关：\(says.zh)") }
  package static var `ownWork`: Bilingual { Bilingual("This looks like a matter of the application itself: check its code there, and the request or data that it got.", "这应是应用自身的问题：请检查相应代码，以及它收到的请求或数据。") }
  package static func `endedEarlier`(node: some CustomStringConvertible) -> Bilingual { Bilingual("The logs of \(node) end more than a day before the others, so this may be over. If not:", "\(node) 的日志比其他日志早结束一天以上，问题可能已经消失。否则：") }
  package static func `beforeServers`(node: some CustomStringConvertible) -> Bilingual { Bilingual("\(node) last logged this more than an hour before the logs of Nacos end, so it may be over. If not:", "\(node) 最后一次记录该错误比节点日志结束早一小时以上，问题可能已经消失。否则：") }
  package static func `mayBeOlder`(node: some CustomStringConvertible) -> Bilingual { Bilingual("The line has no date, and the last start in the logs worked. If \(node) still starts, there is nothing to do. If not:", "该行没有日期，而日志中的最后一次启动是成功的。若 \(node) 现在仍能启动，则无需处理。否则：") }
  package static func `ownAddress`(node: some CustomStringConvertible) -> Bilingual { Bilingual("That is its own address: check that \(node) still has it, can resolve its own name and reaches that port. If the machine got a new address, restart \(node) and set nacos.inetutils.ip-address. In Kubernetes set publishNotReadyAddresses: true on the headless service.", "这是它自己的地址：请确认 \(node) 仍使用该地址、能解析自身主机名并可访问该端口。若机器地址已变，请重启 \(node) 并设置 nacos.inetutils.ip-address。在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses: true。") }
}

package enum RiskWords {
  package static func `data`(step: Bilingual) -> Bilingual { Bilingual("Last resort, which loses data (back it up first): \(step.en)", "最后的办法（会丢失数据，请先备份）：\(step.zh)") }
  package static func `security`(step: Bilingual) -> Bilingual { Bilingual("Last resort, which weakens security: \(step.en)", "最后的办法（会降低安全性）：\(step.zh)") }
  package static func `derby`(condition: Bilingual) -> Bilingual { Bilingual("\(condition.en), reset the embedded database, which loses all configurations, namespaces and users{if cluster} that no other node has{/}, so export what you can. Then stop the node, move data/derby-data away (keep it) and start it.", "\(condition.zh)，可重置内置数据库，但{if cluster}其他节点上没有的{/}配置、命名空间和用户会全部丢失，请尽量先导出。然后停止节点，移走 data/derby-data（请保留）后启动。") }
  package static var `raftLoss`: Bilingual { Bilingual("loses persistent instances and weights, and offline instances come back online", "会丢失持久化实例和权重，已下线的实例会重新上线") }
  package static var `raftReset`: Bilingual { Bilingual("Stop Nacos, move data/protocol/raft away and start it.", "停止 Nacos，移走 data/protocol/raft 后再启动。") }
  package static func `raftNode`(condition: Bilingual, loss: Bilingual, reset: Bilingual) -> Bilingual { Bilingual("\(condition.en), reset raft on that node, but only with a healthy majority of other nodes: without one it \(loss.en), and an embedded database loses its configurations. Never reset most nodes of a cluster. \(reset.en)", "\(condition.zh)，可重置该节点的 Raft，但前提是多数其他节点正常，否则\(loss.zh)，内置数据库还会丢失配置。切勿重置集群的多数节点。\(reset.zh)") }
  package static func `raftAll`(condition: Bilingual, loss: Bilingual, reset: Bilingual) -> Bilingual { Bilingual("\(condition.en), reset raft on all nodes at once, which \(loss.en); a cluster with the embedded database also loses its configurations, so export them first. \(reset.en)", "\(condition.zh)，可同时重置所有节点的 Raft，但这\(loss.zh)；使用内置数据库的集群还会丢失配置，请先导出。\(reset.zh)") }
  package static func `raftStandalone`(condition: Bilingual, loss: Bilingual, reset: Bilingual) -> Bilingual { Bilingual("\(condition.en), a single server can reset raft, but it \(loss.en). \(reset.en)", "\(condition.zh)，单机可重置 Raft，但这\(loss.zh)。\(reset.zh)") }
  package static func `raftPeers`(condition: Bilingual) -> Bilingual { Bilingual("\(condition.en) and the group has no leader, override the safety of raft: POST the command resetPeers with the same full list A:7848,B:7848,C:7848 to {path:raft} on every node. {if >=3}3.x answers \"success\" even if that fails, so check the leaders with nacoscope status.{/} The command needs no restart and deletes nothing. It was tried on clusters of 2.2 and later; elsewhere, give the nodes their old addresses back.", "\(condition.zh)且该组没有 Leader，可绕过 Raft 自身的安全保护：向每个节点的 {path:raft} POST 命令 resetPeers，取值均为同一份完整列表 A:7848,B:7848,C:7848。{if >=3}3.x 即使失败也返回 success，请用 nacoscope status 核对 Leader。{/}该命令无需重启，也不删除数据。该方法已在 2.2 及以上的集群中验证；其他情况请恢复各节点原来的地址。") }
}

extension ErrorHeuristics.Family {
  package var words: Bilingual {
    switch self {
    case .database: Bilingual("It sounds like an error of the database or its driver. Check that the tables match the schema of the installed version. If Nacos runs on another database than MySQL, it needs the datasource plugin for exactly this version in plugins/, and spring.sql.init.platform set to its name.", "可能是数据库或其驱动的错误。请核对表结构与所装版本的建表脚本是否一致。若 Nacos 使用的不是 MySQL，需在 plugins/ 中放入与该版本完全对应的数据源插件，并把 spring.sql.init.platform 设为其名称。")
    case .libraries: Bilingual("A library is missing, or two of them do not fit together. List their versions (mvn dependency:tree, pip check, go mod graph, npm ls), and move the Nacos client and the framework around it to releases that were made for each other, or to the newest ones.", "缺少某个依赖，或依赖之间版本不匹配。请列出依赖版本（mvn dependency:tree、pip check、go mod graph、npm ls），把 Nacos 客户端及其所在框架调整为相互配套的版本，或都升级到最新版。")
    case .tls: Bilingual("The encrypted connection could not be set up. Check that both ends use TLS on this port, or neither, and that the caller trusts the certificate: test it with openssl s_client.", "加密连接未能建立。请确认两端在该端口上同时启用或同时关闭 TLS，且调用方信任该证书，可用 openssl s_client 测试。")
    case .files: Bilingual("A file could not be used. Check that it exists, that the user of the process may read and write it and its directory, and that the disk is not full. In a container check the mounted volumes and the security settings (user, read-only file system, SELinux).", "无法使用某个文件。请确认文件存在、进程所属用户对它及其目录有读写权限、磁盘未满。容器中还需检查挂载卷和安全设置（运行用户、只读文件系统、SELinux）。")
    case .login: Bilingual("It sounds like a refused login or permission. Check that the caller really sends the username and password, that they work in the console, and that the role of this user may use the namespace.", "可能是登录或权限校验被拒绝。请确认调用方确实带上了用户名和密码、该账号能登录控制台，且其角色拥有该命名空间的权限。")
    case .slow: Bilingual("It sounds as if the other end did not answer in time. Test its port from {this-host}: nc -vz HOST PORT (Nacos needs 8848 and 9848). If it answers, check CPU and garbage collection at both ends, and any proxy between them.", "可能是对端未及时响应。请在{this-host}测试其端口：nc -vz HOST PORT（Nacos 需要 8848 和 9848）。若能连通，检查两端的 CPU 和 GC，以及中间的代理。")
    case .network: Bilingual("It sounds like a connection that could not be made, or broke. Check which address was called (Nacos, or an instance that it lists), and test it from {this-host}: nc -vz HOST PORT. If it answers, read the log of the other end at that time, and check that both ends and any proxy use the same protocol.", "可能是连接无法建立或已中断。请确认调用的是哪个地址（Nacos，或其列表中的实例），并在{this-host}测试：nc -vz HOST PORT。若能连通，查看对端同一时间的日志，并确认两端及代理使用相同的协议。")
    case .format: Bilingual("It sounds like data in an unexpected format. If it is a configuration, check its syntax, type and encoding. If it is an answer, look at it with curl: a proxy may have sent an error page, or client and server differ too much in version.", "可能是数据格式与预期不符。若是配置，请检查其语法、类型和编码；若是响应，请用 curl 查看实际内容：可能是代理返回了错误页，或客户端与服务端版本差异过大。")
    case .bug: Bilingual("The code met a value that it did not expect. The stack trace shows whose code it is. If it is a library, that is often a bug: upgrade it. If it is yours, check what it passes and gets back; a configuration or an instance list may be empty.", "代码遇到了意料之外的值，从堆栈可以看出是谁的代码。若是依赖库，多半是缺陷，请升级；若是你自己的代码，请检查传入和返回的值，配置内容或实例列表可能为空。")
    case .beans: Bilingual("Spring could not create a part of the program. The last \"Caused by\" says why. Check that the configuration from Nacos was loaded, and that the versions of Spring Boot, Spring Cloud and the Nacos starter belong together.", "Spring 无法创建某个 Bean，原因见最后一个 Caused by。请确认 Nacos 中的配置已加载，且 Spring Boot、Spring Cloud 与 Nacos starter 的版本相互配套。")
    case .absent: Bilingual("It sounds as if something that was asked for is not there. Check the spelling of the name in the message. For a service or a configuration compare namespace (its id) and group with the console; for a path check that this version of the server has it.", "可能是请求的对象不存在。请检查报错中名称的拼写。若是服务或配置，与控制台核对命名空间（ID）和分组；若是接口路径，确认该版本的服务端提供该接口。")
    case .value: Bilingual("If the message names a value or a rule, find that value in your settings or in the request and make it fit. If not, look for the first error before it, at both ends.", "若报错指出了某个值或规则，请在配置或请求中找到该值并按要求修改。否则请在两端的日志中查找它之前的第一条错误。")
    case .other: Bilingual("If an exception follows it, read that. Look for the first error before it in the same log: later ones often follow from that. If it is about a request, read the log of the other end at that time, too.", "若其后有异常，请先查看。再在同一日志中查找此前的第一条错误，后面的错误往往由其引起。若与某个请求有关，再查看对端同一时间的日志。")
    }
  }
}
