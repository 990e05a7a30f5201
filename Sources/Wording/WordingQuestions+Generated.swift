// Made by `make patterns` of texts/questions.yml. Do not edit.
// swift-format-ignore-file

import Primitives

package enum WordingQuestionHeading: String, CaseIterable, Sendable { case `sync`, `heartbeats`, `node`, `changes`, `median`, `percentile`, `slowest`, `never`, `delay`, `at`, `change`, `instance`, `lateOn`, `request`, `story` }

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
    case .`lateOn`: return Message(generated: Bilingual("Late on", "延迟节点"))
    case .`request`: return Message(generated: Bilingual("Request", "请求"))
    case .`story`: return Message(generated: Bilingual("What followed", "后续"))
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
  package static func `moreRows`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("and {count} more, which `--all` lists", "另有 {count} 次，`--all` 可列出"), ["count": count.message])) }
  package static var `allLists`: Self { Self(message: Message(generated: Bilingual("`--all` lists them.", "`--all` 可全部列出。"))) }
  package static func `inIncident`(number: any MessageArgument, what: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{what} (incident {number})", "{what}（故障 {number}）"), ["number": number.message, "what": what.message])) }
  package static func `incident`(number: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("see incident {number}", "见故障 {number}"), ["number": number.message])) }
}

package struct WordingFlag: MessageArgument, Hashable {
  package let message: Message
  package static func `late`(count: any CountedArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Sync was late for {count} {count|change|changes}, at worst by {time} on {node}; see `nacoscope sync`.", "{count} 次变更同步延迟，最慢的是 {node}，{time}；见 `nacoscope sync`。"), ["count": count.message, "node": node.message, "time": time.message])) }
  package static func `never`(count: any CountedArgument, never: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Sync was late for {count} changes, at worst by {time} on {node}, and {never} of them never arrived; see `nacoscope sync`.", "{count} 次变更同步延迟，最慢的是 {node}，{time}，其中 {never} 次始终未到达；见 `nacoscope sync`。"), ["count": count.message, "never": never.message, "node": node.message, "time": time.message])) }
  package static func `onlyNever`(count: any CountedArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Sync failed for {count} {count|change|changes}: {node} still lacked {count|it|one} after {time}; see `nacoscope sync`.", "{count} 次变更同步失败，最久的经过 {time}仍未到达 {node}；见 `nacoscope sync`。"), ["count": count.message, "node": node.message, "time": time.message])) }
  package static func `beats`(beats: any CountedArgument, instance: any MessageArgument, kind: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}; see `nacoscope heartbeats`.", "{instance} {kind}后发送了 {beats} 次心跳；见 `nacoscope heartbeats`。"), ["beats": beats.message, "instance": instance.message, "kind": kind.message])) }
  package static func `harmlessBeats`(beats: any CountedArgument, instance: any MessageArgument, kind: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}, without an effect; see `nacoscope heartbeats`.", "{instance} {kind}后发送了 {beats} 次心跳，没有影响；见 `nacoscope heartbeats`。"), ["beats": beats.message, "instance": instance.message, "kind": kind.message])) }
  package static func `beatsWhileListed`(beats: any CountedArgument, instance: any MessageArgument, kind: any MessageArgument, nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}, and stayed listed on {nodes}; see `nacoscope heartbeats`.", "{instance} {kind}后发送了 {beats} 次心跳，且仍留在 {nodes} 的列表中；见 `nacoscope heartbeats`。"), ["beats": beats.message, "instance": instance.message, "kind": kind.message, "nodes": nodes.message])) }
  package static func `stillBeats`(instance: any MessageArgument, kind: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{instance} still sends heartbeats after its {kind}; see `nacoscope heartbeats`.", "{instance} {kind}后仍在发送心跳；见 `nacoscope heartbeats`。"), ["instance": instance.message, "kind": kind.message])) }
  package static func `revived`(at: any MessageArgument, instance: any MessageArgument, kind: any MessageArgument, until: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The heartbeat at {at} undid the {kind} of {instance}, and more followed until {until}; see `nacoscope heartbeats`.", "{at} 的心跳撤销了 {instance} 的{kind}，心跳持续到 {until}；见 `nacoscope heartbeats`。"), ["at": at.message, "instance": instance.message, "kind": kind.message, "until": until.message])) }
  package static func `cameBack`(instance: any MessageArgument, kind: any MessageArgument, until: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{instance} came back after its {kind}, and sent heartbeats until {until}; see `nacoscope heartbeats`.", "{instance} {kind}后重新出现，心跳持续到 {until}；见 `nacoscope heartbeats`。"), ["instance": instance.message, "kind": kind.message, "until": until.message])) }
  package static func `manyBeats`(count: any CountedArgument, worst: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats followed {count} offlines or removals. Worst: {worst}", "{count} 次下线或注销后仍有心跳。最严重的：{worst}"), ["count": count.message, "worst": worst.message])) }
  package static func `lateRows`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Sync was late for {count} {count|change|changes} (see `nacoscope sync`){count||, at worst}:", "{count} 次变更同步延迟（见 `nacoscope sync`），最严重的在前："), ["count": count.message])) }
  package static func `beatRows`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats followed {count} {count|offline or removal|offlines or removals} in this time; see `nacoscope heartbeats`.", "此期间有 {count} 次下线或注销后仍有心跳；见 `nacoscope heartbeats`。"), ["count": count.message])) }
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
  package static func `usual`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("They usually take {time}.", "通常的延迟为 {time}。"), ["time": time.message])) }
  package static func `undecided`(changes: any MessageArgument, count: any CountedArgument, limit: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The logs are not precise enough: {count} of {changes} may have been over {limit} late.", "日志精度不足：{changes}中有 {count} 次的延迟可能超过 {limit}。"), ["changes": changes.message, "count": count.message, "limit": limit.message])) }
  package static func `nearThreshold`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {count|change is|changes are} too close to the threshold for the logs to decide.", "有 {count} 次变更的延迟与阈值过于接近，日志无法判定。"), ["count": count.message])) }
  package static var `singleServer`: Self { Self(message: Message(generated: Bilingual("A single server syncs with no other node. Only the time from an HTTP request to its own list can be measured, and the logs show no such pair in the selected time.", "单个服务端不与其他节点同步，只能测量从 HTTP 请求到其自身列表变化的时间，而所选时间内的日志中没有这样的记录。"))) }
  package static var `needs`: Self { Self(message: Message(generated: Bilingual("A delay needs a registration, offline, online or removal in the selected time, and the `naming-*.log` files of the nodes that it reached.", "测量延迟需要所选时间内有注册、下线、上线或注销，并且有各节点的 `naming-*.log`。"))) }
  package static func `unmeasuredNodes`(nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("No change could be measured on {nodes}. Check that the input has the `naming-*.log` files from there.", "{nodes} 上没有可测量的变更。请确认输入中有该处的 `naming-*.log`。"), ["nodes": nodes.message])) }
  package static func `unmeasured`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("For {count} {count|request|requests}, the logs of some node do not show when it was applied.", "有 {count} 个请求，部分节点的日志无法说明其生效时间。"), ["count": count.message])) }
  package static var `bounds`: Self { Self(message: Message(generated: Bilingual("≥ marks a lower bound: the logs do not show the exact time.", "≥ 表示下限：日志没有给出确切时间。"))) }
  package static func `clockDecides`(count: any CountedArgument, nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("For {count} {count|change|changes}, the clock of {nodes} decides whether {count|it was|they were} late: its offset is uncertain, or may have changed during these logs.", "有 {count} 次变更是否延迟取决于 {nodes} 的时钟：其偏差不确定，或可能在日志期间发生过变化。"), ["count": count.message, "nodes": nodes.message])) }
  package static func `never`(nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{nodes}, never arrived", "{nodes}，始终未到达"), ["nodes": nodes.message])) }
  package static func `stillMissing`(nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{nodes}, still missing", "{nodes}，仍未到达"), ["nodes": nodes.message])) }
  package static func `withTime`(nodes: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{nodes} ({time})", "{nodes}（{time}）"), ["nodes": nodes.message, "time": time.message])) }
  package static func `incident`(number: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Incident {number}", "故障 {number}"), ["number": number.message])) }
  package static var `noIncident`: Self { Self(message: Message(generated: Bilingual("Outside any incident", "不属于任何故障"))) }
  package static func `because`(cause: any MessageArgument, effect: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{cause}, so {effect}", "{cause}，因此{effect}"), ["cause": cause.message, "effect": effect.message])) }
  package static func `cameLate`(nodes: any MessageArgument, what: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{what} reached {nodes} late", "{what}延迟到达 {nodes}"), ["nodes": nodes.message, "what": what.message])) }
  package static func `didNotCome`(nodes: any MessageArgument, what: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{what} did not reach {nodes}", "{what}未能到达 {nodes}"), ["nodes": nodes.message, "what": what.message])) }
  package static func `mechanismOn`(nodes: any MessageArgument, what: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{what} on {nodes}", "在 {nodes} 上，{what}"), ["nodes": nodes.message, "what": what.message])) }
  package static func `moreIncidents`(changes: any CountedArgument, count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} more {count|incident has|incidents have} {changes} late {changes|change|changes}.", "另有 {count} 起故障，共 {changes} 次变更延迟。"), ["changes": changes.message, "count": count.message])) }
  package static func `lateLine`(at: any MessageArgument, change: any MessageArgument, instance: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The {change} of {instance} at {at} reached {node} after {time}", "{instance} 在 {at} 的{change}经过 {time}才到达 {node}"), ["at": at.message, "change": change.message, "instance": instance.message, "node": node.message, "time": time.message])) }
  package static func `neverLine`(at: any MessageArgument, change: any MessageArgument, instance: any MessageArgument, node: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The {change} of {instance} at {at} had not reached {node} after {time}", "{instance} 在 {at} 的{change}经过 {time}仍未到达 {node}"), ["at": at.message, "change": change.message, "instance": instance.message, "node": node.message, "time": time.message])) }
  package static func `chart`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Longest delay over time: █ is {time}", "各时段的最长延迟：█ 为 {time}"), ["time": time.message])) }
  package static var `chartNever`: Self { Self(message: Message(generated: Bilingual("× never arrived", "× 为未到达"))) }
}

package enum WordingChanges: String, CaseIterable, Sendable { case `registrations`, `offlines`, `onlines`, `removals`, `several` }

extension WordingChanges: MessageArgument {
  package var message: Message {
    switch self {
    case .`registrations`: return Message(generated: Bilingual("registrations", "注册"))
    case .`offlines`: return Message(generated: Bilingual("offlines", "下线"))
    case .`onlines`: return Message(generated: Bilingual("onlines", "上线"))
    case .`removals`: return Message(generated: Bilingual("removals", "注销"))
    case .`several`: return Message(generated: Bilingual("changes", "变更"))
    }
  }
}

package enum WordingDelayMechanism: String, CaseIterable, Sendable { case `oldConnection`, `oldStore`, `copyFailed` }

extension WordingDelayMechanism: MessageArgument {
  package var message: Message {
    switch self {
    case .`oldConnection`: return Message(generated: Bilingual("copies of old connections kept removed instances listed", "旧连接的副本使已注销的实例留在列表中"))
    case .`oldStore`: return Message(generated: Bilingual("the old store of 1.x mode lacked the changes", "1.x 模式的旧存储缺少这些变更"))
    case .`copyFailed`: return Message(generated: Bilingual("copies failed with an exception", "同步时抛出异常"))
    }
  }
}

extension HeartbeatsAfterOffline.Effect: MessageArgument {
  package var message: Message {
    switch self {
    case .`cameBack`: return Message(generated: Bilingual("Came back:", "重新出现："))
    case .`neverLeft`: return Message(generated: Bilingual("The request had no effect:", "请求没有生效："))
    case .`stayedListed`: return Message(generated: Bilingual("Stayed listed on some node:", "仍留在部分节点的列表中："))
    case .`stillRunning`: return Message(generated: Bilingual("Still running while offline:", "已下线但仍在运行："))
    case .`unknown`: return Message(generated: Bilingual("The logs do not show the effect:", "日志无法说明影响："))
    case .`stayedOffline`: return Message(generated: Bilingual("Without an effect, which is normal:", "没有影响（正常）："))
    }
  }
}

package struct WordingBeats: MessageArgument, Hashable {
  package let message: Message
  package static func `cameBack`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("The instance came back after {count} {count|offline or removal|offlines or removals}.", "{count} 次下线或注销之后，实例重新出现。"), ["count": count.message])) }
  package static func `keptListed`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("The instance stayed listed on some node after {count} {count|offline or removal|offlines or removals}.", "{count} 次下线或注销之后，实例仍留在某个节点的列表中。"), ["count": count.message])) }
  package static func `stillRun`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {count|client still runs|clients still run} while offline.", "{count} 个客户端已下线但仍在运行。"), ["count": count.message])) }
  package static func `backAfterStop`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Its client stopped, and it was listed again {time} after the request.", "其客户端已停止，但请求 {time}后它又出现在列表中。"), ["time": time.message])) }
  package static func `backFor`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("It was back for {time}.", "重新出现持续了 {time}。"), ["time": time.message])) }
  package static func `listedOnAndOff`(nodes: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("It stayed listed on {nodes} for {time}, on and off.", "在 {nodes} 的列表中断续残留了 {time}。"), ["nodes": nodes.message, "time": time.message])) }
  package static func `followed`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("Heartbeats followed {count} {count|offline or removal|offlines or removals}.", "{count} 次下线或注销之后仍有心跳。"), ["count": count.message])) }
  package static var `harmless`: Self { Self(message: Message(generated: Bilingual("They brought no instance back.", "没有实例因此重新出现。"))) }
  package static var `absent`: Self { Self(message: Message(generated: Bilingual("No heartbeat was found after an offline or removal.", "未发现下线或注销之后的心跳。"))) }
  package static var `incomplete`: Self { Self(message: Message(generated: Bilingual("The logs are incomplete.", "日志不完整。"))) }
  package static var `unseen`: Self { Self(message: Message(generated: Bilingual("Heartbeats cannot be seen in this input.", "无法从输入中看到心跳。"))) }
  package static func `connections`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("A gRPC connection stayed open after {count} {count|request|requests}.", "{count} 次请求之后 gRPC 连接仍保持。"), ["count": count.message])) }
  package static func `unidentified`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("The logs do not name the instance of {count} {count|request|requests}: the console does not log which one was clicked, nor does the access log have the body of a request.", "日志没有指明 {count} 个请求的实例：控制台不记录点击的是哪个实例，访问日志也不记录请求体。"), ["count": count.message])) }
  package static func `normalCount`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("After {count} {count|request|requests} the client ran on without an effect, which is normal.", "有 {count} 次请求之后客户端继续运行，但没有影响，这是正常现象。"), ["count": count.message])) }
  package static func `unknownCount`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("The logs do not show the effect of {count} {count|request|requests}.", "有 {count} 次请求的影响无法从日志得知。"), ["count": count.message])) }
  package static func `backByBeat`(at: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("The heartbeat at {at} brought it back.", "{at} 的心跳使它重新出现。"), ["at": at.message])) }
  package static func `back`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("It was listed again after {time}.", "{time}后重新出现在列表中。"), ["time": time.message])) }
  package static var `neverLeft`: Self { Self(message: Message(generated: Bilingual("No node applied it.", "没有节点执行该请求。"))) }
  package static func `notAppliedOn`(nodes: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("It did not take effect on {nodes}.", "在 {nodes} 上没有生效。"), ["nodes": nodes.message])) }
  package static func `stayedListed`(nodes: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("It stayed listed on {nodes} for {time}.", "在 {nodes} 的列表中残留了 {time}。"), ["nodes": nodes.message, "time": time.message])) }
  package static func `stillListed`(nodes: any MessageArgument, time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("It is still listed on {nodes} after {time}.", "{time}后仍在 {nodes} 的列表中。"), ["nodes": nodes.message, "time": time.message])) }
  package static var `stayedOffline`: Self { Self(message: Message(generated: Bilingual("It stayed offline.", "保持下线。"))) }
  package static var `stayedRemoved`: Self { Self(message: Message(generated: Bilingual("It stayed removed.", "保持注销。"))) }
  package static func `beatsUntil`(count: any CountedArgument, last: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {count|heartbeat|heartbeats} until {last}", "{count} 次心跳，持续到 {last}"), ["count": count.message, "last": last.message])) }
  package static func `beatsSoFar`(count: any CountedArgument, last: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {count|heartbeat|heartbeats} so far, the last at {last}", "已有 {count} 次心跳，最近一次在 {last}"), ["count": count.message, "last": last.message])) }
  package static func `sender`(address: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("from {address}", "来自 {address}"), ["address": address.message])) }
  package static func `refused`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} of them refused", "其中 {count} 次被拒绝"), ["count": count.message])) }
  package static func `stillOpen`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Its gRPC connection is still open after {time}.", "其 gRPC 连接已保持 {time}，仍未断开。"), ["time": time.message])) }
  package static func `stayedOpen`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Its gRPC connection stayed open for {time}.", "其 gRPC 连接保持了 {time}。"), ["time": time.message])) }
  package static var `probablyRuns`: Self { Self(message: Message(generated: Bilingual("No disconnect was logged, so it probably still runs.", "没有断开连接的记录，因此很可能仍在运行。"))) }
  package static func `probablyRan`(time: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("No disconnect was logged in the {time} until the next request.", "到下一个请求为止的 {time}内没有断开连接的记录。"), ["time": time.message])) }
  package static var `silent`: Self { Self(message: Message(generated: Bilingual("The logs show no heartbeat and no open connection after it.", "日志中没有此后的心跳或连接。"))) }
  package static var `noCandidate`: Self { Self(message: Message(generated: Bilingual("The logs do not name the instance.", "日志没有指明实例。"))) }
  package static var `onlyService`: Self { Self(message: Message(generated: Bilingual("The logs name only the service.", "日志只指明了服务。"))) }
  package static func `keptBeating`(names: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Candidates that kept beating: {names}.", "继续发送心跳的候选实例：{names}。"), ["names": names.message])) }
  package static func `stayedConnected`(names: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Candidates that stayed connected: {names}.", "保持连接的候选实例：{names}。"), ["names": names.message])) }
  package static func `wentSilent`(names: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Candidates without a sign of life: {names}.", "没有存活迹象的候选实例：{names}。"), ["names": names.message])) }
  package static func `sentBy`(address: any MessageArgument, via: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("Asked by {address} ({via}).", "请求方：{address}（{via}）。"), ["address": address.message, "via": via.message])) }
}
