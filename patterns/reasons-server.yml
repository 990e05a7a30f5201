# reasons-server.yml: why a Nacos server fails or refuses: raft, its database and plugins, logins, console and API, gRPC and Tomcat
patterns:
  - id: reasons-server.leader-silent
    says: {en: 'the leader of a raft group did not answer in time', zh: 'raft 组 leader 未及时响应'}
    reason: '^.*ConsistencyException: DEADLINE_EXCEEDED'
    trouble:
      severity: warning
      title: {en: 'the leader of a raft group did not answer in time, so the change may not be saved', zh: 'raft 组的 leader 未及时响应，修改可能没有保存'}
      cause: {en: 'A node sends changes of an instance (offline, online, weight, metadata) to the leader through port 7848. This port can fail even when all nodes are UP.', zh: '上下线、权重和元数据的修改由被访问的节点经 7848 端口交给 leader。各节点状态为 UP 并不能说明该端口正常。'}
      remedy: {en: 'Check in the console whether the change was applied. Try port 7848 of the leader from the other nodes (nc -vz HOST 7848), and check its CPU and garbage collection; restart it if it hangs.', zh: '先在控制台确认修改是否生效。从其他节点测试 leader 的 7848 端口（nc -vz HOST 7848），并检查其 CPU 和 GC；若卡死则重启它。'}
      see: https://github.com/alibaba/nacos/issues/10979
      unless: [starting, disturbed]
    source: {class: 'JRaftServer', versions: '>=2.0'}
    samples:
      - line: 'errMsg: do metadata operation failed;caused: com.alibaba.nacos.consistency.exception.ConsistencyException: DEADLINE_EXCEEDED: deadline exceeded after 4.999981204 s.['
  - id: reasons-server.raft-operation-unknown
    says: {en: 'a mistake of this version stopped a raft group', zh: '该版本的缺陷导致一个 raft 组停止'}
    reason: '^.*No enum constant com\.alibaba\.nacos\.naming\.consistency\.persistent'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a bug in this version stopped a raft group', zh: '该版本的缺陷导致一个 raft 组停止'}
      cause: {en: 'Before 1.4.4 and 2.1.0 a read that took too long got into the raft log, and no node could apply it.', zh: '1.4.4 和 2.1.0 以前，超时的读请求会被写入 raft 日志，而节点无法执行它。'}
      remedy: {en: 'Restart the node that wrote this. Update to 1.4.4, or to 2.1.0 or later.', zh: '重启输出该行的节点，并升级到 1.4.4 或 2.1.0 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/7757
    source: {class: 'BasePersistentServiceProcessor', versions: '1.4.0–2.0.4'}
    samples:
      - line: 'java.lang.IllegalArgumentException: No enum constant com.alibaba.nacos.naming.consistency.persistent.impl.BasePersistentServiceProcessor.Op.'
  - id: reasons-server.raft-overload
    says: {en: 'raft on a node cannot keep up with its work', zh: '节点上的 raft 处理不过来'}
    reason: '^.*(?:FSMCaller is overload|has too many read-index requests)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'raft on {node} cannot keep up with its work', zh: '{node} 上的 raft 处理不过来'}
      cause: {en: 'Its disk is too slow, as network storage often is, or very many persistent instances change at a time. A raft group may have stopped on this node.', zh: '磁盘过慢（常见于网络存储），或同时有大量持久化实例变更。该节点上的 raft 组可能已停止。'}
      remedy: {en: 'Restart {node}. Keep data/ on a local disk, and check with "iostat -x 1" whether it is at its limit.', zh: '重启 {node}。把 data/ 放在本地磁盘上，并用 iostat -x 1 检查磁盘是否已到极限。'}
      see: https://github.com/alibaba/nacos/issues/7887
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'com.alipay.sofa.jraft.error.RaftException: FSMCaller is overload.'
      - line: 'Node is busy, has too many read-index requests, queue is full and bufferSize=16384'
  - id: reasons-server.raft-snapshot-unwritten
    says: {en: 'a node cannot write a snapshot of raft, so that group stops there', zh: '节点无法写入 raft 快照，该组在本节点停止工作'}
    reason: '^.*(?:Fail to (?:save|do) snapshot\b|Fail to (?:create|init|sync) snapshot writer|Fail to compress snapshot|create SnapshotWriter failed)'
    trouble:
      severity: critical
      lasting: true
      title: {en: '{node} cannot write a snapshot of raft, so that group stops there', zh: '{node} 无法写入 raft 快照，该组在本节点停止工作'}
      cause: {en: 'The disk is full, data/protocol/raft belongs to another user, or files in it were deleted while Nacos ran.', zh: '磁盘已满、data/protocol/raft 属于其他用户，或运行期间其中的文件被删除。'}
      remedy: {en: 'Check "df -h" and "ls -ld data/protocol/raft" and fix what is wrong. Then restart {node}.', zh: '检查 df -h 和 ls -ld data/protocol/raft，处理后重启 {node}。'}
      see: https://github.com/alibaba/nacos/issues/7735
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Encountered an error=Status[EIO<1014>: Fail to save snapshot.] on StateMachine com.alibaba.nacos.core.distributed.raft.NacosStateMachine'
      - line: 'Status[EIO<1014>: Fail to do snapshot.]'
      - line: 'Fail to init snapshot writer.'
      - line: 'Encountered an error=Status[EIO<1014>: Fail to create snapshot writer.] on StateMachine'
      - line: 'Fail to sync snapshot writer path=/home/nacos/data/protocol/raft/nacos_config/snapshot/temp'
      - line: 'Status[EIO<1014>: Fail to compress snapshot at /home/nacos/data/protocol/raft/nacos_config/snapshot/temp, error is a]'
      - line: 'Status[EINVAL<1015>: snapshot_storage create SnapshotWriter failed]'
  - id: reasons-server.raft-snapshot-unreadable
    says: {en: 'a node cannot read its snapshot of raft', zh: '节点无法读取 raft 快照'}
    reason: '^.*(?:StateMachine onSnapshotLoad failed|Snapshot load failed on |Snapshot checksum failed|Fail to load snapshot|SnapshotReader load meta failed|initSnapshotStorage failed)'
    trouble:
      severity: critical
      title: {en: '{node} cannot read its snapshot of raft', zh: '{node} 无法读取 raft 快照'}
      cause: {en: 'A file in data/protocol/raft is damaged or incomplete, usually after a hard stop or a full disk.', zh: 'data/protocol/raft 中的文件已损坏或不完整，多因异常断电或磁盘写满。'}
      remedy: {en: 'Check free space and the owner of data/, then restart {node}.', zh: '检查磁盘空间和 data/ 的属主，然后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/11959
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'com.alipay.sofa.jraft.error.RaftException: StateMachine onSnapshotLoad failed'
      - line: 'Snapshot load failed on : com.alibaba.nacos.naming.core.v2.metadata.ServiceMetadataSnapshotOperation@1a2b'
      - line: 'java.lang.IllegalArgumentException: Snapshot checksum failed'
      - line: 'Fail to load snapshot meta /home/nacos/data/protocol/raft/nacos_config/snapshot/snapshot_9/__raft_snapshot_meta.'
      - line: 'Status[EINVAL<1015>: SnapshotReader load meta failed]'
      - line: 'Node <nacos_config/10.0.0.1:7848> initSnapshotStorage failed.'
  - id: reasons-server.raft-log-gap
    says: {en: 'the raft log of a node has a gap, so raft does not start', zh: '节点的 raft 日志有缺失，raft 无法启动'}
    reason: '^.*(?:Missing logs in \(|is initialized with inconsistent log)'
    trouble:
      severity: critical
      title: {en: 'the raft log of {node} has a gap, so raft does not start', zh: '{node} 的 raft 日志有缺失，raft 无法启动'}
      cause: {en: 'The log and the snapshot in data/protocol/raft do not match: one of them was deleted or restored without the other.', zh: 'data/protocol/raft 中的日志与快照不匹配：其中一个被单独删除或恢复。'}
      remedy: {en: 'Check that no cleanup job removes files below data/, then restart {node}.', zh: '确认没有清理任务删除 data/ 下的文件，然后重启 {node}。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EIO<1014>: Missing logs in (0, 42)]'
      - line: 'Node <naming_instance_metadata/10.0.0.1:7848> is initialized with inconsistent log, status=a'
  - id: reasons-server.raft-storage
    says: {en: 'a node cannot write its raft log', zh: '节点无法写入 raft 日志'}
    reason: '^.*(?:Failed operation in LogStorage|RaftException: ERROR_TYPE_LOG\b|Fail to append log entries|Fail to save raft meta|RocksDBException: While (?!lock file))'
    trouble:
      severity: critical
      lasting: true
      follows: [reasons-core-storage.data-gone]
      title: {en: '{node} cannot write its raft log', zh: '{node} 无法写入 raft 日志'}
      cause: {en: 'The disk failed or is full, a network drive (NFS, OSS) lost a file, or several nodes write to one directory.', zh: '磁盘故障或已满、网络存储（NFS、OSS）丢失文件，或多个节点写入同一目录。'}
      remedy: {en: 'Give each node a data/ directory of its own, on a local disk or block storage. Then restart {node}.', zh: '为每个节点配置独立的 data/ 目录，放在本地磁盘或块存储上，然后重启 {node}。'}
      see: https://github.com/alibaba/nacos/issues/7237
    source: {class: 'JRaft, RocksDB', versions: '>=1.3.0'}
    samples:
      - line: 'com.alipay.sofa.jraft.error.RaftException: ERROR_TYPE_LOG'
      - line: 'Encountered an error=Status[EIO<1014>: Failed operation in LogStorage] on StateMachine'
      - line: 'Status[EIO<1014>: Fail to append log entries]'
      - line: 'Error [type=ERROR_TYPE_META, status=Status[EIO<1014>: Fail to save raft meta, path=/home/nacos/data/protocol/raft/naming_persistent_service/meta-data]]'
      - line: 'org.rocksdb.RocksDBException: While fdatasync: /home/nacos/data/protocol/raft/naming_service_metadata/log/000042.log: Bad file descriptor'
    refuses:
      - 'org.rocksdb.RocksDBException: While lock file: /home/nacos/data/protocol/raft/nacos_config/log/LOCK: Resource temporarily unavailable'
  - id: reasons-server.raft-group-dead
    says: {en: 'a raft group has stopped on a node, only a restart of that node helps', zh: '某个节点上的一个 raft 组已停止，只有重启该节点才能恢复'}
    reason: '^.*(?:StateMachine meet critical error|ERROR_TYPE_STATE_MACHINE|current state: STATE_ERROR|for readIndex: STATE_ERROR|FSMCaller is in bad status|The raft peer is in error)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a raft group has stopped on a node; only a restart of that node helps', zh: '某个节点上的一个 raft 组已停止，只有重启该节点才能恢复'}
      cause: {en: 'After an internal error, a raft group stops working on that node. logs/alipay-jraft.log of that node has the first error.', zh: 'raft 组内部出错后，在该节点上不再工作。该节点的 logs/alipay-jraft.log 中有最初的错误。'}
      remedy: {en: 'Restart that node.', zh: '重启该节点。'}
      last-resort: {risk: raft-node, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/6965
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[ESTATEMACHINE<10002>: StateMachine meet critical error when applying one or more tasks since index=42]'
      - line: '"errMsg": "Error [type=ERROR_TYPE_STATE_MACHINE, status=a]"'
      - line: 'java.lang.IllegalStateException: The node is not active, current state: STATE_ERROR'
      - line: 'ConsistencyException: The conformance protocol is temporarily unavailable for reading, Invalid state for readIndex: STATE_ERROR.'
      - line: 'Status[EINVAL<1015>: FSMCaller is in bad status=`a`]'
      - line: 'Optional[The raft peer is in error: null]'
  - id: reasons-server.raft-host-name
    says: {en: 'a host name has an underscore, which raft does not allow', zh: '主机名含有下划线，raft 不支持'}
    reason: '^.*Invalid host or port: (?<name>[^\s:]{0,128}_[^\s:]{0,128}+) \d'
    trouble:
      severity: critical
      title: {en: 'the host name {name} has an underscore, which gRPC does not allow', zh: '主机名 {name} 含有下划线，gRPC 不允许'}
      cause: {en: 'Raft and clients use gRPC, which allows only letters, digits, dots and hyphens in host names.', zh: 'raft 和客户端都使用 gRPC，主机名只能包含字母、数字、点和连字符。'}
      remedy: {en: 'Rename the host or the service in docker-compose, e.g. to nacos-1. Write the new name into the server address of the clients, and into cluster.conf (in containers NACOS_SERVERS) of all nodes.', zh: '修改主机名或 docker-compose 中的服务名，例如 nacos-1，并在客户端的服务端地址和所有节点的 cluster.conf（容器中为 NACOS_SERVERS）中使用新名称。'}
      see: https://github.com/nacos-group/nacos-docker/issues/250
    source: {class: 'gRPC', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid host or port: nacos_node_1 7848'
        fields: {name: 'nacos_node_1'}
  - id: reasons-server.raft-no-leader
    says: {en: 'a raft group of the servers has no leader', zh: '服务端的一个 raft 组没有 leader'}
    reason: '^.*(?:[Cc]ould not find leader(?: :|!)|[Nn]o leader for raft\b|[Nn]o leader at term \d|did not find the Leader node\W{0,8}$|Raft Group\W{3}.{0,40}did not find the Leader|NoLeaderException\W{0,8}$|ConsistencyException: No leader\W{0,8}$|Fail to get leader\W{0,8}$|Fail to refresh leader\W{3}.{0,40}Unknown leader|Fail to refresh route configuration\W{0,8}$|can''t do preVote\W{0,8}$)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'a raft group of the servers has no leader', zh: '服务端的一个 raft 组没有 leader'}
      cause: {en: 'Most of its members do not run or do not reach each other, or the group still uses old addresses of the nodes.', zh: '多数成员未运行或彼此不通，或该组仍记录着节点以前的地址。'}
      remedy: {en: 'Just after a start, wait a minute for the election. Then check that most nodes run and reach each other at port 7848 (8848 - 1000).', zh: '刚启动时请等待一分钟完成选主，再确认多数节点在运行且 7848 端口（8848 - 1000）互通。'}
      last-resort: {risk: raft-all, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/alibaba/nacos/issues/10514
    source: {class: 'AbstractProcessor, ServerStatusManager', versions: '>=1.3.0'}
    samples:
      - line: 'did not find the Leader node'
      - line: 'Raft Group ... did not find the Leader'
      - line: 'NoLeaderException'
      - line: 'ConsistencyException: No leader'
      - line: 'Fail to get leader'
      - line: 'Fail to refresh leader ... Unknown leader'
      - line: 'Fail to refresh route configuration'
      - line: 'can''t do preVote'
      - line: 'com.alibaba.nacos.consistency.exception.ConsistencyException: Could not find leader : naming_persistent_service_v2'
      - line: 'errMsg: Could not find leader!'
      - line: 'detailed error message: Optional[No leader for raft, please see logs `alipay-jraft.log` or `naming-raft.log` to see details.]'
      - line: 'ConsistencyException: The conformance protocol is temporarily unavailable for reading, No leader at term 2.'
  - id: reasons-server.raft-read
    says: {en: 'raft does not answer reads at the moment', zh: 'raft 暂时无法响应读请求'}
    reason: '^.*The conformance protocol is temporarily unavailable for reading'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'raft does not answer reads at the moment', zh: 'raft 暂时无法响应读请求'}
      cause: {en: 'The group has no leader yet, or the leader did not answer in time. Right after a start that is normal.', zh: '该组尚无 leader，或 leader 未及时响应。刚启动时属正常。'}
      remedy: {en: 'Wait a minute. If it continues, read logs/alipay-jraft.log of all nodes and restart the one that logs errors there. In a cluster check port 7848 between the nodes.', zh: '等待一分钟。若持续出现，查看所有节点的 logs/alipay-jraft.log，重启其中报错的节点。集群请检查节点间的 7848 端口。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'com.alibaba.nacos.consistency.exception.ConsistencyException: The conformance protocol is temporarily unavailable for reading'
  - id: reasons-server.embedded-stopped
    says: {en: 'a node serves no configurations because its embedded database stopped', zh: '内嵌数据库已停止，节点无法提供配置'}
    reason: '^.*System triggered degradation'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a node serves no configurations because its embedded database stopped', zh: '内嵌数据库已停止，节点无法提供配置'}
      cause: {en: 'In a cluster without an external database the raft group nacos_config keeps the configurations. It stopped after an error, often a full disk.', zh: '没有外部数据库的集群由 raft 组 nacos_config 保存配置。该组出错后停止，常因磁盘写满。'}
      remedy: {en: 'Make room on the disk, then restart that node. logs/alipay-jraft.log has the error.', zh: '清理磁盘，然后重启该节点。具体错误见 logs/alipay-jraft.log。'}
      see: https://github.com/alibaba/nacos/issues/8572
    source: {class: 'CircuitFilter', versions: '>=1.3.0'}
    samples:
      - line: '{"status":503,"message":"Unable to process the request at this time: System triggered degradation"}'
  - id: reasons-server.embedded-starting
    says: {en: 'a node with the embedded database is not ready yet', zh: '使用内嵌数据库的节点尚未就绪'}
    reason: '^.*In the node initialization, unable to process any requests'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a node with the embedded database is not ready yet', zh: '使用内嵌数据库的节点尚未就绪'}
      cause: {en: 'The node waits until it has joined the raft group nacos_config and the group has a leader.', zh: '它在等待加入 raft 组 nacos_config 并选出 leader。'}
      remedy: {en: 'Check that most nodes run, reach each other at port 7848 and are in cluster.conf with the address that they announce. Start a server that runs alone with -m standalone.', zh: '确认多数节点在运行、彼此能访问 7848 端口，且 cluster.conf 中的地址与节点宣告的一致。单机运行时以 -m standalone 启动。'}
      in-cluster: {en: 'Check that most nodes run, reach each other at port 7848 and are in cluster.conf with the address that they announce.', zh: '确认多数节点在运行、彼此能访问 7848 端口，且 cluster.conf 中的地址与节点宣告的一致。'}
    source: {class: 'CircuitFilter', versions: '>=1.3.0'}
    samples:
      - line: '{"status":503,"message":"In the node initialization, unable to process any requests at this time"}'
  - id: reasons-server.raft-old
    says: {en: 'a node asked for the old raft, which has ended', zh: '有节点仍在使用已停用的旧 raft'}
    reason: '^.*old raft protocol already stop'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'a node called the old raft protocol, which is switched off', zh: '有节点仍在使用已停用的旧 raft'}
      cause: {en: 'Up to 1.3 Nacos used another raft protocol. It is switched off when all nodes run a later version; a node that has just started may still call it.', zh: '1.3 及以前的 Nacos 使用另一套 raft，所有节点升级后即停用；刚启动的节点可能仍会请求它。'}
      remedy: {en: 'There is nothing to do if it ends within minutes. If it continues, restart the node that asks.', zh: '几分钟内停止则无需处理；若持续出现，重启发出请求的节点。'}
    source: {class: 'RaftCore', versions: '1.4.0–2.1.2'}
    samples:
      - line: 'java.lang.IllegalStateException: old raft protocol already stop'
  - id: reasons-server.upgrade-helper
    says: {en: 'version 2.0.2 lacks a part that it needs after an upgrade from 1.x', zh: '2.0.2 缺少从 1.x 升级时所需的组件'}
    reason: '^.*No qualifying bean of type ''com\.alibaba\.nacos\.naming\.core\.v2\.upgrade\.doublewrite'
    trouble:
      severity: warning
      title: {en: 'version 2.0.2 lacks a part that it needs after an upgrade from 1.x', zh: '2.0.2 缺少从 1.x 升级时所需的组件'}
      cause: {en: 'Until the cluster has switched to 2.x, services are stored in both formats, and that fails.', zh: '集群切换到 2.x 之前需要双写服务数据，而该版本的双写会失败。'}
      remedy: {en: 'Update all nodes to 2.0.3 or later.', zh: '把所有节点升级到 2.0.3 及以后版本。'}
      see: https://github.com/alibaba/nacos/issues/6109
    source: {class: 'ServiceChangeV1Task', versions: '2.0.2'}
    samples:
      - line: 'org.springframework.beans.factory.NoSuchBeanDefinitionException: No qualifying bean of type ''com.alibaba.nacos.naming.core.v2.upgrade.doublewrite.execute.InstanceUpgradeHelper'' available'
  - id: reasons-server.migrate-conflict
    says: {en: 'a node does not start: a configuration appears twice in the namespace public', zh: '节点无法启动：public 命名空间中有重复的配置'}
    reason: '^.*\[migrate\] config_info(?:_gray)? conflict count=\d'
    trouble:
      severity: critical
      title: {en: 'a configuration appears twice in the namespace public, which stops the start', zh: 'public 命名空间中有重复的配置，导致无法启动'}
      cause: {en: 'Up to 2.x the id of that namespace was empty, in 3.x it is public. The table has the same dataId and group under both ids, with different contents.', zh: '2.x 及以前该命名空间的 ID 为空，3.x 为 public。表中两个 ID 下有相同的 dataId 和 group，但内容不同。'}
      remedy: {en: 'Find them: SELECT data_id, group_id FROM config_info WHERE tenant_id IN ('''', ''public'') GROUP BY data_id, group_id HAVING COUNT(DISTINCT md5) > 1. Back the table up, delete the rows that are not needed, and start again.', zh: '查找重复项：SELECT data_id, group_id FROM config_info WHERE tenant_id IN ('''', ''public'') GROUP BY data_id, group_id HAVING COUNT(DISTINCT md5) > 1。备份该表，删除不需要的行后重新启动。'}
    source: {class: 'ConfigMigrateService', versions: '>=3.0.0'}
    samples:
      - line: '[migrate] config_info conflict count=3'
      - line: '[migrate] config_info_gray conflict count=1'
  - id: reasons-server.migrate-failed
    says: {en: 'a node does not start: it could not convert the namespace public', zh: '节点无法启动：public 命名空间迁移失败'}
    reason: '^.*namespace migrate (?:pre check|insert) failed(?!, retry)(?!.{0,2000}(?:Too many open files|No space left on device|OutOfMemoryError))'
    trouble:
      severity: critical
      title: {en: 'the namespace public could not be converted for version 3', zh: 'public 命名空间迁移到 3.x 失败'}
      cause: {en: 'The database does not answer, lacks a table or column of this version (config_info_gray), or has a plugin of another version. An embedded database in a cluster may not have elected its leader yet. Lines with "[migrate]" in the logs of the server say which.', zh: '数据库没有响应、缺少当前版本的表或列（config_info_gray），或数据源插件版本不符。集群中的内嵌数据库也可能尚未选出 leader。具体原因见服务端日志中带 [migrate] 的行。'}
      remedy: {en: 'With an external database, check that it answers, that its tables match the schema of this version (MySQL: conf/mysql-schema.sql), and that any datasource plugin was made for this version. In a cluster with the embedded database, start all nodes together and check port 7848 between them. In 3.x nacos.config.namespace.compatible.mode=false skips the conversion of the public namespace; use it only if there are no configurations from 2.x.', zh: '使用外部数据库时，确认其可访问、表结构与当前版本的脚本一致（MySQL：conf/mysql-schema.sql），且数据源插件与当前版本匹配。使用内嵌数据库的集群请同时启动所有节点，并检查节点间的 7848 端口。3.x 可设置 nacos.config.namespace.compatible.mode=false 跳过 public 命名空间的迁移，仅适用于没有 2.x 遗留配置的情况。'}
      see: https://github.com/alibaba/nacos/issues/13488
    source: {class: 'ConfigMigrateService', versions: '>=3.0.0'}
    samples:
      - line: 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed'
      - line: 'java.lang.Exception: [migrate] config_info_gray namespace migrate insert failed'
    refuses:
      - '[migrate] namespace migrate pre check failed, retry times=0, error=a'
      - 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed: No space left on device'
      - 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed: Too many open files'
      - 'java.lang.Exception: [migrate] config_info namespace migrate pre check failed: java.lang.OutOfMemoryError: Java heap space'
  - id: reasons-server.gray-task-misrouted
    says: {en: 'a bug in Nacos 2.5 hands a regular task to the wrong worker, which fills the log', zh: 'Nacos 2.5 的缺陷：定时任务被交给了错误的处理器，导致日志刷屏'}
    reason: '^.*invalid task type \S{0,80}DumpAllGrayTask, ?DumpAllProcessor'
    trouble:
      severity: warning
      title: {en: 'a bug in Nacos 2.5 hands a regular task to the wrong worker, which fills the log', zh: 'Nacos 2.5 的缺陷：定时任务被交给了错误的处理器，导致日志刷屏'}
      cause: {en: '2.5.0 and 2.5.1 start the regular copy of gray configurations without a worker for it, and retry it without end. It happens whether or not you use gray releases; your settings are not the cause.', zh: '2.5.0 和 2.5.1 没有为灰度配置的定时全量转储注册处理器，任务会被不断重试。无论是否使用灰度发布都会出现，与你的配置无关。'}
      remedy: {en: 'Upgrade to a version after 2.5.1 (3.0.0 has the fix). Until then watch the disk space of logs/; a restart stops the lines only for some hours.', zh: '升级到 2.5.1 之后的版本（3.0.0 已修复）。在此之前请留意 logs/ 的磁盘占用，重启只能暂停几个小时。'}
    source: {class: 'DumpAllProcessor', versions: '>=2.5.0'}
    samples:
      - line: '[all-dump-error] ,invalid task type DumpAllGrayTask,DumpAllProcessor should process DumpAllTask type.'
  - id: reasons-server.derby-column
    says: {en: 'the embedded database lacks a column', zh: '内嵌数据库缺少一列'}
    reason: '^.*Column ''(?<name>[\w.]{1,64})'' is either not in any table'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: 'the embedded database lacks the column {name}', zh: '内嵌数据库缺少列 {name}'}
      cause: {en: 'Its tables were made by an older version, and Nacos does not add this column by itself.', zh: '表由旧版本创建，Nacos 不会自动补上该列。'}
      remedy: {en: 'Add a line at the end of conf/derby-schema.sql (up to 2.1.1 conf/schema.sql), e.g. ALTER TABLE config_info ADD encrypted_data_key LONG VARCHAR DEFAULT NULL; and the same for his_config_info. Then restart: Nacos runs that file at each start.', zh: '在 conf/derby-schema.sql（2.1.1 及以前为 conf/schema.sql）末尾添加，例如 ALTER TABLE config_info ADD encrypted_data_key LONG VARCHAR DEFAULT NULL; his_config_info 同样处理。然后重启，Nacos 每次启动都会执行该文件。'}
      see: https://github.com/alibaba/nacos/issues/10635
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Column ''ENCRYPTED_DATA_KEY'' is either not in any table in the FROM list or appears within a join specification'
        fields: {name: 'ENCRYPTED_DATA_KEY'}
  - id: reasons-server.derby-statement
    says: {en: 'Nacos sent the embedded database a statement that only MySQL understands', zh: 'Nacos 向内嵌数据库发送了只有 MySQL 支持的语句'}
    reason: '^.*(?:SQLSyntaxErrorException|caused): Lexical error at line \d'
    trouble:
      severity: warning
      title: {en: 'the embedded database cannot read a statement', zh: '内嵌数据库无法解析某条 SQL'}
      cause: {en: 'The statement is written for MySQL. Version 2.4.2 sends such a statement when it lists or creates namespaces; configurations and services still work then.', zh: '该语句为 MySQL 语法。2.4.2 在查询或创建命名空间时有此问题，此时配置和服务不受影响。'}
      remedy: {en: 'Check the version of Nacos. From 2.4.2, update to 2.4.3 or later. Otherwise check whether a script for MySQL was run on the embedded database.', zh: '检查 Nacos 版本。若是 2.4.2，升级到 2.4.3 及以上；否则检查是否在内嵌数据库上执行了 MySQL 脚本。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12625
    source: {class: 'TenantCapacityPersistService', versions: '2.4.2'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Lexical error at line 1, column 17.  Encountered: "`" (96), after : "".'
      - line: 'caused: Lexical error at line 1, column 17.'
    refuses:
      - 'Lexical error at line 1, column 13.  Encountered: "`" (96), after : "".'
  - id: reasons-server.derby-empty
    says: {en: 'the embedded database has no tables', zh: '内嵌数据库中没有表'}
    reason: '^.*Schema ''NACOS'' does not exist'
    trouble:
      severity: critical
      title: {en: 'the embedded database has no tables', zh: '内嵌数据库中没有表'}
      cause: {en: 'An earlier start ended before the tables were created, or Nacos could not read the schema file.', zh: '上次启动在建表之前中断，或 Nacos 无法读取建表文件。'}
      remedy: {en: 'Check that conf/derby-schema.sql (up to 2.1.1 conf/schema.sql) exists and is readable.', zh: '确认 conf/derby-schema.sql（2.1.1 及以前为 conf/schema.sql）存在且可读。'}
      last-resort: {risk: derby, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/2121
    source: {class: 'Derby', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: Schema ''NACOS'' does not exist'
  - id: reasons-server.mysql-key-length
    says: {en: 'MySQL did not make a table: an index is too long', zh: 'MySQL 建表失败：索引过长'}
    reason: '^.*Specified key was too long; max key length is (?<name>\d{1,6})'
    trouble:
      severity: critical
      title: {en: 'MySQL could not create a table: an index is longer than {name} bytes', zh: 'MySQL 建表失败：索引超过 {name} 字节'}
      cause: {en: 'MySQL before 5.7 allows indexes of 767 bytes, and Nacos needs longer ones, above all in the table permissions.', zh: 'MySQL 5.7 以前的索引最长 767 字节，而 Nacos 的表（尤其是 permissions）需要更长的索引。'}
      remedy: {en: 'Use MySQL 5.7 or 8. On 5.6 set innodb_large_prefix=ON and innodb_file_format=Barracuda, and add ROW_FORMAT=DYNAMIC to the statement that creates the table.', zh: '使用 MySQL 5.7 或 8。若为 5.6，设置 innodb_large_prefix=ON、innodb_file_format=Barracuda，并在建表语句中加上 ROW_FORMAT=DYNAMIC。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/3016
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1071 (42000) at line 173: Specified key was too long; max key length is 767 bytes'
        fields: {name: '767'}
  - id: reasons-server.mysql-date-default
    says: {en: 'this MySQL is too old for the tables of Nacos', zh: 'MySQL 版本过低，无法创建 Nacos 的表'}
    reason: '^.*Invalid default value for ''(?<name>gmt_\w{1,30})'''
    trouble:
      severity: critical
      title: {en: 'MySQL refuses the default value of the column {name}', zh: 'MySQL 不接受字段 {name} 的默认值'}
      cause: {en: 'MySQL before 5.6.5 cannot fill it with the current time. A newer one refuses a date of zeros if sql_mode has NO_ZERO_DATE.', zh: '5.6.5 之前的 MySQL 不支持以当前时间为默认值；较新版本在 sql_mode 含 NO_ZERO_DATE 时不接受全零日期。'}
      remedy: {en: 'Run SELECT VERSION(). If it is older than 5.6.5, use MySQL 5.7 or 8. Otherwise write DEFAULT CURRENT_TIMESTAMP for that column. Then run the script again; for Nacos it is conf/mysql-schema.sql.', zh: '执行 SELECT VERSION()。低于 5.6.5 则改用 MySQL 5.7 或 8；否则把该字段改为 DEFAULT CURRENT_TIMESTAMP。然后重新执行建表脚本，Nacos 为 conf/mysql-schema.sql。'}
    source: {class: 'MySQL', versions: 'all'}
    samples:
      - line: 'ERROR 1067 (42000) at line 20: Invalid default value for ''gmt_create'''
        fields: {name: 'gmt_create'}
  - id: reasons-server.mysql-driver-old
    says: {en: 'the MySQL driver is too old for this database', zh: 'MySQL 驱动过旧，不支持该数据库'}
    reason: '^.*Unknown system variable ''(?<name>query_cache_size|tx_isolation|tx_read_only)'''
    trouble:
      severity: critical
      title: {en: 'the MySQL driver is too old for this database', zh: 'MySQL 驱动过旧，不支持该数据库'}
      cause: {en: 'MySQL 8 has no {name} any more, and drivers before 8 ask for it.', zh: 'MySQL 8 已移除 {name}，而 8 以前的驱动仍会查询它。'}
      remedy: {en: 'On a server update Nacos to 1.3.2 or later. In an application raise mysql-connector to 8 in the pom.', zh: '服务端请升级到 Nacos 1.3.2 及以后版本；应用请在 pom 中把 mysql-connector 升级到 8。'}
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: Unknown system variable ''query_cache_size'''
        fields: {name: 'query_cache_size'}
      - line: 'Unknown system variable ''tx_isolation'''
        fields: {name: 'tx_isolation'}
      - line: 'Unknown system variable ''tx_read_only'''
        fields: {name: 'tx_read_only'}
  - id: reasons-server.mysql-query-slow
    says: {en: 'the database took too long for a query', zh: '数据库查询超时'}
    reason: '^.*Statement cancelled due to timeout or client request'
    trouble:
      severity: warning
      title: {en: 'the database took too long for a query', zh: '数据库查询超时'}
      cause: {en: 'A Nacos server gives each query 3 seconds. The database is slow, or another transaction holds the table.', zh: 'Nacos 服务端的查询超时为 3 秒。数据库过慢，或其他事务锁住了表。'}
      remedy: {en: 'Check what is running in the database: SHOW FULL PROCESSLIST. Stop the statement that blocks the others. -DQUERYTIMEOUT=10 in JAVA_OPT gives queries 10 seconds.', zh: '在数据库中执行 SHOW FULL PROCESSLIST，结束造成阻塞的语句。在 JAVA_OPT 中加入 -DQUERYTIMEOUT=10 可把超时改为 10 秒。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/4446
    source: {class: 'MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'com.mysql.cj.jdbc.exceptions.MySQLTimeoutException: Statement cancelled due to timeout or client request'
  - id: reasons-server.database-refused
    says: {en: 'the database does not answer at its address', zh: '数据库地址没有响应'}
    reason: '^.*(?:Connection to \S{1,200} refused\. Check that|PSQLException: The connection attempt failed|尝试连线已失败|连线被拒|DMException: 网络通信异常|The TCP/IP connection to the host |The Network Adapter could not establish the connection)'
    trouble:
      severity: critical
      title: {en: 'the database does not answer at its address', zh: '数据库地址没有响应'}
      cause: {en: 'The database is not running, listens only on localhost, or is blocked by a firewall. The address is db.url.0 on a Nacos server and spring.datasource.url in an application.', zh: '数据库没有运行、只监听本机，或被防火墙拦截。Nacos 服务端的地址为 db.url.0，应用中为 spring.datasource.url。'}
      remedy: {en: 'Check that the database runs, and try its address from this host: nc -vz HOST PORT. If it is PostgreSQL, set listen_addresses to ''*'' and allow the host in pg_hba.conf.', zh: '请确认数据库在运行，并在本机测试其地址：nc -vz HOST PORT。若是 PostgreSQL，需把 listen_addresses 设为 ''*''，并在 pg_hba.conf 中允许该主机。'}
    source: {class: 'PostgreSQL, Kingbase, Dameng, SQL Server, Oracle', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: Connection to 10.0.0.3:5432 refused. Check that the hostname and port are correct'
      - line: 'org.postgresql.util.PSQLException: The connection attempt failed.'
      - line: 'com.kingbase8.util.KSQLException: 尝试连线已失败。'
      - line: 'org.postgresql.util.PSQLException: 连线被拒，请检查主机名称和埠号'
      - line: 'dm.jdbc.driver.DMException: 网络通信异常'
      - line: 'com.microsoft.sqlserver.jdbc.SQLServerException: The TCP/IP connection to the host 10.0.0.3, port 1433 has failed.'
      - line: 'java.sql.SQLRecoverableException: IO Error: The Network Adapter could not establish the connection'
  - id: reasons-server.database-login
    says: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
    reason: '^.*(?:Password 认证失败|DMException: 用户名或密码错误|Invalid username/password, ?login denied)'
    trouble:
      severity: critical
      title: {en: 'the database refuses user or password', zh: '数据库拒绝用户名或密码'}
      cause: {en: 'The user or password is wrong. The settings are db.user.0 and db.password.0 on a Nacos server, spring.datasource.username and .password in an application.', zh: 'Nacos 服务端为 db.user.0 和 db.password.0，应用中为 spring.datasource.username 和 .password。'}
      remedy: {en: 'On this host, log in with the database client and the same user and password. A backslash in the password has to be written twice in a properties file.', zh: '在本机用数据库自带客户端以相同用户名和密码登录验证。密码中的反斜杠在 properties 文件中要写两个。'}
    source: {class: 'PostgreSQL, Kingbase, Dameng, openGauss', versions: 'all'}
    samples:
      - line: 'com.kingbase8.util.KSQLException: 致命错误: 用户 "nacos" Password 认证失败'
      - line: 'dm.jdbc.driver.DMException: 用户名或密码错误'
      - line: 'org.opengauss.util.PSQLException: FATAL: Invalid username/password,login denied.'
  - id: reasons-server.database-password-expired
    says: {en: 'the password of the database user has expired', zh: '数据库用户的密码已过期'}
    reason: '^.*(?:ORA-28001|Your password has expired\. To log in)'
    trouble:
      severity: critical
      title: {en: 'the password of the database user has expired', zh: '数据库用户的密码已过期'}
      cause: {en: 'The database refuses this user until somebody sets a new password.', zh: '修改密码之前，数据库拒绝登录。'}
      remedy: {en: 'Change it in the database, e.g. ALTER USER ''nacos''@''%'' IDENTIFIED BY ''…'', write it into db.password.0 (in an application spring.datasource.password) and restart.', zh: '在数据库中修改密码，例如 ALTER USER ''nacos''@''%'' IDENTIFIED BY ''…''，写入 db.password.0（应用中为 spring.datasource.password）后重启。'}
    source: {class: 'MySQL, Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-28001: the password has expired'
      - line: 'java.sql.SQLException: Your password has expired. To log in you must change it using a client that supports expired passwords.'
  - id: reasons-server.database-rights
    says: {en: 'the database user may not use a table that it needs', zh: '数据库用户没有所需表的权限'}
    reason: '^.*(?:[A-Z]{4,8} command denied to user|ERROR: {1,2}permission denied for |错误: .{0,120}权限不够|permission was denied on the object|ORA-01031|ORA-01950)'
    trouble:
      severity: critical
      title: {en: 'the database user is not allowed to use a table that it needs', zh: '数据库用户没有所需表的权限'}
      cause: {en: 'The login worked, but the user lacks rights: often the tables belong to the user who made them.', zh: '登录成功，但该用户权限不足，常因表属于创建它的用户。'}
      remedy: {en: 'For Nacos in MySQL: GRANT ALL ON nacos.* TO ''nacos''@''%''. In PostgreSQL: GRANT ALL ON ALL TABLES IN SCHEMA public TO nacos, and the same with ALL SEQUENCES.', zh: '以 Nacos 为例，MySQL：GRANT ALL ON nacos.* TO ''nacos''@''%''。PostgreSQL：GRANT ALL ON ALL TABLES IN SCHEMA public TO nacos，ALL SEQUENCES 同样授权。'}
    source: {class: 'MySQL, PostgreSQL, SQL Server, Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLSyntaxErrorException: INSERT command denied to user ''nacos''@''10.0.0.7'' for table ''config_info'''
      - line: 'org.postgresql.util.PSQLException: ERROR: permission denied for table config_info'
      - line: 'com.kingbase8.util.KSQLException: 错误: 对表 config_info 权限不够'
      - line: 'SQLServerException: The SELECT permission was denied on the object ''config_info'''
      - line: 'java.sql.SQLSyntaxErrorException: ORA-01031: 权限不足'
      - line: 'java.sql.SQLException: ORA-01950: no privileges on tablespace ''USERS'''
  - id: reasons-server.database-full
    says: {en: 'the disk of the database is full', zh: '数据库所在磁盘已满'}
    reason: '^.*(?:The table ''[^'']{1,128}'' is full|Got error 28 from storage engine|LOCK_WRITE_GROWTH|could not extend file \"|ORA-0165[34])'
    trouble:
      severity: critical
      title: {en: 'the disk of the database is full', zh: '数据库所在磁盘已满'}
      cause: {en: 'The database cannot store anything more. The full disk is on the database host, not on the host of the program that wrote this line.', zh: '数据库无法再写入。这是数据库的磁盘，而不是输出该行的程序所在的磁盘。'}
      remedy: {en: 'Make room on the host of the database. In Nacos the table his_config_info grows most: nacos.config.retention.days (30) says for how long it is kept.', zh: '清理数据库所在主机的磁盘。Nacos 中增长最快的是 his_config_info 表，其保留天数由 nacos.config.retention.days 决定（默认 30）。'}
    source: {class: 'MySQL, PostgreSQL, Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: The table ''his_config_info'' is full'
      - line: 'java.sql.SQLException: Got error 28 from storage engine'
      - line: 'The MySQL server is running with the LOCK_WRITE_GROWTH option so it cannot execute this statement'
      - line: 'ERROR: could not extend file "base/16384/16402": a'
      - line: 'ORA-01653: unable to extend table NACOS.HIS_CONFIG_INFO by 8192'
  - id: reasons-server.oracle-driver
    says: {en: 'the Oracle driver in plugins/ does not fit the database', zh: 'plugins/ 中的 Oracle 驱动与数据库不匹配'}
    reason: '^.*(?:ORA-28040|Non supported character set)'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the Oracle driver in plugins/ does not fit the database', zh: 'plugins/ 中的 Oracle 驱动与数据库不匹配'}
      cause: {en: 'ORA-28040 means that the driver is too old. "Non supported character set" means that orai18n.jar is missing.', zh: 'ORA-28040 表示驱动过旧；“Non supported character set” 表示缺少 orai18n.jar。'}
      remedy: {en: 'Put ojdbc8.jar and orai18n.jar of the version of the database into plugins/ and restart the node.', zh: '把与数据库版本对应的 ojdbc8.jar 和 orai18n.jar 放入 plugins/，然后重启节点。'}
    source: {class: 'Oracle', versions: 'all'}
    samples:
      - line: 'java.sql.SQLException: ORA-28040: No matching authentication protocol'
      - line: 'java.sql.SQLException: Non supported character set (add orai18n.jar in your classpath): ZHS16GBK'
  - id: reasons-server.database-table
    says: {en: 'a table is missing in the database', zh: '数据库缺少一张表'}
    reason: '^.*关系 ?"(?:\w{1,64}\.)?(?<name>(?:his_)?config_\w{1,30}|tenant_\w{1,20}|group_capacity|users|roles|permissions)" ?不存在'
    trouble:
      severity: critical
      title: {en: 'the table {name} is missing in the database', zh: '数据库缺少表 {name}'}
      cause: {en: 'The schema file of the datasource plugin was not run, or the user sees another schema.', zh: '没有执行数据源插件自带的建表脚本，或该用户看到的是另一个 schema。'}
      remedy: {en: 'Run the schema file of the plugin as the user of db.user.0. If the table is there, name its schema in db.url.0: ?currentSchema=nacos', zh: '以 db.user.0 的用户执行插件自带的建表脚本。若表已存在，在 db.url.0 中指定其 schema：?currentSchema=nacos'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'com.kingbase8.util.KSQLException: 错误: 关系 "config_info" 不存在'
        fields: {name: 'config_info'}
      - line: '错误: 关系 "nacos.his_config_info" 不存在'
        fields: {name: 'his_config_info'}
      - line: '错误: 关系 "tenant_info" 不存在'
        fields: {name: 'tenant_info'}
      - line: '错误: 关系 "group_capacity" 不存在'
        fields: {name: 'group_capacity'}
      - line: '错误: 关系 "users" 不存在'
        fields: {name: 'users'}
      - line: '错误: 关系 "roles" 不存在'
        fields: {name: 'roles'}
      - line: '错误: 关系 "permissions" 不存在'
        fields: {name: 'permissions'}
  - id: reasons-server.database-column
    says: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
    reason: '^.*(?:字段 ?"[^"]{1,64}" ?不存在|ORA-00904|DMException: .{0,60}无效的列名)'
    trouble:
      severity: critical
      title: {en: 'a column is missing in the database', zh: '数据库的表缺少一列'}
      cause: {en: 'The tables are older than the program that uses them.', zh: '表结构比使用它的程序旧。'}
      remedy: {en: 'On a Nacos server compare the tables with the schema file of the datasource plugin for this version, and add what is missing.', zh: 'Nacos 服务端请对照与当前版本对应的数据源插件中的建表脚本，补上缺少的列。'}
    source: {class: 'PostgreSQL, Kingbase, Oracle, Dameng', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: 错误: 字段 "encrypted_data_key" 不存在'
      - line: 'java.sql.SQLSyntaxErrorException: ORA-00904: "ENCRYPTED_DATA_KEY": invalid identifier'
      - line: 'dm.jdbc.driver.DMException: 第 1 行附近出现错误: 无效的列名[ENCRYPTED_DATA_KEY]'
  - id: reasons-server.mysql-quotes
    says: {en: 'a statement has names in the back quotes of MySQL, which this database does not accept', zh: '语句中的名称带有 MySQL 的反引号，当前数据库不支持'}
    reason: '^.*(?:operator does not exist: `|ORA-00911: `|SELECT id, ?quota, ?`usage`.{0,600}(?:ORA-\d|PSQLExce|KSQLExce|DMExce|SQLServerExce))'
    trouble:
      severity: warning
      title: {en: 'a statement has names in the back quotes of MySQL, which this database does not accept', zh: '语句中的名称带有 MySQL 的反引号，当前数据库不支持'}
      cause: {en: 'Nacos 2.2.0 to 2.5.0 passes `usage` and `max_size` like this to every datasource plugin when it reads the quotas.', zh: 'Nacos 2.2.0 至 2.5.0 读取容量配额时，会把 `usage` 和 `max_size` 原样传给所有数据源插件。'}
      remedy: {en: 'In an application take them out of the statement. On a Nacos server: use a datasource plugin that removes the back quotes in its select(). Or update to Nacos 2.5.1 or later with a plugin made for that version.', zh: '若在应用中，请从语句中去掉反引号。在 Nacos 服务端，改用在 select() 中去掉反引号的数据源插件，或升级到 Nacos 2.5.1 及以上并使用对应版本的插件。'}
    source: {class: 'TenantCapacityPersistService, GroupCapacityPersistService', versions: '2.2.0–2.5.0'}
    samples:
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is java.sql.SQLException: ORA-00911'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is org.postgresql.util.PSQLException'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is com.kingbase8.util.KSQLException'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is dm.jdbc.driver.DMException'
      - line: 'bad SQL grammar [SELECT id,quota,`usage`,`max_size` FROM group_capacity WHERE group_id = ?]; nested exception is com.microsoft.sqlserver.jdbc.SQLServerException'
      - line: 'ERROR: operator does not exist: ` bigint'
      - line: 'ORA-00911: `: invalid character after SELECT'
  - id: reasons-server.table-probe
    says: {en: 'Nacos tests for a table with a statement that is made for MySQL', zh: 'Nacos 用 MySQL 专用的语句检测表是否存在'}
    reason: '^.*ORA-\d{5}.{0,200}1 FROM config_info_(?:tag|beta) LIMIT\b'
    trouble:
      severity: warning
      title: {en: 'Nacos tests for a table with a statement that is made for MySQL', zh: 'Nacos 用 MySQL 专用的语句检测表是否存在'}
      cause: {en: 'Nacos 2.4.1 has "LIMIT 1" in its own code here, so no datasource plugin can change it.', zh: 'Nacos 2.4.1 在自身代码中写死了 LIMIT 1，数据源插件无法改变它。'}
      remedy: {en: 'Update Nacos to 2.4.2 or later.', zh: '把 Nacos 升级到 2.4.2 或更高版本。'}
    source: {class: 'ExternalNamespacePersistServiceImpl', versions: '2.4.1'}
    samples:
      - line: 'ORA-03047: near SELECT 1 FROM config_info_tag LIMIT 1'
      - line: 'java.sql.SQLException: ORA-03047: not valid following ''SELECT 1 FROM config_info_beta LIMIT '''
  - id: reasons-server.types-compared
    says: {en: 'PostgreSQL does not compare values of two different types', zh: 'PostgreSQL 不比较两种不同类型的值'}
    reason: '^.*operator does not exist: [a-z][a-z ]{2,30} [=<>~]{1,2} [a-z]'
    trouble:
      severity: warning
      title: {en: 'PostgreSQL does not compare values of two different types', zh: 'PostgreSQL 不比较两种不同类型的值'}
      cause: {en: 'A column and its parameter have different types, e.g. text and a number. MySQL converts them by itself, PostgreSQL does not.', zh: '列与参数的类型不同，例如文本与数字。MySQL 会自动转换，PostgreSQL 不会。'}
      remedy: {en: 'Give the parameter the type of the column, or cast it in the statement. If the parameter is the text, stringtype=unspecified in the database address helps too. On a Nacos server make the tables with the schema file of the datasource plugin.', zh: '让参数与列的类型一致，或在语句中显式转换。若文本一方是参数，也可在连接串中加 stringtype=unspecified。在 Nacos 服务端，请用数据源插件的建表脚本建表。'}
    source: {class: 'PostgreSQL', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: operator does not exist: character varying = bigint'
  - id: reasons-server.database-dialect
    says: {en: 'the database does not understand a statement', zh: '数据库无法识别某条语句'}
    reason: '^.*(?:LIMIT #,# syntax is not supported|Use separate LIMIT and OFFSET|syntax error at or near \"|语法错误.{0,12}\"|now\(integer\) ?(?:does not exist|不存在)|不支持 ?LIMIT #,#|ORA-00911|ORA-00923|ORA-00933|ORA-03047|nearby \[`\] has error|语法分析出错|operator does not exist: |Incorrect syntax near ''LIMIT'')'
    trouble:
      severity: warning
      title: {en: 'the database does not understand a statement', zh: '数据库无法识别某条语句'}
      cause: {en: 'If a Nacos server wrote this, the statement was usually made for MySQL: the datasource plugin for this database is missing, not chosen, or of another version. An application has to correct its own SQL.', zh: '若由 Nacos 服务端输出，通常说明语句是为 MySQL 编写的：该数据库的数据源插件缺失、未启用或版本不符。若由应用输出，则需修正应用自身的 SQL。'}
      remedy: {en: 'On a Nacos server set spring.sql.init.platform to the name of the plugin, e.g. postgresql, and keep only its release for this version of Nacos in plugins/ (https://github.com/nacos-group/nacos-plugin). If that is so already, try the latest patch release of Nacos: some statements do not go through the plugin. In an application correct the statement.', zh: 'Nacos 服务端：把 spring.sql.init.platform 设为插件名（如 postgresql），并在 plugins/ 中只保留与当前 Nacos 版本对应的插件（https://github.com/nacos-group/nacos-plugin）。若已如此，请尝试 Nacos 的最新补丁版本：有些语句不经过插件。应用：请修正该语句。'}
      see: https://github.com/alibaba/nacos/issues/12554
    source: {class: 'PostgreSQL, Kingbase, Oracle, Dameng, SQL Server', versions: 'all'}
    samples:
      - line: 'Hint: Use separate LIMIT and OFFSET clauses.'
      - line: 'org.postgresql.util.PSQLException: ERROR: LIMIT #,# syntax is not supported'
      - line: 'org.postgresql.util.PSQLException: ERROR: syntax error at or near "LIMIT"'
      - line: 'com.kingbase8.util.KSQLException: 错误: 语法错误 在 "LIMIT" 或附近的'
      - line: 'org.postgresql.util.PSQLException: ERROR: function now(integer) does not exist'
      - line: 'org.postgresql.util.PSQLException: 错误: 函数 now(integer) 不存在'
      - line: 'ORA-00911: invalid character'
      - line: 'ORA-00923: FROM keyword not found where expected'
      - line: 'ORA-00933: SQL command not properly ended'
      - line: 'ORA-03047: number ''1'' is not syntactically valid'
      - line: 'dm.jdbc.driver.DMException: line 1, column 18, nearby [`] has error'
      - line: 'dm.jdbc.driver.DMException: 第 1 行, 第 18 列[`]附近出现错误: 语法分析出错'
      - line: 'org.postgresql.util.PSQLException: ERROR: operator does not exist: @ bigint'
      - line: 'SQLServerException: Incorrect syntax near ''LIMIT''.'
      - line: 'ERROR: function now(integer)does not exist'
      - line: '错误: 不支持 LIMIT #,# 语法'
  - id: reasons-server.database-aborted
    says: {en: 'the database ignores the rest of a change after an error', zh: '出错后数据库忽略了同一事务的后续语句'}
    reason: '^.*(?:current transaction is aborted, ?commands ignored|当前事务被终止)'
    trouble:
      severity: notice
      wraps: true
      title: {en: 'the database ignores the rest of a transaction after an error', zh: '出错后数据库忽略了同一事务的后续语句'}
      cause: {en: 'An earlier statement of the same transaction failed.', zh: '同一事务中更早的语句失败了。'}
      remedy: {en: 'Look for the first error of the database above this line, or further back in it.', zh: '查看该行上方或行内更早出现的第一个数据库错误。'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'ERROR: current transaction is aborted, commands ignored until end of transaction block'
      - line: '错误: 当前事务被终止, 事务块结束之前的查询被忽略'
  - id: reasons-server.database-empty-value
    says: {en: 'the database refuses a row because a value is missing in it', zh: '数据库拒绝写入：某列缺少值'}
    reason: '^.*(?:null value in column "n?id"|ORA-01400: .{0,80}(?:CONFIG_INFO|TENANT_)|违反列\[N?ID\]非空约束)'
    trouble:
      severity: critical
      title: {en: 'the database refuses a row because a value is missing in it', zh: '数据库拒绝写入：某列缺少值'}
      cause: {en: 'The tables were copied from MySQL and no longer generate their ids. In Oracle an empty text counts as no value, and the default namespace has an empty id up to 2.x.', zh: '表从 MySQL 复制而来，id 不再自动编号。在 Oracle 中空字符串等同于 NULL，而 2.x 及以前默认命名空间的 ID 为空。'}
      remedy: {en: 'Create the tables with the schema file of the datasource plugin for this database and copy the rows into them. In Oracle allow NULL in tenant_id.', zh: '使用该数据库的数据源插件自带的脚本建表，再导入数据。Oracle 中应允许 tenant_id 为 NULL。'}
    source: {class: 'PostgreSQL, Oracle, Dameng', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: null value in column "id" violates not-null constraint'
      - line: 'ORA-01400: cannot insert NULL into ("NACOS"."CONFIG_INFO"."TENANT_ID")'
      - line: 'ORA-01400: cannot insert NULL into ("NACOS"."TENANT_CAPACITY"."ID")'
      - line: 'ORA-01400: cannot insert NULL into ("NACOS"."HIS_CONFIG_INFO"."NID")'
      - line: 'dm.jdbc.driver.DMException: 违反列[ID]非空约束'
      - line: '违反列[NID]非空约束'
      - line: 'ERROR: null value in column "nid" violates not-null constraint'
  - id: reasons-server.database-numbering
    says: {en: 'the database gives out an id that is taken', zh: '数据库分配了已存在的 id'}
    reason: '^.*duplicate key value violates unique constraint "\w{1,60}_pkey"'
    trouble:
      severity: warning
      title: {en: 'the database generates an id that is already in use', zh: '数据库分配了已存在的 id'}
      cause: {en: 'Rows were copied together with their ids, and the sequence still starts at 1.', zh: '数据连同 id 一起导入，而序列仍从 1 开始。'}
      remedy: {en: 'Reset the sequence for each table, e.g. SELECT setval(pg_get_serial_sequence(''config_info'', ''id''), (SELECT MAX(id) FROM config_info)); in his_config_info of Nacos the column is nid.', zh: '对每张表重置序列，例如 SELECT setval(pg_get_serial_sequence(''config_info'', ''id''), (SELECT MAX(id) FROM config_info)); Nacos 的 his_config_info 表中该列为 nid。'}
    source: {class: 'PostgreSQL, Kingbase', versions: 'all'}
    samples:
      - line: 'org.postgresql.util.PSQLException: ERROR: duplicate key value violates unique constraint "config_info_pkey"'
  - id: reasons-server.database-duplicate-oracle
    says: {en: 'Oracle has this configuration already and refuses to add it', zh: 'Oracle 中已有该配置，拒绝重复新增'}
    reason: '^.*ORA-00001: .{0,80}CONFIG_?INFO'
    trouble:
      severity: warning
      title: {en: 'Oracle has this configuration already and refuses to add it', zh: 'Oracle 中已有该配置，拒绝重复新增'}
      cause: {en: 'Oracle stores an empty text as NULL. Nacos looks for a row with an empty tenant_id, does not find it, and adds it again. 3.x writes such a copy of each configuration in the namespace public, for 2.x.', zh: 'Oracle 把空字符串存为 NULL。Nacos 按空的 tenant_id 查找记录，查不到便再次新增。3.x 为兼容 2.x，会给 public 命名空间的每条配置写入这样一份副本。'}
      remedy: {en: 'If only the namespace public fails: on 3.x set nacos.config.namespace.compatible.mode=false on all nodes and restart them, provided that none runs 2.x and you will not go back to it; on 2.x use a namespace with an id. If other namespaces fail too, put the Oracle plugin for exactly this version into plugins/, and check that the unique index of config_info holds data_id, group_id and tenant_id.', zh: '若只有 public 命名空间出错：3.x 在所有节点设置 nacos.config.namespace.compatible.mode=false 并重启（前提是没有 2.x 节点，也不再回退到 2.x）；2.x 请改用带 ID 的命名空间。若其他命名空间也出错，把与当前版本一致的 Oracle 插件放入 plugins/，并确认 config_info 的唯一索引包含 data_id、group_id 和 tenant_id。'}
    source: {class: 'Oracle, ConfigMigrateService', versions: 'all'}
    samples:
      - line: 'ORA-00001: unique constraint (NACOS.UK_CONFIGINFO) violated'
  - id: reasons-server.database-duplicate
    says: {en: 'the database has this configuration already and refuses to add it', zh: '数据库中已有该配置，拒绝重复新增'}
    reason: '^.*(?:violates unique constraint \"\w{0,30}config_?info|for key ''(?:config_info\.)?uk_config_?info|重复键违反唯一约束 ?\"\w{0,30}config_?info|索引CONFIG_INFO\w{0,80}中插入重复键值|违反表\[CONFIG_INFO\w{0,30}\]唯一性约束)'
    trouble:
      severity: warning
      title: {en: 'the database has this configuration already and refuses to add it', zh: '数据库中已有该配置，拒绝重复新增'}
      cause: {en: 'Nacos first tries to insert a configuration, and updates it if it exists. Some datasource plugins do not recognize the duplicate key error, so an existing configuration cannot be published again. Or the unique index lacks tenant_id.', zh: 'Nacos 先新增配置，若已存在再更新。有些数据源插件无法识别该错误，导致已有配置不能再次发布；也可能是唯一索引缺少 tenant_id。'}
      remedy: {en: 'On Nacos 2.2, upgrade to 2.3.0 or later. Put the datasource plugin for that version into plugins/. The unique index of config_info has to hold data_id, group_id and tenant_id. If the line appears only in the database log, it is harmless.', zh: '若是 Nacos 2.2，请升级到 2.3.0 或更高版本。把与所用版本对应的数据源插件放入 plugins/。config_info 的唯一索引应包含 data_id、group_id 和 tenant_id。若只出现在数据库自身的日志中，则无害。'}
      see: https://github.com/alibaba/nacos/issues/10843
    source: {class: 'MySQL, PostgreSQL, Kingbase, Dameng', versions: 'all'}
    samples:
      - line: 'com.kingbase8.util.KSQLException: ERROR: duplicate key value violates unique constraint "uk_configinfo_datagrouptenant"'
      - line: 'Duplicate entry ''orders.yaml-DEFAULT_GROUP-'' for key ''uk_configinfo_datagrouptenant'''
      - line: 'Duplicate entry ''a'' for key ''config_info.uk_configinfo_datagrouptenant'''
      - line: '错误: 重复键违反唯一约束"uk_configinfo_datagrouptenant"'
      - line: 'com.oscar.util.OSQLException: ERROR, 不能向索引CONFIG_INFO_UK_CONFIGINFO_DATAGROUPTENANT_KEY中插入重复键值(DATA_ID, GROUP_ID, TENANT_ID)'
      - line: 'dm.jdbc.driver.DMException: 违反表[CONFIG_INFO]唯一性约束'
  - id: reasons-server.driver-quoted
    says: {en: 'the class name of the database driver is written with quotes or another wrong sign', zh: '数据库驱动类名前有多余的符号'}
    reason: '^.*Failed to load driver class [^\w\s]'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'the class name of the database driver is written with quotes or another invalid character', zh: '数据库驱动类名前有多余的符号'}
      cause: {en: 'db.pool.config.driverClassName is read literally: quotes or a second = become part of the name.', zh: 'db.pool.config.driverClassName 按原样读取，引号或多余的等号会成为类名的一部分。'}
      remedy: {en: 'Write it without quotes: db.pool.config.driverClassName=dm.jdbc.driver.DmDriver', zh: '去掉引号：db.pool.config.driverClassName=dm.jdbc.driver.DmDriver'}
      see: https://github.com/nacos-group/nacos-plugin/issues/59
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Failed to load driver class "dm.jdbc.driver.DmDriver" in either of HikariConfig class loader or Thread context classloader'
  - id: reasons-server.driver-other
    says: {en: 'the driver does not fit the address of the database', zh: '驱动与数据库地址不匹配'}
    reason: '^.*Driver (?<name>[\w.]{1,128}+) claims to not accept jdbcUrl'
    trouble:
      severity: critical
      title: {en: 'the driver {name} does not fit the address of the database', zh: '驱动 {name} 与数据库地址不匹配'}
      cause: {en: 'Class and address belong to different databases, or the address is mistyped. If no class is set, or under a key that this version does not read, Nacos uses the MySQL driver.', zh: '驱动类与地址属于不同的数据库，或地址写错。未设置驱动类，或所用的配置项不被该版本识别时，Nacos 默认使用 MySQL 驱动。'}
      remedy: {en: 'Make db.pool.config.driverClassName and db.url.0 agree, e.g. org.postgresql.Driver with jdbc:postgresql://HOST:5432/nacos. In an application these are driver-class-name and url.', zh: '使 db.pool.config.driverClassName 与 db.url.0 一致，例如 org.postgresql.Driver 对应 jdbc:postgresql://HOST:5432/nacos。应用中为 driver-class-name 和 url。'}
    source: {class: 'HikariCP', versions: 'all'}
    samples:
      - line: 'java.lang.RuntimeException: Driver com.mysql.cj.jdbc.Driver claims to not accept jdbcUrl, jdbc:postgresql://10.0.0.3:5432/nacos'
        fields: {name: 'com.mysql.cj.jdbc.Driver'}
  - id: reasons-server.pool-connection-closed
    says: {en: 'the database or a firewall closed a connection that was idle', zh: '数据库或防火墙关闭了空闲连接'}
    reason: '^.*(?:(?<!ago\.\)\. )(?<!link failure\)\. )Possibly consider using a shorter maxLifetime value|No operations allowed after connection closed|cannot be called on a closed connection|successfully received from the server was (?:(?:[3-9]\d|\d{3}),\d{3}|\d{1,3}(?:,\d{3}){2,3}) milliseconds ago)'
    trouble:
      severity: warning
      after: {count: 10, seconds: 3600}
      follows: [nacos-persistence.master-down]
      title: {en: 'a connection to the database was found closed', zh: '发现数据库连接已被关闭'}
      cause: {en: 'The pool kept the connection longer than the other end allows. The pool opens a new one, so a single line does no harm.', zh: '连接池保留连接的时间超过了对端限制。它会新建连接，偶尔出现无害。'}
      remedy: {en: 'Check that the database runs and that this host reaches it. If so, it or a firewall closes idle connections: set db.pool.config.maxLifetime=600000 in conf/application.properties, less than wait_timeout of the database. In an application that is spring.datasource.hikari.max-lifetime.', zh: '请先确认数据库在运行且本机可以访问。若是，则是数据库或防火墙关闭了空闲连接：请在 conf/application.properties 中设置 db.pool.config.maxLifetime=600000，使其小于数据库的 wait_timeout。应用中对应的是 spring.datasource.hikari.max-lifetime。'}
      see: https://github.com/alibaba/nacos/issues/11317
    source: {class: 'HikariCP, MySQL Connector/J', versions: 'all'}
    samples:
      - line: 'The last packet successfully received from the server was 1,820,411 milliseconds ago. The last packet sent successfully to the server was 1,820,466 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 48,411 milliseconds ago.'
      - line: 'The last packet successfully received from the server was 612,007 milliseconds ago.'
      - line: 'HikariPool-1 - Failed to validate connection com.mysql.cj.jdbc.ConnectionImpl@1a2b (a). Possibly consider using a shorter maxLifetime value.'
      - line: 'java.sql.SQLNonTransientConnectionException: No operations allowed after connection closed.'
      - line: 'Connection.setNetworkTimeout cannot be called on a closed connection'
    # A connection that worked seconds ago was not idle: the database stopped answering.
    refuses:
      - 'The last packet successfully received from the server was 13,003 milliseconds ago.'
      - 'The last packet sent successfully to the server was 3,004 milliseconds ago.). Possibly consider using a shorter maxLifetime value.'
  - id: reasons-server.plugin-log
    says: {en: 'the log of the datasource plugin keeps a node from starting', zh: '数据源插件的日志功能导致 节点无法启动'}
    reason: '^.*cannot be cast to (?:class )?com\.alibaba\.nacos\.plugin\.datasource\.mapper\.Mapper'
    trouble:
      severity: critical
      title: {en: 'the log of the datasource plugin keeps {node} from starting', zh: '数据源插件的日志功能导致 {node} 无法启动'}
      cause: {en: 'With nacos.plugin.datasource.log.enabled=true Nacos wraps each part of the plugin, which fails with plugins that inherit from the one for MySQL.', zh: '开启 nacos.plugin.datasource.log.enabled 后 Nacos 会包装插件的各个类，而继承自 MySQL 实现的插件无法被包装。'}
      remedy: {en: 'Set nacos.plugin.datasource.log.enabled=false in conf/application.properties and start again.', zh: '在 conf/application.properties 中设置 nacos.plugin.datasource.log.enabled=false，然后重新启动。'}
      see: https://github.com/alibaba/nacos/issues/12022
    source: {class: 'MapperProxy', versions: '>=2.2.0'}
    samples:
      - line: 'java.lang.ClassCastException: com.sun.proxy.$Proxy42 cannot be cast to com.alibaba.nacos.plugin.datasource.mapper.Mapper'
      - line: 'java.lang.ClassCastException: class jdk.proxy2.$Proxy42 cannot be cast to class com.alibaba.nacos.plugin.datasource.mapper.Mapper'
  - id: reasons-server.plugin-datasource-version
    says: {en: 'the datasource plugin was made for another version of Nacos', zh: '数据源插件与当前 Nacos 版本不匹配'}
    reason: '^.*(?:NoClassDefFoundError|ClassNotFoundException|NoSuchMethodError|AbstractMethodError): ?.{0,200}?com[./]alibaba[./]nacos[./]plugin[./]datasource[./]'
    trouble:
      severity: critical
      title: {en: 'the datasource plugin was made for another version of Nacos', zh: '数据源插件与当前 Nacos 版本不匹配'}
      cause: {en: 'The plugin and the server use different class or method names. These names change in nearly every Nacos version.', zh: '插件与服务端互相调用的类或方法在另一方不存在，几乎每个 Nacos 版本都有变化。'}
      remedy: {en: 'Put the release of the plugin that belongs to this version into plugins/, and remove all older jar files of it.', zh: '把与当前版本对应的插件放入 plugins/，并删除旧的 jar 文件。'}
      see: https://github.com/alibaba/nacos/issues/13061
    source: {class: 'JVM', versions: '>=2.2.0'}
    samples:
      - line: 'java.lang.NoClassDefFoundError: com/alibaba/nacos/plugin/datasource/impl/mysql/ConfigInfoAggrMapperByMySql'
      - line: 'java.lang.ClassNotFoundException: com.alibaba.nacos.plugin.datasource.mapper.ConfigInfoAggrMapper'
      - line: 'java.lang.NoSuchMethodError: ''com.alibaba.nacos.plugin.datasource.model.MapperResult com.alibaba.nacos.plugin.datasource.mapper.GroupCapacityMapper.select(a)'''
      - line: 'java.lang.AbstractMethodError: com.alibaba.nacos.plugin.datasource.impl.postgresql.A.getFunction()'
  - id: reasons-server.plugin-unloadable
    says: {en: 'a plugin in plugins/ cannot be loaded', zh: 'plugins/ 中的插件无法加载'}
    reason: '^.*ServiceConfigurationError: com\.alibaba\.nacos\.plugin\.(?!auth\.spi\.client)(?<name>[\w.]{1,128}+): '
    trouble:
      severity: critical
      title: {en: 'a plugin in plugins/ cannot be loaded', zh: 'plugins/ 中的插件无法加载'}
      cause: {en: 'The plugin should be a {name}, but its jar names a class that it does not have, or was made for another version of Nacos.', zh: '该插件应实现 {name}，但其 jar 中没有所声明的类，或是为其他版本的 Nacos 编写的。'}
      remedy: {en: 'Keep one jar of that plugin in plugins/, the one for this version of Nacos. If it is your own plugin, include its dependencies in the jar.', zh: 'plugins/ 中只保留一个与当前 Nacos 版本对应的 jar。自行开发的插件需把依赖打包进去。'}
      see: https://github.com/alibaba/nacos/issues/10879
    source: {class: 'JVM', versions: '>=2.1.0'}
    samples:
      - line: 'java.util.ServiceConfigurationError: com.alibaba.nacos.plugin.datasource.mapper.Mapper: Provider com.example.MapperByA not found'
        fields: {name: 'datasource.mapper.Mapper'}
    refuses:
      - 'java.util.ServiceConfigurationError: com.alibaba.nacos.plugin.auth.spi.client.AbstractClientAuthService: Provider a not a subtype'
  - id: reasons-server.oidc-endpoint
    says: {en: 'the login by OIDC lacks a setting', zh: 'OIDC 登录缺少配置'}
    reason: '^.*Authorization endpoint not configured'
    trouble:
      severity: warning
      title: {en: 'the login by OIDC lacks a setting', zh: 'OIDC 登录缺少配置'}
      cause: {en: 'Nacos takes the address of the login page from the discovery document of the issuer, and could not read it.', zh: 'Nacos 从 issuer 的发现文档获取登录页地址，但未能读取该文档。'}
      remedy: {en: 'Check nacos.core.auth.plugin.oidc.issuer-uri, and that this node can fetch ISSUER/.well-known/openid-configuration. Look for earlier "OIDC Discovery" errors in its log.', zh: '检查 nacos.core.auth.plugin.oidc.issuer-uri，确认本节点能访问 ISSUER/.well-known/openid-configuration，并在日志中查找更早的 OIDC Discovery 错误。'}
      see: https://github.com/alibaba/nacos/issues/14777
    source: {class: 'AuthorizationCodeHandler', versions: '>=3.2.0'}
    samples:
      - line: 'com.alibaba.nacos.plugin.auth.exception.AccessException: Authorization endpoint not configured'
  - id: reasons-server.ldap-referral
    says: {en: 'the directory (LDAP) sends Nacos on to other servers, so the login fails', zh: 'LDAP 返回了转介（referral），导致登录失败'}
    reason: '^.*Unprocessed Continuation Reference'
    trouble:
      severity: warning
      unless: [unattributed]
      title: {en: 'the directory (LDAP) refers Nacos to other servers, so the login fails', zh: 'LDAP 返回了转介（referral），导致登录失败'}
      cause: {en: 'Active Directory does so when the search begins at the root of the domain.', zh: '从域的根开始搜索时，Active Directory 会返回转介。'}
      remedy: {en: 'Set nacos.core.auth.ldap.ignore.partial.result.exception=true (2.2.1 and later), or use port 3268 in nacos.core.auth.ldap.url.', zh: '设置 nacos.core.auth.ldap.ignore.partial.result.exception=true（2.2.1 及以后），或在 nacos.core.auth.ldap.url 中使用 3268 端口。'}
      see: https://github.com/alibaba/nacos/issues/9862
    source: {class: 'LdapAuthenticationManager', versions: '>=2.0.0'}
    samples:
      - line: 'javax.naming.PartialResultException: Unprocessed Continuation Reference(s); remaining name ''/'''
  - id: reasons-server.ldap-unreachable
    says: {en: 'the directory (LDAP) does not answer', zh: 'LDAP 服务没有响应'}
    reason: '^.*(?:javax\.naming\.CommunicationException: |LDAP response read timed out)'
    trouble:
      severity: warning
      unless: [application]
      title: {en: 'the directory (LDAP) does not answer', zh: 'LDAP 服务没有响应'}
      cause: {en: 'Nacos cannot reach the address in nacos.core.auth.ldap.url, so nobody can log in with LDAP.', zh: 'Nacos 无法访问 nacos.core.auth.ldap.url 中的地址，因此无法通过 LDAP 登录。'}
      remedy: {en: 'Try from the host of Nacos: nc -vz HOST 389 (636 for ldaps). nacos.core.auth.ldap.timeout is in milliseconds.', zh: '在 Nacos 所在主机测试 nc -vz HOST 389（ldaps 为 636）。nacos.core.auth.ldap.timeout 的单位为毫秒。'}
    source: {class: 'LdapAuthenticationManager', versions: '>=2.0.0'}
    samples:
      - line: 'javax.naming.CommunicationException: 10.0.0.9:389 [Root exception is a]'
      - line: 'javax.naming.NamingException: LDAP response read timed out, timeout used:5000ms.'
  - id: reasons-server.token-not-signed
    says: {en: 'this Java cannot sign login tokens, so nobody can log in', zh: '该 Java 无法签发登录令牌，因此无法登录'}
    reason: '^.*Invalid key: javax\.crypto\.spec\.SecretKeySpec'
    trouble:
      severity: critical
      unless: [application]
      title: {en: 'this Java cannot sign login tokens, so nobody can log in', zh: '该 Java 无法签发登录令牌，因此无法登录'}
      cause: {en: 'Username and password are right. Java does not find its library for encryption, which the start script looks for in JAVA_HOME, or this build of Java has no suitable one.', zh: '用户名和密码没有问题。Java 找不到加密库（启动脚本在 JAVA_HOME 下查找），或该 Java 发行版的加密库不兼容。'}
      remedy: {en: 'Check that JAVA_HOME names a JDK 8 with jre/lib/ext/sunjce_provider.jar. If it does, try the JDK of another maker. Then restart the node.', zh: '确认 JAVA_HOME 指向含有 jre/lib/ext/sunjce_provider.jar 的 JDK 8；若已如此，换用其他厂商的 JDK，然后重启节点。'}
      see: https://github.com/alibaba/nacos/issues/12096
    source: {class: 'NacosSignatureAlgorithm', versions: '>=2.2.1'}
    samples:
      - line: 'caused: Invalid key: javax.crypto.spec.SecretKeySpec@fa77;'
  - id: reasons-server.token-key-unset
    says: {en: 'the server has no key to sign login tokens with', zh: '服务端没有用于签发登录令牌的密钥'}
    reason: '^.*Please config `nacos\.core\.auth\.plugin\.nacos\.token\.secret\.key`'
    trouble:
      severity: critical
      title: {en: 'the server has no key to sign login tokens with', zh: '服务端没有用于签发登录令牌的密钥'}
      cause: {en: 'nacos.core.auth.plugin.nacos.token.secret.key is empty. Since 2.2.0.1 it has no default.', zh: 'nacos.core.auth.plugin.nacos.token.secret.key 为空。2.2.0.1 起不再有默认值。'}
      remedy: {en: 'Make a key: openssl rand -base64 32. Set it on all nodes (in containers NACOS_AUTH_TOKEN) and restart them.', zh: '用 openssl rand -base64 32 生成密钥，在所有节点上设置（容器中为 NACOS_AUTH_TOKEN）并重启。'}
    source: {class: 'JwtTokenManager', versions: '>=2.2.3'}
    samples:
      - line: 'errCode: 400, errMsg: Please config `nacos.core.auth.plugin.nacos.token.secret.key`, detail see the manual'
  - id: reasons-server.user-twice
    says: {en: 'the console sends the user name twice and does not change the password', zh: '控制台重复发送了用户名，密码未能修改'}
    reason: '^.*user (?<name>[\w.@-]{1,64}), ?(?P=name) not exist'
    trouble:
      severity: warning
      title: {en: 'the console sends the user name twice and does not change the password', zh: '控制台重复发送了用户名，密码未能修改'}
      cause: {en: 'This is a bug in the console of 1.4.3 and 2.0.4. The user {name} exists.', zh: '这是 1.4.3 和 2.0.4 控制台的缺陷，用户 {name} 是存在的。'}
      remedy: {en: 'Update to 1.4.4, or to the latest 2.x. Until then: curl -X PUT "http://HOST:8848/nacos/v1/auth/users?accessToken=***" -d "username={name}&newPassword=***"', zh: '升级到 1.4.4 或最新的 2.x。临时办法：curl -X PUT "http://HOST:8848/nacos/v1/auth/users?accessToken=***" -d "username={name}&newPassword=***"'}
      see: https://github.com/alibaba/nacos/issues/7750
    source: {class: 'UserController', versions: '1.4.3–2.0.4'}
    samples:
      - line: 'caused: user nacos,nacos not exist!;'
        fields: {name: 'nacos'}
  - id: reasons-server.first-password-set
    says: {en: 'the first password of Nacos was set already', zh: 'Nacos 的初始密码已设置过'}
    reason: '^.*have admin user cannot use it'
    trouble:
      severity: notice
      title: {en: 'the first password of Nacos was set already', zh: 'Nacos 的初始密码已设置过'}
      cause: {en: 'The password can be set only once, while there is no administrator.', zh: '只有在没有管理员时才能设置一次。'}
      remedy: {en: 'Log in with it.', zh: '使用该密码登录。'}
      last-resort: {risk: data, en: 'if it is lost, delete that user from the tables users and roles, restart the nodes and set a new one in the console.', zh: '若已遗忘，在 users 和 roles 表中删除该用户，重启节点后在控制台重新设置。'}
    source: {class: 'UserController', versions: '>=2.4.0'}
    samples:
      - line: '{"code":409,"message":"have admin user cannot use it"}'
  - id: reasons-server.console-no-server
    says: {en: 'the console gets no good answer from a server', zh: '控制台未能从服务端得到正常响应'}
    reason: '^.*No available server after \d{1,3} retries, last tried server: (?<peer>[^\s,"]{1,128})'
    trouble:
      severity: warning
      title: {en: 'the console gets no valid answer from the server {peer}', zh: '控制台未能从服务端 {peer} 得到正常响应'}
      cause: {en: 'The text after "last errMsg" is what the server said. If there is no such text, the server did not answer at all.', zh: '“last errMsg” 之后是服务端返回的内容；若没有，则服务端完全没有响应。'}
      remedy: {en: 'If the console runs separately, list the servers in its conf/cluster.conf. Give it the same nacos.core.auth.server.identity.key and .value as the servers have, and their context path in nacos.console.remote.server.context-path.', zh: '独立部署的控制台需在其 conf/cluster.conf 中列出服务端，并使用与服务端相同的 nacos.core.auth.server.identity.key 和 .value，以及用 nacos.console.remote.server.context-path 指定服务端的上下文路径。'}
      see: https://github.com/alibaba/nacos/issues/13950
    source: {class: 'ClientHttpProxy', versions: '>=3.0.0'}
    samples:
      - line: '{"code":30000,"message":"server error","data":"No available server after 3 retries, last tried server: 10.0.0.1:8848, last errMsg: a"}'
        fields: {peer: '10.0.0.1:8848'}
  - id: reasons-server.metadata-operation
    says: {en: 'raft did not take a change that was made in the console', zh: '控制台的操作未能通过 raft 提交'}
    reason: '^.*[Dd]o metadata operation failed[ ;]{0,4}$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'raft did not accept a change that was made in the console', zh: '控制台的操作未能通过 raft 提交'}
      cause: {en: 'Taking an instance offline or editing a service needs a leader in the raft groups naming_instance_metadata and naming_service_metadata.', zh: '下线实例或编辑服务需要 raft 组 naming_instance_metadata 和 naming_service_metadata 有 leader。'}
      remedy: {en: 'Check that most nodes run and reach each other at port 7848.', zh: '确认多数节点在运行，且彼此能访问 7848 端口。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/alibaba/nacos/issues/12666
    source: {class: 'NamingMetadataOperateService', versions: '>=2.0.0'}
    samples:
      - line: 'caused: errCode: 500, errMsg: do metadata operation failed ;'
  - id: reasons-server.service-not-empty
    says: {en: 'a service cannot be deleted while it has instances', zh: '服务下仍有实例，无法删除'}
    reason: '^.*(?:is not empty, can''t be delete|specified service has instances)'
    trouble:
      severity: notice
      title: {en: 'a service cannot be deleted while it has instances', zh: '服务下仍有实例，无法删除'}
      cause: {en: 'Ephemeral instances disappear when their application stops. Persistent ones stay until somebody deregisters them.', zh: '临时实例会随应用停止而消失，持久化实例需手动注销。'}
      remedy: {en: 'Stop the applications. For a persistent instance run: curl -X DELETE "http://HOST:8848/nacos/v1/ns/instance?serviceName=NAME&ip=IP&port=PORT&ephemeral=false"', zh: '停止相关应用。持久化实例执行：curl -X DELETE "http://HOST:8848/nacos/v1/ns/instance?serviceName=NAME&ip=IP&port=PORT&ephemeral=false"'}
      see: https://github.com/alibaba/nacos/issues/6699
    source: {class: 'ServiceOperatorV2Impl', versions: 'all'}
    samples:
      - line: 'caused: Service DEFAULT_GROUP@@orders is not empty, can''t be delete. Please unregister instance first;'
      - line: 'caused: specified service has instances, serviceName : DEFAULT_GROUP@@orders;'
  - id: reasons-server.metadata-too-long
    says: {en: 'Nacos refuses the instance because its metadata is too long', zh: '实例的元数据过长，被 Nacos 拒绝'}
    reason: '^.*[Pp]aram ''[Mm]etadata'' is illegal'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses the instance because its metadata is too long', zh: '实例的元数据过长，被 Nacos 拒绝'}
      cause: {en: 'Since 2.3 servers limit all keys and values together, by default to 1024 characters. Dubbo interfaces with many methods often exceed that.', zh: '2.3 起服务端限制所有 key 和 value 的总长度，默认 1024 个字符。方法较多的 Dubbo 接口经常超限。'}
      remedy: {en: 'Shorten the metadata (1024 characters in total by default). Or raise the limit on all servers with the variable NACOS_NAMING_SERVICE_METADATA_LENGTH (2.4.1 and later).', zh: '缩短元数据（默认总长 1024 个字符），或在所有服务端用环境变量 NACOS_NAMING_SERVICE_METADATA_LENGTH 调大上限（2.4.1 及以上）。'}
      last-resort: {risk: security, en: 'set nacos.core.param.check.enabled=false on all servers, which turns off all parameter checks.', zh: '在所有服务端设置 nacos.core.param.check.enabled=false，这会关闭全部参数校验。'}
      see: https://github.com/alibaba/nacos/issues/12466
    source: {class: 'DefaultParamChecker', versions: '>=2.3.0'}
    samples:
      - line: 'code:400 msg: param ''metadata'' is illegal'
      - line: 'Param ''Metadata'' is illegal, the param length should not exceed 1024.'
  - id: reasons-server.parameter-too-long
    says: {en: 'a parameter is too long', zh: '参数过长'}
    reason: '^.*Param ''(?<name>[\w/]{1,40}+)'' is illegal, the param length'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses the parameter {name}: it is too long', zh: '参数 {name} 过长，被 Nacos 拒绝'}
      cause: {en: 'Since 2.3 servers check the length of names.', zh: '2.3 起服务端会校验名称长度。'}
      remedy: {en: 'Shorten it to the length at the end of the line.', zh: '缩短到该行末尾给出的长度以内。'}
      last-resort: {risk: security, en: 'set nacos.core.param.check.enabled=false on all servers, which turns off all parameter checks.', zh: '在所有服务端设置 nacos.core.param.check.enabled=false，这会关闭全部参数校验。'}
    source: {class: 'DefaultParamChecker', versions: '>=2.3.0'}
    samples:
      - line: 'Param ''namespaceId/tenant'' is illegal, the param length should not exceed 64.'
        fields: {name: 'namespaceId/tenant'}
  - id: reasons-server.parameter-range
    says: {en: 'a parameter is out of range', zh: '参数超出范围'}
    reason: '^.*Param ''(?<name>[\w/]{1,40}+)'' is illegal, the value should be'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses the parameter {name}: its value is out of range', zh: '参数 {name} 的值超出范围，被 Nacos 拒绝'}
      cause: {en: 'The client sent a value outside the range that the line names, for example the port -1.', zh: '客户端发送的值不在该行给出的范围内，例如端口为 -1。'}
      remedy: {en: 'Set {name} in the client to a value in the range that the line names.', zh: '在客户端把 {name} 设为该行给出范围内的值。'}
    source: {class: 'DefaultParamChecker', versions: '>=2.3.0'}
    samples:
      - line: 'Param ''port'' is illegal, the value should be between 0 and 65535.'
        fields: {name: 'port'}
  - id: reasons-server.parameter-refused
    says: {en: 'a parameter has characters that are not allowed', zh: '参数含有不允许的字符'}
    reason: '^.*Param ''(?<name>[\w/]{1,40}+)'' is illegal, illegal char'
    trouble:
      severity: warning
      title: {en: 'Nacos refuses the parameter {name}: it has characters that are not allowed', zh: '参数 {name} 含有不允许的字符，被 Nacos 拒绝'}
      cause: {en: 'Since 2.3 servers check names. Chinese characters and spaces are never allowed; groups, dataIds and clusters allow letters, digits, - and _. Groups and dataIds also allow . and :', zh: '2.3 起服务端会检查名称。不允许中文和空格；group、dataId 和 cluster 只能包含字母、数字、- 和 _，前两者还可以包含 . 和 :。'}
      remedy: {en: 'Look for spaces, Chinese characters or an unfilled placeholder in the value, and rename it.', zh: '检查该值是否含空格、中文或未替换的占位符，并改名。'}
      last-resort: {risk: security, en: 'set nacos.core.param.check.enabled=false on all servers, which turns off all parameter checks.', zh: '在所有服务端设置 nacos.core.param.check.enabled=false，这会关闭全部参数校验。'}
    source: {class: 'DefaultParamChecker', versions: '>=2.3.0'}
    samples:
      - line: 'errMsg: Param ''serviceName'' is illegal, illegal characters should not appear in the param.'
        fields: {name: 'serviceName'}
    refuses:
      - 'java.lang.IllegalArgumentException: Param ''serviceName'' is illegal, serviceName is blank'
  - id: reasons-server.parameter-missing
    says: {en: 'a request lacks a parameter', zh: '请求缺少一个参数'}
    reason: '^.*[Rr]equired (?:request |String |Integer |Boolean )?parameter ''(?<name>[\w.]{1,64})'' .{0,80}?(?:is not present|is missing)'
    trouble:
      severity: warning
      title: {en: 'a request lacks the parameter {name}', zh: '请求缺少参数 {name}'}
      cause: {en: 'The caller did not send it, or sent it as JSON to a server that reads only URL parameters and form fields, as Nacos does.', zh: '调用方没有发送该参数，或以 JSON 形式发送。Nacos 从 URL 或表单字段读取参数。'}
      remedy: {en: 'Send it in the URL or as a form: @RequestParam does not read JSON. On a Nacos server that is e.g. curl -X POST "http://HOST:8848/nacos/v1/cs/configs" -d "dataId=…&group=…&content=…". In 3.x some names changed: group is groupName, tenant is namespaceId. A configuration of more than 2 MB arrives without any parameter: set server.tomcat.max-http-form-post-size=10MB, or split it.', zh: '把参数放在 URL 或表单中，@RequestParam 不读取 JSON。在 Nacos 服务端，例如 curl -X POST "http://HOST:8848/nacos/v1/cs/configs" -d "dataId=…&group=…&content=…"。3.x 中部分参数改名：group 为 groupName，tenant 为 namespaceId。超过 2 MB 的配置到达时会丢失所有参数：设置 server.tomcat.max-http-form-post-size=10MB，或拆分配置。'}
    source: {class: 'Spring MVC, ConfigForm', versions: 'all'}
    samples:
      - line: 'caused: Required String parameter ''dataId'' is not present;'
        fields: {name: 'dataId'}
      - line: 'Required request parameter ''serviceName'' for method parameter type String is not present'
        fields: {name: 'serviceName'}
      - line: 'Required parameter ''groupName'' type String is not present'
        fields: {name: 'groupName'}
      - line: 'Required Integer parameter ''port'' is not present'
        fields: {name: 'port'}
      - line: 'Required Boolean parameter ''healthy'' is not present'
        fields: {name: 'healthy'}
      - line: 'required parameter ''namespaceName'' is missing'
        fields: {name: 'namespaceName'}
  - id: reasons-server.upload-too-large
    says: {en: 'a file that was uploaded is larger than allowed', zh: '上传的文件超过允许的大小'}
    reason: '^.*(?:Maximum upload size exceeded|exceeds its maximum permitted size of|exceeds the configured maximum \(\d)'
    trouble:
      severity: warning
      title: {en: 'a file that was uploaded is larger than allowed', zh: '上传的文件超过允许的大小'}
      cause: {en: 'Unless set otherwise a file may have 1 MB and a request 10 MB. In Nacos that stops the import of many configurations.', zh: '默认单个文件最大 1 MB，单次请求最大 10 MB。在 Nacos 中，导入大量配置时会超过该限制。'}
      remedy: {en: 'Set spring.servlet.multipart.max-file-size=100MB and spring.servlet.multipart.max-request-size=100MB in conf/application.properties and restart. Or export and import in parts.', zh: '在 conf/application.properties 中设置 spring.servlet.multipart.max-file-size=100MB 和 spring.servlet.multipart.max-request-size=100MB 后重启，或分批导出导入。'}
      see: https://github.com/alibaba/nacos/issues/15164
    source: {class: 'Tomcat, Spring MVC', versions: 'all'}
    samples:
      - line: 'caused: Maximum upload size exceeded;'
      - line: 'The field file exceeds its maximum permitted size of 1048576 bytes.'
      - line: 'the request was rejected because its size (50911864) exceeds the configured maximum (10485760)'
  - id: reasons-server.import-file
    says: {en: 'Nacos could not import the file', zh: 'Nacos 无法导入该文件'}
    reason: '^.*(?:Imported metadata is invalid|导入的元数据(?:文件)?非法|The imported metadata file is illegal|Imported file data is empty|No (?:valid data|legitimate (?:data|configuration)) was read|未读取到合法数据|导入的文件数据为空)'
    trouble:
      severity: warning
      title: {en: 'Nacos could not import the file', zh: 'Nacos 无法导入该文件'}
      cause: {en: '3.x takes only exports with the hidden file .metadata.yml. A zip that was packed again often lacks it or has a folder around the groups. The console shows this for errors of the server, too.', zh: '3.x 只接受带隐藏文件 .metadata.yml 的导出包。重新打包的 zip 常缺少它，或多了一层目录。服务端出错时控制台也会这样提示。'}
      remedy: {en: 'From 2.x export with the button for the new version (新版导出). To pack again, run inside the folder: zip -r ../configs.zip . If an unchanged export fails, read logs/nacos.log; upgrade 2.3.0, which has a bug here in clusters with the embedded database.', zh: '从 2.x 导出时选择“新版导出”。若需重新打包，在目录内执行：zip -r ../configs.zip . 若原样导入仍失败，查看 logs/nacos.log；2.3.0 的内嵌数据库集群在此处有缺陷，请升级。'}
      unless: [application]
    source: {class: 'ConfigController', versions: 'all'}
    samples:
      - line: 'The imported metadata file is illegal'
      - line: '导入的元数据文件非法'
      - line: 'Imported file data is empty'
      - line: '{"code":100002,"message":"Imported metadata is invalid"}'
      - line: '{"code":100002,"message":"导入的元数据非法"}'
      - line: '{"code":100003,"message":"No valid data was read"}'
      - line: '{"code":100003,"message":"未读取到合法数据"}'
      - line: '{"code":100005,"message":"导入的文件数据为空"}'
      - line: 'No legitimate data was read'
      - line: 'No legitimate configuration was read'
  - id: reasons-server.content-too-large
    says: {en: 'a configuration is larger than Nacos allows', zh: '配置超过 Nacos 允许的大小'}
    reason: '^.*invalid content, over (?<name>\d{1,12})'
    trouble:
      severity: warning
      title: {en: 'a configuration is larger than {name} bytes, so Nacos refuses it', zh: '配置超过 {name} 字节，被 Nacos 拒绝'}
      cause: {en: 'That is the limit for a single configuration, 10 MB unless set otherwise.', zh: '这是单个配置的上限，默认 10 MB。'}
      remedy: {en: 'Split it. Keep large data in files or a database, since each client fetches the whole text at each change. maxContent in conf/application.properties raises the limit.', zh: '拆分配置。大块数据应放在文件或数据库中，因为每次变更客户端都会拉取全部内容。可用 conf/application.properties 中的 maxContent 调高上限。'}
    source: {class: 'ParamUtils', versions: 'all'}
    samples:
      - line: 'errMsg: invalid content, over 10485760'
        fields: {name: '10485760'}
  - id: reasons-server.gray-too-many
    says: {en: 'a configuration has too many gray (beta) releases', zh: '配置的灰度版本过多'}
    reason: '^.*(?:gray config version is over max count|config gray version version over max count)'
    trouble:
      severity: warning
      title: {en: 'a configuration has too many gray (beta) releases', zh: '配置的灰度版本过多'}
      cause: {en: 'Unless set otherwise, ten can be open at a time.', zh: '默认最多同时存在 10 个灰度版本。'}
      remedy: {en: 'In the console, stop the releases that you no longer need. nacos.config.gray.version.max.count raises the limit.', zh: '在控制台结束不再需要的灰度发布。可用 nacos.config.gray.version.max.count 调高上限。'}
    source: {class: 'ConfigOperationService', versions: '>=2.5.0'}
    samples:
      - line: 'errMsg: gray config version is over max count :10'
      - line: '{"code":20010,"message":"config gray version version over max count"}'
  - id: reasons-server.changed-meanwhile
    says: {en: 'somebody else changed the configuration in the meantime', zh: '配置已被他人修改'}
    reason: '^.*(?:Cas publish (?:\w{1,8} (?:config )?)?fail, server md5 may have changed|Cas publish fail)'
    trouble:
      severity: notice
      title: {en: 'the configuration was not published, because its stored md5 is not the expected one', zh: '配置未发布：存储的 md5 与预期不一致'}
      cause: {en: 'Somebody else has changed it in the meantime, and that change must not be lost.', zh: '配置已被他人修改，Nacos 不会覆盖该修改。'}
      remedy: {en: 'Load the configuration again, put your change into it and publish it. If it fails every time, check that the datasource plugin fits this version of Nacos, and that nobody edited config_info by hand.', zh: '重新加载配置，合并修改后再发布。若每次都失败，请确认数据源插件与当前 Nacos 版本匹配，且没有人手工改过 config_info。'}
    source: {class: 'ConfigOperationService', versions: '>=2.0.0'}
    samples:
      - line: 'Cas publish fail'
      - line: 'errMsg: Cas publish fail, server md5 may have changed.'
      - line: 'Cas publish gray config fail, server md5 may have changed.'
  - id: reasons-server.configuration-unknown
    says: {en: 'Nacos has no configuration with this dataId, group and namespace', zh: 'Nacos 中没有该 dataId、group 和 namespace 的配置'}
    reason: '^.*[Cc]onfig data not exist'
    trouble:
      severity: warning
      follows: [reasons-about-clients.go-config-missing]
      title: {en: 'Nacos has no configuration with this dataId, group and namespace', zh: 'Nacos 中没有该 dataId、group 和 namespace 的配置'}
      cause: {en: 'One of the three differs from the console. A namespace is named by its id. On Windows, Nacos before 2.3.0 cannot read a dataId with a colon (Dubbo creates such dataIds).', zh: '三者之一与控制台中的不一致。命名空间要填 ID。在 Windows 上，2.3.0 以前的 Nacos 无法读取含冒号的 dataId（Dubbo 会写入这种配置）。'}
      remedy: {en: 'Compare all three with the console. Use the id of the namespace, not its name; extensions such as .yaml are part of the dataId. If all three match, ask each node directly and read its logs/config-dump.log. On Windows, a dataId with a colon needs Nacos 2.3.0 or later.', zh: '在控制台核对这三项。命名空间要用 ID 而不是名称；.yaml 等后缀是 dataId 的一部分。若都一致，逐个节点直接查询并查看其 logs/config-dump.log。Windows 上含冒号的 dataId 需要 Nacos 2.3.0 及以上。'}
    source: {class: 'ConfigServletInner', versions: 'all'}
    samples:
      - line: '{"code":20004,"message":"resource not found","data":"config data not exist"}'
  - id: reasons-server.service-unknown
    says: {en: 'Nacos has no such service', zh: 'Nacos 中没有该服务'}
    reason: '^.*(?:service not found, namespace: \S{1,128}, service(?:Name)?: |specified service not exist, serviceName : |service (?=[\w.-]{1,128}+@@\S{1,300} (?:is )?not found!))(?<name>[^\s;]{1,300}+)'
    trouble:
      severity: warning
      title: {en: 'Nacos has no service {name}', zh: 'Nacos 中没有服务 {name}'}
      cause: {en: 'Nothing is registered under that name in this group and namespace. In 2.0 and later a service without instances is deleted after about a minute.', zh: '该分组和命名空间下没有以此名称注册的实例。2.0 起没有实例的服务约一分钟后会被删除。'}
      remedy: {en: 'Look for it in the console in all namespaces. A caller of the API names the namespace by its id and the group in groupName.', zh: '在控制台的各个命名空间中查找。调用接口时，命名空间填 ID，分组用 groupName 指定。'}
    source: {class: 'ServiceOperatorV2Impl', versions: 'all'}
    samples:
      - line: 'errMsg: service not found, namespace: public, serviceName: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'service not found, namespace: public, service: DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'specified service not exist, serviceName : DEFAULT_GROUP@@orders'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'caused: service DEFAULT_GROUP@@orders not found!;'
        fields: {name: 'DEFAULT_GROUP@@orders'}
      - line: 'errMsg: service DEFAULT_GROUP@@orders is not found!'
        fields: {name: 'DEFAULT_GROUP@@orders'}
  - id: reasons-server.not-ready
    says: {en: 'a server says that it is not ready', zh: '服务端报告自身未就绪'}
    reason: '^.* not in readiness'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a server says that it is not ready', zh: '服务端报告自身未就绪'}
      cause: {en: 'Config is not ready while the database does not answer. Naming is not ready while its data are not loaded or a raft group has no leader.', zh: '数据库没有响应时 Config 未就绪；数据未加载完成或 raft 组没有 leader 时 Naming 未就绪。'}
      remedy: {en: 'A start takes up to a minute or two. After that look into logs/config-fatal.log or logs/alipay-jraft.log of that server.', zh: '启动通常需要一两分钟。之后仍未就绪时，查看该服务端的 logs/config-fatal.log 或 logs/alipay-jraft.log。'}
    source: {class: 'HealthController', versions: 'all'}
    samples:
      - line: 'Config and Naming are not in readiness'
      - line: 'Naming is not in readiness'
  - id: reasons-server.request-method
    says: {en: 'a request used a method that the server does not take there', zh: '请求方法不被该路径支持'}
    reason: '^.*Request method ''(?<name>[A-Z]{3,8})'' (?:is )?not supported'
    trouble:
      severity: notice
      title: {en: 'a request used {name} where the server wants another method', zh: '请求方法 {name} 不被该路径支持'}
      cause: {en: 'A browser always sends GET, and some paths of Nacos accept only POST, PUT or DELETE. A path from another version causes the same error.', zh: '浏览器只发送 GET，而 Nacos 的部分接口只接受 POST、PUT 或 DELETE。路径属于其他版本时也会这样。'}
      remedy: {en: 'Compare method and path with the API of the installed version, e.g. curl -X POST "http://HOST:8848/nacos/v1/auth/login" -d "username=…&password=***". In your own application compare the method with the mapping of the controller.', zh: '对照所装版本的接口文档检查方法和路径，例如 curl -X POST "http://HOST:8848/nacos/v1/auth/login" -d "username=…&password=***"。自己的应用：将请求方法与 Controller 的映射对比。'}
    source: {class: 'Spring MVC', versions: 'all'}
    samples:
      - line: 'org.springframework.web.HttpRequestMethodNotSupportedException: Request method ''GET'' not supported'
        fields: {name: 'GET'}
      - line: 'Request method ''PUT'' is not supported'
        fields: {name: 'PUT'}
  - id: reasons-server.mcp-exists
    says: {en: 'there is an MCP server of that name already', zh: '同名 MCP 服务已存在'}
    reason: '^.*(?:[Mm]cp server `(?<name>[^`]{1,128}+)` has existed)'
    trouble:
      severity: notice
      title: {en: 'the MCP server {name} already exists', zh: 'MCP 服务 {name} 已存在'}
      cause: {en: 'Names of MCP servers are unique in a namespace.', zh: '同一命名空间中 MCP 服务的名称不能重复。'}
      remedy: {en: 'Edit the existing server and give it a new version, or choose another name.', zh: '编辑已有服务并发布新版本，或换一个名称。'}
    source: {class: 'McpServerOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'errMsg: mcp server `weather` has existed, please update it rather than create.'
        fields: {name: 'weather'}
  - id: reasons-server.mcp-version-unknown
    says: {en: 'Nacos has the MCP server, but not in that version', zh: 'Nacos 中有该 MCP 服务，但没有该版本'}
    reason: '^.*[Mm]cp server `(?<name>[^`]{1,128})` for version `(?<key>[^`]{1,64})` not found'
    trouble:
      severity: warning
      title: {en: 'Nacos has the MCP server {name}, but not its version {key}', zh: 'Nacos 中有 MCP 服务 {name}，但没有版本 {key}'}
      cause: {en: 'A client asks for its version before it publishes it. Some clients stop at this answer.', zh: '客户端发布版本前会先查询该版本，部分客户端收到此响应后不再继续。'}
      remedy: {en: 'If the version appears in the console afterwards, do nothing. Otherwise create version {key} there, or set the application to a version that exists. Then update its MCP library and Nacos SDK.', zh: '若随后控制台中出现了该版本，无需处理。否则在控制台创建版本 {key}，或让应用使用已有版本，然后升级其 MCP 库和 Nacos SDK。'}
    source: {class: 'McpServerOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'mcp server `weather` for version `1.0.1` not found'
        fields: {name: 'weather', key: '1.0.1'}
  - id: reasons-server.mcp-unknown
    says: {en: 'Nacos has no such MCP server', zh: 'Nacos 中没有该 MCP 服务'}
    reason: '^.*(?:(?:MCP|[Mm]cp) server (?:`|\[ID: )(?<name>[^`\]]{1,128}+)[`\]] not found)'
    trouble:
      severity: warning
      title: {en: 'Nacos has no MCP server {name}', zh: 'Nacos 中没有 MCP 服务 {name}'}
      cause: {en: 'It was not created, is in another namespace, or has no such version.', zh: '该服务未创建、位于其他命名空间，或没有该版本。'}
      remedy: {en: 'Look it up in the console, in the namespace that the application uses. Create it there before applications register their addresses.', zh: '在控制台中应用所用的命名空间下查找。应先创建服务，再由应用注册地址。'}
    source: {class: 'McpServerOperationService', versions: '>=3.0.0'}
    samples:
      - line: 'errMsg: MCP server `weather` not found in namespaceId: `public`'
        fields: {name: 'weather'}
      - line: 'Mcp server [ID: 4f2a] not found in namespace [public]. Response: a'
        fields: {name: '4f2a'}
  - id: reasons-server.mcp-import
    says: {en: 'the console could not read the tools of an MCP server', zh: '控制台无法读取 MCP 服务的工具列表'}
    reason: '^.*Failed to import tools from MCP server'
    trouble:
      severity: warning
      title: {en: 'the console could not read the tools of an MCP server', zh: '控制台无法读取 MCP 服务的工具列表'}
      cause: {en: 'Nacos itself connects to the MCP server for that. It did not answer within 10 seconds, wants a token, or does not speak SSE.', zh: 'Nacos 会直接连接 MCP 服务。它在 10 秒内没有响应、需要令牌，或不支持 SSE。'}
      remedy: {en: 'Try from the host of the console: curl -N http://HOST:PORT/sse. Or import the tools from an OpenAPI file.', zh: '在控制台所在主机测试 curl -N http://HOST:PORT/sse，或从 OpenAPI 文件导入工具。'}
    source: {class: 'ConsoleMcpController', versions: '>=3.1.0'}
    samples:
      - line: 'com.alibaba.nacos.api.exception.NacosException: Failed to import tools from MCP server'
  - id: reasons-server.executor-idle
    says: {en: 'a node refuses requests over gRPC: their queue is full, though no thread works', zh: '节点的 gRPC 队列已满而拒绝请求，但没有线程在工作'}
    reason: '^.*(?<!shaded\.)io\.grpc\.internal\.SerializingExecutor@\w{1,16} rejected from \S{1,100}\[Running, pool size = \d{1,6}, active threads = 0,'
    trouble:
      severity: critical
      title: {en: '{node} refuses requests over gRPC: their queue is full, though no thread works', zh: '{node} 的 gRPC 队列已满而拒绝请求，但没有线程在工作'}
      cause: {en: 'The threads have stopped taking requests from the queue, or very many requests came in one instant.', zh: '线程不再从队列中取请求，或同一瞬间涌入了大量请求。'}
      remedy: {en: 'Compare "completed tasks" in two such lines some seconds apart. If it stays the same, the pool is stuck and a longer queue does not help: save "jstack PID", restart the node, and update Java and Nacos to their latest patch releases. If it grows, it was a burst: add -Dremote.executor.queue.size=65536 to JAVA_OPT.', zh: '比较相隔几秒的两行中的 completed tasks。若不变，说明线程池已卡住，加大队列无济于事：先保存 jstack PID 的输出，再重启节点，并把 Java 和 Nacos 升级到最新补丁版本。若在增长，则是突发流量：在 JAVA_OPT 中加入 -Dremote.executor.queue.size=65536。'}
      unless: [unattributed]
    source: {class: 'GlobalExecutor', versions: '>=2.0.0'}
    samples:
      - line: 'java.util.concurrent.RejectedExecutionException: Task io.grpc.internal.SerializingExecutor@1a2b rejected from java.util.concurrent.ThreadPoolExecutor@3c4d[Running, pool size = 128, active threads = 0, queued tasks = 16384, completed tasks = 42]'
  - id: reasons-server.executor-full
    says: {en: 'a node refuses requests over gRPC: their queue is full', zh: '节点的 gRPC 线程池队列已满，拒绝请求'}
    reason: '^.*(?<!shaded\.)io\.grpc\.internal\.SerializingExecutor@\w{1,16} rejected from \S{1,100}\[Running, pool size = \d{1,6}'
    trouble:
      severity: critical
      title: {en: '{node} refuses requests over gRPC: their queue is full', zh: '{node} 的 gRPC 线程池队列已满，拒绝请求'}
      cause: {en: 'Very many connections sent something at the same moment, or all threads wait for something slow. The refused requests also use up memory outside the heap.', zh: '大量连接同时发送请求，或所有线程都在等待缓慢的操作。被拒绝的请求还会占用堆外内存。'}
      remedy: {en: 'If "active threads" equals "pool size", see in "jstack PID" what the threads nacos-grpc-executor wait for, such as the database or raft. If it is far lower, it was a burst: start all nodes with -Dremote.executor.queue.size=65536 in JAVA_OPT, more than the number of connections. 3.1 and later spread the checks between nodes over time.', zh: '若 active threads 等于 pool size，用 jstack PID 查看 nacos-grpc-executor 线程在等待什么（如数据库或 raft）。若远小于它，则是突发流量：在所有节点的 JAVA_OPT 中加入 -Dremote.executor.queue.size=65536，其值应大于连接数。3.1 及以后版本会把节点间的校验分散执行。'}
      unless: [unattributed]
      see: https://github.com/alibaba/nacos/issues/12792
    source: {class: 'GlobalExecutor', versions: '>=2.0.0'}
    samples:
      - line: 'java.util.concurrent.RejectedExecutionException: Task io.grpc.internal.SerializingExecutor@1a2b rejected from java.util.concurrent.ThreadPoolExecutor@3c4d[Running, pool size = 256, active threads = 1, queued tasks = 16384, completed tasks = 42]'
  - id: reasons-server.executor-stopped
    says: {en: 'a task came after its threads had ended', zh: '任务提交时线程池已关闭'}
    reason: '^.*RejectedExecutionException: .{1,400}?\[(?:Shutting down|Terminated), pool size'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'a task was submitted after its thread pool had stopped', zh: '任务提交时线程池已关闭'}
      cause: {en: 'The program was stopping. In an application the Nacos client may also have been closed and created again.', zh: '程序正在停止；在应用中也可能是 Nacos 客户端被关闭后重建。'}
      remedy: {en: 'There is nothing to do if the program was stopped at that time. Otherwise look above for what closed it.', zh: '若当时正在停止程序则无需处理，否则查看上方是什么关闭了它。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.util.concurrent.RejectedExecutionException: Task a@1 rejected from java.util.concurrent.ThreadPoolExecutor@2[Terminated, pool size = 0, active threads = 0]'
      - line: 'java.util.concurrent.RejectedExecutionException: Task a@1 rejected from java.util.concurrent.ScheduledThreadPoolExecutor@2[Shutting down, pool size = 1, active threads = 1]'
  - id: reasons-server.push-blocked
    says: {en: 'a client does not read what the server sends it', zh: '某个客户端没有读取服务端推送的数据'}
    reason: '^.*too much bytes on sending queue of this stream'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      title: {en: 'a client does not read what the server sends it', zh: '某个客户端没有读取服务端推送的数据'}
      cause: {en: 'The client is paused or overloaded, or a firewall lets packets through in only one direction. After some minutes the server closes the connection.', zh: '客户端停顿或过载，或防火墙只放行单向数据。几分钟后服务端会关闭该连接。'}
      remedy: {en: 'The id of the connection contains the client''s address. Check that host for long garbage collections and high CPU load.', zh: '连接 ID 中含有客户端地址。检查该客户端是否有长时间 GC 或 CPU 占满。'}
      see: https://github.com/alibaba/nacos/issues/11637
    source: {class: 'GrpcConnection', versions: '>=2.3.1'}
    samples:
      - line: 'com.alibaba.nacos.core.remote.grpc.ConnectionBusyException: too much bytes on sending queue of this stream.'
  - id: reasons-server.call-cancelled
    says: {en: 'the other end did not wait for the answer', zh: '对端未等待响应就取消了调用'}
    reason: '^.*(?:CANCELLED: (?:call already cancelled|client cancelled)|Http2Exception\$StreamException: (?:Stream closed before write|Received DATA frame for an unknown stream))'
    trouble:
      severity: notice
      unless: [starting, disturbed]
      title: {en: 'the other end did not wait for the answer', zh: '对端未等待响应就取消了调用'}
      cause: {en: 'A node or client gave up, was restarted or closed its connection. By itself that does no harm.', zh: '节点或客户端放弃等待、重启或关闭了连接，本身无害。'}
      remedy: {en: 'If it happens often, look for what made this node slow: garbage collection, disk or processor.', zh: '若频繁出现，检查本节点变慢的原因：GC、磁盘或 CPU。'}
    source: {class: 'gRPC', versions: 'all'}
    samples:
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: call already cancelled'
      - line: 'io.grpc.StatusRuntimeException: CANCELLED: client cancelled'
      - line: 'io.netty.handler.codec.http2.Http2Exception$StreamException: Stream closed before write could take place'
      - line: 'io.netty.handler.codec.http2.Http2Exception$StreamException: Received DATA frame for an unknown stream 13'
  - id: reasons-server.request-not-http
    says: {en: 'somebody spoke another protocol than HTTP to the web port', zh: '有程序向 HTTP 端口发送了非 HTTP 数据'}
    reason: '^.*Invalid character found in method name'
    trouble:
      severity: notice
      title: {en: 'the web port received a request that is not HTTP', zh: '有程序向 HTTP 端口发送了非 HTTP 数据'}
      cause: {en: 'A caller used https:// instead of http://, a gRPC client used the wrong port, or it was a scanner. The server is not affected.', zh: '把 http:// 写成了 https://、gRPC 客户端端口错误，或扫描程序。服务端不受影响。'}
      remedy: {en: 'If a client of yours fails at that time, correct its address. Otherwise there is nothing to do.', zh: '若同时有客户端报错，请修正其地址，否则无需处理。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid character found in method name [0x160x030x01]. HTTP method names must be tokens'
  - id: reasons-server.request-signs
    says: {en: 'a request has signs in its address that have to be encoded', zh: '请求地址中有未编码的字符'}
    reason: '^.*Invalid character found in the request target'
    trouble:
      severity: warning
      title: {en: 'a request has characters in its URL that have to be encoded', zh: '请求地址中有未编码的字符'}
      cause: {en: 'Tomcat refuses Chinese characters, spaces, brackets, braces and | in an address. The caller is at fault, not Nacos.', zh: 'Tomcat 不接受地址中的中文、空格、方括号、花括号和竖线。问题在调用方，而不是 Nacos。'}
      remedy: {en: 'Encode the parameters in the caller, e.g. with curl -G --data-urlencode "metadata=…". If that cannot be done, list the characters in server.tomcat.relaxed-query-chars on the server.', zh: '在调用方对参数进行 URL 编码，例如 curl -G --data-urlencode "metadata=…"。若无法修改调用方，可在服务端用 server.tomcat.relaxed-query-chars 列出这些字符。'}
      see: https://github.com/alibaba/nacos/issues/3673
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid character found in the request target [/nacos/v1/ns/instance?metadata={}]. The valid characters are defined in RFC 7230 and RFC 3986'
  - id: reasons-server.request-address
    says: {en: 'a request has an address that the server does not accept, often with //', zh: '请求地址不被接受，常因含有 //'}
    reason: '^.*The request was rejected because the URL (?:contained a potentially malicious String|was not normalized)'
    trouble:
      severity: warning
      title: {en: 'a request has an address that the server does not accept, often with //', zh: '请求地址不被接受，常因含有 //'}
      cause: {en: 'The address of the server ends in / and a path is added to it. Scanners send such requests, too.', zh: '服务端地址以 / 结尾，又拼接了路径；扫描程序也会发送此类请求。'}
      remedy: {en: 'Remove the / at the end of the server address and of the context path in the client or proxy that calls.', zh: '去掉客户端或代理中服务端地址和上下文路径末尾的 /。'}
    source: {class: 'Spring Security', versions: 'all'}
    samples:
      - line: 'org.springframework.security.web.firewall.RequestRejectedException: The request was rejected because the URL contained a potentially malicious String "//"'
      - line: 'RequestRejectedException: The request was rejected because the URL was not normalized.'
  - id: reasons-server.caller-gone
    says: {en: 'the caller closed its connection before the answer was there', zh: '调用方在收到响应前关闭了连接'}
    reason: '^.*(?:ClientAbortException|Cannot call sendError\(\) after the response has been committed)'
    trouble:
      severity: notice
      title: {en: 'the caller closed its connection before the answer was ready', zh: '调用方在收到响应前关闭了连接'}
      cause: {en: 'It was restarted or did not want to wait any longer. If the application works, single lines do no harm.', zh: '调用方重启或等待超时。若应用运行正常，偶尔出现无害。'}
      remedy: {en: 'If there are many, the server answers too slowly: check its garbage collection and its database.', zh: '若大量出现，说明服务端响应过慢，检查其 GC 和数据库。'}
    source: {class: 'Tomcat', versions: 'all'}
    samples:
      - line: 'org.apache.catalina.connector.ClientAbortException: java.io.IOException: Broken pipe'
      - line: 'java.lang.IllegalStateException: Cannot call sendError() after the response has been committed'
  - id: reasons-server.properties-backslash
    says: {en: 'a properties file has a \u that does not belong there', zh: 'properties 文件中有多余的 \u'}
    reason: '^.*Malformed \\uxxxx encoding'
    trouble:
      severity: critical
      title: {en: 'a properties file has a \u that does not belong there', zh: 'properties 文件中有多余的 \u'}
      cause: {en: 'In such files a backslash has a meaning: C:\users or a password with \u cannot be read.', zh: '在 properties 文件中反斜杠是转义符，C:\users 这样的路径或含 \u 的密码无法解析。'}
      remedy: {en: 'Write / in paths, and \\ for a backslash in a password. On a server look in conf/application.properties.', zh: '路径使用 /，密码中的反斜杠写成 \\。服务端请检查 conf/application.properties。'}
    source: {class: 'JVM', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Malformed \uxxxx encoding.'
  - id: reasons-server.tls-files
    says: {en: 'encryption (TLS) is on, but its certificates are not set', zh: '已开启 TLS，但没有配置证书'}
    reason: '^.*(?:certChainFile or certPrivateKey must be not null|trustCollectionCertFile must be not null)'
    trouble:
      severity: critical
      title: {en: 'encryption (TLS) is on, but its certificates are not set', zh: '已开启 TLS，但没有配置证书'}
      cause: {en: 'Server and clients need the paths of their files.', zh: '服务端和客户端都需要配置证书文件路径。'}
      remedy: {en: 'On servers set nacos.remote.server.rpc.tls.certChainFile and .certPrivateKey, in clients nacos.remote.client.rpc.tls.trustCollectionChainPath.', zh: '服务端设置 nacos.remote.server.rpc.tls.certChainFile 和 .certPrivateKey，客户端设置 nacos.remote.client.rpc.tls.trustCollectionChainPath。'}
      last-resort: {risk: security, en: 'switch TLS off on both sides; all traffic is then readable.', zh: '在两端关闭 TLS，此后流量均为明文。'}
    source: {class: 'DefaultTlsContextBuilder, GrpcClient', versions: '>=2.2.1'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Server certChainFile or certPrivateKey must be not null'
      - line: 'java.lang.IllegalArgumentException: trustCollectionCertFile must be not null'
  - id: reasons-server.selector-rebuilt
    says: {en: 'the network code of Java woke up again and again without work', zh: 'Java 网络层被反复空唤醒'}
    reason: '^.*Selector\.select\(\) returned prematurely \d{1,9} times'
    trouble:
      severity: warning
      title: {en: 'the network code of Java woke up again and again without work', zh: 'Java 网络层被反复空唤醒'}
      cause: {en: 'One such line is harmless: Netty recovers by itself. On Windows it is often the first sign of a Java bug that uses all CPUs a few hours after the start.', zh: '单独一行无害，Netty 会自行处理。在 Windows 上它常是 Java 缺陷的开始，启动数小时后会占满 CPU。'}
      remedy: {en: 'Check the CPU of the process. If it is at 100 %, restart the process now, and then use another build of Java, or run Nacos on Linux.', zh: '查看该进程的 CPU。若已占满，立即重启，然后更换 Java 版本或在 Linux 上运行 Nacos。'}
      see: https://github.com/alibaba/nacos/issues/6602
    source: {class: 'NioEventLoop', versions: 'all'}
    samples:
      - line: 'Selector.select() returned prematurely 512 times in a row; rebuilding Selector io.netty.channel.nio.SelectedSelectionKeySetSelector@1a2b.'
  - id: reasons-server.import-unrecognised
    says: {en: 'the import left out some files', zh: '导入时跳过了部分文件'}
    reason: '^.*(?:未识别的条目|Unrecognized entries)\D{0,12}[1-9]'
    trouble:
      severity: warning
      title: {en: 'the import left out some files', zh: '导入时跳过了部分文件'}
      cause: {en: 'They are not at GROUP/DATAID in the zip, or .metadata.yml does not list them.', zh: '它们在 zip 中的路径不是 GROUP/DATAID，或 .metadata.yml 中没有列出。'}
      remedy: {en: 'If only __MACOSX or .DS_Store were left out, all is well. Otherwise import the unchanged export, or put each file into the folder of its group and list it in .metadata.yml.', zh: '若跳过的只是 __MACOSX 或 .DS_Store，则没有问题。否则请导入未经修改的导出包，或把各文件放入所属分组的目录并写入 .metadata.yml。'}
    source: {class: 'console', versions: 'all'}
    samples:
      - line: '未识别的条目: 2'
      - line: 'Unrecognized entries: 2'
    refuses:
      - 'Unrecognized entries: 0'
