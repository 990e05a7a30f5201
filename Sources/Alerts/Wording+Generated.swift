// Made by `make patterns` of patterns/words/alerts.yml. Do not edit.
// swift-format-ignore-file

package import Reports

package enum WordingAlert: String, CaseIterable, LocalizedMessage {
  case `severityCount`, `healedCount`, `takenBackCount`, `example`, `alike`, `rest`, `leftOut`, `summary`, `advice`, `notDelivered`, `refused`, `droppedAtEnd`, `noHost`, `noConnection`, `noAnswer`, `noCertificate`, `noStart`, `curlFailed`, `redirect`, `status`, `code`, `tooFast`, `signature`, `keyword`, `address`, `exit`

  package var text: Report.Text {
    switch self {
    case .`severityCount`: return Report.Text(("{count} {severity}", "{severity} {count} 项"))
    case .`healedCount`: return Report.Text(("{count} healed", "恢复 {count} 项"))
    case .`takenBackCount`: return Report.Text(("{count} taken back", "撤回 {count} 项"))
    case .`example`: return Report.Text(("{change} {time}: {title}", "{change} {time}：{title}"))
    case .`alike`: return Report.Text((" (and {count} similar)", "（另有 {count} 个同类）"))
    case .`rest`: return Report.Text(("and {count} more", "另有 {count} 项"))
    case .`leftOut`: return Report.Text(("{count} earlier {count|change|changes} could not be delivered.", "此前有 {count} 项变化未能送达。"))
    case .`summary`: return Report.Text(("Summary: {summary}", "摘要：{summary}"))
    case .`advice`: return Report.Text(("→ {advice}", "→ {advice}"))
    case .`notDelivered`: return Report.Text(("--alert {name}: {reason}; nacoscope keeps the changes and tries again", "--alert {name}：{reason}；将重试，变化暂存"))
    case .`refused`: return Report.Text(("--alert {name}: {reason}; {count} {count|change was|changes were} dropped", "--alert {name}：{reason}；已丢弃 {count} 项变化"))
    case .`droppedAtEnd`: return Report.Text(("--alert {name}: {count} {count|change was|changes were} not delivered before the end (--state keeps them)", "--alert {name}：结束前有 {count} 项变化未送达（使用 --state 可保留）"))
    case .`noHost`: return Report.Text(("the host was not found", "找不到该主机"))
    case .`noConnection`: return Report.Text(("cannot connect", "无法连接"))
    case .`noAnswer`: return Report.Text(("no answer in time", "响应超时"))
    case .`noCertificate`: return Report.Text(("the TLS connection is not trusted", "TLS 连接不可信"))
    case .`noStart`: return Report.Text(("the program cannot be started", "无法启动程序"))
    case .`curlFailed`: return Report.Text(("curl exited with {code}", "curl 退出码 {code}"))
    case .`redirect`: return Report.Text(("it answers with a redirect ({code}), which nacoscope does not follow: give the target address", "返回重定向（{code}），不会跟随：请直接填写目标地址"))
    case .`status`: return Report.Text(("HTTP status {code}", "HTTP 状态码 {code}"))
    case .`code`: return Report.Text(("refused with code {code}", "被拒绝，错误码 {code}"))
    case .`tooFast`: return Report.Text(("too many messages ({code})", "消息过于频繁（{code}）"))
    case .`signature`: return Report.Text(("refused with code {code}: the secret or keyword is wrong, or this IP is not allowed", "被拒绝，错误码 {code}：密钥或关键词不符，或本机 IP 不在白名单"))
    case .`keyword`: return Report.Text(("refused with code {code}: the robot's keyword is missing, see 'keyword'", "被拒绝，错误码 {code}：缺少机器人关键词，请设置 keyword"))
    case .`address`: return Report.Text(("HTTP status {code}: the address is wrong or no longer valid", "HTTP 状态码 {code}：地址错误或已失效"))
    case .`exit`: return Report.Text(("the command exited with {code}", "命令退出码 {code}"))
    }
  }
}
