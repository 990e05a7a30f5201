// Made by `make patterns` of texts/alerts.yml. Do not edit.
// swift-format-ignore-file

package import Outputs
import Primitives

package struct WordingAlert: MessageArgument, Hashable {
  package let message: Message
  package static func `severityCount`(count: any CountedArgument, severity: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{count} {severity}", "{severity} {count} 项"), ["count": count.message, "severity": severity.message])) }
  package static func `healedCount`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} healed", "恢复 {count} 项"), ["count": count.message])) }
  package static func `takenBackCount`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} taken back", "撤回 {count} 项"), ["count": count.message])) }
  package static func `example`(change: any MessageArgument, time: any MessageArgument, title: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{change} {time}: {title}", "{change} {time}：{title}"), ["change": change.message, "time": time.message, "title": title.message])) }
  package static func `over`(change: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("{change} (over)", "{change}（已恢复）"), ["change": change.message])) }
  package static func `alike`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual(" (and {count} similar)", "（另有 {count} 个同类）"), ["count": count.message])) }
  package static func `rest`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("and {count} more", "另有 {count} 项"), ["count": count.message])) }
  package static func `leftOut`(count: any CountedArgument) -> Self { Self(message: Message(generated: Bilingual("{count} earlier {count|change|changes} could not be delivered.", "此前有 {count} 项变化未能送达。"), ["count": count.message])) }
  package static func `advice`(advice: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("→ {advice}", "→ {advice}"), ["advice": advice.message])) }
  package static func `notDelivered`(name: any MessageArgument, reason: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("--alert {name}: {reason}; nacoscope keeps the changes and tries again", "--alert {name}：{reason}；将重试，变化暂存"), ["name": name.message, "reason": reason.message])) }
  package static func `refused`(count: any CountedArgument, name: any MessageArgument, reason: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("--alert {name}: {reason}; {count} {count|change was|changes were} dropped", "--alert {name}：{reason}；已丢弃 {count} 项变化"), ["count": count.message, "name": name.message, "reason": reason.message])) }
  package static func `droppedAtEnd`(count: any CountedArgument, name: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("--alert {name}: {count} {count|change was|changes were} not delivered before the end (--state keeps them)", "--alert {name}：结束前有 {count} 项变化未送达（使用 --state 可保留）"), ["count": count.message, "name": name.message])) }
  package static var `noHost`: Self { Self(message: Message(generated: Bilingual("the host was not found", "找不到该主机"))) }
  package static var `noConnection`: Self { Self(message: Message(generated: Bilingual("cannot connect", "无法连接"))) }
  package static var `noAnswer`: Self { Self(message: Message(generated: Bilingual("no answer in time", "响应超时"))) }
  package static var `noCertificate`: Self { Self(message: Message(generated: Bilingual("the TLS connection is not trusted", "TLS 连接不可信"))) }
  package static var `noStart`: Self { Self(message: Message(generated: Bilingual("the program cannot be started", "无法启动程序"))) }
  package static func `curlFailed`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("curl exited with {code}", "curl 退出码 {code}"), ["code": code.message])) }
  package static func `redirect`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("it answers with a redirect ({code}), which nacoscope does not follow: give the target address", "返回重定向（{code}），不会跟随：请直接填写目标地址"), ["code": code.message])) }
  package static func `status`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("HTTP status {code}", "HTTP 状态码 {code}"), ["code": code.message])) }
  package static func `code`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("refused with code {code}", "被拒绝，错误码 {code}"), ["code": code.message])) }
  package static func `tooFast`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("too many messages ({code})", "消息过于频繁（{code}）"), ["code": code.message])) }
  package static func `signature`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("refused with code {code}: the secret or keyword is wrong, or this IP is not allowed", "被拒绝，错误码 {code}：密钥或关键词不符，或本机 IP 不在白名单"), ["code": code.message])) }
  package static func `keyword`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("refused with code {code}: the robot's keyword is missing, see 'keyword'", "被拒绝，错误码 {code}：缺少机器人关键词，请设置 keyword"), ["code": code.message])) }
  package static func `address`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("HTTP status {code}: the address is wrong or no longer valid", "HTTP 状态码 {code}：地址错误或已失效"), ["code": code.message])) }
  package static func `exit`(code: any MessageArgument) -> Self { Self(message: Message(generated: Bilingual("the command exited with {code}", "命令退出码 {code}"), ["code": code.message])) }
}
