# Texts for node problems. `NodeProblemWording` fills the placeholders.
# An entry that is named after a `NodeCause` is its default. `ongoing` is the title while the problem lasts.
# `afterwards` replaces the advice once it is over.
# `many` is the title when many nodes had the same problem; for links, {count} is the number of node pairs.

cutOff:
  title: {en: '{nodes} was cut off from {others}', zh: '{nodes} 与 {others} 的网络中断'}
  ongoing: {en: '{nodes} is cut off from {others}', zh: '{nodes} 与 {others} 的网络中断'}
  text: {en: '{nodes} kept running, but for {time} it and the other nodes could not reach each other.', zh: '{nodes} 仍在运行，但在 {time} 内与其他节点互相不可达。'}
  advice:
    - {en: 'Restore the network between {nodes} and the other nodes.', zh: '请恢复 {nodes} 与其他节点之间的网络。'}
  afterwards: {en: 'Find out why the network of {nodes} failed.', zh: '请查明 {nodes} 网络中断的原因。'}
  many: {en: '{count} nodes were cut off from the others', zh: '{count} 个节点与其他节点的网络中断'}
  manyAdvice: {en: 'Find out why their network failed.', zh: '请查明这些节点网络中断的原因。'}
inboundBlocked:
  title: {en: '{others} could not reach {nodes}', zh: '{others} 无法访问 {nodes}'}
  ongoing: {en: '{others} cannot reach {nodes}', zh: '{others} 无法访问 {nodes}'}
  text:
    en: 'Requests from the other nodes to {nodes} failed. {nodes} kept running, but got no changes from them.'
    zh: '其他节点发往 {nodes} 的请求失败。{nodes} 仍在运行，但收不到它们的变更。'
  advice:
    - {en: 'Check the firewall and the network for connections to {nodes}.', zh: '请检查通往 {nodes} 的防火墙规则和网络。'}
  many: cutOff
  manyAdvice: cutOff
  afterwards: {en: 'Find out which firewall rule, security group or route blocked connections of {nodes}.', zh: '请查明是哪条防火墙规则、安全组或路由阻断了 {nodes} 的连接。'}
cutOffByAnswers:
  title: inboundBlocked
  ongoing: cutOff
  text: inboundBlocked
  advice: inboundBlocked
  many: cutOff
  manyAdvice: cutOff
inboundOrPort:
  title: cutOffOrPort
  ongoing: inboundBlocked
  text: cutOffOrPort
  advice: cutOffOrPort
  many: cutOff
  manyAdvice: cutOff
unreached:
  title: {en: '{reporter} could not reach {peer}', zh: '{reporter} 无法访问 {peer}'}
  text:
    en: 'For {time} requests from {reporter} to {peer} failed or timed out: the link was broken or slow, or {peer} was paused.'
    zh: '{time} 内 {reporter} 到 {peer} 的请求失败或超时：网络中断或缓慢，或 {peer} 停顿。'
  advice:
    - en: 'Check the network between {reporter} and {peer}, and whether {peer} was overloaded.'
      zh: '请检查 {reporter} 与 {peer} 之间的网络，以及 {peer} 是否过载。'
  many: link
  manyAdvice: link
link:
  title: {en: '{nodes} could not reach each other', zh: '{nodes} 之间的网络不通'}
  text: {en: 'For {time} requests between {nodes} failed or timed out. Both nodes kept running.', zh: '{time} 内 {nodes} 之间的请求失败或超时，两个节点都在运行。'}
  advice:
    - {en: 'Check the network between {nodes}.', zh: '请检查 {nodes} 之间的网络。'}
  many: {en: '{count} pairs of nodes could not reach each other', zh: '{count} 对节点之间的网络不通'}
  manyAdvice: {en: 'Check the network between them, and whether they were overloaded.', zh: '请检查这些节点之间的网络，以及它们是否过载。'}
  afterwards: {en: 'Find out why the network between {nodes} failed.', zh: '请查明 {nodes} 之间的网络为何中断。'}
allLinks:
  title: {en: 'All nodes lost each other at once', zh: '所有节点同时互相失联'}
  text: {en: 'For {time} no node reached any other, and all kept running.', zh: '{time} 内各节点互相不可达，但都在运行。'}
  advice:
    - {en: 'Check what changed on all of them: the version, the server identity, the configuration or the firewall.', zh: '请检查所有节点共同的变更：版本、服务端身份、配置或防火墙。'}
identity:
  title: {en: '{nodes} refuse each other because of their server identity', zh: '{nodes} 因服务端身份不一致而互相拒绝'}
  text:
    en: 'For {time} all requests between them failed. Nodes check the identity of each other with logins on, and always once all members run 3.x.'
    zh: '{time} 内这些节点之间的请求全部失败。开启鉴权后节点之间会校验服务端身份；所有成员都是 3.x 后则始终校验。'
  advice:
    - en: 'Set the same nacos.core.auth.server.identity.key and nacos.core.auth.server.identity.value on all nodes, then restart them.'
      zh: '请在所有节点上设置相同的 nacos.core.auth.server.identity.key 和 nacos.core.auth.server.identity.value，然后重启。'
identityRefused:
  title: {en: 'The other nodes refused the server identity of {nodes}', zh: '其他节点曾拒绝 {nodes} 的服务端身份'}
  ongoing: {en: 'The other nodes refuse the server identity of {nodes}', zh: '其他节点拒绝了 {nodes} 的服务端身份'}
  text:
    en: 'For {time} {nodes} followed no raft leader, so it got no offline state. Its peers answered, so the ports are open. From {since:raftChecksIdentity} on, raft checks the identity even with logins off.'
    zh: '{time} 内 {nodes} 没有跟随任何 Raft Leader，因此收不到上下线状态。对方有应答，说明端口是通的。{since:raftChecksIdentity} 起，即使未开启鉴权，Raft 也会校验服务端身份。'
  advice:
    - en: 'Give {nodes} the same nacos.core.auth.server.identity.key and nacos.core.auth.server.identity.value as the others, then restart it.'
      zh: '请为 {nodes} 设置与其他节点相同的 nacos.core.auth.server.identity.key 和 nacos.core.auth.server.identity.value，然后重启该节点。'
identityApart:
  title: identityRefused
  ongoing: identityRefused
  text:
    en: 'For {time} {nodes} and its peers refused each other''s requests, so it got no changes and could not load the instances. They answered, so the network works.'
    zh: '{time} 内 {nodes} 与其他节点互相拒绝请求，因此它收不到变更，也无法加载实例。对方有应答，说明网络是通的。'
  advice: identityRefused
slow:
  title: {en: '{nodes} was slow', zh: '{nodes} 响应缓慢'}
  text:
    en: 'For {time} {nodes} probably got too little CPU: a task that it runs every 3 s was often late. The node kept running.'
    zh: '{nodes} 在 {time} 内很可能 CPU 不足：每 3 秒一次的定时任务多次延迟。节点仍在运行。'
  advice:
    - {en: 'Check the CPU limit, the GC log and the host of {nodes}.', zh: '请检查 {nodes} 的 CPU 限额、GC 日志和所在主机。'}
  many: {en: '{count} nodes were slow', zh: '{count} 个节点响应缓慢'}
  manyAdvice: {en: 'Check their CPU limits, GC logs and hosts.', zh: '请检查这些节点的 CPU 限额、GC 日志和所在主机。'}
slowAndFelt:
  title: {en: '{nodes} was slow: requests waited up to {longest} for it', zh: '{nodes} 响应缓慢：请求最长等待 {longest}'}
  text: slow
  advice: slow
  many: slow
  manyAdvice: slow
logHole:
  title: {en: '{nodes} did not write all its logs', zh: '{nodes} 的日志没有写全'}
  text:
    en: '{nodes} was running, but one of its busy logs has no lines for {time}. The disk was full, or a file was lost. Its other logs may also lack lines from that time.'
    zh: '{nodes} 仍在运行，但一份本应持续写入的日志中断了 {time}：磁盘已满，或有文件丢失。该节点的其他日志也可能缺少这段时间的内容。'
  advice:
    - {en: 'Check the free space on the log disk of {nodes} (df -h).', zh: '请检查 {nodes} 日志所在磁盘的剩余空间（df -h）。'}
  many: {en: '{count} nodes did not write all their logs', zh: '{count} 个节点的日志没有写全'}
  manyAdvice: {en: 'Check the free space on their log disks (df -h).', zh: '请检查这些节点日志所在磁盘的剩余空间（df -h）。'}
misconfigured:
  title: {en: '{nodes} did not match the cluster: its address or its cluster.conf is wrong', zh: '{nodes} 与集群配置不符：地址或 cluster.conf 有误'}
  text:
    en: 'For {time} {nodes} had a different member list, or used an address that is not in the list.'
    zh: '{time} 内 {nodes} 的成员列表与其他节点不同，或其地址不在列表中。'
  advice:
    - en: 'Write the same members into cluster.conf on all nodes, and make {nodes} use its address from that file.'
      zh: '在所有节点的 cluster.conf 中写入相同的成员，并让 {nodes} 使用其中的地址。'
  many: {en: '{count} nodes did not match the cluster: their addresses or cluster.conf are wrong', zh: '{count} 个节点与集群配置不符：地址或 cluster.conf 有误'}
  manyAdvice: {en: 'Write the same members into cluster.conf on all nodes, and make each node use its address from that file.', zh: '在所有节点的 cluster.conf 中写入相同的成员，并让每个节点使用其中的地址。'}
portUnanswered:
  title: {en: 'Port {port} of {peer} did not answer {reporter}', zh: '{peer} 的 {port} 端口没有应答 {reporter}'}
  text:
    en: 'For {time} that node got no data through port {port}: no offline and online states, weights or metadata. Its own logs show whether only the port was closed.'
    zh: '{time} 内经 {port} 端口同步的内容（上线、下线状态、权重和元数据）无法同步到该节点。是否仅此端口不通，要看该节点自己的日志。'
  advice:
    - {en: 'Keep port {port} open between all nodes.', zh: '请保持 {port} 端口在所有节点之间畅通。'}
  many: portClosed
  manyAdvice: portClosed
  afterwards: portClosed
dataPortClosed:
  title: {en: 'Port {port} was closed between {nodes} and the other nodes', zh: '{nodes} 与其他节点之间的 {port} 端口不通'}
  ongoing: portClosed
  text:
    en: 'For {time} {nodes} and the other nodes lost contact, but raft kept working. Nodes copy registrations through port {port}, so {nodes} and the other nodes did not get each other''s registrations.'
    zh: '{time} 内 {nodes} 与其他节点互相失联，而 Raft 正常。服务端之间的注册数据经 {port} 端口同步：双方都收不到对方的注册数据。'
  advice:
    - {en: 'Keep port {port} open between all nodes.', zh: '请保持 {port} 端口在所有节点之间畅通。'}
  many: portClosed
  manyAdvice: portClosed
  afterwards: portClosed
portClosed:
  title: {en: 'Port {port} was closed between {nodes} and the other nodes', zh: '{nodes} 与其他节点之间的 {port} 端口不通'}
  ongoing: {en: 'Port {port} is closed between {nodes} and the other nodes', zh: '{nodes} 与其他节点之间的 {port} 端口不通'}
  text:
    en: 'For {time} {nodes} got no Raft messages, although all nodes saw each other. Offline and online states go through port {port}, so {nodes} did not get them.'
    zh: '{time} 内 {nodes} 收不到 Raft 消息，但各节点并未失联。下线、上线状态经 {port} 端口同步：{nodes} 收不到这些变更。'
  advice:
    - {en: 'Keep port {port} open between all nodes.', zh: '请保持 {port} 端口在所有节点之间畅通。'}
  many: {en: 'Port {port} was closed between {count} nodes and the other nodes', zh: '{count} 个节点与其他节点之间的 {port} 端口不通'}
  manyAdvice: {en: 'Keep that port open between all nodes.', zh: '请保持该端口在所有节点之间畅通。'}
  afterwards: {en: 'Keep port {port} open between all nodes, and find the firewall or network change that closed it.', zh: '请保持所有节点之间的 {port} 端口放通，并查明是哪次防火墙或网络变更阻断了它。'}
raftPortOrCut:
  title: {en: '{nodes} gets no raft messages: its port {port} is closed, or it is cut off', zh: '{nodes} 收不到 Raft 消息：其 {port} 端口不通，或与其他节点的网络中断'}
  text:
    en: 'For {time} {nodes} followed no raft leader, so it got no offline state. Its nacos-cluster.log decides: in a cut, its reports to the other members fail too.'
    zh: '{time} 内 {nodes} 没有跟随任何 Raft Leader，因此收不到下线状态。其 nacos-cluster.log 可以区分：网络中断时，它向其他成员的上报也会失败。'
  advice:
    - {en: 'Test the ports of {nodes} from another node (nc -vz). If only {port} fails, open it; if all do, find out why the network failed.', zh: '请从其他节点测试 {nodes} 的各端口（nc -vz）。若只有 {port} 不通，请放通它；若都不通，请排查网络。'}
  many: {en: '{count} nodes got no raft messages', zh: '{count} 个节点收不到 Raft 消息'}
  manyAdvice: {en: 'Test the ports between the nodes.', zh: '请测试各节点之间的端口。'}
  afterwards: cutOffOrPort
portPartlyRecovered:
  title: {en: 'Raft port {port} of {nodes} was closed, and {nodes} has only partly recovered', zh: '{nodes} 的 Raft 端口 {port} 曾经不通，目前仅部分恢复'}
  text:
    en: 'For {time} {nodes} missed Raft messages, which carry offline and online states. Some get through again, so the port may be open by now, but Raft groups were still stuck when the logs end.'
    zh: '{time} 内 {nodes} 收不到用于同步下线、上线状态的 Raft 消息。部分消息已能送达，端口可能已经放通，但日志结束时仍有 Raft 组未恢复。'
  advice:
    - {en: 'Check that port {port} is open between all nodes, and restart {nodes} if it still does not catch up.', zh: '请确认 {port} 端口在所有节点之间已放通，若 {nodes} 仍未恢复则将其重启。'}
  many: {en: 'Raft port {port} of {count} nodes was closed, and they have only partly recovered', zh: '{count} 个节点的 Raft 端口 {port} 曾经不通，目前仅部分恢复'}
  manyAdvice: {en: 'Check that the port is open between all nodes, and restart those that still do not catch up, one at a time.', zh: '请确认该端口在所有节点之间已放通，并逐个重启仍未恢复的节点。'}
paused:
  title: {en: '{nodes} was paused', zh: '{nodes} 暂时无响应'}
  text:
    en: '{nodes} wrote no logs for {time} and then continued without a restart. The JVM (GC), the container or the host was paused.'
    zh: '{nodes} 在 {time} 内没有写日志，之后未重启即恢复：JVM 停顿（GC）、容器或主机暂停。'
  advice:
    - {en: 'Check the GC log, the CPU limit and the host of {nodes}.', zh: '请检查 {nodes} 的 GC 日志、CPU 限额和主机。'}
  many: {en: '{count} nodes were paused', zh: '{count} 个节点暂时无响应'}
  manyAdvice: {en: 'Check their GC logs, CPU limits and hosts.', zh: '请检查这些节点的 GC 日志、CPU 限制和主机。'}
pausedRepeatedly:
  title: {en: '{nodes} was paused several times', zh: '{nodes} 多次暂时无响应'}
  text:
    en: 'Within {time}, {nodes} stopped answering the other nodes several times, without a restart. The JVM (GC), the container or the host was paused.'
    zh: '{nodes} 在 {time} 内多次未响应其他节点，但没有重启：JVM 停顿（GC）、容器或主机暂停。'
  advice:
    - {en: 'Check the GC log, the CPU limit and the host of {nodes}.', zh: '请检查 {nodes} 的 GC 日志、CPU 限额和主机。'}
  many: paused
  manyAdvice: paused
silent:
  title: {en: '{nodes} was silent', zh: '{nodes} 曾无响应'}
  ongoing: {en: '{nodes} is silent', zh: '{nodes} 无响应'}
  text:
    en: 'The logs of {nodes} stopped, and for {time} the other nodes could not reach it. Only its later lines can show whether it was paused or down.'
    zh: '{nodes} 的日志中断，其他节点在 {time} 内无法访问它。是停顿还是已终止，要看它之后的日志。'
  advice:
    - {en: 'Check the process and the host of {nodes}.', zh: '请检查 {nodes} 的进程和主机。'}
  many: {en: '{count} nodes fell silent', zh: '{count} 个节点无响应'}
  manyAdvice: {en: 'Check their processes and hosts.', zh: '请检查这些节点的进程和主机。'}
stillDown:
  title: {en: '{nodes} is down', zh: '{nodes} 已停止'}
  text: {en: '{nodes} was shut down and had not started again at the end of its logs.', zh: '{nodes} 已关闭，到日志结束时仍未恢复。'}
  advice:
    - {en: 'Start {nodes}.', zh: '请启动 {nodes}。'}
  many: {en: '{count} nodes are down', zh: '{count} 个节点已停止'}
  manyAdvice: {en: 'Start them.', zh: '请启动这些节点。'}
stillStarting:
  title: {en: '{nodes} is down', zh: '{nodes} 已停止'}
  text: {en: '{nodes} has been down for {time}. It is starting again, but was not up at the end of its logs.', zh: '{nodes} 已停止 {time}。它正在重新启动，到日志结束时尚未就绪。'}
  advice:
    - {en: 'Wait for its start. If that takes more than three minutes, see nacos.log and start.out of {nodes}.', zh: '请等待启动完成。若超过三分钟，请查看 {nodes} 的 nacos.log 和 start.out。'}
  many: stillDown
  manyAdvice: {en: 'Wait for their starts. If those take more than three minutes, see their nacos.log and start.out.', zh: '请等待启动完成。若超过三分钟，请查看这些节点的 nacos.log 和 start.out。'}
shutDown:
  title: {en: '{nodes} was shut down', zh: '{nodes} 已正常关闭'}
  text: {en: '{nodes} was shut down normally {time} ago, and is not up again yet.', zh: '{nodes} 在 {time} 前正常关闭，尚未重新就绪。'}
  advice:
    - en: 'Check that {nodes} comes up again, or remove it from cluster.conf if it is to stay away. Do not deploy meanwhile.'
      zh: '请确认 {nodes} 重新启动；若不再使用，请将其从 cluster.conf 中移除。在此期间请勿发布。'
  many: {en: '{count} nodes were shut down', zh: '{count} 个节点已正常关闭'}
  manyAdvice: {en: 'Check that they come up again, and do not deploy meanwhile.', zh: '请确认这些节点重新启动，在此期间请勿发布。'}
podStillDown:
  title: stillDown
  text: stillDown
  advice:
    - {en: 'Find out why the pod of {nodes} does not come back (kubectl describe pod).', zh: '请查明 {nodes} 的 Pod 为何没有恢复（kubectl describe pod）。'}
  many: stillDown
  manyAdvice: {en: 'Find out why their pods do not come back (kubectl describe pod).', zh: '请查明这些 Pod 为何没有恢复（kubectl describe pod）。'}
podShutDown:
  title: shutDown
  text: shutDown
  advice:
    - {en: 'Check that the next pod of {nodes} becomes ready, and do not deploy meanwhile.', zh: '请确认 {nodes} 的新 Pod 变为就绪，在此期间请勿发布。'}
  many: shutDown
  manyAdvice: shutDown
restartedByAnswers:
  title: restarted
  ongoing: {en: '{nodes} has stopped, and may be restarting', zh: '{nodes} 已停止，可能正在重启'}
  text:
    en: 'For {time} {nodes} refused connections, and the other members missed it. Only its logs show whether it was shut down or crashed.'
    zh: '{time} 内 {nodes} 拒绝连接，其他成员也无法访问它。它是被关闭还是崩溃，只有其日志能够说明。'
  advice:
    - {en: 'Unless this is maintenance, find out why {nodes} stopped.', zh: '若不是计划内的维护，请查明 {nodes} 停止的原因。'}
  many: restarted
downByAnswers:
  title: down
  ongoing: {en: '{nodes} is down', zh: '{nodes} 已停止'}
  text: restartedByAnswers
  advice:
    - {en: 'Find out why {nodes} stopped, and what keeps it from starting.', zh: '请查明 {nodes} 停止的原因，以及它为何迟迟未能启动。'}
  many: down
  manyAdvice: down
left:
  title: {en: '{nodes} left the cluster', zh: '{nodes} 已退出集群'}
  text: {en: '{nodes} was removed from the members.', zh: '{nodes} 已从成员列表中移除。'}
  many: {en: '{count} nodes left the cluster', zh: '{count} 个节点已退出集群'}
leaving:
  title: {en: '{nodes} is leaving the cluster', zh: '{nodes} 正在退出集群'}
  text: {en: '{nodes} was removed from the members {time} ago, and still runs.', zh: '{nodes} 已在 {time} 前从成员列表中移除，但仍在运行。'}
  advice:
    - en: 'Stop {nodes}, or add it to cluster.conf again if it is to stay. Its clients no longer get changes.'
      zh: '请停止 {nodes}；若仍要使用，请将其重新加入 cluster.conf。它的客户端已收不到变更。'
restarted:
  title: {en: '{nodes} was restarted', zh: '{nodes} 重启'}
  text: {en: '{nodes} was shut down normally and was up again {time} later.', zh: '{nodes} 正常关闭，{time} 后重新启动完成。'}
  many: {en: '{count} nodes were restarted', zh: '{count} 个节点重启'}
cameUp:
  title: {en: '{nodes} came up after it had failed to start', zh: '{nodes} 在启动失败后成功启动'}
  text: {en: 'An earlier start of {nodes} failed. This one worked.', zh: '{nodes} 此前有启动失败，这一次启动成功。'}
  many: {en: '{count} nodes came up after starts that failed', zh: '{count} 个节点在启动失败后成功启动'}
startedAgain:
  title: {en: '{nodes} was started again', zh: '{nodes} 再次启动'}
  text: {en: '{nodes} was started again. Its logs do not say when or why it had stopped.', zh: '{nodes} 再次启动。日志没有说明此前何时、为何终止。'}
  many: {en: '{count} nodes were started again', zh: '{count} 个节点再次启动'}
down:
  title: {en: '{nodes} was down', zh: '{nodes} 停机'}
  text:
    en: '{nodes} stopped without logging a shutdown (it was killed or it crashed) and was up again {time} later.'
    zh: '{nodes} 异常退出（被 kill 或崩溃），日志中没有关闭记录，{time} 后重新启动完成。'
  advice:
    - {en: 'Find out why {nodes} died.', zh: '请查明 {nodes} 异常退出的原因。'}
  many: {en: '{count} nodes were down', zh: '{count} 个节点停机'}
  manyAdvice: {en: 'Find out why they died.', zh: '请查明它们终止的原因。'}
cutOffOrPort:
  title:
    en: '{nodes} was cut off from {others}, or only its port {port} was closed'
    zh: '{nodes} 与 {others} 的网络中断，或只是其 {port} 端口不通'
  ongoing:
    en: '{nodes} is cut off from {others}, or only its port {port} is closed'
    zh: '{nodes} 与 {others} 的网络中断，或只是其 {port} 端口不通'
  text:
    en: 'The member reports between them failed while {nodes} kept running. Its alipay-jraft.log decides: in a cut, it also loses its raft leader within half a minute.'
    zh: '{nodes} 仍在运行，但双方的成员上报失败。可根据该节点的 alipay-jraft.log 判定：若是网络中断，该节点还会在半分钟内失去 Raft Leader。'
  advice:
    - en: 'Test the ports {port} and {raftPort} of {nodes} from another node (nc -vz). If only {port} fails, open it; if both do, find out why the network failed.'
      zh: '请在其他节点上测试 {nodes} 的 {port} 和 {raftPort} 端口（nc -vz）。若只有 {port} 不通，请放通该端口；若两者都不通，请查明网络中断的原因。'
  many: cutOff
  manyAdvice: cutOff
  afterwards: {en: 'Find out whether the network of {nodes} failed, or a firewall closed only port {port}.', zh: '请查明是 {nodes} 的网络中断，还是防火墙只阻断了 {port} 端口。'}
missedByPeers:
  title:
    en: '{others} could not reach {nodes}'
    zh: '{others} 无法访问 {nodes}'
  ongoing: inboundBlocked
  text:
    en: 'Their member reports to it failed. It was down, paused or cut off, or one port was closed. Only its own logs show which.'
    zh: '发往它的成员上报失败。它可能已停止、停顿、网络中断，或某个端口不通。只有它自己的日志能说明是哪一种。'
  advice:
    - en: 'Check that {nodes} runs and that the other nodes reach it, and add its logs.'
      zh: '请确认 {nodes} 在运行且其他节点能访问它，并加入它的日志。'
  many: cutOff
  manyAdvice: cutOff
  afterwards: {en: 'Find out whether {nodes} was down, paused or cut off; its own logs show which.', zh: '请查明 {nodes} 是停机、停顿还是网络中断；可查看其日志来判断。'}
unreachable:
  title:
    en: '{nodes} could not reach {peers}'
    zh: '{nodes} 无法访问 {peers}'
  ongoing: {en: '{nodes} cannot reach {peers}', zh: '{nodes} 无法访问 {peers}'}
  text:
    en: 'For {time} its member reports to them failed. They were down or overloaded, their port {port} was blocked, or {nodes} was cut off. Only their logs show which.'
    zh: '{time} 内它发往这些节点的成员上报失败。可能是它们已停止或过载、它们的 {port} 端口不通，或 {nodes} 的网络中断。只有它们的日志能说明是哪一种。'
  advice:
    - en: 'Check that they run, and test their port {port} from {nodes}. Add their logs: these show which side is at fault.'
      zh: '请确认它们在运行，并在 {nodes} 上测试它们的 {port} 端口。请加入它们的日志，以判断问题在哪一侧。'
  afterwards: {en: 'Find out why {nodes} could not reach {peers}; their logs show which side was at fault.', zh: '请查明 {nodes} 为何连不上 {peers}；可查看这些节点的日志来判断问题在哪一侧。'}
pausedOrRestarted:
  title:
    en: '{nodes} was paused or restarted'
    zh: '{nodes} 曾停顿或重启'
  text:
    en: '{nodes} wrote no logs for {time} and then continued. Its nacos.log would show whether it started again.'
    zh: '{nodes} 在 {time} 内没有写日志，之后恢复。它是否重新启动过，要看它的 nacos.log。'
  advice:
    - en: 'Look for a start in nacos.log of {nodes}. Without one, check its GC log, CPU limit and host.'
      zh: '请在 {nodes} 的 nacos.log 中查找启动记录。若没有，请检查它的 GC 日志、CPU 限制和主机。'
  many: paused
  manyAdvice: paused
replaced:
  title:
    en: '{nodes} was down'
    zh: '{nodes} 停机'
  text:
    en: '{nodes} was restarted: its peers missed it for {time}, and its logs begin with that start. Its earlier logs are gone, as when a pod without a volume is replaced.'
    zh: '{nodes} 发生过重启：其他节点有 {time} 无法访问该节点，其日志从这次启动开始。更早的日志已丢失，没有持久卷的 Pod 被替换时就会如此。'
  advice:
    - en: 'Find out why {nodes} stopped (kubectl get events), and keep its logs on a volume.'
      zh: '请查明 {nodes} 停止的原因（kubectl get events），并把它的日志放到持久卷上。'
  many: down
  manyAdvice: down
outsideRaft:
  title:
    en: '{nodes} was not in its raft groups'
    zh: '{nodes} 曾不在自己的 Raft 组中'
  ongoing: {en: '{nodes} is not in its raft groups', zh: '{nodes} 不在自己的 Raft 组中'}
  text:
    en: 'It is a member of the cluster, but the groups consist of the other nodes only. That happens after it was dropped from cluster.conf and put back. Such a node gets no offline state, so it keeps listing instances that are offline elsewhere.'
    zh: '它是集群成员，但各 Raft 组只包含其他节点；把它从 cluster.conf 中删除再加回就会如此。这样的节点收不到下线状态，会继续列出在其他节点上已下线的实例。'
  advice:
    - en: 'Restart {nodes}: it joins the groups only when it starts. For three minutes after that its pods are held twice: do not deploy then, and check that offline instances stay offline.'
      zh: '请重启 {nodes}：它只在启动时才会加入各组。此后三分钟内它的 Pod 会被保留两份：期间不要发布，并请确认已下线的实例仍处于下线状态。'
wasOutsideRaft:
  title: {en: '{nodes} was not in its raft groups', zh: '{nodes} 曾不在自己的 Raft 组中'}
  text:
    en: 'The groups consisted of the other nodes only, so it got none of their changes until it joined them again.'
    zh: '当时各组只由其他节点组成，因此在重新加入之前，它收不到这些组的任何变更。'
  advice:
    - {en: 'Keep every running node in cluster.conf on all nodes.', zh: '请在所有节点的 cluster.conf 中保留每个运行中的节点。'}
addressHadChanged:
  title: {en: 'The {nodes|address|addresses} of {nodes} changed, so raft had no leader', zh: '{nodes} 的地址变了，Raft 曾没有 Leader'}
  text:
    en: 'The raft groups consisted of the old addresses, so nobody could be elected, and changes that need raft failed.'
    zh: '当时 Raft 组仍由旧地址组成，无法选出 Leader，依赖 Raft 的变更都会失败。'
  advice:
    - {en: 'Give {if cluster}each node{/}{if standalone}the server{/} an address or host name that survives a restart.', zh: '请给{if cluster}每个节点{/}{if standalone}服务端{/}一个重启后不变的地址或主机名。'}
outsidePersistentRaft:
  title: outsideRaft
  ongoing: outsideRaft
  text:
    en: 'It is a member of the cluster, but not of the group {groups}, so it gets no changes of persistent instances. An offline of an ephemeral instance still works.'
    zh: '它是集群成员，却不在 {groups} 组中，因此收不到持久化实例的变更。临时实例的下线不受影响。'
  advice:
    - en: 'Restart {nodes}: it joins the group only when it starts. Until then its persistent instances are out of date.'
      zh: '请重启 {nodes}：它只在启动时才会加入该组。在此之前，它的持久化实例不会更新。'
groupFailed:
  title:
    en: 'The raft group {groups} has failed on {nodes}'
    zh: 'Raft 组 {groups} 在 {nodes} 上已失效'
  text:
    en: 'The node reports this error: {detail}. It applies no further change of that group.'
    zh: '该节点报告的错误：{detail}。它不会再应用该组的任何变更。'
  advice:
    - en: 'Fix the cause, which alipay-jraft.log of {nodes} shows, then restart it. For three minutes after that its pods are held twice: do not deploy then, and check that offline instances stay offline.'
      zh: '请先排除原因（见 {nodes} 的 alipay-jraft.log），再重启它。此后三分钟内它的 Pod 会被保留两份：期间不要发布，并请确认已下线的实例仍处于下线状态。'
raftBehind:
  title:
    en: '{nodes} did not follow the present raft leader'
    zh: '{nodes} 曾未跟随当前的 Raft Leader'
  ongoing: {en: '{nodes} does not follow the present raft leader', zh: '{nodes} 没有跟随当前的 Raft Leader'}
  text:
    en: 'It answers and its peers see it, but it knows an older raft term than the leader, or none. It gets no offline state. Its raft port {port} is the likely cause; its alipay-jraft.log would prove it.'
    zh: '它有应答，其他节点也能看到它，但它所知的 Raft 任期比 Leader 旧，或没有任期。它收不到下线状态。原因很可能是它的 Raft 端口 {port}；可由它的 alipay-jraft.log 证实。'
  advice:
    - en: 'Test the raft port {port} between {nodes} and the other nodes (nc -vz), and open it. Raft can need two minutes to catch up.'
      zh: '请测试 {nodes} 与其他节点之间的 Raft 端口 {port}（nc -vz）并放通它。Raft 追上进度可能需要两分钟。'
addressChanged:
  title:
    en: 'The {nodes|address|addresses} of {nodes} changed, so raft had no leader'
    zh: '{nodes} 的地址已变更，Raft 因此没有 Leader'
  ongoing:
    en: 'The {nodes|address|addresses} of {nodes} changed, so raft has no leader'
    zh: '{nodes} 的地址已变更，Raft 因此没有 Leader'
  text:
    en: 'The raft groups still consist of the old addresses, so nobody can be elected. An offline, an online and a change of weight fail; registrations over gRPC still work.'
    zh: '各 Raft 组仍由旧地址组成，无法选出 Leader。下线、上线和修改权重都会失败；通过 gRPC 的注册不受影响。'
  advice:
    - en: 'Send resetPeers with the same full list to every node. It needs no restart and deletes nothing, but overrides the safety of raft: use it only while there is no leader. Then check that offline instances are still offline. Nacos 2.0 lacks it: there, give the nodes their old addresses back.'
      zh: '请向每个节点发送 resetPeers，并使用同一份完整列表。它无需重启，也不删除数据，但会绕过 Raft 的安全保护：只能在没有 Leader 时使用。之后请确认已下线的实例仍处于下线状态。Nacos 2.0 没有此命令：请恢复各节点原来的地址。'
singleAddressChanged:
  title: addressChanged
  ongoing: addressChanged
  text:
    en: 'Its raft groups still consist of its old address, so it cannot elect itself. An offline, an online and a change of weight fail; registrations over gRPC still work.'
    zh: '它的各 Raft 组仍由旧地址组成，它无法选自己为 Leader。下线、上线和修改权重都会失败；通过 gRPC 的注册不受影响。'
  advice:
    - en: 'Give it back the old address (nacos.server.ip) and port. If that is not possible, stop it, move data/protocol/raft away and start it: that loses persistent instances and weights, and offline instances come back online.'
      zh: '请恢复它原来的地址（nacos.server.ip）和端口。若无法做到，请停止它，移走 data/protocol/raft 后再启动：这会丢失持久化实例和权重，已下线的实例会重新上线。'
singleHostChanged:
  title: addressChanged
  ongoing: addressChanged
  text:
    en: 'Its raft groups still consist of {movedFrom}, but it is {movedTo} now, so it cannot elect itself. An offline, an online and a change of weight fail; registrations over gRPC still work.'
    zh: '它的各 Raft 组仍由 {movedFrom} 组成，而它现在是 {movedTo}，因此无法选自己为 Leader。下线、上线和修改权重都会失败；通过 gRPC 的注册不受影响。'
  advice:
    - en: 'Give it back the old address, {movedFrom} (nacos.server.ip). If that is not possible, stop it, move data/protocol/raft away and start it: that loses persistent instances and weights, and offline instances come back online.'
      zh: '请恢复它原来的地址 {movedFrom}（nacos.server.ip）。若无法做到，请停止它，移走 data/protocol/raft 后再启动：这会丢失持久化实例和权重，已下线的实例会重新上线。'
singlePortChanged:
  title:
    en: 'The port of {nodes} changed from {movedFrom} to {movedTo}, so raft had no leader'
    zh: '{nodes} 的端口已从 {movedFrom} 改为 {movedTo}，Raft 因此没有 Leader'
  ongoing:
    en: 'The port of {nodes} changed from {movedFrom} to {movedTo}, so raft has no leader'
    zh: '{nodes} 的端口已从 {movedFrom} 改为 {movedTo}，Raft 因此没有 Leader'
  text:
    en: 'Its raft groups still have the old port, so it cannot elect itself. An offline, an online and a change of weight fail; registrations over gRPC still work.'
    zh: '它的各 Raft 组仍记录着旧端口，它无法选自己为 Leader。下线、上线和修改权重都会失败；通过 gRPC 的注册不受影响。'
  advice:
    - en: 'Start it on port {movedFrom} again. To keep {movedTo}, stop it, move data/protocol/raft away and start it: that loses persistent instances and weights, and offline instances come back online.'
      zh: '请改回 {movedFrom} 端口并重启。若要保留 {movedTo}，请停止它，移走 data/protocol/raft 后再启动：这会丢失持久化实例和权重，已下线的实例会重新上线。'
persistentAddressChanged:
  title: addressChanged
  ongoing: addressChanged
  text:
    en: 'The raft group still consists of the old addresses. On this release only persistent instances depend on it; an offline of an ephemeral instance still works.'
    zh: 'Raft 组仍由旧地址组成。在该版本上只有持久化实例依赖它；临时实例的下线不受影响。'
  advice:
    - en: 'If you use persistent instances, give {if cluster}the nodes their old addresses{/}{if standalone}the server its old address{/} back. {if cluster}resetPeers was not tried on 1.x.{/}'
      zh: '若使用了持久化实例，请恢复{if cluster}各节点{/}{if standalone}服务端{/}原来的地址。{if cluster}resetPeers 未在 1.x 上验证。{/}'
leaderless:
  title:
    en: 'No node had a raft leader'
    zh: '所有节点都曾没有 Raft Leader'
  ongoing: {en: 'No node has a raft leader', zh: '所有节点都没有 Raft Leader'}
  text:
    en: 'An offline, an online and a change of weight fail; registrations over gRPC still work. Either the addresses of the nodes have changed, or they do not reach each other''s port {port}, or they have only just started.'
    zh: '下线、上线和修改权重都会失败；通过 gRPC 的注册不受影响。可能是节点地址已变更、彼此的 {port} 端口不通，或它们刚刚启动。'
  advice:
    - en: 'Add the logs, or look for "not in conf" in alipay-jraft.log. With that line the addresses changed, and resetPeers repairs it; without it, test port {port} between the nodes.'
      zh: '请加入日志，或在 alipay-jraft.log 中查找 "not in conf"。有这一行说明地址已变更，可用 resetPeers 修复；没有则请测试节点之间的 {port} 端口。'
neverLed:
  title: {en: 'The cluster has had no Raft leader since its start, so no offline can work', zh: '集群自启动以来一直没有 Raft Leader，下线无法生效'}
  text:
    en: 'An online, a change of weight and a persistent registration fail too; ephemeral instances can register.'
    zh: '上线、修改权重和注册持久化实例同样会失败；临时实例可以注册。'
  advice:
    - en: 'Test port {raftPort} between all nodes (nc -vz). If it is open, compare their cluster.conf, and read the first error in alipay-jraft.log.'
      zh: '请测试所有节点之间的 {raftPort} 端口（nc -vz）。若畅通，请对比各节点的 cluster.conf，并查看 alipay-jraft.log 中的第一条错误。'
singleLeaderless:
  title: leaderless
  ongoing: leaderless
  text:
    en: 'An offline, an online and a change of weight fail; registrations over gRPC still work. Its address has probably changed, unless it has only just started.'
    zh: '下线、上线和修改权重都会失败；通过 gRPC 的注册不受影响。除非它刚刚启动，否则很可能是它的地址变了。'
  advice:
    - en: 'Add its logs, or look for "not in conf" in alipay-jraft.log: that line has its old address.'
      zh: '请加入它的日志，或在 alipay-jraft.log 中查找 "not in conf"：该行含有它原来的地址。'
persistentLeaderless:
  title: leaderless
  ongoing: leaderless
  text:
    en: 'On this release only persistent instances depend on raft; an offline of an ephemeral instance still works. The addresses of the nodes may have changed.'
    zh: '在该版本上只有持久化实例依赖 Raft；临时实例的下线不受影响。节点地址可能已变更。'
  advice:
    - en: 'If you use persistent instances, add the logs, or look for "not in conf" in alipay-jraft.log: that line has the old addresses.'
      zh: '若使用了持久化实例，请加入日志，或在 alipay-jraft.log 中查找 "not in conf"：该行含有原来的地址。'
memberListsDiffer:
  title:
    en: 'The member list of {nodes} differed from that of {others}, by {detail}'
    zh: '{nodes} 的成员列表曾与 {others} 不同，差异为 {detail}'
  ongoing:
    en: 'The member lists of {nodes} and of {others} differ: only some have {detail}'
    zh: '{nodes} 与 {others} 的成员列表不同：只有部分列表含有 {detail}'
  text:
    en: 'A node sends registrations and offline states only to the members that it lists, and removes the others from its raft groups.'
    zh: '节点只向自己列表中的成员发送注册数据和下线状态，并会把其余节点移出 Raft 组。'
  advice:
    - en: 'Write the same lines into cluster.conf on every node. Then restart a node that the others did not list: it has left its raft groups.'
      zh: '请在每个节点的 cluster.conf 中写入相同的内容。之后重启此前不在其他节点列表中的节点：它已离开 Raft 组。'
missingCopy:
  title:
    en: '{nodes} lacked {detail} instances that the other nodes list'
    zh: '{nodes} 曾缺少其他节点都有的 {detail} 个实例'
  ongoing: {en: '{nodes} lacks {detail} instances that the other nodes list', zh: '{nodes} 缺少其他节点都有的 {detail} 个实例'}
  text:
    en: 'Its consumers do not call them. It has just started, or could not load its copy of the registry.'
    zh: '它的消费者不会调用这些实例。它可能刚刚启动，或未能加载注册表副本。'
  advice:
    - en: 'If it has just started, wait a minute. Otherwise look for "load snapshot" in its protocol-distro.log: the registry may be too large for one message.'
      zh: '若它刚刚启动，请等待一分钟。否则请在它的 protocol-distro.log 中查找 "load snapshot"：注册表可能超过了单条消息的上限。'
longCollection:
  title: {en: '{nodes} was paused by garbage collection', zh: '{nodes} 因垃圾回收而停顿'}
  text:
    en: 'A collection stopped {nodes} for {stall}. The collector had enough CPU time, and the heap did not stay full.'
    zh: '一次垃圾回收使 {nodes} 停顿了 {stall}。回收线程的 CPU 充足，堆也没有持续占满。'
  advice:
    - en: 'See in nacos_gc.log of {nodes} what started the collection. G1 has shorter pauses, but -XX:+UseG1GC must replace -XX:+UseConcMarkSweepGC and the other CMS options, or Java does not start.'
      zh: '请在 {nodes} 的 nacos_gc.log 中查看这次回收的起因。G1 的停顿更短，但必须用 -XX:+UseG1GC 替换 -XX:+UseConcMarkSweepGC 及其他 CMS 参数，否则 Java 无法启动。'
  many: paused
  manyAdvice: paused
cpu:
  title: {en: '{nodes} probably got too little CPU', zh: '{nodes} 很可能 CPU 不足'}
  ongoing: {en: '{nodes} probably gets too little CPU', zh: '{nodes} 很可能 CPU 不足'}
  text:
    en: 'For {time} {nodes} kept stalling, for up to {stall}, and its heap was not full. Swapping looks the same.'
    zh: '{nodes} 在 {time} 内反复卡顿，最长 {stall}，但堆内存并未占满。内存换页（swap）的表现与此相同。'
  advice:
    - en: 'Check the CPU limit of {nodes} (nr_throttled in cpu.stat), and the load and swapping of its host (vmstat 1).'
      zh: '请检查 {nodes} 的 CPU 限额（cpu.stat 中的 nr_throttled），以及所在主机的负载和换页（vmstat 1）。'
  many: slow
  manyAdvice: slow
cpuOrHeap:
  title: {en: '{nodes} was slow: it got too little CPU, or its heap was full', zh: '{nodes} 响应缓慢：CPU 不足，或堆已占满'}
  ongoing: {en: '{nodes} is slow: it gets too little CPU, or its heap is full', zh: '{nodes} 响应缓慢：CPU 不足，或堆已占满'}
  text:
    en: 'For {time} {nodes} kept stalling, for up to {stall}. Its nacos_gc.log decides: with a full heap, one full collection follows another.'
    zh: '{nodes} 在 {time} 内反复卡顿，最长 {stall}。可由它的 nacos_gc.log 判定：堆占满时，Full GC 会接连发生。'
  advice:
    - en: 'Add nacos_gc.log of {nodes}. If it has no series of full collections, check the CPU limit and the swapping of the host.'
      zh: '请加入 {nodes} 的 nacos_gc.log。若其中没有接连的 Full GC，请检查 CPU 限额和主机的换页。'
  many: slow
  manyAdvice: slow
  afterwards:
    en: 'Check the CPU limit and the swapping of {nodes}; nacos_gc.log would show whether the heap was full instead.'
    zh: '请检查 {nodes} 的 CPU 限额和内存交换；nacos_gc.log 可以说明是否是堆占满。'
cpuOrEarlierHeap:
  title: cpuOrHeap
  ongoing: cpuOrHeap
  text:
    en: 'For {time} {nodes} kept stalling, for up to {stall}. Its nacos_gc.log would decide, but begins later: Java 8 overwrites it at a restart.'
    zh: '{nodes} 在 {time} 内反复卡顿，最长 {stall}。本可由 nacos_gc.log 判定，但它从卡顿之后才开始：Java 8 重启时会覆盖该日志。'
  advice:
    - en: 'Copy nacos_gc.log of {nodes} before the next restart, because the given one begins after the stall. Your monitoring may still show its heap and CPU at that time.'
      zh: '下次重启前请先复制 {nodes} 的 nacos_gc.log，现有的这份从卡顿之后才开始。监控系统中可能还有当时的堆和 CPU 数据。'
  many: slow
  manyAdvice: slow
heapFull:
  title: {en: 'The heap of {nodes} was full', zh: '{nodes} 的堆已占满'}
  ongoing: {en: 'The heap of {nodes} is full', zh: '{nodes} 的堆已占满'}
  text:
    en: 'Within {time}, {count} full collections freed almost nothing, and {nodes} stood still for up to {stall}.'
    zh: '{time} 内 {count} 次 Full GC 几乎没有释放内存，{nodes} 最长停顿 {stall}。'
  advice:
    - en: 'Restart {nodes} with more heap (JVM_XMX in containers, -Xmx in bin/startup.sh). If it fills up again, a heap dump shows what grows.'
      zh: '请加大 {nodes} 的堆并重启（容器中为 JVM_XMX，或 bin/startup.sh 中的 -Xmx）。若再次占满，可通过堆转储排查哪些对象在增长。'
  many: {en: 'The heaps of {count} nodes were full', zh: '{count} 个节点的堆已占满'}
  manyAdvice: {en: 'Restart them one at a time, with more heap.', zh: '请加大堆，并逐个重启这些节点。'}
  afterwards:
    en: 'Give {nodes} more heap (JVM_XMX in containers, -Xmx in bin/startup.sh). If it fills up again, a heap dump shows what grows.'
    zh: '请调大 {nodes} 的堆（容器中为 JVM_XMX，否则为 bin/startup.sh 中的 -Xmx）。若再次占满，可用堆转储查看是什么在增长。'
outOfMemory:
  title: {en: '{nodes} stalled and ran out of memory', zh: '{nodes} 卡顿并耗尽内存'}
  text:
    en: 'For {time} {nodes} answered late or not at all, and it logged an OutOfMemoryError.'
    zh: '{nodes} 在 {time} 内应答迟缓或没有应答，并记录了 OutOfMemoryError。'
  advice: heapFull
  many: heapFull
  manyAdvice: heapFull
  afterwards: heapFull
outOfFiles:
  title: {en: '{nodes} could not open any more files or connections', zh: '{nodes} 的文件句柄数（含连接）曾达到上限'}
  ongoing: {en: '{nodes} cannot open any more files or connections', zh: '{nodes} 的文件句柄数（含连接）已达上限'}
  text:
    en: 'For {time} {nodes} was at its limit of open files. Each connection counts as a file, so new ones failed.'
    zh: '{nodes} 的文件句柄数达到上限，持续 {time}。每个连接都占用一个文件句柄，因此新连接会失败。'
  advice:
    - en: 'Compare the entries of /proc/PID/fd with /proc/PID/limits on {nodes}. Raise the limit (ulimit -n, LimitNOFILE), or find the client that holds the connections (ss -tn).'
      zh: '请在 {nodes} 上比较 /proc/PID/fd 的数量与 /proc/PID/limits。提高上限（ulimit -n、LimitNOFILE），或找出占用连接的客户端（ss -tn）。'
  many: {en: '{count} nodes could not open any more files or connections', zh: '{count} 个节点打开的文件或连接达到上限'}
  manyAdvice: {en: 'Raise their limits (ulimit -n, LimitNOFILE).', zh: '请提高这些节点的上限（ulimit -n、LimitNOFILE）。'}
  afterwards:
    en: 'Raise the limit of open files on {nodes} (ulimit -n, LimitNOFILE), and look for a client that held many connections.'
    zh: '请调高 {nodes} 的文件句柄上限（ulimit -n、LimitNOFILE），并排查是否有客户端占用了大量连接。'
diskFull:
  title: {en: 'The disk of {nodes} was full', zh: '{nodes} 的磁盘曾被写满'}
  ongoing: {en: 'The disk of {nodes} is full', zh: '{nodes} 的磁盘已满'}
  text:
    en: 'For {time} {nodes} could not write to its disk. Raft stores each offline there, and the logs may lack lines.'
    zh: '{nodes} 在 {time} 内无法写入磁盘。Raft 会把每次下线写到磁盘上，日志也可能缺少内容。'
  advice:
    - en: 'See what is large on {nodes} (du -sh logs/* data/*); usually it is the access log. Free some space, then restart the node.'
      zh: '请查看 {nodes} 上的空间占用（du -sh logs/* data/*），通常是访问日志。腾出空间后重启该节点。'
  many: {en: 'The disks of {count} nodes were full', zh: '{count} 个节点的磁盘已满'}
  manyAdvice: {en: 'Free some space, then restart them one at a time.', zh: '请腾出空间，再逐个重启这些节点。'}
  afterwards: {en: 'Alert on the free disk space of {nodes}, and delete its old access logs regularly.', zh: '请为 {nodes} 的磁盘剩余空间配置告警，并定期清理旧的访问日志。'}
database:
  title: {en: '{nodes} could not reach the database', zh: '{nodes} 曾无法访问数据库'}
  ongoing: {en: '{nodes} cannot reach the database', zh: '{nodes} 无法访问数据库'}
  text:
    en: 'For {time} connections to the database failed. Configurations and users need it; instances do not.'
    zh: '{time} 内到数据库的连接失败。配置和用户依赖数据库，实例不依赖。'
  advice:
    - en: 'Check that the database runs, and test its address (db.url.0) from {nodes}. Do not restart a node while it fails: it would not start.'
      zh: '请确认数据库在运行，并在 {nodes} 上测试其地址（db.url.0）。数据库不可用期间不要重启节点，否则将无法启动。'
  afterwards: {en: 'Find out why the database could not be reached.', zh: '请查明数据库为何无法访问。'}
oldMode:
  title: {en: '{nodes} was in 1.x mode, and listed from its old store', zh: '{nodes} 曾处于 1.x 模式，按旧存储应答'}
  ongoing: {en: '{nodes} is in 1.x mode, and lists from its old store', zh: '{nodes} 处于 1.x 模式，按旧存储应答'}
  text:
    en: 'Once the peers of a node have left that mode, gRPC instances expire in its old store, and their changes do not reach it. This happens when a node starts without its data/ directory.'
    zh: '其他节点已退出该模式，因此 gRPC 实例会在旧存储中过期，其变更也不会写入。节点在没有 data/ 目录的情况下启动时就会如此。'
  advice:
    - en: 'Turn off double writing, which cannot be undone: PUT {if <3}{path:switches}{/}?entry=doubleWriteEnabled&value=false. Keep data/ on a volume, because a start without it brings that mode.'
      zh: '请关闭双写（不可撤销）：PUT {if <3}{path:switches}{/}?entry=doubleWriteEnabled&value=false。请把 data/ 放在持久卷上，缺少它启动就会进入该模式。'
  many: {en: '{count} nodes were in 1.x mode', zh: '{count} 个节点处于 1.x 模式'}
  manyAdvice: {en: 'Set the switch doubleWriteEnabled to false, which cannot be undone.', zh: '请把开关 doubleWriteEnabled 设为 false（不可撤销）。'}
  afterwards: {en: 'Keep data/ of each node on a volume, and leave double writing off.', zh: '请把每个节点的 data/ 放在持久卷上，并保持双写关闭。'}
nameLookup:
  title: {en: '{nodes} could not resolve the names of its peers', zh: '{nodes} 曾无法解析其他节点的主机名'}
  ongoing: {en: '{nodes} cannot resolve the names of its peers', zh: '{nodes} 无法解析其他节点的主机名'}
  text:
    en: 'For {time} its lookups failed, although those nodes ran and reached it. It could send them no changes.'
    zh: '{time} 内该节点域名解析失败，无法向其他节点同步变更。其他节点仍在运行，反向访问正常。'
  advice:
    - en: 'Look up a name from cluster.conf on {nodes} (getent hosts NAME), and check its /etc/resolv.conf and the DNS server.'
      zh: '请在 {nodes} 上解析 cluster.conf 中的主机名（getent hosts NAME），并检查该节点的 /etc/resolv.conf 和 DNS 服务器。'
  many: {en: '{count} nodes could not resolve the names of their peers', zh: '{count} 个节点无法解析其他节点的主机名'}
  manyAdvice: {en: 'Check the DNS server.', zh: '请检查 DNS 服务器。'}
  afterwards: {en: 'Find out why name lookups failed on {nodes} (/etc/resolv.conf, the DNS server).', zh: '请查明 {nodes} 上的主机名解析为何失败（/etc/resolv.conf、DNS 服务器）。'}
clientsCut:
  title: {en: 'The clients could not reach {nodes}', zh: '客户端曾无法访问 {nodes}'}
  ongoing: {en: 'The clients cannot reach {nodes}', zh: '客户端无法访问 {nodes}'}
  text:
    en: '{count} gRPC clients fell silent together, and were dropped with their instances. The way to port {port} was blocked, or their hosts were gone.'
    zh: '{count} 个 gRPC 客户端同时失联，Nacos 移除了这些客户端及其实例。通往 {port} 端口的网络不通，或客户端主机已不可用。'
  advice:
    - en: 'Test port {port} from the host of a client (nc -vz), and check the firewall and any load balancer on the way.'
      zh: '请在客户端所在主机上测试 {port} 端口（nc -vz），并检查链路上的防火墙和负载均衡。'
  afterwards: {en: 'Find the changes to firewalls or load balancers for port {port}.', zh: '请查找涉及 {port} 端口的防火墙或负载均衡器变更。'}
allClientsCut:
  title: {en: 'The clients could not reach any node', zh: '客户端曾无法访问任何节点'}
  ongoing: {en: 'The clients cannot reach any node', zh: '客户端无法访问任何节点'}
  text: clientsCut
  advice: clientsCut
  afterwards: clientsCut
instancesVanished:
  title: {en: '{count} of {detail} instances had vanished from all nodes', zh: '{detail} 个实例中曾有 {count} 个从所有节点上消失'}
  ongoing: {en: '{count} of {detail} instances have vanished from all nodes', zh: '{detail} 个实例中有 {count} 个从所有节点上消失'}
  text:
    en: 'The answers do not show why. The clients may have lost the way to port {port}, or their applications or hosts have stopped.'
    zh: '节点的应答看不出原因。可能是客户端通往 {port} 端口的网络不通，也可能是它们的应用或主机已停止。'
  advice: clientsCut
instancesStayedAway:
  title:
    en: '{count} of {detail} instances did not come back within a day, so the smaller registry now counts as intended'
    zh: '{detail} 个实例中有 {count} 个在一天内没有恢复，此后按较小的注册表规模视为正常'
  text: instancesVanished
  advice: clientsCut
linkByAnswers:
  title: link
  text:
    en: 'The member reports between {nodes} failed, while the other nodes reached both. The answers do not show which end is at fault.'
    zh: '{nodes} 之间的成员上报失败，而其他节点能访问这两个节点。从应答看不出是哪一端的问题。'
  advice: link
  many: link
  manyAdvice: link
outboundByAnswers:
  title: outboundBlocked
  ongoing: outboundBlocked
  text:
    en: 'The member reports of {nodes} to them failed, while theirs arrived. Its outbound rules, its routes or its name lookups may be at fault.'
    zh: '{nodes} 发往这些节点的成员上报失败，而对方的上报能够送达。问题可能出在它的出站规则、路由或域名解析。'
  advice: outboundBlocked
  many: cutOff
  manyAdvice: cutOff
splitByAnswers:
  title: split
  ongoing: split
  text:
    en: 'The member reports between {nodes} and {others} failed. The two sides got no changes of each other.'
    zh: '{nodes} 与 {others} 之间的成员上报失败，两侧收不到对方的变更。'
  advice: split
majoritySilent:
  title: majorityLost
  ongoing: majorityLost
  text:
    en: 'Too few members answered to elect a Raft leader. An offline, an online and a change of weight need one; ephemeral instances can register without.'
    zh: '有应答的成员太少，无法选出 Raft Leader。下线、上线和修改权重都依赖 Leader；临时实例的注册不受影响。'
  advice: majorityLost
majorityLost:
  title: {en: 'The majority was down ({nodes}), so no offline worked', zh: '多数节点（{nodes}）曾不可用，下线无法生效'}
  ongoing: {en: 'The majority is down ({nodes}), so no offline works', zh: '多数节点（{nodes}）不可用，下线无法生效'}
  text:
    en: 'For {time} too few nodes ran to elect a Raft leader. An offline, an online and a change of weight need one; ephemeral instances can register without.'
    zh: '{time} 内运行的节点太少，无法选出 Raft Leader。下线、上线和修改权重都依赖 Leader；临时实例的注册不受影响。'
  advice:
    - en: 'Keep more than half of the members running, and repeat any offline that failed while they were not.'
      zh: '请保持半数以上的成员在运行，并重新执行在此期间失败的下线操作。'
  afterwards: {en: 'Find out why {nodes} were down together, and keep more than half of the members running.', zh: '请查明 {nodes} 为何同时停机，并始终保持半数以上的成员运行。'}
majorityApart:
  title: {en: 'Raft had no majority: {nodes} were down or could not reach each other', zh: 'Raft 曾凑不齐多数：{nodes} 停机或互相不可达'}
  ongoing: {en: 'Raft has no majority: {nodes} are down or cannot reach each other', zh: 'Raft 凑不齐多数：{nodes} 停机或互相不可达'}
  text:
    en: 'For {time} the running nodes that reached each other were too few to elect a leader. An offline, an online and a change of weight need one.'
    zh: '{time} 内运行中且互通的节点太少，无法选出 Leader。下线、上线和修改权重都依赖 Leader。'
  advice:
    - en: 'Bring back the node that is down, or repair the network between the others. Then repeat any offline that failed.'
      zh: '请恢复已停机的节点，或修复其余节点之间的网络，然后重新执行失败的下线操作。'
  afterwards: {en: 'Find out why the network failed while a node was down.', zh: '请查明为何在有节点停机期间网络也出现了故障。'}
split:
  title: {en: '{nodes} were cut off from the majority', zh: '{nodes} 与多数节点的网络中断'}
  ongoing: {en: '{nodes} are cut off from the majority', zh: '{nodes} 与多数节点的网络中断'}
  text:
    en: 'For {time} {nodes} kept running, but reached none of {others}. The two sides got no changes of each other, and an offline worked only on the larger one.'
    zh: '{time} 内 {nodes} 仍在运行，但与 {others} 互相不可达。两侧收不到对方的变更，下线只在多数派一侧生效。'
  advice:
    - en: 'Check the network between the two groups, such as the link between their zones.'
      zh: '请检查两组节点之间的网络，例如可用区之间的链路。'
  afterwards:
    en: 'Find out why the network between {nodes} and the other nodes failed, such as the link between their zones.'
    zh: '请查明 {nodes} 与其他节点之间的网络（如可用区之间的链路）为何中断。'
splitWithoutMajority:
  title: {en: 'The cluster was split: {nodes} could not reach {others}', zh: '集群曾分裂：{nodes} 无法访问 {others}'}
  ongoing: {en: 'The cluster is split: {nodes} cannot reach {others}', zh: '集群已分裂：{nodes} 无法访问 {others}'}
  text:
    en: 'For {time} the groups kept running, but got no changes of each other. An offline works only in a group that has more than half of all members.'
    zh: '{time} 内各组仍在运行，但收不到对方的变更。只有拥有半数以上成员的一组才能完成下线。'
  advice: split
  afterwards: split
splitOrPort:
  title:
    en: '{nodes} were cut off from {others}, or only port {port} was closed'
    zh: '{nodes} 与 {others} 的网络中断，或只是 {port} 端口不通'
  ongoing:
    en: '{nodes} are cut off from {others}, or only port {port} is closed'
    zh: '{nodes} 与 {others} 的网络中断，或只是 {port} 端口不通'
  text:
    en: 'The member reports between the two groups failed. Their alipay-jraft.log decides: in a split, the smaller group also loses its raft leader within half a minute.'
    zh: '两组节点之间的成员上报失败。可由它们的 alipay-jraft.log 判定：若是网络中断，较小的一组还会在半分钟内失去 Raft Leader。'
  advice: cutOffOrPort
  afterwards: cutOffOrPort
oneWay:
  title: {en: '{others} could not connect to {nodes}, although it reached them', zh: '{others} 曾无法连接 {nodes}，反向正常'}
  ongoing: {en: '{others} cannot connect to {nodes}, although it reaches them', zh: '{others} 无法连接 {nodes}，反向正常'}
  text:
    en: 'For {time} requests to {nodes} failed, and its own worked. It kept running, but got no changes from the other nodes.'
    zh: '{time} 内发往 {nodes} 的请求失败，反向正常。该节点仍在运行，但收不到其他节点的变更。'
  advice:
    - en: 'Check the inbound rules of {nodes}: its firewall, security group or network policy.'
      zh: '请检查 {nodes} 的入站规则：防火墙、安全组或网络策略。'
  many: cutOff
  manyAdvice: cutOff
  afterwards: inboundBlocked
outboundBlocked:
  title: {en: '{nodes} could not connect to {others}, although they reached it', zh: '{nodes} 曾无法连接 {others}，而它们能访问它'}
  ongoing: {en: '{nodes} cannot connect to {others}, although they reach it', zh: '{nodes} 无法连接 {others}，而它们能访问它'}
  text:
    en: 'For {time} the requests of {nodes} failed, and those to it worked. The other nodes got no changes from it.'
    zh: '{time} 内 {nodes} 发出的请求失败，而发往它的请求正常。其他节点收不到它的变更。'
  advice:
    - en: 'Check the outbound rules and the routes of {nodes}.'
      zh: '请检查 {nodes} 的出站规则和路由。'
  many: cutOff
  manyAdvice: cutOff
  afterwards: inboundBlocked
lossy:
  title:
    en: 'The network {nodes|of|between} {nodes} was unreliable, and lost messages'
    zh: '{nodes} 的网络曾不稳定，有消息丢失'
  ongoing:
    en: 'The network {nodes|of|between} {nodes} is unreliable, and loses messages'
    zh: '{nodes} 的网络不稳定，丢失消息'
  text:
    en: 'For {time} requests failed again and again, while others succeeded. Changes arrived late.'
    zh: '{time} 内请求时而失败、时而成功，导致变更同步延迟。'
  advice:
    - en: 'Measure the packet loss of {nodes} (mtr), and check its interface (ip -s link) and connection tracking table.'
      zh: '请测量 {nodes} 的丢包率（mtr），并检查网卡（ip -s link）和连接跟踪表。'
  many: {en: 'The network of {count} nodes was unreliable', zh: '{count} 个节点的网络不稳定'}
  manyAdvice: {en: 'Measure the packet loss between them (mtr).', zh: '请测量这些节点之间的丢包率（mtr）。'}
  afterwards:
    en: 'Find out why the network {nodes|of|between} {nodes} lost messages (interface errors, connection tracking table).'
    zh: '请查明 {nodes} 的网络为何丢包（网卡错误、连接跟踪表）。'
slowLink:
  title:
    en: 'The network {nodes|of|between} {nodes} was slow'
    zh: '{nodes} 的网络曾有高延迟'
  ongoing:
    en: 'The network {nodes|of|between} {nodes} is slow'
    zh: '{nodes} 的网络延迟很高'
  text:
    en: 'Every sync took long, up to {longest}, and for {time} requests timed out. Changes arrived late.'
    zh: '每次同步都很慢（最长 {longest}），{time} 内请求超时，变更延迟到达。'
  advice:
    - en: 'Measure the latency of the network {nodes|of|between} {nodes} (ping), and check its route and bandwidth.'
      zh: '请测量 {nodes} 的网络延迟（ping），并检查路由和带宽。'
  many: unreliable
  manyAdvice: unreliable
  afterwards: {en: 'Find out why the network {nodes|of|between} {nodes} was slow (route, bandwidth).', zh: '请查明 {nodes} 的网络为何变慢（路由、带宽）。'}
repeatedCuts:
  title:
    en: 'The network {nodes|of|between} {nodes} was cut repeatedly'
    zh: '{nodes} 的网络曾反复中断'
  ongoing:
    en: 'The network {nodes|of|between} {nodes} is cut repeatedly'
    zh: '{nodes} 的网络反复中断'
  text:
    en: 'Within {time} all requests failed several times for a while. In between, every sync was prompt.'
    zh: '{time} 内请求多次全部失败；其间的同步都很及时。'
  advice:
    - en: 'Look for an interface that goes down and up on {nodes} (dmesg -T), and for routes or firewall rules that are reloaded.'
      zh: '请检查 {nodes} 的网卡是否反复断开（dmesg -T），以及路由或防火墙规则是否被反复加载。'
  many: unreliable
  manyAdvice: unreliable
unreliable:
  title:
    en: 'The network {nodes|of|between} {nodes} was unreliable'
    zh: '{nodes} 的网络曾不稳定'
  ongoing:
    en: 'The network {nodes|of|between} {nodes} is unreliable'
    zh: '{nodes} 的网络不稳定'
  text:
    en: 'For {time} requests failed again and again, while others succeeded. Only the times of more syncs, in protocol-distro.log, would show why.'
    zh: '{time} 内请求反复失败，其间也有成功。需要 protocol-distro.log 中更多的同步耗时才能判断原因。'
  advice:
    - en: 'Measure the connection of {nodes} for some minutes (mtr), and check its interface (ip -s link).'
      zh: '请持续几分钟测量 {nodes} 的连接质量（mtr），并检查网卡（ip -s link）。'
  many:
    en: 'The network of {count} nodes was unreliable'
    zh: '{count} 个节点的网络不稳定'
  manyAdvice:
    en: 'Measure the connections between them (mtr).'
    zh: '请测量这些节点之间的连接质量（mtr）。'
  afterwards: {en: 'Find out why the network {nodes|of|between} {nodes} was unreliable.', zh: '请查明 {nodes} 的网络为何不稳定。'}
unreliableOrSlow:
  title:
    en: 'The network of {nodes} was unreliable, or the node was slow'
    zh: '{nodes} 的网络曾不稳定，或节点响应缓慢'
  ongoing:
    en: 'The network of {nodes} is unreliable, or the node is slow'
    zh: '{nodes} 的网络不稳定，或节点响应缓慢'
  text:
    en: 'For {time} requests failed again and again, while others succeeded. Its {detail} decides: a slow node writes its regular lines late.'
    zh: '{time} 内请求反复失败，其间也有成功。其 {detail} 可以判定：缓慢的节点会推迟写出定时日志。'
  advice:
    - en: 'Add {detail} of {nodes}, or measure its connection (mtr) and the load of its host (vmstat 1).'
      zh: '请加入 {nodes} 的 {detail}，或测量其连接质量（mtr）和主机负载（vmstat 1）。'
  many: unreliable
  manyAdvice: unreliable
  afterwards: cutOffOrSlow
cutOffOrSlow:
  title:
    en: '{nodes} was cut off from {others}, or was too slow to answer'
    zh: '{nodes} 与 {others} 的网络中断，或响应过慢'
  ongoing:
    en: '{nodes} is cut off from {others}, or is too slow to answer'
    zh: '{nodes} 与 {others} 的网络中断，或响应过慢'
  text:
    en: 'For {time} the requests between them failed. Its {detail} decides: a slow node writes its regular lines late.'
    zh: '{time} 内它们之间的请求失败。其 {detail} 可以判定：缓慢的节点会推迟写出定时日志。'
  advice:
    - en: 'Add {detail} of {nodes}, or test its ports from another node (nc -vz) and check the load of its host (vmstat 1).'
      zh: '请加入 {nodes} 的 {detail}，或从其他节点测试其端口（nc -vz）并检查主机负载（vmstat 1）。'
  many: pausedOrUnreached
  manyAdvice: pausedOrUnreached
  afterwards:
    en: 'Find out whether the network of {nodes} failed or its host was overloaded; its {detail} would show which.'
    zh: '请查明是 {nodes} 的网络故障还是其主机过载；可查看其 {detail} 来判断。'
pausedOrUnreached:
  title:
    en: '{nodes} was paused, or nobody reached it'
    zh: '{nodes} 曾暂停运行，或无法被访问'
  ongoing:
    en: '{nodes} does not run, or nobody reaches it'
    zh: '{nodes} 没有运行，或无法被访问'
  text:
    en: 'For {time} {nodes} did not answer the other nodes. Its {detail} decides: a node that runs keeps writing its regular lines.'
    zh: '{time} 内 {nodes} 没有应答其他节点。其 {detail} 可以判定：运行中的节点会持续写出定时日志。'
  advice: cutOffOrSlow
  many:
    en: '{count} nodes did not answer their peers'
    zh: '{count} 个节点没有应答其他节点'
  manyAdvice:
    en: 'Add all their logs, or check their hosts and their network.'
    zh: '请加入这些节点的全部日志，或检查其主机和网络。'
  afterwards: cutOffOrSlow
oneWayOrPort:
  title: oneWay
  ongoing: oneWay
  text:
    en: 'For {time} requests to {nodes} failed, and its own worked. Its alipay-jraft.log decides whether all its ports were blocked, or only {port}.'
    zh: '{time} 内发往 {nodes} 的请求失败，它发出的请求正常。其 alipay-jraft.log 可以判定是所有端口不通，还是只有 {port}。'
  advice: oneWay
  many: cutOff
  manyAdvice: cutOff
  afterwards: inboundBlocked
host:
  title:
    en: '{nodes} were paused together, probably by their host'
    zh: '{nodes} 同时停顿，原因很可能在宿主机'
  text:
    en: 'They stopped and resumed at the same moments, {time} apart, without a restart. So the cause is something that they share.'
    zh: '这些节点同时停止、同时恢复，历时 {time}，其间没有重启，因此原因在它们共用的部分。'
  advice:
    - en: 'Check the host or the storage that {nodes} share for a snapshot, a migration or swapping, and spread the nodes over several hosts.'
      zh: '请检查 {nodes} 共用的宿主机或存储当时是否有快照、迁移或换页，并把节点分散到多台宿主机。'
downOrShutDown:
  title: restarted
  text:
    en: '{nodes} stopped, and was up again {time} later. Its {detail} decides whether it was shut down or crashed.'
    zh: '{nodes} 停止，{time} 后重新启动完成。其 {detail} 可以判定是正常关闭还是崩溃。'
  advice: restartedByAnswers
  many: restarted
startedFirst:
  title:
    en: '{nodes} was started before {peers}'
    zh: '{nodes} 早于 {peers} 启动'
  text:
    en: 'Its member reports failed for {time} after its start, and then no more. That is normal when nodes are started one after another.'
    zh: '它启动后的 {time} 内成员上报失败，之后不再失败。节点依次启动时这是正常现象。'
startedLater:
  title:
    en: '{nodes} was started after its peers'
    zh: '{nodes} 晚于其他节点启动'
  text:
    en: 'The nodes that were started first missed it for {time}, until it was up.'
    zh: '先启动的节点有 {time} 联系不上它，直到它启动完成。'
  many:
    en: '{count} nodes were started after their peers'
    zh: '{count} 个节点晚于其他节点启动'
longCollectionOfG1:
  title: longCollection
  text: longCollection
  advice:
    - en: 'See in nacos_gc.log of {nodes} what started the collection. It already uses G1: give it more heap, and remove -Xmn, which keeps G1 from limiting its pauses.'
      zh: '请在 {nodes} 的 nacos_gc.log 中查看回收的起因。它已在使用 G1：请加大堆，并去掉 -Xmn，该选项使 G1 无法控制停顿时间。'
  many: paused
  manyAdvice: paused
longCollectionOfParallel:
  title: longCollection
  text: longCollection
  advice:
    - en: 'See in nacos_gc.log of {nodes} what started the collection. It uses the parallel collector; G1 has shorter pauses (-XX:+UseG1GC, in place of any -XX:+UseParallelGC).'
      zh: '请在 {nodes} 的 nacos_gc.log 中查看回收的起因。它使用 Parallel 收集器；G1 的停顿更短（用 -XX:+UseG1GC 替换可能存在的 -XX:+UseParallelGC）。'
  many: paused
  manyAdvice: paused
unidentified:
  title: {en: '{nodes} had trouble: cause not identified', zh: '{nodes} 出现异常：原因未能确定'}
  ongoing: {en: '{nodes} {nodes|has|have} trouble: cause not identified', zh: '{nodes} 出现异常：原因未能确定'}
  text: {en: 'Observed within {time}: {observed}.', zh: '{time} 内观察到：{observed}。'}
