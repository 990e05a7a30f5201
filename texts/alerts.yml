# Sentences of messages to chats, and of troubles with them; in the form of reports.yml.

WordingAlert:
  severityCount: {en: '{count} {severity}', zh: '{severity} {count} 项'}
  healedCount: {en: '{count} healed', zh: '恢复 {count} 项'}
  takenBackCount: {en: '{count} taken back', zh: '撤回 {count} 项'}
  example: {en: '{change} {time}: {title}', zh: '{change} {time}：{title}'}
  over: {en: '{change} (over)', zh: '{change}（已恢复）'}
  alike: {en: ' (and {count} similar)', zh: '（另有 {count} 个同类）'}
  rest: {en: 'and {count} more', zh: '另有 {count} 项'}
  leftOut: {en: '{count} earlier {count|change|changes} could not be delivered.', zh: '此前有 {count} 项变化未能送达。'}
  advice: {en: '→ {advice}', zh: '→ {advice}'}
  notDelivered:
    en: '--alert {name}: {reason}; nacoscope keeps the changes and tries again'
    zh: '--alert {name}：{reason}；将重试，变化暂存'
  refused:
    en: '--alert {name}: {reason}; {count} {count|change was|changes were} dropped'
    zh: '--alert {name}：{reason}；已丢弃 {count} 项变化'
  droppedAtEnd:
    en: '--alert {name}: {count} {count|change was|changes were} not delivered before the end (--state keeps them)'
    zh: '--alert {name}：结束前有 {count} 项变化未送达（使用 --state 可保留）'
  noHost: {en: 'the host was not found', zh: '找不到该主机'}
  noConnection: {en: 'cannot connect', zh: '无法连接'}
  noAnswer: {en: 'no answer in time', zh: '响应超时'}
  noCertificate: {en: 'the TLS connection is not trusted', zh: 'TLS 连接不可信'}
  noStart: {en: 'the program cannot be started', zh: '无法启动程序'}
  curlFailed: {en: 'curl exited with {code}', zh: 'curl 退出码 {code}'}
  redirect:
    en: 'it answers with a redirect ({code}), which nacoscope does not follow: give the target address'
    zh: '返回重定向（{code}），不会跟随：请直接填写目标地址'
  status: {en: 'HTTP status {code}', zh: 'HTTP 状态码 {code}'}
  code: {en: 'refused with code {code}', zh: '被拒绝，错误码 {code}'}
  tooFast: {en: 'too many messages ({code})', zh: '消息过于频繁（{code}）'}
  signature:
    en: 'refused with code {code}: the secret or keyword is wrong, or this IP is not allowed'
    zh: '被拒绝，错误码 {code}：密钥或关键词不符，或本机 IP 不在白名单'
  keyword:
    en: 'refused with code {code}: the robot''s keyword is missing, see ''keyword'''
    zh: '被拒绝，错误码 {code}：缺少机器人关键词，请设置 keyword'
  address: {en: 'HTTP status {code}: the address is wrong or no longer valid', zh: 'HTTP 状态码 {code}：地址错误或已失效'}
  exit: {en: 'the command exited with {code}', zh: '命令退出码 {code}'}
