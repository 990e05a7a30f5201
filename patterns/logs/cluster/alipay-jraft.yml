# alipay-jraft.log: elections, replication and channels.
log: alipay-jraft
patterns:
  - id: alipay-jraft.snapshot-loaded
    says: {en: 'this node replaced the state of a raft group with a snapshot', zh: '本节点用快照替换了 Raft 组的状态'}
    level: INFO
    match: '^Node <(?<raftGroup>naming_persistent_service_v2)/[^>]+> onSnapshotLoadDone, last_included_index: \d+$'
    event: raft-snapshot-loaded
    source: {class: 'SnapshotExecutorImpl', versions: '>=2.0.0'}
    samples:
      - line: 'Node <naming_persistent_service_v2/10.77.0.1:7848> onSnapshotLoadDone, last_included_index: 8'
        fields: {raftGroup: 'naming_persistent_service_v2'}

  - id: alipay-jraft.became-leader
    says: {en: 'this node became leader of a raft group', zh: '本节点成为 Raft 组的 Leader'}
    level: INFO
    match: '^Node <(?<raftGroup>[^/>]+)/(?<leader>[^>]+)> become leader of group, term=(?<term>\d+), conf=(?<members>.*), oldConf=.*\.$'
    event: raft-became-leader
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> become leader of group, term=1, conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848, oldConf=.'
        fields: {raftGroup: 'nacos_config', leader: '10.77.0.3:7848', term: '1', members: '10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848'}
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> become leader of group, term=1, conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848, oldConf=.'
        fields: {raftGroup: 'naming_service_metadata', leader: '10.77.0.3:7848', term: '1', members: '10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848'}
      - line: 'Node <lock_acquire_service_v2/10.77.0.2:7848> become leader of group, term=1, conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848, oldConf=.'
        fields: {raftGroup: 'lock_acquire_service_v2', leader: '10.77.0.2:7848', term: '1', members: '10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848'}
  - id: alipay-jraft.pre-vote
    says: {en: 'this node lost the leader of a raft group and asks whether to elect', zh: '本节点失去 Raft 组 Leader，开始预投票'}
    level: INFO
    match: '^Node <(?<raftGroup>[^/>]+)/(?<peer>[^>]+)> term (?<term>\d+) start preVote\.$'
    event: raft-pre-vote
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> term 0 start preVote.'
        fields: {raftGroup: 'nacos_config', peer: '10.77.0.3:7848', term: '0'}
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> term 0 start preVote.'
        fields: {raftGroup: 'naming_service_metadata', peer: '10.77.0.3:7848', term: '0'}
      - line: 'Node <lock_acquire_service_v2/10.77.0.2:7848> term 0 start preVote.'
        fields: {raftGroup: 'lock_acquire_service_v2', peer: '10.77.0.2:7848', term: '0'}
  - id: alipay-jraft.pre-vote-ignored
    says: {en: 'another node has lost the leader that this node still has', zh: '其它节点失去 Leader，而本节点仍有 Leader'}
    level: INFO
    match: '^Node <(?<raftGroup>[^/>]+)/[^>]+> ignore PreVoteRequest from (?<peer>[^,]+), term=\d+, currTerm=\d+, because the leader \S+''s lease is still valid\.$'
    event: raft-pre-vote-ignored
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.1:7848> ignore PreVoteRequest from 10.77.0.2:7848, term=2, currTerm=1, because the leader 10.77.0.3:7848''s lease is still valid.'
        fields: {raftGroup: 'nacos_config', peer: '10.77.0.2:7848'}
      - line: 'Node <naming_service_metadata/10.77.0.1:7848> ignore PreVoteRequest from 10.77.0.3:7848, term=2, currTerm=1, because the leader 10.77.0.2:7848''s lease is still valid.'
        fields: {raftGroup: 'naming_service_metadata', peer: '10.77.0.3:7848'}
      - line: 'Node <naming_instance_metadata/10.77.0.1:7848> ignore PreVoteRequest from 10.77.0.3:7848, term=2, currTerm=2, because the leader 10.77.0.2:7848''s lease is still valid.'
        fields: {raftGroup: 'naming_instance_metadata', peer: '10.77.0.3:7848'}
  - id: alipay-jraft.no-quorum
    says: {en: 'the leader of a raft group stepped down: too few nodes answer', zh: '多数节点失联，Leader 退位'}
    level: WARN
    match: '^Node <(?<raftGroup>[^/>]+)/[^>]+> steps down when alive nodes don''t satisfy quorum, term=(?<term>\d+), deadNodes=.*, conf=.*\.$'
    event: raft-step-down
    set: {b: 1}
    trouble:
      severity: critical
      after: {count: 2, seconds: 10}
      about: raftGroup
      unless: [starting, disturbed]
      title: {en: '{node} gave up leading the raft group {raftGroup}: most nodes do not answer', zh: '{node} 放弃了 Raft 组 {raftGroup} 的 Leader：多数节点没有响应'}
      cause: {en: 'Without a majority of its nodes, a group accepts no changes to configurations in an embedded database, persistent instances or switches.', zh: '没有多数节点时该组无法写入：内嵌数据库的配置、持久化实例和开关都不能修改。'}
      remedy: {en: '{if !pod}Start the missing nodes{/}{if pod}Find out why pods are not ready (kubectl get pods){/}, and check port 7848 between all of them: nc -vz HOST 7848. More than half of the nodes must be running.', zh: '{if !pod}启动缺少的节点{/}{if pod}查明 Pod 未就绪的原因（kubectl get pods）{/}，并检查所有节点之间的 7848 端口：nc -vz HOST 7848。必须有多数节点在运行。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.2:7848> steps down when alive nodes don''t satisfy quorum, term=2, deadNodes=10.77.0.3:7848,10.77.0.1:7848, conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848.'
        fields: {raftGroup: 'nacos_config', term: '2'}
      - line: 'Node <naming_service_metadata/10.77.0.2:7848> steps down when alive nodes don''t satisfy quorum, term=1, deadNodes=10.77.0.3:7848,10.77.0.1:7848, conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848.'
        fields: {raftGroup: 'naming_service_metadata', term: '1'}
      - line: 'Node <naming_instance_metadata/10.77.0.3:7848> steps down when alive nodes don''t satisfy quorum, term=1, deadNodes=10.77.0.2:7848,10.77.0.1:7848, conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848.'
        fields: {raftGroup: 'naming_instance_metadata', term: '1'}
  - id: alipay-jraft.vote-timeout
    says: {en: 'an election found no majority', zh: '选举未获多数'}
    level: WARN
    match: '^Candidate node <(?<raftGroup>[^/>]+)/[^>]+> term (?<term>\d+) steps down when election reaching vote timeout: .*$'
    event: raft-step-down
    trouble:
      severity: critical
      after: {count: 3, seconds: 30}
      about: raftGroup
      unless: [starting, disturbed]
      title: {en: '{node} finds no majority to elect a leader of {raftGroup}', zh: '{node} 选举 {raftGroup} 的 Leader 时得不到多数票'}
      cause: {en: 'Too few nodes are running or can reach each other, or their member lists differ.', zh: '在运行或能互相访问的节点不足，或各节点的成员列表不同。'}
      remedy: {en: '{if !pod}Start the missing nodes{/}{if pod}Find out why pods are not ready (kubectl get pods){/}, check port 7848 between all of them (nc -vz HOST 7848), and make cluster.conf the same everywhere.', zh: '{if !pod}启动缺少的节点{/}{if pod}查明 Pod 未就绪的原因（kubectl get pods）{/}，检查所有节点之间的 7848 端口（nc -vz HOST 7848），并使各节点的 cluster.conf 一致。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Candidate node <naming_persistent_service/10.77.0.1:7848> term 1 steps down when election reaching vote timeout: fail to get quorum vote-granted.'
        fields: {raftGroup: 'naming_persistent_service', term: '1'}
      - line: 'Candidate node <naming_persistent_service_v2/10.77.0.1:7848> term 1 steps down when election reaching vote timeout: fail to get quorum vote-granted.'
        fields: {raftGroup: 'naming_persistent_service_v2', term: '1'}
  - id: alipay-jraft.leader-stop
    says: {en: 'this node stops being a leader of some group', zh: '本节点不再是某 Raft 组的 Leader'}
    level: INFO
    match: '^onLeaderStop: status=.*\.$'
    event: raft-step-down
    source: {class: 'StateMachineAdapter', versions: 'all'}
    samples:
      - line: 'onLeaderStop: status=Status[ESHUTDOWN<1007>: Raft node is going to quit.].'
      - line: 'onLeaderStop: status=Status[ERAFTTIMEDOUT<10001>: Majority of the group dies: 2/3].'
      - line: 'onLeaderStop: status=Status[EHIGHERTERMRESPONSE<10008>: Raft node receives higher term RequestVoteRequest.].'
  - id: alipay-jraft.stop-following
    says: {en: 'this node stops following a leader', zh: '本节点停止跟随 Leader'}
    level: INFO
    match: '^onStopFollowing: LeaderChangeContext \[leaderId=[^,]*, term=\d+, status=.*\]\.$'
    event: raft-step-down
    source: {class: 'StateMachineAdapter', versions: 'all'}
    samples:
      - line: 'onStopFollowing: LeaderChangeContext [leaderId=10.77.0.3:7848, term=1, status=Status[ESHUTDOWN<1007>: Raft node is going to quit.]].'
      - line: 'onStopFollowing: LeaderChangeContext [leaderId=10.77.0.3:7848, term=1, status=Status[ESHUTDOWN<1007>: Raft node is going to quit.]].'
  - id: alipay-jraft.rpc-failed
    says: {en: 'replication to another node fails', zh: '向其它节点复制失败'}
    level: WARN
    match: '^Fail to issue RPC to (?<peer>[^,]+), consecutiveErrorTimes=(?<errors>\d+), error=.*?(?:, groupId=(?<raftGroup>[^,\s]+))?$'
    event: raft-rpc-failed
    trouble:
      severity: warning
      topics: [peer]
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot send its raft log to {peer}', zh: '{node} 无法向 {peer} 发送 Raft 日志'}
      cause: {en: '{peer} is down, does not answer at port 7848, or does not take part in the group.', zh: '{peer} 未运行、7848 端口没有响应，或没有加入该组。'}
      remedy: {en: 'Check that {peer} runs, and try that address and port from {node} with nc -vz. If it answers, read logs/alipay-jraft.log there.', zh: '确认 {peer} 在运行，并在 {node} 上用 nc -vz 测试该地址和端口。若能通，查看对方的 logs/alipay-jraft.log。'}
    source: {class: 'Replicator', versions: 'all'}
    samples:
      - line: 'Fail to issue RPC to 10.77.0.3:7848, consecutiveErrorTimes=10, error=Status[EINTERNAL<1004>: RPC exception:DEADLINE_EXCEEDED: deadline exceeded after 2499908710ns. [remote_addr=10.77.0.3/10.77.0.3:7848]]'
        fields: {peer: '10.77.0.3:7848', errors: '10'}
      - line: 'Fail to issue RPC to 10.77.0.3:7848, consecutiveErrorTimes=1, error=Status[EINTERNAL<1004>: RPC exception:UNKNOWN], groupId=naming_instance_metadata'
        fields: {peer: '10.77.0.3:7848', errors: '1', raftGroup: 'naming_instance_metadata'}
      - line: 'Fail to issue RPC to 10.77.0.1:7848, consecutiveErrorTimes=10, error=Status[ENOENT<1012>: Peer id not found: 10.77.0.1:7848, group: naming_service_metadata]'
        fields: {peer: '10.77.0.1:7848', errors: '10'}
  - id: alipay-jraft.heartbeat-failed
    says: {en: 'a heartbeat to another node failed', zh: '向其它节点的心跳失败'}
    level: WARN
    match: '^Heartbeat to peer (?<peer>\S+) failure, try to send a probe request, groupId=.*\.$'
    trouble:
      severity: warning
      topics: [peer]
      group: connect-failed
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot reach the raft port of {peer}', zh: '{node} 无法访问 {peer} 的 Raft 端口'}
      cause: {en: 'That node is down, has another address now, or a firewall blocks its raft port, the main port - 1000 (7848 for 8848). Offline states, weights and metadata reach it only through this port.', zh: '该节点已停止、地址已变更，或防火墙拦截了它的 Raft 端口（主端口 - 1000，8848 对应 7848）。上下线状态、权重与元数据只通过该端口同步。'}
      remedy: {en: 'Check that {peer} runs and still has that address{if cluster}, and open its raft port (main port - 1000) between all nodes{/}.', zh: '确认 {peer} 在运行且地址未变{if cluster}，并在所有节点之间开放其 Raft 端口（主端口 - 1000）{/}。'}
    source: {class: 'Replicator', versions: 'all'}
    samples:
      - line: 'Heartbeat to peer 10.77.0.3:7848 failure, try to send a probe request, groupId=naming_service_metadata.'
        fields: {peer: '10.77.0.3:7848'}
  - id: alipay-jraft.vote-message
    says: {en: 'a message of an election', zh: '选举消息'}
    level: INFO
    match: '^Node <[^/>]+/[^>]+> received (?:invalid )?(?:PreVoteRequest|PreVoteResponse|RequestVoteRequest|RequestVoteResponse|TimeoutNowRequest) from [^,]+, .*$'
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> received TimeoutNowRequest from 10.77.0.2:7848, term=1.'
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> received TimeoutNowRequest from 10.77.0.2:7848, term=1.'
      - line: 'Node <lock_acquire_service_v2/10.77.0.3:7848> received TimeoutNowRequest from 10.77.0.2:7848, term=1.'
      - line: 'Node <nacos_config/10.77.0.1:7848> received PreVoteResponse from 10.77.0.3:7848, term=0, granted=true.'
      - line: 'Node <lock_acquire_service_v2/10.77.0.1:7848> received PreVoteRequest from 10.77.0.2:7848, term=1, currTerm=0, granted=true, requestLastLogId=LogId [index=0, term=0], lastLogId=LogId [index=0, term=0].'
      - line: 'Node <lock_acquire_service_v2/10.77.0.1:7848> received RequestVoteRequest from 10.77.0.2:7848, term=1, currTerm=0.'
      - line: 'Node <lock_acquire_service_v2/10.77.0.2:7848> received invalid RequestVoteResponse from 10.77.0.1:7848, state not in STATE_CANDIDATE but STATE_LEADER.'
  - id: alipay-jraft.self-vote
    says: {en: 'this node stands for election', zh: '本节点参选'}
    level: INFO
    match: '^Node <[^/>]+/[^>]+> start vote and grant vote self, term=\d+\.$'
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> start vote and grant vote self, term=0.'
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> start vote and grant vote self, term=0.'
      - line: 'Node <lock_acquire_service_v2/10.77.0.2:7848> start vote and grant vote self, term=0.'
  - id: alipay-jraft.node-init
    says: {en: 'a raft group begins on this node, from the data that it has stored', zh: 'Raft 组按本节点保存的数据启动'}
    level: INFO
    match: '^Node <(?<raftGroup>[^/>]+)/[^>]+> init, term=(?<term>\d+), .*$'
    event: raft-initialized
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <lock_acquire_service_v2/10.77.0.1:7848> init, term=0, lastLogId=LogId [index=0, term=0], conf=10.77.0.2:7848,10.77.0.3:7848,10.77.0.1:7848, oldConf=.'
        fields: {raftGroup: 'lock_acquire_service_v2', term: '0'}
  - id: alipay-jraft.node-lifecycle
    says: {en: 'a raft group begins or ends on this node', zh: 'Raft 组在本节点启动或关闭'}
    level: INFO
    match: '^Node <[^/>]+/[^>]+> (?:init ballot box''s lastCommittedIndex=\d+\.|shutdown, currTerm=\d+ state=\w+\.)$'
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.1:7848> init ballot box''s lastCommittedIndex=0.'
      - line: 'Node <nacos_config/10.77.0.3:7848> shutdown, currTerm=1 state=STATE_LEADER.'
  - id: alipay-jraft.group-inactive
    says: {en: 'a raft group of this node is not active: normal while it starts or stops, a fault if it goes on', zh: '本节点的 Raft 组未处于活动状态：启动或停止时属正常，持续出现则是故障'}
    level: WARN
    match: '^Node <(?<raftGroup>[^/>]+)/[^>]+> is not in active state, currTerm=\d+\.$'
    trouble:
      severity: critical
      after: {count: 3, seconds: 30}
      about: raftGroup
      unless: [starting]
      title: {en: 'the raft group {raftGroup} is not active on {node}', zh: 'Raft 组 {raftGroup} 在 {node} 上未处于活动状态'}
      cause: {en: 'The group stopped on this node after an error, and refuses what its leader sends. The node gets none of its changes; for naming_instance_metadata these are the offline states and weights.', zh: '该组在本节点上因错误而停止，不再接受 Leader 发来的内容。本节点收不到该组的任何变更；对 naming_instance_metadata 而言即下线状态和权重。'}
      remedy: {en: 'Find the first error before these lines in alipay-jraft.log and protocol-raft.log, fix its cause, and restart {node}.', zh: '请在 alipay-jraft.log 和 protocol-raft.log 中找到这些行之前的第一条错误，排除其原因后重启 {node}。'}
      see: https://github.com/alibaba/nacos/issues/11178
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <naming_persistent_service/10.77.0.1:7848> is not in active state, currTerm=1.'
        fields: {raftGroup: 'naming_persistent_service'}
  - id: alipay-jraft.vote-unreachable
    says: {en: 'another node could not be asked for its vote', zh: '无法向其它节点请求投票'}
    level: WARN
    match: '^Node <[^/>]+/[^>]+> (?:PreVote|RequestVote) to (?<peer>\S+) error: (?!.*(?:UNAUTHENTICATED|Peer id not found)).*$'
    trouble:
      severity: warning
      topics: [peer]
      group: connect-failed
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot reach the raft port of {peer}', zh: '{node} 无法访问 {peer} 的 Raft 端口'}
      cause: {en: 'That node is down, has another address now, or a firewall blocks its raft port, the main port - 1000 (7848 for 8848). Offline states, weights and metadata reach it only through this port.', zh: '该节点已停止、地址已变更，或防火墙拦截了它的 Raft 端口（主端口 - 1000，8848 对应 7848）。上下线状态、权重与元数据只通过该端口同步。'}
      remedy: {en: 'Check that {peer} runs and still has that address{if cluster}, and open its raft port (main port - 1000) between all nodes{/}.', zh: '确认 {peer} 在运行且地址未变{if cluster}，并在所有节点之间开放其 Raft 端口（主端口 - 1000）{/}。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <naming_persistent_service/10.77.0.2:7848> RequestVote to 10.77.0.1:7848 error: Status[EINTERNAL<1004>: RPC exception:UNAVAILABLE: io exception].'
        fields: {peer: '10.77.0.1:7848'}
      - line: 'Node <naming_instance_metadata/10.77.0.2:7848> PreVote to 10.77.0.3:7848 error: Status[EINTERNAL<1004>: RPC exception:DEADLINE_EXCEEDED: deadline exceeded after 4.999898170s. [remote_addr=10.77.0.3/10.77.0.3:7848]].'
        fields: {peer: '10.77.0.3:7848'}
    refuses:
      - 'Node <nacos_config/10.0.0.2:7848> PreVote to 10.0.0.3:7848 error: Status[EINTERNAL<1004>: RPC exception:UNAUTHENTICATED: Nacos server identity not matched].'
      - 'Node <plugin_state/10.0.0.2:7848> PreVote to 10.0.0.3:7848 error: Status[ENOENT<1012>: Peer id not found: 10.0.0.3:7848, group: plugin_state].'
  - id: alipay-jraft.vote-rejected
    says: {en: 'another node was reached, and rejected the request for its vote', zh: '已连上其它节点，但对方拒绝了投票请求'}
    level: WARN
    match: '^Node <(?<raftGroup>[^/>]+)/[^>]+> (?:PreVote|RequestVote) to (?<peer>\S+) error: (?=.*(?:UNAUTHENTICATED|Peer id not found)).*$'
    trouble:
      severity: warning
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{peer} rejects the raft requests of {node}', zh: '{peer} 拒绝了 {node} 的 Raft 请求'}
      cause: {en: 'Its raft port is open. It lacks the group, or does not accept this node.', zh: '其 Raft 端口是通的。它没有该组，或不认可本节点。'}
      remedy: {en: 'Compare the versions, cluster.conf and the server identity of both nodes.', zh: '请比对两个节点的版本、cluster.conf 和服务端身份。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> RequestVote to 10.77.0.1:7848 error: Status[ENOENT<1012>: Peer id not found: 10.77.0.1:7848, group: naming_service_metadata].'
        fields: {raftGroup: 'naming_service_metadata', peer: '10.77.0.1:7848'}
      - line: 'Node <nacos_config/10.0.0.2:7848> PreVote to 10.0.0.3:7848 error: Status[EINTERNAL<1004>: RPC exception:UNAUTHENTICATED: Nacos server identity not matched].'
        fields: {raftGroup: 'nacos_config', peer: '10.0.0.3:7848'}
  - id: alipay-jraft.channel-init-failed
    says: {en: 'another node is not reachable by raft', zh: 'Raft 无法连接其它节点'}
    level: WARN
    match: '^Node <[^/>]+/[^>]+> channel init failed, address=(?<peer>\S+)\.$'
    trouble:
      severity: warning
      topics: [peer]
      group: connect-failed
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot reach the raft port of {peer}', zh: '{node} 无法访问 {peer} 的 Raft 端口'}
      cause: {en: 'That node is down, has another address now, or a firewall blocks its raft port, the main port - 1000 (7848 for 8848). Offline states, weights and metadata reach it only through this port.', zh: '该节点已停止、地址已变更，或防火墙拦截了它的 Raft 端口（主端口 - 1000，8848 对应 7848）。上下线状态、权重与元数据只通过该端口同步。'}
      remedy: {en: 'Check that {peer} runs and still has that address{if cluster}, and open its raft port (main port - 1000) between all nodes{/}.', zh: '确认 {peer} 在运行且地址未变{if cluster}，并在所有节点之间开放其 Raft 端口（主端口 - 1000）{/}。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> channel init failed, address=10.77.0.1:7848.'
        fields: {peer: '10.77.0.1:7848'}
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> channel init failed, address=10.77.0.2:7848.'
        fields: {peer: '10.77.0.2:7848'}
      - line: 'Node <naming_instance_metadata/10.77.0.1:7848> channel init failed, address=10.77.0.3:7848.'
        fields: {peer: '10.77.0.3:7848'}
  - id: alipay-jraft.log-empty
    says: {en: 'the raft log of this node is empty and the leader fills it; that is normal for a new node, but after a restart it means that data/ was lost and belongs on a persistent volume', zh: '本节点的 Raft 日志为空，Leader 正在补齐；新节点属于正常现象，若发生在重启后，说明 data/ 已丢失，应放到持久卷上'}
    match: '^Node <(?<raftGroup>[^/>]+)/[^>]+> reject term_unmatched AppendEntriesRequest from [^,]+, (?:term=(?<term>\d+), prevLogIndex=(?<size>\d+), )?.*lastLogIndex=0,.*$'
    event: raft-log-empty
    level: WARN
    trouble:
      severity: notice
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: 'the raft log of {node} stays empty', zh: '{node} 的 Raft 日志一直为空'}
      cause: {en: 'The node started without its data/protocol and has not caught up yet.', zh: '节点启动时没有 data/protocol 数据，且尚未追上。'}
      remedy: {en: 'Keep data/ on a persistent volume. If it continues, look for snapshot errors in alipay-jraft.log of this node and of the leader.', zh: '把 data/ 放到持久卷上。若持续出现，查看本节点和 Leader 的 alipay-jraft.log 中是否有快照错误。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <naming_instance_metadata/10.77.0.3:7848> reject term_unmatched AppendEntriesRequest from 10.77.0.1:7848, term=2, prevLogIndex=9, prevLogTerm=2, localPrevLogTerm=0, lastLogIndex=0, entriesSize=0.'
        fields: {raftGroup: 'naming_instance_metadata', term: '2', size: '9'}
  - id: alipay-jraft.append-rejected
    says: {en: 'a follower is catching up, or an old leader still sends', zh: 'Follower 追赶中，或旧 Leader 仍在发送'}
    level: WARN
    match: '^Node <[^/>]+/[^>]+> (?:reject term_unmatched|ignore stale) AppendEntriesRequest from [^,]+, (?!.*lastLogIndex=0,).*$'
    trouble:
      severity: notice
      after: {count: 3, seconds: 30}
      unless: [starting, disturbed]
      title: {en: 'two nodes send {node} the changes of one raft group', zh: '有两个节点向 {node} 发送同一 Raft 组的变更'}
      cause: {en: 'An old leader does not know yet that another was elected, or this node is catching up.', zh: '旧 Leader 尚不知道已有新 Leader，或本节点正在追赶。'}
      remedy: {en: 'If it continues, compare the clocks and the network of the nodes.', zh: '若持续出现，请比较各节点的时钟和网络。'}
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> ignore stale AppendEntriesRequest from 10.77.0.1:7848, term=1, currTerm=2.'
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> ignore stale AppendEntriesRequest from 10.77.0.1:7848, term=2, currTerm=3.'
      - line: 'Node <naming_instance_metadata/10.77.0.1:7848> ignore stale AppendEntriesRequest from 10.77.0.3:7848, term=1, currTerm=2.'
      - line: 'Node <naming_instance_metadata/10.77.0.3:7848> reject term_unmatched AppendEntriesRequest from 10.77.0.1:7848, term=2, prevLogIndex=3, prevLogTerm=2, localPrevLogTerm=0, lastLogIndex=2, entriesSize=0.'
  - id: alipay-jraft.priority-changed
    says: {en: 'bookkeeping of an election', zh: '选举优先级'}
    level: INFO
    match: '^Node <[^/>]+/[^>]+> target priority value has changed from: -?\d+, to: -?\d+\.$'
    source: {class: 'NodeImpl', versions: 'all'}
    samples:
      - line: 'Node <nacos_config/10.77.0.3:7848> target priority value has changed from: 0, to: -1.'
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> target priority value has changed from: 0, to: -1.'
      - line: 'Node <naming_instance_metadata/10.77.0.3:7848> target priority value has changed from: 0, to: -1.'
  - id: alipay-jraft.state-machine
    says: {en: 'bookkeeping of the state machine', zh: '状态机记录'}
    level: INFO
    match: '^(?:onLeaderStart: term=\d+\.|onStartFollowing: .*|onShutdown\.)$'
    source: {class: 'StateMachineAdapter', versions: 'all'}
    samples:
      - line: 'onShutdown.'
      - line: 'onLeaderStart: term=1.'
      - line: 'onShutdown.'
      - line: 'onStartFollowing: LeaderChangeContext [leaderId=10.77.0.1:7848, term=1, status=Status[ENEWLEADER<10011>: Raft node receives message from new leader with higher term.]].'
  - id: alipay-jraft.connect-failed
    says: {en: 'a raft port is not reachable', zh: 'Raft 端口不可达'}
    level: ERROR
    match: '^(?:Fail to connect (?:peer )?(?=\S+(?:, remoting exception: | to get leader for group ))|Fail to init sending channel to |Fail to start replicator to peer=|Fail to add a replicator, peer=)(?<peer>[\w.-]++:\d++).*$'
    trouble:
      severity: warning
      topics: [peer]
      group: connect-failed
      after: {count: 3, seconds: 30}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot reach the raft port of {peer}', zh: '{node} 无法访问 {peer} 的 Raft 端口'}
      cause: {en: 'That node is down, has another address now, or a firewall blocks its raft port, the main port - 1000 (7848 for 8848). Offline states, weights and metadata reach it only through this port.', zh: '该节点已停止、地址已变更，或防火墙拦截了它的 Raft 端口（主端口 - 1000，8848 对应 7848）。上下线状态、权重与元数据只通过该端口同步。'}
      remedy: {en: 'Check that {peer} runs and still has that address{if cluster}, and open its raft port (main port - 1000) between all nodes{/}.', zh: '确认 {peer} 在运行且地址未变{if cluster}，并在所有节点之间开放其 Raft 端口（主端口 - 1000）{/}。'}
    source: {class: 'GrpcClient, NodeImpl', versions: 'all'}
    samples:
      - line: 'Fail to add a replicator, peer=10.77.0.3:7848.'
        fields: {peer: '10.77.0.3:7848'}
      - line: 'Fail to init sending channel to 10.77.0.3:7848, group: naming_service_metadata.'
        fields: {peer: '10.77.0.3:7848'}
      - line: 'Fail to init sending channel to 10.77.0.3:7848, group: naming_instance_metadata.'
        fields: {peer: '10.77.0.3:7848'}
      - line: 'Fail to connect 10.77.0.1:7848, remoting exception: java.lang.InterruptedException.'
        fields: {peer: '10.77.0.1:7848'}
      - line: 'Fail to connect peer 10.77.0.1:7848 to get leader for group naming_instance_metadata.'
        fields: {peer: '10.77.0.1:7848'}
      - line: 'Fail to start replicator to peer=10.77.0.3:7848, replicatorType=Follower, groupId=naming_instance_metadata.'
        fields: {peer: '10.77.0.3:7848'}
  - id: alipay-jraft.connected
    says: {en: 'a connection to a raft port was opened', zh: '已建立到 Raft 端口的连接'}
    level: INFO
    log: [alipay-jraft, nacos]
    match: '^The channel (?<peer>\S+) has successfully established\.$'
    event: raft-connected
    source: {class: 'GrpcClient', versions: 'all'}
    samples:
      - line: 'The channel 10.77.0.1:7848 has successfully established.'
        fields: {peer: '10.77.0.1:7848'}
  - id: alipay-jraft.channel
    says: {en: 'a channel between two nodes changed its state', zh: '节点间通道状态变化'}
    level: INFO
    log: [alipay-jraft, nacos]
    match: '^(?:The channel \S+ is in state: \w+\.|Creating new channel to: \S+\.|There has been some transient failure on this channel \S+\.|This channel \S+ has started shutting down\..*|Channel in \w+ state: \S+\.|Channel\[[^\]]+\] in \[\w+\] state \d+ times, .*|Shutdown managed channel: .*|Fail to shutdown managed channel: .*|Connection disconnected: .*)$'
    source: {class: 'GrpcClient', versions: 'all'}
    samples:
      - line: 'Creating new channel to: 10.77.0.2:7848.'
      - line: 'Connection disconnected: /10.77.0.1:57492'
      - line: 'Channel in SHUTDOWN state: 10.77.0.2:7848.'
      - line: 'The channel 10.77.0.1:7848 is in state: IDLE.'
      - line: 'The channel 10.77.0.2:7848 is in state: READY.'
      - line: 'The channel 10.77.0.2:7848 is in state: SHUTDOWN.'
      - line: 'There has been some transient failure on this channel 10.77.0.1:7848.'
      - line: 'This channel 10.77.0.1:7848 has started shutting down. Any new RPCs should fail immediately.'
      - line: 'Channel[10.77.0.2:7848] in [INACTIVE] state 2 times, it has been removed from the pool.'
      - line: 'Shutdown managed channel: 10.77.0.1:7848, ManagedChannelOrphanWrapper{delegate=ManagedChannelImpl{logId=12, target=10.77.0.1:7848}}.'
      - line: 'Fail to shutdown managed channel: ManagedChannelOrphanWrapper{delegate=ManagedChannelImpl{logId=1055, target=10.77.0.3:7848}}.'
  - id: alipay-jraft.replicator
    says: {en: 'the leader side of one follower', zh: 'Leader 侧复制器'}
    level: INFO
    match: '^(?:Replicator .*|Replicator=.*|Stop replicator to .*|ThreadId: Replicator .*|Destroyed peer request context for .*|Peer \S+ is connected.*)$'
    source: {class: 'Replicator', versions: 'all'}
    samples:
      - line: 'Peer 10.77.0.3:7848 is connected.'
      - line: 'Replicator [group: nacos_config, peer: 10.77.0.3:7848, type: Follower] is started'
      - line: 'Destroyed peer request context for nacos_config/PeerPair[10.77.0.1:7848 -> 10.77.0.2:7848]'
      - line: 'Replicator [group: naming_service_metadata, peer: 10.77.0.3:7848, type: Follower] is started'
      - line: 'Replicator [group: lock_acquire_service_v2, peer: 10.77.0.3:7848, type: Follower] is started'
      - line: 'Replicator=Replicator [state=Created, statInfo=<running=null, firstLogIndex=0, lastLogIncluded=0, lastLogIndex=0, lastTermIncluded=0>, peerId=10.77.0.1:7848, type=Follower]@10.77.0.1:7848 is started'
      - line: 'Stop replicator to 10.77.0.2:7848.'
      - line: 'ThreadId: Replicator [state=Destroyed, statInfo=<running=BLOCKING, firstLogIndex=2, lastLogIncluded=0, lastLogIndex=3, lastTermIncluded=0>, peerId=10.77.0.2:7848, groupId=nacos_config, waitId=4, type=Follower] already destroyed, ignore error code: 1001'
  - id: alipay-jraft.meta-saved
    says: {en: 'a vote was written to disk', zh: '投票已落盘'}
    level: INFO
    match: '^Save raft meta, path=.*, term=\d+, votedFor=[^,]*, cost time=[0-4]?\d{1,3} ms$'
    source: {class: 'LocalRaftMetaStorage', versions: 'all'}
    samples:
      - line: 'Save raft meta, path=/home/nacos/nacos/data/protocol/raft/nacos_config/meta-data, term=1, votedFor=0.0.0.0:0, cost time=4 ms'
      - line: 'Save raft meta, path=/home/nacos/nacos/data/protocol/raft/lock_acquire_service_v2/meta-data, term=1, votedFor=0.0.0.0:0, cost time=6 ms'
      - line: 'Save raft meta, path=/home/nacos/nacos/data/protocol/raft/nacos_config/meta-data, term=1, votedFor=0.0.0.0:0, cost time=2 ms'
  - id: alipay-jraft.meta-saved-slowly
    says: {en: 'a vote was written to disk, and that took more than 5 s', zh: '投票已写入磁盘，耗时超过 5 秒'}
    level: INFO
    match: '^Save raft meta, path=.*, term=\d+, votedFor=[^,]*, cost time=(?:[5-9]\d{3}|[1-9]\d{4,}) ms$'
    trouble:
      severity: warning
      after: {count: 2}
      unless: [disturbed]
      title: {en: '{node} needs more than 5 s to write a vote to its disk', zh: '{node} 把一次投票写入磁盘用了 5 秒以上'}
      cause: {en: 'The disk of data/protocol/raft is very slow, or the whole host stood still. An election is given up after 5 s, so leaders change or none is elected.', zh: 'data/protocol/raft 所在磁盘很慢，或整台主机曾停顿。选举 5 秒即超时，因此 Leader 会频繁变更或选不出来。'}
      remedy: {en: 'Watch that disk with "iostat -x 1". Put data/ on a local disk that nothing else keeps busy, not on NFS.', zh: '用 "iostat -x 1" 观察该磁盘。把 data/ 放在不被其它程序占满的本地磁盘上，不要用 NFS。'}
    source: {class: 'LocalRaftMetaStorage', versions: 'all'}
    samples:
      - line: 'Save raft meta, path=/data/meta-data, term=4, votedFor=10.0.0.2:7848, cost time=12000 ms'
      - line: 'Save raft meta, path=/home/nacos/data/protocol/raft/nacos_config/meta-data, term=3, votedFor=10.0.0.2:7848, cost time=7400 ms'
  - id: alipay-jraft.housekeeping
    says: {en: 'bookkeeping of the raft library', zh: 'Raft 库内部记录'}
    level: INFO
    match: '^(?:SPI service .*|Destroy timer: .*|ThreadPool is terminated: .*|The number of active nodes .*|Starts FSMCaller .*|Shutting down FSMCaller.*|RPC server is not started.*|St(?:art|op) the RaftGroupService.*|No data for snapshot reader .*|DB destroyed, .*|-Djraft\..*|\[GRPC\] failed to send response.*|handleRequest group_id: .*|Fail to run ConfigurationChangeDone.*|A timeout read-index response .*|Run timer failed.*)$'
    source: {class: 'jraft', versions: 'all'}
    samples:
      - line: 'Shutting down FSMCaller...'
      - line: 'Starts FSMCaller successfully.'
      - line: '[GRPC] failed to send response.'
      - line: '[GRPC] failed to send response: {}.'
      - line: 'handleRequest group_id: "nacos_config"'
      - line: 'Stop the RaftGroupService successfully.'
      - line: 'Start the RaftGroupService successfully.'
      - line: 'The number of active nodes increment to 1.'
      - line: 'SPI service [com.alipay.sofa.jraft.JRaftServiceFactory - com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory] loading.'
      - line: 'Destroy timer: RepeatedTimer{timeout=null, stopped=true, running=false, destroyed=true, invoking=false, timeoutMs=1800000, name=''JRaft-SnapshotTimer-<lock_acquire_service_v2/10.77.0.1:7848>''}.'
      - line: 'ThreadPool is terminated: JRaft-Global-ElectionTimer, com.alipay.sofa.jraft.util.MetricScheduledThreadPoolExecutor@101960ec[Shutting down, pool size = 0, active threads = 0, queued tasks = 0, completed tasks = 160].'
      - line: 'RPC server is not started in RaftGroupService.'
      - line: 'No data for snapshot reader /home/nacos/nacos/data/protocol/raft/lock_acquire_service_v2/snapshot.'
      - line: 'DB destroyed, the db path is: /home/nacos/nacos/data/protocol/raft/lock_acquire_service_v2/log.'
      - line: '-Djraft.recyclers.maxCapacityPerThread: 4096.'
      - line: 'Fail to run ConfigurationChangeDone, status: Status[EPERM<1008>: Leader stepped down].'
      - line: 'A timeout read-index response finally returned: Status[OK].'
      - line: 'Run timer failed: JRaft-ElectionTimer'
  - id: alipay-jraft.not-a-member
    says: {en: 'this node may not vote: its raft group consists of other addresses', zh: '本节点不能投票：Raft 组由其他地址组成'}
    level: WARN
    match: '^Node <(?<raftGroup>[^/>]+)/(?<address>[^>]+)> can''t do preVote as it is not in conf <ConfigurationEntry \[id=LogId \[index=\d{1,20}, term=\d{1,20}\], conf=(?<members>[^\]> ,]++(?:,[^\]> ,]++)*+).*$'
    event: raft-excluded
    trouble:
      severity: critical
      lasting: true
      unless: [disturbed]
      title: {en: '{node} is not in its raft group: that consists of {members}, and the node calls itself {address}', zh: '{node} 不在自己的 Raft 组中：该组由 {members} 组成，而它自称 {address}'}
      cause: {en: 'Either its address changed, or it was removed from the group. It gets no offline state or weight; if most addresses changed, there is no leader and nobody can set them. Ephemeral instances still register.', zh: '要么它的地址变了，要么它被移出了该组。它收不到下线状态和权重；若多数地址都变了，则没有 Leader，这些内容都无法修改。临时实例仍可注册。'}
      remedy: {en: '{if cluster}Compare those addresses with conf/cluster.conf. If they belong to the other nodes, restart {node}: it then joins again. If they are old, give{/}{if standalone}Give{/} back the old address ({setting:server.ip}) and port (server.port, the raft port + 1000){if cluster}; in a cluster of 2.2 or later, resetPeers on every node also works{/}.', zh: '{if cluster}请将这些地址与 conf/cluster.conf 对照。若它们属于其他节点，重启 {node} 即可重新加入。若是旧地址，{/}请恢复原来的地址（{setting:server.ip}）和端口（server.port，即 Raft 端口 + 1000）{if cluster}；2.2 及以上的集群也可以在每个节点上执行 resetPeers{/}。'}
      last-resort: {risk: raft-standalone, en: 'If that is not possible', zh: '若无法做到'}
      see: https://github.com/alibaba/nacos/issues/9700
    source: {class: 'NodeImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Node <naming_instance_metadata/10.0.0.1:7848> can''t do preVote as it is not in conf <ConfigurationEntry [id=LogId [index=9, term=3], conf=10.0.9.1:7848, oldConf=]>.'
        fields: {raftGroup: 'naming_instance_metadata', address: '10.0.0.1:7848', members: '10.0.9.1:7848'}
      - line: 'Node <naming_service_metadata/10.77.0.3:7848> can''t do preVote as it is not in conf <ConfigurationEntry [id=LogId [index=3, term=1], conf=10.77.0.2:7848,10.77.0.1:7848, oldConf=]>.'
        fields: {raftGroup: 'naming_service_metadata', address: '10.77.0.3:7848', members: '10.77.0.2:7848,10.77.0.1:7848'}
  - id: alipay-jraft.node-other
    says: {en: 'a raft node reports about itself; what it means for naming is not resolved', zh: 'Raft 节点自身的消息，含义未细分'}
    match: '^Node <(?!naming_persistent_service_v2/[^>]+> onSnapshotLoadDone, last_included_index: \d+$)[^>]+> (?!can''t do preVote as it is not in conf <|become leader of group|term \d+ start preVote|ignore PreVoteRequest from [^,]+, term=\d+, currTerm=\d+, because|steps down when alive|received (?:invalid )?(?:PreVote|RequestVote|TimeoutNow)|start vote and|init, term|init ballot box|shutdown, currTerm|is not in active|PreVote to |RequestVote to |channel init failed|reject term_unmatched|ignore stale AppendEntries|target priority|ignore PreVoteRequest from \S+ as it is not in conf|fail to catch up peer |caughtUp failed).+$'
    source: {class: 'NodeImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> can''t do preVote as it is not in conf ConfigurationEntry [id=LogId [index=0, term=0]].'
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> term 3 steps down when higher term from RequestVoteResponse'
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> received InstallSnapshotRequest from 10.0.0.2:7848, lastIncludedLogIndex=12, lastIncludedLogTerm=3, lastLogId=LogId [index=9, term=3].'
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> received stale RequestVoteResponse from 10.0.0.2:7848, term=3, currTerm=4.'
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> ignore stale InstallSnapshotRequest from 10.0.0.2:7848, term=3, currTerm=4.'
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> init ballotBox failed.'
    refuses:
      - 'Node <naming_service_metadata/10.0.0.1:7848> ignore PreVoteRequest from 10.0.0.3:7848 as it is not in conf <x>.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> fail to catch up peer 10.0.0.3:7848 when trying to change peers from [a] to [a, b].'
      - 'Node <naming_service_metadata/10.0.0.1:7848> caughtUp failed, status=Status[ETIMEDOUT<1010>: ETIMEDOUT], peer=10.0.0.3:7848.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> can''t do preVote as it is not in conf <ConfigurationEntry [id=LogId [index=9, term=3], conf=10.0.9.1:7848, oldConf=]>.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> become leader of group, term=1, conf=a, oldConf=.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> term 3 start preVote.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> ignore PreVoteRequest from 10.0.0.2:7848, term=1, currTerm=1, because the leader 10.0.0.3:7848''s lease is still valid.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> steps down when alive nodes don''t satisfy quorum, term=1, deadNodes=x, conf=y.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> received PreVoteResponse from 10.0.0.2:7848, term=1, granted=true.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> received invalid PreVoteResponse from 10.0.0.2:7848, term=1, currTerm=2.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> received RequestVoteRequest from 10.0.0.2:7848, term=1, currTerm=2.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> received TimeoutNowRequest from 10.0.0.2:7848, term=1.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> start vote and grant vote self, term=1.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> init, term=0, lastLogId=LogId [index=0, term=0], conf=a, oldConf=.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> init ballot box''s lastCommittedIndex=0.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> shutdown, currTerm=1 state=STATE_LEADER.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> is not in active state, currTerm=1.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> PreVote to 10.0.0.2:7848 error: Status[x].'
      - 'Node <naming_service_metadata/10.0.0.1:7848> RequestVote to 10.0.0.2:7848 error: Status[x].'
      - 'Node <naming_service_metadata/10.0.0.1:7848> channel init failed, address=10.0.0.2:7848.'
      - 'Node <naming_service_metadata/10.0.0.1:7848> reject term_unmatched AppendEntriesRequest from 10.0.0.2:7848, term=1'
      - 'Node <naming_service_metadata/10.0.0.1:7848> ignore stale AppendEntriesRequest from 10.0.0.2:7848, term=1'
      - 'Node <naming_service_metadata/10.0.0.1:7848> target priority value has changed from: 1, to: 2.'

  - id: alipay-jraft.outsider-ignored
    says: {en: 'a node that is not in the raft group asked for a vote', zh: '不在该 Raft 组中的节点请求投票'}
    level: WARN
    match: '^Node <[^>]+> ignore PreVoteRequest from (?<peer>\S+) as it is not in conf .*$'
    trouble:
      severity: warning
      after: {count: 6, seconds: 120}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} ignores the votes of {peer}, which is not in its raft group', zh: '{node} 忽略 {peer} 的投票：它不在其 Raft 组中'}
      cause: {en: '{peer} was removed from the group, has not joined it, or has another address than the group knows. It gets no offline states or other metadata.', zh: '{peer} 已被移出该组、尚未加入，或其地址与组内记录的不同。它收不到下线状态等元数据。'}
      remedy: {en: 'Compare cluster.conf on all nodes with the address that {peer} announces. If it no longer belongs to the cluster, stop it.', zh: '核对各节点的 cluster.conf 与 {peer} 对外公布的地址。若它已不属于集群，请将其停止。'}
    source: {class: 'NodeImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> ignore PreVoteRequest from 10.0.0.3:7848 as it is not in conf <ConfigurationEntry [id=LogId [index=9, term=3], conf=10.0.0.1:7848,10.0.0.2:7848, oldConf=]>.'
        fields: {peer: '10.0.0.3:7848'}

  - id: alipay-jraft.catch-up-failed
    says: {en: 'the leader could not copy its raft log to a node that is to join the group', zh: 'Leader 未能把 Raft 日志复制给要加入该组的节点'}
    level: WARN
    match: '^Node <[^>]+> (?:fail to catch up peer |caughtUp failed, status=.*, peer=)(?<peer>\S+:\d+)(?: when trying to change peers .*|\.)$'
    trouble:
      severity: warning
      after: {count: 6, seconds: 120}
      about: peer
      unless: [starting, disturbed]
      title: {en: '{node} cannot add {peer} to a raft group', zh: '{node} 无法把 {peer} 加入 Raft 组'}
      cause: {en: '{peer} does not take the raft log in time. Until it has joined, it gets no offline states or other metadata.', zh: '{peer} 未能及时接收 Raft 日志。加入之前，它收不到下线状态等元数据。'}
      remedy: {en: 'Check that {peer} runs, that {node} reaches it, and that it announces the address that cluster.conf lists for it.', zh: '确认 {peer} 在运行、{node} 能访问它，且它对外公布的地址与 cluster.conf 中的一致。'}
    source: {class: 'NodeImpl', versions: '>=1.3.0'}
    samples:
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> fail to catch up peer 10.0.0.3:7848 when trying to change peers from [10.0.0.1:7848, 10.0.0.2:7848] to [10.0.0.1:7848, 10.0.0.2:7848, 10.0.0.3:7848].'
        fields: {peer: '10.0.0.3:7848'}
      - line: 'Node <naming_service_metadata/10.0.0.1:7848> caughtUp failed, status=Status[ETIMEDOUT<1010>: ETIMEDOUT], peer=10.0.0.3:7848.'
        fields: {peer: '10.0.0.3:7848'}

  - id: alipay-jraft.snapshot
    says: {en: 'a raft snapshot is written, read or cleaned up', zh: 'Raft 快照写入、读取或清理'}
    match: '^(?:Loading snapshot, meta=.*|Renam(?:ed|ing) .*|Deleting (?:snapshot|dir) .*|onSnapshotLoadDone,? .*|onSnapshotSave.*|SnapshotExecutor .*|Snapshot .*)$'
    source: {class: 'SnapshotExecutorImpl, LocalSnapshotStorage', versions: '>=1.3.0'}
    samples:
      - line: 'Loading snapshot, meta=last_included_index: 12'
      - line: 'Renamed /home/nacos/data/protocol/raft/nacos_config/snapshot/temp to snapshot_12.'
      - line: 'Renaming /home/nacos/data/protocol/raft/nacos_config/snapshot/temp to snapshot_12.'
      - line: 'Deleting snapshot /home/nacos/data/protocol/raft/nacos_config/snapshot/snapshot_8.'
      - line: 'Deleting dir /home/nacos/data/protocol/raft/nacos_config/snapshot/temp'
      - line: 'onSnapshotLoadDone, last_included_index: 12'
      - line: 'onSnapshotSave success'
      - line: 'SnapshotExecutor is shutting down'
      - line: 'Snapshot dir /home/nacos/data/protocol/raft/nacos_config/snapshot is empty'
  - id: alipay-jraft.error
    says: {en: 'the raft library met an error', zh: 'Raft 库遇到错误'}
    match: '^(?:onError: .*|Unexpected exception.*|Encountered an error=.*|Uncaught exception .*|Fail to (?:append|apply|build|close|copy|create|decode|delete|do|encode|find|flush|get|handle|init log|install|load|lock|make|open|parse|read|recover|refresh|remove|rename|replicate|run a|save|send|set|stop|truncate|write) .*)$'
    source: {class: 'NodeImpl, FSMCallerImpl, LogManagerImpl', versions: '>=1.3.0'}
    samples:
      - line: 'onError: Error{type=ERROR_TYPE_LOG, status=Status[EIO<1014>: Fail to append]}'
      - line: 'Unexpected exception'
      - line: 'Encountered an error=Status[EIO<1014>: x] on StateMachine'
      - line: 'Uncaught exception in thread JRaft-0'
      - line: 'Fail to append something'
      - line: 'Fail to apply something'
      - line: 'Fail to build something'
      - line: 'Fail to close something'
      - line: 'Fail to copy something'
      - line: 'Fail to create something'
      - line: 'Fail to decode something'
      - line: 'Fail to delete something'
      - line: 'Fail to do something'
      - line: 'Fail to encode something'
      - line: 'Fail to find something'
      - line: 'Fail to flush something'
      - line: 'Fail to get something'
      - line: 'Fail to handle something'
      - line: 'Fail to install something'
      - line: 'Fail to load something'
      - line: 'Fail to lock something'
      - line: 'Fail to make something'
      - line: 'Fail to open something'
      - line: 'Fail to parse something'
      - line: 'Fail to read something'
      - line: 'Fail to recover something'
      - line: 'Fail to refresh something'
      - line: 'Fail to remove something'
      - line: 'Fail to rename something'
      - line: 'Fail to replicate something'
      - line: 'Fail to save something'
      - line: 'Fail to send something'
      - line: 'Fail to set something'
      - line: 'Fail to stop something'
      - line: 'Fail to truncate something'
      - line: 'Fail to write something'
      - line: 'Fail to init log storage'
      - line: 'Fail to run a task'
  - id: alipay-jraft.configuration
    says: {en: 'the members of a raft group were set', zh: 'Raft 组成员已设定'}
    match: '^onConfigurationCommitted: .*$'
    source: {class: 'StateMachineAdapter', versions: '>=1.3.0'}
    samples:
      - line: 'onConfigurationCommitted: 10.0.0.1:7848,10.0.0.2:7848,10.0.0.3:7848.'
