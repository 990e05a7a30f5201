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
  lateOn: {en: 'Late on', zh: '延迟节点'}
  request: {en: 'Request', zh: '请求'}
  story: {en: 'What followed', zh: '后续'}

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
  moreRows: {en: 'and {count} more, which `--all` lists', zh: '另有 {count} 次，`--all` 可列出'}
  allLists: {en: '`--all` lists them.', zh: '`--all` 可全部列出。'}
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
    en: '{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}; see `nacoscope heartbeats`.'
    zh: '{instance} {kind}后发送了 {beats} 次心跳；见 `nacoscope heartbeats`。'
  harmlessBeats:
    en: '{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}, without an effect; see `nacoscope heartbeats`.'
    zh: '{instance} {kind}后发送了 {beats} 次心跳，没有影响；见 `nacoscope heartbeats`。'
  beatsWhileListed:
    en: '{instance} sent {beats} {beats|heartbeat|heartbeats} after its {kind}, and stayed listed on {nodes}; see `nacoscope heartbeats`.'
    zh: '{instance} {kind}后发送了 {beats} 次心跳，且仍留在 {nodes} 的列表中；见 `nacoscope heartbeats`。'
  stillBeats:
    en: '{instance} still sends heartbeats after its {kind}; see `nacoscope heartbeats`.'
    zh: '{instance} {kind}后仍在发送心跳；见 `nacoscope heartbeats`。'
  revived:
    en: 'The heartbeat at {at} undid the {kind} of {instance}, and more followed until {until}; see `nacoscope heartbeats`.'
    zh: '{at} 的心跳撤销了 {instance} 的{kind}，心跳持续到 {until}；见 `nacoscope heartbeats`。'
  cameBack:
    en: '{instance} came back after its {kind}, and sent heartbeats until {until}; see `nacoscope heartbeats`.'
    zh: '{instance} {kind}后重新出现，心跳持续到 {until}；见 `nacoscope heartbeats`。'
  manyBeats: {en: 'Heartbeats followed {count} offlines or removals. Worst: {worst}', zh: '{count} 次下线或注销后仍有心跳。最严重的：{worst}'}
  lateRows:
    en: 'Sync was late for {count} {count|change|changes} (see `nacoscope sync`){count||, at worst}:'
    zh: '{count} 次变更同步延迟（见 `nacoscope sync`），最严重的在前：'
  beatRows:
    en: 'Heartbeats followed {count} {count|offline or removal|offlines or removals} in this time; see `nacoscope heartbeats`.'
    zh: '此期间有 {count} 次下线或注销后仍有心跳；见 `nacoscope heartbeats`。'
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
  usual: {en: 'They usually take {time}.', zh: '通常的延迟为 {time}。'}
  undecided:
    en: 'The logs are not precise enough: {count} of {changes} may have been over {limit} late.'
    zh: '日志精度不足：{changes}中有 {count} 次的延迟可能超过 {limit}。'
  nearThreshold:
    en: '{count} {count|change is|changes are} too close to the threshold for the logs to decide.'
    zh: '有 {count} 次变更的延迟与阈值过于接近，日志无法判定。'
  singleServer:
    en: 'A single server syncs with no other node. Only the time from an HTTP request to its own list can be measured, and the logs show no such pair in the selected time.'
    zh: '单个服务端不与其他节点同步，只能测量从 HTTP 请求到其自身列表变化的时间，而所选时间内的日志中没有这样的记录。'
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
  clockDecides:
    en: 'For {count} {count|change|changes}, the clock of {nodes} decides whether {count|it was|they were} late: its offset is uncertain, or may have changed during these logs.'
    zh: '有 {count} 次变更是否延迟取决于 {nodes} 的时钟：其偏差不确定，或可能在日志期间发生过变化。'
  never: {en: '{nodes}, never arrived', zh: '{nodes}，始终未到达'}
  stillMissing: {en: '{nodes}, still missing', zh: '{nodes}，仍未到达'}
  withTime: {en: '{nodes} ({time})', zh: '{nodes}（{time}）'}
  incident: {en: 'Incident {number}', zh: '故障 {number}'}
  noIncident: {en: 'Outside any incident', zh: '不属于任何故障'}
  because: {en: '{cause}, so {effect}', zh: '{cause}，因此{effect}'}
  cameLate: {en: '{what} reached {nodes} late', zh: '{what}延迟到达 {nodes}'}
  didNotCome: {en: '{what} did not reach {nodes}', zh: '{what}未能到达 {nodes}'}
  mechanismOn: {en: '{what} on {nodes}', zh: '在 {nodes} 上，{what}'}
  moreIncidents:
    en: '{count} more {count|incident has|incidents have} {changes} late {changes|change|changes}.'
    zh: '另有 {count} 起故障，共 {changes} 次变更延迟。'
  lateLine:
    en: 'The {change} of {instance} at {at} reached {node} after {time}'
    zh: '{instance} 在 {at} 的{change}经过 {time}才到达 {node}'
  neverLine:
    en: 'The {change} of {instance} at {at} had not reached {node} after {time}'
    zh: '{instance} 在 {at} 的{change}经过 {time}仍未到达 {node}'
  chart: {en: 'Longest delay over time: █ is {time}', zh: '各时段的最长延迟：█ 为 {time}'}
  chartNever: {en: '× never arrived', zh: '× 为未到达'}

WordingChanges:
  registrations: {en: 'registrations', zh: '注册'}
  offlines: {en: 'offlines', zh: '下线'}
  onlines: {en: 'onlines', zh: '上线'}
  removals: {en: 'removals', zh: '注销'}
  several: {en: 'changes', zh: '变更'}

WordingDelayMechanism:
  oldConnection: {en: 'copies of old connections kept removed instances listed', zh: '旧连接的副本使已注销的实例留在列表中'}
  oldStore: {en: 'the old store of 1.x mode lacked the changes', zh: '1.x 模式的旧存储缺少这些变更'}
  copyFailed: {en: 'copies failed with an exception', zh: '同步时抛出异常'}

# The titles of the groups of `heartbeats`.
HeartbeatsAfterOffline.Effect:
  cameBack: {en: 'Came back:', zh: '重新出现：'}
  neverLeft: {en: 'The request had no effect:', zh: '请求没有生效：'}
  stayedListed: {en: 'Stayed listed on some node:', zh: '仍留在部分节点的列表中：'}
  stillRunning: {en: 'Still running while offline:', zh: '已下线但仍在运行：'}
  unknown: {en: 'The logs do not show the effect:', zh: '日志无法说明影响：'}
  stayedOffline: {en: 'Without an effect, which is normal:', zh: '没有影响（正常）：'}

WordingBeats:
  cameBack:
    en: 'The instance came back after {count} {count|offline or removal|offlines or removals}.'
    zh: '{count} 次下线或注销之后，实例重新出现。'
  keptListed:
    en: 'The instance stayed listed on some node after {count} {count|offline or removal|offlines or removals}.'
    zh: '{count} 次下线或注销之后，实例仍留在某个节点的列表中。'
  stillRun: {en: '{count} {count|client still runs|clients still run} while offline.', zh: '{count} 个客户端已下线但仍在运行。'}
  backAfterStop:
    en: 'Its client stopped, and it was listed again {time} after the request.'
    zh: '其客户端已停止，但请求 {time}后它又出现在列表中。'
  backFor: {en: 'It was back for {time}.', zh: '重新出现持续了 {time}。'}
  listedOnAndOff: {en: 'It stayed listed on {nodes} for {time}, on and off.', zh: '在 {nodes} 的列表中断续残留了 {time}。'}
  followed:
    en: 'Heartbeats followed {count} {count|offline or removal|offlines or removals}.'
    zh: '{count} 次下线或注销之后仍有心跳。'
  harmless: {en: 'They brought no instance back.', zh: '没有实例因此重新出现。'}
  absent: {en: 'No heartbeat was found after an offline or removal.', zh: '未发现下线或注销之后的心跳。'}
  incomplete: {en: 'The logs are incomplete.', zh: '日志不完整。'}
  unseen: {en: 'Heartbeats cannot be seen in this input.', zh: '无法从输入中看到心跳。'}
  connections:
    en: 'A gRPC connection stayed open after {count} {count|request|requests}.'
    zh: '{count} 次请求之后 gRPC 连接仍保持。'
  unidentified:
    en: 'The logs do not name the instance of {count} {count|request|requests}: the console does not log which one was clicked, nor does the access log have the body of a request.'
    zh: '日志没有指明 {count} 个请求的实例：控制台不记录点击的是哪个实例，访问日志也不记录请求体。'
  normalCount:
    en: 'After {count} {count|request|requests} the client ran on without an effect, which is normal.'
    zh: '有 {count} 次请求之后客户端继续运行，但没有影响，这是正常现象。'
  unknownCount:
    en: 'The logs do not show the effect of {count} {count|request|requests}.'
    zh: '有 {count} 次请求的影响无法从日志得知。'
  backByBeat: {en: 'The heartbeat at {at} brought it back.', zh: '{at} 的心跳使它重新出现。'}
  back: {en: 'It was listed again after {time}.', zh: '{time}后重新出现在列表中。'}
  neverLeft: {en: 'No node applied it.', zh: '没有节点执行该请求。'}
  notAppliedOn: {en: 'It did not take effect on {nodes}.', zh: '在 {nodes} 上没有生效。'}
  stayedListed: {en: 'It stayed listed on {nodes} for {time}.', zh: '在 {nodes} 的列表中残留了 {time}。'}
  stillListed: {en: 'It is still listed on {nodes} after {time}.', zh: '{time}后仍在 {nodes} 的列表中。'}
  stayedOffline: {en: 'It stayed offline.', zh: '保持下线。'}
  stayedRemoved: {en: 'It stayed removed.', zh: '保持注销。'}
  beatsUntil: {en: '{count} {count|heartbeat|heartbeats} until {last}', zh: '{count} 次心跳，持续到 {last}'}
  beatsSoFar: {en: '{count} {count|heartbeat|heartbeats} so far, the last at {last}', zh: '已有 {count} 次心跳，最近一次在 {last}'}
  sender: {en: 'from {address}', zh: '来自 {address}'}
  refused: {en: '{count} of them refused', zh: '其中 {count} 次被拒绝'}
  stillOpen: {en: 'Its gRPC connection is still open after {time}.', zh: '其 gRPC 连接已保持 {time}，仍未断开。'}
  stayedOpen: {en: 'Its gRPC connection stayed open for {time}.', zh: '其 gRPC 连接保持了 {time}。'}
  probablyRuns: {en: 'No disconnect was logged, so it probably still runs.', zh: '没有断开连接的记录，因此很可能仍在运行。'}
  probablyRan:
    en: 'No disconnect was logged in the {time} until the next request.'
    zh: '到下一个请求为止的 {time}内没有断开连接的记录。'
  silent: {en: 'The logs show no heartbeat and no open connection after it.', zh: '日志中没有此后的心跳或连接。'}
  noCandidate: {en: 'The logs do not name the instance.', zh: '日志没有指明实例。'}
  onlyService: {en: 'The logs name only the service.', zh: '日志只指明了服务。'}
  keptBeating: {en: 'Candidates that kept beating: {names}.', zh: '继续发送心跳的候选实例：{names}。'}
  stayedConnected: {en: 'Candidates that stayed connected: {names}.', zh: '保持连接的候选实例：{names}。'}
  wentSilent: {en: 'Candidates without a sign of life: {names}.', zh: '没有存活迹象的候选实例：{names}。'}
  sentBy: {en: 'Asked by {address} ({via}).', zh: '请求方：{address}（{via}）。'}
