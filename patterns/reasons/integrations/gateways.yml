# Gateways such as APISIX, Higress, ShenYu, Kong and Traefik.
patterns:
  - id: reasons-about-applications.gateway-filter-arguments
    says: {en: 'a filter in a route of the gateway lacks an argument', zh: '网关路由中的过滤器缺少参数'}
    reason: '^.*\bat org\.springframework\.cloud\.gateway\.filter\.factory\.(?<name>\w{1,60})GatewayFilterFactory\.apply\('
    trouble:
      severity: warning
      title: {en: 'the gateway could not set up the filter {name} of a route, usually because an argument is missing', zh: '网关无法创建路由中的过滤器 {name}，通常是缺少参数'}
      cause: {en: 'The gateway fails here while it builds its routes. One wrong route can stop all of them from being renewed.', zh: '网关在构建路由时于此处失败。一条错误的路由会导致全部路由无法刷新。'}
      remedy: {en: 'Correct {name} in the routes (application.yml, or the configuration in Nacos). RewritePath needs regexp and replacement. In YAML the dollar sign of the replacement needs a backslash after it.', zh: '修正路由（application.yml 或 Nacos 中的配置）里的 {name}。RewritePath 需要 regexp 和 replacement，在 YAML 中 replacement 的 $ 后面要加反斜杠。'}
      see: https://github.com/spring-cloud/spring-cloud-gateway/issues/1209
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'at org.springframework.cloud.gateway.filter.factory.RewritePathGatewayFilterFactory.apply(RewritePathGatewayFilterFactory.java:55)'
        fields: {name: 'RewritePath'}
  - id: reasons-about-clients.shenyu-register
    says: {en: 'this ShenYu cannot use that register center', zh: '当前 ShenYu 无法使用该注册中心'}
    reason: '^.*IllegalArgumentException: (?<name>nacos|zookeeper|etcd|consul) name is error'
    trouble:
      severity: critical
      title: {en: 'this ShenYu cannot use {name} as its register center', zh: '当前 ShenYu 无法使用 {name} 作为注册中心'}
      cause: {en: 'In 2.6.1 and later ShenYu admin accepts registrations only over HTTP. In older versions the module shenyu-register-server-{name} is missing.', zh: '从 2.6.1 起，ShenYu admin 只支持通过 HTTP 注册。更早的版本则是缺少 shenyu-register-server-{name} 模块。'}
      remedy: {en: 'Set shenyu.register.registerType=http in admin and clients, and serverLists to the address of admin, e.g. http://server.example:9095. Discovery of services by Nacos is a separate plugin (divide, dubbo).', zh: '在 admin 和客户端中设置 shenyu.register.registerType=http，serverLists 填 admin 的地址，例如 http://server.example:9095。通过 Nacos 发现服务由各插件（divide、dubbo）单独配置。'}
      see: https://github.com/apache/shenyu/issues/5441
    source: {class: 'ShenYu', versions: '>=2.4.0'}
    samples:
      - line: 'Caused by: java.lang.IllegalArgumentException: nacos name is error'
        fields: {name: 'nacos'}
      - line: 'java.lang.IllegalArgumentException: zookeeper name is error'
        fields: {name: 'zookeeper'}
      - line: 'java.lang.IllegalArgumentException: etcd name is error'
        fields: {name: 'etcd'}
      - line: 'java.lang.IllegalArgumentException: consul name is error'
        fields: {name: 'consul'}
  - id: reasons-about-clients.gateway-503
    says: {en: 'the gateway found no instance of the service that it should call', zh: '网关找不到要调用的服务的实例'}
    reason: '^.*\(type=Service Unavailable, status=503\)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the answer was 503; most often the gateway found no instance of the service', zh: '返回了 503，通常是网关找不到目标服务的实例'}
      cause: {en: 'spring-cloud-starter-loadbalancer is missing (needed since Spring Cloud 2020), so routes with lb:// lead nowhere. Otherwise no healthy instance has that name in the namespace and group of the gateway.', zh: '缺少 spring-cloud-starter-loadbalancer（Spring Cloud 2020 起必需），lb:// 路由无法解析。否则是网关所在命名空间和分组中没有该名称的健康实例。'}
      remedy: {en: 'Look in the console for the name after lb://, in the namespace and group of the gateway. If it has no healthy instance, check that service. If it has one, add org.springframework.cloud:spring-cloud-starter-loadbalancer to the gateway.', zh: '在控制台中网关所在的命名空间和分组下查找 lb:// 之后的服务名。没有健康实例则检查该服务；若有，给网关引入 org.springframework.cloud:spring-cloud-starter-loadbalancer。'}
      see: http://www.dtcms.com/a/192205.html
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'There was an unexpected error (type=Service Unavailable, status=503).'
  - id: reasons-about-clients.higress-prepare
    says: {en: 'Higress could not write its configuration into Nacos', zh: 'Higress 无法把自身配置写入 Nacos'}
    reason: '^.*Publishing config (?<name>\S{4,120}) to namespace \S{1,80} failed with (?<status>\d{3})'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Higress could not write its configuration {name} into Nacos: {status}', zh: 'Higress 无法把配置 {name} 写入 Nacos：{status}'}
      cause: {en: 'Higress keeps its settings in that Nacos. For 403 the login is wrong; for 500 Nacos could not save it, most often because of its database.', zh: 'Higress 把自身配置保存在该 Nacos 中。403 表示登录信息错误；500 表示 Nacos 保存失败，通常是数据库问题。'}
      remedy: {en: 'Publish any configuration in the console of that Nacos. If that fails too, read logs/config-fatal.log there. Higress itself wants Nacos 2.x for this, or files: add Nacos 3 as a service source instead.', zh: '在该 Nacos 控制台中手工发布一条配置。若同样失败，查看其 logs/config-fatal.log。Higress 自身的配置存储需要 Nacos 2.x 或文件方式；Nacos 3 请作为服务来源添加。'}
      see: https://github.com/higress-group/higress/issues/1681
    source: {class: 'higress-standalone', versions: 'all'}
    samples:
      - line: 'Publishing config mcpbridges.default to namespace higress-system failed with 500'
        fields: {name: 'mcpbridges.default', status: '500'}
  - id: reasons-about-clients.higress-tool
    before: [reasons-others-settings.json-type]
    says: {en: 'Higress does not take the description of an MCP tool', zh: 'Higress 无法解析某个 MCP 工具的描述'}
    reason: '^.*failed to parse tool config: (?<name>.{4,200}?) of type'
    trouble:
      severity: critical
      title: {en: 'Higress does not accept an MCP tool: {name}', zh: 'Higress 无法解析某个 MCP 工具：{name}'}
      cause: {en: 'The description of the tool is not in the format that this version of the mcp-server plugin expects. Then none of the tools in it work and clients get 404.', zh: '工具描述的格式与当前版本 mcp-server 插件的要求不符。该配置中的所有工具都不可用，客户端得到 404。'}
      remedy: {en: 'Correct that field in the MCP page of Nacos or Higress; for requestTemplate.security it is one object, not a list. Then update Higress, so that plugin and console have one version.', zh: '在 Nacos 或 Higress 的 MCP 页面改正该字段；requestTemplate.security 应为单个对象而不是列表。然后升级 Higress，使插件与控制台版本一致。'}
      see: https://github.com/higress-group/higress/issues/2604
    source: {class: 'Higress', versions: '2.1'}
    samples:
      - line: 'wasm log: [mcp-server] [] [nil] parse rule config failed: failed to parse tool config: json: cannot unmarshal array into Go struct field RestToolRequestTemplate.requestTemplate.security of type server.SecurityRequirement'
        fields: {name: 'json: cannot unmarshal array into Go struct field RestToolRequestTemplate.requestTemplate.security'}
  - id: reasons-others-byhand.higress-registry
    says: {en: 'the MCP registry in Higress cannot use Nacos', zh: 'Higress 的 MCP 注册中心无法使用 Nacos'}
    reason: '^.*failed to initial (?:nacos|naming) config client: (?!.{0,600}(?:refused|timeout|not connected))'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the MCP registry in Higress cannot use Nacos', zh: 'Higress 的 MCP 注册中心无法使用 Nacos'}
      cause: {en: 'The settings of the server of type nacos-mcp-registry are incomplete: serverAddr, namespace, username and password are read from there.', zh: 'nacos-mcp-registry 类型的服务配置不完整，其中应有 serverAddr、namespace、username 和 password。'}
      remedy: {en: 'In the ConfigMap higress-config, below mcpServer: servers: config:, write serverAddr as nacos.example:8848 and the namespace by its id.', zh: '在 ConfigMap higress-config 的 mcpServer: servers: config: 下，serverAddr 写作 nacos.example:8848，namespace 填 ID。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'failed to initialize NacosMcpRegistry: failed to initial naming config client: [client.SetServerConfig] configs is empty'
      - line: 'failed to initial nacos config client: EOF'
    refuses:
      - 'failed to initial nacos config client: dial tcp: connection refused'
      - 'failed to initial nacos config client: dial tcp: i/o timeout'
      - 'failed to initial nacos config client: client not connected, current status:STARTING'
  - id: reasons-others-gateway.apisix-dict
    says: {en: 'APISIX has no memory for the list of Nacos', zh: 'APISIX 没有为 Nacos 列表分配共享内存'}
    reason: '^.*nacos shared dict not available'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'APISIX has no memory for the list of Nacos', zh: 'APISIX 没有为 Nacos 列表分配共享内存'}
      cause: {en: 'Its nginx.conf was not made by this version of APISIX, or was changed by hand.', zh: 'nginx.conf 不是由当前版本的 APISIX 生成的，或被手动修改过。'}
      remedy: {en: 'Make it again: apisix init, then apisix restart. In your own nginx.conf add lua_shared_dict nacos 64m; to the http block.', zh: '执行 apisix init 重新生成，再执行 apisix restart。自行维护的 nginx.conf 需在 http 块中加入 lua_shared_dict nacos 64m;'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 46#46: *3 [lua] init.lua:120: nacos shared dict not available, context: ngx.timer'
  - id: reasons-others-gateway.apisix-host
    says: {en: 'APISIX cannot read an address of a server', zh: 'APISIX 无法解析服务端地址'}
    reason: '^.*(?:nacos host at index \d{1,3} is invalid|failed to parse server addr: )'
    trouble:
      severity: warning
      title: {en: 'APISIX cannot read an address of a server', zh: 'APISIX 无法解析服务端地址'}
      cause: {en: 'An entry below discovery.nacos.host is not in the form http://server.example:8080, or the password in it has a character such as @ or #.', zh: 'discovery.nacos.host 中的条目不是 http://server.example:8080 形式，或其中的密码含有 @、# 等字符。'}
      remedy: {en: 'Write "http://USER:***@10.0.0.2:8848", with a password of letters and digits, then apisix reload.', zh: '写作 "http://用户:***@10.0.0.2:8848"，密码使用字母和数字，然后执行 apisix reload。'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[warn] 46#46: *3 [lua] client.lua:80: nacos host at index 2 is invalid, skip'
      - line: 'failed to parse server addr: 10.0.0.2 err: nil'
  - id: reasons-others-gateway.apisix-etcd
    says: {en: 'APISIX does not reach etcd, where its routes are', zh: 'APISIX 无法连接保存路由的 etcd'}
    reason: '^.*(?:no healthy etcd endpoint available|failed to fetch data from etcd: )'
    trouble:
      severity: critical
      title: {en: 'APISIX cannot reach etcd, where its routes are', zh: 'APISIX 无法连接保存路由的 etcd'}
      cause: {en: 'Nacos is not the cause. etcd is down, or deployment.etcd.host names the wrong address; in a container 127.0.0.1 is the container itself.', zh: '与 Nacos 无关。etcd 未运行，或 deployment.etcd.host 地址错误；在容器中 127.0.0.1 指容器自身。'}
      remedy: {en: 'Try it from the host of APISIX: curl http://ETCD:2379/version. Then correct config.yaml and restart APISIX.', zh: '在 APISIX 所在主机测试 curl http://ETCD:2379/version，修正 config.yaml 后重启 APISIX。'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[lua] config_etcd.lua:300: no healthy etcd endpoint available, next retry after 2s'
      - line: '[error] 46#46: *3 [lua] config_etcd.lua:650: failed to fetch data from etcd: EOF, etcd key: /apisix/routes'
  - id: reasons-others-gateway.apisix-all-tried
    says: {en: 'all instances of a service failed behind APISIX', zh: 'APISIX 后端的所有实例都请求失败'}
    reason: '^.*(?:failed to find valid upstream server, all upstream servers tried|proxy retry timeout, retry count: )'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'all instances of a service failed behind APISIX', zh: 'APISIX 后端的所有实例都请求失败'}
      cause: {en: 'Each one refused the connection or did not answer. Often the addresses in Nacos are valid only inside another network, e.g. 172.17.0.x of Docker.', zh: '每个实例都拒绝连接或没有响应。常见原因是 Nacos 中的地址只在其他网络内有效，例如 Docker 的 172.17.0.x。'}
      remedy: {en: 'The lines above name each address. Try one from the host of APISIX: curl -i http://ADDRESS/', zh: '上方几行列出了每个地址，在 APISIX 所在主机测试 curl -i http://地址/'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[lua] init.lua:600: failed to pick server: failed to find valid upstream server, all upstream servers tried, client: 10.0.0.9'
      - line: '[lua] balancer.lua:370: proxy retry timeout, retry count: 1, deadline: 1767600000'
  - id: reasons-others-gateway.apisix-waiting
    says: {en: 'APISIX waits for its first list from Nacos', zh: 'APISIX 正在等待首次从 Nacos 获取列表'}
    reason: '^.*init\.lua:\d{1,5}: nodes\(\): wait init'
    trouble:
      severity: notice
      topics: [nacos]
      title: {en: 'APISIX waits for its first list from Nacos', zh: 'APISIX 正在等待首次从 Nacos 获取列表'}
      cause: {en: 'That is normal for some seconds after its start. If it lasts, Nacos is not reached or answers slowly.', zh: '启动后几秒内属正常。若持续出现，说明无法访问 Nacos 或响应很慢。'}
      remedy: {en: 'If this continues, look for "get_url" or "nacos login fail" in the error log, and try curl -i http://HOST:8848/nacos/ from the host of APISIX.', zh: '若持续出现，在错误日志中查找 get_url 或 nacos login fail，并在 APISIX 所在主机测试 curl -i http://HOST:8848/nacos/'}
      see: https://github.com/apache/apisix/issues/9527
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '2026/01/05 17:40:57 [warn] 132#132: *764954 [lua] init.lua:354: nodes(): wait init, client: 10.0.0.9, server: _'
  - id: reasons-others-gateway.apisix-config
    says: {en: 'the settings for Nacos in the config.yaml of APISIX are not valid', zh: 'APISIX 的 config.yaml 中 Nacos 配置无效'}
    reason: '^.*(?:property \"(?<name>host|prefix|discovery|nacos)\" (?:validation failed|is required))'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the settings for Nacos in the config.yaml of APISIX are not valid', zh: 'APISIX 的 config.yaml 中 Nacos 配置无效'}
      cause: {en: '"host" has to be a list, each entry on its own line after "- ", and the prefix begins and ends with a slash.', zh: 'host 必须是列表，每项单独一行并以 “- ” 开头；prefix 以斜杠开头和结尾。'}
      remedy: {en: 'Write below discovery: nacos: host: the line - "http://10.0.0.2:8848". Then apisix test.', zh: '在 discovery: nacos: host: 下写一行 - "http://10.0.0.2:8848"，然后执行 apisix test 检查。'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: 'invalid discovery nacos configuration: property "host" validation failed: wrong type: expected array, got string'
        fields: {name: 'host'}
      - line: 'property "host" is required'
        fields: {name: 'host'}
      - line: 'property "prefix" validation failed: failed to match pattern'
        fields: {name: 'prefix'}
      - line: 'property "nacos" validation failed: wrong type'
        fields: {name: 'nacos'}
      - line: 'property "discovery" validation failed: wrong type'
        fields: {name: 'discovery'}
  - id: reasons-others-gateway.higress-secret
    says: {en: 'Higress does not find the login for Nacos', zh: 'Higress 找不到访问 Nacos 的登录信息'}
    reason: '^.*get auth secret (?<name>[\w.-]{1,100}) in namespace (?<namespace>[\w.-]{1,100}) error:'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'Higress does not find the secret {name} with the login for Nacos', zh: 'Higress 找不到保存 Nacos 登录信息的 Secret {name}'}
      cause: {en: 'The service source names a Secret that does not exist in the namespace {namespace}.', zh: '服务来源引用的 Secret 在命名空间 {namespace} 中不存在。'}
      remedy: {en: 'Run: kubectl -n {namespace} create secret generic {name} --from-literal=nacosUsername=USER --from-literal=nacosPassword=***', zh: '执行 kubectl -n {namespace} create secret generic {name} --from-literal=nacosUsername=用户 --from-literal=nacosPassword=***'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'get auth secret nacos-auth in namespace higress-system error:secrets "nacos-auth" not found'
        fields: {name: 'nacos-auth', namespace: 'higress-system'}
  - id: reasons-others-gateway.higress-type
    says: {en: 'the kind of a service source in Higress does not fit', zh: 'Higress 服务来源的类型不正确'}
    reason: '^.*(?:unsupported registry type:(?<name>\S{1,40})|can not create mcpWatcher for nacos 2\.x type)'
    trouble:
      severity: critical
      title: {en: 'the kind of a service source in Higress does not fit', zh: 'Higress 服务来源的类型不正确'}
      cause: {en: 'For Nacos the types are nacos, nacos2 and nacos3. MCP servers are only read from a source of type nacos3.', zh: 'Nacos 的类型为 nacos、nacos2 和 nacos3。只有 nacos3 类型的来源才能读取 MCP 服务。'}
      remedy: {en: 'Correct "type" in the McpBridge: kubectl -n higress-system edit mcpbridge default', zh: '修正 McpBridge 中的 type：kubectl -n higress-system edit mcpbridge default'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'unsupported registry type:nacos4'
        fields: {name: 'nacos4'}
      - line: 'can not create mcpWatcher for nacos 2.x type, required nacos 3.x'
  - id: reasons-others-gateway.higress-ready
    says: {en: 'Higress could not read its service sources in time', zh: 'Higress 未能及时读取服务来源'}
    reason: '^.*(?:ReoncileRegistries failed, waiting for ready timeout|ReconcileRegistries failed, Init Watchers failed)'
    trouble:
      severity: warning
      title: {en: 'Higress could not read its service sources in time', zh: 'Higress 未能及时读取服务来源'}
      cause: {en: 'One source does not answer, and then the others are late, too. Usually Nacos is not reached at port 8848 or 9848, or the login is wrong.', zh: '某个来源没有响应会拖慢其他来源。通常是无法访问 Nacos 的 8848 或 9848 端口，或登录信息错误。'}
      remedy: {en: 'The lines above name the source. Try it from the controller: kubectl -n higress-system exec deploy/higress-controller -- curl -i http://HOST:8848/nacos/. Remove sources that are not in use.', zh: '上方几行指出了来源。在控制器中测试：kubectl -n higress-system exec deploy/higress-controller -- curl -i http://HOST:8848/nacos/，并删除不用的来源。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'ReconcileRegistries failed, err:ReoncileRegistries failed, waiting for ready timeout'
      - line: 'ReconcileRegistries failed, Init Watchers failed'
  - id: reasons-others-gateway.higress-subscribe
    says: {en: 'Higress has no instances of a service from Nacos', zh: 'Higress 没有从 Nacos 得到某个服务的实例'}
    reason: '^.*(?:subscribe (?:failed, err|service error):.{1,600}?(?:service(?:Name)?:)|empty endpoints will not be pushed, host:)(?<name>[\w.@:/-]{1,200})'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Higress has no instances of {name} from Nacos', zh: 'Higress 没有从 Nacos 得到 {name} 的实例'}
      cause: {en: 'The service is empty in Nacos, or the watch could not be set up. Higress then keeps what it knew.', zh: 'Nacos 中该服务没有实例，或订阅失败。Higress 会保留之前的数据。'}
      remedy: {en: 'Check the service in the console. In the McpBridge nacosGroups has to list its group, and nacosNamespaceId the id of its namespace.', zh: '在控制台查看该服务。McpBridge 的 nacosGroups 要包含其分组，nacosNamespaceId 填命名空间 ID。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'subscribe failed, err:EOF, group:DEFAULT_GROUP, service:orders'
        fields: {name: 'orders'}
      - line: 'subscribe service error:EOF, groupName:DEFAULT_GROUP, serviceName:orders'
        fields: {name: 'orders'}
      - line: 'empty endpoints will not be pushed, host:orders.DEFAULT-GROUP.public.nacos'
        fields: {name: 'orders.DEFAULT-GROUP.public.nacos'}
  - id: reasons-others-gateway.higress-address
    says: {en: 'Higress got no list of Nacos servers from the address server', zh: 'Higress 没有从地址服务器获取到 Nacos 节点列表'}
    reason: '^.*get nacos address failed, (?:err|statusCode):'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Higress got no list of Nacos servers from the address server', zh: 'Higress 没有从地址服务器获取到 Nacos 节点列表'}
      cause: {en: '"nacosAddressServer" is set in the service source, and that page is not there or answers with an error.', zh: '服务来源设置了 nacosAddressServer，而该地址不可用或返回错误。'}
      remedy: {en: 'Without an address server remove nacosAddressServer and set domain and port of Nacos itself.', zh: '没有地址服务器时，删除 nacosAddressServer，直接填写 Nacos 的 domain 和 port。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'get nacos address failed, statusCode:404'
      - line: 'get nacos address failed, err:EOF, url:http://10.0.0.2:8080/nacos/serverlist'
  - id: reasons-others-gateway.shenyu-port
    says: {en: 'an application waits for its own port before it registers at ShenYu', zh: '应用在注册到 ShenYu 前等待自身端口可用'}
    reason: '^.*host:(?<ip>[\w.:-]{3,80}), port:(?<port>\d{1,5}) connection failed, will retry'
    trouble:
      severity: warning
      title: {en: 'an application cannot register at ShenYu: its own port {port} at {ip} does not answer', zh: '应用无法注册到 ShenYu：自身的 {ip}:{port} 没有响应'}
      cause: {en: 'Before it registers, the ShenYu client tries the address that it will register. That address has a port on which the application does not listen, or belongs to the wrong network card.', zh: 'ShenYu 客户端注册前会先测试将要上报的地址。该端口与应用实际监听的不同，或地址来自错误的网卡。'}
      remedy: {en: 'Set shenyu.client.http.props.port (for Dubbo and gRPC that of their protocol) to the port of the application, and props.host to an address that the gateway reaches. Nacos itself is fine.', zh: '把 shenyu.client.http.props.port（Dubbo、gRPC 为其协议端口）设为应用实际端口，props.host 设为网关能访问的地址。Nacos 本身没有问题。'}
      see: https://github.com/apache/shenyu/issues/3512
    source: {class: 'ShenYu', versions: 'all'}
    samples:
      - line: 'c.d.s.ShenyuClientURIExecutorSubscriber : host:192.168.56.1, port:20888 connection failed, will retry'
        fields: {ip: '192.168.56.1', port: '20888'}
  - id: reasons-others-gateway.shenyu-setting
    says: {en: 'a setting that ShenYu needs is missing', zh: '缺少 ShenYu 所需的配置'}
    reason: '^.*(?:The configuration (?<name>shenyu\.discovery\.\w{2,20}) in xml/yml cannot be null|please config \$\{(?<key>shenyu\.client\.[\w.]{4,60})\} in xml/yml)'
    trouble:
      severity: critical
      title: {en: 'a setting that ShenYu needs is missing in application.yml', zh: 'application.yml 中缺少 ShenYu 所需的配置'}
      cause: {en: 'The line names it: the setting is empty or has the wrong indent.', zh: '该行给出了配置名：其值为空或缩进错误。'}
      remedy: {en: 'Set what the line names. With Nacos: shenyu.discovery.type: nacos and shenyu.discovery.serverList: nacos.example:8848.', zh: '设置该行指出的配置。使用 Nacos 时为 shenyu.discovery.type: nacos 和 shenyu.discovery.serverList: nacos.example:8848。'}
    source: {class: 'ShenYu', versions: 'all'}
    samples:
      - line: 'org.apache.shenyu.common.exception.ShenyuException: The configuration shenyu.discovery.serverList in xml/yml cannot be null'
        fields: {name: 'shenyu.discovery.serverList'}
      - line: 'ShenyuException: can not find port automatically ! please config ${shenyu.client.http.props.port} in xml/yml !'
        fields: {key: 'shenyu.client.http.props.port'}
  - id: reasons-others-gateway.shenyu-sync
    before: [reasons-others-gateway.shenyu-login]
    says: {en: 'the bean nacosConfigService could not be created, and the line does not say why', zh: '无法创建 nacosConfigService，该行没有说明原因'}
    reason: '^.*Factory method ''nacosConfigService'' threw exception with message: null'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'the bean nacosConfigService could not be created, and the line does not say why', zh: '无法创建 nacosConfigService，该行没有说明原因'}
      cause: {en: 'The address of Nacos is missing, or nacos-client has a version that does not fit. ShenYu 2.7.0.2 also fails here when shenyu.sync.nacos is set.', zh: '缺少 Nacos 地址，或 nacos-client 版本不匹配。ShenYu 2.7.0.2 配置了 shenyu.sync.nacos 时也会在这里失败。'}
      remedy: {en: 'Read the last "Caused by". With ShenYu 2.7.0.2 take a newer version, or sync over websocket until then: shenyu.sync.websocket.urls: ws://ADMIN:9095/websocket', zh: '请看最后一个 Caused by。若是 ShenYu 2.7.0.2，请升级，或暂用 websocket 同步：shenyu.sync.websocket.urls: ws://ADMIN:9095/websocket'}
      see: https://github.com/apache/shenyu/issues/6123
    source: {class: 'ShenYu', versions: '2.7.0.2, 2.7.0.3'}
    samples:
      - line: 'Failed to instantiate [com.alibaba.nacos.api.config.ConfigService]: Factory method ''nacosConfigService'' threw exception with message: null'
  - id: reasons-others-gateway.shenyu-no-url
    says: {en: 'ShenYu has no address to which it can pass the request', zh: 'ShenYu 没有可转发的后端地址'}
    reason: '^.*Can not find url, please check your configuration'
    trouble:
      severity: warning
      title: {en: 'ShenYu has no address to which it can pass the request', zh: 'ShenYu 没有可转发的后端地址'}
      cause: {en: 'The application did not register, its instance is down, or the selector names another one.', zh: '应用没有注册、实例已下线，或选择器配置了其他服务。'}
      remedy: {en: 'Check the selector in ShenYu-Admin (Plugin, Proxy, Divide): an address with status "open" has to be there. Restart the application to register it again.', zh: '在 ShenYu-Admin 中查看选择器（插件列表、代理、Divide），其中必须有状态为开启的地址。重启应用可重新注册。'}
    source: {class: 'ShenYu', versions: 'all'}
    samples:
      - line: '{"code":-106,"message":"Can not find url, please check your configuration!","data":null}'
  - id: reasons-others-gateway.shenyu-rule
    says: {en: 'ShenYu has no rule for this path', zh: 'ShenYu 没有匹配该路径的规则'}
    reason: '^.*(?:\"message\":\"Rule not found!|can not match rule data|Can not find rule, please check)'
    trouble:
      severity: warning
      title: {en: 'ShenYu has no rule for this path', zh: 'ShenYu 没有匹配该路径的规则'}
      cause: {en: 'The selector matches, but none of its rules does. The application registers rules only for methods with @ShenyuSpringMvcClient or the like.', zh: '选择器匹配，但没有规则匹配。应用只为带有 @ShenyuSpringMvcClient 等注解的方法注册规则。'}
      remedy: {en: 'Add the annotation to the method or the class and start the application again, or add a rule for the path in ShenYu-Admin.', zh: '为方法或类加上注解后重启应用，或在 ShenYu-Admin 中为该路径添加规则。'}
    source: {class: 'ShenYu', versions: 'all'}
    samples:
      - line: '{"code":-102,"message":"Rule not found!","data":null}'
      - line: 'can not match rule data: divide'
      - line: '{"code":-108,"message":"Can not find rule, please check your configuration!"}'
  - id: reasons-others-gateway.shenyu-login
    says: {en: 'an application cannot log in to ShenYu-Admin', zh: '应用无法登录 ShenYu-Admin'}
    reason: '^.*(?:Login admin url :?(?<peer>\S{4,150}) is fail|get token from server : \[(?<address>[^\]]{4,150})\] error)(?!.{0,300}(?:refused|timed out|Unknown))'
    trouble:
      severity: warning
      wraps: true
      title: {en: 'an application cannot log in to ShenYu-Admin', zh: '应用无法登录 ShenYu-Admin'}
      cause: {en: 'Username or password in its settings is wrong, or the address is not that of ShenYu-Admin.', zh: '配置的用户名或密码错误，或地址不是 ShenYu-Admin。'}
      remedy: {en: 'Set shenyu.register.props.username and password to a login that works in the web page of ShenYu-Admin (port 9095).', zh: '设置 shenyu.register.props.username 和 shenyu.register.props.password，值为能登录 ShenYu-Admin 页面（9095 端口）的账号。'}
    source: {class: 'ShenYu', versions: 'all'}
    samples:
      - line: 'Login admin url :http://10.0.0.5:9095 is fail, will retry. cause: wrong password '
        fields: {peer: 'http://10.0.0.5:9095'}
      - line: 'get token from server : [http://10.0.0.5:9095] error'
        fields: {address: 'http://10.0.0.5:9095'}
    refuses:
      - 'Login admin url :http://10.0.0.5:9095 is fail, will retry. cause: Connection refused'
      - 'Login admin url :http://10.0.0.5:9095 is fail, will retry. cause: connect timed out'
      - 'Login admin url :http://admin:9095 is fail, will retry. cause: UnknownHostException'
  - id: reasons-others-gateway.kong-dns
    says: {en: 'Kong cannot resolve the name of a service', zh: 'Kong 无法解析服务名'}
    reason: '^.*(?:failed the initial dns/balancer resolve for ''(?<name>[^'']{1,200})''|\"message\":\"name resolution failed\")'
    trouble:
      severity: warning
      title: {en: 'Kong cannot resolve the name of a service', zh: 'Kong 无法解析服务名'}
      cause: {en: 'Kong does not read Nacos by itself: it asks the DNS for the host of the service, and a plain service name of Nacos is not known there.', zh: 'Kong 本身不读取 Nacos，而是通过 DNS 解析服务的 host，DNS 中没有 Nacos 的服务名。'}
      remedy: {en: 'Put the addresses into an upstream of Kong, or use a DNS that answers from Nacos and name it in dns_resolver of kong.conf.', zh: '把地址写入 Kong 的 upstream，或使用能查询 Nacos 的 DNS，并在 kong.conf 的 dns_resolver 中指定。'}
    source: {class: 'Kong', versions: 'all'}
    samples:
      - line: '[lua] balancer.lua:1000: failed the initial dns/balancer resolve for ''orders'' with: dns server error: 3 name error'
        fields: {name: 'orders'}
      - line: '{"message":"name resolution failed"}'
  - id: reasons-others-gateway.kong-invalid
    says: {en: 'the service behind Kong did not answer properly', zh: 'Kong 后端的服务没有正常响应'}
    reason: '^.*(?:An invalid response was received from the upstream server|The upstream server is timing out)'
    trouble:
      severity: warning
      title: {en: 'the service behind Kong did not answer properly', zh: 'Kong 后端的服务没有正常响应'}
      cause: {en: 'It is not reachable from Kong, speaks another protocol than the service of Kong says, or is too slow.', zh: 'Kong 无法访问该服务、协议与 Kong 中的配置不同，或响应过慢。'}
      remedy: {en: 'The error log of Kong names the address (connect() failed ...). Try it from the host of Kong, and compare "protocol" of the service: http, https or grpc.', zh: 'Kong 的错误日志中有具体地址（connect() failed ...）。在 Kong 所在主机测试该地址，并核对服务的 protocol：http、https 或 grpc。'}
    source: {class: 'Kong', versions: 'all'}
    samples:
      - line: '{"message":"An invalid response was received from the upstream server"}'
      - line: '{"message":"The upstream server is timing out"}'
  - id: reasons-others-gateway.traefik-port
    says: {en: 'Traefik does not know how to reach a container', zh: 'Traefik 不知道如何访问容器'}
    reason: '^.*(?:service \"(?<name>[\w.@-]{1,100})\" error: port is missing|unable to find the IP address for the container)'
    trouble:
      severity: critical
      title: {en: 'Traefik does not know how to reach a container', zh: 'Traefik 不知道如何访问容器'}
      cause: {en: 'The container opens several ports or none, or is in another Docker network than Traefik.', zh: '容器开放了多个端口或没有端口，或与 Traefik 不在同一 Docker 网络。'}
      remedy: {en: 'Add the label traefik.http.services.nacos.loadbalancer.server.port=8848 (console of 3.x: 8080), and put both containers into one network.', zh: '添加标签 traefik.http.services.nacos.loadbalancer.server.port=8848（3.x 控制台为 8080），并让两个容器处于同一网络。'}
    source: {class: 'Traefik', versions: 'all'}
    samples:
      - line: 'unable to find the IP address for the container "/nacos": the server is ignored'
      - line: 'service "nacos" error: port is missing'
        fields: {name: 'nacos'}
  - id: reasons-others-gateway.traefik-missing
    says: {en: 'a route of Traefik names something that does not exist', zh: 'Traefik 的路由引用了不存在的对象'}
    reason: '^.*(?:the service \\{0,2}\"(?<name>[\w.@-]{1,100})\\{0,2}\" does not exist|EntryPoint doesn''t exist)'
    trouble:
      severity: critical
      title: {en: 'a route of Traefik names something that does not exist', zh: 'Traefik 的路由引用了不存在的对象'}
      cause: {en: 'The name differs, or the part after "@" (docker, file, kubernetescrd) is missing.', zh: '名称不一致，或缺少 @ 后的来源（docker、file、kubernetescrd）。'}
      remedy: {en: 'Open the dashboard of Traefik and copy the full name, e.g. nacos@docker. Entry points are in the static settings: entryPoints.web.address=:80', zh: '在 Traefik 控制台复制完整名称，例如 nacos@docker。入口点在静态配置中定义：entryPoints.web.address=:80'}
    source: {class: 'Traefik', versions: 'all'}
    samples:
      - line: 'level=error msg="the service \"nacos@docker\" does not exist" entryPointName=web routerName=nacos@file'
        fields: {name: 'nacos@docker'}
      - line: 'level=error msg="EntryPoint doesn''t exist" entryPointName=web2 routerName=nacos@docker'
  - id: reasons-others-gateway.nginx-header
    says: {en: 'nginx sends plain HTTP to a port that speaks something else', zh: 'nginx 把普通 HTTP 请求发到了使用其他协议的端口'}
    reason: '^.*upstream sent (?:no valid HTTP/1\.0 header|invalid header|frame (?:with|for) )'
    trouble:
      severity: warning
      title: {en: 'nginx sends plain HTTP to a port that speaks something else', zh: 'nginx 把普通 HTTP 请求发到了使用其他协议的端口'}
      cause: {en: 'proxy_pass leads to port 9848, where Nacos expects gRPC, or the server wants https.', zh: 'proxy_pass 指向了需要 gRPC 的 9848 端口，或后端要求 https。'}
      remedy: {en: 'Forward 9848 as TCP in a "stream" block, and only 8848 with proxy_pass in "http".', zh: '9848 在 stream 块中以 TCP 转发，只有 8848 在 http 块中用 proxy_pass 转发。'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'upstream sent no valid HTTP/1.0 header while reading response header from upstream'
      - line: 'upstream sent invalid header while reading response header from upstream'
      - line: 'upstream sent frame with too long payload 4740180'
      - line: 'upstream sent frame for unknown stream 1'
  - id: reasons-others-gateway.nginx-big-header
    says: {en: 'the answer of the server has larger headers than nginx takes', zh: '后端响应头超过 nginx 的上限'}
    reason: '^.*upstream sent too big header'
    trouble:
      severity: warning
      title: {en: 'the answer of the server has larger headers than nginx accepts', zh: '后端响应头超过 nginx 的上限'}
      cause: {en: 'A long login token or many cookies.', zh: '登录令牌过长或 cookie 过多。'}
      remedy: {en: 'In the location of nginx set proxy_buffer_size 16k; and proxy_buffers 8 16k; then nginx -s reload', zh: '在 nginx 的 location 中设置 proxy_buffer_size 16k; 和 proxy_buffers 8 16k;，然后执行 nginx -s reload'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'upstream sent too big header while reading response header from upstream, client: 10.0.0.9'
  - id: reasons-others-gateway.nginx-resolver
    says: {en: 'nginx cannot resolve the name of the server behind it', zh: 'nginx 无法解析后端主机名'}
    reason: '^.*(?:no resolver defined to resolve (?<name>[\w.-]{1,200})|(?<address>[\w.-]{1,200}) could not be resolved \(\d{1,3}: )'
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'nginx cannot resolve the name of the server behind it', zh: 'nginx 无法解析后端主机名'}
      cause: {en: 'The address in proxy_pass contains a variable, so nginx asks a DNS at each request and needs to know which one.', zh: 'proxy_pass 的地址中含有变量，nginx 每次请求都会查询 DNS，因此需要指定 DNS。'}
      remedy: {en: 'Add to the server block: resolver 127.0.0.11 valid=10s; in Docker, in Kubernetes the address of kube-dns. There write full names: nacos.NAMESPACE.svc.cluster.local', zh: '在 server 块中加入 resolver 127.0.0.11 valid=10s;（Docker），Kubernetes 使用 kube-dns 的地址，并填写完整名称 nacos.命名空间.svc.cluster.local'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'no resolver defined to resolve nacos.example.com, client: 10.0.0.9'
        fields: {name: 'nacos.example.com'}
      - line: 'nacos could not be resolved (3: Host not found), client: 10.0.0.9'
        fields: {address: 's'}
  - id: reasons-others-gateway.nginx-directive
    says: {en: 'the configuration of nginx has a mistake, so it does not start', zh: 'nginx 配置有误，无法启动'}
    reason: '^.*nginx: \[emerg\] (?:unknown directive \"(?!stream|nacos)|unexpected \"|invalid number of arguments|unexpected end of file|\"\w{2,40}\" directive is (?:not allowed|duplicate))'
    trouble:
      severity: critical
      title: {en: 'the configuration of nginx has a mistake, so it does not start', zh: 'nginx 配置有误，无法启动'}
      cause: {en: 'The end of the line names file and line. Often a semicolon is missing one line above, or a brace.', zh: '该行末尾给出了文件和行号。常见原因是上一行缺少分号或大括号不匹配。'}
      remedy: {en: 'Correct it and test before the start: nginx -t', zh: '修正后先测试：nginx -t'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] unknown directive "proxy_pas" in /etc/nginx/conf.d/nacos.conf:12'
      - line: 'nginx: [emerg] unexpected "}" in /etc/nginx/conf.d/nacos.conf:15'
      - line: 'nginx: [emerg] invalid number of arguments in "proxy_pass" directive in /etc/nginx/conf.d/nacos.conf:12'
      - line: 'nginx: [emerg] unexpected end of file, expecting "}" in /etc/nginx/nginx.conf:80'
      - line: 'nginx: [emerg] "server" directive is not allowed here in /etc/nginx/conf.d/nacos.conf:1'
      - line: 'nginx: [emerg] "listen" directive is duplicate in /etc/nginx/nginx.conf:9'
    refuses:
      - 'nginx: [emerg] unknown directive "stream" in /etc/nginx/nginx.conf:9'
      - 'nginx: [emerg] unknown directive "nacos" in /etc/nginx/nginx.conf:9'
  - id: reasons-others-gateway.nginx-upstream-twice
    says: {en: 'nginx has two upstreams of the same name', zh: 'nginx 有两个同名的 upstream'}
    reason: '^.*duplicate upstream \"(?<name>[\w.-]{1,100})\" in'
    trouble:
      severity: critical
      title: {en: 'nginx has two upstreams called {name}', zh: 'nginx 有两个名为 {name} 的 upstream'}
      cause: {en: 'Two files define it, often an old copy in conf.d.', zh: '两个文件都定义了它，常见为 conf.d 中的旧副本。'}
      remedy: {en: 'Find both with grep -rn "upstream {name}" /etc/nginx, remove one, then nginx -t && nginx -s reload', zh: '用 grep -rn "upstream {name}" /etc/nginx 找到两处，删除一处后执行 nginx -t && nginx -s reload'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] duplicate upstream "nacos-cluster" in /etc/nginx/conf.d/nacos.conf:1'
        fields: {name: 'nacos-cluster'}
  - id: reasons-others-gateway.nginx-certificate
    says: {en: 'nginx has no certificate that it can use', zh: 'nginx 没有可用的证书'}
    reason: '^.*(?:cannot load certificate (?:key )?\"(?<name>[^\"]{1,200})\"|no \"ssl_certificate\" is defined)'
    trouble:
      severity: critical
      title: {en: 'nginx has no certificate that it can use', zh: 'nginx 没有可用的证书'}
      cause: {en: 'The file is missing, the key does not belong to the certificate, or the server listens with "ssl" and names none.', zh: '文件不存在、私钥与证书不匹配，或监听启用了 ssl 却没有指定证书。'}
      remedy: {en: 'Set ssl_certificate and ssl_certificate_key to existing files; the first begins with BEGIN CERTIFICATE, the second with BEGIN PRIVATE KEY. Then nginx -t', zh: '把 ssl_certificate 和 ssl_certificate_key 设为存在的文件，前者以 BEGIN CERTIFICATE 开头，后者以 BEGIN PRIVATE KEY 开头，然后执行 nginx -t'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: 'nginx: [emerg] cannot load certificate "/etc/nginx/nacos.crt": BIO_new_file() failed'
        fields: {name: '/etc/nginx/nacos.crt'}
      - line: 'nginx: [emerg] cannot load certificate key "/etc/nginx/nacos.key": PEM_read_bio_PrivateKey() failed'
        fields: {name: '/etc/nginx/nacos.key'}
      - line: 'nginx: [emerg] no "ssl_certificate" is defined for the "listen ... ssl" directive in /etc/nginx/nginx.conf:9'
  - id: reasons-others-gateway.nginx-files
    says: {en: 'nginx looks for a file in place of asking Nacos', zh: 'nginx 在本地查找文件，而没有转发给 Nacos'}
    reason: '^.*open\(\) \"[^\"]{1,200}/(?:nacos|v3/console)\b[^\"]{0,300}\" failed \(2: '
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'nginx looks for a file in place of asking Nacos', zh: 'nginx 在本地查找文件，而没有转发给 Nacos'}
      cause: {en: 'No "location" with proxy_pass fits the path, or another one that serves files comes first.', zh: '没有匹配该路径的 proxy_pass 规则，或被提供静态文件的 location 抢先匹配。'}
      remedy: {en: 'Add to the server block: location ^~ /nacos/ with proxy_pass http://nacos.example:8848; without a path after the port. Then nginx -t && nginx -s reload', zh: '在 server 块中加入 location ^~ /nacos/，其中写 proxy_pass http://nacos.example:8848;（端口后不要带路径），然后执行 nginx -t && nginx -s reload'}
    source: {class: 'nginx', versions: 'all'}
    samples:
      - line: '2026/01/05 10:00:00 [error] 7#7: *1 open() "/usr/share/nginx/html/nacos/v1/cs/configs" failed (2: No such file or directory), client: 10.0.0.9'
      - line: 'open() "/usr/share/nginx/html/v3/console/health" failed (2: No such file or directory)'
      - line: 'open() "/usr/share/nginx/html/nacos" failed (2: No such file or directory)'
  - id: reasons-others-gateway.go-404
    says: {en: 'a gateway or a Go program answered, and it does not know this path', zh: '应答的是网关或 Go 程序，它没有该路径'}
    reason: '^.*404 page not found'
    trouble:
      severity: warning
      title: {en: 'a gateway or a Go program answered, and it does not know this path', zh: '应答的是网关或 Go 程序，它没有该路径'}
      cause: {en: 'This answer is not from Nacos. Traefik sends it when no rule matches the host name or the path.', zh: 'Nacos 不会返回这句话。Traefik 在域名或路径没有匹配规则时会返回它。'}
      remedy: {en: 'Compare the host name and the path of the request with the rule, in Traefik Host(`...`) and PathPrefix(`/nacos`).', zh: '将请求的域名和路径与规则核对，Traefik 为 Host(`...`) 和 PathPrefix(`/nacos`)。'}
    source: {class: 'Traefik, Go', versions: 'all'}
    samples:
      - line: '404 page not found'
      - line: 'err: code: 404 msg: 404 page not found'
  - id: reasons-others-gateway.haproxy-down
    says: {en: 'HAProxy takes a server behind it for dead', zh: 'HAProxy 认为某个后端不可用'}
    reason: '^.*Server (?<name>[\w.-]{1,60}/[\w.-]{1,60}) is DOWN, reason: (?<state>Layer[467] [\w ]{3,40})'
    trouble:
      severity: warning
      title: {en: 'HAProxy considers the server {name} dead: {state}', zh: 'HAProxy 认为后端 {name} 不可用：{state}'}
      cause: {en: '"Layer4": the port is not reached. "Layer7": it answered, but not as the check wants.', zh: 'Layer4 表示端口无法连接；Layer7 表示有响应但不符合检查要求。'}
      remedy: {en: 'Try the address on the host of HAProxy. {on <3}Check Nacos with "option httpchk GET {path:readiness}".{/} {on >=3}Check Nacos with "option httpchk GET {path:console-readiness}" and "check port 8080". Without a console, ask {path:readiness} and add "http-check expect string ok", because its status is always 200.{/} For port 9848 use a plain "check".', zh: '在 HAProxy 所在主机测试该地址。{on <3}检查 Nacos 使用 option httpchk GET {path:readiness}。{/}{on >=3}检查 Nacos 使用 option httpchk GET {path:console-readiness} 和 check port 8080。没有控制台时请访问 {path:readiness} 并加上 http-check expect string ok，因为它的状态码总是 200。{/}9848 端口只用 check。'}
    source: {class: 'HAProxy', versions: 'all'}
    samples:
      - line: '[WARNING] 005/100000 (7) : Server nacos/nacos1 is DOWN, reason: Layer4 connection problem, info: "Connection refused", check duration: 0ms.'
        fields: {name: 'nacos/nacos1', state: 'Layer4 connection problem'}
  - id: reasons-others-gateway.lua-module
    says: {en: 'a Lua library that the gateway needs is not installed', zh: '网关缺少所需的 Lua 库'}
    reason: '^.*module ''(?<name>[\w.-]{2,100})'' not found: ?(?:No LuaRocks module|$)'
    trouble:
      severity: critical
      title: {en: 'the gateway does not find the Lua library {name}', zh: '网关找不到 Lua 库 {name}'}
      cause: {en: 'It is not installed, or is outside of lua_package_path.', zh: '没有安装，或不在 lua_package_path 中。'}
      remedy: {en: 'Install it with opm get or luarocks install, or copy the file below /usr/local/openresty/site/lualib/. Then reload the gateway.', zh: '用 opm get 或 luarocks install 安装，或把文件复制到 /usr/local/openresty/site/lualib/ 下，然后重新加载网关。'}
    source: {class: 'OpenResty, APISIX, Kong', versions: 'all'}
    samples:
      - line: 'init_by_lua error: init_by_lua:2: module ''resty.nacos'' not found:No LuaRocks module found for resty.nacos'
        fields: {name: 'resty.nacos'}
      - line: 'module ''resty.http'' not found:'
        fields: {name: 'resty.http'}
  - id: reasons-others-gateway.higress-wasm
    says: {en: 'a plugin of Higress does not run, so requests end with an error', zh: 'Higress 插件没有正常运行，请求因此失败'}
    reason: '^.*(?:\bwasm_fail_stream\b|Plugin configured to fail closed|Wasm remote code cannot be fetched|Failed to load Wasm module)'
    trouble:
      severity: critical
      title: {en: 'a plugin of Higress does not run, so requests end with an error', zh: 'Higress 插件没有正常运行，请求因此失败'}
      cause: {en: 'The file of the plugin could not be loaded, or the plugin crashed. Nacos is not the cause.', zh: '插件文件无法加载，或插件运行时崩溃，与 Nacos 无关。'}
      remedy: {en: 'Look for "wasm" in the log of higress-gateway: kubectl -n higress-system logs deploy/higress-gateway | grep -i wasm. Check that its pods reach the address of the plugin (url in the WasmPlugin), or switch the plugin off.', zh: '在 higress-gateway 日志中查找 wasm：kubectl -n higress-system logs deploy/higress-gateway | grep -i wasm。确认 Pod 能访问 WasmPlugin 中的 url，或先停用该插件。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"500","response_code_details":"wasm_fail_stream"}'
      - line: 'warning envoy wasm Plugin configured to fail closed _my_plugin_'
      - line: 'error envoy wasm Wasm remote code cannot be fetched'
      - line: 'error envoy wasm Failed to load Wasm module due to a missing import'
  - id: reasons-others-gateway.higress-mcp-call
    says: {en: 'the service behind an MCP tool answered with an error', zh: 'MCP 工具后端的服务返回错误'}
    reason: '^.*\bcall failed, status: ?(?<status>[45]\d\d)'
    trouble:
      severity: warning
      title: {en: 'the service behind an MCP tool answered with {status}', zh: 'MCP 工具后端的服务返回 {status}'}
      cause: {en: 'Higress found the tool and called the service. 503: no instance of it is healthy at this moment. 404: the path in the tool is wrong.', zh: 'Higress 找到了工具并调用了后端服务。503 表示此刻没有健康实例；404 表示工具中的路径错误。'}
      remedy: {en: 'Check the service in the console of Nacos, and call its address by hand with the path that is in the tool.', zh: '在 Nacos 控制台查看该服务，并用工具中的路径手动请求其地址。'}
      see: https://github.com/alibaba/nacos/issues/15461
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'call failed, status:503, response:'
        fields: {status: '503'}
      - line: 'call failed, status: 404, response: upstream unavailable'
        fields: {status: '404'}
  - id: reasons-others-gateway.higress-mcp-list
    says: {en: 'Higress got no list of MCP servers from Nacos', zh: 'Higress 没有从 Nacos 得到 MCP 服务列表'}
    reason: '^.*List mcp server configs for page size \d{1,5}, page number \d{1,5} (?:null|error)(?!.{0,500}(?:not connected|refused|timeout))'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Higress got no list of MCP servers from Nacos', zh: 'Higress 没有从 Nacos 得到 MCP 服务列表'}
      cause: {en: 'The login of the service source may not read the namespace in which the MCP servers are, or port 9848 of Nacos does not answer.', zh: '服务来源的用户没有 MCP 服务所在命名空间的读取权限，或 Nacos 的 9848 端口没有响应。'}
      remedy: {en: 'Try it with the login of an administrator. From the controller: nc -vz HOST 9848 (main port + 1000). The source needs the type Nacos 3.x and the id of the namespace.', zh: '先用管理员账号测试，并在控制器中执行 nc -vz HOST 9848（主端口 + 1000）。服务来源类型应为 Nacos 3.x，命名空间填 ID。'}
      see: https://github.com/higress-group/higress/issues/2436
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'error	McpServer	List mcp server configs for page size 1, page number 50 null %!v(MISSING)'
      - line: 'List mcp server configs for page size 1, page number 50 error EOF'
    refuses:
      - 'List mcp server configs for page size 1, page number 50 error client not connected, current status:STARTING'
      - 'List mcp server configs for page size 1, page number 50 error connection refused'
      - 'List mcp server configs for page size 1, page number 50 error i/o timeout'
  - id: reasons-others.apisix-discovery
    says: {en: 'APISIX does not know where Nacos is', zh: 'APISIX 没有启用 Nacos 服务发现'}
    reason: '^.*discovery nacos is uninitialized'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'APISIX does not know where Nacos is', zh: 'APISIX 没有启用 Nacos 服务发现'}
      cause: {en: 'config.yaml has no "discovery: nacos:" at its top level, it is indented wrongly, or APISIX still runs with the old file.', zh: 'config.yaml 顶层没有 discovery: nacos:、缩进错误，或 APISIX 仍在使用旧配置。'}
      remedy: {en: 'Write discovery, below it nacos, below that host: ["http://USER:***@nacos.example:8848"], beginning in the first column. Then restart APISIX; a reload of routes is not enough.', zh: '从行首写 discovery，其下为 nacos，再其下为 host: ["http://用户:***@nacos.example:8848"]，然后重启 APISIX，只重新加载路由不会生效。'}
      see: https://github.com/apache/apisix/issues/11528
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[lua] init.lua:551: handle_upstream(): failed to set upstream: discovery nacos is uninitialized, client: 10.0.0.9'
  - id: reasons-others.apisix-list
    says: {en: 'APISIX was asked for a service before it had read the list from Nacos', zh: 'APISIX 尚未从 Nacos 读取服务列表就收到了请求'}
    reason: '^.*discovery/nacos/init\.lua:\d{1,5}: attempt to index upvalue ''applications'''
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'APISIX was asked for a service before it had read the list from Nacos', zh: 'APISIX 尚未从 Nacos 读取服务列表就收到了请求'}
      cause: {en: 'Versions before 3.5 answer 500 in that case. The error continues if Nacos cannot be reached from APISIX.', zh: '3.5 以前的版本此时返回 500。若 APISIX 无法访问 Nacos，会一直如此。'}
      remedy: {en: 'Update to APISIX 3.5 or later. If this continues, look for "get_url" in error.log: that line says why the list cannot be read.', zh: '升级到 APISIX 3.5 或更高版本。若持续出现，在 error.log 中查找 get_url，该行说明了无法读取列表的原因。'}
      see: https://github.com/apache/apisix/issues/9527
    source: {class: 'APISIX', versions: '<3.5.0'}
    samples:
      - line: 'runtime error: /usr/local/apisix/apisix/discovery/nacos/init.lua:361: attempt to index upvalue ''applications'' (a nil value)'
  - id: reasons-others.apisix-fetch
    says: {en: 'APISIX cannot read the services of Nacos', zh: 'APISIX 无法从 Nacos 读取服务'}
    reason: '^.*(?:get_url: ?\S{1,400} err: ?|nacos login fail: ?|failed to fetch nacos registry from all hosts)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'APISIX cannot read the services of Nacos', zh: 'APISIX 无法从 Nacos 读取服务'}
      cause: {en: 'What Nacos answered comes after "err:". 403 is a missing or wrong login; 404, 410 and 501 come from Nacos 3.2 and later, which has no API v1.', zh: 'err: 后面是 Nacos 的响应。403 表示登录信息缺失或错误；404、410、501 来自 3.2 及以后版本的 Nacos，已没有 v1 接口。'}
      remedy: {en: 'Set discovery.nacos.host in config.yaml to http://USER:***@nacos.example:8848, permit that user to read the namespace, and restart APISIX.', zh: '把 config.yaml 中的 discovery.nacos.host 设为 http://用户:***@nacos.example:8848，授予该用户命名空间读权限，然后重启 APISIX。'}
    source: {class: 'APISIX', versions: 'all'}
    samples:
      - line: '[lua] init.lua:371: get_url:ns/instance/list?healthyOnly=true&serviceName=orders err:status = 403'
      - line: '[lua] client.lua:104: get_token_param(): nacos login fail:nacos desc:status = 403'
      - line: '[lua] init.lua:143: failed to fetch nacos registry from all hosts, id: 1'
  - id: reasons-others.higress
    before: [reasons-others.refused, reasons-others.status]
    says: {en: 'Higress cannot read the services of Nacos', zh: 'Higress 无法从 Nacos 读取服务'}
    reason: '^.*(?:can not create naming client, err:|fetch all services error:|fetch nacos service list failed, err:|new nacos2 watcher timeout|new nacos mcp server watcher timeout)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Higress cannot read the services of Nacos', zh: 'Higress 无法从 Nacos 读取服务'}
      cause: {en: 'It cannot reach port 8848 or 9848 of the server, or its login is refused.', zh: '无法访问服务端的 8848 或 9848 端口，或登录被拒绝。'}
      remedy: {en: 'Try both ports from the pod of higress-controller. Check address, namespace id, username and password of the service source in the Higress console.', zh: '在 higress-controller 的 Pod 中测试这两个端口，并在 Higress 控制台检查服务来源的地址、命名空间 ID、用户名和密码。'}
    source: {class: 'Higress', versions: 'all'}
    samples:
      - line: 'can not create naming client, err:client not connected'
      - line: 'fetch all services error:request return error code 500'
      - line: 'fetch nacos service list failed, err:EOF, pageNo:1'
      - line: 'new nacos2 watcher timeout'
      - line: 'new nacos mcp server watcher timeout'
    refuses:
      - 'can not create naming client, err:client not connected: Too many open files'
      - 'can not create naming client, err:client not connected: No space left on device'
      - 'can not create naming client, err:client not connected: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-others.gateway-no-instance
    says: {en: 'the gateway has no healthy instance to which it could forward', zh: '网关没有可转发的健康实例'}
    reason: '^.*(?:(?<!closed: 14, )no healthy upstream|no valid upstream node|failure to get a peer from the ring-balancer|[Cc]an ?not find healthy upstream url)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the gateway has no healthy instance to which it could forward', zh: '网关没有可转发的健康实例'}
      cause: {en: 'The service has none, or the gateway looks for it under another name, group or namespace than the one in Nacos.', zh: '该服务没有健康实例，或网关使用的服务名、分组、命名空间与 Nacos 中不一致。'}
      remedy: {en: 'Check the service in the console of Nacos: instances have to be healthy and online. Then compare name, group and namespace id with the route of the gateway (APISIX: discovery_args).', zh: '在 Nacos 控制台查看该服务，实例必须健康且在线。再与网关路由中的服务名、分组和命名空间 ID 核对（APISIX 为 discovery_args）。'}
    source: {class: 'Envoy, Higress, APISIX, Kong, ShenYu', versions: 'all'}
    samples:
      - line: 'HTTP/1.1 503 Service Unavailable: no healthy upstream'
      - line: '[lua] init.lua:486: handle_upstream(): failed to set upstream: no valid upstream node: nil'
      - line: 'failed to retry the dns/balancer resolver for orders with: failure to get a peer from the ring-balancer'
      - line: '{"code":-119,"message":"Can not find healthy upstream url, please check your configuration!"}'
      - line: '{"message":"Cannot find healthy upstream url"}'
    refuses:
      - 'gRPC config stream closed: 14, no healthy upstream'
  - id: reasons-others.gateway-no-route
    says: {en: 'the gateway has no route for this host and path', zh: '网关没有匹配该域名和路径的路由'}
    reason: '^.*(?:default backend - 404|no Route matched with those values|404 Route Not Found|Can not find selector, please check|can not match selector data|\"response_flags\":\"NR\")'
    trouble:
      severity: warning
      title: {en: 'the gateway has no route for this host and path', zh: '网关没有匹配该域名和路径的路由'}
      cause: {en: 'No rule fits the request. Often the host name differs from the one in the route, or the request comes by IP address.', zh: '没有规则匹配该请求，常见原因是域名与路由不一致，或用 IP 地址访问。'}
      remedy: {en: 'Compare host and path of the request with the routes of the gateway. With curl add the host name: curl -H "Host: NAME" http://GATEWAY/PATH', zh: '将请求的域名和路径与网关路由核对。用 curl 测试时带上域名：curl -H "Host: 域名" http://网关/路径'}
    source: {class: 'ingress-nginx, Kong, APISIX, ShenYu, Higress', versions: 'all'}
    samples:
      - line: 'default backend - 404'
      - line: '{"message":"no Route matched with those values"}'
      - line: '{"error_msg":"404 Route Not Found"}'
      - line: '{"code":-107,"message":"divide:Can not find selector, please check your configuration!"}'
      - line: 'WebFluxResultUtils - can not match selector data: divide'
      - line: '{"response_code":"404","response_flags":"NR","route_name":"-"}'
  - id: reasons-spring.route-without-predicates
    before: [reasons-spring.client-version]
    says: {en: 'a route of the gateway has no predicates', zh: '网关的某条路由没有 predicates'}
    reason: '^.*(?:Property: ?spring\.cloud\.gateway\.[\w.]{0,30}routes\[\d{1,4}\]\.predicates\b(?!\[)|routes\[\d{1,4}\]\.predicates.{0,60}(?:must not be empty|不能为空))'
    trouble:
      severity: critical
      title: {en: 'a route of the gateway has no predicates', zh: '网关的某条路由没有 predicates'}
      cause: {en: 'They are missing, misspelled or wrongly indented. The number in routes[…] counts from 0.', zh: 'predicates 缺失、拼写错误或缩进不对。routes[…] 中的序号从 0 开始。'}
      remedy: {en: 'Write "predicates:" at the same indentation as id and uri of that route, and below it a list such as "- Path=/orders/**". Only id has a dash before it. Check the copy in Nacos too: a list there replaces the local one.', zh: '让 predicates: 与该路由的 id、uri 缩进对齐，其下写列表，如 - Path=/orders/**。id、uri、predicates 中只有 id 前有短横线。也请检查 Nacos 中的配置：其中的列表会整体替换本地列表。'}
    source: {class: 'Spring Cloud Gateway', versions: 'all'}
    samples:
      - line: 'Property: spring.cloud.gateway.routes[0].predicates'
      - line: 'spring.cloud.gateway.routes[0].predicates must not be empty'
      - line: 'routes[1].predicates 不能为空'
    refuses:
      - 'Property: spring.cloud.gateway.routes[0].predicates[0].name'
  - id: reasons-work.waits-for-nacos
    says: {en: 'a script waits for Nacos and does not find it ready', zh: '脚本一直在等待 Nacos 就绪'}
    reason: '^.*(?:/nacos\S{0,200} returns 000\b|Nacos server doesn''t get ready within|wait-for-it\S{0,3}: timeout occurred after waiting \d{1,6} seconds for \S{1,100}:[89]848)'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'a script waits for Nacos and does not find it ready', zh: '脚本一直在等待 Nacos 就绪'}
      cause: {en: 'Nacos has not started, or its name or port cannot be reached from where the script runs. Status 000 means that no HTTP answer came at all.', zh: 'Nacos 尚未启动，或从脚本所在位置无法访问其域名或端口。状态码 000 表示完全没有收到 HTTP 响应。'}
      remedy: {en: 'Run curl -v with that address inside the container of the script. If the name is unknown or the connection fails, use an address that works from there: localhost is the container itself. If Nacos answers nobody, read its logs/start.out.', zh: '在脚本所在的容器内对该地址执行 curl -v。若域名无法解析或连接失败，请改用容器内可访问的地址：localhost 指的是容器自身。若任何地方都访问不了 Nacos，请查看其 logs/start.out。'}
    source: {class: 'start scripts (Higress, wait-for-it)', versions: 'all'}
    samples:
      - line: 'http://reg.example:8848/nacos/v1/console/health/readiness returns 000'
      - line: 'Nacos server doesn''t get ready within 180 seconds. Initialization failed.'
      - line: 'wait-for-it.sh: timeout occurred after waiting 60 seconds for reg:8848'
