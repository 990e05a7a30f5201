// Made by `make patterns` of texts/events.yml. Do not edit.
// swift-format-ignore-file

import Analysis
import Primitives

extension EventMeaning {
  /// The meaning of an event kind; nil for kinds that no pattern produces.
  static func words(of kind: EventKind) -> EventMeaning? {
    switch kind {
    case .register:
      return EventMeaning(
Bilingual("a registration request ended on this node in that second with that status; the user agent shows whether another node forwarded it", "注册请求在该秒于本节点结束，状态码如所示；节点转发的副本可由 User-Agent 识别"),
not: Bilingual("that other nodes list the instance, or that v2 and v3 accepted it: they can return an error with status 200. gRPC clients register without such a line", "不能证明其他节点已列出该实例，也不能证明 v2/v3 已接受（错误可能藏在 200 里）；gRPC 客户端注册时没有这一行"))
    case .deregister:
      return EventMeaning(
Bilingual("a request to remove the instance ended on this node in that second with that status", "删除实例的请求在该秒于本节点结束，状态码如所示"),
not: Bilingual("that the instance existed, that it stays removed (a heartbeat or the client may create it again), or that other nodes removed it", "不能证明实例原本存在，也不能证明它不会回来（心跳或客户端可能重建），更不能证明其他节点已删除"))
    case .update:
      return EventMeaning(
Bilingual("a request to change an instance (online, offline, weight, metadata) ended on this node in that second", "修改实例（上线、下线、权重、元数据）的请求在该秒于本节点结束"),
not: Bilingual("which instance it was, if the body was not logged, or which nodes applied the change", "请求体未记录时不能证明是哪个实例，也不能证明变更在哪些节点可见"))
    case .beat:
      return EventMeaning(
Bilingual("the client of this instance was alive and reached this node in that second", "该秒内此实例的客户端存活，且能访问本节点"),
not: Bilingual("that the instance is online: a heartbeat cannot put an offline instance online. But it can create a deleted instance again", "不能证明实例处于上线状态：心跳无法启用已被禁用的实例；但可能重建已被删除的实例"))
    case .beatRefused:
      return EventMeaning(
Bilingual("a heartbeat was refused: the sender is not logged in or has no write permission (401, 403), or the node does not serve this API", "心跳被拒绝：发送者未登录或没有写权限（401、403），或节点不提供该接口"),
not: Bilingual("that the instance is gone: a node removes it after 30 s without an accepted heartbeat", "不能证明实例已消失：节点在 30 秒内没有收到有效心跳后才会移除它"))
    case .listRead:
      return EventMeaning(
Bilingual("somebody read the instance list of a service from this node", "有人从本节点读取了某服务的实例列表"),
not: Bilingual("what was in the list: only its size is logged", "不能证明列表内容：日志只记录了大小"))
    case .listPolled:
      return EventMeaning(
Bilingual("that host asked this node for an instance list, and got one", "该主机向本节点查询了实例列表，并得到应答"),
not: Bilingual("which service it asked for", "不能说明查询的是哪个服务"))
    case .catalogRead:
      return EventMeaning(
Bilingual("somebody read the console page of a service on this node", "有人在本节点的控制台查看了某服务"),
not: Bilingual("what the page showed; a page that was read before the change appeared here was only too early", "不能证明页面显示的内容；若在变更可见之前读取，只是读得太早"))
    case .peerRequest:
      return EventMeaning(
Bilingual("another node reached this one over HTTP in that second", "该秒内另一节点通过 HTTP 访问了本节点"),
not: Bilingual("that this node accepted the data, unless the status and later lines say so", "不能证明所带数据已被采用，除非状态码和后续日志表明"))
    case .switchChanged:
      return EventMeaning(
Bilingual("an operator set this switch of the registry through this node in that second", "该秒内有人通过本节点修改了注册中心的开关"),
not: Bilingual("that the other nodes applied it, or whether somebody set it back later: a change in a request body is not logged", "不能证明其他节点已采用，也不能证明之后未改回：放在请求体里的修改不会记录"))
    case .logLevelChanged:
      return EventMeaning(
Bilingual("somebody asked this node to change the level of a naming log", "有人请求本节点修改某个服务发现日志的级别"),
not: Bilingual("that other nodes changed theirs, or that the level outlasts a restart", "不能证明其他节点也已修改，也不能证明重启后仍然有效"))
    case .changeChecked:
      return EventMeaning(
Bilingual("this node checked whether the sender may change the named resource; for an offline or online the line names the service", "本节点检查了请求方是否有权修改所列资源；对实例上下线，这里列出其服务"),
not: Bilingual("that the request was allowed or executed, which instance it was, or whether it was an offline or an online", "不能证明请求被允许或已执行，也不能证明是哪个实例、是上线还是下线"))
    case .requestChecked:
      return EventMeaning(
Bilingual("a request reached this node, and authentication is on", "启用鉴权的本节点收到了一个请求"),
not: Bilingual("that the request was allowed: see the next lines", "不能证明请求被允许：以后面的日志为准"))
    case .identityRefused:
      return EventMeaning(
Bilingual("this node refused an internal request from that address: the request did not have the identity that this node expects", "本节点拒绝了该地址的内部请求：其身份标识与本节点的配置不符"),
not: Bilingual("that the address is a member of the cluster: any HTTP client can send such a request", "不能证明该地址是集群成员：任何 HTTP 客户端都可以这样请求"))
    case .clientConnect:
      return EventMeaning(
Bilingual("this node knows this client from now on", "从此刻起本节点知道该客户端"),
not: Bilingual("what the client publishes; a registration over gRPC is not logged here", "不能证明它发布了什么；gRPC 连接的注册不在此处记录"))
    case .clientDisconnect:
      return EventMeaning(
Bilingual("this node removed the client and everything that the client published here", "本节点移除了该客户端及其在此发布的全部内容"),
not: Bilingual("why: the client closed the connection, timed out, or moved to another node", "不能证明原因：客户端关闭、超时，或被其他节点接管"))
    case .clientChange:
      return EventMeaning(
Bilingual("the instance that this client publishes for this service changed on this node", "该客户端在此服务下发布的内容在本节点发生了变化"),
not: Bilingual("what the change was (a registration or an update), or that it was pushed to any subscriber", "不能证明是何种变化（注册或修改），也不能证明已通知订阅者"))
    case .clientRemove:
      return EventMeaning(
Bilingual("this client no longer publishes an instance of this service on this node", "该客户端在本节点不再发布此服务的任何实例"),
not: Bilingual("who asked for it, or that other nodes did the same", "不能证明由谁发起，也不能证明其他节点同样如此"))
    case .clientAdd:
      return EventMeaning(
Bilingual("this node got the client from another node by sync", "本节点从对等节点的同步中获得该客户端"),
not: Bilingual("that its services came with it", "不能证明其服务数据也一并到达"))
    case .clientDelete:
      return EventMeaning(
Bilingual("another node asked this node to remove the client", "对等节点通知本节点移除该客户端"),
not: Bilingual("that the client is dead: its responsible node may have changed", "不能证明客户端已下线：可能只是责任节点变化"))
    case .clientProxied:
      return EventMeaning(
Bilingual("this connection belongs to a client at another address than the one in its id", "该连接所属客户端的地址与连接 ID 中的地址不同"),
not: Bilingual("the address that the client registers; it can set another one", "不能证明客户端注册的地址；它可以另行指定"))
    case .removeUnknownClient:
      return EventMeaning(
Bilingual("this node was asked to remove an instance of a client that it does not know", "本节点被要求删除一个未知客户端的实例"),
not: Bilingual("that the instance is gone elsewhere: the request may have gone to the wrong node", "不能证明实例在别处已消失：请求可能发到了错误的节点"))
    case .metadataExpired:
      return EventMeaning(
Bilingual("this node deleted the metadata of the instance or service, including its offline state", "本节点清除了该实例或服务的元数据，包括下线状态"),
not: Bilingual("that the instance is listed again at once: that happens at the next change of the service", "不能证明实例立即重新可见：要等到该服务下一次变更"))
    case .autoDelete:
      return EventMeaning(
Bilingual("this node removed the instance because its heartbeats had stopped here", "心跳在本节点中断，本节点删除了该实例"),
not: Bilingual("that the client is dead: it may send its heartbeats to another node", "不能证明客户端已停止：它可能向其他节点发送心跳"))
    case .autoDeleteFailed:
      return EventMeaning(
Bilingual("this node could not remove an instance whose heartbeats had stopped: it is still listed", "本节点未能移除心跳中断的实例：它仍在列表中"),
not: Bilingual("that it stays: the node tries again every 5 s", "不能证明它会一直存在：节点每 5 秒重试"))
    case .unhealthy:
      return EventMeaning(
Bilingual("this node marked the instance unhealthy: no heartbeat came in time, or a probe failed", "心跳超时或探测失败，本节点将实例标记为不健康"),
not: Bilingual("that an operator took it offline: IP-DISABLED means unhealthy, not enabled=false", "不能证明有人将其下线：IP-DISABLED 表示不健康，并非 enabled=false"))
    case .healthy:
      return EventMeaning(
Bilingual("this node marked the instance healthy again: a heartbeat came", "收到心跳，本节点将实例恢复为健康"),
not: Bilingual("that it is online: healthy and enabled are different states", "不能证明实例已上线：健康与启用是两个状态"))
    case .serviceCleaned:
      return EventMeaning(
Bilingual("this node removed an empty service", "本节点清理了一个空服务"),
not: Bilingual("that anything went wrong: this is routine", "不能证明出错：这是例行清理"))
    case .distroStart:
      return EventMeaning(
Bilingual("this node began to send a change to the named node", "本节点开始向该对等节点发送变更"),
not: Bilingual("that it arrived: see [DISTRO-END], or the log of the other node", "不能证明已送达：请看 [DISTRO-END] 或对方日志"))
    case .distroEnd:
      return EventMeaning(
Bilingual("this node finished sending a change to the named node; the line says whether it succeeded", "向该对等节点的发送已结束，成败如所示"),
not: Bilingual("that the other node has applied the change: it rebuilds its list up to 600 ms later", "不能证明对方已可见：对方最多在 600 毫秒后重建列表"))
    case .distroReceive:
      return EventMeaning(
Bilingual("this node received a change; the address in the line is its own", "本节点收到变更；所示地址是它自己"),
not: Bilingual("who sent it, or that it was newer than the data of this node", "不能证明发送者，也不能证明比本地数据更新"))
    case .distroSyncCancelled:
      return EventMeaning(
Bilingual("this node stopped sending because it considered the other node unhealthy", "本节点认为对方不健康，放弃发送"),
not: Bilingual("that the other node was down: this node only thought so", "不能证明对方停机：只是本节点这样认为"))
    case .distroVerifyCancelled:
      return EventMeaning(
Bilingual("this node skipped a verification with an unhealthy node", "对方不健康，本节点跳过一轮校验"),
not: Bilingual("that the data is different", "不能证明数据不一致"))
    case .distroSyncFailed:
      return EventMeaning(
Bilingual("this node failed to send a change to another node", "向对等节点发送变更失败"),
not: Bilingual("that the change never arrived: the node sends it again", "不能证明变更从未同步成功：会重试"))
    case .distroTaskSlow:
      return EventMeaning(
Bilingual("a sync task took that long on this node", "本节点的一个同步任务耗时如所示"),
not: Bilingual("that anything was lost", "不能证明有数据丢失"))
    case .verifyDiffers:
      return EventMeaning(
Bilingual("a verification found that the other node has a different copy of this client", "校验时对方持有的该客户端数据不一致"),
not: Bilingual("that the difference stays: the responsible node sends the client again at once", "不能证明持续不一致：责任节点会立即重发"))
    case .verifyInvalid:
      return EventMeaning(
Bilingual("this node fetches or sends the data of the client again after a verification", "校验后正在重新拉取或发送该客户端数据"),
not: Bilingual("that data was lost: a repair is routine after a reconnect", "不能证明数据丢失：重连后的修复属于常规"))
    case .verifyResent:
      return EventMeaning(
Bilingual("this node fetches or sends the data of the client again after a verification", "校验后正在重新拉取或发送该客户端数据"),
not: Bilingual("that data was lost: a repair is routine after a reconnect", "不能证明数据丢失：重连后的修复属于常规"))
    case .checksumRepair:
      return EventMeaning(
Bilingual("this 1.x node found that its data does not match the checksum of another node; it fetches or deletes that data", "1.x 节点发现与对方校验和不一致，将拉取或删除数据"),
not: Bilingual("which of the two nodes was right", "不能证明哪一方正确"))
    case .ownerConflict:
      return EventMeaning(
Bilingual("this node and another node both think that they are responsible for the same key", "对方声称负责一个本节点也认为自己负责的键"),
not: Bilingual("which member list is right", "不能证明哪一方的成员列表正确"))
    case .redirectRefused:
      return EventMeaning(
Bilingual("this node refused a forwarded request: it thinks that it is not responsible", "本节点拒绝了转发请求：它认为自己不负责"),
not: Bilingual("that the request was wrong: the two nodes have different member lists", "不能证明请求有误：两边成员列表不同"))
    case .forwardFailed:
      return EventMeaning(
Bilingual("this node could not forward a request to the responsible node", "本节点未能将请求转发给责任节点"),
not: Bilingual("that nothing was executed there: the answer may have been lost", "不能证明对方未执行：可能只是响应丢失"))
    case .snapshotLoaded:
      return EventMeaning(
Bilingual("this node is starting and tried to load the data of the named node; the line says whether it succeeded or failed", "本节点启动时从该对等节点加载全量数据，成败如所示"),
not: Bilingual("that loading from other nodes failed too", "不能证明其他对等节点也无法提供数据"))
    case .datumAdded:
      return EventMeaning(
Bilingual("this 1.x node added the instance to the list of the service", "1.x 节点上该服务的列表新增了此实例"),
not: Bilingual("why, or that other nodes have the same list; the first line of a rotated log shows only the state at that time", "不能证明原因，也不能证明其他节点的列表相同；日志轮转后的第一行只说明当时状态"))
    case .datumRemoved:
      return EventMeaning(
Bilingual("this 1.x node removed the instance from the list of the service", "1.x 节点上该服务的列表移除了此实例"),
not: Bilingual("why, or that other nodes have the same list; the first line of a rotated log shows only the state at that time", "不能证明原因，也不能证明其他节点的列表相同；日志轮转后的第一行只说明当时状态"))
    case .datumEnabled:
      return EventMeaning(
Bilingual("on this 1.x node the instance became enabled", "1.x 节点上该实例变为启用"),
not: Bilingual("which request caused it, or that other nodes agree", "不能证明由哪个请求引起，也不能证明其他节点一致"))
    case .datumDisabled:
      return EventMeaning(
Bilingual("on this 1.x node the instance became disabled", "1.x 节点上该实例变为禁用"),
not: Bilingual("which request caused it, or that other nodes agree", "不能证明由哪个请求引起，也不能证明其他节点一致"))
    case .datumHealthy:
      return EventMeaning(
Bilingual("on this 1.x node the health of the instance changed", "1.x 节点上该实例的健康状态发生变化"),
not: Bilingual("that it was taken offline or online", "不能证明有人将其上线或下线"))
    case .datumUnhealthy:
      return EventMeaning(
Bilingual("on this 1.x node the health of the instance changed", "1.x 节点上该实例的健康状态发生变化"),
not: Bilingual("that it was taken offline or online", "不能证明有人将其上线或下线"))
    case .datumSame:
      return EventMeaning(
Bilingual("this 1.x node wrote the list of the service; compare it with the line before to see what changed", "1.x 节点写入了该服务的列表；与上一行比较即可得知变化"),
not: Bilingual("what changed: a single line shows only a state", "单独一行不能证明变化内容：它只是一个状态"))
    case .datumWeight:
      return EventMeaning(
Bilingual("the weight of the instance changed on this 1.x node", "1.x 节点上该实例的权重已改变"),
not: Bilingual("who changed it: see the request in the access log", "不能证明由谁设置：请求日志会说明"))
    case .datum:
      return EventMeaning(
Bilingual("this 1.x node wrote the list of the service; compare it with the line before to see what changed", "1.x 节点写入了该服务的列表；与上一行比较即可得知变化"),
not: Bilingual("what changed: a single line shows only a state", "单独一行不能证明变化内容：它只是一个状态"))
    case .listed:
      return EventMeaning(
Bilingual("on this 1.x node the list of the service changed as shown, or lost the named instance", "1.x 节点上该服务的列表变为所示内容，或移除了所指实例"),
not: Bilingual("why, or whether an instance is offline: the list also names offline instances", "不能证明原因，也不能证明实例是否已下线：列表中也包含已下线的实例"))
    case .unlisted:
      return EventMeaning(
Bilingual("on this 1.x node the list of the service changed as shown, or lost the named instance", "1.x 节点上该服务的列表变为所示内容，或移除了所指实例"),
not: Bilingual("why, or whether an instance is offline: the list also names offline instances", "不能证明原因，也不能证明实例是否已下线：列表中也包含已下线的实例"))
    case .instanceList:
      return EventMeaning(
Bilingual("on this 1.x node the list of the service changed as shown, or lost the named instance", "1.x 节点上该服务的列表变为所示内容，或移除了所指实例"),
not: Bilingual("why, or whether an instance is offline: the list also names offline instances", "不能证明原因，也不能证明实例是否已下线：列表中也包含已下线的实例"))
    case .push:
      return EventMeaning(
Bilingual("this node rebuilt the list of the service and pushed it to that subscriber; the sizes are the numbers of instances", "本节点重建了该服务的列表并推送给该订阅者；数字表示列表大小"),
not: Bilingual("which instance changed, or that the subscriber used the list", "不能证明是哪个实例变化，也不能证明订阅者采用了列表"))
    case .pushFailed:
      return EventMeaning(
Bilingual("this push of a change did not reach that subscriber", "这次推送未能通知该订阅者"),
not: Bilingual("that the subscriber never got the change: the node tries again, and clients also ask for the list", "不能证明最终未通知：会重试，客户端也会主动拉取"))
    case .pushAnswered:
      return EventMeaning(
Bilingual("a push over UDP reached a subscriber on that host", "UDP 推送到达了该主机上的一个订阅者"),
not: Bilingual("which list it was, or that other subscribers there got theirs", "不能证明是哪个列表，也不能证明该主机上的其他订阅者收到了推送"))
    case .pushScheduled:
      return EventMeaning(
Bilingual("this node sent a changed list of the service to a subscriber on that host, over UDP", "本节点通过 UDP 向该主机上的订阅者发送了该服务的新列表"),
not: Bilingual("that it arrived, or what was in the list", "不能证明推送已送达，也看不出列表的内容"))
    case .healthyListChanged:
      return EventMeaning(
Bilingual("the list of healthy members changed on this node, so instances get a different responsible node", "本节点的健康成员列表发生变化，实例的责任节点随之改变"),
not: Bilingual("that other nodes have the same list", "不能证明其他节点的列表相同"))
    case .memberReportFailed:
      return EventMeaning(
Bilingual("this node could not reach the named node with its report", "本节点未能向该对等节点上报"),
not: Bilingual("that the other node is down: the network between them may be broken", "不能证明对方停机：可能只是网络不通"))
    case .memberUnhealthy:
      return EventMeaning(
Bilingual("this node could not reach the named node with its report", "本节点未能向该对等节点上报"),
not: Bilingual("that the other node is down: the network between them may be broken", "不能证明对方停机：可能只是网络不通"))
    case .memberState:
      return EventMeaning(
Bilingual("this node sees the named node in that state", "在本节点看来对方处于该状态"),
not: Bilingual("that other nodes see the same state", "不能证明其他节点也这样认为"))
    case .memberList:
      return EventMeaning(
Bilingual("this node has the member list that is shown", "本节点的成员列表如所示"),
not: Bilingual("that the members are healthy", "不能证明这些成员健康"))
    case .memberLookup:
      return EventMeaning(
Bilingual("this node looks for its members there", "本节点以此方式获取成员列表"),
not: Bilingual("that it found any", "不能证明已找到成员"))
    case .membersAwaited:
      return EventMeaning(
Bilingual("this node knows no member but itself", "本节点除自身外不知道其他成员"),
not: Bilingual("that something is wrong: a standalone server has no other members, and a cluster may still be starting", "不能证明有误：单机模式没有其他成员，集群也可能仍在启动"))
    case .membersUnreadable:
      return EventMeaning(
Bilingual("this node could not read its cluster.conf", "本节点无法读取 cluster.conf"),
not: Bilingual("that the files of other nodes are right", "不能证明其他节点的该文件正确"))
    case .selfUnlisted:
      return EventMeaning(
Bilingual("the address that this node uses is not in its cluster.conf", "本节点自身使用的地址不在它的 cluster.conf 中"),
not: Bilingual("which of the two is wrong", "不能证明是地址还是列表有误"))
    case .strangerReported:
      return EventMeaning(
Bilingual("a node reports to this node as a member, but is not in its member list", "某节点以成员身份上报，但不在本节点的成员列表中"),
not: Bilingual("whose list is wrong", "不能证明哪一方的列表有误"))
    case .portUnanswered:
      return EventMeaning(
Bilingual("that gRPC port did not answer", "该 gRPC 端口没有应答"),
not: Bilingual("that only the port is closed: the server may be down", "不能证明只是端口不通：服务端也可能已停止"))
    case .connected:
      return EventMeaning(
Bilingual("the gRPC client that wrote this line is connected to that server", "写日志的 gRPC 客户端已连上该服务端"),
not: Bilingual("that it has registered anything over this connection", "不能证明它已通过该连接完成注册"))
    case .registering:
      return EventMeaning(
Bilingual("this application asks Nacos to register that instance", "本应用请求 Nacos 注册该实例"),
not: Bilingual("that a server accepted it, or that any node lists it", "不能证明服务端已接受，也不能证明节点已列出该实例"))
    case .subscribing:
      return EventMeaning(
Bilingual("this application asks Nacos for the instances of that service", "本应用向 Nacos 订阅该服务的实例"),
not: Bilingual("that it got a list", "不能证明已收到列表"))
    case .listReceived:
      return EventMeaning(
Bilingual("this application got a list with instances of that service", "本应用收到了该服务的非空实例列表"),
not: Bilingual("that the list is complete, or that the instances answer", "不能证明列表完整，也不能证明实例可访问"))
    case .listEmptied:
      return EventMeaning(
Bilingual("this application got a list without any instance of that service", "本应用收到了该服务的空实例列表"),
not: Bilingual("that no provider runs: it may be offline, or in another namespace, group or cluster", "不能证明没有提供者在运行：它可能已下线，或位于其他命名空间、分组或集群"))
    case .consumerAdded:
      return EventMeaning(
Bilingual("the Nacos client of this application has that instance in its list", "本应用的 Nacos 客户端列表中已有该实例"),
not: Bilingual("that the instance answers, or that the load balancer uses it yet", "不能证明实例可访问，也不能证明负载均衡器已开始使用它"))
    case .consumerChanged:
      return EventMeaning(
Bilingual("the health, weight or metadata of that instance changed in the list of this application", "本应用列表中该实例的健康状态、权重或元数据已变化"),
not: Bilingual("that the load balancer knows it yet", "不能证明负载均衡器已得知"))
    case .consumerDropped:
      return EventMeaning(
Bilingual("the Nacos client of this application no longer has that instance in its list", "本应用的 Nacos 客户端列表中已没有该实例"),
not: Bilingual("that the calls stopped: a load balancer may keep the address for another 35 s", "不能证明调用已停止：负载均衡器可能再保留该地址 35 秒"))
    case .emptyListIgnored:
      return EventMeaning(
Bilingual("the client got an empty list, and keeps the addresses that it had", "客户端收到了空列表，并继续使用原有地址"),
not: Bilingual("that it had any address", "不能证明它原本就有地址"))
    case .failoverSwitched:
      return EventMeaning(
Bilingual("the client began or ceased to serve its failover files", "客户端开始或停止使用容灾文件"),
not: Bilingual("which instances those files have", "不能说明容灾文件中有哪些实例"))
    case .clientStarted:
      return EventMeaning(
Bilingual("the application created a naming client, which has no list yet", "应用创建了服务发现客户端，此时还没有任何列表"),
not: Bilingual("that the process is new: it may have several clients", "不能证明进程是新启动的：一个进程可以有多个客户端"))
    case .pushReceived:
      return EventMeaning(
Bilingual("a UDP push from that node reached this application", "该节点的 UDP 推送已到达本应用"),
not: Bilingual("that the list changed, or that the application uses only this node", "不能证明列表有变化，也不能证明应用只使用该节点"))
    case .connectionLost:
      return EventMeaning(
Bilingual("the client that wrote this line looks for a new connection, or could not fetch a list", "写日志的客户端正在重新建立连接，或未能获取列表"),
not: Bilingual("that the server is down: the network between them may be the cause", "不能证明服务端已停止：也可能是两者之间的网络问题"))
    case .springStarting:
      return EventMeaning(
Bilingual("this application begins to start", "本应用开始启动"),
not: Bilingual("that the start works", "不能证明启动成功"))
    case .springStarted:
      return EventMeaning(
Bilingual("this start of the program worked", "程序的这次启动已成功"),
not: Bilingual("that it reaches Nacos, or got its configurations", "不能证明它连上了 Nacos，或读到了配置"))
    case .registered:
      return EventMeaning(
Bilingual("Nacos has accepted an instance with that address", "Nacos 已接受该地址的实例"),
not: Bilingual("that other hosts can reach it", "不能证明其他主机能访问该地址"))
    case .reached:
      return EventMeaning(
Bilingual("this application has a connection to a server that it needs", "本应用已连上它依赖的服务端"),
not: Bilingual("that its requests there work", "不能证明其请求都能成功"))
    case .callFailed:
      return EventMeaning(
Bilingual("a call from this application got no answer from a provider", "本应用的一次调用没有得到提供者的响应"),
not: Bilingual("that the list in Nacos was wrong", "不能证明 Nacos 中的列表有误"))
    case .configFetched:
      return EventMeaning(
Bilingual("a client asked this node for that configuration", "客户端向本节点请求了该配置"),
not: Bilingual("that the client uses it", "不能证明客户端使用了它"))
    case .configChanged:
      return EventMeaning(
Bilingual("somebody published or removed that configuration through this node", "有人经本节点发布或删除了该配置"),
not: Bilingual("that a client got the change", "不能证明客户端收到了变更"))
    case .configStored:
      return EventMeaning(
Bilingual("this node has the new content of that configuration", "本节点已有该配置的新内容"),
not: Bilingual("that other nodes or clients have it", "不能证明其他节点或客户端也已拿到"))
    case .raftLeader:
      return EventMeaning(
Bilingual("this node sees that leader in the raft group", "在本节点看来，该 Raft 组有此 Leader"),
not: Bilingual("that all members follow it", "不能证明所有成员都跟随"))
    case .raftBecameLeader:
      return EventMeaning(
Bilingual("this node sees that leader in the raft group", "在本节点看来，该 Raft 组有此 Leader"),
not: Bilingual("that all members follow it", "不能证明所有成员都跟随"))
    case .raftNoLeader:
      return EventMeaning(
Bilingual("this node sees no leader in the raft group", "在本节点看来，该 Raft 组没有 Leader"),
not: Bilingual("that the group has no leader: this node may be cut off", "不能证明该组没有 Leader：可能只是本节点失联"))
    case .voteRefused:
      return EventMeaning(
Bilingual("another node answered the vote request with an error", "对方以错误响应了投票请求"),
not: Bilingual("that the other node was down: it answered. This node may be missing from its member list", "不能证明对方停机：对方有应答，可能是其成员列表中没有本节点"))
    case .raftPreVote:
      return EventMeaning(
Bilingual("a member asked for an election because it had not heard from its leader", "有成员因未收到 Leader 消息而请求选举"),
not: Bilingual("that the leader was gone: other members may still reach it", "不能证明 Leader 已失效：其他成员可能仍认可"))
    case .raftPreVoteIgnored:
      return EventMeaning(
Bilingual("a member asked for an election because it had not heard from its leader", "有成员因未收到 Leader 消息而请求选举"),
not: Bilingual("that the leader was gone: other members may still reach it", "不能证明 Leader 已失效：其他成员可能仍认可"))
    case .raftStepDown:
      return EventMeaning(
Bilingual("this node stopped leading the group, or stopped following its leader", "本节点不再担任该组 Leader，或不再跟随原 Leader"),
not: Bilingual("that data was lost", "不能证明数据丢失"))
    case .raftRpcFailed:
      return EventMeaning(
Bilingual("raft on this node could not reach the named node", "本节点的 Raft 无法访问对方"),
not: Bilingual("that the other node is down", "不能证明对方停机"))
    case .raftConnected:
      return EventMeaning(
Bilingual("the raft port of the named node accepted a connection from this node", "对方的 Raft 端口接受了本节点的连接"),
not: Bilingual("that a raft group has a leader", "不能证明 Raft 组已有 Leader"))
    case .raftMembers:
      return EventMeaning(
Bilingual("this node applied a list of the members of the group", "本节点应用了该组的一份成员列表"),
not: Bilingual("that the group has no leader, or that the list is current: a follower also replays old ones", "不能证明该组没有 Leader，也不能证明列表是最新的：Follower 也会回放旧列表"))
    case .raftExcluded:
      return EventMeaning(
Bilingual("the group, as this node knows it, does not include its address", "据本节点所知，该组不包含它的地址"),
not: Bilingual("that its address changed: it may have been removed from the group", "不能证明它的地址变了：它也可能被移出了该组"))
    case .raftInitialized:
      return EventMeaning(
Bilingual("this node was starting", "本节点当时正在启动"),
not: Bilingual("that it found the leader of the group", "不能证明它找到了该组的 Leader"))
    case .raftLogEmpty:
      return EventMeaning(
Bilingual("the group had a leader, and this node had no raft data", "该组当时有 Leader，而本节点没有 Raft 数据"),
not: Bilingual("that the cluster lost data: the leader sends it again", "不能证明集群丢失了数据：Leader 会重新发送"))
    case .raftApplyFailed:
      return EventMeaning(
Bilingual("this node could not apply a change that the group had committed: its offline states and metadata may be different", "该组已提交的内容未能在本节点生效：下线状态与元数据可能与他处不同"),
not: Bilingual("that other nodes failed too", "不能证明其他节点也失败"))
    case .nodeStarted:
      return EventMeaning(
Bilingual("the server process is starting or has started", "服务进程开始启动或启动完成"),
not: Bilingual("why it had stopped before", "不能证明此前为何停止"))
    case .partStarted:
      return EventMeaning(
Bilingual("the HTTP API or the console of the server answers from now on", "服务端的 HTTP 接口或控制台从此开始应答"),
not: Bilingual("that the node has loaded all instances", "不能证明节点已加载全部实例"))
    case .nodeStarting:
      return EventMeaning(
Bilingual("the server process is starting or has started", "服务进程开始启动或启动完成"),
not: Bilingual("why it had stopped before", "不能证明此前为何停止"))
    case .nodeStopping:
      return EventMeaning(
Bilingual("the server process is shutting down normally", "服务进程正在自行关闭"),
not: Bilingual("who asked for it", "不能证明由谁发起"))
    case .shellOnWindows:
      return EventMeaning(
Bilingual("somebody ran startup.sh with Java for Windows", "有人用 Windows 版 Java 运行了 startup.sh"),
not: Bilingual("that this was the last start", "不能证明这是最后一次启动"))
    case .selfAddress:
      return EventMeaning(
Bilingual("the node names its own address", "节点说明了自己的地址"),
not: Bilingual("that other nodes know it by this address", "不能证明其他节点用此地址识别它"))
    case .version:
      return EventMeaning(
Bilingual("a node names its version", "节点说明了自己的版本"),
not: Bilingual("that all nodes run it", "不能证明所有节点版本一致"))
    case .upgradedToV2:
      return EventMeaning(
Bilingual("from now on this node works in 2.x mode, which keeps offline states", "从此刻起本节点运行 2.x 内核，会记住下线状态"),
not: Bilingual("that the other nodes do the same", "不能证明其他节点也已升级"))
    case .upgradePending:
      return EventMeaning(
Bilingual("some members are not yet on 2.x and ready: this node works like 1.x, refuses gRPC clients, and checks again in 5 s", "并非所有成员都已升级到 2.x 并就绪：本节点以 1.x 方式工作，拒绝 gRPC 客户端，5 秒后再次检查"),
not: Bilingual("which member is not ready", "不能证明是哪个成员尚未就绪"))
    case .copyFailed:
      return EventMeaning(
Bilingual("this node received data from a peer, and could not apply it", "本节点收到了其他节点的数据，但未能应用"),
not: Bilingual("that the peer will send it again", "不能证明对方会重新发送"))
    case .raftSnapshotLoaded:
      return EventMeaning(
Bilingual("this node took its persistent instances from a snapshot", "本节点从快照恢复了持久实例"),
not: Bilingual("which instances that added or removed", "不能证明因此增删了哪些实例"))
    case .identityChecked:
      return EventMeaning(
Bilingual("all members run 3.x: from now on this node refuses peers that show another server identity, or none", "所有成员均已是 3.x：本节点从此拒绝服务端身份不一致或缺失的节点"),
not: Bilingual("that the nodes have the same identity", "不能证明各节点的服务端身份一致"))
    case .timerRan:
      return EventMeaning(
Bilingual("this node ran a task that it runs every few seconds; on a node that lacks CPU this task is often some tens of milliseconds late", "本节点执行了每隔几秒一次的例行任务：得不到 CPU 的节点会反复迟到几十毫秒"),
not: Bilingual("anything about instances", "与实例无关"))
    case .connectionsChecked:
      return EventMeaning(
Bilingual("how many gRPC clients this node has, or how many of them have fallen silent", "本节点有多少 gRPC 客户端，或其中有多少已没有消息"),
not: Bilingual("which clients they are", "不能说明是哪些客户端"))
    case .stillStarting:
      return EventMeaning(
Bilingual("the server has not finished starting", "服务端尚未完成启动"),
not: Bilingual("that the start fails: every node of a cluster writes this until it is up", "不能证明启动失败：集群节点在就绪前都会输出该日志"))
    case .namingStarting:
      return EventMeaning(
Bilingual("the node is starting, or has not loaded the registry since its start", "节点正在启动，或启动后尚未加载注册表"),
not: Bilingual("that the start succeeds", "不能证明启动成功"))
    default: return nil
    }
  }
}
