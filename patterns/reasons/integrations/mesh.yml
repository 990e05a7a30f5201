# Istio, Envoy, CoreDNS, controllers and Prometheus.
patterns:
  - id: reasons-about-clients.envoy-no-instance
    says: {en: 'the gateway knows no healthy instance of the service', zh: '网关没有该服务的健康实例'}
    reason: '^.*(?:"response_flags": ?"UH"|no_healthy_upstream)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the gateway knows no healthy instance of the service', zh: '网关没有该服务的健康实例'}
      cause: {en: '"upstream_cluster" in the line names the service. Its instances are gone from Nacos or not healthy there, or the gateway got no list.', zh: '该行的 upstream_cluster 即服务名。实例在 Nacos 中已不存在或不健康，或网关没有收到列表。'}
      remedy: {en: 'Look for the service in the console, in the namespace and group that the cluster name has. If it is healthy there, check whether the gateway still has its connection: nc -vz HOST 9848 (main port + 1000) from its pod, then restart the controller of the gateway.', zh: '在控制台按集群名中的命名空间和分组查找该服务。若其中显示健康，从网关 Pod 中测试 nc -vz 主机 9848（主端口 + 1000），再重启网关控制器。'}
      see: https://github.com/higress-group/higress/issues/2881
    source: {class: 'Envoy, Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"503","response_flags":"UH","upstream_cluster":"outbound|8027||order.DEFAULT-GROUP.public.nacos","upstream_host":"-"}'
      - line: '"response_code_details":"no_healthy_upstream"'
      - line: '{"response_code":"503","response_flags":"UH","upstream_host":"-"}'
  - id: reasons-about-clients.envoy-no-cluster
    says: {en: 'a route of the gateway leads to a service that the gateway does not know', zh: '网关路由指向了网关不认识的服务'}
    reason: '^.*"response_flags": ?"NC"'
    trouble:
      severity: critical
      title: {en: 'a route of the gateway leads to a service that the gateway does not know', zh: '网关路由指向了网关不认识的服务'}
      cause: {en: 'The service was registered in Nacos after the gateway had read the list, or the route names it wrongly.', zh: '该服务在网关读取列表之后才注册到 Nacos，或路由中的服务名写错了。'}
      remedy: {en: 'Look for the service in the list of services of the Higress console and choose it in the route again. If it is missing there though Nacos has it, restart the controller and update Higress.', zh: '在 Higress 控制台的服务列表中查找该服务，并在路由中重新选择。若 Nacos 中有而此处没有，重启 controller 并升级 Higress。'}
      see: https://github.com/higress-group/higress-standalone/issues/76
    source: {class: 'Envoy, Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"503","response_flags":"NC","route_name":"contract","upstream_cluster":"-"}'
  - id: reasons-about-clients.envoy-tls-plain
    before: [reasons-network.tls-mismatch, reasons-others-gateway.higress-mcp-call, reasons-others.envoy-connect]
    says: {en: 'the gateway speaks HTTPS to a service that speaks plain HTTP', zh: '网关用 HTTPS 访问了只支持 HTTP 的服务'}
    reason: '^.*transport failure reason: TLS.{1,80}WRONG_VERSION_NUMBER'
    trouble:
      severity: critical
      title: {en: 'the gateway speaks HTTPS to a service that speaks plain HTTP', zh: '网关用 HTTPS 访问了只支持 HTTP 的服务'}
      cause: {en: 'In the service source or in the tool the protocol is https, or port 443 is treated as https.', zh: '服务来源或工具配置中的协议为 https，或端口 443 被当作 HTTPS。'}
      remedy: {en: 'Set the protocol of that service source to HTTP in the Higress console, and the protocol of the MCP server in Nacos to http. Try the address: curl -v http://server.example:8080/.', zh: '在 Higress 控制台把该服务来源的协议改为 HTTP，并把 Nacos 中该 MCP Server 的协议改为 http。测试地址：curl -v http://主机:端口/。'}
      see: https://github.com/higress-group/higress/issues/2415
    source: {class: 'Envoy, Higress', versions: 'all'}
    samples:
      - line: 'call failed, status: 503, response: upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure, transport failure reason: TLS error: 268435703:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER'
  - id: reasons-others-mesh.envoy-control
    says: {en: 'the proxy (Envoy) does not reach its control plane', zh: '代理（Envoy）无法连接控制面'}
    reason: '^.*gRPC config stream (?:to \S{1,100} )?closed(?: since \S{1,40} ago)?: 14,'
    trouble:
      severity: warning
      title: {en: 'the proxy (Envoy) cannot reach its control plane', zh: '代理（Envoy）无法连接控制面'}
      cause: {en: 'The proxy keeps using the routes that it has, but learns nothing new. The control plane (istiod, higress-controller) is down or restarts, or the name does not resolve.', zh: '代理会继续使用已有路由，但收不到更新。控制面（istiod、higress-controller）未运行、正在重启，或名称无法解析。'}
      remedy: {en: 'There is nothing to do for a few seconds at a restart. Otherwise: kubectl get pods -n istio-system (higress-system), and read the log of the pod that is not ready.', zh: '重启时持续几秒无需处理；否则执行 kubectl get pods -n istio-system（或 higress-system），查看未就绪 Pod 的日志。'}
    source: {class: 'Envoy, Istio, Higress', versions: 'all'}
    samples:
      - line: 'warning envoy config StreamAggregatedResources gRPC config stream closed: 14, no healthy upstream'
      - line: 'DeltaAggregatedResources gRPC config stream to xds-grpc closed: 14, no healthy upstream'
      - line: 'warning envoy config StreamAggregatedResources gRPC config stream closed since 40s ago: 14, connection error: desc = "transport: EOF"'
  - id: reasons-others-mesh.envoy-rejected
    says: {en: 'the proxy (Envoy) refuses its new configuration', zh: '代理（Envoy）拒绝了新配置'}
    reason: '^.*gRPC config for type\.googleapis\.com/(?<name>[\w.]{4,100}) rejected: '
    trouble:
      severity: critical
      title: {en: 'the proxy (Envoy) refuses its new configuration and keeps the old one', zh: '代理（Envoy）拒绝了新配置，继续使用旧配置'}
      cause: {en: 'One entry is wrong, and then the whole list is refused. The text after "rejected" names it: often two services of Nacos have the same port with different protocols, or a host name that is not allowed.', zh: '其中一项有误会导致整个列表被拒绝，rejected 之后指出了具体条目：常见为 Nacos 中两个服务端口相同但协议不同，或主机名不合法。'}
      remedy: {en: 'Correct or take out the service that is named. See the state with istioctl proxy-status: no line may say STALE or NACK.', zh: '修正或移除被指出的服务，用 istioctl proxy-status 查看状态，不应出现 STALE 或 NACK。'}
      see: https://github.com/alibaba/nacos/issues/8834
    source: {class: 'Envoy, Istio', versions: 'all'}
    samples:
      - line: 'warning envoy config gRPC config for type.googleapis.com/envoy.config.listener.v3.Listener rejected: Error adding/updating listener(s) 0.0.0.0_8080: duplicate'
        fields: {name: 'envoy.config.listener.v3.Listener'}
  - id: reasons-others-mesh.envoy-not-ready
    says: {en: 'the sidecar of Istio has no complete configuration, so the pod does not get ready', zh: 'Istio sidecar 没有收到完整配置，Pod 无法就绪'}
    reason: '^.*Envoy proxy is NOT ready: (?:config not (?:fully )?received from|config received from)'
    trouble:
      severity: critical
      title: {en: 'the sidecar of Istio has no complete configuration, so the pod does not get ready', zh: 'Istio sidecar 没有收到完整配置，Pod 无法就绪'}
      cause: {en: 'istiod is not reached, or it waits for Nacos itself: with configSources it sends nothing before all sources have answered.', zh: '无法连接 istiod，或 istiod 正在等待 Nacos：配置了 configSources 时，所有来源都响应后才会下发。'}
      remedy: {en: 'Read the log of istiod. With Nacos the mesh configuration needs both sources: address: xds://NACOS:18848 and address: k8s://. On Nacos set {setting:istio.mcp.server.enabled}=true and open port 18848.', zh: '查看 istiod 日志。使用 Nacos 时网格配置需要两个来源：address: xds://NACOS:18848 和 address: k8s://。Nacos 端设置 {setting:istio.mcp.server.enabled}=true 并开放 18848 端口。'}
      see: https://github.com/alibaba/nacos/issues/7275
    source: {class: 'Istio', versions: 'all'}
    samples:
      - line: 'warn Envoy proxy is NOT ready: config not received from Pilot (is Pilot running?): cds updates: 0 successful, 0 rejected; lds updates: 0 successful, 0 rejected'
      - line: 'Envoy proxy is NOT ready: config not fully received from XDS server: cds updates: 1 successful, 0 rejected'
      - line: 'Envoy proxy is NOT ready: config received from XDS server, but was rejected: cds updates: 0 successful, 1 rejected'
  - id: reasons-others-mesh.envoy-flags
    says: {en: 'the proxy (Envoy) did not reach the instance behind it', zh: '代理（Envoy）无法连接后端实例'}
    reason: '^.*(?:\"response_flags\": ?\"(?:UF|URX|UF,URX)\"|upstream_reset_before_response_started\{connection_(?:failure|termination))'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'the proxy (Envoy) did not reach the instance behind it', zh: '代理（Envoy）无法连接后端实例'}
      cause: {en: 'UF: the connection failed. UH: no instance is healthy. The address in Nacos may be valid only in another network, or only one side uses mutual TLS.', zh: 'UF 表示连接失败，UH 表示没有健康实例。可能是 Nacos 中的地址只在其他网络内有效，或只有一端启用了双向 TLS。'}
      remedy: {en: 'Check "upstream_host" in the line and try that address from the pod of the proxy. Compare it with the instance in the console of Nacos.', zh: '查看该行的 upstream_host，从代理所在 Pod 测试该地址，并与 Nacos 控制台中的实例核对。'}
    source: {class: 'Envoy, Istio, Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"503","response_flags":"UF","upstream_host":"172.17.0.3:8080"}'
      - line: '{"response_code":"503","response_flags":"URX"}'
      - line: '{"response_code":"503","response_flags":"UF,URX"}'
      - line: '"GET /orders HTTP/1.1" 503 UF upstream_reset_before_response_started{connection_failure} - "-"'
      - line: '503 UC upstream_reset_before_response_started{connection_termination}'
  - id: reasons-others-mesh.envoy-timeout
    says: {en: 'the service behind the proxy (Envoy) took too long', zh: '代理（Envoy）后端服务响应超时'}
    reason: '^.*(?:\"response_flags\": ?\"UT\"|upstream request timeout)'
    trouble:
      severity: warning
      title: {en: 'the service behind the proxy (Envoy) took too long', zh: '代理（Envoy）后端服务响应超时'}
      cause: {en: 'It was reached but did not answer within the time of the route. Long polling of old Nacos clients takes 30 seconds by design.', zh: '已连接后端，但没有在路由的超时时间内返回。旧版 Nacos 客户端的长轮询本来就需要 30 秒。'}
      remedy: {en: 'Raise the timeout of the route, in a VirtualService "timeout: 60s", in Higress the annotation higress.io/timeout: "60". Otherwise see why the service is slow.', zh: '调大路由超时：VirtualService 中设置 timeout: 60s，Higress 使用注解 higress.io/timeout: "60"；否则检查后端为何变慢。'}
    source: {class: 'Envoy, Istio, Higress', versions: 'all'}
    samples:
      - line: '{"response_code":"504","response_flags":"UT"}'
      - line: 'upstream request timeout'
  - id: reasons-others-mesh.istio-mcp
    says: {en: 'Istio does not reach a source of its services, such as Nacos', zh: 'Istio 无法连接某个服务来源，例如 Nacos'}
    reason: '^.*failed to dial XDS (?<peer>[\w.:/-]{4,200})'
    trouble:
      severity: warning
      topics: [peer]
      title: {en: 'Istio cannot reach the source {peer}', zh: 'Istio 无法连接服务来源 {peer}'}
      cause: {en: 'For Nacos this is port 18848. Its Istio module is off by default, or the port is not open.', zh: 'Nacos 使用 18848 端口。其 Istio 模块默认关闭，或端口没有开放。'}
      remedy: {en: 'On Nacos set {setting:istio.mcp.server.enabled}=true, restart it and open port 18848. In the mesh configuration list both sources: address: xds://NACOS:18848 and address: k8s://.', zh: '在 Nacos 设置 {setting:istio.mcp.server.enabled}=true，重启并开放 18848 端口。网格配置的 configSources 同时填写 address: xds://NACOS:18848 和 address: k8s://。'}
      see: https://github.com/alibaba/nacos/issues/8151
    source: {class: 'Istio, Nacos', versions: 'all'}
    samples:
      - line: 'error initializing config controller: failed to dial XDS nacos:18848 EOF'
        fields: {peer: 'nacos:18848'}
  - id: reasons-others-mesh.coredns-no-server
    says: {en: 'the DNS plugin for Nacos has no server to ask', zh: 'Nacos DNS 插件没有可用的服务端'}
    reason: '^.*no nacos server avialible'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'the DNS plugin for Nacos has no server to ask', zh: 'Nacos DNS 插件没有可用的服务端'}
      cause: {en: 'The line nacos_server in the Corefile is empty, or none of the servers answers at its port.', zh: 'Corefile 中的 nacos_server 为空，或所有服务端都没有响应。'}
      remedy: {en: 'In the block of the plugin write nacos_server 10.0.0.2,10.0.0.3 and nacos_server_port 8848. The plugin uses API v1, which Nacos 3.2 and later does not have.', zh: '在插件配置块中写 nacos_server 10.0.0.2,10.0.0.3 和 nacos_server_port 8848。该插件使用 v1 接口，Nacos 3.2 及以后版本已没有。'}
    source: {class: 'nacos-coredns-plugin', versions: 'all'}
    samples:
      - line: 'panic: no nacos server avialible.'
  - id: reasons-others-mesh.coredns-loop
    says: {en: 'CoreDNS asks itself and therefore ends', zh: 'CoreDNS 向自己转发查询形成循环，因此退出'}
    reason: '^.*plugin/loop: Loop \(.{1,100}\) detected for zone'
    trouble:
      severity: critical
      title: {en: 'CoreDNS asks itself and therefore ends', zh: 'CoreDNS 向自己转发查询形成循环，因此退出'}
      cause: {en: '/etc/resolv.conf of the host names 127.0.0.1 or 127.0.0.53, which inside the container is CoreDNS. Then no name resolves, including the name of Nacos.', zh: '主机的 /etc/resolv.conf 指向 127.0.0.1 或 127.0.0.53，在容器内就是 CoreDNS 自身，所有名称（包括 Nacos）都无法解析。'}
      remedy: {en: 'In the Corefile replace "forward . /etc/resolv.conf" by a real DNS: forward . 223.5.5.5. Then restart the pods of CoreDNS.', zh: '在 Corefile 中把 forward . /etc/resolv.conf 改为真实 DNS：forward . 223.5.5.5，然后重启 CoreDNS 的 Pod。'}
    source: {class: 'CoreDNS', versions: 'all'}
    samples:
      - line: '[FATAL] plugin/loop: Loop (127.0.0.1:40000 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting.'
  - id: reasons-others-mesh.coredns-upstream
    says: {en: 'CoreDNS gets no answer from the DNS before it', zh: 'CoreDNS 没有得到上游 DNS 的响应'}
    reason: '^.*plugin/errors: \d{1,3} (?<name>[\w.-]{1,200}\.) [A-Z]{1,8}: (?:read|dial) udp'
    trouble:
      severity: warning
      topics: [host]
      title: {en: 'CoreDNS could not resolve {name}: its upstream DNS server does not answer', zh: 'CoreDNS 无法解析 {name}：上游 DNS 没有响应'}
      cause: {en: 'The address after "forward" in the Corefile is not reachable from the cluster.', zh: 'Corefile 中 forward 后的地址在集群内无法访问。'}
      remedy: {en: 'Try it from a pod: nslookup example.com ADDRESS. Set another one after "forward" with kubectl -n kube-system edit configmap coredns.', zh: '在 Pod 中测试 nslookup example.com 地址，并用 kubectl -n kube-system edit configmap coredns 修改 forward 后的地址。'}
    source: {class: 'CoreDNS', versions: 'all'}
    samples:
      - line: '[ERROR] plugin/errors: 2 nacos.example.com. A: read udp 10.244.0.3:40000->10.0.0.53:53: i/o timeout'
        fields: {name: 'nacos.example.com.'}
      - line: '[ERROR] plugin/errors: 2 nacos.example.com. AAAA: dial udp 10.0.0.53:53: connect: network is down'
        fields: {name: 'nacos.example.com.'}
  - id: reasons-others-mesh.controller-address
    says: {en: 'nacos-controller was not given a usable address of Nacos', zh: 'nacos-controller 没有可用的 Nacos 地址'}
    reason: '^.*(?:either endpoint or serverAddr should be set|invalid ServerAddr: (?<name>\S{0,200}))'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'nacos-controller was not given a usable address of Nacos', zh: 'nacos-controller 没有可用的 Nacos 地址'}
      cause: {en: 'The resource names neither endpoint nor serverAddr below nacosServer, or the address is not in the form host:port.', zh: '资源的 nacosServer 下没有 endpoint 或 serverAddr，或地址不是 host:port 形式。'}
      remedy: {en: 'In the DynamicConfiguration write nacosServer: serverAddr: nacos.example:8848. "endpoint" is only for an address server.', zh: '在 DynamicConfiguration 中写 nacosServer: serverAddr: nacos.example:8848。endpoint 仅用于地址服务器。'}
    source: {class: 'nacos-controller', versions: 'all'}
    samples:
      - line: 'get proxyClient failed, either endpoint or serverAddr should be set'
      - line: 'invalid ServerAddr: http://nacos'
        fields: {name: 'http://nacos'}
  - id: reasons-others-mesh.controller-auth
    says: {en: 'nacos-controller cannot read the login for Nacos from this object', zh: 'nacos-controller 不支持从该对象读取 Nacos 登录信息'}
    reason: '^.*unsupported nacos auth reference type'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'nacos-controller cannot read the login for Nacos from this object', zh: 'nacos-controller 不支持从该对象读取 Nacos 登录信息'}
      cause: {en: 'authRef has to name a Secret of apiVersion v1.', zh: 'authRef 必须引用 apiVersion 为 v1 的 Secret。'}
      remedy: {en: 'Write authRef: apiVersion: v1, kind: Secret, name: NAME. The Secret holds username and password, or accessKey and secretKey.', zh: '写作 authRef: apiVersion: v1、kind: Secret、name: 名称。Secret 中包含 username 和 password，或 accessKey 和 secretKey。'}
    source: {class: 'nacos-controller', versions: 'all'}
    samples:
      - line: 'unsupported nacos auth reference type: /v1, Kind=ConfigMap'
  - id: reasons-others-mesh.controller-sync
    says: {en: 'nacos-controller could not copy a configuration between Nacos and Kubernetes', zh: 'nacos-controller 无法在 Nacos 与 Kubernetes 之间同步配置'}
    reason: '^.*(?:sync Config error: |(?:publish|listen|delete|get) (?:Config (?:to|from) nacos server|nacos server config|local content) error)(?!.{0,800}(?:not connected|refused|timeout|deadline|no such host|forbidden|403))'
    trouble:
      severity: warning
      topics: [nacos]
      wraps: true
      title: {en: 'nacos-controller could not copy a configuration between Nacos and Kubernetes', zh: 'nacos-controller 无法在 Nacos 与 Kubernetes 之间同步配置'}
      cause: {en: 'The reason comes after "error" in the line, and in the status of the resource.', zh: '原因在该行 error 字段中，也记录在资源的 status 里。'}
      remedy: {en: 'Run: kubectl describe dynamicconfiguration NAME. Check serverAddr, namespace (its id), group and the Secret with the login.', zh: '执行 kubectl describe dynamicconfiguration 名称，检查 serverAddr、namespace（填 ID）、group 和保存登录信息的 Secret。'}
      see: https://github.com/nacos-group/nacos-controller/issues/12
    source: {class: 'nacos-controller', versions: 'all'}
    samples:
      - line: 'sync Config error: orders.yaml'
      - line: 'ERROR publish Config to nacos server error {"dataId": "orders.yaml"}'
      - line: 'ERROR listen Config from nacos server error {"dataId": "orders.yaml"}'
      - line: 'ERROR delete nacos server config error {"dataId": "orders.yaml"}'
      - line: 'ERROR get local content error {"dataId": "orders.yaml"}'
    refuses:
      - 'sync Config error: client not connected, current status:STARTING'
      - 'sync Config error: dial tcp: connection refused'
      - 'sync Config error: i/o timeout'
      - 'sync Config error: context deadline exceeded'
      - 'sync Config error: lookup nacos: no such host'
      - 'sync Config error: get config forbidden'
      - 'sync Config error: request return error code 403'
  - id: reasons-others-mesh.controller-crd
    says: {en: 'Kubernetes does not know the resources of nacos-controller', zh: 'Kubernetes 中没有 nacos-controller 的资源类型'}
    reason: '^.*the server doesn''t have a resource type \"(?:dynamicconfiguration|servicediscover)'
    trouble:
      severity: critical
      title: {en: 'Kubernetes does not know the resources of nacos-controller', zh: 'Kubernetes 中没有 nacos-controller 的资源类型'}
      cause: {en: 'The controller is not installed in this cluster, or only in part.', zh: '该集群没有安装 nacos-controller，或安装不完整。'}
      remedy: {en: 'In the directory charts/nacos-controller of its repository run: helm install -n nacos nacos-controller .', zh: '在其仓库的 charts/nacos-controller 目录执行 helm install -n nacos nacos-controller .'}
    source: {class: 'nacos-controller, Kubernetes', versions: 'all'}
    samples:
      - line: 'error: the server doesn''t have a resource type "dynamicconfiguration"'
      - line: 'error: the server doesn''t have a resource type "servicediscovery"'
  - id: reasons-others-mesh.prometheus-html
    says: {en: 'Prometheus got something other than metrics', zh: 'Prometheus 得到的不是指标数据'}
    reason: '^.*(?:expected a valid start token, got |\"INVALID\" is not a valid start token|expected value after metric, got )'
    trouble:
      severity: warning
      title: {en: 'Prometheus got something other than metrics', zh: 'Prometheus 得到的不是指标数据'}
      cause: {en: 'A web page: the path is wrong, a login page answered, or the port is that of the console.', zh: '网页：路径错误、返回了登录页，或端口是控制台的端口。'}
      remedy: {en: 'For Nacos set metrics_path: /nacos/actuator/prometheus and port 8848, and on the server management.endpoints.web.exposure.include=prometheus. Read what comes: curl http://HOST:8848/nacos/actuator/prometheus', zh: 'Nacos 应设置 metrics_path: /nacos/actuator/prometheus 和端口 8848，并在服务端设置 management.endpoints.web.exposure.include=prometheus。用 curl http://HOST:8848/nacos/actuator/prometheus 查看实际内容。'}
    source: {class: 'Prometheus', versions: 'all'}
    samples:
      - line: 'msg="Append failed" err="expected a valid start token, got \"<\" (\"INVALID\") while parsing: \"<\""'
      - line: '"INVALID" is not a valid start token'
      - line: 'expected value after metric, got "INVALID"'
  - id: reasons-others-mesh.prometheus-config
    says: {en: 'Prometheus cannot read its configuration', zh: 'Prometheus 无法读取配置文件'}
    reason: '^.*(?:Error loading config \(--config\.file=|couldn''t load configuration \(--config\.file=)'
    trouble:
      severity: critical
      title: {en: 'Prometheus cannot read its configuration', zh: 'Prometheus 无法读取配置文件'}
      cause: {en: 'The end of the line names the place. Often a space is missing, as in "targets:[...]", or a list has the wrong indent.', zh: '该行末尾指出了位置。常见原因是缺少空格（如 targets:[...]）或列表缩进错误。'}
      remedy: {en: 'Correct it and test: promtool check config prometheus.yml. Write targets: [''10.0.0.2:8848''] with a space after the colon.', zh: '修正后测试 promtool check config prometheus.yml。冒号后要有空格：targets: [''10.0.0.2:8848'']'}
      see: https://github.com/nacos-group/nacos-group.github.io/issues/152
    source: {class: 'Prometheus', versions: 'all'}
    samples:
      - line: 'level=error msg="Error loading config (--config.file=/etc/prometheus/prometheus.yml)" err="parsing YAML file /etc/prometheus/prometheus.yml: yaml: unmarshal errors:"'
      - line: 'couldn''t load configuration (--config.file="prometheus.yml"): parsing YAML file'
  - id: reasons-others-mesh.prometheus-consul
    says: {en: 'Prometheus cannot read its list of targets', zh: 'Prometheus 无法读取监控目标列表'}
    reason: '^.*component=\"discovery manager scrape\".{0,100}?(?:discovery=consul|config=\S{1,100}).{0,200}?(?:Error refreshing service|Unable to refresh target groups)'
    trouble:
      severity: warning
      title: {en: 'Prometheus cannot read its list of targets', zh: 'Prometheus 无法读取监控目标列表'}
      cause: {en: 'Prometheus does not know Nacos by itself, so a small program in between imitates Consul or serves a list over HTTP. That program does not answer, or is too old for this Prometheus.', zh: 'Prometheus 不支持直接使用 Nacos，需要一个模拟 Consul 或提供 HTTP 列表的适配程序。该程序没有响应，或版本过旧。'}
      remedy: {en: 'The end of the line has its answer. Update the adapter (nacos-consul-adapter), and try its address with curl from the host of Prometheus.', zh: '该行末尾是其响应内容。升级适配程序（nacos-consul-adapter），并在 Prometheus 所在主机用 curl 测试其地址。'}
      see: https://github.com/xuande/nacos-consul-adapter/issues/2
    source: {class: 'Prometheus, nacos-consul-adapter', versions: 'all'}
    samples:
      - line: 'level=error caller=consul.go:487 component="discovery manager scrape" discovery=consul msg="Error refreshing service" service=orders tags= err="Unexpected response code: 404"'
      - line: 'level=error component="discovery manager scrape" discovery=http config=nacos msg="Unable to refresh target groups" err="EOF"'
  - id: reasons-others.coredns
    says: {en: 'this CoreDNS was built without the plugin for Nacos', zh: '该 CoreDNS 没有编译 Nacos 插件'}
    reason: '^.*Unknown directive ''nacos'''
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'this CoreDNS was built without the plugin for Nacos', zh: '该 CoreDNS 没有编译 Nacos 插件'}
      cause: {en: 'The usual builds and images do not contain it.', zh: '官方发行版和镜像都不包含该插件。'}
      remedy: {en: 'Build CoreDNS with nacos-coredns-plugin (bin/build.sh there) and use that program.', zh: '用 nacos-coredns-plugin 中的 bin/build.sh 编译 CoreDNS，并使用编译出的程序。'}
    source: {class: 'CoreDNS', versions: 'all'}
    samples:
      - line: '/etc/coredns/Corefile:2 - Error during parsing: Unknown directive ''nacos'''
  - id: reasons-others.envoy-connect
    says: {en: 'Envoy (Istio, Higress) got no answer from the server behind it', zh: 'Envoy（Istio、Higress）没有得到后端的响应'}
    reason: '^.*upstream connect error or disconnect/reset before headers'
    trouble:
      severity: warning
      title: {en: 'Envoy (Istio, Higress) got no answer from the server behind it', zh: 'Envoy（Istio、Higress）没有得到后端的响应'}
      cause: {en: 'The server does not listen, only one side uses mutual TLS, or the sidecar treats a gRPC port as plain HTTP. "reset reason" in the line says which.', zh: '后端没有监听、只有一端启用了双向 TLS，或 sidecar 把 gRPC 端口当成普通 HTTP。该行的 reset reason 说明了具体原因。'}
      remedy: {en: 'Name the ports of the Nacos service in Kubernetes http-8848, grpc-9848 and grpc-9849. Or let clients bypass the sidecar: traffic.sidecar.istio.io/excludeOutboundPorts: "8848,9848"', zh: '把 Nacos 的 Service 端口命名为 http-8848、grpc-9848、grpc-9849；或让客户端绕过 sidecar：traffic.sidecar.istio.io/excludeOutboundPorts: "8848,9848"'}
    source: {class: 'Envoy', versions: 'all'}
    samples:
      - line: 'upstream connect error or disconnect/reset before headers. reset reason: connection failure'
  - id: reasons-others.metrics-form
    before: [reasons-others.refused]
    says: {en: 'Prometheus 3 does not take the answer for metrics', zh: 'Prometheus 3 不接受返回的指标格式'}
    reason: '^.*(?:received unsupported Content-Type|scrape target sending blank Content-Type)'
    trouble:
      severity: warning
      title: {en: 'Prometheus 3 does not accept the answer as metrics', zh: 'Prometheus 3 不接受返回的指标格式'}
      cause: {en: 'The server does not say that its answer is metrics, like r-nacos before 0.6.22. Or it sends a web page, because the path is wrong or a login is needed.', zh: '服务端没有声明指标格式，例如 0.6.22 以前的 r-nacos；或因路径错误、需要登录而返回了网页。'}
      remedy: {en: 'Open the address of the target. If it shows metrics, update r-nacos or set fallback_scrape_protocol: PrometheusText0.0.4; else correct metrics_path (Nacos: /nacos/actuator/prometheus).', zh: '打开该抓取地址。若显示指标，升级 r-nacos 或设置 fallback_scrape_protocol: PrometheusText0.0.4；否则修正 metrics_path（Nacos 为 /nacos/actuator/prometheus）。'}
      see: https://github.com/nacos-group/r-nacos/issues/247
    source: {class: 'Prometheus', versions: '>=3.0.0'}
    samples:
      - line: 'Error scraping target: received unsupported Content-Type "text/html;charset=utf-8" and no fallback_scrape_protocol specified for target'
      - line: 'Error scraping target: non-compliant scrape target sending blank Content-Type and no fallback_scrape_protocol specified for target'
  - id: reasons-others.metrics-status
    before: [reasons-others.refused]
    says: {en: 'Prometheus gets no metrics', zh: 'Prometheus 抓取不到指标'}
    reason: '^.*server returned HTTP status (?<status>[45]\d\d)'
    trouble:
      severity: warning
      title: {en: 'Prometheus gets no metrics: the server answers {status}', zh: 'Prometheus 抓取不到指标：服务端返回 {status}'}
      cause: {en: '404: the metrics are switched off or the path is wrong. 403: a login is needed. Nacos 3.0.0 and 3.2.1 have no metrics at all, because of a bug.', zh: '404 表示未开启指标或路径错误，403 表示需要登录。Nacos 3.0.0 和 3.2.1 因缺陷没有指标接口。'}
      remedy: {en: 'Set management.endpoints.web.exposure.include=prometheus in conf/application.properties of Nacos and restart it. metrics_path is /nacos/actuator/prometheus.', zh: '在 Nacos 的 conf/application.properties 中设置 management.endpoints.web.exposure.include=prometheus 并重启。metrics_path 为 /nacos/actuator/prometheus。'}
      see: https://github.com/alibaba/nacos/issues/15033
    source: {class: 'Prometheus', versions: 'all'}
    samples:
      - line: 'level=DEBUG msg="Scrape failed" target=http://10.0.0.2:8848/nacos/actuator/prometheus err="server returned HTTP status 404"'
        fields: {status: '404'}
  - id: reasons-usual-java.istio-names
    says: {en: 'Istio refuses a service of Nacos because of its name', zh: 'Istio 因服务名不合法拒绝了 Nacos 的服务'}
    reason: '^.*(?:Discarding incoming MCP resource: validation failed|domain name \"[^\"]{1,200}\" invalid \(label)'
    trouble:
      severity: warning
      topics: [nacos]
      title: {en: 'Istio refuses a service of Nacos because of its name', zh: 'Istio 因服务名不合法拒绝了 Nacos 的服务'}
      cause: {en: 'Names of Dubbo services have colons and dots, which a domain name must not have.', zh: 'Dubbo 服务名含有冒号等域名中不允许的字符。'}
      remedy: {en: 'Register by application, as Dubbo 3 does: dubbo.application.register-mode=instance. Services with plain names are still imported.', zh: '改用应用级注册（Dubbo 3）：dubbo.application.register-mode=instance。名称合法的服务不受影响。'}
      see: https://github.com/alibaba/nacos/issues/2068
    source: {class: 'Istio', versions: 'all'}
    samples:
      - line: 'Discarding incoming MCP resource: validation failed (nacos/providers:com.shop.OrderApi.shop.ns): 2 errors occurred:'
      - line: '* domain name "providers:com.shop.OrderApi.shop.ns.nacos" invalid (label "providers:com" invalid)'
