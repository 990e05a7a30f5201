// Made by `make patterns` of texts/events.yml. Do not edit.
// swift-format-ignore-file

import Events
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
    case .clientClosed:
      return EventMeaning(
Bilingual("this program closed one of its Nacos clients itself", "本程序主动关闭了一个 Nacos 客户端"),
not: Bilingual("that the program stops: it may have other clients", "不能证明程序正在停止：它可能还有其他客户端"))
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

extension Consequence {
  static func named(_ name: String) -> Consequence? {
    switch name {
    case "register":
      return Consequence(name, .addition,
once: Bilingual("With status 200 the instance is normally listed within seconds; v2 and v3 can return an error with status 200.", "状态码为 200 时，实例通常几秒内进入列表；v2、v3 可能在 200 中返回错误。"),
repeats: Bilingual("Registrations keep coming. For one instance, that is its v3 heartbeat, or its client restarts or keeps finding it missing.", "注册请求持续到达。若是同一实例，则是 v3 心跳，或客户端反复重启、反复发现实例不存在。"),
decides: Bilingual("Search naming-server.log for the IP of the instance: it shows when the instance was listed and removed.", "在 naming-server.log 中搜索实例 IP，可看到它何时加入、何时被移除。"))
    case "deregister":
      return Consequence(name, .removal,
once: Bilingual("A deletion does not last while the client runs, and returns 200 even if it removes nothing. To stop calls, set enabled=false.", "客户端仍在运行时删除不会持久，且未删除任何实例也返回 200。要停止调用，请设置 enabled=false。"),
repeats: Bilingual("Deletions keep coming, but none lasts while the client runs. Stop the client, or set enabled=false.", "删除请求持续到达，但客户端仍在运行时删除不会持久。请停止客户端，或设置 enabled=false。"),
decides: Bilingual("Search naming-server.log for the IP of the instance: it shows when the instance was listed and removed.", "在 naming-server.log 中搜索实例 IP，可看到它何时加入、何时被移除。"))
    case "update":
      return Consequence(name, .change,
once: Bilingual("Consumers stop calling an instance with enabled=false or weight 0. A PUT resets the values that it does not name.", "实例 enabled=false 或权重为 0 后，消费者不再调用它。PUT 会重置请求中未给出的值。"),
repeats: Bilingual("Somebody keeps changing instances, and the last request wins. A PUT without enabled=false puts an instance online again.", "有人在反复修改实例，以最后一次请求为准。不带 enabled=false 的 PUT 会让实例重新上线。"),
decides: Bilingual("The page of the service in the console shows the current state, weight and metadata of each instance.", "控制台的服务详情页显示各实例当前的状态、权重和元数据。"))
    case "beat-refused":
      return Consequence(name, .failure,
once: Bilingual("A refused heartbeat does not count. By default, an instance is unhealthy after 15 s without one, and removed after 30 s.", "被拒绝的心跳不算数。默认 15 秒没有心跳，实例变为不健康，30 秒后被移除。"),
repeats: Bilingual("The instance is removed after 30 s without an accepted heartbeat, although its process runs.", "30 秒内没有心跳被接受，实例就会被移除，即使其进程仍在运行。"),
decides: Bilingual("For 401 or 403, check the login and write permission of the client. For other statuses, read naming-server.log at that time.", "401 或 403 请检查客户端的账号和写权限；其他状态码请查看同一时刻的 naming-server.log。"))
    case "beat":
      return Consequence(name, .heartbeat,
once: Bilingual("The client was running. While its heartbeats arrive, the instance stays listed, and comes back if it is deleted.", "客户端当时仍在运行。只要心跳还在到达，实例就留在列表中，删除后也会回来。"),
repeats: Bilingual("Heartbeats still arrive, so the instance stays listed, and comes back if it is deleted.", "心跳仍在到达，因此实例留在列表中，删除后也会回来。"),
decides: Bilingual("The access log names the sender: search it for \"beat\" and that IP. If the instance should be gone, stop that process.", "访问日志记录了发送方：在其中搜索“beat”和该 IP。若实例本应消失，请停止该进程。"))
    case "list-read":
      return Consequence(name, .transfer,
once: Bilingual("Reading changes nothing. The line does not show which instances the caller got.", "读取不会改变任何内容。该行看不出调用方拿到了哪些实例。"),
repeats: Bilingual("Regular reads are normal: an HTTP client asks for each of its lists every 10 s.", "定期读取属正常：HTTP 客户端每 10 秒查询一次所需的列表。"),
decides: Bilingual("Send the same request to this node, with the same namespace, group and clusters, to see the list.", "用相同的命名空间、分组和集群向本节点发送同一请求，即可看到列表。"))
    case "catalog-read":
      return Consequence(name, .transfer,
once: Bilingual("An instance that the console shows can still be offline or unhealthy, and get no calls.", "控制台显示的实例仍可能已下线或不健康，因而收不到调用。"),
repeats: Bilingual("A person or a script is watching the service. That changes no list.", "有人或脚本在持续查看该服务，这不会改变列表。"),
decides: Bilingual("The page of the service in the console shows the current state, weight and metadata of each instance.", "控制台的服务详情页显示各实例当前的状态、权重和元数据。"))
    case "peer-request":
      return Consequence(name, .transfer,
once: Bilingual("The sender was running and could reach the HTTP port of this node.", "发送方当时在运行，且能访问本节点的 HTTP 端口。"),
repeats: Bilingual("Nodes exchange such requests every few seconds. That is normal while the status is 200.", "节点之间每隔几秒就有此类请求，状态码为 200 即属正常。"),
decides: Bilingual("Search the access log for the address of the sender, and look for gaps or another status.", "在访问日志中搜索发送方地址，查看有无中断或其他状态码。"))
    case "log-level-changed":
      return Consequence(name, .change,
once: Bilingual("The level applies to this node only, until it restarts. At WARN or above, missing lines prove nothing.", "该级别仅对本节点有效，重启后恢复。级别为 WARN 或更高时，缺少日志不能说明问题。"),
repeats: Bilingual("Log levels are set again and again, so gaps in the logs of this node prove nothing.", "日志级别被反复设置，因此本节点日志中的空白不能说明问题。"),
decides: Bilingual("The last such request in the access log names the log and its level, unless they were in the body.", "访问日志中最后一条此类请求给出日志名和级别，除非参数在请求体中。"))
    case "switch-changed":
      return Consequence(name, .change,
once: Bilingual("A switch affects all services: it can turn off health checks or pushes, or make every node responsible for them.", "开关影响所有服务：它可以关闭健康检查或推送，或让每个节点都成为责任节点。"),
repeats: Bilingual("Switches are set again and again. The last value counts, for all services.", "开关被反复设置，以最后的值为准，且影响所有服务。"),
decides: Bilingual("GET /nacos/v1/ns/operator/switches (3.x: /nacos/v3/admin/ns/ops/switches) shows the current values.", "GET /nacos/v1/ns/operator/switches（3.x：/nacos/v3/admin/ns/ops/switches）显示当前值。"))
    case "client-connect":
      return Consequence(name, .addition,
once: Bilingual("That alone lists no instance: the client may only subscribe, or register later.", "仅凭此行不会有实例加入列表：客户端可能只订阅，或稍后才注册。"),
repeats: Bilingual("Clients keep arriving. From one address, that means restarts or reconnects; for a 1.x subscriber it is normal.", "不断有客户端接入。若来自同一地址，说明它在重启或重连；对 1.x 订阅者则属正常。"),
decides: Bilingual("Search naming-server.log for the client id: \"Client change\" lines name the services that it registered.", "在 naming-server.log 中搜索客户端 ID：“Client change”行列出它注册的服务。"))
    case "client-disconnect":
      return Consequence(name, .removal,
once: Bilingual("Consumers of this node lose its instances, if it had any. A gRPC client that still runs normally registers again within seconds.", "若它有实例，本节点的消费者将失去这些实例。仍在运行的 gRPC 客户端通常几秒内重新注册。"),
repeats: Bilingual("Clients keep leaving. An address that leaves again and again came back each time: it restarts, loses its connection, or is a 1.x subscriber.", "不断有客户端离开。同一地址反复离开，说明它每次都回来了：在重启、连接中断，或是 1.x 订阅者。"),
decides: Bilingual("Search naming-server.log for its IP to see whether it came back. The log of the application shows why it left.", "在 naming-server.log 中搜索其 IP，看它是否回来；应用日志会说明离开的原因。"))
    case "client-change":
      return Consequence(name, .addition,
once: Bilingual("The node now has that instance. Subscribers get the new list about 0.5 s later.", "本节点现在有该实例，订阅者约 0.5 秒后收到新列表。"),
repeats: Bilingual("Instances are published again and again, and each time causes a push. For one client, it registers repeatedly or its copy is sent again.", "实例被反复发布，每次都会触发推送。若是同一客户端，则是它反复注册，或其副本被反复发送。"),
decides: Bilingual("Search naming-push.log for the service: it shows which subscribers got the list, and its size.", "在 naming-push.log 中搜索该服务，可看到哪些订阅者收到了列表及其大小。"))
    case "client-remove":
      return Consequence(name, .removal,
once: Bilingual("Subscribers get the list without it about 0.5 s later. Their load balancers may keep the address for another 35 s.", "订阅者约 0.5 秒后收到不含它的列表；其负载均衡器可能再保留该地址 35 秒。"),
repeats: Bilingual("Removals keep coming. For one client and service, the instance came back each time, or somebody repeats a removal that changes nothing.", "移除持续发生。若是同一客户端和服务，则实例每次都回来了，或有人在重复无效的删除。"),
decides: Bilingual("Search naming-server.log for the client id. A DELETE in the access log names the sender; gRPC clients deregister without one.", "在 naming-server.log 中搜索客户端 ID。访问日志中的 DELETE 给出发送方；gRPC 客户端注销时没有这一行。"))
    case "client-add":
      return Consequence(name, .transfer,
once: Bilingual("This node lists what that copy has, whatever was deleted here.", "本节点按该副本返回实例，无论此前在这里删除过什么。"),
repeats: Bilingual("Copies keep arriving, and each replaces the data here. An instance that the sender still has comes back after a deletion on this node.", "副本持续到达，每次都覆盖本地数据。只要发送方仍有该实例，在本节点删除后它还会回来。"),
decides: Bilingual("The sender has a DISTRO-START for it in protocol-distro.log, and the reason in naming-server.log.", "发送方的 protocol-distro.log 中有对应的 DISTRO-START，原因在其 naming-server.log 中。"))
    case "client-delete":
      return Consequence(name, .removal,
once: Bilingual("This node no longer lists the instances of that client.", "本节点不再列出该客户端的实例。"),
repeats: Bilingual("Clients keep being removed by their responsible node. A client that is removed again and again came back each time.", "责任节点在不断移除客户端。同一客户端被反复移除，说明它每次都回来了。"),
decides: Bilingual("The sender has a DISTRO-START for it in protocol-distro.log, and the reason in naming-server.log.", "发送方的 protocol-distro.log 中有对应的 DISTRO-START，原因在其 naming-server.log 中。"))
    case "remove-unknown-client":
      return Consequence(name, .failure,
once: Bilingual("The instance was already gone, or the request did not match it. In that case it is still listed.", "实例已不存在，或请求与它不匹配；若是后者，它仍在列表中。"),
repeats: Bilingual("Removals keep missing their target, so the instance that they mean may stay listed.", "删除请求一直没有命中，想删除的实例可能仍在列表中。"),
decides: Bilingual("Compare the namespace, group, address and ephemeral flag of the request with the console. An HTTP DELETE cannot remove a gRPC client's instance.", "对照控制台核对请求的命名空间、分组、地址和 ephemeral。HTTP DELETE 无法删除 gRPC 客户端的实例。"))
    case "metadata-expired":
      return Consequence(name, .change,
once: Bilingual("An offline state, weight or metadata that an operator had set is forgotten. An instance at that address is online again when it registers.", "运维设置的下线状态、权重或元数据已被清除。该地址的实例再注册时即为上线状态。"),
repeats: Bilingual("Stored states keep expiring, by default 60 s after their instance left. An offline does not outlast a longer restart.", "保存的状态不断过期，默认在实例离开 60 秒后。重启超过这个时间，下线状态就不再保留。"),
decides: Bilingual("Check in the console whether the instance is online, and take it offline again if it should not be.", "在控制台查看实例是否在线；若不应在线，请再次将其下线。"))
    case "auto-delete":
      return Consequence(name, .expiry,
once: Bilingual("Consumers lose the instance. If its client still runs, the next heartbeat that arrives brings it back.", "消费者将失去该实例。若其客户端仍在运行，下一次到达的心跳会让它恢复。"),
repeats: Bilingual("Instances keep expiring. One that expires again and again came back each time or was never removed, so its client may still run.", "不断有实例过期。同一实例反复过期，说明它每次都回来了或从未被真正移除，其客户端可能仍在运行。"),
decides: Bilingual("Search the access log of every node for \"beat\" and that IP: it shows whether the heartbeats stopped or were refused.", "在每个节点的访问日志中搜索“beat”和该 IP，可看出心跳是停止了还是被拒绝了。"))
    case "auto-delete-failed":
      return Consequence(name, .failure,
once: Bilingual("Consumers can still get the dead instance. The node tries again in 5 s.", "消费者仍可能拿到这个失效实例。节点 5 秒后重试。"),
repeats: Bilingual("The dead instance stays listed until a removal works.", "失效实例会一直留在列表中，直到删除成功。"),
decides: Bilingual("1.x sends the DELETE to itself: search the access log for DELETE from 127.0.0.1, and read its status.", "1.x 向自己发送 DELETE：在访问日志中搜索来自 127.0.0.1 的 DELETE，查看其状态码。"))
    case "unhealthy":
      return Consequence(name, .expiry,
once: Bilingual("Consumers avoid it, unless no instance is healthy: then 1.x serves all, and 2.x may. By default, 30 s without heartbeats remove it.", "消费者不会调用它，除非已没有健康实例：此时 1.x 会返回全部实例，2.x 也可能如此。默认 30 秒没有心跳即被移除。"),
repeats: Bilingual("Heartbeats keep coming late or not at all. An instance that becomes unhealthy repeatedly recovered in between, so its calls come and go.", "心跳持续迟到或缺失。同一实例反复变为不健康，说明其间恢复过，调用时有时无。"),
decides: Bilingual("Search the access log of every node for \"beat\" and that IP: it shows whether the heartbeats stopped or were refused.", "在每个节点的访问日志中搜索“beat”和该 IP，可看出心跳是停止了还是被拒绝了。"))
    case "healthy":
      return Consequence(name, .heartbeat,
once: Bilingual("Its client runs, so it stays listed. Consumers call it again unless it is offline.", "其客户端在运行，因此它留在列表中。只要未下线，消费者会恢复调用。"),
repeats: Bilingual("Instances keep recovering, so their heartbeats had gaps, by default of over 15 s. Consumers do not call an instance while it is unhealthy.", "实例反复恢复，说明心跳有过中断（默认超过 15 秒）。不健康期间消费者不会调用它。"),
decides: Bilingual("Search the access log of every node for \"beat\" and that IP: it shows whether the heartbeats stopped or were refused.", "在每个节点的访问日志中搜索“beat”和该 IP，可看出心跳是停止了还是被拒绝了。"))
    case "service-cleaned":
      return Consequence(name, .removal,
once: Bilingual("The service had no instances on this node. The next registration creates it again.", "该服务在本节点已没有实例，下一次注册会重新创建它。"),
repeats: Bilingual("Empty services keep being removed. One that is removed repeatedly was created again in between.", "空服务不断被移除。同一服务被反复移除，说明其间又被创建过。"),
decides: Bilingual("Search naming-server.log for the service to see when its last instance left.", "在 naming-server.log 中搜索该服务，查看最后一个实例何时离开。"))
    case "unlisted":
      return Consequence(name, .removal,
once: Bilingual("Consumers that ask this node no longer get these instances. One whose client still runs comes back with its next heartbeat.", "向本节点查询的消费者不再得到这些实例。客户端仍在运行的实例会随下一次心跳恢复。"),
repeats: Bilingual("Instances keep leaving the list. One that is removed again and again came back each time, so its client probably still runs.", "不断有实例离开列表。同一实例被反复移除，说明它每次都回来了，其客户端很可能仍在运行。"),
decides: Bilingual("Search naming-server.log of every node for AUTO-DELETE-IP (missed heartbeats), and the access log for a DELETE with that IP.", "在每个节点的 naming-server.log 中搜索 AUTO-DELETE-IP（心跳超时），并在访问日志中搜索带该 IP 的 DELETE。"))
    case "instance-list":
      return Consequence(name, .change,
once: Bilingual("Consumers of this node get their instances from that list. The line does not show which are offline.", "本节点的消费者从该列表获得实例。该行看不出哪些实例已下线。"),
repeats: Bilingual("The list is written again and again. If its addresses differ between the lines, instances come and go.", "列表被反复写入。若各行的地址不同，说明实例在反复进出。"),
decides: Bilingual("Search naming-event.log for the service: IP-NEW and IP-DEAD lines name the instances that came and left.", "在 naming-event.log 中搜索该服务：IP-NEW 和 IP-DEAD 行列出加入和离开的实例。"))
    case "datum-weight":
      return Consequence(name, .change,
once: Bilingual("Consumers that use Nacos weights change its share of calls. With weight 0 it gets none.", "使用 Nacos 权重的消费者会调整其调用比例；权重为 0 时没有调用。"),
repeats: Bilingual("Weights keep changing. On 1.x, a new registration overwrites the weight that an operator set.", "权重在反复变化。在 1.x 上，重新注册会覆盖运维设置的权重。"),
decides: Bilingual("Search the access log for PUT and POST requests to /ns/instance at that time: they name the sender.", "在访问日志中搜索当时对 /ns/instance 的 PUT 和 POST 请求，其中有发送方。"))
    case "datum":
      return Consequence(name, .change,
once: Bilingual("That list replaces the previous one on this node. Instances that are offline, unhealthy or have weight 0 get no calls.", "该列表取代本节点之前的列表。已下线、不健康或权重为 0 的实例收不到调用。"),
repeats: Bilingual("Lists are replaced again and again, and the last one counts. Instances come, go or change, or a peer sends the same list again.", "列表被反复替换，以最后一次为准。可能是实例进出或变化，也可能是其他节点重发了同一列表。"),
decides: Bilingual("Search naming-event.log for the service: IP-NEW and IP-DEAD lines name the instances that came and left.", "在 naming-event.log 中搜索该服务：IP-NEW 和 IP-DEAD 行列出加入和离开的实例。"))
    case "distro-start":
      return Consequence(name, .transfer,
once: Bilingual("A node sends its state after each change. The peer lists what was sent once the result is true.", "节点在每次变更后发送自己的状态。结果为 true 后，对方按所发内容返回实例。"),
repeats: Bilingual("The node keeps sending. For one key, that means repeated changes, or retries because the peer's copy stays different.", "节点在持续发送。若是同一个键，说明它反复变化，或因对方副本始终不一致而重试。"),
decides: Bilingual("The DISTRO-END line in protocol-distro.log has the result. The change itself is in naming-server.log of both nodes.", "protocol-distro.log 中的 DISTRO-END 行给出结果；变更本身见双方的 naming-server.log。"))
    case "distro-end":
      return Consequence(name, .transfer,
once: Bilingual("With the result true, the peer has received the state of this node, and lists what was sent.", "结果为 true 时，对方已收到本节点的状态，并按所发内容返回实例。"),
repeats: Bilingual("The sends reach the peer. For one key, so many mean that it keeps changing, or that the peer's copy stays different.", "发送已到达对方。若是同一个键，如此频繁说明它反复变化，或对方副本始终不一致。"),
decides: Bilingual("The change itself is in naming-server.log of both nodes: search for the client id or the service.", "变更本身见双方的 naming-server.log：搜索客户端 ID 或服务名。"))
    case "distro-receive":
      return Consequence(name, .transfer,
once: Bilingual("This node lists what that copy has, whatever was deleted here.", "本节点按该副本返回实例，无论此前在这里删除过什么。"),
repeats: Bilingual("Copies keep arriving, and each replaces the data here. An instance that the sender still has comes back after a deletion on this node.", "副本持续到达，每次都覆盖本地数据。只要发送方仍有该实例，在本节点删除后它还会回来。"),
decides: Bilingual("The sender has a DISTRO-START for it in protocol-distro.log, and the reason in naming-server.log.", "发送方的 protocol-distro.log 中有对应的 DISTRO-START，原因在其 naming-server.log 中。"))
    case "distro-sync-cancelled":
      return Consequence(name, .failure,
once: Bilingual("That peer lacks the change for now, so its consumers may get an old list.", "对方暂时缺少这次变更，其消费者可能拿到旧列表。"),
repeats: Bilingual("The peer gets no changes from this node while it counts as unhealthy, so the two can list different instances.", "对方被视为不健康期间收不到本节点的变更，两者的实例列表可能不同。"),
decides: Bilingual("Check that the peer runs, and that this node reaches its ports: by default 8848, and from 2.0 also 9849.", "确认对方在运行，且本节点能访问其端口：默认 8848，2.0 起还有 9849。"))
    case "distro-verify-cancelled":
      return Consequence(name, .failure,
once: Bilingual("One skipped round does no harm: the next follows in 5 s.", "跳过一轮没有影响：5 秒后进行下一轮。"),
repeats: Bilingual("The peer's copies are not repaired. If it runs, it drops the instances of this node after 3 min.", "对方的副本得不到修复。若它仍在运行，3 分钟后会丢弃本节点的实例。"),
decides: Bilingual("Check that the peer runs, and that this node reaches its ports: by default 8848, and from 2.0 also 9849.", "确认对方在运行，且本节点能访问其端口：默认 8848，2.0 起还有 9849。"))
    case "distro-sync-failed":
      return Consequence(name, .failure,
once: Bilingual("The peer may lack the change until a retry works, normally within seconds.", "重试成功前（通常几秒内），对方可能缺少这次变更。"),
repeats: Bilingual("The peer misses changes, so its consumers may call removed instances and miss new ones.", "对方收不到变更，其消费者可能调用已移除的实例，也看不到新实例。"),
decides: Bilingual("Check that the peer runs, and that this node reaches its port 9849 (1.x: 8848; both by default).", "确认对方在运行，且本节点能访问其 9849 端口（1.x 为 8848，均为默认值）。"))
    case "distro-task-slow":
      return Consequence(name, .failure,
once: Bilingual("The change reached the peer late, if at all, and other changes may have waited behind it.", "这次变更即使送达也已延迟，其他变更可能排在它后面等待。"),
repeats: Bilingual("Changes queue up, so the peers show registrations and removals late.", "变更不断积压，其他节点要晚些才能看到注册和移除。"),
decides: Bilingual("See in protocol-distro.log whether the slow sends have one target. If so, check that node; otherwise check this node's CPU and GC log.", "在 protocol-distro.log 中看慢发送是否指向同一目标：是则检查该节点，否则检查本节点的 CPU 和 GC 日志。"))
    case "verify-differs":
      return Consequence(name, .transfer,
once: Bilingual("The responsible node sends the client again. Once is normal for a client that is new or has just changed.", "责任节点会重发该客户端的数据。对新的或刚变化的客户端，出现一次属正常。"),
repeats: Bilingual("Copies keep differing. If it is one client every 5 s, the repair does not work, and the nodes may list different instances.", "副本持续不一致。若同一客户端每 5 秒出现一次，说明修复无效，各节点的实例列表可能不同。"),
decides: Bilingual("Search protocol-distro.log of the responsible node for the client id: DISTRO-END shows whether the new copy was delivered.", "在责任节点的 protocol-distro.log 中搜索客户端 ID：DISTRO-END 显示新副本是否送达。"))
    case "verify-invalid":
      return Consequence(name, .transfer,
once: Bilingual("The responsible node sends the client again. Once is normal for a client that is new or has just changed.", "责任节点会重发该客户端的数据。对新的或刚变化的客户端，出现一次属正常。"),
repeats: Bilingual("Copies keep differing. If it is one client every 5 s, the repair does not work, and the nodes may list different instances.", "副本持续不一致。若同一客户端每 5 秒出现一次，说明修复无效，各节点的实例列表可能不同。"),
decides: Bilingual("Search protocol-distro.log of the responsible node for the client id: DISTRO-END shows whether the new copy was delivered.", "在责任节点的 protocol-distro.log 中搜索客户端 ID：DISTRO-END 显示新副本是否送达。"))
    case "verify-resent":
      return Consequence(name, .transfer,
once: Bilingual("The responsible node sends the client again. Once is normal for a client that is new or has just changed.", "责任节点会重发该客户端的数据。对新的或刚变化的客户端，出现一次属正常。"),
repeats: Bilingual("Copies keep differing. If it is one client every 5 s, the repair does not work, and the nodes may list different instances.", "副本持续不一致。若同一客户端每 5 秒出现一次，说明修复无效，各节点的实例列表可能不同。"),
decides: Bilingual("Search protocol-distro.log of the responsible node for the client id: DISTRO-END shows whether the new copy was delivered.", "在责任节点的 protocol-distro.log 中搜索客户端 ID：DISTRO-END 显示新副本是否送达。"))
    case "checksum-repair":
      return Consequence(name, .transfer,
once: Bilingual("Without keys, the two nodes agreed, which is routine. Lists that are named are fetched again or removed here.", "没有列出键表示两节点一致，属例行情况。列出的列表会在本节点重新拉取或删除。"),
repeats: Bilingual("A round every 5 s is routine. Only a key that is named in every round means that its list is not repaired.", "每 5 秒一轮属例行情况。只有同一个键每轮都出现，才说明其列表没有得到修复。"),
decides: Bilingual("If a key is named, ask both nodes for the instances of that service, and compare the lists.", "若列出了键，请分别向两个节点查询该服务的实例并比较。"))
    case "owner-conflict":
      return Consequence(name, .failure,
once: Bilingual("The two nodes had different lists of healthy members. That is normal for some seconds after a node starts or stops.", "两个节点的健康成员列表不同。节点启停后的几秒内属正常。"),
repeats: Bilingual("The nodes disagree about their members, so lists are not repaired, and instances that are alive may be removed.", "各节点对成员的看法不一致，列表得不到修复，存活的实例也可能被移除。"),
decides: Bilingual("Compare conf/cluster.conf on all nodes, and the last \"healthy server list changed\" line in their naming-server.log.", "比较各节点的 conf/cluster.conf，以及各自 naming-server.log 中最后一条“healthy server list changed”。"))
    case "redirect-refused":
      return Consequence(name, .failure,
once: Bilingual("That registration, removal or heartbeat was not executed. This is normal for some seconds after a node starts or stops.", "这次注册、删除或心跳未被执行。节点启停后的几秒内属正常。"),
repeats: Bilingual("Forwarded registrations and heartbeats keep failing, so instances that are alive can be missing or expire.", "转发的注册和心跳持续失败，存活的实例可能缺失或过期。"),
decides: Bilingual("Compare conf/cluster.conf on all nodes, and the last \"healthy server list changed\" line in their naming-server.log.", "比较各节点的 conf/cluster.conf，以及各自 naming-server.log 中最后一条“healthy server list changed”。"))
    case "forward-failed":
      return Consequence(name, .failure,
once: Bilingual("The caller got an error. The responsible node may still have executed the request.", "调用方收到了错误，但责任节点可能已执行该请求。"),
repeats: Bilingual("Registrations and heartbeats that belong to that node fail here, so instances that are alive can expire.", "归该节点负责的注册和心跳在这里失败，存活的实例可能过期。"),
decides: Bilingual("Check that the named address is a running member, and that this node reaches its HTTP port.", "确认所列地址是运行中的成员，且本节点能访问其 HTTP 端口。"))
    case "snapshot-loaded":
      return Consequence(name, .transfer,
once: Bilingual("A starting node has incomplete lists before such a load. From 2.5.5 and 3.3 on, gRPC instances follow only seconds later.", "启动中的节点在加载之前，列表是不完整的。2.5.5 和 3.3 起，gRPC 实例还要再晚几秒才到。"),
repeats: Bilingual("The load is repeated, so it keeps failing or the node keeps restarting. Its lists may be incomplete.", "加载反复进行，说明它持续失败或节点反复重启，其列表可能不完整。"),
decides: Bilingual("Search protocol-distro.log for \"load snapshot data success\" after the last start.", "在 protocol-distro.log 中搜索最近一次启动后的“load snapshot data success”。"))
    case "push":
      return Consequence(name, .transfer,
once: Bilingual("The subscriber got the list. Its load balancer may use the old one for another 35 s.", "订阅者已收到列表；其负载均衡器可能再使用旧列表 35 秒。"),
repeats: Bilingual("Pushes keep going out. For one service and subscriber, that means that the service keeps changing, or the subscriber keeps subscribing again.", "推送持续发出。若是同一服务和订阅者，说明服务反复变化，或订阅者反复重新订阅。"),
decides: Bilingual("Search the subscriber's naming.log for \"current ips\" and the service: that line has the addresses.", "在订阅者的 naming.log 中搜索“current ips”和服务名，该行列出了地址。"))
    case "push-answered":
      return Consequence(name, .transfer,
once: Bilingual("UDP pushes can reach that host, and its answers reach this node.", "UDP 推送能到达该主机，其应答也能到达本节点。"),
repeats: Bilingual("The subscriber keeps answering pushes, so UDP works in both directions.", "订阅者持续应答推送，说明 UDP 双向可达。"),
decides: Bilingual("Search the subscriber's naming.log for \"current ips\" and the service: that line has the addresses.", "在订阅者的 naming.log 中搜索“current ips”和服务名，该行列出了地址。"))
    case "push-scheduled":
      return Consequence(name, .transfer,
once: Bilingual("A UDP push can be lost. The subscriber also asks for the list every 10 s.", "UDP 推送可能丢失；订阅者还会每 10 秒主动查询列表。"),
repeats: Bilingual("Lists are pushed again and again, so instances keep coming, going or changing their health.", "列表被反复推送，说明实例在不断进出或健康状态在变化。"),
decides: Bilingual("Search naming-push.log for the IP of the subscriber: \"received ack\" before 2.2, and \"PUSH-SUCC\" from 2.0 on.", "在 naming-push.log 中搜索订阅者的 IP：2.2 之前看“received ack”，2.0 起看“PUSH-SUCC”。"))
    case "push-failed":
      return Consequence(name, .failure,
once: Bilingual("The subscriber keeps its old list until a retry or its own next query works. It may just have stopped.", "在重试或其下一次查询成功前，订阅者仍使用旧列表。它也可能只是已经停止。"),
repeats: Bilingual("Subscribers that still run learn of changes late, so they may call removed instances and miss new ones.", "仍在运行的订阅者较晚得知变更，可能调用已移除的实例，也看不到新实例。"),
decides: Bilingual("Check whether the subscriber still runs. If so, \"current ips\" in its naming.log shows the list that it has.", "确认订阅者是否仍在运行；若是，其 naming.log 中的“current ips”显示它持有的列表。"))
    case "healthy-list-changed":
      return Consequence(name, .change,
once: Bilingual("That is normal when a node starts or stops. In a cluster, many instances that send heartbeats move to another responsible node.", "节点启停时属正常。在集群中，许多发送心跳的实例会更换责任节点。"),
repeats: Bilingual("Members keep coming and going. Each time instances move to another responsible node, which may remove some that are alive.", "成员反复进出。每次实例都会更换责任节点，新的责任节点可能移除存活的实例。"),
decides: Bilingual("Search nacos-cluster.log for the member that came or left, and check whether it restarted at that time.", "在 nacos-cluster.log 中搜索加入或离开的成员，并确认它当时是否重启。"))
    case "member-report-failed":
      return Consequence(name, .failure,
once: Bilingual("One failure is normal while a peer starts or stops.", "对方启停期间，失败一次属正常。"),
repeats: Bilingual("The peer is down or cannot be reached. If it runs, the two nodes can list different instances.", "对方已停止或无法访问。若它仍在运行，两个节点的实例列表可能不同。"),
decides: Bilingual("Check that the peer runs, and that this node reaches its ports: by default 8848, and from 2.0 also 9849.", "确认对方在运行，且本节点能访问其端口：默认 8848，2.0 起还有 9849。"))
    case "member-state":
      return Consequence(name, .change,
once: Bilingual("Only members that count as healthy get changes from this node, and are responsible for instances.", "只有被视为健康的成员才会收到本节点的变更，并负责实例。"),
repeats: Bilingual("Member states are reported again and again. If one member's state alternates, it restarts, stalls or loses its network.", "成员状态被反复报告。若同一成员的状态来回变化，说明它在重启、卡顿或网络中断。"),
decides: Bilingual("Search nacos-cluster.log for the member that came or left, and check whether it restarted at that time.", "在 nacos-cluster.log 中搜索加入或离开的成员，并确认它当时是否重启。"))
    case "members-awaited":
      return Consequence(name, .failure,
once: Bilingual("The node has no peer to load instances from. That is normal for a moment while a cluster starts.", "节点没有可加载实例的其他成员。集群启动时短暂出现属正常。"),
repeats: Bilingual("The node knows no other member, so it gets no instances from peers and may never finish starting.", "节点不知道其他成员，无法从它们获得实例，可能一直无法完成启动。"),
decides: Bilingual("Check that conf/cluster.conf lists all members, one host:port per line. Start a single server with -m standalone.", "确认 conf/cluster.conf 列出全部成员，每行一个 host:port。单机请用 -m standalone 启动。"))
    case "self-unlisted":
      return Consequence(name, .failure,
once: Bilingual("The other members may not know this node by that address, and then refuse its requests.", "其他成员可能不认识本节点的这个地址，从而拒绝其请求。"),
repeats: Bilingual("The node stays outside the cluster, so its lists can differ from those of the members.", "节点一直处于集群之外，其列表可能与各成员不同。"),
decides: Bilingual("Compare the address with conf/cluster.conf. Correct the file, or set nacos.inetutils.ip-address.", "将该地址与 conf/cluster.conf 对照；修正该文件，或设置 nacos.inetutils.ip-address。"))
    case "raft-leader":
      return Consequence(name, .change,
once: Bilingual("While the group has a leader, its data can be changed: persistent instances, switches or, from 2.0, offline states.", "该组有 Leader 时才能修改其数据：持久实例、开关，以及 2.0 起的下线状态。"),
repeats: Bilingual("One line for each group is normal. If the leader of one group keeps changing, writes fail during each election.", "每个组一行属正常。若同一组的 Leader 反复变化，每次选举期间写入都会失败。"),
decides: Bilingual("alipay-jraft.log has the elections; for the old raft of 1.x, read naming-raft.log.", "选举过程见 alipay-jraft.log；1.x 的旧 Raft 见 naming-raft.log。"))
    case "raft-no-leader":
      return Consequence(name, .failure,
once: Bilingual("An election normally takes seconds. Until it ends, persistent instances cannot be changed through this node.", "选举通常只需几秒。结束之前无法通过本节点修改持久实例。"),
repeats: Bilingual("Persistent instances, services and switches cannot be changed here. Before 2.4.2, a node that never had a leader also refuses HTTP clients.", "无法通过本节点修改持久实例、服务和开关。2.4.2 之前，启动后从未有过 Leader 的节点还会拒绝 HTTP 客户端。"),
decides: Bilingual("Check that more than half of the members run and reach each other, and that all have the same conf/cluster.conf.", "确认过半成员在运行且互相可达，并且各节点的 conf/cluster.conf 相同。"))
    case "vote-refused":
      return Consequence(name, .failure,
once: Bilingual("The peer runs, but it may be starting, not know this node, or have moved to the new raft.", "对方在运行，但可能正在启动、不认识本节点，或已改用新的 Raft。"),
repeats: Bilingual("The node does not get that peer's vote. Without any leader, persistent instances cannot be changed.", "节点得不到对方的选票。若没有任何 Leader，就无法修改持久实例。"),
decides: Bilingual("Check that more than half of the members run and reach each other, and that all have the same conf/cluster.conf.", "确认过半成员在运行且互相可达，并且各节点的 conf/cluster.conf 相同。"))
    case "raft-pre-vote":
      return Consequence(name, .change,
once: Bilingual("That is normal at a start, until a majority of the members runs.", "启动时在多数成员运行之前，这是正常现象。"),
repeats: Bilingual("Without a leader, offlines and persistent instances cannot be changed. That is normal only until a majority of the members runs.", "没有 leader 时无法修改上下线状态和持久实例。只有在多数成员启动之前，这才是正常的。"),
decides: Bilingual("Each node's alipay-jraft.log shows whether a leader was elected once all members were up.", "各节点的 alipay-jraft.log 可以看出全部成员启动后是否选出了 leader。"))
    case "raft-rpc-failed":
      return Consequence(name, .change,
once: Bilingual("That is normal while the other member has not started yet, or restarts.", "对方成员尚未启动或正在重启时，这是正常现象。"),
repeats: Bilingual("That is normal only while the other member is not running.", "只有在对方成员没有运行时，这才是正常的。"),
decides: Bilingual("If that member runs, test its address and port from this host with nc -vz.", "若该成员正在运行，请在本机用 nc -vz 测试其地址和端口。"))
    case "raft-apply-failed":
      return Consequence(name, .failure,
once: Bilingual("An offline, online or metadata change may be missing on this node, so an offline instance can still get calls.", "本节点可能缺少某次上下线或元数据变更，已下线的实例可能仍被调用。"),
repeats: Bilingual("Offline, online and metadata changes do not take effect on this node.", "上下线和元数据变更在本节点不生效。"),
decides: Bilingual("Read the stack trace below the line, and alipay-jraft.log at that time. Then check the instance in the console.", "查看该行下方的堆栈和当时的 alipay-jraft.log，然后在控制台核对实例。"))
    case "node-starting":
      return Consequence(name, .change,
once: Bilingual("The node has just started, so its lists may be incomplete until it has loaded them or the clients have registered again.", "节点刚启动，在加载完成或客户端重新注册之前，列表可能不完整。"),
repeats: Bilingual("A start writes several such lines. If they come back after minutes, the node may be restarting.", "一次启动会写多条此类日志。若几分钟后再次出现，节点可能在反复重启。"),
decides: Bilingual("Search start.out or nacos.log for \"Nacos started successfully\", or for the error that ended the start.", "在 start.out 或 nacos.log 中搜索“Nacos started successfully”，或导致启动失败的错误。"))
    case "naming-starting":
      return Consequence(name, .change,
once: Bilingual("The node has just started, so its lists may be incomplete until it has loaded them or the clients have registered again.", "节点刚启动，在加载完成或客户端重新注册之前，列表可能不完整。"),
repeats: Bilingual("The node is still starting, or starts again and again. Its lists may be incomplete.", "节点仍在启动，或在反复启动，其列表可能不完整。"),
decides: Bilingual("Search start.out or nacos.log for \"Nacos started successfully\", or for the error that ended the start.", "在 start.out 或 nacos.log 中搜索“Nacos started successfully”，或导致启动失败的错误。"))
    case "node-stopping":
      return Consequence(name, .change,
once: Bilingual("Its clients must use another node, or wait until it is back. Errors during a shutdown are usually harmless.", "其客户端须改用其他节点，或等它恢复。关闭过程中的错误通常无害。"),
repeats: Bilingual("The shutdown takes long, or the node is stopped again and again.", "关闭耗时很长，或节点被反复停止。"),
decides: Bilingual("nacos.log shows whether a start failed just before. Otherwise see the events of the service manager or container for who stopped it.", "nacos.log 显示此前是否启动失败；否则请查看服务管理器或容器的事件，确认是谁停止了它。"))
    case "upgrade-pending":
      return Consequence(name, .change,
once: Bilingual("That is normal in the first minute after a start of 2.0. Until it ends, gRPC clients are refused.", "2.0 启动后的第一分钟内属正常。结束之前 gRPC 客户端会被拒绝。"),
repeats: Bilingual("The node still works as 1.x and refuses gRPC clients. If that lasts for minutes, a member is down, old or not ready.", "节点仍以 1.x 方式工作并拒绝 gRPC 客户端。若持续数分钟，说明有成员停机、版本过旧或未就绪。"),
decides: Bilingual("GET /nacos/v1/core/cluster/nodes returns version and readyToUpgrade for each member.", "GET /nacos/v1/core/cluster/nodes 显示各成员的 version 和 readyToUpgrade。"))
    case "upgraded-to-v2":
      return Consequence(name, .change,
once: Bilingual("The node accepts gRPC clients from now on.", "节点从此接受 gRPC 客户端。"),
repeats: Bilingual("The node switches again and again, so it restarts or falls back to 1.x in between.", "节点反复切换，说明其间重启过或退回了 1.x。"),
decides: Bilingual("GET /nacos/v1/core/cluster/nodes returns version and readyToUpgrade for each member.", "GET /nacos/v1/core/cluster/nodes 显示各成员的 version 和 readyToUpgrade。"))
    case "copy-failed":
      return Consequence(name, .failure,
once: Bilingual("A change may be missing from a list until the next change or verification repairs it.", "列表可能缺少某次变更，直到下一次变更或校验将其修复。"),
repeats: Bilingual("Changes keep getting lost, so consumers may get old lists.", "变更持续丢失，消费者可能拿到旧列表。"),
decides: Bilingual("Read the stack trace below the line, if it has one. Ask every node for the instances of the service, and compare.", "如有堆栈请先查看；再向每个节点查询该服务的实例并比较。"))
    case "request-failed":
      return Consequence(name, .failure,
once: Bilingual("The caller got an error. With 4xx the request was refused; with 5xx a change may still have been applied.", "调用方收到了错误。4xx 表示请求被拒绝；5xx 时变更仍可能已生效。"),
repeats: Bilingual("The sender keeps getting errors, so do not rely on what it tries to read or change.", "发送方持续收到错误，不能认为它的读取或修改已经成功。"),
decides: Bilingual("For 401 or 403, check the login and permissions; for 404, 410 or 501, the path and version. Otherwise read nacos.log and naming-server.log.", "401、403 请检查账号和权限；404、410、501 请检查路径和版本；其他情况请查看 nacos.log 和 naming-server.log。"))
    case "beat-restores":
      return Consequence(name, .addition,
once: Bilingual("Some process still sends heartbeats for it, so a deletion does not last.", "仍有进程在为它发送心跳，因此删除不会持久。"),
repeats: Bilingual("Instances are removed and come back again and again. A deletion does not last while a process sends their heartbeats.", "实例被反复移除又恢复。只要有进程在发送心跳，删除就不会持久。"),
decides: Bilingual("The access log names the sender: search it for \"beat\" and that IP. If the instance should be gone, stop that process.", "访问日志记录了发送方：在其中搜索“beat”和该 IP。若实例本应消失，请停止该进程。"))
    case "instances-added":
      return Consequence(name, .addition,
once: Bilingual("Consumers that ask this node now get these instances, unless they are offline or unhealthy.", "向本节点查询的消费者现在能得到这些实例，除非它们已下线或不健康。"),
repeats: Bilingual("Instances keep entering the list. One that is added again and again was removed in between.", "不断有实例加入列表。同一实例被反复加入，说明其间被移除过。"),
decides: Bilingual("Search naming-event.log for the service: IP-NEW and IP-DEAD lines name the instances that came and left.", "在 naming-event.log 中搜索该服务：IP-NEW 和 IP-DEAD 行列出加入和离开的实例。"))
    case "service-created":
      return Consequence(name, .addition,
once: Bilingual("That is normal for a first registration, or after a restart of the node.", "首次注册或节点重启后出现属正常。"),
repeats: Bilingual("Services or clusters keep being created. If the name is the same, it was empty or removed in between.", "不断有服务或集群被创建。若名称相同，说明其间它曾为空或被移除。"),
decides: Bilingual("Check in the console that its namespace, group and cluster are those that the consumers ask for.", "在控制台确认其命名空间、分组和集群与消费者查询的一致。"))
    case "settings-changed":
      return Consequence(name, .change,
once: Bilingual("Metadata, selectors, health checks and the protection threshold can change which instances consumers call.", "元数据、选择器、健康检查和保护阈值都可能改变消费者调用哪些实例。"),
repeats: Bilingual("Settings are written again and again, and the last write counts.", "设置被反复写入，以最后一次为准。"),
decides: Bilingual("The page of the service in the console shows the current settings.", "控制台的服务详情页显示当前设置。"))
    case "service-request":
      return Consequence(name, .change,
once: Bilingual("A GET changes nothing. Other methods create, change or delete the service; one with instances cannot be deleted.", "GET 不改变任何内容；其他方法会创建、修改或删除服务，仍有实例的服务不能删除。"),
repeats: Bilingual("Repeated GET requests are harmless. With other methods, somebody keeps changing the service.", "重复的 GET 无害；若是其他方法，说明有人在反复修改服务。"),
decides: Bilingual("The page of the service in the console shows the current settings.", "控制台的服务详情页显示当前设置。"))
    case "instance-read":
      return Consequence(name, .transfer,
once: Bilingual("Reading changes nothing, and the line does not show the answer.", "读取不会改变任何内容，该行也看不出应答内容。"),
repeats: Bilingual("A client, a console or a monitor asks regularly. That changes no list.", "客户端、控制台或监控在定期查询，这不会改变列表。"),
decides: Bilingual("Send the same request to this node to see the answer.", "向本节点发送同一请求即可看到应答。"))
    case "health-set-by-api":
      return Consequence(name, .change,
once: Bilingual("Consumers do not call an unhealthy instance. Without a health checker, the state stays until somebody sets it again.", "消费者不会调用不健康的实例。没有健康检查时，该状态会保持到再次被设置。"),
repeats: Bilingual("A script or an external checker keeps setting the health, and so decides whether the instance gets calls.", "有脚本或外部检查器在持续设置健康状态，从而决定实例是否被调用。"),
decides: Bilingual("Search the access log for PUT requests with \"/health\": they name the sender.", "在访问日志中搜索带“/health”的 PUT 请求，其中有发送方。"))
    case "active-check-failed":
      return Consequence(name, .failure,
once: Bilingual("Consumers stop calling the instance. A persistent instance stays listed until somebody deregisters it.", "消费者不再调用该实例。持久实例会一直留在列表中，直到被注销。"),
repeats: Bilingual("Probes keep failing, and an instance gets no calls until one succeeds.", "探测持续失败，实例在探测成功之前收不到调用。"),
decides: Bilingual("From the Nacos host, connect to the port that is checked. The console shows the check under the cluster of the service.", "从 Nacos 主机连接被检查的端口。检查方式见控制台中该服务的集群配置。"))
    case "active-check-passed":
      return Consequence(name, .change,
once: Bilingual("Consumers call the instance again unless it is offline.", "只要实例未下线，消费者会恢复调用。"),
repeats: Bilingual("Instances keep recovering, so probes failed in between. Their calls come and go.", "实例反复恢复，说明其间探测失败过，调用时有时无。"),
decides: Bilingual("From the Nacos host, connect to the port that is checked. The console shows the check under the cluster of the service.", "从 Nacos 主机连接被检查的端口。检查方式见控制台中该服务的集群配置。"))
    case "active-check-step":
      return Consequence(name, .transfer,
once: Bilingual("The health of the instance stays as it was: by default, it takes several equal results in a row to change it.", "实例的健康状态保持不变：默认需要连续多次相同结果才会改变。"),
repeats: Bilingual("Checks go on without changing the health. Lines with IP-DISABLED mean that probes fail.", "检查在继续，健康状态未变。带 IP-DISABLED 的行表示探测失败。"),
decides: Bilingual("From the Nacos host, connect to the port that is checked. The console shows the check under the cluster of the service.", "从 Nacos 主机连接被检查的端口。检查方式见控制台中该服务的集群配置。"))
    case "health-synced":
      return Consequence(name, .change,
once: Bilingual("This node took over the result of the responsible node. Consumers call the instance only while it is healthy.", "本节点采用了责任节点的结果。实例只有健康时才会被调用。"),
repeats: Bilingual("Health keeps changing on the responsible node, or the two nodes keep disagreeing. Calls to these instances come and go.", "健康状态在责任节点上反复变化，或两个节点持续不一致，这些实例的调用时有时无。"),
decides: Bilingual("Search naming-event.log of the other nodes for the address: the responsible node logs the reason.", "在其他节点的 naming-event.log 中搜索该地址：责任节点记录了原因。"))
    case "health-copied":
      return Consequence(name, .transfer,
once: Bilingual("On 1.x, nodes compare health separately from the lists, so it can differ between them for some seconds.", "1.x 节点之间的健康状态与列表分开比对，因此可能有几秒不一致。"),
repeats: Bilingual("The nodes keep exchanging health. If it is always one service, they may disagree about its healthy instances.", "节点之间持续交换健康状态。若总是同一服务，它们对其健康实例的看法可能不一致。"),
decides: Bilingual("Ask every node for the instances of the service, and compare which are healthy.", "向每个节点查询该服务的实例，比较哪些是健康的。"))
    case "check-broken":
      return Consequence(name, .failure,
once: Bilingual("The result of one check may be late or missing. That says nothing about the instance itself.", "某次检查的结果可能延迟或缺失，这不能说明实例本身的状况。"),
repeats: Bilingual("The health that the node lists may be out of date, so a dead instance can still get calls.", "节点显示的健康状态可能已过时，失效实例可能仍被调用。"),
decides: Bilingual("Read the stack trace below the line, if it has one, and check the CPU and GC log of this node.", "如有堆栈请先查看，并检查本节点的 CPU 和 GC 日志。"))
    case "checksum-skipped":
      return Consequence(name, .failure,
once: Bilingual("One skipped round is routine: the next follows in 5 s.", "跳过一轮属例行情况：5 秒后进行下一轮。"),
repeats: Bilingual("Lists from that peer are not repaired, so a missed change stays missing, and the nodes can list different instances.", "来自对方的列表得不到修复，漏掉的变更会一直缺失，各节点的实例列表可能不同。"),
decides: Bilingual("Compare the instances of a service on both nodes. This node's thread dump (jstack) shows whether onReceiveChecksums is stuck.", "比较两个节点上同一服务的实例。本节点的线程转储（jstack）可显示 onReceiveChecksums 是否卡住。"))
    case "sync-broken":
      return Consequence(name, .failure,
once: Bilingual("One round of sending or verifying was lost. The next one normally makes up for it.", "一轮发送或校验未完成，下一轮通常会补上。"),
repeats: Bilingual("The copies on the peers are not kept up to date, so the nodes can list different instances.", "其他节点上的副本得不到更新，各节点的实例列表可能不同。"),
decides: Bilingual("Read the stack trace below the line, if it has one. Ask every node for the instances of the service, and compare.", "如有堆栈请先查看；再向每个节点查询该服务的实例并比较。"))
    case "fetch-failed":
      return Consequence(name, .failure,
once: Bilingual("This node may lack instances of that peer until a later attempt works. That is normal while the peer is starting.", "在后续尝试成功前，本节点可能缺少对方的实例。对方启动期间属正常。"),
repeats: Bilingual("The node cannot catch up with the peer, so its consumers may get incomplete or old lists.", "节点无法追上对方的数据，其消费者可能拿到不完整或过时的列表。"),
decides: Bilingual("Check that the peer runs, and that this node reaches its ports: by default 8848, and from 2.0 also 9849.", "确认对方在运行，且本节点能访问其端口：默认 8848，2.0 起还有 9849。"))
    case "sync-step":
      return Consequence(name, .transfer,
once: Bilingual("That is a normal step in keeping lists up to date, and no sign of a fault.", "这是保持列表更新的正常步骤，不表示故障。"),
repeats: Bilingual("Such lines come with every change or verification, so many of them are normal.", "每次变更或校验都会产生此类日志，数量多属正常。"),
decides: Bilingual("Search naming-server.log for the client id or the service to see what changed.", "在 naming-server.log 中搜索客户端 ID 或服务名，查看发生了什么变化。"))
    case "push-merged":
      return Consequence(name, .transfer,
once: Bilingual("Nothing is lost: subscribers get one list with both changes.", "没有丢失：订阅者会收到一份包含两次变更的列表。"),
repeats: Bilingual("Services often change more than once within 0.5 s. That is normal during a deployment; otherwise instances may be flapping.", "服务经常在 0.5 秒内多次变化。发布期间属正常，否则实例可能在反复进出。"),
decides: Bilingual("Search naming-server.log for the client id or the service to see what changed.", "在 naming-server.log 中搜索客户端 ID 或服务名，查看发生了什么变化。"))
    case "push-retried":
      return Consequence(name, .failure,
once: Bilingual("The subscriber may have missed a push. If it runs, it gets the list with its next query, within 10 s.", "订阅者可能漏掉了一次推送。若它仍在运行，会在 10 秒内的下一次查询中拿到列表。"),
repeats: Bilingual("UDP pushes do not work, so running subscribers learn of changes up to 10 s late.", "UDP 推送不通，运行中的订阅者最多晚 10 秒得知变更。"),
decides: Bilingual("Check that the subscriber still runs, and that UDP passes in both directions between it and this node.", "确认订阅者仍在运行，且它与本节点之间的 UDP 双向可达。"))
    case "list-empty":
      return Consequence(name, .transfer,
once: Bilingual("The node had no instance to give to that consumer.", "节点没有可提供给该消费者的实例。"),
repeats: Bilingual("Consumers keep getting no instance: no provider is registered under the name that they ask for.", "消费者一直得不到实例：它们查询的名称下没有已注册的提供者。"),
decides: Bilingual("Compare the namespace, group, cluster and service name of the consumer with those of the provider.", "比较消费者与提供者的命名空间、分组、集群和服务名。"))
    case "watch-notified":
      return Consequence(name, .transfer,
once: Bilingual("That concerns only clients that watch a pattern of service names, not the instances of a service.", "这只涉及按模式监听服务名的客户端，与服务的实例无关。"),
repeats: Bilingual("Services keep coming and going, or clients keep starting to watch.", "服务在不断出现和消失，或不断有客户端开始监听。"),
decides: Bilingual("Search naming-server.log for the client id or the service to see what changed.", "在 naming-server.log 中搜索客户端 ID 或服务名，查看发生了什么变化。"))
    case "client-already-gone":
      return Consequence(name, .failure,
once: Bilingual("The request changed nothing. A client that still runs reconnects and registers again.", "该请求未改变任何内容。仍在运行的客户端会重连并重新注册。"),
repeats: Bilingual("Requests keep being ignored, so the instances of these clients may be missing.", "请求持续被忽略，这些客户端的实例可能缺失。"),
decides: Bilingual("Search naming-server.log for its IP to see whether it came back. The log of the application shows why it left.", "在 naming-server.log 中搜索其 IP，看它是否回来；应用日志会说明离开的原因。"))
    case "client-vanished":
      return Consequence(name, .loss,
once: Bilingual("It had not deregistered, so its process was killed or its connection was cut. Consumers lose the instance until it registers again.", "它没有先注销，说明进程被强制终止或连接被切断。重新注册之前，消费者将失去该实例。"),
repeats: Bilingual("Connections are lost again and again. Equal gaps point to a timeout of a proxy, load balancer or firewall.", "连接反复中断。间隔相同通常说明代理、负载均衡或防火墙设置了超时。"),
decides: Bilingual("The log of that application shows whether it was restarted or only connected again.", "该应用的日志可以看出它是重启了，还是只是重新连接。"))
    case "application-stopping":
      return Consequence(name, .change,
once: Bilingual("Its instances leave the lists. Later requests of this client fail, whatever the server and the network do.", "其实例将离开列表。此后该客户端的请求都会失败，与服务端和网络无关。"),
repeats: Bilingual("The application is stopped again and again, or it keeps creating and closing clients.", "应用被反复停止，或在不断创建、关闭客户端。"),
decides: Bilingual("If it should have kept running, find the code that calls shutDown().", "若它本应继续运行，请查找调用 shutDown() 的代码。"))
    case "connection-ended":
      return Consequence(name, .loss,
once: Bilingual("A gRPC connection was lost or closed. A client that still runs connects again, and its instances are missing until then.", "一个 gRPC 连接已中断或关闭。仍在运行的客户端会重新连接，在此之前其实例不在列表中。"),
repeats: Bilingual("Connections are lost again and again. Equal gaps point to a timeout of a proxy, load balancer or firewall.", "连接反复中断。间隔相同通常说明代理、负载均衡或防火墙设置了超时。"),
decides: Bilingual("Compare the gaps with the timeouts of whatever forwards port 9848. nacos.log of the server shows whether it restarted.", "请将间隔与转发 9848 端口的设备的超时设置对比。服务端是否重启过见其 nacos.log。"))
    case "endpoint-registered":
      return Consequence(name, .addition,
once: Bilingual("The endpoint is an instance of a service, and stays listed while its heartbeats arrive.", "该端点是某个服务的实例，只要心跳持续到达就保留在列表中。"),
repeats: Bilingual("Instances are published again and again, and each time causes a push. For one client, it registers repeatedly or its copy is sent again.", "实例被反复发布，每次都会触发推送。若是同一客户端，则是它反复注册，或其副本被反复发送。"),
decides: Bilingual("Search naming-server.log for the client id: \"Client change\" lines name the services that it registered.", "在 naming-server.log 中搜索客户端 ID：“Client change”行列出它注册的服务。"))
    case "endpoint-renewed":
      return Consequence(name, .heartbeat,
once: Bilingual("Without such requests, the endpoints of the agent become unhealthy after 15 s, and are removed after 30 s.", "没有此类请求时，该 Agent 的端点在 15 秒后变为不健康，30 秒后被移除。"),
repeats: Bilingual("The agent runs, and reaches this node.", "该 Agent 在运行，且能访问本节点。"),
decides: Bilingual("Search naming-server.log for the client id: \"Client change\" lines name the services that it registered.", "在 naming-server.log 中搜索客户端 ID：“Client change”行列出它注册的服务。"))
    case "endpoint-removed":
      return Consequence(name, .removal,
once: Bilingual("Subscribers get the list without it about 0.5 s later. Their load balancers may keep the address for another 35 s.", "订阅者约 0.5 秒后收到不含它的列表；其负载均衡器可能再保留该地址 35 秒。"),
repeats: Bilingual("Removals keep coming. For one client and service, the instance came back each time, or somebody repeats a removal that changes nothing.", "移除持续发生。若是同一客户端和服务，则实例每次都回来了，或有人在重复无效的删除。"),
decides: Bilingual("Search naming-server.log for the client id: \"Client change\" lines name the services that it registered.", "在 naming-server.log 中搜索客户端 ID：“Client change”行列出它注册的服务。"))
    case "metadata-kept":
      return Consequence(name, .change,
once: Bilingual("An instance that was taken offline still gets no calls.", "已被下线的实例仍然收不到调用。"),
repeats: Bilingual("Instances keep leaving and coming back in time to keep their offline state and weight.", "实例反复离开又及时回来，因此保留了下线状态和权重。"),
decides: Bilingual("The page of the service in the console shows the current state, weight and metadata of each instance.", "控制台的服务详情页显示各实例当前的状态、权重和元数据。"))
    case "peer-alive":
      return Consequence(name, .transfer,
once: Bilingual("The sender was running and could reach the HTTP port of this node.", "发送方当时在运行，且能访问本节点的 HTTP 端口。"),
repeats: Bilingual("Members of 1.x report to each other every few seconds. Only a gap would be a problem.", "1.x 成员之间每隔几秒互相上报，只有中断才说明有问题。"),
decides: Bilingual("Search the access log for the address of the sender, and look for gaps or another status.", "在访问日志中搜索发送方地址，查看有无中断或其他状态码。"))
    case "member-step":
      return Consequence(name, .change,
once: Bilingual("That concerns which members this node knows. It matters only if the nodes end up with different members, or the line reports an error.", "这关系到本节点知道哪些成员。只有各节点的成员不一致，或该行报错时才需关注。"),
repeats: Bilingual("The node keeps checking its members. If they change or the check fails, nodes can disagree who is responsible for an instance.", "节点在持续检查成员。若成员变化或检查失败，各节点对实例的责任节点可能看法不一。"),
decides: Bilingual("Compare conf/cluster.conf on all nodes, and the last \"healthy server list changed\" line in their naming-server.log.", "比较各节点的 conf/cluster.conf，以及各自 naming-server.log 中最后一条“healthy server list changed”。"))
    case "member-request":
      return Consequence(name, .change,
once: Bilingual("Reading changes nothing. A command can change the members or a raft leader, or make clients reconnect.", "读取不改变任何内容；命令则可能改变成员或 Raft Leader，或让客户端重连。"),
repeats: Bilingual("Regular reads are harmless. Repeated commands keep the members, leaders or connections from settling.", "定期读取无害；反复执行命令会使成员、Leader 或连接无法稳定。"),
decides: Bilingual("Ask the sender what it ran. The cluster page of the console shows the current members and leaders.", "向发送方确认执行了什么。控制台的集群页面显示当前的成员和 Leader。"))
    case "upgrade-step":
      return Consequence(name, .change,
once: Bilingual("That is a normal step of a node that has both the old and the new storage, even if it was never upgraded.", "这是同时带有新旧两套存储的节点的正常步骤，即使从未升级过也会出现。"),
repeats: Bilingual("The node still maintains its old storage next to the new one. That is harmless, but costs some work.", "节点仍在新存储之外维护旧存储。这没有危害，但有一些开销。"),
decides: Bilingual("On 2.0 and 2.1, GET /nacos/v1/ns/upgrade/ops/metrics shows the state of the upgrade.", "在 2.0 和 2.1 上，GET /nacos/v1/ns/upgrade/ops/metrics 显示升级状态。"))
    case "upgrade-failed":
      return Consequence(name, .failure,
once: Bilingual("The 1.x and the 2.x data of this node may differ, or its upgrade may be incomplete.", "本节点的 1.x 与 2.x 数据可能不一致，或升级未完成。"),
repeats: Bilingual("Instances may be missing or outdated when the node switches between its 1.x and 2.x data.", "节点在 1.x 与 2.x 数据之间切换时，实例可能缺失或过时。"),
decides: Bilingual("On 2.0 and 2.1, GET /nacos/v1/ns/upgrade/ops/metrics shows the state of the upgrade.", "在 2.0 和 2.1 上，GET /nacos/v1/ns/upgrade/ops/metrics 显示升级状态。"))
    case "raft-election":
      return Consequence(name, .change,
once: Bilingual("An election is normal at a start, or after the leader has stopped.", "启动时或 Leader 停止后进行选举属正常。"),
repeats: Bilingual("The old raft of 1.x keeps voting, so it has no stable leader. That is normal until most members are up.", "1.x 的旧 Raft 持续投票，没有稳定的 Leader。过半成员启动之前属正常。"),
decides: Bilingual("Check that more than half of the members run and reach each other, and that all have the same conf/cluster.conf.", "确认过半成员在运行且互相可达，并且各节点的 conf/cluster.conf 相同。"))
    case "config-group-leaderless":
      return Consequence(name, .change,
once: Bilingual("That is normal at a start, until a majority of the members runs.", "启动时在多数成员运行之前，这是正常现象。"),
repeats: Bilingual("This group holds the embedded database, so configurations cannot be published without its leader. Offlines and instances have other groups.", "该组保存内嵌数据库，没有 Leader 就无法发布配置。上下线状态和实例属于其他组。"),
decides: Bilingual("Each node's alipay-jraft.log shows whether a leader was elected once all members were up.", "各节点的 alipay-jraft.log 可以看出全部成员启动后是否选出了 leader。"))
    case "new-group-leaderless":
      return Consequence(name, .change,
once: Bilingual("That is normal at a start, and in an upgrade until most members have this group.", "启动时，以及升级过程中多数成员还没有该组时，这是正常现象。"),
repeats: Bilingual("This group holds locks or the states of plugins, and no instances. In an upgrade it has no leader until most members are done.", "该组保存锁或插件状态，不涉及实例。升级期间，多数成员完成升级之前它没有 Leader。"),
decides: Bilingual("Each node's alipay-jraft.log shows whether a leader was elected once all members were up.", "各节点的 alipay-jraft.log 可以看出全部成员启动后是否选出了 leader。"))
    case "raft-data":
      return Consequence(name, .transfer,
once: Bilingual("That concerns stored data, such as persistent instances and the settings of services. Ephemeral instances are not kept there.", "这涉及持久化的数据，如持久实例和服务设置；临时实例不保存在这里。"),
repeats: Bilingual("Stored data keeps changing, or this node is catching up with the leader.", "持久化的数据在不断变化，或本节点正在追赶 Leader。"),
decides: Bilingual("Search the access log for write requests to /ns/ at that time: they name the sender.", "在访问日志中搜索当时对 /ns/ 的写请求，其中有发送方。"))
    case "raft-failed":
      return Consequence(name, .failure,
once: Bilingual("A change of persistent instances, services or switches may be missing on a node.", "某个节点可能缺少持久实例、服务或开关的一次变更。"),
repeats: Bilingual("Persistent instances, services or switches may stay out of date. Ephemeral instances are not stored in raft.", "持久实例、服务或开关可能一直得不到更新。临时实例不保存在 Raft 中。"),
decides: Bilingual("Read the stack trace in naming-raft.log. If it names a peer, check that node; otherwise check the disk of this one.", "查看 naming-raft.log 中的堆栈：若提到其他节点则检查该节点，否则检查本节点的磁盘。"))
    case "internal-error":
      return Consequence(name, .failure,
once: Bilingual("One request or task inside the node did not finish as intended. During a shutdown, that is harmless.", "节点内部的某个请求或任务未按预期完成。关闭过程中出现则无害。"),
repeats: Bilingual("A part of the node keeps failing, so its answers or pushes may be missing or out of date.", "节点的某个部分持续失败，其应答或推送可能缺失或过时。"),
decides: Bilingual("Read the stack trace below the line, if it has one, and nacos.log at that time.", "查看该行下方的堆栈（如有）以及当时的 nacos.log。"))
    case "cleanup-failed":
      return Consequence(name, .failure,
once: Bilingual("What had expired stays until the next clean-up.", "已过期的内容会保留到下一次清理。"),
repeats: Bilingual("Expired clients, services or metadata are not removed, and pile up.", "过期的客户端、服务或元数据得不到清理，不断堆积。"),
decides: Bilingual("Read the stack trace below the line, if it has one, and nacos.log at that time.", "查看该行下方的堆栈（如有）以及当时的 nacos.log。"))
    case "monitoring-failed":
      return Consequence(name, .failure,
once: Bilingual("That concerns only counters or tidying up. No list changed because of it.", "这只涉及计数或收尾工作，没有列表因此改变。"),
repeats: Bilingual("Counters may be missing or resources may stay open, but lists are not affected directly.", "计数可能缺失或资源未释放，但列表不受直接影响。"),
decides: Bilingual("Read the stack trace below the line, if it has one, and nacos.log at that time.", "查看该行下方的堆栈（如有）以及当时的 nacos.log。"))
    case "selector-step":
      return Consequence(name, .change,
once: Bilingual("A selector filters the instances that a consumer gets. If it cannot be applied, consumers may get all instances.", "选择器用于过滤消费者得到的实例。无法应用时，消费者可能得到全部实例。"),
repeats: Bilingual("A selector keeps failing, so consumers may get instances that it should have filtered out.", "选择器持续失败，消费者可能得到本应被过滤掉的实例。"),
decides: Bilingual("The page of the service in the console shows the current settings.", "控制台的服务详情页显示当前设置。"))
    case "service-empty":
      return Consequence(name, .change,
once: Bilingual("A service without instances is removed after a while. Its consumers have nothing to call.", "没有实例的服务过一段时间会被移除，其消费者没有可调用的实例。"),
repeats: Bilingual("Services stay empty, or their clean-up keeps failing. Their consumers have nothing to call.", "服务一直为空，或清理持续失败，其消费者没有可调用的实例。"),
decides: Bilingual("Search naming-server.log for the service to see when its last instance left.", "在 naming-server.log 中搜索该服务，查看最后一个实例何时离开。"))
    case "start-step":
      return Consequence(name, .routine,
once: Bilingual("The node was starting. The line does not show whether the start succeeded.", "节点当时正在启动。该行看不出启动是否成功。"),
repeats: Bilingual("A start writes several such lines. If they come back after minutes, the node may be restarting.", "一次启动会写多条此类日志。若几分钟后再次出现，节点可能在反复重启。"),
decides: Bilingual("Search start.out or nacos.log for \"Nacos started successfully\", or for the error that ended the start.", "在 start.out 或 nacos.log 中搜索“Nacos started successfully”，或导致启动失败的错误。"))
    case "bookkeeping":
      return Consequence(name, .routine,
once: Bilingual("The node was running. The line shows no change of a list.", "节点当时在运行。该行没有显示列表变化。"),
repeats: Bilingual("The node writes such lines regularly, so their number is no sign of a fault.", "节点会定期写此类日志，数量多不表示故障。"),
decides: Bilingual("For changes of instances, search naming-server.log for the service or the IP.", "要查看实例的变化，请在 naming-server.log 中搜索服务名或 IP。"))
    case "config-pushed":
      return Consequence(name, .transfer,
once: Bilingual("That concerns a configuration, not instances. A client that was gone gets the new content when it connects again.", "这涉及配置，与实例无关。已离开的客户端重新连接后会得到新内容。"),
repeats: Bilingual("Configurations keep being published, and connected clients fetch each change.", "配置被反复发布，已连接的客户端每次都会拉取。"),
decides: Bilingual("The history of the configuration in the console shows who changed it, and when.", "控制台中该配置的历史版本显示修改者和修改时间。"))
    case "config-written":
      return Consequence(name, .change,
once: Bilingual("Clients that listen to the configuration are notified. No instance list changes.", "监听该配置的客户端会收到通知。实例列表不会改变。"),
repeats: Bilingual("Somebody keeps writing configurations, and listening clients reload each change.", "有人在反复写入配置，监听的客户端每次变更都会重新加载。"),
decides: Bilingual("The history of the configuration in the console shows who changed it, and when.", "控制台中该配置的历史版本显示修改者和修改时间。"))
    case "request-unreadable":
      return Consequence(name, .failure,
once: Bilingual("Nacos did not execute it. The sender may use the wrong protocol or port, or characters that a URL must not contain.", "Nacos 没有执行它。发送方可能用错了协议或端口，或 URL 中含有非法字符。"),
repeats: Bilingual("A client, probe or proxy keeps sending requests that the HTTP port cannot read. If it is a client, it cannot use Nacos.", "有客户端、探针或代理持续发送 HTTP 端口无法解析的请求。若是客户端，它将无法使用 Nacos。"),
decides: Bilingual("Check the settings of the sender: by default, 8848 is plain HTTP and 9848 is gRPC.", "检查发送方的设置：默认 8848 是明文 HTTP，9848 是 gRPC。"))
    case "other-request":
      return Consequence(name, .routine,
once: Bilingual("The node was running and answered. The line shows no change of an instance.", "节点当时在运行并作出了应答。该行没有显示实例变化。"),
repeats: Bilingual("Regular requests from probes, consoles and clients are normal.", "来自探针、控制台和客户端的定期请求属正常。"),
decides: Bilingual("For changes of instances, search naming-server.log for the service or the IP.", "要查看实例的变化，请在 naming-server.log 中搜索服务名或 IP。"))
    default: return nil
    }
  }

  /// The names of the consequences by pattern id; an id that ends in `*` is a prefix.
  static let namesByPattern: [String: String] = [
"naming-event.beat": "beat",
"naming-server.beat-arguments": "beat",
"access.v1.core-log-level": "log-level-changed",
"access.v2.core-log-level": "log-level-changed",
"access.v3.core-log-level": "log-level-changed",
"naming-server.remove-unknown-service": "remove-unknown-client",
"naming-event.unhealthy-v1.0": "unhealthy",
"naming-server.dead-service": "service-cleaned",
"protocol-distro.snapshot": "snapshot-loaded",
"naming-push.udp-sent": "push-scheduled",
"naming-push.queued": "push-scheduled",
"naming-push.reason": "push-failed",
"naming-push.task-failed": "push-failed",
"naming-server.healthy-list-changed-v1": "healthy-list-changed",
"naming-server.threshold": "healthy-list-changed",
"naming-server.status-clean-failed": "member-report-failed",
"naming-server.cluster-state-failed": "member-report-failed",
"naming-server.status-report-failed": "member-report-failed",
"naming-server.stopping": "node-stopping",
"naming-server.http-client-close-failed": "node-stopping",
"naming-distro.failed": "copy-failed",
"naming-distro.no-data": "copy-failed",
"naming-distro.empty-sync": "copy-failed",
"naming-server.serializer-failed": "copy-failed",
"naming-server.service-update-failed": "copy-failed",
"naming-server.client-beat-restores": "beat-restores",
"naming-event.ip-new": "instances-added",
"naming-distro.creating-service": "service-created",
"naming-server.creating-empty-service": "service-created",
"naming-server.new-service": "service-created",
"naming-server.new-cluster": "service-created",
"naming-server.update-cluster": "service-created",
"naming-server.service-updated": "settings-changed",
"naming-raft.v1-datum": "settings-changed",
"access.v1.cluster": "settings-changed",
"access.v1.metadata-batch-put": "settings-changed",
"access.v1.metadata-batch-delete": "settings-changed",
"access.v2.metadata-batch-put": "settings-changed",
"access.v2.metadata-batch-delete": "settings-changed",
"access.v3-admin.metadata-batch-put": "settings-changed",
"access.v3-admin.metadata-batch-delete": "settings-changed",
"access.v1.service": "service-request",
"access.v2.service-one": "service-request",
"access.v3.service": "service-request",
"access.v1.detail": "instance-read",
"access.v2.detail": "instance-read",
"access.v3-client.detail": "instance-read",
"access.v3-admin.detail": "instance-read",
"access.v1.names-old": "instance-read",
"access.v1.catalog-service": "instance-read",
"access.v1.catalog-services": "instance-read",
"access.v1.service-other": "instance-read",
"access.v1.services": "instance-read",
"access.v1.subscribers": "instance-read",
"access.v2.clients": "instance-read",
"access.v3.clients": "instance-read",
"access.v2.service": "instance-read",
"access.v3.services": "instance-read",
"access.prometheus": "instance-read",
"naming-event.health-by-api": "health-set-by-api",
"access.v1.health": "health-set-by-api",
"access.v1.health-instance": "health-set-by-api",
"access.v2.health": "health-set-by-api",
"access.v3.health": "health-set-by-api",
"naming-event.check-unhealthy": "active-check-failed",
"naming-event.check-healthy": "active-check-passed",
"naming-event.check-undecided": "active-check-step",
"naming-event.sync-unhealthy": "health-synced",
"naming-event.sync-healthy": "health-synced",
"naming-event.health-list": "health-copied",
"naming-server.health-sync": "health-copied",
"naming-server.status-sync-done": "health-copied",
"naming-server.checksum-request": "health-copied",
"naming-event.cancel-failed": "check-broken",
"naming-server.check-close-failed": "check-broken",
"naming-server.check-interceptor": "check-broken",
"naming-server.check-overdue": "check-broken",
"naming-distro.checksum-busy": "checksum-skipped",
"naming-distro.sync-error": "sync-broken",
"protocol-distro.verify-failed": "sync-broken",
"naming-distro.fetch-failed": "fetch-failed",
"protocol-distro.snapshot-failed": "fetch-failed",
"naming-distro.sync-detail": "sync-step",
"naming-distro.notified": "sync-step",
"naming-distro.batch-null": "sync-step",
"naming-server.sync-sending": "sync-step",
"protocol-distro.scheduled": "sync-step",
"protocol-distro.verify": "sync-step",
"protocol-distro.nothing-to-send": "sync-step",
"naming-push.merged": "push-merged",
"naming-push.udp-retried": "push-retried",
"naming-push.udp-failed": "push-retried",
"naming-push.udp-ack-failed": "push-retried",
"naming-server.subscriber-add-failed": "push-retried",
"naming-server.no-instance": "list-empty",
"naming-push.empty-push": "list-empty",
"naming-server.fuzzy-watch": "watch-notified",
"naming-push.fuzzy-told": "watch-notified",
"naming-server.client-already-gone": "client-already-gone",
"client-naming.closes": "application-stopping",
"remote-client.connecting": "connection-ended",
"remote-client.stream-error": "connection-ended",
"client-sdks.connection-lost": "connection-ended",
"remote-client.reconnect-failed": "connection-ended",
"remote-client.abandoned": "connection-ended",
"remote-client.disconnected": "connection-ended",
"client-config.disconnected": "connection-ended",
"client-naming.reconnected": "connection-ended",
"nacos.config-listen": "connection-ended",
"remote.transport-terminated": "connection-ended",
"access.v3.agent-register": "endpoint-registered",
"access.v3.agent-beat": "endpoint-renewed",
"access.v3.agent-deregister": "endpoint-removed",
"naming-server.metadata-kept": "metadata-kept",
"naming-server.server-status": "peer-alive",
"naming-server.server-list": "member-step",
"naming-server.members-changed": "member-step",
"naming-raft.v1-peers": "member-step",
"naming-raft.v1-servers": "member-step",
"naming-server.server-status-failed": "member-step",
"naming-server.server-status-odd": "member-step",
"access.v1.member-leave": "member-request",
"access.v2.members": "member-request",
"access.v3.members": "member-request",
"access.v1.raft-ops": "member-request",
"access.v2.raft-ops": "member-request",
"access.v3.raft-ops": "member-request",
"access.v2.loader": "member-request",
"access.v3.loader": "member-request",
"naming-server.upgrade-progress": "upgrade-step",
"naming-server.upgrade-detail": "upgrade-step",
"naming-server.double-write": "upgrade-step",
"naming-server.services-destroyed": "upgrade-step",
"naming-raft.v1-closing": "upgrade-step",
"naming-server.upgrade-failed": "upgrade-failed",
"naming-server.double-write-failed": "upgrade-failed",
"naming-event.upgrade-state-failed": "upgrade-failed",
"naming-raft.v1-election": "raft-election",
"naming-raft.snapshot-loaded": "raft-data",
"naming-raft.v1-notified": "raft-data",
"naming-raft.v1-applied": "raft-data",
"naming-raft.v1-caught-up": "raft-data",
"naming-raft.v1-published": "raft-data",
"naming-raft.notify-failed": "raft-failed",
"naming-raft.request-failed": "raft-failed",
"naming-raft.v1-beat-failed": "raft-failed",
"naming-raft.v1-beat-entry-failed": "raft-failed",
"naming-raft.v1-peer-failed": "raft-failed",
"naming-raft.v1-key-failed": "raft-failed",
"naming-raft.switch-failed": "raft-failed",
"naming-event.checkers-failed": "internal-error",
"naming-server.filter-error": "internal-error",
"naming-server.instance-malformed": "internal-error",
"naming-server.subscribers-failed": "internal-error",
"naming-server.push-init-failed": "internal-error",
"naming-event.publisher-stopped": "internal-error",
"naming-server.cleaner-failed": "cleanup-failed",
"naming-push.zombie-failed": "cleanup-failed",
"naming-server.performance-failed": "monitoring-failed",
"naming-performance.metrics-failed": "monitoring-failed",
"naming-server.build-key-failed": "monitoring-failed",
"naming-server.check-cleanup-failed": "monitoring-failed",
"naming-server.selector": "selector-step",
"naming-server.empty-service": "service-empty",
"naming-distro.notifier-started": "start-step",
"naming-server.starting": "start-step",
"naming-server.client-factory": "start-step",
"naming-raft.v1-starting": "start-step",
"naming-raft.v1-store": "start-step",
"naming-rt.timing": "bookkeeping",
"naming-rt.timing-v1": "bookkeeping",
"naming-event.check-scheduled": "bookkeeping",
"naming-event.event-passed": "bookkeeping",
"naming-server.pool-monitor": "bookkeeping",
"naming-server.check-skipped": "bookkeeping",
"naming-server.not-modified": "bookkeeping",
"naming-server.fuzzy-watch-detail": "bookkeeping",
"naming-server.health-check-switch": "bookkeeping",
"naming-server.service-json": "bookkeeping",
"naming-raft.v1-beat": "bookkeeping",
"naming-performance.counters": "bookkeeping",
"naming-push.clients": "bookkeeping",
"remote-push.config": "config-pushed",
"remote-push.client-gone": "config-pushed",
"access.v1.config-publish": "config-written",
"access.v1.config-delete": "config-written",
"access.no-request": "request-unreadable",
"access.no-target": "request-unreadable",
"access.*": "other-request",]
}
