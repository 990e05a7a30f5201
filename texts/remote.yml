# Messages about remote logs.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Sources by address.
FetchWords:
  noAddress:
    en: '''{address}'' is not an address; write ssh://HOST/PATH, k8s://NAMESPACE/POD or docker://CONTAINER'
    zh: '''{address}'' 不是有效的地址；请写成 ssh://HOST/PATH、k8s://NAMESPACE/POD 或 docker://CONTAINER'
  noPlace: {en: 'no temporary file can be made ({reason}); set TMPDIR', zh: '无法创建临时文件（{reason}）；请设置 TMPDIR'}
  noPods: {en: 'no pod matches', zh: '没有匹配的 pod'}
  otherPod: {en: 'skipped the pod {pod}, which does not seem to run Nacos ({reason})', zh: '已跳过 Pod {pod}：它运行的似乎不是 Nacos（{reason}）'}
  stoppedContainer:
    en: '{reason}; run "docker cp {logs} - | nacoscope" for its files, or "docker logs {name} 2>&1 | nacoscope" for its console'
    zh: '{reason}；可用“docker cp {logs} - | nacoscope”分析其日志文件，或用“docker logs {name} 2>&1 | nacoscope”分析其控制台输出'
  stoppedPod:
    en: '{reason}; run "kubectl logs --previous -n {namespace} {pod} | nacoscope" for its console (without --previous if it has not restarted)'
    zh: '{reason}；可用“kubectl logs --previous -n {namespace} {pod} | nacoscope”分析其控制台输出（若未重启过，去掉 --previous）'
  podState:
    en: 'the container {container} does not run: {state}'
    zh: '容器 {container} 未运行：{state}'
  inContainer:
    en: '{reason} (container {container}; --container chooses another)'
    zh: '{reason}（容器 {container}；可用 --container 另选）'
  noShell:
    en: 'there is no shell'
    zh: '没有 shell'
  shellKilled:
    en: 'the shell in the pod was killed, as when its container stops'
    zh: 'Pod 中的 shell 被终止，容器停止时就会如此'
  closed:
    en: 'the connection of {program} was closed'
    zh: '{program} 的连接已被关闭'
  notStarted: {en: '{program} cannot be started ({reason})', zh: '无法启动 {program}（{reason}）'}
  exited: {en: '{program} exited with {status}', zh: '{program} 的退出状态为 {status}'}
  silent: {en: '{program} sent nothing for {seconds} s', zh: '{program} 已有 {seconds} 秒没有传来数据'}
  tooLarge: {en: 'there is more than {size}; use --since to fetch less', zh: '数据超过 {size}；请用 --since 缩小范围'}
  progress: {en: '{size} fetched, {done} of {all} done', zh: '已获取 {size}，已完成 {done}/{all}'}
  invalidReply: {en: '{program} sent an incomplete or unexpected reply', zh: '{program} 传来的应答不完整或无法识别'}
  notCopied: {en: 'the local copy cannot be written ({reason}); set TMPDIR', zh: '无法写入本地副本（{reason}）；请设置 TMPDIR'}
  unreadableFile: {en: '{name} cannot be read', zh: '无法读取 {name}'}
  badMirrorLimit:
    en: 'NACOSCOPE_MIRROR_MIB: ''{value}'' is not a size; give a number of MiB, such as 4096'
    zh: 'NACOSCOPE_MIRROR_MIB：''{value}'' 不是有效的大小；请写 MiB 数，例如 4096'
  mirrorFull:
    en: '{node}: the local copy has reached {size}, so its oldest data is deleted (NACOSCOPE_MIRROR_MIB)'
    zh: '{node}：本地副本已达到 {size}，将删除其中最旧的数据（NACOSCOPE_MIRROR_MIB）'
  mirrorOverflow:
    en: 'more than {size} arrived at once, and the oldest part was not analysed; raise NACOSCOPE_MIRROR_MIB'
    zh: '一次传来的数据超过 {size}，最旧的部分未被分析；请调大 NACOSCOPE_MIRROR_MIB'
