# What the rules say that are about what happened to instances. docs/contributing/extending.md explains the keys.

delete-had-no-effect:
  summary: {en: 'An HTTP DELETE did not remove an instance of a gRPC client', zh: 'HTTP DELETE 没有删除 gRPC 客户端的实例'}
  says:
    main:
      title: {en: 'The DELETE of {subject} changed nothing', zh: '对 {subject} 的 DELETE 没有生效'}
      text:
        en: '{node} returned 200 for an HTTP DELETE of {subject}. But a gRPC client at that address publishes the instance, and an HTTP DELETE cannot remove it. (The lines of a gRPC client do not name the port, so the two are matched by address.)'
        zh: '{node} 对 {subject} 的 HTTP DELETE 返回 200，但该实例由此地址的 gRPC 客户端发布，HTTP DELETE 对其无效。（gRPC 客户端的日志不含端口，因此按地址关联。）'
      advice:
        - en: 'Take it offline instead (the console''s Offline button, or PUT with enabled=false), or stop the client.'
          zh: '请改为下线（控制台的“下线”按钮，或 PUT enabled=false），或停止该客户端。'
    # The logs begin after the instance would have registered.
    unseen:
      title: main
      text:
        en: '{node} returned 200 for an HTTP DELETE of {subject}, but logged that it has no HTTP client at that address. If a gRPC client publishes the instance, it is still listed. Its registration would be older than these logs.'
        zh: '{node} 对 {subject} 的 HTTP DELETE 返回 200，但日志显示该地址没有 HTTP 客户端。若该实例由 gRPC 客户端发布，则仍在列表中，且注册时间早于现有日志。'
      advice: main
  false-positives:
    - en: 'The lines of a gRPC client do not name its port. If one IP has several instances, there may have been nothing to delete.'
      zh: 'gRPC 客户端的日志不含端口。若同一 IP 上有多个实例，可能只是没有可删除的实例。'

expired-while-beating:
  summary: {en: 'A node removed an instance that still sends heartbeats', zh: '节点移除了仍在发送心跳的实例'}
  says:
    # Its heartbeats reach another node.
    main:
      title: {en: '{affected} removed {subject} although its client still sends heartbeats', zh: '{affected} 移除了仍在发送心跳的 {subject}'}
      text:
        en: '{affected} removed {subject} because it received no heartbeat. But {from} had logged a heartbeat {lastBeatBeforeMs} earlier. The heartbeats did not reach the check on {affected}.'
        zh: '{affected} 因没有收到心跳移除了 {subject}，但 {lastBeatBeforeMs} 前 {from} 仍记录到其心跳：心跳没有到达 {affected} 上的检查任务。'
      advice:
        - en: '{if cluster}Check the member list of each node at that time: the responsible node changed, or forwarding failed.{/}{if standalone}Check the GC log and the load of {affected} at that time.{/}'
          zh: '{if cluster}检查当时各节点看到的成员列表：责任节点发生了变化，或转发失败。{/}{if standalone}请检查 {affected} 当时的 GC 日志和负载。{/}'
    # Some of its heartbeats were answered with an error.
    refused:
      title: {en: '{affected} removed {subject} because its heartbeats failed', zh: '{subject} 的心跳请求失败，被 {affected} 移除'}
      text:
        en: '{affected} removed {subject} because it received no heartbeat. But the client kept sending heartbeats: {from} logged the last one {lastBeatBeforeMs} earlier, and {failedBeats} of them got a server error in the last 30 s.'
        zh: '{affected} 因没有收到心跳移除了 {subject}，但客户端仍在发送：{from} 在 {lastBeatBeforeMs} 前记录到最后一次，此前 30 秒内有 {failedBeats} 次返回服务端错误。'
      advice:
        - en: 'Find out why heartbeats fail on {from}{if cluster}: it forwards them to a node that does not answer, or the nodes have different member lists{/}{if standalone}: see naming-server.log and nacos.log{/}.'
          zh: '查明 {from} 上心跳失败的原因：{if cluster}转发的目标节点没有响应，或各节点的成员列表不一致{/}{if standalone}请查看 naming-server.log 和 nacos.log{/}。'
    # The clock of the node had just been set forward.
    clock:
      title: {en: '{affected} removed {subject} after its clock jumped', zh: '{affected} 在时钟跳变后移除了 {subject}'}
      text:
        en: 'The clock of {affected} was set forward by {offMs}, so the last heartbeat of {subject} looked too old, and it was removed. Its client kept running.'
        zh: '{affected} 的时钟被向前调了 {offMs}，{subject} 的最后一次心跳因此显得过旧而被移除。其客户端仍在运行。'
      advice:
        - en: 'Let chrony or ntpd correct the clock of {affected} gradually.'
          zh: '让 chrony 或 ntpd 逐步校正 {affected} 的时钟。'
  measures:
    failedBeats: {en: 'failed heartbeats', zh: '失败的心跳数'}
    lastBeatBeforeMs: {en: 'time since the last heartbeat', zh: '距最后一次心跳'}
  false-positives:
    - en: 'An instance can set a short timeout (preserved.ip.delete.timeout below 15 s). If the line of the removal does not show that setting, the instance still looks alive, although its client may have stopped.'
      zh: '如果实例自行设置了较短的超时（preserved.ip.delete.timeout 小于 15 秒），而移除日志中没有该设置，它被移除时最后一次心跳仍会被视为存活迹象，而客户端可能确实已停止。'
  limits:
    alive: {en: 'a client is alive if its last heartbeat is newer than this, ms', zh: '最近一次心跳在此时间内即视为客户端存活，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/1873

ghost-instance:
  summary: {en: 'An instance stays in the list although it sends no heartbeats', zh: '实例已没有心跳，却仍在列表中'}
  says:
    # Nobody removes it.
    main:
      title: {en: '{subject} has sent no heartbeat for {silentMs}, but no node removes it', zh: '{subject} 已有 {silentMs} 没有心跳，却没有节点移除它'}
      text:
        en: '{from} got the last heartbeat of {subject}; no access log shows a later one. The instance should become unhealthy after 15 s and be removed after 30 s. But no node logged that, and {affected} still {affected|has|have} it. It seems that no node checks its heartbeats. Consumers still get it in their lists.'
        zh: '{subject} 的最后一次心跳发往 {from}，此后访问日志中再没有它的心跳。它本应在 15 秒后变为不健康、30 秒后被移除，但没有节点记录这些操作，{affected} 仍保留它：似乎没有检查其心跳的任务。它仍会出现在消费者的列表中。'
      advice:
        - en: 'Register {subject} again (POST {path:instance}, ephemeral=true) and then remove it. If it stays, restart {if cluster}its responsible node{/}{if standalone}Nacos{/}.'
          zh: '将 {subject} 重新注册一次（POST {path:instance}，ephemeral=true）再注销；若仍存在，请重启{if cluster}其责任节点{/}{if standalone} Nacos{/}。'
    # It is removed again and again.
    loop:
      title: {en: '{affected} removes {subject} again and again, but it stays', zh: '{affected} 反复移除 {subject}，但它始终存在'}
      text:
        en: '{affected} removed {subject} {count} times in a row because no heartbeat arrived. Each time the removal failed, or something brought the instance back.'
        zh: '{affected} 因没有收到心跳，连续 {count} 次移除 {subject}：每次移除本身失败，或实例又被恢复。'
      advice: main
    # Each removal works, and the client registers again.
    beating:
      title: {en: '{affected} removes {subject} at every check, although its client runs', zh: '{subject} 的客户端在运行，{affected} 却在每次检查时都将其移除'}
      text:
        en: '{affected} removed {subject} {count} times in a row, and it registered again in between. After a service was deleted, 1.x can keep checking its old copy, which gets no heartbeats.'
        zh: '{affected} 连续 {count} 次移除 {subject}，其间它又重新注册。服务被删除后，1.x 可能继续检查其旧副本，而旧副本收不到心跳。'
      advice:
        - {en: 'Restart {affected}. Delete a service only after its providers have stopped.', zh: '请重启 {affected}。删除服务之前，请先停止其提供者。'}
    # The node cannot: its own HTTP client has stopped.
    deadClient:
      title: {en: '{affected} cannot remove {subject}: its own HTTP client has stopped', zh: '{affected} 无法移除 {subject}：其自身的 HTTP 客户端已停止'}
      text:
        en: '{subject} sends no heartbeats, and {affected} tried {count} times to remove it. For a removal the node sends a request to itself. This request fails, because the I/O reactor of its HTTP client has stopped. So the node removes nothing{if cluster} and syncs nothing to other nodes{/}, and consumers still get {subject} in their lists.'
        zh: '{subject} 已没有心跳，{affected} 尝试移除它 {count} 次。移除通过向自身发送请求完成，而该请求失败：其 HTTP 客户端的 I/O reactor 已停止。因此它无法移除任何实例，{if cluster}也无法向其他节点同步，{/}{subject} 仍会出现在消费者的列表中。'
      advice:
        - en: 'Restart {affected}: the client does not start again by itself. An earlier error in the log shows why it stopped, often a lack of memory.'
          zh: '请重启 {affected}：该客户端不会自行恢复。导致它停止的错误在更早的日志中，常见原因是内存不足。'
    # The node answers its own removal request with 401 or 403.
    refused:
      title: {en: '{affected} cannot remove the expired instance {subject}: it refuses its own request', zh: '{affected} 无法移除已过期的实例 {subject}：它拒绝了自己的请求'}
      text:
        en: '{subject} sends no heartbeats, and {affected} tried {count} times to remove it. For a removal the node sends a request to itself. Authentication is on and rejects that request, so the instance stays in the list.'
        zh: '{subject} 已没有心跳，{affected} 尝试移除它 {count} 次。移除通过向自身发送请求完成，而该请求未通过鉴权，因此实例仍在列表中。'
      advice:
        - en: 'Set {setting:auth.server.identity.key} and .value {if cluster}to the same values on all nodes, and restart them one by one{/}{if standalone}and restart Nacos{/}. If they are set already, or the version is older than 1.4.1, upgrade Nacos. Until then, remove {subject} with a user who may write to its namespace.'
          zh: '{if cluster}在所有节点上把{/}{if standalone}设置{/} {setting:auth.server.identity.key} 和 .value{if cluster} 设为相同的值{/}，然后{if cluster}逐个{/}重启。若已设置，或版本低于 1.4.1，请升级 Nacos。在此之前，请用对该命名空间有写权限的用户注销 {subject}。'
  measures:
    silentMs: {en: 'silent for', zh: '静默时长'}
  false-positives:
    - en: 'The Go client puts the parameters of a heartbeat into the request body. If such heartbeats go directly to the responsible node, no line names the instance.'
      zh: 'Go 客户端把心跳参数放在请求体中；这类心跳直接到达责任节点后，日志中便不再出现该实例。'
    - en: 'An instance can set longer timeouts (preserved.heart.beat.timeout, preserved.ip.delete.timeout). Then it is correct that it stays longer.'
      zh: '自行设置了更长超时（preserved.heart.beat.timeout、preserved.ip.delete.timeout）的实例，本来就会保留更久。'
  limits:
    silent: {en: 'time in which no node removed the instance, ms', zh: '多久没有节点移除它，毫秒'}
    removals: {en: 'failed removals in a row', zh: '连续失败的移除次数'}
  see:
    - https://github.com/alibaba/nacos/issues/4829
    - https://github.com/alibaba/nacos/issues/6150

health-check-failing:
  summary: {en: 'An instance is unhealthy when the logs end', zh: '日志结束时实例处于不健康状态'}
  says:
    main:
      title: {en: '{subject} does not answer its health check, and stays in the list as unhealthy', zh: '{subject} 未通过健康检查，以不健康状态留在列表中'}
      text:
        en: '{affected} probes {subject} in vain, and no later line says that it answered or was removed. It is persistent (ephemeral=false), so Nacos never removes it. Consumers can get it when too few instances of the service are healthy.'
        zh: '{affected} 探测 {subject} 失败，此后没有日志表明它已恢复或被移除。它是持久实例（ephemeral=false），Nacos 不会自动移除。该服务的健康实例过少时，消费者仍会拿到它。'
      advice:
        - en: 'If it should run, start it, and check that {affected} reaches its port. If it is gone for good, remove it: it is persistent, so the request needs ephemeral=false and its namespace and cluster.'
          zh: '若它应当运行，请启动它，并确认 {affected} 能访问其端口。若它已不再使用，请将其删除：它是持久实例，请求须带上 ephemeral=false 及其命名空间和集群。'
    # An ephemeral instance of a standalone node, in the last seconds of the logs.
    silent:
      title: {en: '{subject} has stopped sending heartbeats, and is unhealthy when the logs end', zh: '{subject} 已停止发送心跳，日志结束时处于不健康状态'}
      text:
        en: '{affected} got no heartbeat for 15 s. It removes the instance after 15 s more, and the logs end before that.'
        zh: '{affected} 已有 15 秒未收到心跳，再过 15 秒就会移除该实例，而日志在此之前结束。'
      advice:
        - {en: 'If it should run, see whether its process lives and reaches {affected}.', zh: '若它应当运行，请确认其进程仍在运行并能访问 {affected}。'}
  false-positives:
    - {en: 'In a cluster another node may have taken over the check. Its logs then have the later result.', zh: '集群中的检查可能已由其它节点接手，之后的结果记录在那个节点的日志中。'}
  limits:
    lasting: {en: 'time from which on it is a warning, ms', zh: '持续多久后作为告警，毫秒'}

heartbeat-after-offline:
  summary: {en: 'A heartbeat brought a removed instance back', zh: '已删除的实例因心跳重新注册'}
  says:
    # It came back.
    main:
      title: {en: 'A heartbeat brought {subject} back after it was removed', zh: '{subject} 被删除后，又因心跳重新注册'}
      text:
        en: '{subject} was removed through {node}, but its client kept sending heartbeats. The next heartbeat did not find the instance, so {subject} was registered again. It was back on {affected} {backAfterMs} after the removal.'
        zh: '{subject} 经 {node} 删除，但客户端仍在发送心跳。下一次心跳找不到该实例，{subject} 随即重新注册，并在删除 {backAfterMs} 后重新出现在 {affected} 上。'
      advice:
        - en: 'Deleting an instance does not stop its client. Take {subject} offline instead (the console''s Offline button, or PUT with enabled=false): a heartbeat cannot undo that. Or stop the client first.'
          zh: '删除实例并不会让客户端停止。请改为下线 {subject}（控制台的“下线”按钮，或 PUT enabled=false），心跳无法撤销下线；或者先停止客户端。'
    # It came back so soon that no list ever changed.
    unseen:
      title: {en: 'A heartbeat brought {subject} back before any node applied its removal', zh: '{subject} 被删除后立即因心跳重新注册，删除未在任何节点生效'}
      text:
        en: '{subject} was removed through {node}. Its next heartbeat got the answer "unknown instance", and the client registered again so quickly that no list changed.'
        zh: '{subject} 经 {node} 删除。下一次心跳得到“实例不存在”的回复，客户端立即重新注册；间隔极短，任何列表都没有变化。'
      advice: main
    # A client library deregistered it, and heartbeats for its address went on.
    address:
      title: {en: '{subject} deregistered, but a running process at that address brought it back', zh: '{subject} 已注销，但该地址上仍在运行的进程使其恢复'}
      text:
        en: 'A Nacos client stops its heartbeats when it deregisters, but those for {subject} went on and registered it again. Usually a new process had started on the same port before the old one ended. Until its next heartbeat, consumers could miss it.'
        zh: 'Nacos 客户端注销时会停止心跳，但 {subject} 的心跳仍在继续，并使其重新注册。通常是旧进程结束之前，新进程已在同一端口启动。在它的下一次心跳之前，消费者可能拿不到该实例。'
      advice:
        - en: 'Let the old process deregister before the new one registers. If there was no new process, find the one that still sends heartbeats.'
          zh: '请让旧进程先注销，再让新进程注册。如果并没有新进程，请找出仍在发送心跳的进程。'
    # It was taken offline, and stays so.
    normal:
      title: {en: '{subject} kept sending heartbeats while it was offline: this is normal', zh: '{subject} 下线期间仍在发送心跳：正常现象'}
      text:
        en: '{subject} sent {beats} {beats|heartbeat|heartbeats} after it was taken offline. That is normal. On this version a heartbeat cannot put an instance online. It comes back only if somebody puts it online, or removes it and registers it again.'
        zh: '{subject} 下线后仍有 {beats} 次心跳得到响应，属正常现象。该版本的心跳不会使实例上线：只有执行上线，或删除后重新注册才会。'
    # It was removed, and no line shows it again.
    no-return:
      title: {en: '{subject} kept sending heartbeats after it was removed, but did not come back', zh: '{subject} 被删除后仍在发送心跳，但没有恢复'}
      text:
        en: '{subject} sent {beats} {beats|heartbeat|heartbeats} after its removal. No line shows that it came back.'
        zh: '{subject} 被删除后仍有 {beats} 次心跳记录，没有日志表明它已恢复。'
      advice:
        - {en: 'Stop the client, or the instance may come back.', zh: '请停止该客户端，否则实例可能恢复。'}
  measures:
    backAfterMs: {en: 'back after', zh: '再次出现间隔'}
    beats: {en: 'heartbeats', zh: '心跳数'}
    firstAfterMs: {en: 'first heartbeat after', zh: '首次心跳间隔'}
  false-positives:
    - en: 'On 2.x the response to a heartbeat has the same size for known and unknown instances. So if a client was restarted within about 5 s of the removal, it can look as if its heartbeat brought the instance back.'
      zh: '2.x 对未知实例的心跳与普通心跳的响应大小相同。因此，删除后约 5 秒内重启的客户端，可能被误认为是心跳使实例恢复。'
  see:
    - https://github.com/alibaba/nacos/issues/13109
    - https://github.com/alibaba/nacos/issues/1733

host-gone:
  summary: {en: 'Several instances on one host left at the same moment', zh: '同一主机上的多个实例同时消失'}
  says:
    main:
      title: {en: '{count} instances on {detail} were gone at the same moment', zh: '{detail} 上的 {count} 个实例同时消失'}
      text:
        en: '{count} instances on {detail} left the lists of {affected} at the same moment. No line says that they expired or that somebody removed them. The common cause is the host, or a process on it.'
        zh: '{detail} 上的 {count} 个实例同时从 {affected} 的列表中消失。没有日志说明它们过期或被请求移除：这是该主机或其上进程的同一个问题。'
      advice:
        - en: 'Check whether {detail} and its processes are running. The access log and naming-server.log{if cluster} of all nodes{/} show whether they deregistered or went silent.'
          zh: '请检查 {detail} 及其上的进程是否在运行。{if cluster}所有节点的{/}访问日志和 naming-server.log 会说明它们是主动注销还是失去心跳。'
  false-positives:
    - {en: 'If a process registers several services and stops normally, all of its instances leave at the same moment.', zh: '注册了多个服务的进程在正常停止时，会同时注销所有服务。'}
  limits:
    at-once: {en: 'instances that leave within this time leave at the same moment, ms', zh: '在此时间内离开视为同时消失，毫秒'}

instance-expired:
  summary: {en: 'An instance was removed because its heartbeats stopped', zh: '实例因心跳停止被移除'}
  says:
    # Its last heartbeat is known.
    main:
      title: {en: '{subject} was removed because its heartbeats stopped', zh: '{subject} 因心跳停止被移除'}
      text:
        en: '{affected} removed {subject} because no heartbeat arrived. {from} logged the last heartbeat {lastBeatBeforeMs} earlier.'
        zh: '{affected} 因没有收到心跳移除了 {subject}。日志中最后一次心跳在 {lastBeatBeforeMs} 前，位于 {from}。'
      advice:
        - en: 'This is normal if the client was stopped or killed. If it is running, check whether it can reach {from}, where it sent its heartbeats.'
          zh: '若客户端已停止或被终止，属预期现象。若仍在运行，请检查客户端能否访问接收其心跳的节点 {from}。'
    # No heartbeat is in the logs.
    unheard:
      title: main
      text:
        en: '{affected} removed {subject} because no heartbeat arrived. The logs show no heartbeat in the minute before.'
        zh: '{affected} 因没有收到心跳移除了 {subject}。日志中没有此前一分钟内的心跳。'
      advice:
        - {en: 'This is normal if the client was stopped or killed.', zh: '若客户端已停止或被终止，属预期现象。'}
    # It is removed several times without a heartbeat in between.
    stays:
      title: {en: '{subject} {ended|was|is} removed again and again, always with the same old heartbeat', zh: '{subject} 被反复移除，且最后一次心跳始终未变'}
      text:
        en: '{affected} set out to remove {subject} {count} times, and no heartbeat came in between. So the removal does not work{if cluster}, or another node sends the instance back{/}.'
        zh: '{affected} {count} 次尝试移除 {subject}，其间没有新的心跳：移除没有生效{if cluster}，或其他节点又把该实例同步了回来{/}。'
      advice:
        - en: 'Nacos 1.x removes it by a request to itself: see in naming-server.log and the access log why that fails (login, context path, proxy). {if cluster}Compare the member lists and the clocks of all nodes.{/} A restart of {affected} clears it.'
          zh: 'Nacos 1.x 通过向自身发请求来移除实例：请在 naming-server.log 和访问日志中查看该请求为何失败（鉴权、上下文路径、代理）{if cluster}，并核对各节点的成员列表和时钟{/}。重启 {affected} 可清除该实例。'
    # The line of the removal says when the last one came.
    told:
      title: {en: '{subject} was removed {lastBeatBeforeMs} after its last heartbeat', zh: '{subject} 在最后一次心跳 {lastBeatBeforeMs} 后被移除'}
      text:
        en: '{affected} removed {subject} because no heartbeat arrived. The node logged that the last heartbeat came {lastBeatBeforeMs} earlier.'
        zh: '{affected} 因没有收到心跳移除了 {subject}；据该行日志，最后一次心跳在 {lastBeatBeforeMs} 前。'
      advice:
        - en: 'This is normal if the client was stopped or killed. If it took much more than 30 s, the instance has longer timeouts, or the node did not check it earlier.'
          zh: '若客户端已停止或被终止，属预期现象。若远超 30 秒，说明实例设置了更长的超时，或该节点此前没有检查该实例。'
    # That was far longer ago than its timeout.
    overdue:
      title:
        en: '{subject} was removed far too late: its last heartbeat was at least {lastBeatBeforeMs} old'
        zh: '{subject} 被移除得太晚：其最后一次心跳至少在 {lastBeatBeforeMs} 之前'
      text:
        en: 'It stayed in the list of {affected} long after its timeout{if cluster}, or another node got its heartbeats until {affected} became responsible{/}.'
        zh: '该实例超时后仍长期留在 {affected} 的列表中{if cluster}；或者在 {affected} 接管之前，其心跳一直由其他节点接收{/}。'
      advice:
        - en: 'Run nacoscope on naming-server.log{if cluster} of all nodes{/}: it shows whether earlier removals failed{if cluster}, or the nodes disagreed about their members{/}.'
          zh: '请用 nacoscope 分析{if cluster}所有节点的{/} naming-server.log：从中可以看出此前的移除是否失败{if cluster}，或各节点的成员列表是否不一致{/}。'
    # Its client had asked for its removal.
    goodbye:
      title: {en: '{subject} was removed after its client had left', zh: '{subject} 的客户端退出后，实例被移除'}
      text:
        en: '{affected} removed {subject} because no heartbeat arrived for {lastBeatBeforeMs}. The client had asked for the removal and then stopped. Its request was refused, or did not reach {affected}.'
        zh: '{affected} 因没有收到心跳移除了 {subject}，此时距日志中最后一次心跳 {lastBeatBeforeMs}。客户端此前已请求注销并停止；该请求被拒绝，或没有到达 {affected}。'
      advice:
        - {en: 'Nothing to do for the instance. See the related findings for why the request was refused.', zh: '该实例无需处理；请求被拒绝的原因见相关发现。'}
    # Several times.
    again:
      title: {en: '{subject} was removed at least {count} times because no heartbeat came', zh: '{subject} 因没有心跳被移除至少 {count} 次'}
      text:
        en: '{affected} removed {subject} {count} times because no heartbeat arrived, and each time it registered again later. This happens when a process is killed and started again.'
        zh: '{affected} 因没有收到心跳 {count} 次移除 {subject}，之后它每次又重新注册。进程被强制结束后再启动就是这样。'
      advice:
        - en: 'Stop the process normally (SIGTERM, not SIGKILL): then it deregisters, and consumers do not call it for 30 s more. If nobody stops it, find out why it dies.'
          zh: '请正常结束进程（SIGTERM 而非 SIGKILL），它会自行注销，消费者不会在 30 秒内继续调用它。若无人结束它，请查明其退出原因。'
    # The first check after a sleep.
    slept:
      title:
        en: '{affected} slept or stood still for {silentMs}, and then removed {count} {count|instance|instances}: {detail}'
        zh: '{affected} 休眠或停顿了 {silentMs}，恢复后移除了 {count} 个实例：{detail}'
      text:
        en: 'It logged nothing in that time and was not restarted. Afterwards its clients looked silent. Those that still run register again by themselves.'
        zh: '其间它没有写任何日志，也没有重启。恢复后，客户端都被视为已无响应。仍在运行的客户端会自行重新注册。'
      advice:
        - en: 'Keep the machine of {affected} awake; if it did not sleep, check the GC log and the load of its host.'
          zh: '请避免 {affected} 所在的机器休眠；若并未休眠，请检查 GC 日志和主机负载。'
    # Several instances of one host at once.
    host:
      title: {en: '{count} instances on {detail} were removed because no heartbeat came', zh: '{detail} 上的 {count} 个实例因没有心跳被移除'}
      text:
        en: '{affected} removed {count} instances on {detail} within seconds, because no heartbeat arrived from any of them. So they were stopped together, or their host was off or cut off.'
        zh: '{affected} 在数秒内移除了 {detail} 上的 {count} 个实例，因为都没有收到心跳：它们被同时停止，或所在主机关机、断网。'
      advice:
        - {en: 'Unless that was planned, check whether the applications on {detail} run and can reach {affected}.', zh: '若非计划内操作，请检查 {detail} 上的应用是否在运行，以及能否访问 {affected}。'}
  false-positives:
    - en: 'The instance may be alive: its heartbeats may have gone to a node whose access log was not read.'
      zh: '实例可能仍然存活：其心跳可能发到了未读取访问日志的节点。'
  limits:
    one-host: {en: 'removals on one host within this time are reported together, ms', zh: '同一主机的实例在此时间内被移除时合并为一条，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/12707

mass-expiry:
  summary: {en: 'A node removed many running instances at once', zh: '节点在短时间内移除了大量存活的实例'}
  says:
    # The members had changed before.
    main:
      title: {en: '{affected} removed {count} running instances at once', zh: '{affected} 在短时间内移除了 {count} 个存活的实例'}
      text:
        en: 'Within seconds {affected} removed {count} instances whose clients were sending heartbeats.{if cluster} Its member list had just changed: it had become responsible for these instances, but their heartbeats had gone to another node.{/}'
        zh: '{affected} 在数秒内移除了 {count} 个实例，而其客户端仍在发送心跳。{if cluster}此前其成员列表发生变化：它成为这些实例的责任节点，而在此之前心跳都发往另一节点。{/}'
      advice:
        - en: '{if cluster}Change one member at a time, more than a minute apart.{/} Raise preserved.ip.delete.timeout in the clients, or use gRPC clients (2.x and later). The instances come back with their next heartbeat or registration.'
          zh: '{if cluster}每次只变更一个成员，间隔一分钟以上；{/}调大客户端的 preserved.ip.delete.timeout，或使用 gRPC 客户端（2.x 及以后）。实例会随下一次心跳或注册恢复。'
    # No change of the members stands before it.
    unmoved:
      title: main
      text:
        en: 'Within seconds {affected} removed {count} instances whose clients were sending heartbeats. {if cluster}Its member list had not changed: the{/}{if standalone}The{/} node may have been paused, or the heartbeats were lost in the network.'
        zh: '{affected} 在数秒内移除了 {count} 个实例，而其客户端仍在发送心跳。{if cluster}此前其成员列表没有变化：{/}该节点可能停顿过，或心跳在途中丢失。'
      advice: main
  false-positives:
    - en: 'It looks the same when many instances with a short timeout (preserved.ip.delete.timeout below 15 s) are stopped together.'
      zh: '同时停止的多个实例若自行设置了较短的超时（preserved.ip.delete.timeout 小于 15 秒），看起来会完全相同。'
  limits:
    least: {en: 'how many running instances one node must remove', zh: '同一节点移除多少个存活实例才算大量'}
    together: {en: 'removals within this time are reported together, ms', zh: '间隔在此时间内的移除视为同一次，毫秒'}
  see:
    - https://github.com/alibaba/nacos/issues/7697
    - https://github.com/alibaba/nacos/issues/8090

offline-forgotten:
  summary: {en: 'An offline instance left, registered again and was online', zh: '已下线的实例离开后重新注册，恢复为上线'}
  says:
    # It was away for longer than its offline state is kept.
    record:
      title: {en: '{subject} came back online: it was away so long that Nacos deleted its offline state', zh: '{subject} 重新上线：实例消失过久，Nacos 已清理其下线状态'}
      text:
        en: '{subject} was offline when it left. By design, Nacos deletes the offline state 60 s after an instance is gone. So the instance was online when it registered again: {affected} {affected|lists|list} it {backAfterMs} after it was taken offline.'
        zh: '{subject} 消失时处于下线状态。按照设计，实例消失 60 秒后 Nacos 会删除其下线状态，因此重新注册后直接上线：下线 {backAfterMs} 后出现在 {affected} 上。'
      advice:
        - en: 'If instances must stay offline during a longer restart, raise {setting:naming.clean.expired-metadata.expired-time} (60000 ms by default), or take them offline again after they register.'
          zh: '若实例需要在耗时更长的重启后保持下线，请调大 {setting:naming.clean.expired-metadata.expired-time}（默认 60000 毫秒），或在注册后再次下线。'
    # 1.x, which keeps the state in the instance only.
    v1:
      title: {en: 'The offline state of {subject} was lost', zh: '{subject} 的下线状态丢失'}
      text:
        en: 'This version stores enabled=false in the instance itself. {subject} left the list and registered again, so it was online: {affected} {affected|lists|list} it again {backAfterMs} after it was taken offline. Nobody clicked Online.'
        zh: '该版本把 enabled=false 保存在实例上。{subject} 离开列表后重新注册，随即恢复上线：下线 {backAfterMs} 后重新出现在 {affected} 上，无人执行上线。'
      advice:
        - en: 'If {subject} must not get traffic, take it offline again or stop its process. {if <2.2}Nacos {since:offlineOutlives} and later keep the offline state (2.0.x after it logs "Upgrade to 2.0.X").{/}'
          zh: '若需保持下线，请再次下线 {subject} 或停止其进程。{if <2.2}Nacos 从 {since:offlineOutlives} 起会保留下线状态（2.0.x 在记录“Upgrade to 2.0.X”之后）。{/}'
  false-positives:
    - en: 'It looks the same when a new release starts after a long stop, and that release usually should be online.'
      zh: '长时间停机后重新投入使用的新版本看起来完全相同，而它通常本来就应当上线。'
  see:
    - https://github.com/alibaba/nacos/issues/11627
    - https://github.com/alibaba/nacos/issues/5243

offline-inherited:
  summary: {en: 'A new instance got the offline state of the previous one', zh: '新注册的实例沿用了之前的下线状态'}
  says:
    # The one before died while it was offline.
    main:
      title: {en: '{subject} was offline from the moment it registered', zh: '{subject} 一注册就处于下线状态'}
      text:
        en: '{subject} registered while Nacos still kept the offline state of the previous instance. It is registered on {affected}, but not listed.'
        zh: '{subject} 注册时，Nacos 仍保留着旧实例的下线状态：新实例已注册在 {affected} 上，但不在列表中。'
      advice:
        - en: 'Put it online if it should get traffic (the console''s Online button, or PUT with enabled=true).'
          zh: '若该实例需要接收流量，请执行上线（控制台的“上线”按钮，或 PUT enabled=true）。'
    # The same process over a new connection.
    reconnect:
      title: {en: '{subject} reconnected and stayed offline on {affected}', zh: '{subject} 重连后在 {affected} 上仍保持下线'}
      text:
        en: 'The client of {subject} registered it again over a new connection. It stays offline on {affected}, which is correct.'
        zh: '{subject} 的客户端通过新连接重新注册；实例在 {affected} 上继续保持下线，符合预期。'
    # The one before was stopped in order, or an Online follows.
    deploy:
      title: {en: '{subject} restarted and stayed offline', zh: '{subject} 启动后沿用了之前的下线状态'}
      text: main
      advice:
        - en: 'Many deployments do this: offline, stop, start, online. Without the last step the instance gets no traffic: put it online.'
          zh: '许多发布流程都会如此：下线、停止、启动、上线。若之后没有执行上线，该实例不会接收流量，请执行上线。'
  false-positives:
    - en: 'A rolling deployment (offline, stop, start, online) does this on purpose. Somebody may have put the instance online after the end of the logs.'
      zh: '滚动发布（下线、停止、启动、上线）会有意经过该状态；日志结束之后才执行的上线无法看到。'
  see:
    - https://github.com/alibaba/nacos/issues/14606

offline-lost-in-burst:
  summary: {en: 'A parallel change overwrote the offline state of an instance', zh: '并发变更覆盖了实例的下线状态'}
  says:
    main:
      title: {en: 'Another change of the service overwrote the offline state of {subject}', zh: '{subject} 的下线被该服务的另一次变更覆盖'}
      text:
        en: '{subject} was taken offline through {node} while another instance of the service was changed. This version always writes the whole list of a service. The other change wrote back an old list, and {affected} listed {subject} again {backAfterMs} later.'
        zh: '{subject} 经 {node} 下线时，该服务的另一个实例也在变更。该版本总是写入整个服务的列表：另一次变更写回了之前读取的列表，{backAfterMs} 后 {affected} 又列出 {subject}。'
      advice:
        - en: 'Take {subject} offline again, and change the instances of a service one by one. Nacos {since:instancesApart} and later store each instance separately.'
          zh: '请再次下线 {subject}，并对同一服务的实例逐个变更。{since:instancesApart} 起各实例分开存储。'
  false-positives:
    - en: 'An older copy from another node can also undo an offline (undone-by-peer). Then the other change of the service is a coincidence.'
      zh: '其他节点的旧副本同样可能撤销下线（undone-by-peer），此时同时发生的另一个变更只是巧合。'
  see:
    - https://github.com/alibaba/nacos/issues/3466
    - https://github.com/alibaba/nacos/issues/4460

offline-record-expired:
  summary: {en: 'A node deleted the offline state of a running instance', zh: '节点删除了存活实例的下线状态'}
  says:
    main:
      title: {en: 'The offline state of {subject} was deleted although the instance {ended|was|is} alive', zh: '{subject} 仍然存活，但其下线状态已被删除'}
      text:
        en: 'A node deleted the metadata that keeps {subject} offline, although the instance {ended|was|is} registered on {affected}. The nodes {ended|kept|keep} it offline until the next change of the service. Then it {ended|went|goes} online, although nobody clicked Online.'
        zh: '某节点删除了使 {subject} 保持下线的元数据，而该实例仍注册在 {affected} 上。删除元数据不会重建列表：在该服务下一次变更之前仍保持下线，之后无人操作也会恢复上线。'
      advice:
        - {en: 'Take {subject} offline again now: the next change of its service puts it online.', zh: '请立即再次下线 {subject}：该服务下一次变更就会使它上线。'}
        - en: 'This happens after a client reconnects or a Nacos node restarts. Another node removes the old copy of the client, and the metadata with it (after {setting:naming.clean.expired-metadata.expired-time}, 60 s by default). From {fixed:10975} on it happens if a node logs the disconnect of the old connection after the "Client change" of the new one.'
          zh: '客户端重连或 Nacos 节点重启后会出现：其他节点仍会清理该客户端的旧副本，并连带删除元数据（在 {setting:naming.clean.expired-metadata.expired-time} 之后，默认 60 秒）。自 {fixed:10975} 起，若节点先记录新连接的“Client change”、后记录旧连接断开，就会发生。'
    # The provider has deregistered; only the connection that it had to a failed node is left.
    reconnect:
      title: {en: 'The offline state of {subject} was deleted while its earlier connection was still held', zh: '{subject} 的旧连接尚未清除，其下线状态已被删除'}
      text:
        en: '{subject} had reconnected when a node failed, and has deregistered since. Its offline state was then deleted while {affected} still held the earlier connection. The stopped instance can be listed again until that connection is dropped.'
        zh: '{subject} 在节点故障时重连过，之后已注销。随后其下线状态被删除，而 {affected} 仍保留着旧连接：在旧连接清除之前，这个已停止的实例可能再次出现在列表中。'
      advice:
        - {en: 'Nacos drops the earlier connection by itself, within about three minutes.', zh: 'Nacos 会在约 3 分钟内自行清除旧连接。'}
  measures:
    offlineForMs: {en: 'offline for', zh: '下线时长'}
  false-positives:
    - en: 'The lines of a gRPC client do not name its port. If the service has several instances at one IP, the deleted state may belong to another one that is gone. Then the finding is marked as only possible.'
      zh: 'gRPC 客户端的日志不含端口。若同一 IP 上有该服务的多个实例，被删除的状态可能属于已离开的相邻实例；此时仅以“可能”给出。'
  see:
    - https://github.com/alibaba/nacos/issues/11890
    - https://github.com/alibaba/nacos/issues/10975

operation-failed:
  summary: {en: 'A node refused an operation, or the operation failed', zh: '操作被节点拒绝或执行失败'}
  parts:
    later: {en: 'The change may still have been applied later.', zh: '该操作之后仍可能被执行。'}
  says:
    # Refused.
    main:
      title: {en: '{node} refused the operation on {subject} ({status})', zh: '{node} 拒绝了对 {subject} 的操作（{status}）'}
      text: {en: 'Nothing was changed.', zh: '没有产生任何变更。'}
      advice:
        - en: '400: the service or instance does not exist there{if cluster}, or the nodes have different member lists{/}. 403: no permission. 404: no such API; Nacos {since:legacyAPIsGone} and later have only v3.'
          zh: '400：该节点上没有此服务或实例{if cluster}，或各节点的成员列表不一致{/}；403：没有权限；404：没有该接口，{since:legacyAPIsGone} 起只有 v3 接口。'
    # 3.x no longer has this API.
    410:
      case: gone
      title:
        en: '{node} no longer has this API: the operation on {subject} did not happen (410)'
        zh: '{node} 已停用该接口，对 {subject} 的操作没有执行（410）'
      text:
        en: 'On 3.x the old admin and console APIs are switched off. Nothing was changed.'
        zh: '3.x 默认关闭旧的管理与控制台接口，没有产生任何变更。'
      advice:
        - en: '{if >=3}Use {path:instance}, or set {setting:api.compatibility.admin.enabled}=true.{/}'
          zh: '{if >=3}请使用 {path:instance}，或设置 {setting:api.compatibility.admin.enabled}=true。{/}'
    # 3.2 and later have no API of that version.
    404:
      case: legacy
      title:
        en: '{node} no longer has the requested API: the operation on {subject} did not happen ({status})'
        zh: '{node} 已没有所请求的接口，对 {subject} 的操作没有执行（{status}）'
      text:
        en: 'Nacos {since:legacyAPIsGone} and later have no v1 and v2 APIs. Nothing was changed.'
        zh: 'Nacos {since:legacyAPIsGone} 起没有 v1 和 v2 接口，没有产生任何变更。'
      advice:
        - en: '{if >=3}Use the v3 API ({path:instance}), or install the plugin nacos-api-legacy-adapter{if cluster} on all nodes{/}.{/}'
          zh: '{if >=3}请使用 v3 接口（{path:instance}），或{if cluster}在所有节点上{/}安装插件 nacos-api-legacy-adapter。{/}'
    # The node could not do it.
    5xx:
      case: unfinished
      title: {en: 'The operation on {subject} failed on {node} ({status})', zh: '{node} 上对 {subject} 的操作失败（{status}）'}
      text: {en: '{later}', zh: '{later}'}
      advice:
        - en: 'First check whether it took effect. If not, repair the link or the raft group, and try again.'
          zh: '请先确认是否已生效；若未生效，修复网络或 Raft 组后再重试。'
    # The same, by the logged duration of the request.
    5xx-quick:
      case: failedAtOnce
      title: {en: 'The operation on {subject} failed on {node} ({status})', zh: '{node} 上对 {subject} 的操作失败（{status}）'}
      text:
        en: '{node} answered after {tookMs}, so nothing timed out.'
        zh: '{node} 在 {tookMs} 后即应答，因此并非超时。'
      advice:
        - {en: 'Read the error in the logs of {node} at that time, fix its cause, and try again.', zh: '请查看 {node} 当时记录的错误，排除原因后重试。'}
    5xx-forward:
      case: forwardTimedOut
      title: {en: 'The operation on {subject} failed on {node} ({status})', zh: '{node} 上对 {subject} 的操作失败（{status}）'}
      text:
        en: '{node} answered after {tookMs}. {if cluster}A failure after 2 or 4 s means that the responsible node did not answer.{/} {later}'
        zh: '{node} 在 {tookMs} 后应答。{if cluster}约 2 或 4 秒表示转发的目标节点没有响应。{/}{later}'
      advice: 5xx
    5xx-raft:
      case: raftTimedOut
      title: {en: 'The operation on {subject} failed on {node} ({status})', zh: '{node} 上对 {subject} 的操作失败（{status}）'}
      text:
        en: '{node} answered after {tookMs}. A failure after 5 to 10 s means that Raft could not write. {later}'
        zh: '{node} 在 {tookMs} 后应答。5 至 10 秒表示 Raft 无法写入。{later}'
      advice: 5xx
    # The node could not do it at once, and it was done later.
    5xx-done:
      case: done
      title:
        en: '{node} returned {status} for the operation on {subject}, but the change was applied'
        zh: '{node} 对 {subject} 的操作返回 {status}，但之后仍被执行'
      text:
        en: 'The request was not lost: the change was applied {delayMs} after it arrived.'
        zh: '请求没有丢失：该变更在请求到达 {delayMs} 后生效。'
      advice:
        - {en: 'Do not repeat it.', zh: '无需重复执行。'}
    # Perhaps an error inside a 200.
    200:
      case: hidden
      title: {en: 'The operation on {subject} may have failed although it returned 200', zh: '对 {subject} 的操作返回 200，但可能已失败'}
      text:
        en: '{node} returned 200 with {bytes} bytes; a success has 42 or 53. The v2 and v3 APIs return some errors with status 200, and no node logged the change.'
        zh: '{node} 返回 200，响应为 {bytes} 字节，而成功时为 42 或 53 字节。v2、v3 接口会把部分错误放在 200 响应内，且没有节点记录该变更。'
      advice:
        - {en: 'Repeat the request and read the code in the response.', zh: '请重新执行，并查看响应中的 code。'}
  measures:
    bytes: {en: 'bytes', zh: '字节数'}
    delayMs: {en: 'delay', zh: '延迟'}
    status: {en: 'status', zh: '状态码'}
    tookMs: {en: 'response time', zh: '耗时'}
  false-positives:
    - en: 'A response with status 200 and an unusual size counts as an error. A proxy that changes the response has the same effect.'
      zh: '大小异常的 200 响应会被视为内含错误；改写响应的代理也会造成同样结果。'

operation-missed-target:
  summary: {en: 'A request named the wrong namespace, group, cluster or kind of instance', zh: '请求的命名空间、分组、集群或实例类型有误'}
  says:
    # Another namespace or group.
    main:
      title:
        en: 'The request named {subject}, which does not exist; its address is registered elsewhere'
        zh: '请求所指的 {subject} 不存在，该地址注册在别处'
      text:
        en: 'The request through {node} returned 200 and changed nothing. No node logged {subject}, but the same address is registered for a service of that name in {detail} (namespace / group).'
        zh: '经 {node} 的请求返回 200，但没有任何变化。没有节点的日志提到 {subject}，而同一地址注册在 {detail}（命名空间 / 分组）的同名服务下。'
      advice:
        - {en: 'Try again with the namespace and group of the registered instance: {detail}.', zh: '请使用已注册实例的命名空间和分组重新执行：{detail}。'}
    # Another Nacos cluster.
    cluster:
      title:
        en: 'The request for {subject} changed nothing: the instance is in the Nacos cluster {detail}'
        zh: '针对 {subject} 的请求没有生效：该实例位于 Nacos 集群 {detail}'
      text:
        en: 'The request through {node} returned 200, but named another cluster or none. Nacos does not check that a PUT matches an instance.'
        zh: '经 {node} 的请求返回 200，但指定了其他集群或未指定集群。Nacos 不检查 PUT 请求是否对应已有实例。'
      advice:
        - {en: 'Repeat the request with clusterName={detail}.', zh: '请加上 clusterName={detail} 重新发送请求。'}
    # The address has a persistent and an ephemeral instance.
    twin:
      title:
        en: '{subject} stayed listed: it was registered as both a persistent and an ephemeral instance'
        zh: '{subject} 仍在列表中：它同时注册为持久实例和临时实例'
      text:
        en: 'The request through {node} changed only one of the two. Consumers still get the other, even unhealthy if the service is below its protection threshold.'
        zh: '经 {node} 的请求只作用于其中一个。消费者仍会拿到另一个；服务低于保护阈值时，即使它不健康也是如此。'
      advice:
        - {en: 'Remove the instance that is not needed; the persistent one needs ephemeral=false.', zh: '请移除不需要的那个实例；移除持久实例需要加上 ephemeral=false。'}
    # The instance is persistent.
    persistent:
      title:
        en: '{subject} was not removed: it is persistent, but the request was for an ephemeral instance'
        zh: '{subject} 未能移除：该实例是持久实例，请求指定的却是临时实例'
      text:
        en: 'The request through {node} returned 200 and removed nothing on any node. {subject} was registered with ephemeral=false, so the removal also needs ephemeral=false.'
        zh: '经 {node} 的请求返回 200，但所有节点都没有移除任何实例。{subject} 以 ephemeral=false 注册，不带 ephemeral=false 的注销请求对其无效。'
      advice:
        - en: 'Remove it with ephemeral=false. A client must register and deregister with the same value. If the instance should end with its process, register it as ephemeral (the default).'
          zh: '请使用 ephemeral=false 注销。客户端注册与注销时该参数必须一致；若实例无需在进程结束后保留，请注册为临时实例（默认）。'
    # The instance is ephemeral.
    ephemeral:
      title:
        en: '{subject} was not removed: it is ephemeral, but the request was for a persistent instance'
        zh: '{subject} 没有被移除：它是临时实例，而请求针对持久实例'
      text:
        en: 'The request through {node} returned 200 and removed nothing on any node: it has ephemeral=false, but {subject} is ephemeral.'
        zh: '经 {node} 的请求返回 200，但所有节点都没有移除任何实例：请求带有 ephemeral=false，而 {subject} 是临时实例。'
      advice:
        - {en: 'Try again without ephemeral=false.', zh: '请去掉 ephemeral=false 后重新执行。'}
  false-positives:
    - en: 'A script may send the same request to every namespace on purpose. Then only one request finds the instance.'
      zh: '依次向每个命名空间发送同一请求的脚本，本来就只会命中其中一个。'

requests-refused:
  summary: {en: 'A node refuses the heartbeats or registrations of a client', zh: '节点拒绝客户端的心跳或注册'}
  parts:
    unserved:
      en: '{node} answered {count} heartbeats or registrations from {detail} with {status}, so the client cannot keep its instance listed.'
      zh: '{node} 对来自 {detail} 的 {count} 次心跳或注册返回 {status}，该客户端的实例无法保留在列表中。'
  says:
    # Its lines name the instance.
    main:
      title: {en: '{node} refuses the requests of {subject} ({status})', zh: '{node} 拒绝 {subject} 的请求（{status}）'}
      text:
        en: '{node} answered {count} heartbeats or registrations of {subject} with {status}. They come from {detail}. If its heartbeats are refused, an instance is removed after 30 s. If its registration is refused, it is never listed.'
        zh: '{node} 对 {subject} 的 {count} 次心跳或注册返回 {status}，请求来自 {detail}。心跳被拒绝的实例会在 30 秒后被移除，无法注册的实例不会出现在列表中。'
      advice:
        - en: 'Check which user the client on {detail} logs in as, and whether that user may write to its namespace. If authentication was just switched on, the client may not log in at all.'
          zh: '请检查 {detail} 上的客户端以哪个用户登录，以及该用户是否有其命名空间的写权限。若刚开启鉴权，客户端可能根本没有登录。'
        - en: 'On {since:loginRequired} and later clients must log in unless {setting:auth.enabled}=false is set. An upgrade alone can lock them out.'
          zh: '3.3.0 起，除非设置 {setting:auth.enabled}=false，客户端都必须登录：仅升级版本就可能使其被拒绝。'
    # Only who asks is known.
    unnamed:
      title: {en: '{node} refuses the registrations and heartbeats of {detail} ({status})', zh: '{node} 拒绝 {detail} 的注册与心跳（{status}）'}
      text:
        en: '{node} answered {count} heartbeats or registrations from {detail} with {status}. The log does not name the instances. They are removed after 30 s, or never listed.'
        zh: '{node} 对来自 {detail} 的 {count} 次心跳或注册返回 {status}。涉及哪些实例写在未记录的请求体中；它们会在 30 秒后被移除，或不会出现在列表中。'
      advice: main
    # The node fails, and no later registration worked.
    failed:
      title: {en: '{node} could not register {key} ({status})', zh: '{node} 未能注册 {key}（{status}）'}
      text:
        en: '{node} answered {count} registrations from {detail} with {status}. No later one worked in the logs that were read.'
        zh: '{node} 对来自 {detail} 的 {count} 次注册返回 {status}。已读取的日志中此后没有成功的注册。'
      advice:
        - en: 'Read nacos.log and naming-server.log of {node} at that time: they say why. {if cluster}Often the cluster has no leader, or the node that is responsible does not answer.{/} Then start the application again.'
          zh: '请查看 {node} 同一时间的 nacos.log 和 naming-server.log 了解原因。{if cluster}常见原因是集群没有 Leader，或责任节点无响应。{/}之后重新启动该应用。'
    # Heartbeats that the node does not serve.
    unavailable:
      title: {en: '{node} refuses the heartbeats from {detail} ({status})', zh: '{node} 拒绝了来自 {detail} 的心跳（{status}）'}
      text:
        en: '{node} answered {count} heartbeats from {detail} with {status}, and no later one worked. Its HTTP clients can neither register nor ask for lists there. Before {since:servesWithoutLeader}, a node is DOWN until it has had a raft leader.'
        zh: '{node} 对来自 {detail} 的 {count} 次心跳返回了 {status}，之后也没有成功过。HTTP 客户端无法在该节点注册或查询列表。{since:servesWithoutLeader} 之前，节点在有 Raft Leader 之前状态一直是 DOWN。'
      advice:
        - en: '{if cluster}Send the HTTP clients to the other nodes until {node} serves again. {/}protocol-raft.log of {node} shows whether it lacks a leader.'
          zh: '{if cluster}在 {node} 恢复服务之前，请让 HTTP 客户端连接其他节点。{/}{node} 是否缺少 Leader 见其 protocol-raft.log。'
    # The version of the node has no v1 and v2 APIs.
    404:
      case: legacy
      title: {en: '{node} no longer has the API by which {key} registers ({status})', zh: '{node} 已没有 {key} 注册所用的接口（{status}）'}
      text:
        en: '{unserved} Nacos {since:legacyAPIsGone} and later have no v1 and v2 APIs. Clients of 1.x need them.'
        zh: '{unserved}Nacos {since:legacyAPIsGone} 起没有 v1 和 v2 接口，而 1.x 客户端依赖这些接口。'
      advice:
        - en: 'Upgrade the client on {detail} to 2.x or later, or install the plugin nacos-api-legacy-adapter{if cluster} on all nodes{/}.'
          zh: '请将 {detail} 上的客户端升级到 2.x 或更高版本，或{if cluster}在所有节点上{/}安装插件 nacos-api-legacy-adapter。'
    # The old client API is switched off.
    410:
      case: gone
      title: {en: '{node} has switched off the API by which {key} registers (410)', zh: '{node} 已停用 {key} 注册所用的接口（410）'}
      text: {en: '{unserved} The v1 and v2 APIs for clients are switched off.', zh: '{unserved}面向客户端的 v1 和 v2 接口已停用。'}
      advice:
        - en: 'Upgrade the client on {detail} to 2.x or later, or set {setting:api.compatibility.client.enabled}=true{if cluster} on all nodes{/}.'
          zh: '请将 {detail} 上的客户端升级到 2.x 或更高版本，或{if cluster}在所有节点上{/}设置 {setting:api.compatibility.client.enabled}=true。'
    # The path is not found, and the version is unknown or should have it.
    missing:
      title: {en: '{node} does not serve the path by which {key} registers ({status})', zh: '{node} 不提供 {key} 注册所用的路径（{status}）'}
      text: {en: '{unserved} The context path is wrong, or the node does not have this API.', zh: '{unserved}上下文路径有误，或节点没有该接口。'}
      advice:
        - en: 'Compare the context path of the client on {detail} with that of {node}. If {node} runs {since:legacyAPIsGone} or later, upgrade the client to 2.x or later, or install the plugin nacos-api-legacy-adapter{if cluster} on all nodes{/}.'
          zh: '请比较 {detail} 上的客户端与 {node} 的上下文路径。若 {node} 为 {since:legacyAPIsGone} 或更高版本，请将客户端升级到 2.x 或更高版本，或{if cluster}在所有节点上{/}安装插件 nacos-api-legacy-adapter。'
  false-positives:
    - {en: 'Somebody may be trying the API by hand, without a login.', zh: '可能有人在未登录的情况下手动调用接口。'}
  limits:
    least: {en: 'refusals of one instance in a row', zh: '同一实例连续被拒绝的次数'}
    apart: {en: 'refusals further apart than this are reported separately, ms', zh: '间隔超过此值视为两次事件，毫秒'}

reregistered-after-offline:
  summary: {en: 'An instance registered again after it was taken offline or removed', zh: '实例被下线或删除后又重新注册'}
  says:
    # The instance itself.
    main:
      title: {en: '{subject} registered again after it was {removal}', zh: '{subject} 被{removal}后又重新注册'}
      text:
        en: '{subject} was {removal} through {node}, but {affected} {affected|lists|list} it again {backAfterMs} later. It was registered again, and no heartbeat was refused before that. Common reasons are a restart, a reconnect, or a second process that registers the same address.'
        zh: '{subject} 经 {node} {removal}，{backAfterMs} 后又出现在 {affected} 上。它被重新注册，且之前没有被拒绝的心跳。常见原因是重启、重连，或另一个进程注册了同一地址。'
      advice:
        - en: 'Find out who registers {subject}: the cited registration shows the address. Stop that process. On {since:instancesApart} and later you can also take the instance offline (enabled=false) instead of deleting it; a registration does not undo that.'
          zh: '找出是谁注册了 {subject}（所引注册请求中有来源地址），并停止该进程。{since:instancesApart} 起也可以改为下线（enabled=false）而不是删除，重新注册不会撤销下线。'
    # A gRPC client of the address, whose port no line names.
    address:
      title: {en: '{subject}, or another instance at its address, was registered again', zh: '{subject}（或同一地址的另一个实例）重新注册'}
      text:
        en: '{subject} was {removal} through {node}. {backAfterMs} later a gRPC client at the same address registered with the service, and {affected} listed one more instance. The lines of a gRPC client do not name the port: it may be {subject} again, or an instance on another port.'
        zh: '{subject} 经 {node} {removal}。{backAfterMs} 后，同一地址的 gRPC 客户端向该服务注册，{affected} 上多出一个实例。gRPC 客户端的日志不含端口：可能是 {subject} 再次出现，也可能是其他端口上的实例。'
      advice:
        - en: 'Check which port the page of the service shows. If it is {subject}, take it offline again and find out why the process registered it.'
          zh: '在该服务的页面查看显示的是哪个端口。若是 {subject}，请再次下线，并查明该进程为何发起注册。'
  false-positives:
    - en: 'A planned restart or deployment looks the same: the logs do not show whether the registration was wanted.'
      zh: '计划内的重启或发布看起来完全相同：日志无法说明这次注册是否符合预期。'

service-empty:
  summary: {en: 'A service has no instances left', zh: '某服务已没有任何实例'}
  says:
    # No line says why.
    main:
      title: {en: '{subject} lost its last instance', zh: '{subject} 失去了最后一个实例'}
      text:
        en: '{detail} was the last instance of {subject}, and it left the lists of {affected}. The logs do not say why. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '{subject} 的最后一个实例 {detail} 从 {affected} 的列表中消失，没有日志说明原因。{subject} 的调用方{ended|当时|}在 Nacos 中找不到实例。'
      advice:
        - {en: '{ended|No action is needed, because|If} {subject} {ended|has an instance again|should run, start it}.', zh: '{ended|无需处理，|若 }{subject} {ended|已重新有了实例|需要运行，请启动该服务}。'}
    # Its provider deregistered it.
    left:
      title: main
      text:
        en: '{detail} was the last instance of {subject}, and it was deregistered. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '{subject} 的最后一个实例 {detail} 已注销。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。'
      advice: main
    # Its provider closed its connection.
    closed:
      title: main
      text:
        en: '{detail} was the last client that published {subject}, and it closed its connection, as a process does that ends. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '最后一个发布 {subject} 的客户端 {detail} 关闭了连接，进程退出时就是这样。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。'
      advice: main
    # Somebody else removed the last instance.
    asked:
      title: main
      text:
        en: 'A request from {detail} through {node} removed the last instance of {subject}. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '{detail} 经 {node} 的请求移除了 {subject} 的最后一个实例。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。'
      advice: main
    # Instances are registered and offline.
    offline:
      title: {en: '{subject} {ended|had|has} no instance online', zh: '{subject} 没有在线实例'}
      text:
        en: 'A request from {detail} through {node} took the last instance of {subject} offline. The service {ended|had|has} {hidden} registered {hidden|instance|instances}, but none {ended|was|is} online. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '{detail} 经 {node} 的请求下线了 {subject} 的最后一个在线实例。已注册的 {hidden} 个实例都不在线，{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。'
      advice:
        - {en: '{ended|No action is needed, because an instance is online again|Put at least one of its instances online}.', zh: '{ended|无需处理，已有实例重新上线|请至少将一个实例上线}。'}
    # No heartbeat came.
    silent:
      title: main
      text:
        en: '{detail} was the last instance of {subject}, and it was removed because no heartbeat came. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '{subject} 的最后一个实例 {detail} 因没有心跳被移除。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。'
      advice: main
    # The connection of the last client ended.
    disconnected:
      title: main
      text:
        en: '{detail} was the last client that published {subject}, and its connection ended. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '最后一个发布 {subject} 的客户端 {detail} 断开了连接。{subject} 的消费者{ended|当时|}在 Nacos 中找不到实例。'
      advice: main
    # A standalone node started again, and nobody registered it anew.
    starting:
      title: {en: '{subject} did not register again after {affected} started', zh: '{affected} 重新启动后，{subject} 没有再注册'}
      text:
        en: '{detail} was an instance of {subject} until {affected} stopped. A client that runs registers again by itself within a minute, and none did. Consumers of {subject} {ended|found|find} no instance in Nacos.'
        zh: '{affected} 停止之前，{detail} 是 {subject} 的实例。仍在运行的客户端会在一分钟内自行重新注册，但没有客户端这样做。{subject} 的调用方{ended|当时|}在 Nacos 中找不到实例。'
      advice: main
    # Several times.
    again:
      title: {en: '{subject} was without an instance for a while, {count} times', zh: '{subject} 有 {count} 次较长时间没有任何实例'}
      text:
        en: '{subject} had no instance {count} times; short gaps are not counted. The last gap lasted at least {emptyMs}.'
        zh: '{subject} 的最后一个实例有 {count} 次消失，且时间长于一次重启，最近一次至少持续 {emptyMs}。'
      advice: main
  measures:
    emptyMs: {en: 'empty for', zh: '无实例时长'}
    hidden: {en: 'offline instances', zh: '下线实例数'}
  false-positives:
    - {en: 'It is normal that a service has no instance if it is no longer used, or runs only at certain times.', zh: '已停用或只在特定时间运行的服务，本来就可以没有实例。'}
  limits:
    empty: {en: 'how long a service must be without an instance, ms', zh: '服务没有实例超过此时间才报告，毫秒'}

service-flapping:
  summary: {en: 'An instance keeps leaving and coming back', zh: '实例反复上线又消失'}
  says:
    # An instance.
    main:
      title: {en: '{subject} left and came back again and again', zh: '{subject} 反复上线又消失'}
      text:
        en: '{subject} left the list {count} times within {lastedMs} and came back each time. Each time consumers lose the instance and get it back.'
        zh: '{subject} 在 {lastedMs} 内从列表中消失 {count} 次，每次又重新出现。消费者也随之反复失去和恢复它。'
      advice:
        - en: 'Check the application log on {detail}. The process may crash and restart, its heartbeats may be late (long pauses, a slow network), or two processes may register the same address.'
          zh: '请检查 {detail} 上应用的日志：进程是否崩溃后反复重启，心跳是否过迟（长时间停顿、网络缓慢），或是否有两个进程注册了同一地址。'
    # The gRPC clients of one address, whose lines do not say the port.
    client:
      title: {en: 'The instance of {subject} on {detail} left and came back again and again', zh: '{detail} 上的 {subject} 实例反复上线又消失'}
      text:
        en: 'The client at {detail} left {subject} {count} times within {lastedMs} and came back each time. Each time consumers lose its instance and get it back.'
        zh: '{detail} 上的客户端在 {lastedMs} 内 {count} 次离开 {subject}，每次又重新注册。消费者也随之反复失去和恢复它。'
      advice: main
    # The heartbeats went on.
    beating:
      title: {en: '{affected} keeps removing {subject} although its heartbeats arrive', zh: '{affected} 反复移除 {subject}，但其心跳一直正常到达'}
      text:
        en: 'It removed {detail} {count} times within {lastedMs}, and a heartbeat brought it back each time. So the application ran, and the removals came from the server.'
        zh: '{lastedMs} 内它移除了 {detail} {count} 次，每次都因心跳而恢复。可见应用一直在运行，移除来自服务端。'
      advice:
        - en: 'If the service was deleted before, restart {affected}: 1.x can keep checking the instances of a deleted service. Otherwise see in the access log who sends the DELETE requests.'
          zh: '若该服务此前被删除过，请重启 {affected}：1.x 可能继续检查已删除服务的实例。否则请在访问日志中查看 DELETE 请求来自何处。'
    # Several instances of a service.
    several:
      title: {en: '{instances} instances of {subject} left and came back again and again', zh: '{subject} 的 {instances} 个实例反复上线又消失'}
      text:
        en: 'They left the list {count} times within {lastedMs} and came back each time. They include {detail}. Each time consumers lose them and get them back.'
        zh: '这些实例在 {lastedMs} 内共 {count} 次从列表中消失，每次又重新出现，其中包括 {detail}。消费者也随之反复失去和恢复它们。'
      advice: main
  measures:
    instances: {en: 'instances', zh: '实例数'}
    lastedMs: {en: 'duration', zh: '持续时间'}
  false-positives:
    - {en: 'A scheduled job looks the same if it registers for each run and is then killed.', zh: '每次运行时注册、随后被强制结束的定时任务看起来会完全相同。'}
  limits:
    least: {en: 'how many times an instance must leave', zh: '实例离开的次数'}
    apart: {en: 'an instance must leave again within this time, ms', zh: '在此时间内再次离开视为反复上线又消失，毫秒'}

undone-by-peer:
  summary: {en: 'An older copy from another node brought an instance back', zh: '其他节点的旧副本使实例重新出现'}
  says:
    # A copy that had not got the change.
    main:
      title: {en: 'An older copy from another node brought {subject} back on {affected}', zh: '其他节点的旧副本使 {subject} 重新出现在 {affected} 上'}
      text:
        en: '{subject} was {removal} through {node}, but {affected} {affected|lists|list} it again {backAfterMs} later. No registration or heartbeat explains that: the old state came from a node that had not received the change.'
        zh: '{subject} 经 {node} {removal}，{backAfterMs} 后 {affected} 又列出该实例。找不到对应的注册或心跳：旧状态来自尚未收到变更的节点。'
      advice:
        - en: 'If it is still listed, repeat the operation when the nodes can reach each other again. For the reason, see the findings on sync, members and raft at that time.'
          zh: '若实例仍在列表中，请在节点恢复互通后重新执行该操作；未能互通的原因见当时关于同步、成员与 Raft 的发现。'
    # 2.x and later: the instance comes by distro, that it is offline by raft.
    raft:
      title: {en: '{affected} listed {subject} again: its offline state was missing', zh: '{affected} 缺少 {subject} 的下线状态，又列出了它'}
      text:
        en: '{subject} was taken offline through {node}, but {affected} {affected|lists|list} it again {backAfterMs} later. Nacos copies the instance with distro, and its offline state with raft. Only the instance had reached {affected}.'
        zh: '{subject} 经 {node} 下线，{backAfterMs} 后 {affected} 又列出它。实例由 Distro 协议同步到 {affected}，而下线状态由 Raft 传播，尚未同步过来。'
      advice:
        - en: 'Until {affected} {affected|gets|get} raft updates again, clients that ask there still get {subject}. Repair raft on {affected}. If the instance is still listed afterwards, take it offline again.'
          zh: '在 {affected} 重新跟上 Raft 之前，向其查询的客户端仍会得到 {subject}。请先修复 {affected} 的 Raft；之后若仍被列出，请再次下线。'
  false-positives:
    - en: 'It looks the same if the line of a registration was lost, or is in a log that was not read.'
      zh: '如果注册请求的日志已丢失，或位于未读取的日志中，看起来会完全相同。'
  see:
    - https://github.com/alibaba/nacos/issues/10259

write-not-forwarded:
  summary: {en: 'A node executed a write although it was not responsible', zh: '写请求由非责任节点执行，没有转发'}
  says:
    # An instance was registered.
    register:
      title: {en: '{subject} was registered on {node}, which is not responsible for it', zh: '{subject} 注册在非责任节点 {node} 上'}
      text:
        en: 'v2 and v3 HTTP registrations are not forwarded to the responsible node. {subject} exists only on {node}, as long as it sends heartbeats there, and {affected} {affected|does|do} not list it.'
        zh: 'v2、v3 的 HTTP 注册不会转发给责任节点：只要在 {node} 上有心跳，{subject} 就只存在于 {node}，{affected} 不会列出该实例。'
      advice:
        - en: 'Use a gRPC client, or send all v2 and v3 HTTP writes of an instance to its responsible node.'
          zh: '请使用 gRPC 客户端，或把同一实例的 v2、v3 HTTP 写请求都发往其责任节点。'
    # An instance was removed.
    delete:
      title: {en: '{node} removed {subject} although it is not responsible for it', zh: '非责任节点 {node} 执行了 {subject} 的删除'}
      text:
        en: 'v2 and v3 HTTP writes are not forwarded to the responsible node. The removal may take effect only on {node}, or the next verification may undo it.'
        zh: 'v2、v3 的 HTTP 写请求不会转发给责任节点：删除可能只在 {node} 生效，或被下一次校验撤销。'
      advice: register
  false-positives:
    - en: 'Nacos {since:writesForwarded} and later forward v3 writes. If the logs show neither the version nor a forwarded copy, these writes are still reported, although nothing is wrong.'
      zh: '从 {since:writesForwarded} 起 Nacos 会转发 v3 写请求；若既没有读到版本，也没有读到含转发请求的日志，仍会给出此发现，但此时并无问题。'
  see:
    - https://github.com/alibaba/nacos/issues/14992

lost-in-restart:
  summary: {en: 'An instance was lost when several nodes restarted together', zh: '多个节点同时重启时实例丢失'}
  says:
    main:
      title: {en: '{subject} was lost when several nodes restarted together', zh: '多个节点同时重启时 {subject} 丢失'}
      text:
        en: 'Its client had just registered it on {affected}. Then {affected} loaded an older copy of that client from another node and removed the instance. The client does not know this, so it does not register again.'
        zh: '客户端刚在 {affected} 上注册了该实例，随后 {affected} 从其他节点加载了该客户端较旧的副本并移除了实例。客户端并不知情，不会重新注册。'
      advice:
        - {en: 'Restart its client, or {affected}. Next time restart the nodes one by one.', zh: '请重启其客户端或 {affected}。今后请逐个重启节点。'}
  false-positives:
    - {en: 'The client may have deregistered in the same half second.', zh: '客户端可能恰好在同一半秒内自行注销。'}
  see:
    - https://github.com/alibaba/nacos/issues/15857
