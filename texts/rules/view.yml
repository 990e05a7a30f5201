# What the rules say that are about what nodes and subscribers listed. docs/contributing/extending.md explains the keys.

config-fetched-repeatedly:
  summary: {en: 'A client fetches the same configuration without end', zh: '客户端不停地获取同一份配置'}
  says:
    # It exists and does not change.
    main:
      title: {en: '{detail} fetches the unchanged configuration {key} {rate} times a minute', zh: '{detail} 每分钟获取未变化的配置 {key} {rate} 次'}
      text:
        en: '{affected} sent it {count} times in a row. A client fetches a configuration again at once when its own checksum differs from that of the node. This loads the node and fills its logs, and the application may refresh itself each time.'
        zh: '{affected} 连续发送了 {count} 次。客户端的校验值与节点不一致时会立即重新获取。这会增加节点负载、写满日志，应用也可能每次都刷新。'
      advice:
        - en: 'Usually the client computes another checksum: start Nacos and the application with -Dfile.encoding=UTF-8, give the client the version of the server, and publish the configuration again. If your code calls getConfig that often, use a listener instead.'
          zh: '通常是客户端算出的校验值不同：请用 -Dfile.encoding=UTF-8 启动 Nacos 和应用，让客户端与服务端版本一致，并重新发布该配置。若是代码频繁调用 getConfig，请改用监听器。'
    # The client names the default namespace.
    namespace:
      title: {en: '{detail} fetches the configuration {key} {rate} times a minute, because it names the namespace "public"', zh: '{detail} 指定了命名空间 "public"，因此每分钟获取配置 {key} {rate} 次'}
      text:
        en: '{affected} sent it {count} times in a row. Before 3.0 the id of the default namespace is empty. The node answers a fetch for "public", but compares checksums under that name, so the configuration always seems to have changed.'
        zh: '{affected} 连续发送了 {count} 次。3.0 之前默认命名空间的 ID 为空。节点会响应对 "public" 的获取，但按该名字比较校验值，因此配置看起来总在变化。'
      advice:
        - {en: 'Leave the namespace of that application empty (spring.cloud.nacos.config.namespace; Seata: config.nacos.namespace), and restart it.', zh: '请将该应用的命名空间留空（spring.cloud.nacos.config.namespace；Seata 为 config.nacos.namespace），然后重启应用。'}
    # The node knows its checksum and cannot read it.
    unreadable:
      title: {en: '{affected} knows the configuration {key} but answers "not found", so {detail} asks {rate} times a minute', zh: '{affected} 有配置 {key} 却回答“不存在”，{detail} 因此每分钟请求 {rate} 次'}
      text:
        en: '{affected} answered so {count} times in a row. It serves configurations from copies under data/, and this copy is missing. A second start of Nacos in the same directory deletes these copies.'
        zh: '{affected} 连续 {count} 次如此回答。它从 data/ 下的副本提供配置，而该副本已丢失。在同一目录再次启动 Nacos 会删除这些副本。'
      advice:
        - {en: 'Restart {affected}, which writes its copies of the configurations anew.', zh: '请重启 {affected}，它会重新写出配置副本。'}
    # It does not exist.
    missing:
      title: {en: '{detail} keeps asking for the configuration {key}, which does not exist', zh: '{detail} 反复请求不存在的配置 {key}'}
      text:
        en: '{affected} was asked {count} times in a row, and has no configuration of that name in that namespace and group.'
        zh: '{affected} 连续收到 {count} 次请求，但该命名空间和分组下没有这份配置。'
      advice:
        - en: 'If the application needs it, publish it under exactly that name, namespace and group, or correct these in the application. Seata finds no server without its service.vgroupMapping.* (before 1.1: vgroup_mapping); the value is usually "default".'
          zh: '若应用需要它，请按完全相同的名称、命名空间和分组发布，或改正应用中的这些设置。Seata 缺少 service.vgroupMapping.*（1.1 之前为 vgroup_mapping）时找不到服务端，其值通常为 "default"。'
    # It asks for the names with which an application starts, always after the same pause.
    starting:
      title: {en: 'The application {key} on {detail} seems to start again and again', zh: '{detail} 上的应用 {key} 似乎在反复重启'}
      text:
        en: 'It asked {affected} {count} times for the configurations that Spring reads at a start, at last every {pauseMs}. A container that crashes and is restarted does that.'
        zh: '它向 {affected} 请求了 {count} 次 Spring 启动时读取的配置，最近每隔 {pauseMs} 一次。崩溃后被反复拉起的容器就是这样。'
      advice:
        - {en: 'It reaches Nacos. Read in its own log why it ends (docker logs, kubectl logs --previous).', zh: '它能连上 Nacos。请在其自身日志中查看退出原因（docker logs、kubectl logs --previous）。'}
  measures:
    pauseMs: {en: 'pauseMs', zh: 'pauseMs'}
    rate: {en: 'rate', zh: 'rate'}
  false-positives:
    - {en: 'Many clients behind one address count as one.', zh: '同一地址后的多个客户端会被当作一个。'}
    - {en: 'An application may poll for a configuration that it does not need.', zh: '应用可能轮询一份并非必需的配置。'}
  limits:
    loop: {en: 'fetches a minute that make a loop', zh: '每分钟获取多少次视为循环'}
    missing: {en: 'fetches a minute of a configuration that does not exist', zh: '每分钟请求不存在的配置的次数'}

config-name-differs:
  summary: {en: 'A client asks for a configuration that was published under another name', zh: '客户端请求的配置是以另一个名字发布的'}
  says:
    main:
      title: {en: 'A client asks for the configuration {key} and finds none; what was published is {detail}', zh: '客户端请求配置 {key} 但未找到；已发布的是 {detail}'}
      text:
        en: 'No client has fetched {detail} since it was published. Name, extension, group and namespace must all be the same.'
        zh: '{detail} 发布后还没有客户端获取过。名称、扩展名、分组和命名空间必须完全一致。'
      advice:
        - en: 'If that is meant for this client, publish it as {key}, or set file-extension, group and namespace (its id) under spring.cloud.nacos.config.'
          zh: '若它是给该客户端用的，请以 {key} 发布，或修改 spring.cloud.nacos.config 下的 file-extension、group 和 namespace（填 ID）。'
  false-positives:
    - {en: 'The configuration may be meant for an application that has not started yet.', zh: '该配置可能是给尚未启动的应用准备的。'}

empty-list-pushed:
  summary: {en: 'A node pushed an empty list although the service has instances', zh: '服务仍有实例，节点却推送了空列表'}
  says:
    main:
      title:
        en: '{affected} pushed an empty list to subscribers while {from} listed {publishers} {publishers|instance|instances}'
        zh: '{affected} 向订阅者推送了空列表，而 {from} 仍列出 {publishers} 个实例'
      text:
        en: '{affected} pushed {count} empty {count|list|lists} ({services} {services|service|services}), although gRPC clients had registered instances. {from} listed these instances from 15 s before to 15 s after the push. {affected} had not received its copies, or had lost them. A consumer that accepts an empty list has no instance to call.'
        zh: '{affected} 推送了 {count} 次空列表（涉及 {services} 个服务），而 gRPC 客户端注册的实例依然存在：{from} 在此前后各 15 秒内一直列出它们。{affected} 尚未收到其副本，或已丢失。采用空列表的消费者将没有可用实例。'
      advice:
        - en: 'Turn on namingPushEmptyProtection in the clients, and send traffic to a node only when it is ready (readiness probe).'
          zh: '在客户端开启 namingPushEmptyProtection，并在节点就绪（就绪探针通过）之后再接入流量。'
        - en: 'To learn why {affected} had no copies, see the findings on its start, on sync and on members at that time.'
          zh: '{affected} 缺少副本的原因，可参考当时关于其启动、同步与成员的发现。'
  measures:
    publishers: {en: 'instances', zh: '实例数'}
    services: {en: 'services', zh: '服务数'}
  false-positives:
    - en: 'A subscriber correctly gets an empty list if it asks for a cluster without instances. Before {since:publishedSize} the line does not show this difference.'
      zh: '在 {since:publishedSize} 之前的版本中，订阅没有实例的集群本来就会得到空列表，而日志无法区分。'
  limits:
    settled: {en: 'how long other nodes must list the instances before and after the push, ms', zh: '其他节点在前后多长时间内一直返回实例，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/12160
    - https://github.com/alibaba/nacos/issues/10209

half-open-connection:
  summary: {en: 'A node dropped clients that are still connected to another node', zh: '节点丢弃了仍连接在其他节点上的客户端'}
  says:
    main:
      title: {en: '{to} dropped {clients} {clients|client|clients} that {from} still has', zh: '{to} 丢弃了 {from} 仍保持连接的 {clients} 个客户端'}
      text:
        en: '{clients} {clients|client is|clients are} connected to {from} ({detail}). {to} removed its {clients|copy|copies}, although {from} did not log that the {clients|connection|connections} ended. A node does this after 3 min without a verification. {from} lists the instances, but {to} does not.'
        zh: '{clients} 个客户端连接在 {from} 上（如 {detail}）。{to} 移除了它们的副本：节点在 3 分钟内没有收到校验时会这样做，而 {from} 并未记录连接断开。这些实例在 {from} 上可见，在 {to} 上缺失。'
      advice:
        - en: 'Check the link from {from} to {to} (port 9849) and the host of the client.'
          zh: '检查 {from} 到 {to} 的链路（9849 端口）以及客户端主机。'
    # The copy was back with the next verification.
    again:
      title: {en: '{to} dropped the client {detail} for a few seconds', zh: '{to} 曾短暂丢弃客户端 {detail}'}
      text:
        en: '{to} removed its copy of {clients} {clients|client|clients} of {from}, first {detail}, and got {clients|it|them} back within seconds. Until then it did not list {clients|its|their} instances.'
        zh: '{to} 移除了 {from} 上 {clients} 个客户端的副本（首个为 {detail}），数秒内即恢复；其间这些客户端的实例在该节点上缺失。'
      advice:
        - en: '{if <{fixed:10056}}Upgrade to 2.5.5.{/} {on >={fixed:10056}}Check the link from {from} to {to} (port 9849).{/}'
          zh: '{if <{fixed:10056}}请升级到 2.5.5。{/}{on >={fixed:10056}}检查 {from} 到 {to} 的链路（9849 端口）。{/}'
  false-positives:
    - en: '{first:10056} to {last:10056} drop copies every 3 min although the link is fine, and get them back within seconds (#10056, #10693; fixed in {fixed:10056}).'
      zh: '{first:10056} 至 {last:10056} 即使链路正常也会每 3 分钟丢弃一次副本，数秒后恢复（#10056、#10693，{fixed:10056} 修复）。'
  limits:
    settled: {en: 'how late the connected node may log the end of a connection, ms', zh: '持有连接的节点最晚多久会记录连接断开，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/10773
    - https://github.com/alibaba/nacos/issues/10693

push-failed:
  summary: {en: 'A node cannot push changes to a subscriber', zh: '节点无法把变更推送给订阅者'}
  says:
    # Over gRPC.
    main:
      title: {en: '{affected} {ended|could not|cannot} push changes to the subscriber {detail}', zh: '{affected} 无法把变更推送给订阅者 {detail}'}
      text:
        en: '{count} pushes from {affected} to {detail} failed in a row ({services} {services|service|services}). No access log shows that it has asked for a list since, so its lists may be old.'
        zh: '{affected} 向 {detail} 的推送连续失败 {count} 次（涉及 {services} 个服务）。访问日志中没有该订阅者此后查询列表的记录，其列表可能已过期。'
      advice:
        - en: 'Check whether {affected} can reach {detail}, and whether that process runs. Restart the subscriber if its list stays old.'
          zh: '检查 {affected} 能否访问 {detail}，以及该进程是否正常运行；若其列表一直未更新，请重启该订阅者。'
    # A push of one of these services succeeded afterwards.
    arrived:
      title: main
      text:
        en: '{count} pushes from {affected} to {detail} failed in a row ({services} {services|service|services}). A later attempt got through, so it only learned of the change late.'
        zh: '{affected} 向 {detail} 的推送连续失败 {count} 次（{services} 个服务）。之后的一次推送已送达，因此它只是较晚得知变更。'
      advice:
        - en: 'Check whether the application on {detail} was paused or short of CPU at that time.'
          zh: '请检查 {detail} 上的应用当时是否停顿或 CPU 不足。'
    # The node would have dropped a connection that sends nothing.
    alive:
      title: {en: '{detail} {ended|was running, but confirmed|is running, but confirms} no pushes from {affected}', zh: '{detail} 仍在运行，却不确认 {affected} 的推送'}
      text:
        en: '{count} pushes to {detail} failed in a row, so its lists may be old. It still sends requests, or {affected} would have dropped its connection.'
        zh: '向 {detail} 的推送连续失败 {count} 次，其列表可能已过期。它仍在发送请求，否则 {affected} 已经断开其连接。'
      advice:
        - en: 'Take a thread dump of that application, and look for a blocked gRPC thread. Then restart it.'
          zh: '请对该应用做线程转储，查找被阻塞的 gRPC 线程，然后重启该应用。'
    # Over UDP, to a client of 1.x.
    udp:
      title: main
      text:
        en: '{detail} did not answer {count} pushes from {affected}, and the node gave up. The consumers there see a change only when they ask for the list, every 10 s.'
        zh: '{detail} 没有响应 {affected} 的 {count} 次推送，推送已放弃：该处的消费者只能靠每 10 秒一次的主动拉取得知变更。'
      advice:
        - en: 'Its consumers see changes up to 10 s late. Check whether UDP packets from {affected} reach {detail} (a firewall, Docker), or use 2.x on server and client, which needs no UDP.'
          zh: '其消费者最多晚 10 秒看到变更。检查 {affected} 发出的 UDP 报文能否到达 {detail}（防火墙、Docker），或把服务端和客户端都换成不依赖 UDP 的 2.x。'
    # The client announces an address that only its own host reaches.
    loopback:
      title: main
      text: udp
      advice:
        - en: 'The client announces a loopback address: its host name resolves to {detail}, as in many containers. Give it its real address (the property com.alibaba.nacos.client.naming.local.ip, or /etc/hosts).'
          zh: '客户端上报了回环地址：其主机名解析为 {detail}（容器中常见）。请为其指定真实地址（属性 com.alibaba.nacos.client.naming.local.ip，或 /etc/hosts）。'
  false-positives:
    - en: 'An HTTP subscriber also asks for its list every 10 s. So its list is at most 10 s late, and nothing else is wrong.'
      zh: 'HTTP 订阅者还会每 10 秒主动拉取列表，因此最多滞后 10 秒，并无其他影响。'
  limits:
    least: {en: 'failures of one subscriber in a row', zh: '同一订阅者连续失败的次数'}
    apart: {en: 'failures further apart than this are reported separately, ms', zh: '失败间隔超过此值视为两次事件，毫秒'}
    apart-udp: {en: 'the same for UDP, which pushes only changes, ms', zh: '同上，用于只推送变更的 UDP，毫秒'}
    least-udp: {en: 'how long UDP pushes must keep failing, ms', zh: 'UDP 推送失败至少持续的时间，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/9635
    - https://github.com/alibaba/nacos/issues/7073

push-slow:
  summary: {en: 'A node pushed changes to its subscribers late', zh: '节点向订阅者推送变更滞后'}
  says:
    main:
      title: {en: '{affected} pushed changes to its subscribers up to {longestMs} late', zh: '{affected} 向订阅者推送变更最多滞后 {longestMs}'}
      text:
        en: '{affected} logged that {count} {count|push|pushes} reached {count|its subscriber|their subscribers} up to {longestMs} after the change. Half a second is normal.'
        zh: '按该节点自己的记录，{affected} 有 {count} 次推送在变更之后最多 {longestMs} 才送达订阅者，正常为半秒。'
      advice:
        - en: 'Check that node at that time for GC pauses, CPU load, and subscribers that answer slowly (push-failed).'
          zh: '检查该节点当时的 GC 停顿与 CPU，以及响应缓慢的订阅者（push-failed）。'
  false-positives:
    - en: 'One slow subscriber is enough to cause this finding, even if all other subscribers got the change in time.'
      zh: '只要有一个响应缓慢的订阅者就会触发：对它的推送从变更时刻起计时，而其他订阅者可能都已及时收到。'
  limits:
    slow: {en: 'a push is slow after this delay, ms', zh: '推送滞后超过此值视为缓慢，毫秒'}
    many: {en: 'with fewer slow pushes the finding is only a notice', zh: '少于此数量的缓慢推送仅作提示'}

lists-differ:
  summary: {en: 'The nodes answer differently about an instance (needs nacos://)', zh: '各节点对同一实例的应答不一致（需要 nacos://）'}
  says:
    main:
      title: {en: '{subject} is listed only by {affected}, not by {others}', zh: '{subject} 仅出现在 {affected} 的列表中，{others} 没有列出'}
      text: {en: 'Consumers that use {affected} call it, and the others do not.', zh: '连接 {affected} 的消费者会调用它，其他消费者不会。'}
      advice:
        - en: 'Check the connections between {affected} and the other nodes (by default ports 8848, 7848 and, from 2.0 on, 9849). If a node was just down, wait: the copies of its old clients go by themselves within three minutes.'
          zh: '请检查 {affected} 与其他节点之间的连接（默认端口 8848、7848，2.0 起还有 9849）。若有节点刚停过，请等待：其旧客户端的副本会在三分钟内自行消失。'
    missing:
      title: {en: '{subject} is listed by {others}, but not by {affected}', zh: '{others} 列出了 {subject}，{affected} 却没有'}
      text: {en: 'Consumers that use {affected} do not call it, and the others do.', zh: '连接 {affected} 的消费者不会调用它，其他消费者会。'}
      advice:
        - en: 'Check the connections between {affected} and the other nodes (by default ports 8848, 7848 and, from 2.0 on, 9849).'
          zh: '请检查 {affected} 与其他节点之间的连接（默认端口 8848、7848，2.0 起还有 9849）。'
    offline:
      title: {en: '{subject} is still listed by {affected}, but offline on {others}', zh: '{subject} 仍在 {affected} 的列表中，但在 {others} 上已下线'}
      text: {en: 'Consumers that use {affected} still call it.', zh: '连接 {affected} 的消费者仍在调用它。'}
      advice:
        - en: 'Keep the instance running, and check the connections between {affected} and the other nodes: from 2.0 on an offline travels over port 7848, before that over 8848.'
          zh: '请保持该实例运行，并检查 {affected} 与其他节点之间的连接：下线状态自 2.0 起经 7848 端口同步，此前经 8848 端口。'
    differing:
      title: {en: '{subject} has another health or weight on {affected} than on {others}', zh: '{subject} 在 {affected} 上的健康状态或权重与 {others} 不同'}
      text: {en: 'Its share of the calls depends on the node that a consumer uses.', zh: '它分到多少调用，取决于消费者连接的是哪个节点。'}
      advice:
        - en: 'Check the connections between {affected} and the other nodes (by default ports 8848, 7848 and, from 2.0 on, 9849).'
          zh: '请检查 {affected} 与其他节点之间的连接（默认端口 8848、7848，2.0 起还有 9849）。'
  false-positives:
    - en: 'An overloaded cluster can need more than a few seconds to copy a change. The finding then heals by itself.'
      zh: '过载的集群同步一次变更可能需要不止几秒，此时该问题会自行恢复。'

split-view:
  summary: {en: 'The nodes had different states of an instance', zh: '同一实例在各节点上的状态不一致'}
  says:
    main:
      title: {en: 'The nodes disagreed about {subject} for {differedMs}', zh: '{subject} 在各节点上的状态不一致达 {differedMs}'}
      text:
        en: '{affected} still had the old state of {subject} after other nodes had changed.'
        zh: '其他节点变更之后，{affected} 仍保留 {subject} 的旧状态。'
      advice:
        - en: 'During that time clients that ask {affected} get the old list. See the operation for the possible causes.'
          zh: '其间向 {affected} 查询的客户端会得到旧列表；可能的原因见该操作的分析。'
  measures:
    differedMs: {en: 'different for', zh: '不一致时长'}
  false-positives:
    - en: 'A subscriber that asks for only some clusters gets a shorter list. That list can look like a different state of the service.'
      zh: '只订阅部分集群的订阅者收到的列表较短，可能被误认为服务处于另一种状态。'
  limits:
    differs: {en: 'how long nodes may differ on 2.x and later, ms', zh: '2.x 及以后版本允许各节点不一致的时间，毫秒'}
    differs-1x: {en: 'how long nodes may differ on 1.x, ms', zh: '1.x 允许各节点不一致的时间，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/10259

stale-read:
  summary: {en: 'Somebody read a page before the change appeared on it', zh: '页面在变更生效之前被读取'}
  says:
    # Only its time speaks for it.
    main:
      title: {en: 'Somebody read the instance list on {affected} before it applied the change', zh: '有人在变更生效前查看了 {affected} 的实例列表'}
      text:
        en: 'Somebody read the instance list on {affected} after the operation on {subject}, but before that node applied the change. So the page showed the old state. The console does not reload the page by itself.'
        zh: '有人在操作之后、{affected} 生效之前，读取了该节点上 {subject} 所属服务的列表，页面必然显示旧状态。之后的页面是正确的；控制台不会自动刷新。'
      advice:
        - {en: 'Reload the page after 2 to 3 s.', zh: '请在 2 至 3 秒后刷新页面。'}
    # It also had the size of the page before the operation.
    same:
      title: main
      text: main
      advice: main
  false-positives:
    - {en: 'A script or another person may have read the page.', zh: '读取该页面的可能是脚本或其他人，而不是提出疑问的人。'}

providers-vanished:
  summary: {en: 'A fault cut providers off, and the nodes dropped their instances', zh: '服务提供者因故障失联，其实例被节点移除'}
  says:
    # The fault is over.
    main:
      title:
        en: '{instances} {instances|instance|instances} that a fault cut off did not come back: {detail}'
        zh: '有 {instances} 个实例因故障失联，此后未再恢复：{detail}'
      text:
        en: 'Their connections or heartbeats ended with the fault. The logs cannot tell whether they were stopped, or still run and reach no node.'
        zh: '这些实例的连接或心跳随故障中断。仅凭日志无法判断实例是已停止，还是仍在运行却连不上任何节点。'
      advice:
        - {en: 'Check whether they still run. If so, correct their Nacos addresses and restart them.', zh: '请检查这些实例是否仍在运行；如果是，请更正其 Nacos 地址并重启。'}
    dropped:
      title:
        en: '{if cluster}The nodes have{/}{if standalone}The server has{/} dropped {instances} {instances|instance|instances} that a fault cut off: {detail}'
        zh: '有 {instances} 个实例因故障失联，已被节点移除：{detail}'
      text:
        en: 'Consumers no longer get them. The logs do not show yet whether they run.'
        zh: '消费者已拿不到这些实例。从日志还看不出它们是否仍在运行。'
      advice:
        - {en: 'They register again when they reach a node. If they do not, check their Nacos addresses.', zh: '它们连上任一节点后会重新注册；若没有恢复，请检查其 Nacos 地址。'}
  false-positives:
    - {en: 'A deployment may have stopped them just as the fault began.', zh: '它们可能恰好在故障开始时因发布而被停止。'}

wrong-listing:
  summary: {en: 'A node listed a dead instance, or lacked a running one', zh: '节点列出了已停止的实例，或缺少运行中的实例'}
  says:
    main:
      title: {en: '{subject} stayed listed on {affected} after its stop or offline', zh: '{subject} 停止或下线后，仍残留在 {affected} 的列表中'}
      text:
        en: 'Consumers of {affected} could get it for up to {lastedMs}.'
        zh: '连接到 {affected} 的消费者仍可能拿到该实例，最长持续 {lastedMs}。'
      advice:
        - {en: '{if cluster}Check that the nodes reach each other.{/} If it is still listed, take it offline.', zh: '{if cluster}请检查各节点之间是否互通；{/}如果它仍在列表中，请将其下线。'}
    connection:
      title: {en: '{subject} stopped, but its old connection kept it listed on {affected}', zh: '{subject} 已停止，但因旧连接未清除，仍残留在 {affected} 的列表中'}
      text:
        en: 'Its provider had reconnected when a node failed, and Nacos keeps the copies of the old connection for three minutes. Consumers could get the dead instance for up to {lastedMs}.'
        zh: '节点故障时该服务提供者重新建立了连接，而 Nacos 会把旧连接的副本保留三分钟。消费者仍可能拿到这个已停止的实例，最长持续 {lastedMs}。'
      advice:
        - {en: 'Take it offline, or wait until three minutes after the last node came back. Stop no providers until then.', zh: '请将其下线，或等到最后一个节点恢复三分钟之后。在此之前不要停止服务提供者。'}
    missing:
      title: {en: '{subject} was running, but missing on {affected}', zh: '{subject} 仍在运行，却在 {affected} 上缺失'}
      text:
        en: 'Its registration did not reach {affected}, whose consumers could not call it for up to {lastedMs}.'
        zh: '它的注册信息没有同步到 {affected}，连接到那里的消费者无法调用它，最长持续 {lastedMs}。'
      advice:
        - {en: '{if cluster}Check that the other nodes reach {affected}, and read their protocol-distro.log.{/}{if standalone}Check in the log of its provider that it reaches {affected} and registers.{/}', zh: '{if cluster}请检查其他节点能否访问 {affected}，并查看这些节点的 protocol-distro.log。{/}{if standalone}请在服务提供者的日志中确认它能访问 {affected} 并完成注册。{/}'}
    dropped:
      title: {en: '{subject} was running, but {affected} dropped it', zh: '{subject} 仍在运行，却被 {affected} 移除'}
      text:
        en: 'It kept sending heartbeats, or was back as soon as it could connect. Consumers of {affected} could not call it for up to {lastedMs}.'
        zh: '该实例一直在发送心跳，或在连接恢复后立即重新注册。连接到 {affected} 的消费者无法调用该实例，最长持续 {lastedMs}。'
      advice:
        - {en: 'Check that its provider reaches {if cluster}the nodes, and that they reach each other{/}{if standalone}{affected}{/}.', zh: '请检查该服务提供者能否访问{if cluster}各节点，以及节点之间是否互通{/}{if standalone} {affected}{/}。'}
    # Its provider stayed connected to another node.
    copy:
      title: {en: '{subject} was running, but its copy on {affected} expired', zh: '{subject} 仍在运行，但它在 {affected} 上的副本过期'}
      text:
        en: 'Its provider stayed connected to another node. A node drops its copy of a connection when no verification has succeeded for 3 min. Consumers of {affected} could not call it for up to {lastedMs}.'
        zh: '该服务提供者一直连接在另一个节点上。如果 3 分钟内没有一次校验成功，节点就会丢弃该连接的副本。连接到 {affected} 的消费者无法调用该实例，最长持续 {lastedMs}。'
      advice:
        - en: '{if <{fixed:10056}}Upgrade to 2.5.5 (#10056).{/} {on >={fixed:10056}}Check the link from the other nodes to {affected} (port 9849).{/}'
          zh: '{if <{fixed:10056}}请升级到 2.5.5（#10056）。{/}{on >={fixed:10056}}检查其他节点到 {affected} 的链路（9849 端口）。{/}'
  false-positives:
    - {en: 'naming-server.log drops lines in bursts, and a pod that restarts at its address during a fault looks like one that reconnects.', zh: 'naming-server.log 在突发写入时会丢行；故障期间在原地址重启的 Pod 看起来与重连无异。'}
