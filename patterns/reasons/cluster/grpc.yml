# gRPC and Netty errors on a server's connections.
patterns:
  - id: reasons-about-clients.login-at-grpc
    says: {en: 'a form was sent to a port that does not take forms, such as the gRPC port of Nacos', zh: '表单被发往不接受表单的端口，例如 Nacos 的 gRPC 端口'}
    reason: '^.*Content-Type ''?application/x-www-form-urlencoded''? is not supported'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a form was sent to a port that does not take forms, such as the gRPC port of Nacos', zh: '表单被发往不接受表单的端口，例如 Nacos 的 gRPC 端口'}
      cause: {en: 'Port 9848 speaks gRPC and does not accept forms. A proxy sends everything there, or the address of the server has that port. The password is not the problem.', zh: '9848 端口只支持 gRPC，不接受表单。可能是代理把所有请求都转到该端口，或服务端地址写成了该端口。与密码无关。'}
      remedy: {en: 'If it is the login of a Nacos client, write the address with port 8848; let a proxy forward /nacos/ to 8848, and its own port + 1000 as plain TCP to 9848. If it is a request to your application, send JSON with Content-Type: application/json.', zh: '若是 Nacos 客户端的登录请求，地址应使用 8848 端口；代理应把 /nacos/ 转发到 8848，把自身端口 + 1000 以 TCP 转发到 9848。若是发往应用的请求，请以 Content-Type: application/json 发送 JSON。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-csharp/issues/339
    source: {class: 'GrpcServer', versions: '>=2.0.0'}
    samples:
      - line: 'login failed: Content-Type ''application/x-www-form-urlencoded'' is not supported'
      - line: 'Content-Type application/x-www-form-urlencoded is not supported'
  - id: reasons-core-remote.preface-tls
    before: [reasons-core-remote.preface-other]
    says: {en: 'a client speaks TLS to a gRPC port that expects plain text', zh: '客户端以 TLS 访问明文的 gRPC 端口'}
    reason: '^.*HTTP/2 client preface string missing or corrupt\. Hex dump for received bytes: 1603'
    trouble:
      severity: warning
      title: {en: 'a client speaks TLS to the gRPC port of {node}, which expects plain text', zh: '客户端以 TLS 访问 {node} 的 gRPC 端口，而该端口为明文'}
      cause: {en: 'TLS is on in the client, or a proxy in front encrypts, and on the server it is off. Scanners cause the same line.', zh: '客户端开启了 TLS 或前置代理做了加密，而服务端没有开启。端口扫描也会产生该行。'}
      remedy: {en: 'Switch TLS on at both ends or at none: {setting:remote.server.rpc.tls.enableTls} on the server, {setting:remote.client.rpc.tls.enable} in the client. If no client has trouble, it was a scanner.', zh: '两端同时开启或同时关闭 TLS：服务端 {setting:remote.server.rpc.tls.enableTls}，客户端 {setting:remote.client.rpc.tls.enable}。若客户端均正常，则是端口扫描。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception: HTTP/2 client preface string missing or corrupt. Hex dump for received bytes: 16030100'
  - id: reasons-core-remote.preface-http
    before: [reasons-core-remote.preface-other]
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
      remedy: {en: 'A health check on 9848 should only open the port (TCP) and send nothing. Do not open this port to the internet.', zh: '对 9848 的健康检查应只建立 TCP 连接而不发送内容。不要把该端口暴露到公网。'}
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
      remedy: {en: 'In nginx forward 9848 in a "stream" block (plain TCP), not with proxy_pass to http://. If all clients work, ignore it. Upgrade a client {if <3.1.2}or server {/}of 3.1.1 to 3.1.2 or later: its gRPC library has a bug that garbles messages.', zh: 'nginx 用 stream 块（TCP）转发 9848，不要用 proxy_pass http://。若客户端均正常可忽略。请把 3.1.1 的客户端{if <3.1.2}或服务端{/}升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。'}
      unless: [unattributed]
    source: {class: 'gRPC, Netty', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception: Frame of type 84 must be associated with a stream.'
      - line: 'Http2Exception: Unexpected HTTP/2 frame'
      - line: 'Http2Exception: Frame length: 1 exceeds maximum'
  - id: reasons-core-remote.bind-grpc
    before: [reasons-operating.port-taken]
    says: {en: 'Nacos cannot listen on one of its gRPC ports', zh: 'Nacos 无法监听某个 gRPC 端口'}
    reason: '^.*Failed to bind to address(?:es \[| )[\da-f.:/ \[\]]{1,80}?:(?<port>\d{4,5})\b'
    trouble:
      severity: critical
      topics: [nacos]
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
      remedy: {en: 'Upgrade a client {if <3.1.2}or server {/}of 3.1.1 to 3.1.2 or later: its gRPC library has a bug that garbles messages. Otherwise there is nothing to do if it happens now and then. If it happens often, check timeouts of proxies: for port 9848 proxy_timeout of nginx should be 1h or more.', zh: '请把 3.1.1 的客户端{if <3.1.2}或服务端{/}升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。其他版本偶尔出现无需处理；频繁出现时检查代理的超时设置：nginx 对 9848 端口的 proxy_timeout 应不少于 1h。'}
      see: https://github.com/alibaba/nacos/issues/14118
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: INTERNAL: Encountered end-of-stream mid-frame'
  - id: reasons-core-remote.call-over
    says: {en: 'the server wrote to a client that had just gone', zh: '服务端向刚断开的客户端写数据'}
    reason: '^.*(?:IllegalStateException: |, reason=)(?:call already closed|call was half-closed|Stream .{2,40}, no further calls are allowed)'
    trouble:
      severity: info
      title: {en: 'the server wrote to a client that had just gone', zh: '服务端向刚断开的客户端写数据'}
      cause: {en: 'The connection closed in the same moment. The server forgets that client a few seconds later.', zh: '连接恰在此时关闭，服务端几秒后会清除该客户端。'}
      remedy: {en: 'If there are many such lines, many clients lose their connections at a time: check the network and any proxies in between.', zh: '若大量出现，说明许多客户端同时断开，请检查网络和中间代理。'}
      see: https://github.com/alibaba/nacos/issues/13955
    source: {class: 'gRPC', versions: '>=2.0.0', basis: log}
    samples:
      - line: '[PUSH-FAIL] 3ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=4}, reason=call already closed, target=10.1.1.9'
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
      - line: 'UNAVAILABLE: Connection closed while performing protocol negotiation'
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
    before: [reasons-core-remote.pipeline-tail]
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
    before: [reasons-core-remote.panic]
    says: {en: 'a connection ended with an error that nobody handled', zh: '连接因未处理的异常结束'}
    reason: '^.*An exceptionCaught\(\) event was fired, and it reached at the tail of the pipeline'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'a connection ended with an error that nobody handled', zh: '连接因未处理的异常结束'}
      cause: {en: 'The other end reset the connection. The exception on the next line gives the reason.', zh: '对端重置了连接，下一行的异常说明原因。'}
      remedy: {en: 'Read the exception in the line: "Connection reset by peer" now and then only means that a client went away.', zh: '请查看该行中的异常：偶尔出现 Connection reset by peer 只表示有客户端断开。'}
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
      remedy: {en: 'Wait two minutes. If the server keeps printing "Nacos is starting...", read logs/nacos.log and logs/alipay-jraft.log: often raft finds no leader or the database does not answer.', zh: '等待两分钟。若服务端一直输出 Nacos is starting...，查看 logs/nacos.log 和 logs/alipay-jraft.log，常因 Raft 没有 Leader 或数据库无响应。'}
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
      topics: [nacos]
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
      topics: [nacos]
      title: {en: 'Nacos cannot open the file that the TLS setting {name} names', zh: '无法打开 TLS 配置 {name} 指定的文件'}
      cause: {en: 'A path without file: in front is looked up in the class path. Or the path is wrong, or the user of Nacos may not read the file.', zh: '不带 file: 前缀的路径会在类路径中查找。也可能是路径错误，或运行 Nacos 的用户无权读取。'}
      remedy: {en: 'Write the whole path, e.g. {setting:remote.server.rpc.tls}.{name}=file:/home/nacos/conf/server.crt, and try "ls -l" on it as the user of Nacos.', zh: '填写完整路径，例如 {setting:remote.server.rpc.tls}.{name}=file:/home/nacos/conf/server.crt，并以运行 Nacos 的用户执行 ls -l 验证。'}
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
    before: [reasons-java-data.jackson-unknown]
    says: {en: 'a message has a field that this version of Nacos does not know', zh: '消息中含有当前 Nacos 版本不认识的字段'}
    reason: '^.*Unrecognized field \"(?<name>[^"]{1,80})\" \(class com\.alibaba\.nacos\.(?:[\w.$]{1,160})\)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a message has the field {name}, which this version of Nacos does not know', zh: '消息中含有当前 Nacos 版本不认识的字段 {name}'}
      cause: {en: 'The sender is newer than the receiver.', zh: '发送方版本高于接收方。'}
      remedy: {en: 'Use similar versions on servers and clients, and finish an upgrade that has stopped half-way.', zh: '让服务端与客户端版本接近，并完成尚未结束的升级。'}
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException: Unrecognized field "grpcReportEnabled" (class com.alibaba.nacos.core.cluster.Member), not marked as ignorable'
        fields: {name: 'grpcReportEnabled'}
  - id: reasons-core-remote.changed-meanwhile
    before: [reasons-core-remote.serialise-not]
    says: {en: 'the data changed while Nacos was writing them out', zh: 'Nacos 输出数据时内容正好发生变化'}
    reason: '^.*\(was java\.util\.ConcurrentModificationException\)'
    harmless: true
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the data changed while Nacos was writing them out', zh: 'Nacos 输出数据时内容正好发生变化'}
      cause: {en: 'A node reported itself while its own entry was being updated. The next report, two seconds later, goes through.', zh: '节点上报自身信息时，该信息恰好在更新。两秒后的下一次上报会成功。'}
      remedy: {en: 'Nothing to do.', zh: '无需处理。'}
      unless: [unattributed]
    source: {class: 'Jackson', versions: '2.0.x', basis: log}
    samples:
      - line: 'caused: errCode: 100, errMsg: Nacos serialize for class [com.alibaba.nacos.core.cluster.Member] failed.  ;caused: (was java.util.ConcurrentModificationException) (through reference chain: com.alibaba.nacos.core.cluster.Member["extendInfo"]);'
  - id: reasons-core-remote.serialise-not
    says: {en: 'Nacos could not turn an object into JSON', zh: 'Nacos 无法把对象转换为 JSON'}
    reason: '^.*Nacos serialize for class \[(?<name>[\w.$<>, ]{1,200})\] failed'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Nacos could not turn {name} into JSON', zh: 'Nacos 无法把 {name} 转换为 JSON'}
      cause: {en: 'In an application another version of jackson is in the class path. Clients of 1.3 and 1.4 also write it after a login that was refused.', zh: '应用的类路径中有其他版本的 jackson。1.3 和 1.4 客户端在登录被拒绝后也会输出该行。'}
      remedy: {en: 'First check the password and the user name. Then look at "mvn dependency:tree | grep jackson": core, databind and annotations need the same version.', zh: '先检查用户名和密码，再用 mvn dependency:tree | grep jackson 确认 core、databind 和 annotations 版本一致。'}
      see: https://github.com/alibaba/nacos/issues/3695
    source: {class: 'JacksonUtils, NacosSerializationException', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosSerializationException: errCode: 100, errMsg: Nacos serialize for class [com.alibaba.nacos.common.http.HttpRestResult] failed.'
        fields: {name: 'com.alibaba.nacos.common.http.HttpRestResult'}
  - id: reasons-core-remote.not-serializable
    before: [reasons-java-rpc.dubbo-serializable]
    says: {en: 'a mistake of version 2.1.1 keeps a raft group from saving its data', zh: '2.1.1 的缺陷使 Raft 组无法保存数据'}
    reason: '^.*Serialized class com\.alibaba\.nacos\.(?<name>[\w.$]{1,160}) must implement java\.io\.Serializable'
    trouble:
      severity: critical
      title: {en: 'a bug in version 2.1.1 keeps a raft group from saving its data', zh: '2.1.1 的缺陷使 Raft 组无法保存数据'}
      cause: {en: 'The raft log grows, and after some time the group stops on this node.', zh: 'Raft 日志不断增长，一段时间后该组在本节点停止工作。'}
      remedy: {en: '{if <2.1.2}Update all nodes to 2.1.2 or later, one after the other.{/}', zh: '{if <2.1.2}逐个把所有节点升级到 2.1.2 及以后版本。{/}'}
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
      remedy: {en: 'If it happens at regular intervals, raise the maximum connection age at the proxy or load balancer.', zh: '若定期出现，调大代理或负载均衡的连接最长存活时间。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: GOAWAY received'
      - line: 'io.grpc.StatusRuntimeException: UNKNOWN: channel closed'
      - line: 'Received unexpected EOS on'
      - line: 'GOAWAY shut down transport'
  - id: reasons-core-remote.panic
    before: [reasons-core-remote.closed-in-setup]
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
    before: [reasons-core-remote.resolve-host, reasons.host-unknown]
    says: {en: 'the name of a pod cannot be resolved', zh: '无法解析 Pod 域名'}
    reason: '^.*(?:Unable to resolve host |UnknownHostException: )(?<name>[a-z][a-z\d-]{0,60}-\d{1,3}\.[\w.-]{1,130}\.svc\.[\w.-]{1,60}+)'
    trouble:
      severity: warning
      topics: [lookup, host]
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
      - line: 'Caused by: java.net.UnknownHostException: nacos-1.nacos-headless.default.svc.cluster.local'
        fields: {name: 'nacos-1.nacos-headless.default.svc.cluster.local'}
  - id: reasons-core-remote.resolve-host
    says: {en: 'a host name cannot be resolved', zh: '无法解析主机名'}
    reason: '^.*Unable to resolve host (?<name>[\w.-]{1,200})'
    trouble:
      severity: warning
      topics: [lookup, host]
      group: host-unknown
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
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Connection closing while performing protocol negotiation for [NettyClientHandler#0]'
      - line: 'Connection closed while performing protocol negotiation'
  - id: reasons-network.http-proxy
    before: [reasons-network.tls-mismatch]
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
      - line: 'transport: Error while dialing: failed to do connect handshake, response: "HTTP/1.1 503 Service Unavailable"'
  - id: reasons-network.tls-mismatch
    before: [reasons-network.tls-refused]
    says: {en: 'the two ends speak different protocols on this port', zh: '两端在该端口上使用了不同的协议'}
    reason: '^.*(?:[Nn]ot an SSL/TLS record|Unsupported or unrecognized SSL message|plaintext connection\?|First received frame was not SETTINGS|Unexpected HTTP/1\.x request|(?<!/v2/": http: )server gave HTTP response to HTTPS client|WRONG_VERSION_NUMBER|wrong version number)'
    trouble:
      severity: warning
      title: {en: 'the two ends speak different protocols on this port', zh: '两端在该端口上使用了不同的协议'}
      cause: {en: 'One end encrypts and the other does not, or one speaks HTTP where the other expects gRPC: the address names the wrong port, or a proxy is between them.', zh: '一端加密而另一端没有，或一端使用 HTTP 而另一端期望 gRPC：地址中的端口错误，或中间有代理。'}
      remedy: {en: 'Give clients port 8848, never 9848: they find 9848 by themselves. Check that TLS ({setting:remote.client.rpc.tls.enable}, {setting:remote.server.rpc.tls.enableTls}) is on at both ends or at neither.', zh: '客户端配置 8848，会自动使用 9848，不要直接填写 9848。确认两端的 TLS（{setting:remote.client.rpc.tls.enable}、{setting:remote.server.rpc.tls.enableTls}）同时开启或同时关闭。'}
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
    before: [reasons-network.proxy-http-only]
    says: {en: 'the encrypted connection could not be made', zh: '无法建立加密连接'}
    reason: '^.*(?:Received fatal alert: (?:\w{1,40})|no cipher suites in common|Remote host (?:closed connection during|terminated the) handshake)'
    trouble:
      severity: warning
      title: {en: 'the encrypted connection could not be made', zh: '无法建立加密连接'}
      cause: {en: 'The two ends have no version of TLS or no cipher in common, or one of them wants a certificate that the other does not send.', zh: '两端没有共同的 TLS 版本或加密套件，或一端要求的证书另一端没有发送。'}
      remedy: {en: 'Check what the server offers: openssl s_client -connect nacos.example:9848. Then make the certificates and Java versions match on both sides.', zh: '用 openssl s_client -connect nacos.example:9848 查看对端支持的内容，然后统一证书和 Java 版本。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure'
      - line: 'javax.net.ssl.SSLHandshakeException: no cipher suites in common'
      - line: 'javax.net.ssl.SSLHandshakeException: Remote host closed connection during handshake'
      - line: 'javax.net.ssl.SSLHandshakeException: Remote host terminated the handshake'
  - id: reasons-network.proxy-http-only
    before: [reasons-network.not-nacos]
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
    aliases: [reasons-others.grpc-other-server]
    before: [reasons-network.message-size-odd]
    says: {en: 'the gRPC server does not have the method that was called', zh: 'gRPC 服务端没有被调用的方法'}
    reason: '^.*(?:UNIMPLEMENTED: (?:Method not found|unknown service|Method .{1,100} is unimplemented)|code = Unimplemented desc = |StatusCode=\"Unimplemented\"|StatusCode\.UNIMPLEMENTED|status: Unimplemented)'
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
      - line: 'rpc error: code = Unimplemented desc = unknown service Request'
      - line: 'Status(StatusCode="Unimplemented", Detail="Service is unimplemented.")'
      - line: 'status = StatusCode.UNIMPLEMENTED'
      - line: 'tonic grpc status error: status: Unimplemented'
  - id: reasons-network.message-size-odd
    before: [reasons-network.message-too-large]
    says: {en: 'gRPC refused a message that claims to be larger than its limit', zh: 'gRPC 拒绝了一条声称超过大小上限的消息'}
    reason: '^.*gRPC message exceeds maximum size(?: \d{1,12}: (?:\d{9,12})\b|(?! \d))'
    trouble:
      severity: warning
      title: {en: 'gRPC refused a message that claims to be larger than its limit', zh: 'gRPC 拒绝了一条声称超过大小上限的消息'}
      cause: {en: 'Either the message is really that large (very many instances, much metadata, a huge configuration), or its bytes were garbled and its size is nonsense. By default the limit is 10 MB, and 4 MB for raft.', zh: '可能消息确实很大（实例极多、元数据或配置很大），也可能是数据损坏导致长度失真。默认上限为 10 MB，Raft 为 4 MB。'}
      remedy: {en: 'Upgrade a client {if <3.1.2}or server {/}of 3.1.1 to 3.1.2 or later: its gRPC library has a bug that garbles messages. Otherwise check whether your data can really be that large. Only then raise the limit{if >=2.2.1} ({setting:remote.server.grpc.sdk.max-inbound-message-size} and {setting:remote.server.grpc.cluster.max-inbound-message-size}){/}{if <2.2.1} (before 2.2.1: -D{setting:remote.server.grpc.maxinbound.message.size}){/} on the servers, and -D{setting:remote.client.grpc.maxinbound.message.size} on clients and servers.', zh: '请把 3.1.1 的客户端{if <3.1.2}或服务端{/}升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。其他版本先确认数据是否真有这么大；确实如此再调大服务端的上限{if >=2.2.1}（{setting:remote.server.grpc.sdk.max-inbound-message-size} 和 {setting:remote.server.grpc.cluster.max-inbound-message-size}）{/}{if <2.2.1}（2.2.1 之前：-D{setting:remote.server.grpc.maxinbound.message.size}）{/}，以及客户端和服务端的 -D{setting:remote.client.grpc.maxinbound.message.size}。'}
      see: https://github.com/alibaba/nacos/issues/15175
    source: {class: 'grpc-java MessageDeframer', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 10485760: 1819043176'
      - line: 'shop: gRPC message exceeds maximum size'
  - id: reasons-network.message-too-large
    before: [reasons-network.too-many-pings]
    says: {en: 'a message is larger than gRPC accepts', zh: '消息超过 gRPC 允许的大小'}
    reason: '^.*(?:message exceeds maximum size|received message larger than max|trying to send message larger than max)'
    trouble:
      severity: warning
      title: {en: 'a message is larger than gRPC accepts', zh: '消息超过 gRPC 允许的大小'}
      cause: {en: 'By default the limit is 10 MB, and 4 MB for raft. Very many instances, much metadata or a huge configuration exceed it. A node that fetches data from another node uses the client limit. Because of a bug, 2.5.1 ignores that setting.', zh: '默认上限为 10 MB，Raft 为 4 MB。实例极多、元数据或配置很大时会超过它。节点从其他节点拉取数据时使用客户端的上限；2.5.1 存在缺陷，不读取该配置。'}
      remedy: {en: 'Make the metadata smaller, or raise -D{setting:remote.client.grpc.maxinbound.message.size} in clients and on servers, which 2.5.1 ignores. On all servers also raise the limit{if >=2.2.1} ({setting:remote.server.grpc.sdk.max-inbound-message-size} and {setting:remote.server.grpc.cluster.max-inbound-message-size}){/}{if <2.2.1} (before 2.2.1: -D{setting:remote.server.grpc.maxinbound.message.size}){/}. If the line still shows the old limit, upgrade Nacos.', zh: '减小元数据，或在客户端和服务端调大 -D{setting:remote.client.grpc.maxinbound.message.size}（2.5.1 不读取该配置）。同时在所有服务端调大上限{if >=2.2.1}（{setting:remote.server.grpc.sdk.max-inbound-message-size} 和 {setting:remote.server.grpc.cluster.max-inbound-message-size}）{/}{if <2.2.1}（2.2.1 之前：-D{setting:remote.server.grpc.maxinbound.message.size}）{/}。若报错中仍是原来的上限，请升级 Nacos。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: RESOURCE_EXHAUSTED: gRPC message exceeds maximum size 10485760: 12345678'
      - line: 'rpc error: code = ResourceExhausted desc = grpc: received message larger than max (5000000 vs. 4194304)'
      - line: 'grpc: trying to send message larger than max (5000000 vs. 4194304)'
  - id: reasons-network.too-many-pings
    before: [reasons-network.header-too-large]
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
    before: [reasons-network.peer-group-unknown]
    says: {en: 'there is no way to that address', zh: '无法访问该地址'}
    reason: '^.*(?:[Nn]o route to host|Network is unreachable|EHOSTUNREACH|ENETUNREACH|没有到主机的路由|网络不可达|NoRouteToHostException\W{0,8}$)'
    trouble:
      severity: info
      title: {en: 'there is no route to that address', zh: '无法访问该地址'}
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
    before: [reasons-network.gateway-answers]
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
    before: [reasons-network.member-not-connected]
    says: {en: 'a node does not take part in a raft group yet', zh: '节点尚未加入 Raft 组'}
    reason: '^.*Peer id not found: (?<peer>[^\s,]{1,128}), group: (?<raftGroup>\w{1,64})'
    trouble:
      severity: info
      title: {en: '{peer} does not take part in the raft group {raftGroup} yet', zh: '{peer} 尚未加入 Raft 组 {raftGroup}'}
      cause: {en: 'It is still starting, or it came back with an address that the group does not know.', zh: '它仍在启动，或重启后的地址与组内记录不同。'}
      remedy: {en: 'Wait until it has started. If this continues, compare cluster.conf on all nodes: in containers use host names that do not change.', zh: '等待其启动完成。若持续出现，请核对所有节点的 cluster.conf；容器中应使用固定主机名。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'RpcException: Peer id not found: 10.0.0.2:7848, group: naming_instance_metadata'
        fields: {peer: '10.0.0.2:7848', raftGroup: 'naming_instance_metadata'}
  - id: reasons-network.member-not-connected
    says: {en: 'there is no connection to that node yet', zh: '与该节点尚未建立连接'}
    reason: '^.*No rpc client related to member: '
    trouble:
      severity: info
      title: {en: 'there is no connection to that node yet', zh: '与该节点尚未建立连接'}
      cause: {en: 'The node was just added, or does not answer on port 9849 (8848 + 1001).', zh: '它刚加入集群，或其 9849 端口（8848 + 1001）没有响应。'}
      remedy: {en: 'Check that it runs and that {this-host} reaches its port 9849.', zh: '确认它在运行，且{this-host}能访问其 9849 端口。'}
    source: {class: 'ClusterRpcClientProxy', versions: '>=2.0.0', basis: log}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: No rpc client related to member: Member{ip=10.0.0.2}'
  - id: reasons-network.gateway-answers
    before: [reasons-others.grpc-behind-http]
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
      - line: 'Status(StatusCode="Unavailable", Detail="Bad gRPC response. HTTP status code: 502")'
      - line: '状态代码: 502 Bad Gateway'
  - id: reasons-server.push-blocked
    says: {en: 'a client does not read what the server sends it', zh: '某个客户端没有读取服务端推送的数据'}
    reason: '^.*too much bytes on sending queue of this stream'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      title: {en: 'a client does not read what the server sends it', zh: '某个客户端没有读取服务端推送的数据'}
      cause: {en: 'The client is paused or overloaded, or a firewall lets packets through in only one direction. After some minutes the server closes the connection.', zh: '客户端停顿或过载，或防火墙只放行单向数据。几分钟后服务端会关闭该连接。'}
      remedy: {en: 'The id of the connection contains the client''s address. Check that host for long garbage collections and high CPU load.', zh: '连接 ID 中含有客户端地址。检查该客户端是否有长时间 GC 或 CPU 占满。'}
      see: https://github.com/alibaba/nacos/issues/11637
    source: {class: 'GrpcConnection', versions: '>=2.3.1'}
    samples:
      - line: 'com.alibaba.nacos.core.remote.grpc.ConnectionBusyException: too much bytes on sending queue of this stream.'
  - id: reasons-server.call-cancelled
    says: {en: 'the other end did not wait for the answer', zh: '对端未等待响应就取消了调用'}
    reason: '^.*(?:CANCELLED: (?:call already cancelled|client cancelled)|Http2Exception\$StreamException: (?:Stream closed before write|Received DATA frame for an unknown stream))'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'the other end did not wait for the answer', zh: '对端未等待响应就取消了调用'}
      cause: {en: 'A node or client gave up, was restarted or closed its connection. By itself that does no harm.', zh: '节点或客户端放弃等待、重启或关闭了连接，本身无害。'}
      remedy: {en: 'If it happens often, look for what made this node slow: garbage collection, disk or processor.', zh: '若频繁出现，检查本节点变慢的原因：GC、磁盘或 CPU。'}
    source: {class: 'gRPC', versions: 'all', basis: log}
    samples:
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: call already cancelled'
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: client cancelled'
      - line: 'io.netty.handler.codec.http2.Http2Exception$StreamException: Stream closed before write could take place'
      - line: 'io.netty.handler.codec.http2.Http2Exception$StreamException: Received DATA frame for an unknown stream 13'
  - id: reasons-server.selector-rebuilt
    says: {en: 'the network code of Java woke up again and again without work', zh: 'Java 网络层被反复空唤醒'}
    reason: '^.*Selector\.select\(\) returned prematurely \d{1,9} times'
    trouble:
      severity: warning
      title: {en: 'the network code of Java woke up again and again without work', zh: 'Java 网络层被反复空唤醒'}
      cause: {en: 'One such line is harmless: Netty recovers by itself. On Windows it is often the first sign of a Java bug that uses all CPUs a few hours after the start.', zh: '单独一行无害，Netty 会自行处理。在 Windows 上它常是 Java 缺陷的开始，启动数小时后会占满 CPU。'}
      remedy: {en: 'Check the CPU of the process. If it is at 100 %, restart the process now, and then use another build of Java, or run Nacos on Linux.', zh: '查看该进程的 CPU。若已占满，立即重启，然后更换 Java 版本或在 Linux 上运行 Nacos。'}
      see: https://github.com/alibaba/nacos/issues/6602
    source: {class: 'NioEventLoop', versions: 'all'}
    samples:
      - line: 'Selector.select() returned prematurely 512 times in a row; rebuilding Selector io.netty.channel.nio.SelectedSelectionKeySetSelector@1a2b.'
  - id: reasons-usual.client-gone-late
    says: {en: 'a client was gone before the answer could be sent', zh: '应答发送之前客户端已断开'}
    reason: '^.*IllegalStateException: call (?:is closed|already (?:half-closed|cancelled))'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'a client disconnected before the answer could be sent', zh: '应答发送之前客户端已断开'}
      cause: {en: 'The request took too long, or the network broke. A few such lines are normal when clients restart.', zh: '请求处理过久或网络中断。客户端重启时出现少量此类日志属正常。'}
      remedy: {en: 'If there are many at one time, check CPU, memory and garbage collection of this node in that minute, and restart it if it stays slow.', zh: '若短时间内大量出现，检查该节点当时的 CPU、内存和 GC；若持续缓慢，请重启该节点。'}
      see: https://github.com/alibaba/nacos/issues/11124
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: call is closed'
      - line: 'java.lang.IllegalStateException: call already half-closed'
      - line: 'java.lang.IllegalStateException: call already cancelled'
  - id: reasons-work.connection-forgotten
    before: [reasons-work.discovery]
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
  - id: reasons.unregistered
    before: [reasons.refused]
    says: {en: 'the server does not know that connection any more', zh: '服务端已不再认识该连接'}
    reason: '^.*Connection is unregistered'
    trouble:
      severity: info
      title: {en: 'the server does not know that connection any more', zh: '服务端已不再认识该连接'}
      cause: {en: 'The server has closed the connection, as after a pause of the client, or never finished setting it up. The client should open a new one.', zh: '服务端已关闭该连接（例如客户端曾暂停），或连接始终没有建立完成。客户端应当重新建立连接。'}
      remedy: {en: 'If it happens at start, check that the server has finished starting and that any proxy forwards port 9848 as TCP, and read logs/remote-digest.log of the server. If it happens later again and again, look for long pauses of the client (garbage collection) and for proxies that end idle connections. If the client stays without a connection or its instance stays missing, restart it and upgrade it.', zh: '若在启动时出现，请确认服务端已启动完毕、代理按 TCP 转发 9848 端口，并查看服务端的 logs/remote-digest.log。若运行中反复出现，请排查客户端的长时间暂停（垃圾回收）以及会断开空闲连接的代理。若客户端一直没有重连，或其实例一直缺失，请重启并升级客户端。'}
    source: {class: 'GrpcRequestAcceptor', versions: '>=2.0.0'}
    samples:
      - line: 'ErrCode:301, ErrMsg:Connection is unregistered.'
  - id: reasons-network.raft-identity
    says: {en: 'raft refused a request because the server identities of the nodes differ', zh: '各节点的服务端身份不一致，Raft 拒绝了请求'}
    reason: '^.*UNAUTHENTICATED: .{0,60}server identity'
    trouble:
      severity: critical
      title: {en: 'the server identities of the nodes differ', zh: '各节点的服务端身份不一致'}
      cause: {en: 'The port is open: the other node answered. From 3.2.4 on, raft checks the identity even with logins off.', zh: '端口是通的，对方已有应答。3.2.4 起，即使未开启鉴权，Raft 也会校验服务端身份。'}
      remedy: {en: 'Set the same {setting:auth.server.identity.key} and .value on all nodes, and restart those that you changed.', zh: '请在所有节点上设置相同的 {setting:auth.server.identity.key} 和 .value，并重启修改过的节点。'}
    source: {class: 'NacosJRaftServerInterceptor', versions: '>=3.2.4', basis: source}
    samples:
      - line: 'io.grpc.StatusRuntimeException: UNAUTHENTICATED: Nacos server identity not matched'
  - id: reasons-core-remote.member-too-old
    before: [reasons-core-remote.member-request-unknown]
    says: {en: 'a member runs an older release, which does not know the report over gRPC', zh: '某成员的版本较旧，不支持通过 gRPC 上报'}
    reason: '^.*report new info to target node by grpc : (?<peer>[^\s,]{1,128}), .{0,200}RequestHandler Not Found'
    trouble:
      severity: notice
      title: {en: 'that member runs an older release', zh: '该成员的版本较旧'}
      cause: {en: 'Members before 2.2.1 do not know the report over gRPC. The node then reports over HTTP.', zh: '2.2.1 之前的成员不支持通过 gRPC 上报，本节点随后会改用 HTTP。'}
      remedy: {en: 'That is normal in a rolling upgrade. Upgrade {peer} too.', zh: '滚动升级期间属于正常现象。请将 {peer} 也升级。'}
    source: {class: 'ServerMemberManager', versions: '>=2.2.1', basis: thread}
    samples:
      - line: 'failed to report new info to target node by grpc : 10.0.0.3:8848, error : caused: RequestHandler Not Found;'
        fields: {peer: '10.0.0.3:8848'}
  - id: reasons-core-remote.member-request-unknown
    before: [reasons-core-remote.no-handler]
    says: {en: 'one member does not know a kind of request that another sends', zh: '某成员不支持另一成员发来的请求类型'}
    reason: '^.*(?:(?:\[Cluster-|MemberReportRequest|DistroDataRequest|ClusterSyncRequest).{0,600}RequestHandler Not Found|No handler for request type : ?(?:MemberReport|DistroData|\w{1,40}ClusterSync)Request)'
    trouble:
      severity: warning
      follows: [reasons-core-remote.member-too-old]
      title: {en: 'one member does not know a kind of request that another sends', zh: '某成员不支持另一成员发来的请求类型'}
      cause: {en: 'The members run different versions, as in a rolling upgrade, or different modules. No application is involved.', zh: '各成员的版本（如滚动升级期间）或启用的模块不同，与应用无关。'}
      remedy: {en: 'Upgrade the older members, and start all with the same options.', zh: '请升级较旧的成员，并让所有成员使用相同的启动参数。'}
    source: {class: 'GrpcRequestAcceptor', versions: '>=2.0.0', basis: thread}
    samples:
      - line: 'Send request fail, request = MemberReportRequest{headers={}, requestId=''null''}, retryTimes = 0, errorMessage = RequestHandler Not Found'
      - line: '[grpc] No handler for request type : MemberReportRequest :'
      - line: '[Cluster-10.0.0.3:8848] Send request fail, request = ServerLoaderInfoRequest, retryTimes = 0, errorMessage = RequestHandler Not Found'
      - line: 'Send request fail, request = DistroDataRequest, retryTimes = 0, errorMessage = RequestHandler Not Found'
      - line: 'Send request fail, request = ConfigChangeClusterSyncRequest, retryTimes = 0, errorMessage = RequestHandler Not Found'
      - line: '[grpc] No handler for request type : DistroDataRequest :'
      - line: '[grpc] No handler for request type : ConfigChangeClusterSyncRequest :'
