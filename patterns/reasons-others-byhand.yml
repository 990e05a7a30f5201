# reasons-others-byhand.yml: what tests by hand say when Nacos does not answer properly: curl and other HTTP clients, and what MCP servers and Sentinel in Go say
patterns:
  - id: reasons-others-byhand.http-to-grpc
    says: {en: 'an HTTP request went to the gRPC port of Nacos', zh: 'HTTP 请求发到了 Nacos 的 gRPC 端口'}
    reason: '^.*(?:curl: \(1\) Received HTTP/0\.9|malformed HTTP response \"\\x00\\x00|BadStatusLine: \S{0,3}\\x00\\x00)'
    trouble:
      severity: notice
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
  - id: reasons-others-byhand.go-retry
    says: {en: 'the Go client got no usable answer from Nacos in three attempts', zh: 'Go 客户端三次请求 Nacos 均失败'}
    reason: '^.*(?:retry ?3 ?times request failed[!,]?(?:err=)?:? *$|retry\W{3}.{0,40}request failed!)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the Go client got no usable answer from Nacos in three attempts', zh: 'Go 客户端三次请求 Nacos 均失败'}
      cause: {en: 'This line does not say why. Usually the address is wrong, a port is closed, or the login is missing.', zh: '该行没有说明原因。通常是地址有误、端口不通或缺少账号。'}
      remedy: {en: 'Check IpAddr and Port (the main port, 8848) of the ServerConfig, and that 8848 and 9848 answer from this host. Then check Username, Password and NamespaceId (the id from the console, empty for "public"). In nacos-sdk.log in the LogDir of the client, "call domain error" has the reason.', zh: '检查 ServerConfig 的 IpAddr 和 Port（主端口 8848），并确认本机能连通 8848 和 9848；再检查 用户名、密码和 NamespaceId（控制台中的 ID，public 留空）。具体原因见客户端 LogDir 下 nacos-sdk.log 中的 call domain error。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/322
    source: {class: 'nacos-sdk-go', versions: '<2.0.0'}
    samples:
      - line: 'retry ... request failed!'
      - line: 'panic: RegisterServiceInstance failed!retry 3 times request failed!'
      - line: 'retry3times request failed,err='
  - id: reasons-others-byhand.parse-http
    says: {en: 'a Node.js program got an answer that is no HTTP', zh: 'Node.js 程序收到的响应不是 HTTP'}
    reason: '^.*Parse Error: (?:Expected HTTP/|Invalid (?:header|character|constant))'
    trouble:
      severity: warning
      title: {en: 'a Node.js program got an answer that is not HTTP', zh: 'Node.js 程序收到的响应不是 HTTP'}
      cause: {en: 'The address has the gRPC port (9848), or http where the server wants https.', zh: '地址使用了 gRPC 端口（9848），或服务端要求 https 而使用了 http。'}
      remedy: {en: 'Check that serverAddr or serverList has the main port, 8848. If it has, try curl -i with the same address from this host, and look for a proxy, a restart of the server, or http in place of https.', zh: '确认 serverAddr 或 serverList 中写的是主端口 8848。若无误，在本机用 curl -i 访问同一地址，并排查代理、服务端重启，以及是否把 https 写成了 http。'}
    source: {class: 'Node.js', versions: 'all'}
    samples:
      - line: 'Error: Parse Error: Expected HTTP/'
      - line: 'Error: Parse Error: Invalid header value char'
      - line: 'Error: Parse Error: Invalid character in chunk size'
      - line: 'Error: Parse Error: Invalid constant'
  - id: reasons-others-byhand.dotnet-no-http
    says: {en: 'a .NET application got an answer that is no HTTP', zh: '.NET 应用收到的响应不是 HTTP'}
    reason: '^.*The server returned an invalid or unrecognized response'
    trouble:
      severity: warning
      title: {en: 'a .NET application got an answer that is not HTTP', zh: '.NET 应用收到的响应不是 HTTP'}
      cause: {en: 'The address has the gRPC port (9848), or http where the server wants https.', zh: '地址使用了 gRPC 端口（9848），或服务端要求 https 而使用了 http。'}
      remedy: {en: 'Write port 8848 in ServerAddresses, and the right one of http:// and https://.', zh: 'ServerAddresses 中填写 8848 端口，并正确使用 http:// 或 https://。'}
    source: {class: '.NET', versions: 'all'}
    samples:
      - line: 'System.Net.Http.HttpRequestException: The server returned an invalid or unrecognized response.'
  - id: reasons-others-byhand.grpcurl
    says: {en: 'Nacos cannot be asked with grpcurl, but its gRPC port answers', zh: 'Nacos 不支持 grpcurl 查询，但其 gRPC 端口正常'}
    reason: '^.*server does not support the reflection API'
    trouble:
      severity: info
      title: {en: 'Nacos cannot be asked with grpcurl, but its gRPC port answers', zh: 'Nacos 不支持 grpcurl 查询，但其 gRPC 端口正常'}
      cause: {en: 'The tool wants a list of methods that Nacos does not give. The port is reachable.', zh: '该工具需要 Nacos 不提供的方法列表，说明端口已连通。'}
      remedy: {en: 'The port that was asked is open. If a client still fails, check that it uses the main port (8848) in its address, and read its own error.', zh: '所测端口是通的。若客户端仍然失败，确认其地址写的是主端口（8848），并查看客户端自身的报错。'}
      unless: [unattributed]
    source: {class: 'grpcurl', versions: 'all'}
    samples:
      - line: 'Failed to list services: server does not support the reflection API'
  - id: reasons-others-byhand.mcp-router-setting
    says: {en: 'nacos-mcp-router misses a setting', zh: 'nacos-mcp-router 缺少配置'}
    reason: '^.*(?<name>nacosAddr|passwd|userName) must be a non-empty string'
    trouble:
      severity: critical
      title: {en: 'nacos-mcp-router lacks a setting ({name})', zh: 'nacos-mcp-router 缺少配置（{name}）'}
      cause: {en: 'The variables of the process are empty. Programs such as Cursor or Claude pass only those that are in their own settings.', zh: '进程的环境变量为空。Cursor、Claude 等程序只传递其自身配置中写明的变量。'}
      remedy: {en: 'Set NACOS_ADDR (HOST:8848), NACOS_USERNAME and NACOS_PASSWORD, in the "env" block of the MCP settings.', zh: '在 MCP 配置的 env 中设置 NACOS_ADDR（HOST:8848）、NACOS_USERNAME 和 NACOS_PASSWORD。'}
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: 'ValueError: passwd must be a non-empty string'
        fields: {name: 'passwd'}
      - line: 'ValueError: nacosAddr must be a non-empty string'
        fields: {name: 'nacosAddr'}
      - line: 'ValueError: userName must be a non-empty string'
        fields: {name: 'userName'}
  - id: reasons-others-byhand.mcp-router-request
    says: {en: 'nacos-mcp-router cannot read the MCP servers of Nacos', zh: 'nacos-mcp-router 无法读取 Nacos 中的 MCP 服务'}
    reason: '^.*(?:failed to request with NACOS server, uri: .{1,400}?, code: (?<status>\d{3})|failed to get mcp server list\b)'
    trouble:
      severity: warning
      title: {en: 'nacos-mcp-router cannot read the MCP servers of Nacos', zh: 'nacos-mcp-router 无法读取 Nacos 中的 MCP 服务'}
      cause: {en: '403: username or password is wrong. 404: the server is older than 3.0, or the address leads to the console (8080).', zh: '403 表示用户名或密码错误；404 表示服务端低于 3.0，或地址指向控制台（8080）。'}
      remedy: {en: 'Set NACOS_ADDR to HOST:8848 of a Nacos 3.x, and a login that works in its console.', zh: '把 NACOS_ADDR 设为 Nacos 3.x 的 HOST:8848，并使用能登录控制台的账号。'}
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: 'failed to request with NACOS server, uri: /nacos/v3/admin/ai/mcp/list?pageNo=1, code: 404, response: b'''''
        fields: {status: '404'}
      - line: 'failed to get mcp server list response'
  - id: reasons-others-byhand.mcp-proxy
    says: {en: 'nacos-mcp-router cannot start the MCP server behind it', zh: 'nacos-mcp-router 无法启动被代理的 MCP 服务'}
    reason: '^.*(?:failed to initialize proxied MCP server|failed to init proxied mcp:|proxied_mcp_name must be set|NacosMcpRouterException: failed to init mcp server)'
    trouble:
      severity: critical
      title: {en: 'nacos-mcp-router cannot start the MCP server behind it', zh: 'nacos-mcp-router 无法启动被代理的 MCP 服务'}
      cause: {en: 'In MODE=proxy it needs the name of one server in PROXIED_MCP_NAME, and that server has to exist in Nacos and answer.', zh: 'MODE=proxy 时需要用 PROXIED_MCP_NAME 指定一个服务，且该服务要存在于 Nacos 中并能响应。'}
      remedy: {en: 'Compare the name with the MCP list in the console. Start the command of that server by hand to see why it fails.', zh: '与控制台的 MCP 列表核对名称，并手动执行该服务的启动命令查看失败原因。'}
      see: https://github.com/nacos-group/nacos-mcp-router/issues/19
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: 'NacosMcpRouterException: failed to initialize proxied MCP server orders-mcp'
      - line: 'NameError: failed to init proxied mcp: orders-mcp'
      - line: 'NacosMcpRouterException: proxied_mcp_name must be set in proxy mode'
      - line: 'nacos_mcp_router.router_exceptions.NacosMcpRouterException: failed to init mcp server'
  - id: reasons-others-byhand.higress-registry
    says: {en: 'the MCP registry in Higress cannot use Nacos', zh: 'Higress 的 MCP 注册中心无法使用 Nacos'}
    reason: '^.*failed to initial (?:nacos|naming) config client: (?!.{0,600}(?:refused|timeout|not connected))'
    trouble:
      severity: warning
      title: {en: 'the MCP registry in Higress cannot use Nacos', zh: 'Higress 的 MCP 注册中心无法使用 Nacos'}
      cause: {en: 'The settings of the server of type nacos-mcp-registry are incomplete: serverAddr, namespace, username and password are read from there.', zh: 'nacos-mcp-registry 类型的服务配置不完整，其中应有 serverAddr、namespace、username 和 password。'}
      remedy: {en: 'In the ConfigMap higress-config, below mcpServer: servers: config:, write serverAddr as HOST:8848 and the namespace by its id.', zh: '在 ConfigMap higress-config 的 mcpServer: servers: config: 下，serverAddr 写作 HOST:8848，namespace 填 ID。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'failed to initialize NacosMcpRegistry: failed to initial naming config client: [client.SetServerConfig] configs is empty'
      - line: 'failed to initial nacos config client: EOF'
    refuses:
      - 'failed to initial nacos config client: dial tcp: connection refused'
      - 'failed to initial nacos config client: dial tcp: i/o timeout'
      - 'failed to initial nacos config client: client not connected, current status:STARTING'
  - id: reasons-others-byhand.sentinel-go
    says: {en: 'Sentinel in a Go program could not read its rules from Nacos', zh: 'Go 程序中的 Sentinel 无法从 Nacos 读取规则'}
    reason: '^.*Failed to (?:read the nacos data source when initialization|listen to the nacos data source), err: (?!.{0,600}(?:refused|timeout|not connected))'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Sentinel in a Go program could not read its rules from Nacos', zh: 'Go 程序中的 Sentinel 无法从 Nacos 读取规则'}
      cause: {en: 'There is no configuration with that dataId and group in the namespace, or the login may not read it.', zh: '命名空间中没有对应 dataId 和 group 的配置，或用户没有读取权限。'}
      remedy: {en: 'Create the rules in the console under exactly that group and dataId, as a JSON list, e.g. [] for no rules.', zh: '在控制台用完全一致的 group 和 dataId 创建规则，内容为 JSON 列表，没有规则时填 []。'}
    source: {class: 'sentinel-golang', versions: 'all'}
    samples:
      - line: 'Failed to read the nacos data source when initialization, err: config not found'
      - line: 'Failed to listen to the nacos data source, err: EOF'
    refuses:
      - 'Failed to listen to the nacos data source, err: dial tcp: connection refused'
      - 'Failed to listen to the nacos data source, err: dial tcp: i/o timeout'
      - 'Failed to listen to the nacos data source, err: client not connected, current status:STARTING'
  - id: reasons-others-byhand.mcp-install
    says: {en: 'nacos-mcp-router cannot connect to an MCP server that it found in Nacos', zh: 'nacos-mcp-router 无法连接在 Nacos 中找到的 MCP 服务'}
    reason: '^.*failed to install mcp server: ?(?<name>[\w.-]{1,100})'
    trouble:
      severity: warning
      title: {en: 'nacos-mcp-router cannot connect to the MCP server {name}', zh: 'nacos-mcp-router 无法连接 MCP 服务 {name}'}
      cause: {en: 'It is in Nacos, but its address does not answer, or it was restarted and the old connection is dead.', zh: 'Nacos 中有该服务，但其地址没有响应，或服务重启后旧连接已失效。'}
      remedy: {en: 'Try the address from the MCP page of the console with curl. Restart the router, and update it: uvx nacos-mcp-router@latest', zh: '用 curl 测试控制台 MCP 页面中的地址。重启 router 并升级：uvx nacos-mcp-router@latest'}
      see: https://github.com/alibaba/nacos/issues/13582
    source: {class: 'nacos-mcp-router', versions: 'all'}
    samples:
      - line: '2026-01-05 17:42:10 | nacos_mcp_router | WARNING  | failed to install mcp server: orders-mcp'
        fields: {name: 'orders-mcp'}
  - id: reasons-others-byhand.mcp-first
    says: {en: 'Nacos does not have this MCP server yet; that is normal at its first start', zh: 'Nacos 中还没有该 MCP 服务，首次启动时属正常'}
    reason: '^.*can not found McpServer info from nacos'
    trouble:
      severity: info
      title: {en: 'Nacos does not have this MCP server yet; that is normal at its first start', zh: 'Nacos 中还没有该 MCP 服务，首次启动时属正常'}
      cause: {en: 'The program looks first, and then registers itself.', zh: '程序先查询，再注册自己。'}
      remedy: {en: 'Check in the MCP page of the console whether it appears after some seconds.', zh: '几秒后在控制台的 MCP 页面确认它是否出现。'}
      see: https://github.com/nacos-group/nacos-mcp-wrapper-python/issues/18
    source: {class: 'nacos-mcp-wrapper-python', versions: 'all'}
    samples:
      - line: 'can not found McpServer info from nacos,orders-mcp,version:1.0.0'
  - id: reasons-others-byhand.mcp-different
    says: {en: 'an MCP server is in Nacos with other data under the same version', zh: 'Nacos 中同一版本的 MCP 服务信息不一致'}
    reason: '^.*mcp server info is not compatible, ?(?<name>[\w.-]{1,100})'
    trouble:
      severity: critical
      title: {en: 'the MCP server {name} is in Nacos with other data under the same version', zh: 'Nacos 中同一版本的 MCP 服务 {name} 信息不一致'}
      cause: {en: 'Kind, address or tools changed, and a version that is published is not overwritten.', zh: '协议、地址或工具有变化，而已发布的版本不会被覆盖。'}
      remedy: {en: 'Raise "version" in the program, or delete the old entry in the MCP page of the console.', zh: '在程序中提高 version，或在控制台的 MCP 页面删除旧条目。'}
    source: {class: 'nacos-mcp-wrapper-python', versions: 'all'}
    samples:
      - line: 'mcp server info is not compatible,orders-mcp,version:1.0.0,reason:type not match'
        fields: {name: 'orders-mcp'}
  - id: reasons-others-byhand.answer-empty
    says: {en: 'Nacos answered with an empty list', zh: 'Nacos 返回了空列表'}
    reason: '^.*(?<!.)\{"(?:name|count|totalCount)":.{0,300}"(?:hosts|doms|pageItems)": ?\[\]'
    trouble:
      severity: notice
      title: {en: 'Nacos answered with an empty list', zh: 'Nacos 返回了空列表'}
      cause: {en: 'Nothing is there under that name, in the namespace and group that were asked. Without them Nacos looks in public and DEFAULT_GROUP.', zh: '所查询的命名空间和分组下没有该名称的数据。不指定时 Nacos 查询 public 和 DEFAULT_GROUP。'}
      remedy: {en: 'If you expect entries, send the id of the namespace (namespaceId; tenant for configurations in v1) and the group as the console shows them. Offline instances are not listed, and an ephemeral one that was registered by HTTP goes after 30 s without heartbeats.', zh: '若应有数据，请按控制台所示传入命名空间 ID（namespaceId；v1 配置接口为 tenant）和分组。已下线的实例不会列出；通过 HTTP 注册的临时实例 30 秒没有心跳即被删除。'}
    source: {class: 'Nacos', versions: 'all'}
    samples:
      - line: '{"name":"DEFAULT_GROUP@@shelf","hosts":[]}'
      - line: '{"count":0,"doms":[]}'
      - line: '{"totalCount":0,"pageItems":[]}'
    refuses:
      - '{"count":1,"doms":["shelf"]}'
  - id: reasons-others-byhand.health-down
    says: {en: 'a health check for Nacos is DOWN', zh: '针对 Nacos 的健康检查为 DOWN'}
    reason: '^.*"(?<name>nacosConfig|nacosDiscovery)": ?\{"status": ?"DOWN"'
    trouble:
      severity: warning
      title: {en: 'the health check {name} of the application is DOWN', zh: '应用的健康检查 {name} 为 DOWN'}
      cause: {en: 'Its Nacos client has no working connection at the moment.', zh: '其 Nacos 客户端当前没有可用的连接。'}
      remedy: {en: 'From the host of the application run nc -vz HOST 9848 (main port + 1000), and read ~/logs/nacos/remote.log. Keep this check out of the liveness probe, or a fault of Nacos restarts the application.', zh: '在应用主机执行 nc -vz HOST 9848（主端口 + 1000），并查看 ~/logs/nacos/remote.log。不要把该检查用于存活探针，否则 Nacos 故障会导致应用重启。'}
    source: {class: 'Spring Cloud Alibaba', versions: 'all'}
    samples:
      - line: '{"status":"DOWN","components":{"nacosConfig":{"status":"DOWN"}}}'
        fields: {name: 'nacosConfig'}
      - line: '{"nacosDiscovery":{"status":"DOWN"}}'
        fields: {name: 'nacosDiscovery'}
    refuses:
      - '{"nacosConfig":{"status":"UP"}}'
