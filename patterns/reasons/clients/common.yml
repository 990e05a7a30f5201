# Errors shared by clients in several languages and by tools such as curl.
patterns:
  - id: reasons-about-clients.scheme-as-host
    before: [reasons.host-unknown]
    says: {en: 'the program takes "http" for the name of the host', zh: '程序把 http 当成了主机名'}
    reason: '^.*(?:UnknownHostException: |getaddrinfo ENOTFOUND )https?(?![\w./-])(?!:/)'
    trouble:
      severity: critical
      title: {en: 'the program takes "http" for the name of the host', zh: '程序把 http 当成了主机名'}
      cause: {en: 'The address begins with http:// where only a host is expected, or has it twice.', zh: '只需主机名的地方写了 http://，或写了两次。'}
      remedy: {en: 'Write the address as nacos.example:8848, without http://.', zh: '把地址写成 nacos.example:8848，不带 http://。'}
    source: {class: 'any client', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: http'
      - line: 'Error: getaddrinfo ENOTFOUND https'
    refuses:
      - 'java.net.UnknownHostException: http-shelf'
      - 'java.net.UnknownHostException: http://shelf'
  - id: reasons-about-clients.placeholder-as-host
    before: [reasons-others.address-form]
    says: {en: 'an address still holds a placeholder', zh: '地址中仍有未替换的占位符'}
    reason: '^.*(?:UnknownHostException: |Invalid host or port: |Illegal character in authority at index \d{1,3}: \w{1,10}://)(?!\$\{MYSQL)(?<name>\$\{[\w.-]{1,80}\})'
    trouble:
      severity: critical
      title: {en: 'an address still holds the placeholder {name}', zh: '地址中仍有未替换的占位符 {name}'}
      cause: {en: 'Nothing gave {name} a value before the client connected.', zh: '客户端连接之前，{name} 没有得到取值。'}
      remedy: {en: 'Give it a value: in the environment of the process, in the local bootstrap.yml or application.yml, or in a configuration that the application loads. If it is the address of Nacos, it cannot come from Nacos.', zh: '为它赋值：可在进程的环境变量、本地的 bootstrap.yml、application.yml 或应用加载的配置中设置。若它是 Nacos 的地址，则不能来自 Nacos 中的配置。'}
    source: {class: 'any client', versions: 'all'}
    samples:
      - line: 'Invalid host or port: ${registry.host} 9848'
        fields: {name: '${registry.host}'}
      - line: 'java.net.UnknownHostException: ${REGISTRY_HOST}'
        fields: {name: '${REGISTRY_HOST}'}
      - line: 'java.net.URISyntaxException: Illegal character in authority at index 7: http://${registry.host}/nacos'
        fields: {name: '${registry.host}'}
    refuses:
      - 'java.net.UnknownHostException: ${MYSQL_SERVICE_HOST}'
  - id: reasons-others-byhand.http-to-grpc
    says: {en: 'an HTTP request went to the gRPC port of Nacos', zh: 'HTTP 请求发到了 Nacos 的 gRPC 端口'}
    reason: '^.*(?:curl: \(1\) Received HTTP/0\.9|malformed HTTP response \"\\x00\\x00|BadStatusLine: \S{0,3}\\x00\\x00)'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'an HTTP request went to the gRPC port of Nacos', zh: 'HTTP 请求发到了 Nacos 的 gRPC 端口'}
      cause: {en: 'The port answers, so the network is fine. But 9848 and 9849 do not speak HTTP as a browser does.', zh: '端口有响应，说明网络正常；但 9848 和 9849 不使用普通 HTTP。'}
      remedy: {en: 'For web pages and the HTTP API use port 8848. In the settings of a client write 8848, too: it finds 9848 by itself.', zh: '网页和 HTTP 接口使用 8848 端口。客户端配置也填 8848，它会自动使用 9848。'}
      unless: [unattributed]
    source: {class: 'curl, HTTP clients', versions: 'all'}
    samples:
      - line: 'curl: (1) Received HTTP/0.9 when not allowed'
      - line: 'Post "http://10.0.0.2:9848/nacos/v1/ns/instance": net/http: HTTP/1.x transport connection broken: malformed HTTP response "\x00\x00\x18\x04\x00\x00\x00\x00\x00"'
      - line: 'http.client.BadStatusLine: ''\x00\x00\x18\x04'''
  - id: reasons-others-byhand.curl-timeout
    says: {en: 'curl got no answer in time', zh: 'curl 没有及时得到响应'}
    reason: '^.*curl: \(28\) (?:Failed to connect to|Connection timed out|Connection timeout|Operation timed out)(?: (?<address>[\w.:-]{3,100}) port (?<port>\d{1,5}))?'
    trouble:
      severity: warning
      title: {en: 'curl got no answer in time', zh: 'curl 没有及时得到响应'}
      cause: {en: '"Failed to connect": a firewall or security group drops the packets, or the host is down. "Operation timed out": it is connected, but the server is too slow or hangs.', zh: 'Failed to connect 表示防火墙或安全组丢弃了数据包，或主机已关机；Operation timed out 表示已连接但服务端过慢或卡住。'}
      remedy: {en: 'Open the port in the security group of the cloud and in the firewall (firewall-cmd --add-port=8848/tcp --permanent && firewall-cmd --reload). On the server itself try curl -i http://127.0.0.1:8848/nacos/', zh: '在云安全组和防火墙中放行端口（firewall-cmd --add-port=8848/tcp --permanent && firewall-cmd --reload），并在服务端本机测试 curl -i http://127.0.0.1:8848/nacos/'}
    source: {class: 'curl', versions: 'all'}
    samples:
      - line: 'curl: (28) Failed to connect to 10.0.0.2 port 8848 after 130000 ms: Couldn''t connect to server'
        fields: {address: '10.0.0.2', port: '8848'}
      - line: 'curl: (28) Connection timed out after 5001 milliseconds'
      - line: 'curl: (28) Connection timeout after 5001 ms'
      - line: 'curl: (28) Operation timed out after 5001 milliseconds with 0 bytes received'
  - id: reasons-others-byhand.curl-refused
    says: {en: 'curl finds no Nacos on port 8848', zh: 'curl 连不上 8848 端口的 Nacos'}
    reason: '^.*curl: \(7\) Failed (?:to )?connect to \S{1,100}(?: port |:)8848\b.{0,40}(?:Connection refused|拒绝连接|Could(?:n.t| not) connect)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'curl finds no Nacos on port 8848', zh: 'curl 连不上 8848 端口的 Nacos'}
      cause: {en: 'Nacos is still starting, or ended after its start: startup.sh says "nacos is starting" even then.', zh: 'Nacos 仍在启动，或启动后已退出：即使如此，startup.sh 也会输出 nacos is starting。'}
      remedy: {en: 'Read the end of logs/start.out (3.x: startup.log; Docker: docker logs). A single server needs "-m standalone" or MODE=standalone. If it has started, check the port with ss -ltnp, the firewall, and in Docker -p 8848:8848. In a container localhost is the container itself.', zh: '查看 logs/start.out 的末尾（3.x：startup.log；Docker：docker logs）。单机须加 -m standalone 或 MODE=standalone。若已启动，用 ss -ltnp 确认端口，并检查防火墙和 Docker 的 -p 8848:8848。容器中的 localhost 是容器自身。'}
      in-cluster: {en: 'Read the end of logs/start.out (3.x: startup.log; Docker: docker logs). If it has started, check the port with ss -ltnp, the firewall, and in Docker -p 8848:8848. In a container localhost is the container itself.', zh: '查看 logs/start.out 的末尾（3.x：startup.log；Docker：docker logs）。若已启动，用 ss -ltnp 确认端口，并检查防火墙和 Docker 的 -p 8848:8848。容器中的 localhost 是容器自身。'}
    source: {class: 'curl', versions: 'all'}
    samples:
      - line: 'curl: (7) Failed to connect to 127.0.0.1 port 8848: Connection refused'
      - line: 'curl: (7) Failed connect to localhost:8848; 拒绝连接'
      - line: 'curl: (7) Failed to connect to localhost port 8848 after 0 ms: Couldn''t connect to server'
      - line: 'curl: (7) Failed to connect to localhost port 8848 after 0 ms: Could not connect to server'
  - id: reasons-others-byhand.closed-no-answer
    before: [reasons-usual-tools.go-call-ended]
    says: {en: 'the server closed the connection without an answer', zh: '服务端没有响应就关闭了连接'}
    reason: '^.*(?:\"https?://[\w.:\[\]-]{3,100}/nacos/\S{0,900}\": EOF|Remote end closed connection without response|Server disconnected without sending a response)'
    trouble:
      severity: warning
      title: {en: 'the server closed the connection without an answer', zh: '服务端没有响应就关闭了连接'}
      cause: {en: 'Nacos was just restarted, a proxy without a server behind it answered, or the port expects something other than HTTP (9848: gRPC, 443: https).', zh: 'Nacos 刚刚重启、代理后没有可用后端，或端口不是 HTTP（9848 为 gRPC，443 为 https）。'}
      remedy: {en: 'Try the same address: curl -v http://HOST:8848/nacos/. If it only happens now and then, the proxy ends idle connections earlier than the client: raise its keepalive time.', zh: '用 curl -v http://HOST:8848/nacos/ 测试同一地址。若偶尔出现，是代理比客户端更早断开空闲连接：调大代理的 keepalive 时间。'}
      unless: [unattributed]
    source: {class: 'Go, Python, Node.js', versions: 'all'}
    samples:
      - line: 'Post "http://10.0.0.2:8848/nacos/v1/ns/instance": EOF'
      - line: 'http.client.RemoteDisconnected: Remote end closed connection without response'
      - line: 'aiohttp.client_exceptions.ServerDisconnectedError; httpx.RemoteProtocolError: Server disconnected without sending a response.'
      - line: 'call domain error:<Post "http://127.0.0.1:8848/nacos/v1/cs/configs/listener": EOF> , result:<>'
  - id: reasons-others-byhand.grpcurl
    says: {en: 'Nacos cannot be asked with grpcurl, but its gRPC port answers', zh: 'Nacos 不支持 grpcurl 查询，但其 gRPC 端口正常'}
    reason: '^.*server does not support the reflection API'
    trouble:
      severity: info
      topics: [nacos]
      title: {en: 'Nacos cannot be asked with grpcurl, but its gRPC port answers', zh: 'Nacos 不支持 grpcurl 查询，但其 gRPC 端口正常'}
      cause: {en: 'The tool wants a list of methods that Nacos does not give. The port is reachable.', zh: '该工具需要 Nacos 不提供的方法列表，说明端口已连通。'}
      remedy: {en: 'The port that was asked is open. If a client still fails, check that it uses the main port (8848) in its address, and read its own error.', zh: '所测端口是通的。若客户端仍然失败，确认其地址写的是主端口（8848），并查看客户端自身的报错。'}
      unless: [unattributed]
    source: {class: 'grpcurl', versions: 'all'}
    samples:
      - line: 'Failed to list services: server does not support the reflection API'
  - id: reasons-others.login-refused
    before: [reasons-others.refused, reasons-others.status]
    says: {en: 'Nacos refuses the client: its login is missing, wrong or not valid any more', zh: 'Nacos 拒绝了客户端：登录信息缺失、错误或已失效'}
    reason: '^.*(?:get config forbidden|(?:request return error code|Request Error, code is|Server Error Status:|error code \[:) ?40[13]\b|error code: 403, result code: 500, message: (?!\[Invalid signature))'
    trouble:
      severity: warning
      follows: [client-common.login-failed, reasons-java.login-host-unknown, reasons-java.login-server-error, reasons-java.login-slow,
        reasons-java.login-unreached, reasons-java.cross-login, reasons-login.identity-missing, reasons-login.type-missing,
        reasons-login.identity-differs, reasons-login.failed-inside, reasons-login.token-foreign, reasons-login.token-expired,
        reasons-login.session-unknown, reasons-login.token-invalid, reasons-login.console-no-user, reasons-login.user-unknown,
        reasons-login.bad-credentials, reasons-login.not-allowed, reasons-login.any-403, reasons-login.ldap]
      title: {en: 'the server refuses the request of the client (401 or 403)', zh: '服务端拒绝了客户端的请求（401 或 403）'}
      cause: {en: 'The client sends no login or a wrong one. Otherwise the user may not use that namespace.', zh: '客户端没有配置账号或账号有误；也可能是该用户无权使用该命名空间。'}
      remedy: {en: 'Give the client a username and password that work in the console (nacos-sdk-go: Username and Password in ClientConfig). If it has them, let the user read and write the namespace. If it still fails, update the SDK and compare the token key of the nodes.', zh: '为客户端配置能登录控制台的用户名和密码（nacos-sdk-go：ClientConfig 的 Username 和 Password）。若已配置，授予该用户命名空间的读写权限。仍失败则升级 SDK，并核对各节点的 token 密钥。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-python, nacos-config', versions: 'all'}
    samples:
      - line: 'get config forbidden'
      - line: 'retry 3 times request failed!: request return error code 403'
      - line: 'nacos.exception.NacosException: Request Error, code is 401'
      - line: 'Nacos Server Error Status: 403, url: http://10.0.0.2:8848/nacos/v1/cs/configs'
      - line: '[get-config] error code [:401] for data_id:app, group:DEFAULT_GROUP'
      - line: 'InstanceRequest request received fail response, error code: 403, result code: 500, message: [access denied]'
  - id: reasons-others.changed-meanwhile
    says: {en: 'a configuration was changed while a client read it', zh: '客户端读取时配置正在被修改'}
    reason: '^.*(?:data being modified, dataId=|config being modified concurrently)'
    trouble:
      severity: notice
      title: {en: 'a configuration was changed while a client read it', zh: '客户端读取时配置正在被修改'}
      cause: {en: 'The server refuses reads while it writes the new content.', zh: '服务端写入新内容的瞬间会拒绝读取。'}
      remedy: {en: 'There is nothing to do: the client reads it again. If this continues, a program publishes the configuration all the time.', zh: '无需处理，客户端会再次读取。若持续出现，说明有程序在不停发布该配置。'}
    source: {class: 'clients of all languages', versions: 'all'}
    samples:
      - line: 'data being modified, dataId=app,group=DEFAULT_GROUP,tenant='
      - line: '[config_rpc_client] [sub-server-error] get server config being modified concurrently, dataId=app'
  - id: reasons-others.api-dropped
    before: [reasons-others.status]
    says: {en: 'the server does not offer the API that an old client uses', zh: '服务端不再提供旧客户端使用的接口'}
    reason: '^.*(?:request return error code|Request Error, code is|Server Error Status:|error code \[:) ?(?<status>410|501)\b'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos answers {status}: it does not offer the API that this client uses', zh: 'Nacos 返回 {status}：不再提供该客户端使用的接口'}
      cause: {en: 'Nacos 3.2 has dropped the HTTP API v1. nacos-sdk-go 1.x, "import nacos" of Python and the nacos package of Node.js need it. In 3.0 and 3.1 parts of it are switched off.', zh: 'Nacos 3.2 移除了 HTTP v1 接口，而 nacos-sdk-go 1.x、Python 的 import nacos 和 Node.js 的 nacos 包依赖它。3.0 和 3.1 关闭了其中一部分。'}
      remedy: {en: 'Change to a client that speaks gRPC: github.com/nacos-group/nacos-sdk-go/v2, in Python "from v2.nacos import ...". If there is none for your language, stay with a server before 3.2.', zh: '改用 gRPC 客户端：github.com/nacos-group/nacos-sdk-go/v2，Python 使用 from v2.nacos import ...。若所用语言没有，请使用 3.2 以前的服务端。'}
      see: https://github.com/alibaba/nacos/issues/14051
    source: {class: 'nacos-sdk-go 1.x, nacos-sdk-python 1.x, nacos-config', versions: 'all'}
    samples:
      - line: 'retry3times request failed,err=request return error code 501'
        fields: {status: '501'}
      - line: 'nacos.exception.NacosException: Request Error, code is 410'
        fields: {status: '410'}
      - line: 'Nacos Server Error Status: 501, url: http://10.0.0.2:8848/nacos/v1/cs/configs'
        fields: {status: '501'}
      - line: '[get-configs] error code [:501] for namespace:'
        fields: {status: '501'}
  - id: reasons-others.no-address
    before: [reasons-others.refused]
    says: {en: 'the client was not given the address of a Nacos server', zh: '客户端没有配置 Nacos 服务端地址'}
    reason: '^.*(?:both server ?list +and +endpoint are empty|server configs not found in properties|\[client\.SetServerConfig\] configs\[\d{1,3}\] is invalid|server address & endpoint must not both none|server_addresses is invalid|options\.endpoint (?:or options\.serverAddr )?is required)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the client was not given the address of a Nacos server', zh: '客户端没有配置 Nacos 服务端地址'}
      cause: {en: 'The setting is empty, or the program reads it from a variable that is not set.', zh: '该配置为空，或程序从未设置的环境变量中读取它。'}
      remedy: {en: 'Go: IpAddr and Port in ServerConfigs. Python: server_address("nacos.example:8848"). Node.js: serverAddr: "nacos.example:8848".', zh: 'Go：ServerConfigs 中的 IpAddr 和 Port。Python：server_address("nacos.example:8848")。Node.js：serverAddr: "nacos.example:8848"。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-python, nacos-config', versions: 'all'}
    samples:
      - line: 'both serverlist  and  endpoint are empty'
      - line: 'server configs not found in properties'
      - line: '[client.SetServerConfig] configs[0] is invalid'
      - line: 'ValueError: server address & endpoint must not both none'
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [400]: server_addresses is invalid'
      - line: 'AssertionError [ERR_ASSERTION]: [Client] options.endpoint or options.serverAddr is required'
  - id: reasons-others.address-form
    before: [reasons-usual-tools.name-unknown]
    says: {en: 'the address of a server is written in a form that this program does not take', zh: '服务端地址的写法不符合该程序的要求'}
    reason: '^.*(?:unsupported protocol scheme|first path segment in URL cannot contain colon|no Host in request URL|too many colons in address|lookup https?[: ].{0,60}no such host|https?://[\w.-]{1,200}:\d{2,5}:\d{2,5}/|An invalid request URI was provided|No schema supplied|unknown url type: |Illegal character in authority at index \d{1,3}: |Malformed serviceUrl: |Malformed URL\(''nacos:)'
    trouble:
      severity: critical
      title: {en: 'the address of a server has a format that this program does not accept', zh: '服务端地址的写法不符合该程序的要求'}
      cause: {en: '"http://" is missing or should not be there, or the address contains a space.', zh: '缺少或多写了 http://，或地址中有空格。'}
      remedy: {en: 'Remove spaces. Go: IpAddr without http:// and port, the port only in Port. .NET: http://nacos.example:8848. go-zero: nacos://USER:***@nacos.example:8848/SERVICE. Eureka in Nacos-Sync: http://eureka.example:8761/eureka/', zh: '去掉空格。Go：IpAddr 不带 http://，端口写在 Port。go-zero：nacos://用户:***@nacos.example:8848/服务名。.NET：http://nacos.example:8848。Nacos-Sync 中的 Eureka：http://eureka.example:8761/eureka/'}
    source: {class: 'HTTP libraries of all languages', versions: 'all'}
    samples:
      - line: 'Get "http://registry:8848:8848/nacos/v1/ns/service/list": dial tcp: i/o timeout'
      - line: 'Get "10.0.0.2:8848/nacos": unsupported protocol scheme ""'
      - line: 'parse "10.0.0.2:8848": first path segment in URL cannot contain colon'
      - line: 'http: no Host in request URL'
      - line: 'dial tcp: address http://10.0.0.2:8848:9848: too many colons in address'
      - line: 'dial tcp: lookup http: no such host'
      - line: 'System.InvalidOperationException: An invalid request URI was provided. Either the request URI must be an absolute URI or BaseAddress must be set.'
      - line: 'requests.exceptions.MissingSchema: Invalid URL ''10.0.0.2:8848'': No schema supplied.'
      - line: 'ValueError: unknown url type: ''10.0.0.2:8848/nacos'''
      - line: 'java.net.URISyntaxException: Illegal character in authority at index 7: http://10.0.0.2:8848 /nacos/v1/ns/instance'
      - line: 'java.lang.IllegalArgumentException: Malformed serviceUrl: 10.0.0.3:8001/eureka/'
      - line: 'Malformed URL(''nacos:///orders.rpc''). Must be in the next format: ''nacos://[user:passwd]@host/service?param=value'''
  - id: reasons-others.grpc-http1
    before: [reasons-others.grpc-preface]
    says: {en: 'the client speaks gRPC with a port that only knows plain HTTP', zh: '客户端用 gRPC 访问了只支持普通 HTTP 的端口'}
    reason: '^.*(?:http2: frame too large|Trying to connect an http1\.x server|Response protocol downgraded to HTTP/1\.1|while unable to establish HTTP/2 connection|did not complete the HTTP/2 handshake)'
    trouble:
      severity: warning
      title: {en: 'the client speaks gRPC with a port that only knows plain HTTP', zh: '客户端用 gRPC 访问了只支持普通 HTTP 的端口'}
      cause: {en: 'The client was given the wrong port, or a proxy between the two does not know HTTP/2.', zh: '客户端端口配置错误，或中间的代理不支持 HTTP/2。'}
      remedy: {en: 'Give the client port 8848: it finds 9848 by itself. Take Nacos out of HTTP_PROXY, and forward 9848 as TCP.', zh: '客户端配置 8848，会自动使用 9848。让 Nacos 不经过 HTTP_PROXY，并以 TCP 方式转发 9848。'}
    source: {class: 'gRPC of Go, C, .NET', versions: 'all'}
    samples:
      - line: 'error reading server preface: http2: failed reading the frame payload: http2: frame too large, note that the frame header looked like an HTTP/1.1 header'
      - line: 'Trying to connect an http1.x server'
      - line: 'Bad gRPC response. Response protocol downgraded to HTTP/1.1.'
      - line: 'Requesting HTTP version 2.0 with version policy RequestVersionExact while unable to establish HTTP/2 connection.'
      - line: 'An HTTP/2 connection could not be established because the server did not complete the HTTP/2 handshake.'
  - id: reasons-others.not-ready
    before: [reasons-others.refused]
    says: {en: 'the server was reached, but was not ready within 30 seconds', zh: '能连上服务端，但 30 秒内仍未就绪'}
    reason: '^.*nacos server is not ready to work in 30 seconds'
    trouble:
      severity: warning
      title: {en: 'the server was reached, but was not ready within 30 seconds', zh: '能连上服务端，但 30 秒内仍未就绪'}
      cause: {en: 'It is still starting, or cannot finish its start.', zh: '服务端仍在启动，或无法完成启动。'}
      remedy: {en: 'Check the end of logs/nacos.log and logs/start.out of the server, and start the client when it runs.', zh: '查看服务端 logs/nacos.log 和 logs/start.out 的末尾，待其启动完成后再启动客户端。'}
    source: {class: 'nacos-sdk-go, hyperf', versions: 'all'}
    samples:
      - line: 'the nacos server is not ready to work in 30 seconds, connect to server failed'
  - id: reasons-others.keepalive
    says: {en: 'the server did not answer a sign of life, so the client closed the connection', zh: '服务端没有回应 keepalive，客户端关闭了连接'}
    reason: '^.*(?:keepalive ping failed to receive ACK|keepalive watchdog timeout|keep-alive timed out)'
    trouble:
      severity: notice
      title: {en: 'the server did not answer a keepalive ping, so the client closed the connection', zh: '服务端没有回应 keepalive，客户端关闭了连接'}
      cause: {en: 'The server was paused, or something between the two dropped the connection without notifying them.', zh: '服务端停顿，或中间设备悄悄丢弃了连接。'}
      remedy: {en: 'The client connects again by itself. If it happens often, look for long garbage collections of the server and for the idle time of firewalls and load balancers.', zh: '客户端会自动重连。若频繁出现，检查服务端是否长时间 GC，以及防火墙和负载均衡的空闲超时。'}
    source: {class: 'gRPC of Go, C, Rust', versions: 'all'}
    samples:
      - line: 'code = Unavailable desc = closing transport due to: keepalive ping failed to receive ACK within timeout'
      - line: 'details = "keepalive watchdog timeout"'
      - line: 'connection error: keep-alive timed out'
  - id: reasons-others.name-unknown
    before: [reasons-others.refused]
    says: {en: 'a host name cannot be resolved', zh: '无法解析主机名'}
    reason: '^.*(?:(?:Name or service not known|No such host is known\.?|不知道这样的主机。?) \(|Could not resolve host: |Failed to resolve ''(?=[\w.-]{1,200}'' \(\[Errno)|DNS resolution failed for )(?<name>[\w.-]{1,200})'
    trouble:
      severity: warning
      topics: [host]
      group: host-unknown
      title: {en: 'the name {name} cannot be resolved', zh: '无法解析主机名 {name}'}
      cause: {en: 'It is mistyped, or is valid only inside another network: names of Docker containers and Kubernetes services are not known outside.', zh: '名称写错，或只在其他网络内有效：Docker 容器名和 Kubernetes 服务名在外部无法解析。'}
      remedy: {en: 'Try it where the program runs, inside its container: getent hosts {name}', zh: '在程序所在的主机或容器内测试：getent hosts {name}'}
    source: {class: '.NET, curl, Python, gRPC', versions: 'all'}
    samples:
      - line: 'System.Net.Http.HttpRequestException: Name or service not known (nacos.example:8848)'
        fields: {name: 'nacos.example'}
      - line: 'System.Net.Http.HttpRequestException: No such host is known. (nacos.example:8848)'
        fields: {name: 'nacos.example'}
      - line: 'System.Net.Http.HttpRequestException: 不知道这样的主机。 (nacos.example:8848)'
        fields: {name: 'nacos.example'}
      - line: 'cURL error 6: Could not resolve host: nacos.example'
        fields: {name: 'nacos.example'}
      - line: 'NameResolutionError: Failed to resolve ''nacos.example'' ([Errno -2])'
        fields: {name: 'nacos.example'}
      - line: 'details = "DNS resolution failed for nacos.example:9848: C-ares status is not ARES_SUCCESS"'
        fields: {name: 'nacos.example'}
  - id: reasons-others.name-unresolved
    before: [reasons-others.refused]
    says: {en: 'the program cannot resolve the name of a server', zh: '程序无法解析服务端的主机名'}
    reason: '^.*(?:\[Errno -?\d{1,5}\] (?:Name or service not known|getaddrinfo failed|nodename nor servname provided)|failed to lookup address information)'
    trouble:
      severity: warning
      title: {en: 'the program cannot resolve the name of a server', zh: '程序无法解析服务端的主机名'}
      cause: {en: 'The name is mistyped, or is valid only inside another network, e.g. that of Docker.', zh: '名称写错，或只在其他网络（如 Docker 网络）内有效。'}
      remedy: {en: 'Try the name from the settings of the program on the same host or in the same container: getent hosts NAME', zh: '在同一主机或容器内测试程序配置中的名称：getent hosts NAME'}
    source: {class: 'Python, Rust', versions: 'all'}
    samples:
      - line: 'urllib.error.URLError: <urlopen error [Errno -2] Name or service not known>'
      - line: 'socket.gaierror: [Errno 11001] getaddrinfo failed'
      - line: 'socket.gaierror: [Errno 8] nodename nor servname provided, or not known'
      - line: 'dns error: failed to lookup address information: Name does not resolve'
  - id: reasons-others.refused-grpc
    before: [reasons-others.own-host]
    says: {en: 'a server refuses connections to its gRPC port', zh: '服务端拒绝了 gRPC 端口的连接'}
    reason: '^.*(?:connect ECONNREFUSED |dial tcp (?=\S{3,80}: connect(?:ex)?: (?:connection refused|No connection could be made))|ipv4:(?=\S{3,60}: .{0,80}refused)|(?:Connection refused|actively refused it\.|积极拒绝，无法连接。) \()(?<peer>[\w.:\[\]-]{3,80}):9848\b'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: '{peer} refuses connections to port 9848, which clients need beside 8848', zh: '{peer} 拒绝了 9848 端口的连接，客户端除 8848 外还需要它'}
      cause: {en: 'Nacos is not running, a container publishes only 8848, a load balancer does not forward 9848, or the server is 1.x and has no such port. In a container 127.0.0.1 is the container itself.', zh: '可能是 Nacos 未运行、容器只映射了 8848、负载均衡未转发 9848，或服务端是没有该端口的 1.x。容器内的 127.0.0.1 指容器自身。'}
      remedy: {en: 'Run on the client host: nc -vz {peer} 8848. If that fails too, start Nacos or correct the address. If it answers, publish both ports (docker run -p 8848:8848 -p 9848:9848). A 1.x server needs a 1.x client.', zh: '在客户端主机执行 nc -vz {peer} 8848。若也不通，启动 Nacos 或修正地址；若能通，同时映射两个端口（docker run -p 8848:8848 -p 9848:9848）。1.x 服务端需使用 1.x 客户端。'}
    source: {class: 'Go, Node.js, gRPC, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:9848: connect: connection refused"'
        fields: {peer: '10.0.0.2'}
      - line: 'dial tcp 10.0.0.2:9848: connectex: No connection could be made because the target machine actively refused it.'
        fields: {peer: '10.0.0.2'}
      - line: 'Error: connect ECONNREFUSED 10.0.0.2:9848'
        fields: {peer: '10.0.0.2'}
      - line: 'failed to connect to all addresses; last error: UNKNOWN: ipv4:10.0.0.2:9848: Failed to connect to remote host: Connection refused'
        fields: {peer: '10.0.0.2'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (10.0.0.2:9848)'
        fields: {peer: '10.0.0.2'}
      - line: 'No connection could be made because the target machine actively refused it. (10.0.0.2:9848)'
        fields: {peer: '10.0.0.2'}
      - line: '由于目标计算机积极拒绝，无法连接。 (10.0.0.2:9848)'
        fields: {peer: '10.0.0.2'}
  - id: reasons-others.own-host
    before: [reasons-others.grpc-deadline, reasons-others.refused]
    says: {en: 'a program looks for a server on its own host, and nothing listens there', zh: '程序访问本机端口，但没有监听'}
    reason: '^.*(?:connect ECONNREFUSED |dial tcp (?=\S{3,80}: connect(?:ex)?: (?:connection refused|No connection could be made))|ipv4:(?=\S{3,60}: .{0,80}refused)|(?:Connection refused|actively refused it\.|积极拒绝，无法连接。) \()(?:127\.0\.0\.1|localhost|\[?::1\]?):(?<port>\d{1,5})\b'
    trouble:
      severity: warning
      title: {en: 'the program looks for a server on its own host, but nothing listens there on port {port}', zh: '程序访问本机的 {port} 端口，但该端口没有监听'}
      cause: {en: 'The server does not run, or it runs elsewhere. In a container 127.0.0.1 and localhost are the container itself, not the host around it.', zh: '服务端没有运行，或运行在别处。在容器中，127.0.0.1 和 localhost 指容器自身，而不是宿主机。'}
      remedy: {en: 'Start the server if it belongs on {this-host}. Otherwise give the program the address or service name of the server. If the server does run on {this-host} and the line says ::1, write 127.0.0.1 in place of localhost.', zh: '若服务端应在{this-host}运行，请先启动它。否则把地址改为服务端的 IP 或服务名。若服务端就在{this-host}且该行显示 ::1，请用 127.0.0.1 代替 localhost。'}
    source: {class: 'Go, Node.js, gRPC, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:8848: connect: connection refused"'
        fields: {port: '8848'}
      - line: 'dial tcp 127.0.0.1:8848: connectex: No connection could be made because the target machine actively refused it.'
        fields: {port: '8848'}
      - line: 'Error: connect ECONNREFUSED 127.0.0.1:8848'
        fields: {port: '8848'}
      - line: 'failed to connect to all addresses; last error: UNKNOWN: ipv4:127.0.0.1:8848: Failed to connect to remote host: Connection refused'
        fields: {port: '8848'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (127.0.0.1:8848)'
        fields: {port: '8848'}
      - line: 'No connection could be made because the target machine actively refused it. (127.0.0.1:8848)'
        fields: {port: '8848'}
      - line: '由于目标计算机积极拒绝，无法连接。 (127.0.0.1:8848)'
        fields: {port: '8848'}
      - line: 'Error: connect ECONNREFUSED ::1:8848'
        fields: {port: '8848'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (localhost:8848)'
        fields: {port: '8848'}
      - line: 'dial tcp [::1]:8848: connect: connection refused'
        fields: {port: '8848'}
  - id: reasons-others.refused
    before: [reasons-others.grpc-unreachable]
    says: {en: 'nothing listens at the address of a server', zh: '服务端地址没有监听'}
    reason: '^.*(?:connect ECONNREFUSED |dial tcp (?=\S{3,80}: connect(?:ex)?: (?:connection refused|No connection could be made))|ipv4:(?=\S{3,60}: .{0,80}refused)|(?:Connection refused|actively refused it\.|积极拒绝，无法连接。) \()(?<peer>[\w.:\[\]-]{3,80}:\d{1,5})\b'
    trouble:
      severity: warning
      topics: [peer]
      unless: [reconnected]
      title: {en: 'nothing listens at {peer}', zh: '{peer} 没有监听'}
      cause: {en: 'The host was reached, but the server does not run, has another port, or its container does not publish that port.', zh: '主机可达，但服务未运行、端口不同，或容器没有映射该端口。'}
      remedy: {en: 'Check on that host which process listens (ss -ltnp), and correct the address in the program or publish the port.', zh: '在该主机上查看监听情况（ss -ltnp），然后修正程序中的地址或映射端口。'}
    source: {class: 'Go, Node.js, gRPC, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:8848: connect: connection refused"'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connectex: No connection could be made because the target machine actively refused it.'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'Error: connect ECONNREFUSED 10.0.0.2:8848'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'failed to connect to all addresses; last error: UNKNOWN: ipv4:10.0.0.2:8848: Failed to connect to remote host: Connection refused'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'System.Net.Http.HttpRequestException: Connection refused (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'No connection could be made because the target machine actively refused it. (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: '由于目标计算机积极拒绝，无法连接。 (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connect: connection refused'
        fields: {peer: '10.0.0.2:8848'}
    refuses:
      - 'dial tcp 10.0.0.2:8848: i/o timeout'
  - id: reasons-others.silent
    before: [reasons-others.grpc-unreachable]
    says: {en: 'the address of a server does not answer', zh: '服务端地址没有响应'}
    reason: '^.*(?:connect ETIMEDOUT |dial tcp (?=\S{3,80}: (?:i/o timeout|connect: connection timed out|connectex: A connection attempt failed))|connected host has failed to respond\. \(|没有反应，连接尝试失败。 \()(?<peer>[\w.:\[\]-]{3,80}:\d{1,5})\b'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: '{peer} does not answer', zh: '{peer} 没有响应'}
      cause: {en: 'A firewall or security group drops the packets, the host is down, or the address is valid only inside another network.', zh: '防火墙或安全组丢弃了数据包、主机已关机，或该地址只在其他网络内有效。'}
      remedy: {en: 'Permit the port in the firewall and the security group. Clients of Nacos 2.x and later need 8848 and 9848.', zh: '在防火墙和安全组中放行该端口。Nacos 2.x 及以后的客户端需要 8848 和 9848。'}
    source: {class: 'Go, Node.js, .NET', versions: 'all'}
    samples:
      - line: 'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.0.0.2:9848: i/o timeout"'
        fields: {peer: '10.0.0.2:9848'}
      - line: 'Error: connect ETIMEDOUT 10.0.0.2:8848'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connect: connection timed out'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: connectex: A connection attempt failed because the connected party did not properly respond after a period of time'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'established connection failed because connected host has failed to respond. (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: '由于连接方在一段时间后没有正确答复或连接的主机没有反应，连接尝试失败。 (10.0.0.2:8848)'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'dial tcp 10.0.0.2:8848: i/o timeout'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons-others.refused-unnamed
    before: [reasons-others.grpc-deadline]
    says: {en: 'the program does not reach the server: nothing listens there', zh: '程序无法连接服务端：该地址没有监听'}
    reason: '^.*(?:Connect call failed \(|\[Errno (?:61|111)\] Connection refused|\[WinError 10061\]|cURL error 7: |curl_easy_perform\(\) failed: 7 |\(os error 111\))'
    trouble:
      severity: warning
      title: {en: 'the program cannot reach the server: nothing listens there', zh: '程序无法连接服务端：该地址没有监听'}
      cause: {en: 'The server does not run, or address or port in the settings of the program is wrong. In a container 127.0.0.1 is the container itself.', zh: '服务端未运行，或程序配置的地址、端口错误。在容器中 127.0.0.1 指容器自身。'}
      remedy: {en: 'Try the address where the program runs: curl -i http://HOST:8848/nacos/. Clients that speak gRPC need port 9848, too.', zh: '在程序所在环境测试：curl -i http://HOST:8848/nacos/。使用 gRPC 的客户端还需要 9848 端口。'}
    source: {class: 'Python, PHP, C++, Rust', versions: 'all'}
    samples:
      - line: 'OSError: Multiple exceptions: [Errno 111] Connect call failed (''10.0.0.2'', 8848)'
      - line: 'urllib.error.URLError: <urlopen error [Errno 111] Connection refused>'
      - line: 'ConnectionRefusedError: [Errno 61] Connection refused'
      - line: 'ConnectionRefusedError: [WinError 10061]'
      - line: 'cURL error 7: Failed to connect to 10.0.0.2 port 8848'
      - line: '[HTTPCli]-Get:curl_easy_perform() failed: 7 - Couldn''t connect to server'
      - line: 'tcp connect error: Connection refused (os error 111)'
  - id: reasons-others.silent-unnamed
    before: [reasons-others.grpc-unreachable]
    says: {en: 'the program got no answer from the server in time', zh: '程序未及时得到服务端的响应'}
    reason: '^.*(?:cURL error 28: |curl_easy_perform\(\) failed: 28 |urlopen error timed out|ConnectTimeoutError|(?:socket\.timeout|TimeoutError): timed out|ResponseTimeoutError|\[WinError 10060\]|configured HttpClient\.Timeout of )'
    trouble:
      severity: warning
      title: {en: 'the program got no answer from the server in time', zh: '程序未及时得到服务端的响应'}
      cause: {en: 'A firewall drops the packets, the server is paused, or the time that the program allows is very short.', zh: '防火墙丢弃了数据包、服务端停顿，或程序设置的超时过短。'}
      remedy: {en: 'Try it where the program runs: curl -i -m 5 http://HOST:8848/nacos/. If that answers, allow more time. In nacos-sdk-csharp DefaultTimeOut counts milliseconds.', zh: '在程序所在环境测试：curl -i -m 5 http://HOST:8848/nacos/。若有响应，请调大超时。nacos-sdk-csharp 的 DefaultTimeOut 单位是毫秒。'}
    source: {class: 'PHP, C++, Python, Node.js, .NET', versions: 'all'}
    samples:
      - line: 'cURL error 28: Operation timed out after 5000 milliseconds with 0 bytes received'
      - line: '[HTTPCli]-Get:curl_easy_perform() failed: 28 - Timeout was reached'
      - line: 'urllib.error.URLError: <urlopen error timed out>'
      - line: 'ConnectTimeoutError(<urllib3.connection.HTTPConnection object>)'
      - line: 'socket.timeout: timed out'
      - line: 'TimeoutError: timed out'
      - line: 'ResponseTimeoutError: Response timeout for 5000ms'
      - line: 'TimeoutError: [WinError 10060]'
      - line: 'The request was canceled due to the configured HttpClient.Timeout of 100 seconds elapsing.'
  - id: reasons-others.grpc-deadline
    says: {en: 'the server did not answer a gRPC request in time', zh: '服务端未及时响应 gRPC 请求'}
    reason: '^.*(?:code = DeadlineExceeded|StatusCode=\"DeadlineExceeded\"|StatusCode\.DEADLINE_EXCEEDED|status: DeadlineExceeded)'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'a gRPC request got no answer in time', zh: 'gRPC 请求未按时得到响应'}
      cause: {en: 'The line may be about a call to Nacos or to another service. The port may be blocked, one side may be overloaded or paused, or the call found no instance to go to.', zh: '该行可能是调用 Nacos，也可能是调用其他服务。可能是端口被拦截、某一端过载或停顿，或调用没有找到可用实例。'}
      remedy: {en: 'If the call went to another service, check that Nacos lists a healthy instance of it. If it went to Nacos and never worked, run on the client host: nc -vz HOST 9848 (main port + 1000). If it worked before, check CPU and garbage collection on both sides, and bypass the load balancer. In Python look for a blocking call in an async function: it stops the health checks too.', zh: '若调用的是其他服务，请确认 Nacos 中有它的健康实例。若调用的是 Nacos 且从未成功，请在客户端主机执行 nc -vz 主机 9848（主端口 + 1000）。若以前正常，请检查两端的 CPU 和垃圾回收，并绕过负载均衡。Python 中请查找 async 函数里的阻塞调用：它也会卡住健康检查。'}
    source: {class: 'gRPC of Go, .NET, Python, Rust', versions: 'all'}
    samples:
      - line: 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
      - line: 'Status(StatusCode="DeadlineExceeded", Detail="")'
      - line: 'status = StatusCode.DEADLINE_EXCEEDED'
      - line: 'tonic grpc status error: status: DeadlineExceeded'
  - id: reasons-others.grpc-unreachable
    says: {en: 'the client does not reach the gRPC port of Nacos (9848)', zh: '客户端无法连接 Nacos 的 gRPC 端口（9848）'}
    reason: '^.*(?:failed to connect to all addresses|Error starting gRPC call\.|tonic grpc transport error|failed to connect (?:nacos )?server\b)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the client could not set up its gRPC connection to Nacos', zh: '客户端未能与 Nacos 建立 gRPC 连接'}
      cause: {en: 'Port 9848 is not open from here, a proxy is in the way, or the server is 1.x. The server may also have answered in a way that this client cannot read. The web pages on 8848 may still work.', zh: '9848 端口从本机不可达、中间有代理，或服务端是 1.x；也可能是服务端有响应，但客户端无法解析。此时 8848 的页面可能仍能打开。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker, Kubernetes, security group). If it answers, exclude Nacos from the proxy (NO_PROXY) or VPN, and check that the client uses the main port (8848) and the same TLS setting as the server. If all that is right, read the first error in the log of the client, and update client and server (also r-nacos): their versions may not fit.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或放行端口（Docker、Kubernetes、安全组）。若能通，让 Nacos 不走代理（NO_PROXY）或 VPN，并确认客户端配置的是主端口（8848）、TLS 设置与服务端一致。若都没有问题，查看客户端日志中的第一条错误，并升级客户端和服务端（包括 r-nacos），两者版本可能不兼容。'}
      see: https://github.com/nacos-group/nacos-sdk-python/issues/248
    source: {class: 'gRPC of C, .NET, Rust, nacos-sdk-python', versions: 'all'}
    samples:
      - line: 'details = "failed to connect to all addresses"'
      - line: 'Status(StatusCode="Unavailable", Detail="Error starting gRPC call.")'
      - line: 'tonic grpc transport error: transport error'
      - line: 'v2.nacos.common.nacos_exception.NacosException: Error [-401]: failed to connect nacos server'
      - line: 'Failed to register MCP server to Nacos: Error [-401]: failed to connect server'
    refuses:
      - 'details = "failed to connect to all addresses": Too many open files'
      - 'details = "failed to connect to all addresses": No space left on device'
      - 'details = "failed to connect to all addresses": java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-others.all-servers
    says: {en: 'the client got no usable answer from any of its servers', zh: '客户端没有从任何服务端得到有效响应'}
    reason: '^.*[Ff]ailed to req API: ?\S{1,300} after all servers\((?!\[)(?<peer>[^)]{1,200})\)'
    trouble:
      severity: warning
      title: {en: 'the client got no usable answer from any of its servers ({peer})', zh: '客户端没有从任何服务端（{peer}）得到有效响应'}
      cause: {en: 'They were not reached, or refused the request. The lines above have the error of each one.', zh: '服务端不可达，或拒绝了请求。上方几行有每个服务端的具体错误。'}
      remedy: {en: 'Try it from the host of the client: curl -i http://HOST:8848/nacos/. Nacos 3.2 and later does not serve clients of API v1, such as the nacos package of Node.js.', zh: '在客户端主机测试：curl -i http://HOST:8848/nacos/。Nacos 3.2 起不再支持使用 v1 接口的客户端，Node.js 的 nacos 包就是其中之一。'}
      see: https://github.com/nacos-group/nacos-sdk-nodejs/issues/89
    source: {class: 'nacos-naming, nacos-sdk-csharp', versions: 'all'}
    samples:
      - line: 'Error: [CLIENT-BEAT] failed to send beat: {"port":8080}, caused by failed to req API: /nacos/v1/ns/instance/beat after all servers(10.0.0.2:8848) tried'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons-others.not-writable
    before: [reasons.not-writable]
    says: {en: 'the program may not write to a directory', zh: '程序没有写入目录的权限'}
    reason: '^.*(?:EACCES: permission denied, \w{2,10} ''|EROFS: read-only file system, \w{2,10} ''|\[Errno (?:13|30)\] (?:Permission denied|Read-only file system): ''|Access to the path '')(?<name>[^'']{1,300})'''
    trouble:
      severity: warning
      title: {en: 'the program is not allowed to write to {name}', zh: '程序没有写入 {name} 的权限'}
      cause: {en: 'The program runs as a user who does not own the directory, or its container has a read-only file system. Clients of Nacos write logs and a cache.', zh: '运行程序的用户没有该目录的权限，或容器文件系统只读。Nacos 客户端需要写日志和缓存。'}
      remedy: {en: 'Give the directory to that user, or name another one: Python log_dir and cache_dir, Node.js cacheDir.', zh: '把目录权限交给该用户，或指定其他目录：Python 为 log_dir 和 cache_dir，Node.js 为 cacheDir。'}
    source: {class: 'Node.js, Python, .NET', versions: 'all'}
    samples:
      - line: 'Error: EACCES: permission denied, mkdir ''/root/.node-diamond-client-cache'''
        fields: {name: '/root/.node-diamond-client-cache'}
      - line: 'Error: EROFS: read-only file system, mkdir ''/root/.node-diamond-client-cache'''
        fields: {name: '/root/.node-diamond-client-cache'}
      - line: 'PermissionError: [Errno 13] Permission denied: ''/root/logs/nacos'''
        fields: {name: '/root/logs/nacos'}
      - line: 'OSError: [Errno 30] Read-only file system: ''/root/logs'''
        fields: {name: '/root/logs'}
      - line: 'System.UnauthorizedAccessException: Access to the path ''/app/nacos-data'' is denied.'
        fields: {name: '/app/nacos-data'}
  - id: reasons-others.port-taken
    before: [reasons.port-taken]
    says: {en: 'a port that the program needs is taken', zh: '程序所需的端口已被占用'}
    reason: '^.*(?:listen EADDRINUSE: .{0,40}|Failed to bind to address (?=\S{3,80} address already)\S{3,80}|bind\(\) to (?=\S{1,80} failed \(98: )\S{1,80}):(?<port>\d{1,5})\b'
    trouble:
      severity: critical
      title: {en: 'port {port}, which the program needs, is taken', zh: '程序所需的端口 {port} 已被占用'}
      cause: {en: 'Another program listens there, or an earlier run of the same one has not ended.', zh: '该端口上有其他程序，或同一程序的旧进程没有退出。'}
      remedy: {en: 'Find the process: ss -ltnp | grep {port}. End that process or choose another port. nginx on a host with Nacos cannot take 8848 and 9848.', zh: '查看占用者：ss -ltnp | grep {port}，结束该进程或更换端口。nginx 与 Nacos 在同一主机时不能使用 8848 和 9848。'}
    source: {class: 'Node.js, Go, .NET, nginx', versions: 'all'}
    samples:
      - line: 'Error: listen EADDRINUSE: address already in use :::8080'
        fields: {port: '8080'}
      - line: 'nginx: [emerg] bind() to 0.0.0.0:8848 failed (98: Address already in use)'
        fields: {port: '8848'}
      - line: 'Failed to bind to address http://127.0.0.1:5000: address already in use.'
        fields: {port: '5000'}
    refuses:
      - 'listen tcp :8080'
  - id: reasons-others.no-json
    says: {en: 'the program expected JSON and got a web page or plain text', zh: '程序期望 JSON，得到的却是网页或纯文本'}
    reason: '^.*(?:invalid character ''.{1,6}'' looking for beginning of value|Unexpected token ''?<''?|''<'' is an invalid start of a value|Expecting value: line 1 column 1 \(char 0\))'
    trouble:
      severity: warning
      title: {en: 'the program expected JSON and got a web page or plain text', zh: '程序期望 JSON，得到的却是网页或纯文本'}
      cause: {en: 'The error page of a proxy or a login page answered, the address leads to the console (8080 in 3.x), or the configuration itself is not JSON.', zh: '应答的是代理错误页或登录页、地址指向了控制台（3.x 为 8080），或配置内容本身不是 JSON。'}
      remedy: {en: 'Fetch the same address by hand and read what comes: curl -i URL', zh: '用 curl -i 访问同一地址，查看实际返回的内容。'}
    source: {class: 'JSON libraries of Go, Node.js, .NET, Python', versions: 'all'}
    samples:
      - line: 'invalid character ''<'' looking for beginning of value'
      - line: 'SyntaxError: Unexpected token < in JSON at position 0'
      - line: 'SyntaxError: Unexpected token ''<'', "<!DOCTYPE "... is not valid JSON'
      - line: 'System.Text.Json.JsonException: ''<'' is an invalid start of a value.'
      - line: 'json.decoder.JSONDecodeError: Expecting value: line 1 column 1 (char 0)'
  - id: reasons-others.status
    says: {en: 'the server refuses a request of the client', zh: '服务端拒绝了客户端的请求'}
    reason: '^.*(?:request return error code|Request Error, code is|Server Error Status:|error code \[:) ?(?<status>[345]\d\d)\b'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses a request of the client with status {status}', zh: 'Nacos 以状态码 {status} 拒绝了客户端的请求'}
      cause: {en: '400: a name, address or port is empty or not allowed. 404: the configuration does not exist, the context path is wrong, or Nacos 3.2 and later lacks an old API. 500: the server failed.', zh: '400 表示名称、地址或端口为空或不合法；404 表示配置不存在、上下文路径错误，或 3.2 及以后版本已没有旧接口；500 表示服务端内部出错。'}
      remedy: {en: 'Send the same request with curl to see what the server says; the Go client logs it in nacos-sdk.log after "result:<". To change an instance, give the group, cluster and "ephemeral" that it was registered with; without heartbeats it is gone after 30 s. For 500 look into logs/nacos.log of the server.', zh: '用 curl 发送同样的请求以查看服务端的回答；Go 客户端会把它记录在 nacos-sdk.log 的 "result:<" 之后。修改实例时，分组、集群和 ephemeral 须与注册时一致；没有心跳的实例 30 秒后即被删除。若是 500，请查看服务端的 logs/nacos.log。'}
    source: {class: 'nacos-sdk-go, nacos-sdk-python, nacos-config', versions: 'all'}
    samples:
      - line: 'RegisterInstance err retry3times request failed,err=request return error code 400'
        fields: {status: '400'}
      - line: 'nacos.exception.NacosException: Request Error, code is 500'
        fields: {status: '500'}
      - line: 'Nacos Server Error Status: 500, url: http://10.0.0.2:8848/nacos/v1/cs/configs'
        fields: {status: '500'}
      - line: '[get-config] error code [:500] for data_id:app, group:DEFAULT_GROUP'
        fields: {status: '500'}
  - id: reasons-others.error-answer-cast
    says: {en: 'Nacos answered with an error, and the client could not read it', zh: 'Nacos 返回了错误，而客户端无法解析'}
    reason: '^.*\bErrorResponse(?:'' to type| cannot be cast to)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'Nacos answered with an error, and the client could not read it', zh: 'Nacos 返回了错误，而客户端无法解析'}
      cause: {en: 'The client expected a normal answer. The server refused the request, often for a missing login, a lost connection or a request that its version does not know.', zh: '客户端预期的是正常响应，而服务端拒绝了请求，常因未登录、连接已断开，或该版本不支持此请求。'}
      remedy: {en: 'Upgrade the client, so that it shows the real error. Check user, password and namespace, and read logs/remote.log of the server.', zh: '升级客户端以显示真正的错误。检查用户名、密码和命名空间，并查看服务端的 logs/remote.log。'}
    source: {class: 'Nacos clients', versions: 'all'}
    samples:
      - line: 'System.InvalidCastException: Unable to cast object of type ''Nacos.V2.Remote.Responses.ErrorResponse'' to type ''Shelf'''
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.api.remote.response.ErrorResponse cannot be cast to Shelf'
  - id: reasons-usual-java.not-connected
    says: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
    reason: '^.*(?:Error \[-401\]: client not connected\W{0,3}$|\bclient not connected, ?status:|\b[Cc]lient not connect\W{1,4}current status|\bclient not connected, ?current status: ?starting)'
    trouble:
      severity: warning
      topics: [nacos]
      group: not-connected
      wraps: true
      unless: [starting, disturbed, reconnected]
      title: {en: 'the client has no connection to a Nacos server', zh: '客户端没有连上 Nacos 服务端'}
      cause: {en: 'The gRPC port (the main port plus 1000) is closed, the address is wrong, or the server is down or is 1.x.', zh: 'gRPC 端口（主端口 +1000）不通、地址有误，或服务端未运行、仍是 1.x。'}
      remedy: {en: 'Run on the client host: nc -vz HOST 9848 (main port + 1000). If it fails, start Nacos or open the port (Docker: -p 9848:9848). If it answers, check the address that the client uses, any proxy, and the first error in its log.', zh: '在客户端主机执行 nc -vz HOST 9848（主端口 +1000）。不通则启动 Nacos 或放行该端口（Docker：-p 9848:9848）。若能通，检查客户端实际使用的地址、代理，以及其日志中的第一条错误。'}
    source: {class: 'nacos-sdk-python, RpcClient', versions: '>=2.0.0'}
    samples:
      - line: 'NacosException: Error [-401]: client not connected'
      - line: 'client not connected, current status:starting'
      - line: 'NacosException: Error [-401]: client not connected,status:RpcClientStatus.STARTING'
      - line: 'client not connect, current status: starting'
