# The labels of charts and of the HTML page, which the writers add themselves.

# What else stands beside the picture.
WordingPicture:
  atAsked: {en: 'marked on the node that got the request', zh: '标在接收请求的节点上'}
  filter: {en: 'Show only: ip, port or service', zh: '只显示：ip、端口或服务名'}
  noMatch: {en: 'Nothing on this page matches.', zh: '本页没有匹配的内容。'}
  inWords: {en: 'As text', zh: '文字说明'}
  kept: {en: 'Written {time}. This page reloads while nacoscope follows the logs.', zh: '写入时间：{time}；nacoscope 跟踪日志期间，本页会自动刷新。'}
  notDrawn: {en: '{count} more {count|instance is|instances are} not shown; use `nacoscope trace` to see any of them.', zh: '另有 {count} 个实例未画出；可用 `nacoscope trace` 查看其中任意一个。'}
  tracksNotDrawn: {en: '({count} {count|row|rows} omitted)', zh: '（省略 {count} 行）'}
  nodesNotDrawn: {en: '{count} more {count|node|nodes} with problems {count|is|are} not shown.', zh: '另有 {count} 个异常节点未画出。'}
  otherServices: {en: '{count} more services', zh: '其余 {count} 个服务'}
  nodes: {en: 'Nodes', zh: '节点'}

# What only a page says.
WordingPage:
  toDo: {en: 'Left to do', zh: '待处理'}
  toCheck: {en: 'To check', zh: '待确认'}
  happened: {en: 'What happened', zh: '事件经过'}
  about: {en: 'About this report', zh: '关于本报告'}
  contents: {en: 'Contents', zh: '目录'}
  copy: {en: 'Copy', zh: '复制'}
  copied: {en: 'Copied', zh: '已复制'}
  more: {en: '{count} more', zh: '其余 {count} 项'}
  moreInstances: {en: '{count} more {count|instance|instances}', zh: '其余 {count} 个实例'}
  logLines: {en: '{count} log {count|line|lines}', zh: '{count} 行日志'}
  activity: {en: 'Incidents and changes over time', zh: '故障与变更的时间分布'}
  incident: {en: 'Incident', zh: '故障'}
  incidents: {en: 'Incidents', zh: '故障'}
  changes: {en: 'Changes', zh: '变更'}
  failedCalls: {en: 'Failed calls', zh: '调用失败'}
  noConsumerLogs: {en: 'Failed calls: no consumer log', zh: '调用失败：没有消费者日志'}
  duration: {en: 'Duration of {count} {count|incident|incidents}', zh: '{count} 起故障的时长'}
  durationSoFar: {en: '{count} {count|incident|incidents}, not over', zh: '{count} 起故障，尚未结束'}
  affectedServices: {en: 'Services affected', zh: '受影响的服务'}
  affectedNodes: {en: 'Nodes affected, of {all}', zh: '受影响的节点，共 {all} 个'}
  instances: {en: 'Instances that went offline or were removed', zh: '被下线或摘除的实例'}
  instance: {en: 'Instance', zh: '实例'}
  service: {en: 'Service', zh: '服务'}
  atEnd: {en: 'State at the end', zh: '最终状态'}
  lastChange: {en: 'Last change', zh: '最后变化'}
  lastRequest: {en: 'Last request', zh: '最后一次请求'}
  by: {en: 'Sent by', zh: '请求来源'}
  stillOnline: {en: 'still online', zh: '仍在线'}
  allNodes: {en: 'all nodes', zh: '所有节点'}
  clusters: {en: 'All clusters', zh: '全部集群'}
  cluster: {en: 'Cluster', zh: '集群'}
  state: {en: 'State', zh: '状态'}
  since: {en: 'Since', zh: '开始时间'}
  problem: {en: 'Main problem', zh: '主要问题'}
  needsAttention: {en: 'Needs attention', zh: '需要处理'}
  logsMissing: {en: 'Logs missing', zh: '日志不全'}
  healthy: {en: 'Healthy', zh: '正常'}
  filterClusters: {en: 'Show only: cluster or problem', zh: '只显示：集群名或问题'}
  affectedInstances: {en: 'Instances listed wrongly', zh: '列表有误的实例'}
  services: {en: 'Services with wrong lists ({count})', zh: '列表有误的服务（{count} 个）'}
  staleCount: {en: 'Stale (peak {count})', zh: '残留（峰值 {count}）'}
  missingCount: {en: 'Missing (peak {count})', zh: '缺失（峰值 {count}）'}
  capped: {en: '{count} more not shown.', zh: '此处省略 {count} 项。'}

# What a node listed, in the picture.
TimelineChart.BarStyle:
  shown: {en: 'listed', zh: '已列出'}
  wrong: {en: 'still listed after offline or removal', zh: '下线或注销后仍残留'}
  missing: {en: 'running, but not listed', zh: '运行中却缺失'}
  hidden: {en: 'not listed', zh: '未列出'}
  unknown: {en: 'not known', zh: '未知'}
  disturbed: {en: 'node problem', zh: '节点异常'}
  stall: {en: 'stall', zh: '卡顿'}
  collection: {en: 'garbage collection', zh: '垃圾回收'}
  restart: {en: 'started again', zh: '重新启动'}

# What somebody did, in the picture.
TimelineChart.MarkerSymbol:
  takenAway: {en: 'offline or removed', zh: '下线或注销'}
  broughtBack: {en: 'put online again', zh: '重新上线'}
  failed: {en: 'failed', zh: '失败'}
  failedCall: {en: 'failed call', zh: '调用失败'}
  failedCallAfterDrop: {en: 'failed call after the consumer''s Nacos client dropped it', zh: '消费者的 Nacos 客户端已摘除该实例后仍有调用失败'}
