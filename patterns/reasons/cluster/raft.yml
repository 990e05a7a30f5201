# Raft elections, leaders and refused requests.
patterns:
  - id: reasons-about-clients.config-leader
    before: [reasons-about-clients.raft-leader-node]
    says: {en: 'the embedded database of the cluster has no leader (raft group nacos_config), so configurations cannot be read from it or changed', zh: '集群的内嵌数据库没有 Leader（Raft 组 nacos_config），无法从中读取或修改配置'}
    reason: '^.*The Raft Group \[nacos_config\] did not find the Leader node'
    trouble:
      severity: critical
      unless: [starting, disturbed]
      title: {en: 'the embedded database of the cluster has no leader (raft group nacos_config), so configurations cannot be read from it or changed', zh: '集群的内嵌数据库没有 Leader（Raft 组 nacos_config），无法从中读取或修改配置'}
      cause: {en: 'The election is not over yet, or most nodes are down or do not reach port 7848. At its start 3.x converts stored configurations and waits only a few seconds for a leader, so the start can fail although nothing is broken.', zh: '选主尚未完成，或多数节点未运行、7848 端口不通。3.x 启动时会迁移已有配置，且只等待 Leader 几秒，因此即使一切正常也可能启动失败。'}
      remedy: {en: 'Start all nodes at the same time, and check that they have the same cluster.conf and reach each other: nc -vz NODE 7848. If a new cluster of 3.x fails at its start, set {setting:config.namespace.compatible.mode}=false to skip the conversion. Do not delete data/protocol: in this mode it holds your configurations. Under the Nacos operator, never restart all pods together: its hook deletes their raft data.', zh: '同时启动所有节点，确认 cluster.conf 一致且彼此互通：nc -vz 节点 7848。若是新建的 3.x 集群启动失败，设置 {setting:config.namespace.compatible.mode}=false 跳过迁移。不要删除 data/protocol：该模式下配置数据保存在其中。使用 Nacos Operator 时切勿同时重启所有 Pod：它的钩子会删除 Raft 数据。'}
    source: {class: 'JRaftServer', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'ConsistencyException: The Raft Group [nacos_config] did not find the Leader node'
  - id: reasons-about-clients.raft-leader-node
    before: [reasons-client.server-down, reasons-server.raft-no-leader]
    says: {en: 'a raft group of Nacos has no leader', zh: 'Nacos 的某个 Raft 组没有 Leader'}
    reason: '^.*The Raft Group \[(?<name>\w{4,60})\] did not find the Leader node'
    trouble:
      severity: critical
      topics: [nacos]
      unless: [starting, disturbed]
      title: {en: 'the raft group {name} of Nacos has no leader, so nothing can be taken offline or changed', zh: 'Nacos 的 Raft 组 {name} 没有 Leader，无法执行下线或修改'}
      cause: {en: 'During a start the election may simply not be over. {if cluster}Later on, in a cluster, most nodes are down or do not reach port 7848.{/} On a single server its address has usually changed (another network, a new container), and raft still waits for the old one.', zh: '启动期间可能只是选主尚未完成。若持续出现，{if cluster}集群中多为多数节点未运行或 7848 端口不通；{/}单机多为 IP 变化（换了网络、重建了容器），而 Raft 仍在等待旧地址。'}
      remedy: {en: 'Just after a start, wait a minute. {if cluster}In a cluster check that most nodes run and reach each other: nc -vz NODE 7848.{/} Give {if cluster}each node{/}{if standalone}the server{/} a fixed address with {setting:inetutils.ip-address}.', zh: '刚启动时请等待一分钟。{if cluster}集群请确认多数节点在运行且互通：nc -vz 节点 7848。{/}用 {setting:inetutils.ip-address} 固定{if cluster}各节点的{/}地址。'}
      last-resort: {risk: raft-peers, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/JavaLionLi/plus-doc
    source: {class: 'JRaftServer', versions: '>=1.4.0'}
    samples:
      - line: 'errMsg: do metadata operation failed ;caused: com.alibaba.nacos.consistency.exception.ConsistencyException: The Raft Group [naming_instance_metadata] did not find the Leader node;'
        fields: {name: 'naming_instance_metadata'}
      - line: 'com.alibaba.nacos.core.distributed.raft.exception.NoLeaderException: The Raft Group [naming_service_metadata] did not find the Leader node'
        fields: {name: 'naming_service_metadata'}
  - id: reasons-about-servers.old-raft-leaderless
    says: {en: 'the nodes of a Nacos 1.x cluster have no leader', zh: 'Nacos 1.x 集群没有 Leader'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.(?:consistency\.persistent\.)?raft\.(?:RaftCore\.signal(?:Publish|Delete)|(?:Raft)?PeerSet\.isLeader)\('
    trouble:
      severity: warning
      topics: [nacos]
      unless: [starting, disturbed]
      title: {en: 'a Nacos 1.x cluster could not save a change, usually because it has no leader', zh: 'Nacos 1.x 集群未能保存变更，通常是没有 Leader'}
      cause: {en: 'Most of its nodes do not run, or they do not reach each other at port 8848.', zh: '多数节点未运行，或节点间无法访问 8848 端口。'}
      remedy: {en: '{if <2.2}Check curl http://HOST:8848{path:old-raft-leader} on each node.{/} {if !pod}Start the missing nodes{/}{if pod}Find out why pods are not ready (kubectl get pods){/}, and write the same members into conf/cluster.conf of all. A single server needs "-m standalone".', zh: '{if <2.2}在每个节点执行 curl http://HOST:8848{path:old-raft-leader} 查看。{/}{if !pod}启动缺失的节点{/}{if pod}查明 Pod 未就绪的原因（kubectl get pods）{/}，并保证所有节点的 conf/cluster.conf 一致。单机请用 -m standalone 启动。'}
      in-cluster: {en: '{if <2.2}Check curl http://HOST:8848{path:old-raft-leader} on each node.{/} {if !pod}Start the missing nodes{/}{if pod}Find out why pods are not ready (kubectl get pods){/}, and write the same members into conf/cluster.conf of all.', zh: '{if <2.2}在每个节点执行 curl http://HOST:8848{path:old-raft-leader} 查看。{/}{if !pod}启动缺失的节点{/}{if pod}查明 Pod 未就绪的原因（kubectl get pods）{/}，并保证所有节点的 conf/cluster.conf 一致。'}
      see: https://github.com/alibaba/nacos/issues/181
    source: {class: 'RaftCore, RaftPeerSet', versions: '1.x'}
    samples:
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.signalPublish(RaftCore.java:195)'
      - line: 'at com.alibaba.nacos.naming.raft.PeerSet.isLeader(PeerSet.java:90)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.signalDelete(RaftCore.java:262)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftPeerSet.isLeader(RaftPeerSet.java:139)'
  - id: reasons-about-servers.old-raft-closing
    says: {en: 'Nacos stumbled while it closed the data of version 1', zh: 'Nacos 关闭 1.x 版本数据时出错'}
    reason: '^.*\bat com\.alibaba\.nacos\.naming\.consistency\.persistent\.raft\.(?:RaftCore|RaftConsistencyServiceImpl)\.(?:onDelete|shutdown|remove)\('
    trouble:
      severity: warning
      title: {en: '{node} had an error while it closed the data of version 1 after the update', zh: '{node} 升级后关闭 1.x 版本数据时出错'}
      cause: {en: 'Once all nodes run 2.x, each deletes what it kept for 1.x. A part of that was gone already.', zh: '所有节点都升级到 2.x 后，会删除为 1.x 保留的数据，而其中一部分已不存在。'}
      remedy: {en: 'Restart {node}, then check in the console that its services are there. 2.2 and later have nothing of 1.x any more.', zh: '重启 {node}，然后在控制台确认服务正常。2.2 及以后版本不再包含 1.x 的内容。'}
      see: https://github.com/alibaba/nacos/issues/8314
    source: {class: 'RaftCore', versions: '2.0–2.1'}
    samples:
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.onDelete(RaftCore.java:418)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftCore.shutdown(RaftCore.java:1137)'
      - line: 'at com.alibaba.nacos.naming.consistency.persistent.raft.RaftConsistencyServiceImpl.remove(RaftConsistencyServiceImpl.java:101)'
  - id: reasons-about-servers.old-raft-file
    before: [reasons-config-errors.not-deserialized, reasons-java-data.fastjson-syntax]
    says: {en: 'a file in data/naming is empty or damaged, so Nacos does not start', zh: 'data/naming 中的文件为空或损坏，Nacos 无法启动'}
    reason: '^.*''raftCore''.{0,300}(?:JSONException|Nacos deserialize)'
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a file in data/naming is empty or damaged, so Nacos does not start', zh: 'data/naming 中的文件为空或损坏，Nacos 无法启动'}
      cause: {en: 'Nacos 1.x keeps its persistent data there. A hard stop or a full disk leaves half a file behind.', zh: 'Nacos 1.x 将持久化数据保存在该目录，异常断电或磁盘写满会留下不完整的文件。'}
      remedy: {en: 'See "df -h". Find empty files: find data/naming -type f -size 0. Move them away and start Nacos.', zh: '先用 df -h 检查磁盘。用 find data/naming -type f -size 0 找出空文件，移走后启动。'}
      last-resort: {risk: data, en: 'if it still fails and other nodes are healthy, move the whole data/naming of this node away: it gets the data from the leader.', zh: '若仍失败且其他节点正常，移走本节点整个 data/naming，它会从 Leader 获取数据。'}
    source: {class: 'RaftStore', versions: '1.x'}
    samples:
      - line: 'Error creating bean with name ''raftCore'': Invocation of init method failed; nested exception is com.alibaba.fastjson.JSONException: syntax error, expect {, actual error, pos 0, fastjson-version 1.2.47'
      - line: 'Error creating bean with name ''raftCore'': Invocation of init method failed; nested exception is com.alibaba.nacos.api.exception.runtime.NacosDeserializationException: errCode: 101, errMsg: Nacos deserialize failed.'
  - id: reasons-about-servers.internal-parameter-required
    before: [reasons-about-servers.parameter-required]
    says: {en: 'a request between nodes lacks a parameter', zh: '节点之间的请求缺少参数'}
    reason: '^.*[Pp]aram ''(?<name>vote|statuses|serverStatus)'' is required'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: 'a request from another node arrived without the parameter {name}', zh: '来自其他节点的请求缺少参数 {name}'}
      cause: {en: 'The nodes send this request to each other, and repeat it if it fails. It may fail a few times while they start.', zh: '该请求由节点互相发送，失败后会重试。节点启动期间可能失败几次。'}
      remedy: {en: 'If it continues, check that all nodes run the same version, and that cluster.conf lists the nodes themselves and no proxy.', zh: '若持续出现，请确认所有节点版本相同，且 cluster.conf 中是节点本身的地址而非代理。'}
    source: {class: 'RaftController, ServiceController, OperatorController', versions: '<2.2.0', basis: log}
    samples:
      - line: 'java.lang.IllegalArgumentException: Param ''vote'' is required.'
        fields: {name: 'vote'}
      - line: 'java.lang.IllegalArgumentException: Param ''statuses'' is required.'
        fields: {name: 'statuses'}
      - line: 'java.lang.IllegalArgumentException: Param ''serverStatus'' is required.'
        fields: {name: 'serverStatus'}
  - id: reasons-core-raft.node-not-made
    says: {en: 'a raft group does not start', zh: 'Raft 组无法启动'}
    reason: '^.*\bat com\.alipay\.sofa\.jraft\.RaftServiceFactory\.createAndInitRaftNode\('
    trouble:
      severity: critical
      group: raft-start
      wraps: true
      title: {en: 'a raft group of {node} does not start', zh: '{node} 的 Raft 组无法启动'}
      cause: {en: 'Raft cannot open its files in data/protocol/raft: another Nacos uses them, the path is not writable or on Windows has Chinese characters, or they are damaged.', zh: 'Raft 无法打开 data/protocol/raft 中的文件：被另一个 Nacos 占用、路径不可写或在 Windows 上含有中文，或文件已损坏。'}
      remedy: {en: 'The first ERROR in logs/alipay-jraft.log has the reason. End any other Nacos that uses this directory (jps -l). From an IDE, Nacos works in nacos/ of your home directory: try an empty directory with a plain path, -Dnacos.home=PATH; it starts there without the old data.', zh: '原因见 logs/alipay-jraft.log 中的第一条 ERROR。结束使用该目录的其他 Nacos（jps -l）。从 IDE 启动时 Nacos 使用用户主目录下的 nacos/，可用 -Dnacos.home=路径 改到一个纯英文的空目录（其中没有原来的数据）。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'at com.alipay.sofa.jraft.RaftServiceFactory.createAndInitRaftNode(RaftServiceFactory.java:48)'
  - id: reasons-core-raft.any-address
    says: {en: 'raft does not start because the server calls itself 0.0.0.0', zh: '服务端地址为 0.0.0.0，Raft 无法启动'}
    reason: '^.*Node can''t started from IP_ANY'
    trouble:
      severity: critical
      title: {en: 'raft does not start because the server calls itself 0.0.0.0', zh: '服务端地址为 0.0.0.0，Raft 无法启动'}
      cause: {en: '{setting:server.ip} (in containers NACOS_SERVER_IP) says 0.0.0.0. Other nodes could never reach this one by that address.', zh: '{setting:server.ip}（容器中为 NACOS_SERVER_IP）填写了 0.0.0.0，其他节点无法用该地址访问本节点。'}
      remedy: {en: 'Set it to the real address of {this-host}, the same as in cluster.conf, or remove the setting. Then restart.', zh: '改为{this-host}真实地址（与 cluster.conf 一致），或删除该配置，然后重启。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Node can''t started from IP_ANY.'
  - id: reasons-core-raft.address-changed
    says: {en: 'the raft group of a single server finds no leader, mostly because its address changed', zh: '单个服务端的 Raft 组没有 Leader，多因自身地址已变更'}
    reason: '^.*[Ff]ail to get leader of group (?<raftGroup>[\w-]{1,64}), Unknown leader$'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'the raft group {raftGroup} finds no leader; on a single server usually because its address changed', zh: 'Raft 组 {raftGroup} 没有 Leader；若是单机，多因自身地址已变更'}
      cause: {en: 'The group still knows the address of an earlier start, which a container or DHCP has replaced. Registering persistent instances, online, offline and weights fail until then.', zh: '该组仍记录着上次启动时的地址，而容器或 DHCP 已分配了新地址。在此期间，注册持久化实例、上下线和修改权重都会失败。'}
      remedy: {en: 'One such line during a start is normal. To keep the address fixed, set NACOS_SERVER_IP, or -D{setting:server.ip} without containers. In a cluster check cluster.conf and port 7848.', zh: '启动时出现一次属正常。为固定地址，容器设置 NACOS_SERVER_IP，非容器使用 -D{setting:server.ip}。集群请检查 cluster.conf 和 7848 端口。'}
      last-resort: {risk: raft-standalone, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/11468
    source: {class: 'JRaftServer', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'java.lang.IllegalStateException: Fail to get leader of group naming_instance_metadata, Unknown leader'
        fields: {raftGroup: 'naming_instance_metadata'}
  - id: reasons-core-raft.two-leaders
    says: {en: 'two nodes are the leader of the same raft group', zh: '同一个 Raft 组出现了两个 Leader'}
    reason: '^.*(?:Another peer (?<peer>[^\s,]{3,120}) declares that it is the leader at term|More than one leader in the same term)'
    trouble:
      severity: critical
      title: {en: 'two nodes are the leader of the same raft group', zh: '同一个 Raft 组出现了两个 Leader'}
      cause: {en: 'This should never happen. Usually two nodes have the same address or use the same data directory, or data/protocol/raft was copied from one node to another.', zh: '正常情况下不会出现。通常是两个节点地址相同、共用同一 data 目录，或 data/protocol/raft 从一个节点复制到了另一个节点。'}
      remedy: {en: 'Check that each node has an address and a data/ directory of its own.', zh: '确认每个节点都有独立的地址和 data/ 目录。'}
      last-resort: {risk: raft-node, en: 'For a node whose directory was copied', zh: '对于使用了复制目录的节点'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: '2026-03-01 10:00:00,123 ERROR Another peer 10.0.0.5:7848 declares that it is the leader at term 3 which was occupied by leader 10.0.0.4:7848.'
        fields: {peer: '10.0.0.5:7848'}
      - line: 'Status[ELEADERCONFLICT<10012>: More than one leader in the same term.]'
  - id: reasons-core-raft.group-without-nodes
    before: [reasons-core-raft.vote-timeout]
    says: {en: 'a server lacks a raft group that the others have', zh: '某个服务端缺少其他节点具有的 Raft 组'}
    reason: '^.*(?:No nodes|Empty nodes|Fail to find node \S{3,120}) in group (?<raftGroup>[\w-]{1,64})'
    trouble:
      severity: critical
      unless: [starting, disturbed]
      title: {en: 'a server has no raft group {raftGroup}', zh: '某个服务端上没有 Raft 组 {raftGroup}'}
      cause: {en: 'The server is still starting, runs another version, or was started with another mode: with -f naming or -f config a node has only some of the groups.', zh: '该节点仍在启动、版本不同，或启动模式不同：使用 -f naming 或 -f config 启动的节点只有部分组。'}
      remedy: {en: 'Wait two minutes. If it continues, start all nodes with the same version and the same options (-f, -p), and look for the first ERROR in logs/alipay-jraft.log. Under the Nacos operator, never restart all pods together: its hook deletes their raft data.', zh: '等待两分钟。若持续出现，让所有节点使用相同版本和相同启动参数（-f、-p），并查看 logs/alipay-jraft.log 中的第一个 ERROR。使用 Nacos Operator 时切勿同时重启所有 Pod：它的钩子会删除 Raft 数据。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Status[UNKNOWN<-1>: Unknown leader, No nodes in group nacos_config, Unknown leader]'
        fields: {raftGroup: 'nacos_config'}
      - line: 'Empty nodes in group a'
        fields: {raftGroup: 'a'}
      - line: 'Fail to find node aaa in group a'
        fields: {raftGroup: 'a'}
  - id: reasons-core-raft.vote-timeout
    before: [reasons-core-raft.read-timeout]
    says: {en: 'a node did not get enough votes to lead a raft group', zh: '节点未获得足够选票，没有成为 Raft 组的 Leader'}
    reason: '^.*Vote timeout: fail to get quorum vote-granted'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: '{node} did not get enough votes to lead a raft group', zh: '{node} 未获得足够选票，没有成为 Raft 组的 Leader'}
      cause: {en: 'Most other nodes do not run, are not reached at port 7848, or have newer data than this one.', zh: '多数其他节点未运行、7848 端口不通，或它们的数据比本节点更新。'}
      remedy: {en: 'Once or twice during a start is normal. If it continues, check that most nodes run, and try from each one: nc -vz HOST 7848', zh: '启动时出现一两次属正常。若持续出现，确认多数节点在运行，并在每个节点上测试 nc -vz HOST 7848。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[ETIMEDOUT<1010>: Vote timeout: fail to get quorum vote-granted.]'
  - id: reasons-core-raft.not-leader
    before: [reasons-core-raft.connection-checked]
    says: {en: 'a request reached a node that was no longer the leader of the raft group', zh: '请求到达的节点已不再是该 Raft 组的 Leader'}
    reason: '^.*(?:IllegalStateException: Not leader\b|EPERM<1008>: (?:Not (?:a )?leader|Is not leader|Leader stepped down)|expected_term=\d{1,18} doesn''t match current_term|maybe the leader stepped down)'
    trouble:
      severity: info
      title: {en: 'a request reached a node that was no longer the leader of the raft group', zh: '请求到达的节点已不再是该 Raft 组的 Leader'}
      cause: {en: 'The leader had just changed, as happens when a node restarts or is paused. Nacos asks the new leader by itself.', zh: 'Leader 刚刚变更，常见于节点重启或停顿。Nacos 会自动转向新的 Leader。'}
      remedy: {en: 'If leaders change all the time, check garbage collection and disk of the nodes, and port 7848 between them.', zh: '若 Leader 频繁变更，检查各节点的 GC、磁盘以及彼此间的 7848 端口。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/11180
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'java.lang.IllegalStateException: Not leader'
      - line: 'Status[EPERM<1008>: Leader stepped down.]'
      - line: 'Status[EPERM<1008>: Is not leader.]'
      - line: 'EPERM<1008>: Not a leader'
      - line: 'EPERM<1008>: Not leader'
      - line: 'expected_term=1 doesn''t match current_term'
      - line: 'maybe the leader stepped down'
  - id: reasons-core-raft.leader-just-elected
    says: {en: 'the raft group has a new leader that is not ready yet', zh: 'Raft 组的新 Leader 尚未就绪'}
    reason: '^.*(?:leader has not committed any log entry at its term|EBUSY<1009>: Is transferring leadership|Raft leader is transferring leadership)'
    trouble:
      severity: info
      title: {en: 'the raft group has a new leader that is not ready yet', zh: 'Raft 组的新 Leader 尚未就绪'}
      cause: {en: 'For a moment after an election it answers no requests.', zh: '选举后的短时间内不响应请求。'}
      remedy: {en: 'Try again after a few seconds.', zh: '几秒后重试。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Status[EAGAIN<1002>: ReadIndex request rejected because leader has not committed any log entry at its term, logIndex=0, currTerm=3.]'
      - line: 'Status[EBUSY<1009>: Is transferring leadership.]'
      - line: 'Raft leader is transferring leadership'
  - id: reasons-core-raft.read-timeout
    before: [reasons-core-raft.group-unknown]
    says: {en: 'a read in a raft group was not confirmed in time', zh: 'Raft 组的读请求未能及时确认'}
    reason: '^.*(?:read-index request timeout|apply index between leader''s commit index over maxReadIndexLag)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'a read in a raft group was not confirmed in time', zh: 'Raft 组的读请求未能及时确认'}
      cause: {en: 'The node does not reach the leader or follows an old one, for example after a restart. Or it is behind, because its disk or CPU is slow. Nacos then sends the read to the leader.', zh: '该节点连不上 Leader 或仍跟随旧的 Leader（例如重启之后），或因磁盘、CPU 过慢而落后。此时 Nacos 会改向 Leader 读取。'}
      remedy: {en: 'Compare the leader and term of each group on all nodes (cluster page of the console). If they differ, check port 7848 and the names between the nodes, and restart the node that differs. If they agree, see "iostat -x 1" and "jstat -gcutil PID 1000" on {node}.', zh: '在各节点上比较每个组的 Leader 和 term（控制台的集群管理页面）。若不一致，检查节点间的 7848 端口和域名解析，并重启不一致的节点。若一致，在 {node} 上检查 iostat -x 1 和 jstat -gcutil PID 1000。'}
    source: {class: 'JRaft', versions: '>=1.4.2', basis: log}
    samples:
      - line: 'Status[ETIMEDOUT<1010>: read-index request timeout]'
      - line: 'apply index between leader''s commit index over maxReadIndexLag'
  - id: reasons-core-raft.tasks-too-many
    says: {en: 'raft on a node gets more work than it can do', zh: '节点上的 Raft 请求过多，处理不过来'}
    reason: '^.*(?:Node is busy, has too many (?:tasks|read-only requests)|[Ll]og manager is (?:overload|busy)|(?:applyQueue|readIndexQueue) is overload|fsm is busy, can''t set lastCommittedIndex)'
    trouble:
      severity: warning
      title: {en: 'raft on {node} gets more work than it can do', zh: '{node} 上的 Raft 请求过多，处理不过来'}
      cause: {en: 'Very many persistent instances or metadata change at a time, or the disk is slow. The refused changes are lost unless the client repeats them.', zh: '同时有大量持久化实例或元数据变更，或磁盘过慢。被拒绝的变更若客户端不重试就会丢失。'}
      remedy: {en: 'Keep data/ on a fast local disk ("iostat -x 1" shows its load). Check logs/access_log.* to see who makes so many changes, and use ephemeral instances where persistent ones are not needed.', zh: '把 data/ 放在高速本地磁盘上（用 iostat -x 1 查看负载）。从 logs/access_log.* 找出大量变更的来源，不需要持久化的实例改用临时实例。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EBUSY<1009>: Node is busy, has too many tasks.]'
      - line: 'Status[EBUSY<1009>: Log manager is overload.]'
      - line: '2026-03-01 10:00:00,123 WARN Node <nacos_config/10.0.0.4:7848> applyQueue is overload.'
      - line: 'Node is busy, has too many read-only requests'
      - line: 'readIndexQueue is overload'
      - line: 'fsm is busy, can''t set lastCommittedIndex'
      - line: 'log manager is busy'
  - id: reasons-core-raft.shutting-down
    says: {en: 'the raft group of that node was shutting down', zh: '该节点的 Raft 组正在关闭'}
    reason: '^.*(?:ENODESHUTDOWN<|EHOSTDOWN<\d{1,6}>: |raft node is down|Raft node is going to quit|EPERM<1008>: Node is down)'
    trouble:
      severity: info
      title: {en: 'the raft group of that node was shutting down', zh: '该节点的 Raft 组正在关闭'}
      cause: {en: 'The server was being stopped, or its raft group had ended after an error.', zh: '服务端正在停止，或该 Raft 组出错后已结束。'}
      remedy: {en: 'Unless the node was being restarted, look for the first ERROR in its logs/alipay-jraft.log and restart it.', zh: '若节点并非正在重启，请查看其 logs/alipay-jraft.log 中的第一个 ERROR，并重启该节点。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[ENODESHUTDOWN<10006>: Node is shutting down.]'
      - line: 'Status[EPERM<1008>: Node is down.]'
      - line: 'EHOSTDOWN<1>: 12'
      - line: 'Raft node is going to quit'
      - line: 'raft node is down'
  - id: reasons-core-raft.node-not-active
    says: {en: 'a raft group does not work on another node', zh: '另一个节点上的 Raft 组没有工作'}
    reason: '^.*Node <?(?<raftGroup>[\w-]{1,64})[/:](?<peer>[^\s>]{3,120})>? is not in active state, state (?<state>\w{3,30})'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the raft group {raftGroup} does not work on {peer} ({state})', zh: '{peer} 上的 Raft 组 {raftGroup} 没有工作（{state}）'}
      cause: {en: 'STATE_ERROR means that it stopped after an error and stays that way until a restart. STATE_UNINITIALIZED and STATE_SHUTDOWN come while the node starts or stops.', zh: 'STATE_ERROR 表示出错后已停止，重启前不会恢复。STATE_UNINITIALIZED 和 STATE_SHUTDOWN 出现在节点启动或停止期间。'}
      remedy: {en: 'Restart {peer} if it is not starting anyway. The first ERROR in its logs/alipay-jraft.log says why it stopped.', zh: '若 {peer} 不在启动过程中，请重启它。其 logs/alipay-jraft.log 中的第一个 ERROR 说明停止的原因。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Status[EINVAL<1015>: Node <naming_service_metadata/10.0.0.5:7848> is not in active state, state STATE_ERROR.]'
        fields: {raftGroup: 'naming_service_metadata', peer: '10.0.0.5:7848', state: 'STATE_ERROR'}
      - line: 'Node nacos_config:10.0.0.5:7848 is not in active state, state STATE_ERROR.'
        fields: {raftGroup: 'nacos_config', peer: '10.0.0.5:7848', state: 'STATE_ERROR'}
  - id: reasons-core-raft.installing
    says: {en: 'the node was just taking over the raft data', zh: '节点正在接收 Raft 数据'}
    reason: '^.*(?:is installing snapshot\.|Node is saving snapshot|Is (?:loading|saving) another snapshot|A former snapshot is under |A newer snapshot is under )'
    trouble:
      severity: info
      title: {en: 'the node was busy with the raft data', zh: '节点正在接收 Raft 数据'}
      cause: {en: 'While the node loads or writes this data, it accepts nothing new. The leader tries again by itself.', zh: '读写快照期间不接收新内容，Leader 会自动重试。'}
      remedy: {en: 'If it continues for minutes, see "df -h" and the disk of that node.', zh: '若持续数分钟，检查该节点的 df -h 和磁盘。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EBUSY<1009>: Node nacos_config:10.0.0.5:7848 is installing snapshot.]'
      - line: 'Status[EBUSY<1009>: Is saving another snapshot.]'
      - line: 'Is loading another snapshot'
      - line: 'Node is saving snapshot'
      - line: 'A former snapshot is under 12'
      - line: 'A newer snapshot is under 12'
  - id: reasons-core-raft.member-change-busy
    before: [reasons-core-raft.connection-checked]
    says: {en: 'the members of a raft group were already being changed', zh: 'Raft 组的成员变更正在进行中'}
    reason: '^.*(?:Doing another configuration change|Changing to another configuration|refused configuration concurrent changing|Already in busy stage)'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'the members of a raft group were already being changed', zh: 'Raft 组的成员变更正在进行中'}
      cause: {en: 'Only one node at a time can join or leave. Nodes that start together try again every second.', zh: '同一时间只能有一个节点加入或离开。同时启动的节点每秒重试一次。'}
      remedy: {en: 'Wait two minutes. If it continues, the leader cannot reach port 7848 of one of the joining nodes.', zh: '两分钟内无需处理。若持续出现，说明 Leader 无法访问某个加入节点的 7848 端口。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Status[EBUSY<1009>: Doing another configuration change.]'
      - line: 'Changing to another configuration'
      - line: 'refused configuration concurrent changing'
      - line: 'Already in busy stage'
  - id: reasons-core-raft.member-not-caught-up
    says: {en: 'a node could not join a raft group because it did not get the data in time', zh: '节点未能及时取得数据，没有加入 Raft 组'}
    reason: '^.*(?:Peer (?<peer>\S{3,120}) failed to catch up|fail to catch up peer \S{3,120} when trying to change)'
    trouble:
      severity: warning
      title: {en: 'a node could not join a raft group because it did not get the data in time', zh: '节点未能及时取得数据，没有加入 Raft 组'}
      cause: {en: 'The leader cannot reach it at port 7848, or its disk is very slow.', zh: 'Leader 无法访问其 7848 端口，或其磁盘过慢。'}
      remedy: {en: 'From the leader try: nc -vz HOST 7848. The address in cluster.conf has to be the one by which the leader reaches that node. Then restart that node.', zh: '在 Leader 上测试 nc -vz HOST 7848。cluster.conf 中的地址必须是 Leader 能访问该节点的地址。然后重启该节点。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Status[ECATCHUP<10003>: Peer 10.0.0.5:7848 failed to catch up.]'
        fields: {peer: '10.0.0.5:7848'}
      - line: 'fail to catch up peer aaa when trying to change'
  - id: reasons-core-raft.group-twice
    says: {en: 'a raft group was set up twice', zh: 'Raft 组被重复创建'}
    reason: '^.*The Raft Group \[(?<raftGroup>[\w-]{1,64})\] is already used'
    trouble:
      severity: critical
      title: {en: 'the raft group {raftGroup} was set up twice', zh: 'Raft 组 {raftGroup} 被重复创建'}
      cause: {en: 'The classpath has two versions of a Nacos module or two copies of a plugin, or the server was started twice inside one process.', zh: '类路径中有同一 Nacos 模块的两个版本或重复的插件，或在同一进程中启动了两次服务端。'}
      remedy: {en: 'Check plugins/ for jars that exist twice or contain Nacos itself, and remove them.', zh: '检查 plugins/ 中重复的或自带 Nacos 的 jar，并将其删除。'}
    source: {class: 'JRaftServer', versions: '>=1.3.0'}
    samples:
      - line: 'com.alibaba.nacos.core.distributed.raft.exception.DuplicateRaftGroupException: The Raft Group [naming_service_metadata] is already used'
        fields: {raftGroup: 'naming_service_metadata'}
  - id: reasons-core-raft.group-unknown
    before: [reasons-core-raft.channel-to-peer]
    says: {en: 'a node was asked for a raft group that it does not have', zh: '节点收到了针对不存在的 Raft 组的请求'}
    reason: '^.*(?:No corresponding Raft Group found : ?(?<raftGroup>[\w-]{1,64})|NoSuchRaftGroupException\b|not this raft group : )'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: '{node} has no raft group of that name', zh: '{node} 上没有该名称的 Raft 组'}
      cause: {en: 'The node is still starting, or raft did not start on it. With -f config or -f naming, or with MySQL as the database, some groups do not exist.', zh: '节点仍在启动，或 Raft 未能启动。使用 -f config、-f naming 启动或使用 MySQL 时，某些组不存在。'}
      remedy: {en: 'Wait until the node has started. If it continues, look for the first ERROR in logs/protocol-raft.log and logs/alipay-jraft.log.', zh: '等待节点启动完成。若持续出现，查看 logs/protocol-raft.log 和 logs/alipay-jraft.log 中的第一个 ERROR。'}
      last-resort: {risk: raft-standalone, en: 'If they show old addresses or damaged files', zh: '若日志显示旧地址或文件损坏'}
    source: {class: 'JRaftServer', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'java.lang.IllegalArgumentException: No corresponding Raft Group found : nacos_config'
        fields: {raftGroup: 'nacos_config'}
      - line: 'com.alibaba.nacos.core.distributed.raft.exception.NoSuchRaftGroupException: naming_persistent_service_v2'
      - line: 'not this raft group : 12'
  - id: reasons-core-raft.blank-leader
    says: {en: 'the raft group has no leader yet', zh: 'Raft 组尚未选出 Leader'}
    reason: '^.*IllegalArgumentException: (?:Blank|Empty) leader\b'
    trouble:
      severity: info
      title: {en: 'the raft group has no leader yet', zh: 'Raft 组尚未选出 Leader'}
      cause: {en: 'The node asked for the leader before one was elected. That is normal right after a start.', zh: '选出 Leader 之前就进行了查询，刚启动时属正常。'}
      remedy: {en: 'Wait two minutes. If it continues, check that most nodes of cluster.conf run and reach each other at port 7848.', zh: '等待两分钟。若持续出现，确认 cluster.conf 中的多数节点在运行，且彼此 7848 端口互通。'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/3991
    source: {class: 'JRaft', versions: '1.3.x'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Blank leader'
      - line: 'IllegalArgumentException: Empty leader'
  - id: reasons-core-raft.read-option
    says: {en: 'a setting of raft has a value that does not exist', zh: 'Raft 的一项配置取值无效'}
    reason: '^.*Illegal Raft system parameters => ReadOnlyOption : \[(?<name>[^\]]{0,60})\]'
    trouble:
      severity: critical
      title: {en: 'the setting nacos.core.protocol.raft.data.read_index_type has the value {name}, which does not exist', zh: '配置 nacos.core.protocol.raft.data.read_index_type 的值 {name} 无效'}
      cause: {en: 'Only ReadOnlySafe and ReadOnlyLeaseBased are allowed.', zh: '只支持 ReadOnlySafe 和 ReadOnlyLeaseBased。'}
      remedy: {en: 'Correct it in conf/application.properties, or remove the line: ReadOnlySafe is the default.', zh: '在 conf/application.properties 中修正，或删除该行（默认 ReadOnlySafe）。'}
    source: {class: 'RaftOptionsBuilder', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Illegal Raft system parameters => ReadOnlyOption : [safe], should be ''ReadOnlySafe'' or ''ReadOnlyLeaseBased'''
        fields: {name: 'safe'}
  - id: reasons-core-raft.command-unknown
    says: {en: 'the raft interface was given a command that it does not have', zh: 'Raft 运维接口收到了不支持的命令'}
    reason: '^.*Not support command : ?(?<name>[^\s",]{0,60})'
    trouble:
      severity: notice
      title: {en: 'the raft interface has no command {name}', zh: 'Raft 运维接口没有命令 {name}'}
      cause: {en: 'The valid commands are transferLeader, doSnapshot, removePeer, removePeers, changePeers, resetPeers (not in 1.4.2 and 2.0.4) and restRaftCluster (spelled exactly so).', zh: '支持 transferLeader、doSnapshot、removePeer、removePeers、changePeers、resetPeers（1.4.2 和 2.0.4 没有）和 restRaftCluster（原样拼写）。'}
      remedy: {en: 'Send a JSON object with "command", "value" and, for a single group, "groupId". To change the leader: command transferLeader, value 10.0.0.5:7848', zh: '发送包含 command 和 value 的 JSON；只针对一个组时再加 groupId。移交 Leader：command 为 transferLeader，value 为 10.0.0.5:7848'}
    source: {class: 'JRaftMaintainService', versions: '>=1.3.2'}
    samples:
      - line: '{"code":500,"message":"Not support command : changeLeader","data":null}'
        fields: {name: 'changeLeader'}
  - id: reasons-core-raft.peer-form
    says: {en: 'raft cannot read the address of a member', zh: 'Raft 无法解析成员地址'}
    reason: '^.*(?:Invalid (?:peer|conf|endpoint) str(?:ing)?: ?(?<name>\S{0,200})|Fail to parse peer (?<address>\S{1,120}) in |Parse peer from string failed: )'
    trouble:
      severity: critical
      title: {en: 'raft cannot read the address of a member', zh: 'Raft 无法解析成员地址'}
      cause: {en: 'A line in cluster.conf (in containers NACOS_SERVERS) is not "host:port": it has a space, a comma, http:// or an IPv6 address without brackets.', zh: 'cluster.conf（容器中为 NACOS_SERVERS）中某行不是“主机:端口”格式：含空格、逗号、http://，或 IPv6 地址没有方括号。'}
      remedy: {en: 'Write one node per line, such as 10.0.0.4:8848, the same on all nodes. IPv6 needs brackets: [fd00::4]:8848', zh: '每行写一个节点，例如 10.0.0.4:8848，所有节点保持一致。IPv6 需加方括号：[fd00::4]:8848'}
      unless: [application]
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid peer str: http://10.0.0.4:7848'
        fields: {name: 'http://10.0.0.4:7848'}
      - line: 'java.lang.IllegalArgumentException: Invalid conf str: 10.0.0.4;10.0.0.5'
        fields: {name: '10.0.0.4;10.0.0.5'}
      - line: 'Invalid endpoint str:orders'
        fields: {name: 'orders'}
      - line: 'Invalid peer string:orders'
        fields: {name: 'orders'}
      - line: 'Fail to parse peer 10.0.0.5 in 12'
        fields: {address: '10.0.0.5'}
      - line: 'Parse peer from string failed: 12'
  - id: reasons-core-raft.operation-refused
    says: {en: 'raft did not carry out a change, and this line does not say why', zh: 'Raft 未执行某项变更，该行没有说明原因'}
    reason: '^.*ConsistencyException: operation failure'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'raft did not carry out a change, and this line does not say why', zh: 'Raft 未执行某项变更，该行没有说明原因'}
      cause: {en: 'The leader had just changed or does not answer at port 7848. On a single server its address has often changed, and raft still waits for the old one.', zh: 'Leader 刚刚变更，或其 7848 端口没有响应。单机则常因自身地址已变更，而 Raft 仍在等待旧地址。'}
      remedy: {en: 'Repeat the change. If it fails again, read logs/protocol-raft.log and logs/alipay-jraft.log of the leader at that time.', zh: '重试该操作。若再次失败，查看 Leader 在该时间点的 logs/protocol-raft.log 和 logs/alipay-jraft.log。'}
      last-resort: {risk: raft-standalone, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'FailoverClosureImpl', versions: '>=1.3.0'}
    samples:
      - line: 'com.alibaba.nacos.consistency.exception.ConsistencyException: operation failure'
  - id: reasons-core-raft.hessian
    says: {en: 'a node does not understand data that another node sent or that an older version stored', zh: '节点无法解析其他节点发来或旧版本存储的数据'}
    reason: '^.*(?:IOException occurred when Hessian serializer (?:de|en)code|HessianProtocolException: |HessianFieldException: |The current array cannot be serialized to the corresponding object)'
    trouble:
      severity: critical
      unless: [unattributed]
      title: {en: '{node} does not understand data that another node sent or that an older version stored', zh: '{node} 无法解析其他节点发来或旧版本存储的数据'}
      cause: {en: 'The nodes run different versions, or data/protocol/raft is from a version that is too different.', zh: '各节点版本不一致，或 data/protocol/raft 来自跨度过大的版本。'}
      remedy: {en: 'Bring all nodes to the same version.', zh: '让所有节点使用同一版本。'}
      last-resort: {risk: raft-node, en: 'If only one node still logs this', zh: '若只有一个节点仍报此错'}
    source: {class: 'HessianSerializer', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.RuntimeException: IOException occurred when Hessian serializer decode!'
      - line: 'com.caucho.hessian.io.HessianProtocolException: expected map/object at java.lang.String'
      - line: 'com.alibaba.nacos.consistency.exception.ConsistencyException: The current array cannot be serialized to the corresponding object'
      - line: 'IOException occurred when Hessian serializer encode'
      - line: 'HessianFieldException: 12'
  - id: reasons-core-raft.connection-checked
    says: {en: 'there was no connection to the raft port of another node', zh: '与另一个节点的 Raft 端口没有连接'}
    reason: '^.*Check connection\[(?<peer>[^\]]{3,120})\] fail and try to create new one'
    trouble:
      severity: info
      topics: [peer]
      title: {en: 'there was no connection to the raft port of {peer}', zh: '与 {peer} 的 Raft 端口没有连接'}
      cause: {en: 'That node does not run, or port 7848 (its main port - 1000) is blocked between the two.', zh: '该节点未运行，或两者之间的 7848 端口（主端口 -1000）被拦截。'}
      remedy: {en: 'From this node, try {peer} with nc -vz. Open that port in the firewall, the security group and the container.', zh: '在本节点用 nc -vz 测试 {peer}，并在防火墙、安全组和容器中放行该端口。'}
    source: {class: 'JRaft', versions: '>=1.3.11', basis: log}
    samples:
      - line: 'Status[EINTERNAL<1004>: Check connection[10.0.0.5:7848] fail and try to create new one]'
        fields: {peer: '10.0.0.5:7848'}
  - id: reasons-core-raft.channel-to-peer
    says: {en: 'a node does not reach the raft port of another node', zh: '节点无法访问另一个节点的 Raft 端口'}
    reason: '^.*(?:Fail to init channel to (?:leader )?(?<peer>[^\s,\]]{3,120})|Channel(?:\[[^\]]{3,120}\])? in TRANSIENT_FAILURE state)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: '{node} cannot reach the raft port of a member', zh: '{node} 无法访问某个成员的 Raft 端口'}
      cause: {en: '{if cluster}The other node does not run, or port 7848 (main port - 1000) is closed between them. This port can be closed even if 8848 answers.{/}{if standalone}Raft calls the server at the address that it had when it started, on port 7848 (main port - 1000).{/}', zh: '{if cluster}对方节点未运行，或两者之间的 7848 端口（主端口 -1000）不通。8848 可访问并不能说明该端口正常。{/}{if standalone}Raft 通过服务端启动时的地址和 7848 端口（主端口 -1000）访问它自己。{/}'}
      remedy: {en: '{if cluster}Try from each node to every other node: nc -vz HOST 7848. In Docker publish the port too, and in Kubernetes list it in the headless service.{/} A single server asks itself: if its machine got a new address, restart it.', zh: '{if cluster}在各节点之间互相测试 nc -vz HOST 7848。Docker 需同时映射该端口，Kubernetes 需在 headless service 中列出。{/}单机访问的是它自己：若机器地址已变，请重启。'}
      in-cluster: {en: 'Try from each node to every other node: nc -vz HOST 7848. In Docker publish the port too, and in Kubernetes list it in the headless service.', zh: '在各节点之间互相测试 nc -vz HOST 7848。Docker 需同时映射该端口，Kubernetes 需在 headless service 中列出。'}
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Status[UNKNOWN<-1>: Fail to init channel to 10.0.0.5:7848]'
        fields: {peer: '10.0.0.5:7848'}
      - line: '2026-03-01 10:00:00,123 WARN Channel in TRANSIENT_FAILURE state: 10.0.0.5:7848.'
      - line: 'Fail to init channel to leader 10.0.0.5:7848'
        fields: {peer: '10.0.0.5:7848'}
      - line: 'Channel[aaa] in TRANSIENT_FAILURE state'
  - id: reasons-core-raft.leader-unknown
    says: {en: 'the node that was asked for the members of a raft group failed inside', zh: '被查询 Raft 组成员的节点内部出错'}
    reason: '^.*Status\[UNKNOWN<-1>: handleRequest internal error'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'the node that was asked for the members of a raft group had an internal error', zh: '被查询 Raft 组成员的节点内部出错'}
      cause: {en: 'The group stopped there after an error, or that node had just stopped being the leader.', zh: '该组在对方节点上出错后已停止，或对方刚刚不再是 Leader。'}
      remedy: {en: 'In the console look at the metadata of each node (cluster management) for "errMsg". Restart the nodes that show one, one after the other. If none does, try port 7848 between the nodes.', zh: '在控制台“集群管理”中查看各节点元数据里的 errMsg，逐个重启有错误的节点。若都没有错误，测试各节点间的 7848 端口。'}
      see: https://github.com/alibaba/nacos/issues/6876
    source: {class: 'JRaft', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'Fail to refresh route configuration for group : naming_persistent_service_v2, status is : Status[UNKNOWN<-1>: handleRequest internal error]'
  - id: reasons-core-raft.lock-slow
    says: {en: 'raft on a node is paused at times', zh: '节点上的 Raft 时有停顿'}
    reason: '^.*(?:Raft-Node-Lock report: currentThread=|Call fsync on file \S{1,300} cost )'
    trouble:
      severity: warning
      after: {count: 3, seconds: 10}
      title: {en: 'raft on {node} is paused at times', zh: '{node} 上的 Raft 时有停顿'}
      cause: {en: 'Its disk is slow, or the process was stopped by a long garbage collection or a lack of CPU.', zh: '磁盘过慢，或进程因长时间 GC、CPU 不足而停顿。'}
      remedy: {en: 'See "iostat -x 1", "jstat -gcutil PID 1000" and the load of the host. Keep data/ on a local SSD.', zh: '检查 iostat -x 1、jstat -gcutil PID 1000 和主机负载，把 data/ 放在本地 SSD 上。'}
    source: {class: 'JRaft', versions: '>=1.3.6'}
    samples:
      - line: '2026-03-01 10:00:00,123 WARN Raft-Node-Lock report: currentThread=JRaft-FSMCaller-Disruptor-0, acquireMode=Exclusive, heldThread=null, queuedThreads=[], blockedMs=1200.'
      - line: 'Call fsync on file a cost 12'
  - id: reasons-core-raft.removed
    says: {en: 'a node was taken out of a raft group', zh: '节点已被移出 Raft 组'}
    reason: '^.*(?:ELEADERREMOVED<\d{1,6}>|Status\[[^\]]{0,40}This node was removed)'
    trouble:
      severity: critical
      title: {en: 'a node was taken out of a raft group', zh: '节点已被移出 Raft 组'}
      cause: {en: 'That happens when it disappears from the cluster.conf of the others, or by the command removePeer. It then lists old or fewer persistent instances.', zh: '该节点从其他节点的 cluster.conf 中消失，或执行了 removePeer 命令。之后该节点显示的持久化实例会过时或偏少。'}
      remedy: {en: 'If the node still belongs to the cluster, write it into conf/cluster.conf on all nodes and restart it: it joins by itself.', zh: '若该节点仍属于集群，在所有节点的 conf/cluster.conf 中写入它并重启，它会自动加入。'}
      last-resort: {risk: raft-node, en: 'If its data then differ', zh: '若之后其数据仍不一致'}
      see: https://github.com/sofastack/sofa-jraft/issues/1118
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[ELEADERREMOVED<10004>: This node was removed.]'
      - line: 'Status[This node was removed'
      - line: 'ELEADERREMOVED<1>'
  - id: reasons-core-raft.newer-election
    says: {en: 'another node had begun a newer election of the raft group', zh: '另一个节点已发起更新的 Raft 选举'}
    reason: '^.*(?:EHIGHERTERM(?:REQUEST|RESPONSE)<|ENEWLEADER<|EVOTEFORCANDIDATE<|receives higher term |message from new leader with )'
    trouble:
      severity: info
      title: {en: 'another node had begun a newer election of the raft group', zh: '另一个节点已发起更新的 Raft 选举'}
      cause: {en: 'This is normal: a group elects a leader after a restart or a network failure.', zh: '重启或网络中断后，Raft 组以此方式确定 Leader。'}
      remedy: {en: 'If elections never end, check port 7848 between all nodes and look for long garbage collections.', zh: '若持续选举，检查所有节点间的 7848 端口和长时间 GC。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EHIGHERTERMREQUEST<10007>: Raft node receives higher term request.]'
      - line: 'Status[ENEWLEADER<10011>: Follower receives message from new leader with the same term.]'
      - line: 'message from new leader with 12'
      - line: 'receives higher term 12'
      - line: 'EVOTEFORCANDIDATE<'
      - line: 'ENEWLEADER<'
      - line: 'EHIGHERTERMRESPONSE<'
      - line: 'EHIGHERTERMREQUEST<'
  - id: reasons-core-raft.not-a-member
    says: {en: 'a node that is no member of the raft group asked for something', zh: '非 Raft 组成员的节点发来了请求'}
    reason: '^.*(?:Peer \S{3,120} is not in current configuration|EINVAL<\d{1,6}>: (?:No such peer|Not in current configuration))'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a node that is not a member of the raft group sent a request', zh: '非 Raft 组成员的节点发来了请求'}
      cause: {en: 'Its address changed, it was taken out of the group, or the list of the group still has the old address.', zh: '节点地址已变更、已被移出该组，或组成员列表仍是旧地址。'}
      remedy: {en: 'Write the current addresses into conf/cluster.conf on all nodes. Then restart that node: it joins by itself while most of the others run.', zh: '在所有节点的 conf/cluster.conf 中写入当前地址，然后重启该节点；多数其他节点运行时它会自动加入。'}
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Status[EPERM<1008>: Peer 10.0.0.9:7848 is not in current configuration: 10.0.0.4:7848,10.0.0.5:7848.]'
      - line: 'Status[EINVAL<1015>: No such peer 10.0.0.9:7848]'
      - line: 'EINVAL<1>: Not in current configuration'
  - id: reasons-frames.raft
    before: [reasons-frames.members]
    says: {en: 'Nacos cannot start raft, by which its nodes agree', zh: 'Nacos 无法启动节点之间的 Raft 协议'}
    reason: '^.*\bat com\.alipay\.sofa\.jraft\.(?:core\.NodeImpl\.init|RaftGroupService\.start|storage\.impl\.RocksDBLogStorage\.\w{1,40})\('
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'an error came up while Nacos started raft or used its log', zh: 'Nacos 在启动 Raft 或读写 Raft 日志时出错'}
      cause: {en: 'Port 7848 is taken, the files in data/protocol/raft are damaged or in use, or the node does not find its own address in the list of the nodes.', zh: '7848 端口被占用、data/protocol/raft 中的文件损坏或被占用，或节点在集群列表中找不到自己的地址。'}
      remedy: {en: 'Read the first ERROR in logs/alipay-jraft.log. End any other Nacos on {this-host} that uses the same port or directory (jps -l). In a cluster, conf/cluster.conf has to list an address that this node has (ip addr).', zh: '先看 logs/alipay-jraft.log 中的第一条 ERROR。结束{this-host}上占用同一端口或目录的其它 Nacos（jps -l）。集群模式下，conf/cluster.conf 须包含本节点实际拥有的地址（ip addr）。'}
    source: {class: 'JRaft', versions: 'all'}
    samples:
      - line: 'at com.alipay.sofa.jraft.core.NodeImpl.init(NodeImpl.java:930)'
      - line: 'at com.alipay.sofa.jraft.RaftGroupService.start(RaftGroupService.java:129)'
      - line: 'at com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage.initAndLoad(RocksDBLogStorage.java:265)'
  - id: reasons-server.leader-silent
    before: [reasons-server.database-dialect]
    says: {en: 'the leader of a raft group did not answer in time', zh: 'Raft 组 Leader 未及时响应'}
    reason: '^.*ConsistencyException: DEADLINE_EXCEEDED'
    trouble:
      severity: warning
      title: {en: 'the leader of a raft group did not answer in time, so the change may not be saved', zh: 'Raft 组的 Leader 未及时响应，修改可能没有保存'}
      cause: {en: 'A node sends changes of an instance (offline, online, weight, metadata) to the leader through port 7848. This port can fail even when all nodes are UP.', zh: '上下线、权重和元数据的修改由被访问的节点经 7848 端口交给 Leader。各节点状态为 UP 并不能说明该端口正常。'}
      remedy: {en: 'Check in the console whether the change was applied. Try port 7848 of the leader from the other nodes (nc -vz HOST 7848), and check its CPU and garbage collection; restart it if it hangs.', zh: '先在控制台确认修改是否生效。从其他节点测试 Leader 的 7848 端口（nc -vz HOST 7848），并检查其 CPU 和 GC；若卡死则重启它。'}
      see: https://github.com/alibaba/nacos/issues/10979
      unless: [starting, disturbed]
    source: {class: 'JRaftServer', versions: '>=2.0', basis: log}
    samples:
      - line: 'errMsg: do metadata operation failed;caused: com.alibaba.nacos.consistency.exception.ConsistencyException: DEADLINE_EXCEEDED: deadline exceeded after 4.999981204 s.['
  - id: reasons-server.raft-operation-unknown
    before: [reasons-server.raft-overload, reasons-server.raft-storage]
    says: {en: 'a mistake of this version stopped a raft group', zh: '该版本的缺陷导致一个 Raft 组停止'}
    reason: '^.*No enum constant com\.alibaba\.nacos\.naming\.consistency\.persistent'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a bug in this version stopped a raft group', zh: '该版本的缺陷导致一个 Raft 组停止'}
      cause: {en: 'Before 1.4.4 and 2.1.0 a read that took too long got into the raft log, and no node could apply it.', zh: '1.4.4 和 2.1.0 以前，超时的读请求会被写入 Raft 日志，而节点无法执行它。'}
      remedy: {en: 'Restart the node that wrote this. {if <2.1}Update to 1.4.4, or to 2.1.0 or later.{/}', zh: '重启输出该行的节点{if <2.1}，并升级到 1.4.4 或 2.1.0 及以后版本{/}。'}
      see: https://github.com/alibaba/nacos/issues/7757
    source: {class: 'BasePersistentServiceProcessor', versions: '1.4.0–2.0.4'}
    samples:
      - line: 'java.lang.IllegalArgumentException: No enum constant com.alibaba.nacos.naming.consistency.persistent.impl.BasePersistentServiceProcessor.Op.'
  - id: reasons-server.raft-overload
    before: [reasons-server.raft-snapshot-unwritten]
    says: {en: 'raft on a node cannot keep up with its work', zh: '节点上的 Raft 处理不过来'}
    reason: '^.*(?:FSMCaller is overload|has too many read-index requests)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'raft on {node} cannot keep up with its work', zh: '{node} 上的 Raft 处理不过来'}
      cause: {en: 'Its disk is too slow, as network storage often is, or very many persistent instances change at a time. A raft group may have stopped on this node.', zh: '磁盘过慢（常见于网络存储），或同时有大量持久化实例变更。该节点上的 Raft 组可能已停止。'}
      remedy: {en: 'Restart {node}. Keep data/ on a local disk, and check with "iostat -x 1" whether it is at its limit.', zh: '重启 {node}。把 data/ 放在本地磁盘上，并用 iostat -x 1 检查磁盘是否已到极限。'}
      see: https://github.com/alibaba/nacos/issues/7887
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'com.alipay.sofa.jraft.error.RaftException: FSMCaller is overload.'
      - line: 'Node is busy, has too many read-index requests, queue is full and bufferSize=16384'
  - id: reasons-server.raft-group-dead
    before: [reasons-server.embedded-stopped, reasons-server.raft-read]
    says: {en: 'a raft group has stopped on a node, only a restart of that node helps', zh: '某个节点上的一个 Raft 组已停止，只有重启该节点才能恢复'}
    reason: '^.*(?:StateMachine meet critical error|ERROR_TYPE_STATE_MACHINE|current state: STATE_ERROR|for readIndex: STATE_ERROR|FSMCaller is in bad status|The raft peer is in error)'
    trouble:
      severity: critical
      lasting: true
      title: {en: 'a raft group has stopped on a node; only a restart of that node helps', zh: '某个节点上的一个 Raft 组已停止，只有重启该节点才能恢复'}
      cause: {en: 'After an internal error, a raft group stops working on that node. logs/alipay-jraft.log of that node has the first error.', zh: 'Raft 组内部出错后，在该节点上不再工作。该节点的 logs/alipay-jraft.log 中有最初的错误。'}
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
    before: [reasons-server.database-dialect]
    says: {en: 'a host name has an underscore, which raft does not allow', zh: '主机名含有下划线，Raft 不支持'}
    reason: '^.*Invalid host or port: (?<name>[^\s:]{0,128}_[^\s:]{0,128}+) \d'
    trouble:
      severity: critical
      topics: [host]
      title: {en: 'the host name {name} has an underscore, which gRPC does not allow', zh: '主机名 {name} 含有下划线，gRPC 不允许'}
      cause: {en: 'Raft and clients use gRPC, which allows only letters, digits, dots and hyphens in host names.', zh: 'Raft 和客户端都使用 gRPC，主机名只能包含字母、数字、点和连字符。'}
      remedy: {en: 'Rename the host or the service in docker-compose, e.g. to nacos-1. Write the new name into the server address of the clients, and into cluster.conf (in containers NACOS_SERVERS) of all nodes.', zh: '修改主机名或 docker-compose 中的服务名，例如 nacos-1，并在客户端的服务端地址和所有节点的 cluster.conf（容器中为 NACOS_SERVERS）中使用新名称。'}
      see: https://github.com/nacos-group/nacos-docker/issues/250
    source: {class: 'gRPC', versions: '>=1.3.0'}
    samples:
      - line: 'java.lang.IllegalArgumentException: Invalid host or port: nacos_node_1 7848'
        fields: {name: 'nacos_node_1'}
  - id: reasons-server.raft-no-leader
    before: [reasons-server.raft-read]
    says: {en: 'a raft group of the servers has no leader', zh: '服务端的一个 Raft 组没有 Leader'}
    reason: '^.*(?:[Cc]ould not find leader(?: :|!)|[Nn]o leader for raft\b|[Nn]o leader at term \d|did not find the Leader node\W{0,8}$|Raft Group\W{3}.{0,40}did not find the Leader|NoLeaderException\W{0,8}$|ConsistencyException: No leader\W{0,8}$|Fail to get leader\W{0,8}$|Fail to refresh leader\W{3}.{0,40}Unknown leader|Fail to refresh route configuration\W{0,8}$|can''t do preVote\W{0,8}$)'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'a raft group of the servers has no leader', zh: '服务端的一个 Raft 组没有 Leader'}
      cause: {en: 'Most of its members do not run or do not reach each other, or the group still uses old addresses of the nodes.', zh: '多数成员未运行或彼此不通，或该组仍记录着节点以前的地址。'}
      remedy: {en: 'Just after a start, wait a minute for the election. Then check that most nodes run and reach each other at port 7848 (8848 - 1000).', zh: '刚启动时请等待一分钟完成选主，再确认多数节点在运行且 7848 端口（8848 - 1000）互通。'}
      last-resort: {risk: raft-peers, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
      see: https://github.com/alibaba/nacos/issues/10514
    source: {class: 'AbstractProcessor, ServerStatusManager', versions: '>=1.3.0', basis: log}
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
    before: [reasons-server.database-dialect]
    says: {en: 'raft does not answer reads at the moment', zh: 'Raft 暂时无法响应读请求'}
    reason: '^.*The conformance protocol is temporarily unavailable for reading'
    trouble:
      severity: warning
      unless: [starting, disturbed]
      title: {en: 'raft does not answer reads at the moment', zh: 'Raft 暂时无法响应读请求'}
      cause: {en: 'The group has no leader yet, or the leader did not answer in time. Right after a start that is normal.', zh: '该组尚无 Leader，或 Leader 未及时响应。刚启动时属正常。'}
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
      cause: {en: 'In a cluster without an external database the raft group nacos_config keeps the configurations. It stopped after an error, often a full disk.', zh: '没有外部数据库的集群由 Raft 组 nacos_config 保存配置。该组出错后停止，常因磁盘写满。'}
      remedy: {en: 'Make room on the disk, then restart that node. logs/alipay-jraft.log has the error.', zh: '清理磁盘，然后重启该节点。具体错误见 logs/alipay-jraft.log。'}
      see: https://github.com/alibaba/nacos/issues/8572
    source: {class: 'CircuitFilter', versions: '>=1.3.0'}
    samples:
      - line: '{"status":503,"message":"Unable to process the request at this time: System triggered degradation"}'
  - id: reasons-server.embedded-starting
    before: [reasons-server.database-dialect]
    says: {en: 'a node with the embedded database is not ready yet', zh: '使用内嵌数据库的节点尚未就绪'}
    reason: '^.*In the node initialization, unable to process any requests'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: 'a node with the embedded database is not ready yet', zh: '使用内嵌数据库的节点尚未就绪'}
      cause: {en: 'The node waits until it has joined the raft group nacos_config and the group has a leader.', zh: '它在等待加入 Raft 组 nacos_config 并选出 Leader。'}
      remedy: {en: 'Check that most nodes run, reach each other at port 7848 and are in cluster.conf with the address that they announce. Start a server that runs alone with -m standalone.', zh: '确认多数节点在运行、彼此能访问 7848 端口，且 cluster.conf 中的地址与节点宣告的一致。单机运行时以 -m standalone 启动。'}
      in-cluster: {en: 'Check that most nodes run, reach each other at port 7848 and are in cluster.conf with the address that they announce.', zh: '确认多数节点在运行、彼此能访问 7848 端口，且 cluster.conf 中的地址与节点宣告的一致。'}
    source: {class: 'CircuitFilter', versions: '>=1.3.0'}
    samples:
      - line: '{"status":503,"message":"In the node initialization, unable to process any requests at this time"}'
  - id: reasons-server.raft-old
    before: [reasons-server.executor-stopped]
    says: {en: 'a node asked for the old raft, which has ended', zh: '有节点仍在使用已停用的旧 Raft'}
    reason: '^.*old raft protocol already stop'
    trouble:
      severity: notice
      unless: [starting]
      title: {en: 'a node called the old raft protocol, which is switched off', zh: '有节点仍在使用已停用的旧 Raft'}
      cause: {en: 'Up to 1.3 Nacos used another raft protocol. It is switched off when all nodes run a later version; a node that has just started may still call it.', zh: '1.3 及以前的 Nacos 使用另一套 Raft，所有节点升级后即停用；刚启动的节点可能仍会请求它。'}
      remedy: {en: 'There is nothing to do if it ends within minutes. If it continues, restart the node that asks.', zh: '几分钟内停止则无需处理；若持续出现，重启发出请求的节点。'}
    source: {class: 'RaftCore', versions: '1.4.0–2.1.2', basis: log}
    samples:
      - line: 'java.lang.IllegalStateException: old raft protocol already stop'
  - id: reasons-usual-wire.hessian-old
    says: {en: 'Hessian failed while it set up a serializer, often because an old version conflicts with Nacos', zh: 'Hessian 创建序列化器时失败，常因旧版本与 Nacos 冲突'}
    reason: '^.*com\.caucho\.hessian\.io\.SerializerFactory\.\w{3,40}\('
    trouble:
      severity: critical
      topics: [nacos]
      wraps: true
      title: {en: 'Hessian failed while it set up a serializer, often because an old version conflicts with Nacos', zh: 'Hessian 创建序列化器时失败，常因旧版本与 Nacos 冲突'}
      cause: {en: 'The server was built into a program of your own, and another library brings hessian 3.', zh: 'Nacos 服务端被集成到自己的程序中，而其他依赖引入了 hessian 3。'}
      remedy: {en: 'Set com.caucho:hessian to 4.0.63 in dependencyManagement, and exclude the old one where mvn dependency:tree shows it.', zh: '在 dependencyManagement 中把 com.caucho:hessian 设为 4.0.63，并在 mvn dependency:tree 显示的位置排除旧版本。'}
      see: https://github.com/alibaba/nacos/issues/12774
    source: {class: 'NacosHessianSerializerFactory', versions: '>=2.2.3'}
    samples:
      - line: '    com.caucho.hessian.io.SerializerFactory.getClassFactory()Lcom/caucho/hessian/io/ClassFactory;'
  - id: reasons-usual.raft-alpha
    says: {en: 'a test version of Nacos 2.0 fails with its own raft', zh: 'Nacos 2.0 的测试版自身的 Raft 有缺陷'}
    reason: '^.*consistency\.entity\.WriteRequest cannot be cast to '
    trouble:
      severity: critical
      topics: [nacos]
      title: {en: 'a test version of Nacos 2.0 has a bug in raft', zh: 'Nacos 2.0 的测试版自身的 Raft 有缺陷'}
      cause: {en: '2.0.0-ALPHA.1 answers a write with the wrong kind of message.', zh: '2.0.0-ALPHA.1 对写请求返回了错误类型的消息。'}
      remedy: {en: 'Install a final version, 2.0.4 or later.', zh: '安装 2.0.4 及以后的正式版本。'}
      last-resort: {risk: raft-all, en: 'If the error comes back', zh: '若错误再次出现'}
      see: https://github.com/alibaba/nacos/issues/4557
    source: {class: 'JRaftServer', versions: '2.0.0-ALPHA.1'}
    samples:
      - line: 'java.lang.ClassCastException: com.alibaba.nacos.consistency.entity.WriteRequest cannot be cast to com.alibaba.nacos.consistency.entity.Response'
  - id: reasons-work.raft-member-gone
    before: [reasons-work.raft-halted]
    says: {en: 'raft cannot reach one of its members', zh: 'Raft 无法访问某个成员'}
    reason: '^.*(?:Fail to check (?:replicator|install snapshot) connection to peer=|transient failure on this channel |This channel \S{1,200} has started shutting down|Channel ?\[[^\]]{1,200}\] in \[\w{1,20}\] state \d{1,9} times)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting, disturbed]
      title: {en: 'raft cannot reach one of its members', zh: 'Raft 无法访问某个成员'}
      cause: {en: 'That node is down, or its raft port (main port minus 1000, by default 7848) is closed. Raft also remembers its members in data/protocol, so it keeps calling a node that was removed or has a new address.', zh: '该节点未运行，或其 Raft 端口（主端口 -1000，默认 7848）不通。Raft 还会把成员记在 data/protocol 中，因此会一直访问已下线或已换地址的节点。'}
      remedy: {en: 'If that node belongs to the cluster, {if !pod}start it{/}{if pod}find out why its pod is not ready{/} and test its raft port with nc -vz. If not, take it out of every cluster.conf, and out of raft: POST the command removePeer with the value IP:7848 as JSON to {path:raft}. {if >=3}3.x answers "success" even if that fails, so check the members with nacoscope status.{/}', zh: '若该节点属于集群，请{if !pod}启动它{/}{if pod}查明其 Pod 未就绪的原因{/}并用 nc -vz 测试其 Raft 端口。若不属于，请从所有 cluster.conf 中删除，并从 Raft 中移除：向 {path:raft} POST 一个 JSON，command 为 removePeer，value 为 IP:7848。{if >=3}3.x 即使失败也返回 success，请用 nacoscope status 核对成员。{/}'}
      last-resort: {risk: raft-peers, en: 'If that is not possible', zh: '若无法做到'}
      see: https://github.com/sofastack/sofa-jraft/issues/1146
    source: {class: 'jraft ReplicatorGroupImpl, GrpcClient', versions: 'all', basis: log}
    samples:
      - line: 'Fail to check install snapshot connection to peer=10.0.0.9:7848'
      - line: 'There has been some transient failure on this channel 10.0.0.9:7848.'
      - line: 'This channel 10.0.0.9:7848 has started shutting down.'
      - line: 'Fail to check replicator connection to peer=10.0.0.9:7848, replicatorType=Learner.'
      - line: 'Channel[10.0.0.9:7848] in [INACTIVE] state 3 times, it has been removed from the pool.'
  - id: reasons-work.raft-halted
    before: [reasons-work.node-unreached]
    says: {en: 'a raft group has stopped on this node after an earlier error', zh: '某个 Raft 组因之前的错误在本节点停止工作'}
    reason: '^.*(?:FSMCaller already in error status|FSMCaller is stopped, can not apply)'
    trouble:
      severity: notice
      wraps: true
      unless: [starting]
      title: {en: 'a raft group has stopped on this node after an earlier error', zh: '某个 Raft 组因之前的错误在本节点停止工作'}
      cause: {en: 'After a full disk, a lack of memory or an entry that it could not apply, raft takes no more changes until the node is restarted.', zh: '磁盘已满、内存不足或某条日志无法应用之后，Raft 在节点重启前不再接受变更。'}
      remedy: {en: 'Find the first "Encountered an error" in logs/alipay-jraft.log, fix what it names, and restart this node.', zh: '在 logs/alipay-jraft.log 中找到第一条 “Encountered an error”，排除其原因后重启该节点。'}
    source: {class: 'jraft FSMCallerImpl', versions: 'all'}
    samples:
      - line: 'FSMCaller is stopped, can not apply new task.'
      - line: 'FSMCaller already in error status, ignore new error.'
  - id: reasons.port-not-known-yet
    before: [reasons.no-raft-leader, reasons.old-mode-left]
    says: {en: 'a node looked for itself before it knew its port', zh: '节点在得知自身端口之前查找了自己'}
    harmless: true
    reason: '^.*unable to find local peer: [\w.-]{1,128}:0, all peers: \[\]'
    trouble:
      severity: notice
      title: {en: 'a node looked for itself before it knew its port', zh: '节点在得知自身端口之前查找了自己'}
      cause: {en: 'A task of the naming module ran in the first seconds of a start, before the port was open.', zh: '命名模块的一个任务在启动的最初几秒、端口打开之前就运行了。'}
      remedy: {en: 'There is nothing to do if the node came up.', zh: '只要节点已启动完成，就无需处理。'}
    source: {class: 'RaftPeerSet', versions: 'all'}
    samples:
      - line: 'java.lang.IllegalStateException: unable to find local peer: 10.0.0.2:0, all peers: []'
  - id: reasons.old-mode-left
    before: [reasons.self-unknown]
    says: {en: 'a node has an empty member list for the raft of 1.x', zh: '节点的 1.x Raft 成员列表为空'}
    reason: '^.*unable to find local peer: (?<peer>[^,\s]{1,128}), all peers: \[\]'
    trouble:
      severity: warning
      unless: [starting]
      title: {en: '{peer} has an empty member list for the raft of 1.x', zh: '{peer} 的 1.x Raft 成员列表为空'}
      cause: {en: 'The cluster may not have formed: the node uses an address that differs from the one in cluster.conf, or cannot reach the others. In a healthy 2.0 or 2.1 cluster it only means that {peer} has left the 1.x mode and something still sends 1.x requests.', zh: '可能是集群没有组建成功：节点自身地址与 cluster.conf 不一致，或连不上其他节点。若 2.0、2.1 集群运行正常，则只表示 {peer} 已退出 1.x 兼容模式，而仍有调用方使用旧接口。'}
      remedy: {en: 'Check that {peer} is in cluster.conf of all nodes, spelled the same. If not, correct it or set {setting:inetutils.ip-address}. If it is, test ports 7848 and 9849 between the nodes. {if <2.2}Only if all are UP and 2.x, end the 1.x mode: PUT {path:switches}?entry=doubleWriteEnabled&value=false{/}', zh: '确认所有节点的 cluster.conf 中都有 {peer} 且写法一致。若没有，修正该文件或设置 {setting:inetutils.ip-address}；若有，测试节点间的 7848 和 9849 端口。{if <2.2}仅当所有节点均为 UP 且都是 2.x 时，才关闭双写：PUT {path:switches}?entry=doubleWriteEnabled&value=false{/}'}
      see: https://github.com/alibaba/nacos/issues/10163
    source: {class: 'RaftPeerSet', versions: '2.0.0–2.1.2', basis: log}
    samples:
      - line: 'java.io.IOException: failed to req API:http://10.0.0.2:8848/nacos/v1/ns/operator/cluster/state. code:500 msg: caused: unable to find local peer: 10.0.0.2:8848, all peers: [];'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons.self-unknown
    before: [reasons.native-library]
    says: {en: 'a node does not find itself in its own member list', zh: '节点在自己的成员列表中找不到自身'}
    reason: '^.*unable to find local peer: (?<peer>[^,\s]{1,128})'
    trouble:
      severity: critical
      title: {en: '{peer} does not find itself in its own member list', zh: '{peer} 在自己的成员列表中找不到自身'}
      cause: {en: 'The address that it announces is not in its cluster.conf, or is written there differently.', zh: '它对外宣告的地址不在其 cluster.conf 中，或写法不同。'}
      remedy: {en: 'List {peer} in cluster.conf on all nodes exactly as it announces itself, or set {setting:server.ip} on it to the address in that file.', zh: '在所有节点的 cluster.conf 中按它宣告的地址列出 {peer}，或在该节点上把 {setting:server.ip} 设为列表中的地址。'}
    source: {class: 'RaftPeerSet', versions: '<2.2.0'}
    samples:
      - line: 'java.lang.IllegalStateException: unable to find local peer: 10.0.0.7:8848'
        fields: {peer: '10.0.0.7:8848'}
      - line: 'java.io.IOException: failed to req API:http://10.0.0.2:8848/nacos/v1/ns/operator/cluster/state. code:500 msg: caused: unable to find local peer: 10.0.0.2:8848, all peers: [10.0.0.3:8848];'
        fields: {peer: '10.0.0.2:8848'}
  - id: reasons.raft-start
    before: [reasons.dump-failed]
    says: {en: 'a raft group does not start', zh: 'Raft 组无法启动'}
    reason: '^.*(?:Fail to init node, please see|Fail to init node\W{0,8}$)'
    trouble:
      severity: critical
      group: raft-start
      wraps: true
      title: {en: 'a raft group of {node} does not start', zh: '{node} 的 Raft 组无法启动'}
      cause: {en: 'The data in data/protocol/raft are damaged, or another Nacos uses the same data directory: an old process, or a container with the same volume.', zh: 'data/protocol/raft 中的数据损坏，或另一个 Nacos（旧进程、挂载同一个卷的容器）在使用同一数据目录。'}
      remedy: {en: 'logs/alipay-jraft.log has the reason. If a file is locked, end the other Nacos or give each one its own data directory (-Dnacos.home, or its own volume).', zh: '原因见 logs/alipay-jraft.log。若文件被锁，结束另一个 Nacos，或为每个实例指定独立的数据目录（-Dnacos.home 或独立的卷）。'}
      last-resort: {risk: raft-node, en: 'Only if the log says that files are damaged', zh: '仅当日志提示文件损坏时'}
      unless: [application]
      see: https://github.com/alibaba/nacos/issues/11959
    source: {class: 'JRaft', versions: '>=1.3.0'}
    samples:
      - line: 'Fail to init node'
      - line: 'java.lang.IllegalStateException: Fail to init node, please see the logs to find the reason.'
  - id: reasons.no-raft-leader
    before: [reasons.peer-unhealthy]
    says: {en: 'a raft group has no leader', zh: 'Raft 组没有 Leader'}
    reason: '^.*(?:[Ff]ail to get leader of group |The Raft Group \[)(?<raftGroup>[\w-]{1,64}+)'
    trouble:
      severity: info
      title: {en: 'the raft group {raftGroup} has no leader', zh: 'Raft 组 {raftGroup} 没有 Leader'}
      cause: {en: 'None of the members that were asked knew a leader.', zh: '被询问的成员都不知道 Leader。'}
      remedy: {en: 'Check that most members run and reach each other at port 7848, and start once without any -javaagent (SkyWalking).', zh: '确认多数成员在运行且彼此能访问 7848 端口，并去掉 -javaagent（SkyWalking）启动一次。'}
      last-resort: {risk: raft-peers, en: 'If logs/alipay-jraft.log shows old addresses', zh: '若 logs/alipay-jraft.log 中出现旧地址'}
    source: {class: 'CliServiceImpl, JRaftServer', versions: '>=1.3.0', basis: log}
    samples:
      - line: 'java.lang.IllegalStateException: Fail to get leader of group naming_instance_metadata, Unknown leader, Unknown leader, Unknown leader'
        fields: {raftGroup: 'naming_instance_metadata'}
      - line: 'The Raft Group [naming_service_metadata] did not find'
        fields: {raftGroup: 'naming_service_metadata'}
