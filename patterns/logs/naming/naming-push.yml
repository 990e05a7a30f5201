# naming-push.log: lists pushed to subscribers.
log: naming-push
patterns:
  - id: naming-push.push
    says: {en: 'a changed list was pushed to a subscriber', zh: '变更后的列表已推送给订阅者'}
    level: INFO
    match: '^\[PUSH-SUCC\] (?<ms>-?\d+)ms, all delay time (?<totalMs>-?\d+)ms, SLA -?\d+ms, Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, (?:originalSize=(?<originalSize>\d+), )?DataSize=(?<size>\d+), target=(?<name>\S+)$'
    event: push
    source: {class: 'PushExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '[PUSH-SUCC] 14ms, all delay time 534ms, SLA 536ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=1}, DataSize=0, target=10.77.0.104'
        fields: {ms: '14', totalMs: '534', namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'true', revision: '1', size: '0', name: '10.77.0.104'}
      - line: '[PUSH-SUCC] 9ms, all delay time 603ms, SLA 603ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-2'', ephemeral=true, revision=1}, originalSize=1, DataSize=1, target=10.77.0.104'
        fields: {ms: '9', totalMs: '603', namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-2', ephemeral: 'true', revision: '1', originalSize: '1', size: '1', name: '10.77.0.104'}
      - line: '[PUSH-SUCC] 8ms, all delay time 597ms, SLA 597ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''svc-3'', ephemeral=true, revision=4}, originalSize=2, DataSize=2, target=10.77.0.104'
        fields: {ms: '8', totalMs: '597', namespace: 'public', group: 'DEFAULT_GROUP', service: 'svc-3', ephemeral: 'true', revision: '4', originalSize: '2', size: '2', name: '10.77.0.104'}
      - line: '[PUSH-SUCC] 14ms, all delay time 534ms, SLA 536ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=false, revision=1}, DataSize=0, target=10.77.0.104'
        fields: {ms: '14', totalMs: '534', namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'false', revision: '1', size: '0', name: '10.77.0.104'}
  - id: naming-push.push-for-subscriber
    says: {en: 'a list was pushed to one new subscriber', zh: '列表已推送给新的订阅者'}
    level: INFO
    match: '^\[PUSH-SUCC\] (?<ms>-?\d+)ms, all delay time (?<totalMs>-?\d+)ms for subscriber (?<subscriber>[^,]+), Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, (?:originalSize=(?<originalSize>\d+), )?DataSize=(?<size>\d+)$'
    event: push
    source: {class: 'PushExecuteTask', versions: '>=2.0.1'}
    samples:
      - line: '[PUSH-SUCC] 11ms, all delay time 540ms for subscriber 10.77.0.104, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=1}, DataSize=1'
        fields: {ms: '11', totalMs: '540', subscriber: '10.77.0.104', namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'true', revision: '1', size: '1'}
      - line: '[PUSH-SUCC] 7ms, all delay time 602ms for subscriber 10.77.0.104, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''api-0'', ephemeral=true, revision=0}, originalSize=0, DataSize=0'
        fields: {ms: '7', totalMs: '602', subscriber: '10.77.0.104', namespace: 'public', group: 'DEFAULT_GROUP', service: 'api-0', ephemeral: 'true', revision: '0', originalSize: '0', size: '0'}
      - line: '[PUSH-SUCC] 66ms, all delay time 581ms for subscriber 10.77.0.104, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-1'', ephemeral=true, revision=0}, originalSize=0, DataSize=0'
        fields: {ms: '66', totalMs: '581', subscriber: '10.77.0.104', namespace: 'public', group: 'DEFAULT_GROUP', service: 'cut-1', ephemeral: 'true', revision: '0', originalSize: '0', size: '0'}
      - line: '[PUSH-SUCC] 11ms, all delay time 540ms for subscriber 10.77.0.104, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=false, revision=1}, DataSize=1'
        fields: {ms: '11', totalMs: '540', subscriber: '10.77.0.104', namespace: 'public', group: 'DEFAULT_GROUP', service: 'orders', ephemeral: 'false', revision: '1', size: '1'}
  - id: naming-push.push-failed
    says: {en: 'a list could not be pushed to a subscriber', zh: '向订阅者推送失败'}
    match: '^\[PUSH-FAIL\] (?<ms>-?\d+)ms, Service\{namespace=''(?<namespace>[^'']*+)'', group=''(?<group>[^'']*+)'', name=''(?<service>[^'']*+)'', ephemeral=(?<ephemeral>true|false), revision=(?<revision>-?\d+)\}, reason=.*, target=(?<name>\S+)$'
    event: push-failed
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      about: name
      unless: [starting, disturbed]
      title: {en: '{node} cannot push lists to {name}', zh: '{node} 无法向 {name} 推送服务列表'}
      cause: {en: 'Its connection ended or gave no answer. Until a push arrives or the client asks by itself, it uses an old list.', zh: '连接已断开或没有应答。在收到推送或主动查询之前，客户端使用旧的列表。'}
      remedy: {en: 'Check whether the application on {name} still runs, is paused (garbage collection, CPU) or has lost its connection.', zh: '检查 {name} 上的应用是否仍在运行、是否停顿（GC、CPU）或连接已断开。'}
    source: {class: 'PushExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '[PUSH-FAIL] 5003ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=4}, reason=Timeout After 5000 milliseconds, requestId=17, connectionId=1695112233445_10.1.1.9_50111, target=10.1.1.9'
        fields: {ms: '5003', namespace: 'public', group: 'DEFAULT_GROUP', service: 'order-svc', ephemeral: 'true', revision: '4', name: '10.1.1.9'}
      - line: '[PUSH-FAIL] 5003ms, Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=false, revision=4}, reason=Timeout After 5000 milliseconds, requestId=17, connectionId=1695112233445_10.1.1.9_50111, target=10.1.1.9'
        fields: {ms: '5003', namespace: 'public', group: 'DEFAULT_GROUP', service: 'order-svc', ephemeral: 'false', revision: '4', name: '10.1.1.9'}
  - id: naming-push.merged
    says: {en: 'another change came before the push; they go together', zh: '推送前又有变更，合并推送'}
    level: INFO
    match: '^\[PUSH\] Task merge for Service\{namespace=''[^'']*+'', group=''[^'']*+'', name=''[^'']*+'', ephemeral=(?:true|false), revision=-?\d+\}$'
    source: {class: 'PushDelayTask', versions: '>=2.0.0'}
    samples:
      - line: '[PUSH] Task merge for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=true, revision=1}'
      - line: '[PUSH] Task merge for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''cut-0'', ephemeral=true, revision=1}'
      - line: '[PUSH] Task merge for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''svc-0'', ephemeral=true, revision=1}'
      - line: '[PUSH] Task merge for Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''orders'', ephemeral=false, revision=1}'
  - id: naming-push.reason
    says: {en: 'the trace of a failed push', zh: '推送失败的堆栈'}
    match: '^Reason detail:\s*$'
    source: {class: 'PushExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: 'Reason detail: '
  - id: naming-push.queued
    says: {en: 'a changed list waits for the UDP push', zh: '变更的列表等待 UDP 推送'}
    level: INFO
    match: '^[^@]+@@.+ is changed, add it to push queue\.$'
    source: {class: 'PushService', versions: '<2.2.0'}
    samples:
      - line: 'DEFAULT_GROUP@@orders is changed, add it to push queue.'
      - line: 'DEFAULT_GROUP@@slow-1 is changed, add it to push queue.'
      - line: 'DEFAULT_GROUP@@bg-grpc is changed, add it to push queue.'
  - id: naming-push.udp-scheduled
    says: {en: 'a UDP push was scheduled', zh: 'UDP 推送已计划'}
    level: INFO
    match: '^serviceName: (?<service>\S++) changed, schedule push for: (?<name>[^,]*?)(?::\d+)?, .*$'
    event: push-scheduled
    source: {class: 'PushService', versions: '<2.2.0'}
    samples:
      - line: 'serviceName: DEFAULT_GROUP@@orders changed, schedule push for: 10.77.0.104:41703, agent: Nacos-Java-Client:v1.4.2, key: 10.77.0.104,41703,5176861048329'
        fields: {service: 'DEFAULT_GROUP@@orders', name: '10.77.0.104'}
      - line: 'serviceName: DEFAULT_GROUP@@slow-1 changed, schedule push for: 10.77.0.104:32829, agent: Nacos-Java-Client:v1.4.2, key: 10.77.0.104,32829,5023542894976'
        fields: {service: 'DEFAULT_GROUP@@slow-1', name: '10.77.0.104'}
      - line: 'serviceName: DEFAULT_GROUP@@bg-grpc changed, schedule push for: 10.77.0.104:41703, agent: Nacos-Java-Client:v1.4.2, key: 10.77.0.104,41703,5168612883702'
        fields: {service: 'DEFAULT_GROUP@@bg-grpc', name: '10.77.0.104'}
  - id: naming-push.udp-sent
    says: {en: 'a UDP push was sent', zh: 'UDP 推送已发送'}
    level: INFO
    match: '^send udp packet: \S+$'
    source: {class: 'PushService', versions: '<2.2.0'}
    samples:
      - line: 'send udp packet: 10.77.0.104,41703,5168612883702'
  - id: naming-push.udp-acknowledged
    says: {en: 'a subscriber answered a UDP push', zh: '订阅者确认 UDP 推送'}
    level: INFO
    match: '^received ack: \{.*\} from: (?<name>[^,]*):\d*, cost: -?\d+ ms, unacked: -?\d+, total push: -?\d+$'
    event: push-answered
    source: {class: 'PushService', versions: '<2.2.0'}
    samples:
      - line: 'received ack: {"type": "push-ack", "lastRefTime":"5174083536881", "data":""} from: 10.77.0.104:41703, cost: 5 ms, unacked: 3, total push: 5'
        fields: {name: '10.77.0.104'}
  - id: naming-push.udp-retried
    says: {en: 'a UDP push was not answered', zh: 'UDP 推送未被确认'}
    match: '^(?:retry to push data, key: \S+|max re-push times reached, retry times \d+, key: [^,\s]+)$'
    source: {class: 'PushService', versions: '<2.2.0'}
    samples:
      - line: 'retry to push data, key: 10.77.0.104,41703,5168612883702'
      - line: 'max re-push times reached, retry times 12, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
      - line: 'retry to push data, key: com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@order-svc'
  - id: naming-push.udp-given-up
    says: {en: 'a UDP push was not answered and is given up', zh: 'UDP 推送未被确认，已放弃'}
    level: WARN
    match: '^max re-push times reached, retry times \d+, key: (?<name>[^,\s]+,\d+),-?\d+$'
    event: push-failed
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      about: name
      unless: [starting, disturbed]
      follows: [reasons-core-naming.udp-ack-mapped]
      title: {en: '{name} does not answer the pushes from {node}', zh: '{node} 向 {name} 推送后没有收到确认'}
      cause: {en: '1.x clients get changes by UDP, and firewalls and containers often block UDP. Then the clients only read their list every 10 s.', zh: '1.x 客户端通过 UDP 接收变更，而防火墙和容器常常不放行。此时客户端只能每 10 秒拉取一次。'}
      remedy: {en: 'Allow UDP from the servers to the clients, or update the clients to 2.x, which uses gRPC.', zh: '放行服务端到客户端的 UDP，或把客户端升级到使用 gRPC 的 2.x。'}
    source: {class: 'PushService', versions: '<2.2.0'}
    samples:
      - line: 'max re-push times reached, retry times 2, key: 127.0.0.1,36079,4975974094066'
        fields: {name: '127.0.0.1,36079'}
      - line: 'max re-push times reached, retry times 1, key: 10.1.1.9,51234,123456789012345'
        fields: {name: '10.1.1.9,51234'}
  - id: naming-push.task-failed
    says: {en: 'a push failed inside', zh: '推送内部出错'}
    match: '^Push task for service ?\S+ execute failed\s*$'
    source: {class: 'PushDelayTask', versions: '>=2.0.0'}
    samples:
      - line: 'Push task for serviceDEFAULT_GROUP@@order-svc execute failed '
  - id: naming-push.fuzzy-failed
    says: {en: 'a change of services that match a pattern could not be sent to a client', zh: '模糊订阅的变更未能通知客户端'}
    level: WARN
    match: '^(?:\[fuzzy watch\] change notify fail ,clientId .*|\[fuzzy watch\] reschedule this task to engine|\[fuzzy watch\] sync notify fail, pattern .*)$'
    trouble:
      severity: notice
      after: {count: 5, seconds: 10}
      unless: [starting, disturbed]
      title: {en: '{node} cannot notify a client of services that match its pattern', zh: '{node} 无法将模糊订阅匹配的服务通知客户端'}
      cause: {en: 'The client did not acknowledge in time, or is gone. The node tries again while the client is connected.', zh: '客户端未及时确认或已断开。连接存在期间会重试。'}
      remedy: {en: 'Check the client''s log: the client is overloaded or paused. If the client is gone, do nothing.', zh: '查看该客户端的日志：可能过载或停顿。已下线的客户端无需处理。'}
    source: {class: 'FuzzyWatchChangeNotifyExecuteTask, FuzzyWatchSyncNotifyCallback', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy watch] change notify fail ,clientId 1695112233445_10.1.1.5_54321, serviceKey {] ,changedType 1695112233445_10.1.1.5_54321 '
      - line: '[fuzzy watch] reschedule this task to engine'
      - line: '[fuzzy watch] sync notify fail, pattern public>>DEFAULT_GROUP>>order-* ,clientId =1695112233445_10.1.1.5_54321,currentBatch=12,totalBatch=12'
  - id: naming-push.fuzzy-told
    says: {en: 'services that match a pattern are sent to a client', zh: '模糊订阅匹配的服务已通知客户端'}
    level: INFO
    match: '^(?:\[fuzzy watch\] change notify success ,clientId .*|\[fuzzy watch\] init notify all batch finish ?, ?clientId=.*|\[fuzzy watch\] init notify finish push success *+, ?clientId=.*|\[fuzzy watch\] init notify push success *+, ?clientId=.*|\[fuzzy watch\] sync notify task success, pattern[ =].*|\[FUZZY-WATCH-INIT-PUSH\] Task merge for pattern .*)$'
    source: {class: 'FuzzyWatchChangeNotifyExecuteTask, FuzzyWatchSyncNotifyCallback, FuzzyWatchSyncNotifyTask', versions: '>=3.0.0'}
    samples:
      - line: '[fuzzy watch] change notify success ,clientId 1695112233445_10.1.1.5_54321, serviceKey {] ,changedType 1695112233445_10.1.1.5_54321 '
      - line: '[fuzzy watch] init notify all batch finish ,clientId=1695112233445_10.1.1.5_54321, pattern =public>>DEFAULT_GROUP>>order-*,start notify init finish task'
      - line: '[fuzzy watch] init notify finish push success  ,clientId=1695112233445_10.1.1.5_54321, pattern =public>>DEFAULT_GROUP>>order-*,total cost time=12ms'
      - line: '[fuzzy watch] init notify push success  ,clientId=1695112233445_10.1.1.5_54321, pattern =public>>DEFAULT_GROUP>>order-* ,currentBatch=12,totalBatch=12'
      - line: '[fuzzy watch] sync notify task success, pattern public>>DEFAULT_GROUP>>order-*, syncType=Nacos:Naming:v2:ClientData,clientId=1695112233445_10.1.1.5_54321,current batch size 12,currentBatch=12,totalBatch={}'
      - line: '[fuzzy watch] init notify all batch finish, clientId=1695112233445_10.1.1.5_54321, pattern=public>>DEFAULT_GROUP>>order-*, start notify init finish task'
      - line: '[fuzzy watch] init notify finish push success, clientId=1695112233445_10.1.1.5_54321, pattern=public>>DEFAULT_GROUP>>order-*, total cost time=12ms'
      - line: '[fuzzy watch] init notify push success, clientId=1695112233445_10.1.1.5_54321, pattern =public>>DEFAULT_GROUP>>order-*, currentBatch=1, totalBatch=2'
      - line: '[fuzzy watch] sync notify task success, pattern=public>>DEFAULT_GROUP>>order-*, syncType=FUZZY_WATCH_INIT_NOTIFY, clientId=1695112233445_10.1.1.5_54321, current batch size=1, currentBatch=1, totalBatch=2'
      - line: '[FUZZY-WATCH-INIT-PUSH] Task merge for pattern public>>DEFAULT_GROUP>>order-*'
  - id: naming-push.clients
    says: {en: 'book-keeping of UDP subscribers', zh: 'UDP 订阅者的内部记录'}
    match: '^(?:\[NACOS-PUSH\] clientMap size: .*|client: .* added for serviceName: .*|client: .* already associated with key .*|client is zombie: .*|push serviceName: .*|\[PUSH-CACHE\] cache hit: .*)$'
    source: {class: 'NamingSubscriberServiceV1Impl, PushService, UdpPushService', versions: '<=2.1.2'}
    samples:
      - line: '[NACOS-PUSH] clientMap size: 12'
      - line: 'client: 10.1.1.9:51234 added for serviceName: DEFAULT_GROUP@@order-svc'
      - line: 'client: value already associated with key value'
      - line: 'client is zombie: 10.1.1.9:51234'
      - line: 'push serviceName: DEFAULT_GROUP@@order-svc to client: 10.1.1.9:51234'
      - line: '[PUSH-CACHE] cache hit: DEFAULT_GROUP@@order-svc:10.1.1.9:51234'
  - id: naming-push.zombie-failed
    says: {en: 'subscribers that have gone could not be removed', zh: '未能移除已失效的订阅者'}
    level: WARN
    match: '^\[NACOS-PUSH\] failed to remove client zombie$'
    source: {class: 'NamingSubscriberServiceV1Impl, PushService', versions: '<=2.1.2'}
    samples:
      - line: '[NACOS-PUSH] failed to remove client zombie'
  - id: naming-push.udp-ack-failed
    says: {en: 'the acknowledgement of a UDP push could not be handled', zh: 'UDP 推送的确认无法处理'}
    level: ERROR
    match: '^(?:\[NACOS-PUSH\] ackEntry is null\.|\[NACOS-PUSH\] error while receiving ack data.*)$'
    source: {class: 'PushService, UdpPushService, UdpConnector', versions: 'all'}
    samples:
      - line: '[NACOS-PUSH] ackEntry is null.'
      - line: '[NACOS-PUSH] error while receiving ack data'
  - id: naming-push.udp-failed
    says: {en: 'a UDP push could not be built or sent', zh: 'UDP 推送未能构造或发送'}
    level: ERROR
    match: '^(?:\[NACOS-PUSH\] failed to prepare data: .*|\[NACOS-PUSH\] failed to push data: .*|\[NACOS-PUSH\] failed to push serviceName: .*|\[NACOS-PUSH\] failed to compress data: .*)$'
    source: {class: 'PushService, UdpPushService', versions: 'all'}
    samples:
      - line: '[NACOS-PUSH] failed to prepare data: value to client: 10.0.0.2:8848, error: {}'
      - line: '[NACOS-PUSH] failed to push data: value to client: 10.0.0.2:8848, error: {}'
      - line: '[NACOS-PUSH] failed to push serviceName: DEFAULT_GROUP@@order-svc to client, error: {}'
      - line: '[NACOS-PUSH] failed to compress data: value to client: 10.0.0.2:8848, error: {}'
  - id: naming-push.empty-push
    says: {en: 'nothing would have been pushed; left out', zh: '推送内容为空，已跳过'}
    level: ERROR
    match: '^\[NACOS-PUSH\] pushing empty data for client is not allowed: .*$'
    source: {class: 'PushService, UdpPushService', versions: 'all'}
    samples:
      - line: '[NACOS-PUSH] pushing empty data for client is not allowed: 10.0.0.2:8848'
  - id: naming-push.ack-late
    says: {en: 'a UDP subscriber acknowledged a push too late', zh: 'UDP 订阅者确认推送过迟'}
    level: WARN
    match: '^ack takes too long from (?:/?(?<peer>\S+:\d{1,5}) )?.*$'
    event: push-answered
    source: {class: 'PushService, UdpConnector, UdpPushService', versions: 'all'}
    samples:
      - line: 'ack takes too long from 10.0.0.2:8848 ack json: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
        fields: {peer: '10.0.0.2:8848'}
  - id: naming-push.exception
    says: {en: 'a task of this node failed; the next one continues', zh: '本节点一个任务失败，后续任务继续'}
    level: ERROR
    log: [naming-push, naming-distro, protocol-distro]
    match: '^java\.lang\.NullPointerException(?:: .*)?$'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'a task of {node} failed with an exception', zh: '{node} 的一个任务因异常失败'}
      cause: {en: 'While a node starts, tasks may run before everything they need is ready. Later, this means a fault inside the node. The task''s data is sent with the next change.', zh: '节点启动期间，任务可能早于其依赖就绪而运行；之后出现则是节点内部故障。该任务要发送的内容会随下一次变化发送。'}
      remedy: {en: 'If it happens more than a minute after a start, check the stack trace below the line.', zh: '若在启动一分钟之后仍出现，请查看该行下方的堆栈。'}
    source: {class: 'NacosDelayTaskExecuteEngine', versions: '>=1.4.0'}
    samples:
      - line: 'java.lang.NullPointerException: Cannot invoke "com.alibaba.nacos.naming.misc.SwitchDomain.isPushEnabled()" because "this.switchDomain" is null'
      - line: 'java.lang.NullPointerException'
