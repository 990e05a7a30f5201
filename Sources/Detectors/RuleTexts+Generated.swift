// Made by `make patterns` of the files under texts/rules/. Do not edit.
// swift-format-ignore-file

import Primitives

extension RuleTexts {
  static func of(_ rule: Rule) -> RuleTexts {
    switch rule {
    case .clockSkew: RuleTexts(
summary: Bilingual("The clock of a node is ahead or behind", "节点的时钟偏快或偏慢"),
variants: ["", "old"],
words: ["": RuleWords(
title: Bilingual("The clock of {affected} is {apart} {ahead|ahead|behind}", "{affected} 的时钟{ahead|快|慢} {apart}"),
text: Bilingual("The clock of {affected} is {apart} {ahead|ahead of|behind} the clock of the reference node. {pairs} pairs of lines show a difference between {low} and {high} ms. All times in this report are corrected; the original times are shown beside them.", "{affected} 的时钟比参考节点{ahead|快|慢} {apart}。{pairs} 对日志表明差值在 {low} 至 {high} 毫秒之间。本报告的时间均已修正，日志中的原始时间并列显示。"),
advice: [Bilingual("Synchronise the clocks (NTP, chrony).", "请同步各节点的时钟（NTP、chrony）。")]),
"old": RuleWords(
title: Bilingual("For a time, the clock of {affected} was {apart} {ahead|ahead|behind}", "{affected} 的时钟曾一度{ahead|快|慢} {apart}"),
text: Bilingual("{pairs} pairs of lines show that the clock of {affected} differed from that of the reference node by between {low} and {high} ms. Its times of that period are corrected in this report; the original times are shown beside them.", "{pairs} 对日志表明，{affected} 的时钟与参考节点曾相差 {low} 至 {high} 毫秒。本报告已修正它在该时段的时间，日志中的原始时间并列显示。"),
advice: [Bilingual("Synchronise the clocks (NTP, chrony).", "请同步各节点的时钟（NTP、chrony）。")]),],
falsePositives: [
Bilingual("All clocks are compared with the clock of one node. If that clock is wrong, the other nodes are reported.", "所有时钟都与同一个节点比较；若该节点的时钟有误，被列出的会是其他节点。"),],
limits: [:],
references: [])
    case .clockStep: RuleTexts(
summary: Bilingual("The clock of a node jumped", "节点的时钟发生跳变"),
variants: ["", "set"],
words: ["": RuleWords(
title: Bilingual("The clock of {affected} was set {ahead|forward|back} by {apart}", "{affected} 的时钟被{ahead|调快|回拨}了 {apart}"),
text: Bilingual("The timestamps of {affected} jump {ahead|forward|back} by {apart} between two lines that it writes every 3 s. From then on, the syncs and requests that another node also logged differ by the same amount, so {affected} did not pause and no lines are missing. This report counts on as if the clock had not been set; cited lines keep their timestamps.", "在每 3 秒一条的两条日志之间，{affected} 的时间戳{ahead|向前跳|回退}了 {apart}。此后，另一节点也记录了的同步和请求都相差同样的时间，因此 {affected} 并未停顿，日志也没有缺失。本报告按时钟未被调整来计时；引用的日志保留原始时间戳。"),
advice: [Bilingual("Let chrony or ntpd correct the clock gradually: Nacos measures heartbeats by it.", "请让 chrony 或 ntpd 平滑地校正时钟：Nacos 依据系统时钟判断心跳是否超时。")]),
"set": RuleWords(
title: Bilingual("The clock of {affected} was set {ahead|forward|back} by about {apart}", "{affected} 的时钟被{ahead|调快|回拨}了约 {apart}"),
text: Bilingual("The stamps of {affected} jump {ahead|forward|back} by about {apart} while its logs go on. This report counts on as if the clock had not been set, so later times of {affected} may be off by a few seconds.", "{affected} 的日志仍在继续，但时间戳{ahead|向前跳|回退}了约 {apart}。本报告按时钟未被调整来计时，因此 {affected} 此后的时间可能有几秒误差。"),
advice: [Bilingual("Let chrony or ntpd correct the clock gradually: Nacos measures heartbeats by it.", "请让 chrony 或 ntpd 平滑地校正时钟：Nacos 依据系统时钟判断心跳是否超时。")]),],
falsePositives: [
Bilingual("A step that puts a wrong clock right is reported too, as a notice.", "把错误的时钟调准的跳变也会被报告，级别为提示。"),],
limits: [:],
references: [])
    case .clusterMisconfigured: RuleTexts(
summary: Bilingual("The address or the cluster.conf of a node is wrong", "节点的地址或 cluster.conf 有误"),
variants: ["", "unreadable", "alone", "differing", "stranger", "standalone", "starting"],
words: ["": RuleWords(
title: Bilingual("{affected} uses the address {detail}, which is not in its cluster.conf", "{affected} 对外使用的地址 {detail} 不在其 cluster.conf 中"),
text: Bilingual("The other nodes know it by another address, so they refuse its reports and its forwarded requests. It also disagrees with them about which node is responsible.", "其他节点记录的是另一个地址，因此会拒绝该节点的上报和转发；该节点计算出的责任节点也与其他节点不同。"),
advice: [Bilingual("Set {setting:inetutils.ip-address} of {affected} to its address in cluster.conf (for host names: {setting:inetutils.prefer-hostname-over-ip}=true), and restart it. If {detail} is right, write it into cluster.conf on every node.", "把 {affected} 的 {setting:inetutils.ip-address} 设为 该节点在 cluster.conf 中的地址（若其中写的是主机名，则设置 {setting:inetutils.prefer-hostname-over-ip}=true），然后重启。若 {detail} 才是正确地址，请写入每个节点的 cluster.conf。")]),
"alone": RuleWords(
title: Bilingual("{affected} runs in cluster mode but has no other member in its cluster.conf", "{affected} 以集群模式运行，但 cluster.conf 中没有其他成员"),
text: Bilingual("The file is empty, names only this node, or is in the wrong place. The node keeps waiting for other members and gets no data from them.", "该文件为空、只写了本节点，或不在节点读取的位置。它会一直等待其他成员，也得不到任何数据。"),
advice: [Bilingual("Write all members into conf/cluster.conf on every node, one ADDRESS:PORT per line (in the official image: NACOS_SERVERS). If {affected} is the only node, start it standalone (startup.sh -m standalone, in the image MODE=standalone).", "把全部成员写入每个节点的 conf/cluster.conf，每行一个 地址:端口（官方镜像使用 NACOS_SERVERS）。若只需要 {affected} 一个节点，请以单机模式启动（startup.sh -m standalone，镜像中为 MODE=standalone）。")]),
"differing": RuleWords(
title: Bilingual("The nodes have different members in cluster.conf: {detail} ({affected})", "各节点 cluster.conf 中的成员不一致：{detail}（{affected}）"),
text: Bilingual("Nodes with different lists disagree about which node is responsible for an instance. They can then refuse each other's requests.", "列表不同的节点对实例的责任归属判断不同：它们可能因此拒绝彼此的请求。"),
advice: [Bilingual("Write the same lines into cluster.conf on every node: names or addresses, but not both. Then restart a node that the others did not list: it has left its raft groups.", "让每个节点的 cluster.conf 内容一致，统一用主机名或 IP。之后请重启此前不在其他节点列表中的节点：它已离开 Raft 组。")]),
"standalone": RuleWords(
title: Bilingual("{affected} run standalone, each by itself", "{affected} 各自以单机模式运行"),
text: Bilingual("Standalone nodes do not know each other, even with one database. Each lists only the instances that register with it.", "单机模式的节点彼此不知道对方，共用一个数据库也是如此。每个节点只列出在它上面注册的实例。"),
advice: [Bilingual("They share no instances. If they should be one cluster, write all of them into conf/cluster.conf and start each without -m standalone (in the image: MODE=cluster and NACOS_SERVERS).", "它们之间不共享实例。若应组成一个集群，请把全部节点写入 conf/cluster.conf，并去掉 -m standalone 后启动（镜像中为 MODE=cluster 和 NACOS_SERVERS）。")]),
"starting": RuleWords(
title: Bilingual("{affected} is still starting, in cluster mode and with an empty member list", "{affected} 以集群模式启动但成员列表为空，启动一直未完成"),
text: Bilingual("conf/cluster.conf is missing or empty, and no line shows that an address server supplied members. Cluster mode is the default of the start scripts.", "conf/cluster.conf 不存在或为空，也没有日志表明地址服务器提供了成员。启动脚本默认使用集群模式。"),
advice: [Bilingual("Write all members into conf/cluster.conf on every node, one ADDRESS:PORT per line (in the official image: NACOS_SERVERS). If {affected} is the only node, start it standalone (startup.sh -m standalone, in the image MODE=standalone).", "把全部成员写入每个节点的 conf/cluster.conf，每行一个 地址:端口（官方镜像使用 NACOS_SERVERS）。若只需要 {affected} 一个节点，请以单机模式启动（startup.sh -m standalone，镜像中为 MODE=standalone）。")]),
"stranger": RuleWords(
title: Bilingual("{detail} reports to {affected} as a member, but is not in its cluster.conf", "{detail} 以成员身份向 {affected} 上报，但不在其 cluster.conf 中"),
text: Bilingual("The line is missing or mistyped in that cluster.conf, or the node at {detail} uses a wrong address. The requests that it forwards are refused.", "要么该处缺少或写错了这一行，要么 {detail} 背后的节点使用了错误的地址。它转发的请求会被拒绝。"),
advice: [Bilingual("Compare cluster.conf on all nodes: each must list {detail} in the same form. If that address is wrong, set {setting:inetutils.ip-address} on the node that uses it.", "对比所有节点的 cluster.conf：每个都应有 {detail}，且写法一致。若它不是集群使用的地址，请在使用它的节点上设置 {setting:inetutils.ip-address}。")]),
"unreadable": RuleWords(
title: Bilingual("{affected} cannot read its cluster.conf: {detail}", "{affected} 无法读取 cluster.conf：{detail}"),
text: Bilingual("If one line is wrong, the node reads no members and stays alone. Other nodes do not list the instances that register with it.", "只要有一行写错，就读不到任何成员，该节点会成为孤立节点，在它上面注册的实例不会出现在其他节点。"),
advice: [Bilingual("Write one member per line, as ADDRESS:PORT (10.0.0.1:8848). Use the same lines on every node, and restart {affected}.", "每行写一个成员，格式为 地址:端口（如 10.0.0.1:8848），各节点内容一致，然后重启 {affected}。")]),],
falsePositives: [
Bilingual("While members are added or replaced, the lists differ until every node has read the new list.", "增加或替换成员期间，在每个节点读到新列表之前，各节点的列表会不同。"),],
limits: ["settling": Bilingual("how long the lists may differ, ms", "列表允许不一致的时间，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/12718"])
    case .clusterRisk: RuleTexts(
summary: Bilingual("Nothing is broken yet, but something can break (needs nacos://)", "目前尚无故障，但存在风险（需要 nacos://）"),
variants: ["size", "pushEnabled", "check", "distro", "status", "unhealthy", "version"],
words: ["check": RuleWords(
title: Bilingual("Health checks are switched off on {affected}", "{affected} 已关闭健康检查"),
text: Bilingual("An instance that dies without deregistering can stay listed.", "未注销即终止的实例可能一直留在列表中。"),
advice: [Bilingual("Unless that is intended, set the switch check to true (PUT ns/operator/switches; 3.x: admin/ns/ops/switches).", "若非有意为之，请把开关 check 设为 true（PUT ns/operator/switches；3.x：admin/ns/ops/switches）。")]),
"distro": RuleWords(
title: Bilingual("Distro is switched off on {affected}", "{affected} 已关闭 Distro"),
text: Bilingual("Each node takes itself for the responsible one, so the nodes can overwrite or expire each other's instances.", "每个节点都认为自己是责任节点，可能互相覆盖或剔除对方的实例。"),
advice: [Bilingual("Unless that is intended, set the switch distro to true (PUT ns/operator/switches; 3.x: admin/ns/ops/switches).", "若非有意为之，请把开关 distro 设为 true（PUT ns/operator/switches；3.x：admin/ns/ops/switches）。")]),
"pushEnabled": RuleWords(
title: Bilingual("Pushes are switched off on {affected}", "{affected} 已关闭推送"),
text: Bilingual("Consumers are not sent changes, so they keep calling instances that are offline or gone.", "消费者收不到变更，会继续调用已下线或已注销的实例。"),
advice: [Bilingual("Unless that is intended, set the switch pushEnabled to true (PUT ns/operator/switches; 3.x: admin/ns/ops/switches).", "若非有意为之，请把开关 pushEnabled 设为 true（PUT ns/operator/switches；3.x：admin/ns/ops/switches）。")]),
"size": RuleWords(
title: Bilingual("The registry has {detail}, so a node may not get its copy at the next restart", "注册表已达 {detail}，节点下次重启时可能取不到副本"),
text: Bilingual("A starting node fetches all instances in one gRPC message, which may have 10 MiB. Without it the node lacks instances, and its consumers do not call them.", "节点启动时用一条 gRPC 消息获取全部实例，该消息上限为 10 MiB。取不到时节点会缺少实例，它的消费者不会调用这些实例。"),
advice: [Bilingual("Before a restart, make the metadata smaller, or start the servers with a higher -D{setting:remote.client.grpc.maxinbound.message.size}. 2.5.1 ignores that setting (#13913); 3.0.3 loaded 12 MB without it.", "重启之前请减小元数据，或以更大的 -D{setting:remote.client.grpc.maxinbound.message.size} 启动服务端。2.5.1 不读取该配置（#13913）；3.0.3 无需设置即可加载 12 MB。")]),
"status": RuleWords(
title: Bilingual("The status of {affected} is overridden with {detail}", "{affected} 的状态被强制设为 {detail}"),
text: Bilingual("The node accepts or refuses HTTP requests by that status, whatever its real state is.", "无论实际状态如何，该节点都按这个状态接受或拒绝 HTTP 请求。"),
advice: [Bilingual("Unless that is intended, set the switch overriddenServerStatus to null.", "若非有意为之，请把开关 overriddenServerStatus 设为 null。")]),
"unhealthy": RuleWords(
title: Bilingual("Every instance of {detail} is unhealthy", "{detail} 的所有实例都不健康"),
text: Bilingual("Consumers that ask for healthy instances get none, unless the protection threshold returns all.", "只查询健康实例的消费者将得不到任何实例，除非保护阈值使其返回全部实例。"),
advice: [Bilingual("Check that the instances run and that the nodes can reach their ports. Deregister those that are retired.", "请确认这些实例在运行，且节点能访问其端口。已废弃的实例请注销。")]),
"version": RuleWords(
title: Bilingual("Nacos {detail} has {count|a known bug|known bugs} that can make lists wrong: {key}", "Nacos {detail} 有会使列表出错的已知缺陷：{key}"),
text: Bilingual("It affects {affected}. The manual has the details under \"How Nacos behaves\".", "涉及 {affected}。详见手册“Nacos 的行为”。"),
advice: [Bilingual("Upgrade to {fixed} or a later patch.", "请升级到 {fixed} 或其后的补丁版本。")]),],
falsePositives: [
Bilingual("The size is that of the answers to nacoscope, which is near that of the copy but not the same. A raised limit is not visible in the answers.", "该大小取自节点对 nacoscope 的应答，与副本大小接近但不相同。应答中也看不出上限是否已调大。"),],
limits: [:],
references: [])
    case .configFetchedRepeatedly: RuleTexts(
summary: Bilingual("A client fetches the same configuration without end", "客户端不停地获取同一份配置"),
variants: ["", "namespace", "unreadable", "missing", "starting"],
words: ["": RuleWords(
title: Bilingual("{detail} fetches the unchanged configuration {key} {rate} times a minute", "{detail} 每分钟获取未变化的配置 {key} {rate} 次"),
text: Bilingual("{affected} sent it {count} times in a row. A client fetches a configuration again at once when its own checksum differs from that of the node. This loads the node and fills its logs, and the application may refresh itself each time.", "{affected} 连续发送了 {count} 次。客户端的校验值与节点不一致时会立即重新获取。这会增加节点负载、写满日志，应用也可能每次都刷新。"),
advice: [Bilingual("Usually the client computes another checksum: start Nacos and the application with -Dfile.encoding=UTF-8, give the client the version of the server, and publish the configuration again. If your code calls getConfig that often, use a listener instead.", "通常是客户端算出的校验值不同：请用 -Dfile.encoding=UTF-8 启动 Nacos 和应用，让客户端与服务端版本一致，并重新发布该配置。若是代码频繁调用 getConfig，请改用监听器。")]),
"missing": RuleWords(
title: Bilingual("{detail} keeps asking for the configuration {key}, which does not exist", "{detail} 反复请求不存在的配置 {key}"),
text: Bilingual("{affected} was asked {count} times in a row, and has no configuration of that name in that namespace and group.", "{affected} 连续收到 {count} 次请求，但该命名空间和分组下没有这份配置。"),
advice: [Bilingual("If the application needs it, publish it under exactly that name, namespace and group, or correct these in the application. Seata finds no server without its service.vgroupMapping.* (before 1.1: vgroup_mapping); the value is usually \"default\".", "若应用需要它，请按完全相同的名称、命名空间和分组发布，或改正应用中的这些设置。Seata 缺少 service.vgroupMapping.*（1.1 之前为 vgroup_mapping）时找不到服务端，其值通常为 \"default\"。")]),
"namespace": RuleWords(
title: Bilingual("{detail} fetches the configuration {key} {rate} times a minute, because it names the namespace \"public\"", "{detail} 指定了命名空间 \"public\"，因此每分钟获取配置 {key} {rate} 次"),
text: Bilingual("{affected} sent it {count} times in a row. Before 3.0 the id of the default namespace is empty. The node answers a fetch for \"public\", but compares checksums under that name, so the configuration always seems to have changed.", "{affected} 连续发送了 {count} 次。3.0 之前默认命名空间的 ID 为空。节点会响应对 \"public\" 的获取，但按该名字比较校验值，因此配置看起来总在变化。"),
advice: [Bilingual("Leave the namespace of that application empty (spring.cloud.nacos.config.namespace; Seata: config.nacos.namespace), and restart it.", "请将该应用的命名空间留空（spring.cloud.nacos.config.namespace；Seata 为 config.nacos.namespace），然后重启应用。")]),
"starting": RuleWords(
title: Bilingual("The application {key} on {detail} seems to start again and again", "{detail} 上的应用 {key} 似乎在反复重启"),
text: Bilingual("It asked {affected} {count} times for the configurations that Spring reads at a start, at last every {pauseMs}. A container that crashes and is restarted does that.", "它向 {affected} 请求了 {count} 次 Spring 启动时读取的配置，最近每隔 {pauseMs} 一次。崩溃后被反复拉起的容器就是这样。"),
advice: [Bilingual("It reaches Nacos. Read in its own log why it ends (docker logs, kubectl logs --previous).", "它能连上 Nacos。请在其自身日志中查看退出原因（docker logs、kubectl logs --previous）。")]),
"unreadable": RuleWords(
title: Bilingual("{affected} knows the configuration {key} but answers \"not found\", so {detail} asks {rate} times a minute", "{affected} 有配置 {key} 却回答“不存在”，{detail} 因此每分钟请求 {rate} 次"),
text: Bilingual("{affected} answered so {count} times in a row. It serves configurations from copies under data/, and this copy is missing. A second start of Nacos in the same directory deletes these copies.", "{affected} 连续 {count} 次如此回答。它从 data/ 下的副本提供配置，而该副本已丢失。在同一目录再次启动 Nacos 会删除这些副本。"),
advice: [Bilingual("Restart {affected}, which writes its copies of the configurations anew.", "请重启 {affected}，它会重新写出配置副本。")]),],
falsePositives: [
Bilingual("Many clients behind one address count as one.", "同一地址后的多个客户端会被当作一个。"),
Bilingual("An application may poll for a configuration that it does not need.", "应用可能轮询一份并非必需的配置。"),],
limits: ["loop": Bilingual("fetches a minute that make a loop", "每分钟获取多少次视为循环"),
"missing": Bilingual("fetches a minute of a configuration that does not exist", "每分钟请求不存在的配置的次数"),],
references: [])
    case .configNameDiffers: RuleTexts(
summary: Bilingual("A client asks for a configuration that was published under another name", "客户端请求的配置是以另一个名字发布的"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("A client asks for the configuration {key} and finds none; what was published is {detail}", "客户端请求配置 {key} 但未找到；已发布的是 {detail}"),
text: Bilingual("No client has fetched {detail} since it was published. Name, extension, group and namespace must all be the same.", "{detail} 发布后还没有客户端获取过。名称、扩展名、分组和命名空间必须完全一致。"),
advice: [Bilingual("If that is meant for this client, publish it as {key}, or set file-extension, group and namespace (its id) under spring.cloud.nacos.config.", "若它是给该客户端用的，请以 {key} 发布，或修改 spring.cloud.nacos.config 下的 file-extension、group 和 namespace（填 ID）。")]),],
falsePositives: [
Bilingual("The configuration may be meant for an application that has not started yet.", "该配置可能是给尚未启动的应用准备的。"),],
limits: [:],
references: [])
    case .connectionFlapping: RuleTexts(
summary: Bilingual("A client loses its connection again and again", "客户端反复连接又断开"),
variants: ["", "client", "udp"],
words: ["": RuleWords(
title: Bilingual("A client at {detail} loses its connection again and again", "{detail} 上的客户端反复连接又断开"),
text: Bilingual("{count} connections of {detail} each ended within a minute, and the next one followed soon. Each time the instances of that client disappear from the node, and come back with the next connection.", "{detail} 连续 {count} 个连接都在一分钟内断开，且随后很快又重新连接。每次断开时，该客户端的实例会从节点上消失，重新连接后恢复。"),
advice: [Bilingual("Check the log and the host of the client for restarts, long pauses, a proxy or firewall on port 9848, and connection limits.", "检查该客户端的日志和主机：是否重启或长时间停顿，到 9848 端口之间是否有代理或防火墙，是否有连接数限制。")]),
"client": RuleWords(
title: Bilingual("The client {detail} was removed {count} times from {affected}", "客户端 {detail} 在 {affected} 上被移除了 {count} 次"),
text: Bilingual("{detail} came back after each removal. A node removes an HTTP client with its instances when it gets no heartbeat for 30 s.", "{detail} 每次被移除后又重新出现。节点 30 秒收不到心跳，就会移除 HTTP 客户端及其实例。"),
advice: [Bilingual("Check that {detail} sends a heartbeat every 5 s, and look for restarts or long pauses in its log.", "请确认 {detail} 每 5 秒发送一次心跳，并在其日志中查找重启或长时间停顿。")]),
"udp": RuleWords(
title: Bilingual("UDP subscribers come and go on {affected}: this is normal", "{affected} 上的 UDP 订阅者反复出现和消失：正常现象"),
text: Bilingual("{clients} {clients|client|clients} without instances connected to {affected} and disconnected again and again ({count} ×). This is how 1.x clients that subscribe over UDP look to a 2.x server. Nothing is wrong.", "{affected} 上有 {clients} 个不发布实例的客户端反复连接和断开，共 {count} 次。1.x 客户端经 UDP 订阅时，在 2.x 服务端就会如此表现，并无异常。"),
advice: []),],
falsePositives: [
Bilingual("Scheduled jobs and tests that connect, do their work and end within a minute look the same.", "定时任务或测试程序若在一分钟内完成连接、执行并退出，看起来会完全相同。"),],
limits: ["least": Bilingual("short connections in a row", "连续短连接的次数"),
"next": Bilingual("the next connection must come within this time, ms", "下一次连接在此时间内出现，毫秒"),
"short": Bilingual("a connection is short if it ends within this time, ms", "连接持续超过此值不算反复断开，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/10733"])
    case .copyFailed: RuleTexts(
summary: Bilingual("The copy of a change fails with an exception", "变更同步时抛出异常"),
variants: ["", "batch"],
words: ["": RuleWords(
title: Bilingual("{affected} could not copy a change of {subject}, and {affected|lacks|lack} it", "{affected} 未能同步 {subject} 的变更，因此缺少该变更"),
text: Bilingual("The copy arrived, but applying it threw an exception. It is in naming-distro.log.", "副本已送达，但应用时抛出异常，详见 naming-distro.log。"),
advice: [Bilingual("Restart the application at {subject}, so that it registers again.", "请重启 {subject} 上的应用，使其重新注册。")]),
"batch": RuleWords(
title: Bilingual("{affected} could not copy the batch registration of {subject}, and {affected|lacks|lack} its new instances", "{affected} 未能同步 {subject} 的批量注册，因此缺少其新增实例"),
text: Bilingual("The client registered a single instance and then a batch, as Dubbo 3 does. Applying the copy threw a ClassCastException.", "客户端先单个注册、后批量注册（Dubbo 3 即如此），应用副本时抛出 ClassCastException。"),
advice: [Bilingual("{if <2.3.1}Upgrade Nacos to 2.5.5: the copy can fail again at every start of the application.{/} {if >=2.3.0 <2.3.1}On 2.3.0, wait three minutes for the copy to repair itself.{/} {on <2.3.0}Restarting {affected} (one node at a time) may help.{/} {on >=2.3.1}Read the exception in naming-distro.log of {affected}.{/}", "{if <2.3.1}请将 Nacos 升级到 2.5.5：应用每次启动都可能再次同步失败。{/}{if >=2.3.0 <2.3.1}在 2.3.0 上等待 3 分钟，副本会自行修复。{/}{on <2.3.0}升级前可尝试逐个重启 {affected}。{/}{on >=2.3.1}请查看 {affected} 的 naming-distro.log 中的异常。{/}")]),],
falsePositives: [
Bilingual("The error does not name its client. It is taken from the line before, which may be of another thread.", "错误本身不含客户端，取自前一行，而那一行可能属于其他线程。"),],
limits: [:],
references: [])
    case .deadConnection: RuleTexts(
summary: Bilingual("A node keeps a silent connection, so that its instances stay listed", "节点保留无响应的连接，其实例仍在列表中"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("Nacos {ended|kept|keeps} listing the instances of {clients} probably dead {clients|client|clients}: {detail}", "{clients} 个客户端很可能已宕机，但 Nacos 仍列出其实例：{detail}"),
text: Bilingual("The connections to {affected} were silent for up to {silentMs}. Nacos should drop one within 30 s, together with any instance that it registered.", "与 {affected} 的连接最长已有 {silentMs} 无响应。Nacos 本应在 30 秒内清除这种连接及其注册的实例。"),
advice: [Bilingual("Check {clients|that host|these hosts}, and take the dead instances offline; a DELETE changes nothing.", "请检查这些主机，并将已宕机的实例下线；DELETE 请求不起作用。")]),],
falsePositives: [
Bilingual("A client whose handler of pushes hangs looks the same in the logs.", "推送处理线程卡住的客户端，在日志中看起来相同。"),
Bilingual("A client that connected before the logs begin may have registered nothing.", "在日志开始之前连接的客户端，可能没有注册任何实例。"),],
limits: [:],
references: [])
    case .deleteHadNoEffect: RuleTexts(
summary: Bilingual("An HTTP DELETE did not remove an instance of a gRPC client", "HTTP DELETE 没有删除 gRPC 客户端的实例"),
variants: ["", "unseen"],
words: ["": RuleWords(
title: Bilingual("The DELETE of {subject} changed nothing", "对 {subject} 的 DELETE 没有生效"),
text: Bilingual("{node} returned 200 for an HTTP DELETE of {subject}. But a gRPC client at that address publishes the instance, and an HTTP DELETE cannot remove it. (The lines of a gRPC client do not name the port, so the two are matched by address.)", "{node} 对 {subject} 的 HTTP DELETE 返回 200，但该实例由此地址的 gRPC 客户端发布，HTTP DELETE 对其无效。（gRPC 客户端的日志不含端口，因此按地址关联。）"),
advice: [Bilingual("Take it offline instead (the console's Offline button, or PUT with enabled=false), or stop the client.", "请改为下线（控制台的“下线”按钮，或 PUT enabled=false），或停止该客户端。")]),
"unseen": RuleWords(
title: Bilingual("The DELETE of {subject} changed nothing", "对 {subject} 的 DELETE 没有生效"),
text: Bilingual("{node} returned 200 for an HTTP DELETE of {subject}, but logged that it has no HTTP client at that address. If a gRPC client publishes the instance, it is still listed. Its registration would be older than these logs.", "{node} 对 {subject} 的 HTTP DELETE 返回 200，但日志显示该地址没有 HTTP 客户端。若该实例由 gRPC 客户端发布，则仍在列表中，且注册时间早于现有日志。"),
advice: [Bilingual("Take it offline instead (the console's Offline button, or PUT with enabled=false), or stop the client.", "请改为下线（控制台的“下线”按钮，或 PUT enabled=false），或停止该客户端。")]),],
falsePositives: [
Bilingual("The lines of a gRPC client do not name its port. If one IP has several instances, there may have been nothing to delete.", "gRPC 客户端的日志不含端口。若同一 IP 上有多个实例，可能只是没有可删除的实例。"),],
limits: [:],
references: [])
    case .emptyListIgnored: RuleTexts(
summary: Bilingual("A client ignored an empty list and keeps calling the last instances", "客户端忽略了空列表，仍在调用最后的实例"),
variants: ["", "unnamed", "unseen"],
words: ["": RuleWords(
title: Bilingual("{affected} kept {subject} after Nacos had dropped it: the client ignores an empty list", "Nacos 已不再列出 {subject}，{affected} 却仍保留该实例：客户端会忽略空列表"),
text: Bilingual("It was the last instance of the service. The client does not apply an empty list, so it calls this address until the service has another.", "这是该服务的最后一个实例。客户端会忽略空列表，因此在服务有其他实例之前会一直调用该地址。"),
advice: [Bilingual("Put an instance of the service online. To make the client drop the last one, set {detail}.", "请为该服务上线一个实例。若要让客户端丢弃最后的实例，请设置 {detail}。")]),
"unnamed": RuleWords(
title: Bilingual("{affected} ignored an empty list of {subject}, and keeps any old addresses", "{affected} 忽略了 {subject} 的空列表，继续使用原有地址（如有）"),
text: Bilingual("Nacos has no instance of the service for this client. The log does not show which addresses the client had before.", "Nacos 中没有该客户端可用的实例。日志看不出客户端之前有哪些地址。"),
advice: [Bilingual("Check that the service has a healthy instance online in the client's namespace, group and cluster. To make the client drop old addresses, set {detail}.", "确认该服务在客户端的命名空间、分组和集群中有健康且在线的实例。若要让客户端丢弃旧地址，请设置 {detail}。")]),
"unseen": RuleWords(
title: Bilingual("{affected} ignored an empty list of providers, and keeps any old addresses", "{affected} 忽略了空的提供者列表，继续使用原有地址（如有）"),
text: Bilingual("The line does not name the service, and the logs show no list that had just lost its last instance.", "该日志行没有写明服务，日志中也没有刚失去最后一个实例的列表。"),
advice: [Bilingual("Add the naming.log of the application. To make it drop old addresses, set {detail}.", "请加上该应用的 naming.log。若要让它丢弃旧地址，请设置 {detail}。")]),],
falsePositives: [
Bilingual("A client logs nothing if the same instances come back. Without the logs of the servers, the finding then stays open.", "若恢复的仍是原来的实例，客户端不会记录日志；没有服务端日志时，该问题会一直显示为未恢复。"),],
limits: ["short": Bilingual("a list that was empty for less than this is not reported, in ms", "列表为空的时间短于此值时不报告，单位为毫秒"),],
references: [])
    case .emptyListPushed: RuleTexts(
summary: Bilingual("A node pushed an empty list although the service has instances", "服务仍有实例，节点却推送了空列表"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{affected} pushed an empty list to subscribers while {from} listed {publishers} {publishers|instance|instances}", "{affected} 向订阅者推送了空列表，而 {from} 仍列出 {publishers} 个实例"),
text: Bilingual("{affected} pushed {count} empty {count|list|lists} ({services} {services|service|services}), although gRPC clients had registered instances. {from} listed these instances from 15 s before to 15 s after the push. {affected} had not received its copies, or had lost them. A consumer that accepts an empty list has no instance to call.", "{affected} 推送了 {count} 次空列表（涉及 {services} 个服务），而 gRPC 客户端注册的实例依然存在：{from} 在此前后各 15 秒内一直列出它们。{affected} 尚未收到其副本，或已丢失。采用空列表的消费者将没有可用实例。"),
advice: [Bilingual("Turn on namingPushEmptyProtection in the clients, and send traffic to a node only when it is ready (readiness probe).", "在客户端开启 namingPushEmptyProtection，并在节点就绪（就绪探针通过）之后再接入流量。"),
Bilingual("To learn why {affected} had no copies, see the findings on its start, on sync and on members at that time.", "{affected} 缺少副本的原因，可参考当时关于其启动、同步与成员的发现。")]),],
falsePositives: [
Bilingual("A subscriber correctly gets an empty list if it asks for a cluster without instances. Before 2.1.1 the line does not show this difference.", "在 2.1.1 之前的版本中，订阅没有实例的集群本来就会得到空列表，而日志无法区分。"),],
limits: ["settled": Bilingual("how long other nodes must list the instances before and after the push, ms", "其他节点在前后多长时间内一直返回实例，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/12160", "https://github.com/alibaba/nacos/issues/10209"])
    case .expiredWhileBeating: RuleTexts(
summary: Bilingual("A node removed an instance that still sends heartbeats", "节点移除了仍在发送心跳的实例"),
variants: ["", "refused", "clock"],
words: ["": RuleWords(
title: Bilingual("{affected} removed {subject} although its client still sends heartbeats", "{affected} 移除了仍在发送心跳的 {subject}"),
text: Bilingual("{affected} removed {subject} because it received no heartbeat. But {from} had logged a heartbeat {lastBeatBeforeMs} earlier. The heartbeats did not reach the check on {affected}.", "{affected} 因没有收到心跳移除了 {subject}，但 {lastBeatBeforeMs} 前 {from} 仍记录到其心跳：心跳没有到达 {affected} 上的检查任务。"),
advice: [Bilingual("{if cluster}Check the member list of each node at that time: the responsible node changed, or forwarding failed.{/}{if standalone}Check the GC log and the load of {affected} at that time.{/}", "{if cluster}检查当时各节点看到的成员列表：责任节点发生了变化，或转发失败。{/}{if standalone}请检查 {affected} 当时的 GC 日志和负载。{/}")]),
"clock": RuleWords(
title: Bilingual("{affected} removed {subject} after its clock jumped", "{affected} 在时钟跳变后移除了 {subject}"),
text: Bilingual("The clock of {affected} was set forward by {offMs}, so the last heartbeat of {subject} looked too old, and it was removed. Its client kept running.", "{affected} 的时钟被向前调了 {offMs}，{subject} 的最后一次心跳因此显得过旧而被移除。其客户端仍在运行。"),
advice: [Bilingual("Let chrony or ntpd correct the clock of {affected} gradually.", "让 chrony 或 ntpd 逐步校正 {affected} 的时钟。")]),
"refused": RuleWords(
title: Bilingual("{affected} removed {subject} because its heartbeats failed", "{subject} 的心跳请求失败，被 {affected} 移除"),
text: Bilingual("{affected} removed {subject} because it received no heartbeat. But the client kept sending heartbeats: {from} logged the last one {lastBeatBeforeMs} earlier, and {failedBeats} of them got a server error in the last 30 s.", "{affected} 因没有收到心跳移除了 {subject}，但客户端仍在发送：{from} 在 {lastBeatBeforeMs} 前记录到最后一次，此前 30 秒内有 {failedBeats} 次返回服务端错误。"),
advice: [Bilingual("Find out why heartbeats fail on {from}{if cluster}: it forwards them to a node that does not answer, or the nodes have different member lists{/}{if standalone}: see naming-server.log and nacos.log{/}.", "查明 {from} 上心跳失败的原因：{if cluster}转发的目标节点没有响应，或各节点的成员列表不一致{/}{if standalone}请查看 naming-server.log 和 nacos.log{/}。")]),],
falsePositives: [
Bilingual("An instance can set a short timeout (preserved.ip.delete.timeout below 15 s). If the line of the removal does not show that setting, the instance still looks alive, although its client may have stopped.", "如果实例自行设置了较短的超时（preserved.ip.delete.timeout 小于 15 秒），而移除日志中没有该设置，它被移除时最后一次心跳仍会被视为存活迹象，而客户端可能确实已停止。"),],
limits: ["alive": Bilingual("a client is alive if its last heartbeat is newer than this, ms", "最近一次心跳在此时间内即视为客户端存活，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/1873"])
    case .failedCalls: RuleTexts(
summary: Bilingual("Calls from a consumer to a service failed", "消费者对服务的调用失败"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("Calls from {affected} to {subject} failed", "{affected} 对 {subject} 的调用失败"),
text: Bilingual("{count} {count|call|calls} got no answer from a provider.", "{count} 次调用没有得到提供者的响应。"),
advice: []),],
falsePositives: [
Bilingual("Calls that fail together with different messages count as one, and calls without a logged error are not counted.", "同时失败但日志内容不同的调用只计一次；未记录错误的调用不计入。"),
Bilingual("An application may catch the error and repeat the call itself.", "应用可能捕获了错误并自行重试。"),],
limits: [:],
references: [])
    case .ghostInstance: RuleTexts(
summary: Bilingual("An instance stays in the list although it sends no heartbeats", "实例已没有心跳，却仍在列表中"),
variants: ["", "loop", "beating", "deadClient", "refused"],
words: ["": RuleWords(
title: Bilingual("{subject} has sent no heartbeat for {silentMs}, but no node removes it", "{subject} 已有 {silentMs} 没有心跳，却没有节点移除它"),
text: Bilingual("{from} got the last heartbeat of {subject}; no access log shows a later one. The instance should become unhealthy after 15 s and be removed after 30 s. But no node logged that, and {affected} still {affected|has|have} it. It seems that no node checks its heartbeats. Consumers still get it in their lists.", "{subject} 的最后一次心跳发往 {from}，此后访问日志中再没有它的心跳。它本应在 15 秒后变为不健康、30 秒后被移除，但没有节点记录这些操作，{affected} 仍保留它：似乎没有检查其心跳的任务。它仍会出现在消费者的列表中。"),
advice: [Bilingual("Register {subject} again (POST {path:instance}, ephemeral=true) and then remove it. If it stays, restart {if cluster}its responsible node{/}{if standalone}Nacos{/}.", "将 {subject} 重新注册一次（POST {path:instance}，ephemeral=true）再注销；若仍存在，请重启{if cluster}其责任节点{/}{if standalone} Nacos{/}。")]),
"beating": RuleWords(
title: Bilingual("{affected} removes {subject} at every check, although its client runs", "{subject} 的客户端在运行，{affected} 却在每次检查时都将其移除"),
text: Bilingual("{affected} removed {subject} {count} times in a row, and it registered again in between. After a service was deleted, 1.x can keep checking its old copy, which gets no heartbeats.", "{affected} 连续 {count} 次移除 {subject}，其间它又重新注册。服务被删除后，1.x 可能继续检查其旧副本，而旧副本收不到心跳。"),
advice: [Bilingual("Restart {affected}. Delete a service only after its providers have stopped.", "请重启 {affected}。删除服务之前，请先停止其提供者。")]),
"deadClient": RuleWords(
title: Bilingual("{affected} cannot remove {subject}: its own HTTP client has stopped", "{affected} 无法移除 {subject}：其自身的 HTTP 客户端已停止"),
text: Bilingual("{subject} sends no heartbeats, and {affected} tried {count} times to remove it. For a removal the node sends a request to itself. This request fails, because the I/O reactor of its HTTP client has stopped. So the node removes nothing{if cluster} and syncs nothing to other nodes{/}, and consumers still get {subject} in their lists.", "{subject} 已没有心跳，{affected} 尝试移除它 {count} 次。移除通过向自身发送请求完成，而该请求失败：其 HTTP 客户端的 I/O reactor 已停止。因此它无法移除任何实例，{if cluster}也无法向其他节点同步，{/}{subject} 仍会出现在消费者的列表中。"),
advice: [Bilingual("Restart {affected}: the client does not start again by itself. An earlier error in the log shows why it stopped, often a lack of memory.", "请重启 {affected}：该客户端不会自行恢复。导致它停止的错误在更早的日志中，常见原因是内存不足。")]),
"loop": RuleWords(
title: Bilingual("{affected} removes {subject} again and again, but it stays", "{affected} 反复移除 {subject}，但它始终存在"),
text: Bilingual("{affected} removed {subject} {count} times in a row because no heartbeat arrived. Each time the removal failed, or something brought the instance back.", "{affected} 因没有收到心跳，连续 {count} 次移除 {subject}：每次移除本身失败，或实例又被恢复。"),
advice: [Bilingual("Register {subject} again (POST {path:instance}, ephemeral=true) and then remove it. If it stays, restart {if cluster}its responsible node{/}{if standalone}Nacos{/}.", "将 {subject} 重新注册一次（POST {path:instance}，ephemeral=true）再注销；若仍存在，请重启{if cluster}其责任节点{/}{if standalone} Nacos{/}。")]),
"refused": RuleWords(
title: Bilingual("{affected} cannot remove the expired instance {subject}: it refuses its own request", "{affected} 无法移除已过期的实例 {subject}：它拒绝了自己的请求"),
text: Bilingual("{subject} sends no heartbeats, and {affected} tried {count} times to remove it. For a removal the node sends a request to itself. Authentication is on and rejects that request, so the instance stays in the list.", "{subject} 已没有心跳，{affected} 尝试移除它 {count} 次。移除通过向自身发送请求完成，而该请求未通过鉴权，因此实例仍在列表中。"),
advice: [Bilingual("Set {setting:auth.server.identity.key} and .value {if cluster}to the same values on all nodes, and restart them one by one{/}{if standalone}and restart Nacos{/}. If they are set already, or the version is older than 1.4.1, upgrade Nacos. Until then, remove {subject} with a user who may write to its namespace.", "{if cluster}在所有节点上把{/}{if standalone}设置{/} {setting:auth.server.identity.key} 和 .value{if cluster} 设为相同的值{/}，然后{if cluster}逐个{/}重启。若已设置，或版本低于 1.4.1，请升级 Nacos。在此之前，请用对该命名空间有写权限的用户注销 {subject}。")]),],
falsePositives: [
Bilingual("The Go client puts the parameters of a heartbeat into the request body. If such heartbeats go directly to the responsible node, no line names the instance.", "Go 客户端把心跳参数放在请求体中；这类心跳直接到达责任节点后，日志中便不再出现该实例。"),
Bilingual("An instance can set longer timeouts (preserved.heart.beat.timeout, preserved.ip.delete.timeout). Then it is correct that it stays longer.", "自行设置了更长超时（preserved.heart.beat.timeout、preserved.ip.delete.timeout）的实例，本来就会保留更久。"),],
limits: ["removals": Bilingual("failed removals in a row", "连续失败的移除次数"),
"silent": Bilingual("time in which no node removed the instance, ms", "多久没有节点移除它，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/4829", "https://github.com/alibaba/nacos/issues/6150"])
    case .halfOpenConnection: RuleTexts(
summary: Bilingual("A node dropped clients that are still connected to another node", "节点丢弃了仍连接在其他节点上的客户端"),
variants: ["", "again"],
words: ["": RuleWords(
title: Bilingual("{to} dropped {clients} {clients|client|clients} that {from} still has", "{to} 丢弃了 {from} 仍保持连接的 {clients} 个客户端"),
text: Bilingual("{clients} {clients|client is|clients are} connected to {from} ({detail}). {to} removed its {clients|copy|copies}, although {from} did not log that the {clients|connection|connections} ended. A node does this after 3 min without a verification. {from} lists the instances, but {to} does not.", "{clients} 个客户端连接在 {from} 上（如 {detail}）。{to} 移除了它们的副本：节点在 3 分钟内没有收到校验时会这样做，而 {from} 并未记录连接断开。这些实例在 {from} 上可见，在 {to} 上缺失。"),
advice: [Bilingual("Check the link from {from} to {to} (port 9849) and the host of the client.", "检查 {from} 到 {to} 的链路（9849 端口）以及客户端主机。")]),
"again": RuleWords(
title: Bilingual("{to} dropped the client {detail} for a few seconds", "{to} 曾短暂丢弃客户端 {detail}"),
text: Bilingual("{to} removed its copy of {clients} {clients|client|clients} of {from}, first {detail}, and got {clients|it|them} back within seconds. Until then it did not list {clients|its|their} instances.", "{to} 移除了 {from} 上 {clients} 个客户端的副本（首个为 {detail}），数秒内即恢复；其间这些客户端的实例在该节点上缺失。"),
advice: [Bilingual("{if <2.3.0}Upgrade to 2.5.5.{/} {on >=2.3.0}Check the link from {from} to {to} (port 9849).{/}", "{if <2.3.0}请升级到 2.5.5。{/}{on >=2.3.0}检查 {from} 到 {to} 的链路（9849 端口）。{/}")]),],
falsePositives: [
Bilingual("2.1.2 to 2.2.4 drop copies every 3 min although the link is fine, and get them back within seconds (#10056, #10693; fixed in 2.3.0).", "2.1.2 至 2.2.4 即使链路正常也会每 3 分钟丢弃一次副本，数秒后恢复（#10056、#10693，2.3.0 修复）。"),],
limits: ["settled": Bilingual("how late the connected node may log the end of a connection, ms", "持有连接的节点最晚多久会记录连接断开，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/10773", "https://github.com/alibaba/nacos/issues/10693"])
    case .healthCheckFailing: RuleTexts(
summary: Bilingual("An instance is unhealthy when the logs end", "日志结束时实例处于不健康状态"),
variants: ["", "silent"],
words: ["": RuleWords(
title: Bilingual("{subject} does not answer its health check, and stays in the list as unhealthy", "{subject} 未通过健康检查，以不健康状态留在列表中"),
text: Bilingual("{affected} probes {subject} in vain, and no later line says that it answered or was removed. It is persistent (ephemeral=false), so Nacos never removes it. Consumers can get it when too few instances of the service are healthy.", "{affected} 探测 {subject} 失败，此后没有日志表明它已恢复或被移除。它是持久实例（ephemeral=false），Nacos 不会自动移除。该服务的健康实例过少时，消费者仍会拿到它。"),
advice: [Bilingual("If it should run, start it, and check that {affected} reaches its port. If it is gone for good, remove it: it is persistent, so the request needs ephemeral=false and its namespace and cluster.", "若它应当运行，请启动它，并确认 {affected} 能访问其端口。若它已不再使用，请将其删除：它是持久实例，请求须带上 ephemeral=false 及其命名空间和集群。")]),
"silent": RuleWords(
title: Bilingual("{subject} has stopped sending heartbeats, and is unhealthy when the logs end", "{subject} 已停止发送心跳，日志结束时处于不健康状态"),
text: Bilingual("{affected} got no heartbeat for 15 s. It removes the instance after 15 s more, and the logs end before that.", "{affected} 已有 15 秒未收到心跳，再过 15 秒就会移除该实例，而日志在此之前结束。"),
advice: [Bilingual("If it should run, see whether its process lives and reaches {affected}.", "若它应当运行，请确认其进程仍在运行并能访问 {affected}。")]),],
falsePositives: [
Bilingual("In a cluster another node may have taken over the check. Its logs then have the later result.", "集群中的检查可能已由其它节点接手，之后的结果记录在那个节点的日志中。"),],
limits: ["lasting": Bilingual("time from which on it is a warning, ms", "持续多久后作为告警，毫秒"),],
references: [])
    case .heartbeatAfterOffline: RuleTexts(
summary: Bilingual("A heartbeat brought a removed instance back", "已删除的实例因心跳重新注册"),
variants: ["", "unseen", "address", "normal", "no-return"],
words: ["": RuleWords(
title: Bilingual("A heartbeat brought {subject} back after it was removed", "{subject} 被删除后，又因心跳重新注册"),
text: Bilingual("{subject} was removed through {node}, but its client kept sending heartbeats. The next heartbeat did not find the instance, so {subject} was registered again. It was back on {affected} {backAfterMs} after the removal.", "{subject} 经 {node} 删除，但客户端仍在发送心跳。下一次心跳找不到该实例，{subject} 随即重新注册，并在删除 {backAfterMs} 后重新出现在 {affected} 上。"),
advice: [Bilingual("Deleting an instance does not stop its client. Take {subject} offline instead (the console's Offline button, or PUT with enabled=false): a heartbeat cannot undo that. Or stop the client first.", "删除实例并不会让客户端停止。请改为下线 {subject}（控制台的“下线”按钮，或 PUT enabled=false），心跳无法撤销下线；或者先停止客户端。")]),
"address": RuleWords(
title: Bilingual("{subject} deregistered, but a running process at that address brought it back", "{subject} 已注销，但该地址上仍在运行的进程使其恢复"),
text: Bilingual("A Nacos client stops its heartbeats when it deregisters, but those for {subject} went on and registered it again. Usually a new process had started on the same port before the old one ended. Until its next heartbeat, consumers could miss it.", "Nacos 客户端注销时会停止心跳，但 {subject} 的心跳仍在继续，并使其重新注册。通常是旧进程结束之前，新进程已在同一端口启动。在它的下一次心跳之前，消费者可能拿不到该实例。"),
advice: [Bilingual("Let the old process deregister before the new one registers. If there was no new process, find the one that still sends heartbeats.", "请让旧进程先注销，再让新进程注册。如果并没有新进程，请找出仍在发送心跳的进程。")]),
"no-return": RuleWords(
title: Bilingual("{subject} kept sending heartbeats after it was removed, but did not come back", "{subject} 被删除后仍在发送心跳，但没有恢复"),
text: Bilingual("{subject} sent {beats} {beats|heartbeat|heartbeats} after its removal. No line shows that it came back.", "{subject} 被删除后仍有 {beats} 次心跳记录，没有日志表明它已恢复。"),
advice: [Bilingual("Stop the client, or the instance may come back.", "请停止该客户端，否则实例可能恢复。")]),
"normal": RuleWords(
title: Bilingual("{subject} kept sending heartbeats while it was offline: this is normal", "{subject} 下线期间仍在发送心跳：正常现象"),
text: Bilingual("{subject} sent {beats} {beats|heartbeat|heartbeats} after it was taken offline. That is normal. On this version a heartbeat cannot put an instance online. It comes back only if somebody puts it online, or removes it and registers it again.", "{subject} 下线后仍有 {beats} 次心跳得到响应，属正常现象。该版本的心跳不会使实例上线：只有执行上线，或删除后重新注册才会。"),
advice: []),
"unseen": RuleWords(
title: Bilingual("A heartbeat brought {subject} back before any node applied its removal", "{subject} 被删除后立即因心跳重新注册，删除未在任何节点生效"),
text: Bilingual("{subject} was removed through {node}. Its next heartbeat got the answer \"unknown instance\", and the client registered again so quickly that no list changed.", "{subject} 经 {node} 删除。下一次心跳得到“实例不存在”的回复，客户端立即重新注册；间隔极短，任何列表都没有变化。"),
advice: [Bilingual("Deleting an instance does not stop its client. Take {subject} offline instead (the console's Offline button, or PUT with enabled=false): a heartbeat cannot undo that. Or stop the client first.", "删除实例并不会让客户端停止。请改为下线 {subject}（控制台的“下线”按钮，或 PUT enabled=false），心跳无法撤销下线；或者先停止客户端。")]),],
falsePositives: [
Bilingual("On 2.x the response to a heartbeat has the same size for known and unknown instances. So if a client was restarted within about 5 s of the removal, it can look as if its heartbeat brought the instance back.", "2.x 对未知实例的心跳与普通心跳的响应大小相同。因此，删除后约 5 秒内重启的客户端，可能被误认为是心跳使实例恢复。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/13109", "https://github.com/alibaba/nacos/issues/1733"])
    case .hostGone: RuleTexts(
summary: Bilingual("Several instances on one host left at the same moment", "同一主机上的多个实例同时消失"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{count} instances on {detail} were gone at the same moment", "{detail} 上的 {count} 个实例同时消失"),
text: Bilingual("{count} instances on {detail} left the lists of {affected} at the same moment. No line says that they expired or that somebody removed them. The common cause is the host, or a process on it.", "{detail} 上的 {count} 个实例同时从 {affected} 的列表中消失。没有日志说明它们过期或被请求移除：这是该主机或其上进程的同一个问题。"),
advice: [Bilingual("Check whether {detail} and its processes are running. The access log and naming-server.log{if cluster} of all nodes{/} show whether they deregistered or went silent.", "请检查 {detail} 及其上的进程是否在运行。{if cluster}所有节点的{/}访问日志和 naming-server.log 会说明它们是主动注销还是失去心跳。")]),],
falsePositives: [
Bilingual("If a process registers several services and stops normally, all of its instances leave at the same moment.", "注册了多个服务的进程在正常停止时，会同时注销所有服务。"),],
limits: ["at-once": Bilingual("instances that leave within this time leave at the same moment, ms", "在此时间内离开视为同时消失，毫秒"),],
references: [])
    case .instanceExpired: RuleTexts(
summary: Bilingual("An instance was removed because its heartbeats stopped", "实例因心跳停止被移除"),
variants: ["", "unheard", "stays", "told", "overdue", "goodbye", "again", "slept", "host"],
words: ["": RuleWords(
title: Bilingual("{subject} was removed because its heartbeats stopped", "{subject} 因心跳停止被移除"),
text: Bilingual("{affected} removed {subject} because no heartbeat arrived. {from} logged the last heartbeat {lastBeatBeforeMs} earlier.", "{affected} 因没有收到心跳移除了 {subject}。日志中最后一次心跳在 {lastBeatBeforeMs} 前，位于 {from}。"),
advice: [Bilingual("This is normal if the client was stopped or killed. If it is running, check whether it can reach {from}, where it sent its heartbeats.", "若客户端已停止或被终止，属预期现象。若仍在运行，请检查客户端能否访问接收其心跳的节点 {from}。")]),
"again": RuleWords(
title: Bilingual("{subject} was removed at least {count} times because no heartbeat came", "{subject} 因没有心跳被移除至少 {count} 次"),
text: Bilingual("{affected} removed {subject} {count} times because no heartbeat arrived, and each time it registered again later. This happens when a process is killed and started again.", "{affected} 因没有收到心跳 {count} 次移除 {subject}，之后它每次又重新注册。进程被强制结束后再启动就是这样。"),
advice: [Bilingual("Stop the process normally (SIGTERM, not SIGKILL): then it deregisters, and consumers do not call it for 30 s more. If nobody stops it, find out why it dies.", "请正常结束进程（SIGTERM 而非 SIGKILL），它会自行注销，消费者不会在 30 秒内继续调用它。若无人结束它，请查明其退出原因。")]),
"goodbye": RuleWords(
title: Bilingual("{subject} was removed after its client had left", "{subject} 的客户端退出后，实例被移除"),
text: Bilingual("{affected} removed {subject} because no heartbeat arrived for {lastBeatBeforeMs}. The client had asked for the removal and then stopped. Its request was refused, or did not reach {affected}.", "{affected} 因没有收到心跳移除了 {subject}，此时距日志中最后一次心跳 {lastBeatBeforeMs}。客户端此前已请求注销并停止；该请求被拒绝，或没有到达 {affected}。"),
advice: [Bilingual("Nothing to do for the instance. See the related findings for why the request was refused.", "该实例无需处理；请求被拒绝的原因见相关发现。")]),
"host": RuleWords(
title: Bilingual("{count} instances on {detail} were removed because no heartbeat came", "{detail} 上的 {count} 个实例因没有心跳被移除"),
text: Bilingual("{affected} removed {count} instances on {detail} within seconds, because no heartbeat arrived from any of them. So they were stopped together, or their host was off or cut off.", "{affected} 在数秒内移除了 {detail} 上的 {count} 个实例，因为都没有收到心跳：它们被同时停止，或所在主机关机、断网。"),
advice: [Bilingual("Unless that was planned, check whether the applications on {detail} run and can reach {affected}.", "若非计划内操作，请检查 {detail} 上的应用是否在运行，以及能否访问 {affected}。")]),
"overdue": RuleWords(
title: Bilingual("{subject} was removed far too late: its last heartbeat was at least {lastBeatBeforeMs} old", "{subject} 被移除得太晚：其最后一次心跳至少在 {lastBeatBeforeMs} 之前"),
text: Bilingual("It stayed in the list of {affected} long after its timeout{if cluster}, or another node got its heartbeats until {affected} became responsible{/}.", "该实例超时后仍长期留在 {affected} 的列表中{if cluster}；或者在 {affected} 接管之前，其心跳一直由其他节点接收{/}。"),
advice: [Bilingual("Run nacoscope on naming-server.log{if cluster} of all nodes{/}: it shows whether earlier removals failed{if cluster}, or the nodes disagreed about their members{/}.", "请用 nacoscope 分析{if cluster}所有节点的{/} naming-server.log：从中可以看出此前的移除是否失败{if cluster}，或各节点的成员列表是否不一致{/}。")]),
"slept": RuleWords(
title: Bilingual("{affected} slept or stood still for {silentMs}, and then removed {count} {count|instance|instances}: {detail}", "{affected} 休眠或停顿了 {silentMs}，恢复后移除了 {count} 个实例：{detail}"),
text: Bilingual("It logged nothing in that time and was not restarted. Afterwards its clients looked silent. Those that still run register again by themselves.", "其间它没有写任何日志，也没有重启。恢复后，客户端都被视为已无响应。仍在运行的客户端会自行重新注册。"),
advice: [Bilingual("Keep the machine of {affected} awake; if it did not sleep, check the GC log and the load of its host.", "请避免 {affected} 所在的机器休眠；若并未休眠，请检查 GC 日志和主机负载。")]),
"stays": RuleWords(
title: Bilingual("{subject} {ended|was|is} removed again and again, always with the same old heartbeat", "{subject} 被反复移除，且最后一次心跳始终未变"),
text: Bilingual("{affected} set out to remove {subject} {count} times, and no heartbeat came in between. So the removal does not work{if cluster}, or another node sends the instance back{/}.", "{affected} {count} 次尝试移除 {subject}，其间没有新的心跳：移除没有生效{if cluster}，或其他节点又把该实例同步了回来{/}。"),
advice: [Bilingual("Nacos 1.x removes it by a request to itself: see in naming-server.log and the access log why that fails (login, context path, proxy). {if cluster}Compare the member lists and the clocks of all nodes.{/} A restart of {affected} clears it.", "Nacos 1.x 通过向自身发请求来移除实例：请在 naming-server.log 和访问日志中查看该请求为何失败（鉴权、上下文路径、代理）{if cluster}，并核对各节点的成员列表和时钟{/}。重启 {affected} 可清除该实例。")]),
"told": RuleWords(
title: Bilingual("{subject} was removed {lastBeatBeforeMs} after its last heartbeat", "{subject} 在最后一次心跳 {lastBeatBeforeMs} 后被移除"),
text: Bilingual("{affected} removed {subject} because no heartbeat arrived. The node logged that the last heartbeat came {lastBeatBeforeMs} earlier.", "{affected} 因没有收到心跳移除了 {subject}；据该行日志，最后一次心跳在 {lastBeatBeforeMs} 前。"),
advice: [Bilingual("This is normal if the client was stopped or killed. If it took much more than 30 s, the instance has longer timeouts, or the node did not check it earlier.", "若客户端已停止或被终止，属预期现象。若远超 30 秒，说明实例设置了更长的超时，或该节点此前没有检查该实例。")]),
"unheard": RuleWords(
title: Bilingual("{subject} was removed because its heartbeats stopped", "{subject} 因心跳停止被移除"),
text: Bilingual("{affected} removed {subject} because no heartbeat arrived. The logs show no heartbeat in the minute before.", "{affected} 因没有收到心跳移除了 {subject}。日志中没有此前一分钟内的心跳。"),
advice: [Bilingual("This is normal if the client was stopped or killed.", "若客户端已停止或被终止，属预期现象。")]),],
falsePositives: [
Bilingual("The instance may be alive: its heartbeats may have gone to a node whose access log was not read.", "实例可能仍然存活：其心跳可能发到了未读取访问日志的节点。"),],
limits: ["one-host": Bilingual("removals on one host within this time are reported together, ms", "同一主机的实例在此时间内被移除时合并为一条，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/12707"])
    case .listsDiffer: RuleTexts(
summary: Bilingual("The nodes answer differently about an instance (needs nacos://)", "各节点对同一实例的应答不一致（需要 nacos://）"),
variants: ["", "missing", "offline", "differing"],
words: ["": RuleWords(
title: Bilingual("{subject} is listed only by {affected}, not by {others}", "{subject} 仅出现在 {affected} 的列表中，{others} 没有列出"),
text: Bilingual("Consumers that use {affected} call it, and the others do not.", "连接 {affected} 的消费者会调用它，其他消费者不会。"),
advice: [Bilingual("Check the connections between {affected} and the other nodes (by default ports 8848, 7848 and, from 2.0 on, 9849). If a node was just down, wait: the copies of its old clients go by themselves within three minutes.", "请检查 {affected} 与其他节点之间的连接（默认端口 8848、7848，2.0 起还有 9849）。若有节点刚停过，请等待：其旧客户端的副本会在三分钟内自行消失。")]),
"differing": RuleWords(
title: Bilingual("{subject} has another health or weight on {affected} than on {others}", "{subject} 在 {affected} 上的健康状态或权重与 {others} 不同"),
text: Bilingual("Its share of the calls depends on the node that a consumer uses.", "它分到多少调用，取决于消费者连接的是哪个节点。"),
advice: [Bilingual("Check the connections between {affected} and the other nodes (by default ports 8848, 7848 and, from 2.0 on, 9849).", "请检查 {affected} 与其他节点之间的连接（默认端口 8848、7848，2.0 起还有 9849）。")]),
"missing": RuleWords(
title: Bilingual("{subject} is listed by {others}, but not by {affected}", "{others} 列出了 {subject}，{affected} 却没有"),
text: Bilingual("Consumers that use {affected} do not call it, and the others do.", "连接 {affected} 的消费者不会调用它，其他消费者会。"),
advice: [Bilingual("Check the connections between {affected} and the other nodes (by default ports 8848, 7848 and, from 2.0 on, 9849).", "请检查 {affected} 与其他节点之间的连接（默认端口 8848、7848，2.0 起还有 9849）。")]),
"offline": RuleWords(
title: Bilingual("{subject} is still listed by {affected}, but offline on {others}", "{subject} 仍在 {affected} 的列表中，但在 {others} 上已下线"),
text: Bilingual("Consumers that use {affected} still call it.", "连接 {affected} 的消费者仍在调用它。"),
advice: [Bilingual("Keep the instance running, and check the connections between {affected} and the other nodes: from 2.0 on an offline travels over port 7848, before that over 8848.", "请保持该实例运行，并检查 {affected} 与其他节点之间的连接：下线状态自 2.0 起经 7848 端口同步，此前经 8848 端口。")]),],
falsePositives: [
Bilingual("An overloaded cluster can need more than a few seconds to copy a change. The finding then heals by itself.", "过载的集群同步一次变更可能需要不止几秒，此时该问题会自行恢复。"),],
limits: [:],
references: [])
    case .logGap: RuleTexts(
summary: Bilingual("One log of a node has a gap", "节点的某个日志有缺口"),
variants: ["", "late", "end"],
words: ["": RuleWords(
title: Bilingual("The {detail} log of {affected} has no records for {missingMs}", "{affected} 的 {detail} 日志有 {missingMs} 没有任何记录"),
text: Bilingual("At other times this log of {affected} never paused for longer than {longestMs}. During the gap the node did not stop or start{if cluster}, its other logs continue, and the same log of another node continues{/}{if standalone}, and its other logs continue{/}. Either a file of the log was not read (deleted by rotation, copied too early, cut), or nobody sent requests to that node. The requests, heartbeats and reads on {affected} in that time are not known, so heartbeat-after-offline, write-not-forwarded, ghost-instance and stale-read cannot check them.", "该日志在其余时间的停顿从未超过 {longestMs}。其间 {affected} 的其他日志仍在继续，节点既未停止也未启动{if cluster}，另一节点的同一日志也在继续{/}。可能是该日志的某个文件未被读取（已轮转删除、复制过早或被截断），或没有请求发往该节点。这段时间内 {affected} 上的请求、心跳和读取不可见，heartbeat-after-offline、write-not-forwarded、ghost-instance 与 stale-read 也无法据此判断。"),
advice: [Bilingual("Add the missing files of that log to the sources (rotated files have a date or a number), and check whether the disk was full.", "请把该日志缺失的文件加入输入（轮转文件带有日期或序号），并检查磁盘是否已满。")]),
"end": RuleWords(
title: Bilingual("The {detail} log of {affected} ends {missingMs} before its other logs", "{affected} 的 {detail} 日志比该节点的其他日志早 {missingMs} 结束"),
text: Bilingual("At other times this log of {affected} never paused for longer than {longestMs}. During the gap the node did not stop or start{if cluster}, its other logs continue, and the same log of another node continues{/}{if standalone}, and its other logs continue{/}. Either a file of the log was not read (deleted by rotation, copied too early, cut), or nobody sent requests to that node. The requests, heartbeats and reads on {affected} in that time are not known, so heartbeat-after-offline, write-not-forwarded, ghost-instance and stale-read cannot check them.", "该日志在其余时间的停顿从未超过 {longestMs}。其间 {affected} 的其他日志仍在继续，节点既未停止也未启动{if cluster}，另一节点的同一日志也在继续{/}。可能是该日志的某个文件未被读取（已轮转删除、复制过早或被截断），或没有请求发往该节点。这段时间内 {affected} 上的请求、心跳和读取不可见，heartbeat-after-offline、write-not-forwarded、ghost-instance 与 stale-read 也无法据此判断。"),
advice: [Bilingual("Add the missing files of that log to the sources (rotated files have a date or a number), and check whether the disk was full.", "请把该日志缺失的文件加入输入（轮转文件带有日期或序号），并检查磁盘是否已满。")]),
"late": RuleWords(
title: Bilingual("The {detail} log of {affected} begins {missingMs} later than its other logs", "{affected} 的 {detail} 日志比该节点的其他日志晚 {missingMs} 开始"),
text: Bilingual("At other times this log of {affected} never paused for longer than {longestMs}. During the gap the node did not stop or start{if cluster}, its other logs continue, and the same log of another node continues{/}{if standalone}, and its other logs continue{/}. Either a file of the log was not read (deleted by rotation, copied too early, cut), or nobody sent requests to that node. The requests, heartbeats and reads on {affected} in that time are not known, so heartbeat-after-offline, write-not-forwarded, ghost-instance and stale-read cannot check them.", "该日志在其余时间的停顿从未超过 {longestMs}。其间 {affected} 的其他日志仍在继续，节点既未停止也未启动{if cluster}，另一节点的同一日志也在继续{/}。可能是该日志的某个文件未被读取（已轮转删除、复制过早或被截断），或没有请求发往该节点。这段时间内 {affected} 上的请求、心跳和读取不可见，heartbeat-after-offline、write-not-forwarded、ghost-instance 与 stale-read 也无法据此判断。"),
advice: [Bilingual("Add the missing files of that log to the sources (rotated files have a date or a number), and check whether the disk was full.", "请把该日志缺失的文件加入输入（轮转文件带有日期或序号），并检查磁盘是否已满。")]),],
falsePositives: [
Bilingual("If a load balancer sends nothing to a node for a while, its access log pauses although nothing is missing.", "负载均衡暂时不向某节点转发请求时，其访问日志会停顿，但并没有缺失。"),],
limits: ["checks": Bilingual("shortest pause of a log that records connection checks every 3 s, ms", "每 3 秒记录一次连接检查的日志，停顿的最短时间，毫秒"),
"least": Bilingual("shortest pause of a log, ms", "日志停顿的最短时间，毫秒"),
"ordinary": Bilingual("a log with longer pauses than this is not regular, ms", "停顿超过此值即视为没有规律，毫秒"),
"times": Bilingual("how many times longer than the longest earlier pause of that log", "为该日志此前最长停顿的多少倍"),],
references: [])
    case .logLoss: RuleTexts(
summary: Bilingual("A log has lost records", "日志丢失了部分记录"),
variants: ["", "cut"],
words: ["": RuleWords(
title: Bilingual("Records of naming-server.log are missing on {affected}", "{affected} 的 naming-server.log 缺少记录"),
text: Bilingual("{count} gRPC {count|connection|connections} ({detail}) registered instances on {affected}, but no line says that {count|it|they} connected, although the log is older than {count|that connection|those connections}. Nacos drops lines of this log when it must write many at once (a queue of 1024), or somebody deleted lines. So a missing line proves nothing here. The findings of sync-missing, undone-by-peer and split-view use only lines that exist, but they may be incomplete.", "有 {count} 个 gRPC 连接（如 {detail}）在 {affected} 上注册了实例，却没有其建立连接的记录，而日志早于该连接。Nacos 在需要同时写入大量日志时会丢弃该日志的部分记录（队列 1024），或有人删去了其中的行。因此缺少某一行不能说明任何问题。sync-missing、undone-by-peer 与 split-view 的发现依据的是已有的行，但可能不完整。"),
advice: [Bilingual("Compare with protocol-distro.log and naming-push.log, which do not lose lines. If this happens often, raise queueSize of the naming-server appender in nacos-logback.xml.", "请与不会丢失记录的 protocol-distro.log 和 naming-push.log 对照。若经常出现，请在 nacos-logback.xml 中调大 naming-server 输出器的 queueSize。")]),
"cut": RuleWords(
title: Bilingual("{count} {count|record|records} of the {detail} log of {affected} {count|was|were} too long to keep", "{affected} 的 {detail} 日志中有 {count} 条记录过长，未能完整保留"),
text: Bilingual("Only the first MiB of {count|this record|each of these records} was read. The other {bytes} bytes (instances of a service, members) were not checked.", "每条记录只读取了前 1 MiB，其余 {bytes} 字节中的内容（服务的实例、成员）不可见。"),
advice: [Bilingual("Nothing to do{if cluster} in the cluster{/}. Read the record yourself to see the rest.", "{if cluster}集群{/}无需处理；其余内容请人工查看该记录。")]),],
falsePositives: [
Bilingual("It looks the same if a log collector filters out lines.", "采集器若在传输过程中过滤日志，看起来会完全相同。"),],
limits: ["settled": Bilingual("how long after the start of the log a connection must begin, ms", "连接至少比日志晚建立多长时间，毫秒"),],
references: [])
    case .logMissing: RuleTexts(
summary: Bilingual("A log that a rule needs was not read", "没有读取到规则所需的日志"),
variants: ["", "console"],
words: ["": RuleWords(
title: Bilingual("No {detail} log of {affected} was read", "没有读取到 {affected} 的 {detail} 日志"),
text: Bilingual("A rule needs this log. Without it, some events on {affected} are not known.", "部分规则需要此日志；缺少时无法得知 {affected} 上的部分事件。"),
advice: [Bilingual("Add this log of {affected} to the sources, if it exists.", "若该日志存在，请将 {affected} 的该日志加入输入。")]),
"console": RuleWords(
title: Bilingual("Only the console of {affected} was read: the logs about instances are in /home/nacos/logs", "只读取了 {affected} 的控制台输出：实例的情况记录在 /home/nacos/logs 中"),
text: Bilingual("The console shows only the start of the server, and nothing about services. The log files are in /home/nacos/logs in containers, and otherwise in logs/ of the installation. Requests are logged if TOMCAT_ACCESSLOG_ENABLED=true is set.", "控制台只有服务启动信息，没有关于服务实例的日志。容器中这些日志位于 /home/nacos/logs，其他安装方式位于安装目录的 logs/。设置 TOMCAT_ACCESSLOG_ENABLED=true 后才会记录请求。"),
advice: [Bilingual("Copy them{if cluster} from each node{/} with kubectl cp POD:/home/nacos/logs DIRECTORY or docker cp, and give the directories to nacoscope.", "用 kubectl cp POD:/home/nacos/logs 目录 或 docker cp {if cluster}逐个节点{/}取出，再把这些目录交给 nacoscope。")]),],
falsePositives: [
Bilingual("The official Docker image writes an access log only with TOMCAT_ACCESSLOG_ENABLED=true. Without that setting there is no file to add.", "官方 Docker 镜像默认不写访问日志（除非设置 TOMCAT_ACCESSLOG_ENABLED=true），此时没有可补充的文件。"),],
limits: [:],
references: [])
    case .loggedError: RuleTexts(
summary: Bilingual("A node or client logged an error that no other rule explains", "节点或客户端记录了其他规则未说明的错误"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{node} logged an error that no other rule explains", "{node} 记录了其他规则未说明的错误"),
text: Bilingual("The pattern of the line gives its meaning, its usual cause and the version that fixes it: nacoscope patterns show ID. It was logged {count} {count|time|times}.", "该行的含义、常见原因以及首个修复版本见其模式：nacoscope patterns show ID。共记录 {count} 次。"),
advice: [Bilingual("Follow the advice of the finding. nacoscope explain gives the same advice for a single line.", "按结论中的建议处理；nacoscope explain 可对单行日志给出同样说明。")]),],
falsePositives: [
Bilingual("A normal start or stop writes the same lines, and the logs that were read may not show that start or stop.", "若读取的日志中没有启动或停止的记录，启停过程也会留下同样的行。"),],
limits: ["apart": Bilingual("lines further apart than this are reported separately, ms", "间隔超过此值的行视为两次事件，毫秒"),],
references: [])
    case .lostInRestart: RuleTexts(
summary: Bilingual("An instance was lost when several nodes restarted together", "多个节点同时重启时实例丢失"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{subject} was lost when several nodes restarted together", "多个节点同时重启时 {subject} 丢失"),
text: Bilingual("Its client had just registered it on {affected}. Then {affected} loaded an older copy of that client from another node and removed the instance. The client does not know this, so it does not register again.", "客户端刚在 {affected} 上注册了该实例，随后 {affected} 从其他节点加载了该客户端较旧的副本并移除了实例。客户端并不知情，不会重新注册。"),
advice: [Bilingual("Restart its client, or {affected}. Next time restart the nodes one by one.", "请重启其客户端或 {affected}。今后请逐个重启节点。")]),],
falsePositives: [
Bilingual("The client may have deregistered in the same half second.", "客户端可能恰好在同一半秒内自行注销。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/15857"])
    case .massExpiry: RuleTexts(
summary: Bilingual("A node removed many running instances at once", "节点在短时间内移除了大量存活的实例"),
variants: ["", "unmoved"],
words: ["": RuleWords(
title: Bilingual("{affected} removed {count} running instances at once", "{affected} 在短时间内移除了 {count} 个存活的实例"),
text: Bilingual("Within seconds {affected} removed {count} instances whose clients were sending heartbeats.{if cluster} Its member list had just changed: it had become responsible for these instances, but their heartbeats had gone to another node.{/}", "{affected} 在数秒内移除了 {count} 个实例，而其客户端仍在发送心跳。{if cluster}此前其成员列表发生变化：它成为这些实例的责任节点，而在此之前心跳都发往另一节点。{/}"),
advice: [Bilingual("{if cluster}Change one member at a time, more than a minute apart.{/} Raise preserved.ip.delete.timeout in the clients, or use gRPC clients (2.x and later). The instances come back with their next heartbeat or registration.", "{if cluster}每次只变更一个成员，间隔一分钟以上；{/}调大客户端的 preserved.ip.delete.timeout，或使用 gRPC 客户端（2.x 及以后）。实例会随下一次心跳或注册恢复。")]),
"unmoved": RuleWords(
title: Bilingual("{affected} removed {count} running instances at once", "{affected} 在短时间内移除了 {count} 个存活的实例"),
text: Bilingual("Within seconds {affected} removed {count} instances whose clients were sending heartbeats. {if cluster}Its member list had not changed: the{/}{if standalone}The{/} node may have been paused, or the heartbeats were lost in the network.", "{affected} 在数秒内移除了 {count} 个实例，而其客户端仍在发送心跳。{if cluster}此前其成员列表没有变化：{/}该节点可能停顿过，或心跳在途中丢失。"),
advice: [Bilingual("{if cluster}Change one member at a time, more than a minute apart.{/} Raise preserved.ip.delete.timeout in the clients, or use gRPC clients (2.x and later). The instances come back with their next heartbeat or registration.", "{if cluster}每次只变更一个成员，间隔一分钟以上；{/}调大客户端的 preserved.ip.delete.timeout，或使用 gRPC 客户端（2.x 及以后）。实例会随下一次心跳或注册恢复。")]),],
falsePositives: [
Bilingual("It looks the same when many instances with a short timeout (preserved.ip.delete.timeout below 15 s) are stopped together.", "同时停止的多个实例若自行设置了较短的超时（preserved.ip.delete.timeout 小于 15 秒），看起来会完全相同。"),],
limits: ["least": Bilingual("how many running instances one node must remove", "同一节点移除多少个存活实例才算大量"),
"together": Bilingual("removals within this time are reported together, ms", "间隔在此时间内的移除视为同一次，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/7697", "https://github.com/alibaba/nacos/issues/8090"])
    case .memberFlapping: RuleTexts(
summary: Bilingual("A node lost contact with another node", "节点之间失联"),
variants: ["", "list"],
words: ["": RuleWords(
title: Bilingual("{from} lost contact with {peer}", "{from} 与 {peer} 失联"),
text: Bilingual("{count} {count|report or verification|reports or verifications} from {from} to {peer} failed.", "{from} 对 {peer} 的 {count} 次上报或校验失败。"),
advice: [Bilingual("Check that {peer} runs and is not paused, and that {from} reaches its port {port}. Its logs show which of these failed.", "请确认 {peer} 在运行且没有停顿，并且 {from} 能访问它的 {port} 端口。它的日志能说明是哪一项出了问题。")]),
"list": RuleWords(
title: Bilingual("{from} lost contact with {peer}", "{from} 与 {peer} 失联"),
text: Bilingual("{from} removed {peer} from its list of healthy members. That list decides which node is responsible for an instance.", "{from} 将 {peer} 移出健康成员列表。该列表决定实例由哪个节点负责。"),
advice: [Bilingual("Check that {peer} runs and is not paused, and that {from} reaches its port {port}. Its logs show which of these failed.", "请确认 {peer} 在运行且没有停顿，并且 {from} 能访问它的 {port} 端口。它的日志能说明是哪一项出了问题。")]),],
falsePositives: [
Bilingual("It looks the same when somebody stops a member on purpose.", "有意停止的成员也会以同样方式失联。"),],
limits: ["apart": Bilingual("failures further apart than this are reported separately, ms", "失败间隔超过此值视为两次事件，毫秒"),
"least": Bilingual("how many reports must fail", "上报失败多少次才值得报告"),],
references: [])
    case .nodeRestarted: RuleTexts(
summary: Bilingual("A node was restarted", "节点重新启动"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{affected} started again", "{affected} 重新启动"),
text: Bilingual("{affected} logged a start. {if cluster}Its clients reconnect to other nodes. On 2.0 to 3.2.4 their instances may lose the offline state 3 to 4 min later (#11890).{/}{if standalone}It begins without ephemeral instances, and running clients register them again.{/}", "{affected} 记录了启动，{if cluster}其客户端会重连到其他节点。2.0 至 3.2.4 版本在 3 至 4 分钟后可能丢失这些实例的下线状态（#11890）。{/}{if standalone}启动时没有临时实例，运行中的客户端会重新注册。{/}"),
advice: []),],
falsePositives: [
Bilingual("Planned restarts and upgrades are also reported.", "计划内的重启和升级同样会列出。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/11890"])
    case .nodeSilent: RuleTexts(
summary: Bilingual("A node stopped writing logs for a while", "节点有一段时间没有写任何日志"),
variants: ["", "starting", "unnoticed"],
words: ["": RuleWords(
title: Bilingual("{affected} wrote nothing for {silentMs}", "{affected} 有 {silentMs} 没有任何日志"),
text: Bilingual("All logs of {affected} stop while the other nodes keep writing. The process was paused or killed, or its disk was full.", "{affected} 的所有日志都停止，而其他节点仍在继续：进程停顿、被终止，或磁盘已满。"),
advice: [Bilingual("Check that host for GC pauses, CPU limits and a full disk, and whether the process was killed for lack of memory.", "检查该主机：GC 停顿、CPU 限流、磁盘，以及进程是否因内存不足被终止。")]),
"starting": RuleWords(
title: Bilingual("{affected} wrote nothing for {silentMs} while it started", "{affected} 启动期间有 {silentMs} 没有日志"),
text: Bilingual("The logs of {affected} paused for {silentMs} during or just after its start. The other nodes cannot reach it during that time.", "{affected} 正在启动或刚刚就绪时，日志中断了 {silentMs}。其间其他节点无法访问它。"),
advice: [Bilingual("Nothing to do if it started. If a start takes minutes, it waits for the disk, the database or raft: see nacos.log and start.out.", "若已启动成功则无需处理。启动耗时数分钟，通常是在等待磁盘、数据库或 Raft：请查看 nacos.log 与 start.out。")]),
"unnoticed": RuleWords(
title: Bilingual("The logs of {affected} stop for {silentMs}, but no node failed to reach it", "{affected} 的日志中断 {silentMs}，但其他节点都能正常访问它"),
text: Bilingual("The logs of {affected} have no records for {silentMs}. The other nodes kept writing, and none of them failed to reach it. So the node was probably healthy, and its logs end there or were not written.", "有 {silentMs} 没有读取到 {affected} 的任何记录，而其他节点继续写日志，且没有访问它失败的记录。因此很可能是日志在此结束或没有写入，节点本身正常。"),
advice: [Bilingual("Check whether the logs of {affected} were copied completely, whether rotation deleted some, and whether its disk is full. The logs do not show what the node did in that time.", "检查 {affected} 的日志是否完整复制、是否已轮转删除，以及磁盘是否已满。该时段内此节点的情况不可见。")]),],
falsePositives: [
Bilingual("A node that is cut off and idle may write nothing for a while. It is still running, but the other nodes cannot reach it.", "被隔离且空闲的节点可能暂时不写日志：它仍在运行，只是其他节点无法访问它。"),],
limits: ["least": Bilingual("shortest silence, ms", "最短的静默时间，毫秒"),
"times": Bilingual("how many times longer than the longest normal silence of that node", "为该节点自身最长正常静默的多少倍"),],
references: ["https://github.com/alibaba/nacos/issues/8090"])
    case .nodeSlow: RuleTexts(
summary: Bilingual("A node was slow because it got almost no CPU", "节点几乎得不到 CPU，响应缓慢"),
variants: ["", "unfelt"],
words: ["": RuleWords(
title: Bilingual("{affected} was slow: requests waited up to {longestMs} for it", "{affected} 响应缓慢：请求最长等待 {longestMs}"),
text: Bilingual("{affected} runs a task every 3 s, and {late} of {runs} runs were late. The node was not down or paused, and the other nodes could still reach it. Changes to and from such a node are some seconds late.", "{affected} 每 3 秒执行一次的例行任务在 {runs} 次中有 {late} 次迟到。它仍在运行并应答：既没有停机也没有停顿，其他节点也没有与它失联。变更到达或离开这样的节点会晚几秒。"),
advice: [Bilingual("Check the CPU limit of {affected} (throttling), its GC log, and the other load on its host.", "请检查 {affected} 的 CPU 限额（是否被限流）、GC 日志，以及同一主机上的其他负载。")]),
"unfelt": RuleWords(
title: Bilingual("{affected} got almost no CPU", "{affected} 几乎得不到 CPU"),
text: Bilingual("{affected} runs a task every 3 s, and {late} of {runs} runs were late. The node was not down or paused, and the other nodes could still reach it. Changes to and from such a node are some seconds late.", "{affected} 每 3 秒执行一次的例行任务在 {runs} 次中有 {late} 次迟到。它仍在运行并应答：既没有停机也没有停顿，其他节点也没有与它失联。变更到达或离开这样的节点会晚几秒。"),
advice: [Bilingual("Check the CPU limit of {affected} (throttling), its GC log, and the other load on its host.", "请检查 {affected} 的 CPU 限额（是否被限流）、GC 日志，以及同一主机上的其他负载。")]),],
falsePositives: [
Bilingual("If the clock of the host jumps again and again, the tasks also look late.", "主机时钟被反复调整时，任务看起来也会迟到。"),],
limits: ["late": Bilingual("a task is late after this delay, ms", "任务超过应执行时刻多久算迟到，毫秒"),
"longest": Bilingual("a request that takes this long is a warning, ms", "请求耗时达到此值则为警告，毫秒"),
"share": Bilingual("share of late tasks within half a minute, percent", "半分钟内迟到任务的比例，百分数"),],
references: [])
    case .offlineForgotten: RuleTexts(
summary: Bilingual("An offline instance left, registered again and was online", "已下线的实例离开后重新注册，恢复为上线"),
variants: ["record", "v1"],
words: ["record": RuleWords(
title: Bilingual("{subject} came back online: it was away so long that Nacos deleted its offline state", "{subject} 重新上线：实例消失过久，Nacos 已清理其下线状态"),
text: Bilingual("{subject} was offline when it left. By design, Nacos deletes the offline state 60 s after an instance is gone. So the instance was online when it registered again: {affected} {affected|lists|list} it {backAfterMs} after it was taken offline.", "{subject} 消失时处于下线状态。按照设计，实例消失 60 秒后 Nacos 会删除其下线状态，因此重新注册后直接上线：下线 {backAfterMs} 后出现在 {affected} 上。"),
advice: [Bilingual("If instances must stay offline during a longer restart, raise {setting:naming.clean.expired-metadata.expired-time} (60000 ms by default), or take them offline again after they register.", "若实例需要在耗时更长的重启后保持下线，请调大 {setting:naming.clean.expired-metadata.expired-time}（默认 60000 毫秒），或在注册后再次下线。")]),
"v1": RuleWords(
title: Bilingual("The offline state of {subject} was lost", "{subject} 的下线状态丢失"),
text: Bilingual("This version stores enabled=false in the instance itself. {subject} left the list and registered again, so it was online: {affected} {affected|lists|list} it again {backAfterMs} after it was taken offline. Nobody clicked Online.", "该版本把 enabled=false 保存在实例上。{subject} 离开列表后重新注册，随即恢复上线：下线 {backAfterMs} 后重新出现在 {affected} 上，无人执行上线。"),
advice: [Bilingual("If {subject} must not get traffic, take it offline again or stop its process. {if <2.2}Nacos 2.1 and later keep the offline state (2.0.x after it logs \"Upgrade to 2.0.X\").{/}", "若需保持下线，请再次下线 {subject} 或停止其进程。{if <2.2}Nacos 从 2.1 起会保留下线状态（2.0.x 在记录“Upgrade to 2.0.X”之后）。{/}")]),],
falsePositives: [
Bilingual("It looks the same when a new release starts after a long stop, and that release usually should be online.", "长时间停机后重新投入使用的新版本看起来完全相同，而它通常本来就应当上线。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/11627", "https://github.com/alibaba/nacos/issues/5243"])
    case .offlineInherited: RuleTexts(
summary: Bilingual("A new instance got the offline state of the previous one", "新注册的实例沿用了之前的下线状态"),
variants: ["", "reconnect", "deploy"],
words: ["": RuleWords(
title: Bilingual("{subject} was offline from the moment it registered", "{subject} 一注册就处于下线状态"),
text: Bilingual("{subject} registered while Nacos still kept the offline state of the previous instance. It is registered on {affected}, but not listed.", "{subject} 注册时，Nacos 仍保留着旧实例的下线状态：新实例已注册在 {affected} 上，但不在列表中。"),
advice: [Bilingual("Put it online if it should get traffic (the console's Online button, or PUT with enabled=true).", "若该实例需要接收流量，请执行上线（控制台的“上线”按钮，或 PUT enabled=true）。")]),
"deploy": RuleWords(
title: Bilingual("{subject} restarted and stayed offline", "{subject} 启动后沿用了之前的下线状态"),
text: Bilingual("{subject} registered while Nacos still kept the offline state of the previous instance. It is registered on {affected}, but not listed.", "{subject} 注册时，Nacos 仍保留着旧实例的下线状态：新实例已注册在 {affected} 上，但不在列表中。"),
advice: [Bilingual("Many deployments do this: offline, stop, start, online. Without the last step the instance gets no traffic: put it online.", "许多发布流程都会如此：下线、停止、启动、上线。若之后没有执行上线，该实例不会接收流量，请执行上线。")]),
"reconnect": RuleWords(
title: Bilingual("{subject} reconnected and stayed offline on {affected}", "{subject} 重连后在 {affected} 上仍保持下线"),
text: Bilingual("The client of {subject} registered it again over a new connection. It stays offline on {affected}, which is correct.", "{subject} 的客户端通过新连接重新注册；实例在 {affected} 上继续保持下线，符合预期。"),
advice: []),],
falsePositives: [
Bilingual("A rolling deployment (offline, stop, start, online) does this on purpose. Somebody may have put the instance online after the end of the logs.", "滚动发布（下线、停止、启动、上线）会有意经过该状态；日志结束之后才执行的上线无法看到。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/14606"])
    case .offlineLostInBurst: RuleTexts(
summary: Bilingual("A parallel change overwrote the offline state of an instance", "并发变更覆盖了实例的下线状态"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("Another change of the service overwrote the offline state of {subject}", "{subject} 的下线被该服务的另一次变更覆盖"),
text: Bilingual("{subject} was taken offline through {node} while another instance of the service was changed. This version always writes the whole list of a service. The other change wrote back an old list, and {affected} listed {subject} again {backAfterMs} later.", "{subject} 经 {node} 下线时，该服务的另一个实例也在变更。该版本总是写入整个服务的列表：另一次变更写回了之前读取的列表，{backAfterMs} 后 {affected} 又列出 {subject}。"),
advice: [Bilingual("Take {subject} offline again, and change the instances of a service one by one. Nacos 2.0 and later store each instance separately.", "请再次下线 {subject}，并对同一服务的实例逐个变更。2.0 起各实例分开存储。")]),],
falsePositives: [
Bilingual("An older copy from another node can also undo an offline (undone-by-peer). Then the other change of the service is a coincidence.", "其他节点的旧副本同样可能撤销下线（undone-by-peer），此时同时发生的另一个变更只是巧合。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/3466", "https://github.com/alibaba/nacos/issues/4460"])
    case .offlineRecordExpired: RuleTexts(
summary: Bilingual("A node deleted the offline state of a running instance", "节点删除了存活实例的下线状态"),
variants: ["", "reconnect"],
words: ["": RuleWords(
title: Bilingual("The offline state of {subject} was deleted although the instance {ended|was|is} alive", "{subject} 仍然存活，但其下线状态已被删除"),
text: Bilingual("A node deleted the metadata that keeps {subject} offline, although the instance {ended|was|is} registered on {affected}. The nodes {ended|kept|keep} it offline until the next change of the service. Then it {ended|went|goes} online, although nobody clicked Online.", "某节点删除了使 {subject} 保持下线的元数据，而该实例仍注册在 {affected} 上。删除元数据不会重建列表：在该服务下一次变更之前仍保持下线，之后无人操作也会恢复上线。"),
advice: [Bilingual("Take {subject} offline again now: the next change of its service puts it online.", "请立即再次下线 {subject}：该服务下一次变更就会使它上线。"),
Bilingual("This happens after a client reconnects or a Nacos node restarts. Another node removes the old copy of the client, and the metadata with it (after {setting:naming.clean.expired-metadata.expired-time}, 60 s by default). From 2.3.0 on it happens if a node logs the disconnect of the old connection after the \"Client change\" of the new one.", "客户端重连或 Nacos 节点重启后会出现：其他节点仍会清理该客户端的旧副本，并连带删除元数据（在 {setting:naming.clean.expired-metadata.expired-time} 之后，默认 60 秒）。自 2.3.0 起，若节点先记录新连接的“Client change”、后记录旧连接断开，就会发生。")]),
"reconnect": RuleWords(
title: Bilingual("The offline state of {subject} was deleted while its earlier connection was still held", "{subject} 的旧连接尚未清除，其下线状态已被删除"),
text: Bilingual("{subject} had reconnected when a node failed, and has deregistered since. Its offline state was then deleted while {affected} still held the earlier connection. The stopped instance can be listed again until that connection is dropped.", "{subject} 在节点故障时重连过，之后已注销。随后其下线状态被删除，而 {affected} 仍保留着旧连接：在旧连接清除之前，这个已停止的实例可能再次出现在列表中。"),
advice: [Bilingual("Nacos drops the earlier connection by itself, within about three minutes.", "Nacos 会在约 3 分钟内自行清除旧连接。")]),],
falsePositives: [
Bilingual("The lines of a gRPC client do not name its port. If the service has several instances at one IP, the deleted state may belong to another one that is gone. Then the finding is marked as only possible.", "gRPC 客户端的日志不含端口。若同一 IP 上有该服务的多个实例，被删除的状态可能属于已离开的相邻实例；此时仅以“可能”给出。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/11890", "https://github.com/alibaba/nacos/issues/10975"])
    case .operationFailed: RuleTexts(
summary: Bilingual("A node refused an operation, or the operation failed", "操作被节点拒绝或执行失败"),
variants: ["", "410", "404", "5xx", "5xx-quick", "5xx-forward", "5xx-raft", "5xx-done", "200"],
words: ["": RuleWords(
title: Bilingual("{node} refused the operation on {subject} ({status})", "{node} 拒绝了对 {subject} 的操作（{status}）"),
text: Bilingual("Nothing was changed.", "没有产生任何变更。"),
advice: [Bilingual("400: the service or instance does not exist there{if cluster}, or the nodes have different member lists{/}. 403: no permission. 404: no such API; Nacos 3.2 and later have only v3.", "400：该节点上没有此服务或实例{if cluster}，或各节点的成员列表不一致{/}；403：没有权限；404：没有该接口，3.2 起只有 v3 接口。")]),
"200": RuleWords(
title: Bilingual("The operation on {subject} may have failed although it returned 200", "对 {subject} 的操作返回 200，但可能已失败"),
text: Bilingual("{node} returned 200 with {bytes} bytes; a success has 42 or 53. The v2 and v3 APIs return some errors with status 200, and no node logged the change.", "{node} 返回 200，响应为 {bytes} 字节，而成功时为 42 或 53 字节。v2、v3 接口会把部分错误放在 200 响应内，且没有节点记录该变更。"),
advice: [Bilingual("Repeat the request and read the code in the response.", "请重新执行，并查看响应中的 code。")]),
"404": RuleWords(
title: Bilingual("{node} no longer has the requested API: the operation on {subject} did not happen ({status})", "{node} 已没有所请求的接口，对 {subject} 的操作没有执行（{status}）"),
text: Bilingual("Nacos 3.2 and later have no v1 and v2 APIs. Nothing was changed.", "Nacos 3.2 起没有 v1 和 v2 接口，没有产生任何变更。"),
advice: [Bilingual("{if >=3}Use the v3 API ({path:instance}), or install the plugin nacos-api-legacy-adapter{if cluster} on all nodes{/}.{/}", "{if >=3}请使用 v3 接口（{path:instance}），或{if cluster}在所有节点上{/}安装插件 nacos-api-legacy-adapter。{/}")]),
"410": RuleWords(
title: Bilingual("{node} no longer has this API: the operation on {subject} did not happen (410)", "{node} 已停用该接口，对 {subject} 的操作没有执行（410）"),
text: Bilingual("On 3.x the old admin and console APIs are switched off. Nothing was changed.", "3.x 默认关闭旧的管理与控制台接口，没有产生任何变更。"),
advice: [Bilingual("{if >=3}Use {path:instance}, or set {setting:api.compatibility.admin.enabled}=true.{/}", "{if >=3}请使用 {path:instance}，或设置 {setting:api.compatibility.admin.enabled}=true。{/}")]),
"5xx": RuleWords(
title: Bilingual("The operation on {subject} failed on {node} ({status})", "{node} 上对 {subject} 的操作失败（{status}）"),
text: Bilingual("The change may still have been applied later.", "该操作之后仍可能被执行。"),
advice: [Bilingual("First check whether it took effect. If not, repair the link or the raft group, and try again.", "请先确认是否已生效；若未生效，修复网络或 Raft 组后再重试。")]),
"5xx-done": RuleWords(
title: Bilingual("{node} returned {status} for the operation on {subject}, but the change was applied", "{node} 对 {subject} 的操作返回 {status}，但之后仍被执行"),
text: Bilingual("The request was not lost: the change was applied {delayMs} after it arrived.", "请求没有丢失：该变更在请求到达 {delayMs} 后生效。"),
advice: [Bilingual("Do not repeat it.", "无需重复执行。")]),
"5xx-forward": RuleWords(
title: Bilingual("The operation on {subject} failed on {node} ({status})", "{node} 上对 {subject} 的操作失败（{status}）"),
text: Bilingual("{node} answered after {tookMs}. {if cluster}A failure after 2 or 4 s means that the responsible node did not answer.{/} The change may still have been applied later.", "{node} 在 {tookMs} 后应答。{if cluster}约 2 或 4 秒表示转发的目标节点没有响应。{/}该操作之后仍可能被执行。"),
advice: [Bilingual("First check whether it took effect. If not, repair the link or the raft group, and try again.", "请先确认是否已生效；若未生效，修复网络或 Raft 组后再重试。")]),
"5xx-quick": RuleWords(
title: Bilingual("The operation on {subject} failed on {node} ({status})", "{node} 上对 {subject} 的操作失败（{status}）"),
text: Bilingual("{node} answered after {tookMs}, so nothing timed out.", "{node} 在 {tookMs} 后即应答，因此并非超时。"),
advice: [Bilingual("Read the error in the logs of {node} at that time, fix its cause, and try again.", "请查看 {node} 当时记录的错误，排除原因后重试。")]),
"5xx-raft": RuleWords(
title: Bilingual("The operation on {subject} failed on {node} ({status})", "{node} 上对 {subject} 的操作失败（{status}）"),
text: Bilingual("{node} answered after {tookMs}. A failure after 5 to 10 s means that Raft could not write. The change may still have been applied later.", "{node} 在 {tookMs} 后应答。5 至 10 秒表示 Raft 无法写入。该操作之后仍可能被执行。"),
advice: [Bilingual("First check whether it took effect. If not, repair the link or the raft group, and try again.", "请先确认是否已生效；若未生效，修复网络或 Raft 组后再重试。")]),],
falsePositives: [
Bilingual("A response with status 200 and an unusual size counts as an error. A proxy that changes the response has the same effect.", "大小异常的 200 响应会被视为内含错误；改写响应的代理也会造成同样结果。"),],
limits: [:],
references: [])
    case .operationMissedTarget: RuleTexts(
summary: Bilingual("A request named the wrong namespace, group, cluster or kind of instance", "请求的命名空间、分组、集群或实例类型有误"),
variants: ["", "cluster", "twin", "persistent", "ephemeral"],
words: ["": RuleWords(
title: Bilingual("The request named {subject}, which does not exist; its address is registered elsewhere", "请求所指的 {subject} 不存在，该地址注册在别处"),
text: Bilingual("The request through {node} returned 200 and changed nothing. No node logged {subject}, but the same address is registered for a service of that name in {detail} (namespace / group).", "经 {node} 的请求返回 200，但没有任何变化。没有节点的日志提到 {subject}，而同一地址注册在 {detail}（命名空间 / 分组）的同名服务下。"),
advice: [Bilingual("Try again with the namespace and group of the registered instance: {detail}.", "请使用已注册实例的命名空间和分组重新执行：{detail}。")]),
"cluster": RuleWords(
title: Bilingual("The request for {subject} changed nothing: the instance is in the Nacos cluster {detail}", "针对 {subject} 的请求没有生效：该实例位于 Nacos 集群 {detail}"),
text: Bilingual("The request through {node} returned 200, but named another cluster or none. Nacos does not check that a PUT matches an instance.", "经 {node} 的请求返回 200，但指定了其他集群或未指定集群。Nacos 不检查 PUT 请求是否对应已有实例。"),
advice: [Bilingual("Repeat the request with clusterName={detail}.", "请加上 clusterName={detail} 重新发送请求。")]),
"ephemeral": RuleWords(
title: Bilingual("{subject} was not removed: it is ephemeral, but the request was for a persistent instance", "{subject} 没有被移除：它是临时实例，而请求针对持久实例"),
text: Bilingual("The request through {node} returned 200 and removed nothing on any node: it has ephemeral=false, but {subject} is ephemeral.", "经 {node} 的请求返回 200，但所有节点都没有移除任何实例：请求带有 ephemeral=false，而 {subject} 是临时实例。"),
advice: [Bilingual("Try again without ephemeral=false.", "请去掉 ephemeral=false 后重新执行。")]),
"persistent": RuleWords(
title: Bilingual("{subject} was not removed: it is persistent, but the request was for an ephemeral instance", "{subject} 未能移除：该实例是持久实例，请求指定的却是临时实例"),
text: Bilingual("The request through {node} returned 200 and removed nothing on any node. {subject} was registered with ephemeral=false, so the removal also needs ephemeral=false.", "经 {node} 的请求返回 200，但所有节点都没有移除任何实例。{subject} 以 ephemeral=false 注册，不带 ephemeral=false 的注销请求对其无效。"),
advice: [Bilingual("Remove it with ephemeral=false. A client must register and deregister with the same value. If the instance should end with its process, register it as ephemeral (the default).", "请使用 ephemeral=false 注销。客户端注册与注销时该参数必须一致；若实例无需在进程结束后保留，请注册为临时实例（默认）。")]),
"twin": RuleWords(
title: Bilingual("{subject} stayed listed: it was registered as both a persistent and an ephemeral instance", "{subject} 仍在列表中：它同时注册为持久实例和临时实例"),
text: Bilingual("The request through {node} changed only one of the two. Consumers still get the other, even unhealthy if the service is below its protection threshold.", "经 {node} 的请求只作用于其中一个。消费者仍会拿到另一个；服务低于保护阈值时，即使它不健康也是如此。"),
advice: [Bilingual("Remove the instance that is not needed; the persistent one needs ephemeral=false.", "请移除不需要的那个实例；移除持久实例需要加上 ephemeral=false。")]),],
falsePositives: [
Bilingual("A script may send the same request to every namespace on purpose. Then only one request finds the instance.", "依次向每个命名空间发送同一请求的脚本，本来就只会命中其中一个。"),],
limits: [:],
references: [])
    case .ownerConflict: RuleTexts(
summary: Bilingual("Two nodes think that they are responsible for the same service", "两个节点都认为自己是同一服务的责任节点"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{from} and {to} both {ended|thought that they were|think that they are} responsible for the same service", "{from} 与 {to} 都认为自己是同一服务的责任节点"),
text: Bilingual("{detail} sent {to} checksums of a service for which {to} is responsible ({count} ×). Both nodes think that they are responsible, so they overwrite each other's data.", "{detail} 向 {to} 发送了由 {to} 自己负责的服务的校验和，共 {count} 次。双方都认为自己是责任节点，会互相覆盖对方的数据。"),
advice: [Bilingual("Their lists of healthy members differ. Check the network between them, and compare their cluster.conf and their member pages.", "两者的健康成员列表不同。请检查它们之间的网络是否中断，并比较 cluster.conf 与集群节点页面。")]),],
falsePositives: [
Bilingual("While a third node starts or stops, the lists of the other two may differ for some seconds. It is not a fault if it heals within a minute.", "第三个节点启动或停止期间，另外两个节点的列表可能有数秒不一致；一分钟内自行恢复的不是故障。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/9184"])
    case .ownerMoved: RuleTexts(
summary: Bilingual("The responsible node changed during an operation", "操作前后责任节点发生变化"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("The responsible node of {subject} changed around the time of the operation", "操作前后 {subject} 的责任节点发生变化"),
text: Bilingual("The healthy member lists of {affected} show that {detail} became responsible for {subject} within half a minute of the operation through {node}. Heartbeats and changes then go to that node. The old and the new node may differ for a while.", "根据 {affected} 的健康成员列表，在经 {node} 的操作前后半分钟内，{subject} 的责任节点变为 {detail}。此后心跳与变更发往该节点，新旧责任节点可能暂时不一致。"),
advice: [Bilingual("Find out why the list changed (see the findings on members and nodes). When it is stable, check the result of the operation on each node.", "查明列表变化的原因（见关于成员与节点的发现）；列表稳定后，在各节点确认操作结果。")]),],
falsePositives: [
Bilingual("Every planned restart of a node also changes the responsible nodes. If all nodes applied the operation, there is no problem.", "每次计划内的节点重启也会转移责任节点；若操作已在所有节点生效，则没有影响。"),],
limits: [:],
references: [])
    case .ownerUnreachable: RuleTexts(
summary: Bilingual("A member that does not answer stays responsible", "无应答的成员仍是责任节点"),
variants: ["", "slow"],
words: ["": RuleWords(
title: Bilingual("{member} {ended|did|does} not answer, but its peers still {ended|forwarded|forward} to it, so {services} {services|service|services} {ended|could not|cannot} register or go offline", "{member} 无应答，其他节点却仍向它转发请求，{services} 个服务的实例无法注册或下线"),
text: Bilingual("Among them are {detail}. {affected} counted it as healthy, and Nacos should drop such a member after four failed reports.", "其中包括 {detail}。{affected} 仍视其为健康成员，而 Nacos 本应在四次上报失败后剔除该成员。"),
advice: [Bilingual("Restart {member}, or remove it from conf/cluster.conf on the other nodes.", "请重新启动 {member}，或把它从其他节点的 conf/cluster.conf 中移除。")]),
"slow": RuleWords(
title: Bilingual("{member} {ended|was|is} slow: {count} requests that were forwarded to it failed, while others succeeded", "{member} 响应缓慢：转发给它的请求有 {count} 个失败，其余成功"),
text: Bilingual("{affected} {affected|gives|give} up a forwarded request after 2 s. {member} is responsible for instances of {detail}. Single heartbeats that fail do not make them expire.", "{affected} 转发的请求超过 2 秒即告失败。{member} 负责 {detail} 的实例；个别心跳失败不会使其过期。"),
advice: [Bilingual("Check the GC log and the load of {member}, and the network to it.", "请检查 {member} 的 GC 日志和负载，以及通往它的网络。")]),],
falsePositives: [
Bilingual("Only the services that the input names are counted.", "只统计输入中出现过的服务。"),],
limits: [:],
references: [])
    case .peersRefuse: RuleTexts(
summary: Bilingual("A node refuses the requests of another node", "节点拒绝其他节点的请求"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{to} refuses the requests of {from}", "{to} 拒绝 {from} 的请求"),
text: Bilingual("{from} sent requests as a member of the cluster, and {to} answered with {status}: the two do not trust each other. Nothing that they send over HTTP arrives. On 1.x that is all data; on later versions it is the member reports.", "{from} 以集群成员身份发出的请求被 {to} 以 {status} 拒绝：两者互不信任。它们之间经 HTTP 传递的内容都无法送达：1.x 为全部数据，之后的版本为成员上报。"),
advice: [Bilingual("Set {setting:auth.server.identity.key}, {setting:auth.server.identity.value} and the token secret key to the same values on all nodes. Then restart the nodes one by one.", "在所有节点上把 {setting:auth.server.identity.key}、{setting:auth.server.identity.value} 以及令牌密钥设为一致，然后逐个重启。")]),],
falsePositives: [
Bilingual("A scanner or a script that runs on the host of a node is refused in the same way.", "在某节点主机上运行的扫描程序或脚本也会以同样方式被拒绝。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/5253"])
    case .providersVanished: RuleTexts(
summary: Bilingual("A fault cut providers off, and the nodes dropped their instances", "服务提供者因故障失联，其实例被节点移除"),
variants: ["", "dropped"],
words: ["": RuleWords(
title: Bilingual("{instances} {instances|instance|instances} that a fault cut off did not come back: {detail}", "有 {instances} 个实例因故障失联，此后未再恢复：{detail}"),
text: Bilingual("Their connections or heartbeats ended with the fault. The logs cannot tell whether they were stopped, or still run and reach no node.", "这些实例的连接或心跳随故障中断。仅凭日志无法判断实例是已停止，还是仍在运行却连不上任何节点。"),
advice: [Bilingual("Check whether they still run. If so, correct their Nacos addresses and restart them.", "请检查这些实例是否仍在运行；如果是，请更正其 Nacos 地址并重启。")]),
"dropped": RuleWords(
title: Bilingual("{if cluster}The nodes have{/}{if standalone}The server has{/} dropped {instances} {instances|instance|instances} that a fault cut off: {detail}", "有 {instances} 个实例因故障失联，已被节点移除：{detail}"),
text: Bilingual("Consumers no longer get them. The logs do not show yet whether they run.", "消费者已拿不到这些实例。从日志还看不出它们是否仍在运行。"),
advice: [Bilingual("They register again when they reach a node. If they do not, check their Nacos addresses.", "它们连上任一节点后会重新注册；若没有恢复，请检查其 Nacos 地址。")]),],
falsePositives: [
Bilingual("A deployment may have stopped them just as the fault began.", "它们可能恰好在故障开始时因发布而被停止。"),],
limits: [:],
references: [])
    case .pushFailed: RuleTexts(
summary: Bilingual("A node cannot push changes to a subscriber", "节点无法把变更推送给订阅者"),
variants: ["", "arrived", "alive", "udp", "loopback"],
words: ["": RuleWords(
title: Bilingual("{affected} {ended|could not|cannot} push changes to the subscriber {detail}", "{affected} 无法把变更推送给订阅者 {detail}"),
text: Bilingual("{count} pushes from {affected} to {detail} failed in a row ({services} {services|service|services}). No access log shows that it has asked for a list since, so its lists may be old.", "{affected} 向 {detail} 的推送连续失败 {count} 次（涉及 {services} 个服务）。访问日志中没有该订阅者此后查询列表的记录，其列表可能已过期。"),
advice: [Bilingual("Check whether {affected} can reach {detail}, and whether that process runs. Restart the subscriber if its list stays old.", "检查 {affected} 能否访问 {detail}，以及该进程是否正常运行；若其列表一直未更新，请重启该订阅者。")]),
"alive": RuleWords(
title: Bilingual("{detail} {ended|was running, but confirmed|is running, but confirms} no pushes from {affected}", "{detail} 仍在运行，却不确认 {affected} 的推送"),
text: Bilingual("{count} pushes to {detail} failed in a row, so its lists may be old. It still sends requests, or {affected} would have dropped its connection.", "向 {detail} 的推送连续失败 {count} 次，其列表可能已过期。它仍在发送请求，否则 {affected} 已经断开其连接。"),
advice: [Bilingual("Take a thread dump of that application, and look for a blocked gRPC thread. Then restart it.", "请对该应用做线程转储，查找被阻塞的 gRPC 线程，然后重启该应用。")]),
"arrived": RuleWords(
title: Bilingual("{affected} {ended|could not|cannot} push changes to the subscriber {detail}", "{affected} 无法把变更推送给订阅者 {detail}"),
text: Bilingual("{count} pushes from {affected} to {detail} failed in a row ({services} {services|service|services}). A later attempt got through, so it only learned of the change late.", "{affected} 向 {detail} 的推送连续失败 {count} 次（{services} 个服务）。之后的一次推送已送达，因此它只是较晚得知变更。"),
advice: [Bilingual("Check whether the application on {detail} was paused or short of CPU at that time.", "请检查 {detail} 上的应用当时是否停顿或 CPU 不足。")]),
"loopback": RuleWords(
title: Bilingual("{affected} {ended|could not|cannot} push changes to the subscriber {detail}", "{affected} 无法把变更推送给订阅者 {detail}"),
text: Bilingual("{detail} did not answer {count} pushes from {affected}, and the node gave up. The consumers there see a change only when they ask for the list, every 10 s.", "{detail} 没有响应 {affected} 的 {count} 次推送，推送已放弃：该处的消费者只能靠每 10 秒一次的主动拉取得知变更。"),
advice: [Bilingual("The client announces a loopback address: its host name resolves to {detail}, as in many containers. Give it its real address (the property com.alibaba.nacos.client.naming.local.ip, or /etc/hosts).", "客户端上报了回环地址：其主机名解析为 {detail}（容器中常见）。请为其指定真实地址（属性 com.alibaba.nacos.client.naming.local.ip，或 /etc/hosts）。")]),
"udp": RuleWords(
title: Bilingual("{affected} {ended|could not|cannot} push changes to the subscriber {detail}", "{affected} 无法把变更推送给订阅者 {detail}"),
text: Bilingual("{detail} did not answer {count} pushes from {affected}, and the node gave up. The consumers there see a change only when they ask for the list, every 10 s.", "{detail} 没有响应 {affected} 的 {count} 次推送，推送已放弃：该处的消费者只能靠每 10 秒一次的主动拉取得知变更。"),
advice: [Bilingual("Its consumers see changes up to 10 s late. Check whether UDP packets from {affected} reach {detail} (a firewall, Docker), or use 2.x on server and client, which needs no UDP.", "其消费者最多晚 10 秒看到变更。检查 {affected} 发出的 UDP 报文能否到达 {detail}（防火墙、Docker），或把服务端和客户端都换成不依赖 UDP 的 2.x。")]),],
falsePositives: [
Bilingual("An HTTP subscriber also asks for its list every 10 s. So its list is at most 10 s late, and nothing else is wrong.", "HTTP 订阅者还会每 10 秒主动拉取列表，因此最多滞后 10 秒，并无其他影响。"),],
limits: ["apart": Bilingual("failures further apart than this are reported separately, ms", "失败间隔超过此值视为两次事件，毫秒"),
"apart-udp": Bilingual("the same for UDP, which pushes only changes, ms", "同上，用于只推送变更的 UDP，毫秒"),
"least": Bilingual("failures of one subscriber in a row", "同一订阅者连续失败的次数"),
"least-udp": Bilingual("how long UDP pushes must keep failing, ms", "UDP 推送失败至少持续的时间，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/9635", "https://github.com/alibaba/nacos/issues/7073"])
    case .pushSlow: RuleTexts(
summary: Bilingual("A node pushed changes to its subscribers late", "节点向订阅者推送变更滞后"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{affected} pushed changes to its subscribers up to {longestMs} late", "{affected} 向订阅者推送变更最多滞后 {longestMs}"),
text: Bilingual("{affected} logged that {count} {count|push|pushes} reached {count|its subscriber|their subscribers} up to {longestMs} after the change. Half a second is normal.", "按该节点自己的记录，{affected} 有 {count} 次推送在变更之后最多 {longestMs} 才送达订阅者，正常为半秒。"),
advice: [Bilingual("Check that node at that time for GC pauses, CPU load, and subscribers that answer slowly (push-failed).", "检查该节点当时的 GC 停顿与 CPU，以及响应缓慢的订阅者（push-failed）。")]),],
falsePositives: [
Bilingual("One slow subscriber is enough to cause this finding, even if all other subscribers got the change in time.", "只要有一个响应缓慢的订阅者就会触发：对它的推送从变更时刻起计时，而其他订阅者可能都已及时收到。"),],
limits: ["many": Bilingual("with fewer slow pushes the finding is only a notice", "少于此数量的缓慢推送仅作提示"),
"slow": Bilingual("a push is slow after this delay, ms", "推送滞后超过此值视为缓慢，毫秒"),],
references: [])
    case .raftDataEmpty: RuleTexts(
summary: Bilingual("A node started without its raft data", "节点启动时没有 Raft 数据"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{affected} started with empty raft data, while the leader had {entries} entries", "{affected} 启动时 Raft 数据为空，而 Leader 已有 {entries} 条记录"),
text: Bilingual("The group had a leader all the time, and that sends the data again. It is lost only if most nodes start empty together.", "该组一直有 Leader，它会重新发送数据。只有多数节点同时以空数据启动时才会丢失。"),
advice: [Bilingual("Unless the node is new, keep its folder data/ on a persistent volume.", "若这不是新节点，请把它的 data/ 目录放到持久卷上。")]),],
falsePositives: [
Bilingual("A node that joins the cluster for the first time has no data either.", "首次加入集群的节点同样没有数据。"),],
limits: [:],
references: [])
    case .raftElections: RuleTexts(
summary: Bilingual("A raft group elected a leader again and again", "Raft 组反复选主"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("The raft group {detail} elected a leader {count} times", "Raft 组 {detail} 选主 {count} 次"),
text: Bilingual("{detail} elected {count} leaders ({affected}) within {withinMs}, although no node started or stopped. On 2.x and later an offline or online request fails or hangs during each election.", "{detail} 在 {withinMs} 内选主 {count} 次（{affected}），其间没有节点启动或停止。2.x 及以后版本每次选主期间，上线、下线操作会失败或挂起。"),
advice: [Bilingual("Check for a slow link on port 7848, a paused node (GC, CPU limits), or a slow disk.", "检查 7848 端口的链路是否缓慢，节点是否停顿（GC、CPU 限流），以及磁盘是否缓慢。")]),],
falsePositives: [
Bilingual("It looks the same when members are restarted on purpose and their logs were not read.", "未读取日志的成员若有计划内重启，看起来会完全相同。"),],
limits: ["least": Bilingual("elections of one group", "同一组的选主次数"),
"within": Bilingual("elections within this time are reported together, ms", "在此时间内视为同一次事件，毫秒"),],
references: [])
    case .raftGroupStuck: RuleTexts(
summary: Bilingual("A node did not follow its raft group", "节点没有跟上 Raft 组"),
variants: ["", "metadata", "unanswered"],
words: ["": RuleWords(
title: Bilingual("{affected} did not hear from the leader of the raft group {detail}", "{affected} 与 Raft 组 {detail} 的 Leader 失联"),
text: Bilingual("{affected} asked for votes in {detail} {preVotes} {preVotes|time|times}: it did not hear from the leader of that group.", "{affected} 在 {detail} 中发起了 {preVotes} 次预投票：未收到该组 Leader 的消息。"),
advice: [Bilingual("Check port {port} between the nodes. If {affected} still does not follow when the link is back, restart it.", "检查节点之间的 {port} 端口。若网络恢复后 {affected} 仍未跟上，请重启该节点。")]),
"metadata": RuleWords(
title: Bilingual("{affected} did not hear from the leader of the raft group {detail}", "{affected} 与 Raft 组 {detail} 的 Leader 失联"),
text: Bilingual("{affected} asked for votes in {detail} {preVotes} {preVotes|time|times}: it did not hear from the leader. During that time it got no offline or online changes, even if distro worked.", "{affected} 在 {detail} 中发起了 {preVotes} 次预投票：它没有收到 Leader 的消息。在此期间上线、下线变更都无法同步到该节点，即使 Distro 协议同步正常。"),
advice: [Bilingual("Check port {port} between the nodes. If {affected} still does not follow when the link is back, restart it.", "检查节点之间的 {port} 端口。若网络恢复后 {affected} 仍未跟上，请重启该节点。")]),
"unanswered": RuleWords(
title: Bilingual("The raft port {detail} did not answer {from} for {unansweredMs}", "Raft 端口 {detail} 有 {unansweredMs} 没有应答 {from}"),
text: Bilingual("Offline and online states, weights and metadata go through this port, so that node did not get them. Registrations may still have arrived through another port. The logs of that node show whether only this port was closed or the whole node was down.", "上线、下线状态、权重和元数据都经此端口同步：在此期间该节点收不到这些变更，而注册数据可能经其他端口正常到达。是仅此端口不通还是整个节点不可用，要看该节点自己的日志。"),
advice: [Bilingual("Keep port {port} (the main port minus 1000) open between all nodes, and check whether that node was running.", "请保持 {port} 端口（主端口减 1000）在所有节点之间畅通，并确认该节点当时是否在运行。")]),],
falsePositives: [
Bilingual("A node that was removed from the cluster but still runs keeps asking for votes. It is correct that the other nodes ignore it.", "已移出集群但仍在运行的节点会一直请求投票，原来的其他节点忽略它是正确的。"),],
limits: ["least": Bilingual("how many times a node must ask for votes", "请求投票多少次才值得报告"),
"unanswered": Bilingual("shortest time in which a node does not answer the leader, ms", "对等节点不应答 Leader 的最短时间，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/10259"])
    case .raftMemberMissing: RuleTexts(
summary: Bilingual("A node is not a member of its raft groups", "节点不是其 Raft 组的成员"),
variants: ["", "address", "list", "unseen"],
words: ["": RuleWords(
title: Bilingual("{affected} is not in its raft groups, which consist of {detail}", "{affected} 不在自己的 Raft 组中，该组由 {detail} 组成"),
text: Bilingual("These addresses belong to other members, so no address has changed. A node leaves its groups when its peers drop it from cluster.conf, and joins only when it starts.", "这些地址属于其他成员，因此并非地址变更。节点被其他成员从 cluster.conf 中删除时会离开 Raft 组，且只在启动时才会加入。"),
advice: [Bilingual("Restart {affected}.", "请重启 {affected}。")]),
"address": RuleWords(
title: Bilingual("The raft groups of {affected} consist of {detail}, but it now has the address {key}", "{affected} 的 Raft 组由 {detail} 组成，而它现在的地址是 {key}"),
text: Bilingual("{if cluster}Raft stores the addresses of its members. Too few of them still belong to a member to elect a leader.{/}{if standalone}Raft stores the address of the server, and elects no leader under another one.{/}", "{if cluster}Raft 会保存成员的地址。其中仍属于现有成员的地址太少，无法选出 Leader。{/}{if standalone}Raft 会保存服务端的地址，地址变化后便无法选出 Leader。{/}"),
advice: [Bilingual("{if cluster}Give the nodes their old addresses back or, in a cluster of 2.2 or later, send resetPeers to every node.{/}{if standalone}Give {affected} its old address back, and fix it with {setting:inetutils.ip-address}.{/}", "{if cluster}请恢复各节点原来的地址；2.2 及以上的集群也可以向每个节点发送 resetPeers。{/}{if standalone}请恢复 {affected} 原来的地址，并用 {setting:inetutils.ip-address} 固定。{/}")]),
"list": RuleWords(
title: Bilingual("{affected} was removed from its raft groups, which now consist of {detail}", "{affected} 已被移出 Raft 组，该组现由 {detail} 组成"),
text: Bilingual("The other nodes removed it because their member lists lack it. Putting it back into cluster.conf does not put it back into the groups.", "其他节点的成员列表中没有它，因此将它移出。把它重新写入 cluster.conf 并不会使它回到 Raft 组。"),
advice: [Bilingual("Write it into cluster.conf on every node, then restart {affected}.", "请在每个节点的 cluster.conf 中写入它，然后重启 {affected}。")]),
"unseen": RuleWords(
title: Bilingual("{detail} is a member of the cluster, but not of the raft groups that {from} leads", "{detail} 是集群成员，却不在 {from} 担任 Leader 的 Raft 组中"),
text: Bilingual("If that node runs, it gets no offline states. Its alipay-jraft.log would show that with \"not in conf\".", "若该节点在运行，它收不到下线状态。它的 alipay-jraft.log 中会出现 \"not in conf\"。"),
advice: [Bilingual("Start or restart {detail}: it adds itself to the groups at its start.", "请启动或重启 {detail}：它会在启动时加入各组。")]),],
falsePositives: [
Bilingual("A node that was retired on purpose and still runs reports the same.", "被有意移除但仍在运行的节点也会如此。"),],
limits: ["joining": Bilingual("how long a group may lack a member whose logs were not read, ms", "Raft 组允许缺少未读取日志的成员的时间，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/9700"])
    case .raftNoLeader: RuleTexts(
summary: Bilingual("A raft group had no leader", "Raft 组没有 Leader"),
variants: ["", "alone", "joining", "old", "refused"],
words: ["": RuleWords(
title: Bilingual("The raft group {detail} had no leader", "Raft 组 {detail} 没有 Leader"),
text: Bilingual("For {leaderlessMs} nothing could be written to {detail}. On 2.x and later these requests fail or hang during that time: offline, online, changes of weight or metadata, and registration of persistent instances. Heartbeats and ordinary registrations need no leader, except before 2.4.2 on a node that has had none since its start: it answers HTTP clients with 503.", "{detail} 有 {leaderlessMs} 无法写入。2.x 及以后版本在此期间无法上线、下线实例，无法修改权重和元数据，也无法注册持久化实例：这些请求会失败或挂起。心跳和普通注册不需要 Leader；但在 2.4.2 之前，启动后从未有过 Leader 的节点会以 503 拒绝 HTTP 客户端。"),
advice: [Bilingual("Start a majority of the nodes. A node that is listed as UP may not have started its raft groups yet.", "请恢复多数节点。列表中显示为 UP 的节点，其 Raft 组可能尚未启动。"),
Bilingual("On 3.2.4 and later raft also needs the same {setting:auth.server.identity.key} and .value on all nodes, even with logins off.", "3.2.4 起，即使未开启鉴权，Raft 也要求所有节点的 {setting:auth.server.identity.key} 和 .value 一致。"),
Bilingual("If the addresses of the nodes have changed, alipay-jraft.log says that they are \"not in conf\". Then give the old addresses back or, in a cluster of 2.2 or later, send resetPeers with the new ones to every node; it needs no restart and deletes nothing.", "若节点地址已变更，alipay-jraft.log 中会出现 \"not in conf\"。此时请恢复原来的地址；2.2 及以上的集群也可以向每个节点发送带新地址的 resetPeers；它无需重启，也不删除数据。")]),
"alone": RuleWords(
title: Bilingual("{affected} knew no leader of the raft group {detail}", "{affected} 找不到 Raft 组 {detail} 的 Leader"),
text: Bilingual("For {leaderlessMs} {affected} knew no leader of {detail}. On 2.x and later these requests fail or hang during that time: offline, online, changes of weight or metadata, and registration of persistent instances. Heartbeats and ordinary registrations need no leader, except before 2.4.2 on a node that has had none since its start: it answers HTTP clients with 503. Too few logs of the other members were read to know whether they had a leader.", "{affected} 有 {leaderlessMs} 不知道 {detail} 的 Leader。2.x 及以后版本在此期间无法上线、下线实例，无法修改权重和元数据，也无法注册持久化实例：这些请求会失败或挂起。心跳和普通注册不需要 Leader；但在 2.4.2 之前，启动后从未有过 Leader 的节点会以 503 拒绝 HTTP 客户端。其他成员当时是否有 Leader 不得而知：读取到的成员日志太少。"),
advice: [Bilingual("From 2.0 on, no offline can work without a leader. Check port 7848 (the main port minus 1000) between {affected} and the other members, and whether most of them ran. Add their logs: they show whether this node was cut off or the group had no leader.", "2.0 起，没有 Leader 时下线无法生效。检查 {affected} 与其他成员之间的 7848 端口（主端口减 1000），以及多数成员是否在运行。加入其他成员的日志，才能区分单个节点被隔离与整个组没有 Leader。")]),
"joining": RuleWords(
title: Bilingual("{affected} could not join its raft groups: they had no leader", "{affected} 无法加入 Raft 组：没有 Leader"),
text: Bilingual("{affected} tried for {leaderlessMs}. On 2.x and later these requests fail or hang during that time: offline, online, changes of weight or metadata, and registration of persistent instances. Heartbeats and ordinary registrations need no leader, except before 2.4.2 on a node that has had none since its start: it answers HTTP clients with 503.", "{affected} 尝试了 {leaderlessMs}。2.x 及以后版本在此期间无法上线、下线实例，无法修改权重和元数据，也无法注册持久化实例：这些请求会失败或挂起。心跳和普通注册不需要 Leader；但在 2.4.2 之前，启动后从未有过 Leader 的节点会以 503 拒绝 HTTP 客户端。"),
advice: [Bilingual("From 2.0 on, no offline can work without a leader. Start a majority of the nodes, and check port 7848 (the main port minus 1000) between them.", "2.0 起，没有 Leader 时下线无法生效。启动多数节点，并检查节点之间的 7848 端口（主端口减 1000）。"),
Bilingual("If the addresses of the nodes have changed, alipay-jraft.log says that they are \"not in conf\". Then give the old addresses back or, in a cluster of 2.2 or later, send resetPeers with the new ones to every node; it needs no restart and deletes nothing.", "若节点地址已变更，alipay-jraft.log 中会出现 \"not in conf\"。此时请恢复原来的地址；2.2 及以上的集群也可以向每个节点发送带新地址的 resetPeers；它无需重启，也不删除数据。")]),
"old": RuleWords(
title: Bilingual("{affected} found no raft leader", "{affected} 找不到 Raft Leader"),
text: Bilingual("There was no leader for {leaderlessMs}. During that time nobody can change persistent instances, services or switches. Ephemeral instances still work, including offline and online, on nodes that have had a leader since their start.", "持续 {leaderlessMs}。在此期间无法修改持久化实例、服务和开关；在启动后有过 Leader 的节点上，临时实例及其上下线不受影响。"),
advice: [Bilingual("Check that a majority of the members are running and can reach each other on the main port (8848).", "确认多数成员正在运行，并且彼此能访问主端口（8848）。")]),
"refused": RuleWords(
title: Bilingual("{affected} found no raft leader: {detail} refused to vote for it ({status})", "{affected} 找不到 Raft Leader：{detail} 拒绝为其投票（{status}）"),
text: Bilingual("There was no leader for {leaderlessMs}: the other members answer with an error. This happens if their member list does not have the name that {affected} uses, or if they already use the raft of 1.4 (JRaft). During that time nobody can change persistent instances, services or switches. Ephemeral instances still work, including offline and online, on nodes that have had a leader since their start.", "持续 {leaderlessMs}：其他成员有应答，但返回错误。原因通常是它们的成员列表中没有 {affected} 自称的地址，或它们已切换到 1.4 的新 Raft（JRaft）。在此期间无法修改持久化实例、服务和开关；在启动后有过 Leader 的节点上，临时实例及其上下线不受影响。"),
advice: [Bilingual("Compare cluster.conf on all nodes: use the same lines everywhere, names or addresses but not both. Run one version on all, then restart {affected}.", "对比所有节点的 cluster.conf：各处内容相同，统一用主机名或 IP。所有节点使用同一版本，然后重启 {affected}。")]),],
falsePositives: [
Bilingual("If the other nodes were stopped on purpose, the remaining node reports the same.", "其他节点被有意停止后，剩余节点也会报告同样情况。"),],
limits: ["leaderless": Bilingual("shortest time without a leader, ms", "没有 Leader 的最短时间，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/10514"])
    case .redirectRefused: RuleTexts(
summary: Bilingual("A node refused requests that another node forwarded to it", "节点拒绝了其他节点转发来的请求"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{to} refused requests that {detail} forwarded to it", "{to} 拒绝了 {detail} 转发来的请求"),
text: Bilingual("{detail} forwarded {count} {count|request|requests} to {to}. {to} refused {count|it|them}, because its own member list says that it is not responsible. The callers got an error.", "{detail} 向 {to} 转发了 {count} 个请求，均被拒绝：按照 {to} 自己的成员列表，它不是责任节点。调用方收到了错误。"),
advice: [Bilingual("Compare the member lists of the nodes at that time (healthy server list changed), and check the network between them.", "比较当时各节点看到的成员（healthy server list changed），并检查它们之间的网络是否中断。")]),],
falsePositives: [
Bilingual("While a third node starts or stops, the lists of the other two may differ for some seconds. It is not a fault if it heals within a minute.", "第三个节点启动或停止期间，另外两个节点的列表可能有数秒不一致；一分钟内自行恢复的不是故障。"),],
limits: ["apart": Bilingual("refusals further apart than this are reported separately, ms", "拒绝间隔超过此值视为两次事件，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/12718", "https://github.com/alibaba/nacos/issues/1503"])
    case .requestsRefused: RuleTexts(
summary: Bilingual("A node refuses the heartbeats or registrations of a client", "节点拒绝客户端的心跳或注册"),
variants: ["", "unnamed", "failed", "unavailable", "404", "410", "missing"],
words: ["": RuleWords(
title: Bilingual("{node} refuses the requests of {subject} ({status})", "{node} 拒绝 {subject} 的请求（{status}）"),
text: Bilingual("{node} answered {count} heartbeats or registrations of {subject} with {status}. They come from {detail}. If its heartbeats are refused, an instance is removed after 30 s. If its registration is refused, it is never listed.", "{node} 对 {subject} 的 {count} 次心跳或注册返回 {status}，请求来自 {detail}。心跳被拒绝的实例会在 30 秒后被移除，无法注册的实例不会出现在列表中。"),
advice: [Bilingual("Check which user the client on {detail} logs in as, and whether that user may write to its namespace. If authentication was just switched on, the client may not log in at all.", "请检查 {detail} 上的客户端以哪个用户登录，以及该用户是否有其命名空间的写权限。若刚开启鉴权，客户端可能根本没有登录。"),
Bilingual("On 3.3 and later clients must log in unless {setting:auth.enabled}=false is set. An upgrade alone can lock them out.", "3.3.0 起，除非设置 {setting:auth.enabled}=false，客户端都必须登录：仅升级版本就可能使其被拒绝。")]),
"404": RuleWords(
title: Bilingual("{node} no longer has the API by which {key} registers ({status})", "{node} 已没有 {key} 注册所用的接口（{status}）"),
text: Bilingual("{node} answered {count} heartbeats or registrations from {detail} with {status}, so the client cannot keep its instance listed. Nacos 3.2 and later have no v1 and v2 APIs. Clients of 1.x need them.", "{node} 对来自 {detail} 的 {count} 次心跳或注册返回 {status}，该客户端的实例无法保留在列表中。Nacos 3.2 起没有 v1 和 v2 接口，而 1.x 客户端依赖这些接口。"),
advice: [Bilingual("Upgrade the client on {detail} to 2.x or later, or install the plugin nacos-api-legacy-adapter{if cluster} on all nodes{/}.", "请将 {detail} 上的客户端升级到 2.x 或更高版本，或{if cluster}在所有节点上{/}安装插件 nacos-api-legacy-adapter。")]),
"410": RuleWords(
title: Bilingual("{node} has switched off the API by which {key} registers (410)", "{node} 已停用 {key} 注册所用的接口（410）"),
text: Bilingual("{node} answered {count} heartbeats or registrations from {detail} with {status}, so the client cannot keep its instance listed. The v1 and v2 APIs for clients are switched off.", "{node} 对来自 {detail} 的 {count} 次心跳或注册返回 {status}，该客户端的实例无法保留在列表中。面向客户端的 v1 和 v2 接口已停用。"),
advice: [Bilingual("Upgrade the client on {detail} to 2.x or later, or set {setting:api.compatibility.client.enabled}=true{if cluster} on all nodes{/}.", "请将 {detail} 上的客户端升级到 2.x 或更高版本，或{if cluster}在所有节点上{/}设置 {setting:api.compatibility.client.enabled}=true。")]),
"failed": RuleWords(
title: Bilingual("{node} could not register {key} ({status})", "{node} 未能注册 {key}（{status}）"),
text: Bilingual("{node} answered {count} registrations from {detail} with {status}. No later one worked in the logs that were read.", "{node} 对来自 {detail} 的 {count} 次注册返回 {status}。已读取的日志中此后没有成功的注册。"),
advice: [Bilingual("Read nacos.log and naming-server.log of {node} at that time: they say why. {if cluster}Often the cluster has no leader, or the node that is responsible does not answer.{/} Then start the application again.", "请查看 {node} 同一时间的 nacos.log 和 naming-server.log 了解原因。{if cluster}常见原因是集群没有 Leader，或责任节点无响应。{/}之后重新启动该应用。")]),
"missing": RuleWords(
title: Bilingual("{node} does not serve the path by which {key} registers ({status})", "{node} 不提供 {key} 注册所用的路径（{status}）"),
text: Bilingual("{node} answered {count} heartbeats or registrations from {detail} with {status}, so the client cannot keep its instance listed. The context path is wrong, or the node does not have this API.", "{node} 对来自 {detail} 的 {count} 次心跳或注册返回 {status}，该客户端的实例无法保留在列表中。上下文路径有误，或节点没有该接口。"),
advice: [Bilingual("Compare the context path of the client on {detail} with that of {node}. If {node} runs 3.2 or later, upgrade the client to 2.x or later, or install the plugin nacos-api-legacy-adapter{if cluster} on all nodes{/}.", "请比较 {detail} 上的客户端与 {node} 的上下文路径。若 {node} 为 3.2 或更高版本，请将客户端升级到 2.x 或更高版本，或{if cluster}在所有节点上{/}安装插件 nacos-api-legacy-adapter。")]),
"unavailable": RuleWords(
title: Bilingual("{node} refuses the heartbeats from {detail} ({status})", "{node} 拒绝了来自 {detail} 的心跳（{status}）"),
text: Bilingual("{node} answered {count} heartbeats from {detail} with {status}, and no later one worked. Its HTTP clients can neither register nor ask for lists there. Before 2.4.2, a node is DOWN until it has had a raft leader.", "{node} 对来自 {detail} 的 {count} 次心跳返回了 {status}，之后也没有成功过。HTTP 客户端无法在该节点注册或查询列表。2.4.2 之前，节点在有 Raft Leader 之前状态一直是 DOWN。"),
advice: [Bilingual("{if cluster}Send the HTTP clients to the other nodes until {node} serves again. {/}protocol-raft.log of {node} shows whether it lacks a leader.", "{if cluster}在 {node} 恢复服务之前，请让 HTTP 客户端连接其他节点。{/}{node} 是否缺少 Leader 见其 protocol-raft.log。")]),
"unnamed": RuleWords(
title: Bilingual("{node} refuses the registrations and heartbeats of {detail} ({status})", "{node} 拒绝 {detail} 的注册与心跳（{status}）"),
text: Bilingual("{node} answered {count} heartbeats or registrations from {detail} with {status}. The log does not name the instances. They are removed after 30 s, or never listed.", "{node} 对来自 {detail} 的 {count} 次心跳或注册返回 {status}。涉及哪些实例写在未记录的请求体中；它们会在 30 秒后被移除，或不会出现在列表中。"),
advice: [Bilingual("Check which user the client on {detail} logs in as, and whether that user may write to its namespace. If authentication was just switched on, the client may not log in at all.", "请检查 {detail} 上的客户端以哪个用户登录，以及该用户是否有其命名空间的写权限。若刚开启鉴权，客户端可能根本没有登录。"),
Bilingual("On 3.3 and later clients must log in unless {setting:auth.enabled}=false is set. An upgrade alone can lock them out.", "3.3.0 起，除非设置 {setting:auth.enabled}=false，客户端都必须登录：仅升级版本就可能使其被拒绝。")]),],
falsePositives: [
Bilingual("Somebody may be trying the API by hand, without a login.", "可能有人在未登录的情况下手动调用接口。"),],
limits: ["apart": Bilingual("refusals further apart than this are reported separately, ms", "间隔超过此值视为两次事件，毫秒"),
"least": Bilingual("refusals of one instance in a row", "同一实例连续被拒绝的次数"),],
references: [])
    case .reregisteredAfterOffline: RuleTexts(
summary: Bilingual("An instance registered again after it was taken offline or removed", "实例被下线或删除后又重新注册"),
variants: ["", "address"],
words: ["": RuleWords(
title: Bilingual("{subject} registered again after it was {removal}", "{subject} 被{removal}后又重新注册"),
text: Bilingual("{subject} was {removal} through {node}, but {affected} {affected|lists|list} it again {backAfterMs} later. It was registered again, and no heartbeat was refused before that. Common reasons are a restart, a reconnect, or a second process that registers the same address.", "{subject} 经 {node} {removal}，{backAfterMs} 后又出现在 {affected} 上。它被重新注册，且之前没有被拒绝的心跳。常见原因是重启、重连，或另一个进程注册了同一地址。"),
advice: [Bilingual("Find out who registers {subject}: the cited registration shows the address. Stop that process. On 2.0 and later you can also take the instance offline (enabled=false) instead of deleting it; a registration does not undo that.", "找出是谁注册了 {subject}（所引注册请求中有来源地址），并停止该进程。2.0 起也可以改为下线（enabled=false）而不是删除，重新注册不会撤销下线。")]),
"address": RuleWords(
title: Bilingual("{subject}, or another instance at its address, was registered again", "{subject}（或同一地址的另一个实例）重新注册"),
text: Bilingual("{subject} was {removal} through {node}. {backAfterMs} later a gRPC client at the same address registered with the service, and {affected} listed one more instance. The lines of a gRPC client do not name the port: it may be {subject} again, or an instance on another port.", "{subject} 经 {node} {removal}。{backAfterMs} 后，同一地址的 gRPC 客户端向该服务注册，{affected} 上多出一个实例。gRPC 客户端的日志不含端口：可能是 {subject} 再次出现，也可能是其他端口上的实例。"),
advice: [Bilingual("Check which port the page of the service shows. If it is {subject}, take it offline again and find out why the process registered it.", "在该服务的页面查看显示的是哪个端口。若是 {subject}，请再次下线，并查明该进程为何发起注册。")]),],
falsePositives: [
Bilingual("A planned restart or deployment looks the same: the logs do not show whether the registration was wanted.", "计划内的重启或发布看起来完全相同：日志无法说明这次注册是否符合预期。"),],
limits: [:],
references: [])
    case .serviceEmpty: RuleTexts(
summary: Bilingual("A service has no instances left", "某服务已没有任何实例"),
variants: ["", "left", "closed", "asked", "offline", "silent", "disconnected", "starting", "again"],
words: ["": RuleWords(
title: Bilingual("{subject} lost its last instance", "{subject} 失去了最后一个实例"),
text: Bilingual("{detail} was the last instance of {subject}, and it left the lists of {affected}. The logs do not say why. Consumers of {subject} {ended|found|find} no instance in Nacos.", "{subject} 的最后一个实例 {detail} 从 {affected} 的列表中消失，没有日志说明原因。{subject} 的调用方{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"again": RuleWords(
title: Bilingual("{subject} was without an instance for a while, {count} times", "{subject} 有 {count} 次较长时间没有任何实例"),
text: Bilingual("{subject} had no instance {count} times; short gaps are not counted. The last gap lasted at least {emptyMs}.", "{subject} 的最后一个实例有 {count} 次消失，且时间长于一次重启，最近一次至少持续 {emptyMs}。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"asked": RuleWords(
title: Bilingual("{subject} lost its last instance", "{subject} 失去了最后一个实例"),
text: Bilingual("A request from {detail} through {node} removed the last instance of {subject}. Consumers of {subject} {ended|found|find} no instance in Nacos.", "{detail} 经 {node} 的请求移除了 {subject} 的最后一个实例。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"closed": RuleWords(
title: Bilingual("{subject} lost its last instance", "{subject} 失去了最后一个实例"),
text: Bilingual("{detail} was the last client that published {subject}, and it closed its connection, as a process does that ends. Consumers of {subject} {ended|found|find} no instance in Nacos.", "最后一个发布 {subject} 的客户端 {detail} 关闭了连接，进程退出时就是这样。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"disconnected": RuleWords(
title: Bilingual("{subject} lost its last instance", "{subject} 失去了最后一个实例"),
text: Bilingual("{detail} was the last client that published {subject}, and its connection ended. Consumers of {subject} {ended|found|find} no instance in Nacos.", "最后一个发布 {subject} 的客户端 {detail} 断开了连接。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"left": RuleWords(
title: Bilingual("{subject} lost its last instance", "{subject} 失去了最后一个实例"),
text: Bilingual("{detail} was the last instance of {subject}, and it was deregistered. Consumers of {subject} {ended|found|find} no instance in Nacos.", "{subject} 的最后一个实例 {detail} 已注销。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"offline": RuleWords(
title: Bilingual("{subject} {ended|had|has} no instance online", "{subject} 没有在线实例"),
text: Bilingual("A request from {detail} through {node} took the last instance of {subject} offline. The service {ended|had|has} {hidden} registered {hidden|instance|instances}, but none {ended|was|is} online. Consumers of {subject} {ended|found|find} no instance in Nacos.", "{detail} 经 {node} 的请求下线了 {subject} 的最后一个在线实例。已注册的 {hidden} 个实例都不在线，{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because an instance is online again|Put at least one of its instances online}.", "{ended|无需处理，已有实例重新上线|请至少将一个实例上线}。")]),
"silent": RuleWords(
title: Bilingual("{subject} lost its last instance", "{subject} 失去了最后一个实例"),
text: Bilingual("{detail} was the last instance of {subject}, and it was removed because no heartbeat came. Consumers of {subject} {ended|found|find} no instance in Nacos.", "{subject} 的最后一个实例 {detail} 因没有心跳被移除。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),
"starting": RuleWords(
title: Bilingual("{subject} did not register again after {affected} started", "{affected} 重新启动后，{subject} 没有再注册"),
text: Bilingual("{detail} was an instance of {subject} until {affected} stopped. A client that runs registers again by itself within a minute, and none did. Consumers of {subject} {ended|found|find} no instance in Nacos.", "{affected} 停止之前，{detail} 是 {subject} 的实例。仍在运行的客户端会在一分钟内自行重新注册，但没有客户端这样做。{subject} 的调用方{ended|当时|}在 Nacos 中找不到实例。"),
advice: [Bilingual("{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.", "{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。")]),],
falsePositives: [
Bilingual("It is normal that a service has no instance if it is no longer used, or runs only at certain times.", "已停用或只在特定时间运行的服务，本来就可以没有实例。"),],
limits: ["empty": Bilingual("how long a service must be without an instance, ms", "服务没有实例超过此时间才报告，毫秒"),],
references: [])
    case .serviceFlapping: RuleTexts(
summary: Bilingual("An instance keeps leaving and coming back", "实例反复上线又消失"),
variants: ["", "client", "beating", "several"],
words: ["": RuleWords(
title: Bilingual("{subject} left and came back again and again", "{subject} 反复上线又消失"),
text: Bilingual("{subject} left the list {count} times within {lastedMs} and came back each time. Each time consumers lose the instance and get it back.", "{subject} 在 {lastedMs} 内从列表中消失 {count} 次，每次又重新出现。消费者也随之反复失去和恢复它。"),
advice: [Bilingual("Check the application log on {detail}. The process may crash and restart, its heartbeats may be late (long pauses, a slow network), or two processes may register the same address.", "请检查 {detail} 上应用的日志：进程是否崩溃后反复重启，心跳是否过迟（长时间停顿、网络缓慢），或是否有两个进程注册了同一地址。")]),
"beating": RuleWords(
title: Bilingual("{affected} keeps removing {subject} although its heartbeats arrive", "{affected} 反复移除 {subject}，但其心跳一直正常到达"),
text: Bilingual("It removed {detail} {count} times within {lastedMs}, and a heartbeat brought it back each time. So the application ran, and the removals came from the server.", "{lastedMs} 内它移除了 {detail} {count} 次，每次都因心跳而恢复。可见应用一直在运行，移除来自服务端。"),
advice: [Bilingual("If the service was deleted before, restart {affected}: 1.x can keep checking the instances of a deleted service. Otherwise see in the access log who sends the DELETE requests.", "若该服务此前被删除过，请重启 {affected}：1.x 可能继续检查已删除服务的实例。否则请在访问日志中查看 DELETE 请求来自何处。")]),
"client": RuleWords(
title: Bilingual("The instance of {subject} on {detail} left and came back again and again", "{detail} 上的 {subject} 实例反复上线又消失"),
text: Bilingual("The client at {detail} left {subject} {count} times within {lastedMs} and came back each time. Each time consumers lose its instance and get it back.", "{detail} 上的客户端在 {lastedMs} 内 {count} 次离开 {subject}，每次又重新注册。消费者也随之反复失去和恢复它。"),
advice: [Bilingual("Check the application log on {detail}. The process may crash and restart, its heartbeats may be late (long pauses, a slow network), or two processes may register the same address.", "请检查 {detail} 上应用的日志：进程是否崩溃后反复重启，心跳是否过迟（长时间停顿、网络缓慢），或是否有两个进程注册了同一地址。")]),
"several": RuleWords(
title: Bilingual("{instances} instances of {subject} left and came back again and again", "{subject} 的 {instances} 个实例反复上线又消失"),
text: Bilingual("They left the list {count} times within {lastedMs} and came back each time. They include {detail}. Each time consumers lose them and get them back.", "这些实例在 {lastedMs} 内共 {count} 次从列表中消失，每次又重新出现，其中包括 {detail}。消费者也随之反复失去和恢复它们。"),
advice: [Bilingual("Check the application log on {detail}. The process may crash and restart, its heartbeats may be late (long pauses, a slow network), or two processes may register the same address.", "请检查 {detail} 上应用的日志：进程是否崩溃后反复重启，心跳是否过迟（长时间停顿、网络缓慢），或是否有两个进程注册了同一地址。")]),],
falsePositives: [
Bilingual("A scheduled job looks the same if it registers for each run and is then killed.", "每次运行时注册、随后被强制结束的定时任务看起来会完全相同。"),],
limits: ["apart": Bilingual("an instance must leave again within this time, ms", "在此时间内再次离开视为反复上线又消失，毫秒"),
"least": Bilingual("how many times an instance must leave", "实例离开的次数"),],
references: [])
    case .splitView: RuleTexts(
summary: Bilingual("The nodes had different states of an instance", "同一实例在各节点上的状态不一致"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("The nodes disagreed about {subject} for {differedMs}", "{subject} 在各节点上的状态不一致达 {differedMs}"),
text: Bilingual("{affected} still had the old state of {subject} after other nodes had changed.", "其他节点变更之后，{affected} 仍保留 {subject} 的旧状态。"),
advice: [Bilingual("During that time clients that ask {affected} get the old list. See the operation for the possible causes.", "其间向 {affected} 查询的客户端会得到旧列表；可能的原因见该操作的分析。")]),],
falsePositives: [
Bilingual("A subscriber that asks for only some clusters gets a shorter list. That list can look like a different state of the service.", "只订阅部分集群的订阅者收到的列表较短，可能被误认为服务处于另一种状态。"),],
limits: ["differs": Bilingual("how long nodes may differ on 2.x and later, ms", "2.x 及以后版本允许各节点不一致的时间，毫秒"),
"differs-1x": Bilingual("how long nodes may differ on 1.x, ms", "1.x 允许各节点不一致的时间，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/10259"])
    case .staleRead: RuleTexts(
summary: Bilingual("Somebody read a page before the change appeared on it", "页面在变更生效之前被读取"),
variants: ["", "same"],
words: ["": RuleWords(
title: Bilingual("Somebody read the instance list on {affected} before it applied the change", "有人在变更生效前查看了 {affected} 的实例列表"),
text: Bilingual("Somebody read the instance list on {affected} after the operation on {subject}, but before that node applied the change. So the page showed the old state. The console does not reload the page by itself.", "有人在操作之后、{affected} 生效之前，读取了该节点上 {subject} 所属服务的列表，页面必然显示旧状态。之后的页面是正确的；控制台不会自动刷新。"),
advice: [Bilingual("Reload the page after 2 to 3 s.", "请在 2 至 3 秒后刷新页面。")]),
"same": RuleWords(
title: Bilingual("Somebody read the instance list on {affected} before it applied the change", "有人在变更生效前查看了 {affected} 的实例列表"),
text: Bilingual("Somebody read the instance list on {affected} after the operation on {subject}, but before that node applied the change. So the page showed the old state. The console does not reload the page by itself.", "有人在操作之后、{affected} 生效之前，读取了该节点上 {subject} 所属服务的列表，页面必然显示旧状态。之后的页面是正确的；控制台不会自动刷新。"),
advice: [Bilingual("Reload the page after 2 to 3 s.", "请在 2 至 3 秒后刷新页面。")]),],
falsePositives: [
Bilingual("A script or another person may have read the page.", "读取该页面的可能是脚本或其他人，而不是提出疑问的人。"),],
limits: [:],
references: [])
    case .switchChanged: RuleTexts(
summary: Bilingual("Somebody switched off sync, heartbeat checks or pushes", "有人关闭了节点间同步、心跳检查或推送"),
variants: ["distro", "check", "pushEnabled", "debug"],
words: ["check": RuleWords(
title: Bilingual("Somebody switched off the heartbeat checks", "有人关闭了心跳检查（开关 check）"),
text: Bilingual("{detail}=false was set through {affected}. Since then no node marks instances unhealthy or removes them when their heartbeats stop.", "经 {affected} 设置了 {detail}=false。此后实例停止心跳时，所有节点都不会将其标记为不健康或移除。"),
advice: [Bilingual("Set it back: PUT {path:switches}?entry={detail}&value=true.", "恢复设置：PUT {path:switches}?entry={detail}&value=true。")]),
"debug": RuleWords(
title: Bilingual("Somebody switched off {detail} on {affected}", "有人在 {affected} 上关闭了开关 {detail}"),
text: Bilingual("{detail}=false was set only on {affected} (debug=true). That node behaves differently from the other nodes until the switch is set back.", "{detail}=false 仅在 {affected} 上生效（debug=true）：恢复之前，该节点的行为与其他节点不同。"),
advice: [Bilingual("Set it back: PUT {path:switches}?entry={detail}&value=true.", "恢复设置：PUT {path:switches}?entry={detail}&value=true。")]),
"distro": RuleWords(
title: Bilingual("Somebody switched off distro, the sync between nodes", "有人关闭了节点间同步（开关 Distro）"),
text: Bilingual("{detail}=false was set through {affected}. Since then every node thinks that it is responsible for everything and forwards nothing. The lists of the nodes become more and more different.", "经 {affected} 设置了 {detail}=false。此后每个节点都认为自己负责全部数据且不再转发请求，各节点的列表会逐渐不一致。"),
advice: [Bilingual("Set it back: PUT {path:switches}?entry={detail}&value=true.", "恢复设置：PUT {path:switches}?entry={detail}&value=true。")]),
"pushEnabled": RuleWords(
title: Bilingual("Somebody switched off pushes to subscribers", "有人关闭了向订阅者的推送（开关 pushEnabled）"),
text: Bilingual("{detail}=false was set through {affected}. Since then no node pushes changes to subscribers. They see a change only when they ask for the list.", "经 {affected} 设置了 {detail}=false。此后所有节点都不再向订阅者推送变更，订阅者只能靠主动拉取得知。"),
advice: [Bilingual("Set it back: PUT {path:switches}?entry={detail}&value=true.", "恢复设置：PUT {path:switches}?entry={detail}&value=true。")]),],
falsePositives: [
Bilingual("Somebody may have switched it off on purpose, for maintenance.", "可能是为了维护而有意关闭。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/9635"])
    case .syncBehind: RuleTexts(
summary: Bilingual("The sync between running nodes falls behind", "运行中的节点之间同步滞后"),
variants: ["", "retries", "answers"],
words: ["": RuleWords(
title: Bilingual("Changes between {affected} {ended|arrived|arrive} up to {longestMs} late", "{affected} 之间的变更最多延迟 {longestMs}"),
text: Bilingual("{count} changes arrived late{ended|| or not yet}, although these nodes {ended|ran and reached|run and reach} each other. The logs do not show what {from} is busy with.", "这些节点都在运行且互通，但有 {count} 项变更迟到或尚未送达。日志未显示 {from} 在忙什么。"),
advice: [Bilingual("Read protocol-distro.log of {from}, and take a thread dump there (tasks named distro).", "请查看 {from} 的 protocol-distro.log，并导出其线程栈（Distro 相关任务）。")]),
"answers": RuleWords(
title: Bilingual("{member} is down, and changes between {affected} arrive late", "{member} 已停机，{affected} 之间的变更延迟送达"),
text: Bilingual("They reach each other, but differ about {count} {count|instance|instances}.", "这些节点互通，但对 {count} 个实例的应答不一致。"),
advice: [Bilingual("Start {member}, or remove it from conf/cluster.conf on the other nodes.", "请启动 {member}，或把它从其他节点的 conf/cluster.conf 中移除。")]),
"retries": RuleWords(
title: Bilingual("Changes between {affected} {ended|arrived|arrive} up to {longestMs} late, behind the retries to {member}", "{affected} 之间的变更排在对 {member} 的重试之后，最多延迟 {longestMs}"),
text: Bilingual("{count} changes arrived late{ended|| or not yet}, although these nodes {ended|ran and reached|run and reach} each other. The same threads send to all members, and every attempt to reach {member} {ended|failed|fails}.", "这些节点都在运行且互通，但有 {count} 项变更迟到或尚未送达。向所有成员发送数据的是同一组线程，而对 {member} 的每次尝试都失败。"),
advice: [Bilingual("Start {member}, or remove it from conf/cluster.conf on the other nodes.", "请启动 {member}，或把它从其他节点的 conf/cluster.conf 中移除。")]),],
falsePositives: [
Bilingual("A link that is very slow, but loses no member report, looks the same.", "链路很慢但成员上报没有失败时，现象相同。"),],
limits: [:],
references: [])
    case .syncDelay: RuleTexts(
summary: Bilingual("A node applied a change late", "变更在节点上生效滞后"),
variants: ["distro", "raft", "reconnect", "provider"],
words: ["distro": RuleWords(
title: Bilingual("{to} applied the change of {subject} late", "{subject} 的变更在 {to} 上生效滞后"),
text: Bilingual("The change was made on {from}, and {to} applied it at least {delayMs} later. One to three seconds are normal.", "变更在 {from} 执行，{to} 至少 {delayMs} 后才生效；正常为 1 至 3 秒。"),
advice: [Bilingual("Check for a slow or broken link, a pause (GC, disk) or an overloaded node at that time.", "检查当时网络是否缓慢或中断，节点是否停顿（GC、磁盘）或过载。")]),
"provider": RuleWords(
title: Bilingual("{to} applied the change of {subject} late", "{subject} 的变更在 {to} 上生效滞后"),
text: Bilingual("The change was made on {from}, and {to} applied it at least {delayMs} later. One to three seconds are normal.", "变更在 {from} 执行，{to} 至少 {delayMs} 后才生效；正常为 1 至 3 秒。"),
advice: [Bilingual("Check for a slow or broken link, a pause (GC, disk) or an overloaded node at that time.", "检查当时网络是否缓慢或中断，节点是否停顿（GC、磁盘）或过载。")]),
"raft": RuleWords(
title: Bilingual("{to} applied the change of {subject} late", "{subject} 的变更在 {to} 上生效滞后"),
text: Bilingual("The operation went through {node}, and {to} applied it at least {delayMs} later. Raft, not Distro, sends this change: {to} had fallen behind its Raft group.", "操作经 {node} 执行，{to} 至少 {delayMs} 后才生效。该变更由 Raft 而非 Distro 协议同步：{to} 落后于其 Raft 组。"),
advice: [Bilingual("Check the Raft port (7848 by default) between the nodes, and whether {to} paused (GC, disk) at that time.", "请检查节点之间的 Raft 端口（默认 7848），以及当时 {to} 是否停顿（GC、磁盘）。")]),
"reconnect": RuleWords(
title: Bilingual("{to} kept listing {subject} after it had deregistered", "{subject} 注销后，{to} 仍列出该实例"),
text: Bilingual("The provider had reconnected when a node failed. {to} kept its earlier connection for another {delayMs}, so the deregistration removed only one of two copies.", "提供者在某节点故障时重连过。{to} 又将其旧连接保留了 {delayMs}，因此注销只删除了两份副本中的一份。"),
advice: [Bilingual("Pause deployments for three minutes after a node has crashed, or take each instance offline before you stop it.", "节点崩溃后请暂停发布三分钟，或在停止每个实例之前先将其下线。")]),],
falsePositives: [
Bilingual("If a clock jumps during the incident, it looks like a delay until the new clock difference is measured.", "若时钟在事件期间发生跳变，在重新测得偏差之前看起来就像延迟。"),],
limits: ["late": Bilingual("longest delay that is not reported, ms; raise it for a cluster with a longer Distro delay", "不报告的最长延迟，毫秒；集群的 Distro 延迟较长时可调大"),],
references: [])
    case .syncFailed: RuleTexts(
summary: Bilingual("A node could not send its changes to another node", "节点无法把变更同步给其他节点"),
variants: ["", "copy"],
words: ["": RuleWords(
title: Bilingual("{from} could not send its changes to {peer}", "{from} 无法把变更同步给 {peer}"),
text: Bilingual("{count} {count|message|messages} from {from} to {peer} failed or {count|was|were} cancelled.", "{from} 发往 {peer} 的 {count} 次同步失败或被取消。"),
advice: [Bilingual("Check the network between the two (port 8848, on 2.x and later also 9849), and whether {peer} was paused.", "检查两节点之间的网络（8848 端口，2.x 及以后还有 9849 端口），以及 {peer} 是否停顿。")]),
"copy": RuleWords(
title: Bilingual("{from} could not copy the registered instances from {peer}", "{from} 无法从 {peer} 加载已注册的实例数据"),
text: Bilingual("{from} tried {count} {count|time|times} since its start. Until it gets a copy from another node, it lacks the instances that registered with other nodes.", "{from} 启动后尝试了 {count} 次。在从任一其他节点加载成功之前，它的列表缺少在别处注册的实例。"),
advice: [Bilingual("Check that {peer} runs and that {from} can reach it: port 8848, on 2.x and later also 9849 (the port plus 1001). Keep clients away from {from} until then.", "确认 {peer} 正在运行且 {from} 能访问它：8848 端口，2.x 及以后还有 9849 端口（主端口加 1001）。在此之前不要让客户端访问 {from}。")]),],
falsePositives: [
Bilingual("If a member was shut down permanently but is still in cluster.conf, the other nodes keep sending to it.", "已永久停用但仍保留在 cluster.conf 中的成员，会一直被尝试同步。"),],
limits: ["apart": Bilingual("failures further apart than this are reported separately, ms", "失败间隔超过此值视为两次事件，毫秒"),
"copies": Bilingual("how many copies must fail at a start", "启动时加载数据失败多少次才值得报告"),],
references: [])
    case .syncMissing: RuleTexts(
summary: Bilingual("A change never reached one of the nodes", "变更始终没有同步到某个节点"),
variants: ["distro", "raft", "reconnect", "provider"],
words: ["distro": RuleWords(
title: Bilingual("The change of {subject} did not reach {to}", "{subject} 的变更没有同步到 {to}"),
text: Bilingual("The operation went through {node}, and other nodes applied it. The later logs of {to} do not show the change.", "操作经 {node} 执行，其他节点已经生效，但 {to} 之后的日志中没有该变更。"),
advice: [Bilingual("Repeat the operation. If {to} still does not apply it, restart that node. For the reason, see the findings on sync and members.", "请重新执行该操作；若 {to} 仍然落后，请重启该节点。原因可参考关于同步与成员的发现。")]),
"provider": RuleWords(
title: Bilingual("The change of {subject} did not reach {to}", "{subject} 的变更没有同步到 {to}"),
text: Bilingual("The instance registered or left on {from}. The list of {to} did not show that.", "该实例在 {from} 上注册或离开，但 {to} 的列表没有体现。"),
advice: [Bilingual("If {to} still does not show it, restart that node. For the reason, see the findings on sync and members.", "若 {to} 仍然落后，请重启该节点。原因可参考关于同步与成员的发现。")]),
"raft": RuleWords(
title: Bilingual("The change of {subject} did not reach {to}", "{subject} 的变更没有同步到 {to}"),
text: Bilingual("The operation went through {node}, and other nodes applied it. The later logs of {to} do not show the change.", "操作经 {node} 执行，其他节点已经生效，但 {to} 之后的日志中没有该变更。"),
advice: [Bilingual("Raft sends this change: check port 7848 between the nodes. Repeat the operation. If {to} still does not apply it, restart that node.", "该变更由 Raft 同步：请检查节点之间的 7848 端口。重新执行该操作；若 {to} 仍然落后，请重启该节点。")]),
"reconnect": RuleWords(
title: Bilingual("{to} kept listing {subject} after it had deregistered", "{subject} 注销后，{to} 仍列出该实例"),
text: Bilingual("The provider had reconnected when a node failed. {to} kept its earlier connection, so the deregistration removed only one of two copies, and the list did not get shorter.", "提供者在某节点故障时重连过。{to} 保留了其旧连接，因此注销只删除了两份副本中的一份，列表中的实例并未减少。"),
advice: [Bilingual("Pause deployments for three minutes after a node has crashed, or take each instance offline before you stop it.", "节点崩溃后请暂停发布三分钟，或在停止每个实例之前先将其下线。")]),],
falsePositives: [
Bilingual("naming-server.log loses lines under load: the change may have arrived, and only its line is missing (log-loss).", "大量事件同时发生时 naming-server.log 会丢失记录：变更可能已经同步，只是缺少对应的日志（log-loss）。"),],
limits: [:],
references: [])
    case .syncSilent: RuleTexts(
summary: Bilingual("A node stopped sending data to another node", "节点不再向其他节点同步数据"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("{from} seems to have stopped sending data to {to}", "{from} 似乎不再向 {to} 同步任何数据"),
text: Bilingual("{to} dropped {clients} {clients|client|clients} that {from} still has, because no verification arrived. {from} logged no sync for 3 minutes, not even a failed one: its sync has stopped.", "{to} 因没有收到校验，丢弃了 {from} 仍保持连接的 {clients} 个客户端。{from} 已有 3 分钟没有任何同步记录，无论成功或失败：其同步已经停止。"),
advice: [Bilingual("Take a thread dump of {from} (tasks named distro), then restart it.", "请先导出 {from} 的线程栈（Distro 相关任务），再重启该节点。")]),],
falsePositives: [
Bilingual("A node also looks silent if its protocol-distro.log was cut or not copied completely.", "protocol-distro.log 被截断或未完整复制的节点，看起来同样没有发送记录。"),],
limits: ["many": Bilingual("how many clients of one node must be dropped", "同一节点被丢弃的客户端数量"),
"silent": Bilingual("time in which the node sent nothing, ms", "多久没有发送任何内容，毫秒"),],
references: ["https://github.com/alibaba/nacos/issues/7698"])
    case .undoneByPeer: RuleTexts(
summary: Bilingual("An older copy from another node brought an instance back", "其他节点的旧副本使实例重新出现"),
variants: ["", "raft"],
words: ["": RuleWords(
title: Bilingual("An older copy from another node brought {subject} back on {affected}", "其他节点的旧副本使 {subject} 重新出现在 {affected} 上"),
text: Bilingual("{subject} was {removal} through {node}, but {affected} {affected|lists|list} it again {backAfterMs} later. No registration or heartbeat explains that: the old state came from a node that had not received the change.", "{subject} 经 {node} {removal}，{backAfterMs} 后 {affected} 又列出该实例。找不到对应的注册或心跳：旧状态来自尚未收到变更的节点。"),
advice: [Bilingual("If it is still listed, repeat the operation when the nodes can reach each other again. For the reason, see the findings on sync, members and raft at that time.", "若实例仍在列表中，请在节点恢复互通后重新执行该操作；未能互通的原因见当时关于同步、成员与 Raft 的发现。")]),
"raft": RuleWords(
title: Bilingual("{affected} listed {subject} again: its offline state was missing", "{affected} 缺少 {subject} 的下线状态，又列出了它"),
text: Bilingual("{subject} was taken offline through {node}, but {affected} {affected|lists|list} it again {backAfterMs} later. Nacos copies the instance with distro, and its offline state with raft. Only the instance had reached {affected}.", "{subject} 经 {node} 下线，{backAfterMs} 后 {affected} 又列出它。实例由 Distro 协议同步到 {affected}，而下线状态由 Raft 传播，尚未同步过来。"),
advice: [Bilingual("Until {affected} {affected|gets|get} raft updates again, clients that ask there still get {subject}. Repair raft on {affected}. If the instance is still listed afterwards, take it offline again.", "在 {affected} 重新跟上 Raft 之前，向其查询的客户端仍会得到 {subject}。请先修复 {affected} 的 Raft；之后若仍被列出，请再次下线。")]),],
falsePositives: [
Bilingual("It looks the same if the line of a registration was lost, or is in a log that was not read.", "如果注册请求的日志已丢失，或位于未读取的日志中，看起来会完全相同。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/10259"])
    case .upgradeUnfinished: RuleTexts(
summary: Bilingual("An upgrade of the cluster is not finished", "集群升级尚未完成"),
variants: ["", "halfway", "mixed"],
words: ["": RuleWords(
title: Bilingual("The upgrade is not finished: 1.x mode continues on {affected}", "升级尚未完成：{affected} 仍以 1.x 模式运行"),
text: Bilingual("{releases}. For {longestMs} they kept logging that some members are not ready. Until then the cluster works like 1.x: it refuses gRPC clients, and an offline state is lost when its instance leaves.", "{releases}。这些节点在 {longestMs} 内反复报告部分成员尚未就绪。在此之前集群按 1.x 方式工作：拒绝使用 gRPC 的客户端，下线状态会随实例一起丢失。"),
advice: [Bilingual("If it lasts, turn off double writing (doubleWriteEnabled=false); then you cannot go back to 1.x.", "如果一直如此，请关闭双写（doubleWriteEnabled=false）；关闭后无法再降级到 1.x。"),
Bilingual("{if <3}curl -X PUT 'http://NODE:8848{path:switches}?entry=doubleWriteEnabled&value=false'{/}", "{if <3}curl -X PUT 'http://节点:8848{path:switches}?entry=doubleWriteEnabled&value=false'{/}")]),
"halfway": RuleWords(
title: Bilingual("The upgrade is not finished: {releases}", "升级尚未完成：{releases}"),
text: Bilingual("The 2.x nodes wait until all nodes are upgraded. Until then the cluster works like 1.x: it refuses gRPC clients, and an offline state is lost when its instance leaves.", "2.x 节点会等待所有节点完成升级。在此之前集群按 1.x 方式工作：拒绝使用 gRPC 的客户端，下线状态会随实例一起丢失。"),
advice: [Bilingual("Upgrade the remaining nodes, or check nacos.log and start.out for why the new release does not start there.", "请升级其余节点，或在 nacos.log 与 start.out 中查明新版本为何无法启动。")]),
"mixed": RuleWords(
title: Bilingual("The nodes run different releases: {releases}", "各节点版本不一致：{releases}"),
text: Bilingual("Different releases sync and store different data, so the result of an operation depends on the node. Between 1.x and 2.1 or later even registrations are not copied, unless the newer nodes have nacos.core.support.upgrade.from.1x=true.", "不同版本之间同步的内容和保留的状态不同，操作的结果取决于由哪个节点处理。1.x 与 2.1 及以后版本之间甚至不会同步注册数据，除非在后者上设置 nacos.core.support.upgrade.from.1x=true。"),
advice: [Bilingual("Upgrade the remaining nodes, or check nacos.log and start.out for why the new release does not start there.", "请升级其余节点，或在 nacos.log 与 start.out 中查明新版本为何无法启动。")]),],
falsePositives: [
Bilingual("Logs that end in the middle of an upgrade show the cluster as it was then.", "若日志在升级过程中结束，看到的就是当时的状态。"),],
limits: ["rolling": Bilingual("how long releases may differ while nacoscope follows the logs, ms", "跟踪日志期间，允许版本不一致的时间，毫秒"),
"waiting": Bilingual("how long 1.x mode may last after a start, ms", "启动后 1.x 模式允许持续的时间，毫秒"),],
references: [])
    case .verifyLoop: RuleTexts(
summary: Bilingual("The verification of a client fails again and again", "对客户端的校验反复失败"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("The verification of {detail} {ended|failed|fails} again and again on {affected}", "{affected} 上对 {detail} 的校验反复失败"),
text: Bilingual("{affected} found {count} times in a row that its copy of client {detail} differs from the copy on the responsible node. It fetched a new copy each time, but the copies stayed different.", "{affected} 连续 {count} 轮发现客户端 {detail} 的副本与责任节点不一致；每次都重新获取副本，但两者仍不相同。"),
advice: [Bilingual("Compare the instances of {detail} in the console of each node. Restart the client: the nodes then treat it as a new one. Check for two clients at the same address.", "在各节点的控制台比较 {detail} 的实例。重启该客户端，各节点会将其视为新客户端。另请检查是否有两个客户端使用同一地址。")]),],
falsePositives: [
Bilingual("2.1.2 to 2.2.4 often do this after a registration, although the data is the same (#10056, fixed in 2.3.0).", "2.1.2 至 2.2.4 在许多注册之后都会出现，而数据其实一致（#10056，2.3.0 修复）。"),],
limits: ["least": Bilingual("how many verifications must fail in a row", "连续多少轮才值得报告"),],
references: ["https://github.com/alibaba/nacos/issues/10056"])
    case .writeNotForwarded: RuleTexts(
summary: Bilingual("A node executed a write although it was not responsible", "写请求由非责任节点执行，没有转发"),
variants: ["register", "delete"],
words: ["delete": RuleWords(
title: Bilingual("{node} removed {subject} although it is not responsible for it", "非责任节点 {node} 执行了 {subject} 的删除"),
text: Bilingual("v2 and v3 HTTP writes are not forwarded to the responsible node. The removal may take effect only on {node}, or the next verification may undo it.", "v2、v3 的 HTTP 写请求不会转发给责任节点：删除可能只在 {node} 生效，或被下一次校验撤销。"),
advice: [Bilingual("Use a gRPC client, or send all v2 and v3 HTTP writes of an instance to its responsible node.", "请使用 gRPC 客户端，或把同一实例的 v2、v3 HTTP 写请求都发往其责任节点。")]),
"register": RuleWords(
title: Bilingual("{subject} was registered on {node}, which is not responsible for it", "{subject} 注册在非责任节点 {node} 上"),
text: Bilingual("v2 and v3 HTTP registrations are not forwarded to the responsible node. {subject} exists only on {node}, as long as it sends heartbeats there, and {affected} {affected|does|do} not list it.", "v2、v3 的 HTTP 注册不会转发给责任节点：只要在 {node} 上有心跳，{subject} 就只存在于 {node}，{affected} 不会列出该实例。"),
advice: [Bilingual("Use a gRPC client, or send all v2 and v3 HTTP writes of an instance to its responsible node.", "请使用 gRPC 客户端，或把同一实例的 v2、v3 HTTP 写请求都发往其责任节点。")]),],
falsePositives: [
Bilingual("Nacos 3.2.2 and later forward v3 writes. If the logs show neither the version nor a forwarded copy, these writes are still reported, although nothing is wrong.", "从 3.2.2 起 Nacos 会转发 v3 写请求；若既没有读到版本，也没有读到含转发请求的日志，仍会给出此发现，但此时并无问题。"),],
limits: [:],
references: ["https://github.com/alibaba/nacos/issues/14992"])
    case .wrongListing: RuleTexts(
summary: Bilingual("A node listed a dead instance, or lacked a running one", "节点列出了已停止的实例，或缺少运行中的实例"),
variants: ["", "connection", "missing", "dropped", "copy"],
words: ["": RuleWords(
title: Bilingual("{subject} stayed listed on {affected} after its stop or offline", "{subject} 停止或下线后，仍残留在 {affected} 的列表中"),
text: Bilingual("Consumers of {affected} could get it for up to {lastedMs}.", "连接到 {affected} 的消费者仍可能拿到该实例，最长持续 {lastedMs}。"),
advice: [Bilingual("{if cluster}Check that the nodes reach each other.{/} If it is still listed, take it offline.", "{if cluster}请检查各节点之间是否互通；{/}如果它仍在列表中，请将其下线。")]),
"connection": RuleWords(
title: Bilingual("{subject} stopped, but its old connection kept it listed on {affected}", "{subject} 已停止，但因旧连接未清除，仍残留在 {affected} 的列表中"),
text: Bilingual("Its provider had reconnected when a node failed, and Nacos keeps the copies of the old connection for three minutes. Consumers could get the dead instance for up to {lastedMs}.", "节点故障时该服务提供者重新建立了连接，而 Nacos 会把旧连接的副本保留三分钟。消费者仍可能拿到这个已停止的实例，最长持续 {lastedMs}。"),
advice: [Bilingual("Take it offline, or wait until three minutes after the last node came back. Stop no providers until then.", "请将其下线，或等到最后一个节点恢复三分钟之后。在此之前不要停止服务提供者。")]),
"copy": RuleWords(
title: Bilingual("{subject} was running, but its copy on {affected} expired", "{subject} 仍在运行，但它在 {affected} 上的副本过期"),
text: Bilingual("Its provider stayed connected to another node. A node drops its copy of a connection when no verification has succeeded for 3 min. Consumers of {affected} could not call it for up to {lastedMs}.", "该服务提供者一直连接在另一个节点上。如果 3 分钟内没有一次校验成功，节点就会丢弃该连接的副本。连接到 {affected} 的消费者无法调用该实例，最长持续 {lastedMs}。"),
advice: [Bilingual("{if <2.3.0}Upgrade to 2.5.5 (#10056).{/} {on >=2.3.0}Check the link from the other nodes to {affected} (port 9849).{/}", "{if <2.3.0}请升级到 2.5.5（#10056）。{/}{on >=2.3.0}检查其他节点到 {affected} 的链路（9849 端口）。{/}")]),
"dropped": RuleWords(
title: Bilingual("{subject} was running, but {affected} dropped it", "{subject} 仍在运行，却被 {affected} 移除"),
text: Bilingual("It kept sending heartbeats, or was back as soon as it could connect. Consumers of {affected} could not call it for up to {lastedMs}.", "该实例一直在发送心跳，或在连接恢复后立即重新注册。连接到 {affected} 的消费者无法调用该实例，最长持续 {lastedMs}。"),
advice: [Bilingual("Check that its provider reaches {if cluster}the nodes, and that they reach each other{/}{if standalone}{affected}{/}.", "请检查该服务提供者能否访问{if cluster}各节点，以及节点之间是否互通{/}{if standalone} {affected}{/}。")]),
"missing": RuleWords(
title: Bilingual("{subject} was running, but missing on {affected}", "{subject} 仍在运行，却在 {affected} 上缺失"),
text: Bilingual("Its registration did not reach {affected}, whose consumers could not call it for up to {lastedMs}.", "它的注册信息没有同步到 {affected}，连接到那里的消费者无法调用它，最长持续 {lastedMs}。"),
advice: [Bilingual("{if cluster}Check that the other nodes reach {affected}, and read their protocol-distro.log.{/}{if standalone}Check in the log of its provider that it reaches {affected} and registers.{/}", "{if cluster}请检查其他节点能否访问 {affected}，并查看这些节点的 protocol-distro.log。{/}{if standalone}请在服务提供者的日志中确认它能访问 {affected} 并完成注册。{/}")]),],
falsePositives: [
Bilingual("naming-server.log drops lines in bursts, and a pod that restarts at its address during a fault looks like one that reconnects.", "naming-server.log 在突发写入时会丢行；故障期间在原地址重启的 Pod 看起来与重连无异。"),],
limits: [:],
references: [])
    case .zoneMixed: RuleTexts(
summary: Bilingual("The nodes write their logs in different time zones", "各节点日志的时区不一致"),
variants: [""],
words: ["": RuleWords(
title: Bilingual("The nodes write their logs in different time zones", "各节点日志的时区不一致"),
text: Bilingual("{affected} {affected|uses|use} a different time zone from the other nodes ({detail}). All times in this report are UTC.", "{affected} 的日志时区与其他节点不同（{detail}）。本报告的时间均为 UTC。"),
advice: [Bilingual("Set the same TZ on all nodes.", "请为所有节点设置相同的 TZ。")]),],
falsePositives: [
Bilingual("If summer time begins or ends during the logs, every node writes in two zones.", "若日志期间夏令时开始或结束，每个节点都会出现两种时区。"),],
limits: [:],
references: [])
    }
  }
}
