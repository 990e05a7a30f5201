# Calls to services found through Nacos: Feign and load balancers.
patterns:
  - id: reasons-about-applications.feign-hystrix
    before: [reasons-about-applications.feign-bad-gateway]
    says: {en: 'this Spring Cloud Alibaba still looks for Hystrix, which Spring Cloud no longer has', zh: '当前 Spring Cloud Alibaba 依赖 Hystrix，而 Spring Cloud 已将其移除'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException): ?feign[./]hystrix[./]'
    trouble:
      severity: critical
      title: {en: 'something still looks for Hystrix, which Spring Cloud no longer has', zh: '有组件仍依赖 Hystrix，而 Spring Cloud 已将其移除'}
      cause: {en: 'Spring Cloud 2020.0 and later have no Hystrix. Sentinel of Spring Cloud Alibaba 2.2 needs it as soon as a Feign client names a fallback.', zh: 'Spring Cloud 2020.0 起不再包含 Hystrix。Spring Cloud Alibaba 2.2 的 Sentinel 在 Feign 设置 fallback 时需要它。'}
      remedy: {en: 'Use Spring Cloud Alibaba 2021.1 or later. In your own code import org.springframework.cloud.openfeign.FallbackFactory instead of the one in feign.hystrix.', zh: '升级到 Spring Cloud Alibaba 2021.1 或以后版本。自己的代码改为引入 org.springframework.cloud.openfeign.FallbackFactory，不再使用 feign.hystrix 下的类。'}
      see: https://github.com/alibaba/Sentinel/issues/1954
    source: {class: 'SentinelFeign', versions: '2.2'}
    samples:
      - line: 'Caused by: java.lang.NoClassDefFoundError: feign/hystrix/FallbackFactory$Default'
      - line: 'java.lang.ClassNotFoundException: feign.hystrix.FallbackFactory'
  - id: reasons-about-applications.feign-bad-gateway
    before: [reasons-applications.feign-error, reasons-network.gateway-answers]
    says: {en: 'Feign got "502 Bad Gateway", which usually comes from a proxy and not from the service', zh: 'Feign 收到 502 Bad Gateway，通常来自代理而不是服务本身'}
    reason: '^.*FeignException\$BadGateway\b'
    trouble:
      severity: warning
      title: {en: 'Feign got "502 Bad Gateway", which usually comes from a proxy and not from the service', zh: 'Feign 收到 502 Bad Gateway，通常来自代理而不是服务本身'}
      cause: {en: 'A proxy is in between and cannot reach the service. Often it is an HTTP proxy (VPN, http.proxyHost) on the machine of the caller, or the service registered an address that nobody else reaches.', zh: '中间有代理，且代理无法访问目标服务。常见原因是调用方机器上的 HTTP 代理（VPN、http.proxyHost），或服务注册了外部无法访问的地址。'}
      remedy: {en: 'Look up the address of the service in the console and try it from the caller: curl --noproxy "*" http://server.example:8080/PATH. If that works, switch the proxy off for this address. If it is an IPv6 address, set spring.cloud.nacos.discovery.ip-type=IPv4 at the service.', zh: '在控制台查看服务地址，从调用方执行 curl --noproxy "*" http://IP:端口/路径。若可访问，对该地址关闭代理。若注册的是 IPv6 地址，在服务端应用设置 spring.cloud.nacos.discovery.ip-type=IPv4。'}
      see: https://github.com/spring-cloud/spring-cloud-openfeign/issues/828
    source: {class: 'FeignException', versions: 'all'}
    samples:
      - line: 'Caused by: feign.FeignException$BadGateway: [502 Bad Gateway] during [GET] to [http://problemset1/api/list] [ProblemClient#list()]: []'
  - id: reasons-about-applications.load-balancer-bean
    before: [reasons-applications.bean-missing]
    says: {en: 'the application has no load balancer', zh: '应用缺少负载均衡组件'}
    reason: "^.*bean of type '?org\\.springframework\\.cloud\\.client\\.loadbalancer\\.(?<name>\\w*LoadBalancer\\w*)"
    trouble:
      severity: critical
      title: {en: 'the application has no load balancer ({name})', zh: '应用缺少负载均衡组件（{name}）'}
      cause: {en: 'Since Spring Cloud 2020.0 Nacos brings no Ribbon, and the new load balancer is a separate dependency.', zh: 'Spring Cloud 2020.0 起 Nacos 不再附带 Ribbon，新的负载均衡组件需要单独引入。'}
      remedy: {en: 'Add org.springframework.cloud:spring-cloud-starter-loadbalancer to the pom.', zh: '在 pom 中添加 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/2198
    source: {class: 'LoadBalancerClient', versions: 'all'}
    samples:
      - line: "No qualifying bean of type 'org.springframework.cloud.client.loadbalancer.LoadBalancerClient' available"
        fields: {name: 'LoadBalancerClient'}
      - line: "required a bean of type 'org.springframework.cloud.client.loadbalancer.LoadBalancerClient' that could not be found."
        fields: {name: 'LoadBalancerClient'}
  - id: reasons-about-clients.ribbon-no-id
    says: {en: 'a load balancer (Ribbon) asks Nacos for a service without a name', zh: '负载均衡（Ribbon）向 Nacos 查询时没有服务名'}
    reason: '^.*Can not get service instances from nacos, serviceId=null'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'a load balancer (Ribbon) asks Nacos for a service without a name', zh: '负载均衡（Ribbon）向 Nacos 查询时没有服务名'}
      cause: {en: 'Two versions of Ribbon are in the project, or a bean of type IRule, IPing or ServerList is made for all services in a class that the main scan finds.', zh: '项目中存在两个版本的 Ribbon，或某个被主程序扫描到的配置类为所有服务定义了 IRule、IPing 或 ServerList。'}
      remedy: {en: 'Take ribbon dependencies that you wrote yourself out of the pom; the starter brings them. Move that configuration class outside the package of the main class and name it in @RibbonClient(configuration=...).', zh: '从 pom 中删除自行添加的 ribbon 依赖，starter 会自带。把该配置类移到主类所在包之外，并在 @RibbonClient(configuration=...) 中指定。'}
      see: https://github.com/alibaba/nacos/issues/9204
    source: {class: 'Spring Cloud Alibaba', versions: '<2020'}
    samples:
      - line: 'java.lang.IllegalStateException: Can not get service instances from nacos, serviceId=null'
  - id: reasons-applications.name-with-underscore
    before: [reasons-applications.class-missing]
    says: {en: 'a service name has a sign that host names may not have', zh: '服务名含有主机名不允许的字符'}
    reason: '^.*(?:Request URI does not contain a valid hostname: \w{2,5}://|Service id not legal hostname \(|Invalid host: lb://)(?<name>[^/\s)]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the service name {name} has a character that is not allowed in host names', zh: '服务名 {name} 含有主机名不允许的字符'}
      cause: {en: 'It is the underscore. Spring Cloud puts the name into an address, which then has no host.', zh: '下划线。Spring Cloud 会把服务名放进地址，此时无法解析出主机。'}
      remedy: {en: 'Write it with hyphens: rename spring.application.name of that service, and call it by the new name.', zh: '改用连字符：修改该服务的 spring.application.name，并以新名称调用。'}
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Request URI does not contain a valid hostname: http://order_service/orders/1'
        fields: {name: 'order_service'}
      - line: 'java.lang.IllegalStateException: Service id not legal hostname (order_service)'
        fields: {name: 'order_service'}
      - line: 'java.lang.IllegalStateException: Invalid host: lb://order_service'
        fields: {name: 'order_service'}
  - id: reasons-applications.name-to-dns
    before: [reasons-applications.class-missing, reasons-others.name-unknown, reasons.host-unknown]
    says: {en: 'the application asks DNS for a service, not Nacos', zh: '应用把服务名交给了 DNS，而不是 Nacos'}
    reason: '^.*request for "https?://(?<name>[A-Za-z][\w-]{0,100}+)/[^"]{0,500}+": (?:不知道这样的主机。 \()?(?P=name)(?:\)|;|$)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the application asks DNS for the service {name}, not Nacos', zh: '应用把服务名 {name} 交给了 DNS，而不是 Nacos'}
      cause: {en: 'Its RestTemplate has no @LoadBalanced, or the dependency spring-cloud-starter-loadbalancer is missing.', zh: 'RestTemplate 没有加 @LoadBalanced，或缺少依赖 spring-cloud-starter-loadbalancer。'}
      remedy: {en: 'Put @LoadBalanced on the @Bean method of the RestTemplate. From Spring Cloud 2020 on also add org.springframework.cloud:spring-cloud-starter-loadbalancer.', zh: '在创建 RestTemplate 的 @Bean 方法上加 @LoadBalanced。Spring Cloud 2020 起还需添加 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
      see: https://github.com/alibaba/nacos/issues/6753
    source: {class: 'Spring', versions: 'all'}
    samples:
      - line: 'org.springframework.web.client.ResourceAccessException: I/O error on GET request for "http://orders/orders/1": orders; nested exception is java.net.UnknownHostException: orders'
        fields: {name: 'orders'}
      - line: 'org.springframework.web.client.ResourceAccessException: I/O error on GET request for "http://orders/orders/1": orders'
        fields: {name: 'orders'}
      - line: 'I/O error on POST request for "http://orders/orders": 不知道这样的主机。 (orders)'
        fields: {name: 'orders'}
    refuses:
      - 'I/O error on GET request for "http://orders/orders/1": Connection refused'
  - id: reasons-applications.feign-to-dns
    before: [reasons-applications.feign-slow, reasons-others.name-unknown]
    says: {en: 'Feign asks DNS for a service, not Nacos', zh: 'Feign 把服务名交给了 DNS，而不是 Nacos'}
    reason: '^.*?[ (](?<name>[A-Za-z][\w-]{0,100}+)\)? executing [A-Z]{3,7} https?://(?P=name)/'
    trouble:
      severity: warning
      topics: [nacos]
      follows: [reasons-spring.no-instance]
      title: {en: 'Feign asks DNS for the service {name}, not Nacos', zh: 'Feign 把服务名 {name} 交给了 DNS，而不是 Nacos'}
      cause: {en: 'The load balancer is missing, or the @FeignClient has a url, which switches it off.', zh: '缺少负载均衡组件，或 @FeignClient 设置了 url，此时不会使用负载均衡。'}
      remedy: {en: 'Add org.springframework.cloud:spring-cloud-starter-loadbalancer, and give @FeignClient only the name of the service.', zh: '添加 org.springframework.cloud:spring-cloud-starter-loadbalancer，并且 @FeignClient 只写服务名。'}
      see: https://github.com/alibaba/nacos/issues/9675
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.RetryableException: orders executing GET http://orders/orders/1'
        fields: {name: 'orders'}
      - line: 'feign.RetryableException: 不知道这样的主机。 (orders) executing GET http://orders/orders/1'
        fields: {name: 'orders'}
    refuses:
      - 'feign.RetryableException: Read timed out executing GET http://orders/orders/1'
  - id: reasons-applications.netty-to-dns
    before: [reasons-applications.class-missing, reasons.host-unknown]
    says: {en: 'DNS does not know a service name', zh: 'DNS 无法解析服务名'}
    reason: '^.*[Ff]ailed to resolve ''(?<name>[A-Za-z][\w-]{0,100}+)''.{0,40} after \d{1,3} queries'
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'DNS does not know {name}', zh: 'DNS 无法解析 {name}'}
      cause: {en: 'Either a route names a service with http:// in place of lb://, or a service registered its host name, which DNS does not know. It may also be the mistyped name of another server.', zh: '路由用 http:// 而不是 lb:// 指向服务，或某个服务注册了 DNS 无法解析的主机名。也可能是其他服务器的名称写错了。'}
      remedy: {en: 'If {name} is a service in Nacos, write the route as uri: lb://{name} and check that spring-cloud-starter-loadbalancer is there; a WebClient needs @LoadBalanced on its builder. If it is a computer or container, let the service there register its IP (spring.cloud.nacos.discovery.ip), or make the name known: getent hosts {name} must find it.', zh: '若 {name} 是 Nacos 中的服务，把路由写成 uri: lb://{name}，并确认已引入 spring-cloud-starter-loadbalancer；WebClient 的 Builder 需加 @LoadBalanced。若它是主机或容器，让其上的服务注册 IP（spring.cloud.nacos.discovery.ip），或让该名称可解析：getent hosts {name} 应能查到。'}
    source: {class: 'Netty', versions: 'all'}
    samples:
      - line: 'java.net.UnknownHostException: Failed to resolve ''orders'' [A(1), AAAA(28)] after 2 queries'
        fields: {name: 'orders'}
      - line: 'java.net.UnknownHostException: failed to resolve ''orders'' after 2 queries '
        fields: {name: 'orders'}
  - id: reasons-applications.feign-slow
    before: [reasons-applications.feign-refused, reasons-spring.feign-slow]
    says: {en: 'a service did not answer Feign in time', zh: '服务没有在超时时间内响应 Feign'}
    reason: '^.*[Rr]ead timed out executing [A-Z]{3,7} https?://(?<name>[\w.:-]{1,200})'
    trouble:
      severity: warning
      title: {en: '{name} did not answer Feign in time', zh: '{name} 没有在超时时间内响应 Feign'}
      cause: {en: 'The call takes longer than Feign waits: 60 s by default, with Ribbon (Spring Cloud before 2020) 1 s.', zh: '调用耗时超过 Feign 的等待时间：默认 60 秒，使用 Ribbon（Spring Cloud 2020 以前）时为 1 秒。'}
      remedy: {en: 'Check in the log of {name} what takes so long. To wait longer set spring.cloud.openfeign.client.config.default.readTimeout (before Spring Cloud 2022 feign.client.config.default.readTimeout) in ms, and connectTimeout with it.', zh: '在 {name} 的日志中查看耗时原因。要延长等待，设置 spring.cloud.openfeign.client.config.default.readTimeout（Spring Cloud 2022 以前为 feign.client.config.default.readTimeout），单位毫秒，并同时设置 connectTimeout。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1072
    source: {class: 'Feign', versions: 'all', basis: log}
    samples:
      - line: 'feign.RetryableException: Read timed out executing GET http://orders/orders/1'
        fields: {name: 'orders'}
  - id: reasons-applications.feign-refused
    before: [reasons-applications.feign-path]
    says: {en: 'Feign reaches no instance of a service', zh: 'Feign 无法访问服务的实例'}
    reason: '^.*(?:Connection refused|[Cc]onnect\w{0,3} timed out|[Nn]o route to host).{0,100}? executing [A-Z]{3,7} https?://(?<name>[\w.:-]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Feign reaches no instance of {name}', zh: 'Feign 无法访问 {name} 的实例'}
      cause: {en: 'Nacos has an instance of it, but its address does not answer: it has just ended, or registered an address that is valid only in its own network (Docker, VPN, a second network card).', zh: 'Nacos 中有其实例，但地址没有响应：实例刚刚停止，或注册了只在自身网络内有效的地址（Docker、VPN、第二块网卡）。'}
      remedy: {en: 'Look up the address of {name} in the console and try it from here: nc -vz HOST PORT. If it is the wrong one, set spring.cloud.nacos.discovery.ip in that service.', zh: '在控制台查看 {name} 的地址，并在本机测试 nc -vz HOST PORT。若地址不对，在该服务中设置 spring.cloud.nacos.discovery.ip。'}
    source: {class: 'Feign', versions: 'all', basis: log}
    samples:
      - line: 'feign.RetryableException: Connection refused (Connection refused) executing GET http://orders/orders/1'
        fields: {name: 'orders'}
      - line: 'feign.RetryableException: connect timed out executing POST http://orders/orders'
        fields: {name: 'orders'}
      - line: 'feign.RetryableException: No route to host (Host unreachable) executing GET http://orders/orders/1'
        fields: {name: 'orders'}
  - id: reasons-applications.instance-unreachable
    before: [reasons-applications.class-missing]
    says: {en: 'the application does not reach an address', zh: '应用无法访问某个地址'}
    reason: '^.*(?<!shaded\.)io\.netty\.channel\.(?:ConnectTimeoutException: connection timed out[\w ]{0,20}|AbstractChannel\$AnnotatedConnectException: (?:finishConnect\(\.\.\) failed: )?Connection refused(?:: no further information)?): (?:[\w.-]{0,200}/)?(?<peer>[\d.]{7,15}:\d{2,5})\b(?<!:6379)(?<!:8091)(?<!:2088\d)(?<![789]84[89])'
    trouble:
      severity: warning
      topics: [peer]
      group: okhttp-refused
      follows: [reasons-applications.seata-address, reasons-project-beside.seata-connect]
      title: {en: 'the application cannot reach {peer}', zh: '应用无法访问 {peer}'}
      cause: {en: 'A gateway takes such addresses from the list in Nacos. That instance has ended, or registered an address that is valid only in its own network: that of Docker, of a VPN, or of the computer of a developer.', zh: '网关使用的地址来自 Nacos 的实例列表。实例已停止，或注册了只在自身网络内有效的地址，例如 Docker、VPN 或开发人员的电脑。'}
      remedy: {en: 'Check whether the program at {peer} still runs, and start it if it should: "Connection refused" usually means that it has ended. If it runs and {this-host} cannot reach it, set spring.cloud.nacos.discovery.ip in that program to an address that others reach, and give developers their own namespace.', zh: '确认 {peer} 上的程序是否仍在运行，需要时启动它：“Connection refused” 通常表示它已停止。若它在运行而{this-host}访问不到，把该程序的 spring.cloud.nacos.discovery.ip 设为其他主机可访问的地址，并让开发环境使用单独的命名空间。'}
    source: {class: 'Netty', versions: 'all', basis: log}
    samples:
      - line: 'io.netty.channel.ConnectTimeoutException: connection timed out: /192.168.33.1:8083'
        fields: {peer: '192.168.33.1:8083'}
      - line: 'io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: no further information: /172.17.0.3:8080'
        fields: {peer: '172.17.0.3:8080'}
      - line: 'io.netty.channel.AbstractChannel$AnnotatedConnectException: finishConnect(..) failed: Connection refused: orders/10.0.0.5:8080'
        fields: {peer: '10.0.0.5:8080'}
    refuses:
      - 'io.grpc.netty.shaded.io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: /10.0.0.2:9849'
      - 'io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: localhost/127.0.0.1:6379'
      - 'io.netty.channel.ConnectTimeoutException: connection timed out: /10.0.0.2:8848'
  - id: reasons-java.other-cluster
    says: {en: 'a service has no instance in the cluster of this application', zh: '某服务在本集群没有实例'}
    reason: '^.*A cross-cluster call occurs(?:，|, ?)name ?= ?(?<name>[^,\s]{1,200})'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'no instance of {name} runs in the cluster of this application, so it calls an instance in another cluster', zh: '{name} 在本集群没有实例，改为调用其他集群的实例'}
      cause: {en: 'The load balancer prefers instances with the same cluster name and found none.', zh: '负载均衡优先选择集群名相同的实例，但没有找到。'}
      remedy: {en: 'It is harmless unless the other cluster is far away. Otherwise start {name} with the same spring.cloud.nacos.discovery.cluster-name.', zh: '若跨集群访问延迟可接受则无需处理。否则用相同的 spring.cloud.nacos.discovery.cluster-name 启动 {name}。'}
    source: {class: 'NacosLoadBalancer', versions: 'all'}
    samples:
      - line: 'A cross-cluster call occurs，name = orders, clusterName = BJ, instance = [Instance{ip=''10.0.0.8'', port=8081}]'
        fields: {name: 'orders'}
      - line: 'A cross-cluster call occurs, name = orders, clusterName = BJ, instance = []'
        fields: {name: 'orders'}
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
  - id: reasons-spring.feign-slow
    before: [reasons-spring.client-version]
    says: {en: 'a service did not answer Feign in time', zh: '被调用的服务未及时响应 Feign'}
    reason: '^.*RetryableException: Read timed out'
    trouble:
      severity: warning
      follows: [reasons-applications.feign-slow]
      title: {en: 'a service did not answer Feign in time', zh: '被调用的服务未及时响应 Feign'}
      cause: {en: 'The call takes longer than Feign waits: 60 s by default, with Ribbon (Spring Cloud before 2020) 1 s.', zh: '调用耗时超过 Feign 的等待时间：默认 60 秒，使用 Ribbon（Spring Cloud 2020 以前）时为 1 秒。'}
      remedy: {en: 'Check in the log of the called service what takes so long. To wait longer set spring.cloud.openfeign.client.config.default.readTimeout (before Spring Cloud 2022 feign.client.config.default.readTimeout) in ms, and connectTimeout with it.', zh: '在被调用服务的日志中查看耗时原因。要延长等待，设置 spring.cloud.openfeign.client.config.default.readTimeout（Spring Cloud 2022 以前为 feign.client.config.default.readTimeout），单位毫秒，并同时设置 connectTimeout。'}
    source: {class: 'Feign', versions: 'all'}
    samples:
      - line: 'feign.RetryableException: Read timed out'
  - id: reasons-spring.load-balancer
    before: [reasons-spring.address-as-service]
    says: {en: 'the application has no load balancer', zh: '应用缺少负载均衡组件'}
    reason: '^.*(?:No Feign Client for loadBalancing)'
    trouble:
      severity: critical
      title: {en: 'the application has no load balancer', zh: '应用缺少负载均衡组件'}
      cause: {en: 'Since Spring Cloud 2020 Ribbon is gone, and nothing picks an instance from the list that Nacos gives.', zh: '从 Spring Cloud 2020 起移除了 Ribbon，没有组件从 Nacos 的列表中选择实例。'}
      remedy: {en: 'Add the dependency org.springframework.cloud:spring-cloud-starter-loadbalancer.', zh: '添加依赖 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
    source: {class: 'Spring Cloud OpenFeign', versions: 'all'}
    samples:
      - line: 'No Feign Client for loadBalancing'
      - line: 'java.lang.IllegalStateException: No Feign Client for loadBalancing defined. Did you forget to include spring-cloud-starter-loadbalancer?'
  - id: reasons-spring.address-as-service
    before: [reasons-spring.no-instance]
    says: {en: 'the load balancer takes an address for the name of a service', zh: '负载均衡器把一个地址当成了服务名'}
    reason: '^.*(?:[Nn]o instances available for|does not contain an instance for the service|[Nn]o servers available for service:) (?:localhost|(?:\d{1,3}\.){3}\d{1,3})(?![\w-])'
    trouble:
      severity: warning
      title: {en: 'the load balancer takes an address for the name of a service', zh: '负载均衡器把一个地址当成了服务名'}
      cause: {en: 'A RestTemplate or WebClient with @LoadBalanced looks up the host of every URL in Nacos as a service.', zh: '带 @LoadBalanced 的 RestTemplate 或 WebClient 会把每个 URL 的主机名当作服务名到 Nacos 中查找。'}
      remedy: {en: 'Write the name of the service into the URL: http://SERVICE/path. To call a fixed address, use a second RestTemplate or WebClient without @LoadBalanced.', zh: '在 URL 中写服务名：http://SERVICE/path。要调用固定地址，请另建一个不带 @LoadBalanced 的 RestTemplate 或 WebClient。'}
    source: {class: 'Spring Cloud LoadBalancer, Ribbon', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: No instances available for localhost'
      - line: 'Load balancer does not contain an instance for the service 10.0.0.7'
      - line: 'No servers available for service: 127.0.0.1'
    refuses:
      - 'No instances available for localhost-orders'
  - id: reasons-spring.no-instance
    before: [reasons-spring.no-provider]
    says: {en: 'the application finds no instance of a service', zh: '应用找不到服务的实例'}
    reason: '^.*(?:[Uu]nable to find instance for|[Nn]o instances available for|does not contain an instance for the service|does not have available server for client:|[Nn]o servers available for service:) (?<name>[\w.-]{1,128})'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [disturbed, offered]
      title: {en: 'the application finds no instance of {name}', zh: '应用找不到服务 {name} 的实例'}
      cause: {en: 'No instance is registered under that name in the same namespace and group, the instances are unhealthy, or a gateway has no load balancer.', zh: '同一命名空间和分组中没有以该名称注册的实例，或实例不健康，或网关缺少负载均衡组件。'}
      remedy: {en: 'Look for {name} in the console, in the namespace of this application. If it is missing or unhealthy, read the log of that service. If it is there, compare namespace, group and spelling on both sides; since Spring Cloud 2020 a gateway or Feign client also needs spring-cloud-starter-loadbalancer. A service without a web starter does not register.', zh: '在控制台中本应用所在的命名空间下查找 {name}。若不存在或不健康，查看该服务的日志；若存在，核对双方的命名空间、分组和拼写，Spring Cloud 2020 起，网关和 Feign 还需引入 spring-cloud-starter-loadbalancer。没有引入 web starter 的服务不会注册。'}
    source: {class: 'Spring Cloud', versions: 'all', basis: log}
    samples:
      - line: 'org.springframework.cloud.gateway.support.NotFoundException: 503 SERVICE_UNAVAILABLE "Unable to find instance for orders"'
        fields: {name: 'orders'}
      - line: 'java.lang.IllegalStateException: No instances available for orders'
        fields: {name: 'orders'}
      - line: 'feign.FeignException$ServiceUnavailable: [503] Load balancer does not contain an instance for the service orders'
        fields: {name: 'orders'}
      - line: 'com.netflix.client.ClientException: Load balancer does not have available server for client: orders'
        fields: {name: 'orders'}
      - line: 'No servers available for service: orders'
        fields: {name: 'orders'}
