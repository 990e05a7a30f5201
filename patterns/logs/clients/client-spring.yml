# Spring Cloud Alibaba's messages about its Nacos client.
log: client
patterns:
  - id: client-spring.endpoint-id
    says: {en: 'Spring Boot finds a hyphen in the name of an Actuator endpoint, which works all the same', zh: 'Spring Boot 提示 Actuator 端点名称含有连字符，不影响使用'}
    level: WARN
    match: '^Endpoint ID ''[\w-]{1,80}'' contains invalid characters, please migrate to a valid format\.$'
    harmless: true
    source: {class: 'EndpointId', versions: 'all'}
    samples:
      - line: 'Endpoint ID ''nacos-config'' contains invalid characters, please migrate to a valid format.'
  - id: client-spring.registration
    says: {en: 'a Spring Cloud application registers itself, or takes itself out', zh: 'Spring Cloud 应用注册或注销自身'}
    match: '^(?:De-registering from Nacos Server now\.\.\.|De-registration finished\.|Ignoring address.*|Registration disabled\.|Start nacos gateway locator heartBeat task scheduler\.|Start nacos heartBeat task scheduler\.|nacos registry, \S++ (?:\S++ )?\S++ de-register finished)$'
    source: {class: 'InetIPv6Utils, NacosAutoServiceRegistration, NacosServiceRegistry, NacosDiscoveryHeartBeatPublisher, GatewayLocatorHeartBeatPublisher', versions: 'all'}
    samples:
      - line: 'De-registering from Nacos Server now...'
      - line: 'De-registration finished.'
      - line: 'Ignoring address10.0.0.2:7848'
      - line: 'Registration disabled.'
      - line: 'Start nacos gateway locator heartBeat task scheduler.'
      - line: 'Start nacos heartBeat task scheduler.'
      - line: 'nacos registry, DEFAULT_GROUP orders 10.0.1.21:8080 de-register finished'
  - id: client-spring.registered
    says: {en: 'a Spring Cloud application has registered itself', zh: 'Spring Cloud 应用已完成注册'}
    match: '^nacos registry, (?!.* (?:192\.168\.\d{1,3}\.1|172\.\d\d\.\d{1,3}\.1|172\.17\.0\.\d{1,3}|169\.254\.[\d.]{3,7}|198\.18\.0\.1):\d++ register )(?:\S++ )?(?<service>\S++) (?<ip>\S+):(?<port>\d{1,5}) register finished$'
    event: registered
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'nacos registry, DEFAULT_GROUP orders 10.0.1.21:8080 register finished'
        fields: {service: 'orders', ip: '10.0.1.21', port: '8080'}
      - line: 'nacos registry, orders 10.0.1.21:8080 register finished'
        fields: {service: 'orders', ip: '10.0.1.21', port: '8080'}
    refuses:
      - 'nacos registry, orders 192.168.56.1:8080 register finished'
      - 'nacos registry, orders 172.24.16.1:8080 register finished'
      - 'nacos registry, orders 172.17.0.4:8080 register finished'
      - 'nacos registry, orders 169.254.12.7:8080 register finished'
      - 'nacos registry, orders 198.18.0.1:8080 register finished'
  - id: client-spring.virtual-address
    says: {en: 'a Spring Cloud application registers an address that looks like one of a virtual network card', zh: 'Spring Cloud 应用注册了疑似虚拟网卡的地址'}
    match: '^nacos registry, (?:\S++ )?(?<service>\S++) (?<name>(?:192\.168\.\d{1,3}\.1|172\.\d\d\.\d{1,3}\.1|172\.17\.0\.\d{1,3}|169\.254\.[\d.]{3,7}|198\.18\.0\.1):\d++) register finished$'
    event: registered
    trouble:
      severity: notice
      about: name
      title: {en: 'the application registered {name}, which looks like an address of a virtual network card', zh: '应用注册的地址 {name} 像是虚拟网卡的地址'}
      cause: {en: 'Spring uses the first network card that it finds. The cards of Docker, VirtualBox, VMware, WSL and VPNs have such addresses, and other hosts cannot reach them.', zh: 'Spring 会选用找到的第一块网卡。Docker、VirtualBox、VMware、WSL 和 VPN 的网卡使用这类地址，其他主机无法访问。'}
      remedy: {en: 'If others cannot call it, set spring.cloud.nacos.discovery.ip, or spring.cloud.inetutils.preferred-networks to the network that they share.', zh: '若其他应用无法调用它，请设置 spring.cloud.nacos.discovery.ip，或把 spring.cloud.inetutils.preferred-networks 设为共同所在的网段。'}
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'nacos registry, DEFAULT_GROUP orders 192.168.56.1:8080 register finished'
        fields: {service: 'orders', name: '192.168.56.1:8080'}
      - line: 'nacos registry, DEFAULT_GROUP orders 172.24.16.1:8080 register finished'
        fields: {service: 'orders', name: '172.24.16.1:8080'}
      - line: 'nacos registry, DEFAULT_GROUP orders 172.17.0.4:8080 register finished'
        fields: {service: 'orders', name: '172.17.0.4:8080'}
      - line: 'nacos registry, DEFAULT_GROUP orders 169.254.12.7:8080 register finished'
        fields: {service: 'orders', name: '169.254.12.7:8080'}
      - line: 'nacos registry, DEFAULT_GROUP orders 198.18.0.1:8080 register finished'
        fields: {service: 'orders', name: '198.18.0.1:8080'}
      - line: 'nacos registry, orders 192.168.56.1:80 register finished'
        fields: {service: 'orders', name: '192.168.56.1:80'}
  - id: client-spring.registration-failed
    says: {en: 'a Spring Cloud application registers itself, or takes itself out', zh: 'Spring Cloud 应用注册或注销自身', errors: true}
    match: '^(?:ERR_NACOS_DEREGISTER, de-register failed\.\.\..*|Error watching Nacos Service change|Nacos namingService shutDown failed|No dom to de-register for nacos client\.\.\.|No service to register for nacos client\.\.\.|There is no available IPv6 found\. Spring Cloud Alibaba will automatically find IPv4\.|can''t support status .*|create naming service error!properties=.*|get all instance of .*|namingService subscribe failed, properties:.*|nacos exception happens|namingService unsubscribe failed, properties:.*)$'
    source: {class: 'NacosServiceRegistry, NacosDiscoveryProperties, NacosWatch', versions: 'all'}
    samples:
      - line: 'ERR_NACOS_DEREGISTER, de-register failed...java.net.ConnectException: Connection refused,'
      - line: 'Error watching Nacos Service change'
      - line: 'Nacos namingService shutDown failed'
      - line: 'No dom to de-register for nacos client...'
      - line: 'No service to register for nacos client...'
      - line: 'There is no available IPv6 found. Spring Cloud Alibaba will automatically find IPv4.'
      - line: 'can''t support status java.net.ConnectException: Connection refused,please choose UP or DOWN'
      - line: 'create naming service error!properties=value,e=,'
      - line: 'get all instance of value error,'
      - line: 'namingService subscribe failed, properties:value'
      - line: 'nacos exception happens'
      - line: 'namingService unsubscribe failed, properties:value'
  - id: client-spring.not-registered
    says: {en: 'a Spring Cloud application could not register itself', zh: 'Spring Cloud 应用注册失败'}
    match: '^(?:nacos registry, |Failfast is false\. )(?<name>\S{1,200}+) register failed\.\.\..*$'
    trouble:
      severity: warning
      topics: [nacos]
      about: name
      wraps: true
      title: {en: '{name} could not register at Nacos', zh: '{name} 未能注册到 Nacos'}
      cause: {en: 'The client cannot reach Nacos, or Nacos refuses it. The application then exits. With fail-fast off it keeps running, but other services cannot find it.', zh: '应用随后退出；若关闭了 fail-fast，则继续运行但其他应用找不到它。'}
      remedy: {en: 'Read the last "Caused by" below. If there is none, check spring.cloud.nacos.discovery.server-addr, and that its ports 8848 and 9848 answer from here. If they do, check username, password and namespace. Then restart the application.', zh: '查看下方最后一个 Caused by。若没有，检查 spring.cloud.nacos.discovery.server-addr，并确认本机能访问其 8848 和 9848 端口；都能通则检查用户名、密码和命名空间。然后重启应用。'}
    source: {class: 'NacosServiceRegistry', versions: 'all'}
    samples:
      - line: 'Failfast is false. value register failed...java.net.ConnectException: Connection refused,'
        fields: {name: 'value'}
      - line: 'nacos registry, value register failed...java.net.ConnectException: Connection refused,'
        fields: {name: 'value'}
  - id: client-spring.discovery-failed
    says: {en: 'a Spring Cloud application asks for the instances of a service', zh: 'Spring Cloud 应用查询服务实例', errors: true}
    match: '^(?:A cross-cluster call occurs，name = .*|NacosLoadBalancer error|NacosRule error|No servers available for service: .*|get service instance\[.*|get service name from nacos server fail,|get service name from nacos server failed\.|get services from nacos server fail,|get subscribe services from nacos fail,|no instance in service .*)$'
    source: {class: 'NacosRule, NacosLoadBalancer, NacosReactiveDiscoveryClient, NacosDiscoveryEndpoint, NacosDiscoveryClient', versions: 'all'}
    samples:
      - line: 'A cross-cluster call occurs，name = orders, clusterName = orders, instance = value'
      - line: 'NacosLoadBalancer error'
      - line: 'NacosRule error'
      - line: 'No servers available for service: orders'
      - line: 'get service instance[value] from nacos error!'
      - line: 'get service name from nacos server fail,'
      - line: 'get service name from nacos server failed.'
      - line: 'get services from nacos server fail,'
      - line: 'get subscribe services from nacos fail,'
      - line: 'no instance in service orders'
  - id: client-spring.configuration
    says: {en: 'a Spring Cloud application reads its configuration', zh: 'Spring Cloud 应用读取配置'}
    match: '^(?:Loading nacos data, dataId: ''.*|Refresh Nacos config group=.*|\[Nacos Config\] Listening config: dataId=.*|\[Nacos Config\] Load config\[dataId=.*|\[Nacos Config\] config\[dataId=[^,]*+, group=[^\]]*+\] content:|set nacos config namespace ''public'' to '''')$'
    source: {class: 'NacosContextRefresher, NacosPropertySourceBuilder, NacosConfigDataLoader, NacosConfigProperties', versions: 'all'}
    samples:
      - line: 'Loading nacos data, dataId: ''orders.yaml'', group: ''naming_instance_metadata'', data: value'
      - line: 'Refresh Nacos config group=naming_instance_metadata,dataId=orders.yaml,configInfo=value'
      - line: '[Nacos Config] Listening config: dataId=orders.yaml, group=naming_instance_metadata'
      - line: '[Nacos Config] Load config[dataId=orders.yaml, group=naming_instance_metadata] success'
      - line: '[Nacos Config] config[dataId=orders.yaml, group=naming_instance_metadata] content:'
      - line: 'set nacos config namespace ''public'' to '''''
  - id: client-spring.configuration-unread
    says: {en: 'the application cannot read its configuration from Nacos', zh: '应用无法从 Nacos 读取配置'}
    match: '^get data from Nacos error,dataId:.*$'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the application cannot read its configuration from Nacos', zh: '应用无法从 Nacos 读取配置'}
      cause: {en: 'The request to Nacos failed. The application goes on without these settings, and often fails later for lack of one.', zh: '对 Nacos 的请求失败。应用在缺少这些配置的情况下继续运行，随后常因缺少某项配置而失败。'}
      remedy: {en: 'Read the exception below the line. With 403 check spring.cloud.nacos.config.username and .password; otherwise check server-addr, and that ports 8848 and 9848 answer.', zh: '查看该行下方的异常。若是 403，请检查 spring.cloud.nacos.config.username 和 .password；否则检查 server-addr，并确认 8848 和 9848 端口可达。'}
    source: {class: 'NacosPropertySourceBuilder', versions: 'all'}
    samples:
      - line: 'get data from Nacos error,dataId:orders.yaml'
  - id: client-spring.configuration-failed
    says: {en: 'a Spring Cloud application reads its configuration', zh: 'Spring Cloud 应用读取配置', errors: true}
    match: '^(?:Error getting properties from nacos: .*|failed to initialize MessageDigest :|illegal preference value: .*|no instance of config service found, can''t load config from nacos|parse data from Nacos error,dataId:.*|register fail for nacos listener ,dataId=\[.*|the config data is invalid .*)$'
    source: {class: 'NacosConfigDataLoader, NacosDataPropertiesParser, NacosPropertySourceBuilder, NacosRefreshHistory, NacosContextRefresher, NacosPropertySourceLocator', versions: 'all'}
    samples:
      - line: 'Error getting properties from nacos: value'
      - line: 'failed to initialize MessageDigest :'
      - line: 'illegal preference value: value, using default preference: value'
      - line: 'no instance of config service found, can''t load config from nacos'
      - line: 'parse data from Nacos error,dataId:orders.yaml,data:value'
      - line: 'register fail for nacos listener ,dataId=[orders.yaml],group=[naming_instance_metadata]'
      - line: 'the config data is invalid value'
  - id: client-spring.early-bean
    says: {en: 'Spring created a bean before its post-processors. For a bean of Spring Cloud or Nacos that does no harm; to silence it, upgrade them, or set the logger org.springframework.context.support to ERROR', zh: 'Spring 在后置处理器就绪之前创建了某个 Bean。若是 Spring Cloud 或 Nacos 的 Bean 则没有影响；要消除该日志，可升级它们，或把 org.springframework.context.support 的日志级别设为 ERROR'}
    match: '^Bean ''[^'']*+'' of type \[[^\]]*+\] is not eligible for getting processed by all BeanPostProcessors.*$'
    harmless: true
    source: {class: 'PostProcessorRegistrationDelegate', versions: 'all'}
    samples:
      - line: 'Bean ''shelf'' of type [com.shop.Shelf] is not eligible for getting processed by all BeanPostProcessors'
  - id: client-spring.address-as-data-id
    says: {en: 'the application takes a server address for a dataId', zh: '应用把服务端地址当成了 dataId'}
    match: '^\[Nacos Config\] config\[dataId=(?<name>(?:\d{1,3}(?:\.\d{1,3}){3}:\d{2,5}|[\w.-]{1,200}:8848)), group=[^\]]*+\] is empty$'
    trouble:
      severity: critical
      topics: [host]
      about: name
      title: {en: 'the application takes the address {name} for a dataId', zh: '应用把地址 {name} 当成了 dataId'}
      cause: {en: 'What follows "nacos:" in spring.config.import is the name of a configuration, not the server. Without server-addr the client asks 127.0.0.1.', zh: 'spring.config.import 中 "nacos:" 之后是配置的名称，而不是服务端地址。未设置 server-addr 时客户端访问 127.0.0.1。'}
      remedy: {en: 'Set spring.cloud.nacos.config.server-addr={name}, and import a real dataId, e.g. spring.config.import=nacos:orders.yaml.', zh: '设置 spring.cloud.nacos.config.server-addr={name}，并导入真正的 dataId，例如 spring.config.import=nacos:orders.yaml。'}
    source: {class: 'NacosConfigDataLoader', versions: 'all'}
    samples:
      - line: '[Nacos Config] config[dataId=10.0.0.5:8848, group=SHOP] is empty'
        fields: {name: '10.0.0.5:8848'}
      - line: '[Nacos Config] config[dataId=10.0.0.5:8850, group=SHOP] is empty'
        fields: {name: '10.0.0.5:8850'}
      - line: '[Nacos Config] config[dataId=registry.shop:8848, group=SHOP] is empty'
        fields: {name: 'registry.shop:8848'}
    refuses:
      - '[Nacos Config] config[dataId=orders:2024, group=SHOP] is empty'
  - id: client-spring.configuration-empty
    says: {en: 'a configuration that the application asked for is empty or not there', zh: '应用请求的配置为空或不存在'}
    match: '^(?:Ignore the empty nacos configuration and get it based on dataId\[|\[Nacos Config\] config\[dataId=(?!(?:\d{1,3}(?:\.\d{1,3}){3}:\d{2,5}|[\w.-]{1,200}:8848),))(?<name>[^\],]{1,256}+)(?:\] & group\[.*|, group=[^\]]*+\] is empty)$'
    trouble:
      severity: notice
      topics: [nacos]
      about: name
      title: {en: 'the application got no configuration {name} from Nacos', zh: '应用没有从 Nacos 获取到配置 {name}'}
      cause: {en: 'It does not exist where the application looks, or could not be read. With bootstrap.yml Spring Cloud tries several names, and it is normal that some are missing. One that spring.config.import names should exist.', zh: '应用查找的位置没有该配置，或读取失败。使用 bootstrap.yml 时 Spring Cloud 会尝试多个名称，部分不存在属于正常现象。spring.config.import 指定的配置则应当存在。'}
      remedy: {en: 'If the application needs it, compare dataId (with its extension, such as .yaml), group and namespace (its id, not its name) with the console. In the public namespace a 3.x client (Spring Cloud Alibaba 2025) needs a 3.x server, and an older client needs an empty namespace, not "public". If all that fits, read ~/logs/nacos/config.log and remote.log of the client: they show the server that was asked, a refused login or a closed port 9848.', zh: '若应用需要该配置，与控制台核对 dataId（含 .yaml 等扩展名）、group 和 namespace（填 ID 而非名称）。在 public 命名空间中，3.x 客户端（Spring Cloud Alibaba 2025）需要 3.x 服务端；旧版客户端的 namespace 应留空，不要写 public。若都没问题，查看客户端的 ~/logs/nacos/config.log 和 remote.log，其中有实际访问的服务端、登录被拒或 9848 端口不通的记录。'}
    source: {class: 'NacosPropertySourceBuilder, NacosConfigDataLoader', versions: 'all'}
    samples:
      - line: 'Ignore the empty nacos configuration and get it based on dataId[orders.yaml] & group[naming_instance_metadata]'
        fields: {name: 'orders.yaml'}
      - line: '[Nacos Config] config[dataId=orders.yaml, group=naming_instance_metadata] is empty'
        fields: {name: 'orders.yaml'}
    refuses:
      - '[Nacos Config] config[dataId=10.0.0.5:8850, group=SHOP] is empty'
      - '[Nacos Config] config[dataId=registry.shop:8848, group=SHOP] is empty'
  # With a bootstrap context Spring Boot leaves out "Starting … with PID", but never this line.
  - id: client-spring.starting
    says: {en: 'a Spring application begins to start, and names its profiles', zh: 'Spring 应用开始启动，并列出 profile'}
    match: '^(?:The following .*profiles?|No active profile set).*$'
    event: spring-starting
    source: {class: 'SpringApplication', versions: 'all'}
    samples:
      - line: 'The following profiles are active: dev'
      - line: 'The following 1 profile is active: "dev"'
      - line: 'No active profile set, falling back to default profiles: default'
  - id: client-spring.application
    says: {en: 'a Spring application about its settings and its load balancer', zh: 'Spring 应用关于自身配置与负载均衡的信息'}
    match: '^(?:Located property source: .*|Refresh keys changed: .*|Flipping property: .*|Client: ?\S++ instantiated a LoadBalancer: .*|Using serverListUpdater .*|DynamicServerListLoadBalancer .*|Shutdown hook installed for: .*|No URLs will be polled as dynamic configuration sources\.|To enable URLs as dynamic configuration sources, .*|BeanFactory id=.*|For ''[^'']*+'' URL not provided\. .*|Cannot determine local hostname)$'
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: 'Located property source: [BootstrapPropertySource {name=''bootstrapProperties-orders.yaml,DEFAULT_GROUP''}]'
      - line: 'Refresh keys changed: [orders.limit]'
      - line: 'Flipping property: orders.ribbon.ActiveConnectionsLimit to use NEXT property: niws.loadbalancer.availabilityFilteringRule.activeConnectionsLimit = 2147483647'
      - line: 'Client: orders instantiated a LoadBalancer: DynamicServerListLoadBalancer:{NFLoadBalancer:name=orders,current list of Servers=[]}'
      - line: 'Using serverListUpdater PollingServerListUpdater'
      - line: 'DynamicServerListLoadBalancer for client orders initialized: DynamicServerListLoadBalancer:{NFLoadBalancer:name=orders,current list of Servers=[10.0.1.21:8080]}'
      - line: 'Shutdown hook installed for: NFLoadBalancer-PingTimer-orders'
      - line: 'No URLs will be polled as dynamic configuration sources.'
      - line: 'To enable URLs as dynamic configuration sources, define System property archaius.configurationSource.additionalUrls or make config.properties available on classpath.'
      - line: 'BeanFactory id=6a5b3f0e-2f5d-3f10-b0c3-0f8d2c1d9a11'
      - line: 'For ''orders'' URL not provided. Will try picking an instance via load-balancing.'
      - line: 'Cannot determine local hostname'
  - id: client-spring.application-failed
    says: {en: 'a Spring application found no instance of a service, or runs on defaults', zh: 'Spring 应用未找到服务实例或使用默认设置', errors: true}
    match: '^(?:Spring Cloud LoadBalancer is currently working with .*|Load balancer does not (?:have available server|contain an instance) for .*|503 SERVICE_UNAVAILABLE .*|\[[0-9a-f-]{3,40}\] +500 Server Error for HTTP .*|Unable to find instance for .*|You already have RibbonLoadBalancerClient .*)$'
    source: {class: 'Spring Cloud', versions: 'all'}
    samples:
      - line: '[4c1b6f6e-1]  500 Server Error for HTTP GET "/order/1"'
      - line: 'Spring Cloud LoadBalancer is currently working with the default cache. You can switch to using Caffeine cache, by adding it and org.springframework.cache.caffeine.CaffeineCacheManager to the classpath.'
      - line: 'Load balancer does not have available server for client: orders'
      - line: 'Load balancer does not contain an instance for the service orders'
      - line: '503 SERVICE_UNAVAILABLE "Unable to find instance for orders"'
      - line: 'Unable to find instance for orders'
      - line: 'You already have RibbonLoadBalancerClient on your classpath. It will be used by default.'
  - id: client-spring.ide
    says: {en: 'the development environment about the process it runs', zh: '开发环境关于所运行进程的信息'}
    match: '^(?:Process finished with exit code -?\d{1,10}(?: \(.*)?|Connected to the target VM, address: .*|Disconnected from the target VM, address: .*)$'
    source: {class: 'IntelliJ IDEA', versions: 'all'}
    samples:
      - line: 'Process finished with exit code 1'
      - line: 'Process finished with exit code -1073741819 (0xC0000005)'
      - line: 'Connected to the target VM, address: ''127.0.0.1:51412'', transport: ''socket'''
      - line: 'Disconnected from the target VM, address: ''127.0.0.1:51412'', transport: ''socket'''
    refuses:
      - 'Process finished'
  - id: client-spring.dubbo-retry
    says: {en: 'Dubbo could not connect to Nacos and tries again', zh: 'Dubbo 连接 Nacos 失败，正在重试'}
    match: '^ ?\[DUBBO\] Failed to connect to nacos .*$'
    trouble:
      severity: warning
      wraps: true
      unless: [reconnected]
      title: {en: 'a Dubbo operation failed', zh: 'Dubbo 的一次连接尝试失败'}
      cause: {en: 'Dubbo tries again a few times before it gives up.', zh: 'Dubbo 会重试若干次，之后放弃。'}
      remedy: {en: 'Run on {this-host}: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If one fails, start Nacos or open the port. If both answer, check address and login in dubbo.registry.address, dubbo.config-center.address and dubbo.metadata-report.address, and that nacos-client is compatible with the server.', zh: '在{this-host}执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。不通则启动 Nacos 或放行端口。都能通则检查 dubbo.registry.address、dubbo.config-center.address 和 dubbo.metadata-report.address 中的地址与账号，并确认 nacos-client 与服务端版本匹配。'}
    source: {class: 'NacosConnectionManager, NacosDynamicConfiguration', versions: 'all'}
    samples:
      - line: '[DUBBO] Failed to connect to nacos naming server. Server status: DOWN. Dubbo will try to retry in 10. Try times: 2'
  - id: client-spring.dubbo
    says: {en: 'Dubbo about its registry', zh: 'Dubbo 关于注册中心的信息'}
    match: '^(?!\s*\[DUBBO\] No interface-apps mapping found in local) ?\[DUBBO\] (?!Notify urls for subscribe url provider://|Failed to connect to nacos ).*$'
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: '[DUBBO] Load registry cache file'
      - line: ' [DUBBO] Register: dubbo://10.0.1.21:20880/com.example.Orders, dubbo version: 2.7.8, current host: 10.0.1.21'
    refuses:
      - '[DUBBO] Failed to connect to nacos config server. Server status: DOWN.'
      - '[DUBBO] Notify urls for subscribe url provider://10.0.1.21:20880/com.example.Orders'
  - id: client-spring.dubbo-overrides
    says: {en: 'a Dubbo provider got its override rules from the registry; usually there are none', zh: 'Dubbo 提供者从注册中心收到了自己的覆盖规则，通常为空'}
    level: INFO
    match: '^ ?\[DUBBO\] Notify urls for subscribe url provider://.*$'
    event: reached
    source: {class: 'AbstractRegistry', versions: 'all'}
    samples:
      - line: ' [DUBBO] Notify urls for subscribe url provider://10.0.1.21:20880/com.example.Orders?category=configurators, url size: 1'
    refuses:
      - ' [DUBBO] Notify urls for subscribe url consumer://10.0.1.22/com.example.Orders?category=providers, url size: 1'
  - id: client-spring.destroy-failed
    says: {en: 'Spring could not close a bean', zh: 'Spring 未能关闭某个 Bean'}
    level: WARN
    match: '^(?:(?:Custom d|D)estroy method ''\w+''|Invocation of (?:destroy|close) method failed) on bean with name ''(?<name>[^'']+)''.*$'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'Spring could not close the bean {name}', zh: 'Spring 未能关闭 Bean {name}'}
      cause: {en: 'The application was shutting down, and something that the bean uses was closed already.', zh: '应用正在停止，而该 Bean 用到的资源已先行关闭。'}
      remedy: {en: 'Unless the application was meant to stop, look for the first error before this line.', zh: '若并非有意停止应用，请查找此行之前的第一个错误。'}
    source: {class: 'DisposableBeanAdapter', versions: 'all'}
    samples:
      - line: 'Destroy method ''close'' on bean with name ''nacosServiceRegistry'' threw an exception: java.lang.NullPointerException'
        fields: {name: 'nacosServiceRegistry'}
      - line: 'Invocation of destroy method failed on bean with name ''nacosWatch'': java.lang.IllegalStateException'
        fields: {name: 'nacosWatch'}
      - line: 'Custom destroy method ''stop'' on bean with name ''nacosWatch'' threw an exception'
        fields: {name: 'nacosWatch'}
      - line: 'Invocation of close method failed on bean with name ''nacosWatch'': java.lang.IllegalStateException'
        fields: {name: 'nacosWatch'}
  - id: client-spring.refresh-other
    says: {en: 'Spring Cloud Alibaba could not remove a snapshot, or not read an address', zh: 'Spring Cloud Alibaba 删除快照失败或地址无法解析'}
    match: '^(?:remove nacos config snapshot error|failed to parse ip .* to binary string)$'
    source: {class: 'NacosSnapshotConfigManager, IpMatcher', versions: 'all'}
    samples:
      - line: 'remove nacos config snapshot error'
      - line: 'failed to parse ip 10.0.0.x to binary string'
  - id: client-spring.nacos-boot
    says: {en: 'an application of nacos-spring-boot loads a configuration, registers itself or takes itself out', zh: 'nacos-spring-boot 应用加载配置、注册或注销自身'}
    level: INFO
    match: '^(?:\[Nacos Config Boot\] : .*|load config from nacos, data-id is : .*|nacosConfigProperties : .*|Finished auto (?:de)?register service : .*)$'
    source: {class: 'NacosConfigLoader, NacosConfigEnvironmentProcessor, NacosConfigApplicationContextInitializer, NacosDiscoveryAutoRegister, NacosDiscoveryAutoDeregister, NacosConfigPropertiesUtils', versions: 'all'}
    samples:
      - line: '[Nacos Config Boot] : The preload log configuration is enabled'
      - line: 'load config from nacos, data-id is : app.yml, group is : DEFAULT_GROUP'
      - line: 'nacosConfigProperties : NacosConfigProperties{serverAddr=''127.0.0.1:8848''}'
      - line: 'Finished auto register service : orders, ip : 10.0.1.21, port : 8080'
      - line: 'Finished auto deregister service : orders, ip : 10.0.1.21, port : 8080'
  - id: client-spring.start-exception
    says: {en: 'a Spring Boot application did not start', zh: 'Spring Boot 应用启动失败'}
    match: '^Application failed to start due to an exception$'
    trouble:
      severity: critical
      group: start-failed
      wraps: true
      title: {en: '{node} did not start', zh: '{node} 启动失败'}
      cause: {en: 'Spring Boot gave up while it was starting.', zh: 'Spring Boot 在启动过程中失败退出。'}
      remedy: {en: 'The exception below this line says why. Fix that, then start the application again.', zh: '原因见该行下方的异常。排除后重新启动应用。'}
    source: {class: 'LoggingFailureAnalysisReporter', versions: 'all'}
    samples:
      - line: 'Application failed to start due to an exception'
  - id: client-spring.nacos-context-failed
    says: {en: 'nacos-spring could not read, convert, listen to or inject a configuration', zh: 'nacos-spring 读取、转换、监听或注入配置失败'}
    match: '^(?:ConfigService can.t add Listener for dataId : .*|Listener method \[.*\] (?:parameters. count must be one !|is not a candidate , thus its parameter type .*)|There is no content for ?Nacos ?PropertySource from dataId\[.*|Can.t update value (?:of the|with) .*|Listening on Nacos Config exceeds timeout .*|Can.t get content from dataId : .*|@com\.alibaba\.nacos\.\S++ (?:annotation )?(?:is not supported on|should only be used on) .*|publish defer ConfigService has some error(?: : .*)?|save log cache error)$'
    source: {class: 'NacosConfigListenerMethodProcessor, NacosValueAnnotationBeanPostProcessor, TimeoutNacosConfigListener, NacosUtils, NacosPropertySourceBuilder, AbstractAnnotationBeanPostProcessor, LogAutoFreshProcess', versions: 'all'}
    samples:
      - line: 'ConfigService can''t add Listener for dataId : app.yml , groupId : DEFAULT_GROUP'
      - line: 'Listener method [public void a.B.c()] parameters'' count must be one !'
      - line: 'Listener method [public void a.B.c(a.D)] is not a candidate , thus its parameter type [class a.D] can''t be converted , please check NacosConfigConverter implementation : a.E'
      - line: 'There is no content for NacosPropertySource from dataId[app.yml] , groupId[DEFAULT_GROUP] , properties[{}].'
      - line: 'There is no content for Nacos PropertySource from dataId[app.yml] , groupId[DEFAULT_GROUP] , properties[{}].'
      - line: 'Can''t update value of the port (field) in orderService (bean)'
      - line: 'Can''t update value with setPort (method) in orderService (bean)'
      - line: 'Listening on Nacos Config exceeds timeout 1000 ms [dataId : app.yml, groupId : DEFAULT_GROUP, data : a=b]'
      - line: 'Can''t get content from dataId : app.yml , groupId : DEFAULT_GROUP'
      - line: '@com.alibaba.nacos.api.annotation.NacosInjected is not supported on static fields: static a.B a.C.b'
      - line: '@com.alibaba.nacos.api.config.annotation.NacosValue annotation should only be used on methods with parameters: void a.B.c()'
      - line: 'publish defer ConfigService has some error'
      - line: 'publish defer ConfigService has some error : java.lang.NullPointerException'
      - line: 'save log cache error'
  - id: client-spring.seata-file-store
    says: {en: 'the Seata server keeps its transactions in files', zh: 'Seata 服务端把事务保存在文件中'}
    match: '^use (?:session|lock) store mode: file$'
    trouble:
      severity: notice
      title: {en: 'the Seata server keeps its transactions in files', zh: 'Seata 服务端把事务保存在文件中'}
      cause: {en: 'That is the default, also when Seata does not find store.mode.', zh: '这是默认方式；Seata 找不到 store.mode 时也会如此。'}
      remedy: {en: 'If you want db or redis, write store.mode, store.session.mode and store.lock.mode in Nacos without the prefix "seata.". Check that seata.config.type is nacos, and that data-id, group and namespace name that configuration. Then restart Seata.', zh: '若要使用 db 或 redis，在 Nacos 中写 store.mode、store.session.mode 和 store.lock.mode，不要带 seata. 前缀。确认 seata.config.type 为 nacos，且 data-id、group 和 namespace 指向该配置，然后重启 Seata。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'use session store mode: file'
      - line: 'use lock store mode: file'
    refuses:
      - 'use session store mode: db'
  - id: client-spring.seata-list-empty
    says: {en: 'Nacos lists no Seata server', zh: 'Nacos 中没有 Seata 服务端'}
    match: '^receive empty server list, ?cluster: ?(?<name>\S{1,80})$'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'Nacos lists no Seata server in the cluster {name}', zh: 'Nacos 中集群 {name} 下没有 Seata 服务端'}
      cause: {en: 'The server stopped, or registered under other names.', zh: '服务端已停止，或注册时使用了其他名称。'}
      remedy: {en: 'Look for seata-server in the console. Its cluster has to be the value of service.vgroupMapping, and application, group and namespace in seata.registry.nacos the same on both sides.', zh: '在控制台查找 seata-server。其集群名须与 service.vgroupMapping 的值一致，两端 seata.registry.nacos 的 application、group 和 namespace 也须相同。'}
    source: {class: 'Seata', versions: 'all'}
    samples:
      - line: 'receive empty server list,cluster:default'
        fields: {name: 'default'}
  - id: client-spring.dubbo-no-mapping
    says: {en: 'Dubbo does not know yet which application offers an interface', zh: 'Dubbo 尚不知道哪个应用提供该接口'}
    match: '^(?:\s*\[DUBBO\] )?No interface-apps mapping found in local cache.*$'
    trouble:
      severity: notice
      title: {en: 'Dubbo does not know yet which application offers an interface', zh: 'Dubbo 尚不知道哪个应用提供该接口'}
      cause: {en: 'Providers write that into Nacos, as a configuration in the group "mapping". The consumer waits for it.', zh: '提供者会把映射写入 Nacos（分组为 mapping 的配置），消费者在等待它。'}
      remedy: {en: 'If calls work, ignore it. Otherwise start the provider, give both the same namespace for registry and metadata, or name the provider: @DubboReference(providedBy = "NAME").', zh: '调用正常则可忽略。否则请启动提供者，让两端的注册中心和元数据中心使用同一命名空间，或直接指定提供者：@DubboReference(providedBy = "NAME")。'}
    source: {class: 'Dubbo', versions: 'all'}
    samples:
      - line: 'No interface-apps mapping found in local cache, stop subscribing'
      - line: ' [DUBBO] No interface-apps mapping found in local cache, stop subscribing'
