# The gRPC client, used between nodes (nacos.log) and by applications (remote.log).
log: nacos
patterns:
  - id: remote-client.created
    says: {en: 'a gRPC client for one server or member was made', zh: '为某个服务端或成员创建 gRPC 客户端'}
    level: INFO
    log: [nacos, client]
    match: '^\[RpcClientFactory\] create a new (?:cluster )?rpc client of .*$'
    source: {class: 'RpcClientFactory', versions: '>=2.0.2'}
    samples:
      - line: '[RpcClientFactory] create a new rpc client of Cluster-10.0.0.2:8848'
      - line: '[RpcClientFactory] create a new cluster rpc client of Cluster-10.0.0.2:8848'
  - id: remote-client.channel
    says: {en: 'a gRPC channel to a server is opened', zh: '打开到服务端的 gRPC 通道'}
    level: INFO
    log: [nacos, client]
    match: '^grpc client connection server: ?[^ ]*+ ip, ?serverPort: ?\d+, ?grpcTslConfig: ?.*$'
    source: {class: 'GrpcClient', versions: '>=2.2.1'}
    samples:
      - line: 'grpc client connection server:10.77.0.2 ip,serverPort:9849,grpcTslConfig:{"sslProvider":"","enableTls":false}'
      - line: 'grpc client connection server: 10.77.0.2 ip, serverPort: 9849, grpcTslConfig: {"sslProvider":"","enableTls":false}'
  - id: remote-client.closed
    says: {en: 'the current connection is closed', zh: '关闭当前连接'}
    level: INFO
    log: [nacos, client]
    match: '^Close current connection .*$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'Close current connection 1795387825720_10.77.0.2_37366'
  - id: remote-client.own-host
    says: {en: 'nothing answers on the gRPC port of the own host', zh: '本机的 gRPC 端口无应答'}
    level: ERROR
    log: [nacos, client]
    match: '^Server check fail, please check server (?<ip>127\.0\.0\.1|localhost) ?, ?port (?<port>\d+) is available ?, ?error ?=.*$'
    event: port-unanswered
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 30}
      unless: [starting, reconnected]
      title: {en: '{node} gets no answer from Nacos on its own host ({ip}, port {port})', zh: '{node} 访问本机（{ip}，端口 {port}）上的 Nacos 没有得到响应'}
      cause: {en: 'A client uses 127.0.0.1 if its settings have no server address, or if it does not read them. In a container that is the container itself.', zh: '客户端没有配置服务器地址或配置未被读取时，使用 127.0.0.1。在容器中，该地址是容器自身。'}
      remedy: {en: 'If Nacos should run on {this-host}, start it; in Docker publish port {port} too. If Nacos runs elsewhere, give the client the address of the server. Spring Cloud: spring.cloud.nacos.server-addr, or server-addr under both discovery and config (bootstrap.yml is read only with spring-cloud-starter-bootstrap). Dubbo: dubbo.registry.address. Seata: server-addr below registry.nacos and config.nacos. If it is set, the client does not get it: check the active profile, and in a GraalVM native image the reflection metadata.', zh: '若 Nacos 应在{this-host}运行，请启动它；Docker 中还需映射 {port} 端口。若 Nacos 在别处运行，请为客户端配置服务端地址。Spring Cloud：spring.cloud.nacos.server-addr，或 discovery 和 config 下的 server-addr（bootstrap.yml 需要 spring-cloud-starter-bootstrap 才会被读取）。Dubbo：dubbo.registry.address。Seata：registry.nacos 和 config.nacos 下的 server-addr。若已配置，说明客户端没有读到：检查生效的 profile；GraalVM 原生镜像还需检查反射元数据。'}
    source: {class: 'GrpcClient', versions: '>=2.0.2'}
    samples:
      - line: 'Server check fail, please check server 127.0.0.1 ,port 9848 is available , error ={}'
        fields: {ip: '127.0.0.1', port: '9848'}
      - line: 'Server check fail, please check server localhost ,port 9848 is available , error ={}'
        fields: {ip: 'localhost', port: '9848'}
  - id: remote-client.check-failed
    says: {en: 'a server did not answer on its gRPC port', zh: '服务端 gRPC 端口无应答'}
    level: ERROR
    log: [nacos, client]
    match: '^Server check fail, please check server (?!127\.0\.0\.1|localhost)(?<ip>[A-Za-z0-9.:-]*+) ?, ?port (?<port>\d+) is available ?, ?error ?=.*$'
    event: port-unanswered
    trouble:
      severity: warning
      group: check-failed
      after: {count: 3, seconds: 30}
      about: ip
      unless: [starting, disturbed, reconnected]
      title: {en: '{ip} does not answer {node} at port {port}', zh: '{ip} 的 {port} 端口不响应 {node}'}
      cause: {en: 'The port is closed or the server is down. It is a gRPC port: clients use 8848 + 1000 = 9848, and servers use 8848 + 1001 = 9849 between them. A proxy, slow DNS or a client that is short of CPU causes the same error.', zh: '这是 gRPC 端口：客户端使用 8848 + 1000 = 9848，服务端之间使用 8848 + 1001 = 9849。最常见的是端口不通或服务端未运行；代理、DNS 解析慢或客户端 CPU 不足也会出现这一行。'}
      remedy: {en: 'Run nc -vz {ip} {port} on the client''s host. If it fails, start the server or open port {port} (firewall, security group, load balancer, ports of the container). If it answers, look for a proxy or VPN, slow DNS (also for the name of {this-host}: hostname -i), or too little CPU while the client starts. {server-only}On a Nacos server check that cluster.conf lists the ports on which the nodes really listen, not those that Docker publishes.', zh: '在该主机执行 nc -vz {ip} {port}。不通则启动服务端或放行 {port} 端口（防火墙、安全组、负载均衡、容器端口映射）。若能通，排查代理或 VPN、DNS 解析慢（包括{this-host}主机名：hostname -i），以及客户端启动时 CPU 不足。{server-only}在 Nacos 服务端，确认 cluster.conf 中写的是各节点实际监听的端口，而不是 Docker 映射到宿主机的端口。'}
    source: {class: 'GrpcClient', versions: '>=2.0.2'}
    samples:
      - line: 'Server check fail, please check server 10.77.0.2 ,port 9849 is available , error ={}'
        fields: {ip: '10.77.0.2', port: '9849'}
      - line: 'Server check fail, please check server 10.77.0.2, port 9849 is available, error ={}'
        fields: {ip: '10.77.0.2', port: '9849'}
    refuses:
      - 'Server check fail, please check server 127.0.0.1 ,port 9848 is available , error ={}'
      - 'Server check fail, please check server localhost ,port 9848 is available , error ={}'
  # A name with other signs must not stand in a command.
  - id: remote-client.check-failed-name
    says: {en: 'a server did not answer on its gRPC port', zh: '服务端 gRPC 端口无应答'}
    level: ERROR
    log: [nacos, client]
    match: '^Server check fail, please check server (?![A-Za-z0-9.:-]*+[ ,])(?<ip>[^ ,]*+) ?, ?port (?<port>\d+) is available ?, ?error ?=.*$'
    event: port-unanswered
    trouble:
      severity: warning
      group: check-failed
      after: {count: 3, seconds: 30}
      about: ip
      unless: [starting, disturbed, reconnected]
      title: {en: '{ip} does not answer {node} at port {port}', zh: '{ip} 的 {port} 端口不响应 {node}'}
      cause: {en: 'The port is closed or the server is down. It is a gRPC port: clients use 8848 + 1000 = 9848, and servers use 8848 + 1001 = 9849 between them. A proxy, slow DNS or a client that is short of CPU causes the same error.', zh: '这是 gRPC 端口：客户端使用 8848 + 1000 = 9848，服务端之间使用 8848 + 1001 = 9849。最常见的是端口不通或服务端未运行；代理、DNS 解析慢或客户端 CPU 不足也会出现这一行。'}
      remedy: {en: 'Check the spelling of that name, and try its port {port} with nc -vz. If it fails, start the server or open port {port} (firewall, security group, load balancer, ports of the container). If it answers, look for a proxy or VPN, slow DNS (also for the name of {this-host}: hostname -i), or too little CPU while the client starts. {server-only}On a Nacos server check that cluster.conf lists the ports on which the nodes really listen, not those that Docker publishes.', zh: '核对该名称的拼写，并用 nc -vz 测试其 {port} 端口。不通则启动服务端或放行 {port} 端口（防火墙、安全组、负载均衡、容器端口映射）。若能通，排查代理或 VPN、DNS 解析慢（包括{this-host}主机名：hostname -i），以及客户端启动时 CPU 不足。{server-only}在 Nacos 服务端，确认 cluster.conf 中写的是各节点实际监听的端口，而不是 Docker 映射到宿主机的端口。'}
    source: {class: 'GrpcClient', versions: '>=2.0.2'}
    samples:
      - line: 'Server check fail, please check server shop_nacos ,port 9848 is available , error ={}'
        fields: {ip: 'shop_nacos', port: '9848'}
  - id: remote-client.stream-error
    says: {en: 'the stream of a gRPC connection broke or ended', zh: 'gRPC 连接的流中断或结束'}
    level: ERROR
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?(?:Request stream (?:error|onCompleted), ?switch server|Ignore error event,).*$'
    trouble:
      severity: notice
      after: {count: 5, seconds: 60}
      unless: [starting, disturbed, reconnected]
      title: {en: '{node} lost a connection to a server', zh: '{node} 与服务端的连接中断'}
      cause: {en: 'The server or a device in between closed it. A server does that when it stops, and when a client was silent for too long: then a ClientDetectionRequest comes just before.', zh: '连接被服务端或中间设备断开。服务端停止时会断开连接；客户端长时间无响应时也会，此时之前会出现 ClientDetectionRequest。'}
      remedy: {en: 'The client connects again by itself. If it does not, or this happens often, check whether the application paused (garbage collection, CPU) or the server restarted at that time; logs/remote-digest.log of the server shows the end of the connection. Raise the idle time of load balancers above a minute.', zh: '客户端会自动重连。若没有恢复或经常出现，检查当时应用是否停顿（GC、CPU）或服务端是否重启；服务端的 logs/remote-digest.log 记录了连接的断开。并把负载均衡的空闲超时调到一分钟以上。'}
    source: {class: 'GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[1795387825720_10.77.0.2_37366]Request stream error, switch server,error={}'
      - line: '[1795387825720_10.77.0.2_37366]Request stream onCompleted, switch server'
      - line: '[1795387825720_10.77.0.2_37366]Ignore error event,isRunning:false,isAbandon=true'
  - id: remote-client.connected
    says: {en: 'a gRPC connection to a server was made', zh: '与服务端的 gRPC 连接已建立'}
    level: INFO
    log: [nacos, client]
    match: '^\[(?<name>[^\]]*+)\] ?[Ss]uccess to connect (?:to|a) server ? \[(?<peer>[^\]]*+)\](?: on start up)?, ?connectionId ?= ?(?<client>(?<madeAt>\d{13})_\S*+)?.*$'
    event: connected
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Success to connect a server [10.0.0.2:8848], connectionId = 1695112233445_10.1.1.5_54321'
        fields: {name: '10.1.1.9:51234', client: '1695112233445_10.1.1.5_54321', peer: '10.0.0.2:8848', madeAt: '1695112233445'}
      - line: '[10.1.1.9:51234] Success to connect to server [10.0.0.2:8848] on start up, connectionId = 1695112233445_10.1.1.5_54321'
        fields: {name: '10.1.1.9:51234', client: '1695112233445_10.1.1.5_54321', peer: '10.0.0.2:8848', madeAt: '1695112233445'}
      - line: '[naming] Success to connect to server [10.0.0.2:8848] on start up,connectionId=1695112233445_10.1.1.5_54321'
        fields: {name: 'naming', client: '1695112233445_10.1.1.5_54321', peer: '10.0.0.2:8848', madeAt: '1695112233445'}
      - line: '[naming] success to connect a server  [10.0.0.2:8848],connectionId=1695112233445_10.1.1.5_54321'
        fields: {name: 'naming', client: '1695112233445_10.1.1.5_54321', peer: '10.0.0.2:8848', madeAt: '1695112233445'}
  - id: remote-client.connecting-at-start
    says: {en: 'a server is tried at start', zh: '正在尝试连接服务端'}
    level: INFO
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?Try to connect to server on start up, server: .*$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Try to connect to server on start up, server: 10.0.0.2:8848'
  - id: remote-client.connecting
    says: {en: 'a server is tried after a lost connection', zh: '连接断开后正在尝试连接服务端'}
    level: INFO
    log: [nacos, client]
    match: '^\[(?<name>[^\]]*+)\] ?(?:Try to reconnect to a new server, server is |try to re connect to a new server ,server is ).*$'
    event: connection-lost
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Try to reconnect to a new server, server is not appointed, will choose a random server.'
        fields: {name: '10.1.1.9:51234'}
      - line: '[naming] try to re connect to a new server ,server is not appointed,will choose a random server.'
        fields: {name: 'naming'}
  - id: remote-client.connect-failed
    says: {en: 'a server could not be connected', zh: '连接服务端失败'}
    log: [nacos, client]
    match: '^(?:\[[^\]]*+\] ?(?:[Ff]ail to connect server, ?after trying |Fail to connect to server on start up, error message ?= ?|Fail to connect to server!,error=)|Fail to connect server, error = ).*$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 10}
      unless: [starting, disturbed, reconnected]
      follows: [remote-client.own-host, remote-client.check-failed, remote-client.check-failed-name, reasons-java.grpc-closing,
        reasons-java.grpc-network-closed, reasons-java.grpc-own-host, reasons-java.grpc-port, reasons-others.refused-grpc,
        reasons-network.http-proxy, reasons-network.tls-mismatch, reasons-network.tls-refused, reasons-network.proxy-http-only,
        reasons-network.not-nacos, reasons-network.message-size-odd, reasons-network.message-too-large, reasons-network.too-many-pings,
        reasons-network.no-route, reasons-network.header-too-large, reasons-network.peer-group-unknown,
        reasons-network.member-not-connected, reasons-network.gateway-answers, reasons.host-unknown]
      title: {en: '{node} cannot connect to a Nacos server', zh: '{node} 无法连接 Nacos 服务端'}
      cause: {en: 'No server in the list answered over gRPC.', zh: '列表中没有服务端通过 gRPC 响应。'}
      remedy: {en: 'Check that a server runs and that {this-host} can reach its ports 8848 and 9848 (the main port + 1000, which a proxy must forward as plain TCP). If the line begins with [Cluster-…], a node calls another node: check port 9849.', zh: '确认服务端在运行，且此处能访问其 8848 与 9848 端口（主端口 + 1000，代理须按 TCP 转发）。以 [Cluster-…] 开头的行是节点之间的调用，请检查 9849 端口。'}
    source: {class: 'RpcClient, GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Fail to connect server, after trying 12 times, last try server is 10.0.0.2:8848, error = unknown'
      - line: '[naming] Fail to connect to server on start up, error message = java.net.ConnectException: Connection refused, start up retry times left: 12'
      - line: '[10.1.1.9:51234] Fail to connect to server on start up, error message = java.net.ConnectException: Connection refused, start up retry times left: 12'
      - line: '[naming] fail to connect server,after trying 12 times, last try server is 10.0.0.2:8848,error=unknown'
      - line: '[naming]Fail to connect to server on start up, error message=java.net.ConnectException: Connection refused, start up retry times left: 12'
      - line: '[10.1.1.9:51234]Fail to connect to server!,error={}'
      - line: 'Fail to connect server, error = java.net.ConnectException: Connection refused'
  - id: remote-client.reconnect-failed
    says: {en: 'connecting again, or to another server, failed', zh: '重连或切换服务端失败'}
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?(?:Fail to  re connect to server ,error is|Fail to reconnect to server, error is|Switch server error ?,).*$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[naming] Fail to  re connect to server ,error is '
      - line: '[naming] Fail to  re connect to server ,error is {}'
      - line: '[10.1.1.9:51234] Fail to reconnect to server, error is {}'
      - line: '[10.1.1.9:51234] Switch server error, {}'
      - line: '[naming]Switch server error ,{}'
  - id: remote-client.unhealthy
    says: {en: 'the server did not answer a health check; another connection is tried', zh: '服务端未响应健康检查，准备重连'}
    level: INFO
    log: [nacos, client]
    match: '^\[(?![^\]]*_config-)[^\]]*+\] ?Server healthy check fail, ?currentConnection ?= ?.*$'
    trouble:
      severity: warning
      after: {count: 5, seconds: 60}
      unless: [starting, disturbed]
      title: {en: '{node} finds its connection to the server dead and connects again', zh: '{node} 发现与服务端的连接失效并重连'}
      cause: {en: 'The server did not answer the health check of the connection, so the client connects again. Each time its instances disappear from the lists for a moment.', zh: '服务端没有响应连接的健康检查，客户端随即重连。每次重连期间，其实例会短暂从列表中消失。'}
      remedy: {en: 'Check whether the server or {this-host} is overloaded (CPU, long pauses for garbage collection), and whether a proxy between them ends connections.', zh: '检查服务端与{this-host}是否过载（CPU、长时间 GC 停顿），以及两者之间的代理是否切断连接。'}
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Server healthy check fail, currentConnection = 1695112233445_10.1.1.5_54321'
      - line: '[naming]Server healthy check fail,currentConnection=1695112233445_10.1.1.5_54321'
  - id: remote-client.config-unhealthy
    says: {en: 'the server did not answer a health check of the connection for configurations', zh: '服务端没有应答配置连接的健康检查'}
    level: INFO
    log: [nacos, client]
    match: '^\[(?=[^\]]*_config-)[^\]]*+\] ?Server healthy check fail, ?currentConnection ?= ?.*$'
    trouble:
      severity: warning
      after: {count: 5, seconds: 60}
      unless: [starting, disturbed]
      title: {en: '{node} finds its connection for configurations dead and connects again', zh: '{node} 发现配置连接失效并重连'}
      cause: {en: 'The server did not answer the health check of that connection. Changed configurations arrive late; registrations use another connection.', zh: '服务端没有应答该连接的健康检查。配置变更会较晚到达；注册使用的是另一个连接。'}
      remedy: {en: 'Check whether the server or {this-host} is overloaded, and whether a proxy between them ends idle connections.', zh: '检查服务端与{this-host}是否过载，以及两者之间的代理是否切断空闲连接。'}
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[5b1e07c2_config-0] Server healthy check fail, currentConnection = 1695112233445_10.1.1.5_54321'
  - id: remote-client.healthy
    says: {en: 'the server answered a health check after all', zh: '服务端健康检查成功'}
    level: INFO
    log: [nacos, client]
    match: '^\[(?<name>[^\]]*+)\] ?Server check success, ?currentServer is.*$'
    event: connected
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Server check success, currentServer is 10.0.0.2:8848 '
        fields: {name: '10.1.1.9:51234'}
      - line: '[naming] Server check success,currentServer is10.0.0.2:8848 '
        fields: {name: 'naming'}
  - id: remote-client.abandoned
    says: {en: 'the old connection is given up for a new one', zh: '放弃旧连接，改用新连接'}
    level: INFO
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?Abandon prev connection ?, ?server is .*$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[naming] Abandon prev connection ,server is  10.0.0.2:8848, connectionId is 1695112233445_10.1.1.5_54321'
      - line: '[10.1.1.9:51234] Abandon prev connection, server is 10.0.0.2:8848, connectionId is 1695112233445_10.1.1.5_54321'
  - id: remote-client.notified
    says: {en: 'listeners are notified of a new connection', zh: '已将新连接通知监听器'}
    level: INFO
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?Notify connected event to listeners\.?$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Notify connected event to listeners.'
      - line: '[naming]Notify connected event to listeners.'
  - id: remote-client.notify-failed
    says: {en: 'a listener failed when the connection came or went', zh: '连接事件监听者出错'}
    level: ERROR
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?Notify (?:connect|disconnect) listener error, ?listener ?=.*$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Notify connect listener error, listener = com.alibaba.nacos.core.Handler'
      - line: '[10.1.1.9:51234] Notify disconnect listener error, listener = com.alibaba.nacos.core.Handler'
      - line: '[naming]Notify connect listener error,listener =com.alibaba.nacos.core.Handler'
      - line: '[naming]Notify disconnect listener error,listener =com.alibaba.nacos.core.Handler'
  - id: remote-client.unregistered
    says: {en: 'the server does not know this connection any more; another is tried', zh: '服务端已不认识该连接，准备切换'}
    level: ERROR
    log: [nacos, client]
    match: '^Connection is unregistered, switch server, ?connectionId ?= ?.*$'
    trouble:
      severity: notice
      after: {count: 3, seconds: 60}
      unless: [starting, disturbed]
      title: {en: 'a server no longer knows the connection of {node}', zh: '服务端已不认识 {node} 的连接'}
      cause: {en: 'The server restarted, or considered a silent client dead. The client connects again and registers again.', zh: '服务端重启过，或把沉默的客户端视为已断开。客户端会重新连接并注册。'}
      remedy: {en: 'If it happens again, look for pauses in the client, such as garbage collection.', zh: '若反复出现，请检查客户端是否停顿，例如垃圾回收。'}
    source: {class: 'RpcClient', versions: '>=2.0.1'}
    samples:
      - line: 'Connection is unregistered, switch server, connectionId = 1695112233445_10.1.1.5_54321, request = com.alibaba.nacos.core.Handler'
      - line: 'Connection is unregistered, switch server,connectionId=1695112233445_10.1.1.5_54321,request=com.alibaba.nacos.core.Handler'
  - id: remote-client.request-failed
    says: {en: 'a request failed after its retries', zh: '请求重试后失败'}
    level: ERROR
    log: [nacos, client]
    match: '^(?:\[[^\]]*+\] ?)?Send request fail, request ?= ?.*$'
    trouble:
      severity: notice
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed, reconnected]
      title: {en: 'gRPC requests from {node} failed', zh: '{node} 的 gRPC 请求失败'}
      cause: {en: 'The connection was lost, the server did not answer in time, or it failed while it handled the request.', zh: '连接已断开、服务端未及时响应，或服务端处理该请求时出错。'}
      remedy: {en: 'If the client is not connected, run on its host: nc -vz HOST 9848 (9849 between nodes). If the port answers or the request timed out, check CPU and garbage collection on both sides, and the logs of the server at that time.', zh: '若是客户端未连接，在其主机执行 nc -vz HOST 9848（节点之间为 9849）。若端口能通或是请求超时，检查两端的 CPU 和 GC，并查看服务端该时刻的日志。'}
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Send request fail, request = InstanceRequest, retryTimes = 12, errorMessage = java.net.ConnectException: Connection refused'
      - line: '[naming]Send request fail, request=InstanceRequest, retryTimes=12,errorMessage=java.net.ConnectException: Connection refused'
  - id: remote-client.server-left
    says: {en: 'the connected or recommended server is not in the list', zh: '已连接或推荐的服务端不在列表中'}
    level: INFO
    log: [nacos, client]
    match: '^(?:Current connected server .* is not in latest server list.*|\[[^\]]*+\] ?Recommend server is not in server list ?, ?ignore recommend server .*)$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'Current connected server 10.0.0.2:8848  is not in latest server list,switch switchServerAsync'
      - line: 'Current connected server 10.0.0.2:8848 is not in latest server list, switch switchServerAsync'
      - line: '[naming] Recommend server is not in server list ,ignore recommend server 10.0.0.2:8848'
      - line: '[10.1.1.9:51234] Recommend server is not in server list, ignore recommend server 10.0.0.2:8848'
  - id: remote-client.push-request
    says: {en: 'a request came from the server and was acknowledged', zh: '收到服务端请求并已确认'}
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?(?:[Aa]ck server push request, ?request|[Rr]eceive server push request, ?request|Stream server request receive, original info:).*$'
    source: {class: 'RpcClient, GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Ack server push request, request = com.alibaba.nacos.core.Handler, requestId = 17'
      - line: '[10.1.1.9:51234] Receive server push request, request = com.alibaba.nacos.core.Handler, requestId = 17'
      - line: '[naming]ack server push request,request=com.alibaba.nacos.core.Handler,requestId=17'
      - line: '[naming]receive server push request,request=com.alibaba.nacos.core.Handler,requestId=17'
      - line: '[1695112233445_10.1.1.5_54321]Stream server request receive, original info: value'
  - id: remote-client.push-request-failed
    says: {en: 'a request from the server could not be handled', zh: '服务端请求处理失败'}
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?(?:[Hh]andleServerRequest:|Error to process server push response:|Error to send ack response, ackId->|Fail to process server request, ackId->|Handle server request exception:).*$'
    source: {class: 'RpcClient, GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] HandleServerRequest:com.alibaba.nacos.core.Handler, errorMessage = java.net.ConnectException: Connection refused'
      - line: '[naming]handleServerRequest:com.alibaba.nacos.core.Handler, errorMessage=java.net.ConnectException: Connection refused'
      - line: '[1695112233445_10.1.1.5_54321]Error to process server push response: value'
      - line: '[1695112233445_10.1.1.5_54321]Error to send ack response, ackId->17'
      - line: '[1695112233445_10.1.1.5_54321]Fail to process server request, ackId->17'
      - line: '[1695112233445_10.1.1.5_54321]Handle server request exception: value'
  - id: remote-client.stream-completed
    says: {en: 'the end of an old stream is ignored', zh: '忽略旧流的结束'}
    level: INFO
    log: [nacos, client]
    match: '^\[[^\]]*+\]Ignore complete event,isRunning:.*$'
    source: {class: 'GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[1695112233445_10.1.1.5_54321]Ignore complete event,isRunning:true,isAbandon=true'
  - id: remote-client.shutdown
    says: {en: 'the gRPC client stops', zh: 'gRPC 客户端停止'}
    log: [nacos, client]
    match: '^(?:Shutdown grpc executor .*|Shutdown ? client event executor .*|\[[^\]]*+\] ?(?:Client is shutdown ?, ?stop reconnect to server|RpcClient shutdown exception, errorMessage =.*))$'
    source: {class: 'GrpcClient, RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'Shutdown grpc executor value'
      - line: 'Shutdown  client event executor 10.1.1.9:51234'
      - line: 'Shutdown client event executor 10.1.1.9:51234'
      - line: '[naming] Client is shutdown ,stop reconnect to server'
      - line: '[10.1.1.9:51234] Client is shutdown, stop reconnect to server'
      - line: '[naming]RpcClient shutdown exception, errorMessage =java.net.ConnectException: Connection refused'
  - id: remote-client.init
    says: {en: 'the gRPC client is set up', zh: 'gRPC 客户端初始化'}
    level: INFO
    log: [nacos, client]
    match: '^(?:RpcClient init in constructor, ServerListFactory ?=.*|\[[^\]]*+\] ?(?:RpcClient init|Register server push request handler:|Registry connection listener to current client:).*)$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'RpcClient init in constructor, ServerListFactory = [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: 'RpcClient init in constructor, ServerListFactory =[10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[10.1.1.9:51234] Register server push request handler:com.alibaba.nacos.core.Handler'
      - line: '[10.1.1.9:51234] Registry connection listener to current client:com.alibaba.nacos.core.Handler'
      - line: '[naming] RpcClient init keepalive time, keepAliveTimeMillis = 12'
      - line: '[naming] RpcClient init label, labels = value'
      - line: '[10.1.1.9:51234] RpcClient init, ServerListFactory = [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[naming]Register server push request handler:com.alibaba.nacos.core.Handler'
      - line: '[naming]Registry connection listener to current client:com.alibaba.nacos.core.Handler'
      - line: '[naming]RpcClient init keepalive time, keepAliveTimeMillis=12'
      - line: '[naming]RpcClient init label, labels=value'
      - line: '[naming]RpcClient init, ServerListFactory =[10.0.0.1:8848, 10.0.0.2:8848]'
  - id: remote-client.abilities-missing
    says: {en: 'the server did not report its abilities, or asks for TLS', zh: '服务端未返回能力表，或要求 TLS'}
    level: ERROR
    log: [nacos, client]
    match: '^(?:Client don''t receive server abilities table even empty table but server supports ability negotiation\. You can check if it is need to adjust the timeout of ability negotiation by property: .* if always fail to connect\.|Error to init GrpcSdkClient for client name :.*)$'
    source: {class: 'GrpcClient, RpcClientFactory', versions: '>=2.1.0'}
    samples:
      - line: 'Client don''t receive server abilities table even empty table but server supports ability negotiation. You can check if it is need to adjust the timeout of ability negotiation by property: value if always fail to connect.'
      - line: 'Error to init GrpcSdkClient for client name :10.1.1.9:51234'
  - id: remote-client.tls-missing
    says: {en: 'this side asks for TLS, the server does not offer it', zh: '本端要求 TLS，而服务端未提供'}
    level: ERROR
    log: [nacos, client]
    match: '^current client is require tls encrypted ?, ?server must support tls ,please check$'
    trouble:
      severity: warning
      title: {en: '{node} uses TLS, but the other side does not', zh: '{node} 要求 TLS，而对端未启用'}
      cause: {en: 'No connection is made. Nodes that do not agree on TLS do not share their registered instances.', zh: '连接不会建立。TLS 设置不一致的节点之间不会同步注册数据。'}
      remedy: {en: 'Give all nodes the same nacos.remote.peer.rpc.tls settings, and give clients the same settings as the servers ({setting:remote.server.rpc.tls}).', zh: '在所有节点上使用相同的 nacos.remote.peer.rpc.tls 设置，客户端与服务端的 {setting:remote.server.rpc.tls} 保持一致。'}
    source: {class: 'GrpcClient', versions: '>=2.3.0'}
    samples:
      - line: 'current client is require tls encrypted ,server must support tls ,please check'
      - line: 'current client is require tls encrypted, server must support tls ,please check'
  - id: remote-client.http
    says: {en: 'an HTTP client is used or stopped', zh: 'HTTP 客户端的使用或停止'}
    level: INFO
    log: [nacos, client]
    match: '^(?:\[HttpClientManager\] Start destroying NacosRestTemplate|\[HttpClientManager\] Completed destruction of NacosRestTemplate)$'
    source: {class: 'HttpClientManager', versions: '>=3.0.3'}
    samples:
      - line: '[HttpClientManager] Start destroying NacosRestTemplate'
      - line: '[HttpClientManager] Completed destruction of NacosRestTemplate'
  - id: remote-client.http-failed
    says: {en: 'an HTTP client is used or stopped', zh: 'HTTP 客户端的使用或停止', errors: true}
    level: ERROR
    log: [nacos, client]
    match: '^\[HttpClientManager\] An exception occurred when the HTTP client was closed : .*$'
    source: {class: 'HttpClientManager', versions: '>=3.0.3'}
    samples:
      - line: '[HttpClientManager] An exception occurred when the HTTP client was closed : java.net.ConnectException: Connection refused'
  - id: remote-client.http-shared
    says: {en: 'an HTTP client is used or stopped', zh: 'HTTP 客户端的使用或停止'}
    level: DEBUG
    log: [nacos, client]
    match: '^(?:HTTP method: [^,]*+, url: .*|Execute via interceptors :.*)$'
    source: {class: 'NacosAsyncRestTemplate, NacosRestTemplate', versions: '>=1.3.2'}
    samples:
      - line: 'HTTP method: GET, url: /nacos/v1/ns/instance, body: InstanceRequest'
      - line: 'Execute via interceptors :value'
  - id: remote-client.http-failed-shared
    says: {en: 'an HTTP client is used or stopped', zh: 'HTTP 客户端的使用或停止', errors: true}
    log: [nacos, client]
    match: '^(?:\[HttpClientManager\] Start destroying HttpClient.*|An exception occurred when the HTTP client was closed : .*|\[HttpClientManager\] Destruction of the end.*|An exception occurred when the common HTTP client was closed : .*)$'
    source: {class: 'HttpClientManager, HttpClientBeanHolder, DefaultAsyncHttpClientRequest', versions: '>=1.3.2'}
    samples:
      - line: '[HttpClientManager] Start destroying HttpClient'
      - line: 'An exception occurred when the HTTP client was closed : java.net.ConnectException: Connection refused'
      - line: '[HttpClientManager] Destruction of the end'
      - line: 'An exception occurred when the common HTTP client was closed : java.net.ConnectException: Connection refused'
  - id: remote-client.http-ended
    says: {en: 'the HTTP client inside this process came to an end: nothing is sent over it any more', zh: '进程内的 HTTP 客户端已终止，不再发送请求'}
    level: ERROR
    log: [nacos, client]
    match: '^\[Default(?:AsyncHttpClientRequest|ConnectingIOReactor)\] (?:IllegalStateException|Exception)! I/O Reactor error time: .*$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{node} can no longer send requests over HTTP', zh: '{node} 可能已无法发送 HTTP 请求'}
      cause: {en: 'The thread that sends them ended with an error, and is not started again. Heartbeats that other nodes own are no longer forwarded.', zh: '负责发送的线程因错误终止且不会重启。归其他节点负责的心跳不再转发。'}
      remedy: {en: 'Restart {node}. The exception below the line says what ended the thread.', zh: '重启 {node}。下方的异常说明了线程终止的原因。'}
    source: {class: 'DefaultAsyncHttpClientRequest, AbstractHttpClientFactory', versions: '>=1.3.2'}
    samples:
      - line: '[DefaultConnectingIOReactor] Exception! I/O Reactor error time: 1695112233445'
      - line: '[DefaultAsyncHttpClientRequest] IllegalStateException! I/O Reactor error time: 12'
  - id: remote-client.http-ignored
    says: {en: 'an HTTP connection broke; the client continues', zh: 'HTTP 连接中断，客户端继续工作'}
    level: WARN
    log: [nacos, client]
    match: '^\[AsyncClientConnectionManager\] handle (?:IO|Runtime)Exception, ignore it\.$'
    harmless: true
    source: {class: 'AbstractHttpClientFactory', versions: '>=3.0.0'}
    samples:
      - line: '[AsyncClientConnectionManager] handle IOException, ignore it.'
      - line: '[AsyncClientConnectionManager] handle RuntimeException, ignore it.'
  - id: remote-client.labels
    says: {en: 'labels and abilities that a client sends to the server', zh: '客户端上报的标签与能力'}
    level: INFO
    log: [nacos, client]
    match: '^(?:Turn current node ability: .*|default nacos collect properties raw labels: .*|default nacos collect properties labels: .*|default nacos collect jvm raw labels: .*|default nacos collect jvm labels: .*|default nacos collect env raw labels: .*|default nacos collect env labels: .*|default nacos  labels collector preferred .* labels\.|default nacos init labels: .*|DefaultLabelsCollectorManager get labels\.\.\.\.\.|DefaultLabelsCollectorManager get labels finished,labels :.*|Process LabelsCollector with \[name:.*| ?+ignore invalid label with \[key:.*|pick label with \[key:.*| ?+ignore label with \[key:.*|no value found for property key: .*)$'
    source: {class: 'AbstractAbilityControlManager, DefaultLabelsCollector, DefaultLabelsCollectorManager, ConnLabelsUtils', versions: '>=2.3.2'}
    samples:
      - line: 'Turn current node ability: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, turn: value'
      - line: 'default nacos collect properties raw labels: value'
      - line: 'default nacos collect properties labels: value'
      - line: 'default nacos collect jvm raw labels: value'
      - line: 'default nacos collect jvm labels: value'
      - line: 'default nacos collect env raw labels: value'
      - line: 'default nacos collect env labels: value'
      - line: 'default nacos  labels collector preferred value labels.'
      - line: 'default nacos init labels: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc=value'
      - line: 'DefaultLabelsCollectorManager get labels.....'
      - line: 'DefaultLabelsCollectorManager get labels finished,labels :value'
      - line: 'Process LabelsCollector with [name:naming]'
      - line: ' ignore invalid label with [key:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, value:value] of collector [name:naming]'
      - line: 'ignore invalid label with [key:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, value:value] of collector [name:naming]'
      - line: 'pick label with [key:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, value:value] of collector [name:naming]'
      - line: ' ignore label with [key:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, value:value] of collector [name:naming],already existed in LabelsCollectorManager with previous [value:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc]，'
      - line: 'ignore label with [key:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, value:value] of collector [name:naming],already existed in LabelsCollectorManager with previous [value:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc]，'
      - line: 'no value found for property key: naming'
  - id: remote-client.labels-failed
    says: {en: 'labels and abilities that a client sends to the server', zh: '客户端上报的标签与能力', errors: true}
    level: ERROR
    log: [nacos, client]
    match: '^(?:You should not contain a other mode: .*|unknown label format: .*)$'
    source: {class: 'AbstractAbilityControlManager, ConnLabelsUtils', versions: '>=2.3.2'}
    samples:
      - line: 'You should not contain a other mode: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc in a specify mode: value abilities set, error key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, please check again.'
      - line: 'unknown label format: value'
  - id: remote-client.tls
    says: {en: 'certificates are read or checked', zh: '读取或校验证书'}
    level: INFO
    log: [nacos, client]
    match: '^(?:.* file hash changed,need reload sslcontext|.* onChanged success!|.* file hash changed, need reload ssl context)$'
    source: {class: 'TlsFileWatcher', versions: '>=1.4.2'}
    samples:
      - line: '/home/nacos/data file hash changed,need reload sslcontext'
      - line: '/home/nacos/data onChanged success!'
      - line: '/home/nacos/data file hash changed, need reload ssl context'
  - id: remote-client.tls-failed
    says: {en: 'certificates are read or checked', zh: '读取或校验证书', errors: true}
    log: [nacos, client, core-auth]
    match: '^(?:host is empty, isIP = false.*|host is empty, isIp = false.*|degrade trust manager as build failed, will trust all certs\..*|build client trustManagerFactory failed.*| ?+service has exception when calculate the file MD5\. .*|Failed to create SSLContext|add tls file listener fail)$'
    trouble:
      severity: notice
      title: {en: '{node} could not read or check a certificate', zh: '{node} 未能读取或校验证书'}
      cause: {en: 'A certificate file is missing or damaged, or the other side was called without a host name. Connections are refused then, or made without checking the other side.', zh: '证书文件缺失或损坏，或连接对端时没有主机名。此时连接会被拒绝，或在不校验对端的情况下建立。'}
      remedy: {en: 'Check the certificate files that the tls settings name.', zh: '检查 tls 设置所指的证书文件。'}
    source: {class: 'SelfHostnameVerifier, SelfTrustManager, TlsFileWatcher', versions: '>=1.4.2'}
    samples:
      - line: 'host is empty, isIP = false'
      - line: 'host is empty, isIp = false'
      - line: 'degrade trust manager as build failed, will trust all certs.'
      - line: 'build client trustManagerFactory failed'
      - line: ' service has exception when calculate the file MD5. value'
      - line: 'service has exception when calculate the file MD5. value'
      - line: 'Failed to create SSLContext'
      - line: 'add tls file listener fail'
  - id: remote-client.notify-center
    says: {en: 'events inside the process', zh: '进程内事件分发'}
    level: DEBUG
    log: [nacos, client]
    match: '^(?:\[NotifyCenter\] the .* is unacceptable to this subscriber, because had expire|\[NotifyCenter\] the .* will received by .*|\[NotifyCenter\] No subscribers for slow event .*)$'
    source: {class: 'DefaultPublisher, DefaultSharePublisher, TraceEventPublisher', versions: '>=1.3.2'}
    samples:
      - line: '[NotifyCenter] the com.alibaba.nacos.core.Handler is unacceptable to this subscriber, because had expire'
      - line: '[NotifyCenter] the ServiceChangedEvent{} will received by value'
      - line: '[NotifyCenter] No subscribers for slow event Nacos:Naming:v2:ClientData'
  - id: remote-client.notify-center-failed
    says: {en: 'events inside the process', zh: '进程内事件分发', errors: true}
    log: [nacos, client, start-out]
    match: '^(?:Unable to plug in due to interruption, synchronize sending time, event : .*|Event listener exception :.*|Event callback exception :.*|Event callback exception:.*|\[NotifyCenter\] the .* is lost, because there is no subscriber\..*|Service class newInstance has error :.*|\[EventPublisher\] shutdown has error :.*|\[SharePublisher\] shutdown has error :.*|There was an exception to the message publishing :.*|There was an exception when publisher shutdown :.*|Trace Event Publish failed, event : .*|Trace Event Publisher .*, stop to handle event due to unexpected exception:.*|Trace Event Publisher .* take event from queue failed:.*)$'
    source: {class: 'DefaultPublisher, TraceEventPublisher, NotifyCenter', versions: '>=1.3.2'}
    samples:
      - line: 'Unable to plug in due to interruption, synchronize sending time, event : ServiceChangedEvent{}'
      - line: 'Event listener exception : {}'
      - line: 'Event callback exception : {}'
      - line: 'Event callback exception: '
      - line: '[NotifyCenter] the value is lost, because there is no subscriber.'
      - line: 'Service class newInstance has error : {}'
      - line: '[EventPublisher] shutdown has error : {}'
      - line: '[SharePublisher] shutdown has error : {}'
      - line: 'There was an exception to the message publishing : {}'
      - line: 'There was an exception when publisher shutdown : {}'
      - line: 'Trace Event Publish failed, event : ServiceChangedEvent{}, publish queue size : 12'
      - line: 'Trace Event Publisher naming, stop to handle event due to unexpected exception: '
      - line: 'Trace Event Publisher naming take event from queue failed:'
  - id: remote-client.tasks-failed
    says: {en: 'tasks and thread pools', zh: '任务与线程池', errors: true}
    log: [nacos, client]
    match: '^(?:ThreadPoolManager shutdown executor has error :.*|distro task .* takes .*|\[DISTRO-FAILED\] .*|task .* takes [^m]*+ms.*|\[TASK-FAILED\] .*)$'
    source: {class: 'ThreadUtils, TaskExecuteWorker', versions: '>=1.3.2'}
    samples:
      - line: 'ThreadPoolManager shutdown executor has error : {}'
      - line: 'distro task PushDelayTask takes valuems'
      - line: '[DISTRO-FAILED] value'
      - line: 'task PushDelayTask takes valuems'
      - line: '[TASK-FAILED] value'
  - id: remote-client.resources
    says: {en: 'classes and files are looked for', zh: '查找类与资源文件'}
    log: [nacos, client]
    match: '^(?:Could not retrieve File for existence check of .*|Could not retrieve InputStream for existence check of .*|Could not close content-length InputStream for .*|Cannot introspect jar files since ClassLoader \[.*|Cannot introspect jar files in parent ClassLoader since \[.*|Failed to evaluate ''java\.class\.path'' manifest entries: .*|Skipping invalid jar classpath entry \[.*|Cannot search for matching files underneath .*|Failed to resolve .*|Skipping \[[^\]]*+\] because it does not exist|Skipping \[[^\]]*+\] because it does not denote a directory|Skipping search for matching files underneath directory \[.*\] because the application is not allowed to read the directory|Skipping subdirectory \[.*\] because the application is not allowed to read the directory|Could not retrieve contents of directory \[.*|Found Equinox FileLocator for OSGi bundle URL resolution|Looking for matching resources in (?:directory tree|jar file) \[.*|Resolved (?:classpath location|location pattern) \[.*|Searching directory \[.*\] for files matching pattern \[.*)$'
    source: {class: 'AbstractResource, PathMatchingResourcePatternResolver', versions: '>=2.1.2'}
    samples:
      - line: 'Could not retrieve File for existence check of value'
      - line: 'Could not retrieve InputStream for existence check of value'
      - line: 'Could not close content-length InputStream for value'
      - line: 'Cannot introspect jar files since ClassLoader [com.alibaba.nacos.core.Handler] does not support ''getURLs()'': java.lang.IllegalStateException: closed'
      - line: 'Cannot introspect jar files in parent ClassLoader since [com.alibaba.nacos.core.Handler] does not support ''getParent()'': java.lang.IllegalStateException: closed'
      - line: 'Failed to evaluate ''java.class.path'' manifest entries: java.lang.IllegalStateException: closed'
      - line: 'Skipping invalid jar classpath entry [http://10.0.0.2:8848/nacos/v1/ns/raft/vote]'
      - line: 'Cannot search for matching files underneath [http://10.0.0.2:8848/nacos/v1/ns/raft/vote] because it cannot be converted to a valid ''jar:'' URL: java.net.ConnectException: Connection refused'
      - line: 'Failed to resolve /home/nacos/data in the file system: java.lang.IllegalStateException: closed'
      - line: 'Skipping [/home/nacos/data] because it does not exist'
      - line: 'Skipping [/home/nacos/data] because it does not denote a directory'
      - line: 'Skipping search for matching files underneath directory [/home/nacos/data] because the application is not allowed to read the directory'
      - line: 'Skipping subdirectory [/home/nacos/data] because the application is not allowed to read the directory'
      - line: 'Could not retrieve contents of directory [/home/nacos/data]'
      - line: 'Found Equinox FileLocator for OSGi bundle URL resolution'
      - line: 'Looking for matching resources in directory tree [/home/nacos/data]'
      - line: 'Looking for matching resources in jar file [/home/nacos/a.jar]'
      - line: 'Resolved classpath location [META-INF/] to resources []'
      - line: 'Resolved location pattern [classpath*:*.xml] to resources []'
      - line: 'Searching directory [/home/nacos/data] for files matching pattern [/home/nacos/data/*.xml]'
  - id: remote-client.resources-failed
    says: {en: 'classes and files are looked for', zh: '查找类与资源文件', errors: true}
    level: ERROR
    log: [nacos, client]
    match: '^scan path: .* failed.*$'
    source: {class: 'DefaultPackageScan', versions: '>=2.1.2'}
    samples:
      - line: 'scan path: /home/nacos/data failed'
  - id: remote-client.disconnected
    says: {en: 'the client lost its connection to a server', zh: '客户端与服务端的连接已断开'}
    level: INFO
    log: [nacos, client]
    match: '^\[[^\]]*+\] ?Notify disconnected event to listeners\.?$'
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[10.1.1.9:51234] Notify disconnected event to listeners'
      - line: '[naming]Notify disconnected event to listeners'
  - id: remote-client.closed-on-purpose
    says: {en: 'the program closes its gRPC client', zh: '程序主动关闭了 gRPC 客户端'}
    log: [nacos, client]
    match: '^Shutdown rpc client ?, ?set status to shutdown$'
    event: client-closed
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'Shutdown rpc client ,set status to shutdown'
      - line: 'Shutdown rpc client, set status to shutdown'
