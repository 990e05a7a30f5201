# The Java client: failed requests, logins and listeners.
patterns:
  - id: reasons-about-applications.dubbo-category-unregistered
    before: [reasons-about-applications.service-unregistered, reasons-java.api-status-404]
    says: {en: 'Dubbo asks for rules that nobody has registered', zh: 'Dubbo 查询了没有人注册的规则'}
    reason: '^.*code: ?404 msg: ?service not found: ?(?:[\w-]+@@)?(?:configurators|routers):'
    trouble:
      severity: notice
      title: {en: 'Dubbo asks for configuration or routing rules, and there are none', zh: 'Dubbo 查询配置规则或路由规则，但并不存在这类规则'}
      cause: {en: 'Dubbo 2.7 also subscribes to "configurators:" and "routers:", which no application registers. Servers up to 1.0 answer with 404.', zh: 'Dubbo 2.7 还会订阅 “configurators:” 和 “routers:”，而没有应用会注册它们；1.0 及更早的服务端会返回 404。'}
      remedy: {en: 'Providers and calls are not affected. To end the message, upgrade Nacos and Dubbo.', zh: '不影响提供者和调用。如需消除该日志，请升级 Nacos 和 Dubbo。'}
      see: https://github.com/apache/dubbo/issues/4423
    source: {class: 'NamingProxy', versions: '<=1.0'}
    samples:
      - line: 'failed to req API:http://nacos:8848/nacos/v1/ns/instance/list. code:404 msg: service not found: DEFAULT_GROUP@@configurators:com.shop.StockService::'
      - line: 'failed to req API:http://nacos:8848/nacos/v1/ns/instance/list. code:404 msg: service not found: routers:com.shop.StockService:1.0.0'
  - id: reasons-about-applications.service-unregistered
    before: [reasons-java.api-status-404, reasons-usual-wire.zipkin-as-service]
    says: {en: 'nobody has registered the service that the client asks for', zh: '客户端查询的服务没有注册'}
    reason: '^.*code: ?404 msg: ?service not found: ?(?<name>[^\s,;"<]{1,200})'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'nobody has registered the service {name}', zh: '服务 {name} 没有注册'}
      cause: {en: 'Its application does not run, or registers in another namespace or group. Where the name is an address, a load-balanced RestTemplate or Feign was given an address instead of a service. Servers up to 1.0 answer 404 for such a service.', zh: '提供者未启动，或注册在其他命名空间、分组。若名称是 IP 或主机名，说明带负载均衡的 RestTemplate 或 Feign 使用了地址而不是服务名。1.0 及以前的服务端对未注册的服务返回 404。'}
      remedy: {en: 'Start the application that offers it; the message then ends by itself. If it runs, compare namespace and group in the console. For a fixed address use a RestTemplate without @LoadBalanced.', zh: '启动提供者，该提示会自行消失。若已启动，在控制台核对命名空间和分组。访问固定地址时使用不带 @LoadBalanced 的 RestTemplate。'}
      see: https://github.com/alibaba/nacos/issues/1054
    source: {class: 'NamingProxy', versions: '<=1.0'}
    samples:
      - line: 'failed to req API:http://nacos:8848/nacos/v1/ns/instance/list. code:404 msg: service not found: DEFAULT_GROUP@@shop-codegen'
        fields: {name: 'DEFAULT_GROUP@@shop-codegen'}
      - line: 'failed to req API:http://127.0.0.1:8848/nacos/v1/ns/api/srvIPXT. code:404 msg: service not found: DEFAULT_GROUP@@127.0.0.1'
        fields: {name: 'DEFAULT_GROUP@@127.0.0.1'}
  - id: reasons-about-applications.server-older
    before: [reasons-java.api-status-400]
    says: {en: 'the Nacos server is older than the client', zh: 'Nacos 服务端版本低于客户端'}
    reason: '^.*code: ?400 msg: ?dom not found: ?(?<name>[^\s,;"<]{1,200})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the Nacos server is older than the client and does not understand it', zh: 'Nacos 服务端版本低于客户端，无法识别请求'}
      cause: {en: 'Such an answer comes from servers before 1.0. They do not know the groups (DEFAULT_GROUP@@) that later clients send.', zh: '只有 1.0 之前的服务端会这样应答，它不认识新客户端发送的分组（DEFAULT_GROUP@@）。'}
      remedy: {en: 'Update the Nacos server. It may be later than the clients, not earlier.', zh: '升级 Nacos 服务端。服务端可以比客户端新，但不能更旧。'}
      see: https://github.com/alibaba/nacos/issues/1213
    source: {class: 'NamingProxy', versions: '<1.0'}
    samples:
      - line: 'failed to req API:http://127.0.0.1:8848/nacos/v1/ns/instance. code:400 msg: dom not found: DEFAULT_GROUP@@providers:com.acme.service.DemoService'
        fields: {name: 'DEFAULT_GROUP@@providers:com.acme.service.DemoService'}
  - id: reasons-about-applications.listener-failed
    before: [reasons-about-applications.grpc-unreadable, reasons-java.listener-error]
    says: {en: 'the application could not take over a changed configuration', zh: '应用未能加载变更后的配置'}
    reason: '^.*\[notify-error\] dataId=(?<key>[^,\s]{1,200}),.{0,300}listener=[\w.]{0,80}nacos\.refresh\.NacosContextRefresher'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the application could not apply the changed configuration {key}', zh: '应用未能加载变更后的配置 {key}'}
      cause: {en: 'Nacos delivered the change, and the listener of the application threw an exception. For example, a value does not fit, a class is missing, or a bean cannot be refreshed.', zh: 'Nacos 已送达变更，但应用的监听器抛出了异常，例如值不合法、缺少类，或某个 bean 无法刷新。'}
      remedy: {en: 'Read the exception after "tx=" or "throwable=", and its last "Caused by". If it names a value, correct the configuration and publish it again. If it names a missing class, add that library. If it names a bean, add that to spring.cloud.refresh.never-refreshable. Until then the application may use the old values.', zh: '查看 tx= 或 throwable= 之后的异常及其最后一个 Caused by。若指向某个值，修正配置后重新发布；若是缺少类，补上对应依赖；若指向某个 Bean，把它加入 spring.cloud.refresh.never-refreshable。在此之前应用可能仍在使用旧值。'}
      see: https://github.com/spring-cloud/spring-cloud-config/issues/3266
    source: {class: 'CacheData', versions: 'all'}
    samples:
      - line: '[Config-fixed-dev-10.0.0.12_8848] [notify-error] dataId=shop.yaml, group=DEFAULT_GROUP,tenant=dev, md5=7ed08722880416ef6463631ff149e7cb, listener=com.alibaba.cloud.nacos.refresh.NacosContextRefresher$1@2334657f tx='
        fields: {key: 'shop.yaml'}
      - line: '[fixed-10.0.0.1_8848] [notify-error] dataId=ds.properties, group=DEFAULT_GROUP, md5=3291c3174cb4401d1a4d01981a5ca91b, listener=org.springframework.cloud.alibaba.nacos.refresh.NacosContextRefresher$1@3c58d8e1 tx=null'
        fields: {key: 'ds.properties'}
  - id: reasons-about-servers.answer-is-error
    says: {en: 'Nacos answered with an error where the client expected data', zh: 'Nacos 返回了错误信息，而客户端期望的是数据'}
    reason: '^.*Unrecognized token ''caused'''
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos answered with an error where the client expected data', zh: 'Nacos 返回了错误信息，而客户端期望的是数据'}
      cause: {en: 'The answer begins with "caused:", which is how a server reports an internal error.', zh: '返回内容以 caused: 开头，这是服务端报告自身错误的格式。'}
      remedy: {en: 'Read on after "Source:" in the next line, or in logs/naming-server.log and logs/nacos.log of the server at the same time.', zh: '查看下一行 Source: 之后的内容，或服务端同一时刻的 logs/naming-server.log 和 logs/nacos.log。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/4525
    source: {class: 'JacksonUtils', versions: '1.x'}
    samples:
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''caused'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
  - id: reasons-about-servers.scanner-at-push-port
    says: {en: 'a stranger sent something to the port at which a client gets changes', zh: '有外部程序向客户端的推送端口发送了数据'}
    reason: '^.*Unrecognized token ''(?:OPTIONS|INVITE|REGISTER)'''
    trouble:
      severity: notice
      title: {en: 'a scanner from outside sent a telephone request (SIP) to the UDP port of the application', zh: '外部扫描程序向应用的 UDP 端口发送了电话协议（SIP）请求'}
      cause: {en: 'A client of version 1 receives changes on a UDP port, and that port can be reached from the internet.', zh: '1.x 客户端通过 UDP 端口接收推送，而该端口可从公网访问。'}
      remedy: {en: 'It does no harm to Nacos. Close UDP from outside in the firewall or security group. Clients of version 2 have no such port.', zh: '对 Nacos 没有影响。请在防火墙或安全组中禁止外部 UDP 访问。2.x 客户端没有该端口。'}
      see: https://github.com/alibaba/nacos/issues/10576
    source: {class: 'PushReceiver', versions: '1.x'}
    samples:
      - line: 'Caused by: com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''OPTIONS'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''INVITE'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''REGISTER'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
      - line: 'com.fasterxml.jackson.core.JsonParseException: Unrecognized token ''OPTIONS'': was expecting (JSON String, Number, Array, Object or token ''null'', ''true'' or ''false'')'
  - id: reasons-about-servers.old-client-no-answer
    says: {en: 'an old client got an error without any text', zh: '旧版客户端收到没有内容的错误响应'}
    reason: '^.*\bat com\.alibaba\.nacos\.client\.config\.(?:utils\.IOUtils\.toString|impl\.HttpSimpleClient\.http(?:Post|Get))\('
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'a request of an old client failed, usually because the server or a proxy answered with an error and no text', zh: '旧版客户端的请求失败，通常是服务端或代理返回了没有内容的错误'}
      cause: {en: 'nacos-client before 1.3.2 cannot cope with that and reports a NullPointerException instead of the HTTP status.', zh: '1.3.2 以前的 nacos-client 无法处理这种响应，报出 NullPointerException 而不是 HTTP 状态码。'}
      remedy: {en: 'See the real status: curl -i http://HOST:8848{path:readiness} from the host of the application. Update nacos-client to 1.4.x or 2.x.', zh: '在应用所在主机执行 curl -i http://HOST:8848{path:readiness} 查看实际状态码。将 nacos-client 升级到 1.4.x 或 2.x。'}
      see: https://github.com/alibaba/nacos/issues/10503
    source: {class: 'HttpSimpleClient', versions: '<1.3.2'}
    samples:
      - line: 'at com.alibaba.nacos.client.config.utils.IOUtils.toString(IOUtils.java:33)'
      - line: 'at com.alibaba.nacos.client.config.impl.HttpSimpleClient.httpPost(HttpSimpleClient.java:129)'
      - line: 'at com.alibaba.nacos.client.config.impl.HttpSimpleClient.httpGet(HttpSimpleClient.java:65)'
  - id: reasons-java.heartbeat-times
    before: [reasons-java.cross-login]
    says: {en: 'the times for heartbeats contradict each other, so Nacos refuses the instance', zh: '心跳时间配置相互矛盾，实例注册被拒绝'}
    reason: '^.*heart beat interval must less than heart beat timeout'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the heartbeat settings contradict each other, so Nacos refuses the instance', zh: '心跳时间配置相互矛盾，实例注册被拒绝'}
      cause: {en: 'The interval has to be the shortest, then the timeout, then the time after which the instance is deleted.', zh: '心跳间隔必须小于心跳超时，心跳超时必须小于删除超时。'}
      remedy: {en: 'In Spring Cloud set spring.cloud.nacos.discovery.heart-beat-interval < heart-beat-timeout < ip-delete-timeout, all in milliseconds. The defaults are 5000, 15000 and 30000. Otherwise correct the metadata preserved.heart.beat.interval, preserved.heart.beat.timeout and preserved.ip.delete.timeout.', zh: 'Spring Cloud 中应满足 spring.cloud.nacos.discovery.heart-beat-interval < heart-beat-timeout < ip-delete-timeout（毫秒），默认 5000、15000、30000。其他客户端请修正元数据 preserved.heart.beat.interval、preserved.heart.beat.timeout 和 preserved.ip.delete.timeout。'}
    source: {class: 'NamingUtils', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Instance heart beat interval must less than heart beat timeout and ip delete timeout.'
      - line: 'ErrCode:400, ErrMsg:Instance heart beat interval must less than heart beat timeout and ip delete timeout.'
  - id: reasons-java.weight-zero
    before: [reasons-java.cross-login]
    says: {en: 'all instances of a service have the weight 0, so none can be chosen', zh: '服务的所有实例权重均为 0，无法选出实例'}
    reason: '^.*Cumulative Weight wrong ?, the array length is equal to 0'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'all instances of a service have the weight 0, so none can be chosen', zh: '服务的所有实例权重均为 0，无法选出实例'}
      cause: {en: 'An instance with the weight 0 gets no requests.', zh: '权重为 0 的实例不会收到请求。'}
      remedy: {en: 'In the console open the service and set the weight of at least one instance to 1. If the application sets it itself, check spring.cloud.nacos.discovery.weight.', zh: '在控制台打开该服务，把至少一个实例的权重改为 1。若由应用自身设置，检查 spring.cloud.nacos.discovery.weight。'}
    source: {class: 'Chooser', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: Cumulative Weight wrong , the array length is equal to 0.'
  - id: reasons-java.no-host
    before: [reasons-java.cross-login]
    says: {en: 'the client found no healthy instance of a service', zh: '客户端没有找到服务的健康实例'}
    reason: '^.*no host to srv for service(?:Info)?: ?(?<name>[\w.@:-]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the client found no healthy instance of {name}', zh: '客户端没有找到 {name} 的健康实例'}
      cause: {en: 'selectOneHealthyInstance found nothing: the service is not registered, is unhealthy, or is in another namespace, group or cluster.', zh: 'selectOneHealthyInstance 没有结果：服务未注册、不健康，或位于其他命名空间、分组或集群。'}
      remedy: {en: 'Look for {name} in the console, in the namespace of this application. Pass the group and cluster with the call if they are not the defaults.', zh: '在控制台本应用所在的命名空间中查找 {name}。若分组或集群不是默认值，调用时需一并传入。'}
    source: {class: 'Balancer', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: no host to srv for serviceInfo: orders'
        fields: {name: 'orders'}
      - line: 'java.lang.IllegalStateException: no host to srv for serviceInfo: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-java.request-failed
    before: [reasons-java.reconnect-limit]
    says: {en: 'a request to Nacos failed, and this line does not say why', zh: '对 Nacos 的请求失败，但该行没有说明原因'}
    reason: '^.*[Rr]equest nacos server failed(?!: -?\d)'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      unless: [reconnected]
      title: {en: 'a request to Nacos failed, and this line does not say why', zh: '对 Nacos 的请求失败，但该行没有说明原因'}
      cause: {en: 'The line wraps the real error. Most often that is "Client not connected", a timeout or a refused login.', zh: '这一行只是外层异常。真正的错误通常是 Client not connected、超时或登录被拒。'}
      remedy: {en: 'Read the last "Caused by:" below. If there is none, run on the application host: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). If both answer, check username and password, and read ~/logs/nacos/remote.log.', zh: '查看下方最后一个 Caused by。若没有，在应用主机执行 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。两者都通则检查用户名和密码，并查看 ~/logs/nacos/remote.log。'}
    source: {class: 'NamingGrpcClientProxy', versions: '>=2.0.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Request nacos server failed: '
      - line: 'Caused by: com.alibaba.nacos.api.exception.NacosException: Request nacos server failed:'
    refuses:
      - 'Nacos.V2.Exceptions.NacosException: Request nacos server failed: -401, Client not connected,current status: 2'
  - id: reasons-java.no-server-left
    before: [reasons-java.endpoint-silent]
    says: {en: 'the client tried all its Nacos servers without success', zh: '客户端依次尝试了所有 Nacos 服务端，均失败'}
    reason: '^.*(?:no available server, currentServerAddr ?: ?(?<peer>\S{1,128})|(?:^|ConnectException: )no available server|ERR-CODE: \[NACOS-0002\]|\[NACOS ConnectException httpGet\]\W{0,8}$|(?<!.)get changed dataId exception\W{0,8}$|maximum number of tolerable server reconnection\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected, thrown]
      follows: [reasons-client.own-host, client-naming.http-failed]
      title: {en: 'the client tried all its Nacos servers without success', zh: '客户端依次尝试了所有 Nacos 服务端，均失败'}
      cause: {en: 'The exception next to this line says why. "Connection refused" or "connect timed out": the server is down or the address is wrong. "Read timed out": the server accepted the connection and answered too late.', zh: '原因见相邻的异常。“Connection refused” 或 “connect timed out”：服务端未运行或地址有误；“Read timed out”：连接已建立，但响应太慢。'}
      remedy: {en: 'Run on the host of the application: curl -m 5 http://HOST:8848/nacos/. If it fails, check the address and that Nacos runs. If it answers or is slow, check load and garbage collection of server and client at that time, and the timeout of any proxy (it must be over 30 s).', zh: '在应用所在主机执行 curl -m 5 http://HOST:8848/nacos/。不通则检查地址及 Nacos 是否运行。若能通或很慢，检查当时服务端和客户端的负载与 GC，以及代理的超时时间（须大于 30 秒）。'}
    source: {class: 'ServerHttpAgent', versions: 'all'}
    samples:
      - line: '[NACOS ConnectException httpGet]'
      - line: 'get changed dataId exception'
      - line: 'maximum number of tolerable server reconnection'
      - line: 'java.net.ConnectException: no available server'
      - line: 'no available server'
      - line: 'no available server, currentServerAddr : http://10.0.0.5:8848'
        fields: {peer: 'http://10.0.0.5:8848'}
      - line: 'get server list failed ERR-CODE: [NACOS-0002], Type: [环境问题]'
  - id: reasons-java.reconnect-limit
    before: [reasons-java.get-config-failed]
    says: {en: 'the client gave up after several failed requests to Nacos', zh: '客户端多次请求 Nacos 失败后放弃'}
    reason: '^.*(?:maximum number of tolerable server reconnection errors has been reached|NACOS HTTP-POST\W{3}.{0,40}error\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      unless: [reconnected]
      title: {en: 'the client gave up after several failed requests to Nacos', zh: '客户端多次请求 Nacos 失败后放弃'}
      cause: {en: 'Every try ended with an error or without an answer.', zh: '每次尝试都出错或没有响应。'}
      remedy: {en: 'The lines above ("currentServerAddr", "httpCode") name the server and the error. Test it from that host: curl http://HOST:8848{path:readiness}', zh: '上方的 “currentServerAddr”、“httpCode” 给出了服务端和错误。在该主机测试：curl http://HOST:8848{path:readiness}'}
    source: {class: 'ServerHttpAgent', versions: 'all'}
    samples:
      - line: 'NACOS HTTP-POST ... error'
      - line: 'java.net.ConnectException: [NACOS HTTP-GET] The maximum number of tolerable server reconnection errors has been reached'
      - line: '[NACOS HTTP-POST] The maximum number of tolerable server reconnection errors has been reached'
  - id: reasons-java.local-failover
    says: {en: 'the application takes a configuration from a file on its own disk, not from Nacos', zh: '应用使用本地磁盘上的配置，而不是 Nacos 中的配置'}
    reason: '^.*\[get-config\] get failover ok, ?dataId=(?<name>[^,\s]{1,200})'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the application reads {name} from a file on its own disk, not from Nacos', zh: '应用使用本地磁盘上的 {name}，而不是 Nacos 中的配置'}
      cause: {en: 'A file below nacos/config/.../data/config-data in the home directory of its user has priority over the server. Changes in Nacos have no effect as long as it is there.', zh: '用户主目录下 nacos/config/…/data/config-data 中的文件优先于服务端。该文件存在时，在 Nacos 中的修改不会生效。'}
      remedy: {en: 'If nobody put it there on purpose, delete that file.', zh: '若不是有意放置，删除该文件即可。'}
    source: {class: 'ClientWorker', versions: 'all'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [get-config] get failover ok, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, config='
        fields: {name: 'orders.yml'}
  - id: reasons-java.snapshot-used
    before: [reasons-java.cross-login]
    says: {en: 'the application runs with an old copy of a configuration, because Nacos did not answer', zh: 'Nacos 未响应，应用使用了配置的本地旧副本'}
    reason: '^.*\[get-config\] get snapshot ok, ?dataId=(?<name>[^,\s]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the application runs with an old copy of {name}, because Nacos did not answer', zh: 'Nacos 未响应，应用使用了 {name} 的本地旧副本'}
      cause: {en: 'The client keeps the last version of each configuration on disk for this case.', zh: '客户端会在磁盘上保留每个配置的最后版本以备不时之需。'}
      remedy: {en: 'Try from {this-host}: nc -vz HOST 8848 and nc -vz HOST 9848 (main port + 1000). The line before it ("get from server error") says why the server did not answer.', zh: '在{this-host}测试 nc -vz HOST 8848 和 nc -vz HOST 9848（主端口 + 1000）。前一行 “get from server error” 说明了服务端未响应的原因。'}
    source: {class: 'ClientWorker', versions: 'all'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [get-config] get snapshot ok, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, config=a: 1'
        fields: {name: 'orders.yml'}
  - id: reasons-java.get-config-failed
    before: [reasons-java.listener-error]
    says: {en: 'the client did not get a configuration from the server', zh: '客户端未能从服务端获取配置'}
    reason: '^.*\[get-config\] get from server error, ?dataId=(?<name>[^,\s]{1,200})(?!.{0,900}?(?:not connected|refused|timed out|40[13]\b))'
    trouble:
      severity: notice
      group: get-config-failed
      wraps: true
      unless: [reconnected]
      title: {en: 'the client did not get the configuration {name} from the server', zh: '客户端未能从服务端获取配置 {name}'}
      cause: {en: 'The text after "msg=" is the answer. The application continues with the last copy on its disk, if there is one.', zh: '“msg=” 后面是原因。若磁盘上有最近的副本，应用会继续使用它。'}
      remedy: {en: 'With ErrCode 403 check the login and its permissions; 500 is a server error or a lost connection. Open the same dataId in the console, in the same namespace.', zh: 'ErrCode 403 请检查账号及其权限，500 表示服务端错误或无连接。在控制台同一命名空间中打开该 dataId。'}
    source: {class: 'ClientWorker', versions: 'all'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [get-config] get from server error, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, msg=ErrCode:500, ErrMsg:unknown'
        fields: {name: 'orders.yml'}
    refuses:
      - '[fixed-10.0.0.5_8848] [get-config] get from server error, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, msg=Client not connected,current status:STARTING'
      - '[fixed-10.0.0.5_8848] [get-config] get from server error, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, msg=Connection refused'
      - '[fixed-10.0.0.5_8848] [get-config] get from server error, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, msg=connect timed out'
      - '[fixed-10.0.0.5_8848] [get-config] get from server error, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, msg=http error, code=403'
  - id: reasons-java.listener-blocked
    before: [reasons-java.cross-login]
    says: {en: 'the code that takes changes of a configuration hangs', zh: '处理配置变更的代码长时间未返回'}
    reason: '^.*\[notify-block-monitor\] ?dataId=(?<name>[^,\s]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the code that handles changes of {name} hangs, so later changes do not arrive', zh: '处理 {name} 变更的代码长时间未返回，后续变更无法送达'}
      cause: {en: 'A listener of the application has run for more than a minute.', zh: '应用的某个监听器已运行超过一分钟。'}
      remedy: {en: '"listener=" names the class. Move slow work (database, HTTP calls, locks) out of receiveConfigInfo into a separate thread; jstack PID shows where it hangs.', zh: '“listener=” 后是监听器类。把 receiveConfigInfo 中的耗时操作（数据库、HTTP、锁）移到单独线程；用 jstack PID 可查看卡在何处。'}
    source: {class: 'CacheData', versions: '>=2.1'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [notify-block-monitor] dataId=orders.yml, group=DEFAULT_GROUP,tenant=, md5=0a1b, isInitializing=false, listener=com.shop.OrderListener'
        fields: {name: 'orders.yml'}
  - id: reasons-java.listener-error
    before: [reasons-java.content-not-parsed]
    says: {en: 'the application failed while it took over a changed configuration', zh: '应用处理配置变更时出错'}
    reason: '^.*\[notify(?:-listener)?-error\] ?dataId=(?<name>[^,\s]{1,200})'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the application failed while it applied a change of {name}', zh: '应用处理 {name} 的变更时出错'}
      cause: {en: 'Nacos delivered the change, and the listener of the application threw an exception. For example, a value is invalid, a class is missing, or a bean cannot be refreshed.', zh: 'Nacos 已送达变更，但应用的监听器抛出了异常，例如值不合法、缺少类，或某个 bean 无法刷新。'}
      remedy: {en: 'Read the exception at the end of the line [notify-error], and its last "Caused by". If it names a value, correct the configuration and publish it again. If it names a missing class, add that library. Until then the application may use the old values.', zh: '查看 [notify-error] 行末的异常及其最后一个 Caused by。若指向某个值，修正配置后重新发布；若是缺少类，补上对应依赖。在此之前应用可能仍在使用旧值。'}
    source: {class: 'CacheData', versions: 'all'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [notify-error] dataId=orders.yml, group=DEFAULT_GROUP,tenant=, md5=0a1b, listener=com.shop.L tx=java.lang.NullPointerException'
        fields: {name: 'orders.yml'}
      - line: '[fixed-10.0.0.5_8848] [notify-listener-error] dataId=orders.yml, group=DEFAULT_GROUP,tenant=, md5=0a1b, listener=com.shop.L throwable=java.lang.IllegalStateException'
        fields: {name: 'orders.yml'}
      - line: '[config_rpc_client] [notify-error] dataId=orders.yml, group=DEF'
        fields: {name: 'orders.yml'}
  - id: reasons-java.empty-content
    before: [reasons-java.cross-login]
    says: {en: 'the application publishes a configuration without content', zh: '应用发布的配置内容为空'}
    reason: '^.*publish/delete content can not be null'
    trouble:
      severity: critical
      title: {en: 'the application publishes a configuration without content', zh: '应用发布的配置内容为空'}
      cause: {en: 'Nacos does not store an empty configuration.', zh: 'Nacos 不保存空配置。'}
      remedy: {en: 'Give publishConfig a text that is not empty. To remove a configuration call removeConfig.', zh: '调用 publishConfig 时传入非空内容；要删除配置请调用 removeConfig。'}
    source: {class: 'ParamUtils', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: publish/delete content can not be null'
      - line: 'com.alibaba.nacos.api.exception.NacosException: java.lang.IllegalArgumentException: publish/delete content can not be null'
  - id: reasons-java.endpoint-silent
    before: [reasons-java.login-unreached, reasons-start.address-server]
    says: {en: 'the client got no list of servers from its address server', zh: '客户端未能从地址服务器获取服务端列表'}
    reason: '^.*(?:fail to get NACOS-server serverlist|\[check-serverlist\] (?:error|exception)\.|Can not acquire Nacos list)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'the client got no list of servers from its address server', zh: '客户端未能从地址服务器获取服务端列表'}
      cause: {en: '"endpoint" is set, so the client asks that address for the Nacos servers instead of using server-addr.', zh: '配置了 endpoint，客户端会向该地址查询服务端列表，而不使用 server-addr。'}
      remedy: {en: 'If you have no address server, remove "endpoint" and set serverAddr to nacos.example:8848 (in Spring Cloud spring.cloud.nacos.server-addr). Otherwise open the URL of the line with curl: it has to answer with one host:port per line.', zh: '若没有地址服务器，去掉 endpoint，把 serverAddr 设为 nacos.example:8848（Spring Cloud 为 spring.cloud.nacos.server-addr）。否则用 curl 访问该行中的 URL，它应每行返回一个 host:port。'}
    source: {class: 'ServerListManager', versions: 'all'}
    samples:
      - line: '[init-serverlist] fail to get NACOS-server serverlist! url: http://10.0.0.9:8080/nacos/serverlist'
      - line: '[check-serverlist] error. addressServerUrl: http://10.0.0.9:8080/nacos/serverlist, code: 404'
      - line: 'java.lang.Exception: Can not acquire Nacos list'
      - line: '[check-serverlist] exception. url: http://10.0.0.9:8080/nacos/serverlist'
      - line: 'Error: Can not acquire Nacos list'
    refuses:
      - '[init-serverlist] fail to get NACOS-server serverlist! url: http://10.0.0.9:8080/nacos/serverlist: Too many open files'
      - '[init-serverlist] fail to get NACOS-server serverlist! url: http://10.0.0.9:8080/nacos/serverlist: No space left on device'
      - '[init-serverlist] fail to get NACOS-server serverlist! url: http://10.0.0.9:8080/nacos/serverlist: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-java.feature-of-newer-server
    before: [reasons-java.cross-login]
    says: {en: 'the server did not confirm a function of this client: too old, or no connection', zh: '服务端未确认支持客户端的某项功能：版本过旧，或未连接'}
    reason: '^.*Request Nacos server version is too low'
    trouble:
      severity: critical
      title: {en: 'the server is too old for a function of this client, or the client has no connection to it', zh: '服务端版本过旧，不支持该客户端的某项功能，或客户端未连接到服务端'}
      cause: {en: 'Locks, fuzzy watch and the MCP registry need Nacos 3, the registry of agents 3.1.', zh: '分布式锁、模糊订阅和 MCP 注册需要 Nacos 3，Agent 注册需要 3.1。'}
      remedy: {en: 'Update all servers to 3.x, or do not use that function. If they are new enough, run on the client host: nc -vz HOST 9848 (main port + 1000), and open that port.', zh: '把所有服务端升级到 3.x，或不使用该功能。若版本已满足，在客户端主机执行 nc -vz HOST 9848（主端口 + 1000）并开放该端口。'}
    source: {class: 'NacosClient', versions: '>=3.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.runtime.NacosRuntimeException: errCode: 501, errMsg: Request Nacos server version is too low, not support fuzzy watch feature.'
  - id: reasons-java.client-not-created
    before: [reasons-java.api-status-400]
    says: {en: 'the code uses configService or namingService, which is null; usually the Nacos client was not created', zh: '代码使用的 configService 或 namingService 为 null，通常是 Nacos 客户端没有创建成功'}
    reason: '^.*(?<!\.shutDown\(\)" )because "(?:this\.)?(?:configService|namingService)" is null'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the code uses configService or namingService, which is null; usually the Nacos client was not created', zh: '代码使用的 configService 或 namingService 为 null，通常是 Nacos 客户端没有创建成功'}
      cause: {en: 'Its creation failed earlier, or a bean uses it before it is ready.', zh: '之前创建失败，或某个 Bean 在其就绪前就使用了它。'}
      remedy: {en: 'Search further up for the first error with NacosFactory or NacosException. If there is none, let Spring inject NacosConfigManager or NacosServiceManager and call it after the start, not in a constructor.', zh: '向上查找首个与 NacosFactory 或 NacosException 有关的错误。若没有，改为注入 NacosConfigManager 或 NacosServiceManager，并在启动完成后调用，不要在构造方法中调用。'}
    source: {class: 'Java', versions: 'all', basis: log}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.api.config.ConfigService.getConfig(String, String, long)" because "this.configService" is null'
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.api.naming.NamingService.registerInstance(String, com.alibaba.nacos.api.naming.pojo.Instance)" because "namingService" is null'
  - id: reasons-java.grpc-closing
    says: {en: 'a request came while the connection to Nacos was being closed', zh: '请求到达时与 Nacos 的连接正在关闭'}
    reason: '^.*UNAVAILABLE: Channel shutdown(?:Now)? invoked'
    trouble:
      severity: notice
      topics: [nacos]
      unless: [reconnected, unattributed]
      title: {en: 'a request came while the connection to Nacos was being closed', zh: '请求到达时与 Nacos 的连接正在关闭'}
      cause: {en: 'The client was switching to another server, or the application was shutting down.', zh: '客户端正在切换服务端，或应用正在退出。'}
      remedy: {en: 'It is harmless if it happens once. If it happens again and again, look for "Client not connected" and test port 9848.', zh: '偶尔出现可以忽略。若反复出现，查找 “Client not connected” 并测试 9848 端口。'}
    source: {class: 'gRPC', versions: 'all', basis: log}
    samples:
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: Channel shutdownNow invoked'
      - line: 'io.grpc.StatusRuntimeException: UNAVAILABLE: Channel shutdown invoked'
  - id: reasons-java.grpc-network-closed
    before: [reasons-java.login-slow]
    says: {en: 'the connection to port 9848 was cut before it could be used', zh: '到 9848 端口的连接在可用之前被断开'}
    reason: '^.*UNAVAILABLE: (?:Network closed for unknown reason|Connection closed after GOAWAY)'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'the gRPC connection was cut', zh: 'gRPC 连接被断开'}
      cause: {en: 'A proxy that speaks only HTTP, a firewall or a server that was stopping closed it, or only one side uses TLS. Docker also does this when it publishes a port with no gRPC server behind it.', zh: '只支持 HTTP 的代理、防火墙或正在停止的服务端关闭了连接，或只有一端启用了 TLS。Docker 映射的端口后面没有 gRPC 服务时也会如此。'}
      remedy: {en: 'If it happens now and then, the client connects again by itself: look for a restart of the server, and for the idle timeout of a proxy or firewall. If no connection ever works, forward the gRPC port as plain TCP (nginx "stream"), and check that the server listens there (9848 for clients, 9849 for nodes). If the server has TLS on, every caller needs it.', zh: '若只是偶尔出现，客户端会自动重连：请排查服务端是否重启，以及代理或防火墙的空闲超时。若一直连不上，请按 TCP 转发 gRPC 端口（nginx 用 stream），并确认服务端在该端口监听（客户端 9848，节点间 9849）。若服务端启用了 TLS，所有调用方都要启用。'}
      last-resort: {risk: security, en: '{setting:remote.server.rpc.tls.compatibility}=true also lets unencrypted clients in.', zh: '{setting:remote.server.rpc.tls.compatibility}=true 可同时接受未加密的客户端。'}
    source: {class: 'gRPC', versions: 'all', basis: log}
    samples:
      - line: 'Caused by: com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: Network closed for unknown reason'
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: Connection closed after GOAWAY. HTTP/2 error code: NO_ERROR'
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: Network closed for unknown reason'
  - id: reasons-java.logging-not-separate
    says: {en: 'the Nacos client writes into the log of the application', zh: 'Nacos 客户端的日志写入应用日志'}
    reason: '^.*Nacos Logging don''t find adapter'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the Nacos client writes into the log of the application', zh: 'Nacos 客户端的日志写入应用日志'}
      cause: {en: 'The client finds neither Logback nor Log4j 2 in this application, so it has no log files of its own.', zh: '它在应用中没有识别到 Logback 或 Log4j 2，因此没有单独的日志文件。'}
      remedy: {en: 'It is harmless.', zh: '可以忽略。'}
    source: {class: 'NacosLogging', versions: '>=2.4'}
    samples:
      - line: 'Nacos Logging don''t find adapter, logging will print into application logs.'
  - id: reasons-java.redo-failed
    before: [reasons-java.login-server-error]
    says: {en: 'after a new connection the client could not register or subscribe again', zh: '重新连接后，客户端未能重新注册或订阅'}
    reason: '^.*Redo (?:instance|subscriber) operation \w{1,20} for (?<name>\S{1,200}?) failed'
    trouble:
      severity: notice
      wraps: true
      unless: [reconnected]
      title: {en: 'after a new connection the client could not register or subscribe {name} again', zh: '重新连接后，客户端未能重新注册或订阅 {name}'}
      cause: {en: 'It tries again every 3 seconds. The exception below says why it failed.', zh: '客户端每 3 秒重试一次，下方的异常说明了失败原因。'}
      remedy: {en: 'If it repeats for minutes, check the login (user, password) and whether the server is healthy.', zh: '若持续数分钟，检查用户名、密码以及服务端是否正常。'}
    source: {class: 'RedoScheduledTask', versions: '>=2.0'}
    samples:
      - line: 'Redo instance operation REGISTER for DEFAULT_GROUP@@orders failed.'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'Redo subscriber operation REGISTER for DEFAULT_GROUP@@stock#BJ failed. '
        fields: {name: 'DEFAULT_GROUP@@stock#BJ'}
  - id: reasons-java.login-slow
    before: [reasons-java.login-unreached]
    says: {en: 'the server answered a login too slowly', zh: '服务端响应登录请求过慢'}
    reason: '^.*login http request failed ?url: ?[\[<"]?(?<name>https?://[A-Za-z0-9.:-]{1,200}+)(?![^\s,/\]">]).{0,900}?errorMsg: ?(?:[\w.]{1,60}: )?Read timed out'
    trouble:
      severity: warning
      title: {en: '{name} accepted the login request but did not answer in time', zh: '{name} 收到了登录请求，但没有及时响应'}
      cause: {en: 'The port is open, and the login was not refused. The server is slow: it has just started, is short of CPU, or waits for its database or LDAP. Without a token, later requests get 403 even with the right password.', zh: '端口可达，密码也没有被拒绝，是服务端响应慢：刚启动、CPU 不足，或在等待数据库、LDAP。没有令牌时，即使密码正确，后续请求也会返回 403。'}
      remedy: {en: 'Time a login from {this-host}: time curl -X POST {name}{path:login} -d "username=USER&password=***". If it takes seconds, check CPU, garbage collection and the database of the server. If it is quick, look for a proxy, or a client that is short of CPU while it starts. The client tries again by itself. If the application failed to start meanwhile (403, missing settings), start it again.', zh: '在{this-host}测量登录耗时：time curl -X POST {name}{path:login} -d "username=USER&password=***"。若需要数秒，检查服务端的 CPU、GC 和数据库；若很快，排查代理或客户端启动时 CPU 不足。客户端会自动重试。若应用因此启动失败（403、缺少配置），请重新启动应用。'}
    source: {class: 'HttpLoginProcessor', versions: 'all'}
    samples:
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, params: {username=app}, bodyMap: {password=x}, errorMsg: Read timed out'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, errorMsg: java.net.SocketTimeoutException: Read timed out'
        fields: {name: 'http://10.0.0.5:8848'}
  - id: reasons-java.login-unreached
    before: [reasons-java.login-host-unknown]
    says: {en: 'a login request did not reach the server', zh: '登录请求没有到达服务端'}
    reason: '^.*login http request failed ?url: ?[\[<"]?(?<name>https?://[^\s,/\]]{1,200}+)(?>.{0,900}?errorMsg: ?).{0,80}?(?:Connection refused|拒绝连接|[Cc]onnect(?:ion)? timed out|[Nn]o route to host)'
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'the login request does not reach {name}', zh: '登录请求无法发送到 {name}'}
      cause: {en: 'Nothing accepts connections at that address. The login was never checked. Without a token, later requests get 403 even with the right password.', zh: '该地址不接受连接，密码尚未被校验。没有令牌时，即使密码正确，后续请求也会返回 403。'}
      remedy: {en: 'Try from {this-host}: curl -m 5 -i {name}/nacos/. If it is refused, start Nacos or correct the address; in a container localhost is the container itself. If it hangs, open the port in the firewall or security group.', zh: '在{this-host}测试：curl -m 5 -i {name}/nacos/。若被拒绝，启动 Nacos 或修正地址（容器中的 localhost 是容器自身）；若无响应，在防火墙或安全组中放行该端口。'}
    source: {class: 'HttpLoginProcessor', versions: 'all'}
    samples:
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, params: {username=app}, bodyMap: {password=x}, errorMsg: Connection refused'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, params: {username=app}, bodyMap: {password=x}, errorMsg: connect timed out'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, errorMsg: Connection timed out'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, errorMsg: 拒绝连接'
        fields: {name: 'http://10.0.0.5:8848'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, errorMsg: No route to host'
        fields: {name: 'http://10.0.0.5:8848'}
  - id: reasons-java.login-host-unknown
    before: [reasons-java.cross-login]
    says: {en: 'the client cannot resolve the name of the server for its login', zh: '客户端登录时无法解析服务端的主机名'}
    reason: '^.*login http request failed ?url: ?https?://(?<name>[\w.-]{1,200})[:/].{0,900}?errorMsg: ?(?P=name)(?:: .{1,80})?$'
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'the host name {name} cannot be resolved', zh: '无法解析主机名 {name}'}
      cause: {en: 'The name is mistyped, or is known only inside another Docker network or Kubernetes namespace.', zh: '主机名有误，或它只在其他 Docker 网络、Kubernetes 命名空间中有效。'}
      remedy: {en: 'Try from the host or container of the client: getent hosts {name}. Correct the address of Nacos, put both containers into one network, or use the full name of the service.', zh: '在客户端所在主机或容器中测试：getent hosts {name}。修正 Nacos 地址，把两个容器放入同一网络，或使用服务的完整域名。'}
    source: {class: 'HttpLoginProcessor', versions: 'all'}
    samples:
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://reg-a:8848/nacos/v1/auth/users/login, params: {username=app}, bodyMap: {password=x}, errorMsg: reg-a'
        fields: {name: 'reg-a'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://reg-a:8848/nacos/v1/auth/users/login, errorMsg: reg-a: Name or service not known'
        fields: {name: 'reg-a'}
  - id: reasons-java.login-server-error
    before: [reasons-java.api-status-500]
    says: {en: 'the login of the client got a server error', zh: '客户端登录时收到服务端错误'}
    reason: '^.*login (?:failed: ?\{"code":|http request failed.{0,900}?HTTP response code: )(?<status>50\d)\b'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'the login of the client got the answer {status}', zh: '客户端登录时收到 {status}'}
      cause: {en: 'The server failed while it handled the login: its token key may be missing or invalid, or its database does not answer. Some versions also answer 500 to a wrong user or password. 502 and 504 come from a proxy.', zh: '服务端处理登录时出错：可能是令牌密钥缺失或无效，或数据库没有响应。部分版本在用户名或密码错误时也返回 500。502 和 504 来自代理。'}
      remedy: {en: 'Log in to the console as the same user. If that fails, read logs/nacos.log of the server at that time, and check {setting:token-key} (Base64 of 32 bytes or more). If it works, compare address, username and password in the client, and check the proxy. If the server asks for no login, remove username and password from the client.', zh: '用同一账号登录控制台。若失败，查看服务端 logs/nacos.log 中该时刻的报错，并检查 {setting:token-key}（至少 32 字节，Base64 编码）；若成功，核对客户端的地址、用户名和密码，并排查代理。若服务端未开启鉴权，删除客户端的用户名和密码。'}
    source: {class: 'HttpLoginProcessor', versions: 'all'}
    samples:
      - line: 'login failed: {"code":500,"message":"caused: null;"}'
        fields: {status: '500'}
      - line: 'login http request failed url: http://10.0.0.2:8848/nacos/v1/auth/users/login, params: {username=app}, errorMsg: Server returned HTTP response code: 500 for URL: http://10.0.0.2:8848/nacos/v1/auth/users/login'
        fields: {status: '500'}
    refuses:
      - 'login failed: {"code":403,"message":"no"}'
  - id: reasons-java.cross-login
    before: [reasons-java.api-status-400]
    says: {en: 'the client could not log in, because a server did not answer', zh: '客户端登录失败，服务端没有响应'}
    reason: '^.*login http request failed ?url: ?[\[<"]?(?<name>https?://[A-Za-z0-9.:-]{1,200}+)(?![^\s,/\]">])(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError|HTTP response code: 50\d))'
    trouble:
      severity: warning
      title: {en: 'the login request of the client to {name} failed', zh: '客户端向 {name} 发起的登录请求失败'}
      cause: {en: 'The request for a token goes to port 8848 over HTTP. The text after "errorMsg" is the reason. Without a token, later requests get 403 or "unknown user!" even with the right password.', zh: '获取令牌的请求通过 HTTP 发往 8848 端口，“errorMsg” 后面是原因。没有令牌时，即使密码正确，后续请求也会返回 403 或 “unknown user!”。'}
      remedy: {en: 'Read the text after "errorMsg". Then test from {this-host}: curl -X POST "{name}{path:login}" -d "username=USER&password=***". If it gets no answer, check address and port. If it works, look for a proxy or a slow start of the application.', zh: '查看 errorMsg 之后的内容，再在{this-host}测试：curl -X POST "{name}{path:login}" -d "username=USER&password=***"。无响应则检查地址和端口；若正常，排查代理或应用启动过慢。'}
    source: {class: 'NacosClientAuthServiceImpl', versions: 'all'}
    samples:
      - line: '[SecurityProxy] login http request failed url: [http://10.0.0.6:8848/nacos/v1/auth/users/login](http://10.0.0.6:8848/), errorMsg: null'
        fields: {name: 'http://10.0.0.6:8848'}
      - line: '[NacosClientAuthServiceImpl] login http request failed url: http://10.0.0.5:8848/nacos/v1/auth/users/login, params: {username=app}, bodyMap: {password=x}, errorMsg: Unexpected end of file from server'
        fields: {name: 'http://10.0.0.5:8848'}
    refuses:
      - '[SecurityProxy] login http request failed url: [http://10.0.0.6:8848/nacos/v1/auth/users/login](http://10.0.0.6:8848/), errorMsg: null: Too many open files'
      - '[SecurityProxy] login http request failed url: [http://10.0.0.6:8848/nacos/v1/auth/users/login](http://10.0.0.6:8848/), errorMsg: null: No space left on device'
      - '[SecurityProxy] login http request failed url: [http://10.0.0.6:8848/nacos/v1/auth/users/login](http://10.0.0.6:8848/), errorMsg: null: java.lang.OutOfMemoryError: Java heap space'
      - '[SecurityProxy] login http request failed url: http://10.0.0.6:8848/nacos/v1/auth/users/login, errorMsg: Server returned HTTP response code: 500'
  - id: reasons-java.instance-format
    before: [reasons-java.api-status-400]
    says: {en: 'Nacos refuses the instance, since its address or port is wrong', zh: '实例的地址或端口有误，Nacos 拒绝注册'}
    reason: '^.*instance format invalid: ?(?<name>[\w.:-]{0,80})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Nacos refuses the instance, since its address or port is wrong: {name}', zh: '实例的地址或端口有误，Nacos 拒绝注册：{name}'}
      cause: {en: '"unknown" or -1 as the port means that the application does not know its own port yet.', zh: '端口位置为 unknown 或 -1，表示应用还不知道自己的端口。'}
      remedy: {en: 'Set server.port, or spring.cloud.nacos.discovery.port and ip. An application that only uses Dubbo or has no web server needs no registration here: spring.cloud.nacos.discovery.register-enabled=false.', zh: '设置 server.port，或 spring.cloud.nacos.discovery.port 和 ip。只使用 Dubbo 或没有 Web 服务器的应用可关闭注册：spring.cloud.nacos.discovery.register-enabled=false。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/834
    source: {class: 'InstanceController', versions: '<2'}
    samples:
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:400 msg: instance format invalid:10.0.0.8:unknown:DEFAULT_1.0_true_false_DEFAULT'
        fields: {name: '10.0.0.8:unknown:DEFAULT_1.0_true_false_DEFAULT'}
  - id: reasons-java.own-host-naming
    before: [reasons-java.api-status-400]
    says: {en: 'the application looks for Nacos on its own host, where nothing answers', zh: '应用在本机查找 Nacos，但没有响应'}
    reason: '^.*after all servers\(\[(?:localhost|127\.0\.0\.1):(?<port>\d{1,5})\]\)(?:[ a-z:]{0,8}$| tried: .{0,300}?(?:refused|ConnectException))'
    trouble:
      severity: critical
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'the application looks for Nacos on its own host, port {port}, where nothing answers', zh: '应用在本机 {port} 端口查找 Nacos，但没有响应'}
      cause: {en: 'Either Nacos does not run here, or the setting with its address is not read. In a container localhost is the container itself.', zh: 'Nacos 没有在本机运行，或地址配置没有生效。在容器中 localhost 指容器自身。'}
      remedy: {en: 'If Nacos should run on {this-host}, start it. If not, set its address: spring.cloud.nacos.discovery.server-addr=nacos.example:8848 (check the indentation), for Dubbo dubbo.registry.address, for Seata seata.registry.nacos.server-addr. In a container localhost is the container itself.', zh: '若 Nacos 本应在{this-host}运行，请启动它。否则配置其地址：spring.cloud.nacos.discovery.server-addr=nacos.example:8848（注意缩进），Dubbo 为 dubbo.registry.address，Seata 为 seata.registry.nacos.server-addr。容器内的 localhost 指容器自身。'}
      see: https://github.com/alibaba/nacos/issues/3468
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: failed to req API:/nacos/v1/ns/instance after all servers([127.0.0.1:8848]) tried'
        fields: {port: '8848'}
      - line: 'java.lang.IllegalStateException: failed to req API:/nacos/v1/ns/instance after all servers([localhost:8848]) tried: failed to req API:localhost:8848/nacos/v1/ns/instance. code:500 msg: java.net.ConnectException: timeout'
        fields: {port: '8848'}
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance after all servers([127.0.0.1:8848]) tried: refused'
        fields: {port: '8848'}
      - line: 'failed to req API:/nacos/v1/ns/instance after all servers([localhost:8848])'
        fields: {port: '8848'}
  - id: reasons-java.api-status-404
    before: [reasons-java.api-status-400, reasons-project-start.answer-is-page]
    says: {en: 'the server does not know the path that the client asks for', zh: '服务端没有客户端请求的路径'}
    reason: '^.*[Ff]ailed to req API:.{1,700}?(?:ErrCode:|code:) ?404'
    trouble:
      severity: critical
      title: {en: 'the server does not know the path that the client asks for', zh: '服务端没有客户端请求的路径'}
      cause: {en: 'Its context path is not /nacos, a proxy cuts the path, or the program that answers is not Nacos.', zh: '服务端的上下文路径不是 /nacos、代理截断了路径，或该地址不是 Nacos。'}
      remedy: {en: 'Open http://nacos.example:8848/nacos/ in the browser, and check that server-addr is only host:port. If the server uses another path, give it to the client as contextPath.', zh: '用浏览器打开 http://nacos.example:8848/nacos/，并确认 server-addr 只写了 主机:端口。若服务端使用其他路径，通过客户端的 contextPath 设置。'}
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.5:8848]) tried: ErrCode:404, ErrMsg:<html><body><h1>Whitelabel Error Page</h1>'
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:404 msg: '
  - id: reasons-java.api-status-old
    before: [reasons-java.api-status-400]
    says: {en: 'the server no longer offers the API that this old client uses', zh: '服务端不再提供旧客户端使用的接口'}
    reason: '^.*[Ff]ailed to req API:.{1,700}?(?:ErrCode:|code:) ?(?<status>410|501)'
    trouble:
      severity: critical
      title: {en: 'the server no longer offers the API that this old client uses (status {status})', zh: '服务端不再提供旧客户端使用的接口（状态 {status}）'}
      cause: {en: 'Nacos 3 can switch off the interfaces of version 1.', zh: 'Nacos 3 可以关闭 v1 接口。'}
      remedy: {en: 'Use nacos-client 2.x or later. Until then set {setting:api.compatibility.client.enabled}=true on all servers and restart them.', zh: '升级到 nacos-client 2.x 或更高版本。临时办法：在所有服务端设置 {setting:api.compatibility.client.enabled}=true 并重启。'}
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.5:8848]) tried: ErrCode:410, ErrMsg:gone'
        fields: {status: '410'}
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:501 msg: x'
        fields: {status: '501'}
  - id: reasons-java.api-status-400
    says: {en: 'the server does not accept the data of the request', zh: '服务端不接受请求中的数据'}
    reason: '^.*[Ff]ailed to req API:.{1,700}?(?:ErrCode:|code:) ?400(?!.{0,900}?(?:Param ''|Current service |plain HTTP request|requires TLS))'
    trouble:
      severity: critical
      title: {en: 'the server does not accept the data of the request', zh: '服务端不接受请求中的数据'}
      cause: {en: 'The text after "ErrMsg:" or "msg:" gives the reason: usually a name is empty or has characters that Nacos does not allow.', zh: '“ErrMsg:” 或 “msg:” 后面给出了原因，通常是名称为空或含有不允许的字符。'}
      remedy: {en: 'Read the text after "ErrMsg:" or "msg:". If it is about a name or is empty, check that the service name is not empty (in Spring Cloud spring.application.name), and use only letters, digits and . : _ - in service name, group and cluster.', zh: '查看 ErrMsg: 或 msg: 之后的内容。若与名称有关或为空，确认服务名不为空（Spring Cloud 为 spring.application.name），且服务名、分组和集群只使用字母、数字和 . : _ -。'}
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.5:8848]) tried: ErrCode:400, ErrMsg:x'
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:400 msg: x'
    refuses:
      - 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:400 msg: Current service DEFAULT_GROUP@@orders is persistent service, can''t register ephemeral instance.'
      - 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:400 msg: The plain HTTP request was sent to HTTPS port'
      - 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:400 msg: This combination of host and port requires TLS.'
      - 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:400 msg: Param ''serviceName'' is illegal, illegal characters should not appear'
  - id: reasons-java.api-status-500
    says: {en: 'the server was reached, but failed inside (status 500)', zh: '服务端可以访问，但内部出错（状态 500）'}
    reason: '^.*[Ff]ailed to req API:.{1,700}?(?:ErrCode:|code:) ?500,? (?:ErrMsg|msg): ?(?:$|<html|java\.lang\.|caused: (?:Get data failed|java\.lang\.))'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the server was reached, but had an internal error (status 500)', zh: '服务端可以访问，但内部出错（状态 500）'}
      cause: {en: 'The text after "msg:" or "ErrMsg:" is the error of the server, not of this application.', zh: '“msg:” 或 “ErrMsg:” 后面是服务端的错误，不是本应用的错误。'}
      remedy: {en: 'Read logs/nacos.log and logs/naming-server.log of the server at that time. They name the error, for example a raft group without a leader or a full disk.', zh: '查看服务端该时刻的 logs/nacos.log 和 logs/naming-server.log，其中有具体错误，例如 Raft 组没有 Leader 或磁盘已满。'}
    source: {class: 'NamingHttpClientProxy', versions: 'all'}
    samples:
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:500 msg: caused: Get data failed'
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:500 msg: caused: java.lang.NullPointerException'
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:500 msg: '
      - line: 'failed to req API:/nacos/v1/ns/instance ErrCode:500, ErrMsg:java.lang.NullPointerException'
      - line: 'failed to req API:10.0.0.5:8848/nacos/v1/ns/instance. code:500 msg: <html><body>'
  - id: reasons-java.config-http-error
    says: {en: 'the server answered with an error when the client asked for a configuration', zh: '客户端请求配置时服务端返回错误'}
    reason: '^.*http error, code=(?!403)(?<status>\d{3}),.{0,400}? ?dataId=(?<name>[^,\s]{1,200})'
    trouble:
      severity: warning
      title: {en: 'the server answered with {status} when the client asked for {name}', zh: '客户端请求 {name} 时，服务端返回 {status}'}
      cause: {en: '500 is an internal server error. 502 to 504 come from a proxy in front of the server. 409 means that the configuration is being changed right now.', zh: '500 是服务端内部错误，502 至 504 是前置代理的错误，409 表示配置正在修改。'}
      remedy: {en: 'Read logs/config-server.log and logs/nacos.log of the server at that time.', zh: '查看服务端该时刻的 logs/config-server.log 和 logs/nacos.log。'}
    source: {class: 'ClientWorker', versions: '<2'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: http error, code=500, msg=server error,dataId=orders.yml,group=DEFAULT_GROUP,tenant=dev'
        fields: {status: '500', name: 'orders.yml'}
    refuses:
      - 'com.alibaba.nacos.api.exception.NacosException: http error, code=403, msg=x,dataId=orders.yml,group=DEFAULT_GROUP,tenant=dev'
  - id: reasons-java.config-sub-server
    before: [reasons-java.client-creation]
    says: {en: 'the client did not get a configuration from the server', zh: '客户端未能从服务端获取配置'}
    reason: '^.*(?:\[sub-server-error\] +|get server config exception, ?)dataId=(?<name>[^,\s]{1,200})'
    trouble:
      severity: notice
      group: get-config-failed
      wraps: true
      unless: [reconnected]
      title: {en: 'the client did not get the configuration {name} from the server', zh: '客户端未能从服务端获取配置 {name}'}
      cause: {en: '"code=" or the exception below says why: 403 is usually a missing or refused login, and without a code there was usually no connection.', zh: '“code=” 或下方的异常说明了原因：403 多为未登录或登录被拒，没有状态码多为无法连接。'}
      remedy: {en: 'Test from that host: curl "http://HOST:8848{path:read-config}?dataId=NAME&group=DEFAULT_GROUP&groupName=DEFAULT_GROUP"', zh: '在该主机测试 curl "http://HOST:8848{path:read-config}?dataId=名称&group=DEFAULT_GROUP&groupName=DEFAULT_GROUP"'}
    source: {class: 'ClientWorker', versions: '<2'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [sub-server-error]  dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev, code=409'
        fields: {name: 'orders.yml'}
      - line: '[fixed-10.0.0.5_8848] [sub-server] get server config exception, dataId=orders.yml, group=DEFAULT_GROUP, tenant=dev'
        fields: {name: 'orders.yml'}
  - id: reasons-java.client-creation
    before: [reasons-java.watch-failed, reasons-project.empty-wrapper]
    says: {en: 'the Nacos client could not be created, and this line does not say why', zh: 'Nacos 客户端创建失败，该行没有说明原因'}
    reason: '^.*NacosException: (?:null|java\.lang\.reflect\.InvocationTargetException)\s*$'
    trouble:
      severity: notice
      topics: [nacos]
      wraps: true
      title: {en: 'the Nacos client could not be created, and this line does not say why', zh: 'Nacos 客户端创建失败，该行没有说明原因'}
      cause: {en: 'The address of the server is not set when the client is created (serverAddr=''null''), or the classpath has two versions of nacos-client.', zh: '创建客户端时没有服务端地址（serverAddr=''null''），或存在两个版本的 nacos-client。'}
      remedy: {en: 'Read the last "Caused by:". With Spring Cloud the address of the configuration centre belongs in bootstrap.yml (needs spring-cloud-starter-bootstrap since 2020.0), or in application.yml together with spring.config.import=nacos:NAME.', zh: '查看最后一个 “Caused by:”。Spring Cloud 的配置中心地址应写在 bootstrap.yml（2020.0 起需要 spring-cloud-starter-bootstrap），或写在 application.yml 并配合 spring.config.import=nacos:名称。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/998
    source: {class: 'NacosFactory', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: null'
      - line: 'com.alibaba.nacos.api.exception.NacosException: java.lang.reflect.InvocationTargetException'
  - id: reasons-java.stream-reset
    before: [reasons-java.grpc-port, reasons-usual.proxy-ends-stream]
    says: {en: 'something between client and server cut the stream to port 9848', zh: '客户端与 9848 端口之间的流被中断'}
    reason: '^.*HTTP/2 error code: (?<name>CANCEL|INTERNAL_ERROR|PROTOCOL_ERROR|REFUSED_STREAM)'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting, reconnected]
      title: {en: 'something between client and server cut the stream to port 9848 ({name})', zh: '客户端与 9848 端口之间的流被中断（{name}）'}
      cause: {en: 'A proxy or load balancer ended it, mostly after a fixed time. The client connects again by itself.', zh: '代理或负载均衡在固定时间后断开，客户端会自动重连。'}
      remedy: {en: 'Forward port 9848 as plain TCP, in nginx with "stream", and raise the idle time (proxy_timeout 1h). If it happens only while a server restarts, there is nothing to do.', zh: '以 TCP 方式转发 9848（nginx 使用 stream），并调大空闲时间（proxy_timeout 1h）。仅在服务端重启时出现则无需处理。'}
      see: https://github.com/alibaba/nacos/issues/10436
    source: {class: 'gRPC', versions: 'all', basis: log}
    samples:
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: CANCELLED: HTTP/2 error code: CANCEL'
        fields: {name: 'CANCEL'}
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: INTERNAL: HTTP/2 error code: INTERNAL_ERROR'
        fields: {name: 'INTERNAL_ERROR'}
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: INTERNAL: HTTP/2 error code: PROTOCOL_ERROR'
        fields: {name: 'PROTOCOL_ERROR'}
      - line: 'com.alibaba.nacos.shaded.io.grpc.StatusRuntimeException: UNAVAILABLE: HTTP/2 error code: REFUSED_STREAM'
        fields: {name: 'REFUSED_STREAM'}
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: RST_STREAM closed stream. HTTP/2 error code: CANCEL'
        fields: {name: 'CANCEL'}
  - id: reasons-java.client-created-often
    before: [reasons.threads-exhausted]
    says: {en: 'a thread of Nacos ran out of memory', zh: 'Nacos 的线程内存不足'}
    reason: '^.*Exception in thread "com\.alibaba\.nacos\.(?!core\.)[\w.-]{1,100}" java\.lang\.OutOfMemoryError'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a thread of Nacos ran out of memory or could not start another thread', zh: 'Nacos 的线程内存不足或无法再创建线程'}
      cause: {en: 'The thread that reports this need not be the cause. The heap or the thread limit may be too small, or the application creates new Nacos clients and never calls shutDown().', zh: '报错的线程不一定是根源。可能是堆内存或线程数上限太小，也可能是应用不断创建 Nacos 客户端而没有调用 shutDown()。'}
      remedy: {en: 'Count the threads: jstack PID | grep -c com.alibaba.nacos. If the number keeps growing, create one ConfigService and one NamingService and reuse them. If not, raise -Xmx (heap) or ulimit -u (threads), and look for a leak in a heap dump. Then restart.', zh: '统计线程数：jstack PID | grep -c com.alibaba.nacos。若持续增长，整个程序只创建一个 ConfigService 和一个 NamingService 并复用。否则调大 -Xmx（堆）或 ulimit -u（线程），并用堆转储排查泄漏。然后重启。'}
      see: https://github.com/sermant-io/Sermant/issues/1613
    source: {class: 'Nacos client', versions: 'all'}
    samples:
      - line: 'Exception in thread "com.alibaba.nacos.client.Worker" java.lang.OutOfMemoryError: unable to create new native thread'
    refuses:
      - 'Exception in thread "com.alibaba.nacos.core.common.1" java.lang.OutOfMemoryError'
  - id: reasons-java.check-update-invalid
    says: {en: 'the server refuses the request that listens for changed configurations (400)', zh: '服务端拒绝了监听配置变更的请求（400）'}
    reason: '^.*\bget changed dataId error, ?code: ?400'
    trouble:
      severity: warning
      unless: [reconnected]
      title: {en: 'the server refuses the request that listens for changed configurations (400)', zh: '服务端拒绝了监听配置变更的请求（400）'}
      cause: {en: 'A dataId, group or namespace has a character that the server does not accept (2.3 and later check that), or a proxy changed or refused the request.', zh: 'dataId、group 或命名空间含有服务端不接受的字符（2.3 起会校验），或代理修改、拒绝了该请求。'}
      remedy: {en: 'Look for spaces, Chinese characters and unfilled placeholders in every dataId, group and namespace of the client; by default the dataId comes from spring.application.name. If they are clean, connect to a node directly, without the proxy.', zh: '检查客户端的每个 dataId、group 和命名空间是否含有空格、中文或未替换的占位符；dataId 默认取自 spring.application.name。若都没有问题，绕过代理直连某个节点。'}
    source: {class: 'ClientWorker', versions: '<2'}
    samples:
      - line: '[fixed-10.0.0.5_8848] [check-update] get changed dataId error, code: 400'
  - id: reasons-java.check-update
    says: {en: 'the client does not learn of changed configurations', zh: '客户端无法感知配置变更'}
    reason: '^.*\bget changed dataId error(?:, ?code: ?(?<status>(?!400)\d{3})|(?!, ?code: ?\d{3}))'
    trouble:
      severity: warning
      unless: [reconnected]
      wraps: true
      title: {en: 'the client is not notified of changed configurations: the server answers with an error', zh: '客户端无法感知配置变更：服务端返回了错误'}
      cause: {en: 'With 403 the login is usually missing, wrong or expired, or the user may not read that namespace. 5xx is an error in the server or in a proxy in front of it.', zh: '403 通常是未登录、账号有误、登录已过期，或没有该命名空间的读权限；5xx 为服务端或前置代理出错。'}
      remedy: {en: 'Read the code at the end of the line. For 403 set the login (username and password) where this client is configured; Sentinel and Dubbo have settings of their own. For 504 let the proxy wait longer than 30 seconds (proxy_read_timeout 60s).', zh: '查看行末的状态码。403：在该客户端的配置处设置 username 和 password，Sentinel 和 Dubbo 需单独配置。504：让代理的等待时间超过 30 秒（proxy_read_timeout 60s）。'}
      see: https://github.com/alibaba/spring-cloud-alibaba/issues/1350
    source: {class: 'ClientWorker', versions: '<2'}
    samples:
      - line: 'get changed dataId error'
      - line: '[fixed-10.0.0.5_8848] [check-update] get changed dataId error, code: 403'
        fields: {status: '403'}
  - id: reasons-java.grpc-own-host
    before: [reasons-java.grpc-port]
    says: {en: 'port 9848 does not answer at 127.0.0.1', zh: '127.0.0.1 的 9848 端口没有响应'}
    reason: '^.*(?:refused|no further information|拒绝连接|refused: getsockopt): (?:localhost)?/(?:127\.0\.0\.1|\[?0:0:0:0:0:0:0:1\]?):9848\b'
    trouble:
      severity: critical
      topics: [nacos]
      unless: [reconnected]
      title: {en: 'port 9848 does not answer at 127.0.0.1', zh: '127.0.0.1 的 9848 端口没有响应'}
      cause: {en: 'A client uses 127.0.0.1 if it reads no server address. Clients 2.0 and later need this port as well as 8848. In a container 127.0.0.1 is the container itself.', zh: '客户端没有读到服务端地址时使用 127.0.0.1。2.0 起的客户端除 8848 外还需要该端口。容器中的 127.0.0.1 指容器自身。'}
      remedy: {en: 'If Nacos should run on {this-host}, start it; in Docker also publish -p 9848:9848. If Nacos runs elsewhere, or the application is in a container, the client needs the real address: set spring.cloud.nacos.server-addr=nacos.example:8848, and check server-addr below both config and discovery. Dubbo, Seata and each Sentinel datasource (spring.cloud.sentinel.datasource.*.nacos.server-addr) have their own settings. If the application should not use Nacos, set spring.cloud.nacos.discovery.enabled=false and the same for config. A 1.x server needs nacos-client 1.4.', zh: '若 Nacos 应在{this-host}运行，请启动它，Docker 还需映射 -p 9848:9848。若 Nacos 在别处运行，或应用在容器中，需要给客户端配置真实地址：设置 spring.cloud.nacos.server-addr=nacos.example:8848，并检查 config 和 discovery 下的 server-addr。Dubbo、Seata 和每个 Sentinel 数据源（spring.cloud.sentinel.datasource.*.nacos.server-addr）需各自设置。若应用不需要 Nacos，设置 spring.cloud.nacos.discovery.enabled=false，config 同理。1.x 服务端需使用 nacos-client 1.4。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'Connection refused: localhost/127.0.0.1:9848'
      - line: 'Connection refused: no further information: /127.0.0.1:9848'
      - line: 'ConnectException: 拒绝连接: localhost/127.0.0.1:9848'
      - line: 'Connection refused: getsockopt: localhost/[0:0:0:0:0:0:0:1]:9848'
    refuses:
      - 'Connection refused: /10.0.0.5:9848'
  - id: reasons-java.grpc-port
    says: {en: 'the client cannot reach Nacos: port 9848 does not answer', zh: '客户端无法连接 Nacos：9848 端口没有响应'}
    reason: '^.*(?:refused|timed out): \S{0,128}/(?<name>[A-Za-z0-9][A-Za-z0-9.:-]{2,59}):(?<port>\d?9848)\b'
    trouble:
      severity: critical
      topics: [nacos, host]
      unless: [reconnected]
      title: {en: 'the client cannot reach Nacos: port {port} does not answer at {name}', zh: '客户端连不上 Nacos：{name} 的 {port} 端口不通'}
      cause: {en: 'Clients 2.0 and later need this port as well as 8848. It is always the port in the address plus 1000.', zh: '2.0 起的客户端除 8848 外还需要该端口，它始终是地址中端口加 1000。'}
      remedy: {en: 'Run on the application host: nc -vz {name} {port}. If the main port (1000 lower) fails too, start Nacos or correct the address. Otherwise open {port} in the firewall and the security group; in Docker publish it too (-p {port}:9848), and in nginx forward it with "stream". A 1.x server does not have this port: use nacos-client 1.4.', zh: '在应用所在主机执行 nc -vz {name} {port}。若主端口（小 1000）也不通，启动 Nacos 或改正地址；否则在防火墙和安全组中放行 {port}，Docker 需同时映射该端口（-p {port}:9848），nginx 需用 stream 转发。1.x 服务端没有该端口，请使用 nacos-client 1.4。'}
    source: {class: 'GrpcClient', versions: '>=2.0', basis: log}
    samples:
      - line: 'Caused by: com.alibaba.nacos.shaded.io.grpc.netty.shaded.io.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: /10.0.0.5:9848'
        fields: {name: '10.0.0.5', port: '9848'}
      - line: 'com.alibaba.nacos.shaded.io.grpc.netty.shaded.io.netty.channel.ConnectTimeoutException: connection timed out: nacos/10.0.0.5:9848'
        fields: {name: '10.0.0.5', port: '9848'}
      - line: 'Connection refused: nacos.example/10.0.0.5:19848'
        fields: {name: '10.0.0.5', port: '19848'}
  - id: reasons-java.percent-in-value
    says: {en: 'a value has a % that is not encoded', zh: '某个值中的 % 没有编码'}
    reason: '^.*URLDecoder: (?:Illegal hex characters in escape|Incomplete trailing escape)'
    trouble:
      severity: warning
      title: {en: 'a value has a % that is not encoded', zh: '某个值中的 % 没有编码'}
      cause: {en: 'A password, metadata or content with % was put into a URL as it is.', zh: '含有 % 的密码、元数据或配置内容被原样放进了 URL。'}
      remedy: {en: 'Write % as %25, or send the value with curl --data-urlencode. If a client builds the URL, upgrade it or choose a password without %.', zh: '把 % 写成 %25，或用 curl --data-urlencode 传值。若 URL 由客户端生成，请升级客户端或改用不含 % 的密码。'}
    source: {class: 'URLDecoder', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: URLDecoder: Illegal hex characters in escape (%) pattern'
      - line: 'java.lang.IllegalArgumentException: URLDecoder: Incomplete trailing escape (%) pattern'
  - id: reasons-project-start.page-forbidden
    before: [reasons-project-start.answer-is-page, reasons.forbidden]
    says: {en: 'Nacos refuses the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
    reason: '^.*(?:ErrCode: ?403, ErrMsg|code: 403, msg): ?<html><body><h1>Whitelabel'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos refuses the request of the client (403)', zh: 'Nacos 拒绝了客户端的请求（403）'}
      cause: {en: 'The server wants a login, and the client sent none or a wrong one.', zh: '服务端要求登录，而客户端没有发送或发送了错误的账号。'}
      remedy: {en: 'Set spring.cloud.nacos.username and .password. The client needs version 1.2 or later for that. If they are set, check that they are loaded: localhost:8848 and an empty namespace in the line are the defaults, and bootstrap.yml needs spring-cloud-starter-bootstrap. Then check the permissions of that user.', zh: '设置 spring.cloud.nacos.username 和 .password。客户端需为 1.2 及以上。若已设置，请确认配置已生效：日志中的 localhost:8848 和空命名空间是默认值，bootstrap.yml 需要 spring-cloud-starter-bootstrap。然后检查该用户的权限。'}
      unless: [application]
    source: {class: 'NamingProxy', versions: 'all'}
    samples:
      - line: 'code: 403, msg: <html><body><h1>Whitelabel Error Page</h1>'
      - line: 'ErrCode:403, ErrMsg:<html><body><h1>Whitelabel Error Page</h1>'
  - id: reasons-project-start.answer-is-page
    says: {en: 'the client got a web page in place of data', zh: '客户端收到的是网页而不是数据'}
    reason: '^.*ErrMsg: ?<(?:!doctype )?html'
    trouble:
      severity: warning
      follows: [reasons-config-console.tomcat-refuses]
      title: {en: 'the client got a web page in place of data', zh: '客户端收到的是网页而不是数据'}
      cause: {en: 'The address may lead to a proxy or another program, or the path /nacos is wrong. Nacos itself also answers some errors with a page ("Whitelabel Error Page").', zh: '可能是地址指向了代理或其他程序，或 /nacos 路径有误。Nacos 自身对部分错误也会返回网页（Whitelabel Error Page）。'}
      remedy: {en: 'Read the status in the line or the page. For 403 set username and password; for 500 read logs/nacos.log of the server. Otherwise set server-addr to nacos.example:8848 of the server itself. If there is a path before /nacos, set spring.cloud.nacos.discovery.context-path too.', zh: '查看该行或网页中的状态码。403 则设置用户名和密码；500 则查看服务端的 logs/nacos.log；否则把 server-addr 设为服务端自身的 nacos.example:8848。若 /nacos 前还有路径，需同时设置 spring.cloud.nacos.discovery.context-path。'}
      see: https://github.com/apache/incubator-seata/issues/4871
    source: {class: 'nacos-client', versions: 'all'}
    samples:
      - line: 'ErrCode:500, ErrMsg:<!doctype html><html lang="en"><head><title>HTTP Status 404</title>'
      - line: 'tried: ErrCode:404, ErrMsg:<html><body><h1>Not Found</h1>'
      - line: 'failed to req API:/nacos/v1/ns/instance after all servers([10.0.0.5:8848]) tried: ErrCode:500, ErrMsg:<html><body>x'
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
  - id: reasons-project.nacos-answer-missing
    says: {en: 'Nacos has nothing at an address that a program asked for', zh: 'Nacos 没有所请求的地址或内容'}
    reason: '^.*FileNotFoundException: (?<name>https?://[^/\s]{3,100}/nacos/[^\s?]{1,150})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Nacos answers 404 for {name}', zh: 'Nacos 对 {name} 返回 404'}
      cause: {en: 'Java reports a 404 as a missing file. The configuration does not exist in this namespace and group, or the server does not have this path (3.x: part of the API v1 is gone).', zh: 'Java 把 404 报告为文件不存在。可能该命名空间和分组中没有此配置，或服务端没有该路径（3.x 移除了部分 v1 接口）。'}
      remedy: {en: 'Call it with curl -i: "config data not exist" means that dataId, group or tenant do not fit.', zh: '用 curl -i 访问：若返回 config data not exist，说明 dataId、group 或 tenant 不匹配。'}
    source: {class: 'Java', versions: 'all'}
    samples:
      - line: 'java.io.FileNotFoundException: http://10.0.0.2:8848/nacos/v1/cs/configs?dataId=orders&group=DEFAULT_GROUP'
        fields: {name: 'http://10.0.0.2:8848/nacos/v1/cs/configs'}
  - id: reasons-usual-java.push-stranger
    says: {en: 'a stranger sent something to the port on which the client hears of changes', zh: '有陌生程序向客户端的推送端口发送了数据'}
    reason: '^.*(?:Nacos deserialize for class \[\S{0,60}PushReceiver\$PushPacket\] failed|Unrecognized token ''(?:GET|HEAD|M)'')'
    trouble:
      severity: notice
      title: {en: 'an unknown sender sent data to the port on which the client receives changes', zh: '有陌生程序向客户端的推送端口发送了数据'}
      cause: {en: 'Clients of version 1 listen on a UDP port. If the host is reachable from the internet, port scanners find it.', zh: '1.x 客户端会监听一个 UDP 端口，公网可达的主机会被端口扫描程序探测到。'}
      remedy: {en: 'It does no harm. Close UDP from outside in the firewall or security group; clients of version 2 do not have that port.', zh: '不影响使用。请在防火墙或安全组中禁止外部 UDP 访问；2.x 客户端没有该端口。'}
      see: https://github.com/alibaba/nacos/issues/10576
    source: {class: 'PushReceiver', versions: '1.x clients'}
    samples:
      - line: 'errCode: 101, errMsg: Nacos deserialize for class [com.alibaba.nacos.client.naming.core.PushReceiver$PushPacket] failed.  '
      - line: 'JsonParseException: Unrecognized token ''GET'': was expecting (JSON String, Number'
      - line: 'JsonParseException: Unrecognized token ''HEAD'': was expecting (JSON String, Number'
      - line: 'JsonParseException: Unrecognized token ''M'': was expecting (JSON String, Number'
  - id: reasons-usual-java.request-cut
    says: {en: 'an HTTP request of the client to Nacos failed; the reason is cut off', zh: '客户端发往 Nacos 的 HTTP 请求失败，原因部分被截断'}
    reason: '^.*(?:(?i:failed to req api\W{1,4}nacos\W[\w/ ]{1,60}after all servers(?:\W{0,3}$| ?[^\s(])|failed to req api\W{1,4}nacos\W[\w/ ]{0,24}$|nacosexception: http error\W{0,3}$)|failed to req API\W{0,8}$|failed to req API\W{3}.{0,40}after all servers\W{0,8}$)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'an HTTP request of the client to Nacos failed; the reason is cut off', zh: '客户端发往 Nacos 的 HTTP 请求失败，原因部分被截断'}
      cause: {en: 'The rest of the line has the reason. Most often the address is wrong or is still localhost, Nacos does not run, or the login is missing.', zh: '原因在该行的后半部分。最常见的是地址有误或仍为 localhost、Nacos 未运行，或没有配置账号。'}
      remedy: {en: 'Read the rest of the line. For "Connection refused" or a timeout check server-addr, and run on {this-host}: curl -i http://HOST:8848/nacos/. For 403 set username and password. For 500 or 503 read logs/nacos.log of the server.', zh: '查看该行的后半部分。Connection refused 或超时：检查 server-addr，并在{this-host}执行 curl -i http://HOST:8848/nacos/。403：配置用户名和密码。500 或 503：查看服务端的 logs/nacos.log。'}
    source: {class: 'NamingProxy, ClientWorker', versions: 'all'}
    samples:
      - line: 'failed to req API'
      - line: 'failed to req API ... after all servers'
      - line: 'ErrMsg:failed to req API:/nacos/v1/ns/inst'
      - line: 'failed to req api:/nacos/v1/ns/instance after all servers 是什么原因'
      - line: 'failed to req API:/nacos/v1/ns/service/list after all servers'
      - line: 'NacosException: http error'
  - id: reasons-usual-java.older-list
    says: {en: 'the client got an instance list with an older time than the one it has', zh: '客户端收到的实例列表比已有的更旧'}
    reason: '^.*\bout of date data received, ?old-t:'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'the client got an instance list with an older time than the one it has', zh: '客户端收到的实例列表比已有的更旧'}
      cause: {en: 'Each list has the time of the server that sent it. A push and a query overtook each other, or the clocks of the nodes differ.', zh: '每份列表都带有发送它的服务端的时间。推送和查询的先后顺序颠倒了，或各节点的时钟不一致。'}
      remedy: {en: 'It does no harm. Only if old-t and new-t (milliseconds) are more than a few seconds apart, compare the clocks of all Nacos nodes and turn on NTP.', zh: '没有影响。仅当 old-t 与 new-t（毫秒）相差数秒以上时，才需核对所有 Nacos 节点的时钟并启用 NTP。'}
    source: {class: 'ServiceInfoHolder, InstancesDiffer', versions: 'all', basis: log}
    samples:
      - line: 'out of date data received, old-t: 1795387825720, new-t: 1795387825310'
  - id: reasons-usual-various.client-limit
    says: {en: 'the application asks Nacos for the same thing too often, so its client refuses', zh: '应用过于频繁地请求同一内容，被客户端自身限流'}
    reason: '^.*More than client-side current limit threshold'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the application asks Nacos for the same thing too often, so its client refuses', zh: '应用过于频繁地请求同一内容，被客户端自身限流'}
      cause: {en: 'nacos-client allows five identical requests per second.', zh: 'nacos-client 对相同请求每秒只放行 5 次。'}
      remedy: {en: 'Read a configuration once and add a listener for changes. If many calls are really needed, start with -DlimitTime=50.', zh: '只读取一次配置，用监听器接收变更。确有需要时，启动加上 -DlimitTime=50。'}
    source: {class: 'Limiter', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: More than client-side current limit threshold'
  - id: reasons-usual-various.watch-limit
    says: {en: 'a client watches a pattern that fits too many names', zh: '客户端模糊订阅匹配的数量过多'}
    reason: '^.*\[fuzzy-watch\] pattern .{0,300}(?:upper limit|over limit)'
    trouble:
      severity: notice
      title: {en: 'a client watches a pattern that matches too many names', zh: '客户端模糊订阅匹配的数量过多'}
      cause: {en: 'Nacos 3 notifies it only of the first ones; changes of the others may be missed.', zh: 'Nacos 3 只通知其中一部分，其余变更可能收不到。'}
      remedy: {en: 'Use a narrower pattern, e.g. with a group, or several of them.', zh: '使用范围更小的匹配模式，例如限定分组，或拆成多个。'}
    source: {class: 'FuzzyWatch', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy-watch] pattern a matched serviceKey count is reach to upper limit 500, fuzzy watch notify may be suppressed '
      - line: '[fuzzy-watch] pattern matched config count is over limit , a'
