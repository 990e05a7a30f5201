# Texts for instances and services that are still wrong when the logs end.

Facts.UnresolvedIssue.Situation:
  apiGone:
    en: '{subject} is still online on {nodes}: {node} no longer has this API ({status}), so nothing was done.'
    zh: '{subject} 在{nodes}上仍在线：{node} 已没有该接口（{status}），操作没有执行。'
  failed:
    en: '{subject} is still online on {nodes}: the request to {node} to take it offline or remove it failed ({status}).'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的操作失败（{status}）。'
  offlineFailed:
    en: '{subject} is still online on {nodes}: the request to {node} to take it offline failed ({status}).'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的操作失败（{status}）。'
  apiGoneAndUnknown:
    en: '{subject} may still be online: {node} no longer has the API that was called ({status}).'
    zh: '{subject} 可能仍在线：{node} 已没有所调用的接口（{status}）。'
  failedAndUnknown:
    en: '{subject} may still be online: the request to {node} failed ({status}), and the logs do not show its state.'
    zh: '{subject} 可能仍在线：发往 {node} 的请求失败（{status}），日志无法说明其当前状态。'
  unknown:
    en: '{subject} may still be online on {nodes}. It was online after the request to {node}, and later lines do not show its state.'
    zh: '{subject} 在{nodes}上可能仍在线：经 {node} 操作后它曾在线，之后的日志无法说明其状态。'
  click:
    en: 'A click in the console of {node} failed ({status}). The log does not name the instance.'
    zh: '{node} 控制台上的一次操作失败（{status}），日志没有指明实例。'
  clickOnService:
    en: 'A click on an instance of {service} failed in the console of {node} ({status}). The log does not name the instance.'
    zh: '{node} 控制台上对 {service} 某个实例的操作失败（{status}），日志没有指明实例。'
  clickOnOne:
    en: 'A click in the console of {node} failed ({status}). It was probably meant for {candidates}, which is still online.'
    zh: '{node} 控制台上的一次操作失败（{status}），目标很可能是 {candidates}，该实例仍在线。'
  clickOnOneOf:
    en: 'A click in the console of {node} failed ({status}). It was meant for one of {candidates}. They are still online.'
    zh: '{node} 控制台上的一次操作失败（{status}），目标是 {candidates} 之一，这些实例仍在线。'
  clickRetried:
    en: 'A click on an instance of {service} failed in the console of {node} ({status}). The same sender then made another change, but no line shows that it was to this instance.'
    zh: '{node} 控制台上对 {service} 某个实例的操作失败（{status}）。同一来源随后又做了一次变更，但日志没有表明它针对的是该实例。'
  offlineWithoutEffect:
    en: '{subject} is still online on {nodes}: the offline request to {node} had no effect.'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的下线没有生效。'
  removalWithoutEffect:
    en: '{subject} is still online on {nodes}: {node} returned 200 for the removal, but removed nothing.'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的删除返回 200，但没有生效。'
  offlineNotApplied:
    en: '{subject} is still online on {nodes}, which {nodes|has|have} not applied the offline.'
    zh: '{subject} 在 {nodes} 上仍在线：下线尚未在相应节点生效。'
  removalNotApplied:
    en: '{subject} is still online on {nodes}, which {nodes|has|have} not applied its removal.'
    zh: '{subject} 在 {nodes} 上仍在线：注销尚未在那里生效。'
  heldTwice:
    en: '{subject} has deregistered, but is still online on {nodes}: it had reconnected when {failed} failed, and its earlier connection is still held.'
    zh: '{subject} 已注销，但在 {nodes} 上仍在线：该实例在 {failed} 故障时重连过，旧连接尚未清除。'
  nothingRemoved:
    en: '{subject} may still be online: {node} returned 200 for the removal, but removed nothing. An HTTP DELETE cannot remove the instance of a gRPC client.'
    zh: '{subject} 可能仍在线：经 {node} 的删除返回 200，但没有删除任何实例。HTTP DELETE 无法删除 gRPC 客户端的实例。'
  changeNotSeen:
    en: '{subject} may still be online on {nodes}. The request to {node} succeeded, but the logs of {nodes} do not show the change.'
    zh: '{subject} 在 {nodes} 上可能仍在线：经 {node} 的请求已成功，但 {nodes} 的日志中没有该变更。'
  clickNotApplied:
    en: 'An instance of {service} is still online on {nodes}, which {nodes|has|have} not applied its offline. The log does not name the instance.'
    zh: '{service} 的一个实例在 {nodes} 上仍在线：下线尚未在相应节点生效。日志没有指明实例。'
  clickNotSeen:
    en: 'An instance of {service} was taken offline, but the logs of {nodes} do not show the change.'
    zh: '{service} 的一个实例已下线，但 {nodes} 的日志中没有该变更。'
  updated:
    en: '{subject} was offline and is online again on {nodes}. {who} changed another field, such as its weight, and left out enabled, which defaults to true.'
    zh: '{subject} 原已下线，在{nodes}上重新上线：{who} 修改了它的其他属性（如权重），请求没有带 enabled，其默认值为 true。'
  otherCluster:
    en: '{subject} is still online on {nodes}: the offline through {node} did not name its Nacos cluster.'
    zh: '{subject} 在{nodes}上仍然在线：经 {node} 的下线请求没有指定它所在的 Nacos 集群。'
  twin:
    en: '{subject} is still listed on {nodes}. It was registered as both a persistent and an ephemeral instance, and the request through {node} changed only one.'
    zh: '{subject} 仍在{nodes}的列表中：它同时注册为持久实例和临时实例，而经 {node} 的请求只作用于其中一个。'
  otherKind:
    en: '{subject} is still registered on {nodes}: the removal through {node} did not match it. One is ephemeral, the other is persistent.'
    zh: '{subject} 在{nodes}上仍处于注册状态：经 {node} 的注销请求针对临时实例，而它是持久实例，或相反。'
  deregistrationUndone:
    en: '{subject} deregistered through {node} but is online again on {nodes}: a node that had missed the change brought it back.'
    zh: '{subject} 经 {node} 注销后在{nodes}上重新上线：未收到注销的节点把它带了回来。'
  undone:
    en: '{subject} was {removal} through {node} but is online again on {nodes}. Nobody put it online.'
    zh: '{subject} 经 {node} {removal}后在{nodes}上重新上线，但无人执行过上线。'
  maybeUndone:
    en: '{subject} was {removal} through {node} and is possibly online again on {nodes}.'
    zh: '{subject} 经 {node} {removal}后，可能已在{nodes}上重新上线。'
  deletedAndBack:
    en: '{subject} was deleted through {node} but is online again on {nodes}: its client still runs and registered it again.'
    zh: '{subject} 经 {node} 删除后在{nodes}上重新上线：其客户端仍在运行，又发起了注册。'
  registeredAgain:
    en: '{subject} was taken offline through {node} but is online again on {nodes}. Its client registered it again, and the offline state was lost.'
    zh: '{subject} 经 {node} 下线后在{nodes}上重新上线：其客户端重新注册，下线状态已丢失。'
  takenOffline:
    en: '{service} has no instance online: {hidden} {hidden|is|are} registered but offline.'
    zh: '{service} 没有在线实例：已注册的 {hidden} 个实例都处于下线状态。'
  deregistered:
    en: '{service} has no instances left: a request removed the last one.'
    zh: '{service} 已没有实例：最后一个实例被请求移除。'
  lost:
    en: '{service} has no instances left: its clients sent no heartbeats or lost their connections.'
    zh: '{service} 已没有实例：其客户端停止发送心跳或断开了连接。'
  moved:
    en: '{service} has no instances left in the namespace {from}: it is now registered in the namespace {to}.'
    zh: '{service} 在命名空间 {from} 中已没有实例：现在注册在命名空间 {to} 中。'
  vanished:
    en: '{service} has no instances left. The logs do not say why the last one left.'
    zh: '{service} 已没有实例，日志没有说明最后一个实例离开的原因。'

# Tasks are joined by these ids, so two steps should not say the same.
Remedy.Step:
  retryWithV3: {en: 'Try again with the v3 API.', zh: '请使用 v3 接口重新执行。'}
  retry: {en: 'Try again.', zh: '请重新执行该操作。'}
  checkThenRetry: {en: 'Check it in the console, and try again if it is online.', zh: '请在控制台确认；若仍在线，请重试。'}
  checkConsole: {en: 'Check it in the console of {nodes}.', zh: '请在{nodes}的控制台确认。'}
  askSender: {en: 'Ask the user at {who} whether the change was applied.', zh: '请向 {who} 上的操作者确认变更是否已生效。'}
  retryIfMeant: {en: 'If it should be offline, try again.', zh: '若它应当下线，请重试。'}
  retryIfOneWasMeant: {en: 'If one of them should be offline, try again.', zh: '若其中某个应当下线，请重试。'}
  offlineAgain: {en: 'Take it offline again.', zh: '请再次下线。'}
  offlineOrStop: {en: 'Take it offline in the console, and only then stop its client.', zh: '请在控制台将其下线，之后再停止其客户端。'}
  keepRunningAndRetry:
    en: 'It may still get calls, so keep it running if you can. {if cluster}Check the connections to {nodes}, then repeat the request through another node.{/}{if standalone}Repeat the request.{/}'
    zh: '它可能仍被调用，请尽量保持其运行。{if cluster}请检查通往 {nodes} 的连接，然后经其他节点重试。{/}{if standalone}请重试该请求。{/}'
  offlineOldCopy: {en: 'Take the instance offline, so that consumers stop calling it.', zh: '请将该实例下线，以免消费者继续调用。'}
  checkThenOffline:
    en: 'If the console lists it, take it offline there, and only then stop its client.'
    zh: '若控制台仍显示该实例，请在控制台下线，之后再停止其客户端。'
  checkBeforeStop: {en: 'Check it in the console of {nodes} before you stop it.', zh: '停止它之前，请在 {nodes} 的控制台确认。'}
  offlineAgainIfUnwanted: {en: 'If it must not get traffic, take it offline again.', zh: '若该实例不应接收流量，请再次下线。'}
  retryWithCluster: {en: 'Repeat the request with its clusterName.', zh: '请加上它的 clusterName 重新发送请求。'}
  retryOtherKind: {en: 'Repeat the request with the other value of ephemeral.', zh: '请使用另一个 ephemeral 取值重新发送请求。'}
  removeOwnKind:
    en: 'If it no longer runs, remove it with the same ephemeral=true or false that it registered with.'
    zh: '若它已不再运行，请使用与注册时相同的 ephemeral 参数重新注销。'
  deregisterAgain:
    en: 'If it is still there when the nodes agree again, deregister it again.'
    zh: '各节点恢复一致后，若实例仍在，请再次注销。'
  checkEachList:
    en: '{if cluster}Check the list of each node, and take it offline again if one has it.{/}{if standalone}Check the list, and take it offline again if it is there.{/}'
    zh: '请检查{if cluster}每个节点的{/}列表，若仍有该实例，请再次下线。'
  offlineInstead: {en: 'Take it offline instead of deleting it, and only then stop its client.', zh: '请改用下线而不是删除，之后再停止其客户端。'}
  putOnline:
    en: 'Put at least one of its instances online; "nacoscope status" lists them.'
    zh: '请至少将一个实例上线；可用“nacoscope status”查看实例列表。'
  start: {en: 'If it should run, start it.', zh: '若该服务需要运行，请启动其实例。'}
  alignNamespace:
    en: 'If any client still asks in {from}, it finds no instance: give it the same namespace as the service.'
    zh: '若仍有客户端在 {from} 中查询，它会找不到实例：请让它与该服务使用相同的命名空间。'
  retryElsewhere: {en: 'Try again through {through}.', zh: '请经 {through} 重试。'}
  stopNow:
    en: 'It is ephemeral, so it can be stopped now, in an orderly way. Calls can then fail until consumers refresh their cache.'
    zh: '它是临时实例，现在可以正常停止。消费者刷新缓存之前，调用仍可能失败。'
  awaitNode:
    en: 'It may still get calls, so keep it running if you can. Fix {blocked}; the change then arrives by itself.'
    zh: '该实例可能仍有流量，请尽量保持其运行。请先恢复 {blocked}，之后变更会自动同步。'
  awaitRaft:
    en: 'Do not stop it yet. {blocked} {blocked|has|have} lost the raft leader: check the raft port (7848 by default) between the nodes. If that was closed, the change then arrives by itself.'
    zh: '暂时不要停止它。{blocked} 已失去 Raft Leader：请检查节点之间的 Raft 端口（默认 7848）。若是端口不通，放通后变更会自动到达。'
  awaitRepair:
    en: 'It may still get calls, so keep it running if you can. Waiting does not help: repair {blocked} first, then check again.'
    zh: '它可能仍被调用，请尽量保持其运行。等待无济于事：请先修复 {blocked}，再重新检查。'
  findCause:
    en: 'It may still get calls. If the lists still differ after a few seconds, check the connections between the nodes (by default ports 8848, 7848 and, from 2.0 on, 9849), and run nacoscope on the logs of all nodes.'
    zh: '它可能仍被调用。若几秒后列表仍不一致，请检查节点之间的连接（默认端口 8848、7848，2.0 起还有 9849），并用 nacoscope 分析所有节点的日志。'
  askTogether:
    en: 'These states are from different times, so the instance may have changed in between. Ask all nodes for their lists within a few seconds.'
    zh: '这些状态来自不同时间，实例可能在此期间发生了变化。请在几秒内查询所有节点的列表。'
  checkRealHealth:
    en: 'The console shows their real health. Start or remove the unhealthy instances, or lower protectThreshold.'
    zh: '控制台可查看其真实健康状态。请启动或删除不健康的实例，或调低 protectThreshold。'
  enableInstance:
    en: 'Unless that is intended, put an instance online in the console, or with enabled=true.'
    zh: '若非有意如此，请在控制台或用 enabled=true 将实例上线。'
  raiseWeight:
    en: 'Unless that is intended, set a weight above 0 in the console, and check the weight with which the provider registers.'
    zh: '若非有意如此，请在控制台把权重设为大于 0，并检查提供者注册时使用的权重。'
  checkProbe:
    en: 'Nacos itself checks the health of a persistent instance: check that the provider runs, and that the nodes can reach its port.'
    zh: '持久化实例的健康状态由 Nacos 主动探测：请确认提供者正在运行，且各节点能访问其端口。'
  checkHeartbeats:
    en: 'Check that the provider runs, and look for failed heartbeats in its naming.log.'
    zh: '请确认提供者正在运行，并在其 naming.log 中查找失败的心跳。'
  compareNames:
    en: 'Check that the provider runs, and registers with the namespace id, group and cluster of the request. The console also shows offline instances.'
    zh: '请确认提供者正在运行，且注册所用的命名空间 ID、分组和集群与该请求一致。控制台还会显示已下线的实例。'
  stopOrDisable:
    en: 'Stop the application, or take the instance offline with enabled=false. Then check the list of each node.'
    zh: '请停止该应用，或用 enabled=false 将实例下线，然后检查每个节点的列表。'
  compareLists:
    en: 'Ask each node for its list, and give the commands with their output to nacoscope.'
    zh: '请查询每个节点的列表，并把命令和输出一起交给 nacoscope。'
