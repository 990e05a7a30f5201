// Made by `make patterns` of texts/following.yml. Do not edit.
// swift-format-ignore-file

package import Primitives

package enum FollowWords {
  package static func `stdoutFailed`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("stdout cannot be written: \(reason)", "无法写入标准输出：\(reason)") }
  package static var `restartForAlertmanager`: Bilingual { Bilingual("--alert: restart nacoscope to change a receiver to or from Alertmanager", "--alert：接收方改为 Alertmanager 或不再是 Alertmanager 时，需要重新启动") }
  package static var `noCurl`: Bilingual { Bilingual("--alert: web addresses need curl, which is not in PATH; install it", "--alert：发送到网址需要 curl，而 PATH 中没有：请先安装") }
  package static func `alertIsFile`(reason: Bilingual) -> Bilingual { Bilingual("--alert: the value \(reason.en); for a file, write @FILE", "--alert：所给内容\(reason.zh)；文件请写成 @FILE") }
  package static func `noReceiver`(reason: Bilingual) -> Bilingual { Bilingual("--alert: the value \(reason.en); or give exec:COMMAND or @FILE", "--alert：所给内容\(reason.zh)；也可以写 exec:COMMAND 或 @FILE") }
  package static var `alertsLost`: Bilingual { Bilingual("queued alerts are lost", "等待发送的告警已丢失") }
  package static var `waiting`: Bilingual { Bilingual("watching for logs", "正在等待日志") }
  package static var `watchingOne`: Bilingual { Bilingual("watching 1 node", "正在跟踪 1 个节点") }
  package static func `watching`(count: some CustomStringConvertible) -> Bilingual { Bilingual("watching \(count) nodes", "正在跟踪 \(count) 个节点") }
  package static func `stoppable`(activity: Bilingual) -> Bilingual { Bilingual("\(activity.en); press Ctrl-C to stop", "\(activity.zh)；按 Ctrl-C 结束") }
  package static func `date`(date: some CustomStringConvertible) -> Bilingual { Bilingual("date: \(date)", "日期：\(date)") }
  package static func `readUpTo`(node: some CustomStringConvertible, time: some CustomStringConvertible) -> Bilingual { Bilingual("\(node): read up to \(time)", "\(node)：已读到 \(time)") }
  package static func `waitsForPath`(problem: Bilingual) -> Bilingual { Bilingual("\(problem.en); waiting for it", "\(problem.zh)；继续等待") }
  package static func `waitsLonger`(seconds: some CustomStringConvertible) -> Bilingual { Bilingual("log lines often arrive late, so findings now wait \(seconds) s for them (--wait)", "日志行多次迟到：从现在起等待 \(seconds) 秒再下结论（--wait）") }
  package static func `problemsOver`(counts: Bilingual) -> Bilingual { Bilingual("Problems in the existing logs that are over: \(counts.en). Open and new problems follow.\n", "此前的日志中已结束的问题：\(counts.zh)；以下只报告仍在持续的和新出现的。\n") }
  package static func `noStateDirectory`(directory: some CustomStringConvertible) -> Bilingual { Bilingual("--state: \(directory) cannot be created or is not a directory", "--state：\(directory) 无法创建，或不是目录") }
  package static func `stateInUse`(directory: some CustomStringConvertible) -> Bilingual { Bilingual("--state: another nacoscope is using \(directory); give each cluster its own directory", "--state：另一个 nacoscope 正在使用 \(directory)：请为每个集群指定单独的目录") }
  package static var `findingsRepeated`: Bilingual { Bilingual("earlier findings may be reported again", "此前报告过的内容可能再次报告") }
  package static func `stateMoved`(reason: Bilingual, place: some CustomStringConvertible, loss: Bilingual) -> Bilingual { Bilingual("\(reason.en); it is now \(place), and \(loss.en)", "\(reason.zh)；已改名为 \(place)；\(loss.zh)") }
  package static func `stateUnused`(reason: Bilingual, loss: Bilingual) -> Bilingual { Bilingual("\(reason.en);  \(loss.en)", "\(reason.zh)；\(loss.zh)") }
  package static func `notConnected`(time: some CustomStringConvertible) -> Bilingual { Bilingual("not connected since \(time)", "自 \(time) 起未连接") }
  package static func `notConnectedBecause`(time: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("not connected since \(time) (\(reason))", "自 \(time) 起未连接（\(reason)）") }
  package static func `wrongPath`(reason: some CustomStringConvertible, address: some CustomStringConvertible) -> Bilingual { Bilingual("reachable, but the log path cannot be read (\(reason)); check the path in \(address) and its permissions", "可以连接，但无法读取日志路径（\(reason)）；请检查 \(address) 中的路径及其权限") }
  package static func `awaitsPath`(problem: Bilingual) -> Bilingual { Bilingual("\(problem.en) (retrying)", "\(problem.zh)（正在重试）") }
  package static var `catchingUp`: Bilingual { Bilingual("its logs are still being copied", "其日志仍在复制中") }
  package static func `reconnected`(seconds: some CustomStringConvertible) -> Bilingual { Bilingual("connected again after \(seconds) s", "已在 \(seconds) 秒后重新连接") }
  package static var `logsVanished`: Bilingual { Bilingual("its log files are gone", "其日志文件已消失") }
  package static var `logsLag`: Bilingual { Bilingual("its logs have stopped growing, although no peer misses it", "其日志不再增长，但其他节点并未发现它失联") }
  package static func `taskUnknown`(rule: some CustomStringConvertible, time: some CustomStringConvertible) -> Bilingual { Bilingual("the task [\(rule)] was open at \(time) and may still be: the lines that showed it are no longer read, and none shows its end; check it by hand", "待办事项 [\(rule)] 在 \(time) 尚未解决，现在可能仍然如此：此前作为依据的日志已不在读取范围内，也没有日志表明它已结束；请人工确认") }
  package static var `podGone`: Bilingual { Bilingual("the pod no longer exists", "该 Pod 已不存在") }
  package static func `lostAdvice`(address: some CustomStringConvertible) -> Bilingual { Bilingual("Check that \(address) can be reached. Until then, problems on this node can go unnoticed.", "请检查能否访问 \(address)。在此之前，该节点上的问题可能不会被发现。") }
  package static var `memberLeft`: Bilingual { Bilingual("it is no longer a member of the cluster", "它已不再是集群成员") }
  package static func `asking`(seconds: some CustomStringConvertible, zone: some CustomStringConvertible) -> Bilingual { Bilingual("watching the cluster, asking the nodes every \(seconds) s, with times in \(zone)", "正在跟踪集群，每 \(seconds) 秒询问一次节点，时间按 \(zone) 显示") }
  package static var `needsTerminal`: Bilingual { Bilingual("--watch needs a terminal; for a file or pipe, omit it or use 'nacoscope follow'", "--watch 需要终端；输出到文件或管道时请去掉该选项，或使用 'nacoscope follow'") }
  package static var `oldLinesArriving`: Bilingual { Bilingual("old lines may still be arriving, so it may not show the present state; give a longer --timeout", "旧日志可能尚未传完，可能反映不了当前状态；请加大 --timeout") }
  package static func `notGrowing`(seconds: some CustomStringConvertible) -> Bilingual { Bilingual("none of its logs was written in the last \(seconds) s, so they may not show the present state", "最近 \(seconds) 秒内没有写入任何日志，可能反映不了当前状态") }
}
