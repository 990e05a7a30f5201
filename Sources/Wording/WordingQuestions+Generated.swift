// Made by `make patterns` of texts/questions.yml. Do not edit.
// swift-format-ignore-file

import Primitives

package enum WordingQuestionHeading: String, CaseIterable, Sendable { case `sync`, `heartbeats`, `node`, `changes`, `median`, `percentile`, `slowest`, `never`, `delay`, `at`, `change`, `instance`, `from`, `lateOn`, `why`, `request`, `by`, `beats`, `period`, `sender`, `effect`, `openFor`, `connection` }

extension WordingQuestionHeading: MessageArgument {
  package var message: Message {
    switch self {
    case .`sync`: return Message(generated: Bilingual("Sync delays", "同步延迟"))
    case .`heartbeats`: return Message(generated: Bilingual("Heartbeats after an offline", "下线后的心跳"))
    case .`node`: return Message(generated: Bilingual("Node", "节点"))
    case .`changes`: return Message(generated: Bilingual("Changes", "变更数"))
    case .`median`: return Message(generated: Bilingual("Median", "中位数"))
    case .`percentile`: return Message(generated: Bilingual("99 %", "99 %"))
    case .`slowest`: return Message(generated: Bilingual("Slowest", "最慢"))
    case .`never`: return Message(generated: Bilingual("Never", "未到达"))
    case .`delay`: return Message(generated: Bilingual("Delay", "延迟"))
    case .`at`: return Message(generated: Bilingual("At", "时间"))
    case .`change`: return Message(generated: Bilingual("Change", "变更"))
    case .`instance`: return Message(generated: Bilingual("Instance", "实例"))
    case .`from`: return Message(generated: Bilingual("From", "来源"))
    case .`lateOn`: return Message(generated: Bilingual("Late on", "延迟节点"))
    case .`why`: return Message(generated: Bilingual("Why", "原因"))
    case .`request`: return Message(generated: Bilingual("Request", "请求"))
    case .`by`: return Message(generated: Bilingual("Asked by", "请求方"))
    case .`beats`: return Message(generated: Bilingual("Beats", "心跳数"))
    case .`period`: return Message(generated: Bilingual("First – last", "首次 – 末次"))
    case .`sender`: return Message(generated: Bilingual("Beats from", "心跳来源"))
    case .`effect`: return Message(generated: Bilingual("Effect", "影响"))
    case .`openFor`: return Message(generated: Bilingual("Open for", "保持时长"))
    case .`connection`: return Message(generated: Bilingual("Connection", "连接"))
    }
  }
}

extension Change.Kind: MessageArgument {
  package var message: Message {
    switch self {
    case .`registration`: return Message(generated: Bilingual("registration", "注册"))
    case .`offline`: return Message(generated: Bilingual("offline", "下线"))
    case .`online`: return Message(generated: Bilingual("online", "上线"))
    case .`removal`: return Message(generated: Bilingual("removal", "注销"))
    }
  }
}

package struct WordingQuestion: MessageArgument, Hashable {
  package let message: Message
  package static var `noServerLog`: Self { Self(message: Message(generated: Bilingual("The input has no log of a Nacos server. Give the log directory of each node.", "输入中没有 Nacos 服务端日志。请给出各节点的日志目录。"))) }
  package static var `accessLogSetting`: Self { Self(message: Message(generated: Bilingual("Nacos writes its access log only with `server.tomcat.accesslog.enabled=true`.", "只有设置了 `server.tomcat.accesslog.enabled=true`，Nacos 才会写访问日志。"))) }
  package static var `truncated`: Self { Self(message: Message(generated: Bilingual("The logs have more changes than one run keeps. Select a shorter time with `--since` and `--until`.", "日志中的变更超出了单次运行保留的数量。请用 `--since` 和 `--until` 缩小时间范围。"))) }
  package static func `moreRows`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more {count|row|rows}; `--all` lists them.", "另有 {count} 行；`--all` 可全部列出。"), ["count": count.message])) }
  package static func `inIncident`(number: any MessageArgument, what: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{what} (incident {number})", "{what}（故障 {number}）"), ["number": number.message, "what": what.message])) }
  package static func `incident`(number: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("see incident {number}", "见故障 {number}"), ["number": number.message])) }
}

package struct WordingFlag: MessageArgument, Hashable {
  package let message: Message
  package static func `late`(count: any CountedArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Sync was late for {count} {count|change|changes}, at worst by {time} on {node}; see `nacoscope sync`.", "{count} 次变更同步延迟，最慢的是 {node}，{time}；见 `nacoscope sync`。"), ["count": count.message, "node": node.message, "time": time.message])) }
  package static func `never`(count: any CountedArgument, never: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Sync was late for {count} changes, at worst by {time} on {node}, and {never} of them never arrived; see `nacoscope sync`.", "{count} 次变更同步延迟，最慢的是 {node}，{time}，其中 {never} 次始终未到达；见 `nacoscope sync`。"), ["count": count.message, "never": never.message, "node": node.message, "time": time.message])) }
  package static func `onlyNever`(count: any CountedArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Sync failed for {count} {count|change|changes}: {node} still lacked {count|it|one} after {time}; see `nacoscope sync`.", "{count} 次变更同步失败，最久的经过 {time}仍未到达 {node}；见 `nacoscope sync`。"), ["count": count.message, "node": node.message, "time": time.message])) }
  package static func `beats`(beats: any CountedArgument, effect: any MessageArgument, instance: any MessageArgument, kind: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}: {effect}; see `nacoscope heartbeats`.", "{instance} {kind}后发送了 {beats} 次心跳：{effect}；见 `nacoscope heartbeats`。"), ["beats": beats.message, "effect": effect.message, "instance": instance.message, "kind": kind.message])) }
  package static func `manyBeats`(count: any CountedArgument, worst: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats followed {count} offlines or removals. Worst: {worst}", "{count} 次下线或注销后仍有心跳。最严重的：{worst}"), ["count": count.message, "worst": worst.message])) }
  package static func `lateRows`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Sync was late in {count} {count|case|cases} (see `nacoscope sync`){count||, at worst}:", "同步延迟 {count} 次（见 `nacoscope sync`），最严重的在前："), ["count": count.message])) }
  package static func `beatRows`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats followed {count} {count|offline or removal|offlines or removals} (see `nacoscope heartbeats`){count||, at worst}:", "{count} 次下线或注销后仍有心跳（见 `nacoscope heartbeats`），最严重的在前："), ["count": count.message])) }
  package static func `moreLate`(count: any CountedArgument, longest: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more late {count|change|changes} since {time}; the longest delay was {longest}", "{time} 以来另有 {count} 次变更延迟，最长 {longest}"), ["count": count.message, "longest": longest.message, "time": time.message])) }
  package static var `findings`: Self { Self(message: Message(generated: Bilingual("Findings of the selected rules", "所选规则的发现"))) }
}

package struct WordingDelay: MessageArgument, Hashable {
  package let message: Message
  package static func `late`(changes: any MessageArgument, count: any CountedArgument, limit: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{count} of {changes} reached a node over {limit} late.", "{changes}中有 {count} 次到达某个节点的延迟超过 {limit}。"), ["changes": changes.message, "count": count.message, "limit": limit.message])) }
  package static func `lateOrNever`(changes: any MessageArgument, count: any CountedArgument, limit: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{count} of {changes} reached a node over {limit} late, or never.", "{changes}中有 {count} 次到达某个节点的延迟超过 {limit}，或始终未到达。"), ["changes": changes.message, "count": count.message, "limit": limit.message])) }
  package static func `onlyNever`(changes: any MessageArgument, count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} of {changes} never reached some node.", "{changes}中有 {count} 次始终未到达某个节点。"), ["changes": changes.message, "count": count.message])) }
  package static func `noneLate`(changes: any MessageArgument, limit: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Of {changes} measured, none was over {limit} late.", "测量了 {changes}，延迟均未超过 {limit}。"), ["changes": changes.message, "limit": limit.message])) }
  package static func `noneLateInPart`(changes: any MessageArgument, limit: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The logs are incomplete. Of {changes} measured, none was over {limit} late.", "日志不完整。已测量的 {changes}中，延迟均未超过 {limit}。"), ["changes": changes.message, "limit": limit.message])) }
  package static var `nothingMeasured`: Self { Self(message: Message(generated: Bilingual("No delay could be measured.", "没有可测量的延迟。"))) }
  package static func `changes`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {count|change|changes}", "{count} 次变更"), ["count": count.message])) }
  package static func `usual`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The usual delay is {time}.", "通常的延迟为 {time}。"), ["time": time.message])) }
  package static var `needs`: Self { Self(message: Message(generated: Bilingual("A delay needs a registration, offline, online or removal in the selected time, and the `naming-*.log` files of the nodes that it reached.", "测量延迟需要所选时间内有注册、下线、上线或注销，并且有各节点的 `naming-*.log`。"))) }
  package static func `unmeasuredNodes`(nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("No change could be measured on {nodes}. Check that the input has the `naming-*.log` files from there.", "{nodes} 上没有可测量的变更。请确认输入中有该处的 `naming-*.log`。"), ["nodes": nodes.message])) }
  package static func `unmeasured`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("For {count} {count|request|requests}, the logs of some node do not show when it was applied.", "有 {count} 个请求，部分节点的日志无法说明其生效时间。"), ["count": count.message])) }
  package static var `bounds`: Self { Self(message: Message(generated: Bilingual("≥ marks a lower bound: the logs do not show the exact time.", "≥ 表示下限：日志没有给出确切时间。"))) }
  package static var `never`: Self { Self(message: Message(generated: Bilingual("never", "未到达"))) }
  package static func `forwarded`(asked: any MessageArgument, node: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{asked} via {node}", "{asked} 经 {node}"), ["asked": asked.message, "node": node.message])) }
  package static func `lacked`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("still missing after {time}", "{time}后仍未到达"), ["time": time.message])) }
  package static func `lateLine`(at: any MessageArgument, change: any MessageArgument, instance: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The {change} of {instance} at {at} reached {node} after {time}", "{instance} 在 {at} 的{change}经过 {time}才到达 {node}"), ["at": at.message, "change": change.message, "instance": instance.message, "node": node.message, "time": time.message])) }
  package static func `neverLine`(at: any MessageArgument, change: any MessageArgument, instance: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The {change} of {instance} at {at} had not reached {node} after {time}", "{instance} 在 {at} 的{change}经过 {time}仍未到达 {node}"), ["at": at.message, "change": change.message, "instance": instance.message, "node": node.message, "time": time.message])) }
  package static func `chart`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Longest delay over time: █ is {time}", "各时段的最长延迟：█ 为 {time}"), ["time": time.message])) }
  package static var `chartNever`: Self { Self(message: Message(generated: Bilingual("× never arrived", "× 为未到达"))) }
}

package struct WordingBeats: MessageArgument, Hashable {
  package let message: Message
  package static func `cameBack`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("The instance came back after {count} {count|offline or removal|offlines or removals} that heartbeats followed.", "{count} 次下线或注销之后仍有心跳，且实例重新出现。"), ["count": count.message])) }
  package static func `followed`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats followed {count} {count|offline or removal|offlines or removals}.", "{count} 次下线或注销之后仍有心跳。"), ["count": count.message])) }
  package static func `followedToo`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats also followed {count} {count|other|others}.", "另有 {count} 次之后也有心跳。"), ["count": count.message])) }
  package static var `harmless`: Self { Self(message: Message(generated: Bilingual("They brought no instance back.", "没有实例因此重新出现。"))) }
  package static var `absent`: Self { Self(message: Message(generated: Bilingual("No heartbeat was found after an offline or removal.", "未发现下线或注销之后的心跳。"))) }
  package static var `noRequest`: Self { Self(message: Message(generated: Bilingual("The logs show no offline or removal.", "日志中没有下线或注销。"))) }
  package static var `incomplete`: Self { Self(message: Message(generated: Bilingual("The logs are incomplete.", "日志不完整。"))) }
  package static var `unseen`: Self { Self(message: Message(generated: Bilingual("Heartbeats cannot be seen in this input.", "无法从输入中看到心跳。"))) }
  package static func `connections`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("A gRPC connection stayed open after {count} {count|request|requests}.", "{count} 次请求之后 gRPC 连接仍保持。"), ["count": count.message])) }
  package static var `grpc`: Self { Self(message: Message(generated: Bilingual("A gRPC client sends no heartbeats. Its connection stays open, which is normal:", "gRPC 客户端不发送心跳，其连接会继续保持，这是正常现象："))) }
  package static func `unidentified`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats after {count} {count|request|requests} cannot be counted: the console does not log which instance was clicked, nor does the access log have the body of a request.", "无法统计 {count} 个请求之后的心跳：控制台不记录点击的是哪个实例，访问日志也不记录请求体。"), ["count": count.message])) }
  package static func `backAfter`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("came back after {time}", "{time}后重新出现"), ["time": time.message])) }
  package static var `stillArriving`: Self { Self(message: Message(generated: Bilingual("they still arrive", "心跳仍在继续"))) }
  package static var `stayedOffline`: Self { Self(message: Message(generated: Bilingual("stayed offline (normal)", "保持下线（正常）"))) }
  package static var `stayedRemoved`: Self { Self(message: Message(generated: Bilingual("stayed removed", "保持注销"))) }
  package static var `neverLeft`: Self { Self(message: Message(generated: Bilingual("the request had no effect", "请求没有生效"))) }
  package static var `unknownEffect`: Self { Self(message: Message(generated: Bilingual("not in the logs", "日志无法说明"))) }
  package static func `stillOpen`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{time} so far", "{time}，仍未断开"), ["time": time.message])) }
  package static func `sentBy`(address: any MessageArgument, via: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{address} ({via})", "{address}（{via}）"), ["address": address.message, "via": via.message])) }
}
