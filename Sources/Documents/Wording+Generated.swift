// Made by `make patterns` of texts/documents.yml. Do not edit.
// swift-format-ignore-file

import Primitives

package struct WordingPicture: MessageArgument, Hashable {
  package let message: Message
  package static var `atAsked`: Self { Self(message: Message(generated: Bilingual("marked on the node that got the request", "标在接收请求的节点上"))) }
  package static var `filter`: Self { Self(message: Message(generated: Bilingual("Show only: ip, port or service", "只显示：ip、端口或服务名"))) }
  package static var `noMatch`: Self { Self(message: Message(generated: Bilingual("Nothing on this page matches.", "本页没有匹配的内容。"))) }
  package static var `inWords`: Self { Self(message: Message(generated: Bilingual("As text", "文字说明"))) }
  package static func `kept`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Written {time}. This page reloads while nacoscope follows the logs.", "写入时间：{time}；nacoscope 跟踪日志期间，本页会自动刷新。"), ["time": time.message])) }
  package static func `notDrawn`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more {count|instance is|instances are} not shown; use `nacoscope trace` to see any of them.", "另有 {count} 个实例未画出；可用 `nacoscope trace` 查看其中任意一个。"), ["count": count.message])) }
  package static func `tracksNotDrawn`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("({count} {count|row|rows} omitted)", "（省略 {count} 行）"), ["count": count.message])) }
  package static func `nodesNotDrawn`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more {count|node|nodes} with problems {count|is|are} not shown.", "另有 {count} 个异常节点未画出。"), ["count": count.message])) }
  package static func `otherServices`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more services", "其余 {count} 个服务"), ["count": count.message])) }
  package static var `nodes`: Self { Self(message: Message(generated: Bilingual("Nodes", "节点"))) }
}

package struct WordingPage: MessageArgument, Hashable {
  package let message: Message
  package static var `toDo`: Self { Self(message: Message(generated: Bilingual("Left to do", "待处理"))) }
  package static var `toCheck`: Self { Self(message: Message(generated: Bilingual("To check", "待确认"))) }
  package static var `happened`: Self { Self(message: Message(generated: Bilingual("What happened", "事件经过"))) }
  package static var `about`: Self { Self(message: Message(generated: Bilingual("About this report", "关于本报告"))) }
  package static var `contents`: Self { Self(message: Message(generated: Bilingual("Contents", "目录"))) }
  package static var `copy`: Self { Self(message: Message(generated: Bilingual("Copy", "复制"))) }
  package static var `copied`: Self { Self(message: Message(generated: Bilingual("Copied", "已复制"))) }
  package static func `more`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more", "其余 {count} 项"), ["count": count.message])) }
  package static func `moreInstances`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more {count|instance|instances}", "其余 {count} 个实例"), ["count": count.message])) }
  package static func `logLines`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} log {count|line|lines}", "{count} 行日志"), ["count": count.message])) }
  package static var `activity`: Self { Self(message: Message(generated: Bilingual("Incidents and changes over time", "故障与变更的时间分布"))) }
  package static var `incident`: Self { Self(message: Message(generated: Bilingual("Incident", "故障"))) }
  package static var `incidents`: Self { Self(message: Message(generated: Bilingual("Incidents", "故障"))) }
  package static var `changes`: Self { Self(message: Message(generated: Bilingual("Changes", "变更"))) }
  package static var `failedCalls`: Self { Self(message: Message(generated: Bilingual("Failed calls", "调用失败"))) }
  package static var `noConsumerLogs`: Self { Self(message: Message(generated: Bilingual("Failed calls: no consumer log", "调用失败：没有消费者日志"))) }
  package static func `duration`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Duration of {count} {count|incident|incidents}", "{count} 起故障的时长"), ["count": count.message])) }
  package static func `durationSoFar`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {count|incident|incidents}, not over", "{count} 起故障，尚未结束"), ["count": count.message])) }
  package static var `affectedServices`: Self { Self(message: Message(generated: Bilingual("Services affected", "受影响的服务"))) }
  package static func `affectedNodes`(all: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Nodes affected, of {all}", "受影响的节点，共 {all} 个"), ["all": all.message])) }
  package static var `instances`: Self { Self(message: Message(generated: Bilingual("Instances that went offline or were removed", "被下线或摘除的实例"))) }
  package static var `instance`: Self { Self(message: Message(generated: Bilingual("Instance", "实例"))) }
  package static var `service`: Self { Self(message: Message(generated: Bilingual("Service", "服务"))) }
  package static var `atEnd`: Self { Self(message: Message(generated: Bilingual("State at the end", "最终状态"))) }
  package static var `lastChange`: Self { Self(message: Message(generated: Bilingual("Last change", "最后变化"))) }
  package static var `lastRequest`: Self { Self(message: Message(generated: Bilingual("Last request", "最后一次请求"))) }
  package static var `by`: Self { Self(message: Message(generated: Bilingual("Sent by", "请求来源"))) }
  package static var `stillOnline`: Self { Self(message: Message(generated: Bilingual("still online", "仍在线"))) }
  package static var `allNodes`: Self { Self(message: Message(generated: Bilingual("all nodes", "所有节点"))) }
  package static var `clusters`: Self { Self(message: Message(generated: Bilingual("All clusters", "全部集群"))) }
  package static var `cluster`: Self { Self(message: Message(generated: Bilingual("Cluster", "集群"))) }
  package static var `state`: Self { Self(message: Message(generated: Bilingual("State", "状态"))) }
  package static var `since`: Self { Self(message: Message(generated: Bilingual("Since", "开始时间"))) }
  package static var `problem`: Self { Self(message: Message(generated: Bilingual("Main problem", "主要问题"))) }
  package static var `needsAttention`: Self { Self(message: Message(generated: Bilingual("Needs attention", "需要处理"))) }
  package static var `logsMissing`: Self { Self(message: Message(generated: Bilingual("Logs missing", "日志不全"))) }
  package static var `healthy`: Self { Self(message: Message(generated: Bilingual("Healthy", "正常"))) }
  package static var `filterClusters`: Self { Self(message: Message(generated: Bilingual("Show only: cluster or problem", "只显示：集群名或问题"))) }
  package static var `affectedInstances`: Self { Self(message: Message(generated: Bilingual("Instances listed wrongly", "列表有误的实例"))) }
  package static func `services`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Services with wrong lists ({count})", "列表有误的服务（{count} 个）"), ["count": count.message])) }
  package static func `staleCount`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Stale (peak {count})", "残留（峰值 {count}）"), ["count": count.message])) }
  package static func `missingCount`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Missing (peak {count})", "缺失（峰值 {count}）"), ["count": count.message])) }
  package static func `capped`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more not shown.", "此处省略 {count} 项。"), ["count": count.message])) }
}

extension TimelineChart.BarStyle: MessageArgument {
  package var message: Message {
    switch self {
    case .`shown`: return Message(generated: Bilingual("listed", "已列出"))
    case .`wrong`: return Message(generated: Bilingual("still listed after offline or removal", "下线或注销后仍残留"))
    case .`missing`: return Message(generated: Bilingual("running, but not listed", "运行中却缺失"))
    case .`hidden`: return Message(generated: Bilingual("not listed", "未列出"))
    case .`unknown`: return Message(generated: Bilingual("not known", "未知"))
    case .`disturbed`: return Message(generated: Bilingual("node problem", "节点异常"))
    case .`stall`: return Message(generated: Bilingual("stall", "卡顿"))
    case .`collection`: return Message(generated: Bilingual("garbage collection", "垃圾回收"))
    case .`restart`: return Message(generated: Bilingual("started again", "重新启动"))
    }
  }
}

extension TimelineChart.MarkerSymbol: MessageArgument {
  package var message: Message {
    switch self {
    case .`takenAway`: return Message(generated: Bilingual("offline or removed", "下线或注销"))
    case .`broughtBack`: return Message(generated: Bilingual("put online again", "重新上线"))
    case .`failed`: return Message(generated: Bilingual("failed", "失败"))
    case .`failedCall`: return Message(generated: Bilingual("failed call", "调用失败"))
    case .`failedCallAfterDrop`: return Message(generated: Bilingual("failed call after the consumer's Nacos client dropped it", "消费者的 Nacos 客户端已摘除该实例后仍有调用失败"))
    }
  }
}
