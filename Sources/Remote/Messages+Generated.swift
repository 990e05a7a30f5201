// Made by `make patterns` of texts/remote.yml. Do not edit.
// swift-format-ignore-file

package import Primitives

package enum FetchWords {
  package static func `noAddress`(address: some CustomStringConvertible) -> Bilingual { Bilingual("'\(address)' is not an address; write ssh://HOST/PATH, k8s://NAMESPACE/POD or docker://CONTAINER", "'\(address)' 不是有效的地址；请写成 ssh://HOST/PATH、k8s://NAMESPACE/POD 或 docker://CONTAINER") }
  package static func `noPlace`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("no temporary file can be made (\(reason)); set TMPDIR", "无法创建临时文件（\(reason)）；请设置 TMPDIR") }
  package static var `noPods`: Bilingual { Bilingual("no pod matches", "没有匹配的 pod") }
  package static func `otherPod`(pod: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("skipped the pod \(pod), which does not seem to run Nacos (\(reason))", "已跳过 Pod \(pod)：它运行的似乎不是 Nacos（\(reason)）") }
  package static func `stoppedContainer`(reason: some CustomStringConvertible, logs: some CustomStringConvertible, name: some CustomStringConvertible) -> Bilingual { Bilingual("\(reason); run \"docker cp \(logs) - | nacoscope\" for its files, or \"docker logs \(name) 2>&1 | nacoscope\" for its console", "\(reason)；可用“docker cp \(logs) - | nacoscope”分析其日志文件，或用“docker logs \(name) 2>&1 | nacoscope”分析其控制台输出") }
  package static func `stoppedPod`(reason: some CustomStringConvertible, namespace: some CustomStringConvertible, pod: some CustomStringConvertible) -> Bilingual { Bilingual("\(reason); run \"kubectl logs --previous -n \(namespace) \(pod) | nacoscope\" for its console (without --previous if it has not restarted)", "\(reason)；可用“kubectl logs --previous -n \(namespace) \(pod) | nacoscope”分析其控制台输出（若未重启过，去掉 --previous）") }
  package static func `podState`(container: some CustomStringConvertible, state: some CustomStringConvertible) -> Bilingual { Bilingual("the container \(container) does not run: \(state)", "容器 \(container) 未运行：\(state)") }
  package static func `inContainer`(reason: some CustomStringConvertible, container: some CustomStringConvertible) -> Bilingual { Bilingual("\(reason) (container \(container); --container chooses another)", "\(reason)（容器 \(container)；可用 --container 另选）") }
  package static var `noShell`: Bilingual { Bilingual("there is no shell", "没有 shell") }
  package static var `shellKilled`: Bilingual { Bilingual("the shell in the pod was killed, as when its container stops", "Pod 中的 shell 被终止，容器停止时就会如此") }
  package static func `closed`(program: some CustomStringConvertible) -> Bilingual { Bilingual("the connection of \(program) was closed", "\(program) 的连接已被关闭") }
  package static func `notStarted`(program: some CustomStringConvertible, reason: some CustomStringConvertible) -> Bilingual { Bilingual("\(program) cannot be started (\(reason))", "无法启动 \(program)（\(reason)）") }
  package static func `exited`(program: some CustomStringConvertible, status: some CustomStringConvertible) -> Bilingual { Bilingual("\(program) exited with \(status)", "\(program) 的退出状态为 \(status)") }
  package static func `silent`(program: some CustomStringConvertible, seconds: some CustomStringConvertible) -> Bilingual { Bilingual("\(program) sent nothing for \(seconds) s", "\(program) 已有 \(seconds) 秒没有传来数据") }
  package static func `tooLarge`(size: some CustomStringConvertible) -> Bilingual { Bilingual("there is more than \(size); use --since to fetch less", "数据超过 \(size)；请用 --since 缩小范围") }
  package static func `progress`(size: some CustomStringConvertible, done: some CustomStringConvertible, all: some CustomStringConvertible) -> Bilingual { Bilingual("\(size) fetched, \(done) of \(all) done", "已获取 \(size)，已完成 \(done)/\(all)") }
  package static func `invalidReply`(program: some CustomStringConvertible) -> Bilingual { Bilingual("\(program) sent an incomplete or unexpected reply", "\(program) 传来的应答不完整或无法识别") }
  package static func `notCopied`(reason: some CustomStringConvertible) -> Bilingual { Bilingual("the local copy cannot be written (\(reason)); set TMPDIR", "无法写入本地副本（\(reason)）；请设置 TMPDIR") }
  package static func `unreadableFile`(name: some CustomStringConvertible) -> Bilingual { Bilingual("\(name) cannot be read", "无法读取 \(name)") }
  package static func `badMirrorLimit`(value: some CustomStringConvertible) -> Bilingual { Bilingual("NACOSCOPE_MIRROR_MIB: '\(value)' is not a size; give a number of MiB, such as 4096", "NACOSCOPE_MIRROR_MIB：'\(value)' 不是有效的大小；请写 MiB 数，例如 4096") }
  package static func `mirrorFull`(node: some CustomStringConvertible, size: some CustomStringConvertible) -> Bilingual { Bilingual("\(node): the local copy has reached \(size), so its oldest data is deleted (NACOSCOPE_MIRROR_MIB)", "\(node)：本地副本已达到 \(size)，将删除其中最旧的数据（NACOSCOPE_MIRROR_MIB）") }
  package static func `mirrorOverflow`(size: some CustomStringConvertible) -> Bilingual { Bilingual("more than \(size) arrived at once, and the oldest part was not analysed; raise NACOSCOPE_MIRROR_MIB", "一次传来的数据超过 \(size)，最旧的部分未被分析；请调大 NACOSCOPE_MIRROR_MIB") }
}
