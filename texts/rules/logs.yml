# What the rules say that are about what the logs cannot tell. docs/contributing/extending.md explains the keys.

clock-skew:
  summary: {en: 'The clock of a node is ahead or behind', zh: '节点的时钟偏快或偏慢'}
  says:
    # It differs from that of the reference node.
    main:
      title: {en: 'The clock of {affected} is {apart} {ahead|ahead|behind}', zh: '{affected} 的时钟{ahead|快|慢} {apart}'}
      text:
        en: 'The clock of {affected} is {apart} {ahead|ahead of|behind} the clock of the reference node. {pairs} pairs of lines show a difference between {low} and {high} ms. All times in this report are corrected; the original times are shown beside them.'
        zh: '{affected} 的时钟比参考节点{ahead|快|慢} {apart}。{pairs} 对日志表明差值在 {low} 至 {high} 毫秒之间。本报告的时间均已修正，日志中的原始时间并列显示。'
      advice:
        - {en: 'Synchronise the clocks (NTP, chrony).', zh: '请同步各节点的时钟（NTP、chrony）。'}
    # It differed more than it does when the logs end.
    old:
      title: {en: 'For a time, the clock of {affected} was {apart} {ahead|ahead|behind}', zh: '{affected} 的时钟曾一度{ahead|快|慢} {apart}'}
      text:
        en: '{pairs} pairs of lines show that the clock of {affected} differed from that of the reference node by between {low} and {high} ms. Its times of that period are corrected in this report; the original times are shown beside them.'
        zh: '{pairs} 对日志表明，{affected} 的时钟与参考节点曾相差 {low} 至 {high} 毫秒。本报告已修正它在该时段的时间，日志中的原始时间并列显示。'
      advice: main
  measures:
    highMs: {en: 'upper bound', zh: '上限'}
    lowMs: {en: 'lower bound', zh: '下限'}
    offMs: {en: 'clock difference', zh: '时钟差'}
    pairs: {en: 'pairs of lines', zh: '样本对'}
  false-positives:
    - en: 'All clocks are compared with the clock of one node. If that clock is wrong, the other nodes are reported.'
      zh: '所有时钟都与同一个节点比较；若该节点的时钟有误，被列出的会是其他节点。'

clock-step:
  summary: {en: 'The clock of a node jumped', zh: '节点的时钟发生跳变'}
  says:
    # Its timer lines show it, and the records of another node confirm it.
    main:
      title: {en: 'The clock of {affected} was set {ahead|forward|back} by {apart}', zh: '{affected} 的时钟被{ahead|调快|回拨}了 {apart}'}
      text:
        en: 'The timestamps of {affected} jump {ahead|forward|back} by {apart} between two lines that it writes every 3 s. From then on, the syncs and requests that another node also logged differ by the same amount, so {affected} did not pause and no lines are missing. This report counts on as if the clock had not been set; cited lines keep their timestamps.'
        zh: '在每 3 秒一条的两条日志之间，{affected} 的时间戳{ahead|向前跳|回退}了 {apart}。此后，另一节点也记录了的同步和请求都相差同样的时间，因此 {affected} 并未停顿，日志也没有缺失。本报告按时钟未被调整来计时；引用的日志保留原始时间戳。'
      advice:
        - en: 'Let chrony or ntpd correct the clock gradually: Nacos measures heartbeats by it.'
          zh: '请让 chrony 或 ntpd 平滑地校正时钟：Nacos 依据系统时钟判断心跳是否超时。'
    # Only the node's own timestamps show it.
    set:
      title: {en: 'The clock of {affected} was set {ahead|forward|back} by about {apart}', zh: '{affected} 的时钟被{ahead|调快|回拨}了约 {apart}'}
      text:
        en: 'The stamps of {affected} jump {ahead|forward|back} by about {apart} while its logs go on. This report counts on as if the clock had not been set, so later times of {affected} may be off by a few seconds.'
        zh: '{affected} 的日志仍在继续，但时间戳{ahead|向前跳|回退}了约 {apart}。本报告按时钟未被调整来计时，因此 {affected} 此后的时间可能有几秒误差。'
      advice: main
  false-positives:
    - en: 'A step that puts a wrong clock right is reported too, as a notice.'
      zh: '把错误的时钟调准的跳变也会被报告，级别为提示。'

log-gap:
  summary: {en: 'One log of a node has a gap', zh: '节点的某个日志有缺口'}
  says:
    # It pauses, and goes on.
    main:
      title: {en: 'The {detail} log of {affected} has no records for {missingMs}', zh: '{affected} 的 {detail} 日志有 {missingMs} 没有任何记录'}
      text:
        en: 'At other times this log of {affected} never paused for longer than {longestMs}. During the gap the node did not stop or start{if cluster}, its other logs continue, and the same log of another node continues{/}{if standalone}, and its other logs continue{/}. Either a file of the log was not read (deleted by rotation, copied too early, cut), or nobody sent requests to that node. The requests, heartbeats and reads on {affected} in that time are not known, so heartbeat-after-offline, write-not-forwarded, ghost-instance and stale-read cannot check them.'
        zh: '该日志在其余时间的停顿从未超过 {longestMs}。其间 {affected} 的其他日志仍在继续，节点既未停止也未启动{if cluster}，另一节点的同一日志也在继续{/}。可能是该日志的某个文件未被读取（已轮转删除、复制过早或被截断），或没有请求发往该节点。这段时间内 {affected} 上的请求、心跳和读取不可见，heartbeat-after-offline、write-not-forwarded、ghost-instance 与 stale-read 也无法据此判断。'
      advice:
        - en: 'Add the missing files of that log to the sources (rotated files have a date or a number), and check whether the disk was full.'
          zh: '请把该日志缺失的文件加入输入（轮转文件带有日期或序号），并检查磁盘是否已满。'
    # It begins later than the node's other logs.
    late:
      title:
        en: 'The {detail} log of {affected} begins {missingMs} later than its other logs'
        zh: '{affected} 的 {detail} 日志比该节点的其他日志晚 {missingMs} 开始'
      text: main
      advice: main
    # It ends before them.
    end:
      title:
        en: 'The {detail} log of {affected} ends {missingMs} before its other logs'
        zh: '{affected} 的 {detail} 日志比该节点的其他日志早 {missingMs} 结束'
      text: main
      advice: main
  measures:
    longestMs: {en: 'longest', zh: '最长'}
    missingMs: {en: 'missing for', zh: '缺失时长'}
  false-positives:
    - en: 'If a load balancer sends nothing to a node for a while, its access log pauses although nothing is missing.'
      zh: '负载均衡暂时不向某节点转发请求时，其访问日志会停顿，但并没有缺失。'
  limits:
    least: {en: 'shortest pause of a log, ms', zh: '日志停顿的最短时间，毫秒'}
    checks: {en: 'shortest pause of a log that records connection checks every 3 s, ms', zh: '每 3 秒记录一次连接检查的日志，停顿的最短时间，毫秒'}
    times: {en: 'how many times longer than the longest earlier pause of that log', zh: '为该日志此前最长停顿的多少倍'}
    ordinary: {en: 'a log with longer pauses than this is not regular, ms', zh: '停顿超过此值即视为没有规律，毫秒'}

log-loss:
  summary: {en: 'A log has lost records', zh: '日志丢失了部分记录'}
  says:
    # Lines that must have been written are not there.
    main:
      title: {en: 'Records of naming-server.log are missing on {affected}', zh: '{affected} 的 naming-server.log 缺少记录'}
      text:
        en: '{count} gRPC {count|connection|connections} ({detail}) registered instances on {affected}, but no line says that {count|it|they} connected, although the log is older than {count|that connection|those connections}. Nacos drops lines of this log when it must write many at once (a queue of 1024), or somebody deleted lines. So a missing line proves nothing here. The findings of sync-missing, undone-by-peer and split-view use only lines that exist, but they may be incomplete.'
        zh: '有 {count} 个 gRPC 连接（如 {detail}）在 {affected} 上注册了实例，却没有其建立连接的记录，而日志早于该连接。Nacos 在需要同时写入大量日志时会丢弃该日志的部分记录（队列 1024），或有人删去了其中的行。因此缺少某一行不能说明任何问题。sync-missing、undone-by-peer 与 split-view 的发现依据的是已有的行，但可能不完整。'
      advice:
        - en: 'Compare with protocol-distro.log and naming-push.log, which do not lose lines. If this happens often, raise queueSize of the naming-server appender in nacos-logback.xml.'
          zh: '请与不会丢失记录的 protocol-distro.log 和 naming-push.log 对照。若经常出现，请在 nacos-logback.xml 中调大 naming-server 输出器的 queueSize。'
    # Records that were too long to keep whole.
    cut:
      title:
        en: '{count} {count|record|records} of the {detail} log of {affected} {count|was|were} too long to keep'
        zh: '{affected} 的 {detail} 日志中有 {count} 条记录过长，未能完整保留'
      text:
        en: 'Only the first MiB of {count|this record|each of these records} was read. The other {bytes} bytes (instances of a service, members) were not checked.'
        zh: '每条记录只读取了前 1 MiB，其余 {bytes} 字节中的内容（服务的实例、成员）不可见。'
      advice:
        - {en: 'Nothing to do{if cluster} in the cluster{/}. Read the record yourself to see the rest.', zh: '{if cluster}集群{/}无需处理；其余内容请人工查看该记录。'}
  false-positives:
    - {en: 'It looks the same if a log collector filters out lines.', zh: '采集器若在传输过程中过滤日志，看起来会完全相同。'}
  limits:
    settled: {en: 'how long after the start of the log a connection must begin, ms', zh: '连接至少比日志晚建立多长时间，毫秒'}

log-missing:
  summary: {en: 'A log that a rule needs was not read', zh: '没有读取到规则所需的日志'}
  says:
    # One log is not there.
    main:
      title: {en: 'No {detail} log of {affected} was read', zh: '没有读取到 {affected} 的 {detail} 日志'}
      text: {en: 'A rule needs this log. Without it, some events on {affected} are not known.', zh: '部分规则需要此日志；缺少时无法得知 {affected} 上的部分事件。'}
      advice:
        - {en: 'Add this log of {affected} to the sources, if it exists.', zh: '若该日志存在，请将 {affected} 的该日志加入输入。'}
    # Nothing but the console is there.
    console:
      title:
        en: 'Only the console of {affected} was read: the logs about instances are in /home/nacos/logs'
        zh: '只读取了 {affected} 的控制台输出：实例的情况记录在 /home/nacos/logs 中'
      text:
        en: 'The console shows only the start of the server, and nothing about services. The log files are in /home/nacos/logs in containers, and otherwise in logs/ of the installation. Requests are logged if TOMCAT_ACCESSLOG_ENABLED=true is set.'
        zh: '控制台只有服务启动信息，没有关于服务实例的日志。容器中这些日志位于 /home/nacos/logs，其他安装方式位于安装目录的 logs/。设置 TOMCAT_ACCESSLOG_ENABLED=true 后才会记录请求。'
      advice:
        - en: 'Copy them{if cluster} from each node{/} with kubectl cp POD:/home/nacos/logs DIRECTORY or docker cp, and give the directories to nacoscope.'
          zh: '用 kubectl cp POD:/home/nacos/logs 目录 或 docker cp {if cluster}逐个节点{/}取出，再把这些目录交给 nacoscope。'
  false-positives:
    - en: 'The official Docker image writes an access log only with TOMCAT_ACCESSLOG_ENABLED=true. Without that setting there is no file to add.'
      zh: '官方 Docker 镜像默认不写访问日志（除非设置 TOMCAT_ACCESSLOG_ENABLED=true），此时没有可补充的文件。'

zone-mixed:
  summary: {en: 'The nodes write their logs in different time zones', zh: '各节点日志的时区不一致'}
  says:
    main:
      title: {en: 'The nodes write their logs in different time zones', zh: '各节点日志的时区不一致'}
      text:
        en: '{affected} {affected|uses|use} a different time zone from the other nodes ({detail}). All times in this report are UTC.'
        zh: '{affected} 的日志时区与其他节点不同（{detail}）。本报告的时间均为 UTC。'
      advice:
        - {en: 'Set the same TZ on all nodes.', zh: '请为所有节点设置相同的 TZ。'}
  measures:
    zoneMinutes: {en: 'zone offset in minutes', zh: '时区偏移（分钟）'}
  false-positives:
    - {en: 'If summer time begins or ends during the logs, every node writes in two zones.', zh: '若日志期间夏令时开始或结束，每个节点都会出现两种时区。'}
