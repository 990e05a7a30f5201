# reasons-core-remote.yml: what gRPC and Netty say inside of a Nacos server, and why it refuses requests of clients and nodes
patterns:
  - id: reasons-core-remote.preface-tls
    says: {en: 'a client speaks TLS to a gRPC port that expects plain text', zh: '客户端以 TLS 访问明文的 gRPC 端口'}
    reason: '^.*HTTP/2 client preface string missing or corrupt\. Hex dump for received bytes: 1603'
    trouble:
      severity: warning
      title: {en: 'a client speaks TLS to the gRPC port of {node}, which expects plain text', zh: '客户端以 TLS 访问 {node} 的 gRPC 端口，而该端口为明文'}
      cause: {en: 'TLS is on in the client, or a proxy in front encrypts, and on the server it is off. Scanners cause the same line.', zh: '客户端开启了 TLS 或前置代理做了加密，而服务端没有开启。端口扫描也会产生该行。'}
      remedy: {en: 'Switch TLS on at both ends or at none: nacos.remote.server.rpc.tls.enableTls on the server, nacos.remote.client.rpc.tls.enable in the client. If no client has trouble, it was a scanner.', zh: '两端同时开启或同时关闭 TLS：服务端 nacos.remote.server.rpc.tls.enableTls，客户端 nacos.remote.client.rpc.tls.enable。若客户端均正常，则是端口扫描。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception: HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 16030100'
  - id: reasons-core-remote.preface-http
    says: {en: 'somebody sent an ordinary HTTP request to a gRPC port', zh: '有人向 gRPC 端口发送了普通 HTTP 请求'}
    reason: '^.*HTTP/2 client preface string missing or corrupt\. Hex dump for received bytes: (?:47455420|504f5354|48454144|505554|4f505449|436f6e6e)'
    trouble:
      severity: notice
      title: {en: 'somebody sent an ordinary HTTP request to the gRPC port of {node}', zh: '有人向 {node} 的 gRPC 端口发送了普通 HTTP 请求'}
      cause: {en: 'A browser, a health check of a load balancer or a client with the wrong port called port 9848 or 9849, which accept only gRPC.', zh: '浏览器、负载均衡的健康检查或端口配置错误的客户端访问了只支持 gRPC 的 9848 或 9849 端口。'}
      remedy: {en: 'Use port 8848 for HTTP. Change health checks on 9848 to plain TCP. In clients, put 8848 in server-addr: they add 1000 themselves.', zh: 'HTTP 请使用 8848 端口。把 9848 的健康检查改为 TCP。客户端的 server-addr 填写 8848，它会自动加 1000。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.netty.handler.codec.http2.Http2Exception: HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 474554202f6e61636f73'
      - line: 'HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 436f6e6e'
      - line: 'HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 4f505449'
      - line: 'HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 505554'
      - line: 'HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 48454144'
      - line: 'HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 504f5354'
  - id: reasons-core-remote.preface-other
    says: {en: 'somebody spoke another protocol to a gRPC port', zh: '有人以其他协议访问了 gRPC 端口'}
    reason: '^.*HTTP/2 client preface string missing or corrupt'
    trouble:
      severity: notice
      title: {en: 'the gRPC port of {node} received data in another protocol', zh: '有人以其他协议访问了 {node} 的 gRPC 端口'}
      cause: {en: 'A port scanner or a health check that sends something, rarely a client that is set to another port. Nacos closes such connections.', zh: '端口扫描或会发送内容的健康检查，少数情况是客户端端口配置错误。Nacos 会关闭这类连接。'}
      remedy: {en: 'Nothing to do if all clients work. A health check on 9848 should only open the port (TCP) and send nothing. Do not open this port to the internet.', zh: '若客户端均正常则无需处理。对 9848 的健康检查应只建立 TCP 连接而不发送内容。不要把该端口暴露到公网。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.netty.handler.codec.http2.Http2Exception: HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 5353482d322e30'
  - id: reasons-core-remote.frame-odd
    says: {en: 'what arrived at a gRPC port is no gRPC', zh: 'gRPC 端口收到了非 gRPC 数据'}
    reason: '^.*(?:Frame of type \d{1,3} must be associated with a stream|Http2Exception: Frame length: \d{1,12} exceeds maximum|Http2Exception: Unexpected HTTP/2 frame)'
    trouble:
      severity: notice
      title: {en: 'the data that arrived at the gRPC port of {node} is not gRPC', zh: '{node} 的 gRPC 端口收到了非 gRPC 数据'}
      cause: {en: 'A proxy in between forwards the port as HTTP/1, or a scanner tried it.', zh: '中间代理以 HTTP/1 方式转发了该端口，或遇到端口扫描。'}
      remedy: {en: 'In nginx forward 9848 in a "stream" block (plain TCP), not with proxy_pass to http://. If all clients work, ignore it. With Nacos 3.1.1 on either side, upgrade server and client to 3.1.2 or later: its gRPC library has a bug that garbles messages.', zh: 'nginx 用 stream 块（TCP）转发 9848，不要用 proxy_pass http://。若客户端均正常可忽略。若任一端是 Nacos 3.1.1，请把服务端和客户端升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception: Frame of type 84 must be associated with a stream.'
      - line: 'Http2Exception: Unexpected HTTP/2 frame'
      - line: 'Http2Exception: Frame length: 1 exceeds maximum'
  - id: reasons-core-remote.bind-grpc
    says: {en: 'Nacos cannot listen on one of its gRPC ports', zh: 'Nacos 无法监听某个 gRPC 端口'}
    reason: '^.*Failed to bind to address(?:es \[| )[\da-f.:/ \[\]]{1,80}?:(?<port>\d{4,5})\b'
    trouble:
      severity: critical
      title: {en: 'Nacos cannot listen on its gRPC port {port}', zh: 'Nacos 无法监听 gRPC 端口 {port}'}
      cause: {en: 'Another program uses the port, often a Nacos server that still runs or a second one whose main port is too close. One server uses four ports: main, +1000, +1001 and -1000.', zh: '端口被占用，常见于旧的 Nacos 进程仍在运行，或第二个服务的主端口过近。一个服务端占用四个端口：主端口、+1000、+1001 和 -1000。'}
      remedy: {en: 'See what has the port: ss -lntp | grep {port} (Windows: netstat -ano | findstr {port}). If it is an old Nacos, end it. If Windows shows nothing, it may have reserved the port (netsh interface ipv4 show excludedportrange protocol=tcp): restart the service winnat, or change the main port. Several servers on one host need main ports that differ by 10, such as 8848, 8858, 8868.', zh: '查看占用者：ss -lntp | grep {port}（Windows：netstat -ano | findstr {port}）。若是旧的 Nacos，请结束它。若 Windows 上查不到，端口可能被系统保留（netsh interface ipv4 show excludedportrange protocol=tcp）：重启 winnat 服务或更换主端口。同一主机上的多个服务端主端口应间隔 10，例如 8848、8858、8868。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=1.3.0'}
    samples:
      - line: 'java.io.IOException: Failed to bind to address ::/[0:0:0:0:0:0:0:0]:9848'
        fields: {port: '9848'}
      - line: 'java.io.IOException: Failed to bind to address 0.0.0.0 0.0.0.0:9858'
        fields: {port: '9858'}
      - line: 'java.io.IOException: Failed to bind to address 0.0.0.0/0.0.0.0:9848'
        fields: {port: '9848'}
      - line: 'java.lang.IllegalStateException: Failed to bind to address 0.0.0.0/0.0.0.0:9849'
        fields: {port: '9849'}
      - line: 'Caused by: java.io.IOException: Failed to bind to addresses [0.0.0.0/0.0.0.0:7848]'
        fields: {port: '7848'}
  - id: reasons-core-remote.half-message
    says: {en: 'a connection over gRPC broke off in the middle of a message', zh: 'gRPC 连接在消息中途断开'}
    reason: '^.*Encountered end-of-stream mid-frame'
    trouble:
      severity: notice
      title: {en: 'a connection over gRPC broke off in the middle of a message', zh: 'gRPC 连接在消息中途断开'}
      cause: {en: 'A bug of the gRPC library in 3.1.1 causes this every few minutes. With other versions the other end was killed or a proxy cut the connection. Clients connect again by themselves.', zh: '3.1.1 的 gRPC 库有缺陷，每隔几分钟就会出现该错误。其他版本中则是对端被杀或代理断开了连接。客户端会自动重连。'}
      remedy: {en: 'With Nacos 3.1.1 on either side, upgrade server and client to 3.1.2 or later: its gRPC library has a bug that garbles messages. Otherwise there is nothing to do if it happens now and then. If it happens often, check timeouts of proxies: for port 9848 proxy_timeout of nginx should be 1h or more.', zh: '若任一端是 Nacos 3.1.1，请把服务端和客户端升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。其他版本偶尔出现无需处理；频繁出现时检查代理的超时设置：nginx 对 9848 端口的 proxy_timeout 应不少于 1h。'}
      see: https://github.com/alibaba/nacos/issues/14118
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: INTERNAL: Encountered end-of-stream mid-frame'
  - id: reasons-core-remote.call-over
    says: {en: 'the server wrote to a client that had just gone', zh: '服务端向刚断开的客户端写数据'}
    reason: '^.*IllegalStateException: (?:call already closed|call was half-closed|Stream .{2,40}, no further calls are allowed)'
    trouble:
      severity: info
      title: {en: 'the server wrote to a client that had just gone', zh: '服务端向刚断开的客户端写数据'}
      cause: {en: 'The connection closed in the same moment. The server forgets that client a few seconds later.', zh: '连接恰在此时关闭，服务端几秒后会清除该客户端。'}
      remedy: {en: 'Nothing to do. If there are many such lines, many clients lose their connections at a time: check the network and any proxies in between.', zh: '无需处理。若大量出现，说明许多客户端同时断开，请检查网络和中间代理。'}
      see: https://github.com/alibaba/nacos/issues/13955
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'java.lang.IllegalStateException: call already closed'
      - line: 'java.lang.IllegalStateException: Stream is already completed, no further calls are allowed'
      - line: 'java.lang.IllegalStateException: call was half-closed'
  - id: reasons-core-remote.network-closed
    says: {en: 'a connection over gRPC was closed from outside', zh: 'gRPC 连接被外部关闭'}
    reason: '^.*(?:UNAVAILABLE: Keepalive failed|UNAVAILABLE: Connection closed while performing)'
    trouble:
      severity: warning
      unless: [disturbed, reconnected, unattributed]
      title: {en: 'a connection over gRPC was closed from outside', zh: 'gRPC 连接被外部关闭'}
      cause: {en: 'A proxy has no TCP forwarding for port 9848, a firewall drops idle connections, or the other end was restarted.', zh: '连接被中间设备关闭：代理没有以 TCP 方式转发 9848、防火墙清理空闲连接，或对端重启。'}
      remedy: {en: 'Try without the proxy: server-addr with the address of a Nacos node. In nginx forward 9848 in a "stream" block with proxy_timeout 1h. One such line after a server restart is normal.', zh: '绕过代理测试：server-addr 直接填写 Nacos 节点地址。nginx 用 stream 块转发 9848，并设置 proxy_timeout 1h。服务端重启后出现一次属正常。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Keepalive failed. The connection is likely gone'
      - line: 'UNAVAILABLE: Connection closed while performing'
  - id: reasons-core-remote.message-foreign
    says: {en: 'a message in the format protobuf cannot be read', zh: '无法解析 protobuf 消息'}
    reason: '^.*(?:Invalid protobuf byte sequence|Protocol message contained an invalid tag|While parsing a protocol message, the input ended|Protocol message (?:tag )?had (?:an )?invalid|Protocol message end-group tag did not match)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'a protobuf message cannot be read', zh: '无法解析 protobuf 消息'}
      cause: {en: 'Sender and receiver have different versions of the message format, or the data in data/protocol is damaged. In a custom client the .proto file is too old or too new.', zh: '收发双方的版本不一致，或从 data/protocol 读出的内容已损坏。自编客户端则是 .proto 文件版本不匹配。'}
      remedy: {en: 'Bring all nodes to one version.', zh: '让所有节点使用同一版本。'}
      last-resort: {risk: raft-node, en: 'If only one node still logs this', zh: '若只有一个节点仍报此错'}
    source: {class: 'gRPC, protobuf', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: INTERNAL: Invalid protobuf byte sequence'
      - line: 'com.google.protobuf.InvalidProtocolBufferException: Protocol message contained an invalid tag (zero).'
      - line: 'com.google.protobuf.InvalidProtocolBufferException: While parsing a protocol message, the input ended unexpectedly in the middle of a field.'
      - line: 'Protocol message end-group tag did not match'
      - line: 'Protocol message had invalid'
      - line: 'Protocol message had an invalid'
      - line: 'Protocol message tag had invalid'
  - id: reasons-core-remote.runnable
    says: {en: 'a server failed while it handled a message over gRPC', zh: '服务端处理 gRPC 消息时出错'}
    reason: '^.*Exception while executing runnable io\.grpc\.'
    trouble:
      severity: notice
      wraps: true
      title: {en: '{node} failed while it handled a message over gRPC', zh: '{node} 处理 gRPC 消息时出错'}
      cause: {en: 'The exception in the next lines says why. The client gets no answer to that one request.', zh: '后续几行的异常说明原因。客户端的该次请求没有得到应答。'}
      remedy: {en: 'Check the last "Caused by" below it. If there is none, read the next line.', zh: '查看下方最后一个 Caused by；若没有，则为紧随其后的一行。'}
      unless: [unattributed]
    source: {class: 'gRPC', versions: '>=1.3.0'}
    samples:
      - line: 'SEVERE: Exception while executing runnable io.grpc.internal.ServerImpl$JumpToApplicationThreadServerStreamListener$1HalfClosed@1a2b3c'
  - id: reasons-core-remote.pipeline-tail
    says: {en: 'a connection ended with an error that nobody handled', zh: '连接因未处理的异常结束'}
    reason: '^.*An exceptionCaught\(\) event was fired, and it reached at the tail of the pipeline'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a connection ended with an error that nobody handled', zh: '连接因未处理的异常结束'}
      cause: {en: 'The other end reset the connection. The exception on the next line gives the reason.', zh: '对端重置了连接，下一行的异常说明原因。'}
      remedy: {en: 'Nothing to do if it names "Connection reset by peer" now and then.', zh: '若偶尔出现 Connection reset by peer 则无需处理。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'An exceptionCaught() event was fired, and it reached at the tail of the pipeline. It usually means the last handler in the pipeline did not handle the exception.'
  - id: reasons-core-remote.channel-not-shut
    says: {en: 'a program dropped a gRPC connection without closing it', zh: '程序丢弃了未关闭的 gRPC 连接'}
    reason: '^.*(?:Channel ManagedChannelImpl\{.{0,200} was not shutdown properly|ManagedChannel allocation site)'
    trouble:
      severity: notice
      title: {en: 'a program dropped a gRPC connection without closing it', zh: '程序丢弃了未关闭的 gRPC 连接'}
      cause: {en: 'An application creates a new Nacos client again and again, e.g. for each request. On a server it comes after members changed and does no harm.', zh: '应用中反复创建 Nacos 客户端（例如每次请求都创建）。在服务端则出现于成员变更之后，没有影响。'}
      remedy: {en: 'In the application create one NamingService or ConfigService, keep it, and call shutDown() at the end.', zh: '应用中只创建一个 NamingService 或 ConfigService 并复用，结束时调用 shutDown()。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: '*~*~*~ Previous channel ManagedChannelImpl{logId=5, target=10.0.0.5:9848} was garbage collected without being shut down! ~*~*~* java.lang.RuntimeException: ManagedChannel allocation site'
      - line: '*~*~*~ Channel ManagedChannelImpl{logId=5, target=10.0.0.5:7848} was not shutdown properly!!! ~*~*~*'
  - id: reasons-core-remote.no-handler
    says: {en: 'the server does not know a kind of request that the client sends', zh: '服务端不支持客户端发送的某类请求'}
    reason: '^.*(?:RequestHandler Not Found|No handler for request type : ?\w|Unknown payload type\W{0,8}$)'
    trouble:
      severity: warning
      title: {en: 'the server does not know a kind of request that the client sends', zh: '服务端不支持客户端发送的某类请求'}
      cause: {en: 'The client is newer than the server and uses a newer feature: distributed locks, MCP and agents of 3.x, or fuzzy watches. A server started with -f config or -f naming also lacks the requests of the other module.', zh: '客户端版本高于服务端，使用了后来才有的功能：3.x 的分布式锁、MCP、智能体或模糊订阅。以 -f config 或 -f naming 启动的服务端也缺少另一半功能。'}
      remedy: {en: 'Update the server to at least the version of the client, or do not use that function. Check that the server runs without -f.', zh: '把服务端升级到不低于客户端的版本，或不使用该功能；并确认服务端启动时没有 -f 参数。'}
    source: {class: 'GrpcRequestAcceptor', versions: '>=2.0.0'}
    samples:
      - line: 'Unknown payload type'
      - line: 'errCode: 302, errMsg: RequestHandler Not Found'
      - line: 'com.alibaba.nacos.api.exception.NacosException: RequestHandler Not Found'
      - line: '2026-03-01 10:00:00,123 WARN [grpc] No handler for request type : LockOperationRequest :'
  - id: reasons-core-remote.starting
    says: {en: 'the server is still starting and takes no requests yet', zh: '服务端仍在启动，暂不接收请求'}
    reason: '^.*[Ss]erver is starting, ?please try later'
    trouble:
      severity: warning
      unless: [starting, reconnected]
      title: {en: 'the server is still starting and accepts no requests yet', zh: '服务端仍在启动，暂不接收请求'}
      cause: {en: 'Port 9848 opens before Nacos has read its data. Clients try again by themselves.', zh: '9848 端口在 Nacos 读取数据之前就已打开。客户端会自动重试。'}
      remedy: {en: 'Wait two minutes. If the server keeps printing "Nacos is starting...", read logs/nacos.log and logs/alipay-jraft.log: often raft finds no leader or the database does not answer.', zh: '等待两分钟。若服务端一直输出 Nacos is starting...，查看 logs/nacos.log 和 logs/alipay-jraft.log，常因 raft 没有 leader 或数据库无响应。'}
    source: {class: 'GrpcRequestAcceptor', versions: '>=2.0.0'}
    samples:
      - line: 'errCode: 300, errMsg: Server is starting,please try later.'
      - line: 'com.alibaba.nacos.api.exception.NacosException: Server is starting,please try later.'
  - id: reasons-core-remote.source-forbidden
    says: {en: 'a request for nodes came in at the port for applications', zh: '节点间请求到达了供应用使用的端口'}
    reason: '^.*invoke (?<name>\w{3,80}) from (?:\w{2,20}) is forbidden'
    trouble:
      severity: warning
      title: {en: 'a request for nodes ({name}) came in at the port for applications', zh: '节点间请求 {name} 到达了供应用使用的端口'}
      cause: {en: 'Nodes must send such requests to port 9849. A port mapping sends 9849 to 9848, or another program calls functions that are only for nodes.', zh: '节点间应使用 9849 端口。端口映射把 9849 指向了 9848，或外部程序在尝试不对其开放的功能。'}
      remedy: {en: 'In Docker and proxies map 9849 to 9849, not to 9848. If the sender is not a Nacos node, close ports 9848 and 9849 to it.', zh: 'Docker 和代理中应把 9849 映射到 9849，而不是 9848。若发送方不是 Nacos 节点，请对其关闭 9848 和 9849 端口。'}
    source: {class: 'BaseGrpcServer', versions: '>=2.5.0'}
    samples:
      - line: 'errCode: 502, errMsg:  invoke DistroDataRequest from sdk is forbidden'
        fields: {name: 'DistroDataRequest'}
  - id: reasons-core-remote.old-limit
    says: {en: 'a node takes no more connections because of a limit in a file', zh: '受文件中的限制，节点不再接收连接'}
    reason: '^.*Connection register fail,reason: ?server is over limited'
    trouble:
      severity: warning
      title: {en: '{node} accepts no more connections because of a limit in a file', zh: '受文件中的限制，{node} 不再接收连接'}
      cause: {en: 'data/loader/limitRule on the server holds a countLimit that is reached. Tests of the source code leave a limit of 1 there.', zh: '服务端的 data/loader/limitRule 中的 countLimit 已达到上限。运行源码中的测试会留下值为 1 的限制。'}
      remedy: {en: 'Raise countLimit in data/loader/limitRule on all nodes (-1: no limit). It works without a restart.', zh: '调大所有节点 data/loader/limitRule 中的 countLimit（-1 表示不限制），无需重启。'}
      see: https://github.com/alibaba/nacos/issues/10186
    source: {class: 'ConnectionManager', versions: '2.0.0–2.1.2'}
    samples:
      - line: '2026-03-01 10:00:00,123 WARN [1750000000000_10.0.0.9_51234]Connection register fail,reason: server is over limited.'
  - id: reasons-core-remote.key-form
    says: {en: 'the private key for TLS has a format that Nacos cannot read', zh: 'TLS 私钥格式无法识别'}
    reason: '^.*(?:could not find a PKCS #8 private key|not contain valid private key|Neither RSA, DSA nor EC worked|algid parse error, not a sequence)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the private key for TLS has a format that Nacos cannot read', zh: 'TLS 私钥格式无法识别'}
      cause: {en: 'Netty needs PKCS #8: the file begins with BEGIN PRIVATE KEY, not with BEGIN RSA PRIVATE KEY.', zh: 'Netty 需要 PKCS #8 格式：文件以 BEGIN PRIVATE KEY 开头，而不是 BEGIN RSA PRIVATE KEY。'}
      remedy: {en: 'Convert it: openssl pkcs8 -topk8 -nocrypt -in server.key -out server.pk8 and set nacos.remote.server.rpc.tls.certPrivateKey to the new file, written as file:/home/nacos/conf/server.pk8.', zh: '转换格式：openssl pkcs8 -topk8 -nocrypt -in server.key -out server.pk8，并把 nacos.remote.server.rpc.tls.certPrivateKey 指向新文件，写作 file:/home/nacos/conf/server.pk8。'}
    source: {class: 'Netty, DefaultTlsContextBuilder', versions: '>=2.2.1'}
    samples:
      - line: 'java.security.KeyException: could not find a PKCS #8 private key in input stream (see https://netty.io/wiki/sslcontextbuilder-and-private-key.html for more information)'
      - line: 'java.lang.IllegalArgumentException: Input stream does not contain valid private key.'
      - line: 'java.lang.IllegalArgumentException: File does not contain valid private key: /home/nacos/conf/server.key'
      - line: 'algid parse error, not a sequence'
      - line: 'Neither RSA, DSA nor EC worked'
  - id: reasons-core-remote.certificate-form
    says: {en: 'a certificate file for TLS cannot be read', zh: 'TLS 证书文件无法读取'}
    reason: '^.*not contain valid certificates'
    trouble:
      severity: critical
      title: {en: 'a certificate file for TLS cannot be read', zh: 'TLS 证书文件无法读取'}
      cause: {en: 'The file is empty, binary (DER or PKCS #12), or the paths of key and certificate are swapped.', zh: '文件为空、是二进制格式（DER 或 PKCS #12），或私钥与证书的路径写反。'}
      remedy: {en: 'The file has to begin with BEGIN CERTIFICATE. Convert: openssl x509 -inform der -in server.cer -out server.crt', zh: '文件必须以 BEGIN CERTIFICATE 开头。转换：openssl x509 -inform der -in server.cer -out server.crt'}
    source: {class: 'Netty, DefaultTlsContextBuilder', versions: '>=2.2.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Input stream does not contain valid certificates.'
      - line: 'java.lang.IllegalArgumentException: Input stream not contain valid certificates.'
  - id: reasons-core-remote.tls-file-missing
    says: {en: 'Nacos cannot open a file that a TLS setting names', zh: '无法打开 TLS 配置指定的文件'}
    reason: '^.*errMsg: (?<name>certChainFile|certPrivateKey|trustCollectionCertFile|trustCollectionChainPath) load fail'
    trouble:
      severity: critical
      title: {en: 'Nacos cannot open the file that the TLS setting {name} names', zh: '无法打开 TLS 配置 {name} 指定的文件'}
      cause: {en: 'A path without file: in front is looked up in the class path. Or the path is wrong, or the user of Nacos may not read the file.', zh: '不带 file: 前缀的路径会在类路径中查找。也可能是路径错误，或运行 Nacos 的用户无权读取。'}
      remedy: {en: 'Write the whole path, e.g. nacos.remote.server.rpc.tls.{name}=file:/home/nacos/conf/server.crt, and try "ls -l" on it as the user of Nacos.', zh: '填写完整路径，例如 nacos.remote.server.rpc.tls.{name}=file:/home/nacos/conf/server.crt，并以运行 Nacos 的用户执行 ls -l 验证。'}
    source: {class: 'DefaultTlsContextBuilder', versions: '>=2.2.1'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 500, errMsg: certChainFile load fail'
        fields: {name: 'certChainFile'}
      - line: 'errMsg: trustCollectionChainPath load fail'
        fields: {name: 'trustCollectionChainPath'}
      - line: 'errMsg: trustCollectionCertFile load fail'
        fields: {name: 'trustCollectionCertFile'}
      - line: 'errMsg: certPrivateKey load fail'
        fields: {name: 'certPrivateKey'}
  - id: reasons-core-remote.tls-no-alpn
    says: {en: 'this Java or system cannot do TLS for gRPC', zh: '当前 Java 或系统不支持 gRPC 所需的 TLS'}
    reason: '^.*(?:Could not find TLS ALPN provider|ALPN is not supported|Jetty (?:ALPN|NPN)/ALPN has not been properly configured)'
    trouble:
      severity: critical
      title: {en: 'this Java or system cannot do TLS for gRPC', zh: '当前 Java 或系统不支持 gRPC 所需的 TLS'}
      cause: {en: 'Java 8 before update 252 lacks a part of TLS, and the library that would help does not run on this system (Alpine, old processors).', zh: 'Java 8u252 以前缺少 TLS 的某项功能，而替代库无法在当前系统（Alpine、较旧处理器）上运行。'}
      remedy: {en: 'Use Java 8u252 or later, preferably 17.', zh: '使用 Java 8u252 及以后版本，推荐 17。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Could not find TLS ALPN provider; no working netty-tcnative, Conscrypt, or Jetty NPN/ALPN available'
      - line: 'ALPN is not supported'
      - line: 'Jetty NPN/ALPN has not been properly configured'
      - line: 'Jetty ALPN/ALPN has not been properly configured'
  - id: reasons-core-remote.client-certificate
    says: {en: 'the server wants a certificate from the client and gets none', zh: '服务端要求客户端证书，但客户端没有提供'}
    reason: '^.*(?:Empty client certificate chain|peer did not return a certificate|bad_certificate|certificate_required|PEER_DID_NOT_RETURN_A_CERTIFICATE|null cert chain)'
    trouble:
      severity: warning
      title: {en: 'the server wants a certificate from the client and gets none', zh: '服务端要求客户端证书，但客户端没有提供'}
      cause: {en: 'Mutual TLS is on at the server and not set up in the client.', zh: '服务端开启了双向 TLS，而客户端没有配置。'}
      remedy: {en: 'In the client set nacos.remote.client.rpc.tls.mutualAuth=true, certChainFile and certPrivateKey.', zh: '客户端设置 nacos.remote.client.rpc.tls.mutualAuth=true、certChainFile 和 certPrivateKey。'}
      last-resort: {risk: security, en: 'set nacos.remote.server.rpc.tls.mutualAuthEnable=false on the server and restart; it then accepts clients without a certificate.', zh: '在服务端设置 nacos.remote.server.rpc.tls.mutualAuthEnable=false 并重启，此后没有证书的客户端也能连接。'}
    source: {class: 'JSSE, Netty', versions: '>=2.2.1'}
    samples:
      - line: 'javax.net.ssl.SSLHandshakeException: Empty client certificate chain'
      - line: 'javax.net.ssl.SSLHandshakeException: null cert chain'
      - line: 'PEER_DID_NOT_RETURN_A_CERTIFICATE'
      - line: 'certificate_required'
      - line: 'bad_certificate'
      - line: 'peer did not return a certificate'
  - id: reasons-core-remote.address-conflict
    says: {en: 'a node got two requests with the same number for one client', zh: '节点对同一客户端产生了重复的请求编号'}
    reason: '^.*request id conflic?t'
    trouble:
      severity: warning
      title: {en: '{node} got two requests with the same id for one client', zh: '{node} 对同一客户端产生了重复的请求编号'}
      cause: {en: 'This happens when a proxy puts several clients onto one connection, as Envoy and Istio do.', zh: '出现于代理把多个客户端合并到一个连接时，例如 Envoy 和 Istio。'}
      remedy: {en: 'Let the gRPC port bypass the proxy: traffic.sidecar.istio.io/excludeOutboundPorts: "9848". In nginx forward it in a "stream" block.', zh: '让 gRPC 端口绕过代理：traffic.sidecar.istio.io/excludeOutboundPorts: "9848"。nginx 用 stream 块转发。'}
      see: https://github.com/alibaba/nacos/issues/12329
    source: {class: 'RpcAckCallbackSynchronizer', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: request id conflict'
  - id: reasons-core-remote.stream-refused
    says: {en: 'a proxy or server broke off a request over gRPC', zh: '代理或服务端中断了 gRPC 请求'}
    reason: '^.*(?:Maximum active streams violated|RESOURCE_EXHAUSTED: Bandwidth exhausted|HTTP/2 error code: FLOW_CONTROL_ERROR)'
    trouble:
      severity: warning
      title: {en: 'a proxy or server broke off a request over gRPC', zh: '代理或服务端中断了 gRPC 请求'}
      cause: {en: 'Something between client and Nacos changes or limits HTTP/2: a gateway, a mesh or a load balancer of layer 7.', zh: '客户端与 Nacos 之间有设备修改或限制了 HTTP/2：网关、服务网格或七层负载均衡。'}
      remedy: {en: 'Connect to a Nacos node directly to compare. Then forward port 9848 as plain TCP (layer 4).', zh: '先直连 Nacos 节点进行对比，然后把 9848 端口改为四层 TCP 转发。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception$StreamException: Maximum active streams violated for this endpoint.'
      - line: 'HTTP/2 error code: FLOW_CONTROL_ERROR'
      - line: 'RESOURCE_EXHAUSTED: Bandwidth exhausted'
  - id: reasons-core-remote.field-unknown
    says: {en: 'a message has a field that this version of Nacos does not know', zh: '消息中含有当前 Nacos 版本不认识的字段'}
    reason: '^.*Unrecognized field \"(?<name>[^"]{1,80})\" \(class com\.alibaba\.nacos\.(?:[\w.$]{1,160})\)'
    trouble:
      severity: warning
      title: {en: 'a message has the field {name}, which this version of Nacos does not know', zh: '消息中含有当前 Nacos 版本不认识的字段 {name}'}
      cause: {en: 'The sender is newer than the receiver.', zh: '发送方版本高于接收方。'}
      remedy: {en: 'Use similar versions on servers and clients, and finish an upgrade that has stopped half-way.', zh: '让服务端与客户端版本接近，并完成尚未结束的升级。'}
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException: Unrecognized field "grpcReportEnabled" (class com.alibaba.nacos.core.cluster.Member), not marked as ignorable'
        fields: {name: 'grpcReportEnabled'}
  - id: reasons-core-remote.changed-meanwhile
    says: {en: 'the data changed while Nacos was writing them out', zh: 'Nacos 输出数据时内容正好发生变化'}
    reason: '^.*\(was java\.util\.ConcurrentModificationException\)'
    trouble:
      severity: info
      title: {en: 'the data changed while Nacos was writing them out', zh: 'Nacos 输出数据时内容正好发生变化'}
      cause: {en: 'A node reported itself while its own entry was being updated. The next report, two seconds later, goes through.', zh: '节点上报自身信息时，该信息恰好在更新。两秒后的下一次上报会成功。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
      unless: [unattributed]
    source: {class: 'Jackson', versions: '2.0.x'}
    samples:
      - line: 'caused: errCode: 100, errMsg: Nacos serialize for class [com.alibaba.nacos.core.cluster.Member] failed.  ;caused: (was java.util.ConcurrentModificationException) (through reference chain: com.alibaba.nacos.core.cluster.Member["extendInfo"]);'
  - id: reasons-core-remote.serialise-not
    says: {en: 'Nacos could not turn an object into JSON', zh: 'Nacos 无法把对象转换为 JSON'}
    reason: '^.*Nacos serialize for class \[(?<name>[\w.$<>, ]{1,200})\] failed'
    trouble:
      severity: notice
      title: {en: 'Nacos could not turn {name} into JSON', zh: 'Nacos 无法把 {name} 转换为 JSON'}
      cause: {en: 'In an application another version of jackson is in the class path. Clients of 1.3 and 1.4 also write it after a login that was refused.', zh: '应用的类路径中有其他版本的 jackson。1.3 和 1.4 客户端在登录被拒绝后也会输出该行。'}
      remedy: {en: 'First check the password and the user name. Then look at "mvn dependency:tree | grep jackson": core, databind and annotations need the same version.', zh: '先检查用户名和密码，再用 mvn dependency:tree | grep jackson 确认 core、databind 和 annotations 版本一致。'}
      see: https://github.com/alibaba/nacos/issues/3695
    source: {class: 'JacksonUtils, NacosSerializationException', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosSerializationException: errCode: 100, errMsg: Nacos serialize for class [com.alibaba.nacos.common.http.HttpRestResult] failed.'
        fields: {name: 'com.alibaba.nacos.common.http.HttpRestResult'}
  - id: reasons-core-remote.not-serializable
    says: {en: 'a mistake of version 2.1.1 keeps a raft group from saving its data', zh: '2.1.1 的缺陷使 raft 组无法保存数据'}
    reason: '^.*Serialized class com\.alibaba\.nacos\.(?<name>[\w.$]{1,160}) must implement java\.io\.Serializable'
    trouble:
      severity: critical
      title: {en: 'a bug in version 2.1.1 keeps a raft group from saving its data', zh: '2.1.1 的缺陷使 raft 组无法保存数据'}
      cause: {en: 'The raft log grows, and after some time the group stops on this node.', zh: 'raft 日志不断增长，一段时间后该组在本节点停止工作。'}
      remedy: {en: 'Update all nodes to 2.1.2 or later, one after the other.', zh: '逐个把所有节点升级到 2.1.2 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/8931
      fixed: 2.1.2
    source: {class: 'HessianSerializer', versions: '2.1.1'}
    samples:
      - line: 'java.lang.RuntimeException: Serialized class com.alibaba.nacos.naming.core.v2.pojo.BatchInstanceData must implement java.io.Serializable'
        fields: {name: 'naming.core.v2.pojo.BatchInstanceData'}
  - id: reasons-core-remote.get-on-grpc
    says: {en: 'a health check or browser sends ordinary HTTP requests to a gRPC port', zh: '健康检查或浏览器向 gRPC 端口发送普通 HTTP 请求'}
    reason: '^.*(?:NettyServerStream\$TransportState\.tag\(\)|Exception in on(?:Data|Headers)Read\(\))'
    trouble:
      severity: notice
      title: {en: 'the gRPC port of {node} could not read a request, usually ordinary HTTP from a health check or browser', zh: '{node} 的 gRPC 端口无法解析请求，通常是健康检查或浏览器发来的普通 HTTP 请求'}
      cause: {en: 'Older versions of gRPC write an exception for each of them. The server continues.', zh: '旧版 gRPC 会为每次请求输出异常，服务端继续运行。'}
      remedy: {en: 'Change the health check of the load balancer on 9848 and 9849 to plain TCP.', zh: '把负载均衡对 9848、9849 的健康检查改为 TCP。'}
      unless: [unattributed]
      see: https://github.com/grpc/grpc-java/issues/10364
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "io.grpc.netty.shaded.io.grpc.netty.NettyServerStream$TransportState.tag()" because "stream" is null'
      - line: 'WARNING: Exception in onHeadersRead()'
      - line: 'Exception in onDataRead()'
  - id: reasons-core-remote.http-status
    says: {en: 'a proxy in front of a gRPC port answers with an HTTP status', zh: 'gRPC 端口前的代理返回了 HTTP 状态'}
    reason: '^.*(?:UNAUTHENTICATED|PERMISSION_DENIED|INTERNAL|UNKNOWN): HTTP status code (?<status>[1-5]\d\d)\b'
    trouble:
      severity: warning
      unless: [reconnected, unattributed]
      title: {en: 'a proxy in front of the gRPC port answers with HTTP status {status}', zh: 'gRPC 端口前的代理返回了 HTTP 状态 {status}'}
      cause: {en: 'The request never reached Nacos. 401 and 403: the proxy wants its own login. 400: it does not forward HTTP/2.', zh: '请求没有到达 Nacos。401、403 表示代理自身要求登录，400 表示代理没有转发 HTTP/2。'}
      remedy: {en: 'Forward port 9848 (main port + 1000) as plain TCP, in nginx by a "stream" block, and without a login at the proxy.', zh: '以 TCP 方式转发 9848 端口（主端口 +1000），nginx 使用 stream 块，并取消代理上的登录要求。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAUTHENTICATED: HTTP status code 401'
        fields: {status: '401'}
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: INTERNAL: HTTP status code 400'
        fields: {status: '400'}
      - line: 'UNKNOWN: HTTP status code 500'
        fields: {status: '500'}
      - line: 'PERMISSION_DENIED: HTTP status code 500'
        fields: {status: '500'}
  - id: reasons-core-remote.goaway
    says: {en: 'the other end or a proxy closed a connection over gRPC on purpose', zh: '对端或代理主动关闭了 gRPC 连接'}
    reason: '^.*(?:UNAVAILABLE: GOAWAY|GOAWAY shut down transport|Received unexpected EOS on|UNKNOWN: channel closed)'
    trouble:
      severity: notice
      unless: [disturbed, reconnected]
      title: {en: 'the other end or a proxy closed a connection over gRPC on purpose', zh: '对端或代理主动关闭了 gRPC 连接'}
      cause: {en: 'The server was restarted, or a proxy ends connections after a set time. Clients connect again by themselves.', zh: '服务端重启，或代理在固定时间后关闭连接。客户端会自动重连。'}
      remedy: {en: 'Nothing to do after a restart. If it happens at regular intervals, raise the maximum connection age at the proxy or load balancer.', zh: '重启后出现无需处理。若定期出现，调大代理或负载均衡的连接最长存活时间。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: GOAWAY received'
      - line: 'io.grpc.StatusRuntimeException: UNKNOWN: channel closed'
      - line: 'Received unexpected EOS on'
      - line: 'GOAWAY shut down transport'
  - id: reasons-core-remote.panic
    says: {en: 'gRPC met an error inside of the program, and this line does not say which', zh: 'gRPC 在程序内部遇到错误，但该行没有说明原因'}
    reason: '^.*INTERNAL: Panic! This is a bug'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'gRPC had an internal error, and this line does not say which', zh: 'gRPC 在程序内部遇到错误，但该行没有说明原因'}
      cause: {en: 'Two versions of gRPC or Guava are in the class path, or memory ran out.', zh: '类路径中存在两个版本的 gRPC 或 Guava，或内存不足。'}
      remedy: {en: 'The last "Caused by" below says which. For NoSuchMethodError look at "mvn dependency:tree | grep -e grpc -e guava".', zh: '下方最后一个 Caused by 说明原因。若为 NoSuchMethodError，用 mvn dependency:tree | grep -e grpc -e guava 检查依赖。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: INTERNAL: Panic! This is a bug!'
  - id: reasons-core-remote.no-event-loop
    says: {en: 'the system gives this program no more files or threads for connections', zh: '系统不允许该程序再创建用于连接的文件或线程'}
    reason: '^.*(?:failed to create a child event loop|failed to open a new selector|Unable to create Channel from class)'
    trouble:
      severity: critical
      title: {en: 'the system gives this program no more files or threads for connections', zh: '系统不允许该程序再创建用于连接的文件或线程'}
      cause: {en: 'Its limit of open files is reached, or in an application Nacos clients are created again and again and never closed.', zh: '打开文件数达到上限，或应用反复创建 Nacos 客户端而从不关闭。'}
      remedy: {en: 'Compare "ls /proc/PID/fd | wc -l" with "ulimit -n" and raise the limit. If the number grows all the time, create the client once and keep it.', zh: '比较 ls /proc/PID/fd | wc -l 与 ulimit -n，并调大限制。若数量持续增长，请只创建一次客户端并复用。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: failed to create a child event loop'
      - line: 'io.netty.channel.ChannelException: failed to open a new selector'
      - line: 'Unable to create Channel from class'
  - id: reasons-core-remote.pod-name
    says: {en: 'the name of a pod cannot be resolved', zh: '无法解析 Pod 域名'}
    reason: '^.*(?:Unable to resolve host |UnknownHostException: )(?<name>[a-z][a-z\d-]{0,60}-\d{1,3}\.[\w.-]{1,130}\.svc\.[\w.-]{1,60}+)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the pod name {name} cannot be resolved', zh: '无法解析 Pod 域名 {name}'}
      cause: {en: 'Kubernetes publishes the name of a pod only when the pod is ready, and only below the headless service that its StatefulSet names.', zh: 'Kubernetes 只在 Pod 就绪后才发布其域名，且只发布在 StatefulSet 指定的 headless service 之下。'}
      remedy: {en: 'Set publishNotReadyAddresses: true on the headless service, and check that this pod runs. Then compare the name with serviceName of the StatefulSet, the namespace and the domain of the cluster. Test it in a pod with getent hosts; if no name resolves, check CoreDNS.', zh: '为 headless service 设置 publishNotReadyAddresses: true，并确认该 Pod 在运行。再将该域名与 StatefulSet 的 serviceName、命名空间和集群域名核对。在 Pod 内用 getent hosts 测试；若所有域名都无法解析，检查 CoreDNS。'}
    source: {class: 'gRPC, JVM', versions: 'all'}
    samples:
      - line: 'UNAVAILABLE: Unable to resolve host reg-1.reg-hs.shop.svc.cluster.local'
        fields: {name: 'reg-1.reg-hs.shop.svc.cluster.local'}
      - line: 'java.net.UnknownHostException: reg-0.reg-hs.shop.svc.cluster.local'
        fields: {name: 'reg-0.reg-hs.shop.svc.cluster.local'}
  - id: reasons-core-remote.resolve-host
    says: {en: 'a host name cannot be resolved', zh: '无法解析主机名'}
    reason: '^.*Unable to resolve host (?<name>[\w.-]{1,200})'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the name {name} cannot be resolved', zh: '无法解析主机名 {name}'}
      cause: {en: 'DNS does not know it, or in Docker that container does not run or is in another network.', zh: 'DNS 中没有该名称；Docker 中可能是该容器未运行或不在同一网络。'}
      remedy: {en: 'Try on the same host or in the same container: getent hosts {name}. Write the IP address instead, or add the name to /etc/hosts.', zh: '在同一主机或容器中执行 getent hosts {name}。可改用 IP，或在 /etc/hosts 中添加该名称。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Unable to resolve host nacos-1'
        fields: {name: 'nacos-1'}
  - id: reasons-core-remote.header-list
    says: {en: 'a request over gRPC has too large headers', zh: 'gRPC 请求头过大'}
    reason: '^.*Header size exceeded max allowed size \((?<size>\d{1,9})\)'
    trouble:
      severity: notice
      title: {en: 'a request over gRPC has more than {size} bytes of headers', zh: 'gRPC 请求头超过 {size} 字节'}
      cause: {en: 'Something other than a Nacos client sent it, or a proxy or agent adds long headers (tokens, tracing).', zh: '发送方不是 Nacos 客户端，或代理、探针附加了过长的请求头（令牌、链路追踪）。'}
      remedy: {en: 'Let port 9848 bypass that proxy or agent.', zh: '让 9848 端口绕过该代理或探针。'}
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.netty.handler.codec.http2.Http2Exception$HeaderListSizeException: Header size exceeded max allowed size (8192)'
        fields: {size: '8192'}
  - id: reasons-core-remote.closed-in-setup
    says: {en: 'the gRPC port answers, but the connection is closed while it is set up', zh: 'gRPC 端口可达，但连接在建立过程中被关闭'}
    reason: '^.*Connection clos(?:ing|ed) while performing protocol negotiation'
    trouble:
      severity: warning
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the gRPC port answers, but the connection is closed while it is set up', zh: 'gRPC 端口可达，但连接在建立过程中被关闭'}
      cause: {en: 'Only one side uses TLS, a proxy does not pass HTTP/2 through, or the client is a GraalVM native image that lacks metadata for Netty.', zh: '只有一方启用了 TLS，代理没有透传 HTTP/2，或客户端是缺少 Netty 元数据的 GraalVM 原生镜像。'}
      remedy: {en: 'Connect to a node directly, with the same TLS setting on both sides. A proxy has to forward the gRPC port as plain TCP. If the client is a native image, try the same program on a JVM.', zh: '直连某个节点，并让双方的 TLS 设置一致。代理须以纯 TCP 转发 gRPC 端口。若客户端是原生镜像，请先在 JVM 上运行同一程序验证。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'UNAVAILABLE: Connection closed while performing protocol negotiation'
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Connection closing while performing protocol negotiation for [NettyClientHandler#0]'
