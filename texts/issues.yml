# Texts for instances and services that are still wrong when the logs end. `ReportBuilder` fills the placeholders.

apiGone:
  text:
    en: '{subject} is still online on {nodes}: {node} no longer has this API ({status}), so nothing was done.'
    zh: '{subject} 在{nodes}上仍在线：{node} 已没有该接口（{status}），操作没有执行。'
  advice:
    - {en: 'Try again with the v3 API.', zh: '请使用 v3 接口重新执行。'}
failed:
  text:
    en: '{subject} is still online on {nodes}: the request to {node} to take it offline or remove it failed ({status}).'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的操作失败（{status}）。'
  advice:
    - {en: 'Try again.', zh: '请重新执行该操作。'}
offlineFailed:
  text:
    en: '{subject} is still online on {nodes}: the request to {node} to take it offline failed ({status}).'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的操作失败（{status}）。'
  advice:
    - {en: 'Try again.', zh: '请重新执行该操作。'}
apiGoneAndUnknown:
  text:
    en: '{subject} may still be online: {node} no longer has the API that was called ({status}).'
    zh: '{subject} 可能仍在线：{node} 已没有所调用的接口（{status}）。'
  advice: apiGone
failedAndUnknown:
  text:
    en: '{subject} may still be online: the request to {node} failed ({status}), and the logs do not show its state.'
    zh: '{subject} 可能仍在线：发往 {node} 的请求失败（{status}），日志无法说明其当前状态。'
  advice:
    - {en: 'Check it in the console, and try again if it is online.', zh: '请在控制台确认；若仍在线，请重试。'}
unknown:
  text:
    en: '{subject} may still be online on {nodes}: it was online after the request to {node}, and later lines do not show its state.'
    zh: '{subject} 在{nodes}上可能仍在线：经 {node} 操作后它曾在线，之后的日志无法说明其状态。'
  advice:
    - {en: 'Check it in the console of {nodes}.', zh: '请在{nodes}的控制台确认。'}
click:
  text:
    en: 'A click in the console of {node} failed ({status}). The log does not name the instance.'
    zh: '{node} 控制台上的一次操作失败（{status}），日志没有指明实例。'
  advice:
    - {en: 'Ask the user at {who} whether the change was applied.', zh: '请向 {who} 上的操作者确认变更是否已生效。'}
clickOnService:
  text:
    en: 'A click on an instance of {service} failed in the console of {node} ({status}). The log does not name the instance.'
    zh: '{node} 控制台上对 {service} 某个实例的操作失败（{status}），日志没有指明实例。'
  advice: click
clickOnOne:
  text:
    en: 'A click in the console of {node} failed ({status}). It was probably meant for {candidates}, which is still online.'
    zh: '{node} 控制台上的一次操作失败（{status}），目标很可能是 {candidates}，该实例仍在线。'
  advice:
    - {en: 'If it should be offline, try again.', zh: '若它应当下线，请重试。'}
clickOnOneOf:
  text:
    en: 'A click in the console of {node} failed ({status}). It was meant for one of {candidates}. They are still online.'
    zh: '{node} 控制台上的一次操作失败（{status}），目标是 {candidates} 之一，这些实例仍在线。'
  advice:
    - {en: 'If one of them should be offline, try again.', zh: '若其中某个应当下线，请重试。'}
clickRetried:
  text:
    en: 'A click on an instance of {service} failed in the console of {node} ({status}). The same sender then made another change, but no line shows that it was to this instance.'
    zh: '{node} 控制台上对 {service} 某个实例的操作失败（{status}）。同一来源随后又做了一次变更，但日志没有表明它针对的是该实例。'
  advice: clickOnOne
offlineWithoutEffect:
  text:
    en: '{subject} is still online on {nodes}: the offline request to {node} had no effect.'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的下线没有生效。'
  advice:
    - {en: 'Take it offline again.', zh: '请再次下线。'}
removalWithoutEffect:
  text:
    en: '{subject} is still online on {nodes}: {node} returned 200 for the removal, but removed nothing.'
    zh: '{subject} 在{nodes}上仍在线：经 {node} 的删除返回 200，但没有生效。'
  advice:
    - {en: 'Take it offline in the console, or stop its client.', zh: '请在控制台将其下线，或停止其客户端。'}
offlineNotApplied:
  text:
    en: '{subject} is still online on {nodes}, which {nodes|has|have} not applied the offline.'
    zh: '{subject} 在 {nodes} 上仍在线：下线尚未在相应节点生效。'
  advice:
    - en: 'It may still get calls, so keep it running if you can. {if cluster}Check the connections to {nodes}, then repeat the request through another node.{/}{if standalone}Repeat the request.{/}'
      zh: '它可能仍被调用，请尽量保持其运行。{if cluster}请检查通往 {nodes} 的连接，然后经其他节点重试。{/}{if standalone}请重试该请求。{/}'
removalNotApplied:
  text:
    en: '{subject} is still online on {nodes}, which {nodes|has|have} not applied its removal.'
    zh: '{subject} 在 {nodes} 上仍在线：注销尚未在那里生效。'
  advice: offlineNotApplied
heldTwice:
  text:
    en: '{subject} has deregistered, but is still online on {nodes}: it had reconnected when {failed} failed, and its earlier connection is still held.'
    zh: '{subject} 已注销，但在 {nodes} 上仍在线：该实例在 {failed} 故障时重连过，旧连接尚未清除。'
  advice:
    - en: 'Take the instance offline, so that consumers stop calling it.'
      zh: '请将该实例下线，以免消费者继续调用。'
nothingRemoved:
  text:
    en: '{subject} may still be online: {node} returned 200 for the removal, but removed nothing. An HTTP DELETE cannot remove the instance of a gRPC client.'
    zh: '{subject} 可能仍在线：经 {node} 的删除返回 200，但没有删除任何实例。HTTP DELETE 无法删除 gRPC 客户端的实例。'
  advice:
    - {en: 'If the console lists it, take it offline there, or stop its client.', zh: '若控制台仍显示该实例，请在控制台下线，或停止其客户端。'}
changeNotSeen:
  text:
    en: '{subject} may still be online on {nodes}: the request to {node} succeeded, but the logs of {nodes} do not show the change.'
    zh: '{subject} 在 {nodes} 上可能仍在线：经 {node} 的请求已成功，但 {nodes} 的日志中没有该变更。'
  advice:
    - {en: 'Check it in the console of {nodes} before you stop it.', zh: '停止它之前，请在 {nodes} 的控制台确认。'}
clickNotApplied:
  text:
    en: 'An instance of {service} is still online on {nodes}, which {nodes|has|have} not applied its offline. The log does not name the instance.'
    zh: '{service} 的一个实例在 {nodes} 上仍在线：下线尚未在相应节点生效。日志没有指明实例。'
  advice: offlineNotApplied
clickNotSeen:
  text:
    en: 'An instance of {service} was taken offline, but the logs of {nodes} do not show the change.'
    zh: '{service} 的一个实例已下线，但 {nodes} 的日志中没有该变更。'
  advice: changeNotSeen
updated:
  text:
    en: '{subject} was offline and is online again on {nodes}: {who} changed another field, such as its weight, and left out enabled, which defaults to true.'
    zh: '{subject} 原已下线，在{nodes}上重新上线：{who} 修改了它的其他属性（如权重），请求没有带 enabled，其默认值为 true。'
  advice:
    - {en: 'If it must not get traffic, take it offline again.', zh: '若该实例不应接收流量，请再次下线。'}
otherCluster:
  text:
    en: '{subject} is still online on {nodes}: the offline through {node} did not name its Nacos cluster.'
    zh: '{subject} 在{nodes}上仍然在线：经 {node} 的下线请求没有指定它所在的 Nacos 集群。'
  advice:
    - {en: 'Repeat the request with its clusterName.', zh: '请加上它的 clusterName 重新发送请求。'}
twin:
  text:
    en: '{subject} is still listed on {nodes}: it was registered as both a persistent and an ephemeral instance, and the request through {node} changed only one.'
    zh: '{subject} 仍在{nodes}的列表中：它同时注册为持久实例和临时实例，而经 {node} 的请求只作用于其中一个。'
  advice:
    - {en: 'Repeat the request with the other value of ephemeral.', zh: '请使用另一个 ephemeral 取值重新发送请求。'}
otherKind:
  text:
    en: '{subject} is still registered on {nodes}: the removal through {node} did not match it. One is ephemeral, the other is persistent.'
    zh: '{subject} 在{nodes}上仍处于注册状态：经 {node} 的注销请求针对临时实例，而它是持久实例，或相反。'
  advice:
    - {en: 'If it no longer runs, remove it with the same ephemeral=true or false that it registered with.', zh: '若它已不再运行，请使用与注册时相同的 ephemeral 参数重新注销。'}
deregistrationUndone:
  text:
    en: '{subject} deregistered through {node} but is online again on {nodes}: a node that had missed the change brought it back.'
    zh: '{subject} 经 {node} 注销后在{nodes}上重新上线：未收到注销的节点把它带了回来。'
  advice:
    - {en: 'If it is still there when the nodes agree again, deregister it again.', zh: '各节点恢复一致后，若实例仍在，请再次注销。'}
undone:
  text:
    en: '{subject} was {removal} through {node} but is online again on {nodes}. Nobody put it online.'
    zh: '{subject} 经 {node} {removal}后在{nodes}上重新上线，但无人执行过上线。'
  advice:
    - {en: 'Take it offline again.', zh: '请再次下线。'}
maybeUndone:
  text:
    en: '{subject} was {removal} through {node} and is possibly online again on {nodes}.'
    zh: '{subject} 经 {node} {removal}后，可能已在{nodes}上重新上线。'
  advice:
    - {en: '{if cluster}Check the list of each node, and take it offline again if one has it.{/}{if standalone}Check the list, and take it offline again if it is there.{/}', zh: '请检查{if cluster}每个节点的{/}列表，若仍有该实例，请再次下线。'}
deletedAndBack:
  text:
    en: '{subject} was deleted through {node} but is online again on {nodes}: its client still runs and registered it again.'
    zh: '{subject} 经 {node} 删除后在{nodes}上重新上线：其客户端仍在运行，又发起了注册。'
  advice:
    - {en: 'Take it offline instead of deleting it, or stop its client.', zh: '请改用下线而不是删除，或停止其客户端。'}
registeredAgain:
  text:
    en: '{subject} was taken offline through {node} but is online again on {nodes}: its client registered it again, and the offline state was lost.'
    zh: '{subject} 经 {node} 下线后在{nodes}上重新上线：其客户端重新注册，下线状态已丢失。'
  advice:
    - {en: 'If it must not get traffic, take it offline again.', zh: '若该实例不应接收流量，请再次下线。'}
takenOffline:
  text:
    en: '{service} has no instance online: {hidden} {hidden|is|are} registered but offline.'
    zh: '{service} 没有在线实例：已注册的 {hidden} 个实例都处于下线状态。'
  advice:
    - {en: 'Put at least one of its instances online; "nacoscope status" lists them.', zh: '请至少将一个实例上线；可用“nacoscope status”查看实例列表。'}
deregistered:
  text: {en: '{service} has no instances left: a request removed the last one.', zh: '{service} 已没有实例：最后一个实例被请求移除。'}
  advice:
    - {en: 'If it should run, start it.', zh: '若该服务需要运行，请启动其实例。'}
lost:
  text:
    en: '{service} has no instances left: its clients sent no heartbeats or lost their connections.'
    zh: '{service} 已没有实例：其客户端停止发送心跳或断开了连接。'
  advice:
    - {en: 'If it should run, start it.', zh: '若该服务需要运行，请启动其实例。'}
moved:
  text:
    en: '{service} has no instances left in the namespace {from}: it is now registered in the namespace {to}.'
    zh: '{service} 在命名空间 {from} 中已没有实例：现在注册在命名空间 {to} 中。'
  advice:
    - {en: 'If any client still asks in {from}, it finds no instance: give it the same namespace as the service.', zh: '若仍有客户端在 {from} 中查询，它会找不到实例：请让它与该服务使用相同的命名空间。'}
vanished:
  text: {en: '{service} has no instances left. The logs do not say why the last one left.', zh: '{service} 已没有实例，日志没有说明最后一个实例离开的原因。'}
  advice:
    - {en: 'If it should run, start it.', zh: '若该服务需要运行，请启动其实例。'}
