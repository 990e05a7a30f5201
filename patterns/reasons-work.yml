# reasons-work.yml: what a client or a server was doing when it failed, where no line says more
patterns:
  - id: reasons-work.request-without-text
    says: {en: 'the server failed while the client asked for changed configurations, and gave no reason', zh: '客户端查询配置变更时服务端出错，且没有给出原因'}
    reason: '^.*Send request fail, request ?= ?ConfigBatchListenRequest.{0,2000}errorMessage ?= ?null\b'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the server failed while the client asked for changed configurations, and gave no reason', zh: '客户端查询配置变更时服务端出错，且没有给出原因'}
      cause: {en: 'An exception without a message, mostly a NullPointerException on the server. Before 2.3.0 a bug in a cache of the server (StringPool) throws one now and then. The client asks again.', zh: '异常没有附带信息，多为服务端的空指针异常。2.3.0 之前服务端的一个缓存（StringPool）有缺陷，会偶尔抛出它。客户端会重试。'}
      remedy: {en: 'Look for a NullPointerException in the logs of the server at that time. If the server is older than 2.3.0, upgrade it. A few such lines a day do no harm.', zh: '在服务端同一时间的日志中查找 NullPointerException。若服务端低于 2.3.0，请升级。每天只有几条时没有影响。'}
      see: https://github.com/alibaba/nacos/issues/9733
    source: {class: 'RpcClient', versions: 'all'}
    samples:
      - line: 'Send request fail, request = ConfigBatchListenRequest{headers={app=shop}}, retryTimes = 1, errorMessage = null'
  - id: reasons-work.raft-member-gone
    says: {en: 'raft cannot reach one of its members', zh: 'raft 无法访问某个成员'}
    reason: '^.*(?:Fail to check (?:replicator|install snapshot) connection to peer=|transient failure on this channel |This channel \S{1,200} has started shutting down|Channel ?\[[^\]]{1,200}\] in \[\w{1,20}\] state \d{1,9} times)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'raft cannot reach one of its members', zh: 'raft 无法访问某个成员'}
      cause: {en: 'That node is down, or its raft port (main port minus 1000, by default 7848) is closed. Raft also remembers its members in data/protocol, so it keeps calling a node that was removed or has a new address.', zh: '该节点未运行，或其 raft 端口（主端口 -1000，默认 7848）不通。raft 还会把成员记在 data/protocol 中，因此会一直访问已下线或已换地址的节点。'}
      remedy: {en: 'If that node belongs to the cluster, start it and test its raft port with nc -vz. If not, take it out of every cluster.conf, and out of raft: POST the command removePeer with the value IP:7848 as JSON to /nacos/v1/core/ops/raft (3.x: /nacos/v3/admin/core/ops/raft).', zh: '若该节点属于集群，请启动它并用 nc -vz 测试其 raft 端口。若不属于，请从所有 cluster.conf 中删除，并从 raft 中移除：向 /nacos/v1/core/ops/raft（3.x：/nacos/v3/admin/core/ops/raft）POST 一个 JSON，command 为 removePeer，value 为 IP:7848。'}
      last-resort: {risk: raft-all, en: 'If that is not possible', zh: '若无法做到'}
      see: https://github.com/sofastack/sofa-jraft/issues/1146
    source: {class: 'jraft ReplicatorGroupImpl, GrpcClient', versions: 'all'}
    samples:
      - line: 'Fail to check install snapshot connection to peer=10.0.0.9:7848'
      - line: 'There has been some transient failure on this channel 10.0.0.9:7848.'
      - line: 'This channel 10.0.0.9:7848 has started shutting down.'
      - line: 'Fail to check replicator connection to peer=10.0.0.9:7848, replicatorType=Learner.'
      - line: 'Channel[10.0.0.9:7848] in [INACTIVE] state 3 times, it has been removed from the pool.'
  - id: reasons-work.raft-halted
    says: {en: 'a raft group has stopped on this node after an earlier error', zh: '某个 raft 组因之前的错误在本节点停止工作'}
    reason: '^.*(?:FSMCaller already in error status|FSMCaller is stopped, can not apply)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting]
      title: {en: 'a raft group has stopped on this node after an earlier error', zh: '某个 raft 组因之前的错误在本节点停止工作'}
      cause: {en: 'After a full disk, a lack of memory or an entry that it could not apply, raft takes no more changes until the node is restarted.', zh: '磁盘已满、内存不足或某条日志无法应用之后，raft 在节点重启前不再接受变更。'}
      remedy: {en: 'Find the first "Encountered an error" in logs/alipay-jraft.log, fix what it names, and restart this node.', zh: '在 logs/alipay-jraft.log 中找到第一条 “Encountered an error”，排除其原因后重启该节点。'}
    source: {class: 'jraft FSMCallerImpl', versions: 'all'}
    samples:
      - line: 'FSMCaller is stopped, can not apply new task.'
      - line: 'FSMCaller already in error status, ignore new error.'
  - id: reasons-work.node-unreached
    says: {en: 'a node of the cluster does not reach another one', zh: '集群节点之间无法互通'}
    reason: '^.*(?:Failed to communicate with the node|failed to sync data to )'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed, application]
      title: {en: 'a node of the cluster does not reach another one', zh: '集群节点之间无法互通'}
      cause: {en: 'The other node is down or paused, a port between them is closed, or cluster.conf has an address that the others do not reach, such as one inside Docker.', zh: '对方节点未运行或停顿、节点间的端口不通，或 cluster.conf 中的地址（如 Docker 内部地址）其他节点访问不到。'}
      remedy: {en: 'From each node test the addresses in cluster.conf with nc -vz, at the ports 8848, 9849 and 7848. For containers on different hosts set NACOS_SERVER_IP to the address of the host, or use --net=host.', zh: '在每个节点上用 nc -vz 测试 cluster.conf 中各地址的 8848、9849 和 7848 端口。容器分布在不同主机时，把 NACOS_SERVER_IP 设为宿主机地址，或使用 --net=host。'}
    source: {class: 'ServerMemberManager', versions: 'all'}
    samples:
      - line: 'failed to sync data to 10.0.0.9:8848'
      - line: 'Failed to communicate with the node two'
  - id: reasons-work.listening
    says: {en: 'the client could not ask Nacos for changed configurations', zh: '客户端未能向 Nacos 查询配置变更'}
    reason: '^.*(?:[Aa]sync (?:remove |fuzzy )?listen config change error|Execute {1,2}(?:listen|fuzzy watch) config change error|\[rpc listen\] exception|longPolling error|\[check-update\] get changed dataId exception)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the client could not ask Nacos for changed configurations', zh: '客户端未能向 Nacos 查询配置变更'}
      cause: {en: 'The server was not reachable, refused the login, or did not answer in time. The client keeps its old configurations and asks again.', zh: '服务端不可达、拒绝了登录或未及时响应。客户端会沿用旧配置并重试。'}
      remedy: {en: 'The exception below the line says which. Check the address, username and password of the configuration client, which are set apart from those for discovery, and test the ports 8848 and 9848 from this host. For a 1.x client a proxy has to keep a request open for more than 30 s.', zh: '具体原因见该行下方的异常。检查配置客户端的地址、用户名和密码（它们与服务发现的设置是分开的），并在本机测试 8848 和 9848 端口。1.x 客户端经过代理时，代理须允许请求保持 30 秒以上。'}
    source: {class: 'ClientWorker', versions: 'all'}
    samples:
      - line: 'Async listen config change error'
      - line: 'async remove listen config change error'
      - line: 'Async fuzzy listen config change error.'
      - line: 'Execute  fuzzy watch config change error.'
      - line: '[rpc listen execute] [rpc listen] exception'
      - line: '[fixed-10.0.0.2_8848] [check-update] get changed dataId exception'
      - line: 'Execute listen config change error'
      - line: '[fixed-10.0.0.2_8848] longPolling error :'
  - id: reasons-work.http-timeout
    says: {en: 'Nacos did not answer an HTTP request of the client in time', zh: 'Nacos 未及时响应客户端的 HTTP 请求'}
    reason: '^.*(?:\[NACOS SocketTimeoutException http(?:Get|Post|Delete)\]|SocketTimeoutException\W{3}.{0,40}nacos\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'Nacos did not answer an HTTP request of the client in time', zh: 'Nacos 未及时响应客户端的 HTTP 请求'}
      cause: {en: '"connect timed out": the address is wrong, or a firewall drops the packets. "Read timed out": Nacos, the network or the application is slow.', zh: 'connect timed out：地址有误，或防火墙丢弃了数据包。Read timed out：Nacos、网络或应用本身过慢。'}
      remedy: {en: 'Test the address behind currentServerAddr from this host: nc -vz HOST 8848. If it hangs, correct spring.cloud.nacos.config.server-addr, or open the port in the firewall and the security group. If it answers, check the load of Nacos and any proxy between them, and raise spring.cloud.nacos.config.timeout (3000 ms).', zh: '在本机测试 currentServerAddr 后的地址：nc -vz HOST 8848。若无响应，修正 spring.cloud.nacos.config.server-addr，或在防火墙和安全组中放行端口。若能连通，检查 Nacos 的负载和中间的代理，并调大 spring.cloud.nacos.config.timeout（3000 毫秒）。'}
    source: {class: 'ServerHttpAgent', versions: 'all'}
    samples:
      - line: 'SocketTimeoutException ... nacos'
      - line: '[NACOS SocketTimeoutException httpGet] currentServerAddr:http://10.0.0.2:8848， err : connect timed out'
      - line: '[NACOS SocketTimeoutException httpPost]'
      - line: '[NACOS SocketTimeoutException httpDelete] currentServerAddr:http://10.0.0.2:8848'
  - id: reasons-work.http-request
    says: {en: 'an HTTP request of the client to Nacos failed', zh: '客户端发往 Nacos 的 HTTP 请求失败'}
    reason: '^.*\[NACOS (?:Connect|SocketTimeout)?Exception(?: http(?:Get|Post|Delete))?\] currentServerAddr'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'an HTTP request of the client to Nacos failed', zh: '客户端发往 Nacos 的 HTTP 请求失败'}
      cause: {en: 'The address is wrong, or the server is down, still starting or refuses the request. A client that does not find its settings asks localhost:8848.', zh: '地址有误，或服务端未运行、仍在启动或拒绝了请求。客户端读不到配置时会访问 localhost:8848。'}
      remedy: {en: 'Check which address the client uses, and test it from this host with nc -vz. If it is localhost by mistake, set the address where it is read early enough: in Spring Cloud in bootstrap.yml, or beside spring.config.import. If the port answers, read the status and the text at the end of the error.', zh: '确认客户端实际使用的地址，并在本机用 nc -vz 测试。若误用了 localhost，请把地址写在足够早加载的位置：Spring Cloud 中为 bootstrap.yml，或与 spring.config.import 写在一起。若端口能通，查看报错末尾的状态码和信息。'}
    source: {class: 'ServerHttpAgent, NamingProxy', versions: 'all'}
    samples:
      - line: '[NACOS ConnectException httpPost] currentServerAddr: http://10.0.0.2:8848, err : null'
      - line: '[NACOS Exception httpDelete] currentServerAddr: http://10.0.0.2:8848'
      - line: '[NACOS SocketTimeoutException] currentServerAddr:10.0.0.2:8848'
      - line: '[NACOS Exception httpGet] currentServerAddr: http://10.0.0.2:8848'
  - id: reasons-work.no-right
    says: {en: 'the server does not let the client use this configuration', zh: '服务端不允许客户端访问该配置'}
    reason: '^.*\[sub-server-error\] no right'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the server does not let the client use this configuration', zh: '服务端不允许客户端访问该配置'}
      cause: {en: 'The client sends no login, or its user has no permission for this namespace.', zh: '客户端没有带账号，或该用户没有这个命名空间的权限。'}
      remedy: {en: 'Set the username and password of the configuration client. In the console give that user a role with permission for the namespace.', zh: '为配置客户端设置用户名和密码，并在控制台为该用户绑定拥有此命名空间权限的角色。'}
    source: {class: 'ClientWorker', versions: 'all'}
    samples:
      - line: '[fixed-10.0.0.2_8848] [sub-server-error] no right, dataId=shop.yaml, group=shop, tenant=dev'
  - id: reasons-work.listener-blocked
    says: {en: 'a listener of the application takes too long over a changed configuration', zh: '应用的监听器处理配置变更耗时过长'}
    reason: '^.*\[notify-blocked\] '
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a listener of the application takes too long over a changed configuration', zh: '应用的监听器处理配置变更耗时过长'}
      cause: {en: 'The code that gets the new configuration waits for a lock or does slow work. Until it returns, it gets no further change.', zh: '接收新配置的代码在等待锁或执行耗时操作。在它返回之前收不到后续变更。'}
      remedy: {en: 'Take a thread dump of the application (jstack PID) to see where the listener waits, and move slow work to a thread of its own.', zh: '对应用执行 jstack PID，查看监听器卡在哪里，并把耗时操作移到单独的线程。'}
    source: {class: 'CacheData', versions: 'all'}
    samples:
      - line: '[config_rpc_client] [notify-blocked] dataId=shop.yaml, group=shop, md5=5d41'
  - id: reasons-work.own-limit
    says: {en: 'the client limits its own requests for a configuration', zh: '客户端对同一配置的请求触发了自身限流'}
    reason: '^.*access_key_id:.{0,1000}[ }]limited'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client limits its own requests for a configuration', zh: '客户端对同一配置的请求触发了自身限流'}
      cause: {en: 'The application reads or publishes the same configuration more than 5 times a second.', zh: '应用每秒读取或发布同一配置超过 5 次。'}
      remedy: {en: 'Read the configuration once and add a listener for changes. If you need more requests, start the application with -DlimitTime=NUMBER.', zh: '只读取一次配置，并用监听器接收变更。确需更高频率时，启动参数加上 -DlimitTime=次数。'}
    source: {class: 'Limiter', versions: 'all'}
    samples:
      - line: 'access_key_id:5d41402a limited'
      - line: 'access_key_id:class ConfigPublishRequest{"dataId":"shop.yaml"} limited'
  - id: reasons-work.local-copies
    says: {en: 'the client cannot use the copies that it keeps on its own disk', zh: '客户端无法使用保存在本地磁盘的副本'}
    reason: '^.*(?:\[NA\] (?:failed to read cache for dom|error while parsing cache(?:d dom| file)|failed to backup file on startup|failed to read failover switch)|clean all snapshot error|(?:get|delete) snapshot error|get failover error)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot use the copies that it keeps on its own disk', zh: '客户端无法使用保存在本地磁盘的副本'}
      cause: {en: 'A file below nacos/ in the home directory of its user is damaged or belongs to another user. The client needs these copies only when no server answers.', zh: '用户目录下 nacos/ 中的文件已损坏或属于其他用户。只有服务端不可用时客户端才需要这些副本。'}
      remedy: {en: 'On the host of the application correct the owner of ~/nacos, or delete the damaged file. -DJM.SNAPSHOT.PATH=DIR moves the copies to another directory.', zh: '在应用所在主机修正 ~/nacos 的属主，或删除损坏的文件。-DJM.SNAPSHOT.PATH=DIR 可改用其他目录。'}
    source: {class: 'DiskCache, LocalConfigInfoProcessor', versions: 'all'}
    samples:
      - line: '[NA] error while parsing cached dom : orders'
      - line: '[NA] error while parsing cache file: orders'
      - line: '[NA] failed to backup file on startup.'
      - line: '[NA] failed to read failover switch.'
      - line: 'clean all snapshot error, shop'
      - line: '[shop] get snapshot error, /srv/shop'
      - line: '[shop] delete snapshot error, /srv/shop'
      - line: '[shop] get failover error, /srv/shop'
      - line: '[NA] failed to read cache for dom: orders'
  - id: reasons-work.udp-receiver
    says: {en: 'the client cannot receive pushes over UDP', zh: '客户端无法接收 UDP 推送'}
    reason: '^.*\[NA\] (?:error while receiving push data|init udp socket failed)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting]
      title: {en: 'the client cannot receive pushes over UDP', zh: '客户端无法接收 UDP 推送'}
      cause: {en: 'Its UDP socket was closed because the application is shutting down, or could not be opened. The client still asks for its lists every few seconds.', zh: '应用正在停止，UDP 套接字已关闭；或该套接字无法打开。客户端仍会每隔几秒主动查询列表。'}
      remedy: {en: 'If the application was stopping, ignore the line, and look above it for why it stopped. Otherwise upgrade the client to 2.x, which needs no UDP.', zh: '若应用当时正在停止，可忽略该行，并在前面的日志中查找停止的原因。否则把客户端升级到 2.x，它不再需要 UDP。'}
    source: {class: 'PushReceiver', versions: 'all'}
    samples:
      - line: '[NA] init udp socket failed'
      - line: '[NA] error while receiving push data'
  - id: reasons-work.own-log
    says: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端无法初始化自己的日志文件'}
    reason: '^.*Load (?:Logback|Log4j2) Configuration of Nacos fail, message: (?!Could not initialize Logback)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the Nacos client cannot set up its own log files', zh: 'Nacos 客户端无法初始化自己的日志文件'}
      cause: {en: 'This client does not fit the logging library of the application. Clients before 2.4.0 do not support Logback 1.3 and later, which Spring Boot 3 brings. Only logging is affected.', zh: '该客户端与应用的日志库不匹配。2.4.0 之前的客户端不支持 Spring Boot 3 自带的 Logback 1.3 及以上版本。只影响日志。'}
      remedy: {en: 'If the application starts, it does no harm: the client writes into the log of the application. To end it, upgrade nacos-client to 2.4.0 or later, or start with -Dnacos.logging.default.config.enabled=false. If it ends without a word, broken logging may hide the error: give logback-core and logback-classic the same version, and print what SpringApplication.run throws.', zh: '可以忽略，客户端日志会写入应用日志。若要消除，把 nacos-client 升级到 2.4.0 及以上，或启动时加上 -Dnacos.logging.default.config.enabled=false。若应用无任何提示就退出，可能是日志故障掩盖了错误：请统一 logback-core 与 logback-classic 的版本，并打印 SpringApplication.run 抛出的异常。'}
      see: https://github.com/alibaba/nacos/issues/9860
    source: {class: 'NacosLogging', versions: 'all'}
    samples:
      - line: 'Load Logback Configuration of Nacos fail, message: org/slf4j/impl/Binder'
      - line: 'Load Log4j2 Configuration of Nacos fail, message: null'
  - id: reasons-work.address-server
    says: {en: 'the client cannot fetch the list of servers from its "endpoint"', zh: '客户端无法从 endpoint 获取服务端列表'}
    reason: '^.*\[SERVER-LIST\] failed to update server list'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot fetch the list of servers from its "endpoint"', zh: '客户端无法从 endpoint 获取服务端列表'}
      cause: {en: '"endpoint" names a separate address server, not Nacos itself. It does not answer, or was set by mistake.', zh: 'endpoint 指的是单独的地址服务器，而不是 Nacos 本身。它没有响应，或是误配的。'}
      remedy: {en: 'If you run no address server, remove "endpoint" and set server-addr to HOST:8848. Otherwise try its URL with curl from this host.', zh: '若没有部署地址服务器，请删除 endpoint，把 server-addr 设为 HOST:8848；否则在本机用 curl 测试其地址。'}
      unless: [application]
    source: {class: 'ServerListManager', versions: 'all'}
    samples:
      - line: '[SERVER-LIST] failed to update server list.'
  - id: reasons-work.abilities
    says: {en: 'the server did not finish setting up the connection in time', zh: '服务端未及时完成连接握手'}
    reason: '^.*Client don.t receive server abilities table'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed, reconnected]
      title: {en: 'the server did not finish setting up the connection in time', zh: '服务端未及时完成连接握手'}
      cause: {en: 'The port answers, but the client does not get or cannot read the first message of the server. A GraalVM native image lacks reflection metadata for it, a proxy holds it back, or one side is too busy.', zh: '端口可达，但客户端没有收到或无法解析服务端的第一条消息：GraalVM 原生镜像缺少相应的反射元数据，代理扣住了该消息，或某一方过于繁忙。'}
      remedy: {en: 'In a native image, collect reflection metadata with the tracing agent (-agentlib:native-image-agent) while Nacos runs, and build again. Otherwise connect to a node directly; if that works, forward the gRPC port as plain TCP. If not, check CPU and garbage collection on both sides.', zh: '原生镜像：在 Nacos 运行时用 tracing agent（-agentlib:native-image-agent）收集反射元数据后重新构建。否则请直连某个节点；若可以，请以纯 TCP 转发 gRPC 端口；若仍不行，检查双方的 CPU 和垃圾回收。'}
    source: {class: 'GrpcClient', versions: 'all'}
    samples:
      - line: 'Client don''t receive server abilities table even empty table'
  - id: reasons-work.connection-forgotten
    says: {en: 'the server does not know the connection of this client', zh: '服务端不认识该客户端的连接'}
    reason: '^.*(?:Invalid connection Id ?, ?connection (?:\[[^\]]{0,100}\] )?is un ?registered)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the server does not know the connection of this client', zh: '服务端不认识该客户端的连接'}
      cause: {en: 'The server was restarted or had given the client up, or a proxy spreads the requests of one connection over several nodes. The client connects again by itself.', zh: '服务端重启过或已剔除该客户端，或代理把同一连接的请求分发到了不同节点。客户端会自动重连。'}
      remedy: {en: 'If it repeats, forward port 9848 as plain TCP (nginx "stream", not grpc_pass), and look for long pauses of the client.', zh: '若反复出现，把 9848 端口按 TCP 转发（nginx 用 stream，不要用 grpc_pass），并排查客户端是否长时间停顿。'}
    source: {class: 'GrpcRequestAcceptor', versions: 'all'}
    samples:
      - line: '[grpc] Invalid connection Id ,connection [1700000000000_10.0.0.7_50000] is un registered ,'
      - line: 'ErrCode:301, ErrMsg:Invalid connection Id ,connection is un registered'
  - id: reasons-work.discovery
    says: {en: 'the application could not ask Nacos for services or instances', zh: '应用未能向 Nacos 查询服务或实例'}
    reason: '^.*(?:get service name from nacos server fail|Can not get hosts from nacos server)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the application could not ask Nacos for services or instances', zh: '应用未能向 Nacos 查询服务或实例'}
      cause: {en: 'The server was not reachable or refused the login. Spring Cloud only passes the error of the Nacos client on.', zh: '服务端不可达或拒绝了登录。Spring Cloud 只是转抛 Nacos 客户端的错误。'}
      remedy: {en: 'The last "Caused by" says which. Check spring.cloud.nacos.discovery.server-addr, the username and the password, and test the ports 8848 and 9848 from this host.', zh: '具体原因见最后一个 Caused by。检查 spring.cloud.nacos.discovery.server-addr、用户名和密码，并在本机测试 8848 和 9848 端口。'}
    source: {class: 'NacosDiscoveryClient', versions: 'all'}
    samples:
      - line: 'get service name from nacos server failed.'
      - line: 'Can not get hosts from nacos server. serviceId: orders'
  - id: reasons-work.deregistering
    says: {en: 'the application could not take its instance out of Nacos when it stopped', zh: '应用停止时未能从 Nacos 注销实例'}
    reason: '^.*ERR_NACOS_DEREGISTER'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'the application could not take its instance out of Nacos when it stopped', zh: '应用停止时未能从 Nacos 注销实例'}
      cause: {en: 'The client was already closed or had never connected. Nacos removes an ephemeral instance by itself.', zh: '客户端已关闭，或从未连上。临时实例会由 Nacos 自动摘除。'}
      remedy: {en: 'If you stopped the application, ignore the line. If it stopped by itself, look for the first error above: this one only follows from it.', zh: '若是你主动停止的应用，可忽略该行。若是自行退出，请查找前面的第一条错误，这一条只是其后果。'}
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'ERR_NACOS_DEREGISTER, de-register failed...'
  - id: reasons-work.configuration-empty
    says: {en: 'the application found no configuration in Nacos where it looked', zh: '应用在 Nacos 中没有找到所需的配置'}
    reason: '^.*(?:There is no content for ?Nacos ?PropertySource(?! from dataId\[)|Ignore the empty nacos configuration(?! and get it based on dataId ?\[)|\[Nacos Config\] config\W{3}.{0,40}is empty\W{0,8}$)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the application found no configuration in Nacos where it looked', zh: '应用在 Nacos 中没有找到所需的配置'}
      cause: {en: 'dataId, group or namespace differ from those in the console, or the content is empty.', zh: 'dataId、group 或 namespace 与控制台中的不一致，或内容为空。'}
      remedy: {en: 'Give the namespace by its ID, not its name. Then compare the dataId (with its extension, such as .yaml) and the group with the console. In the public namespace a 3.x client (Spring Cloud Alibaba 2025) needs a 3.x server.', zh: 'namespace 应填 ID 而不是名称。再与控制台核对 dataId（含 .yaml 等扩展名）和 group。在 public 命名空间中，3.x 客户端（Spring Cloud Alibaba 2025）需要 3.x 服务端。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: '[Nacos Config] config ... is empty'
      - line: 'shop - There is no content for NacosPropertySource'
      - line: 'Ignore the empty nacos configuration'
  - id: reasons-work.dump
    says: {en: 'the server cannot write its copy of the configurations to disk', zh: '服务端无法把配置副本写入磁盘'}
    reason: '^.*(?:\[dump-[a-z-]{0,5}exception\] save disk error|save heartbeat fail)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the server cannot write its copy of the configurations to disk', zh: '服务端无法把配置副本写入磁盘'}
      cause: {en: 'The disk is full, or data/ and status/ belong to another user. Clients are served from these copies, so they may get old configurations.', zh: '磁盘已满，或 data/、status/ 属于其他用户。客户端读取的正是这些副本，因此可能拿到旧配置。'}
      remedy: {en: 'Check df -h, df -i and the owner of the Nacos directory, fix what is wrong, and restart this node.', zh: '检查 df -h、df -i 和 Nacos 目录的属主，处理后重启该节点。'}
    source: {class: 'ConfigCacheService', versions: 'all'}
    samples:
      - line: '[dump-gray-exception] save disk error. shop.yaml+shop'
      - line: 'save heartbeat fail'
      - line: '[dump-exception] save disk error. shop.yaml+shop'
  - id: reasons-work.database-reading
    says: {en: 'the server could not read the configurations from its database', zh: '服务端未能从数据库读取配置'}
    reason: '^.*(?:dump config fail|Check changed (?:gray )?configs error)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'the server could not read the configurations from its database', zh: '服务端未能从数据库读取配置'}
      cause: {en: 'The database does not answer, or its tables are those of another version. Clients get the configurations as they were read last.', zh: '数据库没有响应，或表结构属于其他版本。客户端拿到的是上次读取的配置。'}
      remedy: {en: 'The exception below the line says which. Log in to the database of db.url.0 from this host, and compare its tables with conf/mysql-schema.sql of the installed version.', zh: '具体原因见该行下方的异常。在本机登录 db.url.0 指向的数据库，并对照所装版本的 conf/mysql-schema.sql 核对表结构。'}
    source: {class: 'DumpService', versions: 'all'}
    samples:
      - line: 'Check changed gray configs error'
      - line: 'dump config fail'
      - line: 'Check changed configs error'
  - id: reasons-work.own-address
    says: {en: 'this host cannot resolve its own name', zh: '本机无法解析自己的主机名'}
    reason: '^.*get local host address error'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'this host cannot resolve its own name', zh: '本机无法解析自己的主机名'}
      cause: {en: 'The name that "hostname" prints is neither in /etc/hosts nor in DNS.', zh: 'hostname 输出的名称既不在 /etc/hosts 中，也无法通过 DNS 解析。'}
      remedy: {en: 'Add it to /etc/hosts with the address of this host, and test it with: hostname -i', zh: '把该名称和本机地址写入 /etc/hosts，并用 hostname -i 验证。'}
    source: {class: 'InetUtils', versions: 'all'}
    samples:
      - line: 'get local host address error'
  - id: reasons-work.python-pickle
    says: {en: 'Python cannot hand its objects to a new process', zh: 'Python 无法把对象传给新进程'}
    reason: '^.*(?:(?:cannot|[Cc]an''t) pickle ''?_?thread\.(?:RLock|lock)|Can''t (?:pickle|get) local object)'
    trouble:
      severity: critical
      title: {en: 'Python cannot hand its objects to a new process', zh: 'Python 无法把对象传给新进程'}
      cause: {en: 'Old versions of nacos-sdk-python watch configurations (add_config_watcher) in a process of their own. On macOS and Windows that process gets a copy of the client, and its locks cannot be copied. That is a bug of the SDK.', zh: '旧版 nacos-sdk-python 在单独的进程中监听配置（add_config_watcher）。macOS 和 Windows 上该进程需要复制客户端，而其中的锁无法复制。这是 SDK 的缺陷。'}
      remedy: {en: 'Upgrade nacos-sdk-python: version 2 and later need no such process. On macOS you can also call multiprocessing.set_start_method("fork") first. If you start processes yourself, create the client inside each of them.', zh: '升级 nacos-sdk-python：2 及以上版本不再需要该进程。macOS 上也可以先调用 multiprocessing.set_start_method("fork")。若进程是你自己创建的，请在各进程内部创建客户端。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-python/issues/124
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'shop: cannot pickle ''_thread.RLock'' object'
      - line: 'AttributeError: Can''t pickle local object ''watch.<locals>.changed'''
      - line: 'AttributeError: Can''t get local object ''watch.<locals>.changed'''
      - line: 'TypeError: can''t pickle _thread.lock objects'
  - id: reasons-work.python-loop
    says: {en: 'Python has no event loop in the thread that uses the client', zh: '使用客户端的 Python 线程中没有事件循环'}
    reason: '^.*There is no current event loop in thread'
    trouble:
      severity: warning
      title: {en: 'Python has no event loop in the thread that uses the client', zh: '使用客户端的 Python 线程中没有事件循环'}
      cause: {en: 'nacos-sdk-python 2 and later is built on asyncio, and a new thread has no event loop.', zh: 'nacos-sdk-python 2 及以上基于 asyncio，而新线程默认没有事件循环。'}
      remedy: {en: 'Create and use the client inside one async function, and start that with asyncio.run() in this thread.', zh: '在同一个 async 函数中创建并使用客户端，并在该线程中用 asyncio.run() 启动它。'}
    source: {class: 'asyncio', versions: 'all'}
    samples:
      - line: 'RuntimeError: There is no current event loop in thread ''shop-1''.'
  - id: reasons-work.go-channel
    says: {en: 'the Go program used a channel that was already closed', zh: 'Go 程序使用了已关闭的 channel'}
    reason: '^.*panic: (?:send on|close of) closed channel'
    trouble:
      severity: critical
      title: {en: 'the Go program used a channel that was already closed', zh: 'Go 程序使用了已关闭的 channel'}
      cause: {en: 'Something was closed twice, or was still in use while it was closed.', zh: '某个对象被关闭了两次，或关闭时仍在使用。'}
      remedy: {en: 'If the first frame below the line is in nacos-sdk-go, upgrade it, call CloseClient only once, and do not use the client afterwards. Otherwise correct the code that the frame names.', zh: '若该行下方第一个栈帧位于 nacos-sdk-go，请升级它，只调用一次 CloseClient，且之后不再使用该客户端；否则修正该栈帧所指的代码。'}
    source: {class: 'Go runtime', versions: 'all'}
    samples:
      - line: 'panic: send on closed channel'
      - line: 'panic: close of closed channel'
  - id: reasons-work.postgres-tenant
    says: {en: 'Nacos does not start: the column tenant_id in PostgreSQL is not as this version needs it', zh: 'Nacos 无法启动：PostgreSQL 中的 tenant_id 列不符合该版本的要求'}
    reason: '^.*(?:PostgreSQL schema is incompatible|pg-upgrade-null-tenant-id\.sql)'
    trouble:
      severity: critical
      title: {en: 'Nacos does not start: the column tenant_id in PostgreSQL is not as this version needs it', zh: 'Nacos 无法启动：PostgreSQL 中的 tenant_id 列不符合该版本的要求'}
      cause: {en: 'Since 3.2.2 Nacos checks at its start that tenant_id is NOT NULL DEFAULT '''' in config_info, config_info_gray, config_tags_relation and his_config_info.', zh: '3.2.2 起，Nacos 启动时会检查 config_info、config_info_gray、config_tags_relation 和 his_config_info 的 tenant_id 是否为 NOT NULL DEFAULT ''''。'}
      remedy: {en: 'Back up the database and run pg-upgrade-null-tenant-id.sql; the image of 3.2.2 lacks it, so take it from the source of Nacos. If the error stays, look at column_default in information_schema.columns: a database that stores '''' as NULL does not pass the check.', zh: '备份数据库后执行 pg-upgrade-null-tenant-id.sql；3.2.2 的镜像中没有该文件，请从 Nacos 源码获取。若仍报错，查看 information_schema.columns 中的 column_default：把 '''' 存为 NULL 的数据库无法通过该检查。'}
      see: https://github.com/alibaba/nacos/issues/15275
    source: {class: 'PostgreSQL datasource plugin', versions: '>=3.2.2'}
    samples:
      - line: 'PostgreSQL schema is incompatible for table `his_config_info`'
      - line: 'cat: conf/pg-upgrade-null-tenant-id.sql: not there'
  - id: reasons-work.python-import
    says: {en: 'Python fails while it imports the Nacos client', zh: 'Python 导入 Nacos 客户端时失败'}
    reason: '^.*-packages[/\\](?:v2[/\\])?nacos[/\\][\w/\\]{1,120}\.py", line \d{1,7}, in <module>'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'Python fails while it imports the Nacos client', zh: 'Python 导入 Nacos 客户端时失败'}
      cause: {en: 'A package that nacos-sdk-python needs is missing, or was installed in a newer version that does not fit, such as protobuf, grpcio, pydantic or a2a-sdk.', zh: 'nacos-sdk-python 依赖的包缺失，或安装了不兼容的新版本，例如 protobuf、grpcio、pydantic 或 a2a-sdk。'}
      remedy: {en: 'The last lines of the traceback name the package. Run pip check, then upgrade nacos-sdk-python, or pin that package to the version from the time of its release (3.0.4 needs a2a-sdk below 1.0).', zh: 'traceback 的最后几行会指出是哪个包。执行 pip check，然后升级 nacos-sdk-python，或把该包固定为其发布时的版本（3.0.4 需要低于 1.0 的 a2a-sdk）。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/321
    source: {class: 'nacos-sdk-python', versions: 'all'}
    samples:
      - line: '  File "/srv/shop/lib/site-packages/v2/nacos/naming/shelf.py", line 3, in <module>'
  - id: reasons-work.python-module
    says: {en: 'Python cannot import a module', zh: 'Python 无法导入某个模块'}
    reason: '^.*(?:No module named|cannot import name ''\w{1,100}'' from) ''(?<name>[\w.]{1,200})'''
    trouble:
      severity: warning
      title: {en: 'Python cannot import what it needs from {name}', zh: 'Python 无法从 {name} 导入所需内容'}
      cause: {en: 'Its package is not installed for this interpreter, or has a version that does not fit the code that imports it.', zh: '当前解释器中没有安装对应的包，或其版本与导入它的代码不匹配。'}
      remedy: {en: 'Run python -m pip check with the same interpreter, and install the package that is missing. If it is there, pin it to the version from the time when nacos-sdk-python, or whatever imports it, was released, or upgrade both.', zh: '用同一个解释器执行 python -m pip check，并安装缺失的包。若已安装，请把它固定为 nacos-sdk-python（或导入它的库）发布时的版本，或同时升级两者。'}
    source: {class: 'Python', versions: 'all'}
    samples:
      - line: 'ModuleNotFoundError: No module named ''shelf.rows'''
        fields: {name: 'shelf.rows'}
      - line: 'ImportError: cannot import name ''Row'' from ''shelf'''
        fields: {name: 'shelf'}
  - id: reasons-work.dotnet-not-found
    says: {en: 'a .NET program got the answer 404: that server has no such path', zh: '.NET 程序收到 404：该服务器没有这个路径'}
    reason: '^.*StatusCode: 404, ReasonPhrase: '
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a .NET program got the answer 404: that server has no such path', zh: '.NET 程序收到 404：该服务器没有这个路径'}
      cause: {en: 'The Nacos client asks the wrong server or path. EndPoint is only for a separate address server that lists the nodes, not for Nacos itself.', zh: 'Nacos 客户端访问了错误的服务器或路径。EndPoint 只用于返回节点列表的独立地址服务器，不能填 Nacos 本身。'}
      remedy: {en: 'If the request was for Nacos, put its address into ServerAddresses, and leave EndPoint empty unless you run an address server. Check that ContextPath matches the server, and that the client is recent enough for it.', zh: '若请求的是 Nacos，把其地址填在 ServerAddresses 中；没有地址服务器时 EndPoint 留空。确认 ContextPath 与服务端一致，且客户端版本支持该服务端。'}
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/257
    source: {class: 'HttpResponseMessage, nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'StatusCode: 404, ReasonPhrase: ''Not Found'', Version: 2.0'
  - id: reasons-work.redirect
    says: {en: 'a node refuses requests that another one forwards: they disagree about which node is responsible', zh: '节点拒绝了其他节点转发的请求：两者对责任节点的判断不同'}
    reason: '^.*receive invalid redirect request(?: from peer)?\W{0,3}$'
    trouble:
      severity: warning
      title: {en: 'a node refuses requests that another one forwards: they disagree about which node is responsible', zh: '节点拒绝了其他节点转发的请求：两者对责任节点的判断不同'}
      cause: {en: 'Their member lists differ, or during an upgrade some nodes work as 1.x and others as 2.x.', zh: '各节点的成员列表不同，或升级期间部分节点按 1.x、部分按 2.x 工作。'}
      remedy: {en: 'Make cluster.conf the same on all nodes. After an upgrade from 1.x, once all nodes run 2.x, turn off double writing (there is no way back to 1.x then): curl -X PUT "http://127.0.0.1:8848/nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"', zh: '使所有节点的 cluster.conf 一致。若是从 1.x 升级，待所有节点都运行 2.x 后关闭双写（之后无法再降级到 1.x）：curl -X PUT "http://127.0.0.1:8848/nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"'}
    source: {class: 'DistroFilter', versions: 'all'}
    samples:
      - line: 'shop: receive invalid redirect request'
      - line: 'shop: receive invalid redirect request from peer.'
  - id: reasons-work.upgrade-check
    says: {en: 'the cluster has not finished its upgrade from 1.x', zh: '集群从 1.x 的升级尚未完成'}
    reason: '^.*upgrade check (?:result )?fail'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the cluster has not finished its upgrade from 1.x', zh: '集群从 1.x 的升级尚未完成'}
      cause: {en: 'While double writing is on, a node of 2.0 or 2.1 starts in 1.x mode, and leaves it only when the data of all nodes agree.', zh: '双写开启时，2.0 或 2.1 的节点以 1.x 模式启动，所有节点的数据一致后才会切换。'}
      remedy: {en: 'Once all nodes run 2.x, turn off double writing (there is no way back to 1.x then): curl -X PUT "http://127.0.0.1:8848/nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"', zh: '待所有节点都运行 2.x 后关闭双写（之后无法再降级到 1.x）：curl -X PUT "http://127.0.0.1:8848/nacos/v1/ns/operator/switches?entry=doubleWriteEnabled&value=false"'}
    source: {class: 'UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'shop-1: upgrade check fails'
      - line: 'shop-1: upgrade check result fails'
  - id: reasons-work.persistent-batch
    says: {en: 'persistent instances cannot be registered or removed in a batch', zh: '永久实例不支持批量注册或注销'}
    reason: '^.*Do not support persistent instances to perform batch'
    trouble:
      severity: warning
      title: {en: 'persistent instances cannot be registered or removed in a batch', zh: '永久实例不支持批量注册或注销'}
      cause: {en: 'Batches exist only for ephemeral instances, which use gRPC.', zh: '只有通过 gRPC 注册的临时实例支持批量操作。'}
      remedy: {en: 'Call registerInstance or deregisterInstance for each instance, or set ephemeral to true.', zh: '对每个实例分别调用 registerInstance 或 deregisterInstance，或把 ephemeral 设为 true。'}
    source: {class: 'NamingHttpClientProxy', versions: '>=2.1.1'}
    samples:
      - line: 'Do not support persistent instances to perform batch de registration methods.'
  - id: reasons-work.no-generated-key
    says: {en: 'the database did not return the id of a new configuration', zh: '数据库没有返回新配置的 id'}
    reason: '^.*insert config_info fail'
    trouble:
      severity: warning
      title: {en: 'the database did not return the id of a new configuration', zh: '数据库没有返回新配置的 id'}
      cause: {en: 'The column id of config_info does not count up by itself, or the driver does not return generated keys. That happens with tables that were converted from another database.', zh: 'config_info 的 id 列不是自增列，或驱动不返回生成的主键。从其他数据库转换来的表常有此问题。'}
      remedy: {en: 'Make id an auto-increment or identity column, as in the schema of your datasource plugin, and use the plugin and driver for this version.', zh: '按数据源插件的建表脚本把 id 设为自增列，并使用与当前版本对应的插件和驱动。'}
    source: {class: 'ExternalConfigInfoPersistServiceImpl', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: insert config_info fail'
  - id: reasons-work.tls-files
    says: {en: 'the client cannot load its certificates for TLS', zh: '客户端无法加载 TLS 证书'}
    reason: '^.*Unable to build SslContext'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot load its certificates for TLS', zh: '客户端无法加载 TLS 证书'}
      cause: {en: 'A certificate or key file is missing, is not in PEM format, or has another password.', zh: '证书或私钥文件不存在、不是 PEM 格式，或密码不对。'}
      remedy: {en: 'Check the files that the settings nacos.remote.client.rpc.tls.* name. Write each path with file: or classpath: in front, and convert the key to PKCS#8.', zh: '检查 nacos.remote.client.rpc.tls.* 所指的文件。路径前加 file: 或 classpath:，私钥转换为 PKCS#8 格式。'}
    source: {class: 'GrpcClient', versions: '>=2.2.1'}
    samples:
      - line: 'java.lang.RuntimeException: Unable to build SslContext'
  - id: reasons-work.namespace-public
    says: {en: 'a namespace cannot be created with the id of the default one', zh: '不能用默认命名空间的 ID 创建命名空间'}
    reason: '^.*is default namespace id and already exist'
    trouble:
      severity: notice
      title: {en: 'a namespace cannot be created with the id of the default one', zh: '不能用默认命名空间的 ID 创建命名空间'}
      cause: {en: 'The namespace public is always there.', zh: 'public 命名空间始终存在。'}
      remedy: {en: 'Use it as it is, or choose another id.', zh: '直接使用它，或换一个 ID。'}
    source: {class: 'NamespaceOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'namespaceId [public] is default namespace id and already exist.'
  - id: reasons-work.bean-null
    says: {en: 'a bean used a value that is not there', zh: '某个 Bean 使用了不存在的值'}
    reason: '^.*Error creating bean with name ''(?<name>[\w.$-]{1,120})''.{0,1500}?(?:threw exception|init method failed); nested exception is java\.lang\.NullPointerException'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the program did not start: {name} used a value that is not there', zh: '程序未能启动：{name} 使用了不存在的值'}
      cause: {en: 'A setting that it reads at start is missing, or a configuration that it expects in Nacos is absent or empty.', zh: '它在启动时读取的配置项缺失，或它需要的 Nacos 配置不存在或为空。'}
      remedy: {en: 'The first "at" line below the NullPointerException shows what it read. Check those settings in the file and profile that this run uses, and namespace, group and dataId in Nacos. If it works in the IDE, compare the settings that were packaged.', zh: 'NullPointerException 下的第一行 at 指出了读取的位置。请检查本次运行所用文件和 profile 中的相应配置，以及 Nacos 中的命名空间、分组和 dataId。若在 IDE 中正常，请对比打包后的配置。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'Error creating bean with name ''routeSync'' defined in class path resource [shop/Sync.class]: Factory method ''routeSync'' threw exception; nested exception is java.lang.NullPointerException'
        fields: {name: 'routeSync'}
      - line: 'Error creating bean with name ''basket'': Invocation of init method failed; nested exception is java.lang.NullPointerException'
        fields: {name: 'basket'}
  - id: reasons-work.build-step
    says: {en: 'a step of a Maven build failed', zh: 'Maven 构建的某一步失败'}
    reason: '^.*Failed to execute goal (?!\S{0,100}:(?:run|java|exec) )(?:\S{1,200} \(\S{1,80}\) )?on project (?<name>[\w.-]{1,100}): (?<state>(?:(?! -> \[Help).){1,200})'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Maven could not build {name}: {state}', zh: 'Maven 无法构建 {name}：{state}'}
      cause: {en: 'One step of the build failed. The later [ERROR] lines mostly repeat it.', zh: '构建中的某一步失败了，后面的 [ERROR] 行多为重复。'}
      remedy: {en: 'Read the first [ERROR] line and the lines above it; -e shows more. Check with "mvn -v" that the JDK is the one the project asks for. Nacos itself is built in its top directory: mvn -Prelease-nacos -Dmaven.test.skip=true clean install.', zh: '查看第一条 [ERROR] 及其上方的内容，加 -e 可看到更多。用 mvn -v 确认 JDK 符合项目要求。构建 Nacos 本身请在源码根目录执行：mvn -Prelease-nacos -Dmaven.test.skip=true clean install。'}
    source: {class: 'Maven', versions: 'all'}
    samples:
      - line: '[ERROR] Failed to execute goal org.apache.maven.plugins:maven-assembly-plugin:3.0.0:single (make) on project shop: Error reading assemblies -> [Help 1]'
        fields: {name: 'shop', state: 'Error reading assemblies'}
      - line: '[ERROR] Failed to execute goal on project shop: Could not collect dependencies'
        fields: {name: 'shop', state: 'Could not collect dependencies'}
    refuses:
      - '[ERROR] Failed to execute goal org.springframework.boot:spring-boot-maven-plugin:2.3.4.RELEASE:run (default-cli) on project order: Application finished with exit code: 1'
      - '[ERROR] Failed to execute goal org.codehaus.mojo:exec-maven-plugin:3.1.0:java (default-cli) on project shop: Command execution failed.'
      - '[ERROR] Failed to execute goal org.codehaus.mojo:exec-maven-plugin:3.1.0:exec (default-cli) on project shop: Command execution failed.'
  - id: reasons-work.waits-for-nacos
    says: {en: 'a script waits for Nacos and does not find it ready', zh: '脚本一直在等待 Nacos 就绪'}
    reason: '^.*(?:/nacos\S{0,200} returns 000\b|Nacos server doesn''t get ready within|wait-for-it\S{0,3}: timeout occurred after waiting \d{1,6} seconds for \S{1,100}:[89]848)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a script waits for Nacos and does not find it ready', zh: '脚本一直在等待 Nacos 就绪'}
      cause: {en: 'Nacos has not started, or its name or port cannot be reached from where the script runs. Status 000 means that no HTTP answer came at all.', zh: 'Nacos 尚未启动，或从脚本所在位置无法访问其域名或端口。状态码 000 表示完全没有收到 HTTP 响应。'}
      remedy: {en: 'Run curl -v with that address inside the container of the script. If the name is unknown or the connection fails, use an address that works from there: localhost is the container itself. If Nacos answers nobody, read its logs/start.out.', zh: '在脚本所在的容器内对该地址执行 curl -v。若域名无法解析或连接失败，请改用容器内可访问的地址：localhost 指的是容器自身。若任何地方都访问不了 Nacos，请查看其 logs/start.out。'}
    source: {class: 'start scripts (Higress, wait-for-it)', versions: 'all'}
    samples:
      - line: 'http://reg.example:8848/nacos/v1/console/health/readiness returns 000'
      - line: 'Nacos server doesn''t get ready within 180 seconds. Initialization failed.'
      - line: 'wait-for-it.sh: timeout occurred after waiting 60 seconds for reg:8848'
  - id: reasons-work.own-refusal
    says: {en: 'the application refused a request by a rule of its own', zh: '应用按自己的业务规则拒绝了请求'}
    reason: '^.*(?<![\w.$])(?!(?:org\.(?:springframework|apache)|com\.(?:alibaba|google|netflix)|java|io)\.)(?:[a-z]\w{0,40}+\.){2,8}(?<name>(?:Business|Biz\w{0,20}|Service|Unauthorized|Forbidden|BadRequest)Exception(?::| ,) (?!.{0,400}[Nn]acos)[^\]]{1,90}+)(?![^\]])'
    trouble:
      severity: notice
      title: {en: 'the application refused a request by a rule of its own ({name})', zh: '应用按自己的业务规则拒绝了请求（{name}）'}
      cause: {en: 'The exception is one of the application, not of Nacos or a library.', zh: '该异常来自应用自身，与 Nacos 或依赖库无关。'}
      remedy: {en: 'If the request should have worked, search the code of the application for this text.', zh: '若该请求本应成功，请在应用代码中搜索这段文字。'}
    source: {class: 'any application', versions: 'all'}
    samples:
      - line: 'com.shop.common.BusinessException: the shelf is empty'
        fields: {name: 'BusinessException: the shelf is empty'}
      - line: 'threw exception [Request processing failed; nested exception is com.shop.BizIllegalException: sold out] with root cause'
        fields: {name: 'BizIllegalException: sold out'}
      - line: 'com.shop.ServiceException: wrong password'
        fields: {name: 'ServiceException: wrong password'}
      - line: 'com.shop.UnauthorizedException: not logged in'
        fields: {name: 'UnauthorizedException: not logged in'}
      - line: 'com.shop.ForbiddenException: not your order'
        fields: {name: 'ForbiddenException: not your order'}
      - line: 'com.shop.BadRequestException: no such item'
        fields: {name: 'BadRequestException: no such item'}
      - line: 'caught com.shop.BadRequestException , reason: login expired'
        fields: {name: 'BadRequestException , reason: login expired'}
    refuses:
      - 'org.springframework.web.ServiceException: x'
      - 'org.apache.shiro.authz.UnauthorizedException: x'
      - 'com.alibaba.csp.ServiceException: x'
      - 'com.google.protobuf.ServiceException: x'
      - 'com.netflix.client.ServiceException: x'
      - 'java.rmi.ServiceException: x'
      - 'io.minio.errors.ServiceException: x'
      - 'com.shop.ServiceException: cannot read from Nacos'
  - id: reasons-work.dubbo-extension-twice
    says: {en: 'two libraries bring the same extension of Dubbo', zh: '两个依赖库提供了同名的 Dubbo 扩展'}
    reason: '^.*Duplicate extension \S{1,200} name (?<name>\S{1,60}) on '
    trouble:
      severity: notice
      title: {en: 'two libraries bring the extension {name} of Dubbo', zh: '两个依赖库都提供了 Dubbo 扩展 {name}'}
      cause: {en: 'An old library of com.alibaba stands beside one of org.apache.dubbo.', zh: 'com.alibaba 的旧依赖与 org.apache.dubbo 的依赖并存。'}
      remedy: {en: 'The line names both classes. Find their libraries with mvn dependency:tree, and remove the older one.', zh: '日志中列出了两个类。用 mvn dependency:tree 找到对应的依赖，去掉较旧的那个。'}
    source: {class: 'ExtensionLoader of Dubbo', versions: 'all'}
    samples:
      - line: '[DUBBO] Duplicate extension org.apache.dubbo.registry.RegistryFactory name nacos on org.apache.dubbo.A and com.alibaba.dubbo.A'
        fields: {name: 'nacos'}
