# What the rules say that are about how a change came to the other nodes. docs/contributing/extending.md explains the keys.

sync-delay:
  summary: {en: 'A node applied a change late', zh: '变更在节点上生效滞后'}
  says:
    # What distro spreads.
    distro:
      title: {en: '{to} applied the change of {subject} late', zh: '{subject} 的变更在 {to} 上生效滞后'}
      text:
        en: 'The change was made on {from}, and {to} applied it at least {delayMs} later. One to three seconds are normal.'
        zh: '变更在 {from} 执行，{to} 至少 {delayMs} 后才生效；正常为 1 至 3 秒。'
      advice:
        - en: 'Check for a slow or broken link, a pause (GC, disk) or an overloaded node at that time.'
          zh: '检查当时网络是否缓慢或中断，节点是否停顿（GC、磁盘）或过载。'
    # What raft spreads.
    raft:
      title: distro
      text:
        en: 'The operation went through {node}, and {to} applied it at least {delayMs} later. Raft, not Distro, sends this change: {to} had fallen behind its Raft group.'
        zh: '操作经 {node} 执行，{to} 至少 {delayMs} 后才生效。该变更由 Raft 而非 Distro 协议同步：{to} 落后于其 Raft 组。'
      advice:
        - en: 'Check the Raft port (7848 by default) between the nodes, and whether {to} paused (GC, disk) at that time.'
          zh: '请检查节点之间的 Raft 端口（默认 7848），以及当时 {to} 是否停顿（GC、磁盘）。'
    # A deregistration over a second connection.
    reconnect:
      title: {en: '{to} kept listing {subject} after it had deregistered', zh: '{subject} 注销后，{to} 仍列出该实例'}
      text:
        en: 'The provider had reconnected when a node failed. {to} kept its earlier connection for another {delayMs}, so the deregistration removed only one of two copies.'
        zh: '提供者在某节点故障时重连过。{to} 又将其旧连接保留了 {delayMs}，因此注销只删除了两份副本中的一份。'
      advice:
        - en: 'Pause deployments for three minutes after a node has crashed, or take each instance offline before you stop it.'
          zh: '节点崩溃后请暂停发布三分钟，或在停止每个实例之前先将其下线。'
    # A registration or departure without a request.
    provider:
      title: distro
      text: distro
      advice: distro
  measures:
    delayAtMostMs: {en: 'delay at most', zh: '最大延迟'}
  false-positives:
    - {en: 'If a clock jumps during the incident, it looks like a delay until the new clock difference is measured.', zh: '若时钟在事件期间发生跳变，在重新测得偏差之前看起来就像延迟。'}
  limits:
    late: {en: 'longest delay that is not reported, ms; raise it for a cluster with a longer Distro delay', zh: '不报告的最长延迟，毫秒；集群的 Distro 延迟较长时可调大'}

sync-missing:
  summary: {en: 'A change never reached one of the nodes', zh: '变更始终没有同步到某个节点'}
  says:
    # What distro spreads.
    distro:
      title: {en: 'The change of {subject} did not reach {to}', zh: '{subject} 的变更没有同步到 {to}'}
      text:
        en: 'The operation went through {node}, and other nodes applied it. The later logs of {to} do not show the change.'
        zh: '操作经 {node} 执行，其他节点已经生效，但 {to} 之后的日志中没有该变更。'
      advice:
        - en: 'Repeat the operation. If {to} still does not apply it, restart that node. For the reason, see the findings on sync and members.'
          zh: '请重新执行该操作；若 {to} 仍然落后，请重启该节点。原因可参考关于同步与成员的发现。'
    # What raft spreads.
    raft:
      title: distro
      text: distro
      advice:
        - en: 'Raft sends this change: check port 7848 between the nodes. Repeat the operation. If {to} still does not apply it, restart that node.'
          zh: '该变更由 Raft 同步：请检查节点之间的 7848 端口。重新执行该操作；若 {to} 仍然落后，请重启该节点。'
    # A deregistration over a second connection.
    reconnect:
      title: {en: '{to} kept listing {subject} after it had deregistered', zh: '{subject} 注销后，{to} 仍列出该实例'}
      text:
        en: 'The provider had reconnected when a node failed. {to} kept its earlier connection, so the deregistration removed only one of two copies, and the list did not get shorter.'
        zh: '提供者在某节点故障时重连过。{to} 保留了其旧连接，因此注销只删除了两份副本中的一份，列表中的实例并未减少。'
      advice:
        - en: 'Pause deployments for three minutes after a node has crashed, or take each instance offline before you stop it.'
          zh: '节点崩溃后请暂停发布三分钟，或在停止每个实例之前先将其下线。'
    # A registration or departure without a request.
    provider:
      title: distro
      text:
        en: 'The instance registered or left on {from}. The list of {to} did not show that.'
        zh: '该实例在 {from} 上注册或离开，但 {to} 的列表没有体现。'
      advice:
        - en: 'If {to} still does not show it, restart that node. For the reason, see the findings on sync and members.'
          zh: '若 {to} 仍然落后，请重启该节点。原因可参考关于同步与成员的发现。'
  false-positives:
    - en: 'naming-server.log loses lines under load: the change may have arrived, and only its line is missing (log-loss).'
      zh: '大量事件同时发生时 naming-server.log 会丢失记录：变更可能已经同步，只是缺少对应的日志（log-loss）。'
