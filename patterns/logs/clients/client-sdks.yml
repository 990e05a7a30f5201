# The lists, registrations and connections of the Go, Python and Node clients.
log: client
patterns:
  - id: client-others.go-connected
    says: {en: 'the Go or Python client has connected to a server', zh: 'Go 或 Python 客户端已连上服务端'}
    match: '^(?<name>(?=[^ \d]*+\d)[\w.-]{8,80}) [Ss]uccess to connect (?:to|a) server(?: \{serverIp:(?<peer>\S++) .*?|:(?<target>[^\s,]++).*?| .*?)(?:connectionId[=:] ?(?<client>(?<madeAt>\d{13})_\S++).*)?$'
    event: connected
    source: {class: 'nacos-sdk-go rpc_client.go, nacos-sdk-python rpc_client.py', versions: '>=2.0.0'}
    samples:
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e success to connect to server {serverIp:127.0.0.1 serverPort:8848 serverGrpcPort:9848} on start up, connectionId=1662363088106_127.0.0.1_53122'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e', peer: '127.0.0.1', client: '1662363088106_127.0.0.1_53122', madeAt: '1662363088106'}
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e Success to connect to server {serverIp:127.0.0.1 serverPort:8848 serverGrpcPort:9848} on start up,connectionId=1662363088106_127.0.0.1_53122'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e', peer: '127.0.0.1', client: '1662363088106_127.0.0.1_53122', madeAt: '1662363088106'}
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e success to connect a server:127.0.0.1:9848, connectionId:1662363088106_127.0.0.1_53122'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e', target: '127.0.0.1:9848', client: '1662363088106_127.0.0.1_53122', madeAt: '1662363088106'}
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e success to connect a server {127.0.0.1 8848}'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e'}
  - id: client-sdks.python-connected
    says: {en: 'the Python client has made its first connection to a server', zh: 'Python 客户端首次连上服务端'}
    match: '^rpc client successfully connected to server:(?<peer>[^\s,]++), connection_id:(?<client>(?<madeAt>\d{13})_\S++)$'
    event: connected
    source: {class: 'nacos-sdk-python rpc_client.py', versions: '>=2.0.0'}
    samples:
      - line: 'rpc client successfully connected to server:127.0.0.1:9848, connection_id:1662363088106_127.0.0.1_53122'
        fields: {peer: '127.0.0.1:9848', client: '1662363088106_127.0.0.1_53122', madeAt: '1662363088106'}
  - id: client-sdks.server-answers
    says: {en: 'the server answered a health check after all', zh: '服务端健康检查成功'}
    match: '^(?<name>(?=[^ \d]*+\d)[\w.-]{8,80}) [Ss]erver check success, ?currentServer is .*$'
    event: connected
    source: {class: 'nacos-sdk-go rpc_client.go', versions: '>=2.0.0'}
    samples:
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e server check success, currentServer is {serverIp:127.0.0.1 serverPort:8848 serverGrpcPort:9848}'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e'}
  - id: client-sdks.connection-lost
    says: {en: 'the Go or Python client has lost its connection to a server', zh: 'Go 或 Python 客户端与服务端的连接已断开'}
    match: '^(?:(?:connectionId )?(?<client>\d{13}_\S++)|(?<name>(?=[^ \d]*+\d)[\w.-]{8,80})) (?:try to re connect to a new server|[Ss]erver healthy check fail|received error event, isRunning:|[Rr]equest stream (?:error|onCompleted), switch server).*$'
    event: connection-lost
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 10}
      unless: [reconnected, starting]
      title: {en: '{node} has lost its connection to Nacos', zh: '{node} 与 Nacos 的连接已断开'}
      cause: {en: 'Until it is connected again it keeps its last lists, and Nacos removes its ephemeral instances.', zh: '重新连上之前，它沿用最后收到的列表，Nacos 也会移除它的临时实例。'}
      remedy: {en: 'Check that the server runs, and that {this-host} reaches its port 9848 (8848 + 1000).', zh: '确认服务端在运行，且{this-host}能访问其 9848 端口（8848 + 1000）。'}
    source: {class: 'nacos-sdk-go rpc_client.go, grpc_client.go, nacos-sdk-python rpc_client.py', versions: '>=2.0.0'}
    samples:
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e try to re connect to a new server, server is not appointed, will choose a random server.'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e'}
      - line: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e Server healthy check fail,currentConnection=1662363088106_127.0.0.1_53122'
        fields: {name: '0f5d3ce2-8a7c-4f4c-9d0e-2f4a5b6c7d8e'}
      - line: 'connectionId 1662363088106_127.0.0.1_53122 request stream error, switch server, error=EOF'
        fields: {client: '1662363088106_127.0.0.1_53122'}
      - line: 'connectionId 1662363088106_127.0.0.1_53122 received error event, isRunning:true, isAbandon=false, error=EOF'
        fields: {client: '1662363088106_127.0.0.1_53122'}
      - line: '1662363088106_127.0.0.1_53122 request stream onCompleted, switch server'
        fields: {client: '1662363088106_127.0.0.1_53122'}
  - id: client-sdks.python-stream-broken
    says: {en: 'a connection of the Python client has ended', zh: 'Python 客户端的一条连接已中断'}
    match: '^\[(?<client>\d{13}_[^\]\s]++)\] bi stream broken.*$'
    event: connection-lost
    source: {class: 'nacos-sdk-python grpc_client.py', versions: '>=3.2.0'}
    samples:
      - line: '[1662363088106_127.0.0.1_53122] bi stream broken: <AioRpcError of RPC that terminated with:'
        fields: {client: '1662363088106_127.0.0.1_53122'}
  # 1.0 does not fill the places of this line: it writes "%s" twice, and the values after them.
  - id: client-others.go-list-received
    says: {en: 'this application got a list with instances', zh: '本应用收到了非空的实例列表'}
    match: '^service key:(?:%s was updated to:%s)?(?<service>(?:[^@\s{]++@@)?(?<name>[^@\s{]++)(?:@@[^\s{]*+)?).*?"hosts":(?<json>\[\{.*)$'
    event: list-received
    source: {class: 'nacos-sdk-go naming_client', versions: 'all'}
    samples:
      - line: 'service key:DEFAULT_GROUP@@demo.go was updated to:{"hosts":[{"ip":"10.0.0.10","port":80}]}'
        fields: {service: 'DEFAULT_GROUP@@demo.go', name: 'demo.go', json: '[{"ip":"10.0.0.10","port":80}]}'}
      - line: 'service key:%s was updated to:%sDEFAULT_GROUP@@demo.go{"dom":"","hosts":[{"ip":"10.0.0.10"}]}'
        fields: {service: 'DEFAULT_GROUP@@demo.go', name: 'demo.go', json: '[{"ip":"10.0.0.10"}]}'}
      - line: 'service key:SHOP@@demo.go@@east was updated to:{"hosts":[{"port":80}]}'
        fields: {service: 'SHOP@@demo.go@@east', name: 'demo.go', json: '[{"port":80}]}'}
  - id: client-sdks.python-list-received
    says: {en: 'this application got a list with instances', zh: '本应用收到了非空的实例列表'}
    match: '^service key: (?<service>(?:[^@\s{]++@@)?(?<name>[^@\s{]++)(?:@@[^\s{]*+)?) was updated to: .*? hosts=(?<json>\[Instance\(.*)$'
    event: list-received
    source: {class: 'nacos-sdk-python service_info_cache.py', versions: '>=2.0.0'}
    samples:
      - line: 'service key: SHOP@@orders@@east was updated to: name=''orders'' hosts=[Instance(port=80)]'
        fields: {service: 'SHOP@@orders@@east', name: 'orders', json: '[Instance(port=80)]'}
  - id: client-sdks.list-empty
    says: {en: 'the list of a service is empty in this application', zh: '本应用中某服务的实例列表为空'}
    match: '^service key: ?(?:%s was updated to:%s)?(?<service>(?:[^@\s{]++@@)?(?<name>[^@\s{]++)(?:@@[^\s{]*+)?).*?(?:"hosts":| hosts=)(?<json>\[\]|null).*$'
    event: list-emptied
    source: {class: 'nacos-sdk-go naming_client, nacos-sdk-python service_info_cache.py', versions: 'all'}
    samples:
      - line: 'service key:DEFAULT_GROUP@@demo.go was updated to:{"hosts":[]}'
        fields: {service: 'DEFAULT_GROUP@@demo.go', name: 'demo.go', json: '[]'}
      - line: 'service key: DEFAULT_GROUP@@orders was updated to: name=''orders'' hosts=[] lastRefTime=1'
        fields: {service: 'DEFAULT_GROUP@@orders', name: 'orders', json: '[]'}
      - line: 'service key:%s was updated to:%sSHOP@@demo.go@@east{"hosts":null}'
        fields: {service: 'SHOP@@demo.go@@east', name: 'demo.go', json: 'null'}
  - id: client-others.go-registers
    says: {en: 'this application registers an instance', zh: '本应用注册一个实例'}
    match: '^register instance namespaceId:<(?<namespace>[^>]*+)>,serviceName:<(?<service>[^>]++)> with instance:<\{(?=.*?"ip":"(?<ip>[^"]*+)")(?=.*?"port":(?<port>\d++))(?!.*"(?:enabled":false|weight":0[,}]))(?:.*?"clusterName":"(?<cluster>[^"]++))?.*$'
    event: registering
    source: {class: 'nacos-sdk-go naming_client', versions: 'all'}
    samples:
      - line: 'register instance namespaceId:<public>,serviceName:<DEFAULT_GROUP@@demo.go> with instance:<{"port":8080,"ip":"10.0.0.10","weight":0.5,"enabled":true}>'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@demo.go', ip: '10.0.0.10', port: '8080'}
      - line: 'register instance namespaceId:<dev>,serviceName:<demo.go> with instance:<{"ip":"10.0.0.10","port":8080,"clusterName":"east"}>'
        fields: {namespace: 'dev', service: 'demo.go', ip: '10.0.0.10', port: '8080', cluster: 'east'}
    refuses:
      - 'register instance namespaceId:<public>,serviceName:<demo.go> with instance:<{"ip":"10.0.0.10","port":8080,"enabled":false}>'
      - 'register instance namespaceId:<public>,serviceName:<demo.go> with instance:<{"ip":"10.0.0.10","port":8080,"weight":0}>'
  - id: client-others.go-registers-unused
    says: {en: 'the Go program registers an instance that is offline or has weight 0', zh: 'Go 程序注册的实例处于下线状态或权重为 0'}
    match: '^register instance namespaceId:<(?<namespace>[^>]*+)>,serviceName:<(?<service>[^>]++)> with instance:<\{(?=.*?"ip":"(?<ip>[^"]*+)")(?=.*?"port":(?<port>\d++))(?:.*"enabled":(?<enabled>false)|.*"weight":0[,}]).*$'
    event: registering
    set: {b: 1}
    trouble:
      severity: warning
      about: service
      lasting: true
      unless: [registered]
      title: {en: 'the Go program registers {service} offline or with weight 0, so callers do not get it', zh: 'Go 程序注册的 {service} 处于下线状态或权重为 0，调用方拿不到该实例'}
      cause: {en: 'Go sends 0 and false for the fields of RegisterInstanceParam that the program does not set.', zh: 'RegisterInstanceParam 中未设置的字段，Go 会按 0 和 false 发送。'}
      remedy: {en: 'Unless that is meant, set Enable: true, Healthy: true and Weight: 1 in RegisterInstanceParam.', zh: '若非有意如此，请在 RegisterInstanceParam 中设置 Enable: true、Healthy: true 和 Weight: 1。'}
    source: {class: 'nacos-sdk-go naming_client', versions: 'all'}
    samples:
      - line: 'register instance namespaceId:<public>,serviceName:<demo.go> with instance:<{"ip":"10.0.0.10","port":8080,"weight":1,"enabled":false}>'
        fields: {namespace: 'public', service: 'demo.go', ip: '10.0.0.10', port: '8080', enabled: 'false'}
      - line: 'register instance namespaceId:<dev>,serviceName:<demo.go> with instance:<{"ip":"10.0.0.10","port":8080,"weight":0,"enabled":true}>'
        fields: {namespace: 'dev', service: 'demo.go', ip: '10.0.0.10', port: '8080'}
  - id: client-sdks.python-registers
    says: {en: 'this application registers an instance', zh: '本应用注册一个实例'}
    match: '^register (?:ephemeral |persistent )?instance service_name:(?<service>[^,]++), group_name:(?<group>[^,]*+), namespace:(?<namespace>[^,]*+), instance:.*?\bip=''(?<ip>[^'']++)'',? port=(?<port>\d++)(?:.*? enabled=(?<enabled>\w++).*? clusterName=''(?<cluster>[^'']*+))?.*$'
    event: registering
    source: {class: 'nacos-sdk-python naming_grpc_client_proxy.py', versions: '>=2.0.0'}
    samples:
      - line: 'register ephemeral instance service_name:orders, group_name:SHOP, namespace:public, instance:Instance(instanceId='''', ip=''10.0.0.10'', port=8080, weight=1.0, healthy=True, enabled=True, ephemeral=True, clusterName=''DEFAULT'', serviceName='''', metadata={})'
        fields: {service: 'orders', group: 'SHOP', namespace: 'public', ip: '10.0.0.10', port: '8080', enabled: 'True', cluster: 'DEFAULT'}
      - line: 'register persistent instance service_name:orders, group_name:SHOP, namespace:dev, instance:ip=''10.0.0.10'' port=8080'
        fields: {service: 'orders', group: 'SHOP', namespace: 'dev', ip: '10.0.0.10', port: '8080'}
      - line: 'register instance service_name:orders, group_name:SHOP, namespace:dev, instance:ip=''10.0.0.10'' port=8080'
        fields: {service: 'orders', group: 'SHOP', namespace: 'dev', ip: '10.0.0.10', port: '8080'}
  - id: client-sdks.python-http-registers
    says: {en: 'this application registers an instance', zh: '本应用注册一个实例'}
    match: '^\[add-naming-instance\] ip:(?<ip>[^,]++), port:(?<port>\d++), service_name:(?<service>[^,]++), namespace:(?<namespace>[^,]*+)$'
    event: registering
    source: {class: 'nacos-sdk-python client.py', versions: 'all'}
    samples:
      - line: '[add-naming-instance] ip:10.0.0.10, port:8080, service_name:orders, namespace:public'
        fields: {ip: '10.0.0.10', port: '8080', service: 'orders', namespace: 'public'}
  - id: client-sdks.python-naming
    says: {en: 'the Python client about services and instances', zh: 'Python 客户端的服务与实例操作'}
    match: '^(?:get service info from cache, key: |received naming push service info: |(?:un)?subscribe service_name:|deregister (?:ephemeral |persistent )?instance ip:|current service map size: |receive stream server request, connection_id:).*$'
    source: {class: 'nacos-sdk-python naming_grpc_client_proxy.py, service_info_cache.py', versions: '>=2.0.0'}
    samples:
      - line: 'get service info from cache, key: DEFAULT_GROUP@@orders，instances:None'
      - line: 'received naming push service info: name=''orders'' hosts=[]'
      - line: 'subscribe service_name:orders, group_name:DEFAULT_GROUP, clusters:, namespace:public'
      - line: 'deregister ephemeral instance ip:10.0.0.10, port:8080, service_name:orders'
      - line: 'current service map size: 1'
      - line: 'receive stream server request, connection_id:1662363088106_127.0.0.1_53122, original info: metadata {'
      - line: 'unsubscribe service_name:orders, group_name:DEFAULT_GROUP, clusters:, namespace:public'
      - line: 'deregister persistent instance ip:10.0.0.10, port:8080, service_name:orders'
      - line: 'deregister instance ip:10.0.0.10, port:8080, service_name:orders'
  - id: client-sdks.python-no-cache
    says: {en: 'the Python client has stored no lists of instances yet and asks the server, which is normal', zh: 'Python 客户端还没有实例列表的本地缓存，转而请求服务端，属于正常现象'}
    match: '^directory not found: \S*[/\\]naming[/\\]\S*$'
    harmless: true
    source: {class: 'nacos-sdk-python file_util.py', versions: '>=2.0.0'}
    samples:
      - line: 'directory not found: /home/app/nacos/cache/naming/'
  # The application gives the Node client its logger. That of Egg writes the process id before the message.
  - id: client-sdks.node-started
    says: {en: 'a Node program created a naming client', zh: 'Node 程序创建了服务发现客户端'}
    match: '^(?:\d{1,7} )?\[PushReceiver\] udp server listen on .*$'
    event: client-started
    source: {class: 'nacos-sdk-nodejs push_receiver.js', versions: 'all'}
    samples:
      - line: '[PushReceiver] udp server listen on 0.0.0.0:54321'
      - line: '4120 [PushReceiver] udp server listen on 0.0.0.0:54321'
  - id: client-sdks.node-push
    says: {en: 'a UDP push was received (1.x)', zh: '收到 UDP 推送（1.x）'}
    match: '^(?:\d{1,7} )?\[PushReceiver\] received push data: .* from (?<peer>\S+):\d++$'
    event: push-received
    source: {class: 'nacos-sdk-nodejs push_receiver.js', versions: 'all'}
    samples:
      - line: '[PushReceiver] received push data: {"type":"dom"} from 10.0.0.2:41000'
        fields: {peer: '10.0.0.2'}
      - line: '4120 [PushReceiver] received push data: {"type":"dom"} from 10.0.0.2:41000'
        fields: {peer: '10.0.0.2'}
  - id: client-sdks.node-poll-failed
    says: {en: 'this application could not renew its list of a service', zh: '本应用未能刷新某服务的实例列表'}
    match: '^(?:\d{1,7} )?(?:[\w.]*Error: )?failed to update serviceName: \S+, caused by: .*$'
    event: connection-lost
    source: {class: 'nacos-sdk-nodejs host_reactor.js', versions: 'all'}
    samples:
      - line: 'Error: failed to update serviceName: DEFAULT_GROUP@@orders, caused by: connect ETIMEDOUT'
      - line: '4120 Error: failed to update serviceName: DEFAULT_GROUP@@orders, caused by: connect ETIMEDOUT'
  - id: client-sdks.node-registers
    says: {en: 'this application registers an instance', zh: '本应用注册一个实例'}
    match: '^(?:\d{1,7} )?\[NameProxy\]\[REGISTER-SERVICE\] (?<namespace>\S*+) registering service: (?<service>\S++) with instance:\{(?=.*?"ip":"(?<ip>[^"]*+)")(?=.*?"port":"?(?<port>\d++))(?:.*?"enabled":(?<enabled>\w++).*?"clusterName":"(?<cluster>[^"]*+))?.*$'
    event: registering
    source: {class: 'nacos-sdk-nodejs proxy.js', versions: 'all'}
    samples:
      - line: '[NameProxy][REGISTER-SERVICE] public registering service: DEFAULT_GROUP@@web with instance:{"ip":"10.0.0.10","port":7001,"weight":1,"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","metadata":{}}'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@web', ip: '10.0.0.10', port: '7001', enabled: 'true', cluster: 'DEFAULT'}
      - line: '4120 [NameProxy][REGISTER-SERVICE] public registering service: DEFAULT_GROUP@@web with instance:{"ip":"10.0.0.10","port":7001,"weight":1,"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","metadata":{}}'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@web', ip: '10.0.0.10', port: '7001', enabled: 'true', cluster: 'DEFAULT'}
  - id: client-sdks.node-deregisters
    says: {en: 'this application deregisters an instance', zh: '本应用注销一个实例'}
    match: '^(?:\d{1,7} )?\[NameProxy\]\[DEREGISTER-SERVICE\] .*$'
    source: {class: 'nacos-sdk-nodejs proxy.js', versions: 'all'}
    samples:
      - line: '[NameProxy][DEREGISTER-SERVICE] public deregistering service: DEFAULT_GROUP@@web with instance:{}'
      - line: '4120 [NameProxy][DEREGISTER-SERVICE] public deregistering service: DEFAULT_GROUP@@web with instance:{}'
  # With a = 1 the line may be the whole first list.
  - id: client-sdks.node-new-instance
    says: {en: 'this application learned of a new instance of a service', zh: '本应用得知某服务有了新实例'}
    match: '^(?:\d{1,7} )?\[HostReactor\] new ips\((?<size>\d++)\) service: (?<service>\S++) -> (?<json>.*)$'
    event: consumer-added
    set: {a: 1}
    source: {class: 'nacos-sdk-nodejs host_reactor.js', versions: 'all'}
    samples:
      - line: '[HostReactor] new ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080}]'
        fields: {size: '1', service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080}]'}
      - line: '4120 [HostReactor] new ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080}]'
        fields: {size: '1', service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080}]'}
  - id: client-sdks.node-changed-instance
    says: {en: 'an instance changed in the list of this application', zh: '本应用列表中的实例发生变化'}
    match: '^(?:\d{1,7} )?\[HostReactor\] modified ips\((?<size>\d++)\) service: (?<service>\S++) -> (?<json>.*)$'
    event: consumer-changed
    source: {class: 'nacos-sdk-nodejs host_reactor.js', versions: 'all'}
    samples:
      - line: '[HostReactor] modified ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080}]'
        fields: {size: '1', service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080}]'}
      - line: '4120 [HostReactor] modified ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080}]'
        fields: {size: '1', service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080}]'}
  - id: client-sdks.node-removed-instance
    says: {en: 'this application dropped an instance from its list', zh: '本应用从列表中移除了实例'}
    match: '^(?:\d{1,7} )?\[HostReactor\] removed ips\((?<size>\d++)\) service: (?<service>\S++) -> (?<json>.*)$'
    event: consumer-dropped
    source: {class: 'nacos-sdk-nodejs host_reactor.js', versions: 'all'}
    samples:
      - line: '[HostReactor] removed ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080}]'
        fields: {size: '1', service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080}]'}
      - line: '4120 [HostReactor] removed ips(1) service: DEFAULT_GROUP@@orders -> [{"ip":"10.0.1.21","port":8080}]'
        fields: {size: '1', service: 'DEFAULT_GROUP@@orders', json: '[{"ip":"10.0.1.21","port":8080}]'}
