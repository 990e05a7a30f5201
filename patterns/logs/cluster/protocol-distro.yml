# protocol-distro.log: changes sent and received.
log: protocol-distro
patterns:
  - id: protocol-distro.start
    says: {en: 'a change is being sent to another node', zh: '正在向其它节点发送变更'}
    level: INFO
    match: '^\[DISTRO-START\] (?<operation>DistroSyncChangeTask|DistroSyncDeleteTask) for DistroKey\{resourceKey=''(?<key>[^'']*+)'', resourceType=''[^'']*+'', targetServer=''(?<target>[^'']*+)''\}$'
    event: distro-start
    source: {class: 'AbstractDistroExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '[DISTRO-START] DistroSyncChangeTask for DistroKey{resourceKey=''10.88.0.2:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.2:8848''}'
        fields: {operation: 'DistroSyncChangeTask', key: '10.88.0.2:8080#true', target: '10.77.0.2:8848'}
      - line: '[DISTRO-START] DistroSyncDeleteTask for DistroKey{resourceKey=''10.0.4.3:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''}'
        fields: {operation: 'DistroSyncDeleteTask', key: '10.0.4.3:8080#true', target: '10.77.0.3:8848'}
      - line: '[DISTRO-START] DistroSyncChangeTask for DistroKey{resourceKey=''10.9.0.3:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.2:8848''}'
        fields: {operation: 'DistroSyncChangeTask', key: '10.9.0.3:8080#true', target: '10.77.0.2:8848'}
  - id: protocol-distro.end
    says: {en: 'sending a change to another node ended', zh: '向其它节点发送变更结束'}
    level: INFO
    match: '^\[DISTRO-END\] (?:(?<operation>DistroSync(?:Change|Delete)Task) for )?DistroKey\{resourceKey=''(?<key>[^'']*+)'', resourceType=''[^'']*+'', targetServer=''(?<target>[^'']*+)''\} result: (?<result>true|false)$'
    event: distro-end
    source: {class: 'AbstractDistroExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '[DISTRO-END] DistroKey{resourceKey=''10.88.0.2:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''} result: true'
        fields: {key: '10.88.0.2:8080#true', target: '10.77.0.3:8848', result: 'true'}
      - line: '[DISTRO-END] DistroKey{resourceKey=''1795389147296_10.77.0.102_35114'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.2:8848''} result: true'
        fields: {key: '1795389147296_10.77.0.102_35114', target: '10.77.0.2:8848', result: 'true'}
      - line: '[DISTRO-END] DistroKey{resourceKey=''10.9.0.3:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.2:8848''} result: true'
        fields: {key: '10.9.0.3:8080#true', target: '10.77.0.2:8848', result: 'true'}
      - line: '[DISTRO-END] DistroSyncChangeTask for DistroKey{resourceKey=''10.88.0.2:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''} result: true'
        fields: {operation: 'DistroSyncChangeTask', key: '10.88.0.2:8080#true', target: '10.77.0.3:8848', result: 'true'}
      - line: '[DISTRO-END] DistroSyncDeleteTask for DistroKey{resourceKey=''10.88.0.2:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''} result: false'
        fields: {operation: 'DistroSyncDeleteTask', key: '10.88.0.2:8080#true', target: '10.77.0.3:8848', result: 'false'}
  - id: protocol-distro.start-v1
    says: {en: 'lists of services are being sent to another node', zh: '正在向其它节点发送服务列表'}
    level: INFO
    match: '^\[DISTRO-START\] (?<operation>DistroSync(?:Change|Delete)Task) for DistroHttpCombinedKey-\d+\{actualResourceTypes=\[(?<keys>[^\]]*+)\]\} to (?<target>\S+)$'
    event: distro-start
    source: {class: 'AbstractDistroExecuteTask', versions: '1.4.0–2.1.2'}
    samples:
      - line: '[DISTRO-START] DistroSyncChangeTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders]} to 10.77.0.2:8848'
        fields: {operation: 'DistroSyncChangeTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', target: '10.77.0.2:8848'}
      - line: '[DISTRO-START] DistroSyncDeleteTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders]} to 10.77.0.2:8848'
        fields: {operation: 'DistroSyncDeleteTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', target: '10.77.0.2:8848'}
  - id: protocol-distro.end-v1
    says: {en: 'sending lists of services to another node ended', zh: '向其它节点发送服务列表结束'}
    level: INFO
    match: '^\[DISTRO-END\] (?<operation>DistroSync(?:Change|Delete)Task) for DistroHttpCombinedKey-\d+\{actualResourceTypes=\[(?<keys>[^\]]*+)\]\} to (?<target>\S+) result: (?<result>true|false)$'
    event: distro-end
    source: {class: 'AbstractDistroExecuteTask', versions: '1.4.0–2.1.2'}
    samples:
      - line: '[DISTRO-END] DistroSyncChangeTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders]} to 10.77.0.3:8848 result: true'
        fields: {operation: 'DistroSyncChangeTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', target: '10.77.0.3:8848', result: 'true'}
      - line: '[DISTRO-END] DistroSyncDeleteTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders]} to 10.77.0.3:8848 result: true'
        fields: {operation: 'DistroSyncDeleteTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', target: '10.77.0.3:8848', result: 'true'}
      - line: '[DISTRO-END] DistroSyncChangeTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders]} to 10.77.0.3:8848 result: false'
        fields: {operation: 'DistroSyncChangeTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@orders', target: '10.77.0.3:8848', result: 'false'}
  - id: protocol-distro.receive
    says: {en: 'a change came from another node', zh: '收到其它节点的变更'}
    level: INFO
    match: '^\[DISTRO\] Receive distro data type: (?<operation>\w+), key: DistroKey\{resourceKey=''(?<key>[^'']*+)'', resourceType=''[^'']*+'', targetServer=''(?<target>[^'']*+)''\}$'
    event: distro-receive
    source: {class: 'DistroProtocol', versions: '>=2.0.0'}
    samples:
      - line: '[DISTRO] Receive distro data type: CHANGE, key: DistroKey{resourceKey=''10.88.0.1:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.1:8848''}'
        fields: {operation: 'CHANGE', key: '10.88.0.1:8080#true', target: '10.77.0.1:8848'}
      - line: '[DISTRO] Receive distro data type: DELETE, key: DistroKey{resourceKey=''10.0.4.3:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.1:8848''}'
        fields: {operation: 'DELETE', key: '10.0.4.3:8080#true', target: '10.77.0.1:8848'}
      - line: '[DISTRO] Receive distro data type: CHANGE, key: DistroKey{resourceKey=''10.9.0.1:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.1:8848''}'
        fields: {operation: 'CHANGE', key: '10.9.0.1:8080#true', target: '10.77.0.1:8848'}
  - id: protocol-distro.sync-failed
    says: {en: 'sending a change to another node failed; it is tried again', zh: '向其它节点发送变更失败，将重试'}
    level: WARN
    match: '^\[DISTRO\] Sync data change failed\.(?: key: DistroKey\{resourceKey=''(?<key>[^'']*+)'', resourceType=''[^'']*+'', targetServer=''(?<target>[^'']*+)''\})?$'
    event: distro-sync-failed
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} cannot send changes of instances to other nodes', zh: '{node} 无法向其他节点同步实例变更'}
      cause: {en: 'Another node does not answer. Its clients see old lists until sending succeeds.', zh: '某个节点没有响应，在同步成功之前其客户端看到的是旧列表。'}
      remedy: {en: 'Check that all nodes run and that {node} can reach their ports 8848 and 9849.', zh: '确认所有节点在运行，且 {node} 能访问它们的 8848 和 9849 端口。'}
    source: {class: 'AbstractDistroExecuteTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO] Sync data change failed. key: DistroKey{resourceKey=''10.0.8.1:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''}'
        fields: {key: '10.0.8.1:8080#true', target: '10.77.0.3:8848'}
  - id: protocol-distro.nothing-to-send
    says: {en: 'a client had vanished before its change was sent', zh: '发送前客户端已消失'}
    level: WARN
    match: '^\[DISTRO\] .+ with null data to sync, skip$'
    harmless: true
    source: {class: 'DistroSyncChangeTask', versions: '>=2.0.0'}
    samples:
      - line: '[DISTRO] DistroSyncChangeTask for DistroKey{resourceKey=''10.88.0.3:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''} with null data to sync, skip'
  - id: protocol-distro.task-slow
    says: {en: 'sending a change kept its thread longer than a second', zh: '发送变更的线程耗时超过一秒'}
    log: [protocol-distro, naming-server]
    match: '^task (?<operation>DistroSync(?:Change|Delete)Task) for DistroKey\{resourceKey=''(?<key>[^'']*+)'', resourceType=''[^'']*+'', targetServer=''(?<target>[^'']*+)''\} takes (?<ms>\d+)ms$'
    event: distro-task-slow
    source: {class: 'TaskExecuteWorker', versions: '>=2.0.0'}
    samples:
      - line: 'task DistroSyncChangeTask for DistroKey{resourceKey=''10.88.0.6:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''} takes 1421ms'
        fields: {operation: 'DistroSyncChangeTask', key: '10.88.0.6:8080#true', target: '10.77.0.3:8848', ms: '1421'}
      - line: 'task DistroSyncDeleteTask for DistroKey{resourceKey=''10.88.0.6:8080#true'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.77.0.3:8848''} takes 1421ms'
        fields: {operation: 'DistroSyncDeleteTask', key: '10.88.0.6:8080#true', target: '10.77.0.3:8848', ms: '1421'}
  - id: protocol-distro.task-slow-v1
    says: {en: 'sending lists to another node took longer than a second: the delay of these services', zh: '发送服务列表耗时超过一秒，即这些服务的同步延迟'}
    level: WARN
    match: '^(?:distro )?task (?<operation>DistroSync(?:Change|Delete)Task) for DistroHttpCombinedKey-\d+\{actualResourceTypes=\[(?<keys>[^\]]*+)\]\} to (?<target>\S+) takes (?<ms>\d+)ms$'
    event: distro-task-slow
    trouble:
      severity: notice
      after: {count: 3, seconds: 30}
      about: target
      unless: [starting, disturbed]
      title: {en: '{node} takes long to send lists to {target}', zh: '{node} 向 {target} 发送服务列表很慢'}
      cause: {en: '{target} or the network between them is slow. Its clients see changes late.', zh: '{target} 或两者之间的网络较慢，其客户端会较晚看到变更。'}
      remedy: {en: 'Check the load and the garbage collection of {target}, and the network between the two.', zh: '检查 {target} 的负载和 GC，以及两者之间的网络。'}
    source: {class: 'TaskExecuteWorker', versions: '1.4.0–2.1.2'}
    samples:
      - line: 'distro task DistroSyncChangeTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@slow-1]} to 10.77.0.3:8848 takes 2812ms'
        fields: {operation: 'DistroSyncChangeTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@slow-1', target: '10.77.0.3:8848', ms: '2812'}
      - line: 'distro task DistroSyncDeleteTask for DistroHttpCombinedKey-0{actualResourceTypes=[com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@slow-1]} to 10.77.0.3:8848 takes 2812ms'
        fields: {operation: 'DistroSyncDeleteTask', keys: 'com.alibaba.nacos.naming.iplist.ephemeral.public##DEFAULT_GROUP@@slow-1', target: '10.77.0.3:8848', ms: '2812'}
  - id: protocol-distro.waiting
    says: {en: 'this node waits for a member other than itself', zh: '本节点在等待其它成员'}
    level: INFO
    match: '^\[DISTRO-INIT\] waiting server list init\.\.\.$'
    event: members-awaited
    trouble:
      severity: warning
      after: {count: 20, seconds: 30}
      title: {en: '{node} has no other member: its list is empty', zh: '{node} 没有其他成员：成员列表为空'}
      cause: {en: 'It runs in cluster mode and cluster.conf, or the variable that fills it, lists no other node. It does not receive instances from other nodes or send them any.', zh: '它以集群模式运行，但 cluster.conf（或填充它的环境变量）没有列出其他成员。它既不会从其他节点获得实例，也不会同步给其他节点。'}
      remedy: {en: 'List all members in conf/cluster.conf on every node (in containers NACOS_SERVERS), or start a single server with -m standalone.', zh: '在每个节点的 conf/cluster.conf 中列出所有成员（容器中为 NACOS_SERVERS），或以 -m standalone 启动单机。'}
      in-cluster: {en: 'List all members in conf/cluster.conf on every node (in containers NACOS_SERVERS), each with the address that it announces.', zh: '在每个节点的 conf/cluster.conf（容器中为 NACOS_SERVERS）中列出全部成员，地址须与各节点自报的一致。'}
    source: {class: 'DistroLoadDataTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-INIT] waiting server list init...'
  - id: protocol-distro.loaded
    says: {en: 'this node took over the data of another one, or could not', zh: '本节点从其它节点加载全量数据的结果'}
    match: '^\[DISTRO-INIT\] load snapshot \S+ from (?<peer>\S+) result: (?<result>true|false)$'
    event: snapshot-loaded
    source: {class: 'DistroLoadDataTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from 10.77.0.1:8848 result: true'
        fields: {peer: '10.77.0.1:8848', result: 'true'}
      - line: '[DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from 10.77.0.1:8848 result: false'
        fields: {peer: '10.77.0.1:8848', result: 'false'}
  - id: protocol-distro.starting
    says: {en: 'the node is starting: it waits for its naming module, or asks a peer for the registry', zh: '节点正在启动：等待注册模块就绪，或向其他节点请求全量数据'}
    level: INFO
    match: '^\[DISTRO-INIT\] (?:waiting (?!server list).+|(?<name>load) snapshot \S+ from \S+)$'
    event: naming-starting
    source: {class: 'DistroLoadDataTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-INIT] waiting distro data storage register...'
      - line: '[DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from 10.77.0.2:8848'
        fields: {name: 'load'}
      - line: '[DISTRO-INIT] load snapshot com.alibaba.nacos.naming.iplist. from 10.77.0.2:8848'
        fields: {name: 'load'}
  - id: protocol-distro.snapshot
    says: {en: 'the first copy of all data at a start', zh: '启动时加载全量数据'}
    level: INFO
    match: '^\[DISTRO-INIT\] (?:load snapshot data (?:success|failed\.\s*)|Can''t find component for type [^,]+, .*|it took \d+ ms to load snapshot \S+ from \S+ and snapshot size is -?\d+\.)$'
    source: {class: 'DistroLoadDataTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-INIT] load snapshot data success'
      - line: '[DISTRO-INIT] it took 80 ms to load snapshot Nacos:Naming:v2:ClientData from 10.77.0.1:8848 and snapshot size is 25.'
      - line: '[DISTRO-INIT] load snapshot data failed. '
      - line: '[DISTRO-INIT] Can''t find component for type Nacos:Naming:v2:ClientData, transportAgent: 8080, dataProcessor: value'
  - id: protocol-distro.snapshot-failed
    says: {en: 'the registered instances could not be copied from another node; it is tried again after 30 s', zh: '未能从其他节点复制已注册实例，30 秒后重试'}
    level: ERROR
    match: '^\[DISTRO-INIT\] load snapshot \S+ from (?<peer>\S+) failed\.$'
    event: snapshot-loaded
    trouble:
      severity: critical
      topics: [nacos, peer]
      after: {count: 2, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} got no copy of the registered instances from {peer}', zh: '{node} 未能从 {peer} 加载已注册实例'}
      cause: {en: 'A starting node copies all instances from another node, and tries again every 30 s. Until that succeeds it knows only the instances that register with it, and gives clients incomplete lists.', zh: '节点启动时会从某个对端复制全部实例，失败后每 30 秒重试。成功之前它只知道在本节点注册的实例，返回给客户端的列表不完整。'}
      remedy: {en: 'Check that {peer} runs and that {node} can reach its ports 8848 and 9849 (8848 + 1001). Keep clients away from {node} until the log says "load snapshot data success".', zh: '确认 {peer} 在运行，且 {node} 能访问其 8848 与 9849（8848 + 1001）端口。在日志出现 "load snapshot data success" 之前，不要让客户端访问 {node}。'}
    source: {class: 'DistroLoadDataTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-INIT] load snapshot Nacos:Naming:v2:ClientData from 10.77.0.1:8848 failed.'
        fields: {peer: '10.77.0.1:8848'}
  - id: protocol-distro.not-initialised
    says: {en: 'verification waits for the first copy of all data', zh: '等待初始数据，暂不校验'}
    level: WARN
    match: '^data storage \S+ has not finished initial step, do not send verify data$'
    trouble:
      severity: warning
      topics: [nacos]
      after: {count: 3, seconds: 60}
      unless: [starting, disturbed, filled]
      follows: [protocol-distro.snapshot-failed]
      title: {en: '{node} still has no copy of the registered instances', zh: '{node} 仍未加载已注册实例'}
      cause: {en: 'It started without the data of its peers and answers clients with incomplete lists.', zh: '它启动后没有得到对端数据，返回给客户端的列表不完整。'}
      remedy: {en: 'Check that a peer runs and is reachable at its ports 8848 and 9849. A single server without peers can be started with -m standalone.', zh: '确认有对端在运行且其 8848 与 9849 端口可达。没有对端的单机可以 -m standalone 启动。'}
      in-cluster: {en: 'Check that a peer runs and is reachable at its ports 8848 and 9849.', zh: '确认有对端在运行且其 8848 与 9849 端口可达。'}
    source: {class: 'DistroVerifyTimedTask', versions: '>=2.0.0'}
    samples:
      - line: 'data storage DistroDataStorageImpl has not finished initial step, do not send verify data'
      - line: 'data storage DistroClientDataProcessor has not finished initial step, do not send verify data'
      - line: 'data storage DistroClientDataProcessor has not finished initial step, do not send verify data'
  - id: protocol-distro.task-died
    says: {en: 'a background task ended by an error', zh: '后台任务因错误结束'}
    level: ERROR
    log: [protocol-distro, naming-server]
    match: '^\[TASK-FAILED\] (?!java\.lang\.InterruptedException$).*$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a background task of {node} failed', zh: '{node} 的一个后台任务异常结束'}
      cause: {en: 'A change that it had to send may not have reached another node; the next verification repairs that.', zh: '它负责发送的变更可能没有同步到其他节点；下一轮校验会修复。'}
      remedy: {en: 'Check the trace below the line. If it happens again, restart the node.', zh: '查看该行下方的堆栈。若反复出现，请重启该节点。'}
    source: {class: 'TaskExecuteWorker', versions: '>=2.0.0'}
    samples:
      - line: '[TASK-FAILED] java.lang.NullPointerException'
    refuses:
      - '[TASK-FAILED] java.lang.InterruptedException'
  - id: protocol-distro.task-interrupted
    says: {en: 'a background task was interrupted, as happens only when the node shuts down', zh: '后台任务被中断，只在停机时发生'}
    level: ERROR
    log: [protocol-distro, naming-server]
    match: '^\[TASK-FAILED\] java\.lang\.InterruptedException$'
    harmless: true
    event: node-stopping
    source: {class: 'TaskExecuteWorker', versions: '>=2.0.0'}
    samples:
      - line: '[TASK-FAILED] java.lang.InterruptedException'
  - id: protocol-distro.verify-failed
    says: {en: 'a verification could not be sent', zh: '校验无法发送'}
    match: '^\[DISTRO-FAILED\] .*$'
    source: {class: 'DistroVerifyExecuteTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-FAILED] verify task failed.'
  - id: protocol-distro.task-dropped
    says: {en: 'a change was dropped', zh: '变更被丢弃'}
    match: '^(?:\[DISTRO\] Can''t find failed task for type .*|No found transport agent for type .*)$'
    trouble:
      severity: warning
      after: {count: 10, seconds: 120}
      unless: [starting, disturbed]
      title: {en: '{node} drops changes instead of sending them to other nodes', zh: '{node} 丢弃了本应同步给其他节点的变更'}
      cause: {en: 'The part that sends this type of data has not started. The nodes may list different instances.', zh: '发送该类数据的组件没有启动。各节点的实例列表可能不同。'}
      remedy: {en: 'Look for the first error of the last start in logs/nacos.log, and check that all nodes run the same version and modules.', zh: '在 logs/nacos.log 中查找上次启动的第一条错误，并确认各节点的版本和启用的模块相同。'}
    source: {class: 'AbstractDistroExecuteTask', versions: '>=2.0.0'}
    samples:
      - line: '[DISTRO] Can''t find failed task for type Nacos:Naming:v2:ClientData, so discarded'
      - line: 'No found transport agent for type [Nacos:Naming:v2:ClientData]'
  - id: protocol-distro.task-slow-other
    says: {en: 'a background task took more than a second', zh: '后台任务耗时超过一秒'}
    level: WARN
    match: '^(?:distro )?task (?!DistroSync).* takes \d+ms$'
    trouble:
      severity: notice
      after: {count: 10, seconds: 120}
      unless: [starting, disturbed]
      title: {en: 'tasks of {node} that compare instances with other nodes are slow', zh: '{node} 与其他节点核对实例的任务很慢'}
      cause: {en: 'This node, another one or the network is slow. Differences between the nodes are repaired late.', zh: '本节点、其他节点或网络较慢，节点间的差异会较晚修复。'}
      remedy: {en: 'Check the load and the garbage collection of the nodes, and the network between them.', zh: '检查各节点的负载和 GC，以及它们之间的网络。'}
    source: {class: 'TaskExecuteWorker', versions: '>=1.4.0'}
    samples:
      - line: 'distro task PushDelayTask takes 1421ms'
      - line: 'task LoadTask takes 1421ms'
  - id: protocol-distro.scheduled
    says: {en: 'a change waits to be sent (DEBUG)', zh: '变更等待发送（DEBUG）'}
    level: DEBUG
    match: '^\[DISTRO-SCHEDULE\] .*$'
    source: {class: 'DistroProtocol', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO-SCHEDULE] DistroKey{resourceKey=''1695112233445_10.1.1.5_54321'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.0.0.2:8848''} to 10.0.0.2:8848'
  - id: protocol-distro.no-handler
    says: {en: 'data or a request of an unknown type was dropped', zh: '未知类型的数据或请求被丢弃'}
    level: WARN
    match: '^(?:\[DISTRO\] Can''t find data process for received data .*|\[DISTRO\] Can''t find data storage for received key .*|\[DISTRO\] Can''t find transport agent for key .*|\[DISTRO\] Can''t find verify data process for received data .*|\[DISTRO\] Can''t query data from empty server)$'
    trouble:
      severity: warning
      after: {count: 10, seconds: 120}
      unless: [starting, disturbed]
      title: {en: '{node} drops the instances that other nodes send or ask for', zh: '{node} 丢弃其他节点发来或请求的实例数据'}
      cause: {en: 'The part that handles this type of data has not started, or this version lacks it. The nodes may list different instances.', zh: '处理该类数据的组件没有启动，或本版本没有该组件。各节点的实例列表可能不同。'}
      remedy: {en: 'Look for the first error of the last start in logs/nacos.log, and check that all nodes run the same version and modules.', zh: '在 logs/nacos.log 中查找上次启动的第一条错误，并确认各节点的版本和启用的模块相同。'}
    source: {class: 'DistroProtocol', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO] Can''t find data process for received data Nacos:Naming:v2:ClientData'
      - line: '[DISTRO] Can''t find data storage for received key Nacos:Naming:v2:ClientData'
      - line: '[DISTRO] Can''t find transport agent for key Nacos:Naming:v2:ClientData'
      - line: '[DISTRO] Can''t find verify data process for received data Nacos:Naming:v2:ClientData'
      - line: '[DISTRO] Can''t query data from empty server'
  - id: protocol-distro.verify
    says: {en: 'a round of verification, which went well (DEBUG)', zh: '一轮校验，正常（DEBUG）'}
    level: DEBUG
    match: '^(?:\[DISTRO\] Receive verify data type: .*|\[DISTRO\] verify data for type .*|server list is: .*)$'
    source: {class: 'DistroProtocol, DistroVerifyExecuteTask, DistroVerifyTask, DistroVerifyTimedTask', versions: '>=1.4.0'}
    samples:
      - line: '[DISTRO] Receive verify data type: Nacos:Naming:v2:ClientData, key: DistroKey{resourceKey=''1695112233445_10.1.1.5_54321'', resourceType=''Nacos:Naming:v2:ClientData'', targetServer=''10.0.0.2:8848''}'
      - line: '[DISTRO] verify data for type Nacos:Naming:v2:ClientData to 10.0.0.2:8848 success'
      - line: 'server list is: 10.0.0.2:8848'
