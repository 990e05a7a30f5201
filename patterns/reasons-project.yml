# reasons-project.yml: why applications on Nacos fail, as people ask about it in public
patterns:
  - id: reasons-project.server-slow
    says: {en: 'Nacos took a request and did not answer in time', zh: 'Nacos 接收了请求但没有及时响应'}
    reason: '^.*after all servers\(\[(?<peer>[\w.:-]{3,128})[^\]]{0,300}\]\) tried.{0,300}?Read timed out'
    trouble:
      severity: warning
      title: {en: '{peer} accepted a request and did not answer in time', zh: '{peer} 接收了请求但没有及时响应'}
      cause: {en: 'The port is open, so the network is not the reason. Often this node hands the request to another one that it cannot reach, because cluster.conf names addresses of an internal network. Or it is overloaded.', zh: '端口是通的，因此不是网络问题。常见原因是该节点把请求转发给它无法访问的其他节点，因为 cluster.conf 中写的是内网地址；也可能是负载过高。'}
      remedy: {en: 'Check CPU, memory and logs/nacos_gc.log of the server, and the load of the client. If they are fine, check that all nodes are UP in the console and reach each other at the addresses in cluster.conf. Also try without any proxy.', zh: '检查服务端的 CPU、内存和 logs/nacos_gc.log，以及客户端负载。若都正常，确认控制台中所有节点为 UP，且能通过 cluster.conf 中的地址互通。也可绕过代理再试。'}
      see: https://github.com/alibaba/nacos/issues/3861
    source: {class: 'nacos-client', versions: '<3.0'}
    samples:
      - line: 'java.lang.IllegalStateException: failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.2:8848]) tried: failed to req API:10.0.0.2:8848/nacos/v1/ns/instance. code:500 msg: java.net.SocketTimeoutException: Read timed out'
        fields: {peer: '10.0.0.2:8848'}
      - line: 'failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.2:8848, 10.0.0.3:8848]) tried: java.net.SocketTimeoutException: Read timed out'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons-project.grpc-silent
    says: {en: 'Nacos did not answer on the port that 2.x clients need', zh: 'Nacos 在 2.x 客户端所需的端口上没有响应'}
    reason: '^.*(?:Waited \d{1,9} milliseconds .{0,80}but future completed as timeout expired|Waited \d{1,9} milliseconds .{0,80}for com\.alibaba\.nacos\.shaded\.io\.grpc\.stub\.ClientCalls\$GrpcFuture|Waited \d{1,9} milliseconds\W{0,8}$|Waited \d{1,9} milliseconds\W{3}.{0,40}GrpcFuture)'
    trouble:
      severity: warning
      unless: [reconnected, application]
      title: {en: 'the client got no answer in time from the gRPC port of Nacos', zh: '客户端未能按时收到 Nacos gRPC 端口的响应'}
      cause: {en: 'A firewall or cloud rule blocks port 9848 (the main port plus 1000). Other causes: a proxy does not forward gRPC, the client is short of CPU while it starts, DNS is slow, or the server is busy.', zh: '防火墙或安全组拦截了 9848 端口（主端口 +1000）；也可能是代理不转发 gRPC、客户端启动时 CPU 不足、DNS 解析慢，或服务端繁忙。'}
      remedy: {en: 'From that host run nc -vz HOST PORT, with the main port + 1000 (usually 9848). If it hangs, see that the host of Nacos is up, and open the port. If it answers, use the IP of a node (nginx needs a "stream" block and a long proxy_timeout) and see that hostname -i is quick. If it worked before, or other applications there work, check the CPU and garbage collection of this one: jstat -gcutil PID 1000. If it happened only once, do nothing.', zh: '在该主机执行 nc -vz HOST PORT，端口为主端口 + 1000（通常是 9848）。若无响应，确认 Nacos 所在主机已启动，并开放该端口。若能连通，改用节点 IP 直连（nginx 需要 stream 配置和较长的 proxy_timeout），并确认 hostname -i 很快返回。若之前正常，或同一主机上的其他应用正常，检查本应用的 CPU 和垃圾回收：jstat -gcutil PID 1000。若只出现一次，无需处理。'}
      see: https://github.com/alibaba/nacos/issues/7685
    source: {class: 'nacos-client', versions: '>=2.0'}
    samples:
      - line: 'TimeoutException: Waited 3000 milliseconds (plus 7 nanoseconds delay) but future completed as timeout expired'
      - line: 'Waited 3000 milliseconds'
      - line: 'Waited 3000 milliseconds ... GrpcFuture'
      - line: 'java.util.concurrent.TimeoutException: Waited 3000 milliseconds (plus 360500 nanoseconds delay) for com.alibaba.nacos.shaded.io.grpc.stub.ClientCalls$GrpcFuture@19bb3e2e[status=PENDING, info=[GrpcFuture{clientCall={delegate={delegate=ClientCallImpl'
      - line: 'java.util.concurrent.TimeoutException: Waited 3000 milliseconds for com.alibaba.nacos.shaded.io.grpc.stub.ClientCalls$GrpcFuture@19bb3e2e[status=PENDING]'
  - id: reasons-project.gateway-handler-refused
    says: {en: 'the gateway does not reach a service', zh: '网关无法访问服务'}
    reason: '^.*异常信息:(?:finishConnect\(\.\.\) failed: )?[Cc]onnection (?:refused|timed out).{0,40}?/(?<peer>[\d.]{7,15}:\d{2,5})'
    trouble:
      severity: warning
      title: {en: 'the gateway cannot reach the service at {peer}', zh: '网关无法访问服务 {peer}'}
      cause: {en: 'The service registered at Nacos with this address, but does not listen there for others: it was just stopped, or it registered an address of its container or of a VPN.', zh: '服务以该地址注册到 Nacos，但其他主机无法访问：服务刚停止，或注册了容器内部、VPN 的地址。'}
      remedy: {en: 'From the host of the gateway: nc -vz ADDRESS PORT. If it fails and the service runs, set spring.cloud.nacos.discovery.ip of the service to an address that the gateway reaches.', zh: '在网关主机上执行 nc -vz 地址 端口。若不通而服务在运行，把该服务的 spring.cloud.nacos.discovery.ip 设为网关可访问的地址。'}
    source: {class: 'RuoYi-Cloud', versions: 'all'}
    samples:
      - line: '异常信息:connection timed out: /10.0.0.5:9200'
        fields: {peer: '10.0.0.5:9200'}
      - line: '[网关异常处理]请求路径:/system/user/list,异常信息:Connection refused: no further information: /192.168.1.5:9201'
        fields: {peer: '192.168.1.5:9201'}
      - line: '[网关异常处理]请求路径:/auth/login,异常信息:finishConnect(..) failed: Connection refused: /172.18.0.5:9200'
        fields: {peer: '172.18.0.5:9200'}
  - id: reasons-project.data-missing-raft
    says: {en: 'Nacos 1.4 cannot read a service from its raft data', zh: 'Nacos 1.4 无法从 raft 中读取服务数据'}
    reason: '^.*Get data failed, key: com\.alibaba\.nacos\.naming\.iplist\.'
    trouble:
      severity: warning
      title: {en: 'Nacos 1.4 cannot read a service from its raft data', zh: 'Nacos 1.4 无法从 raft 中读取服务数据'}
      cause: {en: 'The raft part of the cluster is not ready: a node is down, or kept its old address after a restart.', zh: '集群的 raft 未就绪：有节点停止，或重启后仍使用旧地址。'}
      remedy: {en: 'Upgrade Nacos to 1.4.2 or later, and read the raft log of each node.', zh: '把 Nacos 升级到 1.4.2 或更高版本，并查看各节点的 raft 日志。'}
      last-resort: {risk: raft-node, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/alibaba/nacos/issues/4746
    source: {class: 'Nacos', versions: '1.4'}
    samples:
      - line: 'code:500 msg: caused: Get data failed, key: com.alibaba.nacos.naming.iplist.public##DEFAULT_GROUP@@providers:com.acme.OrderService:1.0.0:;'
  - id: reasons-project.container-address
    says: {en: 'a service registered an address that only its own host knows', zh: '服务注册了只有其主机能访问的地址'}
    reason: '^.*Connect to (?<peer>172\.\d\d\.[\d.]{3,7}:\d{2,5}) .{0,80}?failed: connect timed out'
    trouble:
      severity: warning
      title: {en: 'nothing answers at {peer}, which may be the address of a container', zh: '{peer} 没有响应，它可能是容器内部地址'}
      cause: {en: 'The service runs in Docker and registered its inner address at Nacos. If it is the address of a host, a firewall may block the port, or the host is off.', zh: '服务运行在 Docker 中，把容器内部地址注册到了 Nacos。若这是主机地址，可能是防火墙拦截或主机已关机。'}
      remedy: {en: 'Check whose address it is. For a container, start the service with -Dspring.cloud.nacos.discovery.ip=ADDRESS_OF_THE_HOST and publish its port, or use --network host. For a host, open the port in the firewall and the security group.', zh: '先确认该地址属于谁。若是容器，启动服务时加 -Dspring.cloud.nacos.discovery.ip=宿主机地址 并映射端口，或使用 --network host；若是主机，在防火墙和安全组放行该端口。'}
    source: {class: 'Apache HttpClient', versions: 'all'}
    samples:
      - line: 'org.apache.http.conn.ConnectTimeoutException: Connect to 172.17.0.5:8081 [/172.17.0.5] failed: connect timed out'
        fields: {peer: '172.17.0.5:8081'}
  - id: reasons-project.stream-ended
    says: {en: 'a server closed the connection before its answer was there', zh: '服务端在响应前关闭了连接'}
    reason: '^.*unexpected end of stream on (?<name>https?://[\w.:-]{3,128})'
    trouble:
      severity: warning
      title: {en: '{name} closed the connection before it answered', zh: '{name} 在响应前关闭了连接'}
      cause: {en: 'The server closed an idle connection just as the client reused it, it was restarted, or the port speaks another protocol than HTTP.', zh: '空闲连接在再次使用时恰好被关闭、服务正在重启，或该端口不是 HTTP。'}
      remedy: {en: 'If it happens now and then, let the client try again, or keep connections shorter: new ConnectionPool(5, 10, SECONDS). If it happens every time, check port and protocol with curl.', zh: '若偶尔出现，让客户端重试或缩短连接保持时间：new ConnectionPool(5, 10, SECONDS)。若总是出现，用 curl 检查端口和协议。'}
    source: {class: 'OkHttp', versions: 'all'}
    samples:
      - line: 'java.io.IOException: unexpected end of stream on http://10.0.0.2:8848/...'
        fields: {name: 'http://10.0.0.2:8848'}
  - id: reasons-project.no-bytes
    says: {en: 'a server closed the connection without an answer', zh: '服务端没有响应就关闭了连接'}
    reason: '^.*HTTP/1\.1 header parser received no bytes'
    trouble:
      severity: warning
      title: {en: 'a server closed the connection without an answer', zh: '服务端没有响应就关闭了连接'}
      cause: {en: 'It closed an idle connection just then, or it expects https:// at this port.', zh: '恰好关闭了空闲连接，或该端口需要 https://。'}
      remedy: {en: 'Start Java with -Djdk.httpclient.keepalive.timeout=30, below the time of the server. If it happens every time, try the address with curl -v.', zh: '启动时加 -Djdk.httpclient.keepalive.timeout=30（小于服务端保持时间）。若总是出现，用 curl -v 测试该地址。'}
    source: {class: 'java.net.http', versions: 'all'}
    samples:
      - line: 'java.io.IOException: HTTP/1.1 header parser received no bytes'
  - id: reasons-project.host-missing
    says: {en: 'a request has an address without a host', zh: '请求地址中没有主机名'}
    reason: '^.*(?:Target host (?:is not specified|may not be null)|host parameter is null)'
    trouble:
      severity: warning
      title: {en: 'a request has an address without a host', zh: '请求地址中没有主机名'}
      cause: {en: '"http://" is missing, or the setting with the address is empty because its configuration was not loaded from Nacos.', zh: '缺少 http://，或含该地址的配置没有从 Nacos 加载到而为空。'}
      remedy: {en: 'Write the address into the log before the call. It has to look like http://HOST:PORT/path.', zh: '调用前把地址写入日志，格式应为 http://HOST:PORT/path。'}
    source: {class: 'Apache HttpClient', versions: 'all'}
    samples:
      - line: 'org.apache.http.client.ClientProtocolException: Target host is not specified'
      - line: 'java.lang.IllegalStateException: Target host may not be null, or set in parameters. scheme=null, host=null'
      - line: 'java.lang.IllegalArgumentException: host parameter is null'
  - id: reasons-project.okhttp-slow
    says: {en: 'a service did not answer an OkHttp client in time', zh: '服务没有及时响应 OkHttp 客户端'}
    reason: '^.*SocketTimeoutException: timeout$'
    trouble:
      severity: warning
      title: {en: 'a service did not answer an OkHttp client in time', zh: '服务没有及时响应 OkHttp 客户端'}
      cause: {en: 'OkHttp waits 10 seconds, if nothing else is set.', zh: 'OkHttp 默认等待 10 秒。'}
      remedy: {en: 'Measure the call with curl. If it may take longer, raise readTimeout, with Feign feign.client.config.default.readTimeout (milliseconds).', zh: '用 curl 测量耗时。若确实需要更久，调大 readTimeout；Feign 为 feign.client.config.default.readTimeout（毫秒）。'}
    source: {class: 'OkHttp', versions: 'all'}
    samples:
      - line: 'java.net.SocketTimeoutException: timeout'
  - id: reasons-project.content-length
    says: {en: 'a request says another length than its body has', zh: '请求声明的长度与请求体不一致'}
    reason: '^.*java\.io\.IOException: (?:Too many bytes written|insufficient data written)'
    trouble:
      severity: warning
      title: {en: 'a request declares a length that differs from its body', zh: '请求声明的长度与请求体不一致'}
      cause: {en: 'A Feign interceptor copies all headers of the incoming request, Content-Length among them.', zh: 'Feign 拦截器复制了原请求的所有请求头，包括 Content-Length。'}
      remedy: {en: 'In the interceptor leave "content-length" out, best copy only Authorization.', zh: '在拦截器中跳过 content-length，建议只复制 Authorization。'}
    source: {class: 'OpenFeign', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Too many bytes written'
      - line: 'java.io.IOException: insufficient data written'
  - id: reasons-project.jackson-mixed
    says: {en: 'parts of Jackson have different versions', zh: 'Jackson 各组件版本不一致'}
    reason: '^.*(?:Incompatible Jackson version: (?<name>[\d.]{3,12})|requires Jackson Databind version)'
    trouble:
      severity: critical
      title: {en: 'parts of Jackson have different versions', zh: 'Jackson 各组件版本不一致'}
      cause: {en: 'A library brought its own jackson-databind beside the one of Spring Boot.', zh: '某个依赖引入了与 Spring Boot 不同版本的 jackson-databind。'}
      remedy: {en: 'Take versions of Jackson out of the pom and let Spring Boot set them: mvn dependency:tree -Dincludes=com.fasterxml.jackson.core shows who brings the other one. On a Nacos server start once without the jars in plugins/, then use plugins built for this version.', zh: '去掉 pom 中单独指定的 Jackson 版本，由 Spring Boot 管理；用 mvn dependency:tree -Dincludes=com.fasterxml.jackson.core 查找来源。在 Nacos 服务端，先移走 plugins/ 中的 jar 启动一次，再换用为该版本构建的插件。'}
    source: {class: 'Jackson', versions: 'all'}
    samples:
      - line: 'com.fasterxml.jackson.databind.JsonMappingException: Incompatible Jackson version: 2.9.8'
        fields: {name: '2.9.8'}
      - line: 'Scala module 2.10.0 requires Jackson Databind version >= 2.10.0 and < 2.11.0'
  - id: reasons-project.redis-content
    says: {en: 'the application cannot read what it once wrote to Redis', zh: '应用无法读取 Redis 中以前写入的数据'}
    reason: '^.*SerializationException: (?:Could not read JSON|Cannot deserialize|Could not deserialize)'
    trouble:
      severity: warning
      title: {en: 'the application cannot read what it once wrote to Redis', zh: '应用无法读取 Redis 中以前写入的数据'}
      cause: {en: 'Another version of the application, another class or another serializer wrote it.', zh: '数据由其他版本的应用、其他类或其他序列化方式写入。'}
      remedy: {en: 'Delete the old entries: redis-cli --scan --pattern "login_tokens:*" shows them, DEL removes them (users log in again). Let all services use the same serializer.', zh: '删除旧数据：用 redis-cli --scan --pattern "login_tokens:*" 查看，再用 DEL 删除（用户需重新登录）。让所有服务使用相同的序列化方式。'}
    source: {class: 'Spring Data Redis', versions: 'all'}
    samples:
      - line: 'org.springframework.data.redis.serializer.SerializationException: Could not read JSON: Unrecognized field "loginTime" (class com.acme.LoginUser)'
      - line: 'org.springframework.data.redis.serializer.SerializationException: Cannot deserialize; nested exception is org.springframework.core.serializer.support.SerializationFailedException'
      - line: 'org.springframework.data.redis.serializer.SerializationException: Could not deserialize'
  - id: reasons-project.gateway-no-route
    says: {en: 'the answer was 404; in a gateway usually no route fits the request', zh: '响应为 404；在网关中通常是没有匹配的路由'}
    reason: '^.*(?:ResponseStatusException|异常信息)[:：] ?404 NOT_FOUND'
    trouble:
      severity: warning
      title: {en: 'the answer was 404; in a gateway usually no route fits the request', zh: '响应为 404；在网关中通常是没有匹配的路由'}
      cause: {en: 'No route fits the path, most often because the routes are in a configuration of Nacos that the gateway did not load, or in another namespace or group.', zh: '请求路径没有匹配到任何路由。最常见的原因是路由写在 Nacos 配置中而网关没有加载到它，或命名空间、分组不同。'}
      remedy: {en: 'Compare the dataId in the start log ("Located property source") with the console, and Path and StripPrefix of the route with the request.', zh: '核对启动日志（Located property source）中的 dataId 与控制台，并核对路由的 Path、StripPrefix 与请求路径。'}
      last-resort: {risk: security, en: 'set management.endpoints.web.exposure.include=gateway and read /actuator/gateway/routes. Callers can also change routes there.', zh: '设置 management.endpoints.web.exposure.include=gateway 后查看 /actuator/gateway/routes。调用方也能借此修改路由。'}
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'org.springframework.web.server.ResponseStatusException: 404 NOT_FOUND'
      - line: '[网关异常处理]请求路径:/auth/login,异常信息:404 NOT_FOUND'
  - id: reasons-project.hystrix-wraps
    says: {en: 'a call to another service failed, and there was no fallback', zh: '调用其他服务失败，且没有可用的降级处理'}
    reason: '^.*HystrixRuntimeException: .{1,200}? failed and no fallback available'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'a call to another service failed, and there was no fallback', zh: '调用其他服务失败，且没有可用的降级处理'}
      cause: {en: 'Hystrix only passes the error on. The "Caused by" below names the reason.', zh: 'Hystrix 只是转发了错误，真正的原因在下面的 Caused by 中。'}
      remedy: {en: 'Read the last "Caused by" of this stack trace.', zh: '查看该堆栈中最后一个 Caused by。'}
    source: {class: 'Hystrix', versions: 'all'}
    samples:
      - line: 'com.netflix.hystrix.exception.HystrixRuntimeException: UserClient#get(Long) failed and no fallback available.'
  - id: reasons-project.zuul-wraps
    says: {en: 'the gateway Zuul could not pass a request on', zh: 'Zuul 网关转发请求失败'}
    reason: '^.*com\.netflix\.zuul\.exception\.ZuulException: Forwarding error'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the gateway Zuul could not pass a request on', zh: 'Zuul 网关转发请求失败'}
      cause: {en: 'The "Caused by" below names the reason: no instance, no connection, or an answer that came too late.', zh: '真正的原因在下面的 Caused by 中：没有实例、无法连接或响应超时。'}
      remedy: {en: 'Read the last "Caused by". For a timeout raise ribbon.ReadTimeout and hystrix.command.default.execution.isolation.thread.timeoutInMilliseconds, the second above the first.', zh: '查看最后一个 Caused by。若为超时，请调大 ribbon.ReadTimeout 和 hystrix.command.default.execution.isolation.thread.timeoutInMilliseconds，后者需大于前者。'}
    source: {class: 'Zuul', versions: 'all'}
    samples:
      - line: 'com.netflix.zuul.exception.ZuulException: Forwarding error'
  - id: reasons-project.gateway-headers
    says: {en: 'a filter of the gateway changes headers that may not be changed', zh: '网关过滤器修改了只读的请求头'}
    reason: '^.*\bat org\.springframework\.http\.ReadOnlyHttpHeaders\.(?:set|add)'
    trouble:
      severity: warning
      title: {en: 'a filter of the gateway changes headers that are read-only', zh: '网关过滤器修改了只读的请求头'}
      cause: {en: 'The headers of a request that came in are read only.', zh: '收到的请求的请求头是只读的。'}
      remedy: {en: 'Write exchange.mutate().request(r -> r.headers(h -> h.set("name", "value"))).build() and pass the new exchange to chain.filter. For an answer use ServerHttpResponseDecorator or beforeCommit.', zh: '使用 exchange.mutate().request(r -> r.headers(h -> h.set("name", "value"))).build()，并把新的 exchange 传给 chain.filter。响应头请在 ServerHttpResponseDecorator 或 beforeCommit 中修改。'}
    source: {class: 'Spring WebFlux', versions: 'all'}
    samples:
      - line: '	at org.springframework.http.ReadOnlyHttpHeaders.set(ReadOnlyHttpHeaders.java:99)'
      - line: '	at org.springframework.http.ReadOnlyHttpHeaders.add(ReadOnlyHttpHeaders.java:89)'
  - id: reasons-project.closed-before
    says: {en: 'a service closed the connection while the gateway still sent the request', zh: '网关还在发送请求时，服务关闭了连接'}
    reason: '^.*Connection has been closed BEFORE response'
    trouble:
      severity: warning
      title: {en: 'a service closed the connection while the gateway still sent the request', zh: '网关还在发送请求时，服务关闭了连接'}
      cause: {en: 'The service was restarted, refused a large upload, or closed an idle connection at the same moment.', zh: '服务正在重启、拒绝了过大的上传内容，或恰好关闭了空闲连接。'}
      remedy: {en: 'If it happens now and then, set spring.cloud.gateway.httpclient.pool.max-idle-time=10s, below the keep-alive time of the service. If it comes with uploads, raise spring.servlet.multipart.max-file-size and max-request-size there.', zh: '若偶尔出现，设置 spring.cloud.gateway.httpclient.pool.max-idle-time=10s（小于服务的 keep-alive 时间）。若上传时出现，请在该服务中调大 spring.servlet.multipart.max-file-size 和 max-request-size。'}
    source: {class: 'Reactor Netty', versions: 'all'}
    samples:
      - line: 'reactor.netty.http.client.PrematureCloseException: Connection has been closed BEFORE response, while sending request body'
  - id: reasons-project.yaml-parts
    says: {en: 'a configuration is no valid YAML', zh: '配置不是合法的 YAML'}
    reason: '^.*(?:expected ''<document start>'', but found|expected <block end>, but found|while (?:parsing a \w{4,5} (?:mapping|collection)|scanning (?:for the next token|a simple key))$|could not find expected '':'')'
    trouble:
      severity: critical
      title: {en: 'a configuration is not valid YAML', zh: '配置不是合法的 YAML'}
      cause: {en: 'A line is indented wrongly, a colon has no space after it, or a value with : # @ or * is not in quotes.', zh: '缩进错误、冒号后缺少空格，或包含 : # @ * 的值没有加引号。'}
      remedy: {en: 'The lines "in ''reader'', line X, column Y" below show where it failed. Correct it in the configuration that was loaded last, in Nacos or in the local file, and save it again with the format YAML.', zh: '下面的 “in ''reader'', line X, column Y” 指出了位置。在最后加载的配置（Nacos 或本地文件）中改正，并以 YAML 格式重新发布。'}
    source: {class: 'SnakeYAML', versions: 'all'}
    samples:
      - line: 'expected <block end>, but found ''<scalar>'''
      - line: 'expected ''<document start>'', but found ''<block mapping start>'''
      - line: 'while scanning a simple key'
      - line: 'while scanning for the next token'
      - line: 'while parsing a block mapping'
      - line: 'while parsing a block collection'
      - line: 'could not find expected '':'''
  - id: reasons-project.circuit-breaker-annotation
    says: {en: 'the application switches Hystrix on, but its library is missing', zh: '应用启用了 Hystrix，但缺少对应依赖'}
    reason: '^.*Annotation @EnableCircuitBreaker found, but there are no implementations'
    trouble:
      severity: critical
      title: {en: 'the application switches Hystrix on, but its library is missing', zh: '应用启用了 Hystrix，但缺少对应依赖'}
      cause: {en: '@EnableCircuitBreaker, which is also inside @SpringCloudApplication, needs it. Spring Cloud 2020 and later have neither.', zh: '@EnableCircuitBreaker（@SpringCloudApplication 中也包含）需要该依赖。Spring Cloud 2020 起已移除二者。'}
      remedy: {en: 'Write @SpringBootApplication and @EnableDiscoveryClient in place of @SpringCloudApplication, and take @EnableCircuitBreaker away. Only with an old Spring Cloud add spring-cloud-starter-netflix-hystrix.', zh: '用 @SpringBootApplication 和 @EnableDiscoveryClient 代替 @SpringCloudApplication，并去掉 @EnableCircuitBreaker。仅旧版 Spring Cloud 可引入 spring-cloud-starter-netflix-hystrix。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Annotation @EnableCircuitBreaker found, but there are no implementations. Did you forget to include a starter?'
  - id: reasons-project.mybatis-lambda-cache
    says: {en: 'MyBatis-Plus does not know an entity class yet', zh: 'MyBatis-Plus 尚未识别某个实体类'}
    reason: '^.*can not find lambda cache for this entity'
    trouble:
      severity: warning
      title: {en: 'MyBatis-Plus does not know an entity class yet', zh: 'MyBatis-Plus 尚未识别某个实体类'}
      cause: {en: 'Its mapper was not loaded, or the condition is built for another class than the one of the mapper. In unit tests without Spring this always happens.', zh: '对应的 Mapper 没有加载，或条件构造器使用的类与 Mapper 的实体不同。脱离 Spring 的单元测试中总会这样。'}
      remedy: {en: 'Check that @MapperScan names the package of the mapper. In a test call TableInfoHelper.initTableInfo(new MapperBuilderAssistant(new MybatisConfiguration(), ""), Order.class) first.', zh: '检查 @MapperScan 是否包含该 Mapper 的包。测试中先调用 TableInfoHelper.initTableInfo(new MapperBuilderAssistant(new MybatisConfiguration(), ""), Order.class)。'}
    source: {class: 'MyBatis-Plus', versions: 'all'}
    samples:
      - line: 'com.baomidou.mybatisplus.core.exceptions.MybatisPlusException: can not find lambda cache for this entity [com.acme.Order]'
  - id: reasons-project.mybatis-no-mapper
    says: {en: 'MyBatis finds no mapper interface', zh: 'MyBatis 没有找到 Mapper 接口'}
    reason: '^.*No MyBatis mapper was found in ''\[(?<name>[^\]]{1,200})'
    trouble:
      severity: notice
      title: {en: 'MyBatis finds no mapper interface in {name}', zh: 'MyBatis 在 {name} 中没有找到 Mapper 接口'}
      cause: {en: 'The interfaces are in another package and have no @Mapper. If the application needs no database, ignore this.', zh: '接口在其他包中且没有 @Mapper。若应用不使用数据库，可以忽略。'}
      remedy: {en: 'If the application starts and its queries work, ignore it. Otherwise name the package: @MapperScan("com.acme.mapper") at a configuration class.', zh: '若应用能启动且查询正常，可以忽略。否则在配置类上用 @MapperScan("com.acme.mapper") 指定包。'}
    source: {class: 'mybatis-spring', versions: 'all'}
    samples:
      - line: 'o.m.s.mapper.ClassPathMapperScanner      : No MyBatis mapper was found in ''[com.acme]'' package. Please check your configuration.'
        fields: {name: 'com.acme'}
  - id: reasons-project.table-key
    says: {en: 'MyBatis-Plus does not know the key of a table', zh: 'MyBatis-Plus 不知道表的主键'}
    reason: '^.*Can not find table primary key in Class: "(?<name>[\w.$]{1,200})'
    trouble:
      severity: notice
      title: {en: 'MyBatis-Plus does not know the primary key of {name}', zh: 'MyBatis-Plus 不知道 {name} 的主键'}
      cause: {en: 'No field is called "id" or has @TableId. Only methods such as selectById and updateById fail then.', zh: '没有名为 id 或带 @TableId 的字段，只影响 selectById、updateById 等方法。'}
      remedy: {en: 'Put @TableId(value = "order_id", type = IdType.AUTO) at the field of the key.', zh: '在主键字段上加 @TableId(value = "order_id", type = IdType.AUTO)。'}
    source: {class: 'MyBatis-Plus', versions: 'all'}
    samples:
      - line: 'c.b.m.core.metadata.TableInfoHelper      : Can not find table primary key in Class: "com.acme.OrderLog".'
        fields: {name: 'com.acme.OrderLog'}
  - id: reasons-project.validator-type
    says: {en: 'a check does not fit the kind of its field', zh: '校验注解与字段类型不匹配'}
    reason: '^.*HV000030: No validator could be found for constraint ''(?<name>[\w.]{1,150})'' validating type ''(?:[\w.$]{1,150})'
    trouble:
      severity: warning
      title: {en: 'the check {name} does not fit the kind of its field', zh: '校验注解 {name} 与字段类型不匹配'}
      cause: {en: '@NotBlank is for texts, @NotEmpty for texts and lists, @NotNull for everything else, such as numbers and dates.', zh: '@NotBlank 只用于字符串，@NotEmpty 用于字符串和集合，数字、日期等应使用 @NotNull。'}
      remedy: {en: 'The end of the line names the kind. Write @NotNull there.', zh: '行末写有字段类型，改为 @NotNull。'}
    source: {class: 'Hibernate Validator', versions: 'all'}
    samples:
      - line: 'javax.validation.UnexpectedTypeException: HV000030: No validator could be found for constraint ''javax.validation.constraints.NotBlank'' validating type ''java.lang.Long''. Check configuration for ''id'''
        fields: {name: 'javax.validation.constraints.NotBlank'}
  - id: reasons-project.tomcat-temporary
    says: {en: 'the system deleted the directory for uploads below /tmp', zh: '系统清理了 /tmp 下的上传临时目录'}
    reason: '^.*/tmp/tomcat[\w.-]{1,80}/work/Tomcat/.{1,200}?(?:No such file or directory|没有那个文件或目录)'
    trouble:
      severity: warning
      title: {en: 'the system deleted the directory for uploads below /tmp', zh: '系统清理了 /tmp 下的上传临时目录'}
      cause: {en: 'Linux removes old files there after 10 days, and Tomcat makes its directory only at the start.', zh: 'Linux 会清理 /tmp 中 10 天未使用的文件，而 Tomcat 只在启动时创建该目录。'}
      remedy: {en: 'Restart the application. For the future set server.tomcat.basedir or spring.servlet.multipart.location to a directory outside of /tmp.', zh: '重启应用。之后把 server.tomcat.basedir 或 spring.servlet.multipart.location 设为 /tmp 以外的目录。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: /tmp/tomcat.8080.1234567/work/Tomcat/localhost/ROOT/upload_9f.tmp (No such file or directory)'
      - line: 'java.io.FileNotFoundException: /tmp/tomcat-docbase.8080/work/Tomcat/localhost/ROOT/upload_1.tmp (没有那个文件或目录)'
  - id: reasons-project.context-closed
    says: {en: 'the application was already ending when this happened', zh: '发生该错误时应用已在停止'}
    reason: '^.*(?:ApplicationContext@\w{1,16} has been closed already|BeanFactory not initialized or already closed - call ''refresh'')'
    trouble:
      severity: notice
      title: {en: 'the application was already ending when this happened', zh: '发生该错误时应用已在停止'}
      cause: {en: 'A thread or a listener of Nacos still asked for something after the start had failed or the stop had begun.', zh: '启动失败或开始停止后，仍有线程或 Nacos 监听器在访问应用。'}
      remedy: {en: 'Look further above for the first error: it says why the application ended. At an ordinary stop there is nothing to do.', zh: '向上查找最早的错误，那里写有应用停止的原因。正常停止时无需处理。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: org.springframework.boot.web.servlet.context.AnnotationConfigServletWebServerApplicationContext@5fa0 has been closed already'
      - line: 'java.lang.IllegalStateException: BeanFactory not initialized or already closed - call ''refresh'' before accessing beans via the ApplicationContext'
  - id: reasons-project.processors-twice
    says: {en: 'two libraries both want to set up Netty, so the application does not start', zh: '两个依赖重复初始化 Netty，应用无法启动'}
    reason: '^.*availableProcessors is already set to \[\d{1,4}\], rejecting'
    trouble:
      severity: critical
      title: {en: 'two libraries both want to set up Netty, so the application does not start', zh: '两个依赖重复初始化 Netty，应用无法启动'}
      cause: {en: 'The Elasticsearch client does it a second time, beside Redis or Dubbo.', zh: 'Elasticsearch 客户端在 Redis 或 Dubbo 之后再次设置。'}
      remedy: {en: 'Start Java with -Des.set.netty.runtime.available.processors=false', zh: '启动时加 -Des.set.netty.runtime.available.processors=false'}
    source: {class: 'Elasticsearch 5 and 6', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: availableProcessors is already set to [4], rejecting [4]'
  - id: reasons-project.config-class-broken
    says: {en: 'Spring cannot read a configuration class', zh: 'Spring 无法读取某个配置类'}
    reason: '^.*Cannot load configuration class: (?<name>[\w.$]{1,200})$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Spring cannot read the configuration class {name}', zh: 'Spring 无法读取配置类 {name}'}
      cause: {en: 'The "Caused by" below names the reason: a library is missing or has another version, or Java is newer than this Spring understands.', zh: '下面的 Caused by 写有原因：缺少依赖、依赖版本不符，或 Java 版本过新。'}
      remedy: {en: 'Read the last "Caused by". For "InaccessibleObjectException" or "defineClass" use Java 8 or 11, or Spring Boot 2.5 and later.', zh: '查看最后一个 Caused by。若为 InaccessibleObjectException 或 defineClass，请使用 Java 8 或 11，或升级到 Spring Boot 2.5 以上。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Cannot load configuration class: com.alibaba.cloud.nacos.NacosConfigBootstrapConfiguration'
        fields: {name: 'com.alibaba.cloud.nacos.NacosConfigBootstrapConfiguration'}
  - id: reasons-project.nacos-answer-missing
    says: {en: 'Nacos has nothing at an address that a program asked for', zh: 'Nacos 没有所请求的地址或内容'}
    reason: '^.*FileNotFoundException: (?<name>https?://[^/\s]{3,100}/nacos/[^\s?]{1,150})'
    trouble:
      severity: warning
      title: {en: 'Nacos answers 404 for {name}', zh: 'Nacos 对 {name} 返回 404'}
      cause: {en: 'Java reports a 404 as a missing file. The configuration does not exist in this namespace and group, or the server does not have this path (3.x: part of the API v1 is gone).', zh: 'Java 把 404 报告为文件不存在。可能该命名空间和分组中没有此配置，或服务端没有该路径（3.x 移除了部分 v1 接口）。'}
      remedy: {en: 'Call it with curl -i: "config data not exist" means that dataId, group or tenant do not fit.', zh: '用 curl -i 访问：若返回 config data not exist，说明 dataId、group 或 tenant 不匹配。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: http://10.0.0.2:8848/nacos/v1/cs/configs?dataId=orders&group=DEFAULT_GROUP'
        fields: {name: 'http://10.0.0.2:8848/nacos/v1/cs/configs'}
  - id: reasons-project.permission-missing
    says: {en: 'a user lacks a right', zh: '用户缺少权限'}
    reason: '^.*(?:NotPermissionException: (?:无此权限：)?|NotRoleException: (?:无此角色：)?)(?<name>[\w:*,.-]{1,100})'
    trouble:
      severity: notice
      title: {en: 'the user lacks the right or role {name}', zh: '用户缺少权限或角色 {name}'}
      cause: {en: 'The login is correct, but the role of the user does not have it.', zh: '登录正常，但用户的角色没有该权限。'}
      remedy: {en: 'Give it to the role in the menu of the platform, then log in again: the rights are read at the login.', zh: '在平台的菜单或角色管理中授权，然后重新登录，权限在登录时读取。'}
    source: {class: 'Sa-Token, RuoYi-Cloud', versions: 'all'}
    samples:
      - line: 'cn.dev33.satoken.exception.NotPermissionException: 无此权限：system:user:list'
        fields: {name: 'system:user:list'}
      - line: 'cn.dev33.satoken.exception.NotRoleException: 无此角色：admin'
        fields: {name: 'admin'}
      - line: 'com.ruoyi.common.core.exception.auth.NotPermissionException: system:user:remove'
        fields: {name: 'system:user:remove'}
      - line: 'com.ruoyi.common.core.exception.auth.NotRoleException: editor'
        fields: {name: 'editor'}
  - id: reasons-project.page-no-backend
    says: {en: 'the web page does not reach the gateway', zh: '前端页面无法访问网关'}
    reason: '^.*(?:后端接口连接异常|Error: Network Error)'
    trouble:
      severity: warning
      title: {en: 'the web page cannot reach the gateway', zh: '前端页面无法访问网关'}
      cause: {en: 'The gateway does not run, the page calls a wrong address, or the browser blocks the answer (CORS).', zh: '网关没有运行、页面调用的地址错误，或浏览器因跨域拦截了响应。'}
      remedy: {en: 'Press F12 in the browser and check the failed call under Network: its address has to be the one of the gateway (RuoYi-Cloud: port 8080). Open it directly. In production nginx has to pass /prod-api on to the gateway.', zh: '在浏览器按 F12，在 Network 中查看失败的请求：地址应指向网关（若依微服务为 8080 端口），并直接打开测试。生产环境需要 nginx 把 /prod-api 转发到网关。'}
    source: {class: 'axios, RuoYi', versions: 'all'}
    samples:
      - line: '后端接口连接异常'
      - line: 'AxiosError: Network Error'
      - line: 'Uncaught (in promise) Error: Network Error'
  - id: reasons-project.page-service-missing
    says: {en: 'the web page got 503; usually the gateway found no running instance of a service', zh: '页面收到 503，通常是网关没有找到运行中的服务实例'}
    reason: '^.*(?:系统接口503异常|status of 503 \(Service Unavailable\)|failed with status code 503)'
    trouble:
      severity: warning
      title: {en: 'the web page got 503; usually the gateway found no running instance of a service', zh: '页面收到 503，通常是网关没有找到运行中的服务实例'}
      cause: {en: 'The service behind the called path does not run, is not registered at Nacos, or is in another namespace or group than the gateway.', zh: '该路径对应的服务没有运行、没有注册到 Nacos，或与网关不在同一命名空间或分组。'}
      remedy: {en: 'Open the list of services in the console of Nacos. A service that is missing there did not start: read its log. If it is there, compare namespace and group with those of the gateway. The first minute after a start is normal.', zh: '打开 Nacos 控制台的服务列表。缺少的服务说明没有启动成功，请查看其日志；若存在，核对命名空间和分组是否与网关相同。刚启动的一分钟内出现属正常。'}
    source: {class: 'browsers, axios, RuoYi', versions: 'all'}
    samples:
      - line: '系统接口503异常'
      - line: 'Failed to load resource: the server responded with a status of 503 (Service Unavailable)'
      - line: 'AxiosError: Request failed with status code 503'
  - id: reasons-project.page-path-missing
    says: {en: 'the web page calls an address that does not exist', zh: '前端页面调用了不存在的地址'}
    reason: '^.*(?:系统接口404异常|status of 404 \(Not Found\)|failed with status code 404)'
    trouble:
      severity: warning
      title: {en: 'the web page calls an address that does not exist', zh: '前端页面调用了不存在的地址'}
      cause: {en: 'The gateway has no route for it, cuts off too much or too little of the path, or the page has a wrong prefix.', zh: '网关没有对应路由、前缀去除不正确，或页面的前缀写错。'}
      remedy: {en: 'Compare the address under Network (F12) with the routes in the configuration of the gateway in Nacos, and VUE_APP_BASE_API or VITE_APP_BASE_API of the page with the rule in nginx.', zh: '对比 F12 的 Network 中的地址与 Nacos 里网关配置的路由，并核对页面的 VUE_APP_BASE_API 或 VITE_APP_BASE_API 与 nginx 的转发规则。'}
    source: {class: 'browsers, axios, RuoYi', versions: 'all'}
    samples:
      - line: '系统接口404异常'
      - line: 'Failed to load resource: the server responded with a status of 404 (Not Found)'
      - line: 'AxiosError: Request failed with status code 404'
  - id: reasons-project.page-inner-error
    says: {en: 'a service failed while it worked on a call of the web page', zh: '服务在处理页面请求时出错'}
    reason: '^.*(?:系统接口500异常|status of 500 \(Internal Server Error\)|failed with status code 500)'
    trouble:
      severity: warning
      title: {en: 'a service failed while it worked on a call of the web page', zh: '服务在处理页面请求时出错'}
      cause: {en: 'The reason is only in the log of that service.', zh: '原因只在该服务的日志中。'}
      remedy: {en: 'Check the path of the call (F12, Network), and then read the logs of the service and the gateway at that time.', zh: '在 F12 的 Network 中查看请求路径，再查看对应服务和网关当时的日志。'}
    source: {class: 'browsers, axios, RuoYi', versions: 'all'}
    samples:
      - line: '系统接口500异常'
      - line: 'Failed to load resource: the server responded with a status of 500 (Internal Server Error)'
      - line: 'AxiosError: Request failed with status code 500'
  - id: reasons-project.page-slow
    says: {en: 'the web page got no answer in time', zh: '页面没有及时收到响应'}
    reason: '^.*(?:系统接口请求超时|timeout of (?<name>\d{3,7})ms exceeded)'
    trouble:
      severity: warning
      title: {en: 'the web page got no answer in time', zh: '页面没有及时收到响应'}
      cause: {en: 'A service is slow or waits for another one, often at its first call after a start.', zh: '服务缓慢或在等待其他服务，常见于启动后的第一次调用。'}
      remedy: {en: 'Try again. If this continues, look for the slow service in the log of the gateway. Where calls may take longer, raise "timeout" in src/utils/request.js.', zh: '重试一次。若持续出现，从网关日志找出缓慢的服务。若确实需要更长时间，调大 src/utils/request.js 中的 timeout。'}
    source: {class: 'axios, RuoYi', versions: 'all'}
    samples:
      - line: '系统接口请求超时'
      - line: 'AxiosError: timeout of 10000ms exceeded'
        fields: {name: '10000'}
  - id: reasons-project.npm-node
    says: {en: 'the web pages cannot be built with this version of Node.js', zh: '当前 Node.js 版本无法构建前端'}
    reason: '^.*(?:Node Sass does not yet support your current environment|this\.getOptions is not a function|Cannot find module ''node-sass'')'
    trouble:
      severity: critical
      title: {en: 'the web pages cannot be built with this version of Node.js', zh: '当前 Node.js 版本无法构建前端'}
      cause: {en: 'Older pages use node-sass, which works only with certain versions of Node.js.', zh: '旧版前端使用 node-sass，只支持特定的 Node.js 版本。'}
      remedy: {en: 'Use Node.js 14 (nvm install 14; nvm use 14), delete node_modules and package-lock.json, and run npm install again.', zh: '使用 Node.js 14（nvm install 14; nvm use 14），删除 node_modules 和 package-lock.json，再执行 npm install。'}
    source: {class: 'node-sass', versions: 'all'}
    samples:
      - line: 'Node Sass does not yet support your current environment: Windows 64-bit with Unsupported runtime (93)'
      - line: 'Syntax Error: TypeError: this.getOptions is not a function'
      - line: 'Error: Cannot find module ''node-sass'''
  - id: reasons-project.npm-not-installed
    says: {en: 'the libraries of the web pages are not installed', zh: '前端依赖没有安装'}
    reason: '^.*vue-cli-service(?:: (?:command )?not found|'' (?:is not recognized as an internal|不是内部或外部命令))'
    trouble:
      severity: critical
      title: {en: 'the libraries of the web pages are not installed', zh: '前端依赖没有安装'}
      cause: {en: '"npm install" was not run in this directory, or failed.', zh: '没有在该目录执行 npm install，或执行失败。'}
      remedy: {en: 'Run npm install --registry=https://registry.npmmirror.com there, then start again.', zh: '在该目录执行 npm install --registry=https://registry.npmmirror.com，再重新启动。'}
    source: {class: 'Vue CLI', versions: 'all'}
    samples:
      - line: 'sh: vue-cli-service: command not found'
      - line: 'sh: 1: vue-cli-service: not found'
      - line: '''vue-cli-service'' is not recognized as an internal or external command,'
      - line: '''vue-cli-service'' 不是内部或外部命令'
  - id: reasons-project.npm-conflict
    says: {en: 'npm could not finish', zh: 'npm 执行失败'}
    reason: '^.*npm ERR! code (?:ERESOLVE|ELIFECYCLE)'
    trouble:
      severity: critical
      title: {en: 'npm could not finish', zh: 'npm 执行失败'}
      cause: {en: 'ERESOLVE: two libraries want different versions of a third. ELIFECYCLE: a script failed, and the reason is above this line.', zh: 'ERESOLVE：两个依赖要求第三个依赖的不同版本。ELIFECYCLE：脚本执行失败，原因在该行上方。'}
      remedy: {en: 'For ERESOLVE run npm install --legacy-peer-deps. For ELIFECYCLE read the lines above.', zh: 'ERESOLVE 请执行 npm install --legacy-peer-deps；ELIFECYCLE 请查看上方的错误。'}
    source: {class: 'npm', versions: 'all'}
    samples:
      - line: 'npm ERR! code ERESOLVE'
      - line: 'npm ERR! code ELIFECYCLE'
  - id: reasons-project.gateway-handler-unknown
    says: {en: 'the gateway failed without a reason in the line', zh: '网关处理请求时出错，该行没有原因'}
    reason: '^.*\[网关异常处理\]请求路径:(?<name>[^,]{1,200}),异常信息:(?:null)?$'
    trouble:
      severity: warning
      title: {en: 'the gateway failed at {name}, and the line gives no reason', zh: '网关处理 {name} 时出错，该行没有原因'}
      cause: {en: 'RuoYi-Cloud writes only the message of the exception, and this one has none.', zh: '若依微服务只记录异常消息，而该异常没有消息。'}
      remedy: {en: 'In GatewayExceptionHandler write log.error("...", ex) with the exception itself, then call again.', zh: '在 GatewayExceptionHandler 中改为 log.error("...", ex) 输出完整异常，再重新请求。'}
    source: {class: 'RuoYi-Cloud', versions: 'all'}
    samples:
      - line: '[网关异常处理]请求路径:/system/user/list,异常信息:null'
        fields: {name: '/system/user/list'}
  - id: reasons-project.flyway-not-empty
    says: {en: 'the database has tables already, so Flyway does not touch it', zh: '数据库中已有表，Flyway 拒绝执行'}
    reason: '^.*Found non-empty schema'
    trouble:
      severity: critical
      title: {en: 'the database has tables already, so Flyway does not touch it', zh: '数据库中已有表，Flyway 拒绝执行'}
      cause: {en: 'They were made by hand, or the database is shared with another program, e.g. with Nacos.', zh: '这些表是手动创建的，或该数据库与其他程序（如 Nacos）共用。'}
      remedy: {en: 'Give the application its own database, or set spring.flyway.baseline-on-migrate=true if the tables are its own.', zh: '为应用使用独立的数据库；若这些表属于该应用，设置 spring.flyway.baseline-on-migrate=true。'}
    source: {class: 'Flyway', versions: 'all'}
    samples:
      - line: 'org.flywaydb.core.api.FlywayException: Found non-empty schema(s) `acme` without schema history table! Use baseline() or set baselineOnMigrate to true to initialize the schema history table.'
  - id: reasons-project.yaml-alias
    says: {en: 'a configuration has a value that begins with * and is not in quotes', zh: '配置中有以 * 开头且未加引号的值'}
    reason: '^.*found undefined alias ?(?<name>\S{0,60})'
    trouble:
      severity: critical
      title: {en: 'a configuration has a value that begins with * and is not in quotes', zh: '配置中有以 * 开头且未加引号的值'}
      cause: {en: 'In YAML that is a reference to another place. Common with "include: *" and with patterns of paths.', zh: 'YAML 中 * 表示引用。常见于 include: * 和路径通配符。'}
      remedy: {en: 'Write it in quotes: include: "*". The lines below show where it failed.', zh: '加上引号：include: "*"。下面的行指出了位置。'}
    source: {class: 'SnakeYAML', versions: 'all'}
    samples:
      - line: 'found undefined alias'
        fields: {name: ''}
      - line: 'org.yaml.snakeyaml.composer.ComposerException: found undefined alias info'
        fields: {name: 'info'}
  - id: reasons-project.okio
    says: {en: 'two Kotlin libraries have versions that do not fit, usually okhttp and okio', zh: '两个 Kotlin 库的版本不匹配，通常是 okhttp 与 okio'}
    reason: '^.*NoSuchFieldError: Companion'
    trouble:
      severity: critical
      title: {en: 'two Kotlin libraries have versions that do not fit, usually okhttp and okio', zh: '两个 Kotlin 库的版本不匹配，通常是 okhttp 与 okio'}
      cause: {en: 'A newer okhttp, most often brought by the MinIO client, got an old okio or Kotlin from Spring Boot''s list of versions.', zh: '较新的 okhttp（通常由 MinIO 客户端引入）使用了 Spring Boot 管理的旧版 okio 或 Kotlin。'}
      remedy: {en: 'Set okhttp3.version to 4.9.3 or later and kotlin.version to 1.6.21 or later in the properties of the pom, then check: mvn dependency:tree -Dincludes=com.squareup.okhttp3,com.squareup.okio,org.jetbrains.kotlin', zh: '在 pom 的 properties 中把 okhttp3.version 设为 4.9.3 以上、kotlin.version 设为 1.6.21 以上，再用 mvn dependency:tree -Dincludes=com.squareup.okhttp3,com.squareup.okio,org.jetbrains.kotlin 检查。'}
    source: {class: 'okhttp', versions: 'all'}
    samples:
      - line: 'java.lang.NoSuchFieldError: Companion'
  - id: reasons-project.empty-wrapper
    says: {en: 'this line only wraps the real error', zh: '该行只是外层异常'}
    reason: '^.*java\.lang\.reflect\.(?:UndeclaredThrowable|InvocationTarget)Exception(?:: null)?$'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'this line only wraps the real error', zh: '该行只是外层异常'}
      cause: {en: 'Java writes it when something failed inside of a call. The real error is the last "Caused by" below it.', zh: '调用内部出错时 Java 会输出它，真正的错误是下面最后一个 Caused by。'}
      remedy: {en: 'Copy the whole stack trace. If it came at the start of an application with Nacos, it is most often the connection or the login: nc -vz HOST 9848 (main port + 1000), and try username and password in the console.', zh: '复制完整堆栈。若在使用 Nacos 的应用启动时出现，多为连接或登录问题：执行 nc -vz HOST 9848（主端口 + 1000），并在控制台验证用户名和密码。'}
      see: https://github.com/alibaba/nacos/issues/9634
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.reflect.UndeclaredThrowableException: null'
      - line: '2026-04-02 17:51:13.021 ERROR 91652 --- [           main] c.a.cloud.nacos.NacosConfigManager       : java.lang.reflect.InvocationTargetException'
  - id: reasons-project.sql-grammar
    says: {en: 'the database cannot run an SQL statement; the log line says why', zh: '数据库无法执行 SQL，原因在后面'}
    reason: '^.*StatementCallback; bad SQL grammar \[(?!SELECT COUNT\(\*\) FROM config_info_(?:beta|tag) ?\])(?!.{0,9000}nested exception is)'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the database cannot run an SQL statement; the log line says why', zh: '数据库无法执行 SQL，原因在后面'}
      cause: {en: 'A table or column is missing, because the tables are older than the program.', zh: '缺少表或字段，表结构比程序旧。'}
      remedy: {en: 'Read the text after "nested exception" or "Caused by". On a Nacos server compare the tables with the schema of the installed version (MySQL: conf/mysql-schema.sql; Derby: conf/derby-schema.sql; other databases: the file of their plugin).', zh: '查看 nested exception 或 Caused by 之后的内容。在 Nacos 服务端，请对照所装版本的建表脚本（MySQL：conf/mysql-schema.sql；Derby：conf/derby-schema.sql；其他数据库：其插件自带的脚本）。'}
    source: {class: 'Spring JDBC', versions: 'all'}
    samples:
      - line: 'org.springframework.jdbc.BadSqlGrammarException: PreparedStatementCallback; bad SQL grammar [SELECT id, data_id FROM config_info]'
      - line: 'StatementCallback; bad SQL grammar [SELECT 1 FROM users]'
    refuses:
      - 'StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_tag ]'
      - 'PreparedStatementCallback; bad SQL grammar [SELECT id FROM config_info]; nested exception is java.sql.SQLSyntaxErrorException: x'
      - 'StatementCallback; bad SQL grammar [SELECT COUNT(*) FROM config_info_beta ]'
  - id: reasons-project.mysql-ssl-warning
    says: {en: 'the MySQL driver encrypts without checking the server; it works', zh: 'MySQL 驱动启用了加密但未校验服务端，不影响使用'}
    reason: '^.*Establishing SSL connection without server''s identity verification is not recommended'
    trouble:
      severity: info
      title: {en: 'the MySQL driver encrypts without checking the server; it works', zh: 'MySQL 驱动启用了加密但未校验服务端，不影响使用'}
      cause: {en: 'It comes once for each connection with drivers of version 5.', zh: '5.x 驱动每建立一个连接输出一次。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
      last-resort: {risk: security, en: 'to silence it add useSSL=false to the address of the database, inside a trusted network only.', zh: '在可信内网中可给数据库地址加 useSSL=false 消除提示。'}
    source: {class: 'MySQL Connector/J', versions: '5'}
    samples:
      - line: 'WARN: Establishing SSL connection without server''s identity verification is not recommended. According to MySQL 5.5.45+, 5.6.26+ and 5.7.6+ requirements SSL connection must be established by default if explicit option isn''t set.'
  - id: reasons-project.rate-limited
    says: {en: 'requests are refused because too many came (429)', zh: '请求过多，已被拒绝（429）'}
    reason: '^.*429 TOO_MANY_REQUESTS'
    trouble:
      severity: notice
      title: {en: 'requests are refused because too many came (429)', zh: '请求过多，已被拒绝（429）'}
      cause: {en: 'A RequestRateLimiter filter or a called service lets through only so many a second.', zh: 'RequestRateLimiter 过滤器或被调用的服务限制了每秒请求数。'}
      remedy: {en: 'If the number of requests is right, raise replenishRate and burstCapacity in the args of that filter, in the routes of the gateway.', zh: '若请求量正常，在网关路由中调大该过滤器 args 的 replenishRate 和 burstCapacity。'}
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'org.springframework.web.server.ResponseStatusException: 429 TOO_MANY_REQUESTS'
  - id: reasons-project.redis-password
    says: {en: 'Redis refuses the password of the application', zh: 'Redis 拒绝了应用的密码'}
    reason: '^.*ERR invalid password'
    trouble:
      severity: critical
      title: {en: 'Redis refuses the password of the application', zh: 'Redis 拒绝了应用的密码'}
      cause: {en: 'The client does not send what "requirepass" in redis.conf asks for.', zh: '与 redis.conf 中的 requirepass 不一致。'}
      remedy: {en: 'Try it: redis-cli -h HOST -a *** ping. Correct spring.data.redis.password, often in Nacos (before Spring Boot 3: spring.redis.password). A password of digits only has to be in quotes there.', zh: '测试 redis-cli -h HOST -a *** ping。改正 spring.data.redis.password（Spring Boot 3 以前为 spring.redis.password），常在 Nacos 中。纯数字密码需要加引号。'}
    source: {class: 'Redis', versions: '<6'}
    samples:
      - line: 'redis.clients.jedis.exceptions.JedisDataException: ERR invalid password'
  - id: reasons-project.redis-clients
    says: {en: 'Redis takes no further connections', zh: 'Redis 连接数已满'}
    reason: '^.*ERR max number of clients reached'
    trouble:
      severity: critical
      title: {en: 'Redis accepts no more connections', zh: 'Redis 连接数已满'}
      cause: {en: 'More programs and pools are connected than "maxclients" allows, or a program does not close its connections.', zh: '连接数超过 maxclients，或有程序没有关闭连接。'}
      remedy: {en: 'redis-cli CLIENT LIST shows who has them. Make the pools smaller (max-active), or: redis-cli CONFIG SET maxclients 20000', zh: '用 redis-cli CLIENT LIST 查看来源。调小连接池的 max-active，或执行 redis-cli CONFIG SET maxclients 20000'}
    source: {class: 'Redis', versions: 'all'}
    samples:
      - line: 'io.lettuce.core.RedisConnectionException: ERR max number of clients reached'
  - id: reasons-project.http-version
    says: {en: 'something spoke another protocol than HTTP to the gateway', zh: '有程序用 HTTP 以外的协议访问了网关'}
    reason: '^.*invalid version format: (?<name>\S{1,40})'
    trouble:
      severity: notice
      title: {en: 'the gateway received a request that is not HTTP', zh: '有程序用 HTTP 以外的协议访问了网关'}
      cause: {en: 'A browser or caller uses https:// for a port without TLS, or it was a port scanner. Or a name with a space appears in an address that was not encoded.', zh: '用 https:// 访问未启用 TLS 的端口，或端口扫描。也可能是请求地址中有未编码的空格。'}
      remedy: {en: 'Call it with http://, or switch TLS on (server.ssl.*). Encode spaces in addresses as %20.', zh: '改用 http://，或启用 TLS（server.ssl.*）。地址中的空格编码为 %20。'}
      see: https://github.com/spring-cloud/spring-cloud-gateway/issues/2583
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: invalid version format: LIST'
        fields: {name: 'LIST'}
  - id: reasons-project.page-forbidden
    says: {en: 'the web page is refused: the login is missing, out of date or lacks the right', zh: '页面请求被拒绝：未登录、登录过期或没有权限'}
    reason: '^.*(?:failed with status code 40[13]|status of 40[13] \()'
    trouble:
      severity: warning
      title: {en: 'the web page is refused: the login is missing, expired or lacks the permission', zh: '页面请求被拒绝：未登录、登录过期或没有权限'}
      cause: {en: '401 means no valid login, 403 a login without this right.', zh: '401 表示没有有效登录，403 表示登录用户没有该权限。'}
      remedy: {en: 'Log in again. In the console of Nacos for 403: give the role the right for this namespace, or log in as an administrator.', zh: '重新登录。Nacos 控制台出现 403 时，为角色授予该命名空间的权限，或使用管理员登录。'}
    source: {class: 'browsers, axios', versions: 'all'}
    samples:
      - line: 'AxiosError: Request failed with status code 403'
      - line: 'AxiosError: Request failed with status code 401'
      - line: 'Failed to load resource: the server responded with a status of 403 (Forbidden)'
      - line: 'Failed to load resource: the server responded with a status of 401 (Unauthorized)'
  - id: reasons-project.skywalking-alone
    says: {en: 'a SkyWalking server does not find the others in Nacos', zh: 'SkyWalking 服务端没有在 Nacos 中找到其他节点'}
    reason: '^.*(?:Health check fails\. reason: can''t get the instance list|There is no available remote server for now, ignore the streaming data)'
    trouble:
      severity: warning
      title: {en: 'a SkyWalking server does not find the others in Nacos', zh: 'SkyWalking 服务端没有在 Nacos 中找到其他节点'}
      cause: {en: 'It cannot reach Nacos, or the nodes register with one and the same address, so that the list holds one of them only. For some seconds after a start this is normal.', zh: '无法访问 Nacos；或各节点注册了相同的地址，列表中只剩一个。启动后的几秒内出现属正常。'}
      remedy: {en: 'Look in the console of Nacos at SkyWalking_OAP_Cluster: each node has to be there with its own address. Set SW_CLUSTER_INTERNAL_COM_HOST and SW_CLUSTER_INTERNAL_COM_PORT=11800 for each, and SW_CLUSTER_NACOS_USERNAME and SW_CLUSTER_NACOS_PASSWORD if Nacos wants a login.', zh: '在 Nacos 控制台查看 SkyWalking_OAP_Cluster，每个节点都应有自己的地址。为每个节点设置 SW_CLUSTER_INTERNAL_COM_HOST 和 SW_CLUSTER_INTERNAL_COM_PORT=11800；Nacos 开启鉴权时还需设置 SW_CLUSTER_NACOS_USERNAME 和 SW_CLUSTER_NACOS_PASSWORD。'}
      see: https://github.com/apache/skywalking/issues/6596
    source: {class: 'SkyWalking OAP', versions: 'all'}
    samples:
      - line: 'org.apache.skywalking.oap.server.telemetry.api.HealthCheckMetrics -164241 [pool-4-thread-1] WARN  [] - Health check fails. reason: can''t get the instance list'
      - line: 'There is no available remote server for now, ignore the streaming data until the cluster metadata initialized.'
  - id: reasons-project.sentinel-port
    says: {en: 'Sentinel is not active yet, so the application is missing in its dashboard', zh: 'Sentinel 尚未初始化，控制台中看不到该应用'}
    reason: '^.*Command server port not initialized, won''t send heartbeat'
    trouble:
      severity: notice
      title: {en: 'Sentinel is not active yet, so the application is missing in its dashboard', zh: 'Sentinel 尚未初始化，控制台中看不到该应用'}
      cause: {en: 'It starts with the first call of the application, if "eager" is not set.', zh: '未设置 eager 时，Sentinel 在应用收到第一个请求后才初始化。'}
      remedy: {en: 'Call the application once, or set spring.cloud.sentinel.eager=true.', zh: '访问一次该应用，或设置 spring.cloud.sentinel.eager=true。'}
      see: https://github.com/alibaba/nacos/issues/4169
    source: {class: 'Sentinel', versions: 'all'}
    samples:
      - line: 'WARN [SimpleHttpHeartbeatSender] Command server port not initialized, won''t send heartbeat'
  - id: reasons-project.enum-value
    says: {en: 'a value is none of those that the program knows', zh: '取值不在程序允许的范围内'}
    reason: '^.*No enum constant (?!com\.alibaba\.nacos)(?<name>[\w.$]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the program does not know the value {name}', zh: '程序不认识取值 {name}'}
      cause: {en: 'The value (the last part of the name) came from a setting, a request or the database. It is case-sensitive.', zh: '最后一段是收到的值，来自配置、请求或数据库，区分大小写。'}
      remedy: {en: 'Correct the value where it comes from. If a newer service sends it, update the one that wrote this line.', zh: '在来源处改正。若由新版服务发送，请升级输出该行的服务。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: No enum constant com.acme.order.OrderStatus.paid'
        fields: {name: 'com.acme.order.OrderStatus.paid'}
    refuses:
      - 'java.lang.IllegalArgumentException: No enum constant com.alibaba.nacos.naming.consistency.persistent.impl.BasePersistentServiceProcessor.Op.X'
  - id: reasons-project.date-form
    says: {en: 'a date does not have the form that the program expects', zh: '日期格式与程序要求不符'}
    reason: '^.*DateTimeParseException: Text ''(?<name>[^'']{0,60})'' could not be parsed'
    trouble:
      severity: warning
      title: {en: 'the date "{name}" does not have the form that the program expects', zh: '日期“{name}”的格式与程序要求不符'}
      cause: {en: 'Without a setting Java wants 2026-01-01T10:00:00, with a T.', zh: '未设置格式时，Java 要求 2026-01-01T10:00:00（中间为 T）。'}
      remedy: {en: 'Put @DateTimeFormat(pattern = "yyyy-MM-dd HH:mm:ss") and @JsonFormat with the same pattern at the field.', zh: '在字段上加 @DateTimeFormat(pattern = "yyyy-MM-dd HH:mm:ss") 和相同格式的 @JsonFormat。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.time.format.DateTimeParseException: Text ''2026-01-01 10:00:00'' could not be parsed at index 10'
        fields: {name: '2026-01-01 10:00:00'}
  - id: reasons-project.preset-type
    says: {en: 'an answer cannot be written, because its kind of content was set already', zh: '响应类型已被设置，无法输出对象'}
    reason: '^.*No converter for \[class (?<name>[\w.$]{1,200})\] with preset Content-Type'
    trouble:
      severity: warning
      title: {en: '{name} cannot be written, because another kind of content was set already', zh: '响应类型已被设置为其他值，无法输出 {name}'}
      cause: {en: 'A file download failed after its headers had been set, and the error handler then wanted to answer with JSON.', zh: '文件下载在设置响应头之后出错，异常处理器再返回 JSON。'}
      remedy: {en: 'Look above for the first error: it is the real one. If the exception handler is your own, call response.reset() before it answers.', zh: '向上查找第一条错误，那才是真正的原因。若异常处理器是自己写的，在响应前调用 response.reset()。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'org.springframework.http.converter.HttpMessageNotWritableException: No converter for [class com.acme.R] with preset Content-Type ''application/vnd.ms-excel'''
        fields: {name: 'com.acme.R'}
  - id: reasons-project.arthas
    says: {en: 'Arthas cannot be attached to this process', zh: 'Arthas 无法附加到该进程'}
    reason: '^.*\[ERROR\] (?:Target process \d{1,9} is not|The telnet port \d{2,5} is used|Start arthas failed)'
    trouble:
      severity: notice
      title: {en: 'Arthas cannot be attached to this process', zh: 'Arthas 无法附加到该进程'}
      cause: {en: 'Another process holds its port 3658, or an earlier session was not ended.', zh: '端口 3658 被其他进程占用，或之前的会话没有结束。'}
      remedy: {en: 'Run: java -jar arthas-boot.jar --telnet-port 3659 --http-port -1. Use the same user as the process.', zh: '执行 java -jar arthas-boot.jar --telnet-port 3659 --http-port -1，并使用与目标进程相同的用户。'}
    source: {class: 'Arthas', versions: 'all'}
    samples:
      - line: '[ERROR] Target process 4711 is not the process using port 3658, you will connect to an unexpected process.'
      - line: '[ERROR] The telnet port 3658 is used by process 4711 instead of target process 4712, you will connect to an unexpected process.'
      - line: '[ERROR] Start arthas failed, exception stack trace:'
