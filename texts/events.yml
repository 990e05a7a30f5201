# What one line of a kind of event proves, and what people conclude from it although it does not say so.

# Requests
register:
  proves:
    en: 'a registration request ended on this node in that second with that status; the user agent shows whether another node forwarded it'
    zh: '注册请求在该秒于本节点结束，状态码如所示；节点转发的副本可由 User-Agent 识别'
  not:
    en: 'that other nodes list the instance, or that v2 and v3 accepted it: they can return an error with status 200. gRPC clients register without such a line'
    zh: '不能证明其他节点已列出该实例，也不能证明 v2/v3 已接受（错误可能藏在 200 里）；gRPC 客户端注册时没有这一行'
deregister:
  proves: {en: 'a request to remove the instance ended on this node in that second with that status', zh: '删除实例的请求在该秒于本节点结束，状态码如所示'}
  not:
    en: 'that the instance existed, that it stays removed (a heartbeat or the client may create it again), or that other nodes removed it'
    zh: '不能证明实例原本存在，也不能证明它不会回来（心跳或客户端可能重建），更不能证明其他节点已删除'
update:
  proves:
    en: 'a request to change an instance (online, offline, weight, metadata) ended on this node in that second'
    zh: '修改实例（上线、下线、权重、元数据）的请求在该秒于本节点结束'
  not: {en: 'which instance it was, if the body was not logged, or which nodes applied the change', zh: '请求体未记录时不能证明是哪个实例，也不能证明变更在哪些节点可见'}
change-checked:
  proves:
    en: 'this node checked whether the sender may change the named resource; for an offline or online the line names the service'
    zh: '本节点检查了请求方是否有权修改所列资源；对实例上下线，这里列出其服务'
  not:
    en: 'that the request was allowed or executed, which instance it was, or whether it was an offline or an online'
    zh: '不能证明请求被允许或已执行，也不能证明是哪个实例、是上线还是下线'
request-checked:
  proves: {en: 'a request reached this node, and authentication is on', zh: '启用鉴权的本节点收到了一个请求'}
  not: {en: 'that the request was allowed: see the next lines', zh: '不能证明请求被允许：以后面的日志为准'}
beat-refused:
  proves: {en: 'a heartbeat was refused: the sender is not logged in or has no write permission (401, 403), or the node does not serve this API', zh: '心跳被拒绝：发送者未登录或没有写权限（401、403），或节点不提供该接口'}
  not: {en: 'that the instance is gone: a node removes it after 30 s without an accepted heartbeat', zh: '不能证明实例已消失：节点在 30 秒内没有收到有效心跳后才会移除它'}
beat:
  proves: {en: 'the client of this instance was alive and reached this node in that second', zh: '该秒内此实例的客户端存活，且能访问本节点'}
  not:
    en: 'that the instance is online: a heartbeat cannot put an offline instance online. But it can create a deleted instance again'
    zh: '不能证明实例处于上线状态：心跳无法启用已被禁用的实例；但可能重建已被删除的实例'
list-read:
  proves: {en: 'somebody read the instance list of a service from this node', zh: '有人从本节点读取了某服务的实例列表'}
  not: {en: 'what was in the list: only its size is logged', zh: '不能证明列表内容：日志只记录了大小'}
catalog-read:
  proves: {en: 'somebody read the console page of a service on this node', zh: '有人在本节点的控制台查看了某服务'}
  not: {en: 'what the page showed; a page that was read before the change appeared here was only too early', zh: '不能证明页面显示的内容；若在变更可见之前读取，只是读得太早'}
peer-request:
  proves: {en: 'another node reached this one over HTTP in that second', zh: '该秒内另一节点通过 HTTP 访问了本节点'}
  not: {en: 'that this node accepted the data, unless the status and later lines say so', zh: '不能证明所带数据已被采用，除非状态码和后续日志表明'}
log-level-changed:
  proves: {en: 'somebody asked this node to change the level of a naming log', zh: '有人请求本节点修改某个服务发现日志的级别'}
  not: {en: 'that other nodes changed theirs, or that the level outlasts a restart', zh: '不能证明其他节点也已修改，也不能证明重启后仍然有效'}
switch-changed:
  proves: {en: 'an operator set this switch of the registry through this node in that second', zh: '该秒内有人通过本节点修改了注册中心的开关'}
  not:
    en: 'that the other nodes applied it, or whether somebody set it back later: a change in a request body is not logged'
    zh: '不能证明其他节点已采用，也不能证明之后未改回：放在请求体里的修改不会记录'

# Clients and what they publish
client-connect:
  proves: {en: 'this node knows this client from now on', zh: '从此刻起本节点知道该客户端'}
  not: {en: 'what the client publishes; a registration over gRPC is not logged here', zh: '不能证明它发布了什么；gRPC 连接的注册不在此处记录'}
client-proxied:
  proves: {en: 'this connection belongs to a client at another address than the one in its id', zh: '该连接所属客户端的地址与连接 ID 中的地址不同'}
  not: {en: 'the address that the client registers; it can set another one', zh: '不能证明客户端注册的地址；它可以另行指定'}
client-disconnect:
  proves: {en: 'this node removed the client and everything that the client published here', zh: '本节点移除了该客户端及其在此发布的全部内容'}
  not: {en: 'why: the client closed the connection, timed out, or moved to another node', zh: '不能证明原因：客户端关闭、超时，或被其他节点接管'}
client-change:
  proves: {en: 'the instance that this client publishes for this service changed on this node', zh: '该客户端在此服务下发布的内容在本节点发生了变化'}
  not: {en: 'what the change was (a registration or an update), or that it was pushed to any subscriber', zh: '不能证明是何种变化（注册或修改），也不能证明已通知订阅者'}
client-remove:
  proves: {en: 'this client no longer publishes an instance of this service on this node', zh: '该客户端在本节点不再发布此服务的任何实例'}
  not: {en: 'who asked for it, or that other nodes did the same', zh: '不能证明由谁发起，也不能证明其他节点同样如此'}
client-add:
  proves: {en: 'this node got the client from another node by sync', zh: '本节点从对等节点的同步中获得该客户端'}
  not: {en: 'that its services came with it', zh: '不能证明其服务数据也一并到达'}
client-delete:
  proves: {en: 'another node asked this node to remove the client', zh: '对等节点通知本节点移除该客户端'}
  not: {en: 'that the client is dead: its responsible node may have changed', zh: '不能证明客户端已下线：可能只是责任节点变化'}
remove-unknown-client:
  proves: {en: 'this node was asked to remove an instance of a client that it does not know', zh: '本节点被要求删除一个未知客户端的实例'}
  not: {en: 'that the instance is gone elsewhere: the request may have gone to the wrong node', zh: '不能证明实例在别处已消失：请求可能发到了错误的节点'}

# Instances
metadata-expired:
  proves: {en: 'this node deleted the metadata of the instance or service, including its offline state', zh: '本节点清除了该实例或服务的元数据，包括下线状态'}
  not: {en: 'that the instance is listed again at once: that happens at the next change of the service', zh: '不能证明实例立即重新可见：要等到该服务下一次变更'}
auto-delete:
  proves: {en: 'this node removed the instance because its heartbeats had stopped here', zh: '心跳在本节点中断，本节点删除了该实例'}
  not: {en: 'that the client is dead: it may send its heartbeats to another node', zh: '不能证明客户端已停止：它可能向其他节点发送心跳'}
auto-delete-failed:
  proves: {en: 'this node could not remove an instance whose heartbeats had stopped: it is still listed', zh: '本节点未能移除心跳中断的实例：它仍在列表中'}
  not: {en: 'that it stays: the node tries again every 5 s', zh: '不能证明它会一直存在：节点每 5 秒重试'}
unhealthy:
  proves: {en: 'this node marked the instance unhealthy: no heartbeat came in time, or a probe failed', zh: '心跳超时或探测失败，本节点将实例标记为不健康'}
  not:
    en: 'that an operator took it offline: IP-DISABLED means unhealthy, not enabled=false'
    zh: '不能证明有人将其下线：IP-DISABLED 表示不健康，并非 enabled=false'
healthy:
  proves: {en: 'this node marked the instance healthy again: a heartbeat came', zh: '收到心跳，本节点将实例恢复为健康'}
  not: {en: 'that it is online: healthy and enabled are different states', zh: '不能证明实例已上线：健康与启用是两个状态'}
service-cleaned:
  proves: {en: 'this node removed an empty service', zh: '本节点清理了一个空服务'}
  not: {en: 'that anything went wrong: this is routine', zh: '不能证明出错：这是例行清理'}
listed:
  proves:
    en: 'on this 1.x node the list of the service changed as shown, or lost the named instance'
    zh: '1.x 节点上该服务的列表变为所示内容，或移除了所指实例'
  not: {en: 'why, or whether an instance is offline: the list also names offline instances', zh: '不能证明原因，也不能证明实例是否已下线：列表中也包含已下线的实例'}
unlisted:
  proves: listed
  not: listed
instance-list:
  proves: listed
  not: listed
datum-weight:
  proves: {en: 'the weight of the instance changed on this 1.x node', zh: '1.x 节点上该实例的权重已改变'}
  not: {en: 'who changed it: see the request in the access log', zh: '不能证明由谁设置：请求日志会说明'}
datum-added:
  proves: {en: 'this 1.x node added the instance to the list of the service', zh: '1.x 节点上该服务的列表新增了此实例'}
  not:
    en: 'why, or that other nodes have the same list; the first line of a rotated log shows only the state at that time'
    zh: '不能证明原因，也不能证明其他节点的列表相同；日志轮转后的第一行只说明当时状态'
datum-removed:
  proves: {en: 'this 1.x node removed the instance from the list of the service', zh: '1.x 节点上该服务的列表移除了此实例'}
  not: datum-added
datum-enabled:
  proves: {en: 'on this 1.x node the instance became enabled', zh: '1.x 节点上该实例变为启用'}
  not: {en: 'which request caused it, or that other nodes agree', zh: '不能证明由哪个请求引起，也不能证明其他节点一致'}
datum-disabled:
  proves: {en: 'on this 1.x node the instance became disabled', zh: '1.x 节点上该实例变为禁用'}
  not: datum-enabled
datum-healthy:
  proves: {en: 'on this 1.x node the health of the instance changed', zh: '1.x 节点上该实例的健康状态发生变化'}
  not: {en: 'that it was taken offline or online', zh: '不能证明有人将其上线或下线'}
datum-unhealthy:
  proves: datum-healthy
  not: datum-healthy
datum:
  proves:
    en: 'this 1.x node wrote the list of the service; compare it with the line before to see what changed'
    zh: '1.x 节点写入了该服务的列表；与上一行比较即可得知变化'
  not: {en: 'what changed: a single line shows only a state', zh: '单独一行不能证明变化内容：它只是一个状态'}
datum-same:
  proves: datum
  not: datum

# Sync between nodes
distro-start:
  proves: {en: 'this node began to send a change to the named node', zh: '本节点开始向该对等节点发送变更'}
  not: {en: 'that it arrived: see [DISTRO-END], or the log of the other node', zh: '不能证明已送达：请看 [DISTRO-END] 或对方日志'}
distro-end:
  proves: {en: 'this node finished sending a change to the named node; the line says whether it succeeded', zh: '向该对等节点的发送已结束，成败如所示'}
  not: {en: 'that the other node has applied the change: it rebuilds its list up to 600 ms later', zh: '不能证明对方已可见：对方最多在 600 毫秒后重建列表'}
distro-receive:
  proves: {en: 'this node received a change; the address in the line is its own', zh: '本节点收到变更；所示地址是它自己'}
  not: {en: 'who sent it, or that it was newer than the data of this node', zh: '不能证明发送者，也不能证明比本地数据更新'}
distro-sync-cancelled:
  proves: {en: 'this node stopped sending because it considered the other node unhealthy', zh: '本节点认为对方不健康，放弃发送'}
  not: {en: 'that the other node was down: this node only thought so', zh: '不能证明对方停机：只是本节点这样认为'}
distro-verify-cancelled:
  proves: {en: 'this node skipped a verification with an unhealthy node', zh: '对方不健康，本节点跳过一轮校验'}
  not: {en: 'that the data is different', zh: '不能证明数据不一致'}
distro-sync-failed:
  proves: {en: 'this node failed to send a change to another node', zh: '向对等节点发送变更失败'}
  not: {en: 'that the change never arrived: the node sends it again', zh: '不能证明变更从未同步成功：会重试'}
distro-task-slow:
  proves: {en: 'a sync task took that long on this node', zh: '本节点的一个同步任务耗时如所示'}
  not: {en: 'that anything was lost', zh: '不能证明有数据丢失'}
verify-differs:
  proves: {en: 'a verification found that the other node has a different copy of this client', zh: '校验时对方持有的该客户端数据不一致'}
  not: {en: 'that the difference stays: the responsible node sends the client again at once', zh: '不能证明持续不一致：责任节点会立即重发'}
verify-invalid:
  proves: {en: 'this node fetches or sends the data of the client again after a verification', zh: '校验后正在重新拉取或发送该客户端数据'}
  not: {en: 'that data was lost: a repair is routine after a reconnect', zh: '不能证明数据丢失：重连后的修复属于常规'}
verify-resent:
  proves: verify-invalid
  not: verify-invalid
checksum-repair:
  proves:
    en: 'this 1.x node found that its data does not match the checksum of another node; it fetches or deletes that data'
    zh: '1.x 节点发现与对方校验和不一致，将拉取或删除数据'
  not: {en: 'which of the two nodes was right', zh: '不能证明哪一方正确'}
owner-conflict:
  proves: {en: 'this node and another node both think that they are responsible for the same key', zh: '对方声称负责一个本节点也认为自己负责的键'}
  not: {en: 'which member list is right', zh: '不能证明哪一方的成员列表正确'}
redirect-refused:
  proves: {en: 'this node refused a forwarded request: it thinks that it is not responsible', zh: '本节点拒绝了转发请求：它认为自己不负责'}
  not: {en: 'that the request was wrong: the two nodes have different member lists', zh: '不能证明请求有误：两边成员列表不同'}
forward-failed:
  proves: {en: 'this node could not forward a request to the responsible node', zh: '本节点未能将请求转发给责任节点'}
  not: {en: 'that nothing was executed there: the answer may have been lost', zh: '不能证明对方未执行：可能只是响应丢失'}
snapshot-loaded:
  proves: {en: 'this node is starting and tried to load the data of the named node; the line says whether it succeeded or failed', zh: '本节点启动时从该对等节点加载全量数据，成败如所示'}
  not: {en: 'that loading from other nodes failed too', zh: '不能证明其他对等节点也无法提供数据'}

# Pushes
push:
  proves:
    en: 'this node rebuilt the list of the service and pushed it to that subscriber; the sizes are the numbers of instances'
    zh: '本节点重建了该服务的列表并推送给该订阅者；数字表示列表大小'
  not: {en: 'which instance changed, or that the subscriber used the list', zh: '不能证明是哪个实例变化，也不能证明订阅者采用了列表'}
push-answered:
  proves: {en: 'a push over UDP reached a subscriber on that host', zh: 'UDP 推送到达了该主机上的一个订阅者'}
  not: {en: 'which list it was, or that other subscribers there got theirs', zh: '不能证明是哪个列表，也不能证明该主机上的其他订阅者收到了推送'}
push-scheduled:
  proves: {en: 'this node sent a changed list of the service to a subscriber on that host, over UDP', zh: '本节点通过 UDP 向该主机上的订阅者发送了该服务的新列表'}
  not: {en: 'that it arrived, or what was in the list', zh: '不能证明推送已送达，也看不出列表的内容'}
push-failed:
  proves: {en: 'this push of a change did not reach that subscriber', zh: '这次推送未能通知该订阅者'}
  not: {en: 'that the subscriber never got the change: the node tries again, and clients also ask for the list', zh: '不能证明最终未通知：会重试，客户端也会主动拉取'}

# Members
healthy-list-changed:
  proves: {en: 'the list of healthy members changed on this node, so instances get a different responsible node', zh: '本节点的健康成员列表发生变化，实例的责任节点随之改变'}
  not: {en: 'that other nodes have the same list', zh: '不能证明其他节点的列表相同'}
member-report-failed:
  proves: {en: 'this node could not reach the named node with its report', zh: '本节点未能向该对等节点上报'}
  not: {en: 'that the other node is down: the network between them may be broken', zh: '不能证明对方停机：可能只是网络不通'}
member-unhealthy:
  proves: member-report-failed
  not: member-report-failed
identity-refused:
  proves:
    en: 'this node refused an internal request from that address: the request did not have the identity that this node expects'
    zh: '本节点拒绝了该地址的内部请求：其身份标识与本节点的配置不符'
  not: {en: 'that the address is a member of the cluster: any HTTP client can send such a request', zh: '不能证明该地址是集群成员：任何 HTTP 客户端都可以这样请求'}
member-state:
  proves: {en: 'this node sees the named node in that state', zh: '在本节点看来对方处于该状态'}
  not: {en: 'that other nodes see the same state', zh: '不能证明其他节点也这样认为'}
member-list:
  proves: {en: 'this node has the member list that is shown', zh: '本节点的成员列表如所示'}
  not: {en: 'that the members are healthy', zh: '不能证明这些成员健康'}
member-lookup:
  proves: {en: 'this node looks for its members there', zh: '本节点以此方式获取成员列表'}
  not: {en: 'that it found any', zh: '不能证明已找到成员'}
members-awaited:
  proves: {en: 'this node knows no member but itself', zh: '本节点除自身外不知道其他成员'}
  not:
    en: 'that something is wrong: a standalone server has no other members, and a cluster may still be starting'
    zh: '不能证明有误：单机模式没有其他成员，集群也可能仍在启动'
members-unreadable:
  proves: {en: 'this node could not read its cluster.conf', zh: '本节点无法读取 cluster.conf'}
  not: {en: 'that the files of other nodes are right', zh: '不能证明其他节点的该文件正确'}
self-unlisted:
  proves: {en: 'the address that this node uses is not in its cluster.conf', zh: '本节点自身使用的地址不在它的 cluster.conf 中'}
  not: {en: 'which of the two is wrong', zh: '不能证明是地址还是列表有误'}
stranger-reported:
  proves: {en: 'a node reports to this node as a member, but is not in its member list', zh: '某节点以成员身份上报，但不在本节点的成员列表中'}
  not: {en: 'whose list is wrong', zh: '不能证明哪一方的列表有误'}
port-unanswered:
  proves: {en: 'that gRPC port did not answer', zh: '该 gRPC 端口没有应答'}
  not: {en: 'that only the port is closed: the server may be down', zh: '不能证明只是端口不通：服务端也可能已停止'}
connected:
  proves: {en: 'the gRPC client that wrote this line is connected to that server', zh: '写日志的 gRPC 客户端已连上该服务端'}
  not: {en: 'that it has registered anything over this connection', zh: '不能证明它已通过该连接完成注册'}
timer-ran:
  proves:
    en: 'this node ran a task that it runs every few seconds; on a node that lacks CPU this task is often some tens of milliseconds late'
    zh: '本节点执行了每隔几秒一次的例行任务：得不到 CPU 的节点会反复迟到几十毫秒'
  not: {en: 'anything about instances', zh: '与实例无关'}
connections-checked:
  proves:
    en: 'how many gRPC clients this node has, or how many of them have fallen silent'
    zh: '本节点有多少 gRPC 客户端，或其中有多少已没有消息'
  not: {en: 'which clients they are', zh: '不能说明是哪些客户端'}
subscribing:
  proves: {en: 'this application asks Nacos for the instances of that service', zh: '本应用向 Nacos 订阅该服务的实例'}
  not: {en: 'that it got a list', zh: '不能证明已收到列表'}
registering:
  proves: {en: 'this application asks Nacos to register that instance', zh: '本应用请求 Nacos 注册该实例'}
  not: {en: 'that a server accepted it, or that any node lists it', zh: '不能证明服务端已接受，也不能证明节点已列出该实例'}
spring-starting:
  proves: {en: 'this application begins to start', zh: '本应用开始启动'}
  not: {en: 'that the start works', zh: '不能证明启动成功'}
spring-started:
  proves: {en: 'this start of the program worked', zh: '程序的这次启动已成功'}
  not: {en: 'that it reaches Nacos, or got its configurations', zh: '不能证明它连上了 Nacos，或读到了配置'}
registered:
  proves: {en: 'Nacos has accepted an instance with that address', zh: 'Nacos 已接受该地址的实例'}
  not: {en: 'that other hosts can reach it', zh: '不能证明其他主机能访问该地址'}
reached:
  proves: {en: 'this application has a connection to a server that it needs', zh: '本应用已连上它依赖的服务端'}
  not: {en: 'that its requests there work', zh: '不能证明其请求都能成功'}
consumer-added:
  proves: {en: 'the Nacos client of this application has that instance in its list', zh: '本应用的 Nacos 客户端列表中已有该实例'}
  not: {en: 'that the instance answers, or that the load balancer uses it yet', zh: '不能证明实例可访问，也不能证明负载均衡器已开始使用它'}
consumer-changed:
  proves: {en: 'the health, weight or metadata of that instance changed in the list of this application', zh: '本应用列表中该实例的健康状态、权重或元数据已变化'}
  not: {en: 'that the load balancer knows it yet', zh: '不能证明负载均衡器已得知'}
consumer-dropped:
  proves: {en: 'the Nacos client of this application no longer has that instance in its list', zh: '本应用的 Nacos 客户端列表中已没有该实例'}
  not: {en: 'that the calls stopped: a load balancer may keep the address for another 35 s', zh: '不能证明调用已停止：负载均衡器可能再保留该地址 35 秒'}
push-received:
  proves: {en: 'a UDP push from that node reached this application', zh: '该节点的 UDP 推送已到达本应用'}
  not: {en: 'that the list changed, or that the application uses only this node', zh: '不能证明列表有变化，也不能证明应用只使用该节点'}
empty-list-ignored:
  proves: {en: 'the client got an empty list, and keeps the addresses that it had', zh: '客户端收到了空列表，并继续使用原有地址'}
  not: {en: 'that it had any address', zh: '不能证明它原本就有地址'}
failover-switched:
  proves: {en: 'the client began or ceased to serve its failover files', zh: '客户端开始或停止使用容灾文件'}
  not: {en: 'which instances those files have', zh: '不能说明容灾文件中有哪些实例'}
client-started:
  proves: {en: 'the application created a naming client, which has no list yet', zh: '应用创建了服务发现客户端，此时还没有任何列表'}
  not: {en: 'that the process is new: it may have several clients', zh: '不能证明进程是新启动的：一个进程可以有多个客户端'}
connection-lost:
  proves: {en: 'the client that wrote this line looks for a new connection, or could not fetch a list', zh: '写日志的客户端正在重新建立连接，或未能获取列表'}
  not: {en: 'that the server is down: the network between them may be the cause', zh: '不能证明服务端已停止：也可能是两者之间的网络问题'}
list-emptied:
  proves: {en: 'this application got a list without any instance of that service', zh: '本应用收到了该服务的空实例列表'}
  not: {en: 'that no provider runs: it may be offline, or in another namespace, group or cluster', zh: '不能证明没有提供者在运行：它可能已下线，或位于其他命名空间、分组或集群'}
list-received:
  proves: {en: 'this application got a list with instances of that service', zh: '本应用收到了该服务的非空实例列表'}
  not: {en: 'that the list is complete, or that the instances answer', zh: '不能证明列表完整，也不能证明实例可访问'}

# Configurations
call-failed:
  proves: {en: 'a call from this application got no answer from a provider', zh: '本应用的一次调用没有得到提供者的响应'}
  not: {en: 'that the list in Nacos was wrong', zh: '不能证明 Nacos 中的列表有误'}
config-fetched:
  proves: {en: 'a client asked this node for that configuration', zh: '客户端向本节点请求了该配置'}
  not: {en: 'that the client uses it', zh: '不能证明客户端使用了它'}
list-polled:
  proves: {en: 'that host asked this node for an instance list, and got one', zh: '该主机向本节点查询了实例列表，并得到应答'}
  not: {en: 'which service it asked for', zh: '不能说明查询的是哪个服务'}
config-stored:
  proves: {en: 'this node has the new content of that configuration', zh: '本节点已有该配置的新内容'}
  not: {en: 'that other nodes or clients have it', zh: '不能证明其他节点或客户端也已拿到'}
config-changed:
  proves: {en: 'somebody published or removed that configuration through this node', zh: '有人经本节点发布或删除了该配置'}
  not: {en: 'that a client got the change', zh: '不能证明客户端收到了变更'}

# Raft
raft-leader:
  proves: {en: 'this node sees that leader in the raft group', zh: '在本节点看来，该 Raft 组有此 Leader'}
  not: {en: 'that all members follow it', zh: '不能证明所有成员都跟随'}
raft-became-leader:
  proves: raft-leader
  not: raft-leader
raft-no-leader:
  proves: {en: 'this node sees no leader in the raft group', zh: '在本节点看来，该 Raft 组没有 Leader'}
  not: {en: 'that the group has no leader: this node may be cut off', zh: '不能证明该组没有 Leader：可能只是本节点失联'}
vote-refused:
  proves: {en: 'another node answered the vote request with an error', zh: '对方以错误响应了投票请求'}
  not: {en: 'that the other node was down: it answered. This node may be missing from its member list', zh: '不能证明对方停机：对方有应答，可能是其成员列表中没有本节点'}
raft-pre-vote:
  proves: {en: 'a member asked for an election because it had not heard from its leader', zh: '有成员因未收到 Leader 消息而请求选举'}
  not: {en: 'that the leader was gone: other members may still reach it', zh: '不能证明 Leader 已失效：其他成员可能仍认可'}
raft-pre-vote-ignored:
  proves: raft-pre-vote
  not: raft-pre-vote
raft-step-down:
  proves: {en: 'this node stopped leading the group, or stopped following its leader', zh: '本节点不再担任该组 Leader，或不再跟随原 Leader'}
  not: {en: 'that data was lost', zh: '不能证明数据丢失'}
raft-members:
  proves: {en: 'this node applied a list of the members of the group', zh: '本节点应用了该组的一份成员列表'}
  not: {en: 'that the group has no leader, or that the list is current: a follower also replays old ones', zh: '不能证明该组没有 Leader，也不能证明列表是最新的：Follower 也会回放旧列表'}
raft-excluded:
  proves: {en: 'the group, as this node knows it, does not include its address', zh: '据本节点所知，该组不包含它的地址'}
  not: {en: 'that its address changed: it may have been removed from the group', zh: '不能证明它的地址变了：它也可能被移出了该组'}
raft-initialized:
  proves: {en: 'this node was starting', zh: '本节点当时正在启动'}
  not: {en: 'that it found the leader of the group', zh: '不能证明它找到了该组的 Leader'}
raft-log-empty:
  proves: {en: 'the group had a leader, and this node had no raft data', zh: '该组当时有 Leader，而本节点没有 Raft 数据'}
  not: {en: 'that the cluster lost data: the leader sends it again', zh: '不能证明集群丢失了数据：Leader 会重新发送'}
raft-rpc-failed:
  proves: {en: 'raft on this node could not reach the named node', zh: '本节点的 Raft 无法访问对方'}
  not: {en: 'that the other node is down', zh: '不能证明对方停机'}
raft-connected:
  proves: {en: 'the raft port of the named node accepted a connection from this node', zh: '对方的 Raft 端口接受了本节点的连接'}
  not: {en: 'that a raft group has a leader', zh: '不能证明 Raft 组已有 Leader'}
raft-apply-failed:
  proves:
    en: 'this node could not apply a change that the group had committed: its offline states and metadata may be different'
    zh: '该组已提交的内容未能在本节点生效：下线状态与元数据可能与他处不同'
  not: {en: 'that other nodes failed too', zh: '不能证明其他节点也失败'}

# Nodes
node-starting:
  proves: {en: 'the server process is starting or has started', zh: '服务进程开始启动或启动完成'}
  not: {en: 'why it had stopped before', zh: '不能证明此前为何停止'}
naming-starting:
  proves: {en: 'the node is starting, or has not loaded the registry since its start', zh: '节点正在启动，或启动后尚未加载注册表'}
  not: {en: 'that the start succeeds', zh: '不能证明启动成功'}
still-starting:
  proves: {en: 'the server has not finished starting', zh: '服务端尚未完成启动'}
  not: {en: 'that the start fails: every node of a cluster writes this until it is up', zh: '不能证明启动失败：集群节点在就绪前都会输出该日志'}
node-started:
  proves: node-starting
  not: node-starting
part-started:
  proves: {en: 'the HTTP API or the console of the server answers from now on', zh: '服务端的 HTTP 接口或控制台从此开始应答'}
  not: {en: 'that the node has loaded all instances', zh: '不能证明节点已加载全部实例'}
node-stopping:
  proves: {en: 'the server process is shutting down normally', zh: '服务进程正在自行关闭'}
  not: {en: 'who asked for it', zh: '不能证明由谁发起'}
shell-on-windows:
  proves: {en: 'somebody ran startup.sh with Java for Windows', zh: '有人用 Windows 版 Java 运行了 startup.sh'}
  not: {en: 'that this was the last start', zh: '不能证明这是最后一次启动'}
self-address:
  proves: {en: 'the node names its own address', zh: '节点说明了自己的地址'}
  not: {en: 'that other nodes know it by this address', zh: '不能证明其他节点用此地址识别它'}
version:
  proves: {en: 'a node names its version', zh: '节点说明了自己的版本'}
  not: {en: 'that all nodes run it', zh: '不能证明所有节点版本一致'}
identity-checked:
  proves: {en: 'all members run 3.x: from now on this node refuses peers that show another server identity, or none', zh: '所有成员均已是 3.x：本节点从此拒绝服务端身份不一致或缺失的节点'}
  not: {en: 'that the nodes have the same identity', zh: '不能证明各节点的服务端身份一致'}
upgrade-pending:
  proves:
    en: 'some members are not yet on 2.x and ready: this node works like 1.x, refuses gRPC clients, and checks again in 5 s'
    zh: '并非所有成员都已升级到 2.x 并就绪：本节点以 1.x 方式工作，拒绝 gRPC 客户端，5 秒后再次检查'
  not: {en: 'which member is not ready', zh: '不能证明是哪个成员尚未就绪'}
upgraded-to-v2:
  proves: {en: 'from now on this node works in 2.x mode, which keeps offline states', zh: '从此刻起本节点运行 2.x 内核，会记住下线状态'}
  not: {en: 'that the other nodes do the same', zh: '不能证明其他节点也已升级'}
copy-failed:
  proves: {en: 'this node received data from a peer, and could not apply it', zh: '本节点收到了其他节点的数据，但未能应用'}
  not: {en: 'that the peer will send it again', zh: '不能证明对方会重新发送'}
raft-snapshot-loaded:
  proves: {en: 'this node took its persistent instances from a snapshot', zh: '本节点从快照恢复了持久实例'}
  not: {en: 'which instances that added or removed', zh: '不能证明因此增删了哪些实例'}
