# Messages of the process and its output files.
#
# `{name}` is an argument; `{name.en}` and `{name.zh}` are the sides of one that is in both languages itself.

# Messages that every command may print.
ConsoleWords:
  similarNames: {en: 'Similar names: {names.en}', zh: '相近的名称：{names.zh}'}
  at: {en: '{place}: {reason.en}', zh: '{place}：{reason.zh}'}
  error: {en: 'error: {message.en}', zh: '错误：{message.zh}'}
  wrote: {en: "wrote {name} ({size})\n", zh: "已写入 {name}（{size}）\n"}
  unreadable: {en: '''{path}'' cannot be read: {reason}', zh: '''{path}'' 无法读取：{reason}'}

# Why a file of -o cannot be written.
OutputWords:
  directory: {en: 'is a directory', zh: '是目录'}
  noFile: {en: 'exists and is not a file; choose another name', zh: '已存在，但不是文件：请换一个名称'}
  unreadable: {en: 'exists and cannot be read; choose another name', zh: '已存在，但无法读取：请换一个名称'}
  log: {en: 'contains {other.en}', zh: '是{other.zh}'}
  contains: {en: 'exists and is a Nacos log; choose another name', zh: '已存在，内容是 Nacos 日志：请换一个名称'}
  isNot: {en: 'is not {kind.en}', zh: '不是{kind.zh}'}
  occupied: {en: 'exists and {content.en}; choose another name, or add --force', zh: '已存在，内容{content.zh}：请换一个名称，或加上 --force'}
  unwritable: {en: 'cannot be written: {reason}', zh: '无法写入：{reason}'}
  notWritten: {en: '''{path}'' cannot be written: {reason.en}', zh: '''{path}'' 无法写入：{reason.zh}'}

# What a former result is called.
extension ToolOutputKind:
  report: {en: 'a report', zh: '报告'}
  reportData: {en: 'a JSON report', zh: 'JSON 格式的报告'}
  trace: {en: 'a trace', zh: 'trace 的结果'}
  status: {en: 'a result of status', zh: 'status 的结果'}
  sync: {en: 'a result of sync', zh: 'sync 的结果'}
  heartbeats: {en: 'a result of heartbeats', zh: 'heartbeats 的结果'}
  events: {en: 'a JSON export of events', zh: 'JSON 格式的事件'}
  eventTable: {en: 'a CSV export of events', zh: 'CSV 格式的事件'}
  eventDatabase: {en: 'a database of events', zh: '事件数据库'}
  explanation: {en: 'a result of explain', zh: 'explain 的结果'}
  review: {en: 'a result of verify, diff or fleet', zh: 'verify、diff 或 fleet 的结果'}
  archive: {en: 'empty', zh: '空的'}
  manifest: {en: 'the manifest of collected logs', zh: '所收集日志的清单'}
  pods: {en: 'the stored status of the pods', zh: '保存的 Pod 状态'}
  registry: {en: 'the stored answers of the nodes', zh: '保存的节点应答'}
  explanationData: explanation
  reviewData: review
