# reasons-network.yml: why two ends do not understand each other, though they are connected
patterns:
  - id: reasons-network.http-proxy
    says: {en: 'the gRPC connection goes through an HTTP proxy, which cuts it', zh: 'gRPC 连接经过了 HTTP 代理，并被其切断'}
    reason: '^.*(?:reading server HTTP response|failed to do connect handshake)'
    trouble:
      severity: critical
      title: {en: 'the gRPC connection goes through an HTTP proxy, which cuts it', zh: 'gRPC 连接经过了 HTTP 代理，并被其切断'}
      cause: {en: 'gRPC uses the proxy that HTTP_PROXY or HTTPS_PROXY names in the environment of the program.', zh: 'gRPC 会使用程序环境变量 HTTP_PROXY 或 HTTPS_PROXY 中的代理。'}
      remedy: {en: 'Start the program without these variables, or add the host of Nacos to NO_PROXY.', zh: '启动程序时去掉这两个变量，或把 Nacos 的主机加入 NO_PROXY。'}
    source: {class: 'grpc-go', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: reading server HTTP response: unexpected EOF"'
      - line: 'transport: Error while dialing: failed to do connect handshake, response: "HTTP/1.1 403 Forbidden"'
  - id: reasons-network.tls-mismatch
    says: {en: 'the two ends speak different protocols on this port', zh: '两端在该端口上使用了不同的协议'}
    reason: '^.*(?:[Nn]ot an SSL/TLS record|Unsupported or unrecognized SSL message|plaintext connection\?|First received frame was not SETTINGS|Unexpected HTTP/1\.x request|(?<!/v2/": http: )server gave HTTP response to HTTPS client|WRONG_VERSION_NUMBER|wrong version number)'
    trouble:
      severity: warning
      title: {en: 'the two ends speak different protocols on this port', zh: '两端在该端口上使用了不同的协议'}
      cause: {en: 'One end encrypts and the other does not, or one speaks HTTP where the other expects gRPC: the address names the wrong port, or a proxy is between them.', zh: '一端加密而另一端没有，或一端使用 HTTP 而另一端期望 gRPC：地址中的端口错误，或中间有代理。'}
      remedy: {en: 'Give clients port 8848, never 9848: they find 9848 by themselves. Check that TLS (nacos.remote.client.rpc.tls.enable, nacos.remote.server.rpc.tls.enableTls) is on at both ends or at neither.', zh: '客户端配置 8848，会自动使用 9848，不要直接填写 9848。确认两端的 TLS（nacos.remote.client.rpc.tls.enable、nacos.remote.server.rpc.tls.enableTls）同时开启或同时关闭。'}
    source: {class: 'Netty, gRPC, JVM', versions: 'all'}
    samples:
      - line: 'io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 485454502f312e31'
      - line: 'javax.net.ssl.SSLException: Unsupported or unrecognized SSL message'
      - line: 'javax.net.ssl.SSLException: Unrecognized SSL message, plaintext connection?'
      - line: 'io.netty.handler.codec.http2.Http2Exception: First received frame was not SETTINGS. Hex dump for first 5 bytes: 4854545031'
      - line: 'io.netty.handler.codec.http2.Http2Exception: Unexpected HTTP/1.x request: GET /'
      - line: 'http: server gave HTTP response to HTTPS client'
      - line: 'Error: EPROTO: SSL routines: WRONG_VERSION_NUMBER'
      - line: 'ssl.SSLError: wrong version number'
  - id: reasons-network.tls-refused
    says: {en: 'the encrypted connection could not be made', zh: '无法建立加密连接'}
    reason: '^.*(?:Received fatal alert: (?:\w{1,40})|no cipher suites in common|Remote host (?:closed connection during|terminated the) handshake)'
    trouble:
      severity: warning
      title: {en: 'the encrypted connection could not be made', zh: '无法建立加密连接'}
      cause: {en: 'The two ends have no version of TLS or no cipher in common, or one of them wants a certificate that the other does not send.', zh: '两端没有共同的 TLS 版本或加密套件，或一端要求的证书另一端没有发送。'}
      remedy: {en: 'Check what the server offers: openssl s_client -connect HOST:9848. Then make the certificates and Java versions match on both sides.', zh: '用 openssl s_client -connect HOST:9848 查看对端支持的内容，然后统一证书和 Java 版本。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure'
      - line: 'javax.net.ssl.SSLHandshakeException: no cipher suites in common'
      - line: 'javax.net.ssl.SSLHandshakeException: Remote host closed connection during handshake'
      - line: 'javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake'
  - id: reasons-network.proxy-http-only
    says: {en: 'a proxy before the server does not forward gRPC', zh: '服务端前的代理没有转发 gRPC'}
    reason: '^.*(?:UNIMPLEMENTED: HTTP status code|invalid content-type: text/html|unexpected HTTP status code received from server: \d{3}|UNAVAILABLE: HTTP status code|malformed header: missing HTTP content-type)'
    trouble:
      severity: warning
      title: {en: 'a proxy in front of the server does not forward gRPC', zh: '服务端前的代理没有转发 gRPC'}
      cause: {en: 'Something that speaks plain HTTP answered on the port of gRPC (8848 + 1000).', zh: 'gRPC 端口（8848 + 1000）上的应答来自普通 HTTP 程序。'}
      remedy: {en: 'Forward port 9848 as a TCP stream (in nginx "stream", not "http"), and keep it 1000 above the public port, as 9848 is above 8848.', zh: '以 TCP 方式转发 9848（nginx 用 stream 而不是 http），对外端口也要保持比主端口大 1000。'}
      unless: [unattributed]
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNIMPLEMENTED: HTTP status code 404'
      - line: 'invalid content-type: text/html'
      - line: 'rpc error: code = Unavailable desc = unexpected HTTP status code received from server: 502 (Bad Gateway)'
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: HTTP status code 502'
      - line: 'rpc error: code = Internal desc = malformed header: missing HTTP content-type'
  - id: reasons-network.not-nacos
    says: {en: 'the gRPC server does not have the method that was called', zh: 'gRPC 服务端没有被调用的方法'}
    reason: '^.*UNIMPLEMENTED: (?:Method not found|unknown service|Method .{1,100} is unimplemented)'
    trouble:
      severity: warning
      title: {en: 'the gRPC server does not have the method that was called', zh: 'gRPC 服务端没有被调用的方法'}
      cause: {en: 'Another program listens at that address, a proxy forwards to the wrong one, or the server is older than its caller.', zh: '该地址上是另一个程序、代理转发错了目标，或服务端比调用方旧。'}
      remedy: {en: 'If the call went to Nacos, check on the server which process listens: ss -ltnp | grep 9848. If it went to your own service, check the address that Nacos lists for it, and that both sides use the same proto file.', zh: '若调用的是 Nacos，请在服务端查看监听进程：ss -ltnp | grep 9848。若调用的是自己的服务，请检查它在 Nacos 中的地址，并确认双方使用相同的 proto 文件。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNIMPLEMENTED: Method not found: Request/request'
      - line: 'rpc error: code = UNIMPLEMENTED: unknown service Request'
      - line: 'UNIMPLEMENTED: Method Request/request is unimplemented'
  - id: reasons-network.message-size-odd
    says: {en: 'gRPC refused a message that claims to be larger than its limit', zh: 'gRPC 拒绝了一条声称超过大小上限的消息'}
    reason: '^.*gRPC message exceeds maximum size(?: \d{1,12}: (?:\d{9,12})\b|(?! \d))'
    trouble:
      severity: warning
      title: {en: 'gRPC refused a message that claims to be larger than its limit', zh: 'gRPC 拒绝了一条声称超过大小上限的消息'}
      cause: {en: 'Either the message is really that large (very many instances, much metadata, a huge configuration), or its bytes were garbled and its size is nonsense. By default the limit is 10 MB, and 4 MB for raft.', zh: '可能消息确实很大（实例极多、元数据或配置很大），也可能是数据损坏导致长度失真。默认上限为 10 MB，Raft 为 4 MB。'}
      remedy: {en: 'With Nacos 3.1.1 on either side, upgrade server and client to 3.1.2 or later: its gRPC library has a bug that garbles messages. Otherwise check whether your data can really be that large. Only then raise nacos.remote.server.grpc.sdk.max-inbound-message-size and nacos.remote.server.grpc.cluster.max-inbound-message-size on the servers, and -Dnacos.remote.client.grpc.maxinbound.message.size on clients and servers.', zh: '若任一端是 Nacos 3.1.1，请把服务端和客户端升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。其他版本先确认数据是否真有这么大；确实如此再调大服务端的 nacos.remote.server.grpc.sdk.max-inbound-message-size 和 nacos.remote.server.grpc.cluster.max-inbound-message-size，以及客户端和服务端的 -Dnacos.remote.client.grpc.maxinbound.message.size。'}
      see: https://github.com/alibaba/nacos/issues/15175
    source: {class: 'grpc-java MessageDeframer', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 10485760: 1819043176'
      - line: 'shop: gRPC message exceeds maximum size'
  - id: reasons-network.message-too-large
    says: {en: 'a message is larger than gRPC accepts', zh: '消息超过 gRPC 允许的大小'}
    reason: '^.*(?:message exceeds maximum size|received message larger than max|trying to send message larger than max)'
    trouble:
      severity: warning
      title: {en: 'a message is larger than gRPC accepts', zh: '消息超过 gRPC 允许的大小'}
      cause: {en: 'By default the limit is 10 MB, and 4 MB for raft. Very many instances, much metadata or a huge configuration exceed it. A node that fetches data from another node uses the client limit. Because of a bug, 2.5.1 ignores that setting.', zh: '默认上限为 10 MB，Raft 为 4 MB。实例极多、元数据或配置很大时会超过它。节点从其他节点拉取数据时使用客户端的上限；2.5.1 存在缺陷，不读取该配置。'}
      remedy: {en: 'Raise the limit on all servers: nacos.remote.server.grpc.sdk.max-inbound-message-size and nacos.remote.server.grpc.cluster.max-inbound-message-size. In clients and on servers add -Dnacos.remote.client.grpc.maxinbound.message.size. If the line still shows the old limit, upgrade Nacos or make the metadata smaller.', zh: '在所有服务端调大 nacos.remote.server.grpc.sdk.max-inbound-message-size 和 nacos.remote.server.grpc.cluster.max-inbound-message-size，并在客户端和服务端都加上 -Dnacos.remote.client.grpc.maxinbound.message.size。若报错中仍是原来的上限，升级 Nacos 或减小元数据。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 10485760: 12345678'
      - line: 'rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5000000 vs. 4194304)'
      - line: 'grpc: trying to send message larger than max (5000000 vs. 4194304)'
  - id: reasons-network.too-many-pings
    says: {en: 'the server closes connections because clients test them too often', zh: '客户端探活过于频繁，服务端关闭了连接'}
    reason: '^.*(?:too_many_pings|ENHANCE_YOUR_CALM)'
    trouble:
      severity: warning
      title: {en: 'the server closes connections because clients test them too often', zh: '客户端探活过于频繁，服务端关闭了连接'}
      cause: {en: 'The client sends keepalive pings more often than the server permits.', zh: '客户端发送 keepalive 的间隔小于服务端允许的值。'}
      remedy: {en: 'Set nacos.remote.server.grpc.sdk.permit-keep-alive-time (2.2.1 and later) on the servers to less than the clients'' ping interval, or raise that interval.', zh: '把服务端的 nacos.remote.server.grpc.sdk.permit-keep-alive-time（2.2.1 起）设得小于客户端的间隔，或调大客户端的间隔。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Bandwidth exhausted, debug data: too_many_pings'
      - line: 'received GOAWAY with ENHANCE_YOUR_CALM'
  - id: reasons-network.no-route
    says: {en: 'there is no way to that address', zh: '无法到达该地址'}
    reason: '^.*(?:[Nn]o route to host|Network is unreachable|EHOSTUNREACH|ENETUNREACH|没有到主机的路由|网络不可达|NoRouteToHostException\W{0,8}$)'
    trouble:
      severity: info
      title: {en: 'there is no route to that address', zh: '无法到达该地址'}
      cause: {en: 'A firewall blocks the connection, the host is down, or the address is valid only inside another network, e.g. 172.17.0.x of Docker.', zh: '防火墙拒绝、主机关机，或该地址只在其他网络内有效，例如 Docker 的 172.17.0.x。'}
      remedy: {en: 'Try it from here: nc -vz HOST PORT, and check the firewall of that host. If an instance registers an internal address, let it register the right one (in Spring Cloud spring.cloud.nacos.discovery.ip).', zh: '在本机测试 nc -vz 主机 端口，并检查对方主机的防火墙。若实例注册了内部地址，请改为注册正确的地址（Spring Cloud 为 spring.cloud.nacos.discovery.ip）。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'NoRouteToHostException'
      - line: 'java.net.NoRouteToHostException: No route to host (Host unreachable)'
      - line: 'java.net.SocketException: Network is unreachable (connect failed)'
      - line: 'Error: connect EHOSTUNREACH 10.0.0.2:8848'
      - line: 'Error: connect ENETUNREACH 10.0.0.2:8848'
      - line: 'java.net.NoRouteToHostException: 没有到主机的路由'
      - line: 'java.net.ConnectException: 网络不可达'
  - id: reasons-network.header-too-large
    says: {en: 'the header of a request is larger than the server accepts', zh: '请求头超过服务端允许的大小'}
    reason: '^.*Request header is too large'
    trouble:
      severity: warning
      title: {en: 'the header of a request is larger than the server accepts', zh: '请求头超过服务端允许的大小'}
      cause: {en: 'A long token or cookie, or a heartbeat with much metadata in its URL (1.x).', zh: '令牌或 cookie 过长，或 1.x 心跳地址中的元数据过多。'}
      remedy: {en: 'Raise server.max-http-header-size in conf/application.properties, or make the metadata smaller. In an application raise it in application.yml. From Spring Boot 3 (Nacos 3) on it is server.max-http-request-header-size.', zh: '在 conf/application.properties 中调大 server.max-http-header-size，或减小元数据。应用在 application.yml 中调大。Spring Boot 3（Nacos 3）起该设置名为 server.max-http-request-header-size。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Request header is too large'
  - id: reasons-network.peer-group-unknown
    says: {en: 'a node does not take part in a raft group yet', zh: '节点尚未加入 raft 组'}
    reason: '^.*Peer id not found: (?<peer>[^\s,]{1,128}), group: '
    trouble:
      severity: info
      title: {en: '{peer} does not take part in a raft group yet', zh: '{peer} 尚未加入该 raft 组'}
      cause: {en: 'It is still starting, or it came back with an address that the group does not know.', zh: '它仍在启动，或重启后的地址与组内记录不同。'}
      remedy: {en: 'Wait until it has started. If this continues, compare cluster.conf on all nodes: in containers use host names that do not change.', zh: '等待其启动完成。若持续出现，请核对所有节点的 cluster.conf；容器中应使用固定主机名。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'RpcException: Peer id not found: 10.0.0.2:7848, group: naming_instance_metadata'
        fields: {peer: '10.0.0.2:7848'}
  - id: reasons-network.member-not-connected
    says: {en: 'there is no connection to that node yet', zh: '与该节点尚未建立连接'}
    reason: '^.*No rpc client related to member: '
    trouble:
      severity: info
      title: {en: 'there is no connection to that node yet', zh: '与该节点尚未建立连接'}
      cause: {en: 'The node was just added, or does not answer on port 9849 (8848 + 1001).', zh: '它刚加入集群，或其 9849 端口（8848 + 1001）没有响应。'}
      remedy: {en: 'Check that it runs and that this host reaches its port 9849.', zh: '确认它在运行，且本机能访问其 9849 端口。'}
    source: {class: 'ClusterRpcClientProxy', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: No rpc client related to member: Member{ip=10.0.0.2}'
  - id: reasons-network.gateway-answers
    says: {en: 'a proxy answers 502: it got no usable answer from the server behind it', zh: '代理返回 502：它没有从后端服务得到可用的响应'}
    reason: '^.*(?:httpCode: ?BadGateway|code[=:] ?502\b|502 Bad Gateway)'
    trouble:
      severity: warning
      title: {en: 'a proxy answers 502: it got no usable answer from the server behind it', zh: '代理返回 502：它没有从后端服务得到可用的响应'}
      cause: {en: 'Nacos itself never answers 502. The proxy cannot reach Nacos, or the client uses a system proxy on its own host by mistake.', zh: 'Nacos 自身不会返回 502。代理无法访问 Nacos，或客户端误用了本机的系统代理。'}
      remedy: {en: 'If the request went to another service, check that it runs. If it went to Nacos: exclude the address of Nacos from the proxy (NO_PROXY, the settings of the system), or fix its connection to port 8848. Try from the host of the client: curl -v http://HOST:8848/nacos/', zh: '若请求发往其他服务，请确认该服务在运行。若发往 Nacos：让 Nacos 的地址不经过代理（NO_PROXY 或系统代理设置），或修复代理到 8848 端口的访问。在客户端主机上测试：curl -v http://HOST:8848/nacos/'}
      unless: [unattributed]
    source: {class: 'HTTP proxies', versions: 'all'}
    samples:
      - line: '[NACOS ConnectException] currentServerAddr: http://nacos:8848, httpCode: BadGateway'
      - line: 'http error, code=502,msg='
      - line: '<html><head><title>502 Bad Gateway</title></head>'
