# Texts for `sync` and `heartbeats`. ToolOutputKind recognises the outputs by their titles.

# Titles, and the headings of columns.
WordingQuestionHeading:
  sync: {en: 'Sync delays', zh: '同步延迟'}
  heartbeats: {en: 'Heartbeats after an offline', zh: '下线后的心跳'}
  node: {en: 'Node', zh: '节点'}
  changes: {en: 'Changes', zh: '变更数'}
  median: {en: 'Median', zh: '中位数'}
  percentile: {en: '99 %', zh: '99 %'}
  slowest: {en: 'Slowest', zh: '最慢'}
  never: {en: 'Never', zh: '未到达'}
  delay: {en: 'Delay', zh: '延迟'}
  at: {en: 'At', zh: '时间'}
  change: {en: 'Change', zh: '变更'}
  instance: {en: 'Instance', zh: '实例'}
  from: {en: 'From', zh: '来源'}
  lateOn: {en: 'Late on', zh: '延迟节点'}
  why: {en: 'Why', zh: '原因'}
  request: {en: 'Request', zh: '请求'}
  by: {en: 'Asked by', zh: '请求方'}
  beats: {en: 'Beats', zh: '心跳数'}
  period: {en: 'First – last', zh: '首次 – 末次'}
  sender: {en: 'Beats from', zh: '心跳来源'}
  effect: {en: 'Effect', zh: '影响'}
  openFor: {en: 'Open for', zh: '保持时长'}
  connection: {en: 'Connection', zh: '连接'}

Change.Kind:
  registration: {en: 'registration', zh: '注册'}
  offline: {en: 'offline', zh: '下线'}
  online: {en: 'online', zh: '上线'}
  removal: {en: 'removal', zh: '注销'}

# What both commands say about their input and their rows.
WordingQuestion:
  noServerLog:
    en: 'The input has no log of a Nacos server. Give the log directory of each node.'
    zh: '输入中没有 Nacos 服务端日志。请给出各节点的日志目录。'
  accessLogSetting:
    en: 'Nacos writes its access log only with `server.tomcat.accesslog.enabled=true`.'
    zh: '只有设置了 `server.tomcat.accesslog.enabled=true`，Nacos 才会写访问日志。'
  truncated:
    en: 'The logs have more changes than one run keeps. Select a shorter time with `--since` and `--until`.'
    zh: '日志中的变更超出了单次运行保留的数量。请用 `--since` 和 `--until` 缩小时间范围。'
  moreRows: {en: '{count} more {count|row|rows}; `--all` lists them.', zh: '另有 {count} 行；`--all` 可全部列出。'}
  inIncident: {en: '{what} (incident {number})', zh: '{what}（故障 {number}）'}
  incident: {en: 'see incident {number}', zh: '见故障 {number}'}

# How the other outputs name late changes and heartbeats after an offline.
WordingFlag:
  late:
    en: 'Sync was late for {count} {count|change|changes}, at worst by {time} on {node}; see `nacoscope sync`.'
    zh: '{count} 次变更同步延迟，最慢的是 {node}，{time}；见 `nacoscope sync`。'
  never:
    en: 'Sync was late for {count} changes, at worst by {time} on {node}, and {never} of them never arrived; see `nacoscope sync`.'
    zh: '{count} 次变更同步延迟，最慢的是 {node}，{time}，其中 {never} 次始终未到达；见 `nacoscope sync`。'
  onlyNever:
    en: 'Sync failed for {count} {count|change|changes}: {node} still lacked {count|it|one} after {time}; see `nacoscope sync`.'
    zh: '{count} 次变更同步失败，最久的经过 {time}仍未到达 {node}；见 `nacoscope sync`。'
  beats:
    en: '{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}: {effect}; see `nacoscope heartbeats`.'
    zh: '{instance} {kind}后发送了 {beats} 次心跳：{effect}；见 `nacoscope heartbeats`。'
  manyBeats: {en: 'Heartbeats followed {count} offlines or removals. Worst: {worst}', zh: '{count} 次下线或注销后仍有心跳。最严重的：{worst}'}
  lateRows:
    en: 'Sync was late in {count} {count|case|cases} (see `nacoscope sync`){count||, at worst}:'
    zh: '同步延迟 {count} 次（见 `nacoscope sync`），最严重的在前：'
  beatRows:
    en: 'Heartbeats followed {count} {count|offline or removal|offlines or removals} (see `nacoscope heartbeats`){count||, at worst}:'
    zh: '{count} 次下线或注销后仍有心跳（见 `nacoscope heartbeats`），最严重的在前：'
  moreLate:
    en: '{count} more late {count|change|changes} since {time}; the longest delay was {longest}'
    zh: '{time} 以来另有 {count} 次变更延迟，最长 {longest}'
  findings: {en: 'Findings of the selected rules', zh: '所选规则的发现'}

WordingDelay:
  late:
    en: '{count} of {changes} reached a node over {limit} late.'
    zh: '{changes}中有 {count} 次到达某个节点的延迟超过 {limit}。'
  lateOrNever:
    en: '{count} of {changes} reached a node over {limit} late, or never.'
    zh: '{changes}中有 {count} 次到达某个节点的延迟超过 {limit}，或始终未到达。'
  onlyNever: {en: '{count} of {changes} never reached some node.', zh: '{changes}中有 {count} 次始终未到达某个节点。'}
  noneLate: {en: 'Of {changes} measured, none was over {limit} late.', zh: '测量了 {changes}，延迟均未超过 {limit}。'}
  noneLateInPart:
    en: 'The logs are incomplete. Of {changes} measured, none was over {limit} late.'
    zh: '日志不完整。已测量的 {changes}中，延迟均未超过 {limit}。'
  nothingMeasured: {en: 'No delay could be measured.', zh: '没有可测量的延迟。'}
  changes: {en: '{count} {count|change|changes}', zh: '{count} 次变更'}
  usual: {en: 'The usual delay is {time}.', zh: '通常的延迟为 {time}。'}
  needs:
    en: 'A delay needs a registration, offline, online or removal in the selected time, and the `naming-*.log` files of the nodes that it reached.'
    zh: '测量延迟需要所选时间内有注册、下线、上线或注销，并且有各节点的 `naming-*.log`。'
  unmeasuredNodes:
    en: 'No change could be measured on {nodes}. Check that the input has the `naming-*.log` files from there.'
    zh: '{nodes} 上没有可测量的变更。请确认输入中有该处的 `naming-*.log`。'
  unmeasured:
    en: 'For {count} {count|request|requests}, the logs of some node do not show when it was applied.'
    zh: '有 {count} 个请求，部分节点的日志无法说明其生效时间。'
  bounds: {en: '≥ marks a lower bound: the logs do not show the exact time.', zh: '≥ 表示下限：日志没有给出确切时间。'}
  never: {en: 'never', zh: '未到达'}
  forwarded: {en: '{asked} via {node}', zh: '{asked} 经 {node}'}
  lacked: {en: 'still missing after {time}', zh: '{time}后仍未到达'}
  lateLine:
    en: 'The {change} of {instance} at {at} reached {node} after {time}'
    zh: '{instance} 在 {at} 的{change}经过 {time}才到达 {node}'
  neverLine:
    en: 'The {change} of {instance} at {at} had not reached {node} after {time}'
    zh: '{instance} 在 {at} 的{change}经过 {time}仍未到达 {node}'
  chart: {en: 'Longest delay over time: █ is {time}', zh: '各时段的最长延迟：█ 为 {time}'}
  chartNever: {en: '× never arrived', zh: '× 为未到达'}

WordingBeats:
  cameBack:
    en: 'The instance came back after {count} {count|offline or removal|offlines or removals} that heartbeats followed.'
    zh: '{count} 次下线或注销之后仍有心跳，且实例重新出现。'
  followed:
    en: 'Heartbeats followed {count} {count|offline or removal|offlines or removals}.'
    zh: '{count} 次下线或注销之后仍有心跳。'
  followedToo: {en: 'Heartbeats also followed {count} {count|other|others}.', zh: '另有 {count} 次之后也有心跳。'}
  harmless: {en: 'They brought no instance back.', zh: '没有实例因此重新出现。'}
  absent: {en: 'No heartbeat was found after an offline or removal.', zh: '未发现下线或注销之后的心跳。'}
  noRequest: {en: 'The logs show no offline or removal.', zh: '日志中没有下线或注销。'}
  incomplete: {en: 'The logs are incomplete.', zh: '日志不完整。'}
  unseen: {en: 'Heartbeats cannot be seen in this input.', zh: '无法从输入中看到心跳。'}
  connections:
    en: 'A gRPC connection stayed open after {count} {count|request|requests}.'
    zh: '{count} 次请求之后 gRPC 连接仍保持。'
  grpc:
    en: 'A gRPC client sends no heartbeats. Its connection stays open, which is normal:'
    zh: 'gRPC 客户端不发送心跳，其连接会继续保持，这是正常现象：'
  unidentified:
    en: 'Heartbeats after {count} {count|request|requests} cannot be counted: the console does not log which instance was clicked, nor does the access log have the body of a request.'
    zh: '无法统计 {count} 个请求之后的心跳：控制台不记录点击的是哪个实例，访问日志也不记录请求体。'
  backAfter: {en: 'came back after {time}', zh: '{time}后重新出现'}
  stillArriving: {en: 'they still arrive', zh: '心跳仍在继续'}
  stayedOffline: {en: 'stayed offline (normal)', zh: '保持下线（正常）'}
  stayedRemoved: {en: 'stayed removed', zh: '保持注销'}
  neverLeft: {en: 'the request had no effect', zh: '请求没有生效'}
  unknownEffect: {en: 'not in the logs', zh: '日志无法说明'}
  stillOpen: {en: '{time} so far', zh: '{time}，仍未断开'}
  sentBy: {en: '{address} ({via})', zh: '{address}（{via}）'}
