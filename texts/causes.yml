# Why: of verdicts, of effects, and of what cannot be told. A section is a type as in reports.yml.

# Why a cause has its verdict. {node}, {ms} and {n} are filled for each; {aside} is the node in parentheses, if it is known.
Because:
  # A beat touches only the last-beat time and health; it cannot enable (1.x).
  beatCannotEnableV1:
    en: 'on 1.x a heartbeat changes only the heartbeat time and the health: it cannot undo enabled=false'
    zh: '1.x 的心跳只更新最后心跳时间和健康状态，不会撤销 enabled=false'
  # A beat does not touch the metadata record that holds enabled=false (2.x, 3.x).
  beatCannotEnableV2:
    en: 'on 2.x and later a heartbeat does not change the metadata that holds enabled=false'
    zh: '2.x 及以后的心跳不会修改保存 enabled=false 的元数据记录'
  beatAnsweredUnknownThenPost:
    en: 'a heartbeat after the removal got the answer "unknown instance", and the client registered again at once'
    zh: '删除后的心跳收到“实例不存在”的响应，客户端随即重新注册'
  beatAfterRemovalCreated:
    en: 'the server created the instance again from a heartbeat after the removal; there was no registration'
    zh: '删除之后到达的心跳使服务端重新创建了实例（没有注册请求）'
  beatsButNoReturn: {en: '{n} heartbeats came after the operation, but the instance did not come back', zh: '之后有 {n} 次心跳，但没有恢复'}
  noBeatAfter: {en: 'the logs show no heartbeat of the instance after the operation', zh: '操作之后没有该实例的心跳记录'}
  noEvidenceAnywhere: {en: 'no node logged its instance list after the operation', zh: '没有任何节点的日志显示其列表之后的内容'}
  memberUnread: {en: 'the cluster has {n} more member(s) whose logs were not read', zh: '集群还有 {n} 个成员没有读取任何日志'}
  noAccessLog: {en: 'the access logs that were read do not cover that time{if cluster} on every node{/}', zh: '没有读取到覆盖{if cluster}所有节点{/}该时段的访问日志'}
  grpcHasNoBeats: {en: 'a gRPC client sends no heartbeats over HTTP', zh: 'gRPC 客户端不通过 HTTP 发送心跳'}
  nobodyReturned: {en: 'it did not come back on any node that could be checked', zh: '在可判断的节点上都没有恢复'}
  postBrought: {en: 'a registration was logged before it came back{aside}', zh: '恢复之前有注册请求{aside}'}
  postOverwroteEnabled: {en: 'a registration overwrote enabled=false, as it does on 1.x', zh: '注册请求覆盖了 enabled=false（1.x 的行为）'}
  noRegistration: {en: 'the logs show no registration before it came back', zh: '恢复之前没有注册请求'}
  publishersOwnRegistration: {en: 'its client published the service again over its own connection', zh: '其客户端通过自己的连接再次发布了该服务'}
  newClientSameAddress: {en: 'a client at the same address published the service when it came back', zh: '恢复时有同一地址的客户端发布该服务'}
  expiredAndForgotten:
    en: 'the instance left the list and was created again; this version stores the offline state only in the instance'
    zh: '实例离开列表后被重新创建；该版本的下线状态只保存在实例上'
  recordExpiredBeforeReturn:
    en: '{node} deleted its offline state before it came back (the instance had been gone for 60 s)'
    zh: '恢复之前，{node} 清理了其下线状态（实例已消失 60 秒）'
  awayLongerThanKept:
    en: 'it was gone{if cluster} from all nodes{/} for {ms}, and Nacos keeps the offline state only for 60 s by default; {if cluster}only one node logs the deletion of that state, and that line{/}{if standalone}the line about the deletion of that state{/} is not in these logs'
    zh: '恢复之前它已有 {ms} 不在{if cluster}任何节点上{/}{if standalone}列表中{/}，超过记录的默认保留时间（60 秒）；清理记录的日志{if cluster}只由一个节点写出，{/}未在已读日志中'
  notReturned: {en: 'the logs show that it stayed offline', zh: '就日志所见一直保持下线'}
  versionRemembers:
    en: 'this version keeps the offline state, and no line says that the state was deleted'
    zh: '该版本会记住下线状态；没有读到记录被删除的日志'
  versionForgetsButStayed: {en: 'this version does not keep the offline state, but the instance never left the list', zh: '该版本不会记住下线，但实例没有离开过列表'}
  removalHasNoMemory: {en: 'a removal leaves no state to keep', zh: '删除操作没有需要保留的状态'}
  recordExpiredWhileAlive:
    en: '{node} deleted its offline state while the instance was registered'
    zh: '实例尚未注销，{node} 就清理了其下线状态'
  # Nothing says whether the instance was there when its record went.
  recordExpiredInWindow: {en: '{node} deleted its offline state during that time', zh: '{node} 在此期间清理了其下线状态'}
  noRecordExpired: {en: 'no node logged that it deleted the offline state', zh: '没有节点记录清理其下线记录'}
  versionHasNoRecord: {en: '1.x does not store the offline state separately', zh: '1.x 没有该记录'}
  burstOnSameService: {en: 'other changes of the same service ran at the same time', zh: '同一服务同时有其他变更'}
  noBurst: {en: 'no other change of the service ran at the same time', zh: '没有与之重叠的同服务变更'}
  versionKeepsInstancesApart:
    en: 'this version stores each instance separately: parallel changes cannot overwrite each other'
    zh: '该版本按实例分别存储，并发变更不会互相覆盖'
  peerInstalledCopy: {en: 'the node got the old copy from another node just before it listed the instance again', zh: '该节点在重新返回实例之前从其他节点取回了旧副本'}
  backWithoutRequest: {en: 'it came back, and no registration or heartbeat explains that', zh: '实例重新出现，但找不到对应的注册或心跳'}
  anotherAtTheAddress:
    en: 'the address is listed again, but several instances share it, and the lines of a gRPC client do not name the port'
    zh: '同一地址重新出现，但该地址有多个实例，而 gRPC 客户端的日志不含端口'
  noReturnByPeer: {en: 'it did not come back', zh: '没有恢复'}
  shownBeforeRaftCaughtUp:
    en: 'the node listed the instance again without its offline state: distro brings the instance, but raft brings the state'
    zh: '该节点重新列出了实例却缺少下线状态：实例由 Distro 同步，状态由 Raft 同步'
  raftSpreadsIt: {en: 'Raft sends this change to all nodes, so any node can execute the request', zh: '该变更由 Raft 传播，与执行节点无关'}
  notForwardedNonOwner:
    en: 'v2/v3 HTTP writes are not forwarded, and {node} is not responsible for the instance'
    zh: 'v2/v3 的 HTTP 写请求不会转发，而 {node} 不是责任节点'
  wasForwarded: {en: 'it was forwarded to the responsible node', zh: '请求已转发给责任节点'}
  executedByOwner: {en: 'the responsible node executed it', zh: '执行节点就是责任节点'}
  ownerUnknown: {en: 'the responsible node is not known', zh: '责任节点未知'}
  lateOnNode: {en: '{node} applied it at least {ms} late', zh: '{node} 至少滞后 {ms}'}
  neverOnNode: {en: 'the later logs of {node} do not show the change', zh: '{node} 之后的日志中没有该变更'}
  leftAnotherWay:
    en: 'the instance left the list of {node} for another reason before the change appeared there'
    zh: '变更在 {node} 生效之前，实例已以其他方式离开其列表'
  maybeLateOnNode: {en: '{node} may have applied it up to {ms} late', zh: '{node} 可能滞后达 {ms}'}
  inTimeEverywhere: {en: 'every node applied it within the normal delay of the protocol', zh: '各节点均在协议的正常延迟内生效'}
  noEvidenceOnNodes: {en: '{node} pushed no list of the service, so the time of the change there is not known', zh: '{node} 上没有该服务的推送，无法得知何时变更'}
  # A node pushed the list before, and did not when the others did.
  noListInTime:
    en: 'other nodes applied the change; {node} had a subscriber, but pushed no list of the service at that time'
    zh: '该变更已在其他节点生效；{node} 有订阅者，却没有推送该服务的列表'
  staleReadSeen:
    en: 'somebody read a page on {node} before the change appeared there; the page had the same size as before the operation'
    zh: '有人在变更生效前查看了 {node} 的页面，响应大小与操作前相同'
  readBeforeVisible: {en: 'somebody read a page on {node} before the change appeared there', zh: '有人在变更生效前查看了 {node} 的页面'}
  noReadBefore: {en: 'nobody read a page of the service between the operation and its effect', zh: '操作与生效之间没有读取该服务页面'}
  requestFailed: {en: 'the request returned {n}', zh: '请求返回 {n}'}
  requestOk: {en: 'the request returned {n}', zh: '请求返回 {n}'}
  businessErrorPossible: {en: 'the status is 200, but the size of the response suggests an error', zh: '响应大小可能是 200 内的业务错误'}
  effectSeen: {en: 'it took effect on this instance', zh: '确实作用于该实例'}
  twinHeld:
    en: 'no node logged the instance that the request names; the same address is registered in another namespace or group'
    zh: '没有任何节点的日志提到所指实例，同一地址的实例在另一个命名空间或分组下'
  # The instance is persistent and an ephemeral one was named, or the other way round.
  otherCluster: {en: 'the request named another Nacos cluster than that of the instance', zh: '请求指定的 Nacos 集群与实例所在的不同'}
  twin: {en: 'the address had a persistent and an ephemeral instance, and the request changed only one', zh: '该地址同时有持久实例和临时实例，请求只作用于其中一个'}
  otherKind:
    en: 'the request and the instance do not match: one is ephemeral, the other is persistent'
    zh: '请求针对临时实例而该实例是持久实例，或相反'
  targetMayDiffer: {en: 'nothing changed on any node: the request may have named another instance', zh: '各节点均无变化：请求指定的可能是其他实例'}
  bodyNotLogged: {en: 'the request body was not logged', zh: '请求体没有记录'}
  deleteOfLiveGrpc:
    en: 'a gRPC client at that address publishes the service, and HTTP cannot remove its instance{aside}'
    zh: '该地址的 gRPC 客户端在发布该服务，HTTP 无法删除{aside}'
  deleteUnknownClient: {en: '{node} says that it has no HTTP client at that address', zh: '{node} 的日志显示没有该地址的 HTTP 客户端'}
  notADelete: {en: 'it was not an HTTP DELETE', zh: '不是 HTTP DELETE'}
  deleteWorked: {en: 'the instance was removed', zh: '实例已被删除'}
  nothingToDelete: {en: 'no line says that the instance did not exist', zh: '没有日志表明实例不存在'}
  membersChangedAround: {en: 'the list of healthy members changed {n} times within 30 s of the operation', zh: '前后 30 秒内健康成员列表变化 {n} 次'}
  membersStable: {en: 'the member lists did not change around that time', zh: '前后成员列表没有变化'}
  clocksBounded: {en: 'the clocks agree within {ms}', zh: '时钟偏差在 {ms} 以内'}
  clockSkewCorrected: {en: 'clocks differ by up to {ms}; all times are corrected', zh: '时钟相差达 {ms}，时间均已修正'}
  clockUnknown: {en: 'the clock difference of one node could not be measured', zh: '有节点的时钟无法界定'}

# Why an effect is not simply applied.
Delivery.Reason:
  noPush: {en: 'that node pushed no list that could show the change, usually because it had no subscriber', zh: '该节点没有推送过能体现此变更的列表，通常是因为当时没有订阅者'}
  noLog: {en: 'the naming logs of that node were not read for that time', zh: '没有读取到该节点覆盖该时段的 naming 日志'}
  already: {en: 'no change: it was already in that state', zh: '无变化：此前已是该状态'}
  absent: {en: 'the instance was not on that node', zh: '实例不在该节点'}
  expired: {en: 'it expired on that node; the expiry is listed separately', zh: '实例在该节点过期，属另一操作'}
  left: {en: 'the instance had already left the list of that node for another reason', zh: '实例先以其他方式离开该节点的列表'}
  stillShown: {en: 'later lists still contain it', zh: '之后重建的列表仍包含它'}
  silent: {en: 'the log of that node continues, but does not show the change', zh: '该节点有后续日志，但其中没有该变更'}
  overtaken: {en: 'the next operation came before the change appeared', zh: '在可见之前已有下一次操作'}
  failed: {en: 'the request failed', zh: '请求失败'}
  clockUnknown: {en: 'the clock difference of that node is not known, so its times cannot be compared', zh: '该节点的时钟无从校准，时间不可比较'}
  otherCluster: {en: 'nothing changed, because the request named another Nacos cluster', zh: '没有任何变化：请求指定了其他 Nacos 集群'}
  secondCopy: {en: 'it removed one connection, but may hold an earlier one from before a node restarted', zh: '该节点移除了一个连接，但可能仍持有节点重启之前的旧连接'}
  twin: {en: 'the address stays listed, because it has a second instance', zh: '该地址还有另一个实例，因此仍在列表中'}
  otherKind: {en: 'nothing was removed, because the request and the instance do not match: one is ephemeral, the other is persistent', zh: '没有移除任何实例：请求针对临时实例而该实例是持久实例，或相反'}
  hiddenBody: {en: 'the parameters are in the request body, which is not logged', zh: '参数在请求体中，而日志不记录请求体'}

# Why it is not known what a node or a consumer listed.
Facts.Timeline.Doubt:
  sharedAddress: {en: 'several instances share that address, and no line names the port of the one that is listed', zh: '多个实例共用该地址，日志中没有说明列出的是哪个端口'}
  notNamed: {en: 'no line of the node names the instance', zh: '该节点的日志没有提及该实例'}
  onlySizes: {en: 'an instance changed, and the node logs only the size of the list', zh: '有实例发生变化，而该节点只记录列表的大小'}
  heldTwice: {en: 'the node may still hold an earlier connection of the provider', zh: '该节点可能仍保留着提供者的旧连接'}
  wasDown: {en: 'the node was not running', zh: '该节点没有运行'}
  stoodStill: {en: 'the node was paused', zh: '该节点停顿'}
  noList: {en: 'the consumer had logged no list of the service', zh: '该消费者尚未记录此服务的实例列表'}
  consumerStopped: {en: 'the consumer had stopped', zh: '该消费者已停止'}
  # These read as in Delivery.Reason.
  noLog: {en: 'the naming logs of that node were not read for that time', zh: '没有读取到该节点覆盖该时段的 naming 日志'}
  silent: {en: 'the log of that node continues, but does not show the change', zh: '该节点有后续日志，但其中没有该变更'}
  noPush: {en: 'that node pushed no list that could show the change, usually because it had no subscriber', zh: '该节点没有推送过能体现此变更的列表，通常是因为当时没有订阅者'}

# Why the present state of an instance is unknown, or differs from the last request. `{node}` is a node or a consumer.
ListingReason:
  partialList:
    en: 'A list that {node} pushed lacks the instance, but no request took it offline. The subscriber may have asked for another Nacos cluster.'
    zh: '{node} 推送的列表中没有该实例，但没有请求将其下线。订阅者可能订阅的是其他 Nacos 集群。'
  otherCluster:
    en: 'The last offline missed the instance: it was answered “ok”, but named another Nacos cluster or none. Repeat it with `clusterName`.'
    zh: '最近的下线请求没有命中该实例：虽然返回“ok”，但指定了其他 Nacos 集群或未指定。请加上 `clusterName` 重新发送。'
  twin:
    en: 'The address had a persistent and an ephemeral instance, and the last request changed only one.'
    zh: '该地址同时有持久实例和临时实例，最近的请求只作用于其中一个。'
  registeredDisabled:
    en: 'The instance registered with `enabled=false` at {time}, and no logged request has put it online since.'
    zh: '该实例于 {time} 以 `enabled=false` 注册，此后日志中没有将其上线的请求。'
  otherSpelling:
    en: 'The logs write this IPv6 address in several ways, and a PUT reaches only the one that was registered. Use PATCH, which fails for another.'
    zh: '日志中该 IPv6 地址有多种写法，而 PUT 只对注册时的写法生效。请改用 PATCH，写法不符时它会报错。'
  logMuted:
    en: 'A request at {time} changed the level of a naming log on {node}, so later changes may not be logged. Set it to INFO.'
    zh: '{time} 有请求修改了 {node} 上服务发现日志的级别，此后的变更可能没有记录。请将其设为 INFO。'
  failover:
    en: '{node} has been in failover mode since {time}: it calls the instances in its failover files, not those that it logs.'
    zh: '{node} 自 {time} 起处于容灾（failover）模式：它调用的是容灾文件中的实例，而不是日志中的列表。'
  ignoredEmptyList:
    en: '{node} ignored an empty list at {time}, and keeps the addresses that it had.'
    zh: '{node} 于 {time} 忽略了空列表，继续使用原有地址。'
  clientClosed:
    en: '{node} closed one Nacos client at {time} and kept running; another may still hold this list.'
    zh: '{node} 于 {time} 关闭了一个 Nacos 客户端并继续运行；其他客户端可能仍持有该列表。'
  down:
    en: '{node} has been stopped or starting since {time}.'
    zh: '{node} 自 {time} 起已停止或仍在启动。'
  logsEnd:
    en: 'The logs of {node} have no line in the {duration} since {time}: it is down or paused, or they are incomplete or were copied earlier.'
    zh: '{node} 的日志自 {time} 起已有 {duration} 没有记录：节点已停止或停顿，或日志不全、复制得较早。'
  notConnected:
    en: '{node} is not connected, so its newest lines are missing.'
    zh: '{node} 未连接，缺少它最新的日志。'
  noNamingLog:
    en: 'The logs of {node} do not show whether it has the instance. Add its naming-server.log.'
    zh: '{node} 的日志未显示它是否持有该实例。请补充其 naming-server.log。'
  paused:
    en: '{node} has been paused since {time}.'
    zh: '{node} 自 {time} 起停顿。'
  beforeLogs:
    en: 'The instance may have registered before the logs of {node} begin, and no line shows it since. Ask {node} for its instance list.'
    zh: '该实例可能在 {node} 的日志开始之前就已注册，此后没有日志提及它。{node} 的实例列表可以显示其状态。'
  noList:
    en: '{node} holds the instance, but has pushed no list that shows whether it is offline. Ask {node} for its instance list.'
    zh: '{node} 持有该实例，但未推送过能显示其是否下线的列表。{node} 的实例列表可以显示其状态。'
  noEarlierList:
    en: 'The list of {node} leaves out one instance, but no earlier list shows that the request caused that. Send the offline as a PATCH, which Nacos refuses for an unknown instance.'
    zh: '{node} 的列表少了一个实例，但没有更早的列表能证明这是该请求所致。请用 PATCH 发送下线请求：实例不存在时 Nacos 会拒绝它。'
  unnamedDeparture:
    en: 'An instance of the service left at {time}, and no line shows whether it was this one. Ask {node} for its instance list.'
    zh: '该服务有实例在 {time} 离开，但日志未显示是否就是它。{node} 的实例列表可以显示其状态。'
  changeNotLogged:
    en: 'The naming-server.log of {node} ends before it would show the request of {time}.'
    zh: '{node} 的 naming-server.log 在能显示 {time} 的请求之前就已结束。'
  heldTwice:
    en: 'The provider reconnected when a node failed. {node} can keep its earlier connection, and with it the instance, for three minutes.'
    zh: '提供者在某节点故障时重连过。{node} 可能将其旧连接连同该实例保留三分钟。'
  logHole:
    en: 'The logs of {node} have a gap from {time}, in which the instance changed on other nodes.'
    zh: '{node} 的日志自 {time} 起有缺口，其间该实例在其他节点上发生了变化。'
  logsMissing:
    en: 'The naming-server.log of {node} has a gap from {time}, and no line shows the instance since. Add the missing file, or ask {node} for its instance list.'
    zh: '{node} 的 naming-server.log 自 {time} 起有缺口，此后没有日志提及该实例。请补充缺少的文件，或查询 {node} 的实例列表。'
  slept:
    en: '{node} slept or was suspended from {time}, and no line shows the instance since. Ask {node} for its instance list.'
    zh: '{node} 自 {time} 起休眠或被挂起，此后没有日志提及该实例。{node} 的实例列表可以显示其状态。'
  neverRegistered:
    en: 'No node logged a registration from this address. Check the address, service and namespace; a gRPC client may also connect from another IP.'
    zh: '没有节点记录过来自该地址的注册。请核对地址、服务名和命名空间；gRPC 客户端也可能从另一个 IP 连接。'
  noAccessLog:
    en: 'An offline would have left no line in these logs. The access {if cluster}logs of all nodes{/}{if standalone}log{/}, or naming-push.log{if cluster} of a node{/} with a subscriber, would show it.'
    zh: '下线不会在这些日志中留下记录。需要{if cluster}所有节点的{/}访问日志，或{if cluster}某个有订阅者的节点的{/}{if standalone}有订阅者时的{/} naming-push.log。'
  unidentifiedWrite:
    en: 'A request at {time} changed an instance that no log names. A subscriber of the service would show whether it was this one.'
    zh: '{time} 的请求修改了某个实例，但日志未记录是哪一个。该服务有订阅者时才能看出。'
  ambiguousList:
    en: 'An instance of the service is offline, but the {if cluster}nodes log{/}{if standalone}server logs{/} only the size of the list. The log of a consumer would show which one.'
    zh: '该服务有实例已下线，但节点只记录列表的大小。消费者的日志可以显示是哪一个。'
  sharedAddress:
    en: 'Several instances or connections share the IP, and the {if cluster}nodes do{/}{if standalone}server does{/} not log their ports. The log of a consumer would show which is listed.'
    zh: '多个实例或连接共用该 IP，而节点不记录其端口。消费者的日志可以显示哪个在列表中。'
  failedWrite:
    en: 'The request at {time} failed, but may still have been applied. Send it again.'
    zh: '{time} 的请求失败，但仍可能已生效。请重新发送。'
  offlineMayHaveExpired:
    en: 'Nacos may have discarded the offline state by {time}, and {node} has pushed no list since. A subscriber on {node} would show it.'
    zh: 'Nacos 可能已在 {time} 前丢弃下线状态，此后 {node} 未推送列表。{node} 上有订阅者时才能看出。'
  tooRecent:
    en: '{node} has pushed no list since the change. It counts as applied if {node} logs no raft trouble until {time}.'
    zh: '变更之后 {node} 未推送列表。若 {node} 到 {time} 仍未记录 Raft 故障，即视为已生效。'
  noRaftLog:
    en: '{node} has pushed no list since the change. Its alipay-jraft.log, or a subscriber on {node}, would show whether the change arrived.'
    zh: '变更之后 {node} 未推送列表。需要其 alipay-jraft.log 或 {node} 上的订阅者，才能看出变更是否已同步。'
  nodeProblem:
    en: '{node} has pushed no list since the change, and has had a problem since {time} that can keep changes from it.'
    zh: '变更之后 {node} 未推送列表，且它自 {time} 起存在可能阻碍变更同步的故障。'
  missedPush:
    en: '{node} has a subscriber, but has not pushed the change after {duration}.'
    zh: '{node} 有订阅者，但 {duration} 后仍未推送该变更。'
  noLeader:
    en: '{node} cannot apply an offline or online: it has not heard from its raft leader since {time}.'
    zh: '下线和上线在 {node} 上不会生效：它自 {time} 起未收到 Raft Leader 的消息。'
  notApplied:
    en: '{node} still lists the instance {duration} after the request.'
    zh: '请求发出 {duration} 后，{node} 仍列出该实例。'
  incompleteList:
    en: 'The log of {node} does not have its whole list.'
    zh: '{node} 的日志中没有完整的实例列表。'
  disconnected:
    en: '{node} has not been connected to Nacos since {time}, and keeps its last list.'
    zh: '{node} 自 {time} 起未连上 Nacos，仍在使用最后收到的列表。'

# What could not be read, and what could not be judged with what would help.
WordingNotice:
  unused:
    en: 'not understood, so it may show a listing that the answer lacks; repair it or leave it out'
    zh: '无法理解该文件，其中可能有结论未包含的实例；请修复或不要提供它'
  cut: {en: '{records} records are longer than 1 MiB; {bytes} bytes of them were not kept', zh: '{records} 条记录超过 1 MiB，其中 {bytes} 字节未保留'}
  binary: {en: 'the name is that of a Nacos log, but the file is not text: it is compressed, encrypted or damaged ({bytes} bytes)', zh: '文件名像 Nacos 日志，但不是文本：可能经过压缩、加密或已损坏（{bytes} 字节）'}
  unrecognised:
    en: 'no line recognised as a Nacos log ({bytes} bytes, lines: {lines}); if it is a Nacos log, describe its format with --layout{first}'
    zh: '没有一行可识别为 Nacos 日志（{bytes} 字节，{lines} 行）；若确是，请用 --layout 说明其行格式{first}'
  crowded: {en: 'more than {most} records have the same second; {records} of them were counted and not judged', zh: '同一秒内的记录超过 {most} 条；其中 {records} 条只计数，未分析'}
  tableFull:
    en: 'the table {table} was full at {most} entries and refused another {count} {count|time|times}, so findings may be missing'
    zh: '内部表 {table} 已满（{most} 项），有 {count} 次未能加入新项，可能遗漏问题'
  shorterLogs: {en: 'give the logs of a shorter period', zh: '请提供时间范围更短的日志'}
  notUnderstood:
    en: '{unknown} of the {records} records in the files of this log were not understood; if Nacos wrote them in a layout of your own, describe it with --layout'
    zh: '该日志各文件共 {records} 条记录，其中 {unknown} 条未能识别；若它们是 Nacos 按自定义格式写出的，请用 --layout 说明'
  unknownMessages:
    en: '{unknown} of the {records} records in the files of this log were not understood; they may come from a release of Nacos that nacoscope does not know yet, so update it, or describe them with --patterns'
    zh: '该日志各文件共 {records} 条记录，其中 {unknown} 条未能识别；它们可能来自 nacoscope 尚不支持的 Nacos 版本，请升级 nacoscope，或用 --patterns 描述它们'
  mixedNodes:
    en: 'the lines of several nodes are mixed in it, so they were not analysed; give each node its own log directory or file, or export the logs with a host or pod column'
    zh: '其中混有多个节点的日志，因此未作分析；请让每个节点使用各自的日志目录或文件，或在导出时带上主机或 Pod 列'
  unreadTimestamps:
    en: 'most of its timestamps could not be read, so it was not analysed; remove the text around the log lines and give each node its own file, or describe the layout with --layout'
    zh: '其中大部分时间戳无法读取，因此未作分析；请去掉日志行前后附加的内容并按节点分成不同文件，或用 --layout 说明格式'
  firstLine: {en: '; the first line looks like: {shape}', zh: '；首行形如：{shape}'}
  noAccessLog: {en: 'no access log of this node was read', zh: '没有读取该节点的访问日志'}
  accessLog:
    en: 'server.tomcat.accesslog.enabled=true (in containers TOMCAT_ACCESSLOG_ENABLED=true); the file is in bin/logs/ or logs/ of the start directory'
    zh: 'server.tomcat.accesslog.enabled=true（容器中为 TOMCAT_ACCESSLOG_ENABLED=true）；文件位于启动目录的 bin/logs/ 或 logs/'
  noDate: {en: 'its lines have no date: the day is not known, and they cannot be compared with other logs', zh: '这些日志行没有日期：无法得知发生在哪一天，也无法与其他日志对照时间'}
  wholeLines: {en: 'copy whole lines, with their date and time, or give the log file itself', zh: '请复制完整的行（包括行首的日期和时间），或直接提供日志文件'}
  noPushes: {en: 'no push lines: the logs do not show when an instance went offline or online on this node', zh: '没有推送日志：无法得知上下线何时在该节点生效'}
  pushLog: {en: 'naming-push.log at INFO (nacos.logging naming-push), and a subscriber of the service connected to this node', zh: 'naming-push.log 级别设为 INFO，并且有该服务的订阅者连接到此节点'}

# What was observed about nodes whose problem has no known cause.
NodeSign:
  hasEnded: {en: 'the process ended', zh: '进程终止'}
  isAbsent: {en: 'the node did nothing for a while', zh: '节点有一段时间没有任何活动'}
  runsLate: {en: 'timers ran late again and again', zh: '定时任务反复迟到'}
  hasFullHeap: {en: 'memory ran out', zh: '内存耗尽'}
  collectsLong: {en: 'garbage collections took long', zh: '垃圾回收耗时很长'}
  waitsForCPU: {en: 'garbage collections waited for CPU time', zh: '垃圾回收在等待 CPU'}
  lacksFiles: {en: 'no more files could be opened', zh: '无法再打开文件'}
  failsLookups: {en: 'the names of peers could not be resolved', zh: '无法解析其他节点的主机名'}
  lacksDatabase: {en: 'connections to the database failed', zh: '数据库连接失败'}
  lacksDisk: {en: 'writes to the disk failed', zh: '磁盘写入失败'}
  losesLines: {en: 'a log lacks lines', zh: '日志缺少内容'}
  losesClients: {en: 'most clients fell silent', zh: '多数客户端失去消息'}
  isUnlisted: {en: 'the member lists differ', zh: '成员列表不一致'}
  isOutsideGroup: {en: 'a Raft group lacks the node', zh: 'Raft 组中没有该节点'}
  hasLostAddresses: {en: 'a Raft group has unknown addresses', zh: 'Raft 组中有未知地址'}
  checksIdentity: {en: 'the nodes check their server identity', zh: '节点在校验服务端身份'}
  isMissed: {en: 'requests between nodes failed', zh: '节点之间的请求失败'}
  lacksLeader: {en: 'Raft had no leader there', zh: '该处的 Raft 没有 Leader'}
  worksSometimes: {en: 'other requests succeeded in between', zh: '其间也有请求成功'}
  isOneWay: {en: 'the opposite direction worked', zh: '反方向正常'}
  isOfPair: {en: 'only two nodes were involved', zh: '只涉及两个节点'}
  isOfGroup: {en: 'the nodes formed groups that did not reach each other', zh: '节点分成了互不可达的几组'}
  isOfAll: {en: 'no node reached any other', zh: '所有节点互相不可达'}
  isIrregular: {en: 'some connections kept working, so no node or group was cut off', zh: '部分连接仍然正常，没有节点或分组被完全隔离'}
  lacksMajority: {en: 'no majority was left', zh: '已没有多数派'}
  usesOldStore: {en: 'it was in 1.x mode', zh: '处于 1.x 模式'}
  standsWithOthers: {en: 'several nodes stood still together', zh: '多个节点同时停顿'}
  isAlwaysDelayed: {en: 'every sync was slow', zh: '每次同步都很慢'}
  isSometimesDelayed: {en: 'some syncs were prompt and others late', zh: '同步时快时慢'}
  failsInSpells: {en: 'syncs were prompt between the failures', zh: '两次中断之间同步正常'}

# The causes of node problems, as the object of "rules out".
NodeCause:
  restart: {en: 'a restart', zh: '重启'}
  pause: {en: 'a pause', zh: '停顿'}
  longCollection: {en: 'a long garbage collection', zh: '长时间的垃圾回收'}
  cpu: {en: 'a lack of CPU', zh: 'CPU 不足'}
  heapFull: {en: 'a full heap', zh: '堆占满'}
  outOfFiles: {en: 'the limit of open files', zh: '打开文件数达到上限'}
  diskFull: {en: 'a full disk', zh: '磁盘写满'}
  lostLog: {en: 'a lost log', zh: '日志丢失'}
  database: {en: 'a database outage', zh: '数据库故障'}
  nameLookup: {en: 'failed name lookups', zh: '域名解析失败'}
  clientsCut: {en: 'clients being cut off', zh: '客户端网络中断'}
  majorityLost: {en: 'a lost majority', zh: '失去多数派'}
  cut: {en: 'one node being cut off', zh: '单个节点被隔离'}
  split: {en: 'a split', zh: '集群分裂'}
  link: {en: 'one broken link', zh: '单条链路中断'}
  allLinks: {en: 'the failure of all links', zh: '所有链路中断'}
  oneWay: {en: 'a cut in one direction', zh: '单向不通'}
  lossy: {en: 'packet loss', zh: '丢包'}
  syncPort: {en: 'a closed sync port', zh: '同步端口不通'}
  raftPort: {en: 'a closed Raft port', zh: 'Raft 端口不通'}
  identity: {en: 'a wrong server identity', zh: '服务端身份不一致'}
  outsideGroup: {en: 'a node outside its Raft groups', zh: '节点不在 Raft 组中'}
  changedAddress: {en: 'changed addresses', zh: '地址变更'}
  memberList: {en: 'a wrong member list', zh: '成员列表有误'}
  oldMode: {en: '1.x mode', zh: '1.x 模式'}
  host: {en: 'a pause of a shared host', zh: '共用宿主机停顿'}
  slowLink: {en: 'a slow link', zh: '链路延迟高'}
  repeatedCuts: {en: 'repeated cuts', zh: '网络反复中断'}

# The rest of the answer "cause not identified".
WordingUnidentified:
  ranOnTime: {en: 'the timers ran on time', zh: '定时任务按时执行'}
  rulesOut: {en: 'That rules out each of these as the only cause: {causes}.', zh: '因此以下各项都不是唯一的原因：{causes}。'}
  checkNode:
    en: 'Read nacos.log of {nodes} from that time, and check the CPU, memory and disk of the host (vmstat 1, df -h, dmesg -T).'
    zh: '请查看 {nodes} 在该时间的 nacos.log，并检查主机的 CPU、内存和磁盘（vmstat 1、df -h、dmesg -T）。'
  checkPorts:
    en: 'Test the ports {port} and {raftPort} between {nodes} and the other nodes, in both directions (nc -vz).'
    zh: '请双向测试 {nodes} 与其他节点之间的 {port} 和 {raftPort} 端口（nc -vz）。'
  sharedHost:
    en: 'Another node did so at the same time: check first whether they share a host.'
    zh: '其他节点同时出现了同样的情况：请先检查它们是否共用宿主机。'

# The table of who reached whom.
WordingReach:
  title: {en: 'Who reached whom', zh: '节点之间的连通情况'}
  corner: {en: 'From → to', zh: '从 → 到'}
  works: {en: 'ok', zh: '通'}
  fails: {en: 'FAILS', zh: '不通'}
  sometimes: {en: 'SOMETIMES', zh: '时通时断'}
  unknown: {en: 'unknown', zh: '未知'}
  onlySync: {en: 'sync {state}', zh: '同步{state}'}
  onlyRaft: {en: 'Raft {state}', zh: 'Raft {state}'}
  syncWorks: {en: 'sync ok, Raft unknown', zh: '同步正常，Raft 未知'}
