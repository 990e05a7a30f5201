# Parts of Nacos that do not work. patterns/bugs.yml says in which releases that is a known bug.

sync-behind:
  summary: {en: 'The sync between running nodes falls behind', zh: '运行中的节点之间同步滞后'}
  says:
    main:
      title: {en: 'Changes between {affected} {ended|arrived|arrive} up to {longestMs} late', zh: '{affected} 之间的变更最多延迟 {longestMs}'}
      text:
        en: '{count} changes arrived late{ended|| or not yet}, although these nodes {ended|ran and reached|run and reach} each other. The logs do not show what {from} is busy with.'
        zh: '这些节点都在运行且互通，但有 {count} 项变更迟到或尚未送达。日志未显示 {from} 在忙什么。'
      advice:
        - {en: 'Read protocol-distro.log of {from}, and take a thread dump there (tasks named distro).', zh: '请查看 {from} 的 protocol-distro.log，并导出其线程栈（Distro 相关任务）。'}
    # The sender keeps failing to reach a third member.
    retries:
      title: {en: 'Changes between {affected} {ended|arrived|arrive} up to {longestMs} late, behind the retries to {member}', zh: '{affected} 之间的变更排在对 {member} 的重试之后，最多延迟 {longestMs}'}
      text:
        en: '{count} changes arrived late{ended|| or not yet}, although these nodes {ended|ran and reached|run and reach} each other. The same threads send to all members, and every attempt to reach {member} {ended|failed|fails}.'
        zh: '这些节点都在运行且互通，但有 {count} 项变更迟到或尚未送达。向所有成员发送数据的是同一组线程，而对 {member} 的每次尝试都失败。'
      advice:
        - {en: 'Start {member}, or remove it from conf/cluster.conf on the other nodes.', zh: '请启动 {member}，或把它从其他节点的 conf/cluster.conf 中移除。'}
    # The answers of the members show it, and they have no times.
    answers:
      title: {en: '{member} is down, and changes between {affected} arrive late', zh: '{member} 已停机，{affected} 之间的变更延迟送达'}
      text:
        en: 'They reach each other, but differ about {count} {count|instance|instances}.'
        zh: '这些节点互通，但对 {count} 个实例的应答不一致。'
      advice: retries
  false-positives:
    - {en: 'A link that is very slow, but loses no member report, looks the same.', zh: '链路很慢但成员上报没有失败时，现象相同。'}

dead-connection:
  summary: {en: 'A node keeps a silent connection, so that its instances stay listed', zh: '节点保留无响应的连接，其实例仍在列表中'}
  says:
    main:
      title:
        en: 'Nacos {ended|kept|keeps} listing the instances of {clients} probably dead {clients|client|clients}: {detail}'
        zh: '{clients} 个客户端很可能已宕机，但 Nacos 仍列出其实例：{detail}'
      text:
        en: 'The connections to {affected} were silent for up to {silentMs}. Nacos should drop one within 30 s, together with any instance that it registered.'
        zh: '与 {affected} 的连接最长已有 {silentMs} 无响应。Nacos 本应在 30 秒内清除这种连接及其注册的实例。'
      advice:
        - en: 'Check {clients|that host|these hosts}, and take the dead instances offline; a DELETE changes nothing.'
          zh: '请检查这些主机，并将已宕机的实例下线；DELETE 请求不起作用。'
  false-positives:
    - {en: 'A client whose handler of pushes hangs looks the same in the logs.', zh: '推送处理线程卡住的客户端，在日志中看起来相同。'}
    - {en: 'A client that connected before the logs begin may have registered nothing.', zh: '在日志开始之前连接的客户端，可能没有注册任何实例。'}

owner-unreachable:
  summary: {en: 'A member that does not answer stays responsible', zh: '无应答的成员仍是责任节点'}
  says:
    main:
      title:
        en: '{member} {ended|did|does} not answer, but its peers still {ended|forwarded|forward} to it, so {services} {services|service|services} {ended|could not|cannot} register or go offline'
        zh: '{member} 无应答，其他节点却仍向它转发请求，{services} 个服务的实例无法注册或下线'
      text:
        en: 'Among them are {detail}. {affected} counted it as healthy, and Nacos should drop such a member after four failed reports.'
        zh: '其中包括 {detail}。{affected} 仍视其为健康成员，而 Nacos 本应在四次上报失败后剔除该成员。'
      advice:
        - {en: 'Restart {member}, or remove it from conf/cluster.conf on the other nodes.', zh: '请重新启动 {member}，或把它从其他节点的 conf/cluster.conf 中移除。'}
    # Other forwards succeed.
    slow:
      title:
        en: '{member} {ended|was|is} slow: {count} requests that were forwarded to it failed, while others succeeded'
        zh: '{member} 响应缓慢：转发给它的请求有 {count} 个失败，其余成功'
      text:
        en: '{affected} {affected|gives|give} up a forwarded request after 2 s. {member} is responsible for instances of {detail}. Single heartbeats that fail do not make them expire.'
        zh: '{affected} 转发的请求超过 2 秒即告失败。{member} 负责 {detail} 的实例；个别心跳失败不会使其过期。'
      advice:
        - {en: 'Check the GC log and the load of {member}, and the network to it.', zh: '请检查 {member} 的 GC 日志和负载，以及通往它的网络。'}
  false-positives:
    - {en: 'Only the services that the input names are counted.', zh: '只统计输入中出现过的服务。'}

copy-failed:
  summary: {en: 'The copy of a change fails with an exception', zh: '变更同步时抛出异常'}
  says:
    main:
      title: {en: '{affected} could not copy a change of {subject}, and {affected|lacks|lack} it', zh: '{affected} 未能同步 {subject} 的变更，因此缺少该变更'}
      text:
        en: 'The copy arrived, but applying it threw an exception. It is in naming-distro.log.'
        zh: '副本已送达，但应用时抛出异常，详见 naming-distro.log。'
      advice:
        - {en: 'Restart the application at {subject}, so that it registers again.', zh: '请重启 {subject} 上的应用，使其重新注册。'}
    # The client turned its registration into a batch.
    batch:
      title: {en: '{affected} could not copy the batch registration of {subject}, and {affected|lacks|lack} its new instances', zh: '{affected} 未能同步 {subject} 的批量注册，因此缺少其新增实例'}
      text:
        en: 'The client registered a single instance and then a batch, as Dubbo 3 does. Applying the copy threw a ClassCastException.'
        zh: '客户端先单个注册、后批量注册（Dubbo 3 即如此），应用副本时抛出 ClassCastException。'
      # Dubbo repeats both registrations at every start, so restarting the application is no repair. Only from 2.3.0
      # does batchRegisterInstance change the revision, which lets the verification notice the old copy.
      advice:
        - en: '{if <{fixed:11701}}Upgrade Nacos to 2.5.5: the copy can fail again at every start of the application.{/} {if >={last:11701} <{fixed:11701}}On {last:11701}, wait three minutes for the copy to repair itself.{/} {on <{last:11701}}Restarting {affected} (one node at a time) may help.{/} {on >={fixed:11701}}Read the exception in naming-distro.log of {affected}.{/}'
          zh: '{if <{fixed:11701}}请将 Nacos 升级到 2.5.5：应用每次启动都可能再次同步失败。{/}{if >={last:11701} <{fixed:11701}}在 {last:11701} 上等待 3 分钟，副本会自行修复。{/}{on <{last:11701}}升级前可尝试逐个重启 {affected}。{/}{on >={fixed:11701}}请查看 {affected} 的 naming-distro.log 中的异常。{/}'
  false-positives:
    - {en: 'The error does not name its client. It is taken from the line before, which may be of another thread.', zh: '错误本身不含客户端，取自前一行，而那一行可能属于其他线程。'}
