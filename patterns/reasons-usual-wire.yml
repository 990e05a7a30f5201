# reasons-threads-wire: troubles of the public threads of Nacos: requests that failed on the way, and lines of the client that only say that something failed
patterns:
  - id: reasons-usual-wire.status-for-url
    says: {en: 'a server answered with an error', zh: '服务端返回了错误状态码'}
    reason: '^(?!.*login http request failed.{0,900}?response code: 50).*Server returned HTTP response code: (?<status>\d{3}) for URL: (?<name>[^\s?]{1,200})'
    trouble:
      severity: warning
      title: {en: '{name} answered {status}', zh: '{name} 返回了 {status}'}
      cause: {en: '4xx: the request is not accepted, usually because of login or path. 5xx: the server or a proxy in front of it failed.', zh: '4xx：请求不被接受，多为登录或路径问题。5xx：服务端或其前面的代理出错。'}
      remedy: {en: 'Call the URL yourself; the answer gives the reason: curl -i URL. With 5xx look into the log of that server at the same second.', zh: '手动执行 curl -i URL，应答中有原因。若为 5xx，查看该服务端同一时刻的日志。'}
      see: https://github.com/alibaba/nacos/issues/10677
    source: {class: 'HttpURLConnection', versions: 'all'}
    samples:
      - line: 'java.io.IOException: Server returned HTTP response code: 500 for URL: http://nacos-headless:8848/nacos/v1/auth/users/login?username=app'
        fields: {status: '500', name: 'http://nacos-headless:8848/nacos/v1/auth/users/login'}
  - id: reasons-usual-wire.page-status
    says: {en: 'the server answered with an error', zh: '服务端返回了错误'}
    reason: '^.*HTTP (?:ERROR: |Status )(?<status>[45]\d\d)\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the server answered {status}', zh: '服务端返回了 {status}'}
      cause: {en: '400: the request is not valid. 401 and 403: the login is missing or not enough. 404: the path is wrong. 413: the request is too large. 502 to 504: a proxy cannot reach the server in time.', zh: '400：请求不合法。401、403：未登录或权限不足。404：路径有误。413：请求过大。502 至 504：代理未能及时访问到服务端。'}
      remedy: {en: 'Read the log of the server at that time (Nacos: logs/nacos.log). If there is a proxy in front, try the address of the server itself; for 413 raise client_max_body_size in nginx.', zh: '查看服务端当时的日志（Nacos：logs/nacos.log）。若前面有代理，请直接访问服务端地址；413 时调大 nginx 的 client_max_body_size。'}
    source: {class: 'console-ui, Tomcat', versions: 'all'}
    samples:
      - line: 'HTTP ERROR: 504'
        fields: {status: '504'}
      - line: 'HTTP Status 404 – Not Found'
        fields: {status: '404'}
  - id: reasons-usual-wire.api-parameter
    says: {en: 'a request to the API lacks a parameter', zh: 'API 请求缺少参数'}
    reason: '^.*Parameter conditions \"(?<name>[^\"]{1,200})\" not met for actual request parameters'
    trouble:
      severity: warning
      title: {en: 'a request to the API lacks {name}', zh: 'API 请求缺少参数 {name}'}
      cause: {en: 'Several calls share one path, and Nacos distinguishes them by these parameters.', zh: '多个接口共用一个路径，Nacos 根据这些参数区分。'}
      remedy: {en: 'Compare with the API documentation. With curl put parameters after "?" in quotes, or after -d; a "&" without quotes cuts the address off.', zh: '对照接口文档检查。使用 curl 时参数放在带引号的 “?” 之后或 -d 之后，未加引号的 & 会截断地址。'}
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'caused: Parameter conditions "show=all" not met for actual request parameters: dataId={shop.yml};'
        fields: {name: 'show=all'}
  - id: reasons-usual-wire.address-sign
    says: {en: 'an address has a sign that must not be there', zh: '地址中含有非法字符'}
    reason: '^.*Illegal character in (?:query|path|scheme name|opaque part|fragment|hostname) at index \d{1,5}'
    trouble:
      severity: critical
      title: {en: 'a URL contains an invalid character', zh: '地址中含有非法字符'}
      cause: {en: 'A space, a line end, a brace, or one of | and ^ in a setting or parameter.', zh: '配置或参数中的空格、换行，或花括号、|、^ 等字符。'}
      remedy: {en: 'The line shows the URL and the position (index) of the character. Remove spaces at the end of settings, and write special characters as %20, %7B and so on.', zh: '该行显示了地址，按 index 定位。去掉配置末尾的空格，特殊字符改用 %20、%7B 等编码。'}
    source: {class: 'java.net.URI', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Illegal character in query at index 112: http://10.0.0.2:8848/nacos/v1/cs/configs?dataId=a b'
      - line: 'java.net.URISyntaxException: Illegal character in path at index 27: http://10.0.0.2:8848/nacos '
      - line: 'java.net.URISyntaxException: Illegal character in scheme name at index 0: 10.0.0.2:8848'
      - line: 'java.net.URISyntaxException: Illegal character in opaque part at index 9: nacos1:88 48'
      - line: 'java.net.URISyntaxException: Illegal character in fragment at index 30: http://a#b c'
      - line: 'java.net.URISyntaxException: Illegal character in hostname at index 12: http://nacos_1'
  - id: reasons-usual-wire.health-lost
    says: {en: 'the client lost its connection to the server and tries to connect again', zh: '客户端与服务端的连接已断开，正在尝试重连'}
    reason: '^.*Server healthy check fail(?:, ?currentConnection|\W{0,3}$)'
    trouble:
      severity: notice
      unless: [reconnected]
      title: {en: 'the client lost its connection to the server and tries to connect again', zh: '客户端与服务端的连接已断开，正在尝试重连'}
      cause: {en: 'One side was paused (garbage collection, full CPU), a proxy ended the connection, or the server was restarted.', zh: '某一方停顿（GC、CPU 满）、代理断开了连接，或服务端重启。'}
      remedy: {en: 'If "Success to connect" follows, the problem is over. If not, run nc -vz HOST 9848 (main port + 1000) on this host; if the port answers and the client still does not connect, restart the application. If it keeps happening, check the garbage collection of the application and the proxy in front of port 9848.', zh: '若随后出现 Success to connect，问题已结束。否则在本机执行 nc -vz 主机 9848（主端口 + 1000）；端口可达但客户端仍不重连时，请重启应用。若反复出现，请检查应用的垃圾回收和 9848 端口前的代理。'}
      see: https://github.com/alibaba/nacos/issues/6762
    source: {class: 'RpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[9742f9f6-22dd-4ffc-864c-ec1585e0144e]Server healthy check fail,currentConnection=1631059478284_10.0.0.11_37026'
      - line: 'Server healthy check fail, currentConnection = 1631059478284_10.0.0.11_37026'
      - line: 'Server healthy check fail'
  - id: reasons-usual-wire.push-handler
    says: {en: 'the client failed over a message from the server', zh: '客户端处理服务端推送时出错'}
    reason: '^.*Error to process server push response: ?\{(?!.{0,200}?\"abilityTable\")'
    trouble:
      severity: notice
      title: {en: 'the client could not process a message from the server', zh: '客户端处理服务端推送时出错'}
      cause: {en: 'The client received a new service list or a changed configuration, and the code that applies it threw an exception.', zh: '已收到新的服务列表或配置变更，但处理代码抛出了异常。'}
      remedy: {en: 'The stack trace or the line before has the reason, often a listener of the application or a cache directory that cannot be written. Update nacos-client if there is none.', zh: '堆栈或前一行有原因，常见的是应用自己的监听器或缓存目录不可写。若没有，请升级 nacos-client。'}
      see: https://github.com/alibaba/nacos/issues/7696
    source: {class: 'GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[1642823094465_127.0.0.1_56998]Error to process server push response: {"headers":{},"requestId":"6006","serviceInfo":{"name":"orders"},"module":"naming"}'
  - id: reasons-usual-wire.naming-listener
    says: {en: 'an application failed while it took over the new list of a service', zh: '应用处理某服务的新实例列表时出错'}
    reason: '^.*\[NA\] notify error for service: ?(?<name>[^\s,]{1,200})(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      title: {en: 'the application failed while it applied the new list of {name}', zh: '应用处理 {name} 的新实例列表时出错'}
      cause: {en: 'The client has the list; a listener of the application or of a framework threw an exception.', zh: '客户端已获得列表，但应用或框架的监听器抛出了异常。'}
      remedy: {en: 'The stack trace below names it. With ConcurrentModificationException update nacos-client to 1.4.1 or later.', zh: '下方堆栈指出了位置。若为 ConcurrentModificationException，把 nacos-client 升级到 1.4.1 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/5292
    source: {class: 'EventDispatcher', versions: '<1.4.1'}
    samples:
      - line: '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT'
        fields: {name: 'DEFAULT_GROUP@@orders'}
    refuses:
      - '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT: java.lang.OutOfMemoryError: Java heap space'
      - '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT: Too many open files'
      - '[NA] notify error for service: DEFAULT_GROUP@@orders, clusters: DEFAULT: No space left on device'
  - id: reasons-usual-wire.cache-unreadable
    says: {en: 'the client cannot read its stored list of services', zh: '客户端无法读取服务列表缓存'}
    reason: '^.*\[NA\] failed to read cache file'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot read its stored list of services', zh: '客户端无法读取服务列表缓存'}
      cause: {en: 'The file was written by another version or only in part, or the client looks in the wrong place. The client asks the server anyway.', zh: '缓存文件由其他版本写入或不完整，或客户端找错了路径。客户端仍会从服务端获取。'}
      remedy: {en: 'If you use failover files, keep them and upgrade nacos-client: older versions have bugs in reading them. Otherwise stop the program, move nacos/naming in the home directory of its user away, and start it.', zh: '若在使用容灾（failover）文件，请保留它们并升级 nacos-client：旧版本读取这些文件时有缺陷。否则停止程序，把其用户目录下的 nacos/naming 移走后再启动。'}
      see: https://github.com/alibaba/nacos/issues/8666
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to read cache file'
  - id: reasons-usual-wire.cache-unwritten
    says: {en: 'the client cannot store its list of a service', zh: '客户端无法保存服务列表缓存'}
    reason: '^.*\[NA\] failed to write cache for dom: ?(?<name>\S{1,200})'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the client cannot store its list of {name}', zh: '客户端无法保存 {name} 的列表缓存'}
      cause: {en: 'The directory does not exist or is not writable. Service discovery still works.', zh: '目录不存在或没有写权限。服务发现不受影响。'}
      remedy: {en: 'The next line says why. Give the program its own directory: -DJM.SNAPSHOT.PATH=/var/lib/APP, writable for its user.', zh: '下一行说明了原因。为程序指定可写的独立目录：-DJM.SNAPSHOT.PATH=/var/lib/APP。'}
      see: https://github.com/alibaba/nacos/issues/12004
    source: {class: 'DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to write cache for dom:DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-usual-wire.connect-wraps
    says: {en: 'the client could not connect to the gRPC port of Nacos', zh: '客户端无法连接 Nacos 的 gRPC 端口'}
    reason: '^.*Fail to connect to server!,? ?error'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the client could not connect to the gRPC port of Nacos', zh: '客户端无法连接 Nacos 的 gRPC 端口'}
      cause: {en: 'The gRPC port (the main port plus 1000, by default 9848) is not open from here. The text after "error" has the reason.', zh: '该端口（主端口加 1000，默认 9848）从本机不可达。“error” 后的内容是原因。'}
      remedy: {en: 'Try from that host: nc -vz HOST 9848 (main port + 1000). Open the port in the firewall, and publish it in Docker: -p 9848:9848.', zh: '在该主机执行 nc -vz HOST 9848（主端口 + 1000）。在防火墙中放行，Docker 需映射 -p 9848:9848。'}
      unless: [application]
    source: {class: 'GrpcClient', versions: '>=2.0.0'}
    samples:
      - line: '[GrpcClient]Fail to connect to server!,error =java.lang.IllegalStateException'
      - line: 'Fail to connect to server!, error = a'
  - id: reasons-usual-wire.grpc-unknown
    says: {en: 'a gRPC request failed on the server, which did not say why', zh: '服务端处理 gRPC 请求时出错，但没有返回原因'}
    reason: '^.*StatusRuntimeException: UNKNOWN$'
    trouble:
      severity: warning
      title: {en: 'a gRPC request failed on the server, which did not say why', zh: '服务端处理 gRPC 请求时出错，但没有返回原因'}
      cause: {en: 'An exception happened inside the server. The client gets no details.', zh: '服务端内部异常只会以该单词返回给客户端。'}
      remedy: {en: 'Read logs/remote.log and logs/nacos.log of the server that the client was connected to, at the same second.', zh: '查看客户端所连服务端同一时刻的 logs/remote.log 和 logs/nacos.log。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNKNOWN'
  - id: reasons-usual-wire.grpc-protocol
    says: {en: 'the other side does not speak gRPC properly', zh: '对端没有正确使用 gRPC 协议'}
    reason: '^.*INTERNAL: http2 exception'
    trouble:
      severity: warning
      title: {en: 'the other side does not speak gRPC properly', zh: '对端没有正确使用 gRPC 协议'}
      cause: {en: 'The client reached another port, or a proxy in between changes the data.', zh: '客户端连错了端口，或中间的代理改动了数据。'}
      remedy: {en: 'gRPC of Nacos is at the main port plus 1000 (9848). Forward it as plain TCP, in nginx in a "stream" block. With Nacos 3.1.1 on either side, upgrade server and client to 3.1.2 or later: its gRPC library has a bug that garbles messages.', zh: 'Nacos 的 gRPC 端口为主端口加 1000（9848）。代理需按 TCP 转发，nginx 使用 stream 块。若任一端是 Nacos 3.1.1，请把服务端和客户端升级到 3.1.2 及以上：该版本的 gRPC 库有缺陷，会损坏消息。'}
    source: {class: 'gRPC', versions: '>=2.0.0'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: INTERNAL: http2 exception'
  - id: reasons-usual-wire.channel-closed
    says: {en: 'a connection was closed while data was being sent', zh: '发送数据时连接已关闭'}
    reason: '^.*(?:java\.nio\.channels\.|io\.netty\.channel\.Stackless)ClosedChannelException'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'a connection was closed while data was being sent', zh: '发送数据时连接已关闭'}
      cause: {en: 'The other side ended or was restarted. Single lines are normal.', zh: '对端已结束或重启，偶尔出现属正常。'}
      remedy: {en: 'If there are many, find out which side closed the connection: look for restarts and for "Out of memory" on the other side at that minute.', zh: '若大量出现，检查对端在该时刻是否重启或内存不足。'}
    source: {class: 'Java, Netty', versions: 'all'}
    samples:
      - line: 'java.nio.channels.ClosedChannelException: null'
      - line: 'io.netty.channel.StacklessClosedChannelException'
  - id: reasons-usual-wire.http-timeout
    says: {en: 'no answer came in time', zh: '请求超时'}
    reason: '^.*java\.net\.http\.Http(?:Connect)?TimeoutException'
    trouble:
      severity: warning
      title: {en: 'no answer came in time', zh: '请求超时'}
      cause: {en: 'The other side is slow or not reachable.', zh: '对端响应过慢或不可达。'}
      remedy: {en: 'Try the address by hand from that host: curl -m 5 -i URL. Then look at the load of the other side.', zh: '在该主机执行 curl -m 5 -i URL 测试，再检查对端负载。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.net.http.HttpTimeoutException: request timed out'
      - line: 'java.net.http.HttpConnectTimeoutException: HTTP connect timed out'
  - id: reasons-usual-wire.dns-slow
    says: {en: 'the DNS server does not answer in time', zh: 'DNS 服务器响应超时'}
    reason: '^.*DnsNameResolverTimeoutException'
    trouble:
      severity: warning
      title: {en: 'the DNS server does not answer in time', zh: 'DNS 服务器响应超时'}
      cause: {en: 'Netty, which gateways use, asks the DNS server directly by UDP. The DNS server is overloaded, or a firewall drops the packets.', zh: '网关使用的 Netty 通过 UDP 直接查询 DNS，可能是 DNS 过载或防火墙丢包。'}
      remedy: {en: 'Try: nslookup NAME SERVER, several times. In Kubernetes look at the CoreDNS pods and start more of them.', zh: '多次执行 nslookup 域名 DNS地址 测试。Kubernetes 中检查 CoreDNS 的 Pod 并适当扩容。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.resolver.dns.DnsNameResolverTimeoutException: [/10.0.0.2:53] query via UDP timed out after 5000 milliseconds (no stack trace available)'
  - id: reasons-usual-wire.dns-unknown
    says: {en: 'the DNS server does not know a name', zh: 'DNS 无法解析域名'}
    reason: '^.*DnsErrorCauseException: Query failed with (?<name>[A-Z]{4,12})'
    trouble:
      severity: warning
      title: {en: 'the DNS server does not know a name ({name})', zh: 'DNS 无法解析域名（{name}）'}
      cause: {en: 'NXDOMAIN: the name does not exist. SERVFAIL: the DNS server itself failed. A gateway that looks for a service by its name lacks the load balancer.', zh: 'NXDOMAIN：域名不存在。SERVFAIL：DNS 自身出错。若网关把服务名当作域名查询，说明缺少负载均衡依赖。'}
      remedy: {en: 'If the name is a service of Nacos, use lb://NAME in the route and add spring-cloud-starter-loadbalancer. Otherwise check the name with nslookup.', zh: '若该名称是 Nacos 服务名，路由中使用 lb://服务名 并引入 spring-cloud-starter-loadbalancer；否则用 nslookup 检查域名。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'io.netty.resolver.dns.DnsErrorCauseException: Query failed with NXDOMAIN'
        fields: {name: 'NXDOMAIN'}
  - id: reasons-usual-wire.jar-header
    says: {en: 'this Java refuses a jar that older ones accepted', zh: '新版 Java 拒绝了旧版本能接受的 jar'}
    reason: '^.*Invalid CEN header \((?:invalid|the sum)'
    trouble:
      severity: critical
      title: {en: 'this Java refuses a jar that older ones accepted', zh: '新版 Java 拒绝了旧版本能接受的 jar'}
      cause: {en: 'Since 8u382, 11.0.20 and 17.0.8 Java checks jars more strictly; some build tools wrote wrong fields into them.', zh: '从 8u382、11.0.20、17.0.8 起，Java 对 jar 的校验更严格，而部分构建工具写入了错误的字段。'}
      remedy: {en: 'Start with -Djdk.util.zip.disableZip64ExtraFieldValidation=true. For a permanent fix, build the jar again with current tools, or use a newer version of the library.', zh: '启动时加上 -Djdk.util.zip.disableZip64ExtraFieldValidation=true。彻底解决需用新版构建工具重新打包，或升级该依赖。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.util.zip.ZipException: Invalid CEN header (invalid zip64 extra data field size)'
      - line: 'java.util.zip.ZipException: Invalid CEN header (the sum of the field sizes is too large)'
  - id: reasons-usual-wire.debug-port
    says: {en: 'the program did not start: the debugger could not open its port, usually because it is in use', zh: '程序未能启动：调试器无法打开端口，通常是端口被占用'}
    reason: '^.*JDWP No transports initialized'
    trouble:
      severity: critical
      title: {en: 'the program did not start: the debugger could not open its port, usually because it is in use', zh: '程序未能启动：调试器无法打开端口，通常是端口被占用'}
      cause: {en: 'The option -agentlib:jdwp with a fixed port is set twice, or a second program on this host uses the same port. In a container, jps and other tools inherit the option from JAVA_TOOL_OPTIONS.', zh: '设置了两次带固定端口的 -agentlib:jdwp，或本机另一程序使用了相同端口。容器中 jps 等工具也会继承 JAVA_TOOL_OPTIONS。'}
      remedy: {en: 'Take -agentlib:jdwp or -Xrunjdwp out of JAVA_OPT and JAVA_TOOL_OPTIONS, or give each program another address=PORT. For Nacos in a container set NACOS_DEBUG=n.', zh: '从 JAVA_OPT 和 JAVA_TOOL_OPTIONS 中去掉 -agentlib:jdwp 或 -Xrunjdwp，或为每个程序设置不同的 address=端口。Nacos 容器设置 NACOS_DEBUG=n。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'FATAL ERROR in native method: JDWP No transports initialized, jvmtiError=AGENT_ERROR_TRANSPORT_INIT(197)'
  - id: reasons-usual-wire.method-missing
    says: {en: 'two libraries of the program do not fit together', zh: '程序中的两个依赖不兼容'}
    reason: '^.*An attempt was made to call a method that does not exist'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'two libraries of the program are incompatible', zh: '程序中的两个依赖不兼容'}
      cause: {en: 'One calls a method that the other does not have in this version. The lines below name both and the jars they come from.', zh: '一个依赖调用了另一个依赖当前版本中没有的方法。下方列出了两者及其 jar。'}
      remedy: {en: 'Run mvn dependency:tree and look for the jar under "available from the following locations". Set the newer version in dependencyManagement.', zh: '执行 mvn dependency:tree，查找 “available from the following locations” 下的 jar，在 dependencyManagement 中指定较新的版本。'}
      see: https://github.com/alibaba/nacos/issues/5935
    source: {class: 'Spring Boot', versions: 'all'}
    samples:
      - line: 'An attempt was made to call a method that does not exist. The attempt was made from the following location:'
  - id: reasons-usual-wire.hessian-old
    says: {en: 'Hessian failed while it set up a serializer, often because an old version conflicts with Nacos', zh: 'Hessian 创建序列化器时失败，常因旧版本与 Nacos 冲突'}
    reason: '^.*com\.caucho\.hessian\.io\.SerializerFactory\.\w{3,40}\('
    trouble:
      severity: critical
      wraps: true
      title: {en: 'Hessian failed while it set up a serializer, often because an old version conflicts with Nacos', zh: 'Hessian 创建序列化器时失败，常因旧版本与 Nacos 冲突'}
      cause: {en: 'The server was built into a program of your own, and another library brings hessian 3.', zh: 'Nacos 服务端被集成到自己的程序中，而其他依赖引入了 hessian 3。'}
      remedy: {en: 'Set com.caucho:hessian to 4.0.63 in dependencyManagement, and exclude the old one where mvn dependency:tree shows it.', zh: '在 dependencyManagement 中把 com.caucho:hessian 设为 4.0.63，并在 mvn dependency:tree 显示的位置排除旧版本。'}
      see: https://github.com/alibaba/nacos/issues/12774
    source: {class: 'NacosHessianSerializerFactory', versions: '>=2.2.3'}
    samples:
      - line: '    com.caucho.hessian.io.SerializerFactory.getClassFactory()Lcom/caucho/hessian/io/ClassFactory;'
  - id: reasons-usual-wire.go-reflect
    says: {en: 'a Go program ended because it used an empty value through reflection', zh: 'Go 程序因通过反射使用空值而退出'}
    reason: '^.*panic: reflect: call of reflect\.Value\.\w{2,20} on zero Value'
    trouble:
      severity: critical
      title: {en: 'a Go program ended because it used an empty value through reflection', zh: 'Go 程序因通过反射使用空值而退出'}
      cause: {en: 'nacos-sdk-go 2.0 does that while it stores the list of a service.', zh: 'nacos-sdk-go 2.0 在保存服务列表时存在该问题。'}
      remedy: {en: 'If the frames below are in nacos-sdk-go, run: go get github.com/nacos-group/nacos-sdk-go/v2@latest. Otherwise check for nil in the code that they name.', zh: '若下方堆栈位于 nacos-sdk-go，请执行 go get github.com/nacos-group/nacos-sdk-go/v2@latest。否则请在堆栈指出的代码中检查 nil。'}
      unless: [unattributed]
      see: https://github.com/nacos-group/nacos-sdk-go/issues/472
    source: {class: 'nacos-sdk-go', versions: '2.0.x'}
    samples:
      - line: 'panic: reflect: call of reflect.Value.Type on zero Value [recovered]'
  - id: reasons-usual-wire.go-nil-map
    says: {en: 'a Go program ended because it wrote into a map that was never made', zh: 'Go 程序向未初始化的 map 写入而崩溃'}
    reason: '^.*panic: assignment to entry in nil map'
    trouble:
      severity: critical
      title: {en: 'a Go program ended because it wrote into a map that was never created', zh: 'Go 程序向未初始化的 map 写入而崩溃'}
      cause: {en: 'The bug is in the function right below "goroutine". Older versions of nacos-sdk-go 2 have it where they set the headers of a request and where they load their cache.', zh: '缺陷在 goroutine 下方的第一个函数中。较旧的 nacos-sdk-go 2 在设置请求头和加载缓存时都有此问题。'}
      remedy: {en: 'If that function belongs to nacos-sdk-go, update it. In your own code, create the map with make before you write to it.', zh: '若该函数属于 nacos-sdk-go，请升级。若是自己的代码，写入前先用 make 创建 map。'}
      see: https://github.com/nacos-group/nacos-sdk-go/issues/299
    source: {class: 'Go', versions: 'all'}
    samples:
      - line: 'panic: assignment to entry in nil map'
  - id: reasons-usual-wire.compose-service
    says: {en: 'a compose file names a service that is not in it', zh: 'compose 文件中依赖的服务不存在'}
    reason: '^.*service \"(?<name>[\w.-]{1,80})\" depends on undefined service'
    trouble:
      severity: critical
      title: {en: 'the compose file names a service that is not in it, for {name}', zh: 'compose 文件中 {name} 依赖的服务不存在'}
      cause: {en: 'The service is listed under depends_on, but was removed or renamed.', zh: 'depends_on 中的服务已被删除或改名。'}
      remedy: {en: 'Take it out of depends_on, or add the service. With a MySQL outside of Docker set MYSQL_SERVICE_HOST to its address.', zh: '从 depends_on 中移除，或补上该服务。使用 Docker 外部的 MySQL 时，把 MYSQL_SERVICE_HOST 设为其地址。'}
    source: {class: 'Docker Compose', versions: 'all'}
    samples:
      - line: 'service "nacos" depends on undefined service mysql: invalid compose project'
        fields: {name: 'nacos'}
  - id: reasons-usual-wire.mount-missing
    says: {en: 'Docker cannot mount a file or directory that does not exist', zh: 'Docker 无法挂载不存在的文件或目录'}
    reason: '^.*bind source path does not exist(?:: (?<name>\S{1,200}))?'
    trouble:
      severity: critical
      title: {en: 'Docker cannot mount a file or directory that does not exist', zh: 'Docker 无法挂载不存在的文件或目录'}
      cause: {en: 'The path on the left of the colon, or after source=, is wrong or on another host.', zh: '冒号左侧或 source= 后的路径错误，或在其他主机上。'}
      remedy: {en: 'Create it before the start. Write the whole path: relative ones begin at the directory of the compose file.', zh: '启动前先创建，并写绝对路径；相对路径以 compose 文件所在目录为起点。'}
    source: {class: 'Docker', versions: 'all'}
    samples:
      - line: 'invalid mount config for type "bind": bind source path does not exist: /data/nacos/conf/application.properties'
        fields: {name: '/data/nacos/conf/application.properties'}
      - line: 'Error response from daemon: bind source path does not exist'
  - id: reasons-usual-wire.zipkin-as-service
    says: {en: 'a program looks in Nacos for a service whose name is an address', zh: '程序把地址当作服务名在 Nacos 中查找'}
    reason: '^.*(?:service not found: ?|failed to update serviceName: ?)(?:[\w-]{1,60}@@)?(?<name>(?:\d{1,3}\.){3}\d{1,3}|localhost)\b'
    trouble:
      severity: notice
      title: {en: 'a program looks in Nacos for a service called {name}, which is an address', zh: '程序把地址 {name} 当作服务名在 Nacos 中查找'}
      cause: {en: 'Sleuth treats the host in spring.zipkin.base-url as a service name.', zh: 'Sleuth 把 spring.zipkin.base-url 中的主机当成了服务名。'}
      remedy: {en: 'Set spring.zipkin.discovery-client-enabled=false in the application.', zh: '在应用中设置 spring.zipkin.discovery-client-enabled=false。'}
      see: https://github.com/alibaba/nacos/issues/990
    source: {class: 'HostReactor', versions: 'all'}
    samples:
      - line: '[NA] failed to update serviceName: 127.0.0.1'
        fields: {name: '127.0.0.1'}
      - line: 'got exception. service not found: DEFAULT_GROUP@@10.0.0.9'
        fields: {name: '10.0.0.9'}
      - line: '[NA] failed to update serviceName: DEFAULT_GROUP@@localhost'
        fields: {name: 'localhost'}
  - id: reasons-usual-wire.list-update
    says: {en: 'the client could not get a new list of a service', zh: '客户端无法获取某服务的最新列表'}
    reason: '^.*\[NA\] failed to update serviceName: ?(?!\d)(?<name>\S{1,200})'
    trouble:
      severity: notice
      unless: [reconnected]
      wraps: true
      title: {en: 'the client could not get a new list of {name}', zh: '客户端无法获取 {name} 的最新列表'}
      cause: {en: 'It continues with the old list. The lines below have the reason.', zh: '客户端继续使用旧列表，原因见下方的行。'}
      remedy: {en: 'Read the lines below. If it continues, try: curl "http://HOST:8848/nacos/v1/ns/instance/list?serviceName=NAME".', zh: '查看下方内容。若持续出现，手动查询 curl "http://HOST:8848/nacos/v1/ns/instance/list?serviceName=服务名"。'}
      see: https://github.com/alibaba/nacos/issues/1252
    source: {class: 'HostReactor', versions: '<2.0'}
    samples:
      - line: '[NA] failed to update serviceName: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-usual-wire.ipv6-cut
    says: {en: 'this version of Nacos cuts an IPv6 address at its first colon', zh: '该版本的 Nacos 在第一个冒号处截断了 IPv6 地址'}
    reason: '^.*(?:Invalid host or port: \[[0-9a-fA-F]{1,4} \d|MalformedURLException: For input string: \":[0-9a-fA-F:]{3,40})'
    trouble:
      severity: critical
      title: {en: 'this version of Nacos cuts an IPv6 address at its first colon', zh: '该版本的 Nacos 在第一个冒号处截断了 IPv6 地址'}
      cause: {en: 'Clients and servers before 2.1.2 do not understand such addresses.', zh: '2.1.2 以前的客户端和服务端不能正确处理 IPv6 地址。'}
      remedy: {en: 'Update both to 2.1.2 or later, and write addresses with brackets: [2001:db8::2]:8848. Or use a host name or IPv4. Set nacos.inetutils.ip-address on each server, with brackets too.', zh: '双方升级到 2.1.2 及以后版本，并用方括号书写地址：[2001:db8::2]:8848；或改用主机名、IPv4。服务端的 nacos.inetutils.ip-address 也要带方括号。'}
      see: https://github.com/alibaba/nacos/issues/9269
    source: {class: 'GrpcClient, NamingProxy', versions: '<2.1.2'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid host or port: [fe80 9848'
      - line: 'java.net.MalformedURLException: For input string: ":16cc:c977:f6f9:431e%ens33:8848"'
  - id: reasons-usual-wire.ipv6-instance
    says: {en: 'Nacos cannot read the address of an instance', zh: 'Nacos 无法解析实例地址'}
    reason: '^.*malfor?med ip config: ?(?<name>\S{3,160})'
    trouble:
      severity: warning
      title: {en: 'Nacos cannot read the address of an instance: {name}', zh: 'Nacos 无法解析实例地址 {name}'}
      cause: {en: 'Versions before 1.4.1 accept IPv4 addresses only; from 1.4.1 on an IPv6 address needs brackets. Spaces are not allowed.', zh: '1.4.1 之前仅支持 IPv4；1.4.1 起 IPv6 地址须加方括号。地址不能含空格。'}
      remedy: {en: 'Register the instance with its IPv4 address, in Spring Cloud spring.cloud.nacos.discovery.ip, or update the servers to 2.1.2 or later.', zh: '使用 IPv4 地址注册（Spring Cloud 为 spring.cloud.nacos.discovery.ip），或把服务端升级到 2.1.2 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/978
    source: {class: 'Instance', versions: '1.x'}
    samples:
      - line: 'malfomed ip config: fe80::3c:7d01:f92a:8dd0:7001:unknown_1.0_true_false_DEFAULT'
        fields: {name: 'fe80::3c:7d01:f92a:8dd0:7001:unknown_1.0_true_false_DEFAULT'}
      - line: 'malformed ip config: 2001:db8::2:7001'
        fields: {name: '2001:db8::2:7001'}
  - id: reasons-usual-wire.health-check-load
    says: {en: 'this node cannot keep up with the health checks of persistent instances', zh: '该节点来不及完成持久化实例的健康检查'}
    reason: '^.*(?:http check started before last one finished|http:Connection lease request time out|http:\d{2,5} milliseconds timeout on connection)'
    trouble:
      severity: warning
      title: {en: 'this node cannot keep up with the health checks of persistent instances', zh: '该节点来不及完成持久化实例的健康检查'}
      cause: {en: 'Each instance has to answer within half a second, every few seconds. With very many instances, or slow ones, healthy ones are shown as unhealthy.', zh: '每个实例需在半秒内响应，每隔几秒检查一次。实例过多或响应过慢时，健康实例也会被标为不健康。'}
      remedy: {en: 'Add Nacos nodes: they share the checks. Or use a TCP check in place of HTTP, or none for services that are watched elsewhere: edit the cluster of the service in the console.', zh: '增加 Nacos 节点以分担检查；或在控制台编辑服务的集群，把 HTTP 检查改为 TCP，已有其他监控的服务可关闭检查。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12068
    source: {class: 'HttpHealthCheckProcessor', versions: 'all'}
    samples:
      - line: 'http check started before last one finished'
      - line: 'http:Connection lease request time out'
      - line: 'http:500 milliseconds timeout on connection http-outgoing-52823038824 [ACTIVE]'
  - id: reasons-usual-wire.history-cleaner
    says: {en: 'another node cleans up old versions of configurations; that is normal', zh: '由其他节点清理配置历史，属正常'}
    reason: '^.*clearHistoryConfig is disable in current context'
    trouble:
      severity: info
      title: {en: 'another node cleans up old versions of configurations; that is normal', zh: '由其他节点清理配置历史，属正常'}
      cause: {en: 'Only one node of a cluster does it, the others write this line every ten minutes.', zh: '集群中只有一个节点执行清理，其他节点每十分钟输出一次该行。'}
      remedy: {en: 'There is nothing to do.', zh: '无需处理。'}
      see: https://github.com/alibaba/nacos/issues/13955
    source: {class: 'HistoryConfigCleaner', versions: 'all'}
    samples:
      - line: 'clearHistoryConfig is disable in current context'
  - id: reasons-usual-wire.history-uncleaned
    says: {en: 'Nacos cannot delete old versions of configurations, so the table his_config_info grows', zh: 'Nacos 无法清理配置历史，his_config_info 表会持续增长'}
    reason: '^.*clearConfigHistory error'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'Nacos cannot delete old versions of configurations, so the table his_config_info grows', zh: 'Nacos 无法清理配置历史，his_config_info 表会持续增长'}
      cause: {en: 'The database refuses the statement or takes too long. With PostgreSQL and others the datasource plugin is mostly too old.', zh: '数据库拒绝了语句或执行超时。使用 PostgreSQL 等数据库时，多为数据源插件过旧。'}
      remedy: {en: 'The text after it has the reason. Update the plugin.', zh: '其后的内容是原因。升级数据源插件。'}
      last-resort: {risk: data, en: 'if the table is huge, delete by hand in small parts: DELETE FROM his_config_info WHERE gmt_modified < NOW() - INTERVAL 30 DAY LIMIT 10000 (MySQL).', zh: '若表已很大，可手动分批删除：DELETE FROM his_config_info WHERE gmt_modified < NOW() - INTERVAL 30 DAY LIMIT 10000（MySQL）。'}
      see: https://github.com/alibaba/nacos/issues/5811
    source: {class: 'HistoryConfigCleaner', versions: 'all'}
    samples:
      - line: 'clearConfigHistory error : org.springframework.dao.DataIntegrityViolationException: PreparedStatementCallback'
  - id: reasons-usual-wire.plugin-parameters
    says: {en: 'an SQL statement got more values than it has parameters', zh: 'SQL 语句收到的值多于其参数个数'}
    reason: '^.*(?:column index is out of range: \d|栏位索引超过许可范围)'
    trouble:
      severity: warning
      title: {en: 'an SQL statement got more values than it has parameters', zh: 'SQL 语句收到的值多于其参数个数'}
      cause: {en: 'On a Nacos server the datasource plugin is usually made for another version.', zh: '在 Nacos 服务端，通常是数据源插件与当前版本不匹配。'}
      remedy: {en: 'In an application count the ? in the statement; one inside quotes or a comment does not count. On a Nacos server: take the plugin that was made for this version, put it into plugins/ in place of the old one, and restart all nodes.', zh: '若在应用中，请核对语句中 ? 的个数，引号或注释中的不算。在 Nacos 服务端，使用与当前版本对应的插件替换 plugins/ 中的旧插件，并重启所有节点。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: The column index is out of range: 3, number of columns: 2.'
      - line: 'org.postgresql.util.PSQLException: 栏位索引超过许可范围：3，栏位数：2。'
  - id: reasons-usual-wire.redirected
    says: {en: 'the server sends the client round in circles', zh: '服务端使客户端循环重定向'}
    reason: '^.*ProtocolException: Server redirected too many times'
    trouble:
      severity: warning
      title: {en: 'the server redirects the client in a loop', zh: '服务端使客户端循环重定向'}
      cause: {en: 'A proxy asks for a login or for https, and the client keeps following the redirects.', zh: '代理要求登录或跳转 https，客户端不断跟随跳转。'}
      remedy: {en: 'Check where it leads: curl -sIL -m 5 http://HOST:8848/nacos/ | grep -i location. Give the client the address of the server itself.', zh: '用 curl -sIL -m 5 http://HOST:8848/nacos/ | grep -i location 查看跳转地址，并让客户端直连服务端。'}
    source: {class: 'HttpURLConnection', versions: 'all'}
    samples:
      - line: 'java.net.ProtocolException: Server redirected too many times (20)'
  - id: reasons-usual-wire.cut-off
    says: {en: 'a connection broke while an answer came', zh: '接收应答时连接中断'}
    reason: '^.*(?:Software caused connection abort|java\.io\.IOException: Premature EOF)'
    trouble:
      severity: notice
      unless: [reconnected]
      title: {en: 'a connection broke while an answer was arriving', zh: '接收应答时连接中断'}
      cause: {en: 'The network of this host changed (sleep, VPN, WLAN), or a proxy ended the answer too early.', zh: '本机网络发生变化（休眠、VPN、无线网络），或代理提前结束了应答。'}
      remedy: {en: 'If the application works, you can ignore single lines. If it happens with large configurations only, read error.log of nginx: its temporary directory cannot be written.', zh: '若应用运行正常，偶尔出现无需处理。若只在读取大配置时出现，查看 nginx 的 error.log，多为临时目录不可写。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.net.SocketException: Software caused connection abort: recv failed'
      - line: 'java.io.IOException: Premature EOF'
  - id: reasons-usual-wire.pool-empty
    says: {en: 'all HTTP connections of the program are in use', zh: '程序的 HTTP 连接池已耗尽'}
    reason: '^.*(?:ConnectionPoolTimeoutException|Timeout waiting for connection from pool)'
    trouble:
      severity: warning
      title: {en: 'all HTTP connections of the program are in use', zh: '程序的 HTTP 连接池已耗尽'}
      cause: {en: 'The other side answers too slowly, or answers were not closed after reading.', zh: '对端响应过慢，或读取后没有关闭应答。'}
      remedy: {en: 'First check which address is slow (jstack PID shows where threads wait). In your own code close each response; then raise maxTotal and defaultMaxPerRoute.', zh: '先确认哪个地址响应慢（jstack PID 可看到线程等待位置）。自己的代码要关闭每个 response，然后再调大 maxTotal 和 defaultMaxPerRoute。'}
    source: {class: 'Apache HttpClient', versions: 'all'}
    samples:
      - line: 'org.apache.http.conn.ConnectionPoolTimeoutException: null'
      - line: 'Timeout waiting for connection from pool'
  - id: reasons-usual-wire.pool-closed
    says: {en: 'a program uses an HTTP client that was closed already', zh: '程序使用了已关闭的 HTTP 客户端'}
    reason: '^.*IllegalStateException: Connection pool shut down'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'a program uses an HTTP client that was closed already', zh: '程序使用了已关闭的 HTTP 客户端'}
      cause: {en: 'This is normal during shutdown. Otherwise a part of the program closed a client that others still use, often after a refresh of the configuration.', zh: '停止过程中属正常。否则是程序某处关闭了仍在使用的客户端，常见于配置刷新之后。'}
      remedy: {en: 'If the program should run, restart it. In your own code do not close a shared client inside try (...).', zh: '若程序应继续运行，请重启。自己的代码不要在 try (...) 中关闭共享的客户端。'}
    source: {class: 'Apache HttpClient', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Connection pool shut down'
  - id: reasons-usual-wire.http-active
    says: {en: 'the other side took too long to answer over HTTP', zh: 'HTTP 请求等待应答超时'}
    reason: '^.*\d milliseconds timeout on connection http-outgoing'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the other side took too long to answer over HTTP', zh: 'HTTP 请求等待应答超时'}
      cause: {en: 'The connection was open, but no answer came.', zh: '连接已建立，但没有等到应答。'}
      remedy: {en: 'Check CPU, memory and garbage collection of the other side at that minute. Between Nacos nodes the other side is named in this line or the previous one.', zh: '检查对端当时的 CPU、内存和 GC。若在 Nacos 节点之间，对端见该行或前一行。'}
    source: {class: 'Apache HttpAsyncClient', versions: 'all'}
    samples:
      - line: 'java.net.SocketTimeoutException: 3,000 milliseconds timeout on connection http-outgoing-5 [ACTIVE]'
