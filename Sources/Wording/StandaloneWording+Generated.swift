// Made by `make patterns` of the files under texts/. Do not edit.
// swift-format-ignore-file

import Primitives

enum StandaloneWording {
  static let templates: [Bilingual: Bilingual] = [
Bilingual("the access logs that were read do not cover that time on every node", "没有读取到覆盖所有节点该时段的访问日志"):
Bilingual("the access logs that were read do not cover that time", "没有读取到覆盖该时段的访问日志"),
Bilingual("it was gone from all nodes for {ms}, and Nacos keeps the offline state only for 60 s by default; only one node logs the deletion of that state, and that line is not in these logs", "恢复之前它已有 {ms} 不在任何节点上，超过记录的默认保留时间（60 秒）；清理记录的日志只由一个节点写出，未在已读日志中"):
Bilingual("it was gone for {ms}, and Nacos keeps the offline state only for 60 s by default; the line about the deletion of that state is not in these logs", "恢复之前它已有 {ms} 不在列表中，超过记录的默认保留时间（60 秒）；清理记录的日志未在已读日志中"),
Bilingual("An offline would have left no line in these logs. The access logs of all nodes, or naming-push.log of a node with a subscriber, would show it.", "下线不会在这些日志中留下记录。需要所有节点的访问日志，或某个有订阅者的节点的 naming-push.log。"):
Bilingual("An offline would have left no line in these logs. The access log, or naming-push.log with a subscriber, would show it.", "下线不会在这些日志中留下记录。需要访问日志，或有订阅者时的 naming-push.log。"),
Bilingual("An instance of the service is offline, but the nodes log only the size of the list. The log of a consumer would show which one.", "该服务有实例已下线，但节点只记录列表的大小。消费者的日志可以显示是哪一个。"):
Bilingual("An instance of the service is offline, but the server logs only the size of the list. The log of a consumer would show which one.", "该服务有实例已下线，但节点只记录列表的大小。消费者的日志可以显示是哪一个。"),
Bilingual("Several instances or connections share the IP, and the nodes do not log their ports. The log of a consumer would show which is listed.", "多个实例或连接共用该 IP，而节点不记录其端口。消费者的日志可以显示哪个在列表中。"):
Bilingual("Several instances or connections share the IP, and the server does not log their ports. The log of a consumer would show which is listed.", "多个实例或连接共用该 IP，而节点不记录其端口。消费者的日志可以显示哪个在列表中。"),
Bilingual("It may still get calls, so keep it running if you can. Check the connections to {nodes}, then repeat the request through another node.", "它可能仍被调用，请尽量保持其运行。请检查通往 {nodes} 的连接，然后经其他节点重试。"):
Bilingual("It may still get calls, so keep it running if you can. Repeat the request.", "它可能仍被调用，请尽量保持其运行。请重试该请求。"),
Bilingual("Check the list of each node, and take it offline again if one has it.", "请检查每个节点的列表，若仍有该实例，请再次下线。"):
Bilingual("Check the list, and take it offline again if it is there.", "请检查列表，若仍有该实例，请再次下线。"),
Bilingual("Give each node an address or host name that survives a restart.", "请给每个节点一个重启后不变的地址或主机名。"):
Bilingual("Give the server an address or host name that survives a restart.", "请给服务端一个重启后不变的地址或主机名。"),
Bilingual("If you use persistent instances, give the nodes their old addresses back. resetPeers was not tried on 1.x.", "若使用了持久化实例，请恢复各节点原来的地址。resetPeers 未在 1.x 上验证。"):
Bilingual("If you use persistent instances, give the server its old address back.", "若使用了持久化实例，请恢复服务端原来的地址。"),
Bilingual("What each node listed", "各节点列出的实例"):
Bilingual("What the server listed", "服务端列出的实例"),
Bilingual("All nodes were healthy.", "各节点运行正常。"):
Bilingual("The server was healthy.", "服务端运行正常。"),
Bilingual("all nodes applied it", "所有节点均已生效"):
Bilingual("the server applied it", "已生效"),
Bilingual("all nodes applied it in {seconds} s", "{seconds} 秒内所有节点生效"):
Bilingual("the server applied it in {seconds} s", "{seconds} 秒内生效"),
Bilingual("The nodes recovered at {time}.", "各节点已于 {time} 恢复。"):
Bilingual("The server recovered at {time}.", "服务端已于 {time} 恢复。"),
Bilingual("The nodes can answer what the logs do not show: add the source {source}.", "日志看不出的状态可以直接询问节点：请加上来源 {source}。"):
Bilingual("The server can answer what the logs do not show: add the source {source}.", "日志看不出的状态可以直接询问服务端：请加上来源 {source}。"),
Bilingual("{address} is online on every node.", "{address} 已在所有节点上线。"):
Bilingual("{address} is online.", "{address} 已上线。"),
Bilingual("The cluster shut down at {time}; this is its state before that.", "集群已于 {time} 关闭；以下是关闭前的状态。"):
Bilingual("The server shut down at {time}; this is its state before that.", "服务端已于 {time} 关闭；以下是关闭前的状态。"),
Bilingual("No log of a running consumer was read, so only the nodes were checked.", "没有读到运行中的消费者的日志，只检查了节点。"):
Bilingual("No log of a running consumer was read, so only the server was checked.", "没有读到运行中的消费者的日志，只检查了服务端。"),
Bilingual("To settle the unknown states, save the answer of each node in its directory and run this again:", "要确定未知的状态，请把各节点的响应保存到该节点的目录后重新运行："):
Bilingual("To settle the unknown states, save the answer of the server in its directory and run this again:", "要确定未知的状态，请把服务端的响应保存到其目录后重新运行："),
Bilingual("Full list: `--format json`. To see one of them on every node: {command}.", "完整列表：`--format json`；查看其中一个在各节点上的情况：{command}。"):
Bilingual("Full list: `--format json`. To see one of them: {command}.", "完整列表：`--format json`；查看其中一个的情况：{command}。"),
Bilingual("Time from an offline, online or removal request until each node applied it. Requests are logged to the second, and about 2 s is normal.", "从下线、上线或注销请求到各节点可见的耗时。请求时间只精确到秒，2 秒左右属于正常。"):
Bilingual("Time from an offline, online or removal request until the server applied it. Requests are logged to the second, and about 2 s is normal.", "从下线、上线或注销请求到可见的耗时。请求时间只精确到秒，2 秒左右属于正常。"),
Bilingual("Give every client the addresses of all nodes, or of a load balancer, so that it can switch when one stops.", "为每个客户端配置全部节点或负载均衡器的地址，使其在节点停机时能够切换。"):
Bilingual("Expect empty lists after each restart of Nacos, until the clients have registered again.", "请注意：Nacos 每次重启后，在客户端重新注册之前列表为空。"),
Bilingual("Look for failed verifications in protocol-distro.log, and for late heartbeats in naming-event.log.", "在 protocol-distro.log 中查找校验失败的记录，在 naming-event.log 中查找心跳超时的记录。"):
Bilingual("Look for late heartbeats in naming-event.log.", "在 naming-event.log 中查找心跳超时的记录。"),
Bilingual("The nodes' naming-server.log and naming-push.log would show how long each node listed it.", "各节点的 naming-server.log 和 naming-push.log 可以说明每个节点保留了它多久。"):
Bilingual("naming-server.log and naming-push.log would show how long the server listed it.", "naming-server.log 和 naming-push.log 可以说明服务端保留了它多久。"),
Bilingual("The nodes' naming-server.log would show whether any was registered.", "各节点的 naming-server.log 可以说明当时是否有实例注册。"):
Bilingual("naming-server.log would show whether any was registered.", "naming-server.log 可以说明当时是否有实例注册。"),]
}
