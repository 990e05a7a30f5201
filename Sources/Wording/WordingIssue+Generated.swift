// Made by `make patterns` of texts/issues.yml. Do not edit.
// swift-format-ignore-file

import Primitives

package enum WordingIssue: String, CaseIterable, Sendable { case `apiGone`, `failed`, `offlineFailed`, `apiGoneAndUnknown`, `failedAndUnknown`, `unknown`, `click`, `clickOnService`, `clickOnOne`, `clickOnOneOf`, `clickRetried`, `offlineWithoutEffect`, `removalWithoutEffect`, `offlineNotApplied`, `removalNotApplied`, `heldTwice`, `nothingRemoved`, `changeNotSeen`, `clickNotApplied`, `clickNotSeen`, `updated`, `otherCluster`, `twin`, `otherKind`, `deregistrationUndone`, `undone`, `maybeUndone`, `deletedAndBack`, `registeredAgain`, `takenOffline`, `deregistered`, `lost`, `moved`, `vanished` }

extension WordingIssue {
  func texts(candidates: any MessageArgument, failed: any MessageArgument, from: any MessageArgument, hidden: any CountedArgument, node: any MessageArgument, nodes: any CountedArgument, removal: any MessageArgument, service: any MessageArgument, status: any MessageArgument, subject: any MessageArgument, to: any MessageArgument, who: any MessageArgument) -> ProblemTexts {
    switch self {
    case .`apiGone`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}: {node} no longer has this API ({status}), so nothing was done.", "{subject} 在{nodes}上仍在线：{node} 已没有该接口（{status}），操作没有执行。"), ["node": node.message, "nodes": nodes.message, "status": status.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Try again with the v3 API.", "请使用 v3 接口重新执行。"))])
    case .`failed`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}: the request to {node} to take it offline or remove it failed ({status}).", "{subject} 在{nodes}上仍在线：经 {node} 的操作失败（{status}）。"), ["node": node.message, "nodes": nodes.message, "status": status.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Try again.", "请重新执行该操作。"))])
    case .`offlineFailed`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}: the request to {node} to take it offline failed ({status}).", "{subject} 在{nodes}上仍在线：经 {node} 的操作失败（{status}）。"), ["node": node.message, "nodes": nodes.message, "status": status.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Try again.", "请重新执行该操作。"))])
    case .`apiGoneAndUnknown`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} may still be online: {node} no longer has the API that was called ({status}).", "{subject} 可能仍在线：{node} 已没有所调用的接口（{status}）。"), ["node": node.message, "status": status.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Try again with the v3 API.", "请使用 v3 接口重新执行。"))])
    case .`failedAndUnknown`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} may still be online: the request to {node} failed ({status}), and the logs do not show its state.", "{subject} 可能仍在线：发往 {node} 的请求失败（{status}），日志无法说明其当前状态。"), ["node": node.message, "status": status.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Check it in the console, and try again if it is online.", "请在控制台确认；若仍在线，请重试。"))])
    case .`unknown`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} may still be online on {nodes}: it was online after the request to {node}, and later lines do not show its state.", "{subject} 在{nodes}上可能仍在线：经 {node} 操作后它曾在线，之后的日志无法说明其状态。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Check it in the console of {nodes}.", "请在{nodes}的控制台确认。"), ["nodes": nodes.message])])
    case .`click`: return ProblemTexts(
text: Message(generated: Bilingual("A click in the console of {node} failed ({status}). The log does not name the instance.", "{node} 控制台上的一次操作失败（{status}），日志没有指明实例。"), ["node": node.message, "status": status.message]),
advice: [Message(generated: Bilingual("Ask the user at {who} whether the change was applied.", "请向 {who} 上的操作者确认变更是否已生效。"), ["who": who.message])])
    case .`clickOnService`: return ProblemTexts(
text: Message(generated: Bilingual("A click on an instance of {service} failed in the console of {node} ({status}). The log does not name the instance.", "{node} 控制台上对 {service} 某个实例的操作失败（{status}），日志没有指明实例。"), ["node": node.message, "service": service.message, "status": status.message]),
advice: [Message(generated: Bilingual("Ask the user at {who} whether the change was applied.", "请向 {who} 上的操作者确认变更是否已生效。"), ["who": who.message])])
    case .`clickOnOne`: return ProblemTexts(
text: Message(generated: Bilingual("A click in the console of {node} failed ({status}). It was probably meant for {candidates}, which is still online.", "{node} 控制台上的一次操作失败（{status}），目标很可能是 {candidates}，该实例仍在线。"), ["candidates": candidates.message, "node": node.message, "status": status.message]),
advice: [Message(generated: Bilingual("If it should be offline, try again.", "若它应当下线，请重试。"))])
    case .`clickOnOneOf`: return ProblemTexts(
text: Message(generated: Bilingual("A click in the console of {node} failed ({status}). It was meant for one of {candidates}. They are still online.", "{node} 控制台上的一次操作失败（{status}），目标是 {candidates} 之一，这些实例仍在线。"), ["candidates": candidates.message, "node": node.message, "status": status.message]),
advice: [Message(generated: Bilingual("If one of them should be offline, try again.", "若其中某个应当下线，请重试。"))])
    case .`clickRetried`: return ProblemTexts(
text: Message(generated: Bilingual("A click on an instance of {service} failed in the console of {node} ({status}). The same sender then made another change, but no line shows that it was to this instance.", "{node} 控制台上对 {service} 某个实例的操作失败（{status}）。同一来源随后又做了一次变更，但日志没有表明它针对的是该实例。"), ["node": node.message, "service": service.message, "status": status.message]),
advice: [Message(generated: Bilingual("If it should be offline, try again.", "若它应当下线，请重试。"))])
    case .`offlineWithoutEffect`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}: the offline request to {node} had no effect.", "{subject} 在{nodes}上仍在线：经 {node} 的下线没有生效。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Take it offline again.", "请再次下线。"))])
    case .`removalWithoutEffect`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}: {node} returned 200 for the removal, but removed nothing.", "{subject} 在{nodes}上仍在线：经 {node} 的删除返回 200，但没有生效。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Take it offline in the console, or stop its client.", "请在控制台将其下线，或停止其客户端。"))])
    case .`offlineNotApplied`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}, which {nodes|has|have} not applied the offline.", "{subject} 在 {nodes} 上仍在线：下线尚未在相应节点生效。"), ["nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("It may still get calls, so keep it running if you can. Check the connections to {nodes}, then repeat the request through another node.", "它可能仍被调用，请尽量保持其运行。请检查通往 {nodes} 的连接，然后经其他节点重试。"), ["nodes": nodes.message])])
    case .`removalNotApplied`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}, which {nodes|has|have} not applied its removal.", "{subject} 在 {nodes} 上仍在线：注销尚未在那里生效。"), ["nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("It may still get calls, so keep it running if you can. Check the connections to {nodes}, then repeat the request through another node.", "它可能仍被调用，请尽量保持其运行。请检查通往 {nodes} 的连接，然后经其他节点重试。"), ["nodes": nodes.message])])
    case .`heldTwice`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} has deregistered, but is still online on {nodes}: it had reconnected when {failed} failed, and its earlier connection is still held.", "{subject} 已注销，但在 {nodes} 上仍在线：该实例在 {failed} 故障时重连过，旧连接尚未清除。"), ["failed": failed.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Take the instance offline, so that consumers stop calling it.", "请将该实例下线，以免消费者继续调用。"))])
    case .`nothingRemoved`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} may still be online: {node} returned 200 for the removal, but removed nothing. An HTTP DELETE cannot remove the instance of a gRPC client.", "{subject} 可能仍在线：经 {node} 的删除返回 200，但没有删除任何实例。HTTP DELETE 无法删除 gRPC 客户端的实例。"), ["node": node.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("If the console lists it, take it offline there, or stop its client.", "若控制台仍显示该实例，请在控制台下线，或停止其客户端。"))])
    case .`changeNotSeen`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} may still be online on {nodes}: the request to {node} succeeded, but the logs of {nodes} do not show the change.", "{subject} 在 {nodes} 上可能仍在线：经 {node} 的请求已成功，但 {nodes} 的日志中没有该变更。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Check it in the console of {nodes} before you stop it.", "停止它之前，请在 {nodes} 的控制台确认。"), ["nodes": nodes.message])])
    case .`clickNotApplied`: return ProblemTexts(
text: Message(generated: Bilingual("An instance of {service} is still online on {nodes}, which {nodes|has|have} not applied its offline. The log does not name the instance.", "{service} 的一个实例在 {nodes} 上仍在线：下线尚未在相应节点生效。日志没有指明实例。"), ["nodes": nodes.message, "service": service.message]),
advice: [Message(generated: Bilingual("It may still get calls, so keep it running if you can. Check the connections to {nodes}, then repeat the request through another node.", "它可能仍被调用，请尽量保持其运行。请检查通往 {nodes} 的连接，然后经其他节点重试。"), ["nodes": nodes.message])])
    case .`clickNotSeen`: return ProblemTexts(
text: Message(generated: Bilingual("An instance of {service} was taken offline, but the logs of {nodes} do not show the change.", "{service} 的一个实例已下线，但 {nodes} 的日志中没有该变更。"), ["nodes": nodes.message, "service": service.message]),
advice: [Message(generated: Bilingual("Check it in the console of {nodes} before you stop it.", "停止它之前，请在 {nodes} 的控制台确认。"), ["nodes": nodes.message])])
    case .`updated`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} was offline and is online again on {nodes}: {who} changed another field, such as its weight, and left out enabled, which defaults to true.", "{subject} 原已下线，在{nodes}上重新上线：{who} 修改了它的其他属性（如权重），请求没有带 enabled，其默认值为 true。"), ["nodes": nodes.message, "subject": subject.message, "who": who.message]),
advice: [Message(generated: Bilingual("If it must not get traffic, take it offline again.", "若该实例不应接收流量，请再次下线。"))])
    case .`otherCluster`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still online on {nodes}: the offline through {node} did not name its Nacos cluster.", "{subject} 在{nodes}上仍然在线：经 {node} 的下线请求没有指定它所在的 Nacos 集群。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Repeat the request with its clusterName.", "请加上它的 clusterName 重新发送请求。"))])
    case .`twin`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still listed on {nodes}: it was registered as both a persistent and an ephemeral instance, and the request through {node} changed only one.", "{subject} 仍在{nodes}的列表中：它同时注册为持久实例和临时实例，而经 {node} 的请求只作用于其中一个。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Repeat the request with the other value of ephemeral.", "请使用另一个 ephemeral 取值重新发送请求。"))])
    case .`otherKind`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} is still registered on {nodes}: the removal through {node} did not match it. One is ephemeral, the other is persistent.", "{subject} 在{nodes}上仍处于注册状态：经 {node} 的注销请求针对临时实例，而它是持久实例，或相反。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("If it no longer runs, remove it with the same ephemeral=true or false that it registered with.", "若它已不再运行，请使用与注册时相同的 ephemeral 参数重新注销。"))])
    case .`deregistrationUndone`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} deregistered through {node} but is online again on {nodes}: a node that had missed the change brought it back.", "{subject} 经 {node} 注销后在{nodes}上重新上线：未收到注销的节点把它带了回来。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("If it is still there when the nodes agree again, deregister it again.", "各节点恢复一致后，若实例仍在，请再次注销。"))])
    case .`undone`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} was {removal} through {node} but is online again on {nodes}. Nobody put it online.", "{subject} 经 {node} {removal}后在{nodes}上重新上线，但无人执行过上线。"), ["node": node.message, "nodes": nodes.message, "removal": removal.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Take it offline again.", "请再次下线。"))])
    case .`maybeUndone`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} was {removal} through {node} and is possibly online again on {nodes}.", "{subject} 经 {node} {removal}后，可能已在{nodes}上重新上线。"), ["node": node.message, "nodes": nodes.message, "removal": removal.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Check the list of each node, and take it offline again if one has it.", "请检查每个节点的列表，若仍有该实例，请再次下线。"))])
    case .`deletedAndBack`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} was deleted through {node} but is online again on {nodes}: its client still runs and registered it again.", "{subject} 经 {node} 删除后在{nodes}上重新上线：其客户端仍在运行，又发起了注册。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("Take it offline instead of deleting it, or stop its client.", "请改用下线而不是删除，或停止其客户端。"))])
    case .`registeredAgain`: return ProblemTexts(
text: Message(generated: Bilingual("{subject} was taken offline through {node} but is online again on {nodes}: its client registered it again, and the offline state was lost.", "{subject} 经 {node} 下线后在{nodes}上重新上线：其客户端重新注册，下线状态已丢失。"), ["node": node.message, "nodes": nodes.message, "subject": subject.message]),
advice: [Message(generated: Bilingual("If it must not get traffic, take it offline again.", "若该实例不应接收流量，请再次下线。"))])
    case .`takenOffline`: return ProblemTexts(
text: Message(generated: Bilingual("{service} has no instance online: {hidden} {hidden|is|are} registered but offline.", "{service} 没有在线实例：已注册的 {hidden} 个实例都处于下线状态。"), ["hidden": hidden.message, "service": service.message]),
advice: [Message(generated: Bilingual("Put at least one of its instances online; \"nacoscope status\" lists them.", "请至少将一个实例上线；可用“nacoscope status”查看实例列表。"))])
    case .`deregistered`: return ProblemTexts(
text: Message(generated: Bilingual("{service} has no instances left: a request removed the last one.", "{service} 已没有实例：最后一个实例被请求移除。"), ["service": service.message]),
advice: [Message(generated: Bilingual("If it should run, start it.", "若该服务需要运行，请启动其实例。"))])
    case .`lost`: return ProblemTexts(
text: Message(generated: Bilingual("{service} has no instances left: its clients sent no heartbeats or lost their connections.", "{service} 已没有实例：其客户端停止发送心跳或断开了连接。"), ["service": service.message]),
advice: [Message(generated: Bilingual("If it should run, start it.", "若该服务需要运行，请启动其实例。"))])
    case .`moved`: return ProblemTexts(
text: Message(generated: Bilingual("{service} has no instances left in the namespace {from}: it is now registered in the namespace {to}.", "{service} 在命名空间 {from} 中已没有实例：现在注册在命名空间 {to} 中。"), ["from": from.message, "service": service.message, "to": to.message]),
advice: [Message(generated: Bilingual("If any client still asks in {from}, it finds no instance: give it the same namespace as the service.", "若仍有客户端在 {from} 中查询，它会找不到实例：请让它与该服务使用相同的命名空间。"), ["from": from.message])])
    case .`vanished`: return ProblemTexts(
text: Message(generated: Bilingual("{service} has no instances left. The logs do not say why the last one left.", "{service} 已没有实例，日志没有说明最后一个实例离开的原因。"), ["service": service.message]),
advice: [Message(generated: Bilingual("If it should run, start it.", "若该服务需要运行，请启动其实例。"))])
    }
  }
}
