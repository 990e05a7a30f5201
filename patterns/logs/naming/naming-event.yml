# naming-event.log: health changes and 1.x instance lists.
log: naming-event
patterns:
  - id: naming-event.unhealthy
    says: {en: 'an instance without heartbeats became unhealthy', zh: '实例心跳超时，变为不健康'}
    level: INFO
    match: '^\{POS\} \{IP-DISABLED\} valid: (?<address>[^@\s]+)@(?<cluster>[^@]+)@(?<service>[^,]+), region: \w+, msg: client (?:timeout after \d+, )?last beat: (?<lastBeat>\d+)$'
    event: unhealthy
    source: {class: 'ClientBeatCheckTask, UnhealthyInstanceChecker', versions: '>=1.1.0'}
    samples:
      - line: '{POS} {IP-DISABLED} valid: 10.0.4.3:8080@DEFAULT@cut-2, region: unknown, msg: client last beat: 1795389160110'
        fields: {address: '10.0.4.3:8080', cluster: 'DEFAULT', service: 'cut-2', lastBeat: '1795389160110'}
      - line: '{POS} {IP-DISABLED} valid: 10.0.9.5:8080@DEFAULT@svc-4, region: unknown, msg: client last beat: 1795387349030'
        fields: {address: '10.0.9.5:8080', cluster: 'DEFAULT', service: 'svc-4', lastBeat: '1795387349030'}
      - line: '{POS} {IP-DISABLED} valid: 10.0.3.6:8080@DEFAULT@slow-5, region: unknown, msg: client last beat: 1795385376981'
        fields: {address: '10.0.3.6:8080', cluster: 'DEFAULT', service: 'slow-5', lastBeat: '1795385376981'}
      - line: '{POS} {IP-DISABLED} valid: 10.0.1.21:8080@DEFAULT@DEFAULT_GROUP@@orders, region: unknown, msg: client timeout after 15000, last beat: 1795386892160'
        fields: {address: '10.0.1.21:8080', cluster: 'DEFAULT', service: 'DEFAULT_GROUP@@orders', lastBeat: '1795386892160'}
  - id: naming-event.healthy
    says: {en: 'a heartbeat made an unhealthy instance healthy again', zh: '心跳恢复，实例重新健康'}
    level: INFO
    match: '^service: (?<service>[^{]+) \{POS\} \{IP-ENABLED\} valid: (?<address>[^@\s]+)@(?<cluster>[^,]+), region: \w+, msg: client beat ok$'
    event: healthy
    source: {class: 'ClientBeatProcessor, ClientBeatProcessorV2', versions: 'all'}
    samples:
      - line: 'service: DEFAULT_GROUP@@svc-4 {POS} {IP-ENABLED} valid: 10.0.9.5:8080@DEFAULT, region: unknown, msg: client beat ok'
        fields: {service: 'DEFAULT_GROUP@@svc-4', address: '10.0.9.5:8080', cluster: 'DEFAULT'}
      - line: 'service: DEFAULT_GROUP@@bg-service-1 {POS} {IP-ENABLED} valid: 10.88.0.5:8080@DEFAULT, region: unknown, msg: client beat ok'
        fields: {service: 'DEFAULT_GROUP@@bg-service-1', address: '10.88.0.5:8080', cluster: 'DEFAULT'}
      - line: 'service: DEFAULT_GROUP@@bg-service-2 {POS} {IP-ENABLED} valid: 10.88.0.6:8080@DEFAULT, region: unknown, msg: client beat ok'
        fields: {service: 'DEFAULT_GROUP@@bg-service-2', address: '10.88.0.6:8080', cluster: 'DEFAULT'}
  - id: naming-event.sync-unhealthy
    says: {en: 'another node reported that an instance is unhealthy', zh: '其它节点通知实例不健康'}
    level: INFO
    match: '^(?<service>[^{@]+@@[^{]+) \{SYNC\} IP-DISABLED (?:: )?(?<address>[^@\s]+)@(?<cluster>.+)$'
    event: unhealthy
    source: {class: 'ServiceManager, Cluster', versions: '<2.2.0'}
    samples:
      - line: 'DEFAULT_GROUP@@orders {SYNC} IP-DISABLED : 10.0.1.21:8080@DEFAULT'
        fields: {service: 'DEFAULT_GROUP@@orders', address: '10.0.1.21:8080', cluster: 'DEFAULT'}
  - id: naming-event.sync-healthy
    says: {en: 'another node reported that an instance is healthy', zh: '其它节点通知实例健康'}
    match: '^(?<service>[^{@]+@@[^{]+) \{SYNC\} IP-ENABLED (?:: )?(?<address>[^@\s]+)@(?<cluster>.+)$'
    event: healthy
    source: {class: 'ServiceManager, Cluster', versions: '<2.2.0'}
    samples:
      - line: 'DEFAULT_GROUP@@order-svc {SYNC} IP-ENABLED : 10.1.1.5:8080@DEFAULT'
        fields: {service: 'DEFAULT_GROUP@@order-svc', address: '10.1.1.5:8080', cluster: 'DEFAULT'}
  - id: naming-event.check-unhealthy
    says: {en: 'an active check found an instance unhealthy', zh: '主动检查发现实例不健康'}
    match: '^serviceName: (?<service>[^{]+) \{POS\} \{IP-DISABLED\} invalid(?:-now)?: (?<address>[^@\s]+)@(?<cluster>[^,]+), region: \w+, msg: .*$'
    event: unhealthy
    set: {b: 1}
    source: {class: 'HealthCheckCommon, HealthCheckCommonV2', versions: 'all'}
    samples:
      - line: 'serviceName: DEFAULT_GROUP@@order-svc {POS} {IP-DISABLED} invalid: 10.1.1.5:8080@DEFAULT, region: unknown, msg: tcp:unable2connect:refused'
        fields: {service: 'DEFAULT_GROUP@@order-svc', address: '10.1.1.5:8080', cluster: 'DEFAULT'}
      - line: 'serviceName: DEFAULT_GROUP@@order-svc {POS} {IP-DISABLED} invalid-now: 10.1.1.5:8080@DEFAULT, region: unknown, msg: java.net.ConnectException: Connection refused'
        fields: {service: 'DEFAULT_GROUP@@order-svc', address: '10.1.1.5:8080', cluster: 'DEFAULT'}
  - id: naming-event.check-healthy
    says: {en: 'an active check found an instance healthy', zh: '主动检查发现实例健康'}
    match: '^serviceName: (?<service>[^{]+) \{POS\} \{IP-ENABLED\} valid: (?<address>[^@\s]+)@(?<cluster>[^,]+), region: \w+, msg: .*$'
    event: healthy
    source: {class: 'HealthCheckCommon, HealthCheckCommonV2', versions: 'all'}
    samples:
      - line: 'serviceName: DEFAULT_GROUP@@order-svc {POS} {IP-ENABLED} valid: 10.1.1.5:8080@DEFAULT, region: unknown, msg: tcp:ok+'
        fields: {service: 'DEFAULT_GROUP@@order-svc', address: '10.1.1.5:8080', cluster: 'DEFAULT'}
  - id: naming-event.check-undecided
    says: {en: 'an active check that changed nothing', zh: '主动检查，未改变状态'}
    match: '^serviceName: [^{]+ \{(?:PROBE|OTHER)\} \{IP-(?:EN|DIS)ABLED\} .*$'
    source: {class: 'HealthCheckCommon, HealthCheckCommonV2', versions: 'all'}
    samples:
      - line: 'serviceName: DEFAULT_GROUP@@order-svc {OTHER} {IP-DISABLED} pre-invalid: 10.1.1.5:8080@DEFAULT in 2, msg: tcp:timeout'
      - line: 'serviceName: DEFAULT_GROUP@@order-svc {PROBE} {IP-DISABLED} invalid-now: 10.1.1.5:8080@DEFAULT, region: unknown, msg: java.net.ConnectException: Connection refused'
      - line: 'serviceName: DEFAULT_GROUP@@order-svc {OTHER} {IP-ENABLED} pre-valid: 10.1.1.5:8080@DEFAULT in 12, msg: java.net.ConnectException: Connection refused'
  - id: naming-event.ip-new
    says: {en: 'instances were added; the datum line says the same', zh: '新增实例，datum 行内容相同'}
    level: INFO
    match: '^[^{@]+@@[^{]+ \{SYNC\} \{IP-NEW\} cluster: [^,]+, new ips size: \d+, content: \[.*\]$'
    source: {class: 'Cluster', versions: '<2.2.0'}
    samples:
      - line: 'DEFAULT_GROUP@@slow-1 {SYNC} {IP-NEW} cluster: DEFAULT, new ips size: 1, content: [10.0.3.2:8080:unknown:DEFAULT_1.0_true_false_DEFAULT]'
      - line: 'DEFAULT_GROUP@@orders {SYNC} {IP-NEW} cluster: DEFAULT, new ips size: 1, content: [10.77.0.102:8080:unknown:DEFAULT_1.0_true_false_DEFAULT]'
      - line: 'DEFAULT_GROUP@@bg-grpc {SYNC} {IP-NEW} cluster: DEFAULT, new ips size: 1, content: [10.77.0.104:9090:unknown:DEFAULT_1.0_true_false_DEFAULT]'
  - id: naming-event.ip-dead
    says: {en: 'instances were removed', zh: '移除实例'}
    level: INFO
    match: '^(?<service>[^{@]+@@[^{]+) \{SYNC\} \{IP-DEAD\} cluster: [^,]+, dead ips size: \d+, content: \[(?<instances>.*)\]$'
    event: unlisted
    source: {class: 'Cluster', versions: '<2.2.0'}
    samples:
      - line: 'DEFAULT_GROUP@@slow-0 {SYNC} {IP-DEAD} cluster: DEFAULT, dead ips size: 1, content: [10.0.3.1:8080:unknown:DEFAULT_1.0_true_false_DEFAULT]'
        fields: {service: 'DEFAULT_GROUP@@slow-0', instances: '10.0.3.1:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'}
      - line: 'DEFAULT_GROUP@@orders {SYNC} {IP-DEAD} cluster: DEFAULT, dead ips size: 1, content: [10.77.0.102:8080:unknown:DEFAULT_1.0_true_false_DEFAULT]'
        fields: {service: 'DEFAULT_GROUP@@orders', instances: '10.77.0.102:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'}
      - line: 'DEFAULT_GROUP@@bg-grpc {SYNC} {IP-DEAD} cluster: DEFAULT, dead ips size: 1, content: [10.77.0.104:9090:unknown:DEFAULT_1.0_true_false_DEFAULT]'
        fields: {service: 'DEFAULT_GROUP@@bg-grpc', instances: '10.77.0.104:9090:unknown:DEFAULT_1.0_true_false_DEFAULT'}
  - id: naming-event.ip-weight
    says: {en: 'the weight of an instance changed', zh: '实例权重改变'}
    match: '^(?<service>[^{@]+@@[^{]+) \{SYNC\} \{IP-UPDATED\} (?<instances>.*)$'
    event: datum-weight
    source: {class: 'Cluster', versions: '<2.2.0'}
    samples:
      - line: 'DEFAULT_GROUP@@order-svc {SYNC} {IP-UPDATED} 10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT->10.1.1.5:8080:unknown:DEFAULT_0.5_true_false_DEFAULT'
        fields: {service: 'DEFAULT_GROUP@@order-svc', instances: '10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT->10.1.1.5:8080:unknown:DEFAULT_0.5_true_false_DEFAULT'}
  - id: naming-event.ip-updated
    says: {en: 'the list of instances after a change', zh: '变更后的实例列表'}
    level: INFO
    match: '^\[IP-UPDATED\] namespace: (?<namespace>[^,]*), service: (?<service>[^,]+), ips: ?(?<instances>.*)$'
    event: instance-list
    source: {class: 'Service', versions: '<2.2.0'}
    samples:
      - line: '[IP-UPDATED] namespace: public, service: DEFAULT_GROUP@@orders, ips: '
        fields: {namespace: 'public', service: 'DEFAULT_GROUP@@orders', instances: ''}
      - line: '[IP-UPDATED] namespace: dev, service: DEFAULT_GROUP@@orders, ips: 10.0.1.21:8080_true,10.0.1.22:8080_false,'
        fields: {namespace: 'dev', service: 'DEFAULT_GROUP@@orders', instances: '10.0.1.21:8080_true,10.0.1.22:8080_false,'}
  - id: naming-event.health-by-api
    says: {en: 'the health of an instance was set by the API', zh: '通过接口设置实例健康状态'}
    match: '^\[IP-(?:EN|DIS)ABLED\] ips: \S+, service: \S+, msg: update thought HealthController api$'
    source: {class: 'HealthController', versions: '<2.2.0'}
    samples:
      - line: '[IP-DISABLED] ips: 10.1.1.5:8080@DEFAULT, service: DEFAULT_GROUP@@order-svc, msg: update thought HealthController api'
      - line: '[IP-ENABLED] ips: 10.1.1.5:8080@DEFAULT, service: DEFAULT_GROUP@@order-svc, msg: update thought HealthController api'
  - id: naming-event.update-failed
    says: {en: 'applying a new state failed inside', zh: '更新状态时内部出错'}
    level: ERROR
    match: '^\[UPDATE-DOMAIN\] Exception while (?:taking item from LinkedBlockingDeque\.|update service: \S.*)$'
    trouble:
      severity: warning
      group: notify-failed
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} could not apply data that it received', zh: '{node} 未能处理收到的数据'}
      cause: {en: 'The node did not apply {if cluster}the data from a peer. The lists of this node may differ from those of others until the next verification{/}{if standalone}a change of a list, so that list may be out of date{/}.', zh: '{if cluster}对端发送的内容未被采用：在下一轮校验之前，本节点的列表可能与其他节点不同。{/}{if standalone}列表的一次变更未被应用，该列表可能已过时。{/}'}
      remedy: {en: 'The stack trace below the line says why. If it happens again, restart the node: it copies all data again.', zh: '该行下方的堆栈说明原因。若反复出现，请重启该节点：它会重新复制全部数据。'}
    source: {class: 'ServiceManager', versions: '<2.2.0'}
    samples:
      - line: '[UPDATE-DOMAIN] Exception while update service: com.alibaba.nacos.naming.core.ServiceManager$ServiceKey@1f2a3b'
      - line: '[UPDATE-DOMAIN] Exception while taking item from LinkedBlockingDeque.'
      - line: '[UPDATE-DOMAIN] Exception while update service: {"namespaceId":"public","serviceName":"DEFAULT_GROUP@@orders","serverIP":"10.77.0.1:8848","checksum":"b5a917864c9497ecb94d3534122c9462"}'
  - id: naming-event.unhealthy-v1.0
    says: {en: 'an instance without heartbeats became unhealthy (1.0 names no service)', zh: '实例心跳超时，变为不健康（1.0 不含服务名）'}
    level: INFO
    match: '^\{POS\} \{IP-DISABLED\} valid: [^@\s]+@[^@,\s]+, region: [^,]*+, msg: client timeout after [^,]*+, last beat: \d+$'
    source: {class: 'ClientBeatCheckTask', versions: '<=1.0.0'}
    samples:
      - line: '{POS} {IP-DISABLED} valid: 10.1.1.5:8080@DEFAULT, region: unknown, msg: client timeout after 15000, last beat: 1695112233445'
  - id: naming-event.beat
    says: {en: 'a heartbeat is handled by this node (DEBUG)', zh: '本节点处理一次心跳（DEBUG）'}
    level: DEBUG
    match: '^(?:\[CLIENT-BEAT\] processing beat: .*|\[CLIENT-BEAT\] refresh beat: .*)$'
    source: {class: 'ClientBeatProcessor, ClientBeatProcessorV2', versions: 'all'}
    samples:
      - line: '[CLIENT-BEAT] processing beat: {"ip":"10.1.1.5","port":8080,"cluster":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
      - line: '[CLIENT-BEAT] refresh beat: {"ip":"10.1.1.5","port":8080,"cluster":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
  - id: naming-event.check-sync-failed
    says: {en: 'results of health checks could not be passed to another node (1.x)', zh: '健康检查结果未能传给其它节点（1.x）'}
    level: WARN
    match: '^(?:\[HEALTH-CHECK-SYNC\] failed to add check result to queue, queue size: .*|\[HEALTH-CHECK-SYNC\] failed to send result to .*)$'
    trouble:
      severity: warning
      after: {count: 10, seconds: 120}
      unless: [starting, disturbed]
      title: {en: '{node} cannot send the results of health checks to other nodes', zh: '{node} 无法把健康检查结果发给其他节点'}
      cause: {en: 'Another node does not answer, or the queue of results is full. The nodes may disagree about the health of instances.', zh: '某个节点没有响应，或结果队列已满。各节点对实例健康状态的判断可能不同。'}
      remedy: {en: 'Check that all nodes run and that {node} can reach their port 8848.', zh: '确认所有节点在运行，且 {node} 能访问它们的 8848 端口。'}
    source: {class: 'HealthCheckCommon', versions: '<=1.4.8'}
    samples:
      - line: '[HEALTH-CHECK-SYNC] failed to add check result to queue, queue size: 12'
      - line: '[HEALTH-CHECK-SYNC] failed to send result to 10.0.0.2:8848, result: {"ip":"10.1.1.5","port":8080,"clusterName":"DEFAULT","serviceName":"DEFAULT_GROUP@@order-svc"}'
  - id: naming-event.cancel-failed
    says: {en: 'a health check could not be cancelled', zh: '健康检查任务取消失败'}
    level: ERROR
    match: '^\[CANCEL-CHECK\] cancel failed!.*$'
    source: {class: 'HealthCheckReactor', versions: 'all'}
    samples:
      - line: '[CANCEL-CHECK] cancel failed!'
  - id: naming-event.check-scheduled
    says: {en: 'an active health check is planned (DEBUG)', zh: '计划一次主动健康检查（DEBUG）'}
    level: DEBUG
    match: '^\[HEALTH-CHECK(?:-V2)?\] schedule health check task: .*$'
    source: {class: 'HealthCheckTask, HealthCheckTaskV2', versions: 'all'}
    samples:
      - line: '[HEALTH-CHECK] schedule health check task: 1695112233445_10.1.1.5_54321'
      - line: '[HEALTH-CHECK-V2] schedule health check task: 1695112233445_10.1.1.5_54321'
  - id: naming-event.checkers-failed
    says: {en: 'the list of health checkers could not be given', zh: '健康检查器列表查询失败'}
    level: ERROR
    match: '^checkers error.*$'
    source: {class: 'HealthController, HealthOperatorV2Impl', versions: '>=1.1.4'}
    samples:
      - line: 'checkers error '
  - id: naming-event.listener-failed
    says: {en: 'a listener crashed: a push or a sync may be missing', zh: '事件监听器出错：可能缺少一次推送或同步'}
    level: ERROR
    match: '^Event callback exception:.*$'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'a part of {node} failed while it handled a change', zh: '{node} 处理变更时有组件出错'}
      cause: {en: 'A push to subscribers or the sync of one change may be missing.', zh: '可能少了一次对订阅者的推送或一次变更同步。'}
      remedy: {en: 'The stack trace below the line names the part. Subscribers ask again by themselves.', zh: '该行下方的堆栈指出了组件。订阅者会自行重新查询。'}
    source: {class: 'NamingEventPublisher', versions: '>=2.0.2'}
    samples:
      - line: 'Event callback exception: '
  - id: naming-event.publisher-stopped
    says: {en: 'this node stops handling one type of event, or was interrupted while waiting for one', zh: '本节点停止处理某类事件，或等待事件时被中断'}
    match: '^(?:Naming Event Publisher .* take event from queue failed:.*|Naming Event Publisher .*, stop to handle event due to unexpected exception:.*)$'
    source: {class: 'NamingEventPublisher', versions: '>=2.0.2'}
    samples:
      - line: 'Naming Event Publisher naming take event from queue failed:'
      - line: 'Naming Event Publisher naming, stop to handle event due to unexpected exception: '
  - id: naming-event.queue-full
    says: {en: 'a queue of events is full; the event is handled on the spot', zh: '事件队列已满，改为同步处理'}
    level: WARN
    match: '^Unable to plug in due to interruption, synchronize sending time, event : .*$'
    trouble:
      severity: warning
      after: {count: 10, seconds: 60}
      unless: [starting, disturbed]
      title: {en: '{node} cannot keep up with the changes of instances', zh: '{node} 来不及处理实例变更'}
      cause: {en: 'Its queue of events is full, so requests handle their events themselves. Registrations and pushes are late.', zh: '事件队列已满，事件改由请求线程自行处理，注册和推送会延迟。'}
      remedy: {en: 'Check the load and the garbage collection of {node}, and look for a client that registers again and again.', zh: '检查 {node} 的负载和 GC，并排查是否有客户端在反复注册。'}
    source: {class: 'NamingEventPublisher', versions: '>=2.0.2'}
    samples:
      - line: 'Unable to plug in due to interruption, synchronize sending time, event : ServiceChangedEvent{}'
  - id: naming-event.event-passed
    says: {en: 'an event is passed on inside the node (DEBUG)', zh: '节点内部事件分发（DEBUG）'}
    level: DEBUG
    match: '^(?:\[NotifyCenter\] No subscribers for slow event .*|\[NotifyCenter\] the .*)$'
    source: {class: 'NamingEventPublisher', versions: '>=2.0.2'}
    samples:
      - line: '[NotifyCenter] No subscribers for slow event Nacos:Naming:v2:ClientData'
      - line: '[NotifyCenter] the ServiceChangedEvent{} will received by value'
  - id: naming-event.health-list
    says: {en: 'the health of all instances of a service as taken over (DEBUG)', zh: '接收到的服务全部实例健康状态（DEBUG）'}
    level: DEBUG
    match: '^\[HEALTH-STATUS-UPDATED\] namespace: .*$'
    source: {class: 'ServiceManager', versions: '1.1.3–2.1.2'}
    samples:
      - line: '[HEALTH-STATUS-UPDATED] namespace: DEFAULT_GROUP@@order-svc, service: DEFAULT_GROUP@@order-svc, ips: value'
  - id: naming-event.upgrade-state-failed
    says: {en: 'the state of the upgrade could not be written to disk', zh: '升级状态写盘失败'}
    level: ERROR
    match: '^Failed to write .* to disk.*$'
    source: {class: 'UpgradeStates', versions: '2.0.2–2.1.2'}
    samples:
      - line: 'Failed to write /home/nacos/data to disk'
  - id: naming-event.check-skipped
    says: {en: 'a starting node does not check a persistent instance yet', zh: '节点仍在启动，暂不检查持久实例'}
    level: INFO
    match: '^(?:\[HEALTH-CHECK\] skip task \S+ because snapshots are not ready, .*)$'
    source: {class: 'HealthCheckEnableInterceptor', versions: '>=3.2.0', basis: log}
    samples:
      - line: '[HEALTH-CHECK] skip task 10.1.1.9:3306 because snapshots are not ready, persistentClientSnapshotLoaded=true, serviceMetadataSnapshotLoaded=false, applicationStarted=false'
