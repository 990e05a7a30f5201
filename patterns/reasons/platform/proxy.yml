# nginx and other proxies between clients and Nacos.
patterns:
  - id: reasons-others.nginx-stream
    before: [reasons-others-gateway.nginx-directive]
    says: {en: 'nginx does not take the "stream" block that forwards port 9848', zh: 'nginx 不接受用于转发 9848 端口的 stream 配置'}
    reason: '^.*(?:unknown directive \"stream\"|\"stream\" directive is not allowed here)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'nginx does not accept the "stream" block that forwards port 9848', zh: 'nginx 不接受用于转发 9848 端口的 stream 配置'}
      cause: {en: 'Its stream module is not loaded, or the block is inside of "http".', zh: '没有加载 stream 模块，或 stream 写在了 http 块内。'}
      remedy: {en: 'Put the block "stream" beside the block "http", not into it. Install the module (nginx-mod-stream, in Debian libnginx-mod-stream) and load it in the first line: load_module modules/ngx_stream_module.so;', zh: '把 stream 块与 http 块并列，不要写在其中。安装模块（nginx-mod-stream，Debian 为 libnginx-mod-stream），并在首行加载：load_module modules/ngx_stream_module.so;'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] unknown directive "stream" in /etc/nginx/nginx.conf:30'
      - line: 'nginx: [emerg] "stream" directive is not allowed here in /etc/nginx/conf.d/nacos.conf:1'
  - id: reasons-others.nginx-selinux
    before: [reasons-others.refused]
    says: {en: 'the system forbids nginx to connect to the server behind it, usually through SELinux', zh: '系统禁止 nginx 连接后端服务，通常是 SELinux 所致'}
    reason: '^.*connect\(\) to (?!unix:)\S{3,100} failed \(13: Permission denied\)'
    trouble:
      severity: critical
      title: {en: 'the system forbids nginx to connect to the server behind it, usually through SELinux', zh: '系统禁止 nginx 连接后端服务，通常是 SELinux 所致'}
      cause: {en: 'With SELinux on, a web server may not open connections of its own.', zh: '开启 SELinux 时，Web 服务默认不能主动建立连接。'}
      remedy: {en: 'Run: setsebool -P httpd_can_network_connect 1', zh: '执行 setsebool -P httpd_can_network_connect 1'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [crit] 7#7: *1 connect() to 10.0.0.2:8848 failed (13: Permission denied) while connecting to upstream'
  - id: reasons-others.nginx-port-forbidden
    before: [reasons-others.refused]
    says: {en: 'nginx may not listen on a port', zh: 'nginx 没有监听端口的权限'}
    reason: '^.*bind\(\) to \S{3,100}:(?<port>\d{1,5}) failed \(13: '
    trouble:
      severity: critical
      title: {en: 'nginx is not allowed to listen on port {port}', zh: 'nginx 没有监听端口 {port} 的权限'}
      cause: {en: 'Ports below 1024 need root. With SELinux on, a web server can use only the ports that are listed for it.', zh: '1024 以下的端口需要 root。开启 SELinux 时，Web 服务只能使用策略中列出的端口。'}
      remedy: {en: 'Start nginx as root, or add the port: semanage port -a -t http_port_t -p tcp {port}', zh: '以 root 启动 nginx，或把端口加入策略：semanage port -a -t http_port_t -p tcp {port}'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] bind() to 0.0.0.0:9848 failed (13: Permission denied)'
        fields: {port: '9848'}
  - id: reasons-others.nginx-path-letters
    before: [reasons-others.refused]
    says: {en: 'nginx cannot read its files because their path has Chinese or other special characters', zh: '路径含有中文等特殊字符，nginx 无法读取文件'}
    reason: '^.*nginx: .{0,400}failed \(1113: No mapping for the Unicode'
    trouble:
      severity: critical
      title: {en: 'nginx cannot read its files because their path has Chinese or other special characters', zh: '路径含有中文等特殊字符，nginx 无法读取文件'}
      cause: {en: 'nginx for Windows cannot convert such a path.', zh: 'Windows 版 nginx 无法转换这样的路径。'}
      remedy: {en: 'Move nginx and the files that it serves to a path of English letters, such as D:\nginx.', zh: '把 nginx 及其使用的文件移到纯英文路径，如 D:\nginx。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] CreateFile() "D:\工具\nginx/conf/nginx.conf" failed (1113: No mapping for the Unicode character exists in the target multi-byte code page)'
  - id: reasons-others.nginx-name
    before: [reasons-others.refused]
    says: {en: 'nginx does not start because it cannot resolve a name', zh: 'nginx 无法解析上游主机名，因此没有启动'}
    reason: '^.*host not found in upstream \"(?<name>[^\":/]{1,200})'
    trouble:
      severity: critical
      topics: [host]
      title: {en: 'nginx does not start because it cannot resolve the name {name}', zh: 'nginx 无法解析主机名 {name}，因此没有启动'}
      cause: {en: 'It resolves the names of all upstreams once, when it starts. In Docker the other container has to run by then, in the same network.', zh: 'nginx 只在启动时解析一次上游主机名。在 Docker 中，对方容器此时必须已在同一网络中运行。'}
      remedy: {en: 'Start Nacos first (depends_on), put both containers into one network, or write the IP address into the upstream.', zh: '先启动 Nacos（depends_on），让两个容器处于同一网络，或在 upstream 中填写 IP 地址。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] host not found in upstream "nacos1:8848" in /etc/nginx/nginx.conf:12'
        fields: {name: 'nacos1'}
  - id: reasons-others.nginx-connections
    before: [reasons-others.refused]
    says: {en: 'nginx has no connection left', zh: 'nginx 的连接数已用尽'}
    reason: '^.*worker_connections are not enough'
    trouble:
      severity: critical
      title: {en: 'nginx has no connection left', zh: 'nginx 的连接数已用尽'}
      cause: {en: 'Each client of Nacos keeps at least one connection open all the time, and nginx needs two for it.', zh: '每个 Nacos 客户端都会长期保持至少一个连接，nginx 为此占用两个。'}
      remedy: {en: 'Raise worker_connections in the "events" block, and worker_rlimit_nofile to twice that number. Then reload nginx.', zh: '调大 events 块中的 worker_connections，并把 worker_rlimit_nofile 设为其两倍，然后重新加载 nginx。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [alert] 7#7: 1024 worker_connections are not enough'
  - id: reasons-others.nginx-none-live
    before: [reasons-others.refused]
    says: {en: 'nginx takes all servers behind it for dead', zh: 'nginx 认为所有后端服务都不可用'}
    reason: '^.*no live upstreams while connecting to upstream'
    trouble:
      severity: critical
      title: {en: 'nginx considers all its upstream servers dead', zh: 'nginx 认为所有后端服务都不可用'}
      cause: {en: 'Each of them refused a connection or did not answer in time. Then nginx does not ask it for 10 seconds.', zh: '每个后端都拒绝了连接或响应超时，此后 nginx 在 10 秒内不再访问它们。'}
      remedy: {en: 'The first error before this line says why. Try it on the host of nginx: curl -i http://HOST:8848/nacos/', zh: '该行之前的第一条错误说明了原因。在 nginx 主机上测试：curl -i http://HOST:8848/nacos/'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 no live upstreams while connecting to upstream, client: 10.0.0.9, server: nacos.example'
  - id: reasons-others.nginx-closed-early
    before: [reasons-others.refused]
    says: {en: 'the server behind nginx closed the connection without an answer', zh: 'nginx 后端的服务未响应就关闭了连接'}
    reason: '^.*upstream prematurely closed connection'
    trouble:
      severity: warning
      title: {en: 'the server behind nginx closed the connection without an answer', zh: 'nginx 后端的服务未响应就关闭了连接'}
      cause: {en: 'nginx sends plain HTTP to a port that expects gRPC (9848). Or the server was just restarted.', zh: 'nginx 把普通 HTTP 请求转发到了 gRPC 端口（9848），也可能后端刚刚重启。'}
      remedy: {en: 'Forward 8848 with proxy_pass in "http", and 9848 as TCP in a "stream" block.', zh: '8848 在 http 块中用 proxy_pass 转发，9848 在 stream 块中以 TCP 转发。'}
      unless: [unattributed]
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 upstream prematurely closed connection while reading response header from upstream, client: 10.0.0.9'
  - id: reasons-others.nginx-provider-silent
    before: [reasons-others.nginx-silent]
    says: {en: 'a call through nginx or APISIX to an application timed out', zh: '经 nginx 或 APISIX 对应用的调用超时'}
    reason: '^.*upstream timed out \(\d{2,5}: .{1,60}? while (?<name>connecting to|reading response header from) upstream.{1,2000}?upstream: \"\w{4,5}://(?![^/\"]{1,120}:\d?[89]84[89]\b)(?<peer>[\w.-]{1,120}:\d{1,5})(?=[/\"])(?!/nacos\b|/v3/console/)'
    trouble:
      severity: warning
      about: peer
      title: {en: 'calls through the gateway to {peer} timed out while {name} it', zh: '经网关对 {peer} 的调用超时（while {name}）'}
      cause: {en: 'That is an application, not Nacos. If no connection is made, the instance is usually gone and the gateway still has its address; otherwise the application is slow.', zh: '该地址属于应用，而非 Nacos。若无法建立连接，通常是实例已不存在而网关仍保留其地址；否则是应用响应慢。'}
      remedy: {en: 'Check whether {peer} still runs, and whether Nacos lists it. If only the gateway has it, check its connection to Nacos and reload it. If Nacos lists an instance that is gone, take it offline.', zh: '请确认 {peer} 是否仍在运行、Nacos 是否仍列出它。若只有网关保留该地址，请检查网关到 Nacos 的连接并重新加载。若 Nacos 仍列出已不存在的实例，请将其下线。'}
    source: {class: 'nginx', versions: 'all', basis: thread}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 upstream timed out (110: Connection timed out) while connecting to upstream, client: 10.0.0.9, server: _, request: "GET /cart HTTP/1.1", upstream: "http://10.0.3.4:9000/cart", host: "shop.example"'
        fields: {name: 'connecting to', peer: '10.0.3.4:9000'}
      - line: 'upstream timed out (110: Connection timed out) while reading response header from upstream, client: 10.0.0.9, upstream: "grpc://10.0.3.4:9000"'
        fields: {name: 'reading response header from', peer: '10.0.3.4:9000'}
    refuses:
      - 'upstream timed out (110: Connection timed out) while connecting to upstream, client: 10.0.0.9, upstream: "http://10.0.3.4:8080/v3/console/server/state"'
      - '2026/01/05 10:00:00 [error] 7#7: *9 upstream timed out (110: Connection timed out) while connecting to upstream, client: 10.0.0.9, upstream: "grpc://10.0.3.4:9848"'
      - '2026/01/05 10:00:00 [error] 7#7: *9 upstream timed out (110: Connection timed out) while connecting to upstream, client: 10.0.0.9, upstream: "http://10.0.3.4:8080/nacos/v1/cs/configs"'
  - id: reasons-others.nginx-silent
    before: [reasons-others.refused]
    says: {en: 'the server behind nginx did not answer in time', zh: 'nginx 后端的服务响应超时'}
    reason: '^.*upstream timed out \(\d{2,5}: '
    trouble:
      severity: warning
      title: {en: 'the server behind nginx did not answer in time', zh: 'nginx 后端的服务响应超时'}
      cause: {en: '"while connecting": the port is not reachable. "while reading": the server is slow, or a client of 1.x waits for changes, which takes 30 seconds by design.', zh: 'while connecting 表示端口不可达；while reading 表示服务响应慢，或 1.x 客户端在长轮询等待变更，正常就会持续 30 秒。'}
      remedy: {en: 'Check the network from nginx to the address after "upstream:" in the line. Set proxy_read_timeout to 60s or more, with grpc_pass also grpc_read_timeout to 1h.', zh: '检查 nginx 到该行 upstream: 后地址的网络。把 proxy_read_timeout 设为 60s 以上；使用 grpc_pass 时还要把 grpc_read_timeout 设为 1h。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 upstream timed out (110: Connection timed out) while reading response header from upstream, client: 10.0.0.9'
  - id: reasons-others.nginx-unreachable
    before: [reasons-others.refused-grpc]
    says: {en: 'nginx does not reach a server behind it', zh: 'nginx 无法连接后端服务'}
    reason: '^.*connect\(\) failed \(\d{2,5}: .{1,2000}?upstream: \"(?<peer>[^\"]{1,200})\"'
    trouble:
      severity: warning
      topics: [peer]
      title: {en: 'nginx cannot reach {peer}', zh: 'nginx 无法连接 {peer}'}
      cause: {en: 'Nothing listens there, or a firewall refuses. In a container 127.0.0.1 is the container of nginx itself.', zh: '该地址没有监听，或被防火墙拒绝。在容器中 127.0.0.1 指 nginx 自身的容器。'}
      remedy: {en: 'Check that the server runs, and try the address on the host of nginx. Between containers use the name of the service in place of 127.0.0.1.', zh: '确认后端在运行，并在 nginx 所在主机测试该地址。容器之间用服务名代替 127.0.0.1。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.9, server: nacos.example, request: "GET /nacos/ HTTP/1.1", upstream: "http://10.0.0.2:8848/nacos/", host: "nacos.example"'
        fields: {peer: 'http://10.0.0.2:8848/nacos/'}
  - id: reasons-others.body-too-large
    says: {en: 'a proxy refuses a request because it is too large', zh: '请求体过大，被代理拒绝'}
    reason: '^.*(?:client intended to send too large body|413 (?:Request Entity|Payload|Content) Too Large)'
    trouble:
      severity: warning
      title: {en: 'a proxy refuses a request because it is too large', zh: '请求体过大，被代理拒绝'}
      cause: {en: 'A configuration or an import is larger than the proxy accepts, in nginx 1 MB.', zh: '发布的配置或导入的文件超过代理上限，nginx 默认为 1 MB。'}
      remedy: {en: 'Set client_max_body_size 20m; in nginx. In a Kubernetes ingress it is the annotation nginx.ingress.kubernetes.io/proxy-body-size: 20m', zh: '在 nginx 中设置 client_max_body_size 20m;。Kubernetes Ingress 使用注解 nginx.ingress.kubernetes.io/proxy-body-size: 20m'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *9 client intended to send too large body: 2097152 bytes'
      - line: '<head><title>413 Request Entity Too Large</title></head>'
      - line: 'HTTP/1.1 413 Payload Too Large'
      - line: 'HTTP/1.1 413 Content Too Large'
  - id: reasons-others.address-too-long
    says: {en: 'a proxy refuses a request because its address or header is too long', zh: '请求地址或请求头过长，被代理拒绝'}
    reason: '^.*(?:414 Request-URI Too Large|client sent too long URI|Request Header Or Cookie Too Large|client sent too long header line)'
    trouble:
      severity: warning
      title: {en: 'a proxy refuses a request because its address or header is too long', zh: '请求地址或请求头过长，被代理拒绝'}
      cause: {en: 'Clients of 1.x write the metadata of an instance into the address. A long token or many cookies have the same effect.', zh: '1.x 客户端把实例元数据写在请求地址中。过长的令牌或过多的 cookie 也会这样。'}
      remedy: {en: 'Set large_client_header_buffers 4 32k; in nginx, or make the metadata smaller.', zh: '在 nginx 中设置 large_client_header_buffers 4 32k;，或减小元数据。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '<head><title>414 Request-URI Too Large</title></head>'
      - line: '[info] 7#7: *9 client sent too long URI while reading client request line'
      - line: '<center>Request Header Or Cookie Too Large</center>'
      - line: '[info] 7#7: *9 client sent too long header line: "Cookie"'
  - id: reasons-others.gateway-timeout
    says: {en: 'a proxy before the server waited too long for an answer', zh: '代理等待服务端响应超时（504）'}
    reason: '^.*504 Gateway Time-?[Oo]ut'
    trouble:
      severity: warning
      title: {en: 'a proxy in front of the server waited too long for an answer', zh: '代理等待服务端响应超时（504）'}
      cause: {en: 'The server is paused or is overloaded, or the proxy cannot reach it. Nacos itself never answers 504.', zh: '服务端停顿、过载，或代理无法访问它。Nacos 自身不会返回 504。'}
      remedy: {en: 'Ask the server directly, without the proxy: curl -i http://HOST:8848/nacos/. If it answers at once, fix the network from the proxy to it; else look at its CPU, memory and database.', zh: '绕过代理直接访问服务端：curl -i http://HOST:8848/nacos/。若立即响应，检查代理到服务端的网络；否则检查服务端的 CPU、内存和数据库。'}
    source: {class: 'HTTP proxies', versions: 'all'}
    samples:
      - line: '<head><title>504 Gateway Time-out</title></head>'
      - line: 'HTTP/1.1 504 Gateway Timeout'
  - id: reasons-others.gateway-unavailable
    says: {en: 'a proxy has no server to which it could forward the request', zh: '代理没有可用的后端服务（503）'}
    reason: '^.*503 Service Temporarily Unavailable'
    trouble:
      severity: warning
      title: {en: 'a proxy has no server to which it could forward the request', zh: '代理没有可用的后端服务（503）'}
      cause: {en: 'Its list of servers is empty, or none passes its health check. In Kubernetes no pod behind the service is ready.', zh: '后端列表为空，或全部未通过健康检查。在 Kubernetes 中是 Service 后没有就绪的 Pod。'}
      remedy: {en: 'Check the health of the servers in the proxy or load balancer, in Kubernetes: kubectl get endpoints SERVICE. {on <3}The check for Nacos is http://nacos.example:8848{path:readiness}.{/} {on >=3}The check for Nacos is http://nacos.example:8080{path:console-readiness}.{/}', zh: '在代理或负载均衡中查看后端健康状态，Kubernetes 执行 kubectl get endpoints SERVICE。{on <3}Nacos 的健康检查地址为 http://nacos.example:8848{path:readiness}。{/}{on >=3}Nacos 的健康检查地址为 http://nacos.example:8080{path:console-readiness}。{/}'}
    source: {class: 'nginx, APISIX', versions: 'all'}
    samples:
      - line: '<head><title>503 Service Temporarily Unavailable</title></head>'
  - id: reasons-others.proxy-environment
    before: [reasons-others.refused]
    says: {en: 'the program sends its requests to a proxy, which does not let them through', zh: '程序把请求发给了代理，而代理没有放行'}
    reason: '^.*(?:proxyconnect tcp: |HTTP proxy returned response code|[Cc]annot connect to proxy|Tunnel connection failed: |from proxy after CONNECT|CONNECT tunnel failed|tunneling socket could not be established|The proxy tunnel request to proxy|HttpProxyConnectException: )'
    trouble:
      severity: warning
      title: {en: 'the program sends its requests to a proxy, which does not let them through', zh: '程序把请求发给了代理，而代理没有放行'}
      cause: {en: 'HTTP_PROXY, HTTPS_PROXY or http.proxyHost is set, and the address of Nacos is not excluded.', zh: '设置了 HTTP_PROXY、HTTPS_PROXY 或 http.proxyHost，且没有排除 Nacos 的地址。'}
      remedy: {en: 'Exclude all servers and restart the program: NO_PROXY=10.0.0.2,nacos.example, in Java -Dhttp.nonProxyHosts="10.0.0.2|nacos.example".', zh: '排除所有服务端地址后重启程序：NO_PROXY=10.0.0.2,nacos.example，Java 为 -Dhttp.nonProxyHosts="10.0.0.2|nacos.example"。'}
      see: https://github.com/alibaba/nacos/issues/11809
    source: {class: 'HTTP libraries of all languages', versions: 'all'}
    samples:
      - line: 'Get "http://10.0.0.2:8848/nacos/v1/ns/service/list": proxyconnect tcp: EOF'
      - line: 'HTTP proxy returned response code 403'
      - line: 'ProxyError(''Cannot connect to proxy.'', OSError(0))'
      - line: 'OSError: Tunnel connection failed: 403 Forbidden'
      - line: 'Received HTTP code 403 from proxy after CONNECT'
      - line: 'CONNECT tunnel failed, response 403'
      - line: 'Error: tunneling socket could not be established, statusCode=403'
      - line: 'The proxy tunnel request to proxy ''http://10.0.0.7:3128/'' failed with status code ''403''.'
      - line: 'io.netty.handler.proxy.HttpProxyHandler$HttpProxyConnectException: http, none, /10.0.0.7:3128 => /10.0.0.2:9848, status: 403 Forbidden'
  - id: reasons-others.grpc-behind-http
    says: {en: 'a proxy answered the gRPC request, not Nacos', zh: '应答 gRPC 请求的是代理，而不是 Nacos'}
    reason: '^.*(?:Bad gRPC response\. (?:HTTP status code|Invalid content-type)|Received http2 header with status: |Received HTTP status code \d{3}|mapped from HTTP status code)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a proxy answered the gRPC request, not Nacos', zh: '应答 gRPC 请求的是代理，而不是 Nacos'}
      cause: {en: 'It serves web pages on that port and does not forward gRPC, or it cannot reach Nacos. The status in the line is its own.', zh: '该端口上的代理只提供 HTTP 服务、没有转发 gRPC，或无法访问 Nacos。该行中的状态码来自代理。'}
      remedy: {en: 'Forward port 9848 as a TCP stream, not as HTTP. The public port has to be 1,000 above the one in the address of the client.', zh: '以 TCP 方式转发 9848 端口，不要用 HTTP。对外端口必须比客户端地址中的端口大 1000。'}
      unless: [unattributed]
    source: {class: 'gRPC of .NET, C, Node.js, Rust', versions: 'all'}
    samples:
      - line: 'Status(StatusCode="Cancelled", Detail="Bad gRPC response. Invalid content-type value: text/html")'
      - line: 'details = "Received http2 header with status: 502"'
      - line: 'Error: 14 UNAVAILABLE: Received HTTP status code 503'
      - line: 'grpc-status header missing, mapped from HTTP status code 404'
      - line: 'Status(StatusCode="Unavailable", Detail="Bad gRPC response. HTTP status code: 404")'
  - id: reasons-others.proxy-page
    says: {en: 'a proxy before the server answered, not Nacos', zh: '应答的是代理而不是 Nacos'}
    reason: '^.*<title>(?<status>[45]\d\d) (?:Not Found|Forbidden|Internal Server Error|Bad Request|Not Allowed|Unauthorized|Service Unavailable|Authorization Required)</title>'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a web server or proxy in front of Nacos answers {status}, not Nacos itself', zh: '返回 {status} 的是 Nacos 前面的 Web 服务或代理，而不是 Nacos'}
      cause: {en: 'Pages of this form come from nginx and similar servers. 404: it has no rule for the path. 403: it blocks the client. 500: it had an internal error.', zh: '这种页面来自 nginx 等代理。404 表示没有匹配该路径的规则，403 表示拒绝该客户端，500 表示代理自身出错。'}
      remedy: {en: 'Read the error log of the proxy. Forward the whole path /nacos/ to port 8848 without changing it.', zh: '查看代理的错误日志，并把 /nacos/ 路径原样转发到 8848 端口。'}
    source: {class: 'nginx, OpenResty, Tengine', versions: 'all'}
    samples:
      - line: '<head><title>404 Not Found</title></head>'
        fields: {status: '404'}
      - line: '<head><title>403 Forbidden</title></head>'
        fields: {status: '403'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: <html><head><title>500 Internal Server Error</title></head>'
        fields: {status: '500'}
      - line: '<title>400 Bad Request</title>'
        fields: {status: '400'}
      - line: '<title>405 Not Allowed</title>'
        fields: {status: '405'}
      - line: '<title>401 Unauthorized</title>'
        fields: {status: '401'}
      - line: '<title>503 Service Unavailable</title>'
        fields: {status: '503'}
      - line: '<title>401 Authorization Required</title>'
        fields: {status: '401'}
  - id: reasons-usual.proxy-ends-stream
    says: {en: 'something between client and server closed the connection', zh: '客户端与服务端之间的设备关闭了连接'}
    reason: '^.*(?:RST_STREAM closed stream\. HTTP/2 error code|Received RST_STREAM with code \d)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'something between client and server closed the connection', zh: '客户端与服务端之间的设备关闭了连接'}
      cause: {en: 'It is a proxy in front of port 9848 that uses HTTP, or closes connections after a minute without data. A server that restarts closes them too.', zh: '9848 端口前的代理按 HTTP 转发，或空闲约一分钟就断开连接。服务端重启时也会断开。'}
      remedy: {en: 'Forward 9848 as plain TCP: in nginx in a "stream" block, with proxy_timeout 1h, not in "http" or with grpc_pass. Try once with the address of a node itself: if the line is gone, it was the proxy.', zh: '9848 必须按 TCP 转发：nginx 使用 stream 块并设置 proxy_timeout 1h，不要放在 http 中或使用 grpc_pass。可先让客户端直连某个节点，若不再出现即为代理问题。'}
      see: https://github.com/alibaba/nacos/issues/12297
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'rpc error: code = Internal desc = stream terminated by RST_STREAM with error code: Received RST_STREAM with code 2'
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: RST_STREAM closed stream. HTTP/2 error code: NO_ERROR'
