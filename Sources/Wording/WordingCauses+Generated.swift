// Made by `make patterns` of texts/causes.yml. Do not edit.
// swift-format-ignore-file

import Primitives

extension Because {
  package func message(aside: any MessageArgument, ms: any MessageArgument, n: any MessageArgument, node: any MessageArgument) -> Message {
    switch self {
    case .`beatCannotEnableV1`: return Message(generated: Bilingual("on 1.x a heartbeat changes only the heartbeat time and the health: it cannot undo enabled=false", "1.x 的心跳只更新最后心跳时间和健康状态，不会撤销 enabled=false"))
    case .`beatCannotEnableV2`: return Message(generated: Bilingual("on 2.x and later a heartbeat does not change the metadata that holds enabled=false", "2.x 及以后的心跳不会修改保存 enabled=false 的元数据记录"))
    case .`beatAnsweredUnknownThenPost`: return Message(generated: Bilingual("a heartbeat after the removal got the answer \"unknown instance\", and the client registered again at once", "删除后的心跳收到“实例不存在”的响应，客户端随即重新注册"))
    case .`beatAfterRemovalCreated`: return Message(generated: Bilingual("the server created the instance again from a heartbeat after the removal; there was no registration", "删除之后到达的心跳使服务端重新创建了实例（没有注册请求）"))
    case .`beatsButNoReturn`: return Message(generated: Bilingual("{n} heartbeats came after the operation, but the instance did not come back", "之后有 {n} 次心跳，但没有恢复"), ["n": n.message])
    case .`noBeatAfter`: return Message(generated: Bilingual("the logs show no heartbeat of the instance after the operation", "操作之后没有该实例的心跳记录"))
    case .`noEvidenceAnywhere`: return Message(generated: Bilingual("no node logged its instance list after the operation", "没有任何节点的日志显示其列表之后的内容"))
    case .`memberUnread`: return Message(generated: Bilingual("the cluster has {n} more member(s) whose logs were not read", "集群还有 {n} 个成员没有读取任何日志"), ["n": n.message])
    case .`noAccessLog`: return Message(generated: Bilingual("the access logs that were read do not cover that time on every node", "没有读取到覆盖所有节点该时段的访问日志"))
    case .`grpcHasNoBeats`: return Message(generated: Bilingual("a gRPC client sends no heartbeats over HTTP", "gRPC 客户端不通过 HTTP 发送心跳"))
    case .`nobodyReturned`: return Message(generated: Bilingual("it did not come back on any node that could be checked", "在可判断的节点上都没有恢复"))
    case .`postBrought`: return Message(generated: Bilingual("a registration was logged before it came back{aside}", "恢复之前有注册请求{aside}"), ["aside": aside.message])
    case .`postOverwroteEnabled`: return Message(generated: Bilingual("a registration overwrote enabled=false, as it does on 1.x", "注册请求覆盖了 enabled=false（1.x 的行为）"))
    case .`noRegistration`: return Message(generated: Bilingual("the logs show no registration before it came back", "恢复之前没有注册请求"))
    case .`publishersOwnRegistration`: return Message(generated: Bilingual("its client published the service again over its own connection", "其客户端通过自己的连接再次发布了该服务"))
    case .`newClientSameAddress`: return Message(generated: Bilingual("a client at the same address published the service when it came back", "恢复时有同一地址的客户端发布该服务"))
    case .`expiredAndForgotten`: return Message(generated: Bilingual("the instance left the list and was created again; this version stores the offline state only in the instance", "实例离开列表后被重新创建；该版本的下线状态只保存在实例上"))
    case .`recordExpiredBeforeReturn`: return Message(generated: Bilingual("{node} deleted its offline state before it came back (the instance had been gone for 60 s)", "恢复之前，{node} 清理了其下线状态（实例已消失 60 秒）"), ["node": node.message])
    case .`awayLongerThanKept`: return Message(generated: Bilingual("it was gone from all nodes for {ms}, and Nacos keeps the offline state only for 60 s by default; only one node logs the deletion of that state, and that line is not in these logs", "恢复之前它已有 {ms} 不在任何节点上，超过记录的默认保留时间（60 秒）；清理记录的日志只由一个节点写出，未在已读日志中"), ["ms": ms.message])
    case .`notReturned`: return Message(generated: Bilingual("the logs show that it stayed offline", "就日志所见一直保持下线"))
    case .`versionRemembers`: return Message(generated: Bilingual("this version keeps the offline state, and no line says that the state was deleted", "该版本会记住下线状态；没有读到记录被删除的日志"))
    case .`versionForgetsButStayed`: return Message(generated: Bilingual("this version does not keep the offline state, but the instance never left the list", "该版本不会记住下线，但实例没有离开过列表"))
    case .`removalHasNoMemory`: return Message(generated: Bilingual("a removal leaves no state to keep", "删除操作没有需要保留的状态"))
    case .`recordExpiredWhileAlive`: return Message(generated: Bilingual("{node} deleted its offline state while the instance was registered", "实例尚未注销，{node} 就清理了其下线状态"), ["node": node.message])
    case .`recordExpiredInWindow`: return Message(generated: Bilingual("{node} deleted its offline state during that time", "{node} 在此期间清理了其下线状态"), ["node": node.message])
    case .`noRecordExpired`: return Message(generated: Bilingual("no node logged that it deleted the offline state", "没有节点记录清理其下线记录"))
    case .`versionHasNoRecord`: return Message(generated: Bilingual("1.x does not store the offline state separately", "1.x 没有该记录"))
    case .`burstOnSameService`: return Message(generated: Bilingual("other changes of the same service ran at the same time", "同一服务同时有其他变更"))
    case .`noBurst`: return Message(generated: Bilingual("no other change of the service ran at the same time", "没有与之重叠的同服务变更"))
    case .`versionKeepsInstancesApart`: return Message(generated: Bilingual("this version stores each instance separately: parallel changes cannot overwrite each other", "该版本按实例分别存储，并发变更不会互相覆盖"))
    case .`peerInstalledCopy`: return Message(generated: Bilingual("the node got the old copy from another node just before it listed the instance again", "该节点在重新返回实例之前从其他节点取回了旧副本"))
    case .`backWithoutRequest`: return Message(generated: Bilingual("it came back, and no registration or heartbeat explains that", "实例重新出现，但找不到对应的注册或心跳"))
    case .`anotherAtTheAddress`: return Message(generated: Bilingual("the address is listed again, but several instances share it, and the lines of a gRPC client do not name the port", "同一地址重新出现，但该地址有多个实例，而 gRPC 客户端的日志不含端口"))
    case .`noReturnByPeer`: return Message(generated: Bilingual("it did not come back", "没有恢复"))
    case .`shownBeforeRaftCaughtUp`: return Message(generated: Bilingual("the node listed the instance again without its offline state: distro brings the instance, but raft brings the state", "该节点重新列出了实例却缺少下线状态：实例由 Distro 同步，状态由 Raft 同步"))
    case .`raftSpreadsIt`: return Message(generated: Bilingual("Raft sends this change to all nodes, so any node can execute the request", "该变更由 Raft 传播，与执行节点无关"))
    case .`notForwardedNonOwner`: return Message(generated: Bilingual("v2/v3 HTTP writes are not forwarded, and {node} is not responsible for the instance", "v2/v3 的 HTTP 写请求不会转发，而 {node} 不是责任节点"), ["node": node.message])
    case .`wasForwarded`: return Message(generated: Bilingual("it was forwarded to the responsible node", "请求已转发给责任节点"))
    case .`executedByOwner`: return Message(generated: Bilingual("the responsible node executed it", "执行节点就是责任节点"))
    case .`ownerUnknown`: return Message(generated: Bilingual("the responsible node is not known", "责任节点未知"))
    case .`lateOnNode`: return Message(generated: Bilingual("{node} applied it at least {ms} late", "{node} 至少滞后 {ms}"), ["ms": ms.message, "node": node.message])
    case .`neverOnNode`: return Message(generated: Bilingual("the later logs of {node} do not show the change", "{node} 之后的日志中没有该变更"), ["node": node.message])
    case .`leftAnotherWay`: return Message(generated: Bilingual("the instance left the list of {node} for another reason before the change appeared there", "变更在 {node} 生效之前，实例已以其他方式离开其列表"), ["node": node.message])
    case .`maybeLateOnNode`: return Message(generated: Bilingual("{node} may have applied it up to {ms} late", "{node} 可能滞后达 {ms}"), ["ms": ms.message, "node": node.message])
    case .`inTimeEverywhere`: return Message(generated: Bilingual("every node applied it within the normal delay of the protocol", "各节点均在协议的正常延迟内生效"))
    case .`noEvidenceOnNodes`: return Message(generated: Bilingual("{node} pushed no list of the service, so the time of the change there is not known", "{node} 上没有该服务的推送，无法得知何时变更"), ["node": node.message])
    case .`noListInTime`: return Message(generated: Bilingual("other nodes applied the change; {node} had a subscriber, but pushed no list of the service at that time", "该变更已在其他节点生效；{node} 有订阅者，却没有推送该服务的列表"), ["node": node.message])
    case .`staleReadSeen`: return Message(generated: Bilingual("somebody read a page on {node} before the change appeared there; the page had the same size as before the operation", "有人在变更生效前查看了 {node} 的页面，响应大小与操作前相同"), ["node": node.message])
    case .`readBeforeVisible`: return Message(generated: Bilingual("somebody read a page on {node} before the change appeared there", "有人在变更生效前查看了 {node} 的页面"), ["node": node.message])
    case .`noReadBefore`: return Message(generated: Bilingual("nobody read a page of the service between the operation and its effect", "操作与生效之间没有读取该服务页面"))
    case .`requestFailed`: return Message(generated: Bilingual("the request returned {n}", "请求返回 {n}"), ["n": n.message])
    case .`requestOk`: return Message(generated: Bilingual("the request returned {n}", "请求返回 {n}"), ["n": n.message])
    case .`businessErrorPossible`: return Message(generated: Bilingual("the status is 200, but the size of the response suggests an error", "响应大小可能是 200 内的业务错误"))
    case .`effectSeen`: return Message(generated: Bilingual("it took effect on this instance", "确实作用于该实例"))
    case .`twinHeld`: return Message(generated: Bilingual("no node logged the instance that the request names; the same address is registered in another namespace or group", "没有任何节点的日志提到所指实例，同一地址的实例在另一个命名空间或分组下"))
    case .`otherCluster`: return Message(generated: Bilingual("the request named another Nacos cluster than that of the instance", "请求指定的 Nacos 集群与实例所在的不同"))
    case .`twin`: return Message(generated: Bilingual("the address had a persistent and an ephemeral instance, and the request changed only one", "该地址同时有持久实例和临时实例，请求只作用于其中一个"))
    case .`otherKind`: return Message(generated: Bilingual("the request and the instance do not match: one is ephemeral, the other is persistent", "请求针对临时实例而该实例是持久实例，或相反"))
    case .`targetMayDiffer`: return Message(generated: Bilingual("nothing changed on any node: the request may have named another instance", "各节点均无变化：请求指定的可能是其他实例"))
    case .`bodyNotLogged`: return Message(generated: Bilingual("the request body was not logged", "请求体没有记录"))
    case .`deleteOfLiveGrpc`: return Message(generated: Bilingual("a gRPC client at that address publishes the service, and HTTP cannot remove its instance{aside}", "该地址的 gRPC 客户端在发布该服务，HTTP 无法删除{aside}"), ["aside": aside.message])
    case .`deleteUnknownClient`: return Message(generated: Bilingual("{node} says that it has no HTTP client at that address", "{node} 的日志显示没有该地址的 HTTP 客户端"), ["node": node.message])
    case .`notADelete`: return Message(generated: Bilingual("it was not an HTTP DELETE", "不是 HTTP DELETE"))
    case .`deleteWorked`: return Message(generated: Bilingual("the instance was removed", "实例已被删除"))
    case .`nothingToDelete`: return Message(generated: Bilingual("no line says that the instance did not exist", "没有日志表明实例不存在"))
    case .`membersChangedAround`: return Message(generated: Bilingual("the list of healthy members changed {n} times within 30 s of the operation", "前后 30 秒内健康成员列表变化 {n} 次"), ["n": n.message])
    case .`membersStable`: return Message(generated: Bilingual("the member lists did not change around that time", "前后成员列表没有变化"))
    case .`clocksBounded`: return Message(generated: Bilingual("the clocks agree within {ms}", "时钟偏差在 {ms} 以内"), ["ms": ms.message])
    case .`clockSkewCorrected`: return Message(generated: Bilingual("clocks differ by up to {ms}; all times are corrected", "时钟相差达 {ms}，时间均已修正"), ["ms": ms.message])
    case .`clockUnknown`: return Message(generated: Bilingual("the clock difference of one node could not be measured", "有节点的时钟无法界定"))
    }
  }
}

extension Delivery.Reason: MessageArgument {
  package var message: Message {
    switch self {
    case .`noPush`: return Message(generated: Bilingual("that node pushed no list that could show the change, usually because it had no subscriber", "该节点没有推送过能体现此变更的列表，通常是因为当时没有订阅者"))
    case .`noLog`: return Message(generated: Bilingual("the naming logs of that node were not read for that time", "没有读取到该节点覆盖该时段的 naming 日志"))
    case .`already`: return Message(generated: Bilingual("no change: it was already in that state", "无变化：此前已是该状态"))
    case .`absent`: return Message(generated: Bilingual("the instance was not on that node", "实例不在该节点"))
    case .`expired`: return Message(generated: Bilingual("it expired on that node; the expiry is listed separately", "实例在该节点过期，属另一操作"))
    case .`left`: return Message(generated: Bilingual("the instance had already left the list of that node for another reason", "实例先以其他方式离开该节点的列表"))
    case .`stillShown`: return Message(generated: Bilingual("later lists still contain it", "之后重建的列表仍包含它"))
    case .`silent`: return Message(generated: Bilingual("the log of that node continues, but does not show the change", "该节点有后续日志，但其中没有该变更"))
    case .`overtaken`: return Message(generated: Bilingual("the next operation came before the change appeared", "在可见之前已有下一次操作"))
    case .`failed`: return Message(generated: Bilingual("the request failed", "请求失败"))
    case .`clockUnknown`: return Message(generated: Bilingual("the clock difference of that node is not known, so its times cannot be compared", "该节点的时钟无从校准，时间不可比较"))
    case .`otherCluster`: return Message(generated: Bilingual("nothing changed, because the request named another Nacos cluster", "没有任何变化：请求指定了其他 Nacos 集群"))
    case .`secondCopy`: return Message(generated: Bilingual("it removed one connection, but may hold an earlier one from before a node restarted", "该节点移除了一个连接，但可能仍持有节点重启之前的旧连接"))
    case .`twin`: return Message(generated: Bilingual("the address stays listed, because it has a second instance", "该地址还有另一个实例，因此仍在列表中"))
    case .`otherKind`: return Message(generated: Bilingual("nothing was removed, because the request and the instance do not match: one is ephemeral, the other is persistent", "没有移除任何实例：请求针对临时实例而该实例是持久实例，或相反"))
    case .`hiddenBody`: return Message(generated: Bilingual("the parameters are in the request body, which is not logged", "参数在请求体中，而日志不记录请求体"))
    }
  }
}

extension Facts.Timeline.Doubt: MessageArgument {
  package var message: Message {
    switch self {
    case .`sharedAddress`: return Message(generated: Bilingual("several instances share that address, and no line names the port of the one that is listed", "多个实例共用该地址，日志中没有说明列出的是哪个端口"))
    case .`notNamed`: return Message(generated: Bilingual("no line of the node names the instance", "该节点的日志没有提及该实例"))
    case .`onlySizes`: return Message(generated: Bilingual("an instance changed, and the node logs only the size of the list", "有实例发生变化，而该节点只记录列表的大小"))
    case .`heldTwice`: return Message(generated: Bilingual("the node may still hold an earlier connection of the provider", "该节点可能仍保留着提供者的旧连接"))
    case .`wasDown`: return Message(generated: Bilingual("the node was not running", "该节点没有运行"))
    case .`stoodStill`: return Message(generated: Bilingual("the node was paused", "该节点停顿"))
    case .`noList`: return Message(generated: Bilingual("the consumer had logged no list of the service", "该消费者尚未记录此服务的实例列表"))
    case .`consumerStopped`: return Message(generated: Bilingual("the consumer had stopped", "该消费者已停止"))
    case .`noLog`: return Message(generated: Bilingual("the naming logs of that node were not read for that time", "没有读取到该节点覆盖该时段的 naming 日志"))
    case .`silent`: return Message(generated: Bilingual("the log of that node continues, but does not show the change", "该节点有后续日志，但其中没有该变更"))
    case .`noPush`: return Message(generated: Bilingual("that node pushed no list that could show the change, usually because it had no subscriber", "该节点没有推送过能体现此变更的列表，通常是因为当时没有订阅者"))
    }
  }
}

extension ListingReason {
  package func message(duration: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Message {
    switch self {
    case .`partialList`: return Message(generated: Bilingual("A list that {node} pushed lacks the instance, but no request took it offline. The subscriber may have asked for another Nacos cluster.", "{node} 推送的列表中没有该实例，但没有请求将其下线。订阅者可能订阅的是其他 Nacos 集群。"), ["node": node.message])
    case .`otherCluster`: return Message(generated: Bilingual("The last offline missed the instance: it was answered “ok”, but named another Nacos cluster or none. Repeat it with `clusterName`.", "最近的下线请求没有命中该实例：虽然返回“ok”，但指定了其他 Nacos 集群或未指定。请加上 `clusterName` 重新发送。"))
    case .`twin`: return Message(generated: Bilingual("The address had a persistent and an ephemeral instance, and the last request changed only one.", "该地址同时有持久实例和临时实例，最近的请求只作用于其中一个。"))
    case .`registeredDisabled`: return Message(generated: Bilingual("The instance registered with `enabled=false` at {time}, and no logged request has put it online since.", "该实例于 {time} 以 `enabled=false` 注册，此后日志中没有将其上线的请求。"), ["time": time.message])
    case .`otherSpelling`: return Message(generated: Bilingual("The logs write this IPv6 address in several ways, and a PUT reaches only the one that was registered. Use PATCH, which fails for another.", "日志中该 IPv6 地址有多种写法，而 PUT 只对注册时的写法生效。请改用 PATCH，写法不符时它会报错。"))
    case .`logMuted`: return Message(generated: Bilingual("A request at {time} changed the level of a naming log on {node}, so later changes may not be logged. Set it to INFO.", "{time} 有请求修改了 {node} 上服务发现日志的级别，此后的变更可能没有记录。请将其设为 INFO。"), ["node": node.message, "time": time.message])
    case .`failover`: return Message(generated: Bilingual("{node} has been in failover mode since {time}: it calls the instances in its failover files, not those that it logs.", "{node} 自 {time} 起处于容灾（failover）模式：它调用的是容灾文件中的实例，而不是日志中的列表。"), ["node": node.message, "time": time.message])
    case .`ignoredEmptyList`: return Message(generated: Bilingual("{node} ignored an empty list at {time}, and keeps the addresses that it had.", "{node} 于 {time} 忽略了空列表，继续使用原有地址。"), ["node": node.message, "time": time.message])
    case .`clientClosed`: return Message(generated: Bilingual("{node} closed one Nacos client at {time} and kept running; another may still hold this list.", "{node} 于 {time} 关闭了一个 Nacos 客户端并继续运行；其他客户端可能仍持有该列表。"), ["node": node.message, "time": time.message])
    case .`down`: return Message(generated: Bilingual("{node} has been stopped or starting since {time}.", "{node} 自 {time} 起已停止或仍在启动。"), ["node": node.message, "time": time.message])
    case .`logsEnd`: return Message(generated: Bilingual("The logs of {node} have no line in the {duration} since {time}: it is down or paused, or they are incomplete or were copied earlier.", "{node} 的日志自 {time} 起已有 {duration} 没有记录：节点已停止或停顿，或日志不全、复制得较早。"), ["duration": duration.message, "node": node.message, "time": time.message])
    case .`notConnected`: return Message(generated: Bilingual("{node} is not connected, so its newest lines are missing.", "{node} 未连接，缺少它最新的日志。"), ["node": node.message])
    case .`noNamingLog`: return Message(generated: Bilingual("The logs of {node} do not show whether it has the instance. Add its naming-server.log.", "{node} 的日志未显示它是否持有该实例。请补充其 naming-server.log。"), ["node": node.message])
    case .`paused`: return Message(generated: Bilingual("{node} has been paused since {time}.", "{node} 自 {time} 起停顿。"), ["node": node.message, "time": time.message])
    case .`beforeLogs`: return Message(generated: Bilingual("The instance may have registered before the logs of {node} begin, and no line shows it since. Ask {node} for its instance list.", "该实例可能在 {node} 的日志开始之前就已注册，此后没有日志提及它。{node} 的实例列表可以显示其状态。"), ["node": node.message])
    case .`noList`: return Message(generated: Bilingual("{node} holds the instance, but has pushed no list that shows whether it is offline. Ask {node} for its instance list.", "{node} 持有该实例，但未推送过能显示其是否下线的列表。{node} 的实例列表可以显示其状态。"), ["node": node.message])
    case .`noEarlierList`: return Message(generated: Bilingual("The list of {node} leaves out one instance, but no earlier list shows that the request caused that. Send the offline as a PATCH, which Nacos refuses for an unknown instance.", "{node} 的列表少了一个实例，但没有更早的列表能证明这是该请求所致。请用 PATCH 发送下线请求：实例不存在时 Nacos 会拒绝它。"), ["node": node.message])
    case .`unnamedDeparture`: return Message(generated: Bilingual("An instance of the service left at {time}, and no line shows whether it was this one. Ask {node} for its instance list.", "该服务有实例在 {time} 离开，但日志未显示是否就是它。{node} 的实例列表可以显示其状态。"), ["node": node.message, "time": time.message])
    case .`changeNotLogged`: return Message(generated: Bilingual("The naming-server.log of {node} ends before it would show the request of {time}.", "{node} 的 naming-server.log 在能显示 {time} 的请求之前就已结束。"), ["node": node.message, "time": time.message])
    case .`heldTwice`: return Message(generated: Bilingual("The provider reconnected when a node failed. {node} can keep its earlier connection, and with it the instance, for three minutes.", "提供者在某节点故障时重连过。{node} 可能将其旧连接连同该实例保留三分钟。"), ["node": node.message])
    case .`logHole`: return Message(generated: Bilingual("The logs of {node} have a gap from {time}, in which the instance changed on other nodes.", "{node} 的日志自 {time} 起有缺口，其间该实例在其他节点上发生了变化。"), ["node": node.message, "time": time.message])
    case .`logsMissing`: return Message(generated: Bilingual("The naming-server.log of {node} has a gap from {time}, and no line shows the instance since. Add the missing file, or ask {node} for its instance list.", "{node} 的 naming-server.log 自 {time} 起有缺口，此后没有日志提及该实例。请补充缺少的文件，或查询 {node} 的实例列表。"), ["node": node.message, "time": time.message])
    case .`slept`: return Message(generated: Bilingual("{node} slept or was suspended from {time}, and no line shows the instance since. Ask {node} for its instance list.", "{node} 自 {time} 起休眠或被挂起，此后没有日志提及该实例。{node} 的实例列表可以显示其状态。"), ["node": node.message, "time": time.message])
    case .`neverRegistered`: return Message(generated: Bilingual("No node logged a registration from this address. Check the address, service and namespace; a gRPC client may also connect from another IP.", "没有节点记录过来自该地址的注册。请核对地址、服务名和命名空间；gRPC 客户端也可能从另一个 IP 连接。"))
    case .`noAccessLog`: return Message(generated: Bilingual("An offline would have left no line in these logs. The access logs of all nodes, or naming-push.log of a node with a subscriber, would show it.", "下线不会在这些日志中留下记录。需要所有节点的访问日志，或某个有订阅者的节点的 naming-push.log。"))
    case .`unidentifiedWrite`: return Message(generated: Bilingual("A request at {time} changed an instance that no log names. A subscriber of the service would show whether it was this one.", "{time} 的请求修改了某个实例，但日志未记录是哪一个。该服务有订阅者时才能看出。"), ["time": time.message])
    case .`ambiguousList`: return Message(generated: Bilingual("An instance of the service is offline, but the nodes log only the size of the list. The log of a consumer would show which one.", "该服务有实例已下线，但节点只记录列表的大小。消费者的日志可以显示是哪一个。"))
    case .`sharedAddress`: return Message(generated: Bilingual("Several instances or connections share the IP, and the nodes do not log their ports. The log of a consumer would show which is listed.", "多个实例或连接共用该 IP，而节点不记录其端口。消费者的日志可以显示哪个在列表中。"))
    case .`failedWrite`: return Message(generated: Bilingual("The request at {time} failed, but may still have been applied. Send it again.", "{time} 的请求失败，但仍可能已生效。请重新发送。"), ["time": time.message])
    case .`offlineMayHaveExpired`: return Message(generated: Bilingual("Nacos may have discarded the offline state by {time}, and {node} has pushed no list since. A subscriber on {node} would show it.", "Nacos 可能已在 {time} 前丢弃下线状态，此后 {node} 未推送列表。{node} 上有订阅者时才能看出。"), ["node": node.message, "time": time.message])
    case .`tooRecent`: return Message(generated: Bilingual("{node} has pushed no list since the change. It counts as applied if {node} logs no raft trouble until {time}.", "变更之后 {node} 未推送列表。若 {node} 到 {time} 仍未记录 Raft 故障，即视为已生效。"), ["node": node.message, "time": time.message])
    case .`noRaftLog`: return Message(generated: Bilingual("{node} has pushed no list since the change. Its alipay-jraft.log, or a subscriber on {node}, would show whether the change arrived.", "变更之后 {node} 未推送列表。需要其 alipay-jraft.log 或 {node} 上的订阅者，才能看出变更是否已同步。"), ["node": node.message])
    case .`nodeProblem`: return Message(generated: Bilingual("{node} has pushed no list since the change, and has had a problem since {time} that can keep changes from it.", "变更之后 {node} 未推送列表，且它自 {time} 起存在可能阻碍变更同步的故障。"), ["node": node.message, "time": time.message])
    case .`missedPush`: return Message(generated: Bilingual("{node} has a subscriber, but has not pushed the change after {duration}.", "{node} 有订阅者，但 {duration} 后仍未推送该变更。"), ["duration": duration.message, "node": node.message])
    case .`noLeader`: return Message(generated: Bilingual("{node} cannot apply an offline or online: it has not heard from its raft leader since {time}.", "下线和上线在 {node} 上不会生效：它自 {time} 起未收到 Raft Leader 的消息。"), ["node": node.message, "time": time.message])
    case .`notApplied`: return Message(generated: Bilingual("{node} still lists the instance {duration} after the request.", "请求发出 {duration} 后，{node} 仍列出该实例。"), ["duration": duration.message, "node": node.message])
    case .`incompleteList`: return Message(generated: Bilingual("The log of {node} does not have its whole list.", "{node} 的日志中没有完整的实例列表。"), ["node": node.message])
    case .`disconnected`: return Message(generated: Bilingual("{node} has not been connected to Nacos since {time}, and keeps its last list.", "{node} 自 {time} 起未连上 Nacos，仍在使用最后收到的列表。"), ["node": node.message, "time": time.message])
    }
  }
}

package struct WordingNotice: MessageArgument, Hashable {
  package let message: Message
  package static var `unused`: Self { Self(message: Message(generated: Bilingual("not understood, so it may show a listing that the answer lacks; repair it or leave it out", "无法理解该文件，其中可能有结论未包含的实例；请修复或不要提供它"))) }
  package static func `cut`(bytes: any MessageArgument, records: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{records} records are longer than 1 MiB; {bytes} bytes of them were not kept", "{records} 条记录超过 1 MiB，其中 {bytes} 字节未保留"), ["bytes": bytes.message, "records": records.message])) }
  package static func `binary`(bytes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("the name is that of a Nacos log, but the file is not text: it is compressed, encrypted or damaged ({bytes} bytes)", "文件名像 Nacos 日志，但不是文本：可能经过压缩、加密或已损坏（{bytes} 字节）"), ["bytes": bytes.message])) }
  package static func `unrecognised`(bytes: any MessageArgument, first: any MessageArgument, lines: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("no line recognised as a Nacos log ({bytes} bytes, lines: {lines}); if it is a Nacos log, describe its format with --layout{first}", "没有一行可识别为 Nacos 日志（{bytes} 字节，{lines} 行）；若确是，请用 --layout 说明其行格式{first}"), ["bytes": bytes.message, "first": first.message, "lines": lines.message])) }
  package static func `crowded`(most: any MessageArgument, records: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("more than {most} records have the same second; {records} of them were counted and not judged", "同一秒内的记录超过 {most} 条；其中 {records} 条只计数，未分析"), ["most": most.message, "records": records.message])) }
  package static func `tableFull`(count: any CountedArgument, most: any MessageArgument, table: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("the table {table} was full at {most} entries and refused another {count} {count|time|times}, so findings may be missing", "内部表 {table} 已满（{most} 项），有 {count} 次未能加入新项，可能遗漏问题"), ["count": count.message, "most": most.message, "table": table.message])) }
  package static var `shorterLogs`: Self { Self(message: Message(generated: Bilingual("give the logs of a shorter period", "请提供时间范围更短的日志"))) }
  package static func `notUnderstood`(records: any MessageArgument, unknown: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{unknown} of the {records} records in the files of this log were not understood; if Nacos wrote them in a layout of your own, describe it with --layout", "该日志各文件共 {records} 条记录，其中 {unknown} 条未能识别；若它们是 Nacos 按自定义格式写出的，请用 --layout 说明"), ["records": records.message, "unknown": unknown.message])) }
  package static func `unknownMessages`(records: any MessageArgument, unknown: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{unknown} of the {records} records in the files of this log were not understood; they may come from a release of Nacos that nacoscope does not know yet, so update it, or describe them with --patterns", "该日志各文件共 {records} 条记录，其中 {unknown} 条未能识别；它们可能来自 nacoscope 尚不支持的 Nacos 版本，请升级 nacoscope，或用 --patterns 描述它们"), ["records": records.message, "unknown": unknown.message])) }
  package static var `mixedNodes`: Self { Self(message: Message(generated: Bilingual("the lines of several nodes are mixed in it, so they were not analysed; give each node its own log directory or file, or export the logs with a host or pod column", "其中混有多个节点的日志，因此未作分析；请让每个节点使用各自的日志目录或文件，或在导出时带上主机或 Pod 列"))) }
  package static var `unreadTimestamps`: Self { Self(message: Message(generated: Bilingual("most of its timestamps could not be read, so it was not analysed; remove the text around the log lines and give each node its own file, or describe the layout with --layout", "其中大部分时间戳无法读取，因此未作分析；请去掉日志行前后附加的内容并按节点分成不同文件，或用 --layout 说明格式"))) }
  package static func `firstLine`(shape: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("; the first line looks like: {shape}", "；首行形如：{shape}"), ["shape": shape.message])) }
  package static var `noAccessLog`: Self { Self(message: Message(generated: Bilingual("no access log of this node was read", "没有读取该节点的访问日志"))) }
  package static var `accessLog`: Self { Self(message: Message(generated: Bilingual("server.tomcat.accesslog.enabled=true (in containers TOMCAT_ACCESSLOG_ENABLED=true); the file is in bin/logs/ or logs/ of the start directory", "server.tomcat.accesslog.enabled=true（容器中为 TOMCAT_ACCESSLOG_ENABLED=true）；文件位于启动目录的 bin/logs/ 或 logs/"))) }
  package static var `noDate`: Self { Self(message: Message(generated: Bilingual("its lines have no date: the day is not known, and they cannot be compared with other logs", "这些日志行没有日期：无法得知发生在哪一天，也无法与其他日志对照时间"))) }
  package static var `wholeLines`: Self { Self(message: Message(generated: Bilingual("copy whole lines, with their date and time, or give the log file itself", "请复制完整的行（包括行首的日期和时间），或直接提供日志文件"))) }
  package static var `noPushes`: Self { Self(message: Message(generated: Bilingual("no push lines: the logs do not show when an instance went offline or online on this node", "没有推送日志：无法得知上下线何时在该节点生效"))) }
  package static var `pushLog`: Self { Self(message: Message(generated: Bilingual("naming-push.log at INFO (nacos.logging naming-push), and a subscriber of the service connected to this node", "naming-push.log 级别设为 INFO，并且有该服务的订阅者连接到此节点"))) }
}

extension NodeSign: MessageArgument {
  package var message: Message {
    switch self {
    case .`hasEnded`: return Message(generated: Bilingual("the process ended", "进程终止"))
    case .`isAbsent`: return Message(generated: Bilingual("the node did nothing for a while", "节点有一段时间没有任何活动"))
    case .`runsLate`: return Message(generated: Bilingual("timers ran late again and again", "定时任务反复迟到"))
    case .`hasFullHeap`: return Message(generated: Bilingual("memory ran out", "内存耗尽"))
    case .`collectsLong`: return Message(generated: Bilingual("garbage collections took long", "垃圾回收耗时很长"))
    case .`waitsForCPU`: return Message(generated: Bilingual("garbage collections waited for CPU time", "垃圾回收在等待 CPU"))
    case .`lacksFiles`: return Message(generated: Bilingual("no more files could be opened", "无法再打开文件"))
    case .`failsLookups`: return Message(generated: Bilingual("the names of peers could not be resolved", "无法解析其他节点的主机名"))
    case .`lacksDatabase`: return Message(generated: Bilingual("connections to the database failed", "数据库连接失败"))
    case .`lacksDisk`: return Message(generated: Bilingual("writes to the disk failed", "磁盘写入失败"))
    case .`losesLines`: return Message(generated: Bilingual("a log lacks lines", "日志缺少内容"))
    case .`losesClients`: return Message(generated: Bilingual("most clients fell silent", "多数客户端失去消息"))
    case .`isUnlisted`: return Message(generated: Bilingual("the member lists differ", "成员列表不一致"))
    case .`isOutsideGroup`: return Message(generated: Bilingual("a Raft group lacks the node", "Raft 组中没有该节点"))
    case .`hasLostAddresses`: return Message(generated: Bilingual("a Raft group has unknown addresses", "Raft 组中有未知地址"))
    case .`checksIdentity`: return Message(generated: Bilingual("the nodes check their server identity", "节点在校验服务端身份"))
    case .`isMissed`: return Message(generated: Bilingual("requests between nodes failed", "节点之间的请求失败"))
    case .`lacksLeader`: return Message(generated: Bilingual("Raft had no leader there", "该处的 Raft 没有 Leader"))
    case .`worksSometimes`: return Message(generated: Bilingual("other requests succeeded in between", "其间也有请求成功"))
    case .`isOneWay`: return Message(generated: Bilingual("the opposite direction worked", "反方向正常"))
    case .`isOfPair`: return Message(generated: Bilingual("only two nodes were involved", "只涉及两个节点"))
    case .`isOfGroup`: return Message(generated: Bilingual("the nodes formed groups that did not reach each other", "节点分成了互不可达的几组"))
    case .`isOfAll`: return Message(generated: Bilingual("no node reached any other", "所有节点互相不可达"))
    case .`isIrregular`: return Message(generated: Bilingual("some connections kept working, so no node or group was cut off", "部分连接仍然正常，没有节点或分组被完全隔离"))
    case .`lacksMajority`: return Message(generated: Bilingual("no majority was left", "已没有多数派"))
    case .`usesOldStore`: return Message(generated: Bilingual("it was in 1.x mode", "处于 1.x 模式"))
    case .`standsWithOthers`: return Message(generated: Bilingual("several nodes stood still together", "多个节点同时停顿"))
    case .`isAlwaysDelayed`: return Message(generated: Bilingual("every sync was slow", "每次同步都很慢"))
    case .`isSometimesDelayed`: return Message(generated: Bilingual("some syncs were prompt and others late", "同步时快时慢"))
    case .`failsInSpells`: return Message(generated: Bilingual("syncs were prompt between the failures", "两次中断之间同步正常"))
    }
  }
}

extension NodeCause: MessageArgument {
  package var message: Message {
    switch self {
    case .`restart`: return Message(generated: Bilingual("a restart", "重启"))
    case .`pause`: return Message(generated: Bilingual("a pause", "停顿"))
    case .`longCollection`: return Message(generated: Bilingual("a long garbage collection", "长时间的垃圾回收"))
    case .`cpu`: return Message(generated: Bilingual("a lack of CPU", "CPU 不足"))
    case .`heapFull`: return Message(generated: Bilingual("a full heap", "堆占满"))
    case .`outOfFiles`: return Message(generated: Bilingual("the limit of open files", "打开文件数达到上限"))
    case .`diskFull`: return Message(generated: Bilingual("a full disk", "磁盘写满"))
    case .`lostLog`: return Message(generated: Bilingual("a lost log", "日志丢失"))
    case .`database`: return Message(generated: Bilingual("a database outage", "数据库故障"))
    case .`nameLookup`: return Message(generated: Bilingual("failed name lookups", "域名解析失败"))
    case .`clientsCut`: return Message(generated: Bilingual("clients being cut off", "客户端网络中断"))
    case .`majorityLost`: return Message(generated: Bilingual("a lost majority", "失去多数派"))
    case .`cut`: return Message(generated: Bilingual("one node being cut off", "单个节点被隔离"))
    case .`split`: return Message(generated: Bilingual("a split", "集群分裂"))
    case .`link`: return Message(generated: Bilingual("one broken link", "单条链路中断"))
    case .`allLinks`: return Message(generated: Bilingual("the failure of all links", "所有链路中断"))
    case .`oneWay`: return Message(generated: Bilingual("a cut in one direction", "单向不通"))
    case .`lossy`: return Message(generated: Bilingual("packet loss", "丢包"))
    case .`syncPort`: return Message(generated: Bilingual("a closed sync port", "同步端口不通"))
    case .`raftPort`: return Message(generated: Bilingual("a closed Raft port", "Raft 端口不通"))
    case .`identity`: return Message(generated: Bilingual("a wrong server identity", "服务端身份不一致"))
    case .`outsideGroup`: return Message(generated: Bilingual("a node outside its Raft groups", "节点不在 Raft 组中"))
    case .`changedAddress`: return Message(generated: Bilingual("changed addresses", "地址变更"))
    case .`memberList`: return Message(generated: Bilingual("a wrong member list", "成员列表有误"))
    case .`oldMode`: return Message(generated: Bilingual("1.x mode", "1.x 模式"))
    case .`host`: return Message(generated: Bilingual("a pause of a shared host", "共用宿主机停顿"))
    case .`slowLink`: return Message(generated: Bilingual("a slow link", "链路延迟高"))
    case .`repeatedCuts`: return Message(generated: Bilingual("repeated cuts", "网络反复中断"))
    }
  }
}

package struct WordingUnidentified: MessageArgument, Hashable {
  package let message: Message
  package static var `ranOnTime`: Self { Self(message: Message(generated: Bilingual("the timers ran on time", "定时任务按时执行"))) }
  package static func `rulesOut`(causes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("That rules out each of these as the only cause: {causes}.", "因此以下各项都不是唯一的原因：{causes}。"), ["causes": causes.message])) }
  package static func `checkNode`(nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Read nacos.log of {nodes} from that time, and check the CPU, memory and disk of the host (vmstat 1, df -h, dmesg -T).", "请查看 {nodes} 在该时间的 nacos.log，并检查主机的 CPU、内存和磁盘（vmstat 1、df -h、dmesg -T）。"), ["nodes": nodes.message])) }
  package static func `checkPorts`(nodes: any MessageArgument, port: any MessageArgument, raftPort: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Test the ports {port} and {raftPort} between {nodes} and the other nodes, in both directions (nc -vz).", "请双向测试 {nodes} 与其他节点之间的 {port} 和 {raftPort} 端口（nc -vz）。"), ["nodes": nodes.message, "port": port.message, "raftPort": raftPort.message])) }
  package static var `sharedHost`: Self { Self(message: Message(generated: Bilingual("Another node did so at the same time: check first whether they share a host.", "其他节点同时出现了同样的情况：请先检查它们是否共用宿主机。"))) }
}

package struct WordingReach: MessageArgument, Hashable {
  package let message: Message
  package static var `title`: Self { Self(message: Message(generated: Bilingual("Who reached whom", "节点之间的连通情况"))) }
  package static var `corner`: Self { Self(message: Message(generated: Bilingual("From → to", "从 → 到"))) }
  package static var `works`: Self { Self(message: Message(generated: Bilingual("ok", "通"))) }
  package static var `fails`: Self { Self(message: Message(generated: Bilingual("FAILS", "不通"))) }
  package static var `sometimes`: Self { Self(message: Message(generated: Bilingual("SOMETIMES", "时通时断"))) }
  package static var `unknown`: Self { Self(message: Message(generated: Bilingual("unknown", "未知"))) }
  package static func `onlySync`(state: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("sync {state}", "同步{state}"), ["state": state.message])) }
  package static func `onlyRaft`(state: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Raft {state}", "Raft {state}"), ["state": state.message])) }
  package static var `syncWorks`: Self { Self(message: Message(generated: Bilingual("sync ok, Raft unknown", "同步正常，Raft 未知"))) }
}
