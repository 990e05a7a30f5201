# Messages of the commands that follow logs.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Remarks and errors of `follow`, `status --timeout` and `status --watch`.
FollowWords:
  stdoutFailed: {en: 'stdout cannot be written: {reason}', zh: '无法写入标准输出：{reason}'}
  restartForAlertmanager:
    en: '--alert: restart nacoscope to change a receiver to or from Alertmanager'
    zh: '--alert：接收方改为 Alertmanager 或不再是 Alertmanager 时，需要重新启动'
  noCurl: {en: '--alert: web addresses need curl, which is not in PATH; install it', zh: '--alert：发送到网址需要 curl，而 PATH 中没有：请先安装'}
  alertIsFile: {en: '--alert: the value {reason.en}; for a file, write @FILE', zh: '--alert：所给内容{reason.zh}；文件请写成 @FILE'}
  noReceiver:
    en: '--alert: the value {reason.en}; or give exec:COMMAND or @FILE'
    zh: '--alert：所给内容{reason.zh}；也可以写 exec:COMMAND 或 @FILE'
  alertsLost: {en: 'queued alerts are lost', zh: '等待发送的告警已丢失'}
  waiting: {en: 'watching for logs', zh: '正在等待日志'}
  watchingOne: {en: 'watching 1 node', zh: '正在跟踪 1 个节点'}
  watching: {en: 'watching {count} nodes', zh: '正在跟踪 {count} 个节点'}
  stoppable: {en: '{activity.en}; press Ctrl-C to stop', zh: '{activity.zh}；按 Ctrl-C 结束'}
  date: {en: 'date: {date}', zh: '日期：{date}'}
  readUpTo: {en: '{node}: read up to {time}', zh: '{node}：已读到 {time}'}
  waitsForPath: {en: '{problem.en}; waiting for it', zh: '{problem.zh}；继续等待'}
  waitsLonger:
    en: 'log lines often arrive late, so findings now wait {seconds} s for them (--wait)'
    zh: '日志行多次迟到：从现在起等待 {seconds} 秒再下结论（--wait）'
  problemsOver:
    en: "Problems in the existing logs that are over: {counts.en}. Open and new problems follow.\n"
    zh: "此前的日志中已结束的问题：{counts.zh}；以下只报告仍在持续的和新出现的。\n"
  noStateDirectory: {en: '--state: {directory} cannot be created or is not a directory', zh: '--state：{directory} 无法创建，或不是目录'}
  stateInUse:
    en: '--state: another nacoscope is using {directory}; give each cluster its own directory'
    zh: '--state：另一个 nacoscope 正在使用 {directory}：请为每个集群指定单独的目录'
  findingsRepeated: {en: 'earlier findings may be reported again', zh: '此前报告过的内容可能再次报告'}
  stateMoved: {en: '{reason.en}; it is now {place}, and {loss.en}', zh: '{reason.zh}；已改名为 {place}；{loss.zh}'}
  stateUnused: {en: '{reason.en};  {loss.en}', zh: '{reason.zh}；{loss.zh}'}
  notConnected: {en: 'not connected since {time}', zh: '自 {time} 起未连接'}
  notConnectedBecause: {en: 'not connected since {time} ({reason})', zh: '自 {time} 起未连接（{reason}）'}
  wrongPath:
    en: 'reachable, but the log path cannot be read ({reason}); check the path in {address} and its permissions'
    zh: '可以连接，但无法读取日志路径（{reason}）；请检查 {address} 中的路径及其权限'
  awaitsPath: {en: '{problem.en} (retrying)', zh: '{problem.zh}（正在重试）'}
  catchingUp: {en: 'its logs are still being copied', zh: '其日志仍在复制中'}
  reconnected: {en: 'connected again after {seconds} s', zh: '已在 {seconds} 秒后重新连接'}
  logsVanished: {en: 'its log files are gone', zh: '其日志文件已消失'}
  logsLag: {en: 'its logs have stopped growing, although no peer misses it', zh: '其日志不再增长，但其他节点并未发现它失联'}
  taskUnknown:
    en: 'the task [{rule}] was open at {time} and may still be: the lines that showed it are no longer read, and none shows its end; check it by hand'
    zh: '待办事项 [{rule}] 在 {time} 尚未解决，现在可能仍然如此：此前作为依据的日志已不在读取范围内，也没有日志表明它已结束；请人工确认'
  podGone: {en: 'the pod no longer exists', zh: '该 Pod 已不存在'}
  lostAdvice:
    en: 'Check that {address} can be reached. Until then, problems on this node can go unnoticed.'
    zh: '请检查能否访问 {address}。在此之前，该节点上的问题可能不会被发现。'
  memberLeft: {en: 'it is no longer a member of the cluster', zh: '它已不再是集群成员'}
  asking: {en: 'watching the cluster, asking the nodes every {seconds} s, with times in {zone}', zh: '正在跟踪集群，每 {seconds} 秒询问一次节点，时间按 {zone} 显示'}
  needsTerminal:
    en: '--watch needs a terminal; for a file or pipe, omit it or use ''nacoscope follow'''
    zh: '--watch 需要终端；输出到文件或管道时请去掉该选项，或使用 ''nacoscope follow'''
  oldLinesArriving:
    en: 'old lines may still be arriving, so it may not show the present state; give a longer --timeout'
    zh: '旧日志可能尚未传完，可能反映不了当前状态；请加大 --timeout'
  notGrowing:
    en: 'none of its logs was written in the last {seconds} s, so they may not show the present state'
    zh: '最近 {seconds} 秒内没有写入任何日志，可能反映不了当前状态'
