# naming-server.log: clients, services, 1.x data and the healthy list.
log: naming-server
patterns:
  - id: naming-server.client-connect
    says: {en: 'a client is known to this node from now on', zh: '本节点开始知道该客户端'}
    level: INFO
    match: '^Client connection (?<client>(?<knownSince>\d{13}(?=_))?\S+) connect$'
    event: client-connect
    source: {class: 'ConnectionBasedClientManager, EphemeralIpPortClientManager', versions: '>=2.0.0'}
    samples:
      - line: 'Client connection 10.88.0.2:8080#true connect'
        fields: {client: '10.88.0.2:8080#true'}
      - line: 'Client connection 1795389121258_10.77.0.104_56686 connect'
        fields: {client: '1795389121258_10.77.0.104_56686', knownSince: '1795389121258'}
      - line: 'Client connection 10.9.0.3:8080#true connect'
        fields: {client: '10.9.0.3:8080#true'}
    refuses:
      - 'Client connection 10.88.0.6:8080#true disconnect, remove instances and subscribers'
  - id: naming-server.client-disconnect
    says: {en: 'a client is gone from this node with its instances, if it had any', zh: '该客户端及其实例（如有）已从本节点移除'}
    level: INFO
    match: '^Client connection (?<client>\S+) disconnect(?:, remove instances and subscribers)?$'
    event: client-disconnect
    source: {class: 'ConnectionBasedClientManager, EphemeralIpPortClientManager', versions: '>=2.0.0'}
    samples:
      - line: 'Client connection 10.0.4.3:8080#true disconnect, remove instances and subscribers'
        fields: {client: '10.0.4.3:8080#true'}
      - line: 'Client connection 1795387825720_10.77.0.2_37366 disconnect, remove instances and subscribers'
        fields: {client: '1795387825720_10.77.0.2_37366'}
      - line: 'Client connection 10.0.8.1:8080#true disconnect, remove instances and subscribers'
        fields: {client: '10.0.8.1:8080#true'}
    refuses:
      - 'Client connection 10.88.0.3:8080#true connect'
  - id: naming-server.http-client-connect
    says: {en: 'an HTTP client of an AI endpoint is known to this node', zh: '本节点新增一个 AI 端点的 HTTP 客户端'}
    level: INFO
    match: '^(?:Synced )?HTTP client connection (?<client>\S+) connect$'
    event: client-connect
    source: {class: 'HttpConnectionBasedClientManager', versions: '>=3.3.0'}
    samples:
      - line: 'HTTP client connection HTTP_CLIENT@@a1b2-0 connect'
        fields: {client: 'HTTP_CLIENT@@a1b2-0'}
      - line: 'Synced HTTP client connection HTTP_CLIENT@@a1b2-0 connect'
        fields: {client: 'HTTP_CLIENT@@a1b2-0'}
  - id: naming-server.http-client-disconnect
    says: {en: 'an HTTP client of an AI endpoint is gone from this node with its instances', zh: 'AI 端点的 HTTP 客户端及其实例已从本节点移除'}
    level: INFO
    match: '^HTTP client connection (?<client>\S+) disconnect, remove instances and subscribers$'
    event: client-disconnect
    source: {class: 'HttpConnectionBasedClientManager', versions: '>=3.3.0'}
    samples:
      - line: 'HTTP client connection HTTP_CLIENT@@a1b2-0 disconnect, remove instances and subscribers'
        fields: {client: 'HTTP_CLIENT@@a1b2-0'}
  - id: naming-server.persistent-disconnect
    says: {en: 'the last persistent instance of an address was removed', zh: '该地址最后一个永久实例被移除'}
    match: '^Persistent client connection (?<client>\S+) disconnect$'
    event: client-disconnect
    source: {class: 'PersistentIpPortClientManager', versions: '>=2.0.0'}
    samples:
      - line: 'Persistent client connection 10.1.1.5:8080#false disconnect'
        fields: {client: '10.1.1.5:8080#false'}
  - id: naming-server.client-change
    says: {en: 'a client published an instance of a service on this node', zh: '客户端在本节点发布了某服务的实例'}
    level: INFO
    match: '^Client change for service Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, (?<client>\S+)$'
    event: client-change
    source: {class: 'AbstractClient', versions: '>=2.0.0'}
    samples:
      - line: 'Client change for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''bg-service-1'', ephemeral=true, revision=0}, 10.88.0.5:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'bg-service-1', ephemeral: 'true', revision: '0', client: '10.88.0.5:8080#true'}
      - line: 'Client change for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-0'', ephemeral=true, revision=0}, 10.0.4.1:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-0', ephemeral: 'true', revision: '0', client: '10.0.4.1:8080#true'}
      - line: 'Client change for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''svc-0'', ephemeral=true, revision=0}, 10.0.9.1:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'svc-0', ephemeral: 'true', revision: '0', client: '10.0.9.1:8080#true'}
      - line: 'Client change for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''bg-service-1'', ephemeral=false, revision=0}, 10.88.0.5:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'bg-service-1', ephemeral: 'false', revision: '0', client: '10.88.0.5:8080#true'}
    refuses:
      - 'Client remove for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-grpc'', ephemeral=true, revision=1}, 1795389147296_10.77.0.102_35114'
  - id: naming-server.client-remove
    says: {en: 'a client no longer publishes an instance of a service on this node', zh: '客户端在本节点撤下了某服务的实例'}
    level: INFO
    match: '^Client remove for service Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, (?<client>\S+)$'
    event: client-remove
    source: {class: 'AbstractClient', versions: '>=2.0.0'}
    samples:
      - line: 'Client remove for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-2'', ephemeral=true, revision=1}, 10.0.4.3:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-2', ephemeral: 'true', revision: '1', client: '10.0.4.3:8080#true'}
      - line: 'Client remove for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''svc-1'', ephemeral=true, revision=3}, 10.0.9.7:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'svc-1', ephemeral: 'true', revision: '3', client: '10.0.9.7:8080#true'}
      - line: 'Client remove for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=3}, 10.0.1.21:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'true', revision: '3', client: '10.0.1.21:8080#true'}
      - line: 'Client remove for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-2'', ephemeral=false, revision=1}, 10.0.4.3:8080#true'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-2', ephemeral: 'false', revision: '1', client: '10.0.4.3:8080#true'}
  - id: naming-server.remove-unknown-client
    says: {en: 'a removal named a client that this node does not have; nothing changed', zh: '注销请求指向本节点不存在的客户端，未产生变化'}
    level: WARN
    match: '^remove instance from non-exist client: (?<client>\S+)$'
    event: remove-unknown-client
    trouble:
      severity: notice
      title: {en: 'a removal on {node} changed nothing: it has no client {client}', zh: '{node} 上的一次注销没有效果：该节点没有客户端 {client}'}
      cause: {en: 'An instance that a gRPC client registered belongs to its connection, not to its address.', zh: '通过 gRPC 注册的实例属于其连接，而不属于其地址。'}
      remedy: {en: 'If the instance is still listed, take it offline instead of deleting it, or stop its client.', zh: '若该实例仍在列表中，请改用下线而不是删除，或停掉其客户端。'}
    source: {class: 'InstanceOperatorClientImpl', versions: '>=2.0.0'}
    samples:
      - line: 'remove instance from non-exist client: 10.77.0.102:8080#true'
        fields: {client: '10.77.0.102:8080#true'}
  - id: naming-server.remove-unknown-service
    says: {en: 'a removal named a service that this node does not have; nothing changed', zh: '注销请求指向本节点不存在的服务，未产生变化'}
    match: '^remove instance from non-exist service: .+$'
    source: {class: 'InstanceController, EphemeralClientOperationServiceImpl', versions: 'all'}
    samples:
      - line: 'remove instance from non-exist service: DEFAULT_GROUP@@order-svc'
  - id: naming-server.client-already-gone
    says: {en: 'a request came for a client that has left; it was ignored', zh: '请求到达时客户端已离开，被忽略'}
    match: '^Client connection \S+ (?:already disconnect|type is not ephemeral)$'
    source: {class: 'EphemeralClientOperationServiceImpl', versions: '>=2.0.3'}
    samples:
      - line: 'Client connection 1695112233445_10.1.1.5_54321 already disconnect'
      - line: 'Client connection 1695112233445_10.1.1.5_54321 type is not ephemeral'
  - id: naming-server.metadata-expired
    says: {en: 'the kept metadata of a removed instance or service was dropped; with it the memory of an offline', zh: '已移除实例或服务的元数据被清除，下线记录随之丢失'}
    level: INFO
    match: '^Remove expired metadata ExpiredMetadataInfo\{service=Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, metadataId=''(?<metadataId>[^'']*)'', createTime=[^}]*\}$'
    event: metadata-expired
    source: {class: 'ExpiredMetadataCleaner', versions: '>=2.0.0'}
    samples:
      - line: 'Remove expired metadata ExpiredMetadataInfo{service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=2}, metadataId=''10.77.0.102:8080:DEFAULT'', createTime=Mon Nov 23 06:52:00 CST 2026}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'true', revision: '2', metadataId: '10.77.0.102:8080:DEFAULT'}
      - line: 'Remove expired metadata ExpiredMetadataInfo{service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-0'', ephemeral=true, revision=4}, metadataId=''10.0.4.1:8080:DEFAULT'', createTime=Mon Nov 23 07:13:56 CST 2026}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-0', ephemeral: 'true', revision: '4', metadataId: '10.0.4.1:8080:DEFAULT'}
      - line: 'Remove expired metadata ExpiredMetadataInfo{service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=3}, metadataId=''10.77.0.102:8080:DEFAULT'', createTime=Mon Nov 23 06:18:23 CST 2026}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'true', revision: '3', metadataId: '10.77.0.102:8080:DEFAULT'}
      - line: 'Remove expired metadata ExpiredMetadataInfo{service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=false, revision=2}, metadataId=''10.77.0.102:8080:DEFAULT'', createTime=Mon Nov 23 06:52:00 CST 2026}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'false', revision: '2', metadataId: '10.77.0.102:8080:DEFAULT'}
  - id: naming-server.metadata-kept
    says: {en: 'the instance is still registered, so its metadata stays: an offline stays in force', zh: '实例仍处于注册状态，其元数据被保留：下线状态继续有效'}
    match: '^Instance is still registered, keep metadata ExpiredMetadataInfo\{.*$'
    source: {class: 'ExpiredMetadataCleaner', versions: '>=3.3.0'}
    samples:
      - line: 'Instance is still registered, keep metadata ExpiredMetadataInfo{service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=2}, metadataId=''10.0.1.21:8080:DEFAULT''}'
  - id: naming-server.auto-delete
    says: {en: 'an instance without heartbeats was removed', zh: '长时间无心跳的实例被自动删除'}
    level: INFO
    match: '^\[AUTO-DELETE-IP\] service: Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, ip: (?<json>\{.*\})$'
    event: auto-delete
    source: {class: 'ExpiredInstanceChecker', versions: '>=2.0.0'}
    samples:
      - line: '[AUTO-DELETE-IP] service: Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-2'', ephemeral=true, revision=1}, ip: {"ip":"10.0.4.3","port":8080,"healthy":false,"cluster":"DEFAULT","extendDatum":{"customInstanceId":"10.0.4.3#8080#DEFAULT#DEFAULT_GROUP@@cut-2"},"lastHeartBeatTime":1795389160110,"metadataId":"10.0.4.3:8080:DEFAULT"}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-2', ephemeral: 'true', revision: '1', json: '{"ip":"10.0.4.3","port":8080,"healthy":false,"cluster":"DEFAULT","extendDatum":{"customInstanceId":"10.0.4.3#8080#DEFAULT#DEFAULT_GROUP@@cut-2"},"lastHeartBeatTime":1795389160110,"metadataId":"10.0.4.3:8080:DEFAULT"}'}
      - line: '[AUTO-DELETE-IP] service: Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''slow-5'', ephemeral=true, revision=1}, ip: {"ip":"10.0.3.6","port":8080,"healthy":false,"cluster":"DEFAULT","extendDatum":{"customInstanceId":"10.0.3.6#8080#DEFAULT#DEFAULT_GROUP@@slow-5"},"lastHeartBeatTime":1795385364993,"metadataId":"10.0.3.6:8080:DEFAULT"}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'slow-5', ephemeral: 'true', revision: '1', json: '{"ip":"10.0.3.6","port":8080,"healthy":false,"cluster":"DEFAULT","extendDatum":{"customInstanceId":"10.0.3.6#8080#DEFAULT#DEFAULT_GROUP@@slow-5"},"lastHeartBeatTime":1795385364993,"metadataId":"10.0.3.6:8080:DEFAULT"}'}
      - line: '[AUTO-DELETE-IP] service: Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-2'', ephemeral=false, revision=1}, ip: {"ip":"10.0.4.3","port":8080,"healthy":false,"cluster":"DEFAULT","extendDatum":{"customInstanceId":"10.0.4.3#8080#DEFAULT#DEFAULT_GROUP@@cut-2"},"lastHeartBeatTime":1795389160110,"metadataId":"10.0.4.3:8080:DEFAULT"}'
        fields: {namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-2', ephemeral: 'false', revision: '1', json: '{"ip":"10.0.4.3","port":8080,"healthy":false,"cluster":"DEFAULT","extendDatum":{"customInstanceId":"10.0.4.3#8080#DEFAULT#DEFAULT_GROUP@@cut-2"},"lastHeartBeatTime":1795389160110,"metadataId":"10.0.4.3:8080:DEFAULT"}'}
  - id: naming-server.auto-delete-v1
    says: {en: 'an instance without heartbeats was removed', zh: '长时间无心跳的实例被自动删除'}
    level: INFO
    match: '^\[AUTO-DELETE-IP\] service: (?<service>[^,{]+), ip: (?<json>\{.*\})$'
    event: auto-delete
    source: {class: 'ClientBeatCheckTask', versions: '<2.2.0'}
    samples:
      - line: '[AUTO-DELETE-IP] service: DEFAULT_GROUP@@slow-5, ip: {"instanceId":"10.0.3.6#8080#DEFAULT#DEFAULT_GROUP@@slow-5","ip":"10.0.3.6","port":8080,"weight":1.0,"healthy":false,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@slow-5","metadata":{},"lastBeat":1795386889719,"marked":false,"app":"unknown","instanceIdGenerator":"simple","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceHeartBeatInterval":5000}'
        fields: {service: 'DEFAULT_GROUP@@slow-5', json: '{"instanceId":"10.0.3.6#8080#DEFAULT#DEFAULT_GROUP@@slow-5","ip":"10.0.3.6","port":8080,"weight":1.0,"healthy":false,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@slow-5","metadata":{},"lastBeat":1795386889719,"marked":false,"app":"unknown","instanceIdGenerator":"simple","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceHeartBeatInterval":5000}'}
      - line: '[AUTO-DELETE-IP] service: DEFAULT_GROUP@@orders, ip: {"instanceId":"10.0.1.21#8080#DEFAULT#DEFAULT_GROUP@@orders","ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":false,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@orders","metadata":{},"lastBeat":1795386892160,"marked":false,"app":"unknown","instanceIdGenerator":"simple","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceHeartBeatInterval":5000}'
        fields: {service: 'DEFAULT_GROUP@@orders', json: '{"instanceId":"10.0.1.21#8080#DEFAULT#DEFAULT_GROUP@@orders","ip":"10.0.1.21","port":8080,"weight":1.0,"healthy":false,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@orders","metadata":{},"lastBeat":1795386892160,"marked":false,"app":"unknown","instanceIdGenerator":"simple","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceHeartBeatInterval":5000}'}
      - line: '[AUTO-DELETE-IP] service: DEFAULT_GROUP@@bg-grpc, ip: {"instanceId":"10.77.0.104#9090#DEFAULT#DEFAULT_GROUP@@bg-grpc","ip":"10.77.0.104","port":9090,"weight":1.0,"healthy":false,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@bg-grpc","metadata":{},"lastBeat":1795386881112,"marked":false,"app":"unknown","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceIdGenerator":"simple","instanceHeartBeatInterval":5000}'
        fields: {service: 'DEFAULT_GROUP@@bg-grpc', json: '{"instanceId":"10.77.0.104#9090#DEFAULT#DEFAULT_GROUP@@bg-grpc","ip":"10.77.0.104","port":9090,"weight":1.0,"healthy":false,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@bg-grpc","metadata":{},"lastBeat":1795386881112,"marked":false,"app":"unknown","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceIdGenerator":"simple","instanceHeartBeatInterval":5000}'}
  - id: naming-server.auto-delete-failed
    says: {en: 'removing an expired instance failed; it is still there', zh: '自动删除过期实例失败，实例仍在'}
    match: '^\[IP-DEAD\] failed to delete ip automatically, ip: (?<json>\{.*\}), (?:caused|error: ).*$'
    event: auto-delete-failed
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting]
      title: {en: '{node} could not remove an instance whose heartbeats stopped: it is still in the list', zh: '{node} 未能删除心跳已停止的实例：仍在列表中'}
      cause: {en: 'The heartbeats stopped. To remove the instance, the node sends a request to itself. That request failed; the node tries again every 5 s.', zh: '其心跳已停止。节点删除实例时会向自己发送请求，而该请求失败；每 5 秒重试。'}
      remedy: {en: 'Check whether {node} answers at its own address and port.', zh: '检查 {node} 能否在自己的地址和端口上响应。'}
    source: {class: 'ClientBeatCheckTask', versions: '<2.2.0'}
    samples:
      - line: '[IP-DEAD] failed to delete ip automatically, ip: {"ip":"10.1.1.5","port":8080}, caused connection refused, resp code: 500'
        fields: {json: '{"ip":"10.1.1.5","port":8080}'}
      - line: '[IP-DEAD] failed to delete ip automatically, ip: {"ip":"10.1.1.5","port":8080,"serviceName":"DEFAULT_GROUP@@orders"}, error: {}'
        fields: {json: '{"ip":"10.1.1.5","port":8080,"serviceName":"DEFAULT_GROUP@@orders"}'}
  - id: naming-server.service-cleaned
    says: {en: 'an empty service was cleaned up', zh: '空服务被自动清理'}
    level: WARN
    match: '^namespace : (?<namespace>[^,]*), \[(?<service>[^\]]*)\] services are automatically cleaned$'
    event: service-cleaned
    source: {class: 'ServiceManager, EmptyServiceAutoCleanerV2', versions: '>=1.2.1'}
    samples:
      - line: 'namespace : public, [DEFAULT_GROUP@@cut-2] services are automatically cleaned'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@cut-2'}
      - line: 'namespace : public, [DEFAULT_GROUP@@orders] services are automatically cleaned'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@orders'}
      - line: 'namespace : public, [DEFAULT_GROUP@@slow-1] services are automatically cleaned'
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@slow-1'}
  - id: naming-server.datum
    says: {en: 'the instance list of a service was applied on this node', zh: '服务的实例列表在本节点生效'}
    level: INFO
    match: '^\[NACOS-RAFT\] datum is changed, key: (?<key>com\.alibaba\.nacos\.naming\.iplist\.[^,]+), value: (?<json>\{.*)$'
    event: datum
    source: {class: 'Service', versions: '<2.2.0'}
    samples:
      - line: '[NACOS-RAFT] datum is changed, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders, value: {"instanceList":[]}'
        fields: {key: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', json: '{"instanceList":[]}'}
      - line: '[NACOS-RAFT] datum is changed, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders, value: {"instanceList":[]}'
        fields: {key: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', json: '{"instanceList":[]}'}
  - id: naming-server.healthy-list-changed
    says: {en: 'the list of healthy nodes as this node sees it was set', zh: '本节点看到的健康节点列表被更新'}
    level: INFO
    match: '^\[NACOS-DISTRO\] healthy server list changed, (?:disable health check for \d+ ms from now on, )?old: \[(?<oldMembers>[^\]]*)\], new: \[(?<members>[^\]]*)\]$'
    event: healthy-list-changed
    source: {class: 'DistroMapper', versions: 'all'}
    samples:
      - line: '[NACOS-DISTRO] healthy server list changed, old: [10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848], new: [10.77.0.1:8848, 10.77.0.2:8848]'
        fields: {oldMembers: '10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848', members: '10.77.0.1:8848, 10.77.0.2:8848'}
      - line: '[NACOS-DISTRO] healthy server list changed, old: [10.77.0.3:8848], new: [10.77.0.1:8848, 10.77.0.3:8848]'
        fields: {oldMembers: '10.77.0.3:8848', members: '10.77.0.1:8848, 10.77.0.3:8848'}
      - line: '[NACOS-DISTRO] healthy server list changed, disable health check for 12 ms from now on, old: [10.0.0.1:8848, 10.0.0.2:8848], new: [10.0.0.1:8848, 10.0.0.2:8848]'
        fields: {oldMembers: '10.0.0.1:8848, 10.0.0.2:8848', members: '10.0.0.1:8848, 10.0.0.2:8848'}
      - line: '[NACOS-DISTRO] healthy server list changed, old: [10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848], new: [10.77.0.1:8848, 10.77.0.3:8848]'
        fields: {oldMembers: '10.77.0.1:8848, 10.77.0.2:8848, 10.77.0.3:8848', members: '10.77.0.1:8848, 10.77.0.3:8848'}
  - id: naming-server.redirect-refused
    says: {en: 'a forwarded request was refused: the two nodes disagree who is responsible', zh: '拒绝了转发的请求：两个节点对责任归属不一致'}
    level: ERROR
    match: '^receive invalid redirect request from peer (?<peer>\S+)$'
    event: redirect-refused
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} refuses requests that {peer} forwards: they disagree about which node is responsible', zh: '{node} 拒绝了 {peer} 转发的请求：两者对责任节点的判断不同'}
      cause: {en: 'Their member lists differ. Heartbeats and registrations of 1.x clients are lost as a result.', zh: '两者的成员列表不同，1.x 客户端的心跳和注册会因此丢失。'}
      remedy: {en: 'Make cluster.conf the same on all nodes, with the same spelling of each address.', zh: '使所有节点的 cluster.conf 一致，地址写法也要相同。'}
    source: {class: 'DistroFilter', versions: 'all'}
    samples:
      - line: 'receive invalid redirect request from peer 10.77.0.2'
        fields: {peer: '10.77.0.2'}
      - line: 'receive invalid redirect request from peer 10.77.0.2'
        fields: {peer: '10.77.0.2'}
  - id: naming-server.forward-failed
    says: {en: 'a request to an address in the member list failed', zh: '发往成员列表中某个地址的请求失败'}
    level: WARN
    match: '^Exception while request: https?://(?<peer>[^/\s,]++)(?<name>[^\s,?]*+)[^ ]*+ caused: .*$'
    event: forward-failed
    trouble:
      severity: notice
      topics: [peer]
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot reach {peer}', zh: '{node} 无法访问 {peer}'}
      cause: {en: 'A request to it failed: it is down, overloaded, or cut off.', zh: '发往它的请求失败：它未运行、过载或网络不通。'}
      remedy: {en: 'Check that {peer} runs, and try it from {node}: curl http://HOST:8848{path:readiness}', zh: '确认 {peer} 在运行，并在 {node} 上执行 curl http://HOST:8848{path:readiness}'}
    source: {class: 'HttpClient', versions: 'all'}
    samples:
      - line: 'Exception while request: http://10.77.0.3:8848/nacos/v1/ns/instance, caused: {}'
        fields: {peer: '10.77.0.3:8848', name: '/nacos/v1/ns/instance'}
      - line: 'Exception while request: http://10.77.0.2:8848/nacos/v1/ns/distro/datums, caused: {}'
        fields: {peer: '10.77.0.2:8848', name: '/nacos/v1/ns/distro/datums'}
      - line: 'Exception while request: http://10.77.0.2:8848/nacos/v1/ns/operator/cluster/state, caused: {}'
        fields: {peer: '10.77.0.2:8848', name: '/nacos/v1/ns/operator/cluster/state'}
  - id: naming-server.distro-filter-failed
    says: {en: 'a forwarded request failed', zh: '转发的请求失败'}
    match: '^\[DISTRO-FILTER\] request failed: .*$'
    trouble:
      severity: warning
      after: {count: 10, seconds: 120}
      unless: [starting, disturbed]
      title: {en: '{node} cannot forward requests to the responsible node', zh: '{node} 无法把请求转发给负责的节点'}
      cause: {en: 'That node does not answer. Registrations and heartbeats over HTTP that reach {node} fail.', zh: '该节点没有响应。经 HTTP 到达 {node} 的注册和心跳会失败。'}
      remedy: {en: 'Check that all nodes run and that {node} can reach their port 8848.', zh: '确认所有节点在运行，且 {node} 能访问它们的 8848 端口。'}
    source: {class: 'DistroFilter', versions: '<2.0.0'}
    samples:
      - line: '[DISTRO-FILTER] request failed: /nacos/v1/ns/instance'
  - id: naming-server.member-up
    says: {en: 'a member changed its state', zh: '成员状态改变'}
    level: INFO
    match: '^member Member\{ip=''(?<ip>[^'']*)'', port=(?<port>\d+), .*\} state changed to (?<state>[A-Z]+)$'
    event: member-state
    source: {class: 'ServerListManager', versions: '2.0.1–2.1.2'}
    samples:
      - line: 'member Member{ip=''10.77.0.1'', port=8848, state=DOWN, extendInfo={lastRefreshTime=1795387807075, raftPort=7848, site=unknown, weight=1}} state changed to UP'
        fields: {ip: '10.77.0.1', port: '8848', state: 'UP'}
      - line: 'member Member{ip=''10.77.0.1'', port=8848, state=SUSPICIOUS, extendInfo={lastRefreshTime=1795387819736, raftPort=7848, site=unknown, weight=1}} state changed to UP'
        fields: {ip: '10.77.0.1', port: '8848', state: 'UP'}
  - id: naming-server.upgraded
    says: {en: 'this node now runs the 2.x core', zh: '本节点切换到 2.x 内核'}
    level: INFO
    match: '^(?:Upgrade to 2\.0\.X|Disable Double write, stop and clean v1\.x cache and features)$'
    event: upgraded-to-v2
    source: {class: 'UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'Upgrade to 2.0.X'
      - line: 'Disable Double write, stop and clean v1.x cache and features'
  - id: naming-server.upgrade-pending
    says: {en: 'this node waits for the upgrade of all, and works as 1.x does', zh: '本节点等待所有节点完成升级，仍以 1.x 模式运行'}
    level: INFO
    match: '^(?:upgrade check result false|Downgrade to 1\.X)$'
    event: upgrade-pending
    source: {class: 'UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'upgrade check result false'
      - line: 'Downgrade to 1.X'
  - id: naming-server.upgrade-progress
    says: {en: 'progress of the upgrade from 1.x', zh: '从 1.x 升级的进度'}
    level: INFO
    match: '^(?:upgrade check result true|Check whether close double write|upgrade\.state file is not exist)$'
    source: {class: 'UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'upgrade check result true'
      - line: 'upgrade.state file is not exist'
      - line: 'Check whether close double write'
  - id: naming-server.members-changed
    says: {en: 'the member list changed while upgrading', zh: '升级期间成员列表改变'}
    level: INFO
    match: '^member change, event: .*$'
    source: {class: 'UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'member change, event: MembersChangeEvent{members=[Member{ip=''10.77.0.3'', port=8848, state=UP, extendInfo={raftPort=7848, readyToUpgrade=true, version=2.0.3}}, Member{ip=''10.77.0.1'', port=8848, state=UP, extendInfo={lastRefreshTime=1795387804641, raftPort=7848, site=unknown, weight=1}}, Member{ip=''10.77.0.2'', port=8848, state=UP, extendInfo={raftPort=7848}}], triggers=[Member{ip=''10.77.0.1'', port=8848, state=UP, extendInfo={lastRefreshTime=1795387804641, raftPort=7848, site=unknown, weight=1}}], no=1}'
  - id: naming-server.double-write
    says: {en: 'a change was copied between the 1.x and the 2.x core', zh: '变更在 1.x 与 2.x 内核之间双写'}
    level: INFO
    match: '^double write (?:removal of |for )service .*$'
    source: {class: 'DoubleWriteEventListener', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'double write for service Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=1}, content INSTANCE'
      - line: 'double write removal of service DEFAULT_GROUP@@order-svc, ephemeral: PushDelayTask'
  - id: naming-server.task-slow
    says: {en: 'a background task took more than a second', zh: '后台任务耗时超过一秒'}
    level: WARN
    match: '^task (?!DistroSync).+ takes \d+ms$'
    trouble:
      severity: notice
      after: {count: 10, seconds: 60}
      unless: [starting, disturbed]
      title: {en: 'background tasks of {node} take longer than a second', zh: '{node} 的后台任务耗时超过一秒'}
      cause: {en: 'The host is overloaded, or garbage collection paused the process.', zh: '主机过载，或垃圾回收使进程停顿。'}
      remedy: {en: 'Check the CPU load and nacos_gc.log at that time.', zh: '查看当时的处理器负载和 nacos_gc.log。'}
    source: {class: 'TaskExecuteWorker', versions: '>=2.0.0'}
    samples:
      - line: 'task com.alibaba.nacos.naming.core.v2.upgrade.doublewrite.execute.DoubleWriteInstanceChangeToV1Task@b784564 takes 1350ms'
  - id: naming-server.client-beat-restores
    says: {en: 'a beat came for a missing instance; the server registered it again', zh: '收到缺失实例的心跳，服务端重新注册'}
    match: '^(?:\[CLIENT-BEAT\] The instance has been removed for health mechanism, perform data compensation operations, beat: |ip not found, register it, dom: ).*$'
    source: {class: 'InstanceController, ApiCommands', versions: '<2.2.0'}
    samples:
      - line: 'ip not found, register it, dom: orders, ip: 10.1.1.5:8080:unknown_1.0_true_false_DEFAULT'
      - line: '[CLIENT-BEAT] The instance has been removed for health mechanism, perform data compensation operations, beat: {"ip":"10.1.1.5","port":8080,"cluster":"DEFAULT"}, serviceName: DEFAULT_GROUP@@order-svc'
  - id: naming-server.protect-threshold
    says: {en: 'a list was answered with unhealthy instances as well, since too few are healthy', zh: '健康实例过少，返回了包括不健康的全部实例'}
    level: WARN
    match: '^protect threshold reached, return all ips, service: (?<service>.*)$'
    trouble:
      severity: notice
      topics: [nacos]
      after: {count: 3, seconds: 30}
      about: service
      unless: [starting, disturbed]
      title: {en: '{node} returns unhealthy instances of {service}, since too few are healthy', zh: '{service} 健康实例过少，{node} 连同不健康实例一起返回'}
      cause: {en: 'When a service is below its protection threshold, Nacos returns all its instances, so that the few healthy ones are not overloaded. 1.x also does this when no instance is healthy.', zh: '低于保护阈值时会返回全部实例，以免少数健康实例被压垮。1.x 在没有健康实例时也会如此。'}
      remedy: {en: 'See why the heartbeats of its instances do not arrive.', zh: '检查该服务实例的心跳为何中断。'}
    source: {class: 'InstanceController, ServiceUtil', versions: 'all'}
    samples:
      - line: 'protect threshold reached, return all ips, service: DEFAULT_GROUP@@orders'
        fields: {service: 'DEFAULT_GROUP@@orders'}
  - id: naming-server.status-sync-failed
    says: {en: 'asking another node for its state failed', zh: '向其它节点同步状态失败'}
    level: WARN
    match: '^\[STATUS-SYNCHRONIZE\] failed to request (?:serviceStatus|serverStatus), remote server: (?<peer>\S+)$'
    event: member-report-failed
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{peer} does not answer {node}', zh: '{peer} 不响应 {node}'}
      cause: {en: 'Nodes check each other''s state every few seconds. {peer} could not be reached, or did not accept the request.', zh: '节点之间每隔几秒互相询问状态。{peer} 不可达，或没有接受请求。'}
      remedy: {en: 'Check that {peer} runs, that its port 8848 is reachable from {node}, and that each lists the other in cluster.conf.', zh: '确认 {peer} 在运行，{node} 能访问其 8848 端口，且双方的 cluster.conf 互相列出。'}
    source: {class: 'ServiceStatusSynchronizer, ServerStatusSynchronizer', versions: '<2.2.0'}
    samples:
      - line: '[STATUS-SYNCHRONIZE] failed to request serverStatus, remote server: 10.77.0.3:8848'
        fields: {peer: '10.77.0.3:8848'}
      - line: '[STATUS-SYNCHRONIZE] failed to request serviceStatus, remote server: 10.77.0.1:8848'
        fields: {peer: '10.77.0.1:8848'}
      - line: '[STATUS-SYNCHRONIZE] failed to request serverStatus, remote server: 10.77.0.3:8848'
        fields: {peer: '10.77.0.3:8848'}
  - id: naming-server.naming-proxy
    says: {en: 'sending data failed; the target is in the trace', zh: '发送数据失败，目标见堆栈'}
    level: WARN
    match: '^NamingProxy$'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} cannot send its data to another node', zh: '{node} 无法把数据发送给另一节点'}
      cause: {en: 'The stack trace below the line names the request and the node.', zh: '该行下方的堆栈中有请求和目标节点。'}
      remedy: {en: 'Check that the named node runs and that its port 8848 is reachable from {node}.', zh: '确认堆栈中的节点在运行，且 {node} 能访问其 8848 端口。'}
    source: {class: 'NamingProxy', versions: '<2.2.0'}
    samples:
      - line: 'NamingProxy'
      - line: 'NamingProxy'
      - line: 'NamingProxy'
  - id: naming-server.creating-empty-service
    says: {en: 'a service was created with its first instance', zh: '随首个实例创建服务'}
    level: INFO
    match: '^creating empty service [^:]*+:.*$'
    source: {class: 'ServiceManager', versions: '<2.2.0'}
    samples:
      - line: 'creating empty service public:DEFAULT_GROUP@@orders'
      - line: 'creating empty service public:DEFAULT_GROUP@@slow-1'
      - line: 'creating empty service public:DEFAULT_GROUP@@bg-grpc'
  - id: naming-server.new-service
    says: {en: 'a service was set up', zh: '服务初始化'}
    level: INFO
    match: '^\[NEW-SERVICE\] \{.*\}$'
    source: {class: 'ServiceManager', versions: '<2.2.0'}
    samples:
      - line: '[NEW-SERVICE] {"name":"DEFAULT_GROUP@@orders","protectThreshold":0.0,"groupName":"DEFAULT_GROUP","metadata":{},"finalizeCount":0,"owners":[],"resetWeight":false,"enabled":true,"selector":{"type":"none"},"namespaceId":"public","ipDeleteTimeout":30000,"lastModifiedMillis":1795387042831,"checksum":"6b6e0a0d1fa41d83c7299a80b010e2f7","clusterMap":{},"empty":true}'
      - line: '[NEW-SERVICE] {"name":"DEFAULT_GROUP@@slow-1","protectThreshold":0.0,"groupName":"DEFAULT_GROUP","metadata":{},"finalizeCount":0,"owners":[],"resetWeight":false,"enabled":true,"selector":{"type":"none"},"namespaceId":"public","ipDeleteTimeout":30000,"lastModifiedMillis":1795386889536,"checksum":"8d10ec82ff4f761c6f631af8f842b757","clusterMap":{},"empty":true}'
      - line: '[NEW-SERVICE] {"name":"DEFAULT_GROUP@@bg-grpc","protectThreshold":0.0,"groupName":"DEFAULT_GROUP","metadata":{},"finalizeCount":0,"owners":[],"resetWeight":false,"enabled":true,"selector":{"type":"none"},"namespaceId":"public","ipDeleteTimeout":30000,"lastModifiedMillis":1795387034546,"checksum":"668e24b8b29aff7eab4c9c15351694ef","clusterMap":{},"empty":true}'
  - id: naming-server.dead-service
    says: {en: 'a service was deleted', zh: '服务被删除'}
    match: '^\[DEAD-SERVICE\] \{.*\}$'
    source: {class: 'ServiceManager', versions: '<2.2.0'}
    samples:
      - line: '[DEAD-SERVICE] {"name":"DEFAULT_GROUP@@order-svc","namespaceId":"public"}'
  - id: naming-server.service-updated
    says: {en: 'metadata of a service changed', zh: '服务元数据改变'}
    match: '^(?:\[SERVICE-UPDATE\] service: |\[CLUSTER-UPDATE\] |cluster size, new: ).*$'
    source: {class: 'Service, Cluster', versions: '<2.2.0'}
    samples:
      - line: '[SERVICE-UPDATE] service: DEFAULT_GROUP@@order-svc, protectThreshold: 0.0 -> 0.5'
      - line: '[CLUSTER-UPDATE] DEFAULT_GROUP@@order-svc:naming, defCkport: 8080 -> DEFAULT'
      - line: 'cluster size, new: 12, old: 12'
  - id: naming-server.new-cluster
    says: {en: 'a cluster of a service was created with its first instance; normal', zh: '随首个实例创建集群，属正常'}
    level: WARN
    match: '^cluster: [^,]*+, ip: .*, will create new cluster with default configuration\.$'
    harmless: true
    source: {class: 'ServiceManager, Service', versions: '<2.2.0'}
    samples:
      - line: 'cluster: DEFAULT not found, ip: {"ip":"10.77.0.102","port":8080,"weight":1.0,"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@orders","metadata":{},"lastBeat":1795387880330,"marked":false,"instanceHeartBeatInterval":5000,"instanceIdGenerator":"simple","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000}, will create new cluster with default configuration.'
      - line: 'cluster: DEFAULT not found, ip: {"instanceId":"10.0.3.2#8080#DEFAULT#DEFAULT_GROUP@@slow-1","ip":"10.0.3.2","port":8080,"weight":1.0,"healthy":true,"enabled":true,"ephemeral":true,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@slow-1","metadata":{},"lastBeat":1795386889534,"marked":false,"app":"unknown","instanceIdGenerator":"simple","instanceHeartBeatTimeOut":15000,"ipDeleteTimeout":30000,"instanceHeartBeatInterval":5000}, will create new cluster with default configuration.'
  - id: naming-server.fuzzy-watch
    says: {en: 'a service came or went; normal', zh: '服务出现或消失，属正常'}
    level: WARN
    match: '^\[fuzzy-watch\] service change matched,service key \S+,changed type (?:ADD_SERVICE|DELETE_SERVICE)\s*$'
    harmless: true
    source: {class: 'NamingFuzzyWatchContextService', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy-watch] service change matched,service key public@@DEFAULT_GROUP@@orders,changed type ADD_SERVICE '
      - line: '[fuzzy-watch] service change matched,service key public@@DEFAULT_GROUP@@bg-grpc,changed type DELETE_SERVICE '
  - id: naming-server.server-status
    says: {en: 'another node said that it lives', zh: '其它节点报告存活'}
    level: INFO
    match: '^receive config info: (?<peer>[^#]*#[^#]*)#\d+#\d+\s*$'
    source: {class: 'ServerListManager', versions: '<2.2.0'}
    samples:
      - line: 'receive config info: unknown#10.77.0.3:8848#1795387012592#1'
        fields: {peer: 'unknown#10.77.0.3:8848'}
      - line: 'receive config info: unknown#10.77.0.3:8848#1795387819216#1'
        fields: {peer: 'unknown#10.77.0.3:8848'}
      - line: 'receive config info: unknown#10.77.0.3:8848#1795389101095#1'
        fields: {peer: 'unknown#10.77.0.3:8848'}
  - id: naming-server.health-check-error
    says: {en: 'an active health check failed inside', zh: '主动健康检查内部出错'}
    level: ERROR
    match: '^\[HEALTH-CHECK(?:-V2)?\] (?:error while processing NIO task|error while process health check for .*|tcp check started before last one finished, .*)$'
    trouble:
      severity: notice
      after: {count: 10, seconds: 60}
      unless: [starting, disturbed]
      title: {en: 'active health checks of {node} fail with an internal error', zh: '{node} 的主动健康检查内部出错'}
      cause: {en: 'Persistent instances may be shown as healthy or unhealthy by mistake; ephemeral ones are not checked this way.', zh: '永久实例的健康状态可能有误；临时实例不受此检查影响。'}
      remedy: {en: 'Read the exception below the line. If it names a parameter or a setting, correct that. Otherwise suspect a bug in this version: search github.com/alibaba/nacos/issues for the message, and try the latest patch release.', zh: '查看该行下方的异常。若指出了某个参数或配置项，请修正它；否则可能是该版本的缺陷：在 github.com/alibaba/nacos/issues 搜索这条报错，并尝试最新的补丁版本。'}
    source: {class: 'TcpSuperSenseProcessor, TcpHealthCheckProcessor', versions: 'all'}
    samples:
      - line: '[HEALTH-CHECK] error while processing NIO task'
      - line: '[HEALTH-CHECK-V2] error while processing NIO task'
      - line: '[HEALTH-CHECK] error while process health check for DEFAULT_GROUP@@bg-service-2:DEFAULT'
      - line: '[HEALTH-CHECK-V2] tcp check started before last one finished, service: DEFAULT_GROUP@@order-svc : DEFAULT : 10.1.1.5:8080'
  - id: naming-server.request-failed
    says: {en: 'a request over HTTP failed; the trace says why', zh: 'HTTP 请求失败，原因见堆栈'}
    level: ERROR
    match: '^got exception\.(?! .*do metadata operation failed)(?: .*)?$'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'requests to the HTTP API of {node} failed', zh: '对 {node} HTTP 接口的请求失败'}
      cause: {en: 'The sender got an error: the parameters were invalid, or the node had an internal error.', zh: '请求方收到了错误：参数无效，或节点内部出错。'}
      remedy: {en: 'Read the rest of the line and any exception below it. If it names a parameter, a setting or something that does not exist, correct that. Otherwise suspect a bug in this version: search github.com/alibaba/nacos/issues for the message, and try the latest patch release.', zh: '查看该行的其余内容及下方的异常。若指出了某个参数、配置项或不存在的对象，请修正它；否则可能是该版本的缺陷：在 github.com/alibaba/nacos/issues 搜索这条报错，并尝试最新的补丁版本。'}
    source: {class: 'ResponseExceptionHandler, NacosApiExceptionHandler, ConsoleExceptionHandler', versions: 'all'}
    samples:
      - line: 'got exception.'
      - line: 'got exception.'
      - line: 'got exception.'
      - line: 'got exception. java.net.ConnectException: Connection refused'
  - id: naming-server.metadata-failed
    says: {en: 'an offline, an online or other metadata could not be handed to raft', zh: '上下线或其他元数据变更未能提交到 Raft'}
    level: ERROR
    log: [naming-server, nacos]
    match: '^got exception\. .*do metadata operation failed.*$'
    event: raft-apply-failed
    trouble:
      severity: notice
      unless: [starting, disturbed, updated]
      title: {en: '{node} could not send a metadata change (such as offline or online) to raft', zh: '{node} 未能将上下线或其他元数据变更提交到 Raft'}
      cause: {en: 'The leader of the raft group naming_instance_metadata did not answer in time, or the group had no leader. The sender got an error; the change may still be applied later.', zh: 'Raft 组 naming_instance_metadata 的 Leader 未及时应答，或当时没有 Leader。请求方收到了错误，但变更之后仍可能生效。'}
      remedy: {en: 'Before you repeat the change, check whether it was applied. Also check that port 7848 is open between all nodes.', zh: '重复操作前请先确认变更是否已经生效，并确认所有节点之间的 7848 端口畅通。'}
    source: {class: 'ResponseExceptionHandler', versions: '>=2.0.0'}
    samples:
      - line: 'got exception. do metadata operation failed'
      - line: 'got exception. caused: errCode: 500, errMsg: do metadata operation failed ;caused: com.alibaba.nacos.consistency.exception.ConsistencyException: DEADLINE_EXCEEDED: CallOptions deadline exceeded after 4.999987758s.'
  - id: naming-server.domain-update-failed
    says: {en: 'taking over a health flag from another node failed', zh: '从其它节点更新健康状态失败'}
    level: WARN
    match: '^\[DOMAIN-UPDATER\] Exception while update service: \S+ from (?<peer>[^,]+), error: .*$'
    trouble:
      severity: warning
      topics: [nacos, peer]
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} could not get the health state of instances from {peer}', zh: '{node} 未能从 {peer} 更新实例健康状态'}
      cause: {en: '{peer} is responsible for the service and did not answer: {node} may show its instances as healthy or unhealthy by mistake.', zh: '{peer} 负责该服务但没有响应：{node} 显示的健康状态可能有误。'}
      remedy: {en: 'Check that {peer} runs and is reachable from {node} at port 8848.', zh: '确认 {peer} 在运行，且 {node} 能访问其 8848 端口。'}
    source: {class: 'ServiceManager', versions: '<2.2.0'}
    samples:
      - line: '[DOMAIN-UPDATER] Exception while update service: DEFAULT_GROUP@@orders from 10.77.0.1:8848, error: {}'
        fields: {peer: '10.77.0.1:8848'}
  - id: naming-server.shutdown
    says: {en: 'this node shuts down', zh: '本节点正在停机'}
    level: WARN
    match: '^\[NamingServerHttpClientManager\] Start destroying HTTP-Client$'
    event: node-stopping
    source: {class: 'NamingHttpClientManager', versions: '>=1.4.0'}
    samples:
      - line: '[NamingServerHttpClientManager] Start destroying HTTP-Client'
  - id: naming-server.beat-check-failed
    says: {en: 'whether instances still send heartbeats could not be checked', zh: '未能检查实例是否仍有心跳'}
    level: WARN
    match: '^Exception while processing client beat time out\.$'
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting, disturbed]
      title: {en: '{node} could not check whether instances are alive', zh: '{node} 未能检查实例是否存活'}
      cause: {en: 'Instances whose heartbeats stopped may stay in the lists of this node.', zh: '心跳已停止的实例可能仍留在该节点的列表中。'}
      remedy: {en: 'The stack trace below the line says why. If it happens again, restart the node.', zh: '该行下方的堆栈说明原因。若反复出现，请重启该节点。'}
    source: {class: 'ClientBeatCheckTask', versions: 'all'}
    samples:
      - line: 'Exception while processing client beat time out.'
  - id: naming-server.stopping
    says: {en: 'part of a shutdown', zh: '停机过程'}
    level: WARN
    match: '^(?:\[NamingServerHttpClientManager\] (?:Destruction of the end|Completed destruction of HTTP-Client))$'
    harmless: true
    source: {class: 'NamingHttpClientManager, ClientBeatCheckTask', versions: '>=1.4.0'}
    samples:
      - line: '[NamingServerHttpClientManager] Destruction of the end'
      - line: '[NamingServerHttpClientManager] Completed destruction of HTTP-Client'
  - id: naming-server.initialising
    says: {en: 'the node is starting: its naming module reads its settings', zh: '节点正在启动：注册模块读取设置'}
    level: INFO
    match: '^(?:\[SelectorManager\] Load |GlobalConfig\{|Using naming\.distro config ).*$'
    event: naming-starting
    source: {class: 'SelectorManager, GlobalConfig', versions: '>=1.4.0'}
    samples:
      - line: 'Using naming.distro config to replace core.distro config'
      - line: '[SelectorManager] Load Selector(class com.alibaba.nacos.naming.selector.LabelSelector) type(label) contextType(CMDB) successfully.'
      - line: 'GlobalConfig{taskDispatchPeriod=2000, batchSyncKeyCount=1000, syncRetryDelay=5000, dataWarmup=false, expireInstance=true, loadDataRetryDelayMillis=30000}'
  - id: naming-server.starting
    says: {en: 'part of a start', zh: '启动过程'}
    level: INFO
    match: '^(?:Load instance extension handler |open empty service auto clean job, |naming\.distro config will be removed|listen switch service failed\.|\[SERVER-INIT\] got ).*$'
    source: {class: 'NamingConfig', versions: 'all'}
    samples:
      - line: 'listen switch service failed.'
      - line: 'Load instance extension handler []'
      - line: 'open empty service auto clean job, initialDelay : 50000 ms, period : 30000 ms'
      - line: 'naming.distro config will be removed, please use core.protocol.distro replace.'
      - line: '[SERVER-INIT] got path: /home/nacos/data'
  - id: naming-server.listening
    says: {en: 'the node is starting: it begins to listen for changes of services', zh: '节点正在启动：开始监听服务变更'}
    level: INFO
    match: '^listen for service meta change$'
    event: node-starting
    source: {class: 'ServiceManager', versions: '<=2.1.2'}
    samples:
      - line: 'listen for service meta change'
  - id: naming-server.cleaner-failed
    says: {en: 'a cleaner of services, clients or metadata failed inside; what it cleans stays', zh: '服务、客户端或元数据的清理任务内部失败，待清理内容保留'}
    level: ERROR
    match: '^Clean .* fail\..*$'
    source: {class: 'AbstractNamingCleaner', versions: '>=2.0.0'}
    samples:
      - line: 'Clean Nacos:Naming:v2:ClientData fail. '
  - id: naming-server.upgrade-failed
    says: {en: 'a step of the upgrade from 1.x failed inside', zh: '从 1.x 升级的步骤内部失败'}
    match: '^(?:async check for service error.*|Close double write failed.*|Close double write with exception.*|Downgrade rafe failed.*|Failed to load file .*)$'
    source: {class: 'AsyncServicesCheckTask, DoubleWriteEventListener, UpgradeJudgement, UpgradeStates', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'async check for service error'
      - line: 'Close double write failed '
      - line: 'Close double write with exception'
      - line: 'Downgrade rafe failed '
      - line: 'Failed to load file /home/nacos/data'
  - id: naming-server.upgrade-detail
    says: {en: 'progress of the upgrade from 1.x, in detail', zh: '从 1.x 升级的详细进度'}
    match: '^(?:\d+ service in v2 to removed\.|Check double write closed|Member change without no trigger\. It may be triggered by member lookup on startup\. Skip\.|member change, new members .*)$'
    source: {class: 'AsyncServicesCheckTask, DoubleWriteEventListener, UpgradeJudgement', versions: '2.0.0–2.1.2'}
    samples:
      - line: '12 service in v2 to removed.'
      - line: 'Check double write closed'
      - line: 'Member change without no trigger. It may be triggered by member lookup on startup. Skip.'
      - line: 'member change, new members [10.0.0.1:8848, 10.0.0.2:8848]'
  - id: naming-server.double-write-failed
    says: {en: 'a change could not be copied between the 1.x and the 2.x core', zh: '变更未能在 1.x 与 2.x 内核之间双写'}
    level: DEBUG
    match: '^Double write (?:task for|task is removing a non-exist service:|removal of) .*$'
    source: {class: 'DoubleWriteInstanceChangeToV1Task, DoubleWriteInstanceChangeToV2Task, DoubleWriteMetadataChangeToV1Task, DoubleWriteMetadataChangeToV2Task', versions: '2.0.0–2.1.2'}
    samples:
      - line: 'Double write task for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7} instance from 2 to 1 failed'
      - line: 'Double write task for public#DEFAULT_GROUP@@order-svc instance from 1 to 2 failed'
      - line: 'Double write task for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7} metadata from 2 to 1 failed'
      - line: 'Double write task for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7} metadata from 1 to 2 failed'
      - line: 'Double write task for removal of Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7} from 2 to 1 failed'
      - line: 'Double write task is removing a non-exist service: Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7}'
      - line: 'Double write removal of Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7} from 1 to 2 failed'
  - id: naming-server.filter-error
    says: {en: 'a filter in front of the naming requests failed inside', zh: '命名请求的过滤器内部出错'}
    match: '^(?:handler client attributes error.*|\[DISTRO-FILTER\] Server failed:.*)$'
    source: {class: 'ClientAttributesFilter, DistroFilter', versions: '>=2.1.0'}
    samples:
      - line: 'handler client attributes error'
      - line: '[DISTRO-FILTER] Server failed: '
  - id: naming-server.client-factory
    says: {en: 'two makers of clients claim one type; the first is used', zh: '两个客户端工厂声明同一类型，使用默认的'}
    level: WARN
    match: '^Client type .* found multiple factory, use .* default$'
    source: {class: 'ClientFactoryHolder', versions: '>=2.0.0'}
    samples:
      - line: 'Client type Nacos:Naming:v2:ClientData found multiple factory, use com.alibaba.nacos.core.Handler default'
  - id: naming-server.update-cluster
    says: {en: 'settings came for a cluster that this node does not have; it is created', zh: '收到本节点没有的集群的设置，将创建该集群'}
    level: WARN
    match: '^\[UPDATE-CLUSTER\] cluster not exist, will create it: .*$'
    source: {class: 'ClusterController, ClusterOperatorV1Impl', versions: '<=2.1.2'}
    samples:
      - line: '[UPDATE-CLUSTER] cluster not exist, will create it: DEFAULT, service: DEFAULT_GROUP@@order-svc'
  - id: naming-server.sync-no-peer
    says: {en: 'data should be sent, and no healthy node is there to take it (1.x)', zh: '需同步数据，但没有健康的对端（1.x）'}
    level: WARN
    match: '^try to sync data but server list is empty\.$'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} sees no healthy node that it could send changes to', zh: '{node} 看不到可同步的健康节点'}
      cause: {en: 'Other nodes do not learn about the instances that register at this node.', zh: '在该节点注册的实例在别处不可见。'}
      remedy: {en: 'Check that the other members run and are reachable from {node} at port 8848.', zh: '确认其他成员在运行，且 {node} 能访问其 8848 端口。'}
    source: {class: 'DataSyncer', versions: '<=1.3.2'}
    samples:
      - line: 'try to sync data but server list is empty.'
  - id: naming-server.sync-sending
    says: {en: 'data is being sent to another node (1.x, DEBUG)', zh: '正在向其它节点同步数据（1.x，DEBUG）'}
    level: DEBUG
    match: '^try to sync data for this keys .*$'
    source: {class: 'DataSyncer', versions: '1.1.4–1.3.2'}
    samples:
      - line: 'try to sync data for this keys com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc.'
  - id: naming-server.mapper-failed
    says: {en: 'who is responsible could not be computed; the node takes itself', zh: '无法计算责任节点，退回为本机'}
    level: WARN
    match: '^(?:\[NACOS-DISTRO\] )?distro mapper failed, return localhost: .*$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} cannot determine which node is responsible for an instance and chooses itself', zh: '{node} 无法判断实例由哪个节点负责，只好自己处理'}
      cause: {en: 'Its list of healthy members is empty or wrong: several nodes then manage the same instance.', zh: '其健康成员列表为空或有误：多个节点会同时处理同一实例。'}
      remedy: {en: 'Compare cluster.conf of all nodes, then restart {node}.', zh: '比较各节点的 cluster.conf，然后重启 {node}。'}
    source: {class: 'DistroMapper', versions: 'all'}
    samples:
      - line: '[NACOS-DISTRO] distro mapper failed, return localhost: 10.0.0.2:8848'
      - line: 'distro mapper failed, return localhost: 10.0.0.2:8848'
  - id: naming-server.empty-service
    says: {en: 'an empty service is counted towards its clean-up, or the clean-up failed', zh: '空服务清理计数，或清理失败'}
    match: '^namespace : [^,]*+, \[[^\]]*+\] (?:The number of times the current service experiences an empty instance is : .*|services are automatically clean has error : .*)$'
    source: {class: 'EmptyServiceAutoCleaner, ServiceManager', versions: '1.2.1–2.1.2'}
    samples:
      - line: 'namespace : public, [DEFAULT_GROUP@@order-svc] The number of times the current service experiences an empty instance is : 2'
      - line: 'namespace : public, [DEFAULT_GROUP@@order-svc] services are automatically clean has error : {}'
  - id: naming-server.serializer-failed
    says: {en: 'received data could not be read (1.x)', zh: '收到的数据无法反序列化（1.x）'}
    level: ERROR
    match: '^deserialize data failed\..*$'
    source: {class: 'FastJsonSerializer', versions: '<=1.2.1'}
    samples:
      - line: 'deserialize data failed.'
  - id: naming-server.check-close-failed
    says: {en: 'an active health check failed while its result was stored', zh: '主动健康检查在保存结果时出错'}
    level: ERROR
    match: '^\[CHECK-(?:FAIL-NOW|FAIL|OK)\] error when close check task\..*$'
    source: {class: 'HealthCheckCommon, HealthCheckCommonV2', versions: 'all'}
    samples:
      - line: '[CHECK-FAIL-NOW] error when close check task.'
      - line: '[CHECK-FAIL] error when close check task.'
      - line: '[CHECK-OK] error when close check task.'
  - id: naming-server.health-sync
    says: {en: 'results of health checks are sent to the other nodes (1.x, DEBUG)', zh: '向其它节点发送健康检查结果（1.x，DEBUG）'}
    level: DEBUG
    match: '^\[HEALTH-SYNC\] server: .*$'
    source: {class: 'HealthCheckCommon', versions: '<=1.4.8'}
    samples:
      - line: '[HEALTH-SYNC] server: 10.0.0.2:8848, healthCheckResults: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
  - id: naming-server.build-key-failed
    says: {en: 'the timing of a health check could not be stored', zh: '健康检查耗时未能保存'}
    level: ERROR
    match: '^\[BUILD-KEY\] Exception while set rt, ip .*$'
    source: {class: 'HealthCheckStatus', versions: '<=2.1.2'}
    samples:
      - line: '[BUILD-KEY] Exception while set rt, ip {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}, error: '
      - line: '[BUILD-KEY] Exception while set rt, ip {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}, error: {}'
  - id: naming-server.check-interceptor
    says: {en: 'a step around a health check failed', zh: '健康检查的拦截步骤失败'}
    level: INFO
    match: '^Interceptor health check task .* failed.*$'
    source: {class: 'HealthCheckTaskInterceptWrapper', versions: '>=2.0.0'}
    samples:
      - line: 'Interceptor health check task PushDelayTask failed'
  - id: naming-server.pool-monitor
    says: {en: 'the pool of HTTP connections for health checks is watched', zh: '健康检查 HTTP 连接池的监控'}
    match: '^(?:MonitorHealthCheckPool clean warn.*|MonitorHealthCheckPool monitor warn.*|connectionManager every route: .*|connectionManager total status: .*)$'
    source: {class: 'HttpClientManager', versions: '>=2.2.1'}
    samples:
      - line: 'MonitorHealthCheckPool clean warn'
      - line: 'MonitorHealthCheckPool monitor warn'
      - line: 'connectionManager every route: value'
      - line: 'connectionManager total status: 12'
  - id: naming-server.http-client-close-failed
    says: {en: 'the HTTP client did not close cleanly at shutdown', zh: '停机时 HTTP 客户端未能正常关闭'}
    level: ERROR
    match: '^\[NamingServerHttpClientManager\] An exception occurred when the HTTP client was closed : .*$'
    source: {class: 'HttpClientManager', versions: '>=1.4.0'}
    samples:
      - line: '[NamingServerHttpClientManager] An exception occurred when the HTTP client was closed : value'
  - id: naming-server.check-hangs
    says: {en: 'the health check of a persistent instance was due before the last one had ended', zh: '持久实例的上一次健康检查尚未结束，下一次已到期'}
    match: '^(?:tcp|http|mysql) check started before last one finished, service: (?<name>.+)$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 10, seconds: 60}
      about: name
      unless: [starting, disturbed]
      title: {en: 'the health check of the persistent instance {name} does not end', zh: '持久实例 {name} 的健康检查一直没有结束'}
      cause: {en: 'Its address does not answer, or the node has too many instances to check. Meanwhile the instance keeps the health that it had.', zh: '该地址没有响应，或节点要检查的实例过多。在此期间实例保持原有的健康状态。'}
      remedy: {en: 'Try its address from the host of Nacos: nc -vz HOST PORT. If the instance is gone for good, deregister it with ephemeral=false: Nacos never removes it by itself. If it answers, restart the node.', zh: '在 Nacos 主机上测试该地址：nc -vz HOST PORT。若实例已不再使用，请带 ephemeral=false 注销，Nacos 不会自行删除它。若地址有响应，请重启该节点。'}
    source: {class: 'HttpHealthCheckProcessor, MysqlHealthCheckProcessor, TcpSuperSenseProcessor', versions: 'all'}
    samples:
      - line: 'tcp check started before last one finished, service: DEFAULT_GROUP@@order-svc:DEFAULT:10.1.1.5:8080'
        fields: {name: 'DEFAULT_GROUP@@order-svc:DEFAULT:10.1.1.5:8080'}
      - line: 'http check started before last one finished, service: DEFAULT_GROUP@@order-svc : DEFAULT : 10.1.1.5:8080'
        fields: {name: 'DEFAULT_GROUP@@order-svc : DEFAULT : 10.1.1.5:8080'}
      - line: 'mysql check started before last one finished, service: DEFAULT_GROUP@@order-svc:DEFAULT:10.1.1.5'
        fields: {name: 'DEFAULT_GROUP@@order-svc:DEFAULT:10.1.1.5'}
  - id: naming-server.check-overdue
    says: {en: 'a health check could not begin, or waited too long: this node is overloaded', zh: '健康检查未能开始或等待过久：本节点过载'}
    match: '^(?:\[HEALTH-CHECK\] Error while constructing HTTP asynchronous client.*|beat task waited too long: .*)$'
    source: {class: 'HttpHealthCheckProcessor, MysqlHealthCheckProcessor, TcpHealthCheckProcessor, TcpSuperSenseProcessor', versions: 'all'}
    samples:
      - line: '[HEALTH-CHECK] Error while constructing HTTP asynchronous client'
      - line: 'beat task waited too long: 12ms'
  - id: naming-server.check-skipped
    says: {en: 'an active health check of one address, in detail', zh: '单个地址主动健康检查的细节'}
    match: '^(?:http check, ip is marked as to skip health check, ip: .*|mysql check, ip is marked as to skip health check, ip: .*|mysql check, ip:.*|mysql check, ips:.*|Tcp check ok, but the connected server responses some msg\. Connection won''t be closed\.|tcp check, ip is marked as to skip health check, ip:.*)$'
    source: {class: 'HttpHealthCheckProcessor, MysqlHealthCheckProcessor, TcpHealthCheckProcessor, TcpSuperSenseProcessor', versions: 'all'}
    samples:
      - line: 'http check, ip is marked as to skip health check, ip: 10.1.1.5:8080{}'
      - line: 'mysql check, ip is marked as to skip health check, ip: 10.1.1.5'
      - line: 'mysql check, ip:10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: 'mysql check, ips:10.1.1.5'
      - line: 'Tcp check ok, but the connected server responses some msg. Connection won''t be closed.'
      - line: 'tcp check, ip is marked as to skip health check, ip:10.1.1.5'
  - id: naming-server.check-cleanup-failed
    says: {en: 'a database connection of a health check did not close cleanly', zh: '健康检查的数据库连接未能正常关闭'}
    level: ERROR
    match: '^(?:\[MYSQL-CHECK\] failed to close resultSet:.*|\[MYSQL-CHECK\] failed to close statement:.*)$'
    source: {class: 'MysqlHealthCheckProcessor', versions: 'all'}
    samples:
      - line: '[MYSQL-CHECK] failed to close resultSet:true'
      - line: '[MYSQL-CHECK] failed to close statement:value'
  - id: naming-server.instance-malformed
    says: {en: 'an instance could not be read or compared (1.x)', zh: '实例无法解析或比较（1.x）'}
    level: ERROR
    match: '^(?:\[INSTANCE-COMPARE\] Object is not an instance of IPAdress, object: .*|error while calculating checksum\(md5\) for instances.*|\[NACOS-DOM\] error while calculating checksum\(md5\).*|\[NACOS-DOM\] failed to process ip: .*|\[NACOS-DOM\] received malformed ip: null)$'
    source: {class: 'Instance, Instances, Service', versions: '<=2.1.2'}
    samples:
      - line: '[INSTANCE-COMPARE] Object is not an instance of IPAdress, object: com.alibaba.nacos.core.Handler'
      - line: 'error while calculating checksum(md5) for instances'
      - line: '[NACOS-DOM] error while calculating checksum(md5)'
      - line: '[NACOS-DOM] failed to process ip: 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: '[NACOS-DOM] received malformed ip: null'
  - id: naming-server.not-modified
    says: {en: 'a list was asked for and had not changed (1.x)', zh: '请求的列表没有变化（1.x）'}
    level: WARN
    match: '^PUSH-SERVICE: service is not modified.*$'
    source: {class: 'InstanceController, InstanceOperatorServiceImpl', versions: '<=2.1.2'}
    samples:
      - line: 'PUSH-SERVICE: service is not modified'
  - id: naming-server.metadata-batch-failed
    says: {en: 'a batch change of instance metadata was ignored or failed', zh: '批量修改实例元数据被忽略或失败'}
    level: WARN
    match: '^UPDATE-METADATA: (?:Param \''instances\'' is illegal, ignore this operation|updateMetadata failed|services\.all value is illegal|update metadata failed, ignore the service).*$'
    trouble:
      severity: notice
      after: {count: 3, seconds: 60}
      unless: [starting, disturbed]
      title: {en: '{node} ignores requests to change the metadata of several instances', zh: '{node} 忽略了批量修改实例元数据的请求'}
      cause: {en: 'Their parameters are invalid, or the change failed. The caller may still get a success.', zh: '请求参数不合法，或修改失败。调用方仍可能收到成功的响应。'}
      remedy: {en: 'Find the callers of /instance/metadata/batch in the access log, and check their parameters.', zh: '在访问日志中查找 /instance/metadata/batch 的调用方，并检查其参数。'}
    source: {class: 'InstanceController, InstanceControllerV2, InstanceControllerV3, InstanceOperatorServiceImpl', versions: '>=1.4.0'}
    samples:
      - line: 'UPDATE-METADATA: Param ''instances'' is illegal, ignore this operation'
      - line: 'UPDATE-METADATA: updateMetadata failed'
      - line: 'UPDATE-METADATA: services.all value is illegal, it should be ephemeral/persist. ignore the service ''DEFAULT_GROUP@@order-svc'''
      - line: 'UPDATE-METADATA: update metadata failed, ignore the service ''DEFAULT_GROUP@@order-svc'''
  - id: naming-server.beat-arguments
    says: {en: 'a heartbeat with all its arguments (DEBUG)', zh: '一次心跳的完整参数（DEBUG）'}
    level: DEBUG
    match: '^\[CLIENT-BEAT\] full arguments: beat: .*$'
    source: {class: 'InstanceController, InstanceControllerV2', versions: 'all'}
    samples:
      - line: '[CLIENT-BEAT] full arguments: beat: 10.1.1.9:51234, serviceName: DEFAULT_GROUP@@order-svc'
      - line: '[CLIENT-BEAT] full arguments: beat: 10.1.1.9:51234, serviceName: DEFAULT_GROUP@@order-svc, namespaceId: public'
  - id: naming-server.subscriber-add-failed
    says: {en: 'a subscriber could not be added for pushes', zh: '未能登记推送订阅者'}
    level: ERROR
    match: '^\[NACOS-API\] failed to added push client.*$'
    source: {class: 'InstanceController, InstanceOperatorServiceImpl', versions: '<=2.1.2'}
    samples:
      - line: '[NACOS-API] failed to added push client'
      - line: '[NACOS-API] failed to added push client 10.1.1.9:51234, 10.1.1.5:8080'
  - id: naming-server.no-instance
    says: {en: 'a list was asked for and is empty (DEBUG)', zh: '请求的服务没有实例（DEBUG）'}
    level: DEBUG
    match: '^no instance to serve for service: .*$'
    source: {class: 'InstanceController, InstanceOperatorServiceImpl', versions: '<=2.1.2'}
    samples:
      - line: 'no instance to serve for service: DEFAULT_GROUP@@order-svc'
  - id: naming-server.fuzzy-watch-limit
    says: {en: 'too many services match a watched pattern; some changes are not sent', zh: '模糊订阅匹配的服务过多，部分变更不通知'}
    level: WARN
    match: '^(?:FUZZY_WATCH: fuzzy watch pattern count is over limit ,pattern .*|\[fuzzy-watch\] pattern matched service count is over limit , .*|\[fuzzy-watch\] pattern .* matched service(?:Key)? count (?:reach to up limit|is reach to upper limit).*)$'
    trouble:
      severity: warning
      title: {en: '{node} does not send clients all changes of the services that they watch by a pattern', zh: '{node} 未将模糊订阅的服务的全部变更通知客户端'}
      cause: {en: 'More services match a pattern, or there are more patterns, than the node''s limit allows. Clients are not notified of the rest; services that they subscribe to by name are not affected.', zh: '匹配某个模式的服务数或模式数超过了节点上限，其余服务的变更不会通知客户端；按名称订阅的服务不受影响。'}
      remedy: {en: 'Let clients watch narrower patterns, or raise {setting:naming.fuzzy.watch.max.pattern.match.service.count} (500) or nacos.naming.fuzzy.watch.max.pattern.count (20) on all nodes.', zh: '缩小客户端订阅的模式，或在所有节点上调大 {setting:naming.fuzzy.watch.max.pattern.match.service.count}（默认 500）或 nacos.naming.fuzzy.watch.max.pattern.count（默认 20）。'}
    source: {class: 'NamingFuzzyWatchContextService', versions: '>=3.0.0'}
    samples:
      - line: 'FUZZY_WATCH: fuzzy watch pattern count is over limit ,pattern public>>DEFAULT_GROUP>>order-* init fail,current count is 12'
      - line: '[fuzzy-watch] pattern matched service count is over limit , current service will be ignore for pattern public>>DEFAULT_GROUP>>order-* ,current count is 12'
      - line: '[fuzzy-watch] pattern matched service count is over limit , other services will stop notify for pattern public>>DEFAULT_GROUP>>order-* ,current count is 12'
      - line: '[fuzzy-watch] pattern public>>DEFAULT_GROUP>>order-* matched service count reach to up limit ,makeup group keys skip.'
      - line: '[fuzzy-watch] pattern public>>DEFAULT_GROUP>>order-* matched serviceKey count is reach to upper limit 12, fuzzy watch notify may be suppressed '
  - id: naming-server.fuzzy-watch-near-limit
    says: {en: 'soon too many services match a watched pattern', zh: '模糊订阅匹配的服务即将超过上限'}
    level: WARN
    match: '^\[fuzzy-watch\] pattern .* matched serviceKey count has reached to 80% of .*$'
    trouble:
      severity: notice
      title: {en: 'the number of services that match a watched pattern is near the limit of {node}', zh: '{node} 上匹配某个模糊订阅模式的服务数接近上限'}
      cause: {en: 'The number is over 80 % of the limit. Above the limit, clients are no longer notified of new services.', zh: '已超过上限的 80%。超过上限后，新服务不再通知客户端。'}
      remedy: {en: 'Let clients watch narrower patterns, or raise {setting:naming.fuzzy.watch.max.pattern.match.service.count} (500) on all nodes.', zh: '缩小客户端订阅的模式，或在所有节点上调大 {setting:naming.fuzzy.watch.max.pattern.match.service.count}（默认 500）。'}
    source: {class: 'NamingFuzzyWatchContextService', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy-watch] pattern public>>DEFAULT_GROUP>>order-* matched serviceKey count has reached to 80% of the upper limit 12 ,it may has a risk of notify suppressed in the near further'
  - id: naming-server.fuzzy-watch-detail
    says: {en: 'book-keeping of watched patterns', zh: '模糊订阅的内部记录'}
    level: INFO
    match: '^(?:FUZZY_WATCH:serviceKey .*|FUZZY_WATCH: pattern .*|\[fuzzy-watch\] ? pattern .* matched service keys count changed to .*|\[fuzzy-watch\] pattern .* makeup service key .*|\[fuzzy-watch\] no (?:client watched|watchedClients context for) pattern .*)$'
    source: {class: 'NamingFuzzyWatchChangeNotifier, NamingFuzzyWatchContextService', versions: '>=3.0.0'}
    samples:
      - line: 'FUZZY_WATCH:serviceKey public@@DEFAULT_GROUP@@order-svc   has 10.1.1.9:51234 clients  fuzzy watched'
      - line: 'FUZZY_WATCH: pattern public>>DEFAULT_GROUP>>order-* match 12 services, overMatchCount=12,cost 12ms'
      - line: '[fuzzy-watch]  pattern public>>DEFAULT_GROUP>>order-* matched service keys count changed to 12'
      - line: '[fuzzy-watch] no client watched pattern public>>DEFAULT_GROUP>>order-*,remove watchedClients context'
      - line: '[fuzzy-watch] no watchedClients context for pattern public>>DEFAULT_GROUP>>order-*,remove matchedGroupKeys context'
      - line: '[fuzzy-watch] pattern public>>DEFAULT_GROUP>>order-* makeup service key public@@DEFAULT_GROUP@@order-svc'
      - line: '[fuzzy-watch] pattern public>>DEFAULT_GROUP>>order-* matched service keys count changed to 12'
  - id: naming-server.health-check-switch
    says: {en: 'whether active health checks are on', zh: '主动健康检查是否启用'}
    level: INFO
    match: '^\[HEALTH-CHECK\] health check is .*$'
    source: {class: 'PerformanceLoggerThread', versions: '<=1.1.0'}
    samples:
      - line: '[HEALTH-CHECK] health check is true'
  - id: naming-server.performance-failed
    says: {en: 'the counters could not be printed', zh: '性能计数打印失败'}
    level: WARN
    match: '^\[PERFORMANCE\] Exception while print performance log\..*$'
    source: {class: 'PerformanceLoggerThread', versions: 'all'}
    samples:
      - line: '[PERFORMANCE] Exception while print performance log.'
  - id: naming-server.push-init-failed
    says: {en: 'the push service did not start as configured', zh: '推送服务未按配置启动'}
    match: '^(?:Get Push config from env failed, will use default value.*|\[NACOS-PUSH\] failed to init push service)$'
    source: {class: 'PushConfig, PushService, UdpPushService', versions: '<=2.1.2'}
    samples:
      - line: 'Get Push config from env failed, will use default value'
      - line: '[NACOS-PUSH] failed to init push service'
  - id: naming-server.selector
    says: {en: 'a selector of instances could not be loaded or applied', zh: '实例选择器加载或执行失败'}
    match: '^(?:\[SelectorManager\] Parse Selector failed, type: .*|\[SelectorManager\] Selector .* cannot find public access default constructor, will be ignored\.|\[SelectorManager\] cannot find the contextBuilder of type .*|\[SelectorManager\] execute select failed, will return all providers\..*|\[SelectorManager\] init Selectors, Selector type .* has value, ignore it\.|\[SelectorManager\] init selectorContextBuilders, SelectorContextBuilder type .* has value, ignore it\.)$'
    source: {class: 'SelectorManager', versions: '>=2.0.3'}
    samples:
      - line: '[SelectorManager] Parse Selector failed, type: Nacos:Naming:v2:ClientData, condition: value.'
      - line: '[SelectorManager] Selector com.alibaba.nacos.core.Handler cannot find public access default constructor, will be ignored.'
      - line: '[SelectorManager] cannot find the contextBuilder of type Nacos:Naming:v2:ClientData.'
      - line: '[SelectorManager] execute select failed, will return all providers.'
      - line: '[SelectorManager] init Selectors, Selector type Nacos:Naming:v2:ClientData has value, ignore it.'
      - line: '[SelectorManager] init selectorContextBuilders, SelectorContextBuilder type Nacos:Naming:v2:ClientData has value, ignore it.'
  - id: naming-server.server-list
    says: {en: 'where the list of nodes was read from (1.x)', zh: '节点列表的来源（1.x）'}
    match: '^(?:SERVER-LIST from cluster\.conf: .*|SERVER-LIST from system variable: .*|failed to get config: .*)$'
    source: {class: 'ServerListManager', versions: '<=1.2.1'}
    samples:
      - line: 'SERVER-LIST from cluster.conf: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: 'SERVER-LIST from system variable: [10.0.0.1:8848, 10.0.0.2:8848]'
      - line: 'failed to get config: DEFAULT'
  - id: naming-server.status-clean-failed
    says: {en: 'another node could not be asked to clean its state (1.x)', zh: '未能请求其它节点清理状态（1.x）'}
    level: WARN
    match: '^\[DISTRO-STATUS-CLEAN\] Failed to request to clean server status to .*$'
    source: {class: 'ServerListManager', versions: '<=1.2.1'}
    samples:
      - line: '[DISTRO-STATUS-CLEAN] Failed to request to clean server status to 10.0.0.2:8848'
  - id: naming-server.threshold
    says: {en: 'health checks pause after the list of healthy nodes changed, or resume (1.x)', zh: '健康节点列表变化后暂停或恢复健康检查（1.x）'}
    level: INFO
    match: '^(?:\[NACOS-DISTRO\] disable health check for .* ms from now on\.|\[NACOS-DISTRO\] distro threshold restored and stable now, enable health check\. current ratio: .*)$'
    source: {class: 'ServerListManager', versions: '<=1.2.1'}
    samples:
      - line: '[NACOS-DISTRO] disable health check for 12 ms from now on.'
      - line: '[NACOS-DISTRO] distro threshold restored and stable now, enable health check. current ratio: 12'
  - id: naming-server.healthy-list-changed-v1
    says: {en: 'the list of healthy nodes changed; health checks pause (1.1)', zh: '健康节点列表变化，暂停健康检查（1.1）'}
    level: INFO
    match: '^\[NACOS-DISTRO\] healthy server list changed, disable health check for (?!\d+ ms from now on, old: \[[^\]]*\], new: \[[^\]]*\]$).*$'
    source: {class: 'ServerListManager', versions: '<=1.1.4'}
    samples:
      - line: '[NACOS-DISTRO] healthy server list changed, disable health check for 12 ms from now on'
  - id: naming-server.server-status-failed
    says: {en: 'heartbeats between the nodes (1.x): how they are sent, or that sending failed', zh: '节点间心跳（1.x）：发送方式或发送失败'}
    match: '^(?:\[SERVER-STATUS\] Exception while sending server status.*|\[SERVER-STATUS\] target .*|check distro heartbeat\.)$'
    source: {class: 'ServerListManager', versions: '<=2.1.2'}
    samples:
      - line: '[SERVER-STATUS] Exception while sending server status'
      - line: '[SERVER-STATUS] target 10.0.0.2:8848 has extend val Member{ip=''10.0.0.2'', port=8848, state=UP, extendInfo={raftPort=7848, version=2.1.2}} = 10.0.0.2:8848, use new api report status'
      - line: 'check distro heartbeat.'
  - id: naming-server.self-not-listed
    says: {en: 'this node''s own address is not among the members', zh: '本机地址不在成员列表中'}
    level: ERROR
    match: '^local ip is not in serverlist, ip: (?<peer>[^,\s]*), serverlist: .*$'
    event: self-unlisted
    trouble:
      severity: critical
      topics: [peer]
      title: {en: '{node} is not in its own member list: it now calls itself {peer}', zh: '{node} 不在自己的成员列表中：它现在的地址是 {peer}'}
      cause: {en: 'The machine got another address while Nacos ran, or the address that it announces is not in cluster.conf: it belongs to another network card, or the entry is written differently.', zh: 'Nacos 运行期间机器地址变了，或它通告的地址不在 cluster.conf 中：该地址属于另一块网卡，或写法不同。'}
      remedy: {en: 'A single server only needs a restart; a fixed address in {setting:inetutils.ip-address} keeps this from happening again. {if cluster}In a cluster set {setting:server.ip} (in containers NACOS_SERVER_IP) to the address that is in cluster.conf, then restart it.{/}', zh: '单机模式重启即可；用 {setting:inetutils.ip-address} 固定地址可避免再次发生。{if cluster}集群中请把 {setting:server.ip}（容器中为 NACOS_SERVER_IP）设为 cluster.conf 中的地址，然后重启。{/}'}
      in-cluster: {en: 'In a cluster set {setting:server.ip} (in containers NACOS_SERVER_IP) to the address that is in cluster.conf, then restart it.', zh: '集群中请把 {setting:server.ip}（容器中为 NACOS_SERVER_IP）设为 cluster.conf 中的地址，然后重启。'}
    source: {class: 'ServerListManager', versions: '<=2.1.2'}
    samples:
      - line: 'local ip is not in serverlist, ip: 10.0.0.2:8848, serverlist: [10.0.0.1:8848, 10.0.0.2:8848]'
        fields: {peer: '10.0.0.2:8848'}
  - id: naming-server.server-status-odd
    says: {en: 'a heartbeat between nodes was malformed or out of date (1.x)', zh: '节点间心跳格式错误或过期（1.x）'}
    level: WARN
    match: '^(?:received malformed distro map data: .*|server beat out of date, current: .*)$'
    source: {class: 'ServerListManager', versions: '<=2.1.2'}
    samples:
      - line: 'received malformed distro map data: value'
      - line: 'server beat out of date, current: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}, last: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
  - id: naming-server.service-json
    says: {en: 'a service as it is stored (DEBUG)', zh: '服务的存储内容（DEBUG）'}
    level: DEBUG
    match: '^service to json: .*$'
    source: {class: 'Service', versions: '<=2.1.2'}
    samples:
      - line: 'service to json: value'
  - id: naming-server.checksum-request
    says: {en: 'a peer''s checksums of services: malformed, or different from this node''s (1.x)', zh: '其它节点的服务校验和：格式错误或与本机不一致（1.x）'}
    match: '^(?:\[DOMAIN-STATUS\] receive malformed data: .*|checksum of .* is not consistent, remote: .*|\[DOMAIN-CHECKSUM\] serviceName or checksum is empty,serviceName: .*)$'
    source: {class: 'ServiceController, ServiceManager', versions: '<=2.1.2'}
    samples:
      - line: '[DOMAIN-STATUS] receive malformed data: null'
      - line: '[DOMAIN-STATUS] receive malformed data: value'
      - line: 'checksum of DEFAULT_GROUP@@order-svc is not consistent, remote: 10.0.0.2:8848, checksum: value, local: value'
      - line: '[DOMAIN-CHECKSUM] serviceName or checksum is empty,serviceName: DEFAULT_GROUP@@order-svc, checksum: value'
  - id: naming-server.subscribers-failed
    says: {en: 'the subscribers of a service could not be listed', zh: '服务的订阅者列表查询失败'}
    level: WARN
    match: '^(?:query subscribers failed!.*|\[SubscriberManager\] get subscriber from other member error, server:.*)$'
    source: {class: 'ServiceController, ServiceOperatorV2Impl, SubscribeManager', versions: '>=1.1.0'}
    samples:
      - line: 'query subscribers failed!'
      - line: '[SubscriberManager] get subscriber from other member error, server:10.0.0.2:8848, resultCode:12, resultMsg:java.net.ConnectException: Connection refused'
  - id: naming-server.services-destroyed
    says: {en: 'all 1.x services are dropped after the upgrade', zh: '升级后清除全部 1.x 服务'}
    level: INFO
    match: '^(?:Start to destroy ALL services\. namespaces: .*|Successfully destroy ALL services\. costs .*)$'
    source: {class: 'ServiceManager', versions: '2.0.2–2.1.2'}
    samples:
      - line: 'Start to destroy ALL services. namespaces: 12, services: 12'
      - line: 'Successfully destroy ALL services. costs 12ms'
  - id: naming-server.status-report-failed
    says: {en: 'the state of services could not be sent to other nodes (1.x)', zh: '服务状态未能发送给其它节点（1.x）'}
    level: ERROR
    match: '^(?:\[DOMAIN-STATUS\] Exception while sending service status.*|\[DOMAIN-STATUS\] Failed to add service to be updatd to queue\..*|\[DOMAIN-STATUS\] Failed to add service to be updated to queue\..*)$'
    source: {class: 'ServiceManager', versions: '<=2.1.2'}
    samples:
      - line: '[DOMAIN-STATUS] Exception while sending service status'
      - line: '[DOMAIN-STATUS] Failed to add service to be updatd to queue.'
      - line: '[DOMAIN-STATUS] Failed to add service to be updated to queue.'
  - id: naming-server.service-update-failed
    says: {en: 'a change of a service could not be applied (1.x)', zh: '服务变更未能生效（1.x）'}
    match: '^(?:\[NACOS-SERVICE\] error while processing service update.*|listen for service meta change failed!|received empty push from raft, key: .*|service not empty, key: .*)$'
    source: {class: 'ServiceManager', versions: '<=2.1.2'}
    samples:
      - line: '[NACOS-SERVICE] error while processing service update'
      - line: 'listen for service meta change failed!'
      - line: 'received empty push from raft, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: 'service not empty, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
  - id: naming-server.cluster-state-failed
    says: {en: 'the raft state of another node could not be read (1.x)', zh: '未能读取其它节点的 Raft 状态（1.x）'}
    level: WARN
    match: '^\[QUERY-CLUSTER-STATE\] Exception while query cluster state from .*$'
    source: {class: 'ServiceManager', versions: '1.1.4–1.2.1'}
    samples:
      - line: '[QUERY-CLUSTER-STATE] Exception while query cluster state from 10.0.0.2:8848, error: {}'
  - id: naming-server.status-sync-read-failed
    says: {en: 'the health of a service could not be fetched from the node responsible', zh: '未能从责任节点取得服务健康状态'}
    level: WARN
    match: '^\[STATUS-SYNCHRONIZE\] Failed to get service status from .*$'
    trouble:
      severity: warning
      after: {count: 10, seconds: 120}
      unless: [starting, disturbed]
      title: {en: '{node} cannot get the health state of instances from another node', zh: '{node} 无法从其他节点获取实例的健康状态'}
      cause: {en: 'That node does not answer. The nodes may disagree about the health of instances.', zh: '该节点没有响应。各节点对实例健康状态的判断可能不同。'}
      remedy: {en: 'Check that all nodes run and that {node} can reach their port 8848.', zh: '确认所有节点在运行，且 {node} 能访问它们的 8848 端口。'}
    source: {class: 'ServiceStatusSynchronizer', versions: '<=2.1.2'}
    samples:
      - line: '[STATUS-SYNCHRONIZE] Failed to get service status from 10.0.0.2:8848'
  - id: naming-server.status-sync-done
    says: {en: 'the health of a service was taken over from the node responsible', zh: '从责任节点同步了服务健康状态'}
    match: '^\[STATUS-SYNCHRONIZE\] sync service status from: .*$'
    source: {class: 'ServiceStatusSynchronizer', versions: '<=2.1.2'}
    samples:
      - line: '[STATUS-SYNCHRONIZE] sync service status from: 10.0.0.2:8848, service: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
  - id: naming-server.udp-push-removed
    says: {en: 'a 1.x consumer asked for pushes, which this release no longer sends', zh: '1.x 消费者请求推送，但该版本已不再发送'}
    level: WARN
    match: '^\[DEPRECATED\] UDP push has been removed in Nacos .*? Subscriber: (?<ip>[^\s:]++)\S*+$'
    trouble:
      severity: notice
      topics: [nacos]
      about: ip
      title: {en: 'the consumer {ip} gets no pushes, and learns of changes only by polling', zh: '消费者 {ip} 收不到推送，只能通过轮询得知变更'}
      cause: {en: 'It is a 1.x client, and UDP pushes are gone from 3.2 on. So it can call a removed instance for 10 s.', zh: '它是 1.x 客户端，而 3.2 起已没有 UDP 推送，因此它可能在 10 秒内继续调用已移除的实例。'}
      remedy: {en: 'Upgrade the client on {ip} to 2.x or later. Until then, wait 10 s longer between an offline and the stop.', zh: '请把 {ip} 上的客户端升级到 2.x 或更高版本。在此之前，下线后请多等 10 秒再停止实例。'}
    source: {class: 'InstanceOperatorClientImpl', versions: '>=3.2.0', basis: source}
    samples:
      - line: '[DEPRECATED] UDP push has been removed in Nacos 3.2.0. Client Nacos-Java-Client:v1.4.6 is using legacy HTTP API for subscription which will not receive push notifications. Please upgrade to Nacos 2.x client with gRPC support. Subscriber: 10.0.3.7:50112'
        fields: {ip: '10.0.3.7'}
