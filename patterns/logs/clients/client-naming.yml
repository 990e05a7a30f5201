# The Java client's naming.log.
log: client
patterns:
  - id: client-naming.balance
    says: {en: 'an instance is chosen by weight', zh: '按权重选择实例'}
    level: DEBUG
    match: '^(?:entry randomWithWeight|hosts == null \|\| hosts\.size\(\) == 0|new Chooser|for \(Host host : hosts\)|vipChooser\.refresh)$'
    source: {class: 'Balancer', versions: 'all'}
    samples:
      - line: 'entry randomWithWeight'
      - line: 'hosts == null || hosts.size() == 0'
      - line: 'new Chooser'
      - line: 'for (Host host : hosts)'
      - line: 'vipChooser.refresh'
  - id: client-naming.beat
    says: {en: 'heartbeats of this application''s instances are sent or stopped (1.x)', zh: '发送或停止本应用实例的心跳（1.x）'}
    level: INFO
    match: '^(?:\[BEAT\] adding beat: .* to beat map\.|\[BEAT\] removing beat: .*)$'
    source: {class: 'BeatReactor, EventDispatcher, FailoverReactor, HostReactor, NacosNamingMaintainService', versions: 'all'}
    samples:
      - line: '[BEAT] adding beat: value to beat map.'
      - line: '[BEAT] removing beat: DEFAULT_GROUP@@order-svc:10.1.1.5:8080 from beat map.'
  - id: client-naming.closes
    says: {en: 'the application closes its connection to Nacos', zh: '应用正在关闭与 Nacos 的连接'}
    log: client
    match: '^(?:\[\w{0,64}\] )?com\.alibaba\.nacos\.client\.naming\.\S*(?:NamingClientProxyDelegate|HostReactor) do shutdown begin$'
    event: node-stopping
    set: {b: 1}
    source: {class: 'NamingClientProxyDelegate, HostReactor', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.client.naming.core.HostReactor do shutdown begin'
      - line: '[] com.alibaba.nacos.client.naming.remote.NamingClientProxyDelegate do shutdown begin'
  - id: client-naming.shutdown
    says: {en: 'a part of a client stops', zh: '客户端组件停止'}
    level: INFO
    log: [client, nacos]
    match: '^(?!.*com\.alibaba\.nacos\.client\.naming\.\S*(?:NamingClientProxyDelegate|HostReactor) do shutdown begin).* do shutdown (?:begin|stop)$'
    source: {class: 'BeatReactor, HostReactor, ClientHttpProxy', versions: 'all'}
    samples:
      - line: 'com.alibaba.nacos.core.Handler do shutdown begin'
      - line: 'com.alibaba.nacos.core.Handler do shutdown stop'
    refuses:
      - 'com.alibaba.nacos.client.naming.remote.NamingClientProxyDelegate do shutdown begin'
      - '[] com.alibaba.nacos.client.naming.remote.NamingClientProxyDelegate do shutdown begin'
      - 'com.alibaba.nacos.client.naming.core.HostReactor do shutdown begin'
  - id: client-naming.beat-failed
    says: {en: 'heartbeats of this application''s instances are sent or stopped (1.x)', zh: '发送或停止本应用实例的心跳（1.x）', errors: true}
    level: ERROR
    match: '^\[CLIENT-BEAT\] Exception while scheduling beat\..*$'
    source: {class: 'BeatReactor', versions: '<=1.0.0'}
    samples:
      - line: '[CLIENT-BEAT] Exception while scheduling beat.'
  - id: client-naming.api
    says: {en: 'a call of the naming client', zh: '命名客户端接口调用'}
    match: '^(?:initializer namespace from Credential Module .*|getServiceInfo from failover,serviceName: .*)$'
    source: {class: 'NacosNamingService', versions: 'all'}
    samples:
      - line: 'initializer namespace from Credential Module public'
      - line: 'getServiceInfo from failover,serviceName: DEFAULT_GROUP@@order-svc  data:value'
  - id: client-naming.api-failed
    says: {en: 'a call of the naming client', zh: '命名客户端接口调用', errors: true}
    level: WARN
    match: '^(?:Duplicate subscribe for groupName: .*|Subscribe from Server failed, will use local cache\. fail message:.*)$'
    source: {class: 'NacosNamingService', versions: '>=2.4.3'}
    samples:
      - line: 'Duplicate subscribe for groupName: DEFAULT_GROUP, serviceName: DEFAULT_GROUP@@order-svc; directly use current cached to notify.'
      - line: 'Subscribe from Server failed, will use local cache. fail message: '
  - id: client-naming.registers
    says: {en: 'this application registers an instance', zh: '本应用注册一个实例'}
    match: '^\[REGISTER-SERVICE\] (?<namespace>\S*+) registering service (?<service>\S++) with instance(?!: Instance\{instanceId=''null'', [^{]*serviceName=''[^''@]*+@@):? Instance\{instanceId=[^,]*+, ip=''(?<ip>[^'']*+)'', port=(?<port>\d++)(?:[^{]*?, enabled=(?<enabled>\w++)[^{]*?, clusterName=''(?!null'')(?<cluster>[^'']*+))?.*$'
    event: registering
    source: {class: 'NamingGrpcClientProxy, NamingHttpClientProxy, NamingProxy', versions: 'all'}
    samples:
      - line: '[REGISTER-SERVICE] public registering service payments with instance Instance{instanceId=''null'', ip=''10.77.0.102'', port=8081, weight=1.0, healthy=true, enabled=true, ephemeral=true, clusterName=''DEFAULT'', serviceName=''null'', metadata={}}'
        fields: {namespace: 'public', service: 'payments', ip: '10.77.0.102', port: '8081', enabled: 'true', cluster: 'DEFAULT'}
      - line: '[REGISTER-SERVICE] public registering service DEFAULT_GROUP@@bg-grpc with instance: Instance{instanceId=''null'', ip=''10.77.0.104'', port=9090, weight=1.0, healthy=true, enabled=true, ephemeral=true, clusterName=''DEFAULT'', serviceName=''null'', metadata={}}'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@bg-grpc', ip: '10.77.0.104', port: '9090', enabled: 'true', cluster: 'DEFAULT'}
    refuses:
      - '[REGISTER-SERVICE] public registering service DEFAULT_GROUP@@orders with instance: Instance{instanceId=''null'', ip=''10.0.1.21'', port=8080, weight=1.0, healthy=true, enabled=true, ephemeral=true, clusterName=''DEFAULT'', serviceName=''DEFAULT_GROUP@@orders'', metadata={}}'
  # `BeatReactor` builds the instance from its heartbeat, so it has a service name with a group, but no id.
  - id: client-naming.registers-again
    says: {en: 'a heartbeat registers an instance again that the node did not know (1.x)', zh: '节点不认识该实例，心跳线程将其重新注册（1.x）'}
    match: '^\[REGISTER-SERVICE\] (?<namespace>\S*+) registering service (?<service>\S++) with instance: Instance\{instanceId=''null'', ip=''(?<ip>[^'']*+)'', port=(?<port>\d++)[^{]*serviceName=''[^''@]*+@@.*$'
    event: registering
    trouble:
      severity: notice
      about: service
      unless: [disturbed]
      topics: [nacos]
      title: {en: 'a heartbeat registered the instance again', zh: '心跳重新注册了该实例'}
      cause: {en: 'A node answered that it did not know the instance: somebody had deleted it, it had expired after 30 s without heartbeats, or the node had restarted.', zh: '节点答复不认识该实例：它曾被删除、因 30 秒没有心跳而过期，或节点重启过。'}
      remedy: {en: 'To keep calls away from a running instance, take it offline instead of deleting it. If nobody deleted it, the logs of the Nacos servers show why it was lost.', zh: '若要让运行中的实例不再被调用，请将其下线而不是删除。若无人删除，Nacos 服务端日志可说明它丢失的原因。'}
    source: {class: 'BeatReactor, NamingProxy', versions: '<=2.1.2'}
    samples:
      - line: '[REGISTER-SERVICE] public registering service DEFAULT_GROUP@@orders with instance: Instance{instanceId=''null'', ip=''10.0.1.21'', port=8080, weight=1.0, healthy=true, enabled=true, ephemeral=true, clusterName=''DEFAULT'', serviceName=''DEFAULT_GROUP@@orders'', metadata={}}'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@orders', ip: '10.0.1.21', port: '8080'}
  - id: client-naming.http
    says: {en: 'a naming request over HTTP was sent or failed', zh: '命名 HTTP 请求的发送或失败'}
    match: '^(?:Request from server: .*|server list provided by user: .*|\[SERVER-LIST\] server list is updated: .*|\[BEAT\] .* sending beat to server: .*|\[getSTSCredential\] code:[^,]*+, accessKeyId:[^,]*+, lastUpdated:[^,]*+, expiration:.*|\[REGISTER-SERVICE\] .* registering service [^\s]*+ with instance: (?!Instance\{instanceId=[^,]*+, ip=).*|\[UPDATE-SERVICE\] .*|\[QUERY-SERVICE\] .*|\[CREATE-SERVICE\] .*|\[DELETE-SERVICE\] .*|\[NamingHttpClientManager\] Completed destruction of NacosRestTemplate)$'
    source: {class: 'HttpClient, NamingProxy, ServerListManager, NamingHttpClientProxy, NamingHttpClientManager', versions: 'all'}
    samples:
      - line: 'Request from server: http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: 'server list provided by user: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: '[SERVER-LIST] server list is updated: value'
      - line: '[BEAT] public sending beat to server: value'
      - line: '[getSTSCredential] code:12, accessKeyId:com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, lastUpdated:12, expiration:value'
      - line: '[REGISTER-SERVICE] public registering service DEFAULT_GROUP@@order-svc with instance: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: '[UPDATE-SERVICE] public update service DEFAULT_GROUP@@order-svc with instance: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: '[QUERY-SERVICE] public query service : DEFAULT_GROUP@@order-svc, DEFAULT_GROUP'
      - line: '[CREATE-SERVICE] public creating service : Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7}'
      - line: '[DELETE-SERVICE] public deleting service : DEFAULT_GROUP@@order-svc with groupName : DEFAULT_GROUP'
      - line: '[NamingHttpClientManager] Completed destruction of NacosRestTemplate'
  - id: client-naming.http-failed
    says: {en: 'a naming request over HTTP was sent or failed', zh: '命名 HTTP 请求的发送或失败', errors: true}
    match: '^(?:failed to request .*|\[NA\] failed to request.*|failed to update server list.*|\[CLIENT-BEAT\] failed to send beat: .*|request .* failed\..*|\[NA\] req api:.* failed, server\(.*|request: .* failed, servers: .*|Failed to record metrics\. Method: .*|inject ak/sk failed\..*|\[NamingHttpClientManager\] An exception occurred when the HTTP client was closed : .*)$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 10}
      unless: [reconnected]
      title: {en: 'requests from {node} to Nacos fail', zh: '{node} 对 Nacos 的请求失败'}
      cause: {en: 'Heartbeats and registrations do not arrive: after 15 s its instances count as unhealthy, after 30 s they are removed.', zh: '心跳与注册都发不出去：15 秒后其实例被视为不健康，30 秒后被移除。'}
      remedy: {en: 'Read the error in the line. If the connection is refused or times out, check that the server runs and that {this-host} reaches its port 8848. With 403 check the login; with 500 or 503 read the logs of the server.', zh: '查看该行中的错误。若是拒绝连接或超时，确认服务端在运行且{this-host}能访问其 8848 端口；403 请检查账号；500 或 503 请查看服务端日志。'}
    source: {class: 'HttpClient, NamingProxy, ServerListManager, NamingHttpClientProxy, AbstractNamingClientProxy', versions: 'all'}
    samples:
      - line: 'failed to request http://10.0.0.2:8848/nacos/v1/ns/raft/vote from http://10.0.0.2:8848/nacos/v1/ns/raft/vote'
      - line: '[NA] failed to request '
      - line: 'failed to update server list'
      - line: '[CLIENT-BEAT] failed to send beat: value'
      - line: 'request 10.0.0.2:8848 failed.'
      - line: '[NA] req api:value failed, server(value'
      - line: 'request: value failed, servers: [10.0.0.1:8848, 10.0.0.2:8848], code: java.net.ConnectException: Connection refused, msg: java.net.ConnectException: Connection refused'
      - line: 'Failed to record metrics. Method: GET, URL: http://10.0.0.2:8848/nacos/v1/ns/raft/vote, HTTP Status Code: 12'
      - line: 'inject ak/sk failed.'
      - line: '[NamingHttpClientManager] An exception occurred when the HTTP client was closed : java.net.ConnectException: Connection refused'
  - id: client-naming.http-stopping
    says: {en: 'the HTTP client for naming is closed because the client shuts down', zh: '客户端停止，命名服务的 HTTP 客户端随之关闭'}
    level: WARN
    match: '^\[NamingHttpClientManager\] (?:Start destroying NacosRestTemplate|Destruction of the end).*$'
    harmless: true
    source: {class: 'NamingHttpClientManager', versions: 'all'}
    samples:
      - line: '[NamingHttpClientManager] Start destroying NacosRestTemplate'
      - line: '[NamingHttpClientManager] Destruction of the end'
  - id: client-naming.subscribes
    says: {en: 'this application subscribes to a service in its namespace', zh: '本应用订阅其命名空间中的一个服务'}
    match: '^\[GRPC-SUBSCRIBE\] (?<namespace>\S*+) service:(?<service>[^\s,]++), group:(?<group>[^\s,]++), cluster:.*$'
    event: subscribing
    source: {class: 'NamingGrpcClientProxy', versions: '>=3.3.0', basis: source}
    samples:
      - line: '[GRPC-SUBSCRIBE] prod service:order-svc, group:DEFAULT_GROUP, cluster: '
        fields: {namespace: 'prod', service: 'order-svc', group: 'DEFAULT_GROUP'}
  - id: client-naming.grpc
    says: {en: 'an instance is registered, removed or subscribed over gRPC', zh: '通过 gRPC 注册、注销或订阅'}
    match: '^(?:\[DEREGISTER-SERVICE\] .*|\[REGISTER-SERVICE\] .* registering service [^\s]*+ with instance (?!Instance\{instanceId=[^,]*+, ip=).*|\[GRPC-SUBSCRIBE\] service:.*|\[GRPC-UNSUBSCRIBE\] (?:\S* )?service:.*|Create naming rpc client for uuid->.*|Shutdown naming grpc client proxy for  uuid->.*|shutdown and remove naming rpc client  for uuid ->.*|\[SUBSCRIBE-SERVICE\] service:.*|\[UNSUBSCRIBE-SERVICE\] service:.*|batchRegisterInstance instances: .*|batch DeregisterInstance instances: .*)$'
    source: {class: 'NamingGrpcClientProxy, NamingHttpClientProxy, NamingProxy, NamingClientProxyDelegate', versions: 'all'}
    samples:
      - line: '[DEREGISTER-SERVICE] public deregistering service DEFAULT_GROUP@@order-svc with instance: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: '[REGISTER-SERVICE] public registering service DEFAULT_GROUP@@order-svc with instance 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: '[GRPC-SUBSCRIBE] service:DEFAULT_GROUP@@order-svc, group:DEFAULT_GROUP, cluster:DEFAULT '
      - line: '[GRPC-UNSUBSCRIBE] service:DEFAULT_GROUP@@order-svc, group:DEFAULT_GROUP, cluster:DEFAULT '
      - line: '[GRPC-UNSUBSCRIBE] prod service:order-svc, group:DEFAULT_GROUP, cluster: '
      - line: 'Create naming rpc client for uuid->8a53825b-3bf6-4141-99c1-b8daeec47fc3'
      - line: 'Shutdown naming grpc client proxy for  uuid->8a53825b-3bf6-4141-99c1-b8daeec47fc3'
      - line: 'shutdown and remove naming rpc client  for uuid ->8a53825b-3bf6-4141-99c1-b8daeec47fc3'
      - line: '[SUBSCRIBE-SERVICE] service:DEFAULT_GROUP@@order-svc, group:DEFAULT_GROUP, clusters:DEFAULT '
      - line: '[UNSUBSCRIBE-SERVICE] service:DEFAULT_GROUP@@order-svc, group:DEFAULT_GROUP, cluster:DEFAULT '
      - line: 'batchRegisterInstance instances: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT ,serviceName: DEFAULT_GROUP@@order-svc begin.'
      - line: 'batch DeregisterInstance instances: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT ,serviceName: DEFAULT_GROUP@@order-svc begin.'
  - id: client-naming.grpc-failed
    says: {en: 'an instance is registered, removed or subscribed over gRPC', zh: '通过 gRPC 注册、注销或订阅', errors: true}
    match: '^(?:Server return unexpected response ''.*|Fail to shutdown naming rpc client  for uuid ->.*|Fail to record metrics for request .*|batchRegisterInstance instances is Empty:.*|batch DeregisterInstance instances is Empty:.*)$'
    source: {class: 'NamingGrpcClientProxy, NamingClientProxyDelegate', versions: '>=2.0.1'}
    samples:
      - line: 'Server return unexpected response ''com.alibaba.nacos.core.Handler'', expected response should be ''com.alibaba.nacos.core.Handler'''
      - line: 'Fail to shutdown naming rpc client  for uuid ->8a53825b-3bf6-4141-99c1-b8daeec47fc3'
      - line: 'Fail to record metrics for request com.alibaba.nacos.core.Handler'
      - line: 'batchRegisterInstance instances is Empty:10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: 'batch DeregisterInstance instances is Empty:10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
  # The client tells of the loss of a connection only after it has made the next one: this line comes last.
  - id: client-naming.connected
    says: {en: 'the naming client has a connection to Nacos', zh: '服务发现客户端已连上 Nacos'}
    level: INFO
    match: '^Grpc connection connect$'
    event: connected
    source: {class: 'NamingGrpcRedoService', versions: '>=2.0.1'}
    samples:
      - line: 'Grpc connection connect'
  - id: client-naming.redo
    says: {en: 'registrations and subscriptions are done again after a new connection', zh: '重连后重做注册与订阅'}
    level: INFO
    match: '^(?:Shutdown grpc redo service executor .*|Redo instance operation .* for [^@]*+@@.*|Redo subscriber operation .* for [^@]*+@@[^#]*+#.*)$'
    source: {class: 'NamingGrpcConnectionEventListener, NamingGrpcRedoService, RedoScheduledTask, AbstractRedoService', versions: '>=2.0.1'}
    samples:
      - line: 'Shutdown grpc redo service executor value'
      - line: 'Redo instance operation Nacos:Naming:v2:ClientData for DEFAULT_GROUP@@DEFAULT_GROUP@@order-svc'
      - line: 'Redo subscriber operation Nacos:Naming:v2:ClientData for DEFAULT_GROUP@@DEFAULT_GROUP@@order-svc#DEFAULT'
  - id: client-naming.redo-failed
    says: {en: 'registrations and subscriptions are done again after a new connection', zh: '重连后重做注册与订阅', errors: true}
    level: WARN
    match: '^(?:re subscribe service .* failed.*|redo register for service .*|Grpc connection disconnect.*|mark to redo completed.*|Grpc Connection is disconnect, skip current redo task.*)$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 6}
      unless: [reconnected]
      follows: [reasons.client-shut-down]
      title: {en: '{node} has no connection to Nacos, so it cannot register', zh: '{node} 与 Nacos 没有连接：注册请求处于等待中'}
      cause: {en: 'Every 3 s the client wants to register and subscribe again, but skips that because it has no connection.', zh: '它每 3 秒检查能否重新注册和订阅，因没有连接而跳过。'}
      remedy: {en: 'Find the lines that say why it cannot connect. Usually it cannot reach port 9848 (8848 + 1000) of the server.', zh: '查看说明无法连接原因的日志，通常是服务端的 9848 端口（8848 + 1000）。'}
    source: {class: 'NamingGrpcConnectionEventListener, NamingGrpcRedoService, RedoScheduledTask, AbstractRedoService, AbstractRedoTask', versions: '>=2.0.1'}
    samples:
      - line: 're subscribe service value failed'
      - line: 'redo register for service value@@value failed'
      - line: 'Grpc connection disconnect'
      - line: 'mark to redo completed'
      - line: 'Grpc Connection is disconnect, skip current redo task'
  - id: client-naming.list
    says: {en: 'the list of a service changed or was renewed in this application', zh: '本应用中服务列表变化或刷新'}
    match: '^(?:\[LISTENER\] adding .*|\[LISTENER\] removing .*|failover-mode: .*|update task is stopped, service:.*|Invoke event groupName: .*)$'
    source: {class: 'EventDispatcher, HostReactor, ServiceInfoHolder, ServiceInfoUpdateService, InstancesDiffer', versions: 'all'}
    samples:
      - line: '[LISTENER] adding naming with DEFAULT to listener map'
      - line: '[LISTENER] removing DEFAULT_GROUP@@order-svc with DEFAULT from listener map'
      - line: 'failover-mode: value'
      - line: 'update task is stopped, service:DEFAULT_GROUP@@order-svc, clusters:DEFAULT'
      - line: 'Invoke event groupName: DEFAULT_GROUP, serviceName: DEFAULT_GROUP@@order-svc to Listener: com.alibaba.nacos.core.Handler'
  - id: client-naming.first-instances
    says: {en: 'this application got its first list of a service', zh: '本应用收到某服务的首个实例列表'}
    match: '^init new ips\([^)]*+\) service: (?<service>\S++)(?: -> )?(?<json>.*)$'
    event: consumer-added
    set: {b: 2}
    source: {class: 'HostReactor, ServiceInfoHolder, InstancesDiffer', versions: 'all'}
    samples:
      - line: 'init new ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'
        fields: {service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'}
  - id: client-naming.new-instance
    says: {en: 'this application was told of a new instance of a service', zh: '本应用得知某服务有了新实例'}
    match: '^new ips\([^)]*+\) service: (?<service>\S++)(?: -> )?(?<json>.*)$'
    event: consumer-added
    source: {class: 'HostReactor, ServiceInfoHolder, InstancesDiffer', versions: 'all'}
    samples:
      - line: 'new ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'
        fields: {service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'}
  - id: client-naming.changed-instance
    says: {en: 'an instance changed in the list of this application', zh: '本应用列表中的实例发生变化'}
    match: '^modified ips\([^)]*+\) service: (?<service>\S++)(?: -> )?(?<json>.*)$'
    event: consumer-changed
    source: {class: 'HostReactor, ServiceInfoHolder, InstancesDiffer', versions: 'all'}
    samples:
      - line: 'modified ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":false}]'
        fields: {service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":false}]'}
  - id: client-naming.removed-instance
    says: {en: 'this application dropped an instance from its list', zh: '本应用从列表中移除了实例'}
    match: '^removed ips\([^)]*+\) service: (?<service>\S++)(?: -> )?(?<json>.*)$'
    event: consumer-dropped
    source: {class: 'HostReactor, ServiceInfoHolder, InstancesDiffer', versions: 'all'}
    samples:
      - line: 'removed ips(1) service: DEFAULT_GROUP@@orders@@east -> [{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'
        fields: {service: 'DEFAULT_GROUP@@orders@@east', json: '[{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'}
  - id: client-naming.list-received
    says: {en: 'this application got a list with instances', zh: '本应用收到了非空的实例列表'}
    match: '^current ips:\((?!0\))(?<size>[^)]*+)\) service: (?<name>\S++)(?: -> )?(?<json>.*)$'
    event: list-received
    source: {class: 'HostReactor, ServiceInfoHolder', versions: 'all'}
    samples:
      - line: 'current ips:(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'
        fields: {size: '1', name: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":true}]'}
  - id: client-naming.list-empty
    says: {en: 'the list of a service is empty in this application', zh: '本应用中某服务的实例列表为空'}
    match: '^current ips:\(0\) service: (?<name>\S++)(?: -> )?(?<json>.*)$'
    event: list-emptied
    trouble:
      severity: notice
      about: name
      unless: [starting, filled]
      title: {en: 'the application got an empty list for {name}', zh: '应用获取到的 {name} 实例列表为空'}
      cause: {en: 'The server had no enabled instance of this service in the namespace, group and cluster that the application asked for. That is normal before the first one registers and after the last one has left.', zh: '在应用所查询的命名空间、分组和集群中，服务端没有该服务的可用实例。首个实例注册之前和最后一个实例下线之后，这是正常的。'}
      remedy: {en: 'If the service should have instances, check in the console that they are running, and compare namespace (its id), group and cluster of both applications.', zh: '若该服务应有实例，请在控制台确认它们在运行，并核对双方应用的命名空间（ID）、分组和集群。'}
    source: {class: 'HostReactor, ServiceInfoHolder', versions: 'all'}
    samples:
      - line: 'current ips:(0) service: DEFAULT_GROUP@@orders -> []'
        fields: {name: 'DEFAULT_GROUP@@orders', json: '[]'}
  - id: client-naming.list-failed
    says: {en: 'the list of a service changed or was renewed in this application', zh: '本应用中服务列表变化或刷新', errors: true}
    match: '^(?:\[NA\] notify error for service: .*|out of date data received, old-t: .*|\[getServiceInfo\] serviceName:.*|process service info but serviceKey is null, service host: .*|process service info but found empty or error push, serviceKey: .*|Failed to update metrics for service info map size.*|Can''t update serviceName: .*)$'
    source: {class: 'EventDispatcher, HostReactor, ServiceInfoHolder, ServiceInfoUpdateService, InstancesDiffer', versions: 'all'}
    samples:
      - line: '[NA] notify error for service: naming, clusters: DEFAULT'
      - line: 'out of date data received, old-t: 12, new-t: 12'
      - line: '[getServiceInfo] serviceName:DEFAULT_GROUP@@order-svc, clusters:DEFAULT'
      - line: 'process service info but serviceKey is null, service host: value'
      - line: 'process service info but found empty or error push, serviceKey: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc, pushEmptyProtection: value, hosts: value'
      - line: 'Failed to update metrics for service info map size'
      - line: 'Can''t update serviceName: DEFAULT_GROUP@@order-svc, reason: java.net.ConnectException: Connection refused'
  - id: client-naming.poll-failed
    says: {en: 'this application could not renew its list of a service', zh: '本应用未能刷新某服务的实例列表'}
    match: '^\[NA\] failed to update serviceName: .*$'
    event: connection-lost
    source: {class: 'HostReactor, ServiceInfoUpdateService', versions: 'all'}
    samples:
      - line: '[NA] failed to update serviceName: DEFAULT_GROUP@@order-svc'
  - id: client-naming.push
    says: {en: 'a UDP push was received (1.x)', zh: '收到 UDP 推送（1.x）'}
    level: INFO
    match: '^received push data: (?:.* from [^\s/]*+/(?<peer>[^\s"]++)|.*)$'
    event: push-received
    source: {class: 'PushReceiver', versions: '<=2.1.2'}
    samples:
      - line: 'received push data: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"} from /10.0.0.2'
        fields: {peer: '10.0.0.2'}
      - line: 'received push data: {"type":"dom","data":'
  - id: client-naming.push-failed
    says: {en: 'a UDP push was received (1.x)', zh: '收到 UDP 推送（1.x）', errors: true}
    level: ERROR
    match: '^(?:\[NA\] init udp socket failed.*|\[NA\] error while receiving push data.*)$'
    source: {class: 'PushReceiver', versions: '<=2.1.2'}
    samples:
      - line: '[NA] init udp socket failed'
      - line: '[NA] error while receiving push data'
  - id: client-naming.failover
    says: {en: 'lists kept on disk for the case that no server answers', zh: '服务端不可用时使用的磁盘缓存'}
    match: '^(?:failover switch is not found, .*|FailoverDataSource type is .*|\[NA\] failoverdata isChangedServiceInfo\. newService:.*|\[NA\] registerFailoverServiceCnt fail\.)$'
    source: {class: 'FailoverReactor, DiskFailoverDataSource', versions: 'all'}
    samples:
      - line: 'failover switch is not found, /home/nacos/data'
      - line: 'FailoverDataSource type is com.alibaba.nacos.core.Handler'
      - line: '[NA] failoverdata isChangedServiceInfo. newService:value'
      - line: '[NA] registerFailoverServiceCnt fail.'
  - id: client-naming.failover-on
    says: {en: 'the client now serves its failover files instead of the lists from Nacos', zh: '客户端改用容灾文件，不再使用 Nacos 下发的列表'}
    match: '^failover(?:-mode is on| switch changed, new: true)$'
    event: failover-switched
    set: {b: 1}
    source: {class: 'FailoverReactor, DiskFailoverDataSource', versions: 'all'}
    samples:
      - line: 'failover-mode is on'
      - line: 'failover switch changed, new: true'
  - id: client-naming.failover-off
    says: {en: 'the client serves the lists from Nacos again', zh: '客户端恢复使用 Nacos 下发的列表'}
    match: '^failover(?:-mode is off| switch changed, new: false)$'
    event: failover-switched
    source: {class: 'FailoverReactor, DiskFailoverDataSource', versions: 'all'}
    samples:
      - line: 'failover-mode is off'
      - line: 'failover switch changed, new: false'
  - id: client-naming.failover-failed
    says: {en: 'lists kept on disk for the case that no server answers', zh: '服务端不可用时使用的磁盘缓存', errors: true}
    level: ERROR
    match: '^(?:\[NA\] failed to backup file on startup\..*|\[NA\] error while parsing cached dom : .*|\[NA\] failed to read cache for dom: .*|FailoverSwitchRefresher run err.*|\[NA\] failed to read failover switch\..*|\[NA\] failed to read cache file.*|\[NA\] failed to write cache for dom:.*|\[NA\] error while parsing cache file: .*)$'
    source: {class: 'FailoverReactor, DiskFailoverDataSource, DiskCache', versions: 'all'}
    samples:
      - line: '[NA] failed to backup file on startup.'
      - line: '[NA] error while parsing cached dom : {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
      - line: '[NA] failed to read cache for dom: /home/nacos/data'
      - line: 'FailoverSwitchRefresher run err'
      - line: '[NA] failed to read failover switch.'
      - line: '[NA] failed to read cache file'
      - line: '[NA] failed to write cache for dom:naming'
      - line: '[NA] error while parsing cache file: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
  - id: client-naming.fuzzy-watch
    says: {en: 'services that match a watched pattern', zh: '模糊订阅匹配的服务'}
    level: INFO
    match: '^(?:\[[^\]]*+\] \[notify-watcher-ok\] serviceName=.*|\[[^\]]*+\] \[notify-watcher\] task submitted to user executor, serviceName=.*|\[[^\]]*+\] \[notify-watcher\] task execute in nacos thread, serviceName=.*|\[[^\]]*+\] \[fuzzy-watch\] pattern init notify finish pattern=.*|\[[^\]]*+\] \[remove-watcher-ok\] groupKeyPattern=.*| ?+\[add-watcher-ok\] groupKeyPattern=.*|\[fuzzy-watch\] init fuzzy watch context for pattern .*|\[fuzzy-watch\] remove fuzzy watch context for pattern .*)$'
    source: {class: 'NamingFuzzyWatchContext, NamingFuzzyWatchServiceListHolder', versions: '>=3.0.3'}
    samples:
      - line: '[naming] [notify-watcher-ok] serviceName=DEFAULT_GROUP@@order-svc, groupName=DEFAULT_GROUP, namespace=public, watcher=ServiceChangedEvent{},changedType=ADD_SERVICE, job run cost=12 millis.'
      - line: '[naming] [notify-watcher] task submitted to user executor, serviceName=DEFAULT_GROUP@@order-svc, groupName=DEFAULT_GROUP, namespace=public, listener=ServiceChangedEvent{}.'
      - line: '[naming] [notify-watcher] task execute in nacos thread, serviceName=DEFAULT_GROUP@@order-svc, groupName=DEFAULT_GROUP, namespace=public, listener=ServiceChangedEvent{}.'
      - line: '[naming] [fuzzy-watch] pattern init notify finish pattern=app.yml+DEFAULT_GROUP,match service count public@@DEFAULT_GROUP@@order-svc'
      - line: '[naming] [remove-watcher-ok] groupKeyPattern=app.yml+DEFAULT_GROUP, watcher=value,uuid=8a53825b-3bf6-4141-99c1-b8daeec47fc3 '
      - line: ' [add-watcher-ok] groupKeyPattern=app.yml+DEFAULT_GROUP, watcher=value,uuid=8a53825b-3bf6-4141-99c1-b8daeec47fc3 '
      - line: '[add-watcher-ok] groupKeyPattern=app.yml+DEFAULT_GROUP, watcher=value,uuid=8a53825b-3bf6-4141-99c1-b8daeec47fc3 '
      - line: '[fuzzy-watch] init fuzzy watch context for pattern app.yml+DEFAULT_GROUP'
      - line: '[fuzzy-watch] remove fuzzy watch context for pattern app.yml+DEFAULT_GROUP'
  - id: client-naming.fuzzy-watch-failed
    says: {en: 'services that match a watched pattern', zh: '模糊订阅匹配的服务', errors: true}
    level: ERROR
    match: '^(?:\[[^\]]*+\] \[notify-watcher-error\] serviceName=.*|\[rpc-fuzzy-watch-execute\] rpc fuzzy watch exception.*| ?+fuzzy watch request fail\..*)$'
    source: {class: 'NamingFuzzyWatchContext, NamingFuzzyWatchServiceListHolder', versions: '>=3.0.3'}
    samples:
      - line: '[naming] [notify-watcher-error] serviceName=DEFAULT_GROUP@@order-svc, groupName=DEFAULT_GROUP, namespace=public, listener=ServiceChangedEvent{}, throwable=value.'
      - line: '[rpc-fuzzy-watch-execute] rpc fuzzy watch exception'
      - line: ' fuzzy watch request fail.'
      - line: 'fuzzy watch request fail.'
  - id: client-naming.setup
    says: {en: 'settings of the naming client are read', zh: '读取命名客户端配置'}
    level: INFO
    match: '^(?:initializer namespace from System Property :.*|initializer namespace from System Environment :.*|initializer namespace from ans\.namespace attribute : .*|initializer namespace from ALIBABA_ALIWARE_NAMESPACE attribute :.*|initializer namespace from namespace attribute :.*)$'
    source: {class: 'InitUtils, NacosNamingService', versions: 'all'}
    samples:
      - line: 'initializer namespace from System Property :public'
      - line: 'initializer namespace from System Environment :public'
      - line: 'initializer namespace from ans.namespace attribute : public'
      - line: 'initializer namespace from ALIBABA_ALIWARE_NAMESPACE attribute :public'
      - line: 'initializer namespace from namespace attribute :public'
  - id: client-naming.setup-failed
    says: {en: 'settings of the naming client are read', zh: '读取命名客户端配置', errors: true}
    match: '^(?:selfAmoryTag:.*|selfVipserverTag:.*|selfLocationTag:.*|string empty and then execute cause an exception\..*|string not empty and then execute cause an exception\..*)$'
    source: {class: 'EnvUtil, TemplateUtils', versions: 'all'}
    samples:
      - line: 'selfAmoryTag:null'
      - line: 'selfVipserverTag:null'
      - line: 'selfLocationTag:null'
      - line: 'string empty and then execute cause an exception.'
      - line: 'string not empty and then execute cause an exception.'
  - id: client-naming.reconnected
    says: {en: 'the client has connected again, and repeats its registrations and subscriptions', zh: '客户端已重新连接，正在重做注册和订阅'}
    level: INFO
    match: '^Grpc re-connect, redo (?:subscribe|register) services$'
    source: {class: 'NamingGrpcConnectionEventListener', versions: '>=2.0.1'}
    samples:
      - line: 'Grpc re-connect, redo subscribe services'
      - line: 'Grpc re-connect, redo register services'
