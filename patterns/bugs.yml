# The bugs of Nacos that make lists wrong, by the number of their public issue. `make patterns` generates the code and the
# table in docs/contributing/nacos.md. Rules and words name releases as {first:N}, {last:N} and {fixed:N}.
#
#   first, last  the affected releases; without `first`, all earlier ones
#   fixed        the first release with the fix on each branch (major version); only published releases, since users are sent to them
#   shown-by     the findings that observe its mechanism: RULE, RULE/VARIANT or the id of a reason; the first bug that fits is named
#   mechanism    what goes wrong
#   workaround   what helps until the upgrade
#   remains      what the fix leaves

4829:
  last: '1.4.1'
  fixed: ['1.4.2']
  shown-by: [ghost-instance]
  mechanism: {en: 'an instance that has no heartbeat check is never removed', zh: '没有心跳检查的实例永远不会被删除'}
  workaround: {en: 'register the instance again, and then remove it', zh: '重新注册该实例后再注销'}

4364:
  first: '1.3.1'
  last: '1.4.0'
  fixed: ['1.4.1']
  shown-by: [owner-unreachable]
  mechanism: {en: 'a member that times out stays responsible for its services', zh: '超时的成员仍是其服务的责任节点'}
  workaround: {en: 'remove the member from conf/cluster.conf on the other nodes, or start it', zh: '把该成员从其他节点的 conf/cluster.conf 中移除，或启动它'}

4510:
  first: '1.3.0'
  last: '1.3.0'
  fixed: ['1.3.1']
  shown-by: [owner-unreachable]
  mechanism: {en: 'a member that is DOWN stays responsible for its services', zh: '状态为 DOWN 的成员仍是其服务的责任节点'}
  workaround: {en: 'remove the member from conf/cluster.conf on the other nodes, or start it', zh: '把该成员从其他节点的 conf/cluster.conf 中移除，或启动它'}

4925:
  first: '1.4.1'
  last: '1.4.1'
  fixed: ['1.4.2']
  shown-by: [owner-unreachable]
  mechanism: {en: 'the other nodes can miss that a member is dead', zh: '其他节点可能察觉不到成员已宕机'}
  workaround: {en: 'remove the member from conf/cluster.conf on the other nodes, or start it', zh: '把该成员从其他节点的 conf/cluster.conf 中移除，或启动它'}

# The issue names no release. 1.4.4 handles the exceptions of the I/O reactor, and drops httpcore 4.4.1 (#7299).
7698:
  first: '1.4.0'
  last: '1.4.3'
  fixed: ['1.4.4']
  shown-by: [ghost-instance/deadClient]
  mechanism: {en: 'a node''s HTTP client dies, and it syncs nothing', zh: '节点的 HTTP 客户端失效，不再同步任何数据'}
  workaround: {en: 'restart the node', zh: '重启该节点'}

5169:
  first: '2.0.0'
  last: '2.0.0'
  fixed: ['2.0.1']
  shown-by: []
  mechanism: {en: 'nodes that are not responsible remove instances', zh: '非责任节点会删除实例'}
  workaround: {en: 'let the client register again', zh: '让客户端重新注册'}

8099:
  first: '2.0.0'
  last: '2.1.0'
  fixed: ['2.1.1']
  shown-by: [sync-behind/retries, sync-behind/answers]
  mechanism: {en: 'retries to a dead node delay the sync between the others', zh: '对宕机节点的重试拖慢其他节点之间的同步'}
  workaround: {en: 'remove the member from conf/cluster.conf on the other nodes, or start it', zh: '把该成员从其他节点的 conf/cluster.conf 中移除，或启动它'}

10975:
  first: '2.0'
  last: '2.2.4'
  fixed: ['2.3.0']
  shown-by: [offline-record-expired]
  mechanism: {en: 'an offline state is deleted after its client reconnects', zh: '客户端重连后下线状态被删除'}
  workaround: {en: 'take the instance offline again, or stop it within a minute of its offline', zh: '再次下线该实例，或在下线后一分钟内停止它'}
  remains: {en: 'Releases before 3.3.0 still lose an offline state after a quick reconnect.', zh: '3.3.0 之前的版本在客户端快速重连时仍会丢失下线状态。'}

11890:
  first: '2.0'
  last: '3.2.4'
  fixed: ['3.3.0']
  shown-by: [offline-record-expired]
  mechanism: {en: 'an offline state is deleted after a restart of a node, or a quick reconnect', zh: '节点重启或客户端快速重连后，下线状态被删除'}
  workaround: {en: 'take the instance offline again, or stop it within a minute of its offline', zh: '再次下线该实例，或在下线后一分钟内停止它'}

11701:
  first: '2.1.1'
  last: '2.3.0'
  fixed: ['2.3.1']
  shown-by: [copy-failed/batch, reasons-usual-java.batch-cast]
  mechanism: {en: 'a registration that becomes a batch is not copied', zh: '单个注册改为批量注册后无法同步'}
  workaround: {en: 'wait three minutes on 2.3.0; on earlier releases, try restarting the nodes that lack the instances, one by one', zh: '在 2.3.0 上等待 3 分钟；更早的版本可尝试逐个重启缺少实例的节点'}

10056:
  first: '2.1.2'
  last: '2.2.4'
  fixed: ['2.3.0']
  shown-by: [verify-loop, half-open-connection/again, wrong-listing/copy]
  mechanism: {en: 'copies fail every verification, and are dropped for seconds every 3 min', zh: '副本每次校验都失败，每 3 分钟被丢弃数秒'}
  workaround: {en: 'register each instance only once on a connection', zh: '每个实例在同一连接上只注册一次'}

10773:
  first: '2.2.0'
  last: '2.2.4'
  fixed: ['2.3.0']
  shown-by: [dead-connection]
  mechanism: {en: 'a client whose host dies is never dropped', zh: '主机宕机的客户端永远不会被清除'}
  workaround: {en: 'take its instances offline', zh: '将其实例下线'}

14992:
  first: '3.0.0'
  last: '3.2.1'
  fixed: ['3.2.2']
  shown-by: [write-not-forwarded/register, write-not-forwarded/delete]
  mechanism: {en: 'v3 writes are not forwarded', zh: 'v3 的写请求不会被转发'}
  workaround: {en: 'use a gRPC client', zh: '使用 gRPC 客户端'}

15857:
  first: '2.0'
  last: '3.2.4'
  fixed: ['2.5.5', '3.3.0']
  shown-by: [lost-in-restart]
  mechanism: {en: 'when several nodes restart together, a peer''s snapshot deletes new registrations', zh: '多个节点同时重启时，其他节点的快照会删除新的注册'}
  workaround: {en: 'restart the nodes one by one', zh: '逐个重启节点'}
  remains: {en: 'With the fix, a restarted node lacks the instances of gRPC clients for some seconds.', zh: '修复后，重启的节点会在几秒内缺少 gRPC 客户端的实例。'}
