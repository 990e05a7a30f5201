# What the rules say that are about troubles of nodes. docs/contributing/extending.md explains the keys.

cluster-misconfigured:
  summary: {en: 'The address or the cluster.conf of a node is wrong', zh: '节点的地址或 cluster.conf 有误'}
  says:
    # A node announces an address that is not in its list.
    main:
      title: {en: '{affected} uses the address {detail}, which is not in its cluster.conf', zh: '{affected} 对外使用的地址 {detail} 不在其 cluster.conf 中'}
      text:
        en: 'The other nodes know it by another address, so they refuse its reports and its forwarded requests. It also disagrees with them about which node is responsible.'
        zh: '其他节点记录的是另一个地址，因此会拒绝该节点的上报和转发；该节点计算出的责任节点也与其他节点不同。'
      advice:
        - en: 'Set {setting:inetutils.ip-address} of {affected} to its address in cluster.conf (for host names: {setting:inetutils.prefer-hostname-over-ip}=true), and restart it. If {detail} is right, write it into cluster.conf on every node.'
          zh: '把 {affected} 的 {setting:inetutils.ip-address} 设为 该节点在 cluster.conf 中的地址（若其中写的是主机名，则设置 {setting:inetutils.prefer-hostname-over-ip}=true），然后重启。若 {detail} 才是正确地址，请写入每个节点的 cluster.conf。'
    # Its list cannot be read.
    unreadable:
      title: {en: '{affected} cannot read its cluster.conf: {detail}', zh: '{affected} 无法读取 cluster.conf：{detail}'}
      text:
        en: 'If one line is wrong, the node reads no members and stays alone. Other nodes do not list the instances that register with it.'
        zh: '只要有一行写错，就读不到任何成员，该节点会成为孤立节点，在它上面注册的实例不会出现在其他节点。'
      advice:
        - en: 'Write one member per line, as ADDRESS:PORT (10.0.0.1:8848). Use the same lines on every node, and restart {affected}.'
          zh: '每行写一个成员，格式为 地址:端口（如 10.0.0.1:8848），各节点内容一致，然后重启 {affected}。'
    # It has no member but itself.
    alone:
      title:
        en: '{affected} runs in cluster mode but has no other member in its cluster.conf'
        zh: '{affected} 以集群模式运行，但 cluster.conf 中没有其他成员'
      text:
        en: 'The file is empty, names only this node, or is in the wrong place. The node keeps waiting for other members and gets no data from them.'
        zh: '该文件为空、只写了本节点，或不在节点读取的位置。它会一直等待其他成员，也得不到任何数据。'
      advice:
        - en: 'Write all members into conf/cluster.conf on every node, one ADDRESS:PORT per line (in the official image: NACOS_SERVERS). If {affected} is the only node, start it standalone (startup.sh -m standalone, in the image MODE=standalone).'
          zh: '把全部成员写入每个节点的 conf/cluster.conf，每行一个 地址:端口（官方镜像使用 NACOS_SERVERS）。若只需要 {affected} 一个节点，请以单机模式启动（startup.sh -m standalone，镜像中为 MODE=standalone）。'
    # Nodes have different lists.
    differing:
      title:
        en: 'The nodes have different members in cluster.conf: {detail} ({affected})'
        zh: '各节点 cluster.conf 中的成员不一致：{detail}（{affected}）'
      text:
        en: 'Nodes with different lists disagree about which node is responsible for an instance. They can then refuse each other''s requests.'
        zh: '列表不同的节点对实例的责任归属判断不同：它们可能因此拒绝彼此的请求。'
      advice:
        - en: 'Write the same lines into cluster.conf on every node: names or addresses, but not both. Then restart a node that the others did not list: it has left its raft groups.'
          zh: '让每个节点的 cluster.conf 内容一致，统一用主机名或 IP。之后请重启此前不在其他节点列表中的节点：它已离开 Raft 组。'
    # A node reports to others that do not have it in their lists.
    stranger:
      title:
        en: '{detail} reports to {affected} as a member, but is not in its cluster.conf'
        zh: '{detail} 以成员身份向 {affected} 上报，但不在其 cluster.conf 中'
      text:
        en: 'The line is missing or mistyped in that cluster.conf, or the node at {detail} uses a wrong address. The requests that it forwards are refused.'
        zh: '要么该处缺少或写错了这一行，要么 {detail} 背后的节点使用了错误的地址。它转发的请求会被拒绝。'
      advice:
        - en: 'Compare cluster.conf on all nodes: each must list {detail} in the same form. If that address is wrong, set {setting:inetutils.ip-address} on the node that uses it.'
          zh: '对比所有节点的 cluster.conf：每个都应有 {detail}，且写法一致。若它不是集群使用的地址，请在使用它的节点上设置 {setting:inetutils.ip-address}。'
    # Several nodes run at one time, each by itself.
    standalone:
      title:
        en: '{affected} run standalone, each by itself'
        zh: '{affected} 各自以单机模式运行'
      text:
        en: 'Standalone nodes do not know each other, even with one database. Each lists only the instances that register with it.'
        zh: '单机模式的节点彼此不知道对方，共用一个数据库也是如此。每个节点只列出在它上面注册的实例。'
      advice:
        - en: 'They share no instances. If they should be one cluster, write all of them into conf/cluster.conf and start each without -m standalone (in the image: MODE=cluster and NACOS_SERVERS).'
          zh: '它们之间不共享实例。若应组成一个集群，请把全部节点写入 conf/cluster.conf，并去掉 -m standalone 后启动（镜像中为 MODE=cluster 和 NACOS_SERVERS）。'
    # Its list is empty, and its start does not finish.
    starting:
      title:
        en: '{affected} is still starting, in cluster mode and with an empty member list'
        zh: '{affected} 以集群模式启动但成员列表为空，启动一直未完成'
      text:
        en: 'conf/cluster.conf is missing or empty, and no line shows that an address server supplied members. Cluster mode is the default of the start scripts.'
        zh: 'conf/cluster.conf 不存在或为空，也没有日志表明地址服务器提供了成员。启动脚本默认使用集群模式。'
      advice: alone
  false-positives:
    - en: 'While members are added or replaced, the lists differ until every node has read the new list.'
      zh: '增加或替换成员期间，在每个节点读到新列表之前，各节点的列表会不同。'
  limits:
    settling: {en: 'how long the lists may differ, ms', zh: '列表允许不一致的时间，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/12718

cluster-risk:
  summary: {en: 'Nothing is broken yet, but something can break (needs nacos://)', zh: '目前尚无故障，但存在风险（需要 nacos://）'}
  says:
    # The registry does not fit into one gRPC message.
    size:
      title: {en: 'The registry has {detail}, so a node may not get its copy at the next restart', zh: '注册表已达 {detail}，节点下次重启时可能取不到副本'}
      text:
        en: 'A starting node fetches all instances in one gRPC message, which may have 10 MiB. Without it the node lacks instances, and its consumers do not call them.'
        zh: '节点启动时用一条 gRPC 消息获取全部实例，该消息上限为 10 MiB。取不到时节点会缺少实例，它的消费者不会调用这些实例。'
      advice:
        - en: 'Before a restart, make the metadata smaller, or start the servers with a higher -D{setting:remote.client.grpc.maxinbound.message.size}. 2.5.1 ignores that setting (#13913); 3.0.3 loaded 12 MB without it.'
          zh: '重启之前请减小元数据，或以更大的 -D{setting:remote.client.grpc.maxinbound.message.size} 启动服务端。2.5.1 不读取该配置（#13913）；3.0.3 无需设置即可加载 12 MB。'
    pushEnabled:
      title: {en: 'Pushes are switched off on {affected}', zh: '{affected} 已关闭推送'}
      text: {en: 'Consumers are not sent changes, so they keep calling instances that are offline or gone.', zh: '消费者收不到变更，会继续调用已下线或已注销的实例。'}
      advice:
        - {en: 'Unless that is intended, set the switch pushEnabled to true (PUT ns/operator/switches; 3.x: admin/ns/ops/switches).', zh: '若非有意为之，请把开关 pushEnabled 设为 true（PUT ns/operator/switches；3.x：admin/ns/ops/switches）。'}
    check:
      title: {en: 'Health checks are switched off on {affected}', zh: '{affected} 已关闭健康检查'}
      text: {en: 'An instance that dies without deregistering can stay listed.', zh: '未注销即终止的实例可能一直留在列表中。'}
      advice:
        - {en: 'Unless that is intended, set the switch check to true (PUT ns/operator/switches; 3.x: admin/ns/ops/switches).', zh: '若非有意为之，请把开关 check 设为 true（PUT ns/operator/switches；3.x：admin/ns/ops/switches）。'}
    distro:
      title: {en: 'Distro is switched off on {affected}', zh: '{affected} 已关闭 Distro'}
      text: {en: 'Each node takes itself for the responsible one, so the nodes can overwrite or expire each other''s instances.', zh: '每个节点都认为自己是责任节点，可能互相覆盖或剔除对方的实例。'}
      advice:
        - {en: 'Unless that is intended, set the switch distro to true (PUT ns/operator/switches; 3.x: admin/ns/ops/switches).', zh: '若非有意为之，请把开关 distro 设为 true（PUT ns/operator/switches；3.x：admin/ns/ops/switches）。'}
    status:
      title: {en: 'The status of {affected} is overridden with {detail}', zh: '{affected} 的状态被强制设为 {detail}'}
      text: {en: 'The node accepts or refuses HTTP requests by that status, whatever its real state is.', zh: '无论实际状态如何，该节点都按这个状态接受或拒绝 HTTP 请求。'}
      advice:
        - {en: 'Unless that is intended, set the switch overriddenServerStatus to null.', zh: '若非有意为之，请把开关 overriddenServerStatus 设为 null。'}
    # Every instance of a service fails its health check.
    unhealthy:
      title: {en: 'Every instance of {detail} is unhealthy', zh: '{detail} 的所有实例都不健康'}
      text:
        en: 'Consumers that ask for healthy instances get none, unless the protection threshold returns all.'
        zh: '只查询健康实例的消费者将得不到任何实例，除非保护阈值使其返回全部实例。'
      advice:
        - {en: 'Check that the instances run and that the nodes can reach their ports. Deregister those that are retired.', zh: '请确认这些实例在运行，且节点能访问其端口。已废弃的实例请注销。'}
    # The release has bugs of patterns/bugs.yml that a later one fixes.
    version:
      title: {en: 'Nacos {detail} has {count|a known bug|known bugs} that can make lists wrong: {key}', zh: 'Nacos {detail} 有会使列表出错的已知缺陷：{key}'}
      text: {en: 'It affects {affected}. The manual has the details under "How Nacos behaves".', zh: '涉及 {affected}。详见手册“Nacos 的行为”。'}
      advice:
        - {en: 'Upgrade to {fixed} or a later patch.', zh: '请升级到 {fixed} 或其后的补丁版本。'}
  false-positives:
    - en: 'The size is that of the answers to nacoscope, which is near that of the copy but not the same. A raised limit is not visible in the answers.'
      zh: '该大小取自节点对 nacoscope 的应答，与副本大小接近但不相同。应答中也看不出上限是否已调大。'

connection-flapping:
  summary: {en: 'A client loses its connection again and again', zh: '客户端反复连接又断开'}
  says:
    # A gRPC client.
    main:
      title: {en: 'A client at {detail} loses its connection again and again', zh: '{detail} 上的客户端反复连接又断开'}
      text:
        en: '{count} connections of {detail} each ended within a minute, and the next one followed soon. Each time the instances of that client disappear from the node, and come back with the next connection.'
        zh: '{detail} 连续 {count} 个连接都在一分钟内断开，且随后很快又重新连接。每次断开时，该客户端的实例会从节点上消失，重新连接后恢复。'
      advice:
        - en: 'Check the log and the host of the client for restarts, long pauses, a proxy or firewall on port 9848, and connection limits.'
          zh: '检查该客户端的日志和主机：是否重启或长时间停顿，到 9848 端口之间是否有代理或防火墙，是否有连接数限制。'
    # An HTTP client in a selection of lines that shows only its removals.
    client:
      title: {en: 'The client {detail} was removed {count} times from {affected}', zh: '客户端 {detail} 在 {affected} 上被移除了 {count} 次'}
      text:
        en: '{detail} came back after each removal. A node removes an HTTP client with its instances when it gets no heartbeat for 30 s.'
        zh: '{detail} 每次被移除后又重新出现。节点 30 秒收不到心跳，就会移除 HTTP 客户端及其实例。'
      advice:
        - en: 'Check that {detail} sends a heartbeat every 5 s, and look for restarts or long pauses in its log.'
          zh: '请确认 {detail} 每 5 秒发送一次心跳，并在其日志中查找重启或长时间停顿。'
    # Subscribers of 1.x, which come and go in good health.
    udp:
      title: {en: 'UDP subscribers come and go on {affected}: this is normal', zh: '{affected} 上的 UDP 订阅者反复出现和消失：正常现象'}
      text:
        en: '{clients} {clients|client|clients} without instances connected to {affected} and disconnected again and again ({count} ×). This is how 1.x clients that subscribe over UDP look to a 2.x server. Nothing is wrong.'
        zh: '{affected} 上有 {clients} 个不发布实例的客户端反复连接和断开，共 {count} 次。1.x 客户端经 UDP 订阅时，在 2.x 服务端就会如此表现，并无异常。'
  measures:
    clients: {en: 'clients', zh: '客户端数'}
  false-positives:
    - en: 'Scheduled jobs and tests that connect, do their work and end within a minute look the same.'
      zh: '定时任务或测试程序若在一分钟内完成连接、执行并退出，看起来会完全相同。'
  limits:
    short: {en: 'a connection is short if it ends within this time, ms', zh: '连接持续超过此值不算反复断开，毫秒'}
    next: {en: 'the next connection must come within this time, ms', zh: '下一次连接在此时间内出现，毫秒'}
    least: {en: 'short connections in a row', zh: '连续短连接的次数'}
  see:
    - https://github.com/alibaba/nacos/issues/10733

logged-error:
  summary: {en: 'A node or client logged an error that no other rule explains', zh: '节点或客户端记录了其他规则未说明的错误'}
  says:
    main:
      title: {en: '{node} logged an error that no other rule explains', zh: '{node} 记录了其他规则未说明的错误'}
      text:
        en: 'The pattern of the line gives its meaning, its usual cause and the version that fixes it: nacoscope patterns show ID. It was logged {count} {count|time|times}.'
        zh: '该行的含义、常见原因以及首个修复版本见其模式：nacoscope patterns show ID。共记录 {count} 次。'
      advice:
        - en: 'Follow the advice of the finding. nacoscope explain gives the same advice for a single line.'
          zh: '按结论中的建议处理；nacoscope explain 可对单行日志给出同样说明。'
  measures:
    count: {en: 'count', zh: '次数'}
    episodes: {en: 'separate times', zh: '发生的轮次'}
  false-positives:
    - {en: 'A normal start or stop writes the same lines, and the logs that were read may not show that start or stop.', zh: '若读取的日志中没有启动或停止的记录，启停过程也会留下同样的行。'}
  limits:
    apart: {en: 'lines further apart than this are reported separately, ms', zh: '间隔超过此值的行视为两次事件，毫秒'}

member-flapping:
  summary: {en: 'A node lost contact with another node', zh: '节点之间失联'}
  says:
    # Its requests failed.
    main:
      title: {en: '{from} lost contact with {peer}', zh: '{from} 与 {peer} 失联'}
      text:
        en: '{count} {count|report or verification|reports or verifications} from {from} to {peer} failed.'
        zh: '{from} 对 {peer} 的 {count} 次上报或校验失败。'
      advice:
        - en: 'Check that {peer} runs and is not paused, and that {from} reaches its port {port}. Its logs show which of these failed.'
          zh: '请确认 {peer} 在运行且没有停顿，并且 {from} 能访问它的 {port} 端口。它的日志能说明是哪一项出了问题。'
    # It was taken off the list of healthy members.
    list:
      title: main
      text:
        en: '{from} removed {peer} from its list of healthy members. That list decides which node is responsible for an instance.'
        zh: '{from} 将 {peer} 移出健康成员列表。该列表决定实例由哪个节点负责。'
      advice: main
  measures:
    listChanges: {en: 'member list changes', zh: '成员列表变化次数'}
    port: {en: 'port', zh: '端口'}
  false-positives:
    - {en: 'It looks the same when somebody stops a member on purpose.', zh: '有意停止的成员也会以同样方式失联。'}
  limits:
    apart: {en: 'failures further apart than this are reported separately, ms', zh: '失败间隔超过此值视为两次事件，毫秒'}
    least: {en: 'how many reports must fail', zh: '上报失败多少次才值得报告'}

node-restarted:
  summary: {en: 'A node was restarted', zh: '节点重新启动'}
  says:
    main:
      title: {en: '{affected} started again', zh: '{affected} 重新启动'}
      text:
        en: '{affected} logged a start. {if cluster}Its clients reconnect to other nodes. On {first:11890} to {last:11890} their instances may lose the offline state 3 to 4 min later (#11890).{/}{if standalone}It begins without ephemeral instances, and running clients register them again.{/}'
        zh: '{affected} 记录了启动，{if cluster}其客户端会重连到其他节点。{first:11890} 至 {last:11890} 版本在 3 至 4 分钟后可能丢失这些实例的下线状态（#11890）。{/}{if standalone}启动时没有临时实例，运行中的客户端会重新注册。{/}'
  false-positives:
    - {en: 'Planned restarts and upgrades are also reported.', zh: '计划内的重启和升级同样会列出。'}
  see:
    - https://github.com/alibaba/nacos/issues/11890

node-silent:
  summary: {en: 'A node stopped writing logs for a while', zh: '节点有一段时间没有写任何日志'}
  says:
    # Its peers missed it.
    main:
      title: {en: '{affected} wrote nothing for {silentMs}', zh: '{affected} 有 {silentMs} 没有任何日志'}
      text:
        en: 'All logs of {affected} stop while the other nodes keep writing. The process was paused or killed, or its disk was full.'
        zh: '{affected} 的所有日志都停止，而其他节点仍在继续：进程停顿、被终止，或磁盘已满。'
      advice:
        - en: 'Check that host for GC pauses, CPU limits and a full disk, and whether the process was killed for lack of memory.'
          zh: '检查该主机：GC 停顿、CPU 限流、磁盘，以及进程是否因内存不足被终止。'
    # In the middle of its start.
    starting:
      title: {en: '{affected} wrote nothing for {silentMs} while it started', zh: '{affected} 启动期间有 {silentMs} 没有日志'}
      text:
        en: 'The logs of {affected} paused for {silentMs} during or just after its start. The other nodes cannot reach it during that time.'
        zh: '{affected} 正在启动或刚刚就绪时，日志中断了 {silentMs}。其间其他节点无法访问它。'
      advice:
        - en: 'Nothing to do if it started. If a start takes minutes, it waits for the disk, the database or raft: see nacos.log and start.out.'
          zh: '若已启动成功则无需处理。启动耗时数分钟，通常是在等待磁盘、数据库或 Raft：请查看 nacos.log 与 start.out。'
    # Nobody missed it.
    unnoticed:
      title: {en: 'The logs of {affected} stop for {silentMs}, but no node failed to reach it', zh: '{affected} 的日志中断 {silentMs}，但其他节点都能正常访问它'}
      text:
        en: 'The logs of {affected} have no records for {silentMs}. The other nodes kept writing, and none of them failed to reach it. So the node was probably healthy, and its logs end there or were not written.'
        zh: '有 {silentMs} 没有读取到 {affected} 的任何记录，而其他节点继续写日志，且没有访问它失败的记录。因此很可能是日志在此结束或没有写入，节点本身正常。'
      advice:
        - en: 'Check whether the logs of {affected} were copied completely, whether rotation deleted some, and whether its disk is full. The logs do not show what the node did in that time.'
          zh: '检查 {affected} 的日志是否完整复制、是否已轮转删除，以及磁盘是否已满。该时段内此节点的情况不可见。'
  false-positives:
    - en: 'A node that is cut off and idle may write nothing for a while. It is still running, but the other nodes cannot reach it.'
      zh: '被隔离且空闲的节点可能暂时不写日志：它仍在运行，只是其他节点无法访问它。'
  limits:
    least: {en: 'shortest silence, ms', zh: '最短的静默时间，毫秒'}
    times: {en: 'how many times longer than the longest normal silence of that node', zh: '为该节点自身最长正常静默的多少倍'}
  see:
    - https://github.com/alibaba/nacos/issues/8090

node-slow:
  summary: {en: 'A node was slow because it got almost no CPU', zh: '节点几乎得不到 CPU，响应缓慢'}
  says:
    # Requests waited for it.
    main:
      title: {en: '{affected} was slow: requests waited up to {longestMs} for it', zh: '{affected} 响应缓慢：请求最长等待 {longestMs}'}
      text:
        en: '{affected} runs a task every 3 s, and {late} of {runs} runs were late. The node was not down or paused, and the other nodes could still reach it. Changes to and from such a node are some seconds late.'
        zh: '{affected} 每 3 秒执行一次的例行任务在 {runs} 次中有 {late} 次迟到。它仍在运行并应答：既没有停机也没有停顿，其他节点也没有与它失联。变更到达或离开这样的节点会晚几秒。'
      advice:
        - en: 'Check the CPU limit of {affected} (throttling), its GC log, and the other load on its host.'
          zh: '请检查 {affected} 的 CPU 限额（是否被限流）、GC 日志，以及同一主机上的其他负载。'
    # No request that was read took long.
    unfelt:
      title: {en: '{affected} got almost no CPU', zh: '{affected} 几乎得不到 CPU'}
      text: main
      advice: main
  measures:
    late: {en: 'late runs', zh: '迟到次数'}
    runs: {en: 'runs', zh: '执行次数'}
  false-positives:
    - {en: 'If the clock of the host jumps again and again, the tasks also look late.', zh: '主机时钟被反复调整时，任务看起来也会迟到。'}
  limits:
    late: {en: 'a task is late after this delay, ms', zh: '任务超过应执行时刻多久算迟到，毫秒'}
    share: {en: 'share of late tasks within half a minute, percent', zh: '半分钟内迟到任务的比例，百分数'}
    longest: {en: 'a request that takes this long is a warning, ms', zh: '请求耗时达到此值则为警告，毫秒'}

owner-conflict:
  summary: {en: 'Two nodes think that they are responsible for the same service', zh: '两个节点都认为自己是同一服务的责任节点'}
  says:
    main:
      title: {en: '{from} and {to} both {ended|thought that they were|think that they are} responsible for the same service', zh: '{from} 与 {to} 都认为自己是同一服务的责任节点'}
      text:
        en: '{detail} sent {to} checksums of a service for which {to} is responsible ({count} ×). Both nodes think that they are responsible, so they overwrite each other''s data.'
        zh: '{detail} 向 {to} 发送了由 {to} 自己负责的服务的校验和，共 {count} 次。双方都认为自己是责任节点，会互相覆盖对方的数据。'
      advice:
        - en: 'Their lists of healthy members differ. Check the network between them, and compare their cluster.conf and their member pages.'
          zh: '两者的健康成员列表不同。请检查它们之间的网络是否中断，并比较 cluster.conf 与集群节点页面。'
  false-positives:
    - en: 'While a third node starts or stops, the lists of the other two may differ for some seconds. It is not a fault if it heals within a minute.'
      zh: '第三个节点启动或停止期间，另外两个节点的列表可能有数秒不一致；一分钟内自行恢复的不是故障。'
  see:
    - https://github.com/alibaba/nacos/issues/9184

owner-moved:
  summary: {en: 'The responsible node changed during an operation', zh: '操作前后责任节点发生变化'}
  says:
    main:
      title: {en: 'The responsible node of {subject} changed around the time of the operation', zh: '操作前后 {subject} 的责任节点发生变化'}
      text:
        en: 'The healthy member lists of {affected} show that {detail} became responsible for {subject} within half a minute of the operation through {node}. Heartbeats and changes then go to that node. The old and the new node may differ for a while.'
        zh: '根据 {affected} 的健康成员列表，在经 {node} 的操作前后半分钟内，{subject} 的责任节点变为 {detail}。此后心跳与变更发往该节点，新旧责任节点可能暂时不一致。'
      advice:
        - en: 'Find out why the list changed (see the findings on members and nodes). When it is stable, check the result of the operation on each node.'
          zh: '查明列表变化的原因（见关于成员与节点的发现）；列表稳定后，在各节点确认操作结果。'
  measures:
    changes: {en: 'changes', zh: '变更次数'}
  false-positives:
    - en: 'Every planned restart of a node also changes the responsible nodes. If all nodes applied the operation, there is no problem.'
      zh: '每次计划内的节点重启也会转移责任节点；若操作已在所有节点生效，则没有影响。'

peers-refuse:
  summary: {en: 'A node refuses the requests of another node', zh: '节点拒绝其他节点的请求'}
  says:
    main:
      title: {en: '{to} refuses the requests of {from}', zh: '{to} 拒绝 {from} 的请求'}
      text:
        en: '{from} sent requests as a member of the cluster, and {to} answered with {status}: the two do not trust each other. Nothing that they send over HTTP arrives. On 1.x that is all data; on later versions it is the member reports.'
        zh: '{from} 以集群成员身份发出的请求被 {to} 以 {status} 拒绝：两者互不信任。它们之间经 HTTP 传递的内容都无法送达：1.x 为全部数据，之后的版本为成员上报。'
      advice:
        - en: 'Set {setting:auth.server.identity.key}, {setting:auth.server.identity.value} and the token secret key to the same values on all nodes. Then restart the nodes one by one.'
          zh: '在所有节点上把 {setting:auth.server.identity.key}、{setting:auth.server.identity.value} 以及令牌密钥设为一致，然后逐个重启。'
  false-positives:
    - {en: 'A scanner or a script that runs on the host of a node is refused in the same way.', zh: '在某节点主机上运行的扫描程序或脚本也会以同样方式被拒绝。'}
  see:
    - https://github.com/alibaba/nacos/issues/5253

raft-data-empty:
  summary: {en: 'A node started without its raft data', zh: '节点启动时没有 Raft 数据'}
  says:
    main:
      title: {en: '{affected} started with empty raft data, while the leader had {entries} entries', zh: '{affected} 启动时 Raft 数据为空，而 Leader 已有 {entries} 条记录'}
      text:
        en: 'The group had a leader all the time, and that sends the data again. It is lost only if most nodes start empty together.'
        zh: '该组一直有 Leader，它会重新发送数据。只有多数节点同时以空数据启动时才会丢失。'
      advice:
        - {en: 'Unless the node is new, keep its folder data/ on a persistent volume.', zh: '若这不是新节点，请把它的 data/ 目录放到持久卷上。'}
  measures:
    entries: {en: 'entries', zh: 'entries'}
  false-positives:
    - {en: 'A node that joins the cluster for the first time has no data either.', zh: '首次加入集群的节点同样没有数据。'}

raft-elections:
  summary: {en: 'A raft group elected a leader again and again', zh: 'Raft 组反复选主'}
  says:
    main:
      title: {en: 'The raft group {detail} elected a leader {count} times', zh: 'Raft 组 {detail} 选主 {count} 次'}
      text:
        en: '{detail} elected {count} leaders ({affected}) within {withinMs}, although no node started or stopped. On 2.x and later an offline or online request fails or hangs during each election.'
        zh: '{detail} 在 {withinMs} 内选主 {count} 次（{affected}），其间没有节点启动或停止。2.x 及以后版本每次选主期间，上线、下线操作会失败或挂起。'
      advice:
        - en: 'Check for a slow link on port 7848, a paused node (GC, CPU limits), or a slow disk.'
          zh: '检查 7848 端口的链路是否缓慢，节点是否停顿（GC、CPU 限流），以及磁盘是否缓慢。'
  measures:
    withinMs: {en: 'within', zh: '时间范围'}
  false-positives:
    - {en: 'It looks the same when members are restarted on purpose and their logs were not read.', zh: '未读取日志的成员若有计划内重启，看起来会完全相同。'}
  limits:
    least: {en: 'elections of one group', zh: '同一组的选主次数'}
    within: {en: 'elections within this time are reported together, ms', zh: '在此时间内视为同一次事件，毫秒'}

raft-group-stuck:
  summary: {en: 'A node did not follow its raft group', zh: '节点没有跟上 Raft 组'}
  says:
    # A group on which offline and online do not depend.
    main:
      title: {en: '{affected} did not hear from the leader of the raft group {detail}', zh: '{affected} 与 Raft 组 {detail} 的 Leader 失联'}
      text:
        en: '{affected} asked for votes in {detail} {preVotes} {preVotes|time|times}: it did not hear from the leader of that group.'
        zh: '{affected} 在 {detail} 中发起了 {preVotes} 次预投票：未收到该组 Leader 的消息。'
      advice:
        - en: 'Check port {port} between the nodes. If {affected} still does not follow when the link is back, restart it.'
          zh: '检查节点之间的 {port} 端口。若网络恢复后 {affected} 仍未跟上，请重启该节点。'
    # The group that spreads offline and online.
    metadata:
      title: main
      text:
        en: '{affected} asked for votes in {detail} {preVotes} {preVotes|time|times}: it did not hear from the leader. During that time it got no offline or online changes, even if distro worked.'
        zh: '{affected} 在 {detail} 中发起了 {preVotes} 次预投票：它没有收到 Leader 的消息。在此期间上线、下线变更都无法同步到该节点，即使 Distro 协议同步正常。'
      advice: main
    # A peer without logs does not answer the leader.
    unanswered:
      title: {en: 'The raft port {detail} did not answer {from} for {unansweredMs}', zh: 'Raft 端口 {detail} 有 {unansweredMs} 没有应答 {from}'}
      text:
        en: 'Offline and online states, weights and metadata go through this port, so that node did not get them. Registrations may still have arrived through another port. The logs of that node show whether only this port was closed or the whole node was down.'
        zh: '上线、下线状态、权重和元数据都经此端口同步：在此期间该节点收不到这些变更，而注册数据可能经其他端口正常到达。是仅此端口不通还是整个节点不可用，要看该节点自己的日志。'
      advice:
        - en: 'Keep port {port} (the main port minus 1000) open between all nodes, and check whether that node was running.'
          zh: '请保持 {port} 端口（主端口减 1000）在所有节点之间畅通，并确认该节点当时是否在运行。'
  measures:
    preVotes: {en: 'vote requests', zh: '预投票次数'}
    unansweredMs: {en: 'no answer for', zh: '无应答时长'}
  false-positives:
    - en: 'A node that was removed from the cluster but still runs keeps asking for votes. It is correct that the other nodes ignore it.'
      zh: '已移出集群但仍在运行的节点会一直请求投票，原来的其他节点忽略它是正确的。'
  limits:
    least: {en: 'how many times a node must ask for votes', zh: '请求投票多少次才值得报告'}
    unanswered: {en: 'shortest time in which a node does not answer the leader, ms', zh: '对等节点不应答 Leader 的最短时间，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/10259

raft-member-missing:
  summary: {en: 'A node is not a member of its raft groups', zh: '节点不是其 Raft 组的成员'}
  says:
    # The group consists of the other members.
    main:
      title: {en: '{affected} is not in its raft groups, which consist of {detail}', zh: '{affected} 不在自己的 Raft 组中，该组由 {detail} 组成'}
      text:
        en: 'These addresses belong to other members, so no address has changed. A node leaves its groups when its peers drop it from cluster.conf, and joins only when it starts.'
        zh: '这些地址属于其他成员，因此并非地址变更。节点被其他成员从 cluster.conf 中删除时会离开 Raft 组，且只在启动时才会加入。'
      advice:
        - {en: 'Restart {affected}.', zh: '请重启 {affected}。'}
    # Its addresses belong to no member.
    address:
      title: {en: 'The raft groups of {affected} consist of {detail}, but it now has the address {key}', zh: '{affected} 的 Raft 组由 {detail} 组成，而它现在的地址是 {key}'}
      text:
        en: '{if cluster}Raft stores the addresses of its members. Too few of them still belong to a member to elect a leader.{/}{if standalone}Raft stores the address of the server, and elects no leader under another one.{/}'
        zh: '{if cluster}Raft 会保存成员的地址。其中仍属于现有成员的地址太少，无法选出 Leader。{/}{if standalone}Raft 会保存服务端的地址，地址变化后便无法选出 Leader。{/}'
      advice:
        - {en: '{if cluster}Give the nodes their old addresses back or, in a cluster of 2.2 or later, send resetPeers to every node.{/}{if standalone}Give {affected} its old address back, and fix it with {setting:inetutils.ip-address}.{/}', zh: '{if cluster}请恢复各节点原来的地址；2.2 及以上的集群也可以向每个节点发送 resetPeers。{/}{if standalone}请恢复 {affected} 原来的地址，并用 {setting:inetutils.ip-address} 固定。{/}'}
    # The peers do not list it either.
    list:
      title: {en: '{affected} was removed from its raft groups, which now consist of {detail}', zh: '{affected} 已被移出 Raft 组，该组现由 {detail} 组成'}
      text:
        en: 'The other nodes removed it because their member lists lack it. Putting it back into cluster.conf does not put it back into the groups.'
        zh: '其他节点的成员列表中没有它，因此将它移出。把它重新写入 cluster.conf 并不会使它回到 Raft 组。'
      advice:
        - {en: 'Write it into cluster.conf on every node, then restart {affected}.', zh: '请在每个节点的 cluster.conf 中写入它，然后重启 {affected}。'}
    # Only the leader's logs were read.
    unseen:
      title: {en: '{detail} is a member of the cluster, but not of the raft groups that {from} leads', zh: '{detail} 是集群成员，却不在 {from} 担任 Leader 的 Raft 组中'}
      text:
        en: 'If that node runs, it gets no offline states. Its alipay-jraft.log would show that with "not in conf".'
        zh: '若该节点在运行，它收不到下线状态。它的 alipay-jraft.log 中会出现 "not in conf"。'
      advice:
        - {en: 'Start or restart {detail}: it adds itself to the groups at its start.', zh: '请启动或重启 {detail}：它会在启动时加入各组。'}
  false-positives:
    - {en: 'A node that was retired on purpose and still runs reports the same.', zh: '被有意移除但仍在运行的节点也会如此。'}
  limits:
    joining: {en: 'how long a group may lack a member whose logs were not read, ms', zh: 'Raft 组允许缺少未读取日志的成员的时间，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/9700

raft-no-leader:
  summary: {en: 'A raft group had no leader', zh: 'Raft 组没有 Leader'}
  parts:
    meanwhile:
      en: 'On 2.x and later these requests fail or hang during that time: offline, online, changes of weight or metadata, and registration of persistent instances. Heartbeats and ordinary registrations need no leader, except before {since:servesWithoutLeader} on a node that has had none since its start: it answers HTTP clients with 503.'
      zh: '2.x 及以后版本在此期间无法上线、下线实例，无法修改权重和元数据，也无法注册持久化实例：这些请求会失败或挂起。心跳和普通注册不需要 Leader；但在 {since:servesWithoutLeader} 之前，启动后从未有过 Leader 的节点会以 503 拒绝 HTTP 客户端。'
    before:
      en: 'During that time nobody can change persistent instances, services or switches. Ephemeral instances still work, including offline and online, on nodes that have had a leader since their start.'
      zh: '在此期间无法修改持久化实例、服务和开关；在启动后有过 Leader 的节点上，临时实例及其上下线不受影响。'
    stored:
      en: 'If the addresses of the nodes have changed, alipay-jraft.log says that they are "not in conf". Then give the old addresses back or, in a cluster of 2.2 or later, send resetPeers with the new ones to every node; it needs no restart and deletes nothing.'
      zh: '若节点地址已变更，alipay-jraft.log 中会出现 "not in conf"。此时请恢复原来的地址；2.2 及以上的集群也可以向每个节点发送带新地址的 resetPeers；它无需重启，也不删除数据。'
  says:
    # Most members say so.
    main:
      title: {en: 'The raft group {detail} had no leader', zh: 'Raft 组 {detail} 没有 Leader'}
      text: {en: 'For {leaderlessMs} nothing could be written to {detail}. {meanwhile}', zh: '{detail} 有 {leaderlessMs} 无法写入。{meanwhile}'}
      advice:
        - en: 'Start a majority of the nodes. A node that is listed as UP may not have started its raft groups yet.'
          zh: '请恢复多数节点。列表中显示为 UP 的节点，其 Raft 组可能尚未启动。'
        - en: 'On 3.2.4 and later raft also needs the same {setting:auth.server.identity.key} and .value on all nodes, even with logins off.'
          zh: '3.2.4 起，即使未开启鉴权，Raft 也要求所有节点的 {setting:auth.server.identity.key} 和 .value 一致。'
        - {en: '{stored}', zh: '{stored}'}
    # Too few members' logs were read.
    alone:
      title: {en: '{affected} knew no leader of the raft group {detail}', zh: '{affected} 找不到 Raft 组 {detail} 的 Leader'}
      text:
        en: 'For {leaderlessMs} {affected} knew no leader of {detail}. {meanwhile} Too few logs of the other members were read to know whether they had a leader.'
        zh: '{affected} 有 {leaderlessMs} 不知道 {detail} 的 Leader。{meanwhile}其他成员当时是否有 Leader 不得而知：读取到的成员日志太少。'
      advice:
        - en: 'From 2.0 on, no offline can work without a leader. Check port 7848 (the main port minus 1000) between {affected} and the other members, and whether most of them ran. Add their logs: they show whether this node was cut off or the group had no leader.'
          zh: '2.0 起，没有 Leader 时下线无法生效。检查 {affected} 与其他成员之间的 7848 端口（主端口减 1000），以及多数成员是否在运行。加入其他成员的日志，才能区分单个节点被隔离与整个组没有 Leader。'
    # A node cannot join its groups, and no line names them.
    joining:
      title: {en: '{affected} could not join its raft groups: they had no leader', zh: '{affected} 无法加入 Raft 组：没有 Leader'}
      text: {en: '{affected} tried for {leaderlessMs}. {meanwhile}', zh: '{affected} 尝试了 {leaderlessMs}。{meanwhile}'}
      advice:
        - en: 'From 2.0 on, no offline can work without a leader. Start a majority of the nodes, and check port 7848 (the main port minus 1000) between them.'
          zh: '2.0 起，没有 Leader 时下线无法生效。启动多数节点，并检查节点之间的 7848 端口（主端口减 1000）。'
        - {en: '{stored}', zh: '{stored}'}
    # The raft of 1.x.
    old:
      title: {en: '{affected} found no raft leader', zh: '{affected} 找不到 Raft Leader'}
      text: {en: 'There was no leader for {leaderlessMs}. {before}', zh: '持续 {leaderlessMs}。{before}'}
      advice:
        - en: 'Check that a majority of the members are running and can reach each other on the main port (8848).'
          zh: '确认多数成员正在运行，并且彼此能访问主端口（8848）。'
    # The same, and peers refuse to vote.
    refused:
      title:
        en: '{affected} found no raft leader: {detail} refused to vote for it ({status})'
        zh: '{affected} 找不到 Raft Leader：{detail} 拒绝为其投票（{status}）'
      text:
        en: 'There was no leader for {leaderlessMs}: the other members answer with an error. This happens if their member list does not have the name that {affected} uses, or if they already use the raft of 1.4 (JRaft). {before}'
        zh: '持续 {leaderlessMs}：其他成员有应答，但返回错误。原因通常是它们的成员列表中没有 {affected} 自称的地址，或它们已切换到 1.4 的新 Raft（JRaft）。{before}'
      advice:
        - en: 'Compare cluster.conf on all nodes: use the same lines everywhere, names or addresses but not both. Run one version on all, then restart {affected}.'
          zh: '对比所有节点的 cluster.conf：各处内容相同，统一用主机名或 IP。所有节点使用同一版本，然后重启 {affected}。'
  measures:
    leaderlessMs: {en: 'no leader for', zh: '无 Leader 时长'}
  false-positives:
    - {en: 'If the other nodes were stopped on purpose, the remaining node reports the same.', zh: '其他节点被有意停止后，剩余节点也会报告同样情况。'}
  limits:
    leaderless: {en: 'shortest time without a leader, ms', zh: '没有 Leader 的最短时间，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/10514

redirect-refused:
  summary: {en: 'A node refused requests that another node forwarded to it', zh: '节点拒绝了其他节点转发来的请求'}
  says:
    main:
      title: {en: '{to} refused requests that {detail} forwarded to it', zh: '{to} 拒绝了 {detail} 转发来的请求'}
      text:
        en: '{detail} forwarded {count} {count|request|requests} to {to}. {to} refused {count|it|them}, because its own member list says that it is not responsible. The callers got an error.'
        zh: '{detail} 向 {to} 转发了 {count} 个请求，均被拒绝：按照 {to} 自己的成员列表，它不是责任节点。调用方收到了错误。'
      advice:
        - en: 'Compare the member lists of the nodes at that time (healthy server list changed), and check the network between them.'
          zh: '比较当时各节点看到的成员（healthy server list changed），并检查它们之间的网络是否中断。'
  false-positives:
    - en: 'While a third node starts or stops, the lists of the other two may differ for some seconds. It is not a fault if it heals within a minute.'
      zh: '第三个节点启动或停止期间，另外两个节点的列表可能有数秒不一致；一分钟内自行恢复的不是故障。'
  limits:
    apart: {en: 'refusals further apart than this are reported separately, ms', zh: '拒绝间隔超过此值视为两次事件，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/12718
    - https://github.com/alibaba/nacos/issues/1503

switch-changed:
  summary: {en: 'Somebody switched off sync, heartbeat checks or pushes', zh: '有人关闭了节点间同步、心跳检查或推送'}
  says:
    # Forwarding and sync between the nodes.
    distro:
      title: {en: 'Somebody switched off distro, the sync between nodes', zh: '有人关闭了节点间同步（开关 Distro）'}
      text:
        en: '{detail}=false was set through {affected}. Since then every node thinks that it is responsible for everything and forwards nothing. The lists of the nodes become more and more different.'
        zh: '经 {affected} 设置了 {detail}=false。此后每个节点都认为自己负责全部数据且不再转发请求，各节点的列表会逐渐不一致。'
      advice:
        - en: 'Set it back: PUT {path:switches}?entry={detail}&value=true.'
          zh: '恢复设置：PUT {path:switches}?entry={detail}&value=true。'
    # The checks of heartbeats.
    check:
      title: {en: 'Somebody switched off the heartbeat checks', zh: '有人关闭了心跳检查（开关 check）'}
      text:
        en: '{detail}=false was set through {affected}. Since then no node marks instances unhealthy or removes them when their heartbeats stop.'
        zh: '经 {affected} 设置了 {detail}=false。此后实例停止心跳时，所有节点都不会将其标记为不健康或移除。'
      advice: distro
    # Pushes to subscribers.
    pushEnabled:
      title: {en: 'Somebody switched off pushes to subscribers', zh: '有人关闭了向订阅者的推送（开关 pushEnabled）'}
      text:
        en: '{detail}=false was set through {affected}. Since then no node pushes changes to subscribers. They see a change only when they ask for the list.'
        zh: '经 {affected} 设置了 {detail}=false。此后所有节点都不再向订阅者推送变更，订阅者只能靠主动拉取得知。'
      advice: distro
    # Any of them, on one node for a test.
    debug:
      case: oneNode
      title: {en: 'Somebody switched off {detail} on {affected}', zh: '有人在 {affected} 上关闭了开关 {detail}'}
      text:
        en: '{detail}=false was set only on {affected} (debug=true). That node behaves differently from the other nodes until the switch is set back.'
        zh: '{detail}=false 仅在 {affected} 上生效（debug=true）：恢复之前，该节点的行为与其他节点不同。'
      advice: distro
  false-positives:
    - {en: 'Somebody may have switched it off on purpose, for maintenance.', zh: '可能是为了维护而有意关闭。'}
  see:
    - https://github.com/alibaba/nacos/issues/9635

sync-failed:
  summary: {en: 'A node could not send its changes to another node', zh: '节点无法把变更同步给其他节点'}
  says:
    # Changes could not be sent.
    main:
      title: {en: '{from} could not send its changes to {peer}', zh: '{from} 无法把变更同步给 {peer}'}
      text:
        en: '{count} {count|message|messages} from {from} to {peer} failed or {count|was|were} cancelled.'
        zh: '{from} 发往 {peer} 的 {count} 次同步失败或被取消。'
      advice:
        - en: 'Check the network between the two (port 8848, on 2.x and later also 9849), and whether {peer} was paused.'
          zh: '检查两节点之间的网络（8848 端口，2.x 及以后还有 9849 端口），以及 {peer} 是否停顿。'
    # A node that started could not take over the data of another one.
    copy:
      title: {en: '{from} could not copy the registered instances from {peer}', zh: '{from} 无法从 {peer} 加载已注册的实例数据'}
      text:
        en: '{from} tried {count} {count|time|times} since its start. Until it gets a copy from another node, it lacks the instances that registered with other nodes.'
        zh: '{from} 启动后尝试了 {count} 次。在从任一其他节点加载成功之前，它的列表缺少在别处注册的实例。'
      advice:
        - en: 'Check that {peer} runs and that {from} can reach it: port 8848, on 2.x and later also 9849 (the port plus 1001). Keep clients away from {from} until then.'
          zh: '确认 {peer} 正在运行且 {from} 能访问它：8848 端口，2.x 及以后还有 9849 端口（主端口加 1001）。在此之前不要让客户端访问 {from}。'
  false-positives:
    - en: 'If a member was shut down permanently but is still in cluster.conf, the other nodes keep sending to it.'
      zh: '已永久停用但仍保留在 cluster.conf 中的成员，会一直被尝试同步。'
  limits:
    apart: {en: 'failures further apart than this are reported separately, ms', zh: '失败间隔超过此值视为两次事件，毫秒'}
    copies: {en: 'how many copies must fail at a start', zh: '启动时加载数据失败多少次才值得报告'}

sync-silent:
  summary: {en: 'A node stopped sending data to another node', zh: '节点不再向其他节点同步数据'}
  says:
    main:
      title: {en: '{from} seems to have stopped sending data to {to}', zh: '{from} 似乎不再向 {to} 同步任何数据'}
      text:
        en: '{to} dropped {clients} {clients|client|clients} that {from} still has, because no verification arrived. {from} logged no sync for 3 minutes, not even a failed one: its sync has stopped.'
        zh: '{to} 因没有收到校验，丢弃了 {from} 仍保持连接的 {clients} 个客户端。{from} 已有 3 分钟没有任何同步记录，无论成功或失败：其同步已经停止。'
      advice:
        - {en: 'Take a thread dump of {from} (tasks named distro), then restart it.', zh: '请先导出 {from} 的线程栈（Distro 相关任务），再重启该节点。'}
  false-positives:
    - en: 'A node also looks silent if its protocol-distro.log was cut or not copied completely.'
      zh: 'protocol-distro.log 被截断或未完整复制的节点，看起来同样没有发送记录。'
  limits:
    many: {en: 'how many clients of one node must be dropped', zh: '同一节点被丢弃的客户端数量'}
    silent: {en: 'time in which the node sent nothing, ms', zh: '多久没有发送任何内容，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/7698

upgrade-unfinished:
  summary: {en: 'An upgrade of the cluster is not finished', zh: '集群升级尚未完成'}
  parts:
    oldMode:
      en: 'Until then the cluster works like 1.x: it refuses gRPC clients, and an offline state is lost when its instance leaves.'
      zh: '在此之前集群按 1.x 方式工作：拒绝使用 gRPC 的客户端，下线状态会随实例一起丢失。'
  says:
    # All nodes are of 2.x and work as 1.x does.
    main:
      title: {en: 'The upgrade is not finished: 1.x mode continues on {affected}', zh: '升级尚未完成：{affected} 仍以 1.x 模式运行'}
      text:
        en: '{releases}. For {longestMs} they kept logging that some members are not ready. {oldMode}'
        zh: '{releases}。这些节点在 {longestMs} 内反复报告部分成员尚未就绪。{oldMode}'
      advice:
        - en: 'If it lasts, turn off double writing (doubleWriteEnabled=false); then you cannot go back to 1.x.'
          zh: '如果一直如此，请关闭双写（doubleWriteEnabled=false）；关闭后无法再降级到 1.x。'
        - en: '{if <3}curl -X PUT ''http://NODE:8848{path:switches}?entry=doubleWriteEnabled&value=false''{/}'
          zh: '{if <3}curl -X PUT ''http://节点:8848{path:switches}?entry=doubleWriteEnabled&value=false''{/}'
    # Some nodes are of 1.x, and those of 2.x work as they do.
    halfway:
      title: {en: 'The upgrade is not finished: {releases}', zh: '升级尚未完成：{releases}'}
      text: {en: 'The 2.x nodes wait until all nodes are upgraded. {oldMode}', zh: '2.x 节点会等待所有节点完成升级。{oldMode}'}
      advice:
        - en: 'Upgrade the remaining nodes, or check nacos.log and start.out for why the new release does not start there.'
          zh: '请升级其余节点，或在 nacos.log 与 start.out 中查明新版本为何无法启动。'
    # Nodes of different releases.
    mixed:
      title: {en: 'The nodes run different releases: {releases}', zh: '各节点版本不一致：{releases}'}
      text:
        en: 'Different releases sync and store different data, so the result of an operation depends on the node. Between 1.x and {since:upgradeOptional} or later even registrations are not copied, unless the newer nodes have nacos.core.support.upgrade.from.1x=true.'
        zh: '不同版本之间同步的内容和保留的状态不同，操作的结果取决于由哪个节点处理。1.x 与 {since:upgradeOptional} 及以后版本之间甚至不会同步注册数据，除非在后者上设置 nacos.core.support.upgrade.from.1x=true。'
      advice: halfway
  false-positives:
    - {en: 'Logs that end in the middle of an upgrade show the cluster as it was then.', zh: '若日志在升级过程中结束，看到的就是当时的状态。'}
  limits:
    waiting: {en: 'how long 1.x mode may last after a start, ms', zh: '启动后 1.x 模式允许持续的时间，毫秒'}
    rolling: {en: 'how long releases may differ while nacoscope follows the logs, ms', zh: '跟踪日志期间，允许版本不一致的时间，毫秒'}

verify-loop:
  summary: {en: 'The verification of a client fails again and again', zh: '对客户端的校验反复失败'}
  says:
    main:
      title: {en: 'The verification of {detail} {ended|failed|fails} again and again on {affected}', zh: '{affected} 上对 {detail} 的校验反复失败'}
      text:
        en: '{affected} found {count} times in a row that its copy of client {detail} differs from the copy on the responsible node. It fetched a new copy each time, but the copies stayed different.'
        zh: '{affected} 连续 {count} 轮发现客户端 {detail} 的副本与责任节点不一致；每次都重新获取副本，但两者仍不相同。'
      advice:
        - en: 'Compare the instances of {detail} in the console of each node. Restart the client: the nodes then treat it as a new one. Check for two clients at the same address.'
          zh: '在各节点的控制台比较 {detail} 的实例。重启该客户端，各节点会将其视为新客户端。另请检查是否有两个客户端使用同一地址。'
  false-positives:
    - en: '{first:10056} to {last:10056} often do this after a registration, although the data is the same (#10056, fixed in {fixed:10056}).'
      zh: '{first:10056} 至 {last:10056} 在许多注册之后都会出现，而数据其实一致（#10056，{fixed:10056} 修复）。'
  limits:
    least: {en: 'how many verifications must fail in a row', zh: '连续多少轮才值得报告'}
  see:
    - https://github.com/alibaba/nacos/issues/10056
