# Errors in pattern files, and the words around the texts of a pattern.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# What is wrong in a pattern file.
PatternWords:
  severity: {en: 'severity', zh: '严重程度'}
  condition: {en: 'condition', zh: '条件'}
  topic: {en: 'topic', zh: '主题'}
  risk: {en: 'risk', zh: '风险'}
  usedID:
    en: 'the id ''{id}'' is already used at {place}; choose another, or add ''override: true'''
    zh: 'id ''{id}'' 已在 {place} 使用；请换一个，或加上 ''override: true'''
  notAnID:
    en: '''{id}'' is not an id; write letters, digits, ''.'' and ''-'', such as ''raft.leader-changed'''
    zh: '''{id}'' 不能作为 id；只能用字母、数字、''.'' 和 ''-''，例如 ''raft.leader-changed'''
  level: {en: 'level', zh: '日志级别'}
  event: {en: 'event', zh: '事件'}
  noSample: {en: 'there is no sample; add at least one line that it matches', zh: '没有样例；请至少加上一行它能匹配的日志'}
  misplacedTrouble:
    en: '''trouble'' is for ''reason'', and for ''match'' without ''harmless'''
    zh: '''trouble'' 只能与 ''match'' 或 ''reason'' 一起使用，且与 ''match'' 一起时不能有 ''harmless'''
  misplacedRequest:
    en: '''request'' is only for ''log: access'', without ''match'''
    zh: '''request'' 只用于 ''log: access''，且不能有 ''match'''
  notARequest:
    en: '''{text}'' is not a request; write a method and a path, such as ''PUT /v1/ns/instance/beat'''
    zh: '''{text}'' 不是请求；请写方法和路径，例如 ''PUT /v1/ns/instance/beat'''
  misplacedReason:
    en: 'a ''reason'' has neither ''match'' nor ''log'''
    zh: '有 ''reason'' 时不能有 ''match'' 或 ''log'''
  misplacedBefore:
    en: '''before'' is only for a ''reason'''
    zh: '''before'' 只能与 ''reason'' 一起使用'
  unknownBefore:
    en: '''before'' names ''{id}'', but no reason has that id'
    zh: '''before'' 中的 ''{id}'' 不是任何 ''reason'' 的 id'
  unknownFollows:
    en: '''follows'' names ''{id}'', but no pattern has that id'
    zh: '''follows'' 中的 ''{id}'' 不是任何模式的 id'
  beforeCycle:
    en: '''before'' forms a cycle: {ids}; remove one of these entries'
    zh: '''before'' 形成了循环：{ids}；请删去其中一项'
  unusedOverride:
    en: '''override'' replaces nothing: no earlier pattern has this id, so this one is added; see ''patterns list'''
    zh: '''override'' 没有替换任何模式：此前没有这个 id，因此作为新模式加入；见 ''patterns list'''
  lostSample:
    en: 'the reason ''{other}'' wins on this sample; add ''before: [{other}]'', or make that reason stricter'
    zh: '这个样例被 ''{other}'' 抢先匹配；请加上 ''before: [{other}]''，或把它写得更严格'
  yieldedSample:
    en: 'the reason ''{other}'' wins on this sample, and ''before'' cannot help a reason with ''wraps'' or ''severity: info''; choose another sample'
    zh: '这个样例最终匹配 ''{other}''，而 ''before'' 对带有 ''wraps'' 或 ''severity: info'' 的模式无效；请换一个样例'
  skippedSample:
    en: 'the search for reasons skips this sample; use a single line that is neither a stack frame nor a shell trace'
    zh: '查找原因时会跳过这个样例；请使用单独的一行，且不能是堆栈帧或 shell 跟踪输出'
  matchOfAccess: {en: 'access logs are matched by ''request'', not by ''match''', zh: '访问日志用 ''request'' 匹配，不用 ''match'''}
  constant: {en: 'constant', zh: '常量'}
  notANumber: {en: '''{text}'' is not a whole number', zh: '''{text}'' 不是整数'}
  field: {en: 'field', zh: '字段'}
  logKind: {en: 'log kind', zh: '日志种类'}
  unanchored: {en: 'a pattern has to begin with ''^'', outside of any alternative', zh: '模式必须以 ''^'' 开头，且 ''^'' 不能在任何分支之内'}
  refused: {en: 'refused: {reason.en}', zh: '不接受：{reason.zh}'}
  unpaired: {en: 'a bracket is not paired at byte {byte} of the pattern', zh: '模式的第 {byte} 个字节处括号不配对'}
  verb: {en: '''(*…)'' options and verbs are not allowed', zh: '不允许使用 ''(*…)'''}
  callout: {en: 'callouts ''(?C…)'' are not allowed', zh: '不允许使用 ''(?C…)'''}
  branchReset: {en: '''(?|…)'' is not allowed; give each group a name of its own', zh: '不允许使用 ''(?|…)''；请给每个分组取不同的名称'}
  singleByte: {en: '''\C'' is not allowed; use ''.''', zh: '不允许使用 ''\C''，请用 ''.'''}
  notRefused: {en: 'the pattern matches this line, but it must not', zh: '这一行不应匹配，模式却匹配了它'}
  uncovered:
    en: 'no sample needs ''{part}'' of the pattern; add one that does, or take it out'
    zh: '没有样例用到模式中的 ''{part}''；请加上这样的样例，或删去这一部分'
  noLiteral:
    en: 'the pattern has no fixed text of three bytes or more; write more of the text that is always there'
    zh: '没有任何三个字节以上的固定文本出现在每次匹配中；请多写一些总会出现的文本'
  tooManySteps:
    en: 'a line that begins with ''{line}'' takes too many steps; make runs stop at a byte, such as [^,]*+'
    zh: '以 ''{line}'' 开头的行需要太多匹配步骤；请让重复部分止于某个字符，例如 [^,]*+'
  groupsMisread: {en: 'refused: its groups are numbered in a way that is not understood', zh: '不接受：无法理解分组的编号方式'}
  notCompiled: {en: '{reason.en} at byte {byte} of the pattern', zh: '{reason.zh}（模式的第 {byte} 个字节）'}
  unmatched: {en: 'this sample is not matched by its own pattern', zh: '这个样例与它自己的模式不匹配'}
  ambiguous:
    en: 'this sample is also matched by ''{other}'' in {log}; make one of them stricter'
    zh: '在 {log} 中，这个样例也与 ''{other}'' 匹配；请把其中一个写得更严格'
  otherField:
    en: 'field ''{name}'' of this sample is ''{captured}'', not ''{said}'''
    zh: '这个样例的字段 ''{name}'' 是 ''{captured}''，不是 ''{said}'''
  fieldNotCaptured:
    en: 'field ''{name}'' is not captured from this sample, which says ''{said}'''
    zh: '从这个样例中取不到字段 ''{name}''，而它写明是 ''{said}'''
  fieldNotNamed:
    en: 'field ''{name}'' is captured as ''{captured}'' and missing under ''fields'''
    zh: '取到了字段 ''{name}''，值为 ''{captured}''，但 ''fields'' 中没有写'

# What is said of a logged error, around the words of its pattern.
# Advice whose Nacos version is not known, and mistakes in its conditions.
AdviceWords:
  before: {en: 'Before {version}: ', zh: '{version} 之前：'}
  since: {en: 'From {version} on: ', zh: '{version} 起：'}
  earlierName: {en: 'before {version}: {names}', zh: '{version} 之前为 {names}'}
  laterName: {en: 'from {version}: {names}', zh: '{version} 起为 {names}'}
  nameInMajor: {en: '{major}.x: {names}', zh: '{major}.x 为 {names}'}
  formerName: {en: 'formerly {names}', zh: '原名 {names}'}
  badCondition:
    en: "'{text}' is not a condition; write pod, !pod, cluster, standalone, application, or a range of versions such as <3, >=2.1 or >=2 <2.2"
    zh: "'{text}' 不是条件；请写 pod、!pod、cluster、standalone、application 或版本范围，如 <3、>=2.1、>=2 <2.2"
  badLabel:
    en: "'on {text}' needs a range with one bound, such as <3; use 'if' for others"
    zh: "'on {text}' 需要只有一个边界的范围，如 <3；其他条件请用 'if'"
  neverApplies: {en: "'{text}' excludes every version here", zh: "'{text}' 在此处排除了所有版本"}
  unbalanced: {en: 'each condition needs one end, which is a slash in braces', zh: '每个条件都需要一个结束标记，即花括号中的斜杠'}
  unknownTerm: {en: "there is no '{text}'", zh: "没有 '{text}'"}
  needsRange:
    en: "some versions have no '{text}'; put it under a condition that excludes them"
    zh: "部分版本没有 '{text}'；请将它放在排除这些版本的条件中"

ErrorWords:
  title: {en: '{node} logged an error: {text}', zh: '{node} 记录了错误：{text}'}
  pasted: {en: 'An error was logged: {text}', zh: '日志中有错误：{text}'}
  unknown: {en: 'No pattern knows this error, so the advice is general.', zh: '没有匹配该错误的规则，以上为通用建议。'}
  unexplained:
    en: 'Kind of line: {says.en}. Nothing else in the logs explains it.'
    zh: '该行类别：{says.zh}。读取到的其他内容都不能解释它。'
  usualCause: {en: 'Usual cause: {cause.en}', zh: '常见原因：{cause.zh}'}
  innermost: {en: 'The innermost exception is {exception}.', zh: '最内层的异常是 {exception}。'}
  connectionRefused: {en: 'Nothing listens there: it is not running, or the address is wrong.', zh: '该地址没有监听：数据库未运行，或地址有误。'}
  withTimeout: {en: '{says.en} (timeout)', zh: '{says.zh}（超时）'}
  ownContainer: {en: 'In a container 127.0.0.1 is the container itself.', zh: '容器内的 127.0.0.1 指容器自身。'}
  connectionTimedOut: {en: 'It timed out: a firewall, or a wrong or dead host.', zh: '连接超时：有防火墙，或主机有误、已宕机。'}
  repeated: {en: 'It was logged {count} times.', zh: '共记录 {count} 次。'}
  fixed: {en: 'It is fixed in Nacos {version}.', zh: 'Nacos {version} 已修复。'}
  knownOnOlder:
    en: 'This error is known only from older versions. {if cluster}Check that all nodes run the same version, and search{/}{if standalone}Search{/} github.com/alibaba/nacos/issues for it.'
    zh: '该错误只见于更早的版本。请{if cluster}确认所有节点版本一致，并{/}在 github.com/alibaba/nacos/issues 搜索该错误。'
  failedIn: {en: 'It failed in {place}.', zh: '失败于 {place}。'}
  insideNacos:
    en: 'Unless the message names a setting or value of yours, suspect a bug in this version: upgrade, and search github.com/alibaba/nacos/issues for that method. Plugins have to be built for the same version.'
    zh: '若报错与你的配置或传入的值无关，可能是该版本的缺陷：请升级，并在 github.com/alibaba/nacos/issues 搜索该方法名。插件须与该版本匹配。'
  otherPorts:
    en: 'Your line has {port}, so shift these default ports to match yours:'
    zh: '日志中的端口是 {port}，请据此推算以下默认端口：'
  unwitnessed:
    en: 'The raft log of the last start was not read, so this may be over: see whether logs/alipay-jraft.log still has such lines. If so:'
    zh: '未读到最后一次启动后的 Raft 日志，问题可能已经消失：请查看 logs/alipay-jraft.log 中是否仍有此类日志。若有：'
  itself: {en: '{says.en}, which is this standalone server itself', zh: '{says.zh}（即这台单机服务端自己）'}
  flappingTitle: {en: 'the application''s list of {name} keeps becoming empty', zh: '应用中 {name} 的实例列表反复变空'}
  flappingCause:
    en: 'Nacos removes the last instance, which then registers again: the provider restarts, or is too busy to keep its heartbeats or connection. Calls fail while the list is empty.'
    zh: 'Nacos 移除了最后一个实例，随后它又重新注册：提供者在反复重启，或因过载而无法维持心跳或连接。列表为空期间调用会失败。'
  flappingRemedy:
    en: 'Check the provider for restarts, CPU load and GC pauses at these times, and run a second instance. The logs of the Nacos servers show why it was removed.'
    zh: '检查提供者在这些时刻是否重启、CPU 过载或 GC 停顿，并再部署一个实例。Nacos 服务端日志可说明它被移除的原因。'
  outsiderTitle: {en: '{node} got requests from {peer}, which is not a member of its cluster', zh: '{node} 收到 {peer} 的请求，该地址不是其集群成员'}
  outsiderCause: {en: 'A client has no server identity. The node logs that, and then checks the login as usual.', zh: '客户端没有服务端身份。节点记录这一点后，照常校验其登录信息。'}
  outsiderRemedy:
    en: 'Nothing to do if {peer} is one of your clients; do not give it the server identity. If you do not know the address, find out who uses it.'
    zh: '若 {peer} 是你的客户端则无需处理，不要把服务端身份交给它。若不认识该地址，请查明其使用者。'
  missesItself:
    en: 'It calls itself at the address that it had when it started, and meanwhile its clients miss changes of configurations. If the machine has another address now, restart Nacos, and set a fixed one with nacos.inetutils.ip-address. Otherwise look for a proxy, a firewall or a VPN on this machine.'
    zh: '它按启动时的地址访问自己，失败期间客户端收不到配置变更。若机器地址已变，请重启 Nacos，并用 nacos.inetutils.ip-address 固定地址；否则请检查本机的代理、防火墙或 VPN。'
  leadsItself:
    en: 'A standalone server is its own leader, at the address that its raft data names. If the machine or container has another address now, give it the old one back (nacos.inetutils.ip-address). Otherwise see that it reaches its own port 7848.'
    zh: '单机服务端以其 Raft 数据中记录的地址担任自己的 Leader。若机器或容器的地址已变，请恢复原地址（nacos.inetutils.ip-address）。否则请确认它能访问自己的 7848 端口。'
  addressGone: {en: 'If the old address is gone', zh: '若无法恢复原地址'}
  notStarted:
    en: 'The program did not start: {exception}'
    zh: '程序启动失败：{exception}'
  dayUnknown:
    en: 'Its last line has no date, so this may be over: see when its file was last written. If not:'
    zh: '该行没有日期，问题可能已经消失：请查看其文件的最后修改时间。否则：'
  untried:
    en: 'No line shows whether it was fixed. If it still fails:'
    zh: '日志没有显示它是否已经修复。若仍然失败：'
  momentary:
    en: 'It was logged for less than a minute, so the connection may be back. If not:'
    zh: '该错误出现不足一分钟，连接可能已经恢复。否则：'
  endedStart:
    en: 'That is the innermost exception; the "at" lines below it show whose code threw it. If a value is missing or null, check that its setting is there, and that the configuration came from Nacos.'
    zh: '这是最内层的异常，其下的 at 行指出了抛出它的代码。若某个值缺失或为 null，请确认相应配置项存在，且已从 Nacos 读到配置。'
  probe: {en: 'nc -vz against that address', zh: 'nc -vz 测试该地址'}
  probePort: {en: 'nc -vz against port {port}', zh: 'nc -vz 测试 {port} 端口'}
  errorGroup: {en: '{says.en} (a warning or an error)', zh: '{says.zh}（告警或错误）'}
  thisHost: {en: 'this host', zh: '本机'}
  hostOf: {en: 'the host of {node}', zh: '{node} 所在主机'}
  likelyMistaken: {en: 'Probably a false alarm: {says.en}', zh: '很可能是误报：{says.zh}'}
  mistakenPattern:
    en: 'The logs name no version, but every node logs this all the time, and no related error.'
    zh: '日志未注明版本，但每个节点都持续输出这条日志，且没有相关错误。'
  notAboutNacos: {en: 'Not about Nacos: {says.en}', zh: '与 Nacos 无关：{says.zh}'}
  ownWork:
    en: 'This looks like a matter of the application itself: check its code there, and the request or data that it got.'
    zh: '这应是应用自身的问题：请检查相应代码，以及它收到的请求或数据。'
  endedEarlier:
    en: 'The logs of {node} end more than a day before the others, so this may be over. If not:'
    zh: '{node} 的日志比其他日志早结束一天以上，问题可能已经消失。否则：'
  beforeServers:
    en: '{node} last logged this more than an hour before the logs of Nacos end, so it may be over. If not:'
    zh: '{node} 最后一次记录该错误比节点日志结束早一小时以上，问题可能已经消失。否则：'
  mayBeOlder:
    en: 'The line has no date, and the last start in the logs worked. If {node} still starts, there is nothing to do. If not:'
    zh: '该行没有日期，而日志中的最后一次启动是成功的。若 {node} 现在仍能启动，则无需处理。否则：'
  # In Kubernetes a pod gets its name only when it is ready.
  ownAddress:
    en: 'That is its own address: check that {node} still has it, can resolve its own name and reaches that port. If the machine got a new address, restart {node} and set nacos.inetutils.ip-address. In Kubernetes set publishNotReadyAddresses: true on the headless service.'
    zh: '这是它自己的地址：请确认 {node} 仍使用该地址、能解析自身主机名并可访问该端口。若机器地址已变，请重启 {node} 并设置 nacos.inetutils.ip-address。在 Kubernetes 中为 headless service 设置 publishNotReadyAddresses: true。'

# The `last-resort` of a pattern, by its risk. The first sentence has the warning, because alerts and the short answer cut advice off.
RiskWords:
  data:
    en: 'Last resort, which loses data (back it up first): {step.en}'
    zh: '最后的办法（会丢失数据，请先备份）：{step.zh}'
  security:
    en: 'Last resort, which weakens security: {step.en}'
    zh: '最后的办法（会降低安全性）：{step.zh}'
  derby:
    en: '{condition.en}, reset the embedded database, which loses all configurations, namespaces and users{if cluster} that no other node has{/}, so export what you can. Then stop the node, move data/derby-data away (keep it) and start it.'
    zh: '{condition.zh}，可重置内置数据库，但{if cluster}其他节点上没有的{/}配置、命名空间和用户会全部丢失，请尽量先导出。然后停止节点，移走 data/derby-data（请保留）后启动。'
  raftLoss:
    en: 'loses persistent instances and weights, and offline instances come back online'
    zh: '会丢失持久化实例和权重，已下线的实例会重新上线'
  raftReset:
    en: 'Stop Nacos, move data/protocol/raft away and start it.'
    zh: '停止 Nacos，移走 data/protocol/raft 后再启动。'
  raftNode:
    en: '{condition.en}, reset raft on that node, but only with a healthy majority of other nodes: without one it {loss.en}, and an embedded database loses its configurations. Never reset most nodes of a cluster. {reset.en}'
    zh: '{condition.zh}，可重置该节点的 Raft，但前提是多数其他节点正常，否则{loss.zh}，内置数据库还会丢失配置。切勿重置集群的多数节点。{reset.zh}'
  raftAll:
    en: '{condition.en}, reset raft on all nodes at once, which {loss.en}; a cluster with the embedded database also loses its configurations, so export them first. {reset.en}'
    zh: '{condition.zh}，可同时重置所有节点的 Raft，但这{loss.zh}；使用内置数据库的集群还会丢失配置，请先导出。{reset.zh}'
  raftStandalone:
    en: '{condition.en}, a single server can reset raft, but it {loss.en}. {reset.en}'
    zh: '{condition.zh}，单机可重置 Raft，但这{loss.zh}。{reset.zh}'
  raftPeers:
    en: '{condition.en} and the group has no leader, override the safety of raft: POST the command resetPeers with the same full list A:7848,B:7848,C:7848 to {path:raft} on every node. {if >=3}3.x answers "success" even if that fails, so check the leaders with nacoscope status.{/} The command needs no restart and deletes nothing. It was tried on clusters of 2.2 and later; elsewhere, give the nodes their old addresses back.'
    zh: '{condition.zh}且该组没有 Leader，可绕过 Raft 自身的安全保护：向每个节点的 {path:raft} POST 命令 resetPeers，取值均为同一份完整列表 A:7848,B:7848,C:7848。{if >=3}3.x 即使失败也返回 success，请用 nacoscope status 核对 Leader。{/}该命令无需重启，也不删除数据。该方法已在 2.2 及以上的集群中验证；其他情况请恢复各节点原来的地址。'

# What to do about an error that no pattern explains, by the family that its words put it in.
extension ErrorHeuristics.Family:
  database:
    en: 'It sounds like an error of the database or its driver. Check that the tables match the schema of the installed version. If Nacos runs on another database than MySQL, it needs the datasource plugin for exactly this version in plugins/, and spring.sql.init.platform set to its name.'
    zh: '可能是数据库或其驱动的错误。请核对表结构与所装版本的建表脚本是否一致。若 Nacos 使用的不是 MySQL，需在 plugins/ 中放入与该版本完全对应的数据源插件，并把 spring.sql.init.platform 设为其名称。'
  libraries:
    en: 'A library is missing, or two of them do not fit together. List their versions (mvn dependency:tree, pip check, go mod graph, npm ls), and move the Nacos client and the framework around it to releases that were made for each other, or to the newest ones.'
    zh: '缺少某个依赖，或依赖之间版本不匹配。请列出依赖版本（mvn dependency:tree、pip check、go mod graph、npm ls），把 Nacos 客户端及其所在框架调整为相互配套的版本，或都升级到最新版。'
  tls:
    en: 'The encrypted connection could not be set up. Check that both ends use TLS on this port, or neither, and that the caller trusts the certificate: test it with openssl s_client.'
    zh: '加密连接未能建立。请确认两端在该端口上同时启用或同时关闭 TLS，且调用方信任该证书，可用 openssl s_client 测试。'
  files:
    en: 'A file could not be used. Check that it exists, that the user of the process may read and write it and its directory, and that the disk is not full. In a container check the mounted volumes and the security settings (user, read-only file system, SELinux).'
    zh: '无法使用某个文件。请确认文件存在、进程所属用户对它及其目录有读写权限、磁盘未满。容器中还需检查挂载卷和安全设置（运行用户、只读文件系统、SELinux）。'
  login:
    en: 'It sounds like a refused login or permission. Check that the caller really sends the username and password, that they work in the console, and that the role of this user may use the namespace.'
    zh: '可能是登录或权限校验被拒绝。请确认调用方确实带上了用户名和密码、该账号能登录控制台，且其角色拥有该命名空间的权限。'
  slow:
    en: 'It sounds as if the other end did not answer in time. Test its port from {this-host}: nc -vz HOST PORT (Nacos needs 8848 and 9848). If it answers, check CPU and garbage collection at both ends, and any proxy between them.'
    zh: '可能是对端未及时响应。请在{this-host}测试其端口：nc -vz HOST PORT（Nacos 需要 8848 和 9848）。若能连通，检查两端的 CPU 和 GC，以及中间的代理。'
  network:
    en: 'It sounds like a connection that could not be made, or broke. Check which address was called (Nacos, or an instance that it lists), and test it from {this-host}: nc -vz HOST PORT. If it answers, read the log of the other end at that time, and check that both ends and any proxy use the same protocol.'
    zh: '可能是连接无法建立或已中断。请确认调用的是哪个地址（Nacos，或其列表中的实例），并在{this-host}测试：nc -vz HOST PORT。若能连通，查看对端同一时间的日志，并确认两端及代理使用相同的协议。'
  format:
    en: 'It sounds like data in an unexpected format. If it is a configuration, check its syntax, type and encoding. If it is an answer, look at it with curl: a proxy may have sent an error page, or client and server differ too much in version.'
    zh: '可能是数据格式与预期不符。若是配置，请检查其语法、类型和编码；若是响应，请用 curl 查看实际内容：可能是代理返回了错误页，或客户端与服务端版本差异过大。'
  bug:
    en: 'The code met a value that it did not expect. The stack trace shows whose code it is. If it is a library, that is often a bug: upgrade it. If it is yours, check what it passes and gets back; a configuration or an instance list may be empty.'
    zh: '代码遇到了意料之外的值，从堆栈可以看出是谁的代码。若是依赖库，多半是缺陷，请升级；若是你自己的代码，请检查传入和返回的值，配置内容或实例列表可能为空。'
  beans:
    en: 'Spring could not create a part of the program. The last "Caused by" says why. Check that the configuration from Nacos was loaded, and that the versions of Spring Boot, Spring Cloud and the Nacos starter belong together.'
    zh: 'Spring 无法创建某个 Bean，原因见最后一个 Caused by。请确认 Nacos 中的配置已加载，且 Spring Boot、Spring Cloud 与 Nacos starter 的版本相互配套。'
  absent:
    en: 'It sounds as if something that was asked for is not there. Check the spelling of the name in the message. For a service or a configuration compare namespace (its id) and group with the console; for a path check that this version of the server has it.'
    zh: '可能是请求的对象不存在。请检查报错中名称的拼写。若是服务或配置，与控制台核对命名空间（ID）和分组；若是接口路径，确认该版本的服务端提供该接口。'
  value:
    en: 'If the message names a value or a rule, find that value in your settings or in the request and make it fit. If not, look for the first error before it, at both ends.'
    zh: '若报错指出了某个值或规则，请在配置或请求中找到该值并按要求修改。否则请在两端的日志中查找它之前的第一条错误。'
  other:
    en: 'If an exception follows it, read that. Look for the first error before it in the same log: later ones often follow from that. If it is about a request, read the log of the other end at that time, too.'
    zh: '若其后有异常，请先查看。再在同一日志中查找此前的第一条错误，后面的错误往往由其引起。若与某个请求有关，再查看对端同一时间的日志。'
