# protocol-raft.log: raft groups and their leaders.
log: protocol-raft
patterns:
  - id: protocol-raft.leader
    says: {en: 'a raft group has a new leader or members as this node sees it', zh: '本节点看到 Raft 组的 Leader 或成员变化'}
    level: INFO
    match: '^This Raft event changes : RaftEvent\{groupId=''(?<raftGroup>[^'']*)'', leader=''(?<leader>[^'']*)'', term=(?<term>\d+|null), raftClusterInfo=\[(?<members>.*)\]\}$'
    event: raft-leader
    source: {class: 'JRaftProtocol', versions: '>=1.3.0'}
    samples:
      - line: 'This Raft event changes : RaftEvent{groupId=''nacos_config'', leader=''10.77.0.3:7848'', term=1, raftClusterInfo=[10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848]}'
        fields: {raftGroup: 'nacos_config', leader: '10.77.0.3:7848', term: '1', members: '10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848'}
      - line: 'This Raft event changes : RaftEvent{groupId=''naming_service_metadata'', leader=''10.77.0.3:7848'', term=1, raftClusterInfo=[10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848]}'
        fields: {raftGroup: 'naming_service_metadata', leader: '10.77.0.3:7848', term: '1', members: '10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848'}
      - line: 'This Raft event changes : RaftEvent{groupId=''lock_acquire_service_v2'', leader=''10.77.0.2:7848'', term=1, raftClusterInfo=[10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848]}'
        fields: {raftGroup: 'lock_acquire_service_v2', leader: '10.77.0.2:7848', term: '1', members: '10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848'}
      - line: 'This Raft event changes : RaftEvent{groupId=''naming_instance_metadata'', leader=''10.77.0.3:7848'', term=1, raftClusterInfo=[10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848]}'
        fields: {raftGroup: 'naming_instance_metadata', leader: '10.77.0.3:7848', term: '1', members: '10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848'}
      - line: 'This Raft event changes : RaftEvent{groupId=''nacos_config'', leader=''10.77.0.3:7848'', term=null, raftClusterInfo=[10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848]}'
        fields: {raftGroup: 'nacos_config', leader: '10.77.0.3:7848', term: 'null', members: '10.77.0.2:7848, 10.77.0.3:7848, 10.77.0.1:7848'}
  - id: protocol-raft.self-address
    says: {en: 'this node names its own raft address', zh: '本节点报告自己的 Raft 地址'}
    level: INFO
    match: '^Initializes the Raft protocol, raft-config info : \{.*\"selfMember\":\"(?<peer>[^\"]+)\".*\}$'
    event: self-address
    source: {class: 'JRaftServer', versions: '>=2.3.2'}
    samples:
      - line: 'Initializes the Raft protocol, raft-config info : {"data":{},"members":["10.77.0.2:7848","10.77.0.3:7848","10.77.0.1:7848"],"selfMember":"10.77.0.1:7848"}'
        fields: {peer: '10.77.0.1:7848'}
      - line: 'Initializes the Raft protocol, raft-config info : {"data":{},"members":["10.77.0.2:7848","10.77.0.3:7848","10.77.0.1:7848"],"strictMode":false,"selfMember":"10.77.0.1:7848"}'
        fields: {peer: '10.77.0.1:7848'}
  - id: protocol-raft.config
    says: {en: 'raft starts; this version does not name the address', zh: 'Raft 启动，该版本不打印地址'}
    level: INFO
    match: '^Initializes the Raft protocol, raft-config info : \{(?!.*\"selfMember\":\"[^\"]).*\}$'
    source: {class: 'JRaftServer', versions: '1.3.0–2.3.1'}
    samples:
      - line: 'Initializes the Raft protocol, raft-config info : {}'
      - line: 'Initializes the Raft protocol, raft-config info : {}'
      - line: 'Initializes the Raft protocol, raft-config info : {}'
  - id: protocol-raft.starting
    says: {en: 'raft starts on this node', zh: '本节点 Raft 启动'}
    level: INFO
    match: '^========= The raft protocol is starting\.\.\. =========$'
    event: node-starting
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: '========= The raft protocol is starting... ========='
      - line: '========= The raft protocol is starting... ========='
      - line: '========= The raft protocol is starting... ========='
  - id: protocol-raft.stopping
    says: {en: 'raft stops on this node', zh: '本节点 Raft 停止'}
    level: INFO
    match: '^========= The raft protocol (?:is starting to close|has been closed) =========$'
    event: node-stopping
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: '========= The raft protocol has been closed ========='
      - line: '========= The raft protocol is starting to close ========='
      - line: '========= The raft protocol has been closed ========='
  - id: protocol-raft.started
    says: {en: 'raft is set up or taken down', zh: 'Raft 初始化或关闭'}
    level: INFO
    match: '^(?:========= The raft protocol start finished\.\.\. =========|create raft group : \S+|shutdown jraft server)$'
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'shutdown jraft server'
      - line: 'create raft group : nacos_config'
      - line: 'create raft group : naming_service_metadata'
      - line: 'create raft group : lock_acquire_service_v2'
      - line: '========= The raft protocol start finished... ========='
  - id: protocol-raft.join-retried
    says: {en: 'a raft group is not joined yet, since it has no leader; normal during a start', zh: '尚未加入 Raft 组（没有 Leader），启动期间属正常'}
    level: ERROR
    match: '^Failed to join the cluster, retry\.\.\.$'
    event: raft-no-leader
    set: {b: 1}
    trouble:
      severity: critical
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      follows: [alipay-jraft.not-a-member]
      title: {en: '{node} cannot join a raft group', zh: '{node} 无法加入 Raft 组'}
      cause: {en: 'The group has no leader, or this node is not a member of it. The node tries again every second. Until it joins, it cannot change the offline state, weight or metadata of an instance.', zh: '该节点每秒重试。在该组没有 Leader 或本节点未加入期间，无法经本节点修改实例的上下线状态、权重或元数据。'}
      remedy: {en: 'Check that most members run, that each reaches port 7848 of the others (8848 - 1000), and that cluster.conf is the same on all.', zh: '确认多数成员在运行，彼此能访问 7848 端口（8848 - 1000），且各节点 cluster.conf 一致。'}
      last-resort: {risk: raft-peers, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'Failed to join the cluster, retry...'
      - line: 'Failed to join the cluster, retry...'
      - line: 'Failed to join the cluster, retry...'
  - id: protocol-raft.refresh-failed
    says: {en: 'this node knows no leader of a raft group', zh: '本节点不知道 Raft 组的 Leader'}
    level: ERROR
    match: '^Fail to refresh (?:leader|route configuration) for group : (?<raftGroup>[^,]+), (?:status|error) is : .*$'
    event: raft-no-leader
    set: {b: 1}
    trouble:
      severity: critical
      after: {count: 3, seconds: 30}
      about: raftGroup
      unless: [starting, disturbed]
      follows: [alipay-jraft.not-a-member]
      title: {en: '{node} knows no leader of the raft group {raftGroup}', zh: '{node} 不知道 Raft 组 {raftGroup} 的 Leader'}
      cause: {en: 'The group has not elected a leader, or this node cannot reach the other members. Until then, what the group holds cannot be changed through this node: offline states, weights and persistent instances in the naming groups, configurations in nacos_config.', zh: '该组尚未选出 Leader，或本节点无法访问其他成员。在此之前，无法通过本节点修改该组保存的数据：naming 各组中的上下线状态、权重和持久实例，nacos_config 中的配置。'}
      remedy: {en: 'During a start, wait a minute for the election. If it continues, check that most members run and that each reaches port 7848 of the others. A single server must be started with -m standalone.', zh: '启动期间请先等待一分钟完成选主。若持续出现，确认多数成员在运行且彼此能访问 7848 端口。单机须以 -m standalone 启动。'}
      in-cluster: {en: 'During a start, wait a minute for the election. If it continues, check that most members run and that each reaches port 7848 of the others.', zh: '启动期间请先等待一分钟完成选主。若持续出现，确认多数成员在运行且彼此能访问 7848 端口。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'Fail to refresh route configuration for group : nacos_config, status is : Status[UNKNOWN<-1>: Fail to get leader of group nacos_config]'
        fields: {raftGroup: 'nacos_config'}
      - line: 'Fail to refresh route configuration for group : nacos_config, error is : {}'
        fields: {raftGroup: 'nacos_config'}
      - line: 'Fail to refresh leader for group : lock_acquire_service_v2, status is : Status[UNKNOWN<-1>: Unknown leader, Unknown leader, Unknown leader]'
        fields: {raftGroup: 'lock_acquire_service_v2'}
  - id: protocol-raft.metadata-failed
    says: {en: 'what this node reports to others about a raft group could not be brought up to date', zh: '本节点对外公布的 Raft 组信息未能更新'}
    level: ERROR
    match: '^Fail to refresh raft metadata info for group : [^,]+, error is : .*$'
    trouble:
      severity: warning
      after: {count: 5, seconds: 120}
      unless: [starting, disturbed]
      follows: [alipay-jraft.heartbeat-failed, alipay-jraft.vote-unreachable, alipay-jraft.vote-rejected, alipay-jraft.channel-init-failed, alipay-jraft.connect-failed, protocol-raft.refresh-failed, alipay-jraft.not-a-member]
      title: {en: '{node} cannot find out who leads a raft group', zh: '{node} 无法获知 Raft 组的 Leader'}
      cause: {en: 'Its regular request to the members of the group fails. It may send changes, such as an offline, to a former leader, where they fail.', zh: '它对该组成员的定期查询失败，可能把下线等变更发给原来的 Leader 而导致失败。'}
      remedy: {en: '{if cluster}Check that most members run and that each reaches port 7848 of the others.{/}{if standalone}Check whether the address of the machine has changed, and read logs/alipay-jraft.log.{/}', zh: '{if cluster}确认多数成员在运行且彼此能访问 7848 端口。{/}{if standalone}请检查机器的地址是否变化，并查看 logs/alipay-jraft.log。{/}'}
    source: {class: 'JRaftServer', versions: '>=1.4.0'}
    samples:
      - line: 'Fail to refresh raft metadata info for group : naming_service_metadata, error is : {}'
  - id: protocol-raft.read-failed
    says: {en: 'a linear read failed; the leader is asked instead', zh: '线性读失败，改读 Leader'}
    level: ERROR
    match: '^(?:ReadIndex has error : .*|Raft linear read failed, go to Leader read logic : .*)$'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: '{node} cannot read through raft', zh: '{node} 无法通过 Raft 读取'}
      cause: {en: 'The leader of the group did not answer this node in time. The node sends the read to the leader again.', zh: '该组 Leader 未及时响应本节点；读取会改到 Leader 上重试。'}
      remedy: {en: 'Check whether the raft groups have a leader and whether the leader''s port 7848 is reachable.', zh: '请检查 Raft 组是否有 Leader，以及其 7848 端口是否可达。'}
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'ReadIndex has error : Was stopped, go to Leader read.'
      - line: 'ReadIndex has error : No leader at term 0., go to Leader read.'
      - line: 'ReadIndex has error : read-index request timeout, go to Leader read.'
      - line: 'ReadIndex has error : Peer id not found: 10.77.0.1:7848, group: nacos_config, go to Leader read.'
      - line: 'Raft linear read failed, go to Leader read logic : java.lang.IllegalStateException: Service already shutdown.'
  - id: protocol-raft.apply-failed
    says: {en: 'a raft group is dead on this node until it is restarted', zh: '本节点该 Raft 组已失效，需重启'}
    match: '^processor : (?<raftGroup>[^,]+), stateMachine meet critical error: .*$'
    event: raft-apply-failed
    trouble:
      severity: critical
      about: raftGroup
      title: {en: 'a raft group of {node} is dead until the node is restarted', zh: '{node} 的一个 Raft 组已失效，需重启该节点'}
      cause: {en: 'This node could not apply an entry that the group had agreed on. From then on this node gets no offline state, weight or metadata of that group: its instance lists differ from those of its peers.', zh: '该组已提交的一条日志在本节点应用失败。此后该组的上下线状态、权重、元数据不再同步到本节点，它显示的实例会与其他节点不同。'}
      remedy: {en: 'Restart this node.', zh: '重启该节点。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
    source: {class: 'NacosStateMachine', versions: '>=1.3.0'}
    samples:
      - line: 'processor : com.alibaba.nacos.naming.core.v2.metadata.InstanceMetadataProcessor@1b2c3d, stateMachine meet critical error: {}.'
        fields: {raftGroup: 'com.alibaba.nacos.naming.core.v2.metadata.InstanceMetadataProcessor@1b2c3d'}
  - id: protocol-raft.execute-failed
    says: {en: 'raft failed inside', zh: 'Raft 内部出错'}
    match: '^(?:execute has error : .*|handleRequest has error : .*|Snapshot load failed on : .*|There was an error saving the snapshot , error : .*|apply service metadata error: .*)$'
    source: {class: 'AbstractProcessor, NacosStateMachine', versions: '>=1.3.0'}
    samples:
      - line: 'handleRequest has error : '
      - line: 'execute has error : '
      - line: 'Snapshot load failed on : CHANGE'
      - line: 'There was an error saving the snapshot , error : java.net.ConnectException: Connection refused, operation : CHANGE'
      - line: 'apply service metadata error: '
  - id: protocol-raft.persistent-client
    says: {en: 'a persistent instance was written through raft', zh: '永久实例通过 Raft 写入'}
    match: '^(?:Client (?:un)?registered\. service=.*|Persistent client operation failed\.\s*|client not exist onInstanceDeregister, clientId : .*|\[SNAPSHOT-[A-Z-]+\] .*|snapshot (?:start|success) to load from : .*)$'
    source: {class: 'PersistentClientOperationServiceImpl', versions: '>=2.1.2'}
    samples:
      - line: 'Client registered. service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=false, revision=0}, clientId=10.1.1.5:8080#false, instance=Instance{instanceId=''null'', ip=''10.1.1.5'', port=8080}'
      - line: 'snapshot start to load from : /home/nacos/data'
      - line: 'snapshot success to load from : /home/nacos/data'
      - line: 'Persistent client operation failed. '
      - line: 'client not exist onInstanceDeregister, clientId : 1695112233445_10.1.1.5_54321 '
      - line: '[SNAPSHOT-DATA-ADD] service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7}, instance=10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
      - line: 'Client unregistered. service=Service{namespace=''public'', group=''DEFAULT_GROUP'', name=''order-svc'', ephemeral=true, revision=7}, clientId=1695112233445_10.1.1.5_54321, instance=10.1.1.5:8080:unknown:DEFAULT_1.0_true_false_DEFAULT'
  - id: protocol-raft.future
    says: {en: 'a request or an applied entry of raft, in detail (DEBUG)', zh: 'Raft 请求或已应用条目的细节（DEBUG）'}
    level: DEBUG
    match: '^(?:future\.complete execute .*|data requested this time : .*|receive log : .*)$'
    source: {class: 'FailoverClosureImpl, JRaftServer, NacosStateMachine', versions: '>=1.3.0'}
    samples:
      - line: 'future.complete execute value'
      - line: 'data requested this time : value'
      - line: 'receive log : java.net.ConnectException: Connection refused'
  - id: protocol-raft.peer-removal-failed
    says: {en: 'a member could not be removed from a raft group', zh: '未能从 Raft 组移除成员'}
    match: '^(?:peer removal failed|Node removal failed : .*)$'
    source: {class: 'JRaftProtocol, JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'peer removal failed'
      - line: 'Node removal failed : [10.0.0.1:8848, 10.0.0.2:8848]'
  - id: protocol-raft.start-failed
    says: {en: 'raft did not start on this node', zh: '本节点 Raft 启动失败'}
    level: ERROR
    match: '^(?:Fail to init \[BaseRpcServer\]\.|Fail to init \[RpcServer\]\.|raft protocol start failure, cause:.*|raft protocol start failure, error : .*|Init Raft-File dir have some error : .*|Init Raft-File dir have some error, cause:.*|Existing SnapshotOperation for null)$'
    trouble:
      severity: critical
      wraps: true
      title: {en: 'raft did not start on {node}', zh: '{node} 的 Raft 未能启动'}
      cause: {en: 'The port of raft (8848 - 1000 = 7848) is taken, or data/protocol/raft cannot be written.', zh: 'Raft 端口（8848 - 1000 = 7848）被占用，或 data/protocol/raft 不可写。'}
      remedy: {en: 'Check which process listens on that port and who owns that directory, then start the node again.', zh: '检查该端口被谁占用、该目录归谁所有，然后重新启动该节点。'}
    source: {class: 'JRaftServer, JRaftUtils, NacosStateMachine', versions: '>=1.3.0'}
    samples:
      - line: 'Fail to init [BaseRpcServer].'
      - line: 'Fail to init [RpcServer].'
      - line: 'raft protocol start failure, cause: '
      - line: 'raft protocol start failure, error : {}'
      - line: 'Init Raft-File dir have some error : {}'
      - line: 'Init Raft-File dir have some error, cause: '
      - line: 'Existing SnapshotOperation for null'
  - id: protocol-raft.stop-failed
    says: {en: 'raft did not stop cleanly', zh: 'Raft 未能正常停止'}
    level: ERROR
    match: '^(?:There was an error in the raft protocol shutdown, cause:.*|There was an error in the raft protocol shutdown, error : .*)$'
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'There was an error in the raft protocol shutdown, cause: '
      - line: 'There was an error in the raft protocol shutdown, error : {}'
  - id: protocol-raft.more-failed
    says: {en: 'raft, other messages', zh: 'Raft 的其它消息', errors: true}
    level: ERROR
    match: '^(?:Fail to compress snapshot, path=.*|Fail to load snapshot, path=.*)$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{node} could not store or read the raft snapshot of its locks', zh: '{node} 未能保存或读取分布式锁的 Raft 快照'}
      cause: {en: 'The disk is full or not writable, or the file is damaged. Without snapshots the raft log grows, and a start takes longer.', zh: '磁盘已满或不可写，或文件损坏。没有快照时 Raft 日志不断增长，启动变慢。'}
      remedy: {en: 'Check the disk of {node}; the exception below the line says more.', zh: '检查 {node} 的磁盘；下方的异常有更多说明。'}
    source: {class: 'NacosLockSnapshotOperation', versions: '>=3.0.3'}
    samples:
      - line: 'Fail to compress snapshot, path=/home/nacos/data, file list=/home/nacos/data.'
      - line: 'Fail to load snapshot, path=/home/nacos/data, file list=/home/nacos/data.'
  - id: protocol-raft.identity-tolerated
    says: {en: 'a peer showed no server identity, or another one; raft still lets it through', zh: '对端未携带服务端身份或身份不一致，Raft 暂时放行'}
    match: '^Allowed a JRaft request with missing or invalid server identity.*$'
    trouble:
      severity: notice
      title: {en: '{node} got raft requests with a missing or wrong server identity', zh: '{node} 收到服务端身份缺失或错误的 Raft 请求'}
      cause: {en: 'This is normal during an upgrade. Once all members can check the identity, raft refuses such requests permanently, even with logins off.', zh: '升级期间属于正常现象。所有成员都支持校验后，即使未开启鉴权，Raft 也会永久拒绝此类请求。'}
      remedy: {en: 'Before you upgrade the last node, give all nodes the same {setting:auth.server.identity.key} and .value.', zh: '升级最后一个节点之前，请为所有节点设置相同的 {setting:auth.server.identity.key} 和 .value。'}
    source: {class: 'JRaftServer', versions: '>=3.2.4'}
    samples:
      - line: 'Allowed a JRaft request with missing or invalid server identity during a rolling upgrade'
  - id: protocol-raft.identity-checked
    says: {en: 'all members support it, so raft now checks the server identity of its peers', zh: '所有成员均已支持，Raft 开始校验对端的服务端身份'}
    match: '^(?:All Nacos servers support JRaft authentication; enforcement is enabled|Restored enforced JRaft authentication state).*$'
    source: {class: 'JRaftServer', versions: '>=3.2.4'}
    samples:
      - line: 'All Nacos servers support JRaft authentication; enforcement is enabled'
      - line: 'Restored enforced JRaft authentication state from persistent marker'
  - id: protocol-raft.identity-state-lost
    says: {en: 'the file that says that raft checks the server identity could not be read or written', zh: '记录 Raft 已启用身份校验的文件无法读取或写入'}
    match: '^(?:(?:Ignored invalid|Failed to read) JRaft authentication state file|Failed to persist JRaft authentication enforcement state).*$'
    trouble:
      severity: warning
      title: {en: '{node} cannot keep the state of its raft identity check', zh: '{node} 无法保存 Raft 身份校验的状态'}
      cause: {en: 'data/jraft-auth-enforced.state is damaged, or cannot be written. After a start, raft accepts any peer until all members have reported.', zh: 'data/jraft-auth-enforced.state 已损坏或无法写入。启动后，在所有成员完成上报之前，Raft 会接受任何对端。'}
      remedy: {en: 'Check the free space and the owner of the directory data on {node}.', zh: '请检查 {node} 上 data 目录的剩余空间和属主。'}
    source: {class: 'JRaftAuthUpgradeCoordinator', versions: '>=3.2.4', basis: source}
    samples:
      - line: 'Failed to persist JRaft authentication enforcement state; will retry'
      - line: 'Ignored invalid JRaft authentication state file at /home/nacos/data/jraft-auth-enforced.state'
      - line: 'Failed to read JRaft authentication state file at /home/nacos/data/jraft-auth-enforced.state'
